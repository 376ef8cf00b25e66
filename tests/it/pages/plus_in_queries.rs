//! Tests of a plus sign that is typed into a query without escaping, in the API and on the pages.

use axum::http::StatusCode;

use super::browser::Browser;
use crate::api::fixture::{Fixture, OPERATOR, at, get};

const ANNA: &str = "anna+desk@example.com";

async fn with_a_booking() -> (Fixture, String) {
    let app = Fixture::with_space().await;
    let desk = app.desks().await.remove(0);
    let booked = app.book(&app.member(ANNA).await, &desk, "10:00", "12:00").await;
    assert_eq!(booked.status, StatusCode::CREATED);
    (app, desk)
}

#[tokio::test]
async fn the_api_understands_a_bare_plus() {
    let (app, _) = with_a_booking().await;
    for query in [
        format!("users?email={ANNA}"),
        "users?email=anna+".to_owned(),
        format!("bookings?user={ANNA}"),
        format!("bookings?from={}&to={}", at("11:00"), at("11:30")),
        "bookings?from=2026-03-03T11:00:00.5+03:00".to_owned(),
        format!("audit?actor={ANNA}"),
        format!("audit?account={ANNA}"),
    ] {
        let list = async |query: &str| {
            let call = get(&format!("/api/v1/admin/{query}")).token(OPERATOR);
            app.send(call).await.body
        };
        let escaped = list(&query.replace('+', "%2B")).await;
        assert!(escaped["items"][0].is_object(), "{query}: {escaped}");
        assert_eq!(list(&query).await, escaped, "{query}");
    }
}

#[tokio::test]
async fn the_pages_understand_a_bare_plus() {
    let (app, desk) = with_a_booking().await;
    app.admin("admin@example.com").await;
    let mut browser = Browser::signed_in_as(&app, "admin@example.com").await;
    for query in
        ["users?email", "bookings?user", "audit?actor", "audit?account", "spaces/nevsky/book?user"]
    {
        // A browser sends the spaces around a pasted address as plus signs too.
        for sent in [ANNA.to_owned(), format!("+{ANNA}+")] {
            let page = browser.open(&format!("/admin/{query}={sent}")).await;
            let field = format!("value=\"{ANNA}\"");
            assert!(page.text.contains(&field), "{query}={sent}");
        }
    }
    let from = at("15:00");
    let to = at("16:00");
    let ends = format!("desk={desk}&starts_at={from}&ends_at={to}");
    for query in [
        format!("book?{ends}"),
        format!("book?c={desk}.{from}"),
        format!("together?{ends}"),
        format!("again?{ends}"),
        format!("wait?{ends}"),
    ] {
        let page = browser.open(&format!("/spaces/nevsky/{query}")).await;
        assert_eq!(page.status, StatusCode::OK, "{query}");
        assert!(page.text.contains("15:00–\u{2060}16:00"), "{query}");
    }
}
