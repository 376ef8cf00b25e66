//! Background work that fails on one item: the others go on, and the doctor names it.

use std::{
    collections::BTreeMap,
    sync::{Arc, OnceLock},
    time::Duration,
};

use bytes::Bytes;
use futures_util::{FutureExt, future::BoxFuture};
use mesto_booking::model::SeriesCommand;
use mesto_booking::values::{BookingId, MINUTE_MS, SeriesId};
use mesto_booking::{Command, Envelope, Order, Pair, Store};
use mesto_service::Admin;
use mesto_service::shared::{
    ClusterView, Decided, Limits, LocalReplica, NodeReport, ProposeError, ReadError, Replica,
    ViewPosition,
};
use mesto_service::tasks::webhooks::dispatcher::Dispatcher;
use mesto_service::use_cases::{DeliveryError, Post, WebhookClient};
use parking_lot::Mutex;
use serde_json::json;
use tokio::{sync::watch, time::sleep};

use super::{
    club::{Club, email, local, succeeded},
    fixture::{Fixture, post},
    memberships::{berlin, id},
};

#[derive(Clone, Copy, PartialEq)]
enum Bug {
    /// Reading the record with this number panics.
    Panics(u64),
    /// Every step of the series with this number is refused.
    Refuses(u64),
}

#[derive(Default)]
struct Planted {
    bug: Mutex<Option<Bug>>,
    /// The report of another member.
    report: OnceLock<NodeReport>,
}

struct BuggyReplica(Arc<LocalReplica>, Arc<Planted>);
struct BuggyStore<'a>(&'a dyn Store, Option<Bug>);

impl Store for BuggyStore<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        if let Some(Bug::Panics(number)) = self.1 {
            assert!(key[1..] != number.to_be_bytes(), "a planted bug");
        }
        self.0.get(key)
    }

    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        self.0.scan(from, to, order, limit)
    }
}

impl Replica for BuggyReplica {
    fn propose<'a>(
        &'a self,
        mut command: Bytes,
        deadline: Duration,
        request_id: &'a str,
    ) -> BoxFuture<'a, Result<Decided, ProposeError>> {
        let decoded = Envelope::decode(&command).expect("a command").command;
        if let Command::Series { command: SeriesCommand::Roll(step), .. } = decoded
            && *self.1.bug.lock() == Some(Bug::Refuses(step.series.number()))
        {
            command.truncate(8);
        }
        self.0.propose(command, deadline, request_id)
    }

    fn read_barrier(&self, deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>> {
        self.0.read_barrier(deadline)
    }

    fn wait_applied(&self, index: u64, deadline: Duration) -> BoxFuture<'_, Result<(), ReadError>> {
        self.0.wait_applied(index, deadline)
    }

    fn view(&self, read: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError> {
        let bug = *self.1.bug.lock();
        self.0.view(&mut |store, position| read(&BuggyStore(store, bug), position))
    }

    fn applied(&self) -> watch::Receiver<u64> {
        self.0.applied()
    }

    fn staleness(&self) -> Option<Duration> {
        self.0.staleness()
    }

    fn cluster(&self) -> ClusterView {
        self.0.cluster()
    }

    fn member_reports(&self) -> BTreeMap<u64, NodeReport> {
        self.1.report.get().map(|report| (2, report.clone())).into_iter().collect()
    }
}

async fn buggy_club() -> (Club, Arc<Planted>) {
    let planted = Arc::new(Planted::default());
    let app = Fixture::through(Limits::default(), |local| {
        Arc::new(BuggyReplica(local, Arc::clone(&planted)))
    });
    let (desk, room) = berlin(&app).await;
    for name in ["anna", "boris"] {
        app.register(&email(name)).await;
    }
    (Club { app, desk, room }, planted)
}

/// Gives Anna and then Boris a series with two dates, and a third that is due. Returns Anna's.
async fn two_due_series(club: &Club) -> SeriesId {
    club.two_weeks_ahead(json!({})).await;
    let first = club.rolling(json!({})).await;
    let body = json!({"desk": club.desk, "starts_at": local("03-03", 9), "every": "week", "rolling": true});
    succeeded(club.call("boris", post("/api/v1/bookings/series").json(&body)).await);

    club.go_to("03-03", 6).await;
    id(&first).parse().expect("an id")
}

async fn dates_of_both(club: &Club) -> [usize; 2] {
    [club.active("anna").await.len(), club.active("boris").await.len()]
}

/// The detail of the doctor's finding; empty if there is none.
fn finding(club: &Club) -> String {
    let findings = club.app.service.diagnosis(&Admin::Operator).findings.into_iter();
    findings
        .filter(|finding| finding.kind == "work_set_aside")
        .map(|finding| finding.detail)
        .collect()
}

#[tokio::test]
async fn a_series_that_cannot_roll_holds_up_no_other_and_is_tried_again() {
    for bug in [Bug::Panics, Bug::Refuses] {
        let (club, planted) = buggy_club().await;
        let series = two_due_series(&club).await;

        *planted.bug.lock() = Some(bug(series.number()));
        assert!(!club.app.service.roll_series().await);
        *planted.bug.lock() = None;
        assert_eq!(dates_of_both(&club).await, [2, 3]);
        assert_eq!(finding(&club), format!("background work has failed on the series {series}"));

        club.app.clock.advance_ms(5 * MINUTE_MS);
        club.app.service.roll_series().await;
        assert_eq!(dates_of_both(&club).await, [3, 3]);
        club.app.clock.advance_ms(5 * MINUTE_MS);
        assert_eq!(finding(&club), "");
    }
}

#[tokio::test(start_paused = true)]
async fn the_next_leader_leaves_alone_what_the_last_has_set_aside() {
    let (last, planted) = buggy_club().await;
    let series = two_due_series(&last).await;
    *planted.bug.lock() = Some(Bug::Panics(series.number()));
    last.app.service.roll_series().await;
    let report = last.app.service.own_report(&last.app.replica.cluster());

    // The same requests make the same state.
    let (next, planted) = buggy_club().await;
    assert_eq!(two_due_series(&next).await, series);
    planted.report.set(report).expect("the first report");
    tokio::spawn(Arc::clone(&next.app.service).run_timers());
    sleep(Duration::from_secs(1)).await;

    assert_eq!(dates_of_both(&next).await, [2, 3]);
    assert_eq!(finding(&next), finding(&last));
}

#[tokio::test]
async fn an_email_that_cannot_be_planned_goes_to_the_outbox() {
    let (club, planted) = buggy_club().await;
    let first = club.book("anna", &club.desk, "03-03", (9, 10)).await;
    club.book("boris", &club.desk, "03-03", (10, 11)).await;

    *planted.bug.lock() = Some(Bug::Panics(first.parse::<BookingId>().expect("an id").number()));
    let recipients: Vec<_> = club.emails().await.into_iter().map(|email| email.to).collect();
    assert_eq!(recipients, [email("boris")]);
    assert!(finding(&club).contains("the email "));

    *planted.bug.lock() = None;
    assert_eq!(club.read("outbox").await["dead"], 1);
}

/// Notes each URL that it is given. It panics at one, and never gets a response from the other.
#[derive(Debug, Default)]
struct BuggyClient(Mutex<Vec<String>>);

impl WebhookClient for BuggyClient {
    fn deliver<'a>(&'a self, post: &'a Post) -> BoxFuture<'a, Result<(), DeliveryError>> {
        self.0.lock().push(post.url.as_str().to_owned());
        assert!(!post.url.as_str().ends_with("panics"), "a planted bug");
        std::future::pending().boxed()
    }
}

#[tokio::test(start_paused = true)]
async fn a_webhook_round_that_panics_starts_no_round_twice() {
    let club = Club::new(&["anna"]).await;
    let urls = ["http://127.0.0.1/slow", "http://127.0.0.1/panics"];
    for url in urls {
        succeeded(club.admin_post("webhooks", &json!({"url": url})).await);
    }
    club.book("anna", &club.desk, "03-03", (9, 10)).await;

    let client = Arc::new(BuggyClient::default());
    let service = Arc::clone(&club.app.service);
    let (_stop, stopped) = watch::channel(false);
    tokio::spawn(Dispatcher { service, client: Arc::clone(&client) as _ }.run(stopped));
    sleep(Duration::from_secs(10)).await;

    assert_eq!(*client.0.lock(), urls);
    assert!(finding(&club).contains("the webhook "));
}
