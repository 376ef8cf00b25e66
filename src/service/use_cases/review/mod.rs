//! The review of a change of terms: what it would do to statements, prices, bookings and desks.
//!
//! ```text
//! snapshot ─▶ the real use case, on an overlay ─▶ compare before and after ─▶ Review
//!                                                                               │ the same digest
//!                                      UndoToken ◀─ the use case, on the cluster ◀┘ as was shown
//! ```
//!
//! No use case knows that it is reviewed, so a review cannot disagree with the change.

mod bookings;
mod compare;
mod difference;
mod digest;
pub(crate) mod entries;
mod lines;
mod prices;
mod undo;

use std::sync::Arc;

use mesto_booking::{Refusal, query};
use tokio::sync::OwnedSemaphorePermit;

pub use self::difference::{
    AffectedBooking, AffectedSeries, BookingEffect, GroupPrices, MonthChange, PayerChange, Review,
    TimePriceChange, TimelineChange, Warning,
};
pub use self::undo::UndoToken;
use crate::shared::{Admin, Failure, Indexed, OverlayReplica, boxed};
use crate::use_cases::{MailQueue, PasswordCost, Service, ServiceParts};

/// Each dry run holds a snapshot and its own writes in memory.
pub(crate) const MAX_DRY_RUNS: usize = 4;

/// A service whose writes are stored nowhere, and whose emails are never sent.
pub struct DryRun {
    service: Arc<Service>,
    replica: OverlayReplica,
    admin: Admin,
    /// A log index that its snapshot has reached.
    index: u64,
    _turn: OwnedSemaphorePermit,
}

/// The result of [`Service::review_or_save`].
#[derive(Debug)]
pub enum Reviewed<T> {
    /// Nothing is saved. `value` is what the use case would return.
    Pending {
        review: Box<Review>,
        value: T,
    },
    Saved {
        value: T,
        undo: Option<UndoToken>,
    },
}

impl DryRun {
    pub fn service(&self) -> &Arc<Service> {
        &self.service
    }

    /// The difference that the writes so far have made.
    #[boxed]
    pub async fn review(self) -> Result<Indexed<Review>, Failure> {
        // The whole dry run moves, so that its turn lasts even if the request is dropped.
        let compared = tokio::task::spawn_blocking(move || self.compare());
        compared.await.map_err(|_| Failure::Internal("a review panicked"))?
    }

    fn compare(self) -> Result<Indexed<Review>, Failure> {
        let actor = self.admin.actor();
        let value = self
            .replica
            .with_overlay(|overlay, snapshot| compare::review(overlay, snapshot, actor))?;
        Ok(Indexed { value, index: self.index })
    }
}

impl Service {
    /// Begins a dry run, with every write that has been acknowledged so far.
    #[boxed]
    pub async fn begin_dry_run(&self, admin: &Admin) -> Result<DryRun, Failure> {
        let turn = Arc::clone(&self.dry_run_turns).acquire_owned();
        let Ok(Ok(turn)) = tokio::time::timeout(self.read_deadline(), turn).await else {
            return Err(Failure::Busy);
        };
        let index = self.read_as_admin(admin, |_| ()).await?.index;

        let real = Arc::clone(&self.replica);
        let clock_ms = self.now_ms();
        let begun = tokio::task::spawn_blocking(move || OverlayReplica::over(real, clock_ms));
        let replica = begun.await.map_err(|_| Failure::Internal("a dry run panicked"))??;

        let service = Service::new(ServiceParts {
            replica: Arc::new(replica.clone()),
            clock: Arc::clone(&self.clock),
            entropy: Arc::clone(&self.entropy),
            limits: self.limits.clone(),
            // Creating a service hashes one password, and nobody signs in to this one.
            password_cost: PasswordCost::LEAST,
            operator_token: None,
            data_keys: Arc::clone(&self.data_keys),
            // No mailer reads this queue. It only tells whether the cluster sends email.
            mail_queue: Arc::new(MailQueue::new(self.sends_email().into())),
            callable_networks: Vec::new(),
        });
        Ok(DryRun { service, replica, admin: *admin, index, _turn: turn })
    }

    /// Runs `change` as a dry run. Runs it again for real if its review is empty, or has the
    /// [digest](Review::digest) that the administrator has `confirmed`.
    ///
    /// # Errors
    /// Fails as `change` does. A refusal normally comes from the dry run, so nothing is saved even
    /// if the change has several commands.
    pub async fn review_or_save<T, E, F>(
        self: &Arc<Self>,
        admin: &Admin,
        confirmed: Option<&str>,
        change: impl Fn(Arc<Service>) -> F,
    ) -> Result<Reviewed<T>, E>
    where
        F: Future<Output = Result<T, E>>,
        E: From<Failure>,
    {
        let dry_run = self.begin_dry_run(admin).await?;
        let (value, repeated) = entries::of(change(Arc::clone(dry_run.service()))).await;
        let value = value?;
        let review = dry_run.review().await?.value;

        // A request that was interrupted shows what it has left to do.
        if !review.is_empty() && confirmed != Some(&review.digest()) {
            return Ok(Reviewed::Pending { review: Box::new(review), value });
        }
        self.require_not_undone(&repeated)?;

        let (value, made) = entries::of(change(Arc::clone(self))).await;
        let value = value?;

        // A repeat does not pass all entries of its first attempt, and would be undone in part.
        let undo = if repeated.is_empty() { self.undo_token(admin, &made).await } else { None };
        Ok(Reviewed::Saved { value, undo })
    }

    /// The repeat of a request only gets its first reply. After an Undo, that would report a change
    /// that is not there.
    fn require_not_undone(&self, repeated: &[u64]) -> Result<(), Failure> {
        let Indexed { value: is_undone, index } = self.read_local(|view| {
            repeated.iter().any(|entry| query::terms::is_undone(view.store, *entry))
        })?;
        if is_undone {
            return Err(Failure::refused(Refusal::VersionMismatch { current: 0 }, index));
        }
        Ok(())
    }
}
