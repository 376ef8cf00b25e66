//! Files that override the stored settings, or differ between nodes.

use reqwest::Method;
use serde_json::json;

use super::{Cluster, MockServer, count, mail_to};
use crate::cluster::age_keys::{KEY, OTHER_KEY};

fn mail_table(server: &MockServer) -> String {
    let port = server.port;
    format!(
        "[mail]\ntransport = 'smtp'\nsmtp_host = '127.0.0.1'\nsmtp_port = {port}\nsmtp_tls = 'none'\n"
    )
}

#[tokio::test(flavor = "multi_thread")]
async fn a_forgotten_file_is_named_and_loses_no_email() {
    let mut cluster = Cluster::start("").await;
    let server = MockServer::start().await;
    let anna = cluster.with_member().await;
    for id in [1, 2] {
        cluster.restart_with(id, &mail_table(&server)).await;
    }
    let finding = cluster.finding_where("settings_differ", |it| it["node"] == 3).await;
    assert_eq!(finding["severity"], "problem");
    assert!(cluster.typed("doctor", "", 1).contains("mail.smtp_host"));
    assert!(cluster.typed("cluster status --check", "", 0).contains("settings_differ"));

    let reset = json!({"email": anna.email});
    let asked = cluster.call(3, Method::POST, "/password-resets", None, None, Some(&reset));
    assert!(asked.await.expect("a response").status.is_success());
    cluster.await_emails(&server, "password-reset", 1).await;
    cluster.lead(3).await;
    cluster.book_one(&anna).await;
    cluster.await_emails(&server, "text/calendar", 1).await;
    assert_eq!(count(&server, "text/calendar"), 1);

    let adopted = cluster.typed("config adopt", "", 0);
    assert!(adopted.contains("mail.transport = smtp"), "{adopted}");
    cluster.no_finding("settings_differ").await;
    let said = cluster.typed("config set mail.smtp_host=localhost", "", 0);
    assert!(said.contains("nodes 1 and 2"), "{said}");
    assert_eq!(cluster.setting("mail.smtp_host")["overridden_on"], json!([1, 2]));
}

#[tokio::test(flavor = "multi_thread")]
async fn emails_wait_while_the_only_node_with_a_mail_server_is_down() {
    let mut cluster = Cluster::start("").await;
    let server = MockServer::start().await;
    let anna = cluster.with_member().await;
    cluster.restart_with(3, &mail_table(&server)).await;
    let have_noted =
        || async { [1, 2].iter().all(|id| cluster.data(*id).join("notes.json").exists()) };
    cluster.until("the others know of the mail server", have_noted).await;
    for id in [1, 2, 3] {
        cluster.terminate(id);
    }
    cluster.spawn(1);
    cluster.spawn(2);
    cluster.ready().await;
    cluster.book_one(&anna).await;
    cluster.finding("mail_outage").await;
    cluster.typed(&format!("config set {}", mail_to(&server)), "", 0);
    cluster.await_emails(&server, "text/calendar", 1).await;
    cluster.no_finding("mail_outage").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn another_recipient_on_one_node_is_named() {
    let mut cluster = Cluster::start("").await;
    let ours = KEY.public;
    let other = OTHER_KEY.public;
    let to = cluster.folder().join("archive").display().to_string();
    cluster.typed(&format!("config set backup.recipient={ours}"), "", 0);
    cluster.typed(&format!("config set backup.to={to}"), "", 0);
    cluster.restart_with(2, &format!("[backup]\nto = '{to}'\nrecipient = '{other}'\n")).await;
    let detail = "node 2 differs from nodes 1 and 3 in backup.recipient";
    cluster.finding_where("settings_differ", |it| it["detail"] == detail).await;
}
