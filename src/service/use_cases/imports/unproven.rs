//! Warnings about rows that go to an account whose address is unproven.

use std::collections::HashSet;

use mesto_booking::model::{Batch, User};
use mesto_booking::query::{self, is_unproven};
use mesto_booking::values::UserId;

use super::{file::Field, report::RowError};
use crate::shared::ReadView;

/// The code of the warning. It refuses no row.
pub(super) const UNVERIFIED_ADDRESS: &str = "unverified_address";

/// For each row of a batch, its account if that is unproven.
pub(super) fn accounts_of(view: &ReadView<'_>, batch: &Batch) -> Vec<Option<User>> {
    let unproven = |user: Option<User>| user.filter(|user| is_unproven(view.store, user));
    match batch {
        Batch::Members { rows, .. } => {
            rows.iter().map(|row| unproven(query::user_by_email(view.store, &row.email))).collect()
        }
        Batch::Bookings { rows, .. } => {
            rows.iter().map(|row| unproven(query::user(view.store, row.booking.user))).collect()
        }
    }
}

/// The accounts that a report has warned of: once each, however many rows name them.
#[derive(Default)]
pub(super) struct Warned(HashSet<UserId>);

impl Warned {
    pub(super) fn warning_about(&mut self, user: &User) -> Option<RowError> {
        let email = user.email.as_ref()?;
        if !self.0.insert(user.id) {
            return None;
        }

        let detail = format!(
            "{email} is unverified, so somebody other than its owner may have registered it; the row is not refused for that"
        );
        Some(RowError::new(Field::Email, UNVERIFIED_ADDRESS, detail))
    }
}
