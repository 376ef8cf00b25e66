//! Changing a room's description, photo and own rules.

use crate::apply::Applier;
use crate::model::{
    ClosedMonths, Codes, Desk, DeskKind, EventKind, ImageOwner, Outcome, RecordKind, Refusal, Room,
    RoomChange,
};
use crate::store::keys;
use crate::values::{Added, Change, Code, DeskId, Since, gate};

impl Applier<'_> {
    /// The hall's version stays: saving a floor plan keeps all of this, so an open editor need not
    /// reload.
    pub(in crate::apply) fn change_room(
        &mut self,
        id: DeskId,
        change: RoomChange,
        code: Change<Code>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let mut desk = keys::DESK
            .get(self.store, id)
            .filter(|desk| desk.kind() == DeskKind::Room)
            .ok_or(Refusal::NotFound(RecordKind::Desk))?;
        if desk.is_archived() {
            return Err(Refusal::Archived(RecordKind::Desk));
        }

        change.validate().map_err(Refusal::Invalid)?;

        let old = desk.room().cloned().unwrap_or_default();
        let new = old.changed(change);
        let space = keys::SPACE.get(self.store, desk.space).expect("a desk's space exists");
        let has_new_limits = new.limits != old.limits;

        if new.charge_percent != old.charge_percent {
            self.keep_former_pricing(&desk);
        }
        if new != old {
            let photo = new.photo;
            desk.room = Added((new != Room::default()).then(|| Box::new(new)));
            let limits = keys::zone_rules::limits_of_desk(self.store, &space, &desk);
            if has_new_limits {
                limits.validate().map_err(Refusal::Invalid)?;
            }

            self.replace_image(ImageOwner::Room(Since, id), old.photo, photo)?;
            desk.version += 1;
            keys::DESK.save(self.store, &desk);
            self.record(desk.space, EventKind::DeskChanged { desk: id });
            self.prepare_for_requests(limits);
        }
        if has_new_limits {
            // Those who wait for the room may get it under its new limits.
            self.raise_schedule(desk.space);
        }
        if let Some(code) = code.new_value() {
            self.set_desk_code(desk, code);
        }
        Ok(Outcome::Desks(vec![id]))
    }

    /// Call this before a desk gets another code. A correction of a closed month has the code that
    /// the month was invoiced with.
    pub(super) fn keep_former_code(&mut self, desk: &Desk) {
        self.keep_former_pricing(desk);
        if self.is_enabled(gate::INVOICES_BY_CODE) {
            let first_new = ClosedMonths::get(self.store).first_untouched();
            keys::FORMER_DESK_CODE.keep_before(self.store, desk.id, first_new, &desk.code);
        }
    }

    fn keep_former_pricing(&mut self, desk: &Desk) {
        let codes = Codes { own: desk.code.cloned(), ..Codes::default() };
        self.keep_replaced_codes(desk.id.number(), codes, desk.charge_percent().get());
    }

    pub(in crate::apply) fn set_desk_code(&mut self, mut desk: Desk, code: Option<Code>) {
        if *desk.code != code {
            self.keep_former_code(&desk);
            desk.code = Added(code);
            desk.version += 1;
            keys::DESK.save(self.store, &desk);
            self.record(desk.space, EventKind::DeskChanged { desk: desk.id });
        }
    }
}
