//! The simulated operator: bootstraps the cluster, creates the space, and runs the plan's jobs.
//!
//! It speaks to the cluster as operators do, over HTTP, on a node that may be down; so each job is
//! tried until its outcome is known.

mod members;

use std::sync::Arc;
use std::time::Duration;

use mesto_raft::NodeId;
use serde_json::json;

use crate::checker::history::Id;
use crate::clients::state::{Clients, Job, Received};
use crate::clients::{Client, SPACE, space_document};
use crate::coverage::Event;
use crate::http::{Request, Response};
use crate::machine::OPERATOR;
use crate::rng::Rng;
use crate::shared::note;
use mesto_booking::values::format::NEWEST;

/// How long the operator waits for an answer, in milliseconds.
const PATIENCE_MS: u64 = 8_000;

/// The number of the client that books before the others begin.
const PAST_CLIENT: u64 = 99;

pub(crate) struct Operator {
    clients: Arc<Clients>,
    rng: Rng,
    /// Whether it was told that the format is raised.
    is_raised: bool,
}

impl Operator {
    pub(crate) fn new(clients: &Arc<Clients>) -> Self {
        Self {
            clients: Arc::clone(clients),
            rng: Rng::new(clients.plan.seed, "operator"),
            is_raised: false,
        }
    }

    /// Carries out one job after another.
    pub(crate) async fn run(mut self) {
        loop {
            tokio::time::sleep(Duration::from_millis(20)).await;
            let job = {
                let mut jobs = self.clients.jobs.lock();
                jobs.working = jobs.waiting.pop_front();
                jobs.working
            };
            if let Some(job) = job {
                note!(self.clients.shared, "operator begins: {job:?}");
                let done = self.carry_out(job).await;
                note!(self.clients.shared, "operator ends: {job:?}, {done}");
                self.clients.jobs.lock().working = None;
            }
        }
    }

    async fn carry_out(&mut self, job: Job) -> &'static str {
        match job {
            Job::Open => self.open().await,
            Job::BookThePast => {
                let booked =
                    Box::pin(Client::new(&self.clients, PAST_CLIENT).book_the_past()).await;
                booked.map_or("not done", |()| "done")
            }
            Job::AddWebhooks => self.add_webhooks().await,
            Job::Add(id, admission) => self.add(id, admission).await,
            Job::Replace(successor) => self.replace(successor).await,
            Job::Remove(id) => self.remove(id).await,
            Job::Upgrade => self.upgrade().await,
            Job::Transfer => {
                let request =
                    Request::new("POST", "/api/v1/cluster/transfer-leader").body(json!({}));
                self.once(None, request, Event::LeaderTransferred).await
            }
            Job::Snapshot(id) => {
                let request = Request::new("POST", "/api/v1/cluster/snapshot");
                self.once(Some(id), request, Event::SnapshotTaken).await
            }
        }
    }

    async fn once(&mut self, node: Option<NodeId>, request: Request, event: Event) -> &'static str {
        match self.ask(node, request).await {
            Received::Answer(response) if response.is_success() => {
                self.clients.count(event);
                "done"
            }
            _ => "not done",
        }
    }

    async fn ask(&mut self, node: Option<NodeId>, request: Request) -> Received {
        let node = node.unwrap_or_else(|| *self.rng.pick(&self.clients.nodes.lock()));
        self.clients.ask(node, request.token(OPERATOR), PATIENCE_MS).await
    }

    /// Asks again and again until somebody succeeds or refuses for good.
    async fn retry_until_settled(
        &mut self,
        node: Option<NodeId>,
        request: Request,
    ) -> Arc<Response> {
        loop {
            let told = self.ask(node, request.clone()).await;
            if let Received::Answer(response) = told
                && (response.is_success() || response.status == 409)
            {
                return response;
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }

    async fn open(&mut self) -> &'static str {
        let init = Request::new("POST", "/api/v1/cluster/init");
        while !self.clients.plan.auto_join {
            // It is refused for as long as an initial node does not answer.
            let response = self.retry_until_settled(Some(1), init.clone()).await;
            if response.is_success() || response.code() == "already_initialized" {
                break;
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        let desks = self.clients.plan.load.desks;
        let document = Request::new("PUT", format!("/api/v1/admin/spaces/{SPACE}"))
            .body(space_document(desks, 30));
        self.retry_until_settled(None, document).await;
        let space = Request::new("GET", format!("/api/v1/spaces/{SPACE}"));
        let space = self.retry_until_settled(None, space).await;
        let desks = |hall: usize| {
            let rows = space.body["halls"][hall]["desks"].as_array();
            let ids = rows.into_iter().flatten();
            ids.filter_map(|desk| desk["id"].as_str().map(Id::from)).collect()
        };
        let zone = &space.body["halls"][2]["zones"][0]["id"];
        *self.clients.check_in_zone.lock() = zone.as_str().map(Id::from);
        let index = space.index.unwrap_or(0);
        self.clients.lay_out([0, 1, 2].map(desks), index);
        "done"
    }

    async fn add_webhooks(&mut self) -> &'static str {
        for wanted in [
            json!({"url": "https://example.com/all"}),
            json!({"url": "https://example.com/some", "events": ["booked", "no_show", "promoted"]}),
        ] {
            let key = wanted["url"].as_str().unwrap_or_default().to_owned();
            let hook = Request::new("POST", "/api/v1/admin/webhooks").body(wanted);
            self.retry_until_settled(None, hook.key(&key)).await;
        }
        "done"
    }

    async fn upgrade(&mut self) -> &'static str {
        let request = Request::new("POST", "/api/v1/cluster/upgrade");
        if let Received::Answer(response) = self.ask(None, request).await {
            if response.body["format"] == NEWEST {
                self.clients.count(Event::FormatRaised);
                self.is_raised = true;
            } else if response.status == 409 {
                self.clients.count(Event::UpgradeRefused);
            }
        }
        let email = format!("wide-{}@example.com", self.clients.shared.tick());
        let body = json!({"email": email, "password": "a password of a probe", "display_name": "桌".repeat(100)});
        let register = Request::new("POST", "/api/v1/users").body(body).key(&email);
        let node = *self.rng.pick(&self.clients.nodes.lock());
        match self.clients.ask(node, register, PATIENCE_MS).await {
            Received::Answer(response) if response.is_success() => {
                self.clients.count(Event::NewCommand);
            }
            Received::Answer(response)
                if response.code() == "upgrade_pending" && !self.is_raised =>
            {
                self.clients.count(Event::UpgradePending);
            }
            Received::Answer(response) if response.code() == "passwords_off" => {}
            Received::Answer(response) if response.status < 500 && response.status != 429 => {
                let what = format!("node {node} answered a command of format 7 with {response}");
                self.clients.shared.fail("formats", what);
            }
            _ => {}
        }
        "done"
    }
}
