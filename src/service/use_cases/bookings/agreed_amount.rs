//! The amount that staff agree for a booking is checked here, before it goes into a command.

use mesto_booking::Placement;
use mesto_booking::model::{PriceList, Pricing};
use mesto_booking::values::{AddedChange, Amount, Change, Month, gate};

use crate::shared::{Failure, ReadView};

/// A placement with the amount that a request names for it.
pub(super) fn agreeing(
    view: &ReadView<'_>,
    placement: Placement,
    amount: Change<Amount>,
) -> Result<Placement, Failure> {
    check(view, placement.month(), amount)?;
    Ok(Placement { agreed_amount: AddedChange(amount), ..placement })
}

/// Checks that an invoice of this month could have the amount.
pub(super) fn check(
    view: &ReadView<'_>,
    month: Month,
    change: Change<Amount>,
) -> Result<(), Failure> {
    // An older format refuses the command, and says that it must be upgraded.
    let Some(amount) = change.value().filter(|_| gate::HAS_ROOM_PRICES.is_enabled(view.format))
    else {
        return Ok(());
    };

    let currency = PriceList::without_prices(view.store).currency(month);
    let has_prices = Pricing::of_month(view.store, month).is_some_and(|pricing| pricing.has_prices);
    let (code, why) = if !has_prices {
        ("month_without_prices", "bookings have no amounts in this month; enter a price first")
    } else if !(Amount::ZERO..=Amount::MAX_PRICE).contains(&amount) {
        ("price_out_of_range", "must be from 0 to one billion")
    } else if currency.share(amount, 1, 1) != amount {
        ("too_many_decimals", "has more decimals than the currency")
    } else {
        return Ok(());
    };
    Err(Failure::field("/agreed_amount", code, why))
}
