//! Staff find, correct, merge and erase outside customers.
//!
//! A front desk finds those who have a booking in its space, or all if it may search the members.

use mesto_booking::model::{
    Billing, BillingChange, Guest, Payer, PersonChange, Role, StatementCommand,
};
use mesto_booking::query::{Page, customers};
use mesto_booking::rules::statements::{matching, names};
use mesto_booking::values::{CustomerId, LocalDate, Since};

use crate::shared::text::PersonSearch;
use crate::shared::{
    Admin, Consistency, Failure, Indexed, ReadView, ShownBooking, Staff, Write, boxed,
};
use crate::use_cases::Service;

/// The most bookings that a customer's page lists.
const MAX_LISTED_BOOKINGS: usize = 200;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedCustomer {
    pub id: CustomerId,
    pub person: Guest,
    /// The date of their newest booking that is not cancelled, and that the reader may see.
    pub last_booking: Option<LocalDate>,
    /// For administrators.
    pub billing: Option<Billing>,
}

impl Service {
    /// A page of the customers whose name or address a search finds, oldest first.
    #[boxed]
    pub async fn customers(
        &self,
        staff: &Staff,
        consistency: Consistency,
        search: &PersonSearch,
        (after, limit): (Option<CustomerId>, usize),
    ) -> Result<Indexed<Page<ListedCustomer, CustomerId>>, Failure> {
        self.read(staff, consistency, |view| search_in(view, search, after, limit)).await
    }

    /// A customer, with their newest bookings in order of start.
    #[boxed]
    pub async fn customer_with_bookings(
        &self,
        staff: &Staff,
        consistency: Consistency,
        id: CustomerId,
    ) -> Result<Indexed<(ListedCustomer, Vec<ShownBooking>)>, Failure> {
        let read = self.read(staff, consistency, |view| {
            let customer = visible(view, id)?;

            let managed = customers::bookings(view.store, id)
                .filter(|booking| view.caller.is_none_or(|it| it.manages(booking.space)));
            let mut bookings: Vec<_> = managed.take(MAX_LISTED_BOOKINGS).collect();
            bookings.sort_by_key(|booking| booking.interval);

            let shown = bookings.iter().map(|booking| view.show(booking, staff.actor()));
            Some((customer, shown.collect()))
        });
        read.await?.found_or(Failure::NotFound("customer"))
    }

    /// The customer whose invoice a new booking for this guest would go on, as this node knows it.
    #[boxed]
    pub async fn matching_customer(&self, staff: &Staff, person: &Guest) -> Option<ListedCustomer> {
        let read = self.read(staff, Consistency::LOCAL, |view| {
            visible(view, matching::find(view.judged(), person, true)?)
        });
        read.await.ok()?.value
    }

    /// Corrects a customer, also in their bookings. A new address is sent their confirmations, and
    /// the links that went to the old one end.
    #[boxed]
    pub async fn change_customer(
        &self,
        staff: &Staff,
        write: &Write,
        id: CustomerId,
        (person, billing): (PersonChange, Option<BillingChange>),
    ) -> Result<Indexed<ListedCustomer>, Failure> {
        let command =
            StatementCommand::ChangeCustomer { since: Since, customer: id, person, billing };
        let index = self.propose(staff.actor(), write, command.into()).await?.index;
        self.customer_after(staff, id, index).await
    }

    /// Gives a customer's bookings and extras of the open months to another, and returns that one.
    #[boxed]
    pub async fn merge_customers(
        &self,
        admin: &Admin,
        write: &Write,
        id: CustomerId,
        into: CustomerId,
    ) -> Result<Indexed<ListedCustomer>, Failure> {
        if id == into {
            return Err(Failure::field("/into", "mismatch", "name another customer"));
        }

        let command = StatementCommand::MergeCustomers { since: Since, customer: id, into };
        let index = self.propose(admin.actor(), write, command.into()).await?.index;
        self.customer_after(&(*admin).into(), into, index).await
    }

    /// Cancels a customer's upcoming bookings, and erases them.
    #[boxed]
    pub async fn erase_customer(
        &self,
        admin: &Admin,
        write: &Write,
        id: CustomerId,
    ) -> Result<u64, Failure> {
        let command = StatementCommand::EraseCustomer { since: Since, customer: id };
        Ok(self.propose(admin.actor(), write, command.into()).await?.index)
    }

    async fn customer_after(
        &self,
        staff: &Staff,
        id: CustomerId,
        index: u64,
    ) -> Result<Indexed<ListedCustomer>, Failure> {
        let read = self.read(staff, Consistency::Linearizable, |view| {
            names::customer(view.store, id).map(|person| listed(view, id, person))
        });

        let found = read.await.and_then(|read| read.found_or(Failure::NotFound("customer")));
        Ok(Indexed { value: found.map_err(Failure::after)?.value, index })
    }
}

fn search_in(
    view: &ReadView<'_>,
    search: &PersonSearch,
    after: Option<CustomerId>,
    limit: usize,
) -> Page<ListedCustomer, CustomerId> {
    let is_wanted = |id, person: &Guest| {
        let address = person.email.as_ref().map_or("", |email| email.as_str());
        search.matches(&[person.name.as_str(), address]) && may_see(view, id)
    };

    let Page { items, next } = customers::list(view.store, after, limit, is_wanted);
    Page { items: items.into_iter().map(|(id, person)| listed(view, id, person)).collect(), next }
}

fn visible(view: &ReadView<'_>, id: CustomerId) -> Option<ListedCustomer> {
    let person = matching::present(view.store, id).filter(|_| may_see(view, id))?;
    Some(listed(view, id, person))
}

/// A view without a caller is the operator's.
fn may_see(view: &ReadView<'_>, id: CustomerId) -> bool {
    view.caller.is_none_or(|caller| customers::is_seen_by(view.store, id, caller.role))
}

fn listed(view: &ReadView<'_>, id: CustomerId, person: Guest) -> ListedCustomer {
    let newest = customers::bookings(view.store, id).take(MAX_LISTED_BOOKINGS);
    let shown = newest.filter(|booking| {
        booking.is_active() && view.caller.is_none_or(|caller| caller.manages(booking.space))
    });
    let is_admin = view.caller.is_none_or(|caller| caller.role == Role::Admin);

    ListedCustomer {
        id,
        person,
        last_booking: shown.map(|booking| booking.local.date).max(),
        billing: names::billing(view.store, Payer::Customer(id)).filter(|_| is_admin),
    }
}
