//! XOAUTH2 with client credentials, against mock servers that answer as Microsoft documents.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use axum::{
    Router,
    http::{HeaderMap, StatusCode},
    routing::post,
};
use base64::{Engine, prelude::BASE64_STANDARD};
use mesto_booking::model::{OutageCause, OutageReason};
use mesto_service::use_cases::{
    SendError, SmtpLogin, SmtpOptions, SmtpProblem, SmtpTransport, Transport,
};
use parking_lot::Mutex;
use serde_json::json;
use tokio::net::TcpListener;

use super::{
    mock_server::{MockServer, closed_port, transport},
    smtp::email,
};

const CLIENT_SECRET: &str = "Q8~x+y/z&w=secret.value";
const SCOPE: &str = "https://outlook.office365.com/.default";
const REJECTED: &str =
    "535 5.7.3 Authentication unsuccessful [SN2PR00CA0018.namprd00.prod.outlook.com]";

/// Issues `access-token-1`, `access-token-2` and so on, each for an hour, unless it has a fixed
/// response.
#[derive(Default)]
struct Endpoint {
    requests: Mutex<Vec<BTreeMap<String, String>>>,
    fixed: Mutex<Option<(StatusCode, String)>>,
}

impl Endpoint {
    /// Returns the token URL too.
    async fn start(host: &str) -> (Arc<Self>, String) {
        let endpoint = Arc::new(Self::default());
        let listener = TcpListener::bind((host, 0)).await.expect("a port");
        let address = listener.local_addr().expect("an address");
        let serving = Arc::clone(&endpoint);
        let respond = async move |headers: HeaderMap, body: String| {
            assert_eq!(headers["content-type"], "application/x-www-form-urlencoded");
            serving.respond(&body)
        };
        let app = Router::new().route("/tenant/oauth2/v2.0/token", post(respond));
        tokio::spawn(async move { axum::serve(listener, app).await });
        let url = format!("http://{address}/tenant/oauth2/v2.0/token");
        (endpoint, url)
    }

    fn respond(&self, body: &str) -> (StatusCode, String) {
        let mut requests = self.requests.lock();
        let form = form_urlencoded::parse(body.as_bytes());
        requests.push(form.into_owned().collect());
        let token = format!("access-token-{}", requests.len());
        let issued = json!({"token_type": "Bearer", "expires_in": 3599, "access_token": token});
        let fixed = self.fixed.lock().clone();
        fixed.unwrap_or((StatusCode::OK, issued.to_string()))
    }
}

fn options(server: &MockServer, token_url: &str) -> SmtpOptions {
    SmtpOptions {
        login: Some(SmtpLogin::OAuth2 {
            user: "desks@example.com".to_owned(),
            token_url: token_url.to_owned(),
            client_id: "client-1".to_owned(),
            client_secret: CLIENT_SECRET.to_owned(),
            scope: SCOPE.to_owned(),
        }),
        ..server.options()
    }
}

/// The numbers of the tokens in the logins that the server has seen.
fn tokens_seen(server: &MockServer) -> Vec<u32> {
    let number = |encoded: &str| {
        let text = BASE64_STANDARD.decode(encoded).expect("Base64");
        let text = String::from_utf8(text).expect("text");
        let number = text.strip_prefix("user=desks@example.com\x01auth=Bearer access-token-");
        let number = number.and_then(|it| it.strip_suffix("\x01\x01"));
        number.expect("XOAUTH2").parse().expect("a number")
    };
    let commands = server.commands.lock();
    let logins = commands.iter().filter_map(|it| it.strip_prefix("AUTH XOAUTH2 "));
    logins.map(number).collect()
}

#[tokio::test]
async fn token_is_cached_until_shortly_before_it_expires() {
    let server = MockServer::start().await;
    let (endpoint, url) = Endpoint::start("127.0.0.1").await;
    let transport = transport(options(&server, &url));
    let sent = email();
    let checked = transport.check();
    assert_eq!(tokio::join!(transport.send(&sent), checked), (Ok(()), Ok(())));
    for seconds in [3_000, 500] {
        tokio::time::pause();
        tokio::time::advance(Duration::from_secs(seconds)).await;
        tokio::time::resume();
        assert_eq!(transport.check().await, Ok(()));
    }
    assert_eq!(tokens_seen(&server), [1, 1, 1, 2]);
    assert_eq!(server.accepted.lock().len(), 1);
    let expected = json!({
        "grant_type": "client_credentials", "client_id": "client-1", "client_secret": CLIENT_SECRET, "scope": SCOPE,
    });
    assert_eq!(json!(*endpoint.requests.lock()), json!([expected, expected]));
}

#[tokio::test]
async fn refused_token_is_replaced() {
    let server = MockServer::start().await;
    let (_, url) = Endpoint::start("127.0.0.1").await;
    let transport = transport(options(&server, &url));
    assert_eq!(transport.check().await, Ok(()));
    let once = Mutex::new(Some(REJECTED.to_owned()));
    server.script(move |step, _| once.lock().take_if(|_| step == "AUTH"));
    assert_eq!(transport.check().await, Ok(()));
    assert_eq!(tokens_seen(&server), [1, 1, 2]);

    server.always("AUTH", REJECTED);
    let report = transport.check().await.expect_err("a refusal").to_string();
    assert!(report.contains(REJECTED) && report.contains("SMTP.SendAsApp"), "{report}");
    // The error as a challenge, which an empty line ends. With a token, 5.7.139 says nothing about
    // passwords.
    server.script(|step, _| match step {
        "AUTH" => Some("334 eyJzdGF0dXMiOiI0MDEifQ==".to_owned()),
        "" => Some("535 5.7.139 SmtpClientAuthentication is disabled".to_owned()),
        _ => None,
    });
    let cause = OutageCause::Login;
    let code = 535;
    let outage = SendError::Unavailable(OutageReason { cause, code });
    assert_eq!(transport.send(&email()).await, Err(outage));
    assert_eq!(tokens_seen(&server), [1, 1, 2, 2, 3, 4]);
}

#[tokio::test]
async fn error_of_the_token_endpoint_reaches_the_tester_without_the_secret() {
    let server = MockServer::start().await;
    let (endpoint, url) = Endpoint::start("127.0.0.1").await;
    let transport = transport(options(&server, &url));
    let description = format!(
        "AADSTS7000215: Invalid client secret provided: {CLIENT_SECRET}.\r\nTrace ID: 255d1aef\r\nTimestamp: 2026-01-09"
    );
    let error = json!({"error": "invalid_client", "error_description": description, "error_codes": [7_000_215]});
    let huge = json!({"access_token": "a".repeat(2_000_000)});
    let no_token = "HTTP 200 without an access token";
    for (status, body, reply) in [
        (
            StatusCode::UNAUTHORIZED,
            error.to_string(),
            "HTTP 401 invalid_client: AADSTS7000215: Invalid client secret provided: [hidden].",
        ),
        (StatusCode::OK, "<h1>Intranet</h1>".to_owned(), no_token),
        (StatusCode::OK, huge.to_string(), no_token),
        (StatusCode::OK, json!({"access_token": "a\u{1}b"}).to_string(), no_token),
    ] {
        *endpoint.fixed.lock() = Some((status, body));
        let report = transport.check().await.expect_err("no token");
        assert_eq!(report.problem, SmtpProblem::TokenRefused);
        assert_eq!(report.reply.as_deref(), Some(reply));
        assert!(report.to_string().contains(reply), "{report}");
    }
    let outage = SendError::unavailable(OutageCause::Login);
    assert_eq!(transport.send(&email()).await, Err(outage));
    assert!(tokens_seen(&server).is_empty());
}

#[tokio::test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: more loopback addresses")]
async fn token_url_is_checked_and_guarded() {
    let server = MockServer::start().await;
    let (endpoint, url) = Endpoint::start("127.0.0.2").await;
    let from = "mesto@example.com".parse().expect("an address");
    let plain = SmtpTransport::new(options(&server, "http://login.example/token"), from);
    let problem = plain.err().map(|report| report.problem);
    assert_eq!(problem, Some(SmtpProblem::InvalidTokenUrl));

    let check = async |url: &str, network: &str| {
        let allowed_networks = Some(vec![network.parse().expect("a network")]);
        let transport = transport(SmtpOptions { allowed_networks, ..options(&server, url) });
        transport.check().await.map_err(|report| report.problem)
    };
    assert_eq!(check(&url, "127.0.0.1").await, Err(SmtpProblem::Forbidden));
    assert!(endpoint.requests.lock().is_empty());
    assert_eq!(check(&url, "127.0.0.0/8").await, Ok(()));
    let (_socket, port) = closed_port();
    assert_eq!(
        check(&format!("http://127.0.0.1:{port}/"), "127.0.0.1").await,
        Err(SmtpProblem::TokenUnreachable)
    );
}
