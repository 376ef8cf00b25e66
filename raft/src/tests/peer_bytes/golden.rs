//! Golden files in `raft/tests/golden/`, with one `section.name hex` line for each pinned value.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::Write as _;
use std::path::{Path, PathBuf};

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::codec;

pub(super) struct Golden {
    path: PathBuf,
    section: &'static str,
    /// The lines that the test has not reached yet.
    unchecked: BTreeMap<String, String>,
}

impl Golden {
    pub(super) fn open(name: &str) -> Self {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/golden/{name}.txt"));
        let text = fs::read_to_string(&path).expect("the golden file exists");
        let unchecked = text
            .lines()
            .map(|line| line.split_once(' ').expect("a name and its bytes"))
            .map(|(name, hex)| (name.to_owned(), hex.to_owned()))
            .collect();

        Self { path, section: "", unchecked }
    }

    /// Sets the prefix of the names that follow.
    pub(super) fn section(&mut self, section: &'static str) {
        self.section = section;
    }

    pub(super) fn pin_bytes(&mut self, name: &str, bytes: &[u8]) {
        let name = format!("{}.{name}", self.section);
        let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        if let Some(pinned) = self.unchecked.remove(&name) {
            assert_eq!(hex, pinned, "the bytes of {name} have changed");
            return;
        }

        let may_write = std::env::var("MESTO_GOLDEN").is_ok_and(|mode| mode == "write");
        assert!(may_write, "{name} is new: run with MESTO_GOLDEN=write");
        let file = File::options().append(true).open(&self.path);
        let mut file = file.expect("the golden file is writable");
        writeln!(file, "{name} {hex}").expect("the golden file is writable");
    }

    /// Pins the encoding of a value, and checks that decoding loses nothing of it.
    pub(super) fn pin<T: Serialize + DeserializeOwned>(&mut self, name: &str, value: &T) {
        let bytes = codec::encode(value);
        self.pin_bytes(name, &bytes);

        let decoded: T = codec::decode(&bytes).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(codec::encode(&decoded), bytes, "{name}");
    }

    /// Pins one value of each variant of an enum, in order. Fails if the enum has a further
    /// variant.
    pub(super) fn pin_variants<T: Serialize + DeserializeOwned>(
        &mut self,
        name: &str,
        values: &[T],
    ) {
        for (tag, value) in (0_u8..).zip(values) {
            assert_eq!(codec::encode(value)[1], tag, "the order of {name}");
            self.pin(&format!("{name}.{tag}"), value);
        }

        // serde calls an unknown tag an invalid value. After a known tag, the bytes either decode
        // or end too early.
        let next_tag = values.len();
        let next = codec::decode::<T>(&codec::encode(&next_tag));
        let is_unknown = next.is_err_and(|error| error.to_string().contains("invalid value"));
        assert!(is_unknown, "{}.{name}.{next_tag} is not pinned", self.section);
    }

    pub(super) fn finish(self) {
        let names = Vec::from_iter(self.unchecked.keys());
        assert!(names.is_empty(), "no longer pinned: {names:?}");
    }
}
