//! Links and websites that an owner types.

use mesto_booking::values::{TextError, WebAddress};
use url::Url;

use super::{Expected, clean};
use crate::shared::FieldError;

/// Reads a typed link. A blank text is no link.
pub fn parse_link(typed: &str) -> Result<Option<WebAddress>, FieldError> {
    let typed = clean(typed);
    if typed.is_empty() {
        return Ok(None);
    }

    let stored = stored_form(&typed).ok_or(TextError::Malformed);
    match stored.and_then(|text| text.parse()) {
        Ok(address) => Ok(Some(address)),
        Err(TextError::TooLong { max_chars }) => Err(Expected::AtMost(max_chars).error("too_long")),
        Err(TextError::Empty | TextError::Malformed) => {
            let why = "must be an http or https URL, without spaces, a user name or a password";
            Err(FieldError::new("", "malformed", why))
        }
    }
}

/// Reads a website as its origin, in the form that browsers send. An owner may type only its name,
/// or paste the address of one of its pages.
pub fn parse_origin(typed: &str) -> Result<WebAddress, FieldError> {
    let typed = clean(typed);
    let link = if typed.contains("://") { typed } else { format!("https://{typed}") };

    let url = parse_link(&link).ok().flatten().and_then(|link| Url::parse(link.as_str()).ok());
    let origin = url.map(|url| url.origin().ascii_serialization());
    let origin = origin.filter(|origin| !origin.contains('*')).and_then(|it| it.parse().ok());

    let why = "must be one website, such as https://example.com; name each one, without a *";
    origin.ok_or_else(|| FieldError::new("", "malformed", why))
}

/// The link as it was typed if that can be stored, or else in the form that browsers send.
fn stored_form(typed: &str) -> Option<String> {
    let url = Url::parse(typed).ok()?;
    let (scheme, _) = typed.split_once("://")?;

    // The parser drops line breaks and encodes spaces, which would hide a mistake in pasting.
    let is_one_word = !typed.contains(|c: char| c.is_whitespace() || c.is_control());
    let has_credentials = !url.username().is_empty() || url.password().is_some();
    if !is_one_word || has_credentials || !scheme.eq_ignore_ascii_case(url.scheme()) {
        return None;
    }

    let is_plain = typed.is_ascii() && scheme == url.scheme();
    Some(if is_plain { typed.to_owned() } else { url.into() })
}
