//! The bookings of a month that have kept an amount from the rules before an upgrade.

use mesto_booking::rules::statements::kept::{KeptPrice, kept_prices};
use mesto_booking::values::{Label, Month, TimeZoneName};

use crate::shared::{Admin, Consistency, Failure, boxed};
use crate::use_cases::Service;

#[derive(Debug, Clone)]
pub struct ShownKeptPrice {
    pub kept: KeptPrice,
    pub desk_label: Label,
    pub time_zone: TimeZoneName,
}

impl Service {
    /// See [`kept_prices`].
    #[boxed]
    pub async fn kept_prices(
        &self,
        admin: &Admin,
        month: Month,
    ) -> Result<Vec<ShownKeptPrice>, Failure> {
        let read = self.read_as_admin_at(admin, Consistency::LOCAL, |view| {
            let all = kept_prices(view.judged(), month).into_iter();
            all.map(|kept| {
                let details = view.details(&kept.booking, admin.actor());
                ShownKeptPrice {
                    kept,
                    desk_label: details.desk_label,
                    time_zone: details.time_zone,
                }
            })
            .collect::<Vec<_>>()
        });
        Ok(read.await?.value)
    }
}
