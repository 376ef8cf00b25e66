//! Reads of the replicated state, and their consistency levels.
//!
//! Reads are linearizable by default: first a barrier, then one view of the local state. The
//! caller's session, account and role are read again in that view, so that a closed session or a
//! revoked role cannot read. A write may still be accepted from a session that was closed on
//! another node less than one replication delay ago. A revoked role has no such window, because the
//! state machine checks roles itself. The exception is administrators' cluster operations, which do
//! not go through the state machine.
//!
//! Private spaces are enforced here: a read for a [`Viewer::Anonymous`] gets a store in which they
//! do not exist, and so does a read for a caller who has left or must still verify their address.
//! Only a cache can bypass that store, so each one asks [`ReadView::sees_only_public`] before it returns
//! an entry.
//!
//! For display, the time is the later of the replicated time and [`Service::now_ms`], so a slot
//! that has started by either is not offered. Decisions use only the replicated time.

use std::time::Duration;

use mesto_booking::model::{Role, Space};
use mesto_booking::{Instant, query};

use super::read_guard::ReadGuard;
use crate::shared::{
    Admin, Caller, Consistency, Failure, Indexed, ReadError, ReadView, Staff, ViewPosition, Viewer,
};
use crate::use_cases::Service;

impl ReadView<'_> {
    /// Authenticates the caller again, by this state.
    pub(crate) fn reauthenticate(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Caller, Failure> {
        // The token was checked before this node caught up.
        if consistency == Consistency::Linearizable && self.is_revoked(caller) {
            return Err(Failure::TokenExpired);
        }

        self.caller_for(caller.by, caller.signed_by).ok_or(Failure::Unauthenticated)
    }
}

impl Service {
    /// Reads the state once, at the given consistency. The caller is authenticated again in the
    /// same view.
    ///
    /// # Errors
    /// Fails if the state is not available at that consistency, or the session is closed, or its
    /// user suspended, by now.
    pub async fn read<T>(
        &self,
        viewer: impl Into<Viewer>,
        consistency: Consistency,
        reader: impl FnOnce(&ReadView<'_>) -> T,
    ) -> Result<Indexed<T>, Failure> {
        let viewer = viewer.into();
        self.ensure_consistency(consistency).await?;
        call_once(reader, |reader| self.view_as(viewer, consistency, reader))
    }

    /// As [`Self::read`], but hides no space, so `reader` must show only the caller's own data. A
    /// member who has left, or must still verify their address, can still see and cancel their
    /// bookings.
    pub(crate) async fn read_own<T>(
        &self,
        caller: &Caller,
        consistency: Consistency,
        reader: impl FnOnce(&ReadView<'_>) -> T,
    ) -> Result<Indexed<T>, Failure> {
        self.ensure_consistency(consistency).await?;
        call_once(reader, |reader| {
            self.view(&mut |view| {
                let caller = Some(view.reauthenticate(caller, consistency)?);
                reader(&ReadView { caller, ..*view })
            })
        })
    }

    /// Waits for, or checks, the freshness that `consistency` requires.
    pub(crate) async fn ensure_consistency(&self, consistency: Consistency) -> Result<(), Failure> {
        match consistency {
            Consistency::Linearizable => {
                self.replica.read_barrier(self.read_deadline()).await?;
            }
            Consistency::Local { max_staleness_ms: Some(bound_ms) } => {
                self.ensure_fresh(Duration::from_millis(bound_ms)).await?;
            }
            Consistency::Local { max_staleness_ms: None } => {}
        }
        Ok(())
    }

    /// Fails unless this node's state is at most `bound` old.
    async fn ensure_fresh(&self, bound: Duration) -> Result<(), ReadError> {
        /// A staler node is cut off or behind, and refuses without trying.
        const MAX_IDLE_STALENESS: Duration = Duration::from_secs(1);

        let is_within = |limit| self.replica.staleness().is_some_and(|age| age <= limit);
        if is_within(bound) {
            return Ok(());
        }

        // An idle node learns only twice a second that it is up to date. A read barrier tells it now.
        if is_within(MAX_IDLE_STALENESS) {
            let _ = self.replica.read_barrier(bound).await;
        }
        is_within(bound).ok_or(ReadError::TooStale)
    }

    /// A linearizable read that requires the admin role in the state that it reads.
    pub(crate) async fn read_as_admin<T>(
        &self,
        admin: &Admin,
        reader: impl FnOnce(&ReadView<'_>) -> T,
    ) -> Result<Indexed<T>, Failure> {
        self.read_as_admin_at(admin, Consistency::Linearizable, reader).await
    }

    /// Like [`Self::read_as_admin`], with the requested consistency.
    pub(crate) async fn read_as_admin_at<T>(
        &self,
        admin: &Admin,
        consistency: Consistency,
        reader: impl FnOnce(&ReadView<'_>) -> T,
    ) -> Result<Indexed<T>, Failure> {
        let read_if_admin = |view: &ReadView<'_>| {
            // A view without a caller is the operator's.
            let is_admin = view.caller.is_none_or(|caller| caller.role == Role::Admin);
            if is_admin { Some(reader(view)) } else { None }
        };
        self.read(admin, consistency, read_if_admin).await?.found_or(Failure::Forbidden)
    }

    /// A read about a space, by id or slug, that requires the caller to manage it in the state that
    /// it reads.
    pub(crate) async fn read_as_staff<T>(
        &self,
        staff: &Staff,
        consistency: Consistency,
        space: &str,
        reader: impl FnOnce(&ReadView<'_>, &Space) -> T,
    ) -> Result<Indexed<T>, Failure> {
        let read_if_manager = |view: &ReadView<'_>| {
            let space =
                query::space_by_id_or_slug(view.store, space).ok_or(Failure::NotFound("space"))?;
            if view.caller.is_some_and(|caller| !caller.manages(space.id)) {
                return Err(Failure::Forbidden);
            }
            Ok(reader(view, &space))
        };
        self.read(staff, consistency, read_if_manager).await?.transpose()
    }

    /// Reads this node's state at once, without a read barrier. It hides nothing, so it must not
    /// serve strangers.
    pub fn read_local<T>(
        &self,
        reader: impl FnOnce(&ReadView<'_>) -> T,
    ) -> Result<Indexed<T>, Failure> {
        call_once(reader, |reader| self.view(reader))
    }

    /// Gives `reader` the state as `viewer` may see it.
    fn view_as(
        &self,
        viewer: Viewer,
        consistency: Consistency,
        reader: DynReader<'_>,
    ) -> Result<(), Failure> {
        self.view(&mut |view| match viewer {
            Viewer::Anonymous => reader(&ReadView {
                store: &query::PublicStore::over(view.store),
                sees_only_public: true,
                ..*view
            }),
            Viewer::System => reader(view),
            Viewer::User(caller) => {
                let caller = view.reauthenticate(&caller, consistency)?;
                let public = query::PublicStore::over(view.store).for_user(caller.user);
                reader(&ReadView {
                    store: if caller.sees_only_public() { &public } else { view.store },
                    caller: Some(caller),
                    sees_only_public: caller.sees_only_public(),
                    ..*view
                })
            }
        })
    }

    /// Gives `reader` this node's whole state.
    fn view(&self, reader: DynReader<'_>) -> Result<(), Failure> {
        let clock_ms = self.now_ms();
        let format = self.replica.format();
        let _guard = ReadGuard::begin();

        // `Replica::view` is a method of a trait object, so its callback cannot return a value.
        let mut result = Ok(());
        self.replica.view(&mut |store, ViewPosition { index, now_ms }| {
            result = reader(&ReadView {
                store,
                now: Instant::from_ms(now_ms.max(clock_ms)),
                stamped: Instant::from_ms(now_ms),
                index,
                format,
                caller: None,
                sees_only_public: false,
            });
        })?;
        result
    }

    pub(crate) fn read_deadline(&self) -> Duration {
        Duration::from_millis(self.limits.read_ms)
    }
}

/// A reader without its type. There are hundreds of readers, and the code that prepares their views
/// is compiled once for all.
type DynReader<'a> = &'a mut dyn FnMut(&ReadView<'_>) -> Result<(), Failure>;

/// Adapts `reader` to a [`DynReader`], passes that to `with_view`, and returns what it has read.
fn call_once<T>(
    reader: impl FnOnce(&ReadView<'_>) -> T,
    with_view: impl FnOnce(DynReader<'_>) -> Result<(), Failure>,
) -> Result<Indexed<T>, Failure> {
    // A `DynReader` is `FnMut` and returns no value, so `reader` and its result each sit in an
    // `Option`.
    let mut reader = Some(reader);
    let mut indexed = None;
    with_view(&mut |view| {
        if let Some(reader) = reader.take() {
            let value = reader(view);
            let index = view.index;
            indexed = Some(Indexed { value, index });
        }
        Ok(())
    })?;

    match indexed {
        Some(indexed) => Ok(indexed),
        None => Err(Failure::Internal("the view was not run")),
    }
}
