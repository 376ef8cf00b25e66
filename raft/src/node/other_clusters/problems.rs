//! The health problems that other clusters cause.

use std::collections::BTreeSet;
use std::time::Duration;

use super::relatives::Relative;
use super::turn::ServingState;
use super::{OtherClusters, Sighting};
use crate::health::{HealthProblem, ProblemKind, Severity, describe_ms};
use crate::history::Ancestor;
use crate::node::Inner;
use crate::node::checks::name_nodes;
use crate::peer::announcement::Announcement;
use crate::types::{ClusterId, NodeId};

/// How long the members may take to agree that a node was removed.
const REMOVAL_TIME: Duration = Duration::from_millis(100);

const STOP_OTHER: &str = "Stop the other cluster's nodes, and run `mesto rejoin` on their machines";

fn problem(severity: Severity, message: String) -> HealthProblem {
    HealthProblem { kind: ProblemKind::OtherCluster, severity, message }
}

/// Of two relatives, the one that gives way may hold writes that the other lacks. Returns a warning
/// about that.
fn lost_writes(
    own: &Announcement,
    theirs: &Announcement,
    ancestor: Option<&Ancestor>,
) -> Option<String> {
    let (loser, winner) = if own.gives_way { (own, theirs) } else { (theirs, own) };
    if !loser.gives_way || loser.is_drill || !own.is_related_to(theirs) {
        return None;
    }

    // Only a restored cluster knows when it was restored, and neither knows the time of the last
    // write that both have.
    let wrote_after_restore =
        ancestor.is_some_and(|ancestor| loser.written_at_ms > ancestor.restored_at_ms);
    let is_source = winner.predecessors.contains(&loser.cluster);
    let is_certain = loser.written_at_ms > winner.written_at_ms
        || (wrote_after_restore && !(own.gives_way && is_source));
    let holds = if is_certain { "holds" } else { "may hold" };
    Some(format!(
        ". The cluster that gives way ({}) {holds} writes that the other lacks: before its nodes \
         rejoin, save them with `mesto backup FILE --local --server` and the address of one",
        loser.cluster
    ))
}

/// Says where the rival `cluster` was found.
fn describe_place(others: &OtherClusters, cluster: ClusterId) -> String {
    let nodes: BTreeSet<NodeId> = others
        .answers
        .values()
        .filter(|sighting| sighting.rival.announcement.cluster == cluster)
        .map(|sighting| sighting.node)
        .collect();

    if nodes.is_empty() {
        "claims the address of this node".to_owned()
    } else {
        format!("answers at the address of {}", name_nodes(&nodes))
    }
}

/// Tells the operator of a node that gives way how to keep either cluster.
fn advice_when_giving_way(theirs: &Announcement, is_superseded: bool) -> String {
    let cluster = theirs.cluster;
    let flag = if theirs.serves_data() { " --accept-double-bookings" } else { "" };
    let unfence = format!("`mesto cluster unfence --rival {cluster}");
    let keep = if is_superseded {
        format!(
            "stop the other, and run {unfence}` on this machine; if you cannot stop it, run {unfence}{flag}`"
        )
    } else {
        format!("stop the other; if you cannot, run {unfence}{flag}` on this machine")
    };

    format!(
        "both would book the same desks, so this node does not serve. To keep the other cluster, \
         stop this node and run `mesto rejoin`, or empty its directory and use \
         `mesto cluster add-node`. To keep this one, {keep}"
    )
}

/// Tells the operator of a node that the rival does not stop what the rival means for it.
fn advice_when_serving(own: &Announcement, theirs: &Announcement, is_out_of_step: bool) -> String {
    if theirs.has_data && !own.is_related_to(theirs) {
        "the two are unrelated, so it does not stop this one, but clients that reach it see other \
         data. Check that every node has its volume: nodes without theirs may have begun a new \
         cluster. Otherwise correct the name or address that leads there. Run `mesto rejoin` only \
         on a machine whose data you can give up"
            .to_owned()
    } else if is_out_of_step && own.replaces(theirs) {
        "this cluster has taken that one's place, but has no majority now. Start its other \
         members. If their old volumes have come back instead, run `mesto recover` on this node, \
         and then `mesto rejoin` on them"
            .to_owned()
    } else if is_out_of_step {
        "this node's own cluster has no majority, so the other may be the one in use. Decide which \
         cluster to keep, stop the other's nodes, and run `mesto rejoin` on their machines"
            .to_owned()
    } else if theirs.serves_data() && !theirs.gives_way {
        format!("both serve, and can book the same desks. {STOP_OTHER}")
    } else {
        format!("this cluster serves on. {STOP_OTHER}")
    }
}

/// Describes a relative at other addresses that claims the place of a cluster that serves on.
fn describe_claimant(cluster: ClusterId) -> String {
    format!(
        "another cluster ({cluster}) was restored from this one and taken into use while this one \
         served, so both can book the same desks. To keep the other, save this one's writes with \
         `mesto backup FILE --local`, and stop it. To keep this one, stop the other, and run \
         `mesto cluster unfence --rival {cluster}` on this machine"
    )
}

/// Describes a relative that runs at other addresses, and does not claim this cluster's place.
fn describe_running(theirs: &Announcement) -> String {
    let cluster = theirs.cluster;
    if theirs.gives_way {
        return format!(
            "another cluster ({cluster}) with the same origin runs elsewhere, and has given way. To \
             end this alarm, stop its nodes. It may hold writes that this one lacks, which \
             `mesto backup FILE --local` saves there"
        );
    }
    format!(
        "another cluster ({cluster}) with the same origin runs elsewhere, so both can book the same \
         desks. Save the writes of one with `mesto backup FILE --local`, and stop it. To keep this \
         one if you cannot stop the other, run \
         `mesto cluster unfence --rival {cluster} --accept-double-bookings` on this machine"
    )
}

impl Inner {
    /// Whether this node must ask the other addresses again before it serves, as after a pause of
    /// its process.
    pub(in crate::node) fn must_ask_again(&self) -> bool {
        self.others.lock().is_outdated()
    }

    /// Returns the first of the problems that another cluster causes.
    pub(in crate::node) fn other_cluster(&self) -> Option<HealthProblem> {
        self.removed_majority()
            .or_else(|| self.winner_elsewhere())
            .or_else(|| self.absent_winner())
            .or_else(|| self.rival_problem())
            .or_else(|| self.pause_problem())
            .or_else(|| self.relative_problem())
    }

    /// Reports the relative to which this node gives way, unless that is a rival at its addresses.
    fn winner_elsewhere(&self) -> Option<HealthProblem> {
        let others = self.others.lock();
        if others.rival.is_some() {
            return None;
        }

        let cluster = others.replaced_by?;
        let message = format!(
            "another cluster ({cluster}) has taken this one's place, so this node does not serve. \
             To keep the other, save this one's last writes with `mesto backup FILE --local`, and \
             stop this node for good. To keep this one and give up the other's bookings, stop the \
             other, and run `mesto cluster unfence --rival {cluster}` on this machine"
        );
        Some(problem(Severity::Refusing, message))
    }

    /// Reports a relative at other addresses that claims this cluster's place, or that runs while
    /// people use this cluster.
    pub(super) fn relative_problem(&self) -> Option<HealthProblem> {
        let (own, relatives) = self.relatives()?;
        if let Some(claimant) = relatives.iter().find(|relative| relative.claims_place_of(&own)) {
            let theirs = &claimant.announcement;
            return Some(if self.serves_beside(&own, theirs) {
                problem(Severity::Warning, describe_claimant(theirs.cluster))
            } else {
                // The next round decides, and no booking may come before it.
                let message =
                    format!("another cluster ({}) claims this one's place", theirs.cluster);
                problem(Severity::Refusing, message)
            });
        }

        let running = relatives.into_iter().find(Relative::runs)?;
        let is_in_use = own.has_writes_to_lose() || own.took_over_at_ms.is_some();
        is_in_use.then(|| problem(Severity::Warning, describe_running(&running.announcement)))
    }

    fn pause_problem(&self) -> Option<HealthProblem> {
        let message =
            "this node was paused, and first asks whether another cluster has taken its place";
        self.must_ask_again().then(|| problem(Severity::Refusing, message.to_owned()))
    }

    /// Reports a rival that has superseded this cluster, while that rival does not serve.
    fn absent_winner(&self) -> Option<HealthProblem> {
        let cluster = self.superseded()?.by;
        let rivals = self.others.lock().rivals();
        let is_serving = rivals
            .iter()
            .any(|rival| rival.announcement.cluster == cluster && rival.announcement.serves_data());
        if is_serving {
            return None;
        }

        let message = format!(
            "another cluster ({cluster}) has taken this one's place, so this node does not serve, \
             also while that one is down. To keep the other cluster, start it, stop this node and \
             run `mesto rejoin`. To keep this one and give up the other's bookings, run \
             `mesto cluster unfence --rival {cluster}` on this machine"
        );
        Some(problem(Severity::Refusing, message))
    }

    /// Reports the rival that matters most, with advice that depends on whether this node serves.
    fn rival_problem(&self) -> Option<HealthProblem> {
        let theirs = &self.others.lock().rival.clone()?;
        let own = self.announcement(&self.addresses())?;
        let is_out_of_step = self.is_out_of_step();
        let is_superseded = self.superseded().is_some();
        let others = self.others.lock();

        let cluster = theirs.cluster;
        let place = describe_place(&others, cluster);
        let (severity, verdict) = match others.serving_state {
            ServingState::Asking { .. } => (
                Severity::Refusing,
                format!("this node serves as soon as that one has given way. {STOP_OTHER}"),
            ),
            ServingState::GivingWay { .. } => {
                (Severity::Refusing, advice_when_giving_way(theirs, is_superseded))
            }
            // A mere warning must not hide `pause_problem`, which keeps the node from serving.
            ServingState::Taken { .. } if others.is_outdated() => return None,
            ServingState::Taken { .. } => {
                (Severity::Warning, advice_when_serving(&own, theirs, is_out_of_step))
            }
        };

        let contents = if theirs.has_data { "" } else { ", which shows no account," };
        let mut message = format!("another cluster ({cluster}){contents} {place}: {verdict}");
        if let Some(warning) = lost_writes(&own, theirs, others.history.ancestor.as_ref()) {
            message += &warning;
        }
        if theirs.used_at_ms > 0 && own.written_at_ms > 0 {
            let ago = |ms| describe_ms(self.monitor.now_ms().saturating_sub(ms));
            let own = ago(own.written_at_ms);
            let other = ago(theirs.used_at_ms);
            message += &format!(
                ". This cluster last wrote {own} ago; the other last wrote, or was restored, {other} ago"
            );
        }
        Some(problem(severity, message))
    }

    /// Reports that this node has a majority although it was removed. Old copies of removed
    /// members' disks can form a majority of their own, under the same cluster id.
    fn removed_majority(&self) -> Option<HealthProblem> {
        let removed_at = self.peers.removed_at()?;
        let fresh_at = (*self.fresh_at.lock())?;
        if fresh_at <= removed_at + REMOVAL_TIME {
            return None;
        }

        let message = "this node was removed from its cluster, but has a majority with other \
                       removed nodes: both would book the same desks, so it does not serve. Stop \
                       it, and run `mesto rejoin`. If that cluster is gone for good, run \
                       `mesto recover`";
        Some(problem(Severity::Refusing, message.to_owned()))
    }

    /// Whether a running cluster has, or had, a member with another disk at this node's address.
    pub(in crate::node) fn is_missed(&self) -> bool {
        let others = self.others.lock();
        if !others.callers.is_empty() {
            return true;
        }

        // Otherwise, the cluster that this machine remembers must answer. That counts only after
        // some time, within which the leader calls a node that has just rejoined.
        let has_waited =
            others.listening_since.is_some_and(|since| since.elapsed() > super::LISTEN_TIME);
        let Some(remembered) = &others.remembered else {
            return false;
        };
        let is_remembered =
            |sighting: &Sighting| sighting.rival.announcement.cluster == remembered.cluster;
        has_waited && others.answers.values().any(is_remembered)
    }
}
