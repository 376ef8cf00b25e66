//! Usage by member and month: the figures of the [statement](super::read), by who booked.
//!
//! The statement covers all spaces, so the time in one space is read from its desks. Each day is
//! read in a view of its own.

use std::collections::{BTreeMap, HashSet};

use mesto_booking::model::{
    Booking, Contact, CountedBooking, Item, Line, Overage, Payer, Space, Used,
};
use mesto_booking::rules::memberships::charged_time::parts;
use mesto_booking::rules::memberships::month::in_utc;
use mesto_booking::rules::statements::closed::used_anonymously;
use mesto_booking::rules::statements::{names, sales};
use mesto_booking::values::{DAY_MS, Month, Name, TeamId, UserId};
use mesto_booking::{Interval, query};

use super::read::Statement;
use crate::shared::collation::sort_by_name;
use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, boxed};
use crate::use_cases::Service;
use crate::use_cases::memberships::all_spaces;
use crate::use_cases::memberships::balances::current_month;

/// The usage of all members in a local month.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Usage {
    pub statement: Statement,
    /// Everyone who has a plan, a booking or a charge in the month, in order of email address.
    pub members: Vec<MemberUsage>,
    /// The sums of the members by team, in order of name. The members without a team are one of
    /// them.
    pub teams: Vec<TeamUsage>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TeamUsage {
    pub team: Option<(TeamId, Name)>,
    /// How many of its members have a booking.
    pub members: usize,
    pub used: Used,
    /// The team's own lines, and those of its members.
    pub lines: Vec<Line>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberUsage {
    /// [`UserId::NOBODY`] for the bookings without a member.
    pub id: UserId,
    pub contact: Contact,
    /// The plan of that month.
    pub plan: Option<Name>,
    /// The team of that month.
    pub team: Option<(TeamId, Name)>,
    pub used: Used,
    /// The charges in all spaces.
    pub lines: Vec<Line>,
    /// Whether they have only a plan, and neither a booking nor a charge.
    pub is_absent: bool,
}

impl Service {
    /// Usage in a month, by default the current one; in all spaces, or in the one with this id or
    /// slug.
    ///
    /// # Errors
    /// Fails if there is no such space.
    #[boxed]
    pub async fn usage(
        &self,
        admin: &Admin,
        consistency: Consistency,
        month: Option<Month>,
        space: Option<&str>,
    ) -> Result<Indexed<Usage>, Failure> {
        let Indexed { value: (month, spaces_to_read, mut of_nobody), index } = self
            .read_as_admin_at(admin, consistency, |view| {
                let named = space
                    .map(|name| {
                        query::space_by_id_or_slug(view.store, name)
                            .ok_or(Failure::NotFound("space"))
                    })
                    .transpose()?;
                let month = month.unwrap_or_else(|| current_month(view, named.clone()));
                let spaces_to_read = match named {
                    Some(space) => Some(vec![space]),
                    None if !sales::is_complete(view.store) => Some(all_spaces(view)),
                    None => None,
                };
                Ok((month, spaces_to_read, used_anonymously(view.store, month)))
            })
            .await?
            .transpose()?;
        let statement = self.statement(admin, Consistency::LOCAL, Some(month)).await?.value;

        // The time comes from the desks for one space, or while the older sales are not recorded.
        // Otherwise the statement has it.
        let mut at_desks = None;
        if let Some(spaces) = spaces_to_read {
            let mut used = self.used_at_desks(&spaces, month).await?;
            of_nobody = used.remove(&UserId::NOBODY).unwrap_or_default();
            at_desks = Some(used);
        } else {
            for customer in statement.all_customers() {
                of_nobody.absorb(&customer.figures.used);
            }
        }

        let mut members = Vec::new();
        let mut absent = Vec::new();
        for entry in &statement.entries {
            let Payer::Member(id) = entry.figures.payer else {
                continue;
            };
            let figures = entry.figures.clone();
            let used = match &mut at_desks {
                Some(by_user) => by_user.remove(&id).unwrap_or_default(),
                None => figures.used,
            };
            let has_charges = space.is_none() && figures.lines.iter().any(is_charge);
            let member = MemberUsage {
                id,
                contact: entry.contact.clone(),
                plan: figures.plan,
                team: figures.team,
                is_absent: !has_charges && used.is_empty(),
                used,
                lines: figures.lines,
            };
            if !member.is_absent {
                members.push(member);
            } else if member.plan.is_some() {
                absent.push(member);
            }
        }

        // An import into a closed month may be of somebody who is not on its statement.
        let rest = at_desks.into_iter().flatten().chain([(UserId::NOBODY, of_nobody)]);
        for (id, used) in rest.filter(|(_, used)| !used.is_empty()) {
            let contact = self.read_local(|view| {
                query::user(view.store, id).map(|user| names::present_contact(view.store, &user))
            });
            let contact = contact?.value.unwrap_or_default();
            members.push(MemberUsage {
                is_absent: false,
                id,
                contact,
                plan: None,
                team: None,
                used,
                lines: Vec::new(),
            });
        }

        // A team counts only its members who came.
        let teams = by_team(&statement, &members);
        members.append(&mut absent);
        sort_by_name(&mut members, MemberUsage::email);
        Ok(Indexed { value: Usage { statement, members, teams }, index })
    }

    /// Returns each user's time in a month, from the bookings at the desks of these spaces.
    async fn used_at_desks(
        &self,
        spaces: &[Space],
        month: Month,
    ) -> Result<BTreeMap<UserId, Used>, Failure> {
        let mut booked = BTreeMap::<_, Vec<_>>::new();
        let visit = |_: &ReadView<'_>, booking: Booking| {
            booked.entry(booking.user).or_default().push(CountedBooking::from(&booking));
        };
        self.visit_bookings(spaces, month, visit).await?;

        let (now, format) = self.read_local(|view| (view.now, view.format))?.value;
        let used = |(user, bookings)| (user, Used::of(&parts(bookings, month, format), now));
        Ok(booked.into_iter().map(used).collect())
    }

    /// Visits each booking that has a desk of these spaces in a month.
    pub(super) async fn visit_bookings(
        &self,
        spaces: &[Space],
        month: Month,
        mut visit: impl FnMut(&ReadView<'_>, Booking),
    ) -> Result<(), Failure> {
        let around = in_utc(month).ok_or(Failure::NotFound("month"))?.widened(DAY_MS);

        // A booking is on the timetable of every day that it touches.
        let mut seen = HashSet::new();
        for space in spaces {
            for day in around
                .days()
                .filter_map(|day| Interval::new(day.starts(), day.next().starts()).ok())
            {
                self.read_local(|view| {
                    let taken = query::occupied(view.store, space.id, day).into_values();
                    let new = taken.flatten().filter(|taken| seen.insert(taken.booking));
                    let new = new.filter_map(|taken| query::booking(view.store, taken.booking));
                    for booking in new.flat_map(Booking::as_charged) {
                        let is_here = spaces.iter().any(|candidate| candidate.id == booking.space);
                        if is_here && CountedBooking::from(&booking).days_in(month).next().is_some()
                        {
                            visit(view, booking);
                        }
                    }
                })?;
                tokio::task::yield_now().await;
            }
        }
        Ok(())
    }
}

/// Whether a line of the month itself has used an allowance.
fn is_charge(line: &Line) -> bool {
    let is_of_plan = matches!(line.item, Item::PlanAllowance | Item::OtherPlanAllowance(..));
    (is_of_plan || matches!(line.item, Item::TeamShare(_) | Item::PassUsed(_)))
        && line.corrects.is_none()
        && line.used + line.overage > 0
}

impl MemberUsage {
    /// The email address; empty once it is erased.
    pub fn email(&self) -> &str {
        self.contact.email.as_ref().map_or("", |email| email.as_str())
    }

    /// The display name; empty if there is none.
    pub fn name(&self) -> &str {
        self.contact.name.as_ref().map_or("", |name| name.as_str())
    }

    pub fn overage(&self) -> Overage {
        Overage::of(&self.lines)
    }
}

fn by_team(statement: &Statement, members: &[MemberUsage]) -> Vec<TeamUsage> {
    let mut sums: BTreeMap<Option<TeamId>, TeamUsage> = BTreeMap::new();
    for figures in statement.teams().map(|entry| &entry.figures) {
        let team = figures.team.clone();
        let lines = figures.lines.clone();
        sums.insert(
            team.as_ref().map(|(id, _)| *id),
            TeamUsage { team, lines, ..TeamUsage::default() },
        );
    }

    for member in members {
        let sum = sums.entry(member.team.as_ref().map(|(id, _)| *id)).or_default();
        sum.team = sum.team.take().or_else(|| member.team.clone());
        sum.members += 1;
        sum.used.absorb(&member.used);
        let own = member.lines.iter().filter(|line| !matches!(line.item, Item::TeamShare(_)));
        sum.lines.extend(own.cloned());
    }

    let mut teams = Vec::from_iter(sums.into_values());
    sort_by_name(&mut teams, |sum| sum.team.as_ref().map_or("", |(_, name)| name.as_str()));
    teams
}
