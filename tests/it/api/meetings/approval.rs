//! Approval by staff, and the questions that a booking answers.

use serde_json::{Value, json};

use super::path;
use crate::api::{
    club::{Club, local, succeeded},
    fixture::{OPERATOR, get, patch, post},
};

async fn club() -> Club {
    let club = Club::new(&["anna", "boris"]).await;
    club.app.front_desk("desk@example.com", "berlin").await;
    club.rules(json!({"approval": true})).await;
    club
}

#[tokio::test]
async fn a_request_holds_its_time_until_staff_decide() {
    let club = club().await;
    let request = club.meeting("anna", ("03-03", 9, 11), json!({})).await;
    assert_eq!((&request["status"], &request["approval"]), (&json!("active"), &json!("pending")));
    club.try_book("boris", &club.room, "03-03", (10, 11)).await.is_problem(409, "slot_taken");
    club.call("anna", post(&path(&request, "/approve"))).await.is_problem(403, "forbidden");
    assert_eq!(club.read("bookings?approval=pending").await["items"][0]["id"], request["id"]);

    let decline = post(&path(&request, "/decline")).json(&json!({"reason": "Painting"}));
    let declined = succeeded(club.call("desk", decline).await);
    assert_eq!(
        (&declined["status"], &declined["approval"]),
        (&json!("cancelled"), &json!("declined"))
    );
    club.call("desk", post(&path(&request, "/approve"))).await.is_problem(409, "not_pending");

    let request = club.meeting("boris", ("03-03", 9, 11), json!({})).await;
    let mut emails = club.emails().await;
    for _ in 0..2 {
        assert_eq!(
            succeeded(club.call("desk", post(&path(&request, "/approve"))).await)["approval"],
            "approved"
        );
    }
    assert_eq!(club.read("bookings?approval=pending").await["items"], json!([]));
    assert_eq!(club.meeting("desk", ("03-04", 9, 11), json!({})).await["approval"], Value::Null);

    emails.extend(club.emails().await);
    let to = |name: &str, text: &str| {
        emails.iter().filter(|it| it.to.starts_with(name) && it.text.contains(text)).count()
    };
    assert_eq!((to("anna", "Painting"), to("boris", "was approved")), (1, 1), "{emails:#?}");
}

#[tokio::test]
async fn staff_approve_only_what_they_have_seen() {
    let club = club().await;
    let request = club.meeting("anna", ("03-03", 9, 11), json!({})).await;
    let id = request["id"].as_str().expect("an id");
    succeeded(club.try_move("anna", id, "03-03", (9, 18)).await);
    let seen = post(&path(&request, "/approve"))
        .header("if-match", &format!("\"{}\"", request["version"]));
    club.call("desk", seen).await.is_problem(412, "version_mismatch");
    succeeded(club.call("desk", post(&path(&request, "/approve"))).await);

    for (hours, approval) in [
        ((10, 12), "approved"),
        ((10, 13), "pending"),
        ((10, 12), "approved"),
        ((11, 13), "pending"),
    ] {
        assert_eq!(
            succeeded(club.try_move("anna", id, "03-03", hours).await)["approval"],
            approval,
            "{hours:?}"
        );
    }
    succeeded(club.call("desk", post(&path(&request, "/decline"))).await);
    club.go_to("03-03", 11).await;
    club.try_move("anna", id, "03-03", (10, 13)).await.is_problem(409, "approval_required");
}

#[tokio::test]
async fn a_request_expires_at_its_start_even_if_its_timer_is_late() {
    let club = club().await;
    let request = club.meeting("anna", ("03-03", 9, 11), json!({})).await;
    let start: jiff::Timestamp = local("03-03", 9).parse().expect("a time");
    club.app.clock.set_ms(start.as_millisecond().unsigned_abs());
    club.call("desk", post(&path(&request, "/approve"))).await.is_problem(409, "not_pending");
    club.go_to("03-03", 10).await;
    let expired = succeeded(club.call("anna", get(&path(&request, ""))).await);
    assert_eq!(
        (&expired["status"], &expired["approval"]),
        (&json!("cancelled"), &json!("declined"))
    );
}

#[tokio::test]
async fn a_series_and_a_promotion_from_the_waitlist_are_pending_too() {
    let club = club().await;
    let daily = json!({"desk": club.room, "starts_at": local("03-03", 9), "every": "day", "until": "2026-03-04"});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&daily)).await);
    let wish = json!({"desk": club.room, "starts_at": local("03-03", 9), "hold": true});
    succeeded(club.call("boris", post("/api/v1/waitlist").json(&wish)).await);
    let withdrawn =
        succeeded(club.call("anna", post(&path(&series["bookings"][0], "/cancel"))).await);
    assert_eq!(withdrawn["approval"], Value::Null);
    // A hold would have expired by then.
    for _ in 0..20 {
        club.app.clock.advance_ms(60_000);
        club.fire_all_timers().await;
    }
    let pending = club.read("bookings?approval=pending").await;
    assert_eq!(pending["items"].as_array().expect("items").len(), 2, "{pending}");
}

#[tokio::test]
async fn a_client_that_does_not_know_the_rules_of_meetings_keeps_them() {
    let club = club().await;
    let mut space = club.read("spaces/berlin/export").await;
    space["rules"] = json!({"days_ahead": 30});
    let replace = crate::api::fixture::put("/api/v1/admin/spaces/berlin").token(OPERATOR);
    assert_eq!(club.app.succeeds(replace.json(&space)).await["rules"]["approval"], true);
}

#[tokio::test]
async fn answers_are_checked_shown_to_staff_exported_and_erased() {
    let club = Club::new(&["anna"]).await;
    let questions = json!([
        {"key": "purpose", "label": "Purpose", "type": "text", "required": true},
        {"key": "lunches", "label": "Lunches", "type": "number"},
        {"key": "seating", "label": "Seating", "type": "choice", "options": ["Rows", "Circle"]},
    ]);
    club.rules(json!({"questions": questions})).await;
    for (answers, key) in [
        (json!({}), "purpose"),
        (json!({"purpose": " "}), "purpose"),
        (json!({"purpose": "x", "lunches": "some"}), "lunches"),
        (json!({"purpose": "x", "seating": "Heap"}), "seating"),
        (json!({"purpose": "x", "wine": true}), ""),
    ] {
        let refused = club.try_meeting("anna", ("03-03", 9, 10), json!({"answers": answers})).await;
        assert_eq!(
            refused.body["errors"][0]["pointer"],
            format!("/answers/{key}").trim_end_matches('/'),
            "{refused:?}"
        );
    }
    let answers = json!({"purpose": "=Zyzzyva", "lunches": 4, "seating": "Rows"});
    let booking = club.meeting("anna", ("03-03", 9, 10), json!({"answers": answers})).await;
    let later = patch(&path(&booking, "")).json(&json!({"starts_at": local("03-03", 12)}));
    assert_eq!(succeeded(club.call("anna", later).await)["answers"], answers);
    assert_eq!(club.read("bookings").await["items"][0]["answers"], answers);
    let file = club.app.send(get("/api/v1/admin/exports/bookings").token(OPERATOR)).await.text;
    assert!(file.contains("Purpose: =Zyzzyva"), "{file}");
    assert!(club.call("anna", get("/api/v1/me/export")).await.text.contains("Zyzzyva"));

    assert!(club.stores("Zyzzyva"));
    club.erase("anna").await;
    assert!(!club.stores("Zyzzyva"));
}

#[tokio::test]
async fn the_queue_approves_a_series_as_it_has_shown_it() {
    let club = club().await;
    let daily = json!({"desk": club.room, "starts_at": local("03-03", 9), "every": "day", "until": "2026-03-05"});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&daily)).await);
    let mut desk =
        crate::pages::browser::Browser::signed_in_as(&club.app, "desk@example.com").await;
    let form = desk.open("/admin/requests").await.forms("/admin/requests").remove(0);
    let changed = &series["bookings"][1]["id"];
    succeeded(club.try_move("anna", changed.as_str().expect("an id"), "03-04", (9, 18)).await);
    let response = desk.submit(&form).await;
    assert!(desk.follow(&response).await.text.contains("Requests approved: 2"));
    assert_eq!(&club.read("bookings?approval=pending").await["items"][0]["id"], changed);
}

#[tokio::test]
async fn staff_cannot_move_a_request_to_where_it_would_expire_at_once() {
    let club = club().await;
    let id = club.book("anna", &club.room, "03-03", (11, 12)).await;
    club.go_to("03-03", 10).await;
    club.try_move("desk", &id, "03-03", (10, 11)).await.is_problem(409, "approval_pending");
    succeeded(club.call("desk", post(&format!("/api/v1/bookings/{id}/approve"))).await);
    succeeded(club.try_move("desk", &id, "03-03", (10, 11)).await);
}

#[tokio::test]
async fn a_move_answers_the_questions_of_its_new_desk() {
    let club = Club::new(&["anna"]).await;
    let id = club.book("anna", &club.desk, "03-03", (9, 10)).await;
    let mut space = crate::api::fixture::nevsky();
    space["rules"] = json!({"questions": [{"key": "purpose", "label": "Purpose", "type": "text", "required": true}]});
    let space = club
        .app
        .succeeds(
            crate::api::fixture::put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&space),
        )
        .await;
    let desk = space["halls"][0]["desks"][0]["id"].as_str().expect("an id");
    let uri = format!("/api/v1/bookings/{id}");
    let refused = club.call("anna", patch(&uri).json(&json!({"desk": desk}))).await;
    assert_eq!(refused.body["errors"][0]["pointer"], "/answers/purpose");

    let mut anna =
        crate::pages::browser::Browser::signed_in_as(&club.app, "anna@example.com").await;
    let from = local("03-03", 9);
    let to = local("03-03", 10);
    let page = anna
        .open(&format!("/spaces/nevsky/book?desk={desk}&starts_at={from}&ends_at={to}&moving={id}"))
        .await;
    let action = format!("/bookings/{id}/move");
    let asked = anna.submit(&page.form(&action)).await;
    anna.submit(&asked.form(&action).fill("answers/purpose", "Exam")).await;
    let moved = succeeded(club.call("anna", get(&uri)).await);
    assert_eq!([&moved["desk"], &moved["answers"]["purpose"]], [desk, "Exam"]);
}
