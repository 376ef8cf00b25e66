//! The page of a meeting, for a member who is invited to it.

use maud::{Html, html};
use mesto_booking::model::{Booking, BookingStatus, Response};
use mesto_booking::values::{BookingId, gate};
use mesto_service::use_cases::{Invitation, MeetingOfAttendee};

use super::{attendees::reply_button, details};
use crate::PageResult;
use crate::bookings::series::describe_rule;
use crate::bookings::{Status, late_check_in, unavailable_tag};
use crate::shared::calls::read;
use crate::shared::context::PageContext;
use crate::shared::layout::{NavItem, Page, icon};

pub(crate) async fn show(ctx: &PageContext, id: BookingId) -> PageResult {
    let caller = ctx.member()?.caller;
    let read =
        read(|consistency| ctx.service().meeting_of_attendee(&caller, consistency, id)).await?;
    let meeting = &read.indexed.value;

    let locale = &ctx.locale;
    let own = &meeting.invitation;
    let details = &own.shown.details;
    let booking = &details.booking;
    let title = details.title.as_ref().map_or(details.desk_label.as_str(), |title| title.as_str());

    let main = html! {
        section.narrow.ticket {
            p.eyebrow { (locale.t("attendance")) }
            h1.user-text { (title) }
            @if ctx.service().may_check_in_late(&caller, booking) {
                (late_check_in::form(ctx, booking.id))
            } @else {
                (state(ctx, own))
            }
            (facts(ctx, meeting))

            @if booking.is_pending() { p { (Status::Pending.tag(locale)) } }
            @if booking.unavailable.is_some() { p { (unavailable_tag(ctx, booking)) } }
            div.actions {
                (replies(ctx, own))
                (replies_to_series(ctx, meeting))
            }
            @if own.shown.status == BookingStatus::Active && own.response != Some(Response::Declined) {
                p {
                    a href={ "/bookings/" (booking.id) "/calendar.ics" } download {
                        (locale.t("add-to-calendar"))
                    }
                }
            }

            (other_dates(ctx, meeting))
            p { a href="/bookings" { (locale.t("all-bookings")) } }
        }
    };
    Ok(Page::new(title.to_owned(), NavItem::Bookings, main).as_of(&read).show(ctx))
}

fn state(ctx: &PageContext, invitation: &Invitation) -> Html {
    let locale = &ctx.locale;
    html! {
        @match (invitation.shown.status, invitation.response) {
            (BookingStatus::Cancelled, _) => p.banner.moving { (locale.t("attendance-cancelled")) },
            (BookingStatus::Past, _) => p.fine { (locale.t("attendance-over")) },
            (_, Some(Response::Accepted)) => p.banner { (icon("check")) (locale.t("invitation-accepted")) },
            (_, Some(Response::Declined)) => p.banner.moving { (locale.t("invitation-declined")) },
            (_, None) => {},
        }
    }
}

fn facts(ctx: &PageContext, meeting: &MeetingOfAttendee) -> Html {
    let locale = &ctx.locale;
    let details = &meeting.invitation.shown.details;
    html! {
        dl.facts {
            dt { (locale.t("when")) }
            dd {
                strong { (ctx.interval(details.booking.interval, &details.time_zone)) }
                @if let Some(rule) = &meeting.rule { br; (describe_rule(locale, rule)) }
            }

            dt { (locale.t("where")) }
            dd.user-text {
                (details.desk_label) ", " (meeting.space.name)
                @if let Some(address) = meeting.space.address.as_ref() { br; (address) }
            }

            @if let Some(organiser) = &meeting.invitation.organiser {
                dt { (locale.t("host")) }
                dd.who.user-text { (organiser) }
            }
            (details::description(ctx, details))
        }
    }
}

/// The replies that a member can still give to one date.
fn replies(ctx: &PageContext, invitation: &Invitation) -> Html {
    let details = &invitation.shown.details;
    let can_accept = ctx.service().is_enabled(gate::HAS_ATTENDEE_REPLIES);
    html! {
        @if invitation.shown.status == BookingStatus::Active {
            @if can_accept && invitation.response != Some(Response::Accepted) {
                (reply_button(ctx, details, "accept", "accept", None))
            }
            @if invitation.response != Some(Response::Declined) {
                (reply_button(ctx, details, "decline", "decline", None))
            }
        }
    }
}

fn replies_to_series(ctx: &PageContext, meeting: &MeetingOfAttendee) -> Html {
    let details = &meeting.invitation.shown.details;
    let series = details.booking.recurring_event();
    let all_have = |response| meeting.dates.iter().all(|date| date.response == Some(response));
    html! {
        @if series.is_some() && (meeting.dates.len() > 1 || meeting.goes_on) {
            @if !all_have(Response::Accepted) {
                (reply_button(ctx, details, "accept", "accept-all", series))
            }
            @if !all_have(Response::Declined) {
                (reply_button(ctx, details, "decline", "decline-all", series))
            }
        }
    }
}

fn other_dates(ctx: &PageContext, meeting: &MeetingOfAttendee) -> Html {
    let locale = &ctx.locale;
    let shown: &Booking = &meeting.invitation.shown.details.booking;
    let others = meeting.dates.iter().filter(|date| date.shown.details.booking.id != shown.id);
    let others = Vec::from_iter(others);

    html! {
        @if !others.is_empty() {
            h2 { (locale.t("meeting-other-dates")) }
            ul.meetings {
                @for date in others {
                    @let details = &date.shown.details;
                    li {
                        div.user-text {
                            a href={ "/bookings/" (details.booking.id) } {
                                (ctx.interval(details.booking.interval, &details.time_zone))
                            }
                            " · " (details.desk_label)
                            @if let Some(response) = date.response {
                                " "
                                span.fine { "(" (locale.t(&format!("attendee-{}", response.name()))) ")" }
                            }
                        }
                    }
                }
            }
        }
    }
}
