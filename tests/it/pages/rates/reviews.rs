//! A change is reviewed if somebody would pay otherwise, and what is saved is what is invoiced.

use serde_json::json;

use super::{
    PLANS, ROOM_RATE, assert_says, in_euros, owner_of, page_of_plan, page_of_room, priced_lines,
    set_rate,
};
use crate::api::club::{Club, hours, succeeded, with_overage};
use crate::api::fixture::Response;
use crate::pages::statements::{id_of, page_of};

/// Anna is a Resident, for 310 a month.
async fn with_resident() -> Club {
    let club = in_euros().await;
    club.add_priced_plan("Resident", "310").await;
    club.set("anna", json!({"plan": "Resident"})).await;
    club
}

/// Types a fee on the plan's form, and returns the page that follows.
async fn enter_fee(club: &Club, amount: &str, start: &str) -> Response {
    let mut owner = owner_of(club).await;
    let page = page_of_plan(club, "Resident").await;
    let form = owner.open(&page).await.form_with(&page, "price");
    let saved = owner.save(&form.fill("price", amount).fill("terms_from", start)).await;
    owner.follow(&saved).await
}

#[tokio::test]
async fn a_first_rate_names_the_plans_that_would_pay_it() {
    let club = with_resident().await;
    let mut owner = owner_of(&club).await;
    let form = owner.open(PLANS).await.form("/admin/rates/desk");

    let review = owner.submit(&form.fill("amount", "24")).await;
    assert!(review.is_review());
    assert_says(&review.words(), "Resident");
    assert_says(&review.words(), "Desks No price €24.00 a day");
    assert_eq!(club.read("invoicing").await["rates"], json!([]));
}

#[tokio::test]
async fn a_plan_without_a_limit_is_not_named() {
    let club = with_resident().await;
    let unlimited = json!({"unit": "days", "amount": null, "kinds": ["desk"]});
    club.change("plans/Resident", json!({"allowances": [unlimited]})).await;
    let mut owner = owner_of(&club).await;
    let form = owner.open(PLANS).await.form("/admin/rates/desk");

    let words = owner.submit(&form.fill("amount", "24")).await.words();
    assert_says(&words, "Without a plan");
    assert!(!words.contains("Resident"), "{words}");
}

#[tokio::test]
async fn only_a_stored_allowance_is_shown_as_unlimited() {
    let club = with_resident().await;
    let mut owner = owner_of(&club).await;
    let page = page_of_plan(&club, "Resident").await;
    assert!(!owner.open(&page).await.text.contains('∞'));

    let unlimited = json!({"unit": "days", "amount": null, "kinds": ["desk"]});
    club.change("plans/Resident", json!({"allowances": [unlimited]})).await;
    assert!(owner.open(&page).await.text.contains('∞'));
}

#[tokio::test]
async fn no_more_without_an_amount_is_not_dropped() {
    let club = with_resident().await;
    let mut owner = set_rate(&club, "desk", "24").await;
    let page = page_of_plan(&club, "Resident").await;
    let form = owner.open(&page).await.form_with(&page, "allowances/0/kinds");

    let refused = owner.submit(&form.fill("allowances/0/overage", "no")).await;
    assert_says(&refused.words(), "Enter how much is included, or 0.");
}

#[tokio::test]
async fn a_higher_rate_is_reviewed() {
    let club = in_euros().await;
    let mut owner = set_rate(&club, "room", "20").await;
    let form = owner.open(PLANS).await.form(ROOM_RATE);

    let review = owner.submit(&form.fill("amount", "25")).await;
    assert_says(&review.words(), "Rooms €20.00 an hour €25.00 an hour");
}

#[tokio::test]
async fn a_rooms_own_price_is_reviewed() {
    let club = in_euros().await;
    let mut owner = set_rate(&club, "room", "20").await;
    let room = page_of_room(&club);
    let form = owner.open(&room).await.form(&format!("{room}/price"));

    let review = owner.submit(&form.fill("price", "50")).await;
    assert_says(&review.words(), "R €20.00 an hour €50.00 an hour");
}

#[tokio::test]
async fn a_rooms_weight_is_reviewed() {
    let club = in_euros().await;
    let mut owner = set_rate(&club, "room", "20").await;
    let action = format!("/admin/desks/{}", club.room);
    let form = owner.open(&page_of_room(&club)).await.form_with(&action, "charge_percent");

    let review = owner.submit(&form.fill("charge_percent", "200")).await;
    assert_says(&review.words(), "R €20.00 an hour €40.00 an hour");

    owner.confirm(&review).await;
    club.book("anna", &club.room, "03-10", (9, 10)).await;
    assert_eq!(priced_lines(&club, "03").await, ["anna ROOM-HOUR 2 20.00"]);
}

#[tokio::test]
async fn a_planned_rise_can_be_taken_back() {
    let club = with_resident().await;
    enter_fee(&club, "330", "next").await;
    assert_eq!(priced_lines(&club, "04").await, ["anna Resident 1 330.00"]);

    enter_fee(&club, "310", "next").await;
    assert_eq!(priced_lines(&club, "04").await, ["anna Resident 1 310.00"]);

    // Nothing is left of it that would end a later change.
    enter_fee(&club, "320", "").await;
    assert_eq!(priced_lines(&club, "04").await, ["anna Resident 1 320.00"]);
}

#[tokio::test]
async fn a_planned_rise_can_be_brought_forward() {
    let club = with_resident().await;
    enter_fee(&club, "330", "next").await;
    enter_fee(&club, "330", "").await;
    assert_eq!(priced_lines(&club, "03").await, ["anna Resident 1 330.00"]);
}

#[tokio::test]
async fn a_planned_rise_outlasts_a_change_of_something_else() {
    let club = in_euros().await;
    club.plan("anna", &[with_overage(hours(0, "room"))]).await;
    let mut owner = owner_of(&club).await;
    let page = page_of_plan(&club, "anna").await;

    let steps: [&[_]; 3] = [
        &[("allowances/0/overage", "own"), ("allowances/0/price", "15")],
        &[("allowances/0/price", "18"), ("terms_from", "next")],
        &[("allowances/0/amount", "1"), ("terms_from", "next")],
    ];
    for fields in steps {
        let mut form = owner.open(&page).await.form_with(&page, "allowances/0/kinds");
        for (name, value) in fields {
            form = form.fill(name, value);
        }
        assert_eq!(owner.save(&form).await.status, 303);
    }

    club.book("anna", &club.room, "04-01", (9, 11)).await;
    assert_eq!(priced_lines(&club, "04").await, ["anna ANNA-ROOM 1 18.00"]);
}

/// It is 20 April, and March's closed invoice has Anna's fee for April.
async fn with_april_invoiced() -> Club {
    let club = with_resident().await;
    club.change("invoicing", json!({"fees_in_advance": true})).await;
    club.go_to("04-20", 9).await;
    succeeded(club.close("03").await);
    club
}

#[tokio::test]
async fn a_new_fee_begins_after_the_invoiced_month() {
    let club = with_april_invoiced().await;
    let saved = succeeded(club.try_price("Resident", json!({"amount": "341"})).await);

    assert_eq!(saved["from"], "2026-05");
    assert_eq!(priced_lines(&club, "04").await, ["anna Resident 1 341.00"]);
}

#[tokio::test]
async fn a_price_that_is_no_fee_begins_at_once() {
    let club = with_april_invoiced().await;
    club.price("LUNCH", "12").await;
    let saved = succeeded(club.try_price("LUNCH", json!({"amount": "14"})).await);
    assert_eq!(saved["from"], "2026-04");
}

#[tokio::test]
async fn a_new_text_for_an_invoiced_fee_spares_the_planned_one() {
    let club = with_april_invoiced().await;
    club.price("Resident", "341").await;
    succeeded(club.try_price("Resident", json!({"amount": "310", "account": "4000"})).await);
    assert_eq!(priced_lines(&club, "04").await, ["anna Resident 1 341.00"]);
}

#[tokio::test]
async fn the_form_says_that_an_invoiced_fee_changes_next_month() {
    let club = with_april_invoiced().await;
    let words = enter_fee(&club, "341", "").await.words();
    assert_says(&words, "€310 a month · €341.00 from May 2026");
    assert_says(&words, "This month’s fees are invoiced, so a new price begins in May 2026.");

    enter_fee(&club, "310", "").await;
    assert_eq!(priced_lines(&club, "04").await, ["anna Resident 1 310.00"]);
}

#[tokio::test]
async fn the_review_of_a_new_payer_has_a_total_for_each_invoice() {
    let club = with_resident().await;
    let acme = json!({"name": "Acme", "pays_for_members": true});
    succeeded(club.admin_post("teams", &acme).await);
    let mut owner = owner_of(&club).await;
    let path = format!("{}/membership/team", page_of(&club, "anna").await);
    let form = owner.open(&path).await.form(&path).fill("team", &id_of(&club, "teams/Acme").await);

    let words = owner.submit(&form.fill("team_from", "2026-04-01")).await.words();
    assert_says(&words, "Net total €310.00 €0.00");
    assert_says(&words, "Net total, paid by Acme €0.00 €310.00 +€310.00");
}

#[tokio::test]
async fn the_review_of_prorating_leaves_out_whole_months() {
    let club = with_resident().await;
    club.go_to("04-02", 9).await;

    let change = json!({"prorate": true, "from": "2026-04"});
    let review = succeeded(club.admin_patch("invoicing?dry_run=true", &change).await);
    assert_eq!(review["months"], json!([]));
}

#[tokio::test]
async fn set_a_price_leads_to_a_field_that_removes_the_warning() {
    let club = in_euros().await;
    club.plan("anna", &[with_overage(hours(1, "room"))]).await;
    club.book("anna", &club.room, "03-10", (9, 12)).await;
    let mut owner = set_rate(&club, "room", "20").await;

    let page = page_of_plan(&club, "anna").await;
    let month = owner.open("/admin/statement").await;
    assert_says(&month.words(), "Not in the total.");
    let link = month.links(&page).remove(0);
    let opened = owner.open(link.split('#').next().expect("a path")).await;
    assert!(opened.text.contains("class=\"own-price asked\""), "{link}");

    let form = opened.form_with(&page, "allowances/0/kinds");
    owner.save(&form.fill("allowances/0/price", "15")).await;
    assert!(!owner.open("/admin/statement").await.words().contains("Not in the total."));
    assert_eq!(priced_lines(&club, "03").await, ["anna ANNA-ROOM 2 15.00"]);
}

#[tokio::test]
async fn set_a_price_also_works_beside_a_teams_percentage() {
    let club = in_euros().await;
    club.price("LUNCH", "12").await;
    let mut allowance = with_overage(hours(0, "room"));
    allowance["percent_off"] = 20.into();
    club.team(&["anna"], &[allowance]).await;
    club.book("anna", &club.room, "03-10", (9, 11)).await;

    let mut owner = owner_of(&club).await;
    let team = format!("/admin/teams/{}", id_of(&club, "teams/Acme").await);
    let link = owner.open("/admin/statement").await.links(&format!("{team}?tab=details")).remove(0);
    let form = owner.open(&link).await.form_with(&team, "allowances/0/kinds");

    assert_eq!(owner.save(&form.fill("allowances/0/price", "15")).await.status, 303);
    assert!(!owner.open("/admin/statement").await.words().contains("Not in the total."));
}

#[tokio::test]
async fn a_dry_run_lists_the_prices_that_would_change() {
    let club = in_euros().await;
    set_rate(&club, "room", "20").await;

    let dearer = json!({"amount": "30", "day_amount": "180"});
    let review = succeeded(club.try_price("ROOM-HOUR?dry_run=true", dearer).await);

    let expected = json!([{
        "plan": null, "team": null, "kind": "room", "place": null, "from": "2026-03",
        "before": {"unit": "hours", "amount": "20.00", "day_amount": null},
        "after": {"unit": "hours", "amount": "30.00", "day_amount": "180.00"},
    }]);
    assert_eq!(review["prices"], expected);
}

#[tokio::test]
async fn a_planned_rate_is_a_sentence_of_its_own() {
    let club = in_euros().await;
    let mut owner = set_rate(&club, "room", "20").await;

    succeeded(club.try_price("ROOM-HOUR", json!({"amount": "30", "from": "2026-05"})).await);

    let words = owner.open(PLANS).await.words();
    assert_says(&words, "Rooms cost €20 an hour. Planned: €30.00 from May 2026.");
}
