//! The layout of the admin pages: the menu, the search for members and the success banner.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `picker.js`.

use maud::{Markup, html};
use mesto_booking::model::accounts::account::Role;
use mesto_booking::model::spaces::layout::Space;
use mesto_booking::values::ids::SpaceId;

use crate::shared::{
    context::PageContext,
    field::Field,
    layout::{NavItem, Page, icon},
};

/// A section of the admin pages, which has one entry in the menu.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Section {
    Overview,
    Today,
    Requests,
    Bookings,
    Users,
    Invites,
    Statistics,
    Usage,
    Statement,
    Audit,
    Spaces,
    Plans,
    Teams,
    Devices,
    Imports,
    Branding,
    Settings,
    Emails,
    Sso,
    Webhooks,
    Cluster,
}

/// An entry of the menu: its section, path and message.
type MenuItem = (Section, &'static str, &'static str);

/// The groups of the menu, each with the message of its heading.
const MENU: [(&str, &[MenuItem]); 4] = [
    (
        "menu-daily",
        &[
            (Section::Overview, "/admin", "overview"),
            (Section::Today, "/admin/today", "admin-today"),
            (Section::Requests, "/admin/requests", "requests"),
            (Section::Bookings, "/admin/bookings", "admin-bookings"),
            (Section::Users, "/admin/users", "admin-users"),
            (Section::Invites, "/admin/invites", "invites"),
        ],
    ),
    (
        "menu-reports",
        &[
            (Section::Statistics, "/admin/statistics", "statistics"),
            (Section::Statement, "/admin/statement", "statement"),
            (Section::Usage, "/admin/usage", "usage"),
            (Section::Audit, "/admin/audit", "admin-audit"),
        ],
    ),
    (
        "menu-space",
        &[
            (Section::Spaces, "/admin/spaces", "admin-spaces"),
            (Section::Plans, "/admin/plans", "admin-plans"),
            (Section::Teams, "/admin/teams", "teams"),
            (Section::Devices, "/admin/devices", "devices"),
            (Section::Imports, "/admin/imports", "imports"),
            (Section::Branding, "/admin/branding", "branding"),
        ],
    ),
    (
        "menu-system",
        &[
            (Section::Settings, "/admin/settings", "admin-settings"),
            (Section::Emails, "/admin/letters", "letters"),
            (Section::Sso, "/admin/identity-providers", "sso"),
            (Section::Webhooks, "/admin/webhooks", "webhooks"),
            (Section::Cluster, "/admin/cluster", "admin-cluster"),
        ],
    ),
];

/// Whether the visitor may search all members and open their pages.
pub(super) fn sees_members(ctx: &PageContext) -> bool {
    ctx.caller().is_some_and(|caller| ctx.service().shows_members_to(caller))
}

/// A page of a section, beside the menu.
pub(super) fn page(
    ctx: &PageContext,
    section: Section,
    title: impl Into<String>,
    main: &Markup,
) -> Page {
    let main = html! { div.manage { (menu(ctx, section)) div.manage-page { (main) } } };
    Page::new(title, NavItem::Admin, main).wide()
}

fn menu(ctx: &PageContext, current: Section) -> Markup {
    let locale = &ctx.locale;
    let sees_members = sees_members(ctx);
    let is_admin = ctx.caller().is_some_and(|caller| caller.role == Role::Admin);
    let may_open = |(section, ..): &&MenuItem| match section {
        Section::Today | Section::Requests | Section::Bookings => true,
        Section::Users => sees_members,
        _ => is_admin,
    };
    let groups = MENU.iter().filter(|(_, items)| items.iter().any(|item| may_open(&item)));

    html! {
        div.manage-menu {
            // The fold's content stands after it, so that a wide screen can show it while the fold
            // is closed. Older browsers have no way to show the inside of a closed one.
            details data-popup {
                summary aria-controls="manage-sections" {
                    (icon("menu")) span { (locale.t("menu")) }
                }
            }

            div #manage-sections {
                @if sees_members { (member_search(ctx)) }
                nav.sections aria-label=(locale.t("nav-admin")) {
                    @for (heading, items) in groups {
                        div role="group" aria-labelledby=(heading) {
                            p.eyebrow id=(heading) { (locale.t(heading)) }
                            @for (section, path, name) in items.iter().filter(may_open) {
                                a href=(path)
                                    aria-current=[(*section == current).then_some("page")]
                                {
                                    (locale.t(name))
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn member_search(ctx: &PageContext) -> Markup {
    let label = ctx.locale.t("people-find");
    let words = Field::input("search", "q", &label)
        .attribute("placeholder", &label)
        .attribute("data-picker", ctx.locale.t("picker-nobody"))
        .hide_label();

    html! {
        form.picker #find-member method="get" action="/admin/users" role="search"
            aria-label=(label) data-open="/admin/users/"
        {
            (words.show(ctx, None))
        }
    }
}

/// The tabs of a page about one thing: each with its path, its message, and whether it is open.
pub(super) fn sub_pages(
    ctx: &PageContext,
    label: &str,
    tabs: impl IntoIterator<Item = (String, &'static str, bool)>,
) -> Markup {
    html! {
        nav.tabs.sub-pages aria-label=(label) {
            @for (path, message, is_open) in tabs {
                a href=(path) aria-current=[is_open.then_some("page")] { (ctx.locale.t(message)) }
            }
        }
    }
}

/// Links to the same page of the other spaces; nothing if there is one space. `path` takes a slug.
pub(super) fn space_tabs(
    ctx: &PageContext,
    spaces: &[Space],
    current: SpaceId,
    path: impl Fn(&str) -> String,
) -> Markup {
    let in_use: Vec<_> = spaces.iter().filter(|space| !space.is_archived()).collect();
    html! {
        @if in_use.len() > 1 {
            nav.tabs aria-label=(ctx.locale.t("admin-spaces")) {
                @for space in in_use {
                    a href=(path(space.details.slug.as_str()))
                        aria-current=[(space.id == current).then_some("true")]
                    {
                        (space.details.name)
                    }
                }
            }
        }
    }
}
