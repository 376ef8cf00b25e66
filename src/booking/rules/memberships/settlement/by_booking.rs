//! Settlement of a month that is [priced by booking](crate::model::Pricing).
//!
//! It reads the month's bookings and their former charges, has [`cover`](super::cover) charge them,
//! and stores one record for each booking and date.

use std::collections::{BTreeMap, BTreeSet};

use super::cover::{Budget, Part};
use super::former_charges::FormerCharges;
use super::{
    Occasion, Settlement, SettlementCause, budget, has_hours_for, overage, store_terms,
    terms_by_history, terms_to_charge, update_sums,
};
use crate::model::memberships::charges::quantities;
use crate::model::{
    Charge, ChargedBooking, ChargedPart, CountedBooking, Cover, DayCharges, Pricing, Terms, Unit,
};
use crate::rules::memberships::charged_time::{GuestNumbers, parts};
use crate::rules::memberships::{anonymous, passes};
use crate::rules::statements::price_book::PriceBook;
use crate::store::{StoreMut, keys};
use crate::values::ids::index_of;
use crate::values::{Added, LocalDate, Month, UserId};

/// As [`super::settle`].
pub(super) fn settle(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    pricing: Pricing,
    occasion: Occasion<'_>,
    edit: &dyn Fn(&mut Vec<CountedBooking>),
) -> Settlement {
    let stored = keys::SETTLED_MONTH.get(store, (month, user));
    let terms = terms_to_charge(store, (user, month), stored.as_ref(), occasion.cause);
    let may_charge = terms.has_allowances() || pricing.has_rates;
    if stored.is_none() && !may_charge && occasion.saved.is_empty() {
        return Settlement::default();
    }

    // Each booking claims its charges again, so they are all given back first. Those that were
    // reduced to sums still use up the plan's allowances.
    let old = keys::CHARGED_DAY.all_of(store, (month, user));
    let before = quantities(&old);
    let sums = keys::ANONYMOUS_SUMS.get(store, (month, user));
    let has_sums = sums.is_some();
    let mut own = sums.unwrap_or_default();
    own.add_charges(&old);
    let passes = passes::of_month(store, user, month, occasion.stamp.format);
    let mut allowances = budget(store, month, &terms, &passes, &own.charges).0;
    for available in &mut allowances {
        let included = before.get(&(available.key, Cover::Included));
        available.left += i64::from(included.copied().unwrap_or(0));
    }

    let mut bookings = anonymous::bookings(store, user, month, occasion.stamp.format);
    edit(&mut bookings);
    let prices = PriceBook::new(store, month, pricing);
    let mut parts = parts_to_charge(&prices, user, &terms, bookings, occasion);
    let mut budget = Budget::new(month, allowances);
    let former_terms = stored.as_ref().map_or(&terms, |stored| &stored.terms);
    let former = FormerCharges::new((&old, former_terms), occasion.saved, &terms, &passes);
    charge(&mut budget, &mut parts, former, (&prices, &terms), occasion);

    let new = records(&budget, &parts);
    store_records(store, (user, month), &old, &new);
    let after = quantities(&new);

    // An erased account's month does not follow later edits of its plan, so its terms stay even
    // without charges.
    let keeps_terms = has_sums
        || !after.is_empty()
        || (stored.is_some() && terms != terms_by_history(store, user, month));
    store_terms(store, (user, month), stored.as_ref(), keeps_terms.then_some(terms));

    let settlement = Settlement { before, after };
    update_sums(store, month, passes, &settlement, occasion.stamp.format);
    settlement
}

/// The parts of a month's bookings, oldest booking first, with nothing to cover them yet.
fn parts_to_charge(
    prices: &PriceBook<'_>,
    user: UserId,
    terms: &Terms,
    bookings: Vec<CountedBooking>,
    occasion: Occasion<'_>,
) -> Vec<Part> {
    let mut guests = GuestNumbers::default();
    let mut all = BTreeMap::<_, Part>::new();

    for mut charged in parts(bookings, prices.month, occasion.stamp.format) {
        let person = guests.person(&charged);
        let ChargedPart { booking, date, .. } = charged;
        let has_allowances = !booking.is_guest || terms.charges_guests_on(date);
        let has_limit = has_allowances && terms.limits(booking.kind, date);

        // A weight is for hours, so a free room still uses a day where nothing else could pay.
        if charged.is_free() && has_limit && !has_hours_for(prices.store, user, terms, booking.kind)
        {
            charged.booking.charge_percent = Added(None);
        }

        // The assignment pays for a member's own desk.
        if booking.is_at_own_desk.is_some() || charged.is_free() {
            continue;
        }

        let has_rate = prices.rate(booking.kind, booking.price_index()).is_some();
        let part = all.entry((booking.id, date, booking.kind, booking.desk)).or_insert(Part {
            booking: booking.id,
            price_index: booking.price_index(),
            date,
            person,
            kind: booking.kind,
            desk: booking.desk,
            minutes: 0,
            rounding: 0,
            weight: charged.booking.charge_percent.get(),
            is_over: charged.midnights().1 <= occasion.stamp.now,
            has_allowances,
            is_limited: has_limit || has_rate,
            booked_index: 0,
            may_take_from_team: false,
            may_take_undated_pass: true,
            covers: Vec::new(),
            overage: None,
        });
        part.minutes = part.minutes.saturating_add(charged.charged_minutes());
        part.rounding += charged.rounding();
    }
    all.into_values().collect()
}

/// Gives each part its covers and its overage.
fn charge(
    budget: &mut Budget,
    parts: &mut [Part],
    mut former: FormerCharges<'_>,
    (prices, terms): (&PriceBook<'_>, &Terms),
    Occasion { stamp, cause, .. }: Occasion<'_>,
) {
    for part in parts.iter_mut() {
        let has_grown = former.has_grown(part);
        part.booked_index = match cause {
            SettlementCause::Booked(index) if has_grown => index,
            // The member did not agree to overage under these terms, so any pass in hand pays.
            SettlementCause::NewTerms if !part.is_over && former.has_new_terms(part, terms) => {
                stamp.index
            }
            SettlementCause::NewTerms if has_grown => index_of(part.booking.number()),
            _ => former.booked_index(part),
        };
        part.may_take_from_team = match cause {
            SettlementCause::NewTerms => true,
            SettlementCause::TeamRefund(up_to) => part.booking <= up_to,
            _ => has_grown,
        };

        // New terms in another month may have freed a pass, which their Undo must find again.
        part.may_take_undated_pass =
            cause != SettlementCause::NewTerms || former.has_new_terms(part, terms);
    }

    // A booking that has stayed in its place keeps its charges before one that moves or returns.
    for has_stayed in [true, false] {
        for part in parts.iter_mut() {
            if former.has_stayed(part) == has_stayed {
                budget.keep(part, former.covers_mut(part));
            }
        }
    }

    // A booking that returns was judged like a new one, with everything that is free now.
    for part in parts.iter_mut().filter(|part| part.uncovered_minutes() > 0) {
        if former.has_lost_cover(part) {
            part.booked_index = stamp.index;
            part.may_take_from_team = true;
            part.may_take_undated_pass = true;
        }
    }

    let overage_terms = |budget: &Budget, part: &Part| {
        overage::terms_for(budget, part, prices, terms, former.overage(part).as_ref())
    };
    for part in parts.iter_mut() {
        budget.cover(part, &overage_terms);
    }

    // This frees passes and the team's time, which may cover further overage.
    budget.move_to_earlier(parts);
    for part in parts {
        budget.cover(part, &overage_terms);
    }
}

/// The records of the parts that have charges.
fn records(budget: &Budget, parts: &[Part]) -> Vec<DayCharges> {
    let mut counts = BTreeMap::<LocalDate, u16>::new();
    let mut charged_days = BTreeSet::new();
    let mut records = Vec::new();

    for part in parts {
        let mut charges = part.covers.clone();
        charges.extend(part.overage.as_ref().map(|terms| Charge {
            allowance: terms.allowance,
            cover: terms.cover,
            kind: part.kind,
            minutes: part.uncovered_minutes(),
        }));
        if charges.is_empty() {
            continue;
        }

        let day = charges.iter().find(|charge| charge.allowance.unit == Unit::Days);
        let shares_day = day.is_some_and(|day| {
            !charged_days.insert((part.date, part.person, day.allowance, day.cover))
        });
        let team = budget.allowances_for(part).find_map(|available| available.key.source.team());
        let count = counts.entry(part.date).or_default();
        let booking = ChargedBooking {
            id: part.booking,
            price_index: part.price_index,
            number: *count,
            desk: part.desk,
            shares_day,
            rounding: part.rounding,
            code: part.overage.as_ref().and_then(|terms| terms.code.clone()),
            weight: part.overage.as_ref().and_then(|terms| terms.weight),
            team: part.overage.as_ref().and(team),
        };
        *count = count.saturating_add(1);

        records.push(DayCharges {
            charges,
            booked_index: part.booked_index,
            booking: Added(Some(booking)),
            ..DayCharges::new(part.date, part.person)
        });
    }
    records
}

/// Writes the records that differ from the `old` ones.
fn store_records(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    old: &[DayCharges],
    new: &[DayCharges],
) {
    // Most settlements add a booking after all others.
    let same = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    let (old, new) = (&old[same..], &new[same..]);

    let old_by_key: BTreeMap<_, _> = old.iter().map(|record| (record.key(), record)).collect();
    let new_by_key: BTreeMap<_, _> = new.iter().map(|record| (record.key(), record)).collect();

    for record in old.iter().filter(|record| new_by_key.get(&record.key()) != Some(record)) {
        delete_record(store, user, month, record);
    }

    for record in new.iter().filter(|record| old_by_key.get(&record.key()) != Some(record)) {
        keys::CHARGED_DAY.put(store, ((month, user), record.key()), record);
        if let Some(ChargedBooking { id, team: Some(team), .. }) = record.booking.as_ref() {
            let key = ((month, *team), (*id, record.key()));
            keys::TEAM_OVERAGE.put(store, key, &(user, record.clone()));
        }
    }
}

/// Deletes a record, and its entry in its team's overage.
pub(crate) fn delete_record(
    store: &mut dyn StoreMut,
    user: UserId,
    month: Month,
    record: &DayCharges,
) {
    keys::CHARGED_DAY.delete(store, ((month, user), record.key()));
    if let Some(ChargedBooking { id, team: Some(team), .. }) = record.booking.as_ref() {
        keys::TEAM_OVERAGE.delete(store, ((month, *team), (*id, record.key())));
    }
}
