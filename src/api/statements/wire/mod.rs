//! Request and response bodies of statements.

pub mod statement;
pub mod usage;
