//! Dry run of a booking or a move: each rule's verdict on each candidate interval.
//!
//! A dry run is a read: each interval is judged separately against one view of the state, and
//! nothing is changed or reserved. As for all reads, the time is the later of the replicated time
//! and this node's clock.

use mesto_booking::model::{Booking, Overrides, Pricing, RecordKind, Recurrence, Series};
use mesto_booking::rules::bookings::dry_run::{DryRun, RuleResult, check, quote, uses};
use mesto_booking::rules::bookings::judge::{Rule, Verdict};
use mesto_booking::rules::bookings::series::rivals;
use mesto_booking::rules::statements::quotes::Quote;
use mesto_booking::values::{Amount, BookingId, Change, DeskId, SeriesId, TimeZoneName, UserId};
use mesto_booking::{Actor, Instant, Interval, Refusal, query};

use super::{
    agreed_amount::agreeing,
    booking::Move,
    placement::{for_move, in_list, interval, overriding, place_in},
    proposal::forbidden_first,
    quotes::quote_for_another,
    running::moved_span,
};
use crate::shared::{
    Caller, Consistency, Context, Costs, Failure, Indexed, ReadView, Schedule, WorkKind, boxed,
};
use crate::use_cases::Service;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DryRunQuery {
    /// The user to act for, if not the caller.
    pub user: Option<UserId>,
    /// Whether a new booking would be for a guest of that user.
    pub for_guest: bool,
    /// The booking that would move; `None` asks about a new one.
    pub moving: Option<BookingId>,
    /// The desk. For a move, it defaults to the booking's current desk.
    pub desk: Option<DeskId>,
    /// The start and end of each interval. An omitted end is the end of the slot, or keeps the
    /// length of the booking that would move.
    pub spans: Vec<(Instant, Option<Instant>)>,
    /// Whether staff would override the rules that they can.
    pub overrides_rules: bool,
    /// Set for the dates of a series, which can override only these.
    pub overridable: Option<Overrides>,
    /// The amount that staff would agree for each interval.
    pub agreed_amount: Change<Amount>,
}

/// A rolling series that would skip a date, because a booking takes its place first.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DisplacedSeries {
    pub id: SeriesId,
    /// Its user, or its outside customer.
    pub holder: String,
    pub rule: Recurrence,
}

/// The result of a dry run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DryRunResult {
    pub desk: DeskId,
    pub time_zone: TimeZoneName,
    /// Each interval with the verdict of every rule, in order of precedence.
    pub intervals: Vec<(Interval, Vec<RuleResult>)>,
    /// What the intervals which pass would use and cost together, as a form shows it to whoever
    /// books them.
    pub costs: Costs,
    /// The same quote, but only for the booking's user and for staff.
    pub quote: Option<Quote>,
    /// For staff who override rules.
    pub displaced: Vec<DisplacedSeries>,
}

impl Service {
    /// Returns the verdict of each rule for each interval.
    ///
    /// # Errors
    /// Fails if the caller may not ask that, there is no such desk, user or booking, or an interval
    /// is invalid.
    #[boxed]
    pub async fn check(
        &self,
        context: &Context,
        caller: &Caller,
        consistency: Consistency,
        wanted: &DryRunQuery,
    ) -> Result<Indexed<DryRunResult>, Failure> {
        // Many intervals are costly work, for which the account waits its turn.
        let _turn = if wanted.spans.len() > 1 {
            Some(self.turns.take(context, caller.user, WorkKind::Large).await?)
        } else {
            None
        };

        // Somebody who no longer sees a private space can still shorten their booking there.
        let shortens = |view: &ReadView<'_>| shortens_own_booking(view, caller.user, wanted);
        let needs_own_view =
            caller.sees_only_public() && self.read_own(caller, consistency, shortens).await?.value;

        let judged = |view: &ReadView<'_>| judge(view, caller.user, wanted);
        let Indexed { value, index } = if needs_own_view {
            self.read_own(caller, consistency, judged).await?
        } else {
            self.read(Some(caller), consistency, judged).await?
        };

        let user = wanted.user.unwrap_or(caller.user);
        let value = value.map_err(|failure| forbidden_first(failure, caller, user))?;
        Ok(Indexed { value, index })
    }

    /// Why the caller could not book a desk, as this node knows; `None` if they could, or it cannot
    /// tell.
    pub fn refusal_of(&self, caller: &Caller, desk: DeskId, time: Interval) -> Option<Refusal> {
        self.refusal_of_move(caller, None, desk, time)
    }

    /// As [`Self::refusal_of`], for a booking that would move there.
    pub fn refusal_of_move(
        &self,
        caller: &Caller,
        moving: Option<BookingId>,
        desk: DeskId,
        time: Interval,
    ) -> Option<Refusal> {
        let wanted = DryRunQuery {
            user: None,
            for_guest: false,
            moving,
            desk: Some(desk),
            spans: vec![(time.starts(), Some(time.ends()))],
            overrides_rules: false,
            overridable: None,
            agreed_amount: Change::Keep,
        };

        match self.read_local(|view| judge(view, caller.user, &wanted)).ok()?.value {
            Ok(mut checked) => {
                let (_, results) = checked.intervals.pop()?;
                results.into_iter().find_map(|result| result.verdict.into_refusal())
            }
            Err(failure) => failure.refusal().cloned(),
        }
    }
}

/// Whether a dry run asks only about the desk and the time that the caller has booked.
fn shortens_own_booking(view: &ReadView<'_>, caller: UserId, wanted: &DryRunQuery) -> bool {
    let Some(booking) = wanted.moving.and_then(|id| query::booking(view.store, id)) else {
        return false;
    };

    let is_within = |(starts, ends): &(Instant, Option<Instant>)| {
        booking.interval.starts() <= *starts
            && ends.is_some_and(|ends| ends <= booking.interval.ends())
    };
    booking.user == caller
        && wanted.desk.is_none_or(|desk| desk == booking.desk)
        && wanted.spans.iter().all(is_within)
}

/// Places each interval on the desk's schedule, and asks the booking rules about it.
fn judge(
    view: &ReadView<'_>,
    caller: UserId,
    wanted: &DryRunQuery,
) -> Result<DryRunResult, Failure> {
    let refused = |refusal| Failure::refused(refusal, view.index);

    // The domain decides whether the caller may know of the booking. Only a missing one is refused
    // here, because it leaves no desk to place on.
    let booking = wanted.moving.and_then(|id| query::booking(view.store, id));
    let desk = wanted
        .desk
        .or(booking.as_ref().map(|booking| booking.desk))
        .ok_or_else(|| refused(Refusal::NotFound(RecordKind::Booking)))?;
    let dry_run = DryRun {
        actor: Actor::Member(caller),
        for_user: wanted.user,
        desk,
        moving: wanted.moving,
        for_guest: wanted.for_guest,
    };

    let stored_desk = query::desk(view.store, desk).ok_or(Failure::NotFound("desk"))?;
    let space = query::space(view.store, stored_desk.space)
        .ok_or(Failure::NotFound("desk"))?
        .for_zone(query::zone_rules(view.store, &stored_desk).as_ref());
    let schedule = Schedule::of(&space)?;

    let mut intervals = Vec::with_capacity(wanted.spans.len());
    let mut passed = Vec::new();
    for (number, span) in wanted.spans.iter().enumerate() {
        let (starts_at, ends_at) = complete_span(view, &schedule, booking.as_ref(), desk, *span);
        let mut placement = interval(starts_at, ends_at, "/ends_at")
            .and_then(|interval| place_in(view.format, &schedule, interval))
            .map_err(|failure| in_list(failure, "/intervals", number))?;
        if let Some(booking) = &booking {
            placement = for_move(view, booking, desk, placement)?;
        }
        let placement = overriding(placement, wanted.overrides_rules);
        let placement = agreeing(view, placement, wanted.agreed_amount)?;

        // The schedule cannot be stale: the same state placed the interval and judges it.
        let mut results = check(view.judged(), &dry_run, &placement).map_err(refused)?;
        results.retain(|result| result.rule != Rule::Schedule);
        if let Some(overridable) = wanted.overridable {
            override_only(overridable, &mut results);
        }

        if results.iter().all(|result| result.verdict.passes()) {
            passed.push(placement);
        }
        intervals.push((placement.interval, results));
    }

    // A booking moves to one place only.
    if booking.is_some() {
        passed.truncate(1);
    }

    let uses = uses(view.judged(), &dry_run, &passed).map_err(refused)?;
    let quote = quote(view.judged(), &dry_run, &passed).map_err(refused)?;
    let quote_for_form = quote.clone().or_else(|| {
        Pricing::get(view.store).filter(|pricing| pricing.has_prices)?;
        quote_for_another(view, &dry_run, booking.as_ref(), &passed)
    });

    // Only staff can ask for an outside customer, and they may know the amount.
    let holder = booking.as_ref().map(|booking| booking.user).or(wanted.user);
    let quote = if holder == Some(UserId::NOBODY) { quote_for_form.clone() } else { quote };

    // The domain has refused anybody but staff who asks to override rules. The dates of a series
    // give way to an earlier series instead.
    let mut displaced = Vec::new();
    if wanted.overrides_rules && wanted.overridable.is_none() {
        let all = passed.iter().flat_map(|place| rivals::displaced_by(view.store, desk, place));
        displaced.extend(all.map(|series| displaced_series(view, &series)));
        displaced.sort_by_key(|series| series.id);
        displaced.dedup();
    }

    Ok(DryRunResult {
        displaced,
        costs: Costs::new(view.store, uses, quote_for_form),
        quote,
        desk,
        time_zone: space.details.time_zone.clone(),
        intervals,
    })
}

fn override_only(overridable: Overrides, results: &mut [RuleResult]) {
    for result in results.iter_mut().filter(|result| !overridable.contains(result.rule)) {
        if let Verdict::Overridden(refusal) = &result.verdict {
            result.verdict = Verdict::Broken(refusal.clone());
        }
    }
}

fn displaced_series(view: &ReadView<'_>, series: &Series) -> DisplacedSeries {
    let holder = match query::customers::guest_of_series(view.store, series.id) {
        Some(guest) => Some(guest.person.name.into()),
        None => query::user(view.store, series.user).map(|user| user.name().to_owned()),
    };
    DisplacedSeries { id: series.id, holder: holder.unwrap_or_default(), rule: series.rule }
}

/// The start and end that a span would have: as a move of `moving` to `desk`, or else as a new
/// booking.
fn complete_span(
    view: &ReadView<'_>,
    schedule: &Schedule<'_>,
    moving: Option<&Booking>,
    desk: DeskId,
    (starts_at, ends_at): (Instant, Option<Instant>),
) -> (Instant, Instant) {
    let Some(booking) = moving else {
        return (starts_at, ends_at.unwrap_or_else(|| schedule.slot_end(starts_at)));
    };

    let to = Move {
        desk: Some(desk),
        starts_at: Some(starts_at),
        ends_at,
        ..Move::none(booking.id, None)
    };
    moved_span(view, booking, schedule, &to)
}
