//! What the node gives a page that stays open: its marks, the date, and the files for offline use.

use serde_json::json;

use super::browser::Browser;
use crate::api::fixture::{Fixture, START_MS, get};

const MARK: &str = "data-rendered-at";

#[tokio::test]
async fn only_pages_that_are_safe_to_load_again_are_marked() {
    let app = Fixture::with_space().await;
    app.admin("root@example.com").await;
    let mut root = Browser::signed_in_as(&app, "root@example.com").await;

    for path in ["/", "/bookings", "/spaces/nevsky", "/spaces/nevsky/calendar", "/admin/today"] {
        assert!(root.open(path).await.text.contains(&format!("{MARK}=\"{START_MS}\"")), "{path}");
    }
    for path in ["/profile", "/admin/spaces/nevsky", "/admin/cluster", "/offline", "/nowhere"] {
        assert!(!root.open(path).await.text.contains(MARK), "{path}");
    }

    let desk = app.desks().await.remove(0);
    let sheet = root.open(&format!("/spaces/nevsky/book?desk={desk}&date=2026-03-03")).await;
    let answer = root.submit(&sheet.form("/bookings").fill("apply", "yes")).await;
    assert_eq!(answer.status, 200);
    assert!(!answer.text.contains(MARK), "the answer to a form has no address");
}

#[tokio::test]
async fn a_day_ends_at_the_midnight_of_its_space() {
    let app = Fixture::with_space().await;
    let path = format!("/spaces/nevsky/today.json?since={START_MS}");

    // It is 09:30 in Moscow.
    app.clock.advance_ms((14 * 60 + 30) * 60_000 - 1);
    let before = app.send(get(&path)).await.body;
    assert_eq!(before, json!({"then": "2026-03-02", "today": "2026-03-02"}));

    app.clock.advance_ms(1);
    let after = app.send(get(&path)).await.body;
    assert_eq!(after, json!({"then": "2026-03-02", "today": "2026-03-03"}));

    let absurd = app.send(get(&format!("/spaces/nevsky/today.json?since={}", u64::MAX))).await;
    assert_eq!(absurd.body["then"], "2026-03-03");
    assert_eq!(app.send(get("/spaces/nowhere/today.json")).await.status, 404);
}

#[tokio::test]
async fn the_polled_index_passes_a_page_only_after_a_write() {
    let app = Fixture::with_space().await;
    let shown = app.send(get("/spaces/nevsky/day.json")).await.body["index"].as_u64();
    assert!(shown.is_some());
    assert_eq!(app.send(get("/log-index.json")).await.body["index"].as_u64(), shown);

    app.register("anna@example.com").await;
    assert!(app.send(get("/log-index.json")).await.body["index"].as_u64() > shown);
}

/// The addresses of the assets that a text names, except for scripts imported on demand.
fn assets_in(text: &str) -> Vec<String> {
    let starts = text.match_indices("\"/assets/").map(|(at, _)| at);
    let needed = starts.filter(|at| !text[..*at].ends_with("import("));
    needed.filter_map(|at| Some(text[at + 1..].split_once('"')?.0.to_owned())).collect()
}

#[tokio::test]
async fn the_service_worker_keeps_all_that_the_offline_page_loads() {
    let app = Fixture::new();
    let kept = assets_in(&app.send(get("/sw.js")).await.text);
    assert!(kept.iter().any(|address| address.starts_with("/assets/send-")), "{kept:?}");

    let mut wanted = assets_in(&Browser::new(&app).open("/offline").await.text);
    assert!(!wanted.is_empty());
    while let Some(address) = wanted.pop() {
        // `Cache.addAll` fails if an address is listed twice.
        assert_eq!(kept.iter().filter(|own| **own == address).count(), 1, "{address} in {kept:?}");
        if !address.contains("onest") {
            wanted.extend(assets_in(&app.send(get(&address)).await.text));
        }
    }
}
