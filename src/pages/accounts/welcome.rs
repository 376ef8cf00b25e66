//! The first visit of a new member.
//!
//! It has the greeting, the question about their name, and the choices that are stored at sign-in.

use maud::Html;
use mesto_booking::model::ProfileChange;
use mesto_service::use_cases::SignedIn;
use mesto_service::{Failure, Write};

use crate::shared::{calls::with_retries, context::PageContext, field::Field, form::Form};

pub(super) fn greeting(ctx: &PageContext, name: Option<&str>) -> String {
    let brand = ("brand", ctx.service().local_branding().display_name().to_owned().into());
    match name {
        Some(name) => {
            ctx.locale.t_with("welcome-by-name", &[brand, ("name", name.to_owned().into())])
        }
        None => ctx.locale.t_with("welcome", &[brand]),
    }
}

/// The checkbox that asks whether to show the member on the plan. Nobody is shown without ticking
/// it.
pub(super) fn question(ctx: &PageContext, is_ticked: bool) -> Html {
    Field::checkbox("show_on_plan", ctx.locale.t("welcome-shown"), is_ticked)
        .hint(ctx.locale.t("privacy-shown-hint"))
        .show(ctx, None)
}

/// Stores the answer, and the page's language as that of the member's emails. The member is signed
/// in even if this fails, and can set both in the profile.
pub(super) async fn store_choices(ctx: &PageContext, session: &SignedIn, form: &Form) {
    if let Err(failure) = try_store_choices(ctx, session, form).await {
        tracing::warn!(?failure, "a new member's choices were not stored");
    }
}

async fn try_store_choices(
    ctx: &PageContext,
    session: &SignedIn,
    form: &Form,
) -> Result<(), Failure> {
    let service = ctx.service();
    let caller = service.authenticate(session.access_token.reveal()).await?;
    let unkeyed = Write::unkeyed(&ctx.context);

    if form.optional("show_on_plan").is_some() {
        let change = ProfileChange { show_on_plan: Some(true), ..ProfileChange::default() };
        with_retries(|| service.change_profile(&caller, &unkeyed, change.clone(), None)).await?;
    }
    with_retries(|| service.adopt_language(&caller, &unkeyed, ctx.locale.language.into())).await
}
