//! The limit of a member's hours on one day.

use serde_json::{Value, json};

use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{Response, post},
};

async fn club_with(hours: u16) -> Club {
    let club = Club::new(&["anna", "ben"]).await;
    club.rules(json!({"hours_per_day": hours})).await;
    club
}

#[track_caller]
fn is_over(response: &Response, max: u16) {
    assert_eq!(
        response.body["quota"],
        json!({"kind": "hours_per_day", "max": max}),
        "{response:?}"
    );
}

fn request(desk: &str, date: &str, (from, to): (i64, i64)) -> Value {
    json!({"desk": desk, "starts_at": local(date, from), "ends_at": local(date, to)})
}

#[tokio::test]
async fn the_hours_of_a_member_a_kind_and_a_date_add_up() {
    let club = club_with(3).await;
    let first = club.book("anna", &club.room, "03-04", (0, 2)).await;
    club.book("anna", &club.room, "03-04", (23, 24)).await;
    is_over(&club.try_book("anna", &club.room, "03-04", (12, 13)).await, 3);

    club.book("ben", &club.room, "03-04", (9, 12)).await;
    club.book("anna", &club.desk, "03-04", (9, 12)).await;
    club.book("anna", &club.room, "03-05", (0, 3)).await;
    club.cancel("anna", &first).await;
    club.book("anna", &club.room, "03-04", (12, 14)).await;
}

#[tokio::test]
async fn a_booking_over_midnight_counts_on_both_dates() {
    let club = club_with(3).await;
    let night = |to| json!({"desk": club.desk, "starts_at": local("03-04", 22), "ends_at": local("03-05", to)});
    is_over(&club.call("anna", post("/api/v1/bookings").json(&night(4))).await, 3);
    succeeded(club.call("anna", post("/api/v1/bookings").json(&night(3))).await);

    is_over(&club.try_book("anna", &club.desk, "03-05", (9, 10)).await, 3);
    club.book("anna", &club.desk, "03-04", (9, 10)).await;
}

#[tokio::test]
async fn a_day_on_which_the_clocks_change_has_its_own_midnights() {
    let club = club_with(1).await;
    for (starts, ends) in [
        ("03-28T23:00:00+01:00", "03-29T00:00:00+01:00"),
        ("03-30T00:00:00+02:00", "03-30T01:00:00+02:00"),
        ("03-29T12:00:00+02:00", "03-29T13:00:00+02:00"),
    ] {
        let body = json!({"desk": club.desk, "starts_at": format!("2026-{starts}"), "ends_at": format!("2026-{ends}")});
        succeeded(club.call("anna", post("/api/v1/bookings").json(&body)).await);
    }
}

#[tokio::test]
async fn a_change_is_refused_only_if_it_adds_hours_to_a_full_day() {
    let club = Club::new(&["anna"]).await;
    let long = club.book("anna", &club.room, "03-04", (9, 13)).await;
    let short = club.book("anna", &club.room, "03-05", (9, 10)).await;
    club.rules(json!({"hours_per_day": 2})).await;

    succeeded(club.try_move("anna", &long, "03-04", (14, 18)).await);
    is_over(&club.try_move("anna", &long, "03-04", (14, 19)).await, 2);
    is_over(&club.try_move("anna", &short, "03-04", (9, 10)).await, 2);
    succeeded(club.try_move("anna", &short, "03-05", (9, 11)).await);

    club.go_to("03-05", 10).await;
    is_over(&club.try_move("anna", &short, "03-05", (9, 12)).await, 2);
}

#[tokio::test]
async fn a_zone_or_a_room_with_its_own_limit_counts_by_itself() {
    for level in ["/halls/0/zones/0", "/halls/0/desks/1"] {
        let club = club_with(1).await;
        let space = club
            .edit_space(|space| {
                let hall = &mut space["halls"][0];
                hall["zones"] = json!([{"name": "Rooms", "kind": "quiet"}]);
                hall["desks"][1]["zone"] = "Rooms".into();
                let other = json!({"label": "S", "x": 9, "y": 9, "kind": "room"});
                hall["desks"].as_array_mut().expect("desks").push(other);
                space.pointer_mut(level).expect("a level")["rules"] = json!({"hours_per_day": 2});
            })
            .await;
        let other = space["halls"][0]["desks"][2]["id"].as_str().expect("an id");

        club.book("anna", &club.room, "03-04", (9, 10)).await;
        club.book("anna", other, "03-04", (10, 11)).await;
        club.book("anna", &club.room, "03-04", (11, 12)).await;
        is_over(&club.try_book("anna", &club.room, "03-04", (12, 13)).await, 2);
        is_over(&club.try_book("anna", other, "03-04", (12, 13)).await, 1);
    }
}

#[tokio::test]
async fn a_series_is_refused_on_a_full_day() {
    let club = club_with(2).await;
    club.book("anna", &club.room, "03-11", (14, 16)).await;

    let mut series = request(&club.room, "03-04", (9, 10));
    series["every"] = "week".into();
    series["until"] = "2026-03-18".into();
    let refused = club.call("anna", post("/api/v1/bookings/series").json(&series)).await;
    let conflicts = refused.body["conflicts"].as_array().expect("conflicts");
    assert_eq!(conflicts.len(), 1);
    assert_eq!(conflicts[0]["quota"]["kind"], "hours_per_day");
}

#[tokio::test]
async fn the_waitlist_gives_no_hours_beyond_the_limit() {
    let club = club_with(2).await;
    let taken = club.book("ben", &club.room, "03-04", (9, 11)).await;
    let wait = request(&club.room, "03-04", (9, 11));
    succeeded(club.call("anna", post("/api/v1/waitlist").json(&wait)).await);
    club.book("anna", &club.room, "03-04", (14, 15)).await;

    club.cancel("ben", &taken).await;
    assert_eq!(club.active("anna").await.len(), 1);
}

#[tokio::test]
async fn staff_can_override_it() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.rules(json!({"hours_per_day": 1})).await;
    let book = |overrides| {
        let body = json!({"user": email("anna"), "override_rules": overrides});
        club.staff_books(&club.room, "03-04", (9, 11), body)
    };
    is_over(&book(false).await, 1);

    let booked = succeeded(book(true).await);
    assert_eq!(booked["rules_overridden"], true);
}

#[tokio::test]
async fn a_client_that_does_not_know_it_keeps_it() {
    let club = club_with(2).await;
    let kept = club.change("spaces/berlin", json!({"rules": {"days_ahead": 9}})).await;
    assert_eq!(kept["rules"]["hours_per_day"], 2);

    let lifted = club.change("spaces/berlin", json!({"rules": {"hours_per_day": null}})).await;
    assert_eq!(lifted["rules"]["hours_per_day"], Value::Null);
}

#[tokio::test]
async fn a_zone_and_a_room_keep_it_until_it_is_set_to_0() {
    for level in ["/halls/0/zones/0", "/halls/0/desks/1"] {
        let club = club_with(5).await;
        for (rules, wanted) in [
            (json!({"hours_per_day": 2}), json!(2)),
            (json!({"buffer_minutes": 0}), json!(2)),
            (json!({"buffer_minutes": 0, "hours_per_day": 0}), Value::Null),
        ] {
            let edit = |space: &mut Value| {
                space["halls"][0]["zones"] = json!([{"name": "Rooms", "kind": "quiet"}]);
                space.pointer_mut(level).expect("a level")["rules"] = rules;
            };
            let space = club.edit_space(edit).await;
            assert_eq!(space.pointer(level).expect("a level")["rules"]["hours_per_day"], wanted);
        }
    }
}

/// A club with two hours a day in its rooms, and the id of a second room that lifts its own limit.
async fn club_with_two_rooms() -> (Club, String) {
    let club = Club::with_front_desk(&["anna", "ben"]).await;
    let space = club
        .edit_space(|space| {
            space["rules"]["room_hours_per_day"] = 2.into();
            let rules = json!({"hours_per_day": null});
            let other = json!({"label": "S", "x": 9, "y": 9, "kind": "room", "rules": rules});
            space["halls"][0]["desks"].as_array_mut().expect("desks").push(other);
        })
        .await;
    (club, space["halls"][0]["desks"][2]["id"].as_str().expect("an id").to_owned())
}

#[track_caller]
fn is_over_in_rooms(response: &Response) {
    let quota = json!({"kind": "room_hours_per_day", "max": 2});
    assert_eq!(response.body["quota"], quota, "{response:?}");
}

#[tokio::test]
async fn all_rooms_share_their_limit_and_desks_do_not_count() {
    let (club, other) = club_with_two_rooms().await;
    club.book("anna", &club.desk, "03-04", (8, 18)).await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;
    let second = club.book("anna", &other, "03-04", (10, 11)).await;
    let later = club.book("anna", &other, "03-05", (10, 12)).await;

    is_over_in_rooms(&club.try_book("anna", &club.room, "03-04", (12, 13)).await);
    is_over_in_rooms(&club.try_move("anna", &second, "03-04", (10, 12)).await);
    is_over_in_rooms(&club.try_move("anna", &later, "03-04", (14, 15)).await);
    succeeded(club.try_move("anna", &second, "03-04", (15, 16)).await);

    let book = |overrides| {
        let body = json!({"user": email("anna"), "override_rules": overrides});
        club.staff_books(&other, "03-04", (17, 18), body)
    };
    is_over_in_rooms(&book(false).await);
    assert_eq!(succeeded(book(true).await)["rules_overridden"], true);
}

#[tokio::test]
async fn a_series_and_the_waitlist_keep_to_the_limit_of_all_rooms() {
    let (club, other) = club_with_two_rooms().await;
    let taken = club.book("ben", &club.room, "03-11", (9, 11)).await;
    let wait = request(&club.room, "03-11", (9, 11));
    succeeded(club.call("anna", post("/api/v1/waitlist").json(&wait)).await);
    club.book("anna", &other, "03-11", (14, 16)).await;
    club.cancel("ben", &taken).await;
    assert_eq!(club.active("anna").await.len(), 1);

    let mut series = request(&club.room, "03-04", (12, 13));
    series["every"] = "week".into();
    series["until"] = "2026-03-18".into();
    let refused = club.call("anna", post("/api/v1/bookings/series").json(&series)).await;
    let conflicts = refused.body["conflicts"].as_array().expect("conflicts");
    assert_eq!(conflicts.len(), 1);
    assert_eq!(conflicts[0]["quota"]["kind"], "room_hours_per_day");
}

#[tokio::test]
async fn the_limit_of_all_rooms_needs_format_13_and_stays_if_it_is_left_out() {
    let club = Club::in_format(12, &[]).await;
    let rules = |rules: Value| json!({"rules": rules});
    let two_hours = rules(json!({"room_hours_per_day": 2}));
    club.admin_patch("spaces/berlin", &two_hours).await.is_problem(409, "upgrade_pending");

    club.app.replica.set_format(13);
    club.change("spaces/berlin", two_hours).await;
    let kept = club.change("spaces/berlin", rules(json!({"days_ahead": 9}))).await;
    assert_eq!(kept["rules"]["room_hours_per_day"], 2);
    let lifted = club.change("spaces/berlin", rules(json!({"room_hours_per_day": null}))).await;
    assert_eq!(lifted["rules"]["room_hours_per_day"], Value::Null);
}
