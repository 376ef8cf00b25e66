//! Deleting spaces, halls and desks that never had a booking, with the records that refer to them.
//!
//! `removal.rs` has archived the target and ended its waitlist entries. Parts go before the whole,
//! so the state is sound after every entry. The ledger, webhooks, invitations and blocks that have
//! ended keep the ids; their readers expect that.

use super::removal::TargetRecord;
use crate::apply::Applier;
use crate::model::{
    AccountEvent, Desk, EventKind, Hall, RemovalProgress, RemovalState, Role, Space, ZoneRules,
};
use crate::store::keys;

/// After how many deleted or changed records an entry stops.
const MAX_RECORDS: usize = 1_024;
/// The most blocks that one entry deletes with their space.
const MAX_BLOCKS: usize = 32;
/// The most accounts that one entry looks through for the front desk of a space.
const MAX_ACCOUNTS: usize = 2_048;

impl Applier<'_> {
    /// Deletes as much of a record as one entry may.
    pub(in crate::apply) fn delete(
        &mut self,
        record: TargetRecord,
        mut progress: RemovalProgress,
    ) -> RemovalState {
        let mut records = 0;
        let is_gone = match record {
            TargetRecord::Space(space) => self.delete_space(&space, &mut records, &mut progress),
            TargetRecord::Hall(hall) => {
                self.record(hall.space, EventKind::HallChanged { hall: hall.id });
                self.delete_hall(&hall, &mut records)
            }
            TargetRecord::Desk(desk) => {
                self.record(desk.space, EventKind::DeskChanged { desk: desk.id });
                self.raise_hall(self.hall_of_desk(&desk));
                self.delete_desk(&desk);
                true
            }
        };
        if is_gone { RemovalState::Deleted } else { RemovalState::Unfinished(progress) }
    }

    /// Returns whether the space is gone. `records` counts what this entry has deleted so far.
    fn delete_space(
        &mut self,
        space: &Space,
        records: &mut usize,
        progress: &mut RemovalProgress,
    ) -> bool {
        let halls = keys::HALL.all_of(self.store, space.id);
        if !halls.iter().all(|hall| self.delete_hall(hall, records)) {
            return false;
        }

        let blocks = keys::BLOCK.list_of(self.store, space.id, None, MAX_BLOCKS);
        for block in &blocks {
            self.forget_block(block);
        }
        if blocks.len() == MAX_BLOCKS || !self.dismiss_front_desk(space, progress) {
            return false;
        }

        keys::pending_work::delete_stale(self.store, space.id);
        keys::SPACE_BY_SLUG.delete(self.store, &space.details.slug);
        keys::SPACE.delete(self.store, space.id);
        if keys::SPACE_MESSAGES.get(self.store, space.id).is_some() {
            keys::SPACE_MESSAGES.delete(self.store, space.id);
        }
        self.totals().spaces -= 1;
        self.record(space.id, EventKind::SpaceChanged);
        true
    }

    /// Makes the front desk of a space ordinary members. Returns whether all accounts have been
    /// looked through.
    fn dismiss_front_desk(&mut self, space: &Space, progress: &mut RemovalProgress) -> bool {
        let users = keys::USER.list(self.store, progress.user, MAX_ACCOUNTS);
        let is_last = users.len() < MAX_ACCOUNTS;
        for mut user in users {
            progress.user = Some(user.id);
            if user.role == Role::FrontDesk(space.id) {
                user.role = Role::Member;
                self.save_user(&mut user);
                self.secure(AccountEvent::RoleSet { user: user.id, role: user.role }, None);
            }
        }
        is_last
    }

    /// Returns whether the hall is gone. `records` counts what this entry has deleted so far.
    fn delete_hall(&mut self, hall: &Hall, records: &mut usize) -> bool {
        for desk in self.desks(hall).collect::<Vec<_>>() {
            if *records >= MAX_RECORDS {
                return false;
            }
            *records += self.delete_desk(&desk);
        }

        if hall.image.is_some() && *records >= MAX_RECORDS {
            return false;
        }
        *records += self.delete_image(hall.image.get());

        for zone in &hall.zones {
            self.set_zone_rules(hall.space, zone.id, &ZoneRules::default());
        }
        self.keep_former_hall(hall);
        keys::HALL_BY_ID.delete(self.store, hall.id);
        keys::HALL.delete(self.store, (hall.space, hall.id));
        self.totals().halls -= 1;
        true
    }

    /// Deletes a desk and takes it out of its blocks. Returns how many records that took.
    fn delete_desk(&mut self, desk: &Desk) -> usize {
        let blocks = crate::query::blocks_of_desk(self.store, desk);
        let photo = desk.room.as_ref().and_then(|room| room.photo);
        let records = 1 + blocks.len() + self.delete_image(photo);

        for mut block in blocks {
            block.desks.retain(|other| *other != desk.id);
            if block.desks.is_empty() {
                self.forget_block(&block);
            } else {
                keys::BLOCK.save(self.store, &block);
            }
        }

        let desk = &self.end_dated_assignments(desk);
        if keys::ARCHIVED_OWNERS.get(self.store, desk.id).is_some() {
            keys::ARCHIVED_OWNERS.delete(self.store, desk.id);
        }
        if let Some(user) = desk.owner() {
            keys::DESK_OF_OWNER.remove(self.store, (user, desk.id));
            self.end_assignment(user, desk, false);
            self.note(AccountEvent::DeskUnassigned { user, desk: desk.id });
        }

        keys::block_timetable::delete(self.store, desk.space, desk.id);
        keys::DESK_OF_SPACE.remove(self.store, ((desk.space, desk.hall), desk.id));
        keys::DESK.delete(self.store, desk.id);
        self.keep_former_desk(Some(desk), None);
        if keys::RENAMED_DESK.get(self.store, desk.id).is_some() {
            keys::RENAMED_DESK.delete(self.store, desk.id);
        }
        if keys::FORMER_ASSIGNMENT.get(self.store, desk.id).is_some() {
            keys::FORMER_ASSIGNMENT.delete(self.store, desk.id);
        }

        self.totals().desks -= 1;
        records
    }
}
