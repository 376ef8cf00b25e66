//! The booking domain: a pure, deterministic state machine and its queries.
//!
//! ```text
//! service ─ Envelope ─▶ log ─ bytes ─▶ apply(store, stamp, bytes) ─ bytes ─▶ Reply ─▶ service
//!                                          │ reads and writes
//!                                          ▼
//! service ─ query::…(store) ◀────────── keys (tables and indexes)
//! ```
//!
//! A running cluster writes only through [`apply`], a synchronous function over a [`StoreMut`] and
//! a stamped command. A restore may also call [`reset_time`] and [`remove_unreadable`]. Reads go
//! through [`query`], over a [`Store`]. [`preview`], [`read_after`] and [`Overlay`] decide commands
//! without storing anything.
//!
//! Its six layers are, from the bottom, [`values`], [`model`], [`store`], [`rules`], [`query`] and
//! `apply`. Each imports only those below it.
//!
//! Invariants:
//! - At most one booking that isn't cancelled holds a desk at a time, and at most one of each kind
//!   of desk holds a user. The timetables under [`query::Taken`] and [`query::Stay`] assert it with
//!   every entry.
//! - A new or moved booking keeps the buffer to other users' bookings of its desk. Staff can
//!   override that, and it is not asked of visits that have happened or of shifts by a time zone.
//! - No booking that isn't cancelled overlaps a block of its desk, unless it had started when staff
//!   closed the desk.
//! - A booking that is released as a no-show counts as cancelled for the invariants above.
//! - No command but the empty one is decided while a timer is due.
//! - A freed desk goes to the first waitlist entry that satisfies all rules, before anything else
//!   is decided.
//! - One entry makes the bookings of a group, or the first bookings of a series: all of them or
//!   none. Later entries add the further dates of a rolling series.
//! - Timetables have every block that hasn't ended, and every booking that isn't cancelled. They
//!   also keep the approved time of a booking whose change is pending.
//! - The ledger's events are in log order, in one unbroken chain. Its booking events agree with the
//!   stored bookings, except for imported ones.
//! - A dedup key gets the same reply for at least 24 hours, unless that is a transient refusal.
//! - The types in [`values`] are valid by construction: each value has passed its checks, even a
//!   decoded one.
//!
//! The domain is a separate package, so that its dependencies (see its `Cargo.toml`) enforce its
//! purity, and so that it builds and is tested alone.
//!
//! Deliberately absent: Raft, the store's engine, HTTP, clocks, randomness, time-zone data, any
//! configuration of a node, unordered maps. Local time is worked out by the proposer and arrives as
//! a [`Placement`]. That a booking is past is computed when it is read; effects of time on other
//! users, such as releasing a no-show's desk, are applied by timers in log entries.

mod apply;
pub mod model;
pub mod query;
pub mod rules;
pub mod store;
pub mod values;

pub use apply::{
    Overlay, Preview, apply, preview, quote_cancellation, read_after, remove_unreadable, reset_time,
};
pub use model::actor::Actor;
pub use model::bookings::placement::Placement;
pub use model::command::{Command, DedupKey, Envelope, Fingerprint};
pub use model::refusal::Refusal;
pub use model::reply::{Outcome, Reply, decode_reply};
pub use store::keys::mark;
pub use store::{MemoryStore, Order, Pair, Store, StoreMut, View};
pub use values::instant::{Instant, Interval, UtcDay};
pub use values::stamp::Stamp;
