//! New rules of a time zone keep every upcoming booking's local time, or tell of its loss.

use std::collections::BTreeSet;

use jiff::tz::TimeZone;
use mesto_booking::model::{Booking, EventKind};
use mesto_booking::query;
use mesto_booking::values::{BookingId, HOUR_MS};

use super::{
    Checked, Law,
    world::{World, timestamp},
};

pub(super) async fn change_rules(world: &mut World) -> Checked {
    let space = world.space();
    if space.details.time_zone.as_str() != "Europe/Berlin" || space.is_archived() {
        return Ok(());
    }

    // The other laws count by Berlin's rules, so those return before they are checked.
    let is_behind = world.bookings().len().is_multiple_of(2);
    let other = if is_behind { "Europe/Lisbon" } else { "Europe/Athens" };
    replace_rules(world, "Europe/Berlin", other).await?;
    replace_rules(world, other, "Europe/Berlin").await
}

async fn replace_rules(world: &mut World, former_zone: &str, zone: &str) -> Checked {
    let space = world.space();
    let before = world.bookings();
    let index = world.index();
    world.log.push(format!("the rules become those of {zone}"));
    world.app.replace_time_zone(former_zone, zone);
    let searched = world.app.service.keep_local_times().await;
    Law::GivingBack.require(searched.is_ok(), "the shifts fail", &searched)?;

    let lost = lost_since(world, index);
    let after = world.bookings();
    let new_rules = TimeZone::get(zone).expect("a time zone");
    let can_shift = |booking: &&Booking| {
        let is_far_enough = booking.interval.starts() > world.now().plus_ms(HOUR_MS);
        booking.space == space.id && booking.is_active() && is_far_enough
    };
    for old in before.iter().filter(can_shift) {
        let new = after.iter().find(|new| new.id == old.id).expect("it stays");
        let clock = timestamp(new.interval.starts()).to_zoned_datetime(new_rules.clone());
        let minute = i32::from(clock.hour()) * 60 + i32::from(clock.minute());
        let keeps_time = minute == i32::from(old.local.minute);

        let keeps_rest = (new.desk, new.user, new.approval) == (old.desk, old.user, old.approval);
        let holds = keeps_rest && (keeps_time || lost.contains(&old.id));
        Law::GivingBack.require(holds, "new rules move a booking unannounced", (old, new))?;
    }

    let active: Vec<_> = after.iter().filter(|booking| booking.is_active()).collect();
    for (position, one) in active.iter().enumerate() {
        let mut on_desk = active[..position].iter().filter(|other| other.desk == one.desk);
        let overlap = on_desk.find(|other| other.interval.overlaps(one.interval));
        Law::GivingBack.require(overlap.is_none(), "a shift books twice", (one, overlap))?;
    }
    Ok(())
}

/// The bookings that were announced to have lost their local times after a log index.
fn lost_since(world: &World, index: u64) -> BTreeSet<BookingId> {
    let last = world.index();
    world.app.look(|store| {
        let events = (index..=last).flat_map(|entry| query::events_of_entry(store, entry));
        let lost = events.filter_map(|event| match event.kind {
            EventKind::TimeZoneRulesChanged { booking, lost: Some(_), .. } => Some(booking),
            _ => None,
        });
        lost.collect()
    })
}
