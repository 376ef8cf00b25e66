//! The notices that related clusters leave each other, each in its own folder of the archive.
//!
//! A notice is the one file that is replaced. It is not encrypted, because nodes cannot decrypt,
//! and it tells only what the peer port tells anybody.

use std::io::{self, Write as _};

use anyhow::Context as _;
use mesto_raft::ClusterNotice;

use super::catalog::NOTICE;
use super::deadline::within_timeout;
use super::{Archive, ArchiveSettings, FolderName, Location};

const FILE: &str = "notice/notice.json";
/// Every notice is padded to this length, so that it can be replaced between a listing and a read.
const FILE_BYTES: usize = 4_096;

impl Archive {
    /// The notice of the cluster whose folder this is.
    pub(crate) fn notice(&self) -> anyhow::Result<Option<ClusterNotice>> {
        self.read_notice(NOTICE)
    }

    /// A damaged notice is passed over.
    fn read_notice(&self, folder: &str) -> anyhow::Result<Option<ClusterNotice>> {
        let listed = self.store.list(folder, "")?;
        let Some(file) = listed.iter().find(|file| file.name.ends_with(FILE)) else {
            return Ok(None);
        };

        let bytes = self.store.read(&file.name, 0..file.bytes.min(FILE_BYTES as u64))?;
        Ok(serde_json::from_slice(&bytes).ok())
    }
}

#[derive(Default)]
pub(crate) struct Found {
    pub(crate) notices: Vec<ClusterNotice>,
    /// Why there may be more.
    pub(crate) error: Option<anyhow::Error>,
}

/// Reads the notices of all clusters but `own`. A folder that fails does not hide the others.
pub(crate) async fn read(settings: &ArchiveSettings, own: String) -> Found {
    let reading = within_timeout(settings, move |settings| {
        let root = Archive::open(settings.location, &settings.s3)?;
        let mut folders = root.store.folders("")?;
        folders.retain(|name| FolderName::parse(name).is_some_and(|name| name.cluster != own));

        let mut found = Found::default();
        for folder in folders {
            match root.read_notice(&format!("{folder}/{NOTICE}")) {
                // An unrelated cluster's folder may belong to another user.
                Err(error) if is_denied(&error) => {}
                Err(error) => found.error = Some(error),
                Ok(notice) => found.notices.extend(notice),
            }
        }
        Ok(found)
    });
    reading.await.unwrap_or_else(|error| Found { notices: Vec::new(), error: Some(error) })
}

fn is_denied(error: &anyhow::Error) -> bool {
    error.downcast_ref().map(io::Error::kind) == Some(io::ErrorKind::PermissionDenied)
}

/// Leaves the notice of the cluster `own`. Fails until the shipper has made that cluster's folder,
/// unless the cluster `may_ship` to a bucket. There, a folder begins with its first file, and the
/// notice must not wait for a base.
pub(crate) async fn write(
    settings: &ArchiveSettings,
    own: String,
    notice: &ClusterNotice,
    may_ship: bool,
) -> anyhow::Result<()> {
    let text = format!("{:FILE_BYTES$}", serde_json::to_string(notice)?);
    within_timeout(settings, move |ArchiveSettings { location, s3, .. }| {
        let folders = Archive::open(location.clone(), &s3)?.folders_of(&own)?;
        let may_begin = may_ship && matches!(location, Location::S3 { .. });
        let folder = folders
            .first()
            .or(may_begin.then_some(&own))
            .context("this cluster has no folder yet")?;

        let mut file = Archive::open(location.join(folder), &s3)?.store.create(FILE)?;
        file.write_all(text.as_bytes())?;
        file.finish()
    })
    .await
}
