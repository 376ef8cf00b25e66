//! The controls above the calendar: the date as its heading, the views, and what is shown.

use maud::{Html, html};
use mesto_booking::model::{DeskKind, Space};
use mesto_booking::values::Month;

use super::{CalendarMode, RequestedCalendar};
use crate::{
    memberships::month_name,
    shared::{dates, field::Field, layout::icon, links},
    spaces::{DayParams, ViewMode, kind_switch},
};

impl RequestedCalendar<'_> {
    pub(super) fn head(&self) -> Html {
        let locale = &self.ctx.locale;
        let calendar = self.calendar();
        let kind_link = |kind| {
            let link = self.params_of_kind(kind).link(&self.path());
            links::replacing(&link, "view", Some(self.view.name()))
        };

        html! {
            div.calendar-head {
                div.period {
                    (self.steps())
                    @if self.is_embedded {
                        h2 #date { (self.heading()) }
                    } @else {
                        h1 #date { (self.heading()) }
                    }
                    @if !calendar.dates.contains(&calendar.today) {
                        a.button.small href=(self.link(self.view, calendar.today)) {
                            (locale.t("date-today"))
                        }
                    }
                }

                (self.view_switch())
                @if !calendar.kinds.is_empty() {
                    a.button.small.main #new-booking href=(self.new_booking_link()) {
                        (icon("plus")) span { (locale.t("calendar-new")) }
                    }
                }
            }

            div.calendar-choices {
                @if !self.is_embedded { (self.space_switch()) }
                @if self.is_of_space() {
                    (kind_switch(locale, &calendar.kinds, calendar.kind, kind_link))
                }
                (self.filter_form())
                @if self.is_of_space() {
                    a.to-plan href=(self.plan_link()) { (locale.t("shape-plan")) }
                }
            }
        }
    }

    /// The links to the period before and the one after.
    fn steps(&self) -> Html {
        let date = self.calendar().date;

        // The steps are in days. For a month, they only have to land in the one before or after.
        let day = i32::from(date.day());
        let (back, forward) = match self.view {
            CalendarMode::Day => (-1, 1),
            CalendarMode::Week | CalendarMode::Mine => (-7, 7),
            CalendarMode::Month => (-day, 32 - day),
        };

        let steps = [(back, "calendar-earlier", "left"), (forward, "calendar-later", "right")];
        html! {
            @for (days, id, picture) in steps {
                @if let Some(date) = dates::plus_days(date, days) {
                    a.step rel="nofollow" href=(self.link(self.view, date))
                        aria-label=(self.ctx.locale.t(id))
                    {
                        (icon(picture))
                    }
                }
            }
        }
    }

    /// The name of the period. Today and tomorrow are also called so.
    fn heading(&self) -> Html {
        let locale = &self.ctx.locale;
        let calendar = self.calendar();
        let first = calendar.dates[0];
        let last = calendar.dates[calendar.dates.len() - 1];

        let name = match self.view {
            CalendarMode::Day => locale.date(calendar.date),
            CalendarMode::Week | CalendarMode::Mine => {
                format!("{} – {}", locale.short_date(first), locale.short_date(last))
            }
            CalendarMode::Month => month_name(locale, Month::of(calendar.date)),
        };
        let near = locale.near_date(calendar.date, calendar.today);

        html! {
            span.vh { (locale.t("calendar")) " " }
            span.name { (name) }
            @if self.view == CalendarMode::Day && near != name { " " small { (near) } }
        }
    }

    fn view_switch(&self) -> Html {
        let locale = &self.ctx.locale;
        let has_own_week = self.ctx.caller().is_some() && !self.is_embedded;
        let views = CalendarMode::ALL.into_iter();

        html! {
            nav.tabs aria-label=(locale.t("shapes")) {
                @for view in views.filter(|view| *view != CalendarMode::Mine || has_own_week) {
                    a href=(self.link(view, self.calendar().date))
                        aria-current=[(view == self.view).then_some("true")]
                    {
                        (locale.t(view.message()))
                    }
                }
            }
        }
    }

    /// The name of the space, which opens the links to the same view of the others.
    fn space_switch(&self) -> Html {
        let name = &self.calendar().space.details.name;
        let link = |space: &Space| {
            let date = self.params.date.map_or_default(|date| date.to_string());
            let path = format!("/spaces/{}/calendar", space.details.slug);
            links::with_given(&path, [("view", self.view.name().to_owned()), ("date", date)])
        };

        html! {
            @if self.other_spaces.is_empty() {
                strong.space-name { span { (name) } }
            } @else {
                details.other-spaces {
                    summary.space-name { span { (name) } (icon("down")) }
                    ul {
                        @for space in &self.other_spaces {
                            li { a.user-text href=(link(space)) { (space.details.name) } }
                        }
                    }
                }
            }
        }
    }

    fn filter_form(&self) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let calendar = self.calendar();
        let params = &self.params;

        let all = (String::new(), locale.t("desk-kinds-all"));
        let desks = calendar.choices.iter().map(|(id, label)| (id.to_string(), label.to_string()));
        let desk = Field::select(
            "desk",
            locale.t_of("desk-kind-name", calendar.kind, &[]),
            std::iter::once(all).chain(desks),
            &self.desk.map_or_default(|id| id.to_string()),
        );
        let date = Field::input("date", "date", locale.t("date")).value(calendar.date.to_string());

        html! {
            form #calendar-filter method="get" action=(self.path()) {
                input type="hidden" name="view" value=(self.view.name());
                @if self.is_of_space() {
                    input type="hidden" name="kind" value=(calendar.kind.name());
                    @for (name, value) in [("hall", &params.hall), ("zone", &params.zone)] {
                        @if let Some(value) = value {
                            input type="hidden" name=(name) value=(value);
                        }
                    }
                    (desk.hide_label().show(ctx, None))
                }

                (date.required(true).hide_label().show(ctx, None))
                button.small.show { (locale.t("show")) }
            }
        }
    }

    fn plan_link(&self) -> String {
        let calendar = self.calendar();
        let plan = DayParams {
            shape: ViewMode::Plan,
            names_shape: true,
            hall: self.params.hall.clone(),
            moving: self.params.moving,
            ..self.params_of_kind(calendar.kind)
        };
        plan.on(calendar.date.max(calendar.today)).link(&self.space_path())
    }

    /// Whether the calendar shows the desks of a space, and not one room's page or the visitor's
    /// week.
    fn is_of_space(&self) -> bool {
        self.view != CalendarMode::Mine && !self.is_embedded
    }

    /// The parameters for this date and a kind of desk, without any filter.
    fn params_of_kind(&self, kind: DeskKind) -> DayParams {
        DayParams { date: Some(self.calendar().date), kind: Some(kind), ..DayParams::default() }
    }
}
