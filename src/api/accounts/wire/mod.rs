//! Request and response bodies for accounts.

pub mod account;
pub mod admin;
pub mod credentials;
pub mod language;
pub mod new_member;
pub mod settings;
pub mod sso;
