//! The features that a scenario switches on and off, and the spaces and settings that they come to.

use std::collections::BTreeSet;

use serde_json::{Value, json};

macro_rules! features {
    ($($name:ident,)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub(super) enum Feature { $($name,)* }

        impl Feature {
            pub(super) const ALL: &[Feature] = &[$(Feature::$name,)*];
        }
    };
}

features! {
    Allowances,
    AlwaysOpen,
    Anonymizing,
    Approval,
    AssignedDesk,
    BookingWindow,
    Buffer,
    CancelDeadline,
    ChargeGuests,
    ChargeNoShows,
    CheckIn,
    Closure,
    DailyHours,
    DefaultPlan,
    Guests,
    KeptZone,
    LongestBooking,
    MinimumNotice,
    OpenBookings,
    OtherTimeZone,
    Plans,
    PrivateSpace,
    PublicRequests,
    Questions,
    Reminders,
    RoomRules,
    RunningSlot,
    SecondSpaceClosed,
    ShortHours,
    ShortestBooking,
    Teams,
    VerifyEmail,
    WeeklyHours,
    WholeDaySlots,
}

pub(super) const CANCEL_NOTICE_MINUTES: u64 = 600;
pub(super) const SHORTEST_SLOTS: u16 = 2;

pub(super) fn time_zone(on: &BTreeSet<Feature>) -> &'static str {
    if on.contains(&Feature::OtherTimeZone) { "Asia/Tokyo" } else { "Europe/Berlin" }
}

fn every_day(from: &str, to: &str) -> Value {
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    Value::from_iter(days.map(|day| (day, json!([[from, to]]))))
}

pub(super) fn rules(on: &BTreeSet<Feature>) -> Value {
    let pick = |feature, on_value: Value, off_value: Value| {
        if on.contains(&feature) { on_value } else { off_value }
    };
    let limit = |feature, value: u16| pick(feature, value.into(), Value::Null);
    let amount = |feature, value: u64| pick(feature, value.into(), 0.into());
    let check_in = json!({"opens_minutes_before": 90, "release_minutes_after": 20});
    json!({
        "minimum_notice_minutes": amount(Feature::MinimumNotice, 240),
        "days_ahead": pick(Feature::BookingWindow, 1.into(), 60.into()),
        "longest_slots": limit(Feature::LongestBooking, 3),
        "shortest_slots": limit(Feature::ShortestBooking, SHORTEST_SLOTS),
        "longest_minutes": limit(Feature::LongestBooking, 3 * 60),
        "shortest_minutes": limit(Feature::ShortestBooking, SHORTEST_SLOTS * 60),
        "open_bookings_per_user": limit(Feature::OpenBookings, 2),
        "hours_per_day": limit(Feature::DailyHours, 4),
        // A zone cannot lift it, so it must leave a day for a room among the whole days.
        "room_hours_per_day": limit(Feature::DailyHours, if on.contains(&Feature::WholeDaySlots) { 24 } else { 4 }),
        "hours_per_week": limit(Feature::WeeklyHours, 6),
        "guests_per_member": amount(Feature::Guests, 2),
        "buffer_minutes": amount(Feature::Buffer, 30),
        "cancel_notice_minutes": amount(Feature::CancelDeadline, CANCEL_NOTICE_MINUTES),
        // Nobody is a no-show where nobody checks in.
        "check_in": (on.contains(&Feature::CheckIn) || on.contains(&Feature::ChargeNoShows)).then_some(check_in),
        "book_running_slot": on.contains(&Feature::RunningSlot),
        "charge_no_shows": on.contains(&Feature::ChargeNoShows),
        "approval": on.contains(&Feature::Approval),
        "public_requests": on.contains(&Feature::PublicRequests),
        "questions": pick(Feature::Questions, json!([{"key": "purpose", "label": "Purpose", "type": "text"}]), json!([])),
    })
}

/// The space in which most things happen. Two of its labels are numbers to a spreadsheet.
pub(super) fn main_space(on: &BTreeSet<Feature>, has_desks: bool) -> Value {
    let has = |feature| on.contains(&feature);
    let hours = match (has(Feature::ShortHours), has(Feature::AlwaysOpen)) {
        (true, _) => every_day("10:00", "17:00"),
        (_, true) => every_day("00:00", "24:00"),
        _ => every_day("08:00", "20:00"),
    };
    let mut zones = json!([
        {"name": "Flex", "kind": "quiet"}, {"name": "Lounge", "kind": "window"}, {"name": "Rooms", "kind": "quiet"},
    ]);
    if has(Feature::WholeDaySlots) {
        zones[1]["rules"] = json!({"slot_minutes": 1440, "shortest_slots": null, "hours_per_day": null, "hours_per_week": null});
    } else {
        zones[1]["rules"] = json!({"slot_minutes": null});
    }
    zones[2]["rules"] = if has(Feature::RoomRules) {
        json!({"slot_minutes": 30, "open_bookings_per_user": 1, "opening_hours": every_day("07:00", "22:00")})
    } else {
        json!({"slot_minutes": null})
    };
    let desks = [
        ("01", "Flex", "desk"),
        ("1.10", "Flex", "desk"),
        ("F-3", "Flex", "desk"),
        ("L-1", "Lounge", "desk"),
        ("L-2", "Lounge", "desk"),
        ("R-1", "Rooms", "room"),
        ("R-2", "Rooms", "room"),
    ];
    let desks = desks.iter().zip(1..).filter(|_| has_desks).map(|((label, zone, kind), place)| {
        json!({"label": label, "zone": zone, "kind": kind, "x": place * 100, "y": 100, "features": ["monitor"]})
    });
    json!({
        "slug": "spree", "name": "Spree", "time_zone": time_zone(on), "slot_minutes": 60, "opening_hours": hours,
        "closures": if has(Feature::Closure) { json!([{"date": "2026-03-29"}, {"date": "2026-03-31"}, {"date": "2026-04-01", "closed_from": "14:00"}]) } else { json!([]) },
        "visibility": if has(Feature::PrivateSpace) { "members" } else { "public" },
        "rules": rules(on),
        "halls": [{"name": "Main", "plan": {"width": 900, "height": 400}, "zones": zones, "desks": Value::from_iter(desks)}],
    })
}

/// A second space, to and from which bookings move.
pub(super) fn second_space(on: &BTreeSet<Feature>) -> Value {
    json!({
        "slug": "thames", "name": "Thames", "time_zone": "Europe/London", "slot_minutes": 60,
        "opening_hours": every_day("00:00", "24:00"), "open": !on.contains(&Feature::SecondSpaceClosed),
        "visibility": "public", "rules": {"days_ahead": 60, "guests_per_member": 1},
        "halls": [{"name": "Dock", "plan": {"width": 200, "height": 200}, "zones": [],
                   "desks": [{"label": "T-1", "x": 100, "y": 100}]}],
    })
}

pub(super) fn settings(on: &BTreeSet<Feature>) -> Value {
    json!({
        "verify_email": on.contains(&Feature::VerifyEmail),
        "anonymize_after_days": on.contains(&Feature::Anonymizing).then_some(32),
        "default_plan": on.contains(&Feature::DefaultPlan).then_some("Basic"),
    })
}
