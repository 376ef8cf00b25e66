//! Importing a batch of members or bookings. The rules are in [`crate::rules::imports`].

use super::{
    Applier,
    bookings::{Draft, Patch},
};
use crate::model::{
    AccountDetailsChange, AccountEvent, AdmittedBy, Batch, BatchOutcome, Billing, BillingChange,
    BookingRow, DatedChange, EventKind, ImportRow, Invalid, MAX_IMPORT_REFUSALS, MAX_IMPORT_ROWS,
    MemberRow, MembershipChange, NewInfo, OldFees, Outcome, Payer, PeriodChange, ProfileChange,
    RecordKind, Refusal, RowOutcome,
};
use crate::rules::bookings::origin::Origin;
use crate::rules::imports::judge::{self, Importer, RowChange};
use crate::store::keys;
use crate::values::ids::index_of;
use crate::values::{AddedChange, Change, SpaceId, UserId, gate};

/// The message for a step that cannot fail, because the row was judged before anything was
/// written.
const JUDGED: &str = "the row has passed the same checks";

/// The invitations that a batch asks for.
#[derive(Clone, Copy)]
struct Invitations {
    /// `None` if the proposer did not say.
    has_mail_server: Option<bool>,
}

impl Applier<'_> {
    /// Imports each row on its own. A refused row is reported, and the others go on.
    pub(super) fn import_batch(&mut self, batch: Batch) -> Result<Outcome, Refusal> {
        judge::batch(self.store, self.actor, &batch)?;

        let mut outcome = BatchOutcome::default();
        match batch {
            Batch::Members { rows, invite, has_mail_server, only_new } => {
                let invite =
                    invite.then_some(Invitations { has_mail_server: has_mail_server.get() });
                for row in rows {
                    let is_taken = only_new.is_some()
                        && keys::USER_BY_EMAIL.get(self.store, &row.email).is_some();
                    let result = if is_taken {
                        Err(Refusal::EmailTaken)
                    } else {
                        let is_moving_in = only_new.is_none();
                        self.import_member(row, is_moving_in, invite, &mut outcome.invited)
                    };
                    outcome.rows.push(result.unwrap_or_else(RowOutcome::Refused));
                }
            }
            Batch::Bookings { space, schedule_revision, rows } => {
                let importer = self.importer(space, schedule_revision);
                let mut bookings = 0;
                for row in rows {
                    let result = self.import_booking(importer, row);
                    bookings += u32::from(result == Ok(RowOutcome::Created));
                    outcome.rows.push(result.unwrap_or_else(RowOutcome::Refused));
                }

                // Imported bookings have no events of their own, so one stands for the batch.
                if bookings > 0 {
                    self.record(space, EventKind::Imported { bookings });
                }
            }
        }

        Ok(Outcome::Batch(outcome))
    }

    /// Creates or updates one member, and counts them in `invited` if they get an invitation.
    /// One who `is_moving_in` has been with the former program, unlike one who is added by hand.
    fn import_member(
        &mut self,
        row: MemberRow,
        is_moving_in: bool,
        invite: Option<Invitations>,
        invited: &mut u16,
    ) -> Result<RowOutcome, Refusal> {
        // Dates can still be refused once the account is written.
        if row.dates.is_some() {
            return self
                .atomically(|applier| applier.store_member(row, is_moving_in, invite, invited));
        }
        self.store_member(row, is_moving_in, invite, invited)
    }

    fn store_member(
        &mut self,
        mut row: MemberRow,
        is_moving_in: bool,
        invite: Option<Invitations>,
        invited: &mut u16,
    ) -> Result<RowOutcome, Refusal> {
        let has_mail_server = invite.and_then(|invite| invite.has_mail_server);
        let verdict = judge::member(self.view(), self.actor, &row, has_mail_server == Some(true))?;
        let outcome = verdict.change.outcome();
        let first_day = row.dates.as_deref().and_then(|dates| dates.plan?.start);
        let is_moving_in = is_moving_in && !self.begins_after_answer(first_day.map(|day| day.date));
        let mut team = row.team.into_inner().map(|name| self.team_named(name)).transpose()?;
        if let Some(new) = team.filter(|team| index_of(team.number()) == self.stamp.index) {
            self.take_over_company(Payer::Team(new), row.billing.as_deref(), is_moving_in);
        }

        // A plan or a team with dates is set together with them.
        let dates = row.dates.as_deref();
        let dated = dates.map(|dates| DatedChange {
            today: dates.today,
            plan: dates
                .plan
                .map(|change| PeriodChange { id: Change::set_or_keep(row.plan.take()), ..change }),
            team: dates
                .team
                .map(|change| PeriodChange { id: Change::set_or_keep(team.take()), ..change }),
        });

        let user = match verdict.change {
            RowChange::Create(()) => {
                self.create_user(row.email, row.name, None, Some(AdmittedBy::Staff)).id
            }
            RowChange::Update(user) => {
                let change = ProfileChange {
                    display_name: Change::set_or_keep(row.name),
                    ..ProfileChange::default()
                };
                self.change_profile(user.id, change, None).expect(JUDGED);
                user.id
            }
            RowChange::Nothing => keys::USER_BY_EMAIL.get(self.store, &row.email).expect(JUDGED),
        };

        if outcome != RowOutcome::Unchanged && (row.role.is_some() || row.plan.is_some()) {
            let plan = Change::set_or_keep(row.plan);
            self.change_user(user, row.role, None, plan, None).expect(JUDGED);
        }
        if row.phone.is_some() || team.is_some() || row.customer_ref.is_some() {
            let details = AccountDetailsChange {
                customer_ref: AddedChange(Change::set_or_keep(row.customer_ref.into_inner())),
                phone: Change::set_or_keep(row.phone.into_inner()),
                membership: MembershipChange {
                    team: Change::set_or_keep(team),
                    ..MembershipChange::default()
                },
                ..AccountDetailsChange::default()
            };
            self.change_details(user, details);
        }

        if let Some((dates, dated)) = dates.zip(dated)
            && outcome != RowOutcome::Unchanged
        {
            self.import_dates(user, dates, &dated)?;
        }

        if let Some(billing) = row.billing.into_inner() {
            self.store_billing(Payer::Member(user), BillingChange::adding(*billing));
        }
        if is_moving_in && outcome == RowOutcome::Created {
            self.record_opening(Payer::Member(user), OldFees::All);
        }

        let has_left = self.is_enabled(gate::IMPORTS_WHOLE_TIMELINES)
            && dates.and_then(|dates| dates.end).is_some_and(|end| end.at <= self.now());
        if invite.is_some() && verdict.is_uninvited && !has_left {
            self.invite_member(user, has_mail_server);
            *invited += 1;
        }
        Ok(outcome)
    }

    /// Gives a team that the import has made what a row of its members says of it.
    fn take_over_company(&mut self, team: Payer, billing: Option<&Billing>, is_moving_in: bool) {
        if is_moving_in {
            self.record_opening(team, OldFees::All);
        }

        // A VAT number beside a company's name is the company's.
        if let Some(billing) = billing.filter(|billing| billing.vat_number.is_some())
            && keys::BILLING.get(self.store, team).is_none()
        {
            self.store_billing(team, BillingChange::adding(billing.clone()));
        }
    }

    fn invite_member(&mut self, user: UserId, has_mail_server: Option<bool>) {
        keys::INVITED.insert(self.store, user);
        if self.is_enabled(gate::REPEATS_EXPIRED_INVITATIONS) {
            let now = self.now();
            keys::INVITED_AT.put(self.store, user, &now);
        }
        match has_mail_server {
            Some(false) => keys::INVITED_WITHOUT_SERVER.insert(self.store, user),
            Some(true) => keys::INVITED_WITHOUT_SERVER.remove(self.store, user),
            None => {}
        }
        self.note(AccountEvent::Invited { user });
    }

    fn importer(&self, space: SpaceId, schedule_revision: u32) -> Importer {
        Importer { actor: self.actor, space, schedule_revision }
    }

    fn import_booking(
        &mut self,
        importer: Importer,
        row: BookingRow,
    ) -> Result<RowOutcome, Refusal> {
        let change = importer.judge(self.view(), &row)?;
        let outcome = change.outcome();

        match change {
            RowChange::Create(admitted) => {
                let info = NewInfo {
                    title: row.title,
                    guest: row.guest.into_inner().flatten(),
                    ..NewInfo::default()
                };
                self.create(&admitted, Draft::unless_empty(info));
            }
            RowChange::Update(booking) => {
                let patch = Patch { title: Change::to(row.title), ..Patch::default() };
                self.change_booking(booking.id, patch)?;
            }
            RowChange::Nothing => {}
        }
        Ok(outcome)
    }

    /// Handles the superseded `ImportBookings`, which reports counts instead of an outcome for
    /// each row.
    pub(super) fn import_bookings(
        &mut self,
        space: SpaceId,
        schedule_revision: u32,
        rows: &[ImportRow],
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let current = keys::SPACE
            .get(self.store, space)
            .ok_or(Refusal::NotFound(RecordKind::Space))?
            .schedule_revision;
        if rows.len() > MAX_IMPORT_ROWS {
            return Err(Refusal::Invalid(Invalid::ImportRows));
        }
        if schedule_revision != current {
            return Err(Refusal::StaleSchedule { current });
        }

        let mut accepted = 0;
        let mut refused = 0;
        let mut first_refusals = Vec::new();
        for (row, number) in rows.iter().zip(0u16..) {
            match self.importer(space, current).admit(self.view(), Origin::Import, row, false, None)
            {
                Ok(admitted) => {
                    self.create(&admitted, Draft::default());
                    accepted += 1;
                }
                Err(refusal) => {
                    refused += 1;
                    if first_refusals.len() < MAX_IMPORT_REFUSALS {
                        first_refusals.push((number, refusal));
                    }
                }
            }
        }

        if accepted > 0 {
            self.record(space, EventKind::Imported { bookings: accepted });
        }
        Ok(Outcome::Imported { accepted, refused, first_refusals })
    }
}
