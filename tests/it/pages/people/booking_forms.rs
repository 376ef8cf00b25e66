//! The forms that book for others book what they show, and staff can undo what they did.

use serde_json::{Value, json};

use super::{id_of, notice, office};
use crate::{
    api::fixture::{Fixture, OPERATOR, get, patch, post},
    pages::browser::Browser,
};

const BOOK: &str = "/admin/spaces/nevsky/book";

/// A day of March 2026 and a time, such as `02T10:00`, in the space. The clock starts on the 2nd.
fn at(day_and_time: &str) -> String {
    format!("2026-03-{day_and_time}:00+03:00")
}

async fn newest(app: &Fixture) -> Value {
    app.succeeds(get("/api/v1/admin/bookings").token(OPERATOR)).await["items"][0].clone()
}

#[tokio::test]
async fn a_date_that_is_changed_and_not_applied_is_the_one_that_is_booked() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    let desks = app.desks().await;
    for (path, who, desk) in
        [(BOOK, "user", &desks[0]), ("/spaces/nevsky/guest", "guest/name", &desks[1])]
    {
        let form = admin.open(path).await.form(path).fill(who, "tom fis").fill("desk", desk);
        let form = form
            .fill("starts_at", &at("02T12:00"))
            .fill("ends_at", &at("02T14:00"))
            .fill("date", "2026-03-04");
        let before = newest(&app).await;
        let browsed = admin.submit(&form.clone().fill("day", "2026-03-05")).await;
        assert_eq!(browsed.form(path).value("date"), "2026-03-05");
        assert_eq!(newest(&app).await, before, "a day's button books nothing");

        assert_eq!(admin.submit(&form).await.status, 303);
        let booked = newest(&app).await;
        assert_eq!(
            (&booked["starts_at"], &booked["ends_at"]),
            (&json!(at("04T12:00")), &json!(at("04T14:00")))
        );
    }
}

#[tokio::test]
async fn a_name_that_fits_several_people_books_for_nobody() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    let form = admin
        .open(BOOK)
        .await
        .form(BOOK)
        .fill("user", "Fischer")
        .fill("desk", &app.desks().await[0]);
    let refused = admin.submit(&form.fill("starts_at", &at("02T12:00"))).await;
    assert!(refused.text.contains("Several people match"), "{}", refused.text);
    assert!(newest(&app).await.is_null());
}

#[tokio::test]
async fn a_walk_in_has_the_named_host_or_none_and_can_be_undone_for_a_while() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    let desks = app.desks().await;
    app.clock.advance_ms(45 * 60_000);
    let mut seat = async |desk: &str, host: &str| {
        let form = admin
            .open("/admin/today")
            .await
            .form_with("/admin/today", "host")
            .fill("guest/name", "Walter")
            .fill("host", host);
        let seated = admin
            .submit(&form.fill("place", &format!("{desk} {} {}", at("02T10:00"), at("02T12:00"))))
            .await;
        let page = admin.follow(&seated).await;
        let booking = newest(&app).await;
        assert!(notice(&page).contains("Walter is seated at A-"), "{}", page.text);
        (
            page.form(&format!("/admin/bookings/{}/undo", booking["id"].as_str().expect("an id"))),
            booking,
        )
    };
    let (late_undo, hosted) = seat(&desks[0], "Kate").await;
    assert_eq!(hosted["user"], id_of(&app, "kate").await);
    let (undo, alone) = seat(&desks[1], "").await;
    assert_eq!(alone["anonymous"], true, "{alone}");
    assert!(!admin.open("/bookings").await.text.contains("Walter"));

    let file = get("/api/v1/admin/exports/bookings?space=nevsky").token(OPERATOR);
    let file = app.send(file).await.text;
    let other = Fixture::with_space().await;
    office(&other).await;
    for (app, outcome) in [(&app, "unchanged"), (&other, "created")] {
        let report =
            crate::api::imports::send(app, OPERATOR, "bookings?space=nevsky", file.as_bytes())
                .await;
        assert_eq!(report.body[outcome], 2, "{report:?}");
    }
    assert_eq!(newest(&other).await["anonymous"], true);

    assert_eq!(admin.submit(&undo).await.status, 303);
    assert_eq!(newest(&app).await["status"], "cancelled");
    app.clock.advance_ms(16 * 60_000);
    assert_eq!(admin.submit(&late_undo).await.status, 409);
}

#[tokio::test]
async fn a_check_in_that_is_undone_is_awaited_again() {
    let app = Fixture::with_space().await;
    let rules =
        json!({"rules": {"check_in": {"opens_minutes_before": 5, "release_minutes_after": 5}}});
    app.succeeds(patch("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&rules)).await;
    let mut admin = office(&app).await;
    let anna = app.member("anna@example.com").await;
    let wanted = json!({"desk": app.desks().await[0], "starts_at": at("02T10:00")});
    let booked = app.succeeds(post("/api/v1/bookings").token(&anna).json(&wanted)).await;
    let path = format!("/admin/bookings/{}", booked["id"].as_str().expect("an id"));
    let form = admin.open("/admin/today?q=anna").await.form(&format!("{path}/arrival"));
    let arrived = admin.submit(&form).await;
    assert!(arrived.header("location").contains("q=anna"));
    let page = admin.follow(&arrived).await;
    assert!(notice(&page).contains("anna@example.com checked in at A-"), "{}", page.text);
    admin.submit(&page.form(&format!("{path}/undo"))).await;
    assert!(newest(&app).await["checked_in_at"].is_null());
    app.clock.advance_ms(35 * 60_000);
    app.service.fire_due_timers().await;
    let ended = admin.open("/admin/today?tab=ended").await;
    assert!(ended.text.contains("<section id=\"today-no-show\""));
}

#[tokio::test]
async fn any_free_desk_is_booked_once_and_fits_the_allowance() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    app.give_plan("anna@example.com", &json!({"name": "Small", "hours_per_month": 2})).await;
    let form = anna
        .open("/spaces/nevsky?date=2026-03-04&from=10:00")
        .await
        .form("/spaces/nevsky/any-desk");
    let first = anna.submit(&form).await;
    let again = anna.submit(&form).await;
    assert!(first.header("location").starts_with("/bookings/"), "{first:?}");
    assert_eq!(first.header("location"), again.header("location"));
    let booked = newest(&app).await;
    assert_eq!(
        (&booked["starts_at"], &booked["ends_at"]),
        (&json!(at("04T10:00")), &json!(at("04T12:00")))
    );
}

#[tokio::test]
async fn a_zones_rules_are_set_in_hours_and_stated_in_sentences() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    let links =
        admin.open("/admin/spaces/nevsky?tab=rules").await.links("/admin/spaces/nevsky/halls/");
    let path = links.iter().find(|link| link.contains("/zones/")).expect("a zone");
    let form = admin.open(path).await.form(path).fill("rules/book_running_slot", "");
    let saved = admin.submit(&form.fill("rules/longest_slots", "3")).await;
    let page = admin.follow(&saved).await.text;
    assert!(
        page.contains("A booking is at most 3") && page.contains("value=\"3\" selected"),
        "{page}"
    );
}
