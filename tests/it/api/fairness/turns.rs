//! Accounts take turns. The replica holds new series back, so that the tests see who waits.

use std::{pin::pin, sync::Arc, time::Duration};

use bytes::Bytes;
use futures_util::{
    FutureExt,
    future::{BoxFuture, join_all},
};
use mesto_booking::{Command, Envelope, Store};
use mesto_service::shared::{
    ClusterView, Decided, Limits, LocalReplica, ProposeError, QUEUED_PER_ACCOUNT, ReadError,
    Replica, ViewPosition,
};
use serde_json::json;
use tokio::{
    sync::watch,
    time::{pause, timeout},
};

use super::{club, created, limited, plain, series, single, with_budget};
use crate::api::{
    club::{Club, local, succeeded},
    fixture::{Fixture, post},
};

/// Whether new series pass. Each one that is held back is a receiver.
type Gate = watch::Sender<bool>;

struct GatedReplica {
    replica: Arc<LocalReplica>,
    gate: Gate,
}

impl Replica for GatedReplica {
    fn propose<'a>(
        &'a self,
        command: Bytes,
        deadline: Duration,
        request_id: &'a str,
    ) -> BoxFuture<'a, Result<Decided, ProposeError>> {
        async move {
            let envelope = Envelope::decode(&command).expect("a command");
            if matches!(envelope.command, Command::CreateSeries { .. }) {
                self.gate.subscribe().wait_for(|is_open| *is_open).await.expect("a gate");
            }
            self.replica.propose(command, deadline, request_id).await
        }
        .boxed()
    }

    fn read_barrier(&self, deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>> {
        self.replica.read_barrier(deadline)
    }

    fn wait_applied(&self, index: u64, deadline: Duration) -> BoxFuture<'_, Result<(), ReadError>> {
        self.replica.wait_applied(index, deadline)
    }

    fn view(&self, reader: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError> {
        self.replica.view(reader)
    }

    fn applied(&self) -> watch::Receiver<u64> {
        self.replica.applied()
    }

    fn staleness(&self) -> Option<Duration> {
        self.replica.staleness()
    }

    fn cluster(&self) -> ClusterView {
        self.replica.cluster()
    }

    fn format(&self) -> u32 {
        self.replica.format()
    }
}

async fn gated_club(limits: Limits) -> (Club, Gate) {
    let gate = Gate::new(true);
    let app =
        Fixture::through(limits, |replica| Arc::new(GatedReplica { replica, gate: gate.clone() }));
    (club(app).await, gate)
}

/// Runs requests as far as they get. The paused clock moves only when nothing else can.
async fn assert_waits(requests: impl Future) {
    assert!(timeout(Duration::from_millis(10), requests).await.is_err());
}

#[tokio::test]
async fn a_burst_of_series_holds_up_only_its_own_costly_work() {
    let (club, gate) = gated_club(Limits { requests_in_flight: 2, ..Limits::default() }).await;
    let app = &club.app;
    let anna = club.token("anna").await;
    let boris = club.token("boris").await;
    let earlier = created(&club.call("anna", series(&club, 8, 2, json!({}))).await);
    gate.send_replace(false);
    pause();

    let call = series(&club, 9, 2, json!({})).token(&anna);
    let mut burst = pin!(join_all((0..QUEUED_PER_ACCOUNT).map(|_| app.send(call.clone()))));
    assert_waits(&mut burst).await;
    assert_eq!(gate.receiver_count(), 1);
    limited(&app.send(call.clone()).await, "queue");

    created(&app.send(single(&club, 12, json!({"title": "Sync"})).token(&boris)).await);
    created(&app.send(plain(&club, 13).token(&anna)).await);
    succeeded(app.send(post(&format!("{earlier}/cancel")).token(&anna)).await);

    gate.send_replace(true);
    let responses = burst.await;
    created(&responses[0]);
    for response in &responses[1..] {
        response.is_problem(409, "conflicts");
    }
}

#[tokio::test]
async fn a_client_that_disconnects_keeps_the_turn_and_is_debited() {
    let (club, gate) = gated_club(with_budget(2)).await;
    let anna = club.token("anna").await;
    let call = series(&club, 9, 2, json!({})).token(&anna);
    gate.send_replace(false);
    pause();

    for _ in 0..3 {
        assert_waits(club.app.send(call.clone())).await;
    }
    assert_eq!(gate.receiver_count(), 1);

    // Dry runs wait for the same turn, until their time is up.
    let interval = json!({"starts_at": local("03-03", 12)});
    let check = json!({"desk": club.desk, "intervals": [interval, interval]});
    let suggest = json!({"space": "berlin", "starts_at": local("03-03", 12), "seats": 2});
    for read in [
        post("/api/v1/bookings/check").json(&check),
        post("/api/v1/bookings/suggest").json(&suggest),
    ] {
        limited(&club.app.send(read.token(&anna)).await, "queue");
    }

    gate.send_replace(true);
    limited(&club.app.send(call).await, "write_budget");
}
