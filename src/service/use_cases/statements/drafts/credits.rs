//! Deducts an invoice's credits from its charges, for a program that takes no negative row.

use std::cmp::Reverse;

use mesto_booking::values::{Amount, Currency};

use super::row::{DraftRow, ONE_ITEM};

/// Returns false, and changes nothing, if a credit exceeds the charges with its tax rate.
/// Deducting it from others would change the tax.
pub(super) fn deduct(rows: &mut Vec<DraftRow<'_>>, currency: Currency) -> bool {
    let (credits, mut charges): (Vec<_>, Vec<_>) =
        rows.iter().cloned().partition(|row| row.amount() < Amount::ZERO);

    for credit in credits {
        // It goes to the same thing if it can, then to the same account, then to the largest charge.
        let mut candidates: Vec<&mut DraftRow<'_>> = charges.iter_mut().collect();
        candidates.retain(|charge| charge.tax == credit.tax);
        candidates.sort_by_key(|charge| {
            let is_other_thing = charge.line.code != credit.line.code;
            (is_other_thing, charge.account != credit.account, Reverse(charge.amount()))
        });

        let mut left = Amount::ZERO.minus(credit.amount());
        for charge in candidates {
            let deducted = left.min(charge.amount());
            if deducted > Amount::ZERO {
                deduct_from(charge, deducted, &credit.description, currency);
                left = left.minus(deducted);
            }
        }
        if left > Amount::ZERO {
            return false;
        }
    }

    *rows = charges;
    true
}

/// The description keeps both amounts, such as `Flex 10: 190.00 − Building noise: 25.00`.
fn deduct_from(charge: &mut DraftRow<'_>, amount: Amount, reason: &str, currency: Currency) {
    let before = charge.amount();
    let is_first =
        charge.line.owed.and_then(|owed| owed.cost).is_some_and(|it| it.amount == before);
    let own_amount = if is_first { format!(": {}", currency.text(before)) } else { String::new() };

    charge.description =
        format!("{}{own_amount} − {reason}: {}", charge.description, currency.text(amount));
    charge.quantity = ONE_ITEM;
    charge.unit_amount = Some(before.minus(amount));
}
