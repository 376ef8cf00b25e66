//! The email about a change to an account's security, and the credentials that ended with it.

use std::collections::BTreeSet;

use mesto_booking::model::{AccountEvent, Event, EventKind, SecurityEvent, Told};
use mesto_booking::query;
use mesto_booking::values::UserId;

use super::{TokenEmail, i18n::Texts, section::Section};
use crate::shared::ReadView;

#[derive(Debug, Clone)]
pub(crate) struct SecurityEmail {
    event: SecurityEvent,
    /// The ids of the messages that name the credentials that have ended.
    ended: BTreeSet<&'static str>,
}

impl SecurityEmail {
    /// The email that a record calls for, and the member who gets it.
    pub(super) fn of(view: &ReadView<'_>, record: &Event) -> Option<(UserId, Self)> {
        use SecurityEvent::{AddressChanged, PasswordRemoved, PasswordReset, Suspended};

        let (event, user) =
            SecurityEvent::of(record).filter(|(event, _)| event.effects().told == Told::Member)?;

        // The member's later records in the same log entry are the credentials that ended with
        // this change.
        let mut ended = BTreeSet::new();
        for other in query::events_of_entry(view.store, record.index) {
            if other.kind.account() != Some(user) {
                continue;
            }
            let cause = SecurityEvent::of(&other).map(|(event, _)| event);
            if other.ordinal < record.ordinal
                && matches!(cause, Some(PasswordReset | PasswordRemoved | AddressChanged))
            {
                // This record follows from an earlier one, whose email covers it.
                return None;
            }

            ended.extend(match other.kind {
                _ if other.ordinal <= record.ordinal => None,
                EventKind::FeedClosed { .. } => Some("security-ended-feed"),
                EventKind::Identity(AccountEvent::TokenRevoked { .. }) => {
                    Some("security-ended-tokens")
                }
                EventKind::Identity(AccountEvent::SecondFactorOff { .. }) => {
                    Some("security-ended-factor")
                }
                EventKind::Identity(AccountEvent::Unlinked { .. }) => {
                    Some("security-ended-providers")
                }
                _ => None,
            });
        }

        // Setting a first password is no news if it ended nothing, and neither is a suspension
        // that has been lifted.
        let is_first_password = || {
            query::credential(view.store, user).is_some_and(|credential| credential.version == 1)
        };
        let is_needless = match event {
            PasswordReset => ended.is_empty() && is_first_password(),
            Suspended => query::user(view.store, user)?.is_active(),
            _ => false,
        };
        (!is_needless).then_some((user, Self { event, ended }))
    }

    /// `frame` has the recipient, the id and the brand.
    pub(super) fn section(&self, frame: &TokenEmail, public_url: &str) -> Section {
        let what = match self.event {
            SecurityEvent::Suspended => {
                return frame.link_section("suspended", public_url, "/", &[]);
            }
            SecurityEvent::PasswordChanged | SecurityEvent::PasswordReset => {
                "security-password-changed"
            }
            SecurityEvent::PasswordSetByStaff => "security-password-set",
            SecurityEvent::PasswordRemoved => "security-password-removed",
            SecurityEvent::SecondFactorOn => "security-factor-on",
            SecurityEvent::SecondFactorOff => "security-factor-off",
            SecurityEvent::SecondFactorRemovedByStaff => "security-factor-removed",
            SecurityEvent::AddressChanged
            | SecurityEvent::RoleChanged
            | SecurityEvent::Readmitted => "security-changed",
        };

        let texts = Texts::of(frame.language);
        let ended: String = self.ended.iter().map(|id| format!(" {}", texts.get(id))).collect();
        frame.link_section(
            "security",
            public_url,
            "/profile",
            &[("what", &texts.get(what)), ("ended", &ended)],
        )
    }
}
