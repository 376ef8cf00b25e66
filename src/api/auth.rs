//! Authentication by bearer token, and the scope that an API token needs for each call.
//!
//! A handler says who may call it by taking one of these extractors as an argument. axum runs the
//! extractor first, and its problem becomes the response if it fails.
//!
//! | extractor | accepts |
//! |---|---|
//! | [`SignedIn`] | a user's access token or API token |
//! | [`SigningOut`] | the same, or a retry whose session is closed already |
//! | [`Anyone`] | no token, a user's token, or the operator's token |
//! | [`StaffMember`] | a front desk, an administrator or the operator |
//! | [`Administrator`] | an administrator or the operator |
//! | [`Operator`] | the operator's token |
//! | [`AtDevice`] | the token of a display or a door |
//!
//! The service checks the token itself. This module finds it in the header, notes its holder for
//! the request log, and checks the scope of an API token.

use std::sync::Arc;

use axum::{
    extract::{FromRequestParts, MatchedPath},
    http::{HeaderMap, HeaderValue, Method, header, request::Parts},
};
use mesto_booking::model::{Device, Scope};
use mesto_booking::values::UserId;
use mesto_service::{Admin, Caller, Staff, Viewer};

use crate::{
    App, READS_BY_POST,
    middleware::{Principal, is_read},
    problem::{Code, Problem},
};

/// A signed-in user.
#[derive(Debug, Clone, Copy)]
pub struct SignedIn(pub Caller);

impl FromRequestParts<Arc<App>> for SignedIn {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let token = required_bearer(&parts.headers)?;
        let caller = app.service.authenticate(token).await?;

        // The user is noted first, so that the log names them even if the scope is refused.
        note_caller(parts, app, &caller);
        check_scope(parts, &caller)?;
        Ok(Self(caller))
    }
}

/// A user who ends their own sessions.
///
/// The first attempt of the same call may have closed the session already. Its retry is accepted,
/// but may learn no more than that attempt did.
#[derive(Debug, Clone, Copy)]
pub enum SigningOut {
    SignedIn(Caller),
    /// The token is valid, but its session is closed.
    SessionClosed(UserId),
}

impl FromRequestParts<Arc<App>> for SigningOut {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let problem = match SignedIn::from_request_parts(parts, app).await {
            Ok(SignedIn(caller)) => return Ok(Self::SignedIn(caller)),
            Err(problem) => problem,
        };
        let Some(token) = bearer(&parts.headers)? else {
            return Err(problem);
        };

        // Without an idempotency key, there is no stored response that a retry could get.
        let may_be_retry = problem.code() == Code::Unauthenticated
            && parts.headers.contains_key(crate::IDEMPOTENCY_KEY);
        if !may_be_retry {
            return Err(problem);
        }

        match app.service.user_of_token(token).await {
            Ok(user) => Ok(Self::SessionClosed(user)),
            Err(_) => Err(problem),
        }
    }
}

/// Any client. It needs no token, but a token that it sends must be valid.
#[derive(Debug, Clone, Copy)]
pub struct Anyone(pub Viewer);

impl FromRequestParts<Arc<App>> for Anyone {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let Some(token) = bearer(&parts.headers)? else {
            return Ok(Self(Viewer::Anonymous));
        };
        if app.service.is_operator_token(token) {
            return Ok(Self(Viewer::System));
        }

        let caller = app.service.authenticate(token).await?;
        note_caller(parts, app, &caller);

        // An API token that may not read is not refused, but sees what anybody sees.
        if check_scope(parts, &caller).is_ok() {
            Ok(Self(Viewer::User(caller)))
        } else {
            Ok(Self(Viewer::Anonymous))
        }
    }
}

/// The front desk of some space, an administrator or the operator.
#[derive(Debug, Clone, Copy)]
pub struct StaffMember(pub Staff);

impl FromRequestParts<Arc<App>> for StaffMember {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let token = required_bearer(&parts.headers)?;
        let staff = app.service.authenticate_staff(token).await?;

        match &staff {
            Staff::User(caller) => {
                note_caller(parts, app, caller);
                check_scope(parts, caller)?;
            }
            Staff::Operator => note_principal(parts, &"operator"),
        }
        Ok(Self(staff))
    }
}

/// An administrator or the operator.
#[derive(Debug, Clone, Copy)]
pub struct Administrator(pub Admin);

impl FromRequestParts<Arc<App>> for Administrator {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let token = required_bearer(&parts.headers)?;
        let admin = app.service.authenticate_admin(token).await?;

        match &admin {
            Admin::User(caller) => {
                note_caller(parts, app, caller);
                check_scope(parts, caller)?;
            }
            Admin::Operator => note_principal(parts, &"operator"),
        }
        Ok(Self(admin))
    }
}

/// A caller authenticated by the operator's token. No other token is accepted.
#[derive(Debug, Clone, Copy)]
pub struct Operator;

impl FromRequestParts<Arc<App>> for Operator {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let Administrator(admin) = Administrator::from_request_parts(parts, app).await?;
        match admin {
            Admin::Operator => Ok(Self),
            Admin::User(_) => {
                Err(Problem::new(Code::Forbidden, "only the operator's token allows this"))
            }
        }
    }
}

/// A display or a door, authenticated by its own token. No other extractor accepts that token.
#[derive(Debug, Clone)]
pub struct AtDevice(pub Device);

impl FromRequestParts<Arc<App>> for AtDevice {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let token = required_bearer(&parts.headers)?;
        let device = app.service.authenticate_device(token).await?;

        note_principal(parts, &device.id);
        Ok(Self(device))
    }
}

/// Notes a user for the request log, and the use of their API token.
fn note_caller(parts: &Parts, app: &App, caller: &Caller) {
    note_principal(parts, &caller.user);
    app.service.note_token_use(caller);
}

/// Tells the request log who is calling.
fn note_principal(parts: &Parts, who: &dyn std::fmt::Display) {
    if let Some(principal) = parts.extensions.get::<Principal>() {
        principal.note(who);
    }
}

/// Refuses an API token that lacks the scope for this call. A session always passes.
fn check_scope(parts: &Parts, caller: &Caller) -> Result<(), Problem> {
    let needed = scope_of(&parts.method, parts.uri.path());
    if caller.is_good_for(needed) {
        return Ok(());
    }
    if caller.is_good_for(Some(Scope::AdminRead)) && reads_no_secret(parts) {
        return Ok(());
    }

    match needed {
        Some(scope) => {
            let detail = format!("this call needs a token with the scope {}", scope.name());
            Err(Problem::new(Code::InsufficientScope, detail).with("scope", scope.name()))
        }
        None => Err(Problem::new(
            Code::InsufficientScope,
            "this call is about the account itself and needs a session",
        )),
    }
}

/// Whether a call only reads, and shows nothing that opens a door or another system. The scope
/// `admin_read` is good for exactly these.
fn reads_no_secret(parts: &Parts) -> bool {
    /// The beginnings of routes. A webhook's URL may hold a secret, and the outbox shows it too.
    const WITH_SECRETS: [&str; 6] = [
        "/api/v1/admin/desks/{id}/check-in-code",
        "/api/v1/admin/desks/{id}/qr",
        "/api/v1/admin/spaces/{slug}/messages",
        "/api/v1/admin/webhooks",
        "/api/v1/admin/outbox",
        "/api/v1/cluster",
    ];

    let Some(route) = parts.extensions.get::<MatchedPath>().map(MatchedPath::as_str) else {
        return false;
    };
    let only_reads = is_read(&parts.method) || READS_BY_POST.contains(&route);
    only_reads && !WITH_SECRETS.iter().any(|start| route.starts_with(start))
}

/// The scope that an API token needs for a call, or `None` if the call is about the account itself
/// and needs a session.
///
/// Beside it, only [`reads_no_secret`] lets a token in.
pub(super) fn scope_of(method: &Method, path: &str) -> Option<Scope> {
    let is_under = |prefix: &str| {
        path.strip_prefix(prefix).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };

    if is_under("/api/v1/admin") || is_under("/api/v1/cluster") {
        return Some(Scope::Admin);
    }

    // Reading under a desk needs more than other reads, because its calendar reveals who sits
    // there.
    if is_read(method) || READS_BY_POST.contains(&path) {
        return Some(if is_under("/api/v1/desks") { Scope::Admin } else { Scope::Read });
    }

    // A calendar link would outlive the API token that made it.
    if path.ends_with("/calendar-token") {
        return None;
    }

    // The second form is `/api/v1/spaces/{space}/visitors`.
    let is_about_visitors = is_under("/api/v1/visitors")
        || (is_under("/api/v1/spaces") && path.split('/').nth(5) == Some("visitors"));
    let is_about_bookings =
        is_under("/api/v1/bookings") || is_under("/api/v1/waitlist") || is_under("/api/v1/desks");
    if is_about_bookings || is_about_visitors { Some(Scope::Book) } else { None }
}

/// As [`bearer`], but a request without a token is refused.
fn required_bearer(headers: &HeaderMap) -> Result<&str, Problem> {
    bearer(headers)?.ok_or_else(|| {
        Problem::new(
            Code::Unauthenticated,
            "sign in and send the access token as Authorization: Bearer <token>",
        )
    })
}

/// The token of `Authorization: Bearer <token>`, or `None` if the request has no such header.
///
/// A header that is malformed or repeated is refused.
pub(crate) fn bearer(headers: &HeaderMap) -> Result<Option<&str>, Problem> {
    let malformed = || {
        Problem::new(
            Code::Unauthenticated,
            "the Authorization header must be: Bearer, a space, the token",
        )
    };

    let mut values =
        headers.get_all(header::AUTHORIZATION).iter().filter(|value| !is_for_proxy(value));
    let Some(value) = values.next() else {
        return Ok(None);
    };
    if values.next().is_some() {
        return Err(malformed());
    }

    let (scheme, token) =
        value.to_str().ok().and_then(|text| text.split_once(' ')).ok_or_else(malformed)?;
    let token = token.trim_matches(' ');
    if !scheme.eq_ignore_ascii_case("bearer") || token.is_empty() || token.contains(' ') {
        return Err(malformed());
    }

    Ok(Some(token))
}

/// Whether these credentials have a scheme in which a proxy in front of the node may ask for a
/// password. Browsers then send them with every request, so the node ignores them.
fn is_for_proxy(value: &HeaderValue) -> bool {
    let scheme = value.as_bytes().split(|byte| *byte == b' ').next().unwrap_or_default();
    ["Basic", "Digest", "Negotiate", "NTLM"]
        .iter()
        .any(|name| scheme.eq_ignore_ascii_case(name.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bearer_header_holds_exactly_one_token() {
        let token = |values: &[&str]| {
            let line =
                |value: &&str| (header::AUTHORIZATION, value.parse().expect("a header value"));
            bearer(&values.iter().map(line).collect())
                .map(|token| token.map(str::to_owned))
                .map_err(|problem| problem.code())
        };
        assert_eq!(token(&["Bearer abc"]), Ok(Some("abc".to_owned())));
        assert_eq!(token(&["bearer abc"]), Ok(Some("abc".to_owned())));
        assert_eq!(token(&[]), Ok(None));
        for bad in
            [&["abc"][..], &["Token abc"], &["Bearer "], &["Bearer a b"], &["Bearer a", "Bearer b"]]
        {
            assert_eq!(token(bad), Err(Code::Unauthenticated), "{bad:?}");
        }
    }

    #[test]
    fn each_call_takes_a_scope_or_a_session() {
        for (method, path, scope) in [
            (Method::GET, "/api/v1/me", Some(Scope::Read)),
            (Method::HEAD, "/api/v1/me", Some(Scope::Read)),
            (Method::GET, "/api/v1/bookings/bkg_1", Some(Scope::Read)),
            (Method::POST, "/api/v1/bookings", Some(Scope::Book)),
            (Method::POST, "/api/v1/bookings/bkg_1/cancel", Some(Scope::Book)),
            (Method::POST, "/api/v1/bookings/check", Some(Scope::Read)),
            (Method::GET, "/api/v1/admin/settings", Some(Scope::Admin)),
            (Method::GET, "/api/v1/cluster", Some(Scope::Admin)),
            (Method::POST, "/api/v1/cluster/snapshot", Some(Scope::Admin)),
            (Method::GET, "/api/v1/desks/dsk_1/calendar.ics", Some(Scope::Admin)),
            (Method::POST, "/api/v1/desks/dsk_1/check-in", Some(Scope::Book)),
            (Method::PATCH, "/api/v1/me", None),
            (Method::POST, "/api/v1/me/tokens", None),
            (Method::DELETE, "/api/v1/sessions", None),
            (Method::POST, "/api/v1/bookingsx", None),
        ] {
            assert_eq!(scope_of(&method, path), scope, "{method} {path}");
        }
    }
}
