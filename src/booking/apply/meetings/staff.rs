//! Telling staff of pending bookings, and the index by which they are found.

use crate::apply::Applier;
use crate::model::{
    Booking, EventKind, MAX_ANNOUNCED_OF_PUBLIC, MAX_ANNOUNCED_PER_MEMBER, MAX_STAFF_EMAILED, Role,
    Rules, User,
};
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{GroupId, Limit, SeriesId, SpaceId, UserId, gate};

/// How many users one timer looks through.
const USERS_PER_STEP: usize = 128;
/// How many entries of the staff index are read for one request, newest first.
const MAX_STAFF_READ: Limit = Limit::removed(1_000);

impl Applier<'_> {
    /// Notes a booking that has just been made, changed or restored, if it is pending.
    pub(in crate::apply) fn note_if_pending(&mut self, booking: &Booking) {
        if booking.is_pending() {
            self.requests.push(booking.id);
        }
    }

    /// Records the noted requests. Staff get one email for the bookings that one entry has made for
    /// a series or a group.
    pub(in crate::apply) fn announce_requests(&mut self) {
        let mut announced = Vec::new();
        for id in std::mem::take(&mut self.requests) {
            let request = self.stored_booking(id);
            if !request.is_pending() {
                continue;
            }
            self.record(request.space, EventKind::ApprovalRequested { booking: id });

            let series_or_group =
                request.series.map(SeriesId::number).or(request.group.map(GroupId::number));
            if series_or_group.is_none_or(|number| !announced.contains(&number))
                && self.count_announcement(request.user)
            {
                self.email_staff_about(&request);
            }
            announced.extend(series_or_group);
        }

        // One entry changes the answers of one booking, or of one series.
        if let Some(id) = std::mem::take(&mut self.new_answers).first() {
            let booking = self.stored_booking(*id);
            if announced.is_empty() && self.count_announcement(booking.user) {
                self.email_staff_about(&booking);
            }
        }
    }

    pub(in crate::apply) fn email_staff_about(&mut self, booking: &Booking) {
        for user in self.staff_of(Some(booking.space)) {
            self.record(booking.space, EventKind::StaffEmailDue { booking: booking.id, user });
        }
    }

    /// Whether staff may be emailed about one more request of this user today; if so, it is
    /// counted.
    fn count_announcement(&mut self, user: UserId) -> bool {
        let max =
            if user == UserId::NOBODY { MAX_ANNOUNCED_OF_PUBLIC } else { MAX_ANNOUNCED_PER_MEMBER };
        self.count_announcement_up_to(user, max)
    }

    pub(in crate::apply) fn count_announcement_up_to(&mut self, user: UserId, max: u16) -> bool {
        let today = self.now().day().number();
        let of_today =
            keys::ANNOUNCED_REQUESTS.get(self.store, user).filter(|(day, _)| *day == today);
        let count = of_today.map_or(0, |(_, count)| count);

        if count < max {
            keys::ANNOUNCED_REQUESTS.put(self.store, user, &(today, count + 1));
        }
        count < max
    }

    /// The staff to email: the front desk of a space, if one is named, and then the administrators. Removes from the
    /// index those who are no longer staff.
    pub(in crate::apply) fn staff_of(&mut self, space: Option<SpaceId>) -> Vec<UserId> {
        let mut staff = Vec::new();
        let limit = MAX_STAFF_READ.at(self.stamp.format);
        for id in keys::STAFF.newest_of(self.store, (), None, limit) {
            match keys::USER.get(self.store, id).filter(User::is_active).map(|user| user.role) {
                Some(Role::FrontDesk(own)) if Some(own) != space => {}
                Some(role @ (Role::FrontDesk(_) | Role::Admin)) => {
                    staff.push((role == Role::Admin, id));
                }
                Some(Role::Member) | None => keys::STAFF.remove(self.store, ((), id)),
            }
        }

        staff.sort_unstable();
        staff.into_iter().map(|(_, id)| id).take(MAX_STAFF_EMAILED).collect()
    }

    /// Adds an account to the staff index, if that is in use. Call this for every account that is
    /// saved.
    pub(in crate::apply) fn index_staff(&mut self, user: &User) {
        if user.role != Role::Member
            && self.is_enabled(gate::HAS_MEETINGS)
            && keys::IS_STAFF_INDEXED.get(self.store).is_some()
        {
            keys::STAFF.insert(self.store, ((), user.id));
        }
    }

    /// Fills the index when the first rules that cause requests are saved. No command is decided
    /// until that is done.
    pub(in crate::apply) fn prepare_for_requests(&mut self, rules: Rules) {
        if rules.approval.or(rules.public_requests.get()).is_some() {
            self.index_all_staff();
        }
    }

    /// Begins to fill the index, unless it is in use. Returns whether it is complete.
    pub(in crate::apply) fn index_all_staff(&mut self) -> bool {
        if keys::IS_STAFF_INDEXED.get(self.store).is_some() {
            return true;
        }

        keys::IS_STAFF_INDEXED.put(self.store, &());
        self.index_staff_after(UserId::NOBODY)
    }

    /// Takes the next step in filling the index.
    pub(in crate::apply) fn index_some_staff(&mut self, timer: Timer) {
        self.index_staff_after(UserId::from_number(timer.id));
    }

    /// Returns whether it has reached the last user.
    fn index_staff_after(&mut self, after: UserId) -> bool {
        let users = keys::USER.list(self.store, Some(after), USERS_PER_STEP);
        for user in &users {
            self.index_staff(user);
        }

        // After a full page there may be more users. Commands wait for a timer that is due.
        let Some(last) = users.get(USERS_PER_STEP - 1) else {
            return true;
        };
        self.arm(Timer { due: self.now(), kind: TimerKind::IndexStaff, id: last.id.number() });
        false
    }
}
