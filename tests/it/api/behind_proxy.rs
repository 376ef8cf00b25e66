//! Tests of the headers that proxies, password gates and sibling sites add or change.
//! `scripts/steps/proxies` runs real proxies.

use std::net::SocketAddr;

use axum::Extension;
use axum::extract::ConnectInfo;
use axum::http::{Method, StatusCode};
use mesto_booking::values::DAY_MS;
use serde_json::{Value, json};

use super::fixture::{Fixture, OPERATOR, PASSWORD, Response, TOMORROW, get, patch, post};
use super::openapi;
use crate::pages::browser::Browser;

const SPACE: &str = "/api/v1/spaces/nevsky";
const BASIC: &str = "Basic Z2F0ZTpnYXRl";

#[tokio::test]
async fn an_etag_matches_with_the_suffix_of_a_compressing_proxy() {
    let app = Fixture::with_space().await;
    let availability = format!("{SPACE}/availability?date={TOMORROW}");
    for coding in ["gzip", "zstd", "br", "deflate"] {
        let suffixed = |response: Response| {
            let open = response.header("etag").strip_suffix('"').expect("a tag");
            format!("{open}-{coding}\"")
        };
        for path in [availability.as_str(), "/api/v1/openapi.json"] {
            let again = get(path).header("if-none-match", &suffixed(app.send(get(path)).await));
            assert_eq!(app.send(again).await.status, StatusCode::NOT_MODIFIED);
        }
        let rename = |name: &str| {
            let call = patch("/api/v1/admin/spaces/nevsky").token(OPERATOR);
            call.json(&json!({"name": name}))
        };
        let tag = suffixed(app.send(rename("First")).await);
        let rename = rename("Second").header("if-match", &tag);
        assert_eq!(app.send(rename.clone()).await.status, StatusCode::OK);
        let outdated = app.send(rename).await;
        assert_eq!(outdated.status, StatusCode::PRECONDITION_FAILED);
    }
}

#[tokio::test]
async fn foreign_cookies_are_ignored() {
    let app = Fixture::new();
    app.register("anna@example.com").await;
    let neighbours: [&[u8]; 4] =
        ["city=Москва".as_bytes(), b"city=M\xfcnchen", b"bare; =; ;", b"json={\"a\": \"b"];
    for neighbour in neighbours {
        let mut browser = Browser::new(&app);
        let form = browser.open("/sign-in").await.form("/sign-in");
        let form = form.fill("email", "anna@example.com");
        let (name, value) = browser.cookies.first_key_value().expect("a cookie");
        let ours = format!("; {name}={value}; ");
        let call = post("/sign-in")
            .raw_header("cookie", neighbour)
            .raw_header("cookie", &[neighbour, ours.as_bytes(), neighbour].concat())
            .header("content-type", "application/x-www-form-urlencoded")
            .bare_body(form.fill("password", PASSWORD).body().as_bytes());
        let status = app.send(call).await.status;
        assert_eq!(status, StatusCode::SEE_OTHER, "{neighbour:?}");
    }
}

#[tokio::test]
async fn the_authorization_of_a_password_gate_is_ignored() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    for gate in [BASIC, "Negotiate YII=", "Digest username=\"Анна\", qop=auth"] {
        let gated = |path: &str| get(path).header("authorization", gate);
        assert_eq!(app.send(gated(SPACE)).await.status, StatusCode::OK);
        let me = app.send(gated("/api/v1/me").token(&token)).await;
        assert_eq!(me.status, StatusCode::OK);
        for refused in [gated("/api/v1/me"), gated(SPACE).token("wrong")] {
            app.send(refused).await.is_problem(401, "unauthenticated");
        }
    }
}

#[tokio::test]
async fn an_event_stream_passes_a_gate_and_asks_not_to_be_buffered() {
    use tower::ServiceExt;

    let app = Fixture::with_space().await;
    let uri = format!("{SPACE}/events");
    let request = axum::http::Request::get(&uri)
        .header("authorization", BASIC)
        .body(axum::body::Body::empty())
        .expect("a request");
    let response = app.router.clone().oneshot(request).await;
    let response = response.expect("a response");
    assert_eq!(response.status(), StatusCode::OK);
    assert_eq!(response.headers()["x-accel-buffering"], "no");

    let head = Response::new(response.status(), response.headers().clone(), b"");
    openapi::assert_declared(&Method::GET, &uri, &head);
}

#[tokio::test]
async fn the_first_of_several_proxies_names_the_scheme() {
    let app = Fixture::with_space().await;
    // Codes derive from a key that the first sign-in makes.
    app.member("anna@example.com").await;
    let path = format!("/api/v1/admin/desks/{}/qr", app.desks().await[0]);
    let code = async |proto: &str| {
        let call = get(&path).token(OPERATOR).header("host", "desks.example");
        let response = app.send(call.header("x-forwarded-proto", proto)).await;
        assert_eq!(response.status, StatusCode::OK, "{response:?}");
        response.text
    };
    let secure = code("https").await;
    let plain = code("http").await;
    assert!(secure != plain);
    assert!(code("HTTPS, http").await == secure);
    assert!(code("http, https").await == plain);
}

/// A node without trusted proxies, after one request with `header` from `sender`.
async fn after_request(sender: &str, header: &str) -> Fixture {
    let mut app = Fixture::new();
    let sender = SocketAddr::new(sender.parse().expect("an address"), 4_711);
    app.router = app.router.clone().layer(Extension(ConnectInfo(sender)));
    app.send(get("/livez").header(header, "198.51.100.7")).await;
    app
}

async fn proxy_finding(app: &Fixture) -> Option<Value> {
    let diagnosis = app.send(get("/api/v1/cluster/doctor").token(OPERATOR)).await.body;
    let mut findings = diagnosis["findings"].as_array().expect("findings").iter();
    findings.find(|finding| finding["kind"] == "untrusted_proxy").cloned()
}

#[tokio::test]
async fn an_unlisted_proxy_is_advice_for_a_day() {
    let app = after_request("::ffff:10.1.0.10", "x-forwarded-for").await;
    let finding = proxy_finding(&app).await.expect("a finding");
    assert_eq!(finding["severity"], "advice");
    assert!(finding["detail"].as_str().is_some_and(|it| it.starts_with("10.1.0.10 ")), "{finding}");

    app.clock.advance_ms(DAY_MS);
    assert_eq!(proxy_finding(&app).await, None);
}

#[tokio::test]
async fn neither_a_stranger_nor_a_direct_client_is_taken_for_a_proxy() {
    for (sender, header) in [
        ("203.0.113.9", "x-forwarded-for"),
        ("2001:db8::9", "x-forwarded-for"),
        ("10.1.0.10", "user-agent"),
    ] {
        assert_eq!(proxy_finding(&after_request(sender, header).await).await, None, "{sender}");
    }
}
