//! An unproven address gives nothing that is meant for its owner.

use std::assert_matches;

use mesto_service::use_cases::StreamItem;
use mesto_service::{Consistency, Viewer};
use serde_json::{Value, json};

use super::credentials::code_at;
use crate::{
    api::{
        fixture::{
            Fixture, OPERATOR, START_MS, TOMORROW, at, booking, get, nevsky, patch, post, put,
        },
        imports::send,
    },
    pages::{admin::admin, browser::Browser},
};

const CARL: &str = "carl@example.com";
const MEMBERS: &[u8] = b"email,name\ncarl@example.com,Carl\nnew@example.com,New\n";
const BOOKINGS: &[u8] = b"email,desk,start,end\n\
    carl@example.com,A-1,2026-03-10 10:00,2026-03-10 11:00\n\
    carl@example.com,A-1,2026-03-11 10:00,2026-03-11 11:00\n\
    new@example.com,A-2,2026-03-10 10:00,2026-03-10 11:00\n";

async fn require_verification(app: &Fixture) {
    let on = patch("/api/v1/admin/settings").token(OPERATOR);
    app.succeeds(on.json(&json!({"verify_email": true}))).await;
}

async fn make_private(app: &Fixture) {
    let call = patch("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    app.succeeds(call.json(&json!({"visibility": "members"}))).await;
}

async fn verify(app: &Fixture, token: &str) {
    app.succeeds(post("/api/v1/me/email/verification").token(token)).await;
    let (_, token) = app.take_email().expect("an email");
    let confirm = post("/api/v1/email-verifications/confirm");
    app.succeeds(confirm.json(&json!({"token": token}))).await;
}

/// Each as `row code`.
fn problems(report: &Value) -> Vec<String> {
    let all = report["problems"].as_array().expect("problems").iter();
    all.map(|it| format!("{} {}", it["row"], it["code"].as_str().expect("a code"))).collect()
}

fn id(body: &Value) -> &str {
    body["id"].as_str().expect("an id")
}

#[tokio::test]
async fn an_unverified_member_is_a_stranger_to_private_spaces_until_verified() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let staff = app.front_desk("desk@example.com", "nevsky").await;
    let carl = app.member(CARL).await;
    let mut browser = Browser::signed_in_as(&app, CARL).await;
    make_private(&app).await;
    let caller = app.service.authenticate(&carl).await.expect("a caller");
    let follow =
        app.service.follow(Viewer::User(caller), "nevsky", None, Consistency::Linearizable);
    let mut stream = follow.await.expect("a stream");
    assert_matches!(stream.next().await, Some(StreamItem::Ready { .. }));

    require_verification(&app).await;
    make_private(&app).await;
    let off = patch(&format!("/api/v1/admin/desks/{}", desks[3])).token(OPERATOR);
    app.succeeds(off.json(&json!({"active": false}))).await;
    assert_eq!(stream.next().await, None);
    let paths = ["", "/people", "/availability?date=2026-03-03"];
    let paths = paths.map(|path| format!("/api/v1/spaces/nevsky{path}"));
    for path in &paths {
        // Staff fill the caches first.
        app.succeeds(get(path).token(&staff)).await;
        app.send(get(path).token(&carl)).await.is_problem(404, "not_found");
    }
    let list = app.succeeds(get("/api/v1/spaces").token(&carl)).await;
    assert_eq!(list["items"], json!([]));
    for desk in [&desks[0], "dsk_0000000000000"] {
        let asked = json!({"desk": desk, "intervals": [{"starts_at": at("10:00")}]});
        for (path, body) in [
            ("bookings", booking(desk, "10:00", "11:00")),
            ("waitlist", booking(desk, "10:00", "11:00")),
            ("bookings/check", asked),
            ("bookings/group", json!({"seats": [{"desk": desk}], "starts_at": at("10:00")})),
        ] {
            let call = post(&format!("/api/v1/{path}")).token(&carl).json(&body);
            app.send(call).await.is_problem(403, "email_unverified");
        }
    }
    let check_in = format!("/desks/{}/check-in", desks[0]);
    for path in ["/spaces/nevsky", "/spaces/nevsky/people", &check_in] {
        let page = browser.open(path).await;
        assert_eq!(page.status, 404, "{path}");
        assert!(page.text.contains("verify-to-see"), "{path}");
    }
    for path in ["/", "/find", "/profile"] {
        let page = browser.open(path).await;
        assert!(page.status == 200 && !page.text.contains("Nevsky"), "{path}");
    }

    verify(&app, &carl).await;
    for path in &paths {
        app.succeeds(get(path).token(&carl)).await;
    }
}

#[tokio::test]
async fn an_unverified_member_sees_no_colleague_in_a_public_space() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let shown = json!({"display_name": "Ivanova", "show_on_plan": true});
    app.succeeds(patch("/api/v1/me").token(&anna).json(&shown)).await;
    app.book(&anna, &desks[0], "08:00", "22:00").await;
    let carl = app.member(CARL).await;
    let mut browser = Browser::signed_in_as(&app, CARL).await;
    let plan = format!("/spaces/nevsky?date={TOMORROW}");
    assert!(browser.open(&plan).await.text.contains("Ivanova"));

    require_verification(&app).await;
    let page = browser.open(&plan).await;
    assert!(page.status == 200 && !page.text.contains("Ivanova"));
    let people = get(&format!("/api/v1/spaces/nevsky/people?date={TOMORROW}"));
    app.send(people.token(&carl)).await.is_problem(403, "email_unverified");
}

#[tokio::test]
async fn an_unverified_member_keeps_and_cancels_earlier_bookings_in_a_private_space() {
    let app = Fixture::with_space().await;
    let carl = app.member(CARL).await;
    let desks = app.desks().await;
    let mut public = nevsky();
    public["slug"] = "moika".into();
    app.succeeds(put("/api/v1/admin/spaces/moika").token(OPERATOR).json(&public)).await;
    app.give_plan(CARL, &json!({"name": "Flex", "hours_per_month": 10})).await;
    let booked = app.book(&carl, &desks[0], "10:00", "11:00").await.body;
    let mut browser = Browser::signed_in_as(&app, CARL).await;
    make_private(&app).await;
    require_verification(&app).await;

    let own = format!("/bookings/{}", id(&booked));
    for path in ["/bookings", &own, "/me/export", "/me/plan", "/waitlist"] {
        app.succeeds(get(&format!("/api/v1{path}")).token(&carl)).await;
    }
    let plan = format!("/spaces/moika?date={TOMORROW}");
    for path in ["/", "/bookings", "/profile", &own, &plan] {
        assert_eq!(browser.open(path).await.status, 200, "{path}");
    }
    assert!(!browser.open(&own).await.text.contains("Kitchen"), "no floor plan");
    app.succeeds(post(&format!("/api/v1{own}/cancel")).token(&carl)).await;
}

#[tokio::test]
async fn an_import_gives_nothing_to_an_address_that_must_be_verified() {
    let app = Fixture::with_space().await;
    let carl = app.member(CARL).await;
    let desks = app.desks().await;
    require_verification(&app).await;
    for query in ["?dry_run=true", ""] {
        let report = send(&app, OPERATOR, &format!("members{query}"), MEMBERS).await;
        assert_eq!(problems(&report.body), ["2 unverified_account"]);
    }
    for query in ["?dry_run=true", ""] {
        let report = send(&app, OPERATOR, &format!("bookings{query}"), BOOKINGS).await;
        let refused = ["2 unverified_account", "3 unverified_account"];
        assert_eq!(problems(&report.body), refused);
        assert_eq!(report.body["created"], 1);
    }
    let mut row = booking(&desks[0], "10:00", "11:00");
    row["user"] = CARL.into();
    let call = post("/api/v1/admin/bookings/import").token(OPERATOR);
    let report = app.succeeds(call.json(&json!({"space": "nevsky", "bookings": [row]}))).await;
    assert!(report.to_string().contains("email_unverified"), "{report}");
    let me = app.succeeds(get("/api/v1/me").token(&carl)).await;
    let own = app.succeeds(get("/api/v1/bookings").token(&carl)).await;
    assert_eq!((&me["display_name"], &own["items"]), (&Value::Null, &json!([])));

    verify(&app, &carl).await;
    let report = send(&app, OPERATOR, "bookings", BOOKINGS).await.body;
    assert_eq!((&report["created"], &report["problems"]), (&json!(2), &json!([])));
}

#[tokio::test]
async fn without_the_setting_an_import_warns_once_of_each_unverified_account() {
    let app = Fixture::with_space().await;
    app.register(CARL).await;
    for (what, file, created) in [("members", MEMBERS, 1), ("bookings", BOOKINGS, 3)] {
        let report = send(&app, OPERATOR, what, file).await.body;
        assert_eq!(problems(&report), ["2 unverified_address"]);
        assert_eq!((&report["created"], &report["refused"]), (&json!(created), &json!(0)));
    }
}

#[tokio::test]
async fn staff_give_to_an_unverified_account_by_its_id_and_not_by_its_address() {
    let app = Fixture::with_space().await;
    let root = app.admin("root@example.com").await;
    let desks = app.desks().await;
    verify(&app, &root).await;
    let carl = app.member(CARL).await;
    let carl = app.succeeds(get("/api/v1/me").token(&carl)).await;
    app.succeeds(post("/api/v1/admin/plans").token(&root).json(&json!({"name": "Flex"}))).await;
    require_verification(&app).await;
    let gifts = |name: &str| {
        let mut one = booking(&desks[0], "10:00", "11:00");
        one["user"] = name.into();
        [
            post("/api/v1/bookings").json(&one),
            patch(&format!("/api/v1/admin/users/{name}")).json(&json!({"plan": "Flex"})),
            patch(&format!("/api/v1/admin/desks/{}", desks[1])).json(&json!({"assigned_to": name})),
        ]
    };
    for call in gifts(CARL) {
        app.send(call.token(&root)).await.is_problem(403, "email_unverified");
    }
    let group = json!({"seats": [{"desk": desks[2], "email": CARL}], "starts_at": at("15:00")});
    let group = app.send(post("/api/v1/bookings/group").token(&root).json(&group)).await;
    assert_eq!(group.body["conflicts"][0]["code"], "email_unverified", "{group:?}");
    for call in gifts(id(&carl)) {
        app.succeeds(call.token(&root)).await;
    }
}

#[tokio::test]
async fn the_page_warns_when_an_unverified_account_gets_a_role() {
    let app = Fixture::new();
    let mut root = admin(&app).await;
    let carl = app.member(CARL).await;
    let carl = app.succeeds(get("/api/v1/me").token(&carl)).await;
    let path = format!("/admin/users/{}", id(&carl));
    let form = root.open(&format!("{path}?tab=details")).await.form_with(&path, "role");
    let changed = root.submit(&form.fill("role", "admin")).await;
    let page = root.follow(&changed).await;
    assert!(page.text.contains("is not verified"));
}

#[tokio::test]
async fn taking_an_account_over_leaves_its_first_holder_nothing() {
    let app = Fixture::new();
    let stranger = app.member(CARL).await;
    let wanted = json!({"name": "planted", "scopes": ["read", "book"]});
    let made = app.succeeds(post("/api/v1/me/tokens").token(&stranger).json(&wanted)).await;
    let feed = app.succeeds(post("/api/v1/me/calendar-token").token(&stranger)).await;
    let factor = app.succeeds(post("/api/v1/me/totp").token(&stranger)).await;
    let code = json!({"code": code_at(START_MS, factor["secret"].as_str().expect("a secret"))});
    app.succeeds(post("/api/v1/me/totp/confirm").token(&stranger).json(&code)).await;

    let body = json!({"password": "the owner's own", "take_over": true});
    let call = put(&format!("/api/v1/admin/users/{CARL}/password"));
    for _ in 0..2 {
        app.succeeds(call.clone().token(OPERATOR).json(&body)).await;
    }
    for call in [
        get("/api/v1/me").token(&stranger),
        get("/api/v1/me").token(made["token"].as_str().expect("a token")),
        get(feed["path"].as_str().expect("a path")),
    ] {
        assert_eq!(app.send(call).await.status, 401);
    }
    let owner = json!({"email": CARL, "password": body["password"]});
    app.succeeds(post("/api/v1/sessions").json(&owner)).await;
}

#[tokio::test]
async fn the_waitlist_passes_over_a_member_who_must_verify_first() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let carl = app.member(CARL).await;
    let desks = app.desks().await;
    let taken = app.book(&anna, &desks[0], "10:00", "11:00").await.body;
    let wait = booking(&desks[0], "10:00", "11:00");
    app.succeeds(post("/api/v1/waitlist").token(&carl).json(&wait)).await;
    require_verification(&app).await;
    let cancel = post(&format!("/api/v1/bookings/{}/cancel", id(&taken)));
    app.succeeds(cancel.token(&anna)).await;
    let own = app.succeeds(get("/api/v1/bookings").token(&carl)).await;
    assert_eq!(own["items"], json!([]));
}

#[tokio::test]
async fn a_member_cannot_tell_an_unverified_address_from_an_unknown_one_by_a_seat() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    verify(&app, &anna).await;
    app.member(CARL).await;
    require_verification(&app).await;

    for address in [CARL, "nobody@example.com"] {
        let seats = [json!({"desk": desks[0], "email": address})];
        let group = json!({"seats": seats, "starts_at": at("15:00")});
        let refused = app.send(post("/api/v1/bookings/group").token(&anna).json(&group)).await;
        assert_eq!(refused.body["conflicts"][0]["code"], "not_found", "{refused:?}");
    }
}
