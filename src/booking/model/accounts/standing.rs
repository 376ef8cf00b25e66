//! An account's standing: whether somebody has admitted it, or it is a stranger's.
//!
//! Anybody can register. A stranger books what is free of charge, but opens no door, reads no
//! arrival instructions, sees no member's name and owes no fee.

use super::account::{Role, User, UserStatus};
use crate::model::{Actor, Booking, Period};
use crate::values::ids::index_of;
use crate::values::{Instant, LocalDate};
use serde::{Deserialize, Serialize};

/// It is also the time in which the index of staff is filled.
const ANNOUNCEMENT_DELAY_MS: u64 = 10_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Standing {
    pub state: StandingState,
    /// The person or program that made the latest change of `state`.
    pub by: Actor,
    pub at: Instant,
    /// The log index of that change.
    pub(crate) index: u64,
    /// The default plan is not owed for these days. They are in order.
    pub(crate) days_as_stranger: Vec<Period>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StandingState {
    /// A stranger whom nobody has admitted yet.
    Waiting,
    Admitted(AdmittedBy),
    /// A stranger again, because staff have said so.
    TakenBack,
}

/// The act that has admitted an account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AdmittedBy {
    /// Staff have said so, or have made or imported the account.
    Staff,
    Invitation,
    JoinLink,
    Provider,
    /// Verifying an address of an allowed domain.
    Address,
    Role,
    /// A plan, a team, a desk or a pass.
    Terms,
    /// Staff have booked for the person.
    Booking,
    Approval,
    /// The account is from before format 13.
    Upgrade,
}

impl AdmittedBy {
    /// Whether it is a decision of staff about the person. No other act undoes a taking back.
    pub(crate) const fn is_decision(self) -> bool {
        matches!(self, Self::Staff | Self::Role | Self::Approval)
    }
}

impl Standing {
    /// Gives the standing another state from a date on.
    pub(crate) fn change_to(&mut self, state: StandingState, from: LocalDate) {
        let days = &mut self.days_as_stranger;
        days.retain(|period| period.from < Some(from));
        if let Some(last) = days.last_mut().filter(|last| !last.ends_before(from)) {
            last.until = from.previous();
        }
        if !matches!(state, StandingState::Admitted(_)) {
            days.push(Period { from: Some(from), until: None });
        }
        self.state = state;
    }
}

impl User {
    /// `None` until format 13, in which every account has one.
    pub fn standing_state(&self) -> Option<StandingState> {
        self.standing.as_ref().map(|standing| standing.state)
    }

    /// Whether the person is no stranger. That is so for everybody until format 13.
    pub fn is_admitted(&self) -> bool {
        let is_stranger = matches!(
            self.standing_state(),
            Some(StandingState::Waiting | StandingState::TakenBack)
        );
        self.status != UserStatus::Erased && (self.role != Role::Member || !is_stranger)
    }

    /// `None` for a stranger, and until format 13.
    pub fn admitted_at(&self) -> Option<Instant> {
        let standing = self.standing.as_ref()?;
        self.is_admitted().then_some(standing.at)
    }

    /// Whether staff have decided against the person, so that no member can bring them in.
    pub fn is_turned_away(&self) -> bool {
        !self.is_active()
            || (!self.is_admitted() && self.standing_state() == Some(StandingState::TakenBack))
    }

    /// When staff are told that the person has registered. If a program of theirs admits the account
    /// before that, nobody is told of either.
    pub fn announced_at(&self) -> Instant {
        self.created_at.plus_ms(ANNOUNCEMENT_DELAY_MS)
    }

    pub(crate) fn is_stranger_on(&self, date: LocalDate) -> bool {
        let mut days = self.standing.iter().flat_map(|standing| &standing.days_as_stranger);
        days.any(|period| period.contains(date))
    }

    /// Whether a stranger holds a booking that was not confirmed by the rule for strangers, and so
    /// may have a price.
    pub(crate) fn has_lost_right_to(&self, booking: &Booking) -> bool {
        // A change that waits returns to its former place if nobody decides.
        if booking.is_pending() && booking.approved_as.is_none() {
            return false;
        }
        let Some(standing) = self.standing.as_ref() else {
            return false;
        };
        match standing.state {
            StandingState::Waiting => index_of(booking.id.number()) < standing.index,
            StandingState::Admitted(_) => false,
            StandingState::TakenBack => true,
        }
    }
}
