//! The shortest and the longest booking keep their lengths when the slots change.

use serde_json::{Value, json};

use crate::api::fixture::put;
use crate::api::{
    club::{Club, local, succeeded},
    fixture::{OPERATOR, get, patch},
};

const LEVELS: [&str; 3] = ["/rules", "/halls/0/zones/0/rules", "/halls/0/desks/1/rules"];

/// A club whose room is in a zone, and has these rules on one level.
async fn club_with(level: &str, slot_minutes: u16, rules: &Value) -> Club {
    let club = Club::new(&["anna"]).await;
    club.edit_space(|space| {
        space["slot_minutes"] = slot_minutes.into();
        space["halls"][0]["zones"] = json!([{"name": "Rooms", "kind": "quiet", "rules": {}}]);
        space["halls"][0]["desks"][1]["zone"] = "Rooms".into();
        space["halls"][0]["desks"][1]["rules"] = json!({});
        *space.pointer_mut(level).expect("a level") = rules.clone();
    })
    .await;
    club
}

async fn shown(club: &Club, level: &str) -> Value {
    let space = club.app.succeeds(get("/api/v1/spaces/berlin").token(OPERATOR)).await;
    space.pointer(level).expect("a level").clone()
}

/// Which of one to four hours the room can be booked for.
async fn bookable_hours(club: &Club) -> Vec<i64> {
    let mut bookable = Vec::new();
    for hours in 1..=4 {
        let booked = club.try_book("anna", &club.room, "03-04", (8, 8 + hours)).await;
        if let Some(id) = booked.body["id"].as_str() {
            club.cancel("anna", id).await;
            bookable.push(hours);
        }
    }
    bookable
}

#[tokio::test]
async fn a_new_slot_length_keeps_the_limits_of_every_level() {
    for level in LEVELS {
        for (old, new) in [(60, 15), (15, 60)] {
            let minutes = json!({"shortest_minutes": 120, "longest_minutes": 180});
            let counts = json!({"shortest_slots": 120 / old, "longest_slots": 180 / old});
            for rules in [minutes, counts] {
                let club = club_with(level, old, &rules).await;
                club.change("spaces/berlin", json!({"slot_minutes": new})).await;

                let now = shown(&club, level).await;
                assert_eq!([&now["longest_minutes"], &now["longest_slots"]], [180, 180 / new]);
                assert_eq!(bookable_hours(&club).await, [2, 3], "{level} {rules} to {new}");
            }
        }
    }
}

#[tokio::test]
async fn an_export_with_new_slots_keeps_the_limits() {
    for level in LEVELS {
        for place in ["/slot_minutes", "/halls/0/zones/0/rules/slot_minutes"] {
            let club = club_with(level, 60, &json!({"longest_slots": 2})).await;
            if level == "/rules" {
                club.change("spaces/berlin", json!({"rules": {"longest_minutes": 120}})).await;
            }

            for slot_minutes in [15, 60] {
                let (parent, _) = place.rsplit_once('/').expect("a pointer");
                club.edit_space(|space| {
                    space.pointer_mut(parent).expect("a place")["slot_minutes"] =
                        slot_minutes.into();
                })
                .await;
                assert_eq!(bookable_hours(&club).await, [1, 2], "{level} {place} {slot_minutes}");
            }
        }
    }
}

#[tokio::test]
async fn the_changed_one_of_minutes_and_slots_wins() {
    for level in LEVELS {
        let club = club_with(level, 60, &json!({"longest_minutes": 120})).await;
        for (field, value, longest) in [
            ("longest_slots", json!(3), 3),
            ("longest_minutes", json!(60), 1),
            ("longest_slots", json!(null), 4),
            ("longest_minutes", json!(150), 2),
            ("longest_minutes", json!(null), 4),
        ] {
            club.edit_space(|space| space.pointer_mut(level).expect("a level")[field] = value)
                .await;
            assert_eq!(bookable_hours(&club).await.last(), Some(&longest), "{level} {field}");
        }
    }
}

#[tokio::test]
async fn slots_that_do_not_divide_a_limit_leave_it_stored() {
    let club =
        club_with("/rules", 15, &json!({"shortest_minutes": 75, "longest_minutes": 105})).await;

    club.change("spaces/berlin", json!({"slot_minutes": 60})).await;
    assert_eq!(bookable_hours(&club).await, [1]);

    let back = club.change("spaces/berlin", json!({"slot_minutes": 15})).await;
    assert_eq!([&back["rules"]["shortest_slots"], &back["rules"]["longest_slots"]], [5, 7]);
}

#[tokio::test]
async fn a_zone_keeps_the_count_that_it_has_inherited() {
    let club = club_with(LEVELS[1], 60, &json!({"slot_minutes": 15})).await;
    club.change("spaces/berlin", json!({"rules": {"longest_slots": 8}})).await;
    assert_eq!(bookable_hours(&club).await, [1, 2]);

    club.change("spaces/berlin", json!({"slot_minutes": 30})).await;
    assert_eq!(bookable_hours(&club).await, [1, 2]);
    assert_eq!(shown(&club, "/rules").await["longest_minutes"], 480);
}

#[tokio::test]
async fn a_room_keeps_its_length_in_another_zone() {
    let club = club_with(LEVELS[2], 60, &json!({"longest_slots": 2})).await;
    club.edit_space(|space| {
        let hall = &mut space["halls"][0];
        hall["zones"] = json!([{"name": "Fine", "kind": "quiet", "rules": {"slot_minutes": 15}}]);
        hall["desks"][1]["zone"] = "Fine".into();
        hall["desks"][1].as_object_mut().expect("a room").remove("rules");
    })
    .await;
    assert_eq!(bookable_hours(&club).await, [1, 2]);
}

#[tokio::test]
async fn minutes_out_of_order_are_refused_at_their_field() {
    let club = Club::new(&[]).await;
    for place in ["spaces/berlin".to_owned(), format!("desks/{}", club.room)] {
        for (rules, pointer) in [
            (json!({"longest_minutes": 0}), "/rules/longest_minutes"),
            (json!({"shortest_minutes": 50, "longest_minutes": 40}), "/rules/shortest_minutes"),
        ] {
            let refused = club.admin_patch(&place, &json!({"rules": rules})).await;
            assert_eq!(refused.body["errors"][0]["pointer"], pointer);
        }
    }
}

#[tokio::test]
async fn minutes_become_counts_until_the_upgrade() {
    let club = Club::in_format(11, &["anna"]).await;
    for place in ["spaces/berlin".to_owned(), format!("desks/{}", club.room)] {
        let changed = club.change(&place, json!({"rules": {"longest_minutes": 120}})).await;
        assert_eq!(changed["rules"]["longest_slots"], 2);
    }
    club.edit_space(|space| space["slot_minutes"] = 15.into()).await;
    assert_eq!(bookable_hours(&club).await, [1, 2]);
}

#[tokio::test]
async fn a_running_booking_moves_only_to_a_room_whose_limits_it_meets() {
    for (rules, code) in [
        (json!({"minimum_notice_minutes": 1440}), json!("too_short_notice")),
        (json!({"shortest_minutes": 180}), json!("too_short")),
        (json!({"longest_minutes": 60}), json!("too_long")),
        (json!({"buffer_minutes": 5}), json!(null)),
    ] {
        let club = Club::new(&["anna"]).await;
        let board = json!({"label": "Board", "x": 9, "y": 9, "kind": "room", "rules": rules});
        let space = club
            .edit_space(|space| {
                space["halls"][0]["desks"].as_array_mut().expect("desks").push(board);
            })
            .await;
        let booking = club.book("anna", &club.room, "03-04", (9, 12)).await;
        club.go_to("03-04", 10).await;

        let target = json!({
            "desk": space["halls"][0]["desks"][2]["id"],
            "starts_at": local("03-04", 10), "ends_at": local("03-04", 12),
        });
        let moved =
            club.call("anna", patch(&format!("/api/v1/bookings/{booking}")).json(&target)).await;
        assert_eq!(moved.body["code"], code, "{moved:?}");
        if code.is_null() {
            succeeded(moved);
        }
    }
}

#[tokio::test]
async fn an_export_that_is_given_a_count_can_be_put_twice() {
    let club = Club::new(&[]).await;
    let mut space = club.read("spaces/berlin/export").await;
    space["rules"]["longest_slots"] = 2.into();

    for _ in 0..2 {
        let call = put("/api/v1/admin/spaces/berlin").token(OPERATOR).json(&space);
        assert_eq!(club.app.succeeds(call).await["rules"]["longest_slots"], 2);
    }
}

#[tokio::test]
async fn a_room_keeps_its_length_when_its_zone_with_shorter_slots_is_removed() {
    let club = Club::new(&[]).await;
    let edit = |space: &mut Value| {
        let hall = &mut space["halls"][0];
        hall["zones"] = json!([{"name": "Rooms", "kind": "quiet", "rules": {"slot_minutes": 15}}]);
        hall["desks"][1]["zone"] = "Rooms".into();
        hall["desks"][1]["rules"] = json!({"longest_slots": 8});
    };
    let space = club.edit_space(edit).await;

    let path = format!("spaces/berlin/halls/{}", space["halls"][0]["id"].as_str().expect("an id"));
    let hall = &space["halls"][0];
    let room = &hall["desks"][1];
    let room = json!({"id": room["id"], "label": room["label"], "x": room["x"], "y": room["y"]});
    let without_zone =
        json!({"name": hall["name"], "plan": hall["plan"], "zones": [], "desks": [room]});
    let call = put(&format!("/api/v1/admin/{path}")).token(OPERATOR).json(&without_zone);
    club.app.succeeds(call).await;

    let space = club.read("spaces/berlin/export").await;
    assert_eq!(space["halls"][0]["desks"][1]["rules"]["longest_minutes"], 120);
}
