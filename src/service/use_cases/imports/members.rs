//! Importing members: addresses, roles, plans and teams, and the protection of administrators.

use std::collections::{BTreeSet, HashMap, HashSet};

use mesto_booking::model::{
    Batch, Billing, Invalid, MAX_MEMBER_ROWS, MemberRow, PeriodKind, RecordKind, Role, RoleKind,
    User,
};
use mesto_booking::rules::imports::needs_invitation;
use mesto_booking::values::{Added, Email, MembershipPlanId, Name, SpaceId, UserId, gate};
use mesto_booking::{Refusal, query};

use super::{
    ImportReport, Job,
    batches::{RowResolver, Unresolved},
    file::{self, Field, ListedPeriod, MemberDates, RowValues, Rows},
    member_dates::{RowDates, UNUSED_DATE, refused_column},
    names::NameIndex,
    new_teams, only_space,
    report::{RowError, Tally, parse},
};
use crate::shared::{Admin, Failure, Indexed, ReadView, text};
use crate::use_cases::Service;

pub(super) async fn import(
    job: &Job<'_>,
    rows: Rows,
    tally: Tally,
) -> Result<Indexed<ImportReport>, Failure> {
    if job.import.invite && !job.service.sends_email() {
        let why = "the cluster sends no email; set up [mail], or import without invitations";
        return Err(Failure::field("/invite", "mail_off", why));
    }

    let mut members = job
        .service
        .read_as_admin(job.admin, |view| {
            let plans = query::membership_plans(view.store).into_iter();
            MemberResolver {
                invite: job.import.invite,
                has_mail_server: job.has_mail_server,
                is_operator: *job.admin == Admin::Operator,
                plans: plans.map(|plan| (plan.name.into(), plan.id)).collect(),
                teams: query::teams(view.store)
                    .into_iter()
                    .map(|team| (team.name.to_string(), team.name))
                    .collect(),
                only_space: only_space(view).map(|space| space.id),
                first_rows: HashMap::new(),
                administrators: None,
                namesakes: HashMap::new(),
                unused_starts: HashSet::new(),
            }
        })
        .await?
        .value;

    for_each_user(job.service, |_, user| {
        for identifier in identifiers(user.display_name.as_ref(), user.phone.as_ref()) {
            if let Some(email) = &user.email {
                members.namesakes.insert(identifier, email.clone());
            }
        }
    })?;

    let teams = job.service.read_local(|view| query::teams(view.store))?.value;
    let known_teams = teams.iter().map(|team| team.id).collect();
    let mut report = job.run_batches(members, rows, tally).await?;

    // The rows are stored, so a failure cannot promise that nothing has happened.
    let last_write =
        new_teams::begin_with_members(job, &known_teams).await.map_err(Failure::after)?;
    report.index = last_write.unwrap_or(report.index);
    Ok(report)
}

struct MemberResolver {
    invite: bool,
    has_mail_server: Added<11, bool>,
    /// An administrator cannot change their own role, so one remains. The operator's import must
    /// count them.
    is_operator: bool,
    plans: NameIndex<MembershipPlanId>,
    /// The spelling of each team that exists, or that an earlier row has named.
    teams: NameIndex<Name>,
    only_space: Option<SpaceId>,
    /// The first row of each address.
    first_rows: HashMap<Email, u32>,
    /// The administrators who can sign in and whom no row has demoted; read on first use.
    administrators: Option<BTreeSet<UserId>>,
    /// The addresses of the accounts before the import, by their [`identifiers`].
    namesakes: HashMap<String, Email>,
    /// The addresses of the rows whose first day is not stored.
    unused_starts: HashSet<Email>,
}

/// The code of the warning about a new account that may be an existing member's second. It refuses
/// no row.
pub(super) const POSSIBLE_DUPLICATE: &str = "possible_duplicate";

/// The name and the phone number, which identify a member after a change of address.
fn identifiers(name: Option<&impl ToString>, phone: Option<&impl ToString>) -> Vec<String> {
    let name = name.map(|name| text::fold(&name.to_string()));
    let digits = phone
        .map(|phone| phone.to_string().replace(|character: char| !character.is_ascii_digit(), ""));
    name.into_iter().chain(digits).collect()
}

impl RowResolver for MemberResolver {
    type Row = MemberRow;
    /// This many of the longest rows with phone numbers and teams fit into a command.
    const BATCH_ROWS: usize = MAX_MEMBER_ROWS / 2;

    fn size_in_rows(record: &RowValues) -> usize {
        let RowValues::Member(row) = record else {
            return 1;
        };

        let has_more = *row.dates != MemberDates::default() || row.customer_ref.is_some();
        // The longest billing details take as much as three rows.
        let of_billing = if row.billing.iter().any(Option::is_some) { 3 } else { 0 };
        1 + usize::from(has_more) + row.dates.listed.len() + of_billing
    }

    fn resolve(
        &mut self,
        service: &Service,
        number: u32,
        record: &RowValues,
    ) -> Result<MemberRow, Unresolved> {
        let RowValues::Member(row) = record else {
            return Err(Failure::Internal("a file of members has another record").into());
        };

        let email: Email = parse(Field::Email, &row.email)?;
        let name = row.name.as_deref().map(|name| parse(Field::Name, name)).transpose()?;
        let phone = match row.phone.as_deref() {
            Some(phone) if gate::HAS_PHONE_NUMBERS.is_enabled(service.replica.format()) => {
                Some(parse(Field::Phone, phone)?)
            }
            _ => None,
        };
        let plan = row.plan.as_deref().map(|name| self.plan(Field::Plan, name)).transpose()?;
        let team = match row.team.as_deref() {
            Some(name) if gate::HAS_ALLOWANCES.is_enabled(service.replica.format()) => {
                self.team(Field::Team, name)?
            }
            _ => None,
        };

        if let Some(first) = self.first_rows.get(&email).filter(|first| **first != number) {
            return Err(RowError::duplicate(Field::Email, "address", *first).into());
        }
        let exists = |view: &ReadView<'_>| query::user_by_email(view.store, &email).is_some();
        if row.is_inactive && !service.read_local(exists)?.value {
            let why = "the status is not `active`, so no account is made; change or empty the cell to import this member";
            return Err(RowError::new(Field::Status, "member_suspended", why).into());
        }

        let role = row.role.map(|kind| self.role(service, &email, kind, row)).transpose()?;
        let mut member = MemberRow {
            email,
            name,
            role,
            plan,
            phone: Added(phone),
            team: Added(team),
            dates: Added(None),
            customer_ref: Added(None),
            billing: Added(None),
        };
        if service.is_enabled(gate::IMPORTS_BILLING_DETAILS) {
            *member.billing = billing_of(row)?.map(Box::new);
        }
        if gate::HAS_MEMBERSHIP_DATES.is_enabled(service.replica.format()) {
            let number = row.customer_ref.as_deref().filter(|cell| !is_placeholder(cell));
            *member.customer_ref =
                number.map(|cell| parse(Field::CustomerRef, cell)).transpose()?;
            self.add_dates(service, &mut member, &row.dates)?;
        }

        self.first_rows.insert(member.email.clone(), number);
        Ok(member)
    }

    fn batch(&self, rows: Vec<MemberRow>) -> Batch {
        let has_mail_server = if self.invite { self.has_mail_server } else { Added(None) };
        Batch::Members { rows, invite: self.invite, has_mail_server, only_new: Added(None) }
    }

    fn warning(&self, batch: &Batch, index: usize) -> Option<RowError> {
        let Batch::Members { rows, .. } = batch else {
            return None;
        };

        let detail =
            "the member has no plan or team that could begin on this day, so it is not stored";
        let is_unused = self.unused_starts.contains(&rows[index].email);
        is_unused.then(|| RowError::new(Field::PlanFrom, UNUSED_DATE, detail))
    }

    fn warning_about_new(&self, batch: &Batch, index: usize) -> Option<RowError> {
        let Batch::Members { rows, .. } = batch else {
            return None;
        };

        let identifiers = identifiers(rows[index].name.as_ref(), rows[index].phone.as_ref());
        let mut known = identifiers.iter().filter_map(|identifier| self.namesakes.get(identifier));
        // Two rows of one file are two people.
        let other = known.find(|email| !self.first_rows.contains_key(*email))?;

        let detail = format!(
            "{other} has the same name or phone number; if this member has changed their address, the row makes a second account"
        );
        Some(RowError::new(Field::Email, POSSIBLE_DUPLICATE, detail))
    }

    fn explain(refusal: &Refusal, batch: &Batch, index: usize) -> RowError {
        let date_column = match batch {
            Batch::Members { rows, .. } => {
                rows[index].dates.as_deref().and_then(|dates| refused_column(dates, refusal))
            }
            Batch::Bookings { .. } => None,
        };

        match refusal {
            Refusal::Forbidden => {
                RowError::new(Field::Role, "own_role", "an import cannot change your own role")
            }
            Refusal::EmailUnverified => RowError::new(
                Field::Role,
                "unverified_account",
                "somebody has registered this address and not verified it; if the account is this person's, admit it or change it by hand",
            ),
            Refusal::NotFound(RecordKind::MembershipPlan) => {
                RowError::new(Field::Plan, "unknown_plan", refusal.to_string())
            }
            Refusal::MonthClosed(..) => {
                RowError::new(date_column, refusal.code(), refusal.to_string())
            }
            Refusal::Invalid(Invalid::MembershipEnded) => {
                RowError::new(Field::Plan, "membership_ended", refusal.to_string())
            }
            Refusal::Invalid(_) => RowError::new(date_column, "invalid_date", refusal.to_string()),
            Refusal::Full { .. } => RowError::new(Field::Team, refusal.code(), refusal.to_string()),
            _ => RowError::new(Field::Role, refusal.code(), refusal.to_string()),
        }
    }
}

impl MemberResolver {
    fn add_dates(
        &mut self,
        service: &Service,
        member: &mut MemberRow,
        written: &MemberDates,
    ) -> Result<(), Unresolved> {
        if *written == MemberDates::default() {
            return Ok(());
        }

        // An older format leaves the lists out, as it does with any column that it cannot store.
        let mut listed = Vec::new();
        if service.is_enabled(gate::IMPORTS_WHOLE_TIMELINES) {
            for (field, period) in &written.listed {
                listed.push((*field, period, self.period_kind(*field, period)?));
            }
        }

        let dates = service.read_local(|view| RowDates::read(view, member, written))?.value?;
        *member.dates = dates.resolve(listed)?.map(Box::new);
        if dates.has_unused_start {
            self.unused_starts.insert(member.email.clone());
        }
        Ok(())
    }

    fn period_kind(&mut self, field: Field, period: &ListedPeriod) -> Result<PeriodKind, RowError> {
        let name = period.name.as_str();
        Ok(match field {
            Field::LaterPlans if name.is_empty() => PeriodKind::Plan(None),
            Field::LaterPlans => PeriodKind::Plan(Some(self.plan(field, name)?)),
            Field::LaterTeams => PeriodKind::Team(self.team(field, name)?),
            Field::Pauses => PeriodKind::Pause,
            _ => PeriodKind::Absence,
        })
    }

    fn plan(&self, field: Field, name: &str) -> Result<MembershipPlanId, RowError> {
        let unknown = || RowError::unknown(field, "unknown_plan", "membership plan", name);
        self.plans.one(field, name)?.copied().ok_or_else(unknown)
    }

    /// Returns the team's name in its known spelling, or `None` for a placeholder such as `N/A`.
    fn team(&mut self, field: Field, name: &str) -> Result<Option<Name>, RowError> {
        if let Some(known) = self.teams.one(field, name)? {
            return Ok(Some(known.clone()));
        }
        if is_placeholder(name) {
            return Ok(None);
        }
        let new: Name = parse(field, name)?;
        self.teams.insert(new.to_string(), new.clone());
        Ok(Some(new))
    }

    fn role(
        &mut self,
        service: &Service,
        email: &Email,
        kind: RoleKind,
        row: &file::MemberValues,
    ) -> Result<Role, Unresolved> {
        let (user, named_space) = service
            .read_local(|view| {
                let named = |slug: &String| query::space_id(view.store, &slug.to_lowercase());
                let space = row.space.as_ref().and_then(named);
                (query::user_by_email(view.store, email), space)
            })?
            .value;

        let role = match (kind, &row.space, user.as_ref().map(|user| user.role)) {
            (RoleKind::Member, ..) => Role::Member,
            (RoleKind::Admin, ..) => Role::Admin,
            (RoleKind::FrontDesk, Some(slug), _) => {
                let unknown = || RowError::unknown(Field::Space, "unknown_space", "space", slug);
                Role::FrontDesk(named_space.ok_or_else(unknown)?)
            }
            (RoleKind::FrontDesk, None, Some(role @ Role::FrontDesk(_))) => role,
            (RoleKind::FrontDesk, None, _) => {
                let why = "a front desk needs its space; name it in a column space_slug";
                let missing = || RowError::new(Field::Role, "missing", why);
                Role::FrontDesk(self.only_space.ok_or_else(missing)?)
            }
        };

        if let Some(user) = user.filter(User::is_admin)
            && role != Role::Admin
            && self.is_operator
        {
            self.demote(service, user.id)?;
        }
        Ok(role)
    }

    /// Notes that an administrator loses the role, or refuses that for the last one who can sign
    /// in.
    fn demote(&mut self, service: &Service, user: UserId) -> Result<(), Unresolved> {
        if self.administrators.is_none() {
            let mut all = BTreeSet::new();
            for_each_user(service, |view, user| {
                if user.is_admin() && !needs_invitation(view.store, &user) {
                    all.insert(user.id);
                }
            })?;
            self.administrators = Some(all);
        }

        let left = self.administrators.get_or_insert_default();
        if left.iter().all(|other| *other == user) {
            let why = "no other administrator can sign in, so this one keeps the role";
            return Err(RowError::new(Field::Role, "last_administrator", why).into());
        }
        left.remove(&user);
        Ok(())
    }
}

/// The billing details of a row; `None` if it has none.
fn billing_of(row: &file::MemberValues) -> Result<Option<Billing>, RowError> {
    let [name, address, vat_number, reference] =
        row.billing.each_ref().map(|cell| cell.as_deref().filter(|cell| !is_placeholder(cell)));
    let billing = Billing {
        name: name.map(|cell| parse(Field::BillingName, cell)).transpose()?,
        address: address.map(|cell| parse(Field::BillingAddress, cell)).transpose()?,
        vat_number: vat_number.map(|cell| parse(Field::VatNumber, cell)).transpose()?,
        reference: reference.map(|cell| parse(Field::BillingReference, cell)).transpose()?,
    };
    Ok(Some(billing).filter(|billing| *billing != Billing::default()))
}

/// Visits all accounts, with one read for each page, so that `apply` does not wait.
pub(super) fn for_each_user(
    service: &Service,
    mut visit: impl FnMut(&ReadView<'_>, User),
) -> Result<(), Failure> {
    let mut after = None;
    loop {
        let next = service.read_local(|view| {
            let page = query::users(view.store, after, query::MAX_PAGE_ITEMS);
            for user in page.items {
                visit(view, user);
            }
            page.next
        });
        after = next?.value;
        if after.is_none() {
            return Ok(());
        }
    }
}

/// Whether a cell only says that there is none, as `-` and `N/A` do.
pub(super) fn is_placeholder(cell: &str) -> bool {
    let letters: String = cell
        .chars()
        .filter(|character| character.is_alphanumeric() || "&+".contains(*character))
        .collect();
    ["", "na", "none", "null"].contains(&letters.to_lowercase().as_str())
}
