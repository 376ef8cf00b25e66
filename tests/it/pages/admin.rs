//! Tests of the admin pages without scripts: access and actions.

use std::assert_matches;

use axum::http::StatusCode;
use serde_json::{Value, json};

use super::browser::{Browser, Form, HOST};
use crate::api::fixture::{Call, Fixture, OPERATOR, PASSWORD, Response, TOMORROW, get, post, put};

/// Every page, in the example space. `{hall}` is its hall.
const PAGES: &[&str] = &[
    "/admin/setup",
    "/admin/setup/brand",
    "/admin/setup/space",
    "/admin/setup/halls",
    "/admin/setup/members",
    "/admin/setup/bookings",
    "/admin/imports",
    "/admin/imports/desks",
    "/admin/exports/bookings",
    "/admin/spaces",
    "/admin/spaces/nevsky",
    "/admin/spaces/nevsky?tab=rules",
    "/admin/spaces/nevsky?tab=questions",
    "/admin/spaces/nevsky?tab=details",
    "/admin/spaces/nevsky/places",
    "/admin/spaces/nevsky/places?tab=room",
    "/admin/spaces/nevsky/places?tab=floors",
    "/admin/spaces/nevsky/places/{desk}",
    "/admin/spaces/nevsky/new-hall",
    "/admin/spaces/nevsky/halls/{hall}",
    "/admin/spaces/nevsky/halls/{hall}/floor.json",
    "/admin/spaces/nevsky/halls/{hall}/desks/new/edit",
    "/admin/spaces/nevsky/blocks",
    "/admin/spaces/nevsky/codes",
    "/admin/spaces/nevsky/remove",
    "/admin/spaces/nevsky/halls/{hall}/remove",
    "/admin/spaces/nevsky/book",
    "/admin/spaces/nevsky/clear",
    "/admin/spaces/nevsky/holidays",
    "/admin/bookings",
    "/admin/today",
    "/admin/today/day.json?space=nevsky",
    "/admin/users",
    "/admin/users/anna@example.com",
    "/admin/users/anna@example.com?tab=bookings",
    "/admin/users/anna@example.com?tab=details",
    "/admin/users/anna@example.com?tab=history",
    "/admin/users/anna@example.com/membership/plan",
    "/admin/users/anna@example.com/membership/team",
    "/admin/users/anna@example.com/membership/desk",
    "/admin/users/anna@example.com/membership/pause",
    "/admin/users/anna@example.com/membership/resume",
    "/admin/users/anna@example.com/membership/end",
    "/admin/setup/plans",
    "/admin/setup/first-booking",
    "/admin/setup/access",
    "/admin/imports/invitations",
    "/admin/spaces/nevsky/statistics",
    "/admin/spaces/nevsky/statistics.csv?table=hours",
    "/admin/audit",
    "/admin/cluster",
    "/admin/cluster/metrics",
    "/admin/settings",
    "/admin/invites",
    "/admin/letters",
    "/admin/mail",
    "/admin/plans",
    "/admin/usage",
    "/admin/usage.csv",
    "/admin/teams",
    "/admin/statement",
    "/admin/statement?by=team",
    "/admin/prices",
    "/admin/invoicing",
    "/admin/extras?user=anna@example.com",
    "/admin/statement/anna@example.com",
    "/admin/identity-providers",
    "/admin/spaces/nevsky/assignments",
    "/admin/webhooks",
    "/admin/requests",
    "/admin/devices",
];

/// Everything that a form or a module sends.
const ACTIONS: &[&str] = &[
    "/admin/setup/brand",
    "/admin/setup/space",
    "/admin/setup/halls",
    "/admin/imports/invitations",
    "/admin/imports/members",
    "/admin/imports/members/refused",
    "/admin/spaces",
    "/admin/spaces/nevsky",
    "/admin/spaces/nevsky/halls/{hall}/desks/dsk_0000000002000",
    "/admin/spaces/nevsky/remove",
    "/admin/spaces/nevsky/restore",
    "/admin/spaces/nevsky/halls/{hall}/remove",
    "/admin/spaces/nevsky/halls/{hall}/restore",
    "/admin/spaces/nevsky/halls/{hall}/desks/dsk_0000000002000/remove",
    "/admin/spaces/nevsky/halls/{hall}/desks/dsk_0000000002000/restore",
    "/admin/spaces/nevsky/halls/{hall}/desks/new/edit",
    "/admin/spaces/nevsky/halls/{hall}/zones/zon_0000000002000",
    "/admin/spaces/nevsky/blocks",
    "/admin/desks/dsk_0000000002000/rules",
    "/admin/desks/dsk_0000000002000/service",
    "/admin/spaces/nevsky/blocks/blk_0000000002000/remove",
    "/admin/bookings/bkg_0000000002000/cancel",
    "/admin/bookings/bkg_0000000002000/arrival",
    "/admin/today",
    "/admin/spaces/nevsky/book",
    "/admin/spaces/nevsky/clear",
    "/admin/spaces/nevsky/holidays",
    "/admin/users/anna@example.com",
    "/admin/users",
    "/admin/users/anna@example.com/erase",
    "/admin/bookings/bkg_0000000002000/undo",
    "/admin/setup/access",
    "/admin/users/anna@example.com/invitation",
    "/admin/users/usr_0000000002000/second-factor",
    "/admin/cluster/transfer",
    "/admin/cluster/snapshot",
    "/admin/settings",
    "/admin/invites",
    "/admin/invites/inv_0000000002000/remove",
    "/admin/plans",
    "/admin/plans/pln_0000000002000",
    "/admin/plans/pln_0000000002000/delete",
    "/admin/rates/room",
    "/admin/teams",
    "/admin/teams/tem_0000000002000",
    "/admin/teams/tem_0000000002000/members",
    "/admin/teams/tem_0000000002000/delete",
    "/admin/teams/tem_0000000002000/end",
    "/admin/teams/tem_0000000002000/keep",
    "/admin/users/anna@example.com/membership/pause",
    "/admin/undo",
    "/admin/prices",
    "/admin/prices/delete",
    "/admin/invoicing",
    "/admin/invoicing/accounting",
    "/admin/billing/usr_0000000002000",
    "/admin/charges/usr_0000000002000",
    "/admin/spaces/nevsky/places/dsk_0000000002000/price",
    "/admin/identity-providers",
    "/admin/identity-providers/idp_0000000002000",
    "/admin/identity-providers/idp_0000000002000/delete",
    "/admin/password-sign-in",
    "/admin/spaces/nevsky/assignments",
    "/admin/letters/ltr_0000000002000/retry",
    "/admin/mail",
    "/admin/mail/test",
    "/admin/requests",
    "/admin/bookings/bkg_0000000002000/approve",
    "/admin/bookings/bkg_0000000002000/decline",
    "/admin/bookings/bkg_0000000002000/attendees/0/arrival",
    "/admin/visitors/vis_0000000002000/arrival",
    "/admin/devices",
    "/admin/devices/dev_0000000002000/pairing",
    "/admin/devices/dev_0000000002000/titles",
    "/admin/devices/dev_0000000002000/delete",
    "/admin/webhooks",
    "/admin/webhooks/whk_0000000002000",
    "/admin/webhooks/whk_0000000002000/rotate",
    "/admin/webhooks/whk_0000000002000/replay",
    "/admin/webhooks/whk_0000000002000/remove",
];

pub(crate) async fn admin(app: &Fixture) -> Browser<'_> {
    let browser = Browser::signed_in(app, "root@example.com").await;
    let call = put("/api/v1/admin/users/root@example.com/role").token(OPERATOR);
    let response = app.send(call.json(&json!({"role": "admin"}))).await;
    assert_eq!(response.status, StatusCode::OK, "{response:?}");
    browser
}

async fn hall(app: &Fixture) -> String {
    let space = app.send(get("/api/v1/spaces/nevsky")).await;
    space.body["halls"][0]["id"].as_str().expect("a hall").to_owned()
}

/// Returns the value of the first attribute called `name` in a page, with quotes and ampersands
/// unescaped.
fn attribute(page: &Response, name: &str) -> String {
    let start = format!(" {name}=\"");
    let (_, rest) = page.text.split_once(&start).expect("the attribute is there");
    let text = rest.split('"').next().expect("it ends");
    text.replace("&quot;", "\"").replace("&amp;", "&")
}

fn sent(call: Call, form: &Form) -> Call {
    call.header("origin", &format!("http://{HOST}"))
        .header("content-type", "application/x-www-form-urlencoded")
        .bare_body(form.body().as_bytes())
}

#[tokio::test]
async fn only_administrators_see_the_admin_pages() {
    let app = Fixture::with_space().await;
    super::mail::configure(&app, "", |_| {});
    let hall = hall(&app).await;
    let mut stranger = Browser::new(&app);
    let mut member = Browser::signed_in(&app, "anna@example.com").await;
    let mut root = admin(&app).await;
    let desk = app.desks().await.remove(0);
    for page in PAGES {
        let path = page.replace("{hall}", &hall).replace("{desk}", &desk);
        let response = stranger.open(&path).await;
        assert_eq!(response.status, StatusCode::SEE_OTHER, "{path}");
        assert!(response.header("location").starts_with("/sign-in?next="), "{path}");
        let response = member.open(&path).await;
        assert_eq!(response.status, StatusCode::NOT_FOUND, "{path}");
        assert!(response.text.contains("Page not found"), "{path}");
        let response = root.open(&path).await;
        assert_eq!(response.status, StatusCode::OK, "{path}: {}", response.text);
    }
    assert!(!member.open("/").await.text.contains("/admin"));
    for action in ACTIONS {
        let path = action.replace("{hall}", &hall);
        let form = member.open("/profile").await.form("/profile/name");
        let response = stranger.send(sent(post(&path), &form)).await;
        assert_eq!(response.status, StatusCode::FORBIDDEN, "{path}");
        let response = member.send(sent(post(&path), &form)).await;
        assert_eq!(response.status, StatusCode::NOT_FOUND, "{path}");
        // The form of another browser is no form of this one.
        let response = root.send(sent(post(&path), &form)).await;
        assert_eq!(response.status, StatusCode::FORBIDDEN, "{path}");
    }
    for path in [
        "/admin/spaces/nevsky/floor.json".to_owned(),
        format!("/admin/spaces/nevsky/halls/{hall}/floor.json"),
    ] {
        let body = json!({"name": "Attic", "plan": {"width": 100, "height": 100}});
        let call = || put(&path).json(&body);
        assert_eq!(stranger.send(call()).await.status, StatusCode::SEE_OTHER);
        assert_eq!(member.send(call()).await.status, StatusCode::NOT_FOUND);
        let refused = root.send(call()).await;
        assert_eq!(refused.body["code"], "form_refused", "{refused:?}");
    }
}

/// Saves a floor as the editor does.
async fn save(
    root: &mut Browser<'_>,
    page: &Response,
    path: &str,
    body: &Value,
    tag: Option<&str>,
) -> Response {
    let token = attribute(page, "data-form");
    let mut call = put(path)
        .header("mesto-form", &token)
        .header("origin", &format!("http://{HOST}"))
        .json(body);
    if let Some(tag) = tag {
        call = call.header("if-match", tag);
    }
    root.send(call).await
}

#[tokio::test]
async fn a_hall_is_drawn_saved_and_a_desk_of_it_booked() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let page = root.open("/admin/spaces/nevsky/new-hall").await;
    let path = attribute(&page, "data-save");
    let body = json!({
        "name": "Loft", "plan": {"width": 600, "height": 400, "walls": [{"x1": 0, "y1": 0, "x2": 600, "y2": 0}], "labels": []},
        "zones": [{"name": "Roof", "kind": "quiet", "rules": {}}],
        "desks": [{"label": "R-1", "x": 300, "y": 200, "rotation": 90, "zone": "Roof", "features": ["lamp"], "active": true}],
    });
    let made = save(&mut root, &page, &path, &body, None).await;
    assert_eq!(made.status, StatusCode::OK, "{}", made.text);
    let id = made.body["id"].as_str().expect("an id");
    let editor = root.open(&format!("/admin/spaces/nevsky/halls/{id}")).await;
    let floor: Value = serde_json::from_str(&attribute(&editor, "data-floor")).expect("JSON");
    assert_eq!(floor["desks"][0]["label"], "R-1");
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let plan =
        anna.open(&format!("/spaces/nevsky?date={TOMORROW}&from=10:00&to=12:00&hall={id}")).await;
    assert!(plan.text.contains("R-1") && plan.text.contains("Roof"));
    let link = plan.links("/spaces/nevsky/book").remove(0);
    let form = anna.open(&link).await.form("/bookings");
    let booked = anna.submit(&form).await;
    assert!(anna.follow(&booked).await.text.contains("R-1"));
}

#[tokio::test]
async fn two_editors_do_not_overwrite_each_other_and_are_told_in_their_words() {
    let app = Fixture::with_space().await;
    let hall = hall(&app).await;
    let mut root = admin(&app).await;
    root.language = "ru";
    let page = root.open(&format!("/admin/spaces/nevsky/halls/{hall}")).await;
    let floor: Value = serde_json::from_str(&attribute(&page, "data-floor")).expect("JSON");
    let tag = format!("\"v{}\"", floor["version"]);
    let path = attribute(&page, "data-save");
    let draft = |name: &str, label: &str| {
        let desk = &floor["desks"][0];
        let desk = json!({"id": desk["id"], "label": label, "x": 10, "y": 10, "zone": null});
        json!({"name": name, "plan": floor["plan"], "zones": floor["zones"], "desks": [desk]})
    };
    let first = save(&mut root, &page, &path, &draft("Mine", "A-1"), Some(&tag)).await;
    assert_eq!(first.status, StatusCode::OK, "{}", first.text);
    let second = save(&mut root, &page, &path, &draft("Theirs", "A-1"), Some(&tag)).await;
    assert_eq!(second.status, StatusCode::PRECONDITION_FAILED);
    assert_eq!(second.body["title"], "Страница устарела");
    let bad = save(&mut root, &page, &path, &draft("Mine", " "), None).await;
    assert_eq!(bad.body["errors"][0]["pointer"], "/desks/0/label", "{bad:?}");
    let now = root.open(&path).await;
    assert_eq!(now.body["name"], "Mine");
}

#[tokio::test]
async fn a_space_is_made_and_changed_and_mistakes_are_named() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let form = root.open("/admin/spaces").await.form("/admin/spaces").fill("days", "mon");
    let bad = form.clone().fill("name", "Moika").fill("slug", "Not A Slug");
    let bad = root.submit(&bad).await;
    assert_eq!(bad.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", bad.text);
    assert!(bad.text.contains("aria-invalid"), "{}", bad.text);
    let good = form.fill("name", "Moika").fill("slug", "moika");
    let made = root.submit(&good).await;
    assert_eq!(made.header("location"), "/admin/spaces/moika/new-hall");
    let form = super::space_forms::earlier_form(&mut root, "/admin/spaces/moika").await;
    assert_eq!(form.value("opening_hours/mon"), "08:00–20:00");
    let wrong = form.clone().fill("opening_hours/mon", "noon");
    let wrong = root.submit(&wrong).await;
    assert!(wrong.text.contains("Use a format such as 08:00"), "{}", wrong.text);
    let change = form
        .fill("opening_hours/sat", "10:00-12:00, 13:00-24:00")
        .fill("closures", "2026-05-01 Spring")
        .fill("rules/longest_slots", "4")
        .fill("open", "yes");
    let changed = root.submit(&change).await;
    assert!(root.follow(&changed).await.text.contains("Saved."));
    let space = app.send(get("/api/v1/spaces/moika").token(OPERATOR)).await.body;
    assert_eq!(space["opening_hours"]["sat"], json!([["10:00", "12:00"], ["13:00", "24:00"]]));
    assert_eq!(space["closures"][0]["reason"], "Spring");
    assert_eq!(space["rules"]["longest_slots"], 4);
    // The form that was open meanwhile does not undo it.
    let late = root.submit(&change.fill("name", "Late")).await;
    assert_eq!(late.status, StatusCode::PRECONDITION_FAILED);
}

#[tokio::test]
async fn users_are_suspended_and_reactivated() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let mut root = admin(&app).await;
    let list = root.open("/admin/users?q=anna").await;
    let path = list.links("/admin/users/usr_").remove(0);
    let bar = &root.open(&format!("{path}?tab=details")).await.form_with(&path, "status");
    let suspended = root.submit(bar).await;
    assert!(root.follow(&suspended).await.text.contains("is suspended"));
    let response = anna.open("/bookings").await;
    assert_eq!(response.status, StatusCode::SEE_OTHER, "{}", response.text);
    let again = root.submit(&bar.clone().fill("status", "active")).await;
    assert_eq!(again.status, StatusCode::PRECONDITION_FAILED, "the version has changed");
    let mine = root.open("/admin/users?email=root").await;
    let mine = root.open(&format!("{}?tab=details", mine.links("/admin/users/usr_")[0])).await;
    assert!(!mine.text.contains("id=\"access\""), "{}", mine.text);
}

#[tokio::test]
async fn a_front_desk_books_for_somebody_cancels_one_and_bulk_cancels_a_day() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    app.front_desk("desk@example.com", "nevsky").await;
    let mut root = Browser::signed_in_as(&app, "desk@example.com").await;
    let path = "/admin/spaces/nevsky/book";
    let page = root.open(&format!("{path}?date={TOMORROW}")).await;
    let option = |start: &str, number: usize| {
        let select = page.text.split(&format!("name=\"{start}\"")).nth(1).expect("a choice");
        let value = select.split("<option value=\"").nth(number + 1).expect("an option");
        value.split('"').next().expect("its value").to_owned()
    };
    let form = page.form(path);
    let form = form
        .fill("desk", &option("desk", 0))
        .fill("starts_at", &option("starts_at", 1))
        .fill("ends_at", &option("ends_at", 2));
    let nobody = root.submit(&form.clone().fill("user", "nobody@example.com")).await;
    assert!(nobody.text.contains("No account uses this email"), "{}", nobody.text);
    let booked = root.submit(&form.clone().fill("user", "anna@example.com")).await;
    let list = root.follow(&booked).await;
    assert!(list.text.contains("anna@example.com"), "{}", list.text);
    // The conflict message refers to the member being booked for, not to the person who books.
    for (number, said) in [
        (0, "This member has already booked this desk"),
        (1, "This member already has a booking at this time"),
    ] {
        let same_time = form.clone().fill("desk", &option("desk", number));
        let same_time = same_time.fill("user", "anna@example.com");
        let twice = root.submit(&same_time.fill("key", said)).await;
        assert!(twice.text.contains(said), "{}", twice.text);
    }
    // The first desk offered is that of the Attic.
    assert!(anna.open("/bookings").await.text.contains("B-1"));
    let id = list.links("/bookings/bkg_").remove(0).replace("/bookings/", "");
    let action = format!("/admin/bookings/{id}/cancel");
    let cancel = root.open(&list.links(&action)[0]).await.form(&action);
    let cancelled = root.submit(&cancel).await;
    assert!(root.follow(&cancelled).await.text.contains("for anna@example.com cancelled"));

    let again = root.submit(&form.fill("user", "anna@example.com").fill("key", "another")).await;
    assert_eq!(again.status, StatusCode::SEE_OTHER, "{}", again.text);
    let clear = root.open("/admin/spaces/nevsky/clear").await.form("/admin/spaces/nevsky/clear");
    let unsure = root.submit(&clear).await;
    assert_eq!(unsure.status, StatusCode::UNPROCESSABLE_ENTITY);
    let sure = clear.fill("sure", "yes").fill("notice", "The roof leaks.");
    let cleared = root.submit(&sure).await;
    assert!(cleared.text.contains(">1 booking cancelled."), "{}", cleared.text);
    assert!(anna.open("/bookings?show=cancelled").await.text.contains("B-1"));
}

#[tokio::test]
async fn staff_who_cancel_for_a_member_are_offered_no_alternative() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&anna, &desks[0], "10:00", "12:00").await;
    let path = format!("/bookings/{}", booked.body["id"].as_str().expect("an id"));
    app.front_desk("desk@example.com", "nevsky").await;
    let mut staff = Browser::signed_in_as(&app, "desk@example.com").await;
    let action = format!("/admin{path}/cancel");
    let question = staff.open(&path).await.links(&action).remove(0);
    let cancel = staff.open(&question).await.form(&action);
    let cancelled = staff.submit(&cancel).await;
    let undo = staff.follow(&cancelled).await.form(&format!("/admin{path}/undo"));
    let taken = app.book(&boris, &desks[0], "10:00", "12:00").await;
    assert_eq!(taken.status, StatusCode::CREATED, "{taken:?}");
    let late = staff.submit(&undo).await;
    assert_eq!(late.status, StatusCode::CONFLICT, "{}", late.text);
    assert!(
        late.forms("/bookings").is_empty() && late.links("/spaces/nevsky/wait").is_empty(),
        "{}",
        late.text
    );
}

#[tokio::test]
async fn desks_are_blocked_and_taken_out_of_service() {
    let app = Fixture::with_space().await;
    let hall = hall(&app).await;
    let mut root = admin(&app).await;
    let path = "/admin/spaces/nevsky/blocks";
    let page = root.open(path).await;
    let desk = app.desks().await.remove(0);
    assert!(page.text.contains(&format!("name=\"desks\" value=\"{desk}\"")));
    let none =
        root.submit(&page.form(path).fill("starts_at", TOMORROW).fill("ends_at", TOMORROW)).await;
    assert_eq!(none.status, StatusCode::UNPROCESSABLE_ENTITY);
    let form = page.form(path).fill("starts_at", TOMORROW).fill("ends_at", TOMORROW);
    let blocked = root.submit(&form.fill("desks", &desk).fill("reason", "New lamp")).await;
    let list = root.follow(&blocked).await;
    assert!(list.text.contains("New lamp"), "{}", list.text);
    let blocks = app.send(get("/api/v1/admin/spaces/nevsky/blocks").token(OPERATOR)).await;
    let block = &blocks.body["items"][0];
    assert_eq!(block["starts_at"], format!("{TOMORROW}T00:00:00+03:00"));
    assert_eq!(
        block["ends_at"], "2026-03-04T00:00:00+03:00",
        "the last minute means the day's end"
    );
    let id = block["id"].as_str().expect("an id");
    let removed = root.submit(&list.form(&format!("{path}/{id}/remove"))).await;
    assert!(root.follow(&removed).await.text.contains("Nothing is out of service"));

    let editor = root.open(&format!("/admin/spaces/nevsky/halls/{hall}")).await;
    let switch = editor.form(&format!("/admin/spaces/nevsky/halls/{hall}/desks/{desk}"));
    let off = root.submit(&switch).await;
    assert!(root.follow(&off).await.text.contains("Out of service"));
}

#[tokio::test]
async fn the_cluster_page_says_what_it_cannot_do_here() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let page = root.open("/admin/cluster").await;
    assert!(page.text.contains("id=\"cluster-now\""), "{}", page.text);
    let refused = root.submit(&page.form("/admin/cluster/transfer")).await;
    assert_eq!(refused.status, StatusCode::CONFLICT, "{}", refused.text);
    assert!(refused.text.contains("This action isn't possible right now"));
}

#[tokio::test]
async fn a_front_desk_has_the_bookings_and_blocks_of_its_space_and_nothing_else() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    app.front_desk("desk@example.com", "nevsky").await;
    let anna = app.member("anna@example.com").await;
    app.book(&anna, &desks[0], "10:00", "11:00").await;
    let mut desk = Browser::signed_in_as(&app, "desk@example.com").await;
    let home = desk.open("/admin").await;
    assert_eq!(home.header("location"), "/admin/today");
    let list = desk.open("/admin/bookings?order=newest").await;
    assert!(list.text.contains("anna@example.com"), "{}", list.text);
    assert!(!list.text.contains("/admin/users"), "{}", list.text);
    let link = list.links("/admin/bookings/bkg_").remove(0);
    let action = link.split('?').next().expect("a path");
    let form = desk.open(&link).await.form(action);
    let gone = desk.submit(&form).await;
    assert!(gone.header("location").contains("order=newest"), "{gone:?}");
    let list = desk.follow(&gone).await;
    assert!(list.text.contains("for anna@example.com cancelled"));
    let blocks = desk.open("/admin/spaces/nevsky/blocks").await;
    let form = blocks.form("/admin/spaces/nevsky/blocks");
    let form = form.fill("desks", &desks[1]).fill("starts_at", TOMORROW).fill("ends_at", TOMORROW);
    let blocked = desk.submit(&form).await;
    assert_eq!(blocked.status, StatusCode::SEE_OTHER, "{}", blocked.text);
    assert_eq!(desk.open("/admin/spaces/nevsky/clear").await.status, StatusCode::OK);
    for path in [
        "/admin/users",
        "/admin/spaces",
        "/admin/audit",
        "/admin/cluster",
        "/admin/settings",
        "/admin/invites",
        "/admin/letters",
        "/admin/mail",
        "/admin/webhooks",
    ] {
        assert_eq!(desk.open(path).await.status, StatusCode::NOT_FOUND, "{path}");
    }
    // Another space is none of its business.
    let call = put("/api/v1/admin/spaces/moika").token(OPERATOR);
    let mut other = crate::api::fixture::nevsky();
    other["slug"] = json!("moika");
    assert!(app.send(call.json(&other)).await.status.is_success());
    let elsewhere = desk.open("/admin/bookings?space=moika").await;
    assert!(elsewhere.text.contains("Space “moika”"), "it is not known");
    assert!(!elsewhere.text.contains("value=\"moika\""));
    for path in
        ["/admin/spaces/moika/blocks", "/admin/spaces/moika/clear", "/admin/spaces/moika/book"]
    {
        let response = desk.open(path).await;
        assert_matches!(
            response.status,
            StatusCode::FORBIDDEN | StatusCode::NOT_FOUND,
            "{path}: {}",
            response.text
        );
    }
}

#[tokio::test]
async fn registration_policy_is_set_and_an_invitation_overrides_it() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let form = root.open("/admin/settings").await.form("/admin/settings");
    let sent = form.clone().fill("policy", "domains").fill("language", "ru");
    let missing = root.submit(&sent).await;
    assert_eq!(missing.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(missing.text.contains("Please fill in this field."), "{}", missing.text);
    let sent = sent.fill("registration/domains", "example.org, example.net");
    let saved = root.submit(&sent).await;
    let shown = root.follow(&saved).await;
    assert!(shown.text.contains("Saved."), "{}", shown.text);
    assert!(shown.text.contains("example.net\nexample.org"), "{}", shown.text);
    // A form that was opened before the change is refused as stale.
    let stale = root.submit(&form.fill("policy", "open").fill("language", "en")).await;
    assert_eq!(stale.status, StatusCode::PRECONDITION_FAILED);
    let mut boris = Browser::new(&app);
    let form = boris.open("/register").await.form("/register");
    let form = form.fill("email", "boris@example.com").fill("password", PASSWORD);
    let refused = boris.submit(&form).await;
    assert!(refused.text.contains("Email domain not allowed"), "{}", refused.text);
    let form = root.open("/admin/invites").await.form("/admin/invites");
    let form = form.fill("email", "boris@example.com").fill("role", "front_desk:nevsky");
    let made = root.submit(&form).await;
    assert_eq!(made.status, StatusCode::OK, "{}", made.text);
    let token = made.text.split("name=\"token\" value=\"").nth(1).expect("the token is shown");
    let token = token.split('"').next().expect("it ends").to_owned();
    let again = root.open("/admin/invites").await;
    assert!(!again.text.contains(&token), "it is shown once");
    assert!(again.text.contains("Front desk: Nevsky"), "{}", again.text);
    let form = refused.form("/register").fill("email", "boris@example.com");
    let form = form.fill("password", PASSWORD).fill("invite", &token);
    assert_eq!(boris.submit(&form).await.status, StatusCode::SEE_OTHER);
    let used = root.open("/admin/invites").await;
    assert!(used.text.contains(">Used<"), "{}", used.text);
    let remove = used.text.split("action=\"/admin/invites/").nth(1).expect("a form");
    let remove = format!("/admin/invites/{}", remove.split('"').next().expect("it ends"));
    let removed = root.submit(&used.form(&remove)).await;
    let shown = root.follow(&removed).await;
    assert!(shown.text.contains("No invitations."), "{}", shown.text);
}
