//! The card "Plan your week".
//!
//! Each day is a part of its own, so that a refresh leaves alone the day that is being tapped.

use std::collections::BTreeMap;

use maud::{Html, html};
use mesto_booking::model::Desk;
use mesto_booking::values::LocalDate;

use super::{
    choice::{DAY, FIRST, SEAT, SHOWN, Seat, TURN_TO},
    date_list,
    planner::{DayState, Planner, reason},
    seats::NoSeat,
};
use crate::bookings::arrival;
use crate::{
    bookings::deadlines,
    memberships::{amounts, consent},
    shared::{context::PageContext, field::Field, layout::icon, links, locale::Locale},
};

impl Planner<'_> {
    /// `switch` leads to the other spaces, and `alert` says why the form has come back.
    pub(super) fn card(&self, ctx: &PageContext, switch: &Html, alert: Option<&str>) -> Html {
        let locale = &ctx.locale;
        let choice = self.choice();

        let promised = self.promised();
        let space = self.desk.space;
        let desks = Vec::from_iter(promised.iter().map(|seat| seat.desk).chain([self.desk.id]));
        let starts = promised.first().map(|seat| seat.time.starts());
        let terms = deadlines::before_booking(ctx, space, &desks, starts);
        let is_binding = starts.is_some_and(|at| deadlines::is_binding(ctx, space, &desks, at));

        html! {
            form #planner .card method="post" action="/" autocomplete="off" data-send
                aria-labelledby="planner-title"
            {
                (ctx.hidden_fields())
                input type="hidden" name="space" value=(choice.space);
                input type="hidden" name=(FIRST) value=[choice.first];
                // The first button is the one that Enter presses, so it must not book.
                button name="apply" value="yes" hidden {}

                (self.head(locale))
                (switch)
                fieldset.planner-days data-applies {
                    legend.vh { (locale.t("planner-hint")) }
                    div {
                        @for number in 1..=7 {
                            span aria-hidden="true" {
                                (locale.t(&format!("weekday-{number}-short")))
                            }
                        }
                        @for (date, state) in &self.shown { (self.day(locale, *date, state)) }
                    }
                }
                (self.key(locale))

                // The sticky end cannot leave this element, so it never covers the days.
                div hidden[!self.has_choice()] {
                    div data-applies {
                        div.planner-fields { (self.desk_field(ctx)) (self.time_field(ctx)) }
                        noscript {
                            button.small name="apply" value="yes" { (locale.t("planner-check")) }
                        }
                        div #planner-terms data-part { @if !is_binding { (terms) } }
                    }

                    // This stays in view, so that nobody books without seeing an exception.
                    div.planner-end {
                        div role="status" { (self.notes(locale, is_binding.then_some(&terms))) }
                        (self.foot(ctx, alert))
                    }
                }
            }
        }
    }

    fn head(&self, locale: &Locale) -> Html {
        let arrow = |to: Option<LocalDate>, picture: &str, label: &str| {
            html! {
                button name=(TURN_TO) value=[to] disabled[to.is_none()]
                    aria-label=(locale.t(label))
                {
                    (icon(picture))
                }
            }
        };

        html! {
            div.planner-head {
                h2 #planner-title { (locale.t("planner-title")) }
                (arrow(self.earlier, "left", "planner-earlier"))
                (arrow(self.later, "right", "planner-later"))
                @if let [(first, _), .., (last, _)] = self.shown.as_slice() {
                    p {
                        (date_list::range(locale, *first, *last))
                        @if self.has_choice() { " · " (locale.t("planner-hint")) }
                    }
                }
            }
        }
    }

    fn day(&self, locale: &Locale, date: LocalDate, state: &DayState) -> Html {
        let ticked = self.ticked.get(&date);
        let is_skipped = ticked.is_some_and(Result::is_err);
        let number = html! {
            span.vh { (locale.date(date)) " " }
            b aria-hidden="true" { (date.day()) }
        };

        let checkbox = html! {
            label.skipped[is_skipped] {
                input type="checkbox" name=(DAY) value=(date) checked[ticked.is_some()];
                span { (number) (icon("plus")) (icon(if is_skipped { "cross" } else { "check" })) }
            }
        };

        html! {
            div id={ "day-" (date) } data-part
                aria-current=[(date == self.seats.day.today).then_some("date")]
            {
                @match state {
                    DayState::Own(label, booking) => {
                        @let to = booking.map(|id| format!("/bookings/{id}"));
                        a.mine href=(to.as_deref().unwrap_or("/membership")) {
                            (number) small { (label) }
                        }
                    },
                    DayState::Free(_) => (checkbox),
                    DayState::Without(_) if ticked.is_some() => (checkbox),
                    // The floor plan offers other hours, and the waitlist.
                    DayState::Without(NoSeat::Full) => {
                        a.full href=(self.plan_link(date)) {
                            (number) small { (locale.t("planner-full")) }
                        }
                    },
                    DayState::Without(NoSeat::Closed(_)) => {
                        span.shut { (number) small { (locale.t("planner-closed")) } }
                    },
                    DayState::Without(why) => {
                        span.gone { (number) span.vh { (reason(locale, why)) } }
                    },
                }
            }
        }
    }

    fn plan_link(&self, date: LocalDate) -> String {
        let path = format!("/spaces/{}", self.seats.day.space.details.slug);
        links::with_query(&path, [("date", date.to_string())])
    }

    /// The colours' meanings, and the reasons that have no room in a day.
    fn key(&self, locale: &Locale) -> Html {
        let mut has_own = false;
        let mut has_closed = false;
        let mut closures: BTreeMap<&str, Vec<LocalDate>> = BTreeMap::new();
        let mut refusals: BTreeMap<String, Vec<LocalDate>> = BTreeMap::new();
        let mut is_past_window = false;
        for (date, state) in &self.shown {
            match state {
                DayState::Own(..) => has_own = true,
                DayState::Without(NoSeat::Closed(Some(why))) => {
                    has_closed = true;
                    closures.entry(why).or_default().push(*date);
                }
                DayState::Without(NoSeat::Closed(None)) => has_closed = true,
                DayState::Without(NoSeat::NotYet) => is_past_window = true,
                DayState::Without(why @ NoSeat::Refused(_)) if !self.ticked.contains_key(date) => {
                    refusals.entry(reason(locale, why)).or_default().push(*date);
                }
                DayState::Free(_) | DayState::Without(_) => {}
            }
        }

        let on_dates = |why: &str, dates: &[LocalDate]| {
            let dates = date_list::show(locale, dates);
            locale.t_with("planner-on", &[("dates", dates.into()), ("what", why.to_owned().into())])
        };
        let closures = Vec::from_iter(closures.iter().map(|(why, dates)| on_dates(why, dates)));
        let last = date_list::show(locale, &[self.seats.last_date()]);

        html! {
            ul #planner-key data-part {
                @if has_own { li.mine { (locale.t("planner-yours")) } }
                @if has_closed {
                    li.shut.user-text {
                        (locale.t("planner-key-closed"))
                        @if !closures.is_empty() { " (" (closures.join("; ")) ")" }
                    }
                }
                @if is_past_window {
                    li { (locale.t_with("planner-window", &[("date", last.into())])) }
                }
                @for (why, dates) in &refusals { li { (on_dates(why, dates)) } }
            }
        }
    }

    fn desk_field(&self, ctx: &PageContext) -> Html {
        let locale = &ctx.locale;
        let seats = self.seats;
        let option = |desk: &Desk| {
            html! {
                option value=(desk.id) selected[desk.id == self.desk.id] {
                    (desk.label)
                    @if seats.is_usual(desk) { " · " (locale.t("planner-usual")) }
                }
            }
        };

        let others = Vec::from_iter(seats.desks.iter().filter(|desk| !seats.is_usual(desk)));
        let options = html! {
            @if seats.is_usual(seats.suggested) { (option(seats.suggested)) }
            @for desks in others.chunk_by(|one, next| one.hall == next.hall) {
                optgroup label=(self.hall_name(desks[0])) { @for desk in desks { (option(desk)) } }
            }
        };
        Field::select_of("desk", locale.t("desk"), options).show(ctx, None)
    }

    fn time_field(&self, ctx: &PageContext) -> Html {
        let locale = &ctx.locale;
        let mut label = locale.t("planner-time");
        if ctx.service().has_time_zones(ctx.sees_only_public()).unwrap_or(false) {
            label = format!("{label} ({})", locale.city(self.seats.time_zone()));
        }

        let options = self.all_hours.iter().map(|hours| (hours.to_string(), hours.label(locale)));
        Field::select("time", label, options, &self.hours.to_string()).show(ctx, None)
    }

    /// Says on which days the choice holds, what happens on the others, and any `warning`.
    fn notes(&self, locale: &Locale, warning: Option<&Html>) -> Html {
        let promised = self.promised();
        let as_chosen = promised.iter().filter(|seat| self.is_as_chosen(seat)).count();
        let free =
            if as_chosen == self.ticked.len() { "planner-free" } else { "planner-free-else" };
        let with = [("desk", self.desk.label.to_string().into()), ("count", as_chosen.into())];

        let mut skipped: BTreeMap<&str, Vec<LocalDate>> = BTreeMap::new();
        for (date, seat) in &self.ticked {
            if let Err(why) = seat {
                skipped.entry(why).or_default().push(*date);
            }
        }

        // Exceptions may be so many that they scroll, which the keyboard must be able to do.
        let tabindex = (as_chosen < self.ticked.len()).then_some(0);

        html! {
            div #planner-notes data-part tabindex=[tabindex] {
                @for seat in promised.iter().filter(|seat| !self.is_as_chosen(seat)) {
                    p.differs.user-text { (self.difference(locale, seat)) }
                }
                @for (why, dates) in skipped {
                    p.alert.user-text {
                        (locale.t_with("planner-skipped", &[
                            ("dates", date_list::show(locale, &dates).into()),
                            ("why", why.to_owned().into()),
                        ]))
                    }
                }
                @if as_chosen > 0 {
                    p.holds {
                        (icon("check"))
                        (self.hours.label(locale)) " · " (locale.t_with(free, &with))
                    }
                }

                @if self.seats.needs_approval(self.desk) {
                    p.differs { (locale.t("approval-needed")) }
                }
                @if let Some(warning) = warning { (warning) }
            }
        }
    }

    /// How a seat differs from the choice.
    fn difference(&self, locale: &Locale, seat: &Seat) -> String {
        let date = locale.short_date(seat.date);
        let time = locale.span(seat.time, self.seats.time_zone());
        let other = self.seats.desk(seat.desk).filter(|desk| desk.id != self.desk.id);
        let Some(other) = other else {
            return locale
                .t_with("planner-other-time", &[("date", date.into()), ("time", time.into())]);
        };

        let mut instead = other.label.to_string();
        if other.hall != self.desk.hall {
            instead = format!("{instead} ({})", self.hall_name(other));
        }
        if !self.has_chosen_hours(seat) {
            instead = format!("{instead}, {time}");
        }
        let with = [
            ("date", date.into()),
            ("desk", self.desk.label.to_string().into()),
            ("other", instead.into()),
        ];
        locale.t_with("planner-other-desk", &with)
    }

    /// What the days cost, and the button. A script shows the button's dates while they are true.
    fn foot(&self, ctx: &PageContext, alert: Option<&str>) -> Html {
        let locale = &ctx.locale;
        let choice = self.choice();
        let promised = self.promised();
        let dates = Vec::from_iter(promised.iter().map(|seat| seat.date));
        let with =
            [("dates", date_list::show(locale, &dates).into()), ("count", dates.len().into())];
        let is_request =
            self.seats.needs_approval(self.desk) || arrival::needs_admission(ctx, &self.costs);
        let id = if is_request { "planner-request" } else { "planner-book" };
        let named = amounts::label_for(locale, locale.t_with(id, &with), &self.costs);
        let summary = amounts::summary(locale, &self.costs, ctx.caller().map(|it| it.user));
        let has_summary = !summary.clone().into_string().is_empty();
        let total = locale.length(promised.iter().map(|seat| seat.time.length_ms()).sum());
        let is_shown = |date: &&LocalDate| self.shown.iter().any(|(other, _)| other == *date);

        html! {
            div #planner-foot data-part {
                @for date in choice.days.iter().filter(|date| !is_shown(date)) {
                    input type="hidden" name=(DAY) value=(date);
                }
                input type="hidden" name=(SHOWN) value=(choice.summary());
                @for seat in &promised { input type="hidden" name=(SEAT) value=(seat); }
                (consent::fields(&self.costs))

                @if let Some(alert) = alert { p.alert role="alert" { (alert) } }
                (summary)
                @if !has_summary && !promised.is_empty() {
                    p { (locale.t_with("planner-total", &[("time", total.into())])) }
                }

                button.main {
                    span {
                        @if !promised.is_empty() { span.named { (named) } }
                        span { (locale.t("planner-book-ticked")) }
                    }
                }
            }
        }
    }

    fn hall_name(&self, desk: &Desk) -> &str {
        let hall = self.seats.day.halls.iter().find(|hall| hall.id == desk.hall);
        hall.map_or("", |hall| hall.name.as_str())
    }
}
