//! The form with which staff record a visit that was not booked.

use axum::{
    extract::{Path, RawQuery},
    response::Response,
};
use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::{
    Instant,
    values::{LocalDate, TimeZoneName},
};
use mesto_service::shared::local_time;
use mesto_service::use_cases::{NewBooking, NewDetails, StaffException, Today};
use mesto_service::{Consistency, Failure};

use crate::{
    PageResult,
    admin::{
        blocks::place,
        context::StaffContext,
        layout::{Section, page},
        today,
        undo::{self, StaffAction},
    },
    bookings::{
        overrides::{self, OVERRIDE_RULES},
        sheet::{
            agreed_amount::{self, AGREED_AMOUNT},
            info_of,
        },
    },
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        field::Field,
        form::Form,
        links,
        path::parse_id,
        picker::{self, Picker},
    },
};

const GUEST_NAME: &str = "guest/name";
/// The field that is `1` for an end on the next day.
pub(super) const END_DAY: &str = "end_day";

pub(crate) async fn form(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = query.unwrap_or_default();
    let value = |name: &str| match links::parameter(&query, name) {
        Some(user) if name == "user" => picker::in_query(&user),
        value => value.unwrap_or_default(),
    };
    visit_page(&staff_ctx, &space, &value, None).await
}

/// Renders the form. `value` gives a field's value, from the query or from a refused form.
async fn visit_page(
    staff_ctx: &StaffContext,
    space: &str,
    value: &(dyn Fn(&str) -> String + Sync),
    problem: Option<&Problem>,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = staff_ctx;
    let read = read(|consistency| ctx.service().today(caller, consistency, space, None)).await?;
    let today = &read.indexed.value;

    let locale = &ctx.locale;
    let guest_name = Field::text(GUEST_NAME, locale.t("guest-name")).value(value(GUEST_NAME));
    let guest_email =
        Field::email("guest/email", locale.t("guest-email")).value(value("guest/email"));

    let title = locale.t("visit");
    let details = &today.space.details;
    let main = html! {
        div.page-head { h1 { (title) " " small { (place(staff_ctx, details)) } } }
        form.card.stack.book-for method="post" action={ "/admin/spaces/" (details.slug) "/visit" }
            data-send
        {
            (ctx.hidden_fields())
            p.hint { (locale.t("visit-why")) }
            (alert(ctx, problem))

            (Picker {
                name: "user",
                label: locale.t("who"),
                value: &value("user"),
                required: false,
            }
            .show(ctx, problem))
            details open[!value(GUEST_NAME).is_empty()] {
                summary { (locale.t("visit-of-guest")) }
                div.columns { (guest_name.show(ctx, problem)) (guest_email.show(ctx, problem)) }
            }

            (place_fields(ctx, today, value, problem))
            (agreed_amount::field(ctx, value(AGREED_AMOUNT), "agreed-amount-hint", problem))
            button.main { (locale.t("visit-record")) }
        }
    };

    Ok(page(ctx, Section::Bookings, title, &main).as_of(&read).status_of(problem).show(ctx))
}

/// The fields for the desk, the date and the times. `value` gives a field's value.
pub(super) fn place_fields(
    ctx: &PageContext,
    today: &Today,
    value: &dyn Fn(&str) -> String,
    problem: Option<&Problem>,
) -> Html {
    let locale = &ctx.locale;
    let mut desks = Vec::from_iter(today.halls.iter().flat_map(|(hall, desks)| {
        desks.iter().map(|shown| {
            (shown.desk.id.to_string(), format!("{} · {}", shown.desk.label, hall.name))
        })
    }));

    // A desk that is no longer listed stays chosen, or saving would move the booking.
    let chosen = value("desk");
    if !chosen.is_empty() && desks.iter().all(|(id, _)| *id != chosen) {
        desks.push((chosen.clone(), locale.t("membership-removed")));
    }

    let field = |name, label, kind, default: String| {
        let value = Some(value(name)).filter(|text| !text.is_empty()).unwrap_or(default);
        Field::input(kind, name, locale.t(label)).value(value).required(true)
    };
    let date = field("date", "date", "date", today.date.to_string());
    let starts_at =
        field("starts_at", "visit-from", "time", String::new()).refused_as(Code::OffGrid);
    let ends_at = field("ends_at", "visit-until", "time", String::new());
    let days = [("0", "visit-same-day"), ("1", "visit-next-day")];
    let days = days.map(|(value, id)| (value.to_owned(), locale.t(id)));
    let end_day = Field::select(END_DAY, locale.t("visit-end-day"), days, &value(END_DAY));

    html! {
        (Field::select("desk", locale.t("desk"), desks, &chosen).show(ctx, problem))
        div.columns {
            (date.show(ctx, problem))
            (starts_at.show(ctx, problem))
            (ends_at.show(ctx, problem))
            (end_day.show(ctx, problem))
        }
        (overrides::checkbox(ctx, "override-record", !value(OVERRIDE_RULES).is_empty()))
    }
}

/// The start and the end that the [`place_fields`] give.
pub(super) fn time_of_form(
    form: &Form,
    zone: &TimeZoneName,
) -> Result<(Instant, Instant), Failure> {
    let date: LocalDate = form.text("date").parse().map_err(|_| {
        Failure::field("/date", "not_a_date", "it must be a date, such as 2027-03-01")
    })?;
    let starts_at = moment(form, "starts_at", date, zone)?;

    // The field has no 24:00, so 00:00 means the end of the day.
    let ends_next_day = form.text(END_DAY) == "1" || form.text("ends_at").starts_with("00:00");
    let end_date = date.plus_days(ends_next_day.into()).unwrap_or(date);
    let ends_at = moment(form, "ends_at", end_date, zone)?;
    if ends_at <= starts_at {
        return Err(Failure::field("/ends_at", "not_after_start", "it must be later"));
    }
    Ok((starts_at, ends_at))
}

/// The time of day in a field, on a date.
fn moment(
    form: &Form,
    name: &str,
    date: LocalDate,
    zone: &TimeZoneName,
) -> Result<Instant, Failure> {
    local_time::instant_at(date, &form.text(name), zone).ok_or_else(|| {
        Failure::field(&format!("/{name}"), "not_a_time", "it must be a time of day, such as 09:30")
    })
}

pub(crate) async fn record(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    match book_visit(&staff_ctx, &space, &form).await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&staff_ctx.ctx, super::at_field(failure))?;
            visit_page(&staff_ctx, &space, &|name| form.text(name), Some(&problem)).await
        }
    }
}

/// Books the visit of a form, and redirects to its day with a message that offers Undo.
async fn book_visit(
    staff_ctx: &StaffContext,
    space: &str,
    form: &Form,
) -> Result<Response, Failure> {
    let StaffContext { ctx, caller, staff } = staff_ctx;
    let today = ctx.service().today(caller, Consistency::LOCAL, space, None).await?.value;
    let zone = &today.space.details.time_zone;

    let (starts_at, ends_at) = time_of_form(form, zone)?;

    let has_guest = form.optional(GUEST_NAME).is_some();
    let user = match form.optional("user") {
        None if has_guest => ctx.service().no_host(),
        _ => Some(picker::booked_for(ctx, staff, space, "user", &form.text("user")).await?),
    };
    let desk = parse_id(&form.text("desk"))?;
    let wanted = NewBooking { user, desk, starts_at, ends_at: Some(ends_at) };
    let details = NewDetails {
        info: has_guest.then(|| info_of(form)).transpose()?.unwrap_or_default(),
        answers: form.answers(),
        exception: Some(StaffException::Visit),
        agreed_amount: agreed_amount::typed(ctx, form)?,
        overrides_rules: form.optional(OVERRIDE_RULES).is_some(),
    };

    let call = || ctx.service().book(caller, form.write(), form.channel(), wanted, &details);
    let booked = with_retries(call).await?;

    let day =
        links::with_query(today::PATH, [("space", space.to_owned()), ("date", form.text("date"))]);
    Ok(undo::flash(staff_ctx, StaffAction::Book, booked.value)?.at(ctx, &day, ""))
}
