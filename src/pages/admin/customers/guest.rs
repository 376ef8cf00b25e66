//! Correcting the name or the address on an outside customer's booking or series.

use maud::html;
use mesto_api::problem::Problem;
use mesto_booking::model::GuestChange;
use mesto_booking::values::BookingId;
use mesto_service::Failure;
use mesto_service::use_cases::{DetailsEdit, Move};

use super::{another_box, choice_in, customer::person_change, suggesting};
use crate::PageResult;
use crate::admin::confirmation::Confirmation;
use crate::admin::context::StaffContext;
use crate::admin::done;
use crate::shared::{
    alert::alert, calls::with_retries, draft::Draft, field::Field, form::Form, path::PathId,
};

pub(super) fn path(booking: BookingId) -> String {
    format!("/admin/bookings/{booking}/guest")
}

pub(in crate::admin) async fn show(staff_ctx: StaffContext, id: PathId<BookingId>) -> PageResult {
    guest_page(&staff_ctx, id.parse()?, None).await
}

async fn guest_page(
    staff_ctx: &StaffContext,
    id: BookingId,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let locale = &ctx.locale;
    let back = format!("/bookings/{id}");
    let asked = Confirmation::read(staff_ctx, id, &back, sent).await?;
    let details = &asked.listed.shown.details;
    let guest = details.guest.as_ref().filter(|_| details.customer.is_some());
    let person = &guest.ok_or(Failure::NotFound("customer"))?.person;

    let draft = Draft::new(ctx, sent);
    let name = suggesting(ctx, Field::text("guest/name", locale.t("name")).required(true));
    let address = person.email.as_ref().map_or("", |email| email.as_str());
    let form = html! {
        form.stack method="post" action=(path(id)) data-send {
            (ctx.hidden_fields())
            (alert(ctx, draft.problem()))
            div.picker { (draft.field(name, person.name.as_str())) }
            (draft.field(Field::email("guest/email", locale.t("email")), address))
            (another_box(ctx, sent.is_some_and(|(form, _)| choice_in(form).is_some())))
            button.main { (locale.t("save")) }
        }
    };

    let why = ctx.email_text("customer-correct-why", &[]);
    Ok(asked.show(&locale.t("customer-correct"), Some(&why), &form))
}

pub(in crate::admin) async fn correct(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let id = id.parse()?;
    let save = || async {
        let person = person_change(&form, "guest/")?;
        let guest = Some(GuestChange { person, customer: choice_in(&form) });
        let edit = DetailsEdit { guest, ..DetailsEdit::default() };
        let stays = Move::none(id, None);
        ctx.service().change_booking(caller, form.write(), form.channel(), stays, &edit).await
    };

    match with_retries(save).await {
        Ok(_) => Ok(done(ctx, "saved").at(ctx, &format!("/bookings/{id}"), "")),
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            guest_page(&staff_ctx, id, Some((&form, &problem))).await
        }
    }
}
