//! The large example's building: three floors of desks, and five rooms with pictures and displays.

use anyhow::Context as _;
use serde_json::{Map, Value, json};

use super::calendar::{Calendar, Hours, WEEKDAY_HOURS, WEEKEND_HOURS};
use super::floor_plan::{label, row, wall, zone};
use super::pictures::{self, Colour};
use super::requests;
use crate::cli::{Client, ClientError, Method, client::PageSession};

pub(super) const SPACE: &str = "foundry";
/// The pages list spaces by name, so this one comes before the small example.
pub(super) const NAME: &str = "Foundry Coworking";

/// Each floor with the letter of its desks and the number of its desks in a row.
const FLOORS: [(&str, &str, u32); 3] =
    [("Ground floor", "G", 12), ("First floor", "F", 12), ("Second floor", "S", 14)];

/// The room that needs approval, and that the public can ask for.
pub(super) const BOARDROOM: &str = "Anvil";
/// The room with a display, whose meetings must be checked in.
pub(super) const DISPLAY_ROOM: &str = "Bellows";
pub(super) const CLASSROOM: &str = "Crucible";

pub(super) struct Room {
    pub(super) name: &'static str,
    seats: u16,
    colour: Colour,
    description: &'static str,
}

pub(super) const ROOMS: [Room; 5] = [
    Room {
        name: BOARDROOM,
        seats: 12,
        colour: [44, 84, 132],
        description: "Our boardroom, with a large screen and a view over the city. We serve coffee on request.",
    },
    Room {
        name: DISPLAY_ROOM,
        seats: 8,
        colour: [190, 88, 60],
        description: "A bright room for workshops. Check in at the tablet by the door.",
    },
    Room {
        name: CLASSROOM,
        seats: 6,
        colour: [52, 124, 112],
        description: "A quiet room for a class or a small team.",
    },
    Room {
        name: "Ember",
        seats: 4,
        colour: [214, 150, 44],
        description: "A small room for interviews and calls.",
    },
    Room {
        name: "Forge",
        seats: 4,
        colour: [120, 84, 148],
        description: "A small room with a camera for video calls.",
    },
];

/// A desk or a room that has been created.
pub(super) struct Place {
    pub(super) id: String,
    pub(super) label: String,
}

pub(super) struct Building {
    pub(super) desks: Vec<Place>,
    rooms: Vec<Place>,
}

impl Building {
    /// Creates the space. `scale` multiplies its floors.
    pub(super) async fn create(
        client: &Client,
        calendar: &Calendar,
        scale: usize,
    ) -> Result<Self, ClientError> {
        let path = format!("/api/v1/admin/spaces/{SPACE}");
        let space = client.expect(Method::PUT, &path, Some(&space(calendar, scale))).await?;
        let messages = json!({
            "arrival_instructions": "Ring at the green gate, and cross the yard. The front desk is on the ground floor.",
        });
        client.expect(Method::PATCH, &format!("{path}/messages"), Some(&messages)).await?;

        let mut building = Self { desks: Vec::new(), rooms: Vec::new() };
        let halls = space["halls"].as_array().into_iter().flatten();
        for place in halls.flat_map(|hall| hall["desks"].as_array()).flatten() {
            let list =
                if place["kind"] == "room" { &mut building.rooms } else { &mut building.desks };
            list.push(Place {
                id: place["id"].as_str().unwrap_or_default().to_owned(),
                label: place["label"].as_str().unwrap_or_default().to_owned(),
            });
        }
        Ok(building)
    }

    pub(super) fn room_id(&self, name: &str) -> anyhow::Result<&str> {
        let room = self.rooms.iter().find(|room| room.label == name);
        Ok(&room.context("a room of the example is missing")?.id)
    }

    /// Only the room's page takes a photo, so this needs an administrator's session.
    pub(super) async fn add_pictures(&self, admin: &Client) -> anyhow::Result<()> {
        let pages = PageSession::open(admin).await?;
        for room in ROOMS {
            let action = format!("/admin/desks/{}", self.room_id(room.name)?);
            pages.upload(&action, "image", &pictures::room(room.seats, room.colour)?).await?;
        }
        Ok(())
    }

    pub(super) async fn add_displays(&self, client: &Client) -> anyhow::Result<()> {
        let at_door = vec![self.room_id(DISPLAY_ROOM)?];
        for (name, rooms) in [(DISPLAY_ROOM, at_door), ("Lobby", Vec::new())] {
            let display = json!({
                "name": name, "kind": "display", "space": SPACE, "desks": rooms, "show_titles": true,
            });
            client.expect(Method::POST, "/api/v1/admin/devices", Some(&display)).await?;
        }
        Ok(())
    }
}

fn space(calendar: &Calendar, scale: usize) -> Value {
    let mut hours = Map::new();
    for day in ["mon", "tue", "wed", "thu", "fri"] {
        hours.insert(day.to_owned(), open(WEEKDAY_HOURS));
    }
    for day in ["sat", "sun"] {
        hours.insert(day.to_owned(), open(WEEKEND_HOURS));
    }

    let floors = (0..scale).flat_map(|wing| FLOORS.map(|layout| floor(layout, wing)));
    json!({
        "slug": SPACE, "name": NAME, "address": "12 Foundry Yard",
        "time_zone": calendar.now.time_zone().iana_name(),
        "slot_minutes": 60, "opening_hours": hours, "closures": [], "visibility": "public",
        "rules": { "days_ahead": 30, "book_running_slot": true, "guests_per_member": 2 },
        "halls": floors.chain([meeting_rooms()]).collect::<Vec<_>>(),
    })
}

fn open((from, to): Hours) -> Value {
    json!([[format!("{from:02}:00"), format!("{to:02}:00")]])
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
    json!({
        "name": "Meeting rooms",
        "plan": { "width": 1_760, "height": 600, "walls": outline(1_760, 600), "labels": [] },
        "zones": [
            { "name": "Small rooms", "kind": "meeting", "rules": { "slot_minutes": 30 } },
            { "name": "Boardroom", "kind": "meeting", "rules": requests::rules() },
        ],
        "desks": ROOMS.iter().zip(0..).map(|(it, position)| room(it, position)).collect::<Vec<_>>(),
    })
}

fn room(room: &Room, position: u32) -> Value {
    let zone = if room.name == BOARDROOM { "Boardroom" } else { "Small rooms" };
    let mut body = json!({
        "label": room.name, "x": 200 + 340 * position, "y": 230, "zone": zone, "kind": "room",
        "capacity": room.seats, "size": { "width": 310, "height": 380 }, "features": ["whiteboard"],
        "description": room.description,
    });

    // The boardroom's zone offers it to the public already.
    if room.name == CLASSROOM {
        body["public_requests"] = true.into();
    }
    // It opens an hour before, so the example member can check in to his next meeting at once.
    if room.name == DISPLAY_ROOM {
        let check_in = json!({ "opens_minutes_before": 60, "release_minutes_after": 45 });
        body["rules"] = json!({ "check_in": check_in });
    }
    body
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
