//! The session of a browser: two cookies, and what surrounds each page.
//!
//! Access and refresh token live in cookies that no script can read. When the access token has expired, the node
//! exchanges the refresh token by itself and the answer carries the new pair. A browser sends several requests at once,
//! all with the old token; the exchange is made under a key that only this browser can name, so all of them get the same
//! new pair, and none of them looks like a thief who uses a token twice.
//!
//! Where the exchange cannot be decided at present, nobody is signed out: the visitor is unknown until it can.

use std::sync::{Arc, OnceLock};

use axum::{
    body::Body,
    extract::{FromRequestParts, Request, State},
    http::{HeaderMap, HeaderValue, Response, header, request::Parts},
    middleware::Next,
};
use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use maud::{Markup, html};
use mesto_api::{
    App,
    extract::context_of,
    middleware::{Principal, is_read},
    problem::Problem,
};
use mesto_booking::{Instant, Interval, Refusal, accounts::account::Role, text::TimeZoneName};
use mesto_service::{
    By, Caller, Consistency, Context, Failure, IdempotencyKey, accounts::sessions::SignedIn,
    entropy::random,
};
use subtle::ConstantTimeEq;

use super::{
    cookies, dates, layout, links,
    locale::{Locale, is_for_programs},
};
use crate::{Stop, write};

const ACCESS_COOKIE: &str = "mesto_access";
const REFRESH_COOKIE: &str = "mesto_refresh";
/// Holds the secret that the tokens of this browser's forms are made from.
const FORM_COOKIE: &str = "mesto_form";
/// Whose forms those are that are sent before anybody has signed in.
const NOBODY: &str = "nobody";
/// The length of a form's token, and of the mask that makes it look different in every page.
const TOKEN_BYTES: usize = 18;
/// How long choices and the form secret are remembered: a year.
pub(crate) const YEAR_S: u64 = 365 * 24 * 60 * 60;

/// Who looks at a page, and what belongs to the request. Handlers take it as an argument.
#[derive(Clone)]
pub struct PageContext {
    /// In which language, with which clock, in which colours.
    pub locale: Locale,
    /// Whether signed in.
    pub visitor: Visitor,
    /// What belongs to the request, whatever it asks.
    pub context: Context,
    app: Arc<App>,
    /// What this browser continues its session with, if it has one.
    refresh_token: Option<Arc<str>>,
    form_secret: [u8; 32],
    secure: bool,
    host: String,
    /// Whether the request only reads, so that its address is one to come back to.
    is_read: bool,
    /// Where the form stood that was sent. What is around the answer learns of it too, which knows nothing of forms.
    form_page: Arc<OnceLock<String>>,
}

/// Whether whoever looks is signed in.
#[derive(Debug, Clone)]
pub enum Visitor {
    /// Not signed in.
    Stranger,
    /// Signed in.
    Member(Member),
    /// The session could not be looked up at present.
    Unknown(Failure),
}

/// A signed-in user, with what the pages call them.
#[derive(Debug, Clone)]
pub struct Member {
    /// Who, in which session, with which role.
    pub caller: Caller,
    /// What to call them: the display name, or the e-mail.
    pub name: String,
}

impl PageContext {
    /// Who is signed in.
    ///
    /// # Errors
    /// Sends whoever is not to the sign-in page, and back afterwards if there is a page to come back to.
    pub fn member(&self) -> Result<&Member, Stop> {
        match &self.visitor {
            Visitor::Member(member) => Ok(member),
            Visitor::Stranger => Err(Stop::Go(self.sign_in())),
            Visitor::Unknown(failure) => Err(failure.clone().into()),
        }
    }

    /// Who is signed in as an administrator. Whoever is not learns that there is nothing here.
    ///
    /// # Errors
    /// Where nobody is, or not as one.
    pub fn admin(&self) -> Result<&Member, Stop> {
        let member = self.member()?;
        if member.caller.role == Role::Admin {
            Ok(member)
        } else {
            Err(Failure::NotFound("page").into())
        }
    }

    /// Who is signed in as an administrator, or for the front desk of a space. Whoever is not learns that there is nothing
    /// here.
    ///
    /// # Errors
    /// Where nobody is, or not as one of them.
    pub fn staff(&self) -> Result<&Member, Stop> {
        let member = self.member()?;
        match member.caller.role {
            Role::Admin | Role::FrontDesk(_) => Ok(member),
            Role::Member => Err(Failure::NotFound("page").into()),
        }
    }

    /// The signed-in user, if there is one.
    #[must_use]
    pub fn caller(&self) -> Option<&Caller> {
        match &self.visitor {
            Visitor::Member(member) => Some(&member.caller),
            Visitor::Stranger | Visitor::Unknown(_) => None,
        }
    }

    /// From when to when by the clock of a place, which is named where not all places keep the same time: "16:00–20:00 (Moscow)".
    #[must_use]
    pub fn span(&self, interval: Interval, zone: &TimeZoneName) -> String {
        let said = self.locale.span(interval, zone);
        // Where it cannot be told, times are those of the place as ever.
        if self.service().has_time_zones().unwrap_or(false) {
            format!("{said} ({})", self.locale.city(zone))
        } else {
            said
        }
    }

    /// The service layer.
    #[must_use]
    pub fn service(&self) -> &Arc<mesto_service::Service> {
        self.app.service()
    }

    /// Where this browser found us: scheme and host, as it named them.
    #[must_use]
    pub fn origin(&self) -> String {
        let scheme = if self.secure { "https" } else { "http" };
        format!("{scheme}://{}", self.host)
    }

    /// The page to come back to from what is shown: where forms go there need not be one, so theirs is where the form stood.
    #[must_use]
    pub fn back(&self) -> &str {
        match self.form_page.get() {
            Some(page) => page,
            None if self.is_read => &self.locale.here,
            None => "/",
        }
    }

    /// Where to sign in so that one comes back to what is shown.
    #[must_use]
    pub fn sign_in(&self) -> String {
        match self.back() {
            "/" => "/sign-in".to_owned(),
            page if page.starts_with("/sign-in") => page.to_owned(),
            page => links::with_query("/sign-in", [("next", page.to_owned())]),
        }
    }

    /// Remembers where the form stood that was sent, or what to come back to instead of what is shown.
    pub(crate) fn came_from(&self, page: &str) {
        if let Some(page) = links::own(page) {
            self.form_page.get_or_init(|| page.to_owned());
        }
    }

    /// The hidden fields of every form: what proves that it is one of ours, the key under which it counts once, and where it
    /// stands.
    #[must_use]
    pub fn hidden(&self) -> Markup {
        let key = random::<12>(self.service().entropy());
        html! {
            input type="hidden" name="form" value=(self.form_token());
            input type="hidden" name="key" value=(BASE64_URL_SAFE_NO_PAD.encode(key));
            input type="hidden" name="page" value=(self.back());
        }
    }

    /// The token of this page's forms, under a mask of its own, which goes before it.
    pub(crate) fn form_token(&self) -> String {
        let mask = random::<TOKEN_BYTES>(self.service().entropy());
        let masked = masked(self.token_of(&self.owner_of_forms()), mask);
        BASE64_URL_SAFE_NO_PAD.encode([mask, masked].concat())
    }

    fn token_of(&self, session: &str) -> [u8; TOKEN_BYTES] {
        let hash = blake3::keyed_hash(&self.form_secret, format!("form {session}").as_bytes());
        std::array::from_fn(|at| hash.as_bytes()[at])
    }

    fn is_token_of(&self, session: &str, sent: &str) -> bool {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(sent).unwrap_or_default();
        let Some((mask, token)) = bytes.split_first_chunk::<TOKEN_BYTES>() else {
            return false;
        };
        let own = masked(self.token_of(session), *mask);
        bool::from(own.as_slice().ct_eq(token))
    }

    /// Whose forms those of this page are.
    fn owner_of_forms(&self) -> String {
        match self.caller() {
            Some(Caller {
                by: By::Session(session),
                ..
            }) => session.to_string(),
            _ => NOBODY.to_owned(),
        }
    }

    /// Whether a form carries the token of this browser and session.
    pub(crate) fn is_own_form(&self, token: &str) -> bool {
        self.is_token_of(&self.owner_of_forms(), token)
    }

    /// Whether a form carries the token that this browser had before anybody signed in.
    pub(crate) fn is_own_form_of_nobody(&self, token: &str) -> bool {
        self.is_token_of(NOBODY, token)
    }

    /// Cookies that open the session in this browser.
    #[must_use]
    pub fn open(&self, session: &SignedIn) -> Vec<HeaderValue> {
        open(&self.app, session, self.secure)
    }

    /// Cookies to continue the session with where nobody can follow who has a copy of this browser's. Until now both would have
    /// continued it alike, and nobody would have noticed; from here on the copy is a token used twice, which closes the session.
    pub(crate) async fn part_ways(&self, key: Option<&IdempotencyKey>) -> Vec<HeaderValue> {
        let Some(token) = &self.refresh_token else {
            return Vec::new();
        };
        let ask = || self.service().refresh(&self.context, key, token);
        match write(ask).await.0 {
            Ok(session) => self.open(&session.value),
            Err(failure) => {
                tracing::warn!(?failure, "a browser's session could not be renewed");
                Vec::new()
            }
        }
    }

    /// Cookies that close it.
    #[must_use]
    pub fn close(&self) -> Vec<HeaderValue> {
        close(self.secure)
    }

    /// A cookie that remembers a choice.
    pub(crate) fn remember(&self, name: &str, value: &str) -> HeaderValue {
        cookies::set(name, value, YEAR_S, self.secure)
    }
}

impl FromRequestParts<Arc<App>> for PageContext {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &Arc<App>) -> Result<Self, Problem> {
        parts
            .extensions
            .get::<Self>()
            .cloned()
            .ok_or_else(|| Failure::Internal("a page is served outside of its layer").into())
    }
}

/// The layer around every page: finds out who looks, and dresses the answer.
pub(crate) async fn middleware(
    State((app, secure_cookies)): State<(Arc<App>, cookies::SecureCookies)>,
    request: Request,
    next: Next,
) -> Response<Body> {
    if is_for_programs(request.uri().path()) {
        return next.run(request).await;
    }
    let (mut parts, body) = request.into_parts();
    let context = context_of(&parts.extensions);
    let secure = cookies::is_secure(&parts.headers, secure_cookies);
    let mut lines = Vec::new();
    let form_secret = form_secret(&app, &parts.headers, secure, &mut lines);
    let (visitor, refresh_token) = visit(
        &app,
        &context,
        &parts.headers,
        (&form_secret, secure),
        &mut lines,
    )
    .await;
    if let (Visitor::Member(member), Some(principal)) =
        (&visitor, parts.extensions.get::<Principal>())
    {
        principal.note(&member.caller.user);
    }
    let host = mesto_api::host_of(&parts.headers).unwrap_or("");
    let now = Instant::from_ms(app.service().now_ms());
    let locale = Locale {
        this_year: Some(dates::year(now)),
        ..Locale::of(&parts.headers, &parts.uri)
    };
    let ctx = PageContext {
        host: host.to_owned(),
        locale,
        visitor,
        context,
        app,
        refresh_token,
        form_secret,
        secure,
        is_read: is_read(&parts.method),
        form_page: Arc::default(),
    };
    parts.extensions.insert(ctx.clone());
    let mut response = next.run(Request::from_parts(parts, body)).await;
    // A failure is shown with the way about, so its page must know who looks.
    response.extensions_mut().insert(ctx);
    let headers = response.headers_mut();
    // What a handler sets comes last, since it knows better: who signs in just now must not be signed out.
    let theirs: Vec<HeaderValue> = headers
        .get_all(header::SET_COOKIE)
        .iter()
        .cloned()
        .collect();
    headers.remove(header::SET_COOKIE);
    for line in lines.into_iter().chain(theirs) {
        headers.append(header::SET_COOKIE, line);
    }
    layout::protect(headers);
    response
}

fn masked(token: [u8; TOKEN_BYTES], mask: [u8; TOKEN_BYTES]) -> [u8; TOKEN_BYTES] {
    std::array::from_fn(|at| token[at] ^ mask[at])
}

fn form_secret(
    app: &App,
    headers: &HeaderMap,
    secure: bool,
    lines: &mut Vec<HeaderValue>,
) -> [u8; 32] {
    let sent = cookies::get(headers, FORM_COOKIE, secure)
        .and_then(|text| BASE64_URL_SAFE_NO_PAD.decode(text).ok())
        .and_then(|bytes| bytes.try_into().ok());
    sent.unwrap_or_else(|| {
        let secret = random(app.service().entropy());
        let text = BASE64_URL_SAFE_NO_PAD.encode(secret);
        lines.push(cookies::set(FORM_COOKIE, &text, YEAR_S, secure));
        secret
    })
}

async fn visit(
    app: &App,
    context: &Context,
    headers: &HeaderMap,
    (form_secret, secure): (&[u8; 32], bool),
    lines: &mut Vec<HeaderValue>,
) -> (Visitor, Option<Arc<str>>) {
    let service = app.service();
    let sent = |name| cookies::get(headers, name, secure).filter(|token| !token.is_empty());
    let refresh_token = sent(REFRESH_COOKIE);
    if let Some(token) = sent(ACCESS_COOKIE) {
        match service.authenticate(token).await {
            // An API token stands for no session, so it opens no page.
            Ok(caller) if caller.session().is_ok() => {
                return (member(app, caller).await, refresh_token.map(Arc::from));
            }
            Ok(_) | Err(Failure::TokenExpired | Failure::Unauthenticated) => {}
            Err(failure) => return (Visitor::Unknown(failure), None),
        }
    }
    let Some(token) = refresh_token else {
        return (Visitor::Stranger, None);
    };
    let key = blake3::keyed_hash(form_secret, b"refresh").to_hex();
    let key = IdempotencyKey::parse(&key);
    match service.refresh(context, key.as_ref(), token).await {
        Ok(session) => {
            lines.extend(open(app, &session.value, secure));
            let authenticated = service.authenticate(session.value.access_token.reveal());
            let visitor = match authenticated.await {
                Ok(caller) => member(app, caller).await,
                Err(failure) => Visitor::Unknown(failure),
            };
            let refresh_token = session.value.refresh_token.reveal();
            (visitor, Some(Arc::from(refresh_token)))
        }
        Err(failure) if is_over(&failure) => {
            lines.extend(close(secure));
            (Visitor::Stranger, None)
        }
        Err(failure) => (Visitor::Unknown(failure), None),
    }
}

/// Whether the session is closed, and not only out of reach.
fn is_over(failure: &Failure) -> bool {
    match failure {
        Failure::Refused(refused) => matches!(
            refused.refusal,
            Refusal::SessionUnknown | Refusal::RefreshTokenReused | Refusal::Forbidden
        ),
        Failure::Unauthenticated => true,
        _ => false,
    }
}

/// What to call a user is for the eye only, so this node's state will do.
async fn member(app: &App, caller: Caller) -> Visitor {
    let local = Consistency::LOCAL;
    match app.service().me(&caller, local).await {
        Ok(seen) => {
            let user = seen.value;
            let name = user.display_name.map(String::from);
            let name = name.or_else(|| user.email.map(String::from));
            Visitor::Member(Member {
                caller,
                name: name.unwrap_or_default(),
            })
        }
        Err(Failure::Unauthenticated) => Visitor::Stranger,
        Err(failure) => Visitor::Unknown(failure),
    }
}

fn open(app: &App, session: &SignedIn, secure: bool) -> Vec<HeaderValue> {
    // Both are kept as long as the session can be continued: an access token that has expired costs one look.
    let life_s = app.service().limits().refresh_token_s;
    let (access, refresh) = (
        session.access_token.reveal(),
        session.refresh_token.reveal(),
    );
    vec![
        cookies::set(ACCESS_COOKIE, access, life_s, secure),
        cookies::set(REFRESH_COOKIE, &refresh, life_s, secure),
    ]
}

fn close(secure: bool) -> Vec<HeaderValue> {
    vec![
        cookies::forget(ACCESS_COOKIE, secure),
        cookies::forget(REFRESH_COOKIE, secure),
    ]
}
