//! The lines of outside customers: staff's guests without a host, public requests and displays.

use std::collections::{BTreeMap, BTreeSet};

use super::itemised::{Rows, describe_lines, shared};
use super::price_book::PriceBook;
use super::time_price::{Agreed, TimePrice, TimeToPrice};
use crate::model::statements::rates::UnitPrice;
use crate::model::statements::uses::{PaidUses, UseKey, UseSum};
use crate::model::{
    Booking, ChargedPart, ClosedMonths, CountedBooking, DeskKind, DeskKinds, Item, Line, Payer,
    PayerMonth, PricePeriod, Rate, Row, Unit, Used,
};
use crate::rules::memberships::charged_time::{GuestNumbers, parts};
use crate::store::{Store, View, keys};
use crate::values::ids::index_of;
use crate::values::{Added, Code, CustomerId, MINUTE_MS, Month, gate};

/// Stands for all guests who had no name when their bookings were recorded.
pub const UNNAMED: CustomerId = CustomerId::from_number(0);

/// Whether a customer has a line for each code in a month. A month keeps the rules that it was
/// closed under, or else its first correction would invoice the difference between the two.
pub(super) fn is_by_code(view: View<'_>, month: Month) -> bool {
    gate::INVOICES_BY_CODE.is_enabled(view.format)
        && (ClosedMonths::get(view.store).first_untouched() <= month
            || keys::FIRST_CLOSED_BY_CODE.get(view.store).is_some_and(|first| first <= month))
}

pub(crate) fn lines_now(view: View<'_>, id: CustomerId, month: Month) -> Option<PayerMonth> {
    lines_of(view, id, month, &bookings_of(view.store, id, month))
}

pub(super) fn bookings_of(store: &dyn Store, id: CustomerId, month: Month) -> Vec<Booking> {
    let ids = keys::BOOKING_OF_CUSTOMER.last_parts_of(store, month, id);
    ids.into_iter().filter_map(|booking| keys::BOOKING.get(store, booking)).collect()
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

    let (lines, rows) = if let Some(prices) = PriceBook::of(view.store, month) {
        lines_by_price(&prices, price_parts(&prices, sold, bookings))
    } else if is_by_code(view, month) {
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

/// A part of a customer's booking, with what it adds to which line.
pub(super) struct SoldTime {
    pub(super) part: ChargedPart,
    pub(super) key: UseKey,
    pub(super) sum: UseSum,
}

/// The time that a customer pays for in a month, or will once their requests are approved.
pub(super) fn sold_time(view: View<'_>, prices: &PriceBook<'_>, id: CustomerId) -> Vec<SoldTime> {
    sold_time_of(view, prices, &bookings_of(view.store, id, prices.month))
}

/// As [`sold_time`], from all of the customer's bookings in the month.
pub(super) fn sold_time_of(
    view: View<'_>,
    prices: &PriceBook<'_>,
    bookings: &[Booking],
) -> Vec<SoldTime> {
    let sold = bookings.iter().filter(|booking| {
        is_sold(view.store, booking) || (booking.is_active() && booking.is_pending())
    });
    let counted = sold.map(CountedBooking::from).collect();
    price_parts(prices, parts(counted, prices.month, view.format), bookings)
}

/// Prices each part by its place's own code, or else by the standard rate. The `parts` are in order
/// of start, and `bookings` include the cancelled ones.
fn price_parts(
    prices: &PriceBook<'_>,
    parts: Vec<ChargedPart>,
    bookings: &[Booking],
) -> Vec<SoldTime> {
    let mut places = Rows::with_codes_of(prices.store, prices.month);
    let mut guests = GuestNumbers::default();
    let mut paid_days = BTreeSet::new();
    let mut charged_ids = BTreeSet::new();
    let mut all = Vec::new();

    // The oldest booking of a person's date pays for the day.
    let mut parts: Vec<_> = parts.into_iter().map(|part| (guests.person(&part), part)).collect();
    let older = parts.iter().rev().filter(|(_, part)| part.booking.has_one_price.is_none());
    let first_of_older: BTreeMap<_, _> = older.map(|(person, part)| (part.date, *person)).collect();
    parts.sort_by_key(|(_, part)| part.booking.id);
    for (person, mut part) in parts {
        let Listed { code, mut unit, mut price, is_own } =
            listed(prices, &mut places, &part.booking);

        // A room with a code has a price of its own, so its weight would count twice.
        if is_own {
            part.booking.charge_percent = Added(None);
        }
        let agreed = part.booking.agreed_amount.map(|amount| {
            let is_owed =
                part.date == part.booking.local.date && charged_ids.insert(part.booking.id);
            Agreed { amount, is_owed }
        });
        if agreed.is_some() {
            unit = Unit::Hours;
        }

        // Before format 13, all of a customer's people shared one day.
        let has_one_price = part.booking.has_one_price.is_some();
        let shared = if has_one_price { None } else { first_of_older.get(&part.date) };
        let day = (part.date, shared.copied().unwrap_or(person), code.clone());
        let counted = match unit {
            Unit::Hours => part.charged_minutes().into(),
            Unit::Days => (!part.is_free() && paid_days.insert(day)).into(),
        };
        if unit == Unit::Days
            && has_one_price
            && let Some(code) = &code
        {
            let earlier = cancelled_beside(&part, bookings).filter_map(|at| prices.price(code, at));
            price = earlier.chain(price).min_by_key(|price| price.amount);
        }

        let rounding = part.rounding();
        let time = TimeToPrice { unit, counted, rounding, weight: 100, percent_off: 0, agreed };
        let TimePrice { unit_amount, tariff, sum } = prices.price_time(time, price);

        let kinds: DeskKinds = [part.booking.kind].into_iter().collect();
        let item = Item::OutsideGuest;
        let key = UseKey { item, kinds, unit, code, unit_amount, paid_by: None, tariff };
        all.push(SoldTime { part, key, sum });
    }
    all
}

/// The price list's entry for a customer's booking.
struct Listed {
    code: Option<Code>,
    unit: Unit,
    price: Option<UnitPrice>,
    /// Whether the code is that of the place.
    is_own: bool,
}

fn listed(prices: &PriceBook<'_>, places: &mut Rows<'_>, booking: &CountedBooking) -> Listed {
    let index = booking.price_index();
    let rate = prices.rate(booking.kind, index);
    let priced_code = booking.desk.and_then(|desk| match rate {
        Some(_) => prices.own_code(desk, index),
        // Without a rate, any price that is not a month's rent is that of an hour.
        None => Some(prices.desk_price(&keys::DESK.get(prices.store, desk)?, index)?.0),
    });

    if let Some(Rate { code, unit, .. }) = rate
        && priced_code.is_none()
    {
        let price = prices.price(code, index);
        return Listed { code: Some(code.clone()), unit: *unit, price, is_own: false };
    }

    // A booking that had no price takes the code that its place has in the month.
    let code = priced_code.or_else(|| places.place(booking.desk?)?.code.clone());
    let price = code.as_ref().and_then(|code| prices.price(code, index));
    let price = price.filter(|price| price.per != Some(PricePeriod::Month));
    Listed { is_own: code.is_some(), code, unit: Unit::Hours, price }
}

/// The price indexes of the cancelled bookings whose day a part shared when it was booked. It keeps
/// their price, so that cancelling them has raised nothing.
fn cancelled_beside(part: &ChargedPart, bookings: &[Booking]) -> impl Iterator<Item = u64> {
    let CountedBooking { id, kind, interval, .. } = part.booking;
    let beside = bookings.iter().filter(move |other| {
        other.cancelled_at.is_some()
            && other.id < id
            && other.index >= index_of(id.number())
            && (other.local.date, other.kind()) == (part.date, kind)
            && !other.interval.overlaps(interval)
    });
    beside.map(|other| CountedBooking::from(other).price_index())
}

/// A line for each kind of desk, code and price, with their rows.
fn lines_by_price(prices: &PriceBook<'_>, mut sold: Vec<SoldTime>) -> (Vec<Line>, Vec<Row>) {
    sold.retain(|sold| sold.sum.counted > 0);
    sold.sort_by_key(|sold| (sold.part.interval, sold.part.booking.id));

    let mut rows = Rows::with_codes_of(prices.store, prices.month);
    let mut paid = PaidUses::default();
    for SoldTime { part, key, sum } in sold {
        if let Some(row) = rows.row(&part, key.item, key.kinds, key.unit) {
            row.used += u32::try_from(sum.counted).unwrap_or(0);
            row.price_key = Added(Some(key.price_key()));
        }
        paid.add(key, sum);
    }

    let mut lines = Vec::new();
    paid.put_on(&mut lines);
    for line in &mut lines {
        let price_key = Some(line.price_key());
        let own = rows.all.iter().filter(|row| row.is_of(line) && *row.price_key == price_key);
        line.space = Added(shared(own.map(|row| &row.place.slug)).cloned());
    }
    (lines, rows.all)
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
