//! Adding one member by hand, who can be invoiced before they have ever signed in.

use maud::html;
use mesto_api::accounts::wire::new_member::NewMemberRequest;
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::Payer;

use crate::PageResult;
use crate::admin::layout::{Section, page};
use crate::admin::statements::invoice_now;
use crate::admin::{context::AdminContext, done, invites};
use crate::shared::{
    alert::alert,
    calls::{read, with_retries},
    field::Field,
    form::Form,
};

pub(in crate::admin) const PATH: &str = "/admin/new-member";

pub(crate) async fn show(admin_ctx: AdminContext) -> PageResult {
    form_page(&admin_ctx, None).await
}

async fn form_page(admin_ctx: &AdminContext, sent: Option<(&Form, &Problem)>) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let plans = read(|consistency| ctx.service().plans(admin, consistency)).await?;
    let problem = sent.map(|(_, problem)| problem);
    let typed = |name| sent.map_or_default(|(form, _)| form.text(name));

    let name = Field::text("display_name", locale.t("name")).value(typed("display_name"));
    let email = Field::email("email", locale.t("email"))
        .value(typed("email"))
        .required(true)
        .refused_as(Code::EmailTaken);
    let is_invited = sent.is_none_or(|(form, _)| form.has("invite"));
    let invite = Field::checkbox("invite", locale.t("new-member-invite"), is_invited);

    let title = locale.t("new-member");
    let main = html! {
        div.page-head { h1 { (title) } }
        div.space-part {
            form.card.stack #new-member method="post" action=(PATH) data-send {
                (ctx.hidden_fields())
                (alert(ctx, problem))
                div.columns { (name.show(ctx, problem)) (email.show(ctx, problem)) }
                (invites::plan_fields(ctx, &plans.indexed.value, sent))
                @if ctx.service().sends_email() { (invite.show(ctx, problem)) }
                p.actions {
                    button.main { (locale.t("new-member-add")) }
                    @if invoice_now::is_offered(ctx) {
                        button name="invoice" value="yes" { (locale.t("new-member-add-and-invoice")) }
                    }
                }
            }
        }
    };
    Ok(page(ctx, Section::Users, title, &main).as_of(&plans).status_of(problem).show(ctx))
}

pub(crate) async fn add(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let request = NewMemberRequest {
        email: form.text("email"),
        display_name: form.optional("display_name"),
        plan: form.optional("plan"),
        plan_from: form.optional("plan_from"),
        invite: form.has("invite"),
        ..NewMemberRequest::default()
    };

    let added = async {
        let new = request.parse()?;
        with_retries(|| ctx.service().add_member(admin, form.write(), &new)).await
    };
    match added.await {
        Ok(user) => {
            let next = if form.has("invoice") {
                invoice_now::path(Payer::Member(user.value.id))
            } else {
                super::path(&user.value)
            };
            Ok(done(ctx, "saved").at(ctx, &next, ""))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            form_page(&admin_ctx, Some((&form, &problem))).await
        }
    }
}
