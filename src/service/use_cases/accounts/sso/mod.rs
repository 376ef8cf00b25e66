//! Single sign-on (SSO) by OpenID Connect: the authorization code flow with PKCE.
//!
//! ```text
//! begin      any node   redirects to the provider; the browser keeps a signed cookie, the cluster keeps nothing
//! callback   any node   checks the state, exchanges the code, verifies the ID token, maps its claims
//! finish     any node   asks for the second factor if there is one, and proposes the sign-in
//! ```

mod address;
mod claims;
mod cookie;
mod http;
mod protocol;
pub mod providers;
pub mod sign_in;

pub use address::NoAddress;
pub use http::check_issuer;
pub(crate) use protocol::ProviderClient;
pub use protocol::ProviderError;

/// The page that begins a sign-in through the provider with this number.
pub fn sign_in_path(number: u8) -> String {
    format!("/sign-in/providers/{number}")
}

/// The path of the redirect URI. Each provider has its own, so that no provider is sent another
/// one's code (RFC 9700, 4.4).
pub fn callback_path(number: u8) -> String {
    format!("{}/callback", sign_in_path(number))
}
