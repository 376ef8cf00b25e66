//! Verification of a backup file, and of an archive by a trial restore of each chain.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{bail, ensure};
use mesto_booking::model::DataKeyId;
use mesto_booking::values::gate;
use mesto_raft::Restored;
use mesto_storage::DataDir;

use super::data_key::{KeyReport, needed_keys};
use super::history::Place;
use super::source::{Source, check_format, read_identities};
use super::trial::try_restore;
use super::{local_s3_options, print_summary, show_time};
use crate::archive::{Archive, Base, Catalog, Identities, Location, S3Options};
use crate::cli::client_runtime;
use crate::cli::output::{chain, print_error, say};

/// Reads a whole backup and reports whether it is valid.
pub(in crate::cli) fn file(
    file: &Path,
    identity: Option<&Path>,
    data_key: Option<&Path>,
) -> anyhow::Result<ExitCode> {
    let source = Source::of_file(file, &read_identities(identity)?)?;
    let name = file.display();
    let entries = source.entries;
    say(&format!("{name}: a backup of {entries} entries"));
    print_summary(&source.info, say);

    let mut keys = KeyReport::new(data_key)?;
    if gate::HAS_DATA_KEY.is_enabled(source.info.format) {
        // The file is sound even where this machine has no room for the trial, or this build is too
        // old for it.
        let tried = check_format(&name, &source.info)
            .and_then(|()| client_runtime()?.block_on(Box::pin(try_restore(source, needed_keys))));
        match tried {
            Ok((_, needed)) => keys.print(needed),
            Err(error) => say(&format!("data key  unknown: {}", chain(&error))),
        }
    }

    keys.verdict()
}

/// Whether a directory has the archive of a continuous backup.
pub(in crate::cli) fn is_archive(directory: &Path) -> bool {
    let found = Archive::find(&Location::Directory(directory.to_owned()), &S3Options::default());
    !DataDir::exists(directory) && found.is_ok_and(|found| !found.is_empty())
}

/// Restores every chain at `location`, or each cluster's latest, and continues after a failure.
pub(in crate::cli) async fn archive(
    location: &Location,
    identity: Option<&Path>,
    data_key: Option<&Path>,
    is_latest_only: bool,
) -> anyhow::Result<ExitCode> {
    let identities = read_identities(identity)?;
    let mut keys = KeyReport::new(data_key)?;
    let branches = find_branches(location, &identities, is_latest_only)?;

    let mut count = 0;
    let mut failed = 0;
    for branch in branches {
        say(&format!("archive   {}{}", branch.archive.location, branch.label));
        count += branch.catalog.bases.len();
        failed += verify_chains(&branch, &identities, &mut keys).await;
    }

    ensure!(failed == 0, "{failed} of {count} chains cannot be restored");
    keys.verdict()
}

/// The files of one writer in one folder of an archive.
struct Branch {
    archive: Archive,
    catalog: Catalog,
    /// The text after the folder's name in the report. Empty if the folder had only one writer.
    label: String,
}

/// Lists the branches of every folder at `location`. With `is_latest_only`, each keeps only its
/// newest base.
fn find_branches(
    location: &Location,
    identities: &Identities,
    is_latest_only: bool,
) -> anyhow::Result<Vec<Branch>> {
    let mut branches = Vec::new();
    for folder in Place::open(location, &local_s3_options())?.folders {
        folder.check_has_base()?;
        let first = if is_latest_only { folder.bases.len() - 1 } else { 0 };
        let (catalogs, fork) = folder.branches(first, identities)?;

        for (mut catalog, number) in catalogs.into_iter().zip(1..) {
            if is_latest_only {
                catalog.bases.drain(..catalog.bases.len() - 1);
            }
            let label =
                fork.map_or_default(|index| format!(", branch {number} from index {index}"));
            branches.push(Branch { archive: folder.archive.clone(), catalog, label });
        }
    }
    Ok(branches)
}

/// Restores each chain of a branch and prints the result. Returns how many failed.
async fn verify_chains(branch: &Branch, identities: &Identities, keys: &mut KeyReport) -> usize {
    let Branch { archive, catalog, .. } = branch;
    let mut failed = 0;
    let mut previous = None;

    for (at, base) in catalog.bases.iter().enumerate() {
        let first = base.index;
        let last = catalog.chain_end(at);
        let (restored, needed) =
            match try_chain(archive, catalog, base, last, identities, previous.take()).await {
                Ok(outcome) => outcome,
                Err(error) => {
                    failed += 1;
                    print_error(&format!("FAILED    indexes {first} to {last}: {}", chain(&error)));
                    continue;
                }
            };

        say(&format!(
            "chain     indexes {first} to {last}, {} to {}, digest {}",
            show_time(base.begins_ms()),
            show_time(restored.old_time_ms.max(base.begins_ms())),
            restored.digest
        ));
        keys.print(needed);

        // Only a chain that reaches the next base must end with that base's digest.
        match catalog.bases.get(at + 1) {
            Some(next) if last < next.index => say(&format!(
                "note      the log ends before the newest base: entries {} to {} are not shipped yet, or the last log files are lost",
                last + 1,
                next.index
            )),
            _ => previous = Some(restored.digest),
        }
    }
    failed
}

/// Restores the chain from `base` to the index `last`. `previous` is the digest at the end of the
/// chain before this one.
async fn try_chain(
    archive: &Archive,
    catalog: &Catalog,
    base: &Base,
    last: u64,
    identities: &Identities,
    previous: Option<String>,
) -> anyhow::Result<(Restored, BTreeSet<DataKeyId>)> {
    let mut source = Source::of_chain(archive, base, identities)?;
    check_format(&archive.location, &source.info)?;
    ensure!(
        previous.is_none_or(|digest| digest == source.info.digest),
        "the base {} differs from the state that the chain before it leads to",
        base.object.name
    );

    let replay = catalog.replay(base, last);
    if let Some(gap) = replay.gap {
        bail!("there is a gap: entries {} to {} are missing", gap.start(), gap.end());
    }
    source.add_segments(archive, &replay.segments, identities, None)?;
    source.last = last;
    try_restore(source, needed_keys).await
}
