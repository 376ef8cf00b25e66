//! A token with the scope `admin_read` finds no secret. `permissions.rs` has its routes.

use mesto_api::openapi_document;
use serde_json::{Value, json};

use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{get, post};

const DOOR_CODE: &str = "door-4711";
const HOOK_SECRET: &str = "hook-0815";

#[tokio::test]
async fn no_read_shows_a_door_code_or_the_secret_of_a_webhook() {
    let club = Club::new(&[]).await;
    let session = club.app.admin(&email("root")).await;
    club.change("spaces/berlin/messages", json!({"arrival_instructions": DOOR_CODE})).await;
    let hook = json!({"url": format!("https://example.com/{HOOK_SECRET}")});
    let hook = succeeded(club.admin_post("webhooks", &hook).await);
    let desk_code = club.read(&format!("desks/{}/check-in-code", club.desk)).await["code"].take();
    let booking = club.book("root", &club.desk, "03-10", (9, 10)).await;

    let wanted = json!({"name": "Warehouse", "scopes": ["admin_read"]});
    let made = club.app.succeeds(post("/api/v1/me/tokens").token(&session).json(&wanted)).await;
    let secrets = [DOOR_CODE, HOOK_SECRET, desk_code.as_str().expect("a code")];

    let document: Value = serde_json::from_str(openapi_document()).expect("JSON");
    let paths = document["paths"].as_object().expect("paths").iter();
    let reads = paths.filter(|(path, it)| it.get("get").is_some() && !path.ends_with("/events"));
    let mut revealed = [Vec::new(), Vec::new()];
    for (path, _) in reads {
        let id = match path {
            _ if path.contains("/webhooks/") => hook["id"].as_str().expect("an id"),
            _ if path.contains("/desks/") => &club.desk,
            _ => &booking,
        };
        let uri = path.replace("{id}", id).replace("{desk}", id).replace("{user}", &email("root"));
        let uri = uri.replace("{slug}", "berlin").replace("{space}", "berlin");
        let uri = uri.replace("{list}", "bookings").replace(['{', '}'], "");

        let tokens = [session.as_str(), made["token"].as_str().expect("a token")];
        for (token, found) in tokens.into_iter().zip(&mut revealed) {
            let text = club.app.send(get(&uri).token(token)).await.text;
            found.extend(secrets.into_iter().filter(|secret| text.contains(secret)));
        }
    }

    let [to_session, to_token] = revealed;
    assert!(secrets.iter().all(|secret| to_session.contains(secret)), "{to_session:?}");
    assert_eq!(to_token, [""; 0]);
}

#[tokio::test]
async fn the_scope_waits_for_the_upgrade() {
    let club = Club::in_format(11, &["anna"]).await;
    let wanted = json!({"name": "Warehouse", "scopes": ["admin_read"]});
    let refused = club.call("anna", post("/api/v1/me/tokens").json(&wanted)).await;
    refused.is_problem(409, "upgrade_pending");
}
