//! A repeating booking on the sheet: the button counts the dates that it then books.

use serde_json::json;

use super::{BOOK, browser, new_sheet};
use crate::api::{
    club::{Club, hours},
    fixture::post,
};

/// The month and the day of each of Anna's bookings, in order.
async fn dates(club: &Club) -> Vec<String> {
    let active = club.active("anna").await;
    let starts = active.iter().map(|booking| booking["starts_at"].as_str().expect("a time"));
    let mut dates = Vec::from_iter(starts.map(|start| start[5..10].to_owned()));
    dates.sort();
    dates
}

#[tokio::test]
async fn taken_and_closed_dates_are_skipped_and_named_before_booking() {
    let club = Club::new(&["anna", "boris"]).await;
    club.meeting("boris", ("03-10", 9, 10), json!({})).await;
    club.change("spaces/berlin", json!({"closures": [{"date": "2026-03-17"}]})).await;
    let mut anna = browser(&club, "anna").await;
    let form = new_sheet(&club, &mut anna).await.fill("every", "week").fill("until", "2026-03-31");

    // Without the list of skipped dates, the button has promised all of them.
    let shown = anna.submit(&form).await;
    assert_eq!(shown.status, 409);
    for words in [
        "10 Mar is skipped:</strong> R is already booked 09:00",
        "17 Mar is skipped",
        "Book 3 dates",
    ] {
        assert!(shown.text.replace('\u{a0}', " ").contains(words), "{words}: {}", shown.text);
    }

    assert_eq!(anna.submit(&shown.form(BOOK)).await.status, 303);
    assert_eq!(dates(&club).await, ["03-03", "03-24", "03-31"]);
}

#[tokio::test]
async fn a_date_is_skipped_only_for_the_time_that_it_was_shown_for() {
    let club = Club::new(&["anna", "boris"]).await;
    club.meeting("boris", ("03-10", 9, 10), json!({})).await;
    let mut anna = browser(&club, "anna").await;
    let form = new_sheet(&club, &mut anna).await.fill("every", "week").fill("until", "2026-03-17");
    let shown = anna.submit(&form.fill("apply", "yes")).await.form(BOOK);
    assert_eq!(shown.value("skipped"), "2026-03-10");

    anna.submit(&shown.fill("starts_at", "14:00").fill("ends_at", "15:00")).await;
    assert_eq!(dates(&club).await, ["03-03", "03-10", "03-17"]);
}

#[tokio::test]
async fn monday_to_friday_books_the_days_that_the_member_lacks() {
    let club = Club::new(&["anna"]).await;
    for date in ["09", "11"] {
        let [from, to] = [9, 17].map(|hour| format!("2026-03-{date}T{hour:02}:00:00+01:00"));
        let body = json!({"desk": club.desk, "starts_at": from, "ends_at": to});
        assert_eq!(club.call("anna", post("/api/v1/bookings").json(&body)).await.status, 201);
    }
    let mut anna = browser(&club, "anna").await;

    let shown = anna.open("/spaces/berlin/again?date=2026-03-09&week=1").await;
    assert!(shown.text.contains("Book 3 dates"), "{}", shown.text);
    let mut form = shown.form("/series");
    let weekdays = ["mon", "tue", "wed", "thu", "fri"];
    form.fields.extend(weekdays.map(|day| ("weekday".to_owned(), day.to_owned())));

    assert_eq!(anna.submit(&form).await.status, 303);
    assert_eq!(dates(&club).await, ["03-09", "03-10", "03-11", "03-12", "03-13"]);
}

#[tokio::test]
async fn dates_past_the_window_or_the_allowance_are_not_booked_now() {
    for (is_window, wanted) in [(true, 3), (false, 2)] {
        let club = Club::new(&["anna"]).await;
        if is_window {
            club.change("spaces/berlin", json!({"rules": {"days_ahead": 20}})).await;
        } else {
            club.plan("anna", &[hours(2, "room")]).await;
        }
        let mut anna = browser(&club, "anna").await;
        let form = new_sheet(&club, &mut anna).await.fill("every", "week");

        // Dates beyond the window are no refusal, so only a preview shows them.
        let form = if is_window { form.fill("apply", "yes") } else { form };
        let shown = anna.submit(&form.fill("until", "2026-03-31")).await;
        assert!(shown.text.contains(&format!("Book {wanted} dates")), "{}", shown.text);
        assert_eq!(anna.submit(&shown.form(BOOK)).await.status, 303);
        assert_eq!(dates(&club).await.len(), wanted);
    }
}

#[tokio::test]
async fn before_series_roll_on_too_many_dates_are_refused_with_the_limit() {
    let club = Club::in_format(9, &["anna"]).await;
    let mut anna = browser(&club, "anna").await;
    let form = new_sheet(&club, &mut anna).await.fill("every", "day");

    let refused = anna.submit(&form.fill("until", "2026-09-03")).await;
    assert_eq!(refused.status, 422);
    assert!(super::error_at(&refused, "until").contains("at most 106 dates"));
    assert_eq!(refused.form(BOOK).value("until"), "2026-09-03");
}
