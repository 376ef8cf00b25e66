//! Code shared by use cases: callers, failures, limits, text, schedules, and a node's interface.
//!
//! This is the lowest layer. It knows no use case, and no [`Service`](crate::use_cases::Service).

pub(crate) mod cache;
mod caller;
pub mod clock;
pub mod collation;
pub mod concurrency_quota;
pub mod confirmation;
mod context;
pub mod data_keys;
pub mod entropy;
pub(crate) mod failure;
pub(crate) mod http_client;
pub mod i18n;
pub mod json;
pub mod limits;
pub mod local_time;
pub mod money;
pub mod network;
pub mod rate_limiter;
mod read;
pub mod replica;
pub mod schedule;
pub mod shown_booking;
pub mod text;
pub mod ticks;
pub(crate) mod turns;
pub mod write;

// `#[boxed]` makes an async function return a boxed future. Its body is then compiled once, and
// not again in each package that awaits it, which shortens the build. `async_recursion` does just
// that, and is renamed because recursion is not the purpose. The lifetime of the future keeps the
// macro's name, `'async_recursion`.
pub(crate) use async_recursion::async_recursion as boxed;

pub use cache::CachedBody;
pub use caller::{Admin, AuthMethod, Caller, Staff, Viewer};
pub use context::Context;
pub use failure::{AccountLimit, Failure, FieldError, Refused, RefusedPart};
pub use read::{Consistency, Indexed, ReadView};
pub use turns::AdmissionPermit;
pub use write::{IdempotencyKey, Proposed, Write};
