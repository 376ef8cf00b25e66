//! Tests of the webhook pages: delivery states, and forms that keep their input.

use std::sync::{
    Arc,
    atomic::{AtomicBool, Ordering},
};

use axum::{Router, http::StatusCode};
use mesto_service::tasks::webhooks::dispatcher::Dispatcher;
use mesto_service::use_cases::{HttpWebhookClient, SystemResolver};
use tokio::{net::TcpListener, sync::watch};

use super::{admin::admin, browser::Browser};
use crate::api::fixture::{Fixture, OPERATOR, Response, get, patch};

const HOME: &str = "/admin/webhooks";

/// A receiver that takes everything, or nothing.
async fn receiver(takes: Arc<AtomicBool>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let port = listener.local_addr().expect("an address").port();
    let response = move || {
        let takes = Arc::clone(&takes);
        async move {
            match takes.load(Ordering::Relaxed) {
                true => StatusCode::NO_CONTENT,
                false => StatusCode::IM_A_TEAPOT,
            }
        }
    };
    let router = Router::new().fallback(response);
    tokio::spawn(async move { axum::serve(listener, router).await });
    format!("http://127.0.0.1:{port}/in")
}

/// A node that leads, as far as webhooks go, until this is dropped.
fn dispatcher(app: &Fixture) -> watch::Sender<bool> {
    let (stop, stopped) = watch::channel(false);
    let allowed = "127.0.0.1".parse().expect("a network");
    let client = HttpWebhookClient::new(&[allowed], Arc::new(SystemResolver));
    let dispatcher = Dispatcher { service: Arc::clone(&app.service), client: Arc::new(client) };
    tokio::spawn(dispatcher.run(stopped));
    stop
}

/// Creates a webhook through the page. Returns the page with its secret, and the webhook's own
/// address.
async fn made(root: &mut Browser<'_>, url: &str) -> (Response, String) {
    let form = root.open(HOME).await.form(HOME);
    let form = form.fill("url", url).fill("which", "all");
    let page = root.submit(&form).await;
    assert_eq!(page.status, StatusCode::OK, "{}", page.text);
    let start = format!("action=\"{HOME}/whk_");
    let id = page.text.split(&start).nth(1).expect("a form of its own");
    let id: String = id.chars().take_while(char::is_ascii_alphanumeric).collect();
    (page, format!("{HOME}/whk_{id}"))
}

/// The page once it says something.
async fn says(root: &mut Browser<'_>, path: &str, what: &str) -> Response {
    let mut page = root.open(path).await;
    for _ in 0..500 {
        if page.text.contains(what) {
            return page;
        }
        tokio::time::sleep(std::time::Duration::from_millis(20)).await;
        page = root.open(path).await;
    }
    panic!("the page never says {what}: {}", page.text);
}

#[tokio::test]
async fn a_webhook_is_said_to_deliver_when_it_has_and_not_before() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let takes = Arc::new(AtomicBool::new(true));
    let url = receiver(Arc::clone(&takes)).await;
    let (page, path) = made(&mut root, &url).await;
    assert!(page.text.contains("value=\"whsec_"), "{}", page.text);
    let again = root.open(&path).await;
    assert!(!again.text.contains("whsec_"), "the secret is shown once");
    for page in [page, again, root.open(HOME).await] {
        assert!(page.text.contains("Not tested"), "{}", page.text);
        assert!(!page.text.contains("Active"), "{}", page.text);
    }

    let _leads = dispatcher(&app);
    let ping = root.open(&path).await.form(&format!("{path}/ping"));
    let pinged = root.submit(&ping).await;
    assert_eq!(pinged.status, StatusCode::SEE_OTHER, "{}", pinged.text);
    says(&mut root, &path, "Active. Last delivery").await;

    takes.store(false, Ordering::Relaxed);
    let ping = root.open(&path).await.form(&format!("{path}/ping"));
    root.submit(&ping).await;
    let page = says(&mut root, &path, "Deliveries failing since").await;
    assert!(page.text.contains("The endpoint returned 418"), "{}", page.text);
    assert!(page.text.contains("1 failed attempt,"), "{}", page.text);

    let off = root.submit(&page.form(&format!("{path}/off"))).await;
    let page = root.follow(&off).await;
    assert!(page.text.contains("Disabled by an administrator"));
    takes.store(true, Ordering::Relaxed);
    let on = root.submit(&page.form(&format!("{path}/on"))).await;
    root.follow(&on).await;
    says(&mut root, &path, "Active. Last delivery").await;
}

#[tokio::test]
async fn typed_values_stay_when_an_edit_is_refused_or_stale() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let form = root.open(HOME).await.form(HOME).fill("which", "some");
    let none = root.submit(&form.clone().fill("url", "https://example.com/typed")).await;
    assert_eq!(none.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", none.text);
    assert!(none.text.contains("value=\"https://example.com/typed\""));
    assert!(none.text.contains("Select at least one"), "{}", none.text);

    let (page, path) = made(&mut root, "https://example.com/first").await;
    let form = page.form(&path).fill("which", "some").fill("events", "moved");
    let bad = root.submit(&form.clone().fill("url", "example.com")).await;
    assert!(bad.text.contains("value=\"example.com\""), "{}", bad.text);
    assert!(bad.text.contains("value=\"moved\" checked"), "{}", bad.text);

    // Somebody else is quicker.
    let call = patch(&path.replace("/admin", "/api/v1/admin")).token(OPERATOR);
    let theirs = serde_json::json!({"url": "https://example.com/theirs"});
    assert!(app.send(call.json(&theirs)).await.status.is_success());
    let mine = form.fill("url", "https://example.com/mine");
    let late = root.submit(&mine).await;
    assert_eq!(late.status, StatusCode::PRECONDITION_FAILED);
    assert!(late.text.contains("value=\"https://example.com/mine\""));
    assert!(late.text.contains("Current value: https://example.com/theirs"), "{}", late.text);
    assert!(late.text.contains("value=\"moved\" checked"), "{}", late.text);
    // Sent again from the page that told so, it counts.
    let again = late.form(&path).fill("which", "some").fill("events", "moved");
    let saved = root.submit(&again).await;
    assert!(root.follow(&saved).await.text.contains("Saved."));
    let hook = app.send(get(&path.replace("/admin", "/api/v1/admin")).token(OPERATOR)).await;
    assert_eq!(hook.body["url"], "https://example.com/mine");
    assert_eq!(hook.body["events"], serde_json::json!(["moved"]));
}

#[tokio::test]
async fn webhook_gets_a_new_secret_is_replayed_and_is_removed() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    root.language = "ru";
    let (page, path) = made(&mut root, "https://example.com/in").await;
    let secret = |page: &Response| {
        let rest = page.text.split("value=\"whsec_").nth(1).expect("a secret");
        rest.split('"').next().expect("it ends").to_owned()
    };
    let rotate = page.form(&format!("{path}/rotate"));
    let long = root.submit(&rotate.clone().fill("overlap_hours", "500")).await;
    assert_eq!(long.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(long.text.contains("value=\"500\""), "{}", long.text);
    let rotated = root.submit(&rotate).await;
    assert_ne!(secret(&page), secret(&rotated));
    assert!(rotated.text.contains("Старый секрет до"), "{}", rotated.text);

    let replay = rotated.form(&format!("{path}/replay"));
    let nothing = root.submit(&replay.clone().fill("from_index", "")).await;
    assert_eq!(nothing.status, StatusCode::UNPROCESSABLE_ENTITY);
    let replayed = root.submit(&replay.fill("from_index", "3")).await;
    assert!(root.follow(&replayed).await.text.contains("Доставка продолжится с этой записи"));
    let hook = app.send(get(&path.replace("/admin", "/api/v1/admin")).token(OPERATOR)).await;
    assert_eq!(hook.body["worked_off"], 3, "{hook:?}");

    let remove = root.open(&path).await.form(&format!("{path}/remove"));
    let removed = root.submit(&remove).await;
    let list = root.follow(&removed).await;
    assert!(!list.text.contains("https://example.com/in"), "{}", list.text);
    assert_eq!(root.open(&path).await.status, StatusCode::NOT_FOUND);
}
