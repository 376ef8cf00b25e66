//! The web pages: server-rendered HTML over the service layer, served by every node.
//!
//! HTML is built by functions that the compiler checks (maud), so a page cannot refer to missing
//! data and values are always escaped. The pages decide nothing: they parse a form with the API's
//! request types, call the service layer and show the result. Reading, booking and cancelling work
//! without scripts. Small scripts of our own keep the plan live and resend a form when its response
//! is lost. The `data-*` attributes in the templates are for those scripts, which are in `assets/`.
//!
//! A request passes the API's middleware and then [`shared::session`], which gives its handler a
//! [`PageContext`](shared::context::PageContext). The handler calls the service and returns a
//! [`Page`](shared::layout::Page), or a problem that [`shared::errors`] renders. `routes.rs` lists
//! the handlers.
//!
//! Deliberately absent: booking rules, access to the state that bypasses the service, and scripts
//! that booking depends on.

mod accounts;
mod admin;
pub mod assets;
mod bookings;
mod branding;
mod calendar;
mod home;
mod meetings;
mod memberships;
mod rooms;
mod routes;
pub mod shared;
mod spaces;

use std::sync::Arc;

use axum::{
    Router,
    body::Body,
    http::{Response, request::Parts},
};
use mesto_api::{App, ErrorPage, Pages};

pub use self::accounts::example::{ADMIN as EXAMPLE_ADMIN, MEMBER as EXAMPLE_MEMBER};
pub use self::accounts::sign_in::invitation_link;
pub use self::shared::{cookies::SecureCookies, errors::PageError};

/// The pages, as the API's router takes them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Site {
    /// When cookies are `Secure`.
    pub secure_cookies: SecureCookies,
}

impl Pages for Site {
    fn routes(&self, app: &Arc<App>) -> Router<Arc<App>> {
        routes::routes(app, self.secure_cookies)
    }

    fn error_page(&self, request: &Parts) -> Option<Box<dyn ErrorPage>> {
        Some(Box::new(shared::locale::Locale::of_page(request)?))
    }
}

/// The result of a page handler.
pub type PageResult = Result<Response<Body>, PageError>;
