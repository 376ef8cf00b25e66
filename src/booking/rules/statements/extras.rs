//! The payers of extras, and their lines in a month.

use super::amounts::BookingCost;
use super::customer::UNNAMED;
use super::itemised::only_space;
use super::price_book::PriceBook;
use super::{names, pricing, team};
use crate::model::{
    Booking, Buyer, Cost, DeskKinds, EVERY_MONTH, Extra, ExtraDates, Invalid, Item, Line, Payer,
    PayerMonth, Period, PriceList, RecordKind, Refusal, Status, Team, UserStatus,
};
use crate::rules::memberships::by_day::PayersByDay;
use crate::rules::memberships::team::team_period;
use crate::store::{Store, View, keys};
use crate::values::{
    Added, Amount, BookingId, Currency, ExtraId, LocalDate, Month, Since, UserId, gate,
};

/// The payer of a buyer's extras, with their name.
///
/// # Errors
/// There is no such buyer, or the booking names nobody any more.
pub fn payer_of(store: &dyn Store, buyer: Buyer) -> Result<(Payer, String), Refusal> {
    const NO_PAYER: Refusal = Refusal::Invalid(Invalid::ExtraWithoutPayer);

    match buyer {
        Buyer::User(id) => {
            let user = keys::USER.get(store, id).filter(|user| user.status != UserStatus::Erased);
            let user = user.ok_or(Refusal::NotFound(RecordKind::User))?;
            Ok((Payer::Member(id), user.name().to_owned()))
        }
        Buyer::Team(id) => {
            let team = keys::TEAM.get(store, id).ok_or(Refusal::NotFound(RecordKind::Team))?;
            Ok((Payer::Team(id), team.name.into()))
        }
        Buyer::Booking(id) => {
            let booking =
                keys::BOOKING.get(store, id).ok_or(Refusal::NotFound(RecordKind::Booking))?;
            if !booking.has_no_host() {
                return payer_of(store, Buyer::User(booking.user)).map_err(|_| NO_PAYER);
            }

            let id = keys::CUSTOMER_OF_BOOKING.get(store, id);
            let id =
                id.filter(|id| *id != UNNAMED && names::is_named(store, *id)).ok_or(NO_PAYER)?;
            payer_of(store, Buyer::Customer(Since, id)).map_err(|_| NO_PAYER)
        }
        Buyer::Customer(_, id) => {
            let customer = names::customer(store, id).ok_or(Refusal::NotFound(RecordKind::User))?;
            Ok((Payer::Customer(id), customer.name.into()))
        }
    }
}

/// The team that is invoiced for what a member buys on a date.
pub fn paying_team(store: &dyn Store, member: UserId, date: LocalDate) -> Option<Team> {
    let user = keys::USER.get(store, member)?;
    let id = PayersByDay::of(store, &user, Month::of(date)).on(date)?;
    team::invoiced(store, id)
}

/// The amount of an extra that was sold once, or that of a monthly one in the whole of `month`.
pub fn cost(store: &dyn Store, prices: &PriceList, extra: &Extra, month: Month) -> Option<Cost> {
    let (item, month) = match extra.dates {
        ExtraDates::Once(date) => (Item::Extra(Since, extra.id), Month::of(date)),
        ExtraDates::Monthly { .. } => (Item::MonthlyExtra(Since, extra.id), month),
    };

    let mut figures = PayerMonth::empty(extra.payer);
    figures.lines.push(line(store, item, extra.clone(), Period::default()));
    if let Some(book) = PriceBook::of(store, month) {
        pricing::price_sales(&book, &mut figures.lines);
    }
    prices.apply_to(month, &mut figures);
    figures.lines[0].owed?.cost
}

/// The extras that a payer has bought once in a month, oldest first.
pub fn sold_in(store: &dyn Store, payer: Payer, month: Month) -> Vec<Extra> {
    let ids = keys::EXTRA_OF_PAYER.last_parts_of(store, month, payer);
    ids.into_iter().filter_map(|id| keys::EXTRA.get(store, id)).collect()
}

/// A payer's monthly extras, and those that were bought once in these months; oldest first.
pub fn of_payer(
    store: &dyn Store,
    payer: Payer,
    months: impl Iterator<Item = Month>,
) -> Vec<Extra> {
    let mut all = monthly(store, payer);
    all.extend(months.flat_map(|month| sold_in(store, payer, month)));
    all.sort_by_key(|extra| extra.id);
    all
}

pub fn by_id(store: &dyn Store, id: ExtraId) -> Option<Extra> {
    keys::EXTRA.get(store, id)
}

/// At most `limit` extras of any payer, oldest first.
pub fn after(store: &dyn Store, after: Option<ExtraId>, limit: usize) -> Vec<Extra> {
    keys::EXTRA.list(store, after, limit)
}

/// Whether an extra is dated in a month, or is owed for some of its days.
pub fn is_in(store: &dyn Store, extra: &Extra, month: Month) -> bool {
    match period(store, extra) {
        Some(period) => period.touches(month) && !period.ends_before(extra.dates.first()),
        None => Month::of(extra.dates.first()) == month,
    }
}

/// The extras that belong to a booking, oldest first.
pub fn of_booking(store: &dyn Store, booking: BookingId) -> Vec<Extra> {
    let ids = keys::EXTRA_OF_BOOKING.all_of(store, booking);
    ids.into_iter().filter_map(|id| keys::EXTRA.get(store, id)).collect()
}

/// Whether a booking takes place, or is paid for as if it did.
pub(crate) fn is_owed(store: &dyn Store, booking: &Booking) -> bool {
    let no_show = (booking.user, (booking.interval.ends(), booking.id));
    let is_charged = booking.released_at.is_none()
        || keys::CHARGED_NO_SHOW.get(store, no_show).is_some()
        || keys::CHARGED_CUSTOMER_NO_SHOW.contains(store, booking.id);
    is_charged && booking.cancelled_at.is_none() && booking.is_shut_out.is_none()
}

/// Whether an extra is not invoiced, because its booking does not take place. That is derived, so
/// whatever brings the booking back brings its extras too.
pub fn has_lapsed(store: &dyn Store, extra: &Extra) -> bool {
    let id = extra.booking.get().filter(|_| extra.follows_booking.is_some());
    id.and_then(|id| keys::BOOKING.get(store, id)).is_some_and(|booking| !is_owed(store, &booking))
}

/// Whether an extra lapses if its booking is lost from now on.
pub fn can_lapse(view: View<'_>, extra: &Extra) -> bool {
    gate::DROPS_EXTRAS_OF_LOST_BOOKINGS.is_enabled(view.format)
        && extra.booking.is_some()
        && extra.own_price.is_none()
}

/// The extras of a booking that have not lapsed, oldest first.
pub fn owed_with(store: &dyn Store, booking: BookingId) -> Vec<Extra> {
    let mut all = of_booking(store, booking);
    all.retain(|extra| !has_lapsed(store, extra));
    all
}

/// Those that the booking's member or outside customer owes, with their amounts. After a handover,
/// others may have ordered some.
pub fn of_holder(store: &dyn Store, booking: &Booking) -> Vec<(Extra, Option<Cost>)> {
    let mut all = owed_with(store, booking.id);
    if all.is_empty() {
        return Vec::new();
    }

    let holder = payer_of(store, Buyer::Booking(booking.id)).ok().map(|(payer, _)| payer);
    all.retain(|extra| Some(extra.payer) == holder);

    let prices = PriceList::get(store);
    let costs = all.iter().map(|extra| cost(store, &prices, extra, extra.first_month()));
    all.iter().cloned().zip(costs).collect()
}

/// What a booking's time and its extras cost together; `None` if no extra has a price.
pub fn total(
    time: Option<&BookingCost>,
    extras: &[(Extra, Option<Cost>)],
) -> Option<(Amount, Currency)> {
    let costs = extras.iter().filter_map(|(_, cost)| *cost);
    let currency = costs.clone().next()?.currency;
    let amounts = costs.map(|cost| cost.amount).chain(time.map(|cost| cost.amount));
    Some((amounts.sum(), currency))
}

/// A payer's monthly extras, also those that have ended; oldest first.
pub fn monthly(store: &dyn Store, payer: Payer) -> Vec<Extra> {
    sold_in(store, payer, EVERY_MONTH)
}

/// The next payer who has bought an extra in a month.
pub(super) fn next_buyer(store: &dyn Store, month: Month, after: Payer) -> Option<Payer> {
    let last = (after, ExtraId::from_number(u64::MAX));
    keys::EXTRA_OF_PAYER.list_of(store, month, Some(last), 1).pop()
}

/// The days for which a monthly extra is owed. It ends with the membership or the team, and runs
/// through a pause. `None` if it is not monthly.
pub fn period(store: &dyn Store, extra: &Extra) -> Option<Period> {
    let ExtraDates::Monthly { from, until } = extra.dates else {
        return None;
    };
    let until = until.into_iter().chain(last_day_of(store, extra.payer, from)).min();
    Some(Period { from: Some(from), until })
}

/// The last day of a team, or of the membership that runs on a date. It is before that date if the
/// member has left by then.
pub(crate) fn last_day_of(store: &dyn Store, payer: Payer, date: LocalDate) -> Option<LocalDate> {
    match payer {
        Payer::Team(id) => team_period(store, id).until,
        Payer::Member(id) => {
            let user = keys::USER.get(store, id)?;
            let spans = user.dates.as_deref()?.plans.spans();
            let mut absences = spans.filter(|span| span.status == Status::Left);
            let absence = absences.find(|span| !span.period().ends_before(date))?;
            absence.start.map_or(date, |day| day.date).previous()
        }
        Payer::Customer(_) => None,
    }
}

/// The lines of a payer's extras: the monthly ones, and then the others.
pub(super) fn lines(store: &dyn Store, payer: Payer, month: Month) -> Vec<Line> {
    let mut lines = Vec::new();

    for extra in monthly(store, payer) {
        let runs =
            |period: &Period| period.touches(month) && !period.ends_before(extra.dates.first());
        if let Some(period) = period(store, &extra).filter(runs) {
            let item = Item::MonthlyExtra(Since, extra.id);
            lines.push(line(store, item, extra, period.edges_in(month)));
        }
    }

    if month != EVERY_MONTH {
        let sold = sold_in(store, payer, month).into_iter();
        for extra in sold.filter(|extra| !has_lapsed(store, extra)) {
            let date = Period { from: Some(extra.dates.first()), until: None };
            lines.push(line(store, Item::Extra(Since, extra.id), extra, date));
        }
    }
    lines
}

fn line(store: &dyn Store, item: Item, extra: Extra, dates: Period) -> Line {
    Line {
        from: dates.from,
        until: dates.until,
        note: extra.name.map(String::from),
        code: Added(Some(extra.code)),
        space: Added(only_space(store)),
        own_price: extra.own_price,
        ..Line::new(item, DeskKinds::default(), None, extra.quantity.into())
    }
}
