//! The frame of the desk search: its head line, the desks, and the links to other ways of booking.

use maud::{Html, html};
use mesto_booking::model::{DeskKind, Hall, Space};
use mesto_service::use_cases::BookingWithPlace;

use super::{DayParams, ViewMode, any_desk, plan, search::Search, table, update};
use crate::shared::{empty, layout::icon, links};

impl Search<'_> {
    /// The content of the page. `spaces` are all that the visitor may see.
    pub(super) fn main(&self, spaces: &[Space]) -> Html {
        let view = self.view();
        let day = view.day;
        let has_desks = !day.halls.is_empty() && self.chosen.is_some();
        let has_plan = has_desks && self.params.shape != ViewMode::Table;

        html! {
            div.find.finder.with-plan[has_plan] data-space=(day.space.details.slug)
                data-index=(self.read.indexed.index) data-path=(view.path())
                data-query=(self.params.on(day.date).link(""))
                data-time=(update::time(self).to_string())
            {
                div.find-screen {
                    (self.head(spaces))
                    div.find-controls {
                        (self.day_strip())
                        @if has_desks { (self.filter()) }
                    }
                    @if let Some(moving) = &self.moving { (self.moving_banner(moving)) }
                    (self.params.ignored.show(&self.ctx.locale))

                    @if day.halls.is_empty() {
                        (empty::no_desks(self.ctx, day.space.details.slug.as_str()))
                    } @else if !has_desks {
                        (self.closed_notice())
                    } @else {
                        div #find-note role="status" { (self.note()) }
                        @if has_plan {
                            div.plan-and-desk {
                                (plan::show(self))
                                (self.summary_line())
                                div.find-side { (self.card()) (plan::legend(&view)) }
                            }
                        } @else {
                            (self.summary_line())
                            (table::show(self))
                        }
                    }
                }
                @if has_desks { (self.other_ways()) }
            }
        }
    }

    fn head(&self, spaces: &[Space]) -> Html {
        let locale = &self.ctx.locale;
        let view = self.view();

        html! {
            div.find-title {
                div.find-name {
                    h1 { (locale.t_of("desk-kind-find", view.kind(), &[])) }
                    @if spaces.len() > 1 { (self.space_switch(spaces)) }
                }
                // On paper there are no controls to say for which time this is.
                @if let Some(chosen) = self.chosen {
                    p.paper #paper-when { (chosen.dated(locale, view.day)) }
                }
                @if let Some(hall) = view.hall() { (self.hall_switch(hall)) }
            }
        }
    }

    /// The name of the space, which opens the menu of the spaces.
    fn space_switch(&self, spaces: &[Space]) -> Html {
        let shown = &self.day().space;
        let link_to = |space: &Space| {
            let date = self.params.date.map_or_default(|date| date.to_string());
            links::with_given(&format!("/spaces/{}", space.details.slug), [("date", date)])
        };

        html! {
            details.find-fold #space-fold {
                summary { span { (shown.details.name) " " } (icon("down")) }
                nav.find-panel aria-label=(self.ctx.locale.t("space")) {
                    @for space in spaces {
                        a href=(link_to(space)) aria-current=[(space.id == shown.id).then_some("true")] {
                            (space.details.name)
                        }
                    }
                }
            }
        }
    }

    /// The menu of the halls, or the name of the only one.
    fn hall_switch(&self, shown: &Hall) -> Html {
        let halls = &self.day().halls;
        if halls.len() == 1 {
            return html! { p.hall-name { (shown.name) } };
        }

        let link_to = |hall: &Hall| {
            let hall = Some(hall.id.to_string());
            let params = DayParams { hall, zone: None, kind: None, ..self.params.clone() };
            params.link(&self.view().path())
        };
        html! {
            details.find-fold #hall-fold {
                summary { span { (shown.name) " " } (icon("down")) }
                nav.find-panel aria-label=(self.ctx.locale.t("halls")) {
                    @for hall in halls {
                        a href=(link_to(hall)) data-own="hall"
                            aria-current=[(hall.id == shown.id).then_some("true")]
                        {
                            (hall.name)
                        }
                    }
                }
            }
        }
    }

    fn moving_banner(&self, moving: &BookingWithPlace) -> Html {
        let locale = &self.ctx.locale;
        let booking = &moving.shown.details.booking;
        let when = locale.short_interval(booking.interval, &moving.shown.details.time_zone);
        let with = [("desk", moving.desk.label.to_string().into()), ("when", when.into())];
        let is_anothers = self.view().moves_anothers();
        let id = if is_anothers { "moving-banner-of-guest" } else { "moving-banner" };

        html! {
            p.find-note.moving {
                (locale.t_with(id, &with)) " "
                a href={ "/bookings/" (booking.id) } { (locale.t("moving-leave")) }
            }
        }
    }

    /// How many desks are free, and the button that books any of them.
    fn summary_line(&self) -> Html {
        let view = self.view();
        let query = self.exact_params().link(&view.path());

        html! {
            div.find-foot {
                p.summary #summary role="status" { (view.summary()) }
                @if self.moving.is_none() && view.kind() == DeskKind::Desk {
                    div #any-desk hidden[self.obstacle().is_some()] {
                        (any_desk::button(self.ctx, &view.day.space, Some(&query)))
                    }
                }
            }
        }
    }

    /// The links to other pages, for the time that is shown. `data-takes` says what `plan.js` keeps
    /// in step: the filters, the chosen desk, or both.
    fn other_ways(&self) -> Html {
        let locale = &self.ctx.locale;
        let view = self.view();
        let is_new = self.moving.is_none();
        let caller = self.ctx.caller();
        let is_outside_plan = |desk| view.day.desks_outside_plan.contains(&desk);

        html! {
            div.find-more {
                @if view.day.lacks_membership {
                    p.fine { (locale.t("problem-no-membership-why")) }
                } @else if view.desks().any(|(desk, _)| is_outside_plan(desk.id)) {
                    p.fine { (locale.t("hall-outside-plan")) }
                }
                div.ways {
                    @if is_new && self.may_host() {
                        (self.way("guest", "desk", "person", "guest-book"))
                    }
                    @if is_new && caller.is_some_and(|own| self.ctx.service().manages_team(own)) {
                        (self.way("for-team", "desk", "person", "find-for-team"))
                    }
                    @if is_new && view.kind() == DeskKind::Desk {
                        (self.way("together", "filters", "people", "together"))
                    }
                    @if is_new { (self.way("wait", "filters desk", "clock", "wait-title")) }
                    @if is_new && caller.is_some_and(|own| !own.is_former_member) {
                        (self.way("people", "filters", "search", "people"))
                    }
                    a.button.small href=(self.link_to_view(ViewMode::Timeline)) data-own="view" {
                        (icon("calendar")) (locale.t("shape-timeline"))
                    }
                }
            }
        }
    }

    fn way(&self, page: &str, takes: &str, picture: &str, id: &str) -> Html {
        let mut pairs = Vec::new();
        if takes.contains("filters") {
            pairs = DayParams { names_shape: false, ..self.exact_params() }.pairs();
        }
        if takes.contains("desk")
            && let Some(chosen) = self.chosen
        {
            pairs.push(("starts_at", links::instant(chosen.from)));
            pairs.push(("ends_at", links::instant(chosen.to)));
        }

        let link = links::with_query(&format!("{}/{page}", self.view().path()), pairs);
        html! {
            a.button.small href=(link) rel="nofollow" data-takes=(takes) {
                (icon(picture)) (self.ctx.locale.t(id))
            }
        }
    }

    /// The notice that the space is closed on the day, with a link to the next open one.
    fn closed_notice(&self) -> Html {
        let locale = &self.ctx.locale;
        let why = match self.day().closure.clone().flatten() {
            Some(reason) => {
                locale.t_with("shut-because", &[("reason", String::from(reason).into())])
            }
            None => locale.t("shut-why"),
        };

        html! {
            section.empty {
                h2 { (locale.t("shut-title")) }
                p.lead { (why) }
                a.button.main href=(self.next_open_day()) { (locale.t("shut-next")) }
            }
        }
    }
}
