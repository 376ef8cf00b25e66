//! Changing a series from a date on: its intent, and with it the upcoming bookings.

use super::dates::{Booker, may_be_refused_by_staff};
use crate::apply::Applier;
use crate::apply::bookings::Patch;
use crate::apply::bookings::batch::refuse_all;
use crate::model::meetings::question::check_answers;
use crate::model::{
    Actor, Booking, Conflict, FormerReply, Intent, IntentChange, MAX_OCCURRENCES, Part, PartNews,
    RecordKind, Refusal, Series, SeriesChange, SeriesMove, SkipReason,
};
use crate::query;
use crate::rules::authorization::may_change_amounts;
use crate::rules::authorization::{account_to_seat, host_booked_for};
use crate::rules::bookings::series::rivals::first_contested;
use crate::rules::memberships::balance;
use crate::store::keys::series_details;
use crate::store::{Store, keys};
use crate::values::{Added, BookingId, LocalDate, Since, gate};

impl Applier<'_> {
    /// Applies a change whose bookings are known to be the present ones. It writes even if it
    /// refuses, so it must run atomically.
    pub(in crate::apply) fn change_intent(
        &mut self,
        series: &mut Series,
        change: &SeriesChange,
        wanted: &IntentChange,
    ) -> Result<(), Refusal> {
        let old = self.intent_of(series);
        if old.sequence != wanted.intent.sequence {
            return Err(self.stale_schedule(series.space));
        }
        check_same_bookings(&old, wanted)?;
        check_answers(wanted.answers.as_deref())?;

        let mut intent = wanted.intent.clone();
        self.leave_out_dates_of_format_10(series, &mut intent);
        if intent.until != old.until {
            // An outside customer's quote ends with its dates. A new end is quoted at today's prices.
            let has_quote = old.until != LocalDate::LAST && old.has_undecided_days();
            if !has_quote && query::customers::guest_of_series(self.store, series.id).is_some() {
                intent.agreed_index = Added(Some(self.stamp.index));
            }

            intent.last_cancellation = None;
            if intent.stopped.take().is_some() {
                intent.resumed_at = Some(self.now());
            }
        }
        if old.interruption.is_some() && intent.interruption.is_none() {
            intent.resumed_at = Some(self.now());
        }
        if self.is_enabled(gate::RANKS_RIVAL_SERIES)
            && loses_claim(self.store, series, &old, &intent)
        {
            intent.claimed_index = Added(Some(self.stamp.index));
        }
        self.check_rights_to_change(series, &old, &intent, wanted)?;
        let changed_parts = self.change_parts(series, &old, &mut intent, change, wanted)?;

        // Those who have an event now are told of its change, even if they lose it.
        if intent.dates != old.dates || intent.until != old.until || !only_moves(change, wanted) {
            let regrouped = dates_in_other_parts(&old, &intent);
            for number in &changed_parts {
                self.tell_regulars_and_those_of(
                    &regrouped,
                    series,
                    &old,
                    *number,
                    PartNews::Updated,
                );
            }
        }
        let former_replies = self.ask_series_again(series, &old, &intent);

        // The handlers of single dates read the series, so it is stored before and after them.
        self.save_changed_intent(series, intent.clone())?;
        let mut conflicts = self.change_dates(&mut intent, change, wanted)?;
        let any_date = self.stored_booking(old.dates[old.dates.len() - 1].booking);
        self.change_series_attendees(series, &intent, wanted.from, change, &any_date)?;

        // In a conflict, the added dates are numbered after the existing ones.
        let offset = u16::try_from(change.moves.len()).expect("a series is small");
        for conflict in self.add_dates(series, &old, &mut intent, wanted)? {
            conflicts.push(Conflict { part: conflict.part + offset, ..conflict });
        }
        if !conflicts.is_empty() && !wanted.skips_conflicts {
            return Err(refuse_all(conflicts, self.stamp.format));
        }

        self.keep_approved_templates(&old, &mut intent);
        let mut changed_dates = dates_in_other_parts(&old, &intent);
        let edited = change
            .moves
            .iter()
            .filter(|(id, to)| self.stored_booking(*id).version != to.placed_from);
        changed_dates.extend(edited.map(|(id, _)| *id));
        for number in &changed_parts {
            self.tell_regulars_and_those_of(
                &changed_dates,
                series,
                &intent,
                *number,
                PartNews::Updated,
            );
            self.check_dates_of_part(series.id, &intent, *number);
        }
        self.save_changed_intent(series, intent)?;

        if conflicts.is_empty() && only_moves(change, wanted) {
            self.save_series_move(series, &old, former_replies);
        } else {
            for (id, _) in &change.moves {
                self.forget_move(*id);
            }
        }
        Ok(())
    }

    /// Whether the caller is the series' user, or manages the space of a part. A series may have
    /// left the space in which it was made.
    pub(super) fn may_change_part(&self, series: &Series, part: &Part) -> Result<bool, Refusal> {
        let authority = self.authority()?;
        let desk = keys::DESK.get(self.store, part.template.desk);
        let space = desk.map_or(series.space, |desk| desk.space);
        Ok(authority.covers(series.user) || authority.manages(space))
    }

    /// Checks that the caller may change the edited parts, and may book for the series' user if the
    /// change books more or elsewhere.
    fn check_rights_to_change(
        &self,
        series: &Series,
        old: &Intent,
        new: &Intent,
        wanted: &IntentChange,
    ) -> Result<(), Refusal> {
        for intent in [old, new] {
            for part in intent.parts.iter().filter(|part| is_edited(intent, part, wanted)) {
                if !self.may_change_part(series, part)? {
                    return Err(Refusal::Forbidden);
                }
            }
        }
        if wanted.added.is_empty() && (!new.has_undecided_days() || new.until < old.until) {
            return Ok(());
        }

        let desks = new.parts.iter().filter(|part| is_edited(new, part, wanted));
        for desk in desks.map(|part| part.template.desk) {
            keys::DESK.get(self.store, desk).ok_or(Refusal::NotFound(RecordKind::Desk))?;
            if self.guest_of(series).is_some() {
                host_booked_for(self.view(), self.actor, Some(series.user), desk)?;
            } else {
                account_to_seat(self.store, self.actor, Some(series.user), desk)?;
            }
        }
        Ok(())
    }

    /// Stores the texts of the parts, and decides which approvals they keep. Returns the numbers of
    /// those whose calendar events change.
    fn change_parts(
        &mut self,
        series: &Series,
        old: &Intent,
        intent: &mut Intent,
        change: &SeriesChange,
        wanted: &IntentChange,
    ) -> Result<Vec<u16>, Refusal> {
        // A new part begins as a copy of the one that it is split from.
        let origin = |part: &Part| *old.part(part.number).unwrap_or(old.part_on(part.from));
        let text_of =
            |part: &Part| series_details::text(self.store, series.id, origin(part).number);
        let old_texts = Vec::from_iter(intent.parts.iter().map(text_of));
        let authority = self.authority()?;
        let is_for_another = self.actor != Actor::Member(series.user);

        let mut changed = Vec::new();
        for (position, old_text) in old_texts.into_iter().enumerate() {
            let mut part = intent.parts[position];
            let before = origin(&part);
            let has_moved = !part.template.has_places_of(&before.template);

            let mut text = old_text.clone();
            if is_edited(intent, &part, wanted) {
                text.title = change.title.clone().applied_to(text.title);
                text.description = change.description.0.clone().applied_to(text.description);
                text.answers = wanted.answers.clone().unwrap_or(text.answers);
            }

            // Staff have approved the part as it was, and only until the end that the series had.
            let desk = keys::DESK.get(self.store, part.template.desk);
            let is_by_staff = desk.is_some_and(|desk| authority.manages(desk.space));
            if !is_by_staff || !may_change_amounts(self.store, authority) {
                check_keeps_agreement((old, &before), (&*intent, &part))?;
            }
            let is_shorter = before.template.covers(&part.template)
                && self.is_enabled(gate::KEEPS_APPROVAL_OF_SHORTER_SERIES);
            let needs_decision = has_moved && !is_shorter;
            part.template.approved_until = match (is_by_staff && is_for_another, needs_decision) {
                (true, _) if has_moved || before.template.approved_until.is_some() => {
                    Some(intent.until)
                }
                (false, false) if text.answers == old_text.answers => {
                    before.template.approved_until.min(Some(old.until))
                }
                _ => None,
            };
            intent.parts[position] = part;

            let is_new = old.part(part.number).is_none();
            let has_new_end = old.end_of(&before) != intent.end_of(&part)
                || old.interruption != intent.interruption;
            let has_new_gaps = old.gaps != intent.gaps && intent.undecided_days(&part).is_some();
            let has_new_text =
                text.title != old_text.title || text.description != old_text.description;
            if is_new || has_moved || has_new_end || has_new_gaps || has_new_text {
                changed.push(part.number);
            }
            if is_new {
                self.note_new_part(series.id, part.number);
            }
            if (is_new || text != old_text)
                && keys::SERIES_OF_USER.contains(self.store, (series.user, series.id))
            {
                series_details::put_text(self.store, series.id, part.number, text);
            }
        }
        Ok(changed)
    }

    /// Changes or cancels each booking that the change reaches. Returns the conflicts.
    fn change_dates(
        &mut self,
        intent: &mut Intent,
        change: &SeriesChange,
        wanted: &IntentChange,
    ) -> Result<Vec<Conflict>, Refusal> {
        let conflicts = self.change_occurrences(change)?;

        // A date that cannot move stays where it is, and gets the rest of the change.
        for Conflict { part, refusal } in &conflicts {
            let (id, to) = change.moves[usize::from(*part)];
            if wanted.skips_conflicts && !wanted.dropped.contains(&id) {
                let patch = Patch { to: None, ..self.patch_of_occurrence(change, id, to, *part) };
                self.change_booking(id, patch).ok();
            }
            if let Some(date) = intent.date_of(id).map(|date| date.date) {
                intent.set_gap(date, Some(SkipReason::of(refusal)));
            }
        }

        for (id, to) in &change.moves {
            let booking = self.stored_booking(*id);
            let has_changed = booking.version != to.placed_from;
            intent.allows_overage |= has_changed && balance::has_overage(self.store, &booking);
            self.note_date_of_series(&booking);
        }
        Ok(conflicts)
    }

    /// Books the dates that a change adds. Returns the conflicts.
    fn add_dates(
        &mut self,
        series: &Series,
        old: &Intent,
        intent: &mut Intent,
        wanted: &IntentChange,
    ) -> Result<Vec<Conflict>, Refusal> {
        let attendees = series_details::attendees(self.store, series.id);
        let is_by_user = self.actor == Actor::Member(series.user);
        let booker = Booker {
            series,
            authority: self.authority()?,
            attendees: &attendees,
            before: is_by_user.then_some(old),
        };
        let booked = self.book_dates(booker, intent, &wanted.added)?;

        if is_by_user {
            end_approval_before_returning_dates(old, intent);
        } else {
            for gap in intent.gaps.iter_mut().filter(|gap| !old.has_gap(gap.date)) {
                gap.is_by_staff = gap.reason.is_none();
            }
        }

        for booking in &booked.bookings {
            self.invite_from_series(booking, booking.local.date, &attendees);
        }
        Ok(booked.conflicts)
    }

    /// Notes the template that a part returns to, if its dates now wait for staff.
    fn keep_approved_templates(&self, old: &Intent, intent: &mut Intent) {
        for part in &mut intent.parts {
            let before = old.part(part.number).unwrap_or(old.part_on(part.from));
            let own = intent.dates.iter().filter(|date| date.part == Some(part.number));
            let mut bookings = own.map(|date| self.stored_booking(date.booking));

            if !part.template.has_places_of(&before.template) {
                let waits = bookings.any(|booking: Booking| booking.is_pending());
                part.former = before.former.or(waits.then_some(before.template));
            }
        }
    }

    fn save_series_move(&mut self, series: &Series, before: &Intent, replies: Vec<FormerReply>) {
        let moved = |id: &BookingId| {
            keys::LAST_MOVE.get(self.store, *id).is_some_and(|last| last.index == self.stamp.index)
        };
        if let Some(intent) = series.intent.as_ref()
            && series.bookings().any(|id| moved(&id))
        {
            let record = SeriesMove { index: self.stamp.index, version: intent.version, replies };
            keys::LAST_SERIES_MOVE.put(self.store, series.id, &record);
            keys::FORMER_INTENT.put(self.store, series.id, before);
        }
    }

    /// Takes back the replies to a series whose later dates have a new time. Returns those
    /// replies.
    fn ask_series_again(
        &mut self,
        series: &Series,
        old: &Intent,
        new: &Intent,
    ) -> Vec<FormerReply> {
        let times = |intent: &Intent| {
            let template = intent.last_part().template;
            (template.rule, template.start_minute, template.minutes)
        };
        if times(old) == times(new) {
            return Vec::new();
        }

        let listed = series_details::attendees(self.store, series.id);
        let replies = listed.iter().filter_map(|one| FormerReply::of(&one.attendee)).collect();
        self.set_series_replies(series.id, |_| None);
        replies
    }
}

/// Whether a change puts a series behind its rivals: it wants another place, or a later end at
/// which one of them was first.
fn loses_claim(store: &dyn Store, series: &Series, old: &Intent, new: &Intent) -> bool {
    let origin = |part: &Part| old.part(part.number).unwrap_or(old.part_on(part.from)).template;
    let has_new_place = new.parts.iter().any(|part| !origin(part).covers(&part.template));
    has_new_place || (new.until > old.until && first_contested(store, series, old, new).is_some())
}

/// Checks that a change of a part by somebody other than staff leaves its amount, and what that was
/// agreed for.
fn check_keeps_agreement(
    (old, before): (&Intent, &Part),
    (new, after): (&Intent, &Part),
) -> Result<(), Refusal> {
    if after.template.agreed_amount != before.template.agreed_amount {
        return Err(Refusal::Forbidden);
    }

    let has_moved = !after.template.has_places_of(&before.template);
    let goes_on_longer = new.end_of(after) > old.end_of(before);
    if before.template.agreed_amount.is_some() && (has_moved || goes_on_longer) {
        return Err(Refusal::HasAgreedAmount(Since));
    }
    Ok(())
}

/// Whether a part gives dates from the day of a change on.
fn is_edited(intent: &Intent, part: &Part, wanted: &IntentChange) -> bool {
    part.from > wanted.from || intent.part_on(wanted.from).number == part.number
}

/// Ends an approval of later dates before the first one that returns, and is left for rolling to
/// book.
fn end_approval_before_returning_dates(old: &Intent, new: &mut Intent) {
    let dates = old.dates.iter().map(|date| date.date).chain(old.gaps.iter().map(|gap| gap.date));
    let is_undecided = |date: &LocalDate| *date > new.booked_until && !new.is_decided(*date);
    let returning = dates.filter(|date| may_be_refused_by_staff(old, *date)).filter(is_undecided);

    if let Some(first) = returning.filter(|date| *date <= new.until).min() {
        for part in &mut new.parts {
            part.template.approved_until = part.template.approved_until.min(first.previous());
        }
    }
}

/// The dates that a change puts into another part, and so into another calendar event.
fn dates_in_other_parts(old: &Intent, new: &Intent) -> Vec<BookingId> {
    let regrouped = old
        .dates
        .iter()
        .filter(|date| new.date_of(date.booking).is_none_or(|now| now.part != date.part));
    regrouped.map(|date| date.booking).collect()
}

/// Whether a change gives its dates other places, and does nothing that an Undo of moves would
/// leave behind.
fn only_moves(change: &SeriesChange, wanted: &IntentChange) -> bool {
    change.title.is_keep()
        && change.description.is_keep()
        && change.attendees.is_none()
        && wanted.answers.is_none()
        && wanted.dropped.is_empty()
        && wanted.added.is_empty()
}

/// Checks that a proposed intent has parts, and exactly the bookings of the stored one.
fn check_same_bookings(old: &Intent, wanted: &IntentChange) -> Result<(), Refusal> {
    let ids = |intent: &Intent| {
        let mut ids = Vec::from_iter(intent.dates.iter().map(|date| date.booking));
        ids.sort_unstable();
        ids
    };
    let new = &wanted.intent;
    if new.parts.is_empty() || ids(old) != ids(new) || wanted.added.len() > MAX_OCCURRENCES {
        return Err(Refusal::BadCommand);
    }
    Ok(())
}
