//! Changing the cluster's settings.

use super::{Entry, check_version};
use crate::{
    accounts::identity::Identity,
    keys,
    reply::{Outcome, Refusal},
    settings::{Language, Registration, Settings},
};

impl Entry<'_> {
    pub(super) fn change_settings(
        &mut self,
        registration: Option<Registration>,
        verify_email: Option<bool>,
        language: Option<Language>,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let old = keys::settings::get(self.store);
        check_version(expected_version, old.version)?;
        let registration = registration.map(Registration::normalized).transpose();
        let mut new = Settings {
            registration: registration
                .map_err(Refusal::Invalid)?
                .unwrap_or_else(|| old.registration.clone()),
            verify_email: verify_email.unwrap_or(old.verify_email),
            language: language.unwrap_or(old.language),
            version: old.version,
        };
        if new != old {
            new.version += 1;
            keys::settings::put(self.store, &new);
            self.note(Identity::SettingsChanged {
                version: new.version,
            });
        }
        Ok(Outcome::Settings(new))
    }
}
