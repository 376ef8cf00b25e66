//! Deleting the accounts that an import has made, for [its Undo](super::undo).
//!
//! If they stayed, they would be members under the default plan.

use super::undo::TOO_LATE;
use crate::apply::Applier;
use crate::model::{MAX_MEMBER_ROWS, Payer, Refusal, Status, Timeline, User, UserStatus};
use crate::query;
use crate::rules::imports::needs_invitation;
use crate::store::keys;
use crate::values::ids::index_of;
use crate::values::{Added, Month, UserId};

impl Applier<'_> {
    /// The accounts that the entry at `index` has made. Their ids contain it.
    pub(super) fn accounts_made_by(&self, index: u64) -> Vec<User> {
        let before_first = UserId::from_number(UserId::assigned(index, 0).number() - 1);
        let mut users = keys::USER.list(self.store, Some(before_first), MAX_MEMBER_ROWS);
        users.retain(|user| {
            index_of(user.id.number()) == index && user.status != UserStatus::Erased
        });
        users
    }

    /// Deletes an account so that no month invoices it.
    ///
    /// # Errors
    /// Refused if anybody has used the account.
    pub(super) fn delete_imported(&mut self, mut user: User) -> Result<(), Refusal> {
        let bookings = query::bookings_of_user(self.store, user.id, None, None, 1, self.now());
        let is_unused = needs_invitation(self.store, &user)
            && bookings.items.is_empty()
            && keys::PASS.all_of(self.store, user.id).is_empty()
            && keys::ASSIGNED_DESK.all_of(self.store, user.id).is_empty();
        if !is_unused {
            return Err(TOO_LATE);
        }

        let present = self.dates_of(&user);
        let mut never = present.clone();
        never.plans = Timeline::new(Status::Left);
        never.teams = Timeline::new(Status::Without);
        never.pauses = Added(None);
        self.check_new_dates(&present, &never)?;

        let first_changed = present.first_difference(&never).map(Month::of);
        let first = first_changed.unwrap_or(Month::LAST).min(user.first_month());
        self.store_dates(&mut user, never, first.max(self.first_open_month()));
        self.save_user(&mut user);

        self.delete_user(user.id)?;
        self.forget_opening(Payer::Member(user.id));
        Ok(())
    }
}
