//! Searching for members, and their details, suspension and erasure by staff.

use serde_json::{Value, json};

use crate::api::{
    fixture::{Fixture, OPERATOR, Response, delete, get, patch, post},
    imports::send,
};

const USERS: &str = "/api/v1/admin/users";
const ANNA: &str = "anna@example.com";

async fn found(app: &Fixture, query: &str) -> Vec<String> {
    let page = app.succeeds(get(&format!("{USERS}?{query}")).token(OPERATOR)).await;
    let users = page["items"].as_array().expect("a list").iter();
    users.map(|it| it["email"].as_str().expect("an address").to_owned()).collect()
}

async fn change(app: &Fixture, body: Value) -> Response {
    app.send(patch(&format!("{USERS}/{ANNA}")).token(OPERATOR).json(&body)).await
}

#[tokio::test]
async fn a_search_reaches_past_the_first_page_and_pages_itself() {
    let app = Fixture::new();
    app.succeeds(post("/api/v1/admin/plans").token(OPERATOR).json(&json!({"name": "Flex"}))).await;
    let others: String = (0..600).map(|number| format!("u{number}@example.com,Other,\n")).collect();
    let file = format!(
        "email,name,plan\nz@example.com,Zoë Fischer,Flex\n{others}t.fischer@example.com,Tom,\n"
    );
    send(&app, OPERATOR, "members", file.as_bytes()).await;
    assert_eq!(found(&app, "q=FIS").await, ["z@example.com", "t.fischer@example.com"]);
    assert_eq!(found(&app, "q=fischer+zoe").await, ["z@example.com"]);
    assert_eq!(found(&app, "q=fis&plan=flex").await, ["z@example.com"]);
    assert_eq!(found(&app, "q=fis&plan=none").await, ["t.fischer@example.com"]);
    assert!(found(&app, "q=ischer").await.is_empty());
    app.send(get(&format!("{USERS}?plan=Gold")).token(OPERATOR)).await.is_problem(404, "not_found");

    let mut all = 0;
    let mut cursor = String::new();
    loop {
        let page =
            app.succeeds(get(&format!("{USERS}?q=other&limit=70{cursor}")).token(OPERATOR)).await;
        all += page["items"].as_array().expect("a list").len();
        let Some(next) = page["next_cursor"].as_str() else {
            break;
        };
        cursor = format!("&cursor={next}");
    }
    assert_eq!(all, 600);
}

#[tokio::test]
async fn the_front_desk_searches_only_where_the_setting_is_on() {
    let app = Fixture::with_space().await;
    let anna = app.member(ANNA).await;
    let desk = app.front_desk("desk@example.com", "nevsky").await;
    for is_on in [false, true, false] {
        let setting = json!({"front_desk_sees_members": is_on});
        app.succeeds(patch("/api/v1/admin/settings").token(OPERATOR).json(&setting)).await;
        for path in [format!("{USERS}?q=ann"), format!("{USERS}/{ANNA}")] {
            assert_eq!(
                app.send(get(&path).token(&desk)).await.status,
                if is_on { 200 } else { 403 }
            );
            assert_eq!(app.send(get(&path).token(&anna)).await.status, 403);
        }
        let note = patch(&format!("{USERS}/{ANNA}")).json(&json!({"note": "x"}));
        assert_eq!(app.send(note.token(&desk)).await.status, 403);
    }
}

#[tokio::test]
async fn a_note_is_for_staff_and_is_erased_with_the_account() {
    let app = Fixture::new();
    let anna = app.member(ANNA).await;
    let admin = app.admin("root@example.com").await;
    let changed = change(
        &app,
        json!({"phone": "+44 7700 900123", "note": "Owes\r\na key", "display_name": "Anna"}),
    )
    .await
    .body;
    assert_eq!(
        (&changed["note"], &changed["phone"]),
        (&json!("Owes a key"), &json!("+44 7700 900123"))
    );
    for path in ["/api/v1/me", "/api/v1/me/export"] {
        let own = app.send(get(path).token(&anna)).await.text;
        assert!(own.contains("900123") && !own.contains("Owes"), "{own}");
    }
    app.send(delete(&format!("{USERS}/root@example.com")).token(&admin))
        .await
        .is_problem(403, "forbidden");
    let erase = || delete(&format!("{USERS}/{ANNA}")).token(&admin).key("once");
    for _ in 0..2 {
        assert_eq!(app.send(erase()).await.status, 204);
    }
    let erased = app
        .succeeds(get(&format!("{USERS}/{}", changed["id"].as_str().expect("an id"))).token(&admin))
        .await;
    assert_eq!(
        (&erased["status"], &erased["note"], &erased["phone"]),
        (&json!("erased"), &Value::Null, &Value::Null)
    );
}

#[tokio::test]
async fn suspension_cancels_bookings_on_request() {
    let app = Fixture::with_space().await;
    let anna = app.member(ANNA).await;
    let booked = app.book(&anna, &app.desks().await[0], "10:00", "12:00").await;
    assert_eq!(booked.status, 201, "{booked:?}");
    let status = async || {
        app.succeeds(get("/api/v1/admin/bookings").token(OPERATOR)).await["items"][0]["status"]
            .clone()
    };
    change(&app, json!({"status": "active", "cancel_bookings": true}))
        .await
        .is_problem(422, "invalid_fields");
    change(&app, json!({"status": "disabled"})).await;
    assert_eq!(status().await, "active");
    change(&app, json!({"status": "disabled", "cancel_bookings": true})).await;
    assert_eq!(status().await, "cancelled");
}

#[tokio::test]
async fn phone_numbers_survive_export_and_import() {
    let app = Fixture::new();
    let other = Fixture::new();
    let file = "E-Mail;Telefon\na@example.com;+49 30 1234567\nb@example.com;0301234567\nc@example.com;4,93012E+10\n";
    let report = send(&app, OPERATOR, "members", file.as_bytes()).await.body;
    assert_eq!((&report["created"], &report["refused"]), (&json!(2), &json!(1)), "{report}");
    let exported =
        app.send(get("/api/v1/admin/exports/members?format=csv").token(OPERATOR)).await.text;
    assert_eq!(send(&app, OPERATOR, "members", exported.as_bytes()).await.body["unchanged"], 2);
    send(&other, OPERATOR, "members", exported.as_bytes()).await;
    for (email, phone) in [("a", "+49 30 1234567"), ("b", "0301234567")] {
        assert_eq!(
            other.succeeds(get(&format!("{USERS}/{email}@example.com")).token(OPERATOR)).await["phone"],
            phone
        );
    }
}
