//! What a leader knows of each follower besides openraft's progress.

use std::collections::{BTreeMap, BTreeSet};

use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::types::{NodeId, Vote, is_quorum};

#[derive(Default)]
pub(crate) struct Followers(Mutex<BTreeMap<NodeId, Follower>>);

#[derive(Default)]
struct Follower {
    /// The highest index for which one of its clients has waited.
    wanted: watch::Sender<u64>,
    /// The vote of the last heartbeat that it has accepted, and when that was sent.
    accepted: Option<(Vote, Instant)>,
}

impl Followers {
    /// Ends the [pacing](super::pacing) of appends to a follower until it can apply `index`.
    pub(crate) fn want(&self, id: NodeId, index: u64) {
        self.0.lock().entry(id).or_default().wanted.send_if_modified(|wanted| {
            let is_higher = index > *wanted;
            *wanted = index.max(*wanted);
            is_higher
        });
    }

    pub(super) fn watch_wanted(&self, id: NodeId) -> watch::Receiver<u64> {
        self.0.lock().entry(id).or_default().wanted.subscribe()
    }

    pub(super) fn note_accepted(&self, id: NodeId, vote: Vote, sent_at: Instant) {
        self.0.lock().entry(id).or_default().accepted = Some((vote, sent_at));
    }

    /// The latest moment after which a quorum of each group has accepted the leader with `vote`.
    pub(crate) fn accepted_by_quorum_at(
        &self,
        vote: Vote,
        groups: &[BTreeSet<NodeId>],
    ) -> Option<Instant> {
        let followers = self.0.lock();
        let accepted_at = |voter: &NodeId| {
            let (accepted, sent_at) = followers.get(voter)?.accepted?;
            (accepted == vote).then_some(sent_at)
        };

        let leader = vote.leader_id.voted_for;
        let moments = groups.iter().flatten().filter_map(accepted_at);
        moments
            .filter(|at| {
                is_quorum(groups, |voter| *voter == leader || accepted_at(voter) >= Some(*at))
            })
            .max()
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn a_quorum_is_as_recent_as_its_oldest_voter_with_the_same_vote() {
        let five = [BTreeSet::from([1, 2, 3, 4, 5])];
        let vote = Vote::new_committed(2, 1);
        let earlier = Instant::now();
        let later = earlier + Duration::from_secs(1);

        let followers = Followers::default();
        followers.note_accepted(2, vote, later);
        followers.note_accepted(3, Vote::new_committed(1, 1), later);
        followers.note_accepted(6, vote, later);
        assert_eq!(followers.accepted_by_quorum_at(vote, &five), None);

        followers.note_accepted(4, vote, earlier);
        assert_eq!(followers.accepted_by_quorum_at(vote, &five), Some(earlier));
    }
}
