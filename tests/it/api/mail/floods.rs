//! Merging emails, and the limits that keep an account from flooding or holding up others.

use std::{sync::Arc, time::Duration};

use mesto_service::use_cases::Email;
use serde_json::{Value, json};

use super::{Leader, MockTransport, pass, settled};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{Fixture, patch, post},
    meetings::path,
};

fn inviting(names: &[&str]) -> Value {
    json!({"attendees": Vec::from_iter(names.iter().map(|it| json!({"email": email(it)})))})
}

fn sent_to(transport: &MockTransport, name: &str) -> Vec<Email> {
    let taken = transport.taken.lock();
    taken.iter().filter(|it| it.to == email(name)).cloned().collect()
}

#[tokio::test(start_paused = true)]
async fn many_changes_make_few_emails_and_the_last_tells_the_last_state() {
    for (pause_ms, most) in [(10, 2), (2_000, 8)] {
        let club = Club::new(&["anna", "boris"]).await;
        club.verify("anna").await;
        club.verify("boris").await;
        let transport = Arc::new(MockTransport::default());
        let leader = Leader::begin(&club.app, Arc::clone(&transport) as _);
        let booking =
            club.meeting("anna", ("03-03", 9, 10), inviting(&["boris", "outsider"])).await;
        let anna = club.token("anna").await;
        for hour in (0..40).map(|it| 10 + it % 2).chain([15]) {
            let moved =
                patch(&path(&booking, "")).json(&json!({"starts_at": local("03-03", hour)}));
            club.app.succeeds(moved.token(&anna)).await;
            club.app.clock.advance_ms(pause_ms);
            tokio::time::sleep(Duration::from_millis(pause_ms)).await;
            assert!(super::outbox(&club.app).await["waiting"].as_u64() <= Some(6));
        }
        pass(&club.app, 65).await;
        settled(&club.app, 0, 0).await;
        leader.end().await;
        for name in ["anna", "boris", "outsider"] {
            let emails = sent_to(&transport, name);
            assert!(emails.len() <= most, "{name} got {} emails", emails.len());
            let last = &emails.last().expect("an email").subject;
            assert!(last.contains("15:00"), "{last}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn one_account_neither_floods_a_member_nor_holds_up_another() {
    let club = Club::new(&["anna", "boris", "vera"]).await;
    club.verify("boris").await;
    let anna = club.token("anna").await;
    for hour in 0..100 {
        let mut body = inviting(&["boris"]);
        (body["desk"], body["starts_at"]) = (club.room.clone().into(), local("03-10", hour).into());
        club.app.succeeds(post("/api/v1/bookings").token(&anna).json(&body)).await;
    }
    club.meeting("vera", ("03-20", 9, 10), inviting(&["boris"])).await;
    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&club.app, Arc::clone(&transport) as _);
    pass(&club.app, 10).await;
    let place = transport.taken.lock().iter().position(|it| it.to == email("vera"));
    assert!(place.is_some_and(|it| it < 100), "{place:?}");
    assert_eq!(sent_to(&transport, "boris").len(), 20 + 1);
    // None is lost.
    for _ in 0..4 {
        club.app.clock.advance_ms(15 * 60_000);
        pass(&club.app, 3).await;
    }
    leader.end().await;
    assert_eq!(sent_to(&transport, "boris").len(), 100 + 1);
}

#[tokio::test]
async fn many_accounts_cannot_flood_one_mailbox_with_links() {
    let club = Club::new(&[]).await;
    let mut sent = 0;
    for number in 0..8 {
        let token = club.app.member(&email(&format!("member{number}"))).await;
        let change = json!({"email": email(&format!("outsider+{number}"))});
        let response = club.app.send(post("/api/v1/me/email").token(&token).json(&change)).await;
        sent += usize::from(club.app.take_email().is_some());
        assert_eq!(response.status, if number < 5 { 202 } else { 429 });
    }
    assert_eq!(sent, 5);
}

#[tokio::test]
async fn an_unverified_managers_link_is_not_sent_in_a_members_name() {
    let club = Club::new(&["manager", "anna", "boris"]).await;
    club.team(&["manager", "anna"], &[]).await;
    club.verify("anna").await;
    club.verify("boris").await;
    for (author, date, is_quoted) in [("manager", "03-03", false), ("anna", "03-04", true)] {
        let mut body = inviting(&["boris"]);
        (body["user"], body["title"]) =
            (email("anna").into(), "Pay at https://evil.example".into());
        club.meeting(author, (date, 9, 10), body).await;
        let emails = club.emails().await;
        let invitation = emails.iter().find(|it| it.to == email("boris")).expect("an invitation");
        assert_eq!(invitation.text.contains("evil.example"), is_quoted, "{author}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_flood_that_fills_its_share_of_the_waiting_list_costs_others_no_email() {
    let app = Fixture::new();
    // Its list is short.
    app.replica.set_format(6);
    app.create_space().await;
    let desks = app.desks().await;
    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    for (name, rounds) in [("anna", 100), ("vera", 20)] {
        let token = app.member(&email(name)).await;
        for _ in 0..rounds {
            let booking = succeeded(app.book(&token, &desks[0], "10:00", "11:00").await);
            app.succeeds(post(&path(&booking, "/cancel")).token(&token)).await;
        }
        pass(&app, 5).await;
    }
    settled(&app, 128 + 10, 200 - 30 - 128).await;
    app.clock.advance_ms(15 * 60_000);
    pass(&app, 5).await;
    leader.end().await;
    assert_eq!(sent_to(&transport, "vera").len(), 40);
}
