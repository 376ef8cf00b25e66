//! Where a job could stop, its page offers the next step and says what is true.

use serde_json::json;

use super::browser::Browser;
use super::calendar::browser;
use crate::api::{
    club::{Club, email, succeeded},
    fixture::{OPERATOR, get, patch},
};

async fn owner(club: &Club) -> Browser<'_> {
    club.app.admin(&email("root")).await;
    browser(club, "root").await
}

#[tokio::test]
async fn a_manager_finds_their_own_team_by_name_and_nobody_else_does() {
    let club = Club::new(&["anna", "boris", "vera"]).await;
    club.team(&["anna", "boris"], &[]).await;
    for name in ["anna", "boris", "vera"] {
        let profile = json!({"display_name": format!("{name} Fischer"), "show_on_plan": false});
        succeeded(club.call(name, patch("/api/v1/me").json(&profile)).await);
    }

    let found = async |name| browser(&club, name).await.open("/people.json?q=fischer").await.text;
    let of_manager = found("anna").await;
    assert!(of_manager.contains("boris Fischer") && !of_manager.contains("vera"), "{of_manager}");
    assert_eq!([found("boris").await, found("vera").await], ["[]", "[]"]);
}

#[tokio::test]
async fn an_attendee_who_got_no_email_is_not_called_invited_after_the_host_has_verified() {
    let club = Club::new(&["anna"]).await;
    let attendees = json!({"attendees": [{"email": "gail@client.example"}]});
    let meeting = club.meeting("anna", ("03-04", 9, 10), attendees).await;
    club.verify("anna").await;

    let edit = format!("/bookings/{}/edit", meeting["id"].as_str().expect("an id"));
    let words = browser(&club, "anna").await.open(&edit).await.words();
    assert!(words.contains("may not have been emailed") && words.contains("0 of 1"), "{words}");

    let page = browser(&club, "anna").await.open(edit.trim_end_matches("/edit")).await.words();
    assert!(page.contains("organiser has verified their address"), "{page}");
}

#[tokio::test]
async fn the_search_for_a_room_offers_the_times_that_are_over_today_for_other_days() {
    let club = Club::new(&["anna"]).await;
    club.open_daily("08:00", "20:00").await;
    club.go_to("03-03", 15).await;

    let home = browser(&club, "anna").await.open("/").await.text;
    let (_, times) = home.split_once("name=\"at\"").expect("the field");
    let (times, _) = times.split_once("</select>").expect("its end");
    assert!(times.contains(">08:00<") && times.contains(">19:00<"), "{times}");
}

#[tokio::test]
async fn anothers_booking_in_the_calendar_leads_a_member_to_its_waitlist() {
    let club = Club::new(&["anna", "boris"]).await;
    club.book("boris", &club.room, "03-04", (9, 10)).await;

    let mut anna = browser(&club, "anna").await;
    let day = anna.open("/spaces/berlin/calendar/day.json?date=2026-03-04&view=day").await.body;
    let link = day["grid"]["events"][0]["extendedProps"]["link"].as_str().expect("a link");
    let form = anna.open(link).await.form("/waitlist");
    assert_eq!(anna.submit(&form).await.status, 303);

    let waits = succeeded(club.call("anna", get("/api/v1/waitlist")).await);
    assert_eq!(waits["items"][0]["starts_at"], "2026-03-04T09:00:00+01:00");
}

#[tokio::test]
async fn staff_who_cancel_a_date_of_a_series_are_offered_the_later_ones() {
    let club = Club::new(&["anna"]).await;
    club.two_weeks_ahead(json!({})).await;
    let series = club.rolling(json!({})).await;
    let date = series["bookings"][0]["id"].as_str().expect("an id");

    let mut root = owner(&club).await;
    let page = root.open(&format!("/admin/bookings/{date}/cancel")).await;
    let form = page.form(&format!("/series/{}/cancel", series["id"].as_str().expect("an id")));
    assert_eq!(root.submit(&form).await.status, 303);
    assert!(club.active("anna").await.is_empty());
}

#[tokio::test]
async fn new_rooms_never_share_a_position_and_open_on_their_own_page() {
    let club = Club::new(&[]).await;
    let mut root = owner(&club).await;
    let hall = async || {
        club.app.succeeds(get("/api/v1/spaces/berlin").token(OPERATOR)).await["halls"][0].take()
    };
    let first = hall().await;
    let new = format!(
        "/admin/spaces/berlin/halls/{}/desks/new/edit",
        first["id"].as_str().expect("an id")
    );

    for number in 0..30 {
        let form = root.open(&format!("{new}?kind=room")).await.form(&new);
        let saved = root.submit(&form.fill("label", &format!("Room {number}"))).await;
        assert!(root.follow(&saved).await.words().contains("Price"));
    }

    let full = hall().await;
    let places = full["desks"].as_array().expect("a list");
    let mut positions: Vec<_> =
        places.iter().map(|it| format!("{} {}", it["x"], it["y"])).collect();
    positions.sort();
    positions.dedup();
    assert_eq!(positions.len(), places.len());
    assert_ne!(full["plan"], first["plan"], "the plan was not full");
}

#[tokio::test]
async fn a_download_heeds_its_month_or_refuses_it() {
    let club = Club::new(&["anna"]).await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;
    let mut root = owner(&club).await;

    for (month, has_booking) in [("2026-03", true), ("2026-04", false)] {
        let file = root.open(&format!("/admin/exports/bookings?month={month}")).await;
        assert_eq!(file.text.contains("anna@example.com"), has_booking, "{month}: {}", file.text);
    }
    assert_eq!(root.open("/admin/exports/members?month=2026-04").await.status, 422);
}

#[tokio::test]
async fn a_rooms_page_lets_staff_take_it_out_of_service_and_no_member() {
    let club = Club::new(&["anna"]).await;
    let room = format!("/desks/{}", club.room);
    let mut root = owner(&club).await;

    let link = root.open(&room).await.links("/admin/spaces/berlin/blocks").remove(0);
    assert!(root.open(&link).await.text.contains(&format!("value=\"{}\" checked", club.room)));
    assert!(!browser(&club, "anna").await.open(&room).await.text.contains("/blocks"));
}
