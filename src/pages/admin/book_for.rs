//! The form with which staff book a desk for another user.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{extract::address_in_query, problem::Problem, wire::parse_instant};
use mesto_booking::spaces::calendar::LocalDate;
use mesto_service::{
    Failure,
    bookings::booking::NewBooking,
    spaces::day::{Cell, Day, WhichDay},
};

use super::{
    blocks::place,
    context::StaffContext,
    form_problem,
    inputs::{FormField, choice, error_summary},
    layout::{Section, page},
};
use crate::{
    PageResult,
    bookings::one_kind,
    shared::{
        calls::{read, write},
        context::PageContext,
        form::Form,
        layout::redirect,
        links,
    },
};

/// The values of the form.
#[derive(Default)]
struct FormValues {
    user: String,
    date: Option<LocalDate>,
    kind: String,
    desk: String,
    starts_at: String,
    ends_at: String,
}

impl FormValues {
    fn of_query(query: &str) -> Self {
        let mut values = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            match &*name {
                "user" => values.user = address_in_query(value.trim()),
                "date" => values.date = value.parse().ok(),
                "kind" => values.kind = value.into_owned(),
                _ => {}
            }
        }
        values
    }

    fn of_form(form: &Form) -> Self {
        Self {
            user: form.text("user").trim().to_owned(),
            date: form.text("date").parse().ok(),
            kind: String::new(),
            desk: form.text("desk"),
            starts_at: form.text("starts_at"),
            ends_at: form.text("ends_at"),
        }
    }
}

/// Shows the form that books for another user.
pub(crate) async fn form(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let values = FormValues::of_query(query.as_deref().unwrap_or(""));
    on_behalf(&staff_ctx, &space, &values, None).await
}

async fn on_behalf(
    staff_ctx: &StaffContext,
    space: &str,
    values: &FormValues,
    problem: Option<&Problem>,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = staff_ctx;
    let service = ctx.service();
    let which = values.date.map_or(WhichDay::Next, WhichDay::On);
    let mut read =
        read(|consistency| service.day(Some(caller), consistency, space, which, None)).await?;
    let kinds = one_kind::narrow(ctx, &mut read.indexed.value, &values.kind, &values.desk);
    let day = &read.indexed.value;
    if !staff_ctx.manages(&day.space) {
        return Err(Failure::Forbidden.into());
    }
    let locale = &ctx.locale;
    let title = locale.t("book-for");
    let details = &day.space.details;
    let path = format!("/admin/spaces/{}/book", details.slug);
    let main = html! {
        div.page-head { h1 { (title) " " small { (place(staff_ctx, details)) } } }
        form.filter method="get" action=(path) {
            input type="hidden" name="user" value=(values.user);
            label.field { span { (locale.t("date")) } input type="date" name="date" value=(day.date) min=(day.today); }
            (kinds)
            button { (locale.t("show")) }
        }
        @if day.halls.is_empty() { (crate::shared::empty::no_desks(ctx, details.slug.as_str())) }
        @else if day.slots.is_empty() { p.lead { (locale.t("shut-why")) } }
        @else { (booking_form(ctx, day, &path, values, problem)) }
    };
    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Bookings, title, &main)
        .at_index(read.indexed.index, read.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

fn booking_form(
    ctx: &PageContext,
    day: &Day,
    path: &str,
    values: &FormValues,
    problem: Option<&Problem>,
) -> Markup {
    let locale = &ctx.locale;
    let free = |cells: &[Cell]| cells.iter().filter(|cell| **cell == Cell::Free).count();
    let desks = day.desks.iter().filter(|(_, cells)| free(cells) > 0);
    let desks = desks.map(|(desk, cells)| {
        let all = day.slots_of(desk).count();
        let with = [("free", free(cells).into()), ("all", all.into())];
        let free = locale.t_with("desk-free-slots", &with);
        (desk.id.to_string(), format!("{} · {free}", desk.label))
    });
    let coming = one_kind::starting_slots(day)
        .into_iter()
        .filter(|slot| slot.interval.starts() > day.now || day.is_bookable(slot));
    let starts = coming.clone().map(|slot| {
        (
            links::instant(slot.interval.starts()),
            locale.minute(slot.local_minute),
        )
    });
    let first_start = coming.map(|slot| slot.interval.starts()).min();
    let ends = day.ends.iter();
    let ends = ends.filter(|end| first_start.is_some_and(|start| end.at > start));
    let ends = ends.map(|end| (links::instant(end.at), locale.slot_end(day.date, *end)));
    html! {
        form.card.stack method="post" action=(path) data-send {
            (ctx.hidden_fields())
            (error_summary(ctx, problem))
            input type="hidden" name="date" value=(day.date);
            (FormField { name: "user", label: locale.t("who-email"), kind: "email", value: values.user.clone(), hint: Some(locale.t("book-for-hint")), required: true }.show(ctx, problem))
            div.columns {
                (choice("desk", &locale.t("desk"), desks, &values.desk))
                (choice("starts_at", &locale.t("from"), starts, &values.starts_at))
                (choice("ends_at", &locale.t("to"), ends, &values.ends_at))
            }
            button.main { (locale.t("book-for-do")) }
        }
    }
}

/// Books for another user.
pub(crate) async fn create(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, caller, staff } = &staff_ctx;
    let values = FormValues::of_form(&form);
    let booked = async {
        let service = ctx.service();
        let user = match service.booked_for(staff, &space, &values.user).await {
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
            desk: values
                .desk
                .parse()
                .map_err(|_| Failure::field("/desk", "missing_field", "name a desk"))?,
            starts_at: moment("starts_at", &values.starts_at)?,
            ends_at: Some(moment("ends_at", &values.ends_at)?),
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
        let call = || service.book(caller, &keyed, wanted);
        write(call).await.0
    };
    match booked.await {
        Ok(_) => {
            let pairs = [("space", space), ("done", "booked".to_owned())];
            Ok(redirect(
                &links::with_query("/admin/bookings", pairs),
                Vec::new(),
            ))
        }
        Err(failure) => {
            let problem = form_problem(failure, ctx, &form)?;
            on_behalf(&staff_ctx, &space, &values, Some(&problem)).await
        }
    }
}
