//! Compares a translation with English, for the tests.
//!
//! It checks messages, variables, syntax and plural forms.

use std::collections::{BTreeMap, BTreeSet};

use fluent_bundle::{FluentResource, FluentValue};
use mesto_service::shared::i18n::Texts;

/// Emails that are given `$kind`, although English has no use for it.
const GET_KIND: [&str; 3] = ["booked", "booked-subject", "hold-expired-subject"];
/// Messages that are given `$count`, although English has no use for it.
const GET_COUNT: [&str; 3] = ["planner-book", "planner-request", "planner-desk-on"];
const CATEGORIES: [&str; 6] = ["zero", "one", "two", "few", "many", "other"];
const CATEGORY_OF_NUMBER: &str = "category = { $n ->
    [zero] zero
    [one] one
    [two] two
    [few] few
    [many] many
   *[other] other
}";

/// The id and the source of each message.
pub(super) fn messages(texts: &Texts) -> impl Iterator<Item = (&'static str, String)> {
    let mut found: Vec<(&str, String)> = Vec::new();
    let lines = texts.files.iter().flat_map(|(_, source)| source.lines());
    for line in lines.filter(|line| !line.starts_with('#')) {
        let begins_message = line.starts_with(char::is_alphabetic);
        let start = if begins_message { line.split_once('=') } else { None };
        match (start, found.last_mut()) {
            (Some((id, source)), _) => found.push((id.trim(), source.to_owned())),
            (None, Some((_, source))) => source.extend(["\n", line]),
            (None, None) => {}
        }
    }
    found.into_iter()
}

/// Everything that is wrong with a translation.
pub(super) fn faults(texts: &Texts, english: &Texts) -> Vec<String> {
    let mut found = Vec::new();
    for (name, source) in texts.files {
        if let Err((_, errors)) = FluentResource::try_new((*source).to_owned()) {
            let line = source[..errors[0].pos.start].matches('\n').count() + 1;
            found.push(format!("{name}:{line} does not parse: {}", errors[0]));
        }
    }
    let parses = found.is_empty();

    let english: BTreeMap<_, _> = messages(english).collect();
    let categories = categories(texts.tag);
    let mut seen = BTreeSet::new();
    for (id, source) in messages(texts) {
        let mut faults = plural_faults(&source, &categories);
        if !seen.insert(id) {
            faults.push("is there twice".to_owned());
        }
        match english.get(id) {
            Some(original) if GET_KIND.contains(&id) => {
                faults.extend(variable_faults(&source, &format!("{original} $kind ->")));
            }
            Some(original) if GET_COUNT.contains(&id) => {
                faults.extend(variable_faults(&source, &format!("{original} $count ->")));
            }
            Some(original) => faults.extend(variable_faults(&source, original)),
            None if id.starts_with("city-") || is_month_alone(id) => {}
            None => faults.push("is not in English".to_owned()),
        }

        // Formatting finds references to messages and functions that do not exist.
        let args = variables(&source).map(|(name, _)| (name, FluentValue::from(5)));
        if parses && texts.format(id, args).contains("{$") {
            faults.push("does not format".to_owned());
        }
        found.extend(faults.iter().map(|fault| format!("{id} {fault}")));
    }

    let missing = english.keys().filter(|id| !seen.contains(*id));
    found.extend(missing.map(|id| format!("{id} is missing")));
    found
}

fn is_month_alone(id: &str) -> bool {
    (1..=12).any(|month| id == format!("month-{month}-alone"))
}

/// Each use of a variable, and whether it is shown. One that is not only selects a variant.
fn variables(source: &str) -> impl Iterator<Item = (&str, bool)> {
    source.split('$').skip(1).filter_map(|rest| {
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_')?;
        let (name, rest) = rest.split_at(end);
        (end > 0).then_some((name, !rest.trim_start().starts_with("->")))
    })
}

/// The words in square brackets that scripts fill in, such as `[label]`. A variant's key begins its
/// line.
fn placeholders(source: &str) -> BTreeSet<&str> {
    let lines = source.lines().enumerate();
    let parts = lines.flat_map(|(number, line)| {
        let is_variant = number > 0 && variant(line).is_some();
        line.split('[').skip(1 + usize::from(is_variant))
    });
    parts.filter_map(|rest| Some(rest.split_once(']')?.0)).collect()
}

/// A translation must display the same variables as English, but need not use the same selectors.
fn variable_faults(source: &str, english: &str) -> Vec<String> {
    let ours: BTreeSet<_> = variables(source).collect();
    let theirs: BTreeSet<_> = variables(english).collect();
    let mut found = Vec::new();

    for &(name, shown) in ours.union(&theirs) {
        if !theirs.iter().any(|(other, _)| *other == name) {
            found.push(format!("has ${name}, which English lacks"));
        } else if shown && !ours.iter().any(|(other, _)| *other == name) {
            found.push(format!("lacks ${name}"));
        }
    }

    if placeholders(source) != placeholders(english) {
        found.push(format!("needs the placeholders {:?}", placeholders(english)));
    }
    found
}

/// The plural categories that whole numbers have in a language, each with its numbers.
fn categories(tag: &'static str) -> BTreeMap<String, Vec<u32>> {
    let probe = Texts::new(tag, None, &[("", CATEGORY_OF_NUMBER)]);
    let mut found: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for number in 0..200_u32 {
        let category = probe.format("category", [("n", number.into())]);
        found.entry(category).or_default().push(number);
    }
    found
}

/// The key and the text of the variant that a line begins.
fn variant(line: &str) -> Option<(&str, &str)> {
    let line = line.trim_start_matches([' ', '*']);
    line.strip_prefix('[')?.split_once(']')
}

/// The variants of each select expression. Fluent puts every variant, and the closing brace, at the
/// start of a line.
fn selects(source: &str) -> Vec<BTreeMap<&str, &str>> {
    let mut open = Vec::<BTreeMap<_, _>>::new();
    let mut closed = Vec::new();
    for line in source.lines() {
        if line.trim_start().starts_with('}') {
            closed.extend(open.pop());
        } else if let Some(variants) = open.last_mut() {
            variants.extend(variant(line));
        }
        if line.trim_end().ends_with("->") {
            open.push(BTreeMap::new());
        }
    }
    closed
}

/// Compares the variants of each plural select with the language's plural categories.
fn plural_faults(source: &str, categories: &BTreeMap<String, Vec<u32>>) -> Vec<String> {
    let mut found = Vec::new();
    for variants in selects(source) {
        let named = CATEGORIES[..5].iter().filter(|category| variants.contains_key(**category));
        if named.clone().count() == 0 {
            continue;
        }
        let unknown = named.filter(|category| !categories.contains_key(**category));
        found.extend(
            unknown.map(|category| format!("has [{category}], which no whole number selects")),
        );

        let mut missing = Vec::new();
        for (category, numbers) in categories {
            let left =
                numbers.iter().filter(|number| !variants.contains_key(number.to_string().as_str()));
            let left: Vec<_> = left.collect();
            match variants.get(category.as_str()) {
                None if !left.is_empty() => missing.push(category.as_str()),
                // Russian has [one] for 21 too, and French for 0.
                Some(text) if left.len() > 1 && text.split_whitespace().any(|word| word == "1") => {
                    found.push(format!("says 1 in [{category}], which has other numbers too"));
                }
                _ => {}
            }
        }

        // If `other` is only for fractions, it can cover one more category.
        let spare = variants.contains_key("other") && !categories.contains_key("other");
        if missing.len() > usize::from(spare) {
            found.push(format!("lacks the plural forms {missing:?}"));
        }
    }
    found
}

#[test]
fn planted_faults_are_found() {
    const ENGLISH: &str = "
gone = Gone
hello = Hello, { $name }
moved = Moved: [count]
desks = { $n ->
    [one] 1 desk
   *[other] { $n } desks
}";
    const RUSSIAN: &str = "
hello = Привет, { $nme }
moved = Сдвинуто: [число]
extra = Лишнее
extra = Лишнее
desks = { $n ->
    [one] 1 стол
    [two] два стола
   *[other] { $n } столов
}";
    let english = Texts::new("en", None, &[("a.ftl", ENGLISH)]);
    let russian = Texts::new("ru", None, &[("a.ftl", RUSSIAN), ("b.ftl", "\n!\n")]);
    assert_eq!(faults(&english, &english), [""; 0]);
    let found = faults(&russian, &english);
    assert!(found[0].starts_with("b.ftl:2 does not parse"), "{found:?}");
    assert_eq!(
        found[1..],
        [
            "hello lacks $name",
            "hello has $nme, which English lacks",
            "moved needs the placeholders {\"count\"}",
            "extra is not in English",
            "extra is there twice",
            "extra is not in English",
            "desks has [two], which no whole number selects",
            "desks says 1 in [one], which has other numbers too",
            "desks lacks the plural forms [\"few\", \"many\"]",
            "gone is missing",
        ]
    );
}
