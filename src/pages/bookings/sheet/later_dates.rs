//! The sheet's change of several dates of a series.
//!
//! The user chooses between one date, the dates from it on, and all.
//!
//! Those dates get only what was edited, since each may have a place and an agenda of its own. A
//! sheet that is saved untouched, or was opened from a drag, gives them this date's place.

use axum::body::Body;
use axum::http::Response;
use maud::{Html, html};
use mesto_api::bookings::series::wire::SeriesChangeRequest;
use mesto_booking::Refusal;
use mesto_booking::model::{Booking, Frequency, Person};
use mesto_booking::values::{
    Added, BookingId, Change, DAY_MINUTES, DeskId, LocalDate, SeriesId, gate,
};
use mesto_service::Failure;
use mesto_service::shared::schedule::at_clock;
use mesto_service::shared::{Costs, LocalTime};
use mesto_service::use_cases::{BookingWithPlace, Bound, DateInSeries, NewBooking, SeriesEdit};

use super::Sheet;
use super::agreed_amount::{self, AGREED_AMOUNT};
use super::repeat::{WEEKDAYS, weekday_chips, weekday_of};
use super::submit::Order;
use super::view::Shown;
use crate::bookings::series;
use crate::bookings::series::rolling;
use crate::meetings::details::Asked;
use crate::meetings::people_list::{PERSON, TYPED};
use crate::meetings::questions;
use crate::shared::calls::with_retries;
use crate::shared::draft::first;
use crate::shared::field::Field;
use crate::shared::flash::Flash;
use crate::shared::form::ANSWER_PREFIX;
use crate::spaces::TimeRange;

const SCOPE: &str = "scope";
/// The box by which a change leaves out the dates that are refused.
pub(crate) const SKIP_CONFLICTS: &str = "skip_conflicts";

/// The field of a sheet that was opened to take the other dates along with one that has moved.
pub(super) const FOLLOW: &str = "follow";

/// The dates of a series that a change applies to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    One,
    Later,
    All,
}

impl Scope {
    const ALL: [Self; 3] = [Self::One, Self::Later, Self::All];

    /// Its name in forms and messages.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::One => "one",
            Self::Later => "later",
            Self::All => "all",
        }
    }
}

/// The sheet that changes a series, beginning with the values of this booking.
pub(crate) fn link(booking: BookingId, scope: Scope) -> String {
    format!("/bookings/{booking}/edit?{SCOPE}={}", scope.name())
}

fn weekdays_of(series: &DateInSeries) -> Vec<String> {
    let days = series.template.rule.weekdays.iter();
    Vec::from_iter(days.map(|day| WEEKDAYS[usize::from(day)].to_owned()))
}

/// The series' end as its field holds it, which is empty if there is none.
fn until_of(series: &DateInSeries) -> String {
    let until = series.series.rule.until;
    if until == LocalDate::LAST { String::new() } else { until.to_string() }
}

fn is_monthly(series: &DateInSeries) -> bool {
    matches!(series.template.rule.frequency, Frequency::Monthly(..))
}

impl Sheet<'_> {
    fn scope(&self) -> Scope {
        let chosen = self.form.text(SCOPE);
        Scope::ALL.into_iter().find(|scope| scope.name() == chosen).unwrap_or(Scope::One)
    }

    /// The series, if the form changes other dates of it too.
    pub(super) fn changed_series(&self) -> Option<&DateInSeries> {
        if self.scope() == Scope::One { None } else { self.series.as_ref() }
    }

    /// The series' weekdays and end, as the fields hold them.
    pub(super) fn series_fields(&self) -> impl Iterator<Item = (&'static str, Vec<String>)> {
        self.series.iter().flat_map(|series| {
            let weekdays = if is_monthly(series) { Vec::new() } else { weekdays_of(series) };
            [("weekday", weekdays), ("until", vec![until_of(series)])]
        })
    }

    /// Whether the series has other weekdays or another end than when the sheet was opened. That
    /// gives the booking no new version.
    fn has_stale_dates(&self) -> bool {
        let mut fields = self.series_fields();
        self.form.has(&first("until"))
            && fields.any(|(name, values)| self.form.all(&first(name)) != values)
    }

    /// The ticked weekdays, or else the series' own.
    fn weekdays(&self, series: &DateInSeries) -> Vec<String> {
        match self.form.all("weekday") {
            [] => weekdays_of(series),
            ticked => ticked.to_vec(),
        }
    }

    /// The form's end, or else the series' own. It is empty if the visitor has cleared its field.
    fn until(&self, series: &DateInSeries) -> String {
        let was_shown = self.form.has("until") && self.form.has(&first("until"));
        match self.form.optional("until") {
            None if was_shown && self.can_roll() => String::new(),
            typed => typed.unwrap_or_else(|| until_of(series)),
        }
    }

    /// Whether the other dates keep their times and desks: the form leaves those of this date as
    /// they are, and edits something else.
    pub(super) fn keeps_places(&self, desk: DeskId, time: TimeRange) -> bool {
        let is_edited = |name: &str| {
            let lines = |name: &str| {
                Vec::from_iter(self.form.all(name).iter().flat_map(|text| text.trim().lines()))
            };
            self.form.has(name) && self.form.has(&first(name)) && lines(name) != lines(&first(name))
        };
        let names = self.form.pairs().map(|(name, _)| name);
        let answers = names.filter(|name| name.starts_with(ANSWER_PREFIX));
        let has_typed_people = TYPED.iter().any(|name| self.form.optional(name).is_some());
        let edits_others = has_typed_people
            || self.form.all(PERSON) != self.form.all(&first(PERSON))
            || answers
                .chain(["title", "description", "until", "weekday", AGREED_AMOUNT])
                .any(is_edited);
        self.changed_series().is_some()
            && !self.form.has(FOLLOW)
            && self.stays(desk, time)
            && edits_others
    }

    /// The choices on which the dates of a changed series depend.
    pub(super) fn choice_of_dates(&self) -> Option<(Scope, Vec<String>, String)> {
        let series = self.changed_series()?;
        Some((self.scope(), self.weekdays(series), self.until(series)))
    }

    /// The style hides the weekdays and the end unless other dates change.
    pub(super) fn scope_fields(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let Some(series) = &self.series else {
            return html! {};
        };

        let option = |scope: Scope| {
            (scope.name().to_owned(), locale.t(&format!("series-scope-{}", scope.name())))
        };
        let scope = Field::select(
            SCOPE,
            locale.t("series-scope"),
            Scope::ALL.map(option),
            self.scope().name(),
        );
        let has_dates = ctx.service().is_enabled(gate::HAS_SERIES_DETAILS);

        html! {
            div.sheet-pair {
                (scope.errors_at("/weekdays").errors_at("/from").show(ctx, shown.problem()))
                @if has_dates { (self.until_field(shown)) }
            }
            @if self.form.has(FOLLOW) { input type="hidden" name=(FOLLOW) value="yes"; }
            @if has_dates && !is_monthly(series) { (weekday_chips(ctx, &self.weekdays(series))) }
            @if self.changed_series().is_some() { (self.skip_box(shown)) }
        }
    }

    /// The box that skips the dates which are in the way, once some were.
    fn skip_box(&self, shown: &Shown) -> Html {
        let is_ticked = self.form.optional(SKIP_CONFLICTS).is_some();
        let label = self.ctx.locale.t("series-skip-conflicts");
        html! {
            @if self.can_roll() && (is_ticked || !shown.feedback.parts.is_empty()) {
                (Field::checkbox(SKIP_CONFLICTS, label, is_ticked).show(self.ctx, None))
            }
        }
    }

    /// The new weekdays, if they change. Another date in the same week takes the place of its
    /// weekday, as in a calendar app. `present` is the day that the booking is on.
    fn new_weekdays(
        &self,
        series: &DateInSeries,
        present: LocalDate,
        new: LocalDate,
    ) -> Result<Option<Vec<String>>, Failure> {
        let own = weekdays_of(series);
        let mut weekdays = self.weekdays(series);

        let from = weekday_of(series.date).to_owned();
        let to = weekday_of(new).to_owned();
        let rule = &series.template.rule;
        let is_free = own.contains(&from) && !own.contains(&to);
        let can_follow =
            !is_monthly(series) && is_free && rule.week_of(series.date) == rule.week_of(new);

        if can_follow {
            weekdays.retain(|day| *day != from && *day != to);
            weekdays.push(to);
        } else if new != present && new != series.date {
            let code = if is_monthly(series) { "monthly_date" } else { "series_date" };
            return Err(Failure::field("/date", code, "later dates cannot follow to this day"));
        }
        Ok((weekdays != own).then_some(weekdays))
    }

    /// As [`Self::edit_of_places`], with the agreed amount if that is new or the dates move.
    fn edit_with_amount(
        &self,
        wanted: Option<NewBooking>,
        old: &BookingWithPlace,
        series: &DateInSeries,
    ) -> Result<SeriesEdit, Failure> {
        let edit = self.edit_of_places(wanted, old, series)?;
        let moves = edit.desk.is_some()
            || edit.start_minute.is_some()
            || edit.weekdays.is_some()
            || edit.edited_from.is_some();
        let agreed_amount = if moves {
            let was_agreed = series.template.agreed_amount.is_some()
                || old.shown.details.booking.agreed_amount.is_some();
            agreed_amount::change(self.ctx, &self.form, was_agreed)?
        } else {
            self.new_agreed_amount()?
        };
        Ok(SeriesEdit { agreed_amount, ..edit })
    }

    /// The edit of the dates, the times and the desk that the form asks for.
    fn edit_of_places(
        &self,
        wanted: Option<NewBooking>,
        old: &BookingWithPlace,
        series: &DateInSeries,
    ) -> Result<SeriesEdit, Failure> {
        let details = &old.shown.details;
        let booking = &details.booking;
        let local = |at| LocalTime::of(at, &details.time_zone);
        let start = local(booking.interval.starts());
        let end = local(booking.interval.ends());
        let new_start = wanted.map_or(start, |wanted| local(wanted.starts_at));
        let new_end = wanted.and_then(|wanted| wanted.ends_at).map_or(end, local);

        let keeps_places = wanted.is_some_and(|wanted| {
            let to = wanted.ends_at.unwrap_or(booking.interval.ends());
            self.keeps_places(wanted.desk, TimeRange { from: wanted.starts_at, to })
        });
        let new_date = if keeps_places { series.date } else { new_start.date };

        let until = Some(self.until(series)).filter(|until| *until != until_of(series));
        let request = SeriesChangeRequest {
            weekdays: self.new_weekdays(series, start.date, new_date)?,
            rolling: (until.is_some() && self.can_roll()).then_some(true),
            until: Change::set_or_keep(until)
                .and_then(|until| (!until.is_empty()).then_some(until)),
            ..SeriesChangeRequest::default()
        };
        let has_new_dates = request.weekdays.is_some() || !request.until.is_keep();
        let mut edit = if has_new_dates { request.parse()? } else { SeriesEdit::default() };
        if new_start.date != start.date {
            edit.edited_from = Some((booking.id, new_start.date));
        }

        // "Later" counts from the date that the booking stands for, if it has moved beyond that.
        let template = &series.template;
        if self.scope() == Scope::Later {
            let by_rule = at_clock(&details.time_zone, series.date, template.start_minute);
            let starts = booking.interval.starts();
            edit.from = Some(Bound::At(by_rule.unwrap_or(starts).min(starts)));
        }

        if keeps_places {
            return Ok(edit);
        }

        let usual_end = (template.start_minute + template.minutes) % DAY_MINUTES;
        let new_times = (new_start.minute, new_end.minute);
        if new_times != (start.minute, end.minute)
            || new_times != (template.start_minute, usual_end)
        {
            edit.start_minute = Some(new_start.minute);
            edit.end_minute = Some(if new_end.minute == 0 { DAY_MINUTES } else { new_end.minute });
        }

        let desk = wanted.map_or(booking.desk, |wanted| wanted.desk);
        edit.desk = (desk != booking.desk || desk != template.desk).then_some(desk);
        Ok(edit)
    }

    /// The dates that a change of several would leave. The date, the weekdays and the end together
    /// decide them, so no single field shows them.
    pub(super) async fn later_dates(&self, wanted: NewBooking) -> Result<Vec<LocalDate>, Failure> {
        let (Some(series), Some(old)) = (self.changed_series(), &self.old) else {
            return Ok(Vec::new());
        };
        let caller = self.ctx.caller().ok_or(Failure::Unauthenticated)?;

        let edit = SeriesEdit { desk: None, ..self.edit_with_amount(Some(wanted), old, series)? };
        self.ctx.service().dates_after_change(caller, series.series.id, &edit).await
    }

    /// What a change of several dates would cost.
    pub(super) async fn costs_of_later_dates(&self, wanted: NewBooking) -> Result<Costs, Failure> {
        let (Some(series), Some(old)) = (self.changed_series(), &self.old) else {
            return Ok(Costs::default());
        };
        let caller = self.ctx.caller().ok_or(Failure::Unauthenticated)?;

        let places = self.edit_with_amount(Some(wanted), old, series)?;
        let skips_conflicts = self.form.optional(SKIP_CONFLICTS).is_some();
        let edit = SeriesEdit { skips_conflicts, ..places };
        self.ctx.service().costs_of_change(caller, series.series.id, &edit).await
    }

    /// Returns the edit that the form asks for; `None` if it would change nothing.
    async fn series_edit(
        &self,
        order: &Order<'_>,
        old: &BookingWithPlace,
        series: &DateInSeries,
    ) -> Result<Option<SeriesEdit>, Failure> {
        let ctx = self.ctx;
        let details = &old.shown.details;
        let desk = details.booking.desk;
        let new_desk = order.wanted.map_or(desk, |wanted| wanted.desk);
        let places = self.edit_with_amount(order.wanted, old, series)?;
        let own = self.edit(order, old, new_desk).await?;

        // A series' agenda is part of its recurring event, which calendars must get.
        if own.is_silent {
            return Err(Failure::field("/silent", "several_dates", "it is for one date only"));
        }

        // Answers replace those of the other dates only if one that both desks ask for is new.
        let mut asked_by_both = Asked::at(ctx, desk).await.questions;
        let asked_now = Asked::at(ctx, new_desk).await;
        asked_by_both
            .retain(|question| asked_now.questions.iter().any(|new| new.key == question.key));
        let replaces_answers = own.answers.is_some()
            && questions::differ(&ctx.locale, &self.form, &asked_by_both, &details.answers);
        let answers = own.answers.or(places.desk.map(|_| asked_now.answers(&self.form)));

        // As the form's chips give them back.
        let as_sent = |person| Person { is_picked: Added(None), ..person };
        let former = self.listed_people().into_iter().map(as_sent);

        let mut edit = SeriesEdit {
            title: own.title,
            description: own.description,
            former_attendees: own.attendees.is_some().then(|| former.collect()),
            attendees: own.attendees,
            replaces_answers,
            answers,
            ..places
        };

        // A sheet that is saved untouched gives the other dates the texts that this one has.
        let unchanged = SeriesEdit { from: edit.from, ..SeriesEdit::default() };
        if edit == unchanged {
            let DateInSeries { text, .. } = series;
            edit.title = Change::to(details.title.clone()).if_different(text.title.as_ref());
            edit.description =
                Change::to(details.description.clone()).if_different(text.description.as_ref());
        }
        let skips_conflicts = self.form.optional(SKIP_CONFLICTS).is_some();
        let shown_date = Some(details.booking.id);
        Ok((edit != unchanged).then_some(SeriesEdit { skips_conflicts, shown_date, ..edit }))
    }

    pub(super) async fn change_series(
        &self,
        order: &Order<'_>,
        old: &BookingWithPlace,
        series: &DateInSeries,
    ) -> Result<Response<Body>, Failure> {
        let ctx = self.ctx;
        let id = series.series.id;
        let Some(edit) = self.series_edit(order, old, series).await? else {
            return Ok(self.series_done(id, "unchanged"));
        };

        // The fields of an old form would take back what others have changed since.
        let current = old.shown.details.booking.version;
        let version = self.form.optional("version");
        if version.is_some_and(|sent| sent != current.to_string()) || self.has_stale_dates() {
            return Err(Failure::refused(Refusal::VersionMismatch { current }, 0));
        }

        let channel = self.form.channel();
        let call = || ctx.service().change_series(&order.caller, &self.write, channel, id, &edit);
        let changed = with_retries(call).await?.value.series;
        let has_skipped = rolling::skipped(&changed) > rolling::skipped(&series.series);
        Ok(self.series_done(id, if has_skipped { "skipped" } else { "changed" }))
    }

    /// Says what has been done: on the page under the sheet, or else on the series' own.
    fn series_done(&self, id: SeriesId, what: &str) -> Response<Body> {
        let ctx = self.ctx;
        let dates = ctx.caller().map(|caller| ctx.service().local_series_bookings(caller, id));
        let dates = dates.unwrap_or_default();
        let Some(back) = self.back() else {
            return series::done(ctx, id, what, dates.iter().any(Booking::is_pending));
        };

        let flash = Flash::new(ctx.locale.t(&format!("done-series-{what}")));
        let flash = match what {
            "changed" => series::offer_moving_back(ctx, flash, &dates),
            _ => flash.link(ctx.locale.t("series"), format!("/series/{id}")),
        };
        flash.at(ctx, &back, "")
    }
}
