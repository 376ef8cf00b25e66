//! First-run setup: how far a cluster is set up.
//!
//! It is derived from the state, so nothing is stored and nothing can be out of date.

use mesto_booking::model::{RoleKind, Totals};
use mesto_booking::query::{self, UserFilter};

use crate::shared::{Admin, Consistency, Failure, Indexed, boxed};
use crate::use_cases::Service;

impl Service {
    /// Whether it is certain that the cluster has no administrator. Anyone may learn that: only an
    /// invitation makes one.
    pub fn lacks_administrator(&self) -> Result<bool, Failure> {
        let admins = UserFilter { role: Some(RoleKind::Admin), ..UserFilter::default() };
        let found = self.read_local(|view| query::users_filtered(view.store, &admins, None, 1))?;
        Ok(found.value.items.is_empty() && found.value.next.is_none())
    }

    /// How many accounts, spaces, desks and bookings there are.
    #[boxed]
    pub async fn setup_totals(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Totals>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| query::totals(view.store)).await
    }
}
