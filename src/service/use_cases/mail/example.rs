//! An example cluster lets its administrator read the emails that its nodes write to files.
//!
//! Emails hold links that open accounts. So the sign of an example is a file beside them, which
//! `mesto demo` writes, and which names the one account that may read them. Only somebody who can
//! read the emails already can turn this on, and no backup carries it to another cluster.

use std::{
    cmp::Reverse,
    collections::BTreeSet,
    fs, io,
    path::{Path, PathBuf},
    time::UNIX_EPOCH,
};

use mesto_booking::model::{Role, User};
use mesto_booking::query;
use mesto_booking::values::{Email, Instant, UserId};

use super::mime_reader::{self, EmailText};
use crate::shared::{Admin, Caller, Consistency, Failure, Indexed, ReadView, boxed};
use crate::use_cases::Service;

const MARKER_FILE: &str = ".example";

/// The most emails that are shown.
const MAX_EMAILS: usize = 100;

/// An email that a node has written to a file.
#[derive(Debug)]
pub struct ExampleEmail {
    pub written_at: Instant,
    pub content: EmailText,
}

/// The emails that can be read in the browser, and by whom.
struct ExampleMailbox {
    reader: UserId,
    folders: Vec<PathBuf>,
}

/// Marks a node's folder of emails as that of the example whose administrator has this address.
pub fn mark_as_example(folder: &Path, administrator: &str) -> io::Result<()> {
    fs::write(folder.join(MARKER_FILE), administrator)
}

/// The address in a folder's marker.
fn marked_for(folder: &Path) -> Option<Email> {
    fs::read_to_string(folder.join(MARKER_FILE)).ok()?.trim().parse().ok()
}

impl Service {
    /// Whether this is an example cluster whose emails can be read here.
    pub fn has_example_emails(&self) -> bool {
        self.example_mailbox().is_some()
    }

    /// Whether this is an example cluster, and the caller its administrator.
    pub fn shows_example_emails_to(&self, caller: &Caller) -> bool {
        self.example_mailbox().is_some_and(|mailbox| mailbox.reader == caller.user)
    }

    /// The latest emails of an example cluster, newest first.
    ///
    /// # Errors
    /// They are not found in any other cluster, nor by any other administrator.
    #[boxed]
    pub async fn example_emails(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<ExampleEmail>>, Failure> {
        let Indexed { index, .. } = self.read_as_admin_at(admin, consistency, |_| ()).await?;
        let user = admin.caller().map(|caller| caller.user);
        let mailbox = self.example_mailbox().filter(|mailbox| Some(mailbox.reader) == user);
        let ExampleMailbox { reader, folders } = mailbox.ok_or(Failure::NotFound("page"))?;

        let read = tokio::task::spawn_blocking(move || newest_emails(&folders)).await;
        let emails = read.map_err(|_| Failure::Internal("the emails cannot be read"))?;

        let readable = self.read_local(|view| {
            emails.into_iter().filter(|email| may_read(view, reader, email)).collect()
        })?;
        Ok(Indexed { value: readable.value, index })
    }

    /// `None` once the cluster is in real use: it has a mail server, or the example's administrator
    /// is gone. That also covers a marker that an earlier cluster has left in the folder.
    fn example_mailbox(&self) -> Option<ExampleMailbox> {
        let mut folders = self.configurator.get()?.mail_folders();
        let address = folders.iter().find_map(|folder| marked_for(folder))?;
        if self.has_mail_server() {
            return None;
        }

        let found = self.read_local(|view| query::user_by_email(view.store, &address)).ok()?;
        let reader = found.value.filter(User::is_admin)?;

        folders.retain(|folder| marked_for(folder).as_ref() == Some(&address));
        Some(ExampleMailbox { reader: reader.id, folders })
    }
}

/// The example's password is published, so it must not lead to the account of another administrator.
fn may_read(view: &ReadView<'_>, reader: UserId, email: &ExampleEmail) -> bool {
    let Ok(address) = email.content.to.parse() else {
        return false;
    };
    let recipient = query::user_by_email(view.store, &address);
    recipient.is_none_or(|user| user.id == reader || user.role != Role::Admin)
}

/// Leaves out a file that cannot be read, because its node may remove it at any time.
fn newest_emails(folders: &[PathBuf]) -> Vec<ExampleEmail> {
    let mut files = Vec::new();
    for folder in folders {
        files.extend(email_files(folder));
        files.extend(email_files(&folder.join("bookings")));
    }
    files.sort_by_key(|(written_at, _)| Reverse(*written_at));

    // A new leader may write an email again, under the same name.
    let mut names = BTreeSet::new();
    files.retain(|(_, path)| names.insert(path.file_name().map(ToOwned::to_owned)));

    let mut emails = Vec::new();
    for (written_at, path) in files.into_iter().take(MAX_EMAILS) {
        let content = fs::read_to_string(path).ok().and_then(|file| mime_reader::read(&file));
        emails.extend(content.map(|content| ExampleEmail { written_at, content }));
    }
    emails
}

fn email_files(folder: &Path) -> impl Iterator<Item = (Instant, PathBuf)> + use<> {
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    paths
        .filter(|path| path.extension().is_some_and(|extension| extension == "eml"))
        .filter_map(|path| Some((written_at(&path)?, path)))
}

fn written_at(file: &Path) -> Option<Instant> {
    let since_epoch = file.metadata().ok()?.modified().ok()?.duration_since(UNIX_EPOCH).ok()?;
    Some(Instant::from_ms(since_epoch.as_millis().try_into().ok()?))
}
