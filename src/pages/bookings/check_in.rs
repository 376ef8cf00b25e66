//! Saying that one has come: on the page of a booking, or by the code that stands on the desk.

use axum::extract::{Path, RawQuery};
use maud::html;
use mesto_api::bookings::wire::check_in::DeskCheckInRequest;
use mesto_booking::ids::DeskId;
use mesto_service::Failure;

use crate::{
    Shown, Stop,
    shared::{
        form::Form,
        layout::{Page, Place, go, icon},
        session::Guest,
    },
    spaces::booking_id,
    write,
};

/// Checks in to a booking.
pub(crate) async fn to_booking(guest: Guest, Path(id): Path<String>, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let id = booking_id(&id)?;
    let keyed = form.write();
    let ask = || guest.service().check_in(&caller, &keyed, id);
    match write(ask).await.0 {
        Ok(_) => Ok(go(&format!("/bookings/{id}?done=here"), Vec::new())),
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}

/// Where the code on a desk leads. Looking changes nothing: whoever has come says so by the button.
pub(crate) async fn at_desk(
    guest: Guest,
    Path(desk): Path<String>,
    RawQuery(query): RawQuery,
) -> Shown {
    guest.member()?;
    let desk = desk_id(&desk)?;
    let label = guest.service().desk_label(desk).await?;
    let label = label.ok_or(Failure::NotFound("desk"))?;
    let query = query.unwrap_or_default();
    let mut pairs = form_urlencoded::parse(query.as_bytes());
    let code = pairs.find(|(name, _)| name == "code");
    let code = code.map(|(_, code)| code.into_owned()).unwrap_or_default();
    let reader = &guest.reader;
    let main = html! {
        section.narrow {
            p.eyebrow { (reader.say("check-in")) }
            h1 { (label) }
            form.stack method="post" action={ "/desks/" (desk) "/check-in" } data-send {
                (guest.hidden())
                input type="hidden" name="code" value=(code);
                button.main { (icon("check")) (reader.say("check-in-here")) }
            }
        }
    };
    Ok(Page::new(reader.say("check-in"), Place::Bookings, main).show(&guest))
}

/// Checks in by the code of a desk.
pub(crate) async fn by_code(guest: Guest, Path(desk): Path<String>, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let desk = desk_id(&desk)?;
    let request = DeskCheckInRequest {
        code: form.text("code"),
    };
    let code = request.parse()?;
    let keyed = form.write();
    let ask = || {
        let service = guest.service();
        service.check_in_at_desk(&caller, &keyed, desk, code)
    };
    match write(ask).await.0 {
        Ok(seen) => {
            let booking = seen.value.details.booking.id;
            Ok(go(&format!("/bookings/{booking}?done=here"), Vec::new()))
        }
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}

fn desk_id(text: &str) -> Result<DeskId, Failure> {
    text.parse().map_err(|_| Failure::NotFound("desk"))
}
