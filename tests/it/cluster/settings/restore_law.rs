//! The law of a restore: a server that confirms a booking backs it up, or raises an alarm.
//!
//! It holds for every order of five events, with and without the archive, and with and without
//! `--copy`. Besides, a copy emails no member, and two servers that both book raise an alarm.

use std::fs;
use std::path::Path;

use futures_util::StreamExt as _;
use mesto_testing::folders::files;

use self::Event::{Booking, Death, FirstStart, Restore, Return};
use super::takeover::Production;
use super::{Cluster, count};
use crate::cluster::api::Person;

/// How many cases run at a time. They spend most of their time waiting.
const CASES_AT_ONCE: usize = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Event {
    /// The old server dies.
    Death,
    Restore,
    /// The restored server starts.
    FirstStart,
    /// A member books on the restored server.
    Booking,
    /// The old server boots again.
    Return,
}

#[derive(Clone, Debug)]
struct Case {
    order: Vec<Event>,
    /// Whether the archive can still be reached after the restore.
    has_archive: bool,
    has_copy_flag: bool,
}

impl Case {
    fn all() -> Vec<Self> {
        let mut cases = Vec::new();
        for death in 0..4 {
            for return_ in death + 1..5 {
                let mut order = vec![Restore, FirstStart, Booking];
                order.insert(death, Death);
                order.insert(return_, Return);

                for has_archive in [true, false] {
                    for has_copy_flag in [false, true] {
                        cases.push(Self { order: order.clone(), has_archive, has_copy_flag });
                    }
                }
            }
        }
        cases
    }

    fn is_before(&self, first: Event, second: Event) -> bool {
        let position = |event| self.order.iter().position(|other| *other == event);
        position(first) < position(second)
    }

    /// The restore makes a successor only if it is not asked for a copy, and the old server is down.
    fn makes_successor(&self) -> bool {
        !self.has_copy_flag && self.is_before(Death, Restore) && self.is_before(Restore, Return)
    }
}

/// A booking that a server has confirmed.
struct Confirmed {
    /// The server's HTTP address, which the link in its alarms names.
    address: String,
    cluster: String,
    index: u64,
}

/// The two servers of one case.
struct Run {
    case: Case,
    site: Production,
    new: Cluster,
    /// He books only on the restored server, so each email to him is from there.
    bert: Person,
}

impl Run {
    async fn start(case: Case) -> Self {
        let site = Production::start(1).await;
        let bert = site.old.person("bert").await;
        site.old.await_archive().await;
        Self { case, site, new: Cluster::prepare(1, ""), bert }
    }

    fn restore(&self) -> String {
        let archive = &self.site.archive;
        let flag = if self.case.has_copy_flag { " --copy" } else { "" };
        let printed = self.new.typed(&format!("restore {archive}{flag}"), "", 0);

        // A file in the archive's place stops even root.
        if !self.case.has_archive {
            fs::rename(archive, format!("{archive}.away")).expect("our own folder");
            fs::write(archive, "").expect("our own folder");
        }
        printed
    }

    fn is_archived(&self, booking: &Confirmed) -> bool {
        let folder = Path::new(&self.site.archive).join(&booking.cluster);
        let last_index = |file: &Path| -> Option<u64> {
            // A base is named `INDEX-…`, and a log file `FIRST-LAST-…`.
            let position = usize::from(file.extension()? == "log");
            file.file_name()?.to_str()?.split('-').nth(position)?.parse().ok()
        };
        folder.is_dir() && files(&folder).iter().any(|file| last_index(file) >= Some(booking.index))
    }

    /// Whether the server has emailed the administrator an alarm that contains `text`.
    fn has_alarmed(&self, booking: &Confirmed, text: &str) -> bool {
        let link = format!("{}/admin/cluster", booking.address);
        self.site.server.accepted.lock().iter().any(|email| {
            let email = email.replace("=\r\n", "").replace("=\n", "");
            email.contains("To: vera@") && email.contains(&link) && email.contains(text)
        })
    }

    fn emails_to_bert(&self) -> usize {
        count(&self.site.server, "To: bert@")
    }

    async fn until(&self, what: &str, holds: impl Fn() -> bool) {
        self.new.until(&format!("{what} in {:?}", self.case), || async { holds() }).await;
    }
}

/// Books a desk of tomorrow. `None` if the server refuses clients.
async fn book(server: &Cluster, person: &Person) -> Option<Confirmed> {
    if !server.answers(1, "/readyz").await {
        return None;
    }

    let cell = server.cells("house", 0, &person.token).await.remove(0);
    let response = server.book(1, person, &cell, None).await.expect("it answers");
    assert_eq!(response.status, 201, "{response:?}");

    let view = server.view(1).await.expect("it answers");
    let index = view["nodes"][0]["applied"].as_u64().expect("an index");
    Some(Confirmed { address: server.address(1), cluster: server.cluster_id().await, index })
}

async fn check(case: Case) {
    let mut run = Run::start(case.clone()).await;
    let emails_before = run.emails_to_bert();

    let mut printed = String::new();
    let mut on_new = None;
    for event in &case.order {
        match event {
            Death => run.site.old.kill(1),
            Return => run.site.old.start_all().await,
            Restore => printed = run.restore(),
            FirstStart => {
                run.new.start_all().await;
                run.new.ready().await;
            }
            Booking => on_new = book(&run.new, &run.bert).await,
        }
    }
    let on_new = on_new.unwrap_or_else(|| panic!("the restored server refuses in {case:?}"));

    // The old server was down at the restore, and nobody has used it since.
    if case.makes_successor() && case.has_archive {
        let refuses = || async { !run.site.old.answers(1, "/readyz").await };
        run.new.until(&format!("the old server gives way in {case:?}"), refuses).await;
    } else {
        run.site.old.ready().await;
    }
    let on_old = book(&run.site.old, &run.site.anna).await;

    for booking in [Some(&on_new), on_old.as_ref()].into_iter().flatten() {
        let is_safe = || {
            let has_alarmed = |kind| run.has_alarmed(booking, &format!("{kind} (node 1):"));
            run.is_archived(booking) || has_alarmed("backup") || has_alarmed("copy_in_use")
        };
        run.until(&format!("{} backs up or alarms", booking.address), is_safe).await;
    }

    if case.makes_successor() {
        assert!(printed.contains("decision     the successor"), "{case:?}: {printed}");
        run.until("the successor emails", || run.emails_to_bert() > emails_before).await;
        run.until("an alarm names the other server", || run.has_alarmed(&on_new, "other_cluster"))
            .await;
    } else {
        assert!(printed.contains("decision     a copy"), "{case:?}: {printed}");
        assert!(on_old.is_some(), "a copy has stopped the old server in {case:?}");
        assert_eq!(run.emails_to_bert(), emails_before, "a copy has emailed in {case:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_old_server_returns_before_anybody_has_booked() {
    let order = vec![Death, Restore, FirstStart, Return, Booking];
    check(Case { order, has_archive: true, has_copy_flag: false }).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn every_confirmed_booking_is_backed_up_or_raises_an_alarm() {
    let cases = Case::all();
    assert_eq!(cases.len(), 40);

    // A case blocks while a command runs, so it must not share a thread with its mail server.
    let runs = futures_util::stream::iter(cases).map(|case| {
        tokio::task::spawn_blocking(|| tokio::runtime::Handle::current().block_on(check(case)))
    });
    let mut results = runs.buffer_unordered(CASES_AT_ONCE);
    while let Some(result) = results.next().await {
        result.expect("the law holds");
    }
}
