//! A review equals the real difference over all months and payers, and Undo restores every line.

use std::collections::{BTreeMap, BTreeSet};

use jiff::SignedDuration;
use mesto_booking::query::terms::undoable_entries;
use mesto_booking::{Actor, query};
use mesto_service::{Admin, Context};
use serde_json::{Value, json};

use super::super::world::{items, text};
use super::book::Owner;

/// Each payer's lines in one month.
type Lines = BTreeMap<String, Vec<Value>>;

impl Owner {
    /// Reviews a change, makes it, and mostly undoes it.
    pub(super) async fn review_change(&mut self) {
        let (request, body) = self.pick_change();
        let before = self.statements().await;
        let active_before = self.active_bookings();
        let first_index = self.applied_index() + 1;

        let review = self.call(&format!("{request}?dry_run=true"), body.clone()).await;
        self.require(self.applied_index() < first_index, "a dry run writes", &request);
        let is_saved = self.call(&request, body).await.is_some();
        self.require(
            is_saved == review.is_some(),
            "only one of review and change is refused",
            &request,
        );

        let after = self.statements().await;
        let Some(review) = review else {
            return self.require_same(&before, &after, "a refusal changes a line");
        };
        for (before, after) in before.iter().zip(&after) {
            self.check_month(&review, before, after);
        }

        let active_after = self.active_bookings();
        let cancelled = &active_before - &active_after;
        let listed =
            items(&review["bookings"]).iter().filter(|booking| booking["effect"] == "cancelled");
        let listed: BTreeSet<_> = listed.map(|booking| text(&booking["id"]).to_owned()).collect();
        self.require(listed == cancelled, "other bookings are cancelled", (&listed, &cancelled));

        // The owner's book cannot follow a booking that a later change restores.
        let has_restored =
            items(&review["bookings"]).iter().any(|booking| booking["effect"] == "restored");
        // Nor can an assignment without dates take back one that has some.
        let can_stay = cancelled.is_empty() && !has_restored && !request.contains("/desks/");
        let entries = first_index..=self.applied_index();
        let has_undo =
            self.app.look(|store| !undoable_entries(store, Actor::Operator, &entries).is_empty());
        if !has_undo {
            return self.require_same(&before, &after, "a change has no Undo");
        }
        if can_stay && self.rng.one_in(3) {
            return;
        }

        let token = format!("{first_index}-{}", entries.end()).parse().expect("a token");
        let undone =
            self.app.service.undo_terms(&Admin::Operator, &Context::new("law"), &token).await;
        self.log.push(format!("Undo -> {undone:?}"));
        self.require(undone.is_ok(), "an Undo is refused", &undone);

        // A desk that has been assigned to somebody else since it was booked is not free.
        let lost = &active_before - &self.active_bookings();
        if !lost.is_empty() {
            self.require(
                lost.iter().all(|id| self.is_at_anothers_desk(id)),
                "an Undo loses a booking",
                &lost,
            );
            return self.sales.retain(|id, _| !lost.contains(id));
        }
        self.require_same(&before, &self.statements().await, "an Undo leaves a change");
        self.seen.insert("a reviewed change is undone".to_owned());
    }

    fn pick_change(&mut self) -> (String, Value) {
        let member = self.pick_member();
        let user = format!("/admin/users/{member}");
        let desk = format!("PATCH /admin/desks/{}", self.places[0][0]);
        let plan = *self.rng.pick(&["Small", "Large"]);
        let team = *self.rng.pick(&["Acme", "Beta"]);
        let cancels = self.rng.chance(0.5);

        let is_past = self.rng.one_in(3);
        let start = self.pick_start(is_past);
        let end = start + SignedDuration::from_hours(24 * self.rng.pick(&[0, 10, 45, 100]));
        let [from, until] = [start, end].map(|at| at.strftime("%Y-%m-%d").to_string());

        match self.rng.below(14) {
            0 => (format!("PATCH {user}"), json!({"plan": plan, "plan_from": from})),
            1 => (
                format!("PATCH {user}"),
                json!({"plan": plan, "plan_from": from, "plan_until": until}),
            ),
            2 => (format!("PATCH {user}"), json!({"team": team, "team_from": from})),
            3 => (
                format!("POST {user}/membership/end"),
                json!({"until": from, "cancel_bookings": cancels}),
            ),
            4 | 5 => (
                format!("POST {user}/membership/pause"),
                json!({"from": from, "until": until, "cancel_bookings": cancels}),
            ),
            6 => (format!("POST {user}/membership/resume"), json!({"from": from})),
            7 => (desk, json!({"assigned_to": member, "assigned_from": from})),
            8 => (desk, json!({"assigned_until": from})),
            9 => (
                format!("PATCH /admin/plans/{plan}"),
                json!({"allowances": self.pick_allowances()}),
            ),
            10 => (
                format!("PATCH /admin/teams/{team}"),
                json!({"allowances": self.pick_allowances()}),
            ),
            11 => (
                "PATCH /admin/settings".to_owned(),
                json!({"default_plan": cancels.then_some(plan)}),
            ),
            12 => {
                let body = json!({"until": until, "end_members": self.rng.chance(0.5), "cancel_bookings": cancels});
                (format!("POST /admin/teams/{team}/end"), body)
            }
            // As a row of an import without dates.
            _ => (format!("PATCH {user}"), json!({"plan": plan, "team": team})),
        }
    }

    fn check_month(&self, review: &Value, before: &Value, after: &Value) {
        let month = text(&before["month"]);
        let months = items(&review["months"]);
        let goes_on = |last: &&Value| review["continues"] == true && text(&last["month"]) < month;
        let shown =
            months.iter().find(|shown| shown["month"] == month).or(months.last().filter(goes_on));
        let shown = shown.map(|shown| (by_payer(&shown["before"]), by_payer(&shown["after"])));

        let real = difference(before, after);
        let shown = shown.unwrap_or_default();
        self.require(
            shown == real,
            "the review is not the difference",
            format_args!("{month}: {}\nreal: {}", json!(shown), json!(real)),
        );
    }

    #[track_caller]
    fn require_same(&self, before: &[Value], after: &[Value], what: &str) {
        for (before, after) in before.iter().zip(after) {
            self.require(
                before == after,
                what,
                format_args!("{}: {}", before["month"], json!(difference(before, after))),
            );
        }
    }

    fn is_at_anothers_desk(&self, id: &str) -> bool {
        self.app.look(|store| {
            let booking = query::booking(store, id.parse().expect("an id")).expect("a booking");
            let desk = query::desk(store, booking.desk).expect("a desk");
            desk.is_reserved_from(booking.interval.starts(), Some(booking.user), booking.interval)
        })
    }

    fn applied_index(&self) -> u64 {
        *self.app.service.replica().applied().borrow()
    }

    fn active_bookings(&self) -> BTreeSet<String> {
        let is_active = |id: &&String| {
            let booking = self.app.look(|store| query::booking(store, id.parse().ok()?));
            booking.is_some_and(|booking| booking.is_active())
        };
        self.sales.keys().filter(is_active).cloned().collect()
    }
}

fn by_payer(lines: &Value) -> Lines {
    let mut all = Lines::new();
    for line in items(lines) {
        all.entry(text(&line["payer"]).to_owned()).or_default().push(line.clone());
    }
    all
}

/// The lines of the payers that differ between two statements.
fn difference(before: &Value, after: &Value) -> (Lines, Lines) {
    let mut before = by_payer(&before["lines"]);
    let mut after = by_payer(&after["lines"]);
    before.retain(|payer, lines| {
        let is_same = after.get(payer) == Some(lines);
        if is_same {
            after.remove(payer);
        }
        !is_same
    });
    (before, after)
}
