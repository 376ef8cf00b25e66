//! Deducts an invoice's credits from its charges, for a program that takes no negative row.

use std::cmp::Reverse;

use mesto_booking::values::{Amount, Currency};

use super::FileRow;
use super::line::ONE_ITEM;

/// Returns false, and changes nothing, if a credit exceeds the charges with its tax rate.
/// Deducting it from others would change the tax.
pub(super) fn deduct(rows: &mut Vec<FileRow>, currency: Currency) -> bool {
    let (credits, mut charges): (Vec<_>, Vec<_>) =
        rows.iter().cloned().partition(|row| row.line.amount() < Amount::ZERO);

    for credit in credits {
        // It goes to the same thing if it can, then to the same account, then to the largest charge.
        let mut candidates: Vec<&mut FileRow> = charges.iter_mut().collect();
        candidates.retain(|charge| charge.line.tax == credit.line.tax);
        candidates.sort_by_key(|charge| {
            let is_other_thing = charge.line.code != credit.line.code;
            (
                is_other_thing,
                charge.line.account != credit.line.account,
                Reverse(charge.line.amount()),
            )
        });

        let mut left = Amount::ZERO.minus(credit.line.amount());
        for charge in candidates {
            let deducted = left.min(charge.line.amount());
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
fn deduct_from(charge: &mut FileRow, amount: Amount, reason: &str, currency: Currency) {
    let before = charge.line.amount();
    let own_amount =
        if charge.is_reduced { String::new() } else { format!(": {}", currency.text(before)) };

    charge.description =
        format!("{}{own_amount} − {reason}: {}", charge.description, currency.text(amount));
    charge.is_reduced = true;
    charge.line.quantity = ONE_ITEM;
    charge.line.unit_amount = Some(before.minus(amount));
}
