//! Bulk import of bookings into one space, as one command.

use std::collections::BTreeMap;

use mesto_booking::model::{GridRefusal, ImportRow, Space};
use mesto_booking::values::{DAY_MINUTES, DeskId, LocalStart, MINUTE_MS, UserId, ZoneId};
use mesto_booking::{Command, Instant, Interval, Refusal, query};

use super::placement::{beyond_the_calendar, in_list, interval};
use crate::shared::{Admin, Failure, Indexed, MAX_CHECKED_MS, ReadView, Schedule, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::accounts::user_list::user_named;
use crate::use_cases::write::outcome;

/// One row of an import.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImportLine {
    /// The user, by id or email address.
    pub user: String,
    pub desk: DeskId,
    pub starts_at: Instant,
    /// Until when; one slot if left out.
    pub ends_at: Option<Instant>,
}

/// The result of an import.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Imported {
    /// How many rows were booked.
    pub accepted: u32,
    /// How many rows were refused.
    pub refused: u32,
    /// The first refused rows, numbered from 0, each with its refusal.
    pub first_refusals: Vec<(u16, Refusal)>,
}

/// An interval on the grid with its slot count and local start, or the reason why it is invalid.
type OnGrid = Result<(Interval, u16, LocalStart), Failure>;

impl Service {
    /// Imports many bookings into one space; rows that the state machine refuses are left out.
    ///
    /// # Errors
    /// Fails if the space or a user is not known or a row does not lie on the grid.
    #[boxed]
    pub async fn import(
        &self,
        admin: &Admin,
        write: &Write,
        space: &str,
        lines: &[ImportLine],
    ) -> Result<Indexed<Imported>, Failure> {
        let prepare = || async {
            let read = |view: &ReadView<'_>| import_command(view, space, lines);
            let command = self.read_as_admin(admin, read).await?.value?;
            Ok((command, ()))
        };
        let proposed = self.propose_by_schedule(admin.actor(), write, prepare).await.decided?;

        outcome!(proposed, Imported { accepted, refused, first_refusals } => {
            Imported { accepted, refused, first_refusals }
        })
    }
}

/// Resolves the user of each line, and places its time on the grid of its desk.
fn import_command(
    view: &ReadView<'_>,
    space: &str,
    lines: &[ImportLine],
) -> Result<Command, Failure> {
    let space = query::space_by_id_or_slug(view.store, space).ok_or(Failure::NotFound("space"))?;
    let zones = query::zone_rules_of_space(view.store, space.id);

    // The space's settings for desks without zone rules, and for each zone that has rules.
    let mut variants: BTreeMap<Option<ZoneId>, Space> =
        zones.iter().map(|(zone, own)| (Some(*zone), space.clone().for_zone(Some(own)))).collect();
    variants.insert(None, space.clone());
    let schedules = variants
        .iter()
        .map(|(zone, space)| Ok((*zone, Schedule::of(space)?)))
        .collect::<Result<BTreeMap<Option<ZoneId>, Schedule<'_>>, Failure>>()?;

    // Many lines share a desk, a user or a time, so each is looked up once.
    let mut zone_of_desk: BTreeMap<DeskId, Option<ZoneId>> = BTreeMap::new();
    let mut users: BTreeMap<&str, Option<UserId>> = BTreeMap::new();
    let mut grid: BTreeMap<(Option<ZoneId>, Instant, Option<Instant>), OnGrid> = BTreeMap::new();

    let mut rows = Vec::with_capacity(lines.len());
    for (number, line) in lines.iter().enumerate() {
        let user = users
            .entry(line.user.as_str())
            .or_insert_with(|| user_named(view, &line.user).map(|user| user.id))
            .ok_or_else(|| {
                let pointer = format!("/bookings/{number}/user");
                Failure::field(&pointer, "not_found", "there is no such user")
            })?;

        let zone = *zone_of_desk.entry(line.desk).or_insert_with(|| {
            let desk = query::desk(view.store, line.desk)?;
            desk.zone.filter(|zone| zones.contains_key(zone))
        });
        let span = grid
            .entry((zone, line.starts_at, line.ends_at))
            .or_insert_with(|| on_grid(&schedules[&zone], line.starts_at, line.ends_at));
        let (interval, slots, local) =
            span.clone().map_err(|failure| in_list(failure, "/bookings", number))?;

        rows.push(ImportRow {
            user,
            desk: line.desk,
            interval,
            slots,
            local: schedules[&zone].with_clock_change(view.format, interval, local),
        });
    }

    Ok(Command::ImportBookings {
        space: space.id,
        schedule_revision: space.schedule_revision,
        rows,
    })
}

/// Places an imported time on the grid, or returns the error of the field that does not fit.
pub(crate) fn on_grid(
    schedule: &Schedule<'_>,
    starts_at: Instant,
    ends_at: Option<Instant>,
) -> OnGrid {
    let place = |ends_at| {
        let interval = interval(starts_at, ends_at, "/ends_at")?;
        schedule.place(interval).ok_or_else(beyond_the_calendar)
    };

    let first_end = schedule.slot_end(starts_at);
    let ends_at = ends_at.map(|at| exclusive_end(schedule, at));
    let placement = place(ends_at.unwrap_or(first_end))?;
    if placement.interval.length_ms() > MAX_CHECKED_MS {
        let why = "the longest booking is a week (7 days); split it into several";
        return Err(Failure::field("/ends_at", "too_long", why));
    }

    let (code, why) = match placement.grid {
        Ok(grid) => return Ok((placement.interval, grid.slots, placement.local)),
        Err(GridRefusal::OffGrid) => ("off_grid", "it is not made of whole slots"),
        Err(GridRefusal::OutsideOpeningHours) => {
            ("outside_opening_hours", "the space is not open for all of that time")
        }
        Err(GridRefusal::Closed) => ("closed", "the space is closed on a date of that time"),
    };

    // If the first slot alone fits, the end is at fault.
    let starts_well = place(first_end)?.grid.is_ok();
    let pointer = if starts_well { "/ends_at" } else { "/starts_at" };
    Err(Failure::field(pointer, code, why))
}

/// Converts an inclusive end to an exclusive one. Other systems export the last second of a
/// booking, or 23:59, where Mesto has the moment after it.
fn exclusive_end(schedule: &Schedule<'_>, at: Instant) -> Instant {
    const SECOND_MS: u64 = 1_000;
    let into_minute_ms = at.as_ms() % MINUTE_MS;
    let clock = schedule.clock(at);
    let ends_day = clock.is_some_and(|clock| clock.minute == DAY_MINUTES - 1);

    if ends_day || into_minute_ms == MINUTE_MS - SECOND_MS {
        at.plus_ms(MINUTE_MS - into_minute_ms)
    } else {
        at
    }
}
