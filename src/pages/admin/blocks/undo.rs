//! The Undo of a new block removes it, and restores the bookings that it has cancelled.

use mesto_booking::values::BlockId;
use mesto_service::{Consistency, Failure};

use super::{list_path, outage::OTHER_PARTS};
use crate::{
    admin::context::StaffContext,
    shared::{calls::with_retries, flash::Flash, form::Form},
};

/// The field that makes the removal of a block its Undo.
pub(super) const RESTORE: &str = "restore";
/// Each booking is restored by a write of its own, so a larger closing has no Undo.
const MAX_RESTORED: u32 = 200;

/// Adds Undo to the message about new blocks, which have cancelled so many bookings.
pub(super) fn offer(flash: Flash, space: &str, blocks: &[BlockId], cancelled: u32) -> Flash {
    let Some((first, others)) = blocks.split_first().filter(|_| cancelled <= MAX_RESTORED) else {
        return flash;
    };

    let others = others.iter().map(|block| (OTHER_PARTS, block.to_string()));
    let fields = others.chain([(RESTORE, "yes".to_owned())]);
    flash.undo(format!("{}/{first}/remove", list_path(space)), fields)
}

/// Restores the bookings of blocks that were just removed, and says how that went.
pub(super) async fn restore_bookings(
    StaffContext { ctx, caller, .. }: &StaffContext,
    form: &Form,
    blocks: &[BlockId],
) -> Result<Flash, Failure> {
    let service = ctx.service();
    let mut cancelled = Vec::new();
    for block in blocks {
        cancelled.extend(service.cancelled_by_block(caller, *block).await?);
    }

    let mut restored = 0_usize;
    for id in cancelled.iter().take(MAX_RESTORED as usize) {
        let details = service.booking(caller, Consistency::LOCAL, *id).await?.value.details;
        let write = form.write().step(id);
        let call = || service.restore_booking(caller, &write, form.channel(), &details);
        match with_retries(call).await {
            Ok(_) => restored += 1,
            // Its member may have booked another desk, or the waitlist have got this one.
            Err(Failure::Refused(_) | Failure::NotFound(_)) => {}
            Err(failure) => return Err(failure),
        }
    }

    let locale = &ctx.locale;
    let mut sentences = vec![locale.t("block-lifted")];
    let counts = [("block-restored", restored), ("block-not-restored", cancelled.len() - restored)];
    for (id, count) in counts.into_iter().filter(|(_, count)| *count > 0) {
        sentences.push(locale.t_with(id, &[("count", count.into())]));
    }
    Ok(Flash::new(sentences.join(" ")))
}
