//! Changing the cluster's settings.

use super::{Entry, check_version};
use crate::{
    accounts::identity::Identity,
    format::Added,
    keys, query,
    reply::{Outcome, Refusal},
    settings::{Language, Registration, RetentionChange, Settings},
};

impl Entry<'_> {
    pub(super) fn change_settings(
        &mut self,
        registration: Option<Registration>,
        verify_email: Option<bool>,
        language: Option<Language>,
        refuse_common_passwords: Option<bool>,
        retention: RetentionChange,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let old = query::settings_in_force(self.store, self.stamp.format);
        check_version(expected_version, old.version)?;
        retention.validate().map_err(Refusal::Invalid)?;
        let registration = registration.map(Registration::normalized).transpose();
        let mut new = Settings {
            registration: registration
                .map_err(Refusal::Invalid)?
                .unwrap_or_else(|| old.registration.clone()),
            verify_email: verify_email.unwrap_or(old.verify_email),
            language: language.unwrap_or(old.language),
            version: old.version,
            refuse_common_passwords: match refuse_common_passwords {
                Some(refuse) if refuse != old.refuses_common_passwords() => Added(Some(refuse)),
                _ => old.refuse_common_passwords,
            },
            guest_retention_days: match retention.guest_retention_days {
                Some(days) if days != old.guest_retention_days() => Added(Some(days)),
                _ => old.guest_retention_days,
            },
            anonymize_after_days: retention
                .anonymize_after_days
                .map_or(old.anonymize_after_days, Added),
        };
        if new != old {
            new.version += 1;
            keys::settings::put(self.store, &new);
            self.note(Identity::SettingsChanged {
                version: new.version,
            });
        }
        if new.anonymize_after_days != old.anonymize_after_days {
            self.restart_anonymization();
        }
        Ok(Outcome::Settings(new))
    }

    /// Stores the defaults of a new cluster before its first account is made, since it no longer counts as new afterwards.
    pub(super) fn keep_defaults_of_new_cluster(&mut self) {
        if self.stamp.format >= 7 && self.head.totals.users == 0 {
            let settings = query::settings_in_force(self.store, self.stamp.format);
            keys::settings::put(self.store, &settings);
        }
    }
}
