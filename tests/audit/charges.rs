//! Audits teams and passes.
//!
//! Their sums equal the stored charges and stay within their amounts, and teams count their
//! members.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::Instant;
use mesto_booking::model::memberships::timeline::Step;
use mesto_booking::model::{
    Allowance, AllowanceKey, AllowanceSource, Cover, DayCharges, Desk, Grant, Pass, Quantities,
    Team, TeamInvitation, Unit, User,
};
use mesto_booking::rules::memberships::settlement::audit::charges_of_sums;
use mesto_booking::values::{Month, TeamId, UserId, codec};

/// The kinds of keys, as their first byte says.
const TEAM: u8 = 0xb0;
const MEMBER_OF_TEAM: u8 = 0xb3;
const TEAM_INVITATION: u8 = 0xb5;
const PASS: u8 = 0xb8;
const CHARGED_DAY: u8 = 0xba;
const TEAM_MONTH: u8 = 0xbb;
const FORMER_TEAM: u8 = 0xbf;
const ANONYMOUS_SUMS: u8 = 0xdd;

/// The kinds of timers, as their keys say.
const NEXT_PLAN: u8 = 40;
const INVITATION_EXPIRES: u8 = 41;
const NEXT_TEAM: u8 = 42;
const MEMBERSHIP_STEP: u8 = 55;
const ASSIGNMENT_STEP: u8 = 56;
pub(crate) const TIMERS: [u8; 5] =
    [NEXT_PLAN, INVITATION_EXPIRES, NEXT_TEAM, MEMBERSHIP_STEP, ASSIGNMENT_STEP];
/// Those that delete saved charges, names for invoices and counted recipients, or find nothing to
/// do.
pub(crate) const EXPIRIES: [u8; 4] = [43, 44, 45, 52];

#[derive(Default)]
pub(crate) struct Charges {
    teams: Vec<Team>,
    /// The terms that a team had until the end of a month.
    former_teams: BTreeMap<(TeamId, Month), Grant>,
    members: BTreeSet<(TeamId, UserId)>,
    invitations: Vec<TeamInvitation>,
    passes: Vec<Pass>,
    /// Each with its member.
    days: Vec<(UserId, DayCharges)>,
    /// The charges of the months whose bookings are all anonymous.
    reduced: BTreeMap<(Month, AllowanceKey, Cover), u32>,
    team_sums: BTreeMap<(Month, AllowanceKey, Cover), u32>,
}

impl Charges {
    pub(crate) fn take(&mut self, key: &[u8], value: &[u8]) -> Result<(), codec::DecodeError> {
        let number = |at: usize| u64::from_be_bytes(key[at..at + 8].try_into().unwrap_or_default());
        match key[0] {
            TEAM => self.teams.push(codec::decode(value)?),
            FORMER_TEAM => {
                let until = (TeamId::from_number(number(1)), month_of(&key[8..]));
                self.former_teams.insert(until, codec::decode(value)?);
            }
            MEMBER_OF_TEAM => {
                self.members
                    .insert((TeamId::from_number(number(1)), UserId::from_number(number(9))));
            }
            TEAM_INVITATION => self.invitations.push(codec::decode(value)?),
            PASS => self.passes.push(codec::decode(value)?),
            CHARGED_DAY => self.days.push((UserId::from_number(number(5)), codec::decode(value)?)),
            TEAM_MONTH => {
                for ((allowance, cover), quantity) in codec::decode::<Quantities>(value)? {
                    self.team_sums.insert((month_of(key), allowance, cover), quantity);
                }
            }
            ANONYMOUS_SUMS => {
                for ((allowance, cover), quantity) in charges_of_sums(value)? {
                    *self.reduced.entry((month_of(key), allowance, cover)).or_default() += quantity;
                }
            }
            _ => {}
        }
        Ok(())
    }

    pub(crate) fn check(&self, users: &BTreeMap<UserId, User>) -> Result<(), String> {
        let members =
            BTreeSet::from_iter(users.values().filter_map(|it| Some((it.team()?, it.id))));
        let is_counted = |team: &Team| {
            members.iter().filter(|it| it.0 == team.id).count() == team.members as usize
        };
        let counted: usize = self.teams.iter().map(|it| it.members as usize).sum();
        if members != self.members || counted != members.len() || !self.teams.iter().all(is_counted)
        {
            return Err("users and teams disagree about who is in a team".to_owned());
        }
        let mut sums = self.recount();
        for pass in &self.passes {
            let key = (
                AllowanceKey::of(AllowanceSource::Pass(pass.id), &pass.allowance),
                Cover::Included,
            );
            let used: u32 = sums.iter().filter(|(it, _)| (it.1, it.2) == key).map(|it| it.1).sum();
            if pass.used != used || pass.allowance.quantity().is_some_and(|amount| used > amount) {
                return Err(format!("{used} is charged to {pass:?}"));
            }
        }
        sums.retain(|(_, key, _), _| matches!(key.source, AllowanceSource::Team(_)));
        if sums != self.team_sums {
            return Err("the sums of teams differ from the charges".to_owned());
        }
        self.check_amounts_of_teams(users)
    }

    /// No month includes more than the team's amount for that month. The charges of former members
    /// stay even if the amount is lowered; then the others get nothing.
    fn check_amounts_of_teams(&self, users: &BTreeMap<UserId, User>) -> Result<(), String> {
        for (&(month, key, cover), &quantity) in &self.team_sums {
            let (AllowanceSource::Team(id), Cover::Included) = (key.source, cover) else {
                continue;
            };
            let Some(team) = self.teams.iter().find(|team| team.id == id) else { continue };

            let former = self.former_teams.range((id, month)..=(id, Month::LAST)).next();
            let allowances = former.map_or(&team.allowances, |(_, grant)| &grant.allowances);
            let allowance = allowances.iter().find(|it| AllowanceKey::of(key.source, it) == key);
            let is_exceeded =
                allowance.and_then(Allowance::quantity).is_some_and(|amount| quantity > amount);

            let is_used_by_member = self.days.iter().any(|(user, day)| {
                users.get(user).and_then(User::team) == Some(id)
                    && Month::of(day.date) == month
                    && day.charges.iter().any(|it| (it.allowance, it.cover) == (key, cover))
            });
            if is_exceeded && is_used_by_member {
                return Err(format!("{id} includes more than its amount"));
            }
        }
        Ok(())
    }

    fn recount(&self) -> BTreeMap<(Month, AllowanceKey, Cover), u32> {
        let mut sums = self.reduced.clone();
        // A day pays for all bookings of one person on one date.
        let mut paid = BTreeSet::new();
        for (user, day) in &self.days {
            for charge in &day.charges {
                let key = (Month::of(day.date), charge.allowance, charge.cover);
                *sums.entry(key).or_default() += match charge.allowance.unit {
                    Unit::Hours => u32::from(charge.minutes),
                    Unit::Days => u32::from(paid.insert((user, day.date, day.person, key))),
                };
            }
        }
        sums
    }

    /// There is a timer for each next plan, each invitation and the next step of each timeline, and
    /// no other of those kinds.
    pub(crate) fn check_timers(
        &self,
        users: &BTreeMap<UserId, User>,
        desks: &[Desk],
        timers: &BTreeSet<(u64, u8, u64)>,
        now: Instant,
    ) -> Result<(), String> {
        let plans = users.values().filter_map(|it| {
            Some((it.next_plan.get()?.starts_at.as_ms(), NEXT_PLAN, it.id.number()))
        });
        let teams = users.values().filter_map(|it| {
            Some((it.next_team.get()?.starts_at.as_ms(), NEXT_TEAM, it.id.number()))
        });
        let invitations = self
            .invitations
            .iter()
            .map(|it| (it.expires_at.as_ms(), INVITATION_EXPIRES, it.id.number()));
        let of_members = users.values().filter_map(|user| {
            let dates = user.dates.as_deref()?;
            let due = [
                next_step(dates.plans.steps(), now),
                next_step(dates.teams.steps(), now),
                next_step(dates.pause_steps(), now),
            ];
            Some((due.into_iter().flatten().min()?, MEMBERSHIP_STEP, user.id.number()))
        });
        let of_desks = desks.iter().filter_map(|desk| {
            Some((
                next_step(desk.owners.as_deref()?.steps(), now)?,
                ASSIGNMENT_STEP,
                desk.id.number(),
            ))
        });

        let wanted = plans.chain(teams).chain(invitations).chain(of_members).chain(of_desks);
        let stored = timers.iter().filter(|(_, kind, _)| TIMERS.contains(kind));
        let wanted: BTreeSet<_> = wanted.collect();
        let stored: BTreeSet<_> = stored.copied().collect();
        if wanted == stored {
            return Ok(());
        }

        let missing: Vec<_> = wanted.difference(&stored).collect();
        let unasked: Vec<_> = stored.difference(&wanted).collect();
        Err(format!(
            "plans, invitations and dates lack the timers {missing:?}, or have {unasked:?} too"
        ))
    }
}

fn next_step<Id>(steps: &[Step<Id>], now: Instant) -> Option<u64> {
    let all = steps.iter().map(|step| step.day.at);
    all.filter(|due| *due > now).min().map(Instant::as_ms)
}

/// The month with which a key begins, after its kind.
fn month_of(key: &[u8]) -> Month {
    Month::from_number(u32::from_be_bytes(key[1..5].try_into().unwrap_or_default()))
}
