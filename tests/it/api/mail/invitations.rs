//! The invitations of imported members.

use super::*;
use crate::api::imports::send;

#[tokio::test]
async fn an_imported_member_is_invited_once_and_imported_bookings_send_nothing() {
    let app = Fixture::with_space().await;
    app.register("old@example.com").await;
    let members = b"email,name\nanna@example.com,Anna\nold@example.com,Old\n";
    for (what, invited) in [("", 0), ("?invite=true", 1), ("?invite=true", 0)] {
        let report = send(&app, OPERATOR, &format!("members{what}"), members).await;
        assert_eq!(report.body["invited"], invited, "{report:?}");
    }
    let bookings = b"email,desk,start,end\nold@example.com,A-1,2026-03-10 10:00,2026-03-10 11:00\n";
    let report = send(&app, OPERATOR, "bookings", bookings).await;
    assert_eq!(report.body["created"], 1, "{report:?}");
    let last = b"email,name\nzoe@example.com,Zoe\n";
    send(&app, OPERATOR, "members?invite=true", last).await;

    // The leader dies after it has sent the first email, and the next one sends the same link.
    let transport = Arc::new(MockTransport::default());
    *transport.hang_after.lock() = Some(1);
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    until("the first email", || transport.taken.lock().len() == 1).await;
    leader.die().await;
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    let has_last = || transport.taken.lock().iter().any(|it| it.to == "zoe@example.com");
    until("the last email", has_last).await;
    leader.end().await;
    let mut emails = transport.taken.lock().clone();
    emails.dedup();
    let recipients: Vec<&str> = emails.iter().map(|it| it.to.as_str()).collect();
    assert_eq!(recipients, ["anna@example.com", "zoe@example.com"]);

    let link = emails[0].text.split_once("https://mesto.example/password-reset?token=");
    let token = link.and_then(|(_, rest)| rest.lines().next());
    let body = json!({"token": token.expect("a link"), "password": PASSWORD});
    let set = post("/api/v1/password-resets/confirm").json(&body);
    assert!(app.send(set).await.status.is_success());
    app.sign_in("anna@example.com").await;
}

#[tokio::test]
async fn without_passwords_an_invitation_leads_to_the_sign_in_page() {
    let app = crate::pages::sso::without_passwords().await;
    let members = b"email,name\nanna@example.com,Anna\n";
    send(&app, OPERATOR, "members?invite=true", members).await;
    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    until("the email", || transport.taken.lock().len() == 1).await;
    leader.end().await;
    let text = transport.taken.lock()[0].text.clone();
    assert!(text.ends_with("\nhttps://mesto.example/sign-in\n"), "{text}");
}

#[tokio::test]
async fn a_team_invitation_a_pass_and_overage_are_emailed() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let admin =
        |path: &str, body| post(&format!("/api/v1/admin/{path}")).token(OPERATOR).json(&body);
    let none = json!({"unit": "days", "amount": 0, "overage": true});
    app.succeeds(admin("teams", json!({"name": "Acme <Ltd>", "allowances": [none]}))).await;
    let manager =
        json!({"team": "Acme <Ltd>", "manages_team": true, "display_name": "spam.example"});
    app.succeeds(patch("/api/v1/admin/users/anna@example.com").token(OPERATOR).json(&manager))
        .await;
    app.succeeds(
        post("/api/v1/me/team/invitations").token(&anna).json(&json!({"email": "new@example.com"})),
    )
    .await;
    app.book(&anna, &app.desks().await[0], "10:00", "11:00").await;
    let pass = json!({"unit": "days", "amount": 5, "kinds": ["desk"], "expires_on": "2026-06-30"});
    app.succeeds(admin("users/anna@example.com/passes", pass)).await;

    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    until("the emails", || transport.taken.lock().len() == 3).await;
    leader.end().await;
    let emails = transport.taken.lock().clone();
    for (to, part) in [
        ("new@example.com", "join the team Acme <Ltd>"),
        ("new@example.com", "\nhttps://mesto.example/team\n"),
        ("anna@example.com", "The rest is counted as overage."),
        ("anna@example.com", "5 days, Desk, valid until 30 June 2026"),
    ] {
        assert!(emails.iter().any(|it| it.to == to && it.text.contains(part)), "{part}");
    }
    assert!(emails.iter().all(|it| !it.html.contains("<Ltd>") && !it.text.contains("spam")));
}
