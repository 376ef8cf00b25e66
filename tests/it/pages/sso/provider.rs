//! A mock OpenID Connect provider on a loopback port. It signs whatever a test tells it to.

use std::{collections::BTreeMap, sync::Arc};

use axum::{
    Json, Router,
    extract::State,
    http::{HeaderMap, StatusCode},
    routing::{get, post},
};
use base64::{
    Engine,
    prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD},
};
use parking_lot::Mutex;
use ring::signature::{Ed25519KeyPair, KeyPair};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tokio::{net::TcpListener, task::JoinHandle};

use crate::api::fixture::START_MS;

pub(super) const SECRET: &str = "the-client-secret";

type Query = BTreeMap<String, String>;
type Shared = State<Arc<Mutex<Mock>>>;

#[derive(Default)]
pub(super) struct Mock {
    /// The seeds of the key that it publishes, and of the one that it signs with.
    pub(super) keys: (u8, u8),
    pub(super) userinfo: Value,
    /// By code: the authorization request and the claims. A code stays valid, so that Mesto must
    /// notice a replay itself.
    grants: Vec<(Query, Value)>,
}

pub(crate) struct Provider {
    pub(crate) issuer: String,
    pub(super) mock: Arc<Mutex<Mock>>,
    server: JoinHandle<()>,
}

impl Provider {
    pub(crate) async fn start() -> Self {
        Self::with_issuer_ending("").await
    }

    pub(super) async fn with_issuer_ending(ending: &str) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let origin = format!("http://{}", listener.local_addr().expect("an address"));
        let issuer = format!("{origin}{ending}");
        let discovery = json!({
            "issuer": issuer,
            "authorization_endpoint": format!("{origin}/authorize"),
            "token_endpoint": format!("{origin}/token"),
            "userinfo_endpoint": format!("{origin}/userinfo"),
            "jwks_uri": format!("{origin}/keys"),
            "response_types_supported": ["code"],
            "subject_types_supported": ["public"],
            "id_token_signing_alg_values_supported": ["EdDSA"],
        });
        let mock = Arc::<Mutex<Mock>>::default();
        let router = Router::new()
            .route("/.well-known/openid-configuration", get(|| async { Json(discovery) }))
            .route("/keys", get(keys))
            .route("/token", post(token))
            .route(
                "/userinfo",
                get(|State(mock): Shared| async move { Json(mock.lock().userinfo.clone()) }),
            )
            .with_state(Arc::clone(&mock));
        let server =
            tokio::spawn(async { axum::serve(listener, router).await.expect("it serves") });
        Self { issuer, mock, server }
    }

    /// Grants an authorization request, and returns the path to which the browser goes back.
    /// `claims` replace the right ones.
    pub(super) fn grant(&self, request: &str, claims: &Value) -> String {
        let origin = self.issuer.trim_end_matches('/');
        let request = request.strip_prefix(&format!("{origin}/authorize?"));
        let request = query(request.expect("a request to this provider"));
        let mut all = json!({
            "iss": self.issuer, "aud": request["client_id"], "nonce": request["nonce"],
            "iat": START_MS / 1_000, "exp": START_MS / 1_000 + 3_600,
        });
        for (name, value) in claims.as_object().expect("claims") {
            all[name] = value.clone();
        }
        let back = url::Url::parse(&request["redirect_uri"]).expect("a URL");
        let mut mock = self.mock.lock();
        let path = format!("{}?code={}&state={}", back.path(), mock.grants.len(), request["state"]);
        mock.grants.push((request, all));
        path
    }
}

impl Drop for Provider {
    fn drop(&mut self) {
        self.server.abort();
    }
}

fn query(text: &str) -> Query {
    form_urlencoded::parse(text.as_bytes()).into_owned().collect()
}

fn encoded(bytes: impl AsRef<[u8]>) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(bytes)
}

fn key(seed: u8) -> Ed25519KeyPair {
    Ed25519KeyPair::from_seed_unchecked(&[seed; 32]).expect("any seed makes a key")
}

async fn keys(State(mock): Shared) -> Json<Value> {
    let seed = mock.lock().keys.0;
    let x = encoded(key(seed).public_key());
    Json(json!({"keys": [{"kty": "OKP", "crv": "Ed25519", "kid": seed.to_string(), "x": x}]}))
}

async fn token(State(mock): Shared, headers: HeaderMap, body: String) -> (StatusCode, Json<Value>) {
    let (sent, mock) = (query(&body), mock.lock());
    let (request, claims) = &mock.grants[sent["code"].parse::<usize>().expect("a code")];
    let basic = format!("Basic {}", BASE64_STANDARD.encode(format!("mesto:{SECRET}")));
    if headers.get("authorization").is_none_or(|it| *it != basic)
        || request["code_challenge"] != encoded(Sha256::digest(&sent["code_verifier"]))
        || request["redirect_uri"] != sent["redirect_uri"]
    {
        return (StatusCode::BAD_REQUEST, Json(json!({"error": "invalid_grant"})));
    }
    let header = json!({"alg": "EdDSA", "kid": mock.keys.0.to_string()});
    let signed = format!("{}.{}", encoded(header.to_string()), encoded(claims.to_string()));
    let id_token = format!("{signed}.{}", encoded(key(mock.keys.1).sign(signed.as_bytes())));
    (
        StatusCode::OK,
        Json(json!({"access_token": "a", "token_type": "Bearer", "id_token": id_token})),
    )
}
