//! Handing a series to a colleague, on its page.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::values::SeriesId;

use super::refusal_page;
use crate::{
    PageResult,
    shared::{
        calls::with_retries,
        context::PageContext,
        field::Field,
        flash::Flash,
        form::Form,
        path::PathId,
        picker::{self, Picker},
    },
};

const SUCCESSOR: &str = "user";

/// `sent` is a form of the page that was refused.
pub(super) fn form(ctx: &PageContext, id: SeriesId, sent: Option<(&Form, &Problem)>) -> Html {
    let locale = &ctx.locale;
    let sent = sent.filter(|(form, _)| form.has(SUCCESSOR));
    let typed = sent.map_or_default(|(form, _)| form.text(SUCCESSOR));
    let label = locale.t("series-successor");
    let problem = sent.map(|(_, problem)| problem);

    // A member's picker finds only those who have agreed to be shown, and would miss teammates.
    let successor = if ctx.staff().is_ok() {
        Picker { name: SUCCESSOR, label, value: &typed, required: true }.show(ctx, problem)
    } else {
        let field = Field::text(SUCCESSOR, label).value(&typed).required(true);
        field.hint(locale.t("series-successor-hint")).show(ctx, problem)
    };

    html! {
        details.card #series-handover open[sent.is_some()] {
            summary { (locale.t("series-hand-over")) }
            form.stack method="post" action={ "/series/" (id) "/hand-over" } data-send {
                (ctx.hidden_fields())
                p.fine { (locale.t("series-hand-over-why")) }
                (successor)
                button { (locale.t("series-hand-over-confirm")) }
            }
        }
    }
}

pub(crate) async fn submit(ctx: PageContext, id: PathId<SeriesId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let write = form.write();

    let handed = async {
        let successor = picker::resolve(&ctx, SUCCESSOR, &form.text(SUCCESSOR)).await?;
        let service = ctx.service();
        with_retries(|| service.hand_over_series(&caller, write, form.channel(), id, &successor))
            .await
    };
    match handed.await {
        Ok(handed) => {
            let series = handed.value.series;
            let may_see = series.user == caller.user || caller.manages(series.space);
            let page = if may_see { format!("/series/{id}") } else { "/bookings".to_owned() };
            Ok(Flash::new(ctx.locale.t("done-series-handed-over")).at(&ctx, &page, ""))
        }
        Err(failure) => refusal_page(&ctx, id, &form, failure).await,
    }
}
