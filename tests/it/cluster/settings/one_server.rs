//! What one server with default settings keeps safe: its backups, its metrics and erased people.

use std::fs;
use std::path::PathBuf;

use jiff::SignedDuration;
use mesto_testing::folders::files;
use mesto_testing::processes::OPERATOR;
use reqwest::Method;
use serde_json::{Value, json};

use super::Cluster;
use crate::cluster::age_keys::KEY;

impl Cluster {
    fn daily_backups(&self) -> Vec<PathBuf> {
        let folder = self.data(1).with_added_extension("backups");
        let mut all = if folder.is_dir() { files(&folder) } else { Vec::new() };
        all.retain(|file| file.extension().is_some_and(|extension| extension == "backup"));
        all.sort();
        all
    }

    async fn as_operator(&self, method: Method, path: &str, body: Option<Value>) -> Value {
        let response = self.call(1, method, path, Some(OPERATOR), None, body.as_ref()).await;
        let response = response.expect("it answers");
        assert!(response.status.is_success(), "{response:?}");
        response.body
    }

    fn write_identity(&self) -> String {
        let file = self.folder().join("backup-key.txt");
        fs::write(&file, KEY.secret).expect("our own folder");
        file.display().to_string()
    }
}

fn has_text(file: &PathBuf, text: &str) -> bool {
    fs::read(file).is_ok_and(|bytes| String::from_utf8_lossy(&bytes).contains(text))
}

#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(not(debug_assertions), ignore = "a release build has no test clock")]
async fn a_new_installation_keeps_a_week_of_daily_backups_which_restore_finds() {
    // The story ends today, because `mesto restore` has the real clock.
    let ago = |days: i64| SignedDuration::from_hours(-24 * days);
    let server = Cluster::prepare(1, "");
    server.set_wall_clock(1, ago(25));
    let mut server = server.begin().await;
    server.person("anna").await;
    server.until("there is a backup", || async { server.daily_backups().len() == 1 }).await;
    let first = server.daily_backups().remove(0);
    server.person("bert").await;

    // However long the server was off, the seven newest stay.
    for days in [24, 23, 22, 21, 20, 10, 0] {
        assert!(first.exists());
        let newest = server.daily_backups().pop();
        server.terminate(1);
        server.set_wall_clock(1, ago(days));
        server.spawn(1);
        server.until("another is made", || async { server.daily_backups().pop() > newest }).await;
    }
    server.until("the first has expired", || async { !first.exists() }).await;
    assert_eq!(server.daily_backups().len(), 7);
    assert!(server.finding("no_backup").await["detail"].to_string().contains("daily backup"));

    server.terminate(1);
    fs::remove_dir_all(server.data(1)).expect("our own folder");
    fs::write(first.with_file_name("2999-01-01.backup"), "of a wrong clock")
        .expect("our own folder");
    assert!(server.typed("restore", "", 0).contains("can be booked again"));
    server.spawn(1);
    server.ready().await;
    server.as_operator(Method::GET, "/admin/users/bert@example.org", None).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_damaged_daily_backup_is_written_again_and_one_that_cannot_be_is_a_problem() {
    let server = Cluster::prepare(1, "").begin().await;
    server.person("anna").await;
    server.until("there is a backup", || async { server.daily_backups().len() == 1 }).await;
    let file = server.daily_backups().remove(0);

    fs::write(&file, "damaged").expect("our own file");
    server.until("it is whole again", || async { !has_text(&file, "damaged") }).await;

    let folder = file.parent().expect("a folder");
    fs::remove_dir_all(folder).expect("our own folder");
    fs::write(folder, "").expect("our own folder");
    assert!(server.finding("backup").await["detail"].to_string().contains("no backup of today"));
    server.typed("doctor", "", 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn every_backup_is_encrypted_once_there_is_a_recipient() {
    let server = Cluster::prepare(1, "").begin().await;
    server.person("anna").await;
    server.until("there is a backup", || async { server.daily_backups().len() == 1 }).await;
    let daily = server.daily_backups().remove(0);

    server.typed(&format!("config set backup.recipient={}", KEY.public), "", 0);
    let single = server.folder().join("single");
    server.typed(&format!("backup {}", single.display()), "", 0);
    server.until("it is encrypted", || async { has_text(&daily, "age-encryption") }).await;

    let identity = server.write_identity();
    for file in [single, daily] {
        assert!(!has_text(&file, "anna@example.org"));
        let (restored, _) =
            Cluster::restored(&format!("{} --copy --identity {identity}", file.display())).await;
        restored.as_operator(Method::GET, "/admin/users/anna@example.org", None).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_erased_members_address_leaves_the_mail_folder() {
    let server = Cluster::prepare(1, "").begin().await;
    let anna = server.with_member().await;
    let bert = server.person("bert").await;
    for person in [&anna, &bert] {
        server.book_one(person).await;
    }
    let has_mail =
        |name: &str| files(&server.data(1).join("mail")).iter().any(|file| has_text(file, name));
    server.until("both have an email", || async { has_mail("anna@") && has_mail("bert@") }).await;

    let erased = server.call(1, Method::DELETE, "/me", Some(&anna.token), None, None).await;
    assert!(erased.expect("it answers").status.is_success());

    server.until("hers are gone", || async { !has_mail("anna@") }).await;
    assert!(has_mail("bert@"));
}

#[tokio::test(flavor = "multi_thread")]
async fn an_erased_customers_address_leaves_the_mail_folder() {
    let server = Cluster::prepare(1, "").begin().await;
    let anna = server.with_member().await;
    server.book_one(&anna).await;
    let cell = server.cells("house", 0, &anna.token).await.pop().expect("a free cell");
    let guest = json!({"name": "Gil", "email": "gil@example.org"});
    let booking = json!({
        "desk": cell.desk, "starts_at": cell.starts_at, "without_host": true, "guest": guest
    });
    server.typed("admin grant anna@example.org", "", 0);
    let booked =
        server.call(1, Method::POST, "/bookings", Some(&anna.token), Some("gil"), Some(&booking));
    let booked = booked.await.expect("it answers");
    assert_eq!(booked.status, 201, "{booked:?}");
    let has_mail =
        |name: &str| files(&server.data(1).join("mail")).iter().any(|file| has_text(file, name));
    server.until("both have an email", || async { has_mail("anna@") && has_mail("gil@") }).await;

    let id = booked.body["customer"].as_str().expect("a customer");
    server.as_operator(Method::DELETE, &format!("/admin/customers/{id}"), None).await;

    server.until("his are gone", || async { !has_mail("gil@") }).await;
    assert!(has_mail("anna@"));
}

#[tokio::test(flavor = "multi_thread")]
async fn an_erasure_removes_an_email_that_an_earlier_release_has_written() {
    let server = Cluster::prepare(1, "").begin().await;
    let anna = server.with_member().await;
    let email = server.data(1).join("mail/000000000000001-welcome.eml");
    fs::create_dir_all(server.data(1).join("mail")).expect("our own folder");
    fs::write(&email, "To: anna@example.org\r\nSubject: Welcome\r\n\r\nHello\r\n").expect("ours");

    let erased = server.call(1, Method::DELETE, "/me", Some(&anna.token), None, None).await;
    assert!(erased.expect("it answers").status.is_success());

    server.until("it is gone", || async { !email.exists() }).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_metrics_need_a_token_through_a_proxy() {
    let server = Cluster::prepare(1, "").begin().await;
    let metrics = || server.http.get(server.url(1, "/metrics"));
    let proxied = || metrics().header("x-forwarded-for", "203.0.113.9");

    for (request, status) in
        [(metrics(), 200), (proxied(), 401), (proxied().bearer_auth(OPERATOR), 200)]
    {
        assert_eq!(request.send().await.expect("it answers").status(), status);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restore_to_an_earlier_moment_repeats_or_names_what_was_withdrawn_since() {
    let mut old = Cluster::prepare(1, "[backup]\nto = 'archive'").begin().await;
    let [anna, bert, vera] =
        [old.person("anna").await, old.person("bert").await, old.person("vera").await];
    old.typed("admin grant vera@example.org", "", 0);
    let scopes = json!({"name": "Script", "scopes": ["read"]});
    let token = old.post(1, "/me/tokens", &bert.token, &scopes).await.body;
    old.await_archive().await;
    let index = old.view(1).await.expect("it answers")["nodes"][0]["applied"].take();

    let suspension = Some(json!({"status": "disabled"}));
    old.as_operator(Method::PATCH, &format!("/admin/users/{}", vera.id), suspension).await;
    old.as_operator(Method::DELETE, &format!("/admin/users/{}", anna.id), None).await;
    let path = format!("/me/tokens/{}", token["id"].as_str().expect("an id"));
    old.call(1, Method::DELETE, &path, Some(&bert.token), None, None).await.expect("it answers");
    old.await_archive().await;
    old.terminate(1);

    let source = format!("{} --until {index}", old.folder().join("archive").display());
    for (flags, status, word) in [(" --copy --bring-back", 200, "UNDONE"), ("", 401, "repeated")] {
        let (new, printed) = Cluster::restored(&format!("{source}{flags}")).await;

        for what in
            ["vera@example.org: was suspended", &format!("{} was erased", anna.id), "API token"]
        {
            assert!(
                printed.lines().any(|line| line.starts_with(word) && line.contains(what)),
                "{printed}"
            );
        }
        for token in [&vera.token, &anna.token, token["token"].as_str().expect("a token")] {
            assert_eq!(new.get(1, "/me", token).await.status, status);
        }
        assert_eq!(new.get(1, "/me", &bert.token).await.status, 200);
        let proof = new.as_operator(Method::GET, "/admin/audit/proof", None).await;
        assert_eq!(proof["complete"], true, "{proof}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_second_restore_to_a_moment_compares_with_the_history_of_that_moment() {
    let mut old = Cluster::prepare(1, "").begin().await;
    let archive = old.folder().join("archive").display().to_string();
    old.typed(&format!("config set backup.to={archive}"), "", 0);
    let applied = async || old.view(1).await.expect("it answers")["nodes"][0]["applied"].take();
    old.await_archive().await;
    let too_early = applied().await;
    let vera = old.person("vera").await;
    let wanted = applied().await;
    let suspension = Some(json!({"status": "disabled"}));
    old.as_operator(Method::PATCH, &format!("/admin/users/{}", vera.id), suspension).await;
    old.await_archive().await;
    old.terminate(1);

    let (mut first, _) = Cluster::restored(&format!("{archive} --until {too_early}")).await;
    first.person("bert").await;
    first.await_archive().await;
    first.terminate(1);
    let (second, printed) = Cluster::restored(&format!("{archive} --until {wanted}")).await;

    assert_eq!(second.get(1, "/me", &vera.token).await.status, 401, "{printed}");
    assert!(printed.contains("repeat every later suspension"), "{printed}");
}
