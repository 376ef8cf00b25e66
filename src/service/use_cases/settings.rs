//! Cluster-wide settings.
//!
//! These are the registration policy, email verification, language, common passwords, retention and
//! legal links.

use mesto_booking::model::{
    AccessCommand, DEFAULT_GUEST_RETENTION_DAYS, Language, LegalLinksChange, Registration,
    RetentionChange, Role, Settings,
};
use mesto_booking::query;
use mesto_booking::values::gate::Gate;
use mesto_booking::values::{Added, AddedChange, Change, WebAddress, gate};

use crate::shared::{Admin, Caller, Consistency, Failure, Indexed, ReadView, Write, boxed};
use crate::use_cases::write::outcome;
use crate::use_cases::{Password, Service};

/// A change of settings. Omitted fields keep their values.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SettingsChange {
    /// The registration policy.
    pub registration: Option<Registration>,
    /// Whether an address must be verified before its user books.
    pub verify_email: Option<bool>,
    /// The language of emails.
    pub language: Option<Language>,
    /// Whether common passwords are refused.
    pub refuse_common_passwords: Option<bool>,
    /// Whether the front desk may search all members.
    pub front_desk_sees_members: Option<bool>,
    /// Whether the front desk may waive a booking and agree its amount.
    pub front_desk_changes_amounts: Option<bool>,
    /// The plan of every user who has none, by id or name; or no such plan.
    pub default_plan: Change<String>,
    /// How long personal data is kept.
    pub retention: RetentionChange,
    /// The links to the owner's privacy notice, imprint and house rules.
    pub legal_links: LegalLinksChange,
    /// The websites that may read public spaces from now on.
    pub allowed_origins: Option<Vec<WebAddress>>,
    /// Only if the settings still have this version.
    pub expected_version: Option<u32>,
}

impl Service {
    /// Returns the settings, for administrators.
    #[boxed]
    pub async fn settings(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Settings>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| self.settings_in(view)).await
    }

    /// For how many days after a month's end its lines keep the name of a deleted account.
    pub fn invoice_names_days(&self) -> u16 {
        let read = self.read_local(|view| self.settings_in(view).invoice_names_days.get());
        read.ok().and_then(|indexed| indexed.value).unwrap_or(0)
    }

    /// For how many days after its month's end an invoice keeps the name of a deleted account.
    pub fn recipient_days(&self) -> u16 {
        self.read_local(|view| self.settings_in(view).recipient_days()).map_or(0, |read| read.value)
    }

    /// Whether only invited people can register, as this node knows.
    pub fn is_by_invitation(&self) -> bool {
        let read =
            self.read_local(|view| self.settings_in(view).registration == Registration::Invitation);
        read.is_ok_and(|indexed| indexed.value)
    }

    /// Whether this node's state lets the caller waive a booking or agree its amount. It decides
    /// which links a page shows, and nothing else.
    pub fn offers_amounts_to(&self, caller: &Caller) -> bool {
        let read = self.read_local(|view| query::settings(view.store).reserves_amounts.is_none());
        caller.role == Role::Admin || read.is_ok_and(|read| read.value)
    }

    /// Whether the owner has named the website with this origin, as this node knows.
    pub fn allows_origin(&self, origin: &str) -> bool {
        let read = self.read_local(|view| query::allows_origin(view.store, origin));
        read.is_ok_and(|indexed| indexed.value)
    }

    fn settings_in(&self, view: &ReadView<'_>) -> Settings {
        query::settings_in_force(view.store, self.replica.format())
    }

    /// Refuses a newly chosen password that is common, if the settings say so. `pointer` names its
    /// field.
    pub(crate) async fn check_new_password(
        &self,
        pointer: &str,
        password: &Password,
    ) -> Result<(), Failure> {
        if !password.is_common() {
            return Ok(());
        }

        let read = |view: &ReadView<'_>| self.settings_in(view);
        let settings = self.read(None, Consistency::Linearizable, read).await?.value;
        if settings.refuses_common_passwords() {
            let why = "this password is too common; a few unrelated words make a strong one";
            return Err(Failure::field(pointer, "too_common", why));
        }
        Ok(())
    }

    /// Changes the settings.
    ///
    /// # Errors
    /// Fails if it has another version by now or is out of bounds.
    #[boxed]
    pub async fn change_settings(
        &self,
        admin: &Admin,
        write: &Write,
        change: SettingsChange,
    ) -> Result<Indexed<Settings>, Failure> {
        let refuse_common_passwords = self
            .switch_to_send(gate::REFUSES_COMMON_PASSWORDS, change.refuse_common_passwords)
            .await?;
        let front_desk_sees_members = self
            .switch_to_send(gate::HAS_FRONT_DESK_SEARCH, change.front_desk_sees_members)
            .await?;
        let reserves_amounts = change.front_desk_changes_amounts.map(|may| !may);
        let reserves_amounts =
            self.switch_to_send(gate::LIMITS_FRONT_DESK_AMOUNTS, reserves_amounts).await?;
        let retention = self.retention_to_send(change.retention).await?;
        let legal_links = self.legal_links_to_send(change.legal_links).await?;

        // An empty list of websites is like a switch that is off.
        let names_origins = change.allowed_origins.as_ref().map(|origins| !origins.is_empty());
        let switch = self.switch_to_send(gate::HAS_ALLOWED_ORIGINS, names_origins).await?;
        let allowed_origins = switch.and(change.allowed_origins);

        let default_plan = match &change.default_plan {
            Change::Set(name) => {
                Change::Set(self.plan_for_user(admin, "/default_plan", name).await?)
            }
            // Removing the default plan is like switching a setting off.
            Change::Clear => {
                let switch = self.switch_to_send(gate::HAS_ALLOWANCES, Some(false)).await?;
                if switch.is_some() { Change::Clear } else { Change::Keep }
            }
            Change::Keep => Change::Keep,
        };

        let command = AccessCommand::ChangeSettings {
            refuse_common_passwords: Added(refuse_common_passwords),
            retention: Added(retention),
            default_plan: AddedChange(default_plan),
            front_desk_sees_members: Added(front_desk_sees_members),
            front_desk_changes_amounts: Added(reserves_amounts.map(|reserves| !reserves)),
            legal_links: Added(legal_links),
            allowed_origins: Added(allowed_origins),
            registration: change.registration,
            verify_email: change.verify_email,
            language: change.language,
            expected_version: change.expected_version,
        };
        let proposed = self.propose(admin.actor(), write, command.into()).await?;
        outcome!(proposed, Settings)
    }

    /// Returns the change of a switch to put into the command. A switch is off before its format,
    /// so switching it off is left out then: a form that shows every setting can still be saved.
    async fn switch_to_send(
        &self,
        gate: Gate,
        wanted: Option<bool>,
    ) -> Result<Option<bool>, Failure> {
        if wanted != Some(false) {
            return Ok(wanted);
        }

        match self.require_format(gate.format()).await {
            Err(Failure::UpgradePending(_)) => Ok(None),
            active => active.map(|()| wanted),
        }
    }

    /// As [`Self::switch_to_send`], for the legal links: removing them is like switching them off.
    async fn legal_links_to_send(
        &self,
        wanted: LegalLinksChange,
    ) -> Result<Option<LegalLinksChange>, Failure> {
        if wanted.is_empty() {
            return Ok(None);
        }

        let sets_a_link = wanted.values().any(Option::is_some);
        let switch = self.switch_to_send(gate::HAS_LEGAL_LINKS, Some(sets_a_link)).await?;
        Ok(switch.map(|_| wanted))
    }

    /// As [`Self::switch_to_send`], for retention: its defaults are left out before its format.
    async fn retention_to_send(
        &self,
        mut wanted: RetentionChange,
    ) -> Result<Option<RetentionChange>, Failure> {
        // An older format keeps no names, which is what 0 asks for.
        if wanted.invoice_names_days.get() == Some(0) && !self.is_enabled(gate::HAS_STATEMENTS) {
            wanted.invoice_names_days = Added(None);
        }
        if wanted == RetentionChange::default() {
            return Ok(None);
        }

        let is_default = wanted.invoice_names_days.is_none()
            && !wanted.anonymize_after_days.is_set()
            && wanted.guest_retention_days.is_none_or(|days| days == DEFAULT_GUEST_RETENTION_DAYS);
        match self.require_format(gate::HAS_RETENTION.format()).await {
            Err(Failure::UpgradePending(_)) if is_default => Ok(None),
            active => active.map(|()| Some(wanted)),
        }
    }
}
