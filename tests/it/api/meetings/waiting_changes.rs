//! While a change waits for approval, the approved booking stays safe.

use serde_json::{Value, json};

use super::{path, people, to, token_of};
use crate::api::{
    club::{Club, days, email, hours, local, succeeded, with_overage},
    fixture::{get, patch, post},
};

/// Anna has the room on 10 March from 9 to 11, and staff have approved that.
async fn with_approved(rules: Value, answers: Value) -> (Club, Value) {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.rules(rules).await;
    let booking = club.meeting("anna", ("03-10", 9, 11), json!({"answers": answers})).await;
    succeeded(club.call("desk", post(&path(&booking, "/approve"))).await);
    club.emails().await;
    (club, booking)
}

fn span(date: &str, from: i64, to: i64) -> Value {
    json!({"starts_at": local(date, from), "ends_at": local(date, to)})
}

impl Club {
    async fn ask_for(&self, booking: &Value, body: Value) -> Value {
        succeeded(self.call("anna", patch(&path(booking, "")).json(&body)).await)
    }

    /// Whether Boris can have the room for an hour.
    async fn is_free(&self, date: &str, hour: i64) -> bool {
        let response = self.try_meeting("boris", (date, hour, hour + 1), json!({})).await;
        if response.status.is_success() {
            succeeded(self.call("boris", post(&path(&response.body, "/cancel"))).await);
        } else {
            response.is_problem(409, "slot_taken");
        }
        response.status.is_success()
    }
}

#[tokio::test]
async fn a_change_that_is_not_approved_returns_to_the_approved_booking() {
    for (date, from, until) in
        [("03-10", 9, 13), ("03-10", 10, 12), ("03-09", 14, 15), ("04-02", 9, 10)]
    {
        for ending in ["decline", "take back", "expire", "block"] {
            let (club, booking) = with_approved(json!({"approval": true}), json!({})).await;
            let waiting = club.ask_for(&booking, span(date, from, until)).await;
            assert_eq!(
                (&waiting["approval"], &waiting["approved_as"]["ends_at"]),
                (&json!("pending"), &booking["ends_at"])
            );
            assert!(!club.is_free("03-10", 9).await && !club.is_free(date, until - 1).await);
            let listed = club.read("bookings?space=berlin&order=start&status=active").await;
            assert_eq!(listed["items"].as_array().map(Vec::len), Some(1), "{listed}");
            match ending {
                "decline" => drop(succeeded(
                    club.call(
                        "desk",
                        post(&path(&booking, "/decline")).json(&json!({"reason": "Cleaning"})),
                    )
                    .await,
                )),
                "take back" => drop(club.ask_for(&booking, span("03-10", 9, 11)).await),
                "expire" if date == "03-09" => club.go_to(date, from).await,
                "expire" => club.go_to("03-10", 9).await,
                _ => {
                    let block = json!({"desks": [club.room], "starts_at": local(date, until - 1), "ends_at": local(date, until), "cancel_bookings": true});
                    succeeded(club.admin_post("spaces/berlin/blocks", &block).await);
                }
            }
            let now = succeeded(club.call("anna", get(&path(&booking, ""))).await);
            for field in ["status", "starts_at", "ends_at", "approved_as"] {
                assert_eq!(now[field], booking[field], "{ending} {date}");
            }
            assert_eq!(now["approval"], "approved");
            assert!(matches!(ending, "block" | "expire") || club.is_free(date, until - 1).await);
            let emails = club.emails().await;
            let last = to(&emails, "anna").pop().expect("an email");
            assert_eq!(
                last.subject.starts_with("Change not approved"),
                ending != "take back",
                "{}",
                last.subject
            );
            assert_eq!(last.text.contains("Cleaning"), ending == "decline");
        }
    }
}

#[tokio::test]
async fn approving_or_cancelling_frees_the_former_time() {
    for (name, action) in [("desk", "/approve"), ("anna", "/cancel")] {
        let (club, booking) = with_approved(json!({"approval": true}), json!({})).await;
        club.ask_for(&booking, span("03-11", 9, 10)).await;
        let done = succeeded(club.call(name, post(&path(&booking, action))).await);
        assert_eq!(done["approved_as"], Value::Null);
        assert!(club.is_free("03-10", 9).await);
        assert_eq!(club.is_free("03-11", 9).await, action == "/cancel");
    }
}

#[tokio::test]
async fn the_approved_time_keeps_its_allowance_and_its_user() {
    let (club, booking) = with_approved(json!({"approval": true}), json!({})).await;
    club.plan("anna", &[hours(2, "room")]).await;
    for date in ["03-12", "04-02"] {
        club.ask_for(&booking, span(date, 9, 10)).await;
        club.try_meeting("anna", ("03-20", 9, 10), json!({}))
            .await
            .is_problem(409, "quota_exceeded");
    }
    succeeded(club.call("desk", post(&path(&booking, "/decline"))).await);
    assert_eq!(club.lines_with("03", "allowance").await, ["anna plan_allowance 2/2"]);
    assert_eq!(club.lines_with("04", "allowance").await, ["anna plan_allowance 0/2"]);

    let desks = club.add_desks(1).await;
    let seat = club.book("boris", &club.desk, "03-10", (9, 10)).await;
    succeeded(club.call("desk", post(&format!("/api/v1/bookings/{seat}/approve"))).await);
    succeeded(
        club.call("boris", patch(&format!("/api/v1/bookings/{seat}")).json(&span("03-11", 9, 10)))
            .await,
    );
    club.try_book("boris", &desks[0], "03-10", (9, 10))
        .await
        .is_problem(409, "user_already_booked");
}

#[tokio::test]
async fn staff_are_told_of_new_answers_and_see_the_approved_ones() {
    let lunches = json!({"key": "lunches", "label": "Lunches", "type": "number"});
    let (club, booking) =
        with_approved(json!({"approval": true, "questions": [lunches]}), json!({"lunches": 0}))
            .await;
    let changed = club.ask_for(&booking, json!({"answers": {"lunches": 18}})).await;
    assert_eq!(
        (&changed["approval"], &changed["approved_answers"]),
        (&json!("approved"), &json!({"lunches": 0}))
    );
    assert!(to(&club.emails().await, "desk")[0].subject.contains("answers"));
    club.ask_for(&booking, span("03-10", 9, 12)).await;
    let queue = crate::pages::admin::admin(&club.app).await.open("/admin/requests").await.text;
    assert!(
        queue.contains("Approved before") && queue.contains("Lunches: 0") && queue.contains("18"),
        "{queue}"
    );
    let approved = succeeded(club.call("desk", post(&path(&booking, "/approve"))).await);
    assert_eq!(approved["approved_answers"], Value::Null);
}

#[tokio::test]
async fn undo_keeps_an_approval_and_a_move_out_of_approval_is_an_event() {
    let (club, booking) = with_approved(json!({"approval": true}), json!({})).await;
    let mut anna =
        crate::pages::browser::Browser::signed_in_as(&club.app, "anna@example.com").await;
    let page = path(&booking, "").replace("/api/v1", "");
    let mut form = anna.open(&page).await.form(&format!("{page}/cancel"));
    club.ask_for(&booking, span("03-11", 9, 10)).await;
    succeeded(club.call("anna", post(&path(&booking, "/cancel"))).await);
    form.action = format!("{page}/undo");
    anna.submit(&form).await;
    let restored = succeeded(club.call("anna", get(&path(&booking, ""))).await);
    assert_eq!(
        (&restored["status"], &restored["approval"]),
        (&json!("active"), &json!("approved"))
    );
    assert_eq!(restored["starts_at"], booking["starts_at"]);

    let request = club.meeting("anna", ("03-12", 9, 10), json!({})).await;
    club.rules(json!({"approval": false})).await;
    club.ask_for(&request, span("03-13", 9, 10)).await;
    let audit = club.read("audit?limit=2").await.to_string();
    assert!(audit.contains("\"approved\"") && audit.contains("\"moved\""), "{audit}");
}

impl Club {
    async fn decide(&self, booking: &Value, verb: &str) -> Value {
        succeeded(self.call("desk", post(&path(booking, verb))).await)
    }
}

#[tokio::test]
async fn a_waiver_while_a_change_waits_outlasts_the_return() {
    let (club, booking) = with_approved(json!({"approval": true}), json!({})).await;
    club.plan("anna", &[with_overage(hours(1, "room"))]).await;
    club.ask_for(&booking, span("03-11", 9, 10)).await;
    club.waive(booking["id"].as_str().expect("an id")).await;
    assert_eq!(club.decide(&booking, "/decline").await["waived"], true);
    assert_eq!(club.lines_with("03", "over ").await, [""; 0]);

    club.ask_for(&booking, span("03-11", 9, 10)).await;
    succeeded(club.call("desk", crate::api::fixture::delete(&path(&booking, "/waive"))).await);
    assert_eq!(club.decide(&booking, "/decline").await["waived"], false);
    assert_eq!(club.lines_with("03", "over ").await.len(), 1);
}

#[tokio::test]
async fn a_new_time_zone_also_moves_the_approved_time_into_its_month() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.rules(json!({"approval": true})).await;
    club.plan("anna", &[hours(9, "room")]).await;
    let booking = club.meeting("anna", ("03-31", 16, 17), json!({})).await;
    club.decide(&booking, "/approve").await;
    club.ask_for(&booking, span("03-30", 9, 10)).await;
    club.change("spaces/berlin", json!({"time_zone": "Pacific/Auckland"})).await;
    club.decide(&booking, "/decline").await;
    assert_eq!(club.lines_with("03", "allowance").await, ["anna plan_allowance 0/9"]);
    assert_eq!(club.lines_with("04", "allowance").await, ["anna plan_allowance 1/9"]);
}

#[tokio::test]
async fn the_approved_day_stays_charged() {
    for end in [14, 15] {
        let (club, booking) = with_approved(json!({"approval": true}), json!({})).await;
        club.plan("anna", &[days(2, "room")]).await;
        club.meeting("anna", ("03-11", 9, 10), json!({})).await;
        club.ask_for(&booking, span("03-11", 12, end)).await;
        let third = club.try_meeting("anna", ("03-12", 9, 10), json!({})).await;
        third.is_problem(409, "quota_exceeded");
    }
}

#[tokio::test]
async fn replies_stay_until_a_new_time_is_approved() {
    let (club, booking) = with_approved(json!({"approval": true}), json!({})).await;
    club.verify("anna").await;
    club.ask_for(&booking, json!({"attendees": people(&["otto"])})).await;
    succeeded(club.reply(&token_of(&club.emails().await, "otto"), "accepted").await);
    for (verb, response) in [("/decline", json!("accepted")), ("/approve", Value::Null)] {
        club.ask_for(&booking, span("03-11", 9, 10)).await;
        club.decide(&booking, verb).await;
        assert_eq!(club.responses(&booking).await, [response]);
    }
}

#[tokio::test]
async fn a_return_to_the_room_keeps_the_answers_from_before_the_change() {
    let lunches = json!({"key": "lunches", "label": "Lunches", "type": "number"});
    let (club, booking) =
        with_approved(json!({"approval": true, "questions": [lunches]}), json!({"lunches": 0}))
            .await;
    club.ask_for(&booking, json!({"answers": {"lunches": 18}})).await;
    club.ask_for(&booking, json!({"desk": club.desk, "answers": {}})).await;
    let back = club.decide(&booking, "/decline").await;
    assert_eq!(
        [&back["answers"], &back["approved_answers"]],
        [&json!({"lunches": 18}), &json!({"lunches": 0})]
    );
}

#[tokio::test]
async fn erasing_a_guests_account_leaves_the_hosts_description() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.rules(json!({"guests_per_member": 1})).await;
    club.verify("boris").await;
    let body =
        json!({"guest": {"name": "Boris", "email": email("boris")}, "description": "Agenda"});
    let booking = club.meeting("anna", ("03-10", 9, 10), body).await;
    club.erase("boris").await;
    let shown = succeeded(club.call("anna", get(&path(&booking, ""))).await);
    assert_eq!([&shown["guest"]["email"], &shown["description"]], [&Value::Null, &json!("Agenda")]);
}

#[tokio::test]
async fn a_guests_approved_time_keeps_the_hosts_allowance() {
    for (verb, march, april) in [("/decline", "2/2", "0/2"), ("/approve", "0/2", "1/2")] {
        let club = Club::with_front_desk(&["anna"]).await;
        club.rules(json!({"approval": true, "guests_per_member": 1})).await;
        let plan = json!({"name": "Host", "allowances": [hours(2, "room")], "charge_guests": true});
        club.app.give_plan(&email("anna"), &plan).await;
        let guest = json!({"guest": {"name": "Otto"}});
        let booking = club.meeting("anna", ("03-10", 9, 11), guest).await;
        club.decide(&booking, "/approve").await;
        club.ask_for(&booking, span("04-20", 9, 10)).await;
        let own = club.try_meeting("anna", ("03-20", 9, 10), json!({})).await;
        own.is_problem(409, "quota_exceeded");
        club.decide(&booking, verb).await;
        for (month, used) in [("03", march), ("04", april)] {
            assert_eq!(
                club.lines_with(month, "allowance").await,
                [format!("anna plan_allowance {used}")]
            );
        }
    }
}

#[tokio::test]
async fn a_booking_whose_change_waits_is_one_open_booking() {
    let rules = json!({"approval": true, "open_bookings_per_user": 2});
    let (club, booking) = with_approved(rules, json!({})).await;
    club.ask_for(&booking, span("03-11", 9, 10)).await;
    club.meeting("anna", ("03-12", 9, 10), json!({})).await;
    let third = club.try_meeting("anna", ("03-13", 9, 10), json!({})).await;
    third.is_problem(409, "quota_exceeded");
}

#[tokio::test]
async fn asking_for_a_change_does_not_escape_the_cancellation_deadline() {
    let rules = json!({"approval": true, "cancel_notice_minutes": 24 * 60});
    let (club, booking) = with_approved(rules, json!({})).await;
    club.ask_for(&booking, span("03-20", 9, 10)).await;
    club.go_to("03-09", 15).await;
    let cancelled = club.call("anna", post(&path(&booking, "/cancel"))).await;
    cancelled.is_problem(409, "too_late_to_cancel");
}
