//! The operations of the OpenAPI document that write, and their optional fields.

use std::sync::Arc;

use serde_json::Value;

use super::Target;

/// The beginnings of the operations that need another party, and so are not drawn. The simulator's
/// clients play those parties.
const NEED_ANOTHER_PARTY: &[&str] = &[
    // Nodes, and their keys and files.
    "/cluster/",
    // An identity provider.
    "/admin/identity-providers",
    "/admin/password-sign-in",
    // A mail server, or a token from an email.
    "/admin/outbox/",
    "/attendance",
    "/email-verifications/",
    "/me/team/invitations/{id}/accept",
    "/password-resets/confirm",
    "/requests/",
    // The receiver of a webhook.
    "/admin/webhooks/{id}/messages/",
    // An authenticator app.
    "/me/totp",
    "/admin/users/{user}/totp",
    // A door.
    "/spaces/{space}/entries",
];

/// The fields that an operation always refuses, because it shares its schema with another: the
/// desks and zones of a new hall have no ids yet.
const REFUSED: &[(&str, &str)] =
    &[("/admin/spaces/{slug}/halls", "/desks/id"), ("/admin/spaces/{slug}/halls", "/zones/id")];

pub(super) struct Document {
    json: Value,
    pub(super) operations: Vec<Arc<Operation>>,
    pub(super) targets: Vec<Target>,
}

pub(super) struct Operation {
    pub(super) method: &'static str,
    /// Without `/api/v1`.
    pub(super) path: String,
    /// The schema of its body.
    pub(super) body: Option<Value>,
    /// The optional fields of the body, at any depth.
    pub(super) fields: Vec<String>,
}

impl Document {
    pub(super) fn read(text: &str) -> Document {
        let json: Value = serde_json::from_str(text).expect("the document is JSON");
        let mut document = Document { json, operations: Vec::new(), targets: Vec::new() };

        let mut operations = Vec::new();
        for (path, methods) in document.json["paths"].as_object().expect("it has paths") {
            let path = path.trim_prefix("/api/v1");
            if !NEED_ANOTHER_PARTY.iter().any(|beginning| path.starts_with(beginning)) {
                let writes = ["POST", "PUT", "PATCH", "DELETE"].into_iter();
                operations.extend(writes.filter_map(|it| document.operation(it, path, methods)));
            }
        }

        for (position, operation) in operations.iter().enumerate() {
            let fields = [String::new()].into_iter().chain(operation.fields.iter().cloned());
            document.targets.extend(fields.map(|field| Target { operation: position, field }));
        }
        document.operations = operations;
        document
    }

    /// `None` if the path lacks the method, or takes a file.
    fn operation(&self, method: &'static str, path: &str, all: &Value) -> Option<Arc<Operation>> {
        let described = all.get(method.to_lowercase())?;
        let body = match described.get("requestBody") {
            Some(body) => Some(body["content"].get("application/json")?["schema"].clone()),
            None => None,
        };

        let mut fields = Vec::new();
        if let Some(schema) = &body {
            self.add_optional_fields(schema, "", &mut fields);
        }
        fields.retain(|field| !REFUSED.contains(&(path, field)));
        Some(Arc::new(Operation { method, path: path.to_owned(), body, fields }))
    }

    fn add_optional_fields(&self, schema: &Value, pointer: &str, fields: &mut Vec<String>) {
        let schema = self.resolve(schema);
        if let Some(item) = schema.get("items") {
            self.add_optional_fields(item, pointer, fields);
        }
        for (name, property) in schema["properties"].as_object().into_iter().flatten() {
            let pointer = format!("{pointer}/{name}");
            self.add_optional_fields(property, &pointer, fields);
            if !is_required(schema, name) {
                fields.push(pointer);
            }
        }
    }

    /// Follows references, and the choice between a value and `null`.
    pub(super) fn resolve<'a>(&'a self, schema: &'a Value) -> &'a Value {
        if let Some(reference) = schema["$ref"].as_str() {
            let target = self.json.pointer(reference.trim_prefix("#"));
            return self.resolve(target.expect("a reference has a target"));
        }
        let mut choices = schema["oneOf"].as_array().into_iter().flatten();
        choices
            .find(|choice| choice["type"] != "null")
            .map_or(schema, |choice| self.resolve(choice))
    }
}

impl Operation {
    /// The optional fields of `field`, and of the objects that contain it.
    pub(super) fn fields_around(&self, field: &str) -> impl Iterator<Item = &String> {
        self.fields.iter().filter(move |other| {
            let (parent, _) = other.rsplit_once('/').unwrap_or_default();
            is_within(field, parent) && !is_within(field, other)
        })
    }
}

/// Whether `field` is `outer`, or a part of it.
pub(super) fn is_within(field: &str, outer: &str) -> bool {
    field.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

pub(super) fn is_required(schema: &Value, name: &str) -> bool {
    schema["required"].as_array().is_some_and(|names| names.iter().any(|other| other == name))
}

pub(super) fn name_of(pointer: &str) -> &str {
    pointer.rsplit('/').next().unwrap_or_default()
}

pub(super) fn without_positions(pointer: &str) -> String {
    let names: Vec<_> = pointer.split('/').filter(|part| part.parse::<usize>().is_err()).collect();
    names.join("/")
}
