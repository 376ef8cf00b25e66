//! The titles and agendas of single dates, when the sheet changes their series.

use serde_json::{Value, json};

use super::{browser, error_at};
use crate::api::{
    club::{Club, local, succeeded},
    fixture::{patch, post},
};

/// Anna's meeting on three Tuesdays, of which the date at `special` has texts of its own. Also
/// returns the series' page and the ids of its bookings.
async fn meeting(special: usize) -> (Club, String, Vec<String>) {
    let club = Club::new(&["anna"]).await;
    let body = json!({
        "desk": club.room, "starts_at": local("03-03", 9), "every": "week", "until": "2026-03-17",
        "title": "Base", "description": "Usual", "attendees": [{"email": "out@example.org"}],
    });
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    let id = |record: &Value| record["id"].as_str().expect("an id").to_owned();
    let dates: Vec<_> = series["bookings"].as_array().expect("bookings").iter().map(id).collect();

    let own = json!({"title": "Once", "description": "Budget"});
    succeeded(
        club.call("anna", patch(&format!("/api/v1/bookings/{}", dates[special])).json(&own)).await,
    );
    (club, format!("/series/{}", id(&series)), dates)
}

async fn agendas(club: &Club, dates: &[String]) -> Vec<Value> {
    let mut agendas = Vec::new();
    for date in dates {
        agendas.push(club.booking("anna", date).await["description"].take());
    }
    agendas
}

#[tokio::test]
async fn a_date_keeps_its_own_agenda_unless_the_form_has_shown_it() {
    for (opened, wanted) in [(0, ["New", "Budget", "New"]), (1, ["New", "New", "New"])] {
        let (club, _, dates) = meeting(1).await;
        let mut anna = browser(&club, "anna").await;
        let sheet = anna.open(&format!("/bookings/{}/edit?scope=all", dates[opened])).await;
        let form = sheet.form(&format!("/bookings/{}/move", dates[opened]));

        assert_eq!(anna.submit(&form.fill("description", "New")).await.status, 303);

        assert_eq!(agendas(&club, &dates).await, wanted);
    }
}

#[tokio::test]
async fn the_wish_for_no_email_is_not_dropped_for_several_dates() {
    let (club, _, dates) = meeting(1).await;
    let mut anna = browser(&club, "anna").await;
    let sheet = anna.open(&format!("/bookings/{}/edit?scope=all", dates[0])).await;
    let form = sheet.form(&format!("/bookings/{}/move", dates[0]));

    let refused = anna.submit(&form.fill("description", "New").fill("silent", "yes")).await;

    assert!(error_at(&refused, "silent").contains("always emailed"));
    assert!(refused.text.contains("New</textarea>"));
    assert_eq!(agendas(&club, &dates).await, ["Usual", "Budget", "Usual"]);
}

#[tokio::test]
async fn the_series_page_has_the_usual_texts_and_edits_those() {
    let (club, page, dates) = meeting(0).await;
    let mut anna = browser(&club, "anna").await;

    let shown = anna.open(&page).await;

    let facts = shown.text.split("<dl class=\"facts\">").nth(1).expect("facts");
    let facts = facts.split("</dl>").next().expect("their end");
    assert!(facts.contains("Base") && !facts.contains("Budget"), "{facts}");
    assert!(shown.text.contains(&format!("/bookings/{}/edit?scope=all", dates[1])));
}
