//! What somebody who has left, or is paused, can still book and see.

use serde_json::{Value, json};

use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::{Response, get, patch, post};
use crate::pages::browser::Browser;

/// Boris is shown to colleagues, and has the desk on 10 March. It is 2 March.
async fn club(visibility: &str) -> Club {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.edit_space(|space| {
        space["visibility"] = visibility.into();
        space["rules"]["guests_per_member"] = 2.into();
    })
    .await;

    let profile = json!({"display_name": "Boris Shown", "show_on_plan": true});
    succeeded(club.call("boris", patch("/api/v1/me").json(&profile)).await);
    club.book("boris", &club.desk, "03-10", (9, 12)).await;
    club
}

async fn let_anna_leave(club: &Club) {
    succeeded(club.end("anna", "03-04", false).await);
    club.go_to("03-05", 8).await;
}

async fn pause_anna(club: &Club) {
    let path = format!("users/{}/membership/pause", email("anna"));
    succeeded(club.admin_post(&path, &json!({"from": "2026-03-05", "until": "2026-03-15"})).await);
    club.go_to("03-05", 8).await;
}

async fn seat_boris(club: &Club, organiser: &str, date: &str) -> Response {
    let seats = [json!({"desk": club.desk, "email": email("boris")})];
    let body = json!({"starts_at": local(date, 9), "ends_at": local(date, 12), "seats": seats});
    club.call(organiser, post("/api/v1/bookings/group").json(&body)).await
}

async fn expect_visitor(club: &Club, date: &str) -> Response {
    let body = json!({"name": "Vera", "expected_at": local(date, 10)});
    club.call("anna", post("/api/v1/spaces/berlin/visitors").json(&body)).await
}

/// Anna asks for the room on 11 March, with more fields.
async fn ask_for_room(club: &Club, path: &str, mut body: Value) -> Response {
    body["desk"] = club.room.clone().into();
    body["starts_at"] = local("03-11", 9).into();
    body["ends_at"] = local("03-11", 10).into();
    club.call("anna", post(&format!("/api/v1/{path}")).json(&body)).await
}

async fn assert_books_nothing(club: &Club) {
    seat_boris(club, "anna", "03-11").await.is_problem(409, "not_in_plan");

    for (path, body) in [
        ("bookings", json!({})),
        ("bookings", json!({"guest": {"name": "Vera"}})),
        ("bookings/series", json!({"every": "day", "until": "2026-03-12"})),
        ("waitlist", json!({})),
    ] {
        let refused = ask_for_room(club, path, body).await;
        assert!(refused.status == 409 && refused.text.contains("not_in_plan"), "{refused:?}");
    }
}

/// The pages and calls that name Boris to Anna.
async fn naming_boris(club: &Club) -> Vec<&'static str> {
    let mut naming = Vec::new();
    let people = get("/api/v1/spaces/berlin/people?date=2026-03-10");
    if club.call("anna", people).await.text.contains("Boris Shown") {
        naming.push("api");
    }

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    for (name, path) in [
        ("plan", "/spaces/berlin?date=2026-03-10&from=09:00&to=12:00"),
        ("list", "/spaces/berlin/people?date=2026-03-10"),
        ("calendar", "/spaces/berlin/calendar?date=2026-03-10&kind=desk"),
        ("search", "/people.json?q=boris"),
    ] {
        if anna.open(path).await.text.contains("Boris Shown") {
            naming.push(name);
        }
    }
    naming
}

const EVERYWHERE: [&str; 5] = ["api", "plan", "list", "calendar", "search"];

#[tokio::test]
async fn a_leaver_books_nothing_for_anybody() {
    for visibility in ["public", "members"] {
        let club = club(visibility).await;
        let_anna_leave(&club).await;
        assert_books_nothing(&club).await;
    }
}

#[tokio::test]
async fn a_leaver_expects_no_visitor() {
    let club = club("public").await;
    let_anna_leave(&club).await;
    expect_visitor(&club, "03-11").await.is_problem(409, "not_in_plan");
}

#[tokio::test]
async fn notice_limits_only_the_days_after_the_last() {
    let club = club("members").await;
    succeeded(club.end("anna", "03-04", false).await);

    assert_books_nothing(&club).await;
    succeeded(seat_boris(&club, "anna", "03-04").await);
    expect_visitor(&club, "03-05").await.is_problem(409, "not_in_plan");
    succeeded(expect_visitor(&club, "03-04").await);
}

#[tokio::test]
async fn a_paused_member_sees_colleagues_and_books_only_for_later() {
    let club = club("members").await;
    pause_anna(&club).await;

    assert_books_nothing(&club).await;
    expect_visitor(&club, "03-11").await.is_problem(409, "not_in_plan");
    succeeded(seat_boris(&club, "anna", "03-16").await);
    assert_eq!(naming_boris(&club).await, EVERYWHERE);
}

#[tokio::test]
async fn a_leaver_sees_no_colleague_until_they_return() {
    for visibility in ["public", "members"] {
        let club = club(visibility).await;
        assert_eq!(naming_boris(&club).await, EVERYWHERE);

        let_anna_leave(&club).await;
        assert_eq!(naming_boris(&club).await, [""; 0], "{visibility}");

        club.add_plan("Flex", &[]).await;
        club.set("anna", json!({"plan": "Flex", "plan_from": "2026-03-09"})).await;
        assert_eq!(naming_boris(&club).await, EVERYWHERE);
    }
}

#[tokio::test]
async fn a_private_space_is_hidden_from_a_leaver() {
    let club = club("members").await;
    let feed = post(&format!("/api/v1/desks/{}/calendar-token", club.room));
    let feed = succeeded(club.call("anna", feed).await);
    let feed = feed["path"].as_str().expect("a path");
    assert_eq!(club.app.send(get(feed)).await.status, 200);

    let_anna_leave(&club).await;
    assert_eq!(club.app.send(get(feed)).await.status, 401);
    for path in ["", "/availability?date=2026-03-10", "/people", "/events"] {
        let call = get(&format!("/api/v1/spaces/berlin{path}"));
        club.call("anna", call).await.is_problem(404, "not_found");
    }
}

#[tokio::test]
async fn a_leaver_keeps_their_own_bookings_and_statements() {
    let club = club("members").await;
    club.plan("anna", &[]).await;
    let past = club.book("anna", &club.desk, "03-03", (9, 12)).await;
    let kept = club.book("anna", &club.room, "03-12", (9, 12)).await;
    let_anna_leave(&club).await;

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    for (path, shown) in [
        ("/".to_owned(), "Your membership has ended"),
        ("/find".to_owned(), "Your membership has ended"),
        ("/bookings".to_owned(), &kept),
        (format!("/bookings/{past}"), "Loft"),
        (format!("/bookings/{kept}"), "Loft"),
        ("/membership".to_owned(), "until Wed"),
    ] {
        let page = anna.open(&path).await;
        assert!(page.status == 200 && page.text.contains(shown), "{path}: {}", page.text);
        assert!(!page.text.contains("verified email address"), "{path}");
    }

    assert_eq!(club.booking("anna", &kept).await["status"], "active");
    club.cancel("anna", &kept).await;
}

#[tokio::test]
async fn a_leaver_can_neither_read_nor_cancel_the_seats_of_others() {
    let club = club("members").await;
    let group = succeeded(seat_boris(&club, "anna", "03-11").await);
    let id = group["id"].as_str().expect("an id");
    let path = format!("/api/v1/bookings/groups/{id}");
    let_anna_leave(&club).await;

    club.call("anna", get(&path)).await.is_problem(404, "not_found");
    club.call("anna", post(&format!("{path}/cancel"))).await.is_problem(404, "not_found");
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    assert_eq!(anna.open("/bookings").await.links("/groups/"), [""; 0]);
    assert_eq!(club.active("boris").await.len(), 2);
}

#[tokio::test]
async fn staff_whose_membership_has_ended_keep_their_role() {
    let club = club("members").await;
    succeeded(club.end("desk", "03-04", false).await);
    club.go_to("03-05", 8).await;

    succeeded(club.call("desk", get("/api/v1/spaces/berlin/people")).await);
    succeeded(seat_boris(&club, "desk", "03-11").await);
}

#[tokio::test]
async fn format_10_still_books_a_leavers_group() {
    let club = Club::in_format(10, &["anna", "boris"]).await;
    let_anna_leave(&club).await;
    succeeded(seat_boris(&club, "anna", "03-11").await);
}

#[tokio::test]
async fn a_manager_is_offered_only_those_who_are_in_the_team() {
    let club = Club::new(&["anna", "boris", "clara", "dora"]).await;
    club.team(&["anna", "boris", "clara", "dora"], &[]).await;
    club.set("clara", json!({"team_until": "2026-03-04"})).await;
    succeeded(club.end("dora", "03-04", false).await);
    club.go_to("03-05", 8).await;

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let sheet = anna.open("/spaces/berlin/for-team").await.text;
    let offered = ["boris", "clara", "dora"].map(|name| sheet.contains(&email(name)));
    assert_eq!(offered, [true, false, false], "{sheet}");
}

#[tokio::test]
async fn the_search_for_colleagues_offers_nobody_who_has_left() {
    let club = club("public").await;
    succeeded(club.end("boris", "03-04", false).await);
    assert!(naming_boris(&club).await.contains(&"search"));

    club.go_to("03-05", 8).await;
    assert!(!naming_boris(&club).await.contains(&"search"));
}
