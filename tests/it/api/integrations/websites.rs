//! A space's own website reads what is free, and its rate. A browser journey does it for real.

use serde_json::{Value, json};

use crate::api::club::Club;
use crate::api::fixture::{Call, OPERATOR, Response, get, other, post};

const SITE: &str = "https://loft.example";
const FREE: &str = "/api/v1/spaces/berlin/availability?date=2026-03-10";

async fn with_website() -> Club {
    let club = Club::new(&[]).await;
    club.change("settings", json!({"allowed_origins": [SITE]})).await;
    club
}

fn allowed_origin(response: &Response) -> Option<&str> {
    response.headers.get("access-control-allow-origin").and_then(|value| value.to_str().ok())
}

#[tokio::test]
async fn only_a_named_origin_reads_and_only_what_is_public() {
    let club = with_website().await;
    let from = async |origin: &str, call: Call| club.app.send(call.header("origin", origin)).await;

    let free = from(SITE, get(FREE)).await;
    assert_eq!((allowed_origin(&free), free.header("vary")), (Some(SITE), "origin"));
    assert!(!free.headers.contains_key("access-control-allow-credentials"));
    assert_eq!(allowed_origin(&from(SITE, get("/api/v1/spaces/nowhere")).await), Some(SITE));

    for origin in ["https://loft.example.org", "http://loft.example", "null"] {
        assert_eq!(allowed_origin(&from(origin, get(FREE)).await), None, "{origin}");
    }
    for call in [get(FREE).token(OPERATOR), get("/api/v1/me"), post("/api/v1/sessions")] {
        assert_eq!(allowed_origin(&from(SITE, call).await), None);
    }
}

#[tokio::test]
async fn a_preflight_allows_no_token() {
    let club = with_website().await;
    let preflight = other("OPTIONS", FREE).header("access-control-request-method", "GET");
    let response = club.app.send(preflight.header("origin", SITE)).await;

    assert_eq!((response.status.as_u16(), allowed_origin(&response)), (204, Some(SITE)));
    assert!(!response.header("access-control-allow-headers").contains("authorization"));
}

#[tokio::test]
async fn a_website_is_stored_as_browsers_send_it() {
    let club = Club::new(&[]).await;
    assert_eq!(club.read("settings").await["allowed_origins"], json!([]));

    let typed = [
        " Loft.Example ",
        "HTTPS://loft.example:443/rooms?a=1",
        "http://localhost:3000/",
        "лофт.рф",
    ];
    let saved = club.change("settings", json!({"allowed_origins": typed})).await;
    let stored = ["http://localhost:3000", SITE, "https://xn--k1agmh.xn--p1ai"];
    assert_eq!(saved["allowed_origins"], json!(stored));

    for wrong in ["*", "https://*.loft.example", "ftp://loft.example", ""] {
        let refused = club.admin_patch("settings", &json!({"allowed_origins": [wrong]})).await;
        assert_eq!(refused.body["errors"][0]["pointer"], "/allowed_origins/0", "{wrong}");
    }

    let many: Vec<_> = (0..21).map(|number| format!("site-{number}.example")).collect();
    let refused = club.admin_patch("settings", &json!({"allowed_origins": many})).await;
    refused.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn availability_has_the_rate_and_follows_a_new_price() {
    let club = Club::new(&[]).await;
    let rates = async || {
        let day = club.app.succeeds(get(FREE)).await;
        [0, 1].map(|desk| day["desks"][desk]["rate"].clone())
    };
    assert_eq!(rates().await, [Value::Null, Value::Null]);

    let rate = json!({"kinds": ["room"], "unit": "hours", "code": "ROOM"});
    club.price("ROOM", "20").await;
    club.change("invoicing", json!({"currency": "EUR", "rates": [rate]})).await;
    let of_room = json!({"amount": "20.00", "currency": "EUR", "unit": "hours"});
    assert_eq!(rates().await, [Value::Null, of_room]);

    club.price("ROOM", "25").await;
    assert_eq!(rates().await[1]["amount"], "25.00");
}
