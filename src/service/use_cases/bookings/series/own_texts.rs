//! The dates that keep a title or an agenda of their own when a form changes their series.

use mesto_booking::Actor;
use mesto_booking::model::{Booking, Intent, OwnTexts, Series};
use mesto_booking::values::gate;

use super::change::{SeriesEdit, text_of};
use crate::shared::ReadView;

/// The reached bookings whose texts an edit must not replace, if there are any.
pub(super) fn own_texts(
    view: &ReadView<'_>,
    series: &Series,
    intent: &Intent,
    reached: &[Booking],
    edit: &SeriesEdit,
) -> Option<OwnTexts> {
    let shown = edit.shown_date?;
    let has_text = !edit.title.is_keep() || !edit.description.is_keep();
    if !has_text || !gate::KEEPS_TEXTS_OF_DATES.is_enabled(view.format) {
        return None;
    }

    let mut own = OwnTexts::default();
    for booking in reached.iter().filter(|booking| booking.id != shown) {
        let date = intent.date_of(booking.id).map_or(booking.local.date, |date| date.date);
        let usual = text_of(view, series, intent.part_on(date).number);
        let details = view.details(booking, Actor::Operator);

        if !edit.title.is_keep() && details.title != usual.title {
            own.titles.push(booking.id);
        }
        if !edit.description.is_keep() && details.description != usual.description {
            own.descriptions.push(booking.id);
        }
    }
    (own != OwnTexts::default()).then_some(own)
}
