//! The keys that sign access tokens: creating the first one, and signing with the newest.

use mesto_booking::model::SigningKey;
use mesto_booking::values::{KeyId, KeySecret, SessionId, UserId, gate};
use mesto_booking::{Actor, Command, query};

use super::{
    sessions::Secret,
    tokens::{self, Claims},
};
use crate::shared::{Context, Failure, Write};
use crate::use_cases::Service;
use crate::use_cases::write::outcome;

/// How much longer than an access token a retired key is valid: a node that is behind may still
/// sign with it.
const RETIRED_KEY_MARGIN_S: u64 = 60;

/// A signing key, unwrapped.
pub(crate) struct Signer {
    pub(crate) id: KeyId,
    pub(crate) secret: KeySecret,
}

impl Service {
    /// For how many seconds after a rotation the old key still verifies tokens.
    pub fn retired_key_valid_s(&self) -> u64 {
        self.limits.access_token_s.saturating_add(RETIRED_KEY_MARGIN_S)
    }

    /// Returns the current signing key. Call it before opening or refreshing a session, because it
    /// can be slow or fail.
    pub(crate) async fn newest_key(&self, context: &Context) -> Result<Signer, Failure> {
        // A node that is behind would sign with a key that has been revoked.
        if self.is_enabled(gate::HAS_DATA_KEY) {
            self.replica.read_barrier(self.read_deadline()).await?;
        }

        let newest = self.read_local(|view| query::newest_signing_key(view.store))?;
        let key = match newest.value {
            Some(key) => key,
            None => self.install_key(context).await?,
        };

        let secret = self.data_keys.open(&key.secret)?;
        Ok(Signer { id: key.id, secret })
    }

    /// Signs an access token for a session that was just opened or refreshed.
    pub(super) fn access_token(
        &self,
        key: &Signer,
        user: UserId,
        session: SessionId,
    ) -> Result<Secret, Failure> {
        let now_s = self.now_ms() / 1_000;
        let claims =
            Claims::new(user.to_string(), session.to_string(), now_s, self.limits.access_token_s);
        tokens::sign(&claims, &key.id.to_string(), key.secret.expose())
            .map(Secret::new)
            .map_err(|_| Failure::Internal("the signing key is of no use").after())
    }

    /// Makes the first signing key. Several nodes may try at once; the first in the log wins, and
    /// all learn of it.
    ///
    /// If this node has a data key, as after `mesto init`, the cluster uses it from the start.
    async fn install_key(&self, context: &Context) -> Result<SigningKey, Failure> {
        let data_key = self.data_keys.newest();
        if data_key.is_some() {
            // This node may not know the format yet.
            self.replica.read_barrier(self.read_deadline()).await?;
        }

        let command = if let Some(key) = data_key
            && self.is_enabled(gate::HAS_DATA_KEY)
        {
            self.activation(key, true)?
        } else {
            Command::InstallSigningKey { secret: self.new_key(), replaces: None }
        };

        let proposed = self.propose(Actor::System, &Write::unkeyed(context), command).await?;
        let id = outcome!(proposed, SigningKey)?.value;
        self.find(proposed.index, |view| query::signing_key(view.store, id))
            .await
            .map_err(Failure::after)
    }
}
