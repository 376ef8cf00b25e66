//! Configures, starts, signals and kills the processes of a cluster.
//!
//! A method that depends on the nodes' behaviour has a `try_` form, which returns an error where
//! the plain form panics. A failure of the machine or a mistake in the test always panics.

use std::fs;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use parking_lot::Mutex;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tempfile::TempDir;

use crate::waits::Limits;

const SECRET: &str = "the-cluster-secret-of-a-test-0123456789";
pub const OPERATOR: &str = "the-operator-token-of-a-test-0123456789";

/// With this table, a node's health does not depend on the machine's free space.
const NO_DISK_ALARM: &str = "[storage]\nlow_disk_mb = 0\n";

/// Turns off the `disk_low` alarm in a configuration that has no `[storage]` table.
pub fn without_disk_alarm(config: &str) -> String {
    if config.contains("[storage]") {
        return config.to_owned();
    }
    format!("{config}\n{NO_DISK_ALARM}")
}

/// A cluster whose nodes are processes. Dropping it kills them.
pub struct Cluster {
    folder: PathBuf,
    /// Removes the folder on drop, if the cluster created it.
    temporary: Option<TempDir>,
    binary: PathBuf,
    nodes: Vec<NodeProcess>,
    pub http: reqwest::Client,
    pub limits: Limits,
    /// A library that each node loads before all others.
    pub preload: Option<PathBuf>,
}

struct NodeProcess {
    id: u64,
    http: u16,
    peer: u16,
    peer_listen: Option<u16>,
    /// The data directory, relative to the cluster's folder.
    data: String,
    child: Option<Mutex<Child>>,
}

impl NodeProcess {
    /// The node's table in the configuration.
    fn entry(&self) -> String {
        let mut entry = format!(
            "[[nodes]]\nid = {}\nhttp = \"127.0.0.1:{}\"\npeer = \"127.0.0.1:{}\"\ndata = \"{}\"\n",
            self.id, self.http, self.peer, self.data
        );
        if let Some(port) = self.peer_listen {
            entry += &format!("peer_listen = \"127.0.0.1:{port}\"\n");
        }
        entry
    }
}

impl Cluster {
    /// Three nodes, bootstrapped, serving. `raft` is put into the configuration's `[raft]` table.
    pub async fn start(raft: &str) -> Self {
        let cluster = Self::prepare(3, raft);
        cluster.begin().await
    }

    /// Writes the configuration of `size` nodes to a temporary folder, and starts none.
    pub fn prepare(size: u64, raft: &str) -> Self {
        let folder = TempDir::new().expect("a temporary folder");
        let mut cluster = Self::empty(folder.path(), &format!("[raft]\n{raft}\n"), chosen_binary());
        cluster.temporary = Some(folder);
        for _ in 0..size {
            cluster.extend();
        }
        cluster
    }

    /// Creates a cluster without nodes. Its configuration begins with `settings`, and its files
    /// stay in `folder`.
    pub fn empty(folder: &Path, settings: &str, binary: PathBuf) -> Self {
        let config = without_disk_alarm(settings);
        fs::write(folder.join("cluster.toml"), config).expect("the folder is writable");
        allow_many_connections();

        // This fails only if a provider is installed already.
        #[expect(deprecated, reason = "Cargo.toml says why the provider is ring")]
        let _ = rustls::crypto::ring::default_provider().install_default();
        #[expect(clippy::disallowed_methods, reason = "it replaces the defaults")]
        let http = reqwest::Client::builder()
            .no_proxy()
            .tls_certs_only([])
            .timeout(Duration::from_secs(15))
            .build()
            .expect("an HTTP client");
        Self {
            folder: folder.to_owned(),
            temporary: None,
            binary,
            nodes: Vec::new(),
            http,
            limits: Limits::default(),
            preload: None,
        }
    }

    /// Returns an id above those of all nodes.
    pub fn next_id(&self) -> u64 {
        self.nodes.iter().map(|node| node.id).max().unwrap_or(0) + 1
    }

    /// Adds a machine to the configuration, without starting it or making it a member. Returns its
    /// node id.
    pub fn extend(&mut self) -> u64 {
        let id = self.next_id();
        self.configure(id, format!("node-{id}"), None);
        id
    }

    /// Adds node `id` to the configuration, with `data` as its directory below the cluster's
    /// folder. With `peer_listen` the node listens on that port, and leaves its peer address to a
    /// proxy.
    pub fn configure(&mut self, id: u64, data: String, peer_listen: Option<u16>) {
        let node = NodeProcess {
            id,
            http: free_port(),
            peer: free_port(),
            peer_listen,
            data,
            child: None,
        };
        self.add_to_config(node);
    }

    /// Like [`Cluster::extend`], for a disk that names its ports. The caller keeps other tests off
    /// them.
    pub fn extend_at(&mut self, http: u16, peer: u16) {
        let id = self.next_id();
        let data = format!("node-{id}");
        self.add_to_config(NodeProcess { id, http, peer, peer_listen: None, data, child: None });
    }

    fn add_to_config(&mut self, node: NodeProcess) {
        self.edit_config(|config| config + &node.entry());
        self.nodes.push(node);
    }

    /// Takes a stopped node out of the configuration. Its log stays.
    pub fn forget(&mut self, id: u64) {
        assert!(!self.runs(id), "node {id} still runs");
        self.edit_config(|config| config.replace(&self.node(id).entry(), ""));
        self.nodes.retain(|node| node.id != id);
    }

    /// Gives a stopped node another peer port in the configuration.
    pub fn move_peer_port(&mut self, id: u64) {
        let (_, old) = self.addresses(id);
        self.node_mut(id).peer = free_port();
        self.edit_config(|config| config.replace(&old, &self.addresses(id).1));
    }

    /// Removes the `[storage]` table that turns off the `disk_low` alarm.
    pub fn remove_storage_table(&self) {
        self.edit_config(|config| config.replace(NO_DISK_ALARM, ""));
    }

    fn edit_config(&self, edit: impl FnOnce(String) -> String) {
        let config = fs::read_to_string(self.config()).expect("it was written before");
        fs::write(self.config(), edit(config)).expect("the folder is writable");
    }

    /// Lets a machine that runs empty join the cluster. `options` are passed to `mesto cluster
    /// add-node`.
    pub fn try_add(&self, id: u64, options: &[&str]) -> Result<()> {
        let (http, peer) = self.addresses(id);
        let id = id.to_string();
        let words = ["cluster", "add-node", "--id", &id, "--http", &http, "--peer", &peer];
        self.try_done(&[&words, options].concat()).map(drop)
    }

    /// Lets a machine that runs empty join the cluster through node `through`.
    pub fn add(&self, id: u64, through: u64) {
        let server = self.address(through);
        must(self.try_add(id, &["--server", &server, "--timeout-s", "60"]));
    }

    /// Runs a `mesto` command, which must succeed, and returns its output.
    pub fn try_done(&self, words: &[&str]) -> Result<String> {
        let output = self.mesto(words).output().context("cannot run mesto")?;
        let text = |bytes| String::from_utf8_lossy(bytes).into_owned();
        ensure!(
            output.status.success(),
            "{words:?}: {}{}",
            text(&output.stdout),
            text(&output.stderr)
        );
        Ok(text(&output.stdout))
    }

    pub fn done(&self, words: &[&str]) -> String {
        must(self.try_done(words))
    }

    /// Starts all nodes and initializes the cluster.
    pub async fn try_begin(mut self) -> Result<Self> {
        for id in self.ids() {
            self.spawn(id);
        }
        self.try_initialize().await?;
        Ok(self)
    }

    pub async fn begin(self) -> Self {
        must(self.try_begin().await)
    }

    pub fn ids(&self) -> Vec<u64> {
        self.nodes.iter().map(|node| node.id).collect()
    }

    /// Whether a node was started and has not been reaped.
    pub fn runs(&self, id: u64) -> bool {
        self.node(id).child.is_some()
    }

    /// The nodes that run.
    pub fn running(&self) -> Vec<u64> {
        self.ids().into_iter().filter(|id| self.runs(*id)).collect()
    }

    fn node(&self, id: u64) -> &NodeProcess {
        let node = self.nodes.iter().find(|node| node.id == id);
        node.expect("a node of this cluster")
    }

    fn node_mut(&mut self, id: u64) -> &mut NodeProcess {
        let node = self.nodes.iter_mut().find(|node| node.id == id);
        node.expect("a node of this cluster")
    }

    /// The configuration file.
    pub fn config(&self) -> PathBuf {
        self.folder.join("cluster.toml")
    }

    /// The folder that everything of this cluster is in.
    pub fn folder(&self) -> &Path {
        &self.folder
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

    /// The port at which peers reach a node, and the port on which it listens for them.
    pub fn peer_ports(&self, id: u64) -> (u16, u16) {
        let node = self.node(id);
        (node.peer, node.peer_listen.unwrap_or(node.peer))
    }

    /// `http://127.0.0.1:PORT` of node `id` and `path`.
    pub fn url(&self, id: u64, path: &str) -> String {
        format!("http://{}{path}", self.address(id))
    }

    /// The folder of a node.
    pub fn data(&self, id: u64) -> PathBuf {
        self.folder.join(&self.node(id).data)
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

    /// The command that runs node `id`.
    pub fn serve(&self, id: u64) -> Command {
        let mut command = self.mesto(&["serve", "--node", &id.to_string()]);
        if let Some(library) = &self.preload {
            command.env("LD_PRELOAD", library);
        }
        command
    }

    /// Starts node `id` on its folder.
    pub fn spawn(&mut self, id: u64) {
        self.spawn_as(id, self.serve(id));
    }

    /// Starts a node with a limit of `files` open files.
    pub fn spawn_with_files(&mut self, id: u64, files: u64) {
        let mesto = self.serve(id);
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
        assert!(!self.runs(id), "node {id} runs already");
        let log = fs::File::options()
            .create(true)
            .append(true)
            .open(self.log(id))
            .expect("the folder is writable");
        let errors = log.try_clone().expect("a second handle");
        let child = command
            .env("MESTO_TEST_CLOCKS", self.clocks(id))
            .stdin(Stdio::null())
            .stdout(log)
            .stderr(errors)
            .spawn()
            .expect("mesto starts");
        self.node_mut(id).child = Some(Mutex::new(child));
    }

    fn log(&self, id: u64) -> PathBuf {
        self.folder.join(format!("node-{id}.log"))
    }

    /// Returns a node's log since its first start.
    pub fn logged(&self, id: u64) -> String {
        let bytes = fs::read(self.log(id)).expect("the node has a log");
        String::from_utf8_lossy(&bytes).into_owned()
    }

    /// Returns the end of a node's log, or its first panic.
    pub fn log_tail(&self, id: u64) -> String {
        let bytes = fs::read(self.log(id)).unwrap_or_default();
        let text = String::from_utf8_lossy(&bytes);
        let lines: Vec<&str> = text.lines().collect();
        // A panic's first lines give the cause, and its backtrace would push them out of the tail.
        let panic = lines.iter().position(|line| line.contains("panicked"));
        let from = panic.unwrap_or(lines.len().saturating_sub(40));
        lines[from..lines.len().min(from + 60)].join("\n")
    }

    pub(crate) fn log_tails(&self) -> String {
        let tail = |id| format!("--- node {id}\n{}\n", self.log_tail(id));
        self.ids().into_iter().map(tail).collect()
    }

    fn child(&self, id: u64) -> &Mutex<Child> {
        self.node(id).child.as_ref().expect("it runs")
    }

    /// The process of node `id`.
    pub fn pid(&self, id: u64) -> u32 {
        self.child(id).lock().id()
    }

    /// The user and system time of a node's process.
    pub fn cpu_ms(&self, id: u64) -> f64 {
        let stat =
            std::fs::read_to_string(format!("/proc/{}/stat", self.pid(id))).expect("the node runs");
        let fields = stat.rsplit(") ").next().expect("fields").split(' ');
        fields.skip(11).take(2).map(|ticks| ticks.parse::<f64>().expect("a number") * 10.0).sum()
    }

    /// SIGKILL.
    pub fn kill(&mut self, id: u64) {
        self.child(id).lock().kill().expect("our own child");
        self.reap(id);
    }

    /// SIGSTOP or SIGCONT.
    pub fn pause(&self, id: u64, paused: bool) {
        Self::signal_pid(self.pid(id), if paused { "STOP" } else { "CONT" });
    }

    /// SIGKILL, while the cluster is borrowed; [`Cluster::reap`] must follow.
    pub fn kill_pid(pid: u32) {
        Self::signal_pid(pid, "KILL");
    }

    /// A signal to one of our own processes.
    pub fn signal_pid(pid: u32, name: &str) {
        // The shell's own `kill`: a small system lacks the program of that name.
        let status = Command::new("sh").args(["-c", &format!("kill -s {name} {pid}")]).status();
        assert!(status.is_ok_and(|status| status.success()), "cannot send SIG{name}");
    }

    /// Returns the exit status of a node whose process has ended and has not been reaped.
    pub fn exit_status(&self, id: u64) -> Option<ExitStatus> {
        let child = self.node(id).child.as_ref()?;
        child.lock().try_wait().expect("our own child")
    }

    /// Waits for the end of node `id`, which was signalled or has ended. The node can then be
    /// started again.
    pub fn reap(&mut self, id: u64) -> ExitStatus {
        let child = self.node_mut(id).child.take().expect("it runs");
        wait_for(child.into_inner()).expect("our own child")
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for child in self.nodes.iter_mut().filter_map(|node| node.child.take()) {
            let mut child = child.into_inner();
            let _ = child.kill();
            let _ = wait_for(child);
        }
        if std::thread::panicking() {
            eprint!("{}", self.log_tails());
        }
    }
}

/// Raises this process's limit of open files. The 256 of macOS are too few for the clients of
/// several tests at once.
fn allow_many_connections() {
    const FILES: u64 = 10_240;

    let limit = getrlimit(Resource::Nofile);
    let wanted = limit.maximum.map_or(FILES, |maximum| maximum.min(FILES));
    let raised = Rlimit { current: limit.current.map(|files| files.max(wanted)), ..limit };
    // Most tests pass with the old limit too.
    let _ = setrlimit(Resource::Nofile, raised);
}

fn wait_for(mut child: Child) -> std::io::Result<ExitStatus> {
    let status = child.wait();
    crate::faketime::clean_up_after(child.id());
    status
}

/// Turns an error into a test's panic.
#[track_caller]
pub(crate) fn must<T>(result: Result<T>) -> T {
    match result {
        Ok(value) => value,
        Err(error) => panic!("{error:#}"),
    }
}

/// Returns the `mesto` that cargo built with the running test, which is in a folder below it.
fn built_binary() -> PathBuf {
    let test = std::env::current_exe().expect("the test has a path");
    let mut candidates = test.ancestors().map(|folder| folder.join("mesto"));
    candidates.find(|path| path.is_file()).expect("cargo has built mesto")
}

/// Returns the binary that `MESTO_BIN` names, or else the one that was built with the running test.
pub fn chosen_binary() -> PathBuf {
    std::env::var_os("MESTO_BIN").map_or_else(built_binary, PathBuf::from)
}

/// Returns a port that nobody uses just now. It lies below those that the system gives to outgoing
/// connections, because a client could take one of those before the node starts.
pub fn free_port() -> u16 {
    const FIRST: u32 = 20_000;
    const COUNT: u32 = 12_000;
    // Two runs at once begin at different places; within a run no port is given twice. In a
    // namespace of its own, this process may have the same id as another one outside, so the clock
    // helps.
    static NEXT: LazyLock<AtomicU32> = LazyLock::new(|| {
        #[expect(clippy::disallowed_methods, reason = "any changing number will do")]
        let since = std::time::UNIX_EPOCH.elapsed().unwrap_or_default();
        AtomicU32::new(std::process::id() + since.subsec_micros())
    });
    let numbers = (0..COUNT).map(|_| FIRST + NEXT.fetch_add(1, Ordering::SeqCst) % COUNT);
    let mut ports = numbers.filter_map(|number| u16::try_from(number).ok());
    ports.find(|port| TcpListener::bind(("127.0.0.1", *port)).is_ok()).expect("a free port")
}

/// Returns `count` different free ports.
pub fn free_ports(count: usize) -> Vec<u16> {
    (0..count).map(|_| free_port()).collect()
}
