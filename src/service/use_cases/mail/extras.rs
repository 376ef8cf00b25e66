//! An email about a booking lists its extras and the total to whoever has ordered them.

use mesto_booking::model::{Booking, Cost, Extra};
use mesto_booking::rules::mail::notification::Addressee;
use mesto_booking::rules::statements::amounts::{self, BookingCost};
use mesto_booking::rules::statements::extras;
use mesto_booking::values::{Amount, Currency};

use super::{amount, booking_email::EmailDetail, booking_event::EventRecipient, i18n::Texts};
use crate::use_cases::exports::csv::decimal_text;

/// The rows about the extras of some bookings. Attendees and the guests of a host get none.
pub(super) fn rows(viewer: &EventRecipient<'_>, bookings: &[Booking]) -> Vec<EmailDetail> {
    let own = bookings.iter().filter(|booking| {
        viewer.addressee == if booking.has_no_host() { Addressee::Guest } else { Addressee::User }
    });
    let all: Vec<_> =
        own.flat_map(|booking| extras::of_holder(viewer.view.store, booking)).collect();
    if all.is_empty() {
        return Vec::new();
    }

    let time = amounts::cost_of(viewer.view.judged(), bookings);
    let total = extras::total(time.as_ref(), &all);
    let mut rows = vec![EmailDetail::Extras(all)];
    rows.extend(total.map(|(amount, currency)| EmailDetail::Total(amount, currency)));
    rows
}

/// Such as "4 × Lunch: €48.00 net; 1 × Projector: €10.00 net".
pub(super) fn in_words(texts: &Texts, all: &[(Extra, Option<Cost>)]) -> String {
    let decimal_mark = texts.get("amount-decimal-mark");
    let items = all.iter().map(|(extra, cost)| {
        let quantity = decimal_text(extra.quantity.into()).replace('.', &decimal_mark);
        let amount =
            cost.map_or_default(|cost| format!(": {}", net(texts, cost.amount, cost.currency)));
        format!("{quantity} × {}{amount}", extra.label())
    });
    items.collect::<Vec<_>>().join("; ")
}

/// Such as "€48.00 net".
pub(super) fn net(texts: &Texts, amount: Amount, currency: Currency) -> String {
    amount::in_words(texts, &BookingCost { amount, currency, ..BookingCost::default() })
}
