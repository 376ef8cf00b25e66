//! The values of one request: from the schema where it says enough, and else by a field's name.

use std::collections::BTreeSet;

use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, ToSpan};
use serde_json::{Map, Value};

use super::PASSWORD;
use super::document::{Document, is_required, is_within, name_of};
use super::memory::{Memory, Record};
use super::office::always_open;
use crate::rng::Rng;

/// The prefix of each kind of id, with the fields and the segments of paths that name one.
const IDS: &[(&str, &[&str])] = &[
    ("bkg_", &["booking", "bookings"]),
    ("blk_", &["blocks"]),
    ("cus_", &["customer", "customers", "into"]),
    ("dev_", &["devices"]),
    ("dsk_", &["desk", "desks"]),
    ("grp_", &["groups"]),
    ("hal_", &["hall", "halls"]),
    ("inv_", &["invites"]),
    ("ivc_", &["invoices"]),
    ("pas_", &["passes"]),
    ("pln_", &["plan", "plans", "default_plan"]),
    ("sal_", &["sales"]),
    ("ses_", &["sessions"]),
    ("spc_", &["spaces"]),
    ("srs_", &["series"]),
    ("tem_", &["team", "teams"]),
    ("tin_", &["invitations"]),
    ("tok_", &["tokens"]),
    ("usr_", &["user", "users", "members", "assigned_to", "host", "payer"]),
    ("vis_", &["visitors"]),
    ("wai_", &["waitlist"]),
    ("whk_", &["webhooks"]),
    ("zon_", &["zone", "zones"]),
];

/// A small PNG file in Base64.
const LOGO: &str = "iVBORw0KGgoAAAANSUhEUgAAACAAAAAgAQAAAABbAUdZAAAAD0lEQVR42mP4AAQMg5cAAILLeAEig66BAAAAAElFTkSuQmCC";
/// A letter of four bytes.
pub(super) const WIDEST_LETTER: char = '𠀀';

pub(super) struct Draw<'a> {
    rng: &'a mut Rng,
    memory: &'a mut Memory,
    today: Date,
    /// The start and the end of the request's time.
    start: Timestamp,
    end: Timestamp,
    is_extreme: bool,
    /// The record that the path names, or else some booking.
    subject: Record,
    /// Whether fields repeat those of the subject, as a waitlist entry repeats a taken booking.
    repeats_subject: bool,
    /// The fields that are `null`.
    cleared: Vec<String>,
}

impl<'a> Draw<'a> {
    pub(super) fn new(
        rng: &'a mut Rng,
        memory: &'a mut Memory,
        now: Timestamp,
        is_extreme: bool,
    ) -> Self {
        let hours = *rng.pick(&[-30, -3, 0, 0, 1, 1, 2, 4, 24, 25, 50, 100, 300, 700]);
        let start = now - SignedDuration::from_secs(now.as_second() % 3600) + hours.hours();
        Draw {
            today: TimeZone::UTC.to_datetime(now).date(),
            start,
            end: start + rng.pick(&[1, 1, 2, 3, 26]).hours(),
            is_extreme,
            subject: memory.pick(rng, "bkg_").cloned().unwrap_or_default(),
            repeats_subject: rng.one_in(2),
            cleared: Vec::new(),
            rng,
            memory,
        }
    }

    pub(super) fn has_cleared(&self, field: &str) -> bool {
        self.cleared.iter().any(|cleared| is_within(field, cleared))
    }

    /// Fills a path, and returns it with its subject. `None` if no record of its kind is known.
    pub(super) fn path(&mut self, template: &str) -> Option<(String, Record)> {
        let mut segments: Vec<String> = template.split('/').map(str::to_owned).collect();
        let mut has_subject = false;

        // The last id is the subject, and says which space or user the earlier ones are.
        for position in (1..segments.len()).rev() {
            let Some(name) = segments[position].strip_circumfix("{", "}") else {
                continue;
            };
            let value = match prefix_of(&segments[position - 1]) {
                Some(prefix) if !has_subject => {
                    self.subject = self.memory.pick(self.rng, prefix)?.clone();
                    has_subject = true;
                    self.subject.text(if prefix == "spc_" { "slug" } else { "id" })?.to_owned()
                }
                Some(_) => self.subject.text(name)?.to_owned(),
                None => self.text(name, &Value::Null),
            };
            if name == "user" {
                self.subject.0.insert("user".to_owned(), value.clone());
            }
            segments[position] = value.bytes().map(escape).collect();
        }

        let time = |name| self.subject.text(name)?.parse().ok();
        if let Some((start, end)) = time("starts_at").zip(time("ends_at"))
            && self.repeats_subject
        {
            self.start = start;
            self.end = end + self.rng.pick(&[0, 0, 1]).hours();
        }
        Some((segments.join("/"), self.subject.clone()))
    }

    /// A body with its required fields, and these optional ones.
    pub(super) fn body(
        &mut self,
        document: &Document,
        schema: &Value,
        fields: &BTreeSet<String>,
    ) -> Value {
        self.value(document, schema, "", fields)
    }

    fn value(
        &mut self,
        document: &Document,
        schema: &Value,
        pointer: &str,
        fields: &BTreeSet<String>,
    ) -> Value {
        let name = name_of(pointer);
        let schema = document.resolve(schema);
        if let Some(choices) = schema["enum"].as_array() {
            return self.rng.pick(choices).clone();
        }

        match schema["type"].get(0).unwrap_or(&schema["type"]).as_str() {
            _ if name == "opening_hours" => always_open(),
            Some("boolean") => self.rng.chance(0.7).into(),
            Some("integer" | "number") => self.number(name, schema).into(),
            Some("string") => self.text(pointer, schema).into(),
            Some("array") => {
                let longest = schema["maxItems"].as_u64().unwrap_or(3);
                let is_longest = self.is_extreme && fields.contains(pointer);
                let length = if is_longest { longest } else { self.rng.between(1, 2) };

                let mut items = Vec::new();
                for _ in 0..length {
                    let item = self.value(document, &schema["items"], pointer, fields);
                    if !items.contains(&item) {
                        items.push(item);
                    }
                }
                items.into()
            }
            _ => self.object(document, schema, pointer, fields),
        }
    }

    fn object(
        &mut self,
        document: &Document,
        schema: &Value,
        pointer: &str,
        fields: &BTreeSet<String>,
    ) -> Value {
        let mut object = Map::new();
        for (name, property) in schema["properties"].as_object().into_iter().flatten() {
            let pointer = format!("{pointer}/{name}");
            let is_chosen = fields.iter().any(|field| is_within(field, &pointer));
            if !is_chosen && !is_required(schema, name) {
                continue;
            }

            let takes_null = property["type"][1] == "null" || property.get("oneOf").is_some();
            if takes_null && self.rng.one_in(8) {
                object.insert(name.clone(), Value::Null);
                self.cleared.push(pointer);
            } else {
                object.insert(name.clone(), self.value(document, property, &pointer, fields));
            }
        }
        object.into()
    }

    fn number(&mut self, name: &str, schema: &Value) -> i64 {
        let least = schema["minimum"].as_i64().unwrap_or(1);
        let most = schema["maximum"].as_i64().unwrap_or(10_000);
        match name {
            // Desks and walls lie within their plan.
            "width" | "height" if least == 1 => 9_000,
            "x" | "y" | "x1" | "y1" | "x2" | "y2" => self.rng.between(200, 800).cast_signed(),
            _ if self.is_extreme && self.rng.one_in(2) => most,
            _ => {
                let mut usual = vec![0, 1, 2, 5, 30, 60, 120, 480, 1_440];
                usual.retain(|number| (least..=most).contains(number));
                *self.rng.pick(&usual)
            }
        }
    }

    fn text(&mut self, pointer: &str, schema: &Value) -> String {
        let name = name_of(pointer);
        let pattern = schema["pattern"].as_str().unwrap_or_default();
        if let Some(choices) = pattern.strip_circumfix("^(", ")$").filter(|it| !it.contains('[')) {
            return self.one_of(&choices.split('|').collect::<Vec<_>>());
        }
        if pattern.ends_with("{16}$") {
            return self.subject.text("desk_code").unwrap_or_default().to_owned();
        }

        // These mean something else in their places.
        let (parent, _) = pointer.rsplit_once('/').unwrap_or_default();
        let name = match (name_of(parent), name) {
            ("desks", "zone") => return "Quiet".to_owned(),
            ("zones", "name") if self.rng.one_in(2) => return "Quiet".to_owned(),
            ("next_plan" | "next_team", "from") => {
                return (self.today.first_of_month() + 1.month()).to_string();
            }
            (list, "id") => list,
            _ => name,
        };

        self.id(name)
            .or_else(|| self.time(name, schema))
            .or_else(|| self.word(name))
            .unwrap_or_else(|| self.free_text(name, schema))
    }

    fn id(&mut self, name: &str) -> Option<String> {
        let is_about_space = self.subject.text("id").is_some_and(|id| id.starts_with("spc_"));
        let (prefix, field) = match name {
            "customer" if self.rng.one_in(2) => return Some("new".to_owned()),
            "slug" if is_about_space => return self.subject.text(name).map(str::to_owned),
            "refresh_token" => return self.memory.refresh_token.clone(),
            "space" | "spaces" => ("spc_", "slug"),
            "email" if self.rng.one_in(2) => ("usr_", "email"),
            "invite" => ("inv_", "token"),
            _ => (prefix_of(name)?, "id"),
        };

        let repeated = self.subject.text(name).filter(|_| self.repeats_subject && name != "user");
        let known = repeated.or_else(|| self.memory.pick(self.rng, prefix)?.text(field));
        known.map(str::to_owned)
    }

    fn time(&mut self, name: &str, schema: &Value) -> Option<String> {
        let is_month =
            name == "month" || schema["example"].as_str().is_some_and(|it| it.len() == 7);
        let days = match name.rsplit('_').next()? {
            "at" if name == "ends_at" => return Some(self.end.to_string()),
            "at" => return Some(self.start.to_string()),
            "from" | "date" | "month" | "except" | "include" => {
                *self.rng.pick(&[-35, -9, -1, 0, 0, 1, 1, 2, 3, 4, 5, 6, 7, 8, 14, 31])
            }
            "until" | "on" => self.rng.between(1, 45).cast_signed(),
            _ => return None,
        };

        let date = self.today + days.days();
        Some(match name {
            "closed_from" => "13:00".to_owned(),
            "closed_until" => "18:00".to_owned(),
            _ if is_month => date.strftime("%Y-%m").to_string(),
            _ => date.to_string(),
        })
    }

    /// The values of fields whose schemas do not say which texts they take.
    fn word(&mut self, name: &str) -> Option<String> {
        let choices: &[&str] = match name {
            "accent_color" => &["#b4367a"],
            "allowed_origins" => &["https://example.com"],
            "amount" | "unit_amount" | "max_amount" | "agreed_amount" | "day_amount" => {
                &["0", "7.50", "12", "40", "310", "999999999"]
            }
            "currency" => &["EUR", "JPY"],
            "domains" => &["example.com"],
            "events" => &["booked", "moved", "cancelled"],
            "features" if !self.is_extreme => &["monitor"],
            "kind" => &["quiet"],
            "kinds" => &["desk", "room", "parking"],
            "logo" => &[LOGO],
            "number" => &["0", "1"],
            "number_prefix" => &["F-"],
            "password" | "current_password" | "new_password" => &[PASSWORD],
            "rrule" => &["FREQ=WEEKLY;COUNT=4", "FREQ=DAILY;COUNT=30"],
            "start_time" => &["08:00", "09:00"],
            "end_time" => &["10:00", "23:00"],
            "time_zone" => &["UTC", "Europe/Berlin", "Pacific/Auckland"],
            "weekdays" => &["mon", "tue", "wed", "thu", "fri", "sat", "sun"],
            _ => return None,
        };
        Some(self.one_of(choices))
    }

    fn free_text(&mut self, name: &str, schema: &Value) -> String {
        let is_code = name == "code";
        if is_code && !self.rng.one_in(if self.is_extreme { 2 } else { 8 }) {
            return self.rng.pick(&self.memory.codes).clone();
        }

        // The number makes it differ from all others.
        let number = self.memory.next_number();
        let longest = schema["maxLength"].as_u64().unwrap_or(if is_code { 40 } else { 8 });
        let padding = if self.is_extreme { longest } else { 0 };
        let padded = |text: String, letter: char| {
            let missing = (text.len() as u64..padding).map(|_| letter);
            text.chars().chain(missing).collect::<String>()
        };

        let text = match name {
            _ if name.ends_with("email") => format!("p{number}@example.com"),
            _ if name.ends_with("url") => padded(format!("https://example.com/{number}"), 'a'),
            "slug" | "key" | "features" => padded(format!("a{number}"), 'a'),
            _ => padded(format!("T{number}"), WIDEST_LETTER),
        };
        if is_code {
            self.memory.codes.push(text.clone());
        }
        text
    }

    fn one_of(&mut self, choices: &[&str]) -> String {
        (*self.rng.pick(choices)).to_owned()
    }
}

fn prefix_of(name: &str) -> Option<&'static str> {
    IDS.iter().find(|(_, names)| names.contains(&name)).map(|(prefix, _)| *prefix)
}

/// A byte as a path has it.
fn escape(byte: u8) -> String {
    if byte.is_ascii() { char::from(byte).into() } else { format!("%{byte:02X}") }
}
