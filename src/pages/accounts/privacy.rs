//! The privacy card of the profile: whether other members see the user on the plan, and may book
//! for the user.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use maud::{Markup, html};
use mesto_booking::accounts::account::{ProfileChange, User};

use crate::{
    PageError, PageResult,
    shared::{calls::with_retries, context::PageContext, form::Form, layout::redirect},
};

pub(crate) fn card(ctx: &PageContext, user: &User) -> Markup {
    let locale = &ctx.locale;
    let privacy = user.privacy();
    let shown_hint =
        if user.display_name.is_some() { "privacy-shown-hint" } else { "privacy-shown-needs-name" };

    html! {
        section.card #privacy {
            h2 { (locale.t("privacy")) }
            form.stack method="post" action="/profile/privacy" data-send {
                (ctx.hidden_fields())
                label.check {
                    input type="checkbox" name="show_on_plan" value="yes"
                        checked[privacy.show_on_plan] aria-describedby="about-shown";
                    span { (locale.t("privacy-shown")) }
                }
                p.hint #about-shown { (locale.t(shown_hint)) }

                label.check {
                    input type="checkbox" name="bookable_by_others" value="yes"
                        checked[privacy.bookable_by_others] aria-describedby="about-bookable";
                    span { (locale.t("privacy-bookable")) }
                }
                p.hint #about-bookable { (locale.t("privacy-bookable-hint")) }

                button { (locale.t("save")) }
            }
        }
    }
}

pub(crate) async fn save(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let change = ProfileChange {
        display_name: None,
        show_on_plan: Some(form.optional("show_on_plan").is_some()),
        bookable_by_others: Some(form.optional("bookable_by_others").is_some()),
    };

    let write = form.write();
    let call = || ctx.service().change_profile(&caller, &write, change.clone(), None);
    match with_retries(call).await {
        Ok(_) => Ok(redirect("/profile?done=name", Vec::new())),
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}
