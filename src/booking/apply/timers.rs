//! Timers: actions that the cluster's time triggers.
//!
//! Before an entry's command is decided, the timers that are due by its stamp fire in order of due
//! time, at most [`MAX_FIRED_PER_ENTRY`] of them. Their effects are recorded with the system as
//! actor. If more are due, the command is refused with [`Refusal::CatchingUp`], which is not
//! stored: the proposer sends the command again, and each attempt fires another batch. So every
//! decided command sees a state in which all timers due by its stamp have fired, as if time were
//! continuous, and the work of one entry stays bounded.
//!
//! Nothing happens while nobody writes, so the leader proposes an empty command when a timer is
//! due. A timer that fires long after that was therefore due during an outage. Users could not act
//! then, so nobody loses a desk by such a timer: a user who had to check in counts as present, and
//! a hold is extended. Everything else happens late, as it would have happened in time.

use super::Applier;
use crate::model::{Actor, Refusal};
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{
    ApiTokenId, BookingId, CustomerId, DeskId, Instant, SeriesId, TeamInvitationId, UserId,
};

/// How many timers one entry fires at most.
const MAX_FIRED_PER_ENTRY: usize = 32;
/// How late a timer fires at the most, in milliseconds, while the cluster serves: finding a new
/// leader takes a second.
const MAX_LATE_MS: u64 = 10_000;

impl Applier<'_> {
    /// Fires the timers that are due.
    ///
    /// # Errors
    /// More is due than one entry fires.
    pub(super) fn fire_due(&mut self) -> Result<(), Refusal> {
        // The head has the next due time, so an entry with nothing due reads no timer.
        let now = self.now();
        let is_later = |due| due > now;
        if self.head.next_due.is_none_or(is_later) {
            return Ok(());
        }

        let caller = std::mem::replace(&mut self.actor, Actor::System);
        for _ in 0..MAX_FIRED_PER_ENTRY {
            if self.promotion.is_exhausted() || self.is_entry_full() {
                break;
            }
            let Some(timer) = keys::timer::first(self.store).filter(|timer| timer.due <= now)
            else {
                break;
            };
            keys::timer::delete(self.store, timer);
            self.fire(timer);
            self.settle_marked();
        }

        // Finish the work that the timers have noted, as after a command.
        self.promote_waitlist();
        self.announce_requests();
        self.record_series_notes();
        self.actor = caller;

        let next = keys::timer::first(self.store).map(|timer| timer.due);
        self.head.next_due = next;
        next.is_none_or(is_later).ok_or(Refusal::CatchingUp)
    }

    fn fire(&mut self, timer: Timer) {
        match timer.kind {
            TimerKind::NoShow => self.release_no_show(timer),
            TimerKind::HoldExpires => self.expire_hold(timer),
            TimerKind::WaitEnds => self.retry_or_end_wait(timer.id),
            TimerKind::PendingWork => self.resume_promotion(timer),
            TimerKind::Reminder => self.remind(timer),
            TimerKind::Reminded => {}
            TimerKind::GuestExpires => self.expire_guest(timer),
            TimerKind::Anonymize => self.anonymize_some(),
            TimerKind::ImageExpires => self.expire_image(timer),
            TimerKind::SweepReplies => self.sweep_replies(),
            TimerKind::EraseAddress => self.continue_address_erasure(UserId::from_number(timer.id)),
            TimerKind::NextPlan => self.begin_next_plan(UserId::from_number(timer.id)),
            TimerKind::NextTeam => self.begin_next_team(UserId::from_number(timer.id)),
            TimerKind::MembershipStep => self.take_membership_step(UserId::from_number(timer.id)),
            TimerKind::AssignmentStep => self.take_assignment_step(DeskId::from_number(timer.id)),
            TimerKind::WaiverReasonExpires => {
                self.expire_waiver_reason(BookingId::from_number(timer.id));
            }
            TimerKind::SavedChargesExpire => {
                self.expire_saved_charges(UserId::from_number(timer.id));
            }
            TimerKind::FormerTermsExpire => self.expire_former_terms(timer.id),
            TimerKind::InvoiceNamesExpire => self.expire_names(UserId::from_number(timer.id)),
            TimerKind::RecipientExpires => self.expire_recipient(timer.id),
            TimerKind::NoticeGiven => self.tell_of_notice(UserId::from_number(timer.id)),
            TimerKind::UpgradeAccounts => self.upgrade_accounts(UserId::from_number(timer.id)),
            TimerKind::NewcomerCame => self.tell_of_newcomer(UserId::from_number(timer.id)),
            TimerKind::TokenExpiring => self.tell_of_expiry(ApiTokenId::from_number(timer.id)),
            TimerKind::CustomerExpires => self.expire_customer(CustomerId::from_number(timer.id)),
            TimerKind::RequestExpires => self.expire_request(timer),
            TimerKind::IndexStaff => self.index_some_staff(timer),
            TimerKind::AttendeesExpire => self.expire_attendees(timer),
            TimerKind::RecipientsExpire => {
                keys::RECIPIENTS.delete(self.store, UserId::from_number(timer.id));
            }
            TimerKind::SeriesExpires => self.expire_series_details(SeriesId::from_number(timer.id)),
            TimerKind::MoveExpires => self.expire_move(BookingId::from_number(timer.id)),
            TimerKind::VisitorExpires => self.expire_visitor(timer),
            TimerKind::TeamInvitationExpires => {
                self.remove_team_invitation(TeamInvitationId::from_number(timer.id));
            }
        }
    }

    /// Whether the cluster was down at this due time, judging by how late it is handled.
    pub(super) fn was_down_at(&self, due: Instant) -> bool {
        self.now().ms_since(due) > MAX_LATE_MS
    }

    /// Sets a timer.
    pub(super) fn arm(&mut self, timer: Timer) {
        keys::timer::put(self.store, timer);
        let next = &mut self.head.next_due;
        *next = Some(next.map_or(timer.due, |due| due.min(timer.due)));
    }

    /// Removes a timer.
    pub(super) fn disarm(&mut self, timer: Timer) {
        keys::timer::delete(self.store, timer);
        if self.head.next_due == Some(timer.due) {
            let next = keys::timer::first(self.store).map(|timer| timer.due);
            self.head.next_due = next;
        }
    }
}
