//! Values: ids, instants, dates, text, formats and their encoding.
//!
//! This is the lowest layer. It knows no record.

pub mod calendar;
pub mod change;
pub mod codec;
pub mod format;
pub mod gate;
pub mod ids;
pub mod instant;
pub(crate) mod invalid;
pub mod language;
pub mod meter;
pub mod money;
pub mod month;
pub(crate) mod named;
pub mod secret;
pub mod stamp;
pub mod text;
