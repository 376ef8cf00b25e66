//! Importing a batch of members or bookings. The rules are in [`crate::imports`].

use super::{Entry, bookings::Links, guests::erasure_timer};
use crate::{
    accounts::{
        account::{DetailsChange, ProfileChange},
        identity::Identity,
    },
    bookings::{
        booking::Booking,
        info::{BookingInfo, Guest, StoredGuest},
    },
    format::Added,
    ids::SpaceId,
    imports::{
        Batch, BatchOutcome, BookingRow, MemberRow, RowOutcome,
        judge::{self, Change},
    },
    instant::DAY_MS,
    keys,
    ledger::EventKind,
    memberships::terms::MembershipChange,
    reply::{Outcome, Refusal},
};

const JUDGED: &str = "the row has passed the same checks";

impl Entry<'_> {
    pub(super) fn import_batch(&mut self, batch: Batch) -> Result<Outcome, Refusal> {
        judge::batch(self.store, self.actor, &batch)?;
        let mut outcome = BatchOutcome::default();
        match batch {
            Batch::Members { rows, invite } => {
                for row in rows {
                    let row = self.import_member(row, invite, &mut outcome.invited);
                    outcome.rows.push(row.unwrap_or_else(RowOutcome::Refused));
                }
            }
            Batch::Bookings {
                space,
                schedule_revision,
                rows,
            } => {
                let mut bookings = 0;
                for row in rows {
                    let row = self.import_booking((space, schedule_revision), row);
                    bookings += u32::from(row == Ok(RowOutcome::Created));
                    outcome.rows.push(row.unwrap_or_else(RowOutcome::Refused));
                }
                if bookings > 0 {
                    self.record(space, EventKind::Imported { bookings });
                }
            }
        }
        Ok(Outcome::Batch(outcome))
    }

    fn import_member(
        &mut self,
        row: MemberRow,
        invite: bool,
        invited: &mut u16,
    ) -> Result<RowOutcome, Refusal> {
        let verdict = judge::member(self.store, (self.stamp, self.actor), &row)?;
        let outcome = verdict.change.outcome();
        let team = row.team.0.map(|name| self.team_named(name)).transpose()?;
        let user = match verdict.change {
            Change::Create(()) => self.create_user(row.email, row.name, None).id,
            Change::Update(user) => {
                let change = ProfileChange {
                    display_name: row.name.map(Some),
                    ..ProfileChange::default()
                };
                self.change_profile(user.id, change, None).expect(JUDGED);
                user.id
            }
            Change::Nothing => keys::USER_BY_EMAIL
                .get(self.store, &row.email)
                .expect(JUDGED),
        };
        if outcome != RowOutcome::Unchanged && (row.role.is_some() || row.plan.is_some()) {
            let plan = row.plan.map(Some);
            self.change_user(user, row.role, None, plan, None)
                .expect(JUDGED);
        }
        if row.phone.0.is_some() || team.is_some() {
            let details = DetailsChange {
                phone: row.phone.0.map(Some),
                membership: MembershipChange {
                    team: team.map(Some),
                    ..MembershipChange::default()
                },
                ..DetailsChange::default()
            };
            self.change_details(user, details);
        }
        if invite && verdict.is_uninvited {
            keys::INVITED.insert(self.store, user);
            self.note(Identity::Invited { user });
            *invited += 1;
        }
        Ok(outcome)
    }

    fn import_booking(
        &mut self,
        schedule: (SpaceId, u32),
        row: BookingRow,
    ) -> Result<RowOutcome, Refusal> {
        let change = judge::booking(self.store, (self.stamp, self.actor), schedule, &row)?;
        let outcome = change.outcome();
        match change {
            Change::Create((place, placement)) => {
                let is_guest = row.guest.0.is_some();
                let guest = row.guest.0.flatten();
                let links = Links {
                    is_guest,
                    has_info: row.title.is_some() || guest.is_some(),
                    is_imported: true,
                    ..Links::default()
                };
                let booking = self.book(row.booking.user, &place, &placement, links);
                if links.has_info {
                    let info = BookingInfo {
                        title: row.title,
                        guest: guest.map(|guest| self.import_guest(&booking, guest)),
                        reason: None,
                        answers: Default::default(),
                        request_token: Default::default(),
                    };
                    keys::booking_info::put(self.store, &booking, &info);
                }
            }
            Change::Update(booking) => {
                self.set_title(booking.id, row.title, None, None)?;
            }
            Change::Nothing => {}
        }
        Ok(outcome)
    }

    /// The record of an imported guest, who is sent no email. Sets the timer that erases it.
    fn import_guest(&mut self, booking: &Booking, person: Guest) -> StoredGuest {
        let timer_due = booking.interval.ends().max(self.now()).plus_ms(DAY_MS);
        self.arm(erasure_timer(booking, timer_due));
        StoredGuest {
            person,
            emailed: false,
            timer_due,
            missed_change: Added(None),
        }
    }
}
