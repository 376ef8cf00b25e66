//! API documentation endpoints: the OpenAPI document, Swagger UI and the list of problem codes.
//!
//! Swagger UI's files are compiled in; nothing is loaded from another host, and the content
//! security policy says so.

use std::sync::{Arc, LazyLock};

use axum::{
    Router,
    body::Body,
    extract::Request,
    http::{HeaderMap, HeaderValue, Response, header},
    middleware::{self, Next},
    response::{Html, IntoResponse},
};
use utoipa_swagger_ui::{Config, SwaggerUi};

use crate::{App, middleware::compression::Document, openapi_document, problem::Code};

const DOCUMENT_PATH: &str = "/api/v1/openapi.json";
const BROWSER_PATH: &str = "/api/docs";
const CONTENT_SECURITY_POLICY: &str = "default-src 'self'; style-src 'self' 'unsafe-inline'; \
    img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

/// The OpenAPI document
///
/// Compressed with gzip for clients that accept gzip.
#[utoipa::path(
    get,
    path = "/api/v1/openapi.json",
    tag = "docs",
    operation_id = "show_openapi",
    security(()),
    params(
        (
            "If-None-Match" = Option<String>,
            Header,
            description = "The `ETag` of the document that you already have",
        ),
    ),
    responses(
        (status = 200, description = "The document", body = serde_json::Value),
        (status = 304, description = "It has not changed"),
    ),
)]
pub(super) async fn openapi(headers: HeaderMap) -> Response<Body> {
    static DOCUMENT: LazyLock<Document> =
        LazyLock::new(|| Document::new("application/json", openapi_document()));
    DOCUMENT.respond(&headers)
}

/// The list of problems
///
/// Every code that a problem may have, for people.
#[utoipa::path(
    get,
    path = "/api/docs/problems",
    tag = "docs",
    operation_id = "explain_problems",
    security(()),
    responses((status = 200, description = "The list", body = String, content_type = "text/html")),
)]
pub(super) async fn problems() -> Response<Body> {
    let rows: String = Code::ALL.iter().copied().map(problem_row).collect();
    let page = format!(
        "<!doctype html>\n\
         <html lang=\"en\"><head><meta charset=\"utf-8\"><title>Mesto: problems</title>\n\
         <style>body{{font-family:sans-serif;max-width:60rem;margin:2rem auto;padding:0 1rem}}\
         td,th{{text-align:left;padding:.3rem .8rem .3rem 0;vertical-align:top}}\
         tr:target{{background:#ffd}}</style>\n\
         </head><body><h1>Problems</h1>\n\
         <p>Each failure is an RFC 9457 problem with one of these codes. <em>Retry</em> says \
         whether the same request may succeed later without being changed.</p>\n\
         <table><thead><tr><th>Code</th><th>Status</th><th>Retry</th><th>Meaning</th></tr>\
         </thead>\n\
         <tbody>\n{rows}</tbody></table></body></html>\n"
    );

    let mut response = Html(page).into_response();
    response
        .headers_mut()
        .insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(CONTENT_SECURITY_POLICY));
    response
}

/// One row of the list of problems. Its `id` is the fragment that a problem's `type` links to.
fn problem_row(code: Code) -> String {
    let name = code.as_str();
    let status = code.status().as_u16();
    let retry = if code.retryable() { "yes" } else { "no" };
    let title = code.title();

    format!(
        "<tr id=\"{name}\"><td><code>{name}</code></td><td>{status}</td><td>{retry}</td>\
         <td>{title}</td></tr>\n"
    )
}

/// The routes of Swagger UI.
pub(super) fn swagger_ui() -> Router<Arc<App>> {
    let router: Router<Arc<App>> =
        SwaggerUi::new(BROWSER_PATH).config(Config::from(DOCUMENT_PATH)).into();
    router.layer(middleware::from_fn(content_security_policy))
}

async fn content_security_policy(request: Request, next: Next) -> Response<Body> {
    let mut response = next.run(request).await;
    response
        .headers_mut()
        .insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(CONTENT_SECURITY_POLICY));
    response
}
