//! Cluster-wide settings: registration policy, email verification and language.

use mesto_booking::{
    Outcome,
    accounts::access::AccessCommand,
    query,
    settings::{Language, Registration, Settings},
};

use crate::{Admin, Consistency, Failure, Indexed, Service, Write, failure::unexpected};

/// A change of settings. What is left out stays.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettingsChange {
    /// Who may register.
    pub registration: Option<Registration>,
    /// Whether an address must be verified before its user books.
    pub verify_email: Option<bool>,
    /// The language of emails.
    pub language: Option<Language>,
    /// Only if the settings still have this version.
    pub expected_version: Option<u32>,
}

impl Service {
    /// What is set, for administrators.
    pub async fn settings(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Settings>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| query::settings(view.store))
            .await
    }

    /// Changes what is set.
    ///
    /// # Errors
    /// Fails if it has another version by now or is out of bounds.
    pub async fn change_settings(
        &self,
        admin: &Admin,
        write: &Write,
        change: SettingsChange,
    ) -> Result<Indexed<Settings>, Failure> {
        let command = AccessCommand::ChangeSettings {
            registration: change.registration,
            verify_email: change.verify_email,
            language: change.language,
            expected_version: change.expected_version,
        };
        let proposed = self.propose(admin.actor(), write, command.into()).await?;
        let Outcome::Settings(value) = proposed.outcome else {
            return Err(unexpected());
        };
        Ok(Indexed {
            value,
            index: proposed.index,
        })
    }
}
