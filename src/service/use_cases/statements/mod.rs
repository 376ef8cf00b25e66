//! Statements: reading and closing a month, prices, extras, invoices, usage and waivers.

mod billing;
mod closing;
pub mod customers;
pub mod documents;
pub mod extras;
pub mod invoices;
pub mod invoicing;
pub mod issued;
pub mod issuing;
pub mod itemised;
pub mod kept_prices;
pub mod member;
mod moving_in;
mod open_months;
pub mod own_invoice;
pub mod prices;
pub mod read;
pub mod row;
pub(crate) mod sales;
mod tariff;
pub mod time_prices;
pub mod turnover;
pub mod usage;
mod waivers;
