//! Admitting strangers, and the list of newcomers that staff are shown.

use mesto_booking::model::{AccountDetailsChange, AdmittedBy, StandingState, User};
use mesto_booking::query;
use mesto_booking::values::{Added, Change, DAY_MS, UserId};

use super::directory::sees_members;
use super::stored_command::{self, UserChangeDraft};
use crate::shared::{Consistency, Failure, Indexed, ReadView, Staff, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::write::outcome;

/// The most newcomers that are read.
const MAX_NEWCOMERS: usize = 1_000;
/// For how long a stranger counts as a newcomer. Staff have passed over one who has waited longer.
const WAITING_MS: u64 = 30 * DAY_MS;
/// The same for a person who has joined by a link.
const JOINED_MS: u64 = 7 * DAY_MS;

/// The people who have lately come by themselves, newest first.
#[derive(Debug, Clone, Default)]
pub struct Newcomers {
    pub waiting: Vec<User>,
    /// Those who have joined by a link, for staff who may see members.
    pub joined: Vec<User>,
    /// Those whom the caller has admitted or turned away within a day.
    pub decided: Vec<User>,
}

impl Service {
    /// The newcomers, from this node's state.
    #[boxed]
    pub async fn newcomers(&self, staff: &Staff) -> Result<Newcomers, Failure> {
        Ok(self.read(staff, Consistency::LOCAL, newcomers).await?.value)
    }

    /// Admits a person, or takes that back.
    ///
    /// # Errors
    /// Refuses to make a stranger of staff. The front desk changes only its own decisions.
    #[boxed]
    pub async fn set_admitted(
        &self,
        staff: &Staff,
        write: &Write,
        user: UserId,
        admitted: bool,
    ) -> Result<Indexed<User>, Failure> {
        let details =
            AccountDetailsChange { admitted: Added(Some(admitted)), ..Default::default() };
        let command = stored_command::change_user(UserChangeDraft {
            user,
            role: None,
            disabled: None,
            plan: Change::Keep,
            details,
            expected_version: None,
        });
        let proposed = self.propose(staff.actor(), write, command).await?;
        outcome!(proposed, User)
    }
}

fn newcomers(view: &ReadView<'_>) -> Newcomers {
    let mut all = Newcomers::default();
    let shows_members = sees_members(view);
    for user in query::newcomers(view.store, MAX_NEWCOMERS).filter(User::is_active) {
        let age_ms = user.standing.as_ref().map_or(0, |standing| view.now.ms_since(standing.at));
        let by = user.standing.as_ref().map(|standing| standing.by);
        let is_by_caller = by == view.caller.map(|caller| caller.actor());
        match user.standing_state() {
            Some(StandingState::Waiting) if age_ms < WAITING_MS => all.waiting.push(user),
            Some(StandingState::Admitted(AdmittedBy::JoinLink)) => {
                all.joined.extend((age_ms < JOINED_MS && shows_members).then_some(user));
            }
            _ if age_ms < DAY_MS && is_by_caller => all.decided.push(user),
            _ => {}
        }
    }
    all
}
