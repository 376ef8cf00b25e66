//! Runs cargo, and attributes compiler errors to mutants.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, bail, ensure};
use serde::Deserialize;
use serde_json::Value;

use crate::weave::SWITCH;

/// Builds the packages of a copy of the workspace.
pub(crate) struct Compiler {
    tree: PathBuf,
    /// The workspace's own, so that what others have written is not compiled again.
    target: PathBuf,
    packages: Vec<Package>,
    /// The index in `packages` of the package whose mutants are tried.
    chosen: usize,
}

#[derive(Deserialize)]
struct Metadata {
    packages: Vec<Package>,
}

#[derive(Deserialize)]
struct Package {
    name: String,
    manifest_path: PathBuf,
    targets: Vec<Target>,
    dependencies: Vec<Dependency>,
}

#[derive(Deserialize)]
struct Dependency {
    name: String,
}

#[derive(Deserialize)]
struct Target {
    name: String,
    kind: Vec<String>,
    src_path: PathBuf,
}

impl Package {
    fn folder(&self) -> &Path {
        self.manifest_path.parent().unwrap_or(&self.manifest_path)
    }

    fn target(&self, kind: &str) -> impl Iterator<Item = &Target> {
        let is_of_kind = move |it: &&Target| it.kind.iter().any(|it| it == kind);
        self.targets.iter().filter(is_of_kind)
    }
}

/// A program that runs tests.
pub(crate) struct Binary {
    pub(crate) path: PathBuf,
    /// Where it expects to be run.
    pub(crate) folder: PathBuf,
}

/// Runs a command and returns its standard output, or an error if it fails.
pub(crate) fn printed(command: &mut Command) -> anyhow::Result<Vec<u8>> {
    let output = command.output()?;
    let error = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{command:?}: {error}");
    Ok(output.stdout)
}

impl Compiler {
    /// For the copy in `tree` of the workspace in `root`.
    pub(crate) fn new(tree: &Path, root: &Path, package: &str) -> anyhow::Result<Compiler> {
        let mut metadata = Command::new("cargo");
        metadata.args(["metadata", "--no-deps", "--format-version", "1"]).current_dir(tree);
        let Metadata { packages } = serde_json::from_slice(&printed(&mut metadata)?)?;
        let chosen = packages.iter().position(|it| it.name == package);
        Ok(Compiler {
            tree: tree.to_owned(),
            target: root.join("target"),
            packages,
            chosen: chosen.with_context(|| format!("there is no package {package}"))?,
        })
    }

    fn package(&self) -> &Package {
        &self.packages[self.chosen]
    }

    /// The first file of the package's library.
    pub(crate) fn library(&self) -> anyhow::Result<&Path> {
        let library = self.package().target("lib").next();
        let library = library.context("the package has no library")?;
        Ok(library.src_path.strip_prefix(&self.tree)?)
    }

    fn cargo(&self, folder: &Path, words: &[&str]) -> Command {
        let mut cargo = Command::new("cargo");
        // The code is run some thousand times.
        let faster = format!("profile.dev.package.{}.opt-level=1", self.package().name);
        cargo
            .args(words)
            .args(["--locked", "--message-format=json", "--config", &faster])
            .current_dir(folder)
            .env("CARGO_TARGET_DIR", &self.target)
            .env("CARGO_INCREMENTAL", "0");
        cargo
    }

    /// The mutants that do not compile.
    pub(crate) fn refused(&self) -> anyhow::Result<BTreeSet<u32>> {
        let mut check = self.cargo(self.package().folder(), &["check", "--lib"]);
        let checked = check.output()?;
        let mut refused = BTreeSet::new();
        for message in messages(&checked.stdout)? {
            let message = &message["message"];
            if message["level"] == "error" {
                let text = || message["rendered"].as_str().unwrap_or("an error").to_owned();
                refused.insert(self.culprit(message)?.with_context(text)?);
            }
        }
        if !checked.status.success() && refused.is_empty() {
            bail!("{}", String::from_utf8_lossy(&checked.stderr));
        }
        Ok(refused)
    }

    /// Which mutant an error is about: the last one that begins before its place. Where a `match`
    /// lacks an arm, it is the first behind.
    fn culprit(&self, error: &Value) -> anyhow::Result<Option<u32>> {
        let mut spans = error["spans"].as_array().into_iter().flatten();
        let Some(mut span) = spans.find(|span| span["is_primary"] == true) else {
            return Ok(None);
        };
        // An error inside a third-party macro is attributed to the macro's call site in our code.
        let is_foreign = |span: &Value| span["file_name"].as_str()?.starts_with('/').then_some(());
        while is_foreign(span).is_some() && span["expansion"].is_object() {
            span = &span["expansion"]["span"];
        }
        let file = span["file_name"].as_str().context("an error in no file")?;
        let text = fs::read_to_string(self.tree.join(file))?;
        let offset = |end: &str| span[end].as_u64().and_then(|at| usize::try_from(at).ok());
        let from = offset("byte_start");
        let to = offset("byte_end");
        let (from, to) = from.zip(to).context("an error without a place")?;
        let switch = if error["code"]["code"] == "E0004" {
            let arm = text[to..].find(&format!("!{SWITCH}"));
            arm.map(|at| to + at + 1)
        } else {
            let own = text[from..to].find(SWITCH);
            text[..own.map_or(from, |at| from + at + SWITCH.len())].rfind(SWITCH)
        };
        let number = |switch| text[switch + SWITCH.len()..].split(')').next()?.parse().ok();
        Ok(switch.and_then(number))
    }

    /// Builds the package's own tests.
    pub(crate) fn own_tests(&self) -> anyhow::Result<Vec<Binary>> {
        let mut words = vec!["test", "--no-run", "--lib"];
        if self.package().target("test").any(|it| it.name == "it") {
            words.extend(["--test", "it"]);
        }
        self.build(self.package().folder(), &words)
    }

    /// Builds the tests of the packages that rest on this one. All are built, since each would have
    /// others' packages compiled for itself.
    pub(crate) fn tests_above(&self) -> anyhow::Result<Vec<Binary>> {
        let mut all = self.build(&self.tree, &["test", "--no-run", "--lib", "--test", "it"])?;
        let above = self.packages.iter().filter(|it| self.is_above(it));
        let above: Vec<&Path> = above.map(Package::folder).collect();
        all.retain(|it| above.contains(&it.folder.as_path()));
        Ok(all)
    }

    fn is_above(&self, package: &Package) -> bool {
        let mut dependencies = package.dependencies.iter();
        dependencies.any(|it| {
            let own = self.packages.iter().find(|own| own.name == it.name);
            it.name == self.package().name || own.is_some_and(|own| self.is_above(own))
        })
    }

    fn build(&self, folder: &Path, words: &[&str]) -> anyhow::Result<Vec<Binary>> {
        let mut binaries = Vec::new();
        for message in messages(&printed(&mut self.cargo(folder, words))?)? {
            let manifest = message["manifest_path"].as_str().map(Path::new);
            let folder = manifest.and_then(Path::parent);
            let is_test = message["profile"]["test"] == true;
            if let (Some(path), Some(folder), true) =
                (message["executable"].as_str(), folder, is_test)
            {
                let path = path.into();
                let folder = folder.to_owned();
                binaries.push(Binary { path, folder });
            }
        }
        Ok(binaries)
    }
}

fn messages(printed: &[u8]) -> anyhow::Result<Vec<Value>> {
    let lines = printed.split(|byte| *byte == b'\n');
    let messages = lines.filter(|line| !line.is_empty()).map(serde_json::from_slice);
    Ok(messages.collect::<Result<_, _>>()?)
}
