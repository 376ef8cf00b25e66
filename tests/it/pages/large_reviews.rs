//! A review of many payers has their total and the largest changes, on a small page.

use serde_json::json;

use super::browser::Browser;
use super::setup::upload;
use crate::api::club::{Club, email, hours, succeeded};

#[tokio::test]
async fn a_review_of_a_thousand_payers_begins_with_their_total_and_the_largest_change() {
    let club = Club::with_price_list(&["olga"]).await;
    club.set("olga", json!({"role": "admin"})).await;

    // Lite costs 1 a day in March. Zoe joins last, and is the only one who has it all month.
    let row = |number| format!("m{number}@example.com,{number:060},Lite,2026-03-22\n");
    let rows: String = (0..999).map(row).collect();
    let file = format!("email,name,plan,plan_from\n{rows}zoe@example.com,Zoe,Lite,2026-03-01\n");
    club.import_members(&file).await;

    let mut owner = Browser::signed_in_as(&club.app, &email("olga")).await;
    let forms = owner.open("/admin/prices").await.forms("/admin/prices");
    let form = forms.into_iter().find(|form| form.value("code") == "Lite").expect("its form");
    let review = owner.submit(&form.fill("amount", "62").fill("from", "2026-03")).await;

    let words = review.words();
    let (totals, payers) = words.split_once("Zoe").expect("the largest change");
    assert!(totals.contains("Mar 2026 +€10,021.00"), "{totals}");
    assert!(totals.contains("Apr 2026 and every later month +€31,000.00"), "{totals}");
    assert!(!totals.contains("000000") && payers.contains("000000"), "{words}");
    assert!(review.text.len() < 100_000, "{} bytes", review.text.len());
}

#[tokio::test]
async fn a_costly_newcomer_is_shown_beside_hundreds_of_small_changes() {
    let club = Club::with_price_list(&["olga"]).await;
    club.set("olga", json!({"role": "admin"})).await;
    let rows = |plan| (0..250).map(move |number| format!("m{number}@example.com,M,{plan}\n"));
    club.import_members(&format!("email,name,plan\n{}", rows("Lite").collect::<String>())).await;

    let mut owner = Browser::signed_in_as(&club.app, &email("olga")).await;
    let form = owner.open("/admin/imports/members").await.form("/admin/imports/members");
    let changed: String = rows("Flex").collect();
    let file = format!("email,name,plan\n{changed}zoe@example.com,Zoe,Resident\n");
    let words = upload(&mut owner, &form, Some(("file", &file))).await.words();

    let (shown, _) = words.split_once("Further payers").expect("some are left out");
    let (_, review) = shown.split_once("All invoices together").expect("the totals");
    assert!(review.contains("Zoe"), "{review}");
}

#[tokio::test]
async fn a_warning_is_shown_beside_hundreds_of_larger_changes() {
    let club = Club::with_price_list(&["olga", "anna"]).await;
    club.set("olga", json!({"role": "admin"})).await;
    let tiny = json!({"name": "Tiny", "code": "Flex", "allowances": [hours(1, "room")]});
    succeeded(club.admin_post("plans", &tiny).await);
    club.set("anna", json!({"plan": "Flex"})).await;
    club.book("anna", &club.room, "03-04", (9, 12)).await;
    let rows: String = (0..250).map(|number| format!("m{number}@example.com,Lite\n")).collect();
    club.import_members(&format!("email,plan\n{rows}")).await;

    let mut owner = Browser::signed_in_as(&club.app, &email("olga")).await;
    let form = owner.open("/admin/imports/members").await.form("/admin/imports/members");
    let file = format!("email,plan\n{}{},Tiny\n", rows.replace("Lite", "Resident"), email("anna"));
    let words = upload(&mut owner, &form, Some(("file", &file))).await.words();
    assert!(words.contains("exceed an allowance that allows no more"), "{words}");
}
