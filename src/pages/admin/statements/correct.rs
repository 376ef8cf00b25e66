//! The form with which staff correct the person, the desk or the time of a booking that is over.

use axum::response::Response;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::Instant;
use mesto_booking::query::BookingDetails;
use mesto_booking::values::{BookingId, gate};
use mesto_service::shared::LocalTime;
use mesto_service::use_cases::Move;
use mesto_service::{Consistency, Failure};

use super::visit::{END_DAY, place_fields, time_of_form};
use crate::{
    PageResult,
    admin::{
        context::StaffContext,
        layout::{Section, page},
        undo,
    },
    bookings::overrides::OVERRIDE_RULES,
    bookings::sheet::agreed_amount::{self, AGREED_AMOUNT},
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        form::Form,
        links,
        path::{PathId, parse_id},
        picker::{self, Picker},
    },
};

fn path(details: &BookingDetails) -> String {
    format!("/admin/bookings/{}/correct", details.booking.id)
}

/// For staff: the link to the form. `None` for a booking that cannot be corrected.
pub(crate) fn link(ctx: &PageContext, details: &BookingDetails) -> Option<Html> {
    let booking = &details.booking;
    let service = ctx.service();
    let can_correct = service.is_enabled(gate::AMENDS_PAST_BOOKINGS)
        && ctx.caller().is_some_and(|caller| caller.manages(booking.space))
        && booking.is_amendable(Instant::from_ms(service.now_ms()))
        && (!booking.is_anonymous() || booking.is_guest());
    if !can_correct {
        return None;
    }

    let word = ctx.locale.t("correct");
    let when = ctx.interval(booking.interval, &details.time_zone);
    Some(html! {
        a href=(path(details)) aria-label={ (word) ": " (details.desk_label) ", " (when) } {
            (word) "…"
        }
    })
}

/// The fields of the form, as a booking fills them.
fn fields_of(details: &BookingDetails) -> [(&'static str, String); 5] {
    let booking = &details.booking;
    let local = |at| LocalTime::of(at, &details.time_zone);
    let clock = |time: LocalTime| format!("{:02}:{:02}", time.minute / 60, time.minute % 60);
    let start = local(booking.interval.starts());
    let ends_later =
        LocalTime::of_end(booking.interval.ends(), &details.time_zone).date > start.date;

    [
        ("desk", booking.desk.to_string()),
        ("date", start.date.to_string()),
        ("starts_at", clock(start)),
        ("ends_at", clock(local(booking.interval.ends()))),
        (END_DAY, u8::from(ends_later).to_string()),
    ]
}

pub(crate) async fn form(staff_ctx: StaffContext, id: PathId<BookingId>) -> PageResult {
    form_page(&staff_ctx, id.parse()?, None).await
}

async fn form_page(
    staff_ctx: &StaffContext,
    id: BookingId,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = staff_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let found = read(|consistency| service.booking(caller, consistency, id)).await?;
    let details = &found.indexed.value.details;
    let booking = &details.booking;
    let space = booking.space.to_string();
    let today = service.today(caller, Consistency::LOCAL, &space, None).await?.value;

    let stored = fields_of(details);
    let value = |name: &str| match sent {
        Some((form, _)) => form.text(name),
        None if name == AGREED_AMOUNT => agreed_amount::value_of(ctx, booking),
        None => {
            stored.iter().find(|(own, _)| *own == name).map_or_default(|(_, value)| value.clone())
        }
    };
    let summary = undo::summary(staff_ctx, "correct-which", found.indexed.value.clone())?;
    let problem = sent.map(|(_, problem)| problem);

    let title = locale.t("correct-title");
    let main = html! {
        div.page-head { h1 { (title) } }
        form.card.stack.book-for method="post" action=(path(details)) data-send {
            (ctx.hidden_fields())
            input type="hidden" name="version" value=(booking.version);
            p.user-text { strong { (summary) } }
            p.hint { (locale.t("correct-why")) }
            (alert(ctx, problem))

            (place_fields(ctx, &today, &value, problem))
            (agreed_amount::field(ctx, value(AGREED_AMOUNT), "agreed-amount-hint", problem))
            @if !booking.is_guest() {
                (Picker {
                    name: "user",
                    label: locale.t("correct-person"),
                    value: &value("user"),
                    required: false,
                }
                .show(ctx, problem))
                p.hint { (locale.t("correct-person-hint")) }
            }

            div.actions {
                button.main { (locale.t("save")) }
                a.button href={ "/bookings/" (id) } { (locale.t("back")) }
            }
        }
    };

    Ok(page(ctx, Section::Bookings, title, &main).as_of(&found).status_of(problem).show(ctx))
}

pub(crate) async fn submit(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    form: Form,
) -> PageResult {
    let id = id.parse()?;
    match correct(&staff_ctx, id, &form).await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&staff_ctx.ctx, super::at_field(failure))?;
            form_page(&staff_ctx, id, Some((&form, &problem))).await
        }
    }
}

/// Corrects the booking, and redirects to it with a message that offers Undo.
async fn correct(
    staff_ctx: &StaffContext,
    id: BookingId,
    form: &Form,
) -> Result<Response, Failure> {
    let StaffContext { ctx, caller, staff } = staff_ctx;
    let service = ctx.service();
    let old = read(|consistency| service.booking(caller, consistency, id)).await?;
    let old = old.indexed.value.details;

    // The fields cannot say a booking of several days, or its seconds. So unchanged ones keep its
    // time, and an Undo sends the moments themselves.
    let is_unchanged = |(name, value): &(&str, String)| {
        // The forms of earlier releases have no day for the end.
        form.text(name) == *value || *name == END_DAY && !form.has(END_DAY)
    };
    let keeps_time = fields_of(&old)[1..].iter().all(is_unchanged);
    let exact = |name| links::instant_in_query(&form.text(name));
    let (starts_at, ends_at) = match exact("from").zip(exact("to")) {
        Some(time) => time,
        None if keeps_time => (old.booking.interval.starts(), old.booking.interval.ends()),
        None => time_of_form(form, &old.time_zone)?,
    };

    let space = old.booking.space.to_string();
    let user = match form.optional("user") {
        Some(typed) => Some(picker::booked_for(ctx, staff, &space, "user", &typed).await?),
        None => None,
    };
    let wanted = Move {
        booking: id,
        desk: Some(parse_id(&form.text("desk"))?),
        starts_at: Some(starts_at),
        ends_at: Some(ends_at),
        expected_version: form.text("version").parse().ok(),
        overrides_rules: form.optional(OVERRIDE_RULES).is_some(),
        agreed_amount: agreed_amount::change(ctx, form, old.booking.agreed_amount.is_some())?,
    };
    let write = form.write();
    let new = with_retries(|| service.amend_booking(caller, write, wanted, user)).await?.value;

    let mut undo_fields = vec![
        ("version", new.details.booking.version.to_string()),
        ("desk", old.booking.desk.to_string()),
        ("from", links::instant(old.booking.interval.starts())),
        ("to", links::instant(old.booking.interval.ends())),
    ];
    if !wanted.agreed_amount.is_keep() {
        undo_fields.push((AGREED_AMOUNT, agreed_amount::value_of(ctx, &old.booking)));
    }
    undo_fields.extend(user.map(|_| ("user", old.booking.user.to_string())));
    if !old.booking.overrides().is_empty() {
        undo_fields.push((OVERRIDE_RULES, "yes".to_owned()));
    }
    let undo_path = path(&new.details);
    let page = format!("/bookings/{}", new.details.booking.id);
    let flash = undo::message(staff_ctx, "notice-corrected", new)?;
    Ok(flash.undo(undo_path, undo_fields).at(ctx, &page, ""))
}
