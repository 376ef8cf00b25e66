//! The route table of the API, and the OpenAPI document that is generated from it.
//!
//! Each line names handlers of one module. A handler's method and path are declared above it with
//! its documentation, so the document and the routes cannot disagree. Only Swagger UI and the
//! probes' second paths are routed elsewhere.

use std::sync::{Arc, LazyLock};

use axum::Router;
use utoipa::openapi::{RefOr, Schema};

use crate::{
    App, openapi,
    operation::{Operation, operations},
};

/// Returns the router of the API. It is constant, so all nodes of a process share it.
pub(crate) fn api() -> Router<Arc<App>> {
    static ROUTER: LazyLock<Router<Arc<App>>> = LazyLock::new(|| {
        let mut router = Router::new();
        for operation in table() {
            router = operation.route(router);
        }
        router
    });
    ROUTER.clone()
}

/// The OpenAPI document, as JSON. It is built on first use, because that would be most of the work
/// of a node's start.
pub fn openapi_document() -> &'static str {
    static DOCUMENT: LazyLock<String> = LazyLock::new(|| {
        let mut document = openapi::base();
        for operation in table() {
            operation.describe(&mut document);
        }
        document.components.get_or_insert_default().schemas.extend(declared_schemas());
        openapi::complete(document)
    });
    &DOCUMENT
}

/// Every schema with its name, once for each use. The document keeps one schema for each name, so
/// only this list can show that two types have the same name.
pub fn declared_schemas() -> Vec<(String, RefOr<Schema>)> {
    let mut schemas = openapi::common_schemas();
    for operation in table() {
        operation.add_schemas(&mut schemas);
    }
    schemas
}

/// Every operation of the API.
///
/// `bookings::booking { create }` stands for the function `create` in `bookings/booking.rs`, whose
/// `#[utoipa::path]` makes it the handler of `POST /api/v1/bookings`.
fn table() -> Vec<Operation> {
    operations! {
        // Registering, signing in and out.
        accounts::sign_in { register, sign_in, sign_out_everywhere, refresh, sign_out }
        accounts::email_links { request_password_reset, reset_password, verify_email }

        // The user's own account.
        accounts::me { show, change, erase, change_password, export }
        memberships::plans { mine }
        statements::months { mine }
        exports { own_charges }
        memberships::my_team { show, bookings, remove_member }
        memberships::my_team { invite, invitations, accept, delete_invitation }
        memberships::assignments { mine }
        bookings::feeds { open, close, mine }
        mail { preferences, set_preferences }
        accounts::email_links { request_email_verification, request_email_change }
        accounts::credentials { sessions, close_session, create_token, tokens, revoke_token }
        accounts::credentials { set_up_totp, totp, remove_totp, confirm_totp }

        // Spaces, availability and live changes.
        spaces::space { list, show }
        spaces::availability { show }
        spaces::events { follow }
        spaces::people { list }
        branding::hall_image { show }
        branding { show_logo }

        // Bookings.
        bookings::booking { create, list, check, show, change, cancel, end }
        statements::waivers { waive, remove }
        bookings::undo { undo, restore }
        bookings::check_ins { check_in, check_in_at_desk, record_arrival }

        // Waitlists.
        bookings::waitlist { join, list, list_of_space, show, leave, confirm }

        // Assigned desks.
        memberships::assignments { release, take_back }

        // Groups and series.
        bookings::groups { suggest, create, show, cancel }
        bookings::series { create, list, show, change, cancel, restore }

        // Meetings.
        meetings::approval { approve, decline, approve_series, decline_series }
        meetings::attendees { show, reply, decline, check_in, respond, arrive }
        bookings::feeds { open_room, close_room, of_room }
        meetings::visitors { create, list, remove, check_in }
        meetings::public_requests { create, confirm, withdraw, check_in }
        meetings::devices { create, list, change, delete, offer_pairing, enter }

        // Administrators.
        spaces::admin { list, create_space, put_space, change, export }
        spaces::messages { show, change }
        spaces::removal { remove_space, remove_hall, remove_desk }
        spaces::removal { restore_space, restore_hall, restore_desk, archived }
        reports::analytics { show }
        spaces::admin { create_hall, show_hall, put_hall, show_desk, switch_desk }
        spaces::blocks { create, list, remove }
        accounts::admin { add, list, show, change, erase }
        memberships::plans { create, list, show, change, delete }
        memberships::teams { create, list, show, change, delete, end }
        memberships::leaving { preview, end, undo, give_notice }
        memberships::pauses { pause, resume }
        memberships::passes { give, list, remove, take_back }
        statements::usage { show }
        statements::months { show, close }
        statements::invoices { list, issue, show }
        statements::prices { list, set, remove, show_invoicing, change_invoicing }
        statements::extras { record, list, show, change, remove }
        statements::customers { list, show, change, merge, erase }
        exports { download }
        bookings::feeds { of_desk }
        bookings::check_ins { code, qr }
        mail { show, retry, discard }
        webhooks { create, list, show, change, remove, rotate, ping, replay, replay_message }
        accounts::admin { set_role, set_password }
        bookings::admin { list, cancel }
        accounts::credentials { remove_totp_of }
        accounts::settings { show, change, create_invite, invites, remove_invite }
        branding { show, put, put_logo, remove_logo }
        branding::hall_image { put, remove }
        accounts::sso { create, list, show, change, delete, passwords, set_passwords, unlink }
        bookings::admin { import }
        imports { members, invite, desks, bookings, progress }
        reports::audit { list, prove }

        // Operators.
        cluster { show, init, transfer_leader, snapshot, upgrade }
        cluster { add_node, remove_node, update_node, confirm }
        cluster::doctor { show }
        cluster::config { show, change, adopt, test_email }
        cluster::backup { take }
        cluster::join_tokens { create }
        cluster::secrets { rotate_secret, rotate_operator_token }
        cluster::rotation { signing_key, desk_codes, webhook_key, data_key }

        // Health.
        cluster::health { livez, readyz }
        cluster::metrics { show }

        // Documentation.
        docs { openapi, problems }
    }
}
