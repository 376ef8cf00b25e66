//! The room that is left for invitations, so that a new one need not count the others.
//!
//! Key: `0xa9`. Value: [`InviteRoom`].

use super::table::Single;
use crate::values::{Since, UtcDay};
use serde::{Deserialize, Serialize};

pub(crate) const RECORD: Single<InviteRoom> = Single::new(0xa9);

#[derive(Serialize, Deserialize)]
pub(crate) struct InviteRoom {
    pub(crate) since: Since<13>,
    /// When the invitations were last counted.
    pub(crate) counted_on: UtcDay,
    /// At least this many more fit.
    pub(crate) left: usize,
}
