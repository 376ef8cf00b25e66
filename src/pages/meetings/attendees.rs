//! Attendees on the pages: the field that lists them, and the meetings that a member is invited to.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_api::{meetings::wire::attendee::parse_attendees, problem::Problem};
use mesto_booking::{
    bookings::booking::BookingStatus,
    meetings::attendee::{Attendee, Person},
    query::MAX_ATTENDED,
};
use mesto_service::{Failure, bookings::history::Listing};

use super::pasted_people::requests;
use crate::{
    PageError, PageResult,
    shared::{
        calls::{read, write},
        context::PageContext,
        errors,
        form::Form,
        notice::Notice,
    },
    spaces::booking_id,
};

pub(crate) fn of_form(form: &Form) -> Result<Vec<Person>, Failure> {
    parse_attendees(&requests(&form.text("attendees")))
}

fn line(person: &Person) -> String {
    match (&person.name, &person.email) {
        (Some(name), Some(email)) => format!("{name} <{email}>"),
        _ => person.label().to_owned(),
    }
}

/// The text that lists these attendees in the field.
pub(crate) fn text(attendees: &[Attendee]) -> String {
    Vec::from_iter(attendees.iter().map(|it| line(&it.person))).join("\n")
}

pub(crate) fn input(ctx: &PageContext, typed: &str, problem: Option<&Problem>) -> Markup {
    let (locale, entries) = (&ctx.locale, requests(typed));
    let wrong = Vec::from_iter(
        problem
            .iter()
            .flat_map(|it| it.errors())
            .filter(|it| it.pointer.starts_with("/attendees")),
    );
    html! {
        div {
            label.field { span { (locale.t("attendees-optional")) }
                textarea name="attendees" rows="3" autocapitalize="none" spellcheck="false" aria-describedby="attendees-hint" aria-invalid=[wrong.first().map(|_| "true")] { (typed) }
            }
            @for error in &wrong {
                @let entry = error.pointer.split('/').nth(2).and_then(|it| entries.get(it.parse::<usize>().ok()?));
                p.wrong.user-text { @if let Some(text) = entry.and_then(|it| it.email.as_ref().or(it.name.as_ref())) { (text) ": " } (errors::field(locale, error)) }
            }
            p.hint #attendees-hint { (locale.t("attendees-hint")) }
        }
    }
}

/// The attendees of a booking, for its organiser and staff.
pub(crate) fn list(ctx: &PageContext, attendees: &[Attendee]) -> Markup {
    let note = |it: &Attendee| match it {
        _ if !it.is_invited() => Some("attendee-declined"),
        Attendee {
            arrived_at: Some(_),
            ..
        } => Some("today-arrived"),
        _ if it.person.email.is_some() && (!it.emailed || it.missed_change) => {
            Some("attendee-not-emailed")
        }
        _ => None,
    };
    html! { @for attendee in attendees {
        div { (line(&attendee.person)) @if let Some(id) = note(attendee) { " " span.fine { "(" (ctx.locale.t(id)) ")" } } }
    } }
}

/// The upcoming meetings that the visitor is invited to.
pub(crate) async fn invitations(ctx: &PageContext) -> Result<Markup, Failure> {
    let (caller, locale) = (ctx.caller().ok_or(Failure::Unauthenticated)?, &ctx.locale);
    let listing = Listing::newest(Some(BookingStatus::Active), MAX_ATTENDED);
    let (mut all, _) = read(|consistency| ctx.service().invitations(caller, consistency, listing))
        .await?
        .indexed
        .value;
    all.sort_by_key(|it| it.shown.details.booking.interval);
    Ok(html! { @if !all.is_empty() { section #invitations {
        h2 { (locale.t("invitations")) }
        ul.meetings { @for invitation in &all {
            @let (details, booking) = (&invitation.shown.details, &invitation.shown.details.booking);
            @let when = ctx.interval(booking.interval, &details.time_zone);
            li {
                div.user-text {
                    strong { (when) } " · " (details.desk_label) @if booking.is_pending() { " " span.tag.partly { (locale.t("status-pending")) } }
                    (crate::bookings::unavailable_tag(ctx, booking))
                    div.fine { (Vec::from_iter(details.title.iter().map(ToString::to_string).chain(invitation.organiser.clone())).join(" · ")) }
                    a.fine href={ "/bookings/" (booking.id) "/calendar.ics" } download { (locale.t("add-to-calendar")) }
                }
                form method="post" action={ "/bookings/" (booking.id) "/decline" } data-send {
                    (ctx.hidden_fields())
                    button.quiet aria-label={ (locale.t("decline")) ": " (when) } { (locale.t("decline")) }
                }
            }
        } }
    } } })
}

pub(crate) async fn decline(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    let (caller, id, keyed) = (ctx.member()?.caller, booking_id(&id)?, form.write());
    let declined = write(|| ctx.service().decline_attendance(&caller, &keyed, id))
        .await
        .0;
    declined.map_err(|failure| PageError::of_form(failure, &ctx, &form))?;
    Ok(Notice::new(ctx.locale.t("invitation-declined")).back(&ctx, "/bookings", ""))
}
