//! The sheet's offer to verify the visitor's address, where an email or the booking depends on it.
//!
//! Its button sends the whole sheet, which comes back with all that was typed.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_service::Consistency;

use super::{Feedback, Sheet, view::Shown};
use crate::{
    PageResult,
    shared::{calls::with_retries, errors, layout::icon},
};

/// The button that asks for the verification email.
pub(super) const VERIFY: &str = "verify";

/// The visitor's address, which is not verified yet.
pub(super) struct Unverified {
    email: String,
    /// Whether a link that still works has been sent.
    has_link: bool,
}

impl Sheet<'_> {
    /// `None` if the visitor's address is verified, or no email could verify it.
    pub(super) async fn unverified(&self) -> Option<Unverified> {
        let service = self.ctx.service();
        let caller = self.ctx.caller()?;
        let me = service.me(caller, Consistency::LOCAL).await.ok()?.value;
        if me.email_verified_at.is_some() || !service.sends_email() {
            return None;
        }

        let (email, has_link) = service.verification_of(caller)?;
        Some(Unverified { email: email.to_string(), has_link })
    }

    /// Sends the verification email, and shows the sheet again.
    pub(super) async fn send_verification(self) -> PageResult {
        let caller = self.ctx.member()?.caller;
        let service = self.ctx.service();
        let sent = with_retries(|| service.request_email_verification(&caller, &self.write)).await;

        let verification = Some(sent.map(|_| ()).map_err(Problem::from));
        self.show(Feedback { verification, ..Feedback::default() }).await
    }

    /// A note with the reason `why`, and the button if the visitor can verify their address.
    pub(super) fn verification_note(&self, shown: &Shown, why: &str) -> Html {
        html! {
            div.sheet-note {
                (icon("no-mail"))
                div { p { (self.ctx.locale.t(why)) } (self.verification_offer(shown)) }
            }
        }
    }

    /// The button, and what came of pressing it.
    pub(super) fn verification_offer(&self, shown: &Shown) -> Html {
        let Some(Unverified { email, has_link }) = &shown.unverified else {
            return html! {};
        };
        let locale = &self.ctx.locale;
        let outcome = &shown.feedback.verification;

        let text = match outcome {
            Some(Err(problem)) => Some(errors::explanation(locale, problem)),
            _ if *has_link => {
                Some(self.ctx.email_text("sheet-verify-sent", &[("email", email.clone().into())]))
            }
            _ => None,
        };
        let label = if *has_link { "letter-again" } else { "email-verify-ask" };

        html! {
            div.sheet-verify {
                // `sheet.js` moves the focus to an alert, so only the answer to a press is one.
                @if let Some(text) = text {
                    p.user-text role=[outcome.is_some().then_some("alert")] { strong { (text) } }
                }
                button.small name=(VERIFY) value="yes" formnovalidate { (locale.t(label)) }
            }
        }
    }
}
