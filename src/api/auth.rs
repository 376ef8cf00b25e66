//! Authentication by bearer token, and the scope that an API token needs for each call.

use std::sync::Arc;

use axum::{
    extract::FromRequestParts,
    http::{HeaderMap, HeaderValue, Method, header, request::Parts},
};
use mesto_booking::{accounts::token::Scope, ids::UserId, meetings::device::Device};
use mesto_service::{Admin, Caller, Staff, Viewer};

use crate::{
    App, READS_BY_POST,
    middleware::{Principal, is_read},
    problem::{Code, Problem},
};

/// A signed-in user.
#[derive(Debug, Clone, Copy)]
pub struct SignedIn(pub Caller);

/// A user who ends their own sessions. The first attempt of the same call may have closed the session already; such a retry may
/// learn no more than that attempt did.
#[derive(Debug, Clone, Copy)]
pub enum SigningOut {
    SignedIn(Caller),
    /// With a valid token of a closed session.
    SessionClosed(UserId),
}

/// Needs no token, but a token that is sent must be valid. An API token without the scope `read` sees what strangers see.
#[derive(Debug, Clone, Copy)]
pub struct Anyone(pub Viewer);

/// An administrator or the operator.
#[derive(Debug, Clone, Copy)]
pub struct Administrator(pub Admin);

/// A caller authenticated by the operator's token. No other token is accepted.
#[derive(Debug, Clone, Copy)]
pub struct Operator;

/// The front desk of some space, an administrator or the operator.
#[derive(Debug, Clone, Copy)]
pub struct StaffMember(pub Staff);

/// A display or a door, by its own token. No other call accepts that token.
#[derive(Debug, Clone)]
pub struct AtDevice(pub Device);

impl FromRequestParts<Arc<App>> for AtDevice {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let device = app.service.authenticate_device(required_bearer(&parts.headers)?).await?;
        note(parts, &device.id);
        Ok(Self(device))
    }
}

impl FromRequestParts<Arc<App>> for SignedIn {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let token = required_bearer(&parts.headers)?;
        let caller = app.service.authenticate(token).await?;
        note(parts, &caller.user);
        check_scope(parts, &caller)?;
        Ok(Self(caller))
    }
}

impl FromRequestParts<Arc<App>> for SigningOut {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let problem = match SignedIn::from_request_parts(parts, app).await {
            Ok(SignedIn(caller)) => return Ok(Self::SignedIn(caller)),
            Err(problem) => problem,
        };
        // Without a key no response is remembered.
        let may_be_retry = problem.code() == Code::Unauthenticated
            && parts.headers.contains_key(crate::IDEMPOTENCY_KEY);
        let token = bearer(&parts.headers)?.filter(|_| may_be_retry);
        let Some(token) = token else {
            return Err(problem);
        };
        let holder = app.service.holder(token).await;
        holder.map(Self::SessionClosed).map_err(|_| problem)
    }
}

impl FromRequestParts<Arc<App>> for Anyone {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let Some(token) = bearer(&parts.headers)? else {
            return Ok(Self(Viewer::Stranger));
        };
        if app.service.is_operator_token(token) {
            return Ok(Self(Viewer::System));
        }
        let caller = app.service.authenticate(token).await?;
        note(parts, &caller.user);
        Ok(Self(caller.is_good_for(Some(Scope::Read)).then_some(&caller).into()))
    }
}

impl FromRequestParts<Arc<App>> for Administrator {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let token = required_bearer(&parts.headers)?;
        let admin = app.service.authenticate_admin(token).await?;
        match &admin {
            Admin::User(caller) => {
                note(parts, &caller.user);
                check_scope(parts, caller)?;
            }
            Admin::Operator => note(parts, &"operator"),
        }
        Ok(Self(admin))
    }
}

impl FromRequestParts<Arc<App>> for Operator {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        match Administrator::from_request_parts(parts, app).await?.0 {
            Admin::Operator => Ok(Self),
            Admin::User(_) => {
                Err(Problem::new(Code::Forbidden, "only the operator's token allows this"))
            }
        }
    }
}

impl FromRequestParts<Arc<App>> for StaffMember {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        let token = required_bearer(&parts.headers)?;
        let staff = app.service.authenticate_staff(token).await?;
        match &staff {
            Staff::User(caller) => {
                note(parts, &caller.user);
                check_scope(parts, caller)?;
            }
            Staff::Operator => note(parts, &"operator"),
        }
        Ok(Self(staff))
    }
}

/// The scope that an API token needs for a call; `None` if the call is about the account itself and needs a session. Only this
/// function maps methods and paths to scopes. Public calls do not consult it.
pub(super) fn scope_of(method: &Method, path: &str) -> Option<Scope> {
    let is_under = |prefix: &str| {
        path.strip_prefix(prefix).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let is_read = is_read(method) || READS_BY_POST.contains(&path);
    let is_of_desk = is_under("/api/v1/desks");
    let is_of_visitors = is_under("/api/v1/visitors")
        || is_under("/api/v1/spaces") && path.split('/').nth(5) == Some("visitors");
    // A desk's calendar reveals who sits there.
    if is_under("/api/v1/admin") || is_under("/api/v1/cluster") || (is_of_desk && is_read) {
        Some(Scope::Admin)
    } else if is_read {
        Some(Scope::Read)
    } else if path.ends_with("/calendar-token") {
        // The link would outlive the token.
        None
    } else if is_under("/api/v1/bookings")
        || is_under("/api/v1/waitlist")
        || is_of_desk
        || is_of_visitors
    {
        Some(Scope::Book)
    } else {
        None
    }
}

fn check_scope(parts: &Parts, caller: &Caller) -> Result<(), Problem> {
    let scope = scope_of(&parts.method, parts.uri.path());
    if caller.is_good_for(scope) {
        return Ok(());
    }
    let problem = match scope {
        Some(scope) => Problem::new(
            Code::InsufficientScope,
            format!("this call needs a token with the scope {}", scope.name()),
        )
        .with("scope", scope.name()),
        None => Problem::new(
            Code::InsufficientScope,
            "this call is about the account itself and needs a session",
        ),
    };
    Err(problem)
}

fn note(parts: &Parts, who: &dyn std::fmt::Display) {
    if let Some(principal) = parts.extensions.get::<Principal>() {
        principal.note(who);
    }
}

fn required_bearer(headers: &HeaderMap) -> Result<&str, Problem> {
    let missing = || {
        Problem::new(
            Code::Unauthenticated,
            "sign in and send the access token as Authorization: Bearer <token>",
        )
    };
    bearer(headers)?.ok_or_else(missing)
}

/// Whether a password gate in front of the node may have asked for these credentials. Browsers then send them with every request.
fn is_for_a_gate(value: &HeaderValue) -> bool {
    let scheme = value.as_bytes().split(|byte| *byte == b' ').next();
    let is_named =
        |name: &&str| scheme.is_some_and(|own| own.eq_ignore_ascii_case(name.as_bytes()));
    ["Basic", "Digest", "Negotiate", "NTLM"].iter().any(is_named)
}

/// The token of `Authorization: Bearer <token>`.
pub(crate) fn bearer(headers: &HeaderMap) -> Result<Option<&str>, Problem> {
    let values = headers.get_all(header::AUTHORIZATION).iter();
    let mut values = values.filter(|value| !is_for_a_gate(value));
    let Some(value) = values.next() else {
        return Ok(None);
    };
    let bad = || {
        Problem::new(
            Code::Unauthenticated,
            "the Authorization header must be: Bearer, a space, the token",
        )
    };
    if values.next().is_some() {
        return Err(bad());
    }
    let (scheme, token) =
        value.to_str().ok().and_then(|text| text.split_once(' ')).ok_or_else(bad)?;
    let token = token.trim_matches(' ');
    if !scheme.eq_ignore_ascii_case("bearer") || token.is_empty() || token.contains(' ') {
        return Err(bad());
    }
    Ok(Some(token))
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
