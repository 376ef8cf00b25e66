//! Tests of the page on which the administrator of an example cluster reads its emails.

use std::fs;

use axum::http::StatusCode;
use mesto_service::shared::{MailRoute, NodeReport};
use mesto_service::use_cases::mail::mark_as_example;
use tempfile::TempDir;

use super::{admin::admin, browser::Browser, mail::configure};
use crate::api::fixture::{Fixture, get};

const PAGE: &str = "/admin/mailbox";
const LINK: &str = "http://a:1/password-reset?token=s3cret";

/// A node whose folder has one email. `settings` are further keys of `[mail]`.
async fn node(settings: &str, amend_report: fn(&mut NodeReport)) -> (Fixture, TempDir) {
    let folder = TempDir::new().expect("a folder");
    let email = format!(
        "To: anna@example.com\r\nSubject: <b>Hello\r\n\r\n<script>alert(1)</script>\r\n{LINK}\r\n"
    );
    fs::write(folder.path().join("1.eml"), email).expect("the folder is writable");

    let app = Fixture::with_space().await;
    let table = format!("[mail]\nspool = '{}'\n{settings}", folder.path().display());
    configure(&app, &table, amend_report);
    (app, folder)
}

async fn example(settings: &str, amend_report: fn(&mut NodeReport)) -> (Fixture, TempDir) {
    let (app, folder) = node(settings, amend_report).await;
    mark_as_example(folder.path(), "root@example.com").expect("the folder is writable");
    (app, folder)
}

async fn assert_has_no_mailbox(app: &Fixture) {
    let mut root = admin(app).await;
    assert_eq!(root.open(PAGE).await.status, StatusCode::NOT_FOUND);
    assert!(root.open("/admin/today").await.links(PAGE).is_empty());
}

#[tokio::test]
async fn an_email_is_shown_as_text_with_its_links() {
    let (app, _folder) = example("", |_| {}).await;
    let mut root = admin(&app).await;
    assert_eq!(root.open("/admin/today").await.links(PAGE), [PAGE]);

    let page = root.open(PAGE).await;
    assert_eq!(page.links("http://a:1"), [LINK]);
    assert!(page.text.contains("&lt;script&gt;alert(1)"), "{}", page.text);
    assert!(page.text.contains("&lt;b&gt;Hello"), "{}", page.text);
}

#[tokio::test]
async fn no_visitor_member_or_clerk_reads_the_emails() {
    let (app, _folder) = example("", |_| {}).await;
    admin(&app).await;
    app.front_desk("desk@example.com", "nevsky").await;
    let member = Browser::signed_in(&app, "anna@example.com").await;
    let front_desk = Browser::signed_in_as(&app, "desk@example.com").await;

    for mut browser in [Browser::new(&app), member, front_desk] {
        let page = browser.open(PAGE).await;
        assert!(!page.status.is_success() && !page.text.contains("s3cret"), "{page:?}");
    }
}

#[tokio::test]
async fn another_administrator_of_the_example_reads_no_emails() {
    let (app, folder) = node("", |_| {}).await;
    app.admin("first@example.com").await;
    mark_as_example(folder.path(), "first@example.com").expect("the folder is writable");

    assert!(app.service.has_example_emails());
    assert_has_no_mailbox(&app).await;
}

#[tokio::test]
async fn an_email_to_another_administrator_is_not_shown() {
    let (app, _folder) = example("", |_| {}).await;
    let mut root = admin(&app).await;
    app.admin("anna@example.com").await;

    let page = root.open(PAGE).await;
    assert!(page.status.is_success() && !page.text.contains("s3cret"), "{page:?}");
}

#[tokio::test]
async fn a_marker_without_its_administrator_makes_no_example() {
    let (app, folder) = node("", |_| {}).await;
    mark_as_example(folder.path(), "admin@example.com").expect("the folder is writable");
    assert!(!app.service.has_example_emails());

    // Anybody can register that address.
    app.register("admin@example.com").await;
    assert!(!app.service.has_example_emails());
    assert_has_no_mailbox(&app).await;
}

#[tokio::test]
async fn a_cluster_that_is_no_example_shows_no_emails() {
    let (app, _folder) = node("", |_| {}).await;
    assert_has_no_mailbox(&app).await;
}

#[tokio::test]
async fn an_example_with_a_mail_server_shows_no_emails() {
    let (app, _folder) = example("", |report| report.mail = MailRoute::Smtp).await;
    assert_has_no_mailbox(&app).await;
}

#[tokio::test]
async fn an_example_whose_mail_is_off_shows_no_emails() {
    let (app, _folder) = example("transport = 'off'", |_| {}).await;
    assert_has_no_mailbox(&app).await;
}

async fn names_accounts(app: &Fixture, host: &str) -> bool {
    let page = app.send(get("/sign-in").header("host", host).header("accept", "text/html")).await;
    assert_eq!(page.status, StatusCode::OK);
    page.text.contains("admin@example.com")
}

#[tokio::test]
async fn only_an_example_on_this_machine_names_its_accounts_at_sign_in() {
    let (app, _folder) = example("", |_| {}).await;
    admin(&app).await;
    for host in ["127.0.0.1:8101", "localhost", "[::1]:8101"] {
        assert!(names_accounts(&app, host).await, "{host}");
    }
    for host in ["desks.example", "localhost.example", "192.0.2.1:8101"] {
        assert!(!names_accounts(&app, host).await, "{host}");
    }

    let with_mail_server = example("", |report| report.mail = MailRoute::Smtp).await;
    for (real, _folder) in [node("", |_| {}).await, with_mail_server] {
        admin(&real).await;
        assert!(!names_accounts(&real, "127.0.0.1:8101").await);
    }
}
