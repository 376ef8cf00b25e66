//! The extractor of a path parameter, and the table of all such parameters.
//!
//! A handler names a parameter in `params(path::Booking)`, which describes it in the OpenAPI
//! document, and takes it as `InPath<path::Booking>`.

use std::{str::FromStr, sync::Arc};

use axum::{
    extract::{FromRequestParts, RawPathParams},
    http::request::Parts,
};
use mesto_booking::values::{ids, month};
use mesto_service::Failure;
use utoipa::{
    IntoParams, PartialSchema,
    openapi::{
        ObjectBuilder, RefOr, Required, Schema, Type,
        path::{Parameter, ParameterBuilder, ParameterIn},
    },
};

use crate::{
    App,
    problem::{Code, Problem},
};

/// One parameter of the request's path.
///
/// An id comes as a `Result`, which is `not_found` if the id is malformed. The handler returns that
/// error, so a wrong header, query or body is reported first, as it is for an id that nothing has.
pub(crate) struct InPath<P: PathParameter>(pub P::Value);

/// A kind of path parameter.
pub(crate) trait PathParameter {
    /// Its name in the route.
    const NAME: &str;
    /// The value that the handler gets.
    type Value;

    fn parse(text: &str) -> Self::Value;
}

impl<P: PathParameter> FromRequestParts<Arc<App>> for InPath<P> {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Problem> {
        // This fails if a parameter is not UTF-8.
        let parameters = RawPathParams::from_request_parts(parts, app).await.ok();

        let found = parameters.iter().flatten().find(|(name, _)| *name == P::NAME);
        let Some((_, text)) = found else {
            return Err(Problem::new(Code::NotFound, "there is nothing at this path"));
        };
        Ok(Self(P::parse(text)))
    }
}

/// Declares kinds of parameters, each with its name in the route, its schema and its description.
///
/// The handler gets the text. After `=> Type, "noun"`, it gets that type, or the error that there
/// is no such noun.
macro_rules! parameters {
    ($($kind:ident($name:literal, $schema:expr, $about:literal) $(=> $id:ty, $noun:literal)?;)+) => {$(
        #[doc = $about]
        pub(crate) enum $kind {}

        impl PathParameter for $kind {
            const NAME: &str = $name;
            parameters!(@value $($id, $noun)?);
        }

        impl IntoParams for $kind {
            fn into_params(_: impl Fn() -> Option<ParameterIn>) -> Vec<Parameter> {
                vec![describe($name, $schema, $about)]
            }
        }
    )+};
    (@value) => {
        type Value = String;

        fn parse(text: &str) -> String {
            text.to_owned()
        }
    };
    (@value $id:ty, $noun:literal) => {
        type Value = Result<$id, Problem>;

        fn parse(text: &str) -> Self::Value {
            parse_id(text, $noun)
        }
    };
}

// Ids.
parameters! {
    ApiToken("id", text(), "The token's id") => ids::ApiTokenId, "API token";
    Attendee("number", u16::schema(), "The attendee's `number`") => u16, "attendee";
    Block("id", text(), "The block's id") => ids::BlockId, "block";
    Booking("id", text(), "The booking's id") => ids::BookingId, "booking";
    Customer("id", text(), "The outside customer's id") => ids::CustomerId, "customer";
    Desk("id", text(), "The desk's id") => ids::DeskId, "desk";
    DeskOfFeed("desk", text(), "The desk's id") => ids::DeskId, "desk";
    Device("id", text(), "The device's id") => ids::DeviceId, "device";
    Display("id", text(), "The id of a display") => ids::DeviceId, "device";
    Email("id", text(), "The email's id") => ids::EmailId, "email";
    Group("id", text(), "The group's id") => ids::GroupId, "group";
    Invite("id", text(), "The invitation's id") => ids::InviteId, "invitation";
    Message("message", matching(MESSAGE_ID), "The `webhook-id` of the message")
        => ids::MessageId, "message";
    Invoice("id", text(), "The id of the invoice") => ids::InvoiceId, "invoice";
    Month("month", matching(MONTH), "`YYYY-MM`") => month::Month, "month";
    Node("id", u64::schema(), "The node's id") => u64, "node";
    Pass("pass", text(), "The id of the pass") => ids::PassId, "pass";
    Provider("id", text(), "The provider's id") => ids::ProviderId, "identity provider";
    Room("desk", text(), "The room's id") => ids::DeskId, "desk";
    Sale("sale", text(), "The id of the sale") => ids::ExtraId, "sale";
    Series("id", text(), "The id of the series") => ids::SeriesId, "series";
    Session("id", text(), "The session's id") => ids::SessionId, "session";
    TeamInvitation("id", text(), "The invitation's id") => ids::TeamInvitationId, "invitation";
    Visitor("id", text(), "The visitor's id") => ids::VisitorId, "visitor";
    WaitlistEntry("id", text(), "The entry's id") => ids::WaitId, "waitlist entry";
    Webhook("id", matching(WEBHOOK_ID), "The webhook's id") => ids::WebhookId, "webhook";
}

// Texts, which the service looks up or the handler parses together with something else.
parameters! {
    DocumentSlug("slug", text(), "The slug of the document");
    ExportedList(
        "list",
        matching("^(members|desks|bookings|usage|statement|charges|invoices)$"),
        "`members`, `desks`, `bookings`, `usage`, `statement`, `charges` or `invoices`"
    );
    Hall("hall", text(), "The hall's id or name");
    Plan("plan", text(), "The plan's id or name");
    PriceCode("code", text(), "The code of a plan, team, allowance, pass, desk or extra");
    PriceMonth("month", matching(MONTH), "The price's `from`");
    Slug("slug", text(), "The space's slug or id");
    Space("space", text(), "The space's slug or id");
    Team("team", text(), "The team's id or name");
    User("user", text(), "The user's id or email address");
}

const MESSAGE_ID: &str = "^msg_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$";
const MONTH: &str = "^(19[7-9][0-9]|[2-9][0-9]{3})-(0[1-9]|1[0-2])$";
const WEBHOOK_ID: &str = "^whk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$";

fn parse_id<T: FromStr>(text: &str, noun: &'static str) -> Result<T, Problem> {
    text.parse().map_err(|_| Failure::NotFound(noun).into())
}

fn describe(name: &str, schema: RefOr<Schema>, description: &str) -> Parameter {
    ParameterBuilder::new()
        .name(name)
        .parameter_in(ParameterIn::Path)
        .required(Required::True)
        .description(Some(description))
        .schema(Some(schema))
        .build()
}

fn text() -> RefOr<Schema> {
    String::schema()
}

fn matching(pattern: &str) -> RefOr<Schema> {
    ObjectBuilder::new().schema_type(Type::String).pattern(Some(pattern)).into()
}
