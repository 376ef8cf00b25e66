//! Settlement of a month that is [priced by booking](crate::model::Pricing).
//!
//! It reads the month's bookings and their former charges, has [`cover`](super::cover) charge them,
//! and stores one record for each booking and date.

use std::collections::BTreeMap;

use super::cover::{Budget, Part};
use super::former_charges::FormerCharges;
use super::records::{Recorder, has_same_records, store_records};
use super::{
    Occasion, Settlement, SettlementCause, budget, has_hours_for, overage, store_terms,
    terms_by_history, terms_to_charge, update_sums,
};
use crate::model::memberships::charges::quantities;
use crate::model::{ChargedPart, CountedBooking, Cover, DaysOfMonth, MonthSummary, Pricing, Terms};
use crate::rules::memberships::charged_time::{GuestNumbers, parts};
use crate::rules::memberships::{anonymous, passes};
use crate::rules::statements::price_book::PriceBook;
use crate::store::{StoreMut, keys};
use crate::values::ids::index_of;
use crate::values::{Added, Month, UserId, gate};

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
    let format = occasion.stamp.format;
    let may_be_agreed = pricing.has_prices && gate::HAS_ROOM_PRICES.is_enabled(format);
    let may_charge = terms.has_allowances() || pricing.has_rates || may_be_agreed;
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
    let passes = passes::of_month(store, user, month, format);
    let mut allowances = budget(store, month, &terms, &passes, &own.charges).0;
    let mut spare = BTreeMap::new();
    for available in &mut allowances {
        if available.key.source.pass().is_some() && gate::KEEPS_SPARE_PASS_TIME.is_enabled(format) {
            spare.insert(available.key, available.left.max(0));
        }
        let included = before.get(&(available.key, Cover::Included));
        available.left += i64::from(included.copied().unwrap_or(0));
    }

    let mut bookings = anonymous::bookings(store, user, month, format);
    edit(&mut bookings);
    let vacated_days = vacated_days(&bookings, month);
    let waiting = bookings.iter().filter(|booking| booking.has_waiting_change);
    let waiting_changes = waiting.map(|booking| booking.id).collect();
    let has_older_bookings = bookings.iter().any(|booking| booking.has_one_price.is_none());

    let prices = PriceBook::new(store, month, pricing);
    let mut parts = parts_to_charge(&prices, user, &terms, bookings, occasion);
    let mut budget = Budget::new(month, allowances);
    budget.spare = spare;
    let former_terms = stored.as_ref().map_or(&terms, |stored| &stored.terms);
    let former = FormerCharges::new((&old, former_terms), occasion.saved, &terms, &passes);
    charge(&mut budget, &mut parts, former, (&prices, &terms), occasion);

    let mut recorder = Recorder::default();
    let new = recorder.records(&budget, &parts, &prices);
    store_records(store, (user, month), &old, &new);
    let after = quantities(&new);

    let has_new_records = !has_same_records(&old, &new);
    let former_summary = stored.as_ref().and_then(|stored| stored.summary.as_ref());
    let rewritten_index = match former_summary {
        Some(summary) if !has_new_records => summary.rewritten_index,
        _ => occasion.stamp.index,
    };
    let summary = (!has_sums && gate::KEEPS_MONTH_SUMS.is_enabled(format)).then(|| MonthSummary {
        charges: after.clone(),
        record_counts: recorder.counts,
        vacated_days,
        waiting_changes,
        has_older_bookings,
        rewritten_index,
    });

    // An erased account's month does not follow later edits of its plan, so its terms stay even
    // without charges. Quotes need the summary of a month whose changes wait.
    let keeps_terms = has_sums
        || !after.is_empty()
        || summary.as_ref().is_some_and(|summary| !summary.waiting_changes.is_empty())
        || (stored.is_some() && terms != terms_by_history(store, user, month));
    store_terms(store, (user, month), stored.as_ref(), keeps_terms.then_some(terms), summary);

    let settlement = Settlement { before, after, has_new_records };
    update_sums(store, month, passes, &settlement, format);
    settlement
}

/// See [`MonthSummary::vacated_days`]. An anonymous booking is on no timetable of its member.
fn vacated_days(bookings: &[CountedBooking], month: Month) -> DaysOfMonth {
    let vacated =
        bookings.iter().filter(|booking| booking.has_vacated_time || booking.desk.is_none());
    vacated.flat_map(|booking| booking.days_in(month)).map(|(date, _)| date).collect()
}

/// The parts of a month's bookings, oldest booking first, with nothing to cover them yet.
pub(super) fn parts_to_charge(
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
        let has_allowances =
            booking.agreed_amount.is_none() && (!booking.is_guest || terms.charges_guests_on(date));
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

        let desk = match booking.charged_desk {
            Some(former) if booking.has_one_price.is_none() => Some(former),
            _ => booking.desk,
        };
        let has_rate = prices.rate(booking.kind, booking.price_index()).is_some();
        let part = all.entry((booking.id, date, booking.kind, booking.desk)).or_insert(Part {
            booking: booking.id,
            price_index: booking.price_index(),
            has_one_price: booking.has_one_price.is_some(),
            agreed_amount: booking.agreed_amount.get(),
            is_first: date == booking.local.date,
            date,
            person,
            kind: booking.kind,
            desk,
            minutes: 0,
            rounding: 0,
            weight: charged.booking.charge_percent.get(),
            is_over: charged.midnights().1 <= occasion.stamp.now,
            has_allowances,
            is_limited: has_limit || (has_rate && booking.agreed_amount.is_none()),
            booked_index: 0,
            may_take_from_team: false,
            may_take_undated_pass: true,
            may_take_spare_pass: true,
            covers: Vec::new(),
            overage: None,
        });
        part.minutes = part.minutes.saturating_add(charged.charged_minutes());
        part.rounding += charged.rounding();
    }
    all.into_values().collect()
}

/// Gives each part its covers and its overage.
pub(super) fn charge(
    budget: &mut Budget,
    parts: &mut [Part],
    mut former: FormerCharges<'_>,
    (prices, terms): (&PriceBook<'_>, &Terms),
    Occasion { stamp, cause, .. }: Occasion<'_>,
) {
    for part in parts.iter_mut() {
        if part.has_one_price {
            former.keep_price_of_day(part);
        } else if gate::HAS_ONE_PRICE.is_enabled(stamp.format) {
            former.keep_charged_desk(part);
        }

        let has_grown = former.has_grown(part);
        part.booked_index = match cause {
            SettlementCause::Booked(index) if has_grown => index,
            // The member did not agree to overage under these terms, so any pass in hand pays.
            SettlementCause::NewTerms if !part.is_over && former.has_new_terms(part, terms) => {
                stamp.index
            }
            SettlementCause::NewTerms | SettlementCause::Reopened if has_grown => {
                index_of(part.booking.number())
            }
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
        part.may_take_spare_pass =
            has_grown || matches!(cause, SettlementCause::NewTerms | SettlementCause::Refund);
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
            part.may_take_spare_pass = true;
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
