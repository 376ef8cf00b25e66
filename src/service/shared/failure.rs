//! The error type of use cases.

use mesto_booking::model::DataKeyId;
use mesto_booking::model::Invalid;
use mesto_booking::values::{BookingId, DeskId, TimeZoneName};
use mesto_booking::{Interval, Refusal};
use serde_json::{Value, json};

use crate::shared::{
    AffectedBookings, ControlError, Costs, Expected, OpenQuestions, ProposeError, ReadError,
};

/// The reason why a use case failed. The meaning of each variant for a client is defined in one
/// place, beside its HTTP code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Failure {
    /// The state machine refused the command.
    Refused(Box<Refused>),
    /// The command has no reply.
    Propose(ProposeError),
    /// The state could not be read as asked.
    Read(ReadError),
    /// An operator's request was not carried out.
    Control(ControlError),
    /// Some fields are invalid.
    Fields(Vec<FieldError>),
    /// A form's answers are missing or invalid.
    Questions(Box<OpenQuestions>),
    /// A form would cost more than it has shown, or go beyond an allowance without having said so.
    Costs(Box<Costs>),
    /// A form's edit would affect bookings, and its user has not seen them.
    Affects(Box<AffectedBookings>),
    /// No valid access token.
    Unauthenticated,
    /// An access token whose time is over.
    TokenExpired,
    /// Wrong email or password.
    BadCredentials,
    /// A wrong code of the second factor, or one that was used.
    BadCode,
    /// The caller's role does not allow it.
    Forbidden,
    /// The caller must verify their address first.
    Unverified,
    /// The request names an account by an address that must be verified first.
    AddressUnproven,
    /// The request needs an email, and the cluster sends none.
    MailOff,
    /// The named kind of record does not exist, or the caller may not know of it.
    NotFound(&'static str),
    /// Too many failed attempts or emails.
    TooManyAttempts {
        /// When the next may be made.
        retry_after_s: u64,
    },
    /// The caller's account has asked for too much costly work.
    AccountLimited { limit: AccountLimit, retry_after_s: u64 },
    /// The command needs this format, which is not active yet.
    UpgradePending(u32),
    /// This node lacks the data key that wraps a key in the state.
    DataKeyMissing(DataKeyId),
    /// A queue is full.
    Busy,
    /// The request took effect, wholly or in part, before this failure.
    After(Box<Failure>),
    /// A defect; the text is for the log.
    Internal(&'static str),
}

/// A refusal, with details that may help the caller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refused {
    pub refusal: Refusal,
    /// The log index at which the command was refused.
    pub index: u64,
    /// Whether the booking would belong to another user than the caller.
    pub is_anothers: bool,
    /// For a taken desk: the user's own booking, if that is what occupies it.
    pub own: Option<BookingId>,
    /// For a taken desk: others of the same hall that could be booked at that time, by id and
    /// label.
    pub alternatives: Vec<(String, String)>,
    /// For a group or series: each booking that is refused.
    pub parts: Vec<RefusedPart>,
}

/// One refused booking of a group or series.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RefusedPart {
    /// The clients' name for the part: a seat or an occurrence.
    pub name: &'static str,
    /// The zero-based number of the part.
    pub number: u16,
    pub refusal: Refusal,
    pub desk: DeskId,
    /// The part's interval and the time zone to show it in; `None` if that can no longer be
    /// computed.
    pub when: Option<(Interval, TimeZoneName)>,
    /// For a taken desk: the user's own booking, if that is what occupies it.
    pub own: Option<BookingId>,
    /// Whether it was asked for the caller.
    pub is_callers: bool,
    /// Whether the part is for another user. The caller learns only that this user's bookings
    /// conflict.
    pub is_anothers: bool,
    /// Whether the caller may not know the limits of the part's user.
    pub hides_limits: bool,
    /// Others of the same hall that could be booked at that time and were not asked for, by id and
    /// label.
    pub alternatives: Vec<(String, String)>,
}

/// An invalid field.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FieldError {
    /// A JSON pointer into the body.
    pub pointer: String,
    /// A stable code in snake case, for programs.
    pub code: &'static str,
    /// An explanation for people.
    pub detail: String,
    /// The form that `detail` names, for translation.
    pub expected: Option<Expected>,
    /// The settings that `detail` names, likewise.
    pub conflict: Option<Box<RuleConflict>>,
}

/// Settings under which nobody could book at a place.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RuleConflict {
    /// The name of the space, the zone or the room.
    pub place: String,
    /// Their fields in the API.
    pub settings: Vec<&'static str>,
}

impl RuleConflict {
    pub(crate) fn at(self, pointer: &str) -> FieldError {
        let detail = format!(
            "nobody could book in {}, because these settings rule out every booking: {}",
            self.place,
            self.settings.join(", ")
        );
        FieldError { conflict: Some(self.into()), ..FieldError::new(pointer, "unbookable", detail) }
    }
}

impl FieldError {
    pub fn new(pointer: &str, code: &'static str, detail: impl Into<String>) -> Self {
        Self {
            pointer: pointer.to_owned(),
            code,
            detail: detail.into(),
            expected: None,
            conflict: None,
        }
    }

    /// The same error, in this field.
    #[must_use]
    pub fn at(self, pointer: &str) -> Self {
        Self { pointer: pointer.to_owned(), ..self }
    }

    /// The same error, with the form or the limit that its `detail` names.
    #[must_use]
    pub fn expecting(self, expected: Expected) -> Self {
        Self { expected: Some(expected), ..self }
    }

    /// The member of a problem's `errors`.
    pub fn to_json(&self) -> Value {
        json!({"pointer": self.pointer, "code": self.code, "detail": self.detail})
    }
}

impl Failure {
    /// Whether the state machine has refused a value for this reason.
    pub fn is_invalid(&self, invalid: Invalid) -> bool {
        matches!(self, Self::Refused(refused) if refused.refusal == Refusal::Invalid(invalid))
    }

    /// Returns the failure for one invalid field.
    pub fn field(pointer: &str, code: &'static str, detail: impl Into<String>) -> Self {
        Self::Fields(vec![FieldError::new(pointer, code, detail)])
    }

    /// Marks the failure as having occurred after an effect. Call it wherever a use case can still
    /// fail after one of its commands was decided, because every other variant promises that
    /// nothing happened, unless it states that the outcome is unknown.
    #[must_use]
    pub fn after(self) -> Self {
        match self {
            Self::After(_) => self,
            first => Self::After(Box::new(first)),
        }
    }

    /// Whether a form is to be sent again after its user has been asked something.
    pub fn is_question(&self) -> bool {
        matches!(self, Self::Questions(_) | Self::Costs(_) | Self::Affects(_))
    }

    /// The state machine's refusal, if this is one.
    pub fn refusal(&self) -> Option<&Refusal> {
        match self {
            Self::Refused(refused) => Some(&refused.refusal),
            _ => None,
        }
    }

    /// Whether this node refused by itself, because of the request or its own state, before
    /// anything was proposed.
    pub(crate) fn is_local(&self) -> bool {
        matches!(
            self,
            Self::Fields(_)
                | Self::Questions(_)
                | Self::Costs(_)
                | Self::Affects(_)
                | Self::NotFound(_)
                | Self::Forbidden
                | Self::Unverified
                | Self::AddressUnproven
                | Self::BadCredentials
                | Self::BadCode
                | Self::Internal(_)
        )
    }

    /// A refusal without alternatives or other details.
    pub fn refused(refusal: Refusal, index: u64) -> Self {
        Self::Refused(Box::new(Refused {
            refusal,
            index,
            is_anothers: false,
            own: None,
            alternatives: Vec::new(),
            parts: Vec::new(),
        }))
    }
}

impl From<ProposeError> for Failure {
    fn from(error: ProposeError) -> Self {
        Self::Propose(error)
    }
}

impl From<ReadError> for Failure {
    fn from(error: ReadError) -> Self {
        Self::Read(error)
    }
}

impl From<ControlError> for Failure {
    fn from(error: ControlError) -> Self {
        Self::Control(error)
    }
}

/// Returns the failure for an outcome that does not match the proposed command.
pub(crate) fn unexpected() -> Failure {
    Failure::Internal("the state machine answered with an outcome of another kind").after()
}

/// The limit that an account has reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AccountLimit {
    /// Its write budget is used up.
    Budget,
    /// Too many of its requests wait for their turn.
    Queue,
}
