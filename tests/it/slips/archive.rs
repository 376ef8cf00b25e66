//! Damage to the archive, and the checks that it can be restored and keeps its history.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use mesto_testing::folders::files;

use super::site::{SAFE, Site};
use super::slip::after;

#[derive(Default)]
pub(super) struct ArchiveRecord {
    /// Every base and log file that was ever seen.
    seen: BTreeSet<PathBuf>,
    damaged: BTreeSet<PathBuf>,
    /// The index of a booking of the production cluster that the archive had at the last check.
    pub(super) shipped: u64,
}

impl Site {
    /// The production cluster's folder in the archive.
    pub(super) fn archive_folder(&self) -> String {
        format!("archive/{}", self.production)
    }

    /// Verifies with the files in the safe, which has the right data key.
    fn verify(&self, arguments: &str) -> Result<String, String> {
        self.ask(SAFE, &format!("verify {arguments}"))
    }

    /// The first and the last index of the newest chain, after a trial restore.
    fn newest_chain(&self) -> Result<[u64; 2], String> {
        let printed = self.verify(&format!("{} --latest", self.archive_folder()))?;
        let first = after(&printed, "indexes ");
        let last = after(&printed, &format!("indexes {first} to")).trim_end_matches(',');
        Ok([first, last].map(|index| index.parse().expect("an index")))
    }

    /// Holds at any moment: the newest chain can be restored, and no file is gone, because the run
    /// is shorter than `keep_days`.
    pub(super) fn check_archive(&mut self) {
        let is_finished =
            |file: &PathBuf| file.extension().is_some_and(|it| it == "base" || it == "log");
        let found = files(&self.path("archive")).into_iter().filter(is_finished);
        let record = &mut self.archive;
        record.seen.extend(found);
        let pruned: Vec<_> =
            record.seen.difference(&record.damaged).filter(|it| !it.exists()).collect();
        assert!(pruned.is_empty(), "the archive has lost {pruned:?}");
        let chain = self.newest_chain();
        let [_, last] =
            chain.unwrap_or_else(|said| panic!("the archive cannot be restored: {said}"));
        assert!(last >= self.archive.shipped, "the archive went back to index {last}");
    }

    /// Waits until the archive has every booking so far.
    pub(super) async fn check_shipping(&mut self) {
        let owed = self.judge.lock().owed(&self.production);
        let index = owed.iter().map(|it| it.index).max().expect("a booking");
        let has_all =
            async |site: &Self| site.newest_chain().ok().filter(|[_, last]| *last >= index);
        self.until("the archive to have every booking", has_all).await;
        self.archive.shipped = index;
        self.check_archive();
    }

    /// Deletes or garbles the newest log file, and waits for a new base to close the gap.
    pub(super) async fn damage_archive(&mut self) {
        let newest = async |site: &Self| {
            let mut logs = files(&site.path(&site.archive_folder())).into_iter();
            logs.rfind(|it| it.extension().is_some_and(|it| it == "log"))
        };
        let file = self.until("a log file", newest).await;
        // The file after it makes the damage a gap.
        self.until("another log file", async |site| newest(site).await.filter(|it| *it != file))
            .await;
        let is_deleted = self.rng.one_in(2);
        self.note(format!(
            "    {} {}",
            if is_deleted { "delete" } else { "garble" },
            file.display()
        ));
        let damaged = if is_deleted { fs::remove_file(&file) } else { fs::write(&file, "garbled") };
        damaged.expect("our own file");
        self.archive.damaged.insert(file);
        self.check_shipping().await;
    }

    /// Restores every chain of every cluster. Each damaged file may have broken one.
    pub(super) fn check_all_chains(&self) {
        let Err(said) = self.verify("archive") else {
            return;
        };
        let failed = said.matches("FAILED").count();
        assert!(
            (1..=self.archive.damaged.len()).contains(&failed),
            "chains cannot be restored: {said}"
        );
    }
}
