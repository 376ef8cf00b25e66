//! The kind, capacity and size of a desk in requests and responses.

use mesto_booking::{
    format::Added,
    spaces::layout::{DeskSpec, Size},
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::Fields;

/// The size of a desk on the plan before it is rotated, in plan units.
#[derive(Debug, Clone, Copy, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SizeBody {
    /// From left to right.
    #[schema(minimum = 10, maximum = 10000)]
    pub width: u16,
    /// From top to bottom.
    #[schema(minimum = 10, maximum = 10000)]
    pub height: u16,
}

impl SizeBody {
    pub(super) fn show(Size { width, height }: Size) -> Self {
        Self { width, height }
    }
}

/// Parses the `kind`, `capacity` and `size` of the desk at the pointer `at`.
pub(super) fn parse_spec(
    fields: &mut Fields,
    at: &str,
    kind: Option<&str>,
    capacity: Option<Option<u16>>,
    size: Option<Option<SizeBody>>,
) -> Option<DeskSpec> {
    let kind = match kind {
        Some(kind) => Some(fields.parse(&format!("{at}/kind"), kind)?),
        None => None,
    };
    let parse = |SizeBody { width, height }| Size { width, height };
    let spec = DeskSpec {
        kind: Added(kind),
        capacity: Added(capacity),
        size: Added(size.map(|size| size.map(parse))),
    };
    if let Err(invalid) = spec.validate() {
        let pointer = format!("{at}/{}", invalid.field());
        fields.refuse(&pointer, "out_of_range", invalid);
        return None;
    }
    Some(spec)
}
