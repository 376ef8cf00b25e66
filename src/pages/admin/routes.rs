//! The route table of the admin pages.

use std::sync::Arc;

use axum::Router;
use mesto_api::App;

use super::{
    audit, blocks, book_for, bookings, branding, bulk_cancel, cancel, cluster, desk_codes, editor,
    imports, invites, mail, meetings, memberships, outbox, overview, people, removal, settings,
    setup, spaces, statements, statistics, today, undo, webhooks,
};
use crate::shared::route_table::RouteTable;

/// The route table of these pages.
pub(crate) fn routes() -> Router<Arc<App>> {
    RouteTable::default()
        .get("/admin", overview::show)
        // The setup guide, imports and exports.
        .get("/admin/setup", setup::overview)
        .get("/admin/setup/brand", setup::brand::show)
        .post("/admin/setup/brand", setup::brand::save)
        .get("/admin/setup/space", setup::space::show)
        .post("/admin/setup/space", setup::space::create)
        .get("/admin/setup/halls", setup::halls::show)
        .post("/admin/setup/halls", setup::halls::save)
        .get("/admin/setup/members", setup::members)
        .get("/admin/setup/bookings", setup::bookings)
        .get("/admin/setup/access", setup::access::show)
        .post("/admin/setup/access", setup::access::save)
        .get("/admin/imports", imports::overview)
        .get("/admin/imports/{list}", imports::show)
        .post("/admin/imports/{list}", imports::submit)
        .post("/admin/imports/{list}/refused", imports::refused_rows)
        .get("/admin/exports/{list}", imports::exports::download)
        // Requests, visitors and devices.
        .get("/admin/requests", meetings::requests::list)
        .post("/admin/requests", meetings::requests::approve_several)
        .post("/admin/bookings/{id}/approve", meetings::requests::approve)
        .post("/admin/bookings/{id}/decline", meetings::requests::decline)
        .post(
            "/admin/bookings/{id}/attendees/{number}/arrival",
            today::visitors::check_in_attendee,
        )
        .post("/admin/visitors/{id}/arrival", today::visitors::check_in)
        .post("/admin/desks/{desk}", super::room::save)
        .get("/admin/devices", meetings::devices::list)
        .post("/admin/devices", meetings::devices::create)
        .post("/admin/devices/{id}/pairing", meetings::devices::pair)
        .post(
            "/admin/devices/{id}/titles",
            meetings::devices::switch_titles,
        )
        .post("/admin/devices/{id}/delete", meetings::devices::delete)
        // Spaces and their contents.
        .get("/admin/spaces", spaces::list)
        .post("/admin/spaces", spaces::create)
        .get("/admin/spaces/{space}", spaces::show)
        .post("/admin/spaces/{space}", spaces::change)
        .get("/admin/spaces/{space}/new-hall", editor::blank)
        .get("/admin/spaces/{space}/halls/{hall}", editor::show)
        .get(
            "/admin/spaces/{space}/halls/{hall}/floor.json",
            editor::floor,
        )
        .put(
            "/admin/spaces/{space}/halls/{hall}/floor.json",
            editor::save,
        )
        .get(
            "/admin/spaces/{space}/halls/{hall}/image",
            branding::hall_image::show,
        )
        .post(
            "/admin/spaces/{space}/halls/{hall}/image",
            branding::hall_image::change,
        )
        .put("/admin/spaces/{space}/floor.json", editor::create)
        .post(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}",
            editor::switch,
        )
        .get(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}/edit",
            editor::forms::show_desk,
        )
        .post(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}/edit",
            editor::forms::save_desk,
        )
        .get(
            "/admin/spaces/{space}/halls/{hall}/zones/{zone}",
            spaces::zone::show,
        )
        .post(
            "/admin/spaces/{space}/halls/{hall}/zones/{zone}",
            spaces::zone::save,
        )
        .get("/admin/spaces/{space}/blocks", blocks::list)
        .post("/admin/spaces/{space}/blocks", blocks::create)
        .post(
            "/admin/spaces/{space}/blocks/{block}/remove",
            blocks::remove,
        )
        .get("/admin/spaces/{space}/remove", removal::form)
        .post("/admin/spaces/{space}/remove", removal::remove)
        .post("/admin/spaces/{space}/restore", removal::restore)
        .get("/admin/spaces/{space}/halls/{hall}/remove", removal::form)
        .post("/admin/spaces/{space}/halls/{hall}/remove", removal::remove)
        .post(
            "/admin/spaces/{space}/halls/{hall}/restore",
            removal::restore,
        )
        .get(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}/remove",
            removal::form,
        )
        .post(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}/remove",
            removal::remove,
        )
        .post(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}/restore",
            removal::restore,
        )
        .get("/admin/spaces/{space}/codes", desk_codes::show)
        .get("/admin/statistics", statistics::of_first_space)
        .get("/admin/spaces/{space}/statistics", statistics::show)
        .get("/admin/spaces/{space}/statistics.csv", statistics::file)
        // Everyone's bookings.
        .get("/admin/bookings", bookings::list)
        .get("/admin/bookings/{id}/cancel", cancel::ask)
        .post("/admin/bookings/{id}/cancel", cancel::submit)
        .post("/admin/bookings/{id}/arrival", today::record_arrival)
        .post("/admin/bookings/{id}/undo", undo::submit)
        .get("/admin/today", today::show)
        .post("/admin/today", today::seat_walk_in)
        .get("/admin/today/day.json", today::live)
        .get("/admin/spaces/{space}/book", book_for::form)
        .post("/admin/spaces/{space}/book", book_for::create)
        .get("/admin/spaces/{space}/clear", bulk_cancel::form)
        .post("/admin/spaces/{space}/clear", bulk_cancel::submit)
        // People.
        .get("/admin/users", people::directory::show)
        .post("/admin/users", people::bulk::change)
        .get("/admin/users/{user}", people::member::show)
        .post("/admin/users/{user}", people::changes::change)
        .post("/admin/users/{user}/erase", people::changes::erase)
        .post(
            "/admin/users/{user}/second-factor",
            people::changes::remove_factor,
        )
        .post(
            "/admin/users/{user}/invitation",
            people::changes::show_invitation,
        )
        .get("/admin/invites", invites::list)
        .post("/admin/invites", invites::create)
        .post("/admin/invites/{id}/remove", invites::remove)
        // Memberships.
        .get("/admin/plans", memberships::plans::list)
        .post("/admin/plans", memberships::plans::create)
        .get("/admin/plans/{plan}", memberships::plans::show)
        .post("/admin/plans/{plan}", memberships::plans::change)
        .post("/admin/plans/{plan}/delete", memberships::plans::delete)
        .get(
            "/admin/spaces/{space}/assignments",
            memberships::desks::list,
        )
        .post(
            "/admin/spaces/{space}/assignments",
            memberships::desks::assign,
        )
        .get("/admin/teams", memberships::teams::list)
        .post("/admin/teams", memberships::teams::create)
        .get("/admin/teams/{team}", memberships::teams::show)
        .post("/admin/teams/{team}", memberships::teams::change)
        .post(
            "/admin/teams/{team}/members",
            memberships::teams::add_member,
        )
        .post("/admin/teams/{team}/delete", memberships::teams::delete)
        .post("/admin/users/{user}/passes", people::membership::give_pass)
        .post(
            "/admin/users/{user}/passes/{pass}/delete",
            people::membership::remove_pass,
        )
        .get("/admin/statement", statements::month::show)
        .post("/admin/statement", statements::month::keep_names)
        .post("/admin/statements/{month}/close", statements::month::close)
        .get("/admin/bookings/{id}/waive", statements::waive::ask)
        .post("/admin/bookings/{id}/waive", statements::waive::submit)
        .post(
            "/admin/bookings/{id}/waive/delete",
            statements::waive::remove,
        )
        .get("/admin/spaces/{space}/visit", statements::visit::form)
        .post("/admin/spaces/{space}/visit", statements::visit::record)
        .get("/admin/statement/{user}", statements::member::show)
        .get("/admin/usage", statements::usage::show)
        .get("/admin/usage.csv", statements::usage::file)
        // Settings and emails.
        .get("/admin/settings", settings::show)
        .post("/admin/settings", settings::change)
        .get("/admin/branding", branding::show)
        .post("/admin/branding", branding::change)
        .get("/admin/mail", mail::show)
        .post("/admin/mail", mail::save)
        .post("/admin/mail/test", mail::test)
        .get("/admin/letters", outbox::list)
        .post("/admin/letters/{id}/{action}", outbox::decide)
        // Single sign-on.
        .get("/admin/identity-providers", super::sso::list)
        .post("/admin/identity-providers", super::sso::create)
        .get("/admin/identity-providers/{id}", super::sso::show)
        .post("/admin/identity-providers/{id}", super::sso::change)
        .post("/admin/identity-providers/{id}/delete", super::sso::delete)
        .post("/admin/password-sign-in", super::sso::allow_passwords)
        // Webhooks.
        .get("/admin/webhooks", webhooks::list)
        .post("/admin/webhooks", webhooks::create)
        .get("/admin/webhooks/{id}", webhooks::show)
        .post("/admin/webhooks/{id}", webhooks::change)
        .post("/admin/webhooks/{id}/rotate", webhooks::rotate)
        .post("/admin/webhooks/{id}/replay", webhooks::replay)
        .post("/admin/webhooks/{id}/{action}", webhooks::decide)
        // The audit log.
        .get("/admin/audit", audit::list)
        // The cluster.
        .get("/admin/cluster", cluster::show)
        .get("/admin/cluster/metrics", cluster::metrics)
        .post("/admin/cluster/transfer", cluster::transfer)
        .post("/admin/cluster/snapshot", cluster::snapshot)
        .into_router()
}
