//! The owner's privacy notice, imprint and house rules, in the settings, on pages and in emails.

use axum::http::StatusCode;
use mesto_service::shared::Fault;
use serde_json::{Value, json};

use super::{admin::admin, browser::Browser};
use crate::api::{
    club::{Club, email},
    fixture::post,
};

const PRIVACY: &str = "https://owner.example/privacy?a=1&b=2";
const IMPRINT: &str = "http://owner.example/imprint";
const RULES: &str = "https://owner.example/rules#quiet";
const ALL: [&str; 3] = [PRIVACY, IMPRINT, RULES];

async fn club_with_links() -> Club {
    let club = Club::new(&["anna"]).await;
    let links = json!({"privacy_url": PRIVACY, "imprint_url": IMPRINT, "house_rules_url": RULES});
    club.change("settings", links).await;
    club
}

fn links_of(settings: &Value) -> Value {
    json!([settings["privacy_url"], settings["imprint_url"], settings["house_rules_url"]])
}

#[tokio::test]
async fn a_link_is_kept_removed_or_refused() {
    let club = club_with_links().await;
    let kept = club.change("settings", json!({"language": "de"})).await;
    assert_eq!(links_of(&kept), json!(ALL));

    let too_long = format!("https://owner.example/{}", "a".repeat(479));
    for (typed, code) in [
        ("javascript:alert(1)", "malformed"),
        ("javascript://owner.example/%0Aalert(1)", "malformed"),
        ("owner.example/privacy", "malformed"),
        ("https://", "malformed"),
        ("https://owner.example/a b", "malformed"),
        ("https://owner.example/a\nb", "malformed"),
        ("https://anna:secret@owner.example/", "malformed"),
        (&too_long, "too_long"),
    ] {
        let refused = club.admin_patch("settings", &json!({"imprint_url": typed})).await;
        refused.is_problem(422, "invalid_fields");
        let error = &refused.body["errors"][0];
        assert_eq!([&error["pointer"], &error["code"]], ["/imprint_url", code], "{typed}");
    }

    let change = json!({"privacy_url": null, "imprint_url": "", "house_rules_url": " HTTPS://bücher.example/ä "});
    club.change("settings", change).await;
    let stored = links_of(&club.read("settings").await);
    assert_eq!(stored, json!([null, null, "https://xn--bcher-kva.example/%C3%A4"]));
}

#[tokio::test]
async fn the_longest_links_fit_beside_the_longest_domains() {
    let club = Club::new(&[]).await;
    let label = "a".repeat(62);
    let domains = Vec::from_iter(
        (10..30).map(|number| format!("{label}.{label}.{label}.{number}{}.org", &label[..58])),
    );
    let link = format!("https://owner.example/{}", "a".repeat(478));

    let change = json!({
        "registration": {"policy": "domains", "domains": domains},
        "privacy_url": link, "imprint_url": link, "house_rules_url": link,
    });
    assert_eq!(links_of(&club.change("settings", change).await), json!([link, link, link]));
}

#[tokio::test]
async fn a_link_waits_for_format_10_and_the_other_settings_do_not() {
    let club = Club::in_format(9, &[]).await;
    let refused = club.admin_patch("settings", &json!({"privacy_url": PRIVACY})).await;
    refused.is_problem(409, "upgrade_pending");
    club.change("settings", json!({"privacy_url": null, "language": "fr"})).await;

    club.app.replica.set_format(10);
    let settings = club.change("settings", json!({"privacy_url": PRIVACY})).await;
    assert_eq!([&settings["privacy_url"], &settings["language"]], [PRIVACY, "fr"]);
}

#[tokio::test]
async fn every_page_links_to_them_and_so_does_a_form_that_asks_for_personal_data() {
    let club = club_with_links().await;
    club.rules(json!({"public_requests": true})).await;
    let mut root = admin(&club.app).await;
    let mut visitor = Browser::new(&club.app);

    for path in ["/", "/sign-in", "/password-reset", "/offline", "/no-such-page", "/sign-out"] {
        assert_eq!(visitor.open(path).await.links("http"), ALL, "{path}");
    }
    for path in ["/profile", "/bookings", "/admin/users"] {
        assert_eq!(root.open(path).await.links("http"), ALL, "{path}");
    }

    let request = format!("/spaces/berlin/request?date=2026-03-03&desk={}", club.room);
    for path in ["/register", &request] {
        let page = visitor.open(path).await;
        assert_eq!(page.links("http"), [ALL, ALL].concat(), "{path}");
        assert!(page.text.contains("</button><p class=\"legal\">"), "{path}");
    }

    club.app.fail(Some(Fault::NoLeader));
    visitor.language = "de";
    assert!(visitor.open("/sign-in").await.text.contains(">Impressum</a>"));
}

#[tokio::test]
async fn the_settings_page_sets_a_link_and_keeps_a_refused_one_at_its_field() {
    let club = Club::new(&[]).await;
    let mut root = admin(&club.app).await;
    let page = root.open("/admin/settings").await;
    assert!(!page.text.contains("class=\"legal\""));

    let form = page.form_with("/admin/settings", "privacy_url").fill("privacy_url", PRIVACY);
    let refused = root.submit(&form.fill("imprint_url", "owner.example")).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(refused.text.contains("id=\"about-imprint_url\""), "{}", refused.text);
    let form = refused.form_with("/admin/settings", "privacy_url");
    assert_eq!(form.value("imprint_url"), "owner.example");

    let saved = root.submit(&form.fill("imprint_url", "")).await;
    let page = root.follow(&saved).await;
    assert!(page.text.contains("Saved."));
    assert_eq!(page.links("http"), [PRIVACY]);
}

#[tokio::test]
async fn every_email_ends_with_them_in_its_language() {
    let club = club_with_links().await;
    club.change("settings", json!({"language": "de"})).await;
    club.verify("anna").await;
    club.emails().await;

    club.meeting("anna", ("03-03", 9, 10), json!({"attendees": [{"email": email("otto")}]})).await;
    club.pass("anna", json!({"unit": "days", "amount": 5, "kinds": ["desk"]})).await;
    let mut emails = club.emails().await;
    assert!(emails.iter().any(|sent| sent.to == email("otto")), "{emails:?}");

    let reset = post("/api/v1/password-resets").json(&json!({"email": email("anna")}));
    club.app.send(reset).await;
    let reset = club.app.mail_queue.take_newest_to(&email("anna")).expect("an email");
    emails.push(reset.render("https://mesto.example"));

    assert_eq!(emails.len(), 4, "{emails:?}");
    let ending = format!(
        "\n\nDatenschutzerklärung: {PRIVACY}\nImpressum: {IMPRINT}\nHausordnung: {RULES}\n"
    );
    for sent in emails {
        assert!(sent.text.ends_with(&ending), "{}", sent.text);
        for link in ALL {
            let attribute = format!("href=\"{}\"", link.replace('&', "&amp;"));
            assert!(sent.html.contains(&attribute), "{}", sent.html);
        }
    }
}
