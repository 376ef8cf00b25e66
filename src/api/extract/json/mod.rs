//! Parsing of JSON bodies, and their errors as problems with JSON pointers.

use std::borrow::Cow;

use axum::{body::Bytes, extract::Request, http::HeaderMap};
use mesto_service::shared::Limits;
use mesto_service::shared::text::syntax_hint;
use serde::de::DeserializeOwned;
use serde_json::Value;
use serde_path_to_error::Segment;

use super::body::{has_media_type, read_text};
use crate::{
    problem::{Code, Problem},
    strict_json::Strict,
};

/// The most characters of a client's own name for a field or parameter that a response repeats.
const QUOTED_NAME_CHARS: usize = 64;

/// Rewrites a body without white space and with sorted keys, for its fingerprint. It has been
/// parsed into a type already, so this cannot fail.
pub(super) fn canonical(body: &[u8]) -> Result<String, Problem> {
    let value: Value = serde_json::from_slice(body).map_err(|error| malformed(body, &error))?;
    Ok(serde_json::to_string(&value).expect("parsed JSON can be written"))
}

/// Reads the body of a request, which must be declared as JSON, and returns it in UTF-8.
pub(super) async fn json_body(
    request: Request,
    limits: &Limits,
    max_bytes: usize,
) -> Result<Bytes, Problem> {
    if !is_json(request.headers()) {
        return Err(Problem::new(Code::UnsupportedMediaType, "send the body as application/json"));
    }

    let text = read_text(request, limits, max_bytes, Code::MalformedJson).await?;
    Ok(text.into())
}

pub(super) fn is_json(headers: &HeaderMap) -> bool {
    has_media_type(headers, "application/json")
}

/// Parses a whole body strictly. Nothing but white space may follow the value.
pub(super) fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    let mut reader = serde_json::Deserializer::from_slice(body);
    let value = serde_path_to_error::deserialize(Strict(&mut reader))
        .map_err(|error| bad_body(body, error))?;
    reader.end().map_err(|error| malformed(body, &error))?;
    Ok(value)
}

/// Tells valid JSON with a wrong field from a body that is not JSON.
fn bad_body(body: &[u8], error: serde_path_to_error::Error<serde_json::Error>) -> Problem {
    let pointer = json_pointer(error.path());
    let inner = error.into_inner();
    if inner.is_data() { bad_field(&pointer, &inner) } else { malformed(body, &inner) }
}

/// Returns `malformed_json` with the position of the error.
pub(super) fn malformed(body: &[u8], error: &serde_json::Error) -> Problem {
    // The parser's message is repeated only for a syntax error, which quotes nothing of the body.
    let message = error.to_string();
    let cause =
        if error.is_data() { String::new() } else { format!(": {}", without_position(&message)) };

    let text = String::from_utf8_lossy(body);
    let line = text.lines().nth(error.line().saturating_sub(1));
    let hint = syntax_hint(line.unwrap_or_default(), error.column());

    let detail = format!(
        "the body is not valid JSON at line {}, column {}{cause}{hint}",
        error.line(),
        error.column()
    );
    Problem::new(Code::MalformedJson, detail)
}

/// Converts a parser error into a field error, without the values that the parser may quote.
///
/// serde tells the kinds of error apart only in its messages, so this matches on their text.
fn bad_field(pointer: &str, error: &serde_json::Error) -> Problem {
    let message = error.to_string();
    let name_after = |prefix: &str| {
        message
            .strip_prefix(prefix)
            .and_then(|rest| rest.split('`').next())
            .map(|name| bounded(name).into_owned())
    };

    if let Some(name) = name_after("unknown field `") {
        // The pointer may end with the field already.
        let segment = format!("/{}", escape(&name));
        let parent = pointer.trim_suffix(&segment);
        return Problem::field(
            &format!("{parent}{segment}"),
            "unknown_field",
            "this call does not take this field",
        );
    }
    if let Some(name) = name_after("missing field `") {
        return Problem::field(
            &format!("{pointer}/{name}"),
            "missing_field",
            "this field is needed",
        );
    }
    if let Some(name) = name_after("duplicate field `") {
        return Problem::field(
            &format!("{pointer}/{name}"),
            "duplicate_field",
            "this field is there twice",
        );
    }

    // The input comes before the last "expected", and the expected type after it.
    let expected =
        message.rsplit_once(", expected ").map_or("", |(_, rest)| without_position(rest));
    if message.starts_with("unknown variant") {
        return Problem::field(pointer, "unknown_value", format!("must be {expected}"));
    }

    let wanted = describe_type(expected, &message);
    Problem::field(pointer, "wrong_type", format!("must be {wanted}"))
}

/// Puts the type that serde has `expected` into a client's words. `message` is the whole error.
fn describe_type<'a>(expected: &'a str, message: &str) -> &'a str {
    match expected {
        "u8" | "u16" | "u32" | "u64" | "usize" if message.starts_with("invalid type") => {
            "a whole number, without quotes or a decimal point"
        }
        // Most fields take less than their type does, so its range would mislead.
        "u8" | "u16" | "u32" if message.contains("integer `-") => "a whole number, not negative",
        "u8" | "u16" | "u32" => "a smaller number; the API's documentation gives the limit",
        "u64" | "usize" => "a whole number, 0 or more",
        "a string" => "text in quotes",
        "a boolean" => "true or false, without quotes",
        "a sequence" => "a list in square brackets",
        "an array of length 2" => "a list of two values",
        _ if expected.starts_with("a list") => expected,
        _ if expected == "a map" || expected.starts_with("struct ") => "an object",
        _ => "of the type that the API's documentation gives",
    }
}

/// Cuts ` at line 1 column 2` off a message of the parser.
fn without_position(message: &str) -> &str {
    message.split(" at line ").next().unwrap_or_default()
}

/// The JSON pointer (RFC 6901) of a place in a body, such as `/seats/0/desk`.
fn json_pointer(path: &serde_path_to_error::Path) -> String {
    path.iter()
        .filter_map(|segment| match segment {
            Segment::Seq { index } => Some(format!("/{index}")),
            Segment::Map { key } => Some(format!("/{}", escape(&bounded(key)))),
            Segment::Enum { variant } => Some(format!("/{variant}")),
            Segment::Unknown => None,
        })
        .collect()
}

/// Escapes a name for a JSON pointer.
fn escape(name: &str) -> String {
    name.replace('~', "~0").replace('/', "~1")
}

/// Shortens a name that a client made up, so that a response can repeat it.
pub(super) fn bounded(name: &str) -> Cow<'_, str> {
    match name.char_indices().nth(QUOTED_NAME_CHARS) {
        Some((end, _)) => format!("{}…", &name[..end]).into(),
        None => name.into(),
    }
}

#[cfg(test)]
mod tests;
