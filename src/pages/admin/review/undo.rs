//! The one Undo of a change of terms: its button, and its handler.

use maud::{Html, html};
use mesto_service::Failure;
use mesto_service::use_cases::{Restored, UndoToken};

use crate::admin::context::AdminContext;
use crate::shared::calls::with_retries;
use crate::shared::context::PageContext;
use crate::shared::flash::Flash;
use crate::shared::form::Form;
use crate::shared::links;
use crate::shared::locale::Locale;
use crate::{PageError, PageResult};

const PATH: &str = "/admin/undo";
const TOKEN: &str = "change";
const NEXT_PAGE: &str = "next";

/// Adds the Undo button, if the change can be undone.
pub(in crate::admin) fn with_undo(flash: Flash, token: Option<UndoToken>) -> Flash {
    match token {
        Some(token) => flash.undo(PATH.to_owned(), [(TOKEN, token.to_string())]),
        None => flash,
    }
}

/// As [`with_undo`], but the Undo leads to `page` and not back.
pub(in crate::admin) fn with_undo_to(flash: Flash, token: Option<UndoToken>, page: &str) -> Flash {
    match token {
        Some(token) => {
            flash.undo(PATH.to_owned(), [(TOKEN, token.to_string()), (NEXT_PAGE, page.to_owned())])
        }
        None => flash,
    }
}

/// The Undo button, for a page that reports a change itself.
pub(in crate::admin) fn undo_button(ctx: &PageContext, token: &UndoToken) -> Html {
    html! {
        form.undo method="post" action=(PATH) data-send {
            (ctx.hidden_fields())
            input type="hidden" name=(TOKEN) value=(token);
            button { (ctx.locale.t("notice-undo")) }
        }
    }
}

pub(crate) async fn submit(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let token: UndoToken = form.text(TOKEN).parse()?;

    let undone = with_retries(|| ctx.service().undo_terms(admin, &ctx.context, &token)).await;
    let flash = match undone {
        Ok(undone) => Flash::new(summary(&ctx.locale, undone.value)),
        Err(Failure::Refused(_)) => Flash::refusal(ctx.locale.t("review-undo-refused")),
        Err(failure) => return Err(PageError::of_form(failure, ctx, &form)),
    };

    Ok(match links::own(&form.text(NEXT_PAGE)) {
        Some(page) => flash.at(ctx, page, ""),
        None => flash.back(ctx, "/admin/users"),
    })
}

fn summary(locale: &Locale, bookings: Restored) -> String {
    let mut sentences = vec![locale.t("review-undone")];
    for (id, count) in [("leaving-restored", bookings.restored), ("leaving-lost", bookings.lost)] {
        if count > 0 {
            sentences.push(locale.t_with(id, &[("count", count.into())]));
        }
    }
    sentences.join(" ")
}
