//! Dry run of a booking or a move: each rule's verdict on each candidate interval.
//!
//! A dry run is a read: each interval is judged separately against one view of the state, and nothing is changed or reserved.
//! As for all reads, the time is the later of the replicated time and this node's clock.

use mesto_booking::{
    Actor, Instant, Interval, Refusal,
    bookings::{
        dry_run::{DryRun, RuleResult, check, uses},
        judge::{Rule, Verdict},
    },
    ids::{BookingId, DeskId, UserId},
    memberships::balance::AllowanceUse,
    query,
    reply::RecordKind,
    text::TimeZoneName,
};

use super::{
    booking::{Move, forbidden_first},
    placement::{for_move, in_list, interval, place_in},
    running::moved_span,
};
use crate::{
    Caller, Consistency, Context, Failure, Indexed, ReadView, Service, fairness::WorkKind,
    spaces::schedule::Schedule,
};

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
    /// The start and end of each interval. An omitted end is the end of the slot, or keeps the length of the booking that would
    /// move.
    pub spans: Vec<(Instant, Option<Instant>)>,
}

/// The result of a dry run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DryRunResult {
    pub desk: DeskId,
    pub time_zone: TimeZoneName,
    /// Each interval with the verdict of every rule, in order of precedence.
    pub intervals: Vec<(Interval, Vec<RuleResult>)>,
    /// The allowances that the intervals which pass would use together.
    pub uses: Vec<AllowanceUse>,
}

impl Service {
    /// Returns the verdict of each rule for each interval.
    ///
    /// # Errors
    /// Fails if the caller may not ask that, there is no such desk, user or booking, or an interval is invalid.
    #[crate::boxed]
    pub async fn check(
        &self,
        context: &Context,
        caller: &Caller,
        consistency: Consistency,
        wanted: &DryRunQuery,
    ) -> Result<Indexed<DryRunResult>, Failure> {
        let _turn = if wanted.spans.len() > 1 {
            Some(self.turns.take(context, caller.user, WorkKind::Large).await?)
        } else {
            None
        };

        let indexed = self.read(Some(caller), consistency, |view| judge(view, caller.user, wanted));
        let Indexed { value, index } = indexed.await?;
        let user = wanted.user.unwrap_or(caller.user);
        let value = value.map_err(|failure| forbidden_first(failure, caller, user))?;
        Ok(Indexed { value, index })
    }

    /// Why the caller could not book a desk, as this node knows; `None` if they could, or it cannot tell.
    #[must_use]
    pub fn refusal_of(&self, caller: &Caller, desk: DeskId, time: Interval) -> Option<Refusal> {
        self.refusal_of_move(caller, None, desk, time)
    }

    /// As [`Self::refusal_of`], for a booking that would move there.
    #[must_use]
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
        };
        match self.read_local(|view| judge(view, caller.user, &wanted)).ok()?.value {
            Ok(mut checked) => {
                checked.intervals.pop()?.1.into_iter().find_map(|it| match it.verdict {
                    Verdict::Broken(refusal) => Some(refusal),
                    Verdict::Satisfied | Verdict::Open => None,
                })
            }
            Err(failure) => failure.refusal().cloned(),
        }
    }
}

fn judge(
    view: &ReadView<'_>,
    caller: UserId,
    wanted: &DryRunQuery,
) -> Result<DryRunResult, Failure> {
    let refused = |refusal| Failure::refused(refusal, view.index);
    let booking = wanted.moving.and_then(|id| query::booking(view.store, id));
    let desk = wanted.desk.or(booking.as_ref().map(|booking| booking.desk));
    // Whether the caller may know of the booking is for the domain to say; a booking that is not there has no desk.
    let desk = desk.ok_or_else(|| refused(Refusal::NotFound(RecordKind::Booking)))?;
    let question = DryRun {
        actor: Actor::Member(caller),
        for_user: wanted.user,
        desk,
        moving: wanted.moving,
        for_guest: wanted.for_guest,
    };
    let missing = Failure::NotFound("desk");
    let known = query::desk(view.store, desk).ok_or(missing.clone())?;
    let space = query::space(view.store, known.space).ok_or(missing)?;
    let space = space.for_zone(query::zone_rules(view.store, &known).as_ref());
    let schedule = Schedule::of(&space)?;
    let mut intervals = Vec::with_capacity(wanted.spans.len());
    let mut passed = Vec::new();
    for (number, (starts_at, ends_at)) in wanted.spans.iter().enumerate() {
        let (starts_at, ends_at) = match &booking {
            Some(booking) => {
                let mut to = Move::none(booking.id, None);
                (to.desk, to.starts_at, to.ends_at) = (Some(desk), Some(*starts_at), *ends_at);
                moved_span(view, booking, &schedule, &to)
            }
            None => (*starts_at, ends_at.unwrap_or_else(|| schedule.slot_end(*starts_at))),
        };
        let placed = interval(starts_at, ends_at, "/ends_at")
            .and_then(|interval| place_in(view.format, &schedule, interval));
        let mut placement = placed.map_err(|failure| in_list(failure, "/intervals", number))?;
        if let Some(booking) = &booking {
            placement = for_move(view, booking, desk, placement)?;
        }
        let mut findings = check(view.judged(), &question, &placement).map_err(refused)?;
        // It was placed by the very state that it is judged by.
        findings.retain(|finding| finding.rule != Rule::Schedule);
        if findings.iter().all(|it| it.verdict == Verdict::Satisfied) {
            passed.push(placement);
        }
        intervals.push((placement.interval, findings));
    }
    // A booking moves to one place only.
    passed.truncate(if booking.is_some() { 1 } else { passed.len() });
    Ok(DryRunResult {
        uses: uses(view.judged(), &question, &passed).map_err(refused)?,
        desk,
        time_zone: space.details.time_zone.clone(),
        intervals,
    })
}
