//! `mesto verify`: checks a backup, an archive, or the data directory and ledger of a stopped node.

use std::fs;
use std::io::ErrorKind::PermissionDenied;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, ensure};
use clap::Args;
use mesto_booking::store::state_walk::StateWalk;
use mesto_storage::VerifyReport;

use super::rejoin::self_repair;
use super::{backup, client_runtime, say};
use crate::archive::Location;

#[derive(Debug, Args)]
pub(super) struct VerifyArgs {
    /// The data directory of the node, such as data/node-1; the file of a backup; or the archive of a continuous backup, in a
    /// directory or at s3://BUCKET/PREFIX
    #[arg(value_name = "DIR")]
    directory: PathBuf,
    /// The file with the secret age key of an encrypted backup
    #[arg(long, value_name = "FILE")]
    identity: Option<PathBuf>,
    /// Look for a backup's data keys in this file, such as the copy from the safe, and not in this machine's own
    #[arg(long, value_name = "FILE")]
    data_key: Option<PathBuf>,
    /// For an archive, check only the newest base and the log after it
    #[arg(long)]
    latest: bool,
}

pub(super) fn run(args: &VerifyArgs) -> anyhow::Result<ExitCode> {
    let directory = &args.directory;
    let identity = args.identity.as_deref();
    let data_key = args.data_key.as_deref();

    if Location::is_url(directory) || backup::verify::is_archive(directory) {
        let location = Location::parse(directory)?;
        let verifying = backup::verify::archive(&location, identity, data_key, args.latest);
        return client_runtime()?.block_on(Box::pin(verifying));
    }
    if directory.is_file() {
        return backup::verify::file(directory, identity, data_key);
    }

    // What cannot be listed may as well be an archive.
    let is_denied = fs::read_dir(directory).is_err_and(|error| error.kind() == PermissionDenied);
    ensure!(
        !is_denied,
        "this user may not read {}: run the command as its owner",
        directory.display()
    );

    let report = check(directory)?;
    say(&report.to_string());
    if report.is_sound() {
        Ok(ExitCode::SUCCESS)
    } else {
        say(&format!("do not start this node: {}", self_repair::remedy(directory)));
        Ok(ExitCode::FAILURE)
    }
}

/// Checks the stored data and, in the same pass, the ledger's hash chain. The chain reveals a
/// ledger that was altered by somebody who could also write valid checksums.
fn check(directory: &Path) -> anyhow::Result<VerifyReport> {
    let mut walk = StateWalk::default();
    let bar = backup::progress::stream("checking");
    let verified = mesto_storage::verify_with(directory, &mut |key, value| {
        bar.inc((key.len() + value.len()) as u64);
        walk.pair(key, value);
    });
    drop(bar);

    let mut report = verified.with_context(|| format!("cannot check {}", directory.display()))?;
    match walk.finish() {
        Ok(walked) if report.is_sound() => {
            say(&format!("ledger    {} records, chain {}", walked.records, walked.chain));
        }
        Err(broken) if report.is_sound() => report.damages.push(format!("ledger: {broken}")),
        // A damaged state is expected to break the chain too.
        _ => {}
    }
    Ok(report)
}

#[cfg(test)]
mod tests {
    use mesto_booking::model::{Command, LedgerRecord, Rules, SpaceDetails};
    use mesto_booking::values::{Added, OpeningHours, codec};
    use mesto_booking::{Actor, DedupKey, Envelope, Fingerprint};
    use mesto_raft::{App as _, Stamp};
    use mesto_storage::{
        Applied, DataDir, DataDirOptions, Log, LogOptions, Order, State, StateOptions, Transaction,
    };

    use super::*;
    use crate::node::BookingApp;

    fn verify(directory: &Path) -> anyhow::Result<String> {
        let directory = directory.to_owned();
        let identity = None;
        let latest = false;
        run(&VerifyArgs { directory, identity, data_key: None, latest })
            .map(|code| format!("{code:?}"))
    }

    #[test]
    fn exit_code_distinguishes_sound_from_damaged_data() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let data = directory.path().join("node-1");
        assert!(verify(&data).is_err(), "there is nothing to check");
        drop(DataDir::open(&data, &DataDirOptions::default()).expect("a new store"));
        let verdict = verify(&data).expect("it can be checked");
        assert_eq!(verdict, format!("{:?}", ExitCode::SUCCESS));
        damage(&data);
        let verdict = verify(&data).map_err(|error| format!("{error:#}"));
        assert_ne!(verdict, Ok(format!("{:?}", ExitCode::SUCCESS)));
    }

    /// Removes the database's files and leaves everything else.
    fn damage(data: &Path) {
        for entry in std::fs::read_dir(data).expect("it is readable").flatten() {
            if entry.path().is_dir() {
                std::fs::remove_dir_all(entry.path()).expect("it can be removed");
            }
        }
    }

    /// The kind of the ledger's keys.
    const LEDGER: u8 = 0x30;

    /// Builds a store with three spaces, then tampers with it through a transaction that updates
    /// the digests, as a node does.
    fn store(directory: &Path, tamper: impl FnOnce(&mut Transaction)) {
        let data = DataDir::open(directory, &DataDirOptions::default()).expect("a new store");
        let (log, log_writer) = Log::open(data.engine(), LogOptions::default()).expect("a log");
        let state = State::open(data.engine(), &log, StateOptions::default());
        let (state, mut writer) = state.expect("a state");
        let mut transaction = state.transaction();
        for (slug, index) in ["nevsky", "moika", "arbat"].into_iter().zip(1_u8..) {
            let command =
                Command::PutSpace { space: None, details: details(slug), expected_revision: None };
            let envelope = Envelope {
                step: Default::default(),
                month: Default::default(),
                timing: Default::default(),
                max_amount: Added(None),
                dedup: DedupKey::Node([index; 16]),
                fingerprint: Fingerprint::of(&[]),
                actor: Actor::Operator,
                command,
                draw: None,
            };
            let stamp = Stamp { index: index.into(), now_ms: 1_772_433_000_000, format: 6 };
            BookingApp.apply(&mut transaction, stamp, &envelope.encode());
        }
        tamper(&mut transaction);
        state.commit(transaction, Applied::default()).expect("it can be committed");
        state.persist(Box::new(|_| {}));
        while writer.step() {}
        drop((state, writer, log, log_writer));
    }

    fn details(slug: &str) -> SpaceDetails {
        SpaceDetails {
            slug: slug.parse().expect("a slug"),
            name: slug.parse().expect("a name"),
            time_zone: "Europe/Moscow".parse().expect("a zone"),
            opening_hours: OpeningHours::default(),
            closures: Vec::new(),
            slot_minutes: 60,
            rules: Rules::default(),
            open: true,
            visibility: Added(None),
            address: Added(None),
            questions: Default::default(),
        }
    }

    fn damages(tamper: impl FnOnce(&mut Transaction)) -> Vec<String> {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let data = directory.path().join("node-1");
        store(&data, tamper);
        check(&data).expect("it can be checked").damages
    }

    fn records(transaction: &Transaction) -> Vec<(Vec<u8>, LedgerRecord)> {
        let entries = transaction.scan(&[LEDGER], &[LEDGER + 1], Order::Ascending, 100);
        let read = |(key, value): (Vec<u8>, Vec<u8>)| {
            let record = codec::decode(&value).expect("a record");
            (key, record)
        };
        entries.into_iter().map(read).collect()
    }

    #[test]
    fn an_altered_ledger_is_found_though_every_digest_is_right() {
        assert_eq!(damages(|_| {}), Vec::<String>::new());
        let follows = |index: u64| {
            vec![format!(
                "ledger: the record at index {index}, ordinal 0, does not follow from the one before it"
            )]
        };
        let altered = damages(|transaction| {
            let (key, mut record) = records(transaction).swap_remove(1);
            record.event.actor = Actor::System;
            transaction.put(&key, codec::encode(&record));
        });
        assert_eq!(altered, follows(2));
        let with_a_hash_of_its_own = damages(|transaction| {
            let mut all = records(transaction);
            let before = all[0].1.chain;
            let (key, record) = &mut all[1];
            record.event.actor = Actor::System;
            record.chain = record.event.chained(before);
            transaction.put(key, codec::encode(record));
        });
        assert_eq!(with_a_hash_of_its_own, follows(3));
        let left_out = damages(|transaction| {
            let (key, _) = records(transaction).swap_remove(1);
            transaction.delete(&key);
        });
        assert_eq!(left_out, follows(3));
        let cut_off = damages(|transaction| {
            let (key, _) = records(transaction).swap_remove(2);
            transaction.delete(&key);
        });
        assert_eq!(cut_off, ["ledger: the ledger has 2 records, and its head knows of 3"]);
        let put_elsewhere = damages(|transaction| {
            let (mut key, record) = records(transaction).swap_remove(2);
            transaction.delete(&key);
            key[8] += 1;
            transaction.put(&key, codec::encode(&record));
        });
        assert_eq!(
            put_elsewhere,
            ["ledger: the record stored at index 4, ordinal 0, is not one of that place"]
        );
    }
}
