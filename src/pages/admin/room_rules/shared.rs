//! The limits that all rooms share, as after "Apply to all rooms". A room that is added gets them.

use mesto_booking::model::{Lengths, RoomChange, RoomLimits};
use mesto_booking::rules::statements::itemised::shared;
use mesto_booking::values::{Added, AddedChange, Change};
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

    let limits = shared_limits(&others);
    for room in new {
        // Its zone may have slots or hours under which nobody could meet them.
        let can_be_met = ctx.service().check_room_limits(&room.desk, limits).is_ok();
        if limits != RoomLimits::default() && can_be_met {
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

/// The own limits that these rooms agree on.
fn shared_limits(rooms: &[ShownRoom]) -> RoomLimits {
    // The rooms of different zones may have different slots.
    let limits_of = |room: &ShownRoom| {
        let own = room.desk.own_limits();
        let lengths = own.lengths.map(|length| length.in_minutes(room.space.details.slot_minutes));
        RoomLimits { lengths, ..own }
    };
    let all: Vec<_> = rooms.iter().map(limits_of).collect();

    RoomLimits {
        lengths: Lengths {
            longest: shared(all.iter().map(|own| own.lengths.longest)).unwrap_or_default(),
            shortest: shared(all.iter().map(|own| own.lengths.shortest)).unwrap_or_default(),
        },
        hours_per_day: AddedChange(
            shared(all.iter().map(|own| *own.hours_per_day)).unwrap_or_default(),
        ),
        minimum_notice_minutes: shared(all.iter().map(|own| own.minimum_notice_minutes)).flatten(),
        cancel_notice_minutes: shared(all.iter().map(|own| own.cancel_notice_minutes)).flatten(),
        buffer_minutes: shared(all.iter().map(|own| own.buffer_minutes)).flatten(),
        check_in: shared(all.iter().map(|own| own.check_in)).flatten(),
    }
}
