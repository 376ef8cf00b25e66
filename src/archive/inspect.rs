//! Inspects an archive without a shipper: whether a place can hold one, and where one ends.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use anyhow::{bail, ensure};

use super::deadline::within_timeout;
use super::{Archive, ArchiveSettings, Location, S3Options};

/// Proves that this node can list the place and write to it.
pub(crate) async fn check(settings: &ArchiveSettings) -> anyhow::Result<()> {
    within_timeout(settings, |settings| {
        let location = match settings.location {
            Location::Directory(path) if !path.is_dir() => {
                Location::Directory(parent_of_new_directory(&path)?.to_owned())
            }
            location => location,
        };
        Archive::open(location, &settings.s3)?.try_writing()
    })
    .await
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

/// Whether a place exists, or may be created. See [`parent_of_new_directory`].
pub(super) fn may_create(place: &Location) -> bool {
    match place {
        Location::Directory(path) => path.is_dir() || parent_of_new_directory(path).is_ok(),
        Location::S3 { .. } => true,
    }
}

pub(super) fn is_same_volume(one: &Path, other: &Path) -> bool {
    let device = |path| fs::metadata(path).ok().map(|found| found.dev());
    device(one).is_some_and(|one| Some(one) == device(other))
}

/// The [end](Archive::end) of each folder at a location, by the folder's name. This blocks.
pub(crate) fn folder_ends(
    location: &Location,
    s3: &S3Options,
) -> anyhow::Result<BTreeMap<String, (u64, u64)>> {
    let mut ends = BTreeMap::new();
    for archive in Archive::find(location, s3)? {
        // An unrelated cluster's folder may belong to another user.
        if let Ok(Some(end)) = archive.end() {
            ends.insert(archive.location.name().to_owned(), end);
        }
    }
    Ok(ends)
}

/// The folder of any cluster that has shipped to the place.
pub(crate) async fn any_folder(settings: &ArchiveSettings) -> anyhow::Result<Option<Location>> {
    within_timeout(settings, |settings| {
        let found = Archive::find(&settings.location, &settings.s3)?;
        Ok(found.into_iter().next().map(|archive| archive.location))
    })
    .await
}

#[cfg(test)]
pub(super) mod tests {
    use std::time::Duration;

    use super::*;

    pub(in crate::archive) fn settings(path: &Path) -> ArchiveSettings {
        ArchiveSettings {
            location: Location::Directory(path.to_owned()),
            s3: S3Options::default(),
            recipient: None,
            ship_every: Duration::from_secs(1),
            full_every_ms: 1,
            keep_ms: 1,
        }
    }

    #[tokio::test]
    async fn a_check_leaves_nothing_behind_and_refuses_an_empty_mount_point() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = |name: &str| folder.path().join(name);
        fs::create_dir(path("empty")).expect("it is writable");
        fs::write(path("file"), "").expect("it is writable");
        for name in ["empty", "new"] {
            check(&settings(&path(name))).await.expect(name);
        }
        for (name, cause) in [
            ("empty/new", "empty mount point"),
            ("absent/new", "parent is missing"),
            ("file", "not a directory"),
        ] {
            let error = check(&settings(&path(name))).await.expect_err(name).to_string();
            assert!(error.contains(cause), "{error}");
        }
        let count = |name| fs::read_dir(path(name)).expect("it exists").count();
        assert_eq!((count(""), count("empty")), (2, 0));
    }

    #[test]
    fn the_end_is_the_last_index_and_the_latest_time_of_any_file() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let id = "7".repeat(32);
        let location = Location::Directory(folder.path().to_owned());
        let end =
            || folder_ends(&location, &S3Options::default()).expect("it is there").remove(&id);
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
