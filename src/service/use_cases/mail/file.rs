//! The file transport: writes each email to an `.eml` file, for a cluster without a mail server.
//!
//! A file is named after its email, so an email that is sent twice is one file. It appears whole or
//! not at all (written as `.part`, then renamed), with mode 0600 in a folder of mode 0700. When the
//! folder is full, the oldest email is removed.

use std::{
    collections::VecDeque,
    fs::{self, DirBuilder, OpenOptions, Permissions},
    io::{self, Write as _},
    os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _, PermissionsExt as _},
    path::{Path, PathBuf},
    sync::Arc,
};

use futures_util::{FutureExt, future::BoxFuture};
use mesto_booking::model::OutageCause;
use mesto_booking::values::UserId;
use parking_lot::Mutex;

use super::{Email, SendError, Sender, Transport, mime};

/// The first header of a file names the accounts whose addresses it has, so that it can be removed
/// when one of them is erased.
pub const ACCOUNTS_HEADER: &str = "Mesto-Accounts:";

/// The kind of emails that a folder holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FolderKind {
    /// People and scripts pick these up: the files are plain text and synced, and their names sort
    /// by time.
    Tokens,
    /// Whole MIME messages. There can be many in a second, so a write neither syncs nor lists the
    /// folder.
    Bookings,
}

#[derive(Debug)]
pub struct FileTransport {
    from: Sender,
    folder: Arc<Folder>,
}

#[derive(Debug)]
struct Folder {
    path: PathBuf,
    kind: FolderKind,
    capacity: usize,
    /// Oldest first.
    files: Mutex<VecDeque<PathBuf>>,
}

impl FileTransport {
    /// Creates the folder, or restricts an existing one and its emails to their owner. It keeps
    /// `capacity` emails.
    pub fn open(path: &Path, kind: FolderKind, from: Sender, capacity: usize) -> io::Result<Self> {
        DirBuilder::new().recursive(true).mode(0o700).create(path)?;
        fs::set_permissions(path, Permissions::from_mode(0o700))?;

        let files = list(path)?;
        for file in &files {
            unless_gone(fs::set_permissions(file, Permissions::from_mode(0o600)))?;
        }

        let folder =
            Arc::new(Folder { path: path.to_owned(), kind, capacity, files: Mutex::new(files) });
        Ok(Self { from, folder })
    }

    /// Writes an email that has the addresses of these accounts.
    pub async fn write(&self, email: &Email, accounts: &[UserId]) -> Result<(), SendError> {
        let (name, message) = match self.folder.kind {
            FolderKind::Tokens => {
                let id = email.id.split('@').next().unwrap_or_default();
                let name = format!("{:015}-{id}", email.at.as_ms());
                (name, mime::text_message(email, &self.from)?)
            }
            FolderKind::Bookings => (email.id.clone(), mime::message(email, &self.from)?),
        };

        let mut bytes = message.formatted();
        if !accounts.is_empty() {
            let ids: Vec<String> = accounts.iter().map(UserId::to_string).collect();
            bytes.splice(..0, format!("{ACCOUNTS_HEADER} {}\r\n", ids.join(" ")).into_bytes());
        }

        let folder = Arc::clone(&self.folder);
        match tokio::task::spawn_blocking(move || folder.write(&sanitize(&name), &bytes)).await {
            Ok(Ok(())) => Ok(()),
            Ok(Err(error)) => {
                let folder = self.folder.path.display();
                tracing::warn!(%error, %folder, "cannot write an email");
                Err(SendError::unavailable(OutageCause::Folder))
            }
            Err(_) => Err(SendError::unavailable(OutageCause::Folder)),
        }
    }
}

impl Transport for FileTransport {
    fn send<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<(), SendError>> {
        self.write(email, &[]).boxed()
    }
}

impl Folder {
    fn write(&self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let draft = self.path.join(format!("{name}.part"));
        let target = draft.with_extension("eml");
        let mut files = self.files.lock();

        if self.kind == FolderKind::Tokens {
            *files = list(&self.path)?;
        }

        // Make room. A file of the same name is replaced, so it does not count.
        files.retain(|file| *file != target && *file != draft);
        let excess = (files.len() + 1).saturating_sub(self.capacity).min(files.len());
        for oldest in files.drain(..excess) {
            unless_gone(fs::remove_file(oldest))?;
        }

        // A draft that a crash left behind would keep its old mode.
        unless_gone(fs::remove_file(&draft))?;

        let write = || {
            let mut file =
                OpenOptions::new().write(true).create_new(true).mode(0o600).open(&draft)?;
            file.write_all(bytes)?;
            if self.kind == FolderKind::Tokens {
                file.sync_all()?;
            }
            fs::rename(&draft, &target)
        };

        // A partial file may hold a token too.
        write().inspect_err(|_| drop(fs::remove_file(&draft)))?;

        files.push_back(target);
        Ok(())
    }
}

/// The emails in a folder, oldest first. A draft that a crash left behind counts as one.
fn list(folder: &Path) -> io::Result<VecDeque<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "eml" || extension == "part") {
            let modified = path.metadata().and_then(|metadata| metadata.modified());
            files.push((modified.ok(), path));
        }
    }
    files.sort();
    Ok(files.into_iter().map(|(_, path)| path).collect())
}

/// Ignores a missing file: another program may pick an email up at any time.
fn unless_gone(result: io::Result<()>) -> io::Result<()> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

/// Replaces every character that could mean something to a file system.
fn sanitize(name: &str) -> String {
    let harmless =
        |character: char| character.is_ascii_alphanumeric() || matches!(character, '_' | '-' | '@');
    name.chars()
        .map(|character| if harmless(character) { character } else { '-' })
        .take(120)
        .collect()
}

#[cfg(test)]
mod tests {
    use mesto_booking::model::MailFailure;

    use super::*;
    use crate::use_cases::mail::fixtures::password_reset;

    const TOKEN_FILE: &str = "001772433000000-id1.eml";

    fn email(id: &str) -> Email {
        Email {
            id: id.to_owned(),
            calendars: vec![("BEGIN:VCALENDAR\r\n".to_owned(), "REQUEST")],
            ..password_reset("anna@example.com").render("https://mesto.example")
        }
    }

    fn open(path: &Path, kind: FolderKind) -> FileTransport {
        let from = "mesto@example.com".parse().expect("a sender");
        FileTransport::open(path, kind, from, 2).expect("a folder")
    }

    fn names(folder: &Path) -> Vec<std::ffi::OsString> {
        let entries = fs::read_dir(folder).expect("a folder");
        let mut names: Vec<_> = entries.map(|entry| entry.expect("an entry").file_name()).collect();
        names.sort();
        names
    }

    fn mode(path: &Path) -> u32 {
        fs::metadata(path).expect("it exists").permissions().mode() & 0o777
    }

    fn assert_contains(path: &Path, parts: &[&str]) {
        let text = fs::read_to_string(path).expect("an email");
        for part in parts {
            assert!(text.contains(part), "{part} in {text}");
        }
    }

    #[tokio::test]
    async fn an_email_sent_twice_is_one_file_and_the_oldest_is_removed() {
        let home = tempfile::tempdir().expect("a folder");
        let path = home.path().join("mail");
        let transport = open(&path, FolderKind::Bookings);
        for id in ["ltr_1@mesto", "ltr_2@mesto", "ltr_2@mesto"] {
            transport.send(&email(id)).await.expect("sent");
        }
        assert_eq!(names(&path), ["ltr_1@mesto.eml", "ltr_2@mesto.eml"]);
        // The bound holds across a restart.
        let transport = open(&path, FolderKind::Bookings);
        transport.send(&email("../3@mesto")).await.expect("sent");
        assert_eq!(names(&path), ["---3@mesto.eml", "ltr_2@mesto.eml"]);
        let parts = [
            "Message-ID: <ltr_2@mesto>",
            "To: anna@example.com",
            "Date: Mon, 02 Mar 2026 06:30:00 +0000",
            "Auto-Submitted: auto-generated",
            "method=REQUEST",
        ];
        assert_contains(&path.join("ltr_2@mesto.eml"), &parts);
    }

    #[tokio::test]
    async fn a_token_file_is_plain_text_that_only_its_owner_can_read() {
        let home = tempfile::tempdir().expect("a folder");
        let path = home.path().join("mail");
        let transport = open(&path, FolderKind::Tokens);
        transport.send(&email("id1@mesto")).await.expect("sent");
        assert_eq!(names(&path), [TOKEN_FILE]);
        let parts = [
            "From: mesto@example.com\r\nTo: anna@example.com\r\nSubject: =?utf-8?b?",
            "Date: Mon, 02 Mar 2026 06:30:00 +0000\r\n",
            "Message-ID: <id1@mesto>\r\n",
            "Content-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: 8bit\r\n",
            "\r\nhttps://mesto.example/password-reset?token=s3cret\r\n",
        ];
        assert_contains(&path.join(TOKEN_FILE), &parts);
        assert_eq!([mode(&path), mode(&path.join(TOKEN_FILE))], [0o700, 0o600]);
    }

    #[tokio::test]
    async fn only_tokens_that_were_not_picked_up_count_towards_the_bound() {
        let home = tempfile::tempdir().expect("a folder");
        let transport = open(home.path(), FolderKind::Tokens);
        let name = |id| format!("001772433000000-{id}.eml");
        for id in ["a", "b", "c"] {
            transport.send(&email(id)).await.expect("sent");
        }
        fs::remove_file(home.path().join(name("c"))).expect("it exists");
        transport.send(&email("d")).await.expect("sent");
        assert_eq!(names(home.path()), [&*name("b"), &*name("d")]);
    }

    #[tokio::test]
    async fn an_existing_folder_is_restricted_to_its_owner() {
        let home = tempfile::tempdir().expect("a folder");
        let chmod = |path: &Path, mode| {
            fs::set_permissions(path, Permissions::from_mode(mode)).expect("a mode can be set");
        };
        let old = home.path().join("old.eml");
        let new = home.path().join(TOKEN_FILE);
        let draft = new.with_extension("part");
        chmod(home.path(), 0o755);
        for path in [&old, &draft] {
            fs::write(path, "a token").expect("it is writable");
            chmod(path, 0o644);
        }
        let transport = open(home.path(), FolderKind::Tokens);
        assert_eq!([mode(home.path()), mode(&old), mode(&draft)], [0o700, 0o600, 0o600]);
        // A draft that a crash left behind is created anew, whatever its mode.
        chmod(&draft, 0o644);
        transport.send(&email("id1@mesto")).await.expect("sent");
        assert_eq!(mode(&new), 0o600);
    }

    #[tokio::test]
    async fn a_malformed_address_rejects_only_that_email() {
        let home = tempfile::tempdir().expect("a folder");
        let mut bad = email("ltr_1@mesto");
        bad.to = "nobody".to_owned();
        let refused = open(home.path(), FolderKind::Bookings).send(&bad).await;
        assert_eq!(refused, Err(SendError::Rejected(MailFailure::Malformed)));
    }
}
