//! Server processes: started, measured, and stopped by their own process id, however the run ends.

use std::fs::{self, File};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use rustix::process::{Pid, Resource, Signal, geteuid, getrlimit, kill_process, setrlimit};

/// How long a server may take to stop before it is killed.
const STOP_LIMIT: Duration = Duration::from_secs(15);
/// How long a tool (initdb, pg_basebackup, scripts/cluster up) may take.
const TOOL_LIMIT: Duration = Duration::from_secs(180);
/// How often a condition is looked at.
const POLL: Duration = Duration::from_millis(50);
/// Processor time is given in ticks of this length, on every Linux (USER_HZ is 100).
const TICK: Duration = Duration::from_millis(10);
const TAIL_LINES: usize = 12;

/// An account that servers run as which refuse to run as root.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Account {
    uid: u32,
    gid: u32,
}

impl Account {
    /// Returns the account `name` if this process is root. Otherwise returns `None`, and a server
    /// runs as the current user.
    pub(crate) fn unless_unprivileged(name: &str) -> anyhow::Result<Option<Self>> {
        if !geteuid().is_root() {
            return Ok(None);
        }
        let accounts = fs::read_to_string("/etc/passwd").context("cannot read /etc/passwd")?;
        Self::find(&accounts, name).with_context(|| format!("there is no account {name}")).map(Some)
    }

    fn find(accounts: &str, name: &str) -> Option<Self> {
        let mut fields = accounts.lines().find_map(|line| {
            let mut fields = line.split(':');
            (fields.next() == Some(name)).then_some(fields)
        })?;
        let uid = fields.nth(1)?.parse().ok()?;
        let gid = fields.next()?.parse().ok()?;
        Some(Self { uid, gid })
    }

    /// Makes `command` run as this account.
    pub(crate) fn apply(self, command: &mut Command) {
        command.uid(self.uid).gid(self.gid);
    }

    /// Creates a directory that `account` owns.
    pub(crate) fn make_dir(account: Option<Self>, path: &Path) -> anyhow::Result<()> {
        fs::create_dir_all(path).with_context(|| format!("cannot create {}", path.display()))?;
        if let Some(account) = account {
            std::os::unix::fs::chown(path, Some(account.uid), Some(account.gid))
                .with_context(|| format!("cannot give away {}", path.display()))?;
        }
        Ok(())
    }
}

#[derive(Debug)]
pub(crate) struct Server {
    child: Child,
    name: String,
    log: PathBuf,
    stop: Signal,
}

impl Server {
    /// Starts `command` in a process group of its own, with its output in `log`. `stop` asks it to
    /// end.
    pub(crate) fn start(
        name: &str,
        mut command: Command,
        log: &Path,
        stop: Signal,
    ) -> anyhow::Result<Self> {
        let out = File::create(log).with_context(|| format!("cannot write {}", log.display()))?;
        let child = command
            .stdin(Stdio::null())
            .stdout(out.try_clone()?)
            .stderr(out)
            .process_group(0)
            .spawn()
            .with_context(|| format!("cannot start {name}"))?;
        Ok(Self { child, name: name.to_owned(), log: log.to_owned(), stop })
    }

    pub(crate) fn pid(&self) -> u32 {
        self.child.id()
    }

    /// Fails, with the end of its log, when it runs no more.
    pub(crate) fn check(&mut self) -> anyhow::Result<()> {
        if let Some(status) = self.child.try_wait()? {
            bail!("{} has stopped ({status}): {}", self.name, tail(&self.log).join(" | "));
        }
        Ok(())
    }

    fn end(&mut self) {
        let Ok(pid) = i32::try_from(self.child.id()) else {
            return;
        };
        // A child that was not waited for keeps its number, so this cannot hit anybody else.
        let still = matches!(self.child.try_wait(), Ok(None));
        if let (true, Some(pid)) = (still, Pid::from_raw(pid)) {
            // It may have ended just now.
            let _ = kill_process(pid, self.stop);
            let deadline = Instant::now() + STOP_LIMIT;
            while matches!(self.child.try_wait(), Ok(None)) {
                if Instant::now() > deadline {
                    drop(self.child.kill());
                    drop(self.child.wait());
                    break;
                }
                std::thread::sleep(POLL);
            }
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.end();
    }
}

/// Stops all of them; at once, so that no three wait for each other.
pub(crate) fn stop_all(servers: &mut Vec<Server>) {
    for server in servers.iter() {
        let pid = i32::try_from(server.pid()).ok().and_then(Pid::from_raw);
        if let Some(pid) = pid {
            // It may have ended; then there is nothing to do.
            let _ = kill_process(pid, server.stop);
        }
    }
    servers.clear();
}

fn tail(log: &Path) -> Vec<String> {
    let text = fs::read_to_string(log).unwrap_or_default();
    let lines: Vec<&str> = text.lines().collect();
    lines[lines.len().saturating_sub(TAIL_LINES)..].iter().map(|line| (*line).to_owned()).collect()
}

/// Lets this process and its children have `wanted` open files: one connection per client, and some
/// to spare.
pub(crate) fn allow_open_files(wanted: u64) -> anyhow::Result<()> {
    let mut limit = getrlimit(Resource::Nofile);
    if limit.current.is_none_or(|current| current >= wanted) {
        return Ok(());
    }
    ensure!(
        limit.maximum.is_none_or(|maximum| maximum >= wanted),
        "only {} files may be open; {wanted} are needed",
        limit.maximum.unwrap_or_default()
    );
    limit.current = Some(wanted);
    setrlimit(Resource::Nofile, limit).context("raising the limit of open files")
}

/// Runs a tool to completion and returns its output. If it fails, the error includes its standard
/// error.
pub(crate) async fn run(command: Command) -> anyhow::Result<String> {
    let name = command.get_program().to_string_lossy().into_owned();
    let mut command = tokio::process::Command::from(command);
    command.stdin(Stdio::null()).kill_on_drop(true);
    let output = tokio::time::timeout(TOOL_LIMIT, command.output())
        .await
        .with_context(|| format!("{name} took longer than {} s", TOOL_LIMIT.as_secs()))?
        .with_context(|| format!("cannot run {name}"))?;
    ensure!(
        output.status.success(),
        "{name} failed ({}): {}",
        output.status,
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Asks again until `ask` answers yes, for `limit` at most. An error ends the waiting: what may
/// still come is a no.
pub(crate) async fn until(
    what: &str,
    limit: Duration,
    mut ask: impl AsyncFnMut() -> anyhow::Result<bool>,
) -> anyhow::Result<()> {
    let deadline = Instant::now() + limit;
    loop {
        let answer = ask().await;
        if answer.with_context(|| format!("waiting until {what}"))? {
            return Ok(());
        }
        ensure!(Instant::now() < deadline, "waited {} s until {what}", limit.as_secs());
        tokio::time::sleep(POLL).await;
    }
}

/// Processor time of these processes and all below them, living or waited for, in user and in
/// system mode.
pub(crate) fn cpu_of(roots: &[u32]) -> anyhow::Result<Duration> {
    let mut stats = Vec::new();
    for entry in fs::read_dir("/proc").context("cannot read /proc")? {
        let Ok(pid) = entry?.file_name().to_string_lossy().parse::<u32>() else {
            continue;
        };
        // One that ends meanwhile is counted by its parent.
        if let Ok(line) = fs::read_to_string(format!("/proc/{pid}/stat"))
            && let Some(stat) = Stat::parse(&line)
        {
            stats.push(stat);
        }
    }
    for root in roots {
        ensure!(stats.iter().any(|stat| stat.pid == *root), "the process {root} is gone");
    }
    Ok(sum_below(roots, &stats))
}

/// The resident memory of the largest of these processes, in MiB.
pub(crate) fn resident_mib(pids: &[u32]) -> anyhow::Result<u64> {
    let mut largest = 0;
    for pid in pids {
        let text = fs::read_to_string(format!("/proc/{pid}/status"))
            .with_context(|| format!("the process {pid} is gone"))?;
        let line = text.lines().find_map(|line| line.strip_prefix("VmRSS:"));
        let kib = line.and_then(|line| line.trim().split(' ').next()?.parse::<u64>().ok());
        largest = largest.max(kib.context("a process without memory")? / 1_024);
    }
    Ok(largest)
}

pub(crate) fn own_cpu() -> anyhow::Result<Duration> {
    stat_cpu(Path::new("/proc/self/stat"))
}

pub(crate) fn thread_cpu(thread: u32) -> anyhow::Result<Duration> {
    stat_cpu(Path::new(&format!("/proc/self/task/{thread}/stat")))
}

/// The number of the calling thread.
pub(crate) fn own_thread() -> anyhow::Result<u32> {
    let line = fs::read_to_string("/proc/thread-self/stat")?;
    Stat::parse(&line).map(|stat| stat.pid).context("/proc/thread-self/stat has another form")
}

fn stat_cpu(path: &Path) -> anyhow::Result<Duration> {
    let line =
        fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))?;
    let stat =
        Stat::parse(&line).with_context(|| format!("{} has another form", path.display()))?;
    Ok(ticks(stat.own))
}

fn ticks(count: u64) -> Duration {
    TICK * u32::try_from(count).unwrap_or(u32::MAX)
}

/// The fields of `/proc/PID/stat` that the benchmark uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Stat {
    pid: u32,
    parent: u32,
    /// Ticks of its own threads.
    own: u64,
    /// Ticks of children that have ended.
    waited: u64,
}

impl Stat {
    /// The second field is a name in parentheses, which may hold anything.
    fn parse(line: &str) -> Option<Self> {
        let pid = line.split(' ').next()?.parse().ok()?;
        let fields: Vec<&str> = line.get(line.rfind(')')? + 2..)?.split(' ').collect();
        let number = |at: usize| fields.get(at)?.trim().parse::<u64>().ok();
        Some(Self {
            pid,
            parent: u32::try_from(number(1)?).ok()?,
            own: number(11)? + number(12)?,
            waited: number(13)? + number(14)?,
        })
    }
}

fn sum_below(roots: &[u32], stats: &[Stat]) -> Duration {
    let mut family: Vec<u32> = roots.to_vec();
    let mut looked = 0;
    while let Some(&parent) = family.get(looked) {
        looked += 1;
        for stat in stats.iter().filter(|stat| stat.parent == parent) {
            if !family.contains(&stat.pid) {
                family.push(stat.pid);
            }
        }
    }
    let sum = stats
        .iter()
        .filter(|stat| family.contains(&stat.pid))
        .map(|stat| stat.own + stat.waited)
        .sum();
    ticks(sum)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_of_proc_is_read_past_a_name_with_anything_in_it() {
        let line = "42 (a (b) c) S 7 42 42 0 -1 4194560 1 2 3 4 150 25 10 5 20 0 9 0 88 1 2\n";
        let stat = Stat::parse(line).expect("it has the form");
        let expected = Stat { pid: 42, parent: 7, own: 175, waited: 15 };
        assert_eq!(stat, expected);
        assert_eq!(Stat::parse("42 (short) S 7"), None);
        assert_eq!(Stat::parse(""), None);
    }

    #[test]
    fn a_family_is_counted_once_and_strangers_are_not() {
        let stat = |pid, parent, own, waited| Stat { pid, parent, own, waited };
        let stats = [
            stat(30, 20, 4, 0),
            stat(10, 1, 1, 100),
            stat(20, 10, 2, 0),
            stat(11, 1, 1_000, 1_000),
        ];
        assert_eq!(sum_below(&[10], &stats), TICK * 107);
        assert_eq!(sum_below(&[10, 20], &stats), TICK * 107);
        assert_eq!(sum_below(&[11], &stats), TICK * 2_000);
        assert_eq!(sum_below(&[], &stats), Duration::ZERO);
    }

    #[test]
    fn work_of_this_process_shows() {
        let before = own_cpu().expect("/proc is there");
        let began = Instant::now();
        let mut number = 1_u64;
        while own_cpu().expect("/proc is there") < before + TICK * 3 {
            number = std::hint::black_box(number.wrapping_mul(31));
            assert!(began.elapsed() < Duration::from_secs(60), "no time passes");
        }
        let all = cpu_of(&[std::process::id()]).expect("this process is there");
        assert!(all >= before + TICK * 3);
        assert!(cpu_of(&[u32::MAX]).is_err(), "a process that is not there");
        assert!(resident_mib(&[std::process::id()]).expect("this process is there") > 0);
        assert!(resident_mib(&[u32::MAX]).is_err());
        let thread = own_thread().expect("/proc is there");
        assert!(thread_cpu(thread).expect("this thread") <= own_cpu().expect("/proc is there"));
    }

    #[test]
    fn an_account_is_found_by_its_whole_name() {
        let accounts =
            "post:x:5:6::/:\npostgres:x:108:112:,,,:/var/lib/postgresql:/bin/bash\nbad\n";
        let found = Account::find(accounts, "postgres");
        assert_eq!(found, Some(Account { uid: 108, gid: 112 }));
        assert_eq!(Account::find(accounts, "nobody"), None);
        assert_eq!(Account::find(accounts, "bad"), None);
    }

    #[tokio::test]
    async fn failed_server_shows_its_log_and_running_server_is_stopped() {
        let log = std::env::temp_dir().join(format!("peers-test-{}.log", std::process::id()));
        let mut command = Command::new("sh");
        command.args(["-c", "echo it cannot work; exit 3"]);
        let mut server = Server::start("sh", command, &log, Signal::TERM).expect("it starts");
        let ended =
            until("it has ended", Duration::from_secs(10), async || Ok(server.check().is_err()));
        ended.await.expect("it ends");
        let told = server.check().expect_err("it has ended").to_string();
        assert!(told.contains("it cannot work"), "{told}");

        let mut command = Command::new("sleep");
        command.arg("600");
        let server = Server::start("sleep", command, &log, Signal::TERM).expect("it starts");
        let pid = server.pid();
        drop(server);
        assert!(!Path::new(&format!("/proc/{pid}")).exists());
        drop(fs::remove_file(log));
    }
}
