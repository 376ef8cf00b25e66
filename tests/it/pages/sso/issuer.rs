//! An issuer that ends in a slash, as those of authentik and Auth0 do.

use serde_json::json;

use super::{
    ANNA, Fixture, OPERATOR, PROVIDERS, Provider, SECRET, Setup, anna_with, patch, person, post,
};

#[tokio::test]
async fn an_issuer_with_a_final_slash_is_stored_as_the_provider_spells_it() {
    let app = Fixture::new();
    let provider = Provider::with_issuer_ending("/").await;
    let issuer = provider.issuer.clone();
    let discovery = format!("{issuer}.well-known/openid-configuration");
    let body =
        json!({"name": "A", "issuer": discovery, "client_id": "mesto", "client_secret": SECRET});
    let made = app.send(post(PROVIDERS).token(OPERATOR).json(&body)).await;
    assert_eq!(made.body["issuer"], issuer, "{made:?}");
    let path = made.header("location").to_owned();
    let setup = Setup { app, provider, path };

    // None of these is another issuer, so none needs the secret again.
    let bare = issuer.trim_end_matches('/');
    let change = |typed: &str| patch(&setup.path).token(OPERATOR).json(&json!({"issuer": typed}));
    for typed in [&discovery, bare, &issuer] {
        assert_eq!(setup.app.succeeds(change(typed)).await["issuer"], issuer);
    }
    let other = Provider::with_issuer_ending("/other/").await;
    let elsewhere = other.issuer.trim_end_matches("/other/");
    let refused = setup.app.send(change(elsewhere)).await;
    assert_eq!(refused.body["errors"][0]["pointer"], "/client_secret");
    let body = json!({"name": "B", "issuer": elsewhere, "client_id": "mesto"});
    let refused = setup.app.send(post(PROVIDERS).token(OPERATOR).json(&body)).await;
    assert_eq!(refused.body["errors"][0]["code"], "discovery_failed");

    assert_eq!(setup.account(&person("1", ANNA)).await["email"], ANNA);
    setup.refuses(&anna_with("iss", bare), "did not work").await;
}
