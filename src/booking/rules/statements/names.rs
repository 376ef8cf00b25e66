//! The names, billing details and numbers on a statement.
//!
//! They are stored apart from the lines, so that erasing one leaves the figures.

use super::{invoices, matching, team};
use crate::model::{
    Billing, ClosedMonths, Contact, Guest, Payer, PayerMonth, Pricing, Settings, User, UserStatus,
};
use crate::rules::memberships::month::in_utc;
use crate::rules::memberships::terms::team_grant;
use crate::store::{Store, View, keys};
use crate::values::{Added, Code, CustomerId, DAY_MS, Month, TeamId, gate};

/// Whether the lines of a month still keep the names of erased payers.
pub(crate) fn are_kept(view: View<'_>, month: Month) -> bool {
    let days = keys::settings::read(view.store, |settings| settings.invoice_names_days.get());
    is_within(view, month, days.unwrap_or(0))
}

/// Whether the invoices of a month still keep the names of erased people.
pub(crate) fn are_kept_on_invoices(view: View<'_>, month: Month) -> bool {
    is_within(view, month, keys::settings::read(view.store, Settings::recipient_days))
}

/// Whether a payer's month keeps their name because its invoice may still be issued.
pub(crate) fn may_await_invoice(view: View<'_>, payer: Payer, month: Month) -> bool {
    gate::STORES_INVOICES.is_enabled(view.format)
        && !invoices::has_closing_invoice(view.store, month, payer)
        && Pricing::get(view.store).is_some_and(|pricing| pricing.has_prices)
        && are_kept_on_invoices(view, month)
}

/// Whether fewer than `days` have passed since the end of a month. With 0, nothing is kept at all.
fn is_within(view: View<'_>, month: Month, days: u16) -> bool {
    days > 0
        && in_utc(month).is_some_and(|utc| view.now < utc.ends().plus_ms(u64::from(days) * DAY_MS))
}

pub fn is_erased(store: &dyn Store, payer: Payer) -> bool {
    match payer {
        Payer::Team(_) => false,
        Payer::Member(id) => {
            keys::USER.get(store, id).is_none_or(|user| user.status == UserStatus::Erased)
        }
        Payer::Customer(id) => matching::present(store, id).is_none(),
    }
}

/// Whether an invoice still names a person.
pub(crate) fn is_on_invoice(store: &dyn Store, payer: Payer) -> bool {
    !keys::INVOICE_NAMES.list_of(store, payer, None, 1).is_empty()
}

/// Whether one of a customer's bookings or series still names them.
pub(crate) fn is_named(store: &dyn Store, id: CustomerId) -> bool {
    !keys::NAMED_BOOKING.newest_of(store, id, None, 1).is_empty()
        || !keys::SERIES_OF_CUSTOMER.newest_of(store, id, None, 1).is_empty()
}

/// Whether a customer whom nobody has erased is remembered, with their billing details, because an
/// invoice names them.
pub(crate) fn is_kept_for_invoices(store: &dyn Store, id: CustomerId) -> bool {
    is_on_invoice(store, Payer::Customer(id))
        && keys::CUSTOMER.get(store, id).is_some_and(|customer| customer.is_retired.is_none())
}

/// An outside customer whom a booking or an invoice still names.
pub fn customer(store: &dyn Store, id: CustomerId) -> Option<Guest> {
    keys::CUSTOMER.get(store, id).map(|customer| customer.person)
}

/// The name or the address that an erased account keeps for its invoices, if it keeps any.
pub fn kept_name(store: &dyn Store, user: &User) -> Option<String> {
    let names = keys::INVOICE_NAME.all_of(store, user.id);
    let (_, contact) = names.into_iter().last().filter(|_| user.status == UserStatus::Erased)?;
    contact.name.map(String::from).or(contact.email.map(String::from))
}

/// A payer's present billing details, if there are any.
pub fn billing(store: &dyn Store, payer: Payer) -> Option<Billing> {
    keys::BILLING.get(store, payer)
}

/// The number from the owner's sequence that an invoice has got at its closing.
pub fn invoice_number(store: &dyn Store, month: Month, recipient: Payer) -> Option<Code> {
    let number = keys::INVOICE_NUMBER.get(store, (month, recipient))?;
    ClosedMonths::get(store).has(month).then_some(number)
}

pub fn present_contact(store: &dyn Store, user: &User) -> Contact {
    Contact {
        name: user.display_name.clone(),
        email: user.email.clone(),
        customer_ref: user.customer_ref.clone(),
        billing: Added(billing(store, Payer::Member(user.id))),
    }
}

/// A team as its invoice of a month names it. It may have been deleted since.
pub fn team_contact(store: &dyn Store, month: Month, id: TeamId) -> Contact {
    let payer = Payer::Team(id);
    if let Some(stored) = keys::CLOSED_CONTACT.get(store, (month, payer)) {
        return stored;
    }

    let team = team::invoiced(store, id);
    let name = team_grant(store, id, month).map(|grant| grant.name);
    let mut contact = Contact {
        name: name.and_then(|name| name.as_str().parse().ok()),
        email: team.as_ref().and_then(|team| team.billing_email.cloned()),
        customer_ref: Added(team.and_then(|team| team.customer_ref.into_inner())),
        billing: Added(None),
    };

    // A month that was closed before format 12 has kept only the customer number.
    if !ClosedMonths::get(store).has(month) {
        contact.billing = Added(billing(store, payer));
    } else if let Some(closed) = keys::CLOSED_PAYER.get(store, (month, payer)) {
        contact.customer_ref = closed.customer_ref;
    }
    contact
}

/// An outside customer as their invoice of a month names them, until they are erased.
pub(crate) fn customer_contact(store: &dyn Store, month: Month, id: CustomerId) -> Option<Contact> {
    let payer = Payer::Customer(id);
    let customer = keys::CUSTOMER.get(store, id).filter(|it| it.named_from.get() <= Some(month))?;
    let person = customer.person;
    let is_open = !ClosedMonths::get(store).has(month);

    Some(keys::CLOSED_CONTACT.get(store, (month, payer)).unwrap_or_else(|| Contact {
        name: Some(person.name),
        email: person.email,
        customer_ref: Added(None),
        billing: Added(billing(store, payer).filter(|_| is_open)),
    }))
}

/// The payer's name and address for these lines of a month. A correction may have them from the
/// month that it corrects. A team has [none of a person](team_contact).
pub fn contact(view: View<'_>, month: Month, payer_month: &PayerMonth) -> Contact {
    let corrected = payer_month.lines.iter().filter_map(|line| line.corrects);
    let mut kept_months = std::iter::once(month).chain(corrected).filter(|month| {
        are_kept(view, *month) || may_await_invoice(view, payer_month.payer, *month)
    });

    match payer_month.payer {
        Payer::Team(_) => Contact::default(),
        Payer::Member(id) => {
            let stored =
                |month| keys::INVOICE_NAME.get(view.store, (id, month)).map(|(_, contact)| contact);
            match keys::USER.get(view.store, id).filter(|user| user.status != UserStatus::Erased) {
                Some(user) => stored(month).unwrap_or_else(|| present_contact(view.store, &user)),
                None => kept_months.find_map(stored).unwrap_or_default(),
            }
        }
        Payer::Customer(id)
            if is_named(view.store, id)
                || kept_months.next().is_some()
                || is_kept_for_invoices(view.store, id) =>
        {
            customer_contact(view.store, month, id).unwrap_or_default()
        }
        Payer::Customer(_) => Contact::default(),
    }
}
