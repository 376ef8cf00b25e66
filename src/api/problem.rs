//! Error responses (RFC 9457 problem details): the table of codes, and the mapping of failures to them.
//!
//! Only the table below says which status, title and retry advice belong to a code; the page `/api/docs/problems` and the
//! OpenAPI document are generated from it. Handlers return a [`Problem`]. The middleware adds the request id and writes the
//! body, so that the framework's own failures have the same shape.
//!
//! `outcome` describes the request as a whole: `not_applied` promises that nothing happened, and `unknown` promises nothing;
//! the client finds out by retrying with the same idempotency key. Some codes always have `unknown`. Any other code has it if
//! the failure came after a part of the request took effect. A read always has `not_applied`.

use axum::{
    body::Body,
    http::{HeaderValue, Response, StatusCode, header},
    response::IntoResponse,
};
use mesto_booking::gate;
use mesto_service::{
    AccountLimit, Failure, FieldError,
    replica::{ControlError, ProposeError, ReadError},
};
use serde::Serialize;
use serde_json::{Map, Value};

use crate::middleware::ResponseIndex;

/// The path of the page that explains the codes. A problem's `type` is this path followed by `#code`.
pub const PROBLEMS_PATH: &str = "/api/docs/problems";

macro_rules! codes {
    ($($(#[$doc:meta])* $name:ident = $code:literal, $status:ident, $retryable:literal, $title:literal;)*) => {
        /// The stable code of a problem.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Code { $($(#[$doc])* $name,)* }

        impl Code {
            /// Every code there is, in the order of the table.
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// The code as clients see it.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$name => $code,)* }
            }

            /// The status that it comes with.
            #[must_use]
            pub const fn status(self) -> StatusCode {
                match self { $(Self::$name => StatusCode::$status,)* }
            }

            /// Whether the same request may succeed later without being changed.
            #[must_use]
            pub const fn retryable(self) -> bool {
                match self { $(Self::$name => $retryable,)* }
            }

            /// One sentence for people, the same for every occurrence.
            #[must_use]
            pub const fn title(self) -> &'static str {
                match self { $(Self::$name => $title,)* }
            }
        }
    };
}

codes! {
    // Malformed and unauthorized requests.
    MalformedJson = "malformed_json", BAD_REQUEST, false, "The body is not valid JSON";
    MalformedToml = "malformed_toml", BAD_REQUEST, false, "The body is not valid TOML";
    InvalidQuery = "invalid_query", BAD_REQUEST, false, "The query string is not valid";
    InvalidHeader = "invalid_header", BAD_REQUEST, false, "A header is not valid";
    InvalidCursor = "invalid_cursor", BAD_REQUEST, false, "The cursor is not valid";
    /// A request that HTTP does not allow.
    BadRequest = "bad_request", BAD_REQUEST, false, "The request is not valid";
    InvalidFields = "invalid_fields", UNPROCESSABLE_ENTITY, false, "Some fields are not valid";
    InvalidFile = "invalid_file", UNPROCESSABLE_ENTITY, false, "The file cannot be imported";
    Unauthenticated = "unauthenticated", UNAUTHORIZED, false, "A valid access token is needed";
    TokenExpired = "token_expired", UNAUTHORIZED, false, "The access token has expired";
    BadCredentials = "bad_credentials", UNAUTHORIZED, false, "The email or the password is wrong";
    /// The password is right, and there is a second factor.
    SecondFactorRequired = "second_factor_required", UNAUTHORIZED, false, "The code of the second factor is needed";
    CodeRejected = "code_rejected", UNAUTHORIZED, false, "The code of the second factor is wrong, or was used before";
    SessionUnknown = "session_unknown", UNAUTHORIZED, false, "The refresh token is not valid any more";
    RefreshTokenReused = "refresh_token_reused", UNAUTHORIZED, false, "The refresh token was used before, so its session is closed";
    FormRefused = "form_refused", FORBIDDEN, false, "The form was not sent from one of these pages";
    Forbidden = "forbidden", FORBIDDEN, false, "This is not allowed";
    InsufficientScope = "insufficient_scope", FORBIDDEN, false, "The API token lacks the required scope";
    SignInTooOld = "sign_in_too_old", FORBIDDEN, false, "This needs a recent sign-in";
    /// No such thing, or not one that this user may know of.
    NotFound = "not_found", NOT_FOUND, false, "The resource was not found";
    MethodNotAllowed = "method_not_allowed", METHOD_NOT_ALLOWED, false, "This path does not take this method";
    RequestTimeout = "request_timeout", REQUEST_TIMEOUT, true, "The request took too long to arrive";
    PayloadTooLarge = "payload_too_large", PAYLOAD_TOO_LARGE, false, "The body is too long";
    UriTooLong = "uri_too_long", URI_TOO_LONG, false, "The address is too long";
    UnsupportedMediaType = "unsupported_media_type", UNSUPPORTED_MEDIA_TYPE, false, "The body must be application/json";
    HeaderTooLarge = "header_too_large", REQUEST_HEADER_FIELDS_TOO_LARGE, false, "The header is too long";

    // Refusals by the booking rules, in their order of precedence.
    EmailUnverified = "email_unverified", FORBIDDEN, false, "The email address must be verified first";
    GuestsNotAllowed = "guests_not_allowed", FORBIDDEN, false, "Only staff can book for guests here";
    SpaceClosed = "space_closed", CONFLICT, false, "The space takes no bookings at present";
    DeskInactive = "desk_inactive", CONFLICT, false, "The desk is out of service";
    /// The schedule kept changing while it was read.
    StaleSchedule = "stale_schedule", CONFLICT, true, "The schedule of the space has just changed";
    OffGrid = "off_grid", UNPROCESSABLE_ENTITY, false, "The times do not lie on the grid of slots";
    OutsideOpeningHours = "outside_opening_hours", UNPROCESSABLE_ENTITY, false, "The space is not open at that time";
    Closed = "closed", UNPROCESSABLE_ENTITY, false, "The space is closed on that date";
    InThePast = "in_the_past", UNPROCESSABLE_ENTITY, false, "That time has passed";
    TooShortNotice = "too_short_notice", UNPROCESSABLE_ENTITY, false, "The space requires more notice";
    TooFarAhead = "too_far_ahead", UNPROCESSABLE_ENTITY, false, "That is further ahead than the space takes bookings";
    TooLong = "too_long", UNPROCESSABLE_ENTITY, false, "A booking may not be that long";
    TooShort = "too_short", UNPROCESSABLE_ENTITY, false, "A booking may not be that short";
    NotInPlan = "not_in_plan", CONFLICT, false, "The membership plan does not include this desk";
    QuotaExceeded = "quota_exceeded", CONFLICT, false, "The limit of bookings is used up";
    DeskBlocked = "desk_blocked", CONFLICT, false, "The desk cannot be booked at that time";
    DeskAssigned = "desk_assigned", CONFLICT, false, "The desk is assigned to somebody else";
    SlotTaken = "slot_taken", CONFLICT, false, "The desk is taken at that time";
    BufferRequired = "buffer_required", CONFLICT, false, "The desk needs a gap between two people's bookings";
    UserAlreadyBooked = "user_already_booked", CONFLICT, false, "There is another booking at that time";
    Conflicts = "conflicts", CONFLICT, false, "Some of these bookings are not possible, so none was made";
    /// Two parts of one request conflict.
    AlreadyInRequest = "already_in_request", CONFLICT, false, "The desk or the person is in the same request twice at that time";
    OtherSpace = "other_space", CONFLICT, false, "The desks of a group are all in one space";
    AlreadyStarted = "already_started", CONFLICT, false, "The booking has already started";
    NotRunning = "not_running", CONFLICT, false, "The booking is not running";
    /// Only an administrator can still cancel it.
    TooLateToCancel = "too_late_to_cancel", CONFLICT, false, "The booking starts too soon to be cancelled";
    BookingCancelled = "booking_cancelled", CONFLICT, false, "The booking was cancelled";
    CheckInOff = "check_in_off", CONFLICT, false, "There is nothing to check in to";
    CheckInTooEarly = "check_in_too_early", CONFLICT, false, "It is too early to check in";
    CheckInTooLate = "check_in_too_late", CONFLICT, false, "It is too late to check in";
    WrongDeskCode = "wrong_desk_code", UNPROCESSABLE_ENTITY, false, "This is not the code of this desk";
    NoBookingHere = "no_booking_here", CONFLICT, false, "You have no booking of this desk today";
    SlotFree = "slot_free", CONFLICT, false, "A desk is free, so there is nothing to wait for";
    WebhookOff = "webhook_off", CONFLICT, false, "The webhook is switched off";
    AlreadyWaiting = "already_waiting", CONFLICT, false, "There is already a waitlist entry for that time";
    NothingHeld = "nothing_held", CONFLICT, false, "There is no hold to confirm";
    VersionMismatch = "version_mismatch", PRECONDITION_FAILED, false, "The resource has changed since it was read";

    // Refusals about accounts and the layout of spaces.
    InvitationNeeded = "invitation_needed", FORBIDDEN, false, "Registration requires an invitation";
    EmailDomainRefused = "email_domain_refused", FORBIDDEN, false, "Addresses of this domain may not register";
    InviteInvalid = "invite_invalid", FORBIDDEN, false, "The invitation is invalid or no longer valid";
    SecondFactorOn = "second_factor_on", CONFLICT, false, "There is a second factor already";
    TokenInvalid = "token_invalid", UNPROCESSABLE_ENTITY, false, "The token is invalid or no longer valid";
    EmailAlreadyVerified = "email_already_verified", CONFLICT, false, "The email address is already verified";
    EmailTaken = "email_taken", CONFLICT, false, "There is an account with this email";
    SlugTaken = "slug_taken", CONFLICT, false, "There is a space with this slug";
    NameTaken = "name_taken", CONFLICT, false, "Another hall of the space has this name";
    LabelTaken = "label_taken", CONFLICT, false, "Another desk of the hall has this label";
    ZoneInUse = "zone_in_use", CONFLICT, false, "The zone still has desks";
    PlanNameTaken = "plan_name_taken", CONFLICT, false, "Another membership plan has this name";
    PlanInUse = "plan_in_use", CONFLICT, false, "The membership plan still has members";
    TeamsOnly = "teams_only", CONFLICT, false, "This zone is kept for other teams";
    ApprovalRequired = "approval_required", CONFLICT, false, "Staff must approve this in advance";
    ApprovalPending = "approval_pending", CONFLICT, false, "The booking is not approved yet";
    NotPending = "not_pending", CONFLICT, false, "The booking does not await a decision";
    OverCapacity = "over_capacity", CONFLICT, false, "The room is too small";
    MonthNotEnded = "month_not_ended", CONFLICT, false, "The month has not ended in every space";
    TeamNameTaken = "team_name_taken", CONFLICT, false, "Another team has this name";
    TeamInUse = "team_in_use", CONFLICT, false, "The team still has members";
    AlreadyInTeam = "already_in_team", CONFLICT, false, "The user is in a team already";
    PasswordsOff = "passwords_off", FORBIDDEN, false, "Passwords are turned off";
    MailOff = "mail_off", CONFLICT, false, "The cluster sends no email";
    ProviderNeeded = "provider_needed", CONFLICT, false, "Passwords can be off only while there is an identity provider";
    DeskNotAssigned = "desk_not_assigned", CONFLICT, false, "The desk is assigned to nobody";
    BookingsInTheWay = "bookings_in_the_way", CONFLICT, false, "Existing bookings overlap the block";
    BookingsAhead = "bookings_ahead", CONFLICT, false, "It has bookings that have not ended";
    Archived = "archived", CONFLICT, false, "The space, hall or desk is archived";
    Full = "full", CONFLICT, false, "The limit for this kind of resource is reached";
    IdempotencyKeyReused = "idempotency_key_reused", UNPROCESSABLE_ENTITY, false, "This Idempotency-Key was used for another request";
    BadCommand = "bad_command", UNPROCESSABLE_ENTITY, false, "The request contradicts itself";

    // The cluster, for operators.
    AlreadyInitialized = "already_initialized", CONFLICT, false, "The cluster is already initialized";
    NotInitialized = "not_initialized", SERVICE_UNAVAILABLE, true, "The cluster is not initialized yet";
    ClusterRefused = "cluster_refused", CONFLICT, false, "The cluster refused the operation";
    UpgradePending = "upgrade_pending", CONFLICT, false, "This needs an upgrade that is not finished yet";

    // Overload and server errors.
    /// Too many failed attempts or emails.
    TooManyAttempts = "too_many_attempts", TOO_MANY_REQUESTS, true, "Too many attempts";
    Overloaded = "overloaded", SERVICE_UNAVAILABLE, true, "The node is overloaded";
    /// There is no leader, or the leader lost its quorum or failed before it could respond.
    NoLeader = "no_leader", SERVICE_UNAVAILABLE, true, "No leader of the cluster answered in time";
    /// More is due by the clock than could be done while the client waited.
    CatchingUp = "catching_up", SERVICE_UNAVAILABLE, true, "The cluster is catching up on overdue timers";
    /// It could not be finished or shown, or an operator's request was lost.
    OutcomeUnknown = "outcome_unknown", SERVICE_UNAVAILABLE, true, "It is not known whether the request took effect";
    TooStale = "too_stale", SERVICE_UNAVAILABLE, true, "This node cannot guarantee data that fresh";
    IndexNotReached = "index_not_reached", SERVICE_UNAVAILABLE, true, "This node has not reached the requested index";
    /// The node cannot read its state.
    Unavailable = "unavailable", SERVICE_UNAVAILABLE, true, "The node cannot serve";
    TimedOut = "timed_out", GATEWAY_TIMEOUT, true, "The request took too long";
    Internal = "internal", INTERNAL_SERVER_ERROR, true, "Something went wrong on our side";
}

/// Whether a failed request may have changed anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// Certainly nothing happened.
    NotApplied,
    /// The outcome is unknown.
    Unknown,
}

/// A failure on its way to the client.
#[derive(Debug, Clone)]
pub struct Problem {
    code: Code,
    detail: String,
    outcome: Outcome,
    retry_after_s: Option<u64>,
    errors: Vec<FieldError>,
    members: Map<String, Value>,
    index: Option<u64>,
    is_anothers: bool,
}

impl Problem {
    /// A problem of this kind, with a sentence about this occurrence.
    pub fn new(code: Code, detail: impl Into<String>) -> Self {
        let retry_after_s = match code {
            Code::Overloaded
            | Code::NoLeader
            | Code::CatchingUp
            | Code::Unavailable
            | Code::TooStale => Some(1),
            Code::IndexNotReached | Code::OutcomeUnknown | Code::NotInitialized => Some(1),
            _ => None,
        };
        Self {
            code,
            detail: detail.into(),
            outcome: match code {
                Code::OutcomeUnknown | Code::TimedOut | Code::Internal => Outcome::Unknown,
                _ => Outcome::NotApplied,
            },
            retry_after_s,
            errors: Vec::new(),
            members: Map::new(),
            index: None,
            is_anothers: false,
        }
    }

    pub fn fields(errors: Vec<FieldError>) -> Self {
        let detail = errors.first().map_or_else(
            || "some fields are not valid".to_owned(),
            |first| {
                format!(
                    "{}: {}",
                    if first.pointer.is_empty() { "the body" } else { &first.pointer },
                    first.detail
                )
            },
        );
        Self { errors, ..Self::new(Code::InvalidFields, detail) }
    }

    /// One invalid field; `pointer` is a JSON pointer into the body.
    pub fn field(pointer: &str, code: &'static str, detail: impl Into<String>) -> Self {
        Self::fields(vec![FieldError::new(pointer, code, detail)])
    }

    /// Replaces the detail.
    #[must_use]
    pub fn with_detail(mut self, detail: &str) -> Self {
        detail.clone_into(&mut self.detail);
        self
    }

    /// Marks the refused request as made for another user.
    #[must_use]
    pub fn for_another_user(mut self) -> Self {
        self.is_anothers = true;
        self
    }

    /// Whether the refused request was made for another user.
    #[must_use]
    pub fn is_anothers(&self) -> bool {
        self.is_anothers
    }

    /// Adds an extension member.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.members.insert(name.to_owned(), value.into());
        self
    }

    /// Sets the log index at which the state machine refused.
    #[must_use]
    pub fn at_index(mut self, index: u64) -> Self {
        self.index = (index > 0).then_some(index);
        self
    }

    #[must_use]
    pub fn retry_after_s(mut self, seconds: u64) -> Self {
        self.retry_after_s = Some(seconds);
        self
    }

    /// Says that the request may have taken effect.
    #[must_use]
    pub fn outcome_unknown(mut self) -> Self {
        self.outcome = Outcome::Unknown;
        self
    }

    /// Says that nothing happened, because the request was one that changes nothing.
    #[must_use]
    pub fn outcome_not_applied(mut self) -> Self {
        self.outcome = Outcome::NotApplied;
        self
    }

    #[must_use]
    pub fn code(&self) -> Code {
        self.code
    }

    #[must_use]
    pub fn outcome(&self) -> Outcome {
        self.outcome
    }

    /// After how many seconds to ask again.
    #[must_use]
    pub fn retry_after(&self) -> Option<u64> {
        self.retry_after_s
    }

    #[must_use]
    pub fn errors(&self) -> &[FieldError] {
        &self.errors
    }

    #[must_use]
    pub fn member(&self, name: &str) -> Option<&Value> {
        self.members.get(name)
    }

    /// Returns the problem for a status that the framework generated.
    #[must_use]
    pub fn of_status(status: StatusCode) -> Self {
        match status {
            StatusCode::NOT_FOUND => Self::new(Code::NotFound, "there is nothing at this path"),
            StatusCode::METHOD_NOT_ALLOWED => Self::new(
                Code::MethodNotAllowed,
                "the Allow header names the methods that this path takes",
            ),
            StatusCode::PAYLOAD_TOO_LARGE => {
                Self::new(Code::PayloadTooLarge, "the body is longer than this call takes")
            }
            StatusCode::UNSUPPORTED_MEDIA_TYPE => {
                Self::new(Code::UnsupportedMediaType, "send the body as application/json")
            }
            StatusCode::URI_TOO_LONG => {
                Self::new(Code::UriTooLong, "the address is longer than this API takes")
            }
            StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE => {
                Self::new(Code::HeaderTooLarge, "the header is longer than this API takes")
            }
            StatusCode::REQUEST_TIMEOUT => {
                Self::new(Code::RequestTimeout, "the request took too long to arrive")
            }
            status if status.is_client_error() => {
                Self::new(Code::BadRequest, "the request is not valid")
            }
            _ => Self::new(Code::Internal, "the request could not be processed"),
        }
    }

    /// Renders the JSON response. The middleware calls this, because only it knows the request id.
    pub(super) fn render(&self, request_id: &str) -> Response<Body> {
        let mut body = self.members.clone();
        let mut put = |name: &str, value: Value| body.insert(name.to_owned(), value);
        put("type", format!("{PROBLEMS_PATH}#{}", self.code.as_str()).into());
        put("title", self.code.title().into());
        put("status", self.code.status().as_u16().into());
        put("detail", self.detail.clone().into());
        put("code", self.code.as_str().into());
        put("request_id", request_id.into());
        put("retryable", self.code.retryable().into());
        put(
            "outcome",
            if self.outcome == Outcome::Unknown { "unknown" } else { "not_applied" }.into(),
        );
        put("errors", self.errors.iter().map(FieldError::to_json).collect::<Vec<_>>().into());
        let body = serde_json::to_vec(&body).expect("values of JSON can be written as JSON");
        let mut response = Response::new(Body::from(body));
        *response.status_mut() = self.code.status();
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        if let Some(seconds) = self.retry_after_s {
            headers.insert(header::RETRY_AFTER, HeaderValue::from(seconds));
        }
        if self.code.status() == StatusCode::UNAUTHORIZED {
            let challenge = match self.code {
                Code::TokenExpired => {
                    "Bearer realm=\"mesto\", error=\"invalid_token\", error_description=\"expired\""
                }
                _ => "Bearer realm=\"mesto\"",
            };
            headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static(challenge));
        }
        response
    }
}

/// The middleware writes the body, from the problem that travels with the response.
impl IntoResponse for Problem {
    fn into_response(self) -> Response<Body> {
        let mut response = Response::new(Body::empty());
        *response.status_mut() = self.code.status();
        if let Some(index) = self.index {
            response.extensions_mut().insert(ResponseIndex(index));
        }
        response.extensions_mut().insert(self);
        response
    }
}

impl From<Failure> for Problem {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Refused(refused) => crate::refusal::problem(&refused),
            Failure::Propose(error) => error.into(),
            Failure::Read(error) => error.into(),
            Failure::Control(error) => error.into(),
            Failure::Fields(errors) => Self::fields(errors),
            Failure::Questions(open) => Self::fields(open.errors),
            Failure::Overage(_) | Failure::Affects(_) | Failure::NewTerms(_) => Failure::Internal("a page has not shown its warning").into(),
            Failure::Unauthenticated => {
                Self::new(Code::Unauthenticated, "sign in and send the access token")
            }
            Failure::TokenExpired => {
                Self::new(Code::TokenExpired, "refresh the session or sign in again")
            }
            Failure::BadCredentials => Self::new(
                Code::BadCredentials,
                "no account has this email and this password",
            ),
            Failure::BadCode => Self::new(
                Code::CodeRejected,
                "the code is wrong, or was used before; each is good once",
            ),
            Failure::Forbidden => Self::new(Code::Forbidden, "your role does not allow this"),
            Failure::Unverified => {
                Self::new(Code::EmailUnverified, "verify your email address first")
            }
            Failure::AddressUnproven => Self::new(
                Code::EmailUnverified,
                "somebody has registered this address and not verified it; if you know whose the account is, name it by its id",
            )
            .for_another_user(),
            Failure::MailOff => Self::new(
                Code::MailOff,
                "the cluster sends no email, because mail.transport is \"off\"; an operator can turn it on, or set a password with \
                 `mesto admin reset-password`",
            ),
            Failure::NotFound(what) => {
                Self::new(Code::NotFound, format!("there is no such {what}"))
            }
            Failure::TooManyAttempts { retry_after_s } => Self::new(
                Code::TooManyAttempts,
                "too many attempts have failed; wait before trying again",
            )
            .retry_after_s(retry_after_s),
            Failure::AccountLimited { limit, retry_after_s } => account_limited(limit).retry_after_s(retry_after_s),
            Failure::UpgradePending(format) => Self::new(
                Code::UpgradePending,
                format!(
                    "this needs format {format}; an operator finishes the upgrade with `mesto cluster upgrade`{}",
                    if format == gate::HAS_WIDE_TEXT.format() { LONG_TEXT_ADVICE } else { "" }
                ),
            ),
            Failure::DataKeyMissing(key) => Self::new(
                Code::Unavailable,
                format!("this node lacks data key {key}; an operator must put back its key file"),
            ),
            Failure::Busy => {
                Self::new(Code::Overloaded, "the node is at its limit; try again soon")
            }
            Failure::After(cause) => after(*cause),
            Failure::Internal(what) => {
                tracing::error!(what, "a request failed for a reason that is a defect");
                Self::new(
                    Code::Internal,
                    "the failure has been logged under this request id",
                )
            }
        }
    }
}

fn account_limited(limit: AccountLimit) -> Problem {
    let (name, detail) = match limit {
        AccountLimit::Budget => (
            "write_budget",
            "this account has used up its write budget (http.writes_per_account); wait before trying again. Plain bookings, \
             cancellations and check-ins still work",
        ),
        AccountLimit::Queue => (
            "queue",
            "too many requests of this account are waiting for their turn; send fewer at once",
        ),
    };

    Problem::new(Code::TooManyAttempts, detail).with("account_limit", name)
}

/// Returns the problem for a failure that followed a partial effect. The codes for cluster and node failures promise that
/// nothing was changed, so they are not used. A refusal by the state machine or a check is reported, but without that promise.
fn after(cause: Failure) -> Problem {
    match cause {
        Failure::Propose(_) | Failure::Read(_) | Failure::Control(_) | Failure::Busy => {
            Problem::new(
                Code::OutcomeUnknown,
                "it took effect, at least in part, but could not be finished or shown; look, or ask again with the \
                 same Idempotency-Key",
            )
        }
        other => Problem::from(other).outcome_unknown(),
    }
}

/// Format 6 limits texts in bytes.
const LONG_TEXT_ADVICE: &str =
    ". If the request has a long text in Chinese, Japanese or emoji, a shorter one works now";

const NOT_INITIALIZED: &str = "this node belongs to no cluster yet. With auto_join, its log says what it waits for; if most nodes have lost their data, run mesto recover or mesto restore. Without auto_join: if the cluster runs elsewhere, run mesto rejoin on this machine, or add the node; if it was the only node, mount its volume or run mesto restore; only a new cluster needs mesto cluster init";

impl From<ProposeError> for Problem {
    fn from(error: ProposeError) -> Self {
        match error {
            ProposeError::NoLeader => Self::new(
                Code::NoLeader,
                "no leader was found in time; nothing was changed, ask again",
            ),
            ProposeError::NotInitialized => Self::new(Code::NotInitialized, NOT_INITIALIZED),
            ProposeError::Overloaded => Self::new(
                Code::Overloaded,
                "too many writes wait; nothing was changed, ask again",
            ),
            ProposeError::DirectoryLost => Self::new(
                Code::Unavailable,
                "this node has lost its data directory, so nothing was changed; an operator must run `mesto doctor`",
            ),
            ProposeError::TooLarge => Self::new(
                Code::PayloadTooLarge,
                format!("one change takes at most {} KiB, such as a hall with its desks and its zones' closures", mesto_booking::command::MAX_COMMAND_BYTES >> 10),
            ),
            // A leader that has lost its quorum takes writes for a moment, and one that dies has taken some.
            ProposeError::Unknown => Self::new(
                Code::NoLeader,
                "the leader that had it did not answer in time, so it may have taken effect, or may yet; ask again with \
                 the same Idempotency-Key",
            )
            .outcome_unknown(),
        }
    }
}

impl From<ReadError> for Problem {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::NoLeader => Self::new(
                Code::NoLeader,
                "no leader confirmed the read in time; consistency=local reads what this node has",
            ),
            ReadError::NotInitialized => Self::new(Code::NotInitialized, NOT_INITIALIZED),
            ReadError::Timeout => {
                Self::new(Code::IndexNotReached, "this node did not reach the wanted index in time")
            }
            ReadError::TooStale => Self::new(
                Code::TooStale,
                "the state of this node may be older than max_staleness_ms",
            ),
            ReadError::Removed => Self::new(
                Code::Unavailable,
                "this node was removed from its cluster, which does not take it back: stop it",
            ),
            ReadError::Unavailable => {
                Self::new(Code::Unavailable, "this node is stopping or its store has failed")
            }
        }
    }
}

impl From<ControlError> for Problem {
    fn from(error: ControlError) -> Self {
        match error {
            ControlError::AlreadyInitialized => {
                Self::new(Code::AlreadyInitialized, "a cluster is initialized only once")
            }
            ControlError::NotInitialized => Self::new(Code::NotInitialized, NOT_INITIALIZED),
            ControlError::NoLeader => ProposeError::NoLeader.into(),
            ControlError::Refused(why) => Self::new(Code::ClusterRefused, why),
            ControlError::Unknown => {
                Self::new(Code::OutcomeUnknown, "look at the cluster's status before asking again")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::Refusal;

    #[test]
    fn failure_after_an_effect_does_not_promise_no_change() {
        let internal = || Failure::Internal("a defect");
        for (failure, code, outcome) in [
            (ProposeError::NoLeader.into(), Code::NoLeader, Outcome::NotApplied),
            (ReadError::Timeout.into(), Code::IndexNotReached, Outcome::NotApplied),
            (ProposeError::Unknown.into(), Code::NoLeader, Outcome::Unknown),
            (internal(), Code::Internal, Outcome::Unknown),
            (internal().after(), Code::Internal, Outcome::Unknown),
            (Failure::from(ProposeError::NoLeader).after(), Code::OutcomeUnknown, Outcome::Unknown),
            (
                Failure::from(ReadError::Timeout).after().after(),
                Code::OutcomeUnknown,
                Outcome::Unknown,
            ),
            (Failure::refused(Refusal::LabelTaken, 7).after(), Code::LabelTaken, Outcome::Unknown),
        ] {
            let problem = Problem::from(failure);
            assert_eq!((problem.code, problem.outcome), (code, outcome), "{problem:?}");
        }
        let read = Problem::from(internal()).outcome_not_applied();
        assert_eq!(read.outcome, Outcome::NotApplied, "a read changes nothing");
    }
}
