//! Rooms and parking spaces on the pages: their words, and the tabs that choose a kind.

use fluent_bundle::FluentValue;
use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::{Desk, DeskKind};

use super::{DayView, features};
use crate::shared::{context::PageContext, errors::title, locale::Locale};

impl Locale {
    /// A message whose words depend on the kind of desk.
    pub(crate) fn t_of(
        &self,
        id: &str,
        kind: DeskKind,
        with: &[(&str, FluentValue<'_>)],
    ) -> String {
        let mut with = with.to_vec();
        with.push(("kind", kind.name().into()));
        self.t_with(id, &with)
    }
}

/// Returns the texts shown beside a desk's label: its kind unless it is a plain desk, its capacity
/// and its amenities.
pub(crate) fn traits(ctx: &PageContext, desk: &Desk) -> Vec<String> {
    let locale = &ctx.locale;
    let kind = desk.kind.map(|kind| locale.t_of("desk-kind-name", kind, &[]));
    let known = kind.into_iter().chain(capacity(locale, desk));
    known.chain(features(ctx, &desk.features)).collect()
}

pub(crate) fn capacity(locale: &Locale, desk: &Desk) -> Option<String> {
    let people = desk.capacity.get()?;
    Some(locale.t_with("capacity", &[("count", people.into())]))
}

/// The title of a refusal, which does not call a room a desk.
pub(crate) fn refusal_title(locale: &Locale, problem: &Problem, kind: DeskKind) -> String {
    match problem.code() {
        _ if kind == DeskKind::Desk => title(locale, problem),
        Code::SlotTaken => locale.t_of("problem-slot-taken-of-kind", kind, &[]),
        Code::DeskBlocked => locale.t_of("problem-desk-blocked-of-kind", kind, &[]),
        _ => title(locale, problem),
    }
}

/// The switch between the kinds that a space has, each with the address that `link` gives it.
pub(crate) fn kind_switch(
    locale: &Locale,
    kinds: &[DeskKind],
    chosen: DeskKind,
    link: impl Fn(DeskKind) -> String,
) -> Html {
    html! {
        @if kinds.len() > 1 {
            nav.tabs.kind-switch aria-label=(locale.t("desk-kind")) {
                @for kind in kinds {
                    a href=(link(*kind)) aria-current=[(*kind == chosen).then_some("true")] {
                        (locale.t_of("desk-kinds", *kind, &[]))
                    }
                }
            }
        }
    }
}

impl DayView<'_> {
    /// The kind that the page is about: the one that was asked for, or the first of the hall.
    pub(super) fn kind(&self) -> DeskKind {
        let first = || self.desks().map(|(desk, _)| desk.kind()).min();
        self.params.kind.or_else(first).unwrap_or_default()
    }
}
