//! Tests of the order of names on the pages, and of names in the CSV downloads.

use axum::http::StatusCode;
use serde_json::{Value, json};

use super::browser::Browser;
use crate::api::fixture::{Fixture, OPERATOR, TOMORROW, at, get, nevsky, put};

const DOWNLOAD: &str = "/admin/spaces/nevsky/statistics.csv?table=";
const API_CSV: &str = "/api/v1/admin/spaces/nevsky/analytics?from=2026-03&to=2026-03&format=csv";

async fn put_space(app: &Fixture, slug: &str, name: &str, halls: &Value) {
    let mut space = nevsky();
    (space["slug"], space["name"], space["halls"]) = (json!(slug), json!(name), halls.clone());
    let call = put(&format!("/api/v1/admin/spaces/{slug}")).token(OPERATOR);
    let response = app.send(call.json(&space)).await;
    assert!(response.status.is_success(), "{response:?}");
}

/// A hall whose desks are in its zones by turns.
fn hall(name: &str, labels: &[&str]) -> Value {
    let zones = ["Zone 10", "Zone 9"];
    let desk = |(number, label): (usize, &&str)| json!({"label": label, "x": 50 + 100 * number, "y": 50, "zone": zones[number % 2]});
    json!({
        "name": name, "plan": {"width": 2000, "height": 200},
        "zones": zones.map(|name| json!({"name": name, "kind": "quiet"})),
        "desks": labels.iter().enumerate().map(desk).collect::<Vec<_>>(),
    })
}

async fn admin(app: &Fixture) -> Browser<'_> {
    app.admin("admin@example.com").await;
    Browser::signed_in_as(app, "admin@example.com").await
}

/// Whether the names first occur in this order.
fn in_order(text: &str, names: &[&str]) -> bool {
    let places: Option<Vec<usize>> = names.iter().map(|name| text.find(name)).collect();
    places.is_some_and(|places| places.is_sorted())
}

#[tokio::test]
async fn pages_and_downloads_list_names_in_natural_order() {
    let app = Fixture::new();
    let halls = json!([
        hall("Floor 10", &["Desk 1", "Desk 2", "Desk 10", "desk 3"]),
        hall("Floor 9", &["Other"])
    ]);
    put_space(&app, "nevsky", "Office 10", &halls).await;
    let desks = json!([{"label": "S", "x": 50, "y": 50}]);
    let annex = json!([{"name": "Annex", "plan": {"width": 100, "height": 100}, "desks": desks}]);
    put_space(&app, "second", "Office 9", &annex).await;
    let space = app.send(get("/api/v1/spaces/nevsky")).await;
    let first_hall = space.body["halls"][0]["id"].as_str().expect("an id");
    let mut browser = admin(&app).await;
    let day = format!("date={TOMORROW}&from=10:00&to=11:00");
    let ends = format!("starts_at={}&ends_at={}", at("10:00"), at("11:00")).replace('+', "%2B");

    let desks = [">Desk 1", ">Desk 2", ">desk 3", ">Desk 10"];
    let halls = ["Floor 9<", "Floor 10<"];
    let zones = ["Zone 9", "Zone 10"];
    let spaces = ["Office 9", "Office 10"];
    let of_space = |rest: &str| format!("/admin/spaces/nevsky{rest}");
    let pages: [(String, &[&[&str]]); 20] = [
        // It lists the spaces only until one has been looked at.
        ("/find".to_owned(), &[&spaces]),
        // Without `hall`, the oldest hall is shown.
        (format!("/spaces/nevsky?{day}&view=table"), &[&desks, &halls, &zones]),
        (format!("/spaces/nevsky?{day}&view=timeline"), &[&desks]),
        (format!("/spaces/nevsky/together?{ends}"), &[&["Floor 9</legend>", "Floor 10</legend>"]]),
        (format!("/spaces/nevsky/wait?{ends}"), &[&["Zone 9, Floor 10", "Zone 10, Floor 10"]]),
        (of_space("/places"), &[&desks]),
        (of_space("/places?tab=floors"), &[&halls]),
        (of_space("/blocks"), &[&desks, &halls]),
        (of_space("/book"), &[&desks]),
        (of_space("/clear"), &[&halls]),
        (of_space("/codes"), &[&desks, &halls]),
        (of_space(&format!("/halls/{first_hall}")), &[&desks]),
        (of_space("/statistics"), &[&desks, &["Floor 9", "Floor 10"]]),
        (format!("{DOWNLOAD}desks"), &[&["Other", "Desk 1,", "Desk 2,", "desk 3,", "Desk 10,"]]),
        (format!("{DOWNLOAD}zones"), &[&["Floor 9", "Zone 9", "Zone 10,2"]]),
        ("/".to_owned(), &[&spaces]),
        ("/?space=nevsky".to_owned(), &[&[">Desk 1", ">Desk 2"]]),
        ("/admin/spaces".to_owned(), &[&spaces]),
        ("/admin/bookings".to_owned(), &[&spaces]),
        ("/admin/invites".to_owned(), &[&spaces]),
    ];
    let mut unordered = Vec::new();
    for (path, lists) in pages {
        let mut page = browser.open(&path).await;
        if path.ends_with("view=timeline") {
            page = browser.follow(&page).await;
        }
        assert_eq!(page.status, StatusCode::OK, "{path}");
        let wrong = lists.iter().filter(|names| !in_order(&page.text, names));
        unordered.extend(wrong.map(|names| format!("{path}: {names:?}")));
    }
    assert!(unordered.is_empty(), "{unordered:#?}");

    let as_made = ["Floor 10", "Desk 2", "Desk 10", "desk 3", "Floor 9"];
    assert!(in_order(&space.text, &as_made), "{}", space.text);
    let csv = app.send(get(API_CSV).token(OPERATOR)).await.text;
    assert!(in_order(&csv, &["Desk 1,", "Desk 10,", "Desk 2,"]), "{csv}");
}

#[tokio::test]
async fn a_download_opens_in_a_spreadsheet_as_text() {
    let app = Fixture::new();
    let labels = ["Стол 1", ";=1+1;", "a,=1+1", "b; +1", "c;\"@A1", "-1", "1-2", "007", "12"];
    let halls = json!([hall("Зал;=2", &labels)]);
    put_space(&app, "nevsky", "Nevsky", &halls).await;
    let mut browser = admin(&app).await;
    for (language, separator) in [("en", ","), ("ru", ";")] {
        browser.language = language;
        let desks = browser.open(&format!("{DOWNLOAD}desks")).await.text;
        let head = "\u{feff}desk,label,hall,hall_name,zone,zone_name,active,";
        assert!(desks.starts_with(&head.replace(',', separator)), "{desks}");
        for cell in ["Стол 1", "'1-2", "'007", "12", "\"Зал;'=2\"", "Zone 9"] {
            let cell = format!("{separator}{cell}{separator}");
            assert!(desks.contains(&cell), "no {cell} in {desks}");
        }
        let zones = browser.open(&format!("{DOWNLOAD}zones")).await.text;
        let both = desks + &zones;
        for cell in both.split([',', ';', '\t', '\n']) {
            let cell = cell.trim_start_matches(['"', ' ']);
            assert!(!cell.starts_with(['=', '+', '-', '@']), "{cell} in {both}");
        }
    }
    let csv = app.send(get(API_CSV).token(OPERATOR)).await.text;
    assert!(csv.starts_with("desk,label,hall,zone,active,"), "{csv}");
    for cell in [",;'=1+1;,", ",\"a,'=1+1\",", ",'-1,", ",007,"] {
        assert!(csv.contains(cell), "no {cell} in {csv}");
    }
}
