//! Installing and rotating the keys in the state.
//!
//! These are the signing keys, the secret of desk codes, the webhook key and the data key.

use crate::apply::Applier;
use crate::model::bookings::desk_code;
use crate::model::{
    AccountEvent, AcmeRecord, ActiveDataKey, Actor, KeyPlace, MAX_REWRAPPED, MAX_WRAPPED_BYTES,
    Outcome, Refusal, Rewrapped, RotationCommand, SigningKey, Wrappable, Wrapped,
};
use crate::query;
use crate::store::{Store, keys};
use crate::values::{Added, KeyId, KeySecret};

/// The most signing keys; a rotation beyond that drops the oldest. A retired key still verifies
/// recent tokens, and derives the secrets of retried requests.
const MAX_SIGNING_KEYS: usize = 64;
/// The same limit for `InstallSigningKey`, as it was released.
const MAX_INSTALLED_SIGNING_KEYS: usize = 8;

/// Refuses a new value unless the active data key wraps it, or it is in clear and there is no data
/// key.
pub(super) fn check_wrapping<T>(store: &dyn Store, value: &Wrappable<T>) -> Result<(), Refusal> {
    match value {
        Wrappable::Wrapped(wrapped) => check_wrapped(store, wrapped),
        Wrappable::Clear(_) if keys::DATA_KEY.get(store).is_none() => Ok(()),
        Wrappable::Clear(_) => Err(Refusal::DataKeyChanged),
    }
}

/// Refuses a wrapped value that is too long, or that another data key than the active one wraps.
pub(in crate::apply) fn check_wrapped(store: &dyn Store, wrapped: &Wrapped) -> Result<(), Refusal> {
    if wrapped.bytes.len() > MAX_WRAPPED_BYTES {
        return Err(Refusal::BadCommand);
    }
    let is_active = keys::DATA_KEY.get(store).is_some_and(|active| active.id == wrapped.key);
    is_active.ok_or(Refusal::DataKeyChanged)
}

impl Applier<'_> {
    pub(in crate::apply) fn install_signing_key(
        &mut self,
        secret: KeySecret,
        replaces: Option<KeyId>,
    ) -> Result<Outcome, Refusal> {
        self.refuse_members()?;

        // Several nodes may try to make the first key at once. All but one learn which key has
        // won.
        let current = keys::SIGNING_KEY.newest(self.store, None, 1).pop().map(|key| key.id);
        if let Some(current) = current
            && Some(current) != replaces
        {
            return Ok(Outcome::SigningKey(current));
        }

        let secret = secret.into();
        check_wrapping(self.store, &secret)?;
        Ok(self.add_signing_key(secret, MAX_INSTALLED_SIGNING_KEYS))
    }

    pub(in crate::apply) fn decide_rotation(
        &mut self,
        command: RotationCommand,
    ) -> Result<Outcome, Refusal> {
        self.refuse_members()?;

        match command {
            RotationCommand::SigningKey { secret, revoke } => {
                check_wrapping(self.store, &secret)?;
                if revoke {
                    self.revoke_signing_keys();
                }
                Ok(self.add_signing_key(secret, MAX_SIGNING_KEYS))
            }
            RotationCommand::DeskCodes { secret } => {
                keys::CHECK_IN_SECRET.put(self.store, &secret);
                self.note(AccountEvent::DeskCodesRotated);
                Ok(Outcome::Done)
            }
            RotationCommand::WebhookKey { key } => {
                check_wrapping(self.store, &key)?;
                keys::WEBHOOK_KEY.put(self.store, &key);
                self.note(AccountEvent::WebhookKeyRotated);
                Ok(Outcome::Done)
            }
            RotationCommand::DataKey { signing_key, webhook_key, desk_secret, only_if_new } => {
                match keys::SIGNING_KEY.newest(self.store, None, 1).pop() {
                    Some(current) if only_if_new => Ok(Outcome::SigningKey(current.id)),
                    _ => self.activate_data_key(signing_key, webhook_key, &desk_secret),
                }
            }
            RotationCommand::Rewrap(values) => self.rewrap_all(values),
        }
    }

    fn refuse_members(&self) -> Result<(), Refusal> {
        match self.actor {
            Actor::Member(_) => Err(Refusal::Forbidden),
            Actor::Operator | Actor::System => Ok(()),
        }
    }

    /// Makes a key the one that signs, and retires the previous one.
    fn add_signing_key(&mut self, secret: Wrappable<KeySecret>, max_keys: usize) -> Outcome {
        let mut present = keys::SIGNING_KEY.all(self.store);
        if let Some(old) = present.last_mut() {
            old.retired_at = Some(self.now());
            keys::SIGNING_KEY.save(self.store, old);
        }
        if present.len() >= max_keys {
            keys::SIGNING_KEY.delete(self.store, present[0].id);
        }

        // The first key in clear also gives the secret of desk codes.
        if let Wrappable::Clear(secret) = &secret
            && keys::CHECK_IN_SECRET.get(self.store).is_none()
        {
            keys::CHECK_IN_SECRET.put(self.store, &desk_code::secret_from(secret));
        }

        let id = KeyId::assigned(self.stamp.index, self.ordinal());
        let key = SigningKey {
            id,
            secret,
            created_at: self.now(),
            retired_at: None,
            revoked_at: Added(None),
        };
        keys::SIGNING_KEY.save(self.store, &key);
        self.note(AccountEvent::SigningKeyInstalled { key: id });
        Outcome::SigningKey(id)
    }

    fn revoke_signing_keys(&mut self) {
        for mut key in keys::SIGNING_KEY.all(self.store) {
            if !key.is_revoked() {
                key.revoked_at = Added(Some(self.now()));
                keys::SIGNING_KEY.save(self.store, &key);
            }
        }
        self.note(AccountEvent::AccessTokensRevoked);
    }

    /// Makes the data key that wraps `signing_key` the active one, and adds that signing key.
    fn activate_data_key(
        &mut self,
        signing_key: Wrapped,
        webhook_key: Wrapped,
        desk_secret: &KeySecret,
    ) -> Result<Outcome, Refusal> {
        let id = signing_key.key;
        let longest = signing_key.bytes.len().max(webhook_key.bytes.len());
        if webhook_key.key != id || longest > MAX_WRAPPED_BYTES {
            return Err(Refusal::BadCommand);
        }

        let before = keys::DATA_KEY.get(self.store).map_or(0, |active| active.generation);
        let generation = before.saturating_add(1);
        keys::DATA_KEY.put(self.store, &ActiveDataKey { id, generation });

        // Existing secrets stay, since receivers of webhooks and printed desk codes rely on them.
        if keys::WEBHOOK_KEY.get(self.store).is_none() {
            keys::WEBHOOK_KEY.put(self.store, &Wrappable::Wrapped(webhook_key));
        }
        if keys::CHECK_IN_SECRET.get(self.store).is_none() {
            keys::CHECK_IN_SECRET.put(self.store, desk_secret);
        }

        self.note(AccountEvent::DataKeyInstalled);
        Ok(self.add_signing_key(Wrappable::Wrapped(signing_key), MAX_SIGNING_KEYS))
    }

    fn rewrap_all(&mut self, values: Vec<Rewrapped>) -> Result<Outcome, Refusal> {
        if values.len() > MAX_REWRAPPED {
            return Err(Refusal::BadCommand);
        }
        for value in &values {
            check_wrapped(self.store, &value.new)?;
        }

        for value in values {
            self.rewrap(value);
        }
        Ok(Outcome::Done)
    }

    /// Replaces a stored key by its newly wrapped form, unless it has changed since the proposer
    /// read it.
    fn rewrap(&mut self, Rewrapped { place, old, new }: Rewrapped) {
        const FOUND: &str = "it was just read";
        let store = &mut *self.store;
        if query::stored_key(store, place).is_none_or(|stored| stored.digest() != old) {
            return;
        }

        match place {
            KeyPlace::WebhookKey => keys::WEBHOOK_KEY.put(store, &Wrappable::Wrapped(new)),
            KeyPlace::SigningKey(id) => {
                let mut key = keys::SIGNING_KEY.get(store, id).expect(FOUND);
                key.secret = Wrappable::Wrapped(new);
                keys::SIGNING_KEY.save(store, &key);
            }
            KeyPlace::SecondFactor(user) => {
                let mut factor = keys::SECOND_FACTOR.get(store, user).expect(FOUND);
                factor.secret = Wrappable::Wrapped(new);
                keys::SECOND_FACTOR.put(store, user, &factor);
            }
            KeyPlace::ClientSecret(id) => {
                keys::CLIENT_SECRET.put(store, id, &Wrappable::Wrapped(new));
            }
            KeyPlace::ConfigSecret(_, secret) => {
                keys::cluster_config::set_secret(store, secret, Some(&new));
            }
            KeyPlace::AcmeAccount => {
                let mut account = keys::acme::account(store).expect(FOUND);
                account.credentials = Wrappable::Wrapped(new);
                self.put_rewrapped_acme_record(&AcmeRecord::Account(account));
            }
            KeyPlace::AcmeCertificate => {
                let mut certificate = keys::acme::certificate(store).expect(FOUND);
                certificate.key = Wrappable::Wrapped(new);
                self.put_rewrapped_acme_record(&AcmeRecord::Certificate(certificate));
            }
        }
    }

    /// Stores an ACME record whose key is newly wrapped, if it still fits.
    fn put_rewrapped_acme_record(&mut self, record: &AcmeRecord) {
        if record.fits(self.stamp.format) {
            keys::acme::put(self.store, record);
        } else {
            // The leader orders a new certificate, which is better than a key that stays in clear.
            keys::acme::delete_all(self.store);
        }
    }

    pub(in crate::apply) fn put_acme_record(
        &mut self,
        record: &AcmeRecord,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        if !record.fits(self.stamp.format) {
            return Err(Refusal::BadCommand);
        }
        if let Some(key) = record.private_key() {
            check_wrapping(self.store, key)?;
        }

        keys::acme::put(self.store, record);
        Ok(Outcome::Done)
    }
}
