//! Two clubs that get the same requests. One invoices fees afterwards, and one mostly in advance.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::{Date, date};
use serde_json::{Value, json};

use crate::api::club::{Club, succeeded};
use crate::api::fixture::{Call, OPERATOR};
use crate::rng::Rng;

pub(super) const FIRST_DAY: Date = date(2026, 3, 2);
pub(super) const MEMBERS: [&str; 6] = ["anna", "boris", "carl", "dora", "emil", "fay"];
pub(super) const PLANS: [&str; 3] = ["Resident", "Lite", "Flex"];
pub(super) const TEAMS: [&str; 2] = ["Acme", "Guild"];

pub(super) struct Twins {
    pub(super) afterwards: Club,
    pub(super) in_advance: Club,
    pub(super) rng: Rng,
    pub(super) today: Date,
    pub(super) first_open: Date,
    /// The files of the club that invoices in advance, as they were at each closing, by their query.
    pub(super) closed_files: BTreeMap<String, String>,
    /// What each payer has been invoiced so far in advance, less what they have afterwards, in cents.
    pub(super) paid_ahead: BTreeMap<String, i64>,
    pub(super) numbers: Vec<String>,
    /// The kinds of steps that have had an effect.
    pub(super) done: BTreeSet<&'static str>,
    /// The seed, and each step so far.
    pub(super) log: Vec<String>,
}

pub(super) fn month_text(date: Date) -> String {
    date.strftime("%Y-%m").to_string()
}

/// Every payer has their first name as their customer number, by which the checks know them.
async fn club(is_prorated: bool) -> Club {
    let club = Club::with_price_list(&MEMBERS).await;
    let settings =
        json!({"prorate": is_prorated, "from": "2026-03", "account": "200", "tax": "19 %"});
    club.change("invoicing", settings).await;

    for (code, amount) in [("GUILD", "45.50"), ("LOCKER", "12.99"), ("DESK", "77")] {
        club.price(code, amount).await;
    }
    club.set_desk(&club.desk, json!({"code": "DESK"})).await;
    let guild = json!({"name": "Guild", "code": "GUILD", "pays_for_members": true});
    succeeded(club.admin_post("teams", &guild).await);

    for team in TEAMS {
        club.change(&format!("teams/{team}"), json!({"customer_ref": team})).await;
    }
    for (member, plan) in MEMBERS.into_iter().zip(PLANS.into_iter().cycle()) {
        let terms = json!({"customer_ref": member, "plan": plan, "plan_from": "2026-03-01"});
        club.set(member, terms).await;
    }
    club
}

impl Twins {
    pub(super) async fn begin(seed: u64) -> Self {
        let is_prorated = !seed.is_multiple_of(3);
        let in_advance = club(is_prorated).await;
        let settings = json!({
            "fees_in_advance": true, "from": "2026-03", "number_prefix": "F-", "next_number": 211,
        });
        in_advance.change("invoicing", settings).await;

        Self {
            afterwards: club(is_prorated).await,
            in_advance,
            rng: Rng::new(seed, "invoices"),
            today: FIRST_DAY,
            first_open: FIRST_DAY.first_of_month(),
            closed_files: BTreeMap::new(),
            paid_ahead: BTreeMap::new(),
            numbers: Vec::new(),
            done: BTreeSet::new(),
            log: vec![format!("MESTO_INVOICES_SEED={seed}")],
        }
    }

    pub(super) fn clubs(&self) -> [&Club; 2] {
        [&self.afterwards, &self.in_advance]
    }

    pub(super) async fn go_to(&mut self, day: Date) {
        let morning = day.at(6, 0, 0, 0).in_tz("Europe/Berlin").expect("a time zone");
        let then = morning.timestamp().as_millisecond().unsigned_abs();
        for Club { app, .. } in self.clubs() {
            app.clock.advance_ms(then - app.service.now_ms());
            app.service.fire_due_timers().await;
        }
        self.today = day;
    }

    /// Sends a request of the operator to both clubs. They may refuse it, but only both.
    pub(super) async fn both(
        &mut self,
        name: &'static str,
        call: impl Fn(&Club) -> Call,
        body: &Value,
    ) {
        let mut statuses = Vec::new();
        for club in self.clubs() {
            statuses.push(club.app.send(call(club).token(OPERATOR).json(body)).await.status);
            club.app.service.fire_due_timers().await;
        }

        self.log.push(format!("{}: {name} {body} {statuses:?}", self.today));
        self.require(statuses[0] == statuses[1], "both clubs decide alike", &statuses);
        if statuses[0].is_success() {
            self.done.insert(name);
        }
    }

    /// Fails with the last steps, unless a law holds.
    #[track_caller]
    pub(super) fn require(&self, holds: bool, law: &str, detail: impl std::fmt::Debug) {
        let recent = &self.log[self.log.len().saturating_sub(80)..];
        assert!(holds, "{law}: {detail:#?}\n{}\n{}", self.log[0], recent.join("\n"));
    }
}
