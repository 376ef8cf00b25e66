//! How a starting node finds or bootstraps its cluster.
//!
//! It may notice later that it must join one under a new id.

use super::consensus::initial_members;
use super::local_node::LocalNode;
use crate::node::auto_join::{AutoJoin, MustJoin, await_removal};
use crate::node::joining;
use crate::node::waiting::StartProgress;

/// A node's place in a cluster, as known before it serves clients.
pub(super) struct Membership<'a> {
    local: &'a LocalNode,
    /// Whether this is the first start after `mesto init`, and the node has a cluster.
    is_first_start: bool,
    auto_join: Option<AutoJoin<'a>>,
}

impl<'a> Membership<'a> {
    /// Asks the other members, and bootstraps a cluster at the first start after `mesto init`.
    pub(super) async fn establish(
        local: &'a LocalNode,
        progress: &StartProgress,
    ) -> anyhow::Result<Self> {
        let LocalNode { node, data, settings, config, folder, .. } = local;
        if joining::is_admitted(folder) {
            node.expect_first_call();
        }

        // A node with a wrong clock, or beside another cluster, must know it before its first
        // client comes.
        if let Some(list) = settings.read_member_list(config) {
            node.remember(list);
        }
        progress
            .step("asking the other members, and looking for other clusters at their addresses");
        node.check_health().await;

        let is_first_start =
            joining::bootstrap_once(node, settings, initial_members(config)).await?;
        let auto_join = AutoJoin::new(config, settings, initial_members(config), data.storage_id());
        Ok(Self { local, is_first_start, auto_join })
    }

    /// Whether the node belongs to no cluster, has joined none, and will not look for one by itself.
    pub(super) fn waits_to_be_added(&self) -> bool {
        self.local.node.status().cluster.is_none()
            && self.auto_join.is_none()
            && !joining::is_admitted(&self.local.folder)
    }

    /// Runs `auto_join`, and then `invite_first_admin` if this node has bootstrapped the cluster.
    ///
    /// Returns only when the node must join under a new id, which never happens without
    /// `auto_join`.
    pub(super) async fn watch(&self, invite_first_admin: impl Future<Output = ()>) -> MustJoin {
        let LocalNode { node, data, config, .. } = self.local;

        let has_bootstrapped = match &self.auto_join {
            Some(auto_join) if !self.is_first_start => match auto_join.run(node).await {
                Ok(has_bootstrapped) => has_bootstrapped,
                Err(must_join) => return must_join,
            },
            _ => self.is_first_start,
        };
        if has_bootstrapped {
            invite_first_admin.await;
        }

        if config.cluster.auto_join {
            await_removal(node, data.storage_id()).await
        } else {
            std::future::pending().await
        }
    }
}
