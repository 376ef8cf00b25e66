//! Use cases of accounts: users, sessions, tokens and invitations.

pub mod account;
pub mod admission;
pub mod api_tokens;
pub(crate) mod auth;
pub mod directory;
mod email_change;
pub mod email_links;
pub mod invites;
pub mod passwords;
mod refresh;
pub mod second_factor;
pub mod sessions;
pub mod sign_in;
mod signing_keys;
pub mod sso;
mod stored_command;
mod takeover;
pub mod tokens;
pub mod user_list;
