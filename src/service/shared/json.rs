//! The JSON form of events and times, which the API and webhook bodies share.

use jiff::{Timestamp, tz::TimeZone};
use mesto_booking::model::{
    AccountEvent, EventKind, Exception, NewTerm, Period, RemovalTarget, Role,
};
use mesto_booking::rules::bookings::judge::Rule;
use mesto_booking::values::{BookingId, Currency, DeskId, LocalDate, TimeZoneName, WaitId};
use mesto_booking::{Instant, Interval};
use serde_json::{Value, json};

/// The details of an event, with its times in `zone`.
pub fn show_kind(kind: &EventKind, zone: &TimeZoneName) -> Value {
    let times = |interval: &Interval| {
        (show_instant(interval.starts(), zone), show_instant(interval.ends(), zone))
    };

    let booking_json = |booking: &BookingId, desk: &DeskId, interval: &Interval| {
        let (starts_at, ends_at) = times(interval);
        let booking = booking.to_string();
        let desk = desk.to_string();
        json!({"booking": booking, "desk": desk, "starts_at": starts_at, "ends_at": ends_at})
    };

    // The waiting user is omitted.
    let wait_json = |wait: &WaitId, booking: Option<&BookingId>| {
        let booking = booking.map(ToString::to_string);
        json!({"wait": wait.to_string(), "booking": booking})
    };

    let mut shown = match kind {
        EventKind::Booked { booking, desk, interval }
        | EventKind::Cancelled { booking, desk, interval }
        | EventKind::CheckedIn { booking, desk, interval }
        | EventKind::NoShow { booking, desk, interval }
        | EventKind::ReminderDue { booking, desk, interval } => {
            booking_json(booking, desk, interval)
        }
        EventKind::Moved { booking, from_desk, from, to_desk, to } => {
            let mut moved = booking_json(booking, to_desk, to);
            let (starts_at, ends_at) = times(from);
            moved["from"] =
                json!({"desk": from_desk.to_string(), "starts_at": starts_at, "ends_at": ends_at});
            moved
        }
        EventKind::Blocked { block, desks, interval }
        | EventKind::Unblocked { block, desks, interval } => {
            let (starts_at, ends_at) = times(interval);
            let block = block.to_string();
            let desks: Vec<String> = desks.iter().map(ToString::to_string).collect();
            json!({"block": block, "desks": desks, "starts_at": starts_at, "ends_at": ends_at})
        }
        EventKind::Exception { booking, what: Exception::RulesOverridden(_, overrides) } => {
            let rules: Vec<_> = overrides.rules().map(Rule::name).collect();
            json!({"booking": booking.to_string(), "rules": rules})
        }
        EventKind::Exception { booking, what: Exception::AmountAgreed(_, amount) } => {
            json!({"booking": booking.to_string(), "amount": Currency::default().text(*amount)})
        }
        EventKind::GuestEmailDue { booking, .. }
        | EventKind::TitleChanged { booking }
        | EventKind::UserEmailDue { booking, .. }
        | EventKind::TimeZoneRulesChanged { booking, .. }
        | EventKind::CheckInUndone { booking }
        | EventKind::PlaceChanged { booking }
        | EventKind::ApprovalRequested { booking }
        | EventKind::Approved { booking }
        | EventKind::Declined { booking }
        | EventKind::StaffEmailDue { booking, .. }
        | EventKind::DetailsChanged { booking }
        | EventKind::Exception { booking, .. }
        | EventKind::HandedOver { booking, .. }
        | EventKind::SeriesEmailDue { booking, .. }
        | EventKind::AttendeeEmailDue { booking, .. } => {
            json!({"booking": booking.to_string()})
        }
        EventKind::AttendeeArrived { booking, number }
        | EventKind::AttendeeDeclined { booking, number, .. } => {
            json!({"booking": booking.to_string(), "attendee": number})
        }
        EventKind::VisitorExpected { visitor }
        | EventKind::VisitorArrived { visitor }
        | EventKind::VisitorRemoved { visitor } => json!({"visitor": visitor.to_string()}),
        EventKind::DeviceSaved { device }
        | EventKind::DevicePaired { device }
        | EventKind::DeviceDeleted { device }
        | EventKind::DeviceUsed { device } => json!({"device": device.to_string()}),
        EventKind::OrganiserEmailDue { group } => json!({"group": group.to_string()}),
        EventKind::Imported { bookings } => json!({"bookings": bookings}),
        EventKind::DeskChanged { desk } => json!({"desk": desk.to_string()}),
        EventKind::HallChanged { hall } => json!({"hall": hall.to_string()}),
        EventKind::Archived(target) | EventKind::Restored(target) | EventKind::Deleted(target) => {
            match target {
                RemovalTarget::Space(_) => json!({}),
                RemovalTarget::Hall(hall) => json!({"hall": hall.to_string()}),
                RemovalTarget::Desk(desk) => json!({"desk": desk.to_string()}),
            }
        }
        EventKind::Webhook(event) => json!({"webhook": event.webhook.to_string()}),
        EventKind::Identity(event) => show_account_event(event, zone),
        EventKind::SpaceChanged | EventKind::FeedOpened { .. } | EventKind::FeedClosed { .. } => {
            json!({})
        }
        EventKind::WaitJoined { wait, .. }
        | EventKind::WaitLeft { wait, .. }
        | EventKind::WaitEmailDue { wait, .. } => wait_json(wait, None),
        EventKind::WaitEnded { wait, why, .. } => {
            let mut ended = wait_json(wait, None);
            ended["reason"] = why.name().into();
            ended
        }
        EventKind::Promoted { wait, booking, .. }
        | EventKind::HeldFor { wait, booking, .. }
        | EventKind::HoldConfirmed { wait, booking, .. }
        | EventKind::HoldExpired { wait, booking, .. } => wait_json(wait, Some(booking)),
    };

    shown["type"] = kind.name().into();
    shown
}

/// The details of an account event. It belongs to no space, so subscribers to a space never receive
/// it.
fn show_account_event(event: &AccountEvent, zone: &TimeZoneName) -> Value {
    match event {
        AccountEvent::PlanSaved { plan } | AccountEvent::PlanDeleted { plan } => {
            json!({"plan": plan.to_string()})
        }
        AccountEvent::ProviderSaved { provider }
        | AccountEvent::ProviderDeleted { provider }
        | AccountEvent::Linked { provider, .. } => json!({"provider": provider.to_string()}),
        AccountEvent::NextPlanSet { plan, from, .. } => json!({
            "plan": plan.map(|plan| plan.to_string()),
            "from": from.map(|month| format!("{month}-01")),
        }),
        AccountEvent::NextTeamSet { team, from, .. } => json!({
            "team": team.map(|team| team.to_string()),
            "from": from.map(|month| format!("{month}-01")),
        }),
        AccountEvent::MembershipDatesChanged { from, term, .. } => show_term(*from, term.get()),
        AccountEvent::MembershipResumed { from, .. } => json!({"from": from.to_string()}),
        AccountEvent::MembershipEnded { until, .. } => json!({"until": until.to_string()}),
        AccountEvent::MembershipPaused { from, until, .. } => {
            json!({"from": from.to_string(), "until": until.to_string()})
        }
        AccountEvent::AssignmentDatesChanged { desk, from, dates, .. } => {
            let mut shown = json!({"desk": desk.to_string(), "from": from.to_string()});
            if let Some(dates) = dates.get() {
                shown["assignment"] = dates.map(show_period).into();
            }
            shown
        }
        AccountEvent::PriceChanged { from, amount, code, .. } => {
            let amount = amount.map(|(amount, currency)| currency.text(amount));
            let code = code.as_ref().map(ToString::to_string);
            json!({"code": code, "from": from.to_string(), "amount": amount})
        }
        AccountEvent::InvoicingChanged { from, .. } => json!({"from": from.to_string()}),
        AccountEvent::BillingChanged { payer, .. } => json!({"payer": payer.to_string()}),
        AccountEvent::InvoiceIssued { invoice, payer, .. } => {
            json!({"invoice": invoice.to_string(), "payer": payer.to_string()})
        }
        AccountEvent::OfficeChanged { desk, from, .. } => {
            json!({"desk": desk.to_string(), "from": from.to_string()})
        }
        AccountEvent::NoticeEmailDue { admin, .. }
        | AccountEvent::NewcomerEmailDue { admin, .. } => json!({"admin": admin.to_string()}),
        AccountEvent::AdmissionChanged { by, .. } => json!({"admitted": by.is_some()}),
        AccountEvent::TokenExpiring { token, .. } => json!({"token": token.to_string()}),
        AccountEvent::CustomerChanged { customer, .. }
        | AccountEvent::CustomerErased { customer, .. } => {
            json!({"customer": customer.to_string()})
        }
        AccountEvent::CustomersMerged { customer, into, .. } => {
            json!({"customer": customer.to_string(), "into": into.to_string()})
        }
        AccountEvent::ExtraSaved { extra, payer, .. }
        | AccountEvent::ExtraRemoved { extra, payer, .. } => {
            json!({"sale": extra.to_string(), "payer": payer.to_string()})
        }
        AccountEvent::MonthClosed { month } => json!({"month": month.to_string()}),
        AccountEvent::TeamSaved { team, dates } => {
            let mut shown = dates.map_or_else(|| json!({}), show_period);
            shown["team"] = team.to_string().into();
            shown
        }
        AccountEvent::TeamDeleted { team } => json!({"team": team.to_string()}),
        AccountEvent::TeamSet { team, is_manager, .. } => {
            json!({"team": team.map(|team| team.to_string()), "manages_team": is_manager})
        }
        AccountEvent::TeamInvitationMade { team, invitation }
        | AccountEvent::TeamInvitationRemoved { team, invitation } => {
            json!({"team": team.to_string(), "invitation": invitation.to_string()})
        }
        AccountEvent::PassGiven { pass, .. } | AccountEvent::PassRemoved { pass, .. } => {
            json!({"pass": pass.to_string()})
        }
        AccountEvent::RoleSet { role, .. } => json!({"role": match role {
            Role::Member => "member",
            Role::FrontDesk(_) => "front_desk",
            Role::Admin => "admin",
        }}),
        AccountEvent::PlanSet { plan, .. } => json!({"plan": plan.map(|plan| plan.to_string())}),
        AccountEvent::DeskAssigned { desk, .. } | AccountEvent::DeskUnassigned { desk, .. } => {
            json!({"desk": desk.to_string()})
        }
        AccountEvent::DeskReleased { desk, interval, .. }
        | AccountEvent::DeskTakenBack { desk, interval, .. } => {
            let from = show_instant(interval.starts(), zone);
            let until = show_instant(interval.ends(), zone);
            json!({"desk": desk.to_string(), "from": from, "until": until})
        }
        _ => json!({}),
    }
}

/// The plan or the team that a member has from a date on. An older event has only the date.
fn show_term(from: LocalDate, term: Option<NewTerm>) -> Value {
    let (name, id, until) = match term {
        Some(NewTerm::Plan { plan, until }) => ("plan", plan.map(|id| id.to_string()), until),
        Some(NewTerm::Team { team, until }) => ("team", team.map(|id| id.to_string()), until),
        None => return json!({"from": from.to_string()}),
    };

    let mut shown = show_period(Period { from: Some(from), until });
    shown[name] = id.into();
    shown
}

fn show_period(Period { from, until }: Period) -> Value {
    json!({"from": from.map(|date| date.to_string()), "until": until.map(|date| date.to_string())})
}

/// A moment in a zone's local time, with its offset. A zone that the compiled-in data does not know
/// reads as UTC.
pub fn show_instant(at: Instant, zone: &TimeZoneName) -> String {
    let zone = TimeZone::get(zone.as_str()).unwrap_or(TimeZone::UTC);
    let timestamp = timestamp(at);
    let offset = zone.to_offset(timestamp);
    timestamp.display_with_offset(offset).to_string()
}

/// A moment in UTC.
pub fn show_utc(at: Instant) -> String {
    timestamp(at).to_string()
}

/// Converts an instant for jiff. Its calendar ends a day before that of instants, so a later moment
/// becomes its last whole second.
pub(crate) fn timestamp(at: Instant) -> Timestamp {
    let last_ms = Timestamp::MAX.as_second() * 1_000;
    let ms = i64::try_from(at.as_ms()).map_or(last_ms, |ms| ms.min(last_ms));
    Timestamp::from_millisecond(ms).unwrap_or(Timestamp::MAX)
}
