//! The schema of a problem, with the members that some codes add.
//!
//! These types only describe the body in the OpenAPI document. `problem.rs` and `refusal.rs` at the
//! package's root write it, and the API's tests compare the two.

use serde::Serialize;
use utoipa::ToSchema;

/// An error (RFC 9457 problem details). Some codes add members of their own.
#[derive(Debug, Serialize, ToSchema)]
pub struct ProblemBody {
    /// A link to the explanation of the code.
    #[schema(example = "/api/docs/problems#slot_taken")]
    pub r#type: String,
    /// One sentence, the same for every occurrence.
    pub title: String,
    /// The HTTP status.
    #[schema(minimum = 400, maximum = 599)]
    pub status: u16,
    /// An explanation of this occurrence of the problem.
    pub detail: String,
    /// Stable, snake case.
    #[schema(example = "slot_taken")]
    pub code: String,
    /// The id under which the request is in the log.
    pub request_id: String,
    /// Whether the same request may succeed later.
    pub retryable: bool,
    /// `not_applied`: certainly nothing happened. `unknown`: retry with the same `Idempotency-Key`.
    #[schema(example = "not_applied")]
    pub outcome: String,
    /// The errors of individual fields.
    pub errors: Vec<FieldErrorBody>,
    /// `invalid_query`: the name of the parameter.
    #[schema(nullable = false)]
    pub parameter: Option<String>,
    /// `invalid_file`: the sheets of the workbook, if one must be chosen.
    #[schema(nullable = false)]
    pub sheets: Option<Vec<String>>,
    /// `insufficient_scope`: the scope that the call needs.
    #[schema(nullable = false)]
    pub scope: Option<String>,
    /// `too_many_attempts`: `write_budget` or `queue`, if the limit is the account's.
    #[schema(nullable = false)]
    pub account_limit: Option<String>,
    /// From a node that is not ready: the kinds of its problems.
    #[schema(nullable = false)]
    pub problems: Option<Vec<String>>,
    /// `slot_free`: the id of the free desk.
    #[schema(nullable = false)]
    pub desk: Option<String>,
    /// `conflicts`: the refused bookings of a group or a series.
    #[schema(nullable = false)]
    pub conflicts: Option<Vec<ConflictBody>>,
    /// The members that a refusal adds.
    #[serde(flatten)]
    pub refusal: RefusalMembersBody,
}

/// An invalid field.
#[derive(Debug, Serialize, ToSchema)]
pub struct FieldErrorBody {
    /// A JSON pointer into the body.
    #[schema(example = "/starts_at")]
    pub pointer: String,
    /// Stable, snake case.
    #[schema(example = "malformed")]
    pub code: String,
    /// A human-readable message.
    pub detail: String,
}

/// The members that a refusal adds to its problem. Each names the codes that have it.
#[derive(Debug, Serialize, ToSchema)]
pub struct RefusalMembersBody {
    /// `slot_taken`, `buffer_required`: when the desk is taken.
    #[schema(nullable = false)]
    pub taken: Option<RefusedTimeBody>,
    /// `desk_blocked`: when the desk is blocked.
    #[schema(nullable = false)]
    pub blocked: Option<RefusedTimeBody>,
    /// `desk_blocked`: the reason of the block. `invalid_file`: a code for what is wrong.
    pub reason: Option<String>,
    /// `slot_taken`, `buffer_required`, `desk_blocked`, `desk_assigned`: desks to book instead.
    #[schema(nullable = false)]
    pub alternatives: Option<Vec<AlternativeDeskBody>>,
    /// `buffer_required`: the gap that the desk needs.
    #[schema(nullable = false)]
    pub buffer_minutes: Option<u32>,
    /// `user_already_booked`, `slot_taken`: the id of the user's own booking at that time.
    #[schema(nullable = false)]
    pub booking: Option<String>,
    /// `quota_exceeded`: the limit that is used up.
    #[schema(nullable = false)]
    pub quota: Option<ExceededQuotaBody>,
    /// `amount_exceeded`: what the request would add to what is invoiced, net.
    #[schema(nullable = false, example = "50.00")]
    pub amount: Option<String>,
    /// `too_short`: the slots of the shortest booking.
    #[schema(nullable = false)]
    pub min_slots: Option<u16>,
    /// `too_late_to_cancel`: how long before its start a booking can be cancelled.
    #[schema(nullable = false)]
    pub cancel_notice_minutes: Option<u32>,
    /// `over_capacity`: how many people the room holds.
    #[schema(nullable = false)]
    pub capacity: Option<u16>,
    /// `already_in_request`: the number of the other seat or occurrence.
    #[schema(nullable = false)]
    pub other: Option<u16>,
    /// `already_waiting`: the id of the waitlist entry.
    #[schema(nullable = false)]
    pub wait: Option<String>,
    /// `check_in_too_early`: when check-in opens.
    #[schema(nullable = false)]
    pub opens_at: Option<String>,
    /// `check_in_too_late`: when check-in closed.
    #[schema(nullable = false)]
    pub closed_at: Option<String>,
    /// `bookings_in_the_way`, `bookings_ahead`: the first of those bookings.
    #[schema(nullable = false)]
    pub bookings: Option<Vec<BookingInTheWayBody>>,
    /// Whether there are more than `bookings` lists.
    #[schema(nullable = false)]
    pub more: Option<bool>,
    /// `plan_in_use`, `team_in_use`: how many members it has.
    #[schema(nullable = false)]
    pub members: Option<u32>,
    /// `plan_in_use`: whether it is the default plan.
    #[schema(nullable = false)]
    pub is_default: Option<bool>,
    /// `not_in_plan`: set if the membership is paused or has ended on that date.
    #[schema(nullable = false)]
    pub no_membership: Option<bool>,
    /// With `not_in_plan`: the room has only a rent for a month, and no price for its time.
    pub rented_by_month: Option<bool>,
    /// `version_mismatch`: the version that the resource has now.
    #[schema(nullable = false)]
    pub current_version: Option<u32>,
    /// `full`: how many there may be.
    #[schema(nullable = false)]
    pub max: Option<u32>,
    /// `full`: what is counted, such as `series_parts`. It can be `null` during an upgrade.
    pub limit: Option<String>,
}

/// One refused booking of a group or a series.
#[derive(Debug, Serialize, ToSchema)]
pub struct ConflictBody {
    /// In a group: the number of the seat, from 0.
    #[schema(nullable = false)]
    pub seat: Option<u16>,
    /// In a series: the number of the occurrence, from 0.
    #[schema(nullable = false)]
    pub occurrence: Option<u16>,
    /// The desk's id.
    pub desk: String,
    /// From when.
    #[schema(nullable = false)]
    pub starts_at: Option<String>,
    /// Until when.
    #[schema(nullable = false)]
    pub ends_at: Option<String>,
    /// The code of its problem.
    pub code: String,
    /// Why it is refused.
    pub detail: String,
    /// The members that a refusal adds.
    #[serde(flatten)]
    pub refusal: RefusalMembersBody,
}

/// The time for which a desk cannot be booked.
#[derive(Debug, Serialize, ToSchema)]
pub struct RefusedTimeBody {
    /// From when.
    pub starts_at: String,
    /// Until when.
    pub ends_at: String,
}

/// A desk that the same user could book instead.
#[derive(Debug, Serialize, ToSchema)]
pub struct AlternativeDeskBody {
    /// Its id.
    pub desk: String,
    /// Its label.
    pub label: String,
}

/// A booking that prevents a block or a removal.
#[derive(Debug, Serialize, ToSchema)]
pub struct BookingInTheWayBody {
    /// Its id.
    pub booking: String,
    /// Its desk's id.
    pub desk: String,
    /// From when.
    pub starts_at: String,
    /// Until when.
    pub ends_at: String,
}

/// A limit that a booking would exceed.
#[derive(Debug, Serialize, ToSchema)]
pub struct ExceededQuotaBody {
    /// `open_bookings`, `guests`, `hours_per_day`, `room_hours_per_day`, `hours_per_week`, `hours_per_month` or `allowance`.
    pub kind: String,
    /// The limit.
    pub max: u32,
    /// Of an allowance: the unit of `max`.
    #[schema(nullable = false)]
    pub unit: Option<String>,
    /// Of an allowance: the kind of desk.
    #[schema(nullable = false)]
    pub desk_kind: Option<String>,
    /// Of an allowance: the local month.
    #[schema(nullable = false)]
    pub month: Option<String>,
    /// Of an allowance: the days that are left.
    #[schema(nullable = false)]
    pub left_days: Option<u32>,
    /// Of an allowance: the minutes that are left.
    #[schema(nullable = false)]
    pub left_minutes: Option<u32>,
}
