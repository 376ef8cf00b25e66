//! The operator's way out of fencing: a cluster overrules one rival.
//!
//! That holds until the operator decides for the rival.
//!
//! The decision is log metadata that members pass on in their reports, so it needs neither a
//! majority nor a format.

use futures_util::future::BoxFuture;
use mesto_storage::Log;

use super::OtherClusters;
use super::asking::without_claim;
use super::relatives::Relative;
use super::rivals::Rival;
use crate::log_store::{MetaError, get_meta, put_meta};
use crate::node::errors::broken;
use crate::node::{Inner, Node};
use crate::peer::announcement::{Announcement, Overruled, SUCCESSOR_PRECEDENCE};
use crate::peer::messages::{ControlAnswer, ControlError};

const OVERRULED_META: &str = "overruled";
/// How many decisions are kept, so that they fit one metadata value.
const MAX_OVERRULED: usize = 64;
const MAX_ANNOUNCED: usize = 4;

pub(in crate::node) fn load_overruled(log: &Log) -> Result<Vec<Overruled>, MetaError> {
    Ok(get_meta(log, OVERRULED_META)?.unwrap_or_default())
}

impl OtherClusters {
    /// Whether a decision against the rival holds. A later decision for it counts only with proof,
    /// since anybody can announce one.
    pub(super) fn is_overruled(&self, rival: &Rival, own: &Announcement) -> bool {
        let theirs = &rival.announcement;
        let opposed = if rival.is_believed(own) { theirs.precedence_over(own) } else { 0 };

        let holds = |decision: &Overruled| {
            decision.cluster == theirs.cluster && decision.precedence() >= opposed
        };
        self.overruled.iter().any(holds)
    }

    /// Whether this node need not wait for the rival to give way.
    pub(super) fn may_serve_beside(&self, rival: &Announcement) -> bool {
        let mut decisions = self.overruled.iter();
        decisions
            .any(|decision| decision.cluster == rival.cluster && decision.accepts_double_bookings)
    }

    /// The decisions that fit into an announcement.
    pub(super) fn latest_decisions(&self) -> Vec<Overruled> {
        let first = self.overruled.len().saturating_sub(MAX_ANNOUNCED);
        self.overruled[first..].to_vec()
    }
}

impl Node {
    /// Lets this cluster serve although the cluster with the id `rival` outranks it. While the
    /// rival can book, that needs `accepts_double_bookings`. Works on any node that sees or
    /// remembers the rival, also without a majority.
    pub fn unfence(
        &self,
        rival: String,
        accepts_double_bookings: bool,
    ) -> BoxFuture<'_, ControlAnswer> {
        Box::pin(async move {
            let inner = &self.inner;
            let ours = inner.peers.identity.cluster().ok_or(ControlError::NotInitialized)?;
            let refuse = |why: String| Err(ControlError::Refused(why));

            // The rival is one that this node sees here or elsewhere, or an absent one: that which
            // has superseded it, or its ancestor.
            let superseded = inner.superseded();
            let ancestor = inner.real_ancestor();
            let seen = inner.others.lock().rivals();
            let relatives = inner.relatives().map_or_default(|(_, all)| all);
            let absent = superseded.map(|record| record.by).into_iter().chain(ancestor);
            let mut known: Vec<Announcement> =
                seen.into_iter().map(|seen| seen.announcement).collect();
            known.extend(relatives.iter().map(Relative::as_of_now));
            known.extend(absent.map(without_claim));

            let Some(theirs) = known.into_iter().find(|theirs| theirs.cluster.to_string() == rival)
            else {
                return refuse(
                    "no cluster with that id is at this one's addresses; `mesto doctor` names the rival, if there is one".to_owned(),
                );
            };
            if theirs.serves_data() && !accepts_double_bookings {
                return refuse(format!(
                    "the cluster {rival} serves and has accounts, or did when it last answered, so \
                     both could book the same desks. Stop it and wait until it counts as stopped, \
                     which takes up to half a minute, or four minutes if they share an archive in S3. \
                     Or give --accept-double-bookings"
                ));
            }

            // This decision must come after the rival's own, whose clock may have been ahead.
            let recorded = superseded.map_or(0, |record| record.written_at_ms);
            let opposed = recorded.max(theirs.precedence_over(&without_claim(ours)));
            let precedence = SUCCESSOR_PRECEDENCE + inner.monitor.now_ms();
            let decision = Overruled {
                cluster: theirs.cluster,
                accepts_double_bookings,
                at_ms: precedence.max(opposed.saturating_add(1)),
            };

            inner.learn_overruled(&[decision]).await.map_err(|error| broken(&error))?;
            if !inner.overruled().contains(&decision) {
                return refuse(format!(
                    "{MAX_OVERRULED} clusters are overruled already: stop the rival instead"
                ));
            }

            if ancestor == Some(theirs.cluster) {
                inner.take_over(inner.monitor.now_ms()).await;
            }
            Ok(())
        })
    }
}

impl Inner {
    pub(in crate::node) fn overruled(&self) -> Vec<Overruled> {
        self.others.lock().overruled.clone()
    }

    /// Stores the decisions that this node does not have.
    pub(in crate::node) async fn learn_overruled(
        &self,
        new: &[Overruled],
    ) -> Result<(), MetaError> {
        let all = {
            let known = &mut self.others.lock().overruled;
            let count = known.len();
            for decision in new {
                if !known.contains(decision) && known.len() < MAX_OVERRULED {
                    let cluster = decision.cluster;
                    let accepts_double_bookings = decision.accepts_double_bookings;
                    tracing::warn!(
                        %cluster,
                        accepts_double_bookings,
                        "the operator has overruled another cluster"
                    );
                    known.push(*decision);
                }
            }
            if known.len() == count {
                return Ok(());
            }
            known.clone()
        };

        put_meta(&self.log, OVERRULED_META, &all).await
    }
}
