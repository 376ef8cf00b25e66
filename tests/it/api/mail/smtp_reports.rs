//! Tests of trying out mail settings: the reports, the time limit and the address guard.

use std::time::Duration;

use base64::{Engine, prelude::BASE64_STANDARD};
use mesto_booking::Instant;
use mesto_service::use_cases::{
    Email, SendError, SmtpOptions, SmtpProblem, SmtpTls, SmtpTransport, Transport,
    mail::{outage_advice, outage_reply_code},
};

use super::{
    Leader,
    mock_server::{DISCONNECT, HOLD, MockServer, SMTP_PASSWORD, closed_port, transport},
    outbox, settled,
    smtp::{email, shown_subject},
    until,
};
use crate::api::fixture::{Fixture, START_MS};

const RETIRED: &str = "550 5.7.30 Basic authentication is not supported for Client Submission";

#[tokio::test]
async fn check_stops_after_the_sender_and_a_test_email_returns_the_reply() {
    let server = MockServer::start().await;
    let transport = server.transport();
    assert_eq!(transport.check().await, Ok(()));
    until("QUIT", || server.commands.lock().len() == 4).await;
    let verbs: Vec<String> = (server.commands.lock().iter()).map(|it| it[..4].to_owned()).collect();
    assert_eq!(verbs, ["EHLO", "AUTH", "MAIL", "QUIT"]);

    server.always("DOT", "250 2.0.0 Ok: queued as 4F2");
    let test = Email::test("anna@example.com", "ru", "t1", Instant::from_ms(START_MS));
    let reply = transport.send_reporting(&test).await;
    assert_eq!(reply.as_deref(), Ok("250 2.0.0 Ok: queued as 4F2"));
    let message = server.accepted.lock()[0].clone();
    assert_eq!(shown_subject(&message), "Тестовое письмо от Mesto");
    assert!(message.contains("Message-ID: <t1@mesto>"), "{message}");
}

#[test]
fn notice_is_escaped_and_falls_back_to_english() {
    let at = Instant::from_ms(START_MS);
    let notice = Email::notice("a@example.com", "tlh", "Down", "<b> & c", "n1@x", at);
    assert_eq!((notice.language, notice.id.as_str()), ("en", "n1@x"));
    assert_eq!(notice.text, "<b> & c\n");
    assert!(notice.html.contains("&lt;b&gt; &amp; c"), "{}", notice.html);
}

#[tokio::test]
async fn report_names_the_step_and_quotes_the_reply() {
    use SmtpProblem as P;
    let server = MockServer::start().await;
    let wrong = "535 5.7.139 Authentication unsuccessful, the user credentials were incorrect.";
    for (step, reply, problem, is_quoted) in [
        ("GREETING", "554 go away", P::Greeting, true),
        ("GREETING", "SSH-2.0-OpenSSH", P::Connection, false),
        ("EHLO", "250 mail.example", P::NoLoginMethod, false),
        ("AUTH", "535 5.7.8 bad login", P::Password, true),
        ("AUTH", wrong, P::Password, true),
        ("AUTH", RETIRED, P::PasswordRetired, true),
        ("MAIL", "530 5.7.0 log in first", P::Sender, true),
        ("RCPT", "550 5.1.1 unknown", P::Recipient, true),
        ("DATA", DISCONNECT, P::Connection, false),
        ("DOT", "554 5.2.252 SendAsDenied", P::Message, true),
        ("DOT", DISCONNECT, P::Unconfirmed, false),
    ] {
        server.always(step, reply);
        let result = server.transport().send_reporting(&email()).await;
        let report = result.expect_err(reply);
        assert_eq!(report.problem, problem, "{step}: {reply}");
        let sentence = report.to_string();
        assert_eq!(sentence.contains(reply), is_quoted, "{sentence}");
        assert!(sentence.contains(&format!("127.0.0.1:{}", server.port)));
        assert!(!format!("{report:?}").contains(reply));
    }
}

#[tokio::test]
async fn report_hides_a_password_that_the_server_echoes() {
    let server = MockServer::start().await;
    let sent = BASE64_STANDARD.encode(format!("\0mesto\0{SMTP_PASSWORD}"));
    let echo = format!("535-{sent} \u{1b}\r\n535 {SMTP_PASSWORD} in {}", &sent[..24]);
    server.always("AUTH", &echo);
    let report = server.transport().check().await.expect_err("a refusal");
    let reply = report.reply.as_deref();
    assert_eq!(reply, Some("535 [hidden] [hidden] in [hidden]"));
}

#[tokio::test]
async fn wrong_port_encryption_or_name_is_reported() {
    let server = MockServer::start().await;
    let (_socket, port) = closed_port();
    let with_tls = |tls| SmtpOptions { tls, ..server.options() };
    let closed = SmtpOptions { port, ..server.options() };
    for (options, problem) in
        [(closed, SmtpProblem::Connection), (with_tls(SmtpTls::StartTls), SmtpProblem::Tls)]
    {
        let report = transport(options).check().await.expect_err("a failure");
        assert_eq!(report.problem, problem, "{report}");
        assert!(report.reply.is_some(), "{report}");
    }
    let commands = server.commands.lock().clone();
    assert!(!commands.iter().any(|it| it.starts_with("AUTH")));
    let two_lines = SmtpOptions { helo_name: "a\r\nNOOP".to_owned(), ..server.options() };
    let made = SmtpTransport::new(two_lines, "a@example.com".parse().expect("an address"));
    let problem = made.err().map(|report| report.problem);
    assert_eq!(problem, Some(SmtpProblem::InvalidName));
}

#[tokio::test]
async fn silent_server_ends_a_test_after_ten_seconds() {
    for (step, problem) in [
        ("GREETING", SmtpProblem::Timeout),
        ("RCPT", SmtpProblem::Timeout),
        ("DOT", SmtpProblem::Unconfirmed),
    ] {
        let server = MockServer::start().await;
        server.always(step, &format!("{HOLD}250 at last"));
        let transport = server.transport();
        let sending = tokio::spawn(async move { transport.send_reporting(&email()).await });
        server.holding.notified().await;
        tokio::time::pause();
        let result = tokio::time::timeout(Duration::from_secs(11), sending).await;
        tokio::time::resume();
        let result = result.expect("in time").expect("no panic");
        assert_eq!(result.map_err(|report| report.problem), Err(problem));
    }
}

#[tokio::test]
async fn guard_keeps_an_administrators_server_out_of_private_networks() {
    let server = MockServer::start().await;
    let guarded = |host: &str, networks: &[&str]| {
        let networks = networks.iter().map(|it| it.parse().expect("a network"));
        transport(SmtpOptions {
            host: host.to_owned(),
            allowed_networks: Some(networks.collect()),
            ..server.options()
        })
    };
    for host in ["127.0.0.1", "localhost", "::ffff:127.0.0.1"] {
        let transport = guarded(host, &["10.0.0.0/8"]);
        let report = transport.check().await.expect_err(host);
        assert_eq!(report.problem, SmtpProblem::Forbidden);
        assert!(transport.send(&email()).await.is_err());
    }
    assert!(server.commands.lock().is_empty());
    let allowed = guarded("localhost", &["127.0.0.1"]);
    assert_eq!(allowed.send(&email()).await, Ok(()));
}

#[tokio::test]
async fn retired_password_login_is_named_in_the_outage() {
    let server = MockServer::start().await;
    let disabled = "535 5.7.139 Authentication unsuccessful, basic authentication is disabled.";
    for (step, reply, code, named) in [
        ("AUTH", "550 5.7.1 no", 550, None),
        ("AUTH", disabled, 535, Some("535 5.7.139")),
        ("DOT", RETIRED, 550, Some("550 5.7.30")),
        ("AUTH", RETIRED, 550, Some("550 5.7.30")),
    ] {
        server.always(step, reply);
        let Err(SendError::Unavailable(reason)) = server.transport().send(&email()).await else {
            panic!("{reply} is an outage");
        };
        assert_eq!(outage_reply_code(reason), Some(code));
        let advice = outage_advice(reason);
        assert_eq!(advice.is_some(), named.is_some(), "{reply}");
        assert!(advice.unwrap_or("").contains(named.unwrap_or("")));
    }

    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    app.book(&anna, &desks[0], "10:00", "12:00").await;
    let leader = Leader::begin(&app, server.transport());
    let mut state = settled(&app, 1, 0).await;
    for _ in 0..1_000 {
        if state["outage"].is_object() {
            break;
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
        state = outbox(&app).await;
    }
    leader.end().await;
    let outage = &state["outage"];
    assert_eq!(outage["cause"], "login", "{state}");
    assert_eq!(outage["smtp_code"], 550, "{state}");
    assert_eq!(state["items"][0]["smtp_code"], 550, "{state}");
    let advice = outage["advice"].as_str().expect("advice");
    assert!(advice.contains("5.7.30") && advice.contains("XOAUTH2"));
}
