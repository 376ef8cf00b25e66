//! A timeline: which plan, team or owner applies on each local date.
//!
//! It is a list of steps. Each holds from its date until the next step, so periods never overlap,
//! and a timeline says nothing about when its steps were entered.

use crate::model::Invalid;
use crate::values::{Change, DAY_MS, Instant, LocalDate, Month};
use serde::{Deserialize, Serialize};

/// The most steps of a timeline.
pub const MAX_STEPS: usize = 32;

/// Local dates from a first to a last one, both included. A missing date sets no limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Period {
    pub from: Option<LocalDate>,
    pub until: Option<LocalDate>,
}

impl Period {
    pub fn contains(self, date: LocalDate) -> bool {
        self.from.is_none_or(|from| from <= date) && !self.ends_before(date)
    }

    pub fn ends_before(self, date: LocalDate) -> bool {
        self.until.is_some_and(|until| until < date)
    }

    pub fn touches(self, month: Month) -> bool {
        self.from.is_none_or(|from| Month::of(from) <= month)
            && self.until.is_none_or(|until| month <= Month::of(until))
    }

    /// Only those of its first and last date that lie in a month.
    pub fn edges_in(self, month: Month) -> Period {
        let within = |date: &LocalDate| Month::of(*date) == month;
        Period { from: self.from.filter(within), until: self.until.filter(within) }
    }
}

/// A local date with the moment at which it begins, which only the proposer can work out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DayStart {
    pub date: LocalDate,
    pub at: Instant,
}

impl DayStart {
    /// A date whose change is in effect at `now` already.
    pub(crate) fn begun(date: LocalDate, now: Instant) -> DayStart {
        DayStart { date, at: date.midnight_in_utc().min(now) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status<Id> {
    Has(Id),
    /// There is none, and there need not be one.
    Without,
    /// The last one has run out.
    Expired,
    /// The membership has ended.
    Left,
}

impl<Id: Copy> Status<Id> {
    /// A membership that has ended begins again, without a plan. Released formats store that as
    /// [`Self::Expired`]: the last plan is over, and the member has not left.
    pub(crate) const RESUMED: Self = Self::Expired;

    pub fn id(self) -> Option<Id> {
        match self {
            Status::Has(id) => Some(id),
            Status::Without | Status::Expired | Status::Left => None,
        }
    }

    pub(crate) fn is_end(self) -> bool {
        matches!(self, Status::Expired | Status::Left)
    }
}

impl<Id> From<Option<Id>> for Status<Id> {
    fn from(id: Option<Id>) -> Self {
        id.map_or(Status::Without, Status::Has)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step<Id> {
    pub day: DayStart,
    pub status: Status<Id>,
}

/// The dates with one status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span<Id> {
    pub status: Status<Id>,
    pub start: Option<DayStart>,
    /// The first day after it.
    pub end: Option<DayStart>,
}

impl<Id> Span<Id> {
    pub fn period(&self) -> Period {
        Period {
            from: self.start.map(|day| day.date),
            until: self.end.and_then(|day| day.date.previous()),
        }
    }

    pub fn is_over(&self, now: Instant) -> bool {
        self.end.is_some_and(|day| day.at <= now)
    }
}

/// A request to give a plan, a team or an owner some dates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PeriodChange<Id> {
    /// `Keep` changes the dates of the present one, or else of the next or the last one.
    pub id: Change<Id>,
    /// `None` keeps the first day, and a new period then begins today.
    pub start: Option<DayStart>,
    /// The first day after the period. `Keep` keeps a later change, and `Clear` removes an
    /// end.
    pub end: Change<DayStart>,
}

impl<Id> PeriodChange<Id> {
    /// The change to `id` from a day on.
    pub fn from_day(id: Option<Id>, start: DayStart) -> Self {
        PeriodChange { id: Change::to(id), start: Some(start), end: Change::Keep }
    }

    pub(crate) fn days(&self) -> impl Iterator<Item = DayStart> + use<Id> {
        self.start.into_iter().chain(self.end.value())
    }
}

/// The status of the first days of a period when its start is moved to a later day.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Vacated {
    KeepPrevious,
    StayEmpty,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timeline<Id> {
    /// The status before the first step.
    initial: Status<Id>,
    /// In order of date. Each changes the status.
    steps: Vec<Step<Id>>,
}

impl<Id: Copy + Eq> Timeline<Id> {
    pub(crate) const fn new(initial: Status<Id>) -> Self {
        Timeline { initial, steps: Vec::new() }
    }

    pub fn steps(&self) -> &[Step<Id>] {
        &self.steps
    }

    pub fn on(&self, date: LocalDate) -> Status<Id> {
        let last = self.steps.iter().rfind(|step| step.day.date <= date);
        last.map_or(self.initial, |step| step.status)
    }

    /// All spans, in order.
    pub fn spans(&self) -> impl Iterator<Item = Span<Id>> {
        (0..=self.steps.len()).map(|position| self.span(position))
    }

    /// The span that comes after `position` steps.
    fn span(&self, position: usize) -> Span<Id> {
        let opening = position.checked_sub(1).map(|previous| self.steps[previous]);
        Span {
            status: opening.map_or(self.initial, |step| step.status),
            start: opening.map(|step| step.day),
            end: self.steps.get(position).map(|step| step.day),
        }
    }

    fn steps_taken(&self, now: Instant) -> usize {
        self.steps.iter().rposition(|step| step.day.at <= now).map_or(0, |last| last + 1)
    }

    pub fn present(&self, now: Instant) -> Span<Id> {
        self.span(self.steps_taken(now))
    }

    pub fn upcoming(&self, now: Instant) -> &[Step<Id>] {
        &self.steps[self.steps_taken(now)..]
    }

    /// The present period that has an id, or else the next one.
    pub fn present_or_next(&self, now: Instant) -> Option<Span<Id>> {
        self.spans().skip(self.steps_taken(now)).find(|span| span.status.id().is_some())
    }

    /// The ids of the periods that touch a month, in order.
    pub fn ids_in(&self, month: Month) -> impl Iterator<Item = Id> {
        let touching = self.spans().filter(move |span| span.period().touches(month));
        touching.filter_map(|span| span.status.id())
    }

    pub fn has_ever(&self, id: Id) -> bool {
        self.spans().any(|span| span.status == Status::Has(id))
    }

    /// The first date with another status than in `other`.
    pub(crate) fn first_difference(&self, other: &Self) -> Option<LocalDate> {
        let dates = self.steps.iter().chain(&other.steps).map(|step| step.day.date);
        dates.filter(|date| self.on(*date) != other.on(*date)).min()
    }

    /// The spans that have another status than `old` on some date, each with the first such date.
    pub(crate) fn changes_since(&self, old: &Self) -> Vec<(LocalDate, Span<Id>)> {
        let changed = self.spans().filter_map(|span| {
            let dates = self.steps.iter().chain(&old.steps).map(|step| step.day.date);
            let within = dates.filter(|date| span.period().contains(*date));
            let first = within.filter(|date| old.on(*date) != span.status).min()?;
            Some((first, span))
        });
        changed.collect()
    }

    /// Sets the status from a day until the next step.
    pub(crate) fn set(&mut self, day: DayStart, status: Status<Id>) {
        let next = self.steps.iter().map(|step| step.day).find(|next| next.date > day.date);
        self.fill(day, next, status);
    }

    /// Sets the status of all dates from `start` and before `end`.
    pub(crate) fn fill(&mut self, start: DayStart, end: Option<DayStart>, status: Status<Id>) {
        let start = self.earliest_start(start);
        let closing =
            end.map(|day| Step { day: self.earliest_start(day), status: self.on(day.date) });
        self.steps.retain(|step| {
            step.day.date < start.date || end.is_some_and(|end| step.day.date > end.date)
        });
        self.steps.push(Step { day: start, status });
        self.steps.extend(closing);
        self.steps.sort_by_key(|step| step.day.date);
        self.merge_equal_steps();
    }

    /// Sets the status of all dates before `end`.
    pub(crate) fn fill_before(&mut self, end: Option<DayStart>, status: Status<Id>) {
        let closing = end.map(|day| Step { day, status: self.on(day.date) });
        self.steps.retain(|step| end.is_some_and(|end| step.day.date > end.date));
        self.steps.splice(0..0, closing);
        self.initial = status;
        self.merge_equal_steps();
    }

    /// A step that was taken ahead of its date stays taken, so that no former status returns.
    fn earliest_start(&self, day: DayStart) -> DayStart {
        let same_date = self.steps.iter().filter(|step| step.day.date == day.date);
        DayStart { at: same_date.map(|step| step.day.at).fold(day.at, Instant::min), ..day }
    }

    /// Lets the next step take effect now. The dates before it keep their status.
    pub(crate) fn take_next_step(&mut self, now: Instant) {
        let next = self.steps_taken(now);
        if let Some(step) = self.steps.get_mut(next) {
            step.day.at = now;
        }
    }

    /// Gives all dates from `end` on a status, at once. A step with an earlier date that has not
    /// begun in its time zone never will, so it becomes the end.
    pub(crate) fn end_at_once(&mut self, end: DayStart, status: Status<Id>) {
        let next = self.upcoming(end.at).first().map_or(end.date, |step| step.day.date);
        self.fill(DayStart { date: next.min(end.date), at: end.at }, None, status);
    }

    /// As [`Self::end_at_once`], but the steps before the end keep their dates.
    pub(crate) fn end_after_taking_steps(&mut self, end: DayStart, status: Status<Id>) {
        self.fill(end, None, status);
        for step in &mut self.steps {
            step.day.at = step.day.at.min(end.at);
        }
    }

    /// Removes steps. The status before each then goes on.
    pub(crate) fn remove_steps(&mut self, is_removed: impl Fn(&Step<Id>) -> bool) {
        self.steps.retain(|step| !is_removed(step));
        self.merge_equal_steps();
    }

    /// Puts another change in place of the next one, or withdraws that. The end of a membership
    /// stays, and a period's end stays unless it is withdrawn.
    pub(crate) fn replace_next(&mut self, now: Instant, next: Option<(DayStart, Option<Id>)>) {
        if let Some(old) = self.upcoming(now).first().copied()
            && old.status != Status::Left
            && (next.is_none() || !old.status.is_end())
        {
            self.remove_steps(|step| *step == old);
        }
        if let Some((day, id)) = next {
            self.set(day, id.into());
        }
    }

    fn merge_equal_steps(&mut self) {
        let mut previous = self.initial;
        self.steps.retain(|step| std::mem::replace(&mut previous, step.status) != step.status);
    }

    /// Forgets the steps before a date. No later date changes its status.
    pub(crate) fn forget_before(&mut self, date: LocalDate) {
        if let Some(previous) = date.previous() {
            self.initial = self.on(previous);
            self.steps.retain(|step| step.day.date >= date);
        }
    }

    /// Makes a change. `today` is in the time zone of its dates.
    ///
    /// # Errors
    /// The period would end before it starts, or there is no period whose dates could change.
    pub(crate) fn change(
        &mut self,
        change: &PeriodChange<Id>,
        today: DayStart,
        vacated: Vacated,
    ) -> Result<(), Invalid> {
        let old = self.period_to_change(change, today);
        let status = match (change.id.new_value(), old) {
            (Some(id), _) => Status::from(id),
            (None, Some(old)) => old.status,
            (None, None) => return Err(Invalid::NothingToDate),
        };

        // A period from before the first step has no start that could move.
        let old_start = old.and_then(|old| old.start);
        let start = match old {
            Some(_) if old_start.is_none() => None,
            _ => Some(change.start.or(old_start).unwrap_or(today)),
        };
        let end = change.end.applied_to(old.and_then(|old| old.end));
        if let Some(end) = end
            && start.or(change.start).is_some_and(|start| end.date <= start.date)
        {
            return Err(Invalid::EndBeforeStart);
        }

        if let Some(start) = start {
            self.move_start(old_start, start, vacated);
        }
        if let Change::Set(end) = change.end {
            self.fill_period(start, end, status);
            return Ok(());
        }

        if let Some(start) = start {
            // A change without a date takes effect at once, although its step is dated tomorrow.
            let last_taken = self.present(today.at).start.map(|day| day.date);
            let past = last_taken.map_or(today.date, |date| date.max(today.date));
            let through = old_start.map_or(past, |old_start| old_start.date);
            self.begin(start, through, status);
        }
        if !change.end.is_keep() {
            self.remove_end(start);
        }
        Ok(())
    }

    /// The stored period that a change is about, if it does not begin a new one.
    fn period_to_change(&self, change: &PeriodChange<Id>, today: DayStart) -> Option<Span<Id>> {
        let Some(id) = change.id.new_value() else {
            let last = || self.spans().filter(|span| span.status.id().is_some()).last();
            return self.present_or_next(today.at).or_else(last);
        };

        let last_day = change.end.value().and_then(|end| end.date.previous());
        let span = match (change.start, last_day) {
            (Some(start), _) => self.spans().find(|span| span.period().contains(start.date))?,
            (None, Some(last)) if last < today.date => {
                self.spans().find(|span| span.period().contains(last))?
            }
            (None, _) => self.present(today.at),
        };

        // A period that was ended earlier today is followed by one from today, and not moved.
        let is_followed =
            span.is_over(today.at) && change.start.is_some_and(|start| start.date >= today.date);
        (span.status == Status::Has(id?) && !is_followed).then_some(span)
    }

    /// Frees the first days of a period whose start moves to a later day.
    fn move_start(&mut self, old: Option<DayStart>, new: DayStart, vacated: Vacated) {
        let Some(old) = old.filter(|old| old.date < new.date) else {
            return;
        };
        let previous = match vacated {
            Vacated::KeepPrevious => old.date.previous().map_or(self.initial, |date| self.on(date)),
            Vacated::StayEmpty => Status::Without,
        };
        self.fill(old, Some(new), previous);
    }

    /// Begins a period, in place of the changes from its start `through` a date. An end stays, so
    /// that correcting the past never brings back a member who has left.
    fn begin(&mut self, start: DayStart, through: LocalDate, status: Status<Id>) {
        let stays = |step: &&Step<Id>| {
            step.day.date > start.date && (step.day.date > through || step.status.is_end())
        };
        let next = self.steps.iter().find(stays).map(|step| step.day);
        self.fill(start, next, status);
    }

    /// Sets a period with an end. Another id that the later dates had goes on after it.
    pub(crate) fn fill_period(
        &mut self,
        start: Option<DayStart>,
        end: DayStart,
        status: Status<Id>,
    ) {
        let after = self.on(end.date);
        let runs_out = status.id().is_some() && (after == status || after == Status::Without);
        if runs_out {
            self.set(end, Status::Expired);
        }

        let first_step = self.steps.first().map(|step| step.day);
        if let Some(start) = start.or(first_step).filter(|start| start.date < end.date) {
            self.fill(start, Some(end), status);
        }
    }

    /// Lets the period from `start` go on, unless another one follows it at once.
    fn remove_end(&mut self, start: Option<DayStart>) {
        let is_later = |step: &&Step<Id>| start.is_none_or(|start| step.day.date > start.date);
        if let Some(end) = self.steps.iter().find(is_later).copied()
            && end.status.id().is_none()
        {
            self.remove_steps(|step| *step == end);
        }
    }
}

impl LocalDate {
    pub(crate) fn midnight_in_utc(self) -> Instant {
        Instant::from_ms(u64::from(self.days_since_epoch()) * DAY_MS)
    }
}

#[cfg(test)]
mod tests;
