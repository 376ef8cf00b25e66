//! Changing a space's arrival instructions.

use crate::apply::Applier;
use crate::model::{EventKind, Outcome, RecordKind, Refusal, SpaceMessages};
use crate::store::keys;
use crate::values::{Description, Since, SpaceId};

impl Applier<'_> {
    pub(in crate::apply) fn set_arrival_instructions(
        &mut self,
        id: SpaceId,
        text: Option<Description>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let space = keys::SPACE.get(self.store, id).ok_or(Refusal::NotFound(RecordKind::Space))?;
        if space.is_archived() {
            return Err(Refusal::Archived(RecordKind::Space));
        }

        let new = text.map(|text| SpaceMessages { since: Since, arrival_instructions: text });
        if new == keys::SPACE_MESSAGES.get(self.store, id) {
            return Ok(Outcome::Done);
        }

        match new {
            Some(messages) => keys::SPACE_MESSAGES.put(self.store, id, &messages),
            None => keys::SPACE_MESSAGES.delete(self.store, id),
        }
        self.record(id, EventKind::SpaceChanged);
        Ok(Outcome::Done)
    }
}
