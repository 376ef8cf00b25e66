//! The benchmark of every call has a row for each route that writes.
//!
//! It derives the requests of the other routes from their paths.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use mesto_api::openapi_document;
use mesto_service::use_cases::mail::{EMAIL_VERIFICATION_PATH, PASSWORD_RESET_PATH};
use serde_json::Value;

const METHODS: [&str; 4] = ["post", "put", "patch", "delete"];

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).expect("a source file")
}

/// Such as `POST /api/v1/bookings`.
fn routes_of_api() -> Vec<String> {
    let document: Value = serde_json::from_str(openapi_document()).expect("a document");
    let mut routes = Vec::new();
    for (path, item) in document["paths"].as_object().expect("paths") {
        let methods = METHODS.into_iter().filter(|method| item[method].is_object());
        routes.extend(methods.map(|method| format!("{} {path}", method.to_uppercase())));
    }
    routes
}

fn routes_of_pages() -> Vec<String> {
    let tables = read("src/pages/routes.rs") + &read("src/pages/admin/routes.rs");
    let mut routes = Vec::new();
    for method in METHODS {
        for call in tables.split(&format!(".{method}(")).skip(1) {
            let path = match call.split(',').next().expect("a path").trim() {
                "PASSWORD_RESET_PATH" => PASSWORD_RESET_PATH,
                "EMAIL_VERIFICATION_PATH" => EMAIL_VERIFICATION_PATH,
                "home::UNDO_PATH" => "/undo-days",
                literal => literal.trim_matches('"'),
            };
            routes.push(format!("{} {path}", method.to_uppercase()));
        }
    }
    routes
}

/// The quoted texts of the benchmark that name a route that writes.
fn rows() -> BTreeSet<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("benches/calls");
    let files = fs::read_dir(folder).expect("a folder").map(|file| file.expect("a file").path());
    let source: String = files.map(read).collect();

    let starts = METHODS.map(|method| format!("{} /", method.to_uppercase()));
    let names_route = |text: &&str| starts.iter().any(|start| text.starts_with(start));
    source.split('"').filter(names_route).map(str::to_owned).collect()
}

#[test]
fn each_route_that_writes_has_a_row() {
    let rows = rows();
    let mut routes = [routes_of_api(), routes_of_pages()].concat();
    assert!(routes.iter().any(|route| route == "POST /admin/prices"), "{routes:?}");

    routes.retain(|route| !rows.contains(route));
    assert_eq!(routes, [""; 0], "benches/calls lacks these");
}
