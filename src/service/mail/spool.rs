//! A postman who lays letters down as files, one a letter, for whoever carries mail to pick up, or for people to read.
//!
//! It is what works without any mail server. A thread of its own writes, so that no request waits for a disk. A letter appears
//! in the folder whole or not at all (written under another name, then renamed), readable by the owner of the process alone
//! (mode 0600 in a folder of mode 0700), since it holds a token. The folder is bounded: where it is full, the oldest letter makes
//! room. Letters that were not written when the process ends are lost; whoever waits for one asks again.

use std::{
    fs::{self, File, OpenOptions},
    io::{self, Write as _},
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
        mpsc::{Receiver, SyncSender, sync_channel},
    },
};

use base64::{Engine, prelude::BASE64_STANDARD};
use jiff::Timestamp;

use super::postman::{Letter, NoRoom, Postman};
use crate::limits::{LETTERS_SPOOLED_MAX, LETTERS_WAITING_MAX};

/// How the name of a letter's file ends.
const ENDING: &str = "eml";

/// Where letters are laid down, and what stands in each.
#[derive(Debug, Clone)]
pub struct SpoolOptions {
    /// The folder, which is made where there is none.
    pub folder: PathBuf,
    /// From whom letters come.
    pub from: String,
    /// Where people find the pages.
    pub public_url: String,
}

/// A postman who lays letters down as files.
#[derive(Debug)]
pub struct Spool {
    letters: SyncSender<Letter>,
    waiting: Arc<AtomicUsize>,
}

impl Spool {
    /// Opens the folder and starts the thread that writes. The thread ends when the spool is dropped.
    ///
    /// # Errors
    /// Where the folder cannot be made, or the thread not started.
    pub fn open(options: SpoolOptions) -> io::Result<Self> {
        make_folder(&options.folder)?;
        let (letters, taken) = sync_channel(LETTERS_WAITING_MAX);
        let waiting = Arc::new(AtomicUsize::new(0));
        let left = Arc::clone(&waiting);
        std::thread::Builder::new()
            .name("postman".to_owned())
            .spawn(move || write_all(&options, &taken, &left))?;
        Ok(Self { letters, waiting })
    }
}

impl Postman for Spool {
    fn hand_over(&self, letter: Letter) -> Result<(), NoRoom> {
        self.waiting.fetch_add(1, Ordering::Relaxed);
        self.letters.try_send(letter).map_err(|_| {
            self.waiting.fetch_sub(1, Ordering::Relaxed);
            NoRoom
        })
    }

    fn has_room(&self) -> bool {
        self.waiting.load(Ordering::Relaxed) < LETTERS_WAITING_MAX
    }
}

fn write_all(options: &SpoolOptions, letters: &Receiver<Letter>, left: &AtomicUsize) {
    for letter in letters {
        if let Err(error) = lay_down(options, &letter, LETTERS_SPOOLED_MAX) {
            // Neither the address nor the text: whoever reads the log is not the reader of the letter.
            tracing::error!(%error, folder = %options.folder.display(), "a letter could not be laid down");
        }
        left.fetch_sub(1, Ordering::Relaxed);
    }
}

/// Makes the folder where there is none, and takes it, with the letters in it, from everyone but its owner where it is there
/// already: somebody may have made it with the usual mode, or copied letters into it.
fn make_folder(folder: &Path) -> io::Result<()> {
    let mut builder = fs::DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    {
        use std::os::unix::fs::DirBuilderExt;
        builder.mode(0o700);
    }
    builder.create(folder)?;
    tighten(folder, 0o700)?;
    for path in letters_in(folder)? {
        match tighten(&path, 0o600) {
            // Somebody has picked it up meanwhile.
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    Ok(())
}

#[cfg(unix)]
fn tighten(path: &Path, mode: u32) -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt;
    fs::set_permissions(path, fs::Permissions::from_mode(mode))
}

#[cfg(not(unix))]
fn tighten(_path: &Path, _mode: u32) -> io::Result<()> {
    Ok(())
}

/// The letters in the folder. A draft that a crash left behind counts, and goes, like a letter.
fn letters_in(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut letters = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let ours = |ending: &std::ffi::OsStr| ending == ENDING || ending == "part";
        if path.extension().is_some_and(ours) {
            letters.push(path);
        }
    }
    Ok(letters)
}

fn lay_down(options: &SpoolOptions, letter: &Letter, most: usize) -> io::Result<()> {
    make_room(&options.folder, most)?;
    let name = format!("{:015}-{}", letter.at_ms, letter.message_id);
    let (draft, whole) = (
        options.folder.join(format!("{name}.part")),
        options.folder.join(format!("{name}.{ENDING}")),
    );
    let write = || {
        let mut file = create(&draft)?;
        file.write_all(rendered(options, letter).as_bytes())?;
        file.sync_all()?;
        fs::rename(&draft, &whole)
    };
    // What was not laid down whole holds a token as well.
    write().inspect_err(|_| drop(fs::remove_file(&draft)))
}

fn create(path: &Path) -> io::Result<File> {
    // One that a crash left behind under this name keeps the mode that it has, so it goes first.
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
        _ => {}
    }
    let mut options = OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    {
        use std::os::unix::fs::OpenOptionsExt;
        options.mode(0o600);
    }
    options.open(path)
}

/// Removes the oldest letters until one more may lie there. Names sort by time.
fn make_room(folder: &Path, most: usize) -> io::Result<()> {
    let mut letters = letters_in(folder)?;
    letters.sort_unstable();
    let too_many = (letters.len() + 1).saturating_sub(most);
    for letter in letters.iter().take(too_many) {
        match fs::remove_file(letter) {
            // Somebody has picked it up meanwhile.
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    Ok(())
}

/// The letter as a mail server takes it (RFC 5322, RFC 2047 for the subject).
fn rendered(options: &SpoolOptions, letter: &Letter) -> String {
    let SpoolOptions {
        from, public_url, ..
    } = options;
    let at = i64::try_from(letter.at_ms).ok();
    let at = at.and_then(|ms| Timestamp::from_millisecond(ms).ok());
    let date = at.map_or_else(String::new, |at| {
        format!("Date: {}\r\n", at.strftime("%a, %d %b %Y %H:%M:%S +0000"))
    });
    let body = letter.text(public_url).replace('\n', "\r\n");
    format!(
        "From: {from}\r\nTo: {}\r\nSubject: {}\r\n{date}Message-ID: <{}@mesto>\r\nMIME-Version: 1.0\r\n\
         Content-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: 8bit\r\n\r\n{body}",
        letter.to,
        header(letter.subject()),
        letter.message_id,
    )
}

fn header(text: &str) -> String {
    if text.is_ascii() {
        text.to_owned()
    } else {
        format!("=?utf-8?B?{}?=", BASE64_STANDARD.encode(text))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{accounts::sessions::Secret, mail::postman::Message};
    use mesto_booking::{Instant, settings::Language};

    fn letter(at_ms: u64) -> Letter {
        Letter {
            to: "anna@example.com".parse().expect("an address"),
            language: Language::Russian,
            message_id: format!("id{at_ms}"),
            at_ms,
            message: Message::EmailVerification {
                token: Secret::new("s3cret".to_owned()),
                expires_at: Instant::EPOCH,
            },
        }
    }

    fn options(folder: &Path) -> SpoolOptions {
        SpoolOptions {
            folder: folder.join("mail"),
            from: "mesto@example.com".to_owned(),
            public_url: "https://mesto.example".to_owned(),
        }
    }

    fn names(folder: &Path) -> Vec<String> {
        let entries = fs::read_dir(folder).expect("the folder is there");
        let name = |entry: io::Result<fs::DirEntry>| {
            let entry = entry.expect("the folder can be read");
            entry.file_name().to_string_lossy().into_owned()
        };
        let mut names: Vec<String> = entries.map(name).collect();
        names.sort_unstable();
        names
    }

    #[test]
    fn a_letter_lies_there_whole_and_for_its_owner_alone() {
        let folder = tempfile::tempdir().expect("a folder");
        let options = options(folder.path());
        let spool = Spool::open(options.clone()).expect("a folder can be made");
        spool
            .hand_over(letter(1_772_433_000_000))
            .expect("there is room");
        let deadline = std::time::Instant::now() + std::time::Duration::from_secs(10);
        while names(&options.folder)
            .iter()
            .all(|name| !name.ends_with(".eml"))
        {
            assert!(
                std::time::Instant::now() < deadline,
                "no letter was laid down"
            );
            std::thread::yield_now();
        }
        let name = &names(&options.folder)[0];
        assert_eq!(name, "001772433000000-id1772433000000.eml");
        let path = options.folder.join(name);
        let text = fs::read_to_string(&path).expect("it can be read");
        for part in [
            "From: mesto@example.com\r\nTo: anna@example.com\r\nSubject: =?utf-8?B?",
            "Date: Mon, 02 Mar 2026 06:30:00 +0000\r\n",
            "Message-ID: <id1772433000000@mesto>\r\n",
            "\r\nhttps://mesto.example/email-verification?token=s3cret\r\n",
        ] {
            assert!(text.contains(part), "{part} is not in {text}");
        }
        #[cfg(unix)]
        {
            use std::os::unix::fs::PermissionsExt;
            let mode = |path: &Path| {
                fs::metadata(path)
                    .expect("it is there")
                    .permissions()
                    .mode()
            };
            assert_eq!(mode(&path) & 0o777, 0o600);
            assert_eq!(mode(&options.folder) & 0o777, 0o700);
        }
    }

    #[cfg(unix)]
    #[test]
    fn a_folder_that_others_can_read_is_taken_from_them() {
        use std::os::unix::fs::PermissionsExt;
        let folder = tempfile::tempdir().expect("a folder");
        let options = options(folder.path());
        let open_to_all = |path: &Path, mode| {
            fs::set_permissions(path, fs::Permissions::from_mode(mode)).expect("a mode can be set");
        };
        fs::create_dir(&options.folder).expect("a folder can be made");
        open_to_all(&options.folder, 0o755);
        let old = options.folder.join("000000000000005-id5.eml");
        let draft = options.folder.join("000000000000010-id10.part");
        for path in [&old, &draft] {
            fs::write(path, "a token").expect("a letter can be written");
            open_to_all(path, 0o644);
        }
        let spool = Spool::open(options.clone()).expect("the folder is there");
        drop(spool);
        let mode = |path: &Path| {
            let metadata = fs::metadata(path).expect("it is there");
            metadata.permissions().mode() & 0o777
        };
        assert_eq!(
            [mode(&options.folder), mode(&old), mode(&draft)],
            [0o700, 0o600, 0o600]
        );
        // A draft that a crash left behind is made anew, whatever its mode.
        open_to_all(&draft, 0o644);
        lay_down(&options, &letter(10), 3).expect("a letter can be written");
        assert_eq!(
            mode(&options.folder.join("000000000000010-id10.eml")),
            0o600
        );
    }

    #[test]
    fn the_oldest_letters_make_room() {
        let folder = tempfile::tempdir().expect("a folder");
        let options = options(folder.path());
        make_folder(&options.folder).expect("a folder can be made");
        for at_ms in [30, 10, 20, 40] {
            lay_down(&options, &letter(at_ms), 3).expect("a letter can be written");
        }
        let left = [
            "000000000000020-id20.eml",
            "000000000000030-id30.eml",
            "000000000000040-id40.eml",
        ];
        assert_eq!(names(&options.folder), left);
    }
}
