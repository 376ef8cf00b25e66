//! Telling staff of pending bookings, and the index by which they are found.

use crate::{
    accounts::account::{Role, User},
    apply::Applier,
    bookings::booking::Booking,
    gate,
    ids::{GroupId, SeriesId, SpaceId, UserId},
    keys::{
        self,
        timer::{Timer, TimerKind},
    },
    ledger::EventKind,
    meetings::approval::{MAX_ANNOUNCED_OF_PUBLIC, MAX_ANNOUNCED_PER_MEMBER, MAX_STAFF_EMAILED},
    spaces::rules::Rules,
};

/// How many users one timer looks through.
const USERS_PER_STEP: usize = 128;
/// How many of the index are read for one request, newest first.
const MAX_STAFF_READ: usize = 1_000;

impl Applier<'_> {
    /// Notes a booking that has just been made, changed or restored, if it is pending.
    pub(in crate::apply) fn note_request(&mut self, booking: &Booking) {
        if booking.is_pending() {
            self.requests.push(booking.id);
        }
    }

    /// Records the noted requests. Staff get one email for the bookings that one entry has made for a series or a group.
    pub(in crate::apply) fn announce_requests(&mut self) {
        let mut announced = Vec::new();
        for id in std::mem::take(&mut self.requests) {
            let request = self.stored_booking(id);
            if !request.is_pending() {
                continue;
            }
            self.record(request.space, EventKind::ApprovalRequested { booking: id });
            let together =
                request.series.map(SeriesId::number).or(request.group.map(GroupId::number));
            if together.is_none_or(|it| !announced.contains(&it))
                && self.count_announcement(request.user)
            {
                for user in self.staff_of(request.space) {
                    self.record(request.space, EventKind::StaffEmailDue { booking: id, user });
                }
            }
            announced.extend(together);
        }
        // One entry changes the answers of one booking, or of one series.
        if let Some(id) = std::mem::take(&mut self.new_answers).first() {
            let booking = self.stored_booking(*id);
            if announced.is_empty() && self.count_announcement(booking.user) {
                for user in self.staff_of(booking.space) {
                    self.record(booking.space, EventKind::StaffEmailDue { booking: *id, user });
                }
            }
        }
    }

    /// Whether staff may be emailed about one more request of this user today; if so, it is counted.
    fn count_announcement(&mut self, user: UserId) -> bool {
        let today = self.now().day().number();
        let of_today =
            keys::ANNOUNCED_REQUESTS.get(self.store, user).filter(|(day, _)| *day == today);
        let count = of_today.map_or(0, |(_, count)| count);
        let max =
            if user == UserId::NOBODY { MAX_ANNOUNCED_OF_PUBLIC } else { MAX_ANNOUNCED_PER_MEMBER };
        if count < max {
            keys::ANNOUNCED_REQUESTS.put(self.store, user, &(today, count + 1));
        }
        count < max
    }

    /// The front desk of a space, and then the administrators.
    fn staff_of(&mut self, space: SpaceId) -> Vec<UserId> {
        let mut staff = Vec::new();
        for id in keys::STAFF.newest_of(self.store, (), None, MAX_STAFF_READ) {
            match keys::USER.get(self.store, id).filter(User::is_active).map(|it| it.role) {
                Some(Role::FrontDesk(own)) if own != space => {}
                Some(role @ (Role::FrontDesk(_) | Role::Admin)) => {
                    staff.push((role == Role::Admin, id));
                }
                Some(Role::Member) | None => keys::STAFF.remove(self.store, ((), id)),
            }
        }
        staff.sort_unstable();
        staff.into_iter().map(|(_, id)| id).take(MAX_STAFF_EMAILED).collect()
    }

    /// Call this for every account that is saved.
    pub(in crate::apply) fn index_staff(&mut self, user: &User) {
        if user.role != Role::Member
            && self.is_enabled(gate::HAS_MEETINGS)
            && keys::IS_STAFF_INDEXED.get(self.store).is_some()
        {
            keys::STAFF.insert(self.store, ((), user.id));
        }
    }

    /// Fills the index when the first rules that cause requests are saved. No command is decided until that is done.
    pub(in crate::apply) fn prepare_for_requests(&mut self, rules: Rules) {
        if rules.approval.or(rules.public_requests.get()).is_some()
            && keys::IS_STAFF_INDEXED.get(self.store).is_none()
        {
            keys::IS_STAFF_INDEXED.put(self.store, &());
            self.index_staff_after(UserId::NOBODY);
        }
    }

    pub(in crate::apply) fn index_some_staff(&mut self, timer: Timer) {
        self.index_staff_after(UserId::from_number(timer.id));
    }

    fn index_staff_after(&mut self, after: UserId) {
        let users = keys::USER.list(self.store, Some(after), USERS_PER_STEP);
        for user in &users {
            self.index_staff(user);
        }
        if let Some(last) = users.get(USERS_PER_STEP - 1) {
            self.arm(Timer { due: self.now(), kind: TimerKind::IndexStaff, id: last.id.number() });
        }
    }
}
