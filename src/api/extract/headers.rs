//! Parsing of request headers: the idempotency key, `If-Match` and log indexes.

use axum::{
    extract::FromRequestParts,
    http::{HeaderMap, HeaderName, HeaderValue, header, request::Parts},
};
use mesto_service::IdempotencyKey;
use utoipa::IntoParams;

use crate::{
    middleware::etag::without_coding,
    problem::{Code, Problem},
};

/// The client's key for safe retries.
pub const IDEMPOTENCY_KEY: HeaderName = HeaderName::from_static("idempotency-key");

/// The request's idempotency key, if it has one.
pub(super) fn idempotency_key(headers: &HeaderMap) -> Result<Option<IdempotencyKey>, Problem> {
    let mut values = headers.get_all(IDEMPOTENCY_KEY).iter();
    let Some(value) = values.next() else {
        return Ok(None);
    };

    if let Some(key) = value.to_str().ok().and_then(IdempotencyKey::parse)
        && values.next().is_none()
    {
        return Ok(Some(key));
    }

    Err(Problem::new(
        Code::InvalidHeader,
        "Idempotency-Key must be sent once, 1 to 255 visible ASCII characters",
    ))
}

/// The log index in the header `name`, if it was sent. The error repeats `name`, so spell it as the
/// documentation does.
///
/// # Errors
/// `invalid_header` if the value is not a whole number.
pub fn log_index(headers: &HeaderMap, name: &str) -> Result<Option<u64>, Problem> {
    let Some(value) = headers.get(name) else {
        return Ok(None);
    };

    // `parse` alone would also accept a leading `+`.
    let digits = value.to_str().ok().filter(|text| text.bytes().all(|byte| byte.is_ascii_digit()));
    match digits.and_then(|text| text.parse().ok()) {
        Some(index) => Ok(Some(index)),
        None => Err(Problem::new(
            Code::InvalidHeader,
            format!("{name} must be a log index: a whole number"),
        )),
    }
}

/// The `If-Match` header. A handler takes it as an argument, and names it in the `params` of its documentation.
#[derive(Debug, IntoParams)]
#[into_params(names("If-Match"), parameter_in = Header)]
pub struct IfMatch(
    /// Only if the record still has this `ETag`
    #[param(value_type = Option<String>, min_length = 1, pattern = r#"^(\*|(W/)?"[^"]*")$"#)]
    Vec<HeaderValue>,
);

impl<S: Sync> FromRequestParts<S> for IfMatch {
    type Rejection = !;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, !> {
        Ok(Self::of(&parts.headers))
    }
}

impl IfMatch {
    pub fn of(headers: &HeaderMap) -> Self {
        Self(headers.get_all(header::IF_MATCH).iter().cloned().collect())
    }

    /// The version that the header asks for. `*` asks for none; a tag that is not one of ours
    /// matches nothing.
    pub fn version(&self) -> Result<Option<u32>, Problem> {
        let invalid = || {
            Problem::new(
                Code::InvalidHeader,
                "If-Match must be one entity tag, as the ETag header gave it",
            )
        };

        let text = match &self.0[..] {
            [] => return Ok(None),
            [value] => value.to_str().map_err(|_| invalid())?.trim(),
            _ => return Err(invalid()),
        };
        if text == "*" {
            return Ok(None);
        }

        // Our tags are strong. A proxy that compresses responses makes them weak or adds a suffix,
        // with the same version.
        let quoted = text.trim_prefix("W/");
        let content = quoted
            .strip_circumfix('"', '"')
            .filter(|content| !content.contains('"'))
            .ok_or_else(invalid)?;

        // A tag in another format becomes `u32::MAX`, which matches nothing: no version gets that
        // high.
        let version = without_coding(content.as_bytes())
            .strip_prefix(b"v")
            .and_then(|digits| str::from_utf8(digits).ok()?.parse().ok());
        Ok(Some(version.unwrap_or(u32::MAX)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(name: &HeaderName, values: &[&str]) -> HeaderMap {
        let mut headers = HeaderMap::new();
        for value in values {
            headers.append(name, value.parse().expect("a header value"));
        }
        headers
    }

    #[test]
    fn an_entity_tag_is_a_version_in_quotes() {
        let version = |text: &str| {
            IfMatch::of(&headers(&header::IF_MATCH, &[text]))
                .version()
                .map_err(|problem| problem.code())
        };
        assert_eq!(version("\"v3\""), Ok(Some(3)));
        assert_eq!(version("W/\"v3\""), Ok(Some(3)));
        assert_eq!(version("*"), Ok(None));
        for other in ["\"3\"", "\"vv\"", "\"\"", "\"v99999999999\""] {
            assert_eq!(version(other), Ok(Some(u32::MAX)), "{other}");
        }
        for bad in ["v3", "\"v3", "\"v1\", \"v2\"", ""] {
            assert_eq!(version(bad), Err(Code::InvalidHeader), "{bad}");
        }
        assert_eq!(IfMatch::of(&HeaderMap::new()).version().ok(), Some(None));
    }
}
