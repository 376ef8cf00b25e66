//! Dry run: checks a booking or a registration against every rule without making it.
//!
//! A dry run uses the same `Case` as `apply`, and changes nothing. Its result holds for the state that it reads; other bookings
//! may be made before the real request.

use super::{
    booking::Booking,
    judge::{
        Candidate, Case, MAX_DAYS_TOUCHED, Moving, Rule, Verdict, ZoneContext, check_coherent,
        guests::{may_host, may_move_guest},
        may_move,
    },
};
use crate::{
    authorization::{account_to_seat, admission, authority, may_move_to, own_booking},
    command::{Actor, Placement},
    ids::{BookingId, DeskId, SpaceId, UserId, ZoneId},
    instant::{Instant, Interval},
    keys,
    memberships::{
        balance::{Proposal, Use},
        charges::Source,
        month::Booked,
    },
    reply::Refusal,
    secret::TokenHash,
    spaces::layout::{Desk, DeskKind},
    store::Store,
    text::Email,
};
use std::collections::BTreeMap;

/// The booking to check, apart from its interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Question {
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
pub struct Finding {
    pub rule: Rule,
    pub verdict: Verdict,
}

/// The user who would get the booking, by rule 1.
struct Occupant {
    user: UserId,
    /// The host, if a new booking is for a guest.
    host: Option<UserId>,
    /// The booking that would move.
    booking: Option<Booking>,
    /// Whether the caller is exempt from the cancellation deadline.
    at_any_time: bool,
}

impl Occupant {
    /// No user has this id, so none has bookings that would count or be excluded.
    const NOBODY: Occupant = Occupant {
        user: UserId::NOBODY,
        host: None,
        booking: None,
        at_any_time: false,
    };

    fn of(
        store: &dyn Store,
        format: u32,
        question: &Question,
        interval: Interval,
    ) -> Result<Occupant, Refusal> {
        let Question { actor, desk, .. } = *question;
        let Some(moving) = question.moving else {
            let user = if question.for_guest {
                crate::authorization::host_booked_for(
                    store,
                    (actor, format),
                    question.for_user,
                    desk,
                )?
            } else {
                account_to_seat(store, actor, question.for_user, desk)?.id
            };
            return Ok(Occupant {
                user: if question.for_guest {
                    UserId::NOBODY
                } else {
                    user
                },
                host: question.for_guest.then_some(user),
                ..Occupant::NOBODY
            });
        };
        let booking = own_booking(store, actor, moving)?;
        may_move_to(store, format, actor, &booking, (desk, interval))?;
        Ok(Occupant {
            user: booking.occupant(),
            host: None,
            at_any_time: authority(store, actor)?.manages(booking.space),
            booking: Some(booking),
        })
    }

    /// Whether the caller may seat the guest there, if the booking is for one.
    fn check_guest(
        &self,
        store: &dyn Store,
        (now, format): (Instant, u32),
        actor: Actor,
        to: (DeskId, &Placement),
    ) -> Result<(), Refusal> {
        match (&self.booking, self.host) {
            // A booking that cannot move at all is refused for that.
            (Some(booking), _) if may_move(booking, now, format).is_ok() => {
                may_move_guest(store, (now, format), actor, booking, to)
            }
            (None, Some(host)) => may_host(store, now, actor, (host, None), (to.0, to.1.month())),
            _ => Ok(()),
        }
    }

    fn candidate<'a>(&'a self, desk: DeskId, placement: &'a Placement) -> Candidate<'a> {
        let moving = |booking| Moving {
            booking,
            at_any_time: self.at_any_time,
        };
        Candidate {
            user: self.user,
            desk,
            placement,
            moving: self.booking.as_ref().map(moving),
        }
    }
}

/// Tells for many desks whether they could be booked. The data that they share is read once.
pub struct DeskFilter<'a> {
    store: &'a dyn Store,
    now: Instant,
    /// The active format.
    format: u32,
    occupant: Occupant,
    /// The caller, if known.
    actor: Option<Actor>,
    /// The rules that are not asked.
    waived: &'static [Rule],
    contexts: BTreeMap<(SpaceId, Option<ZoneId>), ZoneContext>,
}

impl<'a> DeskFilter<'a> {
    /// For a user without other bookings: skips the rules about the person.
    #[must_use]
    pub fn for_anybody(store: &'a dyn Store, now: Instant, format: u32) -> Self {
        DeskFilter {
            store,
            now,
            format,
            occupant: Occupant::NOBODY,
            actor: None,
            waived: Rule::OF_PEOPLE,
            contexts: BTreeMap::new(),
        }
    }

    /// For a user who searches for a group's desks. Staff may book for anyone. A member is limited by their plan and quotas,
    /// unless they already have a desk at that time: then the search is for colleagues, who have their own quotas.
    #[must_use]
    pub fn for_organiser(
        store: &'a dyn Store,
        (now, format): (Instant, u32),
        user: UserId,
        (space, interval): (SpaceId, Interval),
    ) -> Self {
        let actor = Actor::Member(user);
        let mut filter = DeskFilter::for_anybody(store, now, format);
        filter.actor = Some(actor);
        if !authority(store, actor).is_ok_and(|it| it.manages(space)) {
            let has_desk = interval.days().take(MAX_DAYS_TOUCHED).any(|day| {
                let sheet = keys::user_sheet::get(store, user, DeskKind::Desk, day);
                sheet.overlapping(interval).next().is_some()
            });
            filter.occupant.user = user;
            filter.waived = if has_desk {
                Rule::OF_OTHER_BOOKINGS
            } else {
                &[]
            };
        }
        filter
    }

    /// For the user that the question names, with all rules. Rights are checked at the question's desk, so the result is valid
    /// for the desks of that space.
    ///
    /// # Errors
    /// Fails if the caller may not ask this, or if the user or booking does not exist.
    pub fn for_question(
        store: &'a dyn Store,
        now: Instant,
        format: u32,
        question: &Question,
        interval: Interval,
    ) -> Result<Self, Refusal> {
        Ok(DeskFilter {
            occupant: Occupant::of(store, format, question, interval)?,
            actor: Some(question.actor),
            waived: &[],
            ..DeskFilter::for_anybody(store, now, format)
        })
    }

    /// Whether this desk could be booked so.
    pub fn passes(&mut self, desk: &Desk, placement: &Placement) -> bool {
        let context = self.contexts.entry((desk.space, desk.zone));
        let context = &*context.or_insert_with(|| ZoneContext::of_desk(self.store, desk));
        let candidate = self.occupant.candidate(desk.id, placement);
        let case = Case::on(
            self.store,
            self.now,
            self.format,
            candidate,
            (desk, context),
        )
        .asked_by(self.actor)
        .hosted_by(self.occupant.host);
        let is_kept = |rule| self.waived.contains(rule) || case.judge(*rule) == Verdict::Satisfied;
        let may_seat = |actor| {
            let (at, to) = ((self.now, self.format), (desk.id, placement));
            self.occupant.check_guest(self.store, at, actor, to).is_ok()
        };
        check_coherent(placement).is_ok()
            && Rule::ALL.iter().all(is_kept)
            && self.actor.is_none_or(may_seat)
    }
}

/// Whether an anonymous caller could register with this address, by the state as it is.
///
/// # Errors
/// The refusal that apply would give.
pub fn check_registration(
    store: &dyn Store,
    now: Instant,
    email: &Email,
    invite: Option<TokenHash>,
) -> Result<(), Refusal> {
    admission(store, now, email, invite)?;
    match keys::USER_BY_EMAIL.get(store, email) {
        Some(_) => Err(Refusal::EmailTaken),
        None => Ok(()),
    }
}

/// Returns the verdict of each rule, in order of precedence. The first broken rule is the refusal that `apply` would return.
/// Rules about a moved booking are omitted for a new one.
///
/// # Errors
/// Fails before any rule is checked if the caller may not ask this, or if the user, booking or desk does not exist.
pub fn check(
    store: &dyn Store,
    now: Instant,
    format: u32,
    question: &Question,
    placement: &Placement,
) -> Result<Vec<Finding>, Refusal> {
    check_coherent(placement)?;
    let occupant = Occupant::of(store, format, question, placement.interval)?;
    let to = (question.desk, placement);
    occupant.check_guest(store, (now, format), question.actor, to)?;
    let (candidate, booking) = (
        occupant.candidate(question.desk, placement),
        &occupant.booking,
    );
    let case = match (Case::of(store, now, format, candidate), booking) {
        (Err(missing), Some(booking)) => {
            may_move(booking, now, format)?;
            return Err(missing);
        }
        (case, _) => case?
            .asked_by(Some(question.actor))
            .hosted_by(occupant.host),
    };
    let rules = Rule::ALL.iter();
    let applies = |rule: &&Rule| booking.is_some() || !Rule::OF_MOVES.contains(rule);
    Ok(rules
        .filter(applies)
        .map(|rule| Finding {
            rule: *rule,
            verdict: case.judge(*rule),
        })
        .collect())
}

/// The allowances that these bookings, or this move, would use.
///
/// # Errors
/// As [`check`].
pub fn uses(
    store: &dyn Store,
    now: Instant,
    format: u32,
    question: &Question,
    placements: &[Placement],
) -> Result<Vec<Use>, Refusal> {
    let (mut added, mut payer) = (Vec::new(), None);
    for placement in placements {
        let occupant = Occupant::of(store, format, question, placement.interval)?;
        let case = Case::of(
            store,
            now,
            format,
            occupant.candidate(question.desk, placement),
        )?;
        let case = case.hosted_by(occupant.host);
        added.extend(case.as_booked());
        payer = case
            .payer()
            .map(|user| (user, occupant.booking.as_ref().map(Booked::from)));
    }
    let Some((user, replaced)) = payer else {
        return Ok(Vec::new());
    };
    let mut uses = Proposal {
        user,
        replaced,
        added: &added,
    }
    .uses(store);
    // A team's manager does not see a member's own passes.
    let (authority, desk) = (
        authority(store, question.actor)?,
        keys::DESK.get(store, question.desk),
    );
    if !authority.covers(user) && !desk.is_some_and(|desk| authority.manages(desk.space)) {
        uses.retain(|it| !matches!(it.after.source, Source::Pass(_)));
    }
    Ok(uses)
}
