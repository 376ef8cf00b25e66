//! The state as strangers see it: a view of a store without the records of private spaces.
//!
//! Every query gives the same result over this view as over a state in which those spaces do not
//! exist.

use crate::store::{Order, Pair, Store, keys};
use crate::values::{SpaceId, UserId};
use std::cell::Cell;

/// A store that hides private spaces, with their halls, desks, rules, blocks and bookings.
pub struct PublicStore<'a> {
    under: &'a dyn Store,
    /// A signed-in stranger, whose own bookings stay.
    user: Option<UserId>,
    /// The space of the last record, and whether it is private. Most reads concern one space.
    last: Cell<Option<(SpaceId, bool)>>,
}

impl<'a> PublicStore<'a> {
    pub fn over(under: &'a dyn Store) -> Self {
        PublicStore { under, user: None, last: Cell::new(None) }
    }

    /// Keeps the records of this user's own bookings, because the user's timetables name them.
    /// Their places stay hidden.
    #[must_use]
    pub fn for_user(self, user: UserId) -> Self {
        PublicStore { user: Some(user), ..self }
    }

    /// Whether a stored pair belongs to a private space, and is not a booking of the signed-in
    /// user.
    fn hides(&self, key: &[u8], value: &[u8]) -> bool {
        if self.user.is_some() && keys::user_of_booking(key, value) == self.user {
            return false;
        }
        let Some(space) = keys::space_of(key, value) else {
            return false;
        };

        if let Some((last, is_private)) = self.last.get()
            && last == space
        {
            return is_private;
        }

        let is_private =
            keys::SPACE.get(self.under, space).is_some_and(|stored| stored.is_private());
        self.last.set(Some((space, is_private)));
        is_private
    }
}

impl Store for PublicStore<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.under.get(key).filter(|value| !self.hides(key, value))
    }

    /// Hidden pairs do not count towards the limit, or a short page would betray them.
    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        let mut from = from.to_vec();
        let mut to = to.to_vec();
        let mut shown = Vec::new();

        while shown.len() < limit {
            let wanted = limit - shown.len();
            let mut pairs = self.under.scan(&from, &to, order, wanted);

            // Only a full scan can have more pairs behind it.
            let is_full = pairs.len() == wanted;
            let last = if is_full { pairs.last().map(|(key, _)| key.clone()) } else { None };
            pairs.retain(|(key, value)| !self.hides(key, value));
            shown.append(&mut pairs);

            match (last, order) {
                (None, _) => break,
                (Some(last), Order::Ascending) => from = [last, vec![0]].concat(),
                (Some(last), Order::Descending) => to = last,
            }
        }
        shown
    }

    fn changed_at(&self, mark: &[u8]) -> Option<u64> {
        self.under.changed_at(mark)
    }
}
