//! The sheet's choice between one date of a series and all dates from it on, and the change of
//! those.

use axum::{body::Body, http::Response};
use maud::{Markup, html};
use mesto_api::bookings::wire::series::SeriesChangeRequest;
use mesto_booking::{
    Refusal,
    bookings::{booking::Booking, group_and_series::Series, recurrence::Frequency},
    format::Added,
    gate,
    ids::BookingId,
    meetings::attendee::Person,
    spaces::calendar::{DAY_MINUTES, LocalDate},
};
use mesto_service::{
    Failure,
    bookings::{
        booking::NewBooking,
        my_bookings::BookingWithPlace,
        series_change::{Bound, SeriesEdit},
    },
    spaces::local_time::LocalTime,
};

use super::{
    Sheet,
    repeat::{WEEKDAYS, weekday_chips, weekday_of},
    submit::Order,
    view::Shown,
};
use crate::{
    bookings::series_page,
    meetings::{details::Asked, questions},
    shared::{calls::with_retries, dates, draft::first, field::Field, notice::Notice},
};

const SCOPE: &str = "scope";
const LATER: &str = "later";

/// The sheet that changes a series from this booking on.
pub(crate) fn link(booking: BookingId) -> String {
    format!("/bookings/{booking}/edit?{SCOPE}={LATER}")
}

fn weekdays_of(series: &Series) -> Vec<String> {
    let days = series.rule.weekdays.iter();
    Vec::from_iter(days.map(|day| WEEKDAYS[usize::from(day)].to_owned()))
}

fn is_monthly(series: &Series) -> bool {
    matches!(series.rule.frequency, Frequency::Monthly(..))
}

impl Sheet<'_> {
    /// The series, if the form changes its later dates too.
    pub(super) fn changed_series(&self) -> Option<&Series> {
        if self.form.text(SCOPE) == LATER { self.series.as_ref() } else { None }
    }

    /// The series' weekdays and end, as the fields hold them.
    pub(super) fn series_fields(&self) -> impl Iterator<Item = (&'static str, Vec<String>)> {
        self.series.iter().flat_map(|series| {
            let weekdays = if is_monthly(series) { Vec::new() } else { weekdays_of(series) };
            [("weekday", weekdays), ("until", vec![series.rule.until.to_string()])]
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
    pub(super) fn weekdays(&self, series: &Series) -> Vec<String> {
        match self.form.all("weekday") {
            [] => weekdays_of(series),
            ticked => ticked.to_vec(),
        }
    }

    /// The form's end, or else the series' own.
    pub(super) fn until(&self, series: &Series) -> String {
        self.form.optional("until").unwrap_or_else(|| series.rule.until.to_string())
    }

    /// The style hides the weekdays and the end unless the later dates change.
    pub(super) fn scope_fields(&self, shown: &Shown) -> Markup {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let Some(series) = &self.series else {
            return html! {};
        };

        let options = [("one", "series-scope-one"), (LATER, "series-scope-later")];
        let options = options.map(|(value, id)| (value.to_owned(), locale.t(id)));
        let chosen = if self.changed_series().is_some() { LATER } else { "one" };
        let scope = Field::select(SCOPE, locale.t("series-scope"), options, chosen);
        let has_dates = ctx.service().is_enabled(gate::HAS_SERIES_DETAILS);

        html! {
            div.sheet-pair {
                (scope.errors_at("/weekdays").errors_at("/from").show(ctx, shown.problem()))
                @if has_dates { (self.until_field(shown)) }
            }
            @if has_dates && !is_monthly(series) { (weekday_chips(ctx, &self.weekdays(series))) }
        }
    }

    /// The new weekdays, if they change. Another date in the same week takes the place of its
    /// weekday, as in a calendar app.
    fn new_weekdays(
        &self,
        series: &Series,
        old: LocalDate,
        new: LocalDate,
    ) -> Result<Option<Vec<String>>, Failure> {
        let present = weekdays_of(series);
        let mut weekdays = self.weekdays(series);

        if old != new {
            let from = weekday_of(old).to_owned();
            let to = weekday_of(new).to_owned();
            let apart = i32::from(new.weekday()) - i32::from(old.weekday());
            let is_same_week = dates::days_between(old, new) == Some(apart);
            let is_free = present.contains(&from) && !present.contains(&to);
            if is_monthly(series) || !is_free || !is_same_week {
                let why = "later dates move only to a free weekday of their week";
                return Err(Failure::field("/date", "series_date", why));
            }

            weekdays.retain(|day| *day != from && *day != to);
            weekdays.push(to);
        }
        Ok((weekdays != present).then_some(weekdays))
    }

    /// The edit of the dates and the times that the form asks for.
    fn edit_of_times(
        &self,
        wanted: Option<NewBooking>,
        old: &BookingWithPlace,
        series: &Series,
    ) -> Result<SeriesEdit, Failure> {
        let details = &old.shown.details;
        let interval = details.booking.interval;
        let local = |at| LocalTime::of(at, &details.time_zone);
        let start = local(interval.starts());
        let end = local(interval.ends());
        let new_start = wanted.map_or(start, |wanted| local(wanted.starts_at));
        let new_end = wanted.and_then(|wanted| wanted.ends_at).map_or(end, local);

        let request = SeriesChangeRequest {
            weekdays: self.new_weekdays(series, start.date, new_start.date)?,
            until: self
                .form
                .optional("until")
                .filter(|until| *until != series.rule.until.to_string()),
            ..SeriesChangeRequest::default()
        };
        let has_new_dates = request.weekdays.is_some() || request.until.is_some();
        let mut edit = if has_new_dates { request.parse()? } else { SeriesEdit::default() };

        edit.from = Some(Bound::At(interval.starts()));
        if new_start.minute != start.minute || new_end.minute != end.minute {
            edit.start_minute = Some(new_start.minute);
            edit.end_minute = Some(if new_end.minute == 0 { DAY_MINUTES } else { new_end.minute });
        }
        Ok(edit)
    }

    /// The dates that a change of the later dates would leave. The date, the weekdays and the end
    /// together decide them, so no single field shows them.
    pub(super) async fn later_dates(&self, wanted: NewBooking) -> Result<Vec<LocalDate>, Failure> {
        let (Some(series), Some(old)) = (self.changed_series(), &self.old) else {
            return Ok(Vec::new());
        };
        let caller = self.ctx.caller().ok_or(Failure::Unauthenticated)?;

        let edit = self.edit_of_times(Some(wanted), old, series)?;
        self.ctx.service().dates_after_change(caller, series.id, &edit).await
    }

    /// Returns the edit that the form asks for. Each date keeps the fields that were not edited.
    async fn series_edit(
        &self,
        order: &Order<'_>,
        old: &BookingWithPlace,
        series: &Series,
    ) -> Result<SeriesEdit, Failure> {
        let ctx = self.ctx;
        let details = &old.shown.details;
        let desk = details.booking.desk;
        let new_desk = order.wanted.map_or(desk, |wanted| wanted.desk);
        let times = self.edit_of_times(order.wanted, old, series)?;
        let edit = self.edit(order, old, new_desk).await?;

        // Answers replace those of the other dates only if one that both desks ask for is new.
        let mut asked_by_both = Asked::at(ctx, desk).await.questions;
        let asked_now = Asked::at(ctx, new_desk).await.questions;
        asked_by_both.retain(|question| asked_now.iter().any(|new| new.key == question.key));
        let replaces_answers = edit.answers.is_some()
            && questions::differ(&ctx.locale, &self.form, &asked_by_both, &details.answers);

        // As the form's chips give them back.
        let as_sent = |person| Person { is_picked: Added(None), ..person };
        let former = self.listed_people().into_iter().map(as_sent);

        Ok(SeriesEdit {
            desk: (new_desk != desk).then_some(new_desk),
            title: edit.title,
            description: edit.description,
            former_attendees: edit.attendees.is_some().then(|| former.collect()),
            attendees: edit.attendees,
            replaces_answers,
            answers: edit.answers,
            ..times
        })
    }

    pub(super) async fn change_series(
        &self,
        order: &Order<'_>,
        old: &BookingWithPlace,
        series: &Series,
    ) -> Result<Response<Body>, Failure> {
        let ctx = self.ctx;
        let edit = self.series_edit(order, old, series).await?;

        let unchanged = SeriesEdit { from: edit.from, ..SeriesEdit::default() };
        if edit != unchanged {
            // The fields of an old form would take back what others have changed since.
            let current = old.shown.details.booking.version;
            let version = self.form.optional("version");
            if version.is_some_and(|sent| sent != current.to_string()) || self.has_stale_dates() {
                return Err(Failure::refused(Refusal::VersionMismatch { current }, 0));
            }

            let service = ctx.service();
            let channel = self.form.channel();
            with_retries(|| {
                service.change_series(&order.caller, &self.write, channel, series.id, &edit)
            })
            .await?;
        }

        Ok(match self.back() {
            Some(back) => Notice::new(ctx.locale.t("done-series-changed")).at(ctx, &back, ""),
            None => {
                let dates = ctx.service().local_series_bookings(&order.caller, series.id);
                series_page::done(ctx, series.id, "changed", dates.iter().any(Booking::is_pending))
            }
        })
    }
}
