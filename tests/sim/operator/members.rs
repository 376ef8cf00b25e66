//! The operator's membership changes: adding a node by id or join token, replacing and removing.

use std::time::Duration;

use mesto_booking::values::format::{NEWEST, OLDEST};
use mesto_raft::{
    Address, ClusterKey, ControlError, JoinToken, Newcomer, NodeId, Rejoin, StorageId, Welcome,
};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::Operator;
use crate::clients::state::{Admission, Received, Successor};
use crate::coverage::Event;
use crate::http::Request;
use crate::machine::{CLUSTER_SECRET, place, routes, shared_place};
use crate::shared::note;

const RETRY_PAUSE: Duration = Duration::from_millis(200);
/// The addresses of a machine that is never built, and that presents a used token.
const LATECOMER: NodeId = 99;

/// The part of a [`JoinToken`] that a newcomer presents.
#[derive(Deserialize)]
struct Secret {
    secret: u128,
}

/// A newcomer's request, as `mesto join` sends it.
#[derive(Serialize)]
struct JoinRequest {
    secret: u128,
    newcomer: Newcomer,
}

fn secret_of(token: &JoinToken) -> u128 {
    let encoded = serde_json::to_vec(token).expect("plain data");
    let Secret { secret } = serde_json::from_slice(&encoded).expect("a token has a secret");
    secret
}

impl Operator {
    pub(super) async fn add(&mut self, id: NodeId, admission: Admission) -> &'static str {
        {
            let mut jobs = self.clients.jobs.lock();
            if admission.read_only {
                jobs.read_only.insert(id);
            } else {
                jobs.joining = Some(id);
                jobs.members.insert(id);
            }
        }
        let has_joined = admission.by_token && self.join(id, admission).await.is_some();
        if !has_joined {
            self.add_by_id(id, admission.read_only).await;
        }
        self.clients.jobs.lock().joining = None;
        self.clients.nodes.lock().push(id);
        self.clients.count(Event::NodeAdded);
        if admission.read_only {
            self.clients.count(Event::ReadOnlyAdded);
        }
        "done"
    }

    async fn add_by_id(&mut self, id: NodeId, read_only: bool) {
        let place = place(id);
        let body =
            json!({"id": id, "http": place.http, "peer": place.peer, "read_only": read_only});
        let request = Request::new("POST", "/api/v1/cluster/nodes").body(body);
        loop {
            let response = self.retry_until_settled(None, request.clone()).await;
            if response.is_success() {
                return;
            }
            note!(self.clients.shared, "node {id} was not added: {}", response.body["detail"]);
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }

    /// Makes a token and spends it, and waits until the leader has made the newcomer a voter.
    async fn join(&mut self, id: NodeId, admission: Admission) -> Option<()> {
        let wanted = json!({"read_only": admission.read_only, "ttl_s": 86_400});
        let make = Request::new("POST", "/api/v1/cluster/join-tokens").body(wanted);
        let made = self.retry_until_settled(None, make).await;
        let token: JoinToken = made.body["token"].as_str()?.parse().ok()?;
        let secret = secret_of(&token);
        let welcome = loop {
            match self.present(secret, place(id), admission.storage, None).await {
                Some(Ok(welcome)) => break welcome,
                Some(Err(ControlError::Refused(why))) => {
                    note!(self.clients.shared, "node {id} has not joined: {why}");
                    return None;
                }
                _ => tokio::time::sleep(RETRY_PAUSE).await,
            }
        };
        // The cluster gives the next id, which the machine was built with.
        if (welcome.node, welcome.read_only) != (id, admission.read_only) {
            let why = format!(
                "node {id} joined as {admission:?}, and became node {}, read-only: {}",
                welcome.node, welcome.read_only
            );
            self.clients.shared.fail("admissions", why);
        }
        self.clients.count(Event::NodeJoined);
        match self.present(secret, place(LATECOMER), StorageId(LATECOMER.into()), None).await {
            Some(Ok(_)) => self.clients.shared.fail("admissions", "a join token was good twice"),
            Some(Err(ControlError::Refused(_))) => self.clients.count(Event::TokenSpent),
            _ => {}
        }
        if !admission.read_only {
            self.await_voter(id).await;
        }
        Some(())
    }

    async fn await_voter(&self, id: NodeId) {
        while !self.clients.jobs.lock().voters.contains(&id) {
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }

    /// Asks with the cluster secret until the cluster has removed the old member and admitted the
    /// new one.
    pub(super) async fn replace(&mut self, successor: Successor) -> &'static str {
        let Successor { old, id, http_of, storage } = successor;
        self.begin_removal(old);
        let key = ClusterKey::from_secret(CLUSTER_SECRET);
        let secret =
            secret_of(&JoinToken::from_secret(&key, storage, Vec::new()).expect("a token"));
        let mut rejoin = Rejoin { read_only: false, member_of: None, is_auto_join: true };
        let welcome = loop {
            match self.present(secret, shared_place(id, http_of), storage, Some(rejoin)).await {
                Some(Ok(welcome)) => break welcome,
                Some(Err(ControlError::Refused(why))) if why.contains("a person must agree") => {
                    note!(self.clients.shared, "the operator runs `mesto rejoin` for node {id}");
                    rejoin.is_auto_join = false;
                }
                Some(Err(error)) => note!(self.clients.shared, "node {id} waits: {error}"),
                None => {}
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        };
        if (welcome.node, welcome.read_only) != (id, false) {
            let why = format!("{successor:?} became node {}", welcome.node);
            self.clients.shared.fail("admissions", why);
        }
        self.end_removal(old);
        {
            let mut jobs = self.clients.jobs.lock();
            jobs.joining = Some(id);
            jobs.members.insert(id);
        }
        self.await_voter(id).await;
        let mut jobs = self.clients.jobs.lock();
        if jobs.voters != jobs.members {
            let why = format!("after {successor:?}, the voters are {:?}", jobs.voters);
            self.clients.shared.fail("admissions", why);
        }
        jobs.joining = None;
        drop(jobs);
        self.clients.nodes.lock().push(id);
        self.clients.count(Event::AutoJoined);
        "done"
    }

    /// Presents a token to any node. `None` without an answer.
    async fn present(
        &mut self,
        secret: u128,
        place: Address,
        storage: StorageId,
        rejoin: Option<Rejoin>,
    ) -> Option<Result<Welcome, ControlError>> {
        let newcomer = Newcomer {
            peer: place.peer,
            http: place.http,
            storage,
            formats: OLDEST..=NEWEST,
            rejoin,
        };
        let request = serde_json::to_vec(&JoinRequest { secret, newcomer }).ok()?;
        match self.ask(None, Request::new("POST", routes::JOIN).file(request)).await {
            Received::Answer(response) => {
                Some(serde_json::from_value(response.body.clone()).expect("a node answers a join"))
            }
            Received::Refused | Received::Nothing => None,
        }
    }

    fn begin_removal(&self, id: NodeId) {
        self.clients.jobs.lock().leaving = Some(id);
        // An operator sends requests only to the remaining nodes.
        self.clients.nodes.lock().retain(|node| *node != id);
    }

    fn end_removal(&self, id: NodeId) {
        let mut jobs = self.clients.jobs.lock();
        jobs.leaving = None;
        jobs.members.remove(&id);
        jobs.read_only.remove(&id);
        jobs.gone.insert(id);
        drop(jobs);
        self.clients.count(Event::NodeRemoved);
    }

    pub(super) async fn remove(&mut self, id: NodeId) -> &'static str {
        self.begin_removal(id);
        let request = Request::new("DELETE", format!("/api/v1/cluster/nodes/{id}"));
        loop {
            let response = self.retry_until_settled(None, request.clone()).await;
            if response.is_success() {
                self.end_removal(id);
                return "done";
            }
            note!(self.clients.shared, "node {id} was not removed: {}", response.body["detail"]);
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }
}
