//! Validation errors: the ways in which a field of a command can be out of bounds.

use serde::{Deserialize, Serialize};

/// A field out of bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Invalid {
    /// Not 15 to 1440.
    #[error("a slot has 15 to 1440 minutes")]
    SlotMinutes,
    /// Too many, or not in order of date with each date once.
    #[error(
        "closures must be at most 200 (50 until an upgrade is finished), in order, each date once"
    )]
    Closures,
    /// More than 31 days.
    #[error("the minimum notice is at most 31 days")]
    MinimumNotice,
    /// More than 366.
    #[error("days ahead are at most 366")]
    DaysAhead,
    /// Zero.
    #[error("the longest booking has at least one slot")]
    LongestSlots,
    /// A side of the plan isn't 1 to 10,000.
    #[error("a plan's sides are 1 to 10000")]
    PlanSize,
    /// Too many walls, or one off the plan.
    #[error("walls must be at most 160 and lie on the plan")]
    Walls,
    /// Too many labels, or one off the plan.
    #[error("labels must be at most 30 and lie on the plan")]
    PlanLabels,
    /// Too many zones, or two of one name.
    #[error("zones must be at most 20, each with a name of its own")]
    Zones,
    /// None, or more than 64, or one twice.
    #[error("desks come 1 to 64 at once, each once")]
    DeskCount,
    /// Off the plan.
    #[error("a desk must stand on the plan")]
    DeskPosition,
    /// 360 or more.
    #[error("a rotation is 0 to 359 degrees")]
    DeskRotation,
    /// Too many.
    #[error("a desk has at most 12 features")]
    DeskFeatures,
    /// Zero, or more than 90 days.
    #[error("a session lasts at most 90 days")]
    SessionTtl,
    /// More than 500.
    #[error("rows come at most 500 at once")]
    ImportRows,
    /// Zero, or more than the longest booking.
    #[error("the shortest booking has at least one slot, and no more than the longest")]
    ShortestSlots,
    /// More than a day.
    #[error("the buffer is at most 1440 minutes")]
    BufferMinutes,
    /// More than 31 days.
    #[error("the notice for cancelling is at most 31 days")]
    CancelNotice,
    /// None, or more than 64.
    #[error("a block has 1 to 64 desks")]
    BlockDesks,
    /// More than 2048 desks times days.
    #[error("the desks of a block times its days are at most 2048")]
    BlockLength,
    /// More than 500, or one twice.
    #[error("desks come at most 500 to a hall, each once")]
    FloorDesks,
    /// More than 64.
    #[error("desks to clear are at most 64; name a hall or a zone instead")]
    BulkCancelDesks,
    /// More than 400 days.
    #[error("bookings are cancelled for at most 400 days at once")]
    BulkCancelLength,
    /// None, or more than 20.
    #[error("registering is restricted to 1 to 20 domains")]
    Domains,
    /// Zero, or more than 90 days.
    #[error("an invitation is good for at most 90 days")]
    InviteTtl,
    /// Zero, or more than 366 days.
    #[error("an API token is good for at most 366 days")]
    ApiTokenTtl,
    /// The scopes are empty, or include one that this version does not know.
    #[error("an API token is good for something")]
    Scopes,
    /// None, or more than 16.
    #[error("there are 1 to 16 codes to recover with")]
    RecoveryCodes,
    /// A check-in time is more than a day, or leaves no time to arrive.
    #[error(
        "checking in opens at most 1440 minutes before, and desks are released 1 to 1440 minutes after the start"
    )]
    CheckIn,
    /// None, or more than 20.
    #[error("a group has 1 to 20 seats")]
    Seats,
    /// None, or more than 106 (before format 9, 40), or not in order of time.
    #[error("a series has 1 to 106 bookings, in order of time")]
    Occurrences,
    /// More than seven days.
    #[error("an old secret signs for at most 168 hours")]
    SecretOverlap,
    /// Less than 5, or more than a week.
    #[error("a reminder comes 5 to 10080 minutes before the start")]
    ReminderMinutes,
    /// More than 3,960 bytes. Only in formats 7 to 12: no older hall can have as many.
    #[error(
        "a hall's name, plan labels and zone names take at most 3960 bytes together; shorten some"
    )]
    HallText,
    /// More than 6,000 bytes. Only in formats 7 to 12, like [`Self::HallText`].
    #[error("the reasons for closures take at most 6000 bytes together; shorten some")]
    ClosureReasons,
    /// Not 1 to 1,000. From format 7, like the field.
    #[error("a capacity is 1 to 1000 people")]
    DeskCapacity,
    /// A side is not 10 to 10,000. From format 7, like the field.
    #[error("the width and the height of a desk are 10 to 10000")]
    DeskSize,
    /// More than 100.
    #[error("a member can have 0 to 100 guests")]
    GuestsPerMember,
    /// Not 1 to 365.
    #[error("a guest's data is kept for 1 to 365 days")]
    GuestRetention,
    /// Not 32 to 3650.
    #[error("bookings are made anonymous after 32 to 3650 days, or with null never")]
    AnonymizeAfter,
    #[error("a plan lists at most 200 spaces and 200 zones")]
    PlanPlaces,
    #[error("a plan has 0 to 9999 hours a month")]
    HoursPerMonth,
    #[error("the domains and mappings of a provider take at most 6000 bytes together; remove some")]
    ProviderSize,
    #[error("an allowance has an amount of 0 to 999999, or null for no limit")]
    AllowanceAmount,
    #[error("two allowances are for the same kind; one without `kinds` is for all kinds")]
    AllowanceKinds,
    #[error("an allowance is for a kind that the plan's `kinds` leave out")]
    AllowanceOutsidePlan,
    #[error("a pass has an amount of 1 to 999999, or null for no limit")]
    PassAmount,
    #[error("that date has passed")]
    PassExpiry,
    #[error("a team has at most 50 zones")]
    TeamZones,
    #[error("only a member of a team can manage it")]
    ManagerWithoutTeam,
    #[error("a next plan begins on the first of a month that has not begun")]
    NextPlanFrom,
    #[error("there are at most 5 questions, each with a key of its own")]
    Questions,
    #[error("a choice has 1 to 20 different options, and other questions have none")]
    QuestionOptions,
    #[error("the questions and the reasons for closures are too long together; shorten some")]
    QuestionText,
    #[error("there are at most 50 attendees, each with an address or a name, and each once")]
    Attendees,
    #[error("only a room has attendees")]
    AttendeesOutsideRoom,
    #[error("a visitor is expected between a day ago and 366 days from now")]
    ExpectedAt,
    #[error("a device has at most 64 desks, all of its space")]
    DeviceDesks,
    #[error("a next team begins on the first of a month that has not begun")]
    NextTeamFrom,
    #[error("names are kept for invoices for 0 to 3650 days")]
    InvoiceNames,
    #[error("a visit can be recorded once it has begun; make a booking for a later time")]
    VisitAhead,
    #[error("a visit can be recorded for the last 180 days; check the year")]
    VisitTooOld,
    #[error(
        "the member had no account in that month, and no plan or team; record the visit for an outside customer"
    )]
    VisitBeforeAccount,
    #[error("the member's bookings of that month are anonymous, so a date could be charged twice")]
    AnonymousMonth,
    #[error("the booking is anonymous, and can no longer be waived")]
    WaiverOfAnonymous,
    #[error("the last day is before the first")]
    EndBeforeStart,
    #[error("there is no plan, team or owner whose dates could change; name one")]
    NothingToDate,
    #[error("a date is at most a year ago and ten years ahead; check the year")]
    DateOutOfRange,
    #[error("the member has no dated change that could be undone")]
    NoMembershipChange,
    #[error("only a booking that is over can be corrected, and only to a time that is over")]
    AmendmentAhead,
    #[error("a guest's booking cannot be given to another person; waive it and record a visit")]
    AmendmentOfGuest,
    #[error("a room counts 0 to 1000 percent of its hours")]
    ChargePercent,
    #[error("the membership has ended by then; first give the member a plan with a first day")]
    MembershipEnded,
    #[error("the membership is not paused on this day")]
    NotPaused,
    #[error(
        "this change can no longer be undone: it is over 12 hours old, or the terms have changed again"
    )]
    TooLateToUndo,
    #[error("a price is from 0 to one billion")]
    Price,
    #[error("the price list holds at most 2000 prices of this month and later ones")]
    Prices,
    #[error("an invoice is due in 0 to 365 days")]
    DueDays,
    #[error("a quantity is from 0.01 to 10000")]
    ExtraQuantity,
    #[error("a booking has at most 200 extras, and a payer 1000 monthly ones")]
    Extras,
    #[error("this booking no longer names anybody who could be invoiced")]
    ExtraWithoutPayer,
    #[error("only an extra of a member or a team can be monthly")]
    MonthlyExtra,
    #[error("the next number is above the last one that an invoice has got, and at most 99999999")]
    InvoiceNumber,
    #[error("an extra is dated at most a year from today; check the year")]
    ExtraDate,
    #[error("at most 20 websites can be named (fewer long ones until an upgrade is finished)")]
    Origins,
    #[error(
        "the desks to add or restore, times the upcoming closings of their space, are at most 19000; take fewer desks at once, or remove some blocks"
    )]
    ClosedDesks,
    #[error("staff are admitted by their role; make them a member first")]
    StaffAsStranger,
    #[error("only staff can make a token with the scope admin or admin_read")]
    ScopesBeyondRole,
}

impl Invalid {
    /// The field, as the commands name it.
    pub fn field(self) -> &'static str {
        match self {
            Invalid::SlotMinutes => "slot_minutes",
            Invalid::Closures => "closures",
            Invalid::MinimumNotice => "minimum_notice_minutes",
            Invalid::DaysAhead => "days_ahead",
            Invalid::LongestSlots => "longest_slots",
            Invalid::GuestsPerMember => "guests_per_member",
            Invalid::GuestRetention => "guest_retention_days",
            Invalid::AnonymizeAfter => "anonymize_after_days",
            Invalid::PlanSize => "plan",
            Invalid::Walls => "walls",
            Invalid::PlanLabels => "labels",
            Invalid::Zones => "zones",
            Invalid::DeskCount | Invalid::DeviceDesks | Invalid::ClosedDesks => "desks",
            Invalid::DeskPosition => "at",
            Invalid::DeskRotation => "rotation_degrees",
            Invalid::DeskFeatures => "features",
            Invalid::DeskCapacity => "capacity",
            Invalid::DeskSize => "size",
            Invalid::SessionTtl => "ttl_ms",
            Invalid::ImportRows => "rows",
            Invalid::ShortestSlots => "shortest_slots",
            Invalid::BufferMinutes => "buffer_minutes",
            Invalid::CancelNotice => "cancel_notice_minutes",
            Invalid::BlockDesks => "desks",
            Invalid::BlockLength | Invalid::BulkCancelLength => "ends_at",
            Invalid::FloorDesks | Invalid::BulkCancelDesks => "desks",
            Invalid::Domains | Invalid::ProviderSize => "domains",
            Invalid::PlanPlaces | Invalid::TeamZones => "zones",
            Invalid::AllowanceAmount | Invalid::AllowanceKinds | Invalid::AllowanceOutsidePlan => {
                "allowances"
            }
            Invalid::PassAmount => "amount",
            Invalid::PassExpiry => "expires_on",
            Invalid::ManagerWithoutTeam => "manages_team",
            Invalid::NextPlanFrom => "next_plan",
            Invalid::NextTeamFrom => "next_team",
            Invalid::InvoiceNames => "invoice_names_days",
            Invalid::VisitAhead
            | Invalid::VisitTooOld
            | Invalid::VisitBeforeAccount
            | Invalid::AnonymousMonth => "starts_at",
            Invalid::WaiverOfAnonymous => "reason",
            Invalid::EndBeforeStart | Invalid::NothingToDate | Invalid::DateOutOfRange => "until",
            Invalid::NoMembershipChange | Invalid::AmendmentOfGuest | Invalid::MembershipEnded => {
                "user"
            }
            Invalid::NotPaused | Invalid::MonthlyExtra => "from",
            Invalid::Price => "amount",
            Invalid::Prices | Invalid::Extras => "code",
            Invalid::InvoiceNumber => "next_number",
            Invalid::DueDays => "due_days",
            Invalid::ExtraDate => "date",
            Invalid::Origins => "allowed_origins",
            Invalid::ExtraQuantity => "quantity",
            Invalid::ExtraWithoutPayer => "booking",
            Invalid::TooLateToUndo => "change",
            Invalid::AmendmentAhead => "ends_at",
            Invalid::ChargePercent => "charge_percent",
            Invalid::Questions | Invalid::QuestionOptions | Invalid::QuestionText => "questions",
            Invalid::Attendees | Invalid::AttendeesOutsideRoom => "attendees",
            Invalid::ExpectedAt => "expected_at",
            Invalid::HoursPerMonth => "hours_per_month",
            Invalid::InviteTtl | Invalid::ApiTokenTtl => "expires_in_days",
            Invalid::Scopes | Invalid::ScopesBeyondRole => "scopes",
            Invalid::StaffAsStranger => "admitted",
            Invalid::RecoveryCodes => "recovery",
            Invalid::CheckIn => "check_in",
            Invalid::Seats => "seats",
            Invalid::Occurrences => "until",
            Invalid::SecretOverlap => "overlap_hours",
            Invalid::ReminderMinutes => "reminder_minutes",
            Invalid::HallText => "name",
            Invalid::ClosureReasons => "closures",
        }
    }
}
