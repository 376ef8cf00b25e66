//! Extras, charges and credits: staff record, list, end and remove them.

use std::collections::BTreeSet;

use mesto_booking::model::{
    Actor, Buyer, DeskKind, Extra, ExtraDates, Invalid, NewExtra, OwnPrice, Payer, Period, Role,
    StatementCommand, Team, User,
};
use mesto_booking::query;
use mesto_booking::rules::memberships::access::PlanAccess;
use mesto_booking::rules::statements::{extras, names};
use mesto_booking::values::{
    Added, Amount, BookingId, Change, Code, CustomerId, ExtraId, LocalDate, Month, Since, Title,
    UserId,
};

use super::prices::{Prices, codes_of_plans_and_teams};
use crate::shared::{Consistency, Failure, Indexed, ReadView, Staff, Write, boxed, money};
use crate::use_cases::accounts::directory::{member_named, require_directory, sees_members};
use crate::use_cases::accounts::user_list::check_recipient;
use crate::use_cases::memberships::all_spaces;
use crate::use_cases::memberships::balances::today_for;
use crate::use_cases::memberships::teams::team_named;
use crate::use_cases::write::outcome;
use crate::use_cases::{RequestedDates, Service};

/// No extra can be recorded for a month that is further away, so no list looks further.
pub(crate) const MAX_MONTHS_AWAY: u32 = 13;

/// Who an extra is for, as a request names them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NamedBuyer {
    /// By id or email address.
    User(String),
    /// By id or name.
    Team(String),
    Booking(BookingId),
    Customer(CustomerId),
}

impl From<Payer> for NamedBuyer {
    fn from(payer: Payer) -> Self {
        match payer {
            Payer::Team(id) => Self::Team(id.to_string()),
            Payer::Member(id) => Self::User(id.to_string()),
            Payer::Customer(id) => Self::Customer(id),
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExtraRequest {
    pub buyer: NamedBuyer,
    /// `None` only for a charge or a credit, which then has the code `CHARGE` or `CREDIT`.
    pub code: Option<Code>,
    /// The text of a charge or a credit, and its signed price as it was typed.
    pub own: Option<(Title, String)>,
    /// In hundredths.
    pub quantity: u32,
    /// `None` is once, on the date of the booking or else today.
    pub dates: Option<ExtraDates>,
}

/// One payer's extras, with all that the form for another one needs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Extras {
    pub payer: Payer,
    pub name: String,
    /// The date of the booking, or else today.
    pub usual_date: LocalDate,
    /// Oldest first. A monthly one comes with the days for which it is owed.
    pub sold: Vec<(Extra, Option<Period>)>,
    /// If the buyer is a booking: those that lapse if it is cancelled.
    pub lapsing: Vec<ExtraId>,
    /// Without those of plans, teams, passes and standard rates.
    pub prices: Prices,
    /// Only administrators may be shown the amounts of the prices.
    pub shows_amounts: bool,
}

/// The codes that price a plan, a team, a pass, a rate or a room. None is offered as an extra.
fn codes_of_other_things(view: &ReadView<'_>, prices: &Prices) -> BTreeSet<Code> {
    let mut all = codes_of_plans_and_teams(view.store);
    all.extend(prices.passes().map(|(price, _)| price.code.clone()));
    let rates = prices.list.rates.0.iter().flat_map(|change| &change.rates);
    all.extend(rates.map(|rate| rate.code.clone()));

    for space in all_spaces(view) {
        let places = query::desks_of_space(view.store, space.id).into_iter();
        let rooms = places.filter(|place| place.kind() == DeskKind::Room);
        all.extend(rooms.filter_map(|room| room.code.0));
    }
    all
}

impl Service {
    /// Whether staff have given a payer a credit in a month or the one before, in this node's state.
    /// The return of a deposit is none.
    pub fn has_recent_credit(&self, payer: Payer, month: Month) -> bool {
        let is_credit = |extra: &Extra| {
            extra.own_price.is_some_and(|price| price < Amount::ZERO) && extra.returns_to.is_none()
        };
        let read = self.read_local(|view| {
            let mut months = month.previous().into_iter().chain([month]);
            months.any(|month| extras::sold_in(view.store, payer, month).iter().any(is_credit))
        });
        read.is_ok_and(|read| read.value)
    }

    /// A buyer's monthly extras, and the others of the last year that have not lapsed. The front
    /// desk gets no charges or credits.
    #[boxed]
    pub async fn extras(
        &self,
        staff: &Staff,
        consistency: Consistency,
        buyer: &NamedBuyer,
    ) -> Result<Indexed<Extras>, Failure> {
        let today = self.latest_date();
        let reader = |view: &ReadView<'_>| {
            let (buyer, usual_date) = resolve(view, buyer, today)?;
            let (payer, name) = extras::payer_of(view.store, buyer)
                .map_err(|refusal| Failure::refused(refusal, view.index))?;

            let mut all = extras::of_payer(view.store, payer, months_around(today));
            let shows_amounts = view.caller.is_none_or(|caller| caller.role == Role::Admin);
            all.retain(|extra| shows_amounts || extra.own_price.is_none());
            all.retain(|extra| !extras::has_lapsed(view.store, extra));
            if !sees_members(view) {
                all.retain(|extra| extra.booking.get().map(Buyer::Booking) == Some(buyer));
            }

            let lapsing = all.iter().filter(|extra| {
                extra.booking.get().map(Buyer::Booking) == Some(buyer)
                    && extras::can_lapse(view.judged(), extra)
            });
            let lapsing = lapsing.map(|extra| extra.id).collect();

            let mut prices = Prices::read(view);
            let unsold = codes_of_other_things(view, &prices);
            prices.list.prices.retain(|code, _| !unsold.contains(code));

            let sold = all.into_iter().map(|extra| {
                let period = extras::period(view.store, &extra);
                (extra, period)
            });
            Ok(Extras {
                payer,
                name,
                usual_date,
                sold: sold.collect(),
                lapsing,
                prices,
                shows_amounts,
            })
        };
        self.read(staff, consistency, reader).await?.transpose()
    }

    /// # Errors
    /// Fails if there is no such buyer, the code is that of a pass, or a monthly extra would begin
    /// in a closed month.
    #[boxed]
    pub async fn record_extra(
        &self,
        staff: &Staff,
        write: &Write,
        request: &ExtraRequest,
    ) -> Result<Indexed<Extra>, Failure> {
        let today = self.latest_date();
        let prepared = self.read(staff, Consistency::Linearizable, |view| {
            let (buyer, usual_date) = resolve(view, &request.buyer, today)?;
            if let NamedBuyer::User(name) = &request.buyer {
                check_recipient(view, name, &member_named(view, name)?)?;
            }

            let dates = request.dates.unwrap_or(ExtraDates::Once(usual_date));
            let extra = new_extra(&Prices::read(view), request, buyer, dates)?;
            Ok(StatementCommand::RecordExtra { since: Since, extra }.into())
        });

        let command = prepared.await?.value;
        let proposed = self.propose_or_replay(staff.actor(), write, command).await;
        let proposed = proposed.map_err(|failure| at_field(failure, request.dates))?;
        outcome!(proposed, Extra).map(|recorded| recorded.map(|extra| *extra))
    }

    /// The team that is invoiced for what a member buys on a date, in this node's state.
    pub fn paying_team(&self, member: UserId, date: LocalDate) -> Result<Option<Team>, Failure> {
        Ok(self.read_local(|view| extras::paying_team(view.store, member, date))?.value)
    }

    /// Whether a member's plan has run out by a date, while their monthly extras go on.
    pub fn has_plan_run_out(&self, member: UserId, date: LocalDate) -> bool {
        let read = self.read_local(|view| {
            let user = query::user(view.store, member);
            user.is_some_and(|user| is_without_plan(view, &user, date))
        });
        read.is_ok_and(|read| read.value)
    }

    pub fn is_paused_throughout(&self, member: UserId, month: Month) -> bool {
        let read = self.read_local(|view| {
            let user = query::user(view.store, member);
            user.is_some_and(|user| month.dates().all(|date| user.is_paused_on(date)))
        });
        read.is_ok_and(|read| read.value)
    }

    /// Gives a monthly extra its last day, or takes that away.
    #[boxed]
    pub async fn end_extra(
        &self,
        staff: &Staff,
        write: &Write,
        extra: ExtraId,
        until: Option<LocalDate>,
    ) -> Result<Indexed<Extra>, Failure> {
        let command = StatementCommand::EndExtra { since: Since, extra, until };
        let proposed = self.propose(staff.actor(), write, command.into()).await?;
        outcome!(proposed, Extra).map(|ended| ended.map(|extra| *extra))
    }

    /// Takes an extra back. If it was sold once in a closed month, that makes a correction.
    #[boxed]
    pub async fn remove_extra(
        &self,
        staff: &Staff,
        write: &Write,
        extra: ExtraId,
    ) -> Result<u64, Failure> {
        let command = StatementCommand::RemoveExtra { since: Since, extra };
        Ok(self.propose(staff.actor(), write, command.into()).await?.index)
    }
}

/// Whether a member of staff is an administrator or the operator, in a view without a caller.
pub(super) fn is_admin(view: &ReadView<'_>, staff: &Staff) -> bool {
    match staff.actor() {
        Actor::Member(id) => query::user(view.store, id).is_some_and(|user| user.is_admin()),
        _ => true,
    }
}

fn new_extra(
    prices: &Prices,
    request: &ExtraRequest,
    buyer: Buyer,
    dates: ExtraDates,
) -> Result<NewExtra, Failure> {
    let mut own = None;
    if let Some((description, typed)) = request.own.clone() {
        let currency = prices.list.currency(Month::of(dates.first()));
        let amount = money::parse_signed("/unit_amount", &typed, currency)
            .map_err(|error| Failure::Fields(vec![error]))?;
        own = Some(OwnPrice { description, amount });
    }

    let code = match (&request.code, &own) {
        (Some(code), _) => code.clone(),
        (None, Some(own)) => {
            let usual = if own.amount < Amount::ZERO { "CREDIT" } else { "CHARGE" };
            usual.parse().expect("a word is a code")
        }
        (None, None) => {
            return Err(Failure::field("/code", "missing_field", "name a code, or a unit_amount"));
        }
    };

    // As an extra, a pass would be invoiced without giving its days.
    if own.is_none() && prices.passes().any(|(price, _)| price.code == code) {
        return Err(Failure::field("/code", "is_a_pass", "give it to a member as a pass"));
    }
    Ok(NewExtra { buyer, code, quantity: request.quantity, dates, own: Added(own) })
}

/// Whether a member can book nothing on a date, other than because of a pause.
pub(crate) fn is_without_plan(view: &ReadView<'_>, user: &User, date: LocalDate) -> bool {
    let access = PlanAccess::of(view.store, user, date, view.format);
    access == PlanAccess::Nothing && !user.is_paused_on(date)
}

/// The last year, and the months for which an extra can be recorded ahead.
pub(super) fn months_around(today: LocalDate) -> impl Iterator<Item = Month> {
    let current = Month::of(today).number();
    let first = Month::from_number(current.saturating_sub(MAX_MONTHS_AWAY)).next();
    first.up_to(Month::from_number(current + MAX_MONTHS_AWAY))
}

/// Finds a buyer, and the date that their extra has unless it names one.
pub(super) fn resolve(
    view: &ReadView<'_>,
    buyer: &NamedBuyer,
    today: LocalDate,
) -> Result<(Buyer, LocalDate), Failure> {
    if !matches!(buyer, NamedBuyer::Booking(_)) {
        require_directory(view)?;
    }
    match buyer {
        NamedBuyer::User(name) => {
            let user = member_named(view, name)?;
            Ok((Buyer::User(user.id), today_for(view, user.id)))
        }
        NamedBuyer::Team(name) => {
            let team = team_named(view, name).ok_or(Failure::NotFound("team"))?;
            Ok((Buyer::Team(team.id), today))
        }
        NamedBuyer::Customer(id) => {
            let is_admin = view.caller.is_none_or(|caller| caller.role == Role::Admin);
            let customer = names::customer(view.store, *id).filter(|_| is_admin);
            customer.ok_or(Failure::NotFound("customer"))?;
            Ok((Buyer::Customer(Since, *id), today))
        }
        NamedBuyer::Booking(id) => {
            let is_managed = |space| match view.caller.map(|caller| caller.role) {
                Some(Role::FrontDesk(own)) => own == space,
                _ => true,
            };
            let booking = query::booking(view.store, *id).filter(|it| is_managed(it.space));
            let booking = booking.ok_or(Failure::NotFound("booking"))?;
            Ok((Buyer::Booking(*id), booking.local.date))
        }
    }
}

/// Points a refusal of an extra's dates at their field.
fn at_field(failure: Failure, dates: Option<ExtraDates>) -> Failure {
    // The refusal's own text is about the dates of a membership, which reach further.
    if failure.is_invalid(Invalid::DateOutOfRange) {
        let is_monthly = matches!(dates, Some(ExtraDates::Monthly { .. }));
        let pointer = if is_monthly { "/from" } else { "/date" };
        return Failure::field(pointer, "out_of_range", Invalid::ExtraDate.to_string());
    }

    match dates {
        Some(ExtraDates::Once(date)) => RequestedDates { from: Some(date), until: Change::Keep }
            .at_field(failure, ("/date", "/date")),
        Some(ExtraDates::Monthly { from, until }) => {
            let dates = RequestedDates { from: Some(from), until: Change::set_or_keep(until) };
            dates.at_field(failure, ("/from", "/until"))
        }
        None => failure,
    }
}
