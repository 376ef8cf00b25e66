//! The arguments that `cargo test` passes to test binaries, for those without the standard harness.

/// Flattened into the arguments of such a binary.
#[derive(Debug, clap::Args)]
pub struct Harness {
    #[arg(hide = true)]
    filters: Vec<String>,
    #[arg(long, hide = true)]
    list: bool,
    #[arg(long, hide = true)]
    exact: bool,
    #[arg(long, hide = true)]
    ignored: bool,
    #[arg(long, hide = true)]
    include_ignored: bool,
    #[arg(long, hide = true)]
    nocapture: bool,
    #[arg(long, hide = true)]
    show_output: bool,
    #[arg(long, short, hide = true)]
    quiet: bool,
    #[arg(long, hide = true)]
    test_threads: Option<usize>,
    #[arg(long, hide = true)]
    format: Option<String>,
    #[arg(long, hide = true)]
    color: Option<String>,
    #[arg(long, hide = true)]
    skip: Vec<String>,
    /// A person asked for this very binary, by one of our scripts: then there is nothing that a lone word could choose.
    #[arg(long, hide = true)]
    by_hand: bool,
}

impl Harness {
    /// Whether the binary called `name` has nothing to do: `cargo test NAME` means tests of other
    /// binaries.
    pub fn means_others(&self, name: &str) -> bool {
        if let (true, Some(word)) = (self.by_hand, self.filters.first()) {
            let why = format!("what is \"{word}\"? See --help.\n");
            clap::Error::raw(clap::error::ErrorKind::UnknownArgument, why).exit();
        }
        let is_named = self.filters.iter().any(|it| name.contains(it.as_str()));
        self.list || self.ignored || !(self.filters.is_empty() || is_named)
    }

    /// Whether to run what a plain `cargo test` leaves out for its length.
    pub fn wants_long_tests(&self) -> bool {
        self.include_ignored || self.by_hand
    }
}
