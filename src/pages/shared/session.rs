//! Browser sessions: the two token cookies, and the middleware that authenticates page requests.
//!
//! The access and refresh tokens are in cookies that scripts cannot read. When the access token has
//! expired, the node exchanges the refresh token itself, and the response carries the new pair. A
//! browser sends several requests at once, all with the old token. The exchange uses an idempotency
//! key that only this browser can produce, so all of them get the same new pair and none looks like
//! the reuse of a stolen token.
//!
//! If the exchange cannot be decided right now, the user is not signed out: the visitor is unknown
//! until it can be.

use std::sync::Arc;

use axum::{
    body::Body,
    extract::{Request, State},
    http::{HeaderMap, HeaderValue, Response, header},
    middleware::Next,
};
use mesto_api::{
    App,
    extract::context_of,
    middleware::{Principal, is_read},
};
use mesto_booking::{Instant, Refusal};
use mesto_service::use_cases::SignedIn;
use mesto_service::{Caller, Consistency, Context, Failure, IdempotencyKey};

use super::{
    calls::with_retries,
    context::{PageContext, SignInState, SignedInUser},
    cookies, csrf, dates, layout,
    locale::{Locale, is_api_path},
};

const ACCESS_COOKIE: &str = "mesto_access";
const REFRESH_COOKIE: &str = "mesto_refresh";

impl PageContext {
    /// Cookies that open the session in this browser.
    pub fn session_cookies(&self, session: &SignedIn) -> Vec<HeaderValue> {
        session_cookies(&self.app, session, self.secure)
    }

    /// Rotates the session's tokens so that a copy of this browser's cookies cannot follow. Without
    /// it both would continue the session alike, unnoticed; afterwards the copy is a reused token,
    /// which closes the session.
    pub(crate) async fn rotate_session(&self, key: Option<&IdempotencyKey>) -> Vec<HeaderValue> {
        let Some(token) = &self.refresh_token else {
            return Vec::new();
        };
        let call = || self.service().refresh(&self.context, key, token);
        match with_retries(call).await {
            Ok(session) => self.session_cookies(&session.value),
            Err(failure) => {
                tracing::warn!(?failure, "a browser's session could not be renewed");
                Vec::new()
            }
        }
    }

    /// Cookies that close the session in this browser.
    pub fn sign_out_cookies(&self) -> Vec<HeaderValue> {
        sign_out_cookies(self.secure)
    }
}

/// The middleware of every page: authenticates the visitor, and adds cookies and security headers
/// to the response.
pub(crate) async fn middleware(
    State((app, secure_cookies)): State<(Arc<App>, cookies::SecureCookies)>,
    request: Request,
    next: Next,
) -> Response<Body> {
    if is_api_path(request.uri().path()) {
        return next.run(request).await;
    }

    let (mut parts, body) = request.into_parts();
    let context = context_of(&parts.extensions);
    let secure = cookies::is_secure(&parts.headers, secure_cookies);
    let mut set_cookies = Vec::new();
    let csrf_secret = csrf::csrf_secret(&app, &parts.headers, secure, &mut set_cookies);
    let (visitor, refresh_token) =
        authenticate(&app, &context, &parts.headers, (&csrf_secret, secure), &mut set_cookies)
            .await;
    if let (SignInState::Member(member), Some(principal)) =
        (&visitor, parts.extensions.get::<Principal>())
    {
        principal.note(&member.caller.user);
    }

    let host = mesto_api::host_of(&parts.headers).unwrap_or("");
    let now = Instant::from_ms(app.service().now_ms());
    let locale =
        Locale { this_year: Some(dates::year(now)), ..Locale::of(&parts.headers, &parts.uri) };
    let mut ctx = PageContext {
        host: host.to_owned(),
        locale,
        visitor,
        context,
        app,
        refresh_token,
        csrf_secret,
        secure,
        is_read: is_read(&parts.method),
        form_page: Arc::default(),
        flash: None,
        field_errors: Arc::default(),
    };
    ctx.flash = super::flash::Flash::of_request(&ctx, &parts.headers, &parts.uri);
    parts.extensions.insert(ctx.clone());

    let mut response = next.run(Request::from_parts(parts, body)).await;
    // An error page has the navigation, so it needs the context.
    response.extensions_mut().insert(ctx);

    let headers = response.headers_mut();
    prepend_cookies(headers, set_cookies);
    layout::set_security_headers(headers);
    response
}

/// Adds the middleware's cookies. The handler's come last and take precedence, so that a user who
/// has just signed in is not signed out.
fn prepend_cookies(headers: &mut HeaderMap, cookies: Vec<HeaderValue>) {
    let of_handler: Vec<HeaderValue> =
        headers.get_all(header::SET_COOKIE).iter().cloned().collect();
    headers.remove(header::SET_COOKIE);
    for line in cookies.into_iter().chain(of_handler) {
        headers.append(header::SET_COOKIE, line);
    }
}

/// Identifies the visitor by the access token, or else by exchanging the refresh token. Returns
/// the visitor and the refresh token that is current afterwards.
async fn authenticate(
    app: &App,
    context: &Context,
    headers: &HeaderMap,
    (csrf_secret, secure): (&[u8; 32], bool),
    set_cookies: &mut Vec<HeaderValue>,
) -> (SignInState, Option<Arc<str>>) {
    let service = app.service();
    let sent = |name| cookies::get(headers, name, secure).filter(|token| !token.is_empty());
    let refresh_token = sent(REFRESH_COOKIE);

    if let Some(token) = sent(ACCESS_COOKIE) {
        match service.authenticate(token).await {
            // An API token has no session, so it cannot open pages.
            Ok(caller) if caller.session().is_ok() => {
                return (member(app, caller).await, refresh_token.map(Arc::from));
            }
            Ok(_) | Err(Failure::TokenExpired | Failure::Unauthenticated) => {}
            Err(failure) => return (SignInState::Unknown(failure), None),
        }
    }

    let Some(token) = refresh_token else {
        return (SignInState::Anonymous, None);
    };

    // The key depends only on the browser, so its concurrent requests share one exchange.
    let key = blake3::keyed_hash(csrf_secret, b"refresh").to_hex();
    let key = IdempotencyKey::parse(&key);
    match service.refresh(context, key.as_ref(), token).await {
        Ok(session) => {
            set_cookies.extend(session_cookies(app, &session.value, secure));
            let access_token = session.value.access_token.reveal();
            let visitor = match service.authenticate(access_token).await {
                Ok(caller) => member(app, caller).await,
                Err(failure) => SignInState::Unknown(failure),
            };
            let refresh_token = session.value.refresh_token.reveal();
            (visitor, Some(Arc::from(refresh_token)))
        }
        Err(failure) if is_over(&failure) => {
            set_cookies.extend(sign_out_cookies(secure));
            (SignInState::Anonymous, None)
        }
        Err(failure) => (SignInState::Unknown(failure), None),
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

/// Builds the visitor for a caller. The name is only displayed, so a local read is enough.
async fn member(app: &App, caller: Caller) -> SignInState {
    match app.service().me(&caller, Consistency::LOCAL).await {
        Ok(indexed) => {
            let user = indexed.value;
            let name = user.display_name.map(String::from).or_else(|| user.email.map(String::from));
            SignInState::Member(SignedInUser { caller, name: name.unwrap_or_default() })
        }
        Err(Failure::Unauthenticated) => SignInState::Anonymous,
        Err(failure) => SignInState::Unknown(failure),
    }
}

fn session_cookies(app: &App, session: &SignedIn, secure: bool) -> Vec<HeaderValue> {
    // Both are kept as long as the session can be continued: an access token that has expired costs
    // one lookup.
    let life_s = app.service().limits().refresh_token_s;
    let access = session.access_token.reveal();
    let refresh = session.refresh_token.reveal();
    vec![
        cookies::set(ACCESS_COOKIE, access, life_s, secure),
        cookies::set(REFRESH_COOKIE, &refresh, life_s, secure),
    ]
}

fn sign_out_cookies(secure: bool) -> Vec<HeaderValue> {
    vec![cookies::forget(ACCESS_COOKIE, secure), cookies::forget(REFRESH_COOKIE, secure)]
}
