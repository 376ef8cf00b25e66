//! Architecture rules that can be read off the sources and manifests.
//!
//! They say which way packages and modules depend, and which file may use what. Rules that Clippy
//! can express are in `.cargo/clippy.toml`.
//!
//! Comments may name anything; only code counts. The one rule about comments is that a module's
//! first line is a sentence. Each kind of rule is also checked against a planted violation.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// Each package's folder, and the packages of ours that it depends on. The binary may use all of
/// them.
const PACKAGES: &[(&str, &[&str])] = &[
    ("storage", &[]),
    ("raft", &["mesto-storage"]),
    ("src/booking", &[]),
    ("src/service", &["mesto-booking"]),
    ("src/api", &["mesto-booking", "mesto-service"]),
    ("src/pages", &["mesto-api", "mesto-booking", "mesto-service"]),
];

/// All that `apply` can reach beside the standard library: no clock, randomness, threads, files or
/// network.
const DOMAIN_DEPENDENCIES: &[&str] = &["bincode", "blake3", "serde", "smallvec", "thiserror"];

/// Source folders whose top-level modules import each other in one direction only.
const ACYCLIC: &[&str] = &["src", "raft/src", "storage/src", "src/booking", "src/service"];

/// Packages whose top-level folders are layers, from the bottom. Each imports only those below it.
const LAYERS: &[(&str, Names)] = &[
    ("src/booking", &["values", "model", "store", "rules", "query", "apply"]),
    ("src/service", &["shared", "use_cases", "tasks"]),
];

const EVERYWHERE: &[&str] = &["src", "raft/src", "storage/src"];

/// In these folders, these words may appear only below these paths.
type Rule = (Names, Names, Names);
type Names = &'static [&'static str];

const RULES: &[Rule] = &[
    // The lint against `unsafe` code yields to an `#[expect]` anywhere.
    (EVERYWHERE, &["unsafe_code"], &["storage/src/sync_repair.rs"]),
    // Each library is used in one place.
    (&["src", "storage/src"], &["openraft"], &["src/cli/serve.rs"]),
    (EVERYWHERE, &["lettre::"], &["src/service/use_cases/mail"]),
    // Text from people is normalised and decoded in one place, and no other code handles the
    // domain's errors about text.
    (
        EVERYWHERE,
        &[
            "icu_normalizer",
            "icu_casemap",
            "idna::",
            "encoding_rs",
            "chardetng",
            "passwords::analyzer",
        ],
        &["src/service/shared/text"],
    ),
    (EVERYWHERE, &["TextError"], &["src/booking", "src/service/shared/text"]),
    (&["storage/src"], &["axum", "reqwest"], &[]),
    // The domain is deterministic.
    (
        &["src/booking"],
        &[
            "std::time",
            "std::env",
            "std::fs",
            "std::thread",
            "std::process",
            "std::net",
            "f64",
            "f32",
        ],
        &[],
    ),
    // These follow the compiler's version of Unicode. A test pins the one use for every character.
    (&["src/booking"], &["to_lowercase"], &["src/booking/rules/statements/matching.rs"]),
    (
        &["src/booking"],
        &[
            "to_uppercase",
            "is_lowercase",
            "is_uppercase",
            "is_alphabetic",
            "is_alphanumeric",
            "is_numeric",
            "escape_debug",
        ],
        &[],
    ),
    (&["src/booking", "raft/src"], &["HashMap", "HashSet"], &[]),
    // A booking's texts leave the domain only through `booking_details`.
    (&["src/service", "src/api", "src/pages"], &["query::attendee", "query::attendees"], &[]),
    // Queries only read.
    (&["src/booking/query"], &["StoreMut"], &[]),
    // One file stores bookings, and derives from each what must be charged again.
    (
        &["src/booking"],
        &["BOOKING.save", "BOOKING.save_new", "self.mark_unsettled"],
        &["src/booking/apply/bookings/commit.rs"],
    ),
    // Only a replica applies commands.
    (
        &["src/service", "src/api", "src/pages"],
        &["mesto_booking::apply"],
        &["src/service/shared/replica/local.rs"],
    ),
];

/// The code of a line: what stands before a comment. A string with slashes only makes the check
/// stricter or blind for that line's rest, which no rule's word needs.
fn code(line: &str) -> &str {
    line.split("//").next().unwrap_or_default()
}

fn names(line: &str, word: &str) -> bool {
    let is_name = |c: char| c.is_alphanumeric() || c == '_';
    code(line).match_indices(word).any(|(at, _)| {
        let before = code(line)[..at].chars().next_back();
        let after = code(line)[at + word.len()..].chars().next();
        let open = !word.ends_with(is_name) || !after.is_some_and(is_name);
        !before.is_some_and(is_name) && open
    })
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(root().join(path)).expect("a file of the project")
}

/// The Rust files below a folder, relative to the root. `enter` decides about each subfolder.
fn files(folder: &Path, enter: &dyn Fn(&Path) -> bool) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(root().join(folder)).expect("a folder of the project") {
        let path = folder.join(entry.expect("it can be read").file_name());
        if root().join(&path).is_dir() {
            if !path.ends_with("target") && !path.ends_with("node_modules") && enter(&path) {
                found.extend(files(&path, enter));
            }
        } else if path.extension().is_some_and(|ending| ending == "rs") {
            found.push(path);
        }
    }
    found
}

fn is_package(folder: &Path) -> bool {
    root().join(folder).join("Cargo.toml").exists()
}

fn manifest(package: &str) -> toml::Table {
    let text = read(Path::new(package).join("Cargo.toml"));
    text.parse().expect("a manifest is TOML")
}

fn dependencies(manifest: &toml::Table) -> Vec<&str> {
    let table = manifest["dependencies"].as_table().expect("a table");
    table.keys().map(String::as_str).collect()
}

/// The first segment of every path that begins with `prefix`, also inside `prefix{a::b, c}`.
fn imported(source: &str, prefix: &str) -> BTreeSet<String> {
    let source = source.lines().map(code).collect::<Vec<_>>().join(" ");
    let first_name = |path: &str| -> String {
        let chars = path.trim_start().chars();
        chars.take_while(|c| c.is_alphanumeric() || *c == '_').collect()
    };
    let mut found = BTreeSet::new();
    for path in source.split(prefix).skip(1) {
        found.insert(first_name(path));
        let mut depth = 0;
        for (at, c) in path.char_indices() {
            depth += i32::from(c == '{') - i32::from(c == '}');
            if depth == 0 {
                break;
            }
            if depth == 1 && matches!(c, '{' | ',') {
                found.insert(first_name(&path[at + 1..]));
            }
        }
    }
    found
}

type Imports = BTreeMap<String, BTreeSet<String>>;

/// The modules that are part of an import cycle or lead to one.
fn in_cycles(mut imports: Imports) -> Imports {
    loop {
        let left: BTreeSet<String> = imports.keys().cloned().collect();
        imports.retain(|module, used| {
            used.retain(|other| other != module && left.contains(other));
            !used.is_empty()
        });
        if imports.len() == left.len() {
            return imports;
        }
    }
}

/// Returns a file's imports from higher layers. `path` is relative to its package. A re-export at
/// the crate root counts too, because it would hide its layer.
fn upward_imports(layers: Names, path: &Path, source: &str) -> BTreeSet<String> {
    let own = layers.iter().position(|layer| path.starts_with(layer));
    let own = own.unwrap_or_else(|| panic!("{} is in no layer", path.display()));

    // Enough `super::` reach the root too. In a file's tests it takes one more.
    let depth = path.iter().count() - usize::from(path.ends_with("mod.rs"));
    let (product, tests) = source.split_once("#[cfg(test)]\nmod tests {").unwrap_or((source, ""));
    let mut found = imported(source, "crate::");
    found.extend(imported(product, &"super::".repeat(depth)));
    found.extend(imported(tests, &"super::".repeat(depth + 1)));

    found.retain(|name| !name.is_empty() && !layers[..=own].contains(&name.as_str()));
    found
}

/// Whether a file begins with a `//!` line that ends a sentence within 100 columns.
fn begins_with_summary(source: &str) -> bool {
    let first = source.lines().next().unwrap_or_default();
    first.starts_with("//! ") && first.ends_with(['.', '?']) && first.chars().count() <= 100
}

#[test]
fn packages_depend_one_way() {
    for (package, allowed) in PACKAGES {
        let manifest = manifest(package);
        let mut ours = dependencies(&manifest);
        ours.retain(|name| name.starts_with("mesto"));
        assert_eq!(&ours, allowed, "{package}");
    }
    assert!(!dependencies(&manifest("src/service")).contains(&"axum"));
}

#[test]
fn the_domain_depends_on_nothing_that_is_not_pure() {
    let manifest = manifest("src/booking");
    assert_eq!(dependencies(&manifest), DOMAIN_DEPENDENCIES);
    for key in ["build-dependencies", "target", "features"] {
        assert!(!manifest.contains_key(key), "the domain has {key}");
    }
}

#[test]
fn top_level_modules_have_no_import_cycle() {
    for folder in ACYCLIC {
        let mut imports = Imports::new();
        for path in files(Path::new(folder), &|inner| !is_package(inner)) {
            let inner = path.strip_prefix(folder).expect("it is inside").with_extension("");
            if inner.iter().any(|part| part == "tests") {
                continue;
            }
            let module = inner.iter().next().expect("a name").to_string_lossy();
            let source = read(&path);
            let source = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
            let used = imports.entry(module.into_owned()).or_default();
            used.extend(imported(source, "crate::"));
        }
        assert_eq!(in_cycles(imports), Imports::new(), "in {folder}");
    }
}

#[test]
fn layers_import_only_those_below() {
    let mut faults = Vec::new();
    for (package, layers) in LAYERS {
        let package = Path::new(package);
        let paths = files(package, &|inner| inner != package.join("tests"));
        assert!(paths.len() > layers.len());

        for path in paths {
            let inner = path.strip_prefix(package).expect("it is inside");
            if inner == Path::new("lib.rs") || inner == Path::new("build.rs") {
                continue;
            }
            for name in upward_imports(layers, inner, &read(&path)) {
                faults.push(format!("{} imports crate::{name}", path.display()));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn restricted_words_appear_exactly_where_they_are_allowed() {
    // The integration tests of a package may do what the package may not.
    let is_product =
        |inner: &Path| !(inner.ends_with("tests") && inner.parent().is_some_and(is_package));

    let mut faults = Vec::new();
    for (folders, words, allowed) in RULES {
        let paths = folders.iter().flat_map(|folder| files(Path::new(folder), &is_product));
        let sources: Vec<(String, PathBuf)> = paths.map(|path| (read(&path), path)).collect();
        for word in *words {
            let mut users = Vec::new();
            for (source, path) in &sources {
                if source.lines().any(|line| names(line, word)) {
                    if !allowed.iter().any(|place| path.starts_with(place)) {
                        faults.push(format!("`{word}` must not appear in {}", path.display()));
                    }
                    users.push(path);
                }
            }
            for place in *allowed {
                if !users.iter().any(|path| path.starts_with(place)) {
                    faults.push(format!("{place} needs no exception for `{word}`"));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

/// `git grep -m1 '^//!'` lists what a folder does, and shows only that line of each file.
#[test]
fn every_module_begins_with_a_whole_sentence() {
    let mut faults = Vec::new();
    for folder in ["benches", "raft", "src", "storage", "tests"] {
        for path in files(Path::new(folder), &|_| true) {
            // This file is appended to another one, where `//!` would not compile.
            let is_fragment = path == Path::new("tests/mutants/src/switch.rs");
            if !is_fragment && !begins_with_summary(&read(&path)) {
                faults.push(path);
            }
        }
    }
    assert!(faults.is_empty(), "the first line is not a whole sentence: {faults:#?}");
}

#[test]
fn a_planted_broken_summary_is_found() {
    assert!(begins_with_summary("//! Stores bookings.\n//!\n//! No other file does."));
    assert!(!begins_with_summary("//! Stores bookings. No other\n//! file does."));
    assert!(!begins_with_summary(&format!("//! {}.", "a".repeat(96))));
    assert!(!begins_with_summary("use std::fs;"));
}

#[test]
fn a_planted_cycle_is_found() {
    let imports = |back: &str| {
        let modules = [
            ("cli", "use crate::{config::{node, Config}, node::serve};"),
            ("node", "let a = crate::config::load(); // crate::cli"),
            ("config", back),
        ];
        modules.map(|(name, source)| (name.to_owned(), imported(source, "crate::"))).into()
    };
    assert!(in_cycles(imports("use crate::{other::{cli, node}};")).is_empty());
    assert_eq!(in_cycles(imports("use crate::{\n    a::b,\n    cli::say,\n};")).len(), 3);
}

#[test]
fn a_planted_upward_import_is_found() {
    let count = |path, source| upward_imports(&["low", "high"], Path::new(path), source).len();
    assert_eq!(count("high/a.rs", "use crate::{high::b, low::c};"), 0);
    assert_eq!(count("low/a.rs", "use super::high;"), 0);
    assert_eq!(count("low/a.rs", "use crate::{high::b, low::c};"), 1);
    assert_eq!(count("low/a.rs", "use crate::ReExported;"), 1);
    assert_eq!(count("low/a.rs", "use super::super::high;"), 1);
    assert_eq!(count("low/mod.rs", "use super::high;"), 1);
}

#[test]
fn a_planted_word_is_found() {
    assert!(names("use tokio::time;", "tokio"));
    assert!(names("    let now = std::time::Instant::now();", "std::time"));
    assert!(names("let x: f64 = 1.0;", "f64"));
    assert!(!names("// tokio is not here", "tokio"));
    assert!(!names("let tokio_free = 1;", "tokio"));
    assert!(names("use lettre::Message;", "lettre::"));
    assert!(!names("let buf64 = f64s();", "f64"));
}

#[test]
fn one_function_saves_bookings() {
    let source = read("src/booking/apply/bookings/commit.rs");
    let mut savers = source.split(" fn ").filter(|function| function.contains("BOOKING.save"));

    assert!(savers.next().is_some_and(|function| function.starts_with("write_booking(")));
    assert_eq!(savers.next(), None);
}
