//! The setup step that creates a space.

use maud::html;
use mesto_api::problem::Problem;

use super::{SetupStep, active_spaces, brand, language, page};
use crate::{
    PageResult,
    admin::{context::AdminContext, spaces::new},
    shared::{alert::alert, form::Form, layout::redirect},
};

pub(crate) async fn show(admin_ctx: AdminContext) -> PageResult {
    step_page(&admin_ctx, None).await
}

async fn step_page(admin_ctx: &AdminContext, sent: Option<(&Form, &Problem)>) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let locale = &ctx.locale;
    let spaces = active_spaces(ctx).await?;
    let brand_name = brand::name(admin_ctx).await?;

    // Only the first space is offered the brand's name.
    let name = if spaces.is_empty() { brand_name } else { None };
    let suggested = new::Suggested {
        name: name.as_deref().unwrap_or(""),
        time_zone: spaces.first().map(|space| space.details.time_zone.as_str()),
    };

    let problem = sent.map(|(_, problem)| problem);
    let form = html! {
        (alert(ctx, problem))
        (new::fields(ctx, &suggested, sent))
        button.main { (locale.t("space-make")) }
    };

    let main = html! {
        p.lead { (locale.t("setup-space-why")) }
        @if spaces.is_empty() {
            form.card.stack method="post" action=(SetupStep::Space.link("")) data-send { (form) }
            (SetupStep::Space.skip_link(ctx, ""))
        } @else {
            ul.made {
                @for space in &spaces {
                    li.card {
                        div { h2 { (space.details.name) } p.fine { (space.details.time_zone) } }
                        p.links {
                            a href={ "/admin/spaces/" (space.details.slug) } {
                                (locale.t("space-settings"))
                            }
                            @let halls = SetupStep::Halls.link(space.details.slug.as_str());
                            a.button.main href=(halls) {
                                (locale.t("setup-continue"))
                            }
                        }
                    }
                }
            }
            details.card.new open[sent.is_some()] {
                summary { (locale.t("space-new")) }
                form.stack method="post" action=(SetupStep::Space.link("")) data-send { (form) }
            }
        }
    };

    let page = page(admin_ctx, SetupStep::Space, "", locale.t("setup-space"), &main).await?;
    Ok(page.scripts(&["new-space.js"]).status_of(problem).show(ctx))
}

pub(crate) async fn create(admin_ctx: AdminContext, form: Form) -> PageResult {
    let created = async {
        language::adopt(&admin_ctx).await?;
        new::create(&admin_ctx, &form).await
    };

    match Box::pin(created).await {
        Ok(slug) => Ok(redirect(&SetupStep::Halls.link(slug.as_str()), Vec::new())),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            step_page(&admin_ctx, Some((&form, &problem))).await
        }
    }
}
