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
mod costs;
pub(crate) mod currencies;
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

pub use cache::CachedBody;
pub use caller::{Admin, AuthMethod, Caller, Staff, Viewer};
pub use clock::{Clock, ManualClock, SystemClock};
pub use concurrency_quota::ConcurrencyQuota;
pub use confirmation::{AffectedBookings, ChangedLength, GivenAnswers, OpenQuestions};
pub use context::Context;
pub use costs::Costs;
pub use data_keys::DataKeys;
pub use entropy::{Entropy, SeededEntropy, SystemEntropy};
pub use failure::{AccountLimit, Failure, FieldError, Refused, RefusedPart, RuleConflict};
pub use limits::{
    ALTERNATIVES_LOOKED_AT, API_TOKEN_DAYS_DEFAULT, ATTENDEES_PER_UNIT, AVAILABILITY_CACHE_BYTES,
    CATCH_UP_TRIES, DISCARDED_BYTES, DISCARDING_MS, EVENT_BACKLOG_ITEMS, EVENT_PAGE_ITEMS,
    EVENT_RESUME_ENTRIES, FAILURES_FROM_ANYWHERE, FEED_DAYS_AHEAD, FEED_DAYS_BACK,
    HALL_IMAGE_SIDE_PIXELS, HEADER_BYTES, IMAGE_CACHE_BYTES, IMAGE_FILE_BYTES, IMAGE_SIDE_PIXELS,
    INVITE_DAYS_DEFAULT, KNOWN_TOKENS, LAYOUT_CACHE_BYTES, LOGO_BYTES, LOGO_PIXELS, Limits,
    MAIL_FOLDER_EMAILS, MAIL_QUEUE_EMAILS, MAX_ALTERNATIVES, MAX_ANALYTICS_DESKS,
    MAX_ANALYTICS_MONTHS, MAX_CHECKED_INTERVALS, MAX_CONFLICTS_WITH_ALTERNATIVES,
    MAX_EXPORT_BOOKINGS, MAX_FEED_ITEMS, MAX_FILTER_FEATURES, MAX_HEADERS, MAX_IMAGE_MEGAPIXELS,
    MAX_INDEX_WAITS, MAX_OUTSIDE_HOURS_SCAN, MAX_PASSWORD_CHARS, MAX_SUGGESTIONS,
    MIN_PASSWORD_CHARS, PAGE_ITEMS_DEFAULT, PASSWORDS_OF_ONE_ACCOUNT, QUEUED_PER_ACCOUNT,
    QUEUED_PER_NODE, RATE_LIMITER_ENTRIES, RECOVERY_CODES, ROOM_PHOTO_BYTES,
    ROOM_PHOTO_SIDE_PIXELS, SCHEDULE_RETRIES, SLOW_BODY_MS, SMALL_WRITES_PER_ACCOUNT, SNAPSHOT_S,
    TEAM_INVITATIONS_PER_DAY, TEXT_PER_UNIT_BYTES, TIMER_POLL_MS, TOKEN_BYTES, UPLOAD_BODY_S,
    UPLOAD_S, WEBHOOK_ANSWER_BYTES, WEBHOOK_ATTEMPT_MS, WEBHOOK_CONNECT_MS, WEBHOOK_IDLE_MS,
    WEBHOOK_OVERLAP_HOURS_DEFAULT, WEBHOOK_REST_MS,
};
pub use local_time::{IntervalFormat, LocalTime};
pub use network::IpNetwork;
pub use rate_limiter::RateLimiter;
pub use read::{Consistency, Indexed, ReadView};
pub use replica::report::{BackupReport, MailRoute, NodeReport};
pub use replica::{
    BackupStream, ClusterView, Control, ControlError, Decided, FORMATS, Fault, LocalReplica,
    NewNode, NodeProblem, NodeView, ProposeError, ReadError, ReadSnapshot, Replica, Upgrade,
    VERSION, ViewPosition,
};
pub use schedule::{MAX_NIGHTS, Schedule, Slot, TIME_ZONE_DATA};
pub use shown_booking::{ListedBooking, ShownBooking};
pub use text::{Expected, LATIN_SPELLINGS, PersonSearch, Search, Typed};
pub use turns::AdmissionPermit;
pub use write::{IdempotencyKey, Proposed, TermsStart, Write};

pub(crate) use cache::{Cached, Validity};
pub(crate) use replica::OverlayReplica;
pub(crate) use schedule::MAX_CHECKED_MS;
pub(crate) use text::{AddressPrefix, Names};
pub(crate) use turns::{Turns, WorkKind};

// `#[boxed]` makes an async function return a boxed future. Its body is then compiled once, and
// not again in each package that awaits it, which shortens the build. `async_recursion` does just
// that, and is renamed because recursion is not the purpose. The lifetime of the future keeps the
// macro's name, `'async_recursion`.
pub(crate) use async_recursion::async_recursion as boxed;
