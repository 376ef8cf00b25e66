//! Memberships: plans, teams and passes with their allowances, and assigned desks.

pub mod allowance;
pub mod assignment;
pub mod charges;
pub mod counted_booking;
pub mod dates;
pub mod pass;
pub mod pause;
pub mod paying;
pub mod plan;
pub(crate) mod saved;
pub(crate) mod settlement;
pub mod team;
pub mod terms;
pub mod timeline;
pub(crate) mod undo;

pub use self::saved::UNDO_TERMS_WITHIN_MS;
use self::{
    allowance::Allowance, assignment::DeskChange, pass::PassDetails, plan::PlanChange,
    team::TeamChange, timeline::DayStart,
};
use crate::values::{
    Added, AddedFlag, DeskId, Email, Interval, LocalDate, MembershipPlanId, PassId, Since, TeamId,
    TeamInvitationId, UserId,
};
use serde::{Deserialize, Serialize};

/// Commands about memberships. A user gets a plan or a team through
/// [`Command::ChangeUser`](crate::model::Command::ChangeUser).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MembershipCommand {
    /// Creates a plan or changes one. Existing bookings stay. Operator and admins.
    SavePlan {
        /// The plan to change; `None` creates one, which needs a name.
        plan: Option<MembershipPlanId>,
        change: PlanChange,
        /// Refused if the plan's version differs.
        expected_version: Option<u32>,
    },
    /// Deletes a plan that nobody has. Operator and admins.
    DeletePlan { plan: MembershipPlanId },
    /// Gives a desk an owner, or ends its assignment. Existing bookings stay. Operator and admins.
    AssignDesk {
        desk: DeskId,
        owner: Option<UserId>,
        /// Also switches the desk on or off.
        active: Option<bool>,
    },
    /// Lets others book an assigned desk during an interval. The owner, or staff of the space.
    ReleaseDesk { desk: DeskId, interval: Interval },
    /// Withdraws the releases within an interval, unless another user has booked the desk then. As
    /// [`Self::ReleaseDesk`].
    TakeBackDesk { desk: DeskId, interval: Interval },
    /// Creates a team or changes one. Existing bookings stay. Operator and admins.
    SaveTeam {
        since: Since<8>,
        /// The team to change; `None` creates one, which needs a name.
        team: Option<TeamId>,
        change: TeamChange,
        /// Refused if the team's version differs.
        expected_version: Option<u32>,
    },
    /// Deletes a team that has no members. Operator and admins.
    DeleteTeam { since: Since<8>, team: TeamId },
    /// Invites an address to the caller's team. A team's manager.
    InviteToTeam { since: Since<8>, email: Email },
    /// Joins a team. The user with the invited address.
    AcceptTeamInvitation { since: Since<8>, invitation: TeamInvitationId },
    /// Declines or withdraws an invitation. The user with the invited address, or the team's
    /// manager.
    DeleteTeamInvitation { since: Since<8>, invitation: TeamInvitationId },
    /// Removes a member who is not a manager from the caller's team. A team's manager.
    RemoveFromTeam { since: Since<8>, user: UserId },
    /// Operator, admins, and the front desk where it sees members.
    GivePass {
        since: Since<8>,
        user: UserId,
        allowance: Allowance,
        expires_on: Option<LocalDate>,
        details: Added<9, PassDetails>,
    },
    /// Takes what is left of a pass away. The bookings that it covers stay covered. If it is unused
    /// and has not expired, its sale is taken back too. As [`Self::GivePass`].
    RemovePass {
        since: Since<8>,
        user: UserId,
        pass: PassId,
        /// Set if it should never have been given: its sale is taken back, and the bookings that it
        /// covers are charged anew.
        is_mistake: AddedFlag<10>,
    },
    /// As [`Self::AssignDesk`], with dates or a code.
    ChangeDesk { since: Since<10>, desk: DeskId, change: DeskChange },
    /// Ends a member's plan, team and assignments. Operator and admins.
    EndMembership {
        since: Since<10>,
        user: UserId,
        /// The first day after the membership.
        end: DayStart,
        /// Whether the member's bookings and series from that day on are cancelled.
        cancel_bookings: bool,
        /// Refused if the account's version differs.
        expected_version: Option<u32>,
    },
    /// Undoes a member's last dated change or ending. It restores no booking. Operator and admins.
    UndoMembershipChange { since: Since<10>, user: UserId, expected_version: Option<u32> },
    /// [Pauses](pause) a membership. Operator and admins.
    Pause {
        since: Since<11>,
        user: UserId,
        start: DayStart,
        /// The first day after the pause.
        end: DayStart,
        /// Whether the member's bookings within the pause are cancelled. Their series go on after it.
        cancel_bookings: bool,
        /// Refused if the account's version differs.
        expected_version: Option<u32>,
    },
    /// Ends the pause that contains a day, before that day. Operator and admins.
    Resume { since: Since<11>, user: UserId, day: DayStart, expected_version: Option<u32> },
    /// Takes a membership's last day away. It restores no booking. Operator and admins.
    WithdrawEnd { since: Since<11>, user: UserId, expected_version: Option<u32> },
    /// Restores the terms that the log entry at `index` has changed, unless they have changed
    /// again. It restores no booking. Operator and admins.
    UndoTerms {
        since: Since<11>,
        index: u64,
        /// The last log index of the whole change. The caller may restore the bookings that it
        /// cancelled, whatever the allowances are.
        last_index: u64,
    },
}
