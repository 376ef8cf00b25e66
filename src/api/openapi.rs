//! The parts of the OpenAPI document that all operations share.
//!
//! Each handler documents only what is specific to it. The problems, headers and parameters that are common to many calls are
//! added here, so that none is forgotten.

use std::collections::{BTreeMap, BTreeSet};

use axum::http::Method;
use mesto_booking::{accounts::token::Scope, ledger::EventKind};
use mesto_service::imports::file::FileKind;
use serde_json::{Map, Value, json};
use utoipa::{
    OpenApi,
    openapi::{
        OpenApi as Document,
        security::{HttpAuthScheme, HttpBuilder, SecurityScheme},
    },
};

use crate::{
    READS_BY_POST,
    auth::scope_of,
    problem::Code,
    wire::{FieldErrorBody, ProblemBody},
};

/// The document without its operations.
#[derive(OpenApi)]
#[openapi(
    info(
        title = "Mesto",
        description = "Books desks in coworking spaces. Any node serves any call. docs/api/README.md explains retries and consistency.",
        license(name = "MIT OR Apache-2.0"),
    ),
    servers((url = "/", description = "This node")),
    components(schemas(ProblemBody, FieldErrorBody)),
    security(("bearer" = [])),
    tags(
        (name = "accounts", description = "Registering, signing in and out"),
        (name = "me", description = "The user's own account"),
        (name = "spaces", description = "Spaces, availability and live changes"),
        (name = "bookings", description = "Bookings"),
        (name = "waitlist", description = "Waitlists for desks that are taken"),
        (name = "meetings", description = "Approval, attendees, visitors, requests from the public, and doors"),
        (name = "admin", description = "For administrators and the operator's token"),
        (name = "cluster", description = "For administrators and the operator's token"),
        (name = "health", description = "For probes and Prometheus"),
        (name = "docs", description = "API documentation"),
    ),
)]
struct Base;

/// The document without its operations.
pub(super) fn base() -> Document {
    let mut document = Base::openapi();
    let scheme = HttpBuilder::new()
        .scheme(HttpAuthScheme::Bearer)
        .bearer_format("JWT")
        .description(Some("The access token of a session, or an API token of the user's own, within its scopes; for administrators' and operators' calls the operator's token too"))
        .build();
    let components = document.components.get_or_insert_default();
    components.add_security_scheme("bearer", SecurityScheme::Http(scheme));
    document
}

/// Completes the document with the parts that all operations share.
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
    name_items(&mut document["components"]["schemas"]);
    let schemas = document["components"]["schemas"].as_object_mut();
    for schema in schemas.into_iter().flat_map(Map::values_mut) {
        mark_date_times(schema);
    }
    for part in Part::ALL {
        share(&mut document, part);
    }
    document.to_string()
}

/// Makes lists refer to their item schema instead of repeating it, so that a generated client uses one type for a booking, in a
/// list or alone.
fn name_items(schemas: &mut Value) {
    let names = schemas.as_object().into_iter().flat_map(Map::keys);
    let items: Vec<String> =
        names.filter_map(|name| name.strip_prefix("ListBody_").map(str::to_owned)).collect();
    for item in items {
        let place = &mut schemas[format!("ListBody_{item}")]["properties"]["items"]["items"];
        let reference = json!({"$ref": format!("#/components/schemas/{item}")});
        let described = std::mem::replace(place, reference);
        if schemas.get(&item).is_none() {
            schemas[item] = described;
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
    // A body that holds all fields of another one.
    let parts = schema.get_mut("allOf").and_then(Value::as_array_mut);
    parts.into_iter().flatten().for_each(mark_date_times);
}

/// The parts of an operation that can be shared as components.
#[derive(Clone, Copy)]
enum Part {
    Parameters,
    Headers,
    Responses,
}

impl Part {
    /// Responses contain headers, so headers come first.
    const ALL: [Self; 3] = [Self::Parameters, Self::Headers, Self::Responses];

    fn name(self) -> &'static str {
        match self {
            Self::Parameters => "parameters",
            Self::Headers => "headers",
            Self::Responses => "responses",
        }
    }

    /// Every one of an operation, with a name for it.
    fn of(self, operation: &mut Value) -> Vec<(String, &mut Value)> {
        match self {
            Self::Parameters => {
                let all = operation["parameters"].as_array_mut().into_iter().flatten();
                all.map(|one| (one["name"].as_str().unwrap_or("").to_owned(), one)).collect()
            }
            Self::Headers => {
                let responses = operation["responses"].as_object_mut();
                let responses = responses.into_iter().flat_map(Map::values_mut);
                let headers = responses.filter_map(|response| response["headers"].as_object_mut());
                headers.flat_map(Map::iter_mut).map(owned).collect()
            }
            Self::Responses => {
                let responses = operation["responses"].as_object_mut();
                let responses = responses.into_iter().flat_map(Map::iter_mut);
                let named = responses.map(|(status, it)| (response_name(status, it), it));
                named.collect()
            }
        }
    }
}

/// The status and the first clause of the description: `200-a-page-of-bookings`, `404-not_found`.
fn response_name(status: &str, response: &Value) -> String {
    let description = response["description"].as_str().unwrap_or("");
    let clause = description.split([',', ':']).next().unwrap_or("");
    let words = clause.split(|it: char| !it.is_ascii_alphanumeric() && it != '_');
    let words = words.filter(|word| !word.is_empty());
    words.fold(status.to_owned(), |name, word| format!("{name}-{}", word.to_ascii_lowercase()))
}

fn owned<'a>((name, value): (&String, &'a mut Value)) -> (String, &'a mut Value) {
    (name.clone(), value)
}

/// Moves the parts that several operations have in common into the components, and refers to them there.
fn share(document: &mut Value, part: Part) {
    let mut paths = document["paths"].take();
    let operations = paths.as_object_mut().into_iter().flat_map(Map::values_mut);
    let operations = operations.filter_map(Value::as_object_mut);
    let mut all: Vec<(String, &mut Value)> =
        operations.flat_map(Map::values_mut).flat_map(|operation| part.of(operation)).collect();
    let mut times: BTreeMap<String, usize> = BTreeMap::new();
    for (_, value) in &all {
        *times.entry(value.to_string()).or_default() += 1;
    }
    let mut names: BTreeMap<String, String> = BTreeMap::new();
    let mut shared = Map::new();
    for (name, value) in &mut all {
        let text = value.to_string();
        if times[&text] < 2 {
            continue;
        }
        let name = names.entry(text).or_insert_with(|| {
            let mut numbered = (2..).map(|number| format!("{name}-{number}"));
            let mut free = name.clone();
            while shared.contains_key(&free) {
                free = numbered.next().expect("there is no end of numbers");
            }
            shared.insert(free.clone(), value.clone());
            free
        });
        **value = json!({"$ref": format!("#/components/{}/{name}", part.name())});
    }
    document["paths"] = paths;
    document["components"][part.name()] = shared.into();
}

fn complete_operation(path: &str, method: &str, operation: &mut Map<String, Value>) {
    let method = Method::from_bytes(method.to_uppercase().as_bytes()).unwrap_or(Method::GET);
    let mut codes = common_codes(path, &method, operation);
    let has_etag = takes(operation, "If-Match") || takes(operation, "If-None-Match");
    if let Some(body) = operation.get_mut("requestBody") {
        without_null_body(body);
    }
    let parameters = operation.entry("parameters").or_insert_with(|| json!([]));
    let mut names_something = path.contains('{');
    if let Some(parameters) = parameters.as_array_mut() {
        names_something |= parameters.iter().any(names_a_thing);
        for parameter in parameters.iter_mut() {
            without_null(&mut parameter["schema"]);
            if path.ends_with("/admin/audit") && parameter["name"] == "kind" {
                parameter["schema"]["enum"] = EventKind::names().collect();
            }
            if parameter["name"] == "column" {
                parameter["schema"]["items"]["pattern"] = column_pattern(path).into();
            }
        }
        parameters.extend(common_parameters(path, &method));
    }
    if is_api(path) && names_something {
        codes.insert(Code::NotFound);
    }
    let responses = operation.entry("responses").or_insert_with(|| json!({}));
    if let Some(responses) = responses.as_object_mut() {
        for code in codes {
            let status = code.status().as_u16().to_string();
            let response = responses.entry(status).or_insert_with(|| json!({"description": ""}));
            describe(response, code);
        }
        for (status, response) in responses {
            complete_response(status, response, has_etag);
        }
    }
}

/// The pattern of a column's assignment in the import at `path`.
fn column_pattern(path: &str) -> String {
    let kind = path.rsplit('/').next().and_then(FileKind::from_name);
    let fields = kind.into_iter().flat_map(FileKind::fields);
    let names: Vec<&str> = fields.map(|field| field.name()).chain(["ignore"]).collect();
    format!("=({})$", names.join("|"))
}

fn is_api(path: &str) -> bool {
    path.starts_with("/api/v1/") && !path.ends_with("openapi.json")
}

fn only_reads(path: &str, method: &Method) -> bool {
    *method == Method::GET || READS_BY_POST.contains(&path)
}

/// Whether a call takes the consistency parameters. An event stream starts from the current state.
fn takes_consistency(path: &str, method: &Method) -> bool {
    is_api(path) && only_reads(path, method)
}

/// Whether the response to a write is stored under its idempotency key. An operator's cluster actions are not commands of the
/// state machine, and an import is safe to repeat without a key.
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

/// Whether a parameter names something that may not exist.
fn names_a_thing(parameter: &Value) -> bool {
    const THINGS: [&str; 7] = ["space", "hall", "zone", "desk", "user", "actor", "account"];
    parameter["in"] == "query" && THINGS.iter().any(|thing| parameter["name"] == *thing)
}

/// A parameter is there or it is not: neither a header nor a query string can say null.
fn without_null(schema: &mut Value) {
    let kinds = schema["type"].as_array().cloned().unwrap_or_default();
    let mut others = kinds.into_iter().filter(|kind| kind != "null");
    if let (Some(only), None) = (others.next(), others.next()) {
        schema["type"] = only;
    }
}

/// An optional body may be absent, but not `null`. With `null` in its schema, a generated Python client cannot leave it out.
fn without_null_body(body: &mut Value) {
    if let Some(schema) = body.pointer_mut("/content/application~1json/schema")
        && schema["oneOf"][1] == json!({"type": "null"})
    {
        *schema = schema["oneOf"][0].take();
    }
}

fn common_parameters(path: &str, method: &Method) -> Vec<Value> {
    let mut parameters = vec![header(
        "X-Request-Id",
        "Follows the request through logs; generated if it is missing or invalid, for example longer than 128 bytes",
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
    json!({"in": place, "name": name, "description": description, "required": false, "schema": schema})
}

/// How an operation treats the token of a request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Token {
    /// It needs one.
    Needed,
    /// A token is optional, but must be valid if sent.
    Checked,
    /// The operation ignores the token.
    Ignored,
}

fn token_of(operation: &Map<String, Value>) -> Token {
    // An operation without its own `security` inherits the document's.
    let Some(ways) = operation.get("security").and_then(Value::as_array) else {
        return Token::Needed;
    };
    let with_token = ways.iter().filter(|way| way.get("bearer").is_some());
    match with_token.count() {
        0 => Token::Ignored,
        count if count == ways.len() => Token::Needed,
        _ => Token::Checked,
    }
}

/// The problems that a call may return because of its method, path and authentication.
fn common_codes(path: &str, method: &Method, operation: &Map<String, Value>) -> BTreeSet<Code> {
    let mut codes = BTreeSet::from([
        Code::UriTooLong,
        Code::HeaderTooLarge,
        Code::Overloaded,
        Code::Internal,
        Code::TimedOut,
        Code::MethodNotAllowed,
    ]);
    if !is_api(path) {
        return codes;
    }
    codes.extend([Code::InvalidQuery, Code::InvalidHeader]);
    codes.extend([Code::NoLeader, Code::IndexNotReached, Code::Unavailable]);
    let token = token_of(operation);
    let is_read = only_reads(path, method);
    if token != Token::Ignored {
        codes.extend([Code::Unauthenticated, Code::TokenExpired]);
    }
    if token == Token::Needed {
        codes.insert(Code::InsufficientScope);
        if !is_read || scope_of(method, path) == Some(Scope::Admin) {
            codes.insert(Code::Forbidden);
        }
    }
    if takes_consistency(path, method) {
        codes.insert(Code::TooStale);
    }
    if takes(operation, "cursor") {
        codes.insert(Code::InvalidCursor);
    }
    if !is_read {
        codes.extend([Code::IdempotencyKeyReused, Code::OutcomeUnknown, Code::CatchingUp]);
    }
    if *method != Method::GET {
        codes.extend([
            Code::MalformedJson,
            Code::InvalidFields,
            Code::PayloadTooLarge,
            Code::RequestTimeout,
        ]);
    }
    if operation.contains_key("requestBody") {
        codes.insert(Code::UnsupportedMediaType);
    }
    if is_costly(path, method) {
        codes.insert(Code::TooManyAttempts);
    }
    codes.extend(codes_of_rules(path, method));
    codes
}

/// Whether a call can be refused for its account's write budget or queue.
fn is_costly(path: &str, method: &Method) -> bool {
    let path = path.trim_start_matches("/api/v1");
    match method.as_str() {
        "POST" => matches!(
            path,
            "/bookings"
                | "/bookings/check"
                | "/bookings/suggest"
                | "/bookings/group"
                | "/bookings/series"
                | "/waitlist"
                | "/spaces/{space}/visitors"
        ),
        "PATCH" => matches!(path, "/bookings/{id}" | "/bookings/series/{id}"),
        _ => false,
    }
}

/// The problems that the booking rules add to calls that book desks: an unverified address, and invalid intervals. Groups, series
/// and dry runs report invalid intervals inside the body instead.
fn codes_of_rules(path: &str, method: &Method) -> impl Iterator<Item = Code> {
    let (who, when) = match (method.as_str(), path) {
        ("POST", "/api/v1/bookings" | "/api/v1/waitlist") => (true, true),
        ("PATCH", "/api/v1/bookings/{id}") => (false, true),
        (
            "POST",
            "/api/v1/bookings/check" | "/api/v1/bookings/group" | "/api/v1/bookings/series",
        ) => (true, false),
        _ => (false, false),
    };
    let of_interval = [
        Code::OffGrid,
        Code::OutsideOpeningHours,
        Code::Closed,
        Code::InThePast,
        Code::TooShortNotice,
        Code::TooFarAhead,
        Code::TooLong,
        Code::TooShort,
    ];
    let of_person = who.then_some(Code::EmailUnverified);
    let of_interval = of_interval.into_iter().filter(move |_| when);
    of_person.into_iter().chain(of_interval)
}

/// Names a code in the description of its status, once.
fn describe(response: &mut Value, code: Code) {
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

/// Gives each response its headers, and each failure its body.
fn complete_response(status: &str, response: &mut Value, has_etag: bool) {
    let text =
        |description: &str| json!({"description": description, "schema": {"type": "string"}});
    let body = response["content"]["application/json"]["schema"]["$ref"].as_str();
    let body = body.and_then(|name| name.rsplit('/').next()).unwrap_or("");
    let is_success = status.starts_with('2') || status == "304";
    let has_etag = is_success && (has_etag || WITH_ETAG.contains(&body));
    let has_location = status == "201" && WITH_LOCATION.contains(&body);
    let headers = response
        .as_object_mut()
        .map(|response| response.entry("headers").or_insert_with(|| json!({})));
    if let Some(headers) = headers {
        headers["Mesto-Index"] = json!({
            "description": "The log index that the response reflects", "schema": {"type": "integer", "format": "int64"}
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
