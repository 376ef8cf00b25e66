//! The parts and groups of `scripts/verify`, and how it resumes.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use tempfile::TempDir;

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).expect("a file of the project")
}

/// Runs a command without the settings of the `scripts/verify` that may be running this test.
fn shell(folder: &Path, command: &str) -> Output {
    Command::new("bash")
        .args(["-ec", command])
        .current_dir(folder)
        .env_clear()
        .env("PATH", std::env::var_os("PATH").expect("a search path"))
        .env("PROJECT", root())
        .output()
        .expect("bash runs")
}

fn output_of(folder: &Path, command: &str) -> String {
    let output = shell(folder, command);
    assert!(output.status.success(), "{command}: {output:?}");
    String::from_utf8(output.stdout).expect("text")
}

fn steps(arguments: &str) -> Vec<String> {
    let listed = output_of(root(), &format!("scripts/verify --list {arguments}"));
    let mut steps: Vec<_> = listed.lines().map(str::to_owned).collect();
    steps.sort();
    steps
}

/// The names that `--groups` or `--parts` lists.
fn names(option: &str) -> Vec<String> {
    let listed = output_of(root(), &format!("scripts/verify {option}"));
    listed.lines().filter_map(|line| line.split(' ').next()).map(str::to_owned).collect()
}

/// The values of one key of a workflow's matrix.
fn matrix<'a>(workflow: &'a str, key: &str) -> Vec<&'a str> {
    let (_, list) = workflow.split_once(&format!(" {key}:\n")).expect("a key of the matrix");
    list.lines().map_while(|line| line.trim().strip_prefix("- ")).collect()
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn every_step_is_in_exactly_one_group() {
    let script = read("scripts/verify");
    let functions = script.lines().filter_map(|line| line.strip_prefix("step_")?.split_once('('));
    let defined: Vec<_> = functions.map(|(step, _)| step).collect();

    let grouped = steps(&format!("--group {}", names("--groups").join(" --group ")));
    assert_eq!(grouped, steps(&defined.join(" ")));
    assert_eq!(grouped, steps("--long"));
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn the_nightly_workflow_runs_every_group() {
    let workflow = read(".github/workflows/nightly.yml");
    assert_eq!(matrix(&workflow, "group"), names("--groups"));
    assert!(workflow.contains("run: .ci/run --long --group ${{ matrix.group }}\n"));
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn every_step_of_ci_is_in_exactly_one_part() {
    let in_parts = steps(&format!("--part {}", names("--parts").join(" --part ")));
    assert_eq!(in_parts, steps(""));
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn the_workflow_runs_every_part() {
    let workflow = read(".github/workflows/ci.yml");
    assert_eq!(matrix(&workflow, "part"), names("--parts"));
    assert!(workflow.contains("run: .ci/run --part ${{ matrix.part }}\n"));
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn an_unknown_group_or_release_is_refused() {
    for command in [
        "verify --part none",
        "verify --group",
        "verify --group none",
        "verify upgrade-0.0.0",
        "upgrade 0.0.0",
    ] {
        let (script, arguments) = command.split_once(' ').expect("arguments");
        let output = shell(root(), &format!("scripts/{script} --list {arguments}"));
        assert_eq!(output.status.code(), Some(2), "{command}: {output:?}");
    }
}

/// A repository with the real `scripts/verify`, and mocks of the programs that its steps run. The
/// mock `s3` notes its name, and then runs the command in the variable `on_s3`.
struct Checkout(TempDir);

const SET_UP: &str = r#"
mkdir -p scripts/steps .ci target/tools/bin
cp "$PROJECT"/scripts/{verify,upgrade} scripts
cat >scripts/steps/s3 <<'MOCK'
#!/usr/bin/env bash
name=${0##*/}
[[ $name != cargo ]] || name=$1
[[ $name != llvm-cov ]] || name=$2
[[ $name != show-env && $name != clean ]] || exit 0
echo "$name" >>target/ran
hook=on_$name
eval "${!hook}"
MOCK
printf '#!/bin/sh\necho LLVM_COV=none\n' >.ci/llvm-tools
chmod +x scripts/steps/s3 .ci/llvm-tools
for mock in scripts/steps/acme target/tools/bin/cargo{,-llvm-cov}; do cp scripts/steps/s3 "$mock"; done

echo target >.gitignore
git init
git config user.name Test
git config user.email test@example.com
git add .
git commit -m first
"#;

const RESUME: &str = "scripts/verify --long --resume acme s3";

impl Checkout {
    fn new() -> Self {
        let folder = tempfile::tempdir().expect("a temporary directory");
        output_of(folder.path(), SET_UP);
        Self(folder)
    }

    /// The mocks that a command runs, whether it passes or not.
    fn ran(&self, command: &str) -> Vec<String> {
        shell(self.0.path(), &format!(": >target/ran; {command}"));
        let ran = fs::read_to_string(self.0.path().join("target/ran")).expect("the mocks' notes");
        ran.lines().map(str::to_owned).collect()
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn a_failed_skipped_or_interrupted_step_runs_again() {
    for ending in ["exit 1", "exit 77", "kill $verify"] {
        let checkout = Checkout::new();
        assert_eq!(checkout.ran(RESUME), ["acme", "s3"]);

        let again = format!("verify=$$ on_s3='{ending}' exec scripts/verify --long acme s3");
        assert_eq!(checkout.ran(&again), ["acme", "s3"], "only --resume leaves steps out");
        assert_eq!(checkout.ran(RESUME), ["s3"], "{ending}");
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn the_summary_names_the_steps_that_were_left_out() {
    let checkout = Checkout::new();
    checkout.ran(RESUME);

    let output = output_of(checkout.0.path(), &format!("on_acme=false on_s3=false {RESUME}"));
    let (_, summary) = output.split_once("=== summary").expect("a summary");
    let earlier = summary.lines().filter(|line| line.contains("passed earlier"));
    let named: Vec<_> = earlier.filter_map(|line| line.split(' ').next()).collect();
    assert_eq!(named, ["acme", "s3"]);
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn a_pass_counts_only_for_its_commit_and_settings() {
    for other in [
        "scripts/verify --resume acme s3".to_owned(),
        format!("{RESUME} --strict"),
        format!("MESTO_VERIFY_SEEDS=1 {RESUME}"),
        format!("git commit --allow-empty -m second; {RESUME}"),
        format!("echo >>scripts/steps/s3; {RESUME}"),
        format!("touch untracked; {RESUME}"),
    ] {
        let checkout = Checkout::new();
        checkout.ran(RESUME);
        assert_eq!(checkout.ran(&other), ["acme", "s3"], "{other}");
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn a_pass_counts_only_for_its_binary() {
    let checkout = Checkout::new();
    let resume = format!("MESTO_BIN=target/mesto {RESUME}");
    checkout.ran(&format!("echo old >target/mesto; {resume}"));

    assert!(checkout.ran(&resume).is_empty());
    assert_eq!(checkout.ran(&format!("echo newer >target/mesto; {resume}")), ["acme", "s3"]);
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn a_pass_on_a_changed_tree_is_not_remembered() {
    for changed in [
        format!("touch untracked; {RESUME}; rm untracked"),
        format!("on_acme='touch untracked' on_s3='rm untracked' {RESUME}"),
        format!("on_acme='echo >>.gitignore; git checkout .gitignore' {RESUME}"),
    ] {
        let checkout = Checkout::new();
        assert_eq!(checkout.ran(&changed), ["acme", "s3"]);
        assert_eq!(checkout.ran(RESUME), ["acme", "s3"], "{changed}");
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: bash 4 and GNU tools")]
fn the_tests_run_again_until_their_coverage_has_passed() {
    let checkout = Checkout::new();
    let resume = "scripts/verify --resume --group tests";
    checkout.ran(&format!("on_report=false {resume}"));
    assert_eq!(checkout.ran("scripts/verify --long coverage"), ["report"]);

    assert_eq!(checkout.ran(resume), ["test", "report"]);
    assert!(checkout.ran(resume).is_empty());
}
