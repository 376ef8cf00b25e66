//! Seating a walk-in guest: a name, and a desk that is free from now on.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_api::{bookings::wire::booking::BookingRequest, problem::Problem};
use mesto_booking::model::DeskKind;
use mesto_booking::{Instant, Interval};
use mesto_service::shared::ShownBooking;
use mesto_service::use_cases::{NewDetails, TodayDesk};
use mesto_service::{Failure, Indexed};

use super::{PATH, Params, TodayView, whole_page};
use crate::{
    PageResult,
    admin::{
        context::StaffContext,
        undo::{self, StaffAction},
    },
    bookings::sheet::info_of,
    shared::{
        alert::alert,
        calls::with_retries,
        field::Field,
        form::Form,
        links,
        picker::{self, Picker},
    },
};

/// The most desks that the form offers; the best come first.
const MAX_DESKS: usize = 200;

/// The browser submits this form without a script, so a refusal is a separate page, whose script
/// keeps it live.
pub(super) fn form(screen: &TodayView<'_>, sent: Option<(&Form, &Problem)>) -> Html {
    let ctx = screen.ctx;
    let locale = &screen.ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let value = |name: &str| sent.map_or_default(|(form, _)| form.text(name));

    let name =
        Field::text("guest/name", locale.t("guest-name")).value(value("guest/name")).required(true);
    let email = Field::email("guest/email", locale.t("guest-email")).value(value("guest/email"));

    html! {
        form #walk-in method="post" action=(PATH) aria-labelledby="walk-in-title" {
            h2 #walk-in-title { (locale.t("walk-in")) }
            (ctx.hidden_fields())
            input type="hidden" name="space" value=(screen.today.space.details.slug);
            (alert(ctx, problem))

            (name.show(ctx, problem))
            (email.show(ctx, problem))
            (Picker {
                name: "host",
                label: locale.t("walk-in-host"),
                value: &value("host"),
                required: false,
            }
            .show(ctx, problem))
            div #walk-in-places { (places(screen, sent)) }
        }
    }
}

/// The choice of a desk and an end, and the button. A desk's value is its id, and the start and end
/// of its free time.
pub(super) fn places(screen: &TodayView<'_>, sent: Option<(&Form, &Problem)>) -> Html {
    let ctx = screen.ctx;
    let locale = &ctx.locale;
    let zone = &screen.today.space.details.time_zone;

    let free_span = |desk: &TodayDesk| {
        Interval::new(desk.free.first()?.starts(), desk.free.last()?.ends()).ok()
    };
    let mut free = Vec::new();
    for (hall, desks) in &screen.today.halls {
        free.extend(desks.iter().filter_map(|desk| Some((hall, desk, free_span(desk)?))));
    }

    // The first one is a desk that is free now and for the longest time.
    let now = screen.today.now;
    free.sort_by_key(|(_, desk, span)| {
        (desk.desk.kind() != DeskKind::Desk, span.starts().max(now), std::cmp::Reverse(span.ends()))
    });
    free.truncate(MAX_DESKS);

    let desks = free.iter().map(|(hall, TodayDesk { desk, .. }, span)| {
        let [from, to] = [span.starts(), span.ends()].map(links::instant);
        let label = format!("{} · {} · {}", desk.label, hall.name, locale.span(*span, zone));
        (format!("{} {from} {to}", desk.id), label)
    });

    // A room costs more than a desk, so it is never the choice of somebody who has made none.
    let is_desk = |place: &TodayDesk| place.desk.kind() == DeskKind::Desk;
    let has_desks = screen.today.halls.iter().flat_map(|(_, desks)| desks).any(is_desk);
    let are_desks_taken = has_desks && !free.iter().any(|(_, place, _)| is_desk(place));
    let no_desk = are_desks_taken.then(|| (String::new(), locale.t("walk-in-full")));
    let desks = no_desk.into_iter().chain(desks);

    let slots = free.iter().flat_map(|(_, desk, _)| &desk.free);
    let ends: BTreeSet<Instant> = slots.map(|slot| slot.ends()).collect();
    let ends = ends.into_iter().map(|at| (links::instant(at), locale.time(at, zone)));
    let longest = std::iter::once((String::new(), locale.t("walk-in-longest")));

    let problem = sent.map(|(_, problem)| problem);
    let value = |name: &str| sent.map_or_default(|(form, _)| form.text(name));
    let place = Field::select("place", locale.t("desk"), desks, &value("place"))
        .required(true)
        .errors_at("/desk")
        .errors_at("/starts_at");
    let until =
        Field::select("ends_at", locale.t("walk-in-until"), longest.chain(ends), &value("ends_at"));

    html! {
        @if free.is_empty() {
            p { (locale.t("walk-in-full")) }
        } @else {
            (place.show(ctx, problem))
            (until.show(ctx, problem))
            button.main { (locale.t("walk-in-seat")) }
        }
    }
}

pub(crate) async fn seat_walk_in(staff_ctx: StaffContext, form: Form) -> PageResult {
    let StaffContext { ctx, .. } = &staff_ctx;
    let space = form.text("space");
    let seated = seat(&staff_ctx, &space, &form).await;

    // A refusal keeps the tab, the search and the hall of the page that held the form.
    let (_, query) = ctx.back().split_once('?').unwrap_or_default();
    let params = Params { space, date: None, ..Params::parse(query).unwrap_or_default() };
    match seated {
        Ok(seated) => {
            let flash = undo::flash(&staff_ctx, StaffAction::Seat, seated.value)?;
            Ok(flash.back(ctx, &params.url()))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            whole_page(&staff_ctx, params, Some((&form, &problem))).await
        }
    }
}

/// Books the place that the form names for a guest.
async fn seat(
    StaffContext { ctx, caller, staff }: &StaffContext,
    space: &str,
    form: &Form,
) -> Result<Indexed<ShownBooking>, Failure> {
    let details =
        NewDetails { info: info_of(form)?, answers: form.answers(), ..NewDetails::default() };

    // Without a chosen end, the booking lasts for the desk's whole free time.
    let place = form.text("place");
    let mut parts = place.split(' ').map(str::to_owned);
    let request = BookingRequest {
        desk: parts.next().unwrap_or_default(),
        starts_at: parts.next().unwrap_or_default(),
        ends_at: form.optional("ends_at").or(parts.next()),
        ..BookingRequest::default()
    };
    let mut wanted = request.parse()?;

    let write = form.write();
    wanted.user = match form.optional("host") {
        Some(_) => Some(picker::booked_for(ctx, staff, space, "host", &form.text("host")).await?),
        None => ctx.service().no_host(),
    };
    with_retries(|| ctx.service().book(caller, write, form.channel(), wanted, &details)).await
}
