//! Providers that call no address verified.
//!
//! authentik sends `email_verified: false`, and AD FS sends no such claim.

use serde_json::{Value, json};

use super::{ANNA, OPERATOR, Provider, SECRET, Setup, anna_with, get, patch, turn_on};
use crate::pages::admin::admin;

fn unverified(subject: &str, email: &str) -> Value {
    json!({"sub": subject, "email": email, "email_verified": false})
}

async fn trusting() -> Setup {
    let setup = Setup::new().await;
    setup.change(json!({"domains": ["example.com"], "trust_unverified_emails": true})).await;
    setup
}

#[tokio::test]
async fn only_an_administrator_is_told_which_claim_refused_the_address() {
    let setup = Setup::new().await;
    let mut root = admin(&setup.app).await;
    setup.provider.mock.lock().userinfo = json!({"sub": "1"});
    for (claims, cause) in [
        (unverified("1", ANNA), "claim email_verified is not true"),
        (json!({"sub": "1", "email": ANNA}), "no claim email_verified"),
        (json!({"sub": "1", "email": ANNA, "xms_edov": false}), "claim xms_edov is not true"),
        (json!({"sub": "1", "upn": ANNA}), "no claim email<"),
        (anna_with("email", "anna"), "claim email is not an address"),
    ] {
        let callback = setup.begin(&mut root, &claims).await;
        let told = root.open(&callback).await;
        assert!(told.status == 403 && told.text.contains(cause), "{claims}: {}", told.text);
        let (_, stranger) = setup.sign_in(&claims).await;
        assert!(stranger.text.contains("has not verified") && !stranger.text.contains(cause));
    }
    setup.provider.mock.lock().userinfo = Value::Null;
    let callback = setup.begin(&mut root, &json!({"sub": "1", "email": ANNA})).await;
    assert!(root.open(&callback).await.text.contains("lacks the claim email_verified"));
}

#[tokio::test]
async fn a_trusted_provider_signs_in_unverified_addresses_of_its_domains_only() {
    let setup = trusting().await;
    assert_eq!(setup.account(&unverified("1", ANNA)).await["email"], ANNA);
    // The mock's userinfo endpoint fails, and is not needed.
    let without_claim = json!({"sub": "2", "email": "boris@example.com"});
    assert_eq!(setup.account(&without_claim).await["email"], "boris@example.com");

    for email in ["vera@example.org", "vera@notexample.com"] {
        setup.refuses(&unverified("3", email), "domain").await;
    }
    setup.refuses(&unverified("3", ANNA), "linked to another").await;
    let foreign = json!({"sub": "3", "email": "vera@example.com", "xms_edov": false});
    setup.refuses(&foreign, "has not verified").await;

    turn_on(&setup.app, &setup.app.admin("root@example.com").await).await;
    let (browser, asked) = setup.sign_in(&unverified("4", "root@example.com")).await;
    asked.form("/sign-in/code");
    assert!(!browser.cookies.contains_key("mesto_access"));

    setup.change(json!({"trust_unverified_emails": false})).await;
    setup.refuses(&unverified("1", ANNA), "has not verified").await;
}

#[tokio::test]
async fn trust_needs_domains_and_does_not_pass_to_another_issuer() {
    let setup = trusting().await;
    let change = |body: Value| patch(&setup.path).token(OPERATOR).json(&body);
    let refused = setup.app.send(change(json!({"domains": []}))).await;
    assert_eq!(refused.body["errors"][0]["code"], "needs_domains");
    let same = json!({"name": "New", "issuer": setup.provider.issuer});
    assert_eq!(setup.app.succeeds(change(same)).await["trust_unverified_emails"], true);
    let other = Provider::start().await;
    let moved = json!({"issuer": other.issuer, "client_secret": SECRET});
    assert_eq!(setup.app.succeeds(change(moved)).await["trust_unverified_emails"], false);
}

#[tokio::test]
async fn the_page_saves_without_trust_in_format_7_and_with_it_in_format_8() {
    let setup = Setup::in_format(7).await;
    let mut root = admin(&setup.app).await;
    let page = setup.path.trim_start_matches("/api/v1");
    for (format, trust, status) in [(7, "", 303), (7, "yes", 409), (8, "yes", 303)] {
        setup.app.replica.set_format(format);
        let form = root.open(page).await.form(page).fill("domains", "example.com");
        let saved = root.submit(&form.fill("trust_unverified_emails", trust)).await;
        assert_eq!(saved.status, status, "format {format}");
    }
    let stored = setup.app.succeeds(get(&setup.path).token(OPERATOR)).await;
    assert_eq!(stored["trust_unverified_emails"], true);
}
