//! To strangers, every route and page of a private space answers as if it did not exist.
//!
//! The API routes come from the table and the pages from their source, so a new route is covered
//! without being listed. A path parameter that is not known here fails the test.

use std::{collections::BTreeSet, fs, path::Path, time::Duration};

use axum::http::StatusCode;
use serde_json::json;

use super::TABLE;
use crate::{
    api::branding::png,
    api::fixture::{
        Call, Fixture, OPERATOR, Response, TOMORROW, at, get, nevsky, other, patch, put,
    },
    pages::browser::{Browser, Form, HOST},
};
use mesto_service::use_cases::mail::{EMAIL_VERIFICATION_PATH, PASSWORD_RESET_PATH};

/// A word in every name of the private space.
const SECRET: &str = "Zyzzyva";

/// The resources that a request can name.
struct Names {
    space: String,
    hall: String,
    desk: String,
    booking: String,
}

#[tokio::test]
async fn no_route_tells_a_private_space_from_none() {
    assert_eq!(telling_routes("members").await, BTreeSet::new());
}

/// The same walk finds the routes that do show a public space.
#[tokio::test]
async fn the_walk_notices_a_public_space() {
    let telling = telling_routes("public").await;
    for route in [
        "GET /",
        "GET /find",
        "GET /api/v1/spaces",
        "GET /api/v1/spaces/{space}",
        "GET /api/v1/spaces/{space}/availability",
        "GET /api/v1/spaces/{space}/events",
        "GET /spaces/{space}",
        "GET /spaces/{space}/day.json",
        "GET /spaces/{space}/events",
        "GET /spaces/{space}/halls/{hall}/image",
        "GET /api/v1/spaces/{space}/halls/{hall}/image",
    ] {
        assert!(telling.contains(route), "{route} is not in {telling:?}");
    }
}

/// The routes by which a stranger learns of a space with this visibility.
async fn telling_routes(visibility: &str) -> BTreeSet<String> {
    let app = Fixture::new();
    let (by_slug, by_id, member) = secret_space(&app).await;
    let day = format!("/api/v1/spaces/hidden/availability?date={TOMORROW}");
    let tag = app.send(get(&day)).await.header("etag").to_owned();
    let hide = patch("/api/v1/admin/spaces/hidden").token(OPERATOR);
    let hidden = app.send(hide.json(&json!({"visibility": visibility}))).await;
    assert_eq!(hidden.body["visibility"], visibility, "{hidden:?}");
    let mut browser = Browser::new(&app);
    let form = browser.open("/sign-in").await.form("/sign-in");

    let api = TABLE.iter().map(|(method, path, _)| (*method, (*path).to_owned()));
    let pages = page_routes().into_iter().flat_map(|path| [("GET", path.clone()), ("POST", path)]);
    let mut telling = BTreeSet::new();
    for (method, route) in api.chain(pages) {
        for (names, space) in [(&by_slug, "absent"), (&by_id, "spc_00000000zz000")] {
            // A member's request fills the caches first.
            let warm = format!("/api/v1/spaces/{}/availability?date={TOMORROW}", names.space);
            assert_eq!(app.send(get(&warm).token(&member)).await.status, StatusCode::OK);
            let absent = Names {
                space: space.to_owned(),
                hall: "hal_00000000zz000".to_owned(),
                desk: "dsk_00000000zz000".to_owned(),
                booking: "bkg_00000000zz000".to_owned(),
            };
            for query in queries(&route) {
                let mut seen = Vec::new();
                for names in [names, &absent] {
                    let call = request(&browser, &form, (method, &route, query), names);
                    let response = send(&app, call.header("if-none-match", &tag)).await;
                    seen.push(comparable(response.as_ref(), names));
                }
                if seen[0] != seen[1] || seen[0].contains(SECRET) {
                    telling.insert(format!("{method} {route}"));
                }
            }
        }
    }
    telling
}

/// Makes a public space with a booking. Returns its names by slug and by id, and a member's token.
async fn secret_space(app: &Fixture) -> (Names, Names, String) {
    let mut document = nevsky();
    document["slug"] = "hidden".into();
    document["name"] = SECRET.into();
    document["halls"][0]["name"] = SECRET.into();
    document["halls"][0]["desks"][0]["label"] = SECRET.into();
    let made = put("/api/v1/admin/spaces/hidden").token(OPERATOR).json(&document);
    let made = app.send(made).await.body;
    let image = put(&format!("/api/v1/admin/spaces/hidden/halls/{SECRET}/image"));
    app.send(image.token(OPERATOR).bare_body(&png(1, 4))).await;
    let text = |value: &serde_json::Value| value.as_str().expect("an id").to_owned();
    let desk = text(&made["halls"][0]["desks"][0]["id"]);
    let member = app.member("anna@example.com").await;
    let booking = app.book(&member, &desk, "12:00", "13:00").await.body;
    let names = |space: String| Names {
        space,
        hall: text(&made["halls"][0]["id"]),
        desk: desk.clone(),
        booking: text(&booking["id"]),
    };
    (names("hidden".to_owned()), names(text(&made["id"])), member)
}

/// The paths of all routes in the pages' source.
fn page_routes() -> BTreeSet<String> {
    let mut routes = BTreeSet::new();
    let mut paths = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("src/pages")];
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            let entries = fs::read_dir(&path).expect("a folder is read");
            paths.extend(entries.map(|entry| entry.expect("an entry is read").path()));
        } else if path.extension().is_some_and(|kind| kind == "rs")
            && !path.ends_with("assets.rs")
            && !path.ends_with("route_table.rs")
        {
            let source = fs::read_to_string(&path).expect("a file is read");
            let mut methods = vec![".route("];
            if source.contains("RouteTable") {
                methods.extend([".get(", ".post(", ".put("]);
            }
            for call in methods.iter().flat_map(|it| source.split(it).skip(1)) {
                let first = call.split(',').next().unwrap_or_default().trim();
                routes.insert(
                    match first {
                        "PASSWORD_RESET_PATH" => PASSWORD_RESET_PATH,
                        "EMAIL_VERIFICATION_PATH" => EMAIL_VERIFICATION_PATH,
                        "home::UNDO_PATH" => "/undo-days",
                        _ if first.starts_with("\"/") => first.trim_matches('"'),
                        _ => panic!("teach this test the path {first} in {}", path.display()),
                    }
                    .to_owned(),
                );
            }
        }
    }
    assert!(routes.len() > 70, "{routes:?}");
    routes
}

/// The API refuses parameters that a route does not take, so each route gets several queries.
fn queries(route: &str) -> &'static [&'static str] {
    if route.contains("{space}") {
        &["", "?date={date}", "?date={date}&desk={desk}&hall={hall}&starts_at={from}&ends_at={to}"]
    } else {
        &["", "?space={space}&desk={desk}"]
    }
}

fn request(
    browser: &Browser<'_>,
    form: &Form,
    (method, route, query): (&str, &str, &str),
    names: &Names,
) -> Call {
    let id = if route.contains("/desks/") { &names.desk } else { &names.booking };
    let mut uri = format!("{route}{query}");
    for (parameter, value) in [
        ("{space}", &*names.space),
        ("{slug}", &names.space),
        ("{hall}", &names.hall),
        ("{desk}", &names.desk),
        ("{id}", id),
        ("{date}", TOMORROW),
        ("{from}", "2026-03-03T09:00:00Z"),
        ("{to}", "2026-03-03T10:00:00Z"),
        // These name nothing of a space.
        ("{user}", "x"),
        ("{message}", "x"),
        ("{block}", "x"),
        ("{plan}", "x"),
        ("{team}", "x"),
        ("{pass}", "x"),
        ("{sale}", "x"),
        ("{payer}", "x"),
        ("{code}", "x"),
        ("{kind}", "room"),
        ("{list}", "members"),
        ("{zone}", "x"),
        ("{action}", "x"),
        ("{page}", "places"),
        ("{number}", "1"),
        ("{month}", "2026-03"),
    ] {
        uri = uri.replace(parameter, value);
    }
    assert!(!uri.contains('{'), "teach this test the parameter of {route}");
    let call = other(method, &uri);
    match (route.starts_with("/api/"), method) {
        (true, "GET" | "DELETE") => call,
        (true, _) => {
            call.json(&json!({"space": names.space, "desk": names.desk, "starts_at": at("14:00")}))
        }
        (false, "POST") => {
            let form = form.clone().fill("space", &names.space).fill("desk", &names.desk);
            browser
                .with_headers(call)
                .header("origin", &format!("http://{HOST}"))
                .header("content-type", "application/x-www-form-urlencoded")
                .bare_body(form.body().as_bytes())
        }
        (false, _) => browser.with_headers(call),
    }
}

/// The response; `None` for a stream, which does not end.
async fn send(app: &Fixture, call: Call) -> Option<Response> {
    let mut sending = std::pin::pin!(app.send(call));
    loop {
        match tokio::time::timeout(Duration::from_millis(20), &mut sending).await {
            Ok(response) => return Some(response),
            Err(_) if app.service.events().feeders() > 0 => return None,
            Err(_) => {}
        }
    }
}

/// Returns the status, headers and body, without the names from the request and the values that
/// differ between any two responses.
fn comparable(response: Option<&Response>, names: &Names) -> String {
    let Some(response) = response else {
        return "a stream".to_owned();
    };
    let headers = response
        .headers
        .iter()
        .filter(|(name, _)| !["mesto-index", "content-length"].contains(&name.as_str()));
    // Metrics count the requests.
    let is_metrics =
        response.header("content-type").contains("openmetrics") && !response.text.contains(SECRET);
    let body = if is_metrics { "" } else { &response.text };
    let mut text = format!("{} {:?} {body}", response.status, Vec::from_iter(headers));
    text = text.replace(response.header("x-request-id"), "");
    for field in ["name=\"form\" value=\"", "name=\"key\" value=\""] {
        let mut parts = text.split(field);
        let first = parts.next().unwrap_or_default().to_owned();
        text =
            parts.fold(first, |all, part| all + part.split_once('"').map_or("", |(_, rest)| rest));
    }
    for name in [&names.hall, &names.desk, &names.booking] {
        text = text.replace(name, "*");
    }
    for before in ["/", "%2F", "=", "%3D"] {
        text = text.replace(&format!("{before}{}", names.space), "*");
    }
    text
}
