//! Tests of the pages with rooms, parking spaces and slot lengths by zone, without scripts.

use axum::http::StatusCode;
use serde_json::{Value, json};

use super::{admin::admin, browser::Browser};
use crate::api::{
    bookings::rooms::{set_up, with_rooms},
    fixture::{Fixture, Response, TOMORROW, at, get},
};

async fn find(browser: &mut Browser<'_>, query: &str) -> Response {
    let page = format!("/spaces/nevsky?date={TOMORROW}&{query}");
    let mut page = browser.open(&page).await;
    if page.status == StatusCode::SEE_OTHER {
        page = browser.follow(&page).await;
    }
    assert_eq!(page.status, StatusCode::OK, "{query}");
    assert!(!page.text.contains("Unknown filters"), "{query}");
    page
}

/// Confirms the booking to which a link leads, and returns the booking.
async fn confirm(app: &Fixture, browser: &mut Browser<'_>, link: &str) -> Value {
    let form = browser.open(link).await.form("/bookings");
    assert_eq!(browser.submit(&form).await.status, StatusCode::SEE_OTHER);
    let token = app.access("anna@example.com").await;
    let list = app.send(get("/api/v1/bookings").token(&token)).await;
    list.body["items"][0].clone()
}

#[tokio::test]
async fn rooms_open_on_the_calendar() {
    let app = Fixture::new();
    let [neva] = set_up(&app, &with_rooms(), ["Neva"]).await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let rooms = find(&mut anna, "kind=room").await;
    assert!(rooms.text.contains("<title>Calendar") && rooms.text.contains("8 people"));
    assert_eq!(rooms.text.matches("<tr data-desk").count(), 2);
    let links = rooms.links("/spaces/nevsky?");
    assert!(links.iter().any(|link| link.contains("view=plan")));

    // The hour of the desks starts at 10:00 too, and must not be taken for the room's slot.
    let cell = |time: &str| format!("c={neva}.{TOMORROW}T{time}:00Z");
    let link = format!("/spaces/nevsky/book?{}&{}", cell("07:00"), cell("07:15"));
    assert!(anna.open(&link).await.text.contains("Book a room"));
    assert_eq!(confirm(&app, &mut anna, &link).await["ends_at"], at("10:30"));

    let desks = find(&mut anna, "kind=desk&view=timeline").await;
    assert_eq!(desks.text.matches("<tr data-desk").count(), 5);
}

#[tokio::test]
async fn the_plan_books_whole_slots_of_each_desk() {
    let app = Fixture::new();
    let [a1, neva, parking] = set_up(&app, &with_rooms(), ["A-1", "Neva", "P-1"]).await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let usual = find(&mut anna, "").await;
    assert!(!usual.text.contains("<option value=\"10:15\""));
    let plan = find(&mut anna, "from=10:15&to=11:30").await;
    for (desk, from, to) in
        [(a1, "10:00", "12:00"), (neva, "10:15", "11:30"), (parking, "08:00", "22:00")]
    {
        let links = plan.links(&format!("/spaces/nevsky/book?desk={desk}"));
        let booked = confirm(&app, &mut anna, &links[0]).await;
        assert_eq!([&booked["starts_at"], &booked["ends_at"]], [&at(from), &at(to)]);
    }
}

#[tokio::test]
async fn an_administrator_adds_a_room_and_sets_its_slots_without_scripts() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let stored = async || app.send(get("/api/v1/spaces/nevsky")).await.body["halls"][0].clone();
    let id = |thing: &Value| thing["id"].as_str().expect("an id").to_owned();
    let hall = stored().await;
    let editor = format!("/admin/spaces/nevsky/halls/{}", id(&hall));
    let new = format!("{editor}/desks/new/edit");
    let form = root.open(&new).await.form(&new);
    let form = form.fill("label", "Neva").fill("kind", "room");
    let form = form.fill("capacity", "6").fill("width", "300");
    let form = form.fill("features", "Монитор, Standing desk");
    let refused = root.submit(&form).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains(">Depth (cm)</a>"), "{}", refused.text);
    let form = refused.form(&new).fill("kind", "room").fill("height", "200");
    assert_eq!(root.submit(&form).await.status, StatusCode::SEE_OTHER);

    let zone = format!("{editor}/zones/{}", id(&hall["zones"][0]));
    let form = root.open(&editor).await.form(&zone);
    let saved = root.submit(&form.fill("slot_minutes", "15")).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER);
    let hall = stored().await;
    assert_eq!(hall["zones"][0]["rules"], json!({"slot_minutes": 15}));
    let room = &hall["desks"][4];
    assert_eq!(
        json!([room["kind"], room["capacity"], room["size"], room["features"]]),
        json!(["room", 6, {"width": 300, "height": 200}, ["standing-desk", "Монитор"]])
    );
}

#[tokio::test]
async fn the_forms_of_staff_offer_only_the_times_of_the_chosen_kind() {
    let app = Fixture::new();
    set_up(&app, &with_rooms(), []).await;
    app.admin("root@example.com").await;
    let mut root = Browser::signed_in_as(&app, "root@example.com").await;
    for path in ["/admin/spaces/nevsky/book", "/spaces/nevsky/guest"] {
        for (kind, is_room) in [("", false), ("room", true)] {
            let page = root.open(&format!("{path}?date={TOMORROW}&kind={kind}")).await;
            let offered =
                ["value=\"10:15\"", ">Neva ·", ">A-1 ·"].map(|text| page.text.contains(text));
            assert_eq!(offered, [is_room, is_room, !is_room], "{path} {kind}");
        }
    }
}

#[tokio::test]
async fn another_kind_on_the_sheet_gets_times_that_it_can_be_booked_for() {
    let app = Fixture::new();
    let [neva] = set_up(&app, &with_rooms(), ["Neva"]).await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let link = format!("/spaces/nevsky/book?kind=room&desk={neva}&local_start={TOMORROW}T10:15");
    let form = anna.open(&link).await.form("/bookings");
    let page = anna.submit(&form.fill("kind", "desk").fill("apply", "yes")).await;
    assert_eq!(anna.submit(&page.form("/bookings")).await.status, StatusCode::SEE_OTHER);
}
