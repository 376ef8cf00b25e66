//! Shortening of the OpenAPI document: parts that several operations repeat become components.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

/// Moves the parameters, headers and responses that occur more than once into the document's
/// components, and refers to them there.
pub(super) fn share_repeated_parts(document: &mut Value) {
    for part in Part::ALL {
        share(document, part);
    }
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

    /// Every part of this kind in an operation, each with a name for its component.
    fn of(self, operation: &mut Value) -> Vec<(String, &mut Value)> {
        match self {
            Self::Parameters => {
                let parameters = operation["parameters"].as_array_mut().into_iter().flatten();
                parameters
                    .map(|parameter| {
                        (parameter["name"].as_str().unwrap_or("").to_owned(), parameter)
                    })
                    .collect()
            }
            Self::Headers => members(&mut operation["responses"])
                .flat_map(|(_status, response)| members(&mut response["headers"]))
                .map(|(name, header)| (name.clone(), header))
                .collect(),
            Self::Responses => members(&mut operation["responses"])
                .map(|(status, response)| (response_name(status, response), response))
                .collect(),
        }
    }
}

/// The members of a JSON object. Any other value has none.
fn members(value: &mut Value) -> impl Iterator<Item = (&String, &mut Value)> {
    value.as_object_mut().into_iter().flatten()
}

/// The status and the first clause of the description: `200-a-page-of-bookings`, `404-not_found`.
fn response_name(status: &str, response: &Value) -> String {
    let description = response["description"].as_str().unwrap_or("");
    let clause = description.split([',', ':']).next().unwrap_or("");

    clause
        .split(|character: char| !character.is_ascii_alphanumeric() && character != '_')
        .filter(|word| !word.is_empty())
        .fold(status.to_owned(), |name, word| format!("{name}-{}", word.to_ascii_lowercase()))
}

/// Shares the repeated parts of one kind. Two parts are the same if their JSON texts are.
fn share(document: &mut Value, part: Part) {
    let mut occurrences: Vec<(String, &mut Value)> = members(&mut document["paths"])
        .flat_map(|(_path, operations)| members(operations))
        .flat_map(|(_method, operation)| part.of(operation))
        .collect();

    let mut count_by_text: BTreeMap<String, usize> = BTreeMap::new();
    for (_, value) in &occurrences {
        *count_by_text.entry(value.to_string()).or_default() += 1;
    }

    // The first occurrence of a repeated part becomes the component, and each becomes a reference.
    let mut name_by_text: BTreeMap<String, String> = BTreeMap::new();
    let mut components = Map::new();
    for (wanted_name, value) in &mut occurrences {
        let text = value.to_string();
        if count_by_text[&text] < 2 {
            continue;
        }

        let name = name_by_text.entry(text).or_insert_with(|| {
            let name = unused_name(&components, wanted_name);
            components.insert(name.clone(), value.clone());
            name
        });
        **value = json!({"$ref": format!("#/components/{}/{name}", part.name())});
    }

    document["components"][part.name()] = components.into();
}

/// The first of `wanted`, `wanted-2`, `wanted-3` and so on that no component has.
fn unused_name(components: &Map<String, Value>, wanted: &str) -> String {
    let mut name = wanted.to_owned();
    let mut number = 2;
    while components.contains_key(&name) {
        name = format!("{wanted}-{number}");
        number += 1;
    }
    name
}
