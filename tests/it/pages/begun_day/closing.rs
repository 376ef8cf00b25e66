//! Closing reaches everybody, and the statistics count only real cancellations.

use serde_json::{Value, json};

use super::{DAY, browser, club_with, rules, says};
use crate::api::{
    club::{Club, local, succeeded},
    fixture::{OPERATOR, delete, post},
};

async fn close_day(club: &Club, is_kept_closed: bool) -> Value {
    let body = json!({"space": "berlin", "starts_at": local(DAY, 0), "ends_at": local(DAY, 24), "notice": "No heating", "block": is_kept_closed});
    succeeded(club.admin_post("bookings/cancel", &body).await)
}

#[tokio::test]
async fn a_running_booking_is_told_and_one_that_nobody_came_to_is_free() {
    for is_kept_closed in [false, true] {
        let club = club_with(60).await;
        let other = club.add_desks(1).await.remove(0);
        let absent = club.book("boris", &other, DAY, (8, 12)).await;
        let present = club.sit("anna", &club.desk, (8, 12)).await;
        club.pass_until(8, 10).await;
        club.emails().await;

        assert_eq!(close_day(&club, is_kept_closed).await["cancelled"], 0);
        let news = club.news_for("anna").await;
        assert!(news.len() == 1 && news[0].contains("No heating"), "{news:?}");
        says(&browser(&club, "anna").await.open("/").await, "No heating");

        // An edit of the hours does not take the mark back.
        club.open_daily("07:00", "18:00").await;
        let booking = club.booking("anna", &present).await;
        assert!(booking["status"] == "active" && booking["unavailable"] == "closed", "{booking}");

        club.pass_until(13, 0).await;
        assert_eq!(club.booking("boris", &absent).await["status"], "cancelled");
        assert_eq!(club.balances("boris", "03").await, "plan 0/100");
    }
}

#[tokio::test]
async fn staff_are_offered_to_waive_a_running_booking() {
    let club = club_with(60).await;
    let id = club.sit("anna", &club.desk, (8, 12)).await;
    club.pass_until(8, 20).await;

    let mut staff = club.staff().await;
    let path = "/admin/spaces/berlin/clear";
    let day = format!("2026-{DAY}");
    let form = staff.open(path).await.form(path).fill("starts_at", &day).fill("ends_at", &day);
    let done = staff.submit(&form.fill("sure", "yes").fill("block", "yes")).await;
    let waive = format!("/admin/bookings/{id}/waive");
    let question = staff.open(&done.links(&waive)[0]).await;
    staff.submit(&question.form(&waive).fill("reason", "No heating")).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/100");

    let block = club.read("spaces/berlin/blocks").await["items"][0]["id"].clone();
    let path = format!("/api/v1/admin/spaces/berlin/blocks/{}", block.as_str().expect("an id"));
    club.app.succeeds(delete(&path).token(OPERATOR)).await;
    assert_eq!(club.booking("anna", &id).await["unavailable"], Value::Null);
}

#[tokio::test]
async fn those_who_wait_are_told_and_later_desks_are_closed_too() {
    let club = club_with(60).await;
    club.book("anna", &club.desk, DAY, (9, 12)).await;
    club.wait_for_desk("boris", (9, 12), json!({})).await;
    close_day(&club, true).await;
    close_day(&club, true).await;

    let news = club.news_for("boris").await;
    let told = Vec::from_iter(news.iter().filter(|email| email.starts_with("Closed at that time")));
    assert!(told.len() == 1 && told[0].contains("No heating"), "{news:?}");

    says(&browser(&club, "boris").await.open("/waitlist").await, "Closed at this time");

    // More desks than the block has room for.
    let desks = club.add_desks(70).await;
    for desk in [&desks[0], &desks[69]] {
        club.try_book("carl", desk, DAY, (9, 10)).await.is_problem(409, "desk_blocked");
    }
    club.book("carl", &desks[69], "03-04", (9, 10)).await;
}

#[tokio::test]
async fn a_zone_with_closures_of_its_own_closes_with_its_space() {
    let club = club_with(60).await;
    club.edit_space(|space| {
        space["closures"] = json!([{"date": "2026-12-25"}]);
        let own = json!({"closures": [{"date": "2026-08-03"}]});
        space["halls"][0]["zones"] = json!([{"name": "Quiet", "kind": "quiet", "rules": own}]);
        for desk in space["halls"][0]["desks"].as_array_mut().expect("desks") {
            desk["zone"] = "Quiet".into();
        }
    })
    .await;

    for date in ["12-25", "08-03"] {
        club.try_book("anna", &club.desk, date, (9, 10)).await.is_problem(422, "closed");
    }
    club.book("anna", &club.desk, "12-24", (9, 10)).await;
}

#[tokio::test]
async fn declined_undone_and_expired_bookings_are_no_cancellations() {
    let club = club_with(60).await;
    let cancelled = club.book("anna", &club.desk, DAY, (9, 12)).await;
    club.wait_for_desk("boris", (9, 12), json!({"hold": true})).await;
    club.cancel("anna", &cancelled).await;

    let undone = club.book("anna", &club.desk, DAY, (13, 14)).await;
    let mut anna = browser(&club, "anna").await;
    let mut undo = anna.open("/profile").await.form("/sign-out");
    undo.action = format!("/bookings/{undone}/undo-new");
    assert_eq!(anna.submit(&undo).await.status, 303);

    let mut with_approval = rules();
    with_approval["approval"] = true.into();
    club.rules(with_approval).await;
    club.book("carl", &club.desk, DAY, (14, 15)).await;
    let declined = club.book("carl", &club.desk, DAY, (15, 16)).await;
    club.staff().await;
    succeeded(club.call("ada", post(&format!("/api/v1/bookings/{declined}/decline"))).await);

    club.pass_until(17, 0).await;
    let total = &club.read("spaces/berlin/analytics?from=2026-03&to=2026-03").await["total"];
    assert_eq!([&total["bookings"], &total["cancelled"]], [0, 1]);
}

#[tokio::test]
async fn a_desk_whose_only_booking_is_void_is_archived_and_closed_when_it_returns() {
    let club = club_with(60).await;
    club.add_desks(1).await;
    let mut with_approval = rules();
    with_approval["approval"] = true.into();
    club.rules(with_approval).await;
    let request = club.book("anna", &club.desk, DAY, (9, 10)).await;
    club.cancel("anna", &request).await;

    let desk = format!("desks/{}", club.desk);
    club.app.succeeds(delete(&format!("/api/v1/admin/{desk}")).token(OPERATOR)).await;
    assert_eq!(club.booking("anna", &request).await["desk"], club.desk);

    close_day(&club, true).await;
    succeeded(club.admin_post(&format!("{desk}/restore"), &json!({})).await);
    club.try_book("carl", &club.desk, DAY, (9, 10)).await.is_problem(409, "desk_blocked");
}

#[tokio::test]
async fn a_closing_does_not_let_a_member_cancel_time_that_may_have_been_used() {
    let club = club_with(60).await;
    club.rules(json!({"book_running_slot": true, "check_in": null})).await;
    let id = club.book("anna", &club.desk, DAY, (8, 18)).await;
    club.pass_until(16, 0).await;
    close_day(&club, true).await;

    let cancel = post(&format!("/api/v1/bookings/{id}/cancel"));
    club.call("anna", cancel).await.is_problem(409, "already_started");
}

#[tokio::test]
async fn staff_can_also_waive_an_ended_booking_that_pays_for_the_closed_day() {
    let club = club_with(1440).await;
    let ended = club.sit("anna", &club.desk, (8, 18)).await;
    club.pass_until(8, 20).await;
    succeeded(club.end_at_once("anna", &ended).await);
    club.book("anna", &club.desk, DAY, (8, 18)).await;
    club.pass_until(8, 30).await;

    let mut staff = club.staff().await;
    let path = "/admin/spaces/berlin/clear";
    let day = format!("2026-{DAY}");
    let form = staff.open(path).await.form(path).fill("starts_at", &day).fill("ends_at", &day);
    let done = staff.submit(&form.fill("sure", "yes")).await;
    let links = done.links("/admin/bookings/bkg_");
    assert!(!links.is_empty(), "no waiver is offered");
    for link in links {
        let action = link.split('?').next().expect("a path");
        let question = staff.open(&link).await;
        staff.submit(&question.form(action).fill("reason", "No heating")).await;
    }
    assert_eq!(club.balances("anna", "03").await, "plan 0/100");
}
