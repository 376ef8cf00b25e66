//! The rules about series.

pub mod derived;
pub mod rivals;
