//! The names on a statement.
//!
//! They are stored apart from the lines, so that erasing one leaves the figures.

use super::customer::UNNAMED;
use crate::model::{Contact, Guest, Payer, PayerMonth, UserStatus};
use crate::rules::memberships::month::in_utc;
use crate::store::{Store, View, keys};
use crate::values::{CustomerId, DAY_MS, Month};

/// Whether the lines of a month still keep the names of erased payers.
pub(crate) fn are_kept(view: View<'_>, month: Month) -> bool {
    let days = keys::settings::read(view.store, |settings| settings.invoice_names_days.get());
    let Some(days) = days.filter(|days| *days > 0) else {
        return false;
    };
    in_utc(month).is_some_and(|utc| view.now < utc.ends().plus_ms(u64::from(days) * DAY_MS))
}

/// Whether one of a customer's bookings still names them.
pub(crate) fn is_named(store: &dyn Store, id: CustomerId) -> bool {
    !keys::NAMED_BOOKING.newest_of(store, id, None, 1).is_empty()
}

/// An outside customer whom a booking still names.
pub fn customer(store: &dyn Store, id: CustomerId) -> Option<Guest> {
    let customer = keys::CUSTOMER.get(store, id)?;
    (id != UNNAMED && is_named(store, id)).then_some(customer.person)
}

/// The payer's name and address for these lines of a month. A correction may have them from the
/// month that it corrects.
pub fn contact(view: View<'_>, month: Month, payer_month: &PayerMonth) -> Contact {
    let corrected = payer_month.lines.iter().filter_map(|line| line.corrects);
    let mut kept_months =
        std::iter::once(month).chain(corrected).filter(|month| are_kept(view, *month));

    match payer_month.payer {
        Payer::Team(_) => Contact::default(),
        Payer::Member(id) => {
            let stored =
                |month| keys::INVOICE_NAME.get(view.store, (id, month)).map(|(_, contact)| contact);
            match keys::USER.get(view.store, id).filter(|user| user.status != UserStatus::Erased) {
                Some(user) => stored(month).unwrap_or_else(|| Contact::from(&user)),
                None => kept_months.find_map(stored).unwrap_or_default(),
            }
        }
        Payer::Customer(id) => {
            if let Some(customer) = keys::CUSTOMER.get(view.store, id)
                && (is_named(view.store, id) || kept_months.next().is_some())
            {
                Contact {
                    name: Some(customer.person.name),
                    email: customer.person.email,
                    ..Contact::default()
                }
            } else {
                Contact::default()
            }
        }
    }
}
