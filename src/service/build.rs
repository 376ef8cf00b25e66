//! Build script: compiles in every translation (`<tag>/*.ftl`), so a new language needs no code.
//!
//! The pages use it too, through a symbolic link, which `cargo package` replaces with a copy.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
};

/// The folders with the translations of emails and pages. Each package has one of these folders.
const FOLDERS: [&str; 2] = ["use_cases/mail/i18n", "shared/i18n"];

/// The sorted names in a folder, without hidden ones.
fn names(folder: &Path) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        names.extend(entry?.file_name().into_string());
    }
    names.retain(|name| !name.starts_with('.'));
    names.sort();
    Ok(names)
}

fn main() -> io::Result<()> {
    let root = FOLDERS.into_iter().find(|folder| Path::new(folder).is_dir());
    let root = root.expect("the package has translations");
    println!("cargo::rerun-if-changed={root}");

    let mut tags = names(Path::new(root))?;
    tags.retain(|tag| Path::new(root).join(tag).is_dir());

    // English comes first, because the other languages fall back to `TEXTS_0`.
    tags.sort_by_key(|tag| tag != "en");

    let mut code = String::new();
    let mut list = String::new();
    for (number, tag) in tags.iter().enumerate() {
        let fallback = if number == 0 { "None" } else { "Some(&TEXTS_0)" };
        code += &format!("static TEXTS_{number}: Texts = Texts::new({tag:?}, {fallback}, &[\n");

        for name in names(&Path::new(root).join(tag))? {
            if name.ends_with(".ftl") {
                let path = format!("/{root}/{tag}/{name}");
                let path = format!("concat!(env!(\"CARGO_MANIFEST_DIR\"), {path:?})");
                code += &format!("    ({name:?}, include_str!({path})),\n");
            }
        }

        code += "]);\n";
        list += &format!("&TEXTS_{number}, ");
    }
    code += &format!("static LANGUAGES: &[&Texts] = &[{list}];\n");

    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    fs::write(out.join("languages.rs"), code)
}
