//! Month's end, waivers, visits and the review of new terms, without scripts.

use serde_json::json;

use super::{
    admin::admin,
    browser::{Browser, forms_in},
    review::undo_of,
};
use crate::api::{
    club::{Club, days, email, hours, succeeded, with_overage},
    fixture::Response,
};
use mesto_booking::values::format::NEWEST;

pub(super) async fn id_of(club: &Club, path: &str) -> String {
    club.read(path).await["id"].as_str().expect("an id").to_owned()
}

pub(super) async fn page_of(club: &Club, name: &str) -> String {
    format!("/admin/users/{}", id_of(club, &format!("users/{}", email(name))).await)
}

/// Anna has had a plan of 5 days since the start of March and has used them. It is the 28th.
async fn late_in_march() -> Club {
    let club = Club::new(&["anna", "boris"]).await;
    club.plan("anna", &[days(5, "desk")]).await;
    club.plan("boris", &[with_overage(days(0, "desk"))]).await;
    club.team(&[], &[with_overage(hours(2, "room"))]).await;
    club.import("anna", "D", &["03-03", "03-04", "03-05", "03-09", "03-10"]).await;
    club.book("anna", &club.room, "03-02", (9, 17)).await;
    club.go_to("03-28", 9).await;
    club
}

#[tokio::test]
async fn new_terms_show_what_they_do_to_past_days_and_undo_restores_the_statement() {
    let club = late_in_march().await;
    let mut root = admin(&club.app).await;
    let anna = page_of(&club, "anna").await;
    let smaller = id_of(&club, "plans/boris").await;
    let team = id_of(&club, "teams/Acme").await;
    let before = [club.lines("03").await, club.lines("04").await];
    for (field, value, effect) in [
        ("plan", "", "without any limit"),
        ("plan", &smaller, "0 days / 0 days +5 days"),
        ("team", &team, "2 h / 2 h +6 h"),
    ] {
        for (from, keeps_march) in [("2026-03-01", false), ("2026-04-01", true)] {
            let path = format!("{anna}/membership/{field}");
            let form = root.open(&path).await.form(&path).fill(field, value);
            let review = root.submit(&form.fill(&format!("{field}_from"), from)).await;
            assert!(keeps_march || review.words().contains(effect), "{}", review.words());
            assert_eq!(club.lines("03").await, before[0]);

            let sent = root.confirm(&review).await;
            let after = club.lines_with("03", "allowance").await;
            let is_kept = after.iter().all(|it| before[0].contains(it)) && after.len() == 3;
            assert_eq!(is_kept, keeps_march, "{field} {from}: {after:?}");

            let undo = undo_of(&mut root, &sent).await;
            root.submit(&undo).await;
            assert_eq!([club.lines("03").await, club.lines("04").await], before, "{field} {from}");
        }
    }
}

#[tokio::test]
async fn an_undo_of_new_terms_reaches_a_month_that_has_ended_since() {
    let club = late_in_march().await;
    club.go_to("03-31", 23).await;
    let mut root = admin(&club.app).await;
    let anna = page_of(&club, "anna").await;
    let before = [club.lines("03").await, club.lines("04").await];
    let path = format!("{anna}/membership/plan");
    let form = root.open(&path).await.form(&path);
    let sent = root.save(&form.fill("plan", "").fill("plan_from", "2026-03-01")).await;
    let undo = undo_of(&mut root, &sent).await;
    assert_ne!(club.lines("03").await, before[0]);
    club.go_to("04-01", 1).await;
    root.submit(&undo).await;
    assert_eq!([club.lines("03").await, club.lines("04").await], before);
}

#[tokio::test]
async fn an_undo_of_a_cancellation_restores_the_charges() {
    let club = Club::new(&["anna", "boris"]).await;
    club.team(&["anna", "boris"], &[with_overage(hours(2, "room"))]).await;
    let booking = club.book("anna", &club.room, "03-10", (9, 11)).await;
    club.book("boris", &club.room, "03-11", (9, 11)).await;
    club.pass("anna", hours(5, "room")).await;
    let before = club.lines("03").await;
    club.cancel("anna", &booking).await;
    let mut root = admin(&club.app).await;
    let mut undo = root.open("/admin/users").await.form_with("/admin/users", "form");
    undo.action = format!("/bookings/{booking}/undo");
    root.submit(&undo).await;
    assert_eq!(club.lines("03").await, before);
}

#[tokio::test]
async fn a_plan_for_many_asks_too_and_can_wait_for_the_next_month() {
    let club = late_in_march().await;
    let mut root = admin(&club.app).await;
    let before = [club.lines("03").await, club.lines("04").await];
    let users = [
        id_of(&club, "users/anna@example.com").await,
        id_of(&club, "users/boris@example.com").await,
    ]
    .join(" ");
    for from in ["2026-03-01", "2026-04-01"] {
        let mut form = root.open("/admin/users").await.form_with("/admin/users", "form");
        form.fields.retain(|(name, _)| ["form", "key", "page"].contains(&name.as_str()));
        let form = form.fill("users", &users).fill("plan", "").fill("plan_from", from);
        let asked = root.submit(&form).await;
        assert!(
            asked.text.contains("anna@example.com") && asked.text.contains("boris@example.com"),
            "{}",
            asked.text
        );
        let sent = root.confirm(&asked).await;
        assert_eq!(club.lines_with("04", "plan").await, [""; 0]);
        assert_eq!(
            club.lines_with("03", "plan 1").await.len(),
            if from == "2026-04-01" { 2 } else { 0 }
        );
        let undo = undo_of(&mut root, &sent).await;
        root.submit(&undo).await;
        assert_eq!([club.lines("03").await, club.lines("04").await], before, "{from}");
    }
}

#[tokio::test]
async fn new_allowances_and_a_default_plan_can_begin_with_the_next_month() {
    let club = late_in_march().await;
    club.app.register(&email("carl")).await;
    club.import("carl", "D", &["03-12"]).await;
    let mut root = admin(&club.app).await;
    let before = club.lines("03").await;
    let plan = id_of(&club, "plans/anna").await;
    let page = format!("/admin/plans/{plan}");
    for (path, field, value) in
        [(page.as_str(), "allowances/0/amount", "1"), ("/admin/settings", "default_plan", &plan)]
    {
        let form = root.open(path).await.form_with(path, field);
        let asked = root.submit(&form.fill(field, value)).await;
        assert!(asked.words().contains("Start in Apr 2026"), "{}", asked.text);
        root.save(&asked.review_form("terms_from")).await;
        assert!(root.open(path).await.text.contains("holds from Apr 2026"));
    }
    let form = root.open(&page).await.form(&page);
    root.save(&form.fill("hours_per_month", "99")).await;
    assert_eq!(club.lines("03").await, before);
    club.book("carl", &club.desk, "03-30", (9, 10)).await;
    club.book("carl", &club.desk, "04-01", (9, 10)).await;
    club.is_refused("carl", &club.desk, "04-02", (9, 10)).await;
    assert_eq!(
        [club.balances("anna", "03").await, club.balances("anna", "04").await],
        ["plan 5/5", "plan 0/1"]
    );
}

#[tokio::test]
async fn the_owner_closes_a_month_and_puts_a_mistake_right() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.plan("anna", &[json!({"unit": "days", "amount": 1, "kinds": ["desk", "room"]})]).await;
    let booking = club.book("anna", &club.desk, "03-09", (9, 10)).await;
    club.book("anna", &club.room, "03-09", (9, 10)).await;
    club.walk_in("gil", "03-10", (9, 11)).await;
    club.go_to("04-02", 9).await;
    let mut root = admin(&club.app).await;
    let march = "/admin/statement?month=2026-03";
    assert_eq!(root.open("/admin/today").await.links("/admin/statement?"), [march]);
    let own = page_of(&club, "anna").await.replace("users", "statement") + "?month=2026-03";
    assert!(root.open(&own).await.text.contains("Desks + Rooms: 1 day"));
    let open = root.open(march).await;
    assert!(open.text.contains("gil@example.com"));
    root.submit(&open.form("/admin/statements/2026-03/close")).await;
    assert_eq!(root.open("/admin/today").await.links("/admin/statement?"), [""; 0]);
    let table = |page: Response| {
        page.text
            .split_once("id=\"results\"")
            .expect("a table")
            .1
            .split("</main>")
            .next()
            .map(str::to_owned)
    };
    let closed = table(root.open(march).await);

    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;
    let path = root.open(&format!("/bookings/{booking}")).await.links("/admin/bookings/").remove(0);
    let form = root.open(&path).await.form(&format!("/admin/bookings/{booking}/waive"));
    assert_eq!(root.submit(&form).await.status, 422);
    root.submit(&form.fill("reason", "No <b>heating")).await;
    let visit = desk.open("/admin/spaces/berlin/visit").await.form("/admin/spaces/berlin/visit");
    let visit =
        visit.fill("user", &email("anna")).fill("desk", &club.desk).fill("date", "2026-03-11");
    let wrong =
        desk.submit(&visit.clone().fill("starts_at", "9:70").fill("ends_at", "12:00")).await;
    assert!(
        wrong.status.is_client_error() && wrong.text.contains("value=\"9:70\""),
        "{}",
        wrong.text
    );
    let asked = desk.submit(&visit.fill("starts_at", "09:00").fill("ends_at", "12:00")).await;
    let sent = desk.submit(&asked.form("/admin/spaces/berlin/visit")).await;
    assert_eq!(
        club.lines_with("04", "correction").await,
        ["anna correction 0 over 1 plan_allowance 03"]
    );
    assert!(root.open("/admin/statement").await.text.contains("Corrections of closed months"));
    assert_eq!(table(root.open(march).await), closed);

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    assert!(anna.open(&format!("/bookings/{booking}")).await.text.contains("No &lt;b&gt;heating"));
    assert!(anna.open("/membership?month=2026-03").await.text.contains("1 day / 1 day"));
    assert!(anna.open("/profile").await.text.contains("for 60 days after"));
    let undo = undo_of(&mut desk, &sent).await;
    desk.submit(&undo).await;
    assert_eq!(club.lines_with("04", "correction").await, [""; 0]);
}

#[tokio::test]
async fn staff_are_offered_overage_after_a_refusal_and_an_upgraded_owner_the_names() {
    let club = Club::in_format(8, &["anna"]).await;
    club.plan("anna", &[days(0, "desk")]).await;
    club.app.replica.set_format(NEWEST);
    let mut root = admin(&club.app).await;
    let path = "/admin/spaces/berlin/book";
    let form = root.open(&format!("{path}?date=2026-03-09")).await.form(path);
    let refused = root.submit(&form.fill("user", &email("anna")).fill("desk", &club.desk)).await;
    assert!(refused.text.contains("name=\"allow_overage\""), "{}", refused.text);
    let asked = root.submit(&refused.form(path).fill("allow_overage", "yes")).await;
    assert!(asked.text.contains("name=\"allow_overage\" value=\"yes\" checked"), "{}", asked.text);
    root.submit(&asked.form(path).fill("allow_overage", "yes")).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/0+1");

    let offer = root.open("/admin/statement").await.text;
    let offer = forms_in(offer.split_once("month-head").expect("a heading").1, "/admin/statement")
        .remove(0);
    root.submit(&offer.fill("invoice_names_days", "60")).await;
    assert_eq!(
        succeeded(club.admin_patch("settings", &json!({"verify_email": false})).await)["invoice_names_days"],
        60
    );
    assert!(!root.open("/admin/statement").await.text.contains("names-offer"));
}

#[tokio::test]
async fn a_plan_that_gains_rooms_next_month_has_none_until_then() {
    let club = late_in_march().await;
    club.change("plans/anna", json!({"kinds": ["desk"]})).await;
    let mut root = admin(&club.app).await;
    let page = format!("/admin/plans/{}", id_of(&club, "plans/anna").await);
    let mut form = root.open(&page).await.form(&page).fill("terms_from", "next");
    form.fields.extend(["desk", "room"].map(|it| ("kinds".to_owned(), it.to_owned())));
    assert_eq!(root.save(&form).await.status, 303);
    club.change("plans/anna", json!({"hours_per_month": 99})).await;
    club.try_book("anna", &club.room, "03-30", (9, 10)).await.is_problem(409, "not_in_plan");
    club.book("anna", &club.room, "04-01", (9, 10)).await;
}

#[tokio::test]
async fn a_manager_who_is_moved_manages_no_other_team_and_its_page_has_only_its_own_hours() {
    let club = Club::new(&["anna"]).await;
    club.team(&["anna"], &[with_overage(hours(1, "room"))]).await;
    club.set("anna", json!({"manages_team": true})).await;
    club.book("anna", &club.room, "03-04", (9, 12)).await;
    let beta = succeeded(club.admin_post("teams", &json!({"name": "Beta"})).await);
    let beta = beta["id"].as_str().expect("an id");
    club.go_to("03-20", 9).await;
    let mut root = admin(&club.app).await;
    let anna = page_of(&club, "anna").await;
    let path = format!("{anna}/membership/team");
    let form = root.open(&path).await.form(&path);
    root.save(&form.fill("team", beta).fill("team_from", "2026-03-20")).await;
    let account = club.read("users/anna@example.com").await;
    assert_eq!(account["manages_team"], false, "{account}");
    let page = root.open(&format!("/admin/statement?team={beta}")).await.text;
    assert!(page.contains("anna@example.com") && !page.contains("tag bad"), "{page}");
    let page = root.open("/admin/statement").await.text;
    assert!(page.contains("(team, Acme)"), "{page}");
}
