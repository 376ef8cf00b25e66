//! The heading and the tabs that the lists of "Rooms and desks" share.

use maud::{Html, html};
use mesto_booking::model::DeskKind;
use mesto_service::Failure;
use mesto_service::use_cases::WholeSpace;

use crate::{
    admin::layout::space_tabs,
    shared::{calls::all_spaces, context::PageContext, locale::Locale},
};

/// The kinds of places, in the order of their tabs.
const KINDS: [DeskKind; 3] = [DeskKind::Room, DeskKind::Desk, DeskKind::Parking];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::admin) enum Tab {
    Places(DeskKind),
    Floors,
    Blocks,
    Assignments,
}

impl Tab {
    /// The tab that an address names, or else the first one that has something to show.
    pub(super) fn named(name: &str, whole: &WholeSpace) -> Self {
        if name == "floors" {
            return Self::Floors;
        }

        let first_in_use = || KINDS.into_iter().find(|kind| count(whole, *kind) > 0);
        name.parse().ok().or_else(first_in_use).map_or(Self::Floors, Self::Places)
    }

    pub(in crate::admin) fn path(self, slug: &str) -> String {
        let page = match self {
            Self::Places(kind) => &format!("places?tab={}", kind.name()),
            Self::Floors => "places?tab=floors",
            Self::Blocks => "blocks",
            Self::Assignments => "assignments",
        };
        format!("/admin/spaces/{slug}/{page}")
    }

    pub(super) fn title(self, locale: &Locale) -> String {
        match self {
            Self::Places(kind) => locale.t_of("desk-kinds", kind, &[]),
            Self::Floors => locale.t("menu-floor-plans"),
            Self::Blocks => locale.t("places-out"),
            Self::Assignments => locale.t("assignments"),
        }
    }
}

pub(super) fn count(whole: &WholeSpace, kind: DeskKind) -> usize {
    let places = whole.halls.iter().flat_map(|(_, desks)| desks);
    places.filter(|place| place.kind() == kind).count()
}

/// Renders the heading with these buttons, and the tabs.
pub(in crate::admin) async fn head(
    ctx: &PageContext,
    whole: &WholeSpace,
    open: Tab,
    buttons: &Html,
) -> Result<Html, Failure> {
    let locale = &ctx.locale;
    let spaces = all_spaces(ctx).await?.indexed.value;
    let details = &whole.space.details;
    let slug = details.slug.as_str();
    let title = locale.t("menu-places");

    // The tab of rooms is there even without one, because it has the button that adds the first.
    let has_tab = |kind: &DeskKind| {
        *kind == DeskKind::Room || open == Tab::Places(*kind) || count(whole, *kind) > 0
    };
    let of_places = KINDS.into_iter().filter(has_tab).map(Tab::Places);
    let tabs = of_places.chain([Tab::Floors, Tab::Blocks, Tab::Assignments]);

    Ok(html! {
        div.page-head.places-head {
            h1 { (title) " " small { (details.name) } }
            (space_tabs(ctx, &spaces, whole.space.id, |slug| open.path(slug)))
            div.buttons { (buttons) }
        }
        nav.tabs.sub-pages #place-tabs aria-label=(title) {
            @for tab in tabs {
                a href=(tab.path(slug)) aria-current=[(tab == open).then_some("page")] {
                    (tab.title(locale))
                    @if let Tab::Places(kind) = tab { " " (count(whole, kind)) }
                }
            }
        }
    })
}
