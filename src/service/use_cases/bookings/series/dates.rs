//! Plans a change of a series: its parts afterwards, and which dates move, go and come.
//!
//! | a date whose weekday is dropped | becomes |
//! |---|---|
//! | has a new weekday in its week | that day, with its id, its approval, and its cancellation if it had one |
//! | was moved singly | stays where it is |
//! | any other | cancelled |
//!
//! A week that was cancelled or left out gets no new weekday either.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

use mesto_booking::model::{
    Booking, Frequency, Intent, MAX_OCCURRENCES, NewDate, Part, Pricing, Recurrence, SeriesDate,
    Template, Weekdays,
};
use mesto_booking::values::{Added, BookingId, DAY_MINUTES, LocalDate, MINUTE_MS, Since};
use mesto_booking::{Interval, Refusal};

use super::change::{Rhythm, SeriesEdit};
use super::recurrence::{Ends, MAX_SPAN_DAYS, Pattern};
use super::too_many_dates;
use crate::shared::{Failure, ReadView, Schedule};
use crate::use_cases::bookings::placement::{beyond_the_calendar, interval, place_in, space_at};

/// The longest booking that an end before its start is taken to mean. A longer one is a mistyped
/// time.
pub(crate) const MAX_OVERNIGHT_MINUTES: u16 = 12 * 60;

/// How many days ahead a change of a series can begin. An event lists each date that its attendee
/// misses until then.
pub(crate) const MAX_CHANGE_AHEAD_DAYS: u32 = 2 * MAX_SPAN_DAYS;

/// A change of a series, in local dates.
pub(crate) struct DatePlan {
    /// The intent afterwards, without the added dates.
    pub(crate) intent: Intent,
    pub(crate) dropped: Vec<BookingId>,
    pub(crate) moved: BTreeMap<BookingId, LocalDate>,
    /// The moved bookings whose new weekday the booking window has not reached. They keep their
    /// week all the same, because a new booking would lack their agenda and guests.
    pub(crate) beyond_window: BTreeSet<BookingId>,
    pub(crate) added: Vec<LocalDate>,
}

/// A series and an edit of it.
pub(crate) struct Planner<'a> {
    pub(crate) view: &'a ReadView<'a>,
    pub(crate) old: &'a Intent,
    pub(crate) bookings: &'a [Booking],
    /// The bookings that the edit applies to.
    pub(crate) reached: &'a [Booking],
    pub(crate) edit: &'a SeriesEdit,
    /// The first date of the rules that the edit applies to.
    pub(crate) from: LocalDate,
    /// Whether the edit gives the part of that date another text.
    pub(crate) changes_text: bool,
}

impl Planner<'_> {
    /// # Errors
    /// The edit leaves no date, or passes a limit.
    pub(crate) fn plan(&self) -> Result<DatePlan, Failure> {
        let mut plan = DatePlan {
            intent: self.old.clone(),
            dropped: Vec::new(),
            moved: BTreeMap::new(),
            beyond_window: BTreeSet::new(),
            added: Vec::new(),
        };
        if let Some(accepts) = self.edit.accepts_costs {
            plan.intent.accepts_costs = Added(accepts.then_some(()));
            let has_amounts = Pricing::get(self.view.store).is_some_and(|it| it.has_prices);
            plan.intent.agreed_index = Added((accepts && has_amounts).then(|| self.view.index + 1));
        }
        self.set_end(&mut plan.intent)?;
        self.edit_parts(&mut plan.intent)?;

        if self.edit.weekdays.is_some() {
            self.move_to_new_weekdays(&mut plan);
            self.keep_weeks_off(&mut plan.intent);
        }
        if let Some((id, day)) = self.edit.edited_from
            && self.reached.iter().any(|booking| booking.id == id && booking.local.date != day)
        {
            let former = plan.moved.insert(id, day);
            if former != Some(day) {
                plan.beyond_window.remove(&id);
            }
        }
        self.drop_dates(&mut plan);
        self.leave_out_and_put_back(&mut plan)?;
        if self.edit.changes_dates() {
            self.add_dates(&mut plan)?;
        }

        let staying = self.reached.len() - plan.dropped.len();
        let has_date =
            staying + plan.added.len() > 0 || plan.intent.undecided_dates().next().is_some();
        if self.edit.weekdays.is_some() && !has_date {
            return Err(out_of_range("/weekdays", "there is no such date until the end"));
        }
        Ok(plan)
    }

    fn set_end(&self, intent: &mut Intent) -> Result<(), Failure> {
        let SeriesEdit { until, rolling, .. } = *self.edit;
        intent.is_rolling = rolling.unwrap_or(intent.is_rolling || until == Some(LocalDate::LAST));
        intent.until = match (until, rolling) {
            (Some(until), _) => until,
            (None, Some(true)) if !self.old.is_rolling || self.old.stopped.is_some() => {
                LocalDate::LAST
            }
            (None, Some(false)) => intent.booked_until,
            (None, _) => intent.until,
        };
        intent.booked_until = intent.booked_until.min(intent.until);
        // `rolling` alone means "continue".
        if rolling.is_some() && until.is_none() {
            intent.interruption = Added(None);
        }

        let first = intent.parts[0].from;
        if until.is_some_and(|until| until < first) {
            return Err(out_of_range("/until", "it must not be before the first date"));
        }
        let furthest = first.max(self.from).plus_days(MAX_SPAN_DAYS);
        if !intent.is_rolling && furthest.is_some_and(|furthest| intent.until > furthest) {
            let why = format!("without `rolling`, a series ends within {MAX_SPAN_DAYS} days");
            return Err(out_of_range("/until", &why));
        }
        Ok(())
    }

    /// Edits the parts from the first date on. That date begins a new part, if earlier dates of its
    /// own must stay as they are.
    fn edit_parts(&self, intent: &mut Intent) -> Result<(), Failure> {
        let current = *intent.part_on(self.from);
        let moves = !self.edited(current.template)?.has_places_of(&current.template);
        let mut position = intent.parts.iter().position(|part| *part == current).unwrap_or(0);

        let has_new_amount =
            self.edit.agreed_amount.alters(current.template.agreed_amount.as_ref());
        if (moves || self.changes_text || has_new_amount) && self.has_earlier_dates(&current, moves)
        {
            let number = intent.parts.iter().map(|part| part.number).max().unwrap_or(0) + 1;
            position += 1;
            intent.parts.insert(position, Part { number, from: self.from, ..current });

            let is_later = |date: &&mut SeriesDate| date.date >= self.from;
            for date in intent.dates.iter_mut().filter(is_later) {
                if date.part == Some(current.number) {
                    date.part = Some(number);
                }
            }
        }

        for part in &mut intent.parts[position..] {
            part.template = self.with_amount(&part.template, self.edited(part.template)?)?;
            if intent.is_rolling {
                check_can_roll(&part.template.rule, "/weekdays")?;
            }
        }
        Ok(())
    }

    /// An edited template with its agreed amount, which is asked for again at another time or place.
    fn with_amount(&self, old: &Template, new: Template) -> Result<Template, Failure> {
        let change = self.edit.agreed_amount;
        if old.agreed_amount.is_some() && change.is_keep() && !new.has_places_of(old) {
            return Err(Failure::refused(Refusal::HasAgreedAmount(Since), self.view.index));
        }
        Ok(Template { agreed_amount: Added(change.applied_to(old.agreed_amount.get())), ..new })
    }

    /// Whether a part's event has dates before the first one of the edit. Past dates take a new
    /// text along, as in a calendar program, but no new time or place.
    fn has_earlier_dates(&self, part: &Part, counts_past: bool) -> bool {
        let counts = |booking: &Booking| {
            booking.is_active() && (counts_past || booking.interval.ends() > self.view.now)
        };
        let mut earlier = self.old.dates.iter().filter(|date| date.date < self.from);
        let has_booked = earlier.any(|date| {
            date.part == Some(part.number)
                && self.booking(date.booking).is_some_and(counts)
                && !date.has_own_event
        });

        let mut undecided = self.old.undecided_dates().take_while(|date| *date < self.from);
        has_booked || undecided.any(|date| date >= part.from)
    }

    fn edited(&self, mut template: Template) -> Result<Template, Failure> {
        let edit = self.edit;
        template.desk = edit.desk.unwrap_or(template.desk);

        let old_end = template.start_minute + template.minutes;
        let start = edit.start_minute.unwrap_or(template.start_minute);
        if let Some(minute) = edit.end_minute {
            let on_last_day = old_end.saturating_sub(1) / DAY_MINUTES * DAY_MINUTES + minute;
            let end = match on_last_day {
                // An overnight booking does not keep its second date if it no longer needs it.
                _ if minute > start && template.minutes < DAY_MINUTES => minute,
                end if end > start => end,
                end if end + DAY_MINUTES - start <= MAX_OVERNIGHT_MINUTES => end + DAY_MINUTES,
                _ => return Err(out_of_range("/end_time", "it must be after the start")),
            };
            template.minutes = end - start;
        }
        template.start_minute = start;

        if let Some(rhythm) = edit.rhythm {
            return self.with_rhythm(template, rhythm);
        }
        if let Some(weekdays) = edit.weekdays.filter(|days| *days != template.rule.weekdays) {
            template.rule.weekdays = weekdays;
            match template.rule.frequency {
                Frequency::Monthly(..) => return Err(monthly_keeps_its_day()),
                // The first date may move to an earlier day of its week.
                Frequency::Weekly => template.first = week_of(&template.rule, template.first)[0],
                Frequency::Daily => {}
            }
        }
        Ok(template)
    }

    /// A template that repeats in a new rhythm, from the first date that the edit reaches.
    fn with_rhythm(&self, template: Template, rhythm: Rhythm) -> Result<Template, Failure> {
        let old = template.rule;
        let new_unit = rhythm.frequency.filter(|new| !is_same_unit(*new, old.frequency));
        let interval = rhythm.interval.unwrap_or(if new_unit.is_some() { 1 } else { old.interval });
        let weekdays =
            self.edit.weekdays.filter(|days| new_unit.is_some() || *days != old.weekdays);
        if new_unit.is_none() && interval == old.interval && weekdays.is_none() {
            return Ok(template);
        }

        let mut days = self.from.onwards().take(MAX_CHANGE_AHEAD_DAYS as usize);
        let mut first = days.find(|day| template.falls_on(*day)).unwrap_or(self.from);
        if let Some(weekdays) = weekdays {
            // The rhythm begins in the same week, on a new weekday.
            let mut days = week_of(&old, first)[0].max(self.from).onwards();
            first = days.find(|day| weekdays.contains(day.weekday())).unwrap_or(first);
        }

        let rule = match new_unit {
            Some(frequency) => {
                let pattern = Pattern::new(frequency, interval, weekdays, Ends::Never);
                let pattern =
                    pattern.map_err(|error| out_of_range("/interval", &error.to_string()))?;
                pattern.between(first, LocalDate::LAST)
            }
            None if weekdays.is_some() && matches!(old.frequency, Frequency::Monthly(..)) => {
                return Err(monthly_keeps_its_day());
            }
            None => Recurrence { interval, weekdays: weekdays.unwrap_or(old.weekdays), ..old },
        };
        Ok(Template { rule, first, ..template })
    }

    fn booking(&self, id: BookingId) -> Option<&Booking> {
        self.bookings.iter().find(|booking| booking.id == id)
    }

    /// The booking of a date, if the edit applies to it and it is still on that date.
    fn follower(&self, date: &SeriesDate) -> Option<&Booking> {
        let booking = self.reached.iter().find(|booking| booking.id == date.booking)?;
        (booking.local.date == date.date).then_some(booking)
    }

    /// Gives the dates and the gaps that have lost their weekday a new one of the same week.
    fn move_to_new_weekdays(&self, plan: &mut DatePlan) {
        for position in 0..plan.intent.dates.len() {
            let date = plan.intent.dates[position];
            let Some(part) = date.part.and_then(|number| plan.intent.part(number)) else {
                continue;
            };
            let template = part.template;
            let Some(new) = self.new_day(&plan.intent, &template, date.date) else {
                continue;
            };

            if self.follower(&date).is_some() {
                if plan.intent.is_rolling && !is_open(self.view, &template, new) {
                    plan.beyond_window.insert(date.booking);
                }
                plan.moved.insert(date.booking, new);
            }
            plan.intent.dates[position].date = new;
            plan.intent.until = plan.intent.until.max(new);
        }

        for gap in self.old.gaps.iter().filter(|gap| gap.reason.is_none()) {
            let template = plan.intent.part_on(gap.date).template;
            if let Some(new) = self.new_day(&plan.intent, &template, gap.date) {
                plan.intent.set_gap(new, None);
            }
        }
    }

    /// The free new weekday in the week of a date that the edit takes out of the rule.
    fn new_day(&self, intent: &Intent, template: &Template, date: LocalDate) -> Option<LocalDate> {
        if date < self.from || template.falls_on(date) {
            return None;
        }

        let old = self.old.part_on(date).template;
        week_of(&template.rule, date).into_iter().find(|day| {
            // The last week's date may move beyond an end that the edit does not name.
            let is_within = *day <= intent.until || self.edit.until.is_none();
            let is_new = template.falls_on(*day) && !old.falls_on(*day);
            is_new && is_within && !intent.is_decided(*day) && self.is_ahead(template, *day)
        })
    }

    /// Leaves out the new weekdays of the weeks in which no date takes place.
    fn keep_weeks_off(&self, intent: &mut Intent) {
        let rule = self.old.part_on(self.from).template.rule;
        let is_on = |date: &SeriesDate| self.booking(date.booking).is_some_and(Booking::is_active);
        let (on, cancelled): (Vec<&SeriesDate>, _) =
            self.old.dates.iter().filter(|date| date.part.is_some()).partition(|date| is_on(date));

        let left_out = self.old.gaps.iter().filter(|gap| gap.reason.is_none()).map(|gap| gap.date);
        let off = cancelled.iter().map(|date| date.date).chain(left_out);
        let weeks_on = BTreeSet::from_iter(on.iter().map(|date| rule.week_of(date.date)));

        for date in
            off.filter(|date| *date >= self.from && !weeks_on.contains(&rule.week_of(*date)))
        {
            let week = week_of(&rule, date);
            let is_undecided = |day: &LocalDate| {
                self.old.part_on(*day).template.falls_on(*day) && !self.old.is_decided(*day)
            };
            if week.iter().any(|day| *day > self.old.booked_until && is_undecided(day)) {
                continue;
            }
            for day in week.into_iter().filter(|day| *day >= self.from) {
                if intent.part_on(day).template.falls_on(day) && !intent.is_decided(day) {
                    intent.set_gap(day, None);
                }
            }
        }
    }

    /// Takes the dates that no rule gives any more out of their parts, and cancels their bookings.
    fn drop_dates(&self, plan: &mut DatePlan) {
        let parts = plan.intent.clone();
        let is_on_rule =
            |part: &Part, date: LocalDate| date <= parts.until && part.template.falls_on(date);

        for date in &mut plan.intent.dates {
            let part = date.part.and_then(|number| parts.part(number));
            let is_edited = date.date >= self.from || date.date > parts.until;

            // A date with an event of its own may be off its rule since an edit of later dates.
            let has_stayed = date.date <= parts.until
                && self.old.date_of(date.booking).is_some_and(|old| self.is_off_old_rule(old));
            let goes =
                is_edited && !has_stayed && part.is_some_and(|part| !is_on_rule(part, date.date));
            if goes {
                date.part = None;
            }

            let Some(booking) = self.reached.iter().find(|booking| booking.id == date.booking)
            else {
                continue;
            };
            let day = plan.moved.get(&booking.id).copied().unwrap_or(booking.local.date);
            let is_too_late = self.edit.until.is_some() && day > parts.until;
            if is_too_late || (goes && day == date.date) {
                plan.moved.remove(&booking.id);
                plan.dropped.push(booking.id);
            }
        }

        let stays = |date: LocalDate| date < self.from || is_on_rule(parts.part_on(date), date);
        plan.intent.gaps.retain(|gap| stays(gap.date));
    }

    fn is_off_old_rule(&self, date: &SeriesDate) -> bool {
        let part = date.part.and_then(|number| self.old.part(number));
        part.is_some_and(|part| !part.template.falls_on(date.date))
    }

    fn leave_out_and_put_back(&self, plan: &mut DatePlan) -> Result<(), Failure> {
        let intent = &mut plan.intent;
        let is_on_rule = |intent: &Intent, date: LocalDate| {
            (self.from..=intent.until).contains(&date)
                && intent.part_on(date).template.falls_on(date)
        };

        for day in &self.edit.except {
            for booking in self.reached {
                let on = plan.moved.get(&booking.id).copied().unwrap_or(booking.local.date);
                if on == *day && !plan.dropped.contains(&booking.id) {
                    plan.moved.remove(&booking.id);
                    plan.dropped.push(booking.id);
                }
            }
            if is_on_rule(intent, *day) && !intent.is_decided(*day) {
                intent.set_gap(*day, None);
            }
            intent.leave_out_refused((*day, *day));
        }

        for day in &self.edit.include {
            if !is_on_rule(intent, *day) {
                return Err(out_of_range(
                    "/include",
                    &format!("{day} is no upcoming date of the series"),
                ));
            }
            intent.gaps.retain(|gap| gap.date != *day);
            for date in intent.dates.iter_mut().filter(|date| date.date == *day) {
                if self.booking(date.booking).is_some_and(|booking| !booking.is_active()) {
                    date.part = None;
                }
            }
        }
        Ok(())
    }

    /// Adds the dates of the rules that are neither booked nor gaps: all, or for a rolling series
    /// those within the booking window.
    fn add_dates(&self, plan: &mut DatePlan) -> Result<(), Failure> {
        let intent = &plan.intent;
        let now = self.view.now;
        let upcoming = self.bookings.iter().filter(|booking| {
            booking.is_active()
                && booking.interval.starts() > now
                && !plan.dropped.contains(&booking.id)
        });
        let taken = BTreeSet::from_iter(
            upcoming
                .map(|booking| plan.moved.get(&booking.id).copied().unwrap_or(booking.local.date)),
        );

        let first = intent.booked_until.plus_days(1).map_or(self.from, |next| next.min(self.from));
        let mut booked_until = intent.until;
        let mut last_seen = intent.booked_until;
        for date in intent.dates_from(first) {
            // A date without a time, whose desk is deleted, is passed over only before the change.
            // After it, all later ones would be too, to the end of the calendar.
            let template = &intent.part_on(date).template;
            let has_begun = interval_on(self.view, template, date)
                .map_or(date < self.from, |time| time.starts() <= now);
            if has_begun || intent.is_decided(date) || taken.contains(&date) {
                continue;
            }

            let is_full = taken.len() + plan.added.len() >= MAX_OCCURRENCES;
            let is_interrupted = date > intent.booked_until && intent.is_interrupted_on(date);
            if intent.is_rolling
                && (is_full || is_interrupted || !is_open(self.view, template, date))
            {
                booked_until = last_seen.min(date.previous().unwrap_or(date));
                break;
            }
            if is_full {
                return Err(too_many_dates("/until", MAX_OCCURRENCES));
            }
            plan.added.push(date);
            last_seen = last_seen.max(date);
        }

        plan.intent.booked_until = booked_until;
        Ok(())
    }

    fn is_ahead(&self, template: &Template, date: LocalDate) -> bool {
        interval_on(self.view, template, date).is_ok_and(|time| time.starts() > self.view.now)
    }
}

/// The time that a template gives to a date, in the time zone of its desk.
pub(crate) fn interval_on(
    view: &ReadView<'_>,
    template: &Template,
    date: LocalDate,
) -> Result<Interval, Failure> {
    let space = space_at(view, template.desk)?;
    let schedule = Schedule::of(&space)?;
    let starts = schedule.at_minute(date, template.start_minute).ok_or_else(beyond_the_calendar)?;

    let by_clock = schedule.at_minute(date, template.start_minute.saturating_add(template.minutes));
    let by_length = starts.plus_ms(u64::from(template.minutes) * MINUTE_MS);
    interval(starts, by_clock.filter(|ends| *ends > starts).unwrap_or(by_length), "/end_time")
}

/// Whether a date is more than [`MAX_CHANGE_AHEAD_DAYS`] away.
pub(crate) fn is_far_ahead(view: &ReadView<'_>, date: LocalDate) -> bool {
    date.days_since_epoch() > view.now.day().number() + MAX_CHANGE_AHEAD_DAYS
}

/// Whether the booking window of a template's desk has reached a date.
fn is_open(view: &ReadView<'_>, template: &Template, date: LocalDate) -> bool {
    let opens = || {
        let space = space_at(view, template.desk).ok()?;
        Schedule::of(&space).ok()?.bookable_from(date)
    };
    opens().is_some_and(|opens| opens <= view.now)
}

/// Refuses a rule that calendar programs can show only with an end.
pub(crate) fn check_can_roll(rule: &Recurrence, pointer: &str) -> Result<(), Failure> {
    if rule.frequency == Frequency::Daily && rule.interval > 1 && rule.weekdays != Weekdays::ALL {
        let why =
            "a series that rolls on repeats every few days, or on some weekdays, but not both";
        return Err(Failure::field(pointer, "unsupported", why));
    }
    Ok(())
}

/// The seven days of a date's week.
fn week_of(rule: &Recurrence, date: LocalDate) -> Vec<LocalDate> {
    let earliest = LocalDate::from_days(date.days_since_epoch().saturating_sub(6)).unwrap_or(date);
    let near = earliest.onwards().take(13);
    near.filter(|day| rule.week_of(*day) == rule.week_of(date)).collect()
}

/// Whether two frequencies differ at most in the day of the month.
fn is_same_unit(one: Frequency, other: Frequency) -> bool {
    match (one, other) {
        (Frequency::Monthly(_, one), Frequency::Monthly(_, other)) => {
            discriminant(&one) == discriminant(&other)
        }
        _ => one == other,
    }
}

fn monthly_keeps_its_day() -> Failure {
    Failure::field("/weekdays", "mismatch", "a monthly series keeps its day of the month")
}

fn out_of_range(pointer: &str, why: &str) -> Failure {
    Failure::field(pointer, "out_of_range", why)
}

/// Places a date of a series by the template of its part.
pub(crate) fn place_date(
    view: &ReadView<'_>,
    intent: &Intent,
    date: LocalDate,
) -> Result<NewDate, Failure> {
    let template = &intent.part_on(date).template;
    let space = space_at(view, template.desk)?;
    let interval = interval_on(view, template, date)?;
    Ok(NewDate { date, placement: place_in(view.format, &Schedule::of(&space)?, interval)? })
}
