//! Email addresses and domains: international, pasted, or in a form that is refused.

use serde_json::json;

use super::{SETTINGS, refused_at, send, succeeded};
use crate::{
    api::fixture::{Fixture, OPERATOR, PASSWORD, at, booking, get, patch, post, put},
    pages::{admin::admin, browser::Browser},
};

const IVAN: &str = "ivan@пример.рф";
const IVAN_IN_PATH: &str = "ivan@%D0%BF%D1%80%D0%B8%D0%BC%D0%B5%D1%80.%D1%80%D1%84";
const STORED: &str = "ivan@xn--e1afmkfd.xn--p1ai";

#[tokio::test]
async fn every_spelling_of_an_address_is_the_same_account() {
    let app = Fixture::new();
    app.register(IVAN).await;
    for spelling in [
        STORED,
        "Ivan@ПРИМЕР.РФ",
        "\u{a0}\u{202a}ivan@при\u{ad}мер.рф\u{202c}\u{200b}",
        "ｉｖａｎ＠пример。рф",
        "MAILTO:ivan@пример.рф?subject=Hello",
        "\"Петров, Иван\" <ivan@пример.рф>",
        "ivan@пример.рф <mailto:ivan@пример.рф>",
    ] {
        assert_eq!(app.sign_in(spelling).await["user"]["email"], STORED);
        let again = json!({"email": spelling, "password": PASSWORD});
        let again = app.send(post("/api/v1/users").json(&again)).await;
        again.is_problem(409, "email_taken");
    }
    // The older IDNA rules turn ß into ss, which is somebody else's domain.
    app.register("anna@faß.de").await;
    let session = app.sign_in("anna@faß.de").await;
    assert_eq!(session["user"]["email"], "anna@xn--fa-hia.de");
}

#[tokio::test]
async fn an_unclear_address_is_refused_with_the_wanted_form() {
    let app = Fixture::new();
    for address in [
        "иван@пример.рф",
        "anna@example",
        "Anna <anna@example.com>, Boris <boris@example.com>",
        "anna@example.com; Boris <boris@example.com>",
        "mailto:anna%2Bdesk@example.com",
    ] {
        let body = json!({"email": address, "password": PASSWORD});
        let response = app.send(post("/api/v1/users").json(&body)).await;
        refused_at(&response, "/email", "malformed", "anna@example.com");
    }
}

#[tokio::test]
async fn an_international_address_is_taken_wherever_an_address_is() {
    let app = Fixture::with_space().await;
    let domains = ["@Пример.рф", "@example.com"];
    let policy = json!({"registration": {"policy": "domains", "domains": domains}});
    let settings = succeeded(send(&app, patch(SETTINGS), &policy).await);
    let stored = json!(["example.com", "xn--e1afmkfd.xn--p1ai"]);
    assert_eq!(settings["registration"]["domains"], stored);
    let invite = json!({"email": IVAN});
    let invite = succeeded(send(&app, post("/api/v1/admin/invites"), &invite).await);
    assert_eq!(invite["email"], STORED);
    let token = invite["token"].as_str().expect("a token");
    let pasted = format!(" {}\n{}\u{200b} ", &token[..20], &token[20..]);
    let account = json!({"email": STORED, "password": PASSWORD, "invite": pasted});
    let ivan = succeeded(app.send(post("/api/v1/users").json(&account)).await);
    app.register("ivan@example.com").await;

    let reset = post("/api/v1/password-resets").json(&json!({"email": IVAN}));
    succeeded(app.send(reset).await);
    assert_eq!(app.take_email().expect("an email").0, STORED);

    let root = app.admin("root@example.com").await;
    let desks = app.desks().await;
    let mut for_ivan = booking(&desks[0], "10:00", "11:00");
    for_ivan["user"] = IVAN.into();
    let for_ivan = post("/api/v1/bookings").token(&root).json(&for_ivan);
    assert_eq!(succeeded(app.send(for_ivan).await)["user"], ivan["id"]);
    let group = json!({"starts_at": at("12:00"), "seats": [{"desk": desks[0], "email": IVAN}]});
    let group = post("/api/v1/bookings/group").token(&root).json(&group);
    succeeded(app.send(group).await);

    let role = put(&format!("/api/v1/admin/users/{IVAN_IN_PATH}/role"));
    let changed = succeeded(send(&app, role, &json!({"role": "admin"})).await);
    assert_eq!(changed["id"], ivan["id"]);
    for (filter, found) in [
        (format!("users?email={IVAN_IN_PATH}"), 1),
        ("users?email=ivan@%D0%9F%D1%80".to_owned(), 1),
        ("users?email=ivan@%D1%80".to_owned(), 0),
        ("users?email=%C2%A0IVAN@%20".to_owned(), 2),
        (format!("bookings?user={IVAN_IN_PATH}"), 2),
    ] {
        let list = get(&format!("/api/v1/admin/{filter}")).token(OPERATOR);
        let list = succeeded(app.send(list).await);
        let items = list["items"].as_array().expect("a list");
        assert_eq!(items.len(), found, "{filter}");
    }
}

/// One look-alike letter in a host would send every event to a stranger, so it is not converted.
#[tokio::test]
async fn a_webhook_url_is_cleaned_and_an_international_host_names_its_form() {
    let app = Fixture::new();
    let hooks = post("/api/v1/admin/webhooks");
    let pasted = json!({"url": " https://example.com/hook\u{200b}"});
    let hook = succeeded(send(&app, hooks.clone(), &pasted).await);
    assert_eq!(hook["url"], "https://example.com/hook");
    let response = send(&app, hooks, &json!({"url": "https://пример.рф"})).await;
    refused_at(&response, "/url", "malformed", "xn--");
}

/// Browsers refuse or rewrite international addresses in a field of type `email`.
#[tokio::test]
async fn browsers_pass_addresses_on_as_typed() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let mut visitor = Browser::new(&app);
    let mut pages = vec![root.open("/admin/invites").await];
    pages.push(root.open("/profile").await);
    for path in ["/sign-in", "/register", "/password-reset"] {
        pages.push(visitor.open(path).await);
    }
    for page in pages {
        assert!(page.text.contains("inputmode=\"email\""), "{}", page.text);
        assert!(!page.text.contains("type=\"email\""), "{}", page.text);
    }
    app.register(STORED).await;
    Browser::signed_in_as(&app, IVAN).await;
}
