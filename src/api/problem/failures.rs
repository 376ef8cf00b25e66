//! The mapping of the service's failures to problems.
//!
//! These conversions are what `?` calls in a handler. Refusals by the state machine are mapped in
//! `refusal.rs`.

use mesto_booking::model::MAX_COMMAND_BYTES;
use mesto_booking::values::gate;
use mesto_service::shared::{ControlError, ProposeError, ReadError};
use mesto_service::{AccountLimit, Failure};

use super::{Code, Problem};

impl From<Failure> for Problem {
    fn from(failure: Failure) -> Self {
        match failure {
            // Failures that have a mapping of their own.
            Failure::Refused(refused) => crate::refusal::problem(&refused),
            Failure::Propose(error) => error.into(),
            Failure::Read(error) => error.into(),
            Failure::Control(error) => error.into(),
            Failure::Fields(errors) => Self::fields(errors),
            Failure::Questions(open) => Self::fields(open.errors),
            Failure::After(cause) => after_partial_effect(*cause),

            // Who the caller is, and what they may do.
            Failure::Unauthenticated => {
                Self::new(Code::Unauthenticated, "sign in and send the access token")
            }
            Failure::TokenExpired => {
                Self::new(Code::TokenExpired, "refresh the session or sign in again")
            }
            Failure::BadCredentials => {
                Self::new(Code::BadCredentials, "no account has this email and this password")
            }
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
                "somebody has registered this address and not verified it; if you know whose the \
                 account is, admit it or name it by its id",
            )
            .for_another_user(),
            Failure::NotFound(what) => {
                Self::new(Code::NotFound, format!("there is no such {what}"))
            }

            // Limits.
            Failure::TooManyAttempts { retry_after_s } => Self::new(
                Code::TooManyAttempts,
                "too many attempts have failed; wait before trying again",
            )
            .retry_after_s(retry_after_s),
            Failure::AccountLimited { limit, retry_after_s } => {
                account_limited(limit).retry_after_s(retry_after_s)
            }
            Failure::Busy => {
                Self::new(Code::Overloaded, "the node is at its limit; try again soon")
            }

            // What an operator must see to.
            Failure::MailOff => Self::new(
                Code::MailOff,
                "the cluster sends no email, because mail.transport is \"off\"; an operator can \
                 turn it on, or set a password with `mesto admin reset-password`",
            ),
            Failure::UpgradePending(format) => upgrade_pending(format),
            Failure::DataKeyMissing(key) => Self::new(
                Code::Unavailable,
                format!("this node lacks data key {key}; an operator must put back its key file"),
            ),

            // Defects. The first two are warnings, which a page shows instead of failing.
            Failure::Costs(_) | Failure::Affects(_) => {
                Self::defect("a page has not shown its warning")
            }
            Failure::Internal(what) => Self::defect(what),
        }
    }
}

fn account_limited(limit: AccountLimit) -> Problem {
    let (name, detail) = match limit {
        AccountLimit::Budget => (
            "write_budget",
            "this account has used up its write budget (http.writes_per_account); wait before \
             trying again. Plain bookings, cancellations and check-ins still work",
        ),
        AccountLimit::Queue => (
            "queue",
            "too many requests of this account are waiting for their turn; send fewer at once",
        ),
    };

    Problem::new(Code::TooManyAttempts, detail).with("account_limit", name)
}

/// Returns the problem for a request that needs a newer format than the cluster has.
fn upgrade_pending(format: u32) -> Problem {
    let advice = if format == gate::HAS_WIDE_TEXT.format() { LONG_TEXT_ADVICE } else { "" };
    let detail = format!(
        "this needs format {format}; an operator finishes the upgrade with \
         `mesto cluster upgrade`{advice}"
    );
    Problem::new(Code::UpgradePending, detail)
}

/// Returns the problem for a failure that followed a partial effect.
///
/// The codes for cluster and node failures promise that nothing was changed, so they are not used.
/// A refusal by the state machine or a check is reported, but without that promise.
fn after_partial_effect(cause: Failure) -> Problem {
    match cause {
        Failure::Propose(_) | Failure::Read(_) | Failure::Control(_) | Failure::Busy => {
            Problem::new(
                Code::OutcomeUnknown,
                "it took effect, at least in part, but could not be finished or shown; look, or \
                 ask again with the same Idempotency-Key",
            )
        }
        other => Problem::from(other).outcome_unknown(),
    }
}

/// Format 6 limits texts in bytes.
const LONG_TEXT_ADVICE: &str =
    ". If the request has a long text in Chinese, Japanese or emoji, a shorter one works now";

const NOT_INITIALIZED: &str = "this node belongs to no cluster yet. With auto_join, its log says \
    what it waits for; if most nodes have lost their data, run mesto recover or mesto restore. \
    Without auto_join: if the cluster runs elsewhere, run mesto rejoin on this machine, or add the \
    node; if it was the only node, mount its volume or run mesto restore; only a new cluster needs \
    mesto cluster init";

impl From<ProposeError> for Problem {
    fn from(error: ProposeError) -> Self {
        match error {
            ProposeError::NoLeader => Self::new(
                Code::NoLeader,
                "no leader was found in time; nothing was changed, ask again",
            ),
            ProposeError::NotInitialized => Self::new(Code::NotInitialized, NOT_INITIALIZED),
            ProposeError::Overloaded => {
                Self::new(Code::Overloaded, "too many writes wait; nothing was changed, ask again")
            }
            ProposeError::Held => Self::new(
                Code::Held,
                "the cluster holds, because it cannot be sure that a desk is free; nothing was \
                 changed, and `mesto doctor` tells an operator why",
            ),
            ProposeError::DirectoryLost => Self::new(
                Code::Unavailable,
                "this node has lost its data directory, so nothing was changed; an operator must \
                 run `mesto doctor`",
            ),
            ProposeError::TooLarge => Self::new(
                Code::PayloadTooLarge,
                format!(
                    "one change takes at most {} KiB, such as a hall with its desks and its zones' \
                     closures",
                    MAX_COMMAND_BYTES >> 10
                ),
            ),
            // A leader that has lost its quorum takes writes for a moment, and one that dies has
            // taken some.
            ProposeError::Unknown => Self::new(
                Code::NoLeader,
                "the leader that had it did not answer in time, so it may have taken effect, or \
                 may yet; ask again with the same Idempotency-Key",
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
    use crate::problem::Outcome;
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
