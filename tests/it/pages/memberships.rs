//! Tests of the pages of membership plans, assigned desks and usage, without scripts.

use axum::http::StatusCode;
use serde_json::json;

use super::{admin::admin, browser::Browser};
use crate::api::fixture::{Fixture, OPERATOR, TOMORROW, at, get, patch, post};

const ANNA: &str = "anna@example.com";

#[tokio::test]
async fn an_administrator_gives_a_plan_and_the_member_sees_what_is_left() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let mut root = admin(&app).await;
    assert!(anna.open("/bookings").await.links("/membership").is_empty());
    let form = root.open("/admin/plans").await.form("/admin/plans");
    let form = form.fill("name", "Flex <5>").fill("kinds", "desk");
    let refused = root.submit(&form.clone().fill("hours_per_month", "many")).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains("value=\"Flex &lt;5&gt;\""), "{}", refused.text);
    let created = root.submit(&form.fill("hours_per_month", "5")).await;
    let plan_page = root.follow(&created).await.links("/admin/plans/").remove(0);

    let user = get(&format!("/api/v1/admin/users/{ANNA}")).token(OPERATOR);
    let user = app.succeeds(user).await;
    let action = format!("/admin/users/{}", user["id"].as_str().expect("an id"));
    let path = format!("{action}/membership/plan");
    let form = root.open(&path).await.form(&path);
    let plan = plan_page.trim_start_matches("/admin/plans/");
    let given = root.save(&form.fill("plan", plan)).await;
    assert!(given.header("location").starts_with(&action), "{given:?}");

    let token = app.access(ANNA).await;
    let desks = app.desks().await;
    app.book(&token, &desks[0], "10:00", "12:00").await;
    let ends = format!("starts_at={}&ends_at={}", at("13:00"), at("17:00")).replace('+', "%2B");
    let confirm = format!("/spaces/nevsky/book?desk={}&{ends}", desks[0]);
    for path in ["/bookings", "/membership"] {
        let text = anna.open(path).await.text;
        assert!(
            text.contains("Limit for Mar 2026: you can book 3\u{a0}h more, of 5\u{a0}h."),
            "{path}: {text}"
        );
    }
    let preview = anna.open(&confirm).await.text;
    assert!(preview.contains("Your plan includes 5 hours a month."), "{preview}");
    assert!(preview.contains("Shorten to 13:00–\u{2060}16:00"), "{preview}");

    let form = root.open(&plan_page).await.form(&format!("{plan_page}/delete"));
    let refused = root.submit(&form).await;
    assert_eq!(refused.status, StatusCode::CONFLICT);
    assert!(refused.text.contains("This plan still has members"));
    let usage = root.open("/admin/usage").await;
    assert!(usage.text.contains(ANNA) && usage.text.contains("2\u{a0}h"));
    let file = root.open("/admin/usage.csv").await.text;
    assert!(file.ends_with(",Flex <5>,0,0,0,0,0,0,120\r\n"), "{file}");
}

/// Whether the list of desks offers this one tomorrow at noon.
async fn offers(browser: &mut Browser<'_>, desk: &str) -> bool {
    let path = format!("/spaces/nevsky?date={TOMORROW}&from=12:00&to=13:00&view=table");
    let page = browser.open(&path).await.text;
    let row = page.split("<tr").find(|row| row.contains(&format!(">{desk}<")));
    row.expect("every desk has a row").contains(">Available<")
}

#[tokio::test]
async fn desks_outside_the_plan_are_not_offered() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    app.give_plan(ANNA, &json!({"name": "Calm", "zones": ["Quiet"]})).await;
    assert!(offers(&mut anna, "A-1").await && !offers(&mut anna, "A-3").await);
    let page = anna.open(&format!("/spaces/nevsky?date={TOMORROW}")).await;
    assert!(page.text.contains("are shown as blocked"));
}

#[tokio::test]
async fn an_owner_releases_a_desk_and_takes_it_back() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, ANNA).await;
    let mut root = admin(&app).await;
    let mut boris = Browser::signed_in(&app, "boris@example.com").await;
    let desk = app.desks().await.remove(0);
    let path = "/admin/spaces/nevsky/assignments";
    let form = root.open(path).await.form(path).fill("desk", &desk);
    let refused = root.submit(&form.clone().fill("assigned_to", "nobody@example.com")).await;
    assert!(refused.text.contains("No account uses this email address."));
    let assigned = root.save(&form.fill("assigned_to", ANNA)).await;
    let unassign = root.follow(&assigned).await.form_with(path, "ending");
    assert!(offers(&mut anna, "A-1").await && !offers(&mut boris, "A-1").await);

    let form = anna.open("/membership").await.form(&format!("/desks/{desk}/release"));
    let form = form.fill("from", TOMORROW);
    let refused = anna.submit(&form).await;
    assert!(refused.text.contains("be before the first"), "{}", refused.text);
    let form = form.fill("until", TOMORROW);
    let same_days = anna.submit(&form.clone().fill("take_back", "yes")).await;
    assert_eq!(same_days.header("location"), "/membership?done=taken-back");
    let released = anna.submit(&form).await;
    let take_back = anna.follow(&released).await.form(&format!("/desks/{desk}/take-back"));
    assert!(offers(&mut boris, "A-1").await);
    let token = app.access("boris@example.com").await;
    let his = app.book(&token, &desk, "10:00", "11:00").await;
    for (is_shown, name) in [(false, "Another member"), (true, "Boris")] {
        let profile = json!({"display_name": "Boris", "show_on_plan": is_shown});
        app.succeeds(patch("/api/v1/me").token(&token).json(&profile)).await;
        let refused = anna.submit(&take_back.clone().fill("key", &name.replace(' ', "-"))).await;
        let said = format!("{name} has booked your desk: Tomorrow, 10:00");
        assert!(refused.text.contains(&said), "{}", refused.text);
    }
    let cancel = format!("/api/v1/bookings/{}/cancel", his.body["id"].as_str().expect("an id"));
    app.succeeds(post(&cancel).token(&token)).await;
    assert_eq!(anna.submit(&take_back).await.status, StatusCode::SEE_OTHER);
    assert!(!offers(&mut boris, "A-1").await);
    let unassign = unassign.fill("ending_until", "2026-03-02");
    assert_eq!(root.save(&unassign).await.status, StatusCode::SEE_OTHER);
    assert!(offers(&mut boris, "A-1").await);
}
