//! Moves emails with a token between the queues of two members, over TLS and outside the log.

use std::collections::VecDeque;
use std::sync::Arc;

use mesto_raft::Node;
use mesto_service::shared::{MailRoute, NodeReport, Replica};
use mesto_service::use_cases::TokenEmail;
use mesto_service::use_cases::doctor::MAIL_OUTAGE;
use parking_lot::Mutex;

/// Twice as many emails as a node can hold.
const MAX_RECEIPTS: usize = 1_024;

pub(super) struct Forwarder {
    node: Node,
    receipts: Arc<Receipts>,
}

impl Forwarder {
    /// Gives the other members' emails to `queue`, which returns whether it has taken one.
    pub(super) fn start(node: Node, queue: impl Fn(&[u8]) -> bool + Send + Sync + 'static) -> Self {
        let receipts = Arc::new(Receipts::default());
        let shared = Arc::clone(&receipts);
        node.handle_messages(move |message| shared.take_once(message, &queue));
        Self { node, receipts }
    }

    /// Returns whether `member` is known to have taken the email.
    pub(super) async fn send(&self, member: u64, email: &TokenEmail) -> bool {
        let message = email.to_forward();
        // The email may come back, and must not be taken for a repeat then.
        self.receipts.forget(&message);

        let is_taken = self.node.send_message(member, message.into()).await;
        if is_taken {
            tracing::info!(member, "forwarded an email that this node cannot send");
        }
        is_taken
    }
}

/// Of the members that may be able to send, the one with the next higher id, or else the lowest. So
/// an email that keeps failing visits them all.
pub(super) fn next_member(replica: &dyn Replica) -> Option<u64> {
    let view = replica.cluster();
    let reports = replica.member_reports();

    view.nodes
        .iter()
        .filter(|member| member.problem.is_none() && reports.get(&member.id).is_some_and(may_send))
        .map(|member| member.id)
        .min_by_key(|id| (*id < view.node, *id))
}

fn may_send(report: &NodeReport) -> bool {
    report.mail == MailRoute::Smtp && report.problems.iter().all(|(kind, _)| kind != MAIL_OUTAGE)
}

/// The hashes of the last emails that this node has taken. A member that misses the answer offers
/// its email again.
#[derive(Default)]
struct Receipts(Mutex<VecDeque<blake3::Hash>>);

impl Receipts {
    /// Gives a message to `queue`, unless that has taken it before. Returns whether it is taken.
    fn take_once(&self, message: &[u8], queue: impl FnOnce(&[u8]) -> bool) -> bool {
        let hash = blake3::hash(message);
        let mut hashes = self.0.lock();
        if hashes.contains(&hash) {
            return true;
        }
        if !queue(message) {
            return false;
        }

        hashes.push_front(hash);
        hashes.truncate(MAX_RECEIPTS);
        true
    }

    fn forget(&self, message: &[u8]) {
        let hash = blake3::hash(message);
        self.0.lock().retain(|other| *other != hash);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_email_is_queued_again_only_after_it_was_refused_or_has_left() {
        let receipts = Receipts::default();
        assert!(!receipts.take_once(b"email", |_| false));
        assert!(!receipts.take_once(b"email", |_| false));

        assert!(receipts.take_once(b"email", |_| true));
        assert!(receipts.take_once(b"email", |_| panic!("it is queued twice")));

        receipts.forget(b"email");
        assert!(!receipts.take_once(b"email", |_| false));
    }
}
