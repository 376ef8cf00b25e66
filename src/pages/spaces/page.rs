//! The markup of the desk search around the plan or the table: the date, the filter and the tabs.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `live.js` and `plan.js`.

use std::collections::BTreeSet;

use maud::{Markup, html};
use mesto_booking::{
    spaces::layout::{DeskKind, Hall, Zone},
    text::Amenity,
};
use mesto_service::{bookings::my_bookings::BookingWithPlace, collation::sorted_by_name};

use super::{DayView, ViewMode, any_desk, choice::clock, feature_name, plan, table};
use crate::{
    bookings::sheet::guest_link,
    shared::{dates, layout::icon},
};

impl DayView<'_> {
    /// The content of the page. `index` is the log index at which the day was read.
    pub(super) fn main(&self, index: u64) -> Markup {
        let locale = &self.ctx.locale;
        let name = self.day.space.details.name.as_str();
        html! {
            @if let Some(moving) = self.moving { (self.moving_banner(moving)) }
            div.find data-space=(self.day.space.details.slug) data-index=(index)
                data-path=(self.path())
            {
                div.find-head {
                    h1 { (locale.t_of("desk-kind-find", self.kind(), &[])) " " small { (name) } }
                    (self.days())
                }

                (self.filter())
                (self.params.ignored.show(locale))
                @if let (Some(description), Some(_)) = (self.not_yet(), self.chosen) {
                    p.alert { (description) }
                }
                @if self.day.halls.is_empty() {
                    (crate::shared::empty::no_desks(self.ctx, self.day.space.details.slug.as_str()))
                } @else if self.chosen.is_none() {
                    (self.closed_notice())
                } @else {
                    div.find-bar {
                        (self.halls())
                        (self.kind_tabs())
                        p.summary #summary role="status" { (self.summary()) }
                        (self.view_tabs())
                        @if self.moving.is_none() && self.kind() == DeskKind::Desk {
                            (any_desk::button(self.ctx, &self.day.space, None))
                        }
                    }

                    @if let Some(hall) = self.hall()
                        && self.day.halls_outside_plan.contains(&hall.id)
                    {
                        p.alert { (locale.t("hall-outside-plan")) }
                    }
                    @match self.params.shape {
                        ViewMode::Plan | ViewMode::Timeline => (plan::show(self)),
                        ViewMode::Table => (table::show(self)),
                    }
                    (self.other_actions())
                    p.links { (guest_link(self.ctx, &self.day.space, None, self.chosen)) }
                }
            }
        }
    }

    fn moving_banner(&self, moving: &BookingWithPlace) -> Markup {
        let locale = &self.ctx.locale;
        let booking = &moving.shown.details.booking;
        let zone = &moving.shown.details.time_zone;
        let when = locale.interval(booking.interval, zone, None);
        let id = if self.moves_anothers() { "moving-banner-of-guest" } else { "moving-banner" };
        html! {
            div.banner.moving {
                p { (locale.t_with(id, &[
                    ("desk", moving.desk.label.to_string().into()), ("when", when.into()),
                ])) }
                a.button.small href={ "/bookings/" (booking.id) } { (locale.t("moving-leave")) }
            }
        }
    }

    /// The date, between links to the day before and the day after.
    ///
    /// `data-own` names the one query parameter that a link sets. When the filter changes,
    /// `plan.js` rewrites the link's other parameters and keeps that one.
    fn days(&self) -> Markup {
        let locale = &self.ctx.locale;
        let day = self.day;
        let step = |days: i32, id: &str, picture: &str| {
            let to = dates::plus_days(day.date, days)
                .filter(|date| *date >= day.today && *date <= day.last);
            html! {
                @match to {
                    Some(date) => a.step rel="nofollow" data-own="date"
                        href=(self.params.on(date).link(&self.path())) aria-label=(locale.t(id))
                    {
                        (icon(picture))
                    },
                    None => span.step.off { (icon(picture)) },
                }
            }
        };

        html! {
            div.days {
                (step(-1, "day-before", "left"))
                strong #date {
                    span { (locale.near_date(day.date, day.today)) }
                    @if dates::days_between(day.today, day.date)
                        .is_some_and(|days| (0..2).contains(&days))
                    {
                        small { (locale.date(day.date)) }
                    }
                    // On paper there is no filter to say for which time this is.
                    @if let Some(chosen) = self.chosen {
                        small.paper #paper-when { (chosen.span(locale, day)) }
                    }
                }
                (step(1, "day-after", "right"))
            }
        }
    }

    fn filter(&self) -> Markup {
        let locale = &self.ctx.locale;
        let day = self.day;
        let params = self.params;

        html! {
            form.filter #filter method="get" action=(self.path()) {
                @if let Some(moving) = params.moving {
                    input type="hidden" name="moving" value=(moving);
                }
                @if let Some(kind) = params.kind {
                    input type="hidden" name="kind" value=(kind.name());
                }
                @if params.names_shape {
                    input type="hidden" name="view" value=(params.shape.name());
                }
                @if let Some(hall) = &params.hall { input type="hidden" name="hall" value=(hall); }

                label.field.date {
                    span { (locale.t("date")) }
                    input type="date" name="date" value=(day.date) min=(day.today) max=(day.last)
                        required;
                }
                (self.times())

                (self.more_filters())
                button.show { (locale.t("show")) }
                button.small.all-day name="all_day" value="1" { (locale.t("all-day")) }
            }
        }
    }

    /// The filters by zone and by feature, if the hall has any.
    fn more_filters(&self) -> Markup {
        let locale = &self.ctx.locale;
        let params = self.params;
        let zones: Vec<&Zone> = self
            .hall()
            .map(|hall| sorted_by_name(&hall.zones, |zone| zone.name.as_str()))
            .unwrap_or_default();
        let features: BTreeSet<&Amenity> =
            self.desks().flat_map(|(desk, _)| &desk.features).collect();
        if zones.is_empty() && features.is_empty() {
            return html! {};
        }

        let features = sorted_by_name(features, |feature| feature.as_str());
        let is_chosen = |zone: &Zone| params.zone.as_deref() == Some(zone.id.to_string().as_str());
        html! {
            details.more-filters open[params.zone.is_some() || !params.features.is_empty()] {
                summary { (locale.t("more-filters")) }
                div {
                    @if !zones.is_empty() {
                        label.field {
                            span { (locale.t("zone")) }
                            select name="zone" {
                                option value="" { (locale.t("zone-any")) }
                                @for zone in zones {
                                    option value=(zone.id) selected[is_chosen(zone)] { (zone.name) }
                                }
                            }
                        }
                    }

                    @if !features.is_empty() {
                        fieldset.chips {
                            legend { (locale.t("features")) }
                            @for feature in features {
                                label.chip {
                                    input type="checkbox" name="feature" value=(feature)
                                        checked[params.features.contains(&feature.to_string())];
                                    span {
                                        (icon(feature.as_str())) (feature_name(self.ctx, feature))
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    }

    /// From when to when, as fields of a form.
    pub(crate) fn times(&self) -> Markup {
        let day = self.day;
        html! {
            @if let Some(chosen) = self.chosen {
                @let selected = chosen.params(day);
                (self.time("from", &chosen.starts(day), selected.from))
                (self.time("to", &chosen.ends(day), selected.to))
                (self.end_day(&chosen.end_days(day), selected.end_day))
            }
        }
    }

    /// The choice of the last day, where a booking can last over midnight. It counts from the date,
    /// so it moves with that.
    fn end_day(&self, choices: &BTreeSet<u8>, selected_day: u8) -> Markup {
        let locale = &self.ctx.locale;
        let name = |days: u8| match dates::plus_days(self.day.date, days.into()) {
            Some(date) if days > 0 => locale.short_date(date),
            _ => locale.t("same-day"),
        };
        html! {
            @if choices.len() > 1 {
                label.field.end-day {
                    span { (locale.t("end-day")) }
                    select name="end_day" {
                        @for days in choices {
                            option value=(days) selected[*days == selected_day] { (name(*days)) }
                        }
                    }
                }
            }
        }
    }

    /// Buttons that submit the filter to the group booking and waitlist pages.
    fn other_actions(&self) -> Markup {
        let locale = &self.ctx.locale;
        let path = self.path();
        html! {
            @if self.moving.is_none() {
                div.ways {
                    @if self.kind() == DeskKind::Desk {
                        button.small form="filter" formaction={ (path) "/together" } {
                            (icon("people")) (locale.t("together"))
                        }
                    }
                    button.small form="filter" formaction={ (path) "/wait" } {
                        (icon("clock")) (locale.t("wait-title"))
                    }
                    @if self.ctx.caller().is_some() {
                        button.small form="filter" formaction={ (path) "/people" } {
                            (icon("people")) (locale.t("people"))
                        }
                    }
                }
            }
        }
    }

    /// A list of clock times. `name` is both the field's name and the id of its label.
    fn time(&self, name: &str, minutes: &BTreeSet<u16>, chosen: Option<u16>) -> Markup {
        let locale = &self.ctx.locale;
        html! {
            label.field.time {
                span { (locale.t(name)) }
                select name=(name) {
                    @for minute in minutes {
                        option value=(clock(*minute)) selected[Some(*minute) == chosen] {
                            (locale.minute(*minute))
                        }
                    }
                }
            }
        }
    }

    /// The tabs of the halls, or the name of the only one.
    fn halls(&self) -> Markup {
        let here = self.hall().map(|hall| hall.id);
        let link_to = |hall: &Hall| {
            let mut params = self.params.clone();
            params.hall = Some(hall.id.to_string());
            params.zone = None;
            params.kind = None;
            params.link(&self.path())
        };

        html! {
            @if self.day.halls.len() > 1 {
                nav.tabs aria-label=(self.ctx.locale.t("halls")) {
                    @for hall in &self.day.halls {
                        a href=(link_to(hall)) data-own="hall"
                            aria-current=[(Some(hall.id) == here).then_some("true")]
                        {
                            (hall.name)
                        }
                    }
                }
            } @else if let Some(hall) = self.hall() {
                p.hall-name { (hall.name) }
            }
        }
    }

    /// The tabs that switch between the floor plan, the table and the calendar.
    fn view_tabs(&self) -> Markup {
        let locale = &self.ctx.locale;
        let to = |shape: ViewMode| {
            let mut params = self.params.clone();
            params.shape = shape;
            params.names_shape = shape != ViewMode::usual_for(self.kind());
            params.link(&self.path())
        };

        html! {
            nav.tabs.shapes aria-label=(locale.t("shapes")) {
                @for shape in ViewMode::ALL {
                    a href=(to(shape)) data-own="view"
                        aria-current=[(shape == self.params.shape).then_some("true")]
                    {
                        (icon(match shape {
                            ViewMode::Plan => "plan",
                            ViewMode::Table => "list",
                            ViewMode::Timeline => "grid",
                        }))
                        span { (locale.t(&format!("shape-{}", shape.name()))) }
                    }
                }
            }
        }
    }

    /// The notice that the space is closed on the day, with a link to the next open one.
    fn closed_notice(&self) -> Markup {
        let locale = &self.ctx.locale;
        let reason = self.day.closure.clone().flatten().map(String::from);
        let mut next = self.params.clone();
        next.date = None;

        html! {
            section.empty {
                h2 { (locale.t("shut-title")) }
                p.lead {
                    @match reason {
                        Some(reason) => {
                            (locale.t_with("shut-because", &[("reason", reason.into())]))
                        },
                        None => (locale.t("shut-why")),
                    }
                }
                a.button.main href=(next.link(&self.path())) { (locale.t("shut-next")) }
            }
        }
    }
}
