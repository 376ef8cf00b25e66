//! The id in a page's path, as in `/bookings/{id}`.

use std::{marker::PhantomData, str::FromStr, sync::Arc};

use axum::{
    extract::{FromRequestParts, Path, rejection::PathRejection},
    http::request::Parts,
};
use mesto_api::App;
use mesto_booking::values::ids;
use mesto_service::Failure;

/// Extracts the only parameter of a path, which should be an id of type `T`.
///
/// The handler says when it is parsed. Refusing a malformed id here would be too early: a forged
/// form must be refused first, and a visitor who is signed out must be sent to sign in.
pub(crate) struct PathId<T>(String, PhantomData<T>);

impl<T: Id> PathId<T> {
    pub(crate) fn parse(&self) -> Result<T, Failure> {
        parse_id(&self.0)
    }
}

impl<T> FromRequestParts<Arc<App>> for PathId<T> {
    type Rejection = PathRejection;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, PathRejection> {
        let Path(text) = Path::from_request_parts(parts, app).await?;
        Ok(Self(text, PhantomData))
    }
}

/// Parses an id from a form or a longer path. A malformed id names nothing, so it is not found.
pub(crate) fn parse_id<T: Id>(text: &str) -> Result<T, Failure> {
    text.parse().map_err(|_| Failure::NotFound(T::NOUN))
}

/// An id that a page accepts.
pub(crate) trait Id: FromStr {
    /// The kind of record that it names, as in "there is no such booking".
    const NOUN: &str;
}

impl Id for ids::ApiTokenId {
    const NOUN: &str = "token";
}

impl Id for ids::UserId {
    const NOUN: &str = "user";
}

impl Id for ids::BookingId {
    const NOUN: &str = "booking";
}

impl Id for ids::CustomerId {
    const NOUN: &str = "customer";
}

impl Id for ids::DeskId {
    const NOUN: &str = "desk";
}

impl Id for ids::DeviceId {
    const NOUN: &str = "device";
}

impl Id for ids::InvoiceId {
    const NOUN: &str = "invoice";
}

impl Id for ids::GroupId {
    const NOUN: &str = "group";
}

impl Id for ids::InviteId {
    const NOUN: &str = "invitation";
}

impl Id for ids::ProviderId {
    const NOUN: &str = "identity provider";
}

impl Id for ids::SeriesId {
    const NOUN: &str = "series";
}

impl Id for ids::SessionId {
    const NOUN: &str = "session";
}

impl Id for ids::TeamInvitationId {
    const NOUN: &str = "invitation";
}

impl Id for ids::VisitorId {
    const NOUN: &str = "visitor";
}

impl Id for ids::WaitId {
    const NOUN: &str = "waitlist entry";
}

impl Id for ids::WebhookId {
    const NOUN: &str = "webhook";
}
