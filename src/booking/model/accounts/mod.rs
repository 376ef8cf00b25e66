//! Domain types of accounts: users, sessions, tokens and invitations.

pub mod access;
pub mod account;
pub mod identity;
pub mod invite;
pub mod second_factor;
pub mod security;
pub mod sso;
pub(crate) mod standing;
pub mod token;
