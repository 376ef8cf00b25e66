//! Key rotation: the signing key, the secret of desk codes, the webhook key and the data key.
//!
//! A retry under the same `Idempotency-Key` rotates nothing again.

use std::time::Duration;

use mesto_booking::model::{ActiveDataKey, DataKeyId, MAX_REWRAPPED, Rewrapped, RotationCommand};
use mesto_booking::values::{KeyId, KeySecret, gate};
use mesto_booking::{Actor, Command, Refusal, query};
use tokio::time::Instant;

use super::write;
use crate::shared::entropy::random;
use crate::shared::failure::unexpected;
use crate::shared::{
    Consistency, Context, Control, Failure, Indexed, Proposed, ReadView, Viewer, Write, boxed,
};
use crate::use_cases::Service;
use crate::use_cases::write::outcome;

/// How often a command is built again because the data key has changed meanwhile.
const WRAP_TRIES: usize = 3;
/// How often the other nodes' progress is read.
const PROGRESS_POLL: Duration = Duration::from_millis(20);

/// The result of a rotation of the data key.
#[derive(Debug, Clone, Copy)]
pub struct RotatedDataKey {
    pub active: ActiveDataKey,
    /// How many stored keys this request wrapped again.
    pub rewrapped: usize,
}

impl Service {
    /// Makes a new key sign access tokens. Older tokens stay valid until they expire, unless
    /// `revoke` is set.
    #[boxed]
    pub async fn rotate_signing_key(
        &self,
        write: &Write,
        revoke: bool,
    ) -> Result<Indexed<KeyId>, Failure> {
        let build = |active| {
            let secret = self.data_keys.protect(active, self.new_key(), self.entropy())?;
            Ok(RotationCommand::SigningKey { secret, revoke }.into())
        };
        let proposed = self.propose_wrapped(Actor::Operator, write, build).await?;
        let key = outcome!(proposed, SigningKey)?;

        if revoke {
            self.await_other_nodes(key.index).await;
        }
        Ok(key)
    }

    /// Gives every desk a new check-in code. Returns the log index.
    #[boxed]
    pub async fn rotate_desk_codes(&self, write: &Write) -> Result<u64, Failure> {
        let command = RotationCommand::DeskCodes { secret: self.new_key() };
        Ok(self.propose(Actor::Operator, write, command.into()).await?.index)
    }

    /// Changes the secret of every webhook. Returns how many there are.
    #[boxed]
    pub async fn rotate_webhook_key(&self, write: &Write) -> Result<Indexed<usize>, Failure> {
        let count = |view: &ReadView<'_>| query::webhooks(view.store).len();
        let webhooks = self.read(Viewer::System, Consistency::Linearizable, count).await?.value;

        let build = |active| {
            let key = self.data_keys.protect(active, self.new_key(), self.entropy())?;
            Ok(RotationCommand::WebhookKey { key }.into())
        };
        let index = self.propose_wrapped(Actor::Operator, write, build).await?.index;
        Ok(Indexed { value: webhooks, index })
    }

    /// Gives every member a new data key, activates it with a new signing key, and wraps all stored
    /// keys with it. A retry finishes an interrupted rotation, and so does a new one.
    #[boxed]
    pub async fn rotate_data_key(
        &self,
        write: &Write,
        control: &dyn Control,
    ) -> Result<Indexed<RotatedDataKey>, Failure> {
        self.require_format(gate::HAS_DATA_KEY.format()).await?;

        // Without the old data key, the stored keys could not be unwrapped.
        if let Some(old) = self.active_data_key().await?
            && !self.data_keys.contains(old.id)
        {
            return Err(Failure::DataKeyMissing(old.id));
        }

        // A retry must not make the members store yet another key, so its reply is looked up
        // first.
        let dedup = write.dedup(self, Actor::Operator);
        let proposed = match self.stored_reply(dedup, write.fingerprint).await? {
            Some(reply) => write::into_proposed(reply)?,
            None => {
                let command = self.activation(control.new_data_key().await?, false)?;
                self.propose(Actor::Operator, write, command).await?
            }
        };

        self.rewrap_all(&write.context, proposed.index).await.map_err(Failure::after)
    }

    /// The command that activates a data key.
    pub(crate) fn activation(&self, key: DataKeyId, only_if_new: bool) -> Result<Command, Failure> {
        let wrapped = || self.data_keys.wrap(key, &self.new_key(), self.entropy());
        let command = RotationCommand::DataKey {
            signing_key: wrapped()?,
            webhook_key: wrapped()?,
            desk_secret: self.new_key(),
            only_if_new,
        };
        Ok(command.into())
    }

    /// Wraps every stored key with the data key that is active at `index`, one bounded entry at a
    /// time.
    async fn rewrap_all(
        &self,
        context: &Context,
        mut index: u64,
    ) -> Result<Indexed<RotatedDataKey>, Failure> {
        let active = self.active_data_key().await?.ok_or_else(unexpected)?;

        let mut after = None;
        let mut rewrapped = 0;
        loop {
            let page =
                self.read_local(|view| query::stored_keys(view.store, after, MAX_REWRAPPED))?.value;
            let Some((last, _)) = page.last() else {
                let value = RotatedDataKey { active, rewrapped };
                return Ok(Indexed { value, index });
            };
            after = Some(*last);

            let mut values = Vec::new();
            for (place, old) in page {
                if old.data_key() != Some(active.id) {
                    let clear = self.data_keys.open(&old)?;
                    let new = self.data_keys.wrap(active.id, &clear, self.entropy())?;
                    values.push(Rewrapped { place, old: old.digest(), new });
                }
            }

            if !values.is_empty() {
                rewrapped += values.len();
                let write = Write::unkeyed(context);
                let command = RotationCommand::Rewrap(values);
                index = self.propose(Actor::Operator, &write, command.into()).await?.index;
            }
            tokio::task::yield_now().await;
        }
    }

    /// Proposes a command that holds a key. `command` wraps that key with the data key that it is
    /// given.
    pub(crate) async fn propose_wrapped(
        &self,
        actor: Actor,
        write: &Write,
        command: impl Fn(Option<DataKeyId>) -> Result<Command, Failure>,
    ) -> Result<Proposed, Failure> {
        self.require_format(gate::HAS_DATA_KEY.format()).await?;

        // A new cluster activates the data key of `mesto init` with its first signing key.
        self.newest_key(&write.context).await?;

        let mut tries = 0;
        loop {
            tries += 1;
            let active = self.active_data_key().await?.map(|active| active.id);
            match self.propose(actor, write, command(active)?).await {
                Err(Failure::Refused(refused))
                    if refused.refusal == Refusal::DataKeyChanged && tries < WRAP_TRIES => {}
                decided => return decided,
            }
        }
    }

    async fn active_data_key(&self) -> Result<Option<ActiveDataKey>, Failure> {
        let find = |view: &ReadView<'_>| query::data_key(view.store);
        Ok(self.read(Viewer::System, Consistency::Linearizable, find).await?.value)
    }

    /// Waits, at most as long as a read may take, until every node that is up has applied `index`.
    /// A node authenticates a write by its own state.
    async fn await_other_nodes(&self, index: u64) {
        let deadline = Instant::now() + self.read_deadline();
        let is_any_behind = || {
            let mut nodes = self.replica.cluster().nodes.into_iter();
            nodes.any(|node| node.applied.is_some_and(|applied| applied < index))
        };

        while is_any_behind() && Instant::now() < deadline {
            tokio::time::sleep(PROGRESS_POLL).await;
        }
    }

    pub(crate) fn new_key(&self) -> KeySecret {
        KeySecret::new(random(self.entropy()))
    }
}
