//! Tests of what all calls share: consistency, event streams, headers, load shedding and OpenAPI.

use std::{assert_matches, collections::BTreeSet, time::Duration};

use axum::http::StatusCode;
use futures_util::{FutureExt, StreamExt, future::join_all, pin_mut};
use mesto_service::Consistency;
use mesto_service::shared::{EVENT_PAGE_ITEMS, Fault, Limits, MAX_INDEX_WAITS};
use mesto_service::use_cases::StreamItem;
use serde_json::{Value, json};

use super::fixture::{Fixture, OPERATOR, PASSWORD, Response, at, get, other, patch, post};

#[tokio::test]
async fn without_a_leader_writes_and_linearizable_reads_say_so_and_local_reads_go_on() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let state = app.replica.digest();
    app.fail(Some(Fault::NoLeader));
    let refused = app.book(&token, &desks[0], "10:00", "11:00").await;
    refused.is_problem(503, "no_leader");
    assert_eq!(
        (&refused.body["outcome"], &refused.body["retryable"]),
        (&json!("not_applied"), &json!(true))
    );
    assert_eq!(refused.header("retry-after"), "1");
    let follow = |consistency| {
        app.service.follow(mesto_service::Viewer::Anonymous, "nevsky", None, consistency)
    };
    let local = Consistency::Local { max_staleness_ms: None };
    assert!(follow(Consistency::Linearizable).await.is_err());
    assert!(follow(local).await.is_ok());
    app.send(get("/api/v1/spaces")).await.is_problem(503, "no_leader");
    app.send(get("/readyz")).await.is_problem(503, "no_leader");
    assert_eq!(app.send(get("/livez")).await.status, StatusCode::OK);
    let local = app.send(get("/api/v1/bookings?consistency=local").token(&token)).await;
    assert_eq!(local.status, StatusCode::OK, "{local:?}");
    let bounded = app.send(get("/api/v1/spaces?consistency=local&max_staleness_ms=1000")).await;
    bounded.is_problem(503, "too_stale");
    assert_eq!(app.replica.digest(), state);
    app.fail(None);
    assert_eq!(app.send(get("/readyz")).await.status, StatusCode::OK);
    let fresh = app.send(get("/api/v1/spaces?consistency=local&max_staleness_ms=1000")).await;
    assert_eq!(fresh.status, StatusCode::OK);
}

#[tokio::test]
async fn a_write_names_the_parameter_that_it_does_not_take() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let state = app.state();
    let cancelled = post("/api/v1/bookings/bkg_1/cancel?consistency=local").token(&token);
    let refused = app.send(cancelled).await;
    refused.is_problem(400, "invalid_query");
    assert_eq!(refused.body["parameter"], "consistency");
    assert_eq!(app.state(), state);
}

#[tokio::test]
async fn a_wanted_index_is_waited_for_and_not_for_ever() {
    let app = Fixture::with(Limits { min_index_wait_ms: 50, ..Limits::default() });
    app.create_space().await;
    let index = app.send(get("/api/v1/spaces")).await.index();
    let reached =
        app.send(get("/api/v1/spaces").header("mesto-min-index", &index.to_string())).await;
    assert_eq!(reached.status, StatusCode::OK);
    let not_yet =
        app.send(get("/api/v1/spaces").header("mesto-min-index", &(index + 1).to_string())).await;
    not_yet.is_problem(503, "index_not_reached");
    assert!(!not_yet.header("retry-after").is_empty());
}

#[tokio::test(start_paused = true)]
async fn waiting_for_an_index_takes_no_permit_and_has_its_own_limit() {
    let app = Fixture::with(Limits { requests_in_flight: 1, ..Limits::default() });
    app.create_space().await;
    let index = app.send(get("/api/v1/spaces")).await.index();
    let wait = |ahead: u64| {
        let wanted = index.saturating_add(ahead).to_string();
        app.send(get("/api/v1/spaces").header("mesto-min-index", &wanted))
    };
    // Longer than the test may take, were it waited for.
    let absurd = tokio::time::timeout(Duration::from_secs(1), wait(u64::MAX)).await;
    absurd.expect("nobody waits for that").is_problem(503, "index_not_reached");

    let mut waiting = join_all((0..MAX_INDEX_WAITS).map(|_| wait(1)));
    let early = tokio::time::timeout(Duration::from_millis(100), &mut waiting).await;
    assert!(early.is_err(), "they wait");
    let one_more = tokio::time::timeout(Duration::from_secs(1), wait(1)).await;
    let one_more = one_more.expect("it is told at once");
    one_more.is_problem(503, "overloaded");
    assert!(!one_more.header("retry-after").is_empty());
    assert_eq!(
        app.send(get("/api/v1/spaces")).await.status,
        StatusCode::OK,
        "the only turn is free"
    );
    app.register("anna@example.com").await;
    for reached in waiting.await {
        assert_eq!(reached.status, StatusCode::OK, "{reached:?}");
    }
    assert_eq!(wait(1).await.status, StatusCode::OK);
}

#[tokio::test]
async fn events_are_followed_live_and_resumed_without_a_gap() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let stream = app
        .service
        .follow(mesto_service::Viewer::Anonymous, "nevsky", None, Consistency::Linearizable)
        .await
        .expect("the space is there")
        .items();
    pin_mut!(stream);
    let Some(StreamItem::Ready { index: start }) = stream.next().await else {
        panic!("a stream begins with ready")
    };
    let mut booked = Vec::new();
    for hour in 9..12 {
        let response = app
            .book(&token, &desks[0], &format!("{hour:02}:00"), &format!("{:02}:00", hour + 1))
            .await;
        booked.push(response.index());
    }
    for index in &booked {
        let Some(StreamItem::Change(change)) = stream.next().await else { panic!("a change") };
        assert_eq!(change.index, *index);
    }
    // Someone who was cut off after the first goes on with the second.
    let resumed = app
        .service
        .follow(
            mesto_service::Viewer::Anonymous,
            "nevsky",
            Some(booked[0]),
            Consistency::Linearizable,
        )
        .await
        .expect("the space is there")
        .items();
    let items: Vec<StreamItem> = resumed.take(3).collect().await;
    assert_eq!(items[0], StreamItem::Ready { index: booked[0] });
    let indexes = items[1..].iter().map(|item| match item {
        StreamItem::Change(change) => change.index,
        _ => 0,
    });
    assert_eq!(indexes.collect::<Vec<_>>(), booked[1..]);
    assert!(start < booked[0]);
    // An index that nobody has reached yet cannot have been seen here.
    let future = app
        .service
        .follow(
            mesto_service::Viewer::Anonymous,
            "nevsky",
            Some(1_000_000),
            Consistency::Linearizable,
        )
        .await
        .expect("the space is there")
        .items();
    pin_mut!(future);
    assert_matches!(future.next().await, Some(StreamItem::Reset { .. }));
    assert_eq!(app.service.events().feeders(), 1, "one feeder, however many look");
}

/// A client that replays a long history must not delay responses to others.
#[tokio::test]
async fn a_stream_that_reads_the_past_gives_way_to_others() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let before = app.send(get("/api/v1/spaces")).await.index();
    // Nothing of this is the space's, and all of it is in the way.
    for number in 0..=EVENT_PAGE_ITEMS {
        let name = json!({"display_name": format!("Anna {number}")});
        let renamed = app.send(patch("/api/v1/me").token(&token).json(&name));
        assert_eq!(renamed.await.status, StatusCode::OK);
    }
    let booked = app.book(&token, &desks[0], "10:00", "11:00").await;
    let follow = app.service.follow(
        mesto_service::Viewer::Anonymous,
        "nevsky",
        Some(before),
        Consistency::Linearizable,
    );
    let mut stream = follow.await.expect("the space is there");
    assert_eq!(stream.next().await, Some(StreamItem::Ready { index: before }));
    let first_page = stream.next().now_or_never();
    assert_eq!(first_page, None, "it went on without a pause");
    let Some(StreamItem::Change(change)) = stream.next().await else { panic!("a change") };
    assert_eq!(change.index, booked.index());
}

#[tokio::test]
async fn the_stream_over_http_has_ids_and_types() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let before = app.send(get("/api/v1/spaces")).await.index();
    let booked = app.book(&token, &desks[0], "10:00", "11:00").await;
    app.service.events().stop();
    // The stream has ended before it began; what is stored is not read, but the first event is
    // there.
    let uri = "/api/v1/spaces/nevsky/events";
    let response = app.send(get(uri).header("last-event-id", &before.to_string())).await;
    assert_eq!(
        (response.status, response.header("content-type")),
        (StatusCode::OK, "text/event-stream")
    );
    assert!(
        response.text.contains("event: ready\n")
            && response.text.contains(&format!("id: {before}\n")),
        "{response:?}"
    );
    assert!(booked.index() > before);
}

#[tokio::test]
async fn streams_are_bounded() {
    let app = Fixture::with(Limits { event_streams: 1, ..Limits::default() });
    app.create_space().await;
    let _held = app
        .service
        .follow(mesto_service::Viewer::Anonymous, "nevsky", None, Consistency::Linearizable)
        .await
        .expect("the first");
    app.send(get("/api/v1/spaces/nevsky/events")).await.is_problem(503, "overloaded");
}

#[tokio::test]
async fn the_cluster_is_shown_to_operators_and_admins_only() {
    let app = Fixture::new();
    let view = app.send(get("/api/v1/cluster").token(OPERATOR)).await;
    assert_eq!(view.status, StatusCode::OK);
    assert_eq!(view.body["leader"], 1);
    assert!(
        view.body["nodes"][0]["digest"].is_string()
            && view.body["nodes"][0]["up"].as_bool() == Some(true)
    );
    let admin = app.admin("admin@example.com").await;
    assert_eq!(app.send(get("/api/v1/cluster").token(&admin)).await.status, StatusCode::OK);
    let member = app.member("anna@example.com").await;
    app.send(get("/api/v1/cluster").token(&member)).await.is_problem(403, "forbidden");
    app.send(post("/api/v1/cluster/snapshot").token(OPERATOR))
        .await
        .is_problem(409, "cluster_refused");
}

#[tokio::test]
async fn every_response_has_an_id_an_index_and_safe_headers() {
    let app = Fixture::with_space().await;
    for uri in [
        "/api/v1/spaces",
        "/livez",
        "/metrics",
        "/api/v1/openapi.json",
        "/api/docs/problems",
        "/nowhere",
    ] {
        let response = app.send(get(uri).header("x-request-id", "trace-42")).await;
        assert_eq!(response.header("x-request-id"), "trace-42", "{uri}");
        response.index();
        assert_eq!(response.header("x-content-type-options"), "nosniff", "{uri}");
        assert!(!response.header("cache-control").is_empty(), "{uri}");
        assert_eq!(response.header("access-control-allow-origin"), "", "{uri}");
    }
    let made = app.send(get("/livez").header("x-request-id", &"x".repeat(129))).await;
    assert!(made.header("x-request-id").starts_with("req_"));
}

#[tokio::test]
async fn metrics_count_requests_by_route_and_never_by_path() {
    let app = Fixture::with_space().await;
    app.send(get("/api/v1/spaces/nevsky")).await;
    app.send(get("/nowhere/usr_secret")).await;
    let metrics = app.send(get("/metrics")).await;
    assert!(metrics.header("content-type").starts_with("application/openmetrics-text"));
    assert!(
        metrics.text.contains("route=\"/api/v1/spaces/{space}\",status=\"200\""),
        "{}",
        metrics.text
    );
    assert!(metrics.text.contains("mesto_state{kind=\"desks\"} 5"), "{}", metrics.text);
    assert!(!metrics.text.contains("usr_secret"));
}

#[tokio::test]
async fn more_requests_than_the_node_takes_are_refused_at_once() {
    let app = Fixture::with(Limits { requests_in_flight: 0, ..Limits::default() });
    let response = app.send(get("/api/v1/spaces")).await;
    response.is_problem(503, "overloaded");
    assert_eq!(response.header("retry-after"), "1");
    for probe in ["/livez", "/readyz", "/metrics"] {
        for uri in [probe.to_owned(), format!("/api/v1{probe}")] {
            let response = app.send(get(&uri)).await;
            assert_eq!(response.status, StatusCode::OK, "{uri} is let through");
        }
    }
}

#[tokio::test]
async fn the_documents_explain_everything_and_load_nothing_from_elsewhere() {
    let app = Fixture::new();
    let response = app.send(get("/api/v1/openapi.json")).await;
    let document = response.body;
    let bytes = response.text.len();
    let paths = document["paths"].as_object().expect("paths").len();
    assert!(
        bytes < 4_000 * paths,
        "{bytes} bytes for {paths} paths: what operations have in common belongs among the components"
    );
    assert!(document["openapi"].as_str().is_some_and(|version| version.starts_with("3.1")));
    let mut operations = BTreeSet::new();
    for (path, item) in document["paths"].as_object().expect("paths") {
        for (method, operation) in item.as_object().expect("operations") {
            let name = format!("{} {path}", method.to_uppercase());
            assert!(operation["summary"].is_string(), "{name} has no summary");
            let statuses = operation["responses"].as_object().expect("responses");
            assert!(
                statuses.keys().any(|status| status.starts_with('2')),
                "{name} never goes well"
            );
            for (status, documented) in statuses {
                // Responses shared by many operations are defined among the components.
                let pointer = documented["$ref"].as_str().and_then(|at| at.strip_prefix('#'));
                let shared = pointer.map(|at| document.pointer(at).expect("it is there"));
                let documented = shared.unwrap_or(documented);
                if status.starts_with(['4', '5']) {
                    let schema =
                        &documented["content"]["application/problem+json"]["schema"]["$ref"];
                    assert_eq!(schema, "#/components/schemas/ProblemBody", "{name} {status}");
                }
            }
            assert!(statuses.contains_key("503"), "{name}");
            operations.insert(name);
        }
    }
    for wanted in [
        "POST /api/v1/users",
        "POST /api/v1/sessions",
        "POST /api/v1/sessions/refresh",
        "DELETE /api/v1/sessions/current",
        "DELETE /api/v1/sessions",
        "GET /api/v1/me",
        "PATCH /api/v1/me",
        "POST /api/v1/me/password",
        "GET /api/v1/me/export",
        "DELETE /api/v1/me",
        "GET /api/v1/spaces",
        "GET /api/v1/spaces/{space}",
        "GET /api/v1/spaces/{space}/availability",
        "GET /api/v1/spaces/{space}/events",
        "POST /api/v1/bookings",
        "GET /api/v1/bookings",
        "GET /api/v1/bookings/{id}",
        "PATCH /api/v1/bookings/{id}",
        "POST /api/v1/bookings/{id}/cancel",
        "POST /api/v1/bookings/{id}/end",
        "GET /api/v1/cluster",
        "GET /livez",
        "GET /readyz",
        "GET /metrics",
        "POST /api/v1/admin/spaces",
        "PUT /api/v1/admin/users/{user}/role",
        "POST /api/v1/admin/bookings/import",
    ] {
        assert!(operations.contains(wanted), "{wanted} is not in the document");
    }
    let problems = app.send(get("/api/docs/problems")).await;
    for code in mesto_api::problem::Code::ALL {
        assert!(problems.text.contains(&format!("id=\"{}\"", code.as_str())), "{}", code.as_str());
    }
    let browser = app.send(get("/api/docs/")).await;
    assert_eq!(browser.status, StatusCode::OK, "{browser:?}");
    assert!(browser.header("content-security-policy").starts_with("default-src 'self'"));
    assert!(
        !browser.text.contains("http://") && !browser.text.contains("https://"),
        "{}",
        browser.text
    );
}

/// A part of the document, or what it refers to.
pub(super) fn resolve<'a>(document: &'a Value, part: &'a Value) -> &'a Value {
    let pointer = part["$ref"].as_str().and_then(|at| at.strip_prefix('#'));
    pointer.map_or(part, |at| document.pointer(at).expect("it is there"))
}

#[test]
fn the_document_promises_each_call_its_own_problems() {
    let document: Value =
        serde_json::from_str(mesto_api::openapi_document()).expect("the document is JSON");
    let names = |method: &str, path: &str, code: &str| {
        let statuses = &document["paths"][path][method]["responses"];
        let mut statuses = statuses.as_object().expect("responses").values();
        statuses.any(|documented| {
            let description = &resolve(&document, documented)["description"];
            let description = description.as_str().expect("a description");
            description.contains(&format!("`{code}`"))
        })
    };
    for (method, path, code, is_named) in [
        ("post", "/api/v1/bookings", "off_grid", true),
        ("patch", "/api/v1/bookings/{id}", "off_grid", true),
        ("get", "/api/v1/bookings", "off_grid", false),
        ("get", "/api/v1/bookings/{id}", "email_unverified", false),
        ("post", "/api/v1/bookings", "email_unverified", true),
        ("post", "/api/v1/bookings/group", "email_unverified", true),
        ("post", "/api/v1/bookings/series", "email_unverified", true),
        ("post", "/api/v1/waitlist", "email_unverified", true),
        ("post", "/api/v1/waitlist", "off_grid", true),
        ("get", "/api/v1/bookings", "invalid_cursor", true),
        ("get", "/api/v1/bookings/{id}", "invalid_cursor", false),
        ("get", "/api/v1/bookings", "insufficient_scope", true),
        ("get", "/api/v1/spaces", "insufficient_scope", false),
        ("get", "/api/v1/spaces", "unauthenticated", true),
        ("post", "/api/v1/users", "insufficient_scope", false),
        ("post", "/api/v1/users", "unauthenticated", false),
        ("get", "/api/v1/admin/users", "forbidden", true),
        ("get", "/api/v1/me", "forbidden", false),
    ] {
        assert_eq!(names(method, path, code), is_named, "{method} {path} {code}");
    }
    let schemas = document["components"]["schemas"].as_object();
    for (name, schema) in schemas.expect("schemas") {
        let parts = schema["allOf"].as_array().into_iter().flatten();
        let parts = parts.chain([schema]);
        let fields = parts.flat_map(|part| part["properties"].as_object().into_iter().flatten());
        for (field, property) in fields.filter(|(field, _)| field.ends_with("_at")) {
            assert_eq!(property["format"], "date-time", "{name}.{field}");
        }
    }
}

#[tokio::test]
async fn the_document_names_the_headers_that_are_sent() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let document: Value =
        serde_json::from_str(mesto_api::openapi_document()).expect("the document is JSON");
    let compare = |method: &str, path: &str, response: &Response| {
        assert!(response.status.is_success(), "{method} {path}: {response:?}");
        let statuses = &document["paths"][path][method]["responses"];
        let documented = resolve(&document, &statuses[response.status.as_str()]);
        for header in ["ETag", "Location"] {
            let is_named = documented["headers"].get(header).is_some();
            let is_sent = !response.header(header).is_empty();
            assert_eq!(is_named, is_sent, "{header} of {method} {path}");
        }
    };
    for path in ["/api/v1/me", "/api/v1/bookings", "/api/v1/spaces", "/api/v1/openapi.json"] {
        let response = app.send(get(path).token(&token)).await;
        compare("get", path, &response);
    }
    let free = "/api/v1/spaces/nevsky/availability?date=2026-03-03";
    let free = app.send(get(free)).await;
    compare("get", "/api/v1/spaces/{space}/availability", &free);
    let space = app.send(get("/api/v1/spaces/nevsky")).await;
    compare("get", "/api/v1/spaces/{space}", &space);
    let account = json!({"email": "boris@example.com", "password": PASSWORD});
    let booking = json!({"desk": desks[0], "starts_at": at("10:00")});
    let group = json!({"seats": [{"desk": desks[1]}], "starts_at": at("12:00")});
    for (path, body) in [
        ("/api/v1/users", &account),
        ("/api/v1/sessions", &account),
        ("/api/v1/bookings", &booking),
        ("/api/v1/bookings/group", &group),
        ("/api/v1/me/calendar-token", &json!({})),
    ] {
        let response = app.send(post(path).token(&token).json(body)).await;
        compare("post", path, &response);
    }
    let change = patch("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let changed = app.send(change.json(&json!({"name": "Nevsky 28"}))).await;
    compare("patch", "/api/v1/admin/spaces/{slug}", &changed);
}

#[tokio::test]
async fn every_documented_operation_is_served() {
    let app = Fixture::with_space().await;
    let document = app.send(get("/api/v1/openapi.json")).await.body;
    for (path, item) in document["paths"].as_object().expect("paths") {
        for method in item.as_object().expect("operations").keys() {
            let uri = path
                .replace("{space}", "nevsky")
                .replace("{id}", "1")
                .replace("{desk}", "1")
                .replace("{slug}", "nevsky")
                .replace("{user}", "x");
            if uri.ends_with("/events") {
                continue;
            }
            let call = other(&method.to_uppercase(), &uri).token(OPERATOR);
            let response = app.send(call).await;
            let unrouted = response.status == StatusCode::METHOD_NOT_ALLOWED
                || response.body["detail"] == "there is nothing at this path";
            assert!(!unrouted, "{method} {path}: {response:?}");
        }
    }
}

#[test]
fn the_guide_names_every_problem_with_its_status() {
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/api/errors.md");
    let guide = std::fs::read_to_string(path).expect("the guide is there");
    for code in mesto_api::problem::Code::ALL {
        let retryable = if code.retryable() { "yes" } else { "no" };
        let row = format!(
            "| `{}` | {} | {retryable} | {} |",
            code.as_str(),
            code.status().as_u16(),
            code.title()
        );
        assert!(guide.contains(&row), "docs/api/errors.md lacks {row}");
    }
}
