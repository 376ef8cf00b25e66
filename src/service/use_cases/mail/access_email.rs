//! The emails about a newcomer, an admission or its end, and an API token that expires soon.

use mesto_booking::model::{AccountEvent, AdmittedBy, StandingState, User};
use mesto_booking::query;
use mesto_booking::values::{LocalDate, UserId};

use super::quoting::{Quoted, UserText};
use super::{TokenEmail, i18n::Texts, section::Section};
use crate::shared::ReadView;

#[derive(Debug, Clone)]
pub(crate) enum AccessEmail {
    /// For an administrator. Anybody can register, so it quotes only the address.
    Newcomer {
        user: UserId,
        address: String,
        state: StandingState,
    },
    Admitted,
    TakenBack,
    TokenExpiring {
        name: Option<Quoted>,
        last_four: String,
        on: LocalDate,
    },
}

impl AccessEmail {
    /// The email that an event calls for while it is still true, and its recipient.
    pub(super) fn of(view: &ReadView<'_>, event: &AccountEvent) -> Option<(User, Self)> {
        let user = query::user(view.store, event.user()?).filter(User::is_active)?;
        match *event {
            AccountEvent::NewcomerEmailDue { admin, .. } => {
                let admin = query::user(view.store, admin).filter(User::is_admin)?;
                let state = user.standing_state()?;
                let address = user.email?.to_string();
                Some((admin, Self::Newcomer { user: user.id, address, state }))
            }
            // Any other act that admits has an email of its own, or is the person's.
            AccountEvent::AdmissionChanged { by: Some(AdmittedBy::Staff), .. } => {
                let has_waited = user.standing.as_ref()?.at >= user.announced_at();
                (has_waited && user.is_admitted()).then_some((user, Self::Admitted))
            }
            AccountEvent::AdmissionChanged { by: None, .. } => {
                (!user.is_admitted()).then_some((user, Self::TakenBack))
            }
            AccountEvent::TokenExpiring { token, .. } => {
                let token = query::api_token(view.store, token)?;
                let email = Self::TokenExpiring {
                    name: UserText::new(token.name, true).quote(user.is_admitted()),
                    last_four: token.last_four.as_str().to_owned(),
                    on: LocalDate::from_days(token.expires_at.day().number())?,
                };
                Some((user, email))
            }
            _ => None,
        }
    }

    pub(super) fn section(&self, frame: &TokenEmail, public_url: &str) -> Section {
        match self {
            Self::Newcomer { user, address, state } => {
                let id = match state {
                    StandingState::Admitted(AdmittedBy::JoinLink) => "newcomer-joined",
                    StandingState::Admitted(_) => "newcomer-admitted",
                    StandingState::Waiting | StandingState::TakenBack => "newcomer-waits",
                };
                let path = format!("/admin/users/{user}");
                frame.link_section(id, public_url, &path, &[("address", address)])
            }
            Self::Admitted => frame.link_section("admitted", public_url, "/bookings", &[]),
            Self::TakenBack => frame.link_section("taken-back", public_url, "/bookings", &[]),
            Self::TokenExpiring { name, last_four, on } => {
                let token = format!("{} …{last_four}", name.as_ref().map_or("", Quoted::as_str));
                let date = Texts::of(frame.language).date(*on);
                let with = [("token", token.trim()), ("date", &date)];
                frame.link_section("token-expiring", public_url, "/profile/security", &with)
            }
        }
    }
}
