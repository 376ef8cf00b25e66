//! The OpenAPI document: operations, parameters, bodies, statuses, headers, enums and schema names.

use serde_json::{Value, json};

use super::surface::Surface;
use super::{assert_compatible, assert_compatible_with_all, assert_reported};
use crate::released::{FORMAT_6, Release};

#[derive(Clone, Copy, PartialEq)]
enum Direction {
    Request,
    Response,
}

struct Walk<'a> {
    document: &'a Value,
    surface: Surface,
    /// The references that lead to the current schema, to stop at a recursive one.
    ancestors: Vec<&'a str>,
}

fn members(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a string")
}

impl<'a> Walk<'a> {
    fn resolve(&self, value: &'a Value) -> &'a Value {
        let Some(reference) = value["$ref"].as_str() else {
            return value;
        };
        let target = self.document.pointer(reference.trim_start_matches('#'));
        target.unwrap_or_else(|| panic!("{reference} leads nowhere"))
    }

    fn operation(&mut self, at: &str, operation: &'a Value) {
        self.surface.offer(at);
        let id = text(&operation["operationId"]);
        self.surface.offer(format!("{at} operationId {id}"));
        if items(&operation["security"]).any(|way| *way == json!({})) {
            self.surface.offer(format!("{at} without a token"));
        }
        for parameter in items(&operation["parameters"]) {
            let parameter = self.resolve(parameter);
            let name = format!("{} {}", text(&parameter["in"]), text(&parameter["name"]));
            if parameter["required"] == true {
                self.surface.demand(at, format!("requires {name}"));
            }
            let at = format!("{at} {name}");
            self.schema(&at, &parameter["schema"], Direction::Request);
        }
        let body = self.resolve(&operation["requestBody"]);
        if body["required"] == true {
            self.surface.demand(at, "requires a body");
        }
        self.content(&format!("{at} request"), body, Direction::Request);
        for (status, response) in members(&operation["responses"]) {
            let at = format!("{at} {status}");
            let response = self.resolve(response);
            self.surface.offer(&at);
            for (name, _) in members(&response["headers"]) {
                self.surface.offer(format!("{at} header {name}"));
            }
            self.content(&at, response, Direction::Response);
        }
    }

    fn content(&mut self, at: &str, body: &'a Value, direction: Direction) {
        for (media_type, content) in members(&body["content"]) {
            let at = format!("{at} {media_type} $");
            self.schema(&at, &content["schema"], direction);
        }
    }

    /// The parts of `allOf`, `oneOf` and `anyOf` all count as the schema itself.
    fn schema(&mut self, at: &str, schema: &'a Value, direction: Direction) {
        if schema["writeOnly"] == true && matches!(direction, Direction::Response) {
            return;
        }

        self.surface.offer(at);
        if let Some(reference) = schema["$ref"].as_str() {
            if !self.ancestors.contains(&reference) {
                self.ancestors.push(reference);
                self.schema(at, self.resolve(schema), direction);
                self.ancestors.pop();
            }
            return;
        }
        for keyword in ["allOf", "oneOf", "anyOf"] {
            for part in items(&schema[keyword]) {
                self.schema(at, part, direction);
            }
        }
        for (name, property) in members(&schema["properties"]) {
            self.schema(&format!("{at}.{name}"), property, direction);
        }
        for keyword in ["items", "additionalProperties"] {
            if schema[keyword].is_object() {
                self.schema(&format!("{at}[]"), &schema[keyword], direction);
            }
        }
        for value in items(&schema["enum"]) {
            self.surface.offer(format!("{at} = {value}"));
        }
        self.constraints(at, schema, direction);
    }

    fn constraints(&mut self, at: &str, schema: &Value, direction: Direction) {
        let surface = &mut self.surface;
        let types = items(&schema["type"]).map(text);
        let types = types.chain(schema["type"].as_str());
        let required = items(&schema["required"]).map(text);
        if direction == Direction::Response {
            types.for_each(|name| surface.demand(at, format!("may be {name}")));
            required.for_each(|name| surface.offer(format!("{at} always has {name}")));
            return;
        }
        // The releases described an optional body as nullable, but refused `null` as a body.
        let types = types.filter(|name| !(*name == "null" && at.ends_with(" $")));
        types.for_each(|name| surface.offer(format!("{at} may be {name}")));
        required.for_each(|name| surface.demand(at, format!("requires {name}")));
        for keyword in ["enum", "pattern"] {
            if !schema[keyword].is_null() {
                surface.demand(at, format!("is limited by {keyword}"));
            }
        }
        let lower = ["minimum", "minLength", "minItems"].map(|keyword| (keyword, 1));
        let upper = ["maximum", "maxLength", "maxItems"].map(|keyword| (keyword, -1));
        for (keyword, sign) in lower.into_iter().chain(upper) {
            if let Some(bound) = schema[keyword].as_i64() {
                surface.limit(at, format!("has a stricter {keyword}"), sign * bound);
            }
        }
    }
}

fn surface(document: &Value) -> Surface {
    let mut walk = Walk { document, surface: Surface::default(), ancestors: Vec::new() };
    for (path, operations) in members(&document["paths"]) {
        for (method, operation) in members(operations) {
            walk.operation(&format!("{method} {path}"), operation);
        }
    }
    for (name, _) in members(&document["components"]["schemas"]) {
        walk.surface.offer(format!("schema {name}"));
    }
    walk.surface
}

fn released(release: Release) -> Value {
    let mut document: Value =
        serde_json::from_slice(&release.read("openapi.json.gz")).expect("the recorded document");

    // Up to 0.6.0, two types were named `UseBody`. So the document gave the `uses` of a booking's
    // check the fields of the analytics, which no release has sent there.
    let uses = "/components/schemas/CheckBody/properties/uses/items";
    if let Some(items) = document.pointer_mut(uses)
        && items["$ref"] == "#/components/schemas/UseBody"
    {
        *items = json!({"type": "object"});
    }

    // Up to 0.7.0, the document allowed a pass a longer name than any release has accepted.
    let longest_name = "/components/schemas/NewPass/properties/name/maxLength";
    if let Some(length) = document.pointer_mut(longest_name)
        && *length == 100
    {
        *length = json!(60);
    }
    document
}

#[test]
fn the_api_of_the_releases_remains() {
    let today = serde_json::from_str(mesto_api::openapi_document()).expect("a document");
    let today = surface(&today);
    assert_compatible_with_all(|release| surface(&released(release)).broken_by(&today));
}

/// The first release's document with only the paths that the tests below change.
fn excerpt() -> Value {
    let mut document = released(FORMAT_6);
    let kept = [
        "/livez",
        "/api/v1/bookings",
        "/api/v1/spaces",
        "/api/v1/me/tokens",
        "/api/v1/admin/settings",
    ];
    let paths = document["paths"].as_object_mut().expect("paths");
    paths.retain(|path, _| kept.contains(&path.as_str()));
    document
}

/// A document with one member set, or removed if the value is null.
fn changed(mut document: Value, pointer: &str, value: Value) -> Value {
    let pointer = pointer
        .replace("BOOK", "/paths/~1api~1v1~1bookings/post")
        .replace("SCHEMAS", "/components/schemas");
    let (parent, name) = pointer.rsplit_once('/').expect("a pointer");
    let parent = document.pointer_mut(parent).and_then(Value::as_object_mut);
    let parent = parent.unwrap_or_else(|| panic!("{pointer} has no parent"));
    let name = name.replace("~1", "/");
    match value {
        Value::Null => parent.remove(&name),
        value => parent.insert(name, value),
    };
    document
}

#[test]
fn breaking_changes_are_reported() {
    // Pointer, new value, and the report.
    let cases = r#"
        /paths/~1livez | null | gone: get /livez
        BOOK | null | gone: BOOK
        BOOK/operationId | "book" | gone: BOOK operationId create_booking
        BOOK/parameters | [] | gone: BOOK header Idempotency-Key
        BOOK/responses/409 | null | gone: BOOK 409
        BOOK/responses/201/headers/Location | null | gone: BOOK 201 header Location
        /paths/~1api~1v1~1spaces/get/security | null | gone: get /api/v1/spaces without a token
        /components/parameters/Idempotency-Key/required | true | new: BOOK requires header Idempotency-Key
        /components/parameters/Idempotency-Key/schema/maxLength | 64 | new: BOOK header Idempotency-Key has a stricter maxLength
        SCHEMAS/BookingRequest/properties/user | null | gone: BOOK request application/json $.user
        SCHEMAS/BookingRequest/properties/user/type | "string" | gone: BOOK request application/json $.user may be null
        SCHEMAS/BookingRequest/required | ["title"] | new: BOOK request application/json $ requires title
        SCHEMAS/BookingBody/properties/desk | null | gone: BOOK 201 application/json $.desk
        SCHEMAS/BookingBody/properties/desk/type | ["string", "null"] | new: BOOK 201 application/json $.desk may be null
        SCHEMAS/BookingBody/required | [] | gone: BOOK 201 application/json $ always has id
        SCHEMAS/FieldErrorBody/properties/code | null | gone: BOOK 400 application/problem+json $.errors[].code
        SCHEMAS/ScopeBody/enum | ["read"] | gone: post /api/v1/me/tokens request application/json $.scopes[] = "book"
    "#;
    let document = excerpt();
    let released = surface(&excerpt());
    for case in cases.trim().lines() {
        let fields: Vec<&str> = case.trim().split(" | ").collect();
        let value = serde_json::from_str(fields[1]).expect("JSON");
        let breaks = released.broken_by(&surface(&changed(document.clone(), fields[0], value)));
        assert_reported(&breaks, &fields[2].replace("BOOK", "post /api/v1/bookings"));
    }

    let renamed = document.to_string().replace("BookingBody", "Reservation");
    let renamed = serde_json::from_str(&renamed).expect("still JSON");
    let breaks = released.broken_by(&surface(&renamed));
    assert_reported(&breaks, "gone: schema BookingBody");
}

#[test]
fn additions_are_compatible() {
    let guest = json!({ "type": "object", "required": ["name"] });
    let today = [
        ("SCHEMAS/BookingRequest/properties/guest", guest.clone()),
        ("SCHEMAS/BookingBody/properties/guest", guest),
        ("SCHEMAS/LanguageBody/enum", json!(["en", "ru", "zh"])),
        ("BOOK/responses/429", json!({})),
        ("/components/parameters/Idempotency-Key/schema/maxLength", json!(512)),
    ]
    .into_iter()
    .fold(excerpt(), |document, (pointer, value)| changed(document, pointer, value));
    assert_compatible(&surface(&excerpt()).broken_by(&surface(&today)));
}
