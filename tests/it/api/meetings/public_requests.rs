//! Requests for a room by people without an account.

use serde_json::{Value, json};

use super::path;
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{Response, get, patch, post},
};

async fn club() -> Club {
    let club = Club::new(&["anna"]).await;
    club.app.front_desk("desk@example.com", "berlin").await;
    club.rules(json!({"public_requests": true})).await;
    club.change("spaces/berlin", json!({"visibility": "members"})).await;
    club
}

async fn ask(club: &Club, name: &str, desk: &str, hour: i64) -> Response {
    let body = json!({"desk": desk, "starts_at": local("03-03", hour), "name": "Buy at spam.example", "email": email(name)});
    club.app.send(post("/api/v1/spaces/berlin/requests").json(&body)).await
}

async fn link(club: &Club, name: &str, hour: i64) -> Value {
    assert_eq!(ask(club, name, &club.room, hour).await.status, 202);
    let (to, token) = club.app.take_email().expect("an email");
    assert_eq!(to, email(name));
    json!({"token": token})
}

async fn follow(club: &Club, verb: &str, link: &Value) -> Response {
    club.app.send(post(&format!("/api/v1/requests/{verb}")).json(link)).await
}

#[tokio::test]
async fn a_request_holds_nothing_until_it_is_confirmed_and_then_awaits_staff() {
    let club = club().await;
    let first = link(&club, "zyzzyva", 9).await;
    let second = link(&club, "other", 9).await;
    assert!(!club.stores("zyzzyva"));
    let booking = succeeded(follow(&club, "confirm", &first).await);
    assert_eq!(booking["approval"], "pending");
    assert_eq!(succeeded(follow(&club, "confirm", &first).await)["id"], booking["id"]);
    let late = follow(&club, "confirm", &second).await;
    late.is_problem(409, "slot_taken");
    assert!(!late.text.contains(&club.desk), "{late:?}");

    assert!(club.statement("03").await.is_empty());
    succeeded(club.call("desk", post(&path(&booking, "/approve"))).await);
    assert_eq!(
        club.statement("03").await,
        [",zyzzyva,Buy at spam.example,,outside_guest,room,hours,,1,"]
    );
    let internal = json!({"title": "Internal", "attendees": [{"name": "Internal"}]});
    succeeded(club.call("desk", patch(&path(&booking, "")).json(&internal)).await);
    assert!(!follow(&club, "confirm", &first).await.text.contains("Internal"));
    assert_eq!(succeeded(follow(&club, "withdraw", &first).await)["status"], "cancelled");
    // A link makes one booking only.
    assert_eq!(succeeded(follow(&club, "confirm", &first).await)["status"], "cancelled");
    club.book("anna", &club.room, "03-03", (9, 10)).await;
}

#[tokio::test]
async fn no_email_carries_a_strangers_text() {
    let club = club().await;
    succeeded(follow(&club, "confirm", &link(&club, "victim", 9).await).await);
    succeeded(ask(&club, "victim", &club.room, 10).await);
    let emails = club.emails().await;
    let link = club.app.mail_queue.take().expect("the email with the link");
    assert!(!format!("{link:?}").contains("spam.example"));
    assert_eq!(emails.len(), 2, "{emails:#?}");
    for it in emails {
        assert!(
            !format!("{} {} {} {:?}", it.subject, it.text, it.html, it.calendars)
                .contains("spam.example"),
            "{}",
            it.text
        );
    }
}

#[tokio::test]
async fn a_link_is_good_for_its_own_request_for_an_hour() {
    let club = club().await;
    ask(&club, "guest", &club.desk, 9).await.is_problem(404, "not_found");
    let old = link(&club, "guest", 9).await;
    let closed = link(&club, "guest", 10).await;
    let token = old["token"].as_str().expect("a token");
    club.app.send(get("/api/v1/bookings").token(token)).await.is_problem(401, "unauthenticated");
    follow(&club, "confirm", &json!({"token": token[1..]})).await.is_problem(422, "token_invalid");
    follow(&club, "withdraw", &old).await.is_problem(422, "token_invalid");

    club.rules(json!({"public_requests": false})).await;
    follow(&club, "confirm", &closed).await.is_problem(404, "not_found");
    club.rules(json!({"public_requests": true})).await;
    club.app.clock.advance_ms(3_600_001);
    follow(&club, "confirm", &old).await.is_problem(422, "token_invalid");
}

#[tokio::test]
async fn the_page_shows_the_open_rooms_and_nothing_else_of_a_private_space() {
    let club = club().await;
    club.meeting("anna", ("03-03", 9, 10), json!({"title": "Zyzzyva"})).await;
    let page = club.app.send(get("/spaces/berlin/request?date=2026-03-03")).await;
    assert!(page.text.contains(&club.room), "{page:?}");
    for secret in [club.desk.as_str(), "Zyzzyva", "anna", "Loft"] {
        assert!(!page.text.contains(secret), "{secret}");
    }
    club.app.send(get("/api/v1/spaces/berlin")).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn a_thousand_requests_send_few_emails_and_write_nothing() {
    let club = club().await;
    link(&club, "first", 9).await;
    let index = async || club.call("anna", get("/api/v1/me")).await.index();
    let token = club.token("anna").await;
    let before = index().await;
    let mut sent = Vec::new();
    for number in 0..1_000 {
        let name = if number < 500 { format!("victim+{number}") } else { format!("guest{number}") };
        let response = ask(&club, &name, &club.room, 9).await;
        assert!([202, 429].contains(&response.status.as_u16()), "{response:?}");
        sent.extend(club.app.take_email());
    }
    assert_eq!(
        (sent.iter().filter(|(to, _)| to.starts_with("victim")).count(), sent.len()),
        (3, 19)
    );
    assert_eq!(club.app.send(get("/api/v1/me").token(&token)).await.index(), before);
    club.book("anna", &club.room, "03-03", (9, 10)).await;
}
