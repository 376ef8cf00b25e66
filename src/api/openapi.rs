//! The parts of the OpenAPI document that all operations share.
//!
//! Each handler documents only what is specific to it. The problems, headers and parameters that
//! are common to many calls are added here, so that none is forgotten.

mod components;
mod error_codes;

use axum::http::Method;
use mesto_booking::model::EventKind;
use mesto_service::use_cases::FileKind;
use serde_json::{Map, Value, json};
use utoipa::{
    OpenApi, ToSchema,
    openapi::{
        OpenApi as Document, RefOr, Schema,
        security::{HttpAuthScheme, HttpBuilder, SecurityScheme},
    },
};

use self::{components::share_repeated_parts, error_codes::common_codes};
use crate::memberships::wire::review::ReviewBody;
use crate::{READS_BY_POST, problem::Code, webhooks::message::WebhookMessage, wire::ProblemBody};

/// The document without its operations.
#[derive(OpenApi)]
#[openapi(
    info(
        title = "Mesto",
        description = "Books desks in coworking spaces. Any node serves any call. \
            docs/api/README.md explains retries and consistency.",
        license(name = "MIT OR Apache-2.0"),
    ),
    servers((url = "/", description = "This node")),
    security(("bearer" = [])),
    tags(
        (name = "accounts", description = "Registering, signing in and out"),
        (name = "me", description = "The user's own account"),
        (name = "spaces", description = "Spaces, availability and live changes"),
        (name = "bookings", description = "Bookings"),
        (name = "waitlist", description = "Waitlists for desks that are taken"),
        (
            name = "meetings",
            description = "Approval, attendees, visitors, requests from the public, and doors",
        ),
        (name = "admin", description = "For administrators and the operator's token"),
        (name = "cluster", description = "For administrators and the operator's token"),
        (name = "health", description = "For probes and Prometheus"),
        (name = "docs", description = "API documentation"),
    ),
)]
struct Base;

/// The document without its operations.
pub(super) fn base() -> Document {
    let description = "The access token of a session, or an API token of the user's own, within \
        its scopes; for administrators' and operators' calls the operator's token too";
    let scheme = HttpBuilder::new()
        .scheme(HttpAuthScheme::Bearer)
        .bearer_format("JWT")
        .description(Some(description))
        .build();

    let mut document = Base::openapi();
    let components = document.components.get_or_insert_default();
    components.add_security_scheme("bearer", SecurityScheme::Http(scheme));
    document
}

/// The schemas that [`complete`] refers to, and those that they use.
pub(super) fn common_schemas() -> Vec<(String, RefOr<Schema>)> {
    fn add<T: ToSchema>(schemas: &mut Vec<(String, RefOr<Schema>)>) {
        schemas.push((T::name().into_owned(), T::schema()));
        T::schemas(schemas);
    }

    let mut schemas = Vec::new();
    add::<ProblemBody>(&mut schemas);
    add::<ReviewBody>(&mut schemas);
    add::<WebhookMessage>(&mut schemas);
    schemas
}

/// Completes the document with the parts that all operations share, and returns it as JSON.
pub(super) fn complete(document: Document) -> String {
    let mut document = serde_json::to_value(document)
        .expect("the document holds nothing but texts, numbers and maps");

    if let Some(paths) = document.get_mut("paths").and_then(Value::as_object_mut) {
        for (path, operations) in paths {
            for (method, operation) in operations.as_object_mut().into_iter().flatten() {
                if let Some(operation) = operation.as_object_mut() {
                    complete_operation(path, method, operation);
                }
            }
        }
    }

    document["webhooks"] = webhook_deliveries();
    refer_to_item_schemas(&mut document["components"]["schemas"]);
    let schemas = document["components"]["schemas"].as_object_mut();
    for schema in schemas.into_iter().flat_map(Map::values_mut) {
        mark_date_times(schema);
    }

    // This comes last, because it compares the finished parts.
    share_repeated_parts(&mut document);
    document.to_string()
}

/// Describes the request that Mesto sends to a webhook's URL.
fn webhook_deliveries() -> Value {
    let schema = json!({"$ref": "#/components/schemas/WebhookMessage"});
    json!({"event": {"post": {
        "operationId": "receive_event",
        "summary": "An event, signed as docs/api/webhooks.md describes",
        "security": [],
        "requestBody": {"required": true, "content": {"application/json": {"schema": schema}}},
        "responses": {"2XX": {"description": "Received. After any other status, it is sent again."}},
    }}})
}

/// Makes lists refer to their item schema instead of repeating it, so that a generated client uses
/// one type for a booking, in a list or alone.
fn refer_to_item_schemas(schemas: &mut Value) {
    let names = schemas.as_object().into_iter().flat_map(Map::keys);
    let items: Vec<String> =
        names.filter_map(|name| name.strip_prefix("ListBody_").map(str::to_owned)).collect();

    for item in items {
        let item_schema = &mut schemas[format!("ListBody_{item}")]["properties"]["items"]["items"];
        let reference = json!({"$ref": format!("#/components/schemas/{item}")});
        let inline_schema = std::mem::replace(item_schema, reference);

        // An item that occurs only in lists has no schema of its own yet.
        if schemas.get(&item).is_none() {
            schemas[item] = inline_schema;
        }
    }
}

/// Gives every string named `..._at` the format `date-time`, so that generated clients parse it.
fn mark_date_times(schema: &mut Value) {
    let properties = schema.get_mut("properties").and_then(Value::as_object_mut);
    for (name, property) in properties.into_iter().flatten() {
        let kind = &property["type"];
        let is_text = kind == "string" || *kind == json!(["string", "null"]);
        if is_text && name.ends_with("_at") {
            property["format"] = "date-time".into();
        }
    }

    // A body that holds all fields of another one is an `allOf` of both.
    let parts = schema.get_mut("allOf").and_then(Value::as_array_mut);
    parts.into_iter().flatten().for_each(mark_date_times);
}

/// Adds the common parameters, problems and response headers to one operation.
fn complete_operation(path: &str, method: &str, operation: &mut Map<String, Value>) {
    let method = Method::from_bytes(method.to_uppercase().as_bytes()).unwrap_or(Method::GET);
    let codes = common_codes(path, &method, operation);
    let has_etag = takes(operation, "If-Match") || takes(operation, "If-None-Match");
    let has_review = may_return_review(path, operation);

    if let Some(body) = operation.get_mut("requestBody") {
        remove_null_body(body);
    }

    let parameters = operation.entry("parameters").or_insert_with(|| json!([]));
    if let Some(parameters) = parameters.as_array_mut() {
        for parameter in parameters.iter_mut() {
            complete_parameter(path, parameter);
        }
        parameters.extend(common_parameters(path, &method));
    }

    // The codes come first, because they may add responses, which need their headers too.
    let responses = operation.entry("responses").or_insert_with(|| json!({}));
    if let Some(responses) = responses.as_object_mut() {
        for code in codes {
            let status = code.status().as_u16().to_string();
            let response = responses.entry(status).or_insert_with(|| json!({"description": ""}));
            mention_code(response, code);
        }
        for (status, response) in responses {
            complete_response(status, response, has_etag);

            // This comes second, because the headers follow from the usual schema.
            if has_review && status == "200" {
                add_review(response);
            }
        }
    }
}

/// Whether a dry run gets a review in place of the usual response. An import has the review inside
/// its usual one.
fn may_return_review(path: &str, operation: &Map<String, Value>) -> bool {
    takes(operation, "dry_run") && !path.starts_with("/api/v1/admin/imports")
}

/// Declares the review of a dry run as the second body of a response. A generated client tries them
/// in order, so a call without `dry_run` gets its usual type.
fn add_review(response: &mut Value) {
    let schema = &mut response["content"]["application/json"]["schema"];
    *schema = json!({"oneOf": [schema.take(), {"$ref": "#/components/schemas/ReviewBody"}]});

    let usual = response["description"].as_str().unwrap_or("");
    response["description"] = format!("{usual}, or the review of a dry run").into();
}

/// Corrects the schema of a handler's own parameter, and adds the values that the code lists.
fn complete_parameter(path: &str, parameter: &mut Value) {
    remove_null_type(&mut parameter["schema"]);

    if path.ends_with("/admin/audit") && parameter["name"] == "kind" {
        parameter["schema"]["enum"] = EventKind::names().collect();
    }
    if parameter["name"] == "column" {
        parameter["schema"]["items"]["pattern"] = column_pattern(path).into();
    }
}

/// The pattern of a column's assignment in the import at `path`.
fn column_pattern(path: &str) -> String {
    let kind = path.rsplit('/').next().and_then(FileKind::from_name);
    let fields = kind.into_iter().flat_map(FileKind::fields);
    let names: Vec<&str> = fields.map(|field| field.name()).chain(["ignore"]).collect();
    format!("=({})$", names.join("|"))
}

/// Whether a path is a call of the API, and not a probe, the metrics or documentation.
fn is_api(path: &str) -> bool {
    path.starts_with("/api/v1/") && !path.ends_with("openapi.json")
}

fn only_reads(path: &str, method: &Method) -> bool {
    *method == Method::GET || READS_BY_POST.contains(&path)
}

/// Whether a call takes the consistency parameters.
fn takes_consistency(path: &str, method: &Method) -> bool {
    is_api(path) && only_reads(path, method)
}

/// Whether the response to a write is stored under its idempotency key. An operator's cluster
/// actions are not commands of the state machine, and an import is safe to repeat without a key.
fn remembers_keys(path: &str, method: &Method) -> bool {
    let is_exempt =
        path.starts_with("/api/v1/cluster") || path.starts_with("/api/v1/admin/imports");
    is_api(path) && !only_reads(path, method) && !is_exempt
}

/// Whether an operation has a parameter of its own of this name.
fn takes(operation: &Map<String, Value>, name: &str) -> bool {
    let parameters = operation.get("parameters").and_then(Value::as_array);
    let mut parameters = parameters.into_iter().flatten();
    parameters.any(|parameter| parameter["name"] == name)
}

/// Removes `null` from the types of an optional parameter. Neither a header nor a query string can
/// say null.
fn remove_null_type(schema: &mut Value) {
    let kinds = schema["type"].as_array().cloned().unwrap_or_default();
    let mut others = kinds.into_iter().filter(|kind| kind != "null");
    if let (Some(only), None) = (others.next(), others.next()) {
        schema["type"] = only;
    }
}

/// An optional body may be absent, but not `null`. With `null` in its schema, a generated Python
/// client cannot leave it out.
fn remove_null_body(body: &mut Value) {
    if let Some(schema) = body.pointer_mut("/content/application~1json/schema")
        && schema["oneOf"][1] == json!({"type": "null"})
    {
        *schema = schema["oneOf"][0].take();
    }
}

/// The headers and query parameters that a call takes without naming them.
fn common_parameters(path: &str, method: &Method) -> Vec<Value> {
    let mut parameters = vec![header(
        "X-Request-Id",
        "Follows the request through logs; generated if it is missing or invalid, for example \
         longer than 128 bytes",
        json!({"type": "string"}),
    )];

    if is_api(path) {
        let index = json!({"type": "integer", "format": "int64", "minimum": 0});
        parameters.push(header(
            "Mesto-Min-Index",
            "Waits, bounded, until this node has applied this log index",
            index,
        ));
    }

    if remembers_keys(path, method) {
        let key =
            json!({"type": "string", "minLength": 1, "maxLength": 255, "pattern": "^[!-~]+$"});
        parameters.push(header(
            "Idempotency-Key",
            "A retry with the same key gets the same response, for at least 24 hours",
            key,
        ));
    }

    if takes_consistency(path, method) {
        let levels =
            json!({"type": "string", "enum": ["linearizable", "local"], "default": "linearizable"});
        parameters.push(query("consistency", "`local` reads this node's state at once", levels));

        let bound = json!({"type": "integer", "format": "int64", "minimum": 0});
        parameters.push(query(
            "max_staleness_ms",
            "With `consistency=local`, and refused without it: the maximum age of the data",
            bound,
        ));
    }

    parameters
}

fn header(name: &str, description: &str, schema: Value) -> Value {
    parameter("header", name, description, schema)
}

fn query(name: &str, description: &str, schema: Value) -> Value {
    parameter("query", name, description, schema)
}

#[expect(clippy::needless_pass_by_value, reason = "the schema becomes part of the parameter")]
fn parameter(place: &str, name: &str, description: &str, schema: Value) -> Value {
    json!({
        "in": place,
        "name": name,
        "description": description,
        "required": false,
        "schema": schema,
    })
}

/// Names a code in the description of its status, once.
fn mention_code(response: &mut Value, code: Code) {
    let name = format!("`{}`", code.as_str());
    let described = response.get("description").and_then(Value::as_str).unwrap_or("").to_owned();
    if !described.contains(&name) {
        let separator = if described.is_empty() { "" } else { ", " };
        response["description"] = format!("{described}{separator}{name}").into();
    }
}

/// Schemas whose responses have an `ETag`.
const WITH_ETAG: [&str; 9] = [
    "BrandingBody",
    "MembershipPlanBody",
    "BookingBody",
    "UserBody",
    "HallBody",
    "DeskBody",
    "WebhookBody",
    "MadeWebhookBody",
    "SettingsBody",
];

/// Schemas whose 201 responses have a `Location`.
const WITH_LOCATION: [&str; 9] = [
    "MembershipPlanBody",
    "BookingBody",
    "GroupBody",
    "SeriesBody",
    "WaitBody",
    "UserBody",
    "SpaceBody",
    "HallBody",
    "MadeWebhookBody",
];

/// Gives a response its headers, and a failure its body. `takes_etag` says whether the operation
/// has a conditional header.
fn complete_response(status: &str, response: &mut Value, takes_etag: bool) {
    let reference = response["content"]["application/json"]["schema"]["$ref"].as_str();
    let schema_name = reference.and_then(|path| path.rsplit('/').next()).unwrap_or("");
    let is_success = status.starts_with('2') || status == "304";
    let has_etag = is_success && (takes_etag || WITH_ETAG.contains(&schema_name));
    let has_location = status == "201" && WITH_LOCATION.contains(&schema_name);

    if let Some(response) = response.as_object_mut() {
        let text =
            |description: &str| json!({"description": description, "schema": {"type": "string"}});

        let headers = response.entry("headers").or_insert_with(|| json!({}));
        headers["Mesto-Index"] = json!({
            "description": "The log index that the response reflects",
            "schema": {"type": "integer", "format": "int64"},
        });
        headers["X-Request-Id"] = text("The id under which the request is in the log");

        if matches!(status, "429" | "503") {
            headers["Retry-After"] =
                json!({"description": "Seconds", "schema": {"type": "integer"}});
        }
        if has_etag {
            headers["ETag"] = text("The version of the resource");
        }
        if has_location {
            headers["Location"] = text("The path of the new resource");
        }
        if status == "405" {
            headers["Allow"] = text("The methods that the path takes");
        }
    }

    if status.starts_with(['4', '5']) {
        response["content"] = json!({
            "application/problem+json": {"schema": {"$ref": "#/components/schemas/ProblemBody"}}
        });
    }
}
