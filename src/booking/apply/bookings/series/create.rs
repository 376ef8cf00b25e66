//! Creating a series, from nothing or from a single booking.

use super::dates::Booker;
use crate::apply::Applier;
use crate::apply::bookings::batch::refuse_all;
use crate::apply::bookings::{Details, Patch};
use crate::model::meetings::attendee::check_people;
use crate::model::meetings::question::check_answers;
use crate::model::{
    Actor, Answer, Booking, Intent, Invalid, MAX_GAPS, MAX_OCCURRENCES, MoveTo, NewDate, NewIntent,
    Outcome, PartNews, PartText, Placement, RecordKind, Refusal, Series, SeriesDate, SeriesDetails,
};
use crate::rules::authorization::may_change_amounts;
use crate::rules::authorization::{account_to_seat, host_booked_for, own_booking};
use crate::rules::bookings::judge::guests::check_capacity;
use crate::rules::bookings::judge::may_change;
use crate::store::keys;
use crate::values::{Added, BookingId, Change, Month, SeriesId, UserId};

impl Applier<'_> {
    /// Makes a series, and books its dates within the booking window. It writes even if it refuses,
    /// so it must run atomically.
    pub(in crate::apply) fn create_series_with_intent(
        &mut self,
        for_user: Option<UserId>,
        occurrences: &[Placement],
        answers: Option<Vec<Answer>>,
        details: &SeriesDetails,
        new: &NewIntent,
    ) -> Result<Outcome, Refusal> {
        let desk = new.template.desk;
        let user = if details.guest.is_some() {
            host_booked_for(self.view(), self.actor, Some(UserId::NOBODY), desk)?
        } else {
            account_to_seat(self.store, self.actor, for_user, desk)?.id
        };
        check_size(occurrences, new, self.stamp.format)?;
        let space =
            keys::DESK.get(self.store, desk).ok_or(Refusal::NotFound(RecordKind::Desk))?.space;
        check_answers(answers.as_deref())?;
        check_people(&details.attendees)?;
        check_capacity(self.view(), desk, user, &details.attendees)?;

        let id = SeriesId::assigned(self.stamp.index, self.ordinal());
        let mut series = Series {
            first: Added(Some(details.first)),
            ..Series::new(id, (space, desk), user, new.template.rule, self.now())
        };
        let mut intent = self.first_intent(&series, occurrences, new)?;
        let text = PartText {
            title: details.title.clone(),
            description: details.description.clone(),
            answers: answers.unwrap_or_default(),
        };

        let mut adopted = None;
        if let Some((booking, to)) = new.adopts {
            let booking = self.adopt(&series, booking, to, &text, details)?;
            let date = booking.local.date;
            let part = Some(0);
            intent.dates.push(SeriesDate { booking: booking.id, date, part, has_own_event: true });
            adopted = Some(booking);
        }
        keys::series_details::put_text(self.store, id, 0, text);
        keys::SERIES_OF_USER.insert(self.store, (user, id));
        if let Some(guest) = details.guest.as_deref() {
            self.record_series_guest(id, Month::of(details.first), guest.clone())?;
            self.watch_series_retention(id);
        }

        // Book the dates.
        let mut attendees = self.first_series_attendees(adopted.as_ref(), details);
        let booker = Booker {
            series: &series,
            authority: self.authority()?,
            attendees: &attendees,
            before: None,
        };
        let new_date = |&placement: &Placement| NewDate { date: placement.local.date, placement };
        let dates = Vec::from_iter(occurrences.iter().map(new_date));
        let booked = self.book_dates(booker, &mut intent, &dates)?;
        let first = match booked.bookings.first().or(adopted.as_ref()) {
            Some(first) if new.skips_conflicts || booked.conflicts.is_empty() => first,
            _ => return Err(refuse_all(booked.conflicts, self.stamp.format)),
        };

        // Invite the attendees.
        self.admit_series_attendees(id, first, &mut attendees);
        for booking in &booked.bookings {
            self.invite_from_series(booking, booking.local.date, &attendees);
        }
        if booked.bookings.is_empty() {
            self.tell_part(&series, &intent, 0, PartNews::Updated);
        }

        series.size = u16::try_from(booked.bookings.len()).expect("a series is small");
        self.save_changed_intent(&mut series, intent)?;
        Ok(self.series_outcome(series))
    }

    /// The intent of a new series, before its dates are booked.
    fn first_intent(
        &self,
        series: &Series,
        occurrences: &[Placement],
        new: &NewIntent,
    ) -> Result<Intent, Refusal> {
        let mut template = new.template;
        let is_by_staff = self.authority()?.manages(series.space);
        let may_agree = is_by_staff && may_change_amounts(self.store, self.authority()?);
        if template.agreed_amount.is_some() && !may_agree {
            return Err(Refusal::Forbidden);
        }
        let is_for_another = self.actor != Actor::Member(series.user);
        template.approved_until = (is_by_staff && is_for_another).then_some(new.until);

        let mut intent = Intent {
            is_rolling: new.is_rolling,
            accepts_costs: new.accepts_costs,
            agreed_index: Added(None),
            ..Intent::new(template, new.until)
        };
        for date in &new.left_out {
            intent.set_gap(*date, None);
        }
        if new.is_rolling {
            let last = occurrences.last().map_or(template.first, |last| last.local.date);
            intent.booked_until = last.min(new.until);
            if intent.undecided_dates().next().is_none() {
                intent.booked_until = new.until;
            }
        }
        Ok(intent)
    }

    /// Gives a single booking the place and the details of a new series, and makes it a date of
    /// that. It keeps the event that calendars have for it.
    fn adopt(
        &mut self,
        series: &Series,
        id: BookingId,
        to: MoveTo,
        text: &PartText,
        details: &SeriesDetails,
    ) -> Result<Booking, Refusal> {
        let old = own_booking(self.store, self.actor, id)?;
        if old.user != series.user || !old.can_repeat() {
            return Err(Refusal::Forbidden);
        }
        may_change(&old, self.now())?;

        let patch = Patch {
            expected_version: None,
            to: Some(to.into()),
            title: Change::to(text.title.clone()),
            details: Some(Details {
                answers: Some(text.answers.clone()),
                attendees: Some(details.attendees.clone()),
                description: Change::to(text.description.clone()),
                is_silent: false,
            }),
        };
        self.change_booking(id, patch)?;
        self.settle_marked();
        self.forget_move(id);

        let mut booking = self.stored_booking(id);
        booking.series = Some(series.id);
        booking.is_recurring = Added(Some(()));
        self.commit(&mut booking);
        self.record_details_changed(&booking);
        Ok(booking)
    }
}

fn check_size(occurrences: &[Placement], new: &NewIntent, format: u32) -> Result<(), Refusal> {
    let count = occurrences.len() + usize::from(new.adopts.is_some());
    let is_in_order = occurrences.is_sorted_by(|one, next| one.local.date < next.local.date);
    if !(1..=MAX_OCCURRENCES).contains(&count)
        || !is_in_order
        || new.left_out.len() > MAX_GAPS.at(format)
    {
        return Err(Refusal::Invalid(Invalid::Occurrences));
    }
    Ok(())
}
