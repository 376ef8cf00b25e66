//! `mesto completions` and `mesto manual`: shell completions and manual pages.
//!
//! Both are generated from the command line's definition.

use std::fs;
use std::path::PathBuf;

use anyhow::Context as _;
use clap::{Args, CommandFactory as _};
use clap_complete::Shell;

use super::{CommandLine, say};

#[derive(Debug, Args)]
pub(super) struct CompletionsArgs {
    /// The shell that will read them
    shell: Shell,
}

#[derive(Debug, Args)]
pub(super) struct ManualArgs {
    /// Where to write them, such as /usr/local/share/man/man1; it is created if needed
    #[arg(value_name = "DIR")]
    dir: PathBuf,
}

pub(super) fn print_completions(args: &CompletionsArgs) {
    // `generate` panics if its reader goes away, so it gets a buffer.
    let mut script = Vec::new();
    let mut command = CommandLine::command();
    clap_complete::generate(args.shell, &mut command, "mesto", &mut script);
    say(String::from_utf8_lossy(&script).trim_end());
}

pub(super) fn write_pages(args: &ManualArgs) -> anyhow::Result<()> {
    fs::create_dir_all(&args.dir)
        .and_then(|()| clap_mangen::generate_to(CommandLine::command(), &args.dir))
        .with_context(|| format!("cannot write manual pages to {}", args.dir.display()))
}
