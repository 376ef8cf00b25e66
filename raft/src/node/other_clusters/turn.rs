//! The steps by which a node begins and ceases to serve beside other clusters.
//!
//! A node that starts, or has given way, first announces that it wants to serve, then asks, and
//! serves only when its rivals have given way. Of two that do so at once, at least one sees the
//! other.

use std::time::Duration;

use tokio::time::Instant;

use super::rivals::Rival;
use crate::peer::announcement::{Announcement, Standing};

/// For how many rounds a cluster still counts as serving without a majority. Rounds are counted and
/// not time, so that a process that was paused keeps its standing.
const SERVING_ROUNDS: u32 = 8;
/// After how many rounds of giving way a node waits until the rival is gone, and no longer only
/// until it stalls. The winner can then restart its nodes one by one. This is longer than a cluster
/// without a majority counts as serving.
const YIELD_ROUNDS: u32 = 20;
/// How long the winner waits for a rival that does not give way, unless that one books the same
/// desks.
pub(super) const GIVE_WAY_TIMEOUT: Duration = Duration::from_secs(3);

/// Whether a node may serve, as far as other clusters are concerned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ServingState {
    /// It wants to serve, and has announced so since then.
    Asking { since: Instant },
    /// It does not serve, and has given way for so many rounds.
    GivingWay { rounds: u32 },
    /// It has taken its turn, and serves whenever it has a majority. `rounds_left` runs down while
    /// it has none.
    Taken { rounds_left: u32 },
}

impl ServingState {
    pub(super) fn gives_way(self) -> bool {
        matches!(self, Self::GivingWay { .. })
    }

    pub(super) fn has_yielded(self) -> bool {
        matches!(self, Self::GivingWay { rounds } if rounds >= YIELD_ROUNDS)
    }

    pub(super) fn is_taken(self) -> bool {
        matches!(self, Self::Taken { .. })
    }

    /// The standing of this node alone. Clients are served as soon as it is in step, which may be
    /// before the next round.
    pub(super) fn standing(self, is_stalled: bool, is_in_step: bool) -> Standing {
        match self {
            _ if self.has_yielded() => Standing::Yielded,
            Self::Taken { rounds_left } if rounds_left > 0 || is_in_step => Standing::Serving,
            _ if is_stalled => Standing::Stalled,
            _ => Standing::Starting,
        }
    }

    /// The state after a round in which this node must not serve.
    pub(super) fn stopped(self) -> Self {
        let rounds = match self {
            Self::GivingWay { rounds } => rounds.saturating_add(1),
            Self::Asking { .. } | Self::Taken { .. } => 0,
        };
        Self::GivingWay { rounds }
    }

    /// The state after a round that began at `began`, and in which no rival has fenced this node.
    pub(super) fn next(
        self,
        own: &Announcement,
        rivals: &[Rival],
        began: Instant,
        is_in_step: bool,
    ) -> Self {
        let taken =
            |left: u32| Self::Taken { rounds_left: if is_in_step { SERVING_ROUNDS } else { left } };

        match self {
            Self::GivingWay { .. } => Self::Asking { since: Instant::now() },
            Self::Asking { since } => {
                let must_wait =
                    rivals.iter().any(|rival| holds_up(&rival.announcement, own, began - since));
                if must_wait || began < since { self } else { taken(0) }
            }
            Self::Taken { rounds_left } => taken(rounds_left.saturating_sub(1)),
        }
    }
}

/// Whether a node that has `waited` so long must still wait for the other cluster to give way.
fn holds_up(theirs: &Announcement, own: &Announcement, waited: Duration) -> bool {
    let is_stranger = theirs.has_data && !own.competes_with(theirs);
    if is_stranger || theirs.gives_way || own.standing == Standing::Serving {
        return false;
    }
    waited < GIVE_WAY_TIMEOUT || (theirs.serves_data() && !theirs.is_drill)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_counts_as_serving_as_soon_as_it_has_its_majority() {
        let taken = ServingState::Taken { rounds_left: 0 };
        assert_eq!(taken.standing(false, false), Standing::Starting);
        assert_eq!(taken.standing(false, true), Standing::Serving);
        assert_eq!(ServingState::GivingWay { rounds: 0 }.standing(false, true), Standing::Starting);
    }
}
