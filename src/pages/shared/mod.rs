//! Code that all pages use: layout, sessions, forms, i18n and error pages.

pub mod calls;
pub(crate) mod compression;
pub mod context;
pub(crate) mod cookies;
pub(crate) mod csrf;
pub(crate) mod date_bar;
pub mod dates;
pub(crate) mod day_bar;
pub(crate) mod empty;
pub mod errors;
pub mod form;
pub mod i18n;
pub mod ignored_parameters;
pub(crate) mod input;
pub mod layout;
pub mod links;
pub mod locale;
pub(crate) mod notice;
pub(crate) mod offline;
pub(crate) mod picker;
pub(crate) mod preferences;
pub(crate) mod route_table;
pub mod session;
pub(crate) mod table;
pub mod upload;
