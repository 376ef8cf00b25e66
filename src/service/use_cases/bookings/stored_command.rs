//! Chooses the stored command for creating, changing or cancelling a booking.
//!
//! Several commands exist for each of these. A released command must keep its bytes, because old
//! logs hold it and nodes of an older release read it during an upgrade. So a feature may come with
//! a new command, and the superseded one stays.
//!
//! | request | command | format |
//! |---|---|--:|
//! | a plain booking | [`Command::CreateBooking`] | 6 |
//! | with texts or people | [`Command::CreateBookingWithInfo`] | 7 |
//! | with an exception that staff make | [`StatementCommand::Book`] | 9 |
//! | a move | [`Command::MoveBooking`] | 6 |
//! | a new title, with or without a move | [`Command::SetTitle`] | 7 |
//! | any other change | [`MeetingCommand::ChangeDetails`] | 8 |
//! | a cancellation | [`Command::CancelBooking`] | 6 |
//! | with a reason | [`Command::CancelBookingWithReason`] | 7 |
//!
//! The last column is the [format](mesto_booking::values::format) that introduced the command; some
//! of its fields may need a later one.
//!
//! Each function here returns the oldest command that can express its request. A request that uses
//! nothing new therefore keeps its bytes, and works in a cluster that has not raised its format
//! yet. None of them looks at the active format: `Service::send` refuses a command that is too new
//! for it.

use mesto_booking::model::{DetailsChange, MeetingCommand, MoveTo, NewInfo, StatementCommand};
use mesto_booking::values::{Added, AddedChange, BookingId, Change, DeskId, Notice, Since, UserId};
use mesto_booking::{Command, Placement};

use super::booking::StaffException;

/// A new booking, with its time placed and its answers resolved.
pub(super) struct BookingDraft {
    /// The user to act for, if not the caller.
    pub(super) for_user: Option<UserId>,
    pub(super) desk: DeskId,
    pub(super) placement: Placement,
    /// The time of a visit that began or ended within a slot.
    pub(super) occupied: Option<mesto_booking::Interval>,
    pub(super) info: NewInfo,
    pub(super) exception: Option<StaffException>,
}

/// A change of a booking, with its time placed and its answers resolved.
pub(super) struct ChangeDraft {
    pub(super) booking: BookingId,
    /// Refused if the booking's version differs.
    pub(super) expected_version: Option<u32>,
    /// Where the booking moves; `None` if it stays.
    pub(super) to: Option<MoveTo>,
    pub(super) details: DetailsChange,
}

/// Returns the oldest command that creates this booking.
pub(super) fn create(draft: BookingDraft) -> Command {
    let BookingDraft { for_user, desk, placement, occupied, info, exception } = draft;
    let has_info = info != NewInfo::default();

    if let Some(exception) = exception {
        let is_visit = exception == StaffException::Visit;
        let info = has_info.then_some(info);
        StatementCommand::Book {
            is_visit,
            for_user,
            desk,
            placement,
            info,
            occupied: Added(occupied),
        }
        .into()
    } else if has_info {
        Command::CreateBookingWithInfo { since: Since, for_user, desk, placement, info }
    } else {
        Command::CreateBooking { for_user, desk, placement }
    }
}

/// Returns the oldest command that makes this change.
pub(super) fn change(draft: ChangeDraft) -> Command {
    let ChangeDraft { booking, expected_version, to, details } = draft;

    // The patterns name every field, so that an older command cannot silently drop a new one.
    match (details, to) {
        (
            DetailsChange {
                title: Change::Keep,
                answers: None,
                attendees: None,
                description: AddedChange(Change::Keep),
                is_silent: Added(None),
                guest: Added(None),
                agreed_amount: AddedChange(Change::Keep),
            },
            Some(MoveTo { desk, placement, placed_from }),
        ) => Command::MoveBooking {
            booking,
            desk,
            placement,
            expected_version,
            placed_from: Some(placed_from),
        },
        (
            DetailsChange {
                title,
                answers: None,
                attendees: None,
                description: AddedChange(Change::Keep),
                is_silent: Added(None),
                guest: Added(None),
                agreed_amount: AddedChange(Change::Keep),
            },
            to,
        ) if !title.is_keep() => {
            Command::SetTitle { since: Since, booking, title: title.value(), expected_version, to }
        }
        (change, to) => {
            MeetingCommand::ChangeDetails { booking, change, expected_version, to }.into()
        }
    }
}

/// Returns the oldest command that cancels a booking with this reason, or without one.
pub(super) fn cancel(
    booking: BookingId,
    expected_version: Option<u32>,
    reason: Option<Notice>,
) -> Command {
    match reason {
        None => Command::CancelBooking { booking, expected_version },
        Some(reason) => {
            Command::CancelBookingWithReason { since: Since, booking, expected_version, reason }
        }
    }
}
