//! Closed months, their corrections, and reading a statement one payer at a time.

use std::collections::BTreeMap;

use super::price_book::PriceBook;
use super::{advance, corrections, customer, early, extras, fees, member, pricing, team};
use crate::model::{ClosedMonths, Issuing, Item, Line, Payer, PayerMonth, Pricing, Used};
use crate::rules::memberships::by_day::{PayersByDay, is_prorated};
use crate::rules::memberships::team::present_or_deleted;
use crate::store::{Store, StoreMut, View, keys};
use crate::values::{Added, BookingId, CustomerId, DAY_MS, Instant, Month, TeamId, UserId, gate};

impl ClosedMonths {
    pub fn get(store: &dyn Store) -> ClosedMonths {
        keys::CLOSED_MONTHS.get_or_default(store)
    }
}

pub fn closed_at(store: &dyn Store, month: Month) -> Option<Instant> {
    keys::CLOSED_AT.first_from(store, (), month)
}

/// The first open month that has an account, a team, a booking or a correction.
pub fn first_to_close(store: &dyn Store) -> Option<Month> {
    let from = ClosedMonths::get(store).first_open();
    let of_accounts = keys::USER.list(store, None, 1).pop().map(|user| {
        // A pass may have been given where the month had not begun.
        user.first_month().min(Month::in_utc_at(user.created_at.minus_ms(DAY_MS)))
    });
    let of_teams = keys::TEAM_PERIOD.all(store).into_iter().flatten().map(|period| period.first);

    // A booking can reach into the month after its own.
    let before = from.previous().unwrap_or(from);
    let spaces = keys::SPACE.all(store).into_iter();
    let of_bookings =
        spaces.filter_map(|space| keys::desk_scan::first_month_from(store, space.id, before));
    let of_corrections = keys::CHANGED_MONTH.list(store, None, 1).pop().map(|(_, month)| month);

    let backdated = keys::FIRST_BACKDATED.get(store);
    let recorded = of_teams.chain(of_accounts).chain(backdated);
    let first = recorded.chain(of_bookings).chain(of_corrections).min()?;
    Some(first.max(from))
}

/// The next payer who may have lines in a month.
pub fn next_payer(store: &dyn Store, month: Month, after: Option<Payer>) -> Option<Payer> {
    let team = |after: Option<TeamId>| {
        keys::TEAM_PERIOD.entries(store, after, 1).pop().map(|(id, _)| Payer::Team(id))
    };
    let member = |after: Option<UserId>| {
        keys::USER.entries(store, after, 1).pop().map(|(id, _)| Payer::Member(id))
    };

    // A customer has lines by a booking or an extra in the month, by a correction that is due, by
    // stored lines, or by an early invoice.
    let customer = |after: Option<CustomerId>| {
        let last_booking = after.map(|id| (id, BookingId::from_number(u64::MAX)));
        let booked = keys::BOOKING_OF_CUSTOMER.list_of(store, month, last_booking, 1).pop();

        // Customers sort after all members.
        let last_payer =
            after.map_or(Payer::Member(UserId::from_number(u64::MAX)), Payer::Customer);
        let changed = keys::CHANGED_MONTH.list(store, Some((last_payer, Month::LAST)), 1).pop();
        let closed = keys::CLOSED_PAYER.list_of(store, month, Some(last_payer), 1).pop();

        [
            booked.map(Payer::Customer),
            changed.map(|(payer, _)| payer),
            closed.map(|stored| stored.payer),
            extras::next_buyer(store, month, last_payer),
            early::next_payer(store, month, last_payer),
        ]
        .into_iter()
        .flatten()
        .min()
    };

    match after {
        None => team(None).or_else(|| member(None)).or_else(|| customer(None)),
        Some(Payer::Team(id)) => team(Some(id)).or_else(|| member(None)).or_else(|| customer(None)),
        Some(Payer::Member(id)) => member(Some(id)).or_else(|| customer(None)),
        Some(Payer::Customer(id)) => customer(Some(id)),
    }
}

/// A payer's part of a month's statement: the stored one, or else the lines now, with corrections
/// in the first open month.
pub fn payer_month(view: View<'_>, payer: Payer, month: Month) -> Option<PayerMonth> {
    let months = ClosedMonths::get(view.store);
    if (months.has(month) || months.closing.is_some())
        && let Some(mut stored) = keys::CLOSED_PAYER.get(view.store, (month, payer))
    {
        stored.lines = keys::CLOSED_LINE.all_of(view.store, (month, payer));
        stored.rows = keys::CLOSED_ROWS.all_of(view.store, (month, payer)).concat();
        return Some(stored);
    }

    if months.has(month) {
        None
    } else if month == months.first_open() {
        with_corrections(view, payer, month)
    } else {
        advance::lines_to_invoice(view, payer, month)
    }
}

/// A payer's lines now, followed by the corrections of the earlier months that are marked as
/// changed.
pub(crate) fn with_corrections(view: View<'_>, payer: Payer, month: Month) -> Option<PayerMonth> {
    let changed = keys::CHANGED_MONTH
        .all_of(view.store, payer)
        .into_iter()
        .map(|(_, changed)| changed)
        .filter(|changed| *changed < month);
    let corrections = Vec::from_iter(changed.flat_map(|changed| corrections(view, payer, changed)));
    let own = advance::lines_to_invoice(view, payer, month);
    if corrections.is_empty() {
        return own;
    }

    let mut own = own.unwrap_or_else(|| without_lines(view.store, payer, month));
    if let Payer::Team(id) = payer
        && let Some(team) = present_or_deleted(view.store, id)
    {
        own.customer_ref = team.customer_ref;
    }
    own.lines.extend(corrections);
    Some(own)
}

/// The part of a payer who has only extras, corrections or fees in advance in a month.
pub fn without_lines(store: &dyn Store, payer: Payer, month: Month) -> PayerMonth {
    let mut figures = PayerMonth::empty(payer);
    if let Payer::Team(id) = payer {
        figures.team = team::allowances(store, id, month).and_then(|found| found.team);
        figures.customer_ref =
            Added(present_or_deleted(store, id).and_then(|it| it.customer_ref.0));
    }
    figures
}

/// A payer's lines of a month as the stored facts are now, without corrections.
pub fn lines_now(view: View<'_>, payer: Payer, month: Month) -> Option<PayerMonth> {
    match payer {
        Payer::Team(id) => with_extras(view, payer, month, team::lines_now(view, id, month)),
        Payer::Customer(id) => {
            with_extras(view, payer, month, customer::lines_now(view, id, month))
        }
        Payer::Member(id) => {
            let user = keys::USER.get(view.store, id)?;
            let own = member::lines_now(view, &user, month, &[]);
            let mut figures = with_extras(view, payer, month, own)?;

            figures.paid_by = Added(team::paying_for(view.store, &user, month, &figures));

            // Where a month is priced by booking, the time that is paid for has its payer already.
            let is_by_day = Pricing::of_month(view.store, month).is_some();
            for line in &mut figures.lines {
                if !is_by_day || (line.overage == 0 && !line.item.is_rate()) {
                    line.paid_by = figures.paid_by;
                }
            }

            if is_by_day {
                if is_prorated(view.store, month) {
                    fees::count_days(month, &mut figures.lines);
                }
                let payers = PayersByDay::of(view.store, &user, month);
                figures.lines = fees::assign_payers(month, &payers, figures.lines);
                fees::return_deposits(view.store, &mut figures.lines);
            }
            Some(figures)
        }
    }
}

fn with_extras(
    view: View<'_>,
    payer: Payer,
    month: Month,
    own: Option<PayerMonth>,
) -> Option<PayerMonth> {
    let extras = extras::lines(view.store, payer, month);
    let mut own = match own {
        None if extras.is_empty() => return None,
        own => own.unwrap_or_else(|| without_lines(view.store, payer, month)),
    };

    own.lines.extend(extras);
    if let Some(prices) = PriceBook::of(view.store, month) {
        pricing::price_sales(&prices, &mut own.lines);
    }
    Some(own)
}

/// The difference between a closed month's lines now and all that was invoiced for it. Its own
/// fees are never corrected.
fn corrections(view: View<'_>, payer: Payer, month: Month) -> Vec<Line> {
    let now = lines_now(view, payer, month).into_iter().flat_map(|found| found.lines);
    // The corrections among its stored lines belong to earlier months.
    let stored = keys::CLOSED_LINE
        .all_of(view.store, (month, payer))
        .into_iter()
        .filter(|line| line.corrects.is_none());
    let corrected = keys::CORRECTION.all_of(view.store, (month, payer));
    let invoiced: Vec<_> = stored.chain(corrected).filter(|line| line.advance.is_none()).collect();

    let closed = keys::CLOSED_PAYER.get(view.store, (month, payer));

    let changed = match PriceBook::of(view.store, month) {
        Some(prices) => corrections::by_price(&prices, now.collect(), &invoiced),
        None => by_subject(view, (payer, month), now.collect(), &invoiced, closed.as_ref()),
    };

    // Only a pass that was given shows an amount, which takes the sign of the correction.
    let former_plan = gate::ITEMISES_STATEMENTS
        .is_enabled(view.format)
        .then(|| closed.and_then(|stored| stored.plan));
    let with_amount = |line: Line| {
        let included = match line.item {
            Item::PassGiven(_) => line.included.map(|amount| amount.abs() * line.used),
            _ => None,
        };
        Line { included, former_plan: Added(former_plan.clone()), ..line }
    };
    changed.into_iter().map(with_amount).collect()
}

/// The differences in a month that is not priced by booking: one line for each subject.
fn by_subject(
    view: View<'_>,
    (payer, month): (Payer, Month),
    now: Vec<Line>,
    invoiced: &[Line],
    closed: Option<&PayerMonth>,
) -> Vec<Line> {
    let now = now.into_iter();
    let is_by_code = matches!(payer, Payer::Customer(_)) && customer::is_by_code(view, month);

    let mut sums = BTreeMap::new();
    for (sign, line) in
        now.map(|line| (1, line)).chain(invoiced.iter().cloned().map(|line| (-1, line)))
    {
        if line.item.is_fee() {
            continue;
        }
        let used = line.used * sign;
        let overage = line.overage * sign;
        let code = if is_by_code { line.code.cloned() } else { None };
        let key = (line.item, line.kinds, line.unit, code);
        let sum =
            sums.entry(key).or_insert(Line { used: 0, overage: 0, corrects: Some(month), ..line });
        sum.used += used;
        sum.overage += overage;
    }

    if gate::INVOICES_BY_CODE.is_enabled(view.format) && !is_by_code {
        for sum in sums.values_mut() {
            keep_invoiced_code(sum, invoiced);
        }
    }

    // A correction goes to whoever has paid for its month.
    let of_month = closed.map(|stored| stored.paid_by);
    if let Some(paid_by) = invoiced.first().map(|old| old.paid_by).or(of_month) {
        for sum in sums.values_mut() {
            sum.paid_by = paid_by;
        }
    }

    sums.into_values().filter(|line| (line.used, line.overage) != (0, 0)).collect()
}

/// Gives a correction the code that its line was invoiced with, which may have changed since.
fn keep_invoiced_code(correction: &mut Line, invoiced: &[Line]) {
    let subject = |line: &Line| (line.item, line.kinds, line.unit);
    let Some(old) = invoiced.iter().find(|line| subject(line) == subject(correction)) else {
        return;
    };

    // Hours that are added may be at another desk than the invoiced ones, with another price.
    let keeps_code =
        if correction.item.is_priced_by_desk() { correction.used < 0 } else { old.code.is_some() };
    if keeps_code {
        correction.code.clone_from(&old.code);
    }
}

/// Deletes the stored lines of this month and later ones, for a cluster whose time is set back.
/// Their corrections are due again.
pub(crate) fn reopen_from(store: &mut dyn StoreMut, first: Month) {
    let old = ClosedMonths::get(store);
    let last = old.closing.map(|closing| closing.until).max(old.last);
    let Some(last) = last.filter(|month| *month >= first) else {
        return;
    };
    let first = first.min(old.first_open());

    // A month without a time was closed with the next one that has one, whose time may be deleted
    // below.
    if let Some(previous) = first.previous().filter(|month| old.has(*month)) {
        let at = closed_at(store, previous).expect("a closed month has its time");
        keys::CLOSED_AT.put(store, ((), previous), &at);
    }

    for month in (first.number()..=last.number()).map(Month::from_number) {
        early::keep_closing_invoices(store, month, first);
        for PayerMonth { payer, .. } in keys::CLOSED_PAYER.all_of(store, month) {
            for (number, line) in keys::CLOSED_LINE.all_entries_of(store, (month, payer)) {
                if let Some(corrected) = line.corrects {
                    keys::CORRECTION
                        .delete(store, ((corrected, payer), correction_number(month, number)));
                    keys::CHANGED_MONTH.put(store, (payer, corrected), &(payer, corrected));
                }
            }

            keys::CLOSED_LINE.delete_all_of(store, (month, payer));
            keys::CLOSED_ROWS.delete_all_of(store, (month, payer));
            if let Payer::Member(user) = payer {
                keys::INVOICE_NAME.delete(store, (user, month));
            }
        }

        // The numbers of invoices that are not stored stay, since those may have been sent.
        keys::CLOSED_PAYER.delete_all_of(store, month);
        keys::CLOSED_CONTACT.delete_all_of(store, month);
        keys::CLOSED_AT.delete(store, ((), month));
    }

    let last = first.previous().filter(|month| old.has(*month));
    keys::CLOSED_MONTHS.put(store, &ClosedMonths { last, closing: None });
    if let Some(issuing) = keys::ISSUING.get(store) {
        let last_done = issuing.last_done.min(last.unwrap_or(Month::FIRST));
        keys::ISSUING.put(store, &Issuing { last_done, ..issuing });
    }
}

/// The number of a correction among those of the month that it corrects, from its month and its
/// number there.
pub(crate) fn correction_number(month: Month, line: u64) -> u64 {
    (u64::from(month.number()) << u32::BITS) | line
}

/// The time of the bookings that became anonymous before format 9, which is no member's.
pub fn used_anonymously(store: &dyn Store, month: Month) -> Used {
    keys::ANONYMOUS_SUMS.get(store, (month, UserId::NOBODY)).unwrap_or_default().used
}
