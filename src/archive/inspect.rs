//! Questions about an archive that need no shipper: whether a place can hold one, and where one
//! ends.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};

use super::{Archive, ArchiveSettings, Location};

const TIMEOUT: Duration = Duration::from_secs(10);

/// Proves that this node can list the place and write to it. It blocks for at most [`TIMEOUT`].
pub(crate) fn check(settings: &ArchiveSettings) -> anyhow::Result<()> {
    within_timeout(settings, |settings| {
        let location = match settings.location {
            Location::Directory(path) if !path.is_dir() => {
                Location::Directory(parent_of_new_directory(&path)?.to_owned())
            }
            location => location,
        };
        Archive::open(location, &settings.s3)?.try_writing()
    })
}

/// The leader creates a directory that does not exist. That is allowed only where its parent cannot
/// be an empty mount point.
fn parent_of_new_directory(path: &Path) -> anyhow::Result<&Path> {
    let name = path.display();
    ensure!(path.symlink_metadata().is_err(), "{name} is not a directory");

    let is_empty =
        |parent: &Path| fs::read_dir(parent).is_ok_and(|mut entries| entries.next().is_none());
    let is_mounted = |parent: &Path| !is_same_volume(parent, &parent.join(".."));
    match path.parent() {
        Some(parent) if parent.is_dir() && (is_mounted(parent) || !is_empty(parent)) => Ok(parent),
        _ => bail!(
            "{name} does not exist, and its parent is missing or looks like an empty mount point: mount the volume that all voters \
             share, and create the directory on it"
        ),
    }
}

pub(super) fn is_same_volume(one: &Path, other: &Path) -> bool {
    let device = |path| fs::metadata(path).ok().map(|found| found.dev());
    device(one).is_some_and(|one| Some(one) == device(other))
}

/// The last index in a cluster's folders, and when their newest file was written, in milliseconds
/// since the epoch. `None` if they have no file. It blocks for at most [`TIMEOUT`].
pub(crate) fn end_of(
    settings: &ArchiveSettings,
    cluster_id: &str,
) -> anyhow::Result<Option<(u64, u64)>> {
    let cluster = cluster_id.to_owned();
    within_timeout(settings, move |ArchiveSettings { location, s3, .. }| {
        if let Location::Directory(path) = &location
            && !fs::exists(path).with_context(|| format!("cannot list {location}"))?
        {
            return Ok(None);
        }

        let mut ends = Vec::new();
        for folder in Archive::open(location.clone(), &s3)?.folders_of(&cluster)? {
            ends.extend(Archive::open(location.join(&folder), &s3)?.end()?);
        }
        Ok(ends.into_iter().reduce(|a, b| (a.0.max(b.0), a.1.max(b.1))))
    })
}

/// Runs `work` on a thread, and fails after [`TIMEOUT`]. A call on a network file system cannot be
/// interrupted, so the work is then left behind.
fn within_timeout<T: Send + 'static>(
    settings: &ArchiveSettings,
    work: impl FnOnce(ArchiveSettings) -> anyhow::Result<T> + Send + 'static,
) -> anyhow::Result<T> {
    let own = settings.clone();
    let (send, result) = mpsc::channel();
    thread::Builder::new()
        .name("backup-check".to_owned())
        .spawn(move || drop(send.send(work(own))))
        .context("cannot start a thread")?;

    let location = &settings.location;
    let seconds = TIMEOUT.as_secs();
    let result = result.recv_timeout(TIMEOUT).ok();
    result.with_context(|| format!("{location} did not answer within {seconds} s"))?
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::archive::S3Options;

    fn settings(path: &Path) -> ArchiveSettings {
        ArchiveSettings {
            location: Location::Directory(path.to_owned()),
            s3: S3Options::default(),
            recipient: None,
            ship_every: Duration::from_secs(1),
            full_every_ms: 1,
            keep_ms: 1,
        }
    }

    #[test]
    fn a_check_leaves_nothing_behind_and_refuses_an_empty_mount_point() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = |name: &str| folder.path().join(name);
        fs::create_dir(path("empty")).expect("it is writable");
        fs::write(path("file"), "").expect("it is writable");
        for name in ["empty", "new"] {
            check(&settings(&path(name))).expect(name);
        }
        for (name, cause) in [
            ("empty/new", "empty mount point"),
            ("absent/new", "parent is missing"),
            ("file", "not a directory"),
        ] {
            let error = check(&settings(&path(name))).expect_err(name).to_string();
            assert!(error.contains(cause), "{error}");
        }
        let count = |name| fs::read_dir(path(name)).expect("it exists").count();
        assert_eq!((count(""), count("empty")), (2, 0));
    }

    #[test]
    fn the_end_is_the_last_index_and_the_latest_time_of_any_file() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let id = "7".repeat(32);
        let end = || end_of(&settings(folder.path()), &id).expect("it can be listed");
        assert_eq!(end(), None);
        for (name, expected) in [
            ("other", None),
            ("bases/5-10-20.base", Some((5, 20))),
            ("log/1970-01-01T00/6-9-30.log", Some((9, 30))),
            ("log/1970-01-01T01/other", Some((9, 30))),
            ("bases/9-30-40.base", Some((9, 40))),
        ] {
            let file = folder.path().join(&id).join(name);
            fs::create_dir_all(file.parent().expect("it has one")).expect("it is writable");
            fs::write(file, "").expect("it is writable");
            assert_eq!(end(), expected, "{name}");
        }
    }
}
