//! Sending invitations to the members that are selected in the directory.

use mesto_booking::values::DAY_MS;
use mesto_service::shared::MailRoute;
use serde_json::json;

use super::{admin::admin, browser::Browser, mail::configure};
use crate::api::{
    club::{Club, email},
    fixture::OPERATOR,
    imports::send,
};

async fn club_with_vera(format: u32) -> Club {
    let club = Club::in_format(format, &["anna"]).await;
    let file = format!("email\n{}\n", email("vera"));
    send(&club.app, OPERATOR, "members", file.as_bytes()).await;
    admin(&club.app).await;
    club.emails().await;
    club
}

/// Presses "Send invitation". Returns the page after it, and the texts of the emails.
async fn invite(club: &Club, names: &[&str]) -> (String, Vec<String>) {
    let mut root = Browser::signed_in_as(&club.app, "root@example.com").await;
    let page = root.open("/admin/users").await;
    let mut form = page.forms("/admin/users").pop().expect("a form").fill("invite", "yes");
    for name in names {
        let user = club.read(&format!("users/{}", email(name))).await;
        form.fields.push(("users".to_owned(), user["id"].as_str().expect("an id").to_owned()));
    }

    let sent = root.submit(&form).await;
    let page = root.follow(&sent).await.text;
    (page, club.emails().await.into_iter().map(|sent| sent.text).collect())
}

#[tokio::test]
async fn an_expired_invitation_is_sent_again_with_a_link_that_works() {
    let club = club_with_vera(10).await;
    configure(&club.app, "", |report| report.mail = MailRoute::Smtp);
    let (page, emails) = invite(&club, &["vera", "anna"]).await;
    assert!(page.contains("Invitations sent: 1. Can sign in already: 1."), "{page}");
    assert_eq!(emails.len(), 1);

    club.app.clock.advance_ms(13 * DAY_MS);
    let (page, emails) = invite(&club, &["vera"]).await;
    assert!(page.contains("No invitation was sent. Already invited: 1."), "{page}");
    assert!(emails.is_empty());

    club.app.clock.advance_ms(18 * DAY_MS);
    let (page, emails) = invite(&club, &["vera"]).await;
    assert!(page.contains("Invitations sent: 1."), "{page}");
    let link = emails[0].lines().find_map(|line| line.strip_prefix("https://mesto.example"));
    let welcome = Browser::new(&club.app).open(link.expect("a link")).await;
    assert_eq!(welcome.form("/password-reset").value("username"), email("vera"));

    assert!(invite(&club, &["vera"]).await.1.is_empty());
}

#[tokio::test]
async fn an_empty_selection_and_a_suspension_are_named_as_reasons() {
    let club = club_with_vera(10).await;
    assert!(invite(&club, &[]).await.0.contains("Select the members to invite first."));

    club.set("vera", json!({"status": "disabled"})).await;
    let (page, _) = invite(&club, &["vera"]).await;
    assert!(page.contains("No invitation was sent. Suspended or deleted: 1."), "{page}");

    club.set("vera", json!({"status": "active"})).await;
    assert_eq!(invite(&club, &["vera"]).await.1.len(), 1);
}

#[tokio::test]
async fn an_invitation_of_format_9_is_sent_again_only_after_the_upgrade() {
    for (days, format, sent) in [(31, 9, 0), (1, 10, 0), (31, 10, 1)] {
        let club = club_with_vera(9).await;
        assert_eq!(invite(&club, &["vera"]).await.1.len(), 1);

        club.app.clock.advance_ms(days * DAY_MS);
        club.app.replica.set_format(format);
        assert_eq!(invite(&club, &["vera"]).await.1.len(), sent, "{days} days, format {format}");
    }
}
