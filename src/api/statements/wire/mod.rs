//! Request and response bodies of statements.

pub mod billing;
pub mod customer;
pub mod extra;
pub mod invoice;
pub mod price;
pub mod statement;
pub mod usage;
