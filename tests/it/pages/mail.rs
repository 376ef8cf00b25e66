//! Tests of the mail settings page and of the doctor's part of the cluster page.
//!
//! They use a node's real settings and a mock mail server.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use axum::http::StatusCode;
use futures_util::{FutureExt, future::BoxFuture};
use mesto::{config::Config, node::LiveSettings};
use mesto_booking::model::ConfigSecret;
use mesto_service::FieldError;
use mesto_service::shared::{BackupReport, DataKeys, IpNetwork, MailRoute, NodeReport};
use mesto_service::use_cases::{
    Configurator, Email, Setting, SettingChanges, SmtpProblem, StatedOrigin, StoredConfig,
};
use serde_json::Value;
use tempfile::TempDir;

use super::{
    admin::admin,
    browser::{Browser, Form},
};
use crate::api::{
    fixture::{Fixture, Response, START_MS},
    mail::mock_server::{MockServer, closed_port},
};

const PAGE: &str = "/admin/mail";
const DATA_KEY: &str = "the data key";
const LOOPBACK: &str = "[webhooks]\nallowed_networks = ['127.0.0.1']\n";

/// A node's settings. A login needs TLS, which the mock server lacks, so a failure of TLS counts as
/// a passed check.
struct Settings {
    live: LiveSettings,
    amend_report: fn(&mut NodeReport),
    _folder: TempDir,
}

impl Configurator for Settings {
    fn settings(&self) -> Vec<Setting> {
        self.live.settings()
    }

    fn local_values(&self) -> SettingChanges {
        self.live.local_values()
    }

    fn parse(&self, key: &str, value: &Value) -> Result<Value, FieldError> {
        self.live.parse(key, value)
    }

    fn check<'a>(
        &'a self,
        new: &'a StoredConfig,
        changed: &'a BTreeSet<String>,
    ) -> BoxFuture<'a, Result<(), Vec<FieldError>>> {
        let lacks_tls =
            |it: &FieldError| SmtpProblem::of_report(&it.detail) == Some(SmtpProblem::Tls);
        let pass = move |errors: Vec<FieldError>| errors.iter().all(lacks_tls).ok_or(errors);
        let checked = self.live.check(new, changed);
        checked.map(move |result| result.or_else(pass)).boxed()
    }

    fn origin(&self) -> StatedOrigin {
        self.live.origin()
    }

    fn callable_networks(&self) -> Vec<IpNetwork> {
        self.live.callable_networks()
    }

    fn mail_folders(&self) -> Vec<PathBuf> {
        self.live.mail_folders()
    }

    fn send_now<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<String, String>> {
        self.live.send_now(email)
    }

    fn report(&self) -> NodeReport {
        let mut report = self.live.report();
        (self.amend_report)(&mut report);
        report
    }
}

/// Gives the node the settings of a file with these tables.
pub(crate) fn configure(app: &Fixture, tables: &str, amend_report: fn(&mut NodeReport)) {
    let folder = TempDir::new().expect("a folder");
    let text = format!("[[nodes]]\nid = 1\nhttp = 'a:1'\npeer = 'a:2'\ndata = 'data'\n{tables}");
    let config = Config::parse(&text, "test", Path::new("/")).expect("a sound file");
    let http = config.nodes[0].http.clone();
    let data = folder.path().to_owned();
    let keys = Arc::new(DataKeys::default());
    keys.add(DATA_KEY);
    let live = LiveSettings::new(&config, http, data, app.replica.clone(), keys);
    app.service.set_configurator(Arc::new(Settings { live, amend_report, _folder: folder }));
}

fn node(tables: &str) -> Fixture {
    let app = Fixture::new();
    app.service.data_keys().add(DATA_KEY);
    configure(&app, tables, |_| {});
    app
}

fn stored(app: &Fixture) -> StoredConfig {
    app.look(|store| StoredConfig::read(store, app.service.data_keys()))
}

fn secret(app: &Fixture, secret: ConfigSecret) -> Option<String> {
    stored(app).secrets.remove(&secret).flatten()
}

/// The form of a provider, filled in for a server on loopback.
async fn form(root: &mut Browser<'_>, provider: &str, port: u16, tls: &str) -> Form {
    let page = root.open(&format!("{PAGE}?provider={provider}")).await;
    let form = page.form(PAGE).fill("smtp_host", "127.0.0.1");
    form.fill("smtp_port", &port.to_string())
        .fill("smtp_tls", tls)
        .fill("from", "Nevsky <desks@example.com>")
}

#[track_caller]
fn says(page: &Response, status: StatusCode, texts: &[&str]) {
    assert_eq!(page.status, status, "{}", page.text);
    for text in texts {
        assert!(page.text.contains(text), "{text} in {}", page.text);
    }
}

#[tokio::test]
async fn owner_is_led_to_the_page_saves_a_server_and_gets_a_test_email() {
    let app = node(LOOPBACK);
    let server = MockServer::start().await;
    let mut root = admin(&app).await;
    let warned = ["/admin/letters", "/admin/setup/members", "/admin/settings"];
    for path in warned {
        says(&root.open(path).await, StatusCode::OK, &["Email is not set up.", PAGE]);
    }
    for path in ["/admin/setup", "/admin/cluster"] {
        assert_eq!(root.open(path).await.links(PAGE), [PAGE], "{path}");
    }
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    for (browser, is_told) in [(&mut root, true), (&mut anna, false)] {
        let reset = browser.open("/password-reset").await.form("/password-reset");
        let sent = browser.submit(&reset.fill("email", "anna@example.com")).await;
        assert_eq!(sent.text.contains(PAGE), is_told, "{}", sent.text);
    }

    let form = form(&mut root, "smtp", server.port, "none").await;
    assert_eq!(form.value("public_url"), "http://desks.example");
    let saved = root.submit(&form).await;
    let page = root.follow(&saved).await;
    says(
        &page,
        StatusCode::OK,
        &["Saved.", "from Nevsky &lt;desks@example.com&gt; through 127.0.0.1"],
    );
    assert_eq!(root.submit(&form).await.status, StatusCode::SEE_OTHER);
    for path in warned {
        assert!(!root.open(path).await.text.contains("not set up"), "{path}");
    }

    let test = page.form("/admin/mail/test");
    server.always("DOT", "250 queued as <4F2>");
    says(
        &root.submit(&test).await,
        StatusCode::OK,
        &["accepted the email to root@example.com", "250 queued as &lt;4F2&gt;"],
    );
    assert!(server.accepted.lock()[0].contains("To: root@example.com"));
    server.always("RCPT", "550 5.1.1 <script>");
    says(
        &root.submit(&test).await,
        StatusCode::UNPROCESSABLE_ENTITY,
        &["refuses this recipient", "550 5.1.1 &lt;script&gt;"],
    );
    let bad = root.submit(&test.fill("to", "nobody")).await;
    says(&bad, StatusCode::UNPROCESSABLE_ENTITY, &["aria-invalid", "value=\"nobody\""]);
}

#[tokio::test]
async fn refused_form_changes_nothing_and_keeps_all_but_the_secret() {
    let app = node(LOOPBACK);
    let (_socket, port) = closed_port();
    let mut root = admin(&app).await;
    root.language = "de";
    let form = form(&mut root, "smtp", port, "starttls").await;
    let form = form.fill("smtp_user", "desks").fill("smtp_password", "s3cret-word");
    for (name, value, text) in [
        ("smtp_user", "desks", "Der Mailserver ist nicht erreichbar"),
        ("smtp_port", "70000", "von 1 bis 65535"),
        ("smtp_host", "", "about-smtp_host"),
        ("smtp_user", "", "aria-invalid"),
        ("from", "Our Space", "eine gültige E-Mail-Adresse"),
        ("public_url", "https://a.example/desks", "ohne Pfad"),
    ] {
        let sent = form.clone().fill(name, value);
        let page = root.submit(&sent).await;
        says(&page, StatusCode::UNPROCESSABLE_ENTITY, &["Es wurde nichts geändert", text]);
        assert!(!page.text.contains("s3cret-word"));
        for kept in ["smtp_host", "smtp_port", "smtp_user", "public_url"] {
            assert_eq!(page.form(PAGE).value(kept), sent.value(kept), "{kept}");
        }
    }
    assert!(stored(&app) == StoredConfig::default());
}

#[tokio::test]
async fn private_address_is_refused_without_a_connection() {
    let app = node("");
    let server = MockServer::start().await;
    let mut root = admin(&app).await;
    let form = form(&mut root, "smtp", server.port, "none").await;
    says(
        &root.submit(&form).await,
        StatusCode::UNPROCESSABLE_ENTITY,
        &["private network", "webhooks.allowed_networks"],
    );
    assert!(server.commands.lock().is_empty());
}

#[tokio::test]
async fn secret_is_kept_unseen_and_does_not_follow_to_another_host() {
    let app = node(LOOPBACK);
    let server = MockServer::start().await;
    let mut root = admin(&app).await;
    let first = form(&mut root, "smtp", server.port, "starttls").await;
    let first = first.fill("smtp_user", "desks").fill("smtp_password", " s3cret word");
    let saved = root.submit(&first).await;
    let page = root.follow(&saved).await;
    assert!(page.text.contains("keep the saved one") && !page.text.contains("s3cret"));

    let again = form(&mut root, "smtp", server.port, "starttls").await;
    let moved = root.submit(&again.clone().fill("smtp_host", "localhost")).await;
    says(&moved, StatusCode::UNPROCESSABLE_ENTITY, &["never sent to another server"]);
    let renamed = root.submit(&again.clone().fill("from", "new@example.com")).await;
    assert_eq!(renamed.status, StatusCode::SEE_OTHER, "{}", renamed.text);
    assert_eq!(secret(&app, ConfigSecret::SmtpPassword).as_deref(), Some(" s3cret word"));
    let late = root.submit(&again.fill("from", "late@example.com")).await;
    says(&late, StatusCode::PRECONDITION_FAILED, &["Someone made changes", "new@example.com"]);

    let anonymous = form(&mut root, "smtp", server.port, "none").await;
    root.submit(&anonymous.fill("smtp_user", "")).await;
    assert_eq!(secret(&app, ConfigSecret::SmtpPassword), None);
}

#[tokio::test]
async fn presets_fill_in_the_server_and_replace_each_others_login() {
    let app = node(LOOPBACK);
    let server = MockServer::start().await;
    let mut root = admin(&app).await;
    for (provider, host) in [("gmail", "smtp.gmail.com"), ("microsoft", "smtp.office365.com")] {
        let form = root.open(&format!("{PAGE}?provider={provider}")).await.form(PAGE);
        assert_eq!((form.value("smtp_host"), form.value("smtp_port")), (host, "587"));
    }
    let json = |key: &str| Some(stored(&app).config.values.remove(key)?.json);

    let gmail = form(&mut root, "gmail", server.port, "starttls").await.fill("from", "");
    let gmail =
        gmail.fill("smtp_user", "desks@example.com").fill("smtp_password", "abcd efgh ijkl mnop");
    root.submit(&gmail).await;
    assert_eq!(json("mail.from").as_deref(), Some("\"desks@example.com\""));
    assert_eq!(secret(&app, ConfigSecret::SmtpPassword).as_deref(), Some("abcdefghijklmnop"));

    let (_socket, port) = closed_port();
    let token_url = format!("http://127.0.0.1:{port}/token");
    let microsoft = form(&mut root, "microsoft", server.port, "starttls").await;
    let microsoft =
        microsoft.fill("smtp_user", "desks@example.com").fill("smtp_oauth_client_id", "client-1");
    let microsoft = microsoft.fill("smtp_oauth_client_secret", "Q8~value");
    let refused = root.submit(&microsoft.clone().fill("tenant", "a/b")).await;
    says(&refused, StatusCode::UNPROCESSABLE_ENTITY, &["ID or domain"]);
    assert!(!refused.text.contains("Q8~value"));
    let saved = root.submit(&microsoft.fill("tenant", &token_url)).await;
    assert_eq!(root.follow(&saved).await.form(PAGE).value("tenant"), token_url);
    assert_eq!(secret(&app, ConfigSecret::SmtpClientSecret).as_deref(), Some("Q8~value"));
    assert_eq!(secret(&app, ConfigSecret::SmtpPassword), None);

    let plain = form(&mut root, "smtp", server.port, "none").await;
    root.submit(&plain).await;
    assert_eq!(json("mail.smtp_oauth_token_url"), None);
    assert!(stored(&app).secrets.is_empty());
}

#[tokio::test]
async fn page_names_what_only_the_operator_can_change() {
    let server = MockServer::start().await;
    let app = node(&format!("{LOOPBACK}[mail]\nfrom = 'file@example.com'"));
    let mut root = admin(&app).await;
    let sent = form(&mut root, "smtp", server.port, "none").await;
    let saved = root.submit(&sent).await;
    says(
        &root.follow(&saved).await,
        StatusCode::OK,
        &["<code>mail.from</code> on node 1", "from file@example.com"],
    );

    for (tables, format, text) in
        [("[mail]\ntransport = 'file'", 8, "turns sending off"), ("", 7, "mesto cluster upgrade")]
    {
        let app = node(&format!("{LOOPBACK}{tables}"));
        app.replica.set_format(format);
        let mut root = admin(&app).await;
        let sent = form(&mut root, "smtp", server.port, "none").await;
        says(&root.submit(&sent).await, StatusCode::CONFLICT, &[text]);
        assert!(stored(&app) == StoredConfig::default());
    }

    let app = Fixture::new();
    configure(&app, LOOPBACK, |_| {});
    let mut root = admin(&app).await;
    let sent = form(&mut root, "smtp", server.port, "starttls").await;
    let refused = root.submit(&sent.fill("smtp_user", "a").fill("smtp_password", "b")).await;
    says(
        &refused,
        StatusCode::UNPROCESSABLE_ENTITY,
        &["mesto cluster rotate data-key", "until there is a key"],
    );
}

#[tokio::test]
async fn cluster_page_shows_findings_tolerance_and_the_age_of_the_backup() {
    let app = node("");
    let page = admin(&app).await.open("/admin/cluster").await;
    let advice = [
        "Cluster is healthy",
        "There is no continuous backup",
        "id=\"tolerated\">0<",
        "id=\"backup-age\">Off<",
    ];
    says(&page, StatusCode::OK, &advice);

    let app = Fixture::new();
    configure(&app, "", |report| {
        let problems = [("disk_full", "<no> room"), ("of_a_later_build", "new")];
        report.problems.extend(problems.map(|(kind, detail)| (kind.to_owned(), detail.to_owned())));
        report.backup = Some(BackupReport { age_s: 5_400, base_time_ms: START_MS });
    });
    let page = admin(&app).await.open("/admin/cluster").await;
    let problems = [
        "A disk is full",
        "&lt;no&gt; room",
        "<code>mesto cluster snapshot</code>",
        "A node reports a problem",
        "1\u{a0}h 30\u{a0}min behind",
        "Last full backup",
    ];
    says(&page, StatusCode::OK, &problems);
    assert!(!page.text.contains("Cluster is healthy"));
}

#[tokio::test]
async fn a_form_promises_an_email_only_with_a_mail_server() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let promises = [
        ("/password-reset", "email you a link"),
        ("/profile", "send a link there"),
        ("/admin/invites", "is emailed an invitation"),
    ];

    for (path, promise) in promises {
        assert!(!root.open(path).await.text.contains(promise), "{path}");
    }

    configure(&app, "", |report| report.mail = MailRoute::Smtp);
    for (path, promise) in promises {
        says(&root.open(path).await, StatusCode::OK, &[promise]);
    }
}
