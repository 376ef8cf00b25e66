//! What follows from the language and the shortest booking that are chosen in the setup guide.

use serde_json::{Value, json};

use super::{admin::admin, branding::with_file, browser::Browser};
use crate::api::{
    branding::png,
    fixture::{Fixture, OPERATOR, Response, get, patch, post},
    imports::send,
};

async fn read(app: &Fixture, path: &str) -> Value {
    app.succeeds(get(&format!("/api/v1/{path}")).token(OPERATOR)).await
}

async fn make_space(root: &mut Browser<'_>, slot_minutes: &str) {
    let form = root.open("/admin/setup/space").await.form("/admin/setup/space");
    let form = form.fill("name", "Loft").fill("always_open", "yes");
    let made = root.submit(&form.fill("slot_minutes", slot_minutes)).await;
    assert_eq!(made.status, 303, "{}", made.text);
}

#[tokio::test]
async fn the_language_of_the_setup_is_that_of_invitations_and_skips_no_step() {
    let app = Fixture::new();
    let mut root = admin(&app).await;
    root.language = "ru";
    make_space(&mut root, "60").await;

    let form = root.open("/admin/invites").await.form("/admin/invites");
    root.submit(&form.fill("email", "vera@example.com")).await;
    let invitation = app.mail_queue.take_newest_to("vera@example.com").expect("an email");
    assert_eq!(invitation.language.tag(), "ru");

    assert_eq!(root.open("/admin/setup").await.text.matches("badge ticked").count(), 1);
    let access = root.open("/admin/setup/access").await.text;
    assert!(access.contains("value=\"invitation\" checked"), "{access}");
}

#[tokio::test]
async fn a_chosen_language_and_that_of_a_site_in_use_stay() {
    let chosen = Fixture::new();
    let change = patch("/api/v1/admin/settings").token(OPERATOR).json(&json!({"language": "fr"}));
    chosen.succeeds(change).await;
    let in_use = Fixture::with_space().await;
    in_use.register("anna@example.com").await;

    for (app, language) in [(chosen, "fr"), (in_use, "en")] {
        let mut root = admin(&app).await;
        root.language = "ru";
        make_space(&mut root, "60").await;
        assert_eq!(read(&app, "admin/settings").await["language"], language);
    }
}

#[tokio::test]
async fn rooms_are_booked_by_the_hour_where_desks_are_booked_by_whole_days() {
    let app = Fixture::new();
    let mut root = admin(&app).await;
    root.language = "ru";
    make_space(&mut root, "1440").await;

    let form = root.open("/admin/setup/halls").await.form("/admin/setup/halls");
    let form = form.fill("desk_count", "2").fill("room_count", "1");
    assert_eq!(root.send(with_file(&form, "image", &png(1, 8))).await.status, 303);
    let file = "label,kind,zone\nBirch,room,\nOak,room,Upstairs\nU-1,desk,Window\n";
    let report = send(&app, OPERATOR, "desks?space=loft", file.as_bytes()).await;
    assert_eq!(report.body["created"], 3, "{report:?}");

    let space = read(&app, "spaces/loft").await;
    assert_eq!(space["halls"][0]["zones"][0]["name"], "Переговорные");

    let anna = app.member("anna@example.com").await;
    let desks = space["halls"][0]["desks"].as_array().expect("desks");
    assert_eq!(desks.len(), 6);
    for (desk, hour) in desks.iter().zip(10..) {
        let body = json!({
            "desk": desk["id"],
            "starts_at": format!("2026-03-03T{hour}:00:00Z"),
            "ends_at": format!("2026-03-03T{}:00:00Z", hour + 1),
        });
        let booked = app.send(post("/api/v1/bookings").token(&anna).json(&body)).await;
        assert_eq!(booked.status == 201, desk["kind"] == "room", "{desk} {booked:?}");
    }
}

#[tokio::test]
async fn the_guide_takes_the_currency_and_a_plan() {
    const STEP: &str = "/admin/setup/plans";
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    let currency = root.open(STEP).await.form("/admin/invoicing").fill("currency", "GBP");
    let saved = root.submit(&currency).await;
    assert!(saved.header("location").starts_with(STEP), "{saved:?}");

    let plan = root.follow(&saved).await.form("/admin/plans");
    let saved = root.submit(&plan.fill("name", "Flex").fill("price", "120")).await;
    assert!(saved.header("location").starts_with(STEP), "{saved:?}");
    assert!(root.open("/admin/plans").await.words().contains("£120"));
}

#[tokio::test]
async fn a_mistyped_currency_is_corrected_in_the_guide() {
    const STEP: &str = "/admin/setup/plans?space=nevsky";
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    let currency = root.open(STEP).await.form("/admin/invoicing").fill("currency", "Pounds");
    let refused = root.submit(&currency).await;
    assert_eq!(refused.status, 422, "{refused:?}");
    assert!(refused.text.contains("value=\"Pounds\""), "{refused:?}");
    assert!(!refused.links("/admin/setup/members?space=nevsky").is_empty(), "{refused:?}");

    let saved = root.submit(&refused.form("/admin/invoicing").fill("currency", "GBP")).await;
    assert!(saved.header("location").starts_with(STEP), "{saved:?}");
    assert!(root.follow(&saved).await.words().contains("GBP"));
}

async fn today_leads_to_the_guide(root: &mut Browser<'_>) -> bool {
    root.open("/admin/today").await.links("/admin/setup") == ["/admin/setup"]
}

/// Saves the step before the last, and returns the page that it leads to.
async fn choose_access(root: &mut Browser<'_>) -> Response {
    const ACCESS: &str = "/admin/setup/access";
    let access = root.open(ACCESS).await.form(ACCESS).fill("policy", "invitation");
    let saved = root.submit(&access).await;
    root.follow(&saved).await
}

/// Sets the rate of desks on a page of the guide, and returns that page again.
async fn set_desk_rate(root: &mut Browser<'_>, step: &Response) -> Response {
    let rate = step.form("/admin/rates/desk").fill("amount", "25").fill("currency", "EUR");
    let saved = root.submit(&rate).await;
    root.follow(&saved).await
}

/// Follows the last step's link, and books tomorrow for a customer.
async fn book_from(root: &mut Browser<'_>, step: &Response) -> Response {
    const SHEET: &str = "/admin/spaces/nevsky/book";
    let link = step.links(SHEET).remove(0);
    assert!(link.ends_with("date=2026-03-03"), "{link}");
    let sheet = root.open(&link).await.form(SHEET);
    let booked = root.submit(&sheet.fill("guest/name", "Quokka Ltd")).await;
    root.follow(&booked).await
}

#[tokio::test]
async fn today_leads_back_to_the_guide_until_a_first_priced_booking() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    assert!(today_leads_to_the_guide(&mut root).await);

    let step = choose_access(&mut root).await;
    let step = set_desk_rate(&mut root, &step).await;
    assert!(today_leads_to_the_guide(&mut root).await);

    let done = book_from(&mut root, &step).await;
    assert!(done.words().contains("Your first booking is made"), "{}", done.words());
    assert_eq!(read(&app, "admin/bookings").await["items"][0]["amount"], "25.00");
    assert!(!today_leads_to_the_guide(&mut root).await);
}

#[tokio::test]
async fn a_free_booking_ends_the_guide_only_where_there_is_no_rate() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let step = choose_access(&mut root).await;

    book_from(&mut root, &step).await;
    assert!(!today_leads_to_the_guide(&mut root).await);

    set_desk_rate(&mut root, &step).await;
    assert!(today_leads_to_the_guide(&mut root).await);
}

#[tokio::test]
async fn a_cancelled_first_booking_does_not_bring_the_guide_back() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let step = choose_access(&mut root).await;
    let step = set_desk_rate(&mut root, &step).await;
    book_from(&mut root, &step).await;

    let bookings = read(&app, "admin/bookings").await;
    let path =
        format!("/admin/bookings/{}/cancel", bookings["items"][0]["id"].as_str().expect("an id"));
    let form = root.open(&path).await.form(&path);
    assert_eq!(root.submit(&form).await.status, 303);
    assert!(!today_leads_to_the_guide(&mut root).await);
}

#[tokio::test]
async fn no_button_continues_past_a_currency_that_is_not_saved() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    app.succeeds(post("/api/v1/admin/plans").token(OPERATOR).json(&json!({"name": "Flex"}))).await;
    assert!(!root.open("/admin/setup/plans").await.words().contains("Continue"));

    let currency = json!({"currency": "EUR"});
    app.succeeds(patch("/api/v1/admin/invoicing").token(OPERATOR).json(&currency)).await;
    assert!(root.open("/admin/setup/plans").await.words().contains("Continue"));
}
