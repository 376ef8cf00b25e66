//! The names on a statement. They are stored apart from the lines, so that erasing one leaves the figures.

use super::line::{Contact, Payer, PayerMonth};
use crate::{
    View, accounts::account::UserStatus, ids::CustomerId, instant::DAY_MS, keys,
    memberships::month::in_utc, statistics::Month, store::Store,
};

/// Whether the lines of a month still keep the names of erased payers.
pub(crate) fn are_kept(view: View<'_>, month: Month) -> bool {
    let days = keys::settings::read(view.store, |it| it.invoice_names_days.get());
    let both = days.filter(|it| *it > 0).zip(in_utc(month));
    both.is_some_and(|(days, utc)| view.now < utc.ends().plus_ms(u64::from(days) * DAY_MS))
}

/// Whether one of a customer's bookings still names them.
pub(crate) fn is_named(store: &dyn Store, id: CustomerId) -> bool {
    !keys::NAMED_BOOKING.newest_of(store, id, None, 1).is_empty()
}

/// The payer's name and address for these lines of a month. A correction may have them from the month that it corrects.
#[must_use]
pub fn contact(view: View<'_>, month: Month, of: &PayerMonth) -> Contact {
    let corrected = of.lines.iter().filter_map(|it| it.corrects);
    let mut kept = std::iter::once(month).chain(corrected).filter(|it| are_kept(view, *it));
    let found = match of.payer {
        Payer::Team(_) => None,
        Payer::Member(id) => {
            let stored = |month| keys::INVOICE_NAME.get(view.store, (id, month)).map(|(_, it)| it);
            match keys::USER.get(view.store, id).filter(|it| it.status != UserStatus::Erased) {
                Some(user) => stored(month).or_else(|| Some(Contact::from(&user))),
                None => kept.find_map(stored),
            }
        }
        Payer::Customer(id) => (keys::CUSTOMER.get(view.store, id))
            .filter(|_| is_named(view.store, id) || kept.next().is_some())
            .map(|it| Contact { name: Some(it.person.name), email: it.person.email }),
    };
    found.unwrap_or_default()
}
