//! API tests of accounts: users, sessions, tokens and invitations.

mod account;
mod addresses;
pub(crate) mod credentials;
mod directory;
mod email_links;
pub(crate) mod erasure;
mod former_admins;
mod join_links;
mod one_time_secrets;
mod security;
mod settings;
mod unproven;
