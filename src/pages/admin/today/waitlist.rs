//! The waitlist on the Today page: who waits, removing an entry, and the form that adds a member.

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_api::bookings::wire::waitlist::WaitRequest;
use mesto_api::problem::Problem;
use mesto_api::spaces::wire::parse_minute;
use mesto_booking::Refusal;
use mesto_booking::model::{DeskKind, WantedDesks};
use mesto_booking::values::{DAY_MINUTES, WaitId};
use mesto_service::shared::LocalTime;
use mesto_service::shared::schedule::at_clock;
use mesto_service::use_cases::{ListedWait, Today};
use mesto_service::{Consistency, Failure};

use super::{PATH, TodayView, rows};
use crate::{
    PageError, PageResult,
    admin::{
        context::StaffContext,
        layout::{Section, page},
        people,
    },
    shared::{
        alert::alert,
        calls::with_retries,
        context::PageContext,
        field::Field,
        flash::Flash,
        form::Form,
        links,
        path::PathId,
        picker::{self, Picker},
    },
};

/// The list of those who wait, as far as the search finds them.
pub(super) fn section(screen: &TodayView<'_>) -> Html {
    let ctx = screen.ctx;
    let mut found = Vec::new();
    for listed in &screen.today.waits {
        let name = listed.user.as_ref().map_or_default(|user| people::name(ctx, user));
        let place = place(ctx, &screen.today, &listed.waiting.wait.wanted);
        if screen.search.matches(&[&name, &place]) {
            found.push(row(screen, listed, &name, &place));
        }
    }

    html! {
        @if !found.is_empty() {
            section #today-waitlist {
                h2 { (ctx.locale.t("waitlist")) " · " (found.len()) }
                ul { @for row in found { (row) } }
            }
        }
    }
}

fn row(screen: &TodayView<'_>, listed: &ListedWait, name: &str, place: &str) -> Html {
    let ctx = screen.ctx;
    let wait = &listed.waiting.wait;
    let remove = ctx.locale.t("today-wait-remove");
    let line = html! {
        (ctx.locale.span(wait.placements.interval(), &listed.waiting.time_zone)) " · " (place)
        @if let Some(held) = wait.held {
            " · " (rows::at_time(screen, "today-held-until", held.until))
        }
    };

    html! {
        li id=(wait.id) {
            div { (rows::person(name, &html! {}, &line)) }
            form method="post" action={ "/admin/waitlist/" (wait.id) "/remove" } data-send {
                (ctx.hidden_fields())
                button aria-label={ (remove) ": " (name) } { (remove) }
            }
        }
    }
}

/// The desk that an entry waits for, or any of its zone or hall.
fn place(ctx: &PageContext, today: &Today, wanted: &WantedDesks) -> String {
    let Some((hall, desks)) = today.halls.iter().find(|(hall, _)| hall.id == wanted.hall) else {
        return String::new();
    };
    if let Some(own) = desks.iter().find(|own| Some(own.desk.id) == wanted.desk) {
        return own.desk.label.to_string();
    }

    let zone = hall.zones.iter().find(|zone| Some(zone.id) == wanted.zone);
    let name = zone.map_or(hall.name.to_string(), |zone| zone.name.to_string());
    ctx.locale.t_of("wait-any", wanted.kind(), &[("place", name.into())])
}

pub(super) fn link(screen: &TodayView<'_>) -> Html {
    let path = format!("/admin/spaces/{}/wait", screen.params.space);
    let url = links::with_query(&path, [("date", screen.today.date.to_string())]);
    html! { a href=(url) { (screen.ctx.locale.t("today-wait-add")) } }
}

pub(crate) async fn remove(staff_ctx: StaffContext, id: PathId<WaitId>, form: Form) -> PageResult {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let id = id.parse()?;
    let write = form.write();

    let flash = match with_retries(|| ctx.service().leave_waitlist(caller, write, id)).await {
        Ok(_) => Flash::new(ctx.locale.t("today-wait-removed")),
        Err(failure) if matches!(failure.refusal(), Some(Refusal::NotFound(_))) => {
            Flash::refusal(ctx.locale.t("wait-over"))
        }
        Err(failure) => return Err(PageError::of_form(failure, ctx, &form)),
    };
    Ok(flash.back(ctx, PATH))
}

pub(crate) async fn form(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let mut form = Form::of_query(&staff_ctx.ctx, &query.unwrap_or_default());
    let today = read_day(&staff_ctx, &space, &form).await?;

    let zone = &today.space.details.time_zone;
    form.set("date", today.date.to_string());
    if let Some(open) = today.open {
        // What has passed of today cannot be waited for.
        let now = LocalTime::of(today.now, zone).minute / 60 * 60;
        let opens = LocalTime::of(open.starts(), zone).minute;
        let from = if today.date == today.today { opens.max(now) } else { opens };
        let closes = LocalTime::of(open.ends(), zone).minute;
        for (name, minute) in [("starts_at", from), ("ends_at", closes)] {
            form.set(name, format!("{:02}:{:02}", minute / 60, minute % 60));
        }
    }
    Ok(form_page(&staff_ctx.ctx, &today, &form, None))
}

pub(crate) async fn add(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let today = read_day(&staff_ctx, &space, &form).await?;

    match join(&staff_ctx, &today, &form).await {
        Ok(()) => {
            let url = links::with_query(PATH, [("space", space), ("date", today.date.to_string())]);
            Ok(Flash::new(ctx.locale.t("today-wait-added")).at(ctx, &url, "today-waitlist"))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            Ok(form_page(ctx, &today, &form, Some(&problem)))
        }
    }
}

async fn read_day(staff_ctx: &StaffContext, space: &str, form: &Form) -> Result<Today, Failure> {
    let date = form.text("date").parse().ok();
    let read = staff_ctx.ctx.service().today(&staff_ctx.caller, Consistency::LOCAL, space, date);
    Ok(read.await?.value)
}

async fn join(staff_ctx: &StaffContext, today: &Today, form: &Form) -> Result<(), Failure> {
    let StaffContext { ctx, caller, staff } = staff_ctx;
    let details = &today.space.details;
    if form.text("date") != today.date.to_string() {
        return Err(Failure::field("/date", "malformed", "it is a date"));
    }

    let time = |name: &str| {
        // A time input cannot say 24:00.
        let minute = parse_minute(&form.text(name))
            .map(|minute| if minute == 0 && name == "ends_at" { DAY_MINUTES } else { minute });
        let at = minute.and_then(|minute| at_clock(&details.time_zone, today.date, minute));
        let malformed = || Failure::field(&format!("/{name}"), "malformed", "it is HH:MM");
        at.map(links::instant).ok_or_else(malformed)
    };

    // A place is a desk's id, or a hall's id and a kind.
    let place = form.text("where");
    let hall = place.split_once(' ');
    let request = WaitRequest {
        desk: hall.is_none().then(|| place.clone()),
        hall: hall.map(|(id, _)| id.to_owned()),
        kind: hall.map(|(_, kind)| kind.to_owned()),
        starts_at: time("starts_at")?,
        ends_at: Some(time("ends_at")?),
        ..WaitRequest::default()
    };
    let mut wanted = request.parse()?;
    let space = details.slug.as_str();
    wanted.user = Some(picker::booked_for(ctx, staff, space, "user", &form.text("user")).await?);

    let write = form.write();
    let call = || ctx.service().join_waitlist(caller, write, form.channel(), Some(space), &wanted);
    with_retries(call).await.map(drop)
}

fn form_page(
    ctx: &PageContext,
    today: &Today,
    form: &Form,
    problem: Option<&Problem>,
) -> axum::response::Response {
    let locale = &ctx.locale;
    let input = |kind, name: &str, label: &str| {
        let field = Field::input(kind, name, locale.t(label)).value(form.text(name));
        field.required(true).show(ctx, problem)
    };
    let user = form.text("user");
    let member =
        Picker { name: "user", label: locale.t("today-wait-who"), value: &user, required: true };
    let place = Field::select("where", locale.t("where"), places(ctx, today), &form.text("where"));

    let title = locale.t("today-wait-add");
    let action = format!("/admin/spaces/{}/wait", today.space.details.slug);
    let main = html! {
        section.narrow {
            h1 { (title) }
            p { (ctx.email_text("today-wait-why", &[])) }
            form.stack method="post" action=(action) data-send {
                (ctx.hidden_fields())
                (alert(ctx, problem))
                (member.show(ctx, problem))
                (input("date", "date", "date"))
                div.side-by-side {
                    (input("time", "starts_at", "from"))
                    (input("time", "ends_at", "to"))
                }
                (place.errors_at("/desk").errors_at("/hall").show(ctx, problem))
                button.main { (title) }
            }
        }
    };

    page(ctx, Section::Today, title, &main).status_of(problem).show(ctx)
}

/// Any desk of each kind in each hall, and then each room.
fn places(ctx: &PageContext, today: &Today) -> Vec<(String, String)> {
    let mut places = Vec::new();
    let mut rooms = Vec::new();
    for (hall, desks) in &today.halls {
        for kind in DeskKind::ALL {
            if desks.iter().any(|own| own.desk.kind() == kind) {
                let label =
                    ctx.locale.t_of("wait-any", kind, &[("place", hall.name.to_string().into())]);
                places.push((format!("{} {}", hall.id, kind.name()), label));
            }
        }

        let own_rooms = desks.iter().filter(|own| own.desk.kind() == DeskKind::Room);
        rooms.extend(own_rooms.map(|room| (room.desk.id.to_string(), room.desk.label.to_string())));
    }
    places.append(&mut rooms);
    places
}
