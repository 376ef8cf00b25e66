//! Administration of single sign-on: providers, turning passwords off, and unlinking identities.

use super::rotation::check_wrapping;
use crate::apply::{Applier, check_version};
use crate::model::accounts::sso::free_number;
use crate::model::{
    AccountEvent, Invalid, Limited, MAX_CLIENT_SECRET_BYTES, MAX_ISSUER_BYTES, MAX_PROVIDERS,
    MAX_SETTINGS_BYTES, Outcome, PrivateKey, Provider, ProviderSettings, RecordKind, Refusal,
    SESSION_HOURS, SsoCommand, Wrappable,
};
use crate::query;
use crate::store::keys;
use crate::values::{Change, ProviderId, UserId, codec};

impl Applier<'_> {
    pub(in crate::apply) fn decide_sso(&mut self, command: SsoCommand) -> Result<Outcome, Refusal> {
        match command {
            SsoCommand::SaveProvider { provider, settings, client_secret } => {
                self.save_provider(provider, *settings, client_secret)
            }
            SsoCommand::DeleteProvider { provider } => self.delete_provider(provider),
            SsoCommand::AllowPasswords { allowed } => self.allow_passwords(allowed),
            SsoCommand::Unlink { user } => self.unlink(user),
            SsoCommand::SignIn(sign_in) => self.sign_in_through_provider(*sign_in),
        }
    }

    pub(super) fn provider(&self, id: ProviderId) -> Result<Provider, Refusal> {
        keys::PROVIDER.get(self.store, id).ok_or(Refusal::NotFound(RecordKind::Provider))
    }

    /// Creates a provider, or changes the one whose id and version `old` names.
    fn save_provider(
        &mut self,
        old: Option<(ProviderId, u32)>,
        settings: ProviderSettings,
        client_secret: Change<Wrappable<PrivateKey>>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;

        if settings.issuer.len() > MAX_ISSUER_BYTES
            || !SESSION_HOURS.contains(&settings.session_hours())
        {
            return Err(Refusal::BadCommand);
        }
        if codec::encode(&settings).len() > MAX_SETTINGS_BYTES.at(self.stamp.format) {
            return Err(Refusal::Invalid(Invalid::ProviderSize));
        }
        if let Change::Set(secret) = &client_secret {
            check_wrapping(self.store, secret)?;
            if let Wrappable::Clear(clear) = secret
                && clear.expose().len() > MAX_CLIENT_SECRET_BYTES
            {
                return Err(Refusal::BadCommand);
            }
        }

        let mut provider = match old {
            Some((id, version)) => {
                let old = self.provider(id)?;
                check_version(Some(version), old.version)?;
                Provider { settings, version: old.version + 1, ..old }
            }
            None => Provider {
                number: free_number(&keys::PROVIDER.all(self.store))
                    .ok_or(self.full(Limited::IdentityProviders, MAX_PROVIDERS))?,
                id: ProviderId::assigned(self.stamp.index, self.ordinal()),
                settings,
                has_client_secret: false,
                version: 1,
            },
        };

        if let Some(secret) = client_secret.new_value() {
            provider.has_client_secret = secret.is_some();
            match secret {
                Some(secret) => keys::CLIENT_SECRET.put(self.store, provider.id, &secret),
                None => keys::CLIENT_SECRET.delete(self.store, provider.id),
            }
        }

        keys::PROVIDER.save(self.store, &provider);
        self.note(AccountEvent::ProviderSaved { provider: provider.id });
        Ok(Outcome::Provider(Box::new(provider)))
    }

    fn delete_provider(&mut self, provider: ProviderId) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        self.provider(provider)?;
        // Without passwords, the last provider is the only way to sign in.
        if keys::passwords_off::get(self.store) && keys::PROVIDER.all(self.store).len() == 1 {
            return Err(Refusal::ProviderNeeded);
        }

        keys::PROVIDER.delete(self.store, provider);
        keys::CLIENT_SECRET.delete(self.store, provider);
        self.note(AccountEvent::ProviderDeleted { provider });
        Ok(Outcome::Done)
    }

    fn allow_passwords(&mut self, allowed: bool) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        if !allowed && keys::PROVIDER.all(self.store).is_empty() {
            return Err(Refusal::ProviderNeeded);
        }

        let was_allowed = !keys::passwords_off::get(self.store);
        if allowed != was_allowed {
            keys::passwords_off::set(self.store, !allowed);
            self.note(if allowed { AccountEvent::PasswordsOn } else { AccountEvent::PasswordsOff });
        }
        Ok(Outcome::Done)
    }

    pub(super) fn require_passwords(&self) -> Result<(), Refusal> {
        if keys::passwords_off::get(self.store) {
            return Err(Refusal::PasswordsOff);
        }
        Ok(())
    }

    /// Removes all of a user's linked identities, and closes their sessions.
    fn unlink(&mut self, user: UserId) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        self.account(user)?;

        if !keys::identity_of_user::all(self.store, user).is_empty() {
            // Tokens and feeds that have lapsed would work again without the identity. Nothing
            // lapses before format 8, which the setting needs.
            if query::have_tokens_lapsed(self.store, self.now(), user) {
                self.drop_api_tokens_of(user);
                self.drop_feed(user);
                self.drop_room_feeds(user, |_| true);
            }

            self.forget_identities_of(user);
            self.note(AccountEvent::Unlinked { user });
            self.drop_sessions_of(user, None);
        }
        Ok(Outcome::Done)
    }

    pub(super) fn forget_identities_of(&mut self, user: UserId) {
        for identity in keys::identity_of_user::all(self.store, user) {
            self.forget_identity(user, &identity);
        }
    }
}
