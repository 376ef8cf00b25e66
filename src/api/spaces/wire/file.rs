//! Export of a space as a document, and conversion between JSON and TOML.
//!
//! An exported document can be put again: it has names, not ids. TOML has no `null`, which in a
//! zone's rules lifts the space's limit; there it is written `"unlimited"`.

use mesto_booking::model::{Desk, Hall, Length, Lengths, Zone};
use mesto_booking::values::Change;
use mesto_service::shared::text::{line_and_column, syntax_hint};
use mesto_service::use_cases::WholeSpace;
use serde_json::Value;
use toml::de::{DeTable, DeValue};

use super::{
    ClosureBody, DeskDocument, HallDocument, PlanBody, RulesBody, SpaceDocument, ZoneDocument,
    ZoneRulesBody, hours::show_hours,
};

/// The TOML value that replaces JSON's `null` in a zone's rules.
const UNLIMITED: &str = "unlimited";

impl SpaceDocument {
    /// A file that people edit has each length only one way, so that the two cannot disagree.
    pub fn show(whole: &WholeSpace, is_file: bool) -> Self {
        let details = &whole.space.details;
        let slot_minutes = (!is_file).then_some(details.slot_minutes);

        // A zone with its own slots inherits a count otherwise than minutes, so a count stays one.
        let has_other_slots = whole.zone_rules.values().any(|own| own.own_slot_minutes().is_some());
        let stated = details.rules.lengths();
        let both = stated.shown(details.slot_minutes);
        let choose = |stated: Length, both| {
            if is_file || (has_other_slots && stated.slots.is_set()) { stated } else { both }
        };
        let lengths = Lengths {
            longest: choose(stated.longest, both.longest),
            shortest: choose(stated.shortest, both.shortest),
        };

        let halls = whole.halls.iter();
        Self {
            slug: details.slug.to_string(),
            name: details.name.to_string(),
            time_zone: details.time_zone.to_string(),
            slot_minutes: Some(details.slot_minutes),
            opening_hours: show_hours(&details.opening_hours),
            closures: Some(details.closures.iter().map(ClosureBody::show).collect()),
            rules: Some(RulesBody::of(&details.rules, details.questions(), lengths)),
            open: Some(details.open),
            address: Change::set_or_keep(details.address.cloned().map(String::from)),
            visibility: Some(super::VisibilityBody::show(details)),
            halls: halls
                .map(|(hall, desks)| HallDocument::show(whole, hall, desks, slot_minutes))
                .collect(),
        }
    }
}

impl HallDocument {
    fn show(whole: &WholeSpace, hall: &Hall, desks: &[Desk], slot_minutes: Option<u16>) -> Self {
        let zone = |zone: &Zone| ZoneDocument {
            name: zone.name.to_string(),
            kind: zone.kind.to_string(),
            rules: whole
                .zone_rules
                .get(&zone.id)
                .map_or_default(|own| ZoneRulesBody::show(own, slot_minutes)),
        };
        let desk = |desk: &Desk| {
            let of_zone =
                desk.zone.and_then(|zone| whole.zone_rules.get(&zone)?.own_slot_minutes());
            DeskDocument::show(hall, desk, slot_minutes.map(|slot| of_zone.unwrap_or(slot)))
        };

        Self {
            name: hall.name.to_string(),
            plan: PlanBody::show(&hall.plan),
            zones: hall.zones.iter().map(zone).collect(),
            desks: desks.iter().map(desk).collect(),
        }
    }
}

/// Writes a document as TOML.
pub fn show_toml(document: &SpaceDocument) -> String {
    let mut value = serde_json::to_value(document).unwrap_or_default();

    // TOML has no `null`. In the rules of a zone or a room it has a meaning, so it is replaced. Elsewhere it is
    // dropped.
    for rules in own_rules(&mut value) {
        for limit in rules.values_mut().filter(|limit| limit.is_null()) {
            *limit = UNLIMITED.into();
        }
    }
    remove_nulls(&mut value);
    toml::to_string(&value).unwrap_or_default()
}

/// Converts TOML text to JSON.
pub fn json_of_toml(text: &str) -> Result<Value, String> {
    let table = toml::from_str(text).map_err(|error| {
        let offset = error.span().map_or(0, |span| span.start);
        let (line, column) = line_and_column(text, offset);
        let hint = syntax_hint(text, offset);
        format!("line {line}, column {column}: {}{hint}", error.message())
    })?;

    let mut value = json_of(toml::Value::Table(table));
    for rules in own_rules(&mut value) {
        for limit in rules.values_mut().filter(|limit| *limit == UNLIMITED) {
            *limit = Value::Null;
        }
    }
    Ok(value)
}

/// TOML's dates and times become strings, and so do `nan` and `inf`, which JSON would have as
/// `null`.
fn json_of(value: toml::Value) -> Value {
    use toml::Value as Toml;
    match value {
        Toml::String(text) => text.into(),
        Toml::Integer(number) => number.into(),
        Toml::Float(number) if number.is_finite() => number.into(),
        Toml::Float(number) => number.to_string().into(),
        Toml::Boolean(flag) => flag.into(),
        Toml::Datetime(moment) => {
            // A time of day in whole minutes loses its seconds: `09:00:00` becomes `09:00`.
            let text = moment.to_string();
            let without_seconds =
                text.strip_suffix(":00").filter(|rest| rest.len() == "HH:MM".len());
            without_seconds.unwrap_or(&text).into()
        }
        Toml::Array(items) => items.into_iter().map(json_of).collect(),
        Toml::Table(members) => {
            members.into_iter().map(|(name, member)| (name, json_of(member))).collect()
        }
    }
}

/// Returns a function that finds the line of a JSON pointer's value in a TOML text. For a value
/// that is missing, it finds the line of the nearest table around it.
pub fn line_in_toml(text: &str) -> impl Fn(&str) -> Option<usize> {
    let root = DeTable::parse(text).ok().map(|table| DeValue::Table(table.into_inner()));

    move |pointer| {
        let mut value = root.as_ref()?;
        let mut offset = None;
        for segment in pointer.split('/').skip(1) {
            // A segment is an index into an array, or else a key of a table.
            let item = segment.parse::<usize>().ok().and_then(|at| value.get(at));
            let Some(inner) = item.or_else(|| value.get(segment)) else {
                break;
            };

            value = inner.get_ref();
            offset = Some(inner.span().start);
        }

        let (line, _column) = line_and_column(text, offset?);
        Some(line)
    }
}

/// The rules of all zones and rooms of all halls.
fn own_rules(document: &mut Value) -> Vec<&mut serde_json::Map<String, Value>> {
    let halls = document.get_mut("halls").and_then(Value::as_array_mut).into_iter().flatten();
    let members = halls.filter_map(Value::as_object_mut).flatten();
    let lists = members.filter(|(name, _)| ["zones", "desks"].contains(&name.as_str()));
    let places = lists.filter_map(|(_, list)| list.as_array_mut()).flatten();
    places.filter_map(|place| place.get_mut("rules")?.as_object_mut()).collect()
}

/// Removes `null` members recursively. Outside a zone's rules, an omitted member means the same.
fn remove_nulls(value: &mut Value) {
    match value {
        Value::Object(members) => {
            members.retain(|_, member| !member.is_null());
            members.values_mut().for_each(remove_nulls);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_nulls),
        _ => {}
    }
}
