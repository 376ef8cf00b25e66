//! Ending a membership: its preview, what a leaver can still do, and Undo.

use serde_json::{Value, json};

use crate::api::{
    club::{Club, days, email, hours, succeeded, with_overage},
    fixture::{get, post},
};

/// Anna has a plan, manages a team, has the desk, and meets in the room every Tuesday.
pub(super) async fn with_member() -> (Club, Value) {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.two_weeks_ahead(json!({})).await;
    club.plan("anna", &[days(5, "desk")]).await;
    club.team(&["anna"], &[hours(20, "room")]).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    let series = club.rolling(json!({})).await;

    club.roll_to("03-16").await;
    club.roll_to("03-26").await;
    club.book("anna", &club.room, "04-02", (9, 12)).await;
    (club, series)
}

pub(super) async fn later_dates(club: &Club, name: &str) -> Vec<String> {
    let list = succeeded(club.call(name, get("/api/v1/bookings")).await);
    let bookings = list["items"].as_array().expect("items").iter();
    let kept = bookings.filter(|booking| booking["status"] != "cancelled");
    let dates = kept.filter_map(|booking| booking["starts_at"].as_str());
    let mut later = Vec::from_iter(dates.map(|start| start[5..10].to_owned()));
    later.retain(|date| date.as_str() > "03-26");
    later.sort();
    later
}

#[tokio::test]
async fn the_preview_lists_what_the_end_takes_and_later_months_invoice_nothing() {
    let (club, series) = with_member().await;
    let path = format!("users/{}/membership/end?until=2026-03-31", email("anna"));
    let preview = club.read(&path).await;
    assert_eq!([&preview["plan"], &preview["team"]], ["anna", "Acme"]);
    assert_eq!(preview["desks"], json!([club.desk]));
    assert_eq!(preview["series"], json!([series["id"]]));
    assert_eq!(preview["bookings"].as_array().map(Vec::len), Some(2), "{preview}");

    let anna = succeeded(club.end("anna", "03-31", true).await);
    assert_eq!(anna["membership_until"], "2026-03-31");
    assert_eq!(later_dates(&club, "anna").await, ["03-31"]);
    assert_eq!(
        club.lines_with("03", "anna").await,
        [
            "anna plan 1 03-02..03-31",
            "anna plan_allowance 0/5",
            "anna assigned_desk 1 03-02..03-31 D"
        ]
    );

    club.roll_to("04-20").await;
    assert_eq!(later_dates(&club, "anna").await, ["03-31"]);
    assert_eq!(club.lines("04").await, ["Acme team 1", "Acme team_allowance 0/20"]);
    club.book("boris", &club.desk, "04-21", (9, 17)).await;
}

#[tokio::test]
async fn a_leaver_cannot_book_move_or_rejoin_a_team_alone() {
    let (club, _) = with_member().await;
    club.set("boris", json!({"team": "Acme", "manages_team": true})).await;
    succeeded(club.end("anna", "03-31", true).await);

    let last = club.book("anna", &club.room, "03-31", (14, 15)).await;
    for place in [&club.room, &club.desk] {
        club.try_book("anna", place, "04-01", (14, 15)).await.is_problem(409, "not_in_plan");
    }
    club.try_move("anna", &last, "04-01", (14, 15)).await.is_problem(409, "not_in_plan");
    club.try_book("anna", &club.room, "03-31", (23, 25)).await.is_problem(409, "not_in_plan");

    club.go_to("04-03", 9).await;
    let invite = post("/api/v1/me/team/invitations").json(&json!({"email": email("anna")}));
    let invitation = succeeded(club.call("boris", invite).await);
    let id = invitation["id"].as_str().expect("an id");
    let accepted =
        club.call("anna", post(&format!("/api/v1/me/team/invitations/{id}/accept"))).await;
    accepted.is_problem(409, "not_in_plan");

    club.set("anna", json!({"plan": "anna", "plan_from": "2026-04-08"})).await;
    club.try_book("anna", &club.desk, "04-07", (9, 17)).await.is_problem(409, "not_in_plan");
    club.book("anna", &club.desk, "04-08", (9, 17)).await;
    assert_eq!(
        club.lines_with("04", "anna").await,
        ["anna plan 1 04-08..", "anna plan_allowance 1/5"]
    );
}

#[tokio::test]
async fn undo_gives_back_the_plan_the_team_the_desk_and_the_bookings_that_are_still_free() {
    let (club, _) = with_member().await;
    let march = club.lines("03").await;
    succeeded(club.end("anna", "04-05", true).await);
    succeeded(club.end("anna", "03-31", true).await);
    club.book("boris", &club.room, "04-02", (11, 12)).await;

    club.go_to("04-01", 9).await;
    let undone = succeeded(club.undo_dates("anna").await);
    assert_eq!([&undone["bookings_restored"], &undone["bookings_lost"]], [1, 1]);
    assert_eq!(undone["user"]["manages_team"], true);
    assert_eq!(undone["user"]["membership_until"], json!(null));
    assert_eq!(club.lines("03").await, march);
    assert_eq!(
        club.lines_with("04", "anna").await,
        ["anna plan 1", "anna plan_allowance 0/5", "anna assigned_desk 1 D"]
    );

    club.roll_to("04-02").await;
    assert_eq!(later_dates(&club, "anna").await, ["03-31", "04-07", "04-14"]);
    club.undo_dates("anna").await.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn bookings_that_a_leaver_keeps_are_not_invoiced() {
    let (club, _) = with_member().await;
    succeeded(club.end("anna", "03-31", false).await);
    club.roll_to("04-08").await;

    // The series books no further date.
    assert_eq!(later_dates(&club, "anna").await, ["03-31", "04-02", "04-07"]);
    let statement = club.read("statements/2026-04").await;
    let lines = statement["lines"].as_array().expect("lines");
    let invoiced = lines.iter().filter(|line| line["quantity"] != 0);
    assert_eq!(Vec::from_iter(invoiced.map(|line| &line["item"])), ["team"]);
}

#[tokio::test]
async fn a_suspended_members_plan_is_marked() {
    let (club, _) = with_member().await;
    club.set("anna", json!({"status": "disabled"})).await;
    assert_eq!(club.lines_with("03", "anna plan ").await, ["anna plan 1 03-02.. suspended"]);

    club.set("anna", json!({"status": "active"})).await;
    assert_eq!(club.lines_with("03", "anna plan ").await, ["anna plan 1 03-02.."]);
}

#[tokio::test]
async fn a_suspension_marks_only_its_own_months() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[]).await;
    club.go_to("04-10", 9).await;
    club.set("anna", json!({"status": "disabled"})).await;
    assert_eq!(club.lines("03").await, ["anna plan 1 03-02.."]);

    club.go_to("05-10", 9).await;
    club.set("anna", json!({"status": "active"})).await;
    succeeded(club.close("04").await);
    assert_eq!(club.lines("03").await, ["anna plan 1 03-02.."]);
    assert_eq!(club.lines("04").await, ["anna plan 1 suspended"]);
    assert_eq!(club.lines("05").await, ["anna plan 1"]);
}

#[tokio::test]
async fn a_month_that_format_10_has_closed_keeps_its_mark() {
    let club = Club::in_format(10, &["anna"]).await;
    club.plan("anna", &[]).await;
    club.go_to("04-10", 9).await;
    club.set("anna", json!({"status": "disabled"})).await;
    succeeded(club.close("03").await);

    club.app.replica.set_format(11);
    club.set("anna", json!({"status": "active"})).await;
    assert_eq!(club.lines("03").await, ["anna plan 1 03-02.. suspended"]);
}

#[tokio::test]
async fn a_members_first_dates_and_their_undo_keep_the_charges_of_an_earlier_team() {
    for until in ["03-15", "04-30"] {
        let club = Club::new(&["anna"]).await;
        club.team(&["anna"], &[hours(0, "room")]).await;
        let other = json!({"name": "Beta", "allowances": [days(5, "desk")]});
        succeeded(club.admin_post("teams", &other).await);
        club.pass("anna", hours(4, "room")).await;
        club.book("anna", &club.room, "03-09", (9, 13)).await;

        club.go_to("03-10", 9).await;
        club.set("anna", json!({"team": "Beta"})).await;
        club.go_to("03-12", 9).await;
        let before = club.lines("03").await;
        assert_eq!(club.lines_with("03", "pass_used").await, ["anna pass_used 4"]);

        succeeded(club.end("anna", until, false).await);
        succeeded(club.undo_dates("anna").await);
        assert_eq!(club.lines("03").await, before, "{until}");
    }
}

#[tokio::test]
async fn the_bookings_that_an_ending_cancels_are_no_longer_charged() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(1, "room"))]).await;
    club.book("anna", &club.room, "03-10", (9, 10)).await;
    club.book("anna", &club.room, "03-25", (9, 12)).await;
    assert_eq!(club.balances("anna", "03").await, "plan 1/1+3");

    succeeded(club.end("anna", "03-20", true).await);
    assert_eq!(club.balances("anna", "03").await, "plan 1/1");
}
