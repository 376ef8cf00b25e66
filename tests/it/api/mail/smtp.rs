//! Tests of the SMTP transport against a mock server: what it sends, and how it handles replies.

use std::{sync::Arc, time::Duration};

use base64::{Engine, prelude::BASE64_STANDARD};
use mesto_booking::Instant;
use mesto_booking::model::{MailFailure, NO_REPLY, OutageCause, OutageReason};
use mesto_service::use_cases::{Email, SendError, Transport, mail::helo_name};

use super::{
    Leader, metric,
    mock_server::{DISCONNECT, HOLD, MockServer},
    settled, until,
};
use crate::api::fixture::{Fixture, START_MS};

pub(super) fn email() -> Email {
    Email {
        id: "id1@mesto".to_owned(),
        to: "anna@example.com".to_owned(),
        language: "en",
        subject: "Hello".to_owned(),
        text: "Hello".to_owned(),
        html: "Hello".to_owned(),
        calendars: Vec::new(),
        reply_to: None,
        unsubscribe: None,
        logo: None,
        at: Instant::from_ms(START_MS),
    }
}

fn inconclusive(code: u16, blames_account: bool) -> SendError {
    SendError::Inconclusive { code, blames_account }
}

#[tokio::test]
async fn any_failure_before_the_recipient_is_an_outage() {
    let server = MockServer::start().await;
    for (step, refused) in [
        ("GREETING", OutageCause::Greeting),
        ("EHLO", OutageCause::Greeting),
        ("AUTH", OutageCause::Login),
        ("MAIL", OutageCause::Sender),
    ] {
        for (reply, cause, code) in [
            ("421 4.3.2 shutting down", refused, 421),
            ("454 Throttling", refused, 454),
            ("550-5.1.1 no such\r\n550 5.1.1 user", refused, 550),
            ("not SMTP", OutageCause::Connection, NO_REPLY),
            (DISCONNECT, OutageCause::Connection, NO_REPLY),
        ] {
            server.always(step, reply);
            let expected = SendError::Unavailable(OutageReason { cause, code });
            let result = server.transport().send(&email()).await;
            assert_eq!(result, Err(expected), "{step}: {reply}");
        }
    }
}

#[tokio::test]
async fn only_a_reply_that_names_the_mailbox_is_final() {
    let refused = |code| SendError::Rejected(MailFailure::Refused { code });
    let postponed = |code| SendError::Rejected(MailFailure::Postponed { code });
    let open = |code| inconclusive(code, false);
    let account = |code| inconclusive(code, true);
    let server = MockServer::start().await;
    let transport = server.transport();
    for (step, reply, expected) in [
        ("RCPT", "550 5.1.1 <ivan15.1.87@example.com>: unknown", refused(550)),
        ("RCPT", "550 5.1.1 <throttle@example.com>: see 5.1.8", refused(550)),
        ("RCPT", "550-5.1.1 The account\r\n550 5.1.1 does not exist", refused(550)),
        ("RCPT", "550 No such user here", refused(550)),
        ("RCPT", "501 5.1.3 Bad recipient address syntax", refused(501)),
        ("RCPT", "452 4.2.2 Mailbox full", postponed(452)),
        ("RCPT", "554 5.7.1 Relay access denied", open(554)),
        ("RCPT", "550 relay not permitted", open(550)),
        ("RCPT", "550 4.1.1 a code of another class", open(550)),
        ("RCPT", "450 4.1.2 Domain not found", open(450)),
        ("RCPT", "421 closing", open(421)),
        ("RCPT", "354 out of turn", open(NO_REPLY)),
        ("RCPT", DISCONNECT, open(NO_REPLY)),
        ("RCPT", "553 5.7.1 <mesto@example.com>: Sender address rejected", account(553)),
        ("RCPT", "550 5.1.8 bad sender", account(550)),
        ("RCPT", "530 5.7.0 Authentication required", account(530)),
        ("DATA", "550 5.4.5 Daily limit exceeded", account(550)),
        ("DATA", "250 out of turn", open(NO_REPLY)),
        ("DATA", DISCONNECT, open(NO_REPLY)),
        ("DOT", "454 Throttling", account(454)),
        ("DOT", "554 5.2.2 mailbox full", open(554)),
        ("DOT", "550-5.7.1 This looks\r\n550 5.7.1 like spam", open(550)),
        ("DOT", "354 out of turn", SendError::Unconfirmed),
        ("DOT", DISCONNECT, SendError::Unconfirmed),
    ] {
        server.always(step, reply);
        assert_eq!(transport.send(&email()).await, Err(expected), "{step}: {reply}");
    }
    assert!(server.accepted.lock().is_empty());
}

/// Sends an email whose reply at `step` is held back for a time.
async fn send_with_delay(
    server: &MockServer,
    transport: &Arc<impl Transport>,
    step: &'static str,
    seconds: u64,
) -> Result<(), SendError> {
    server.always(step, &format!("{HOLD}250 at last"));
    let transport = Arc::clone(transport);
    let sending = tokio::spawn(async move { transport.send(&email()).await });
    server.holding.notified().await;
    tokio::time::pause();
    tokio::time::sleep(Duration::from_secs(seconds)).await;
    tokio::time::resume();
    server.release.notify_one();
    sending.await.expect("no panic")
}

#[tokio::test]
async fn a_late_reply_counts_and_is_never_taken_for_that_of_the_next_email() {
    let timeout = SendError::unavailable(OutageCause::Timeout);
    let no_reply = inconclusive(NO_REPLY, false);
    for (step, seconds, expected) in [
        ("DOT", 63, Ok(())),
        ("DOT", 590, Ok(())),
        ("DOT", 601, Err(SendError::Unconfirmed)),
        ("RCPT", 290, Ok(())),
        ("RCPT", 301, Err(no_reply)),
        ("DATA", 301, Err(no_reply)),
        ("MAIL", 301, Err(timeout)),
        ("GREETING", 301, Err(timeout)),
    ] {
        let server = MockServer::start().await;
        let transport = server.transport();
        let result = send_with_delay(&server, &transport, step, seconds).await;
        assert_eq!(result, expected, "{step} after {seconds} s");
        server.always("DOT", "451 4.3.0 try again");
        let next = transport.send(&email()).await;
        assert_eq!(next, Err(inconclusive(451, false)), "{step} after {seconds} s");
    }
}

#[tokio::test]
async fn a_connection_is_used_again_and_replaced_when_the_server_ends_it() {
    let server = MockServer::start().await;
    let transport = server.transport();
    let count = |server: &MockServer, verb: &str| {
        let commands = server.commands.lock();
        commands.iter().filter(|it| it.starts_with(verb)).count()
    };
    // The recipient is known at MAIL only on a connection that has carried an email.
    server.script(|step, to| {
        (step == "MAIL" && to == "last@example.com").then(|| "421 too many".to_owned())
    });
    for (to, connections) in [("anna", 1), ("last", 1), ("anna", 2)] {
        let to = format!("{to}@example.com");
        assert_eq!(transport.send(&Email { to, ..email() }).await, Ok(()));
        assert_eq!(count(&server, "EHLO mesto.example"), connections);
    }
}

#[tokio::test]
async fn at_most_three_connections_are_open() {
    let server = MockServer::start().await;
    let transport = server.transport();
    let email = email();
    let sent = futures_util::future::join_all((0..20).map(|_| transport.send(&email))).await;
    assert_eq!(sent, [Ok(()); 20]);
    let mut open = 0;
    let mut most = 0;
    for command in &*server.commands.lock() {
        open += i32::from(command.starts_with("EHLO")) - i32::from(command.starts_with("QUIT"));
        most = most.max(open);
    }
    assert_eq!(most, 3);
}

#[test]
fn the_helo_name_comes_from_the_public_url_or_the_sender() {
    let from = "Mesto <desks@example.org>".parse().expect("an address");
    for (url, name) in [
        (Some("https://Desks.Example.com:8443/"), "desks.example.com"),
        (Some("http://127.0.0.1:8101"), "example.org"),
        (Some("http://[::1]:8101"), "example.org"),
        (Some("http://localhost:8101"), "example.org"),
        (None, "example.org"),
    ] {
        assert_eq!(helo_name(url, &from), name);
    }
}

/// The subject as a mail program shows it (RFC 2047): encoded words are decoded, and the spaces
/// between two are dropped.
pub(super) fn shown_subject(message: &str) -> String {
    let unfolded = message.replace("\n ", " ");
    let raw = unfolded.lines().find_map(|line| line.strip_prefix("Subject: "));
    let mut shown = String::new();
    let mut spaces = String::new();
    let mut after_encoded = false;
    for word in raw.expect("a subject").split(' ') {
        let encoded = word.strip_circumfix("=?utf-8?b?", "?=");
        if !word.is_empty() {
            if !(after_encoded && encoded.is_some()) {
                shown.push_str(&spaces);
            }
            (spaces, after_encoded) = (String::new(), encoded.is_some());
        }
        if let Some(encoded) = encoded {
            let bytes = BASE64_STANDARD.decode(encoded).expect("Base64");
            shown.push_str(&String::from_utf8(bytes).expect("whole characters"));
        } else {
            assert!(!word.contains("=?"), "{word} may be decoded");
            shown.push_str(word);
        }
        spaces.push(' ');
    }
    shown
}

#[tokio::test]
async fn a_subject_stays_the_text_that_it_was() {
    let server = MockServer::start().await;
    let transport = server.transport();
    for subject in [
        "Booking confirmed: =?utf-8?q?x?=, Nevsky",
        "A-1, =?utf-8?b?eA==?=",
        "Стол  у окна",
        "A-1\r\nBcc: boris@example.com",
        &"Место =? у окна ".repeat(20),
        "Booking confirmed: Café, 10:00–12:00",
    ] {
        let sent = Email { subject: subject.to_owned(), ..email() };
        assert_eq!(transport.send(&sent).await, Ok(()));
        let message = server.accepted.lock().pop().expect("a message");
        assert_eq!(shown_subject(&message), subject);
        assert!(message.is_ascii() && !message.contains("\nBcc"), "{message}");
        assert!(message.lines().all(|line| line.len() <= 78), "{message}");
    }
}

#[tokio::test]
async fn an_address_that_looks_like_a_status_code_stops_no_other_email() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    for (name, desk) in ["ivan15.1.87", "outside", "anna"].iter().zip(&desks) {
        let token = app.member(&format!("{name}@example.com")).await;
        app.book(&token, desk, "10:00", "12:00").await;
    }
    let server = MockServer::start().await;
    server.script(|step, to| match (step, to.split('@').next()?) {
        ("RCPT", "ivan15.1.87") => Some(format!("550 5.1.1 <{to}>: Recipient address rejected")),
        ("RCPT", "outside") => Some(format!("454 4.7.1 <{to}>: Relay access denied")),
        _ => None,
    });
    let leader = Leader::begin(&app, server.transport());
    let state = settled(&app, 1, 1).await;
    until("Anna's email", || server.accepted.lock().len() == 1).await;
    leader.end().await;
    for (item, code) in [550, 454].into_iter().enumerate() {
        assert_eq!(state["items"][item]["smtp_code"], code, "{state}");
    }
    assert_eq!(metric(&app, "mesto_mail_outage").await, 0);

    let message = server.accepted.lock()[0].clone();
    for header in [
        "To: anna@example.com",
        "Subject: Booking confirmed: A-3, Nevsky",
        "Message-ID: <ltr_",
        "Auto-Submitted: auto-generated",
    ] {
        assert!(message.contains(header), "{header} in {message}");
    }
    let types = message.lines().filter_map(|line| line.strip_prefix("Content-Type: "));
    let types: Vec<_> = types.filter_map(|it| it.split(';').next()).collect();
    let expected = [
        "multipart/mixed",
        "multipart/alternative",
        "text/plain",
        "text/html",
        "text/calendar",
        "application/ics",
    ];
    assert_eq!(types, expected);
    // The invitation is inside the alternative, whose last boundary ends with two hyphens.
    let (before, _) = message.split_once("--\n--").expect("the end of the alternative");
    assert!(before.contains("text/calendar; charset=utf-8; method=REQUEST"), "{message}");
}
