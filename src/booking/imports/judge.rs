//! The rules for imported rows, which `apply` and the dry run share.

use super::{
    Batch, BookingRow, MAX_BOOKING_ROWS, MAX_MEMBER_ROWS, MemberRow, RowOutcome, needs_invitation,
};
use crate::{
    Stamp,
    accounts::{
        account::{Role, User},
        unproven::is_stranger,
    },
    authorization::{account_booked_for, check_role, host_booked_for, require_admin},
    bookings::{
        booking::Booking,
        judge::{Candidate, Case, Place, Rule, guests::may_host},
    },
    command::{Actor, Grid, ImportRow, Placement},
    format,
    ids::{DeskId, SpaceId, UserId},
    instant::Instant,
    keys,
    memberships::team::MAX_TEAMS,
    reply::{Kind, Refusal},
    store::Store,
};

/// The change that a row requests.
pub(crate) enum Change<New, Old> {
    Create(New),
    Update(Old),
    Nothing,
}

pub(crate) struct MemberVerdict {
    pub(crate) change: Change<(), User>,
    /// Whether the member needs an invitation, and has not been sent one.
    pub(crate) is_uninvited: bool,
}

/// Checks the conditions that apply to a batch as a whole.
pub(crate) fn batch(store: &dyn Store, actor: Actor, batch: &Batch) -> Result<(), Refusal> {
    require_admin(store, actor)?;
    match batch {
        Batch::Members { rows, .. } if rows.len() <= MAX_MEMBER_ROWS => Ok(()),
        Batch::Bookings {
            space,
            schedule_revision,
            rows,
        } if rows.len() <= MAX_BOOKING_ROWS => {
            let space = keys::SPACE
                .get(store, *space)
                .ok_or(Refusal::NotFound(Kind::Space))?;
            let current = space.schedule_revision;
            if current == *schedule_revision {
                Ok(())
            } else {
                Err(Refusal::StaleSchedule { current })
            }
        }
        _ => Err(Refusal::BadCommand),
    }
}

pub(crate) fn member(
    store: &dyn Store,
    (stamp, actor): (Stamp, Actor),
    row: &MemberRow,
) -> Result<MemberVerdict, Refusal> {
    let user = keys::USER_BY_EMAIL
        .get(store, &row.email)
        .and_then(|id| keys::USER.get(store, id));
    let old_role = user.as_ref().map_or(Role::Member, |user| user.role);
    let role = row.role.filter(|role| *role != old_role);
    if let Some(role) = role {
        check_role(store, role)?;
    }
    if let Some(plan) = row.plan {
        keys::MEMBERSHIP_PLAN
            .get(store, plan)
            .ok_or(Refusal::NotFound(Kind::MembershipPlan))?;
    }
    let team = row
        .team
        .0
        .as_ref()
        .map(|name| keys::TEAM_BY_NAME.get(store, name));
    if team == Some(None) && keys::TEAM_COUNT.get_or_default(store) >= MAX_TEAMS {
        return Err(crate::apply::full(MAX_TEAMS));
    }
    let Some(user) = user else {
        return Ok(MemberVerdict {
            change: Change::Create(()),
            is_uninvited: true,
        });
    };
    // An importer who lost their role could neither finish the import nor undo that.
    if role.is_some() && actor == Actor::Member(user.id) {
        return Err(Refusal::Forbidden);
    }
    // Anybody can register an address without proving it, and would get the role that is meant for its owner.
    let is_unproven =
        || user.email_verified_at.is_none() && keys::CREDENTIAL.get(store, user.id).is_some();
    if role.is_some_and(|role| role != Role::Member) && old_role != Role::Admin && is_unproven() {
        return Err(Refusal::EmailUnverified);
    }
    let differs = role.is_some()
        || (row.name.is_some() && row.name != user.display_name)
        || (row.plan.is_some() && row.plan != user.plan.0)
        || team.is_some_and(|team| team.is_none() || team != user.team())
        || (row.phone.0.is_some() && row.phone != user.phone);
    if differs {
        check_proven(store, stamp, &user)?;
    }
    Ok(MemberVerdict {
        is_uninvited: needs_invitation(store, &user) && !keys::INVITED.contains(store, user.id),
        change: if differs {
            Change::Update(user)
        } else {
            Change::Nothing
        },
    })
}

/// A booking that is already stored passes regardless of the current rules.
pub(crate) fn booking(
    store: &dyn Store,
    (stamp, actor): (Stamp, Actor),
    schedule: (SpaceId, u32),
    row: &BookingRow,
) -> Result<Change<(Place, Placement), Booking>, Refusal> {
    if let Some(booking) =
        stored(store, schedule.0, &row.booking).filter(|it| has_guest_of(store, it, row))
    {
        let title = || keys::booking_info::get(store, &booking).title;
        // A title is erased with its guest, and does not come back.
        let is_erased =
            || booking.is_guest() && keys::booking_info::get(store, &booking).guest.is_none();
        if row.title.is_none()
            || row.title == title()
            || format::imports_guests(stamp.format) && is_erased()
        {
            return Ok(Change::Nothing);
        }
        // Nothing would erase a title whose user is gone.
        check_holder(
            store,
            (stamp, actor),
            (booking.user, booking.is_guest()),
            booking.desk,
        )?;
        return Ok(Change::Update(booking));
    }
    match new_row(store, (stamp, actor), schedule, row) {
        Ok(place) => Ok(Change::Create(place)),
        // With their reasons, the refusals of a batch would not fit into a stored reply.
        Err(Refusal::DeskBlocked { blocked, .. }) => Err(Refusal::DeskBlocked {
            blocked,
            reason: None,
        }),
        Err(refusal) => Err(refusal),
    }
}

/// Checks that a row may give this user a booking or a title.
fn check_holder(
    store: &dyn Store,
    (stamp, actor): (Stamp, Actor),
    (user, is_guest): (UserId, bool),
    desk: DeskId,
) -> Result<(), Refusal> {
    if user == UserId::NOBODY && is_guest {
        return host_booked_for(store, (actor, stamp.format), Some(user), desk).map(drop);
    }
    check_proven(
        store,
        stamp,
        &account_booked_for(store, actor, Some(user), desk)?,
    )
}

/// A row is meant for the owner of its address, and an importer cannot vouch for each account in a file.
fn check_proven(store: &dyn Store, stamp: Stamp, user: &User) -> Result<(), Refusal> {
    if format::withholds_from_unproven(stamp.format) && is_stranger(store, user) {
        return Err(Refusal::EmailUnverified);
    }
    Ok(())
}

/// The booking by which this user has this desk for exactly this time.
fn stored(store: &dyn Store, space: SpaceId, row: &ImportRow) -> Option<Booking> {
    let sheet = keys::desk_sheet::get(store, space, row.interval.starts().day(), row.desk);
    let taken = sheet.lines().find(|taken| taken.interval == row.interval)?;
    keys::BOOKING
        .get(store, taken.booking)
        .filter(|booking| booking.user == row.user)
}

/// Whether a stored booking is for the row's guest. Fields that the row omits or that have been erased are not compared.
fn has_guest_of(store: &dyn Store, booking: &Booking, row: &BookingRow) -> bool {
    let Some(guest) = &row.guest.0 else {
        return true;
    };
    let stored = keys::booking_info::get(store, booking).guest;
    let both = stored.zip(guest.as_ref());
    booking.is_guest() && both.is_none_or(|(stored, guest)| stored.person.name == guest.name)
}

/// A row of a batch that is not stored yet.
fn new_row(
    store: &dyn Store,
    (stamp, actor): (Stamp, Actor),
    schedule: (SpaceId, u32),
    row: &BookingRow,
) -> Result<(Place, Placement), Refusal> {
    let ImportRow { user, desk, .. } = row.booking;
    let has_ended = row.booking.interval.ends() <= stamp.now;
    let is_out_of_service = || {
        keys::DESK
            .get(store, desk)
            .is_some_and(|desk| !desk.active && !desk.is_archived())
    };
    let mut rules = Rule::OF_IMPORTS.to_vec();
    if has_ended && format::imports_history_of_inactive_desks(stamp.format) && is_out_of_service() {
        rules.retain(|rule| *rule != Rule::DeskActive);
    }
    check_holder(store, (stamp, actor), (user, row.is_guest()), desk)?;
    let occupant = if row.is_guest() { UserId::NOBODY } else { user };
    let placed = place(
        store,
        (stamp, actor),
        schedule,
        &row.booking,
        (occupant, &rules),
    )?;
    if row.is_guest() && !has_ended && user != UserId::NOBODY {
        may_host(
            store,
            stamp.now,
            actor,
            (user, None),
            (desk, placed.1.month()),
        )?;
    }
    Ok(placed)
}

/// A row of [`Command::ImportBookings`](crate::Command::ImportBookings).
pub(crate) fn new_booking(
    store: &dyn Store,
    by: (Stamp, Actor),
    schedule: (SpaceId, u32),
    row: &ImportRow,
) -> Result<(Place, Placement), Refusal> {
    check_holder(store, by, (row.user, false), row.desk)?;
    place(store, by, schedule, row, (row.user, Rule::OF_IMPORTS))
}

fn place(
    store: &dyn Store,
    (stamp, actor): (Stamp, Actor),
    (space, schedule_revision): (SpaceId, u32),
    row: &ImportRow,
    (occupant, rules): (UserId, &[Rule]),
) -> Result<(Place, Placement), Refusal> {
    let (interval, slots) = (row.interval, row.slots);
    let placement = Placement {
        space,
        schedule_revision,
        interval,
        grid: Ok(Grid { slots }),
        // The booking window does not apply to imports.
        bookable_from: Instant::EPOCH,
        // A row names no week, so it may be as long as any week is.
        week: interval,
        local: row.local,
    };
    let candidate = Candidate {
        user: occupant,
        desk: row.desk,
        placement: &placement,
        moving: None,
    };
    let case = Case::of(store, stamp.now, stamp.format, candidate)?.asked_by(Some(actor));
    if !case.is_in(space) {
        return Err(Refusal::NotFound(Kind::Desk));
    }
    if case.is_over_a_week() {
        return Err(Refusal::TooLong);
    }
    let mut place = case
        .hosted_by((occupant != row.user).then_some(row.user))
        .decide(rules)?;
    // A booking that is imported after its start needs no check-in.
    place.check_in = place.check_in.filter(|_| interval.starts() > stamp.now);
    Ok((place, placement))
}

impl<New, Old> Change<New, Old> {
    pub(crate) fn outcome(&self) -> RowOutcome {
        match self {
            Change::Create(_) => RowOutcome::Created,
            Change::Update(_) => RowOutcome::Updated,
            Change::Nothing => RowOutcome::Unchanged,
        }
    }
}
