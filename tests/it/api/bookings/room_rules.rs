//! The limits that a room has of its own.

use serde_json::{Value, json};

use crate::api::{
    club::{Club, local, succeeded},
    fixture::{OPERATOR, Response, get, post},
};

async fn set_rules(club: &Club, rules: Value) -> Response {
    club.admin_patch(&format!("desks/{}", club.room), &json!({"rules": rules})).await
}

/// In how many hours availability offers the room on a date.
async fn free_hours(club: &Club, date: &str) -> usize {
    let path = format!("/api/v1/spaces/berlin/availability?date=2026-{date}&kind=room");
    let free = succeeded(club.call("anna", get(&path)).await);
    free["desks"][0]["free"].as_array().map_or(0, Vec::len)
}

#[tokio::test]
async fn each_limit_binds_the_room_and_not_the_desk() {
    for (rules, hours, code) in [
        (json!({"longest_slots": 2}), (9, 12), "too_long"),
        (json!({"shortest_slots": 2}), (9, 10), "too_short"),
        (json!({"minimum_notice_minutes": 10_000}), (9, 10), "too_short_notice"),
        (json!({"buffer_minutes": 30}), (15, 16), "buffer_required"),
    ] {
        let club = Club::new(&["anna", "ben"]).await;
        for place in [&club.room, &club.desk] {
            club.book("ben", place, "03-04", (14, 15)).await;
        }

        let mut shown = succeeded(set_rules(&club, rules.clone()).await)["rules"].take();
        shown.as_object_mut().expect("rules").retain(|name, _| !name.ends_with("est_minutes"));
        assert_eq!(shown, rules);

        assert_eq!(club.try_book("anna", &club.room, "03-04", hours).await.body["code"], code);
        club.book("anna", &club.desk, "03-04", hours).await;
        succeeded(set_rules(&club, json!({})).await);
        club.book("anna", &club.room, "03-04", hours).await;
    }
}

#[tokio::test]
async fn a_room_has_its_own_deadline_and_check_in() {
    let club = Club::new(&["anna"]).await;
    let check_in = json!({"opens_minutes_before": 5, "release_minutes_after": 10});
    succeeded(
        set_rules(&club, json!({"cancel_notice_minutes": 10_000, "check_in": check_in})).await,
    );

    let booking = succeeded(club.try_book("anna", &club.room, "03-04", (9, 10)).await);

    assert_eq!(booking["check_in"]["closes_at"], "2026-03-04T09:10:00+01:00");
    let id = booking["id"].as_str().expect("an id");
    club.try_move("anna", id, "03-05", (9, 10)).await.is_problem(409, "too_late_to_cancel");
}

#[tokio::test]
async fn availability_follows_a_rooms_notice_and_buffer() {
    let club = Club::new(&["anna", "ben"]).await;
    club.book("ben", &club.room, "03-04", (14, 15)).await;
    club.rules(json!({"minimum_notice_minutes": 10_000})).await;
    assert_eq!(free_hours(&club, "03-04").await, 0);

    succeeded(set_rules(&club, json!({"minimum_notice_minutes": 0, "buffer_minutes": 30})).await);

    assert_eq!(free_hours(&club, "03-04").await, 21);
}

#[tokio::test]
async fn a_room_that_would_refuse_is_no_alternative() {
    let club = Club::new(&["anna", "ben"]).await;
    let space = club
        .edit_space(|space| {
            let desks = space["halls"][0]["desks"].as_array_mut().expect("desks");
            desks.push(json!({"label": "Near", "x": 510, "y": 500, "kind": "room"}));
            let rules = json!({"longest_slots": 1});
            desks.push(
                json!({"label": "Short", "x": 600, "y": 500, "kind": "room", "rules": rules}),
            );
        })
        .await;
    assert!(space.to_string().contains(r#""longest_slots":1"#));
    club.book("ben", &club.room, "03-04", (9, 11)).await;

    let refused = club.try_book("anna", &club.room, "03-04", (9, 11)).await;

    let offered = refused.body["alternatives"].to_string();
    assert!(offered.contains("Near") && !offered.contains("Short"), "{offered}");
}

#[tokio::test]
async fn limits_that_contradict_the_inherited_ones_are_refused() {
    let club = Club::new(&[]).await;
    club.rules(json!({"shortest_slots": 3})).await;

    for rules in [json!({"longest_slots": 2}), json!({"buffer_minutes": 2_000})] {
        assert_eq!(set_rules(&club, rules).await.status, 422);
    }
    succeeded(set_rules(&club, json!({"longest_slots": 2, "shortest_slots": null})).await);
}

#[tokio::test]
async fn a_lifted_limit_outlasts_an_export_and_its_import() {
    let club = Club::new(&["anna"]).await;
    club.rules(json!({"longest_slots": 1})).await;
    succeeded(set_rules(&club, json!({"longest_slots": null})).await);

    club.edit_space(|_| ()).await;
    let export = get("/api/v1/admin/spaces/berlin/export?format=toml").token(OPERATOR);
    let toml = club.app.send(export).await.text;

    assert!(toml.contains("longest_slots = \"unlimited\""), "{toml}");
    club.book("anna", &club.room, "03-04", (9, 12)).await;
}

#[tokio::test]
async fn a_waitlist_for_any_room_judges_each_by_its_own_limits() {
    let club = Club::new(&["anna", "ben"]).await;
    succeeded(set_rules(&club, json!({"longest_slots": 1})).await);
    let other = json!({"label": "S", "x": 600, "y": 500, "kind": "room"});
    let add =
        |space: &mut Value| space["halls"][0]["desks"].as_array_mut().expect("desks").push(other);
    let hall = club.edit_space(add).await["halls"][0].take();
    club.book("ben", hall["desks"][2]["id"].as_str().expect("an id"), "03-04", (9, 11)).await;

    let wait = json!({
        "hall": hall["id"], "kind": "room", "starts_at": local("03-04", 9), "ends_at": local("03-04", 11),
    });

    succeeded(club.call("anna", post("/api/v1/waitlist").json(&wait)).await);
}
