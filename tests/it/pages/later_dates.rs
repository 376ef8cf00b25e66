//! Changing a series on the booking sheet.

use serde_json::json;

use super::{
    browser::{Browser, Form},
    calendar::browser,
};
use crate::api::{
    club::{Club, local, succeeded},
    fixture::{get, patch, post},
};

impl Browser<'_> {
    /// The form that a series' page leads to for changing it.
    pub(crate) async fn series_sheet(&mut self, page: &str) -> Form {
        let links = self.open(page).await.links("/bookings/");
        let link = links.iter().find(|it| it.contains("scope=")).expect("a link");
        let (booking, _) = link.split_once("/edit").expect("the sheet");
        self.open(link).await.form(&format!("{booking}/move"))
    }
}

/// Anna's meeting on three Tuesdays from 9 to 10, and the path of its page.
pub(super) async fn weekly_meeting(club: &Club) -> String {
    let body = json!({"desk": club.room, "starts_at": local("03-03", 9), "ends_at": local("03-03", 10), "rrule": "FREQ=WEEKLY;COUNT=3"});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    format!("/series/{}", series["id"].as_str().expect("an id"))
}

/// The month, day and hour of each of its starts.
async fn starts(club: &Club, page: &str) -> Vec<String> {
    let series = succeeded(club.call("anna", get(&format!("/api/v1/bookings{page}"))).await);
    let bookings = series["bookings"].as_array().expect("bookings").iter();
    let active = bookings.filter(|it| it["status"] == "active");
    Vec::from_iter(active.map(|it| it["starts_at"].as_str().expect("a time")[5..13].to_owned()))
}

#[tokio::test]
async fn the_sheet_changes_one_date_of_a_series_or_all_from_it_on() {
    for (scope, date, until, status, wanted) in [
        ("one", "03-03", "03-17", 303, &["03-03T14", "03-10T09", "03-17T09"][..]),
        ("later", "03-03", "03-10", 303, &["03-03T14", "03-10T14"]),
        ("later", "03-04", "03-18", 303, &["03-04T14", "03-11T14", "03-18T14"]),
        ("later", "03-04", "03-17", 303, &["03-04T14", "03-11T14", "03-18T14"]),
        ("later", "03-12", "03-17", 422, &["03-03T09", "03-10T09", "03-17T09"]),
        ("later", "03-03", "03-17", 409, &["03-03T09", "03-10T09", "03-17T09"]),
    ] {
        let club = Club::new(&["anna", "boris"]).await;
        let page = weekly_meeting(&club).await;
        let mut anna = browser(&club, "anna").await;
        club.meeting("boris", ("03-17", 14, 15), json!({})).await;
        let form = anna.series_sheet(&page).await.fill("scope", scope).fill("title", "Sync");
        let form =
            form.fill("date", &format!("2026-{date}")).fill("until", &format!("2026-{until}"));
        let form = form.fill("starts_at", &local("03-03", 14)).fill("ends_at", &local("03-03", 15));
        let sent = anna.submit(&form).await;
        assert_eq!(sent.status, status, "{scope} {date} {until}: {}", sent.text);
        assert!(status == 303 || sent.text.contains("value=\"Sync\""));
        assert_eq!(starts(&club, &page).await, wanted, "{scope} {date} {until}");
    }
}

#[tokio::test]
async fn the_sheet_names_the_dates_that_a_change_of_later_ones_leaves() {
    let club = Club::new(&["anna"]).await;
    let page = weekly_meeting(&club).await;
    let mut anna = browser(&club, "anna").await;
    let form = anna.series_sheet(&page).await.fill("apply", "yes");

    // The last Tuesday becomes a Wednesday, which lies after the end that the field still has.
    let shown = anna.submit(&form.clone().fill("date", "2026-03-04")).await;
    for text in ["Wed, 4\u{a0}Mar – Wed, 18\u{a0}Mar", "Save 3 dates"] {
        assert!(shown.text.contains(text), "{text}: {}", shown.text);
    }

    let refused = anna.submit(&form.fill("date", "2026-03-12")).await;
    assert!(refused.text.contains("id=\"about-date\""), "{}", refused.text);
}

#[tokio::test]
async fn the_former_form_of_a_series_still_changes_it() {
    let club = Club::new(&["anna"]).await;
    let page = weekly_meeting(&club).await;
    let mut anna = browser(&club, "anna").await;
    let mut form = anna.series_sheet(&page).await;
    form.fields.retain(|(name, _)| name == "form" || name == "key");
    form.action = format!("{page}/change");
    anna.submit(&form.fill("from", &local("03-10", 9)).fill("start_time", "11:00")).await;
    assert_eq!(starts(&club, &page).await, ["03-03T09", "03-10T11", "03-17T11"]);
}

#[tokio::test]
async fn an_old_sheet_takes_back_no_change_of_the_series() {
    for change in [json!({"start_time": "14:00"}), json!({"until": "2026-03-24"})] {
        let club = Club::new(&["anna"]).await;
        let page = weekly_meeting(&club).await;
        let mut anna = browser(&club, "anna").await;
        let form = anna.series_sheet(&page).await.fill("title", "Sync");
        succeeded(club.call("anna", patch(&format!("/api/v1/bookings{page}")).json(&change)).await);
        let changed = starts(&club, &page).await;
        let refused = anna.submit(&form).await;
        assert!(refused.status.is_client_error() && refused.text.contains("value=\"Sync\""));
        assert_eq!(starts(&club, &page).await, changed);
    }
}

#[tokio::test]
async fn later_dates_follow_a_moved_date_to_one_weekday() {
    let club = Club::new(&["anna"]).await;
    let page = weekly_meeting(&club).await;
    let mut anna = browser(&club, "anna").await;
    let action = anna.series_sheet(&page).await.action;
    for (scope, date) in [("one", "2026-03-04"), ("later", "2026-03-05")] {
        let form = anna.open(&action.replace("/move", "/edit")).await.form(&action);
        assert_eq!(anna.submit(&form.fill("scope", scope).fill("date", date)).await.status, 303);
    }
    assert_eq!(starts(&club, &page).await, ["03-05T09", "03-12T09", "03-19T09"]);
}
