//! No request makes unbounded work.
//!
//! An extreme date or number is refused, or costs about what an ordinary one does.
//!
//! `api.txt` must have a valid request for each such field of the OpenAPI document.
//! `MESTO_WORK_SEED` chooses other extreme values.

mod fields;
mod office;
mod request;

use std::collections::{BTreeMap, BTreeSet};

use mesto_api::openapi_document;
use mesto_booking::values::Meter;
use serde_json::{Value, json};

use self::{
    fields::{Operation, members, operations},
    office::{Office, Work},
    request::{Request, extremes},
};
use crate::rng::Rng;

/// An extreme value may cost this many times an ordinary one, and [`ALLOWANCE`] more.
const FACTOR: usize = 3;
/// Enough for a full page or a year of days, and far too little for a century.
const ALLOWANCE: Work = Work { steps: 5_000, bytes: 50_000 };

/// The fields that only a real cluster takes: the ids of nodes, and a lifetime of at most a day.
const OF_THE_CLUSTER: [&str; 5] = [
    "POST /cluster/nodes /body/id",
    "PATCH /cluster/nodes/{id} /path/3",
    "DELETE /cluster/nodes/{id} /path/3",
    "POST /cluster/transfer-leader /body/to",
    "POST /cluster/join-tokens /body/ttl_s",
];
/// One extractor reads it for all operations, so one request covers it.
const SHARED_FIELD: &str = "/query/max_staleness_ms";

struct Trials {
    office: Office,
    rng: Rng,
    count: usize,
    faults: Vec<String>,
}

/// Runs a test with a meter on all its threads, and fails if it notes a fault.
fn run(test: impl AsyncFnOnce(&mut Trials)) {
    let seed = std::env::var("MESTO_WORK_SEED").map_or(2207, |seed| seed.parse().expect("a seed"));
    eprintln!("MESTO_WORK_SEED={seed}");

    let meter = Meter::default();
    meter.attach();
    let of_workers = meter.clone();
    let mut builder = tokio::runtime::Builder::new_current_thread();
    let runtime = builder.enable_all().on_thread_start(move || of_workers.attach()).build();

    runtime.expect("a runtime").block_on(Box::pin(async {
        let office = Office::open(meter).await;
        let mut trials =
            Trials { office, rng: Rng::new(seed, "work"), count: 0, faults: Vec::new() };
        test(&mut trials).await;

        eprintln!("{} extreme requests", trials.count);
        assert!(trials.faults.is_empty(), "{}", trials.faults.join("\n"));
    }));
}

impl Trials {
    /// Compares a request with its variants: each field at its extremes, and all dates together.
    async fn vary(&mut self, ordinary: &Request, fields: &BTreeMap<String, Option<u64>>) {
        let name = format!("{} {}", ordinary.method, ordinary.uri());
        let mut fork = None;
        let (response, usual) = self.office.measure(&mut fork, ordinary).await;
        // A form is sent as its page shows it, which need not be valid.
        if response.status.as_u16() >= 400 && ordinary.method != "SUBMIT" {
            self.faults.push(format!("{name} is not valid: {} {}", response.status, response.body));
            return;
        }

        for variants in self.variants(ordinary, fields) {
            for (change, request) in variants {
                let (response, work) = self.office.measure(&mut fork, &request).await;
                self.count += 1;

                // A rate limit would hide what the value costs.
                let status = response.status;
                let is_costly = work.steps > FACTOR * usual.steps + ALLOWANCE.steps
                    || work.bytes > FACTOR * usual.bytes + ALLOWANCE.bytes;
                if is_costly || status.is_server_error() || status == 429 {
                    self.faults
                        .push(format!("{name}, {change}: {status}, {work:?} against {usual:?}"));
                }
                if !status.is_client_error() {
                    break;
                }
            }
        }
    }

    /// Lists of described requests, as [`extremes`] orders them.
    fn variants(
        &mut self,
        ordinary: &Request,
        fields: &BTreeMap<String, Option<u64>>,
    ) -> Vec<Vec<(String, Request)>> {
        let mut lists = Vec::new();
        for (pointer, maximum) in fields {
            let Some(value) = ordinary.parts.pointer(pointer) else {
                continue;
            };
            for values in extremes(value, *maximum, &mut self.rng) {
                let variants = values
                    .into_iter()
                    .map(|value| (format!("{pointer} = {value}"), ordinary.with(pointer, value)));
                lists.push(variants.collect());
            }
        }

        for year in [1970, 9999] {
            lists.extend(
                ordinary.in_year(year).map(|request| vec![(format!("in {year}"), request)]),
            );
        }
        lists
    }

    /// The fields for which no request has a value that can be varied.
    fn uncovered(&mut self, operations: &[Operation]) -> Vec<String> {
        let requests = self.office.requests("api.txt");
        let mut missing = Vec::new();
        for operation in operations {
            for pointer in operation.fields.keys() {
                let is_covered = requests
                    .iter()
                    .filter(|request| pointer == SHARED_FIELD || request.calls(operation))
                    .filter_map(|request| request.parts.pointer(pointer))
                    .any(|value| !extremes(value, None, &mut self.rng).is_empty());
                let name = format!("{} {} {pointer}", operation.method, operation.path);
                if !is_covered && !OF_THE_CLUSTER.contains(&name.as_str()) {
                    missing.push(name);
                }
            }
        }
        missing
    }
}

fn document() -> Value {
    serde_json::from_str(openapi_document()).expect("JSON")
}

#[test]
fn every_date_and_number_of_the_api_has_a_request() {
    run(async |trials| trials.faults = trials.uncovered(&operations(&document())));
}

#[test]
fn a_planted_field_lacks_a_request() {
    let mut document = document();
    let properties = &mut document["components"]["schemas"]["SeriesRequest"]["properties"];
    properties["pause"] = json!({"type": "string", "format": "date"});

    run(async |trials| {
        let missing = trials.uncovered(&operations(&document));
        assert!(missing.contains(&"POST /bookings/series /body/pause".to_owned()));
    });
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn extreme_values_in_the_api_are_refused_or_cheap() {
    let operations = operations(&document());
    run(async |trials| {
        for request in trials.office.requests("api.txt") {
            let operation = operations.iter().find(|operation| request.calls(operation));
            trials.vary(&request, &operation.expect("a documented operation").fields).await;
        }
        assert!(trials.count > 0);
    });
}

#[test]
fn extreme_values_in_pages_and_their_forms_are_refused_or_cheap() {
    run(async |trials| {
        let mut actions = BTreeSet::new();
        for page in trials.office.requests("pages.txt") {
            trials.vary(&page, &all_fields(&page, "query")).await;

            let shown = trials.office.send(&trials.office.app, &page).await;
            let tags = shown.text.split("method=\"post\" action=\"").skip(1);
            for action in tags.filter_map(|rest| rest.split('"').next()) {
                if actions.insert(action.to_owned()) {
                    let mut form = Request::parse(&format!("{} SUBMIT {action}", page.who));
                    form.parts["body"] = shown.form(action).fields.into_iter().collect();
                    trials.vary(&form, &all_fields(&form, "body")).await;
                }
            }
        }
        assert!(actions.contains("/bookings"), "{actions:?}");
    });
}

/// No document describes a page, so its values say which of them are dates and numbers.
fn all_fields(request: &Request, part: &str) -> BTreeMap<String, Option<u64>> {
    members(&request.parts[part])
        .map(|(name, _)| (format!("/{part}/{}", name.replace('/', "~1")), None))
        .collect()
}
