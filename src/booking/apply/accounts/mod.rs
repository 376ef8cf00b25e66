//! Commands about accounts: users, sessions, tokens, invitations, second factors and keys.

mod access;
mod address_erasure;
mod api_tokens;
mod copied_invitations;
mod details;
mod email_change;
mod email_tokens;
mod invites;
mod provider_sign_in;
mod providers;
mod reply_sweep;
mod rotation;
mod second_factor;
mod security;
mod sessions;
mod standing;
mod upgrade;
mod users;

pub(super) use rotation::check_wrapped;
pub(super) use sessions::Opening;
