//! The addresses at which a node looks for other clusters.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::{MemberList, Predecessor};
use crate::node::Inner;
use crate::types::{Member, NodeId, StorageId};

/// Which other clusters are rivals at an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Claim {
    /// None: the address is the ancestor's, and this cluster runs elsewhere.
    None,
    /// Relatives: the address was a predecessor's, and its machine may have another use by now.
    Inherited,
    /// All: the address was a predecessor's, and this cluster has fewer members than that had. So
    /// the machine is expected to rejoin.
    Reserved,
    /// All: the address is a member's, or in the configuration.
    Own,
}

/// An address to ask.
pub(super) struct AddressToAsk {
    pub(super) node: NodeId,
    pub(super) peer: String,
    pub(super) http: String,
    pub(super) claim: Claim,
    /// Whether a member of the ancestor had this address.
    pub(super) is_ancestors: bool,
    /// The disk of this cluster's member at the address.
    pub(super) member_disk: Option<StorageId>,
}

pub(super) struct Addresses {
    /// Those at which no member answers.
    pub(super) unanswered: Vec<AddressToAsk>,
    /// The peer addresses of which a cluster must hold most. Relatives count the same ones: those
    /// of their predecessors.
    contested: BTreeSet<String>,
}

impl Addresses {
    /// Whether `members` have more than half of the contested addresses.
    pub(super) fn are_most(&self, members: &[&Member]) -> bool {
        let held = members.iter().filter(|member| self.contested.contains(&member.peer));
        held.count() * 2 > self.contested.len()
    }
}

impl Inner {
    /// Returns the addresses to ask in a round, and those that are contested.
    pub(super) fn addresses(&self) -> Addresses {
        let configured = self.configured_members();
        let members = self.members();
        let is_empty = self.peers.identity.cluster().is_none();
        let (predecessors, has_ancestor) = self.known_predecessors(is_empty);

        // An address may be known for several reasons. Its strongest claim counts.
        let mut targets = BTreeMap::<String, AddressToAsk>::new();
        let mut add = |node: NodeId, at: &Member, claim, is_ancestors, member_disk| {
            let target = targets.entry(at.peer.clone()).or_insert_with(|| AddressToAsk {
                node,
                peer: at.peer.clone(),
                http: at.http.clone(),
                claim,
                is_ancestors,
                member_disk,
            });
            target.claim = target.claim.max(claim);
            target.is_ancestors |= is_ancestors;
        };

        for (id, member) in &members {
            add(*id, member, Claim::Own, false, Some(member.storage));
        }
        for (id, member) in &configured {
            add(*id, member, Claim::Own, false, None);
        }

        let mut contested = BTreeSet::new();
        for (position, predecessor) in predecessors.iter().enumerate() {
            let claim = if is_empty {
                if predecessor.overlaps(&configured) { Claim::Own } else { Claim::None }
            } else {
                inherited_claim(predecessor, &members)
            };
            let is_ancestors = has_ancestor && position == 0;
            for (id, member) in &predecessor.members {
                if claim != Claim::None {
                    contested.insert(member.peer.clone());
                }
                if claim != Claim::None || is_ancestors {
                    add(*id, member, claim, is_ancestors, None);
                }
            }
        }

        // A cluster that has taken no predecessor's place counts its own members' addresses.
        if contested.is_empty() {
            contested.extend(members.values().map(|member| member.peer.clone()));
        }
        if configured.len() > 1 {
            contested.extend(configured.values().map(|member| member.peer.clone()));
        }

        // No other cluster can be where this node is, or where a member answers.
        let answering =
            members.iter().filter(|(id, _)| **id == self.id() || self.answers_now(**id));
        for (_, member) in answering.chain(configured.get_key_value(&self.id())) {
            targets.remove(&member.peer);
        }
        Addresses { unanswered: targets.into_values().collect(), contested }
    }

    /// The nodes of the configuration, as members without a known disk.
    fn configured_members(&self) -> BTreeMap<NodeId, Member> {
        let members = self.monitor.configured.iter().map(|(id, address)| {
            let member = Member {
                peer: address.peer.clone(),
                http: address.http.clone(),
                ..Member::default()
            };
            (*id, member)
        });
        members.collect()
    }

    /// Returns the clusters that came before this one, and whether the first is its ancestor. An
    /// empty node has no history, and uses the list that its machine has kept.
    fn known_predecessors(&self, is_empty: bool) -> (Vec<Predecessor>, bool) {
        let others = self.others.lock();
        if is_empty {
            let remembered = others.remembered.clone().into_iter();
            (remembered.flat_map(MemberList::into_clusters).collect(), false)
        } else {
            let history = &others.history;
            (history.predecessors.clone(), history.ancestor.is_some())
        }
    }
}

/// The claim that a cluster of `members` has on the addresses of a predecessor.
fn inherited_claim(predecessor: &Predecessor, members: &BTreeMap<NodeId, Member>) -> Claim {
    if !predecessor.overlaps(members) {
        Claim::None
    } else if members.len() < predecessor.members.len() {
        Claim::Reserved
    } else {
        Claim::Inherited
    }
}
