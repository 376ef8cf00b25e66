//! Detects rotations that were interrupted, after which an old secret or key is still valid.

use std::sync::{Arc, Weak};

use mesto_booking::model::{DataKeyId, KeyPlace, MAX_REWRAPPED};
use mesto_booking::query;
use mesto_service::shared::{NodeProblem, Replica};
use parking_lot::Mutex;

use super::Secrets;

pub(in crate::node) struct UnfinishedRotations {
    /// The secrets hold the service, and so the replica that holds this.
    secrets: Weak<Secrets>,
    /// A data key, and up to where it is known to wrap the stored keys. That stays true, because
    /// every new value is wrapped by the active key, so each call reads only one page.
    checked: Mutex<Option<(DataKeyId, KeyPlace)>>,
}

impl UnfinishedRotations {
    pub(in crate::node) fn new(secrets: &Arc<Secrets>) -> Self {
        Self { secrets: Arc::downgrade(secrets), checked: Mutex::default() }
    }

    /// Returns a problem that names the commands to run again, if any rotation is unfinished.
    pub(in crate::node) fn problem(&self, replica: &dyn Replica) -> Option<NodeProblem> {
        let secrets = self.secrets.upgrade()?;
        let has_old_secret = !secrets.cluster.lock().accepted.is_empty();
        let has_old_token = !secrets.operator.lock().accepted.is_empty();
        let rotations = [
            ("secret", has_old_secret),
            ("operator-token", has_old_token),
            ("data-key", self.has_old_data_key(replica)),
        ];

        let commands: Vec<_> = rotations
            .into_iter()
            .filter(|(_, is_unfinished)| *is_unfinished)
            .map(|(verb, _)| format!("`mesto cluster rotate {verb}`"))
            .collect();
        if commands.is_empty() {
            return None;
        }

        Some(NodeProblem {
            kind: "unfinished_rotation",
            blocking: false,
            message: format!(
                "a rotation is unfinished, so the old value is still valid: run {} again",
                commands.join(" and ")
            ),
        })
    }

    /// Whether the next page of stored keys has one that the active data key does not wrap.
    fn has_old_data_key(&self, replica: &dyn Replica) -> bool {
        let mut checked = *self.checked.lock();
        let mut has_old = false;
        let viewed = replica.view(&mut |store, _| {
            let Some(active) = query::data_key(store).map(|active| active.id) else {
                return;
            };

            let after = checked.filter(|(id, _)| *id == active).map(|(_, place)| place);
            for (place, value) in query::stored_keys(store, after, MAX_REWRAPPED) {
                has_old = value.data_key() != Some(active);
                if has_old {
                    break;
                }
                checked = Some((active, place));
            }
        });

        *self.checked.lock() = checked;
        viewed.is_ok() && has_old
    }
}
