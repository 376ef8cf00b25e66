//! The large example: a space of a real size.
//!
//! It has 300 members, 200 desks, rooms, teams, a year of bookings and a busy today.
//!
//! Nobody can sign in as one of its members: they have no password, or a random one that is not
//! kept.

use anyhow::Context as _;
use jiff::{Timestamp, ZonedDateTime, civil::Date};
use mesto_service::shared::{Clock as _, SystemClock};
use serde_json::{Value, json};

use super::floor_plan::{label, row, wall, zone};
use super::members::{self, DemoMember};
use super::requests::{self, Boardroom};
use super::{ADMIN, MEMBER, Mailbox, bookings, imports, memberships};
use crate::cli::{Client, ClientError, Method, client::new_key};

pub const SPACE: &str = "foundry";
/// The pages list spaces by name, so this one comes before the small example.
pub(super) const NAME: &str = "Foundry Coworking";

/// Each floor with the letter of its desks and the number of its desks in a row.
const FLOORS: [(&str, &str, u32); 3] =
    [("Ground floor", "G", 12), ("First floor", "F", 12), ("Second floor", "S", 14)];
/// The room that needs approval, and that the public can ask for.
pub(super) const BOARDROOM: &str = "Anvil";
pub(super) const DISPLAY_ROOM: &str = "Bellows";
/// Each room with its capacity.
pub(super) const ROOMS: [(&str, u32); 5] =
    [(BOARDROOM, 12), (DISPLAY_ROOM, 8), ("Crucible", 6), ("Ember", 4), ("Forge", 4)];
/// Cities around the world, of which one always has morning.
const TIME_ZONES: [&str; 12] = [
    "Europe/Berlin",
    "Europe/London",
    "Asia/Dubai",
    "Asia/Dhaka",
    "Asia/Singapore",
    "Australia/Brisbane",
    "Pacific/Auckland",
    "Pacific/Honolulu",
    "America/Los_Angeles",
    "America/Denver",
    "America/New_York",
    "America/Sao_Paulo",
];
/// How many members are shown on the plan, and how many have an assigned desk.
const SHOWN: usize = 12;
const ASSIGNED: usize = 8;

/// Adds the space unless it exists, and returns lines of text that describe the actions. `scale`
/// multiplies members and floors.
pub async fn fill(
    client: &Client,
    mailbox: Option<Mailbox>,
    scale: usize,
) -> anyhow::Result<Vec<String>> {
    let path = format!("/api/v1/admin/spaces/{SPACE}");
    if client.send(Method::GET, &format!("{path}/export"), None).await?.is_success() {
        return Ok(vec![format!("the space {SPACE} exists")]);
    }

    let now = late_morning(Timestamp::from_millisecond(SystemClock.now_ms().try_into()?)?)?;
    let space = client.expect(Method::PUT, &path, Some(&space(&now, scale))).await?;
    memberships::create_plans_and_teams(client).await?;
    let settings = json!({ "front_desk_sees_members": true });
    client.expect(Method::PATCH, "/api/v1/admin/settings", Some(&settings)).await?;

    let halls = space["halls"].as_array().into_iter().flatten();
    let places = halls.flat_map(|hall| hall["desks"].as_array()).flatten();
    let (rooms, desks): (Vec<&Value>, Vec<&Value>) =
        places.partition(|place| place["kind"] == "room");
    let room_id = |label: &str| {
        let found = rooms.iter().find(|room| room["label"] == label);
        found.and_then(|room| room["id"].as_str()).context("a room of the example is missing")
    };
    let boardroom = Boardroom { id: room_id(BOARDROOM)?, now: &now };

    let members = members::members(300 * scale);
    let of_members = act_as_members(client, &members[..SHOWN], &boardroom).await?;
    imports::all(client, "members", &members::csv(&members)).await?;
    let (others, owners) = members.split_at(members.len() - ASSIGNED);
    assign(client, &desks, owners).await?;
    let booked = book(client, now.date(), others, &desks[ASSIGNED..]).await?;
    memberships::fill(client, now.date(), others).await?;
    check_in(client, &now).await?;
    add_displays(client, room_id(DISPLAY_ROOM)?).await?;
    let of_public = match &mailbox {
        Some(mailbox) => boardroom.request_as_public(client, mailbox).await?,
        None => 0,
    };

    let members = members.len();
    let desks = desks.len();
    let mut lines = vec![
        format!(
            "the space {SPACE} is created, with {members} members, {desks} desks and {booked} bookings"
        ),
        format!(
            "{of_members} requests from members and {of_public} from the public wait for approval"
        ),
        format!(
            "the room {DISPLAY_ROOM} has a display: get a code under Manage → Settings → Devices, and enter it at /display"
        ),
    ];
    if of_public == 0 {
        lines.push(
            "requests from the public need nodes that write their emails to files on this machine"
                .to_owned(),
        );
    }
    Ok(lines)
}

/// Does what only members can do for themselves: agree to be shown, and request a room. Returns the
/// number of requests.
async fn act_as_members(
    client: &Client,
    shown: &[DemoMember],
    boardroom: &Boardroom<'_>,
) -> anyhow::Result<usize> {
    let mut accepted = 0;
    for (number, member) in shown.iter().enumerate() {
        let Some(own) = register(client, member).await? else {
            continue;
        };
        let body = json!({ "show_on_plan": true });
        own.expect(Method::PATCH, "/api/v1/me", Some(&body)).await?;
        if let Some(request) = requests::OF_OTHER_MEMBERS.get(number) {
            accepted += usize::from(boardroom.request_as(&own, request).await?);
        }
        sign_out(&own).await?;
    }

    if let Some(own) = sign_in(client, MEMBER).await? {
        let request = &requests::OF_EXAMPLE_MEMBER;
        accepted += usize::from(boardroom.request_as(&own, request).await?);
        sign_out(&own).await?;
    }
    Ok(accepted)
}

/// Assigns the first desks to these members.
async fn assign(
    client: &Client,
    desks: &[&Value],
    owners: &[DemoMember],
) -> Result<(), ClientError> {
    for (desk, owner) in desks.iter().zip(owners) {
        let id = desk["id"].as_str().unwrap_or_default();
        let path = format!("/api/v1/admin/desks/{id}");
        let body = json!({ "assigned_to": owner.email });
        client.expect(Method::PATCH, &path, Some(&body)).await?;
    }
    Ok(())
}

/// Imports the bookings, and returns their number. The first desk is the example member's usual
/// one.
async fn book(
    client: &Client,
    today: Date,
    members: &[DemoMember],
    desks: &[&Value],
) -> anyhow::Result<u64> {
    let labels = Vec::from_iter(desks.iter().filter_map(|desk| desk["label"].as_str()));
    let (usual, labels) = labels.split_first().context("the example has no desks")?;
    let list = format!("bookings?space={SPACE}");
    let booked = imports::all(client, &list, &bookings::of_members(today, members, labels)).await?;
    // A row is refused if he has booked that time in the small example.
    let own = imports::upload(client, &list, bookings::of_example_member(today, usual)).await?;
    Ok(booked + own["created"].as_u64().unwrap_or(0))
}

async fn add_displays(client: &Client, room_id: &str) -> Result<(), ClientError> {
    for (name, rooms) in [(DISPLAY_ROOM, vec![room_id]), ("Lobby", Vec::new())] {
        let display = json!({
            "name": name, "kind": "display", "space": SPACE, "desks": rooms, "show_titles": true,
        });
        client.expect(Method::POST, "/api/v1/admin/devices", Some(&display)).await?;
    }
    Ok(())
}

/// `now` in a time zone where some members have come and others are still expected.
///
/// Its date is that of the small example. Plans and teams hold from the latest month that has begun
/// in any space, so a space that is still in the month before would show no used hours.
fn late_morning(now: Timestamp) -> anyhow::Result<ZonedDateTime> {
    let today = now.in_tz(super::TIME_ZONE)?.date();
    let zones = TIME_ZONES.iter().filter_map(|name| now.in_tz(name).ok());
    zones
        .filter(|there| there.date() == today)
        .min_by_key(|there| (there.hour() - 11).abs().max(1))
        .context("no time zone is known")
}

fn space(now: &ZonedDateTime, scale: usize) -> Value {
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    let hours: serde_json::Map<_, _> =
        days.into_iter().map(|day| (day.to_owned(), json!([["07:00", "21:00"]]))).collect();
    let floors = (0..scale).flat_map(|wing| FLOORS.map(|layout| floor(layout, wing)));
    json!({
        "slug": SPACE, "name": NAME, "time_zone": now.time_zone().iana_name(),
        "slot_minutes": 60, "opening_hours": hours, "closures": [],
        "rules": { "days_ahead": 30, "book_running_slot": true, "guests_per_member": 2 },
        "halls": floors.chain([meeting_rooms()]).collect::<Vec<_>>(),
    })
}

/// Long tables with a row of desks on each side. A wider floor has fewer of them. `wing` numbers
/// the copies of a floor in a scaled example.
fn floor((name, letter, in_row): (&str, &str, u32), wing: usize) -> Value {
    let zones: &[(&str, &str, &[&str])] = &[
        ("Window seats", "window", &["window"]),
        ("Team tables", "team", &["monitor"]),
        ("Quiet area", "quiet", &["standing"]),
    ];
    let zones = &zones[..if in_row > 12 { 2 } else { 3 }];

    let (name, letter) = if wing == 0 {
        (name.to_owned(), letter.to_owned())
    } else {
        (format!("{name} {wing}"), format!("{letter}{wing}"))
    };

    let mut desks = Vec::new();
    for ((zone, _, features), table) in zones.iter().zip(0..) {
        for side in 0..2 {
            let at = (130, 170 + 370 * table + 90 * side);
            desks.extend(row(
                &letter,
                1 + (2 * table + side) * in_row,
                in_row,
                at,
                180 * side,
                zone,
                features,
            ));
        }
    }

    let width = 110 + 150 * in_row;
    let height = 130 + 370 * u32::try_from(zones.len()).unwrap_or(0);
    json!({
        "name": name,
        "plan": {
            "width": width, "height": height, "walls": outline(width, height),
            "labels": [label(width / 2, height - 30, "Entrance")],
        },
        "zones": zones.iter().map(|(name, kind, _)| zone(name, kind)).collect::<Vec<_>>(),
        "desks": desks,
    })
}

fn meeting_rooms() -> Value {
    let room = |((name, people), number): ((&str, u32), u32)| {
        let zone = if name == BOARDROOM { "Boardroom" } else { "Small rooms" };
        json!({
            "label": name, "x": 200 + 340 * number, "y": 230, "zone": zone, "kind": "room",
            "capacity": people, "size": { "width": 310, "height": 380 }, "features": ["whiteboard"],
        })
    };
    json!({
        "name": "Meeting rooms",
        "plan": { "width": 1_760, "height": 600, "walls": outline(1_760, 600), "labels": [] },
        "zones": [
            { "name": "Small rooms", "kind": "meeting", "rules": { "slot_minutes": 30 } },
            { "name": "Boardroom", "kind": "meeting", "rules": requests::rules() },
        ],
        "desks": ROOMS.into_iter().zip(0..).map(room).collect::<Vec<_>>(),
    })
}

/// The outer walls, with a door in the middle of the lower one.
fn outline(width: u32, height: u32) -> [Value; 5] {
    let left = width / 2 - 90;
    let right = width / 2 + 90;
    [
        wall(0, 0, width, 0),
        wall(0, 0, 0, height),
        wall(width, 0, width, height),
        wall(0, height, left, height),
        wall(right, height, width, height),
    ]
}

/// A client in a new session, unless the password is wrong.
pub(super) async fn sign_in(
    client: &Client,
    (email, password): (&str, &str),
) -> Result<Option<Client>, ClientError> {
    let anonymous = client.clone().without_token();
    let credentials = json!({ "email": email, "password": password });
    let session = anonymous.send(Method::POST, "/api/v1/sessions", Some(&credentials)).await?;
    Ok(session.body["access_token"].as_str().map(|token| anonymous.with_token(token)))
}

pub(super) async fn sign_out(own: &Client) -> Result<(), ClientError> {
    own.expect(Method::DELETE, "/api/v1/sessions/current", None).await.map(drop)
}

/// Registers a member with a random password, and signs in. `None` if the account exists or cannot
/// be made.
async fn register(client: &Client, member: &DemoMember) -> Result<Option<Client>, ClientError> {
    let password = new_key();
    let account =
        json!({ "email": member.email, "password": password, "display_name": member.name });
    client.clone().without_token().send(Method::POST, "/api/v1/users", Some(&account)).await?;
    sign_in(client, (&member.email, &password)).await
}

/// Checks in most of those whose booking has started. The others are late.
async fn check_in(client: &Client, now: &ZonedDateTime) -> Result<(), ClientError> {
    let Some(admin) = sign_in(client, ADMIN).await? else {
        return Ok(());
    };

    // The bookings that overlap the present second.
    let second = now.timestamp().as_second();
    let from = Timestamp::from_second(second).unwrap_or_default();
    let to = Timestamp::from_second(second + 1).unwrap_or_default();
    let path =
        format!("/api/v1/admin/bookings?space={SPACE}&order=start&from={from}&to={to}&limit=100");
    let running = client.expect(Method::GET, &path, None).await?;

    for (number, booking) in running["items"].as_array().into_iter().flatten().enumerate() {
        let is_late = number % 12 == 5;
        if is_late {
            continue;
        }
        let path =
            format!("/api/v1/bookings/{}/arrival", booking["id"].as_str().unwrap_or_default());
        admin.send(Method::POST, &path, None).await?;
    }
    sign_out(&admin).await
}

#[cfg(test)]
mod tests {
    use jiff::ToSpan as _;

    use super::*;

    #[test]
    fn the_example_begins_between_nine_and_two_at_any_time_of_the_year() {
        let first: Timestamp = "2027-01-01T00:59:00Z".parse().expect("an instant");
        for now in first.series(7.hours()).take(366 * 24 / 7) {
            let there = late_morning(now).expect("a time zone");
            assert!((9..14).contains(&there.hour()), "{there}");
        }
    }
}
