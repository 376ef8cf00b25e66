//! A space's holidays, as a list in which each row opens its own form.
//!
//! A space stores single closed dates. Those that follow each other with one reason are one holiday.
//! A form changes only the dates that it names, so it needs no revision and undoes nobody's edit.

use std::ops::RangeInclusive;

use maud::{Html, html};
use mesto_api::{
    problem::Problem,
    spaces::wire::{ClosureBody, parse_minute, show_minute},
};
use mesto_booking::Instant;
use mesto_booking::model::SpaceDetails;
use mesto_booking::values::{Closure, DAY_MINUTES, LocalDate, Opening, Slug, gate};
use mesto_service::use_cases::{Holidays, OutsideHours};
use mesto_service::{Failure, FieldError};

use super::tabs::{self, SpaceView, Tab};
use super::{holiday_file, hours};
use crate::admin::{affected::CANCEL_BOOKINGS, context::AdminContext};
use crate::shared::{
    alert::alert, calls::with_retries, context::PageContext, dates::local_date, field::Field,
    flash::Flash, form::Form, layout::icon, locale::Locale,
};

pub(super) const PART: &str = "holiday";

const FIRST_DAY: &str = "holiday/date";
const LAST_DAY: &str = "holiday/until";
const REASON: &str = "holiday/reason";
/// The closed part of a half day, as `13:00-24:00`. It is blank for whole days.
const CLOSED: &str = "holiday/closed";
/// The holiday as it was saved. The form that adds one lacks these fields.
const OLD_FIRST_DAY: &str = "old/date";
const OLD_LAST_DAY: &str = "old/until";
const OLD_REASON: &str = "old/reason";
const OLD_CLOSED: &str = "old/closed";
/// The name of the button that removes a holiday.
const REMOVE: &str = "remove";

/// The most holidays that are listed outside a fold.
const MAX_UNFOLDED: usize = 7;

struct Holiday {
    first: LocalDate,
    last: LocalDate,
    reason: String,
    part: Option<Opening>,
}

fn holidays_of(closures: &[Closure]) -> Vec<Holiday> {
    let follows = |one: &Closure, next: &Closure| {
        (&one.reason, one.part) == (&next.reason, next.part)
            && one.date.plus_days(1) == Some(next.date)
    };
    let holiday = |run: &[Closure]| Holiday {
        first: run[0].date,
        last: run[run.len() - 1].date,
        reason: run[0].reason.as_ref().map_or_default(ToString::to_string),
        part: *run[0].part,
    };
    closures.chunk_by(follows).map(holiday).collect()
}

/// The closed part of a day as a form sends it.
pub(super) fn part_text(part: Option<Opening>) -> String {
    let times = part.map(|part| [part.opens_minute(), part.closes_minute()].map(show_minute));
    times.map_or_default(|times| times.join("-"))
}

fn part_in_words(locale: &Locale, part: Opening) -> String {
    let id = match (part.opens_minute(), part.closes_minute()) {
        (_, DAY_MINUTES) => "holiday-closed-from",
        (0, _) => "holiday-closed-until",
        _ => "holiday-closed-between",
    };
    let from = ("from", locale.minute(part.opens_minute()).into());
    locale.t_with(id, &[from, ("until", locale.minute(part.closes_minute()).into())])
}

/// The choice between a whole day and the usual half days. `chosen` is offered too.
pub(super) fn part_field(ctx: &PageContext, name: &str, label: String, chosen: &str) -> Field {
    let afternoons = (11..=18).map(|hour| (hour * 60, DAY_MINUTES));
    let mornings = (10..=14).map(|hour| (0, hour * 60));
    let mut parts: Vec<_> = afternoons.chain(mornings).collect();
    let own = chosen
        .split_once('-')
        .and_then(|(from, until)| parse_minute(from).zip(parse_minute(until)));
    parts.extend(own.filter(|own| !parts.contains(own)));
    parts.retain(|_| ctx.service().is_enabled(gate::HAS_HALF_DAYS));

    let parts = parts.into_iter().filter_map(|(from, until)| Opening::new(from, until).ok());
    let halves = parts.map(|part| (part_text(Some(part)), part_in_words(&ctx.locale, part)));
    let whole = (String::new(), ctx.locale.t("holiday-closed-all-day"));
    Field::select(name, label, [whole].into_iter().chain(halves), chosen)
}

/// A closure from the texts of a form.
pub(super) fn closure(date: String, reason: Option<String>, part: Option<&str>) -> ClosureBody {
    let times = part.map(|part| part.split_once('-').unwrap_or((part, "")));
    let (closed_from, closed_until) =
        times.map(|(from, until)| (from.into(), until.into())).unzip();
    ClosureBody { date, until: None, reason, closed_from, closed_until }
}

pub(super) fn card(view: &SpaceView<'_>, outside: &OutsideHours) -> Html {
    let locale = &view.ctx.locale;

    // Saving a holiday loads the page anew, which would drop the hours that wait to be saved.
    if view.returned(hours::PART).is_some() {
        return html! {
            section.card #holidays {
                h2 { (locale.t("holidays")) }
                p.fine { (locale.t("holidays-after-hours")) }
            }
        };
    }

    let details = &view.whole.space.details;
    let today = local_date(Instant::from_ms(view.ctx.service().now_ms()), &details.time_zone);

    let all = holidays_of(&details.closures);
    let (past, ahead) = all.split_at(all.partition_point(|holiday| holiday.last < today));
    let (next, later) = ahead.split_at(ahead.len().min(MAX_UNFOLDED));

    // If somebody else has removed the holiday of a refused form, its input stays under Add.
    let has_row = |form: &Form| all.iter().any(|holiday| is_form_of(form, holiday));
    let refused_new = view.refused(PART).filter(|(form, _)| !has_row(form));

    html! {
        section.card #holidays {
            h2 { (locale.t("holidays")) }
            details #add-holiday name="holiday" open[refused_new.is_some()] {
                summary { (icon("plus")) (locale.t("holiday-add")) }
                (form(view, None, refused_new))
            }
            (holiday_file::link(view))

            @if ahead.is_empty() { p.fine { (locale.t("holidays-none")) } }
            @for holiday in next { (row(view, holiday, outside)) }
            (fold(view, "holidays-later", later, outside))
            (fold(view, "holidays-past", past, outside))
        }
    }
}

fn is_form_of(form: &Form, holiday: &Holiday) -> bool {
    form.text(OLD_FIRST_DAY) == holiday.first.to_string()
}

fn refused_form<'a>(view: &SpaceView<'a>, holiday: &Holiday) -> Option<(&'a Form, &'a Problem)> {
    view.refused(PART).filter(|(form, _)| is_form_of(form, holiday))
}

fn fold(view: &SpaceView<'_>, message: &str, holidays: &[Holiday], outside: &OutsideHours) -> Html {
    let has_refusal = holidays.iter().any(|holiday| refused_form(view, holiday).is_some());
    html! {
        @if !holidays.is_empty() {
            details.more-holidays open[has_refusal] {
                summary { (view.ctx.locale.t_with(message, &[("count", holidays.len().into())])) }
                @for holiday in holidays { (row(view, holiday, outside)) }
            }
        }
    }
}

fn row(view: &SpaceView<'_>, holiday: &Holiday, outside: &OutsideHours) -> Html {
    let locale = &view.ctx.locale;
    let Holiday { first, last, reason, part } = holiday;
    let refused = refused_form(view, holiday);
    let booked: usize = outside.days.range(first..=last).map(|(_, day)| day.bookings).sum();

    html! {
        details.fold-row name="holiday" open[refused.is_some()] {
            summary {
                span.leaf aria-hidden="true" {
                    b { (first.day()) } (locale.t(&format!("month-{}-short", first.month())))
                }
                span.what {
                    b.user-text {
                        @if reason.is_empty() { (locale.t("hours-closed")) } @else { (reason) }
                    }
                    span.fine {
                        @if first == last {
                            (locale.date(*first))
                        } @else {
                            (locale.short_date(*first)) " – " (locale.short_date(*last))
                        }
                        @if let Some(part) = part { " · " (part_in_words(locale, *part)) }
                    }
                    @if booked > 0 {
                        span.tag.waiting {
                            (locale.t_with("holiday-booked", &[("count", booked.into())]))
                        }
                    }
                }
                (icon("down"))
            }
            (form(view, Some(holiday), refused))
        }
    }
}

/// Renders the form that changes the holiday `saved`, or else adds one.
fn form(view: &SpaceView<'_>, saved: Option<&Holiday>, refused: Option<(&Form, &Problem)>) -> Html {
    let ctx = view.ctx;
    let locale = &ctx.locale;
    let problem = refused.map(|(_, problem)| problem);
    let [first, last, reason, closed] = match (refused, saved) {
        (Some((form, _)), _) => [FIRST_DAY, LAST_DAY, REASON, CLOSED].map(|name| form.text(name)),
        (None, Some(saved)) => {
            // A single day has no last day, so that moving it takes one field.
            let last =
                if saved.last > saved.first { saved.last.to_string() } else { String::new() };
            [saved.first.to_string(), last, saved.reason.clone(), part_text(saved.part)]
        }
        (None, None) => Default::default(),
    };

    let first = Field::input("date", FIRST_DAY, locale.t("first-day")).value(first).required(true);
    let last = Field::input("date", LAST_DAY, locale.t("holiday-last-day")).value(last);
    let reason = Field::text(REASON, locale.t("holiday-reason")).value(reason);
    let closed = part_field(ctx, CLOSED, locale.t("holiday-closed"), &closed);

    html! {
        form.stack method="post" action=(view.path(Tab::Hours)) data-send {
            (ctx.hidden_fields())
            input type="hidden" name=(tabs::PART) value=(PART);
            @if let Some(saved) = saved {
                input type="hidden" name=(OLD_FIRST_DAY) value=(saved.first);
                input type="hidden" name=(OLD_LAST_DAY) value=(saved.last);
                input type="hidden" name=(OLD_REASON) value=(saved.reason);
                input type="hidden" name=(OLD_CLOSED) value=(part_text(saved.part));
            }

            (alert(ctx, problem))
            div.side-by-side { (first.show(ctx, problem)) (last.show(ctx, problem)) }
            (reason.show(ctx, problem))
            (closed.show(ctx, problem))
            div.buttons {
                button.main { (locale.t("save")) }
                @if saved.is_some() {
                    button.quiet name=(REMOVE) value="yes" formnovalidate { (locale.t("remove-do")) }
                }
            }
        }
    }
}

/// All closures of the space after this form.
pub(super) fn read(form: &Form, stored: &[Closure]) -> Result<Vec<ClosureBody>, Failure> {
    let old = dates(form, OLD_FIRST_DAY, OLD_LAST_DAY).ok();
    let new = if form.has(REMOVE) { None } else { Some(dates(form, FIRST_DAY, LAST_DAY)?) };

    // A date is closed only once, so the new holiday takes over those that it overlaps.
    let is_replaced = |date: LocalDate| {
        old.iter().chain(&new).any(|(first, last)| (*first..=*last).contains(&date))
    };
    let kept = stored.iter().filter(|closure| !is_replaced(closure.date)).map(ClosureBody::show);
    let added = new.map(|(first, last)| ClosureBody {
        until: Some(last.to_string()),
        ..closure(first.to_string(), form.optional(REASON), form.optional(CLOSED).as_deref())
    });

    Ok(kept.chain(added).collect())
}

/// The first and the last day in these fields. Without a last day, it is the first.
fn dates(form: &Form, first: &str, last: &str) -> Result<(LocalDate, LocalDate), Failure> {
    let parse = |name: &str| {
        let date = form.text(name).trim().parse::<LocalDate>();
        date.map_err(|_| Failure::field(&format!("/{name}"), "malformed", "choose a date"))
    };

    let first_day = parse(first)?;
    let last_day = if form.optional(last).is_some() { parse(last)? } else { first_day };
    if last_day < first_day {
        let why = "it must not be before the first day";
        return Err(Failure::field(&format!("/{last}"), "before_first", why));
    }
    Ok((first_day, last_day))
}

/// An error names a closure by its place among all. Those that were stored are valid, so this makes
/// it name a field of the form.
pub(super) fn point_at_field(error: &mut FieldError, form: &Form) {
    if !error.pointer.starts_with("/closures") {
        return;
    }

    let field = match form.optional(LAST_DAY) {
        _ if error.pointer.ends_with("/reason") => REASON,
        _ if error.pointer.contains("/closed_") => CLOSED,
        Some(_) => LAST_DAY,
        None => FIRST_DAY,
    };
    error.pointer = format!("/{field}");
}

/// The message after the form has cancelled bookings or removed a holiday. Its Undo adds that again.
pub(super) fn flash(ctx: &PageContext, form: &Form) -> Option<Flash> {
    if form.text(tabs::PART) == PART && form.has(CANCEL_BOOKINGS) {
        return Some(Flash::new(ctx.locale.t("holiday-saved-and-cancelled")));
    }

    let again = [
        (tabs::PART, PART.to_owned()),
        (FIRST_DAY, form.text(OLD_FIRST_DAY)),
        (LAST_DAY, form.text(OLD_LAST_DAY)),
        (REASON, form.text(OLD_REASON)),
        (CLOSED, form.text(OLD_CLOSED)),
    ];
    form.has(REMOVE)
        .then(|| Flash::new(ctx.locale.t("holiday-removed")).undo(form.path().to_owned(), again))
}

/// The days of the holiday that this form saves.
pub(super) fn saved_dates(form: &Form) -> Vec<RangeInclusive<LocalDate>> {
    if form.has(REMOVE) {
        return Vec::new();
    }
    let saved = dates(form, FIRST_DAY, LAST_DAY).ok();
    saved.map(|(first, last)| first..=last).into_iter().collect()
}

/// Saves a change of the closures. The bookings on `dates` are cancelled with it, if the form comes
/// from that button of their preview.
pub(super) async fn save(
    AdminContext { ctx, admin, .. }: &AdminContext,
    space: &str,
    form: &Form,
    dates: Vec<RangeInclusive<LocalDate>>,
    change: impl Fn(SpaceDetails) -> Result<SpaceDetails, Failure>,
) -> Result<Slug, Failure> {
    let holidays = Holidays { dates, cancels_bookings: form.has(CANCEL_BOOKINGS) };
    let saved = with_retries(|| {
        ctx.service().change_holidays(
            admin,
            form.write(),
            form.channel(),
            space,
            &holidays,
            &change,
        )
    });
    Ok(saved.await?.value.space.details.slug)
}
