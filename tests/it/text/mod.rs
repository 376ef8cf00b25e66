//! Tests of text as people type, paste and save it, in the API, the pages and the configuration.

mod addresses;
mod files;
mod forms;
mod meetings;
mod names;
mod passwords;

use serde_json::Value;

use crate::api::fixture::{Call, Fixture, OPERATOR, Response};

const SPACE: &str = "/api/v1/admin/spaces/nevsky";
const SETTINGS: &str = "/api/v1/admin/settings";

/// Sends a body as the operator.
async fn send(app: &Fixture, call: Call, body: &Value) -> Response {
    app.send(call.token(OPERATOR).json(body)).await
}

#[track_caller]
fn succeeded(response: Response) -> Value {
    assert!(response.status.is_success(), "{}", response.text);
    response.body
}

/// Asserts that the first invalid field is this one, and that its message contains `words`.
#[track_caller]
fn refused_at(response: &Response, pointer: &str, code: &str, words: &str) {
    response.is_problem(422, "invalid_fields");
    let error = &response.body["errors"][0];
    assert_eq!((&error["pointer"], &error["code"]), (&pointer.into(), &code.into()));
    let detail = error["detail"].as_str().expect("a detail");
    assert!(detail.contains(words), "{detail}");
}
