//! The recheck of a space's upcoming bookings after an edit of its desks or opening hours.
//!
//! Such an edit cancels nothing, but it can leave a booking at a desk that is out of service, or in
//! a time that is closed. Opening hours need time-zone data, so the service layer goes through the
//! bookings, and proposes what it finds in steps. Each booking that is affected gets a mark and an
//! event, from which its emails and webhooks follow.

use crate::model::StartCursor;
use crate::values::named::named;
use crate::values::{BookingId, DeskId, Interval, Limit, SpaceId};
use serde::{Deserialize, Serialize};

/// The most findings of one step. A person gets one email for each step.
pub const MAX_STEP_FINDINGS: Limit = Limit::raised(50, 500);

/// Why a booking cannot be used as it was made. Its user can cancel or move it past the deadline,
/// and is never a no-show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unavailable {
    OutOfService,
    Closed,
    /// Closed for only some of its time.
    PartlyClosed,
}

named! { Unavailable:
    Unavailable::OutOfService => "out_of_service",
    Unavailable::Closed => "closed",
    Unavailable::PartlyClosed => "partly_closed",
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecheckProgress {
    pub space: SpaceId,
    /// The log index of the last edit. Another one begins the recheck anew.
    pub edit: u64,
    /// The last booking that was examined.
    pub done: Option<StartCursor>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecheckStep {
    /// The progress that the proposer saw. The step does nothing if the recheck has moved on.
    pub from: RecheckProgress,
    /// The last booking that this step examined. `None` ends the recheck.
    pub reached: Option<StartCursor>,
    pub findings: Vec<RecheckFinding>,
}

/// A booking whose mark is out of date, or whose desk was renamed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecheckFinding {
    pub booking: BookingId,
    /// The place that was examined. A booking that has left it since was judged by its move.
    pub desk: DeskId,
    pub interval: Interval,
    pub unavailable: Option<Unavailable>,
}
