//! Users' text in emails.
//!
//! Anybody can register, and type anybody's address, so an email must not advertise for a stranger.

use mesto_booking::model::{Booking, Role, User};
use mesto_booking::query;
use mesto_booking::values::UserId;

use crate::shared::ReadView;

/// Text that a user has typed. An email takes it only as [`Quoted`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum UserText {
    /// By staff, or by a member who has verified their address.
    Proven(String),
    Unproven(String),
}

/// Text that one recipient may be sent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Quoted(String);

pub(crate) fn is_proven(author: &User) -> bool {
    author.email_verified_at.is_some() || author.role != Role::Member
}

impl UserText {
    pub(super) fn new(text: impl Into<String>, is_proven: bool) -> Self {
        if is_proven { Self::Proven(text.into()) } else { Self::Unproven(text.into()) }
    }

    /// A link, an address or a phone number goes only from a proven author, and to a verified
    /// address or from a trusted host.
    pub(super) fn quote(self, to_verified: bool) -> Option<Quoted> {
        match self {
            Self::Proven(text) if to_verified => Some(Quoted(text)),
            Self::Proven(text) | Self::Unproven(text) => {
                (!has_contact(&text)).then_some(Quoted(text))
            }
        }
    }
}

impl Quoted {
    /// Text that nobody can choose freely in order to have it sent: by staff, or the address of an
    /// account.
    pub(super) fn trusted(text: impl Into<String>) -> Self {
        Self(text.into())
    }

    pub(super) fn as_str(&self) -> &str {
        &self.0
    }
}

/// An organiser's name, or else their address. A recipient who may be a stranger learns only a
/// verified address.
pub(super) fn name_of(organiser: User, is_colleague: bool, takes_any_text: bool) -> Option<Quoted> {
    let is_proven = is_proven(&organiser);
    let is_known = is_colleague || takes_any_text;
    let address = organiser.email?;

    if is_known
        && let Some(name) = organiser.display_name
        && let Some(quoted) = UserText::new(name, is_proven).quote(takes_any_text)
    {
        return Some(quoted);
    }
    (is_known || is_proven).then(|| Quoted::trusted(address))
}

/// The host of a meeting, as an attendee is told.
pub(crate) fn host_name(
    view: &ReadView<'_>,
    booking: &Booking,
    to_verified: bool,
) -> Option<String> {
    let takes_any_text = query::may_send_own_text(view.store, booking.user, to_verified);
    name_of(query::user(view.store, booking.user)?, false, takes_any_text).map(|name| name.0)
}

/// Whether an attendee's email has this title or description: they may see it, and it may be
/// quoted.
pub(crate) fn reaches_attendee(
    view: &ReadView<'_>,
    host: UserId,
    text: &str,
    is_proven: bool,
    to_verified: bool,
) -> bool {
    let takes_any_text = query::may_send_own_text(view.store, host, to_verified);
    takes_any_text && UserText::new(text, is_proven).quote(takes_any_text).is_some()
}

/// Whether a text may hold a domain name, an email address or a phone number.
fn has_contact(text: &str) -> bool {
    let mut after_dots = text.split(['.', '。', '．']).skip(1);
    after_dots.any(|rest| rest.starts_with(char::is_alphabetic))
        || text.contains('@')
        || text.chars().filter(|c| c.is_numeric()).count() >= 9
}
