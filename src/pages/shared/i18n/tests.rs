use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

use mesto_api::problem::Code;

use super::*;

/// Families whose names follow what exists elsewhere, and so do not stand in the sources.
const FAMILIES: &[&str] = &[
    "problem-",
    "field-",
    "feature-",
    "weekday-",
    "month-",
    "date-",
    "state-",
    "theme-",
    "scope-",
    "shape-",
    "show-",
    "done-",
    "profile-done-",
    "admin-done-",
    "tool-",
    "act-",
    "account-",
    "role-",
    "rule-",
    "order-",
    "node-",
    "chart-",
    "verdict-",
    "kind-",
    "lead-",
    "chain-",
    "stat-",
    "series-every-",
    "registration-",
    "invite-",
    "outbox-",
    "topic-",
    "city-",
    "webhook-",
];

/// The ids of a language's messages, each with the variables that it speaks of.
fn messages(text: &str) -> BTreeMap<String, BTreeSet<String>> {
    let mut found: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    let mut last = String::new();
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        if let Some((id, _)) = line.split_once(" = ").filter(|_| !line.starts_with(' ')) {
            last = id.to_owned();
            assert!(
                found.insert(last.clone(), BTreeSet::new()).is_none(),
                "{id} is there twice"
            );
        }
        let variables = line.match_indices('$').map(|(at, _)| {
            let rest = line[at + 1..].chars();
            rest.take_while(|c| c.is_ascii_alphanumeric() || *c == '_')
                .collect()
        });
        found
            .entry(last.clone())
            .or_default()
            .extend(variables.collect::<Vec<String>>());
    }
    found.remove("");
    found
}

fn english() -> BTreeMap<String, BTreeSet<String>> {
    messages(concat!(
        include_str!("en.ftl"),
        include_str!("admin-en.ftl")
    ))
}

fn russian() -> BTreeMap<String, BTreeSet<String>> {
    messages(concat!(
        include_str!("ru.ftl"),
        include_str!("admin-ru.ftl")
    ))
}

fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).expect("the sources are here") {
        let path = entry.expect("they can be read").path();
        if path.is_dir() {
            found.extend(sources(&path));
        } else if path.extension().is_some_and(|ending| ending == "rs") {
            found.push(path);
        }
    }
    found
}

/// Every text in quotes of the pages' sources.
fn quoted() -> BTreeSet<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut found = BTreeSet::new();
    for path in sources(folder) {
        let text = fs::read_to_string(path).expect("a source");
        found.extend(text.split('"').skip(1).step_by(1).map(str::to_owned));
    }
    found
}

/// The ids that the sources ask for: `t("id"`, and `t_with(` or `t_for(` with an id behind.
fn used_ids() -> BTreeSet<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut found = BTreeSet::new();
    for path in sources(folder)
        .iter()
        .filter(|path| !path.ends_with("tests.rs"))
    {
        let text = fs::read_to_string(path).expect("a source");
        for call in [".t(", ".t_with(", ".t_for("] {
            for (at, _) in text.match_indices(call) {
                let rest = text[at + call.len()..].trim_start();
                if let Some(id) = rest
                    .strip_prefix('"')
                    .and_then(|rest| rest.split('"').next())
                {
                    found.insert(id.to_owned());
                }
            }
        }
    }
    found
}

#[test]
fn both_languages_have_the_same_messages() {
    assert_eq!(
        english().keys().collect::<Vec<_>>(),
        russian().keys().collect::<Vec<_>>()
    );
    for (id, variables) in russian() {
        // One language may leave a number out where another needs it for a plural form, but speaks of nothing else.
        let others = &english()[&id];
        assert!(
            variables.is_superset(others) || others.is_superset(&variables),
            "{id}"
        );
    }
}

#[test]
fn every_message_parses_and_formats() {
    let numbers = ["count", "free", "all", "max", "min", "slots", "reasons"];
    for language in Language::ALL {
        for (id, variables) in english() {
            let with: Vec<(&str, FluentValue<'_>)> = variables
                .iter()
                .map(|name| {
                    let value = if numbers.contains(&name.as_str()) {
                        FluentValue::from(5)
                    } else {
                        FluentValue::from("x")
                    };
                    (name.as_str(), value)
                })
                .collect();
            let formatted = translate(language, &id, &with);
            assert!(
                !formatted.is_empty() && !formatted.contains("{$"),
                "{id}: {formatted}"
            );
        }
    }
}

#[test]
fn every_used_message_exists() {
    let english = english();
    let missing: Vec<String> = used_ids()
        .into_iter()
        .filter(|id| !english.contains_key(id))
        .collect();
    assert!(missing.is_empty(), "{missing:?}");
    assert!(used_ids().len() > 80, "the sources are read");
}

#[test]
fn no_message_is_unused() {
    let quoted = quoted();
    // What is said about somebody else has the id of what is said to the reader, and an ending.
    let is_quoted =
        |id: &str| quoted.contains(id) || quoted.contains(id.trim_end_matches("-of-guest"));
    let unused: Vec<String> = english()
        .into_keys()
        .filter(|id| !is_quoted(id) && !FAMILIES.iter().any(|family| id.starts_with(family)))
        .collect();
    assert!(unused.is_empty(), "{unused:?}");
}

#[test]
fn every_problem_has_messages() {
    let english = english();
    for code in Code::ALL {
        let id = format!("problem-{}", code.as_str().replace('_', "-"));
        assert!(english.contains_key(&id), "{id}");
        assert!(english.contains_key(&format!("{id}-why")), "{id}-why");
    }
}

#[test]
fn russian_plurals_are_correct() {
    let free = |count: u32| translate(Language::Russian, "free-count", &[("count", count.into())]);
    assert_eq!(free(0), "свободных столов нет");
    assert_eq!(free(1), "свободен 1 стол");
    assert_eq!(free(2), "свободны 2 стола");
    assert_eq!(free(5), "свободно 5 столов");
    assert_eq!(free(21), "свободен 21 стол");
    assert_eq!(free(12), "свободно 12 столов");
    let free = |count: u32| translate(Language::English, "free-count", &[("count", count.into())]);
    assert_eq!(
        [free(0), free(1), free(21)],
        [
            "no desks available",
            "1 desk available",
            "21 desks available"
        ]
    );
}
