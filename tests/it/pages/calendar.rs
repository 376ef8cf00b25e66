//! The calendar, the booking sheet and a room's page.

use serde_json::json;

use super::browser::Browser;
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{get, patch},
};

async fn browser<'a>(club: &'a Club, name: &str) -> Browser<'a> {
    Browser::signed_in_as(&club.app, &email(name)).await
}

fn sheet(club: &Club) -> String {
    format!(
        "/spaces/berlin/book?desk={}&local_start=2026-03-03T09:00&local_end=2026-03-03T10:00",
        club.room
    )
}

#[tokio::test]
async fn every_view_names_only_what_the_viewer_may_know() {
    let club = Club::new(&["anna", "boris", "vera"]).await;
    club.app.admin(&email("root")).await;
    succeeded(
        club.call(
            "anna",
            patch("/api/v1/me").json(&json!({"display_name": "Annushka", "show_on_plan": false})),
        )
        .await,
    );
    club.meeting(
        "anna",
        ("03-03", 9, 10),
        json!({"title": "Merger", "attendees": [{"email": email("boris")}]}),
    )
    .await;
    let room = &club.room;
    let views = [
        "view=day".to_owned(),
        "view=week".to_owned(),
        format!("view=week&desk={room}"),
        format!("view=month&desk={room}"),
    ];
    for (name, sees) in [
        ("anna", (true, false)),
        ("boris", (true, false)),
        ("vera", (false, false)),
        ("root", (true, true)),
        ("", (false, false)),
    ] {
        let mut viewer = if name.is_empty() {
            Browser::new(&club.app)
        } else {
            browser(&club, name).await
        };
        let paths = views.iter().flat_map(|view| {
            ["calendar", "calendar/day.json"]
                .map(|it| format!("/spaces/berlin/{it}?date=2026-03-03&{view}"))
        });
        for path in paths.chain([format!("/desks/{room}?date=2026-03-03")]) {
            let text = viewer.open(&path).await.text;
            assert!(text.contains("09:00–"), "{name} at {path}: {text}");
            assert_eq!(
                (text.contains("Merger"), text.contains("Annushka")),
                sees,
                "{name} at {path}"
            );
        }
    }
    let week = browser(&club, "boris")
        .await
        .open("/spaces/berlin/calendar?view=mine&date=2026-03-03")
        .await;
    assert!(week.text.contains("Merger"), "{}", week.text);
}

#[tokio::test]
async fn a_drag_moves_a_booking_or_says_why_not() {
    let club = Club::new(&["anna", "boris"]).await;
    let booking = club.meeting("anna", ("03-03", 9, 10), json!({})).await;
    club.meeting("boris", ("03-03", 12, 13), json!({})).await;
    let (id, mut anna) = (
        booking["id"].as_str().expect("an id"),
        browser(&club, "anna").await,
    );
    let (action, calendar) = (
        format!("/bookings/{id}/move"),
        "/spaces/berlin/calendar?date=2026-03-03",
    );
    let mut form = anna
        .open(&format!("/bookings/{id}/edit"))
        .await
        .form(&action);
    form.fields
        .retain(|(name, _)| ["form", "key", "version", "desk"].contains(&name.as_str()));
    for (hour, message, starts) in [(12, "toast refusal", 9), (14, "Changed: ", 14)] {
        let [from, to] = [hour, hour + 1].map(|it| format!("2026-03-03T{it}:00"));
        let dragged = form
            .clone()
            .fill("dragged", "yes")
            .fill("back", calendar)
            .fill("page", calendar);
        let sent = anna
            .submit(&dragged.fill("local_start", &from).fill("local_end", &to))
            .await;
        let page = anna.follow(&sent).await;
        assert!(
            page.text.contains(message) && page.text.contains("data-grid"),
            "{}",
            page.text
        );
        let shown = succeeded(
            club.call("anna", get(&format!("/api/v1/bookings/{id}")))
                .await,
        );
        assert_eq!(shown["starts_at"], local("03-03", starts));
    }
}

#[tokio::test]
async fn a_series_keeps_its_title_and_a_colleague_by_name_is_the_member_with_a_hidden_address() {
    let club = Club::new(&["anna", "boris"]).await;
    succeeded(
        club.call(
            "boris",
            patch("/api/v1/me").json(&json!({"display_name": "Boris Orlov", "show_on_plan": true})),
        )
        .await,
    );
    let mut anna = browser(&club, "anna").await;
    let form = anna
        .open(&sheet(&club))
        .await
        .form("/bookings")
        .fill("title", "Sync")
        .fill("every", "week");
    let sent = anna
        .submit(
            &form
                .fill("attendees", "boris orlov\nA Visitor")
                .fill("until", "2026-03-17"),
        )
        .await;
    let page = anna.follow(&sent).await.text;
    assert!(
        page.contains("Sync") && page.contains("Boris Orlov") && !page.contains("boris@"),
        "{page}"
    );
    let all = succeeded(club.call("anna", get("/api/v1/bookings")).await);
    assert_eq!(all["items"].as_array().map(Vec::len), Some(3));
    assert!(!all.to_string().contains("boris@"), "{all}");

    // A program that sends the list back as it got it leaves him invited.
    let first = format!(
        "/api/v1/bookings/{}",
        all["items"][2]["id"].as_str().expect("an id")
    );
    succeeded(
        club.call(
            "anna",
            patch(&first).json(&json!({"attendees": [{"name": "Boris Orlov"}]})),
        )
        .await,
    );
    let week = browser(&club, "boris")
        .await
        .open("/spaces/berlin/calendar?view=mine&date=2026-03-03")
        .await;
    assert!(week.text.contains("Sync"), "{}", week.text);
}

#[tokio::test]
async fn a_refused_sheet_keeps_what_was_typed() {
    let club = Club::new(&["anna", "boris"]).await;
    let mut anna = browser(&club, "anna").await;
    let form = anna
        .open(&sheet(&club))
        .await
        .form("/bookings")
        .fill("title", "Sync")
        .fill("description", "The agenda");
    club.meeting("boris", ("03-03", 9, 10), json!({})).await;
    let refused = anna.submit(&form).await;
    assert_eq!(refused.status, 409);
    let again = anna
        .submit(
            &refused
                .forms("/bookings")
                .pop()
                .expect("a way back")
                .fill("apply", "place"),
        )
        .await;
    assert!(
        again.text.contains(">The agenda</textarea>") && again.text.contains("value=\"Sync\""),
        "{}",
        again.text
    );
}

#[tokio::test]
async fn one_room_is_opened_to_the_public_on_its_page() {
    let club = Club::new(&["anna"]).await;
    club.app.admin(&email("root")).await;
    let (path, mut root) = (
        format!("/desks/{}", club.room),
        browser(&club, "root").await,
    );
    let (action, mut visitor) = (format!("/admin{path}"), Browser::new(&club.app));
    assert_eq!(visitor.open("/spaces/berlin/request").await.status, 404);
    assert!(
        browser(&club, "anna")
            .await
            .open(&path)
            .await
            .forms(&action)
            .is_empty()
    );
    let form = root
        .open(&path)
        .await
        .form(&action)
        .fill("public_requests", "yes")
        .fill("approval", "yes");
    let saved = root
        .submit(&form.fill("description", "Bright <b>room"))
        .await;
    let page = root.follow(&saved).await;
    assert!(page.text.contains("id=\"public-link\""), "{}", page.text);
    assert!(
        visitor
            .open("/spaces/berlin/request?date=2026-03-03")
            .await
            .text
            .contains("Bright &lt;b&gt;room")
    );
    assert_eq!(
        club.meeting("anna", ("03-03", 9, 10), json!({})).await["approval"],
        "pending"
    );
    assert_eq!(
        club.read(&format!("desks/{}", club.room)).await["description"],
        "Bright <b>room"
    );
    assert!(
        !succeeded(
            club.call(
                "anna",
                crate::api::fixture::post("/api/v1/bookings")
                    .json(&json!({"desk": club.desk, "starts_at": local("03-04", 9)}))
            )
            .await
        )["approval"]
            .is_string()
    );
}
