//! The sheet's repetition: its fields, and the series that a form asks for.

use maud::{Html, html};
use mesto_api::bookings::series::wire::SeriesRequest;
use mesto_booking::model::{AllowanceSource, MAX_OCCURRENCES};
use mesto_booking::values::{LocalDate, TimeZoneName, gate};
use mesto_service::Failure;
use mesto_service::use_cases::bookings::series::recurrence::MAX_SPAN_DAYS;
use mesto_service::use_cases::{Day, NewBooking, NewSeries};

use super::whom::Whom;
use super::{OpenedFrom, Sheet, view::Shown};
use crate::shared::{context::PageContext, dates, field::Field, links};

pub(crate) const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
/// The field with the dates that the sheet has shown as skipped.
pub(super) const SKIPPED: &str = "skipped";

/// The box by which later dates may cost overage and use passes.
pub(crate) const ALLOW_OVERAGE: &str = "allow_overage";

const ONCE: &str = "once";
/// The repeat options: the name in forms and messages, the frequency and the interval.
pub(crate) const FREQUENCIES: [(&str, &str, u8); 5] = [
    ("week", "week", 1),
    ("fortnight", "week", 2),
    ("day", "day", 1),
    ("month", "month", 1),
    ("month-weekday", "month", 1),
];
/// The number of days from the first date to the suggested end.
const DAYS_OFFERED: i32 = 27;
/// The same for a monthly series: half a year.
const MONTHLY_DAYS_OFFERED: i32 = 180;
/// The field with the weekday of the date as it was shown.
const DATE_WEEKDAY: &str = "date_weekday";
/// The field with the suggested end as it was shown.
const USUAL_UNTIL: &str = "usual_until";

impl Sheet<'_> {
    /// Whether a series can have dates beyond the booking window.
    pub(super) fn can_roll(&self) -> bool {
        self.ctx.service().is_enabled(gate::STORES_SERIES_INTENT)
    }

    /// Whether the sheet can make a series: a new one, or one of the booking that it changes.
    pub(super) fn can_repeat(&self) -> bool {
        self.old_booking().is_none_or(|old| {
            let is_upcoming = old.interval.starts().as_ms() > self.ctx.service().now_ms();
            self.can_roll() && old.can_repeat() && old.is_active() && is_upcoming
        })
    }

    /// The name of the form's repeat option; `None` for a single booking.
    pub(super) fn every(&self) -> Option<String> {
        let is_customer = self.whom() == Whom::Customer && self.knows_customers();
        if !self.can_repeat() || (self.whom().is_guest() && !is_customer) {
            return None;
        }
        let usual = (self.opened_from == OpenedFrom::Repeat).then(|| "week".to_owned());
        self.form.optional("every").or(usual).filter(|every| every != ONCE)
    }

    /// The ticked weekdays of a series that begins on `first`. While only the weekday of the date
    /// is ticked, the tick follows the date.
    fn ticked_weekdays(&self, first: LocalDate) -> Vec<String> {
        let own = vec![weekday_of(first).to_owned()];
        match self.form.all("weekday") {
            [] => own,
            [only] if *only == self.form.text(DATE_WEEKDAY) => own,
            ticked => ticked.to_vec(),
        }
    }

    /// Suggests an end, which follows the date until somebody chooses another, or none.
    pub(super) fn suggest_until(&mut self, day: &Day) {
        let is_cleared = self.can_roll() && self.form.has("until") && self.form.has(USUAL_UNTIL);
        let is_chosen = match self.form.optional("until") {
            Some(typed) => typed != self.form.text(USUAL_UNTIL),
            None => is_cleared,
        };
        if !self.can_repeat() || is_chosen {
            return;
        }

        let mut usual = self.usual_until(day.date);
        if !self.can_roll() {
            usual = usual.min(day.last).max(day.date);
        }
        self.form.set("until", usual.to_string());
        self.form.set(USUAL_UNTIL, usual.to_string());
    }

    fn is_monthly(&self) -> bool {
        self.every().is_some_and(|every| every.starts_with("month"))
    }

    fn usual_until(&self, first: LocalDate) -> LocalDate {
        let days = if self.is_monthly() { MONTHLY_DAYS_OFFERED } else { DAYS_OFFERED };
        dates::plus_days(first, days).unwrap_or(first)
    }

    /// The form's end. Without scripts, it may still be the one that was suggested for weeks, which
    /// would give a monthly series a single date.
    fn typed_until(&self, first: LocalDate) -> Option<String> {
        let typed = self.form.optional("until")?;
        let is_untouched = typed == self.form.text(USUAL_UNTIL);
        if is_untouched && self.is_monthly() && self.can_roll() {
            return Some(self.usual_until(first).to_string());
        }
        Some(typed)
    }

    /// The last day of a series that begins on `first`; `None` if its field cannot be read.
    pub(super) fn last_day(&self, first: LocalDate) -> Option<LocalDate> {
        match self.typed_until(first) {
            Some(typed) => typed.parse().ok(),
            None => self.can_roll().then_some(LocalDate::LAST),
        }
    }

    /// Says that a series has more dates than are booked now.
    pub(super) fn rolling_note(&self, shown: &Shown) -> Html {
        let locale = &self.ctx.locale;
        let costs = &shown.preview.costs;
        let uses = &costs.uses;
        let has_overage = !costs.unpriced.is_empty()
            || costs.quote.as_ref().is_some_and(|quote| !quote.cost.paid.is_empty());
        let has_pass =
            uses.iter().any(|used| matches!(used.after.source, AllowanceSource::Pass(_)));

        let asks = self.ctx.service().is_enabled(gate::RETRIES_REFUSED_DATES);
        let needs_consent = (has_overage || has_pass) && self.whom() != Whom::Customer;
        let is_ticked = self.form.has(ALLOW_OVERAGE);
        let consent = Field::checkbox(ALLOW_OVERAGE, locale.t("series-allow-costs"), is_ticked)
            .hint(Some(locale.t("series-costs-hint")));
        let note = match self.last_day(shown.place.day().date) {
            Some(LocalDate::LAST) | None => locale.t("sheet-rolls-on"),
            Some(last) => {
                locale.t_with("sheet-rolls-until", &[("date", locale.short_date(last).into())])
            }
        };

        html! {
            @if shown.preview.rolls_on && !shown.preview.dates.is_empty() {
                p.exact.fine #sheet-rolls {
                    (note)
                    @if has_overage && !asks { " " (locale.t("sheet-rolls-overage")) }
                }
                @if asks && needs_consent { (consent.show(self.ctx, None)) }
            } @else if self.can_roll() && self.every().is_some() {
                p.exact.fine #sheet-rolls { (locale.t("sheet-no-end-hint")) }
            }
        }
    }

    /// The series that the form asks for, without its details; `None` for a single booking.
    pub(super) async fn wanted_series(
        &self,
        first: NewBooking,
        zone: &TimeZoneName,
    ) -> Result<Option<NewSeries>, Failure> {
        let Some(every) = self.every() else {
            return Ok(None);
        };
        let date = dates::local_date(first.starts_at, zone);

        let mut closures = Vec::new();
        let weekdays = match every.as_str() {
            "month" => Vec::new(),
            "month-weekday" => vec![weekday_of(date).to_owned()],
            "day" => {
                // That is each day on which the desk can be booked. Its zone may have other hours
                // and closures than the space.
                let space = self.ctx.service().rules_at(self.ctx.viewer(), first.desk).await?;
                let whole = space.details.closures.iter().filter(|closure| closure.part.is_none());
                closures.extend(whole.map(|closure| closure.date));
                let hours = &space.details.opening_hours;
                let open = (0..WEEKDAYS.len()).filter(|day| !hours.of_weekday(*day).is_empty());
                Vec::from_iter(open.map(|day| WEEKDAYS[day].to_owned()))
            }
            _ => self.ticked_weekdays(date),
        };

        let frequency = FREQUENCIES.iter().find(|(name, ..)| *name == every);
        let request = SeriesRequest {
            desk: Some(first.desk.to_string()),
            starts_at: Some(links::instant(first.starts_at)),
            ends_at: first.ends_at.map(links::instant),
            every: frequency.map(|(_, unit, _)| (*unit).to_owned()),
            interval: frequency.map(|(.., interval)| *interval),
            weekdays: (!weekdays.is_empty()).then_some(weekdays),
            except: self.form.all("except").to_vec(),
            until: self.typed_until(date),
            // A shorter form that lacks the field has not asked for a series without an end.
            rolling: self.can_roll() && (self.is_whole_sheet() || self.typed_until(date).is_some()),
            allow_overage: self.form.has(ALLOW_OVERAGE),
            ..SeriesRequest::default()
        };
        let mut series = NewSeries { user: first.user, ..request.parse()? };
        series.except.extend(closures);
        Ok(Some(series))
    }

    /// The dates of a series up to the form's end, before any is skipped.
    pub(super) fn dates_of(&self, series: &NewSeries, zone: &TimeZoneName) -> Vec<LocalDate> {
        let first = dates::local_date(series.starts_at, zone);
        let until = self.last_day(first);
        let mut dates = series.pattern.dates(first);
        dates.retain(|date| Some(*date) <= until && !series.except.contains(date));
        dates
    }

    /// Says why a series that begins on `first` cannot have the form's end, and names the limit.
    pub(super) fn until_error(&self, first: LocalDate, dates: &[LocalDate]) -> Option<String> {
        let locale = &self.ctx.locale;
        let with_date = |id, date| locale.t_with(id, &[("date", locale.short_date(date).into())]);
        let until = self.last_day(first);
        if self.can_roll() {
            return dates.is_empty().then(|| with_date("sheet-until-no-date", first));
        }

        if dates.len() > MAX_OCCURRENCES {
            let last = locale.short_date(dates[MAX_OCCURRENCES - 1]);
            let limit = [("max", MAX_OCCURRENCES.into()), ("date", last.into())];
            return Some(locale.t_with("sheet-until-too-many", &limit));
        }
        let furthest = first.plus_days(MAX_SPAN_DAYS)?;
        if until.is_none_or(|until| until > furthest) {
            return Some(with_date("sheet-until-too-far", furthest));
        }
        dates.is_empty().then(|| with_date("sheet-until-no-date", first))
    }

    /// The style hides the end and the weekdays where the chosen option has none.
    pub(super) fn repeat_fields(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let date = shown.place.day().date;
        let weekdays = self.ticked_weekdays(date);
        let has_own_weekday = weekdays == [weekday_of(date)];

        // "Every Tuesday" is true only while the date is a Tuesday, so only a script shows it.
        let weekday = [("weekday", weekday_of(date).into())];
        let exact = |name| match name {
            "week" if has_own_weekday => Some(locale.t_with("sheet-every-weekday", &weekday)),
            _ => None,
        };
        let chosen = self.every().unwrap_or_else(|| ONCE.to_owned());
        let options = html! {
            @for name in [ONCE].into_iter().chain(FREQUENCIES.map(|(name, ..)| name)) {
                option value=(name) selected[name == chosen] data-exact=[exact(name)] {
                    (locale.t(&format!("series-every-{name}")))
                }
            }
        };
        let every = Field::select_of("every", locale.t("series-every"), options);

        html! {
            div.sheet-pair {
                (every.errors_at("/weekdays").show(ctx, shown.problem()))
                (self.until_field(shown))
            }
            input type="hidden" name=(DATE_WEEKDAY) value=(weekday_of(date));
            @for name in [USUAL_UNTIL, "except"] {
                @for value in self.form.all(name) { input type="hidden" name=(name) value=(value); }
            }
            details.sheet-weekdays open[!has_own_weekday] {
                summary.sheet-aside { (locale.t("sheet-more-weekdays")) }
                (weekday_chips(ctx, &weekdays))
            }
        }
    }

    pub(super) fn until_field(&self, shown: &Shown) -> Html {
        Field::input("date", "until", self.ctx.locale.t("sheet-until"))
            .value(self.form.text("until"))
            .attribute("autocomplete", "on")
            .error(shown.preview.until_error.clone())
            .hint(shown.clash("until"))
            .class("until")
            .show(self.ctx, shown.problem())
    }
}

/// A date's weekday, as forms name it.
pub(super) fn weekday_of(date: LocalDate) -> &'static str {
    WEEKDAYS[usize::from(date.weekday())]
}

pub(crate) fn weekday_chips(ctx: &PageContext, ticked: &[String]) -> Html {
    html! {
        fieldset.chips.weekdays {
            legend.vh { (ctx.locale.t("series-weekdays")) }
            @for (number, name) in WEEKDAYS.iter().enumerate() {
                label.chip {
                    input type="checkbox" name="weekday" value=(name)
                        checked[ticked.iter().any(|day| day == name)];
                    span { (ctx.locale.t(&format!("weekday-{}-short", number + 1))) }
                }
            }
        }
    }
}
