//! Checks the links in the docs.
//!
//! They must lead to existing files, headings and tests, and the manual must lead to every page.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The Markdown files at the root, and those under `docs/` at any depth.
fn documents(root: &Path) -> Vec<PathBuf> {
    let inside = |folder: &Path| {
        let entries = fs::read_dir(folder).expect("a folder is read");
        entries.map(|entry| entry.expect("an entry is read").path())
    };
    let mut paths: Vec<PathBuf> = inside(root).collect();
    let mut folders = vec![root.join("docs")];
    while let Some(folder) = folders.pop() {
        for path in inside(&folder) {
            if path.is_dir() {
                folders.push(path);
            } else {
                paths.push(path);
            }
        }
    }
    paths.retain(|path| path.extension().is_some_and(|kind| kind == "md"));
    paths
}

/// Returns the targets of a text's links, each with its title, if any: `](target)` and `[name]:
/// target "title"`.
fn links(text: &str) -> Vec<(String, Option<String>)> {
    let mut found = Vec::new();
    let mut is_code = false;
    for line in text.lines() {
        is_code ^= line.trim_start().starts_with("```");
        if is_code {
            continue;
        }
        let inline = line.split("](").skip(1);
        found.extend(inline.filter_map(|rest| Some((rest.split_once(')')?.0.to_owned(), None))));
        let definition = line.strip_prefix('[').and_then(|rest| rest.split_once("]: "));
        if let Some((_, rest)) = definition {
            let (target, title) = rest.split_once(' ').unwrap_or((rest, ""));
            let title = title.trim_matches('"');
            let title = (!title.is_empty()).then(|| title.to_owned());
            found.push((target.to_owned(), title));
        }
    }
    found
}

/// The anchors that a document's headings get.
fn anchors(text: &str) -> BTreeSet<String> {
    let headings = text.lines().filter(|line| line.starts_with('#'));
    let anchor = |heading: &str| {
        let words = heading.trim_start_matches('#').trim().to_lowercase();
        let kept = words.chars().filter_map(|character| match character {
            ' ' => Some('-'),
            character if character.is_alphanumeric() || matches!(character, '-' | '_') => {
                Some(character)
            }
            _ => None,
        });
        kept.collect()
    };
    headings.map(anchor).collect()
}

/// Returns the problems with the links of one document.
fn dead_links(document: &Path, text: &str) -> Vec<String> {
    let folder = document.parent().expect("a file is in a folder");
    let mut dead = Vec::new();
    for (target, title) in links(text) {
        if target.contains("://") || target.starts_with("mailto:") {
            continue;
        }
        let (file, anchor) = target.split_once('#').unwrap_or((&target, ""));
        let path = match file {
            "" => document.to_owned(),
            file => folder.join(file),
        };
        let there = if path.is_dir() {
            Some(String::new())
        } else {
            fs::read(&path).ok().map(|bytes| String::from_utf8_lossy(&bytes).into_owned())
        };
        let is_alive = there.is_some_and(|there| {
            let has_anchor = anchor.is_empty() || anchors(&there).contains(anchor);
            has_anchor && title.as_ref().is_none_or(|title| there.contains(title))
        });
        if !is_alive {
            dead.push(format!("{}: {target} {title:?}", document.display()));
        }
    }
    dead
}

#[test]
fn every_link_leads_to_what_it_names() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut count = 0;
    let mut dead = Vec::new();
    for document in documents(root) {
        let text = fs::read_to_string(&document).expect("a document is read");
        count += links(&text).len();
        dead.extend(dead_links(&document, &text));
    }
    assert!(count > 100, "{count} links were seen");
    assert!(dead.is_empty(), "dead links:\n{}", dead.join("\n"));
}

#[test]
fn the_manual_leads_to_every_page() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let root = root.canonicalize().expect("the checkout exists");
    let manual = root.join("docs");
    let mut unreached = BTreeSet::from_iter(documents(&root));
    unreached.retain(|page| page.starts_with(&manual));
    let mut pages = vec![manual.join("README.md")];
    while let Some(page) = pages.pop() {
        if !unreached.remove(&page) {
            continue;
        }
        let text = fs::read_to_string(&page).expect("a document is read");
        let folder = page.parent().expect("a file is in a folder");
        pages.extend(links(&text).iter().filter_map(|(target, _)| {
            let file = target.split('#').next()?;
            folder.join(file).canonicalize().ok()
        }));
    }
    assert!(unreached.is_empty(), "no link leads to {unreached:#?}");
}

#[test]
fn documents_in_nested_folders_are_checked() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    assert!(documents(root).contains(&root.join("docs/guide/ru/members.md")));
}

#[test]
fn a_dead_link_is_noticed() {
    let document = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/nobody.md");
    let text = "# One thing\n[here](#one-thing) [there](upgrading.md) [x](nothing.md) [y](upgrading.md#nothing)\n\
                [t]: ../tests/it/documents.rs \"a_dead_link_is_noticed\"\n\
                [u]: ../tests/it/main.rs \"a_test_that_nobody_wrote\"\n";
    fs::metadata(&document).expect_err("it is a name alone");
    let dead = dead_links(&document, text);
    // A document that is not on the disk has no anchors there either.
    let named: Vec<&str> =
        dead.iter().filter_map(|line| line.split_once(": ")?.1.split(' ').next()).collect();
    assert_eq!(named, ["#one-thing", "nothing.md", "upgrading.md#nothing", "../tests/it/main.rs"]);
}
