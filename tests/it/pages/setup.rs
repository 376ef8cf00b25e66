//! Tests of the first run, the setup guide, and the import and export pages, without scripts.

use axum::http::StatusCode;
use mesto_service::use_cases::mail::PASSWORD_RESET_PATH;
use serde_json::json;

use super::{
    admin::admin,
    browser::{Browser, Form, HOST},
};
use crate::api::fixture::{Fixture, OPERATOR, Response, get, post};

/// Sends a form as a browser sends one with files.
pub(crate) async fn upload(
    browser: &mut Browser<'_>,
    form: &Form,
    file: Option<(&str, &str)>,
) -> Response {
    let part = |disposition: String, value: &str| {
        format!("--b\r\nContent-Disposition: form-data; {disposition}\r\n\r\n{value}\r\n")
    };
    let fields = form.fields.iter();
    let mut body: String =
        fields.map(|(name, value)| part(format!("name=\"{name}\""), value)).collect();
    body.extend(file.map(|(name, text)| part(format!("name=\"{name}\"; filename=\"f\""), text)));
    let call = post(&form.action)
        .header("origin", &format!("http://{HOST}"))
        .header("content-type", "multipart/form-data; boundary=b");
    browser.send(call.bare_body(format!("{body}--b--\r\n").as_bytes())).await
}

/// The new, updated, unchanged and refused rows of a preview or a result.
#[track_caller]
fn counts(page: &Response) -> [usize; 4] {
    ["created", "updated", "unchanged", "refused"].map(|name| {
        let after = page.text.split_once(&format!("id=\"import-{name}\">"));
        let (_, rest) = after.unwrap_or_else(|| panic!("{}", page.text));
        let (number, _) = rest.split_once('<').expect("an end tag");
        number.parse().expect("a number")
    })
}

async fn has_account(app: &Fixture, email: &str) -> bool {
    let call = get(&format!("/api/v1/admin/users/{email}")).token(OPERATOR);
    app.send(call).await.status == StatusCode::OK
}

#[tokio::test]
async fn an_empty_cluster_explains_itself_and_makes_no_stranger_an_administrator() {
    let app = Fixture::new();
    let command = "mesto admin invite";
    assert!(Browser::new(&app).open("/").await.text.contains(command));

    let mut early = Browser::signed_in(&app, "early@example.com").await;
    assert!(early.open("/").await.text.contains("No spaces yet"));
    let guide = early.open("/admin/setup").await;
    assert_eq!(guide.status, StatusCode::NOT_FOUND);
    assert!(Browser::new(&app).open("/").await.text.contains(command));

    let mut root = admin(&app).await;
    assert_eq!(root.open("/").await.header("location"), "/admin/setup");
    assert!(!Browser::new(&app).open("/").await.text.contains(command));
    for path in ["/find", "/admin/today", "/admin/bookings", "/admin/imports/desks"] {
        let page = root.open(path).await;
        assert_eq!(page.links("/admin/setup/space").len(), 1, "{path}");
    }
}

#[tokio::test]
async fn the_guide_makes_a_space_and_halls_and_a_repeated_form_adds_nothing() {
    let app = Fixture::new();
    let mut root = admin(&app).await;
    let form = root.open("/admin/setup/space").await;
    let form = form.form("/admin/setup/space").fill("name", "Ёлки 2");
    let form = form.fill("opens", "09:00").fill("closes", "17:00");
    let closed = root.submit(&form).await;
    assert!(closed.text.contains("Select at least one day"), "{closed:?}");
    let made = root.submit(&form.fill("days", "sat")).await;
    let empty = root.open("/spaces/elki-2").await;
    assert_eq!(empty.links("/admin/setup/halls"), [made.header("location")]);

    let path = "/admin/setup/halls";
    let form = root.follow(&made).await.form(path);
    for (desks, rooms) in [("", ""), ("501", ""), ("500", "1"), ("many", "")] {
        let wrong = form.clone().fill("desk_count", desks);
        let wrong = upload(&mut root, &wrong.fill("room_count", rooms), None).await;
        assert_eq!(wrong.status, 422, "{desks} {rooms}");
    }
    let first = form.fill("desk_count", "2").fill("room_count", "1");
    let page = upload(&mut root, &first, None).await;
    let second = root.follow(&page).await.forms(path).pop().expect("a form");
    let second = second.fill("desk_count", "1").fill("room_count", "1");
    // The hall stays when its picture is refused.
    let page = upload(&mut root, &second, Some(("image", "no picture"))).await;
    assert_eq!(page.status, 422);
    for again in [&first, &second] {
        assert_eq!(upload(&mut root, again, None).await.status, 303);
    }

    let space = app.send(get("/api/v1/spaces/elki-2").token(OPERATOR)).await;
    assert_eq!(space.body["opening_hours"]["sat"], json!([["09:00", "17:00"]]));
    let labels = |hall: usize| {
        let desks = space.body["halls"][hall]["desks"].as_array();
        let desks = desks.expect("desks").iter();
        desks.map(|desk| desk["label"].clone()).collect::<Vec<_>>()
    };
    assert_eq!(labels(0), ["A-1", "A-2", "Room 1"]);
    assert_eq!(labels(1), ["B-1", "Room 2"]);
    assert_eq!(space.body["halls"][0]["desks"][2]["capacity"], 4);
    let overview = root.open("/admin/setup").await;
    assert_eq!(overview.text.matches("badge ticked").count(), 2);
    let (_, steps) = overview.text.split_once("checklist").expect("the steps");
    let place = |link| steps.find(link).expect("a link");
    assert!(place("Set up email") < place("/admin/setup/members"));
}

#[tokio::test]
async fn a_column_of_times_refuses_its_row_until_it_is_assigned_or_ignored() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    app.register("anna@example.com").await;
    let path = "/admin/imports/bookings";
    let file = "email,desk,date,Aika\nanna@example.com,A-1,2026-03-03,09:00-10:00\n";
    let form = root.open(path).await.form(path);
    let page = upload(&mut root, &form, Some(("file", file))).await;
    let page = upload(&mut root, &page.form(path), None).await;
    assert_eq!(counts(&page), [0, 0, 0, 1]);
    for (field, start) in [("time", "Mar, 09:00"), ("", "Mar, 08:00")] {
        let page = upload(&mut root, &page.form(path).fill("column/3", field), None).await;
        assert_eq!(counts(&page), [1, 0, 0, 0]);
        assert!(page.text.contains(start), "{page:?}");
    }
}

#[tokio::test]
async fn columns_are_assigned_and_another_node_imports_only_what_was_previewed() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let path = "/admin/imports/members";
    let file = "Reach at,Name\nanna@example.com,Anna\n<b>nobody,Boris\n";
    let form = root.open(path).await.form(path);
    let page = upload(&mut root, &form, Some(("file", file))).await;
    assert!(page.text.contains("data-code=\"missing_columns\""), "{page:?}");

    // The columns have changed since the preview, so this only previews again.
    let assign = |page: &Response| page.form(path).fill("column/0", "email").fill("confirm", "yes");
    let page = upload(&mut root, &assign(&page), None).await;
    assert_eq!(counts(&page), [1, 0, 0, 1]);
    assert!(!page.text.contains("<b>nobody"));
    assert!(!has_account(&app, "anna@example.com").await);

    let other = app.beside();
    let mut moved = Browser::new(&other);
    moved.cookies = root.cookies.clone();
    let result = upload(&mut moved, &assign(&page), None).await;
    assert_eq!(counts(&result), [1, 0, 0, 1]);
    assert!(has_account(&app, "anna@example.com").await);

    let refused = upload(&mut root, &result.form(&format!("{path}/refused")), None).await;
    assert!(refused.header("content-disposition").starts_with("attachment"));
    assert!(refused.text.contains("Boris") && !refused.text.contains("Anna"));

    let users = root.open("/admin/users").await;
    let anna = root.open("/admin/users?q=anna").await;
    let anna = anna.links("/admin/users/usr_").remove(0);
    let form = root.open(&format!("{anna}?tab=details")).await.form(&format!("{anna}/invitation"));
    let page = root.submit(&form).await;
    let link = format!("value=\"http://{HOST}{PASSWORD_RESET_PATH}?token=");
    assert!(page.text.contains(&link), "{page:?}");

    let links = users.links("/admin/exports/members");
    assert_eq!(root.open(&links[0]).await.status, StatusCode::OK);
    assert!(root.open(&links[1]).await.text.contains("anna@example.com"));
}

#[tokio::test]
async fn a_forged_damaged_or_unreadable_upload_changes_nothing() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let path = "/admin/imports/members";
    let form = root.open(path).await.form(path);
    let file = Some(("file", "email,name\nanna@example.com,Anna\n"));
    let confirmed = upload(&mut root, &form, file).await.form(path);
    let confirmed = confirmed.fill("confirm", "yes");

    let forged = confirmed.clone().fill("form", "another");
    assert_eq!(upload(&mut root, &forged, None).await.status, 403);
    let mut member = Browser::signed_in(&app, "boris@example.com").await;
    assert_eq!(upload(&mut member, &confirmed, None).await.status, 404);
    let damaged = confirmed.clone().fill("carried", &confirmed.value("carried")[..12]);
    let page = upload(&mut root, &damaged, None).await;
    assert!(page.text.contains("Choose it again"), "{page:?}");
    root.language = "ru";
    let page = upload(&mut root, &form, Some(("file", "%PDF-1.7\n"))).await;
    assert!(page.text.contains("формат (PDF)"), "{page:?}");
    assert!(!has_account(&app, "anna@example.com").await);

    assert_eq!(upload(&mut root, &confirmed, None).await.status, 200);
    assert!(has_account(&app, "anna@example.com").await);
}

#[tokio::test]
async fn the_guide_refuses_another_hall_under_the_name_of_one_that_exists() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let path = "/admin/setup/halls";
    let space = || get("/api/v1/spaces/nevsky").token(OPERATOR);

    let form = root.open(path).await.forms(path).pop().expect("a form").fill("name", "Loft");
    let added = upload(&mut root, &form.fill("room_count", "2"), None).await;
    let before = app.succeeds(space()).await;

    let form = root.follow(&added).await.forms(path).pop().expect("a form").fill("name", "loft");
    for (rooms, capacity) in [("1", "12"), ("2", "12"), ("1", "4")] {
        let form = form.clone().fill("room_count", rooms).fill("room_capacity", capacity);
        let page = upload(&mut root, &form, None).await;

        assert!(page.words().contains("A hall has this name already"), "{rooms} for {capacity}");
        assert_eq!(app.succeeds(space()).await, before);
    }
}
