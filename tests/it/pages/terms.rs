//! Changing the terms of a member or a team on the pages, without scripts.

use std::sync::Arc;

use mesto_service::use_cases::{MembershipEnd, Reviewed};
use mesto_service::{Admin, Context, Service, Write};
use serde_json::json;

use super::admin::admin;
use super::browser::{Browser, Form};
use super::review::undo_of;
use super::statements::{id_of, page_of};
use crate::api::club::{Club, days, email, hours, succeeded, with_overage};
use crate::api::fixture::{OPERATOR, other};

/// Anna has had Flex since 2 March, and the plan Lite exists too.
async fn with_flex() -> Club {
    let club = Club::new(&["anna", "boris"]).await;
    club.add_plan("Flex", &[with_overage(hours(2, "room"))]).await;
    club.add_plan("Lite", &[days(0, "desk")]).await;
    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-03-02"})).await;
    club
}

/// The form of one of Anna's actions, reached from her page.
async fn form(root: &mut Browser<'_>, club: &Club, action: &str, fields: &[(&str, &str)]) -> Form {
    let page = page_of(club, "anna").await;
    let path = root.open(&page).await.links(&format!("{page}/membership/{action}")).remove(0);
    let form = root.open(&path).await.form(&path);
    fields.iter().fold(form, |form, (name, value)| form.fill(name, value))
}

async fn change(root: &mut Browser<'_>, club: &Club, action: &str, fields: &[(&str, &str)]) {
    let form = form(root, club, action, fields).await;
    let saved = root.save(&form).await;
    assert_eq!(saved.status, 303, "{}", saved.text);
}

/// Withdraws Anna's first planned change.
async fn withdraw(root: &mut Browser<'_>, club: &Club) {
    let page = page_of(club, "anna").await;
    let form = root.open(&page).await.form(&format!("{page}/membership/withdraw"));
    assert_eq!(root.save(&form).await.status, 303);
}

/// The plan that each month from March to August invoices to Anna.
async fn plans(club: &Club) -> String {
    let mut all = Vec::new();
    for month in 3..=8 {
        let statement = club.read(&format!("statements/2026-0{month}")).await;
        let mut lines = statement["lines"].as_array().expect("lines").iter();
        let line = lines
            .find(|it| it["email"] == email("anna") && it["item"] == "plan" && it["quantity"] == 1);
        all.push(line.and_then(|line| line["plan"].as_str()).unwrap_or("-").to_owned());
    }
    all.join(" ")
}

#[tokio::test]
async fn the_plan_that_a_member_has_is_renewed() {
    let club = with_flex().await;
    let mut root = admin(&club.app).await;

    change(&mut root, &club, "plan", &[("plan_from", "2026-05-01"), ("plan_until", "2026-06-30")])
        .await;
    assert_eq!(plans(&club).await, "Flex Flex Flex Flex - -");

    change(&mut root, &club, "plan", &[("plan_from", "2026-06-01")]).await;
    assert_eq!(plans(&club).await, "Flex Flex Flex Flex Flex Flex");
}

#[tokio::test]
async fn a_plan_without_a_last_day_does_not_take_a_notice_back() {
    let club = with_flex().await;
    club.set("anna", json!({"plan_until": "2026-04-30"})).await;
    succeeded(club.end("anna", "06-30", true).await);

    let mut root = admin(&club.app).await;
    let lite = id_of(&club, "plans/Lite").await;
    change(&mut root, &club, "plan", &[("plan", &lite), ("plan_from", "2026-04-01")]).await;
    assert_eq!(plans(&club).await, "Flex Lite Lite Lite - -");
}

#[tokio::test]
async fn a_pause_keeps_the_desk_the_team_and_later_bookings_and_notice_leaves_it_free() {
    let club = with_flex().await;
    club.team(&["anna"], &[]).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    let during = club.book("anna", &club.room, "04-07", (9, 10)).await;
    let after = club.book("anna", &club.room, "05-05", (9, 10)).await;

    let mut root = admin(&club.app).await;
    let pause = form(&mut root, &club, "pause", &[("cancel_bookings", "yes")]).await;
    let review = root.submit(&pause).await;
    assert_eq!(review.links("/bookings/bkg"), [format!("/bookings/{during}")]);
    assert!(review.words().contains("Save and cancel 1 booking"), "{}", review.words());

    root.confirm(&review).await;
    assert_eq!(plans(&club).await, "Flex - Flex Flex Flex Flex");
    assert_eq!(club.lines_with("04", "anna").await, ["anna assigned_desk 1 D"]);
    assert_eq!(club.booking("anna", &after).await["status"], "active");

    change(&mut root, &club, "end", &[("until", "2026-04-30")]).await;
    assert_eq!(plans(&club).await, "Flex - - - - -");
}

#[tokio::test]
async fn an_end_in_the_past_shows_the_hours_that_become_free() {
    let club = with_flex().await;
    let booking = club.book("anna", &club.room, "04-02", (9, 15)).await;
    club.go_to("04-04", 9).await;

    let mut root = admin(&club.app).await;
    let end = form(&mut root, &club, "end", &[("until", "2026-03-31")]).await;
    let review = root.submit(&end).await;
    for shown in ["Rooms 2 h / 2 h +4 h", "1 booking is left without cover"] {
        assert!(review.words().contains(shown), "{}", review.words());
    }
    assert_eq!(review.links("/bookings/bkg"), [format!("/bookings/{booking}")]);
}

#[tokio::test]
async fn a_stale_review_is_shown_again_and_saves_nothing() {
    let club = with_flex().await;
    let mut root = admin(&club.app).await;
    let end = form(&mut root, &club, "end", &[("cancel_bookings", "yes")]).await;
    let first = root.submit(&end).await;

    let booking = club.book("anna", &club.room, "04-07", (9, 10)).await;
    let again = root.confirm(&first).await;
    assert!(again.words().contains("so nothing was saved"), "{}", again.words());
    assert_eq!(again.links("/bookings/bkg"), [format!("/bookings/{booking}")]);
    assert_eq!(plans(&club).await, "Flex Flex Flex Flex Flex Flex");

    root.confirm(&again).await;
    assert_eq!(plans(&club).await, "Flex - - - - -");
}

#[tokio::test]
async fn a_change_that_was_undone_is_reported_as_saved_only_if_it_is_saved_again() {
    let club = with_flex().await;
    let mut root = admin(&club.app).await;
    let end = form(&mut root, &club, "end", &[]).await;
    let review = root.submit(&end).await;

    let saved = root.confirm(&review).await;
    let undo = undo_of(&mut root, &saved).await;
    assert_eq!(root.confirm(&review).await.status, 303, "a repeat");
    root.submit(&undo).await;
    assert_eq!(root.confirm(&review).await.status, 412, "a repeat after the Undo");
    assert_eq!(plans(&club).await, "Flex Flex Flex Flex Flex Flex");

    root.save(&end).await;
    assert_eq!(plans(&club).await, "Flex - - - - -");
}

#[tokio::test]
async fn an_old_confirmation_saves_nothing_that_it_did_not_show() {
    let club = with_flex().await;
    club.team(&["anna"], &[]).await;
    let end = json!({"until": "2026-03-31"});
    succeeded(club.admin_post("teams/Acme/end", &end).await);

    let mut root = admin(&club.app).await;
    let team = format!("/admin/teams/{}", id_of(&club, "teams/Acme").await);
    let keep = root.open(&team).await.form(&format!("{team}/keep"));
    let review = root.submit(&keep).await;
    root.confirm(&review).await;

    club.set("boris", json!({"team": "Acme"})).await;
    succeeded(club.admin_post("teams/Acme/end", &end).await);
    assert!(root.confirm(&review).await.is_review());
    assert_eq!(club.read("users/boris@example.com").await["membership_until"], "2026-03-31");
}

#[tokio::test]
async fn an_undo_leaves_what_the_same_administrator_has_changed_meanwhile() {
    let club = with_flex().await;
    let service = &club.app.service;
    let write = &Write::unkeyed(&Context::new("test"));
    let until = |date: &str| MembershipEnd {
        until: date.parse().expect("a date"),
        cancel_bookings: true,
        expected_version: None,
    };

    // Another request ends Boris between the two commands of the change.
    let change = |target: Arc<Service>| async move {
        target.end_membership(&Admin::Operator, write, &email("anna"), until("2026-04-30")).await?;
        if Arc::ptr_eq(&target, service) {
            let other = (Arc::clone(service), write.clone(), until("2026-03-31"));
            let ended = tokio::spawn(async move {
                other.0.end_membership(&Admin::Operator, &other.1, &email("boris"), other.2).await
            });
            ended.await.expect("it does not panic")?;
        }
        target.end_membership(&Admin::Operator, write, &email("anna"), until("2026-05-31")).await
    };

    let shown = service.review_or_save(&Admin::Operator, None, change).await;
    let Ok(Reviewed::Pending { review, .. }) = shown else { panic!("{shown:?}") };
    let saved = service.review_or_save(&Admin::Operator, Some(&review.digest()), change).await;
    let Ok(Reviewed::Saved { undo: Some(token), .. }) = saved else { panic!("{saved:?}") };

    let token = token.to_string().parse().expect("a token");
    service.undo_terms(&Admin::Operator, &write.context, &token).await.expect("it is undone");
    assert_eq!(plans(&club).await, "Flex Flex Flex Flex Flex Flex");
    assert_eq!(club.read("users/boris@example.com").await["membership_until"], "2026-03-31");
}

#[tokio::test]
async fn an_undo_after_another_change_is_refused_with_a_message() {
    let club = with_flex().await;
    let mut root = admin(&club.app).await;
    let end = form(&mut root, &club, "end", &[]).await;
    let saved = root.save(&end).await;
    let undo = undo_of(&mut root, &saved).await;

    succeeded(club.end("anna", "04-30", true).await);
    let refused = root.submit(&undo).await;
    assert!(root.follow(&refused).await.text.contains("can no longer be undone"));
    assert_eq!(plans(&club).await, "Flex Flex - - - -");
}

#[tokio::test]
async fn a_plan_for_many_shows_what_it_replaces_and_whom_it_leaves_out() {
    let club = with_flex().await;
    club.add_plan("Pro", &[]).await;
    club.set("anna", json!({"plan": "Pro", "plan_from": "2026-04-01"})).await;
    club.book("anna", &club.desk, "04-07", (9, 17)).await;
    let users = [club.id_of("anna").await, club.id_of("boris").await];
    let users = users.map(|id| id.as_str().expect("an id").to_owned()).join(" ");

    let mut root = admin(&club.app).await;
    let form = root.open("/admin/users").await.forms("/admin/users").pop().expect("the table");
    club.app
        .succeeds(other("DELETE", "/api/v1/admin/users/boris@example.com").token(OPERATOR))
        .await;
    let form = form.fill("users", &users).fill("plan", "Lite").fill("plan_from", "2026-04-01");
    let review = root.submit(&form).await;
    for shown in ["Plan: Pro 1 month", "allows no more", "1 could not be changed"] {
        assert!(review.words().contains(shown), "{}", review.words());
    }

    let saved = root.confirm(&review).await;
    assert_eq!(plans(&club).await, "Flex Lite Lite Lite Lite Lite");
    let undo = undo_of(&mut root, &saved).await;
    root.submit(&undo).await;
    assert_eq!(plans(&club).await, "Flex Pro Pro Pro Pro Pro");
}

#[tokio::test]
async fn a_plan_for_many_brings_back_nobody_who_has_given_notice() {
    let club = with_flex().await;
    succeeded(club.end("anna", "04-30", false).await);
    let users = [club.id_of("anna").await, club.id_of("boris").await];
    let users = users.map(|id| id.as_str().expect("an id").to_owned()).join(" ");

    let mut root = admin(&club.app).await;
    let table = root.open("/admin/users").await.forms("/admin/users").pop().expect("the table");
    let table = table.fill("users", &users).fill("plan", "Lite").fill("plan_from", "2026-05-01");
    let review = root.submit(&table).await;
    assert!(review.words().contains("last day of the membership is Thu, 30 Apr"));
    root.confirm(&review).await;
    assert_eq!(plans(&club).await, "Flex Flex - - - -");

    // On her own page it is allowed, and the review says what it means.
    let plan = form(&mut root, &club, "plan", &[("plan_from", "2026-05-01")]).await;
    let review = root.submit(&plan).await;
    assert!(review.words().contains("its last day was set to Thu, 30 Apr"), "{}", review.words());
}

#[tokio::test]
async fn a_plan_that_begins_later_warns_of_free_bookings_and_offers_a_default_plan() {
    let club = with_flex().await;
    let mut root = admin(&club.app).await;
    let path = format!("{}/membership/plan", page_of(&club, "boris").await);
    let form = root.open(&path).await.form(&path).fill("plan_from", "2026-04-01");
    let review = root.submit(&form).await;
    assert!(review.words().contains("without any limit Mon, 2 Mar – Tue, 31 Mar"));

    let lite = id_of(&club, "plans/Lite").await;
    let offer = review.review_form("review_default_plan").fill("review_default_plan", &lite);
    let review = root.submit(&offer).await;
    assert!(!review.words().contains("without any limit"), "{}", review.words());

    let saved = root.confirm(&review).await;
    club.is_refused("boris", &club.desk, "03-10", (9, 10)).await;
    let undo = undo_of(&mut root, &saved).await;
    root.submit(&undo).await;
    assert!(club.read("settings").await["default_plan"].is_null());
}

#[tokio::test]
async fn a_members_page_has_no_open_field() {
    let club = with_flex().await;
    let mut root = admin(&club.app).await;
    let path = page_of(&club, "anna").await;
    assert!(root.open(&path).await.forms(&path).is_empty());

    let details = root.open(&format!("{path}?tab=details")).await.form_with(&path, "phone");
    assert!(details.fields.iter().all(|(name, _)| !["plan", "team"].contains(&name.as_str())));
}

#[tokio::test]
async fn each_kind_of_planned_change_can_be_withdrawn() {
    let club = with_flex().await;
    club.team(&[], &[]).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    let booking = club.book("anna", &club.room, "04-07", (9, 10)).await;
    let before = [club.lines("04").await, club.lines("06").await];

    let mut root = admin(&club.app).await;
    let lite = id_of(&club, "plans/Lite").await;
    let team = id_of(&club, "teams/Acme").await;
    let april = ("team_from", "2026-04-01");
    for (action, fields) in [
        ("plan", &[("plan", lite.as_str())][..]),
        ("team", &[("team", &team), april, ("team_until", "2026-04-30")]),
        ("desk", &[("desk", &club.room), ("gives_up", &club.desk)]),
        ("pause", &[("cancel_bookings", "yes")]),
        ("end", &[("cancel_bookings", "yes")]),
    ] {
        change(&mut root, &club, action, fields).await;

        withdraw(&mut root, &club).await;
        assert_eq!([club.lines("04").await, club.lines("06").await], before, "{action}");
        assert_eq!(club.booking("anna", &booking).await["status"], "active", "{action}");
        let page = root.open(&page_of(&club, "anna").await).await;
        assert!(!page.words().contains("Planned"), "{action}: {}", page.words());
    }
}

#[tokio::test]
async fn a_withdrawn_plan_leaves_no_last_day_behind() {
    let club = with_flex().await;
    let dates = json!({"plan": "Lite", "plan_from": "2026-04-01", "plan_until": "2026-04-30"});
    club.set("boris", dates).await;

    let mut root = admin(&club.app).await;
    let page = page_of(&club, "boris").await;
    let form = root.open(&page).await.form(&format!("{page}/membership/withdraw"));
    root.save(&form).await;
    club.book("boris", &club.desk, "05-05", (9, 10)).await;
}

#[tokio::test]
async fn a_company_leaves_in_one_action_which_can_be_withdrawn() {
    let club = with_flex().await;
    club.team(&["anna"], &[]).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    let booking = club.book("anna", &club.room, "04-07", (9, 10)).await;
    let before = club.lines("04").await;

    let mut root = admin(&club.app).await;
    let team = format!("/admin/teams/{}", id_of(&club, "teams/Acme").await);
    let path = root.open(&team).await.links(&format!("{team}/end")).remove(0);
    let end = root.open(&path).await.form(&path);
    let end = end.fill("end_members", "yes").fill("cancel_bookings", "yes");

    // Older pages had the last day among the team's details.
    let details = root.open(&format!("{team}?tab=details")).await.form(&team);
    for (number, form) in [details.fill("until", "2026-03-31"), end].into_iter().enumerate() {
        let saved = root.save(&form).await;
        assert_eq!(club.lines("04").await, [""; 0], "{number}");
        assert_eq!(club.booking("anna", &booking).await["status"], "cancelled");

        let keep = root.follow(&saved).await.form(&format!("{team}/keep"));
        root.save(&keep).await;
        assert_eq!(club.lines("04").await, before);
        assert_eq!(club.booking("anna", &booking).await["status"], "active");
    }
}

#[tokio::test]
async fn a_new_team_is_reviewed_and_can_be_undone() {
    let club = with_flex().await;
    let mut root = admin(&club.app).await;
    let form = root.open("/admin/teams").await.form("/admin/teams").fill("name", "Acme");
    let review = root.submit(&form).await;
    assert_eq!(club.lines_with("03", "Acme").await, [""; 0]);

    let saved = root.confirm(&review).await;
    assert_eq!(club.lines_with("03", "Acme").await.len(), 1);
    let undo = undo_of(&mut root, &saved).await;
    let undone = root.submit(&undo).await;
    assert_eq!(root.follow(&undone).await.status, 200);
    assert_eq!(club.lines_with("03", "Acme").await, [""; 0]);
}

#[tokio::test]
async fn the_fields_of_older_pages_lead_to_the_same_review() {
    let club = with_flex().await;
    let mut root = admin(&club.app).await;
    let path = page_of(&club, "anna").await;
    let mut old = form(&mut root, &club, "plan", &[("plan", "Lite"), ("plan_from", "")]).await;
    old.action = path;

    let review = root.submit(&old.fill("terms_from", "next")).await;
    assert_eq!(plans(&club).await, "Flex Flex Flex Flex Flex Flex");
    root.confirm(&review).await;
    assert_eq!(plans(&club).await, "Flex Lite Lite Lite Lite Lite");
}

#[tokio::test]
async fn a_paused_member_is_not_told_that_their_membership_has_ended() {
    let club = with_flex().await;
    let pause = json!({"from": "2026-04-01", "until": "2026-04-30"});
    succeeded(club.admin_post("users/anna@example.com/membership/pause", &pause).await);
    club.go_to("04-10", 9).await;

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    for path in ["/membership", "/bookings"] {
        let words = anna.open(path).await.words();
        assert!(words.contains("paused from Wednesday, 1 April") && !words.contains("has ended"));
    }
}

#[tokio::test]
async fn an_undo_does_not_bring_an_end_back_over_a_later_sale() {
    for sells_pass in [true, false] {
        let club = with_flex().await;
        succeeded(club.end("anna", "03-31", true).await);
        let mut root = admin(&club.app).await;
        let page = page_of(&club, "anna").await;
        let form = root.open(&page).await.form(&format!("{page}/membership/withdraw"));
        let saved = root.save(&form).await;
        let undo = undo_of(&mut root, &saved).await;

        if sells_pass {
            club.pass("anna", json!({"unit": "days", "amount": 1, "covers_from": "2026-04-01"}))
                .await;
        } else {
            club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
        }
        let before = club.lines("04").await;
        root.submit(&undo).await;
        assert_eq!(club.lines("04").await, before);
    }
}

#[tokio::test]
async fn a_withdrawn_end_gives_later_plans_and_pauses_back_after_another_change() {
    let club = with_flex().await;
    let pause = async |from: &str, until: &str| {
        let body = json!({"from": from, "until": until});
        succeeded(club.admin_post("users/anna@example.com/membership/pause", &body).await);
    };
    club.set("anna", json!({"plan": "Lite", "plan_from": "2026-05-01"})).await;
    pause("2026-06-01", "2026-07-31").await;
    succeeded(club.end("anna", "04-30", true).await);
    pause("2026-03-02", "2026-03-05").await;

    withdraw(&mut admin(&club.app).await, &club).await;
    assert_eq!(plans(&club).await, "Flex Flex Lite - - Lite");
}

#[tokio::test]
async fn a_members_own_notice_outlasts_the_end_of_their_team() {
    let club = with_flex().await;
    club.team(&["anna"], &[]).await;
    succeeded(club.end("anna", "05-31", true).await);
    let end_team = async |until: &str| {
        succeeded(club.admin_post("teams/Acme/end", &json!({"until": until})).await);
    };

    end_team("2026-03-31").await;
    end_team("2026-04-30").await;
    assert_eq!(plans(&club).await, "Flex Flex - - - -");

    let mut root = admin(&club.app).await;
    let team = format!("/admin/teams/{}", id_of(&club, "teams/Acme").await);
    let keep = root.open(&team).await.form(&format!("{team}/keep"));
    root.save(&keep).await;
    assert_eq!(plans(&club).await, "Flex Flex Flex - - -");

    end_team("2026-03-31").await;
    end_team("2026-07-31").await;
    assert_eq!(plans(&club).await, "Flex Flex Flex - - -");
}

#[tokio::test]
async fn somebody_who_moves_from_a_team_to_a_plan_stays_when_the_team_ends() {
    let club = with_flex().await;
    club.team(&["anna"], &[]).await;
    let change = json!({"team_until": "2026-03-31", "plan": "Lite", "plan_from": "2026-04-01"});
    club.set("anna", change).await;

    succeeded(club.admin_post("teams/Acme/end", &json!({"until": "2026-03-31"})).await);
    assert_eq!(plans(&club).await, "Flex Lite Lite Lite Lite Lite");
}

#[tokio::test]
async fn a_desk_without_a_last_day_is_kept_only_until_its_next_owner() {
    let club = with_flex().await;
    club.set_desk(
        &club.desk,
        json!({"assigned_to": email("anna"), "assigned_until": "2026-03-31"}),
    )
    .await;
    club.set_desk(
        &club.desk,
        json!({"assigned_to": email("boris"), "assigned_from": "2026-05-01"}),
    )
    .await;
    succeeded(club.end("anna", "06-30", true).await);

    let mut root = admin(&club.app).await;
    change(&mut root, &club, "desk", &[("desk", &club.desk), ("assigned_from", "2026-03-20")])
        .await;
    assert_eq!(club.lines_with("04", "desk").await, ["anna assigned_desk 1 ..04-30 D"]);
    assert_eq!(club.lines_with("05", "desk").await, ["boris assigned_desk 1 05-01.. D"]);
}

#[tokio::test]
async fn a_last_day_alone_is_reviewed_too() {
    let club = with_flex().await;
    let mut root = admin(&club.app).await;
    let path = page_of(&club, "anna").await;
    let details = root.open(&format!("{path}?tab=details")).await.form_with(&path, "phone");
    assert!(root.submit(&details.fill("plan_until", "2026-03-31")).await.is_review());
}
