//! The page of one outside customer: their name and address, their bookings, and erasing them.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_api::statements::wire::customer::GuestPatch;
use mesto_api::wire::Fields;
use mesto_booking::Instant;
use mesto_booking::model::{Payer, PersonChange};
use mesto_booking::values::CustomerId;
use mesto_service::Failure;
use mesto_service::shared::ShownBooking;
use mesto_service::use_cases::ListedCustomer;

use super::{PATH, address_of, path};
use crate::PageResult;
use crate::admin::context::{AdminContext, StaffContext};
use crate::admin::layout::{Section, page};
use crate::admin::statements::invoice_now;
use crate::admin::{done, inputs::edited, statements::billing};
use crate::bookings::Status;
use crate::shared::{
    alert::alert,
    calls::{read, with_retries},
    context::PageContext,
    draft::Draft,
    field::Field,
    form::Form,
    layout::icon,
    path::PathId,
};

pub(in crate::admin) async fn show(staff_ctx: StaffContext, id: PathId<CustomerId>) -> PageResult {
    customer_page(&staff_ctx, id.parse()?, None).await
}

async fn customer_page(
    StaffContext { ctx, staff, .. }: &StaffContext,
    id: CustomerId,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let locale = &ctx.locale;
    let found =
        read(|consistency| ctx.service().customer_with_bookings(staff, consistency, id)).await?;
    let (customer, bookings) = &found.indexed.value;
    let name = customer.person.name.as_str();
    let draft = Draft::new(ctx, sent);

    let main = html! {
        a.to-list href=(PATH) { (icon("left")) (locale.t("customers")) }
        div.page-head { h1.user-text { (name) } }
        div.space-part.stack {
            form.card.stack #customer method="post" action=(path(id)) data-send {
                (ctx.hidden_fields())
                (alert(ctx, draft.problem()))
                (draft.field(Field::text("name", locale.t("name")).required(true), name))
                (draft.field(Field::email("email", locale.t("email")), address_of(customer)))
                p.hint { (ctx.email_text("customer-change-hint", &[])) }
                button.main { (locale.t("save")) }
            }
            (invoice_now::card(ctx, Payer::Customer(id))?)
            (billing::card(ctx, Payer::Customer(id))?)
            (bookings_card(ctx, bookings))
            @if ctx.admin().is_ok() { (rare_actions(ctx, customer)) }
        }
    };
    Ok(page(ctx, Section::Customers, name, &main)
        .as_of(&found)
        .status_of(draft.problem())
        .show(ctx))
}

fn bookings_card(ctx: &PageContext, bookings: &[ShownBooking]) -> Html {
    let now = Instant::from_ms(ctx.service().now_ms());
    html! {
        @if !bookings.is_empty() {
            section.card #customer-bookings {
                h2 { (ctx.locale.t("admin-bookings")) }
                ul.rows {
                    @for ShownBooking { details, .. } in bookings {
                        @let booking = &details.booking;
                        li {
                            a href={ "/bookings/" (booking.id) } {
                                (ctx.interval(booking.interval, &details.time_zone))
                            }
                            span.fine.user-text {
                                (details.desk_label)
                                @if let Some(tag) = Status::of(booking, now).unusual_tag(&ctx.locale) {
                                    " · " (tag)
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn rare_actions(ctx: &PageContext, customer: &ListedCustomer) -> Html {
    let locale = &ctx.locale;
    html! {
        p { a.button.small href={ (path(customer.id)) "/merge" } { (locale.t("customer-merge")) } }
        details.card {
            summary { (locale.t("customer-erase")) }
            form.stack method="post" action={ (path(customer.id)) "/delete" } data-send {
                (ctx.hidden_fields())
                p { (locale.t("customer-erase-why")) (crate::memberships::lines::invoices_kept(ctx)) }
                button.danger { (locale.t("customer-erase-confirm")) }
            }
        }
    }
}

pub(in crate::admin) async fn change(
    staff_ctx: StaffContext,
    id: PathId<CustomerId>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let id = id.parse()?;
    let save = || async {
        let change = (person_change(&form, "")?, None);
        ctx.service().change_customer(staff, form.write(), id, change).await
    };

    match with_retries(save).await {
        Ok(_) => Ok(done(ctx, "saved").at(ctx, &path(id), "")),
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            customer_page(&staff_ctx, id, Some((&form, &problem))).await
        }
    }
}

/// The edited name and address. `prefix` begins the names of their fields.
pub(super) fn person_change(form: &Form, prefix: &str) -> Result<PersonChange, Failure> {
    let name_field = format!("{prefix}name");
    let has_new_name = !edited(form, &name_field).is_keep();
    let patch = GuestPatch {
        name: has_new_name.then(|| form.text(&name_field)),
        email: edited(form, &format!("{prefix}email")),
    };

    let mut fields = Fields::new();
    let pointer = format!("/{prefix}");
    let change = patch.parse(pointer.trim_end_matches('/'), &mut fields);
    fields.finish(Some(change))
}

pub(in crate::admin) async fn erase(
    AdminContext { ctx, admin, .. }: AdminContext,
    id: PathId<CustomerId>,
    form: Form,
) -> PageResult {
    let id = id.parse()?;
    form.submit(&ctx, || ctx.service().erase_customer(&admin, form.write(), id)).await?;
    Ok(done(&ctx, "customer-erased").at(&ctx, PATH, ""))
}
