//! The mapping of the state machine's refusals to problems.

use mesto_booking::model::{InTheWay, Limited, Quota};
use mesto_booking::{Interval, Refusal};
use mesto_service::{FieldError, Refused, RefusedPart};
use serde_json::{Map, Value, json};

use crate::{
    problem::{Code, Problem},
    wire::{show_instant, show_utc},
};

/// Converts a refusal of the state machine into the problem that the client gets.
pub(super) fn problem(refused: &Refused) -> Problem {
    let Refused { refusal, index, is_anothers, own, alternatives, parts } = refused;

    let mut problem = match refusal {
        Refusal::Invalid(invalid) => {
            let pointer = format!("/{}", invalid.field());
            Problem::fields(vec![FieldError::new(&pointer, "out_of_range", invalid.to_string())])
        }
        _ => Problem::new(code(refusal), refusal.to_string()),
    };

    // If the desk is taken by the very user who is to get it, say so and name that booking.
    if let Some(booking) = own {
        let detail = if *is_anothers { TAKEN_BY_SAME_USER } else { TAKEN_BY_CALLER };
        problem = problem.with_detail(detail).with("booking", booking.to_string());
    }
    if *is_anothers {
        problem = problem.for_another_user();
    }

    for (name, value) in members(refusal) {
        problem = problem.with(&name, value);
    }
    if matches!(refusal, Refusal::Conflicts(_)) {
        let conflicts: Vec<Value> = parts.iter().map(part_json).collect();
        problem = problem.with("conflicts", conflicts);
    }
    if has_alternatives(refusal) {
        problem = problem.with("alternatives", alternatives_json(alternatives));
    }

    problem.at_index(*index)
}

/// The detail for a user who already has the desk.
const TAKEN_BY_CALLER: &str = "you have this desk yourself at that time";
/// The same message for a request on behalf of another user.
const TAKEN_BY_SAME_USER: &str = "the same person has this desk at that time";

/// Whether the problem lists other desks of the hall as alternatives.
fn has_alternatives(refusal: &Refusal) -> bool {
    matches!(
        refusal,
        Refusal::SlotTaken { .. }
            | Refusal::BufferRequired { .. }
            | Refusal::DeskBlocked { .. }
            | Refusal::DeskAssigned
    )
}

/// The extension members of a refusal's problem.
pub(super) fn members(refusal: &Refusal) -> Map<String, Value> {
    let object = match refusal {
        Refusal::VersionMismatch { current } => json!({"current_version": current}),
        Refusal::Full { max, of } => json!({"max": max, "limit": of.map(Limited::name)}),
        Refusal::OverCapacity { capacity } => json!({"capacity": capacity}),
        Refusal::PlanInUse { members } | Refusal::TeamInUse { members } => {
            json!({"members": members})
        }
        Refusal::AmountExceeded(_, amount, currency) => json!({"amount": currency.text(*amount)}),
        Refusal::NoMembership(_) => json!({"no_membership": true}),
        Refusal::RentedByMonth(_) => json!({"rented_by_month": true}),
        Refusal::PlanIsDefault => json!({"members": 0, "is_default": true}),
        Refusal::QuotaExceeded(quota) => json!({"quota": quota_json(quota)}),
        Refusal::UserAlreadyBooked { booking } => json!({"booking": booking.to_string()}),
        Refusal::SlotTaken { taken } => json!({"taken": span_json(*taken)}),
        Refusal::BufferRequired { taken, minutes } => {
            json!({"taken": span_json(*taken), "buffer_minutes": minutes})
        }
        Refusal::DeskBlocked { blocked, reason } => {
            let reason = reason.as_ref().map(ToString::to_string);
            json!({"blocked": span_json(*blocked), "reason": reason})
        }
        Refusal::BookingsInTheWay { bookings, more }
        | Refusal::BookingsAhead { bookings, more } => {
            json!({"bookings": in_the_way_json(bookings), "more": more})
        }
        Refusal::SlotFree { desk } => json!({"desk": desk.to_string()}),
        Refusal::AlreadyWaiting { wait } => json!({"wait": wait.to_string()}),
        Refusal::CheckInTooEarly { opens_at } => json!({"opens_at": show_utc(*opens_at)}),
        Refusal::CheckInTooLate { closed_at } => json!({"closed_at": show_utc(*closed_at)}),
        Refusal::TooShort { min } => json!({"min_slots": min}),
        Refusal::AlreadyInRequest { part } => json!({"other": part}),
        Refusal::TooLateToCancel { minutes } => json!({"cancel_notice_minutes": minutes}),
        _ => Value::Null,
    };

    match object {
        Value::Object(members) => members,
        _ => Map::new(),
    }
}

/// The code of a refusal. Fields out of bounds share the code of all bad fields.
pub(super) fn code(refusal: &Refusal) -> Code {
    match refusal {
        Refusal::BadCommand => Code::BadCommand,
        Refusal::IdempotencyKeyReused => Code::IdempotencyKeyReused,
        Refusal::Forbidden => Code::Forbidden,
        Refusal::NotFound(_) => Code::NotFound,
        Refusal::VersionMismatch { .. } => Code::VersionMismatch,
        Refusal::Invalid(_) => Code::InvalidFields,
        Refusal::EmailTaken => Code::EmailTaken,
        Refusal::SlugTaken => Code::SlugTaken,
        Refusal::LabelTaken => Code::LabelTaken,
        Refusal::ZoneInUse => Code::ZoneInUse,
        Refusal::Full { .. } => Code::Full,
        Refusal::SessionUnknown => Code::SessionUnknown,
        Refusal::RefreshTokenReused => Code::RefreshTokenReused,
        Refusal::BookingCancelled => Code::BookingCancelled,
        Refusal::AlreadyStarted => Code::AlreadyStarted,
        Refusal::NotRunning => Code::NotRunning,
        Refusal::SpaceClosed => Code::SpaceClosed,
        Refusal::DeskInactive => Code::DeskInactive,
        Refusal::StaleSchedule { .. } => Code::StaleSchedule,
        Refusal::OffGrid => Code::OffGrid,
        Refusal::OutsideOpeningHours => Code::OutsideOpeningHours,
        Refusal::Closed => Code::Closed,
        Refusal::InThePast => Code::InThePast,
        Refusal::TooShortNotice => Code::TooShortNotice,
        Refusal::TooFarAhead => Code::TooFarAhead,
        Refusal::TooLong => Code::TooLong,
        Refusal::QuotaExceeded(_) => Code::QuotaExceeded,
        Refusal::NotInPlan | Refusal::NoMembership(_) | Refusal::RentedByMonth(_) => {
            Code::NotInPlan
        }
        Refusal::DeskAssigned => Code::DeskAssigned,
        Refusal::DeskNotAssigned => Code::DeskNotAssigned,
        Refusal::PlanNameTaken => Code::PlanNameTaken,
        Refusal::PlanInUse { .. } | Refusal::PlanIsDefault => Code::PlanInUse,
        Refusal::TeamsOnly => Code::TeamsOnly,
        Refusal::ApprovalRequired => Code::ApprovalRequired,
        Refusal::ApprovalPending => Code::ApprovalPending,
        Refusal::NotPending => Code::NotPending,
        Refusal::OverCapacity { .. } => Code::OverCapacity,
        Refusal::TooLateToUndo => Code::TooLateToUndo,
        Refusal::AmountExceeded(..) => Code::AmountExceeded,
        Refusal::CostsAnotherMember(_) => Code::CostsAnotherMember,
        Refusal::HasAgreedAmount(_) => Code::HasAgreedAmount,
        Refusal::NothingToInvoice(_) => Code::NothingToInvoice,
        Refusal::AlreadyInvoiced(..) => Code::AlreadyInvoiced,
        Refusal::NoticeTooEarly(..) => Code::NoticeTooEarly,
        Refusal::NotAdmitted(_) => Code::NotAdmitted,
        Refusal::AlreadyLeaving(_) => Code::AlreadyLeaving,
        Refusal::FixedTerm(..) => Code::FixedTerm,
        Refusal::MonthClosed(..) => Code::MonthClosed,
        Refusal::MonthNotEnded => Code::MonthNotEnded,
        Refusal::TeamNameTaken => Code::TeamNameTaken,
        Refusal::TeamInUse { .. } => Code::TeamInUse,
        Refusal::AlreadyInTeam => Code::AlreadyInTeam,
        Refusal::PasswordsOff => Code::PasswordsOff,
        Refusal::ProviderNeeded => Code::ProviderNeeded,
        Refusal::SlotTaken { .. } => Code::SlotTaken,
        Refusal::UserAlreadyBooked { .. } => Code::UserAlreadyBooked,
        Refusal::NameTaken => Code::NameTaken,
        Refusal::TooShort { .. } => Code::TooShort,
        Refusal::BufferRequired { .. } => Code::BufferRequired,
        Refusal::TooLateToCancel { .. } => Code::TooLateToCancel,
        Refusal::DeskBlocked { .. } => Code::DeskBlocked,
        Refusal::BookingsInTheWay { .. } => Code::BookingsInTheWay,
        Refusal::BookingsAhead { .. } => Code::BookingsAhead,
        Refusal::Archived(_) => Code::Archived,
        Refusal::EmailUnverified => Code::EmailUnverified,
        Refusal::GuestsNotAllowed => Code::GuestsNotAllowed,
        Refusal::InvitationNeeded => Code::InvitationNeeded,
        Refusal::EmailDomainRefused => Code::EmailDomainRefused,
        Refusal::InviteInvalid => Code::InviteInvalid,
        Refusal::SecondFactorRequired => Code::SecondFactorRequired,
        Refusal::CodeRejected => Code::CodeRejected,
        Refusal::SecondFactorOn => Code::SecondFactorOn,
        Refusal::SignInTooOld => Code::SignInTooOld,
        Refusal::TokenInvalid => Code::TokenInvalid,
        Refusal::EmailAlreadyVerified => Code::EmailAlreadyVerified,
        Refusal::CatchingUp => Code::CatchingUp,
        Refusal::DataKeyChanged | Refusal::InvoiceOutdated(_) => Code::Unavailable,
        Refusal::CheckInOff => Code::CheckInOff,
        Refusal::CheckInTooEarly { .. } => Code::CheckInTooEarly,
        Refusal::CheckInTooLate { .. } => Code::CheckInTooLate,
        Refusal::WrongDeskCode => Code::WrongDeskCode,
        Refusal::NoBookingHere => Code::NoBookingHere,
        Refusal::SlotFree { .. } => Code::SlotFree,
        Refusal::NothingHeld => Code::NothingHeld,
        Refusal::Conflicts(_) => Code::Conflicts,
        Refusal::AlreadyInRequest { .. } => Code::AlreadyInRequest,
        Refusal::OtherSpace => Code::OtherSpace,
        Refusal::WebhookOff => Code::WebhookOff,
        Refusal::AlreadyWaiting { .. } => Code::AlreadyWaiting,
    }
}

fn span_json(span: Interval) -> Value {
    json!({"starts_at": show_utc(span.starts()), "ends_at": show_utc(span.ends())})
}

fn alternatives_json(alternatives: &[(String, String)]) -> Vec<Value> {
    let desk = |(desk, label): &(String, String)| json!({"desk": desk, "label": label});
    alternatives.iter().map(desk).collect()
}

fn in_the_way_json(bookings: &[InTheWay]) -> Vec<Value> {
    let show = |found: &InTheWay| {
        let mut shown = span_json(found.interval);
        shown["booking"] = found.booking.to_string().into();
        shown["desk"] = found.desk.to_string().into();
        shown
    };
    bookings.iter().map(show).collect()
}

/// One refused booking of a group or series: which one it is, when it would be, and why it is
/// refused.
fn part_json(part: &RefusedPart) -> Value {
    let mut shown = members(&part.refusal);

    // The caller may not learn of another user's bookings, nor always of their limits.
    if part.is_anothers {
        shown.remove("booking");
    }
    let is_quota_hidden = part.hides_limits && shown.remove("quota").is_some();

    shown.insert(part.name.to_owned(), part.number.into());
    shown.insert("desk".to_owned(), part.desk.to_string().into());
    shown.insert("code".to_owned(), code(&part.refusal).as_str().into());

    let detail = match (part.own, part.is_callers) {
        (Some(_), true) => TAKEN_BY_CALLER.to_owned(),
        (Some(_), false) => TAKEN_BY_SAME_USER.to_owned(),
        (None, _) if is_quota_hidden => "this person cannot book more at that time".to_owned(),
        (None, _) => part.refusal.to_string(),
    };
    shown.insert("detail".to_owned(), detail.into());
    if let Some(booking) = part.own {
        shown.insert("booking".to_owned(), booking.to_string().into());
    }

    if let Some((interval, zone)) = &part.when {
        let starts_at = interval.starts();
        let ends_at = interval.ends();
        shown.insert("starts_at".to_owned(), show_instant(starts_at, zone).into());
        shown.insert("ends_at".to_owned(), show_instant(ends_at, zone).into());
    }

    let alternatives = alternatives_json(&part.alternatives);
    shown.insert("alternatives".to_owned(), alternatives.into());
    Value::Object(shown)
}

fn quota_json(quota: &Quota) -> Value {
    match quota {
        Quota::OpenBookings { max } => json!({"kind": "open_bookings", "max": max}),
        Quota::Guests { max } => json!({"kind": "guests", "max": max}),
        Quota::HoursPerDay { max, .. } => json!({"kind": "hours_per_day", "max": max}),
        Quota::RoomHoursPerDay { max, .. } => json!({"kind": "room_hours_per_day", "max": max}),
        Quota::HoursPerWeek { max } => json!({"kind": "hours_per_week", "max": max}),
        Quota::HoursPerMonth { max } => json!({"kind": "hours_per_month", "max": max}),
        Quota::Allowance { kind, month, unit, max, left } => json!({
            "kind": "allowance",
            "max": max,
            "unit": unit.name(),
            "desk_kind": kind.name(),
            "month": month.to_string(),
            "left_days": left.days,
            "left_minutes": left.minutes,
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::Instant;
    use mesto_booking::model::{Invalid, RecordKind};
    use mesto_booking::values::format::NEWEST;
    use mesto_booking::values::{BookingId, DeskId, Month, Since, WaitId};

    #[test]
    fn clients_see_the_code_that_the_state_machine_gave() {
        let taken = Interval::new(Instant::EPOCH, Instant::from_ms(1)).expect("in order");
        for refusal in [
            Refusal::BadCommand,
            Refusal::IdempotencyKeyReused,
            Refusal::Forbidden,
            Refusal::NotFound(RecordKind::Desk),
            Refusal::VersionMismatch { current: 2 },
            Refusal::EmailTaken,
            Refusal::SlugTaken,
            Refusal::NameTaken,
            Refusal::LabelTaken,
            Refusal::ZoneInUse,
            Limited::Plans.refusal(3, NEWEST),
            Refusal::SessionUnknown,
            Refusal::RefreshTokenReused,
            Refusal::BookingCancelled,
            Refusal::AlreadyStarted,
            Refusal::NotRunning,
            Refusal::SpaceClosed,
            Refusal::DeskInactive,
            Refusal::StaleSchedule { current: 1 },
            Refusal::OffGrid,
            Refusal::OutsideOpeningHours,
            Refusal::Closed,
            Refusal::InThePast,
            Refusal::TooShortNotice,
            Refusal::TooFarAhead,
            Refusal::TooLong,
            Refusal::QuotaExceeded(Quota::OpenBookings { max: 1 }),
            Refusal::NotInPlan,
            Refusal::NoMembership(Since),
            Refusal::DeskAssigned,
            Refusal::DeskNotAssigned,
            Refusal::PlanNameTaken,
            Refusal::PlanInUse { members: 1 },
            Refusal::PlanIsDefault,
            Refusal::TeamsOnly,
            Refusal::ApprovalRequired,
            Refusal::ApprovalPending,
            Refusal::NotPending,
            Refusal::OverCapacity { capacity: 1 },
            Refusal::AmountExceeded(Since, Default::default(), Default::default()),
            Refusal::CostsAnotherMember(Since),
            Refusal::HasAgreedAmount(Since),
            Refusal::NothingToInvoice(Since),
            Refusal::InvoiceOutdated(Since),
            Refusal::AlreadyInvoiced(Since, Month::FIRST),
            Refusal::NoticeTooEarly(Since, mesto_booking::values::LocalDate::LAST),
            Refusal::AlreadyLeaving(Since),
            Refusal::NotAdmitted(Since),
            Refusal::FixedTerm(Since, mesto_booking::values::LocalDate::LAST),
            Refusal::RentedByMonth(Since),
            Refusal::MonthClosed(Since, Month::from_number(0)),
            Refusal::MonthNotEnded,
            Refusal::TooLateToUndo,
            Refusal::TeamNameTaken,
            Refusal::TeamInUse { members: 1 },
            Refusal::AlreadyInTeam,
            Refusal::PasswordsOff,
            Refusal::ProviderNeeded,
            Refusal::SlotTaken { taken },
            Refusal::UserAlreadyBooked { booking: BookingId::from_number(1) },
            Refusal::TooShort { min: 2 },
            Refusal::BufferRequired { taken, minutes: 5 },
            Refusal::TooLateToCancel { minutes: 5 },
            Refusal::DeskBlocked { blocked: taken, reason: None },
            Refusal::BookingsInTheWay { bookings: Vec::new(), more: false },
            Refusal::EmailUnverified,
            Refusal::InvitationNeeded,
            Refusal::EmailDomainRefused,
            Refusal::InviteInvalid,
            Refusal::SecondFactorRequired,
            Refusal::CodeRejected,
            Refusal::SecondFactorOn,
            Refusal::SignInTooOld,
            Refusal::TokenInvalid,
            Refusal::EmailAlreadyVerified,
            Refusal::CatchingUp,
            Refusal::DataKeyChanged,
            Refusal::CheckInOff,
            Refusal::CheckInTooEarly { opens_at: Instant::EPOCH },
            Refusal::CheckInTooLate { closed_at: Instant::EPOCH },
            Refusal::WrongDeskCode,
            Refusal::NoBookingHere,
            Refusal::SlotFree { desk: DeskId::from_number(1) },
            Refusal::NothingHeld,
            Refusal::Conflicts(Vec::new()),
            Refusal::AlreadyInRequest { part: 1 },
            Refusal::OtherSpace,
            Refusal::WebhookOff,
            Refusal::AlreadyWaiting { wait: WaitId::from_number(1) },
        ] {
            assert_eq!(code(&refusal).as_str(), refusal.code());
        }
        assert_eq!(code(&Refusal::Invalid(Invalid::Walls)), Code::InvalidFields);
    }
}
