//! The table of error codes.
//!
//! Only this table says which status, title and retry advice belong to a code. The page
//! `/api/docs/problems` and the OpenAPI document are generated from it.

use axum::http::StatusCode;

/// Defines [`Code`] and its methods from rows of the form
/// `Variant = "code", STATUS, retryable, "Title";`.
macro_rules! codes {
    ($(
        $(#[$doc:meta])*
        $name:ident = $code:literal, $status:ident, $retryable:literal, $title:literal;
    )*) => {
        /// The stable code of a problem.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Code { $($(#[$doc])* $name,)* }

        impl Code {
            /// Every code there is, in the order of the table.
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// The code as clients see it.
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$name => $code,)* }
            }

            /// The status that it comes with.
            pub const fn status(self) -> StatusCode {
                match self { $(Self::$name => StatusCode::$status,)* }
            }

            /// Whether the same request may succeed later without being changed.
            pub const fn retryable(self) -> bool {
                match self { $(Self::$name => $retryable,)* }
            }

            /// One sentence for people, the same for every occurrence.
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
    CursorExpired = "cursor_expired", GONE, false, "The cursor is from before a restore";
    /// A request that HTTP does not allow.
    BadRequest = "bad_request", BAD_REQUEST, false, "The request is not valid";
    InvalidFields = "invalid_fields", UNPROCESSABLE_ENTITY, false, "Some fields are not valid";
    InvalidFile = "invalid_file", UNPROCESSABLE_ENTITY, false, "The file cannot be imported";
    Unauthenticated = "unauthenticated", UNAUTHORIZED, false, "A valid access token is needed";
    TokenExpired = "token_expired", UNAUTHORIZED, false, "The access token has expired";
    BadCredentials = "bad_credentials", UNAUTHORIZED, false, "The email or the password is wrong";
    /// The password is right, and there is a second factor.
    SecondFactorRequired = "second_factor_required", UNAUTHORIZED, false,
        "The code of the second factor is needed";
    CodeRejected = "code_rejected", UNAUTHORIZED, false,
        "The code of the second factor is wrong, or was used before";
    SessionUnknown = "session_unknown", UNAUTHORIZED, false,
        "The refresh token is not valid any more";
    RefreshTokenReused = "refresh_token_reused", UNAUTHORIZED, false,
        "The refresh token was used before, so its session is closed";
    FormRefused = "form_refused", FORBIDDEN, false, "The form was not sent from one of these pages";
    Forbidden = "forbidden", FORBIDDEN, false, "This is not allowed";
    InsufficientScope = "insufficient_scope", FORBIDDEN, false,
        "The API token lacks the required scope";
    SignInTooOld = "sign_in_too_old", FORBIDDEN, false, "This needs a recent sign-in";
    /// No such thing, or not one that this user may know of.
    NotFound = "not_found", NOT_FOUND, false, "The resource was not found";
    MethodNotAllowed = "method_not_allowed", METHOD_NOT_ALLOWED, false,
        "This path does not take this method";
    RequestTimeout = "request_timeout", REQUEST_TIMEOUT, true,
        "The request took too long to arrive";
    PayloadTooLarge = "payload_too_large", PAYLOAD_TOO_LARGE, false, "The body is too long";
    UriTooLong = "uri_too_long", URI_TOO_LONG, false, "The address is too long";
    UnsupportedMediaType = "unsupported_media_type", UNSUPPORTED_MEDIA_TYPE, false,
        "The body must be application/json";
    HeaderTooLarge = "header_too_large", REQUEST_HEADER_FIELDS_TOO_LARGE, false,
        "The header is too long";

    // Refusals by the booking rules, in their order of precedence.
    EmailUnverified = "email_unverified", FORBIDDEN, false,
        "The email address must be verified first";
    NotAdmitted = "not_admitted", FORBIDDEN, false, "Staff have not admitted the account";
    GuestsNotAllowed = "guests_not_allowed", FORBIDDEN, false,
        "Only staff can book for guests here";
    SpaceClosed = "space_closed", CONFLICT, false, "The space takes no bookings at present";
    DeskInactive = "desk_inactive", CONFLICT, false, "The desk is out of service";
    /// The schedule kept changing while it was read.
    StaleSchedule = "stale_schedule", CONFLICT, true, "The schedule of the space has just changed";
    OffGrid = "off_grid", UNPROCESSABLE_ENTITY, false, "The times do not lie on the grid of slots";
    OutsideOpeningHours = "outside_opening_hours", UNPROCESSABLE_ENTITY, false,
        "The space is not open at that time";
    Closed = "closed", UNPROCESSABLE_ENTITY, false, "The space is closed on that date";
    InThePast = "in_the_past", UNPROCESSABLE_ENTITY, false, "That time has passed";
    TooShortNotice = "too_short_notice", UNPROCESSABLE_ENTITY, false,
        "The space requires more notice";
    TooFarAhead = "too_far_ahead", UNPROCESSABLE_ENTITY, false,
        "That is further ahead than the space takes bookings";
    TooLong = "too_long", UNPROCESSABLE_ENTITY, false, "A booking may not be that long";
    TooShort = "too_short", UNPROCESSABLE_ENTITY, false, "A booking may not be that short";
    NotInPlan = "not_in_plan", CONFLICT, false, "The membership plan does not include this desk";
    QuotaExceeded = "quota_exceeded", CONFLICT, false, "The limit of bookings is used up";
    DeskBlocked = "desk_blocked", CONFLICT, false, "The desk cannot be booked at that time";
    DeskAssigned = "desk_assigned", CONFLICT, false, "The desk is assigned to somebody else";
    SlotTaken = "slot_taken", CONFLICT, false, "The desk is taken at that time";
    BufferRequired = "buffer_required", CONFLICT, false,
        "The desk needs a gap between two people's bookings";
    UserAlreadyBooked = "user_already_booked", CONFLICT, false,
        "There is another booking at that time";
    Conflicts = "conflicts", CONFLICT, false,
        "Some of these bookings are not possible, so none was made";
    /// Two parts of one request conflict.
    AlreadyInRequest = "already_in_request", CONFLICT, false,
        "The desk or the person is in the same request twice at that time";
    OtherSpace = "other_space", CONFLICT, false, "The desks of a group are all in one space";
    AlreadyStarted = "already_started", CONFLICT, false, "The booking has already started";
    NotRunning = "not_running", CONFLICT, false, "The booking is not running";
    /// Only an administrator can still cancel it.
    TooLateToCancel = "too_late_to_cancel", CONFLICT, false,
        "The booking starts too soon to be cancelled";
    BookingCancelled = "booking_cancelled", CONFLICT, false, "The booking was cancelled";
    CheckInOff = "check_in_off", CONFLICT, false, "There is nothing to check in to";
    CheckInTooEarly = "check_in_too_early", CONFLICT, false, "It is too early to check in";
    CheckInTooLate = "check_in_too_late", CONFLICT, false, "It is too late to check in";
    WrongDeskCode = "wrong_desk_code", UNPROCESSABLE_ENTITY, false,
        "This is not the code of this desk";
    NoBookingHere = "no_booking_here", CONFLICT, false, "You have no booking of this desk today";
    SlotFree = "slot_free", CONFLICT, false, "A desk is free, so there is nothing to wait for";
    WebhookOff = "webhook_off", CONFLICT, false, "The webhook is switched off";
    AlreadyWaiting = "already_waiting", CONFLICT, false,
        "There is already a waitlist entry for that time";
    NothingHeld = "nothing_held", CONFLICT, false, "There is no hold to confirm";
    VersionMismatch = "version_mismatch", PRECONDITION_FAILED, false,
        "The resource has changed since it was read";

    // Refusals about accounts and the layout of spaces.
    InvitationNeeded = "invitation_needed", FORBIDDEN, false, "Registration requires an invitation";
    EmailDomainRefused = "email_domain_refused", FORBIDDEN, false,
        "Addresses of this domain may not register";
    InviteInvalid = "invite_invalid", FORBIDDEN, false,
        "The invitation is invalid or no longer valid";
    SecondFactorOn = "second_factor_on", CONFLICT, false, "There is a second factor already";
    TokenInvalid = "token_invalid", UNPROCESSABLE_ENTITY, false,
        "The token is invalid or no longer valid";
    EmailAlreadyVerified = "email_already_verified", CONFLICT, false,
        "The email address is already verified";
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
    AmountExceeded = "amount_exceeded", CONFLICT, false, "It costs more than was agreed";
    CostsAnotherMember = "costs_another_member", CONFLICT, false, "Another member would have to pay";
    HasAgreedAmount = "has_agreed_amount", CONFLICT, false, "An amount was agreed for this time and place";
    NothingToInvoice = "nothing_to_invoice", CONFLICT, false, "There is nothing to invoice";
    AlreadyInvoiced = "already_invoiced", CONFLICT, false, "An invoice has been issued for this month";
    NoticeTooEarly = "notice_too_early", CONFLICT, false, "The membership cannot end so early";
    AlreadyLeaving = "already_leaving", CONFLICT, false, "The membership has a last day already";
    FixedTerm = "fixed_term", CONFLICT, false, "The plan has a fixed term";
    MonthClosed = "month_closed", CONFLICT, false, "The month is closed";
    MonthNotEnded = "month_not_ended", CONFLICT, false, "The month has not ended in every space";
    TooLateToUndo = "too_late_to_undo", CONFLICT, false, "This can no longer be undone";
    TeamNameTaken = "team_name_taken", CONFLICT, false, "Another team has this name";
    TeamInUse = "team_in_use", CONFLICT, false, "The team still has members";
    AlreadyInTeam = "already_in_team", CONFLICT, false, "The user is in a team already";
    PasswordsOff = "passwords_off", FORBIDDEN, false, "Passwords are turned off";
    MailOff = "mail_off", CONFLICT, false, "The cluster sends no email";
    ProviderNeeded = "provider_needed", CONFLICT, false,
        "Passwords can be off only while there is an identity provider";
    DeskNotAssigned = "desk_not_assigned", CONFLICT, false, "The desk is assigned to nobody";
    BookingsInTheWay = "bookings_in_the_way", CONFLICT, false,
        "Existing bookings overlap the block";
    BookingsAhead = "bookings_ahead", CONFLICT, false, "It has bookings that have not ended";
    Archived = "archived", CONFLICT, false, "The space, hall or desk is archived";
    Full = "full", CONFLICT, false, "The limit for this kind of resource is reached";
    IdempotencyKeyReused = "idempotency_key_reused", UNPROCESSABLE_ENTITY, false,
        "This Idempotency-Key was used for another request";
    BadCommand = "bad_command", UNPROCESSABLE_ENTITY, false, "The request contradicts itself";

    // The cluster, for operators.
    AlreadyInitialized = "already_initialized", CONFLICT, false,
        "The cluster is already initialized";
    NotInitialized = "not_initialized", SERVICE_UNAVAILABLE, true,
        "The cluster is not initialized yet";
    ClusterRefused = "cluster_refused", CONFLICT, false, "The cluster refused the operation";
    UpgradePending = "upgrade_pending", CONFLICT, false,
        "This needs an upgrade that is not finished yet";

    // Overload and server errors.
    /// Too many failed attempts or emails.
    TooManyAttempts = "too_many_attempts", TOO_MANY_REQUESTS, true, "Too many attempts";
    Overloaded = "overloaded", SERVICE_UNAVAILABLE, true, "The node is overloaded";
    /// There is no leader, or the leader lost its quorum or failed before it could respond.
    NoLeader = "no_leader", SERVICE_UNAVAILABLE, true, "No leader of the cluster answered in time";
    /// More is due by the clock than could be done while the client waited.
    CatchingUp = "catching_up", SERVICE_UNAVAILABLE, true,
        "The cluster is catching up on overdue timers";
    /// It could not be finished or shown, or an operator's request was lost.
    OutcomeUnknown = "outcome_unknown", SERVICE_UNAVAILABLE, true,
        "It is not known whether the request took effect";
    TooStale = "too_stale", SERVICE_UNAVAILABLE, true, "This node cannot guarantee data that fresh";
    IndexNotReached = "index_not_reached", SERVICE_UNAVAILABLE, true,
        "This node has not reached the requested index";
    /// The node cannot read its state.
    Unavailable = "unavailable", SERVICE_UNAVAILABLE, true, "The node cannot serve";
    Held = "held", SERVICE_UNAVAILABLE, false, "The cluster takes no changes for now";
    TimedOut = "timed_out", GATEWAY_TIMEOUT, true, "The request took too long";
    Internal = "internal", INTERNAL_SERVER_ERROR, true, "Something went wrong on our side";
}
