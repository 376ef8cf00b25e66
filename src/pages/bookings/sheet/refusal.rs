//! Refusals on the sheet.
//!
//! Each stands beside its cause, with the ways out of it: another desk, the waitlist, or a shorter
//! time. These are buttons of the sheet's own form, so its input stays.

use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::Interval;
use mesto_booking::model::Desk;
use mesto_booking::values::LocalDate;
use mesto_service::RefusedPart;
use mesto_service::shared::{Costs, MAX_ALTERNATIVES};
use mesto_service::use_cases::Day;

use super::repeat::SKIPPED;
use super::time::ClockTime;
use super::view::Shown;
use super::whom::Whom;
use super::{APPLY, Sheet};
use crate::bookings::waitlist;
use crate::memberships::amounts;
use crate::shared::alert::{alert, alert_with};
use crate::shared::context::PageContext;
use crate::shared::layout::icon;
use crate::shared::{dates, errors};
use crate::spaces::{DeskState, TimeRange, refusal_title};

/// The button that joins the waitlist with the sheet's details.
pub(super) const WAIT: &str = "wait";
/// The most desks that are checked against the rules to find the alternatives.
const MAX_TRIED: usize = 12;
/// The most skipped dates that one line lists.
const MAX_LISTED_DATES: usize = 3;

/// The part of the sheet that a refusal is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Cause {
    Time,
    Desk,
    People,
    /// The booking as a whole.
    Other,
}

impl Cause {
    pub(super) fn of(problem: &Problem) -> Self {
        match problem.code() {
            Code::OffGrid
            | Code::OutsideOpeningHours
            | Code::Closed
            | Code::InThePast
            | Code::TooShortNotice
            | Code::TooFarAhead
            | Code::TooLong
            | Code::TooShort
            | Code::UserAlreadyBooked
            | Code::QuotaExceeded => Self::Time,
            Code::DeskInactive | Code::NotInPlan => Self::Desk,
            _ if is_taken(problem) => Self::Desk,
            Code::OverCapacity => Self::People,
            _ => Self::Other,
        }
    }
}

/// Whether somebody else has the desk, so that another desk or waiting may help.
fn is_taken(problem: &Problem) -> bool {
    matches!(
        problem.code(),
        Code::SlotTaken | Code::BufferRequired | Code::DeskBlocked | Code::DeskAssigned
    )
}

/// The visitor's own booking that is in the way.
fn own_booking(problem: &Problem) -> Option<&str> {
    problem.member("booking").and_then(serde_json::Value::as_str)
}

impl Sheet<'_> {
    /// The refusal that is about this part of the sheet, if there is one.
    pub(super) fn refusal_at(&self, shown: &Shown, cause: Cause) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let Some(problem) = shown.refusal().filter(|problem| Cause::of(problem) == cause) else {
            return html! {};
        };
        let (Some((desk, time)), false) = (&shown.place.chosen, cause == Cause::Other) else {
            return self.general_refusal(shown, problem);
        };

        html! {
            div.alert.sheet-refusal role="alert" data-code=(problem.code().as_str()) {
                strong { (refusal_title(locale, problem, desk.kind())) }
                p { (self.explanation(shown, desk, problem)) }
                @if let Some(own) = own_booking(problem) {
                    p { a href={ "/bookings/" (own) } { (locale.t("see-that-booking")) } }
                }
                @if problem.code() == Code::QuotaExceeded {
                    (self.shorter_time(shown.place.day(), desk, *time))
                }
                @if cause != Cause::Time && own_booking(problem).is_none() {
                    (self.alternatives(shown, desk, *time))
                }
            }
            @if is_taken(problem) && own_booking(problem).is_none() {
                (self.waitlist_fold(shown.place.day(), desk, &shown.preview.costs))
            }
        }
    }

    fn general_refusal(&self, shown: &Shown, problem: &Problem) -> Html {
        let ctx = self.ctx;
        html! {
            @if self.changed_series().is_some() && problem.code() == Code::Conflicts {
                div.alert role="alert" {
                    strong { (ctx.locale.t("series-not-changed")) }
                    (in_the_way(ctx, &shown.feedback.parts))
                }
            } @else if problem.code() == Code::EmailUnverified
                && !problem.is_anothers()
                && shown.unverified.is_some()
            {
                // The usual alert links to the profile, which would leave the sheet.
                div.alert role="alert" {
                    strong { (errors::title(&ctx.locale, problem)) }
                    (self.verification_offer(shown))
                }
            } @else if problem.code() == Code::UpgradePending {
                (alert_with(ctx, Some(problem), &html! { p { (ctx.locale.t("sheet-without-details")) } }))
            } @else {
                (alert(ctx, Some(problem)))
                @if shown.preview.skipped.is_empty() { (in_the_way(ctx, &shown.feedback.parts)) }
            }
        }
    }

    /// Explains a refusal, with the limit where the problem itself does not carry it.
    fn explanation(&self, shown: &Shown, desk: &Desk, problem: &Problem) -> String {
        let locale = &self.ctx.locale;
        let day = shown.place.day();
        let lengths = shown.place.lengths;
        let with_length = |id, ms| locale.t_with(id, &[("time", locale.length(ms).into())]);

        let with_limit = match problem.code() {
            Code::TooShort => Some(with_length("sheet-at-least", lengths.shortest_ms)),
            Code::TooLong => lengths.longest_ms.map(|ms| with_length("sheet-at-most", ms)),
            Code::TooFarAhead if day.date > day.last => {
                let last = [("date", locale.short_date(day.last).into())];
                Some(locale.t_with("sheet-open-until", &last))
            }
            Code::Closed => day.closure.clone().flatten().map(String::from),
            Code::OverCapacity => desk.capacity.get().map(|seats| {
                let desk = ("desk", desk.label.to_string().into());
                locale.t_with("sheet-seats", &[desk, ("count", seats.into())])
            }),
            _ => None,
        };
        with_limit.unwrap_or_else(|| errors::explanation(locale, problem))
    }

    /// Buttons that choose other desks which are free at this time and large enough.
    fn alternatives(&self, shown: &Shown, chosen: &Desk, time: TimeRange) -> Html {
        let ctx = self.ctx;
        let day = shown.place.day();
        let Ok(interval) = Interval::new(time.from, time.to) else {
            return html! {};
        };

        let free = day.desks.iter().filter(|(desk, cells)| {
            let is_like = desk.kind() == chosen.kind() && desk.id != chosen.id;
            is_like && shown.people.fit_into(desk) && time.state(day, cells) == DeskState::Free
        });
        let mut free = Vec::from_iter(free.map(|(desk, _)| desk));
        let distance = |desk: &Desk| {
            let across = u64::from(desk.at.x.abs_diff(chosen.at.x));
            let down = u64::from(desk.at.y.abs_diff(chosen.at.y));
            across * across + down * down
        };
        free.sort_by_key(|desk| (desk.hall != chosen.hall, distance(desk)));

        // The rules of a guest or of another member are checked once the desk is chosen.
        let moving = self.old_booking().map(|old| old.id);
        let is_allowed = |desk: &&Desk| match (self.whom(), ctx.caller()) {
            (Whom::Me, Some(caller)) => {
                ctx.service().refusal_of_move(caller, moving, desk.id, interval).is_none()
            }
            _ => true,
        };
        let offered = free.into_iter().take(MAX_TRIED).filter(is_allowed).take(MAX_ALTERNATIVES);
        let offered = Vec::from_iter(offered);

        html! {
            @if !offered.is_empty() {
                div.alternatives role="group" aria-labelledby="alternatives" {
                    span #alternatives { (ctx.locale.t("alternatives")) }
                    @for desk in offered {
                        button.small name=(APPLY) value={ "desk:" (desk.id) } formnovalidate {
                            (desk.label)
                        }
                    }
                }
            }
        }
    }

    /// For a booking of the visitor's that is over their allowance, the button that shortens it to
    /// what is left.
    fn shorter_time(&self, day: &Day, desk: &Desk, time: TimeRange) -> Html {
        let fitting = || {
            let percent = u64::from(desk.charge_percent().unwrap_or(100));
            let fitting_ms = (day.allowance_ms.get(&desk.kind())? * 100).checked_div(percent)?;
            let allowance_ends = time.from.plus_ms(fitting_ms);
            let slot_ends = day.slots_of(desk).map(|slot| slot.interval.ends());
            let end = slot_ends.filter(|at| *at <= allowance_ends).max()?;
            Interval::new(time.from, end).ok().filter(|part| part.ends() < time.to)
        };

        let locale = &self.ctx.locale;
        let zone = &day.space.details.time_zone;
        html! {
            @if self.is_own_single() && let Some(part) = fitting() {
                @let end = ClockTime::of_end(part.ends(), day.date, zone);
                @let when = [("when", locale.span(part, zone).into())];
                button.small name=(APPLY) value={ "ends_at:" (end) } formnovalidate {
                    (locale.t_with("sheet-shorten", &when))
                }
            }
        }
    }

    fn waitlist_fold(&self, day: &Day, desk: &Desk, costs: &Costs) -> Html {
        let locale = &self.ctx.locale;
        let join = amounts::label_for(locale, locale.t("wait-join"), costs);

        html! {
            @if self.is_own_single() {
                // It is open once the sheet has come back with what a place would cost.
                details.sheet-fold #sheet-wait open[costs.is_upper_limit] {
                    summary { (locale.t("wait-title")) (icon("down")) }
                    div.stack {
                        p.fine { (locale.t("wait-why")) }
                        (waitlist::choices(self.ctx, day, Some(desk), desk.kind(), &self.form))
                        button name=(WAIT) value="yes" { (icon("clock")) (join) }
                    }
                }
            }
        }
    }

    /// The dates of a series that will not be booked, with one line for each reason.
    pub(super) fn skipped_dates(&self, shown: &Shown) -> Html {
        let mut by_reason = Vec::<(&str, Vec<LocalDate>)>::new();
        for (date, reason) in &shown.preview.skipped {
            match by_reason.iter_mut().find(|(other, _)| other == reason) {
                Some((_, dates)) => dates.push(*date),
                None => by_reason.push((reason, vec![*date])),
            }
        }

        html! {
            @for (date, _) in &shown.preview.skipped {
                input type="hidden" name=(SKIPPED) value=(date);
            }
            @for (reason, dates) in by_reason {
                p.sheet-note.skipped role="status" {
                    (icon("skipped"))
                    span.user-text { strong { (self.skipped_lead(&dates)) } " " (reason) }
                }
            }
        }
    }

    fn skipped_lead(&self, dates: &[LocalDate]) -> String {
        let locale = &self.ctx.locale;
        let texts = Vec::from_iter(dates.iter().map(|date| locale.short_date(*date)));
        match &texts[..] {
            [only] => locale.t_with("sheet-skipped-date", &[("date", only.as_str().into())]),
            [first, .., last] if texts.len() > MAX_LISTED_DATES => locale.t_with(
                "sheet-skipped-range",
                &[
                    ("count", texts.len().into()),
                    ("first", first.as_str().into()),
                    ("last", last.as_str().into()),
                ],
            ),
            _ => locale.t_with("sheet-skipped-dates", &[("dates", texts.join("; ").into())]),
        }
    }
}

/// Renders every refused date of a series with its reason and alternatives.
pub(crate) fn in_the_way(ctx: &PageContext, parts: &[RefusedPart]) -> Html {
    let locale = &ctx.locale;
    let alternatives = |part: &RefusedPart| {
        let labels = Vec::from_iter(part.alternatives.iter().map(|(_, label)| label.as_str()));
        locale.t_with("series-free-then", &[("desks", labels.join(", ").into())])
    };

    html! {
        @if !parts.is_empty() {
            ul.in-the-way {
                @for part in parts {
                    li {
                        @if let Some((interval, zone)) = &part.when {
                            @let date = dates::local_date(interval.starts(), zone);
                            strong { (locale.short_date(date)) } " "
                        }
                        (errors::of_part(locale, part))
                        @if !part.alternatives.is_empty() { span.fine { " " (alternatives(part)) } }
                    }
                }
            }
        }
    }
}
