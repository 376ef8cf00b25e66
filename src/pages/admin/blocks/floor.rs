//! Takes a whole floor out of service.
//!
//! It is a bulk cancel that keeps the time closed. Unlike one block, that takes any number of
//! places and bookings, covers places that are added later, and lets a running booking finish.

use maud::Html;
use mesto_api::bookings::wire::admin::BulkCancelRequest;
use mesto_booking::values::{BlockId, TimeZoneName, gate};
use mesto_service::Failure;

use super::{form::may_cancel, period_of};
use crate::{
    admin::{bulk_cancel, context::StaffContext},
    shared::{calls::with_retries, context::PageContext, form::Form},
};

pub(super) enum Outcome {
    /// The new blocks, and the number of bookings that they have cancelled.
    Blocked(Vec<BlockId>, u32),
    /// Nothing is saved, because staff have not seen these bookings yet.
    InTheWay(Vec<Html>),
}

pub(in crate::admin) fn is_offered(ctx: &PageContext) -> bool {
    ctx.service().is_enabled(gate::CLOSING_REACHES_EVERYBODY)
}

pub(super) async fn close(
    staff_ctx: &StaffContext,
    space: &str,
    zone: &TimeZoneName,
    form: &Form,
) -> Result<Outcome, Failure> {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    let (starts_at, ends_at) = period_of(form, zone)?;
    let request = BulkCancelRequest {
        space: space.to_owned(),
        starts_at,
        ends_at,
        hall: form.optional("hall"),
        zone: None,
        desks: Vec::new(),
        notice: form.optional("notice"),
        block: true,
    };
    let wanted = request.parse()?;

    if !may_cancel(form) {
        let bookings = bulk_cancel::preview(staff_ctx, &wanted, false).await?;
        if !bookings.is_empty() {
            return Ok(Outcome::InTheWay(bookings));
        }
    }

    let write = form.write();
    let closed = with_retries(|| ctx.service().bulk_cancel(staff, write, wanted.clone())).await?;
    Ok(Outcome::Blocked(closed.value.blocks, closed.value.cancelled))
}
