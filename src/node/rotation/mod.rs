//! Rotation of the secrets that nodes keep in files.
//!
//! A rotation is a list of [`RotationStep`]s. Every member finishes one step before any member
//! begins the next ([`Node::run_on_members`]), so any two nodes have a valid value in common at all
//! times, also after an interruption.

pub(super) mod data_key;
pub(super) mod unfinished;

use std::sync::{Arc, OnceLock, Weak};

use anyhow::Context as _;
use mesto_booking::model::DataKeyId;
use mesto_raft::{ClusterKey, ControlError, HttpTransport, Node};
use mesto_service::Service;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use self::data_key::DataKeyFile;
use super::https::Https;
use crate::config::{Config, RotatingSecret, Secret};

/// Which secret is rotated. Both go through the same steps.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) enum Which {
    ClusterSecret,
    OperatorToken,
}

/// A rotation step that one member is asked to perform. Steps travel as JSON, so an older build
/// refuses a step that it does not know.
#[derive(Serialize, Deserialize)]
pub(super) enum RotationStep {
    Check(Which),
    Accept(Which, String),
    Switch(Which, String),
    Finish(Which),
    StoreDataKeys(Vec<String>),
    /// A member that has this key sends its keys to all members afterwards.
    RequestDataKey(DataKeyId),
}

/// Has every member perform these steps, in order.
pub(super) async fn run(node: &Node, steps: &[RotationStep]) -> Result<(), ControlError> {
    let encode = |step| serde_json::to_vec(step).expect("a step is plain data");
    node.run_on_members(steps.iter().map(encode).collect()).await
}

/// Replaces a secret with `new` on every member.
pub(super) async fn rotate(node: &Node, which: Which, new: &str) -> Result<(), ControlError> {
    let steps = [
        RotationStep::Check(which),
        RotationStep::Accept(which, new.to_owned()),
        RotationStep::Switch(which, new.to_owned()),
        RotationStep::Finish(which),
    ];
    run(node, &steps).await
}

/// The secrets that this node runs with, and the parts of the node that use them.
pub(super) struct Secrets {
    pub(super) cluster: Mutex<RotatingSecret>,
    pub(super) operator: Mutex<RotatingSecret>,
    pub(super) transport: HttpTransport,
    https: Option<Arc<Https>>,
    data_keys: Arc<DataKeyFile>,
    /// Set once the node has started.
    users: OnceLock<(Node, Weak<Service>)>,
}

/// Returns the key of the secret in use, and those of the other accepted secrets.
fn cluster_keys(secret: &RotatingSecret) -> (ClusterKey, Vec<ClusterKey>) {
    let key = |secret: &Secret| ClusterKey::from_secret(secret.expose().as_bytes());
    (key(&secret.in_use), secret.accepted.iter().map(key).collect())
}

impl Secrets {
    pub(super) fn load(
        config: &Config,
        https: Option<Arc<Https>>,
        data_keys: Arc<DataKeyFile>,
    ) -> anyhow::Result<Arc<Self>> {
        let cluster = config.cluster_secrets()?;
        let operator = config.operator_tokens()?;
        for (verb, secret) in [("secret", &cluster), ("operator-token", &operator)] {
            if !secret.accepted.is_empty() {
                tracing::warn!(
                    "a rotation is unfinished, so the old value is still valid: run `mesto cluster rotate {verb}` again"
                );
            }
        }

        let (own, others) = cluster_keys(&cluster);
        let transport = HttpTransport::new(own.clone())
            .and_then(|transport| transport.set_keys(&own, &others).map(|()| transport))
            .context("cannot set up connections to peers")?;

        Ok(Arc::new(Self {
            cluster: Mutex::new(cluster),
            operator: Mutex::new(operator),
            transport,
            https,
            data_keys,
            users: OnceLock::new(),
        }))
    }

    /// The cluster key in use, and the others that are accepted.
    pub(super) fn cluster_keys(&self) -> (ClusterKey, Vec<ClusterKey>) {
        cluster_keys(&self.cluster.lock())
    }

    /// Returns copies of the cluster secret and the operator token, taken under both locks.
    pub(super) fn current(&self) -> (RotatingSecret, RotatingSecret) {
        (self.cluster.lock().clone(), self.operator.lock().clone())
    }

    /// Lets this node take part in rotations.
    pub(super) fn serve(self: &Arc<Self>, node: &Node, service: &Arc<Service>) {
        service.set_operator_tokens(self.operator.lock().all());
        self.users.get_or_init(|| (node.clone(), Arc::downgrade(service)));

        // The node holds the handler, so the handler must not hold the node.
        let secrets = Arc::downgrade(self);
        node.handle_steps(move |step| {
            // A parser's message could quote a secret.
            let step = serde_json::from_slice(step).map_err(|_| "its build cannot do this")?;
            let secrets = secrets.upgrade().ok_or("it is stopping")?;
            secrets.perform(step).map_err(|error| format!("{error:#}"))
        });
    }

    fn perform(&self, step: RotationStep) -> anyhow::Result<()> {
        let value = |text: String| Secret::new(&text, "the request");
        match step {
            RotationStep::Check(which) => self.change(which, |secret| secret.check_writable()),
            RotationStep::Accept(which, new) => {
                self.change(which, |secret| secret.accept(&value(new)?))
            }
            RotationStep::Switch(which, new) => {
                self.change(which, |secret| secret.switch_to(&value(new)?))
            }
            RotationStep::StoreDataKeys(keys) => self.data_keys.store(&keys),
            RotationStep::RequestDataKey(id) => {
                self.data_keys.note_request(id);
                Ok(())
            }
            RotationStep::Finish(which) => {
                self.change(which, RotatingSecret::finish)?;
                tracing::info!(secret = ?which, "a secret was rotated");
                Ok(())
            }
        }
    }

    /// Changes a secret and its files, and then passes it to the parts of the node that use it.
    pub(super) fn change(
        &self,
        which: Which,
        change: impl FnOnce(&mut RotatingSecret) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let (node, service) = self.users.get().context("it is still starting")?;
        match which {
            Which::ClusterSecret => {
                let mut secret = self.cluster.lock();
                change(&mut secret)?;
                let (own, others) = cluster_keys(&secret);
                self.transport.set_keys(&own, &others)?;
                node.set_keys(&own, &others);
            }
            Which::OperatorToken => {
                let mut token = self.operator.lock();
                change(&mut token)?;
                if let Some(https) = &self.https {
                    https.set_operator_token(&token.in_use)?;
                }
                let service = service.upgrade().context("it is stopping")?;
                service.set_operator_tokens(token.all());
            }
        }
        Ok(())
    }
}
