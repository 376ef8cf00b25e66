//! Tells a user that the desk which they wait for is free, though they cannot be given it.
//!
//! Their [fallback](crate::query::Fallback) keeps the waitlist from doing so.

use super::search::PromotionCache;
use crate::apply::Applier;
use crate::model::{Desk, EventKind, Wait, WaitNews};
use crate::query::fallback::{fallback_of, fulfils};
use crate::rules::bookings::judge::Rule;
use crate::store::keys;
use crate::values::{Added, DeskId, Since, WaitId};

impl Applier<'_> {
    /// Notes the first of these desks that only its user's fallback keeps an entry from. If there
    /// is none, the user is told again of the next one.
    pub(in crate::apply) fn note_free_desk(
        &mut self,
        wait: &Wait,
        desks: &[Desk],
        layout: &mut PromotionCache,
    ) {
        let fallback = desks.first().and_then(|desk| fallback_of(self.view(), wait, desk.kind()));
        let mut free = None;
        if fallback.is_some() {
            free = desks.iter().find(|desk| self.is_free_for(wait, desk, layout));
            self.promotion.spend_checks(desks.len(), 0);
        }

        match free {
            Some(desk) => self.promotion.free_for_others.push((wait.id, desk.id)),
            None if wait.knows_of_free_desk.is_some() => {
                self.save_wait(&Wait { knows_of_free_desk: Added(None), ..wait.clone() });
            }
            None => {}
        }
    }

    /// Tells an entry's user of a desk that their fallback kept them from, unless a later entry has
    /// got that desk.
    pub(in crate::apply) fn tell_of_free_desk(
        &mut self,
        id: WaitId,
        desk: DeskId,
        layout: &mut PromotionCache,
    ) {
        let Some(wait) = keys::WAIT.get(self.store, id) else {
            return;
        };
        let Some(desk) = keys::DESK.get(self.store, desk) else {
            return;
        };
        if wait.knows_of_free_desk.is_some() || wait.held.is_some() {
            return;
        }

        if let Some(fallback) = fallback_of(self.view(), &wait, desk.kind())
            && !fulfils(self.view(), &fallback, &wait)
            && self.is_free_for(&wait, &desk, layout)
        {
            let news = WaitNews::DeskIsFree { desk: desk.id, fallback: fallback.id };
            let user = wait.user;
            self.record(wait.space, EventKind::WaitEmailDue { since: Since, wait: id, user, news });
            self.save_wait(&Wait { knows_of_free_desk: Added(Some(())), ..wait });
        }
    }

    /// Whether an entry could have a desk, if its user had no other bookings.
    fn is_free_for(&self, wait: &Wait, desk: &Desk, layout: &mut PromotionCache) -> bool {
        let context = layout.context(self.view(), desk);
        let placement = wait.placements.of(desk.zone).rest(self.now());
        let admission = self.seeker_of(wait, false, None).admission(self.view());
        let case = admission.case_at(desk, &context, &placement);

        let mut rules = Rule::ALL.iter().filter(|rule| !Rule::OF_OTHER_BOOKINGS.contains(rule));
        rules.all(|rule| case.broken(&[*rule]).is_none())
    }
}
