//! Loading secrets from files or the environment, and redacting them in output.
//!
//! A secret lives in a file that only its owner may read, or in the environment. A file that others
//! can read is refused. The one exception is mode 0440, with which Kubernetes and systemd hand a
//! secret to a service. Nothing here prints a secret; [`Secret::expose`] is the only way to its
//! characters.

use std::env;
use std::fmt;
use std::fmt::Write as _;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::os::unix::fs::{MetadataExt as _, OpenOptionsExt as _, PermissionsExt as _, fchown};
use std::path::Path;

use anyhow::Context as _;
use rand::Rng as _;
use thiserror::Error;

/// The fewest characters that a secret may have.
pub const MIN_SECRET_CHARS: usize = 32;
/// The most: a longer file was named by mistake.
const MAX_SECRET_CHARS: usize = 1_024;
/// Random bytes in a secret that is created here; written as twice as many hexadecimal digits.
const NEW_SECRET_BYTES: usize = 32;
/// The mode of a mounted secret: root owns the file, and the service reads it through its group.
const MOUNTED_MODE: u32 = 0o440;
/// The mode that Kubernetes gives a private file on a volume, for the pod's `fsGroup`.
const VOLUME_MODE: u32 = 0o660;

/// A password, token or key. Prints as `[redacted]`.
#[derive(Clone)]
pub struct Secret(String);

/// The reason why a secret could not be loaded.
#[derive(Debug, Error)]
pub enum SecretError {
    /// The file does not exist.
    #[error(
        "the secret file {path} is missing: copy it from a member that has it, or set {variable}. If no member has it, as in a new \
         cluster, create it with `mesto cluster secrets` and copy it to all members"
    )]
    Missing {
        path: String,
        /// The variable that can be used instead.
        variable: &'static str,
    },
    /// The file does not exist, and members on other machines refuse any other value.
    #[error(
        "the secret file {path} is missing, and it must be the same on all members: copy it from another member or from your own \
         copy. Or print a token with `mesto cluster token` on another member, and run `mesto rejoin TOKEN` here"
    )]
    Lost { path: String },
    /// The file could not be read or written.
    #[error("cannot {action} the secret file {path}: {source}")]
    File {
        /// The operation that failed.
        action: &'static str,
        path: String,
        source: io::Error,
    },
    /// Others than the owner may read or change the file.
    #[error(
        "the secret file {path} can be read by others (mode {mode:04o}); run `chmod 600 {path}`, or mount it with mode 0440"
    )]
    Exposed {
        /// The file.
        path: String,
        /// Its permission bits.
        mode: u32,
    },
    /// The secret is too short, too long, or has characters that do not fit a header.
    #[error(
        "the secret in {place} must be {MIN_SECRET_CHARS} to {MAX_SECRET_CHARS} visible ASCII characters on one line"
    )]
    Malformed {
        /// The file or the variable.
        place: String,
    },
}

impl Secret {
    /// Parses a secret from `text`. Errors refer to its origin as `place`.
    pub fn new(text: &str, place: &str) -> Result<Self, SecretError> {
        let visible = text.bytes().all(|byte| byte.is_ascii_graphic());
        if visible && (MIN_SECRET_CHARS..=MAX_SECRET_CHARS).contains(&text.len()) {
            Ok(Self(text.to_owned()))
        } else {
            Err(SecretError::Malformed { place: place.to_owned() })
        }
    }

    /// A secret whose form another system decides.
    pub(crate) fn unchecked(text: &str) -> Self {
        Self(text.to_owned())
    }

    /// A new secret.
    pub fn random() -> Self {
        Self(random_text())
    }

    /// Returns the text, for code that must send, store or compare it.
    pub fn expose(&self) -> &str {
        &self.0
    }

    /// Takes a secret from the environment, if `variable` is set there and not empty.
    pub fn from_environment(variable: &str) -> Result<Option<Self>, SecretError> {
        match env::var(variable) {
            Ok(text) if !text.is_empty() => Self::new(text.trim(), variable).map(Some),
            _ => Ok(None),
        }
    }

    /// Reads `variable` if it is set and not empty, else `path`.
    pub(super) fn load(variable: &'static str, path: &Path) -> Result<Self, SecretError> {
        match Self::from_environment(variable)? {
            Some(secret) => Ok(secret),
            None => Self::read(variable, path),
        }
    }

    fn read(variable: &'static str, path: &Path) -> Result<Self, SecretError> {
        let text = Self::read_file(variable, path)?;
        Self::new(text.trim(), &path.display().to_string())
    }

    /// Reads a file with one secret on each line. A missing file is an empty list.
    pub(super) fn read_list(variable: &'static str, path: &Path) -> Result<Vec<Self>, SecretError> {
        let text = match Self::read_file(variable, path) {
            Err(SecretError::Missing { .. }) => return Ok(Vec::new()),
            text => text?,
        };
        let name = path.display().to_string();
        let lines = text.split_whitespace();
        lines.map(|line| Self::new(line, &name)).collect()
    }

    fn read_file(variable: &'static str, path: &Path) -> Result<String, SecretError> {
        let name = path.display().to_string();
        let failed = |source: io::Error| match source.kind() {
            io::ErrorKind::NotFound => SecretError::Missing { path: name.clone(), variable },
            _ => SecretError::File { action: "read", path: name.clone(), source },
        };
        refuse_exposed(path, &fs::metadata(path).map_err(failed)?)?;
        super::read_text(path).map_err(failed)
    }
}

/// Fails if the file's mode lets others use it, except for the two modes of mounted secrets.
pub(super) fn refuse_exposed(path: &Path, metadata: &fs::Metadata) -> Result<(), SecretError> {
    let mode = metadata.permissions().mode() & 0o777;
    if mode & 0o077 == 0 || mode == MOUNTED_MODE || mode == VOLUME_MODE {
        return Ok(());
    }
    let path = path.display().to_string();
    Err(SecretError::Exposed { path, mode })
}

/// Creates the file with a new random secret, readable by its owner only, unless it exists.
/// Returns whether it was created.
pub fn create_secret_file(path: &Path) -> Result<bool, SecretError> {
    let failed =
        |source| SecretError::File { action: "create", path: path.display().to_string(), source };
    if let Some(parent) = path.parent() {
        fs::create_dir_all(parent).map_err(failed)?;
    }

    let mut options = OpenOptions::new();
    options.write(true).create_new(true).mode(0o600);
    let mut file = match options.open(path) {
        Ok(file) => file,
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => return Ok(false),
        Err(error) => return Err(failed(error)),
    };

    let mut text = random_text();
    text.push('\n');
    let written = file.write_all(text.as_bytes()).and_then(|()| file.sync_all());
    if written.is_err() {
        // The next attempt must not mistake a partial file for a secret.
        let _ = fs::remove_file(path);
    }
    written.map_err(failed)?;
    Ok(true)
}

/// Writes a file that only its owner can read: whole and durably, or not at all. A symbolic link is
/// followed, and several processes may write the same file at once.
pub fn write_private_file(path: &Path, text: &str) -> anyhow::Result<()> {
    let target = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    let partial = target.with_added_extension("partial");
    let write = || {
        let folder = File::open(folder_of(&target))?;
        // A file system without locks still serves a single writer.
        let _ = folder.lock();

        // A file left by a crash may have a different mode or owner.
        let _ = fs::remove_file(&partial);
        let mut options = OpenOptions::new();
        options.write(true).create_new(true).mode(0o600);
        let mut file = options.open(&partial)?;
        if let Ok(old) = fs::metadata(&target) {
            // If root replaces the file, its owner must still be able to read it. Nobody else may
            // give a file away.
            let _ = fchown(&file, Some(old.uid()), Some(old.gid()));
        }

        file.write_all(text.as_bytes())?;
        file.sync_all()?;
        fs::rename(&partial, &target)?;
        folder.sync_all()
    };
    write().with_context(|| format!("cannot write {}", path.display()))
}

pub(super) fn folder_of(path: &Path) -> &Path {
    let parent = path.parent().filter(|parent| !parent.is_empty());
    parent.unwrap_or(Path::new("."))
}

fn random_text() -> String {
    let mut bytes = [0_u8; NEW_SECRET_BYTES];
    rand::rng().fill_bytes(&mut bytes);
    bytes.iter().fold(String::new(), |mut text, byte| {
        write!(text, "{byte:02x}").expect("a String takes every write");
        text
    })
}

impl fmt::Debug for Secret {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("[redacted]")
    }
}
