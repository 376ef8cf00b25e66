//! Starting, killing and looking at the processes of a cluster.

use std::fs;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use serde_json::Value;
use tempfile::TempDir;

const SECRET: &str = "the-cluster-secret-of-a-test-0123456789";
pub const OPERATOR: &str = "the-operator-token-of-a-test-0123456789";

/// A cluster whose nodes are processes.
pub struct Cluster {
    folder: TempDir,
    binary: PathBuf,
    nodes: Vec<NodeProcess>,
    pub http: reqwest::Client,
}

struct NodeProcess {
    id: u64,
    http: u16,
    peer: u16,
    child: Option<Child>,
}

impl Cluster {
    /// Three nodes, bootstrapped, serving. `raft` is put into the configuration's `[raft]` table.
    pub async fn start(raft: &str) -> Self {
        let cluster = Self::prepare(3, raft);
        cluster.begin().await
    }

    /// Writes the configuration of `size` nodes, and starts none.
    pub fn prepare(size: u64, raft: &str) -> Self {
        let folder = TempDir::new().expect("a temporary folder");
        let ports = free_ports(usize::try_from(size * 2).expect("a few"));
        let mut config = format!("[raft]\n{raft}\n");
        let mut nodes = Vec::new();
        for (id, ports) in (1..=size).zip(ports.chunks_exact(2)) {
            let (http, peer) = (ports[0], ports[1]);
            config += &Self::entry(id, http, peer);
            nodes.push(NodeProcess {
                id,
                http,
                peer,
                child: None,
            });
        }
        fs::write(folder.path().join("cluster.toml"), config).expect("the folder is writable");
        // This fails only if a provider is installed already.
        let _ = rustls::crypto::ring::default_provider().install_default();
        let http = reqwest::Client::builder()
            .no_proxy()
            .tls_certs_only([])
            .timeout(Duration::from_secs(15))
            .build()
            .expect("an HTTP client");
        Self {
            folder,
            binary: built_binary(),
            nodes,
            http,
        }
    }

    /// Adds a machine to the configuration, without starting it or making it a member. Returns its node id.
    pub fn extend(&mut self) -> u64 {
        let id = self.nodes.iter().map(|node| node.id).max().unwrap_or(0) + 1;
        let ports = free_ports(2);
        let config = fs::read_to_string(self.config()).expect("it was written before");
        let entry = Self::entry(id, ports[0], ports[1]);
        fs::write(self.config(), config + &entry).expect("the folder is writable");
        self.nodes.push(NodeProcess {
            id,
            http: ports[0],
            peer: ports[1],
            child: None,
        });
        id
    }

    /// Gives a stopped node another peer port in the configuration.
    pub fn move_peer_port(&mut self, id: u64) {
        let (_, old) = self.addresses(id);
        let node = self.nodes.iter_mut().find(|node| node.id == id);
        node.expect("a node of this cluster").peer = free_ports(1)[0];
        let config = fs::read_to_string(self.config()).expect("it was written before");
        let config = config.replace(&old, &self.addresses(id).1);
        fs::write(self.config(), config).expect("the folder is writable");
    }

    fn entry(id: u64, http: u16, peer: u16) -> String {
        format!(
            "[[nodes]]\nid = {id}\nhttp = \"127.0.0.1:{http}\"\npeer = \"127.0.0.1:{peer}\"\ndata = \"node-{id}\"\n"
        )
    }

    /// Lets a machine that runs empty join the cluster through node `through`.
    pub fn add(&self, id: u64, through: u64) {
        let (http, peer) = self.addresses(id);
        let (id, server) = (id.to_string(), self.address(through));
        self.done(&[
            "cluster",
            "add-node",
            "--id",
            &id,
            "--http",
            &http,
            "--peer",
            &peer,
            "--server",
            &server,
            "--timeout-s",
            "60",
        ]);
    }

    /// Runs a `mesto` command, which must succeed, and returns its output.
    pub fn done(&self, words: &[&str]) -> String {
        let output = self.mesto(words).output().expect("mesto runs");
        let text = |bytes| String::from_utf8_lossy(bytes).into_owned();
        assert!(
            output.status.success(),
            "{words:?}: {}{}",
            text(&output.stdout),
            text(&output.stderr)
        );
        text(&output.stdout)
    }

    /// Starts all nodes and initializes the cluster.
    pub async fn begin(mut self) -> Self {
        for id in self.ids() {
            self.spawn(id);
        }
        for id in self.ids() {
            self.until(&format!("node {id} lives"), || {
                self.answers(id, "/livez", 200)
            })
            .await;
        }
        self.done(&["cluster", "init"]);
        self.ready().await;
        self
    }

    pub fn ids(&self) -> Vec<u64> {
        self.nodes.iter().map(|node| node.id).collect()
    }

    /// The nodes that run.
    pub fn running(&self) -> Vec<u64> {
        self.nodes
            .iter()
            .filter(|node| node.child.is_some())
            .map(|node| node.id)
            .collect()
    }

    fn node(&self, id: u64) -> &NodeProcess {
        self.nodes
            .iter()
            .find(|node| node.id == id)
            .expect("a node of this cluster")
    }

    /// The configuration file.
    pub fn config(&self) -> PathBuf {
        self.folder.path().join("cluster.toml")
    }

    /// The folder that everything of this cluster is in.
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Where a node serves clients.
    pub fn address(&self, id: u64) -> String {
        self.addresses(id).0
    }

    /// Returns a node's client address and peer address.
    pub fn addresses(&self, id: u64) -> (String, String) {
        let node = self.node(id);
        let address = |port| format!("127.0.0.1:{port}");
        (address(node.http), address(node.peer))
    }

    /// The folder of a node.
    pub fn data(&self, id: u64) -> PathBuf {
        self.folder.path().join(format!("node-{id}"))
    }

    /// Runs later commands, and nodes that start later, with another binary.
    pub fn use_binary(&mut self, binary: &Path) {
        binary.clone_into(&mut self.binary);
    }

    /// The `mesto` command with this cluster's configuration and secrets.
    pub fn mesto(&self, words: &[&str]) -> Command {
        let mut command = Command::new(&self.binary);
        command
            .args(words)
            // Set for the whole shell, they would put all nodes into one folder.
            .env_remove("MESTO_DATA_DIR")
            .env_remove("MESTO_NODE")
            .env("MESTO_CONFIG", self.config())
            .env("MESTO_CLUSTER_SECRET", SECRET)
            .env("MESTO_OPERATOR_TOKEN", OPERATOR);
        command
    }

    /// Starts node `id` on its folder.
    pub fn spawn(&mut self, id: u64) {
        let command = self.mesto(&["serve", "--node", &id.to_string()]);
        self.spawn_as(id, command);
    }

    /// Starts a node with a limit of `files` open files.
    pub fn spawn_with_files(&mut self, id: u64, files: u64) {
        let mesto = self.mesto(&["serve", "--node", &id.to_string()]);
        let mut command = Command::new("sh");
        command.args(["-c", &format!("ulimit -n {files} && exec \"$0\" \"$@\"")]);
        command.arg(mesto.get_program()).args(mesto.get_args());
        for (name, value) in mesto.get_envs() {
            match value {
                Some(value) => command.env(name, value),
                None => command.env_remove(name),
            };
        }
        self.spawn_as(id, command);
    }

    /// Starts `command` as node `id`.
    pub fn spawn_as(&mut self, id: u64, mut command: Command) {
        let log = fs::File::options()
            .create(true)
            .append(true)
            .open(self.log(id))
            .expect("the folder is writable");
        let errors = log.try_clone().expect("a second handle");
        let child = command
            .stdin(Stdio::null())
            .stdout(log)
            .stderr(errors)
            .spawn()
            .expect("mesto starts");
        let node = self
            .nodes
            .iter_mut()
            .find(|node| node.id == id)
            .expect("a node of this cluster");
        assert!(node.child.is_none(), "node {id} runs already");
        node.child = Some(child);
    }

    fn log(&self, id: u64) -> PathBuf {
        self.folder.path().join(format!("node-{id}.log"))
    }

    /// Returns a node's log so far.
    pub fn logged(&self, id: u64) -> String {
        fs::read_to_string(self.log(id)).expect("the node has a log")
    }

    /// SIGKILL.
    pub fn kill(&mut self, id: u64) {
        let mut child = self.take(id);
        child.kill().expect("our own child");
        child.wait().expect("our own child");
    }

    /// SIGTERM; waits until the process has ended, and demands that it ended well.
    pub fn terminate(&mut self, id: u64) {
        let mut child = self.take(id);
        Self::signal_pid(child.id(), "TERM");
        let deadline = Instant::now() + Duration::from_secs(20);
        loop {
            if let Some(status) = child.try_wait().expect("our own child") {
                assert!(status.success(), "node {id} ended with {status}");
                return;
            }
            assert!(
                Instant::now() < deadline,
                "node {id} did not stop:\n{}",
                self.logged(id)
            );
            std::thread::sleep(Duration::from_millis(10));
        }
    }

    /// SIGSTOP or SIGCONT.
    pub fn pause(&self, id: u64, paused: bool) {
        Self::signal_pid(self.pid(id), if paused { "STOP" } else { "CONT" });
    }

    /// The process of node `id`.
    pub fn pid(&self, id: u64) -> u32 {
        self.node(id).child.as_ref().expect("it runs").id()
    }

    /// SIGKILL, while the cluster is borrowed; [`Cluster::reap`] must follow.
    pub fn kill_pid(pid: u32) {
        Self::signal_pid(pid, "KILL");
    }

    /// A signal to one of our own processes.
    pub fn signal_pid(pid: u32, name: &str) {
        let status = Command::new("kill")
            .args([format!("-{name}"), pid.to_string()])
            .status();
        assert!(
            status.is_ok_and(|status| status.success()),
            "cannot send SIG{name}"
        );
    }

    /// Waits for the end of node `id`, which was signalled before.
    pub fn reap(&mut self, id: u64) -> ExitStatus {
        self.take(id).wait().expect("our own child")
    }

    fn take(&mut self, id: u64) -> Child {
        let node = self
            .nodes
            .iter_mut()
            .find(|node| node.id == id)
            .expect("a node of this cluster");
        node.child.take().expect("it runs")
    }

    /// `http://127.0.0.1:PORT` of node `id` and `path`.
    pub fn url(&self, id: u64, path: &str) -> String {
        format!("http://127.0.0.1:{}{path}", self.node(id).http)
    }

    async fn answers(&self, id: u64, path: &str, status: u16) -> bool {
        let response = self
            .http
            .get(self.url(id, path))
            .timeout(Duration::from_secs(2))
            .send()
            .await;
        response.is_ok_and(|response| response.status() == status)
    }

    /// Waits until every running node can serve.
    pub async fn ready(&self) {
        for node in self.nodes.iter().filter(|node| node.child.is_some()) {
            let what = format!("node {} serves", node.id);
            self.until(&what, || self.answers(node.id, "/readyz", 200))
                .await;
        }
    }

    /// Polls `condition` until it holds; fails after half a minute, with every node's log.
    pub async fn until<F: Future<Output = bool>>(&self, what: &str, condition: impl Fn() -> F) {
        let deadline = Instant::now() + Duration::from_secs(30);
        while !condition().await {
            if Instant::now() > deadline {
                let logs = self
                    .ids()
                    .into_iter()
                    .map(|id| format!("--- node {id}\n{}", tail(&self.log(id))));
                panic!(
                    "waited in vain: {what}\n{}",
                    logs.collect::<Vec<_>>().join("\n")
                );
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    /// The cluster as node `id` sees it.
    pub async fn view(&self, id: u64) -> Option<Value> {
        let request = self
            .http
            .get(self.url(id, "/api/v1/cluster"))
            .bearer_auth(OPERATOR);
        let response = request.timeout(Duration::from_secs(2)).send().await.ok()?;
        response.error_for_status().ok()?.json().await.ok()
    }

    /// The leader by the word of any running node but `except`.
    pub async fn leader_but(&self, except: Option<u64>) -> u64 {
        let deadline = Instant::now() + Duration::from_secs(20);
        loop {
            for node in self.nodes.iter().filter(|node| node.child.is_some()) {
                let view = self.view(node.id).await;
                let leader = view.as_ref().and_then(|view| view["leader"].as_u64());
                if let Some(leader) = leader.filter(|leader| Some(*leader) != except) {
                    return leader;
                }
            }
            assert!(Instant::now() < deadline, "no leader was found");
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    }

    /// The leader.
    pub async fn leader(&self) -> u64 {
        self.leader_but(None).await
    }

    /// Waits until all running nodes are at one index, and demands that their digests are equal there.
    pub async fn converge(&self) {
        let running: Vec<u64> = self
            .nodes
            .iter()
            .filter(|node| node.child.is_some())
            .map(|node| node.id)
            .collect();
        let deadline = Instant::now() + Duration::from_secs(60);
        loop {
            let mut seen = Vec::new();
            for id in &running {
                let Some(view) = self.view(*id).await else {
                    continue;
                };
                seen.push((
                    view["applied"].as_u64(),
                    view["last_log"].as_u64(),
                    view["digest"].clone(),
                ));
            }
            let (applied, _, digest) = seen.first().cloned().unwrap_or_default();
            let level = seen
                .iter()
                .all(|(other, last, _)| *other == applied && *last == applied);
            let is_known = applied.is_some() && digest.is_string();
            if seen.len() == running.len() && level && is_known {
                assert!(
                    seen.iter().all(|(_, _, other)| *other == digest),
                    "replicas differ: {seen:?}"
                );
                return;
            }
            assert!(
                Instant::now() < deadline,
                "the nodes do not converge: {seen:?}"
            );
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for node in &mut self.nodes {
            if let Some(mut child) = node.child.take() {
                let _ = child.kill();
                let _ = child.wait();
            }
        }
        if std::thread::panicking() {
            for id in self.ids() {
                eprintln!("--- node {id}\n{}", tail(&self.log(id)));
            }
        }
    }
}

/// Returns the `mesto` that cargo built with the running test, which is in a folder below it.
fn built_binary() -> PathBuf {
    let test = std::env::current_exe().expect("the test has a path");
    let mut candidates = test.ancestors().map(|folder| folder.join("mesto"));
    candidates
        .find(|path| path.is_file())
        .expect("cargo has built mesto")
}

/// Returns the binary that `MESTO_BIN` names, or else the one that was built with the running test.
pub fn chosen_binary() -> PathBuf {
    std::env::var_os("MESTO_BIN").map_or_else(built_binary, PathBuf::from)
}

fn tail(path: &Path) -> String {
    let text = fs::read_to_string(path).unwrap_or_default();
    let lines: Vec<&str> = text.lines().collect();
    lines[lines.len().saturating_sub(40)..].join("\n")
}

/// Returns a port that nobody uses just now. It lies below those that the system gives to outgoing connections, because a
/// client could take one of those before the node starts.
pub fn free_port() -> u16 {
    const FIRST: u32 = 20_000;
    const COUNT: u32 = 12_000;
    // Two runs at once begin at different places; within a run no port is given twice. In a namespace of its own, this
    // process may have the same id as another one outside, so the clock helps.
    static NEXT: LazyLock<AtomicU32> = LazyLock::new(|| {
        let since = std::time::UNIX_EPOCH.elapsed().unwrap_or_default();
        AtomicU32::new(std::process::id() + since.subsec_micros())
    });
    let numbers = (0..COUNT).map(|_| FIRST + NEXT.fetch_add(1, Ordering::SeqCst) % COUNT);
    let mut ports = numbers.filter_map(|number| u16::try_from(number).ok());
    ports
        .find(|port| TcpListener::bind(("127.0.0.1", *port)).is_ok())
        .expect("a free port")
}

/// Returns `count` different free ports.
pub fn free_ports(count: usize) -> Vec<u16> {
    (0..count).map(|_| free_port()).collect()
}
