//! Invitations: what they say, replies by their link, opting out, and keeping the room.

use serde_json::{Value, json};

use super::{calendar_of, path, people, to, token_of};
use crate::{
    api::{
        club::{Club, email, local, succeeded},
        fixture::{Response, get, patch, post, put},
    },
    pages::browser::Browser,
};

async fn club() -> Club {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.verify("anna").await;
    club.verify("boris").await;
    club
}

impl Club {
    pub(super) async fn reply(&self, token: &str, response: &str) -> Response {
        self.app
            .send(post("/api/v1/attendance").json(&json!({"token": token, "response": response})))
            .await
    }

    pub(super) async fn responses(&self, booking: &Value) -> Vec<Value> {
        let shown = succeeded(self.call("anna", get(&path(booking, ""))).await);
        shown["attendees"]
            .as_array()
            .expect("attendees")
            .iter()
            .map(|it| it["response"].clone())
            .collect()
    }
}

#[tokio::test]
async fn an_invitation_names_the_host_and_the_place_and_has_text_only_from_a_trusted_host() {
    let club = club().await;
    club.change("spaces/berlin", json!({"address": "Torstraße 1\n10119 Berlin"})).await;
    let silent = json!({"booked": false});
    succeeded(club.call("boris", put("/api/v1/me/notifications").json(&silent)).await);
    let body = json!({"title": "Zyzzyva", "description": "https://video.example/x", "attendees": people(&["boris", "otto"])});
    for (date, is_trusted) in [("03-03", false), ("03-04", true)] {
        club.meeting("anna", (date, 9, 10), body.clone()).await;
        let emails = club.emails().await;
        for (name, has_text) in [("boris", true), ("otto", is_trusted)] {
            let sent = to(&emails, name)[0];
            let event = sent.calendars.first().expect("an event").0.replace("\r\n ", "");
            assert_eq!(sent.reply_to, Some(email("anna")));
            assert_eq!(sent.unsubscribe.is_some(), name == "otto");
            for part in [
                "ORGANIZER;CN=\"anna@",
                "PARTSTAT=NEEDS-ACTION",
                "LOCATION:R\\, ",
                "Torstraße 1\\, 10119 Berlin",
                "token=",
            ] {
                assert!(event.contains(part), "{part} in {event}");
            }
            let page = Browser::new(&club.app)
                .open(&format!("/attendance?token={}", token_of(&emails, name)))
                .await;
            for (text, word) in [&sent.text, &event, &page.text]
                .into_iter()
                .flat_map(|it| [(it, "Zyzzyva"), (it, "video.example")])
            {
                assert_eq!(text.contains(word), has_text, "{name}: {text}");
            }
        }
        if !is_trusted {
            club.plan("anna", &[]).await;
        }
    }
}

#[tokio::test]
async fn people_reply_by_their_link_and_a_new_time_asks_again() {
    let club = club().await;
    let mut inbox = Vec::new();
    let booking = club
        .meeting("anna", ("03-03", 9, 10), json!({"attendees": people(&["boris", "otto"])}))
        .await;
    club.deliver(&mut inbox).await;
    let [boris, otto] = ["boris", "otto"].map(|it| token_of(&inbox, it));
    Browser::new(&club.app)
        .open(&format!("/attendance?token={otto}&do=accepted&response=accepted"))
        .await;
    assert_eq!(club.responses(&booking).await, [Value::Null, Value::Null]);
    succeeded(club.reply(&boris, "accepted").await);
    succeeded(club.reply(&otto, "declined").await);
    succeeded(club.reply(&otto, "declined").await);
    assert_eq!(club.responses(&booking).await, ["accepted", "declined"]);
    assert_eq!(club.deliver(&mut inbox).await, 2);
    assert!(to(&inbox, "anna")[1].subject.starts_with("Declined: otto@example.com"));
    assert_eq!(calendar_of(&inbox, "otto"), [""; 0]);

    succeeded(
        club.call("anna", patch(&path(&booking, "")).json(&json!({"title": "Same time"}))).await,
    );
    assert_eq!(club.responses(&booking).await, ["accepted", "declined"]);
    succeeded(
        club.call(
            "anna",
            patch(&path(&booking, "")).json(&json!({"starts_at": local("03-05", 9)})),
        )
        .await,
    );
    assert_eq!(club.responses(&booking).await, [Value::Null, Value::Null]);
    club.deliver(&mut inbox).await;
    assert_eq!(calendar_of(&inbox, "otto"), ["03-05 09:00"]);
}

#[tokio::test]
async fn one_reply_is_for_a_series_or_for_one_date() {
    let club = club().await;
    let mut inbox = Vec::new();
    let series = club.weekly("2026-03-17", json!({"attendees": people(&["otto"])})).await;
    club.deliver(&mut inbox).await;
    let token = token_of(&inbox, "otto");
    succeeded(club.reply(&token, "declined").await);
    assert_eq!(club.deliver(&mut inbox).await, 2);
    succeeded(club.reply(&token, "accepted").await);
    let one =
        json!({"token": token, "response": "declined", "booking": series["bookings"][1]["id"]});
    let shown = club.app.succeeds(post("/api/v1/attendance").json(&one)).await;
    assert_eq!(
        [0, 1, 2].map(|at| shown["dates"][at]["response"].clone()),
        ["accepted", "declined", "accepted"]
    );
    club.deliver(&mut inbox).await;
    assert_eq!(calendar_of(&inbox, "otto"), ["03-03 09:00", "03-17 09:00"]);
}

#[tokio::test]
async fn a_stale_revoked_or_foreign_link_changes_nothing() {
    let club = club().await;
    let body = json!({"attendees": people(&["otto", "olga"])});
    let booking = club.meeting("anna", ("03-03", 9, 10), body.clone()).await;
    let other =
        club.meeting("anna", ("03-04", 9, 10), json!({"attendees": people(&["oleg"])})).await;
    let emails = club.emails().await;
    let [otto, olga, oleg] = ["otto", "olga", "oleg"].map(|it| token_of(&emails, it));
    // The end of a token has the attendee's number.
    for forged in [format!("{}{}", &otto[..30], &olga[30..]), String::new(), "я".repeat(36)] {
        club.reply(&forged, "accepted").await.is_problem(422, "token_invalid");
    }
    let foreign = json!({"token": otto, "response": "declined", "booking": other["id"]});
    club.app.send(post("/api/v1/attendance").json(&foreign)).await.is_problem(422, "token_invalid");
    succeeded(
        club.call(
            "anna",
            patch(&path(&booking, "")).json(&json!({"attendees": people(&["otto"])})),
        )
        .await,
    );
    club.reply(&olga, "accepted").await.is_problem(422, "token_invalid");
    succeeded(club.call("anna", post(&path(&other, "/cancel"))).await);
    club.reply(&oleg, "accepted").await.is_problem(409, "booking_cancelled");
    club.go_to("03-03", 11).await;
    club.reply(&otto, "accepted").await.is_problem(409, "already_started");
    for (token, message) in [
        (olga, "no longer invited"),
        (oleg, "was cancelled"),
        (otto, "is over"),
        ("x".to_owned(), "does not work"),
    ] {
        let page = Browser::new(&club.app).open(&format!("/attendance?token={token}")).await;
        assert!(page.text.contains(message), "{}", page.text);
    }
    assert_eq!(club.responses(&booking).await, [Value::Null]);
}

#[tokio::test]
async fn an_outsider_opts_out_and_in_again() {
    let club = club().await;
    let mut inbox = Vec::new();
    let body = json!({"attendees": people(&["otto"])});
    let booking = club.meeting("anna", ("03-03", 9, 10), body.clone()).await;
    club.deliver(&mut inbox).await;
    let mut otto = Browser::new(&club.app);
    let link = format!("/attendance?token={}", token_of(&inbox, "otto"));
    for (action, date, count) in [("stop", "03-04", 1), ("resume", "03-05", 3)] {
        let form = otto.open(&link).await.form("/attendance");
        otto.submit(&form.fill("do", action)).await;
        let moved = patch(&path(&booking, "")).json(&json!({"starts_at": local(date, 12)}));
        let moved = succeeded(club.call("anna", moved).await);
        assert_eq!(moved["attendees"][0]["emailed"], action == "resume");
        let next = club.meeting("boris", (date, 9, 10), body.clone()).await;
        assert_eq!(next["attendees"][0]["emailed"], action == "resume");
        club.deliver(&mut inbox).await;
        assert_eq!(to(&inbox, "otto").len(), count);
    }
}

#[tokio::test]
async fn whoever_arrives_keeps_the_room() {
    let club = club().await;
    club.rules(json!({"check_in": {"opens_minutes_before": 15, "release_minutes_after": 10}}))
        .await;
    let door = succeeded(
        club.admin_post("devices", &json!({"name": "Door", "kind": "door", "space": "berlin"}))
            .await,
    );
    let code = club.read(&format!("desks/{}/check-in-code", club.room)).await["code"].clone();
    for (date, way) in [
        ("03-03", "link"),
        ("03-04", "code"),
        ("03-05", "door"),
        ("03-09", "desk"),
        ("03-10", "nobody"),
    ] {
        let booking = club
            .meeting("anna", (date, 9, 10), json!({"attendees": people(&["otto", "boris"])}))
            .await;
        let by_link = || async {
            post("/api/v1/attendance/check-in")
                .json(&json!({"token": token_of(&club.emails().await, "otto")}))
        };
        let early = by_link().await;
        club.app.send(early.clone()).await.is_problem(409, "check_in_too_early");
        club.go_to(date, 9).await;
        let entry =
            post("/api/v1/spaces/berlin/entries").token(door["token"].as_str().expect("a token"));
        match way {
            "link" => succeeded(club.app.send(early).await),
            "code" => succeeded(
                club.call(
                    "boris",
                    post(&format!("/api/v1/desks/{}/check-in", club.room))
                        .json(&json!({"code": code})),
                )
                .await,
            ),
            "door" => club.app.succeeds(entry.json(&json!({"email": email("otto")}))).await,
            "desk" => {
                succeeded(club.call("desk", post(&path(&booking, "/attendees/0/check-in"))).await)
            }
            _ => Value::Null,
        };
        club.app.clock.advance_ms(600_000);
        club.fire_all_timers().await;
        let shown = succeeded(club.call("anna", get(&path(&booking, ""))).await);
        assert_eq!(shown["no_show"], way == "nobody", "{way}");
        club.emails().await;
    }
}

#[tokio::test]
async fn an_organiser_who_lists_themselves_takes_one_seat() {
    let club = club().await;
    club.set_capacity(3).await;
    club.meeting("anna", ("03-03", 9, 10), json!({"attendees": people(&["anna", "otto", "olga"])}))
        .await;
}

#[tokio::test]
async fn a_requester_is_answered_in_their_language_with_the_reason_and_can_check_in() {
    let club = club().await;
    club.rules(json!({"public_requests": true, "check_in": {"opens_minutes_before": 15, "release_minutes_after": 10}})).await;
    let mut requests = Vec::new();
    for date in ["03-03", "03-04", "03-05"] {
        let mut browser = Browser::new(&club.app);
        browser.language = "de";
        let address = format!("/spaces/berlin/request?desk={}&date=2026-{date}", club.room);
        let form = browser.open(&address).await.form_with("/spaces/berlin/request", "email");
        let form = form.fill("starts_at", &local(date, 9)).fill("ends_at", &local(date, 10));
        browser.submit(&form.fill("name", "Rita").fill("email", &email("rita"))).await;
        let sent = club.app.mail_queue.take().expect("an email");
        let text = sent.render("https://mesto.example").text;
        assert!(
            text.contains("Raum") && text.contains("R, ") && text.contains("09:00–10:00"),
            "{text}"
        );
        let token = json!({"token": sent.token.reveal()});
        let booking = club.app.succeeds(post("/api/v1/requests/confirm").json(&token)).await;
        succeeded(club.call("desk", post(&path(&booking, "/approve"))).await);
        requests.push((token, booking));
    }
    let feed = club
        .app
        .send(
            get(&format!("/api/v1/desks/{}/calendar.ics", club.room))
                .token(crate::api::fixture::OPERATOR),
        )
        .await;
    assert!(feed.text.contains("SUMMARY:Rita\r\n"), "{}", feed.text);
    club.emails().await;
    succeeded(
        club.call("desk", post(&path(&requests[1].1, "/cancel")).json(&json!({"reason": "Leak"})))
            .await,
    );
    let block = json!({"desks": [club.room], "starts_at": local("03-05", 8), "ends_at": local("03-05", 12), "reason": "Paint", "cancel_bookings": true});
    succeeded(club.admin_post("spaces/berlin/blocks", &block).await);
    let emails = club.emails().await;
    let told = to(&emails, "rita");
    assert!(
        told[0].text.contains("Grund: Leak") && told[1].text.contains("Grund: Paint"),
        "{}",
        told[1].text
    );
    club.go_to("03-03", 9).await;
    let arrived = club.app.succeeds(post("/api/v1/requests/check-in").json(&requests[0].0)).await;
    assert!(arrived["checked_in_at"].is_string());
}
