//! The privacy card of the profile.
//!
//! It sets whether other members see the user on the plan, and may book for the user.

use maud::{Html, html};
use mesto_booking::model::{ProfileChange, User};
use mesto_booking::values::Change;

use crate::{
    PageResult,
    shared::{context::PageContext, field::Field, form::Form},
};

pub(crate) fn card(ctx: &PageContext, user: &User) -> Html {
    let locale = &ctx.locale;
    let privacy = user.privacy();
    let shown_hint =
        if user.display_name.is_some() { "privacy-shown-hint" } else { "privacy-shown-needs-name" };

    let shown = Field::checkbox("show_on_plan", locale.t("privacy-shown"), privacy.show_on_plan)
        .hint(locale.t(shown_hint));
    let bookable = Field::checkbox(
        "bookable_by_others",
        locale.t("privacy-bookable"),
        privacy.bookable_by_others,
    )
    .hint(locale.t("privacy-bookable-hint"));

    html! {
        section.card #privacy {
            h2 { (locale.t("privacy")) }
            form.stack method="post" action="/profile/privacy" data-send {
                (ctx.hidden_fields())
                (shown.show(ctx, None))
                (bookable.show(ctx, None))
                button { (locale.t("save")) }
            }
        }
    }
}

pub(crate) async fn save(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let change = ProfileChange {
        display_name: Change::Keep,
        show_on_plan: Some(form.optional("show_on_plan").is_some()),
        bookable_by_others: Some(form.optional("bookable_by_others").is_some()),
    };

    let call = || ctx.service().change_profile(&caller, form.write(), change.clone(), None);
    form.submit(&ctx, call).await?;
    Ok(super::profile::saved(&ctx))
}
