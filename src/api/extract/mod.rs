//! Request extractors: JSON bodies, queries, path segments and idempotency keys.
//!
//! Each failure is a [`Problem`].
//!
//! A body is limited in size before it is parsed, must be declared as JSON, and may have no unknown
//! field. A write takes no query string and may carry an `Idempotency-Key`; a read takes the
//! consistency parameters and its own, and no other. Two bodies under the same key are compared in
//! a canonical form, which ignores white space and the order of members.

mod body;
mod client;
mod headers;
mod json;
pub(crate) mod path;
mod query;

use std::sync::Arc;

use axum::{
    extract::{FromRequest, FromRequestParts, Request},
    http::Extensions,
};
use serde::de::DeserializeOwned;
use serde_json::Value;

pub use self::body::{has_media_type, read, read_upload};
use self::{
    body::read_text,
    headers::idempotency_key,
    json::{bounded, canonical, is_json, json_body, malformed, parse},
};
pub use self::{
    client::{ClientAddress, ClientName, OwnTls, host_of, is_forwarded_https},
    headers::{IDEMPOTENCY_KEY, IfMatch, log_index},
    query::{
        LOG_INDEXES, NoParameters, PageOf, Paging, Parameters, Query, RawQuery, address_in_query,
        bad_query, time_in_query,
    },
};
pub(crate) use self::{
    client::{OtherMachine, is_from_this_machine, note_untrusted_proxy},
    path::InPath,
    query::split_query,
};
pub use crate::auth::{
    Administrator, Anyone, AtDevice, Operator, SignedIn, SigningOut, StaffMember,
};
use mesto_booking::Fingerprint;
use mesto_service::shared::{IMAGE_FILE_BYTES, Limits};
use mesto_service::{Consistency, Context, Failure, FieldError, IdempotencyKey, Write};

use crate::{
    App,
    problem::{Code, Outcome, Problem},
    spaces::wire::{json_of_toml, line_in_toml},
    wire::Fields,
};

/// A JSON body of the usual length, with the idempotency data of the write.
#[derive(Debug)]
pub struct Json<T> {
    pub value: T,
    /// The client's key, and the fingerprint of the request.
    pub write: Write,
}

/// The JSON body of a read: with the consistency parameters of a read, and without a key.
#[derive(Debug)]
pub struct JsonRead<T> {
    pub context: Context,
    pub value: T,
    pub consistency: Consistency,
}

/// As [`Json`], for whole spaces and pages of imports.
#[derive(Debug)]
pub struct LargeJson<T>(pub Json<T>);

/// As [`LargeJson`], in JSON or in TOML.
#[derive(Debug)]
pub struct Document<T> {
    pub json: Json<T>,
    /// The text, if it was TOML.
    toml: Option<String>,
}

impl<T> Document<T> {
    /// Turns a failure into a problem in which each invalid field of a TOML text has its line.
    pub fn problem(&self, failure: Failure) -> Problem {
        match &self.toml {
            Some(text) => with_lines(failure.into(), text),
            None => failure.into(),
        }
    }
}

/// Adds its line in the TOML text to each invalid field of a problem.
fn with_lines(problem: Problem, toml: &str) -> Problem {
    // The problem is built anew below, which would lose an unknown outcome.
    if problem.code() != Code::InvalidFields || problem.outcome() == Outcome::Unknown {
        return problem;
    }

    let line_of = line_in_toml(toml);
    let mut errors = problem.errors().to_vec();
    for error in &mut errors {
        if let Some(line) = line_of(&error.pointer) {
            error.detail = format!("{} (line {line})", error.detail);
        }
    }

    Problem::fields(errors)
}

/// As [`Json`], where everything in the body may be left out, and the body too.
#[derive(Debug)]
pub struct JsonOrNothing<T>(pub Json<T>);

/// A write whose body is optional. As with [`NoBody`], an empty body or an empty object is taken
/// under any media type.
#[derive(Debug)]
pub struct OptionalBody<T>(pub Json<T>);

/// A write without a body; an empty object is taken too.
#[derive(Debug)]
pub struct NoBody {
    /// The client's key, and the fingerprint of the request.
    pub write: Write,
}

impl<T: DeserializeOwned> FromRequest<Arc<App>> for Json<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<App>) -> Result<Self, Problem> {
        let limits = app.service.limits();
        read_json(request, limits, limits.body_bytes).await
    }
}

impl<T: DeserializeOwned> FromRequest<Arc<App>> for JsonRead<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<App>) -> Result<Self, Problem> {
        let (mut parts, body) = request.into_parts();
        let query = Query::<NoParameters>::from_request_parts(&mut parts, app).await?;
        let context = context_of(&parts.extensions);

        let request = Request::from_parts(parts, body);
        let limits = app.service.limits();
        let body = json_body(request, limits, limits.body_bytes).await?;
        Ok(Self { context, value: parse(&body)?, consistency: query.consistency })
    }
}

impl<T: DeserializeOwned> FromRequest<Arc<App>> for LargeJson<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<App>) -> Result<Self, Problem> {
        let limits = app.service.limits();
        read_json(request, limits, limits.page_body_bytes).await.map(Self)
    }
}

impl<T: DeserializeOwned> FromRequest<Arc<App>> for Document<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<App>) -> Result<Self, Problem> {
        if !has_media_type(request.headers(), "application/toml") {
            let LargeJson(json) = LargeJson::from_request(request, app).await?;
            return Ok(Self { json, toml: None });
        }

        let head = write_head(&request)?;
        let limits = app.service.limits();
        let text = read_text(request, limits, limits.page_body_bytes, Code::MalformedToml).await?;
        let document = json_of_toml(&text).map_err(|why| Problem::new(Code::MalformedToml, why))?;

        // The same document is the same request, whichever way it is written.
        let canonical = document.to_string();
        let value = parse(canonical.as_bytes()).map_err(|problem| with_lines(problem, &text))?;
        let write = head.into_write(canonical.as_bytes());
        Ok(Self { json: Json { value, write }, toml: Some(text) })
    }
}

impl<T: DeserializeOwned + Default> FromRequest<Arc<App>> for JsonOrNothing<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<App>) -> Result<Self, Problem> {
        let limits = app.service.limits();
        let head = write_head(&request)?;
        let is_declared = is_json(request.headers());
        let text = read_text(request, limits, limits.body_bytes, Code::MalformedJson).await?;

        // Generated clients declare JSON even when they send no body.
        if text.is_empty() {
            return Ok(Self(Json { value: T::default(), write: head.into_write(b"{}") }));
        }
        if !is_declared {
            return Err(Problem::new(
                Code::UnsupportedMediaType,
                "send the body as application/json",
            ));
        }

        let value = parse(text.as_bytes())?;
        Ok(Self(Json { value, write: head.into_write(canonical(text.as_bytes())?.as_bytes()) }))
    }
}

impl<T: DeserializeOwned> FromRequest<Arc<App>> for OptionalBody<T> {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<App>) -> Result<Self, Problem> {
        let head = write_head(&request)?;
        let limits = app.service.limits();
        let text = read_text(request, limits, limits.body_bytes, Code::MalformedJson).await?;

        let body = if text.is_empty() { b"{}" } else { text.as_bytes() };
        let value = parse(body)?;
        let canonical = canonical(body)?;

        // The fingerprint of no fields is that of `NoBody`, which such a route may have had before
        // an upgrade.
        let canonical = if canonical == "{}" { "" } else { &canonical };
        Ok(Self(Json { value, write: head.into_write(canonical.as_bytes()) }))
    }
}

impl FromRequest<Arc<App>> for NoBody {
    type Rejection = Problem;

    async fn from_request(request: Request, app: &Arc<App>) -> Result<Self, Problem> {
        let head = write_head(&request)?;
        let limits = app.service.limits();
        let body = read(request, limits, limits.body_bytes).await?;

        if !body.is_empty() {
            require_empty_object(&body)?;
        }
        Ok(Self { write: head.into_write(b"") })
    }
}

/// Refuses any body but `{}`, and names its first few fields.
fn require_empty_object(body: &[u8]) -> Result<(), Problem> {
    let value: Value = serde_json::from_slice(body).map_err(|error| malformed(body, &error))?;
    let Value::Object(members) = value else {
        return Err(Problem::field("", "wrong_type", "this call takes no body"));
    };
    if members.is_empty() {
        return Ok(());
    }

    let errors = members.keys().take(8).map(|name| {
        FieldError::new(
            &format!("/{}", bounded(name)),
            "unknown_field",
            "this call takes no fields",
        )
    });
    Err(Problem::fields(errors.collect()))
}

/// A write whose body is an image file, under any media type. A handler must extract the caller
/// before it.
#[derive(Debug)]
pub struct ImageUpload {
    pub file: bytes::Bytes,
    pub write: Write,
}

impl FromRequest<Arc<App>> for ImageUpload {
    type Rejection = Problem;

    async fn from_request(request: Request, _: &Arc<App>) -> Result<Self, Problem> {
        let head = write_head(&request)?;
        if has_media_type(request.headers(), "multipart/form-data") {
            let why = "send the file itself as the body, not a form";
            return Err(Problem::new(Code::UnsupportedMediaType, why));
        }

        let file = read_upload(request, IMAGE_FILE_BYTES).await?;
        let write = head.into_write(&file);
        Ok(Self { file, write })
    }
}

/// The parts of a write other than its body.
struct WriteHead {
    context: Context,
    method: String,
    path: String,
    key: Option<IdempotencyKey>,
}

impl WriteHead {
    /// Completes the write with the canonical form of its body. The fingerprint tells a retry from
    /// another request under the same key.
    fn into_write(self, canonical: &[u8]) -> Write {
        let fingerprint =
            Fingerprint::of(&[self.method.as_bytes(), self.path.as_bytes(), canonical]);
        Write {
            terms_start: Default::default(),
            max_amount: None,
            context: self.context,
            key: self.key,
            fingerprint,
        }
    }
}

/// The request's context, which the middleware has inserted.
pub fn context_of(extensions: &Extensions) -> Context {
    let context = extensions.get::<Context>().cloned();
    context.unwrap_or_else(|| Context::new("none"))
}

/// Marks a write whose query parameters another extractor has checked.
#[derive(Clone, Copy)]
pub(crate) struct QueryIsRead;

/// Checks and keeps what a write has besides its body, before reading the body consumes the
/// request.
fn write_head(request: &Request) -> Result<WriteHead, Problem> {
    let query = request.uri().query().unwrap_or("").as_bytes();
    if let Some((name, _)) = form_urlencoded::parse(query).next()
        && request.extensions().get::<QueryIsRead>().is_none()
    {
        return Err(bad_query(&bounded(&name), "a write takes no query parameters"));
    }

    Ok(WriteHead {
        context: context_of(request.extensions()),
        method: request.method().to_string(),
        path: request.uri().path().to_owned(),
        key: idempotency_key(request.headers())?,
    })
}

/// Reads and parses the JSON body of a write.
async fn read_json<T: DeserializeOwned>(
    request: Request,
    limits: &Limits,
    max_bytes: usize,
) -> Result<Json<T>, Problem> {
    let head = write_head(&request)?;
    let body = json_body(request, limits, max_bytes).await?;

    let value = parse(&body)?;
    let write = head.into_write(canonical(&body)?.as_bytes());
    Ok(Json { value, write })
}

/// As [`Fields::finish`], with the failure as a problem.
pub fn finish<T>(fields: Fields, value: Option<T>) -> Result<T, Problem> {
    fields.finish(value).map_err(Problem::from)
}
