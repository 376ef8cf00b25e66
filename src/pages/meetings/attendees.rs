//! Attendees on the pages: the field that lists them, and the meetings that a member is invited to.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_api::{meetings::wire::attendee::parse_attendees, problem::Problem};
use mesto_booking::format::Added;
use mesto_booking::{
    Instant,
    bookings::booking::{Booking, BookingStatus},
    gate,
    ids::{DeskId, SeriesId},
    meetings::{
        attendee::{Attendee, MAX_ATTENDEES, Person, Response},
        invitation::Meeting,
    },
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
        picker,
    },
    spaces::booking_id,
};

/// The people that a form lists. A member's name means that member, unless it is among the `listed` ones already.
pub(crate) async fn of_form(
    ctx: &PageContext,
    form: &Form,
    listed: &[Person],
) -> Result<Vec<Person>, Failure> {
    let mut entries = requests(&format!("{}\n{}", form.text("attendees"), form.text("colleague")));
    let mut picked = Vec::new();
    let mut names = Vec::from_iter(entries.iter().filter_map(|it| it.name.clone()));
    for (number, entry) in entries.iter_mut().enumerate().take(MAX_ATTENDEES) {
        let is_new = |name: &&String| listed.iter().all(|it| it.label() != *name);
        let Some(name) =
            entry.name.as_ref().filter(is_new).filter(|_| {
                entry.email.is_none() && ctx.service().is_enabled(gate::INVITES_BY_NAME)
            })
        else {
            continue;
        };
        if let Some((name, address)) =
            picker::member_named(ctx, &format!("/attendees/{number}"), name).await?
        {
            // Without their addresses, namesakes are told apart by a number.
            if let Some(own) = names.iter().position(|it| Some(it) == entry.name.as_ref()) {
                names.remove(own);
            }
            let numbered = (2..=MAX_ATTENDEES).map(|it| format!("{name} ({it})"));
            let name = std::iter::once(name.clone()).chain(numbered).find(|it| !names.contains(it));
            names.extend(name.clone());
            (entry.name, entry.email) = (name, Some(address.to_string()));
            picked.push(address);
        }
    }
    let mut people = Vec::<Person>::new();
    for mut person in parse_attendees(&entries)? {
        person.is_picked = Added(person.email.as_ref().filter(|it| picked.contains(it)).map(drop));
        if !people.iter().any(|it| it.is(&person)) {
            people.push(person);
        }
    }
    Ok(people)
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

/// The picker, which adds a member to the list, and the list. `picking` is the text in the picker.
pub(crate) fn input(
    ctx: &PageContext,
    typed: &str,
    picking: &str,
    problem: Option<&Problem>,
) -> Markup {
    let locale = &ctx.locale;
    let entries = requests(&format!("{typed}\n{picking}"));
    let wrong = Vec::from_iter(
        problem.iter().flat_map(|it| it.errors()).filter(|it| it.pointer.starts_with("/attendees")),
    );
    html! {
        div.picker data-adds-to="attendees" {
            label.field {
                span { (locale.t("attendees-add")) }
                (picker::input(ctx, "colleague", picking, false, None))
            }
        }
        div.attendees {
            label.field {
                span { (locale.t("attendees-optional")) }
                textarea name="attendees" rows="3" autocapitalize="none" spellcheck="false"
                    aria-describedby="attendees-hint" aria-invalid=[wrong.first().map(|_| "true")]
                {
                    (typed)
                }
            }
            @for error in &wrong {
                @let entry = error
                    .pointer
                    .split('/')
                    .nth(2)
                    .and_then(|it| entries.get(it.parse::<usize>().ok()?));
                p.wrong.user-text {
                    @if let Some(text) = entry.and_then(|it| it.email.as_ref().or(it.name.as_ref()))
                    {
                        (text) ": "
                    }
                    (errors::field(locale, error))
                }
            }
            p.hint #attendees-hint { (locale.t("attendees-hint")) }
        }
    }
}

/// The attendees of a booking, for its organiser and staff.
pub(crate) fn list(ctx: &PageContext, attendees: &[Attendee]) -> Markup {
    let note = |it: &Attendee| match it {
        _ if !it.is_invited() => Some("attendee-declined"),
        Attendee { arrived_at: Some(_), .. } => Some("today-arrived"),
        _ if it.accepted.is_some() => Some("attendee-accepted"),
        _ if it.person.email.is_some() && (!it.emailed || it.missed_change) => {
            Some("attendee-not-emailed")
        }
        _ if it.person.is_picked.is_some() => Some("attendee-member"),
        _ => None,
    };
    html! {
        @for attendee in attendees {
            div {
                (line(&attendee.person))
                @if let Some(id) = note(attendee) { " " span.fine { "(" (ctx.locale.t(id)) ")" } }
            }
        }
    }
}

/// The upcoming meetings that the visitor is invited to.
pub(crate) async fn invitations(ctx: &PageContext) -> Result<Markup, Failure> {
    let caller = ctx.caller().ok_or(Failure::Unauthenticated)?;
    let locale = &ctx.locale;
    let listing = Listing::newest(Some(BookingStatus::Active), MAX_ATTENDED);
    let (mut all, _) = read(|consistency| ctx.service().invitations(caller, consistency, listing))
        .await?
        .indexed
        .value;
    all.sort_by_key(|it| it.shown.details.booking.interval);
    let dates = |series| {
        all.iter().filter(|it| it.shown.details.booking.recurring_event() == Some(series)).count()
    };
    let mut seen = std::collections::BTreeSet::new();
    // The next date stands for its series.
    let next = all
        .iter()
        .filter(|it| it.shown.details.booking.recurring_event().is_none_or(|id| seen.insert(id)));
    Ok(html! {
        @if !all.is_empty() {
            section #invitations {
                h2 { (locale.t("invitations")) }
                ul.meetings {
                    @for invitation in next {
                        @let details = &invitation.shown.details;
                        @let booking = &invitation.shown.details.booking;
                        @let when = ctx.interval(booking.interval, &details.time_zone);
                        @let series = booking
                            .recurring_event()
                            .map(|id| (id, dates(id)))
                            .filter(|(_, count)| *count > 1);
                        li {
                            div.user-text {
                                strong { (when) }
                                " · " (details.desk_label)
                                @if booking.is_pending() {
                                    " "
                                    span.tag.partly { (locale.t("status-pending")) }
                                }
                                (crate::bookings::unavailable_tag(ctx, booking))
                                div.fine {
                                    (Vec::from_iter(
                                        details
                                            .title
                                            .iter()
                                            .map(ToString::to_string)
                                            .chain(invitation.organiser.clone()),
                                    )
                                    .join(" · "))
                                }
                                @if let Some((_, count)) = series {
                                    div.fine {
                                        (locale.t_with(
                                            "invitation-dates",
                                            &[("count", count.into())],
                                        ))
                                    }
                                }
                                @if invitation.has_accepted {
                                    div.fine { (locale.t("invitation-accepted")) }
                                }
                                a.fine href={ "/bookings/" (booking.id) "/calendar.ics" } download {
                                    (locale.t("add-to-calendar"))
                                }
                            }
                            div.actions {
                                @let button = |action: &str, id: &str, series: Option<SeriesId>| html! {
                                    form method="post"
                                        action={ "/bookings/" (booking.id) "/" (action) } data-send
                                    {
                                        (ctx.hidden_fields())
                                        @if let Some(series) = series {
                                            input type="hidden" name="series" value=(series);
                                        }
                                        button.quiet aria-label={ (locale.t(id)) ": " (when) } {
                                            (locale.t(id))
                                        }
                                    }
                                };
                                @if !invitation.has_accepted
                                    && ctx.service().is_enabled(gate::HAS_ATTENDEE_REPLIES)
                                {
                                    (button(
                                        "accept",
                                        if series.is_some() { "accept-all" } else { "accept" },
                                        series.map(|(id, _)| id),
                                    ))
                                }
                                (button("decline", "decline", None))
                                @if let Some((id, _)) = series {
                                    (button("decline", "decline-all", Some(id)))
                                }
                            }
                        }
                    }
                }
            }
        }
    })
}

pub(crate) async fn accept(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    respond(&ctx, &id, &form, Response::Accepted).await
}

pub(crate) async fn decline(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    respond(&ctx, &id, &form, Response::Declined).await
}

/// For one booking, or for the series that the form names.
async fn respond(ctx: &PageContext, id: &str, form: &Form, response: Response) -> PageResult {
    let (caller, id, keyed) = (ctx.member()?.caller, booking_id(id)?, form.write());
    let meeting = form.text("series").parse().map_or(Meeting::Booking(id), Meeting::Series);
    let result = if (meeting, response) == (Meeting::Booking(id), Response::Declined) {
        write(|| ctx.service().decline_attendance(&caller, &keyed, id)).await.0
    } else {
        write(|| ctx.service().respond(&caller, &keyed, meeting, response)).await.0
    };
    result.map_err(|failure| PageError::of_form(failure, ctx, form))?;
    Ok(Notice::new(ctx.locale.t(&format!("invitation-{}", response.name()))).back(
        ctx,
        "/bookings",
        "",
    ))
}

/// Whether the visitor is invited to a meeting in this room that runs, or is open for check-in.
pub(crate) async fn is_expected_at(ctx: &PageContext, desk: DeskId) -> Result<bool, Failure> {
    let caller = ctx.caller().ok_or(Failure::Unauthenticated)?;
    let listing = Listing::newest(Some(BookingStatus::Active), MAX_ATTENDED);
    let (all, _) = read(|consistency| ctx.service().invitations(caller, consistency, listing))
        .await?
        .indexed
        .value;
    let now = Instant::from_ms(ctx.service().now_ms());
    let is_due = |it: &Booking| {
        it.desk == desk && (it.is_running(now) || it.check_in.is_some_and(|it| it.contains(now)))
    };
    Ok(all.iter().any(|it| is_due(&it.shown.details.booking)))
}
