//! Changing the cluster's settings, and its stored configuration.

use super::{Applier, accounts::check_wrapped, check_version};
use crate::model::{
    ADMIN_TABLE, AccountEvent, Actor, ConfigChange, Invalid, Language, LegalLinksChange,
    MAX_ORIGINS, Outcome, Refusal, Registration, RetentionChange, Settings,
};
use crate::query;
use crate::store::keys;
use crate::values::{Added, Change, MAX_VALUE_BYTES, MembershipPlanId, WebAddress, codec, gate};

/// A change of the settings. `None` or `Keep` leaves a setting as it is.
pub(super) struct SettingsChange {
    pub(super) registration: Option<Registration>,
    pub(super) verify_email: Option<bool>,
    pub(super) language: Option<Language>,
    pub(super) refuse_common_passwords: Option<bool>,
    pub(super) front_desk_sees_members: Option<bool>,
    pub(super) front_desk_changes_amounts: Option<bool>,
    pub(super) retention: RetentionChange,
    pub(super) default_plan: Change<MembershipPlanId>,
    pub(super) legal_links: LegalLinksChange,
    pub(super) allowed_origins: Option<Vec<WebAddress>>,
}

impl SettingsChange {
    /// The settings after this change, still with the old version.
    fn applied_to(self, old: &Settings) -> Result<Settings, Refusal> {
        let registration = match self.registration {
            Some(registration) => registration.normalized().map_err(Refusal::Invalid)?,
            None => old.registration.clone(),
        };
        let retention = self.retention;
        let old_links = old.legal_links.cloned().unwrap_or_default();
        let origins = self.allowed_origins.or_else(|| old.allowed_origins.cloned());

        Ok(Settings {
            registration,
            verify_email: self.verify_email.unwrap_or(old.verify_email),
            language: self.language.unwrap_or(old.language),
            version: old.version,
            // These two have defaults. Asking for the value in force stores nothing.
            refuse_common_passwords: match self.refuse_common_passwords {
                Some(refuse) if refuse != old.refuses_common_passwords() => Added(Some(refuse)),
                _ => old.refuse_common_passwords,
            },
            guest_retention_days: match retention.guest_retention_days {
                Some(days) if days != old.guest_retention_days() => Added(Some(days)),
                _ => old.guest_retention_days,
            },
            anonymize_after_days: Added(
                retention.anonymize_after_days.applied_to(old.anonymize_after_days.get()),
            ),
            front_desk_sees_members: self
                .front_desk_sees_members
                .map_or(old.front_desk_sees_members, |on| Added(on.then_some(()))),
            default_plan: Added(self.default_plan.applied_to(old.default_plan.get())),
            former_default_plan: old.former_default_plan,
            has_chosen_open: old.has_chosen_open,
            reserves_amounts: self
                .front_desk_changes_amounts
                .map_or(old.reserves_amounts, |may| Added((!may).then_some(()))),
            invoice_names_days: Added(
                retention.invoice_names_days.or(old.invoice_names_days.get()),
            ),
            legal_links: Added(old_links.changed(self.legal_links)),
            allowed_origins: Added(origins.filter(|origins| !origins.is_empty())),
        })
    }
}

/// Where values are limited, the longest domains and links nearly fill the record, so the origins
/// get only what is left.
fn check_origins(settings: &Settings, format: u32) -> Result<(), Refusal> {
    /// Later changes can add a former default plan and a higher version, which must still fit.
    const SPARE_BYTES: usize = 32;

    let Some(origins) = settings.allowed_origins.as_ref() else {
        return Ok(());
    };
    let is_too_large = codec::encode(settings).len() + SPARE_BYTES > MAX_VALUE_BYTES.at(format);
    if origins.len() > MAX_ORIGINS || is_too_large {
        return Err(Refusal::Invalid(Invalid::Origins));
    }
    Ok(())
}

impl Applier<'_> {
    pub(super) fn change_settings(
        &mut self,
        change: SettingsChange,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let old = query::settings_in_force(self.store, self.stamp.format);
        check_version(expected_version, old.version)?;
        change.retention.validate().map_err(Refusal::Invalid)?;
        if let Change::Set(plan) = change.default_plan {
            self.membership_plan(plan)?;
        }
        let chooses_open = change.registration == Some(Registration::Open);
        let mut new = change.applied_to(&old)?;
        if chooses_open && self.is_enabled(gate::STORES_ADMISSION) {
            new.has_chosen_open = Added(Some(()));
        }
        check_origins(&new, self.stamp.format)?;

        // If the new default plan begins only with the next month, this month keeps its own.
        let has_new_default_plan = new.default_plan != old.default_plan;
        if has_new_default_plan {
            let month = self.month();
            let is_postponed = self.postponed().is_some();
            new.former_default_plan =
                Added(is_postponed.then(|| (month, old.default_plan_in(month))));
        }

        if new != old {
            new.version += 1;
            keys::SETTINGS.put(self.store, &new);
            self.note(AccountEvent::SettingsChanged { version: new.version });
        }

        // Two settings start further work.
        if has_new_default_plan {
            self.default_plan_changed(old.default_plan.get(), new.former_default_plan.get());
        }
        if new.anonymize_after_days != old.anonymize_after_days {
            self.restart_anonymization();
        }
        Ok(Outcome::Settings(new))
    }

    /// Changes the stored configuration. Only the operator may change keys outside
    /// [`ADMIN_TABLE`].
    pub(super) fn change_config(&mut self, change: &ConfigChange) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let by_admin = self.actor != Actor::Operator;
        let secrets = change.secrets.keys().map(|secret| secret.key());
        let mut changed = change.values.keys().map(String::as_str).chain(secrets);
        if by_admin && !changed.all(|key| key.starts_with(ADMIN_TABLE)) {
            return Err(Refusal::Forbidden);
        }

        let old = keys::cluster_config::get(self.store);
        check_version(Some(change.expected_version), old.version)?;
        for wrapped in change.secrets.values().flatten() {
            check_wrapped(self.store, wrapped)?;
        }

        let (new, removed) = old.changed(&change.values, by_admin, self.stamp.index);
        if codec::encode(&new).len() > MAX_VALUE_BYTES.at(self.stamp.format) {
            return Err(Refusal::BadCommand);
        }

        keys::cluster_config::put(self.store, &new);
        for secret in removed {
            keys::cluster_config::set_secret(self.store, secret, None);
        }
        for (secret, value) in &change.secrets {
            keys::cluster_config::set_secret(self.store, *secret, value.as_ref());
        }

        self.note(AccountEvent::ConfigChanged { version: new.version });
        Ok(Outcome::Done)
    }

    /// Stores the defaults of a new cluster before its first account is made, since it no longer
    /// counts as new afterwards.
    pub(super) fn keep_defaults_of_new_cluster(&mut self) {
        if self.is_enabled(gate::HAS_DEFAULTS_OF_NEW_CLUSTERS) && self.head.totals.users == 0 {
            let settings = query::settings_in_force(self.store, self.stamp.format);
            keys::SETTINGS.put(self.store, &settings);
        }

        // A new cluster has nothing from older formats, so the steps after an upgrade count as
        // done.
        let totals = self.head.totals;
        if self.is_enabled(gate::INDEXES_HISTORY)
            && totals.users + totals.bookings + totals.bookings_cancelled == 0
        {
            keys::HISTORY_PROGRESS.put(self.store, &None);
            self.record_former_teams();
            keys::SALES_PROGRESS.put(self.store, &None);
        }
    }
}
