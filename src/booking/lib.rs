//! The booking domain: a pure, deterministic state machine and its queries.
//!
//! ```text
//! service ─ Envelope ─▶ log ─ bytes ─▶ apply(store, stamp, bytes) ─ bytes ─▶ Reply ─▶ service
//!                                          │ reads and writes
//!                                          ▼
//! service ─ query::…(store) ◀────────── keys (tables and indexes)
//! ```
//!
//! The only entry point for writes is [`apply`], a synchronous function over a [`StoreMut`] and a
//! stamped command; the only one for reads is [`query`], over a [`Store`]. Both are plain data in,
//! plain data out.
//!
//! Its six layers are, from the bottom, [`values`], [`model`], [`store`], [`rules`], [`query`] and
//! `apply`. Each imports only those below it.
//!
//! Invariants:
//! - At most one booking that isn't cancelled holds a desk at a time, and at most one of each kind
//!   of desk holds a user. The timetables under [`query::Taken`] and [`query::Stay`] assert it with
//!   every entry.
//! - Between the bookings of two users a desk is empty for as long as the buffer was when the later
//!   of the two was made.
//! - No booking that isn't cancelled overlaps a block of its desk.
//! - A booking without a timely check-in is released, and counts as cancelled for the invariants
//!   above.
//! - No command but the empty one is decided while a timer is due.
//! - A freed desk goes to the first waitlist entry that satisfies all rules, before anything else
//!   is decided.
//! - The bookings of a group, and those of a series, were made by one entry, all of them or none.
//! - Timetables mirror the blocks that haven't ended, and the bookings that aren't cancelled
//!   exactly.
//! - The ledger records every change, in order, in one unbroken chain. Its booking events agree
//!   with the stored bookings, except for imported ones.
//! - A dedup key gets the same reply for at least 24 hours.
//! - Values are valid by construction: every value of these types has passed its checks, even a
//!   decoded one.
//!
//! The domain is a separate package, so that its dependencies (see its `Cargo.toml`) enforce its
//! purity, and so that it builds and is tested alone, in seconds.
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

pub use apply::{Overlay, Preview, apply, preview, read_after, remove_unreadable, reset_time};
pub use model::actor::Actor;
pub use model::bookings::placement::Placement;
pub use model::command::{Command, DedupKey, Envelope, Fingerprint};
pub use model::refusal::Refusal;
pub use model::reply::{Outcome, Reply, decode_reply};
pub use store::keys::mark;
pub use store::{MemoryStore, Order, Pair, Store, StoreMut, View};
pub use values::instant::{Instant, Interval, UtcDay};
pub use values::stamp::Stamp;
