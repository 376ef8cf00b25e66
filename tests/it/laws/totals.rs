//! Law 5: allowances, usage and statistics equal a recount of the bookings.

use std::collections::BTreeMap;

use jiff::{ToSpan, civil::Date, tz::TimeZone};
use mesto_booking::Interval;
use mesto_booking::model::Booking;
use mesto_booking::values::MINUTE_MS;
use serde_json::Value;

use super::{
    Checked, Law,
    charges::unshared,
    terms::zone_of,
    world::{MEMBERS, World, instant, items},
};

fn month_in(first: Date, zone: &TimeZone) -> Interval {
    let midnight =
        |date: Date| instant(date.to_zoned_datetime(zone.clone()).expect("a day").timestamp());
    Interval::new(midnight(first), midnight(first + 1.month())).expect("in order")
}

fn sum(numbers: &Value) -> u64 {
    let numbers = numbers.as_object().into_iter().flat_map(|it| it.values());
    numbers.filter_map(Value::as_u64).sum()
}

pub(super) async fn recount(world: &mut World) -> Checked {
    let all = world.bookings();
    let main = world.space().id;
    let charged = super::charges::as_charged(world);
    world.log.push("recount".to_owned());
    for first in [Date::constant(2026, 3, 1), Date::constant(2026, 4, 1)] {
        let month = first.strftime("%Y-%m").to_string();
        let month_of = |it: &Booking| month_in(first, &zone_of(world, it));
        let within = BTreeMap::from_iter(
            all.iter().chain(&charged).map(|it| ((it.id, it.space), month_of(it))),
        );
        let count_minutes =
            |all: &[Booking], has_waived: bool, wanted: &dyn Fn(&Booking) -> bool| -> u64 {
                let counted = all.iter().filter(|it| it.is_active() && wanted(it));
                let parts = counted.clone().flat_map(|booking| {
                    let time = if has_waived {
                        vec![booking.interval]
                    } else {
                        unshared(booking, counted.clone())
                    };
                    let month = within[&(booking.id, booking.space)];
                    time.into_iter().filter_map(move |part| part.intersection(month))
                });
                parts.map(|part| part.length_ms() / MINUTE_MS).sum()
            };
        let mut usages =
            vec![world.get("operator", format!("/admin/usage?month={month}")).await?.body];
        // A closed month keeps its figures, and those of one space are always the present ones.
        let is_closed = usages[0]["closed_at"].is_string();
        let payer = |it: &Booking| {
            let first = world.history.owners.get(&it.id).filter(|_| !is_closed);
            *first.unwrap_or(&it.user)
        };
        if is_closed {
            usages.clear();
            for space in ["spree", "thames"] {
                usages.push(
                    world
                        .get("operator", format!("/admin/usage?month={month}&space={space}"))
                        .await?
                        .body,
                );
            }
        }
        for name in MEMBERS {
            let id = world.user(name).id;
            let rows = usages
                .iter()
                .flat_map(|it| items(&it["members"]))
                .filter(|row| row["user"] == id.to_string());
            let of_row = |row: &Value| {
                sum(&row["minutes"])
                    + sum(&row["guest_minutes"])
                    + row["upcoming_minutes"].as_u64().unwrap_or(0)
            };
            let shown = rows.map(of_row).sum::<u64>();
            let counted = count_minutes(&charged, false, &|it| payer(it) == id);
            Law::Totals.require(
                shown == counted,
                "the usage differs from a recount",
                (name, &month, shown, counted),
            )?;
            let plan = world.get(name, format!("/me/plan?month={month}")).await?;
            let shown = &plan.body["booked_minutes"];
            let counted = count_minutes(&charged, true, &|it| it.occupant() == id);
            let holds = !plan.status.is_success() || *shown == counted;
            Law::Totals.require(
                holds,
                "an allowance differs from a recount",
                (name, &month, shown, counted),
            )?;
        }
        let path = format!("/admin/spaces/spree/analytics?from={month}&to={month}");
        let total = world.get("operator", path).await?.body["total"].take();
        let begun = Vec::from_iter(all.iter().filter(|it| {
            it.space == main && within[&(it.id, it.space)].contains(it.interval.starts())
        }));
        let count =
            |wanted: fn(&Booking) -> bool| begun.iter().filter(|it| wanted(it)).count() as u64;
        let until_released = begun
            .iter()
            .filter_map(|it| Some(it.released_at?.ms_since(it.interval.starts()) / MINUTE_MS));
        // The statistics divide a booking only at a month's end of the present time zone, and else
        // count it where it began.
        let present = month_in(first, &world.time_zone());
        let in_statistics =
            all.iter().filter(|it| it.space == main && it.is_active()).filter_map(|it| {
                let is_divided = it.interval.overlaps(present) && !present.covers(it.interval);
                if is_divided {
                    it.interval.intersection(present)
                } else {
                    begun.contains(&it).then_some(it.interval)
                }
            });
        let booked_minutes: u64 = in_statistics.map(|it| it.length_ms() / MINUTE_MS).sum();
        for (name, counted) in [
            ("bookings", count(|it| it.cancelled_at.is_none())),
            ("cancelled", count(|it| it.cancelled_at.is_some() && it.is_void.is_none())),
            ("no_shows", count(|it| it.released_at.is_some())),
            ("minutes", booked_minutes + until_released.sum::<u64>()),
        ] {
            let kind = format!("the statistics differ from a recount in {name}");
            Law::Totals.require(total[name] == counted, kind, (&month, &total[name], counted))?;
        }
    }
    Ok(())
}
