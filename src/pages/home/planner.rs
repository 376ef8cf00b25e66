//! The planner's content: the state of each day in two weeks, and what the ticked days would book.

use std::collections::BTreeMap;

use mesto_api::problem::Problem;
use mesto_booking::model::Desk;
use mesto_booking::values::{BookingId, LocalDate};
use mesto_service::Failure;
use mesto_service::shared::Costs;

use super::{
    choice::{Choice, Hours, MAX_DAYS, Seat},
    member::Home,
    seats::{NoSeat, Seats},
};
use crate::shared::{dates, errors, locale::Locale};

/// The number of days that are shown at once.
pub(super) const SHOWN_DAYS: i32 = 14;

/// What a member can do with a day.
#[derive(Debug, Clone)]
pub(super) enum DayState {
    /// They have a desk, with this label. Without a booking, it is assigned to them.
    Own(String, Option<BookingId>),
    Free(Seat),
    Without(NoSeat),
}

pub(super) struct Planner<'a> {
    pub(super) seats: &'a Seats<'a>,
    pub(super) desk: &'a Desk,
    pub(super) hours: Hours,
    /// The hours to choose from.
    pub(super) all_hours: Vec<Hours>,
    /// The days that are shown, from a Monday.
    pub(super) shown: Vec<(LocalDate, DayState)>,
    /// The first days that the arrows lead to.
    pub(super) earlier: Option<LocalDate>,
    pub(super) later: Option<LocalDate>,
    /// The ticked days of any week, each with its seat or the reason why it is skipped.
    pub(super) ticked: BTreeMap<LocalDate, Result<Seat, String>>,
    pub(super) costs: Costs,
}

impl<'a> Planner<'a> {
    pub(super) async fn read(
        home: &Home<'_>,
        seats: &'a Seats<'a>,
        choice: &Choice,
    ) -> Result<Self, Failure> {
        let desk = choice.desk.and_then(|id| seats.desk(id)).unwrap_or(seats.suggested);
        let mut all_hours = seats.hours_at(desk);
        let hours = choice.hours.unwrap_or(all_hours[0]);
        if !all_hours.contains(&hours) {
            all_hours.insert(0, hours);
        }

        let last = seats.last_date();
        let earliest = monday_of(seats.day.date.min(last));
        let first = monday_of(choice.first.unwrap_or(earliest).min(last).max(earliest));
        let earlier = dates::plus_days(first, -SHOWN_DAYS).max(Some(earliest));

        let ranked = seats.ranked(desk);
        let mut shown = Vec::new();
        for date in (0..SHOWN_DAYS).filter_map(|days| dates::plus_days(first, days)) {
            shown.push((date, state_of(home, seats, &ranked, date, hours).await?));
        }

        let locale = &home.ctx.locale;
        let mut ticked = BTreeMap::new();
        for date in choice.days.iter().filter(|date| (seats.day.today..=last).contains(date)) {
            if ticked.len() >= MAX_DAYS {
                let why = locale.t_with("planner-too-many", &[("max", MAX_DAYS.into())]);
                ticked.insert(*date, Err(why));
                continue;
            }

            let state = match shown.iter().find(|(other, _)| other == date) {
                Some((_, state)) => state.clone(),
                None => state_of(home, seats, &ranked, *date, hours).await?,
            };
            match state {
                DayState::Own(..) => None,
                DayState::Free(seat) => ticked.insert(*date, Ok(seat)),
                DayState::Without(why) => ticked.insert(*date, Err(reason(locale, &why))),
            };
        }

        let mut planner = Self {
            seats,
            desk,
            hours,
            all_hours,
            shown,
            earlier: if first > earliest { earlier } else { None },
            later: dates::plus_days(first, SHOWN_DAYS).filter(|date| *date <= last),
            ticked,
            costs: Costs::default(),
        };
        planner.judge_together(home)?;
        Ok(planner)
    }

    /// Skips the days that fit a limit alone, but not after the earlier ones.
    fn judge_together(&mut self, home: &Home<'_>) -> Result<(), Failure> {
        let seats = self.promised();
        let places = Vec::from_iter(seats.iter().map(Seat::place));
        let forecast = home.ctx.service().forecast(&home.member.caller, &places)?;

        for (seat, refusal) in seats.iter().zip(forecast.refusals) {
            if let Some(refusal) = refusal {
                let why = reason(&home.ctx.locale, &NoSeat::Refused(refusal));
                self.ticked.insert(seat.date, Err(why));
            }
        }
        self.costs = forecast.costs;
        Ok(())
    }

    /// Whether there is anything to choose. With an assigned desk, there may not be.
    pub(super) fn has_choice(&self) -> bool {
        let depends_on_choice = |(_, state): &(LocalDate, DayState)| match state {
            DayState::Free(_) | DayState::Without(NoSeat::Full | NoSeat::Refused(_)) => true,
            DayState::Own(..) | DayState::Without(_) => false,
        };
        !self.ticked.is_empty() || self.shown.iter().any(depends_on_choice)
    }

    /// The seats that the button books.
    pub(super) fn promised(&self) -> Vec<Seat> {
        self.ticked.values().flatten().copied().collect()
    }

    /// Whether a seat is at the chosen desk for exactly the chosen hours.
    pub(super) fn is_as_chosen(&self, seat: &Seat) -> bool {
        seat.desk == self.desk.id && self.has_chosen_hours(seat)
    }

    pub(super) fn has_chosen_hours(&self, seat: &Seat) -> bool {
        self.hours.on(seat.date, self.seats.time_zone()) == Some(seat.time)
    }

    /// The choice as the form's fields hold it.
    pub(super) fn choice(&self) -> Choice {
        Choice {
            space: self.seats.day.space.details.slug.to_string(),
            first: self.shown.first().map(|(date, _)| *date),
            desk: Some(self.desk.id),
            hours: Some(self.hours),
            days: self.ticked.keys().copied().collect(),
        }
    }
}

async fn state_of(
    home: &Home<'_>,
    seats: &Seats<'_>,
    ranked: &[&Desk],
    date: LocalDate,
    hours: Hours,
) -> Result<DayState, Failure> {
    if date < seats.day.today {
        return Ok(DayState::Without(NoSeat::Over));
    }

    // A booking from an earlier day counts only if it reaches into the chosen hours.
    let wanted = hours.on(date, seats.time_zone());
    let own = home.desk_bookings().find(|placed| {
        let booking = &placed.shown.details.booking;
        booking.local.date == date || wanted.is_some_and(|time| time.overlaps(booking.interval))
    });
    if let Some(placed) = own {
        let booking = placed.shown.details.booking.id;
        return Ok(DayState::Own(placed.desk.label.to_string(), Some(booking)));
    }

    let found = seats.find(ranked, date, hours).await?;
    let assigned = home.assigned.iter().find(|own| {
        let is_released =
            own.releases.iter().any(|away| wanted.is_some_and(|at| at.overlaps(*away)));
        own.space.id == seats.day.space.id && own.desk.active && !is_released
    });
    Ok(match (found, assigned) {
        (Err(closed @ NoSeat::Closed(_)), _) => DayState::Without(closed),
        (_, Some(own)) => DayState::Own(own.desk.label.to_string(), None),
        (Ok(seat), None) => DayState::Free(seat),
        (Err(why), None) => DayState::Without(why),
    })
}

/// Why a day has no seat, as a sentence.
pub(super) fn reason(locale: &Locale, why: &NoSeat) -> String {
    match why {
        NoSeat::Over => locale.t("planner-over"),
        NoSeat::Closed(None) => locale.t("shut-why"),
        NoSeat::Closed(Some(reason)) => {
            locale.t_with("planner-closed-because", &[("reason", reason.clone().into())])
        }
        NoSeat::NotYet => locale.t("planner-not-yet"),
        NoSeat::Full => locale.t("planner-full-why"),
        NoSeat::Refused(refusal) => explanation(locale, Failure::refused(refusal.clone(), 0)),
    }
}

/// A failure as a sentence.
pub(super) fn explanation(locale: &Locale, failure: Failure) -> String {
    let problem = Problem::from(failure);
    let why = errors::explanation(locale, &problem);
    if why.is_empty() { format!("{}.", errors::title(locale, &problem)) } else { why }
}

fn monday_of(date: LocalDate) -> LocalDate {
    dates::plus_days(date, -i32::from(date.weekday())).unwrap_or(date)
}
