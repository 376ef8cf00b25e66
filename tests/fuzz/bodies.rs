//! The fuzz target for request bodies with checks beyond their JSON shape, and an example of each.

use mesto_api::accounts::wire::{account, admin as user_admin, credentials, settings};
use mesto_api::bookings::groups::wire::GroupRequest;
use mesto_api::bookings::series::wire::{SeriesCancelRequest, SeriesRequest};
use mesto_api::bookings::wire::{admin, booking, check_in, dry_run, suggestion, waitlist};
use mesto_api::spaces::wire::{self, block};
use mesto_api::webhooks::wire as webhook;
use mesto_booking::values::{BookingId, LocalDate};

/// Whether these bytes are such a body, and a valid one.
type Takes = fn(&[u8]) -> bool;

macro_rules! bodies {
    ($($body:ty [$($argument:expr),*] $example:literal,)*) => {
        const BODIES: &[(Takes, &str)] = &[$((
            |bytes| serde_json::from_slice(bytes).is_ok_and(|body: $body| body.parse($($argument),*).is_ok()),
            $example,
        ),)*];
    };
}

// `DESK` and `WHEN` stand for an id and for two fields.
bodies! {
    account::NewUser [] r#"{"email":"anna@example.com","password":"correct horse","display_name":"Anna"}"#,
    account::Credentials [None] r#"{"email":"anna@example.com","password":"correct horse","code":"123456"}"#,
    account::PasswordChange [] r#"{"current_password":"correct horse","new_password":"battery staple"}"#,
    account::Profile [] r#"{"display_name":"Анна"}"#,
    account::RoleChange [] r#"{"role":"front_desk","space":"nevsky"}"#,
    admin::BulkCancelRequest [] r#"{"space":"nevsky",WHEN,"desks":[DESK],"notice":"Flood"}"#,
    user_admin::UserChangeRequest [Some(1)] r#"{"role":"member","status":"disabled"}"#,
    block::BlockRequest [] r#"{"desks":[DESK],WHEN,"reason":"Paint","cancel_bookings":true}"#,
    booking::BookingRequest [] r#"{"desk":DESK,WHEN,"user":null}"#,
    booking::BookingChange [BookingId::from_number(7), Some(1)] r#"{"desk":DESK,WHEN}"#,
    admin::ImportRequest [] r#"{"space":"nevsky","bookings":[{"user":"anna@example.com","desk":DESK,WHEN}]}"#,
    dry_run::CheckRequest [] r#"{"desk":DESK,"intervals":[{WHEN},{WHEN}]}"#,
    check_in::DeskCheckInRequest [] r#"{"code":"0123456789abcdef"}"#,
    GroupRequest [] r#"{WHEN,"seats":[{"desk":DESK,"email":"anna@example.com"},{"desk":"dsk_0000000003000","email":"boris@example.com"}]}"#,
    credentials::ForgottenBody [] r#"{"email":"anna@example.com"}"#,
    credentials::NewTokenBody [] r#"{"name":"robot","scopes":["read"],"expires_in_days":30}"#,
    credentials::PasswordResetBody [] r#"{"token":"AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA","password":"battery staple"}"#,
    SeriesCancelRequest [] r#"{"from":"2026-03-16T00:00:00Z"}"#,
    SeriesRequest [] r#"{"desk":DESK,WHEN,"every":"week","interval":2,"weekdays":["mon"],"until":"2026-06-01","except":["2026-03-16"]}"#,
    SeriesRequest [] r#"{"desk":DESK,WHEN,"rrule":"FREQ=WEEKLY;BYDAY=MO,WE;COUNT=9"}"#,
    settings::NewInviteBody [] r#"{"email":"anna@example.com","role":"admin","expires_in_days":3,"plan":"Flex","plan_from":"2027-03-01"}"#,
    settings::SettingsPatch [Some(1)] r#"{"registration":{"policy":"domains","domains":["example.com"]},"language":"en"}"#,
    wire::FloorDocument [LocalDate::LAST] r#"{"name":"H","plan":{"width":10,"height":10},"zones":[{"name":"Q","kind":"quiet"}],
        "desks":[{"id":DESK,"label":"A-1","x":1,"y":2,"zone":"Q"}]}"#,
    wire::SpaceChange [LocalDate::LAST] r#"{"name":"N","slot_minutes":30,"opening_hours":{"sat":"9am-1pm, 22-6","sun":[["09:00","24:00"]]},"rules":{"days_ahead":9}}"#,
    wire::SpaceDocument [LocalDate::LAST] r#"{"slug":"nevsky","name":"N","time_zone":"Europe/Moscow","slot_minutes":60,"open":true,
        "opening_hours":{"mon":[["08:00","12:00"],["13:00","24:00"]]},
        "closures":[{"date":"2026-01-01","reason":"New Year"}],
        "rules":{"minimum_notice_minutes":0,"days_ahead":30,"longest_slots":4,"open_bookings_per_user":2,"hours_per_week":9},
        "halls":[{"name":"H","plan":{"width":10,"height":10,"walls":[{"x1":0,"y1":0,"x2":9,"y2":9}],
        "labels":[{"x":1,"y":1,"text":"w"}]},"zones":[{"name":"Q","kind":"quiet"}],
        "desks":[{"label":"A-1","x":1,"y":2,"rotation":90,"zone":"Q","features":["monitor"],"active":true}]}]}"#,
    suggestion::SuggestRequest [] r#"{"space":"nevsky",WHEN,"seats":3,"features":["monitor"]}"#,
    waitlist::WaitRequest [] r#"{"desk":DESK,WHEN,"hold":true}"#,
    webhook::NewWebhookBody [] r#"{"url":"https://example.com:8443/a?b=c","space":"nevsky","events":["booked"]}"#,
    webhook::ReplayBody [] r#"{"from_index":812}"#,
    webhook::RotateBody [] r#"{"overlap_hours":24}"#,
    webhook::WebhookPatch [Some(1)] r#"{"url":"https://example.com/","events":null,"enabled":false}"#,
}

/// # Errors
/// Where an example is refused: its mutations would get nowhere.
pub(crate) fn examples() -> anyhow::Result<Vec<Vec<u8>>> {
    let when = r#""starts_at":"2026-03-02T09:00:00+03:00","ends_at":"2026-03-02T08:00:00Z""#;
    let mut taken = Vec::new();
    let mut refused = Vec::new();
    for (takes, example) in BODIES {
        let example = example.replace("DESK", r#""dsk_0000000002000""#);
        let example = example.replace("WHEN", when);
        match takes(example.as_bytes()) {
            true => taken.push(example.into_bytes()),
            false => refused.push(example),
        }
    }
    anyhow::ensure!(refused.is_empty(), "these are refused: {refused:#?}");
    Ok(taken)
}

/// Reads the bytes as each of the bodies.
pub(crate) fn request_body(bytes: &[u8]) -> Result<(), String> {
    for (takes, _) in BODIES {
        takes(bytes);
    }
    Ok(())
}
