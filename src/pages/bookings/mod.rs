//! The page of one booking, with cancel, undo and move.

pub(crate) mod check_in;
mod conflict;
pub(crate) mod group_page;
pub(crate) mod groups;
mod list;
mod picture;
pub(crate) mod running;
pub(crate) mod series_change;
pub(crate) mod series_page;
pub(crate) mod sheet;
pub(crate) mod terms;
pub(crate) mod title;
pub(crate) mod undo;
pub(crate) mod waitlist;
mod week;

use crate::meetings::{
    details::{self, Asked},
    public::status_id,
};
use axum::extract::{Path, RawQuery};
use maud::{Markup, html};

pub(super) use self::{
    conflict::conflict_page,
    list::{list, row, tabs, upcoming},
    picture::picture,
};
use crate::{
    PageError, PageResult,
    shared::{
        calls::{read, write},
        context::PageContext,
        dates,
        form::Form,
        layout::{NavItem, Page, icon, redirect},
        links,
    },
    spaces::{DayParams, TimeRange, another_desk, booking_id, traits},
};
use mesto_booking::{
    Instant,
    accounts::account::User,
    bookings::{
        booking::{Booking, BookingStatus},
        review::Unavailable,
    },
    ids::BookingId,
};
use mesto_service::{
    Caller,
    bookings::my_bookings::BookingWithPlace,
    spaces::day::{Day, WhichDay},
};

/// Redirects to a booking's page, which says what has been done.
pub(crate) fn done(id: BookingId, what: &str, waited: bool) -> axum::response::Response {
    let waited = if waited { "&waited=1" } else { "" };
    redirect(&format!("/bookings/{id}?done={what}{waited}"), Vec::new())
}

/// One booking.
pub(super) async fn show(
    ctx: PageContext,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = booking_id(&id)?;
    let read =
        read(|consistency| ctx.service().booking_with_place(&caller, consistency, id)).await?;
    let placed = &read.indexed.value;
    let booking = &placed.shown.details.booking;
    let zone = &placed.shown.details.time_zone;
    let date = dates::local_date(booking.interval.starts(), zone);
    let nights = DayParams::at(booking.interval.into(), zone).end_day;
    let which = (WhichDay::On(date), nights);
    let day = ctx.service().days_of_booking(&caller, booking.space, which).await?;
    let query = query.unwrap_or_default();
    let param = |name: &str| links::parameter(&query, name);
    let is_cancelled = placed.shown.status == BookingStatus::Cancelled;
    // The URL may be revisited later, so show the note only if it is still true.
    let note = param("done").filter(|what| match what.as_str() {
        "cancelled" => is_cancelled,
        "booked" | "titled" | "details" | "moved" | "back" | "here" | "ended" => !is_cancelled,
        _ => false,
    });
    let around = Around {
        can_undo: note.as_deref() == Some("cancelled")
            && ctx.service().may_restore(&caller, booking),
        promoted: note.as_ref().map(|_| promoted(&ctx, &caller, booking)).unwrap_or_default(),
        note,
        waited: param("waited").is_some(),
        related_links: related_links(&ctx, &caller, placed).await,
        asked: Asked::at(&ctx, booking.desk).await,
        holder: ctx.service().whose(&caller, booking)?,
    };
    let main = booking_main(&ctx, placed, &day, &around);
    let title = ctx.locale.t_of(
        "booking-title",
        placed.desk.kind(),
        &[("desk", placed.desk.label.to_string().into())],
    );
    let page = Page::new(title, NavItem::Bookings, main);
    Ok(page.at_index(read.indexed.index, read.stale).show(&ctx))
}

/// Renders links to the booking's series and, for the organiser, to its group.
async fn related_links(ctx: &PageContext, caller: &Caller, placed: &BookingWithPlace) -> Markup {
    let locale = &ctx.locale;
    let booking = &placed.shown.details.booking;
    let local = mesto_service::Consistency::LOCAL;
    let group = match booking.group {
        Some(group) => Some((group, ctx.service().group(caller, local, group).await.is_ok())),
        None => None,
    };
    html! {
        @if let Some(series) = booking.series {
            p { (icon("repeat")) " " a href={ "/series/" (series) } { (locale.t("series")) } }
        }
        @match group {
            Some((group, true)) => p {
                (icon("people")) " "
                a href={ "/groups/" (group) } { (locale.t("group")) }
            },
            Some((_, false)) => p { (icon("people")) " " (locale.t("group")) },
            None => {},
        }
    }
}

/// Whether a booking belongs to another user whose bookings the viewer manages.
pub(super) fn is_anothers(ctx: &PageContext, placed: &BookingWithPlace) -> bool {
    let user = placed.shown.details.booking.user;
    ctx.caller().is_some_and(|caller| caller.user != user)
}

/// Renders the name and email address of a booking's user, where the account has them.
pub(super) fn whose(user: Option<&User>) -> Markup {
    let name = user.and_then(|user| user.display_name.as_ref());
    let email = user.and_then(|user| user.email.as_ref());
    let email = email.map_or_else(|| "–".to_owned(), ToString::to_string);
    html! { @if let Some(name) = name { (name) br; } span.fine { (email) } }
}

/// The contents of a booking's page other than the booking.
struct Around {
    /// The name of the action that has just finished.
    note: Option<String>,
    can_undo: bool,
    /// The desks that the waitlist gave the visitor as a result.
    promoted: Markup,
    /// Whether that took so long that the page explains it.
    waited: bool,
    related_links: Markup,
    asked: Asked,
    holder: Option<User>,
}

fn booking_main(
    ctx: &PageContext,
    placed: &BookingWithPlace,
    day: &Day,
    around: &Around,
) -> Markup {
    let note = around.note.as_deref();
    let waited = around.waited;
    let holder = around.holder.as_ref();
    let related_links = &around.related_links;
    let asked = &around.asked;
    let locale = &ctx.locale;
    let is_anothers = is_anothers(ctx, placed);
    // Staff who manage another user's booking are not addressed as its owner.
    let say = |id: &str| locale.t_for(id, is_anothers);
    let booking = &placed.shown.details.booking;
    let zone = &placed.shown.details.time_zone;
    let status = placed.shown.status;
    let upcoming = status == BookingStatus::Active && booking.interval.starts() > day.now;
    let time = TimeRange::from(booking.interval);
    let is_archived = placed.space.is_archived() || placed.desk.is_archived();
    let is_hidden = ctx.is_stranger() && placed.space.is_private();
    html! {
        @if let Some(note) = note {
            div.banner.done role="status" {
                (icon(if note == "cancelled" { "cross" } else { "check" }))
                div {
                    @if booking.is_pending() && matches!(note, "booked" | "moved" | "back") {
                        strong { (locale.t("done-requested")) }
                    }
                    @else {
                        strong { (say(&format!("done-{note}"))) }
                    }
                    @if waited { p { (locale.t("done-waited")) } }
                    (around.promoted)
                }
                @if booking.series.is_none() && booking.group.is_none() {
                    (undo::button(ctx, booking))
                }
                @if around.can_undo && !is_archived && booking.interval.starts() > day.now {
                    form method="post" action={ "/bookings/" (booking.id) "/undo" } data-send {
                        (ctx.hidden_fields())
                        button.small { (locale.t("undo")) }
                    }
                }
            }
        }
        div.confirm {
            section.ticket {
                p.eyebrow { (status_label(ctx, placed, day.now)) }
                h1 {
                    @if asked.is_room && !is_archived && !is_hidden {
                        a href=(crate::rooms::path(booking.desk)) { (placed.desk.label) }
                    } @else {
                        (placed.desk.label)
                    }
                }
                dl.facts {
                    (title::facts(ctx, &placed.shown.details))
                    @if is_anothers {
                        dt { (locale.t(if booking.is_guest() { "host" } else { "who" })) }
                        dd.who { (whose(holder)) }
                    }
                    dt { (locale.t("when")) }
                    dd {
                        strong { (ctx.interval(booking.interval, zone)) }
                        br;
                        (locale.length(booking.interval.length_ms()))
                    }
                    dt { (locale.t("where")) }
                    dd {
                        (placed.space.details.name) ", " (placed.hall.name)
                        @if let Some(name) = placed.zone_name() { ", " (name) }
                    }
                    @let traits = traits(ctx, &placed.desk);
                    @if !traits.is_empty() {
                        dt { (locale.t("has")) }
                        dd { (traits.join(", ")) }
                    }
                    (details::facts(ctx, &placed.shown.details))
                }
                @if booking.is_pending() {
                    p {
                        (locale.t("pending-why"))
                        @if is_anothers { " " a href="/admin/requests" { (locale.t("requests")) } }
                    }
                    (details::take_back(ctx, booking))
                }
                @if let Some(why) = booking.unavailable.filter(|_| status != BookingStatus::Past) {
                    p.alert {
                        strong { (locale.t(unavailable_id(why))) ". " }
                        @if booking.is_active() && booking.checked_in_at.is_none() {
                            (locale.t("unavailable-why"))
                        }
                    }
                }
                (running::check_in(ctx, placed, day.now))
                (running::check_in_ahead(ctx, placed, day.now))
                @if booking.checked_in_at.is_some() {
                    p.fine { (icon("check")) " " (say("checked-in")) }
                }
                @if booking.released_at.is_some() {
                    p.fine { (locale.t_of("released", placed.desk.kind(), &[])) }
                }
                @if let Some(notice) = &placed.shown.details.notice {
                    p.alert.user-text { (notice) }
                }
                (crate::admin::statements::waive::on_booking_page(ctx, &placed.shown.details))
                (related_links)
                (running::actions(ctx, placed, day.now))
                @if note.is_none() && booking.series.is_none() && booking.group.is_none() {
                    (undo::button(ctx, booking))
                }
                @if status == BookingStatus::Active {
                    @if !is_archived && !is_hidden {
                        @let id = if asked.is_missing(&placed.shown.details) {
                            "details-answer"
                        } else if asked.is_room {
                            "sheet-edit-meeting"
                        } else {
                            "sheet-edit"
                        };
                        p { a #edit href={ "/bookings/" (booking.id) "/edit" } { (locale.t(id)) } }
                    }
                    p {
                        a href={ "/bookings/" (booking.id) "/calendar.ics" } download {
                            (locale.t("add-to-calendar"))
                        }
                    }
                    @if asked.is_room && !is_hidden && !is_archived {
                        (crate::meetings::room_feed::link(ctx, booking.desk))
                    }
                }
                @if upcoming && !is_anothers {
                    p.links { (sheet::guest_link(ctx, &placed.space, None, Some(time))) }
                }
                @if upcoming {
                    @if let Some(hold) = booking.hold {
                        p { (waitlist::held_until(ctx, placed, hold.until)) }
                    }
                    (terms::deadline(ctx, placed))
                    div.actions {
                        (actions(ctx, placed))
                        @if let Some(id) =
                            booking.series.filter(|_| !terms::is_past_deadline(ctx, placed))
                        {
                            (series_page::cancel_form(
                                ctx,
                                id,
                                Some(booking.interval.starts()),
                                &locale.t("series-cancel-from"),
                            ))
                        }
                    }
                }
                @if is_anothers {
                    p {
                        a href={ "/admin/bookings?space=" (placed.space.details.slug) } {
                            (locale.t("admin-bookings"))
                        }
                    }
                }
                @else {
                    p { a href="/bookings" { (locale.t("all-bookings")) } }
                }
            }
            @if !is_archived && !is_hidden {
                (picture(ctx, day, &placed.hall, &[placed.desk.id], time))
            }
        }
    }
}

/// Renders the actions for an upcoming booking. A held booking can only be confirmed or declined.
fn actions(ctx: &PageContext, placed: &BookingWithPlace) -> Markup {
    let locale = &ctx.locale;
    let booking = &placed.shown.details.booking;
    let is_bound = terms::is_past_deadline(ctx, placed);
    let change = locale.t(if is_bound { "extend" } else { "move" });
    html! {
        @if let Some(hold) = booking.hold {
            (waitlist::confirm_form(ctx, hold.wait))
            (waitlist::leave_form(ctx, hold.wait, "wait-give-back"))
        } @else {
            a.button.small href={ "/bookings/" (booking.id) "/move" }
                aria-label={ (change) " " (placed.desk.label) } {
                (icon("clock")) (change)
            }
            @if is_anothers(ctx, placed) {
                a.button.quiet
                    href={ "/admin/bookings/" (booking.id) "/cancel?back=/bookings/" (booking.id) }
                {
                    (locale.t("cancel"))
                }
            } @else if !is_bound || placed.is_declinable {
                (cancel_form(ctx, booking.id, booking.version))
            }
        }
    }
}

/// Renders the cancel button. Cancelling can be undone until another user takes the desk, so it needs no confirmation.
fn cancel_form(ctx: &PageContext, id: BookingId, version: u32) -> Markup {
    html! {
        form method="post" action={ "/bookings/" (id) "/cancel" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="version" value=(version);
            button.quiet { (ctx.locale.t("cancel")) }
        }
    }
}

/// Tells of the desks that the waitlist gave the visitor because this booking of theirs had changed.
fn promoted(ctx: &PageContext, caller: &Caller, changed: &Booking) -> Markup {
    let given = ctx.service().promoted_with(caller, changed).unwrap_or_default();
    html! {
        @for placed in given {
            @let details = &placed.shown.details;
            @let booking = &placed.shown.details.booking;
            @let id = if booking.hold.is_some() { "done-held" } else { "done-promoted" };
            @let when = ctx.interval(booking.interval, &details.time_zone);
            p.promoted {
                a href={ "/bookings/" (booking.id) } {
                    (ctx.locale.t_with(
                        id,
                        &[("desk", details.desk_label.to_string().into()), ("when", when.into())],
                    ))
                }
            }
        }
    }
}

/// As [`promoted`], after the last cancellation among these bookings.
fn promoted_after(ctx: &PageContext, caller: &Caller, placed: &[BookingWithPlace]) -> Markup {
    let bookings = placed.iter().map(|it| &it.shown.details.booking);
    let last = bookings.filter(|it| it.cancelled_at.is_some()).max_by_key(|it| it.index);
    last.map(|it| promoted(ctx, caller, it)).unwrap_or_default()
}

pub(crate) const fn unavailable_id(why: Unavailable) -> &'static str {
    match why {
        Unavailable::OutOfService => "unavailable-out-of-service",
        Unavailable::Closed | Unavailable::PartlyClosed => "unavailable-closed",
    }
}

pub(crate) fn unavailable_tag(ctx: &PageContext, booking: &Booking) -> Markup {
    let why = booking.unavailable.filter(|_| booking.is_active());
    html! { @if let Some(why) = why { " " span.tag.bad { (ctx.locale.t(unavailable_id(why))) } } }
}

pub(super) fn status_label(ctx: &PageContext, placed: &BookingWithPlace, now: Instant) -> String {
    let booking = &placed.shown.details.booking;
    let is_now = booking.is_running(now) && !booking.is_pending();
    ctx.locale.t(if is_now {
        "status-now"
    } else if booking.released_at.is_some() {
        "kind-no-show"
    } else {
        status_id(booking.approval.get(), placed.shown.status)
    })
}

pub(super) async fn cancel(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = booking_id(&id)?;
    let version = form.text("version").parse().ok();
    let keyed = form.write();
    let call = || ctx.service().cancel(&caller, &keyed, id, version, None);
    match write(call).await {
        (Ok(_), waited) => Ok(done(id, "cancelled", waited)),
        (Err(failure), _) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// Restores a cancelled booking, if its desk is still available.
pub(super) async fn undo(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = booking_id(&id)?;
    let first = ctx.service().booking(&caller, Default::default(), id).await?;
    let details = first.value.details;
    let booking = &details.booking;
    let keyed = form.write();
    let call = || ctx.service().restore_booking(&caller, &keyed, form.channel(), &details);
    match write(call).await {
        (Ok(indexed), waited) => Ok(done(indexed.value.details.booking.id, "back", waited)),
        // An alternative would be booked for the viewer, not for the booking's user or guest.
        (Err(failure), _)
            if booking.user != caller.user
                || booking.is_guest()
                || !matches!(failure, mesto_service::Failure::Refused(_)) =>
        {
            Err(PageError::of_form(failure, &ctx, &form))
        }
        (Err(failure), _) => {
            let ends = [booking.interval.starts(), booking.interval.ends()].map(links::instant);
            let [from, to] = ends;
            let form = form.to("/bookings");
            conflict_page(&ctx, &form, failure, &(booking.desk.to_string(), from, to), None).await
        }
    }
}

/// Redirects to the plan of a booking's day and time, to choose where to move it. A room is chosen on the sheet.
pub(super) async fn find_new_place(ctx: PageContext, Path(id): Path<String>) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = booking_id(&id)?;
    let read =
        read(|consistency| ctx.service().booking_with_place(&caller, consistency, id)).await?;
    let placed = &read.indexed.value;
    let booking = &placed.shown.details.booking;
    if placed.desk.kind() == mesto_booking::spaces::layout::DeskKind::Room {
        return Ok(redirect(&format!("/bookings/{id}/edit"), Vec::new()));
    }
    let mut time = TimeRange::from(booking.interval);
    time.from = placed.running.map_or(time.from, |running| running.rest_from);
    let plan = another_desk(&placed.space, time, Some(booking.hall), Some(id));
    Ok(redirect(&plan, Vec::new()))
}
