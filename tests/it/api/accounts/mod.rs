//! API tests of accounts: users, sessions, tokens and invitations.

mod account;
pub(crate) mod credentials;
mod email_links;
mod erasure;
mod former_admins;
mod one_time_secrets;
mod settings;
mod unproven;
