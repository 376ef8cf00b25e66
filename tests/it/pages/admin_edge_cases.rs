//! Edge cases of the admin pages: concurrent edits, pagination, desks in use and others' bookings.

use axum::http::StatusCode;
use serde_json::{Value, json};

use super::settings::whole_form;
use super::{
    admin::admin,
    browser::Browser,
    space_forms::{earlier_form, form_with, ticked_forms},
    times_and_places::says,
};
use crate::api::{
    accounts::credentials::turn_on,
    fixture::{Fixture, OPERATOR, Response, TOMORROW, at, get, nevsky, patch, post, put},
};

const NEVSKY: &str = "/admin/spaces/nevsky";
const HOUR_MS: u64 = 3_600_000;

/// Makes a concurrent change as another user.
async fn theirs(app: &Fixture, path: &str, change: &Value) {
    let response = app.send(patch(path).token(OPERATOR).json(change)).await;
    assert_eq!(response.status, StatusCode::OK, "{response:?}");
}

/// Whether an option, or a box, of a page is chosen.
fn is_chosen(page: &Response, value: &str) -> bool {
    [" selected", " checked"].iter().any(|chosen| {
        let chosen = format!("value=\"{value}\"{chosen}");
        page.text.contains(&chosen)
    })
}

#[tokio::test]
async fn a_limit_that_is_left_empty_limits_nothing() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let form = form_with(&mut root, NEVSKY, "rules/days_ahead").await;
    let saved = root.submit(&form.fill("rules/days_ahead", "")).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    assert_eq!(space["rules"]["days_ahead"], 366);
}

#[tokio::test]
async fn edit_conflict_takes_the_other_editors_values_for_untouched_fields() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let form = form_with(&mut root, NEVSKY, "name").await;
    let change = json!({"open": false, "name": "Theirs", "slot_minutes": 30});
    theirs(&app, "/api/v1/admin/spaces/nevsky", &change).await;
    let mine = form.fill("open", "yes").fill("slot_minutes", "120").fill("address", "Nevsky 1");
    let late = root.submit(&mine).await;
    assert_eq!(late.status, StatusCode::PRECONDITION_FAILED);
    assert!(!is_chosen(&late, "yes"), "the space is shut: {}", late.text);
    let form = late.form(NEVSKY);
    assert_eq!(form.value("name"), "Theirs");
    assert_eq!(form.value("slot_minutes"), "120");
    assert!(late.text.contains("Current value: 30"), "{}", late.text);
    assert_eq!(late.text.matches("Current value").count(), 1, "{}", late.text);
    // After another mistake, the form still remembers the values that it first showed.
    let bad = form.fill("slug", "Not A Slug");
    let bad = root.submit(&bad).await;
    assert_eq!(bad.status, StatusCode::UNPROCESSABLE_ENTITY);
    theirs(&app, "/api/v1/admin/spaces/nevsky", &json!({"name": "Anew"})).await;
    let form = bad.form(NEVSKY);
    let late = root.submit(&form.fill("slug", "nevsky")).await;
    assert_eq!(late.status, StatusCode::PRECONDITION_FAILED);
    let form = late.form(NEVSKY);
    let saved = root.submit(&form).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    let now = [&space["open"], &space["name"], &space["slot_minutes"]];
    assert_eq!(now, [&json!(false), &json!("Anew"), &json!(120)]);
    assert_eq!(space["address"], "Nevsky 1");
}

#[tokio::test]
async fn edit_conflict_takes_or_names_the_other_editors_choices() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let path = "/admin/settings";
    let form = whole_form(&root.open(path).await).fill("policy", "open");
    let change = json!({"registration": {"policy": "invitation"}, "verify_email": true});
    theirs(&app, "/api/v1/admin/settings", &change).await;
    let late = root.submit(&form.clone().fill("language", "ru")).await;
    assert_eq!(late.status, StatusCode::PRECONDITION_FAILED);
    for theirs_or_mine in ["invitation", "yes", "ru"] {
        assert!(is_chosen(&late, theirs_or_mine), "{}", late.text);
    }
    let both = form.fill("language", "en").fill("policy", "domains");
    let both = both.fill("registration/domains", "example.org");
    let late = root.submit(&both).await;
    assert!(is_chosen(&late, "domains"), "{}", late.text);
    let said = "Current value: Invited people only";
    assert!(late.text.contains(said), "{}", late.text);

    let path = "/admin/webhooks";
    let form = root.open(path).await.form(path).fill("which", "some");
    let form = form.fill("url", "https://example.com/in");
    let made = root.submit(&form.fill("events", "moved")).await;
    let id = made.text.split("action=\"/admin/webhooks/").nth(1);
    let id = id.and_then(|rest| rest.split('"').next()).expect("its id");
    let own = format!("{path}/{id}");
    let form = root.open(&own).await.form(&own);
    let api = format!("/api/v1/admin/webhooks/{id}");
    theirs(&app, &api, &json!({"events": ["booked"]})).await;
    let mine = form.fill("which", "some").fill("events", "moved");
    let late = root.submit(&mine.fill("url", "https://example.com/mine")).await;
    assert_eq!(late.status, StatusCode::PRECONDITION_FAILED);
    assert!(is_chosen(&late, "booked") && !is_chosen(&late, "moved"));
    assert_eq!(late.form(&own).value("url"), "https://example.com/mine");
}

#[tokio::test]
async fn every_space_is_known_however_many_there_are() {
    let app = Fixture::with_space().await;
    for number in 0..101 {
        let mut space = nevsky();
        space["slug"] = format!("space-{number}").into();
        space["name"] = format!("Space {number}").into();
        space["halls"] = json!([]);
        let call = put(&format!("/api/v1/admin/spaces/space-{number}")).token(OPERATOR);
        assert!(app.send(call.json(&space)).await.status.is_success());
    }
    app.front_desk("desk@example.com", "space-100").await;
    let mut staff = Browser::signed_in_as(&app, "desk@example.com").await;
    let list = staff.open("/admin/bookings").await;
    assert_eq!(list.status, StatusCode::OK, "{}", list.text);
    assert!(list.text.contains("/admin/spaces/space-100/book"));

    let mut root = admin(&app).await;
    let people = root.open("/admin/users?q=desk@").await;
    let people = root.open(&format!("{}?tab=details", people.links("/admin/users/usr_")[0])).await;
    let own = people.text.split(" selected>Front desk: Space 100<").count();
    assert_eq!(own, 2, "who presses “Change” changes nothing by it");
    for path in ["/find", "/admin/bookings", "/admin/invites", "/admin/webhooks"] {
        let page = root.open(path).await;
        assert!(page.text.contains("Space 100<"), "{path}");
    }
    let first = root.open("/admin/spaces").await;
    assert!(!first.text.contains("Space 100<"));
    let more = first.links("/admin/spaces?after=").remove(0);
    assert!(root.open(&more).await.text.contains("Space 100<"));
}

#[tokio::test]
async fn blocks_that_have_not_ended_are_listed_page_by_page() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let block = async |number: usize, from: String, to: String| {
        let reason = format!("reason {number}");
        let body = json!({"desks": [desks[number % 4]], "starts_at": from, "ends_at": to, "reason": reason});
        let call = post("/api/v1/admin/spaces/nevsky/blocks").token(OPERATOR);
        let made = app.send(call.json(&body)).await;
        assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    };
    let today = |time: &str| at(time).replace(TOMORROW, "2026-03-02");
    block(1_000, today("10:00"), today("11:00")).await;
    app.clock.advance_ms(2 * HOUR_MS);
    // The first one made is the last to end.
    for number in 0..101 {
        let to = format!("{:02}:{:02}", 22 - number / 60, 59 - number % 60);
        block(number, at("08:00"), at(&to)).await;
    }
    let mut root = admin(&app).await;
    let path = format!("{NEVSKY}/blocks");
    let first = root.open(&path).await;
    assert!(first.text.contains("reason 100<") && !first.text.contains("reason 0<"));
    assert!(!first.text.contains("reason 1000<"), "it has ended");
    let more = first.links(&format!("{path}?after=")).remove(0);
    let rest = root.open(&more).await;
    assert!(rest.text.contains("reason 0<") && !rest.text.contains("reason 1<"));
    assert!(rest.links(&format!("{path}?after=")).is_empty());
}

#[tokio::test]
async fn blocking_a_desk_in_use_names_its_user_and_the_earliest_start() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let booked = app.book(&anna, &desks[0], "10:00", "12:00").await;
    let id = booked.body["id"].as_str().expect("an id");
    // Tomorrow, at half past ten.
    app.clock.advance_ms(25 * HOUR_MS);
    let mut root = admin(&app).await;
    let path = format!("{NEVSKY}/blocks");
    let form = root.open(&path).await.form(&path);
    let form = form.fill("desks", &desks[0]).fill("cancel", "yes");
    let refused = root.submit(&form).await;
    assert_eq!(refused.status, StatusCode::CONFLICT, "{}", refused.text);
    let said = format!("<a href=\"/bookings/{id}\">anna@example.com · A-1 · Today, 10:00");
    assert!(refused.text.contains(&said), "{}", refused.text);
    let from = "The block can start at 12:00";
    assert!(refused.text.contains(from), "{}", refused.text);
    let later = refused.form(&path).fill("desks", &desks[0]);
    let blocked = root.submit(&later.fill("starts_time", "12:00")).await;
    assert_eq!(blocked.status, StatusCode::SEE_OTHER, "{}", blocked.text);
}

#[tokio::test]
async fn the_booking_list_starts_with_upcoming_bookings_and_can_show_any_state() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let booked = app.book(&anna, &desks[0], "10:00", "12:00").await;
    let id = booked.body["id"].as_str().expect("an id");
    let cancel = post(&format!("/api/v1/bookings/{id}/cancel")).token(&anna);
    assert_eq!(app.send(cancel).await.status, StatusCode::OK);
    let mut root = admin(&app).await;
    let list = root.open("/admin/bookings?space=nevsky").await;
    assert!(!list.text.contains(id) && is_chosen(&list, "active"));
    for query in ["status=", "user=anna@example.com", "status=cancelled"] {
        let path = format!("/admin/bookings?space=nevsky&{query}");
        let list = root.open(&path).await;
        assert!(list.text.contains(id), "{path}: {}", list.text);
    }
}

#[tokio::test]
async fn changing_the_language_after_a_form_leads_back_to_a_page() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let page = "/admin/cluster";
    let form = root.open(page).await.form("/admin/cluster/transfer");
    let refused = root.submit(&form).await;
    assert_eq!(refused.status, StatusCode::CONFLICT, "{}", refused.text);
    let choice = refused.form("/preferences").fill("language", "ru");
    let back = root.submit(&choice).await;
    assert_eq!(back.header("location"), page);
    assert_eq!(root.follow(&back).await.status, StatusCode::OK);

    // The second response comes from a form in the first one, whose URL is not a page.
    let page = "/profile/security";
    let mut response = root.open(page).await;
    for _ in 0..2 {
        let form = response.form("/profile/tokens").fill("name", " ");
        response = root.submit(&form).await;
        assert_eq!(response.status, StatusCode::UNPROCESSABLE_ENTITY);
        assert_eq!(response.form("/preferences").value("back"), page);
    }
}

#[tokio::test]
async fn nothing_beside_a_secret_that_is_shown_once_takes_it_away() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let path = "/admin/webhooks";
    let form = root.open(path).await.form(path).fill("which", "all");
    let form = form.fill("url", "https://example.com/in");
    let made = root.submit(&form).await;
    let invited = root.open("/admin/invites").await.form("/admin/invites");
    let invited = root.submit(&invited).await;
    let calendar = root.open("/profile").await.form("/profile/calendar");
    let calendar = root.submit(&calendar).await;
    let factor = root.open("/profile/security").await.form("/profile/factor");
    let factor = root.submit(&factor).await;
    for page in [made, invited, calendar, factor] {
        assert_eq!(page.status, StatusCode::OK, "{}", page.text);
        assert!(page.forms("/preferences").is_empty(), "{}", page.text);
    }
}

#[tokio::test]
async fn a_space_without_a_hall_has_a_page_of_codes_without_any() {
    let app = Fixture::with_space().await;
    let mut space = nevsky();
    space["slug"] = json!("moika");
    space["halls"] = json!([]);
    let call = put("/api/v1/admin/spaces/moika").token(OPERATOR);
    assert!(app.send(call.json(&space)).await.status.is_success());
    let mut root = admin(&app).await;
    let codes = root.open("/admin/spaces/moika/codes").await;
    assert_eq!(codes.status, StatusCode::OK, "{}", codes.text);
}

#[tokio::test]
async fn closing_a_day_reports_its_bookings() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    for (desk, from, to) in [(0, "09:00", "10:00"), (1, "18:00", "20:00")] {
        let booked = app.book(&anna, &desks[desk], from, to).await;
        assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    }
    let mut root = admin(&app).await;
    let page = root.open(NEVSKY).await;
    assert!(!page.text.contains("on a closed day"), "{}", page.text);
    // Closing earlier keeps the bookings that end after the new closing time.
    let early = ticked_forms(&page, NEVSKY).remove(0).fill("hours/tue/0/closes", "19:00");
    let warning = root.submit(&early).await;
    let saved = root.submit(&warning.form(NEVSKY)).await;
    let page = root.follow(&saved).await;
    assert!(page.text.contains(">1 booking falls"), "{}", page.text);
    let list = root.open(&page.links("/admin/bookings?space=")[0]).await;
    assert!(list.text.contains("anna@example.com"), "{}", list.text);
    assert!(page.links(&format!("{NEVSKY}/clear?")).is_empty());
    // Closed all day, there is nothing left of it.
    let closed = page.form_with(NEVSKY, "holiday/date").fill("holiday/date", TOMORROW);
    let warning = root.submit(&closed).await;
    let saved = root.submit(&warning.form(NEVSKY)).await;
    let page = root.follow(&saved).await;
    assert!(page.text.contains("2 bookings fall"), "{}", page.text);
    let clear = page.links(&format!("{NEVSKY}/clear?")).remove(0);
    let clear = root.open(&clear).await.form(&format!("{NEVSKY}/clear"));
    assert_eq!(clear.value("starts_at"), TOMORROW);
    let cleared = root.submit(&clear.fill("sure", "yes")).await;
    assert!(cleared.text.contains("2 bookings cancelled"), "{}", cleared.text);
    let page = root.open(NEVSKY).await;
    assert!(!page.text.contains("closed days"), "{}", page.text);
}

#[tokio::test]
async fn booking_list_names_its_order_and_each_space() {
    let app = Fixture::with_space().await;
    let mut other = nevsky();
    other["slug"] = json!("moika");
    other["name"] = json!("On the Moika");
    let made = put("/api/v1/admin/spaces/moika").token(OPERATOR);
    let made = app.send(made.json(&other)).await;
    assert!(made.status.is_success(), "{made:?}");
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    app.book(&anna, &desks[0], "10:00", "12:00").await;
    let mut root = admin(&app).await;
    let list = root.open("/admin/bookings").await;
    assert!(!list.text.contains("Start time<"), "{}", list.text);
    let row = list.text.split("<tbody>").nth(1).expect("a row");
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    assert!(row.contains(space["name"].as_str().expect("a name")), "{row}");
    let list = root.open("/admin/bookings?space=nevsky&order=").await;
    assert!(is_chosen(&list, "start"), "{}", list.text);
    let any = root.open("/admin/bookings?space=nevsky&status=").await;
    assert!(!any.text.contains("Start time<"), "{}", any.text);
}

#[tokio::test]
async fn space_errors_are_shown_at_the_field_by_name() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let form = earlier_form(&mut root, NEVSKY).await;
    let wrong = form
        .fill("slug", "Not A Slug")
        .fill("opening_hours/fri", "20:00-20:00")
        .fill("closures", "2026-03-06 Repairs\nsoon");
    let wrong = root.submit(&wrong).await;
    assert_eq!(wrong.status, StatusCode::UNPROCESSABLE_ENTITY);
    for said in [
        ">Friday</a>",
        "Periods must not be empty or overlap",
        ">URL slug</a>",
        "Use only lowercase letters",
        ">Holidays</a>",
        "Line 2: Start with a date",
        // The hint stays: it says how to fix it.
        "Used in links. Lowercase letters",
    ] {
        assert!(wrong.text.contains(said), "{said}: {}", wrong.text);
    }
    for pointer in ["/opening_hours/fri/0", "/closures/1", "<code>/slug"] {
        assert!(!wrong.text.contains(pointer), "{pointer}: {}", wrong.text);
    }
    assert_eq!(wrong.text.matches("aria-invalid").count(), 3);
}

#[tokio::test]
async fn administrator_removes_a_lost_second_factor() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let mut root = admin(&app).await;
    let people = root.open("/admin/users?q=anna").await;
    let people = &format!("{}?tab=details", people.links("/admin/users/usr_")[0]);
    let list = root.open(people).await;
    assert!(!list.text.contains("second-factor"), "{}", list.text);
    turn_on(&app, &anna).await;
    let list = root.open(people).await;
    let action = list.text.split("action=\"").find_map(|rest| {
        let action = rest.split('"').next()?;
        action.ends_with("/second-factor").then_some(action)
    });
    let form = list.form(action.expect("a form that turns it off"));
    let off = root.submit(&form).await;
    let page = root.follow(&off).await;
    assert!(page.text.contains("Two-factor authentication is off"), "{}", page.text);
    let signed_in = app.sign_in("anna@example.com").await;
    assert!(signed_in["access_token"].is_string(), "{signed_in}");
    let audit = root.open("/admin/audit?kind=second_factor_off").await;
    let row = audit.text.split("<tbody>").nth(1).expect("a row");
    assert!(row.contains("root@example.com") && row.contains("anna@example.com"));
}

#[tokio::test]
async fn audit_log_names_actor_and_subject() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    app.member("anna@example.com").await;
    let desk = app.desks().await.remove(0);
    theirs(&app, &format!("/api/v1/admin/desks/{desk}"), &json!({"active": false})).await;
    theirs(&app, "/api/v1/admin/settings", &json!({"verify_email": true})).await;
    for (kind, told) in [
        ("session_opened", "anna@example.com"),
        ("desk_changed", ">Desk changed: A-1, Nevsky</a>"),
        ("space_changed", "href=\"/admin/spaces/nevsky\""),
        ("settings_changed", "href=\"/admin/settings\""),
    ] {
        let page = root.open(&format!("/admin/audit?kind={kind}")).await;
        assert!(is_chosen(&page, kind), "{kind}: {}", page.text);
        let row = page.text.split("<tbody>").nth(1).expect("a row");
        assert!(row.contains(told), "{kind}: {row}");
    }
    let hers = root.open("/admin/audit?account=anna@example.com").await;
    assert!(hers.text.contains("Registered"), "{}", hers.text);
    assert!(!hers.text.contains("A-1"), "{}", hers.text);
}

#[tokio::test]
async fn another_users_booking_is_not_described_as_the_viewers() {
    let app = Fixture::with_space().await;
    let desk = app.desks().await.remove(0);
    let token = app.member("anna@example.com").await;
    let booked = app.book(&token, &desk, "10:00", "12:00").await;
    let id = booked.body["id"].as_str().expect("an id");
    let path = format!("/bookings/{id}");
    app.front_desk("desk@example.com", "nevsky").await;
    let mut staff = Browser::signed_in_as(&app, "desk@example.com").await;
    let page = staff.open(&path).await;
    says(&page, "<dt>Member</dt>");
    says(&page, "anna@example.com");
    let way = staff.open(&format!("{path}/move")).await;
    let plan = staff.follow(&way).await;
    says(&plan, "A-1: Current desk · Quiet");
    says(&plan, "They keep it until the change is confirmed");
    let action = format!("/admin{path}/cancel");
    let form = staff.open(&page.links(&action)[0]).await.form(&action);
    let cancelled = staff.submit(&form).await;
    let gone = staff.follow(&cancelled).await;
    says(&gone, "Booking of A-1 for anna@example.com cancelled");
    let back = staff.submit(&gone.form(&format!("/admin{path}/undo"))).await;
    says(&staff.follow(&back).await, "anna@example.com restored");

    let mut anna = Browser::signed_in_as(&app, "anna@example.com").await;
    let own = anna.open(back.header("location")).await;
    assert!(!own.text.contains("restored"), "{}", own.text);
    assert!(!own.text.contains("<dt>Member</dt>"), "{}", own.text);
}
