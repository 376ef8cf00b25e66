//! The list of booking rules in order of precedence, its subsets, and a rule's verdict.
//!
//! The number before a rule is its step in the table of the [parent module](super).

use crate::model::Refusal;

/// Declares [`Rule`], [`Rule::ALL`] and [`Rule::name`] from one list, so that they cannot disagree.
macro_rules! rules {
    ($($(#[$doc:meta])* $name:ident = $text:literal;)*) => {
        /// A rule of booking, in order of precedence.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Rule { $($(#[$doc])* $name,)* }

        impl Rule {
            /// All of them, in order of precedence.
            pub const ALL: &'static [Rule] = &[$(Rule::$name,)*];

            /// Its stable name, in snake case.
            pub const fn name(self) -> &'static str {
                match self { $(Rule::$name => $text,)* }
            }
        }
    };
}

rules! {
    /// For a move: the booking is not cancelled.
    NotCancelled = "not_cancelled";
    /// For a move: the booking has not started, or it is running and its past part stays.
    NotBegun = "not_begun";
    /// For a move: the cancellation deadline has not passed, or the new placement covers the old one.
    CancelDeadline = "cancel_deadline";
    /// 2: the space takes bookings.
    SpaceOpen = "space_open";
    /// 2: the desk is in service.
    DeskActive = "desk_active";
    /// The interval was placed with the current schedule. This is not a rule for users, but the following rules depend on it.
    Schedule = "schedule";
    /// 3: the interval is made of whole slots.
    Grid = "grid";
    /// 3: it lies within opening hours.
    OpeningHours = "opening_hours";
    /// 3: it touches no closure.
    Closures = "closures";
    /// 4: it has not started, or its first slot is running and may be booked.
    NotStarted = "not_started";
    /// 5: it is asked for early enough.
    MinimumNotice = "minimum_notice";
    /// 5: it is not too far ahead.
    DaysAhead = "days_ahead";
    /// 5: it is not too long.
    LongestBooking = "longest_booking";
    /// 5: it is not too short.
    ShortestBooking = "shortest_booking";
    /// 5: the user's membership plan includes the desk, and its zone is not kept for other teams.
    InPlan = "in_plan";
    /// 5: the user's open bookings.
    OpenBookings = "open_bookings";
    /// 5: the user's hours of each day.
    HoursPerDay = "hours_per_day";
    /// 5: the user's hours of the week.
    HoursPerWeek = "hours_per_week";
    /// 5: the hours a month of the user's membership plan, and the user's allowances.
    HoursPerMonth = "hours_per_month";
    /// 6: the desk is not blocked.
    NotBlocked = "not_blocked";
    /// 6: the desk is not assigned to another user, or is released.
    NotAssigned = "not_assigned";
    /// 6: no other booking has the desk at that time.
    DeskFree = "desk_free";
    /// 6: no other user has the desk within the buffer time before or after.
    Buffer = "buffer";
    /// 7: the user has no other booking of this kind at that time.
    UserFree = "user_free";
}

impl Rule {
    /// The rules for imported bookings, which may be past: not rules 4 and 5, nor the schedule,
    /// which is checked once for all rows.
    pub(crate) const OF_IMPORTS: &'static [Rule] = &[
        Rule::SpaceOpen,
        Rule::DeskActive,
        Rule::Grid,
        Rule::NotBlocked,
        Rule::NotAssigned,
        Rule::DeskFree,
        Rule::Buffer,
        Rule::UserFree,
    ];

    /// The rules for an imported booking that has ended, at a desk that is out of service now.
    pub(crate) const OF_PAST_IMPORTS: &'static [Rule] = &[
        Rule::SpaceOpen,
        Rule::Grid,
        Rule::NotBlocked,
        Rule::DeskFree,
        Rule::Buffer,
        Rule::UserFree,
    ];

    /// The rules for a visit that staff record: it has happened, so the notice, the quotas and the
    /// buffer do not apply.
    pub(crate) const OF_VISITS: &'static [Rule] = &[
        Rule::SpaceOpen,
        Rule::DeskActive,
        Rule::Schedule,
        Rule::Grid,
        Rule::OpeningHours,
        Rule::Closures,
        Rule::LongestBooking,
        Rule::NotBlocked,
        Rule::NotAssigned,
        Rule::DeskFree,
        Rule::UserFree,
    ];

    /// The rules for an amendment that stays within the time that a booking has had at its desk.
    pub(crate) const OF_SHORTER_VISITS: &'static [Rule] =
        &[Rule::Schedule, Rule::DeskFree, Rule::UserFree];

    /// The rules for a booking that keeps its local time under new rules of its time zone.
    pub(crate) const OF_SHIFTS: &'static [Rule] =
        &[Rule::NotBlocked, Rule::DeskFree, Rule::UserFree];

    /// The rules for a booking that returns to its place, after a no-show or by an Undo. Its notice
    /// and length were judged when it was made, but others may have taken the desk since, and its
    /// user another.
    pub(crate) const OF_LATECOMERS: &'static [Rule] = &[
        Rule::SpaceOpen,
        Rule::DeskActive,
        Rule::Schedule,
        Rule::Grid,
        Rule::OpeningHours,
        Rule::Closures,
        Rule::NotStarted,
        Rule::InPlan,
        Rule::OpenBookings,
        Rule::HoursPerDay,
        Rule::HoursPerWeek,
        Rule::HoursPerMonth,
        Rule::NotBlocked,
        Rule::NotAssigned,
        Rule::DeskFree,
        Rule::Buffer,
        Rule::UserFree,
    ];

    /// The rules for joining a waitlist. At least one matching desk must pass them.
    pub(crate) const OF_WAITING: &'static [Rule] = &[
        Rule::SpaceOpen,
        Rule::Schedule,
        Rule::Grid,
        Rule::OpeningHours,
        Rule::Closures,
        Rule::NotStarted,
        Rule::MinimumNotice,
        Rule::DaysAhead,
        Rule::LongestBooking,
        Rule::ShortestBooking,
        Rule::InPlan,
        Rule::OpenBookings,
        Rule::HoursPerDay,
        Rule::HoursPerWeek,
        Rule::HoursPerMonth,
        Rule::UserFree,
    ];

    /// The rules that a waitlist entry waits for: those that say whether the desk is available.
    pub(crate) const WAITED_FOR: &'static [Rule] =
        &[Rule::DeskActive, Rule::NotBlocked, Rule::NotAssigned, Rule::DeskFree, Rule::Buffer];

    /// The rules about the user.
    pub(crate) const OF_PEOPLE: &'static [Rule] = &[
        Rule::InPlan,
        Rule::OpenBookings,
        Rule::HoursPerDay,
        Rule::HoursPerWeek,
        Rule::HoursPerMonth,
        Rule::UserFree,
    ];

    /// The rules about the user's other bookings.
    pub(crate) const OF_OTHER_BOOKINGS: &'static [Rule] = &[
        Rule::OpenBookings,
        Rule::HoursPerDay,
        Rule::HoursPerWeek,
        Rule::HoursPerMonth,
        Rule::UserFree,
    ];

    /// The rules about the booking that moves, not about its target.
    pub const OF_MOVES: &'static [Rule] =
        &[Rule::NotCancelled, Rule::NotBegun, Rule::CancelDeadline];
}

/// The result of one rule for one candidate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Satisfied,
    /// Broken, with this refusal.
    Broken(Refusal),
    /// Undecided, because an earlier rule that it builds on is broken.
    Open,
    /// Broken with this refusal, but staff override it.
    Overridden(Refusal),
}

impl Verdict {
    /// Whether the rule is known to let the candidate through.
    pub const fn passes(&self) -> bool {
        matches!(self, Self::Satisfied | Self::Overridden(_))
    }

    /// The refusal, if the rule stops the candidate.
    pub fn into_refusal(self) -> Option<Refusal> {
        match self {
            Self::Broken(refusal) => Some(refusal),
            Self::Satisfied | Self::Open | Self::Overridden(_) => None,
        }
    }
}

/// Returns `Satisfied` if the condition holds, and `Broken` with the refusal otherwise.
pub(super) fn require(condition: bool, refusal: impl FnOnce() -> Refusal) -> Verdict {
    if condition { Verdict::Satisfied } else { Verdict::Broken(refusal()) }
}
