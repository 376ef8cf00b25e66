//! The sheet's dry run finds the dates that it would book and their costs, or why it would fail.

use mesto_api::problem::Problem;
use mesto_booking::model::{Desk, MAX_OCCURRENCES, Overrides};
use mesto_booking::rules::bookings::dry_run::RuleResult;
use mesto_booking::rules::bookings::judge::Verdict;
use mesto_booking::values::{BookingId, DeskId, LocalDate, TimeZoneName, UserId};
use mesto_booking::{Interval, Refusal};
use mesto_service::shared::Costs;
use mesto_service::use_cases::bookings::series::recurrence::MAX_SPAN_DAYS;
use mesto_service::use_cases::{Cell, Day, DisplacedSeries, DryRunQuery, NewBooking};
use mesto_service::{Consistency, Failure, RefusedPart};

use super::{Feedback, Sheet, time::ClockTime, whom::Whom};
use crate::{
    shared::{dates, errors},
    spaces::{TimeRange, refusal_title},
};

/// The field that says for which booking the sheet has shown its costs and its skipped dates.
pub(super) const SHOWN: &str = "shown";

/// The outcome of a dry run.
#[derive(Default)]
pub(super) struct Preview {
    /// The value of [`SHOWN`].
    pub(super) fingerprint: String,
    /// The dates of a series that would be booked.
    pub(super) dates: Vec<LocalDate>,
    /// Its other dates, each with the reason.
    pub(super) skipped: Vec<(LocalDate, String)>,
    /// Whether it has dates beyond the booking window, which are booked later.
    pub(super) rolls_on: bool,
    pub(super) until_error: Option<String>,
    pub(super) costs: Costs,
    /// The rules that "Book anyway" would override.
    pub(super) overrides: Overrides,
    /// The rolling series whose place it would take.
    pub(super) displaced: Vec<DisplacedSeries>,
    /// Why nothing would be booked.
    pub(super) refusal: Option<Problem>,
}

/// A desk and a time on a day, for somebody.
#[derive(Clone, Copy)]
pub(super) struct Candidate<'a> {
    pub(super) day: &'a Day,
    pub(super) desk: &'a Desk,
    pub(super) time: TimeRange,
    /// The member whom it is for, if that is not the visitor.
    pub(super) user: Option<UserId>,
}

impl Sheet<'_> {
    /// Names a booking, as far as its costs and its skipped dates depend on it.
    pub(super) fn fingerprint(&self, desk: DeskId, time: TimeRange, dates: &[LocalDate]) -> String {
        let whom = self.whom();
        let user = if whom == Whom::Member { self.form.text("user") } else { String::new() };
        let later = self.choice_of_dates();
        let amount = self.new_agreed_amount().unwrap_or_default().new_value();
        let amount = amount.map_or_default(|amount| format!(" {amount:?}"));
        let all = format!("{desk} {time:?} {dates:?} {later:?} {whom:?} {}{amount}", user.trim());
        blake3::hash(all.as_bytes()).to_hex()[..16].to_owned()
    }

    /// Dry-runs the rules, so that nobody fills in a booking that will be refused, and everybody
    /// sees what it costs.
    pub(super) async fn preview(&self, candidate: Candidate<'_>, feedback: &Feedback) -> Preview {
        let Candidate { day, desk, time, user } = candidate;
        let zone = &day.space.details.time_zone;
        let first =
            NewBooking { user, desk: desk.id, starts_at: time.from, ends_at: Some(time.to) };

        let mut preview = Preview::default();
        if self.every().is_some() {
            let series = self.wanted_series(first, zone).await.ok().flatten();
            preview.dates = series.map_or_default(|series| self.dates_of(&series, zone));
            preview.until_error = self.until_error(day.date, &preview.dates);
        }
        preview.fingerprint = self.fingerprint(desk.id, time, &preview.dates);
        if self.every().is_some() && self.can_roll() {
            let is_longer = self.last_day(day.date) > day.date.plus_days(MAX_SPAN_DAYS);
            preview.rolls_on = is_longer || preview.dates.len() > MAX_OCCURRENCES;
            preview.dates.truncate(MAX_OCCURRENCES);
        }

        if self.changed_series().is_some() {
            match self.later_dates(first).await {
                Ok(dates) => preview.dates = dates,
                Err(failure @ Failure::Fields(_)) => preview.refusal = Some(failure.into()),
                Err(_) => {}
            }
            preview.costs = self.costs_of_later_dates(first).await.unwrap_or_default();
        }

        // A dry run cannot judge the change of a series, or a booking for nobody.
        let lacks_member = self.whom() == Whom::Member && user.is_none();
        let has_new_amount = self.new_agreed_amount().is_ok_and(|change| !change.is_keep());
        let can_judge = !lacks_member
            && preview.until_error.is_none()
            && self.changed_series().is_none()
            && (self.every().is_some() || !self.stays(desk.id, time) || has_new_amount);
        if can_judge {
            self.skip_refused_parts(&mut preview, &feedback.parts);
            self.judge(candidate, &mut preview).await;
        }

        // The attempt knows more than a dry run: staff's exceptions, and the waitlist.
        if let Some(costs) = &feedback.costs {
            preview.costs.clone_from(costs);
        }
        preview
    }

    /// A dry run judges each date alone, so only the attempt finds dates that pass a limit together.
    fn skip_refused_parts(&self, preview: &mut Preview, parts: &[RefusedPart]) {
        for part in parts {
            let Some((interval, zone)) = &part.when else {
                continue;
            };
            let date = dates::local_date(interval.starts(), zone);
            if matches!(part.refusal, Refusal::QuotaExceeded(_)) && preview.dates.contains(&date) {
                preview.dates.retain(|other| *other != date);
                preview
                    .skipped
                    .push((date, format!("{}.", errors::of_part(&self.ctx.locale, part))));
            }
        }
    }

    async fn judge(&self, candidate: Candidate<'_>, preview: &mut Preview) {
        let Some(caller) = self.ctx.caller() else {
            return;
        };
        let Candidate { day, desk, time, user } = candidate;
        let zone = &day.space.details.time_zone;
        let is_series = self.every().is_some();

        let spans = if is_series {
            let start = ClockTime::of_start(time.from, zone);
            let end = ClockTime::of_end(time.to, day.date, zone);
            let span_on = |date: &LocalDate| Some((start.on(*date, zone)?, end.on(*date, zone)));
            // A booking that becomes a series has its own date already.
            let is_new = |date: &&LocalDate| self.old.is_none() || **date != day.date;
            preview.dates.iter().filter(is_new).filter_map(span_on).collect()
        } else {
            vec![(time.from, Some(time.to))]
        };
        let Ok(agreed_amount) = self.agreed_amount() else {
            return;
        };
        let old = self.old_booking();
        let query = DryRunQuery {
            user: if is_series { user.or(old.map(|old| old.user)) } else { user },
            for_guest: self.whom().is_guest(),
            moving: if is_series { None } else { old.map(|old| old.id) },
            desk: Some(desk.id),
            spans,
            agreed_amount,
            overrides_rules: self.overrides_rules(),
            overridable: is_series
                .then(|| Overrides::of_series(self.last_day(day.date) != Some(LocalDate::LAST))),
        };
        let checked =
            self.ctx.service().check(&self.ctx.context, caller, Consistency::LOCAL, &query);
        let checked = match checked.await {
            Ok(checked) => checked.value,
            Err(failure @ Failure::Refused(_)) => {
                preview.refusal = Some(failure.into());
                return;
            }
            // Whether it can be booked is then seen when it is tried.
            Err(_) => return,
        };
        preview.costs = checked.costs;
        preview.displaced = checked.displaced;

        let mut first_refusal = None;
        for (interval, results) in checked.intervals {
            preview.overrides = preview.overrides.union(overridden(&results));
            let too_far = Verdict::Broken(Refusal::TooFarAhead);
            let is_too_far = results.iter().any(|result| result.verdict == too_far);
            let Some(refusal) = first_broken(results) else {
                continue;
            };

            let date = dates::local_date(interval.starts(), zone);
            preview.dates.retain(|other| *other != date);
            if is_series && self.can_roll() && date > day.date && is_too_far {
                preview.rolls_on = true;
            } else {
                preview.skipped.push((date, self.reason_to_skip(candidate, &refusal, zone)));
            }
            first_refusal.get_or_insert(refusal);
        }
        preview.skipped.sort();

        // With no date left there is nothing to skip to: the whole booking is refused.
        if preview.dates.is_empty()
            && let Some(refusal) = first_refusal
        {
            preview.skipped.clear();
            preview.refusal = Some(self.problem_of(candidate, refusal));
        }
    }

    fn problem_of(&self, candidate: Candidate<'_>, refusal: Refusal) -> Problem {
        let own = candidate.own_booking();
        let mut failure = Failure::refused(refusal, 0);
        if let Failure::Refused(refused) = &mut failure {
            let user = candidate.user.or(self.old_booking().map(|old| old.user));
            let visitor = self.ctx.caller().map(|caller| caller.user);
            refused.is_anothers = user.is_some() && user != visitor;

            let is_taken = matches!(refused.refusal, Refusal::SlotTaken { .. });
            if is_taken && !refused.is_anothers && self.whom() == Whom::Me {
                refused.own = own;
            }
        }
        failure.into()
    }

    /// One sentence on why a date of a series cannot be booked.
    fn reason_to_skip(
        &self,
        candidate: Candidate<'_>,
        refusal: &Refusal,
        zone: &TimeZoneName,
    ) -> String {
        let locale = &self.ctx.locale;
        match refusal {
            Refusal::SlotTaken { taken } => {
                let desk = ("desk", candidate.desk.label.to_string().into());
                locale
                    .t_with("sheet-skip-taken", &[desk, ("time", locale.span(*taken, zone).into())])
            }
            Refusal::TooFarAhead => locale.t("problem-too-far-ahead-why"),
            _ => {
                let problem = self.problem_of(candidate, refusal.clone());
                format!("{}.", refusal_title(locale, &problem, candidate.desk.kind()))
            }
        }
    }
}

impl Candidate<'_> {
    /// The visitor's own booking of this desk during this time.
    fn own_booking(self) -> Option<BookingId> {
        let (_, cells) = self.day.desks.iter().find(|(desk, _)| desk.id == self.desk.id)?;
        let time = Interval::new(self.time.from, self.time.to).ok()?;
        self.day.slots.iter().zip(cells).find_map(|(slot, cell)| match cell {
            Cell::Mine(id) if slot.interval.overlaps(time) => Some(*id),
            _ => None,
        })
    }
}

/// The refusal of an interval by the first rule that it breaks.
fn first_broken(results: Vec<RuleResult>) -> Option<Refusal> {
    results.into_iter().find_map(|result| result.verdict.into_refusal())
}

fn overridden(results: &[RuleResult]) -> Overrides {
    let is_overridden = |result: &&RuleResult| matches!(result.verdict, Verdict::Overridden(_));
    let rules = results.iter().filter(is_overridden).map(|result| Overrides::of(result.rule));
    rules.fold(Overrides::NONE, Overrides::union)
}
