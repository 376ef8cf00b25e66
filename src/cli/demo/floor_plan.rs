//! The floor plan of the small example, and the parts from which both examples draw theirs.

use serde_json::{Map, Value, json};

use super::{SPACE, SPACE_NAME, TIME_ZONE};

/// The distance between two desks in a row, in plan units (centimetres).
const ROW_STEP: u32 = 150;

/// The example space, as `PUT /admin/spaces/{slug}` takes it: 44 desks, three meeting rooms and a
/// car park.
pub fn space() -> Value {
    let mut space = space_of_desks();
    space["rules"]["book_running_slot"] = true.into();
    space["rules"]["guests_per_member"] = 2.into();
    space["halls"] = json!([main_hall(), garden_hall(), meeting_rooms(), car_park()]);
    space
}

/// The part of the example that format 6 can hold. It has no holidays, so that every example of the
/// guides, most of which book for tomorrow, works on every day of the year.
pub(super) fn space_of_desks() -> Value {
    json!({
        "slug": SPACE,
        "name": SPACE_NAME,
        "time_zone": TIME_ZONE,
        "slot_minutes": 60,
        "visibility": "public",
        "opening_hours": opening_hours(),
        "closures": [],
        "rules": { "days_ahead": 30 },
        "halls": [main_hall(), garden_hall()],
    })
}

fn opening_hours() -> Value {
    let weekday = json!([["08:00", "22:00"]]);
    let weekend = json!([["10:00", "20:00"]]);
    let mut hours = Map::new();
    for day in ["mon", "tue", "wed", "thu", "fri"] {
        hours.insert(day.to_owned(), weekday.clone());
    }
    for day in ["sat", "sun"] {
        hours.insert(day.to_owned(), weekend.clone());
    }
    Value::Object(hours)
}

/// 28 desks: a row along the windows, a quiet block, and two islands for teams.
fn main_hall() -> Value {
    let mut desks = row("A", 1, 8, (130, 120), 180, "Window seats", &["window", "monitor"]);
    desks.extend(row("A", 9, 6, (130, 420), 0, "Quiet corner", &["monitor"]));
    desks.extend(row("A", 15, 6, (130, 530), 180, "Quiet corner", &["monitor", "standing"]));
    desks.extend(row("A", 21, 2, (1_130, 420), 0, "Team tables", &["monitor", "whiteboard"]));
    desks.extend(row("A", 23, 2, (1_130, 530), 180, "Team tables", &["monitor", "whiteboard"]));
    desks.extend(row("A", 25, 2, (1_130, 700), 0, "Team tables", &["whiteboard"]));
    desks.extend(row("A", 27, 2, (1_130, 810), 180, "Team tables", &["whiteboard", "standing"]));

    json!({
        "name": "Main hall",
        "plan": {
            "width": 1_400,
            "height": 950,
            "walls": [
                wall(0, 0, 1_400, 0), wall(1_400, 0, 1_400, 950), wall(0, 950, 500, 950),
                wall(650, 950, 1_400, 950), wall(0, 0, 0, 950),
                wall(1_020, 320, 1_020, 600), wall(1_020, 720, 1_020, 950), wall(0, 680, 400, 680),
                wall(400, 680, 400, 950),
            ],
            "labels": [
                label(700, 40, "Nevsky Prospekt"), label(575, 930, "Entrance"),
                label(200, 820, "Kitchen"), label(800, 820, "Lounge"),
            ],
        },
        "zones": [
            zone("Window seats", "window"), zone("Quiet corner", "quiet"),
            zone("Team tables", "team"),
        ],
        "desks": desks,
    })
}

/// 16 desks: windows to the courtyard, a long team table, four desks to be left alone at.
fn garden_hall() -> Value {
    let mut desks = row("B", 1, 4, (140, 120), 180, "Courtyard windows", &["window"]);
    desks.extend(row("B", 5, 4, (140, 380), 0, "Long table", &["monitor"]));
    desks.extend(row("B", 9, 4, (140, 490), 180, "Long table", &["monitor"]));
    desks.extend(row("B", 13, 4, (140, 720), 0, "Silent room", &["standing", "lamp"]));

    json!({
        "name": "Garden hall",
        "plan": {
            "width": 900,
            "height": 820,
            "walls": [
                wall(0, 0, 900, 0), wall(900, 0, 900, 820), wall(0, 820, 900, 820),
                wall(0, 0, 0, 300), wall(0, 440, 0, 820), wall(0, 610, 640, 610),
                wall(760, 610, 900, 610),
            ],
            "labels": [
                label(450, 40, "Courtyard"), label(40, 370, "Door"), label(780, 780, "Phone booth"),
            ],
        },
        "zones": [
            zone("Courtyard windows", "window"), zone("Long table", "team"),
            zone("Silent room", "quiet"),
        ],
        "desks": desks,
    })
}

/// Three rooms that are booked by the quarter hour.
fn meeting_rooms() -> Value {
    let room = |label: &str,
                (x, y): (u32, u32),
                (width, height): (u32, u32),
                people: u32,
                features: &[&str]| {
        json!({
            "label": label, "x": x, "y": y, "zone": "Rooms", "kind": "room", "capacity": people,
            "size": { "width": width, "height": height }, "features": features,
        })
    };

    json!({
        "name": "Meeting rooms",
        "plan": {
            "width": 1_200,
            "height": 680,
            "walls": [
                wall(0, 0, 1_200, 0), wall(1_200, 0, 1_200, 680), wall(0, 680, 1_200, 680),
                wall(0, 0, 0, 520),
            ],
            "labels": [label(600, 600, "Corridor")],
        },
        "zones": [{ "name": "Rooms", "kind": "meeting", "rules": { "slot_minutes": 15 } }],
        "desks": [
            room("Neva", (300, 250), (520, 420), 12, &["whiteboard", "4K screen", "Самовар"]),
            room("Fontanka", (760, 250), (340, 420), 6, &["whiteboard", "4K screen"]),
            room("Moika", (1_060, 250), (200, 420), 2, &["phone"]),
        ],
    })
}

/// Four parking spaces that are booked by the day.
fn car_park() -> Value {
    let place = |number: u32| {
        json!({
            "label": format!("P-{number}"), "x": 280 * number - 100, "y": 290,
            "zone": "Courtyard", "kind": "parking", "size": { "width": 250, "height": 500 },
            "features": Vec::from_iter((number == 1).then_some("charger")),
        })
    };

    json!({
        "name": "Parking",
        "plan": {
            "width": 1_200,
            "height": 760,
            "walls": [wall(0, 0, 1_200, 0), wall(1_200, 0, 1_200, 760), wall(0, 0, 0, 760)],
            "labels": [label(600, 700, "Gate")],
        },
        "zones": [{ "name": "Courtyard", "kind": "parking", "rules": { "slot_minutes": 1_440 } }],
        "desks": Vec::from_iter((1..=4).map(place)),
    })
}

/// Desks side by side from left to right, numbered on from `first`.
pub(super) fn row(
    hall: &str,
    first: u32,
    desks: u32,
    from: (u32, u32),
    rotation: u32,
    zone: &str,
    features: &[&str],
) -> Vec<Value> {
    let (x, y) = from;
    (0..desks)
        .map(|place| {
            json!({
                "label": format!("{hall}-{:02}", first + place),
                "x": x + place * ROW_STEP,
                "y": y,
                "rotation": rotation,
                "zone": zone,
                "features": features,
                "active": true,
            })
        })
        .collect()
}

pub(super) fn wall(x1: u32, y1: u32, x2: u32, y2: u32) -> Value {
    json!({ "x1": x1, "y1": y1, "x2": x2, "y2": y2 })
}

pub(super) fn label(x: u32, y: u32, text: &str) -> Value {
    json!({ "x": x, "y": y, "text": text })
}

pub(super) fn zone(name: &str, kind: &str) -> Value {
    json!({ "name": name, "kind": kind })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn halls() -> Vec<Value> {
        space()["halls"].as_array().expect("halls").clone()
    }

    fn desks(hall: &Value) -> &Vec<Value> {
        hall["desks"].as_array().expect("desks")
    }

    fn point(object: &Value, x: &str, y: &str) -> (u64, u64) {
        (object[x].as_u64().expect("a number"), object[y].as_u64().expect("a number"))
    }

    #[test]
    fn all_desks_rooms_and_parking_spaces_have_different_labels() {
        let halls = halls();
        assert_eq!(halls.iter().map(|hall| desks(hall).len()).collect::<Vec<_>>(), [28, 16, 3, 4]);
        let labels: BTreeSet<&str> = halls
            .iter()
            .flat_map(desks)
            .map(|desk| desk["label"].as_str().expect("a label"))
            .collect();
        assert_eq!(labels.len(), 51);
    }

    #[test]
    fn everything_lies_on_its_plan() {
        for hall in halls() {
            let (width, height) = point(&hall["plan"], "width", "height");
            let inside = |(x, y): (u64, u64)| x <= width && y <= height;
            for wall in hall["plan"]["walls"].as_array().expect("walls") {
                assert!(
                    inside(point(wall, "x1", "y1")) && inside(point(wall, "x2", "y2")),
                    "{wall}"
                );
            }
            for label in hall["plan"]["labels"].as_array().expect("labels") {
                assert!(inside(point(label, "x", "y")), "{label}");
            }
            for desk in desks(&hall) {
                let (x, y) = point(desk, "x", "y");
                assert!(
                    (60..=width - 60).contains(&x) && (60..=height - 60).contains(&y),
                    "{desk}"
                );
            }
        }
    }

    #[test]
    fn no_two_desks_overlap() {
        for hall in halls() {
            let places: Vec<(u64, u64)> =
                desks(&hall).iter().map(|desk| point(desk, "x", "y")).collect();
            for (at, one) in places.iter().enumerate() {
                for other in &places[at + 1..] {
                    assert!(
                        one.0.abs_diff(other.0) >= 120 || one.1.abs_diff(other.1) >= 80,
                        "{one:?} {other:?}"
                    );
                }
            }
        }
    }

    #[test]
    fn every_desk_belongs_to_a_zone_of_its_hall_and_every_zone_has_desks() {
        for hall in halls() {
            let zones: BTreeSet<&str> = hall["zones"]
                .as_array()
                .expect("zones")
                .iter()
                .map(|zone| zone["name"].as_str().expect("a name"))
                .collect();
            let used: BTreeSet<&str> =
                desks(&hall).iter().map(|desk| desk["zone"].as_str().expect("a zone")).collect();
            assert_eq!(zones, used);
        }
    }

    #[test]
    fn somebody_can_book_for_tomorrow_on_every_day_of_the_year() {
        let space = space();
        assert_eq!(space["closures"], json!([]));
        let hours = space["opening_hours"].as_object().expect("hours");
        assert_eq!(hours.len(), 7, "it is open on all days of the week");
    }
}
