//! Decides which of two clusters at the same addresses serves.
//!
//! A cluster with data competes only with those that may be its relatives. The first rule that
//! tells two competitors apart decides:
//!
//! 1. One with data comes before an empty one, and a real one before a drill.
//! 2. A restored cluster that clients have used comes before those that it has replaced and before
//!    its unused siblings, unless the operator has decided otherwise.
//! 3. One that serves comes before one that does not. If neither serves, the one that was used last
//!    comes first, and if both do, the larger one.
//!
//! Anybody can announce anything, so a cluster that serves and has writes to lose gives way only to
//! a rival that it believes. Otherwise it *insists*, and the rival stops instead. A cluster that
//! sees a relative also proves itself to it, so one of the two stops if they share a key. Versions
//! 0.3 and 0.4 lack the second rule, so a successor insists too, which they understand.

use crate::peer::announcement::{Announcement, Standing};

/// Another cluster at this one's addresses, with the strongest claim that any of its nodes has
/// made.
#[derive(Clone, Debug)]
pub(super) struct Rival {
    pub(super) announcement: Announcement,
    /// At how many of this cluster's addresses it answers.
    pub(super) addresses: usize,
    /// Whether it has shown that it has the secret, or the id of a disk.
    pub(super) is_proven: bool,
}

impl Rival {
    /// Adds what another of its nodes has announced.
    pub(super) fn merge(&mut self, mut other: Self) {
        let strength = |rival: &Self| (rival.is_proven, rank(&rival.announcement));
        if strength(&other) > strength(self) {
            std::mem::swap(self, &mut other);
        }

        self.addresses += other.addresses;
        self.announcement.gives_way &= other.announcement.gives_way;

        // A stranger can answer in the name of a proven cluster.
        if other.is_proven == self.is_proven {
            self.announcement.insists |= other.announcement.insists;
            self.announcement.is_successor |= other.announcement.is_successor;
        }
    }

    /// Whether it has taken the place of `own` by descent, and has not given that place up.
    pub(super) fn succeeds(&self, own: &Announcement) -> bool {
        self.announcement.replaces(own) && self.announcement.standing != Standing::Yielded
    }

    /// Whether it comes before `own`, by the rules at the top of this file.
    pub(super) fn outranks(&self, own: &Announcement) -> bool {
        let theirs = &self.announcement;
        if own.has_data && !own.competes_with(theirs) {
            return false;
        }
        if theirs.worth() != own.worth() {
            return theirs.worth() > own.worth();
        }

        let both_serve = theirs.standing.min(own.standing) == Standing::Serving;
        if self.succeeds(own) || (both_serve && theirs.insists) {
            return true;
        }
        !own.replaces(theirs) && rank(theirs) > rank(own)
    }

    /// Whether its claim is more than a stranger at one address could make.
    pub(super) fn is_believed(&self, own: &Announcement) -> bool {
        // Versions 0.3 and 0.4 have no proof but the secret.
        let is_outnumbered = self.addresses > 1 && !own.has_most_addresses;
        self.is_proven || is_outnumbered
    }

    /// Whether it may take itself for the winner, so that a node that does not give way must
    /// insist.
    pub(super) fn contests(&self, own: &Announcement) -> bool {
        let theirs = &self.announcement;
        theirs.standing != Standing::Yielded && (self.outranks(own) || own.replaces(theirs))
    }

    /// Whether this node must give way to it.
    pub(super) fn fences(&self, own: &Announcement) -> bool {
        // A single node in the place of several yields without proof, as in version 0.4, but only
        // while the rival is there.
        let needs_proof =
            own.standing == Standing::Serving && own.has_writes_to_lose() && !own.is_outsized();
        self.outranks(own) && (!needs_proof || self.is_believed(own))
    }
}

/// The third rule. It must stay as versions 0.3 and 0.4 have it, or each of two clusters could take
/// itself for the winner.
fn rank(of: &Announcement) -> impl Ord + use<> {
    let size = (of.nodes > 1, of.is_lone_restore(), of.has_most_addresses, of.nodes);
    let claim = match of.standing {
        Standing::Serving => (2, 0),
        Standing::Starting | Standing::Stalled => (1, of.used_at_ms),
        Standing::Yielded => (0, of.used_at_ms),
    };
    (of.worth(), claim, of.standing, size, of.cluster)
}

#[cfg(test)]
mod tests {
    use super::super::asking::without_claim;
    use super::*;
    use crate::types::ClusterId;

    fn serving(cluster: u128, nodes: usize, has_most_addresses: bool) -> Announcement {
        Announcement {
            standing: Standing::Serving,
            nodes,
            has_most_addresses,
            gives_way: false,
            has_data: true,
            ..without_claim(ClusterId(cluster))
        }
    }

    #[test]
    fn a_fork_of_an_earlier_version_does_not_stop_the_cluster_that_it_lost_to() {
        let own = serving(1, 2, true);
        let released = r#"{"cluster":2,"predecessors":[1],"standing":"starting","used_at_ms":5,"written_at_ms":5,
            "nodes":1,"has_most_addresses":false,"gives_way":false,"insists":false}"#;
        let announcement = serde_json::from_str(released).expect("an announcement");

        let rival = Rival { announcement, addresses: 1, is_proven: true };
        assert!(!rival.fences(&own));
    }

    #[test]
    fn a_claim_of_descent_stops_a_serving_cluster_only_with_proof() {
        for (own, addresses, is_proven, stops) in [
            (serving(1, 1, true), 1, false, false),
            (serving(1, 1, false), 1, false, false),
            (serving(1, 3, true), 2, false, false),
            (serving(1, 3, false), 1, false, false),
            (serving(1, 3, false), 2, false, true),
            (serving(1, 3, true), 0, true, true),
        ] {
            let announcement = Announcement {
                predecessors: vec![own.cluster],
                is_successor: true,
                insists: true,
                ..serving(u128::MAX, 9, true)
            };
            let rival = Rival { announcement, addresses, is_proven };
            assert_eq!(rival.fences(&own), stops, "{own:?} against {rival:?}");
        }
    }

    #[test]
    fn a_stranger_borrows_no_proof_from_a_relative() {
        let own = serving(1, 3, true);
        let fenced = Rival {
            announcement: Announcement {
                predecessors: vec![own.cluster],
                standing: Standing::Yielded,
                ..serving(2, 1, false)
            },
            addresses: 0,
            is_proven: true,
        };
        let stranger = Rival {
            announcement: Announcement {
                standing: Standing::Serving,
                is_successor: true,
                insists: true,
                ..fenced.announcement.clone()
            },
            addresses: 1,
            is_proven: false,
        };

        for (mut rival, other) in [(fenced.clone(), stranger.clone()), (stranger, fenced)] {
            rival.merge(other);
            assert!(!rival.fences(&own));
        }
    }
}
