//! Tests that the declarations of the OpenAPI document agree with each other.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::api::conventions::resolve;

/// The names that stand for more than one schema.
fn ambiguous_names(schemas: &[(String, Value)]) -> BTreeSet<&str> {
    // A list has the schema of its items inside it, which the document then names after them.
    let items = schemas.iter().filter_map(|(name, list)| {
        Some((name.strip_prefix("ListBody_")?, &list["properties"]["items"]["items"]))
    });
    let all = schemas.iter().map(|(name, schema)| (name.as_str(), schema)).chain(items);

    let mut first_by_name = BTreeMap::new();
    all.filter(|(name, schema)| *first_by_name.entry(*name).or_insert(*schema) != *schema)
        .map(|(name, _)| name)
        .collect()
}

fn declared_schemas() -> Vec<(String, Value)> {
    let schemas = mesto_api::declared_schemas().into_iter();
    schemas.map(|(name, schema)| (name, json!(schema))).collect()
}

/// The document would keep only one of two schemas with the same name.
#[test]
fn schema_names_are_unique() {
    let schemas = declared_schemas();
    let ambiguous = ambiguous_names(&schemas);
    assert!(ambiguous.is_empty(), "different types share these names: {ambiguous:?}");
}

#[test]
fn a_shared_name_is_found() {
    let mut schemas = declared_schemas();
    schemas.push(("BookingBody".to_owned(), json!({"type": "string"})));
    schemas.push(("ListBody_ProblemBody".to_owned(), json!({"type": "object"})));
    assert_eq!(ambiguous_names(&schemas), BTreeSet::from(["BookingBody", "ProblemBody"]));
}

/// A handler that asked for a parameter under another name would always answer `not_found`.
#[test]
fn path_parameters_match_their_routes() {
    let document: Value = serde_json::from_str(mesto_api::openapi_document()).expect("JSON");

    for (path, operations) in document["paths"].as_object().expect("paths") {
        let in_route: Vec<&str> =
            path.split('/').filter_map(|part| part.strip_circumfix('{', '}')).collect();

        for (method, operation) in operations.as_object().expect("operations") {
            let parameters = operation["parameters"].as_array().expect("parameters");
            let described: Vec<&str> = parameters
                .iter()
                .map(|parameter| resolve(&document, parameter))
                .filter(|parameter| parameter["in"] == "path")
                .filter_map(|parameter| parameter["name"].as_str())
                .collect();
            assert_eq!(described, in_route, "{method} {path}");
        }
    }
}
