//! An outside customer's series has one link and one invoice, and may lie outside opening hours.

use serde_json::{Value, json};

use super::customer_links::{club, new_token, page, press, set_code};
use super::weekly::{series_path, starts};
use super::{calendar_of, path, to, token_of};
use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::{OPERATOR, Response, delete, get, patch, post};

/// Thursdays from 5 March, 19:00 to 21:00, for a school.
async fn try_class(club: &Club, by: &str, mut body: Value) -> Response {
    body["desk"] = club.room.clone().into();
    body["starts_at"] = local("03-05", 19).into();
    body["ends_at"] = local("03-05", 21).into();
    body["every"] = "week".into();
    body["guest"] = json!({"name": "Lingua School", "email": email("school")});
    body["without_host"] = true.into();
    club.call(by, post("/api/v1/bookings/series").json(&body)).await
}

async fn daytime_club() -> Club {
    let club = club().await;
    club.open_daily("09:00", "18:00").await;
    club
}

async fn eight_evenings(club: &Club) -> Value {
    succeeded(try_class(club, "desk", json!({"until": "2026-04-23", "override_rules": true})).await)
}

#[tokio::test]
async fn eight_evenings_are_one_email_one_link_and_one_invoice_a_month() {
    let club = daytime_club().await;
    try_class(&club, "desk", json!({"until": "2026-04-23"})).await.is_problem(409, "conflicts");
    let series = eight_evenings(&club).await;
    assert_eq!(starts(&series).len(), 8);

    let emails = club.emails().await;
    assert_eq!(to(&emails, "school").len(), 1);
    assert_eq!(calendar_of(&emails, "school").len(), 8);
    let token = token_of(&emails, "school");

    set_code(&club, "Wombat 1199").await;
    for date in ["03-05", "03-12", "03-19", "03-26"] {
        club.go_to(date, 19).await;
        assert!(press(&club, &token, "/requests/check-in").await.text.contains("Wombat 1199"));
    }
    club.go_to("04-01", 9).await;
    assert_eq!(club.invoices("03").await, ["Lingua School ROOM 8 20.00"]);
}

#[tokio::test]
async fn only_staff_book_a_series_for_a_customer() {
    let club = club().await;
    let response = try_class(&club, "anna", json!({"until": "2026-04-23"})).await;
    response.is_problem(403, "forbidden");
}

#[tokio::test]
async fn an_endless_series_rolls_on_in_the_evening_but_not_on_a_holiday() {
    let club = daytime_club().await;
    club.two_weeks_ahead(json!({})).await;
    club.close_on(&["03-19"]).await;
    let body = json!({"rolling": true, "override_rules": true});
    let series = succeeded(try_class(&club, "desk", body).await);

    club.roll_to("03-13").await;
    let now = club.series_now(&series).await;
    assert_eq!(starts(&now), ["03-05 19:00", "03-12 19:00", "03-26 19:00"]);
    assert_eq!(now["skipped"], json!([{"date": "2026-03-19", "code": "closed"}]));
    assert_eq!(club.invoices("03").await, ["Lingua School ROOM 6 20.00"]);
}

#[tokio::test]
async fn a_correction_on_one_date_holds_for_the_whole_series() {
    let club = daytime_club().await;
    let series = eight_evenings(&club).await;
    let mistyped = new_token(&club, "school").await;

    let correction = json!({"guest": {"email": email("teacher")}});
    let date = path(&series["bookings"][2], "");
    succeeded(club.call("desk", patch(&date).json(&correction)).await);
    let mut inbox = Vec::new();
    assert_eq!(club.deliver(&mut inbox).await, 1);
    assert_eq!(calendar_of(&inbox, "teacher").len(), 8);

    assert!(!page(&club, &mistyped).await.text.contains("Lingua"));
    assert!(page(&club, &token_of(&inbox, "teacher")).await.text.contains("Quokka 4827"));
    assert!(!club.stores(&email("school")));
}

#[tokio::test]
async fn she_cancels_one_date_and_a_second_press_cancels_no_other() {
    let club = daytime_club().await;
    let series = eight_evenings(&club).await;
    let token = new_token(&club, "school").await;

    let mut browser = crate::pages::browser::Browser::new(&club.app);
    let shown = browser.open(&format!("/requests/confirm?token={token}")).await;
    let form = &shown.forms("/requests/withdraw")[0];
    browser.submit(form).await;
    browser.submit(form).await;

    let left = starts(&club.series_now(&series).await);
    assert_eq!((left.len(), left[0].as_str()), (7, "03-12 19:00"));
}

#[tokio::test]
async fn staff_move_and_cancel_it_and_the_customer_is_told() {
    let club = daytime_club().await;
    let series = eight_evenings(&club).await;
    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;

    let later = json!({"start_time": "20:00", "end_time": "22:00"});
    succeeded(club.call("desk", patch(&series_path(&series, "")).json(&later)).await);
    club.deliver(&mut inbox).await;
    assert_eq!(calendar_of(&inbox, "school")[0], "03-05 20:00");

    succeeded(club.call("desk", post(&series_path(&series, "/cancel"))).await);
    club.deliver(&mut inbox).await;
    assert!(calendar_of(&inbox, "school").is_empty());
    assert!(club.invoices("03").await.is_empty());
}

#[tokio::test]
async fn erasing_the_customer_ends_the_series_and_the_link() {
    let club = daytime_club().await;
    club.two_weeks_ahead(json!({})).await;
    let body = json!({"rolling": true, "override_rules": true, "title": "Spanish B1"});
    let series = succeeded(try_class(&club, "desk", body).await);
    let token = new_token(&club, "school").await;

    let customer =
        format!("/api/v1/admin/customers/{}", series["customer"].as_str().expect("a text"));
    club.app.succeeds(delete(&customer).token(OPERATOR)).await;
    club.roll_to("03-20").await;

    assert!(starts(&club.series_now(&series).await).is_empty());
    assert!(!page(&club, &token).await.status.is_success());
    assert!(!club.stores("Spanish B1"));
}

#[tokio::test]
async fn booking_anyway_names_the_standing_series_that_it_would_displace() {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    let series = club.rolling(json!({})).await;

    // The series is on Tuesdays at 9, and has not reached April yet.
    for (date, displaced) in [("04-14", json!([series["id"]])), ("04-15", Value::Null)] {
        let time = json!({"starts_at": local(date, 9), "ends_at": local(date, 11)});
        let body = json!({
            "desk": club.room, "intervals": [time], "without_host": true, "override_rules": true,
        });
        let checked =
            succeeded(club.call("desk", post("/api/v1/bookings/check").json(&body)).await);
        assert_eq!(checked["displaced_series"], displaced, "{checked}");
    }
}

#[tokio::test]
async fn an_endless_series_that_gets_an_end_keeps_todays_price() {
    let club = daytime_club().await;
    club.two_weeks_ahead(json!({})).await;
    let body = json!({"rolling": true, "override_rules": true});
    let series = succeeded(try_class(&club, "desk", body).await);
    club.price("ROOM", "50").await;

    let end = json!({"until": "2026-05-28"});
    succeeded(club.call("desk", patch(&series_path(&series, "")).json(&end)).await);
    club.roll_to("03-20").await;
    club.roll_to("03-27").await;

    assert_eq!(club.invoices("04").await, ["Lingua School ROOM 4 50.00"]);
}

#[tokio::test]
async fn closed_dates_do_not_name_the_customer_who_takes_the_series_over() {
    let club = daytime_club().await;
    let series = eight_evenings(&club).await;
    club.go_to("04-01", 9).await;
    succeeded(club.close("03").await);

    let correction = json!({"guest": {"name": "Quokka Choir", "email": email("choir")}});
    let date = path(&series["bookings"][5], "");
    succeeded(club.call("desk", patch(&date).json(&correction)).await);

    assert_eq!(club.invoices("04").await, ["Quokka Choir ROOM 8 20.00"]);
    let march = club.call("desk", get(&path(&series["bookings"][3], ""))).await;
    assert!(!march.text.contains("Choir"));
}
