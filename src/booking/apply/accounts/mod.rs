//! Commands about accounts: users, sessions, tokens, invitations and two-factor authentication.

mod access;
mod api_tokens;
mod email_tokens;
mod invites;
mod second_factor;
mod sessions;
mod users;

pub(super) use sessions::Opening;
