//! The Undo of a new block removes it, and restores the bookings that it has cancelled.

use mesto_booking::model::MAX_RESTORED_BY_UNDO;
use mesto_booking::values::{BlockId, gate};

use super::{list_path, outage::OTHER_PARTS};
use crate::shared::{context::PageContext, flash::Flash};

/// The field that makes the removal of a block its Undo.
pub(super) const RESTORE: &str = "restore";

/// Adds Undo to the message about new blocks, which have cancelled so many bookings.
pub(super) fn offer(
    ctx: &PageContext,
    flash: Flash,
    space: &str,
    (blocks, cancelled): (&[BlockId], u32),
) -> Flash {
    let can_undo =
        cancelled as usize <= MAX_RESTORED_BY_UNDO && ctx.service().is_enabled(gate::UNDOES_BLOCKS);
    let Some((first, others)) = blocks.split_first().filter(|_| can_undo) else {
        return flash;
    };

    let others = others.iter().map(|block| (OTHER_PARTS, block.to_string()));
    let fields = others.chain([(RESTORE, "yes".to_owned())]);
    flash.undo(format!("{}/{first}/remove", list_path(space)), fields)
}

/// Says how many bookings are back, and how many are not.
pub(super) fn message(ctx: &PageContext, (restored, missing): (usize, usize)) -> Flash {
    let locale = &ctx.locale;
    let mut sentences = vec![locale.t("block-lifted")];
    for (id, count) in [("block-restored", restored), ("block-not-restored", missing)] {
        if count > 0 {
            sentences.push(locale.t_with(id, &[("count", count.into())]));
        }
    }
    Flash::new(sentences.join(" "))
}
