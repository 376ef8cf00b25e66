//! Check-in: from the page of a booking, or by the code on the desk.

use axum::{extract::RawQuery, response::Response};
use maud::{Html, html};
use mesto_api::{
    bookings::wire::check_in::DeskCheckInRequest,
    problem::{Code, Problem},
};
use mesto_booking::model::{Booking, Desk, Space};
use mesto_booking::values::{BookingId, DeskId, HOUR_MS, TimeZoneName};
use mesto_booking::{Instant, Interval};
use mesto_service::use_cases::BookingWithPlace;
use mesto_service::{Caller, Failure};

use super::{
    done, late_check_in,
    running::{check_in_due, move_form},
    undo, upcoming,
};
use crate::{
    PageError, PageResult,
    shared::{
        alert::alert,
        calls::with_retries,
        context::PageContext,
        errors,
        field::Field,
        flash::Flash,
        form::Form,
        layout::{NavItem, Page, icon},
        links,
        path::PathId,
    },
};

/// For how long a free desk is offered at first.
const OFFERED_MS: u64 = 4 * HOUR_MS;

/// Checks in to a booking. One that has been released gets its desk back, if that is still free.
pub(crate) async fn to_booking(ctx: PageContext, id: PathId<BookingId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let call = || ctx.service().check_in(&caller, form.write(), id);
    match with_retries(call).await {
        Ok(shown) => Ok(done(&ctx, &shown.value.details.booking, "here", false)),
        Err(failure) => {
            let booking = late_check_in::after(&ctx, &caller, &form, id, failure).await;
            match booking? {
                Ok(shown) => Ok(done(&ctx, &shown.details.booking, "here", false)),
                Err(flash) => Ok(flash.at(&ctx, &format!("/bookings/{id}"), "")),
            }
        }
    }
}

/// The offer that the page of a desk's code makes to the member.
enum ScanOffer<'a> {
    /// The member cannot use this desk now.
    Refused,
    /// The member has missed the check-in of this booking, and can have it back.
    Late(Box<BookingWithPlace>),
    /// The member can move this running booking here.
    Move(&'a BookingWithPlace),
    /// The member can check in. With `ends`, that also books the free desk until one of them.
    CheckIn { ends: Vec<Instant> },
}

/// Shows the page that a desk's code links to. Opening it changes nothing; one button checks in,
/// and books the desk if it is free.
pub(crate) async fn at_desk(
    ctx: PageContext,
    desk: PathId<DeskId>,
    RawQuery(query): RawQuery,
) -> PageResult {
    ctx.member()?;
    let code = links::parameter(&query.unwrap_or_default(), "code").unwrap_or_default();
    desk_page(&ctx, desk.parse()?, &code, None).await
}

async fn desk_page(
    ctx: &PageContext,
    desk: DeskId,
    code: &str,
    refused: Option<(&Form, &Problem)>,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let service = ctx.service();
    let place = service.desk_with_space(ctx.viewer(), desk).await?;
    let (desk, space) = place.ok_or(Failure::NotFound("desk"))?;

    let now = Instant::from_ms(service.now_ms());
    let own = upcoming(ctx, &caller).await?.indexed.value;
    let offer = scan_offer(ctx, &caller, &own, &desk, &space, now).await?;

    let problem = refused.map(|(_, problem)| problem);
    let locale = &ctx.locale;
    let main = html! {
        section.narrow {
            p.eyebrow { (locale.t("check-in")) }
            h1 { (desk.label) }
            (alert(ctx, problem))
            @match offer {
                ScanOffer::Refused => {
                    p { (locale.t("scan-refused")) }
                    p {
                        a.button.main href={ "/spaces/" (space.details.slug) } {
                            (locale.t("nav-find"))
                        }
                    }
                },
                ScanOffer::Late(placed) => (late_check_in::form(ctx, placed.shown.details.booking.id)),
                ScanOffer::Move(placed) => (move_here(ctx, placed, desk.id)),
                ScanOffer::CheckIn { ends } => {
                    form.stack method="post" action={ "/desks/" (desk.id) "/check-in" } data-send {
                        (ctx.hidden_fields())
                        input type="hidden" name="code" value=(code);
                        @if !ends.is_empty() {
                            (until(ctx, &ends, now, &space.details.time_zone, refused))
                        }
                        button.main {
                            (icon("check"))
                            (locale.t(if ends.is_empty() { "check-in-here" } else { "scan-book" }))
                        }
                    }
                },
            }
        }
    };

    Ok(Page::new(locale.t("check-in"), NavItem::Bookings, main).status_of(problem).show(ctx))
}

/// Chooses what to offer at `desk` to a member whose current and upcoming bookings are `own`.
async fn scan_offer<'a>(
    ctx: &PageContext,
    caller: &Caller,
    own: &'a [BookingWithPlace],
    desk: &Desk,
    space: &Space,
    now: Instant,
) -> Result<ScanOffer<'a>, PageError> {
    let is_expected = own.iter().any(|placed| {
        let booking = &placed.shown.details.booking;
        booking.desk == desk.id && (booking.is_running(now) || check_in_due(booking, now).is_some())
    });
    let is_attendee = crate::meetings::attendees::is_expected_at(ctx, desk.id).await?;

    // A member who is not expected here may take the desk, or move here from another one.
    let mut ends = Vec::new();
    if !is_expected && !is_attendee {
        let missed = late_check_in::possible(ctx, caller).await?;
        if let Some(placed) = missed.into_iter().find(|placed| placed.desk.id == desk.id) {
            return Ok(ScanOffer::Late(Box::new(placed)));
        }

        ends = ctx.service().walk_in_ends(caller, desk.id).await?;
        let elsewhere = own.iter().find(|placed| {
            placed.running.is_some()
                && !placed.shown.details.booking.is_guest()
                && placed.space.id == space.id
                && placed.desk.kind() == desk.kind()
        });
        if let Some(placed) = elsewhere {
            let is_refused = is_move_refused(ctx, caller, placed, desk.id);
            return Ok(if is_refused { ScanOffer::Refused } else { ScanOffer::Move(placed) });
        }
    }

    let has_booking_here = own.iter().any(|placed| placed.desk.id == desk.id);
    if is_attendee || has_booking_here || !ends.is_empty() {
        Ok(ScanOffer::CheckIn { ends })
    } else {
        Ok(ScanOffer::Refused)
    }
}

/// Whether moving the rest of a running booking to `desk` would be refused.
fn is_move_refused(
    ctx: &PageContext,
    caller: &Caller,
    placed: &BookingWithPlace,
    desk: DeskId,
) -> bool {
    let booking = &placed.shown.details.booking;
    let rest = placed
        .running
        .and_then(|running| Interval::new(running.rest_from, booking.interval.ends()).ok());
    rest.is_some_and(|rest| {
        ctx.service().refusal_of_move(caller, Some(booking.id), desk, rest).is_some()
    })
}

/// Says where the member's running booking is, with the button that moves it to `desk`.
fn move_here(ctx: &PageContext, placed: &BookingWithPlace, desk: DeskId) -> Html {
    let locale = &ctx.locale;
    let booking = &placed.shown.details.booking;
    html! {
        p { (locale.t_with("scan-elsewhere", &[("desk", placed.desk.label.to_string().into())])) }
        (move_form(ctx, booking, (desk, booking.interval.ends()), locale.t("move-here"), |label| html! {
            input type="hidden" name="arrived" value="yes";
            button.main { (icon("check")) (label) }
        }))
    }
}

/// The choice of the end for a desk that is free now.
fn until(
    ctx: &PageContext,
    ends: &[Instant],
    now: Instant,
    zone: &TimeZoneName,
    refused: Option<(&Form, &Problem)>,
) -> Html {
    let locale = &ctx.locale;
    let offered = ends.iter().rfind(|at| at.ms_since(now) <= OFFERED_MS);
    let chosen = match refused {
        Some((form, _)) => form.text("ends_at"),
        None => offered.copied().map_or_default(links::instant),
    };

    let options = ends.iter().map(|at| (links::instant(*at), locale.time(*at, zone)));
    let error = refused.map(|(_, problem)| errors::title(locale, problem));
    let field = Field::select("ends_at", locale.t("scan-until"), options, &chosen).error(error);
    html! {
        p { (locale.t("scan-free")) }
        (field.show(ctx, None))
    }
}

/// Checks in by the code of a desk.
pub(crate) async fn by_code(ctx: PageContext, desk: PathId<DeskId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let desk = desk.parse()?;
    let request = DeskCheckInRequest {
        code: form.text("code"),
        ends_at: form.optional("ends_at"),
        answers: form.answers(),
    };
    let scan = request.parse().map_err(scan_problem)?;

    let service = ctx.service();
    let call = || service.check_in_at_desk(&caller, form.write(), form.channel(), desk, &scan);
    match with_retries(call).await {
        // An attendee has checked in to another user's booking.
        Ok(indexed) if indexed.value.details.booking.user != caller.user => {
            Ok(Flash::new(ctx.locale.t("attendance-arrived")).at(&ctx, "/bookings", ""))
        }
        Ok(indexed) if scan.ends_at.is_some() => {
            Ok(walked_in(&ctx, &indexed.value.details.booking))
        }
        Ok(indexed) => Ok(done(&ctx, &indexed.value.details.booking, "here", false)),
        Err(failure @ Failure::Refused(_)) => {
            let problem = Problem::from(failure.clone());
            // Another end may help, unless the code itself is wrong.
            if scan.ends_at.is_some() && problem.code() != Code::WrongDeskCode {
                desk_page(&ctx, desk, &request.code, Some((&form, &problem))).await
            } else {
                Err(PageError::of_form(failure, &ctx, &form))
            }
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// The code comes from a link and has no field, so a malformed one is reported as a wrong one.
fn scan_problem(failure: Failure) -> Problem {
    let problem = Problem::from(failure);
    if problem.errors().iter().any(|error| error.pointer == "/code") {
        Problem::new(Code::WrongDeskCode, "this is not the code of a desk")
    } else {
        problem
    }
}

/// The message after one press has booked a desk and checked in. It names both, since its Undo
/// reverts both.
fn walked_in(ctx: &PageContext, booking: &Booking) -> Response {
    let flash = Flash::new(ctx.locale.t("done-walked-in")).named("here");
    undo::offer(ctx, flash, booking).at(ctx, &format!("/bookings/{}", booking.id), "")
}
