//! The layout of the admin pages: the section tabs and the success banner.

use maud::{Markup, html};
use mesto_booking::accounts::account::Role;

use crate::shared::{
    context::PageContext,
    layout::{NavItem, Page},
};

/// A part of these pages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Section {
    Spaces,
    Today,
    Bookings,
    Users,
    Plans,
    Imports,
    Emails,
    Webhooks,
    Sso,
    Audit,
    Cluster,
    Settings,
    Branding,
}

impl Section {
    const ALL: [Self; 13] = [
        Self::Spaces,
        Self::Today,
        Self::Bookings,
        Self::Users,
        Self::Plans,
        Self::Imports,
        Self::Emails,
        Self::Webhooks,
        Self::Sso,
        Self::Audit,
        Self::Cluster,
        Self::Settings,
        Self::Branding,
    ];

    /// Returns the sections that have content for this role.
    pub(super) const fn of(role: Role) -> &'static [Self] {
        match role {
            Role::Admin => &Self::ALL,
            Role::FrontDesk(_) => &[Self::Today, Self::Bookings],
            Role::Member => &[],
        }
    }

    pub(super) const fn path(self) -> &'static str {
        match self {
            Self::Spaces => "/admin/spaces",
            Self::Today => "/admin/today",
            Self::Bookings => "/admin/bookings",
            Self::Users => "/admin/users",
            Self::Plans => "/admin/plans",
            Self::Imports => "/admin/imports",
            Self::Emails => "/admin/letters",
            Self::Webhooks => "/admin/webhooks",
            Self::Sso => "/admin/identity-providers",
            Self::Settings => "/admin/settings",
            Self::Branding => "/admin/branding",
            Self::Audit => "/admin/audit",
            Self::Cluster => "/admin/cluster",
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Spaces => "admin-spaces",
            Self::Today => "admin-today",
            Self::Bookings => "admin-bookings",
            Self::Users => "admin-users",
            Self::Plans => "admin-plans",
            Self::Imports => "imports",
            Self::Emails => "letters",
            Self::Webhooks => "webhooks",
            Self::Sso => "sso",
            Self::Settings => "admin-settings",
            Self::Branding => "branding",
            Self::Audit => "admin-audit",
            Self::Cluster => "admin-cluster",
        }
    }
}

/// A page of a section, with the section tabs above it.
pub(super) fn page(
    ctx: &PageContext,
    section: Section,
    title: impl Into<String>,
    main: &Markup,
) -> Page {
    let locale = &ctx.locale;
    let sections = Section::of(ctx.caller().map_or(Role::Member, |caller| caller.role));
    let main = html! {
        @if sections.len() > 1 {
            nav.tabs.sections aria-label=(locale.t("nav-admin")) {
                @for other in sections {
                    a href=(other.path()) aria-current=[(*other == section).then_some("page")] { (locale.t(other.name())) }
                }
            }
        }
        (main)
    };
    Page::new(title, NavItem::Admin, main).wide()
}

/// The success banner that the `success_banner` query parameter names; nothing for an unknown value.
pub(super) fn success_banner(ctx: &PageContext, query: Option<&str>) -> Markup {
    const DONE: &[&str] = &[
        "saved",
        "deleted",
        "archived",
        "restored",
        "cancelled",
        "removed",
        "blocked",
        "booked",
        "arrived",
        "role",
        "role-unverified",
        "barred",
        "admitted",
        "factor",
        "handed",
        "retried",
        "dropped",
        "on",
        "off",
        "pinged",
        "replayed",
    ];
    let pairs = form_urlencoded::parse(query.unwrap_or("").as_bytes());
    let mut words = pairs.filter(|(name, _)| name == "done");
    let word = words.next().map(|(_, word)| word.into_owned());
    let word = word.filter(|word| DONE.contains(&word.as_str()));
    html! {
        @if let Some(word) = word {
            div.banner.done role="status" { strong { (ctx.locale.t(&format!("admin-done-{word}"))) } }
        }
    }
}
