//! Proposing a command that puts one booking on a desk, and turning the decision into a response.
//!
//! The local-time data of a booking is computed from this node's schedule, and sent with the
//! schedule's revision. If the state machine finds that revision stale, this node catches up to the
//! index of the refusal, recomputes, and proposes again under the same key. The state machine does
//! not store that refusal under the key, so the second attempt takes effect.
//!
//! A retry may arrive when the interval can no longer be placed, because the booking has moved or
//! the schedule has changed. It still gets the first reply: see `Service::replay_or`.

use mesto_booking::model::Role;
use mesto_booking::rules::bookings::dry_run::DryRun;
use mesto_booking::values::{DeskId, UserId};
use mesto_booking::{Command, Interval};

use super::channel::Channel;
use crate::shared::{Caller, Consistency, Failure, Indexed, ReadView, ShownBooking, Viewer, Write};
use crate::use_cases::{Scheduled, Service};

/// The facts about a requested booking that are needed to explain a refusal.
#[derive(Debug, Clone, Copy)]
pub(super) struct RequestedBooking {
    /// Whose booking it would be.
    pub(super) user: UserId,
    /// The request as a dry run, by which other desks are judged.
    pub(super) dry_run: DryRun,
    /// How many attendees a room must hold, beside their organiser.
    pub(super) attendees: usize,
}

impl RequestedBooking {
    /// A new booking without attendees. `user` defaults to the caller.
    pub(super) fn new(
        caller: &Caller,
        user: Option<UserId>,
        desk: DeskId,
        for_guest: bool,
    ) -> Self {
        Self {
            user: user.unwrap_or(caller.user),
            dry_run: DryRun { for_guest, ..DryRun::new(caller.actor(), user, desk) },
            attendees: 0,
        }
    }
}

impl Service {
    /// Proposes the command that `prepare` builds. Returns the booking that results, or the refusal
    /// with its alternatives.
    ///
    /// `prepare` may run several times. It also returns the interval in which an alternative desk
    /// must be free.
    pub(super) async fn propose_and_explain(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        requested: RequestedBooking,
        prepare: impl Fn(&ReadView<'_>) -> Result<(Command, Interval), Failure>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let prepare_attempt = || async {
            let prepared = self.prepare_locally(&prepare).await;
            prepared.map_err(|failure| forbidden_first(failure, caller, requested.user))
        };
        let Scheduled { prepared: interval, decided } =
            self.propose_booking(caller, write, channel, prepare_attempt).await;

        match (decided, interval) {
            (Ok(proposed), _) => self.show(caller.actor(), proposed).await,
            (Err(Failure::Refused(refused)), Some(interval)) => {
                let refused = self.with_alternatives(*refused, caller, requested, interval).await;
                Err(Failure::Refused(Box::new(refused)))
            }
            (Err(failure), _) => Err(failure),
        }
    }

    /// Prepares a command from this node's state, which needs no round trip to the leader.
    async fn prepare_locally<T>(
        &self,
        prepare: impl Fn(&ReadView<'_>) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        match self.read_local(&prepare)?.value {
            // The desk or the booking may be so new that this node has not applied it yet. Only a
            // linearizable read can tell that it does not exist.
            Err(Failure::NotFound(_)) => {
                self.read(Viewer::System, Consistency::Linearizable, &prepare).await?.value
            }
            prepared => prepared,
        }
    }

    /// As [`Self::replay_or`], and shows the booking of the stored reply.
    pub(super) async fn replay_booking_or(
        &self,
        caller: &Caller,
        write: &Write,
        failure: Failure,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let proposed = self.replay_or(caller.actor(), write, failure).await?;
        self.show(caller.actor(), proposed).await
    }
}

/// Replaces a failure with the one that the caller would get anyway, so that it does not reveal
/// what exists. `user` is whose booking it would be.
pub(super) fn forbidden_first(failure: Failure, caller: &Caller, user: UserId) -> Failure {
    match failure {
        // A member may not book for others, whether or not the desk exists. Staff might have meant
        // one of their own desks.
        Failure::NotFound(_) if user != caller.user && caller.role == Role::Member => {
            Failure::Forbidden
        }
        // A stranger must not tell a private space's desk from a missing one.
        Failure::NotFound(_) | Failure::Fields(_) | Failure::Questions(_) if caller.must_verify => {
            Failure::Unverified
        }
        failure => failure,
    }
}
