//! Usage by member and month, for invoicing.
//!
//! It is computed from the desks' sheets, so cancelled bookings and no-shows do not count, and a booking that ended early counts
//! as far as it lasted. Each day of each space is read in a view of its own, so that a large month does not hold up writes.

use std::collections::{BTreeMap, HashSet};

use mesto_booking::{
    Instant, Interval,
    accounts::account::User,
    bookings::booking::Booking,
    ids::{TeamId, UserId},
    instant::{DAY_MS, MINUTE_MS},
    memberships::{
        charges::Source,
        month::{Booked, in_utc},
    },
    query,
    spaces::desk_kind::DeskKind,
    statistics::Month,
    text::Name,
};

use super::{
    all_spaces,
    balances::current_month,
    statement::{Line, Names, lines_of},
};
use crate::{Admin, Consistency, Failure, Indexed, ReadView, Service, collation::sort_by_name};

/// How many accounts are read in one view.
pub(super) const USERS_PER_VIEW: usize = query::MAX_PAGE_ITEMS;

/// The usage of all members in a local month.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Usage {
    pub month: Month,
    /// Everyone who has a booking in the month, in order of email address.
    pub members: Vec<MemberUsage>,
    /// The sums of the members by team, in order of name. The members without a team are one of them.
    pub teams: Vec<TeamUsage>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TeamUsage {
    pub team: Option<(TeamId, Name)>,
    /// How many of its members have a booking.
    pub members: usize,
    pub used: Used,
    /// The charges of its members, and those that former members made to it.
    pub lines: Vec<Line>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberUsage {
    pub id: UserId,
    /// The account as it is now.
    pub user: Option<User>,
    /// The plan that the member has now.
    pub plan: Option<Name>,
    /// The team of that month.
    pub team: Option<(TeamId, Name)>,
    pub used: Used,
    /// The charges in all spaces.
    pub lines: Vec<Line>,
}

/// Booked time, by kind of desk.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Used([OfKind; DeskKind::ALL.len()]);

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct OfKind {
    /// The member's own bookings and the guests', up to now.
    past_ms: [u64; 2],
    upcoming_ms: [u64; 2],
    days: u32,
    /// One bit for each day of the month that `days` counts.
    counted: u32,
}

impl Used {
    /// The member's own bookings of one kind, up to now.
    #[must_use]
    pub fn own_minutes(&self, kind: DeskKind) -> u64 {
        self.0[kind as usize].past_ms[0] / MINUTE_MS
    }

    /// The bookings of one kind that the member made for guests, up to now.
    #[must_use]
    pub fn guest_minutes(&self, kind: DeskKind) -> u64 {
        self.0[kind as usize].past_ms[1] / MINUTE_MS
    }

    /// Returns the minutes booked in the rest of the month, for the member and for guests.
    #[must_use]
    pub fn upcoming_minutes(&self) -> u64 {
        self.0.iter().flat_map(|it| it.upcoming_ms).sum::<u64>() / MINUTE_MS
    }

    /// The member's own bookings of one kind, or the guests', in the whole month.
    #[must_use]
    pub fn booked_minutes(&self, kind: DeskKind, of_guests: bool) -> u64 {
        let (of, whose) = (self.0[kind as usize], usize::from(of_guests));
        (of.past_ms[whose] + of.upcoming_ms[whose]) / MINUTE_MS
    }

    /// The local dates with one of the member's own bookings of a kind, upcoming ones included.
    #[must_use]
    pub fn days(&self, kind: DeskKind) -> u32 {
        self.0[kind as usize].days
    }

    /// Adds the figures of another member.
    pub fn absorb(&mut self, other: &Used) {
        for (own, other) in self.0.iter_mut().zip(other.0) {
            own.days += other.days;
            for whose in [0, 1] {
                own.past_ms[whose] += other.past_ms[whose];
                own.upcoming_ms[whose] += other.upcoming_ms[whose];
            }
        }
    }

    pub(super) fn add(&mut self, booking: &Booking, month: Month, now: Instant) {
        let now = now.minus_ms(now.as_ms() % MINUTE_MS);
        let (of, whose) = (
            &mut self.0[booking.kind() as usize],
            usize::from(booking.is_guest()),
        );
        for (date, part) in Booked::from(booking).days_in(month) {
            let past_ms = now.ms_since(part.starts()).min(part.length_ms());
            of.past_ms[whose] += past_ms;
            of.upcoming_ms[whose] += part.length_ms() - past_ms;
            let bit = u32::from(!booking.is_guest()) << date.day();
            of.days += u32::from(bit & !of.counted != 0);
            of.counted |= bit;
        }
    }
}

impl Service {
    /// Usage in a month, by default the current one; in all spaces, or in the one with this id or slug.
    ///
    /// # Errors
    /// Fails if there is no such space.
    #[crate::boxed]
    pub async fn usage(
        &self,
        admin: &Admin,
        consistency: Consistency,
        month: Option<Month>,
        space: Option<&str>,
    ) -> Result<Indexed<Usage>, Failure> {
        let Indexed {
            value: (month, used),
            index,
        } = self
            .used_by_member(admin, consistency, month, space, |_, _, _| {})
            .await?;
        let used = Vec::from_iter(used);
        let (mut members, mut names) = (Vec::with_capacity(used.len()), Names::default());
        for some in used.chunks(USERS_PER_VIEW) {
            self.read_local(|view| {
                members.extend(some.iter().map(|row| member(view, month, row, &mut names)));
            })?;
        }
        sort_by_name(&mut members, MemberUsage::email);
        let teams = self
            .read_local(|view| by_team(view, month, &members, &mut names))?
            .value;
        let value = Usage {
            month,
            members,
            teams,
        };
        Ok(Indexed { value, index })
    }

    /// `visit` also gets each booking that is counted.
    pub(super) async fn used_by_member(
        &self,
        admin: &Admin,
        consistency: Consistency,
        month: Option<Month>,
        space: Option<&str>,
        mut visit: impl FnMut(&ReadView<'_>, &Booking, Month),
    ) -> Result<Indexed<(Month, BTreeMap<UserId, Used>)>, Failure> {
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
        let around = in_utc(month)
            .ok_or(Failure::NotFound("month"))?
            .widened(DAY_MS);
        let mut used: BTreeMap<UserId, Used> = BTreeMap::new();
        // A booking is on the sheet of every day that it touches.
        let mut seen = HashSet::new();
        for space in &spaces {
            for day in around.days() {
                let Ok(day) = Interval::new(day.starts(), day.next().starts()) else {
                    continue;
                };
                self.read_local(|view| {
                    let taken = query::occupied(view.store, space.id, day).into_values();
                    let new = taken.flatten().filter(|taken| seen.insert(taken.booking));
                    for booking in new.filter_map(|it| query::booking(view.store, it.booking)) {
                        if Booked::from(&booking).days_in(month).next().is_some() {
                            visit(view, &booking, month);
                            used.entry(booking.user)
                                .or_default()
                                .add(&booking, month, now);
                        }
                    }
                })?;
                tokio::task::yield_now().await;
            }
        }
        Ok(Indexed {
            value: (month, used),
            index,
        })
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

fn member(
    view: &ReadView<'_>,
    month: Month,
    (id, used): &(UserId, Used),
    names: &mut Names,
) -> MemberUsage {
    let (terms, lines) = lines_of(view, *id, month);
    MemberUsage {
        id: *id,
        user: query::user(view.store, *id),
        plan: query::plan_of_user(view.store, *id).map(|plan| plan.name),
        team: terms.team.zip(names.team(view, terms.team, month)),
        used: used.clone(),
        lines,
    }
}

fn by_team(
    view: &ReadView<'_>,
    month: Month,
    members: &[MemberUsage],
    names: &mut Names,
) -> Vec<TeamUsage> {
    let mut sums: BTreeMap<Option<TeamId>, TeamUsage> = BTreeMap::new();
    for member in members {
        let own = member.team.as_ref().map(|(id, _)| *id);
        let sum = sums.entry(own).or_default();
        sum.members += 1;
        sum.used.absorb(&member.used);
        for line in &member.lines {
            let payer = if let Source::Team(team) = line.key.source {
                Some(team)
            } else {
                own
            };
            sums.entry(payer).or_default().lines.push(*line);
        }
    }
    let named = |(id, sum): (Option<TeamId>, TeamUsage)| TeamUsage {
        team: id.zip(names.team(view, id, month)),
        ..sum
    };
    let mut teams = Vec::from_iter(sums.into_iter().map(named));
    sort_by_name(&mut teams, |it| {
        it.team.as_ref().map_or("", |(_, name)| name.as_str())
    });
    teams
}
