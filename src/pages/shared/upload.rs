//! File uploads: forms with `enctype="multipart/form-data"`, for administrators only.

use std::sync::Arc;

use axum::{
    extract::{FromRequest, FromRequestParts, Request},
    http::header,
};
use bytes::Bytes;
use http_body_util::{BodyExt, Full};
use mesto_api::{
    App,
    extract::{has_media_type, read_upload},
    problem::{Code, Problem},
};

use super::{
    context::PageContext,
    csrf,
    form::{self, Form, MAX_FIELDS},
};
use crate::PageError;

/// A form with files, checked like any other [`Form`]. `MAX_BYTES` limits its files together; its
/// other fields get the usual limit on top. The body is read only after the visitor is known to be
/// an administrator.
///
/// A URL-encoded form is taken too, as one without files.
#[derive(Debug)]
pub struct Upload<const MAX_BYTES: usize> {
    /// The fields that are not files. Its [`write`](Form::write) covers the files too.
    pub form: Form,
    files: Vec<UploadedFile>,
}

#[derive(Debug, Clone)]
pub struct UploadedFile {
    field: String,
    /// The name that the browser gave: user text, and no path to be used.
    pub name: String,
    pub bytes: Bytes,
}

/// One field of a multipart body.
struct MultipartField {
    field: String,
    file_name: Option<String>,
    bytes: Bytes,
}

impl<const MAX_BYTES: usize> Upload<MAX_BYTES> {
    /// The file of a field; `None` if none was chosen.
    pub fn file(&self, field: &str) -> Option<&UploadedFile> {
        self.files.iter().find(|file| file.field == field)
    }
}

impl<const MAX_BYTES: usize> FromRequest<Arc<App>> for Upload<MAX_BYTES> {
    type Rejection = PageError;

    async fn from_request(request: Request, app: &Arc<App>) -> Result<Self, PageError> {
        let (form, files) = read(request, app, MAX_BYTES).await?;
        Ok(Self { form, files })
    }
}

/// Reads the body, and returns the checked form and its files.
async fn read(
    request: Request,
    app: &Arc<App>,
    max_bytes: usize,
) -> Result<(Form, Vec<UploadedFile>), PageError> {
    let (mut head, body) = request.into_parts();
    let ctx = PageContext::from_request_parts(&mut head, app).await?;
    ctx.admin()?;

    if !has_media_type(&head.headers, "multipart/form-data") {
        let form = Form::from_request(Request::from_parts(head, body), app).await?;
        return Ok((form, Vec::new()));
    }
    if !csrf::is_same_origin(&head.headers) {
        return Err(csrf::refused().into());
    }

    let path = head.uri.path().to_owned();
    let media_type = head
        .headers
        .get(header::CONTENT_TYPE)
        .and_then(|value| value.to_str().ok())
        .unwrap_or_default()
        .to_owned();
    let body_bytes = max_bytes + app.service().limits().body_bytes;
    let body = match read_upload(Request::from_parts(head, body), body_bytes).await {
        Ok(body) => body,
        Err(problem) if problem.code() == Code::PayloadTooLarge => {
            return Err(too_large(max_bytes).into());
        }
        Err(problem) => return Err(problem.into()),
    };

    let mut pairs = Vec::new();
    let mut files = Vec::new();
    let malformed = |_| Problem::new(Code::BadRequest, "the body is not multipart/form-data");
    for part in parts(&media_type, body).await.map_err(malformed)? {
        match part.file_name {
            None => pairs.push((part.field, String::from_utf8_lossy(&part.bytes).into())),
            // A browser sends a file input in which nothing was chosen as an empty file without a
            // name.
            Some(name) if name.is_empty() && part.bytes.is_empty() => {}
            Some(name) => {
                pairs.push(form::stand_in_for_file(&part.field, &part.bytes));
                files.push(UploadedFile { field: part.field, name, bytes: part.bytes });
            }
        }
    }

    let form = Form::checked(&ctx, path, pairs, false)?;
    if files.iter().map(|file| file.bytes.len()).sum::<usize>() > max_bytes {
        return Err(too_large(max_bytes).into());
    }
    Ok((form, files))
}

fn too_large(max_bytes: usize) -> Problem {
    let why = format!("the files may have {max_bytes} bytes");
    Problem::new(Code::PayloadTooLarge, why).with("max_file_bytes", max_bytes)
}

/// Splits a multipart body into its fields. Stops after more parts than a form may have.
async fn parts(media_type: &str, body: Bytes) -> multer::Result<Vec<MultipartField>> {
    let boundary = multer::parse_boundary(media_type)?;
    let mut multipart = multer::Multipart::new(Full::new(body).into_data_stream(), boundary);
    let mut parts = Vec::new();
    while parts.len() <= MAX_FIELDS
        && let Some(field) = multipart.next_field().await?
    {
        parts.push(MultipartField {
            field: field.name().unwrap_or_default().to_owned(),
            file_name: field.file_name().map(str::to_owned),
            bytes: field.bytes().await?,
        });
    }
    Ok(parts)
}
