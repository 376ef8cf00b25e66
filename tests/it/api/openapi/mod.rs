//! The check that every response of the API fits the OpenAPI document, and tests of that document.

mod declarations;
mod document;
mod mismatches;
mod schema;

use std::sync::LazyLock;

use axum::http::Method;

use self::document::Document;
use super::fixture::Response;

static DOCUMENT: LazyLock<Document> = LazyLock::new(|| {
    serde_json::from_str(mesto_api::openapi_document())
        .expect("the check knows every keyword of the document")
});

/// Reads the document now, so that the time for it does not count against a test's deadline later.
pub(super) fn prepare() {
    LazyLock::force(&DOCUMENT);
}

/// Asserts that the document declares this response to a request. A page is not checked.
pub(super) fn assert_declared(method: &Method, uri: &str, response: &Response) {
    let mismatches = DOCUMENT.mismatches(method, uri, response);
    assert!(
        mismatches.is_empty(),
        "the response to {method} {uri} does not fit the OpenAPI document:\n{}\n{response:?}",
        mismatches.join("\n")
    );
}
