//! The route table of the admin pages.

use std::sync::Arc;

use axum::{
    Router,
    routing::{get, post, put},
};
use mesto_api::App;

use super::{
    audit, blocks, book_for, bookings, branding, bulk_cancel, cancel, cluster, desk_codes, editor,
    imports, invites, mail, meetings, memberships, outbox, overview, people, removal, settings,
    setup, spaces, statistics, today, undo, webhooks,
};

/// The route table of these pages.
pub(crate) fn routes() -> Router<Arc<App>> {
    Router::new()
        .route("/admin", get(overview::show))
        // The setup guide, imports and exports.
        .route("/admin/setup", get(setup::overview))
        .route(
            "/admin/setup/brand",
            get(setup::brand::show).post(setup::brand::save),
        )
        .route(
            "/admin/setup/space",
            get(setup::space::show).post(setup::space::create),
        )
        .route(
            "/admin/setup/halls",
            get(setup::halls::show).post(setup::halls::save),
        )
        .route("/admin/setup/members", get(setup::members))
        .route("/admin/setup/bookings", get(setup::bookings))
        .route(
            "/admin/setup/access",
            get(setup::access::show).post(setup::access::save),
        )
        .route("/admin/imports", get(imports::overview))
        .route(
            "/admin/imports/{list}",
            get(imports::show).post(imports::submit),
        )
        .route("/admin/imports/{list}/refused", post(imports::refused_rows))
        .route("/admin/exports/{list}", get(imports::exports::download))
        // Requests, visitors and devices.
        .route(
            "/admin/requests",
            get(meetings::requests::list).post(meetings::requests::approve_several),
        )
        .route(
            "/admin/bookings/{id}/approve",
            post(meetings::requests::approve),
        )
        .route(
            "/admin/bookings/{id}/decline",
            post(meetings::requests::decline),
        )
        .route(
            "/admin/bookings/{id}/attendees/{number}/arrival",
            post(today::visitors::check_in_attendee),
        )
        .route(
            "/admin/visitors/{id}/arrival",
            post(today::visitors::check_in),
        )
        .route(
            "/admin/devices",
            get(meetings::devices::list).post(meetings::devices::create),
        )
        .route("/admin/devices/{id}/pairing", post(meetings::devices::pair))
        .route(
            "/admin/devices/{id}/titles",
            post(meetings::devices::switch_titles),
        )
        .route(
            "/admin/devices/{id}/delete",
            post(meetings::devices::delete),
        )
        // Spaces and their contents.
        .route("/admin/spaces", get(spaces::list).post(spaces::create))
        .route(
            "/admin/spaces/{space}",
            get(spaces::show).post(spaces::change),
        )
        .route("/admin/spaces/{space}/new-hall", get(editor::blank))
        .route("/admin/spaces/{space}/halls/{hall}", get(editor::show))
        .route(
            "/admin/spaces/{space}/halls/{hall}/floor.json",
            get(editor::floor).put(editor::save),
        )
        .route(
            "/admin/spaces/{space}/halls/{hall}/image",
            get(branding::hall_image::show).post(branding::hall_image::change),
        )
        .route("/admin/spaces/{space}/floor.json", put(editor::create))
        .route(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}",
            post(editor::switch),
        )
        .route(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}/edit",
            get(editor::forms::show_desk).post(editor::forms::save_desk),
        )
        .route(
            "/admin/spaces/{space}/halls/{hall}/zones/{zone}",
            get(spaces::zone::show).post(spaces::zone::save),
        )
        .route(
            "/admin/spaces/{space}/blocks",
            get(blocks::list).post(blocks::create),
        )
        .route(
            "/admin/spaces/{space}/blocks/{block}/remove",
            post(blocks::remove),
        )
        .route(
            "/admin/spaces/{space}/remove",
            get(removal::form).post(removal::remove),
        )
        .route("/admin/spaces/{space}/restore", post(removal::restore))
        .route(
            "/admin/spaces/{space}/halls/{hall}/remove",
            get(removal::form).post(removal::remove),
        )
        .route(
            "/admin/spaces/{space}/halls/{hall}/restore",
            post(removal::restore),
        )
        .route(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}/remove",
            get(removal::form).post(removal::remove),
        )
        .route(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}/restore",
            post(removal::restore),
        )
        .route("/admin/spaces/{space}/codes", get(desk_codes::show))
        .route("/admin/statistics", get(statistics::of_first_space))
        .route("/admin/spaces/{space}/statistics", get(statistics::show))
        .route(
            "/admin/spaces/{space}/statistics.csv",
            get(statistics::file),
        )
        // Everyone's bookings.
        .route("/admin/bookings", get(bookings::list))
        .route(
            "/admin/bookings/{id}/cancel",
            get(cancel::ask).post(cancel::submit),
        )
        .route("/admin/bookings/{id}/arrival", post(today::record_arrival))
        .route("/admin/bookings/{id}/undo", post(undo::submit))
        .route("/admin/today", get(today::show).post(today::seat_walk_in))
        .route("/admin/today/day.json", get(today::live))
        .route(
            "/admin/spaces/{space}/book",
            get(book_for::form).post(book_for::create),
        )
        .route(
            "/admin/spaces/{space}/clear",
            get(bulk_cancel::form).post(bulk_cancel::submit),
        )
        // People.
        .route(
            "/admin/users",
            get(people::directory::show).post(people::bulk::change),
        )
        .route(
            "/admin/users/{user}",
            get(people::member::show).post(people::changes::change),
        )
        .route("/admin/users/{user}/erase", post(people::changes::erase))
        .route(
            "/admin/users/{user}/second-factor",
            post(people::changes::remove_factor),
        )
        .route(
            "/admin/users/{user}/invitation",
            post(people::changes::show_invitation),
        )
        .route("/admin/invites", get(invites::list).post(invites::create))
        .route("/admin/invites/{id}/remove", post(invites::remove))
        // Memberships.
        .route(
            "/admin/plans",
            get(memberships::plans::list).post(memberships::plans::create),
        )
        .route(
            "/admin/plans/{plan}",
            get(memberships::plans::show).post(memberships::plans::change),
        )
        .route(
            "/admin/plans/{plan}/delete",
            post(memberships::plans::delete),
        )
        .route(
            "/admin/spaces/{space}/assignments",
            get(memberships::desks::list).post(memberships::desks::assign),
        )
        .route(
            "/admin/teams",
            get(memberships::teams::list).post(memberships::teams::create),
        )
        .route(
            "/admin/teams/{team}",
            get(memberships::teams::show).post(memberships::teams::change),
        )
        .route(
            "/admin/teams/{team}/members",
            post(memberships::teams::add_member),
        )
        .route(
            "/admin/teams/{team}/delete",
            post(memberships::teams::delete),
        )
        .route(
            "/admin/users/{user}/passes",
            post(people::membership::give_pass),
        )
        .route(
            "/admin/users/{user}/passes/{pass}/delete",
            post(people::membership::remove_pass),
        )
        .route("/admin/statement", get(memberships::statement::show))
        .route(
            "/admin/statement/{user}",
            get(memberships::statement::show_member),
        )
        .route("/admin/usage", get(memberships::usage::show))
        .route("/admin/usage.csv", get(memberships::usage::file))
        // Settings and emails.
        .route(
            "/admin/settings",
            get(settings::show).post(settings::change),
        )
        .route(
            "/admin/branding",
            get(branding::show).post(branding::change),
        )
        .route("/admin/mail", get(mail::show).post(mail::save))
        .route("/admin/mail/test", post(mail::test))
        .route("/admin/letters", get(outbox::list))
        .route("/admin/letters/{id}/{action}", post(outbox::decide))
        // Single sign-on.
        .route(
            "/admin/identity-providers",
            get(super::sso::list).post(super::sso::create),
        )
        .route(
            "/admin/identity-providers/{id}",
            get(super::sso::show).post(super::sso::change),
        )
        .route(
            "/admin/identity-providers/{id}/delete",
            post(super::sso::delete),
        )
        .route("/admin/password-sign-in", post(super::sso::allow_passwords))
        // Webhooks.
        .route(
            "/admin/webhooks",
            get(webhooks::list).post(webhooks::create),
        )
        .route(
            "/admin/webhooks/{id}",
            get(webhooks::show).post(webhooks::change),
        )
        .route("/admin/webhooks/{id}/rotate", post(webhooks::rotate))
        .route("/admin/webhooks/{id}/replay", post(webhooks::replay))
        .route("/admin/webhooks/{id}/{action}", post(webhooks::decide))
        // The audit log.
        .route("/admin/audit", get(audit::list))
        // The cluster.
        .route("/admin/cluster", get(cluster::show))
        .route("/admin/cluster/metrics", get(cluster::metrics))
        .route("/admin/cluster/transfer", post(cluster::transfer))
        .route("/admin/cluster/snapshot", post(cluster::snapshot))
}
