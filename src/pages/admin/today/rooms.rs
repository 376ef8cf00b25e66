//! The rooms on the Today page, each with its meetings that are still to come.

use maud::{Html, html};
use mesto_booking::model::DeskKind;
use mesto_service::use_cases::Arrival;

use super::TodayView;
use crate::{admin::bookings::occupant_name, shared::links};

pub(super) fn show(screen: &TodayView<'_>) -> Html {
    let locale = &screen.ctx.locale;
    let today = &screen.today;
    let desks = today.halls.iter().flat_map(|(_, desks)| desks).map(|place| &place.desk);
    let rooms: Vec<_> = desks.filter(|desk| desk.kind() == DeskKind::Room).collect();

    let calendar = links::with_query(
        &format!("/spaces/{}/calendar", screen.params.space),
        [("date", today.date.to_string())],
    );

    html! {
        @if !rooms.is_empty() {
            div.scroll #today-rooms data-keep-scroll tabindex="0" role="region"
                aria-label=(locale.t("membership-rooms"))
            {
                p.room-line { a href=(calendar) { (locale.t("calendar")) } }
                @for room in rooms {
                    @let meetings = today.bookings.iter().filter(|listed| {
                        listed.shown.details.booking.desk == room.id
                            && listed.is_found_by(&screen.search)
                            && !matches!(screen.arrival(listed), Arrival::NoShow | Arrival::Ended)
                    });
                    div.room-line {
                        strong.user-text { (room.label) }
                        div {
                            @for listed in meetings {
                                @let details = &listed.shown.details;
                                a.tag.meeting.awaited[screen.arrival(listed) != Arrival::Arrived]
                                    href={ "/bookings/" (details.booking.id) }
                                {
                                    (locale.span(details.booking.interval, &details.time_zone)) " "
                                    span.user-text { (occupant_name(screen.ctx, listed)) }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}
