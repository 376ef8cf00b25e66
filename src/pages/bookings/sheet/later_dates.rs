//! The sheet's choice between one date of a series and all dates from it on, and the change of those.

use axum::{body::Body, http::Response};
use maud::{Markup, html};
use mesto_api::{bookings::wire::series::SeriesChangeRequest, problem::Problem};
use mesto_booking::{
    Refusal,
    bookings::{group_and_series::Series, recurrence::Frequency},
    format::Added,
    gate,
    ids::BookingId,
    meetings::attendee::Person,
    spaces::calendar::LocalDate,
};
use mesto_service::{
    Caller, Failure,
    bookings::{
        booking::NewBooking,
        my_bookings::BookingWithPlace,
        series_change::{Bound, SeriesEdit},
    },
    spaces::local_time::LocalTime,
};

use super::{
    BACK, Sheet,
    repeat::{WEEKDAYS, weekday_chips},
};
use crate::{
    meetings::{details::Asked, questions},
    shared::{calls::with_retries, dates, input::Input, layout::redirect, links, notice::Notice},
};

const SCOPE: &str = "scope";
const LATER: &str = "later";

/// The sheet that changes a series from this booking on.
pub(crate) fn link(booking: BookingId) -> String {
    format!("/bookings/{booking}/edit?{SCOPE}={LATER}")
}

fn weekdays_of(series: &Series) -> Vec<String> {
    let days = series.rule.weekdays.iter();
    Vec::from_iter(days.map(|it| WEEKDAYS[usize::from(it)].to_owned()))
}

fn is_monthly(series: &Series) -> bool {
    matches!(series.rule.frequency, Frequency::Monthly(..))
}

impl Sheet<'_> {
    /// The series, if the form changes its later dates too.
    pub(super) fn changed_series(&self) -> Option<&Series> {
        self.series.as_ref().filter(|_| self.form.text(SCOPE) == LATER)
    }

    /// The series' weekdays and end, as the fields show them.
    pub(super) fn present_dates(&self) -> String {
        let shown = |series: &Series| {
            let weekdays = Some(weekdays_of(series)).filter(|_| !is_monthly(series));
            format!("{} {}", weekdays.unwrap_or_default().join(" "), series.rule.until)
        };
        self.series.as_ref().map(shown).unwrap_or_default()
    }

    /// The ticked weekdays, or else the series' own.
    fn weekdays(&self, series: &Series) -> Vec<String> {
        match self.form.all("weekday") {
            [] => weekdays_of(series),
            ticked => ticked.to_vec(),
        }
    }

    /// The style shows the weekdays and the end only if the later dates change.
    pub(super) fn scope_fields(&self, problem: Option<&Problem>) -> Markup {
        let (ctx, locale) = (self.ctx, &self.ctx.locale);
        let Some(series) = &self.series else {
            return html! {};
        };
        let until = Input {
            name: "until",
            label: locale.t("series-until"),
            kind: "date",
            complete: "off",
            value: self.form.optional("until").unwrap_or_else(|| series.rule.until.to_string()),
            hint: None,
            required: false,
        };
        let (is_later, weekdays) = (self.changed_series().is_some(), self.weekdays(series));
        html! {
            fieldset.chips data-applies { legend { (locale.t("series-scope")) }
                @for (value, id, is_chosen) in [("one", "series-scope-one", !is_later), (LATER, "series-scope-later", is_later)] {
                    label.chip { input type="radio" name=(SCOPE) value=(value) checked[is_chosen]; span { (locale.t(id)) } }
                }
            }
            @if ctx.service().is_enabled(gate::HAS_SERIES_DETAILS) { div.later-dates {
                @if !is_monthly(series) { (weekday_chips(ctx, |number| weekdays.iter().any(|it| it == WEEKDAYS[number]))) }
                (until.show(ctx, problem))
            } }
        }
    }

    /// The new weekdays, if they change. Another date in the same week takes the place of its weekday, as in a calendar app.
    fn new_weekdays(
        &self,
        series: &Series,
        [old, new]: [LocalDate; 2],
    ) -> Result<Option<Vec<String>>, Failure> {
        let mut weekdays = self.weekdays(series);
        if old != new {
            let apart = i32::from(new.weekday()) - i32::from(old.weekday());
            let [from, to] = [old, new].map(|it| WEEKDAYS[usize::from(it.weekday())].to_owned());
            let present = weekdays_of(series);
            let is_free = present.contains(&from) && !present.contains(&to);
            if is_monthly(series) || !is_free || dates::days_between(old, new) != Some(apart) {
                let why = "later dates move only to a free weekday of their week";
                return Err(Failure::field("/date", "series_date", why));
            }
            weekdays.retain(|it| *it != from && *it != to);
            weekdays.push(to);
        }
        Ok(Some(weekdays).filter(|it| *it != weekdays_of(series)))
    }

    /// Returns the edit that the form asks for. Each date keeps the fields that were not edited.
    async fn series_edit(
        &self,
        series: &Series,
        old: &BookingWithPlace,
        wanted: Option<NewBooking>,
    ) -> Result<SeriesEdit, Failure> {
        let (ctx, form, details) = (self.ctx, &self.form, &old.shown.details);
        let (desk, interval) = (details.booking.desk, details.booking.interval);
        let new_desk = wanted.map_or(desk, |it| it.desk);
        let [starts, ends, new_starts, new_ends] = [
            interval.starts(),
            interval.ends(),
            wanted.map_or(interval.starts(), |it| it.starts_at),
            wanted.and_then(|it| it.ends_at).unwrap_or(interval.ends()),
        ]
        .map(|it| LocalTime::of(it, &details.time_zone));
        let has_new_time = (starts.minute, ends.minute) != (new_starts.minute, new_ends.minute);
        let request = SeriesChangeRequest {
            weekdays: self.new_weekdays(series, [starts.date, new_starts.date])?,
            until: form.optional("until").filter(|it| *it != series.rule.until.to_string()),
            ..SeriesChangeRequest::default()
        };
        let has_new_dates = request.weekdays.is_some() || request.until.is_some();
        let dates = has_new_dates.then(|| request.parse()).transpose()?;
        let edit = self.edit(old, new_desk).await?;
        let mut in_both = Asked::at(ctx, desk).await.questions;
        let asked_now = Asked::at(ctx, new_desk).await.questions;
        in_both.retain(|it| asked_now.iter().any(|new| new.key == it.key));
        // As the lines of the form give them back.
        let people = details
            .attendees
            .iter()
            .map(|it| Person { is_picked: Added(None), ..it.person.clone() });
        Ok(SeriesEdit {
            from: Some(Bound::At(interval.starts())),
            desk: Some(new_desk).filter(|it| *it != desk),
            start_minute: has_new_time.then_some(new_starts.minute),
            end_minute: has_new_time.then_some(if new_ends.minute == 0 {
                24 * 60
            } else {
                new_ends.minute
            }),
            title: edit.title,
            description: edit.description,
            former_attendees: edit.attendees.is_some().then(|| people.collect()),
            attendees: edit.attendees,
            replaces_answers: edit.answers.is_some()
                && questions::differ(&ctx.locale, form, &in_both, &details.answers),
            answers: edit.answers,
            ..dates.unwrap_or_default()
        })
    }

    pub(super) async fn change_series(
        &self,
        caller: &Caller,
        series: &Series,
        old: &BookingWithPlace,
        wanted: Option<NewBooking>,
    ) -> Result<Response<Body>, Failure> {
        let (ctx, form, write) = (self.ctx, &self.form, self.form.write());
        let edit = self.series_edit(series, old, wanted).await?;
        let unchanged = SeriesEdit { from: edit.from, ..SeriesEdit::default() };
        if edit != unchanged {
            // The fields of an old form would take back what others have changed since.
            let current = old.shown.details.booking.version;
            let version = form.optional("version");
            if version.is_some_and(|it| it != current.to_string()) || self.has_stale_dates() {
                return Err(Failure::refused(Refusal::VersionMismatch { current }, 0));
            }
            with_retries(|| {
                ctx.service().change_series(caller, &write, form.channel(), series.id, &edit)
            })
            .await?;
        }
        Ok(match links::own(&form.text(BACK)) {
            Some(back) => Notice::new(ctx.locale.t("done-series-changed")).at(ctx, back, ""),
            None => redirect(&format!("/series/{}?done=changed", series.id), Vec::new()),
        })
    }
}
