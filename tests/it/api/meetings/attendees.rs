//! Attendees of a room, and visitors without a desk.

use std::assert_matches;

use serde_json::{Value, json};

use super::path;
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{delete, get, patch, post},
    mail::calendars::replay,
};
use crate::pages::browser::Browser;

fn attendees(names: &[&str]) -> Value {
    json!({"attendees": Vec::from_iter(names.iter().map(|it| json!({"email": email(it)})))})
}

/// Anna's address is verified, so that she can invite outsiders, and Boris's, so that he is told
/// titles.
async fn club() -> Club {
    let club = Club::new(&["anna", "boris", "vera"]).await;
    club.app.front_desk("desk@example.com", "berlin").await;
    club.verify("anna").await;
    club.verify("boris").await;
    club
}

#[tokio::test]
async fn an_organiser_cannot_tell_a_member_from_an_outsider() {
    let club = club().await;
    for (organiser, date) in [("anna", "03-03"), ("vera", "03-04")] {
        let booking =
            club.meeting(organiser, (date, 9, 10), attendees(&["boris", "outsider"])).await;
        let [member, outsider] = [0, 1].map(|at| {
            let mut one = booking["attendees"][at].clone();
            (one["email"], one["number"]) = (Value::Null, Value::Null);
            one
        });
        assert_eq!(member, outsider);
    }
}

#[tokio::test]
async fn a_room_holds_its_capacity_and_a_desk_nobody() {
    let club = club().await;
    club.set_capacity(3).await;
    club.try_meeting("anna", ("03-03", 9, 10), attendees(&["a", "b", "c"]))
        .await
        .is_problem(409, "over_capacity");
    let booking = club.meeting("anna", ("03-03", 9, 10), attendees(&["a", "b", "B"])).await;
    club.call("anna", patch(&path(&booking, "")).json(&attendees(&["a", "b", "c"])))
        .await
        .is_problem(409, "over_capacity");
    let moved =
        club.call("anna", patch(&path(&booking, "")).json(&json!({"desk": club.desk}))).await;
    assert!(moved.status.is_client_error(), "{moved:?}");
}

#[tokio::test]
async fn an_attendee_sees_and_declines_but_changes_nothing() {
    let club = club().await;
    let booking = club.meeting("anna", ("03-03", 9, 10), attendees(&["boris", "outsider"])).await;
    let attending = async |name| {
        succeeded(club.call(name, get("/api/v1/bookings?attending=true")).await)["items"].clone()
    };
    let seen = attending("boris").await;
    assert_eq!((&seen[0]["id"], &seen[0]["attendees"]), (&booking["id"], &json!([])));
    assert_eq!(attending("vera").await, json!([]));
    for (name, call) in [
        ("boris", post(&path(&booking, "/cancel"))),
        ("vera", post(&path(&booking, "/check-in"))),
        ("boris", patch(&path(&booking, "")).json(&attendees(&["vera"]))),
        ("boris", patch(&path(&booking, "")).json(&json!({"starts_at": local("03-03", 12)}))),
        ("vera", delete(&path(&booking, "/attendance"))),
    ] {
        club.call(name, call).await.is_problem(404, "not_found");
    }
    succeeded(club.call("boris", delete(&path(&booking, "/attendance"))).await);
    assert_eq!(attending("boris").await, json!([]));
    assert_eq!(
        succeeded(club.call("anna", get(&path(&booking, ""))).await)["attendees"][0]["declined"],
        true
    );
}

#[tokio::test]
async fn every_recipients_emails_give_exactly_their_meetings() {
    // Emails are sent after each step, or all at the end as after an outage.
    for is_live in [true, false] {
        let club = club().await;
        let mut with_title = attendees(&["boris", "outsider", "other"]);
        with_title["title"] = "Zyzzyva".into();
        let first = club.meeting("anna", ("03-03", 9, 10), with_title).await;
        let second = club.meeting("anna", ("03-04", 9, 10), attendees(&["vera", "outsider"])).await;
        let mut emails = Vec::new();
        for (name, call, starts) in [
            ("anna", get("/api/v1/me"), ["03T08 04T08", "03T08", "04T08", "03T08 04T08", "03T08"]),
            (
                "anna",
                patch(&path(&first, "")).json(&json!({"starts_at": local("03-03", 14)})),
                ["03T13 04T08", "03T13", "04T08", "03T13 04T08", "03T13"],
            ),
            (
                "anna",
                patch(&path(&first, "")).json(&attendees(&["vera", "outsider"])),
                ["03T13 04T08", "", "03T13 04T08", "03T13 04T08", ""],
            ),
            (
                "vera",
                delete(&path(&second, "/attendance")),
                ["03T13 04T08", "", "03T13", "03T13 04T08", ""],
            ),
            (
                "anna",
                patch(&path(&first, "")).json(&attendees(&["boris", "outsider"])),
                ["03T13 04T08", "03T13", "", "03T13 04T08", ""],
            ),
            ("desk", post(&path(&second, "/cancel")), ["03T13", "03T13", "", "03T13", ""]),
        ] {
            succeeded(club.call(name, call).await);
            if !is_live && name != "desk" {
                continue;
            }
            emails.extend(club.emails().await);
            let calendars = ["anna", "boris", "vera", "outsider", "other"].map(|name| {
                let entries = replay(emails.iter().filter(|it| it.to == email(name)), is_live);
                Vec::from_iter(entries.iter().map(|(starts, ..)| &starts[6..11])).join(" ")
            });
            assert_eq!(calendars, starts, "live: {is_live}");
        }
        let knows_title = |name| {
            emails.iter().any(|it| {
                it.to == email(name)
                    && format!("{} {:?}", it.text, it.calendars).contains("Zyzzyva")
            })
        };
        assert_eq!((knows_title("boris"), knows_title("outsider")), (true, false));
    }
}

#[tokio::test]
async fn the_calendar_entry_is_tentative_until_it_is_approved() {
    let club = club().await;
    club.rules(json!({"approval": true})).await;
    let booking = club.meeting("anna", ("03-03", 9, 10), attendees(&["outsider"])).await;
    for status in ["STATUS:TENTATIVE", "STATUS:CONFIRMED"] {
        let emails = club.emails().await;
        let told = emails
            .iter()
            .filter(|it| it.calendars.first().is_some_and(|(text, _)| text.contains(status)));
        assert_eq!(Vec::from_iter(told.map(|it| it.to.clone())).len(), 2, "{status}: {emails:#?}");
        let is_asked =
            emails.iter().any(|it| it.to == email("desk") && it.text.contains("/admin/requests"));
        assert_eq!(is_asked, status.ends_with("TENTATIVE"));
        succeeded(club.call("desk", post(&path(&booking, "/approve"))).await);
    }
}

#[tokio::test]
async fn arrivals_are_told_to_the_host_and_erased_in_time() {
    let club = club().await;
    let booking =
        club.meeting("anna", ("03-03", 9, 10), json!({"attendees": [{"name": "Quokka"}]})).await;
    let visitors = "/api/v1/spaces/berlin/visitors";
    let mut visitor =
        json!({"name": "Zyzzyva", "expected_at": local("03-03", 9), "host": email("anna")});
    club.call("boris", post(visitors).json(&visitor)).await.is_problem(403, "forbidden");
    visitor = succeeded(club.call("desk", post(visitors).json(&visitor)).await);
    for (name, count) in [("anna", 1), ("desk", 1), ("boris", 0)] {
        assert_eq!(
            succeeded(club.call(name, get(visitors)).await)["items"]
                .as_array()
                .expect("items")
                .len(),
            count
        );
    }
    club.go_to("03-03", 9).await;
    for uri in [
        path(&booking, "/attendees/0/check-in"),
        format!("/api/v1/visitors/{}/check-in", visitor["id"].as_str().expect("an id")),
    ] {
        club.call("anna", post(&uri)).await.is_problem(403, "forbidden");
        for _ in 0..2 {
            succeeded(club.call("desk", post(&uri)).await);
        }
    }
    let emails = club.emails().await;
    for name in ["Quokka", "Zyzzyva"] {
        let told = emails.iter().filter(|it| it.text.contains(&format!("{name} has checked in")));
        assert_eq!(Vec::from_iter(told.map(|it| it.to.clone())), [email("anna")]);
        assert!(club.stores(name));
    }
    club.go_to("12-01", 0).await;
    club.fire_all_timers().await;
    assert!(!club.stores("Quokka") && !club.stores("Zyzzyva"));
}

#[tokio::test]
async fn a_new_title_is_emailed_to_members_unless_it_could_advertise() {
    let club = club().await;
    let booking = club.meeting("vera", ("03-03", 9, 10), attendees(&["boris"])).await;
    club.emails().await;
    for (title, is_quoted) in [("Planning", true), ("spam.example", false)] {
        succeeded(
            club.call("vera", patch(&path(&booking, "")).json(&json!({"title": title}))).await,
        );
        let emails = club.emails().await;
        let told = emails.iter().find(|it| it.to == email("boris")).expect("an email");
        assert_eq!(format!("{} {:?}", told.text, told.calendars).contains(title), is_quoted);
    }
}

#[tokio::test]
async fn undo_tells_the_attendees_and_keeps_to_the_capacity() {
    let club = club().await;
    club.set_capacity(20).await;
    let outsiders = attendees(&["a", "b", "c", "d", "e", "f", "g", "h", "i", "j"]);
    let booking = club.meeting("anna", ("03-03", 9, 10), outsiders).await;
    let page = path(&booking, "").replace("/api/v1", "");
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let mut emails = Vec::new();
    for capacity in [20, 20, 20, 4] {
        emails.extend(club.emails().await);
        let cancel = anna.open(&page).await.form(&format!("{page}/cancel"));
        let cancelled = anna.submit(&cancel).await;
        emails.extend(club.emails().await);
        let undo = anna.follow(&cancelled).await.form(&format!("{page}/undo"));
        club.set_capacity(capacity).await;
        anna.submit(&undo).await;
        let shown = succeeded(club.call("anna", get(&path(&booking, ""))).await);
        assert_eq!(shown["status"] == "active", capacity == 20);
    }
    // The fourth cancellation within a minute waits.
    assert_eq!(super::calendar_of(&emails, "a"), ["03-03 09:00"]);
    club.deliver(&mut emails).await;
    assert_eq!(super::calendar_of(&emails, "a"), [""; 0]);
}

#[tokio::test]
async fn an_outsider_who_registers_gets_the_invitation_and_is_erased_from_it() {
    let club = club().await;
    let booking = club.meeting("anna", ("03-03", 9, 10), attendees(&["bo", "cy"])).await;
    let file = path(&booking, "/calendar.ics").replace("/api/v1", "");
    let mut bo = Browser::signed_in(&club.app, &email("bo")).await;
    assert_eq!(bo.open(&file).await.status, 404);
    club.verify("bo").await;
    assert_eq!(bo.open(&file).await.status, 200);

    club.app.register(&email("cy")).await;
    club.erase("bo").await;
    club.erase("cy").await;
    assert_eq!(
        succeeded(club.call("anna", get(&path(&booking, ""))).await)["attendees"],
        json!([])
    );
}

#[tokio::test]
async fn listing_a_members_new_address_keeps_the_meeting_in_their_calendar() {
    let club = club().await;
    let booking = club.meeting("anna", ("03-03", 9, 10), attendees(&["boris"])).await;
    club.emails().await;
    club.set("boris", json!({"email": email("bo")})).await;
    succeeded(club.call("anna", patch(&path(&booking, "")).json(&attendees(&["bo"]))).await);
    let calendars = Vec::from_iter(club.emails().await.into_iter().flat_map(|it| it.calendars));
    assert_matches!(&calendars[..], [(text, _)] if text.contains("METHOD:REQUEST"), "{calendars:?}");
}

#[tokio::test]
async fn the_details_form_overwrites_no_newer_attendee_and_no_older_answer() {
    let club = club().await;
    let asking = |key| json!({"questions": [{"key": key, "label": key, "type": "text"}]});
    club.rules(asking("old")).await;
    let booking = club.meeting("anna", ("03-03", 9, 10), json!({"answers": {"old": "Kept"}})).await;
    club.rules(asking("new")).await;
    let page = path(&booking, "").replace("/api/v1", "");
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    for expected in [&["boris"][..], &["boris", "vera"]] {
        let form = anna.open(&format!("{page}/edit")).await.form(&format!("{page}/move"));
        // The second time, this changes nothing.
        succeeded(club.call("desk", patch(&path(&booking, "")).json(&attendees(&["boris"]))).await);
        anna.submit(&form.fill("attendees", &email("vera"))).await;
        let shown = succeeded(club.call("anna", get(&path(&booking, ""))).await);
        let listed = shown["attendees"].as_array().expect("attendees").iter();
        let listed = Vec::from_iter(listed.map(|person| person["email"].clone()));
        assert_eq!(listed, Vec::from_iter(expected.iter().map(|name| email(name))));
        assert_eq!(shown["answers"], booking["answers"]);
    }
}
