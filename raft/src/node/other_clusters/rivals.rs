//! Decides which of several clusters at the same addresses serves.
//!
//! All nodes rank the clusters in one order:
//!
//! 1. One with data comes before an empty one, and a real one before a drill.
//! 2. One that serves comes before one that does not.
//! 3. Of those that do not serve, the one that was used last comes first, so that old disks do not bring back old bookings. Of those
//!    that serve, the one with most addresses does.
//!
//! A node of a cluster that is outranked gives way. A node that starts, or has given way, first announces that
//! it wants to serve, then asks, and serves only when every rival has given way. Of two that do so at once, at least one sees the other.
//!
//! Anybody at the right address can announce anything. So a rival that is not trusted never stops a serving cluster that has
//! most of the addresses, nor one of several nodes from a single address.

use std::time::Duration;

use tokio::time::Instant;

use crate::peer::announcement::{Announcement, Standing};

/// For how many rounds a cluster still counts as serving without a majority. Rounds are counted and not time, so that a process
/// that was paused keeps its standing.
const SERVING_ROUNDS: u32 = 8;
/// After how many rounds of giving way a node waits until the rival is gone, and no longer only until it stalls. The winner can
/// then restart its nodes one by one. This is longer than a cluster without a majority counts as serving.
const YIELD_ROUNDS: u32 = 20;
/// How long the winner waits for a rival that does not give way and does not serve either.
const GIVE_WAY_TIMEOUT: Duration = Duration::from_secs(3);

/// Another cluster at this one's addresses, with the strongest claim that any of its nodes has made.
#[derive(Clone, Debug)]
pub(crate) struct Rival {
    pub(crate) announcement: Announcement,
    /// At how many of this cluster's addresses it answers.
    pub(crate) addresses: usize,
    /// Whether it has called with this cluster's secret, or while this node trusts any caller.
    pub(crate) is_trusted: bool,
}

impl Rival {
    /// Adds what another of its nodes has announced.
    pub(crate) fn merge(&mut self, other: Self) {
        let gives_way = self.announcement.gives_way && other.announcement.gives_way;
        let insists = self.announcement.insists || other.announcement.insists;
        if rank(&other.announcement) > rank(&self.announcement) {
            self.announcement = other.announcement;
        }
        (self.announcement.gives_way, self.announcement.insists) = (gives_way, insists);
        self.addresses += other.addresses;
        self.is_trusted |= other.is_trusted;
    }

    fn outranks(&self, own: &Announcement) -> bool {
        let theirs = &self.announcement;
        let insists = theirs.insists && theirs.standing == Standing::Serving;
        rank(theirs) > rank(own) || (insists && worth(theirs) >= worth(own))
    }

    fn may_stop(&self, own: &Announcement) -> bool {
        let is_protected = own.has_most_addresses || (own.nodes > 1 && self.addresses <= 1);
        own.standing < Standing::Serving || self.is_trusted || !is_protected
    }

    /// Whether this node must give way to it.
    pub(super) fn fences(&self, own: &Announcement) -> bool {
        self.outranks(own) && self.may_stop(own)
    }
}

fn worth(of: &Announcement) -> (bool, bool) {
    (of.has_data, of.has_data && !of.is_drill)
}

fn rank(of: &Announcement) -> impl Ord + use<> {
    // A single node from `init` has all of its one address, but a restored one has the data.
    let is_lone_successor = of.nodes == 1 && !of.predecessors.is_empty();
    let addresses = (
        of.nodes > 1,
        is_lone_successor,
        of.has_most_addresses,
        of.nodes,
    );
    let claim = match of.standing {
        Standing::Serving => (2, 0),
        Standing::Starting | Standing::Stalled => (1, of.used_at_ms),
        Standing::Yielded => (0, of.used_at_ms),
    };
    (worth(of), claim, of.standing, addresses, of.cluster)
}

/// Whether a node may serve, as far as other clusters are concerned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    /// It wants to serve, and has announced so since then.
    Asking {
        since: Instant,
    },
    GivingWay {
        rounds: u32,
    },
    /// It serves whenever it has a majority. `rounds_left` runs down while it has none.
    Taken {
        rounds_left: u32,
        insists: bool,
    },
}

impl Turn {
    pub(crate) fn gives_way(self) -> bool {
        matches!(self, Self::GivingWay { .. })
    }

    /// The standing of this node alone. Clients are served as soon as it is in step, which may be before the next round.
    pub(crate) fn standing(self, is_stalled: bool, is_in_step: bool) -> Standing {
        match self {
            Self::GivingWay { rounds } if rounds >= YIELD_ROUNDS => Standing::Yielded,
            Self::Taken { rounds_left, .. } if rounds_left > 0 || is_in_step => Standing::Serving,
            _ if is_stalled => Standing::Stalled,
            _ => Standing::Starting,
        }
    }

    /// The turn after a round in which this node must not serve.
    pub(crate) fn stopped(self) -> Self {
        let rounds = match self {
            Self::GivingWay { rounds } => rounds.saturating_add(1),
            Self::Asking { .. } | Self::Taken { .. } => 0,
        };
        Self::GivingWay { rounds }
    }

    /// The turn after a round of questions that began at `began`.
    pub(crate) fn next(
        self,
        own: &Announcement,
        rivals: &[Rival],
        began: Instant,
        is_in_step: bool,
    ) -> Self {
        let insists = rivals.iter().any(|rival| rival.outranks(own));
        let must_stop = rivals.iter().any(|rival| rival.fences(own));
        let taken = |left: u32| Self::Taken {
            rounds_left: if is_in_step { SERVING_ROUNDS } else { left },
            insists,
        };
        match self {
            _ if must_stop => self.stopped(),
            Self::GivingWay { .. } => Self::Asking {
                since: Instant::now(),
            },
            Self::Asking { since } => {
                let is_free = own.standing == Standing::Serving
                    || rivals.iter().all(|rival| rival.announcement.gives_way)
                    || began >= since + GIVE_WAY_TIMEOUT;
                if is_free && began >= since {
                    taken(0)
                } else {
                    self
                }
            }
            Self::Taken { rounds_left, .. } => taken(rounds_left.saturating_sub(1)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::ClusterId;

    fn serving(cluster: u128, nodes: usize, has_most_addresses: bool) -> Announcement {
        Announcement {
            cluster: ClusterId(cluster),
            predecessors: Vec::new(),
            standing: Standing::Serving,
            used_at_ms: 0,
            written_at_ms: 0,
            nodes,
            has_most_addresses,
            gives_way: false,
            insists: false,
            has_data: true,
            is_drill: false,
        }
    }

    #[tokio::test]
    async fn a_stranger_stops_no_serving_majority_whatever_it_announces() {
        for (own, addresses, is_trusted, stops) in [
            (serving(1, 1, true), 1, false, false),
            (serving(1, 3, true), 2, false, false),
            (serving(1, 3, false), 1, false, false),
            (serving(1, 3, false), 2, false, true),
            (serving(1, 1, false), 1, false, true),
            (serving(1, 3, true), 1, true, true),
        ] {
            let rival = Rival {
                announcement: serving(u128::MAX, 9, true),
                addresses,
                is_trusted,
            };
            let turn = Turn::Taken {
                rounds_left: 1,
                insists: false,
            };
            let next = turn.next(&own, &[rival], Instant::now(), true);
            assert_eq!(next.gives_way(), stops, "{own:?} against {addresses}");
        }
    }

    #[test]
    fn a_node_counts_as_serving_as_soon_as_it_has_its_majority() {
        let taken = Turn::Taken {
            rounds_left: 0,
            insists: false,
        };
        assert_eq!(taken.standing(false, false), Standing::Starting);
        assert_eq!(taken.standing(false, true), Standing::Serving);
        assert_eq!(
            Turn::GivingWay { rounds: 0 }.standing(false, true),
            Standing::Starting
        );
    }
}
