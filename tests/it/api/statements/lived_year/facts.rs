//! What really happens in the year, and what is to be invoiced for it. Nothing here calls Mesto.

use std::collections::BTreeMap;

use jiff::{
    ToSpan,
    civil::{Date, date},
};
use mesto_testing::rng::Rng;

use super::extras::Extras;

pub(super) const MEMBERS: usize = 8;
/// These first members may be in the team, and have plans without room hours.
const EMPLOYEES: usize = 3;
pub(super) const FIRST_DAY: Date = date(2026, 3, 2);
pub(super) const PRORATED_FROM: Date = date(2026, 7, 1);
pub(super) const TEAM_HOURS: i64 = 4;
pub(super) const PASS_DAYS: usize = 2;
/// The weight of each room, in percent.
pub(super) const ROOMS: [i64; 3] = [200, 50, 100];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Plan {
    /// Also its name.
    pub(super) code: &'static str,
    pub(super) days: usize,
    pub(super) room_hours: Option<i64>,
}

pub(super) const PLANS: [Plan; 4] = [
    Plan { code: "BASIC", days: 1, room_hours: None },
    Plan { code: "PLUS", days: 3, room_hours: None },
    Plan { code: "LITE", days: 1, room_hours: Some(1) },
    Plan { code: "FLEX", days: 3, room_hours: Some(4) },
];

/// A change that holds from its date on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Change {
    Plan(Plan),
    Leave,
    Team(bool),
    Desk(bool),
}

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Status {
    pub(super) plan: Option<Plan>,
    pub(super) is_in_team: bool,
    pub(super) has_desk: bool,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Stay {
    /// `None` is the outside customer.
    pub(super) member: Option<usize>,
    pub(super) date: Date,
    /// `None` is the desk at which this member always sits.
    pub(super) room: Option<usize>,
    pub(super) hours: i64,
    /// Whether it turns out after the closing that it was an hour shorter.
    pub(super) is_disputed: bool,
}

#[derive(Default)]
pub(super) struct Facts {
    /// In order of date for each member.
    pub(super) changes: Vec<(usize, Date, Change)>,
    pub(super) stays: Vec<Stay>,
    /// Each is valid from its date to the end of that month.
    pub(super) passes: Vec<(usize, Date)>,
    pub(super) extras: Extras,
}

/// Hundredths of a quantity, by customer and code.
pub(super) type Quantities = BTreeMap<(String, String), i64>;

pub(super) fn months() -> impl Iterator<Item = Date> {
    FIRST_DAY.first_of_month().series(1.month()).take(12)
}

pub(super) fn days_of(month: Date) -> Vec<Date> {
    let all = month.series(1.day()).take_while(|day| day.month() == month.month());
    all.filter(|day| *day >= FIRST_DAY).collect()
}

pub(super) fn customer(member: usize) -> String {
    format!("C-{member}")
}

impl Facts {
    pub(super) fn new(seed: u64) -> Self {
        let mut rng = Rng::new(seed, "facts");
        let mut facts = Self { extras: Extras::new(seed), ..Self::default() };

        for month in months() {
            for member in 0..MEMBERS {
                facts.add_change(&mut rng, member, month);
                facts.add_stays(&mut rng, member, month);
            }

            let date = *rng.pick(&days_of(month));
            let room = Some(rng.index(ROOMS.len()));
            facts.stays.push(Stay {
                member: None,
                date,
                room,
                hours: 2,
                is_disputed: rng.one_in(4),
            });
        }
        facts
    }

    fn add_change(&mut self, rng: &mut Rng, member: usize, month: Date) {
        let days = days_of(month);
        let date = if rng.one_in(3) { days[0] } else { *rng.pick(&days) };
        let status = self.status(member, date);
        let plans = if member < EMPLOYEES { &PLANS[..2] } else { &PLANS[2..] };

        let change = match (status.plan, rng.below(8)) {
            (None, 0) | (Some(_), 7) => return,
            (None, _) => Change::Plan(*rng.pick(plans)),
            (Some(_), 0) => Change::Leave,
            (Some(old), 1 | 2) => Change::Plan(plans[usize::from(plans[0] == old)]),
            (Some(_), 3 | 4) if member < EMPLOYEES => Change::Team(!status.is_in_team),
            (Some(_), _) => Change::Desk(!status.has_desk),
        };
        self.changes.push((member, date, change));
    }

    fn add_stays(&mut self, rng: &mut Rng, member: usize, month: Date) {
        let mut days = days_of(month);
        days.retain(|day| self.status(member, *day).plan.is_some());
        rng.shuffle(&mut days);

        // The first booking is covered first. The year's offices book in different orders, so the
        // member's own allowance must not be shared between two payers, or a pass between two plans.
        let first = days.first().map_or_default(|day| self.status(member, *day));
        let statuses: Vec<Status> = days.iter().map(|day| self.status(member, *day)).collect();
        let has_one_payer = statuses.iter().all(|status| status.is_in_team == first.is_in_team);
        let has_one_plan = statuses.iter().all(|status| status.plan == first.plan);

        for date in days.iter().take(7).copied() {
            let room = (rng.one_in(3) || !has_one_payer).then(|| rng.index(ROOMS.len()));
            let hours = if rng.one_in(2) { 1 } else { 2 };
            let is_disputed = hours == 2 && rng.one_in(5);
            self.stays.push(Stay { member: Some(member), date, room, hours, is_disputed });
        }
        if let Some(date) = days.first()
            && rng.one_in(4)
            && (has_one_plan || month < PRORATED_FROM)
        {
            self.passes.push((member, *date));
        }
    }

    pub(super) fn status(&self, member: usize, date: Date) -> Status {
        let mut status = Status::default();
        for (.., change) in
            self.changes.iter().filter(|(own, from, _)| *own == member && *from <= date)
        {
            match *change {
                Change::Plan(plan) => status.plan = Some(plan),
                Change::Leave => status = Status::default(),
                Change::Team(is_in_team) => status.is_in_team = is_in_team,
                Change::Desk(has_desk) => status.has_desk = has_desk,
            }
        }
        status
    }

    /// The quantities on a month's statement, with the corrections of the month before.
    pub(super) fn invoiced(&self, month: Date) -> Quantities {
        let mut all = self.count(month, false);
        if month > FIRST_DAY {
            for (sign, is_corrected) in [(1, true), (-1, false)] {
                for (key, quantity) in self.count(month - 1.month(), is_corrected) {
                    *all.entry(key).or_default() += sign * quantity;
                }
            }
        }
        for (key, quantity) in self.extras.quantities(month) {
            *all.entry(key).or_default() += quantity;
        }
        all.retain(|_, quantity| *quantity != 0);
        all
    }

    pub(super) fn count(&self, month: Date, is_corrected: bool) -> Quantities {
        let stays =
            Vec::from_iter(self.stays.iter().filter(|stay| stay.date.first_of_month() == month));
        let length = |stay: &Stay| stay.hours - i64::from(stay.is_disputed && is_corrected);
        let room_hours = |is_wanted: &dyn Fn(&Stay) -> bool| -> i64 {
            let wanted = stays.iter().filter(|stay| is_wanted(stay));
            wanted.filter_map(|stay| Some(length(stay) * ROOMS[stay.room?])).sum()
        };

        let mut all = Quantities::new();
        let mut add = |customer: &str, code: &str, quantity: i64| {
            all.insert((customer.to_owned(), code.to_owned()), quantity.max(0));
        };
        let of_team = room_hours(&|stay| {
            stay.member.is_some_and(|member| self.status(member, stay.date).is_in_team)
        });
        add("C-ACME", "TEAM", 100);
        add("C-ACME", "ROOM", of_team - TEAM_HOURS * 100);
        // The rooms have a code, so the outside customer's hours have no weight.
        let rented = stays.iter().filter(|stay| stay.member.is_none() && stay.room.is_some());
        add("Vic Lang", "RENT", 100 * rented.map(|stay| length(stay)).sum::<i64>());

        for member in 0..MEMBERS {
            let statuses =
                Vec::from_iter(days_of(month).into_iter().map(|day| self.status(member, day)));
            let Some(plan) = statuses.iter().rev().find_map(|status| status.plan) else {
                continue;
            };
            let customer = customer(member);
            add(&customer, plan.code, 100);
            add(&customer, "DESK", 100 * i64::from(statuses.iter().any(|status| status.has_desk)));
            let pass_from = self.pass_date(member, month);
            add(&customer, "PASS", 100 * i64::from(pass_from.is_some()));

            // Each plan gives its whole allowances on its own days, if fees go by the day.
            let plan_on = |date| match self.status(member, date).plan {
                Some(own) if month >= PRORATED_FROM => own,
                _ => plan,
            };
            let mut hours = 0;
            let mut days = 0;
            for plan in PLANS {
                let is_own =
                    |stay: &Stay| stay.member == Some(member) && plan_on(stay.date) == plan;
                if let Some(included) = plan.room_hours {
                    hours += (room_hours(&is_own) - included * 100).max(0);
                }
                let own: Vec<&Stay> = stays.iter().copied().filter(|stay| is_own(stay)).collect();
                days += self.extra_days(member, &own, plan, pass_from);
            }
            add(&customer, "ROOM", hours);
            add(&customer, "DAY", 100 * days);
        }
        all
    }

    /// The day on which a member has got a pass in a month.
    pub(super) fn pass_date(&self, member: usize, month: Date) -> Option<Date> {
        let own = self.passes.iter().filter(|(own, _)| *own == member);
        own.map(|(_, from)| *from).find(|from| from.first_of_month() == month)
    }

    /// The plan pays for the first dates, and a pass for the next ones on which it is valid.
    fn extra_days(
        &self,
        member: usize,
        stays: &[&Stay],
        plan: Plan,
        pass_from: Option<Date>,
    ) -> i64 {
        let at_desk =
            stays.iter().filter(|stay| stay.member == Some(member) && stay.room.is_none());
        let mut dates = Vec::from_iter(at_desk.map(|stay| stay.date));
        dates.retain(|date| !self.status(member, *date).has_desk);
        dates.sort();

        let beyond_plan = dates.get(plan.days..).unwrap_or_default();
        let in_pass =
            beyond_plan.iter().filter(|date| pass_from.is_some_and(|from| from <= **date));
        i64::try_from(beyond_plan.len() - in_pass.take(PASS_DAYS).count()).expect("a few days")
    }
}
