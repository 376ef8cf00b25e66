//! The records from which any change of terms is undone.
//!
//! They hold what a log entry found, for each member, desk, team, plan or price that it changed.

use serde::{Deserialize, Serialize};

use super::dates::{LastChange, MembershipDates};
use super::plan::MembershipPlan;
use super::team::Team;
use super::terms::Grant;
use super::timeline::Timeline;
use crate::model::{Actor, InvoicingHistory, Price};
use crate::values::{DeskId, MembershipPlanId, Month, Since, TeamId, UserId};

/// A log entry that has changed terms.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UndoableEntry {
    pub(crate) actor: Actor,
    /// The month in which its new allowances began. Its Undo may come in the next one.
    pub(crate) month: Month,
    /// Set once it is undone: the last log index of the change that it was a part of.
    pub(crate) undone_until: Option<u64>,
}

/// Something that has terms. An Undo restores them in this order, so that a desk sees its owner's
/// last day, and a new team is empty when it is deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Subject {
    Member(UserId),
    /// The record behind the API's Undo of one member's last change.
    LastChange(UserId),
    Desk(DeskId),
    Team(TeamId),
    Plan(MembershipPlanId),
    DefaultPlan,
    /// By its key: the first month, and the hash of the code.
    Price(Month, [u8; 32]),
    Invoicing,
    Rates(Since<12>),
    Office(Since<13>, DeskId),
}

/// The terms of a [`Subject`]. `this_month` is set while newer terms wait for the next month.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum SubjectTerms {
    Member {
        dates: MembershipDates,
        is_manager: bool,
    },
    LastChange(LastChange),
    Desk(Timeline<UserId>),
    Team {
        team: Team,
        this_month: Option<Grant>,
    },
    Plan {
        plan: MembershipPlan,
        this_month: Option<Grant>,
    },
    DefaultPlan {
        plan: Option<MembershipPlanId>,
        this_month: Option<DefaultOfMonth>,
    },
    /// With the first open month, so that no Undo reaches a month that has been closed since.
    Price(Option<Price>, Month),
    Invoicing(InvoicingHistory),
    /// The log index of the last change.
    Rates(Since<12>, Option<u64>),
    Office(Since<13>, Timeline<TeamId>),
}

pub(crate) type DefaultOfMonth = (Month, Option<MembershipPlanId>);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FormerTerms {
    pub(crate) subject: Subject,
    /// `None` if the subject did not exist.
    pub(crate) before: Option<SubjectTerms>,
    /// A hash of the terms that the entry left. The Undo is refused once they differ.
    pub(crate) after: [u8; 32],
}
