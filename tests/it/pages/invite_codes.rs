//! Tests of inviting several people with one form.

use std::collections::BTreeSet;

use axum::http::StatusCode;
use serde_json::json;

use super::{admin::admin, browser::Browser, times_and_places::says};
use crate::api::club::Club;
use crate::api::fixture::{Fixture, OPERATOR, Response, get};

const PAGE: &str = "/admin/invites";

async fn invited(app: &Fixture) -> Vec<String> {
    let list = app.succeeds(get("/api/v1/admin/invites").token(OPERATOR)).await;
    let items = list["items"].as_array().expect("a list");
    let mut emails: Vec<_> = items
        .iter()
        .map(|invite| invite["email"].as_str().unwrap_or("anyone").to_owned())
        .collect();
    emails.sort();
    emails
}

fn codes(page: &Response) -> BTreeSet<&str> {
    let fields = page.text.split("name=\"token\" value=\"").skip(1);
    fields.filter_map(|rest| rest.split('"').next()).collect()
}

fn typed(page: &Response) -> &str {
    let (_, rest) = page.text.split_once("<textarea").expect("the field");
    let (_, rest) = rest.split_once('>').expect("its start");
    rest.split("</textarea>").next().expect("its end").trim()
}

#[tokio::test]
async fn three_people_get_a_code_each_also_when_the_form_is_sent_twice() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    let form = root.open(PAGE).await.form(PAGE);
    let form =
        form.fill("email", "Lee, Ann <a@example.com>; b@example.com\nc@example.com, B@example.com");
    let first = root.submit(&form).await;
    let again = root.submit(&form).await;

    assert_eq!(codes(&first).len(), 3);
    assert_eq!(codes(&again), codes(&first));
    assert_eq!(invited(&app).await, ["a@example.com", "b@example.com", "c@example.com"]);
}

#[tokio::test]
async fn only_the_refused_addresses_stay_in_the_form() {
    let app = Fixture::with_space().await;
    app.register("anna@example.com").await;
    let mut root = admin(&app).await;

    let form = root.open(PAGE).await.form(PAGE);
    let page = root.submit(&form.fill("email", "anna@example.com\nb@example.com")).await;

    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert_eq!(typed(&page), "anna@example.com");
    assert_eq!(codes(&page).len(), 1);
    assert_eq!(invited(&app).await, ["b@example.com"]);
}

#[tokio::test]
async fn a_typing_error_invites_nobody_and_is_named() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    for (text, wrong) in [
        ("ann smith@example.com", "ann"),
        ("jo,lee@example.com", "jo"),
        ("a@example.com;b.example.com", "b.example.com"),
        ("ann smith@example.com, Bo <b@example.com>", "ann"),
    ] {
        let form = root.open(PAGE).await.form(PAGE);
        let page = root.submit(&form.fill("email", text)).await;
        says(&page, &format!("“{wrong}” is not an email address"));
    }
    assert_eq!(invited(&app).await, [""; 0]);
}

#[tokio::test]
async fn names_are_dropped_from_pasted_recipients_and_rows() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    let pasted =
        "a@example.com, \"Lee, Bo\" <b@example.com>, Cy <c@example.com>\r\nDi Fox\td@example.com";
    let form = root.open(PAGE).await.form(PAGE);
    root.submit(&form.fill("email", pasted)).await;
    assert_eq!(invited(&app).await, ["a", "b", "c", "d"].map(|name| format!("{name}@example.com")));
}

#[tokio::test]
async fn text_without_an_address_makes_no_code_for_anyone() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    for text in ["Ann Lee", "email", ";", "@"] {
        let form = root.open(PAGE).await.form(PAGE);
        let page = root.submit(&form.fill("email", text)).await;
        assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{text}");
    }
    assert_eq!(invited(&app).await, [""; 0]);
}

#[tokio::test]
async fn too_many_addresses_invite_nobody() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    let addresses: Vec<_> = (0..26).map(|number| format!("p{number}@example.com")).collect();
    let form = root.open(PAGE).await.form(PAGE);
    let page = root.submit(&form.fill("email", &addresses.join(" "))).await;

    says(&page, "25");
    assert_eq!(typed(&page), addresses.join(" "));
    assert_eq!(invited(&app).await, [""; 0]);
}

/// The path of the link that a page has just made.
fn new_link(page: &Response) -> String {
    let (_, rest) = page.text.split_once("/register?invite=").expect("a link");
    format!("/register?invite={}", rest.split('"').next().expect("its end"))
}

#[tokio::test]
async fn one_click_makes_another_link_whose_page_names_the_same_plan_and_fee() {
    let club = Club::new(&[]).await;
    club.change("invoicing", json!({"currency": "EUR"})).await;
    club.add_priced_plan("Flex", "190").await;
    let mut root = admin(&club.app).await;
    let form = root.open(PAGE).await.form(PAGE).fill("plan", "Flex").fill("max_uses", "7");
    let first = new_link(&root.submit(&form).await);

    let button = root.open(PAGE).await.forms(PAGE).into_iter().rfind(|form| form.action == PAGE);
    let page = root.submit(&button.expect("a form")).await;
    let second = new_link(&page);

    assert_ne!(first, second);
    assert_eq!(page.words().matches("Joined: 0 of 7").count(), 2);
    for link in [first, second] {
        let words = Browser::new(&club.app).open(&link).await.words();
        assert!(words.contains("Your plan: Flex · €190.00 a month"), "{words}");
    }
}
