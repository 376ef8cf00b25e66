//! What happens in the owner's spaces, and how the book records it.

use jiff::{SignedDuration, Timestamp};
use mesto_booking::{query, values::UserId};
use serde_json::{Value, json};

use super::{
    super::world::{email, items, merged, text},
    book::{MONTHS, Owner, Sale, ZONES},
};

/// Until when time passes, so that every booking stays within [`MONTHS`].
const LAST_DAY: &str = "2026-08-01T00:00:00Z";

impl Owner {
    pub(super) async fn act(&mut self) {
        match self.rng.below(125) {
            0..30 => self.book().await,
            30..36 => self.import().await,
            36..40 => self.cancel().await,
            40..47 => self.waive().await,
            47..56 => drop(self.change_terms().await),
            56..60 => self.change_allowances().await,
            60..65 => drop(self.give_pass().await),
            65..67 => self.remove_pass().await,
            67..69 => self.replace_member().await,
            69..70 => drop(self.assign_desk().await),
            70..74 => self.close().await,
            74..85 => self.act_and_undo().await,
            85..86 => self.move_space().await,
            86..89 => drop(self.change_dates().await),
            89..91 => self.amend_booking().await,
            91..109 => self.review_change().await,
            _ => self.wait().await,
        }
    }

    pub(super) fn pick_allowances(&mut self) -> Value {
        let mut all = Vec::new();
        for (unit, kind) in [("hours", "room"), ("days", "desk")] {
            if !self.rng.one_in(5) {
                all.push(json!({"unit": unit, "amount": self.rng.below(6), "kinds": [kind], "overage": self.rng.chance(0.5)}));
            }
        }
        all.into()
    }

    pub(super) fn pick_member(&mut self) -> String {
        self.rng.pick(&self.members).clone()
    }

    /// Often in the hours in which a month has ended in one space only.
    pub(super) fn pick_start(&mut self, is_past: bool) -> Timestamp {
        let hours = if self.rng.one_in(4) { 30 } else { 24 * 30 };
        let away = self.rng.between(if is_past { 6 } else { 1 }, hours).cast_signed();
        let hour = self.now().as_second() / 3_600 + if is_past { -away } else { away };
        Timestamp::UNIX_EPOCH + SignedDuration::from_hours(hour)
    }

    pub(super) async fn add_member(&mut self) {
        let address = email(&format!("member{}", self.log.len()));
        self.app.register(&address).await;
        let plan = *self.rng.pick(&[None, Some("Small"), Some("Large")]);
        let team = *self.rng.pick(&[None, Some("Acme"), Some("Acme")]);
        let user = self
            .must(&format!("PATCH /admin/users/{address}"), json!({"plan": plan, "team": team}))
            .await;
        self.members.push(text(&user["id"]).to_owned());
    }

    async fn replace_member(&mut self) {
        let user = self.members.swap_remove(self.rng.index(self.members.len()));
        let now = self.now();
        self.must(&format!("DELETE /admin/users/{user}"), Value::Null).await;
        self.sales.retain(|_, it| it.member.as_ref() != Some(&user) || it.starts <= now);
        self.add_member().await;
    }

    async fn book(&mut self) {
        let space = self.rng.index(2);
        let is_room = !self.rng.one_in(3);
        let is_past = self.rng.one_in(4);
        let starts = self.pick_start(is_past);
        let hours = self.rng.between(1, 5).cast_signed();
        let picked = self.pick_member();
        let member = (!self.rng.one_in(8)).then_some(picked);
        let guest = (member.is_none() || self.rng.one_in(8))
            .then(|| json!({"name": format!("Guest {}", self.rng.below(3))}));
        let body = json!({
            "desk": self.places[space][usize::from(is_room)], "user": member.clone().unwrap_or(UserId::NOBODY.to_string()), "guest": guest,
            "starts_at": starts.to_string(), "ends_at": (starts + SignedDuration::from_hours(hours)).to_string(),
            "record_visit": is_past, "allow_overage": self.rng.chance(0.5),
        });
        if let Some(booking) = self.call("POST /bookings", body).await {
            let sale = Sale {
                space,
                is_room,
                is_guest: guest.is_some(),
                is_no_show: false,
                zone: self.zones[space],
                starts,
                hours,
                member,
                is_waived: false,
            };
            self.sales.insert(text(&booking["id"]).to_owned(), sale);
        }
    }

    async fn import(&mut self) {
        let space = self.rng.index(2);
        let member = self.pick_member();
        let is_room = !self.rng.one_in(3);
        let starts =
            self.pick_start(true) - SignedDuration::from_hours(24 * self.rng.pick(&[0, 30]));
        let row = json!({"user": member, "desk": self.places[space][usize::from(is_room)], "starts_at": starts.to_string()});
        let report = self
            .must(
                "POST /admin/bookings/import",
                json!({"space": format!("space{space}"), "bookings": [row]}),
            )
            .await;
        if report["accepted"] == 1 {
            let newest = self.must("GET /admin/bookings?limit=1", Value::Null).await;
            let sale = Sale {
                space,
                is_room,
                is_guest: false,
                is_no_show: false,
                zone: self.zones[space],
                starts,
                hours: 1,
                member: Some(member),
                is_waived: false,
            };
            self.sales.insert(text(&items(&newest["items"])[0]["id"]).to_owned(), sale);
        }
    }

    fn pick_booking(&mut self, is_wanted: impl Fn(&Sale) -> bool) -> Option<String> {
        let all =
            Vec::from_iter(self.sales.iter().filter(|(_, it)| is_wanted(it)).map(|(id, _)| id));
        (!all.is_empty()).then(|| (*self.rng.pick(&all)).clone())
    }

    async fn cancel(&mut self) {
        let now = self.now();
        if let Some(id) = self.pick_booking(|it| it.starts > now) {
            self.must(&format!("POST /bookings/{id}/cancel"), Value::Null).await;
            self.sales.remove(&id);
        }
    }

    async fn waive(&mut self) {
        let is_waived = self.rng.one_in(4);
        let Some(id) = self.pick_booking(|it| it.is_waived == is_waived) else {
            return;
        };
        let (method, body) =
            if is_waived { ("DELETE", Value::Null) } else { ("POST", json!({"reason": "Noise"})) };
        if self.call(&format!("{method} /bookings/{id}/waive"), body).await.is_some() {
            self.sales.entry(id).and_modify(|it| it.is_waived = !is_waived);
        } else {
            let booking = self.must(&format!("GET /bookings/{id}"), Value::Null).await;
            self.require(booking["anonymous"] == true, "a waiver is refused", booking);
            self.seen.insert("an anonymous booking".to_owned());
        }
    }

    /// Returns the request that takes it back.
    async fn change_terms(&mut self) -> Option<(String, Value)> {
        let path = format!("/admin/users/{}", self.pick_member());
        let old = self.must(&format!("GET {path}"), Value::Null).await;
        let plan = *self.rng.pick(&[None, Some("Small"), Some("Large")]);
        let team = *self.rng.pick(&[None, Some("Acme"), Some("Beta")]);
        let next =
            (self.now() + SignedDuration::from_hours(24 * 33)).strftime("%Y-%m-01").to_string();
        let (field, value) = match self.rng.below(6) {
            0 | 1 => ("plan", json!(plan)),
            2 | 3 => ("team", json!(team)),
            4 => ("next_plan", json!({"plan": plan, "from": next})),
            _ => ("next_team", json!({"team": team, "from": next})),
        };
        self.call(&format!("PATCH {path}"), json!({field: value})).await?;
        Some((format!("PATCH {path}"), json!({field: old[field]})))
    }

    /// Gives a plan, a team or the membership a date, often in an earlier month. Returns the
    /// request that takes it back.
    async fn change_dates(&mut self) -> Option<(String, Value)> {
        let path = format!("/admin/users/{}", self.pick_member());
        let is_past = !self.rng.one_in(3);
        let date = self.pick_start(is_past).strftime("%Y-%m-%d").to_string();
        let plan = *self.rng.pick(&["Small", "Large"]);
        let team = *self.rng.pick(&["Acme", "Beta"]);
        let (request, body) = match self.rng.below(6) {
            0 | 1 => (format!("PATCH {path}"), json!({"plan": plan, "plan_from": date})),
            2 | 3 => (format!("PATCH {path}"), json!({"team": team, "team_from": date})),
            4 => (format!("PATCH {path}"), json!({"team_until": date})),
            _ => (format!("POST {path}/membership/end"), json!({"until": date})),
        };

        let old = self.must(&format!("GET {path}"), Value::Null).await;
        let new = self.call(&request, body).await?;
        // An Undo takes back all ends in a row.
        let has_undo = new["version"] != old["version"] && old["membership_until"].is_null();
        has_undo.then(|| (format!("POST {path}/membership/undo"), Value::Null))
    }

    /// A booking that is over was only one hour long, or somebody else's.
    async fn amend_booking(&mut self) {
        let now = self.now();
        let zones = self.zones;
        let is_over = |sale: &Sale| {
            let ends = sale.starts + SignedDuration::from_hours(sale.hours);
            ends <= now && !sale.is_no_show && !sale.is_waived && sale.zone == zones[sale.space]
        };
        let Some(id) = self.pick_booking(is_over) else {
            return;
        };

        let member = self.pick_member();
        let first_hour = self.sales[&id].starts + SignedDuration::from_hours(1);
        let is_shorter = self.rng.chance(0.5);
        let body = if is_shorter {
            json!({"ends_at": first_hour.to_string()})
        } else {
            json!({"user": member})
        };
        if self.call(&format!("PATCH /bookings/{id}"), body).await.is_some() {
            let sale = self.sales.get_mut(&id).expect("it was picked");
            if is_shorter {
                sale.hours = 1;
            } else {
                sale.member = Some(member);
            }
        }
    }

    async fn change_allowances(&mut self) {
        let path = *self.rng.pick(&["plans/Small", "plans/Large", "teams/Acme", "teams/Beta"]);
        let allowances = self.pick_allowances();
        let more = if path == "plans/Large" {
            json!({"charge_guests": self.rng.chance(0.5)})
        } else {
            json!({})
        };
        self.must(&format!("PATCH /admin/{path}"), merged(json!({"allowances": allowances}), more))
            .await;
    }

    async fn give_pass(&mut self) -> Option<(String, Value)> {
        let path = format!("/admin/users/{}/passes", self.pick_member());
        let name = format!("Pass{}", self.log.len());
        let (unit, kind) = *self.rng.pick(&[("hours", "room"), ("days", "desk")]);
        let pass =
            json!({"name": name, "unit": unit, "amount": self.rng.between(1, 4), "kinds": [kind]});
        let Some(pass) = self.call(&format!("POST {path}"), pass).await else {
            let user =
                self.must(&format!("GET {}", path.trim_end_matches("/passes")), Value::Null).await;
            self.require(user["membership_until"].is_string(), "a member gets no pass", user);
            return None;
        };
        self.passes.insert(name, pass.clone());
        Some((format!("DELETE {path}/{}", text(&pass["id"])), Value::Null))
    }

    /// An unused pass is taken back, and any other stays sold.
    async fn remove_pass(&mut self) {
        let path = format!("/admin/users/{}/passes", self.pick_member());
        let passes = self.must(&format!("GET {path}"), Value::Null).await;
        let pass = &passes["items"][0];
        if pass.is_object() {
            self.must(&format!("DELETE {path}/{}", text(&pass["id"])), Value::Null).await;
            self.passes.retain(|name, _| pass["name"] != *name || pass["used"] != 0);
        }
    }

    async fn assign_desk(&mut self) -> Option<(String, Value)> {
        let path = format!("/admin/desks/{}", self.places[0][0]);
        let picked = self.pick_member();
        let owner = (!self.rng.one_in(3)).then_some(picked);
        let old = self.must(&format!("GET {path}"), Value::Null).await;
        self.must(&format!("PATCH {path}"), json!({"assigned_to": owner})).await;
        Some((format!("PATCH {path}"), json!({"assigned_to": old["assigned_to"]})))
    }

    async fn act_and_undo(&mut self) {
        let before = self.statements().await;
        let passes = self.passes.clone();
        let undo = match self.rng.below(8) {
            0 => self.give_pass().await,
            1 => self.assign_desk().await,
            2 | 3 => match self.pick_booking(|it| !it.is_waived) {
                Some(id) => {
                    let waived = self
                        .call(
                            &format!("POST /bookings/{id}/waive"),
                            json!({"reason": "By mistake"}),
                        )
                        .await;
                    waived.map(|_| (format!("DELETE /bookings/{id}/waive"), Value::Null))
                }
                None => None,
            },
            4 => self.change_dates().await,
            _ => self.change_terms().await,
        };
        // A next plan cannot be entered again once its month has begun in any space.
        let Some((request, body)) = undo else { return };
        if self.call(&request, body).await.is_some() {
            self.passes = passes;
            for (before, after) in before.iter().zip(self.statements().await) {
                let only_in = |one: &Value, other: &Value| {
                    Value::from_iter(
                        items(&one["lines"])
                            .iter()
                            .filter(|it| !items(&other["lines"]).contains(it))
                            .cloned(),
                    )
                };
                self.require(
                    *before == after,
                    "an Undo leaves a change",
                    format!(
                        "{}: {} became {}",
                        after["month"],
                        only_in(before, &after),
                        only_in(&after, before)
                    ),
                );
            }
        }
    }

    /// A booking that has begun keeps its dates.
    async fn move_space(&mut self) {
        let zone = *self.rng.pick(&[ZONES[0], "Europe/Lisbon"]);
        let now = self.now();
        self.must("PATCH /admin/spaces/space0", json!({"time_zone": zone})).await;
        self.zones[0] = zone;
        for sale in self.sales.values_mut().filter(|it| it.space == 0 && it.starts > now) {
            sale.zone = zone;
        }
    }

    async fn close(&mut self) {
        let month = (self.now() - SignedDuration::from_hours(24 * self.rng.pick(&[1, 28, 28])))
            .strftime("%Y-%m")
            .to_string();
        let has_ended = self.zones.iter().all(|zone| {
            self.now().in_tz(zone).expect("a zone").strftime("%Y-%m").to_string() > month
        });
        let before = self.statements().await;
        let closed = self.call(&format!("POST /admin/statements/{month}/close"), Value::Null).await;
        self.require(closed.is_some() == has_ended, "a month is closed at the wrong time", &month);
        for (open, _) in
            before.into_iter().zip(MONTHS).filter(|(_, it)| has_ended && **it <= *month)
        {
            self.closed.entry(text(&open["month"]).to_owned()).or_insert(open);
        }
    }

    /// Often until a month has ended in one space only.
    async fn wait(&mut self) {
        let mut until =
            self.now() + SignedDuration::from_mins(self.rng.between(1, 60 * 24 * 12).cast_signed());
        if until.strftime("%m").to_string() != self.now().strftime("%m").to_string()
            && self.rng.chance(0.5)
        {
            until = until.strftime("%Y-%m-01T01:00:00Z").to_string().parse().expect("a time");
        }
        let until = until
            .max(self.now())
            .min(LAST_DAY.parse().expect("a time"))
            .as_millisecond()
            .unsigned_abs();
        while let Some(due) =
            self.app.look(|store| query::head(store).next_due).filter(|it| it.as_ms() <= until)
        {
            self.app.clock.set_ms(due.as_ms().max(self.now().as_millisecond().unsigned_abs()));
            self.app.service.fire_due_timers().await;
        }
        self.app.clock.set_ms(until);
        self.token = self.app.access(&email("owner")).await;
        for (id, sale) in &mut self.sales {
            let booking = self.app.look(|store| query::booking(store, id.parse().ok()?));
            sale.is_no_show = booking.is_some_and(|it| it.released_at.is_some());
            self.seen.extend(sale.is_no_show.then(|| "a no-show".to_owned()));
        }
    }
}
