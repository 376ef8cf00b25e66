//! Holidays from an iCalendar file, half days, and the room that past holidays leave.

use serde_json::{Value, json};

use super::{
    browser::Browser,
    setup::upload,
    space_forms::{form_with, ticked_forms},
    times_and_places::says,
};
use crate::api::{
    club::{Club, email},
    fixture::Response,
};

const SPACE: &str = "/admin/spaces/berlin";
const PAGE: &str = "/admin/spaces/berlin/holidays";

async fn owner(club: &Club) -> Browser<'_> {
    club.set("olga", json!({"role": "admin"})).await;
    club.change("spaces/berlin", json!({"closures": []})).await;
    Browser::signed_in_as(&club.app, &email("olga")).await
}

async fn preview(owner: &mut Browser<'_>, file: &str) -> Response {
    let form = owner.open(PAGE).await.form(PAGE);
    upload(owner, &form, Some(("file", file))).await
}

fn calendar(events: &[&str]) -> String {
    let events = events.iter().map(|event| format!("BEGIN:VEVENT\n{event}\nEND:VEVENT\n"));
    format!("BEGIN:VCALENDAR\n{}END:VCALENDAR\n", events.collect::<String>())
}

async fn closures(club: &Club) -> Value {
    club.read("spaces/berlin/export").await["closures"].take()
}

#[tokio::test]
async fn the_ticked_days_of_a_preview_are_added() {
    let club = Club::new(&["olga"]).await;
    let mut owner = owner(&club).await;
    let file = calendar(&[
        "DTSTART;VALUE=DATE:20260101\nSUMMARY:Past",
        "DTSTART;VALUE=DATE:20260310\nSUMMARY:Whole",
        "DTSTART;VALUE=DATE:20260311\nSUMMARY:Eve",
        "DTSTART;VALUE=DATE:20260312\nSUMMARY:<b>Unwanted",
        "DTSTART;VALUE=DATE:20260313\nRRULE:FREQ=YEARLY;BYEASTER=1\nSUMMARY:Odd",
    ]);
    let page = preview(&mut owner, &file).await;
    says(&page, "&lt;b&gt;Unwanted");
    says(&page, "Odd: it repeats by a rule that is not supported.");
    assert_eq!(closures(&club).await, json!([]));

    let mut form = ticked_forms(&page, PAGE).remove(0).fill("day/2026-03-11/closed", "13:00-24:00");
    form.fields.retain(|(name, _)| name != "day/2026-03-12/add");
    assert_eq!(upload(&mut owner, &form, None).await.status, 303);
    let eve = json!({"date": "2026-03-11", "reason": "Eve", "closed_from": "13:00", "closed_until": "24:00"});
    assert_eq!(closures(&club).await, json!([{"date": "2026-03-10", "reason": "Whole"}, eve]));

    says(&preview(&mut owner, &file).await, "Days that are holidays already: 2");
}

#[tokio::test]
async fn the_longest_preview_is_saved_after_a_question_about_its_bookings() {
    let club = Club::new(&["olga", "anna"]).await;
    let mut owner = owner(&club).await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;
    let event = format!("DTSTART:20260304\nDTEND:20270304\nSUMMARY:{}", "я".repeat(40));

    let page = preview(&mut owner, &calendar(&[&event])).await;
    says(&page, "Later days that do not fit: 165");
    let asked = upload(&mut owner, &ticked_forms(&page, PAGE).remove(0), None).await;
    says(&asked, "This change affects bookings");
    assert_eq!(closures(&club).await, json!([]));

    assert_eq!(owner.submit(&asked.form(PAGE)).await.status, 303);
    assert_eq!(closures(&club).await.as_array().map(Vec::len), Some(200));
}

#[tokio::test]
async fn a_file_that_cannot_be_read_is_told_why() {
    let club = Club::new(&["olga"]).await;
    let mut owner = owner(&club).await;
    for (file, status, why) in [
        ("Date,Name\n".to_owned(), 422, "not an iCalendar file"),
        ("BEGIN:VCALENDAR\nBEGIN:VEVENT\n".to_owned(), 422, "cut off"),
        (String::new(), 422, "empty"),
        ("x".repeat((1 << 20) + 1), 413, "1 MB"),
    ] {
        let page = preview(&mut owner, &file).await;
        assert_eq!(page.status, status);
        says(&page, why);
    }
}

#[tokio::test]
async fn a_half_day_closes_only_its_part() {
    let club = Club::new(&["olga", "anna"]).await;
    let mut owner = owner(&club).await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;

    let form = form_with(&mut owner, SPACE, "holiday/date").await;
    let form = form.fill("holiday/date", "2026-03-04").fill("holiday/closed", "13:00-24:00");
    assert_eq!(owner.submit(&form).await.status, 303);
    club.book("anna", &club.desk, "03-04", (9, 13)).await;
    club.try_book("anna", &club.room, "03-04", (12, 14))
        .await
        .is_problem(422, "outside_opening_hours");

    // The booking until 13:00 stands in the way of an earlier close.
    let earlier = form.fill("holiday/closed", "12:00-24:00");
    says(&owner.submit(&earlier).await, "This change affects bookings");
}

#[tokio::test]
async fn past_holidays_make_room_for_new_ones() {
    let club = Club::new(&[]).await;
    let past = json!({"date": "2020-01-01", "until": "2026-01-31"});
    let ahead = |until| json!({"closures": [past, {"date": "2026-04-01", "until": until}]});

    let space = club.change("spaces/berlin", ahead("2026-05-19")).await;
    assert_eq!(space["closures"][0]["date"], "2026-01-31");
    let space = club.change("spaces/berlin", ahead("2026-05-20")).await;
    assert_eq!(space["closures"][0]["date"], "2026-04-01");

    // The 200th and the 201st day.
    club.change("spaces/berlin", ahead("2026-10-17")).await;
    assert_eq!(club.admin_patch("spaces/berlin", &ahead("2026-10-18")).await.status, 422);
}
