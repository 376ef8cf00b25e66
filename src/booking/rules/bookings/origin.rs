//! Where a booking or a change comes from, and what each origin is excused from.

use super::judge::Rule;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A member, for themselves or their guest.
    Member,
    /// A team's manager or a group's organiser, for a colleague.
    Manager,
    /// An administrator, the operator, or the front desk of the desk's space.
    Staff,
    /// Staff who choose to exceed an allowance that permits no overage.
    StaffWithOverage,
    /// A visit that staff record after it has begun.
    Visit,
    /// A waitlist entry that gets a desk, before format 10.
    Waitlist {
        by_staff: bool,
    },
    /// A waitlist entry that gets a desk. It may get the running slot, and may move its user's
    /// other booking past the cancellation deadline.
    Promotion {
        by_staff: bool,
    },
    /// A no-show who comes after all.
    Latecomer {
        by_staff: bool,
    },
    /// A booking that returns to the place that it has just left.
    Undo,
    /// A booking that a change of terms has cancelled, when that change is undone. It stood under
    /// these terms before, so only its place is judged.
    UndoOfTerms,
    /// A booking that a block has cancelled, when that is undone. Its notice and its length were
    /// judged when it was made.
    UndoOfBlock,
    Import,
    /// An imported booking that has ended, at a desk that is out of service now.
    PastImport,
    /// A room's display. Its device has narrower limits of its own.
    Display,
    /// A request from somebody without an account.
    Public,
}

/// When something applies to an origin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Applies {
    Never,
    /// As the space's rules and the daily limits say.
    ByRules,
    Always,
}

impl Applies {
    /// Whether it applies, given whether the rules say so.
    pub(crate) fn holds(self, by_rules: bool) -> bool {
        self == Self::Always || (self == Self::ByRules && by_rules)
    }
}

/// How an origin is treated.
#[derive(Clone, Copy, Debug)]
pub struct Policy {
    /// The rules that its bookings are judged by, in order.
    pub(crate) rules: &'static [Rule],
    /// Whether it may book the slot that has begun.
    pub(crate) running_slot: Applies,
    pub(crate) needs_approval: Applies,
    /// Whether a booking's guest is emailed.
    pub(crate) emails_guest: Applies,
    /// Whether the cancellation deadline and the rules for hosts bind it.
    pub(crate) has_member_limits: bool,
    /// Whether required questions must be answered. Those who book for others may not know the
    /// answers.
    pub must_answer: bool,
    /// Whether it brings in bookings that were made elsewhere. They cause no event and no email,
    /// spend no pass, and need no check-in once they have begun.
    pub(crate) is_history: bool,
    /// Whether it may add overage that no allowance permits.
    pub(crate) exceeds_allowances: bool,
    /// Whether it may ask to override rules.
    pub(crate) may_override: bool,
    /// Whether neither staff make it nor can it wait for them. It then adds no charge to a stranger.
    pub(crate) is_without_staff: bool,
}

impl Origin {
    /// The origin of a signed-in caller's request.
    pub const fn of_caller(manages_space: bool, is_for_oneself: bool) -> Self {
        match (manages_space, is_for_oneself) {
            (true, _) => Self::Staff,
            (false, true) => Self::Member,
            (false, false) => Self::Manager,
        }
    }

    /// The table of each origin's rules and exemptions.
    #[rustfmt::skip]
    pub const fn policy(self) -> Policy {
        use Applies::{Always, ByRules, Never};
        let all = Rule::ALL;
        let imports = Rule::OF_IMPORTS;
        let past = Rule::OF_PAST_IMPORTS;
        let visits = Rule::OF_VISITS;
        let late = Rule::OF_LATECOMERS;

        let (
            rules, running_slot, needs_approval, emails_guest, has_member_limits, must_answer,
            is_history,
        ) = match self {
            //                                     rules    running  approval emails   limits answers history
            Self::Member                       => (all,     ByRules, ByRules, ByRules, true,  true,   false),
            Self::Manager                      => (all,     ByRules, ByRules, ByRules, true,  false,  false),
            Self::Staff                        => (all,     Always,  Never,   ByRules, false, false,  false),
            Self::StaffWithOverage             => (all,     Always,  Never,   ByRules, false, false,  false),
            Self::Visit                        => (visits,  Always,  Never,   Never,   false, false,  false),
            Self::Waitlist { by_staff: false } => (all,     Never,   ByRules, Never,   true,  false,  false),
            Self::Waitlist { by_staff: true }  => (all,     Never,   Never,   Never,   true,  false,  false),
            Self::Promotion { by_staff: false } => (all,    Always,  ByRules, Never,   false, false,  false),
            Self::Promotion { by_staff: true } => (all,     Always,  Never,   Never,   false, false,  false),
            Self::Latecomer { by_staff: false } => (late,   Always,  Never,   Never,   true,  false,  false),
            Self::Latecomer { by_staff: true } => (late,    Always,  Never,   Never,   false, false,  false),
            Self::Undo                         => (late,    Never,   Never,   Never,   false, false,  false),
            Self::UndoOfTerms                  => (visits,  Always,  Never,   ByRules, false, false,  false),
            Self::UndoOfBlock                  => (late,    Always,  Never,   ByRules, false, false,  false),
            Self::Import                       => (imports, Always,  Never,   Never,   false, false,  true),
            Self::PastImport                   => (past,    Always,  Never,   Never,   false, false,  true),
            Self::Display                      => (all,     Always,  Never,   Never,   false, false,  false),
            Self::Public                       => (all,     Never,   Always,  Always,  false, true,   false),
        };
        let exceeds_allowances =
            matches!(self, Self::StaffWithOverage | Self::Visit | Self::UndoOfTerms);
        let may_override = matches!(self, Self::Staff | Self::StaffWithOverage | Self::Visit);
        let is_without_staff =
            matches!(self, Self::Undo | Self::Latecomer { by_staff: false } | Self::Display);

        Policy {
            rules, running_slot, needs_approval, emails_guest, has_member_limits, must_answer,
            is_history, exceeds_allowances, may_override, is_without_staff,
        }
    }
}
