//! A stranger books what is free, owes nothing, and is told what waits for whom.

use serde_json::{Value, json};

use super::{CODE, add_door, browser, club, emails_to, is_admitted, opens, register};
use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::{OPERATOR, delete, get, patch, post};
use crate::api::imports;

async fn club_with_stranger() -> Club {
    let club = club().await;
    register(&club, "eve").await;
    club
}

async fn approval_of(club: &Club, booking: &str) -> Value {
    club.booking("eve", booking).await["approval"].take()
}

#[tokio::test]
async fn a_free_desk_is_booked_and_a_priced_room_is_a_request() {
    let club = club_with_stranger().await;

    let desk = club.book("eve", &club.desk, "03-04", (9, 11)).await;
    let room = club.book("eve", &club.room, "03-04", (9, 11)).await;

    assert_eq!(approval_of(&club, &desk).await, Value::Null);
    assert_eq!(approval_of(&club, &room).await, "pending");
}

#[tokio::test]
async fn every_date_of_a_priced_series_is_a_request() {
    let club = club_with_stranger().await;

    let series = json!({
        "desk": club.room, "starts_at": local("03-03", 8), "ends_at": local("03-03", 10),
        "every": "day", "until": "2026-03-05",
    });
    let series = succeeded(club.call("eve", post("/api/v1/bookings/series").json(&series)).await);

    let dates = series["bookings"].as_array().expect("dates");
    assert_eq!(dates.iter().map(|date| &date["approval"]).collect::<Vec<_>>(), ["pending"; 3]);
}

#[tokio::test]
async fn a_request_stays_one_when_it_moves() {
    let club = club_with_stranger().await;
    let room = club.book("eve", &club.room, "03-04", (9, 11)).await;

    for hours in [(12, 14), (12, 13)] {
        succeeded(club.try_move("eve", &room, "03-04", hours).await);
        assert_eq!(approval_of(&club, &room).await, "pending");
    }
}

#[tokio::test]
async fn a_priced_room_cannot_be_taken_at_once() {
    let club = club_with_stranger().await;
    club.rules(json!({"book_running_slot": true})).await;

    let taken = club.try_book("eve", &club.room, "03-02", (7, 9)).await;

    assert_eq!(taken.body["code"], "approval_required", "{taken:?}");
}

#[tokio::test]
async fn the_fee_of_the_default_plan_is_owed_for_the_admitted_days() {
    let club = club().await;
    club.change("settings", json!({"default_plan": "Resident"})).await;
    register(&club, "eve").await;
    assert_eq!(club.totals("2026-03").await.get("eve"), None);

    club.go_to("03-11", 9).await;
    club.set("eve", json!({"admitted": true})).await;
    assert_eq!(club.totals("2026-03").await["eve"], 21_000);

    club.go_to("03-21", 9).await;
    club.set("eve", json!({"admitted": false})).await;
    assert_eq!(club.totals("2026-03").await["eve"], 10_000);

    club.go_to("04-02", 9).await;
    assert_eq!(club.totals("2026-04").await.get("eve"), None);
}

#[tokio::test]
async fn a_stranger_who_deletes_the_account_owes_no_fee() {
    let club = club().await;
    club.change("settings", json!({"default_plan": "Resident"})).await;
    register(&club, "eve").await;

    club.go_to("03-11", 9).await;
    succeeded(club.call("eve", delete("/api/v1/me")).await);

    let mut totals = club.totals("2026-03").await;
    totals.retain(|name, total| *total > 0 && !["olga", "desk"].contains(&name.as_str()));
    assert!(totals.is_empty(), "{totals:?}");
}

#[tokio::test]
async fn a_plan_of_their_own_is_owed_from_its_first_day() {
    let club = club().await;
    club.change("settings", json!({"default_plan": "Lite"})).await;
    register(&club, "eve").await;
    club.verify("eve").await;

    club.go_to("03-21", 9).await;
    club.set("eve", json!({"plan": "Resident", "plan_from": "2026-03-12"})).await;

    assert_eq!(club.totals("2026-03").await["eve"], 20_000);
}

#[tokio::test]
async fn a_booking_costs_nothing_while_the_admission_is_taken_back() {
    let club = club_with_stranger().await;
    club.set("eve", json!({"admitted": true})).await;
    club.book("eve", &club.room, "03-04", (9, 11)).await;

    club.set("eve", json!({"admitted": false})).await;
    assert_eq!(club.totals("2026-03").await.get("eve"), None);

    club.set("eve", json!({"admitted": true})).await;
    assert_eq!(club.totals("2026-03").await["eve"], 40_00);
}

#[tokio::test]
async fn a_change_that_nobody_decides_charges_nothing_after_a_taking_back() {
    let club = club_with_stranger().await;
    club.set("eve", json!({"admitted": true})).await;
    let room = club.book("eve", &club.room, "03-04", (9, 11)).await;
    club.set("eve", json!({"admitted": false})).await;

    succeeded(club.try_move("eve", &room, "03-04", (9, 12)).await);
    club.go_to("03-04", 9).await;
    club.fire_all_timers().await;

    assert_eq!(club.totals("2026-03").await.get("eve"), None);
}

#[tokio::test]
async fn a_move_by_staff_that_adds_a_charge_admits() {
    let club = club_with_stranger().await;
    let desk = club.book("eve", &club.desk, "03-04", (9, 11)).await;

    succeeded(club.correct(&desk, json!({"ends_at": local("03-04", 12)})).await);
    assert!(!is_admitted(&club, "eve").await);

    succeeded(club.correct(&desk, json!({"desk": club.room})).await);
    assert!(is_admitted(&club, "eve").await);
}

#[tokio::test]
async fn an_undo_gives_a_stranger_no_credit() {
    let club = club().await;
    club.change("settings", json!({"default_plan": "Flex"})).await;
    register(&club, "eve").await;
    let first = club.book("eve", &club.room, "03-20", (9, 13)).await;
    succeeded(club.try_move("eve", &first, "04-02", (9, 13)).await);
    club.book("eve", &club.room, "03-21", (9, 13)).await;

    let undone = club.call("eve", post(&format!("/api/v1/bookings/{first}/undo"))).await;

    undone.is_problem(403, "not_admitted");
}

#[tokio::test]
async fn a_strangers_request_is_not_invoiced() {
    let club = club_with_stranger().await;
    let room = club.book("eve", &club.room, "03-04", (9, 11)).await;
    let eve = club.id_of("eve").await;

    club.try_issue(&eve, json!({})).await.is_problem(409, "approval_pending");

    succeeded(club.call("desk", post(&format!("/api/v1/bookings/{room}/approve"))).await);
    succeeded(club.try_issue(&eve, json!({})).await);
}

#[tokio::test]
async fn an_import_gives_nothing_to_whoever_has_only_typed_the_address() {
    let club = club_with_stranger().await;
    let eve = email("eve");
    let members = format!("email,name,phone,plan\n{eve},The real Eve,+49 30 1234,Lite\n");
    let bookings =
        format!("email,desk,start,end\n{eve},R,{},{}\n", local("03-04", 9), local("03-04", 11));

    for (kind, file) in [("members", members), ("bookings", bookings)] {
        let report = imports::send(&club.app, OPERATOR, kind, file.as_bytes()).await;
        assert!(report.text.contains("unverified_account"), "{report:?}");
    }

    assert!(!is_admitted(&club, "eve").await);
    assert!(!club.call("eve", get("/api/v1/me")).await.text.contains("The real Eve"));
}

#[tokio::test]
async fn no_member_brings_in_somebody_whom_staff_have_turned_away() {
    for change in [json!({"admitted": false}), json!({"status": "disabled"})] {
        let club = club_with_stranger().await;
        club.rules(json!({"guests_per_member": 2})).await;
        super::join_by_link(&club, "anna").await;
        club.verify("anna").await;
        let door = add_door(&club).await;
        club.set("eve", change).await;

        let guest = json!({"guest": {"name": "Eve", "email": email("eve")}});
        club.meeting("anna", ("03-04", 9, 11), guest).await;

        assert!(!emails_to(&club, "eve").await.concat().contains(CODE));
        club.go_to("03-04", 9).await;
        assert!(!opens(&club, &door, "eve").await);
    }
}

#[tokio::test]
async fn a_stranger_is_told_before_and_after_booking() {
    let club = club_with_stranger().await;
    let mut eve = browser(&club, "eve").await;
    let sheet = |desk: &str| {
        let (from, to) = (local("03-04", 9), local("03-04", 11));
        format!("/spaces/berlin/book?desk={desk}&starts_at={from}&ends_at={to}")
    };

    assert!(eve.open(&sheet(&club.room)).await.text.contains("so this is a request"));
    assert!(!eve.open(&sheet(&club.desk)).await.text.contains("so this is a request"));

    club.book("eve", &club.desk, "03-04", (9, 11)).await;
    assert!(emails_to(&club, "eve").await.concat().contains("not admitted"));
}

#[tokio::test]
async fn somebody_whose_admission_is_taken_back_is_told_so() {
    let club = club().await;
    super::join_by_link(&club, "eve").await;

    club.set("eve", json!({"admitted": false})).await;

    assert!(emails_to(&club, "eve").await.concat().contains("taken back"));
    let home = browser(&club, "eve").await.open("/").await.text;
    assert!(home.contains("taken back") && !home.contains("yet to admit"), "{home}");
}

#[tokio::test]
async fn nobody_undoes_a_taking_back_for_themselves() {
    let club = club_with_stranger().await;
    let domains = json!({"registration": {"policy": "domains", "domains": ["example.com"]}});
    club.change("settings", domains).await;
    club.set("eve", json!({"admitted": true})).await;
    club.set("eve", json!({"admitted": false})).await;

    club.verify("eve").await;
    let own = patch(&format!("/api/v1/admin/users/{}", email("eve")));
    club.call("eve", own.json(&json!({"admitted": true}))).await.is_problem(403, "forbidden");

    assert!(!is_admitted(&club, "eve").await);
}

#[tokio::test]
async fn an_invitation_to_a_team_admits_only_the_owner_of_its_address() {
    let club = club_with_stranger().await;
    super::join_by_link(&club, "boss").await;
    club.set("boss", json!({"team": "Acme", "manages_team": true})).await;
    let invite = post("/api/v1/me/team/invitations").json(&json!({"email": email("eve")}));
    let id = succeeded(club.call("boss", invite).await)["id"].take();

    let accept = format!("/api/v1/me/team/invitations/{}/accept", id.as_str().expect("an id"));
    club.call("eve", post(&accept)).await.is_problem(403, "email_unverified");

    while club.app.take_email().is_some() {}
    club.verify("eve").await;
    succeeded(club.call("eve", post(&accept)).await);
    assert!(is_admitted(&club, "eve").await);
}

#[tokio::test]
async fn a_stranger_is_told_what_waits_for_whom() {
    let club = club_with_stranger().await;
    let desk = club.book("eve", &club.desk, "03-04", (9, 11)).await;
    let mut eve = browser(&club, "eve").await;

    for path in ["/".to_owned(), format!("/bookings/{desk}")] {
        let page = eve.open(&path).await.text;
        assert!(page.contains("admit you"), "{path}: {page}");
    }

    club.set("eve", json!({"admitted": true})).await;
    assert!(!eve.open("/").await.text.contains("admit you"));
    assert!(eve.open(&format!("/bookings/{desk}")).await.text.contains(CODE));
}

#[tokio::test]
async fn the_list_of_accounts_is_filtered_by_admission() {
    let club = club_with_stranger().await;

    let strangers = club.read("users?admitted=false").await;
    let admitted = club.read("users?admitted=true").await;

    let emails = |page: &Value| -> Vec<Value> {
        page["items"].as_array().expect("items").iter().map(|user| user["email"].clone()).collect()
    };
    assert_eq!(emails(&strangers), [email("eve")]);
    assert_eq!(emails(&admitted), [email("desk"), email("olga")]);
    let wrong = club.app.send(get("/api/v1/admin/users?admitted=maybe").token(OPERATOR)).await;
    assert_eq!(wrong.status, 400);
}

#[tokio::test]
async fn an_invitation_stops_naming_its_organiser_after_a_taking_back() {
    let club = club().await;
    super::join_by_link(&club, "anna").await;
    super::join_by_link(&club, "eve").await;
    club.set("anna", json!({"display_name": "Anna Quokka"})).await;
    club.meeting("anna", ("03-04", 9, 11), json!({"attendees": [{"email": email("eve")}]})).await;
    let mut eve = browser(&club, "eve").await;
    assert!(eve.open("/bookings").await.text.contains("Quokka"));

    club.set("eve", json!({"admitted": false})).await;

    assert!(!eve.open("/bookings").await.text.contains("Quokka"));
}

#[tokio::test]
async fn a_suspended_person_gets_no_code_as_an_outside_customer() {
    let club = club_with_stranger().await;
    club.set("eve", json!({"status": "disabled"})).await;

    let guest = json!({"without_host": true, "guest": {"name": "Eve", "email": email("eve")}});
    succeeded(club.staff_books(&club.room, "03-04", (9, 11), guest).await);

    let emails = emails_to(&club, "eve").await.concat();
    assert!(!emails.is_empty() && !emails.contains(CODE), "{emails}");
}
