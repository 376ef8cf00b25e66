//! Staff's pages for outside customers, and the parts that the booking pages have of them.

pub(super) mod customer;
pub(super) mod guest;
pub(super) mod list;
pub(super) mod merge;

use axum::Json;
use axum::extract::RawQuery;
use axum::http::header;
use axum::response::IntoResponse;
use maud::{Html, html};
use mesto_booking::model::{Booking, CustomerChoice};
use mesto_booking::query::{BookingDetails, Page};
use mesto_booking::values::{CustomerId, gate};
use mesto_service::Failure;
use mesto_service::shared::text::PersonSearch;
use mesto_service::use_cases::ListedCustomer;
use serde_json::json;

use super::context::StaffContext;
use crate::PageResult;
use crate::shared::{calls::read, context::PageContext, field::Field, form::Form, links};

pub(super) const PATH: &str = "/admin/customers";
const MAX_SUGGESTIONS: usize = 8;
/// The box by which staff say that a guest is not the known customer whom they match.
const IS_ANOTHER: &str = "another_customer";

pub(in crate::admin) fn path(id: CustomerId) -> String {
    format!("{PATH}/{id}")
}

async fn find(
    StaffContext { ctx, staff, .. }: &StaffContext,
    typed: &str,
    page: (Option<CustomerId>, usize),
) -> Result<Page<ListedCustomer, CustomerId>, Failure> {
    let typed: String = typed.chars().take(PersonSearch::MAX_CHARS).collect();
    let search = PersonSearch::new(&typed);
    let found = read(|consistency| ctx.service().customers(staff, consistency, &search, page));
    Ok(found.await?.indexed.value)
}

/// The first few customers whom a text finds. A blank one finds nobody.
pub(super) async fn first_matches(
    staff_ctx: &StaffContext,
    typed: &str,
) -> Result<Vec<ListedCustomer>, Failure> {
    if typed.trim().is_empty() {
        return Ok(Vec::new());
    }
    Ok(find(staff_ctx, typed, (None, MAX_SUGGESTIONS)).await?.items)
}

/// Makes the field of a guest's name suggest known customers. Choosing one fills in `guest/email`.
pub(crate) fn suggesting(ctx: &PageContext, name: Field) -> Field {
    name.attribute("data-picker", ctx.locale.t("customer-new"))
        .attribute("data-source", format!("{PATH}.json"))
}

/// The suggestions for `assets/picker.js`.
pub(super) async fn suggestions(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    let typed = links::parameter(&query.unwrap_or_default(), "q").unwrap_or_default();
    let found = find(&staff_ctx, &typed, (None, MAX_SUGGESTIONS)).await?;

    let suggestion = |customer: &ListedCustomer| {
        let email = address_of(customer);
        json!({
            "id": customer.id.to_string(),
            "name": customer.person.name.as_str(),
            "value": customer.person.name.as_str(),
            "email": email,
            "note": last_booking(&staff_ctx.ctx, customer),
            "fields": {"guest/email": email},
        })
    };
    let body: Vec<_> = found.items.iter().map(suggestion).collect();
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(body)).into_response())
}

/// Says whose invoice a form's guest goes on, and whether they get a link.
pub(crate) fn match_note(ctx: &PageContext, form: &Form, known: Option<&ListedCustomer>) -> Html {
    let locale = &ctx.locale;
    let about_link = if !ctx.service().has_mail_server() {
        "customer-no-mail-server"
    } else if form.optional("guest/email").is_some() {
        "customer-gets-link"
    } else {
        "customer-no-link"
    };

    html! {
        div #customer-match {
            @if let Some(known) = known {
                @let name = [("name", known.person.name.as_str().into())];
                @if !form.has(IS_ANOTHER) {
                    p.sheet-note.user-text role="status" { (locale.t_with("customer-known", &name)) }
                }
                (another_box(ctx, form.has(IS_ANOTHER)))
            }
            p.fine { (locale.t(about_link)) }
        }
    }
}

fn another_box(ctx: &PageContext, is_ticked: bool) -> Html {
    Field::checkbox(IS_ANOTHER, ctx.locale.t("customer-another"), is_ticked).show(ctx, None)
}

pub(crate) fn choice_in(form: &Form) -> Option<CustomerChoice> {
    form.has(IS_ANOTHER).then_some(CustomerChoice::New)
}

/// Says that an email to a booking's guest has failed.
pub(in crate::admin) fn undelivered_text(ctx: &PageContext, details: &BookingDetails) -> String {
    let name = details.guest.as_ref().map_or("", |guest| guest.person.name.as_str());
    ctx.locale.t_with("undelivered-to", &[("name", name.into())])
}

fn is_undelivered(ctx: &PageContext, booking: &Booking) -> bool {
    let staff = ctx.caller().filter(|caller| booking.is_guest() && caller.manages(booking.space));
    let found = staff.and_then(|caller| ctx.service().undelivered_to_guests(caller).ok());
    found.is_some_and(|undelivered| undelivered.has(booking))
}

/// The staff's part of the page of a guest's booking or series: a failed email, and the links of an
/// outside customer.
pub(crate) fn links_of(ctx: &PageContext, details: &BookingDetails) -> Html {
    let locale = &ctx.locale;
    let can_correct = details.guest.is_some()
        && details.booking.cancelled_at.is_none()
        && ctx.service().is_enabled(gate::KNOWS_CUSTOMERS);

    html! {
        @if is_undelivered(ctx, &details.booking) {
            p.alert.user-text #undelivered {
                (undelivered_text(ctx, details)) ". " (locale.t("undelivered-advice"))
            }
        }
        @if let Some(customer) = details.customer.filter(|_| can_correct) {
            p #customer-links {
                a href=(guest::path(details.booking.id)) { (locale.t("customer-correct")) }
                " · "
                a href=(path(customer)) { (locale.t("customer-all-bookings")) }
            }
        }
    }
}

pub(super) fn address_of(customer: &ListedCustomer) -> &str {
    customer.person.email.as_ref().map_or("", |email| email.as_str())
}

fn last_booking(ctx: &PageContext, customer: &ListedCustomer) -> Option<String> {
    let date = ctx.locale.short_date(customer.last_booking?);
    Some(ctx.locale.t_with("customer-last-booking", &[("date", date.into())]))
}

fn search_form(ctx: &PageContext, action: &str, typed: &str) -> Html {
    let label = ctx.locale.t("customer-find");
    html! {
        form.find-room method="get" action=(action) role="search" aria-label=(label) {
            (Field::input("search", "q", &label).value(typed).show(ctx, None))
            button.small { (ctx.locale.t("show")) }
        }
    }
}
