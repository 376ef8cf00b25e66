//! Questions and approval on every way to a booking.

use serde_json::{Value, json};

use super::path;
use crate::{
    api::{
        club::{Club, email, local, succeeded},
        fixture::{OPERATOR, get, patch, post, put},
    },
    pages::browser::Browser,
};

fn question(key: &str, label: &str, kind: &str) -> Value {
    json!({"key": key, "label": label, "type": kind, "required": true})
}

/// Puts the room into a zone with its own questions.
async fn ask_in_room(club: &Club, questions: Value) {
    let mut space = club.read("spaces/berlin/export").await;
    let hall = &mut space["halls"][0];
    hall["zones"] = json!([{"name": "Rooms", "kind": "quiet", "rules": {"questions": questions}}]);
    let desks = hall["desks"].as_array_mut().expect("desks");
    desks.iter_mut().find(|it| it["label"] == "R").expect("the room")["zone"] = "Rooms".into();
    club.app.succeeds(put("/api/v1/admin/spaces/berlin").token(OPERATOR).json(&space)).await;
}

async fn newest(club: &Club, name: &str) -> Value {
    succeeded(club.call(name, get("/api/v1/bookings")).await)["items"][0].clone()
}

#[tokio::test]
async fn calls_that_need_no_answers_take_them() {
    let club = Club::new(&["anna", "boris"]).await;
    let questions = [question("purpose", "Purpose", "text")];
    club.rules(json!({"guests_per_member": 5, "book_running_slot": true, "questions": questions}))
        .await;
    ask_in_room(&club, json!([question("lunches", "Lunches", "number")])).await;
    let answers = json!({"purpose": "Audit"});

    let seats = json!([{"desk": club.desk}, {"desk": club.room, "email": email("boris")}]);
    let mut group = json!({"starts_at": local("03-03", 9), "seats": seats});
    let bare = succeeded(club.call("anna", post("/api/v1/bookings/group").json(&group)).await);
    (group["starts_at"], group["answers"]) =
        (local("03-04", 9).into(), json!({"purpose": "Audit", "lunches": 2}));
    succeeded(club.call("anna", post("/api/v1/bookings/group").json(&group)).await);
    assert_eq!(newest(&club, "anna").await["answers"], answers);
    assert_eq!(newest(&club, "boris").await["answers"], json!({"lunches": 2}));

    let wait = json!({"desk": club.desk, "starts_at": local("03-03", 9), "answers": {"purpose": "Zyzzyva"}});
    let left = succeeded(club.call("boris", post("/api/v1/waitlist").json(&wait)).await);
    let leave = crate::api::fixture::delete(&format!(
        "/api/v1/waitlist/{}",
        left["id"].as_str().expect("an id")
    ));
    succeeded(club.call("boris", leave).await);
    assert!(!club.stores("Zyzzyva"));
    succeeded(club.call("boris", post("/api/v1/waitlist").json(&wait)).await);
    succeeded(club.call("anna", post(&path(&bare["bookings"][0], "/cancel"))).await);
    assert_eq!(newest(&club, "boris").await["answers"], wait["answers"]);

    let series = json!({"desk": club.desk, "starts_at": local("03-10", 9), "rrule": "FREQ=DAILY;COUNT=2", "answers": answers});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&series)).await);
    let series = format!("/api/v1/bookings/series/{}", series["id"].as_str().expect("an id"));
    succeeded(club.call("anna", patch(&series).json(&json!({"desk": club.room}))).await);
    let changed = succeeded(
        club.call("anna", patch(&series).json(&json!({"answers": {"lunches": 3}}))).await,
    );
    assert_eq!(changed["bookings"][1]["answers"], json!({"lunches": 3}));

    let code = club.read(&format!("desks/{}/check-in-code", club.desk)).await;
    let scan = post(&format!("/api/v1/desks/{}/check-in", club.desk));
    let scanned =
        club.call("anna", scan.json(&json!({"code": code["code"], "answers": answers}))).await;
    assert_eq!(succeeded(scanned)["answers"], answers);

    let hosted = club.meeting("anna", ("03-20", 9, 10), json!({"guest": {"name": "Zed"}})).await;
    succeeded(club.call("anna", patch(&path(&hosted, "")).json(&json!({"answers": {}}))).await);
}

#[tokio::test]
async fn a_numbered_key_does_not_answer_another_question() {
    let club = Club::new(&["anna"]).await;
    club.rules(json!({"questions": [question("question_1", "Purpose", "text")]})).await;
    ask_in_room(&club, json!([question("question_1", "Lunches", "number")])).await;
    let body = json!({"desk": club.desk, "starts_at": local("03-03", 9), "answers": {"question_1": "Audit"}});
    let booking = succeeded(club.call("anna", post("/api/v1/bookings").json(&body)).await);
    let moved =
        club.call("anna", patch(&path(&booking, "")).json(&json!({"desk": club.room}))).await;
    moved.is_problem(422, "invalid_fields");

    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    browser.language = "de";
    let id = booking["id"].as_str().expect("an id");
    let room = &club.room;
    let from = local("03-03", 9);
    let to = local("03-03", 10);
    let page = browser
        .open(&format!("/spaces/berlin/book?desk={room}&starts_at={from}&ends_at={to}&moving={id}"))
        .await;
    let action = format!("/bookings/{id}/move");
    let asked = browser.submit(&page.form(&action)).await.form(&action);
    assert_eq!(asked.value("answers/question_1"), "");
    assert_eq!(browser.submit(&asked.fill("answers/question_1", "1.000")).await.status, 303);
    assert_eq!(newest(&club, "anna").await["answers"], json!({"question_1": 1000}));
}

#[tokio::test]
async fn a_group_answers_two_questions_that_have_the_same_numbered_key() {
    let club = Club::new(&["anna", "boris"]).await;
    club.rules(json!({"questions": [question("question_1", "Purpose", "text")]})).await;
    ask_in_room(&club, json!([question("question_1", "Lunches", "number")])).await;
    let seats = json!([{"desk": club.desk}, {"desk": club.room, "email": email("boris")}]);
    let group = json!({"starts_at": local("03-03", 9), "seats": seats, "answers": {"question_1": "Audit", "question_1_2": 2}});
    succeeded(club.call("anna", post("/api/v1/bookings/group").json(&group)).await);
    assert_eq!(newest(&club, "anna").await["answers"], json!({"question_1": "Audit"}));
    assert_eq!(newest(&club, "boris").await["answers"], json!({"question_1": 2}));
}

#[tokio::test]
async fn a_series_that_moves_to_new_questions_keeps_each_dates_answers() {
    let club = Club::new(&["anna"]).await;
    let purpose = question("purpose", "Purpose", "text");
    club.rules(json!({"questions": [purpose]})).await;
    ask_in_room(&club, json!([purpose, question("lunches", "Lunches", "number")])).await;
    let series = json!({"desk": club.desk, "starts_at": local("03-10", 9), "rrule": "FREQ=DAILY;COUNT=2", "answers": {"purpose": "Audit"}});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&series)).await);
    let edit =
        patch(&path(&series["bookings"][1], "")).json(&json!({"answers": {"purpose": "Review"}}));
    succeeded(club.call("anna", edit).await);
    let page = format!("/series/{}", series["id"].as_str().expect("an id"));
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    let form = browser.series_sheet(&page).await.fill("desk", &club.room);
    let asked = browser.submit(&form).await.form(&form.action);
    let sent = browser.submit(&asked.fill("answers/lunches", "3")).await;
    assert_eq!(sent.status, 303, "{}", sent.text);
    assert_eq!(newest(&club, "anna").await["answers"], json!({"purpose": "Review", "lunches": 3}));
    // An answer that is edited holds for all later dates.
    let form = browser.series_sheet(&page).await;
    browser.submit(&form.fill("answers/purpose", "Party")).await;
    assert_eq!(newest(&club, "anna").await["answers"], json!({"purpose": "Party", "lunches": 3}));
}

#[tokio::test]
async fn the_pages_never_give_a_key_twice() {
    let club = Club::new(&[]).await;
    club.app.admin(&email("root")).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("root")).await;
    let mut keys = std::collections::BTreeSet::new();
    for label in ["Purpose", "", "Purpose"] {
        let form = browser
            .open("/admin/spaces/berlin?tab=questions")
            .await
            .form_with("/admin/spaces/berlin", "rules/questions/0/label");
        let saved = browser.submit(&form.fill("rules/questions/0/label", label)).await;
        assert_eq!(saved.status, 303, "{}", saved.text);
        let key =
            club.read("spaces/berlin/export").await["rules"]["questions"][0]["key"].to_string();
        assert!(keys.insert(key));
    }
}

#[tokio::test]
async fn an_entry_by_staff_needs_no_approval() {
    let club = Club::new(&["anna", "boris"]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    club.rules(json!({"approval": true})).await;
    for (by, date, approval) in
        [("desk", "03-03", Value::Null), ("boris", "03-04", "pending".into())]
    {
        let taken = club.book("anna", &club.room, date, (9, 10)).await;
        let wait = json!({"desk": club.room, "starts_at": local(date, 9), "user": email("boris")});
        succeeded(club.call(by, post("/api/v1/waitlist").json(&wait)).await);
        club.cancel("anna", &taken).await;
        assert_eq!(newest(&club, "boris").await["approval"], approval, "{by}");
    }
}

#[tokio::test]
async fn a_member_cannot_undo_a_decision_of_staff() {
    let club = Club::new(&["anna"]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    club.rules(json!({"approval": true})).await;
    let mut browser = Browser::signed_in_as(&club.app, &email("anna")).await;
    for (verb, date) in [("/decline", "03-03"), ("/cancel", "03-04")] {
        let booking = club.meeting("anna", (date, 9, 10), json!({})).await;
        let page = format!("/bookings/{}", booking["id"].as_str().expect("an id"));
        let mut undo = browser.open(&page).await.form(&format!("{page}/cancel"));
        undo.action = format!("{page}/undo");
        succeeded(
            club.call("desk", post(&path(&booking, verb)).json(&json!({"reason": "Closed"}))).await,
        );
        assert_eq!(browser.submit(&undo).await.status, 403);
        let shown = browser.open(&format!("{page}?done=cancelled")).await;
        assert!(shown.text.contains("Closed") && shown.forms(&undo.action).is_empty());
    }
}
