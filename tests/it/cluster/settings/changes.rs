//! `mesto config` and `mesto mail test` in a running cluster.

use std::fs;

use reqwest::Method;
use serde_json::json;

use super::{Cluster, MockServer, count, mail_to};
use crate::api::mail::mock_server::closed_port;
use crate::cluster::processes::OPERATOR;

#[tokio::test(flavor = "multi_thread")]
async fn mail_backup_and_webhooks_are_set_once_and_outlive_the_leader() {
    let mut cluster = Cluster::start("").await;
    let server = MockServer::start().await;
    let anna = cluster.with_member().await;
    let said = cluster.typed("mail test anna@example.org", "", 1);
    assert!(said.contains("only written to a file"), "{said}");
    let webhook = json!({"url": format!("http://127.0.0.1:{}/", server.port)});
    let refused = cluster.post(2, "/admin/webhooks", OPERATOR, &webhook).await;
    assert_eq!(refused.body["errors"][0]["code"], "address_forbidden");

    let archive = cluster.folder().join("archive");
    let mail = mail_to(&server);
    let to = archive.display();
    cluster.typed(&format!("config set {mail} mail.public_url=https://desks.example"), "", 0);
    cluster.typed(&format!("config set backup.to={to} webhooks.allowed_networks=127.0.0.1"), "", 0);
    server.always("DOT", "250 queued as 4711");
    assert!(cluster.typed("mail test boris@example.org", "", 0).contains("4711"));
    assert_eq!(cluster.post(2, "/admin/webhooks", OPERATOR, &webhook).await.status, 201);
    cluster.book_one(&anna).await;
    cluster.await_emails(&server, "To: anna@", 1).await;

    let leader = cluster.leader().await;
    cluster.kill(leader);
    let before = count(&server, "desks.example");
    cluster.book_one(&anna).await;
    cluster.await_emails(&server, "desks.example", before + 1).await;
    let has_base =
        || async { cluster.json("doctor --json")["backup"]["base_time_ms"].as_u64() > Some(0) };
    cluster.until("a base is written", has_base).await;
    let folders = fs::read_dir(&archive).expect("it exists").flatten();
    assert_eq!(folders.filter(|entry| entry.file_name() != "heads").count(), 1);

    cluster.typed("config unset backup.to mail.transport", "", 0);
    cluster.finding("no_backup").await;
    cluster.finding("mail_not_sent").await;
    assert_eq!(cluster.setting("mail.smtp_port")["source"], "cluster");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_wrong_value_or_an_unreachable_server_changes_nothing() {
    let cluster = Cluster::prepare(1, "").begin().await;
    let server = MockServer::start().await;
    let (_socket, closed) = closed_port();
    let mail = mail_to(&server);
    let before = cluster.json("config show --json");
    server.always("MAIL", "550 not this sender");
    let bucket = format!("backup.to=s3://bucket/a backup.s3_endpoint=http://127.0.0.1:{closed}");
    for (values, cause) in [
        ("mail.from=a@example.org mail.smtp_port=many", "mail.smtp_port: must be a whole number"),
        ("mail.spool=/tmp", "no such key"),
        ("raft.heartbeat_ms=60", "no such key"),
        ("mail.from", "not KEY=VALUE"),
        ("mail.from=a@example.org mail.from=b@example.org", "twice"),
        ("mail.smtp_password=hunter2", "rotate data-key"),
        ("mail.transport=smtp mail.smtp_user=a", "mail.smtp_password"),
        ("mail.smtp_tls=none mail.smtp_user=a", "in the clear"),
        (&mail, "not this sender"),
        (&mail.replace(&server.port.to_string(), &closed.to_string()), "cannot connect"),
        ("backup.to=/no/such/mount/archive", "mount"),
        (&bucket, "credentials"),
    ] {
        let said = cluster.typed(&format!("config set {values}"), "", 1);
        assert!(said.contains(cause) && !said.contains("hunter2"), "{values}: {said}");
    }
    assert_eq!(cluster.json("config show --json"), before);

    cluster.typed("cluster rotate data-key", "", 0);
    let keys = "backup.s3_access_key_id=- backup.s3_secret_access_key=-";
    let said = cluster.typed(&format!("config set {bucket} {keys}"), "id\nhunter2\n", 1);
    assert!(said.contains("backup.to: ") && !said.contains("hunter2"), "{said}");
    assert_eq!(cluster.json("config show --json"), before);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_secret_is_never_shown_or_stored_in_clear_and_only_the_operator_has_access() {
    const SECRET: &str = "a secret of a mail server";
    let mut cluster = Cluster::prepare(1, "").begin().await;
    cluster.typed("cluster rotate data-key", "", 0);
    let mut printed = cluster.typed("config set mail.smtp_password=-", &format!("{SECRET}\r\n"), 0);
    cluster.typed("cluster rotate data-key", "", 0);
    printed += &(cluster.typed("config show", "", 0) + &cluster.typed("config show --json", "", 0));
    assert_eq!(cluster.setting("mail.smtp_password")["stored"], true);
    cluster.typed("doctor", "", 0);

    let anna = cluster.person("anna").await;
    cluster.typed("admin grant anna@example.org", "", 0);
    let nested = json!({"mail": {"from": "desks@example.org", "smtp_port": 25}});
    for (token, status) in [(&*anna.token, 403), (OPERATOR, 200)] {
        assert_eq!(cluster.get(1, "/cluster/config", token).await.status, status);
        let patch = cluster.call(
            1,
            Method::PATCH,
            "/cluster/config",
            Some(token),
            Some("a"),
            Some(&nested),
        );
        assert_eq!(patch.await.expect("a response").status, status);
    }
    assert_eq!(cluster.setting("mail.smtp_port")["value"], 25);
    let audit = cluster.get(1, "/admin/audit?limit=100", OPERATOR).await.body.to_string();
    assert_eq!(audit.matches(r#""kind":"config_changed""#).count(), 2, "{audit}");

    cluster.terminate(1);
    assert!(!(printed + &audit + &cluster.logged(1)).contains(SECRET));
    let mut search = std::process::Command::new("grep");
    let found = search.args(["-rqF", SECRET]).arg(cluster.data(1)).status();
    assert_eq!(found.expect("grep runs").code(), Some(1));
}
