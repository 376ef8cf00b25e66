//! Removing and restoring spaces, halls and desks, and listing archived ones, for administrators.
//!
//! A large removal takes several log entries. With a client's key, each has a key derived from it,
//! so a retry gets the same result.

use mesto_booking::model::{
    Desk, Hall, Removal, RemovalProgress, RemovalState, RemovalTarget, Space,
};
use mesto_booking::values::{DeskId, Notice, Since};
use mesto_booking::{Command, query};

use super::{floors::hall_named, layout::whole_with_archived};
use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::write::{into_proposed, outcome};

/// The most log entries of one request. A removal that needs more is finished by asking again.
const MAX_STEPS: u32 = 4_096;

/// A space, hall or desk as a request names it.
#[derive(Debug, Clone, Copy)]
pub enum TargetName<'a> {
    /// By id or slug.
    Space(&'a str),
    /// The space, and the hall by id or name.
    Hall(&'a str, &'a str),
    Desk(DeskId),
}

/// How to handle bookings that have not started.
#[derive(Debug, Clone, Default)]
pub struct RemovalOptions {
    pub cancel_bookings: bool,
    pub notice: Option<Notice>,
}

/// The result of a removal.
#[derive(Debug, Clone, Copy)]
pub struct Removed {
    /// Whether it was deleted, and not archived.
    pub is_deleted: bool,
    pub bookings_cancelled: u32,
}

/// A space, hall or desk, with the records that contain it.
#[derive(Debug, Clone)]
pub struct Located {
    pub space: Space,
    pub hall: Option<Hall>,
    pub desk: Option<Desk>,
}

/// The archived parts of a space.
#[derive(Debug, Clone, Default)]
pub struct ArchivedParts {
    pub halls: Vec<Hall>,
    /// The desks of halls that are not archived.
    pub desks: Vec<Desk>,
}

impl Located {
    fn target(&self) -> RemovalTarget {
        match (&self.desk, &self.hall) {
            (Some(desk), _) => RemovalTarget::Desk(desk.id),
            (None, Some(hall)) => RemovalTarget::Hall(hall.id),
            (None, None) => RemovalTarget::Space(self.space.id),
        }
    }
}

impl Service {
    /// Deletes a space, hall or desk that never had a booking, and archives any other.
    ///
    /// # Errors
    /// Fails if it has bookings that have not ended and are not to be cancelled; [`Failure::After`]
    /// if it is archived by now.
    #[boxed]
    pub async fn remove(
        &self,
        admin: &Admin,
        write: &Write,
        name: TargetName<'async_recursion>,
        options: &RemovalOptions,
    ) -> Result<Indexed<Removed>, Failure> {
        let actor = admin.actor();
        let request_key = write.dedup(self, actor);
        let target = self
            .locate(admin, Consistency::Linearizable, name)
            .await
            .map(|found| found.value.target());

        let mut progress = RemovalProgress::default();
        let mut cancelled = 0;
        for step in 0..MAX_STEPS {
            let key = if step == 0 {
                request_key
            } else {
                request_key.for_step(&[b"remove", &step.to_be_bytes()])
            };
            let proposed = match target.clone() {
                Ok(target) => {
                    let removal = Removal {
                        target,
                        cancel_bookings: options.cancel_bookings,
                        notice: options.notice.clone(),
                        progress,
                    };
                    let command = Command::Remove { since: Since, removal };
                    self.propose_as(&write.context, actor, key, write.fingerprint, command).await
                }
                // An earlier try may have deleted it.
                Err(failure) => self
                    .stored_reply_or(key, write.fingerprint, failure)
                    .await
                    .and_then(into_proposed),
            };
            let proposed =
                proposed.map_err(|failure| if step == 0 { failure } else { failure.after() })?;

            let (state, bookings_cancelled) = outcome!(
                proposed,
                Removed { state, bookings_cancelled } => (state, bookings_cancelled)
            )?
            .value;
            cancelled += bookings_cancelled;
            let RemovalState::Unfinished(next) = state else {
                let value = Removed {
                    is_deleted: state == RemovalState::Deleted,
                    bookings_cancelled: cancelled,
                };
                return Ok(Indexed { value, index: proposed.index });
            };
            progress = next;
        }

        Err(Failure::Busy.after())
    }

    /// Restores an archived space, hall or desk. Cancelled bookings stay cancelled.
    ///
    /// # Errors
    /// Fails if it does not exist, or is a desk of an archived hall.
    #[boxed]
    pub async fn restore(
        &self,
        admin: &Admin,
        write: &Write,
        name: TargetName<'async_recursion>,
    ) -> Result<u64, Failure> {
        let found = self.locate(admin, Consistency::Linearizable, name).await;
        let command =
            found.map(|found| Command::Restore { since: Since, target: found.value.target() });
        Ok(self.propose_or_replay(admin.actor(), write, command).await?.index)
    }

    /// The space, hall or desk with this name, archived or not.
    #[boxed]
    pub async fn locate(
        &self,
        admin: &Admin,
        consistency: Consistency,
        name: TargetName<'async_recursion>,
    ) -> Result<Indexed<Located>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| locate(view, name)).await?.transpose()
    }

    /// The archived halls and desks of a space, named by id or slug.
    #[boxed]
    pub async fn archived_parts(
        &self,
        admin: &Admin,
        consistency: Consistency,
        space: &str,
    ) -> Result<Indexed<ArchivedParts>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            let space = query::space_by_id_or_slug(view.store, space)?;

            let mut parts = ArchivedParts::default();
            for (hall, desks) in whole_with_archived(view.store, space).sorted_by_name().halls {
                if hall.is_archived() {
                    parts.halls.push(hall);
                } else {
                    parts.desks.extend(desks.into_iter().filter(Desk::is_archived));
                }
            }
            Some(parts)
        })
        .await?
        .found_or(Failure::NotFound("space"))
    }
}

fn locate(view: &ReadView<'_>, name: TargetName<'_>) -> Result<Located, Failure> {
    let named =
        |name| query::space_by_id_or_slug(view.store, name).ok_or(Failure::NotFound("space"));

    let (space, hall, desk) = match name {
        TargetName::Space(space) => (named(space)?, None, None),
        TargetName::Hall(space, hall) => {
            let space = named(space)?;
            let hall = hall_named(&query::halls(view.store, space.id), hall)?.clone();
            (space, Some(hall), None)
        }
        TargetName::Desk(id) => {
            let desk = query::desk(view.store, id).ok_or(Failure::NotFound("desk"))?;
            let space = query::space(view.store, desk.space).ok_or(Failure::NotFound("space"))?;
            (space, query::hall(view.store, desk.hall), Some(desk))
        }
    };
    Ok(Located { space, hall, desk })
}
