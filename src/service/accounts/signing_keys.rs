//! The keys that sign access tokens: creating the first one, and signing with the newest.

use mesto_booking::{
    Actor, Command, Outcome,
    accounts::account::SigningKey,
    ids::{SessionId, UserId},
    query,
    secret::KeySecret,
};

use super::{
    sessions::Secret,
    tokens::{self, Claims},
};
use crate::{Context, Failure, Service, Write, entropy::random, failure::unexpected};

impl Service {
    /// The key that signs now. To be had before a session is opened or continued, since it can take long or fail.
    pub(crate) async fn newest_key(&self, context: &Context) -> Result<SigningKey, Failure> {
        let newest = self.read_local(|view| query::signing_keys(view.store).pop())?;
        match newest.value {
            Some(key) => Ok(key),
            None => self.install_key(context).await,
        }
    }

    /// A token for a session that was just decided.
    pub(super) fn access_token(
        &self,
        key: &SigningKey,
        user: UserId,
        session: SessionId,
    ) -> Result<Secret, Failure> {
        let now_s = self.now_ms() / 1_000;
        let claims = Claims::new(
            user.to_string(),
            session.to_string(),
            now_s,
            self.limits.access_token_s,
        );
        tokens::sign(&claims, &key.id.to_string(), key.secret.expose())
            .map(Secret::new)
            .map_err(|_| Failure::Internal("the signing key is of no use").after())
    }

    /// Makes the first signing key. Several nodes may try at once; the first in the log wins, and all learn of it.
    async fn install_key(&self, context: &Context) -> Result<SigningKey, Failure> {
        let command = Command::InstallSigningKey {
            secret: KeySecret::new(random(self.entropy())),
            replaces: None,
        };
        let proposed = self
            .propose(Actor::System, &Write::unkeyed(context), command)
            .await?;
        let Outcome::SigningKey(id) = proposed.outcome else {
            return Err(unexpected());
        };
        self.find(proposed.index, |view| query::signing_key(view.store, id))
            .await
            .map_err(Failure::after)
    }
}
