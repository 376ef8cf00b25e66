//! Reading of request bodies within size and time limits, and JSON errors with their pointers.

use std::{pin::pin, time::Duration};

use axum::{
    body::{Body, Bytes},
    extract::Request,
    http::{HeaderMap, header},
};
use http_body_util::{BodyExt, Limited};
use mesto_service::{
    limits::{DISCARDED_BYTES, DISCARDING_MS, Limits, SLOW_BODY_MS, UPLOAD_BODY_S},
    text::{decode_body, syntax_hint},
};
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::{
    middleware::{admission::SlowBodies, upload::UploadSlot},
    problem::{Code, Problem},
    strict_json::Strict,
};

/// The body with maps sorted by key. It has been parsed into a type already, so this cannot fail.
pub(super) fn canonical(body: &[u8]) -> Result<String, Problem> {
    let value: Value = serde_json::from_slice(body).map_err(|error| malformed(body, &error))?;
    Ok(serde_json::to_string(&value).expect("parsed JSON can be written"))
}

/// The body of a request that says that it is JSON.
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

/// Reads a whole body as text. `malformed` is the error code for a body that is not text.
pub(super) async fn read_text(
    request: Request,
    limits: &Limits,
    max_bytes: usize,
    malformed: Code,
) -> Result<String, Problem> {
    let kind = request.headers().get(header::CONTENT_TYPE).cloned();
    let body = read(request, limits, max_bytes).await?;
    let kind = kind.as_ref().and_then(|kind| kind.to_str().ok());
    let charset = kind.unwrap_or("").split(';').find_map(|parameter| {
        let (name, value) = parameter.trim().split_once('=')?;
        name.eq_ignore_ascii_case("charset").then(|| value.trim_matches('"'))
    });
    match decode_body(&body, charset) {
        Ok(text) => Ok(text.into_owned()),
        Err(why) => Err(Problem::new(malformed, format!("the body cannot be read: {why}"))),
    }
}

pub(super) fn is_json(headers: &HeaderMap) -> bool {
    has_media_type(headers, "application/json")
}

/// Whether `Content-Type` is this media type, ignoring its parameters.
pub fn has_media_type(headers: &HeaderMap, wanted: &str) -> bool {
    let kind =
        headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or("");
    let kind = kind.split(';').next().unwrap_or("").trim();
    kind.eq_ignore_ascii_case(wanted)
}

/// A whole body, bounded in bytes and time.
pub async fn read(request: Request, limits: &Limits, max_bytes: usize) -> Result<Bytes, Problem> {
    // A body gets half of the request's time, so that a slow sender gets its error while it is certain that nothing has
    // happened.
    let time_limit = Duration::from_millis(limits.request_ms / 2);
    read_within(request, max_bytes, time_limit).await
}

/// The whole body of a file upload, of any media type. The body and the request get the longer time of uploads, so the caller must
/// be authenticated first.
pub async fn read_upload(request: Request, max_bytes: usize) -> Result<Bytes, Problem> {
    if let Some(Err(busy)) = request.extensions().get().map(UploadSlot::take) {
        discard(request.into_body()).await;
        return Err(busy);
    }
    read_within(request, max_bytes, Duration::from_secs(UPLOAD_BODY_S)).await
}

async fn read_within(
    request: Request,
    max_bytes: usize,
    time_limit: Duration,
) -> Result<Bytes, Problem> {
    let too_long =
        || Problem::new(Code::PayloadTooLarge, format!("the body may have {max_bytes} bytes"));
    let announced =
        request.headers().get(header::CONTENT_LENGTH).and_then(|value| value.to_str().ok());
    if announced
        .and_then(|text| text.parse::<usize>().ok())
        .is_some_and(|length| length > max_bytes)
    {
        discard(request.into_body()).await;
        return Err(too_long());
    }
    let soon = time_limit.min(Duration::from_millis(SLOW_BODY_MS));
    let slow = request.extensions().get::<SlowBodies>().cloned();
    let mut body = pin!(axum::body::to_bytes(request.into_body(), max_bytes));
    let arrived = match tokio::time::timeout(soon, &mut body).await {
        Ok(arrived) => Ok(arrived),
        Err(_) => {
            let _permit = match &slow {
                Some(slow) => Some(slow.0.try_acquire().map_err(|_| {
                    Problem::new(
                        Code::Overloaded,
                        "too many request bodies are arriving slowly; send the body at once",
                    )
                })?),
                None => None,
            };
            tokio::time::timeout(time_limit - soon, body).await
        }
    };
    match arrived {
        Err(_) => Err(Problem::new(Code::RequestTimeout, "the body took too long to arrive")),
        Ok(Ok(bytes)) => Ok(bytes),
        Ok(Err(error)) => {
            use std::error::Error;
            let is_limit =
                error.source().is_some_and(<dyn Error>::is::<http_body_util::LengthLimitError>);
            if is_limit {
                Err(too_long())
            } else {
                Err(Problem::new(Code::BadRequest, "the body broke off"))
            }
        }
    }
}

/// Drains a refused body, for a while. Many clients read the response only once they have sent everything, and would find the
/// connection closed instead.
async fn discard(body: Body) {
    let mut body = Limited::new(body, DISCARDED_BYTES);
    let whole = async { while let Some(Ok(_)) = body.frame().await {} };
    // A client that sends more, or slowly, is disconnected.
    let _ = tokio::time::timeout(Duration::from_millis(DISCARDING_MS), whole).await;
}

pub(super) fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    let mut reader = serde_json::Deserializer::from_slice(body);
    let value = serde_path_to_error::deserialize(Strict(&mut reader))
        .map_err(|error| bad_body(body, error))?;
    reader.end().map_err(|error| malformed(body, &error))?;
    Ok(value)
}

fn bad_body(body: &[u8], error: serde_path_to_error::Error<serde_json::Error>) -> Problem {
    let pointer = pointer(error.path());
    let inner = error.into_inner();
    if inner.is_data() { bad_field(&pointer, &inner) } else { malformed(body, &inner) }
}

pub(super) fn malformed(body: &[u8], error: &serde_json::Error) -> Problem {
    // A syntax error quotes nothing of the body.
    let text = error.to_string();
    let cause = text.split(" at line ").next().filter(|_| !error.is_data());
    let cause = cause.map(|it| format!(": {it}")).unwrap_or_default();
    let body = String::from_utf8_lossy(body);
    let line = body.lines().nth(error.line().saturating_sub(1));
    let hint = syntax_hint(line.unwrap_or_default(), error.column());
    let detail = format!(
        "the body is not valid JSON at line {}, column {}{cause}{hint}",
        error.line(),
        error.column()
    );
    Problem::new(Code::MalformedJson, detail)
}

/// Converts a parser error into a field error, without the values that the parser may quote.
fn bad_field(pointer: &str, error: &serde_json::Error) -> Problem {
    let text = error.to_string();
    let named = |prefix: &str| {
        text.strip_prefix(prefix)
            .and_then(|rest| rest.split('`').next())
            .map(|name| bounded(name).into_owned())
    };
    if let Some(name) = named("unknown field `") {
        let parent = pointer.strip_suffix(&format!("/{}", escape(&name))).unwrap_or(pointer);
        let pointer = format!("{parent}/{}", escape(&name));
        return Problem::field(&pointer, "unknown_field", "this call does not take this field");
    }
    if let Some(name) = named("missing field `") {
        return Problem::field(
            &format!("{pointer}/{name}"),
            "missing_field",
            "this field is needed",
        );
    }
    if let Some(name) = named("duplicate field `") {
        return Problem::field(
            &format!("{pointer}/{name}"),
            "duplicate_field",
            "this field is there twice",
        );
    }
    // The input comes before the last "expected", and the expected type after it.
    let expected = text.rsplit_once(", expected ").map_or("", |(_, it)| it);
    let expected = expected.split(" at line ").next().unwrap_or_default();
    if text.starts_with("unknown variant") {
        return Problem::field(pointer, "unknown_value", format!("must be {expected}"));
    }
    let wanted = match expected {
        "u8" | "u16" | "u32" | "u64" | "usize" if text.starts_with("invalid type") => {
            "a whole number, without quotes or a decimal point"
        }
        "u8" => "a whole number from 0 to 255",
        "u16" => "a whole number from 0 to 65535",
        "u32" => "a whole number from 0 to 4294967295",
        "u64" | "usize" => "a whole number, 0 or more",
        "a string" => "text in quotes",
        "a boolean" => "true or false, without quotes",
        "a sequence" => "a list in square brackets",
        "an array of length 2" => "a list of two values",
        _ if expected.starts_with("a list") => expected,
        _ if expected == "a map" || expected.starts_with("struct ") => "an object",
        _ => "of the type that the API's documentation gives",
    };
    Problem::field(pointer, "wrong_type", format!("must be {wanted}"))
}

fn pointer(path: &serde_path_to_error::Path) -> String {
    use serde_path_to_error::Segment;
    path.iter()
        .filter_map(|segment| match segment {
            Segment::Seq { index } => Some(format!("/{index}")),
            Segment::Map { key } => Some(format!("/{}", escape(&bounded(key)))),
            Segment::Enum { variant } => Some(format!("/{variant}")),
            Segment::Unknown => None,
        })
        .collect()
}

fn escape(name: &str) -> String {
    name.replace('~', "~0").replace('/', "~1")
}

/// A name that a client made up, no longer than is useful in a response.
pub(super) fn bounded(name: &str) -> std::borrow::Cow<'_, str> {
    match name.char_indices().nth(64) {
        Some((end, _)) => format!("{}…", &name[..end]).into(),
        None => name.into(),
    }
}

#[cfg(test)]
mod tests;
