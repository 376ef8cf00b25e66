//! The generator draws requests from the API's own description, so that it cannot forget one.
//!
//! The OpenAPI document is derived from the types of the requests. Each operation that writes, and
//! each optional field of it, is a [`Target`]. A step sends one target: first with the required
//! fields alone, and then with those that the refusals ask for. So a new operation or field is
//! drawn as soon as it exists, and [`Generator::never_accepted`] names it until it succeeds.
//!
//! It draws requests rather than commands, because a command holds what only the service can work
//! out, such as the placement of a local time.

mod document;
mod memory;
mod office;
mod values;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use self::document::{Document, Operation, is_within};
use self::memory::{Memory, Record};
use self::values::Draw;
use crate::rng::Rng;

const PASSWORD: &str = "a password of the generator";
/// How often a step sends its target before it gives up.
const ATTEMPTS: usize = 10;
/// Less than that of an access token.
const TOKEN_LIFETIME: SignedDuration = SignedDuration::from_mins(10);

/// A node or a cluster. It answers each request in the end, and applies it at most once.
pub trait Server {
    fn now(&self) -> Timestamp;
    fn operator_token(&self) -> &str;
    fn send(&mut self, request: &Request) -> impl Future<Output = Answer> + Send;
}

#[derive(Clone)]
pub struct Request {
    pub method: &'static str,
    /// With `/api/v1`.
    pub path: String,
    pub token: Option<String>,
    pub body: Option<Value>,
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let body = self.body.as_ref().map_or_default(Value::to_string);
        let body = body.replace(values::WIDEST_LETTER, "");
        write!(f, "{} {} {body:.300}", self.method, self.path)
    }
}

pub struct Answer {
    pub status: u16,
    pub body: Value,
}

impl Answer {
    fn is_success(&self) -> bool {
        (200..300).contains(&self.status)
    }
}

/// An operation with one of its optional fields, or with none.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Target {
    /// Its position in the document.
    operation: usize,
    /// A JSON pointer without the positions in arrays. It is empty for no field.
    field: String,
}

pub struct Generator {
    document: Document,
    rng: Rng,
    memory: Memory,
    /// The access token of each member who has signed in, and since when, by address.
    sessions: BTreeMap<String, (String, Timestamp)>,
    accepted: BTreeSet<Target>,
    /// The fewest optional fields with which each operation was accepted.
    needed: BTreeMap<usize, BTreeSet<String>>,
    /// The last refusal of each target.
    refusals: BTreeMap<Target, String>,
    /// The share of requests that have the longest texts and lists, and new codes.
    extreme_share: f64,
}

impl Generator {
    pub fn new(openapi_document: &str, seed: u64, extreme_share: f64) -> Generator {
        Generator {
            document: Document::read(openapi_document),
            rng: Rng::new(seed, "generator"),
            memory: Memory::default(),
            sessions: BTreeMap::new(),
            accepted: BTreeSet::new(),
            needed: BTreeMap::new(),
            refusals: BTreeMap::new(),
            extreme_share,
        }
    }

    /// The targets that no server has accepted, each with its last refusal.
    pub fn never_accepted(&self) -> Vec<String> {
        let describe = |target: &Target| {
            let Operation { method, path, .. } = &*self.document.operations[target.operation];
            let refusal = self.refusals.get(target).map_or("never sent", String::as_str);
            format!("{method} {path} {}: {refusal}", target.field)
        };
        let targets = self.document.targets.iter();
        targets.filter(|target| !self.accepted.contains(target)).map(describe).collect()
    }

    /// Draws the next target.
    pub fn draw(&mut self) -> Target {
        let Document { operations, targets, .. } = &self.document;
        let operation = self.rng.index(operations.len());

        // A third of all are about bookings, on which most others act. Another third are those
        // that have not been accepted yet.
        let kind = self.rng.below(3);
        let is_wanted = |target: &&Target| match kind {
            0 => operations[target.operation].path.starts_with("/bookings"),
            1 if self.accepted.len() < targets.len() => !self.accepted.contains(target),
            _ => target.operation == operation,
        };
        let wanted: Vec<&Target> = targets.iter().filter(is_wanted).collect();
        (*self.rng.pick(&wanted)).clone()
    }

    /// Sends a target until it is accepted, and then returns that request.
    pub async fn send(&mut self, server: &mut impl Server, target: &Target) -> Option<Request> {
        let operation = Arc::clone(&self.document.operations[target.operation]);
        let is_extreme = self.rng.chance(self.extreme_share);
        let mut fields = self.first_fields(&operation, target);

        let mut is_for_staff = false;
        for _ in 0..ATTEMPTS {
            let mut draw = Draw::new(&mut self.rng, &mut self.memory, server.now(), is_extreme);
            let Some((path, subject)) = draw.path(&operation.path) else {
                self.read_list(server, &operation.path).await;
                continue;
            };
            let body = operation.body.as_ref();
            let body = body.map(|schema| draw.body(&self.document, schema, &fields));
            let is_cleared = draw.has_cleared(&target.field);

            let caller = self.caller(&path, &subject, is_for_staff);
            let token = self.token(server, caller.as_deref()).await;
            let path = format!("/api/v1{path}");
            let request = Request { method: operation.method, path, token, body };
            let answer = server.send(&request).await;

            if answer.is_success() {
                self.memory.learn(&answer.body, &subject.for_response(caller));
                if !is_cleared {
                    self.note_accepted(target, fields);
                }
                return Some(request);
            }

            if let Some(caller) = caller.filter(|_| answer.status == 401) {
                self.sessions.remove(&caller);
            }
            is_for_staff = answer.status == 403;
            self.follow_refusal(&operation, target, &answer.body, &mut fields);
            let refusal = format!("{:.200}", answer.body["detail"].as_str().unwrap_or_default());
            self.refusals.insert(target.clone(), refusal);
        }
        None
    }

    /// Looks for the records of a path in their list, since no response to a write has shown any.
    async fn read_list(&mut self, server: &mut impl Server, path: &str) {
        let (list, _) = path.split_once("/{").unwrap_or_default();
        let caller = self.caller(list, &Record::default(), true);
        let token = self.token(server, caller.as_deref()).await;

        let request = Request { method: "GET", path: format!("/api/v1{list}"), token, body: None };
        let answer = server.send(&request).await;
        self.memory.learn(&answer.body["items"], &Record::default().for_response(caller));
    }

    /// The optional fields of a step's first attempt.
    fn first_fields(&mut self, operation: &Operation, target: &Target) -> BTreeSet<String> {
        let mut fields = BTreeSet::from([target.field.clone()]);
        if !self.rng.one_in(4) {
            fields.extend(self.needed.get(&target.operation).into_iter().flatten().cloned());
        }

        // A field gets companions that nobody has asked for only once it was accepted without.
        if self.accepted.contains(target) && self.rng.one_in(4) {
            fields.extend(operation.fields.iter().filter(|_| self.rng.one_in(8)).cloned());
        }
        fields
    }

    fn note_accepted(&mut self, target: &Target, mut fields: BTreeSet<String>) {
        self.accepted.insert(target.clone());

        fields.remove("");
        let needed = self.needed.get(&target.operation);
        if target.field.is_empty() && needed.is_none_or(|needed| fields.len() < needed.len()) {
            self.needed.insert(target.operation, fields);
        }
    }

    /// Adds the optional fields that a refusal misses, and drops some that it objects to.
    fn follow_refusal(
        &mut self,
        operation: &Operation,
        target: &Target,
        problem: &Value,
        fields: &mut BTreeSet<String>,
    ) {
        for error in problem["errors"].as_array().into_iter().flatten() {
            let field = document::without_positions(error["pointer"].as_str().unwrap_or_default());
            let is_sent = fields.iter().any(|sent| is_within(sent, &field));
            let (named, unnamed): (Vec<&String>, Vec<&String>) =
                operation.fields_around(&field).partition(|other| {
                    is_named_in(error["detail"].as_str().unwrap_or_default(), other)
                });

            // Where the refusal offers a choice, another field takes the place of the ones sent.
            let wanted = if operation.fields.contains(&field) && !is_sent {
                (named.is_empty() || self.rng.one_in(2)).then_some(&field)
            } else if field != target.field && fields.contains(&field) && self.rng.one_in(2) {
                fields.remove(&field);
                continue;
            } else {
                None
            };
            let choices = if named.is_empty() && field == target.field { unnamed } else { named };
            if self.rng.one_in(2) {
                fields.retain(|sent| *sent == target.field || !choices.contains(&sent));
                if choices.contains(&&target.field) {
                    continue;
                }
            }

            let wanted = wanted.or_else(|| choices.get(self.rng.index(choices.len() + 1)).copied());
            fields.extend(wanted.cloned());
        }
    }

    /// The address of a user, or `None` for the operator. Often it is somebody whom the request is
    /// about.
    fn caller(&mut self, path: &str, subject: &Record, is_for_staff: bool) -> Option<String> {
        if path.starts_with("/admin") {
            return None;
        }
        if !path.starts_with("/me") && (is_for_staff || self.rng.one_in(3)) {
            return Some(self.memory.owner.clone());
        }

        let members = &self.memory.members;
        let mut concerned = self.memory.addresses_in(subject);
        concerned.retain(|address| members.contains(address));
        let choices = if concerned.is_empty() || self.rng.one_in(3) { members } else { &concerned };
        Some(self.rng.pick(choices).clone())
    }

    /// Signs a member in if necessary. One who cannot sign in has no token.
    async fn token(&mut self, server: &mut impl Server, member: Option<&str>) -> Option<String> {
        let Some(email) = member else {
            return Some(server.operator_token().to_owned());
        };

        let now = server.now();
        if let Some((token, since)) = self.sessions.get(email)
            && now < *since + TOKEN_LIFETIME
        {
            return Some(token.clone());
        }

        let body = Some(json!({"email": email, "password": PASSWORD}));
        let path = "/api/v1/sessions".to_owned();
        let session = server.send(&Request { method: "POST", path, token: None, body }).await;
        self.memory.learn(&session.body, &Record::default());

        let token = session.body["access_token"].as_str()?.to_owned();
        self.sessions.insert(email.to_owned(), (token.clone(), now));
        Some(token)
    }
}

/// Whether a text has the name of a field, perhaps in the singular.
fn is_named_in(text: &str, field: &str) -> bool {
    let name = document::name_of(field);
    let mut words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
    words.any(|word| word == name || word == name.trim_suffix("s"))
}
