//! Sending the planner, and the Undo of what it has booked.
//!
//! Each day becomes a single booking, so it can be moved or cancelled alone, and may be at another
//! desk than the rest. Each has its own idempotency key, so a form that is sent again books only
//! what it has not booked yet.

use std::collections::BTreeMap;

use axum::http::StatusCode;
use mesto_booking::Refusal;
use mesto_booking::model::Booking;
use mesto_booking::values::{Amount, LocalDate};
use mesto_service::shared::ShownBooking;
use mesto_service::use_cases::{NewBooking, NewDetails};
use mesto_service::{Caller, Consistency, Failure, Write};

use super::{
    choice::{Choice, MAX_DAYS, SEAT, SHOWN, Seat, TURN_TO},
    date_list,
    member::Home,
    planner::explanation,
    read_spaces,
};
use crate::{
    PageError, PageResult,
    bookings::deadlines,
    meetings::details::Asked,
    memberships::consent,
    shared::{
        calls::with_retries, context::PageContext, flash::Flash, form::Form, layout::redirect,
        locale::Locale, path::parse_id,
    },
};

pub(crate) const UNDO_PATH: &str = "/undo-days";
/// The field of each booking to undo.
const BOOKING: &str = "booking";

/// What has come of a form's seats.
#[derive(Default)]
struct Outcome {
    booked: Vec<ShownBooking>,
    /// The dates that were refused, by their reason.
    refused: BTreeMap<String, Vec<LocalDate>>,
}

pub(crate) async fn submit(ctx: PageContext, mut form: Form) -> PageResult {
    let member = ctx.member()?;
    let choice = Choice::of(&form);
    if form.has(TURN_TO) {
        return Ok(redirect(&choice.link(), Vec::new()));
    }

    let home = async { Home::read(&ctx, member, read_spaces(&ctx).await?, &form).await }.await;
    let home = home.map_err(|failure| PageError::of_form(failure, &ctx, &form))?;
    if form.has("apply") {
        return Ok(home.page(&form, None).await?.show(&ctx));
    }

    let seats = if form.text(SHOWN) == choice.summary() {
        promised_seats(&home, &form)
    } else {
        // The costs that the page has shown were those of another choice.
        consent::withdraw(&mut form);
        plain_seats(&home, &choice).await?
    };

    let Some(seats) = seats else {
        let id = if choice.days.is_empty() { "planner-no-days" } else { "planner-review" };
        let page = home.page(&form, Some(&ctx.locale.t(id))).await?;
        return Ok(page.status(StatusCode::UNPROCESSABLE_ENTITY).show(&ctx));
    };

    let outcome = book_all(&ctx, &member.caller, &form, &seats).await;
    let outcome = outcome.map_err(|failure| PageError::of_form(failure, &ctx, &form))?;

    // Refused days stay ticked, so that the planner offers what is left on them.
    let days = outcome.refused.values().flatten().copied().collect();
    Ok(outcome.flash(&ctx, &member.caller).at(&ctx, &Choice { days, ..choice }.link(), ""))
}

/// The seats that the page has named, unless they would cost more than it has shown.
fn promised_seats(home: &Home<'_>, form: &Form) -> Option<Vec<Seat>> {
    let seats: Vec<Seat> =
        form.all(SEAT).iter().map(|seat| Seat::parse(seat)).collect::<Option<_>>()?;
    if seats.is_empty() || seats.len() > MAX_DAYS {
        return None;
    }

    let places = Vec::from_iter(not_booked(home, &seats).iter().map(Seat::place));
    let forecast = home.ctx.service().forecast(&home.member.caller, &places).ok()?;
    let costs_more = forecast.costs.exceed(form.write().max_amount)
        || consent::has_more_unpriced(form, &forecast.costs);
    (!costs_more).then_some(seats)
}

/// The chosen desk and hours on each ticked day, for a choice that no page has answered: without
/// scripts, or after a quick press. `None` if there is anything that the member must see first.
async fn plain_seats(home: &Home<'_>, choice: &Choice) -> Result<Option<Vec<Seat>>, Failure> {
    let Some(offered) = home.seats().await? else {
        return Ok(None);
    };
    let (Some(desk), Some(hours)) = (choice.desk.and_then(|id| offered.desk(id)), choice.hours)
    else {
        return Ok(None);
    };

    let seat_on = |date: &LocalDate| {
        Some(Seat { date: *date, desk: desk.id, time: hours.on(*date, offered.time_zone())? })
    };
    let seats: Vec<Seat> =
        choice.days.iter().map(seat_on).collect::<Option<_>>().unwrap_or_default();
    if seats.is_empty() || seats.len() > MAX_DAYS {
        return Ok(None);
    }

    let open = not_booked(home, &seats);
    let places = Vec::from_iter(open.iter().map(Seat::place));
    let Ok(forecast) = home.ctx.service().forecast(&home.member.caller, &places) else {
        return Ok(None);
    };

    // A form that is sent again must get to its first result, though a day of it was refused.
    let is_sent_again = open.len() < seats.len();
    let is_binding =
        |seat: &Seat| deadlines::is_binding(home.ctx, desk.space, &[desk.id], seat.time.starts());
    let needs_a_look = forecast.costs.exceed(None)
        || !forecast.costs.unpriced.is_empty()
        || offered.needs_approval(desk)
        || open.iter().any(is_binding)
        || !is_sent_again && forecast.refusals.iter().any(Option::is_some);
    Ok((!needs_a_look).then_some(seats))
}

/// The seats that the member does not have yet.
fn not_booked(home: &Home<'_>, seats: &[Seat]) -> Vec<Seat> {
    let is_booked = |seat: &Seat| {
        let mut bookings = home.desk_bookings().map(|placed| &placed.shown.details.booking);
        bookings.any(|booking| (booking.desk, booking.interval) == seat.place())
    };
    seats.iter().copied().filter(|seat| !is_booked(seat)).collect()
}

/// Books each seat. Fails if the form must be sent again: with answers to the desk's questions, or
/// because the result of a write is unknown.
async fn book_all(
    ctx: &PageContext,
    caller: &Caller,
    form: &Form,
    seats: &[Seat],
) -> Result<Outcome, Failure> {
    let mut outcome = Outcome::default();
    // The form's amount is for all days together, so each may spend what the earlier ones left.
    let mut max_amount = form.write().max_amount;

    // The email about a single day need not wait for others.
    let context = if seats.len() > 1 { ctx.context.in_steps() } else { ctx.context.clone() };

    for seat in seats {
        let context = context.clone();
        let write = Write { context, max_amount, ..write_for(form, &seat.to_string()) };
        let wanted = NewBooking {
            user: None,
            desk: seat.desk,
            starts_at: seat.time.starts(),
            ends_at: Some(seat.time.ends()),
        };
        let mut details = NewDetails::default();
        if !form.answers().is_empty() {
            details.answers = Asked::at(ctx, seat.desk).await.answers(form);
        }

        let book = || ctx.service().book(caller, &write, form.channel(), wanted, &details);
        let why = match with_retries(book).await {
            Ok(booked) => {
                let spent = booked.value.cost.as_ref().map_or(Amount::ZERO, |cost| cost.amount);
                max_amount = max_amount.map(|left| left.minus(spent).max(Amount::ZERO));
                outcome.booked.push(booked.value);
                continue;
            }
            Err(Failure::Costs(costs)) if costs.quote.is_some() => ctx.locale.t("amount-is-higher"),
            Err(Failure::Costs(_)) => format!("{}.", ctx.locale.t("overage-title")),
            Err(failure @ (Failure::Refused(_) | Failure::NotFound(_) | Failure::Fields(_))) => {
                explanation(&ctx.locale, failure)
            }
            Err(failure) => return Err(failure),
        };
        outcome.refused.entry(why).or_default().push(seat.date);
    }
    Ok(outcome)
}

/// The idempotency data of one among the writes of a form. It depends on no other field.
fn write_for(form: &Form, part: &str) -> Write {
    let mut alone = form.clone();
    for (name, _) in form.pairs() {
        alone.remove(name);
    }
    alone.set("part", part);
    alone.write().clone()
}

impl Outcome {
    /// Says which days were booked at which desk, and why the others were not.
    fn flash(&self, ctx: &PageContext, caller: &Caller) -> Flash {
        let locale = &ctx.locale;
        let bookings = Vec::from_iter(self.booked.iter().map(|shown| &shown.details.booking));

        let mut sentences = Vec::new();
        if let Some(first) = bookings.first() {
            let id = if first.is_pending() { "planner-requested" } else { "planner-booked" };
            sentences.push(locale.t_with(id, &[("what", self.by_desk(locale).into())]));
        }
        for (why, dates) in &self.refused {
            let with =
                [("dates", date_list::show(locale, dates).into()), ("why", why.clone().into())];
            sentences.push(locale.t_with("planner-not-booked", &with));
        }

        let text = sentences.join(" ");
        let flash = if self.refused.is_empty() { Flash::new(text) } else { Flash::refusal(text) };
        let can_undo = |booking: &&Booking| ctx.service().undo_deadline(caller, booking).is_some();
        if bookings.iter().any(can_undo) {
            let fields = bookings.iter().map(|booking| (BOOKING, booking.id.to_string()));
            flash.named("booked").undo(UNDO_PATH.to_owned(), fields)
        } else {
            flash
        }
    }

    /// "A-08 on 3 and 4 March; A-09 on 9 March".
    fn by_desk(&self, locale: &Locale) -> String {
        let mut desks: Vec<(&str, Vec<LocalDate>)> = Vec::new();
        for ShownBooking { details, .. } in &self.booked {
            let label = details.desk_label.as_str();
            let date = details.booking.local.date;
            match desks.iter_mut().find(|(other, _)| *other == label) {
                Some((_, dates)) => dates.push(date),
                None => desks.push((label, vec![date])),
            }
        }

        let phrases = desks.iter().map(|(label, dates)| {
            let with = [
                ("desk", (*label).to_owned().into()),
                ("dates", date_list::show(locale, dates).into()),
                ("count", dates.len().into()),
            ];
            locale.t_with("planner-desk-on", &with)
        });
        Vec::from_iter(phrases).join("; ")
    }
}

/// Undoes the bookings of one press of the button, and names those that stay.
pub(crate) async fn undo(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let service = ctx.service();
    let locale = &ctx.locale;

    let context = ctx.context.in_steps();
    let mut kept = Vec::new();
    for text in form.all(BOOKING).iter().take(MAX_DAYS) {
        let id = parse_id(text)?;
        let write = Write { context: context.clone(), ..write_for(&form, text) };
        match with_retries(|| service.undo_own_booking(&caller, &write, id)).await {
            Ok(_) => {}
            Err(failure) if failure.refusal() == Some(&Refusal::Forbidden) => {
                let shown = service.booking(&caller, Consistency::LOCAL, id).await?.value;
                if shown.details.booking.is_active() {
                    kept.push(shown.details.booking.local.date);
                }
            }
            Err(failure) => return Err(PageError::of_form(failure, &ctx, &form)),
        }
    }

    let flash = if kept.is_empty() {
        Flash::new(locale.t("undone"))
    } else {
        let dates = date_list::show(locale, &kept);
        Flash::refusal(locale.t_with("planner-undo-too-late", &[("dates", dates.into())]))
    };
    Ok(flash.back(&ctx, "/"))
}
