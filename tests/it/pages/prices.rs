//! Prices in the forms of plans and places, the price list, extras, and amounts at month's end.

use serde_json::json;

use super::{
    admin::admin,
    browser::Browser,
    review::undo_of,
    statements::{id_of, page_of},
};
use crate::api::club::{Club, days, email, succeeded, with_overage};

/// Anna has the plan "anna", and one day of overage. Returns the path of that plan too.
async fn with_overage_day() -> (Club, String) {
    let club = Club::with_front_desk(&["anna"]).await;
    club.change("invoicing", json!({"currency": "EUR"})).await;
    club.plan("anna", &[with_overage(days(0, "desk"))]).await;
    club.book("anna", &club.desk, "03-09", (9, 10)).await;

    let plan = format!("/admin/plans/{}", id_of(&club, "plans/anna").await);
    (club, plan)
}

#[tokio::test]
async fn a_plans_form_makes_codes_for_its_prices_and_its_review_shows_the_amounts() {
    let (club, plan) = with_overage_day().await;
    let mut root = admin(&club.app).await;
    let form = root.open(&plan).await.form(&plan);

    let review = root.submit(&form.fill("price", "1.234,50")).await;
    assert!(review.words().contains("+€1,234.50"), "{}", review.words());
    let saved = root.confirm(&review).await;
    assert_eq!(club.invoices("03").await, ["anna ANNA 1 1234.50", "anna 1"]);
    assert_eq!(root.open(&plan).await.form(&plan).value("price"), "1234.50");

    let undo = undo_of(&mut root, &saved).await;
    root.submit(&undo).await;
    assert_eq!(club.invoices("03").await, ["anna 1"]);
    assert_eq!(club.read("prices").await["items"], json!([]));
}

#[tokio::test]
async fn an_unclear_price_keeps_the_form_and_saves_nothing() {
    let (club, plan) = with_overage_day().await;
    let mut root = admin(&club.app).await;
    let form = root.open(&plan).await.form(&plan);

    let refused = root.submit(&form.fill("name", "Flex").fill("price", "1,234")).await;
    assert!(refused.words().contains("thousands or decimals"), "{}", refused.words());
    assert_eq!(refused.form(&plan).value("price"), "1,234");
    assert_eq!(club.read("plans/anna").await["name"], "anna");
}

#[tokio::test]
async fn another_code_brings_its_own_price() {
    let (club, plan) = with_overage_day().await;
    club.change("plans/anna", json!({"code": "OLD"})).await;
    club.price("OLD", "10").await;
    club.price("OTHER", "99").await;

    let mut root = admin(&club.app).await;
    let form = root.open(&plan).await.form(&plan);
    root.save(&form.fill("code", "OTHER")).await;
    assert_eq!(club.invoices("03").await[0], "anna OTHER 1 99.00");
}

#[tokio::test]
async fn a_room_gets_its_price_on_its_page() {
    let (club, _) = with_overage_day().await;
    club.walk_in("gil", "03-10", (9, 11)).await;

    let mut root = admin(&club.app).await;
    let page = format!("/admin/spaces/berlin/places/{}", club.room);
    let form = root.open(&page).await.form(&format!("{page}/price"));
    root.save(&form.fill("price", "40")).await;
    assert_eq!(club.invoices("03").await[1], "gil R 2 40.00");
}

#[tokio::test]
async fn a_monthly_rent_is_never_charged_for_each_hour() {
    let (club, _) = with_overage_day().await;
    club.walk_in("gil", "03-10", (9, 11)).await;

    let mut root = admin(&club.app).await;
    let page = format!("/admin/spaces/berlin/places/{}", club.room);
    let action = format!("{page}/price");
    let form = root.open(&page).await.form(&action);
    root.save(&form.fill("price", "900").fill("per", "month")).await;

    assert_eq!(club.invoices("03").await[1], "gil R 2");
    let words = root.open("/admin/statement").await.words();
    assert!(words.contains("The price of R is for another unit"), "{words}");

    let form = root.open(&page).await.form(&action);
    root.save(&form.fill("per", "hour")).await;
    assert_eq!(club.invoices("03").await[1], "gil R 2 900.00");
}

#[tokio::test]
async fn an_hourly_price_is_never_the_rent_of_a_month() {
    let (club, _) = with_overage_day().await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna"), "code": "DESK"})).await;
    let has_line = async |line: &str| club.invoices("03").await.iter().any(|it| it == line);

    succeeded(club.try_price("DESK", json!({"amount": "5", "per": "hour"})).await);
    club.price("DESK", "6").await;
    assert!(has_line("anna DESK 1").await);

    succeeded(club.try_price("DESK", json!({"amount": "200", "per": "month"})).await);
    assert!(has_line("anna DESK 1 200.00").await);
}

#[tokio::test]
async fn an_owner_without_prices_sees_none() {
    let (club, _) = with_overage_day().await;
    let mut root = admin(&club.app).await;
    for path in ["/admin/statement", &page_of(&club, "anna").await] {
        let words = root.open(path).await.words();
        assert!(words.contains("anna"), "{words}");
        for word in ["€", "No price", "Export invoices", "Extras"] {
            assert!(!words.contains(word), "{path} has {word}");
        }
    }
}

#[tokio::test]
async fn a_price_that_a_closed_month_lacks_is_set_from_its_page_and_issues_its_invoice() {
    let (club, _) = with_overage_day().await;
    club.price("LUNCH", "8").await;
    club.sell(json!({"code": "MAILBOX", "user": email("anna")})).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    let mut root = admin(&club.app).await;
    let month = root.open("/admin/statement?month=2026-03").await;
    assert!(month.words().contains("MAILBOX has no price"), "{}", month.words());
    let page = root.open(&month.links("/admin/prices?").remove(0)).await;
    let saved = root.save(&page.forms("/admin/prices").remove(0).fill("amount", "1500")).await;
    assert_eq!(club.invoices("03").await[1], "anna MAILBOX 1 1500.00");

    assert!(root.follow(&saved).await.forms("/admin/undo").is_empty());
    assert_eq!(club.listed("2026-03").await[0]["issued"], true);
}

#[tokio::test]
async fn no_undo_takes_a_price_from_a_month_that_was_closed_with_it() {
    let (club, _) = with_overage_day().await;
    club.sell(json!({"code": "LUNCH", "user": email("anna")})).await;
    club.go_to("04-02", 9).await;

    let mut root = admin(&club.app).await;
    let form = root.open("/admin/prices").await.form("/admin/prices");
    let saved = root.save(&form.fill("description", "Lunch").fill("amount", "8")).await;
    let undo = undo_of(&mut root, &saved).await;
    succeeded(club.close("03").await);
    root.submit(&undo).await;
    assert_eq!(club.invoices("03").await[1], "anna LUNCH 1 8.00");
}

#[tokio::test]
async fn staff_add_an_extra_from_a_members_page_and_undo_it() {
    let (club, _) = with_overage_day().await;
    club.price("LUNCH", "8").await;

    let mut root = admin(&club.app).await;
    let link = root.open(&page_of(&club, "anna").await).await.links("/admin/extras").remove(0);
    let form = root.open(&link).await.form("/admin/extras");
    let saved = root.submit(&form.fill("code", "LUNCH").fill("quantity", "2,5")).await;
    assert_eq!(club.invoices("03").await[1], "anna LUNCH 2.5 8.00");
    assert!(root.open("/admin/statement").await.words().contains("€20.00"));

    let undo = root.follow(&saved).await.forms("/admin/extras/delete").remove(0);
    root.submit(&undo).await;
    assert_eq!(club.invoices("03").await.len(), 1);
}

#[tokio::test]
async fn each_of_120_extras_can_be_removed_on_the_page() {
    let (club, _) = with_overage_day().await;
    club.price("LUNCH", "8").await;
    let sale = json!({"code": "LUNCH", "quantity": 1, "user": email("anna")});
    for _ in 0..120 {
        succeeded(club.admin_post("sales", &sale).await);
    }

    let mut root = admin(&club.app).await;
    let page = root.open(&format!("/admin/extras?user={}", email("anna"))).await;
    assert_eq!(page.forms("/admin/extras/delete").len(), 120);
}

#[tokio::test]
async fn a_correction_names_its_booking() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(days(0, "desk"))]).await;
    club.book("anna", &club.desk, "03-09", (9, 10)).await;
    let waived = club.book("anna", &club.desk, "03-10", (9, 10)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);
    club.waive(&waived).await;

    let mut root = admin(&club.app).await;
    let page = root.open("/admin/statement").await;
    assert_eq!(page.links("/bookings/bkg_"), [format!("/bookings/{waived}")]);
}

#[tokio::test]
async fn a_ticket_that_is_sold_today_pays_for_yesterdays_visit() {
    let (club, _) = with_overage_day().await;
    club.go_to("03-10", 9).await;

    let mut root = admin(&club.app).await;
    let page = page_of(&club, "anna").await;
    let form = root.open(&page).await.form(&format!("{page}/passes"));
    root.submit(&form).await;
    assert_eq!(club.lines_with("03", "over").await, [""; 0]);
    assert_eq!(club.lines_with("03", "pass_used").await, ["anna pass_used 1"]);
}

#[tokio::test]
async fn the_front_desk_sells_extras_without_seeing_fees_or_amounts() {
    let (club, _) = with_overage_day().await;
    club.change("settings", json!({"front_desk_sees_members": true})).await;
    club.add_priced_plan("SPECIAL", "4200").await;
    club.price("LUNCH", "8").await;

    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;
    let page = desk.open(&format!("/admin/extras?user={}", email("anna"))).await;
    assert!(page.text.contains("LUNCH"));
    assert!(!page.text.contains("SPECIAL") && !page.text.contains('€'));
}

#[tokio::test]
async fn a_new_plan_offers_no_undo_that_would_only_remove_its_price() {
    let (club, _) = with_overage_day().await;
    let mut root = admin(&club.app).await;
    let form = root.open("/admin/plans").await.form("/admin/plans");
    let saved = root.save(&form.fill("name", "Flex").fill("price", "190")).await;
    let words = root.follow(&saved).await.words();
    assert!(words.contains("€190 a month") && !words.contains("Undo"), "{words}");
}

#[tokio::test]
async fn a_member_is_not_told_that_prorated_days_are_free() {
    let (club, _) = with_overage_day().await;
    club.change("invoicing", json!({"prorate": true})).await;
    club.add_priced_plan("FLEX", "310").await;
    club.set("anna", json!({"plan": "FLEX", "plan_from": "2026-04-11"})).await;
    club.go_to("04-20", 9).await;

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let words = anna.open("/membership?month=2026-04").await.words();
    assert!(words.contains("20 of 30 days") && words.contains("€206.67"), "{words}");
    assert!(!words.contains("not counted"), "{words}");
}

#[tokio::test]
async fn a_new_price_never_replaces_that_of_something_else() {
    let (club, _) = with_overage_day().await;
    succeeded(club.try_price("LUNCH", json!({"amount": "12", "description": "Lunch"})).await);
    let before = club.read("prices").await;

    let mut root = admin(&club.app).await;
    for code in ["LUNCH", "lunch"] {
        let form = root.open("/admin/prices").await.forms("/admin/prices").remove(0);
        let form = form.fill("description", "Printing").fill("amount", "0.1").fill("code", code);
        assert!(root.submit(&form).await.words().contains("already in the list"));
    }
    assert_eq!(club.read("prices").await, before);
}

#[tokio::test]
async fn a_company_begins_to_pay_in_this_month_or_the_chosen_one() {
    let (club, _) = with_overage_day().await;
    club.change("plans/anna", json!({"code": "FLEX"})).await;
    club.team(&["anna"], &[]).await;
    club.go_to("04-02", 9).await;
    let is_annas = async |month| club.invoices(month).await.iter().any(|it| it.starts_with("anna"));

    let mut root = admin(&club.app).await;
    let team = format!("/admin/teams/{}", id_of(&club, "teams/Acme").await);
    let details = format!("{team}?tab=details");
    let form = root.open(&details).await.form(&team);
    root.save(&form.fill("pays_for_members", "yes").fill("pays_from", "2026-07")).await;
    assert_eq!([is_annas("06").await, is_annas("07").await], [true, false]);

    // Saving something else leaves the month as it is.
    let form = root.open(&details).await.form(&team);
    root.save(&form.fill("billing_email", "pay@acme.example")).await;
    assert!(is_annas("06").await);

    club.change("teams/Acme", json!({"pays_for_members": false})).await;
    let form = root.open(&details).await.form(&team);
    root.save(&form.fill("pays_for_members", "yes")).await;
    assert_eq!([is_annas("03").await, is_annas("04").await], [true, false]);
}

#[tokio::test]
async fn the_extras_of_a_booking_are_added_up_and_named_before_it_is_cancelled() {
    let (club, _) = with_overage_day().await;
    let booking = club.book("anna", &club.desk, "03-10", (9, 10)).await;
    for quantity in [8, 2] {
        club.sell(json!({"code": "LUNCH", "booking": booking, "quantity": quantity})).await;
    }

    let mut root = admin(&club.app).await;
    assert!(root.open("/admin/statement").await.words().contains("10 × LUNCH"));
    let words = root.open(&format!("/admin/bookings/{booking}/cancel")).await.words();
    assert!(words.contains("are cancelled with") && words.contains("8 × LUNCH"), "{words}");
}
