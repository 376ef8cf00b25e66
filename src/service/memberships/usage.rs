//! Usage by member and month, for invoicing.
//!
//! It is computed from the desks' sheets, so cancelled bookings and no-shows do not count, and a booking that ended early counts
//! as far as it lasted. Each day of each space is read in a view of its own, so that a large month does not hold up writes.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::{
    Instant, Interval,
    accounts::account::User,
    bookings::booking::Booking,
    ids::UserId,
    instant::{DAY_MS, MINUTE_MS},
    memberships::allowance::{in_utc, part_in},
    query,
    spaces::desk_kind::DeskKind,
    statistics::Month,
    text::Name,
};

use super::{all_spaces, plans::current_month};
use crate::{Admin, Consistency, Failure, Indexed, ReadView, Service, collation::sort_by_name};

/// How many accounts are read in one view.
const USERS_PER_VIEW: usize = 500;

/// The usage of all members in a local month.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Usage {
    pub month: Month,
    /// Everyone who has a booking in the month, in order of email address.
    pub members: Vec<MemberUsage>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberUsage {
    pub id: UserId,
    /// The account as it is now.
    pub user: Option<User>,
    /// The plan that the member has now.
    pub plan: Option<Name>,
    pub used: Used,
}

/// Time that has been used, in milliseconds.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Used {
    own_ms: BTreeMap<DeskKind, u64>,
    guests_ms: BTreeMap<DeskKind, u64>,
    upcoming_ms: u64,
}

impl Used {
    /// The member's own bookings of one kind.
    #[must_use]
    pub fn own_minutes(&self, kind: DeskKind) -> u64 {
        self.own_ms.get(&kind).map_or(0, |ms| ms / MINUTE_MS)
    }

    /// The bookings of one kind that the member made for guests.
    #[must_use]
    pub fn guest_minutes(&self, kind: DeskKind) -> u64 {
        self.guests_ms.get(&kind).map_or(0, |ms| ms / MINUTE_MS)
    }

    /// Returns the minutes booked in the rest of the month, for the member and for guests.
    #[must_use]
    pub fn upcoming_minutes(&self) -> u64 {
        self.upcoming_ms / MINUTE_MS
    }

    fn add(&mut self, booking: &Booking, part: Interval, now: Instant) {
        let used_ms = now.ms_since(part.starts()).min(part.length_ms());
        let of = if booking.is_guest() {
            &mut self.guests_ms
        } else {
            &mut self.own_ms
        };
        *of.entry(booking.kind()).or_default() += used_ms;
        self.upcoming_ms += part.length_ms() - used_ms;
    }
}

impl Service {
    /// Usage in a month, by default the current one; in all spaces, or in the one with this id or slug.
    ///
    /// # Errors
    /// Fails if there is no such space.
    pub async fn usage(
        &self,
        admin: &Admin,
        consistency: Consistency,
        month: Option<Month>,
        space: Option<&str>,
    ) -> Result<Indexed<Usage>, Failure> {
        let first = self.read_as_admin_at(admin, consistency, |view| {
            let spaces = match space {
                Some(name) => vec![query::space_by_id_or_slug(view.store, name)?],
                None => all_spaces(view),
            };
            let named = space.and(spaces.first().cloned());
            let month = month.unwrap_or_else(|| current_month(view, named));
            Some((spaces, month, view.now))
        });
        let Indexed { value, index } = first.await?.found_or(Failure::NotFound("space"))?;
        let (spaces, month, now) = value;
        let now = now.minus_ms(now.as_ms() % MINUTE_MS);
        let around = in_utc(month)
            .ok_or(Failure::NotFound("month"))?
            .widened(DAY_MS);
        let mut used: BTreeMap<UserId, Used> = BTreeMap::new();
        // A booking is on the sheet of every day that it touches.
        let mut seen = BTreeSet::new();
        for space in &spaces {
            for day in around.days() {
                let Ok(day) = Interval::new(day.starts(), day.next().starts()) else {
                    continue;
                };
                self.read_local(|view| {
                    let taken = query::occupied(view.store, space.id, day).into_values();
                    let new = taken.flatten().filter(|taken| seen.insert(taken.booking));
                    for booking in new.filter_map(|it| query::booking(view.store, it.booking)) {
                        if let Some(part) = part_in(month, booking.interval, booking.local) {
                            let used = used.entry(booking.user).or_default();
                            used.add(&booking, part, now);
                        }
                    }
                })?;
                tokio::task::yield_now().await;
            }
        }
        let used = Vec::from_iter(used);
        let mut members = Vec::with_capacity(used.len());
        for some in used.chunks(USERS_PER_VIEW) {
            self.read_local(|view| members.extend(some.iter().map(|row| member(view, row))))?;
        }
        sort_by_name(&mut members, MemberUsage::email);
        let value = Usage { month, members };
        Ok(Indexed { value, index })
    }
}

impl MemberUsage {
    /// The email address; empty once the account is erased.
    #[must_use]
    pub fn email(&self) -> &str {
        let email = self.user.as_ref().and_then(|user| user.email.as_ref());
        email.map_or("", |email| email.as_str())
    }

    /// The display name; empty if there is none.
    #[must_use]
    pub fn name(&self) -> &str {
        let name = self.user.as_ref().and_then(|it| it.display_name.as_ref());
        name.map_or("", |name| name.as_str())
    }
}

fn member(view: &ReadView<'_>, (id, used): &(UserId, Used)) -> MemberUsage {
    MemberUsage {
        id: *id,
        user: query::user(view.store, *id),
        plan: query::plan_of_user(view.store, *id).map(|plan| plan.name),
        used: used.clone(),
    }
}
