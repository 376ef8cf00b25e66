//! Invitations have the shapes that Outlook documents, and everybody sees the same meeting.

use mesto_service::use_cases::Email;
use serde_json::json;

use super::{
    calendar_of, path, people, to, token_of,
    weekly::{club, series_path, starts},
};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{get, patch, post, put},
    mail::calendar_app::CalendarApp,
};

fn event(sent: &Email) -> &str {
    &sent.calendars.first().expect("an event").0
}

#[tokio::test]
async fn a_moved_date_leaves_the_rule_and_is_an_event_of_its_own() {
    let club = club().await;
    let series = club.weekly("2026-04-07", json!({"attendees": people(&["m1"])})).await;
    let created = club.emails().await;
    let first = to(&created, "m1")[0];
    assert!(event(first).contains("RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10\r\n"));
    for words in ["Every week on Tuesday, until 7 April 2026", "Please answer with the link"] {
        assert!(first.text.contains(words), "{}", first.text);
    }

    let moved =
        patch(&path(&series["bookings"][2], "")).json(&json!({"starts_at": local("03-18", 15)}));
    succeeded(club.call("anna", moved).await);
    let emails = club.emails().await;
    let [sent] = to(&emails, "m1")[..] else { panic!("{emails:?}") };
    let [(own, _), (rule, _)] = &sent.calendars[..] else { panic!("{:?}", sent.calendars) };
    assert!(rule.contains("EXDATE;TZID=Europe/Berlin:20260317T090000\r\n"));
    assert!(own.contains("DTSTART:20260318T140000Z\r\n") && !own.contains("RECURRENCE-ID"));
    assert!(sent.text.contains("Before: R, 17 March 2026, 09:00"), "{}", sent.text);
}

#[tokio::test]
async fn rules_are_written_as_outlook_reads_them() {
    for (rule, day, written) in [
        (
            "FREQ=DAILY;BYDAY=MO,TU,WE,TH,FR;COUNT=7",
            "03-03",
            "RRULE:FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR;",
        ),
        ("FREQ=DAILY;INTERVAL=3;BYDAY=MO,TU;COUNT=4", "03-03", "RRULE:FREQ=DAILY;INTERVAL=3;UNTIL"),
        (
            "FREQ=MONTHLY;BYMONTHDAY=31;COUNT=2",
            "03-31",
            "EXDATE;TZID=Europe/Berlin:20260430T090000",
        ),
        ("FREQ=WEEKLY;INTERVAL=2;BYDAY=TU,SU;COUNT=4", "03-03", "BYDAY=TU,SU;WKST=MO"),
        ("FREQ=MONTHLY;BYDAY=5FR;COUNT=2", "05-29", "EXDATE;TZID=Europe/Berlin:20260626T090000"),
    ] {
        let club = club().await;
        club.close_on(&[]).await;
        let body = json!({"desk": club.room, "starts_at": local(day, 9), "rrule": rule});
        let series =
            succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
        let emails = club.emails().await;
        assert!(event(&emails[0]).contains(written), "{}", event(&emails[0]));
        assert_eq!(calendar_of(&emails, "anna"), starts(&series));
    }
}

#[tokio::test]
async fn a_dropped_weekday_invents_no_date() {
    let club = club().await;
    let mut inbox = Vec::new();
    let series = club.weekly("2026-04-15", json!({"weekdays": ["tue", "wed"]})).await;
    club.deliver(&mut inbox).await;
    let fewer = json!({"from": "2026-03-23", "weekdays": ["tue"]});
    let changed = succeeded(club.change_series(&series, fewer).await);

    assert_eq!(club.deliver(&mut inbox).await, 1);
    assert_eq!(calendar_of(&inbox, "anna"), starts(&changed));
    let mut messages = inbox.iter().flat_map(|sent| &sent.calendars);
    assert!(messages.all(|(message, _)| !message.contains("EXDATE")));
}

#[tokio::test]
async fn a_series_that_format_9_emailed_is_updated_and_not_doubled() {
    for change in [json!({"title": "New"}), json!({"until": "2026-05-05", "start_time": "16:00"})] {
        let club = Club::in_format(9, &["anna", "m1"]).await;
        let mut inbox = Vec::new();
        let series = club.weekly("2026-04-14", json!({"attendees": people(&["m1"])})).await;
        let moved = patch(&path(&series["bookings"][1], ""))
            .json(&json!({"starts_at": local("03-12", 15)}));
        succeeded(club.call("anna", moved).await);
        let later = json!({"from": "2026-03-30", "weekdays": ["fri"], "start_time": "11:00"});
        succeeded(club.change_series(&series, later).await);
        club.deliver(&mut inbox).await;

        club.app.replica.set_format(10);
        for call in [
            post(&path(&series["bookings"][2], "/cancel")),
            patch(&series_path(&series, "")).json(&change),
        ] {
            succeeded(club.call("anna", call).await);
            club.deliver(&mut inbox).await;
            let now = succeeded(club.call("anna", get(&series_path(&series, ""))).await);
            assert_eq!(
                [calendar_of(&inbox, "anna"), calendar_of(&inbox, "m1")],
                [starts(&now), starts(&now)]
            );
        }
    }
}

#[tokio::test]
async fn the_organisers_own_event_gets_a_new_title() {
    let club = club().await;
    let mut inbox = Vec::new();
    let series = club.weekly("2026-03-10", json!({"title": "Old"})).await;
    let single = club.meeting("anna", ("03-04", 9, 10), json!({"title": "Old"})).await;
    club.deliver(&mut inbox).await;
    for changed in [series_path(&series, ""), path(&single, "")] {
        succeeded(club.call("anna", patch(&changed).json(&json!({"title": "New"}))).await);
    }

    assert_eq!(club.deliver(&mut inbox).await, 2);
    let dates = CalendarApp::of(&email("anna"), &inbox).occurrences();
    assert_eq!(dates.iter().filter(|date| date.summary.starts_with("New")).count(), 3);
}

#[tokio::test]
async fn an_attendee_reads_and_answers_any_date() {
    let club = club().await;
    let details = json!({"description": "Agenda", "attendees": people(&["m1", "out1"])});
    let series = club.weekly("2026-03-17", details).await;
    let third = &series["bookings"][2];
    club.call("m2", get(&path(third, ""))).await.is_problem(404, "not_found");
    let seen = succeeded(club.call("m1", get(&path(third, ""))).await);
    assert_eq!((&seen["description"], &seen["attendees"]), (&json!("Agenda"), &json!([])));

    let decline = || put(&path(third, "/attendance")).json(&json!({"response": "declined"}));
    club.call("m2", decline()).await.is_problem(404, "not_found");
    let own = succeeded(club.call("m1", decline()).await);
    assert_eq!(
        (&own["response"], &own["dates"][0]["response"]),
        (&json!("declined"), &json!(null))
    );
    let export = succeeded(club.call("m1", get("/api/v1/me/export")).await);
    assert_eq!(export["declined"][0]["id"], third["id"]);
}

#[tokio::test]
async fn an_optional_body_may_be_declared_and_empty() {
    let club = club().await;
    club.rules(json!({"approval": true})).await;
    let series = club.weekly("2026-03-10", json!({})).await;
    for action in ["/approve", "/cancel", "/restore"] {
        succeeded(club.call("desk", post(&series_path(&series, action)).body(b"")).await);
    }
}

#[tokio::test]
async fn one_click_stops_emails_and_an_expired_link_resumes_them() {
    let club = club().await;
    let invited = || json!({"attendees": people(&["out1"])});
    club.meeting("anna", ("03-03", 9, 10), invited()).await;
    let emails = club.emails().await;
    let token = token_of(&emails, "out1");
    let link = to(&emails, "out1")[0].unsubscribe.clone().expect("a link");
    let click = post(link.trim_start_matches("https://mesto.example"))
        .bare_body(b"List-Unsubscribe=One-Click");
    assert_eq!(club.app.send(click).await.status, 200);

    club.roll_to("05-01").await;
    assert!(!club.stores(&email("out1")));
    club.meeting("anna", ("05-04", 9, 10), invited()).await;
    assert!(to(&club.emails().await, "out1").is_empty());

    let mut browser = crate::pages::browser::Browser::new(&club.app);
    let form = browser.open(&format!("/attendance?token={token}")).await.form("/attendance");
    assert_eq!(browser.submit(&form.fill("do", "resume")).await.status, 303);
    club.meeting("anna", ("05-05", 9, 10), invited()).await;
    assert_eq!(to(&club.emails().await, "out1").len(), 1);
}
