//! Reading of request bodies within limits of size and time.

use std::{error::Error, pin::pin, time::Duration};

use axum::{
    body::{Body, Bytes},
    extract::Request,
    http::{HeaderMap, header},
};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use mesto_service::shared::text::decode_body;
use mesto_service::shared::{DISCARDED_BYTES, DISCARDING_MS, Limits, SLOW_BODY_MS, UPLOAD_BODY_S};

use crate::{
    middleware::{admission::SlowBodies, upload::UploadSlot},
    problem::{Code, Problem},
};

/// Whether `Content-Type` is this media type, ignoring its parameters.
pub fn has_media_type(headers: &HeaderMap, wanted: &str) -> bool {
    let content_type =
        headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or("");
    let media_type = content_type.split(';').next().unwrap_or("").trim();
    media_type.eq_ignore_ascii_case(wanted)
}

/// Reads a whole body as text. `malformed` is the error code for a body that is not text.
pub(super) async fn read_text(
    request: Request,
    limits: &Limits,
    max_bytes: usize,
    malformed: Code,
) -> Result<String, Problem> {
    // Reading consumes the request, and the header is needed afterwards.
    let content_type = request.headers().get(header::CONTENT_TYPE).cloned();
    let body = read(request, limits, max_bytes).await?;

    let charset = content_type.as_ref().and_then(|value| value.to_str().ok()).and_then(charset_of);
    match decode_body(&body, charset) {
        Ok(text) => Ok(text.into_owned()),
        Err(why) => Err(Problem::new(malformed, format!("the body cannot be read: {why}"))),
    }
}

/// The `charset` parameter of a `Content-Type`.
fn charset_of(content_type: &str) -> Option<&str> {
    content_type.split(';').find_map(|parameter| {
        let (name, value) = parameter.trim().split_once('=')?;
        name.eq_ignore_ascii_case("charset").then(|| value.trim_matches('"'))
    })
}

/// Reads a whole body, within `max_bytes` and a time limit.
pub async fn read(request: Request, limits: &Limits, max_bytes: usize) -> Result<Bytes, Problem> {
    // A body gets half of the request's time, so that a slow sender gets its error while it is
    // certain that nothing has happened.
    let time_limit = Duration::from_millis(limits.request_ms / 2);
    read_within(request, max_bytes, time_limit).await
}

/// Reads the whole body of a file upload, of any media type.
///
/// The body and the request get the longer time of uploads, so the caller must be authenticated
/// first.
pub async fn read_upload(request: Request, max_bytes: usize) -> Result<Bytes, Problem> {
    if let Some(slot) = request.extensions().get::<UploadSlot>()
        && let Err(busy) = slot.take()
    {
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

    if announced_length(request.headers()).is_some_and(|length| length > max_bytes) {
        discard(request.into_body()).await;
        return Err(too_long());
    }

    // A body that has not arrived soon counts as slow. It gets the rest of its time only with one
    // of the permits for slow bodies.
    let slow_after = time_limit.min(Duration::from_millis(SLOW_BODY_MS));
    let slow_bodies = request.extensions().get::<SlowBodies>().cloned();
    let mut body = pin!(axum::body::to_bytes(request.into_body(), max_bytes));
    let arrived = match tokio::time::timeout(slow_after, &mut body).await {
        Ok(arrived) => Ok(arrived),
        Err(_elapsed) => {
            let _permit = slow_bodies.as_ref().map(SlowBodies::try_acquire).transpose()?;
            tokio::time::timeout(time_limit - slow_after, body).await
        }
    };

    match arrived {
        Ok(Ok(bytes)) => Ok(bytes),
        Ok(Err(error)) if is_length_limit(&error) => Err(too_long()),
        Ok(Err(_)) => Err(Problem::new(Code::BadRequest, "the body broke off")),
        Err(_elapsed) => {
            Err(Problem::new(Code::RequestTimeout, "the body took too long to arrive"))
        }
    }
}

/// The `Content-Length`, if there is a valid one.
fn announced_length(headers: &HeaderMap) -> Option<usize> {
    headers.get(header::CONTENT_LENGTH)?.to_str().ok()?.parse().ok()
}

/// Whether reading failed because the body exceeded its limit.
fn is_length_limit(error: &axum::Error) -> bool {
    error.source().is_some_and(<dyn Error>::is::<LengthLimitError>)
}

/// Drains a refused body, for a while. Many clients read the response only once they have sent
/// everything, and would find the connection closed instead.
async fn discard(body: Body) {
    let mut body = Limited::new(body, DISCARDED_BYTES);
    let drain = async { while let Some(Ok(_)) = body.frame().await {} };
    // A client that sends more, or slowly, is disconnected.
    let _ = tokio::time::timeout(Duration::from_millis(DISCARDING_MS), drain).await;
}
