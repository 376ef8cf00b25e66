//! One room: reading it with its rules and its photo, and changing them.

use super::lengths::settle_daily_hours;
use bytes::Bytes;
use mesto_booking::model::{
    Desk, DeskKind, Hall, ImageOwner, RoomChange, RoomLimits, Rules, Space,
};
use mesto_booking::values::{Added, AddedChange, Change, Code, DeskId, Since, SpaceId};
use mesto_booking::{Command, query};

use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, Viewer, Write, boxed};
use crate::use_cases::{Image, Service};

#[derive(Debug, Clone)]
pub struct ShownRoom {
    pub desk: Desk,
    pub hall: Hall,
    /// With the hours and rules that the room has.
    pub space: Space,
    /// The rules that it would have without its own.
    pub inherited: Rules,
    /// Whether the public can ask for it now. A team's room cannot be asked for, whatever its rule
    /// says.
    pub is_open_to_requests: bool,
}

impl Service {
    /// A room that is not archived, with its hall and its rules.
    #[boxed]
    pub async fn room(
        &self,
        viewer: Viewer,
        consistency: Consistency,
        id: DeskId,
    ) -> Result<Indexed<ShownRoom>, Failure> {
        self.read(viewer, consistency, |view| show_room(view, id))
            .await?
            .found_or(Failure::NotFound("desk"))
    }

    /// The rooms of a space that are not archived.
    #[boxed]
    pub async fn rooms_of_space(
        &self,
        admin: &Admin,
        space: SpaceId,
    ) -> Result<Vec<ShownRoom>, Failure> {
        let read = self.read_as_admin(admin, |view| {
            let desks = query::desks_of_space(view.store, space).into_iter();
            let rooms = desks.filter(|desk| desk.kind() == DeskKind::Room);
            rooms.filter_map(|room| show_room(view, room.id)).collect()
        });
        Ok(read.await?.value)
    }

    /// A room's photo, for those who can see the room, and for everybody if the public can ask for
    /// it.
    #[boxed]
    pub async fn room_photo(
        &self,
        viewer: Viewer,
        consistency: Consistency,
        id: DeskId,
    ) -> Result<Indexed<Image>, Failure> {
        let is_public = self
            .read(Viewer::System, consistency, |view| {
                room_in_use(view, id)
                    .is_some_and(|room| query::is_open_to_requests(view.store, &room))
            })
            .await?
            .value;

        // The first read has established the consistency.
        let reader = if is_public { Viewer::System } else { viewer };
        self.read(reader, Consistency::LOCAL, |view| {
            self.image_in(view, room_in_use(view, id)?.room()?.photo?)
        })
        .await?
        .found_or(Failure::NotFound("image"))
    }

    /// Changes a room, and its code. `photo` is an uploaded file, which replaces its photo.
    ///
    /// # Errors
    /// Fails if there is no such room, and at the field `/image` if the file is not a usable image.
    #[boxed]
    pub async fn change_room(
        &self,
        admin: &Admin,
        write: &Write,
        desk: DeskId,
        (mut change, code): (RoomChange, Change<Code>),
        photo: Option<Bytes>,
    ) -> Result<Indexed<Desk>, Failure> {
        if let Some(limits) = change.limits.as_mut() {
            let stored = self.desk(admin, Consistency::Linearizable, desk).await?.value;
            self.settle_limits(limits, &stored)?;
        }

        if let Err(failure) = self.check_rules_of_room(desk, &change) {
            let proposed = self.replay_or(admin.actor(), write, failure).await?;
            return self.after(&proposed, |view| query::desk(view.store, desk)).await;
        }

        let mut image = None;
        if let Some(file) = photo {
            let converted = self.convert_image(ImageOwner::Room(Since, desk), file).await?;
            change.photo = Change::Set(converted.info.id);
            image = Some(converted);
        }

        let command = Command::ChangeRoom { since: Since, desk, change, code: AddedChange(code) };
        let proposed = self.propose_with_image(admin, write, image.as_ref(), command).await?;
        self.after(&proposed, |view| query::desk(view.store, desk)).await
    }

    /// Checks new limits of a room as [`Self::change_room`] would, and saves nothing.
    ///
    /// # Errors
    /// Nobody could book the room under them.
    pub fn check_room_limits(&self, room: &Desk, mut limits: RoomLimits) -> Result<(), Failure> {
        self.settle_limits(&mut limits, room)?;
        let change = RoomChange { limits: Added(Some(limits)), ..RoomChange::default() };
        self.check_rules_of_room(room.id, &change)
    }

    /// Reduces the limits that a request states for a room to those to store.
    fn settle_limits(&self, limits: &mut RoomLimits, stored: &Desk) -> Result<(), Failure> {
        let slot_minutes = self.slot_minutes_at(stored)?;
        self.settle(&mut limits.lengths, stored.own_limits().lengths, [slot_minutes; 2]);
        settle_daily_hours(&mut limits.hours_per_day, stored.own_limits().hours_per_day);
        Ok(())
    }
}

fn show_room(view: &ReadView<'_>, id: DeskId) -> Option<ShownRoom> {
    let desk = room_in_use(view, id)?;
    let mut without_own_rules = desk.clone();
    without_own_rules.room = Added(None);

    Some(ShownRoom {
        hall: query::hall(view.store, desk.hall)?,
        space: Space::clone(&*query::space_at_desk(view.store, &desk)?),
        inherited: query::space_at_desk(view.store, &without_own_rules)?.details.rules,
        is_open_to_requests: query::is_open_to_requests(view.store, &desk),
        desk,
    })
}

/// Returns a desk if it is a room, and neither it nor its space is archived.
fn room_in_use(view: &ReadView<'_>, id: DeskId) -> Option<Desk> {
    let desk = query::desk(view.store, id)
        .filter(|desk| desk.kind() == DeskKind::Room && !desk.is_archived())?;
    (!query::space(view.store, desk.space)?.is_archived()).then_some(desk)
}
