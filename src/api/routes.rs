//! The route table of the API, and the OpenAPI document that is generated from it.
//!
//! Each line names a handler. The handler's method and path are declared above it with its documentation, so the document and the
//! routes cannot disagree. Only Swagger UI and the probes' second paths are routed elsewhere.

use crate::meetings;
use std::sync::{Arc, LazyLock};

use axum::Router;
use utoipa_axum::{router::OpenApiRouter, routes};

use crate::{
    App, accounts, bookings, branding, cluster, docs, imports, mail, memberships, openapi, reports,
    spaces, webhooks,
};

/// The router is constant and takes some milliseconds to build, so all nodes of a process share it.
pub(crate) fn api() -> Router<Arc<App>> {
    static ROUTER: LazyLock<Router<Arc<App>>> = LazyLock::new(|| table().into());
    ROUTER.clone()
}

/// The OpenAPI document, as JSON. It is built on first use, because that would be most of the work of a node's start.
#[must_use]
pub fn openapi_document() -> &'static str {
    static DOCUMENT: LazyLock<String> = LazyLock::new(|| openapi::complete(table().into_openapi()));
    &DOCUMENT
}

fn table() -> OpenApiRouter<Arc<App>> {
    OpenApiRouter::with_openapi(openapi::base())
        // Registering, signing in and out.
        .routes(routes!(accounts::sign_in::register))
        .routes(routes!(
            accounts::sign_in::sign_in,
            accounts::sign_in::sign_out_everywhere
        ))
        .routes(routes!(accounts::sign_in::refresh))
        .routes(routes!(accounts::sign_in::sign_out))
        .routes(routes!(accounts::email_links::request_password_reset))
        .routes(routes!(accounts::email_links::reset_password))
        .routes(routes!(accounts::email_links::verify_email))
        // The user's own account.
        .routes(routes!(
            accounts::me::show,
            accounts::me::change,
            accounts::me::erase
        ))
        .routes(routes!(accounts::me::change_password))
        .routes(routes!(accounts::me::export))
        .routes(routes!(memberships::plans::mine))
        .routes(routes!(memberships::my_team::show))
        .routes(routes!(memberships::my_team::bookings))
        .routes(routes!(memberships::my_team::remove_member))
        .routes(routes!(
            memberships::my_team::invite,
            memberships::my_team::invitations
        ))
        .routes(routes!(memberships::my_team::accept))
        .routes(routes!(memberships::my_team::delete_invitation))
        .routes(routes!(memberships::assignments::mine))
        .routes(routes!(bookings::feeds::open, bookings::feeds::close))
        .routes(routes!(bookings::feeds::mine))
        .routes(routes!(mail::preferences, mail::set_preferences))
        .routes(routes!(accounts::email_links::request_email_verification))
        .routes(routes!(accounts::email_links::request_email_change))
        .routes(routes!(accounts::credentials::sessions))
        .routes(routes!(accounts::credentials::close_session))
        .routes(routes!(
            accounts::credentials::create_token,
            accounts::credentials::tokens
        ))
        .routes(routes!(accounts::credentials::revoke_token))
        .routes(routes!(
            accounts::credentials::set_up_totp,
            accounts::credentials::totp,
            accounts::credentials::remove_totp
        ))
        .routes(routes!(accounts::credentials::confirm_totp))
        // Spaces, availability and live changes.
        .routes(routes!(spaces::space::list))
        .routes(routes!(spaces::space::show))
        .routes(routes!(spaces::availability::show))
        .routes(routes!(spaces::events::follow))
        .routes(routes!(spaces::people::list))
        .routes(routes!(branding::hall_image::show))
        .routes(routes!(branding::show_logo))
        // Bookings.
        .routes(routes!(bookings::booking::create, bookings::booking::list))
        .routes(routes!(bookings::booking::check))
        .routes(routes!(bookings::booking::show, bookings::booking::change))
        .routes(routes!(bookings::booking::cancel))
        .routes(routes!(bookings::booking::end))
        .routes(routes!(bookings::check_ins::check_in))
        .routes(routes!(bookings::check_ins::check_in_at_desk))
        .routes(routes!(bookings::check_ins::record_arrival))
        // Waitlists.
        .routes(routes!(bookings::waitlist::join, bookings::waitlist::list))
        .routes(routes!(bookings::waitlist::show, bookings::waitlist::leave))
        .routes(routes!(bookings::waitlist::confirm))
        // Assigned desks.
        .routes(routes!(memberships::assignments::release))
        .routes(routes!(memberships::assignments::take_back))
        // Groups and series.
        .routes(routes!(bookings::groups::suggest))
        .routes(routes!(bookings::groups::create))
        .routes(routes!(bookings::groups::show))
        .routes(routes!(bookings::groups::cancel))
        .routes(routes!(bookings::series::create))
        .routes(routes!(bookings::series::show, bookings::series::change))
        .routes(routes!(bookings::series::cancel))
        // Meetings.
        .routes(routes!(meetings::approval::approve))
        .routes(routes!(meetings::approval::decline))
        .routes(routes!(meetings::attendees::decline))
        .routes(routes!(meetings::attendees::check_in))
        .routes(routes!(
            meetings::visitors::create,
            meetings::visitors::list
        ))
        .routes(routes!(meetings::visitors::remove))
        .routes(routes!(meetings::visitors::check_in))
        .routes(routes!(meetings::public_requests::create))
        .routes(routes!(meetings::public_requests::confirm))
        .routes(routes!(meetings::public_requests::withdraw))
        .routes(routes!(meetings::devices::create, meetings::devices::list))
        .routes(routes!(
            meetings::devices::change,
            meetings::devices::delete
        ))
        .routes(routes!(meetings::devices::offer_pairing))
        .routes(routes!(meetings::devices::enter))
        // Administrators.
        .routes(routes!(spaces::admin::list, spaces::admin::create_space))
        .routes(routes!(spaces::admin::put_space, spaces::admin::change))
        .routes(routes!(spaces::admin::export))
        .routes(routes!(spaces::removal::remove_space))
        .routes(routes!(spaces::removal::remove_hall))
        .routes(routes!(spaces::removal::remove_desk))
        .routes(routes!(spaces::removal::restore_space))
        .routes(routes!(spaces::removal::restore_hall))
        .routes(routes!(spaces::removal::restore_desk))
        .routes(routes!(spaces::removal::archived))
        .routes(routes!(reports::analytics::show))
        .routes(routes!(spaces::admin::create_hall))
        .routes(routes!(spaces::admin::show_hall, spaces::admin::put_hall))
        .routes(routes!(
            spaces::admin::show_desk,
            spaces::admin::switch_desk
        ))
        .routes(routes!(spaces::blocks::create, spaces::blocks::list))
        .routes(routes!(spaces::blocks::remove))
        .routes(routes!(accounts::admin::list))
        .routes(routes!(
            accounts::admin::show,
            accounts::admin::change,
            accounts::admin::erase
        ))
        .routes(routes!(
            memberships::plans::create,
            memberships::plans::list
        ))
        .routes(routes!(
            memberships::plans::show,
            memberships::plans::change,
            memberships::plans::delete
        ))
        .routes(routes!(
            memberships::teams::create,
            memberships::teams::list
        ))
        .routes(routes!(
            memberships::teams::show,
            memberships::teams::change,
            memberships::teams::delete
        ))
        .routes(routes!(
            memberships::passes::give,
            memberships::passes::list
        ))
        .routes(routes!(memberships::passes::remove))
        .routes(routes!(memberships::usage::show))
        .routes(routes!(crate::exports::download))
        .routes(routes!(bookings::feeds::of_desk))
        .routes(routes!(bookings::check_ins::code))
        .routes(routes!(bookings::check_ins::qr))
        .routes(routes!(mail::show))
        .routes(routes!(mail::retry))
        .routes(routes!(mail::discard))
        .routes(routes!(webhooks::create, webhooks::list))
        .routes(routes!(webhooks::show, webhooks::change, webhooks::remove))
        .routes(routes!(webhooks::rotate))
        .routes(routes!(webhooks::ping))
        .routes(routes!(webhooks::replay))
        .routes(routes!(webhooks::replay_message))
        .routes(routes!(accounts::admin::set_role))
        .routes(routes!(accounts::admin::set_password))
        .routes(routes!(bookings::admin::list))
        .routes(routes!(bookings::admin::cancel))
        .routes(routes!(accounts::credentials::remove_totp_of))
        .routes(routes!(
            accounts::settings::show,
            accounts::settings::change
        ))
        .routes(routes!(
            accounts::settings::create_invite,
            accounts::settings::invites
        ))
        .routes(routes!(accounts::settings::remove_invite))
        .routes(routes!(branding::show, branding::put))
        .routes(routes!(branding::put_logo, branding::remove_logo))
        .routes(routes!(
            branding::hall_image::put,
            branding::hall_image::remove
        ))
        .routes(routes!(accounts::sso::create, accounts::sso::list))
        .routes(routes!(
            accounts::sso::show,
            accounts::sso::change,
            accounts::sso::delete
        ))
        .routes(routes!(
            accounts::sso::passwords,
            accounts::sso::set_passwords
        ))
        .routes(routes!(accounts::sso::unlink))
        .routes(routes!(bookings::admin::import))
        .routes(routes!(imports::members))
        .routes(routes!(imports::desks))
        .routes(routes!(imports::bookings))
        .routes(routes!(imports::progress))
        .routes(routes!(reports::audit::list))
        .routes(routes!(reports::audit::prove))
        // Operators.
        .routes(routes!(cluster::show))
        .routes(routes!(cluster::doctor::show))
        .routes(routes!(cluster::config::show, cluster::config::change))
        .routes(routes!(cluster::config::adopt))
        .routes(routes!(cluster::config::test_email))
        .routes(routes!(cluster::init))
        .routes(routes!(cluster::transfer_leader))
        .routes(routes!(cluster::snapshot))
        .routes(routes!(cluster::backup::take))
        .routes(routes!(cluster::add_node))
        .routes(routes!(cluster::join_tokens::create))
        .routes(routes!(cluster::secrets::rotate_secret))
        .routes(routes!(cluster::secrets::rotate_operator_token))
        .routes(routes!(cluster::remove_node, cluster::update_node))
        .routes(routes!(cluster::rotation::signing_key))
        .routes(routes!(cluster::rotation::desk_codes))
        .routes(routes!(cluster::rotation::webhook_key))
        .routes(routes!(cluster::rotation::data_key))
        .routes(routes!(cluster::upgrade))
        // Health.
        .routes(routes!(cluster::health::livez))
        .routes(routes!(cluster::health::readyz))
        .routes(routes!(cluster::metrics::show))
        // Documentation.
        .routes(routes!(docs::openapi))
        .routes(routes!(docs::problems))
}
