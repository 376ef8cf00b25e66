//! Peers that have names, and a resolver that is slow, down or out of date.

use std::fs;
use std::net::TcpStream;
use std::process::Command;

use serde_json::json;

use super::machine::{Machine, until};
use super::processes::Cluster;

impl Cluster {
    /// A running cluster whose peer addresses are `node-N.test`, which `resolver.c` resolves.
    async fn with_names(size: u64) -> Self {
        let mut cluster = Self::prepare(size, "");
        let source = cluster.folder().join("resolver.c");
        fs::write(source, include_str!("resolver.c")).expect("our own folder");
        let compiled = Command::new("cc")
            .args(["-shared", "-fPIC", "-o", "resolver.so", "resolver.c"])
            .current_dir(cluster.folder())
            .status();
        assert!(compiled.expect("a C compiler").success());

        let mut config = fs::read_to_string(cluster.config()).expect("our own file");
        for id in cluster.ids() {
            let (_, peer) = cluster.addresses(id);
            config = config.replace(&peer, &peer.replace("127.0.0.1", &format!("node-{id}.test")));
            cluster.set_name(id, "127.0.0.1", 0);
        }
        fs::write(cluster.config(), config).expect("our own file");

        for id in cluster.ids() {
            cluster.spawn_with_names(id);
        }
        cluster.done(&["cluster", "init", "--timeout-s", "60"]);
        cluster.ready().await;
        cluster
    }

    fn set_name(&self, id: u64, ip: &str, delay_ms: u64) {
        let file = self.folder().join(format!("node-{id}.test"));
        fs::write(file, format!("{ip} {delay_ms}")).expect("our own folder");
    }

    fn remove_name(&self, id: u64) {
        fs::remove_file(self.folder().join(format!("node-{id}.test"))).expect("our own file");
    }

    fn spawn_with_names(&mut self, id: u64) {
        let mut command = self.serve(id);
        command.env("LD_PRELOAD", self.folder().join("resolver.so")).env("NAMES", self.folder());
        self.spawn_as(id, command);
    }
}

#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: LD_PRELOAD")]
async fn a_node_listens_where_its_name_leads_now() {
    let mut cluster = Cluster::with_names(1).await;
    let (port, _) = cluster.peer_ports(1);
    let notes = cluster.data(1).join("notes.json");
    let remembers = |ip| fs::read_to_string(&notes).is_ok_and(|text| text.contains(ip));
    until("it remembers its address", || remembers("127.0.0.1"));

    cluster.kill(1);
    cluster.set_name(1, "127.0.0.2", 1_500);
    cluster.spawn_with_names(1);
    cluster.ready().await;
    TcpStream::connect(("127.0.0.2", port)).expect("it listens at the new address");
    until("it remembers the new one", || remembers("127.0.0.2"));

    cluster.kill(1);
    cluster.remove_name(1);
    cluster.spawn_with_names(1);
    cluster.ready().await;
    TcpStream::connect(("127.0.0.2", port)).expect("it starts without a resolver");
}

#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: LD_PRELOAD")]
async fn a_stale_name_that_leads_to_a_stranger_only_raises_the_alarm() {
    let mut cluster = Cluster::with_names(3).await;
    cluster.space("house", 1).await;
    let people = cluster.people("member", 1).await;
    for id in cluster.ids() {
        cluster.kill(id);
    }

    let mut stranger = Machine::new();
    stranger.peer = cluster.addresses(3).1;
    stranger.set_up("init", 0);
    stranger.serve();
    until("the stranger serves", || stranger.is_ready());
    let account = json!({"email": "stranger@example.org", "password": "a-long-password"});
    let request = cluster.http.post(format!("http://{}/api/v1/users", stranger.http));
    let request = request.bearer_auth(stranger.read("operator.token").trim());
    let response = request.json(&account).send().await.expect("a response");
    assert_eq!(response.status(), 201);

    cluster.spawn_with_names(1);
    cluster.spawn_with_names(2);
    cluster.ready().await;
    let has_alarm = async || {
        let view = cluster.view(1).await.expect("a response");
        view["problems"].to_string().contains("another cluster")
    };
    cluster.until("the alarm is raised", has_alarm).await;
    assert!(cluster.book_day(1, &people, 1).await > 0);
    assert!(stranger.is_ready());

    cluster.remove_name(3);
    cluster.until("the alarm ends", async || !has_alarm().await).await;
    assert!(cluster.book_day(2, &people, 2).await > 0);
}
