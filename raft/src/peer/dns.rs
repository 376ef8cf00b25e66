//! The DNS cache for peers' names, so that consensus never waits for a resolver.
//!
//! A name keeps its last good addresses, however long the resolver is slow or down. Each use of it
//! may begin a new lookup, which runs beside the caller and serves the next one. Only a name
//! without any address is waited for.
//!
//! A lost query can hold a lookup for most of a minute, just when a container starts and its peers
//! have new addresses. So a slow lookup does not keep the next one from beginning.

use std::collections::BTreeMap;
use std::io;
use std::net::{SocketAddr, ToSocketAddrs as _};
use std::sync::LazyLock;
use std::thread;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::{Instant, timeout, timeout_at};

/// The least time from one lookup of a known name to the next.
const REFRESH_INTERVAL: Duration = Duration::from_secs(1);
/// The most lookups of one name at a time. Each that is pending delays the next by one more
/// [`REFRESH_INTERVAL`].
const MAX_PENDING: u32 = 12;
/// How long the first lookup may take before addresses from an earlier process are used. The name
/// may have moved since.
const FIRST_LOOKUP_TIME: Duration = Duration::from_secs(1);

/// The addresses of each host name, with port 0.
pub type Known = BTreeMap<String, Vec<SocketAddr>>;

static CACHE: LazyLock<Cache> =
    LazyLock::new(|| Cache::new(|host| Ok((host, 0).to_socket_addrs()?.collect())));

/// The socket addresses of `host:port`; at least one.
pub async fn resolve(address: &str) -> io::Result<Vec<SocketAddr>> {
    if let Ok(numeric) = address.parse() {
        return Ok(vec![numeric]);
    }

    let (host, port) = split_host_port(address).ok_or(io::ErrorKind::InvalidInput)?;
    let mut found = CACHE.resolve(host).await?;
    for socket_address in &mut found {
        socket_address.set_port(port);
    }
    Ok(found)
}

/// Waits until the resolver has answered for this `host:port` once in this process, if only with an
/// error.
pub async fn await_lookup(address: &str) {
    if address.parse::<SocketAddr>().is_err()
        && let Some((host, _)) = split_host_port(address)
    {
        let name = CACHE.name(host);
        let mut changes = name.subscribe();
        while name.borrow().result_from.is_none() {
            CACHE.refresh(host, &name);
            let _ = timeout(REFRESH_INTERVAL, changes.changed()).await;
        }
    }
}

/// Whether the resolver does not confirm the cached addresses of this `host:port`. They may then
/// belong to another machine.
pub(crate) fn is_stale(address: &str) -> bool {
    let names = CACHE.names.lock();
    let name = split_host_port(address).and_then(|(host, _)| names.get(host));
    name.is_some_and(|name| {
        let name = name.borrow();
        name.error.is_some() || name.result_from.is_none()
    })
}

/// The last good addresses of the names that this process has used, for [`remember`] after a
/// restart.
pub fn known() -> Known {
    let names = CACHE.names.lock();
    let used = names.iter().filter(|(_, name)| name.borrow().began_at.is_some());
    used.map(|(host, name)| (host.clone(), name.borrow().addresses.clone())).collect()
}

/// Gives names the addresses that an earlier process knew.
pub fn remember(known: &Known) {
    for (host, addresses) in known {
        CACHE.remember(host, addresses);
    }
}

fn split_host_port(address: &str) -> Option<(&str, u16)> {
    let (host, port) = address.rsplit_once(':')?;
    Some((host.trim_matches(['[', ']']), port.parse().ok()?))
}

/// The cache, as reqwest's resolver.
pub(crate) struct Resolver;

impl reqwest::dns::Resolve for Resolver {
    fn resolve(&self, name: reqwest::dns::Name) -> reqwest::dns::Resolving {
        Box::pin(async move {
            let found = CACHE.resolve(name.as_str()).await?;
            Ok(Box::new(found.into_iter()) as reqwest::dns::Addrs)
        })
    }
}

type Lookup = fn(&str) -> io::Result<Vec<SocketAddr>>;

struct Cache {
    lookup: Lookup,
    names: Mutex<BTreeMap<String, watch::Sender<CachedLookup>>>,
}

#[derive(Default)]
struct CachedLookup {
    addresses: Vec<SocketAddr>,
    /// Why the last lookup failed, if it did.
    error: Option<String>,
    /// When the last lookup began.
    began_at: Option<Instant>,
    /// How many lookups are under way.
    pending: u32,
    /// When the lookup began whose result this is; `None` until one has ended in this process.
    result_from: Option<Instant>,
}

impl CachedLookup {
    /// Whether another lookup may begin.
    fn is_due(&self) -> bool {
        // A name without an address is looked up at once. Each pending lookup delays the next by
        // one interval.
        let least_intervals = if self.addresses.is_empty() { 0 } else { 1 };
        let pause = REFRESH_INTERVAL * self.pending.max(least_intervals);
        self.pending < MAX_PENDING && self.began_at.is_none_or(|at| at.elapsed() >= pause)
    }

    /// Records the result of the lookup that began at `began_at`. A failure leaves the last good
    /// addresses in place.
    fn finish(&mut self, began_at: Instant, result: io::Result<Vec<SocketAddr>>) {
        self.pending -= 1;

        // A lookup that a later one has overtaken counts only while there is no address.
        if self.result_from > Some(began_at) && !self.addresses.is_empty() {
            return;
        }

        self.result_from = self.result_from.max(Some(began_at));
        self.error = match result {
            Ok(found) if found.is_empty() => Some("the name has no address".to_owned()),
            Ok(found) => {
                self.addresses = found;
                None
            }
            Err(error) => Some(error.to_string()),
        };
    }
}

impl Cache {
    fn new(lookup: Lookup) -> Self {
        Self { lookup, names: Mutex::default() }
    }

    /// The cache entry of `host`, which is created if there is none.
    fn name(&self, host: &str) -> watch::Sender<CachedLookup> {
        let mut names = self.names.lock();
        names.entry(host.to_owned()).or_default().clone()
    }

    fn remember(&self, host: &str, addresses: &[SocketAddr]) {
        self.name(host).send_modify(|name| {
            if name.addresses.is_empty() {
                name.addresses = addresses.to_vec();
            }
        });
    }

    /// Begins a lookup if one is due. It has a thread of its own, because it blocks and no runtime
    /// should wait for it.
    fn refresh(&self, host: &str, name: &watch::Sender<CachedLookup>) {
        let now = Instant::now();
        let is_due = name.send_if_modified(|name| {
            if !name.is_due() {
                return false;
            }
            name.pending += 1;
            name.began_at = Some(now);
            true
        });
        if !is_due {
            return;
        }

        let lookup = self.lookup;
        let host = host.to_owned();
        let shared = name.clone();
        let spawned = thread::Builder::new().name("dns".to_owned()).spawn(move || {
            let result = lookup(&host);
            shared.send_modify(|name| name.finish(now, result));
        });
        if let Err(error) = spawned {
            name.send_modify(|name| name.finish(now, Err(error)));
        }
    }

    /// The addresses of `host`. It waits only if there is none yet, or briefly for the first
    /// lookup of a remembered name.
    async fn resolve(&self, host: &str) -> io::Result<Vec<SocketAddr>> {
        let name = self.name(host);
        self.refresh(host, &name);

        let (is_unknown, began_at, is_first) = {
            let name = name.borrow();
            let is_first = name.result_from.is_none() && name.pending == 1;
            (name.addresses.is_empty(), name.began_at, is_first)
        };

        let mut changes = name.subscribe();
        let has_ended = |name: &CachedLookup| {
            name.result_from >= began_at || (is_unknown && !name.addresses.is_empty())
        };
        let ended = async { drop(changes.wait_for(has_ended).await) };
        if is_unknown {
            ended.await;
        } else if is_first && let Some(began_at) = began_at {
            // The addresses are from an earlier process, and the name may have moved since.
            let _ = timeout_at(began_at + FIRST_LOOKUP_TIME, ended).await;
        }

        let name = name.borrow();
        if name.addresses.is_empty() {
            return Err(io::Error::other(name.error.clone().unwrap_or_default()));
        }
        Ok(name.addresses.clone())
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU8, Ordering};
    use std::sync::mpsc;

    use futures_util::FutureExt as _;

    use super::*;

    type Answer = Option<u8>;

    /// The answers of a resolver, which blocks until there is one.
    static ANSWERS: Mutex<Option<mpsc::Receiver<Answer>>> = Mutex::new(None);

    fn ip(last: u8) -> Vec<SocketAddr> {
        vec![([10, 0, 0, last], 0).into()]
    }

    #[tokio::test]
    async fn a_known_name_never_waits_and_keeps_its_last_good_address() {
        let (answer, answers) = mpsc::channel();
        *ANSWERS.lock() = Some(answers);
        let cache = Cache::new(|_| {
            let answer = ANSWERS.lock().as_ref().and_then(|it| it.recv().ok());
            answer.flatten().map(ip).ok_or(io::Error::other("down"))
        });
        let at_once = || cache.resolve("peer").now_or_never()?.ok();
        let respond = async |with: Answer| {
            answer.send(with).expect("the resolver listens");
            let mut changes = cache.name("peer").subscribe();
            drop(changes.wait_for(|name| name.pending == 0).await);
        };
        assert_eq!(at_once(), None);
        respond(Some(1)).await;
        for (before, lookup, after) in [(1, None, 1), (1, Some(2), 2)] {
            cache.name("peer").send_modify(|name| name.began_at = None);
            assert_eq!(at_once(), Some(ip(before)), "while the resolver hangs");
            respond(lookup).await;
            assert_eq!(cache.name("peer").borrow().addresses, ip(after));
        }
    }

    #[tokio::test]
    async fn a_lookup_that_hangs_holds_up_no_later_one_and_does_not_undo_it() {
        static GATE: Mutex<()> = Mutex::new(());
        static LOOKUPS: AtomicU8 = AtomicU8::new(1);
        let cache = Cache::new(|_| {
            let number = LOOKUPS.fetch_add(1, Ordering::SeqCst);
            drop((number == 1).then(|| GATE.lock()));
            Ok(ip(number))
        });
        let (gate, name) = (GATE.lock(), cache.name("peer"));
        cache.refresh("peer", &name);
        while LOOKUPS.load(Ordering::SeqCst) == 1 {
            thread::yield_now();
        }
        name.send_modify(|name| name.began_at = Some(Instant::now() - REFRESH_INTERVAL));
        cache.refresh("peer", &name);
        while name.borrow().addresses.is_empty() {
            assert!(name.borrow().began_at.is_some_and(|it| it.elapsed().as_secs() < 30));
            thread::yield_now();
        }
        drop(gate);
        drop(name.subscribe().wait_for(|name| name.pending == 0).await);
        assert_eq!(name.borrow().addresses, ip(2));
    }

    #[tokio::test]
    async fn remembered_addresses_serve_only_if_the_first_lookup_fails() {
        let cache = Cache::new(|host| match host {
            "moved" => Ok(ip(2)),
            _ => Err(io::Error::other("down")),
        });
        for (host, expected) in [("moved", 2), ("other", 1)] {
            cache.remember(host, &ip(1));
            assert_eq!(cache.resolve(host).await.ok(), Some(ip(expected)));
        }
        assert!(cache.resolve("unknown").await.is_err());
    }
}
