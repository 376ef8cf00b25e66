//! Actions on a running booking: check in, extend it, leave early or change desks.

use maud::{Html, html};
use mesto_booking::model::Booking;
use mesto_booking::query::BookingDetails;
use mesto_booking::values::{BookingId, DeskId, gate};
use mesto_booking::{Instant, Refusal};
use mesto_service::use_cases::{BookingWithPlace, EarlyEnd, Move};

use super::{is_anothers, messages::with_promotions, no_show, undo};
use crate::{
    PageError, PageResult,
    memberships::{amounts, consent},
    shared::{
        calls::with_timed_retries, context::PageContext, dates, flash::Flash, form::Form,
        layout::icon, links, path::PathId,
    },
};

fn awaits_check_in(booking: &Booking) -> bool {
    booking.is_active()
        && booking.checked_in_at.is_none()
        && !booking.is_pending()
        && booking.hold.is_none()
}

/// The deadline of a check-in that is possible now.
pub(crate) fn check_in_due(booking: &Booking, now: Instant) -> Option<Instant> {
    let window = booking.check_in?;
    if awaits_check_in(booking) && window.contains(now) { Some(window.ends()) } else { None }
}

/// The check-in button with its deadline, when it is due.
pub(crate) fn check_in(ctx: &PageContext, placed: &BookingWithPlace, now: Instant) -> Html {
    let locale = &ctx.locale;
    let booking = &placed.shown.details.booking;
    html! {
        @if let Some(deadline) = check_in_due(booking, now)
            && !ctx.service().is_check_in_carried_over(booking)
        {
            form.check-in-due method="post" action={ "/bookings/" (booking.id) "/check-in" }
                data-send
            {
                (ctx.hidden_fields())
                button.main {
                    (icon("check"))
                    span { (locale.t_for("check-in-here", is_anothers(ctx, placed))) }
                }
                p {
                    (with_time(ctx, placed, "check-in-by", deadline, now))
                    (no_show::charge(ctx, &placed.shown))
                }
            }
        }
    }
}

/// When a check-in that is not possible yet opens, and its deadline.
pub(crate) fn check_in_ahead(ctx: &PageContext, placed: &BookingWithPlace, now: Instant) -> Html {
    let booking = &placed.shown.details.booking;
    html! {
        @if awaits_check_in(booking)
            && let Some(window) = booking.check_in
            && now < window.starts()
            && !ctx.service().is_check_in_carried_over(booking)
        {
            p {
                (with_time(ctx, placed, "check-in-opens", window.starts(), now)) " "
                (with_time(ctx, placed, "check-in-by", window.ends(), now))
                (no_show::charge(ctx, &placed.shown))
            }
        }
    }
}

/// The buttons of a running booking.
pub(crate) fn actions(ctx: &PageContext, placed: &BookingWithPlace, now: Instant) -> Html {
    let booking = &placed.shown.details.booking;

    html! {
        @if let Some(running) = placed.running {
            div.running-do {
                @if let Some(at) = running.later_end {
                    @let action = with_time(ctx, placed, "extend-to", at, now);
                    (move_form(ctx, booking, (booking.desk, at), action, |label| html! {
                        button.small { (label) }
                    }))
                }

                @if let Some(end) = running.early_end {
                    (end_form(ctx, &placed.shown.details, end))
                }

                a.button.small href={ "/bookings/" (booking.id) "/move" } {
                    (ctx.locale.t_of("change-desk", placed.desk.kind(), &[]))
                }
                @if placed.is_declinable && !is_anothers(ctx, placed) {
                    (super::cancel_form(ctx, booking.id, booking.version))
                }
            }
        }
    }
}

/// The button that ends a running booking. The waitlist may take the place at once, so a first
/// press only shows the charge.
pub(crate) fn end_form(ctx: &PageContext, details: &BookingDetails, end: EarlyEnd) -> Html {
    let locale = &ctx.locale;
    let booking = &details.booking;
    let message = match (end.is_at_once, end.is_rest_bookable) {
        (true, true) => "end-frees-now",
        (true, false) => "end-frees-for-waitlist",
        (false, _) => "end-frees-later",
    };
    let quote =
        ctx.caller().and_then(|it| ctx.service().quote_for_end(it, booking, end.is_at_once));

    html! {
        details.end-fold id={ "end-" (booking.id) } {
            summary.button.small { (locale.t("end-now")) }
            form method="post" action={ "/bookings/" (booking.id) "/end" } data-send {
                (ctx.hidden_fields())
                input type="hidden" name="version" value=(booking.version);
                p { (with_charge(ctx, message, details, end.charged_until)) }
                (amounts::of_quote(ctx, quote.as_ref()))
                button.main.small { (locale.t("end-confirm")) }
            }
        }
    }
}

/// Says which whole slots a booking is charged for.
pub(super) fn charged_time(ctx: &PageContext, details: &BookingDetails) -> String {
    let locale = &ctx.locale;
    let charged = details.booking.paid_for();
    let values = [
        ("time", locale.span(charged, &details.time_zone).into()),
        ("length", locale.length(charged.length_ms()).into()),
    ];
    locale.t_with("charged-time", &values)
}

/// A message that says until when a booking is charged, and how long that is.
fn with_charge(ctx: &PageContext, id: &str, details: &BookingDetails, until: Instant) -> String {
    let locale = &ctx.locale;
    let length_ms = until.ms_since(details.booking.charged().starts());
    let values = [
        ("time", locale.time(until, &details.time_zone).into()),
        ("length", locale.length(length_ms).into()),
    ];
    locale.t_with(id, &values)
}

/// A form that gives a running booking this desk and this end. `button` gets the words of `action`
/// with the amount.
pub(super) fn move_form(
    ctx: &PageContext,
    booking: &Booking,
    (desk, ends): (DeskId, Instant),
    action: String,
    button: impl FnOnce(String) -> Html,
) -> Html {
    let to = Move { desk: Some(desk), ends_at: Some(ends), ..Move::none(booking.id, None) };
    let quote = ctx.caller().and_then(|caller| ctx.service().quote_for_move(caller, booking, &to));
    html! {
        form method="post" action={ "/bookings/" (booking.id) "/move" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="desk" value=(desk);
            input type="hidden" name="starts_at" value=(links::instant(booking.charged().starts()));
            input type="hidden" name="ends_at" value=(links::instant(ends));
            input type="hidden" name="version" value=(booking.version);
            (consent::amount_field(quote.as_ref()))
            (button(amounts::label(&ctx.locale, action, quote.as_ref())))
        }
    }
}

/// A message with a time, and with its date unless that is today.
fn with_time(
    ctx: &PageContext,
    placed: &BookingWithPlace,
    id: &str,
    at: Instant,
    now: Instant,
) -> String {
    let locale = &ctx.locale;
    let zone = &placed.shown.details.time_zone;
    let mut time = locale.time(at, zone);
    if dates::local_date(at.minus_ms(1), zone) != dates::local_date(now, zone) {
        time = format!("{time}, {}", locale.short_date(dates::local_date(at, zone)));
    }
    locale.t_with(id, &[("time", time.into())])
}

/// The start of a booking that moves to a desk and a time picked on the plan. The plan offers no
/// slot that is over, so a running booking that stays at its desk keeps its own start.
pub(super) fn kept_start(placed: &BookingWithPlace, desk: DeskId, picked: Instant) -> Instant {
    let booking = &placed.shown.details.booking;
    let goes_on = placed.running.is_some_and(|running| running.rest_from == picked);
    if goes_on && booking.desk == desk { booking.charged().starts() } else { picked }
}

/// Ends a running booking at once.
pub(crate) async fn end(ctx: PageContext, id: PathId<BookingId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let service = ctx.service();

    // Staff go back to their list, and everybody else to the booking.
    let is_from_list = ctx.back().starts_with("/admin/");
    let page = if is_from_list { ctx.back().to_owned() } else { format!("/bookings/{id}") };

    let version = form.text("version").parse().ok();
    let at_once = service.is_enabled(gate::ENDS_WITHIN_SLOTS);
    let call = || service.end_booking(&caller, form.write(), id, at_once, version);
    let failure = match with_timed_retries(call).await {
        (Ok(shown), waited) => {
            let details = &shown.value.details;
            let booking = &details.booking;
            let text = with_charge(&ctx, "done-ended", details, booking.paid_for().ends());
            let flash = Flash::new(text).named("ended").about(booking).waited(waited);
            let flash = undo::offer_moving_back(&ctx, flash, booking);
            return Ok(with_promotions(&ctx, flash, booking).at(&ctx, &page, ""));
        }
        (Err(failure), _) => failure,
    };

    // A second press from an old page finds a newer version, or no running booking.
    if matches!(failure.refusal(), Some(Refusal::NotRunning | Refusal::VersionMismatch { .. })) {
        let details = service.booking(&caller, Default::default(), id).await?.value.details;
        if details.booking.interval.ends().as_ms() <= service.now_ms() {
            return Ok(Flash::refusal(ctx.locale.t("end-over")).at(&ctx, &page, ""));
        }
    }
    Err(PageError::of_form(failure, &ctx, &form))
}
