//! The build profiles in `Cargo.toml` are what their comments say.

use std::assert_matches;

use toml::{Table, Value};

/// The settings of a library in a profile, with those that the profile inherits.
fn settings(profile: &str, library: &str) -> Table {
    let profiles = profiles();
    let own = &profiles[profile];
    let parent = own.get("inherits").and_then(Value::as_str);
    let mut settings = parent.map_or_default(|parent| settings(parent, library));

    let exception = own.get("package").and_then(|packages| packages.get(library));
    settings.extend(exception.and_then(Value::as_table).cloned().unwrap_or_default());
    settings
}

fn profiles() -> Value {
    let manifest: Table = include_str!("../../Cargo.toml").parse().expect("a manifest is TOML");
    manifest["profile"].clone()
}

/// The libraries for which a profile has an exception.
fn exceptions(profile: &str) -> Vec<String> {
    let profiles = profiles();
    let libraries = profiles[profile]["package"].as_table().expect("a table");
    libraries.keys().cloned().collect()
}

#[test]
fn dist_optimises_every_library() {
    for library in [exceptions("release"), exceptions("dist")].concat() {
        let level = settings("dist", &library).get("opt-level").and_then(Value::as_integer);
        assert_matches!(level, None | Some(3), "{library} has opt-level {level:?}");
    }
}
