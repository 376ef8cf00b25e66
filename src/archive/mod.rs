//! Continuous backup: the archive in a directory or an S3 bucket, and the shipper that fills it.
//!
//! An archive holds bases, which are snapshot files, and log segments with the committed entries
//! after them. A base and the segments up to the next base are a chain. None of these is changed,
//! and the listing is the only index, so any leader can resume from it.
//!
//! Calls to an archive block, so a node runs them on threads of its own. `mesto restore` and
//! `mesto verify` read archives in `cli/backup/`.

mod backoff;
mod branch;
mod catalog;
mod continuity;
mod continuous;
mod credentials;
mod deadline;
mod descent;
mod directory;
mod encryption;
mod foreign;
mod forks;
mod head;
mod health;
mod inspect;
mod inventory;
mod location;
mod maintenance;
mod marker;
mod moments;
mod notices;
mod other_folders;
mod peers;
mod retention;
mod s3;
mod shipper;
mod store;
mod view;

pub(crate) use branch::FolderName;
pub(crate) use catalog::{Archive, Base, Catalog, Segment};
pub(crate) use continuity::{ContinuityCheck, HeadState};
pub(crate) use continuous::{ArchiveSettings, ContinuousBackup};
pub(crate) use credentials::{S3Options, check_region, parse_endpoint};
pub(crate) use descent::ancestors_of;
pub(crate) use encryption::{AgeRecipient, Identities, is_encrypted};
pub(crate) use foreign::show_second;
pub(crate) use head::Head;
pub(crate) use health::BackupMetrics;
pub(crate) use inspect::{any_folder, check, folder_ends};
pub(crate) use location::Location;
pub(crate) use maintenance::trusted_time_ms;
pub(crate) use marker::SEEN_FILE;
pub(crate) use moments::Stretch;
pub(crate) use notices::ClusterNotice;
pub(crate) use store::Object;
