//! Pages for month's end and usage, and for putting a charge right.

pub(super) mod member;
pub(super) mod month;
pub(super) mod usage;
pub(super) mod visit;
pub(crate) mod waive;

const PATH: &str = "/admin/statement";
