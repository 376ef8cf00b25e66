//! The records and codes that responses have shown, from which later requests take their ids.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::rng::Rng;

/// The length of an id, and of its prefix.
const ID_BYTES: usize = 17;
const PREFIX_BYTES: usize = 4;

/// The texts of one object, and those that it has from its surroundings, by name.
#[derive(Clone, Default)]
pub(super) struct Record(pub(super) BTreeMap<String, String>);

impl Record {
    pub(super) fn text(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str)
    }

    /// The fields that a request about this record passes on to the records of its response.
    pub(super) fn for_response(mut self, caller: Option<String>) -> Record {
        self.0.retain(|name, _| ["slug", "user"].contains(&name.as_str()));
        self.0.extend(caller.map(|caller| ("caller".to_owned(), caller)));
        self
    }
}

#[derive(Default)]
pub(super) struct Memory {
    /// By id.
    records: BTreeMap<String, Record>,
    /// The addresses of an administrator, and of the members who have a password.
    pub(super) owner: String,
    pub(super) members: Vec<String>,
    pub(super) codes: Vec<String>,
    pub(super) refresh_token: Option<String>,
    /// Makes new names, addresses and codes differ.
    count: u64,
}

impl Memory {
    pub(super) fn forget(&mut self) {
        *self = Memory { count: self.count, ..Memory::default() };
    }

    pub(super) fn next_number(&mut self) -> u64 {
        self.count += 1;
        self.count
    }

    /// Notes every id in a response.
    pub(super) fn learn(&mut self, value: &Value, surroundings: &Record) {
        match value {
            Value::String(text) if is_id(text) => {
                let record = self.records.entry(text.clone()).or_insert(surroundings.clone());
                record.0.insert("id".to_owned(), text.clone());
            }
            Value::Array(items) => items.iter().for_each(|item| self.learn(item, surroundings)),
            Value::Object(fields) => {
                let mut inner = surroundings.clone();
                inner.0.extend(value["slug"].as_str().map(|slug| ("slug".into(), slug.into())));
                fields.values().for_each(|field| self.learn(field, &inner));

                if let Some(token) = value["refresh_token"].as_str() {
                    self.refresh_token = Some(token.to_owned());
                }
                if let Some(id) = value["id"].as_str() {
                    self.add_fields(id, value);
                }
            }
            _ => {}
        }
    }

    pub(super) fn add_fields(&mut self, id: &str, object: &Value) {
        let Some((record, fields)) = self.records.get_mut(id).zip(object.as_object()) else {
            return;
        };
        for (name, value) in fields {
            // The first of a list of people stands for all.
            let text = value.as_str().or(value[0]["email"].as_str());
            record.0.extend(text.map(|text| (name.clone(), text.to_owned())));
        }
    }

    pub(super) fn all(&self, prefix: &str) -> Vec<&Record> {
        let records = self.records.iter().filter(|(id, _)| id.starts_with(prefix));
        records.map(|(_, record)| record).collect()
    }

    /// A record whose id has this prefix. The oldest and the newest are likelier, since
    /// more can be done with them.
    pub(super) fn pick(&self, rng: &mut Rng, prefix: &str) -> Option<&Record> {
        let all = self.all(prefix);
        let few = all.len().min(6);
        let choices = *rng.pick(&[&all[..], &all[..few], &all[all.len() - few..]]);
        choices.get(rng.index(choices.len().max(1))).copied()
    }

    /// The addresses of the members whom a record names.
    pub(super) fn addresses_in(&self, record: &Record) -> Vec<String> {
        let is_named = |user: &&Record| {
            let names = [user.text("id"), user.text("email")];
            record.0.values().any(|text| names.contains(&Some(text)))
        };
        let users = self.all("usr_").into_iter().filter(is_named);
        users.filter_map(|user| Some(user.text("email")?.to_owned())).collect()
    }
}

fn is_id(text: &str) -> bool {
    text.len() == ID_BYTES && text.find('_') == Some(PREFIX_BYTES - 1)
}
