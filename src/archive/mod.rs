//! Continuous backup: the archive in a directory or an S3 bucket, and the shipper that fills it.
//!
//! An archive holds bases, which are snapshot files, and log segments with the committed entries after them. A base and the segments
//! up to the next base are a chain. No file is ever changed, and the listing is the only index, so any leader can resume from it.
//!
//! Everything here blocks, so a node runs it on threads of its own. `mesto restore` and `mesto verify` read archives in `cli/backup/`.

mod catalog;
mod credentials;
mod directory;
mod encryption;
mod health;
mod location;
mod s3;
mod shipper;
mod store;

pub(crate) use catalog::{Archive, Base, Catalog, Segment};
pub(crate) use encryption::{Identities, Recipient, is_encrypted};
pub(crate) use health::BackupMetrics;
pub(crate) use location::Location;
pub(crate) use shipper::{ContinuousBackup, SEEN_FILE, Settings};
pub(crate) use store::Object;
