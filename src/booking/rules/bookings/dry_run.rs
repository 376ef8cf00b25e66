//! Dry run: checks a booking or a registration against every rule without making it.
//!
//! A dry run passes the same admission as `apply`, and changes nothing. Its result holds for the
//! state that it reads; other bookings may be made before the real request.

use super::{
    admission::{Admission, Seated},
    judge::{MAX_DAYS_TOUCHED, Rule, Verdict, ZoneContext, check_coherent, may_move},
    origin::Origin,
};
use crate::model::{
    Actor, AllowanceSource, CountedBooking, Desk, DeskKind, Placement, Refusal, RulesKey,
};
use crate::rules::authorization::{self, authority, own_booking};
use crate::rules::memberships::balance::{AllowanceUse, Proposal};
use crate::rules::statements::quotes::Quote;
use crate::store::scratch_store::ScratchStore;
use crate::store::{Store, View, keys};
use crate::values::{
    BookingId, DeskId, Email, Instant, Interval, SpaceId, TokenHash, UserId, gate,
};
use std::collections::BTreeMap;

/// The booking to check, apart from its interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DryRun {
    pub actor: Actor,
    /// The user to book for, if not the actor. Unused for a move.
    pub for_user: Option<UserId>,
    pub desk: DeskId,
    /// The booking that would move there; `None` for a new one.
    pub moving: Option<BookingId>,
    /// Whether the desk is for a guest of the user. A booking that moves knows that itself.
    pub for_guest: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleResult {
    pub rule: Rule,
    pub verdict: Verdict,
}

impl DryRun {
    /// A dry run of a new booking for a user, not for a guest.
    pub fn new(actor: Actor, for_user: Option<UserId>, desk: DeskId) -> Self {
        Self { actor, for_user, desk, moving: None, for_guest: false }
    }

    fn admission<'a>(&self, view: View<'a>, interval: Interval) -> Result<Admission<'a>, Refusal> {
        let Some(moving) = self.moving else {
            let seated = Seated::of(self.for_user, self.for_guest);
            return Admission::of_new(view, self.actor, seated, self.desk);
        };

        let booking = own_booking(view.store, self.actor, moving)?;
        Admission::of_move(view, self.actor, booking, self.desk, interval)
    }
}

/// Tells for many desks whether they could be booked. The data that they share is read once.
pub struct DeskFilter<'a> {
    store: &'a dyn Store,
    admission: Admission<'a>,
    /// The rules that are not checked.
    skipped: &'static [Rule],
    contexts: BTreeMap<(SpaceId, RulesKey), ZoneContext>,
}

impl<'a> DeskFilter<'a> {
    fn new(view: View<'a>, admission: Admission<'a>, skipped: &'static [Rule]) -> Self {
        DeskFilter { store: view.store, admission, skipped, contexts: BTreeMap::new() }
    }

    /// For a user without other bookings: skips the rules about the person.
    pub fn for_anybody(view: View<'a>) -> Self {
        let admission = Admission::new(view, Origin::Member, UserId::NOBODY);
        Self::new(view, admission, Rule::OF_PEOPLE)
    }

    /// For a user who searches for a group's desks. Staff may book for anyone. A member is limited
    /// by their plan and quotas, unless they already have a desk at that time: then the search is
    /// for colleagues, who have their own quotas.
    pub fn for_organiser(view: View<'a>, user: UserId, space: SpaceId, interval: Interval) -> Self {
        if authority(view.store, Actor::Member(user))
            .is_ok_and(|authority| authority.manages(space))
        {
            let admission = Admission::new(view, Origin::Staff, UserId::NOBODY);
            return Self::new(view, admission, Rule::OF_PEOPLE);
        }

        let has_desk = interval.days().take(MAX_DAYS_TOUCHED).any(|day| {
            let timetable = keys::user_timetable::get(view.store, user, DeskKind::Desk, day);
            timetable.overlapping(interval).next().is_some()
        });
        let skipped = if has_desk { Rule::OF_OTHER_BOOKINGS } else { &[] };
        Self::new(view, Admission::new(view, Origin::Member, user), skipped)
    }

    /// For the user that a dry run names, with all rules. Rights are checked at the dry run's desk,
    /// so the result is valid for the desks of that space.
    ///
    /// # Errors
    /// Fails if the caller may not ask this, or if the user or booking does not exist.
    pub fn for_dry_run(
        view: View<'a>,
        dry_run: &DryRun,
        interval: Interval,
    ) -> Result<Self, Refusal> {
        Ok(Self::new(view, dry_run.admission(view, interval)?, &[]))
    }

    /// Whether this desk could be booked for this placement.
    pub fn passes(&mut self, desk: &Desk, placement: &Placement) -> bool {
        let context = self
            .contexts
            .entry((desk.space, desk.rules_key()))
            .or_insert_with(|| ZoneContext::of_desk(self.store, desk));
        let case = self.admission.case_at(desk, context, placement);

        let holds = |rule| self.skipped.contains(rule) || case.judge(*rule).passes();
        check_coherent(placement).is_ok()
            && Rule::ALL.iter().all(holds)
            && self.admission.check_people(desk.id, placement).is_ok()
    }
}

/// Checks that an anonymous caller could register with this address in the present state.
///
/// # Errors
/// The refusal that apply would give.
pub fn check_registration(
    store: &dyn Store,
    now: Instant,
    email: &Email,
    invite: Option<TokenHash>,
) -> Result<(), Refusal> {
    authorization::admission(store, now, email, invite)?;
    match keys::USER_BY_EMAIL.get(store, email) {
        Some(_) => Err(Refusal::EmailTaken),
        None => Ok(()),
    }
}

/// Returns the verdict of each rule, in order of precedence. The first broken rule is the refusal
/// that `apply` would return. Rules about a moved booking are omitted for a new one, and so
/// are the hours a day where they have no limit.
///
/// # Errors
/// Fails before any rule is checked if the caller may not ask this, or if the user, booking or desk
/// does not exist.
pub fn check(
    view: View<'_>,
    dry_run: &DryRun,
    placement: &Placement,
) -> Result<Vec<RuleResult>, Refusal> {
    check_coherent(placement)?;
    let admission = dry_run.admission(view, placement.interval)?;

    // `apply` refuses a booking that cannot move before it looks at its people or its new desk, so
    // neither may hide that refusal here.
    let moving = admission.moving();
    let cannot_move = moving.and_then(|booking| may_move(booking, view).err());
    if cannot_move.is_none() {
        admission.check_people(dry_run.desk, placement)?;
    }
    let case = admission
        .case(dry_run.desk, placement)
        .map_err(|no_desk| cannot_move.unwrap_or(no_desk))?;

    let results = Rule::ALL
        .iter()
        .filter(|rule| moving.is_some() || !Rule::OF_MOVES.contains(rule))
        .filter(|rule| **rule != Rule::HoursPerDay || case.has_daily_limit())
        .map(|&rule| RuleResult { rule, verdict: case.judge(rule) });
    Ok(results.collect())
}

/// The allowances that these bookings, or this move, would use.
///
/// # Errors
/// As [`check`].
pub fn uses(
    view: View<'_>,
    dry_run: &DryRun,
    placements: &[Placement],
) -> Result<Vec<AllowanceUse>, Refusal> {
    let store = view.store;

    let Some(proposed) = Proposed::of(view, dry_run, placements)? else {
        return Ok(Vec::new());
    };
    let mut uses = proposed.proposal(view, proposed.replaced, &proposed.added).uses(store);

    // A team's manager does not see a member's own passes.
    let authority = authority(store, dry_run.actor)?;
    let desk = keys::DESK.get(store, dry_run.desk);
    if !authority.covers(proposed.user) && !desk.is_some_and(|desk| authority.manages(desk.space)) {
        uses.retain(|usage| !matches!(usage.after.source, AllowanceSource::Pass(_)));
    }
    Ok(uses)
}

/// What the bookings would cost together, once they are approved. `None` if there are no amounts, or the caller is neither
/// their user nor staff.
///
/// # Errors
/// As [`uses`].
pub fn quote(
    view: View<'_>,
    dry_run: &DryRun,
    placements: &[Placement],
) -> Result<Option<Quote>, Refusal> {
    let authority = authority(view.store, dry_run.actor)?;
    let desk = keys::DESK.get(view.store, dry_run.desk);
    let is_staff = desk.is_some_and(|desk| authority.manages(desk.space));

    let proposed = Proposed::of(view, dry_run, placements)?;
    let known = proposed.filter(|proposed| is_staff || authority.covers(proposed.user));
    Ok(known.and_then(|proposed| proposed.quote(view)))
}

/// The bookings that some placements would become. All have the same payer.
struct Proposed {
    user: UserId,
    replaced: Option<CountedBooking>,
    added: Vec<CountedBooking>,
    /// For a change that waits: its approved place, and what is charged until staff decide.
    waiting: Option<(CountedBooking, Vec<CountedBooking>)>,
}

impl Proposed {
    /// `None` if nobody would be charged.
    fn of(
        view: View<'_>,
        dry_run: &DryRun,
        placements: &[Placement],
    ) -> Result<Option<Self>, Refusal> {
        let mut added = Vec::new();
        let mut payer = None;
        let mut replaced = None;
        let mut waiting = None;
        for placement in placements {
            let admission = dry_run.admission(view, placement.interval)?;
            let case = admission.case(dry_run.desk, placement)?;
            payer = case.payer();
            replaced = admission.moving().map(CountedBooking::from);

            match case.while_waiting().zip(admission.moving()) {
                Some((charged, old)) if gate::QUOTES_APPROVED_CHANGES.is_enabled(view.format) => {
                    let approved = old.as_approved();
                    let place = CountedBooking::from(approved.as_ref().unwrap_or(old));
                    waiting = Some((place, charged));
                    added.extend(case.as_booked());
                }
                Some((charged, _)) => added.extend(charged),
                None => added.extend(case.as_booked()),
            }
        }
        Ok(payer.map(|user| Self { user, replaced, added, waiting }))
    }

    fn proposal<'a>(
        &self,
        view: View<'_>,
        replaced: Option<CountedBooking>,
        added: &'a [CountedBooking],
    ) -> Proposal<'a> {
        Proposal { user: self.user, replaced, added, now: view.now, format: view.format }
    }

    fn quote(&self, view: View<'_>) -> Option<Quote> {
        let whole = self.proposal(view, self.replaced, &self.added);
        let Some((approved, charged)) = &self.waiting else {
            return whole.quote(view.store);
        };

        // What covers a booking depends on its history, so this takes the steps that `apply` takes.
        let request = self.proposal(view, self.replaced, charged);
        let mut requested = ScratchStore::over(view.store);
        request.settle(&mut requested);
        let mut quote =
            self.proposal(view, Some(*approved), &self.added).quote_at_once(&requested)?;

        if let Some(first_step) = request.quote_at_once(view.store) {
            quote.added = quote.added.plus(first_step.added);
        }
        Some(quote.with_undecided(whole.added_by_decisions(view.store)))
    }
}
