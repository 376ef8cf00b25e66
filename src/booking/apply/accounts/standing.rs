//! Admitting a stranger, taking that back, and telling staff of newcomers.
//!
//! What an account gains by being saved is [derived](Applier::admit_for_gains). The acts that do
//! not change the account call [`Applier::admit_account`].

use std::collections::BTreeSet;

use crate::apply::{Applier, check_version};
use crate::model::{
    AccountEvent, Actor, AdmittedBy, Booking, Invalid, MAX_ANNOUNCED_PER_MEMBER, Outcome, Period,
    RecordKind, Refusal, Registration, Role, Standing, StandingState, User, UserStatus,
};
use crate::rules::authorization::Authority;
use crate::rules::bookings::judge::Admitted;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::store::lookups::must_verify;
use crate::values::ids::index_of;
use crate::values::{Added, MembershipPlanId, Since, TeamId, UserId, gate};

impl Applier<'_> {
    /// Gives an account that is being made its standing. Without `by`, it is a stranger's.
    pub(super) fn give_first_standing(&mut self, user: &mut User, by: Option<AdmittedBy>) {
        if !self.is_enabled(gate::STORES_ADMISSION) {
            return;
        }

        let mut standing = self.standing_from_now(Vec::new());
        standing
            .change_to(by.map_or(StandingState::Waiting, StandingState::Admitted), self.today());
        user.standing = Added(Some(standing));

        if matches!(by, None | Some(AdmittedBy::JoinLink)) {
            keys::NEWCOMER.insert(self.store, ((), user.id));
            if !self.index_all_staff() || !self.staff_of(None).is_empty() {
                self.arm(announcement(user));
            }
        }
    }

    pub(super) fn standing_from_now(&self, days_as_stranger: Vec<Period>) -> Standing {
        Standing {
            state: StandingState::Waiting,
            by: self.actor,
            at: self.now(),
            index: self.stamp.index,
            days_as_stranger,
        }
    }

    pub(in crate::apply) fn tell_of_newcomer(&mut self, user: UserId) {
        for admin in self.staff_of(None) {
            // Anybody can register, so each administrator gets only some of these emails a day.
            if self.count_announcement_up_to(admin, MAX_ANNOUNCED_PER_MEMBER) {
                self.note(AccountEvent::NewcomerEmailDue { since: Since, user, admin });
            }
        }
    }

    /// Admits a person or takes that back, for any member of staff.
    pub(in crate::apply) fn set_admitted(
        &mut self,
        id: UserId,
        admitted: bool,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        if !matches!(self.authority()?, Authority::Space { .. }) {
            self.require_admin()?;
        }
        let user = keys::USER.get(self.store, id).filter(|user| user.status != UserStatus::Erased);
        let mut user = user.ok_or(Refusal::NotFound(RecordKind::User))?;
        check_version(expected_version, user.version)?;
        check_may_be_stranger(user.role, admitted)?;
        if admitted != user.is_admitted() {
            self.check_may_reverse(&user)?;
        }

        let has_changed = if admitted {
            self.admit(&mut user, AdmittedBy::Staff)
        } else {
            self.take_back_admission(&mut user)
        };
        if has_changed {
            self.save_user(&mut user);
        }
        Ok(Outcome::User(user))
    }

    /// The front desk can correct its own slip, but reverses no other decision about a person.
    fn check_may_reverse(&self, user: &User) -> Result<(), Refusal> {
        let is_open = user.standing.as_ref().is_none_or(|standing| {
            standing.state == StandingState::Waiting || standing.by == self.actor
        });
        if is_open { Ok(()) } else { self.require_admin() }
    }

    /// Checks that the caller may admit a person by approving their request.
    pub(in crate::apply) fn check_may_approve_for(&self, id: UserId) -> Result<(), Refusal> {
        match keys::USER.get(self.store, id) {
            Some(user) if user.standing_state() == Some(StandingState::TakenBack) => {
                self.check_may_reverse(&user)
            }
            _ => Ok(()),
        }
    }

    /// Call this before a booking that has moved or returns is stored. If it is confirmed and has a
    /// price, staff have given a stranger credit, and so admit them.
    pub(in crate::apply) fn admit_for_charge(&mut self, admitted: &Admitted, booking: &Booking) {
        if admitted.is_on_strangers_credit && !booking.is_pending() {
            self.admit_account(booking.user, AdmittedBy::Booking);
        }
    }

    /// Admits the stored account, if it is a stranger's.
    pub(in crate::apply) fn admit_account(&mut self, id: UserId, by: AdmittedBy) {
        if self.is_enabled(gate::STORES_ADMISSION)
            && let Some(mut user) = keys::USER.get(self.store, id)
            && self.admit(&mut user, by)
        {
            self.save_user(&mut user);
        }
    }

    /// Admits a stranger whose account is about to be saved over `old` with a role, new terms or a
    /// proven address.
    pub(super) fn admit_for_gains(&mut self, old: &User, new: &mut User) {
        if new.is_admitted() && old.is_admitted() {
            return;
        }

        let has_new_terms =
            !plans_of(new).is_subset(&plans_of(old)) || !teams_of(new).is_subset(&teams_of(old));
        let is_newly_verified =
            new.email_verified_at.is_some() && old.email_verified_at != new.email_verified_at;

        if new.role != Role::Member {
            self.admit(new, AdmittedBy::Role);
        } else if has_new_terms {
            self.admit(new, AdmittedBy::Terms);
        } else if is_newly_verified && self.is_of_allowed_domain(new) {
            self.admit(new, AdmittedBy::Address);
        }
    }

    fn is_of_allowed_domain(&self, user: &User) -> bool {
        let registration = keys::SETTINGS.get_or_default(self.store).registration;
        matches!(registration, Registration::Domains(_))
            && user.email.as_ref().is_some_and(|email| registration.admits(email).is_ok())
    }

    /// Returns whether it has changed the account, which the caller then saves.
    fn admit(&mut self, user: &mut User, by: AdmittedBy) -> bool {
        let may_admit = match user.standing_state() {
            Some(StandingState::Waiting) => true,
            Some(StandingState::TakenBack) => by.is_decision(),
            Some(StandingState::Admitted(_)) | None => false,
        };
        if !may_admit || user.status == UserStatus::Erased {
            return false;
        }

        // Staff know of a person whom they have admitted themselves.
        if !matches!(by, AdmittedBy::Address | AdmittedBy::Provider) {
            self.disarm(announcement(user));
        }
        self.change_standing(user, Some(by));

        // A stranger was invited to meetings as an outsider is. Earlier ones need a verified address.
        if !must_verify(self.store, user) {
            self.take_over_invitations(user, index_of(user.id.number()));
        }
        true
    }

    /// As [`Self::admit`].
    fn take_back_admission(&mut self, user: &mut User) -> bool {
        if user.standing_state() == Some(StandingState::TakenBack) {
            return false;
        }

        self.change_standing(user, None);
        self.leave_all_lists(user.id);
        if let Some(team) = user.team() {
            self.withdraw_team_invitations_by(user.id, team);
        }
        true
    }

    fn change_standing(&mut self, user: &mut User, by: Option<AdmittedBy>) {
        let days = user.standing.take().map_or_default(|old| old.days_as_stranger);
        let mut standing = self.standing_from_now(days);
        standing
            .change_to(by.map_or(StandingState::TakenBack, StandingState::Admitted), self.today());
        user.standing = Added(Some(standing));

        // Staff find again what they have decided by hand, so that they can correct it.
        let is_by_hand =
            matches!(self.actor, Actor::Member(_)) && matches!(by, None | Some(AdmittedBy::Staff));
        if is_by_hand {
            keys::NEWCOMER.insert(self.store, ((), user.id));
        } else {
            keys::NEWCOMER.remove(self.store, ((), user.id));
        }
        self.note(AccountEvent::AdmissionChanged { since: Since, user: user.id, by });
    }

    /// Takes an account that is being erased off the list of newcomers.
    pub(super) fn forget_newcomer(&mut self, user: &User) {
        if user.standing.is_some() {
            keys::NEWCOMER.remove(self.store, ((), user.id));
            self.disarm(announcement(user));
        }
    }
}

/// Refuses to take back the admission of somebody with a role.
pub(super) fn check_may_be_stranger(role: Role, admitted: bool) -> Result<(), Refusal> {
    (admitted || role == Role::Member).ok_or(Refusal::Invalid(Invalid::StaffAsStranger))
}

fn announcement(user: &User) -> Timer {
    let due = user.announced_at();
    Timer { due, kind: TimerKind::NewcomerCame, id: user.id.number() }
}

/// Each plan of their own that a person has, has had or will have.
fn plans_of(user: &User) -> BTreeSet<MembershipPlanId> {
    let dated = user.dates.iter().flat_map(|dates| dates.plans.spans());
    let next = user.next_plan.and_then(|next| next.plan);
    dated.filter_map(|span| span.status.id()).chain(user.plan.get()).chain(next).collect()
}

/// As [`plans_of`], for teams.
fn teams_of(user: &User) -> BTreeSet<TeamId> {
    let dated = user.dates.iter().flat_map(|dates| dates.teams.spans());
    let next = user.next_team.and_then(|next| next.team);
    dated.filter_map(|span| span.status.id()).chain(user.team()).chain(next).collect()
}
