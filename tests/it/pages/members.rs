//! Tests of members' pages without scripts, and of CSRF, cookies and the content security policy.

use std::io::Read;

use axum::{
    body::{Body, to_bytes},
    http::{HeaderMap, Request, StatusCode},
};
use mesto_service::shared::Fault;
use tower::ServiceExt;

use super::{
    admin::admin,
    browser::{Browser, HOST},
};
use crate::api::fixture::{Fixture, PASSWORD, TOMORROW, get, post};

async fn plan(browser: &mut Browser<'_>) -> crate::api::fixture::Response {
    let page = browser.open(&format!("/spaces/nevsky?date={TOMORROW}&from=10:00&to=12:00")).await;
    assert_eq!(page.status, StatusCode::OK, "{}", page.text);
    page
}

#[tokio::test]
async fn a_desk_is_booked_cancelled_and_had_back_without_scripts() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let plan = plan(&mut browser).await;
    let link = plan.links("/spaces/nevsky/book").remove(0);
    let confirm = browser.open(&link).await;
    let form = confirm.form("/bookings");
    let booked = browser.submit(&form).await;
    let shown = browser.follow(&booked).await;
    assert!(shown.text.contains("Booking confirmed"), "{}", shown.text);
    assert!(shown.text.contains("10:00–\u{2060}12:00"), "{}", shown.text);
    let list = browser.open("/bookings").await;
    let id = booked.header("location").split('?').next().expect("a path").to_owned();
    assert!(list.text.contains(&id), "{}", list.text);
    let cancelled = browser.submit(&shown.form(&format!("{id}/cancel"))).await;
    let gone = browser.follow(&cancelled).await;
    assert!(gone.text.contains("Booking cancelled"), "{}", gone.text);
    let returned = browser.open(&format!("{id}?done=booked")).await;
    assert!(!returned.text.contains("Booking confirmed"), "it was");
    let back = browser.submit(&gone.form(&format!("{id}/undo"))).await;
    let shown = browser.follow(&back).await;
    assert!(shown.text.contains("Booking restored"), "{}", shown.text);
    assert_eq!(
        back.header("location").split('?').next(),
        Some(id.as_str()),
        "it is the same booking"
    );
}

#[tokio::test]
async fn a_booking_is_moved_and_its_old_place_counts_as_free_meanwhile() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let link = plan(&mut browser).await.links("/spaces/nevsky/book").remove(0);
    let form = browser.open(&link).await.form("/bookings");
    let booked = browser.submit(&form).await;
    let id = booked.header("location").split('?').next().expect("a path").to_owned();
    let way = browser.open(&format!("{id}/move")).await;
    let plan = browser.follow(&way).await;
    assert!(plan.text.contains("You're changing your booking"), "{}", plan.text);
    let links = plan.links("/spaces/nevsky/book");
    assert_eq!(links.len(), 4, "four desks are free, its own among them");
    let confirm = browser.open(links.last().expect("a link")).await;
    let moved = browser.submit(&confirm.form(&format!("{id}/move"))).await;
    let shown = browser.follow(&moved).await;
    assert!(shown.text.contains("Booking changed"), "{}", shown.text);
    assert!(shown.text.contains("A-4"), "{}", shown.text);
}

#[tokio::test]
async fn a_form_that_is_sent_twice_books_once() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let link = plan(&mut browser).await.links("/spaces/nevsky/book").remove(0);
    let form = browser.open(&link).await.form("/bookings");
    let first = browser.submit(&form).await;
    let second = browser.submit(&form).await;
    assert_eq!(first.header("location"), second.header("location"));
    let list = browser.open("/bookings").await;
    assert_eq!(
        list.text.matches("class=\"booking ").count()
            + list.text.matches("class=\"booking\"").count(),
        1
    );
}

#[tokio::test]
async fn loser_of_a_race_is_offered_the_nearest_desk() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let mut boris = Browser::signed_in(&app, "boris@example.com").await;
    boris.language = "ru";
    let link = plan(&mut anna).await.links("/spaces/nevsky/book").remove(0);
    let hers = anna.open(&link).await.form("/bookings");
    let his = boris.open(&link).await.form("/bookings");
    anna.submit(&hers).await;
    let conflict = boris.submit(&his).await;
    assert_eq!(conflict.status, StatusCode::CONFLICT);
    assert!(conflict.text.contains("Этот стол уже занят"), "{}", conflict.text);
    let others = conflict.alternatives();
    assert_eq!(others.len(), 4, "four of the space's five desks are left");

    let chosen = boris.submit(&conflict.form("/bookings").fill("apply", others[0])).await;
    let taken = boris.submit(&chosen.form("/bookings")).await;
    let shown = boris.follow(&taken).await;
    assert!(shown.text.contains("Бронь подтверждена"), "{}", shown.text);
}

#[tokio::test]
async fn holder_of_the_desk_is_not_told_that_someone_was_quicker() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let link = plan(&mut browser).await.links("/spaces/nevsky/book").remove(0);
    let form = browser.open(&link).await.form("/bookings");
    browser.submit(&form).await;
    let again = browser.submit(&form.fill("key", "another")).await;
    assert_eq!(again.status, StatusCode::CONFLICT);
    assert!(again.text.contains("You've already booked this desk"), "{}", again.text);
    assert!(!again.text.contains("no longer available"), "{}", again.text);
    assert!(again.alternatives().is_empty(), "no other can be had");
    assert!(!again.text.contains("id=\"sheet-wait\""), "no need to wait");
    assert_eq!(again.links("/bookings/bkg_").len(), 1, "{}", again.text);
}

#[tokio::test]
async fn an_address_of_the_former_timeline_opens_the_sheet_for_its_slots() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let desks = app.desks().await;
    let cell = |desk: &str, hour: u32| format!("c={desk}.{TOMORROW}T{:02}:00:00Z", hour - 3);
    let book = |cells: &[String]| format!("/spaces/nevsky/book?{}", cells.join("&"));
    let good = [cell(&desks[0], 10), cell(&desks[0], 11), cell(&desks[0], 12)];
    let confirm = browser.open(&book(&good)).await;
    assert!(confirm.text.contains("10:00–\u{2060}13:00"), "{}", confirm.text);
}

#[tokio::test]
async fn csrf_a_form_of_another_site_is_refused_and_changes_nothing() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let link = plan(&mut browser).await.links("/spaces/nevsky/book").remove(0);
    let form = browser.open(&link).await.form("/bookings");
    let other = Browser::signed_in(&app, "eve@example.com").await;
    let mut other = other;
    let foreign = other.open(&link).await.form("/bookings");
    let before = app.state();
    let sent = |headers: &[(&str, &str)], body: &str| {
        let call = post("/bookings").header("content-type", "application/x-www-form-urlencoded");
        let call = headers.iter().fold(call, |call, (name, value)| call.header(name, value));
        call.bare_body(body.as_bytes())
    };
    let origin = format!("http://{HOST}");
    let without = form.clone().fill("form", "").body();
    let theirs = form.clone().fill("form", foreign.value("form")).body();
    for (headers, body) in [
        (vec![("origin", "http://evil.example")], form.body()),
        (vec![("origin", "null")], form.body()),
        (vec![("sec-fetch-site", "cross-site")], form.body()),
        (vec![("origin", origin.as_str())], without),
        (vec![("origin", origin.as_str())], theirs),
    ] {
        let response = browser.send(sent(&headers, &body)).await;
        assert_eq!(response.status, StatusCode::FORBIDDEN, "{headers:?}");
        assert!(response.text.contains("This form has expired"), "{}", response.text);
    }
    assert_eq!(app.state(), before);
    assert_eq!(browser.submit(&form).await.status, StatusCode::SEE_OTHER, "ours is taken");
}

#[tokio::test]
async fn the_content_security_policy_forbids_foreign_scripts_and_framing() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    for path in
        ["/", "/spaces/nevsky", "/spaces/nevsky?view=timeline", "/bookings", "/profile", "/nothing"]
    {
        let page = browser.open(path).await;
        let policy = page.header("content-security-policy").to_owned();
        for part in [
            "default-src 'none'",
            "script-src 'self'",
            "style-src 'self'",
            "frame-ancestors 'none'",
            "form-action 'self'",
        ] {
            assert!(policy.contains(part), "{path}: {policy}");
        }
        assert!(!policy.contains("unsafe"), "{path}: {policy}");
        assert_eq!(page.header("x-content-type-options"), "nosniff", "{path}");
        assert_eq!(page.header("referrer-policy"), "same-origin", "{path}");
        assert!(page.header("permissions-policy").contains("camera=()"), "{path}");
        assert_eq!(page.header("cache-control"), "no-store", "{path}");
        assert!(!page.text.contains(" style=\"") && !page.text.contains(" onclick"), "{path}");
        let scripts = page.text.split("<script").skip(1);
        for script in scripts {
            assert!(
                script.contains("src=\"/assets/") && script.contains("></script>"),
                "{path}: {script}"
            );
        }
        let elsewhere = page.text.replace("http://www.w3.org/", "");
        assert!(!elsewhere.contains("src=\"http") && !elsewhere.contains("href=\"http"), "{path}");
    }
}

#[tokio::test]
async fn sessions_are_in_cookies_that_no_script_reads_and_go_on_by_themselves() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let page = Browser::new(&app).open("/sign-in").await;
    for line in page.headers.get_all("set-cookie") {
        let line = line.to_str().expect("text");
        assert!(line.contains("HttpOnly") && line.contains("SameSite=Lax"), "{line}");
    }
    let access = browser.cookies["mesto_access"].clone();
    let refresh = browser.cookies["mesto_refresh"].clone();
    assert!(!browser.open("/").await.text.contains(&access), "a token is in no page");
    // The access token expires; two requests at once renew the session, and neither looks like a
    // thief.
    app.clock.advance_ms(16 * 60 * 1_000);
    let old = browser.cookies.clone();
    assert_eq!(browser.open("/bookings").await.status, StatusCode::OK);
    assert_ne!(browser.cookies["mesto_refresh"], refresh);
    let renewed = browser.cookies["mesto_refresh"].clone();
    browser.cookies = old;
    assert_eq!(browser.open("/profile").await.status, StatusCode::OK);
    assert_eq!(browser.cookies["mesto_refresh"], renewed, "both get the same new token");
    // Signing out ends it, here and in the state.
    let form = browser.open("/profile").await.form("/sign-out");
    let kept = browser.cookies.clone();
    browser.submit(&form).await;
    assert!(!browser.cookies.contains_key("mesto_access"));
    browser.cookies = kept;
    let response = browser.open("/bookings").await;
    assert_eq!(response.header("location"), "/sign-in?next=%2Fbookings");
}

#[tokio::test]
async fn a_cookie_is_for_tls_only_where_the_operator_says_so() {
    let app = Fixture::with_space().await;
    let secure = axum::Router::new().merge(mesto_api::router(
        std::sync::Arc::clone(&app.service),
        None,
        prometheus_client::registry::Registry::default(),
        mesto_api::ServerSettings::default(),
        mesto_pages::Site { secure_cookies: mesto_pages::SecureCookies::Forwarded },
    ));
    let app = Fixture { router: secure, ..app };
    let lines = |response: crate::api::fixture::Response| {
        let lines = response.headers.get_all("set-cookie").iter();
        lines.map(|line| line.to_str().expect("text").to_owned()).collect::<Vec<_>>().join("\n")
    };
    let browser = Browser::new(&app);
    let plain = app.send(browser.with_headers(get("/sign-in"))).await;
    assert!(!lines(plain).contains("Secure"));
    let call = browser.with_headers(get("/sign-in")).header("x-forwarded-proto", "https");
    let said = lines(app.send(call).await);
    assert!(said.contains("__Host-mesto_form=") && said.contains("; Secure"), "{said}");
    // Another host of the domain can put a cookie without the prefix, and none with it: over TLS
    // that opens no session.
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let planted = browser.with_headers(get("/bookings"));
    let planted = planted.header("x-forwarded-proto", "https");
    assert_eq!(app.send(planted).await.status, StatusCode::SEE_OTHER);
    let prefixed = std::mem::take(&mut browser.cookies).into_iter();
    browser.cookies = prefixed.map(|(name, value)| (format!("__Host-{name}"), value)).collect();
    let ours = browser.with_headers(get("/bookings"));
    let ours = ours.header("x-forwarded-proto", "https");
    assert_eq!(app.send(ours).await.status, StatusCode::OK);
}

#[tokio::test]
async fn the_language_is_the_readers_and_a_choice_is_remembered() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::new(&app);
    browser.language = "ru-RU,ru;q=0.9,en;q=0.5";
    let page = browser.open("/sign-in").await;
    assert!(
        page.text.contains("<html lang=\"ru\"") && page.text.contains("Пароль"),
        "{}",
        page.text
    );
    let form = page.form("/preferences").fill("language", "en").fill("theme", "dark");
    let response = browser.submit(&form).await;
    assert_eq!(response.header("location"), "/sign-in");
    let page = browser.follow(&response).await;
    assert!(
        page.text.contains("<html lang=\"en\" data-theme=\"dark\"")
            && page.text.contains("Password")
    );
    let page = browser.open("/spaces/unknown").await;
    assert_eq!(page.status, StatusCode::NOT_FOUND);
    assert!(page.text.contains("Page not found"), "{}", page.text);
}

#[tokio::test]
async fn form_errors_are_shown_at_their_fields() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::new(&app);
    let form = browser.open("/register").await.form("/register");
    let bad =
        form.clone().fill("email", "nonsense").fill("invite", "typed").fill("password", "short");
    let page = browser.submit(&bad).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(
        page.text.contains("Enter a valid email address")
            && page.text.contains("This is too short")
    );
    assert!(
        page.text.contains("aria-describedby=\"about-password\"")
            && page.text.contains("A few unrelated words make a strong password."),
        "what helps stays where it is needed most"
    );
    assert!(
        page.text.contains("value=\"nonsense\"") && !page.text.contains("value=\"short\""),
        "a password is not sent back"
    );
    assert!(
        page.text.contains("<details open>") && page.text.contains("value=\"typed\""),
        "an invitation is, where it is seen"
    );
    let good = page
        .form("/register")
        .fill("invite", "")
        .fill("email", "new@example.com")
        .fill("password", PASSWORD);
    let response = browser.submit(&good.fill("next", "/bookings")).await;
    assert_eq!(response.header("location"), "/bookings");
    assert_eq!(
        browser.open("/bookings").await.status,
        StatusCode::OK,
        "who registers is signed in"
    );
    let mut other = Browser::new(&app);
    let form = other.open("/sign-in?next=//evil.example").await.form("/sign-in");
    let form = form.fill("email", "new@example.com");
    let wrong = other.submit(&form.clone().fill("password", "not the password")).await;
    assert_eq!(wrong.status, StatusCode::UNAUTHORIZED);
    assert!(wrong.text.contains("Incorrect email or password"));
    let right = other.submit(&form.fill("password", PASSWORD).fill("next", "//evil.example")).await;
    assert_eq!(right.header("location"), "/", "nobody is sent to another host");
}

#[tokio::test]
async fn pages_without_a_leader_show_local_state_and_retry() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    app.fail(Some(Fault::NoLeader));
    let page = browser.open("/spaces/nevsky").await;
    assert_eq!(page.status, StatusCode::OK, "{}", page.text);
    assert!(page.text.contains("This page may be slightly out of date"), "{}", page.text);
    assert_eq!(page.header("refresh"), "3");
}

#[tokio::test]
async fn assets_are_cached_by_their_hash_and_revalidated_by_etag() {
    let app = Fixture::new();
    let mut browser = Browser::new(&app);
    let page = browser.open("/").await;
    let style = page.links("/assets/mesto-").remove(0);
    let response = browser.open(&style).await;
    assert_eq!(response.header("cache-control"), "public, max-age=31536000, immutable");
    assert!(response.header("content-type").starts_with("text/css"));
    let tag = response.header("etag").to_owned();
    // Among others, as a cache in between asks.
    let known = format!("\"another\", {tag}");
    let again = app.send(get(&style).header("if-none-match", &known)).await;
    assert_eq!((again.status, again.text.as_str()), (StatusCode::NOT_MODIFIED, ""));
    for (path, kind) in [
        ("/manifest.webmanifest", "application/manifest+json"),
        ("/sw.js", "text/javascript; charset=utf-8"),
        ("/icon.svg", "image/svg+xml"),
    ] {
        assert_eq!(app.send(get(path)).await.header("content-type"), kind, "{path}");
    }
    assert_eq!(browser.open("/assets/mesto-0000000000.css").await.status, StatusCode::NOT_FOUND);
}

/// Fetches a page as a client that accepts gzip. Returns the headers, the compressed length and the
/// text.
async fn get_gzipped(app: &Fixture, path: &str) -> (HeaderMap, usize, String) {
    let request = Request::builder()
        .uri(path)
        .header("accept", "text/html")
        .header("accept-encoding", "gzip, deflate, br");
    let request = request.body(Body::empty()).expect("a request");
    let response = app.router.clone().oneshot(request).await;
    let (head, body) = response.expect("a response").into_parts();
    let bytes = to_bytes(body, 1 << 24).await.expect("the body ends");
    let mut text = String::new();
    flate2::read::GzDecoder::new(&*bytes).read_to_string(&mut text).expect("it is packed");
    (head.headers, bytes.len(), text)
}

#[tokio::test]
async fn pages_and_assets_are_gzipped_for_clients_that_accept_it() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::new(&app);
    let plan = format!("/spaces/nevsky?date={TOMORROW}&from=10:00&to=12:00");
    let page = browser.open(&plan).await;
    assert!(page.headers.get("content-encoding").is_none());
    let style = page.links("/assets/mesto-").remove(0);
    for (path, whole) in [(&style, browser.open(&style).await), (&plan, page)] {
        let (headers, length, text) = get_gzipped(&app, path).await;
        assert_eq!(headers["content-encoding"], "gzip", "{path}");
        let vary = headers["vary"].to_str().expect("text");
        assert!(vary.contains("Accept-Encoding"), "{path}: {vary}");
        assert!(length * 3 < whole.text.len(), "{path}: {length} bytes");
        if path == &style {
            assert_eq!(text, whole.text);
            assert_eq!(headers["etag"], whole.header("etag"));
        } else {
            assert!(text.contains("</html>"));
        }
    }
}

#[tokio::test]
async fn the_csrf_token_differs_in_every_page_and_stays_valid() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let first = browser.open("/profile").await.form("/profile/name");
    let second = browser.open("/profile").await.form("/profile/name");
    assert_ne!(first.value("form"), second.value("form"));
    let named = first.clone().fill("display_name", "Anna");
    let saved = browser.submit(&named).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    // The account has changed since, which must not cost the typed name.
    let late = browser.submit(&second.fill("display_name", "Ann")).await;
    assert_eq!(late.status, StatusCode::SEE_OTHER);
    assert!(browser.open("/profile").await.text.contains(r#"value="Ann""#));
    let broken = first.value("form").replace(&first.value("form")[..4], "AAAA");
    let refused = browser.submit(&first.fill("form", &broken)).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN);
}

#[tokio::test]
async fn unknown_filter_value_is_reported() {
    let app = Fixture::with_space().await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    let plain = format!("/spaces/nevsky?date={TOMORROW}");
    let page = anna.open(&plain).await;
    assert!(!page.text.contains("Unknown filters"), "{}", page.text);
    for (query, said) in [
        ("zone=zon_0000000009000", "Zone “zon_0000000009000”"),
        ("feature=jacuzzi", "Amenities “jacuzzi”"),
        ("from=03:30", "From “03:30”"),
        ("view=cube", "View “cube”"),
    ] {
        let page = anna.open(&format!("{plain}&{query}")).await;
        assert!(page.text.contains("Unknown filters"), "{query}");
        assert!(page.text.contains(said), "{query}: {}", page.text);
        assert!(
            page.text.contains("a class=\"desk free\"") || query.starts_with("view"),
            "{query}: desks are offered all the same"
        );
    }
    let page = anna.open("/spaces/nevsky?date=tomorrow").await;
    assert!(page.text.contains("Date “tomorrow”"), "{}", page.text);
    anna.language = "ru";
    let page = anna.open("/bookings?show=lost").await;
    assert!(page.text.contains("«lost»"), "{}", page.text);
    let mut root = admin(&app).await;
    for path in [
        "/admin/bookings?space=lost",
        "/admin/bookings?status=lost",
        "/admin/users?role=lost",
        "/admin/audit?kind=lost",
        "/admin/audit?booking=lost",
        "/admin/spaces/nevsky/statistics?from=lost",
    ] {
        let page = root.open(path).await;
        assert_eq!(page.status, StatusCode::OK, "{path}");
        assert!(page.text.contains("“lost”"), "{path}: {}", page.text);
    }
}

#[tokio::test]
async fn the_address_of_the_calendar_is_shown_once_and_opens_it() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let form = browser.open("/profile").await.form("/profile/calendar");
    let shown = browser.submit(&form).await;
    let start = format!("value=\"http://{HOST}");
    let address = shown.text.split(&start).nth(1).and_then(|rest| rest.split('"').next());
    let path = address.expect("the address is shown").replace("&amp;", "&");
    let feed = app.send(get(&path)).await;
    assert_eq!(feed.status, StatusCode::OK, "{}", feed.text);
    assert!(feed.text.starts_with("BEGIN:VCALENDAR"), "{}", feed.text);
    let page = browser.open("/profile").await;
    assert!(!page.text.contains(&start), "it is shown this once");
    let closed = browser.submit(&page.form("/profile/calendar/close")).await;
    assert_eq!(closed.header("location"), "/profile?done=calendar");
    assert_eq!(app.send(get(&path)).await.status, StatusCode::UNAUTHORIZED);
}

#[tokio::test]
async fn a_refused_name_stays_in_its_field() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let form = browser.open("/profile").await.form("/profile/name");
    let long = "Anna ".repeat(30);
    let refused = browser.submit(&form.fill("display_name", &long)).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    let form = refused.form("/profile/name");
    assert_eq!(form.value("display_name"), long);
    let renamed = browser.submit(&form.fill("display_name", "Anna")).await;
    assert_eq!(renamed.header("location"), "/profile?done=name");
}

#[tokio::test]
async fn an_api_token_is_shown_once_and_revoked() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let form = browser.open("/profile/security").await.form("/profile/tokens");
    let without = browser.submit(&form.clone().fill("name", "report")).await;
    assert_eq!(without.status, StatusCode::UNPROCESSABLE_ENTITY, "it must be good for something");
    // The form keeps the submitted values.
    let is_ticked = |page: &crate::api::fixture::Response, scope: &str| {
        page.text.contains(&format!("value=\"{scope}\" checked"))
    };
    assert_eq!(without.form("/profile/tokens").value("name"), "report");
    assert!(!is_ticked(&without, "read") && !is_ticked(&without, "book"));
    let nameless = browser.submit(&form.clone().fill("scope", "read")).await;
    assert_eq!(nameless.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(is_ticked(&nameless, "read") && !is_ticked(&nameless, "book"));
    let form = without.form("/profile/tokens").fill("name", "report").fill("scope", "read");
    let made = browser.submit(&form).await;
    let token = made.text.split("value=\"mesto_").nth(1).and_then(|rest| rest.split('"').next());
    let token = format!("mesto_{}", token.expect("it is shown"));
    assert_eq!(app.send(get("/api/v1/me").token(&token)).await.status, StatusCode::OK);
    let page = browser.open("/profile/security").await;
    assert!(!page.text.contains(&token), "it is shown this once");
    let action =
        page.text.split("action=\"/profile/tokens/").nth(1).and_then(|rest| rest.split('"').next());
    let form = page.form(&format!("/profile/tokens/{}", action.expect("it can be revoked")));
    assert_eq!(browser.submit(&form).await.status, StatusCode::SEE_OTHER);
    assert_eq!(app.send(get("/api/v1/me").token(&token)).await.status, StatusCode::UNAUTHORIZED);
}

#[tokio::test]
async fn a_second_factor_is_set_up_and_a_wrong_code_is_said() {
    let app = Fixture::with_space().await;
    let mut browser = Browser::signed_in(&app, "anna@example.com").await;
    let form = browser.open("/profile/security").await.form("/profile/factor");
    let shown = browser.submit(&form).await;
    assert!(shown.text.contains("otpauth://totp/"), "{}", shown.text);
    let page = browser.open("/profile/security").await;
    assert!(!page.text.contains("otpauth://"), "the secret is shown this once");
    let wrong = browser.submit(&page.form("/profile/factor/confirm").fill("code", "000000")).await;
    assert!(wrong.status.is_client_error(), "{}", wrong.text);
    assert!(wrong.text.contains("role=\"alert\""), "{}", wrong.text);
}
