//! Commands, flags, positional arguments and environment variables of `mesto`.
//!
//! A release is read from its recorded help. Today's side is read from clap, so that a hidden alias
//! keeps an old name.

use clap::{Arg, ArgAction, ArgGroup, Command, CommandFactory as _};
use mesto::cli::CommandLine;

use super::surface::Surface;
use super::{assert_compatible, assert_compatible_with_all, assert_reported};
use crate::released::{FORMAT_6, Release};

const REQUIRES_GROUP: &str = "requires one of a group of flags";

/// The text between `[label: ` and `]`.
fn annotation<'a>(line: &'a str, label: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(&format!("[{label}: "))?;
    Some(rest.split_once(']')?.0)
}

fn variables(help: &str) -> impl Iterator<Item = String> {
    let names = help.split_whitespace();
    let names = names.filter(|word| word.starts_with("MESTO_") && !word.contains('='));
    names.map(|name| format!("variable {name}"))
}

fn released(release: Release) -> Surface {
    let mut surface = Surface::default();
    let help = release.read_text("commands.txt");
    variables(help.split("\n$ ").next().expect("a text")).for_each(|it| surface.offer(it));
    for section in format!("\n{help}").split("\n$ ").skip(1) {
        let (command, help) = section.split_once('\n').expect("a command and its help");
        surface.offer(command);
        let usage = help.lines().find(|line| line.starts_with("Usage:"));
        let required: Vec<&str> = usage.expect("a usage line").split(' ').collect();
        // A required group is shown as `<--one <VALUE>|--other <VALUE>>`.
        if required.iter().any(|word| word.starts_with("<--")) {
            surface.demand(command, REQUIRES_GROUP);
        }
        let mut positionals = 0;
        for line in help.lines().filter(|line| line.starts_with("  ")) {
            let syntax = line.trim_start().split("  ").next().expect("a text");
            let words: Vec<&str> = syntax.split([',', ' ']).collect();
            let mut names: Vec<String> = Vec::new();
            if syntax.starts_with(['<', '[']) {
                positionals += 1;
                names.push(format!("argument {positionals}"));
            } else if syntax.starts_with('-') {
                let value = if syntax.contains('<') { " VALUE" } else { "" };
                let flags = words.iter().filter(|word| word.starts_with('-'));
                names.extend(flags.map(|flag| format!("{flag}{value}")));
            }
            for name in names {
                let at = format!("{command} {name}");
                if required.contains(&words[0]) {
                    surface.demand(command, format!("requires {name}"));
                }
                if let Some(variable) = annotation(line, "env") {
                    surface.offer(format!("{at} from {}", variable.trim_end_matches('=')));
                }
                if line.contains("several times") {
                    surface.offer(format!("{at} repeated"));
                }
                let values = annotation(line, "possible values").into_iter();
                for value in values.flat_map(|values| values.split(", ")) {
                    surface.offer(format!("{at} = {value}"));
                }
                surface.offer(at);
            }
        }
    }
    surface
}

/// Every name of an argument, aliases included.
fn names(argument: &Arg) -> Vec<String> {
    if let Some(position) = argument.get_index() {
        return vec![format!("argument {position}")];
    }
    let takes_value = argument.get_action().takes_values();
    let value = if takes_value { " VALUE" } else { "" };
    let aliases = argument.get_all_aliases().unwrap_or_default();
    let long = argument.get_long().into_iter().chain(aliases);
    let short = argument.get_short().map(|name| format!("-{name}{value}"));
    long.map(|name| format!("--{name}{value}")).chain(short).collect()
}

fn describe(surface: &mut Surface, path: &str, command: &Command) {
    surface.offer(path);
    for argument in command.get_arguments() {
        let names = names(argument);
        if argument.is_required_set() {
            // A renamed flag is demanded under the name that it had first.
            surface.demand(path, format!("requires {}", names.last().expect("a name")));
        }
        for name in names {
            let at = format!("{path} {name}");
            if let Some(variable) = argument.get_env() {
                surface.offer(format!("{at} from {}", variable.display()));
            }
            if matches!(argument.get_action(), ArgAction::Append) {
                surface.offer(format!("{at} repeated"));
            }
            for value in argument.get_possible_values() {
                for value in value.get_name_and_aliases() {
                    surface.offer(format!("{at} = {value}"));
                }
            }
            surface.offer(at);
        }
    }
    if command.get_groups().any(ArgGroup::is_required_set) {
        surface.demand(path, REQUIRES_GROUP);
    }
    for child in command.get_subcommands() {
        for name in child.get_all_aliases().chain([child.get_name()]) {
            describe(surface, &format!("{path} {name}"), child);
        }
    }
}

fn breaks(release: Release, mut today: Command) -> Vec<String> {
    today.build();
    let mut surface = Surface::default();
    variables(&today.render_help().to_string()).for_each(|it| surface.offer(it));
    describe(&mut surface, "mesto", &today);
    released(release).broken_by(&surface)
}

#[test]
fn the_commands_of_the_releases_remain() {
    assert_compatible_with_all(|release| breaks(release, CommandLine::command()));
}

fn with_backup(change: impl FnOnce(Command) -> Command) -> Vec<String> {
    breaks(FORMAT_6, CommandLine::command().mut_subcommand("backup", change))
}

fn with_backup_flag(id: &str, change: fn(Arg) -> Arg) -> Vec<String> {
    with_backup(|backup| backup.mut_arg(id, change))
}

#[test]
fn breaking_changes_are_reported() {
    let renamed = with_backup(|backup| backup.name("dump"));
    assert_reported(&renamed, "gone: mesto backup");
    let renamed = with_backup_flag("local", |flag| flag.long("stale"));
    assert_eq!(renamed, ["gone: mesto backup --local"]);
    let variable = with_backup_flag("config", |flag| flag.env("CONFIG"));
    assert_eq!(variable, ["gone: mesto backup --config VALUE from MESTO_CONFIG"]);
    let once = with_backup_flag("server", |flag| flag.action(ArgAction::Set));
    assert_eq!(once, ["gone: mesto backup --server VALUE repeated"]);
    let required = with_backup(|backup| backup.arg(Arg::new("new").long("new").required(true)));
    assert_eq!(required, ["new: mesto backup requires --new VALUE"]);
    let undocumented = breaks(FORMAT_6, CommandLine::command().after_help(""));
    assert_reported(&undocumented, "gone: variable MESTO_DATA_DIR");
}

#[test]
fn an_alias_keeps_a_name() {
    assert_compatible(&with_backup(|backup| backup.name("dump").alias("backup")));
    let renamed = |flag: Arg| flag.long("stale").alias("local");
    assert_compatible(&with_backup_flag("local", renamed));
}
