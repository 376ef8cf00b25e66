//! Proposing commands, with idempotency keys that make a retry safe.
//!
//! A write takes these steps, from the outside in:
//!
//! 1. [`Service::propose_by_schedule`] prepares a command that depends on a schedule, and again if
//!    that schedule was stale. Other commands start at the next step.
//! 2. [`Service::propose`] puts the command into an [`Envelope`], with its actor and its dedup key.
//! 3. [`Service::send`] encodes the envelope, checks its size and format, and lets a costly command
//!    wait for its account's turn.
//! 4. [`decide`] hands the bytes to the replica, and decodes the reply of the state machine.
//!
//! # Retries
//!
//! Every envelope carries a dedup key: the client's `Idempotency-Key`, bound to its user, or else a
//! key that this node generates for its own retries. The state machine applies a command once for
//! each key, and gives every repeat the first reply.
//!
//! The fingerprint covers the method, path and body of the client's request, and the state machine
//! refuses the same key with another fingerprint. A fingerprint never contains a plain password,
//! because a fast hash of it in the replicated state would be worth stealing; it contains the
//! Argon2 hash instead.
//!
//! A retry must get the first reply even if the command can no longer be built, for example because
//! the booking has moved. So a use case that computes its command from the state calls
//! [`Service::replay_or`] before it fails by itself.

use std::{sync::Arc, time::Duration};

use bytes::Bytes;
use mesto_booking::model::ActionStep;
use mesto_booking::values::gate::{self, Gate};
use mesto_booking::values::{Added, UserId, codec, format};
use mesto_booking::{
    Actor, Command, DedupKey, Envelope, Fingerprint, Refusal, Reply, decode_reply, query,
};
use tokio::time::Instant;

use crate::shared::entropy::random;
use crate::shared::{
    CATCH_UP_TRIES, Consistency, Context, Failure, OverlayReplica, ProposeError, Proposed,
    ReadView, Replica, SCHEDULE_RETRIES, TermsStart, Write, boxed,
};
use crate::use_cases::Service;
use crate::use_cases::review::entries;

impl Write {
    /// The dedup key under which `actor` makes this write. A client's key is bound to the actor, so
    /// two users never share one. Without a client's key, each call returns a new random key.
    pub(crate) fn dedup(&self, service: &Service, actor: Actor) -> DedupKey {
        let Some(key) = &self.key else {
            return service.node_key();
        };

        match actor {
            Actor::Member(user) => DedupKey::for_user(user, key.as_str()),
            Actor::Operator => DedupKey::for_anonymous("operator", key.as_str()),
            Actor::System => DedupKey::for_anonymous("system", key.as_str()),
        }
    }
}

/// Takes the expected variant out of a [`Proposed`], as a `Result<Indexed<T>, Failure>`.
///
/// `outcome!(proposed, User)` gives the variant's only field, and `outcome!(proposed, Hall { id, .. } => id)` the expression.
macro_rules! outcome {
    ($proposed:expr, $variant:ident) => {
        outcome!($proposed, $variant(value) => value)
    };
    ($proposed:expr, $variant:ident $fields:tt => $value:expr) => {{
        let index = $proposed.index;
        match $proposed.outcome {
            mesto_booking::Outcome::$variant $fields => {
                Ok($crate::shared::Indexed { value: $value, index })
            }
            _ => Err($crate::shared::failure::unexpected()),
        }
    }};
}
pub(crate) use outcome;

/// The result of [`Service::propose_by_schedule`].
pub(crate) struct Scheduled<T> {
    /// The value that was prepared with the last attempt's command; `None` if that attempt could not be prepared.
    pub(crate) prepared: Option<T>,
    /// The decision, or the failure that prevented one.
    pub(crate) decided: Result<Proposed, Failure>,
}

impl Service {
    /// Prepares a command from this node's schedule and proposes it. If the schedule was stale,
    /// catches up and tries again, a bounded number of times.
    ///
    /// `prepare` returns the command, and any value that the caller needs afterwards.
    pub(crate) async fn propose_by_schedule<T, F>(
        &self,
        actor: Actor,
        write: &Write,
        prepare: impl Fn() -> F,
    ) -> Scheduled<T>
    where
        F: Future<Output = Result<(Command, T), Failure>>,
    {
        let mut tries = 0;
        loop {
            tries += 1;

            // A request that cannot be prepared may be the retry of one that has been decided.
            let (command, prepared) = match prepare().await {
                Ok(attempt) => attempt,
                Err(failure) => {
                    let decided = self.replay_or(actor, write, failure).await;
                    return Scheduled { prepared: None, decided };
                }
            };

            // Any result is final, except a stale schedule while tries are left.
            let refused_at = match self.propose(actor, write, command).await {
                Err(Failure::Refused(refused))
                    if matches!(refused.refusal, Refusal::StaleSchedule { .. })
                        && tries < SCHEDULE_RETRIES =>
                {
                    refused.index
                }
                decided => return Scheduled { prepared: Some(prepared), decided },
            };

            // Once this node has applied the refusal, it also has the change that caused it.
            if let Err(error) = self.replica.wait_applied(refused_at, self.read_deadline()).await {
                return Scheduled { prepared: Some(prepared), decided: Err(error.into()) };
            }
        }
    }

    /// Proposes a command for an actor; a refusal becomes a [`Failure`].
    pub(crate) async fn propose(
        &self,
        actor: Actor,
        write: &Write,
        command: Command,
    ) -> Result<Proposed, Failure> {
        // The state machine has no time-zone data, so a command that needs the local date brings
        // it along. For most commands, both values are empty.
        let (month, timing) = self.calendar_for(actor, &command, write.terms_start)?;

        let dedup = write.dedup(self, actor);
        let fingerprint = write.fingerprint;
        // An older format has no amounts, and could not store the limit.
        let max_amount = match write.max_amount {
            Some(amount)
                if self.read_local(|view| gate::PRICES_BOOKINGS.is_enabled(view.format))?.value =>
            {
                Added(Some(amount))
            }
            _ => Added(None),
        };

        // The log indices of a dry run are not real.
        let has_steps = self.is_enabled(gate::SHARES_EMAILS) && !self.replica.is_dry_run();
        let first_step = if has_steps { write.context.first_step.as_deref() } else { None };
        let step = Added(
            first_step
                .map(|first| first.get().copied().map_or(ActionStep::First, ActionStep::After)),
        );

        let envelope = Envelope {
            dedup,
            fingerprint,
            actor,
            command,
            month,
            timing,
            max_amount,
            step,
            draw: None,
        };
        let proposed = into_proposed(self.send(&write.context, &envelope).await?)?;
        if let Some(first) = first_step {
            first.get_or_init(|| proposed.index);
        }
        Ok(proposed)
    }

    /// As [`Self::propose`], with a dedup key that the use case has derived itself.
    pub(crate) async fn propose_as(
        &self,
        context: &Context,
        actor: Actor,
        dedup: DedupKey,
        fingerprint: Fingerprint,
        command: Command,
    ) -> Result<Proposed, Failure> {
        let (month, timing) = self.calendar_for(actor, &command, TermsStart::default())?;
        let envelope = Envelope {
            step: Default::default(),
            dedup,
            fingerprint,
            actor,
            command,
            month,
            timing,
            max_amount: Added(None),
            draw: None,
        };
        into_proposed(self.send(context, &envelope).await?)
    }

    /// Decides one command over a snapshot of this node's state, and stores nothing. It must run
    /// off the async threads.
    pub(crate) fn rehearse(&self, actor: Actor, command: Command) -> Result<Proposed, Failure> {
        let (month, timing) = self.calendar_for(actor, &command, TermsStart::default())?;
        let dedup = self.node_key();
        let fingerprint = Fingerprint::of(&[]);
        let envelope = Envelope {
            step: Default::default(),
            dedup,
            fingerprint,
            actor,
            command,
            month,
            timing,
            max_amount: Added(None),
            draw: None,
        };

        let index = *self.replica.applied().borrow();
        let replica = OverlayReplica::over(Arc::clone(&self.replica), self.now_ms())?;
        let reply = replica
            .with_overlay(|overlay, snapshot| overlay.apply(snapshot, &envelope.encode()))?;
        let reply = decode_reply(&reply)
            .map_err(|_| Failure::Internal("the reply of the state machine does not decode"))?;

        // The overlay's own index is in no log, so nobody could wait for it.
        into_proposed(Reply { index, ..reply })
    }

    /// Sends an envelope to the state machine, and returns its reply. The reply may hold a refusal.
    #[boxed]
    pub(crate) async fn send(
        &self,
        context: &Context,
        envelope: &Envelope,
    ) -> Result<Reply, Failure> {
        // Every node must be able to decode what enters the log.
        let bytes = envelope.encode();
        if !Envelope::is_readable(&bytes) {
            return Err(ProposeError::TooLarge.into());
        }
        self.require_format(codec::format_of(&bytes)).await?;

        // Nothing is proposed until `send_fairly` awaits this future: at once for a cheap command,
        // and in its account's turn for a costly one.
        let decision = decide(
            Arc::clone(&self.replica),
            Bytes::from(bytes),
            Duration::from_millis(self.limits.write_ms),
            Arc::clone(&context.request_id),
        );
        let reply = self.send_fairly(context, envelope, decision).await?;

        // The new entries of a dry run are in no log.
        if reply.result.is_ok() && (reply.replayed || !self.replica.is_dry_run()) {
            entries::note(reply.index);
        }
        Ok(reply)
    }

    /// A new random dedup key, for this node's own retries.
    pub(crate) fn node_key(&self) -> DedupKey {
        DedupKey::Node(random(self.entropy()))
    }

    /// Whether the cluster's format has reached a gate, as far as this node knows.
    pub fn is_enabled(&self, gate: Gate) -> bool {
        gate.is_enabled(self.replica.format())
    }

    /// Fails with [`Failure::UpgradePending`] if the cluster's format is lower than `needed`.
    pub(crate) async fn require_format(&self, needed: u32) -> Result<(), Failure> {
        let is_active = || needed == format::OLDEST || needed <= self.replica.format();

        // This node may not have heard of an upgrade yet, so it catches up before it refuses.
        if !is_active() {
            self.replica.read_barrier(self.read_deadline()).await?;
        }

        is_active().ok_or(Failure::UpgradePending(needed))
    }
}

/// Proposes an encoded envelope, and again while the state machine is catching up on due timers. It
/// owns its arguments, so that it can outlive its request.
async fn decide(
    replica: Arc<dyn Replica>,
    envelope: Bytes,
    timeout: Duration,
    request_id: Arc<str>,
) -> Result<Reply, Failure> {
    let deadline = Instant::now() + timeout;
    let mut tries = 0;
    loop {
        tries += 1;

        let time_left = deadline.saturating_duration_since(Instant::now());
        let decided = replica.propose(envelope.clone(), time_left, &request_id).await?;

        // The command has been through the log, so this failure cannot promise that nothing
        // happened.
        let reply = decode_reply(&decided.reply).map_err(|_| {
            Failure::Internal("the reply of the state machine does not decode").after()
        })?;

        match reply.result {
            // Each attempt fires some of the due timers, so there is no reason to wait before the
            // next.
            Err(Refusal::CatchingUp) if tries < CATCH_UP_TRIES && Instant::now() < deadline => {}
            // A transient refusal is not stored under the key, so the request may be tried again.
            Err(refusal) if refusal.is_transient() => {
                return Err(Failure::refused(refusal, decided.index));
            }
            _ => return Ok(reply),
        }
    }
}

/// Converts a reply: a refusal becomes a [`Failure`].
pub(crate) fn into_proposed(reply: Reply) -> Result<Proposed, Failure> {
    let index = reply.index;
    match reply.result {
        Ok(outcome) => Ok(Proposed { index, outcome }),
        Err(refusal) => Err(Failure::refused(refusal, index)),
    }
}

// Replays: a retry that cannot be proposed reads its first reply from the state.
impl Service {
    /// Proposes a command that was built from the state. If it could not be built, see
    /// [`Self::replay_or`].
    pub(crate) async fn propose_or_replay(
        &self,
        actor: Actor,
        write: &Write,
        command: Result<Command, Failure>,
    ) -> Result<Proposed, Failure> {
        match command {
            Ok(command) => self.propose(actor, write, command).await,
            Err(failure) => self.replay_or(actor, write, failure).await,
        }
    }

    /// Handles a write that fails before it is proposed. Returns the outcome that is stored under
    /// its idempotency key, or `failure` if there is none.
    pub(crate) async fn replay_or(
        &self,
        actor: Actor,
        write: &Write,
        failure: Failure,
    ) -> Result<Proposed, Failure> {
        // Only a client's key can identify an earlier request.
        if write.key.is_none() {
            return Err(failure);
        }

        let dedup = write.dedup(self, actor);
        into_proposed(self.stored_reply_or(dedup, write.fingerprint, failure).await?)
    }

    /// As [`Self::replay_or`], also for a refusal that this node has found by reading.
    pub(crate) async fn replay_or_refuse_early(
        &self,
        actor: Actor,
        write: &Write,
        failure: Failure,
    ) -> Result<Proposed, Failure> {
        if write.key.is_none() || !matches!(failure, Failure::Refused(_)) {
            return self.replay_or(actor, write, failure).await;
        }

        let stored = self.stored_reply(write.dedup(self, actor), write.fingerprint).await?;
        into_proposed(stored.ok_or(failure)?)
    }

    /// Returns the stored reply of a dedup key. Returns `failure` if there is none, or if the
    /// failure is not a [local](Failure::is_local) one.
    pub(crate) async fn stored_reply_or(
        &self,
        dedup: DedupKey,
        fingerprint: Fingerprint,
        failure: Failure,
    ) -> Result<Reply, Failure> {
        if !failure.is_local() {
            return Err(failure);
        }

        self.stored_reply(dedup, fingerprint).await?.ok_or(failure)
    }

    /// Returns the reply that is stored under a client's key, if any. The read is linearizable,
    /// because the first request may have gone to another node.
    pub(crate) async fn stored_reply(
        &self,
        dedup: DedupKey,
        fingerprint: Fingerprint,
    ) -> Result<Option<Reply>, Failure> {
        // Use the replicated time, as `apply` does. By this node's clock the reply may already have
        // expired.
        let look_up =
            |view: &ReadView<'_>| query::stored_reply(view.store, dedup, fingerprint, view.stamp());
        let stored = self.read(None, Consistency::Linearizable, look_up).await?.value;

        if let Some(Reply { index, result: Ok(_), .. }) = &stored {
            entries::note(*index);
        }
        Ok(stored)
    }

    /// Replays a write that ended its caller's right to make it, such as a sign-out. Only an exact
    /// retry gets the outcome; any other request is unauthenticated.
    pub(crate) async fn replay_after_sign_out(
        &self,
        user: UserId,
        write: &Write,
    ) -> Result<Proposed, Failure> {
        if write.key.is_none() {
            return Err(Failure::Unauthenticated);
        }

        let dedup = write.dedup(self, Actor::Member(user));
        let stored = self.stored_reply(dedup, write.fingerprint).await?;
        stored.and_then(|reply| into_proposed(reply).ok()).ok_or(Failure::Unauthenticated)
    }
}
