//! Constructors of common commands, with their optional fields unset.

use mesto_booking::model::{
    DeskDraft, HallDraft, ImportRow, SpaceDetails, WantedDesks, ZonePlacements,
};
use mesto_booking::values::{BookingId, DAY_MS, DeskId, HallId, SpaceId, TokenHash, UserId};
use mesto_booking::{Actor, Command, DedupKey, Envelope, Fingerprint, Placement};

/// Returns the bytes of a log entry with this command.
pub(crate) fn encode(dedup: DedupKey, actor: Actor, command: Command) -> Vec<u8> {
    let envelope = Envelope {
        step: Default::default(),
        month: Default::default(),
        timing: Default::default(),
        max_amount: Default::default(),
        dedup,
        fingerprint: Fingerprint::of(&[]),
        actor,
        command,
        draw: None,
    };
    envelope.encode()
}

pub(crate) fn put_space(space: Option<SpaceId>, details: SpaceDetails) -> Command {
    Command::PutSpace { space, details, expected_revision: None }
}

pub(crate) fn put_hall(space: SpaceId, hall: Option<HallId>, draft: HallDraft) -> Command {
    Command::PutHall { space, hall, draft, expected_version: None, names_seen: Default::default() }
}

pub(crate) fn put_desks(hall: HallId, desks: Vec<DeskDraft>) -> Command {
    Command::PutDesks { hall, desks, names_seen: Default::default() }
}

pub(crate) fn book(desk: DeskId, placement: Placement) -> Command {
    Command::CreateBooking { for_user: None, desk, placement }
}

pub(crate) fn cancel(booking: BookingId) -> Command {
    Command::CancelBooking { booking, expected_version: None }
}

/// Imports into a space whose schedule has not changed since it was created.
pub(crate) fn import(space: SpaceId, rows: Vec<ImportRow>) -> Command {
    Command::ImportBookings { space, schedule_revision: 1, rows }
}

/// Waits for one desk, or for any desk of the hall.
pub(crate) fn join_waitlist(
    hall: HallId,
    desk: Option<DeskId>,
    placement: Placement,
    hold: bool,
) -> Command {
    Command::JoinWaitlist {
        answers: Default::default(),
        details: Default::default(),
        for_user: None,
        wanted: WantedDesks {
            hall,
            zone: None,
            desk,
            kind: Default::default(),
            features: Default::default(),
        },
        placements: ZonePlacements { space: placement, zones: Vec::new() },
        hold,
        moves_booking: Default::default(),
    }
}

pub(crate) fn rename(user: UserId, name: &str) -> Command {
    Command::UpdateUser { user, display_name: Some(name.parse().unwrap()), expected_version: None }
}

/// Opens a session of one day, for a user who has never changed their password.
pub(crate) fn open_session(user: UserId, refresh_token_hash: TokenHash) -> Command {
    Command::OpenSession {
        user,
        credential_version: 1,
        refresh_token_hash,
        ttl_ms: DAY_MS,
        label: None,
        factor: None,
    }
}
