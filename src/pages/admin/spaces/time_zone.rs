//! The warning before the time zone of a space with bookings is changed.

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_service::shared::schedule::known_zone;
use mesto_service::shared::text;
use mesto_service::use_cases::{BookingList, ListOrder};
use mesto_service::{Failure, Staff};

use crate::{
    admin::context::AdminContext,
    shared::{calls::read, form::Form},
};

/// The maximum number of bookings that are searched for an example.
const MAX_EXAMPLES: usize = 100;
/// The field that names the zone of which its sender has been warned.
const CONFIRMED: &str = "confirmed_time_zone";

/// Returns the warning to show before saving a form that changes the time zone of a space with
/// bookings, unless the form has already shown it.
pub(super) async fn warning(
    admin_ctx: &AdminContext,
    space: &str,
    form: &Form,
) -> Result<Option<Html>, Failure> {
    if !form.has("time_zone") {
        return Ok(None);
    }

    let locale = &admin_ctx.ctx.locale;
    let service = admin_ctx.ctx.service();
    let whole =
        read(|consistency| service.exported_space(&admin_ctx.admin, consistency, space)).await?;
    let old = &whole.indexed.value.space.details.time_zone;
    let new = text::parse(&form.text("time_zone")).ok().as_ref().and_then(known_zone);
    let Some(new) = new.filter(|new| new != old && new.as_str() != form.text(CONFIRMED)) else {
        return Ok(None);
    };

    let staff = Staff::User(admin_ctx.caller);
    let mut bookings = Vec::new();
    // Upcoming bookings make the better example, but past ones move too.
    for from in [None, Some(Instant::EPOCH)] {
        let wanted = BookingList {
            space: Some(space.to_owned()),
            hall: None,
            desk: None,
            user: None,
            status: None,
            from,
            to: None,
            order: ListOrder::Start(None),
            limit: MAX_EXAMPLES,
            approval: None,
        };
        let found = read(|consistency| service.list_bookings(&staff, consistency, &wanted)).await?;
        bookings.extend(found.indexed.value.0);
    }
    if bookings.is_empty() {
        return Ok(None);
    }

    let mut examples = bookings.iter().map(|listed| {
        let interval = listed.shown.details.booking.interval;
        [old, &new].map(|zone| locale.short_interval(interval, zone))
    });
    let example = examples.find(|[before, after]| before != after);

    Ok(Some(html! {
        div.alert role="alert" {
            strong { (locale.t_with("time-zone-change", &[("zone", new.to_string().into())])) }
            p { (admin_ctx.ctx.email_text("time-zone-change-why", &[])) }
            @if let Some([before, after]) = example {
                p {
                    (locale.t_with(
                        "time-zone-change-example",
                        &[("before", before.into()), ("after", after.into())],
                    ))
                }
            }
            input type="hidden" name=(CONFIRMED) value=(new);
            p { button.small { (locale.t("time-zone-change-confirm")) } }
        }
    }))
}
