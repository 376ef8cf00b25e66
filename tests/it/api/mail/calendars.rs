//! Replays members' emails into a calendar (iTIP, RFC 5546), and compares it with their bookings.

use std::{collections::BTreeSet, sync::Arc};

use icalendar::parser::{read_calendar, unfold};
use jiff::Timestamp;
use mesto_booking::query;
use mesto_service::use_cases::Email;
use serde_json::{Value, json};

use super::{
    Leader,
    calendar_app::{CalendarApp, field},
    outages::{BAD_LOGIN, Relay},
    pass,
};
use crate::api::fixture::{Call, Fixture, OPERATOR, at, booking, get, nevsky, patch, post, put};

const NAMES: [&str; 3] = ["anna", "boris", "vera"];

/// A start, an end and a summary.
type Entry = (String, String, String);

/// The calendar of a program that gets these emails. If `in_order`, a cancellation must find its
/// event.
pub(crate) fn replay<'a>(
    emails: impl Iterator<Item = &'a Email>,
    in_order: bool,
) -> BTreeSet<Entry> {
    let mut app = CalendarApp::default();
    for email in emails {
        for (message, method) in &email.calendars {
            let is_known = app.take_message(message, method);
            let is_cancel = *method == "CANCEL";
            assert!(
                is_known || !is_cancel || !in_order,
                "cancels an unknown event: {}",
                email.text
            );
        }
    }
    let utc = |at: Timestamp| at.strftime("%Y%m%dT%H%M%SZ").to_string();
    app.occurrences().into_iter().map(|it| (utc(it.starts), utc(it.ends), it.summary)).collect()
}

struct Space {
    app: Fixture,
    relay: Arc<Relay>,
    /// Whether the mail server works, so that calendars can be compared after each step.
    is_live: bool,
}

impl Space {
    /// Makes a call as a member, which must succeed.
    async fn call(&self, name: &str, call: Call) -> Value {
        let token = self.app.access(&format!("{name}@example.com")).await;
        let response = self.app.send(call.token(&token)).await;
        assert!(response.status.is_success(), "{response:?}");
        response.body
    }

    async fn step(&self, name: &str, call: Call) -> Value {
        let body = self.call(name, call).await;
        pass(&self.app, 2).await;
        if self.is_live {
            self.compare().await;
        }
        body
    }

    /// Returns how many bookings each member has.
    async fn compare(&self) -> Vec<usize> {
        let mut counts = Vec::new();
        for name in NAMES {
            let listed = self.call(name, get("/api/v1/bookings?status=active")).await;
            let entry = |booking: &Value| {
                let utc = |name| {
                    let at: Timestamp = text(&booking[name]).parse().expect("a time");
                    at.strftime("%Y%m%dT%H%M%SZ").to_string()
                };
                let summary = format!("{}, Nevsky", text(&booking["desk_label"]));
                (utc("starts_at"), utc("ends_at"), summary)
            };
            let bookings: BTreeSet<Entry> =
                listed["items"].as_array().expect("items").iter().map(entry).collect();
            let emails = self.relay.accepted.lock().clone();
            let own = || emails.iter().filter(|email| email.to.starts_with(name));
            assert_eq!(replay(own(), true), bookings, "{name}");
            assert_eq!(replay(own().rev(), false), bookings, "{name}, in reverse");
            counts.push(bookings.len());
        }
        counts
    }
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

fn of_booking(booking: &Value) -> String {
    format!("/api/v1/bookings/{}", text(&booking["id"]))
}

#[tokio::test(start_paused = true)]
async fn a_calendar_that_gets_a_members_emails_has_exactly_their_bookings() {
    for is_live in [true, false] {
        let app = Fixture::new();
        let relay = Relay::with("", 0, Err(BAD_LOGIN));
        let mut document = nevsky();
        document["rules"]["check_in"] =
            json!({"opens_minutes_before": 15, "release_minutes_after": 10});
        app.send(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document)).await;
        for name in NAMES {
            app.register(&format!("{name}@example.com")).await;
        }
        app.admin("root@example.com").await;
        if is_live {
            relay.recover();
        }
        let leader = Leader::begin(&app, Arc::clone(&relay) as _);
        let desks = app.desks().await;
        let space = Space { app, relay, is_live };
        let day = |day: u8, hour: u8| format!("2026-03-{day:02}T{hour}:00:00+03:00");

        // A series of five; the fourth moves; all from the third are cancelled.
        let daily = json!({"desk": desks[0], "starts_at": day(9, 10), "ends_at": day(9, 12), "every": "day", "until": "2026-03-13"});
        let series = space.step("anna", post("/api/v1/bookings/series").json(&daily)).await;
        let later = json!({"desk": desks[1], "starts_at": day(12, 15)});
        space.step("anna", patch(&of_booking(&series["bookings"][3])).json(&later)).await;
        let cancel = post(&format!("/api/v1/bookings/series/{}/cancel", text(&series["id"])));
        space.step("anna", cancel.json(&json!({"from": day(11, 10)}))).await;

        // A bulk cancel takes two dates out of another series.
        let weekly = json!({"desk": desks[2], "starts_at": day(10, 14), "every": "week", "until": "2026-03-24"});
        space.step("boris", post("/api/v1/bookings/series").json(&weekly)).await;
        let period = json!({"space": "nevsky", "starts_at": day(16, 10), "ends_at": day(25, 10)});
        space.step("root", post("/api/v1/admin/bookings/cancel").json(&period)).await;

        // A group, of which one moves before all are cancelled.
        let seats = json!([{"desk": desks[0]}, {"desk": desks[1], "email": "boris@example.com"}]);
        let group = json!({"starts_at": day(4, 10), "seats": seats});
        let group = space.step("anna", post("/api/v1/bookings/group").json(&group)).await;
        space
            .step(
                "boris",
                patch(&of_booking(&group["bookings"][1])).json(&json!({"desk": desks[3]})),
            )
            .await;
        space
            .step("anna", post(&format!("/api/v1/bookings/groups/{}/cancel", text(&group["id"]))))
            .await;

        // A desk is held for Boris, who lets it expire; then it is Vera's, who does not come.
        let wish = booking(&desks[0], "12:00", "13:00");
        let booked = space.step("anna", post("/api/v1/bookings").json(&wish)).await;
        for (name, hold) in [("boris", true), ("vera", false)] {
            let mut wish = wish.clone();
            wish["hold"] = hold.into();
            space.step(name, post("/api/v1/waitlist").json(&wish)).await;
        }
        space.step("anna", post(&format!("{}/cancel", of_booking(&booked)))).await;
        space.relay.recover();
        pass(&space.app, 35).await;
        assert_eq!(space.compare().await, [2, 2, 0]);
        let release: Timestamp = at("12:10").parse().expect("a time");
        let release_ms = u64::try_from(release.as_millisecond()).expect("after 1970");
        for (now_ms, counts) in
            [(space.app.service.now_ms() + 15 * 60_000, [2, 1, 1]), (release_ms, [2, 1, 0])]
        {
            // A timer that fires late takes the cluster to have been down, and gives more time.
            let next_due = || space.app.look(|store| query::head(store).next_due);
            while let Some(due) = next_due().filter(|due| due.as_ms() <= now_ms) {
                space.app.clock.set_ms(due.as_ms());
                space.app.service.fire_due_timers().await;
            }
            pass(&space.app, 2).await;
            assert_eq!(space.compare().await, counts);
        }
        leader.end().await;
    }
}

#[tokio::test(start_paused = true)]
async fn an_email_names_the_hall_links_to_the_booking_and_keeps_names_as_text() {
    const LABEL: &str = r#"a;b,c\n:"d""#;
    let app = Fixture::new();
    let relay = Arc::new(Relay::default());
    let mut document = nevsky();
    document["halls"][1]["desks"][0]["label"] = LABEL.into();
    document["halls"][1]["name"] = "Attic; <2>".into();
    let made = app.send(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&document)).await;
    let halls = made.body["halls"].as_array().expect("halls");
    let attic = halls.iter().find(|hall| hall["name"] == "Attic; <2>").expect("the hall");
    let token = app.member("a?cc=b%41#c@example.com").await;
    let booked = app.book(&token, text(&attic["desks"][0]["id"]), "10:00", "11:00").await;
    let leader = Leader::begin(&app, Arc::clone(&relay) as _);
    pass(&app, 2).await;
    leader.end().await;

    let email = relay.accepted.lock().remove(0);
    let link = format!("https://mesto.example/bookings/{}", text(&booked.body["id"]));
    assert!(
        email.text.contains("Hall: Attic; <2>\n") && email.text.contains(&link),
        "{}",
        email.text
    );
    assert!(
        email.html.contains("Attic; &lt;2&gt;") && email.html.contains(&format!("href=\"{link}\""))
    );
    let unfolded = unfold(&email.calendars.first().cloned().expect("an event").0);
    let calendar = read_calendar(&unfolded).expect("iCalendar");
    let event = &calendar.components[0];
    assert_eq!(field(event, "SUMMARY"), format!("{LABEL}, Nevsky"));
    assert_eq!(field(event, "LOCATION"), "Nevsky, Attic; <2>");
    assert_eq!(field(event, "ATTENDEE"), "mailto:a%3Fcc%3Db%2541%23c@example.com");
}

#[tokio::test]
async fn an_empty_feed_has_a_component_and_no_event() {
    let app = Fixture::new();
    let anna = app.member("anna@example.com").await;
    let opened = app.send(post("/api/v1/me/calendar-token").token(&anna)).await;
    let feed = unfold(&app.send(get(text(&opened.body["path"]))).await.text);
    let calendar = read_calendar(&feed).expect("iCalendar");
    let names: Vec<_> = calendar.components.iter().map(|it| it.name.as_str()).collect();
    assert_eq!(names, ["VTIMEZONE"]);
}
