//! Memberships: plans that limit what a member may book, and desks that are assigned to one member.

pub mod allowance;
pub mod assignment;
pub mod plan;

use self::plan::PlanChange;
use crate::{
    ids::{DeskId, MembershipPlanId, UserId},
    instant::Interval,
};
use serde::{Deserialize, Serialize};

/// Commands about memberships. A user gets a plan through [`Command::ChangeUser`](crate::Command::ChangeUser).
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
    /// Withdraws the releases within an interval, unless another user has booked the desk then. As [`Self::ReleaseDesk`].
    TakeBackDesk { desk: DeskId, interval: Interval },
}
