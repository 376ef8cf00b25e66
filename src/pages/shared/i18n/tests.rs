//! Tests of the translations of pages and emails, in every language that has a folder.

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

use mesto_api::problem::Code;
use mesto_service::use_cases::mail;

use super::{
    check::{faults, messages},
    *,
};

/// Message families whose names are derived at run time, and so do not appear in the sources.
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
    "admin-done-",
    "tool-",
    "act-",
    "account-",
    "role-",
    "rule-",
    "order-",
    "node-",
    "finding-",
    "chart-",
    "verdict-",
    "kind-",
    "lead-",
    "chain-",
    "stat-",
    "series-every-",
    "series-scope-",
    "series-move-",
    "registration-",
    "invite-",
    "outbox-",
    "topic-",
    "webhook-",
    "import-field-",
    "import-row-",
    "allowance-unit-",
    "allowance-of-",
    "question-type-",
];

/// Endings that code adds to an id that it names.
const ENDINGS: &[&str] = &[
    "-of-guest",
    "-place",
    "-running",
    "-subject",
    "-action",
    "-by-another",
    "-to-guest",
    "-to-host",
    "-to-attendee",
    "-for-all",
    "-displaced",
    "-passed-over",
    "-no-mail",
];

fn english() -> BTreeSet<&'static str> {
    messages(LANGUAGES[0]).map(|(id, _)| id).collect()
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

/// The English messages that the sources in a folder, relative to this package, do not name in
/// quotes.
fn unused(english: &Texts, folder: &str) -> Vec<&'static str> {
    let mut quoted = BTreeSet::new();
    for path in sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)) {
        if !path.ends_with("tests.rs") {
            let text = fs::read_to_string(path).expect("a source");
            quoted.extend(text.split('"').map(str::to_owned));
        }
    }
    let is_quoted = |id: &str| {
        let stems = ENDINGS.iter().filter_map(|ending| id.strip_suffix(ending));
        stems.chain([id]).any(|it| quoted.contains(it))
    };
    let ids = messages(english).map(|(id, _)| id);
    ids.filter(|id| !is_quoted(id)).collect()
}

/// The ids that the sources ask for: `t("id"`, and `t_with(` or `t_for(` with an id behind.
fn used_ids() -> BTreeSet<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut found = BTreeSet::new();
    for path in sources(folder).iter().filter(|path| !path.ends_with("tests.rs")) {
        let text = fs::read_to_string(path).expect("a source");
        for call in [".t(", ".t_with(", ".t_for(", ".email_text("] {
            for (at, _) in text.match_indices(call) {
                let rest = text[at + call.len()..].trim_start();
                if let Some(id) = rest.strip_prefix('"').and_then(|rest| rest.split('"').next()) {
                    found.insert(id.to_owned());
                }
            }
        }
    }
    found
}

#[test]
fn pages_and_emails_have_the_same_languages() {
    let tags = |all: &[&Texts]| all.iter().map(|texts| texts.tag).collect::<Vec<_>>();
    assert_eq!(tags(LANGUAGES), tags(mail::languages()));
    assert_eq!(Language::default().tag(), "en");
    for language in Language::all() {
        let stored = settings::Language::from(language);
        assert_eq!(stored.tag(), language.tag(), "name the folder like de or pt-BR");
        assert_eq!(language.name(), translate(language, "language-name", &[]));
    }
}

#[test]
fn every_translation_is_complete_and_well_formed() {
    let mut found = Vec::new();
    for (part, all) in [("pages", LANGUAGES), ("emails", mail::languages())] {
        for texts in all {
            let faults = faults(texts, all[0]).into_iter();
            found.extend(faults.map(|fault| format!("{part}, {}: {fault}", texts.tag)));
        }
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

#[test]
fn a_stored_language_that_this_build_lacks_is_english() {
    let stored: settings::Language = "tlh".parse().expect("a tag");
    assert_eq!(Language::from(stored).tag(), "en");
    assert_eq!(Texts::of(stored).tag, "en");
}

#[test]
fn every_used_message_exists() {
    let english = english();
    let missing: Vec<String> =
        used_ids().into_iter().filter(|id| !english.contains(id.as_str())).collect();
    assert!(missing.is_empty(), "{missing:?}");
    assert!(used_ids().len() > 80, "the sources are read");
}

#[test]
fn no_message_is_unused() {
    let mut of_pages = unused(LANGUAGES[0], ".");
    // The pages and the emails describe a rule with the same ids, which the service chooses.
    let unnamed_by_service = unused(LANGUAGES[0], "../service/use_cases/bookings");
    of_pages.retain(|id| !id.starts_with("series-") || unnamed_by_service.contains(id));
    of_pages.retain(|id| !FAMILIES.iter().any(|family| id.starts_with(family)));
    let unused = [of_pages, unused(mail::languages()[0], "../service")].concat();
    assert!(unused.is_empty(), "{unused:?}");
}

#[test]
fn every_problem_has_messages() {
    let english = english();
    for code in Code::ALL {
        let id = format!("problem-{}", code.as_str().replace('_', "-"));
        assert!(english.contains(id.as_str()), "{id}");
        assert!(english.contains(format!("{id}-why").as_str()), "{id}-why");
    }
}

#[test]
fn russian_plurals_are_correct() {
    let russian = Language::parse("ru").expect("a language");
    let free = |count: u32| translate(russian, "free-count", &[("count", count.into())]);
    assert_eq!(free(0), "свободных столов нет");
    assert_eq!(free(1), "свободен 1 стол");
    assert_eq!(free(2), "свободны 2 стола");
    assert_eq!(free(5), "свободно 5 столов");
    assert_eq!(free(21), "свободен 21 стол");
    assert_eq!(free(12), "свободно 12 столов");
    let free =
        |count: u32| translate(Language::default(), "free-count", &[("count", count.into())]);
    assert_eq!(
        [free(0), free(1), free(21)],
        ["no desks available", "1 desk available", "21 desks available"]
    );
}
