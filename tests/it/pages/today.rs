//! Tests of Today, the front desk's screen.

use serde_json::json;

use super::browser::Browser;
use crate::api::fixture::{Fixture, OPERATOR, Response, nevsky, patch, post, put};

const TODAY: &str = "/admin/today";

/// A new member's booking of an hour today.
async fn expect(app: &Fixture, (email, name): (&str, &str), desk: &str, hour: u8) -> String {
    let token = app.member(email).await;
    app.send(patch("/api/v1/me").token(&token).json(&json!({"display_name": name}))).await;
    let body = json!({"desk": desk, "starts_at": format!("2026-03-02T{hour}:00:00+03:00")});
    let booked = app.send(post("/api/v1/bookings").token(&token).json(&body)).await;
    booked.body["id"].as_str().expect("a booking").to_owned()
}

async fn front_desk(app: &Fixture) -> Browser<'_> {
    app.front_desk("desk@example.com", "nevsky").await;
    Browser::signed_in_as(app, "desk@example.com").await
}

fn list<'a>(page: &'a Response, name: &str) -> &'a str {
    let start = format!("<section id=\"today-{name}\"");
    let rest = page.text.split_once(&start).map_or("", |(_, rest)| rest);
    rest.split("</section>").next().unwrap_or("")
}

#[tokio::test]
async fn today_tells_who_is_expected_who_has_come_and_who_has_not() {
    let app = Fixture::with_space().await;
    let rules =
        json!({"rules": {"check_in": {"opens_minutes_before": 5, "release_minutes_after": 5}}});
    app.send(patch("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&rules)).await;
    let desks = app.desks().await;
    let anna = expect(&app, ("anna@example.com", "Anna Müller"), &desks[0], 10).await;
    expect(&app, ("boris@example.com", "Борис"), &desks[1], 10).await;
    expect(&app, ("vera@other.example", "Vera"), &desks[2], 12).await;
    let mut desk = front_desk(&app).await;
    assert_eq!(desk.open("/").await.header("location"), TODAY);
    let page = desk.open(TODAY).await;
    desk.submit(&page.form(&format!("/admin/bookings/{anna}/arrival"))).await;

    app.clock.advance_ms(35 * 60_000);
    app.service.fire_due_timers().await;
    let mut desk = Browser::signed_in_as(&app, "desk@example.com").await;
    let page = desk.open(TODAY).await;
    for (name, person) in [("arrived", "Anna"), ("no-show", "Борис"), ("expected", "Vera")] {
        assert!(list(&page, name).contains(person), "{name}: {}", page.text);
    }
    assert!(page.text.contains(">Anna M.</text>"), "{}", page.text);
    for (search, found) in [("MULL", "Anna"), ("%D0%B1%D0%BE%D1%80", "Борис"), ("%40other", "Vera")]
    {
        let page = desk.open(&format!("{TODAY}?q={search}")).await.text;
        for person in ["Anna", "Борис", "Vera"] {
            assert_eq!(page.contains(person), person == found, "{search}: {page}");
        }
    }
}

#[tokio::test]
async fn a_walk_in_is_seated_with_a_name() {
    let app = Fixture::with_space().await;
    let mut desk = front_desk(&app).await;
    let page = desk.open(TODAY).await;
    let first = page.text.split("name=\"place\"><option value=\"").nth(1);
    let first = first.and_then(|rest| rest.split('"').next()).expect("a free desk");
    let form = page.form_with(TODAY, "host").fill("place", first);
    assert_eq!(desk.submit(&form).await.status, 422);
    let seated = desk.submit(&form.fill("guest/name", "Gleb")).await;
    let page = desk.follow(&seated).await;
    assert!(list(&page, "arrived").contains("Gleb"), "{}", page.text);
    assert!(!page.text.contains(first), "the desk is offered no more");
}

#[tokio::test]
async fn cancelling_asks_first_and_the_member_sees_the_reason() {
    let app = Fixture::with_space().await;
    let id = expect(&app, ("anna@example.com", "Anna"), &app.desks().await[0], 12).await;
    let mut desk = front_desk(&app).await;
    let action = format!("/admin/bookings/{id}/cancel");
    let link = desk.open(TODAY).await.links(&action).remove(0);
    let form = desk.open(&link).await.form(&action);
    let cancelled = desk.submit(&form.fill("reason", "Water <leak>")).await;
    assert!(cancelled.header("location").starts_with("/admin/today?space=nevsky&done="));
    let mut anna = Browser::signed_in_as(&app, "anna@example.com").await;
    assert!(anna.open(&format!("/bookings/{id}")).await.text.contains("Water &lt;leak&gt;"));
}

#[tokio::test]
async fn a_front_desk_sees_nobody_of_another_space() {
    let app = Fixture::with_space().await;
    let id = expect(&app, ("anna@example.com", "Anna"), &app.desks().await[0], 12).await;
    let mut moika = nevsky();
    moika["slug"] = "moika".into();
    app.send(put("/api/v1/admin/spaces/moika").token(OPERATOR).json(&moika)).await;
    app.front_desk("desk@example.com", "moika").await;
    let mut desk = Browser::signed_in_as(&app, "desk@example.com").await;
    assert!(!desk.open("/admin/today?space=nevsky").await.text.contains("Anna"));
    for path in ["/admin/today/day.json?space=nevsky", &format!("/admin/bookings/{id}/cancel")] {
        assert_eq!(desk.open(path).await.status, 404, "{path}");
    }
}
