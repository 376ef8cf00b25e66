//! The statement of a month: each member's and each team's allowances against their use, for invoicing.
//!
//! It is read from the charges and the terms of that month, so a later change of plan or team does not change it.

use std::collections::BTreeMap;

use mesto_booking::{
    accounts::account::{User, UserStatus},
    bookings::booking::Booking,
    ids::{TeamId, UserId},
    memberships::{
        allowance::{Allowance, Unit},
        balance::charged_days,
        charges::{AllowanceKey, Cover, Day, Source, quantities},
        month,
        pass::Pass,
        settlement,
        terms::{Terms, plan_grant, team_grant},
    },
    query,
    spaces::desk_kind::DeskKind,
    statistics::Month,
    text::Name,
};

use super::{
    balances::{time_zone_for, today_for},
    usage::{USERS_PER_VIEW, Used},
};
use crate::{
    Admin, Consistency, Failure, Indexed, ReadView, Service, accounts::user_list::user_named,
    bookings::shown::ShownBooking, collation::sort_by_name, spaces::local_time::LocalTime,
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    pub month: Month,
    /// Every account of that month, with or without bookings. Those with overage come first, and the rest by name.
    pub members: Vec<MemberStatement>,
    /// The teams with members or charges, in the same order.
    pub teams: Vec<TeamStatement>,
    /// The guests without a host, by address and name; both are empty once they are erased.
    pub outside_guests: BTreeMap<(String, String), Used>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberStatement {
    /// The account as it is now.
    pub user: User,
    pub terms: Terms,
    /// The names of the plan and the team of that month.
    pub plan: Option<Name>,
    pub team: Option<Name>,
    pub used: Used,
    /// The plan's allowances, and the member's charges to teams and passes.
    pub lines: Vec<Line>,
    /// The passes that were given in that month, and have not been removed.
    pub passes_given: Vec<Pass>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TeamStatement {
    pub id: TeamId,
    pub name: Name,
    /// How many members it had.
    pub members: usize,
    /// The bookings of those members.
    pub used: Used,
    /// Its allowances, with the charges of former members too.
    pub lines: Vec<Line>,
}

/// The use of one allowance in a month. Quantities are minutes or days, by its unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Line {
    pub key: AllowanceKey,
    /// The allowance, if it is the line's owner's own and not a share of a team's or of a pass.
    pub allowance: Option<Allowance>,
    pub used: u32,
    pub overage: u32,
}

/// Overage in both units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Overage {
    pub minutes: u64,
    pub days: u64,
}

impl Overage {
    pub fn of<'a>(lines: impl IntoIterator<Item = &'a Line>) -> Self {
        let mut sum = Self::default();
        for line in lines {
            match line.key.unit {
                Unit::Hours => sum.minutes += u64::from(line.overage),
                Unit::Days => sum.days += u64::from(line.overage),
            }
        }
        sum
    }

    #[must_use]
    pub fn is_none(self) -> bool {
        self == Self::default()
    }
}

/// One member's month, down to the bookings.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberBookings {
    pub month: Month,
    pub statement: MemberStatement,
    /// By start, with the no-shows that are charged.
    pub bookings: Vec<ShownBooking>,
    /// The charges of each date.
    pub days: Vec<Day>,
}

impl Service {
    /// The statement of a month, by default the current one.
    #[crate::boxed]
    pub async fn statement(
        &self,
        admin: &Admin,
        consistency: Consistency,
        month: Option<Month>,
    ) -> Result<Indexed<Statement>, Failure> {
        let mut outside_guests = BTreeMap::<_, Used>::new();
        let visit = |view: &ReadView<'_>, booking: &Booking, month| {
            if booking.has_no_host() && !booking.is_pending() {
                let guest = view
                    .details(booking, admin.actor())
                    .guest
                    .map(|it| it.person);
                let key = guest.map(|it| {
                    (
                        it.email.map(String::from).unwrap_or_default(),
                        String::from(it.name),
                    )
                });
                outside_guests
                    .entry(key.unwrap_or_default())
                    .or_default()
                    .add(booking, month, view.now);
            }
        };
        let Indexed {
            value: (month, mut used),
            index,
        } = self
            .used_by_member(admin, consistency, month, None, visit)
            .await?;
        let (mut members, mut after, mut names) = (Vec::new(), None, Names::default());
        loop {
            self.read_local(|view| {
                let page = query::users(view.store, after, USERS_PER_VIEW);
                after = page.next;
                for user in page.items {
                    let used = used.remove(&user.id);
                    let is_listed = used.is_some()
                        || was_member(view, &user, month)
                        || query::has_charges(view.store, user.id, month);
                    if is_listed {
                        members.push(member_statement(
                            view,
                            user,
                            month,
                            used.unwrap_or_default(),
                            &mut names,
                        ));
                    }
                }
            })?;
            if after.is_none() {
                break;
            }
            tokio::task::yield_now().await;
        }
        sort_by_name(&mut members, |it| it.user.name());
        members.sort_by_key(|it| Overage::of(&it.lines).is_none());
        let teams = self
            .read_local(|view| teams_of(view, &members, month))?
            .value;
        let value = Statement {
            month,
            members,
            teams,
            outside_guests,
        };
        Ok(Indexed { value, index })
    }

    /// The month of one member, who is named by id or email.
    #[crate::boxed]
    pub async fn member_statement(
        &self,
        admin: &Admin,
        consistency: Consistency,
        name: &str,
        month: Option<Month>,
    ) -> Result<Indexed<MemberBookings>, Failure> {
        let indexed = self.read_as_admin_at(admin, consistency, |view| {
            let user = user_named(view, name)?;
            let month = month.unwrap_or_else(|| Month::of(today_for(view, user.id)));
            let mut booked = month::bookings(view.store, user.id, month);
            booked.sort_by_key(|it| (it.interval, it.id));
            let bookings = Vec::from_iter(
                booked
                    .iter()
                    .filter_map(|it| query::booking(view.store, it.id)),
            );
            let mut used = Used::default();
            for booking in bookings.iter().filter(|it| it.is_active()) {
                used.add(booking, month, view.now);
            }
            Some(MemberBookings {
                month,
                days: charged_days(view.store, user.id, month),
                bookings: bookings
                    .into_iter()
                    .map(|it| view.show(&it, admin.actor()))
                    .collect(),
                statement: member_statement(view, user, month, used, &mut Names::default()),
            })
        });
        indexed.await?.found_or(Failure::NotFound("user"))
    }
}

impl MemberStatement {
    /// The kinds that the member booked and that no allowance limits.
    pub fn unlimited_kinds(&self) -> impl Iterator<Item = DeskKind> {
        let is_charged = |kind| self.lines.iter().any(|it| it.key.kinds.includes(kind));
        let booked = DeskKind::ALL
            .into_iter()
            .filter(|kind| self.used.days(*kind) > 0);
        booked.filter(move |kind| !is_charged(*kind))
    }
}

/// Whether an account existed in a month. An erased one counts while its history names a plan.
fn was_member(view: &ReadView<'_>, user: &User, month: Month) -> bool {
    let first = Month::in_utc_at(user.created_at);
    first <= month
        && (user.status != UserStatus::Erased || query::had_membership(view.store, user.id, month))
}

/// The names of plans and teams in one month, each read once.
#[derive(Default)]
pub(super) struct Names(BTreeMap<u64, Option<Name>>);

impl Names {
    pub(super) fn team(
        &mut self,
        view: &ReadView<'_>,
        id: Option<TeamId>,
        month: Month,
    ) -> Option<Name> {
        let id = id?;
        let read = || team_grant(view.store, id, month).map(|it| it.name);
        self.0.entry(id.number()).or_insert_with(read).clone()
    }
}

fn member_statement(
    view: &ReadView<'_>,
    user: User,
    month: Month,
    used: Used,
    names: &mut Names,
) -> MemberStatement {
    let (terms, lines) = lines_of(view, user.id, month);
    let plan = terms.plan.and_then(|id| {
        let read = || plan_grant(view.store, id, month).map(|it| it.name);
        names.0.entry(id.number()).or_insert_with(read).clone()
    });
    let mut passes_given = query::passes(view.store, user.id);
    if !passes_given.is_empty() {
        let zone = time_zone_for(view, user.id);
        passes_given.retain(|it| Month::of(LocalTime::of(it.created_at, &zone).date) == month);
    }
    MemberStatement {
        team: names.team(view, terms.team, month),
        user,
        terms,
        plan,
        used,
        lines,
        passes_given,
    }
}

/// A member's terms in a month, and the use of the plan's allowances and of any other that was charged.
pub(super) fn lines_of(view: &ReadView<'_>, user: UserId, month: Month) -> (Terms, Vec<Line>) {
    let mut lines = Vec::new();
    if query::has_charges(view.store, user, month) {
        for ((key, cover), quantity) in quantities(&charged_days(view.store, user, month)) {
            let line = line_for(&mut lines, key);
            match cover {
                Cover::Included => line.used += quantity,
                Cover::Overage | Cover::Excess => line.overage += quantity,
            }
        }
    } else if query::user(view.store, user).is_none_or(|it| month < Month::in_utc_at(it.created_at))
    {
        // The account did not exist yet, and nothing was imported under a plan.
        return (Terms::default(), lines);
    }
    let terms = settlement::terms(view.store, user, month);
    add_allowances(&mut lines, Source::Plan, &terms.plan_allowances);
    (terms, lines)
}

fn line_for(lines: &mut Vec<Line>, key: AllowanceKey) -> &mut Line {
    let at = lines
        .binary_search_by_key(&key, |it| it.key)
        .unwrap_or_else(|at| {
            lines.insert(
                at,
                Line {
                    key,
                    allowance: None,
                    used: 0,
                    overage: 0,
                },
            );
            at
        });
    &mut lines[at]
}

fn add_allowances(lines: &mut Vec<Line>, source: Source, allowances: &[Allowance]) {
    for allowance in allowances {
        line_for(lines, AllowanceKey::of(source, allowance)).allowance = Some(*allowance);
    }
}

fn teams_of(view: &ReadView<'_>, members: &[MemberStatement], month: Month) -> Vec<TeamStatement> {
    let mut sums: BTreeMap<TeamId, (usize, Used, Vec<Line>)> = BTreeMap::new();
    for member in members {
        if let Some(team) = member.terms.team {
            let (count, used, lines) = sums.entry(team).or_default();
            *count += 1;
            used.absorb(&member.used);
            add_allowances(lines, Source::Team(team), &member.terms.team_allowances);
        }
        for own in &member.lines {
            if let Source::Team(team) = own.key.source {
                let line = line_for(&mut sums.entry(team).or_default().2, own.key);
                (line.used, line.overage) = (line.used + own.used, line.overage + own.overage);
            }
        }
    }
    let team = |(id, (members, used, mut lines))| {
        let grant = team_grant(view.store, id, month)?;
        if members == 0 {
            add_allowances(&mut lines, Source::Team(id), &grant.allowances);
        }
        Some(TeamStatement {
            id,
            name: grant.name,
            members,
            used,
            lines,
        })
    };
    let mut teams = Vec::from_iter(sums.into_iter().filter_map(team));
    sort_by_name(&mut teams, |it| it.name.as_str());
    teams.sort_by_key(|it| Overage::of(&it.lines).is_none());
    teams
}
