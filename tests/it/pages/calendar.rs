//! The calendar, a new booking on the sheet, and a room's page.

use serde_json::json;

use super::browser::Browser;
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{Fixture, OPERATOR, get, nevsky, patch, post, put},
};

pub(super) async fn browser<'a>(club: &'a Club, name: &str) -> Browser<'a> {
    Browser::signed_in_as(&club.app, &email(name)).await
}

pub(super) fn sheet(club: &Club) -> String {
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
        let mut viewer =
            if name.is_empty() { Browser::new(&club.app) } else { browser(&club, name).await };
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
    let id = booking["id"].as_str().expect("an id");
    let mut anna = browser(&club, "anna").await;
    let action = format!("/bookings/{id}/move");
    let calendar = "/spaces/berlin/calendar?date=2026-03-03";
    let mut form = anna.open(&format!("/bookings/{id}/edit")).await.form(&action);
    form.fields.retain(|(name, _)| ["form", "key", "version", "desk"].contains(&name.as_str()));
    for (hour, message, starts) in [(12, "toast refusal", 9), (14, "Changed: ", 14)] {
        let [from, to] = [hour, hour + 1].map(|it| format!("2026-03-03T{it}:00"));
        let dragged =
            form.clone().fill("dragged", "yes").fill("back", calendar).fill("page", calendar);
        let sent = anna.submit(&dragged.fill("local_start", &from).fill("local_end", &to)).await;
        let page = anna.follow(&sent).await;
        assert!(page.text.contains(message) && page.text.contains("data-grid"), "{}", page.text);
        let shown = succeeded(club.call("anna", get(&format!("/api/v1/bookings/{id}"))).await);
        assert_eq!(shown["starts_at"], format!("2026-03-03T{starts:02}:00:00+01:00"));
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
    let form = form.fill("attendees", "boris orlov\nA Visitor").fill("until", "2026-03-17");

    // The sheet first says that the visitor gets no invitation.
    let warned = anna.submit(&form).await;
    let sent = anna.submit(&warned.form("/bookings")).await;
    let page = anna.follow(&sent).await.text;
    assert!(
        page.contains("Sync") && page.contains("Boris Orlov") && !page.contains("boris@"),
        "{page}"
    );
    let all = succeeded(club.call("anna", get("/api/v1/bookings")).await);
    assert_eq!(all["items"].as_array().map(Vec::len), Some(3));
    assert!(!all.to_string().contains("boris@"), "{all}");

    // A program that sends the list back as it got it leaves him invited.
    let first = format!("/api/v1/bookings/{}", all["items"][2]["id"].as_str().expect("an id"));
    succeeded(
        club.call("anna", patch(&first).json(&json!({"attendees": [{"name": "Boris Orlov"}]})))
            .await,
    );
    let week = browser(&club, "boris")
        .await
        .open("/spaces/berlin/calendar?view=mine&date=2026-03-03")
        .await;
    assert!(week.text.contains("Sync"), "{}", week.text);
}

#[tokio::test]
async fn one_room_is_opened_to_the_public_on_its_page() {
    let club = Club::new(&["anna"]).await;
    club.app.admin(&email("root")).await;
    let path = format!("/desks/{}", club.room);
    let mut root = browser(&club, "root").await;
    let action = format!("/admin{path}");
    let mut visitor = Browser::new(&club.app);
    assert_eq!(visitor.open("/spaces/berlin/request").await.status, 404);
    assert!(browser(&club, "anna").await.open(&path).await.links("/admin").is_empty());
    let settings = root.open(&path).await.links("/admin/spaces/berlin/places/").remove(0);
    // This is the one form that the page had in earlier releases.
    let form = root.open(&settings).await.form(&action).fill("fold", "");
    let form = form.fill("public_requests", "yes").fill("approval", "yes");
    let saved = root.submit(&form.fill("description", "Bright <b>room")).await;
    let page = root.follow(&saved).await;
    assert!(page.text.contains("id=\"public-link\""), "{}", page.text);
    assert!(
        visitor
            .open("/spaces/berlin/request?date=2026-03-03")
            .await
            .text
            .contains("Bright &lt;b&gt;room")
    );
    assert_eq!(club.meeting("anna", ("03-03", 9, 10), json!({})).await["approval"], "pending");
    assert_eq!(club.read(&format!("desks/{}", club.room)).await["description"], "Bright <b>room");
    let mut copy = club.read("spaces/berlin/export").await;
    copy["slug"] = "copy".into();
    let copy = succeeded(club.admin_post("spaces", &copy).await);
    let room = &copy["halls"][0]["desks"][1];
    assert_eq!(
        json!([room["description"], room["approval"], room["public_requests"]]),
        json!(["Bright <b>room", true, true])
    );
    assert!(
        !succeeded(
            club.call(
                "anna",
                post("/api/v1/bookings")
                    .json(&json!({"desk": club.desk, "starts_at": local("03-04", 9)}))
            )
            .await
        )["approval"]
            .is_string()
    );
}

#[tokio::test]
async fn another_desk_after_a_conflict_is_still_booked_once() {
    let club = Club::new(&["anna", "boris"]).await;
    club.add_desks(1).await;
    let mut anna = browser(&club, "anna").await;
    let path = sheet(&club).replace(&club.room, &club.desk).replace("/book?", "/again?");
    let form = anna.open(&path).await.form("/series").fill("every", "once");
    club.book("boris", &club.desk, "03-03", (9, 10)).await;
    let refused = anna.submit(&form).await;
    let choice = refused.form("/series").fill("apply", refused.alternatives()[0]);
    let other = anna.submit(&choice).await.form("/series");
    assert_eq!(anna.submit(&other).await.status, 303);
    assert_eq!(club.active("anna").await.len(), 1);
}

#[tokio::test]
async fn a_drag_keeps_the_length_where_the_clocks_change() {
    for (date, start) in [("03-29", "03:00:00+02:00"), ("10-25", "02:00:00+02:00")] {
        let club = Club::new(&["anna"]).await;
        let booking = club.meeting("anna", ("03-03", 9, 10), json!({})).await;
        let id = booking["id"].as_str().expect("an id");
        let mut anna = browser(&club, "anna").await;
        let mut form =
            anna.open(&format!("/bookings/{id}/edit")).await.form(&format!("/bookings/{id}/move"));
        form.fields.retain(|(name, _)| ["form", "key", "version", "desk"].contains(&name.as_str()));
        let [from, to] = [2, 3].map(|it| format!("2026-{date}T0{it}:00"));
        anna.submit(
            &form.fill("dragged", "move").fill("local_start", &from).fill("local_end", &to),
        )
        .await;
        let moved = club.booking("anna", id).await;
        assert_eq!(moved["starts_at"], format!("2026-{date}T{start}"));
        let [from, to] = ["starts_at", "ends_at"].map(|it| {
            moved[it].as_str().and_then(|it| it.parse::<jiff::Timestamp>().ok()).expect("a time")
        });
        assert_eq!(to.duration_since(from).as_mins(), 60);
    }
}

#[tokio::test]
async fn the_week_of_all_desks_shows_a_closed_day_and_its_reason() {
    let club = Club::new(&[]).await;
    club.add_desks(1).await;
    let page = Browser::new(&club.app)
        .open("/spaces/berlin/calendar?view=week&kind=desk&date=2026-03-03")
        .await
        .text;
    assert!(
        page.contains("Repairs")
            && page.contains("2026-03-06T23:59:00")
            && !page.contains("2026-03-05T23:59:00"),
        "{page}"
    );
}

/// The table and the grid's data of a calendar of Nevsky, as a visitor gets them.
async fn table_and_grid(app: &Fixture, query: &str) -> (String, serde_json::Value) {
    let path = format!("/spaces/nevsky/calendar/day.json?{query}");
    let table = app.send(get(&format!("{path}&table=yes"))).await.body["table"].take();
    let grid = app.send(get(&path)).await.body["grid"].take();
    (table.as_str().expect("a table").to_owned(), grid)
}

fn count_events(grid: &serde_json::Value, class: &str) -> usize {
    let events = grid["events"].as_array().expect("events").iter();
    events.filter(|event| event["classNames"][0] == class).count()
}

#[tokio::test]
async fn days_that_cannot_be_booked_do_not_look_free() {
    let app = Fixture::with_space().await;

    // The window of 30 days reaches Wednesday, 1 April.
    for (date, reason) in [
        ("2026-02-27", Some("Past")),
        ("2026-03-02", None),
        ("2026-03-06", Some("Closed")),
        ("2026-03-08", Some("Closed")),
        ("2026-04-01", None),
        ("2026-04-02", Some("Not open yet")),
    ] {
        let (table, grid) = table_and_grid(&app, &format!("view=day&date={date}")).await;
        let offered = if reason.is_some() { 0 } else { 5 };
        assert_eq!(table.matches("class=\"add\"").count(), offered, "{date}");
        assert_eq!(count_events(&grid, "open"), offered, "{date}");
        assert!(reason.is_none_or(|reason| table.contains(reason)), "{date}: {table}");
    }

    let (_, week) = table_and_grid(&app, "view=week&date=2026-04-01").await;
    assert_eq!(count_events(&week, "unbookable"), 5 * 4, "five desks, from Thursday on");
    assert_eq!(week["labels"]["2026-04-02"], "Thu, 2\u{a0}Apr\nNot open yet");

    let (month, _) = table_and_grid(&app, "view=month&date=2026-04-01").await;
    assert_eq!(month.matches("unbookable").count(), 5 * 7 - 3, "all but three days");

    let page = Browser::new(&app).open("/spaces/nevsky/calendar?date=2026-04-02").await.text;
    assert!(page.contains("opens on Tuesday, 3\u{a0}March"), "{page}");
}

#[tokio::test]
async fn a_zone_has_its_own_booking_window_in_the_calendar() {
    let app = Fixture::new();
    let mut space = nevsky();
    space["halls"][0]["zones"][0]["rules"] = json!({"days_ahead": 1});
    app.succeeds(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&space)).await;

    let (table, grid) = table_and_grid(&app, "view=day&date=2026-03-04").await;
    assert_eq!(table.matches("Not open yet").count(), 2);
    assert_eq!(count_events(&grid, "open"), 3);
}

#[tokio::test]
async fn the_calendar_remembers_its_space_and_offers_the_others() {
    let club = Club::new(&[]).await;
    club.app.create_space().await;
    let mut visitor = Browser::new(&club.app);
    assert_eq!(visitor.open("/calendar").await.status, 200, "the first visit asks");

    let page = visitor.open("/spaces/nevsky/calendar?view=week").await;
    assert_eq!(page.links("/spaces/berlin/"), ["/spaces/berlin/calendar?view=week"]);

    // A tab of the other space checks itself.
    visitor.send(get("/spaces/berlin/calendar").header("mesto-check", "yes")).await;
    assert_eq!(visitor.open("/calendar").await.header("location"), "/spaces/nevsky/calendar");

    visitor.cookies.insert("mesto_space".to_owned(), "gone".to_owned());
    assert_eq!(visitor.open("/calendar").await.status, 200);
}
