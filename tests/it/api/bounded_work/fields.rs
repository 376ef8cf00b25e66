//! Finds the dates, months, instants and numbers that the OpenAPI document lets a request have.

use std::collections::BTreeMap;

use serde_json::Value;

/// The last words of the names of texts that hold dates, though their schemas may not say so.
const DATE_WORDS: [&str; 10] =
    ["at", "on", "from", "until", "since", "date", "month", "except", "include", "rrule"];

pub(super) struct Operation {
    pub(super) method: String,
    /// Without `/api/v1`.
    pub(super) path: String,
    /// The pointer of each field into a request's parts, and its documented maximum.
    pub(super) fields: BTreeMap<String, Option<u64>>,
}

pub(super) fn operations(document: &Value) -> Vec<Operation> {
    let mut found = Vec::new();
    for (path, methods) in members(&document["paths"]) {
        for (method, described) in members(methods) {
            let path = path.trim_start_matches("/api/v1").to_owned();
            let mut operation =
                Operation { method: method.to_uppercase(), path, fields: BTreeMap::new() };

            for parameter in items(&described["parameters"]) {
                operation.add_parameter(document, resolve(document, parameter));
            }
            let body = &described["requestBody"]["content"]["application/json"]["schema"];
            operation.add(document, body, "/body", "");
            found.push(operation);
        }
    }
    found
}

impl Operation {
    fn add_parameter(&mut self, document: &Value, parameter: &Value) {
        let name = parameter["name"].as_str().expect("a name");
        let segment = self.path.split('/').position(|segment| segment == format!("{{{name}}}"));
        let pointer = match (parameter["in"].as_str(), segment) {
            (Some("query"), _) => format!("/query/{name}"),
            (Some("path"), Some(position)) => format!("/path/{position}"),
            _ => return,
        };
        self.add(document, &parameter["schema"], &pointer, name);
    }

    fn add(&mut self, document: &Value, schema: &Value, pointer: &str, name: &str) {
        let schema = resolve(document, schema);
        for choice in ["oneOf", "anyOf", "allOf"].into_iter().flat_map(|key| items(&schema[key])) {
            self.add(document, choice, pointer, name);
        }
        for (name, property) in members(&schema["properties"]) {
            self.add(document, property, &format!("{pointer}/{name}"), name);
        }
        if let Some(item) = schema.get("items") {
            self.add(document, item, &format!("{pointer}/0"), name);
        }

        let types = schema["type"].to_string();
        let is_number = types.contains("integer") || types.contains("number");
        if is_number || (types.contains("string") && holds_date(schema, name)) {
            self.fields.insert(pointer.to_owned(), schema["maximum"].as_u64());
        }
    }
}

fn holds_date(schema: &Value, name: &str) -> bool {
    let text = |key: &str| schema[key].as_str().unwrap_or_default();
    text("format").starts_with("date")
        || text("pattern").contains("-(0[1-9]|1[0-2])")
        || text("example").parse::<jiff::civil::Date>().is_ok()
        || name.rsplit('_').next().is_some_and(|word| DATE_WORDS.contains(&word))
}

fn resolve<'a>(document: &'a Value, value: &'a Value) -> &'a Value {
    match value["$ref"].as_str() {
        Some(reference) => document.pointer(&reference[1..]).expect("a reference has a target"),
        None => value,
    }
}

pub(super) fn members(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

pub(super) fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}
