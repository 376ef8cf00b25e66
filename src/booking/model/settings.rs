//! Cluster settings, which admins change at run time.
//!
//! They are part of the replicated state, since they decide who may register and who may book.

use crate::model::{Invalid, LegalLinks};
pub use crate::values::language::Language;
use crate::values::{
    Added, AddedFlag, Change, Email, MailDomain, MembershipPlanId, Month, WebAddress,
};
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;

/// The most domains that registering may be restricted to.
pub const MAX_DOMAINS: usize = 20;
/// The most websites that may read from a browser.
pub const MAX_ORIGINS: usize = 20;
/// After how many days a guest's data is erased, unless set.
pub const DEFAULT_GUEST_RETENTION_DAYS: u16 = 30;
/// The allowed range of the guest retention period.
pub const GUEST_RETENTION_DAYS: RangeInclusive<u16> = 1..=365;
/// After how many days past bookings can be made anonymous. Monthly limits count a user's bookings,
/// so it is more than a month.
pub const ANONYMIZE_AFTER_DAYS: RangeInclusive<u16> = 32..=3_650;
pub const INVOICE_NAMES_DAYS: RangeInclusive<u16> = 0..=3_650;
/// The value of a new cluster.
pub const USUAL_INVOICE_NAMES_DAYS: u16 = 60;
/// How long an invoice keeps its names, unless the owner has chosen a time. Bookkeeping laws ask for
/// up to ten years.
const USUAL_RECIPIENT_DAYS: u16 = 3_653;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Settings {
    pub registration: Registration,
    /// Whether a user must have shown that the email address is theirs before they book for
    /// themselves.
    pub verify_email: bool,
    /// The language of emails to users who have chosen none.
    pub language: Language,
    /// Counts changes, from 0: nothing has been set yet.
    pub version: u32,
    /// Whether a common password is refused when one is chosen. It is off if unset; see
    /// [`crate::query::settings_in_force`].
    pub refuse_common_passwords: Added<7, bool>,
    /// How many days after a booking its guest's data is erased; [`DEFAULT_GUEST_RETENTION_DAYS`]
    /// if unset.
    pub guest_retention_days: Added<7, u16>,
    /// How many days after its end a booking is made anonymous; never if unset.
    pub anonymize_after_days: Added<7, u16>,
    /// Set if the front desk may search all members and open their pages.
    pub front_desk_sees_members: AddedFlag<8>,
    /// The plan of every user who has none.
    pub default_plan: Added<8, MembershipPlanId>,
    /// Set if the default plan was changed ahead: the last month of the one before it.
    pub former_default_plan: Added<9, (Month, Option<MembershipPlanId>)>,
    /// How many days after a month's end its lines keep the names of erased payers. Unset after an
    /// upgrade, which counts as 0.
    pub invoice_names_days: Added<9, u16>,
    /// Unset if there is no link.
    pub legal_links: Added<10, LegalLinks>,
    /// The origins of the websites that may read public spaces, as browsers send them. Unset if
    /// there is none.
    pub allowed_origins: Added<12, Vec<WebAddress>>,
    /// Set once an administrator has chosen open registration.
    pub has_chosen_open: AddedFlag<13>,
    /// Set if only administrators may waive a booking or agree its amount.
    pub reserves_amounts: AddedFlag<13>,
}

/// A change of how long personal data is kept. A `None` or `Keep` leaves its setting unchanged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetentionChange {
    pub guest_retention_days: Option<u16>,
    /// `Clear` turns it off.
    pub anonymize_after_days: Change<u16>,
    pub invoice_names_days: Added<9, u16>,
}

/// The registration policy. An invitation admits its holder under every policy, and administrators
/// and the operator may always create accounts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Registration {
    /// Everybody.
    Open,
    /// Only invited people may register.
    Invitation,
    /// People with an email address in one of these domains may register. The list is sorted and
    /// has no duplicates.
    Domains(Vec<MailDomain>),
}

impl Default for Settings {
    fn default() -> Self {
        Settings {
            registration: Registration::Open,
            verify_email: false,
            language: Language::English,
            version: 0,
            refuse_common_passwords: Added(None),
            guest_retention_days: Added(None),
            anonymize_after_days: Added(None),
            front_desk_sees_members: Added(None),
            default_plan: Added(None),
            former_default_plan: Added(None),
            invoice_names_days: Added(None),
            legal_links: Added(None),
            allowed_origins: Added(None),
            has_chosen_open: Added(None),
            reserves_amounts: Added(None),
        }
    }
}

impl RetentionChange {
    pub fn validate(&self) -> Result<(), Invalid> {
        let is_outside = |days: Option<u16>, range: RangeInclusive<u16>| {
            days.is_some_and(|days| !range.contains(&days))
        };

        if is_outside(self.guest_retention_days, GUEST_RETENTION_DAYS) {
            return Err(Invalid::GuestRetention);
        }
        if is_outside(self.anonymize_after_days.value(), ANONYMIZE_AFTER_DAYS) {
            return Err(Invalid::AnonymizeAfter);
        }
        if is_outside(self.invoice_names_days.get(), INVOICE_NAMES_DAYS) {
            return Err(Invalid::InvoiceNames);
        }
        Ok(())
    }
}

impl Settings {
    /// How many days after its month's end an invoice keeps the names of erased people.
    pub fn recipient_days(&self) -> u16 {
        let chosen = self.invoice_names_days.filter(|days| *days != USUAL_INVOICE_NAMES_DAYS);
        chosen.unwrap_or(USUAL_RECIPIENT_DAYS)
    }

    /// The default plan in the current month or a later one.
    pub fn default_plan_in(&self, month: Month) -> Option<MembershipPlanId> {
        match self.former_default_plan.get() {
            Some((last, former)) if month <= last => former,
            _ => self.default_plan.get(),
        }
    }

    pub fn guest_retention_days(&self) -> u16 {
        self.guest_retention_days.unwrap_or(DEFAULT_GUEST_RETENTION_DAYS)
    }

    /// Whether somebody has decided who may register. Open registration is also the default.
    pub fn is_registration_chosen(&self) -> bool {
        self.has_chosen_open.is_some() || self.registration != Registration::Open
    }

    pub fn refuses_common_passwords(&self) -> bool {
        self.refuse_common_passwords.get() == Some(true)
    }
}

impl Registration {
    /// Returns `Ok` if this address may register without an invitation, or else the reason why not.
    pub(crate) fn admits(&self, email: &Email) -> Result<(), Closed> {
        match self {
            Registration::Open => Ok(()),
            Registration::Invitation => Err(Closed::Invitation),
            Registration::Domains(domains) => {
                let is_listed = domains.iter().any(|domain| email.is_of(domain));
                is_listed.ok_or(Closed::Domain)
            }
        }
    }

    /// Sorts the domains and removes duplicates. Fails unless 1 to [`MAX_DOMAINS`] remain.
    pub(crate) fn normalized(self) -> Result<Registration, Invalid> {
        let Registration::Domains(mut domains) = self else {
            return Ok(self);
        };

        domains.sort_unstable();
        domains.dedup();
        if (1..=MAX_DOMAINS).contains(&domains.len()) {
            Ok(Registration::Domains(domains))
        } else {
            Err(Invalid::Domains)
        }
    }
}

/// The reason why an address may not register without an invitation.
pub(crate) enum Closed {
    /// Everybody needs an invitation.
    Invitation,
    /// The address is of another domain.
    Domain,
}
