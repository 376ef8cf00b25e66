//! The plan for emails: who is told of a ledger record, and with which kind of email.

use mesto_booking::model::{Event, Language, Role};
use mesto_booking::rules::mail::notification::{Notification, invitee, notification_of_any_age};
use mesto_booking::values::{EmailId, UserId, text};
use mesto_booking::{Actor, query};

use super::link_email::LinkEmail;
use super::{BookingEmail, Email, EmailKind, TokenEmail};
use crate::shared::{Context, Failure, ReadView};
use crate::use_cases::{Secret, Service};

/// The origin that emails state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatedOrigin {
    /// The sender's address.
    pub sender: String,
    /// The base of links.
    pub public_url: String,
}

/// An email that a ledger record calls for.
#[derive(Debug, Clone)]
pub(crate) struct Delivery {
    pub(crate) id: EmailId,
    pub(crate) event: Event,
    pub(crate) to: Recipient,
    /// The account that caused it, unless that is the recipient's own.
    pub(super) from: Option<Initiator>,
    pub(crate) content: Content,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Initiator {
    pub(super) user: UserId,
    pub(super) is_verified: bool,
}

#[derive(Debug, Clone)]
pub(crate) struct Recipient {
    /// Their account, or else that of the member who named the address.
    pub(crate) user: UserId,
    pub(crate) address: text::Email,
    pub(super) has_account: bool,
    /// If not, the address may be a stranger's.
    pub(super) is_verified: bool,
}

#[derive(Debug, Clone)]
pub(crate) enum Content {
    /// It is written when it is sent, from the state at that time.
    Booking,
    /// Its token is issued when it is sent, because the ledger holds no secret.
    Invitation,
    Link(Box<LinkEmail>),
}

/// The email that an event calls for in this state.
pub(crate) fn plan(view: &ReadView<'_>, event: &Event) -> Option<Delivery> {
    let (to, content) =
        if let Some(notification) = notification_of_any_age(view.store, event, view.now) {
            (Recipient::of(view, &notification), Content::Booking)
        } else if let Some((to, email)) = LinkEmail::of(view, event) {
            (to, Content::Link(Box::new(email)))
        } else {
            let user = invitee(view.store, event)?;
            let to = Recipient {
                user: user.id,
                address: user.email?,
                has_account: true,
                is_verified: false,
            };
            (to, Content::Invitation)
        };

    let from = cause_of(event)
        .and_then(|user| query::user(view.store, user))
        .filter(|account| account.email.as_ref() != Some(&to.address))
        .map(|account| Initiator {
            user: account.id,
            is_verified: account.email_verified_at.is_some() || account.role != Role::Member,
        });

    Some(Delivery {
        from,
        id: EmailId::assigned(event.index, event.ordinal),
        event: event.clone(),
        to,
        content,
    })
}

impl Recipient {
    pub(super) fn of(view: &ReadView<'_>, notification: &Notification) -> Self {
        let account = if notification.has_account {
            query::user(view.store, notification.user)
        } else {
            None
        };
        Self {
            user: notification.user,
            address: notification.address.clone(),
            has_account: notification.has_account,
            is_verified: account.is_some_and(|account| account.email_verified_at.is_some()),
        }
    }
}

/// The language of an account's emails, or else the cluster's.
pub(crate) fn language_of(view: &ReadView<'_>, user: Option<UserId>) -> Language {
    let own = user.and_then(|user| query::preferences(view.store, user).language);
    own.unwrap_or_else(|| query::settings(view.store).language)
}

impl Delivery {
    /// Renders the email; `None` if the email is no longer needed.
    pub(crate) async fn render(
        self,
        service: &Service,
        origin: &StatedOrigin,
    ) -> Result<Option<Email>, Failure> {
        let cluster = service.cluster_name();
        if let Content::Booking = self.content {
            let read =
                service.read_local(|view| BookingEmail::of(view, &self.event, origin, &cluster));
            return Ok(read?.value.map(|email| email.render(&service.brand())));
        }

        let read = service.read_local(|view| {
            let account = query::user_by_email(view.store, &self.to.address);
            (
                language_of(view, account.map(|account| account.id)),
                query::allows_passwords(view.store),
            )
        });
        let (language, has_passwords) = read?.value;

        // The other emails share the frame of an email about an account. Only an invitation fills
        // in its name and token.
        let mut content = TokenEmail {
            to: self.to.address,
            language,
            message_id: format!("{}-{cluster}", self.id),
            at_ms: self.event.at.as_ms(),
            about: None,
            name: None,
            purpose: EmailKind::Invitation,
            token: Secret::new(String::new()),
            brand: service.brand(),
        };

        if let Content::Link(email) = &self.content {
            return Ok(Some(email.render(&content, &origin.public_url)));
        }

        let invitee = || service.read_local(|view| query::user(view.store, self.to.user));
        content.name = invitee()?.value.and_then(|user| user.display_name);
        if !has_passwords {
            return Ok(Some(content.render_sso_invitation(&origin.public_url)));
        }

        let context = Context::new("mailer");
        content.token = service.invitation_token(Actor::System, &context, self.to.user).await?;

        // A mistyped address may have been corrected just before the token was stored.
        if let Some(present) = invitee()?.value.and_then(|user| user.email) {
            content.to = present;
        }

        Ok(Some(content.render(&origin.public_url)))
    }
}

/// The account whose action made the event; `None` for the operator and the system.
pub(crate) fn cause_of(event: &Event) -> Option<UserId> {
    match event.actor {
        Actor::Member(user) => Some(user),
        Actor::Operator | Actor::System => None,
    }
}
