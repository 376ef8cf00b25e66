//! Queries of spaces, halls, zones, desks and their availability.

use super::{Blocked, Page, Taken, page};
use crate::model::bookings::recheck;
use crate::model::spaces::layout::digest_of_names;
use crate::model::{
    Block, Booking, Desk, DeskCode, FormerLayout, Hall, Question, Space, ZoneRules,
};
use crate::store::{Store, keys};
use crate::values::{
    BlockId, DeskId, HallId, Instant, Interval, MINUTE_MS, Slug, SpaceId, ZoneId, ids,
};
use std::{collections::BTreeMap, ops::RangeInclusive, sync::Arc};

pub fn space(store: &dyn Store, id: SpaceId) -> Option<Space> {
    keys::SPACE.get(store, id)
}

/// A desk's space, with the hours and rules of the desk's zone.
pub fn space_at_desk(store: &dyn Store, desk: &Desk) -> Option<Arc<Space>> {
    let space = keys::space::get_shared(store, desk.space)?;
    Some(match zone_rules(store, desk) {
        None => space,
        zone => Arc::new(Space::clone(&space).for_zone(zone.as_ref())),
    })
}

/// A digest of the names of a space's halls, and of the labels of a hall's desks.
pub fn names_digest(store: &dyn Store, halls_of: Option<SpaceId>, desks_of: Option<HallId>) -> u64 {
    let halls = halls_of.map_or_default(|space| halls(store, space));
    let desks =
        desks_of.and_then(|id| hall(store, id)).map_or_default(|hall| desks_of_hall(store, &hall));

    let names = halls.iter().map(|hall| hall.name.as_str());
    digest_of_names(names.chain(desks.iter().map(|desk| desk.label.as_str())))
}

/// The space that a path names, by id or by slug.
pub fn space_by_id_or_slug(store: &dyn Store, name: &str) -> Option<Space> {
    space(store, space_id(store, name)?)
}

/// Parses `name` as a space id, whether or not that space exists, or else looks it up as a slug.
pub fn space_id(store: &dyn Store, name: &str) -> Option<SpaceId> {
    let by_slug = || keys::SPACE_BY_SLUG.get(store, &name.parse::<Slug>().ok()?);
    name.parse().ok().or_else(by_slug)
}

/// Spaces, oldest first; `after` is the last one of the page before.
pub fn spaces(store: &dyn Store, after: Option<SpaceId>, limit: usize) -> Page<Space, SpaceId> {
    page(limit, |limit| keys::SPACE.list(store, after, limit), |space| space.id)
}

/// As [`spaces`], without the archived ones.
pub fn spaces_in_use(
    store: &dyn Store,
    mut after: Option<SpaceId>,
    limit: usize,
) -> Page<Space, SpaceId> {
    // Archived spaces do not count towards the limit, so filling a page may take several scans.
    let list = |limit: usize| {
        let mut found = Vec::new();
        while found.len() < limit {
            let more = keys::SPACE.list(store, after, limit);
            let is_last = more.len() < limit;
            after = more.last().map(|space| space.id);
            found.extend(more.into_iter().filter(|space| !space.is_archived()));
            if is_last {
                break;
            }
        }
        found
    };
    page(limit, list, |space| space.id)
}

/// The rules that a desk has in place of its space's, if any.
pub fn zone_rules(store: &dyn Store, desk: &Desk) -> Option<ZoneRules> {
    keys::zone_rules::of_desk(store, desk)
}

/// The own rules of all zones of a space that have some.
pub fn zone_rules_of_space(store: &dyn Store, space: SpaceId) -> BTreeMap<ZoneId, ZoneRules> {
    keys::zone_rules::of_space(store, space)
}

pub fn hall(store: &dyn Store, id: HallId) -> Option<Hall> {
    keys::HALL.get(store, (keys::HALL_BY_ID.get(store, id)?, id))
}

/// The halls of a space, oldest first.
pub fn halls(store: &dyn Store, space: SpaceId) -> Vec<Hall> {
    keys::HALL.all_of(store, space)
}

pub fn desk(store: &dyn Store, id: DeskId) -> Option<Desk> {
    keys::DESK.get(store, id)
}

/// Returns the code in a desk's QR code, or `None` before the cluster's first sign-in.
pub fn desk_code(store: &dyn Store, desk: DeskId) -> Option<DeskCode> {
    Some(DeskCode::of(&keys::CHECK_IN_SECRET.get(store)?, desk))
}

/// The desks of a space, hall by hall, the inactive ones included.
pub fn desks_of_space(store: &dyn Store, space: SpaceId) -> Vec<Desk> {
    let desks = keys::DESK_OF_SPACE.all_under(store, space);
    desks.into_iter().filter_map(|id| desk(store, id)).collect()
}

/// How many desks a space has, the inactive ones included.
pub fn number_of_desks(store: &dyn Store, space: SpaceId) -> usize {
    keys::DESK_OF_SPACE.all_under(store, space).len()
}

/// The desks of a hall, the inactive ones included.
pub fn desks_of_hall(store: &dyn Store, hall: &Hall) -> Vec<Desk> {
    let desks = keys::DESK_OF_SPACE.all_of(store, (hall.space, hall.id));
    desks.into_iter().filter_map(|id| desk(store, id)).collect()
}

/// Returns the taken intervals of a space's desks within a span, ordered by desk and then by start.
/// Each booking appears once, with its whole interval. Costs one scan for each UTC day that the
/// span touches.
pub fn occupied(store: &dyn Store, space: SpaceId, span: Interval) -> BTreeMap<DeskId, Vec<Taken>> {
    occupied_among(store, space, &keys::desk_timetable::ALL_DESKS, span)
}

/// Like [`occupied`], for the desks in a range of ids. Desks that were created together, as most of
/// a hall's are, have adjacent ids.
pub fn occupied_among(
    store: &dyn Store,
    space: SpaceId,
    desks: &RangeInclusive<DeskId>,
    span: Interval,
) -> BTreeMap<DeskId, Vec<Taken>> {
    let mut occupied: BTreeMap<DeskId, Vec<Taken>> = BTreeMap::new();
    for day in span.days() {
        for (desk, timetable) in keys::desk_timetable::of_desks(store, space, day, desks) {
            occupied.entry(desk).or_default().extend(timetable.overlapping(span));
        }
    }

    occupied.retain(|_, rows| {
        // An interval that spans midnight is on the timetables of both days.
        rows.dedup();
        !rows.is_empty()
    });
    occupied
}

/// Returns the log index of the last change that affects a space's availability `around` some time,
/// or a later index. Returns `None` if the store does not track changes.
pub fn free_desks_changed_at(
    store: &dyn Store,
    space: SpaceId,
    around: Option<Interval>,
) -> Option<u64> {
    let days = around.into_iter().flat_map(Interval::days);
    let timetables =
        days.map(|day| store.changed_at(&keys::desk_timetable::day_prefix(space, day)));
    timetables.fold(layouts_changed_at(store), |latest, changed| Some(latest?.max(changed?)))
}

/// Returns the log index of the last change to the layout of any space, or a later index. Returns
/// `None` if the store does not track changes.
pub fn layouts_changed_at(store: &dyn Store) -> Option<u64> {
    store.changed_at(keys::LAYOUT_MARK)
}

/// When a desk is taken within a span of time, in order.
pub fn desk_occupied(store: &dyn Store, desk: &Desk, span: Interval) -> Vec<Taken> {
    let mut rows: Vec<Taken> = Vec::new();
    for day in span.days() {
        let timetable = keys::desk_timetable::get(store, desk.space, day, desk.id);
        for taken in timetable.overlapping(span) {
            // An interval that spans midnight is on the timetables of both days.
            if rows.last() != Some(&taken) {
                rows.push(taken);
            }
        }
    }
    rows
}

/// Returns the blocked intervals of a space's desks, in order of start. Blocks that have ended may
/// be included.
pub fn blocked(store: &dyn Store, space: SpaceId) -> BTreeMap<DeskId, Vec<Blocked>> {
    keys::block_timetable::of_space(store, space)
}

/// A block of a space.
pub fn block(store: &dyn Store, space: SpaceId, id: BlockId) -> Option<Block> {
    keys::BLOCK.get(store, (space, id))
}

/// The explanation of a block for those whose plans it ends: its notice, or else its reason.
pub fn reason_of_block(store: &dyn Store, space: SpaceId, id: BlockId) -> Option<String> {
    let notice = keys::notice::of_entry(store, ids::index_of(id.number()));
    notice.map(String::from).or_else(|| block(store, space, id)?.reason.map(String::from))
}

/// The blocks of a space, oldest first, including those that ended recently; `after` is the last
/// one of the page before.
pub fn blocks(
    store: &dyn Store,
    space: SpaceId,
    after: Option<BlockId>,
    limit: usize,
) -> Page<Block, BlockId> {
    page(limit, |limit| keys::BLOCK.list_of(store, space, after, limit), |block| block.id)
}

/// The blocks of a space that have not ended, in order of end; `after` is the last one of the page
/// before.
pub fn blocks_by_end(
    store: &dyn Store,
    space: SpaceId,
    after: Option<BlockCursor>,
    limit: usize,
    now: Instant,
) -> Page<Block, BlockCursor> {
    let after = after.unwrap_or((now, BlockId::from_number(u64::MAX)));
    let read = |id| {
        keys::BLOCK.get(store, (space, id)).expect("the order of ends names blocks that are there")
    };
    let list = |limit| {
        let ids = keys::block_by_end::ending_after(store, space, after, limit);
        ids.into_iter().map(read).collect()
    };
    page(limit, list, |block| (block.interval.ends(), block.id))
}

/// A desk's space, zone rules and neighbouring desks, all read from the same state. A hall has
/// hundreds of desks, so frequent callers should cache these.
#[derive(Clone, Copy, Debug)]
pub struct Surroundings<'a> {
    pub space: &'a Space,
    /// As [`zone_rules_of_space`] gives them.
    pub zone_rules: &'a BTreeMap<ZoneId, ZoneRules>,
    /// All desks of its hall.
    pub desks: &'a [Desk],
}

/// Desks of the same hall and kind that are active, open at the same times, not blocked, and free
/// in the interval with their buffers around it: the nearest first. Their timetables are read
/// lazily.
pub fn alternatives<'a>(
    store: &'a dyn Store,
    desk: &Desk,
    surroundings: Surroundings<'a>,
    interval: Interval,
) -> impl Iterator<Item = &'a Desk> + use<'a> {
    let Surroundings { space, zone_rules, desks } = surroundings;
    let rules_of = move |desk: &Desk| desk.zone.and_then(|zone| zone_rules.get(&zone));
    let hours = |desk: &Desk| {
        let rules = rules_of(desk).filter(|rules| rules.has_hours());
        rules.map(|rules| (&rules.opening_hours, &rules.closures))
    };

    let mut candidates = Vec::from_iter(desks);
    candidates.retain(|other| other.active && other.id != desk.id && hours(other) == hours(desk));
    candidates.retain(|other| other.kind == desk.kind);
    candidates.sort_by_cached_key(|other| (distance_squared(desk, other), other.id));

    // `is_free` reads the store, so it runs only for as many desks as the caller takes.
    let is_free = move |other: &&Desk| {
        let blocks = keys::block_timetable::get(store, other.space, other.id);
        let buffer_minutes = other.limits(space, zone_rules).buffer_minutes;
        let around = interval.widened(u64::from(buffer_minutes) * MINUTE_MS);
        blocks.iter().all(|blocked| !blocked.interval.overlaps(interval))
            && desk_occupied(store, other, around).is_empty()
    };
    candidates.into_iter().filter(is_free)
}

/// The questions of a desk's zone, or else of its space.
pub fn questions_at(store: &dyn Store, desk: &Desk) -> Vec<Question> {
    let own = zone_rules(store, desk).and_then(|rules| rules.own_questions().cloned());
    let of_space =
        || Some(keys::space::get_shared(store, desk.space)?.details.questions().to_vec());
    own.or_else(of_space).unwrap_or_default()
}

/// When a desk is blocked, in order of start; some blocks that have ended may be among them.
pub fn desk_blocked(store: &dyn Store, desk: &Desk) -> Vec<Blocked> {
    keys::block_timetable::get(store, desk.space, desk.id)
}

fn distance_squared(a: &Desk, b: &Desk) -> u64 {
    let dx = u64::from(a.at.x.abs_diff(b.at.x));
    let dy = u64::from(a.at.y.abs_diff(b.at.y));
    dx * dx + dy * dy
}

/// A position in the order of blocks by their end.
pub type BlockCursor = (Instant, BlockId);

/// The former states of a space's layout, in the order in which they ended.
pub fn former_layouts(store: &dyn Store, space: SpaceId) -> Vec<FormerLayout> {
    keys::FORMER_LAYOUT.all_of(store, space)
}

/// The unfinished recheck of a space.
pub fn recheck(store: &dyn Store, space: SpaceId) -> Option<recheck::RecheckProgress> {
    keys::RECHECK.get(store, space)
}

/// The unfinished rechecks, in order of space.
pub fn rechecks(store: &dyn Store, limit: usize) -> Vec<recheck::RecheckProgress> {
    keys::RECHECK.list(store, None, limit)
}

/// Whether a booking's desk has got another label or kind since the booking last changed.
pub fn is_renamed_since(store: &dyn Store, booking: &Booking) -> bool {
    keys::RENAMED_DESK.get(store, booking.desk) > Some(booking.index)
}
