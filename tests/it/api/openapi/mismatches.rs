//! Tests that the check of responses can fail.

use axum::http::{HeaderValue, Method, StatusCode};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{
    DOCUMENT,
    schema::{Schema, Schemas},
};
use crate::api::fixture::{Fixture, Response, get};

const SPACE: &str = "/api/v1/spaces/nevsky";

/// The mismatches of a real response after a change to it.
async fn mismatches_after(change: impl FnOnce(&mut Response)) -> Vec<String> {
    let mut response = Fixture::with_space().await.send(get(SPACE)).await;
    change(&mut response);
    DOCUMENT.mismatches(&Method::GET, SPACE, &response)
}

#[tokio::test]
async fn undeclared_status() {
    let found = mismatches_after(|response| response.status = StatusCode::CREATED).await;
    assert_eq!(found, ["the status 201 is not declared"]);
}

#[tokio::test]
async fn undeclared_content_type() {
    let found = mismatches_after(|response| {
        response.headers.insert("content-type", HeaderValue::from_static("text/csv"));
    });
    assert_eq!(found.await, ["the content type \"text/csv\" is not declared"]);
}

#[tokio::test]
async fn undeclared_field() {
    let found = mismatches_after(|response| response.body["halls"][1]["colour"] = "red".into());
    assert_eq!(found.await, ["$.halls[1].colour is not declared"]);
}

#[tokio::test]
async fn field_of_another_type() {
    let found = mismatches_after(|response| response.body["name"] = 7.into()).await;
    assert_eq!(found, ["$.name is not of type [String]"]);
}

#[tokio::test]
async fn undeclared_operation() {
    let response = Fixture::with_space().await.send(get(SPACE)).await;
    let found = DOCUMENT.mismatches(&Method::GET, "/api/v1/nowhere", &response);
    assert_eq!(found, ["the operation is not declared"]);
}

#[tokio::test]
#[should_panic(expected = "does not fit the OpenAPI document")]
async fn the_fixture_checks_responses() {
    let mut app = Fixture::new();
    app.router = axum::Router::new().fallback(async || StatusCode::IM_A_TEAPOT);
    app.send(get(SPACE)).await;
}

#[test]
fn each_keyword_is_checked() {
    // A schema, a value that fits, one that does not, and the mismatch.
    let cases = r#"
        {"type": ["integer", "null"]} | null | 1.5 | $ is not of type [Integer, Null]
        {"enum": ["a"]} | "a" | "b" | $ breaks its `enum`
        {"format": "int32"} | 2147483647 | 2147483648 | $ breaks its `format`
        {"format": "int64"} | -1 | 9223372036854775808 | $ breaks its `format`
        {"format": "date"} | "2026-03-02" | "2026-03-02T10:00" | $ breaks its `format`
        {"format": "date-time"} | "2026-03-02T10:00:00Z" | "2026-03-02" | $ breaks its `format`
        {"minimum": 1} | 1 | 0 | $ breaks its `minimum`
        {"maximum": 1} | 1 | 2 | $ breaks its `maximum`
        {"minLength": 2} | "ab" | "я" | $ breaks its `minLength`
        {"maxLength": 1} | "я" | "ab" | $ breaks its `maxLength`
        {"pattern": "^a$"} | "a" | "ab" | $ breaks its `pattern`
        {"minItems": 1} | [0] | [] | $ breaks its `minItems`
        {"maxItems": 1} | [0] | [0, 0] | $ breaks its `maxItems`
        {"items": {"minimum": 1}} | [1] | [1, 0] | $[1] breaks its `minimum`
        {"required": ["a"]} | {"a": 0} | {} | $.a is missing
        {"propertyNames": {"maxLength": 1}} | {"a": 0} | {"ab": 0} | $.ab breaks its `maxLength`
        {"additionalProperties": false} | {} | {"a": 0} | $.a is not allowed
        {"additionalProperties": {"minimum": 1}} | {"a": 1} | {"a": 0} | $.a breaks its `minimum`
        A | {"a": 0} | {"a": 0, "b": 0} | $.b is not declared
        {"allOf": [A, B]} | {"a": 0, "b": 0} | {"a": 0, "b": 0, "c": 0} | $.c is not declared
        {"anyOf": [A, B]} | {"a": 0, "b": 0} | {} | $ fits no alternative: $.a is missing; $.b is missing
        {"oneOf": [A, B]} | {"b": 0} | {"a": 0, "b": 0} | $ fits several parts of a `oneOf`
        {"oneOf": [A, B]} | {"a": 0} | {"a": 0, "c": 0} | $.c is not declared
    "#;
    let schemas = json!({
        "A": {"properties": {"a": {}}, "required": ["a"]},
        "B": {"properties": {"b": {}}, "required": ["b"]},
    });
    let schemas: Schemas = serde_json::from_value(schemas).expect("schemas");

    for case in cases.trim().lines() {
        let columns: Vec<&str> = case.trim().split(" | ").collect();
        let schema = columns[0]
            .replace('A', r##"{"$ref": "#/components/schemas/A"}"##)
            .replace('B', r##"{"$ref": "#/components/schemas/B"}"##);
        let schema: Schema = serde_json::from_str(&schema).expect("a schema");
        let fitting: Value = serde_json::from_str(columns[1]).expect("JSON");
        let other: Value = serde_json::from_str(columns[2]).expect("JSON");

        assert_eq!(schemas.mismatches(&schema, &fitting), [""; 0], "{case}");
        assert_eq!(schemas.mismatches(&schema, &other), [columns[3]], "{case}");
    }
}

#[test]
fn unknown_keywords_are_refused() {
    for schema in [json!({"items": {"uniqueItems": true}}), json!({"format": "email"})] {
        assert!(Schema::deserialize(&schema).is_err(), "{schema}");
    }
}
