//! Removes the emails of erased people from a node's mail folder.
//!
//! An erased account no longer has its address, so each file names the accounts whose addresses it
//! has, in its first header. A file with another address, such as a customer's, names none. It goes
//! at the next erasure of anybody.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use mesto_booking::model::{AccountEvent, EventKind, UserStatus};
use mesto_booking::query::{self, AuditFilter, LedgerPosition};
use mesto_booking::store::Store;
use mesto_booking::values::UserId;
use mesto_service::shared::Replica;
use mesto_service::shared::ticks::tick;
use mesto_service::use_cases::{ACCOUNTS_HEADER, Email};

const SWEEP_INTERVAL: Duration = Duration::from_secs(2);

type Files = BTreeMap<PathBuf, Mentions>;

/// The people whose addresses a file has.
enum Mentions {
    Accounts(Vec<UserId>),
    Unknown { written: SystemTime },
}

/// A reader of the ledger that remembers the time of the last erasure.
#[derive(Default)]
struct Erasures {
    after: LedgerPosition,
    last: Option<SystemTime>,
}

impl Erasures {
    async fn catch_up(&mut self, replica: &dyn Replica) {
        let mut has_more = true;
        while std::mem::take(&mut has_more) {
            // A state that cannot be read ends the node.
            let _ = replica.view(&mut |store, _| has_more = self.read_page(store));
            tokio::task::yield_now().await;
        }
    }

    /// Returns whether the ledger goes on.
    fn read_page(&mut self, store: &dyn Store) -> bool {
        let (page, _) = query::audit_after(store, &AuditFilter::default(), self.after, usize::MAX);
        for event in page.items.iter().map(|record| &record.event) {
            self.after = (event.index, event.ordinal);
            if let EventKind::Identity(
                AccountEvent::Erased { .. } | AccountEvent::CustomerErased { .. },
            ) = event.kind
            {
                self.last = Some(SystemTime::UNIX_EPOCH + Duration::from_millis(event.at.as_ms()));
            }
        }
        page.next.is_some()
    }
}

/// The accounts whose addresses an email has, or none if one of its addresses is no account's.
pub(super) fn accounts_in(store: &dyn Store, email: &Email) -> Vec<UserId> {
    let texts = [&email.to, &email.subject, &email.text].into_iter().chain(&email.reply_to);
    let words = texts.flat_map(|text| text.split_whitespace()).filter(|word| word.contains('@'));
    let trimmed = words.map(|word| word.trim_matches(|letter| "<>()\",.:;".contains(letter)));
    let addresses = trimmed.filter_map(|text| text.parse().ok());

    let accounts: Option<Vec<UserId>> =
        addresses.map(|address| Some(query::user_by_email(store, &address)?.id)).collect();
    let mut ids = accounts.unwrap_or_default();
    ids.sort();
    ids.dedup();
    ids
}

/// Sweeps the folder whenever the state has changed. That goes on after a mail server is set up.
pub(super) async fn sweep(folder: PathBuf, replica: Arc<dyn Replica>) {
    let mut known = Files::new();
    let mut erasures = Erasures::default();
    let mut swept_index = None;
    loop {
        tick(SWEEP_INTERVAL).await;
        let index = Some(replica.cluster().applied);
        if std::mem::replace(&mut swept_index, index) == index {
            continue;
        }

        let folder = folder.clone();
        let listing = tokio::task::spawn_blocking(move || read_files(&folder, known));
        known = listing.await.unwrap_or_default();
        if known.values().any(|mentions| matches!(mentions, Mentions::Unknown { .. })) {
            erasures.catch_up(&*replica).await;
        }

        for path in erased_files(&known, erasures.last, &*replica) {
            if let Err(error) = fs::remove_file(path) {
                tracing::warn!(%error, "cannot remove an email of an erased person");
            }
        }
    }
}

/// Lists the emails, and reads those that are not `known`.
fn read_files(folder: &Path, mut known: Files) -> Files {
    let folders = [folder.to_owned(), folder.join("bookings")];
    let entries = folders.iter().flat_map(fs::read_dir).flatten().flatten();
    let paths = entries.map(|entry| entry.path());

    let emails = paths.filter(|path| path.extension().is_some_and(|found| found == "eml"));
    let files = emails.filter_map(|path| {
        let mentions = known.remove(&path).or_else(|| read_mentions(&path))?;
        Some((path, mentions))
    });
    files.collect()
}

fn read_mentions(path: &Path) -> Option<Mentions> {
    let file = File::open(path).ok()?;
    let written = file.metadata().ok()?.modified().ok()?;
    let line = BufReader::new(file).lines().next()?.ok()?;

    let Some(ids) = line.strip_prefix(ACCOUNTS_HEADER) else {
        return Some(Mentions::Unknown { written });
    };
    Some(Mentions::Accounts(ids.split_whitespace().filter_map(|id| id.parse().ok()).collect()))
}

fn erased_files(
    files: &Files,
    last_erasure: Option<SystemTime>,
    replica: &dyn Replica,
) -> Vec<PathBuf> {
    let mut erased = Vec::new();
    // A state that cannot be read ends the node.
    let _ = replica.view(&mut |store, _| {
        let is_erased = |id: &UserId| {
            query::user(store, *id).is_some_and(|user| user.status == UserStatus::Erased)
        };
        for (path, mentions) in files {
            let goes = match mentions {
                Mentions::Accounts(accounts) => accounts.iter().any(is_erased),
                Mentions::Unknown { written } => last_erasure.is_some_and(|at| *written <= at),
            };
            if goes {
                erased.push(path.clone());
            }
        }
    });
    erased
}
