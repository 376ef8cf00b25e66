//! Tests of single sign-on, through the pages and against a mock provider.

mod domains;
mod issuer;
mod lifetime;
mod overage;
pub(crate) mod provider;
mod unverified;
mod zitadel;

use mesto_booking::{Order, query, values::format::NEWEST};
use serde_json::{Value, json};

use self::provider::{Provider, SECRET};
use super::browser::Browser;
use crate::api::{
    accounts::credentials::{code, turn_on},
    fixture::{Fixture, OPERATOR, PASSWORD, Response, START_MS, delete, get, patch, post, put},
};
use mesto_service::use_cases::mail::PASSWORD_RESET_PATH;

const PROVIDERS: &str = "/api/v1/admin/identity-providers";
const ANNA: &str = "anna@example.com";

/// A cluster and its provider.
struct Setup {
    app: Fixture,
    provider: Provider,
    /// The provider in the API.
    path: String,
}

impl Setup {
    async fn new() -> Self {
        Self::in_format(NEWEST).await
    }

    async fn in_format(format: u32) -> Self {
        let app = Fixture::new();
        let provider = Provider::start().await;
        app.replica.set_format(format);
        let path = add(&app, &provider).await;
        Self { app, provider, path }
    }

    async fn change(&self, change: Value) {
        self.app.succeeds(patch(&self.path).token(OPERATOR).json(&change)).await;
    }

    /// Goes to the provider, and returns the path of the callback.
    async fn begin(&self, browser: &mut Browser<'_>, claims: &Value) -> String {
        let sent = browser.open("/sign-in/providers/1?next=/bookings").await;
        self.provider.grant(sent.header("location"), claims)
    }

    async fn sign_in(&self, claims: &Value) -> (Browser<'_>, Response) {
        let mut browser = Browser::new(&self.app);
        let callback = self.begin(&mut browser, claims).await;
        let response = browser.open(&callback).await;
        (browser, response)
    }

    /// The account that these claims sign in to.
    async fn account(&self, claims: &Value) -> Value {
        let (browser, response) = self.sign_in(claims).await;
        assert_eq!(response.status, 303, "{}", response.text);
        self.app.succeeds(get("/api/v1/me").token(&browser.cookies["mesto_access"])).await
    }

    /// Asserts that the claims are refused with these words, and that nothing is stored.
    async fn refuses(&self, claims: &Value, words: &str) {
        let before = self.stored();
        let (browser, response) = self.sign_in(claims).await;
        assert!(
            response.status.is_client_error() && response.text.contains(words),
            "{claims}: {}",
            response.text
        );
        assert!(!browser.cookies.contains_key("mesto_access"));
        assert!(self.stored() == before, "{claims} changed the state");
    }

    fn stored(&self) -> Vec<mesto_booking::Pair> {
        self.app.look(|store| store.scan(&[], &[], Order::Ascending, usize::MAX))
    }

    async fn with_password(&self, email: &str) -> Response {
        let body = json!({"email": email, "password": PASSWORD});
        self.app.send(post("/api/v1/sessions").json(&body)).await
    }
}

/// A cluster in which passwords are off.
pub(crate) async fn without_passwords() -> Fixture {
    let Setup { app, .. } = Setup::new().await;
    let off = put("/api/v1/admin/password-sign-in").token(OPERATOR);
    app.succeeds(off.json(&json!({"enabled": false}))).await;
    app
}

/// Makes an account by a first sign-in through a new provider.
pub(crate) async fn sign_in_through_provider(app: &Fixture, email: &str) {
    let provider = Provider::start().await;
    add(app, &provider).await;

    let mut browser = Browser::new(app);
    let sent = browser.open("/sign-in/providers/1").await;
    let callback = provider.grant(sent.header("location"), &person("1", email));
    assert_eq!(browser.open(&callback).await.status, 303);
}

async fn add(app: &Fixture, provider: &Provider) -> String {
    let body = json!({"name": "Acme <ID>", "issuer": provider.issuer, "client_id": "mesto", "client_secret": SECRET});
    let made = app.send(post(PROVIDERS).token(OPERATOR).json(&body)).await;
    assert_eq!(made.status, 201, "{made:?}");
    made.header("location").to_owned()
}

fn person(subject: &str, email: &str) -> Value {
    json!({"sub": subject, "email": email, "email_verified": true})
}

fn anna_with(name: &str, value: impl Into<Value>) -> Value {
    let mut claims = person("1", ANNA);
    claims[name] = value.into();
    claims
}

#[tokio::test]
async fn a_sign_in_begins_on_one_node_and_ends_once_on_another() {
    let setup = Setup::new().await;
    let mut first = Browser::new(&setup.app);
    let before = setup.stored();
    assert!(first.open("/sign-in").await.text.contains("Sign in with Acme &lt;ID&gt;"));
    let callback = setup.begin(&mut first, &anna_with("name", "Anna")).await;
    assert!(setup.stored() == before);

    let other_node = setup.app.beside();
    let mut second = Browser::new(&other_node);
    assert_eq!(second.open(&callback).await.status, 400, "another browser");
    second.cookies = first.cookies.clone();
    let wrong_state = callback.replace("state=", "state=x");
    for wrong in [wrong_state, format!("{callback}&iss=other")] {
        assert_eq!(second.open(&wrong).await.status, 400, "{wrong}");
    }
    assert_eq!(second.open(&callback).await.header("location"), "/bookings");
    let profile = second.open("/profile").await;
    assert!(profile.text.contains("value=\"Anna\"") && profile.text.contains("has no password"));
    let change = json!({"current_password": PASSWORD, "new_password": PASSWORD});
    let change = post("/api/v1/me/password").token(&second.cookies["mesto_access"]).json(&change);
    assert_eq!(other_node.send(change).await.body["errors"][0]["code"], "no_password");
    assert_eq!(first.open(&callback).await.status, 400, "a replay");
    assert_eq!(setup.app.look(|store| query::totals(store).sessions), 1);
    setup.with_password(ANNA).await.is_problem(401, "bad_credentials");

    let sent = first.open("/sign-in/providers/1?next=//other.example").await;
    let callback = setup.provider.grant(sent.header("location"), &person("1", ANNA));
    let mut altered = Browser::new(&setup.app);
    altered.cookies = first.cookies.clone();
    let cookie = altered.cookies.get_mut("mesto_sign_in").expect("a cookie");
    cookie.replace_range(20..28, "AAAAAAAA");
    assert_eq!(altered.open(&callback).await.status, 400, "a wrong MAC");
    assert_eq!(first.open(&callback).await.header("location"), "/");

    let callback = setup.begin(&mut altered, &person("1", ANNA)).await;
    setup.app.clock.advance_ms(15 * 60 * 1_000);
    assert_eq!(altered.open(&callback).await.status, 400, "too late");
}

#[tokio::test]
async fn a_wrong_id_token_is_refused_and_a_new_key_is_fetched() {
    let setup = Setup::new().await;
    let failed = "did not work";
    for claims in [
        anna_with("nonce", "other"),
        anna_with("aud", "other"),
        anna_with("iss", format!("{}/other", setup.provider.issuer)),
        anna_with("exp", START_MS / 1_000),
        anna_with("sub", "1".repeat(256)),
    ] {
        setup.refuses(&claims, failed).await;
    }
    setup.provider.mock.lock().keys = (0, 1);
    setup.refuses(&person("1", ANNA), failed).await;
    setup.provider.mock.lock().keys = (1, 1);
    setup.provider.mock.lock().userinfo = person("2", ANNA);
    setup.refuses(&json!({"sub": "1"}), failed).await;
    assert_eq!(setup.account(&json!({"sub": "2"})).await["email"], ANNA);
}

#[tokio::test]
async fn only_a_verified_address_joins_an_account_and_locks_out_its_registrant() {
    let setup = Setup::new().await;
    let earlier = setup.app.member(ANNA).await;
    let id = setup.app.succeeds(get("/api/v1/me").token(&earlier)).await["id"].clone();
    let wanted = json!({"name": "t", "scopes": ["read"]});
    let made = setup.app.succeeds(post("/api/v1/me/tokens").token(&earlier).json(&wanted)).await;
    turn_on(&setup.app, &earlier).await;
    setup.refuses(&anna_with("email_verified", false), "has not verified").await;

    assert_eq!(setup.account(&person("1", ANNA)).await["id"], id);
    setup.with_password(ANNA).await.is_problem(401, "bad_credentials");
    for token in [&earlier, made["token"].as_str().expect("a token")] {
        assert_eq!(setup.app.send(get("/api/v1/me").token(token)).await.status, 401);
    }

    // The provider gives the address to somebody else, and then gives Anna a new one.
    setup.refuses(&person("2", ANNA), "linked to another").await;
    let moved = setup.account(&person("1", "a@example.com")).await;
    assert_eq!((&moved["id"], &moved["email"]), (&id, &json!("a@example.com")));
    assert_ne!(setup.account(&person("2", ANNA)).await["id"], id);

    let user = "/api/v1/admin/users/a@example.com";
    setup.app.succeeds(delete(&format!("{user}/identities")).token(OPERATOR)).await;
    assert_eq!(setup.account(&person("3", "a@example.com")).await["id"], id);
    setup.app.succeeds(patch(user).token(OPERATOR).json(&json!({"status": "disabled"}))).await;
    setup.refuses(&person("3", "a@example.com"), "suspended").await;
}

#[tokio::test]
async fn a_user_who_is_signed_in_keeps_the_password_and_is_asked_for_the_second_factor() {
    let setup = Setup::new().await;
    let mut anna = Browser::signed_in(&setup.app, ANNA).await;
    let callback = setup.begin(&mut anna, &person("1", ANNA)).await;
    assert_eq!(anna.open(&callback).await.status, 303);
    let (secret, _) = turn_on(&setup.app, &setup.app.access(ANNA).await).await;

    let (mut browser, asked) = setup.sign_in(&person("1", ANNA)).await;
    let form = asked.form("/sign-in/code");
    assert!(!browser.cookies.contains_key("mesto_access"));
    let used = form.clone().fill("code", &code(&setup.app, &secret));
    assert_eq!(browser.submit(&used).await.status, 401);
    setup.app.clock.advance_ms(30_000);
    let right = form.fill("code", &code(&setup.app, &secret));
    assert_eq!(browser.submit(&right).await.header("location"), "/bookings");
}

#[tokio::test]
async fn wrong_codes_count_together_after_a_password_and_after_a_provider() {
    let setup = Setup::new().await;
    let app = &setup.app;
    let mut anna = Browser::signed_in(app, ANNA).await;
    let callback = setup.begin(&mut anna, &person("1", ANNA)).await;
    anna.open(&callback).await;
    let (secret, _) = turn_on(app, &app.access(ANNA).await).await;

    let (mut browser, asked) = setup.sign_in(&person("1", ANNA)).await;
    let form = asked.form("/sign-in/code");
    let with_password = |code: &str| {
        post("/api/v1/sessions").json(&json!({"email": ANNA, "password": PASSWORD, "code": code}))
    };
    for _ in 0..app.service.limits().failed_sign_ins_per_account / 2 {
        assert_eq!(app.send(with_password("000000")).await.status, 401);
        assert_eq!(browser.submit(&form.clone().fill("code", "000000")).await.status, 401);
    }

    app.clock.advance_ms(30_000);
    let right = code(app, &secret);
    assert_eq!(app.send(with_password(&right)).await.status, 429);
    assert_eq!(browser.submit(&form.fill("code", &right)).await.status, 429);
}

#[tokio::test]
async fn an_administrator_with_an_unverified_address_is_asked_for_the_second_factor() {
    let setup = Setup::new().await;
    let anna = setup.app.admin(ANNA).await;
    turn_on(&setup.app, &anna).await;
    let (browser, asked) = setup.sign_in(&person("1", ANNA)).await;
    asked.form("/sign-in/code");
    assert!(!browser.cookies.contains_key("mesto_access"));
}

#[tokio::test]
async fn claims_set_role_and_plan_but_keep_the_last_administrator() {
    let setup = Setup::new().await;
    let plan = post("/api/v1/admin/plans").token(OPERATOR).json(&json!({"name": "Flex"}));
    let plan = setup.app.succeeds(plan).await["id"].clone();
    setup
        .change(json!({
            "role_claim": "realm_access.roles", "roles": [{"value": "boss", "role": "admin"}],
            "plan_claim": "realm_access.roles", "plans": [{"value": "flex", "plan": "Flex"}],
        }))
        .await;
    let with = |roles: Value| anna_with("realm_access", json!({"roles": roles}));
    let anna = setup.account(&with(json!(["flex", "boss"]))).await;
    assert_eq!((&anna["role"], &anna["plan"]), (&json!("admin"), &plan));
    assert_eq!(setup.account(&with(json!([]))).await["role"], "admin");
    setup.app.admin("root@example.com").await;
    let anna = setup.account(&with(json!([]))).await;
    assert_eq!((&anna["role"], &anna["plan"]), (&json!("member"), &plan));
}

#[tokio::test]
async fn domains_and_the_switch_decide_who_gets_an_account_and_erasure_forgets_the_identity() {
    let setup = Setup::new().await;
    let other = Provider::start().await;
    let listing = json!({"domains": ["example.com"]});
    setup.app.succeeds(patch(&add(&setup.app, &other).await).token(OPERATOR).json(&listing)).await;
    setup.refuses(&person("1", ANNA), "domain").await;
    setup.change(json!({"domains": ["example.com"], "create_accounts": false})).await;
    setup.refuses(&person("1", "anna@example.org"), "domain").await;
    setup.refuses(&person("1", ANNA), "no account").await;

    let invitation = json!({"email": ANNA, "role": "admin"});
    setup.app.succeeds(post("/api/v1/admin/invites").token(OPERATOR).json(&invitation)).await;
    let (browser, _) = setup.sign_in(&person("subject-of-anna", ANNA)).await;
    let token = &browser.cookies["mesto_access"];
    let export = setup.app.succeeds(get("/api/v1/me/export").token(token)).await;
    assert_eq!(export["user"]["role"], "admin");
    assert_eq!(export["identities"][0]["subject"], "subject-of-anna");
    setup.app.succeeds(delete("/api/v1/me").token(token)).await;
    let holds = |bytes: &[u8]| String::from_utf8_lossy(bytes).contains("subject-of-anna");
    assert!(!setup.stored().iter().any(|(key, value)| holds(key) || holds(value)));
}

#[tokio::test]
async fn a_first_sign_in_gets_the_plan_of_its_invitation() {
    let setup = Setup::new().await;
    let admin_post = |path: &str| post(&format!("/api/v1/admin/{path}")).token(OPERATOR);
    let flex = setup.app.succeeds(admin_post("plans").json(&json!({"name": "Flex"}))).await;
    let invitation = json!({"email": ANNA, "plan": "Flex", "plan_from": "2026-03-01"});
    setup.app.succeeds(admin_post("invites").json(&invitation)).await;

    setup.change(json!({"domains": ["example.com"]})).await;
    let anna = setup.account(&person("1", ANNA)).await;
    assert_eq!([&anna["plan"], &anna["plan_from"]], [&flex["id"], &invitation["plan_from"]]);
}

#[tokio::test]
async fn passwords_can_be_off_only_while_there_is_a_provider() {
    let setup = Setup::new().await;
    let app = &setup.app;
    app.register(ANNA).await;
    let turn = |enabled: bool| {
        put("/api/v1/admin/password-sign-in").token(OPERATOR).json(&json!({"enabled": enabled}))
    };
    app.succeeds(turn(false)).await;
    for (path, body) in [
        ("sessions", json!({"email": ANNA, "password": "a wrong password"})),
        ("users", json!({"email": "b@example.com", "password": PASSWORD})),
        ("password-resets", json!({"email": ANNA})),
        ("password-resets/confirm", json!({"token": "t", "password": PASSWORD})),
    ] {
        let refused = app.send(post(&format!("/api/v1/{path}")).json(&body)).await;
        refused.is_problem(403, "passwords_off");
    }
    for path in ["/sign-in", "/register", PASSWORD_RESET_PATH] {
        let page = Browser::new(app).open(path).await;
        assert!(
            page.forms(path).is_empty() && page.links("/sign-in/providers/1").len() == 1,
            "{path}"
        );
    }
    setup.account(&person("2", "b@example.com")).await;
    let remove = delete(&setup.path).token(OPERATOR);
    app.send(remove.clone()).await.is_problem(409, "provider_needed");
    app.succeeds(turn(true)).await;
    app.sign_in(ANNA).await;
    app.succeeds(remove).await;
    app.send(turn(false)).await.is_problem(409, "provider_needed");
}

#[tokio::test]
async fn saving_checks_discovery_and_the_secret_is_never_shown() {
    let setup = Setup::new().await;
    let mut root = super::admin::admin(&setup.app).await;
    let page = setup.path.trim_start_matches("/api/v1");
    let shown = root.open(page).await;
    assert!(shown.text.contains("http://desks.example/sign-in/providers/1/callback"));
    let form = shown.form(page).fill("create_accounts", "yes");
    let elsewhere = form.clone().fill("issuer", &format!("{}/", setup.provider.issuer));
    assert!(root.submit(&elsewhere).await.text.contains("Enter the client secret again"));
    let refused = root.submit(&elsewhere.fill("client_secret", SECRET)).await;
    assert!(
        refused.status == 422 && refused.text.contains("unexpected issuer"),
        "{}",
        refused.text
    );

    assert_eq!(root.submit(&form.fill("name", "New")).await.status, 303);
    setup.account(&person("1", ANNA)).await;
    let list = setup.app.send(get(PROVIDERS).token(OPERATOR)).await;
    assert_eq!(list.body["items"][0]["name"], "New");
    let audit = root.open("/admin/audit").await;
    assert!(audit.text.contains("Identity provider saved"));
    assert!([shown, refused, list, audit].iter().all(|it| !it.text.contains(SECRET)));
}

#[tokio::test]
async fn a_stale_form_keeps_the_mappings_of_both_editors() {
    let setup = Setup::new().await;
    let mut root = super::admin::admin(&setup.app).await;
    let page = setup.path.trim_start_matches("/api/v1");
    let form = root.open(page).await.form(page).fill("role_claim", "groups");

    let theirs = form.clone().fill("role_value", "boss").fill("role", "admin");
    assert_eq!(root.submit(&theirs).await.status, 303);
    let late = root.submit(&form.fill("role_value", "all staff").fill("role", "member")).await;
    assert_eq!(late.status, 412);

    let fields = late.form(page).fields;
    let values = fields.iter().filter(|(name, value)| name == "role_value" && !value.is_empty());
    assert_eq!(Vec::from_iter(values.map(|(_, value)| value)), ["boss", "all staff"]);
}

#[tokio::test]
async fn a_new_address_keeps_the_second_factor_and_its_reset_ends_an_older_identity() {
    const NEW: &str = "a@example.com";
    let setup = Setup::new().await;
    let app = &setup.app;
    let mut anna = Browser::signed_in(app, ANNA).await;
    let callback = setup.begin(&mut anna, &person("1", ANNA)).await;
    anna.open(&callback).await;
    let session = app.access(ANNA).await;
    let id = app.succeeds(get("/api/v1/me").token(&session)).await["id"].clone();
    turn_on(app, &session).await;
    let change = patch(&format!("/api/v1/admin/users/{ANNA}")).token(OPERATOR);
    app.succeeds(change.json(&json!({"email": NEW}))).await;
    app.succeeds(post("/api/v1/password-resets").json(&json!({"email": NEW}))).await;
    let token = app.mail_queue.take_newest_to(NEW).expect("an email").token;
    let body = json!({"token": token.reveal(), "password": "another long password"});
    app.succeeds(post("/api/v1/password-resets/confirm").json(&body)).await;
    assert_ne!(setup.account(&person("1", ANNA)).await["id"], id);

    let change = patch(&format!("/api/v1/admin/users/{NEW}")).token(OPERATOR);
    app.succeeds(change.json(&json!({"email": "b@example.com"}))).await;
    let (browser, asked) = setup.sign_in(&person("2", "b@example.com")).await;
    asked.form("/sign-in/code");
    assert!(!browser.cookies.contains_key("mesto_access"));
}
