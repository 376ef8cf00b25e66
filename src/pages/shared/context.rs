//! The context of a page request: the visitor, their locale, and the page to return to.

use std::sync::{Arc, OnceLock};

use axum::{
    extract::FromRequestParts,
    http::{HeaderValue, request::Parts},
};
use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use maud::{Html, html};
use mesto_api::{App, problem::Problem};
use mesto_booking::model::Role;
use mesto_booking::values::TimeZoneName;
use mesto_booking::{Instant, Interval};
use mesto_service::shared::entropy::random;
use mesto_service::{Caller, Context, Failure, Viewer};

use super::{cookies, dates, links, locale::Locale};
use crate::PageError;

/// How long choices and the form secret are remembered: a year.
pub(crate) const YEAR_S: u64 = 365 * 24 * 60 * 60;

/// The visitor and the request's context. Handlers take it as an argument.
#[derive(Clone)]
pub struct PageContext {
    pub locale: Locale,
    pub visitor: SignInState,
    pub context: Context,
    pub(super) app: Arc<App>,
    /// The browser's refresh token, if it has one.
    pub(super) refresh_token: Option<Arc<str>>,
    pub(super) csrf_secret: [u8; 32],
    pub(super) secure: bool,
    pub(super) host: String,
    /// Whether the request only reads, so that its URL is safe to return to.
    pub(super) is_read: bool,
    /// The page of the submitted form. Shared with the error page, which knows nothing of forms.
    pub(super) form_page: Arc<OnceLock<String>>,
    /// The message about the action that led here.
    pub(super) flash: Option<super::flash::Flash>,
    /// The errors of a refused form, as far as they have been rendered.
    pub(super) field_errors: Arc<super::field_errors::FieldErrors>,
}

/// Whether the visitor is signed in.
#[derive(Debug, Clone)]
pub enum SignInState {
    Anonymous,
    /// Signed in.
    Member(SignedInUser),
    /// The session could not be looked up at present.
    Unknown(Failure),
}

/// A signed-in user and their display name.
#[derive(Debug, Clone)]
pub struct SignedInUser {
    pub caller: Caller,
    /// The name to show: the display name, or else the email address.
    pub name: String,
}

impl PageContext {
    /// Returns the signed-in member.
    ///
    /// # Errors
    /// Redirects an anonymous visitor to the sign-in page, and back afterwards if there is a page
    /// to return to.
    pub fn member(&self) -> Result<&SignedInUser, PageError> {
        match &self.visitor {
            SignInState::Member(member) => Ok(member),
            SignInState::Anonymous => Err(PageError::Redirect(self.sign_in())),
            SignInState::Unknown(failure) => Err(failure.clone().into()),
        }
    }

    /// The signed-in administrator. Other members get a 404.
    pub fn admin(&self) -> Result<&SignedInUser, PageError> {
        let member = self.member()?;
        if member.caller.role == Role::Admin {
            Ok(member)
        } else {
            Err(Failure::NotFound("page").into())
        }
    }

    /// The signed-in administrator or front desk user. Other members get a 404.
    pub fn staff(&self) -> Result<&SignedInUser, PageError> {
        let member = self.member()?;
        match member.caller.role {
            Role::Admin | Role::FrontDesk(_) => Ok(member),
            Role::Member => Err(Failure::NotFound("page").into()),
        }
    }

    /// The signed-in user, if there is one.
    pub fn caller(&self) -> Option<&Caller> {
        match &self.visitor {
            SignInState::Member(member) => Some(&member.caller),
            SignInState::Anonymous | SignInState::Unknown(_) => None,
        }
    }

    /// The failure to show for a space that was not found. It may be private, and the visitor a
    /// member whose session cannot be checked at present.
    pub(crate) fn unless_unknown(&self, failure: Failure) -> Failure {
        match (failure, &self.visitor) {
            (Failure::NotFound(_), SignInState::Unknown(cause)) => cause.clone(),
            (failure, _) => failure,
        }
    }

    /// Whether private spaces are hidden from the visitor.
    pub fn sees_only_public(&self) -> bool {
        self.caller().is_none_or(Caller::sees_only_public)
    }

    /// Returns the viewer for the page's reads.
    pub fn viewer(&self) -> Viewer {
        self.caller().into()
    }

    /// An interval by the clock of a place, which is named where not all places keep the same time:
    /// "Today, 16:00–20:00 (Moscow)".
    pub fn interval(&self, interval: Interval, zone: &TimeZoneName) -> String {
        let today = dates::local_date(Instant::from_ms(self.service().now_ms()), zone);
        let formatted = self.locale.interval(interval, zone, Some(today));
        // If the read fails, times stay in the space's local time.
        if self.service().has_time_zones(self.sees_only_public()).unwrap_or(false) {
            format!("{formatted} ({})", self.locale.city(zone))
        } else {
            formatted
        }
    }

    pub fn service(&self) -> &Arc<mesto_service::Service> {
        self.app.service()
    }

    pub(crate) fn app(&self) -> &App {
        &self.app
    }

    /// The scheme and host that the browser requested.
    pub fn origin(&self) -> String {
        let scheme = if self.secure { "https" } else { "http" };
        format!("{scheme}://{}", self.host)
    }

    /// The page to return to. A form's action need not be a page, so after a submission it is the
    /// page that held the form.
    pub fn back(&self) -> &str {
        match self.form_page.get() {
            Some(page) => page,
            None if self.is_read => &self.locale.here,
            None => "/",
        }
    }

    /// Returns the sign-in URL that leads back to the current page.
    pub fn sign_in(&self) -> String {
        match self.back() {
            "/" => "/sign-in".to_owned(),
            page if page.starts_with("/sign-in") => page.to_owned(),
            page => links::with_query("/sign-in", [("next", page.to_owned())]),
        }
    }

    /// Sets the page to return to, once.
    pub(crate) fn set_return_page(&self, page: &str) {
        if let Some(page) = links::own(page) {
            self.form_page.get_or_init(|| page.to_owned());
        }
    }

    /// The hidden fields of every form: the CSRF token, the idempotency key, and the page that
    /// holds it.
    pub fn hidden_fields(&self) -> Html {
        let key = random::<12>(self.service().entropy());
        html! {
            input type="hidden" name="form" value=(self.csrf_token());
            input type="hidden" name="key" value=(BASE64_URL_SAFE_NO_PAD.encode(key));
            input type="hidden" name="page" value=(self.back());
        }
    }

    /// A cookie that lasts this many seconds; 0 removes it.
    pub(crate) fn cookie(&self, name: &str, value: &str, max_age_s: u64) -> HeaderValue {
        cookies::set(name, value, max_age_s, self.secure)
    }

    pub(crate) fn sent_cookie<'a>(
        &self,
        headers: &'a axum::http::HeaderMap,
        name: &str,
    ) -> Option<&'a str> {
        cookies::get(headers, name, self.secure)
    }

    /// A cookie that remembers a choice.
    pub(crate) fn remember(&self, name: &str, value: &str) -> HeaderValue {
        cookies::set(name, value, YEAR_S, self.secure)
    }
}

impl FromRequestParts<Arc<App>> for PageContext {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &Arc<App>) -> Result<Self, Problem> {
        parts.extensions.get::<Self>().cloned().ok_or_else(|| {
            Failure::Internal("a page is served without the session middleware").into()
        })
    }
}
