//! One member's month: their own statement, and its bookings for an administrator.

use std::collections::BTreeSet;

use mesto_booking::model::{DayCharges, Payer, PayerMonth, PriceList, Row, User};
use mesto_booking::query;
use mesto_booking::rules::memberships::balance::charged_days;
use mesto_booking::rules::memberships::month;
use mesto_booking::rules::statements::closed;
use mesto_booking::values::Month;

use super::read::{Statement, payer_statement, with_people};
use crate::shared::{Admin, Caller, Consistency, Failure, Indexed, ShownBooking, boxed};
use crate::use_cases::Service;
use crate::use_cases::accounts::user_list::user_named;
use crate::use_cases::memberships::balances::today_for;

/// One member's month, down to the bookings.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberBookings {
    pub user: User,
    /// With this member's entry alone, if there is one.
    pub statement: Statement,
    /// By start, with the no-shows that are charged. These and the charges are the present ones,
    /// also in a closed month.
    pub bookings: Vec<ShownBooking>,
    pub days: Vec<DayCharges>,
}

impl Service {
    /// The caller's part of a month's statement, and that of the team that they manage.
    #[boxed]
    pub async fn own_statement(
        &self,
        caller: &Caller,
        consistency: Consistency,
        month: Month,
    ) -> Result<Indexed<Statement>, Failure> {
        let Indexed { value: (mut statement, own_entries), index } =
            self.statement_with_colleagues(caller, consistency, month).await?;

        // The other members' own lines are not the manager's to see.
        statement.entries.truncate(own_entries);

        // A booking's line stores its amount, which may be a team's to pay. `own_invoice` has the
        // amounts that are the caller's.
        let lines = statement.entries.iter_mut().flat_map(|entry| &mut entry.figures.lines);
        for owed in lines.filter_map(|line| line.owed.as_mut()) {
            owed.cost = None;
        }
        Ok(Indexed { value: statement, index })
    }

    /// As [`Self::own_statement`], followed by the entries of the team's other members. Also returns
    /// how many entries come before those.
    #[boxed]
    pub(super) async fn statement_with_colleagues(
        &self,
        caller: &Caller,
        consistency: Consistency,
        month: Month,
    ) -> Result<Indexed<(Statement, usize)>, Failure> {
        let first = self.read_own(caller, consistency, |view| {
            let team = query::managed_team(view.store, caller.actor());
            let payers = team.map(Payer::Team).into_iter().chain([Payer::Member(caller.user)]);
            let mut statement = Statement {
                entries: payers.filter_map(|payer| payer_statement(view, payer, month)).collect(),
                ..Statement::empty(view, month)
            };

            // This says for which days a fee is owed, and keeps the price list from a member.
            statement.apply_prices(PriceList::without_prices(view.store));
            (statement, team.map_or_default(|team| with_people(view, Payer::Team(team))))
        });
        let Indexed { value: (mut statement, mut colleagues), index } = first.await?;

        // The team's rows come from its members.
        let own_entries = statement.entries.len();
        colleagues.retain(|payer| matches!(payer, Payer::Member(user) if *user != caller.user));
        self.add_entries_of(&mut statement, &colleagues).await?;
        statement.itemise_teams();
        Ok(Indexed { value: (statement, own_entries), index })
    }

    /// The month of one member, who is named by id or email.
    #[boxed]
    pub async fn member_statement(
        &self,
        admin: &Admin,
        consistency: Consistency,
        name: &str,
        month: Option<Month>,
    ) -> Result<Indexed<MemberBookings>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            let user = user_named(view, name)?;
            let month = month.unwrap_or_else(|| Month::of(today_for(view, user.id)));

            let mut booked = month::bookings(view.store, user.id, month, view.format);
            booked.sort_by_key(|booking| (booking.interval, booking.id));
            let bookings =
                booked.iter().filter_map(|booking| query::booking(view.store, booking.id));

            let mut statement = Statement::empty(view, month);
            statement.entries.extend(payer_statement(view, Payer::Member(user.id), month));
            statement.apply_prices(PriceList::get(view.store));

            Some(MemberBookings {
                days: charged_days(view.store, user.id, month),
                bookings: bookings.map(|booking| view.show(&booking, admin.actor())).collect(),
                statement,
                user,
            })
        })
        .await?
        .found_or(Failure::NotFound("user"))
    }

    /// The bookings of a payer that count otherwise than when their month was closed, by date.
    #[boxed]
    pub async fn changed_bookings(
        &self,
        admin: &Admin,
        payer: Payer,
        month: Month,
    ) -> Result<Vec<Row>, Failure> {
        let read = self.read_as_admin_at(admin, Consistency::LOCAL, |view| {
            let rows = |figures: Option<PayerMonth>| figures.map_or_default(|it| it.rows);
            let then = rows(closed::payer_month(view.judged(), payer, month));
            let now = rows(closed::lines_now(view.judged(), payer, month));

            // A desk that has only been renamed since makes no difference.
            let facts = |row: &Row| (row.booking, row.item, row.date, row.used, row.overage);
            let then_facts: BTreeSet<_> = then.iter().map(facts).collect();
            let now_facts: BTreeSet<_> = now.iter().map(facts).collect();

            let mut changed: Vec<_> = then.into_iter().chain(now).collect();
            changed
                .retain(|row| then_facts.contains(&facts(row)) != now_facts.contains(&facts(row)));
            changed.sort_by_key(|row| (row.date, row.booking));
            changed.dedup_by_key(|row| row.booking);
            changed
        });
        Ok(read.await?.value)
    }
}
