//! The lines of a statement, and their payers.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::billing::Billing;
use super::prices::Owed;
use super::tariff::Tariff;
use super::used::Used;
use super::uses::price_key;
use crate::model::{
    Allowance, AllowanceKey, AllowanceSource, Cover, DeskKind, DeskKinds, Quantities, Row, Unit,
};
use crate::values::named::named;
use crate::values::{
    Added, AddedFlag, Amount, Code, CustomerId, DeskId, DisplayName, Email, ExtraId, LocalDate,
    MembershipPlanId, Month, Name, PassId, Since, Slug, TeamId, UserId,
};

/// The recipient of an invoice. Payers sort in the order of a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Payer {
    Team(TeamId),
    Member(UserId),
    Customer(CustomerId),
}

impl fmt::Display for Payer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Payer::Team(id) => id.fmt(f),
            Payer::Member(id) => id.fmt(f),
            Payer::Customer(id) => id.fmt(f),
        }
    }
}

impl FromStr for Payer {
    type Err = <UserId as FromStr>::Err;

    fn from_str(text: &str) -> Result<Payer, Self::Err> {
        let team = text.parse().map(Payer::Team);
        let customer = text.parse().map(Payer::Customer);
        team.or(customer).or_else(|_| text.parse().map(Payer::Member))
    }
}

/// The name and address for an invoice. It is empty once it is erased.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contact {
    pub name: Option<DisplayName>,
    pub email: Option<Email>,
    pub customer_ref: Added<10, Code>,
    pub billing: Added<12, Billing>,
}

/// One payer's part of a month's statement. It names no person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayerMonth {
    pub payer: Payer,
    /// The plan and the team of that month, with the names that they had then.
    pub plan: Option<Name>,
    pub team: Option<(TeamId, Name)>,
    /// Empty for a team.
    pub used: Used,
    pub lines: Vec<Line>,
    /// A team's customer number. A member's is in the [`Contact`].
    pub customer_ref: Added<10, Code>,
    /// The team that pays for a member's month, also for corrections of it.
    pub paid_by: Added<11, TeamId>,
    /// The bookings behind the lines. A team has none: its members' rows name it.
    #[serde(skip)]
    pub rows: Vec<Row>,
}

impl PayerMonth {
    pub(crate) fn empty(payer: Payer) -> PayerMonth {
        PayerMonth {
            payer,
            plan: None,
            team: None,
            used: Used::default(),
            lines: Vec::new(),
            customer_ref: Added(None),
            paid_by: Added(None),
            rows: Vec::new(),
        }
    }

    /// The rows that make up one of its lines.
    pub fn rows_of<'a>(&'a self, line: &'a Line) -> impl Iterator<Item = &'a Row> {
        // An outside customer has a line for each code, or before format 11 one for all of them.
        let has_line_of_its_code = |row: &Row| {
            let is_own = |other: &Line| row.is_of(other) && *other.code == row.place.code;
            row.item == Item::OutsideGuest && self.lines.iter().any(is_own)
        };
        self.rows.iter().filter(move |row| {
            if row.price_key.is_some() {
                return self.share_of(row, line).is_some();
            }
            row.is_of(line)
                && self.is_first_about(line, row)
                && (*line.code == row.place.code || !has_line_of_its_code(row))
        })
    }

    /// The `used` and the `overage` of a row that count on a line; `None` if the row is not on it.
    ///
    /// A booking's included time is on its allowance's first line, and its overage on the line with
    /// its price.
    pub fn share_of(&self, row: &Row, line: &Line) -> Option<(u32, u32)> {
        let Some(price_key) = row.price_key.get() else {
            return Some((row.used, row.overage));
        };
        if !row.is_of(line) {
            return None;
        }

        let has_price = price_key == line.price_key();
        let has_used = if line.invoices_use() { has_price } else { self.is_first_about(line, row) };
        let used = if has_used { row.used } else { 0 };
        let overage = if has_price { row.overage } else { 0 };
        (has_price || used > 0).then_some((used, overage))
    }

    /// Whether no earlier line is about the same allowance.
    fn is_first_about(&self, line: &Line, row: &Row) -> bool {
        let first = self.lines.iter().find(|other| row.is_of(other));
        line.item == Item::OutsideGuest || first.is_none_or(|first| first == line)
    }

    /// The lines to invoice.
    pub fn invoiced(&self) -> impl Iterator<Item = &Line> {
        self.lines.iter().filter(|line| !matches!(line.item, Item::TeamShare(_)))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Item {
    Team,
    TeamAllowance,
    Plan,
    PlanAllowance,
    /// A member's part of a team's allowance. It is invoiced on the team's line.
    TeamShare(TeamId),
    PassUsed(PassId),
    PassGiven(PassId),
    AssignedDesk(DeskId),
    Unlimited,
    Guests,
    OutsideGuest,
    Extra(Since<11>, ExtraId),
    MonthlyExtra(Since<11>, ExtraId),
    /// An allowance of a plan that the member has beside the month's last one.
    OtherPlanAllowance(Since<12>, MembershipPlanId),
    /// Time at a standard rate: the member's own, and their guests'.
    Rate(Since<12>),
    GuestRate(Since<12>),
}

impl Item {
    /// Whether it is booked time without an allowance, whose code is that of its desk.
    pub const fn is_priced_by_desk(self) -> bool {
        matches!(self, Item::Unlimited | Item::Guests | Item::OutsideGuest)
    }

    /// Whether it is time at a standard rate.
    pub const fn is_rate(self) -> bool {
        matches!(self, Item::Rate(_) | Item::GuestRate(_))
    }

    /// Whether it is sold once, at the price of that moment.
    pub const fn is_sale(self) -> bool {
        matches!(self, Item::PassGiven(_) | Item::Extra(..))
    }

    pub const fn is_extra(self) -> bool {
        matches!(self, Item::Extra(..) | Item::MonthlyExtra(..))
    }

    /// Whether it is owed month by month. A fee can be prorated, and invoiced in advance.
    pub const fn is_fee(self) -> bool {
        matches!(self, Item::Team | Item::Plan | Item::AssignedDesk(_) | Item::MonthlyExtra(..))
    }

    /// The item of a member's line for an allowance.
    pub(crate) const fn of_member(source: AllowanceSource) -> Item {
        match source {
            AllowanceSource::Plan => Item::PlanAllowance,
            AllowanceSource::Team(team) => Item::TeamShare(team),
            AllowanceSource::Pass(pass) => Item::PassUsed(pass),
            AllowanceSource::OtherPlan(since, plan) => Item::OtherPlanAllowance(since, plan),
            AllowanceSource::Rate(since) => Item::Rate(since),
        }
    }
}

named! { Item:
    Item::Team => "team",
    Item::TeamAllowance => "team_allowance",
    Item::Plan => "plan",
    Item::PlanAllowance | Item::OtherPlanAllowance(..) => "plan_allowance",
    Item::Rate(_) => "rate",
    Item::GuestRate(_) => "guest_rate",
    Item::TeamShare(_) => "team_share",
    Item::PassUsed(_) => "pass_used",
    Item::PassGiven(_) => "pass_given",
    Item::AssignedDesk(_) => "assigned_desk",
    Item::Unlimited => "unlimited",
    Item::Guests => "guests",
    Item::OutsideGuest => "outside_guest",
    Item::Extra(..) | Item::MonthlyExtra(..) => "extra",
}

/// One thing to invoice. Quantities are minutes, days, months or hundredths of an extra, and are
/// differences in a correction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    pub item: Item,
    pub kinds: DeskKinds,
    /// `None` for a fee or an extra.
    pub unit: Option<Unit>,
    /// The amount of an allowance or of a pass that was given, unless it is unlimited.
    pub included: Option<i64>,
    /// Without the overage. For a pass that was given, the number of passes.
    pub used: i64,
    pub overage: i64,
    pub from: Option<LocalDate>,
    pub until: Option<LocalDate>,
    /// The name of a plan, a team or a pass, or the label of a desk.
    pub note: Option<String>,
    /// The closed month whose invoice it corrects.
    pub corrects: Option<Month>,
    /// The owner's code for what it invoices.
    pub code: Added<10, Code>,
    /// Its space, unless it spans several.
    pub space: Added<10, Slug>,
    /// In a correction, the plan of the month that it corrects.
    pub former_plan: Added<10, Option<Name>>,
    /// Set on a plan or an assigned desk whose member is suspended at the month's end.
    pub is_suspended: AddedFlag<10>,
    /// The team that is invoiced for it, in place of the member.
    pub paid_by: Added<11, TeamId>,
    /// Set for bookings and sales with a price, in a month that is
    /// [priced by booking](super::rates::Pricing).
    pub priced: Added<12, Priced>,
    /// Set for a prorated fee in such a month.
    pub fee_days: Added<12, FeeDays>,
    /// Set for next month's fee, and for a change of a fee that the last invoice had.
    pub advance: Added<12, Advance>,
    /// Set for a charge or a credit, whose price is not that of its code.
    pub own_price: Added<12, Amount>,
    /// Set for a fee that an early invoice has: the price that it keeps.
    pub invoiced_price: Added<13, Amount>,
    /// Set by [pricing](crate::rules::statements::pricing), unless the line only informs.
    #[serde(skip)]
    pub owed: Option<Owed>,
}

/// The amount of a line, at the price of the time when it was booked or sold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Priced {
    pub unit_amount: Amount,
    /// The quantity to invoice, in the line's stored unit unless its tariff is flat.
    pub quantity: i64,
    pub amount: Amount,
    pub tariff: Added<13, Tariff>,
}

impl Priced {
    /// A quantity at the listed price.
    pub(crate) const fn listed(unit_amount: Amount, quantity: i64, amount: Amount) -> Priced {
        Priced { unit_amount, quantity, amount, tariff: Added(None) }
    }
}

/// The days for which one payer owes a fee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FeeDays {
    /// The fee's quantity in a whole month.
    pub quantity: i64,
    /// Its days that earlier payers owe. The parts are rounded so that they add up to the whole.
    pub before: u8,
    pub days: u8,
}

/// What a fee [in advance](crate::rules::statements::advance) is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Advance {
    pub month: Month,
    /// The fee's quantity in a whole month.
    pub quantity: i64,
    /// All days of the month unless the fee is prorated. Negative for days that are given back.
    pub days: i16,
}

impl Line {
    /// Whether a priced line belongs on an invoice. A fee without a code is no fee, but any other
    /// line without a price does, so that it is not forgotten.
    pub fn is_to_invoice(&self) -> bool {
        self.owed.is_some_and(|owed| match owed.cost {
            Some(cost) => cost.amount != Amount::ZERO,
            None => self.code.is_some() || !self.item.is_fee(),
        })
    }

    /// Tells apart the lines about one allowance or rate, which differ in code, price or payer.
    pub fn price_key(&self) -> u64 {
        let unit_amount = self.priced.map(|priced| priced.unit_amount);
        price_key(self.code.as_ref(), unit_amount, self.tariff(), self.paid_by.get())
    }

    pub fn tariff(&self) -> Tariff {
        self.priced.and_then(|priced| priced.tariff.get()).unwrap_or_default()
    }

    pub(crate) fn new(item: Item, kinds: DeskKinds, unit: Option<Unit>, used: i64) -> Line {
        Line {
            item,
            kinds,
            unit,
            included: None,
            used,
            overage: 0,
            from: None,
            until: None,
            note: None,
            corrects: None,
            code: Added(None),
            space: Added(None),
            former_plan: Added(None),
            is_suspended: Added(None),
            paid_by: Added(None),
            priced: Added(None),
            fee_days: Added(None),
            advance: Added(None),
            own_price: Added(None),
            invoiced_price: Added(None),
            owed: None,
        }
    }

    /// Whether `used` is what to invoice. For an allowance that is the overage, and time that no
    /// allowance limits is free.
    pub const fn invoices_use(&self) -> bool {
        match self.item {
            Item::Team
            | Item::Plan
            | Item::AssignedDesk(_)
            | Item::PassGiven(_)
            | Item::OutsideGuest
            | Item::Rate(_)
            | Item::GuestRate(_)
            | Item::Extra(..)
            | Item::MonthlyExtra(..) => true,
            Item::TeamAllowance
            | Item::PlanAllowance
            | Item::OtherPlanAllowance(..)
            | Item::TeamShare(_)
            | Item::PassUsed(_)
            | Item::Unlimited
            | Item::Guests => false,
        }
    }

    /// How many of its stored quantities make one hour, day, month or extra.
    pub(crate) fn scale(&self) -> i64 {
        match self.unit {
            Some(unit) => unit.scale().into(),
            None if self.item.is_extra() => 100,
            None => 1,
        }
    }

    /// The quantity to invoice, as a numerator and a denominator.
    pub fn exact_quantity(&self) -> (i64, i64) {
        match self.item {
            // A pass has a unit, but is sold whole.
            Item::PassGiven(_) => (self.used, 1),
            _ if let Some(priced) = self.priced.get() => {
                (priced.quantity, if self.tariff().flat.is_some() { 1 } else { self.scale() })
            }
            _ if self.invoices_use() => (self.used, self.scale()),
            _ => (self.overage, self.scale()),
        }
    }

    /// The quantity to invoice, in hundredths.
    pub fn quantity(&self) -> i64 {
        match self.exact_quantity() {
            (whole, 1) => whole * 100,
            (stored, _) => self.hundredths(stored),
        }
    }

    /// A quantity in hundredths of its unit, rounded alike on both sides of zero.
    pub fn hundredths(&self, quantity: i64) -> i64 {
        let scale = self.scale();
        quantity.signum() * ((quantity.abs() * 100 + scale / 2) / scale)
    }

    /// A line for some minutes of one kind; `None` if there are none.
    pub(crate) fn of_minutes(item: Item, kind: DeskKind, minutes: u64) -> Option<Line> {
        let used = i64::try_from(minutes).ok().filter(|used| *used > 0)?;
        Some(Line::new(item, DeskKinds::from_iter([kind]), Some(Unit::Hours), used))
    }

    /// A member's part of each allowance of a team, from the member's charges.
    pub fn of_share(charges: &Quantities, team: TeamId) -> Vec<Line> {
        let mut charges = charges.clone();
        charges.retain(|(key, _), _| key.source == AllowanceSource::Team(team));
        Line::of_allowances(&charges, AllowanceSource::Team(team), &[], |_| Item::TeamShare(team))
    }

    /// A line for each of these allowances of `owner`, and for every other one that has charges.
    pub(crate) fn of_allowances(
        charges: &Quantities,
        owner: AllowanceSource,
        allowances: &[Allowance],
        item: impl Fn(AllowanceSource) -> Item,
    ) -> Vec<Line> {
        let own = allowances.iter().map(|allowance| AllowanceKey::of(owner, allowance));
        let mut keys = Vec::from_iter(charges.keys().map(|(key, _)| *key).chain(own));
        keys.sort_unstable();
        keys.dedup();

        let line = |key: AllowanceKey| {
            let charged = |cover| i64::from(charges.get(&(key, cover)).copied().unwrap_or(0));
            let own = allowances.iter().find(|allowance| AllowanceKey::of(owner, allowance) == key);
            Line {
                included: own.and_then(Allowance::quantity).map(i64::from),
                overage: charged(Cover::Overage) + charged(Cover::Excess),
                ..Line::new(item(key.source), key.kinds, Some(key.unit), charged(Cover::Included))
            }
        };
        keys.into_iter().map(line).collect()
    }
}

/// Overage in both units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Overage {
    pub minutes: u64,
    pub days: u64,
}

impl Overage {
    /// The overage of the lines' own month, without corrections.
    pub fn of<'a>(lines: impl IntoIterator<Item = &'a Line>) -> Overage {
        let mut sum = Overage::default();
        for line in lines.into_iter().filter(|line| line.corrects.is_none()) {
            match line.unit {
                Some(Unit::Days) => sum.days += line.overage.unsigned_abs(),
                _ => sum.minutes += line.overage.unsigned_abs(),
            }
        }
        sum
    }

    pub fn is_none(self) -> bool {
        self == Overage::default()
    }
}
