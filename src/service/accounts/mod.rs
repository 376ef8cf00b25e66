//! Use cases of accounts: users, sessions, tokens and invitations.

pub mod account;
pub mod api_tokens;
pub(crate) mod auth;
pub mod email_links;
pub mod invites;
pub mod passwords;
pub mod second_factor;
pub mod sessions;
pub mod tokens;
pub mod user_list;
