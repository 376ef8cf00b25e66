//! The page's question before a provider without domains admits all its users.

use serde_json::json;

use super::{Fixture, OPERATOR, PROVIDERS, Provider, SECRET, Setup, get};
use crate::pages::admin::admin;

const PAGE: &str = "/admin/identity-providers";
const QUESTION: &str = "or confirm that anyone";
const NOTE: &str = "No domains are listed";

#[tokio::test]
async fn the_page_asks_before_it_adds_a_provider_without_domains() {
    let app = Fixture::new();
    let provider = Provider::start().await;
    let mut root = admin(&app).await;
    let form = root.open(PAGE).await.form(PAGE);
    let form = form.fill("name", "A").fill("issuer", &provider.issuer).fill("client_id", "mesto");
    let asked = root.submit(&form).await;
    assert!(asked.status == 422 && asked.text.contains(QUESTION), "{}", asked.text);
    assert_eq!(app.succeeds(get(PROVIDERS).token(OPERATOR)).await["items"], json!([]));

    let saved = root.submit(&asked.form(PAGE).fill("any_domain", "yes")).await;
    assert!(root.follow(&saved).await.text.contains(NOTE));
}

#[tokio::test]
async fn the_page_asks_again_only_when_a_change_admits_other_people() {
    let setup = Setup::new().await;
    let mut root = admin(&setup.app).await;
    let page = setup.path.trim_start_matches("/api/v1");
    let renamed = root.open(page).await.form(page).fill("name", "New");
    assert_eq!(root.submit(&renamed).await.status, 303);

    let other = Provider::start().await;
    let moved = root.open(page).await.form(page);
    let moved = moved.fill("issuer", &other.issuer).fill("client_secret", SECRET);
    let asked = root.submit(&moved).await;
    assert!(asked.text.contains(QUESTION) && asked.text.contains("name=\"any_domain\""));

    setup.change(json!({"domains": ["example.com"]})).await;
    assert!(!root.open(PAGE).await.text.contains(NOTE));
    let emptied = root.open(page).await.form(page).fill("domains", " ");
    assert!(root.submit(&emptied).await.text.contains(QUESTION));
}
