//! The sheet's repetition: its fields, its total, and the series that a form asks for.

use maud::{Markup, html};
use mesto_api::{bookings::wire::series::SeriesRequest, problem::Problem};
use mesto_booking::{
    bookings::group_and_series::MAX_OCCURRENCES,
    ids::DeskId,
    spaces::{
        calendar::LocalDate,
        layout::{Desk, Space},
    },
};
use mesto_service::{
    Failure, RefusedPart,
    bookings::{booking::NewBooking, series::NewSeries},
    spaces::day::Day,
};

use super::{OpenedFrom, Sheet};
use crate::{
    shared::{context::PageContext, dates, errors, input::Input, links},
    spaces::TimeRange,
};

pub(crate) const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
const ONCE: &str = "once";
/// The repeat options: the name in forms and messages, the frequency and the interval.
const FREQUENCIES: [(&str, &str, u8); 5] = [
    ("week", "week", 1),
    ("fortnight", "week", 2),
    ("day", "day", 1),
    ("month", "month", 1),
    ("month-weekday", "month", 1),
];
/// The number of days from the first date to the suggested end.
const DAYS_OFFERED: i32 = 27;

impl Sheet<'_> {
    /// The name of the form's repeat option; `None` for a single booking.
    pub(super) fn every(&self) -> Option<String> {
        let usual = (self.entry == OpenedFrom::Repeat).then(|| "week".to_owned());
        self.form.optional("every").or(usual).filter(|it| {
            it != ONCE && self.old.is_none() && self.whom() != super::whom::Whom::Guest
        })
    }

    /// Whether a weekday, counted from Monday, is ticked in a series that begins on `first`. While only the weekday of the date is
    /// ticked, the tick follows the date.
    fn has_weekday(&self, first: LocalDate, number: usize) -> bool {
        match self.form.all("weekday") {
            [only] if *only == self.form.text("date_weekday") => {
                usize::from(first.weekday()) == number
            }
            [] => usize::from(first.weekday()) == number,
            ticked => ticked.iter().any(|it| it == WEEKDAYS[number]),
        }
    }

    fn until(&self, day: &Day) -> String {
        let usual =
            dates::plus_days(day.date, DAYS_OFFERED).map_or(day.last, |date| date.min(day.last));
        let typed = self.form.optional("until").filter(|it| *it != self.form.text("usual_until"));
        typed.unwrap_or_else(|| usual.to_string())
    }

    /// The dates that the form asks for. Days on which the desk is closed may make them fewer.
    pub(super) fn dates(&self, day: &Day, time: TimeRange) -> Vec<LocalDate> {
        let Some(every) = self.every() else {
            return vec![day.date];
        };
        let until = self.until(day);
        let request = SeriesRequest {
            desk: DeskId::from_number(0).to_string(),
            starts_at: links::instant(time.from),
            until: Some(until.clone()),
            ..repeating(&every, day.date, |number| self.has_weekday(day.date, number))
        };
        let mut dates = request.parse().map(|it| it.pattern.dates(day.date)).unwrap_or_default();
        dates.retain(|date| {
            until.parse().is_ok_and(|until| *date <= until)
                && !self.form.all("except").contains(&date.to_string())
        });
        dates
    }

    /// The style shows the weekdays and the end only for a booking that repeats.
    pub(super) fn repeat_fields(&self, day: &Day, problem: Option<&Problem>) -> Markup {
        let (ctx, locale) = (self.ctx, &self.ctx.locale);
        let chosen = self.every().unwrap_or_else(|| ONCE.to_owned());
        let until = Input {
            name: "until",
            label: locale.t("series-until"),
            kind: "date",
            complete: "off",
            value: self.until(day),
            hint: Some(locale.t_with("series-until-hint", &[("max", MAX_OCCURRENCES.into())])),
            required: false,
        };
        let is_usual =
            self.form.optional("until").is_none_or(|it| it == self.form.text("usual_until"));
        html! { @if self.old.is_none() {
            fieldset.chips.every data-applies { legend { (locale.t("series-every")) }
                @for name in [ONCE].into_iter().chain(FREQUENCIES.map(|(name, ..)| name)) {
                    label.chip { input type="radio" name="every" value=(name) checked[name == chosen]; span { (locale.t(&format!("series-every-{name}"))) } }
                }
            }
            div.repeats #sheet-repeats data-part data-applies {
                input type="hidden" name="date_weekday" value=(WEEKDAYS[usize::from(day.date.weekday())]);
                @if is_usual { input type="hidden" name="usual_until" value=(until.value); }
                (weekday_chips(ctx, |number| self.has_weekday(day.date, number)))
                (until.show(ctx, problem))
            }
        } }
    }

    /// The number of bookings that the form asks for, their length together, and what is left of the member's allowance.
    pub(super) fn total(&self, day: &Day, desk: &Desk, time: TimeRange) -> String {
        let (locale, count) = (&self.ctx.locale, self.dates(day, time).len());
        let length = locale.length(time.to.ms_since(time.from) * count as u64);
        let total =
            locale.t_with("series-total", &[("count", count.into()), ("time", length.into())]);
        match day.allowance_ms.get(&desk.kind()).filter(|_| self.whom() == super::whom::Whom::Me) {
            Some(left) => format!(
                "{total} {}",
                locale.t_with("series-left", &[("time", locale.length(*left).into())])
            ),
            None => total,
        }
    }

    /// The series of a sent form, without its details.
    pub(super) async fn series(
        &self,
        every: &str,
        space: &Space,
        first: NewBooking,
    ) -> Result<NewSeries, Failure> {
        let date = dates::local_date(first.starts_at, &space.details.time_zone);
        let mut request = SeriesRequest {
            desk: first.desk.to_string(),
            starts_at: links::instant(first.starts_at),
            ends_at: first.ends_at.map(links::instant),
            except: self.form.all("except").to_vec(),
            until: self.form.optional("until"),
            ..repeating(every, date, |number| self.has_weekday(date, number))
        };
        let mut closures = Vec::new();
        if every == "day" {
            // "Every day" is each day on which the desk can be booked. Its zone may have other hours and closures than the space.
            let details =
                &self.ctx.service().rules_at(self.ctx.viewer(), first.desk).await?.details;
            let open =
                (0..WEEKDAYS.len()).filter(|it| !details.opening_hours.of_weekday(*it).is_empty());
            request.weekdays = Some(Vec::from_iter(open.map(|it| WEEKDAYS[it].to_owned())))
                .filter(|it| !it.is_empty());
            closures.extend(details.closures.iter().map(|it| it.date));
        }
        let mut wanted = NewSeries { user: first.user, ..request.parse()? };
        wanted.except.extend(closures);
        Ok(wanted)
    }
}

/// `is_ticked` takes a weekday's number from Monday.
pub(crate) fn weekday_chips(ctx: &PageContext, is_ticked: impl Fn(usize) -> bool) -> Markup {
    html! { fieldset.chips.weekdays { legend { (ctx.locale.t("series-weekdays")) }
        @for (number, name) in WEEKDAYS.iter().enumerate() {
            label.chip {
                input type="checkbox" name="weekday" value=(name) checked[is_ticked(number)];
                span { (ctx.locale.t(&format!("weekday-{}-short", number + 1))) }
            }
        }
    } }
}

/// Renders every refused occurrence with its reason and alternatives.
pub(crate) fn in_the_way(ctx: &PageContext, parts: &[RefusedPart]) -> Markup {
    let locale = &ctx.locale;
    html! {
        @if !parts.is_empty() {
            ul.in-the-way {
                @for part in parts {
                    li {
                        @if let Some((interval, zone)) = &part.when {
                            strong { (locale.short_date(dates::local_date(interval.starts(), zone))) } " "
                        }
                        (errors::of_part(locale, part))
                        @if !part.alternatives.is_empty() {
                            @let labels: Vec<&str> = part.alternatives.iter().map(|(_, label)| label.as_str()).collect();
                            span.fine { " " (locale.t_with("series-free-then", &[("desks", labels.join(", ").into())])) }
                        }
                    }
                }
            }
        }
    }
}

/// The part of a request that says how it repeats. `is_ticked` takes a weekday's number from Monday.
fn repeating(every: &str, first: LocalDate, is_ticked: impl Fn(usize) -> bool) -> SeriesRequest {
    let frequency = FREQUENCIES.iter().find(|(name, ..)| *name == every);
    let is_wanted = |number: &usize| match every {
        "day" | "month" => false,
        "month-weekday" => *number == usize::from(first.weekday()),
        _ => is_ticked(*number),
    };
    let weekdays =
        Vec::from_iter((0..WEEKDAYS.len()).filter(is_wanted).map(|it| WEEKDAYS[it].to_owned()));
    SeriesRequest {
        every: frequency.map(|(_, unit, _)| (*unit).to_owned()),
        interval: frequency.map(|(.., interval)| *interval),
        weekdays: (!weekdays.is_empty()).then_some(weekdays),
        ..SeriesRequest::default()
    }
}
