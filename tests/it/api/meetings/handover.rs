//! Handing a series to another member.

use mesto_service::shared::MailRoute;
use serde_json::{Value, json};

use super::{
    calendar_of, path, people,
    rolling::days,
    weekly::{club, series_path},
};
use crate::api::{
    club::{Club, email, hours, local, succeeded, with_overage},
    fixture::{Response, get, patch, post},
};
use crate::pages::mail::configure;

/// Anna's Tuesday meeting with an outsider, after its first date. Anna and m1 are one team.
async fn meeting() -> (Club, Value) {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    club.team(&["anna", "m1"], &[]).await;
    let series = club.rolling(json!({"title": "Sync", "attendees": people(&["out1"])})).await;
    club.roll_to("03-04").await;
    (club, series)
}

async fn hand_over(club: &Club, series: &Value, to: &str) -> Response {
    club.change_series(series, json!({"user": email(to)})).await
}

#[tokio::test]
async fn a_teammate_gets_the_upcoming_dates_and_the_series_rolls_on_for_them() {
    let (club, series) = meeting().await;
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;
    let before = club.active("anna").await;

    succeeded(hand_over(&club, &series, "m1").await);
    let after = club.active("m1").await;
    let ids = |bookings: &[Value]| Vec::from_iter(bookings.iter().map(|own| own["id"].clone()));
    assert_eq!((ids(&after), &after[0]["title"]), (ids(&before), &json!("Sync")));
    assert_eq!(club.active("anna").await.len(), 0);
    club.call("anna", get(&series_path(&series, ""))).await.is_problem(404, "not_found");

    club.deliver(&mut inbox).await;
    assert!(!calendar_of(&inbox, "anna").contains(&"03-10 09:00".to_owned()));
    for reader in ["m1", "out1"] {
        assert!(calendar_of(&inbox, reader).contains(&"03-10 09:00".to_owned()), "{reader}");
    }

    club.roll_to("03-11").await;
    let rolled = succeeded(club.call("m1", get(&series_path(&series, ""))).await);
    assert_eq!(days(&rolled), ["03-10", "03-17", "03-24"], "the first date stays Anna's");
    assert_eq!(club.active("m1").await.len(), 2);
}

#[tokio::test]
async fn each_date_that_is_handed_over_has_an_event_that_names_no_user() {
    let (club, series) = meeting().await;
    let date = club.active("anna").await.pop().expect("a date");
    succeeded(hand_over(&club, &series, "m1").await);

    let id = date["id"].as_str().expect("an id");
    let records = club.read(&format!("audit?kind=handed_over&booking={id}")).await;
    assert_eq!(records["items"][0]["what"], json!({"type": "handed_over", "booking": id}));
}

#[tokio::test]
async fn attendees_reply_to_the_new_host_even_if_the_meeting_was_running() {
    let (club, series) = meeting().await;
    let running = club.active("anna").await.pop().expect("a date");
    let starts: jiff::Timestamp =
        running["starts_at"].as_str().expect("a time").parse().expect("a time");
    club.app.clock.set_ms(starts.as_millisecond().unsigned_abs() + 60_000);
    club.deliver(&mut Vec::new()).await;

    succeeded(hand_over(&club, &series, "m1").await);

    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;
    let sent = super::to(&inbox, "out1");
    let reply_to = sent.last().expect("an email").reply_to.as_ref().map(ToString::to_string);
    assert_eq!(reply_to, Some(email("m1")));
}

#[tokio::test]
async fn the_maker_cannot_undo_a_series_after_handing_it_over() {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    club.team(&["m1", "anna"], &[]).await;
    let series = club.rolling(json!({})).await;
    let first = club.active("anna").await.pop().expect("a date");
    succeeded(hand_over(&club, &series, "m1").await);

    let undo = format!("/api/v1/bookings/{}/undo", first["id"].as_str().expect("an id"));
    assert!(!club.call("anna", post(&undo)).await.status.is_success());
    assert_eq!(club.active("m1").await.len(), 2);
}

#[tokio::test]
async fn a_handover_that_would_blank_an_outsiders_event_waits_for_a_verified_address() {
    let (club, series) = meeting().await;
    configure(&club.app, "", |report| report.mail = MailRoute::Smtp);
    club.set("m2", json!({"team": "acme"})).await;

    let refused = hand_over(&club, &series, "m2").await;
    assert_eq!(refused.body["errors"][0]["code"], "untrusted_successor", "{}", refused.body);

    club.verify("m2").await;
    succeeded(hand_over(&club, &series, "m2").await);
}

#[tokio::test]
async fn an_exception_from_a_quota_is_not_handed_over() {
    let (club, series) = meeting().await;
    club.two_weeks_ahead(json!({"hours_per_week": 2})).await;
    let date = club.active("anna").await.pop().expect("a date");
    let longer = json!({"ends_at": local("03-10", 12), "override_rules": true});
    succeeded(club.call("desk", patch(&path(&date, "")).json(&longer)).await);

    hand_over(&club, &series, "m1").await.is_problem(409, "conflicts");
}

#[tokio::test]
async fn a_stranger_and_an_unknown_address_are_refused_alike() {
    let (club, series) = meeting().await;

    for name in ["m2", "nobody"] {
        let refused = hand_over(&club, &series, name).await;
        assert_eq!(refused.body["errors"][0]["code"], "no_successor", "{}", refused.body);
    }
    assert_eq!(club.active("anna").await.len(), 2);
}

#[tokio::test]
async fn a_member_cannot_make_a_colleague_pay_and_nothing_moves() {
    let (club, series) = meeting().await;
    club.plan("m1", &[with_overage(hours(1, "room"))]).await;

    hand_over(&club, &series, "m1").await.is_problem(409, "conflicts");
    assert_eq!((club.active("anna").await.len(), club.active("m1").await.len()), (2, 0));
}

#[tokio::test]
async fn one_date_beyond_the_colleagues_allowance_refuses_all() {
    let (club, series) = meeting().await;
    club.plan("m1", &[hours(1, "room")]).await;

    let refused = hand_over(&club, &series, "m1").await;
    refused.is_problem(409, "conflicts");
    assert_eq!(refused.body["conflicts"][0]["occurrence"], 1);
    assert_eq!(club.active("m1").await.len(), 0);
}

#[tokio::test]
async fn staff_hand_over_the_series_of_a_member_who_has_left() {
    let (club, series) = meeting().await;
    club.set("anna", json!({"status": "disabled"})).await;
    club.roll_to("03-18").await;

    let to_m2 = json!({"user": email("m2")});
    succeeded(club.call("desk", patch(&series_path(&series, "")).json(&to_m2)).await);
    let later = json!({"start_time": "11:00"});
    succeeded(club.call("m2", patch(&series_path(&series, "")).json(&later)).await);
    club.app.clock.advance_ms(6 * 60_000);
    while club.app.service.roll_series().await {}

    succeeded(club.call("m2", get(&series_path(&series, ""))).await);
    let upcoming = club.active("m2").await;
    assert_eq!((upcoming.len(), &upcoming[0]["title"]), (2, &json!("Sync")));
}

#[tokio::test]
async fn the_texts_outlast_the_former_users_erasure_but_not_the_new_ones() {
    let (club, series) = meeting().await;
    succeeded(club.change_series(&series, json!({"description": "Quokka"})).await);
    succeeded(hand_over(&club, &series, "m1").await);

    club.erase("anna").await;
    assert_eq!(club.active("m1").await[0]["description"], "Quokka");
    club.erase("m1").await;
    assert!(!club.stores("Quokka") && !club.stores("Sync"));
}

#[tokio::test]
async fn a_waiver_stays_behind() {
    let (club, series) = meeting().await;
    let next = club.active("anna").await.remove(0);
    let waiver = post(&path(&next, "/waive")).json(&json!({"reason": "Goodwill"}));
    let waived = succeeded(club.call("desk", waiver).await);

    succeeded(hand_over(&club, &series, "m1").await);
    assert_ne!(club.active("m1").await[0]["waived"], waived["waived"]);
    assert!(!club.stores("Goodwill"));
}

#[tokio::test]
async fn a_team_whose_hours_are_used_up_can_hand_over_within_itself() {
    let club = club().await;
    club.team(&["anna", "m1"], &[hours(2, "room")]).await;
    let series = club.weekly("2026-03-10", json!({})).await;

    succeeded(hand_over(&club, &series, "m1").await);
    assert_eq!(club.active("m1").await.len(), 2);
}
