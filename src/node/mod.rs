//! Node assembly: wires the booking domain, consensus, the service layer and HTTP together.
//!
//! ```text
//! http ─► service ─► Replica ─► mesto_raft::Node ─► … ─► BookingApp ─► booking::apply
//! ```
//!
//! Here, and only here, the three meet: [`BookingApp`] lets consensus apply booking's commands,
//! [`ClusterReplica`] gives the service layer the node that it needs, and [`serve`] starts and
//! stops a process.

mod adapter;
mod alerts;
mod auto_join;
mod backup;
mod continuity;
pub(crate) mod daily_backup;
mod data_dir;
mod descriptors;
mod disk;
mod first_admin;
mod foreign_data;
mod handover;
mod https;
mod joining;
mod last_failure;
mod last_stop;
mod listen;
mod mail;
mod metrics;
mod notes;
mod outbound;
mod presence;
mod reload;
mod replica;
mod rotation;
mod serve;
mod settings;
mod supervisor;
mod systemd;
mod waiting;
mod webhooks;

pub use adapter::BookingApp;
pub use auto_join::MustJoin;
pub use foreign_data::foreign_data_owner;
pub(crate) use last_failure::LastFailure;
pub(crate) use last_stop::LastStop;
pub(crate) use presence::is_present;
pub(crate) use reload::describe_config_error;
pub use reload::{RELOAD_LOG_TARGET, Reloader, SetLogLevel};
pub use replica::ClusterReplica;
pub(crate) use serve::stop_signal;
pub use serve::{ConsensusFailed, serve};
pub use settings::LiveSettings;
pub use waiting::answer_probes;
