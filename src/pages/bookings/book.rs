//! Booking a desk or moving a booking: the confirmation page, the form's handler and the conflict page.

use axum::{
    body::Body,
    extract::{Path, RawQuery},
    http::{Response, StatusCode},
};
use maud::{Markup, html};
use mesto_api::{
    bookings::wire::booking::{BookingChange, BookingRequest},
    problem::{Code, Problem},
    wire::parse_instant,
};
use mesto_booking::{
    Instant, Interval,
    bookings::{booking::Booking, judge::Verdict},
    ids::{BookingId, DeskId},
    memberships::balance::Use,
    spaces::layout::{Desk, Hall, Space},
    statistics::Month,
    text::Slug,
};
use mesto_service::{
    Failure,
    bookings::booking::NewDetails,
    bookings::{booking::DetailsEdit, dry_run::DryRunQuery},
    spaces::{
        day::{Day, WhichDay},
        schedule::Slot,
    },
};

use super::{
    guests,
    running::kept_start,
    terms,
    title::{book_again, title_input},
    waitlist,
};
use crate::{
    PageError, PageResult,
    meetings::details::{Asked, is_about_details},
    meetings::questions,
    memberships::{allowances, overage},
    shared::{
        calls::{read, write},
        context::PageContext,
        dates,
        errors::explanation,
        form::Form,
        layout::{NavItem, Page, icon, redirect},
        links,
    },
    spaces::{
        DayParams, DeskState, Drawing, DrawnDesk, TimeRange, ViewMode, another_desk, booking_id,
        draw, refusal_title, traits,
    },
};

/// A desk and a time that the user is about to book.
struct Selection {
    desk: DeskId,
    from: Instant,
    to: Instant,
    /// The slots that were picked on the timeline, by their starts; then `to` is known once the day is.
    picked: Vec<Instant>,
    moving: Option<BookingId>,
}

/// The message for an invalid selection on the timeline.
struct BadChoice(&'static str);

impl Selection {
    /// Parses a query: a desk with both ends, or cells of the timeline.
    fn parse(query: &str) -> Result<Self, BadChoice> {
        let (mut desk, mut from, mut to, mut moving) = (None, None, None, None);
        let mut cells: Vec<(DeskId, Instant)> = Vec::new();
        for (name, value) in form_urlencoded::parse(query.as_bytes()).take(256) {
            match &*name {
                "desk" => desk = value.parse().ok(),
                "starts_at" => from = links::instant_in_query(&value),
                "ends_at" => to = links::instant_in_query(&value),
                "moving" => moving = value.parse().ok(),
                "c" => cells.extend(value.split_once('.').and_then(|(desk, at)| {
                    Some((desk.parse().ok()?, links::instant_in_query(at)?))
                })),
                _ => {}
            }
        }
        if let (Some(desk), Some(from), Some(to)) = (desk, from, to) {
            return Ok(Self {
                desk,
                from,
                to,
                picked: Vec::new(),
                moving,
            });
        }
        cells.sort();
        let Some((desk, from)) = cells.first().copied() else {
            return Err(BadChoice("picked-none"));
        };
        if cells.iter().any(|(other, _)| *other != desk) {
            return Err(BadChoice("picked-two-desks"));
        }
        Ok(Self {
            desk,
            from,
            to: from,
            picked: cells.into_iter().map(|(_, starts)| starts).collect(),
            moving,
        })
    }

    /// Its time; until [`Self::complete`], it reaches just into the last picked slot.
    fn time(&self) -> TimeRange {
        let last = self.picked.last().map(|starts| starts.plus_ms(1));
        TimeRange {
            from: self.from,
            to: self.to.max(last.unwrap_or(self.to)),
        }
    }

    /// As URLs and forms name it: desk, start, end.
    fn named(&self) -> (String, String, String) {
        let [from, to] = [self.from, self.to].map(links::instant);
        (self.desk.to_string(), from, to)
    }

    /// Ends a choice of slots where the last of them does, if each begins where the one before ends. Zones with hours of their own
    /// have slots of their own, so others may begin in between.
    fn complete(&mut self, day: &Day) -> Result<(), BadChoice> {
        let desk = day.desks.iter().find(|(desk, _)| desk.id == self.desk);
        let Some((desk, _)) = desk else {
            return Ok(());
        };
        for starts in &self.picked {
            let begins = |slot: &&Slot| slot.interval.starts() == *starts;
            let slot = day.slots_of(desk).find(begins);
            let next = slot.filter(|_| *starts == self.to);
            self.to = next.ok_or(BadChoice("picked-gap"))?.interval.ends();
        }
        Ok(())
    }
}

/// The page that asks once more before a desk is taken.
pub(crate) async fn confirm(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let query = query.unwrap_or_default();
    let mut selection = match Selection::parse(&query) {
        Ok(selection) => selection,
        Err(bad) => return Ok(bad_choice(&ctx, &space, &query, &bad)),
    };
    let service = ctx.service();
    let whole = read(|consistency| service.space(ctx.viewer(), consistency, &space)).await?;
    let zone = whole.indexed.value.space.details.time_zone.clone();
    let date = dates::local_date(selection.from, &zone);
    let nights = DayParams::at(selection.time(), &zone).end_day;
    let read = read(|consistency| {
        let which = (WhichDay::On(date), nights);
        service.days(Some(&caller), consistency, &space, which, selection.moving)
    })
    .await?;
    let day = &read.indexed.value;
    if let Err(bad) = selection.complete(day) {
        return Ok(bad_choice(&ctx, &space, &query, &bad));
    }
    let found = day.desks.iter().find(|(desk, _)| desk.id == selection.desk);
    let (desk, _) = found.ok_or(Failure::NotFound("desk"))?;
    let hall = day.halls.iter().find(|hall| hall.id == desk.hall);
    let hall = hall.ok_or(Failure::NotFound("hall"))?;
    let moving = match selection.moving {
        None => None,
        Some(booking) => {
            let moving = service.booking_with_place(&caller, Default::default(), booking);
            let moving = moving.await?.value;
            selection.from = kept_start(&moving, selection.desk, selection.from);
            Some(moving.shown.details.booking)
        }
    };
    let preview = preview(&ctx, &selection).await;
    let is_over_limit = preview
        .as_ref()
        .is_err_and(|it| it.code() == Code::QuotaExceeded);
    let fitting =
        what_fits(&ctx, day, desk, selection.time()).filter(|_| is_over_limit && moving.is_none());
    let shown = Confirmation {
        hall,
        desk,
        asked: &Asked::at(&ctx, desk.id).await,
        preview: preview.as_deref(),
        moving: moving.as_ref(),
        fitting,
    };
    let main = confirm_main(&ctx, day, &selection, shown);
    let membership = crate::memberships::summary(&ctx, Some(Month::of(date))).await?;
    let main = html! { (main) (membership) };
    let page = Page::new(
        ctx.locale.t_of("confirm-title", desk.kind(), &[]),
        NavItem::Find,
        main,
    );
    Ok(page.at_index(read.indexed.index, read.stale).show(&ctx))
}

/// Dry-runs the rules, so that the user is not asked to confirm a booking that will be refused, and sees what it uses.
async fn preview(ctx: &PageContext, selection: &Selection) -> Result<Vec<Use>, Problem> {
    let Some(caller) = ctx.caller() else {
        return Ok(Vec::new());
    };
    let dry_run = DryRunQuery {
        user: None,
        for_guest: false,
        moving: selection.moving,
        desk: Some(selection.desk),
        spans: vec![(selection.from, Some(selection.to))],
    };
    let local = mesto_service::Consistency::LOCAL;
    let checked = match ctx.service().check(caller, local, &dry_run).await {
        Ok(checked) => checked.value,
        Err(failure @ (Failure::Refused(_) | Failure::Fields(_))) => return Err(failure.into()),
        // Whether it goes is then seen when it is tried.
        Err(_) => return Ok(Vec::new()),
    };
    let findings = checked
        .intervals
        .into_iter()
        .flat_map(|(_, findings)| findings);
    let broken = findings.filter_map(|finding| match finding.verdict {
        Verdict::Broken(refusal) => Some(Failure::refused(refusal, 0).into()),
        Verdict::Satisfied | Verdict::Open => None,
    });
    broken.into_iter().next().map_or(Ok(checked.uses), Err)
}

fn bad_choice(ctx: &PageContext, space: &str, query: &str, bad: &BadChoice) -> Response<Body> {
    let locale = &ctx.locale;
    let timeline = DayParams {
        shape: ViewMode::Timeline,
        names_shape: true,
        ..DayParams::parse(query)
    };
    let main = html! {
        section.narrow {
            h1 { (locale.t("picked-title")) }
            p.lead { (locale.t(bad.0)) }
            a.button.main href=(timeline.link(&format!("/spaces/{space}"))) { (locale.t("back")) }
        }
    };
    Page::new(locale.t("picked-title"), NavItem::Find, main)
        .status(StatusCode::UNPROCESSABLE_ENTITY)
        .show(ctx)
}

/// Some desks on a picture of their hall.
pub(crate) fn picture(
    ctx: &PageContext,
    day: &Day,
    hall: &Hall,
    shown: &[DeskId],
    time: TimeRange,
) -> Markup {
    let here = day.desks.iter().filter(|(desk, _)| desk.hall == hall.id);
    let spots = here.map(|(one, cells)| DrawnDesk {
        desk: one,
        state: if shown.contains(&one.id) {
            DeskState::Free
        } else {
            match time.widened_for(day, one).state(day, cells) {
                DeskState::Free | DeskState::Partly => DeskState::Free,
                other => other,
            }
        },
        cells: String::new(),
        link: None,
        when: None,
        description: String::new(),
        times: String::new(),
        person: None,
        dim: !shown.contains(&one.id),
        selected: shown.contains(&one.id),
    });
    let drawing = Drawing {
        hall,
        spots: spots.collect(),
        label: ctx.locale.t("picture-label"),
        live: false,
    };
    html! { div.plan.picture { (draw(&drawing)) } }
}

/// The contents of the page that confirms a booking or a move.
struct Confirmation<'a> {
    hall: &'a Hall,
    desk: &'a Desk,
    asked: &'a Asked,
    /// The allowances that it would use, or why it would be refused.
    preview: Result<&'a [Use], &'a Problem>,
    moving: Option<&'a Booking>,
    /// The link that books as much as the allowance has left.
    fitting: Option<Markup>,
}

fn confirm_main(
    ctx: &PageContext,
    day: &Day,
    selection: &Selection,
    shown: Confirmation<'_>,
) -> Markup {
    let Confirmation {
        hall,
        desk,
        asked,
        preview,
        moving,
        fitting,
    } = shown;
    let (locale, refusal_preview, uses) = (&ctx.locale, preview.err(), preview.unwrap_or_default());
    let question = match moving {
        None => locale.t_of("confirm-title", desk.kind(), &[]),
        Some(booking) => {
            let caller = ctx.caller().map(|caller| caller.user);
            locale.t_for("confirm-move-title", caller != Some(booking.user))
        }
    };
    let zone = &day.space.details.time_zone;
    let span = Interval::new(selection.from, selection.to).map(|span| ctx.interval(span, zone));
    let (action, verb) = match selection.moving {
        Some(booking) => (format!("/bookings/{booking}/move"), "move-confirm"),
        None => ("/bookings".to_owned(), "book-confirm"),
    };
    let time = selection.time();
    let only_shrinks = |old: &Booking| {
        old.desk == desk.id && old.interval.starts() <= time.from && time.to <= old.interval.ends()
    };
    let is_request = asked.needs_approval && !moving.is_some_and(only_shrinks);
    let verb = if is_request {
        "request-confirm-booking"
    } else {
        verb
    };
    html! {
        div.confirm {
            section.ticket {
                p.eyebrow { (question) }
                h1 { (desk.label) }
                dl.facts {
                    dt { (locale.t("when")) }
                    dd { strong { (span.unwrap_or_default()) } }
                    @if let Some(moving) = moving {
                        dt { (locale.t("instead-of")) }
                        dd { (ctx.interval(moving.interval, zone)) }
                    }
                    dt { (locale.t("where")) }
                    dd { (day.space.details.name) ", " (hall.name)
                        @if let Some(name) = hall.zones.iter().find(|zone| Some(zone.id) == desk.zone) { ", " (name.name) } }
                    @let traits = traits(ctx, desk);
                    @if !traits.is_empty() {
                        dt { (locale.t("has")) }
                        dd { (traits.join(", ")) }
                    }
                }
                @if let Some(problem) = refusal_preview {
                    div.alert role="alert" {
                        strong { (refusal_title(locale, problem, desk.kind())) }
                        p { (explanation(locale, problem)) }
                        @if let Some(own) = own_booking(problem) { p { a href={ "/bookings/" (own) } { (locale.t("see-that-booking")) } } }
                    }
                    @if let Some(fitting) = fitting { p { (fitting) } }
                } @else {
                    (allowances::uses(locale, uses))
                    @if moving.is_none_or(|it| it.interval.starts() > day.now) { (terms::before_booking(ctx, day.space.id, &[desk.id], Some(selection.from))) }
                    @if is_request { (asked.approval_note(ctx, if moving.is_some() { "approval-again" } else { "approval-needed" })) }
                    form method="post" action=(action) data-send {
                        (overage::accepted(uses))
                        (ctx.hidden_fields())
                        input type="hidden" name="desk" value=(desk.id);
                        input type="hidden" name="starts_at" value=(links::instant(selection.from));
                        input type="hidden" name="ends_at" value=(links::instant(selection.to));
                        @if let Some(moving) = moving { input type="hidden" name="version" value=(moving.version); }
                        @if moving.is_none() { (title_input(ctx, "", None)) div.asked { (asked.inputs(ctx, None, None)) } }
                        button.main autofocus[asked.questions.is_empty()] { (icon("check")) span { (locale.t(verb)) } }
                    }
                }
                p.links {
                    @if selection.moving.is_none() && refusal_preview.is_none() { a href=(series_link(day, selection)) { (locale.t("series-title")) } }
                    @if let (None, Some(problem)) = (selection.moving, refusal_preview) { (waitlist_button(ctx, &day.space.details.slug, problem, &selection.named())) }
                    @if moving.is_none() { (guests::link(ctx, &day.space, Some(desk), Some(time))) }
                    a href=(another_desk(&day.space, time, Some(hall.id), selection.moving)) { (locale.t_of("another-desk", desk.kind(), &[])) }
                }
            }
            (picture(ctx, day, hall, &[desk.id], time))
        }
    }
}

/// The visitor's own booking that is in the way.
fn own_booking(problem: &Problem) -> Option<&str> {
    problem
        .member("booking")
        .and_then(serde_json::Value::as_str)
}

/// The URL of the form that makes it a recurring booking.
fn series_link(day: &Day, selection: &Selection) -> String {
    let (desk, from, to) = selection.named();
    let path = format!("/spaces/{}/again", day.space.details.slug);
    links::with_query(
        &path,
        [("desk", desk), ("starts_at", from), ("ends_at", to)],
    )
}

/// The way to the waitlist, where waiting may help.
fn waitlist_button(
    ctx: &PageContext,
    slug: &Slug,
    problem: &Problem,
    (desk, from, to): &(String, String, String),
) -> Markup {
    // Do not offer the waitlist for the user's own booking.
    let has_it = own_booking(problem).is_some();
    let helps = !has_it
        && matches!(
            problem.code(),
            Code::SlotTaken | Code::BufferRequired | Code::DeskBlocked | Code::DeskAssigned
        );
    html! {
        @if helps { a.button href=(waitlist::wait_link(slug, desk, from, to)) { (icon("clock")) (ctx.locale.t("wait-title")) } }
    }
}

/// Takes a desk.
pub(crate) async fn create(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let request = BookingRequest {
        desk: form.text("desk"),
        starts_at: form.text("starts_at"),
        ends_at: form.optional("ends_at"),
        ..BookingRequest::default()
    };
    let wanted = request.parse()?;
    let asked = Asked::at(&ctx, wanted.desk).await;
    let details = match Asked::info(&form) {
        Ok(info) => NewDetails {
            exception: None,
            info,
            answers: asked.answers(&form),
        },
        Err(failure) => return book_again(&ctx, &form, &asked, failure),
    };
    let keyed = form.write();
    let call = || {
        ctx.service()
            .book(&caller, &keyed, form.channel(), wanted, &details)
    };
    let (booked, waited) = write(call).await;
    match booked {
        Ok(indexed) => Ok(done(indexed.value.details.booking.id, "booked", waited)),
        Err(failure) if is_about_details(&failure) => book_again(&ctx, &form, &asked, failure),
        Err(failure) => conflict_page(&ctx, &form, failure, &wanted_of(&request), None).await,
    }
}

/// Moves a booking.
pub(crate) async fn change(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = booking_id(&id)?;
    let request = BookingRequest {
        desk: form.text("desk"),
        starts_at: form.text("starts_at"),
        ends_at: form.optional("ends_at"),
        ..BookingRequest::default()
    };
    let change = BookingChange {
        desk: Some(request.desk.clone()),
        starts_at: Some(request.starts_at.clone()),
        ends_at: request.ends_at.clone(),
        ..BookingChange::default()
    };
    let mut wanted = change.parse(id, form.text("version").parse().ok())?;
    let local = mesto_service::Consistency::LOCAL;
    let known = ctx.service().booking_with_place(&caller, local, id).await;
    if let (Ok(known), Some(desk)) = (known, wanted.desk) {
        wanted.starts_at = wanted
            .starts_at
            .map(|picked| kept_start(&known.value, desk, picked));
    }
    let keyed = form.write();
    let edit = DetailsEdit {
        answers: questions::changed(&form),
        ..DetailsEdit::default()
    };
    let call = || {
        ctx.service()
            .change_booking(&caller, &keyed, form.channel(), wanted, &edit)
    };
    let (moved, waited) = write(call).await;
    match moved {
        Ok(moved) => {
            // A member who moves by a desk's code is there. If this fails, the booking's page offers Check in.
            let booking = &moved.value.details.booking;
            if form.optional("arrived").is_some()
                && booking.check_in.is_some()
                && booking.checked_in_at.is_none()
            {
                let unkeyed = mesto_service::Write::unkeyed(&ctx.context);
                if let Err(failure) = write(|| ctx.service().check_in(&caller, &unkeyed, id))
                    .await
                    .0
                {
                    tracing::debug!(?failure, "a move by a desk's code did not check in");
                }
            }
            Ok(done(id, "moved", waited))
        }
        Err(failure) => conflict_page(&ctx, &form, failure, &wanted_of(&request), Some(id)).await,
    }
}

/// The link that books the start of a time, as far as the member's allowances reach.
fn what_fits(ctx: &PageContext, day: &Day, desk: &Desk, time: TimeRange) -> Option<Markup> {
    let (slug, zone) = (&day.space.details.slug, &day.space.details.time_zone);
    let limit = Some(time.from.plus_ms(*day.allowance_ms.get(&desk.kind())?))
        .filter(|limit| *limit < time.to)?;
    let ends = day.slots_of(desk).map(|slot| slot.interval.ends());
    let part =
        mesto_booking::Interval::new(time.from, ends.filter(|at| *at <= limit).max()?).ok()?;
    let pairs = [
        ("desk", desk.id.to_string()),
        ("starts_at", links::instant(part.starts())),
        ("ends_at", links::instant(part.ends())),
    ];
    let text = ctx.locale.t_with(
        "book-what-fits",
        &[("when", ctx.locale.span(part, zone).into())],
    );
    Some(
        html! { a.button.main href=(links::with_query(&format!("/spaces/{slug}/book"), pairs)) { (text) } },
    )
}

pub(crate) fn done(id: BookingId, what: &str, waited: bool) -> Response<Body> {
    let waited = if waited { "&waited=1" } else { "" };
    redirect(&format!("/bookings/{id}?done={what}{waited}"), Vec::new())
}

fn wanted_of(request: &BookingRequest) -> (String, String, String) {
    let ends_at = request.ends_at.clone().unwrap_or_default();
    (request.desk.clone(), request.starts_at.clone(), ends_at)
}

/// The conflict page: why the desk was refused, the nearest alternatives, and a link to the waitlist. A user who wanted to wait
/// while a desk is free is offered that desk. `moving` is the booking that was to be moved.
pub(crate) async fn conflict_page(
    ctx: &PageContext,
    form: &Form,
    failure: Failure,
    wanted: &(String, String, String),
    moving: Option<BookingId>,
) -> PageResult {
    let (desk, from, to) = wanted;
    let Failure::Refused(refused) = &failure else {
        return Err(PageError::of_form(failure, ctx, form));
    };
    let (alternatives, index) = (refused.alternatives.clone(), refused.index);
    let problem = Problem::from(failure);
    let locale = &ctx.locale;
    let free = problem.member("desk").and_then(serde_json::Value::as_str);
    let place = place_of(ctx, free.unwrap_or(desk)).await;
    let kind = place.as_ref().map(|(desk, _)| desk.kind());
    let kind = kind.unwrap_or_default();
    let title = refusal_title(locale, &problem, kind);
    let stay = own_booking(&problem);
    let time = parse_instant(from).ok().zip(parse_instant(to).ok());
    let time = time.map(|(from, to)| TimeRange { from, to });
    let others = place.as_ref().zip(time).map_or_else(
        || "/find".to_owned(),
        |((desk, space), time)| another_desk(space, time, Some(desk.hall), moving),
    );
    // Another desk does not help against a limit of the member's own.
    let is_over_limit = problem.code() == Code::QuotaExceeded;
    let fitting = match place
        .as_ref()
        .zip(time)
        .filter(|_| is_over_limit && moving.is_none())
    {
        Some(((desk, space), time)) => {
            let which = WhichDay::On(dates::local_date(time.from, &space.details.time_zone));
            let local = mesto_service::Consistency::LOCAL;
            let day = ctx.service().day(
                ctx.caller(),
                local,
                space.details.slug.as_str(),
                which,
                None,
            );
            day.await
                .ok()
                .and_then(|day| what_fits(ctx, &day.value, desk, time))
        }
        None => None,
    };
    let offered = alternatives
        .iter()
        .map(|(desk, _)| desk.as_str())
        .chain(free);
    let offered: Vec<DeskId> = offered.filter_map(|it| it.parse().ok()).collect();
    let main = html! {
        section.conflict {
            p.eyebrow { @if let Some((desk, _)) = &place { (desk.label) } }
            h1 { (title) }
            p.lead { (explanation(locale, &problem)) }
            @if let Some((_, space)) = place.as_ref().filter(|_| !offered.is_empty()) {
                (terms::before_booking(ctx, space.id, &offered, time.map(|it| it.from)))
            }
            @if let Some(free) = free {
                form method="post" action="/bookings" data-send {
                    (ctx.hidden_fields())
                    input type="hidden" name="desk" value=(free);
                    input type="hidden" name="starts_at" value=(from);
                    input type="hidden" name="ends_at" value=(to);
                    button.main { (icon("check")) span { (locale.t("book")) @if let Some((desk, _)) = &place { " " (desk.label) } } }
                }
            }
            @if !alternatives.is_empty() {
                h2 { (locale.t("alternatives")) }
                ul.alternatives {
                    @for (desk, label) in &alternatives {
                        li {
                            form method="post" action=(form.path()) data-send {
                                (ctx.hidden_fields())
                                input type="hidden" name="desk" value=(desk);
                                input type="hidden" name="starts_at" value=(from);
                                input type="hidden" name="ends_at" value=(to);
                                @if let Some(version) = form.optional("version") { input type="hidden" name="version" value=(version); }
                                @for (name, value) in form.pairs().filter(|(name, _)| ["title", "attendees", "answered"].contains(name) || name.starts_with("answers/")) {
                                    input type="hidden" name=(name) value=(value);
                                }
                            button { (icon("check")) span { (locale.t_with(if moving.is_some() { "move-instead" } else { "book-instead" }, &[("desk", label.clone().into())])) } }
                            }
                        }
                    }
                }
            }
            div.actions {
                @if let Some(stay) = stay { a.button.main href={ "/bookings/" (stay) } { (locale.t("see-that-booking")) } }
                @if problem.code() == Code::VersionMismatch { a.button.main href="/bookings" { (locale.t("nav-bookings")) } }
                @if problem.code() == Code::AlreadyWaiting { a.button.main href="/waitlist" { (locale.t("waitlist")) } }
                @if let (Some((_, space)), None) = (&place, moving) { (waitlist_button(ctx, &space.details.slug, &problem, wanted)) }
                @if let (Some((desk, space)), Code::UserAlreadyBooked, None) = (&place, problem.code(), moving) { (guests::link(ctx, space, Some(desk), time)) }
                @if let Some(fitting) = fitting { (fitting) }
                @if is_over_limit { a.button href="/bookings" { (locale.t("nav-bookings")) } }
                @else { a.button href=(others) { (locale.t_of("another-desk", kind, &[])) } }
            }
        }
    };
    let page = Page::new(title, NavItem::Find, main);
    let page = page.status(problem.code().status()).at_index(index, false);
    Ok(page.show(ctx))
}

/// Returns a desk and its space, if they can be read.
async fn place_of(ctx: &PageContext, desk: &str) -> Option<(Desk, Space)> {
    let desk: DeskId = desk.parse().ok()?;
    let place = ctx.service().desk_with_space(ctx.viewer(), desk);
    place.await.ok().flatten()
}
