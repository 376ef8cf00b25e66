//! The cluster's side of a join: it makes tokens, spends them, and promotes newcomers.
//!
//! Spending a token makes the newcomer a learner under a new id, before it has ever run. So any
//! leader can finish the join, and `remove-node` undoes it.

mod rejoin;

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;

use super::errors::{broken, refused};
use super::{Inner, Node};
use crate::admissions::{AdmissionChange, JoinTokenRecord, LearnerRole, TokenHash};
use crate::identity::describe_formats;
use crate::log_throttle::LogThrottle;
use crate::peer::join::{JoinAnswer, JoinRequest, JoinToken, Welcome, hash_secret};
use crate::peer::messages::{ControlAnswer, ControlError, ControlRequest};
use crate::peer::tls::CertificateAuthority;
use crate::peer::transport::Receive;
use crate::runtime::random_u128;
use crate::types::{Member, NodeId, StorageId};

/// How many addresses a token names.
const TOKEN_ADDRESSES: usize = 3;
/// How long a node may take to apply the committed entries.
const APPLY_TIMEOUT: Duration = Duration::from_secs(3);
/// How often a leader looks for newcomers that have caught up.
const PROMOTE_INTERVAL: Duration = Duration::from_millis(200);
/// A newcomer has caught up when it applies the leader's log within this time.
const MAX_LAG: Duration = Duration::from_secs(2);

impl Node {
    /// Makes a token that lets one node join within `ttl`. Works on any node.
    pub fn join_token(
        &self,
        read_only: bool,
        ttl: Duration,
    ) -> BoxFuture<'_, Result<JoinToken, ControlError>> {
        Box::pin(async move {
            let inner = &self.inner;
            let key = inner.peers.keys.own();
            let authority = CertificateAuthority::derive(&key)
                .and_then(|authority| authority.fingerprint())
                .map_err(|error| broken(&error))?;

            let secret = random_u128();
            self.add_token(hash_secret(&key, secret), read_only, ttl).await?;

            // This node first, then those that are up: any of them may be gone when the token is
            // used.
            let membership = inner.membership();
            let mut members: Vec<_> = membership.nodes().collect();
            members.sort_by_cached_key(|(id, _)| {
                (**id != inner.id(), inner.observed_status(**id).is_none())
            });
            let addresses = members.iter().map(|(_, member)| member.peer.clone());
            Ok(JoinToken {
                authority,
                secret,
                addresses: addresses.take(TOKEN_ADDRESSES).collect(),
            })
        })
    }

    /// Tells the node that a cluster has admitted its disk. If that is empty, the node has lost no
    /// data: the leader has only not reached it yet.
    pub fn expect_first_call(&self) {
        self.inner.monitor.is_admitted.store(true, Ordering::Relaxed);
    }

    /// The receiver of newcomers' requests. `setup` gives [`Welcome::setup`] for each that is
    /// admitted, and may block.
    pub fn join_receiver(
        &self,
        setup: impl Fn() -> Result<String, String> + Send + Sync + 'static,
    ) -> Arc<dyn Receive> {
        Arc::new(JoinReceiver {
            node: self.clone(),
            setup: Arc::new(setup),
            log_throttle: LogThrottle::default(),
        })
    }
}

struct JoinReceiver {
    node: Node,
    setup: Arc<dyn Fn() -> Result<String, String> + Send + Sync>,
    log_throttle: LogThrottle,
}

impl Receive for JoinReceiver {
    fn receive(&self, frame: Bytes) -> BoxFuture<'_, Option<Bytes>> {
        Box::pin(async move {
            let answer = self.admit(serde_json::from_slice(&frame).ok()?).await;
            if let Err(error) = &answer
                && let Some(silenced) = self.log_throttle.due()
            {
                tracing::warn!(%error, silenced, "a node was not allowed to join");
            }
            serde_json::to_vec(&answer).ok().map(Bytes::from)
        })
    }
}

impl JoinReceiver {
    /// Has the leader admit a newcomer, and returns what the newcomer needs to start.
    async fn admit(&self, JoinRequest { secret, newcomer }: JoinRequest) -> JoinAnswer {
        let member = Member { peer: newcomer.peer, http: newcomer.http, storage: newcomer.storage };
        let hash_now = || hash_secret(&self.node.inner.peers.keys.own(), secret);
        let hash = hash_now();

        // A machine that rejoins first has its old member removed.
        let has_removed = match newcomer.rejoin {
            Some(rejoin) => {
                self.node.inner.check_formats(&newcomer.formats)?;
                self.node.make_room(secret, &member, rejoin).await?
            }
            None => false,
        };

        let request =
            ControlRequest::Join { hash, member: member.clone(), formats: newcomer.formats };
        if let Err(error) = self.node.control(request).await {
            // After a removal, any other error would wrongly say that nothing was done. The
            // newcomer asks again, and then hears the cause.
            return Err(if has_removed { ControlError::Unknown } else { error });
        }

        // The leader's answer does not name the new id, so this node reads it from its own state.
        self.node.read_barrier(APPLY_TIMEOUT).await.map_err(|_| ControlError::Unknown)?;
        let record = self.node.inner.progress.record.lock().clone();
        let found = record.members().nodes.iter().find(|(_, recorded)| **recorded == member);
        let node = *found.ok_or(ControlError::Unknown)?.0;

        // The request may have waited for a rotation, which ends every token.
        if hash_now() != hash {
            self.node.remove_node(node).await?;
            return refuse(
                "the cluster secret was rotated meanwhile; `mesto cluster token` prints a new token",
            );
        }

        let setup = self.setup_for(node).await?;
        let now_ms = self.node.corrected_ms(self.node.inner.monitor.now_ms());
        Ok(Welcome {
            node,
            read_only: record.admissions.role(node) == Some(LearnerRole::ReadOnly),
            format: self.node.format(),
            setup,
            is_replacement: record.admissions.replacements.has_recent(&member.peer, now_ms),
        })
    }

    /// Makes the configuration for the newcomer `node`, on a thread that may block.
    async fn setup_for(&self, node: NodeId) -> Result<String, ControlError> {
        let make_setup = Arc::clone(&self.setup);
        let setup = tokio::task::spawn_blocking(move || make_setup())
            .await
            .map_err(|_| ControlError::Unknown)?;

        setup.map_err(|error| {
            tracing::error!(error, node, "cannot give a joining node its configuration");
            ControlError::Unknown
        })
    }
}

fn refuse<T>(why: impl Into<String>) -> Result<T, ControlError> {
    Err(ControlError::Refused(why.into()))
}

impl Inner {
    /// Confirms that this node leads, waits until it has applied what earlier leaders committed,
    /// and returns the time.
    async fn catch_up_as_leader(&self) -> Result<u64, ControlError> {
        let caught_up = async {
            let index = self.read_index_as_leader().await.ok()?;
            let mut applied = self.progress.applied.subscribe();
            applied.wait_for(|applied| *applied >= index).await.ok()?;
            Some(self.await_clocks().await?.now_ms)
        };
        let now_ms = tokio::time::timeout(APPLY_TIMEOUT, caught_up).await;
        now_ms.ok().flatten().ok_or(ControlError::NoLeader)
    }

    /// Records a join token, on the leader.
    pub(super) async fn add_token(
        &self,
        hash: TokenHash,
        role: LearnerRole,
        ttl_ms: u64,
    ) -> ControlAnswer {
        let _guard = self.lock_membership().await?;
        let now_ms = self.catch_up_as_leader().await?;
        let mut record = self.progress.record.lock().clone();

        // A newcomer with the cluster secret renews its expired token. Its interrupted join goes on
        // under the id that it was given.
        let earlier = record.admissions.token(hash);
        let spent_on =
            earlier.and_then(|token| token.spent_on).filter(|(node, _)| !record.is_removed(*node));
        let token =
            JoinTokenRecord { hash, role, expires_ms: now_ms.saturating_add(ttl_ms), spent_on };

        // Try the change on the copy of the record first, to see whether it fits.
        let change = AdmissionChange::AddToken { token, now_ms };
        record.change_admissions(&change);
        if record.admissions.token(hash).is_none() || !record.has_room_for(&Member::default()) {
            return refuse("too many join tokens are unused: use one, or wait until one expires");
        }
        self.change_admissions(&change).await
    }

    /// Checks that the disk `storage` may use a token. Returns the id that the token has already
    /// given to that disk, or `None` if it is unspent.
    fn check_token(
        &self,
        hash: TokenHash,
        storage: StorageId,
        now_ms: u64,
    ) -> Result<Option<NodeId>, ControlError> {
        let token = self.progress.record.lock().admissions.token(hash);
        let why = match token {
            None => "the cluster does not know this join token: it is wrong, or has expired",
            Some(token) if token.spent_on.is_some_and(|(_, disk)| disk != storage) => {
                "the join token has been used"
            }
            Some(token) if token.expires_ms <= now_ms => "the join token has expired",
            Some(token) => return Ok(token.spent_on.map(|(node, _)| node)),
        };
        refuse(format!("{why}; `mesto cluster token` prints a new one"))
    }

    /// Spends a token and makes its holder a learner. A retry for the same disk resumes where the
    /// last attempt stopped.
    pub(super) async fn join(
        &self,
        hash: TokenHash,
        member: Member,
        formats: &RangeInclusive<u32>,
    ) -> ControlAnswer {
        // The token is checked before the lock, so that no stranger holds up a change of the
        // membership. It is checked again under the lock, because it may have been spent meanwhile.
        self.check_token(hash, member.storage, self.catch_up_as_leader().await?)?;
        let _guard = self.lock_membership().await?;
        let now_ms = self.catch_up_as_leader().await?;
        let spent_on = self.check_token(hash, member.storage, now_ms)?;

        // This is a retry. If the node is not a member yet, the first attempt has only spent the
        // token.
        if let Some(id) = spent_on {
            if self.progress.record.lock().is_removed(id) {
                return refuse(format!(
                    "the join token has been used for node {id}, which was removed; `mesto cluster token` prints a new one"
                ));
            }
            match self.member(id) {
                Some(known) if known == member => return Ok(()),
                Some(known) => {
                    return refuse(format!(
                        "the join token has been used for node {id} with http {} and peer {}: give \
                         those addresses, or run `mesto cluster remove-node --id {id}` and use a \
                         new token",
                        known.http, known.peer
                    ));
                }
                None => {}
            }
        }

        self.check_newcomer(&member, formats)?;
        let id = match spent_on {
            Some(id) => id,
            None => self.spend_token(hash, member.storage, now_ms).await?,
        };

        // The token is spent by now, so a failure must not say that nothing was done.
        let peer = member.peer.clone();
        let http = member.http.clone();
        if let Err(error) = self.raft.add_learner(id, member, false).await {
            tracing::warn!(member = id, error = %refused(&error), "a join was interrupted");
            return Err(ControlError::Unknown);
        }
        tracing::info!(member = id, peer, http, "a node has joined with a token");
        Ok(())
    }

    /// Checks that a newcomer's build can run the cluster's format.
    fn check_formats(&self, formats: &RangeInclusive<u32>) -> ControlAnswer {
        let format = self.peers.identity.format();
        if !formats.contains(&format) {
            let formats = describe_formats(formats);
            return refuse(format!(
                "this build runs {formats}, and the cluster has format {format}"
            ));
        }
        Ok(())
    }

    /// Checks that a newcomer can run here, shares no address or disk with a member, and fits into
    /// the record.
    fn check_newcomer(&self, new: &Member, formats: &RangeInclusive<u32>) -> ControlAnswer {
        self.check_formats(formats)?;

        for (id, member) in self.membership().nodes() {
            let taken_address = [&new.http, &new.peer]
                .into_iter()
                .find(|address| [&member.http, &member.peer].contains(address));
            let what = match taken_address {
                Some(address) => address,
                None if member.storage == new.storage => "this data directory",
                None => continue,
            };
            return refuse(format!(
                "{what} belongs to node {id}: to replace that node, run `mesto rejoin` on its \
                 machine, or `mesto cluster remove-node --id {id}` first"
            ));
        }

        if !self.progress.record.lock().has_room_for(new) {
            return refuse(
                "the cluster has too many members, past ones and unused tokens counted, to add one",
            );
        }
        Ok(())
    }

    /// Spends a token on the disk `storage`, and returns the id that the new node gets.
    async fn spend_token(
        &self,
        hash: TokenHash,
        storage: StorageId,
        now_ms: u64,
    ) -> Result<NodeId, ControlError> {
        // A configured node may be about to be added under its own id.
        let configured = self.monitor.configured.keys().next_back().copied();
        let last = self.progress.record.lock().last_node().max(configured.unwrap_or(0));
        let Some(node) = last.checked_add(1) else {
            return refuse(
                "the highest node id is in use: add the node with `mesto cluster add-node`",
            );
        };

        self.change_admissions(&AdmissionChange::SpendToken { hash, node, storage }).await?;
        // Another leader may have come in between.
        self.check_token(hash, storage, now_ms)?.ok_or(ControlError::NoLeader)
    }

    /// Makes a newcomer a voter, if it is healthy and has caught up.
    async fn promote_newcomer(&self, id: NodeId) -> ControlAnswer {
        // A promotion that an earlier leader began is only finished.
        if !self.voters().ids.contains(&id) {
            let seen = self.observed_status(id);
            if !seen.is_some_and(|seen| self.acknowledges(id, &seen) && !seen.is_refusing) {
                return Ok(());
            }
            tokio::time::timeout(MAX_LAG, self.wait_for_learner(id))
                .await
                .map_err(|_| ControlError::Unknown)??;
        }

        // The role is read again under the lock, because it may have changed during the wait.
        let _guard = self.lock_membership().await?;
        if self.progress.record.lock().admissions.role(id) == Some(LearnerRole::Joining) {
            self.promote(id).await?;
            tracing::info!(member = id, "a node has caught up and votes");
        }
        Ok(())
    }
}

/// Makes voters of the nodes that have joined with a token and caught up.
pub(super) async fn promote_newcomers(inner: Arc<Inner>) {
    loop {
        inner.tick(PROMOTE_INTERVAL).await;
        let joining = inner.progress.record.lock().admissions.joining();
        for id in joining {
            if inner.raft.is_leader() {
                // If it fails, the next round or the next leader tries again.
                let _ = inner.promote_newcomer(id).await;
            }
        }
    }
}
