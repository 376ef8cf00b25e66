//! The layout of the admin pages: the menu, and the tabs of its entries.

use maud::{Html, html};
use mesto_booking::model::{Role, Space};
use mesto_booking::values::{SpaceId, gate};

use super::{mailbox, search, settings, spaces::first::ANY_SPACE};
use crate::admin::statements::way_back;
use crate::shared::{
    context::PageContext,
    layout::{NavItem, Page, icon},
};

/// A section of the admin pages. It is one tab of an entry of the menu.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Section {
    Today,
    Requests,
    Bookings,
    Users,
    Customers,
    Invites,
    Statistics,
    Usage,
    Statement,
    Audit,
    Mailbox,
    Spaces,
    Places,
    Plans,
    Prices,
    Invoicing,
    Teams,
    Settings,
    Webhooks,
    Cluster,
}

/// An entry of the menu. It leads to its first tab.
struct Entry {
    message: &'static str,
    icon: &'static str,
    tabs: &'static [Tab],
}

/// A section, with the path of its first page and its message.
type Tab = (Section, &'static str, &'static str);

const DAILY_WORK: [Entry; 6] = [
    Entry {
        message: "admin-today",
        icon: "clock",
        tabs: &[(Section::Today, "/admin/today", "admin-today")],
    },
    Entry {
        message: "admin-bookings",
        icon: "calendar",
        tabs: &[
            (Section::Bookings, "/admin/bookings", "admin-bookings"),
            (Section::Requests, "/admin/requests", "requests"),
            (Section::Customers, "/admin/customers", "customers"),
        ],
    },
    Entry {
        message: "admin-users",
        icon: "person",
        tabs: &[
            (Section::Users, "/admin/users", "admin-users"),
            (Section::Teams, "/admin/teams", "teams"),
            (Section::Invites, "/admin/invites", "invites"),
        ],
    },
    Entry {
        message: "statement",
        icon: "receipt",
        tabs: &[(Section::Statement, "/admin/statement", "statement")],
    },
    Entry {
        message: "menu-reports",
        icon: "chart",
        tabs: &[
            (Section::Statistics, "/admin/space/statistics", "menu-reports"),
            (Section::Usage, "/admin/usage", "usage"),
            (Section::Audit, "/admin/audit", "admin-audit"),
        ],
    },
    Entry {
        message: "mailbox",
        icon: "mail",
        tabs: &[(Section::Mailbox, mailbox::PATH, "mailbox")],
    },
];

const SET_UP: [Entry; 5] = [
    Entry {
        message: "menu-space",
        icon: "building",
        tabs: &[(Section::Spaces, "/admin/space", "menu-space")],
    },
    Entry {
        message: "menu-places",
        icon: "door",
        tabs: &[(Section::Places, "/admin/space/places", "menu-places")],
    },
    Entry {
        message: "menu-plans",
        icon: "tag",
        tabs: &[
            (Section::Plans, "/admin/plans", "admin-plans"),
            (Section::Prices, "/admin/prices", "prices"),
            (Section::Invoicing, "/admin/invoicing", "invoicing"),
        ],
    },
    Entry {
        message: "admin-settings",
        icon: "tools",
        tabs: &[(Section::Settings, "/admin/settings", "admin-settings")],
    },
    Entry {
        message: "menu-system",
        icon: "servers",
        tabs: &[
            (Section::Cluster, "/admin/cluster", "menu-system"),
            (Section::Webhooks, "/admin/webhooks", "webhooks"),
        ],
    },
];

impl Entry {
    fn has(&self, section: Section) -> bool {
        self.tabs.iter().any(|(own, ..)| *own == section)
    }

    /// The tabs that the visitor may open.
    fn tabs_for(&self, ctx: &PageContext) -> impl Iterator<Item = &'static Tab> {
        self.tabs.iter().filter(move |(section, ..)| may_open(ctx, *section))
    }
}

fn may_open(ctx: &PageContext, section: Section) -> bool {
    match section {
        Section::Today | Section::Requests | Section::Bookings => true,
        Section::Users => sees_members(ctx),
        Section::Customers => ctx.service().is_enabled(gate::KNOWS_CUSTOMERS),
        Section::Mailbox => mailbox::may_open(ctx),
        Section::Prices | Section::Invoicing if !ctx.service().is_enabled(gate::HAS_PRICES) => {
            false
        }
        _ => ctx.caller().is_some_and(|caller| caller.role == Role::Admin),
    }
}

/// Whether the visitor may search all members and open their pages.
pub(super) fn sees_members(ctx: &PageContext) -> bool {
    ctx.caller().is_some_and(|caller| ctx.service().shows_members_to(caller))
}

/// A page of a section, beside the menu.
pub(super) fn page(
    ctx: &PageContext,
    section: Section,
    title: impl Into<String>,
    main: &Html,
) -> Page {
    let main = html! {
        div.manage {
            (menu(ctx, section))
            div.manage-page { (entry_tabs(ctx, section)) (way_up(ctx, section)) (main) }
        }
    };
    Page::new(title, NavItem::Admin, main).wide()
}

fn menu(ctx: &PageContext, current: Section) -> Html {
    let locale = &ctx.locale;
    let sets_up = SET_UP.iter().any(|entry| entry.tabs_for(ctx).next().is_some());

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
                @if sees_members(ctx) || may_open(ctx, Section::Customers) { (search::form(ctx)) }
                nav.sections aria-label=(locale.t("nav-admin")) {
                    div { (entry_links(ctx, &DAILY_WORK, current)) }
                    @if sets_up {
                        div role="group" aria-labelledby="menu-set-up" {
                            p.eyebrow #menu-set-up { (locale.t("menu-set-up")) }
                            (entry_links(ctx, &SET_UP, current))
                        }
                    }
                }
            }
        }
    }
}

fn entry_links(ctx: &PageContext, entries: &[Entry], current: Section) -> Html {
    html! {
        @for entry in entries {
            @if let Some((_, path, _)) = entry.tabs_for(ctx).next() {
                a href=(in_this_space(ctx, path))
                    aria-current=[entry.has(current).then_some("true")]
                {
                    (icon(entry.icon)) (ctx.locale.t(entry.message))
                    @if entry.has(Section::Requests) { (request_count(ctx)) }
                }
            }
        }
    }
}

/// The number of requests that await a decision, if there are any.
fn request_count(ctx: &PageContext) -> Html {
    const MAX_COUNTED: usize = 99;
    let count_for = |caller| ctx.service().count_requests(caller, MAX_COUNTED + 1);
    let count = ctx.caller().map_or(0, count_for);

    html! {
        @if count > 0 {
            span.tag.waiting #request-count {
                span.vh { " " (ctx.locale.t("requests")) ": " }
                @if count > MAX_COUNTED { (MAX_COUNTED) "+" } @else { (count) }
            }
        }
    }
}

/// The row of tabs that leads to the other sections of the current entry.
fn entry_tabs(ctx: &PageContext, current: Section) -> Html {
    let Some(entry) = DAILY_WORK.iter().chain(&SET_UP).find(|entry| entry.has(current)) else {
        return html! {};
    };
    let tabs: Vec<_> = entry
        .tabs_for(ctx)
        .map(|(section, path, message)| (in_this_space(ctx, path), *message, *section == current))
        .collect();

    // A page further in, such as a member's, has tabs of its own. Two rows would compete.
    let is_first_page = tabs.iter().any(|(path, _, is_open)| *is_open && path == this_path(ctx));
    html! {
        @if is_first_page && tabs.len() > 1 {
            div.entry-tabs { (sub_pages(ctx, &ctx.locale.t(entry.message), tabs)) }
        }
    }
}

/// The link back to Month's end or to the list of settings, on the pages that their rows lead to.
fn way_up(ctx: &PageContext, current: Section) -> Html {
    if let Some(link) = way_back::link(ctx) {
        return link;
    }

    html! {
        @if current == Section::Settings && this_path(ctx) != settings::PATH {
            a.to-list href=(settings::PATH) { (icon("left")) (ctx.locale.t("admin-settings")) }
        }
    }
}

/// The path of this page, or of the page whose form it answers.
fn this_path(ctx: &PageContext) -> &str {
    ctx.back().split('?').next().unwrap_or_default()
}

/// Makes a path that names no space stay in the space of this page, if it has one.
fn in_this_space(ctx: &PageContext, path: &str) -> String {
    let below_spaces = this_path(ctx).strip_prefix("/admin/spaces/");
    let space = below_spaces.and_then(|rest| rest.split('/').next());

    match (space, path.strip_prefix(ANY_SPACE)) {
        (Some(space), Some(page)) => format!("/admin/spaces/{space}{page}"),
        _ => path.to_owned(),
    }
}

/// A row of tabs: each with its path, its message, and whether it is open.
pub(super) fn sub_pages(
    ctx: &PageContext,
    label: &str,
    tabs: impl IntoIterator<Item = (String, &'static str, bool)>,
) -> Html {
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
) -> Html {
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
