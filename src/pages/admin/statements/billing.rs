//! The billing details of a member, a team or an outside customer: their page, and their card.

use axum::extract::Path;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_api::statements::wire::billing::BillingPatch;
use mesto_api::wire::Fields;
use mesto_booking::model::{Billing, BillingChange, Payer, TeamChange};
use mesto_booking::values::{Added, AddedChange, Change, Code};
use mesto_service::use_cases::{TeamRequest, UserChange};
use mesto_service::{Consistency, Failure, Indexed};

use super::{has_billing, own_page, parse_payer, way_back};
use crate::PageResult;
use crate::admin::{context::AdminContext, done, inputs::edited, layout::page, memberships::dates};
use crate::shared::{
    alert::alert,
    calls::{read, with_retries},
    context::PageContext,
    draft::Draft,
    field::Field,
    form::Form,
    layout::icon,
};

pub(super) fn path(payer: Payer) -> String {
    format!("/admin/billing/{payer}")
}

/// The card on a payer's own page, for the administrators of a space that has prices.
pub(in crate::admin) fn card(ctx: &PageContext, payer: Payer) -> Result<Html, Failure> {
    if ctx.admin().is_err() || !has_billing(ctx) || !ctx.service().has_amounts() {
        return Ok(html! {});
    }

    let locale = &ctx.locale;
    let Billing { name, address, vat_number, reference } =
        ctx.service().billing(payer)?.unwrap_or_default();
    let texts = [text_of(name), text_of(address), text_of(vat_number), text_of(reference)];
    let lines: Vec<_> = texts.iter().flat_map(|text| text.lines()).collect();

    Ok(html! {
        section.card #billing {
            div.card-head {
                h2 { (locale.t("billing-details")) }
                a href=(path(payer)) aria-label={ (locale.t("extras-manage")) ": " (locale.t("billing-details")) } {
                    (locale.t("extras-manage"))
                }
            }
            p.fine.user-text { @if lines.is_empty() { (locale.t("billing-none")) } @else { (lines.join(" · ")) } }
        }
    })
}

/// What a payer has beside their billing details.
struct Recipient {
    name: String,
    customer_ref: Option<Code>,
}

async fn recipient(
    admin_ctx: &AdminContext,
    consistency: Consistency,
    payer: Payer,
) -> Result<Indexed<Recipient>, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();

    Ok(match payer {
        Payer::Member(id) => service.user(admin, consistency, &id.to_string()).await?.map(|user| {
            Recipient { name: user.name().to_owned(), customer_ref: user.customer_ref.cloned() }
        }),
        Payer::Team(id) => service.team(admin, consistency, &id.to_string()).await?.map(|team| {
            Recipient { name: team.name.to_string(), customer_ref: team.customer_ref.cloned() }
        }),
        Payer::Customer(id) => service
            .customer(admin, id)
            .await?
            .map(|person| Recipient { name: person.name.into(), customer_ref: None }),
    })
}

pub(crate) async fn show(admin_ctx: AdminContext, Path(payer): Path<String>) -> PageResult {
    billing_page(&admin_ctx, parse_payer(&payer)?, None).await
}

async fn billing_page(
    admin_ctx: &AdminContext,
    payer: Payer,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let locale = &ctx.locale;
    let found = read(|consistency| recipient(admin_ctx, consistency, payer)).await?;
    let Recipient { name, customer_ref } = &found.indexed.value;
    let billing = ctx.service().billing(payer)?.unwrap_or_default();

    let draft = Draft::new(ctx, sent);
    let (section, own_page) = own_page(payer);
    let title = locale.t("billing-details");
    let main = html! {
        @if way_back::month_page(ctx).is_none() {
            a.to-list.user-text href=(own_page) { (icon("left")) (name) }
        }
        div.page-head { h1 { (title) " " small.user-text { (name) } } }
        div.space-part {
            form.card.stack #billing method="post" action=(path(payer)) data-send {
                (ctx.hidden_fields())
                (alert(ctx, draft.problem()))
                @if has_billing(ctx) { (fields(ctx, draft, name, billing)) }
                @if !matches!(payer, Payer::Customer(_)) {
                    (dates::code_field(ctx, draft, ("customer_ref", "customer-ref"), customer_ref.as_ref()))
                }
                p.hint { (locale.t("billing-hint")) }
                button.main { (locale.t("save")) }
            }
        }
    };

    Ok(page(ctx, section, title, &main).as_of(&found).status_of(draft.problem()).show(ctx))
}

fn fields(ctx: &PageContext, draft: Draft<'_>, own_name: &str, saved: Billing) -> Html {
    let locale = &ctx.locale;
    let name = Field::text("billing/name", locale.t("billing-name"))
        .hint(locale.t_with("billing-name-hint", &[("name", own_name.into())]));
    let address = Field::textarea("billing/address", locale.t("billing-address"), 4);
    let vat_number = Field::text("billing/vat_number", locale.t("billing-vat-number"));
    let reference = Field::text("billing/reference", locale.t("billing-reference"))
        .hint(locale.t("billing-reference-hint"));

    html! {
        (draft.field(name, &text_of(saved.name)))
        (draft.field(address, &text_of(saved.address)))
        div.columns {
            (draft.field(vat_number, &text_of(saved.vat_number)))
            (draft.field(reference, &text_of(saved.reference)))
        }
    }
}

fn text_of(saved: Option<impl Into<String>>) -> String {
    saved.map_or_default(Into::into)
}

pub(crate) async fn change(
    admin_ctx: AdminContext,
    Path(payer): Path<String>,
    form: Form,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let payer = parse_payer(&payer)?;

    match with_retries(|| save(&admin_ctx, payer, &form)).await {
        Ok(()) => Ok(way_back::or_at(done(ctx, "saved"), ctx, &path(payer))),
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            billing_page(&admin_ctx, payer, Some((&form, &problem))).await
        }
    }
}

/// Saves the edited fields with one command.
async fn save(admin_ctx: &AdminContext, payer: Payer, form: &Form) -> Result<(), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let write = form.write();
    let (billing, customer_ref) = parse(form)?;

    match payer {
        Payer::Member(id) if !customer_ref.is_keep() => {
            let mut change = UserChange::default();
            change.details.customer_ref = AddedChange(customer_ref);
            change.details.billing = Added(billing);
            service.change_user(admin, write, &id.to_string(), change).await.map(drop)
        }
        Payer::Team(id) if !customer_ref.is_keep() => {
            let change = TeamChange {
                customer_ref: AddedChange(customer_ref),
                billing: Added(billing),
                ..TeamChange::default()
            };
            let request = TeamRequest { change, zones: None };
            service.save_team(admin, write, Some(&id.to_string()), &request, None).await.map(drop)
        }
        _ => match billing {
            Some(change) => service.change_billing(admin, write, payer, change).await.map(drop),
            None => Ok(()),
        },
    }
}

/// The changes of the billing details, if there are any, and of the customer number.
fn parse(form: &Form) -> Result<(Option<BillingChange>, Change<Code>), Failure> {
    let patch = BillingPatch {
        name: edited(form, "billing/name"),
        address: edited(form, "billing/address"),
        vat_number: edited(form, "billing/vat_number"),
        reference: edited(form, "billing/reference"),
    };

    let mut fields = Fields::new();
    let billing = BillingPatch::parse(Change::Set(&patch), &mut fields);
    let billing = billing.filter(|change| *change != BillingChange::default());
    let typed_number = edited(form, "customer_ref");
    let customer_ref = fields.optional_text_change("/customer_ref", typed_number.as_ref());
    fields.finish(Some((billing, customer_ref)))
}
