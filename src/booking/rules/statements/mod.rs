//! The lines of a statement, worked out from charges, bookings and sales.

pub mod advance;
pub mod amounts;
pub mod closed;
mod corrections;
pub mod customer;
pub mod early;
pub mod extras;
mod fees;
pub mod invoices;
pub mod itemised;
pub mod kept;
pub mod matching;
pub mod member;
pub mod names;
pub mod no_shows;
pub mod opening;
pub mod price_book;
pub mod pricing;
pub mod quotes;
pub mod sales;
mod subtract;
pub mod team;
mod time_price;
mod undecided;
