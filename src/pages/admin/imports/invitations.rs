//! The page that invites all members who cannot sign in yet.

use maud::{Html, html};
use mesto_service::use_cases::imports::invitations::INVITATION_DAYS;

use crate::PageResult;
use crate::admin::context::AdminContext;
use crate::admin::layout::{Section, page};
use crate::admin::mail;
use crate::shared::context::PageContext;
use crate::shared::flash::Flash;
use crate::shared::form::Form;

const PATH: &str = "/admin/imports/invitations";

pub(super) fn link(ctx: &PageContext) -> Html {
    html! { a href=(PATH) { (ctx.locale.t("import-invitations")) } }
}

pub(crate) async fn show(AdminContext { ctx, admin, .. }: AdminContext) -> PageResult {
    let locale = &ctx.locale;
    let waiting = ctx.service().members_to_invite(&admin).await?.value.len();
    let days = [("days", INVITATION_DAYS.into())];

    let title = locale.t("import-invitations");
    let main = html! {
        div.guide {
            h1 { (title) }
            p.lead { (locale.t_with("import-invitations-why", &days)) }
            (mail::not_set_up(&ctx))

            form.card.stack method="post" action=(PATH) data-send {
                (ctx.hidden_fields())
                p #waiting {
                    (locale.t_with("import-invitations-count", &[("count", waiting.into())]))
                }
                @if waiting > 0 && ctx.service().sends_email() {
                    button.main { (locale.t("import-invite")) }
                }
            }
            p.links { a href="/admin/users" { (locale.t("import-see-members")) } }
        }
    };
    Ok(page(&ctx, Section::Settings, title, &main).show(&ctx))
}

pub(crate) async fn send(AdminContext { ctx, admin, .. }: AdminContext, form: Form) -> PageResult {
    let locale = &ctx.locale;
    let call = || ctx.service().invite_all(&admin, &ctx.context, None);
    let report = form.submit(&ctx, call).await?.value;

    let mut text = ctx.email_text("invited-sent", &[("count", report.sent.into())]);
    if report.still_invited > 0 {
        let with = [("count", report.still_invited.into()), ("days", INVITATION_DAYS.into())];
        text = format!("{text} {}", locale.t_with("invited-already", &with));
    }
    Ok(Flash::new(text).back(&ctx, PATH))
}
