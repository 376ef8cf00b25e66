//! Tells a user that the desk which they wait for is free, though they cannot be given it.
//!
//! Their [fallback](crate::query::Fallback), a limit or a price keeps the waitlist from doing so.

use super::search::PromotionCache;
use crate::apply::Applier;
use crate::model::{Desk, EventKind, SkipReason, Wait, WaitNews};
use crate::query::fallback::{fallback_of, fulfils};
use crate::rules::bookings::judge::Rule;
use crate::store::keys;
use crate::values::{Added, DeskId, Since, WaitId, gate};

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

    /// Tells an entry's user of a desk for which they were passed over, unless a later entry has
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

        let news = match fallback_of(self.view(), &wait, desk.kind()) {
            Some(fallback) if fulfils(self.view(), &fallback, &wait) => None,
            Some(fallback) if self.is_free_for(&wait, &desk, layout) => {
                Some(WaitNews::DeskIsFree { desk: desk.id, fallback: fallback.id })
            }
            _ => self.why_passed_over(&wait, &desk, layout),
        };
        if let Some(news) = news {
            let user = wait.user;
            self.record(wait.space, EventKind::WaitEmailDue { since: Since, wait: id, user, news });
            self.save_wait(&Wait { knows_of_free_desk: Added(Some(())), ..wait });
        }
    }

    /// The rule or the amount that keeps an entry from a desk, while that is free.
    fn why_passed_over(
        &self,
        wait: &Wait,
        desk: &Desk,
        layout: &mut PromotionCache,
    ) -> Option<WaitNews> {
        if !self.is_enabled(gate::TELLS_WHO_IS_PASSED_OVER) {
            return None;
        }
        let context = layout.context(self.view(), desk);
        let placement = wait.placements.of(desk.zone).rest(self.now());
        let admission = self.seeker_of(wait, false, None).admission(self.view());
        let case = admission.case_at(desk, &context, &placement);
        if case.broken(Rule::WAITED_FOR).is_some() {
            return None;
        }

        let reason = case.broken(Rule::OF_PEOPLE).map(|refusal| SkipReason::of(&refusal));
        let quote = if reason.is_none() { case.quote(None) } else { None };
        let amount = quote.map(|quote| (quote.added, quote.cost.currency));
        Some(WaitNews::PassedOver { since: Since, desk: desk.id, reason, amount })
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
