//! The acknowledged bookings, and the rules for which cluster may book and what it must have.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

/// How long two clusters may both book after a pause has ended.
pub(super) const GRACE: Duration = Duration::from_secs(5);

/// An acknowledged booking.
#[derive(Clone, Debug)]
pub(super) struct Booking {
    pub(super) cluster: String,
    pub(super) index: u64,
    pub(super) id: String,
    /// The desk and the hour.
    pub(super) cell: String,
    pub(super) at: Instant,
}

/// The source of a cluster, as `restore` or `recover` printed it.
struct Origin {
    parent: String,
    index: u64,
    at: Instant,
}

#[derive(Default)]
pub(super) struct Judge {
    bookings: Vec<Booking>,
    origins: BTreeMap<String, Origin>,
    /// The cluster that answers at each machine.
    heard: BTreeMap<u64, String>,
    /// The machines that are stopped or paused. A response that was on its way from one does not
    /// count as hearing it.
    silenced: BTreeSet<u64>,
    /// The last booking, as long as a node of its cluster has answered ever since.
    holder: Option<Booking>,
    met_at: Option<Instant>,
    /// The clusters that began empty, and had accounts before they met an unrelated one. Neither
    /// stops the other.
    unstoppable: BTreeSet<String>,
    pub(super) violation: Option<String>,
}

impl Judge {
    pub(super) fn set_silenced(&mut self, machine: u64, is_silenced: bool) {
        if is_silenced {
            self.silenced.insert(machine);
            self.hear(machine, None);
        } else {
            self.silenced.remove(&machine);
        }
    }

    fn has_booked(&self, cluster: &str) -> bool {
        self.bookings.iter().any(|it| it.cluster == cluster)
    }

    /// The cluster that began empty, and from which this one came by restores.
    fn root<'a>(&'a self, cluster: &'a str) -> &'a str {
        let origin = self.origins.get(cluster);
        origin.map_or(cluster, |origin| self.root(&origin.parent))
    }

    pub(super) fn hear(&mut self, machine: u64, cluster: Option<&str>) {
        match cluster.filter(|_| !self.silenced.contains(&machine)) {
            Some(cluster) => self.heard.insert(machine, cluster.to_owned()),
            None => self.heard.remove(&machine),
        };
        self.holder = self.holder.take().filter(|it| self.is_heard(&it.cluster));
    }

    fn is_heard(&self, cluster: &str) -> bool {
        self.heard.values().any(|it| it == cluster)
    }

    pub(super) fn cluster_at(&self, machine: u64) -> Option<String> {
        self.heard.get(&machine).cloned()
    }

    /// Begins the grace period: a paused cluster could not be asked before the other one booked.
    pub(super) fn meet(&mut self) {
        self.met_at = Some(Instant::now());
    }

    pub(super) fn restored(&mut self, cluster: String, parent: String, index: u64) {
        let at = Instant::now();
        self.origins.insert(cluster, Origin { parent, index, at });
    }

    /// While a cluster that has booked can be heard, only a restore lets another one take over.
    pub(super) fn booked(&mut self, new: Booking) {
        if let Some(old) = self.holder.as_ref().filter(|it| it.cluster != new.cluster) {
            let is_later_restore = self.origins.get(&new.cluster).is_some_and(|it| it.at > old.at);
            let has_just_met = self.met_at.is_some_and(|at| new.at < at + GRACE);
            let root = self.root(&new.cluster);
            if root != self.root(&old.cluster) && self.has_booked(root) {
                let is_original = root == self.bookings[0].cluster;
                let stranger = if is_original { old } else { &new };
                self.unstoppable.insert(stranger.cluster.clone());
            }
            let is_excused =
                has_just_met || [old, &new].iter().any(|it| self.unstoppable.contains(&it.cluster));
            if !is_later_restore && !is_excused && !self.descends(&new.cluster, &old.cluster) {
                self.violation.get_or_insert(format!(
                    "two clusters book: {} booked {}, and {:.1?} later {} booked {}; the machines run {:?}",
                    old.cluster, old.cell, new.at - old.at, new.cluster, new.cell, self.heard
                ));
            }
        }
        self.holder = Some(new.clone()).filter(|it| self.is_heard(&it.cluster));
        self.bookings.push(new);
    }

    /// Whether `cluster` is `ancestor`, or came from it by restores.
    pub(super) fn descends(&self, cluster: &str, ancestor: &str) -> bool {
        let origin = self.origins.get(cluster);
        cluster == ancestor || origin.is_some_and(|it| self.descends(&it.parent, ancestor))
    }

    /// The clusters that have booked since a moment.
    pub(super) fn booking_since(&self, moment: Instant) -> BTreeSet<String> {
        let recent = self.bookings.iter().filter(|it| it.at > moment);
        recent.map(|it| it.cluster.clone()).collect()
    }

    /// Whether at most one cluster that can be stopped has booked since a moment.
    pub(super) fn is_settled_since(&self, moment: Instant) -> bool {
        self.booking_since(moment).difference(&self.unstoppable).count() <= 1
    }

    /// The bookings that a cluster must have: its own, and its parent's up to the index that the
    /// restore printed.
    pub(super) fn owed(&self, cluster: &str) -> Vec<Booking> {
        let mut owed = Vec::new();
        if let Some(origin) = self.origins.get(cluster) {
            owed = self.owed(&origin.parent);
            owed.retain(|it| it.index <= origin.index);
        }
        let own = self.bookings.iter().filter(|it| it.cluster == cluster);
        owed.extend(own.cloned());
        owed
    }

    pub(super) fn summary(&self) -> String {
        let clusters: BTreeSet<_> = self.bookings.iter().map(|it| &it.cluster).collect();
        format!("{} bookings by {} clusters", self.bookings.len(), clusters.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn book(judge: &mut Judge, machine: u64, cluster: &str, index: u64, after: Duration) {
        judge.hear(machine, Some(cluster));
        judge.booked(Booking {
            cluster: cluster.to_owned(),
            index,
            id: String::new(),
            cell: String::new(),
            at: Instant::now() + after,
        });
    }

    /// The cluster "old" has booked at the indexes 1 and 2, and "new" is its restore up to 1, which
    /// has booked too.
    fn after_restore() -> Judge {
        let mut judge = Judge::default();
        book(&mut judge, 1, "old", 1, Duration::ZERO);
        book(&mut judge, 1, "old", 2, Duration::ZERO);
        judge.restored("new".to_owned(), "old".to_owned(), 1);
        book(&mut judge, 2, "new", 9, Duration::ZERO);
        assert_eq!(judge.violation, None);
        judge
    }

    #[test]
    fn restore_owes_bookings_up_to_its_index() {
        let owed = after_restore().owed("new");
        assert!(owed.iter().map(|it| it.index).eq([1, 9]));
    }

    #[test]
    fn second_cluster_may_book_only_unheard_or_just_after_meeting() {
        let is_violation = |prepare: fn(&mut Judge), after| {
            let mut judge = after_restore();
            prepare(&mut judge);
            book(&mut judge, 1, "old", 3, after);
            judge.violation.is_some()
        };
        assert!(is_violation(|_| (), Duration::ZERO));
        assert!(!is_violation(|it| it.set_silenced(2, true), GRACE));
        assert!(!is_violation(Judge::meet, Duration::ZERO));
        assert!(is_violation(Judge::meet, GRACE));
    }
}
