//! The page "Invoicing" says the settings of invoices in words, each of which opens to its form.

pub(crate) mod accounting;
pub(crate) mod terms;

use axum::response::Response;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::values::gate;
use mesto_service::Failure;

pub(super) use self::accounting::{program_name, program_path};
pub(in crate::admin) use self::terms::moving_in_in_words;
pub(super) use self::terms::{moving_in_path, terms_path};
use super::has_billing;
use crate::PageResult;
use crate::admin::{
    context::AdminContext,
    layout::{Section, page},
    rows::{self, Fold},
    setup,
};
use crate::shared::{alert::alert, calls::read, context::PageContext, draft::Draft, form::Form};

pub(in crate::admin) const PATH: &str = "/admin/invoicing";

type Sent<'a> = Option<(&'a Form, &'a Problem)>;

/// One fold of the page, with its form.
struct Setting<'a> {
    ctx: &'a PageContext,
    /// The id of the fold, and the message of its topic.
    id: &'static str,
    action: &'static str,
    /// This form, if it was refused.
    sent: Sent<'a>,
}

impl Setting<'_> {
    fn draft(&self) -> Draft<'_> {
        Draft::new(self.ctx, self.sent)
    }

    fn show(&self, state: Html, fields: &Html) -> Html {
        let Self { ctx, id, action, sent } = *self;
        let form = html! {
            form.stack method="post" action=(action) data-send {
                (ctx.hidden_fields())
                (alert(ctx, self.draft().problem()))
                (fields)
                button.main { (ctx.locale.t("save")) }
            }
        };

        let is_open = sent.is_some() || rows::is_opened(ctx, id);
        Fold { id, group: None, topic: ctx.locale.t(id), state, is_open }.show(&form)
    }
}

pub(crate) async fn show(admin_ctx: AdminContext) -> PageResult {
    settings_page(&admin_ctx, None).await
}

async fn settings_page(admin_ctx: &AdminContext, sent: Sent<'_>) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let found = read(|consistency| ctx.service().prices(admin, consistency)).await?;
    let prices = &found.indexed.value;

    let main = html! {
        div.page-head { h1 { (locale.t("invoicing")) } }
        p.lead { (locale.t("invoicing-why")) }
        div.space-part {
            section.card.folds.setting-rows #invoicing {
                (terms::fold(ctx, prices, sent))
                @if ctx.service().is_enabled(gate::STORES_INVOICES) {
                    (terms::moving_in_fold(ctx, prices, sent))
                }
                @if has_billing(ctx) {
                    (accounting::program_fold(ctx, prices, sent))
                    (accounting::numbers_fold(ctx, prices, sent))
                }
            }
        }
    };

    let problem = sent.map(|(_, problem)| problem);
    let page = page(ctx, Section::Invoicing, locale.t("invoicing"), &main);
    Ok(page.as_of(&found).status_of(problem).show(ctx))
}

/// The response to a form, or the page with the form's problem.
async fn finish(
    admin_ctx: &AdminContext,
    form: &Form,
    result: Result<Response, Failure>,
) -> PageResult {
    match result {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            let sent = Some((form, &problem));
            if setup::plans::has_sent_form(&admin_ctx.ctx) {
                return setup::plans::step_page(admin_ctx, sent).await;
            }
            settings_page(admin_ctx, sent).await
        }
    }
}
