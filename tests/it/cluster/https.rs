//! HTTPS from files: what clients and commands see, bad files, and reloading.
//!
//! `scripts/steps/acme` tests ACME.

use std::fs;
use std::path::Path;
use std::sync::LazyLock;
use std::time::Duration;

use jiff::{Timestamp, tz::TimeZone};
use mesto::config::{Config, ConfigError};
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair, date_time_ymd};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

use super::machine::{Machine, joined};
use super::monitoring::metric_names;
use super::processes::{Cluster, OPERATOR};

const NAME: &str = "desks.test";
const FILES: &str = "[tls]\ncert_file = \"cert.pem\"\nkey_file = \"key.pem\"\n";
const EXPIRY: &str = "mesto_tls_certificate_expiry_timestamp_seconds";

/// A cluster with a certificate for [`NAME`] from a private authority.
struct Site {
    cluster: Cluster,
    authority: CertifiedIssuer<'static, KeyPair>,
}

impl Site {
    fn prepare(size: u64, more: &str) -> Self {
        let mut params = CertificateParams::default();
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let subject = &mut params.distinguished_name;
        subject.push(rcgen::DnType::CommonName, "authority");
        let authority = CertifiedIssuer::self_signed(params, new_key()).expect("a certificate");
        let cluster = Cluster::prepare(size, &format!("{FILES}{more}"));
        let site = Self { cluster, authority };
        site.write("ca.pem", &site.authority.pem());
        site.issue(year_after(2));
        site
    }

    fn start(mut self) -> Self {
        for id in self.cluster.ids() {
            self.cluster.spawn(id);
        }
        self.cluster.done(&["cluster", "init", "--timeout-s", "60"]);
        self.cluster.done(&["cluster", "wait", "--timeout-s", "60"]);
        self
    }

    fn path(&self, file: &str) -> String {
        self.cluster.folder().join(file).display().to_string()
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.path(file), text).expect("the folder is writable");
    }

    /// Writes a new key, and a certificate that expires when `year` begins.
    fn issue(&self, year: i32) {
        let mut params = CertificateParams::new([NAME.to_owned()]).expect("a name");
        params.not_after = date_time_ymd(year, 1, 1);
        let key = new_key();
        let certificate = params.signed_by(&key, &self.authority);
        self.write("cert.pem", &certificate.expect("a certificate").pem());
        self.write("key.pem", &key.serialize_pem());
    }

    /// Asks node 1 on a new connection, verifying as a browser does.
    async fn get(&self, path: &str) -> reqwest::Response {
        let address: std::net::SocketAddr = self.cluster.address(1).parse().expect("an address");
        let root = reqwest::Certificate::from_der(self.authority.der()).expect("a certificate");
        let builder = mesto_raft::http_client_builder().tls_certs_only([root]);
        let client = builder.resolve(NAME, address).build().expect("a client");
        let request = client.get(format!("https://{NAME}:{}{path}", address.port()));
        request.send().await.expect("a verified response")
    }

    async fn expiry_s(&self) -> i64 {
        let metrics = self.get("/metrics").await.text().await.expect("a text");
        let value = metrics.lines().find_map(|line| line.strip_prefix(EXPIRY));
        value.expect("the metric").trim().parse().expect("a number")
    }

    /// Sends SIGHUP to node 1, and waits until it logs `wanted`.
    async fn reload(&self, wanted: &str) {
        let from = self.cluster.logged(1).len();
        Cluster::signal_pid(self.cluster.pid(1), "HUP");
        let is_logged = || async { self.cluster.logged(1)[from..].contains(wanted) };
        self.cluster.until(wanted, is_logged).await;
    }

    /// Runs a command that must fail, and checks its message.
    fn fails(&self, words: &[&str], wanted: &str) -> String {
        let output = self.cluster.mesto(words).output().expect("mesto runs");
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert!(!output.status.success(), "{words:?}: {text}");
        assert!(text.contains(wanted), "{words:?}: {text}");
        text
    }
}

fn new_key() -> KeyPair {
    KeyPair::generate().expect("a key")
}

/// The year that is `years` after the one in which this run began.
fn year_after(years: i32) -> i32 {
    static BEGAN: LazyLock<Timestamp> = LazyLock::new(Timestamp::now);
    i32::from(BEGAN.to_zoned_datetime(TimeZone::UTC).year()) + years
}

fn start_of(year: i32) -> i64 {
    date_time_ymd(year, 1, 1).unix_timestamp()
}

#[tokio::test(flavor = "multi_thread")]
async fn clients_get_https_and_a_reload_takes_only_a_good_certificate() {
    let site = Site::prepare(1, "[http]\nheader_read_ms = 3000\n").start();
    let address = site.cluster.address(1);
    let mut stalled = TcpStream::connect(&address).await.expect("a connection");
    stalled.write_all(&[0x16, 3]).await.expect("it is open");

    let page = site.get("/sign-in").await;
    let cookie = page.headers()["set-cookie"].to_str().expect("a text");
    assert!(cookie.starts_with("__Host-") && cookie.contains("; Secure"));
    for response in [page, site.get("/api/v1/nothing").await] {
        let hsts = &response.headers()["strict-transport-security"];
        assert_eq!(hsts, "max-age=31536000");
    }
    let metrics = site.get("/metrics").await.text().await.expect("a text");
    let rules = metric_names(include_str!("../../../packaging/monitoring/alerts.yml"));
    for name in rules.iter().filter(|name| name.starts_with("mesto_tls_")) {
        assert!(metric_names(&metrics).contains(name), "{name}");
    }
    let plain = site.cluster.url(1, "/api/v1/cluster");
    let plain = site.cluster.http.get(plain).bearer_auth(OPERATOR).send();
    let plain = plain.await.expect("a response");
    assert_eq!(plain.status(), 400);
    assert!(plain.text().await.expect("a text").contains("use https://"));

    site.write("key.pem", &new_key().serialize_pem());
    site.reload("the key does not match").await;
    site.write("cert.pem", "-----BEGIN CERTIFICATE-----\nMIIB");
    site.reload("is damaged or cut off").await;
    site.issue(2020);
    site.reload("is not valid now").await;
    assert_eq!(site.expiry_s().await, start_of(year_after(2)));
    // From 2050 on, a certificate writes its dates in another form.
    site.issue(year_after(30));
    site.reload("applied=\"tls.cert_file, tls.key_file\"").await;
    assert_eq!(site.expiry_s().await, start_of(year_after(30)));

    let mut rest = Vec::new();
    let closed = tokio::time::timeout(Duration::from_secs(30), stalled.read_to_end(&mut rest));
    assert!(closed.await.is_ok(), "a stalled handshake stays open");
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_verify_nodes_that_they_know_by_ip_address() {
    let site = Site::prepare(2, "").start();
    let cluster = &site.cluster;
    // A node's own TLS is no proxy.
    assert!(!cluster.done(&["cluster", "status", "--check"]).contains("untrusted_proxy"));
    cluster.done(&["backup", &site.path("backup")]);

    // With a URL, the configuration is not consulted, and node 2 is known only from the membership.
    let url = format!("https://{}", cluster.address(1));
    let ca = site.path("ca.pem");
    let status = |more: &[&'static str], with_ca: bool| {
        let mut words = vec!["cluster", "status", "--check", "--server", &url];
        words.extend(more);
        words.extend(["--ca-file", &ca].into_iter().filter(|_| with_ca));
        words
    };
    site.fails(&status(&["--tls-name", NAME], false), "--ca-file");
    site.fails(&status(&[], true), "--tls-name");
    site.fails(&status(&["--tls-name", "other.test"], true), "not trusted");
    let shown = cluster.done(&status(&["--tls-name", NAME], true));
    assert!(shown.contains(&cluster.address(2)), "{shown}");
    let mut by_system = cluster.mesto(&status(&["--tls-name", NAME], false));
    let output = by_system.env("SSL_CERT_FILE", &ca).output();
    assert!(output.expect("mesto runs").status.success());
    let plain = format!("http://{}", cluster.address(1));
    site.fails(&["cluster", "snapshot", "--server", &plain], "use https://");
    site.fails(&status(&["--server", "http://127.0.0.1:1"], true), "scheme");

    // `restore` must notice the old nodes, whether or not it can verify them.
    let config = fs::read_to_string(cluster.config()).expect("it was written");
    let config = config.replace("\"node-", "\"new-");
    site.write("with.toml", &config);
    site.write("without.toml", &config.replace(FILES, ""));
    for (file, wanted) in [("with.toml", "serves:"), ("without.toml", "a node runs at")] {
        let backup = site.path("backup");
        let config = site.path(file);
        site.fails(&["restore", &backup, "--config", &config], wanted);
    }

    // The file is renewed, and the nodes still have the old certificate: only its authority can
    // vouch for it.
    site.issue(year_after(3));
    site.fails(&["cluster", "status", "--check"], "--ca-file");
    cluster.done(&["cluster", "status", "--check", "--ca-file", &ca]);
}

#[test]
fn a_node_does_not_start_with_bad_files_and_quotes_no_key() {
    let site = Site::prepare(1, "");
    let key = new_key().serialize_pem();
    let refuse = |wanted: &str| {
        for words in [&["serve", "--node", "1"][..], &["check-config"]] {
            let text = site.fails(words, wanted);
            assert!(key.lines().all(|line| !text.contains(line)), "{text}");
        }
    };
    site.write("key.pem", &key);
    refuse("the key does not match");
    site.write("key.pem", &site.authority.pem());
    refuse("holds no private key");
    fs::remove_file(site.path("key.pem")).expect("our own file");
    refuse("cannot read tls.key_file");
    site.write("cert.pem", &key);
    refuse("holds no certificate");
}

#[test]
fn unsound_tls_settings_are_named() {
    let parse = |tls: &str| {
        let node = "[[nodes]]\nid = 1\nhttp = 'a:1'\npeer = 'a:2'\ndata = 'd'";
        Config::parse(&format!("{node}\n[tls]\n{tls}"), "test", Path::new("/"))
    };
    let one = "acme_domains = ['a.test']\n";
    for (tls, key) in [
        ("cert_file = 'c'", "key_file"),
        ("key_file = 'k'", "cert_file"),
        (&format!("{one}cert_file='c'\nkey_file='k'"), "acme_domains"),
        ("acme_email = 'a@a.test'", "acme_domains"),
        ("acme_domains = ['*.a.test']", "acme_domains[0]"),
        ("acme_domains = ['https://a.test']", "acme_domains[0]"),
        ("acme_domains = ['a.test:443']", "acme_domains[0]"),
        ("acme_domains = ['10.0.0.1']", "acme_domains[0]"),
        ("acme_domains = ['место.test']", "acme_domains[0]"),
        ("acme_domains = ['a.test', 'A.test']", "acme_domains[1]"),
        (&format!("{one}acme_email = 'nobody'"), "acme_email"),
        (&format!("{one}acme_directory='http://a'"), "acme_directory"),
    ] {
        let Err(ConfigError::Unsound { problems, .. }) = parse(tls) else {
            panic!("{tls} is not refused as unsound");
        };
        let keys: Vec<_> = problems.into_iter().map(|problem| problem.key).collect();
        assert_eq!(keys, [format!("tls.{key}")], "{tls}");
    }
    let config = parse("acme_domains = ['A.test']").expect("it is sound");
    assert_eq!(config.public_url(&config.nodes[0].http), "https://a.test");
}

#[tokio::test(flavor = "multi_thread")]
async fn init_writes_the_table_and_a_machine_that_joins_serves_https_too() {
    let site = Site::prepare(1, "");
    let mut first = Machine::new();
    let init = |key: &str| {
        let cert = site.path("cert.pem");
        let key = site.path(key);
        format!("init --cert-file {cert} --key-file {key}")
    };
    let said = first.set_up(&init("ca.pem"), 1);
    assert!(said.contains("ca.pem") && !first.path("").exists(), "{said}");
    let said = first.set_up("init --acme-domain https://desks.test", 1);
    assert!(said.contains("must be a DNS name"), "{said}");

    first.set_up(&init("key.pem"), 0);
    first.serve();
    let second = joined(&first.token(""));
    second.await_members(&[1, 2], &[]);
    let ca = site.path("ca.pem");
    let http = &second.http;
    let server = format!("--server https://{http} --tls-name {NAME} --ca-file {ca}");
    second.run(&format!("cluster rotate operator-token {server}"), 0);
    first.await_members(&[1, 2], &[]);
}
