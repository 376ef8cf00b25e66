//! The form with which staff book a desk for another user.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{problem::Problem, wire::parse_instant};
use mesto_booking::spaces::calendar::LocalDate;
use mesto_service::{
    Failure,
    bookings::booking::NewBooking,
    spaces::day::{Cell, Day, Which},
};

use super::{
    blocks::place,
    context::StaffContext,
    inputs::{Line, choice, trouble},
    layout::{Section, page},
    mendable,
};
use crate::{
    Shown,
    shared::{
        calls::{read, write},
        context::PageContext,
        dates,
        form::Form,
        layout::go,
        links,
    },
};

/// The values of the form.
#[derive(Default)]
struct Wish {
    user: String,
    date: Option<LocalDate>,
    desk: String,
    starts_at: String,
    ends_at: String,
}

impl Wish {
    fn of_query(query: &str) -> Self {
        let mut wish = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            match &*name {
                "user" => wish.user = value.into_owned(),
                "date" => wish.date = value.parse().ok(),
                _ => {}
            }
        }
        wish
    }

    fn of_form(form: &Form) -> Self {
        Self {
            user: form.text("user").trim().to_owned(),
            date: form.text("date").parse().ok(),
            desk: form.text("desk"),
            starts_at: form.text("starts_at"),
            ends_at: form.text("ends_at"),
        }
    }
}

/// The form that books for somebody.
pub(crate) async fn form(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> Shown {
    let wish = Wish::of_query(query.as_deref().unwrap_or(""));
    on_behalf(&staff_ctx, &space, &wish, None).await
}

async fn on_behalf(
    staff_ctx: &StaffContext,
    space: &str,
    wish: &Wish,
    problem: Option<&Problem>,
) -> Shown {
    let StaffContext { ctx, caller, .. } = staff_ctx;
    let service = ctx.service();
    let which = wish.date.map_or(Which::Next, Which::On);
    let read =
        read(|consistency| service.day(Some(caller), consistency, space, which, None)).await?;
    let day = &read.seen.value;
    if !staff_ctx.manages(&day.space) {
        return Err(Failure::Forbidden.into());
    }
    let locale = &ctx.locale;
    let title = locale.say("book-for");
    let details = &day.space.details;
    let path = format!("/admin/spaces/{}/book", details.slug);
    let main = html! {
        div.page-head { h1 { (title) " " small { (place(staff_ctx, details)) } } }
        form.filter method="get" action=(path) {
            input type="hidden" name="user" value=(wish.user);
            label.field { span { (locale.say("date")) } input type="date" name="date" value=(day.date) min=(day.today); }
            button { (locale.say("show")) }
        }
        @if day.slots.is_empty() { p.lead { (locale.say("shut-why")) } }
        @else { (booking_form(ctx, day, &path, wish, problem)) }
    };
    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Bookings, title, &main)
        .seen(read.seen.index, read.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

fn booking_form(
    ctx: &PageContext,
    day: &Day,
    path: &str,
    wish: &Wish,
    problem: Option<&Problem>,
) -> Markup {
    let locale = &ctx.locale;
    let free = |cells: &[Cell]| cells.iter().filter(|cell| **cell == Cell::Free).count();
    let desks = day.desks.iter().filter(|(_, cells)| free(cells) > 0);
    let desks = desks.map(|(desk, cells)| {
        let with = [("free", free(cells).into()), ("all", cells.len().into())];
        let free = locale.say_with("desk-free-slots", &with);
        (desk.id.to_string(), format!("{} · {free}", desk.label))
    });
    let coming = day
        .slots
        .iter()
        .filter(|slot| slot.interval.starts() > day.now);
    let starts = coming.clone().map(|slot| {
        (
            links::instant(slot.interval.starts()),
            locale.minute(slot.local_minute),
        )
    });
    let zone = &day.space.details.time_zone;
    let ends = coming.map(|slot| {
        let minute = dates::end_minute(slot.interval.ends(), zone);
        (links::instant(slot.interval.ends()), locale.minute(minute))
    });
    html! {
        form.card.stack method="post" action=(path) data-send {
            (ctx.hidden())
            (trouble(ctx, problem))
            input type="hidden" name="date" value=(day.date);
            (Line { name: "user", label: locale.say("who-email"), kind: "email", value: wish.user.clone(), hint: Some(locale.say("book-for-hint")), required: true }.show(ctx, problem))
            div.columns {
                (choice("desk", &locale.say("desk"), desks, &wish.desk))
                (choice("starts_at", &locale.say("from"), starts, &wish.starts_at))
                (choice("ends_at", &locale.say("to"), ends, &wish.ends_at))
            }
            button.main { (locale.say("book-for-do")) }
        }
    }
}

/// Books for somebody.
pub(crate) async fn create(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> Shown {
    let StaffContext { ctx, caller, staff } = &staff_ctx;
    let wish = Wish::of_form(&form);
    let booked = async {
        let service = ctx.service();
        let user = match service.booked_for(staff, &space, &wish.user).await {
            Err(Failure::NotFound("user")) => {
                let why = "nobody has this address";
                return Err(Failure::field("/user", "unknown_user", why));
            }
            user => user?,
        };
        let moment = |name: &str, text: &str| {
            parse_instant(text).map_err(|why| Failure::field(&format!("/{name}"), "malformed", why))
        };
        let wanted = NewBooking {
            user: Some(user),
            desk: wish
                .desk
                .parse()
                .map_err(|_| Failure::field("/desk", "missing_field", "name a desk"))?,
            starts_at: moment("starts_at", &wish.starts_at)?,
            ends_at: Some(moment("ends_at", &wish.ends_at)?),
        };
        if wanted
            .ends_at
            .is_some_and(|ends_at| ends_at <= wanted.starts_at)
        {
            return Err(Failure::field(
                "/ends_at",
                "out_of_range",
                "it ends after it starts",
            ));
        }
        let keyed = form.write();
        let ask = || {
            let service = ctx.service();
            service.book(caller, &keyed, wanted)
        };
        write(ask).await.0
    };
    match booked.await {
        Ok(_) => {
            let pairs = [("space", space), ("done", "booked".to_owned())];
            Ok(go(&links::with_query("/admin/bookings", pairs), Vec::new()))
        }
        Err(failure) => {
            let problem = mendable(failure, ctx, &form)?;
            on_behalf(&staff_ctx, &space, &wish, Some(&problem)).await
        }
    }
}
