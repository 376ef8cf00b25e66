//! The owner's own book, and its comparison with the statements.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};
use mesto_booking::query;
use mesto_service::shared::Clock;
use serde_json::{Value, json};

use super::super::{
    coverage::Coverage,
    world::{email, items, node, text},
};
use crate::{
    api::fixture::{Fixture, OPERATOR, Response, other},
    rng::Rng,
};

pub(super) const ZONES: [&str; 2] = ["Pacific/Auckland", "America/Los_Angeles"];
/// The months that a scenario can touch.
pub(super) const MONTHS: [&str; 9] = [
    "2026-01", "2026-02", "2026-03", "2026-04", "2026-05", "2026-06", "2026-07", "2026-08",
    "2026-09",
];

/// A booking. Every allowance counts a room in hours, and a desk in days.
pub(super) struct Sale {
    pub(super) space: usize,
    pub(super) is_room: bool,
    pub(super) is_guest: bool,
    pub(super) is_no_show: bool,
    pub(super) zone: &'static str,
    pub(super) starts: Timestamp,
    pub(super) hours: i64,
    /// Its member, or the host of its guest.
    pub(super) member: Option<String>,
    pub(super) is_waived: bool,
}

pub(super) struct Owner {
    pub(super) app: Fixture,
    pub(super) rng: Rng,
    pub(super) token: String,
    /// For each zone, the ids of a desk and a room.
    pub(super) places: Vec<[String; 2]>,
    pub(super) zones: [&'static str; 2],
    pub(super) members: Vec<String>,
    pub(super) sales: BTreeMap<String, Sale>,
    /// By name, which is each pass's own.
    pub(super) passes: BTreeMap<String, Value>,
    pub(super) closed: BTreeMap<String, Value>,
    pub(super) seen: BTreeSet<String>,
    pub(super) log: Vec<String>,
}

impl Owner {
    pub(super) async fn new(seed: u64) -> Self {
        let app = node(&Coverage::default());
        let token = app.admin(&email("owner")).await;
        let mut owner = Self {
            app,
            token,
            rng: Rng::new(seed, "months"),
            places: Vec::new(),
            zones: ZONES,
            members: Vec::new(),
            sales: BTreeMap::new(),
            passes: BTreeMap::new(),
            closed: BTreeMap::new(),
            seen: BTreeSet::new(),
            log: vec![format!("seed {seed}")],
        };
        let hours = Value::from_iter(
            ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
                .map(|day| (day, json!([["00:00", "24:00"]]))),
        );
        for (number, zone) in ZONES.into_iter().enumerate() {
            let desks = json!([{"label": "D", "x": 100, "y": 100}, {"label": "R", "x": 400, "y": 400, "kind": "room"}]);
            let halls =
                json!([{"name": "Hall", "plan": {"width": 900, "height": 900}, "desks": desks}]);
            let mut rules = json!({"days_ahead": 90});
            if number == 1 && seed.is_multiple_of(3) {
                rules["check_in"] =
                    json!({"opens_minutes_before": 15, "release_minutes_after": 15});
                rules["charge_no_shows"] = true.into();
            }
            let space = json!({"slug": format!("space{number}"), "name": zone, "time_zone": zone, "opening_hours": hours, "rules": rules, "halls": halls});
            let space = owner.must("POST /admin/spaces", space).await;
            owner
                .places
                .push([0, 1].map(|at| text(&space["halls"][0]["desks"][at]["id"]).to_owned()));
        }
        for name in ["plans/Small", "plans/Large", "teams/Acme", "teams/Beta"] {
            let (list, name) = name.split_once('/').expect("two parts");
            let allowances = owner.pick_allowances();
            owner
                .must(
                    &format!("POST /admin/{list}"),
                    json!({"name": name, "allowances": allowances}),
                )
                .await;
        }
        let names_days = *owner.rng.pick(&[0, 10]);
        owner.must("PATCH /admin/settings", json!({"anonymize_after_days": 32, "guest_retention_days": 5, "invoice_names_days": names_days})).await;
        for _ in 0..5 {
            owner.add_member().await;
        }
        owner
    }

    pub(super) fn now(&self) -> Timestamp {
        Timestamp::from_millisecond(self.app.clock.now_ms().cast_signed()).expect("a time")
    }

    async fn ask(&self, request: &str, body: &Value) -> Response {
        let (method, path) = request.split_once(' ').expect("a method and a path");
        let token = if path.starts_with("/admin") { OPERATOR } else { &self.token };
        let call = other(method, &format!("/api/v1{path}")).token(token);
        self.app.send(if body.is_null() { call } else { call.json(body) }).await
    }

    /// The body of a request that succeeds, which it need not.
    pub(super) async fn call(&mut self, request: &str, body: Value) -> Option<Value> {
        let response = self.ask(request, &body).await;
        self.log.push(format!(
            "{} {request} {body} -> {} {}",
            self.now(),
            response.status,
            text(&response.body["id"])
        ));
        self.require(
            !response.status.is_server_error() && response.status != 401,
            "a server error",
            &response,
        );
        response.status.is_success().then_some(response.body)
    }

    pub(super) async fn must(&mut self, request: &str, body: Value) -> Value {
        let body = self.call(request, body).await;
        self.require(body.is_some(), "a refusal", request);
        body.unwrap_or_default()
    }

    #[track_caller]
    pub(super) fn require(&self, holds: bool, what: &str, detail: impl std::fmt::Debug) {
        assert!(holds, "{}\n{what}: {detail:?}", self.log.join("\n"));
    }

    pub(super) async fn statements(&self) -> Vec<Value> {
        let mut all = Vec::new();
        for month in MONTHS {
            all.push(self.ask(&format!("GET /admin/statements/{month}"), &Value::Null).await.body);
        }
        all
    }

    pub(super) async fn check(&mut self) {
        let statements = self.statements().await;
        for now in &statements {
            if let Some(then) = self.closed.get(text(&now["month"])) {
                let now = items(&now["lines"]);
                let then = items(&then["lines"]);
                let is_same = |(now, then): (&Value, &Value)| {
                    now == then || self.is_erased(now) && *now == without_names(then)
                };
                let holds = now.len() == then.len() && now.iter().zip(then).all(is_same);
                self.require(
                    holds,
                    "a closed month has changed",
                    json!({"now": now, "then": then}).to_string(),
                );
                if now != then {
                    self.seen.insert("an erased name".to_owned());
                }
            }
        }
        let lines = Vec::from_iter(
            statements
                .iter()
                .flat_map(|it| items(&it["lines"]).iter().map(|line| (text(&it["month"]), line))),
        );
        self.seen.extend(lines.iter().map(|(_, line)| text(&line["item"]).to_owned()));
        let mut hours = BTreeMap::new();
        let mut days = BTreeMap::new();
        let mut passes = BTreeMap::new();
        for (month, line) in lines {
            let note = text(&line["note"]);
            if line["item"] == "pass_given" || note.starts_with("pass_given") {
                let name = note.rsplit(' ').next().unwrap_or_default().to_owned();
                *passes.entry(name).or_default() += line["included"].as_i64().unwrap_or(0);
            } else if line["unit"] == "days"
                || line["unit"] == "hours" && line["kinds"] == json!(["room"])
            {
                let month = line["corrects"].as_str().unwrap_or(month).to_owned();
                let sums = if line["unit"] == "days" { &mut days } else { &mut hours };
                *sums.entry(month).or_default() +=
                    line["used"].as_i64().unwrap_or(0) + line["overage"].as_i64().unwrap_or(0);
            }
        }
        passes.retain(|_, sum| *sum != 0);
        let sold = BTreeMap::from_iter(
            self.passes.iter().map(|(name, it)| (name.clone(), it["amount"].as_i64().unwrap_or(0))),
        );
        self.require(
            passes == sold,
            "the passes differ from those that were sold",
            (&passes, &sold),
        );
        for month in MONTHS {
            let of = |sums: &BTreeMap<String, i64>| sums.get(month).copied().unwrap_or(0);
            // A no-show is charged only against an allowance.
            let used = self.hours(month, false)..=self.hours(month, true);
            self.require(
                used.contains(&of(&hours)),
                "the hours differ from those that were used",
                (month, &hours, used),
            );
            self.require(
                (0..=self.days(month)).contains(&of(&days)),
                "a date is charged twice",
                (month, &days, self.days(month)),
            );
        }
    }

    /// Whether a line's payer has deleted their account, or is an outside customer, whose name goes
    /// by itself.
    fn is_erased(&self, line: &Value) -> bool {
        !self.members.iter().any(|it| line["payer"] == *it)
    }

    fn is_shut_out(&self, id: &str) -> bool {
        let booking = self.app.look(|store| query::booking(store, id.parse().ok()?));
        booking.is_some_and(|booking| booking.is_shut_out.is_some())
    }

    /// The local date of each hour of the rooms or desks in a month that is neither waived nor shut out.
    fn charged_hours(&self, month: &str, is_room: bool) -> Vec<(&String, &Sale, String)> {
        let sales = self.sales.iter().filter(|(_, it)| !it.is_waived && it.is_room == is_room);
        let hours = sales.filter(|(id, _)| !self.is_shut_out(id)).flat_map(|(id, sale)| {
            (0..sale.hours).map(move |hour| {
                let at = (sale.starts + SignedDuration::from_hours(hour)).in_tz(sale.zone);
                (id, sale, at.expect("a zone").date().to_string())
            })
        });
        hours.filter(|(.., date)| date.starts_with(month)).collect()
    }

    fn hours(&self, month: &str, with_no_shows: bool) -> i64 {
        let hours = self.charged_hours(month, true).into_iter();
        hours.map(|(_, it, _)| i64::from(with_no_shows || !it.is_no_show)).sum()
    }

    /// The dates on which each member and each guest had a desk.
    fn days(&self, month: &str) -> i64 {
        let hours = self.charged_hours(month, false).into_iter();
        let dates = hours.map(|(id, it, date)| (date, &it.member, it.is_guest.then_some(id)));
        i64::try_from(BTreeSet::from_iter(dates).len()).expect("few")
    }
}

fn without_names(line: &Value) -> Value {
    let mut line = line.clone();
    (line["name"], line["email"]) = (Value::Null, Value::Null);
    line
}
