//! Check-in: from the page of a booking, or by the code on the desk.

use axum::extract::{Path, RawQuery};
use maud::html;
use mesto_api::bookings::wire::check_in::DeskCheckInRequest;
use mesto_booking::ids::DeskId;
use mesto_service::Failure;

use crate::{
    PageError, PageResult,
    shared::{
        calls::write,
        context::PageContext,
        form::Form,
        layout::{NavItem, Page, icon, redirect},
    },
    spaces::booking_id,
};

/// Checks in to a booking.
pub(crate) async fn to_booking(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = booking_id(&id)?;
    let keyed = form.write();
    let call = || ctx.service().check_in(&caller, &keyed, id);
    match write(call).await.0 {
        Ok(_) => Ok(redirect(&format!("/bookings/{id}?done=here"), Vec::new())),
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// Where the code on a desk leads. Looking changes nothing: whoever has come says so by the button.
pub(crate) async fn at_desk(
    ctx: PageContext,
    Path(desk): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    ctx.member()?;
    let desk = desk_id(&desk)?;
    let label = ctx.service().desk_label(desk).await?;
    let label = label.ok_or(Failure::NotFound("desk"))?;
    let query = query.unwrap_or_default();
    let mut pairs = form_urlencoded::parse(query.as_bytes());
    let code = pairs.find(|(name, _)| name == "code");
    let code = code.map(|(_, code)| code.into_owned()).unwrap_or_default();
    let locale = &ctx.locale;
    let main = html! {
        section.narrow {
            p.eyebrow { (locale.t("check-in")) }
            h1 { (label) }
            form.stack method="post" action={ "/desks/" (desk) "/check-in" } data-send {
                (ctx.hidden_fields())
                input type="hidden" name="code" value=(code);
                button.main { (icon("check")) (locale.t("check-in-here")) }
            }
        }
    };
    Ok(Page::new(locale.t("check-in"), NavItem::Bookings, main).show(&ctx))
}

/// Checks in by the code of a desk.
pub(crate) async fn by_code(ctx: PageContext, Path(desk): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let desk = desk_id(&desk)?;
    let request = DeskCheckInRequest {
        code: form.text("code"),
        ends_at: form.optional("ends_at"),
    };
    let (code, ends_at) = request.parse()?;
    let keyed = form.write();
    let service = ctx.service();
    let call = || service.check_in_at_desk(&caller, &keyed, desk, code, ends_at);
    match write(call).await.0 {
        Ok(indexed) => {
            let booking = indexed.value.details.booking.id;
            Ok(redirect(
                &format!("/bookings/{booking}?done=here"),
                Vec::new(),
            ))
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

fn desk_id(text: &str) -> Result<DeskId, Failure> {
    text.parse().map_err(|_| Failure::NotFound("desk"))
}
