//! Renders the emails about an account: password reset, verification, invitation and new address.

use maud::html;
use mesto_booking::Instant;
use mesto_booking::model::{Language, Purpose};
use mesto_booking::values::{DisplayName, text};
use serde::{Deserialize, Serialize};

use super::section::{Envelope, Section};
use super::{Brand, Email, i18n::Texts};
use crate::use_cases::Secret;
use crate::use_cases::meetings::public_requests::CONFIRM_WITHIN_MS;

/// The page that a password reset email links to.
pub const PASSWORD_RESET_PATH: &str = "/password-reset";
/// The page that a verification email links to.
pub const EMAIL_VERIFICATION_PATH: &str = "/email-verification";

/// The reason for an email about an account. Nodes forward it by position, so a new one goes last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum EmailKind {
    PasswordReset,
    EmailVerification,
    /// The first password of an imported member.
    Invitation,
    /// The link that confirms a new address.
    EmailChange,
    /// An invitation to register.
    Registration,
    /// The notice to an address that an account has left. It has no token.
    AddressChanged,
    /// The link that confirms a request for a room, and manages it afterwards.
    RoomRequest,
}

impl EmailKind {
    /// How long such an email is retried.
    pub(super) const fn ttl_ms(self) -> u64 {
        match self {
            Self::PasswordReset => Purpose::PasswordReset.ttl_ms(),
            Self::RoomRequest => CONFIRM_WITHIN_MS,
            Self::Invitation => Purpose::Invitation.ttl_ms(),
            _ => Purpose::EmailVerification.ttl_ms(),
        }
    }
}

/// The content of an email about an account.
#[derive(Debug, Clone)]
pub struct TokenEmail {
    pub to: text::Email,
    /// The name in the greeting. Only a name that staff have entered goes here: anybody can type a
    /// stranger's address.
    pub name: Option<DisplayName>,
    /// The room and the time of a request.
    pub about: Option<String>,
    pub language: Language,
    /// The part of the `Message-ID` before the `@`, in visible ASCII.
    pub message_id: String,
    pub at_ms: u64,
    pub purpose: EmailKind,
    pub token: Secret,
    pub brand: Brand,
}

impl TokenEmail {
    /// `public_url` is the base of the link.
    pub fn render(&self, public_url: &str) -> Email {
        self.envelope().around(vec![self.section(public_url)], &self.brand)
    }

    pub(super) fn envelope(&self) -> Envelope {
        let name = self.name.as_ref().map(DisplayName::as_str);
        Envelope {
            id: format!("{}@mesto", self.message_id),
            to: self.to.to_string(),
            language: self.language,
            greeting: self.is_invitation().then(|| Texts::of(self.language).greeting(name)),
            footer: None,
            reply_to: None,
            unsubscribe: None,
            at: Instant::from_ms(self.at_ms),
        }
    }

    fn is_invitation(&self) -> bool {
        matches!(self.purpose, EmailKind::Invitation | EmailKind::Registration)
    }

    pub(super) fn section(&self, public_url: &str) -> Section {
        let token = self.token.reveal();
        let with_token = |path| format!("{path}?token={token}");
        let (id, path) = match self.purpose {
            EmailKind::PasswordReset => ("password-reset", with_token(PASSWORD_RESET_PATH)),
            EmailKind::EmailVerification => {
                ("email-verification", with_token(EMAIL_VERIFICATION_PATH))
            }
            EmailKind::Invitation => ("invitation", with_token(PASSWORD_RESET_PATH)),
            EmailKind::EmailChange => ("email-change", with_token(EMAIL_VERIFICATION_PATH)),
            EmailKind::Registration => {
                let to: String =
                    url::form_urlencoded::byte_serialize(self.to.as_str().as_bytes()).collect();
                ("registration", format!("/register?invite={token}&email={to}"))
            }
            EmailKind::RoomRequest => ("room-request", with_token("/requests/confirm")),
            EmailKind::AddressChanged => ("address-changed", "/sign-in".to_owned()),
        };

        let about = self.about.as_ref().map_or_default(|about| format!("\n\n{about}"));
        self.link_section(id, public_url, &path, &[("about", &about)])
    }

    /// Renders the Fluent message `id` with a link to `path`. `more` has the variables of the text
    /// beside `link` and `brand`.
    pub(super) fn link_section(
        &self,
        id: &str,
        public_url: &str,
        path: &str,
        more: &[(&'static str, &str)],
    ) -> Section {
        let texts = Texts::of(self.language);
        let link = format!("{}{path}", public_url.trim_end_matches('/'));

        let brand = || ("brand", self.brand.name().into());
        let more = || more.iter().map(|(name, value)| (*name, (*value).into()));
        let text = texts.format(id, more().chain([("link", link.as_str().into()), brand()]));
        let mut subject = texts.format(&format!("{id}-subject"), more().chain([brand()]));

        // The subject leaves out the product's name, which an invited person does not know. They
        // do know the brand's.
        if self.is_invitation()
            && let Some(name) = &self.brand.branding.name
        {
            subject = format!("{name}: {subject}");
        }

        // The link is a paragraph of its own in the text, and becomes a button in the HTML.
        let html = html! {
            @for paragraph in text.trim_end().split("\n\n") {
                @if paragraph == link {
                    (self.brand.button(&link, &texts.get(&format!("{id}-action"))))
                    p style="color:#52605a;font-size:13px;word-break:break-all" { (link) }
                } @else {
                    p { (paragraph) }
                }
            }
        };

        Section { subject, text, html, matters: 1, calendars: Vec::new() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::use_cases::mail::fixtures::password_reset;
    use crate::use_cases::mail::languages;

    #[test]
    fn a_token_is_in_the_link_and_the_button_but_not_in_debug_output() {
        for texts in languages() {
            for (purpose, path) in [
                (EmailKind::PasswordReset, "password-reset?token=s3cret"),
                (EmailKind::EmailVerification, "email-verification?token=s3cret"),
                (EmailKind::EmailChange, "email-verification?token=s3cret"),
                (EmailKind::Invitation, "password-reset?token=s3cret"),
                (EmailKind::Registration, "register?invite=s3cret&email=a%2Bb%40example.com"),
            ] {
                let content = TokenEmail {
                    language: texts.tag.parse().expect("a language"),
                    name: "<b>Anna".parse().ok(),
                    purpose,
                    ..password_reset("a+b@example.com")
                };
                let email = content.render("https://mesto.example/");
                assert!(!format!("{content:?} {email:?}").contains("s3cret"));
                let link = format!("https://mesto.example/{path}");
                assert!(email.text.contains(&format!(":\n\n{link}\n\n")), "{}", email.text);
                let button = format!("href=\"{}\"", link.replace('&', "&amp;"));
                assert!(
                    email.html.contains(&button) && !email.html.contains("<b>"),
                    "{}",
                    email.html
                );
            }
        }
    }
}
