//! The banner about bookings that lie in a holiday or outside the opening hours.

use maud::{Html, html};
use mesto_booking::model::SpaceDetails;
use mesto_booking::values::LocalDate;
use mesto_service::use_cases::OutsideHours;

use crate::admin::bulk_cancel;
use crate::shared::{context::PageContext, links::with_query};

/// The most days that the banner lists.
const MAX_DAYS: usize = 10;

/// Renders the bookings that fall in closures or outside the opening hours. Nothing else reports
/// them.
pub(super) fn banner(ctx: &PageContext, space: &SpaceDetails, outside: &OutsideHours) -> Html {
    let locale = &ctx.locale;
    let count = [("count", outside.count().into())];
    let id = if outside.complete { "stranded" } else { "stranded-so-far" };
    let day_link = |date: &LocalDate| {
        let date = date.to_string();
        let pairs = [
            ("space", space.slug.to_string()),
            ("status", "active".to_owned()),
            ("from", date.clone()),
            ("to", date),
        ];
        with_query("/admin/bookings", pairs)
    };

    html! {
        @if !outside.days.is_empty() {
            div.verdict.bad role="status" {
                strong { (locale.t_with(id, &count)) }
                p { (locale.t("stranded-why")) }
                ul {
                    @for (date, day) in outside.days.iter().take(MAX_DAYS) {
                        li {
                            a href=(day_link(date)) {
                                (locale.short_date(*date)) ": "
                                (locale
                                    .t_with("stranded-of-day", &[("count", day.bookings.into())]))
                            }
                            @if day.closed {
                                " · "
                                a href=(cancel_link(space, *date)) { (locale.t("clear")) }
                            }
                        }
                    }
                    @if outside.days.len() > MAX_DAYS { li { "…" } }
                }
            }
        }
    }
}

/// The bulk cancel of a closed day, with its holiday's name for the members.
fn cancel_link(space: &SpaceDetails, date: LocalDate) -> String {
    let holiday = space.closures.iter().find(|closure| closure.date == date);
    let name = holiday.and_then(|closure| closure.reason.clone()).map_or_default(String::from);
    bulk_cancel::closed_day_url(&space.slug, date, name)
}
