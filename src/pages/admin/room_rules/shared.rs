//! The limits that all rooms share, as after "Apply to all rooms". A room that is added gets them.

use mesto_booking::model::{RoomChange, RoomLimits};
use mesto_booking::rules::statements::itemised::shared;
use mesto_booking::values::{Added, Change};
use mesto_service::Failure;
use mesto_service::use_cases::{Floor, ShownRoom};

use crate::{
    admin::context::AdminContext,
    shared::{calls::with_retries, form::Form},
};

/// Call this after `form` has added a place. `before` is its floor without that place.
pub(in crate::admin) async fn give_to_new_rooms(
    admin_ctx: &AdminContext,
    form: &Form,
    before: &Floor,
) -> Result<(), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let is_new = |room: &ShownRoom| {
        room.desk.hall == before.hall.id && before.desks.iter().all(|old| old.id != room.desk.id)
    };
    let rooms = ctx.service().rooms_of_space(admin, before.hall.space).await?;
    let (new, others): (Vec<_>, Vec<_>) = rooms.into_iter().partition(is_new);

    // The limits of an only room may be meant for it alone.
    if others.len() < 2 {
        return Ok(());
    }

    for room in new {
        let limits = shared_limits(&others, room.space.details.slot_minutes);
        if limits != RoomLimits::default() {
            let change = RoomChange { limits: Added(Some(limits)), ..RoomChange::default() };
            let id = room.desk.id;
            let write = form.write().step(id);
            with_retries(|| {
                ctx.service().change_room(admin, &write, id, (change.clone(), Change::Keep), None)
            })
            .await?;
        }
    }
    Ok(())
}

/// The own limits that these rooms agree on, for a room with slots of this length.
fn shared_limits(rooms: &[ShownRoom], slot_minutes: u16) -> RoomLimits {
    let limits_of = |room: &ShownRoom| room.desk.room().and_then(|own| own.limits.get());
    let all: Vec<_> = rooms.iter().map(|room| limits_of(room).unwrap_or_default()).collect();

    // Lengths are counted in slots, and the rooms of different zones may have different ones.
    let length = |slots_of: fn(&RoomLimits) -> Option<Option<u16>>| {
        let minutes = rooms.iter().zip(&all).map(|(room, limits)| {
            let slot = u32::from(room.space.details.slot_minutes);
            slots_of(limits).map(|slots| slots.map(|slots| u32::from(slots) * slot))
        });
        let in_slots = |minutes: u32| {
            u16::try_from(minutes / u32::from(slot_minutes)).unwrap_or(u16::MAX).max(1)
        };
        Some(shared(minutes)??.map(in_slots))
    };

    RoomLimits {
        longest_slots: length(|limits| limits.longest_slots),
        shortest_slots: length(|limits| limits.shortest_slots),
        minimum_notice_minutes: shared(all.iter().map(|own| own.minimum_notice_minutes)).flatten(),
        cancel_notice_minutes: shared(all.iter().map(|own| own.cancel_notice_minutes)).flatten(),
        buffer_minutes: shared(all.iter().map(|own| own.buffer_minutes)).flatten(),
        check_in: shared(all.iter().map(|own| own.check_in)).flatten(),
    }
}
