//! Waitlist entries with a title, a description and attendees.

use mesto_api::bookings::wire::waitlist::WaitRequest;
use mesto_booking::model::Person;
use mesto_booking::values::Added;
use mesto_service::use_cases::Channel;
use mesto_service::{Context, Write};
use serde_json::{Value, json};

use super::{path, people, to};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{Call, OPERATOR, Response, delete, get, patch, post, put},
};

const DATE: &str = "03-03";

/// Anna and Boris are verified, and Carl has the room from 9:00 to 10:00. Also returns his booking.
async fn taken_room() -> (Club, String) {
    let club = Club::with_front_desk(&["anna", "boris", "carl"]).await;
    club.verify("anna").await;
    club.verify("boris").await;
    let taken = club.book("carl", &club.room, DATE, (9, 10)).await;
    (club, taken)
}

fn meeting(attendees: &[&str]) -> Value {
    json!({"title": "Zyzzyva", "description": "Quokka\nagenda", "attendees": people(attendees)})
}

fn hold(attendees: &[&str]) -> Value {
    let mut body = meeting(attendees);
    body["hold"] = true.into();
    body
}

fn entry_path(entry: &Value, suffix: &str) -> String {
    format!("/api/v1/waitlist/{}{suffix}", entry["id"].as_str().expect("an id"))
}

/// The addresses of the attendees of a booking or an entry, without their domain.
fn listed(shown: &Value) -> Vec<&str> {
    let attendees = shown["attendees"].as_array().expect("attendees");
    let addresses = attendees.iter().map(|attendee| attendee["email"].as_str().unwrap_or("hidden"));
    addresses.map(|address| address.trim_end_matches("@example.com")).collect()
}

impl Club {
    /// The call that waits from 9:00 to 10:00, for the room unless the body names a hall or a desk.
    fn joining(&self, mut body: Value) -> Call {
        if body["hall"].is_null() && body["desk"].is_null() {
            body["desk"] = self.room.clone().into();
        }
        body["starts_at"] = local(DATE, 9).into();
        body["ends_at"] = local(DATE, 10).into();
        post("/api/v1/waitlist").json(&body)
    }

    async fn try_join(&self, name: &str, body: Value) -> Response {
        self.call(name, self.joining(body)).await
    }

    async fn join_with(&self, name: &str, body: Value) -> Value {
        succeeded(self.try_join(name, body).await)
    }

    async fn only_booking(&self, name: &str) -> Value {
        let mut bookings = self.active(name).await;
        assert_eq!(bookings.len(), 1, "{bookings:?}");
        bookings.remove(0)
    }

    /// Adds a room to the hall, or gives it another capacity. Returns its id and the hall's.
    async fn small_room(&self, capacity: u16) -> (Value, Value) {
        let room = json!({"label": "S", "x": 5, "y": 5, "kind": "room", "capacity": capacity});
        let edit = |space: &mut Value| {
            let desks = space["halls"][0]["desks"].as_array_mut().expect("desks");
            desks.retain(|desk| desk["label"] != "S");
            desks.push(room);
        };
        let space = self.edit_space(edit).await;

        let hall = &space["halls"][0];
        let desks = hall["desks"].as_array().expect("desks");
        let room = desks.iter().find(|desk| desk["label"] == "S").expect("the room");
        (room["id"].clone(), hall["id"].clone())
    }

    /// Anna waits for the room through the service, as the pages do, and picks Boris by name.
    async fn join_with_picked_boris(&self) -> Value {
        let request = WaitRequest {
            desk: Some(self.room.clone()),
            starts_at: local(DATE, 9),
            ends_at: Some(local(DATE, 10)),
            ..WaitRequest::default()
        };
        let mut wanted = request.parse().expect("a valid request");
        wanted.info.attendees = Added(Some(vec![picked("boris")]));

        let service = &self.app.service;
        let caller = service.authenticate(&self.token("anna").await).await.expect("a caller");
        let write = Write::unkeyed(&Context::new("test"));
        let joined = service.join_waitlist(&caller, &write, Channel::Api, None, &wanted).await;
        json!({"id": joined.expect("an entry").value.wait.id.to_string()})
    }
}

/// A member who was picked by name.
pub(super) fn picked(name: &str) -> Person {
    Person { email: email(name).parse().ok(), name: name.parse().ok(), is_picked: Added(Some(())) }
}

#[tokio::test]
async fn the_booking_of_an_entry_has_its_texts_and_invites_its_people() {
    let (club, taken) = taken_room().await;
    let entry = club.join_with("anna", meeting(&["boris", "otto"])).await;
    assert_eq!(entry["title"], "Zyzzyva");
    assert_eq!(entry["description"], "Quokka\nagenda");
    assert_eq!(listed(&entry), ["boris", "otto"]);

    let export = succeeded(club.call("anna", get("/api/v1/me/export")).await);
    assert_eq!(export["waitlist"][0], entry);
    let emails = club.emails().await;
    assert!(to(&emails, "boris").is_empty() && to(&emails, "otto").is_empty());

    club.cancel("carl", &taken).await;
    let booking = club.only_booking("anna").await;
    assert_eq!(booking["title"], "Zyzzyva");
    assert_eq!(booking["description"], "Quokka\nagenda");
    assert_eq!(listed(&booking), ["boris", "otto"]);

    let emails = club.emails().await;
    for name in ["anna", "boris", "otto"] {
        assert_eq!(to(&emails, name).len(), 1, "{name}");
    }
    assert!(to(&emails, "boris")[0].text.contains("Zyzzyva"));
    assert!(!to(&emails, "otto")[0].text.contains("Zyzzyva"), "Anna has no plan");
}

#[tokio::test]
async fn each_way_of_confirming_a_hold_invites_its_people_once() {
    for way in ["confirm", "move", "arrive", "outage"] {
        let (club, taken) = taken_room().await;
        let entry = club.join_with("anna", hold(&["boris"])).await;
        club.go_to(DATE, 8).await;
        club.cancel("carl", &taken).await;

        let held = club.only_booking("anna").await;
        assert_eq!(held["title"], "Zyzzyva");
        assert!(to(&club.emails().await, "boris").is_empty());
        let attending = club.call("boris", get("/api/v1/bookings?attending=true")).await;
        assert_eq!(succeeded(attending)["items"], json!([]));

        let longer = json!({"ends_at": local(DATE, 11)});
        let response = match way {
            "confirm" => club.call("anna", post(&entry_path(&entry, "/confirm"))).await,
            "move" => club.call("anna", patch(&path(&held, "")).json(&longer)).await,
            "arrive" => club.call("desk", post(&path(&held, "/arrival"))).await,
            _ => {
                club.go_to(DATE, 9).await;
                club.call("anna", post(&entry_path(&entry, "/confirm"))).await
            }
        };
        assert_eq!(listed(&succeeded(response)), ["boris"], "{way}");

        let emails = club.emails().await;
        assert_eq!(to(&emails, "boris").len(), 1, "{way}");
        assert_eq!(to(&emails, "anna").len(), 1, "{way}");
    }
}

#[tokio::test]
async fn a_hold_that_lapses_invites_nobody_and_keeps_no_address() {
    let (club, taken) = taken_room().await;
    club.join_with("anna", hold(&["boris", "otto"])).await;
    club.cancel("carl", &taken).await;
    club.app.clock.advance_ms(15 * 60_000);
    club.fire_all_timers().await;

    assert!(club.active("anna").await.is_empty());
    let emails = club.emails().await;
    assert!(to(&emails, "boris").is_empty() && to(&emails, "otto").is_empty());
    assert!(!club.stores(&email("otto")));
}

#[tokio::test]
async fn a_held_room_must_hold_the_people_who_are_still_to_be_invited() {
    let (club, taken) = taken_room().await;
    club.set_capacity(4).await;
    let (small, _) = club.small_room(2).await;
    let entry = club.join_with("anna", hold(&["boris", "otto"])).await;
    club.cancel("carl", &taken).await;

    let held = club.only_booking("anna").await;
    let change = |body: Value| patch(&path(&held, "")).json(&body);
    club.call("anna", change(json!({"desk": small}))).await.is_problem(409, "over_capacity");
    let too_many = change(json!({"attendees": people(&["paul", "rita"])}));
    club.call("anna", too_many).await.is_problem(409, "over_capacity");

    succeeded(club.call("anna", change(json!({"attendees": people(&["otto", "paul"])}))).await);
    let booking = succeeded(club.call("anna", post(&entry_path(&entry, "/confirm"))).await);
    assert_eq!(listed(&booking), ["otto", "paul", "boris"]);
}

#[tokio::test]
async fn a_request_from_the_waitlist_invites_its_people_tentatively() {
    let (club, taken) = taken_room().await;
    club.rules(json!({"approval": true})).await;
    club.join_with("anna", hold(&["boris"])).await;
    club.cancel("carl", &taken).await;

    assert_eq!(club.only_booking("anna").await["approval"], "pending");
    let emails = club.emails().await;
    let (event, _) = to(&emails, "boris")[0].calendars.first().expect("an event");
    assert!(event.contains("STATUS:TENTATIVE"), "{event}");
}

#[tokio::test]
async fn an_entry_for_any_room_gets_only_one_that_holds_its_people() {
    let (club, _) = taken_room().await;
    club.set_capacity(4).await;
    let (small, hall) = club.small_room(2).await;
    let anywhere = |names: &[&str]| json!({"hall": hall, "attendees": people(names)});

    let too_many = club.try_join("anna", anywhere(&["a", "b", "c", "d"])).await;
    too_many.is_problem(409, "over_capacity");
    assert_eq!(too_many.body["capacity"], 4);
    let fits = club.try_join("anna", anywhere(&["anna", "boris"])).await;
    fits.is_problem(409, "slot_free");
    assert_eq!(fits.body["desk"], small);
    let at_desk = json!({"desk": club.desk, "attendees": people(&["boris"])});
    club.try_join("anna", at_desk).await.is_problem(422, "invalid_fields");

    // The small room becomes free again, and is passed by.
    let entry = club.join_with("anna", anywhere(&["boris", "otto"])).await;
    assert_eq!(entry["kind"], "room");
    let other = club.book("boris", small.as_str().expect("an id"), DATE, (9, 10)).await;
    club.cancel("boris", &other).await;
    assert!(club.active("anna").await.is_empty());

    club.small_room(3).await;
    club.app.service.resolve_waitlists().await;
    assert_eq!(club.only_booking("anna").await["desk"], small);
}

#[tokio::test]
async fn the_limit_on_emails_is_that_of_whoever_made_the_entry() {
    let crowd = Vec::from_iter((0..21).map(|number| format!("outsider{number}")));
    let crowd = Vec::from_iter(crowd.iter().map(String::as_str));

    for (maker, emailed) in [("anna", 20), ("desk", 21)] {
        let (club, taken) = taken_room().await;
        club.set_capacity(30).await;
        club.join_with(maker, json!({"user": email("anna"), "attendees": people(&crowd)})).await;
        club.cancel("carl", &taken).await;

        let booking = club.only_booking("anna").await;
        let attendees = booking["attendees"].as_array().expect("attendees");
        let count = attendees.iter().filter(|attendee| attendee["emailed"] == true).count();
        assert_eq!(count, emailed, "{maker}");
    }
}

#[tokio::test]
async fn an_entry_leaves_no_text_behind() {
    for ending in ["leave", "end", "erase"] {
        let (club, _) = taken_room().await;
        let entry = club.join_with("anna", meeting(&["otto"])).await;
        let texts = ["Zyzzyva", "Quokka", "otto@"];
        assert!(texts.iter().all(|text| club.stores(text)));

        match ending {
            "leave" => drop(succeeded(club.call("anna", delete(&entry_path(&entry, ""))).await)),
            "end" => club.go_to(DATE, 10).await,
            _ => club.erase("anna").await,
        }
        assert!(!texts.iter().any(|text| club.stores(text)), "{ending}");
    }
}

#[tokio::test]
async fn an_erased_attendee_leaves_the_entry() {
    let (club, taken) = taken_room().await;
    let entry = club.join_with("anna", meeting(&["boris", "otto", "paul"])).await;

    // Boris had an account when he was listed, and Otto has made one since.
    club.app.register(&email("otto")).await;
    club.erase("otto").await;
    club.erase("boris").await;
    let shown = succeeded(club.call("anna", get(&entry_path(&entry, ""))).await);
    assert_eq!(listed(&shown), ["paul"]);

    club.cancel("carl", &taken).await;
    assert_eq!(listed(&club.only_booking("anna").await), ["paul"]);
}

#[tokio::test]
async fn only_staff_see_the_address_of_a_picked_member() {
    let (club, taken) = taken_room().await;
    let entry = club.join_with_picked_boris().await;

    let read = || get(&entry_path(&entry, ""));
    assert_eq!(listed(&succeeded(club.call("anna", read()).await)), ["hidden"]);
    assert_eq!(listed(&succeeded(club.call("desk", read()).await)), ["boris"]);
    club.call("boris", read()).await.is_problem(404, "not_found");

    club.cancel("carl", &taken).await;
    assert_eq!(listed(&club.only_booking("anna").await), ["hidden"]);
    assert_eq!(to(&club.emails().await, "boris").len(), 1);
}

#[tokio::test]
async fn a_retry_shows_the_texts_only_to_those_who_may_still_read_them() {
    let (club, _) = taken_room().await;
    let anna = succeeded(club.call("anna", get("/api/v1/me")).await);
    let join = club.joining(json!({"user": anna["id"], "title": "Zyzzyva"})).key("once");
    let entry = succeeded(club.call("desk", join.clone()).await);
    assert_eq!(succeeded(club.call("desk", join.clone()).await), entry);

    let demotion = put("/api/v1/admin/users/desk@example.com/role");
    let demotion = demotion.token(OPERATOR).json(&json!({"role": "member"}));
    club.app.succeeds(demotion).await;
    assert!(!club.call("desk", join).await.text.contains("Zyzzyva"));
}

#[tokio::test]
async fn the_largest_entry_fits_the_store() {
    let (club, taken) = taken_room().await;
    club.set_capacity(51).await;
    let domain = format!("{0}.{0}.example.com", "d".repeat(63));
    let person =
        |number| json!({"name": "🪑".repeat(100), "email": format!("{number:064}@{domain}")});
    let body = json!({
        "title": "🪑".repeat(100),
        "description": "🪑".repeat(1_500),
        "attendees": Vec::from_iter((0..50).map(person)),
    });
    club.join_with("anna", body).await;

    club.cancel("carl", &taken).await;
    assert_eq!(listed(&club.only_booking("anna").await).len(), 50);
}

#[tokio::test]
async fn details_wait_for_format_10() {
    let club = Club::in_format(9, &["anna", "carl"]).await;
    club.book("carl", &club.room, DATE, (9, 10)).await;

    for field in ["title", "description", "attendees"] {
        let body = json!({field: meeting(&["otto"])[field]});
        club.try_join("anna", body).await.is_problem(409, "upgrade_pending");
    }
    club.join_with("anna", json!({"attendees": []})).await;
}
