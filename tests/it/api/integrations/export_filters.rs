//! An export heeds each filter, or refuses it.

use serde_json::json;

use crate::api::club::{Club, email};
use crate::api::fixture::{OPERATOR, Response, get};

async fn export(club: &Club, query: &str) -> Response {
    club.app.send(get(&format!("/api/v1/admin/exports/{query}")).token(OPERATOR)).await
}

/// Anna books and has lunch in March, and books and has tea in April, which is the current month.
async fn two_months() -> Club {
    let club = Club::new(&["anna"]).await;
    for (code, date) in [("LUNCH", "03-10"), ("TEA", "04-10")] {
        club.price(code, "8").await;
        club.book("anna", &club.room, date, (9, 10)).await;
        club.sell(json!({"code": code, "user": email("anna"), "date": format!("2026-{date}")}))
            .await;
    }
    club.go_to("04-02", 9).await;
    club
}

#[tokio::test]
async fn the_dates_of_a_whole_month_name_that_month() {
    let club = two_months().await;
    for list in ["invoices", "statement", "charges", "usage", "bookings"] {
        let by_dates = export(&club, &format!("{list}?from=2026-03-01&until=2026-03-31")).await;
        let by_month = export(&club, &format!("{list}?month=2026-03")).await;
        assert_eq!((by_dates.status.as_u16(), &by_dates.text), (200, &by_month.text), "{list}");
    }

    let invoices = export(&club, "invoices?from=2026-03-01&until=2026-03-31").await.text;
    assert!(invoices.contains("LUNCH") && !invoices.contains("TEA"), "{invoices}");
    let bookings = export(&club, "bookings?month=2026-03").await.text;
    assert!(bookings.contains("2026-03-10") && !bookings.contains("2026-04-10"), "{bookings}");
}

#[tokio::test]
async fn a_filter_that_would_be_ignored_is_refused() {
    let club = two_months().await;
    club.app.create_space().await;
    let payer = club.id_of("anna").await;
    let of_payer = format!("bookings?payer={}", payer.as_str().expect("an id"));

    for (query, parameter) in [
        ("invoices?from=2026-03-05&until=2026-03-31", "from"),
        ("invoices?from=2026-03-01&until=2026-04-30", "until"),
        ("invoices?from=2026-03-01", "from"),
        ("invoices?until=2026-03-31", "until"),
        ("usage?month=2026-04&from=2026-03-01&until=2026-03-31", "until"),
        ("bookings?month=2026-04&until=2026-03-31", "month"),
        ("members?month=2026-03", "month"),
        ("desks?until=2026-03-31", "until"),
        ("invoices?space=berlin", "space"),
        ("statement?fees=false", "fees"),
        ("statement?part=2", "part"),
        ("charges?program=xero", "program"),
        (&of_payer, "payer"),
    ] {
        let refused = export(&club, query).await;
        refused.is_problem(400, "invalid_query");
        assert_eq!(refused.body["parameter"], parameter, "{query}");
    }
}

#[tokio::test]
async fn usage_by_team_is_not_answered_with_a_csv_by_member() {
    let club = two_months().await;
    let request = get("/api/v1/admin/usage?by=team&format=csv").token(OPERATOR);
    let refused = club.app.send(request).await;
    refused.is_problem(400, "invalid_query");
    assert_eq!(refused.body["parameter"], "by");
}

#[tokio::test]
async fn a_harmless_parameter_stays_accepted() {
    let club = two_months().await;
    for (plain, more) in [
        ("members?", "space=berlin"),
        ("members?", "month=2026-04"),
        ("desks?", "fees=false&part=1"),
        ("statement?", "space=berlin&fees=true"),
        ("invoices?", "from=2026-04-01"),
        ("invoices?month=2026-03", "&from=2026-01-01&until=2026-12-31"),
    ] {
        let wanted = export(&club, plain).await.text;
        assert_eq!(export(&club, &format!("{plain}{more}")).await.text, wanted, "{plain}{more}");
    }
}
