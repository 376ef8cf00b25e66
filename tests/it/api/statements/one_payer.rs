//! A request about one payer takes no more work in a larger business.

use mesto_booking::values::Meter;
use serde_json::json;

use crate::api::club::{Club, email};

/// The steps that each request about Anna and about her company takes, beside so many strangers to
/// both.
async fn steps_beside(others: usize) -> Vec<(String, usize)> {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    club.set("anna", json!({"plan": "Flex"})).await;
    club.set("boris", json!({"plan": "Flex", "team": "Acme"})).await;
    let rows: String = (0..others).map(|number| format!("m{number}@example.com,Lite\n")).collect();
    club.import_members(&format!("email,plan\n{rows}")).await;

    let anna = club.read(&format!("users/{}", email("anna"))).await["id"].take();
    let acme = club.read("teams/Acme").await["id"].take();
    let meter = Meter::default();
    meter.attach();

    let mut steps = Vec::new();
    for payer in [anna, acme] {
        let query = format!("month=2026-03&payer={}", payer.as_str().expect("an id"));
        let _setup = meter.take();
        let listed = club.read(&format!("invoices?{query}")).await;
        assert_eq!(listed["items"].as_array().map(Vec::len), Some(1));
        steps.push(("the list".to_owned(), meter.take()));

        for file in ["invoices", "statement", "charges"] {
            club.file(&format!("{file}?{query}")).await;
            steps.push((format!("the file of {file}"), meter.take()));
        }
    }
    steps
}

#[tokio::test]
async fn the_invoices_and_files_of_one_payer_read_nobody_else() {
    let small = steps_beside(2).await;
    let large = steps_beside(60).await;

    // One more member would take hundreds of steps.
    for ((request, few), (_, many)) in small.into_iter().zip(large) {
        assert!(many <= few + 10, "{request}: {many} steps against {few}");
    }
}
