//! Removes the emails of erased accounts from a node's mail folder.
//!
//! An erased account no longer has its address, so each file names the accounts whose addresses it
//! has, in its first header.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use mesto_booking::model::UserStatus;
use mesto_booking::query;
use mesto_booking::store::Store;
use mesto_booking::values::UserId;
use mesto_service::shared::Replica;
use mesto_service::shared::ticks::tick;
use mesto_service::use_cases::{ACCOUNTS_HEADER, Email};

const SWEEP_INTERVAL: Duration = Duration::from_secs(2);

/// The accounts in each file.
type Files = BTreeMap<PathBuf, Vec<UserId>>;

/// The accounts whose addresses an email has.
pub(super) fn accounts_in(store: &dyn Store, email: &Email) -> Vec<UserId> {
    let texts = [&email.to, &email.subject, &email.text].into_iter().chain(&email.reply_to);
    let words = texts.flat_map(|text| text.split_whitespace()).filter(|word| word.contains('@'));
    let addresses = words.map(|word| word.trim_matches(|letter| "<>()\",.:;".contains(letter)));

    let accounts = addresses.filter_map(|text| query::user_by_email(store, &text.parse().ok()?));
    let mut ids: Vec<UserId> = accounts.map(|account| account.id).collect();
    ids.sort();
    ids.dedup();
    ids
}

/// Sweeps the folder whenever the state has changed. That goes on after a mail server is set up.
pub(super) async fn sweep(folder: PathBuf, replica: Arc<dyn Replica>) {
    let mut known = Files::new();
    let mut swept_index = None;
    loop {
        tick(SWEEP_INTERVAL).await;
        let index = Some(replica.cluster().applied);
        if std::mem::replace(&mut swept_index, index) == index {
            continue;
        }

        let folder = folder.clone();
        let replica = Arc::clone(&replica);
        let work = move || {
            let files = read_files(&folder, known);
            remove_erased(&files, &*replica);
            files
        };
        known = tokio::task::spawn_blocking(work).await.unwrap_or_default();
    }
}

/// Lists the emails, and reads those that are not `known`.
fn read_files(folder: &Path, mut known: Files) -> Files {
    let folders = [folder.to_owned(), folder.join("bookings")];
    let entries = folders.iter().flat_map(fs::read_dir).flatten().flatten();
    let paths = entries.map(|entry| entry.path());

    let emails = paths.filter(|path| path.extension().is_some_and(|found| found == "eml"));
    let files = emails.map(|path| {
        let accounts = known.remove(&path).unwrap_or_else(|| read_accounts(&path));
        (path, accounts)
    });
    files.collect()
}

fn read_accounts(path: &Path) -> Vec<UserId> {
    let line = File::open(path).ok().and_then(|file| BufReader::new(file).lines().next()?.ok());
    let ids = line.as_deref().and_then(|line| line.strip_prefix(ACCOUNTS_HEADER)).unwrap_or("");
    ids.split_whitespace().filter_map(|id| id.parse().ok()).collect()
}

fn remove_erased(files: &Files, replica: &dyn Replica) {
    let mut erased = Vec::new();
    // A state that cannot be read ends the node.
    let _ = replica.view(&mut |store, _| {
        let is_erased = |id: &UserId| {
            query::user(store, *id).is_some_and(|user| user.status == UserStatus::Erased)
        };
        erased = files.iter().filter(|(_, accounts)| accounts.iter().any(is_erased)).collect();
    });

    for (path, _) in erased {
        if let Err(error) = fs::remove_file(path) {
            tracing::warn!(%error, "cannot remove an email of an erased account");
        }
    }
}
