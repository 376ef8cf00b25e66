//! Outside customers: walk-ins, public requests and bookings at a display.
//!
//! Guests without a host who have the same name and address are one.

use super::itemised::{Rows, describe_lines, shared};
use crate::model::{
    Booking, ChargedPart, ClosedMonths, CountedBooking, DeskKind, Guest, Item, Line, Payer,
    PayerMonth, Row, Unit, Used,
};
use crate::rules::memberships::charged_time::parts;
use crate::store::{Store, View, keys};
use crate::values::{Added, CustomerId, MINUTE_MS, Month, codec, gate};
use std::collections::BTreeMap;

/// Stands for all guests who had no name when their bookings were recorded.
pub const UNNAMED: CustomerId = CustomerId::from_number(0);

/// The keys by which a format finds a customer from their name and address. It stores the first,
/// and the others find the customers of older formats.
pub(crate) fn keys_of(person: &Guest, format: u32) -> Vec<[u8; 32]> {
    let folded_key = |name: &str| {
        let name: String = name.chars().map(fold_case).collect();
        blake3::derive_key("mesto 2027 outside customer", &codec::encode(&(name, &person.email)))
    };

    let name = person.name.as_str();
    let mut keys = Vec::new();
    if gate::IGNORES_SPACES_OF_CUSTOMERS.is_enabled(format) {
        let words: Vec<_> = name.split([' ', '\u{a0}']).filter(|word| !word.is_empty()).collect();
        keys.push(folded_key(&words.join(" ")));
    }
    if gate::IGNORES_CASE_OF_CUSTOMERS.is_enabled(format) {
        keys.push(folded_key(name));
    }
    keys.push(blake3::derive_key("mesto 2026 outside customer", &codec::encode(person)));
    keys
}

/// Every build must fold alike, so only the alphabets whose cases no Unicode version changes are:
/// Latin, Greek and Cyrillic.
fn fold_case(letter: char) -> char {
    match letter {
        ..='\u{17f}' | '\u{386}'..='\u{3ce}' | '\u{400}'..='\u{4ff}' => {
            letter.to_lowercase().next().unwrap_or(letter)
        }
        _ => letter,
    }
}

/// Whether a customer has a line for each code in a month. A month keeps the rules that it was
/// closed under, or else its first correction would invoice the difference between the two.
pub(super) fn is_by_code(view: View<'_>, month: Month) -> bool {
    gate::INVOICES_BY_CODE.is_enabled(view.format)
        && (ClosedMonths::get(view.store).first_untouched() <= month
            || keys::FIRST_CLOSED_BY_CODE.get(view.store).is_some_and(|first| first <= month))
}

pub(crate) fn lines_now(view: View<'_>, id: CustomerId, month: Month) -> Option<PayerMonth> {
    let ids = keys::BOOKING_OF_CUSTOMER.last_parts_of(view.store, month, id);
    let bookings = Vec::from_iter(
        ids.into_iter().filter_map(|booking| keys::BOOKING.get(view.store, booking)),
    );
    lines_of(view, id, month, &bookings)
}

/// A customer's lines for these bookings; `None` if none of them has time in the month. A request
/// that waits for approval is booked time, but has no line yet.
pub fn lines_of(
    view: View<'_>,
    id: CustomerId,
    month: Month,
    bookings: &[Booking],
) -> Option<PayerMonth> {
    let time = |counts: &dyn Fn(&&Booking) -> bool| {
        parts(
            bookings.iter().filter(counts).map(CountedBooking::from).collect(),
            month,
            view.format,
        )
    };
    let used = Used::of(&time(&|booking| booking.is_active()), view.now);
    let sold = time(&|booking| is_sold(view.store, booking));

    let (lines, rows) = if is_by_code(view, month) {
        lines_by_code(view.store, month, sold)
    } else {
        lines_by_kind(view, month, &sold)
    };
    (!used.is_empty() || !lines.is_empty()).then(|| PayerMonth {
        used,
        lines,
        rows,
        ..PayerMonth::empty(Payer::Customer(id))
    })
}

fn is_sold(store: &dyn Store, booking: &Booking) -> bool {
    let is_charged =
        booking.released_at.is_none() || keys::CHARGED_CUSTOMER_NO_SHOW.contains(store, booking.id);
    is_charged && booking.cancelled_at.is_none() && !booking.is_pending()
}

/// A line for each kind of desk and each code, with their rows.
fn lines_by_code(store: &dyn Store, month: Month, sold: Vec<ChargedPart>) -> (Vec<Line>, Vec<Row>) {
    let mut rows = Rows::with_codes_of(store, month);
    for mut part in sold {
        // A room with a code has a price of its own, so its weight would count twice.
        let place = part.booking.desk.and_then(|desk| rows.place(desk));
        if place.is_some_and(|place| place.code.is_some()) {
            part.booking.charge_percent = Added(None);
        }
        rows.add_minutes(&part, Item::OutsideGuest, part.charged_minutes());
    }

    let mut groups = BTreeMap::<_, Vec<&Row>>::new();
    for row in &rows.all {
        groups.entry((row.kinds, &row.place.code)).or_default().push(row);
    }

    let mut lines = Vec::new();
    for ((kinds, code), own) in groups {
        let minutes = own.iter().map(|row| i64::from(row.used)).sum();
        lines.push(Line {
            code: Added(code.clone()),
            space: Added(shared(own.iter().map(|row| &row.place.slug)).cloned()),
            ..Line::new(Item::OutsideGuest, kinds, Some(Unit::Hours), minutes)
        });
    }
    (lines, rows.all)
}

/// The rule before format 11: a line of weighted hours for each kind of desk.
fn lines_by_kind(view: View<'_>, month: Month, sold: &[ChargedPart]) -> (Vec<Line>, Vec<Row>) {
    let line = |kind| {
        let of_kind = sold.iter().filter(|part| part.booking.kind == kind);
        let sold_ms: u64 = of_kind.map(ChargedPart::charged_ms).sum();
        Line::of_minutes(Item::OutsideGuest, kind, sold_ms / MINUTE_MS)
    };
    let mut lines = Vec::from_iter(DeskKind::ALL.into_iter().filter_map(line));

    let mut rows = Rows::with_codes_of(view.store, month);
    if gate::ITEMISES_STATEMENTS.is_enabled(view.format) {
        for part in sold {
            rows.add_minutes(part, Item::OutsideGuest, part.charged_minutes());
        }
        describe_lines(&mut lines, &rows.all);
    }
    (lines, rows.all)
}
