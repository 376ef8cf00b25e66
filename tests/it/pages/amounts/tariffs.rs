//! A day's cap and a percentage off read rightly wherever an amount is explained.
//!
//! The room costs 30 an hour and at most 180 a day, and Boris has 20% off. So 3 hours cost him 72,
//! and 8 hours 144.

use serde_json::json;

use super::{does_not_say, priced_club, room_sheet, says};
use crate::api::club::{Club, hours, local, succeeded, with_overage};
use crate::api::statements::cells;
use crate::pages::{admin::admin, calendar::browser};

async fn club_with_tariffs() -> Club {
    let club = priced_club().await;
    club.set_desk(&club.room, json!({"code": "BIG"})).await;
    succeeded(club.try_price("BIG", json!({"amount": "30", "day_amount": "180"})).await);

    let mut allowance = with_overage(hours(0, "room"));
    allowance["percent_off"] = 20.into();
    club.plan("boris", &[allowance]).await;
    club
}

#[tokio::test]
async fn the_sheet_names_the_cap_and_the_percentage() {
    let club = club_with_tariffs().await;
    let mut boris = browser(&club, "boris").await;

    let short = boris.open(&room_sheet(&club, 9, 12)).await;
    says(&short, "€24.00 an hour, at most €144.00 a day for one booking");
    says(&short, "3 h × €24.00 (20% off)");

    let long = boris.open(&room_sheet(&club, 9, 17)).await;
    says(&long, "1 day × €144.00 (the day’s price, 20% off)");
}

#[tokio::test]
async fn the_email_names_them() {
    let club = club_with_tariffs().await;
    club.emails().await;

    club.book("boris", &club.room, "03-03", (9, 17)).await;

    let text = club.emails().await.remove(0).text;
    assert!(text.contains("€144.00 net (the day’s price, 20% off)"), "{text}");
}

#[tokio::test]
async fn files_count_capped_days_as_days_also_in_a_correction() {
    let club = club_with_tariffs().await;
    club.book("boris", &club.room, "03-03", (9, 12)).await;
    let long = club.book("boris", &club.room, "03-04", (9, 17)).await;
    club.book("boris", &club.room, "03-05", (9, 16)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    let mut invoiced = club.invoices("03").await;
    invoiced.retain(|row| row.starts_with("boris"));
    assert_eq!(invoiced, ["boris BIG 3 24.00", "boris BIG 2 144.00"]);
    let rows = |file: String| {
        let rows = cells(&file, &["code", "quantity", "unit", "note"]);
        rows.into_iter().filter(|row| row.starts_with("BIG")).collect::<Vec<_>>()
    };
    let by_hour = "BIG 3 hours 20% off";
    assert_eq!(
        rows(club.file("statement?month=2026-03").await),
        [by_hour, "BIG 2 days day price, 20% off"]
    );
    let day = "BIG 1 days day price, 20% off";
    assert_eq!(rows(club.file("charges?month=2026-03").await), [by_hour, day, day]);

    // One of the days was only two hours long.
    let ends_at = local("03-04", 11);
    succeeded(club.correct(&long, json!({"ends_at": ends_at})).await);
    let mut corrected = club.invoices("04").await;
    corrected.retain(|row| row.starts_with("boris"));
    corrected.sort();
    assert_eq!(corrected, ["boris BIG -1 144.00", "boris BIG 2 24.00"]);
}

#[tokio::test]
async fn a_statement_counts_discounted_time_without_an_empty_allowance() {
    let club = club_with_tariffs().await;
    club.book("boris", &club.room, "03-03", (9, 12)).await;
    admin(&club.app).await;

    let path = format!("/admin/statement/{}", club.id_of("boris").await.as_str().expect("an id"));
    let page = browser(&club, "root").await.open(&path).await;

    does_not_say(&page, "0 h / 0 h");
    says(&page, "3 h (20% off)");
}

#[tokio::test]
async fn a_room_is_not_sold_as_an_extra() {
    let club = club_with_tariffs().await;
    club.price("LUNCH", "12").await;
    admin(&club.app).await;

    let page = browser(&club, "root").await.open("/admin/extras?user=boris@example.com").await;

    says(&page, "LUNCH");
    does_not_say(&page, "BIG");
}
