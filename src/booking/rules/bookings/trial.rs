//! A trial judges a member's first booking in an empty space, where only its rules can refuse.

use super::{admission::Admission, judge::ZoneContext, origin::Origin};
use crate::model::{Desk, DeskDraft, DeskKind, Placement, Point, Space};
use crate::store::{MemoryStore, View};
use crate::values::{Added, DeskId, HallId, UserId, format};

pub struct Trial {
    empty: MemoryStore,
    context: ZoneContext,
    desk: Desk,
}

impl Trial {
    /// For a desk of this kind in a space [as that desk sees it](Space::for_zone).
    pub fn at(space: Space, kind: DeskKind) -> Self {
        let mut draft = DeskDraft::new("A".parse().expect("a label"), Point { x: 0, y: 0 });
        draft.spec.kind = Added(Some(kind));
        let hall = (space.id, HallId::from_number(1));
        let desk = Desk::from_draft(DeskId::from_number(1), hall, draft, None);
        Self { empty: MemoryStore::new(), context: ZoneContext::of_space(space), desk }
    }

    /// Whether the booking passes when its window opens, which gives the longest notice.
    pub fn passes(&self, placement: &Placement) -> bool {
        let view =
            View { store: &self.empty, now: placement.bookable_from, format: format::NEWEST };
        let admission = Admission::new(view, Origin::Member, UserId::from_number(1));
        admission.case_at(&self.desk, &self.context, placement).admit().is_ok()
    }
}
