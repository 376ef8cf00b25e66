//! Mesto itself: three nodes through `scripts/cluster`.
//!
//! Each booking is sent over HTTP, with a token and an idempotency key.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, bail};
use serde_json::Value;

use super::mesto_cluster::MestoCluster;
use super::mesto_fixture::{Caller, MestoFixture};
use super::{BOTH_PATTERNS, BOTH_WAYS, Peer, Place, SharedFixture, in_turn};
use crate::counter::WHAT;
use crate::drive::{Answer, Client};
use crate::endpoint::Audit;
use crate::http::{Http, Request};
use crate::plan::{Booking, Cell, Way};
use crate::procs::{cpu_of, own_cpu};
use crate::reads::Reader;
use crate::results::About;

const STORED_METRIC: &str = "mesto_state";

#[derive(Debug)]
pub(crate) struct Mesto {
    cluster: MestoCluster,
    pids: Vec<u32>,
    prepared: Option<MestoFixture>,
    cells: u64,
    commit: String,
}

impl Mesto {
    /// Starts a fresh cluster with the desks and the users of `fixture`.
    pub(crate) async fn start(
        place: &Place,
        fixture: &SharedFixture,
        commit: &str,
    ) -> anyhow::Result<Self> {
        let cluster = MestoCluster::start(place).await?;
        let mut mesto = Self {
            pids: cluster.pids()?,
            cluster,
            prepared: None,
            cells: 0,
            commit: commit.to_owned(),
        };
        let token = mesto.cluster.operator()?;
        let operator = Caller { address: &mesto.cluster.leader().await?, token: Some(&token) };
        let prepared = MestoFixture::make(operator, fixture).await?;
        mesto.prepared = Some(prepared);
        Ok(mesto)
    }

    pub(crate) async fn clients_of_follower(
        &mut self,
        count: u32,
    ) -> anyhow::Result<Vec<MestoClient>> {
        let follower = self.cluster.follower().await?;
        self.clients_at(&[follower], count).await
    }

    /// Clients that ask a follower for the space, which is a small linearizable read.
    pub(crate) async fn readers_of_follower(&mut self, count: u32) -> anyhow::Result<Vec<Reader>> {
        let follower = self.cluster.follower().await?;
        let prepared = self.prepared.as_mut().context("there is no fixture yet")?;
        let tokens = prepared.tokens(&follower).await?;

        let reader = |token: &String| Reader::new(&follower, "/api/v1/spaces/peers", token);
        Ok(in_turn(&tokens, count).map(reader).collect())
    }

    async fn clients_at(
        &mut self,
        targets: &[String],
        count: u32,
    ) -> anyhow::Result<Vec<MestoClient>> {
        let leader = self.cluster.leader().await?;
        let prepared = self.prepared.as_mut().context("there is no fixture yet")?;
        let shared = Arc::new(Shared {
            desks: prepared.desks.clone(),
            tokens: prepared.tokens(&leader).await?,
            instants: prepared.instants.clone(),
        });

        self.cells += 1;
        let clients = in_turn(targets, count).zip(0..);
        Ok(clients
            .map(|(address, client): (_, u32)| MestoClient {
                http: Http::new(address),
                shared: Arc::clone(&shared),
                keys: format!("peers-{}-{client}", self.cells),
                sent: 0,
            })
            .collect())
    }
}

impl Peer for Mesto {
    type Client = MestoClient;

    fn about(&self) -> About {
        About {
            name: "mesto".to_owned(),
            title: format!("Mesto {}, three nodes", self.commit),
            transaction: "`POST /api/v1/bookings`, with an idempotency key of its own".to_owned(),
            leaves_out: "nothing: HTTP, JSON, a verified token and its session, the idempotency record, every rule"
                .to_owned(),
            syncs_counted: WHAT.to_owned(),
            settings: vec!["`cluster.toml` as it is".to_owned()],
            ways: BOTH_WAYS.to_vec(),
            patterns: BOTH_PATTERNS.to_vec(),
        }
    }

    async fn clients(&mut self, cell: Cell) -> anyhow::Result<Vec<MestoClient>> {
        let targets = match cell.way {
            Way::Leader => vec![self.cluster.leader().await?],
            Way::All => self.cluster.addresses(),
        };
        self.clients_at(&targets, cell.clients).await
    }

    fn cpu(&self) -> anyhow::Result<(Duration, Duration)> {
        Ok((cpu_of(&self.pids)?, own_cpu()?))
    }

    async fn syncs(&mut self) -> anyhow::Result<u64> {
        self.cluster.syncs()
    }

    /// Mesto reports only the number of bookings. A double booking still shows, because the stored
    /// count must match the acknowledged bookings, and those must all be different.
    async fn audit(&mut self) -> anyhow::Result<Audit> {
        let leader = self.cluster.leader().await?;
        let text = Http::new(&leader).get("/metrics", None).await?;
        let text = String::from_utf8_lossy(&text);
        let line = text
            .lines()
            .find(|line| line.starts_with(STORED_METRIC) && line.contains("kind=\"bookings\""));
        let stored = line
            .and_then(|line| line.rsplit(' ').next()?.parse().ok())
            .context("no metric of bookings")?;
        Ok(Audit { stored, desk_slots: stored, user_slots: stored })
    }
}

/// The values from which all clients of a cell build their requests.
#[derive(Debug)]
struct Shared {
    desks: Vec<String>,
    tokens: Vec<String>,
    instants: Vec<String>,
}

#[derive(Debug)]
pub(crate) struct MestoClient {
    http: Http,
    shared: Arc<Shared>,
    keys: String,
    sent: u64,
}

impl Client for MestoClient {
    async fn book(&mut self, booking: Booking) -> anyhow::Result<Answer> {
        let Shared { desks, tokens, instants } = &*self.shared;
        let slot = booking.slot as usize;
        let body = format!(
            r#"{{"desk":"{}","starts_at":"{}","ends_at":"{}"}}"#,
            desks[booking.desk as usize],
            instants[slot],
            instants[slot + 1]
        );
        self.sent += 1;
        let key = format!("{}-{}", self.keys, self.sent);
        let request = Request {
            method: "POST",
            path: "/api/v1/bookings",
            token: Some(&tokens[booking.user as usize]),
            key: Some(&key),
            body: Some(&body),
            ..Request::default()
        };
        let reply = self.http.send(request).await?;
        judge(reply.status, &reply.body)
    }
}

/// Classifies a response. Returns an error for a response that no correct cluster gives here.
fn judge(status: u16, body: &[u8]) -> anyhow::Result<Answer> {
    if status == 201 {
        return Ok(Answer::Booked);
    }
    let problem: Value = serde_json::from_slice(body).unwrap_or_default();
    let code = problem["code"].as_str().unwrap_or_default();
    let certain = problem["outcome"].as_str() == Some("not_applied");
    match (status, code) {
        (409, "slot_taken" | "user_already_booked") => Ok(Answer::Refused),
        (429 | 503, _) if certain => Ok(Answer::Busy),
        (429 | 503, _) => Ok(Answer::Unknown),
        _ => bail!("it was answered {status} {code}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_is_judged_by_its_status_code_and_outcome() {
        for (status, body, expected) in [
            (201, "{}", Some(Answer::Booked)),
            (409, r#"{"code":"slot_taken"}"#, Some(Answer::Refused)),
            (409, r#"{"code":"user_already_booked"}"#, Some(Answer::Refused)),
            (503, r#"{"code":"overloaded","outcome":"not_applied"}"#, Some(Answer::Busy)),
            (503, r#"{"code":"no_leader","outcome":"unknown"}"#, Some(Answer::Unknown)),
            (503, "a proxy's page", Some(Answer::Unknown)),
            (409, r#"{"code":"quota_exceeded"}"#, None),
            (422, r#"{"code":"off_grid"}"#, None),
            (500, "", None),
        ] {
            let judged = judge(status, body.as_bytes()).ok();
            assert_eq!(judged, expected, "{status} {body}");
        }
    }
}
