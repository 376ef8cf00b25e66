//! `mesto admin`: creating, inviting and rescuing accounts while registration is closed.

use std::io::Write as _;
use std::process::{Output, Stdio};

use mesto_service::shared::{Clock as _, SystemClock};
use reqwest::Method;
use serde_json::{Value, json};

use super::api::{PASSWORD, Response};
use super::processes::{Cluster, OPERATOR};
use crate::api::accounts::credentials::code_at;

const ANNA: &str = "anna+desk@example.org";

async fn send(
    cluster: &Cluster,
    method: Method,
    path: &str,
    token: Option<&str>,
    body: Option<&Value>,
) -> Response {
    let response = cluster.call(1, method, path, token, None, body).await;
    response.expect("the node lives")
}

async fn closed_cluster() -> Cluster {
    let cluster = Cluster::prepare(1, "").begin().await;
    let closed = json!({"registration": {"policy": "invitation"}});
    let response =
        send(&cluster, Method::PATCH, "/admin/settings", Some(OPERATOR), Some(&closed)).await;
    assert_eq!(response.status, 200, "{response:?}");
    cluster
}

async fn sign_in(cluster: &Cluster, password: &str) -> Response {
    let body = json!({"email": ANNA, "password": password});
    send(cluster, Method::POST, "/sessions", None, Some(&body)).await
}

fn with_input(cluster: &Cluster, words: &[&str], input: &str) -> Output {
    let mut command = cluster.mesto(words);
    command.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.stderr(Stdio::piped()).spawn().expect("mesto runs");
    let mut stdin = child.stdin.take().expect("it is piped");
    stdin.write_all(input.as_bytes()).expect("it is read");
    drop(stdin);
    child.wait_with_output().expect("our own child")
}

fn error_of(output: Output) -> String {
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    assert!(output.stdout.is_empty(), "{output:?}");
    String::from_utf8(output.stderr).expect("UTF-8")
}

#[tokio::test(flavor = "multi_thread")]
async fn an_administrator_is_created_and_rescued() {
    let cluster = closed_cluster().await;
    let first = cluster.done(&["admin", "create", ANNA, "--name", "Анна"]);
    let first = first.trim_end();
    let session = sign_in(&cluster, first).await;
    let token = session.body["access_token"].as_str().expect("a session");
    let me = cluster.get(1, "/me", token).await.body;
    assert_eq!([&me["role"], &me["display_name"]], ["admin", "Анна"]);

    let set_up = send(&cluster, Method::POST, "/me/totp", Some(token), None).await;
    let secret = set_up.body["secret"].as_str().expect("a secret");
    let code = json!({"code": code_at(SystemClock.now_ms(), secret)});
    let confirmed = cluster.post(1, "/me/totp/confirm", token, &code).await;
    assert!(confirmed.status.is_success(), "{confirmed:?}");

    let second = cluster.done(&["admin", "reset-password", &ANNA.to_uppercase()]);
    let second = second.trim_end();
    assert_eq!(cluster.get(1, "/me", token).await.status, 401);
    assert_ne!(sign_in(&cluster, second).await.status, 201);
    assert!(cluster.done(&["admin", "reset-totp", ANNA]).contains("is off"));
    assert!(cluster.done(&["admin", "reset-totp", ANNA]).contains("has no"));
    assert_eq!(sign_in(&cluster, first).await.status, 401);
    assert_eq!(sign_in(&cluster, second).await.status, 201);

    let reset = ["admin", "reset-password", ANNA, "--password-stdin"];
    let chosen = " with spaces, и по-русски ";
    let output = with_input(&cluster, &reset, &format!("{chosen}\r\n"));
    assert!(output.status.success() && output.stdout.is_empty(), "{output:?}");
    assert_eq!(sign_in(&cluster, chosen).await.status, 201);

    let audit = cluster.get(1, "/admin/audit?actor=operator", OPERATOR).await;
    for kind in ["invite_made", "password_changed", "second_factor_off"] {
        assert!(audit.body.to_string().contains(kind), "{kind}: {audit:?}");
    }
    let logged = cluster.logged(1);
    for secret in [first, second, chosen] {
        assert!(!logged.contains(secret), "{logged}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_invitation_link_has_the_public_url_that_the_cluster_stores() {
    let cluster = closed_cluster().await;
    cluster.done(&["config", "set", "mail.public_url=https://desks.example.com/"]);
    let link = cluster.done(&["admin", "invite", ANNA]);
    let path = link.strip_prefix("https://desks.example.com/");
    assert!(path.is_some_and(|it| !it.starts_with('/')), "{link}");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_invitation_link_fills_in_the_form_for_one_address() {
    let cluster = closed_cluster().await;
    let link = cluster.done(&["admin", "invite", ANNA, "--role", "member"]);
    let link = url::Url::parse(link.trim_end()).expect("a link, and nothing else");
    let (_, token) = link.query_pairs().next().expect("a token");
    let page = cluster.http.get(link.as_str()).send().await;
    let page = page.expect("the node lives").text().await.expect("a page");
    for value in [ANNA, &token] {
        assert!(page.contains(&format!("value=\"{value}\"")), "{page}");
    }
    let register = async |email: &str| {
        let body = json!({"email": email, "password": PASSWORD, "invite": token});
        send(&cluster, Method::POST, "/users", None, Some(&body)).await
    };
    assert_eq!(register("boris@example.org").await.code(), "invite_invalid");
    assert_eq!(register(ANNA).await.body["role"], "member");
    assert!(!cluster.logged(1).contains(&*token));

    for verb in ["create", "invite"] {
        let error = error_of(with_input(&cluster, &["admin", verb, ANNA], ""));
        assert!(error.contains("has an account already"), "{error}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_refused_command_names_the_cause_and_leaves_nothing() {
    let cluster = closed_cluster().await;
    let create = ["admin", "create", ANNA, "--password-stdin"];
    for (input, cause) in [("", "one line"), ("one\ntwo\n", "one line"), ("tiny\n", "/password")] {
        let error = error_of(with_input(&cluster, &create, input));
        assert!(error.contains(cause) && !error.contains("tiny"), "{error}");
    }
    for (verb, email, cause) in [
        ("reset-password", ANNA, "no account has the address"),
        ("reset-totp", ANNA, "no account has the address"),
        ("create", "anna", "not an email address"),
        ("invite", "anna@", "/email"),
    ] {
        let error = error_of(with_input(&cluster, &["admin", verb, email], ""));
        assert!(error.contains(cause), "{error}");
    }
    let mut stranger = cluster.mesto(&["admin", "create", ANNA]);
    stranger.env("MESTO_OPERATOR_TOKEN", OPERATOR.to_uppercase());
    assert!(error_of(stranger.output().expect("mesto runs")).contains("401"));
    for list in ["/admin/users", "/admin/invites"] {
        assert_eq!(cluster.get(1, list, OPERATOR).await.body["items"], json!([]));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn invite_and_grant_warn_of_an_unverified_address() {
    let cluster = Cluster::prepare(1, "").begin().await;
    let stranger = json!({"email": ANNA, "password": PASSWORD});
    send(&cluster, Method::POST, "/users", None, Some(&stranger)).await;
    let invited = error_of(with_input(&cluster, &["admin", "invite", ANNA], ""));
    let granted = with_input(&cluster, &["admin", "grant", ANNA], "");
    assert!(granted.status.success(), "{granted:?}");
    assert_eq!(granted.stdout, format!("{ANNA} has the role admin\n").as_bytes());
    let remedy = format!("`mesto admin reset-password {ANNA} --take-over`");
    for said in [invited, String::from_utf8(granted.stderr).expect("UTF-8")] {
        assert!(said.contains("is unverified") && said.contains(&remedy), "{said}");
    }
    let password = cluster.done(&["admin", "reset-password", ANNA, "--take-over"]);
    assert_eq!(sign_in(&cluster, PASSWORD).await.status, 401);
    assert_eq!(sign_in(&cluster, password.trim_end()).await.status, 201);
}
