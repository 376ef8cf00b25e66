//! Tests of assigned desks: who can book them, releases, and what others learn.

use serde_json::{Value, json};

use super::{active_bookings, id, is_bad_field};
use crate::api::fixture::{
    Call, Fixture, OPERATOR, TOMORROW, at, booking, delete, get, nevsky, patch, post, put,
};

/// Anna owns the desk.
struct Office {
    app: Fixture,
    desk: String,
    anna: String,
    boris: String,
}

impl Office {
    async fn new() -> Self {
        let app = Fixture::with_space().await;
        let office = Self {
            desk: app.desks().await.remove(0),
            anna: app.member("anna@example.com").await,
            boris: app.member("boris@example.com").await,
            app,
        };
        assert!(office.is_offered().await);
        let assign = office.assign(&json!("Anna@example.com"));
        office.app.succeeds(assign).await;
        office
    }

    fn assign(&self, owner: &Value) -> Call {
        let call = patch(&format!("/api/v1/admin/desks/{}", self.desk));
        call.token(OPERATOR).json(&json!({"assigned_to": owner}))
    }

    fn change(&self, token: &str, action: &str, from: &str, until: &str) -> Call {
        let call = post(&format!("/api/v1/desks/{}/{action}", self.desk));
        call.token(token).json(&json!({"from": from, "until": until}))
    }

    async fn is_offered(&self) -> bool {
        let uri = format!("/api/v1/spaces/nevsky/availability?date={TOMORROW}");
        self.app.send(get(&uri)).await.text.contains(&self.desk)
    }

    async fn boris_waits(&self) {
        let mut wish = booking(&self.desk, "12:00", "13:00");
        wish["space"] = json!("nevsky");
        let join = post("/api/v1/waitlist").token(&self.boris);
        self.app.succeeds(join.json(&wish)).await;
    }
}

#[tokio::test]
async fn only_the_owner_books_an_assigned_desk_and_nobody_else_learns_who_that_is() {
    let office = Office::new().await;
    let Office { app, desk, anna, boris } = &office;
    // A client that knows nothing of assignments moves the desk.
    let mut document = nevsky();
    document["halls"][0]["desks"][0]["x"] = json!(41);
    let replace = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    app.succeeds(replace.json(&document)).await;

    let refused = app.book(boris, desk, "10:00", "11:00").await;
    refused.is_problem(409, "desk_assigned");
    assert_eq!(refused.body["alternatives"][0]["label"], "A-2");
    assert!(!office.is_offered().await);
    assert_eq!(app.book(anna, desk, "10:00", "11:00").await.status, 201);

    let owner = app.succeeds(get("/api/v1/me").token(anna)).await;
    let space = app.send(get("/api/v1/spaces/nevsky").token(boris)).await;
    assert!(space.text.contains(desk));
    assert!(!space.text.contains(id(&owner)) && !refused.text.contains(id(&owner)));
    let shown = get(&format!("/api/v1/admin/desks/{desk}")).token(OPERATOR);
    assert_eq!(app.succeeds(shown).await["assigned_to"], owner["id"]);
}

#[tokio::test]
async fn a_release_feeds_the_waitlist_and_booked_days_cannot_be_taken_back() {
    let office = Office::new().await;
    let Office { app, anna, boris, .. } = &office;
    office.boris_waits().await;
    app.succeeds(office.change(anna, "release", "2026-03-04", "2026-03-05")).await;
    assert_eq!(active_bookings(app, boris).await, 0);
    let released = app.succeeds(office.change(anna, "release", TOMORROW, TOMORROW)).await;
    let days = |from: u8, until: u8| json!({"from": format!("2026-03-0{from}T00:00:00+03:00"), "until": format!("2026-03-0{until}T00:00:00+03:00")});
    assert_eq!(released["releases"], json!([days(3, 6)]));
    assert_eq!(active_bookings(app, boris).await, 1);
    assert!(office.is_offered().await);

    let all = office.change(anna, "take-back", TOMORROW, "9999-01-01");
    app.send(all).await.is_problem(409, "slot_taken");
    app.succeeds(office.change(anna, "take-back", "2026-03-04", "2026-03-04")).await;
    let mine = app.succeeds(get("/api/v1/me/desks").token(anna)).await;
    assert_eq!(mine["items"][0]["releases"], json!([days(3, 4), days(5, 6)]));
    let audit = get("/api/v1/admin/audit?kind=desk_taken_back").token(OPERATOR);
    assert_eq!(app.succeeds(audit).await["items"][0]["what"]["desk"], office.desk);
}

#[tokio::test]
async fn a_booking_must_lie_wholly_within_a_release() {
    let office = Office::new().await;
    let Office { app, desk, anna, boris } = &office;
    app.succeeds(office.change(anna, "release", &at("12:00"), &at("14:00"))).await;
    for (from, to) in [("11:00", "13:00"), ("13:00", "15:00")] {
        app.book(boris, desk, from, to).await.is_problem(409, "desk_assigned");
    }
    assert_eq!(app.book(boris, desk, "12:00", "14:00").await.status, 201);
}

#[tokio::test]
async fn only_the_owner_and_staff_release_a_desk_and_bad_times_are_refused() {
    let office = Office::new().await;
    let Office { app, anna, boris, .. } = &office;
    let staff = app.front_desk("desk@example.com", "nevsky").await;
    for action in ["release", "take-back"] {
        let by = |token| office.change(token, action, TOMORROW, TOMORROW);
        app.send(by(boris)).await.is_problem(403, "forbidden");
        app.succeeds(by(&staff)).await;
        let during = |from, until| office.change(anna, action, from, until);
        is_bad_field(&app.send(during("03.03.2026", TOMORROW)).await, "/from");
        is_bad_field(&app.send(during("2026-03-04", TOMORROW)).await, "/until");
        let past = app.send(during("2026-03-01", "2026-03-01")).await;
        past.is_problem(422, "in_the_past");
    }
    let unknown = office.assign(&json!("nobody@example.com"));
    is_bad_field(&app.send(unknown).await, "/assigned_to");
    app.succeeds(office.assign(&Value::Null)).await;
    let release = office.change(&staff, "release", TOMORROW, TOMORROW);
    app.send(release).await.is_problem(409, "desk_not_assigned");
}

#[tokio::test]
async fn erasing_the_owner_frees_the_desk() {
    let office = Office::new().await;
    let Office { app, anna, boris, .. } = &office;
    office.boris_waits().await;
    let export = app.succeeds(get("/api/v1/me/export").token(anna)).await;
    assert_eq!(export["desks"][0]["label"], "A-1");
    app.succeeds(delete("/api/v1/me").token(anna)).await;
    assert_eq!(active_bookings(app, boris).await, 1);
    assert!(office.is_offered().await);
}

#[tokio::test]
async fn a_removed_desk_leaves_its_owner() {
    for was_booked in [false, true] {
        let Office { app, desk, anna, .. } = Office::new().await;
        if was_booked {
            let booked = app.book(&anna, &desk, "10:00", "11:00").await.body;
            let cancel = format!("/api/v1/bookings/{}/cancel", id(&booked));
            app.succeeds(post(&cancel).token(&anna)).await;
        }
        let remove = delete(&format!("/api/v1/admin/desks/{desk}"));
        app.succeeds(remove.token(OPERATOR)).await;
        let mine = app.succeeds(get("/api/v1/me/desks").token(&anna)).await;
        assert_eq!(mine["items"], json!([]));
        app.succeeds(delete("/api/v1/me").token(&anna)).await;
    }
}
