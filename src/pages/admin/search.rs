//! The search beside the staff's menu, which finds members and outside customers.

use axum::{Json, extract::RawQuery, http::header, response::IntoResponse};
use maud::{Html, html};
use mesto_service::Failure;
use serde_json::{Value, json};

use super::{context::StaffContext, customers, layout::sees_members};
use crate::{
    PageResult,
    shared::{context::PageContext, field::Field, links, picker},
};

const SUGGESTIONS_PATH: &str = "/admin/people.json";

/// Sent as a plain form, it leads to the members, or to the customers for staff who see no members.
pub(super) fn form(ctx: &PageContext) -> Html {
    let list = if sees_members(ctx) { "/admin/users" } else { customers::PATH };
    let label = ctx.locale.t("people-find");
    let words = Field::input("search", "q", &label)
        .attribute("placeholder", &label)
        .attribute("data-picker", ctx.locale.t("picker-nobody"))
        .attribute("data-source", SUGGESTIONS_PATH)
        .hide_label();

    html! {
        form.picker #find-member method="get" action=(list) role="search" aria-label=(label) {
            (words.show(ctx, None))
        }
    }
}

/// The suggestions for `assets/picker.js`, each with the page that it opens.
pub(super) async fn suggestions(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let typed = links::parameter(&query.unwrap_or_default(), "q").unwrap_or_default();

    let mut found: Vec<Value> = Vec::new();
    if sees_members(ctx) {
        found.extend(picker::find(ctx, &typed).await?.iter().map(|member| {
            json!({
                "name": member.name,
                "email": member.email.as_ref().map(ToString::to_string),
                "path": format!("/admin/users/{}", member.id),
            })
        }));
    }

    found.extend(customers::first_matches(&staff_ctx, &typed).await?.iter().map(|customer| {
        json!({
            "name": customer.person.name.as_str(),
            "email": customers::address_of(customer),
            "note": ctx.locale.t("outside-customer"),
            "path": customers::path(customer.id),
        })
    }));
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(found)).into_response())
}

/// The customers whom a search of the members finds besides.
pub(super) async fn customer_links(staff_ctx: &StaffContext, typed: &str) -> Result<Html, Failure> {
    let found = customers::first_matches(staff_ctx, typed).await?;
    let all = links::with_given(customers::PATH, [("q", typed.to_owned())]);

    Ok(html! {
        @if !found.is_empty() {
            p.links #found-customers {
                a href=(all) { (staff_ctx.ctx.locale.t("customers")) ":" }
                @for customer in &found {
                    a.user-text href=(customers::path(customer.id)) { (customer.person.name) }
                }
            }
        }
    })
}
