//! Account pages: sign-in, profile, security and notifications.

mod browser;
pub(crate) mod email_change;
pub(crate) mod email_links;
pub(crate) mod example;
pub(crate) mod invitation;
pub(crate) mod notifications;
pub(crate) mod privacy;
pub(crate) mod profile;
pub(crate) mod security;
pub(crate) mod sessions;
pub(crate) mod sign_in;
pub(crate) mod sso;
mod welcome;
