//! Passes: staff give, list and remove them.

use mesto_booking::model::{
    Allowance, ClosedMonths, Cover, Invalid, MembershipCommand, Pass, PassDetails, PriceList, Role,
};
use mesto_booking::query;
use mesto_booking::rules::memberships::balance::charged_days;
use mesto_booking::values::{
    Added, Change, Code, LocalDate, Month, Name, PassId, Since, UserId, gate,
};

use super::balances::today_for;
use super::command;
use super::dates::RequestedDates;
use crate::shared::{Consistency, Failure, Indexed, LocalTime, ReadView, Staff, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::accounts::directory::member_named;
use crate::use_cases::accounts::user_list::check_recipient;
use crate::use_cases::write::outcome;

/// A pass to give.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewPass {
    /// `None` gives the pass that its code has on the price list.
    pub allowance: Option<Allowance>,
    pub expires_on: Option<LocalDate>,
    pub name: Option<Name>,
    pub covers_from: Option<LocalDate>,
    pub code: Option<Code>,
}

impl NewPass {
    /// Its allowance, its last day and its name: its own, or else those on the price list.
    fn terms(
        &self,
        view: &ReadView<'_>,
        today: LocalDate,
    ) -> Result<(Allowance, Option<LocalDate>, Option<Name>), Failure> {
        if let Some(allowance) = self.allowance {
            return Ok((allowance, self.expires_on, self.name.clone()));
        }

        let first_day = self.covers_from.unwrap_or(today);
        let prices = PriceList::get(view.store);
        let price =
            self.code.as_ref().and_then(|code| prices.price_or_first(code, Month::of(first_day)));
        let Some((price, offer)) = price.and_then(|price| Some((price, price.pass.get()?))) else {
            let why = "the price list has no pass with this code; or give a unit and an amount";
            return Err(Failure::field("/code", "not_a_pass", why));
        };

        let last_day = offer.valid_days.and_then(|days| first_day.plus_days(u32::from(days) - 1));
        let listed_name = price.description.as_ref().and_then(|text| text.as_str().parse().ok());
        Ok((offer.allowance, self.expires_on.or(last_day), self.name.clone().or(listed_name)))
    }
}

impl Service {
    /// The passes of a user, who is named by id or email; oldest first.
    #[boxed]
    pub async fn passes(
        &self,
        staff: &Staff,
        consistency: Consistency,
        user: &str,
    ) -> Result<Indexed<Vec<Pass>>, Failure> {
        let reader =
            |view: &ReadView<'_>| Ok(query::passes(view.store, member_named(view, user)?.id));
        self.read(staff, consistency, reader).await?.transpose()
    }

    /// Yesterday, if a member went beyond their allowances then and its month is open. A pass that
    /// is sold today is most likely meant to pay for that.
    pub fn unpaid_day(&self, user: UserId, today: LocalDate) -> Option<LocalDate> {
        let yesterday = today.previous()?;
        let month = Month::of(yesterday);

        let read = self.read_local(|view| {
            let days = charged_days(view.store, user, month);
            let own = days.iter().filter(|day| day.date == yesterday && day.person == 0);
            let is_over = own.flat_map(|day| &day.charges).any(|it| it.cover != Cover::Included);
            is_over && ClosedMonths::get(view.store).first_untouched() <= month
        });
        read.ok()?.value.then_some(yesterday)
    }

    /// Gives a pass to a user, who is named by id or email.
    ///
    /// # Errors
    /// Fails if there is no such user, or the pass has expired where the user books.
    #[boxed]
    pub async fn give_pass(
        &self,
        staff: &Staff,
        write: &Write,
        name: &str,
        wanted: &NewPass,
    ) -> Result<Indexed<Pass>, Failure> {
        let NewPass { covers_from, code, .. } = wanted;
        let prepared = self.read(staff, Consistency::Linearizable, |view| {
            let user = member_named(view, name)?;
            check_recipient(view, name, &user)?;
            let (allowance, expires_on, pass_name) =
                wanted.terms(view, today_for(view, user.id))?;
            if covers_from.zip(expires_on).is_some_and(|(first, last)| last < first) {
                let why = Invalid::EndBeforeStart.to_string();
                return Err(Failure::field("/expires_on", "before_start", why));
            }
            if covers_from.is_none()
                && expires_on.is_some_and(|last| last < today_for(view, user.id))
            {
                return Err(Failure::field("/expires_on", "out_of_range", "that date has passed"));
            }

            // A pass from a front desk is dated in the time zone of that desk's space.
            let given_on = match view.caller.map(|reader| reader.role) {
                Some(Role::FrontDesk(space)) => query::space(view.store, space)
                    .map(|space| LocalTime::of(view.now, &space.details.time_zone).date),
                _ => None,
            };
            let details = PassDetails {
                name: pass_name.clone(),
                given_on: given_on.unwrap_or_else(|| today_for(view, user.id)),
                covers_from: Added(*covers_from),
                code: Added(code.clone()),
            };

            // The details are left out for a cluster that cannot store them, unless they have
            // something that must not be lost.
            let has_details = pass_name.is_some()
                || covers_from.is_some()
                || code.is_some()
                || gate::STORES_SALES.is_enabled(view.format);
            Ok(command(MembershipCommand::GivePass {
                since: Since,
                user: user.id,
                allowance,
                expires_on,
                details: Added(has_details.then_some(details)),
            }))
        });

        let command = prepared.await?.value;
        let dates = RequestedDates { from: *covers_from, until: Change::Keep };
        let proposed = self.propose_or_replay(staff.actor(), write, command).await;
        let proposed =
            proposed.map_err(|failure| dates.at_field(failure, ("/covers_from", "/expires_on")))?;
        outcome!(proposed, Pass)
    }

    /// Takes a pass away. The bookings that it covers stay covered, unless it `is_mistake`.
    #[boxed]
    pub async fn remove_pass(
        &self,
        staff: &Staff,
        write: &Write,
        name: &str,
        pass: PassId,
        is_mistake: bool,
    ) -> Result<u64, Failure> {
        let prepared = self.read(staff, Consistency::Linearizable, |view| {
            let user = member_named(view, name)?.id;
            Ok(command(MembershipCommand::RemovePass {
                since: Since,
                user,
                pass,
                is_mistake: Added(is_mistake.then_some(())),
            }))
        });
        let command = prepared.await?.value;
        Ok(self.propose_or_replay(staff.actor(), write, command).await?.index)
    }
}
