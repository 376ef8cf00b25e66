//! Reading the statement of a month.
//!
//! Each view reads a few payers, so that a large month does not hold up writes.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{
    Booking, Contact, Issuing, Item, Line, Pass, Payer, PayerMonth, PriceList, SoldPass, Used,
    User, UserStatus,
};
use mesto_booking::rules::statements::closed::{closed_at, next_payer, payer_month, without_lines};
use mesto_booking::rules::statements::customer::UNNAMED;
use mesto_booking::rules::statements::{advance, customer, early, member, names, sales, team};
use mesto_booking::values::{
    BookingId, Code, CustomerId, Month, SpaceId, TeamId, TimeZoneName, gate,
};
use mesto_booking::{Instant, query};

use super::closing::has_ended;
use crate::shared::{Admin, Consistency, Context, Failure, Indexed, LocalTime, ReadView, boxed};
use crate::use_cases::Service;
use crate::use_cases::memberships::all_spaces;
use crate::use_cases::memberships::balances::{current_month, time_zone_for};

pub(super) const PAYERS_PER_VIEW: usize = 50;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    pub month: Month,
    pub closed_at: Option<Instant>,
    /// Whether it has ended in every space, so that it can be closed.
    pub has_ended: bool,
    /// Teams, every account of that month, and outside customers; each oldest first, so that
    /// erasing a name moves no line.
    pub entries: Vec<PayerStatement>,
    /// For the times of the itemised rows.
    pub time_zones: BTreeMap<SpaceId, TimeZoneName>,
    /// Empty, unless the reader is an administrator.
    pub prices: PriceList,
    /// The invoices of a month that an earlier release has closed keep the words that they had.
    pub(super) names_booked_dates: bool,
}

/// One payer's part of a statement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PayerStatement {
    pub figures: PayerMonth,
    pub contact: Contact,
    /// For a team: the name of the member who made each of its bookings.
    pub members: BTreeMap<BookingId, String>,
    /// An erased member's name is kept for their own invoice, and not for their team's.
    pub(crate) is_erased: bool,
    /// The teams that are invoiced for its lines.
    pub(super) teams: Vec<(TeamId, Contact)>,
    /// The numbers that the recipients of its lines have got at the closing.
    pub(super) numbers: Vec<(Payer, Code)>,
    /// The lines that early invoices have.
    pub(super) early: Vec<Line>,
}

impl PayerStatement {
    fn new(figures: PayerMonth, contact: Contact) -> Self {
        Self {
            figures,
            contact,
            members: BTreeMap::new(),
            is_erased: false,
            teams: Vec::new(),
            numbers: Vec::new(),
            early: Vec::new(),
        }
    }

    /// The team's name, or the person's name or address; empty once it is erased.
    pub fn name(&self) -> &str {
        let name = &self.contact.name;
        match (self.figures.payer, &self.figures.team) {
            (Payer::Team(_), Some((_, team))) => team.as_str(),
            _ => name.as_ref().map_or(self.email(), |name| name.as_str()),
        }
    }

    /// Whether an early invoice to a recipient has some of its lines.
    pub fn is_invoiced_early_to(&self, recipient: Payer) -> bool {
        let recipient_of = |line: &Line| line.paid_by.map_or(self.figures.payer, Payer::Team);
        self.early.iter().any(|line| recipient_of(line) == recipient)
    }

    pub fn email(&self) -> &str {
        self.contact.email.as_ref().map_or("", |email| email.as_str())
    }

    pub fn customer_ref(&self) -> Option<&Code> {
        self.contact.customer_ref.as_ref().or(self.figures.customer_ref.as_ref())
    }

    /// Whether it is a member who was in this team, or whose bookings it pays for.
    pub fn is_of_team(&self, team: TeamId) -> bool {
        let PayerMonth { payer, team: own, lines, .. } = &self.figures;
        matches!(payer, Payer::Member(_))
            && (own.as_ref().is_some_and(|(id, _)| *id == team)
                || lines.iter().any(|line| line.item == Item::TeamShare(team)))
    }
}

impl Statement {
    /// Returns a month's statement without its entries.
    pub(super) fn empty(view: &ReadView<'_>, month: Month) -> Self {
        let closed_at = closed_at(view.store, month);
        Self {
            month,
            closed_at,
            has_ended: closed_at.is_some() || has_ended(view, month),
            entries: Vec::new(),
            prices: PriceList::default(),
            names_booked_dates: gate::STORES_INVOICES.is_enabled(view.format)
                && (closed_at.is_none() || Issuing::get(view.store).numbers(month)),
            time_zones: all_spaces(view)
                .into_iter()
                .map(|space| (space.id, space.details.time_zone))
                .collect(),
        }
    }

    pub fn teams(&self) -> impl Iterator<Item = &PayerStatement> {
        self.entries.iter().filter(|entry| matches!(entry.figures.payer, Payer::Team(_)))
    }

    pub fn members(&self) -> impl Iterator<Item = &PayerStatement> {
        self.entries.iter().filter(|entry| matches!(entry.figures.payer, Payer::Member(_)))
    }

    /// The outside customers who have something to invoice.
    pub fn customers(&self) -> impl Iterator<Item = &PayerStatement> {
        self.all_customers().filter(|entry| !entry.figures.lines.is_empty())
    }

    pub(super) fn all_customers(&self) -> impl Iterator<Item = &PayerStatement> {
        self.entries.iter().filter(|entry| matches!(entry.figures.payer, Payer::Customer(_)))
    }

    /// The lines to invoice, with their payers.
    pub fn lines(&self) -> impl Iterator<Item = (&PayerStatement, &Line)> {
        self.entries
            .iter()
            .flat_map(|entry| entry.figures.invoiced().map(move |line| (entry, line)))
    }

    /// For each team, how many members it had, and their bookings.
    pub fn members_by_team(&self) -> BTreeMap<TeamId, (usize, Used)> {
        let mut sums = BTreeMap::<_, (usize, Used)>::new();
        for PayerMonth { team, used, .. } in self.members().map(|entry| &entry.figures) {
            if let Some((team, _)) = team {
                let (members, sum) = sums.entry(*team).or_default();
                *members += 1;
                sum.absorb(used);
            }
        }
        sums
    }
}

impl Service {
    /// The statement of a month, by default the current one.
    pub async fn statement(
        &self,
        admin: &Admin,
        consistency: Consistency,
        month: Option<Month>,
    ) -> Result<Indexed<Statement>, Failure> {
        self.statement_for(admin, consistency, month, None).await
    }

    /// As [`Self::statement`]. For one payer, it may lack the entries that their invoices and their
    /// own entry do not depend on.
    #[boxed]
    pub(crate) async fn statement_for(
        &self,
        admin: &Admin,
        consistency: Consistency,
        month: Option<Month>,
        payer: Option<Payer>,
    ) -> Result<Indexed<Statement>, Failure> {
        let Indexed { value: (mut statement, is_complete), index } = self
            .read_as_admin_at(admin, consistency, |view| {
                let month = month.unwrap_or_else(|| current_month(view, None));
                (Statement::empty(view, month), sales::is_complete(view.store))
            })
            .await?;

        // A month that is closed has its numbers, so its reader finishes what the closing has left.
        if statement.closed_at.is_some() && self.awaits_numbers(statement.month)? {
            self.finish_statements(&Context::new("invoices"), index).await?;
        }

        if !is_complete {
            self.add_entries(&mut statement).await?;
            self.add_unrecorded(admin, &mut statement).await?;
        } else if let Some(payer) = payer {
            let payers = self.read_local(|view| with_people(view, payer))?.value;
            self.add_entries_of(&mut statement, &payers).await?;
        } else {
            self.add_entries(&mut statement).await?;
        }
        statement.itemise_teams();
        statement.apply_prices(self.read_local(|view| PriceList::get(view.store))?.value);
        Ok(Indexed { value: statement, index })
    }

    pub(super) async fn add_entries(&self, statement: &mut Statement) -> Result<(), Failure> {
        let month = statement.month;
        let mut after = None;
        loop {
            self.read_local(|view| {
                for _ in 0..PAYERS_PER_VIEW {
                    after = next_payer(view.store, month, after);
                    let Some(payer) = after else { break };
                    statement.entries.extend(payer_statement(view, payer, month));
                }
            })?;
            if after.is_none() {
                return Ok(());
            }
            tokio::task::yield_now().await;
        }
    }

    pub(super) async fn add_entries_of(
        &self,
        statement: &mut Statement,
        payers: &[Payer],
    ) -> Result<(), Failure> {
        let month = statement.month;
        for some in payers.chunks(PAYERS_PER_VIEW) {
            self.read_local(|view| {
                let entries = some.iter().filter_map(|payer| payer_statement(view, *payer, month));
                statement.entries.extend(entries);
            })?;
            tokio::task::yield_now().await;
        }
        Ok(())
    }

    /// Until the sales from before format 9 are recorded, teams are found through their members,
    /// and customers at the desks.
    async fn add_unrecorded(
        &self,
        admin: &Admin,
        statement: &mut Statement,
    ) -> Result<(), Failure> {
        let month = statement.month;

        // The bookings without a host, by their guest's name and address.
        let mut guests = BTreeMap::<_, (Contact, Vec<Booking>)>::new();
        let spaces = self.read_local(all_spaces)?.value;
        let visit = |view: &ReadView<'_>, booking: Booking| {
            if booking.has_no_host() {
                let person = view.details(&booking, admin.actor()).guest.map(|guest| guest.person);
                let contact = person.map_or_default(|person| Contact {
                    name: Some(person.name),
                    email: person.email,
                    ..Contact::default()
                });
                let key = (
                    contact.name.clone().map(String::from),
                    contact.email.clone().map(String::from),
                );
                guests.entry(key).or_insert((contact, Vec::new())).1.push(booking);
            }
        };
        self.visit_bookings(&spaces, month, visit).await?;

        // The teams that members refer to, less those that have an entry. The customers' entries
        // are all made anew.
        let mut teams = BTreeSet::from_iter(statement.members_by_team().into_keys());
        for line in statement.members().flat_map(|entry| &entry.figures.lines) {
            if let Item::TeamShare(team) = line.item {
                teams.insert(team);
            }
        }
        let entries = &mut statement.entries;
        entries.retain(|entry| match entry.figures.payer {
            Payer::Team(team) => {
                teams.remove(&team);
                true
            }
            Payer::Member(_) => true,
            Payer::Customer(_) => false,
        });

        self.read_local(|view| {
            let teams = teams.iter().filter_map(|id| team::allowances(view.store, *id, month));
            entries.extend(teams.map(|figures| PayerStatement::new(figures, Contact::default())));
            for (contact, bookings) in guests.into_values() {
                let first = bookings.iter().map(|booking| booking.id.number()).min();
                let id = match first {
                    Some(number) if contact.name.is_some() => CustomerId::from_number(number),
                    _ => UNNAMED,
                };
                let figures = customer::lines_of(view.judged(), id, month, &bookings);
                entries.extend(figures.map(|figures| PayerStatement::new(figures, contact)));
            }
        })?;

        entries.sort_by_key(|entry| entry.figures.payer);
        Ok(())
    }
}

/// A payer, and after a team everybody whom it may pay for.
pub(super) fn with_people(view: &ReadView<'_>, payer: Payer) -> Vec<Payer> {
    let Payer::Team(team) = payer else {
        return vec![payer];
    };

    let mut people = query::members_at_any_time(view.store, team);
    people.extend(advance::members_paid_by(view.store, team));
    std::iter::once(payer).chain(people.into_iter().map(Payer::Member)).collect()
}

/// Returns one payer's part of a month's statement, if it has one.
pub(crate) fn payer_statement(
    view: &ReadView<'_>,
    payer: Payer,
    month: Month,
) -> Option<PayerStatement> {
    let figures = match payer {
        Payer::Member(id) if !sales::is_complete(view.store) => {
            let user = query::user(view.store, id)?;
            member::lines_now(view.judged(), &user, month, &unrecorded_passes(view, &user))
        }
        _ => payer_month(view.judged(), payer, month),
    };

    // What an early invoice has and is no longer due must be given back.
    let early = early::lines(view.judged(), payer, month);
    let figures = match figures {
        None if early.is_empty() => return None,
        figures => figures.unwrap_or_else(|| without_lines(view.store, payer, month)),
    };
    let paying_teams = figures.lines.iter().chain(&early).filter_map(|line| line.paid_by.get());
    let recipients: BTreeSet<Payer> = paying_teams.map(Payer::Team).chain([payer]).collect();

    let contact = names::contact(view.judged(), month, &figures);
    let may_reach_team = !figures.rows.is_empty() || recipients.len() > 1;
    let is_erased = match payer {
        Payer::Member(id) if may_reach_team => {
            query::user(view.store, id).is_none_or(|user| user.status == UserStatus::Erased)
        }
        _ => false,
    };

    let mut entry = PayerStatement { is_erased, early, ..PayerStatement::new(figures, contact) };
    for recipient in recipients {
        if let Payer::Team(id) = recipient {
            entry.teams.push((id, names::team_contact(view.store, month, id)));
        }
        if let Some(number) = names::invoice_number(view.store, month, recipient) {
            entry.numbers.push((recipient, number));
        }
    }
    Some(entry)
}

/// A user's passes from before format 9, which are dated by the space where the user books.
pub(super) fn unrecorded_passes(view: &ReadView<'_>, user: &User) -> Vec<SoldPass> {
    let passes = sales::unrecorded_passes(view.store, user.id);
    if passes.is_empty() {
        return Vec::new();
    }
    let zone = time_zone_for(view, user.id);
    let dated = |pass: Pass| SoldPass { date: LocalTime::of(pass.created_at, &zone).date, pass };
    passes.into_iter().map(dated).collect()
}
