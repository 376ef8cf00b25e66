//! Letters as files, for a cluster without a mail server, and for trying things out.
//!
//! One file a letter, named after it, so that a letter that is carried twice is one file. It appears whole or not at all
//! (written under another name, then renamed), readable by the process's owner alone. The folder is bounded: the oldest
//! letters make room.

use std::{
    collections::VecDeque,
    fs::{self, DirBuilder, OpenOptions},
    io::{self, Write as _},
    os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _},
    path::{Path, PathBuf},
    sync::Arc,
};

use futures_util::{FutureExt, future::BoxFuture};
use lettre::message::Mailbox;
use parking_lot::Mutex;

use super::{Carrier, Mail, Undelivered, mime};

/// How the name of a letter's file ends.
const ENDING: &str = "eml";

/// Lays letters down as files.
#[derive(Debug)]
pub struct FileCarrier {
    from: Mailbox,
    folder: Arc<Folder>,
}

#[derive(Debug)]
struct Folder {
    path: PathBuf,
    most: usize,
    /// The letters that lie there, the oldest first.
    names: Mutex<VecDeque<String>>,
}

impl FileCarrier {
    /// One who lays at most `most` letters into a folder, which is made where there is none.
    ///
    /// # Errors
    /// Where the folder cannot be made or read.
    pub fn open(path: &Path, from: Mailbox, most: usize) -> io::Result<Self> {
        DirBuilder::new().recursive(true).mode(0o700).create(path)?;
        let mut found = Vec::new();
        for entry in fs::read_dir(path)? {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            if name.ends_with(ENDING) {
                found.push((entry.metadata()?.modified()?, name));
            }
        }
        found.sort();
        let names = found.into_iter().map(|(_, name)| name).collect();
        Ok(Self {
            from,
            folder: Arc::new(Folder {
                path: path.to_owned(),
                most,
                names: Mutex::new(names),
            }),
        })
    }
}

impl Carrier for FileCarrier {
    fn carry<'a>(&'a self, mail: &'a Mail) -> BoxFuture<'a, Result<(), Undelivered>> {
        async move {
            let bytes = mime::message(mail, &self.from)?.formatted();
            let name = file_name(&mail.id);
            let folder = Arc::clone(&self.folder);
            let written = tokio::task::spawn_blocking(move || folder.lay_down(&name, &bytes)).await;
            match written {
                Ok(Ok(())) => Ok(()),
                Ok(Err(error)) => {
                    tracing::warn!(%error, folder = %self.folder.path.display(), "a letter could not be written");
                    Err(Undelivered::Carrier("the folder cannot be written"))
                }
                Err(_) => Err(Undelivered::Carrier("writing was given up")),
            }
        }
        .boxed()
    }
}

impl Folder {
    fn lay_down(&self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let draft = self.path.join(format!("{name}.part"));
        let mut options = OpenOptions::new();
        let options = options.write(true).create(true).truncate(true).mode(0o600);
        options.open(&draft)?.write_all(bytes)?;
        let name = format!("{name}.{ENDING}");
        fs::rename(&draft, self.path.join(&name))?;
        let mut names = self.names.lock();
        names.retain(|known| *known != name);
        names.push_back(name);
        while names.len() > self.most {
            let Some(oldest) = names.pop_front() else {
                break;
            };
            match fs::remove_file(self.path.join(oldest)) {
                // Somebody has taken it away meanwhile.
                Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
                _ => {}
            }
        }
        Ok(())
    }
}

/// A letter's name without anything that means something to a file system.
fn file_name(id: &str) -> String {
    let harmless = |it: char| it.is_ascii_alphanumeric() || matches!(it, '_' | '-' | '@');
    id.chars()
        .map(|it| if harmless(it) { it } else { '-' })
        .take(120)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::Instant;

    fn mail(id: &str) -> Mail {
        Mail {
            id: id.to_owned(),
            to: "anna@example.com".to_owned(),
            language: "ru",
            subject: "Стол забронирован".to_owned(),
            text: "Привет".to_owned(),
            html: "<p>Привет</p>".to_owned(),
            calendar: Some(("BEGIN:VCALENDAR\r\n".to_owned(), "REQUEST")),
            at: Instant::from_ms(1_772_433_000_000),
        }
    }

    fn names(folder: &Path) -> Vec<String> {
        let entries = fs::read_dir(folder).expect("a folder");
        let name = |entry: io::Result<fs::DirEntry>| {
            let name = entry.expect("an entry").file_name();
            name.to_string_lossy().into_owned()
        };
        let mut names: Vec<String> = entries.map(name).collect();
        names.sort();
        names
    }

    #[tokio::test]
    async fn a_letter_is_one_file_however_often_it_is_carried_and_the_oldest_makes_room() {
        let home = tempfile::tempdir().expect("a folder");
        let path = home.path().join("mail");
        let from: Mailbox = "Mesto <mesto@example.com>".parse().expect("a sender");
        let carrier = FileCarrier::open(&path, from.clone(), 2).expect("a folder");
        for id in ["ltr_1@mesto", "ltr_2@mesto", "ltr_2@mesto"] {
            carrier.carry(&mail(id)).await.expect("carried");
        }
        assert_eq!(names(&path), ["ltr_1@mesto.eml", "ltr_2@mesto.eml"]);
        // Another process goes on where that one was.
        let carrier = FileCarrier::open(&path, from, 2).expect("a folder");
        carrier.carry(&mail("../3@mesto")).await.expect("carried");
        assert_eq!(names(&path), ["---3@mesto.eml", "ltr_2@mesto.eml"]);
        let text = fs::read_to_string(path.join("ltr_2@mesto.eml")).expect("a letter");
        for part in [
            "Message-ID: <ltr_2@mesto>",
            "To: anna@example.com",
            "Date: Mon, 02 Mar 2026 06:30:00 +0000",
            "Auto-Submitted: auto-generated",
            "method=REQUEST",
        ] {
            assert!(text.contains(part), "{part} in {text}");
        }
    }

    #[tokio::test]
    async fn an_address_that_is_none_is_the_letters_trouble() {
        let home = tempfile::tempdir().expect("a folder");
        let from: Mailbox = "mesto@example.com".parse().expect("a sender");
        let carrier = FileCarrier::open(home.path(), from, 2).expect("a folder");
        let mut bad = mail("ltr_1@mesto");
        bad.to = "nobody".to_owned();
        let refused = carrier.carry(&bad).await;
        assert_eq!(
            refused,
            Err(Undelivered::Letter(mesto_booking::mail::Trouble::Malformed))
        );
    }
}
