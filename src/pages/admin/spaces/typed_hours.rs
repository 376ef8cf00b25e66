//! Opening hours as one text for each weekday, such as `08:00–12:00, 13:00–20:00`.
//!
//! A zone's form shows these texts. A space's form has switches and times, and turns them into the
//! same texts, so that both are checked and merged in one way.

use maud::{Html, html};
use mesto_api::spaces::wire::{DayHours, HoursBody, Period};
use mesto_service::FieldError;

use crate::{
    admin::inputs::DAYS,
    shared::{context::PageContext, draft::Draft, field::Field, form::Form},
};

/// The name of the field with a day's text.
pub(super) fn field(day: &str) -> String {
    format!("opening_hours/{day}")
}

/// Renders the opening hours of each weekday.
pub(super) fn fields(ctx: &PageContext, draft: Draft<'_>, hours: &HoursBody) -> Html {
    let locale = &ctx.locale;
    html! {
        div.columns.hours {
            @for (number, day) in DAYS.iter().enumerate() {
                @let label = locale.t(&format!("weekday-{}", number + 1));
                (draft.field(Field::text(&field(day), label), &show(hours.get(*day))))
            }
        }
    }
}

pub(super) fn show(day: Option<&DayHours>) -> String {
    let periods = day.into_iter().flat_map(|day| &day.0);
    let shown: Vec<String> =
        periods.map(|Period([opens, closes])| format!("{opens}–{closes}")).collect();
    shown.join(", ")
}

/// The periods of a day's text. A blank one has none.
pub(super) fn parse(text: &str) -> DayHours {
    if text.trim().is_empty() { DayHours::default() } else { DayHours::typed(text) }
}

pub(super) fn read(form: &Form) -> HoursBody {
    DAYS.iter().map(|day| ((*day).to_owned(), parse(&form.text(&field(day))))).collect()
}

/// Of periods that overlap, the API names the day only in its explanation. This makes the error
/// name the day's field.
pub(super) fn point_at_day(error: &mut FieldError) {
    if error.pointer == "/opening_hours"
        && let Some(day) = DAYS.iter().find(|day| error.detail.starts_with(*day))
    {
        error.pointer = format!("/{}", field(day));
    }
}
