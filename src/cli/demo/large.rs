//! The large example: a space of a real size, with 300 members, 200 desks, rooms, teams, a year of bookings and a busy today.
//!
//! Nobody can sign in as one of its members: they have no password, or a random one that is not kept.

use anyhow::{Context as _, ensure};
use jiff::{Timestamp, Zoned};
use serde_json::{Value, json};

use super::{ADMIN, bookings, label, members, memberships, row, wall, zone};
use crate::cli::{Client, ClientError, Method, client::new_key};

pub const SPACE: &str = "foundry";
pub(super) const NAME: &str = "Foundry Coworking";

/// Each floor with the letter of its desks and the number of its desks in a row.
const FLOORS: [(&str, &str, u32); 3] = [
    ("Ground floor", "G", 12),
    ("First floor", "F", 12),
    ("Second floor", "S", 14),
];
const ROOMS: [(&str, u32); 5] = [
    ("Anvil", 12),
    ("Bellows", 8),
    ("Crucible", 6),
    ("Ember", 4),
    ("Forge", 4),
];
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

/// Adds the space unless it exists, and returns lines of text that describe the actions. `scale` multiplies members and floors.
pub async fn fill(client: &Client, scale: usize) -> anyhow::Result<Vec<String>> {
    let path = format!("/api/v1/admin/spaces/{SPACE}");
    if client
        .send(Method::GET, &format!("{path}/export"), None)
        .await?
        .is_success()
    {
        return Ok(vec![format!("the space {SPACE} exists")]);
    }
    let now = late_morning()?;
    let space = client
        .expect(Method::PUT, &path, Some(&space(&now, scale)))
        .await?;
    memberships::create_plans_and_teams(client).await?;
    let settings = json!({ "front_desk_sees_members": true });
    client
        .expect(Method::PATCH, "/api/v1/admin/settings", Some(&settings))
        .await?;
    let members = members::members(300 * scale);
    for member in &members[..SHOWN] {
        show_on_plan(client, member).await?;
    }
    import(client, "members", members::csv(&members)).await?;

    let halls = space["halls"].as_array().into_iter().flatten();
    let desks = halls.flat_map(|hall| hall["desks"].as_array()).flatten();
    let mut desks: Vec<&Value> = desks.filter(|desk| desk["kind"] != "room").collect();
    let (members, owners) = members.split_at(members.len() - ASSIGNED);
    for (desk, owner) in desks.drain(..ASSIGNED).zip(owners) {
        let path = format!(
            "/api/v1/admin/desks/{}",
            desk["id"].as_str().unwrap_or_default()
        );
        client
            .expect(
                Method::PATCH,
                &path,
                Some(&json!({ "assigned_to": owner.email })),
            )
            .await?;
    }
    let labels: Vec<String> = desks
        .iter()
        .filter_map(|desk| Some(desk["label"].as_str()?.to_owned()))
        .collect();
    let file = bookings::csv(now.date(), members, &labels, &ROOMS.map(|(name, _)| name));
    let booked = import(client, &format!("bookings?space={SPACE}"), file).await?;
    memberships::fill(client, now.date(), members).await?;
    check_in(client, &now).await?;
    let (members, desks) = (members.len() + ASSIGNED, labels.len() + ASSIGNED);
    Ok(vec![format!(
        "the space {SPACE} is created, with {members} members, {desks} desks and {booked} bookings"
    )])
}

/// Now, in a time zone where some members have come and others are still expected.
fn late_morning() -> anyhow::Result<Zoned> {
    let now = Timestamp::now();
    let zones = TIME_ZONES.iter().filter_map(|name| now.in_tz(name).ok());
    zones
        .min_by_key(|there| (there.hour() - 11).abs().max(1))
        .context("no time zone is known")
}

fn space(now: &Zoned, scale: usize) -> Value {
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    let hours: serde_json::Map<_, _> = days
        .into_iter()
        .map(|day| (day.to_owned(), json!([["07:00", "21:00"]])))
        .collect();
    let floors = (0..scale).flat_map(|wing| FLOORS.map(|it| floor(it, wing)));
    json!({
        "slug": SPACE, "name": NAME, "time_zone": now.time_zone().iana_name(), "slot_minutes": 60, "opening_hours": hours, "closures": [],
        "rules": { "days_ahead": 30, "book_running_slot": true, "guests_per_member": 2 },
        "halls": floors.chain([meeting_rooms()]).collect::<Vec<_>>(),
    })
}

/// Long tables with a row of desks on each side. A wider floor has fewer of them.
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
    let (width, height) = (
        110 + 150 * in_row,
        130 + 370 * u32::try_from(zones.len()).unwrap_or(0),
    );
    json!({
        "name": name,
        "plan": { "width": width, "height": height, "walls": outline(width, height), "labels": [label(width / 2, height - 30, "Entrance")] },
        "zones": zones.iter().map(|(name, kind, _)| zone(name, kind)).collect::<Vec<_>>(),
        "desks": desks,
    })
}

fn meeting_rooms() -> Value {
    let room = |((name, people), number): ((&str, u32), u32)| {
        json!({
            "label": name, "x": 200 + 340 * number, "y": 230, "zone": "Rooms", "kind": "room", "capacity": people,
            "size": { "width": 310, "height": 380 }, "features": ["whiteboard"],
        })
    };
    json!({
        "name": "Meeting rooms",
        "plan": { "width": 1_760, "height": 600, "walls": outline(1_760, 600), "labels": [] },
        "zones": [{ "name": "Rooms", "kind": "meeting", "rules": { "slot_minutes": 30 } }],
        "desks": ROOMS.into_iter().zip(0..).map(room).collect::<Vec<_>>(),
    })
}

/// The outer walls, with a door in the middle of the lower one.
fn outline(width: u32, height: u32) -> [Value; 5] {
    let (left, right) = (width / 2 - 90, width / 2 + 90);
    [
        wall(0, 0, width, 0),
        wall(0, 0, 0, height),
        wall(width, 0, width, height),
        wall(0, height, left, height),
        wall(right, height, width, height),
    ]
}

/// Returns the number of created rows.
async fn import(client: &Client, list: &str, file: String) -> anyhow::Result<u64> {
    let node = client.nodes().first().context("there is no node")?;
    let path = format!("/api/v1/admin/imports/{list}");
    let answer = client.upload(node, &path, file.into()).await?;
    ensure!(answer.is_success(), answer.refused(&Method::POST, &path));
    ensure!(
        answer.body["refused"] == 0,
        "rows of the example were refused: {}",
        answer.body["problems"][0]
    );
    Ok(answer.body["created"].as_u64().unwrap_or(0))
}

/// A client in a new session, unless the password is wrong.
pub(super) async fn sign_in(
    client: &Client,
    (email, password): (&str, &str),
) -> Result<Option<Client>, ClientError> {
    let anonymous = client.clone().without_token();
    let session = anonymous
        .send(
            Method::POST,
            "/api/v1/sessions",
            Some(&json!({ "email": email, "password": password })),
        )
        .await?;
    Ok(session.body["access_token"]
        .as_str()
        .map(|token| anonymous.with_token(token)))
}

/// Only a member can agree to be shown, so these register and sign in once.
async fn show_on_plan(client: &Client, member: &members::Member) -> Result<(), ClientError> {
    let password = new_key();
    let account =
        json!({ "email": member.email, "password": password, "display_name": member.name });
    client
        .clone()
        .without_token()
        .send(Method::POST, "/api/v1/users", Some(&account))
        .await?;
    if let Some(own) = sign_in(client, (&member.email, &password)).await? {
        own.expect(
            Method::PATCH,
            "/api/v1/me",
            Some(&json!({ "show_on_plan": true })),
        )
        .await?;
        own.expect(Method::DELETE, "/api/v1/sessions/current", None)
            .await?;
    }
    Ok(())
}

/// Checks in most of those whose booking has started. The others are late.
async fn check_in(client: &Client, now: &Zoned) -> Result<(), ClientError> {
    let Some(admin) = sign_in(client, ADMIN).await? else {
        return Ok(());
    };
    let (from, to) = (now.timestamp().as_second(), now.timestamp().as_second() + 1);
    let [from, to] = [from, to].map(|second| Timestamp::from_second(second).unwrap_or_default());
    let path =
        format!("/api/v1/admin/bookings?space={SPACE}&order=start&from={from}&to={to}&limit=100");
    let running = client.expect(Method::GET, &path, None).await?;
    for (_, booking) in running["items"]
        .as_array()
        .into_iter()
        .flatten()
        .enumerate()
        .filter(|(number, _)| number % 12 != 5)
    {
        let path = format!(
            "/api/v1/bookings/{}/arrival",
            booking["id"].as_str().unwrap_or_default()
        );
        admin.send(Method::POST, &path, None).await?;
    }
    admin
        .expect(Method::DELETE, "/api/v1/sessions/current", None)
        .await?;
    Ok(())
}
