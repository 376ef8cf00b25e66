//! The step of the setup guide that is about access.
//!
//! It asks who may join, what those without a plan may book, and what the front desk may see.

use axum::extract::RawQuery;
use maud::html;
use mesto_api::{accounts::wire::settings::SettingsBody, problem::Problem};
use mesto_booking::model::Registration;

use super::{SetupProgress, SetupStep, language, page, space_in};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        settings::{self, POLICIES, SettingsSaved, default_plans, patch_of},
    },
    shared::{alert::alert, calls::read, field::Field, form::Form, layout::redirect},
};

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    step_page(&admin_ctx, &space_in(query.as_deref()), None).await
}

async fn step_page(
    admin_ctx: &AdminContext,
    space: &str,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let settings =
        read(|consistency| ctx.service().settings(admin, consistency)).await?.indexed.value;
    let locale = &ctx.locale;
    let body = SettingsBody::show(&settings);
    let (form, problem) = sent.unzip();

    // Until somebody has answered, the form suggests invitations and a front desk that sees members.
    let is_new = !settings.is_registration_chosen();
    let stored = POLICIES.iter().find(|(_, policy)| *policy == body.registration.policy && !is_new);
    let policy = form.map_or_else(
        || stored.map_or("invitation", |(name, _)| name).to_owned(),
        |form| form.text("policy"),
    );
    let sees_members = form.map_or(is_new || body.front_desk_sees_members, |form| {
        form.optional("front_desk_sees_members").is_some()
    });
    let typed_domains = form.map_or_else(
        || body.registration.domains.join(" "),
        |form| form.text("registration/domains"),
    );
    let domains = Field::text("registration/domains", locale.t("registration-which"))
        .value(typed_domains)
        .hint(locale.t("setup-domains-hint"));
    let front_desk =
        Field::checkbox("front_desk_sees_members", locale.t("settings-front-desk"), sees_members);

    let plans = read(|consistency| ctx.service().plans(admin, consistency)).await?.indexed.value;
    let plan_options = default_plans(ctx, &plans);
    let default_plan = form
        .map_or(body.default_plan.clone().unwrap_or_default(), |form| form.text("default_plan"));
    let plan = Field::select("default_plan", locale.t("default-plan"), plan_options, &default_plan)
        .hint(locale.t("default-plan-hint"))
        .hint(locale.t("setup-rates-hint"));

    let main = html! {
        form.card.stack method="post" action="/admin/setup/access" data-send {
            (ctx.hidden_fields())
            input type="hidden" name="space" value=(space);
            (alert(ctx, problem))

            fieldset {
                legend { (locale.t("registration")) }
                @for (name, _) in POLICIES {
                    label.check {
                        input type="radio" name="policy" value=(name) checked[policy == name];
                        span { (locale.t(&format!("registration-{name}"))) }
                    }
                }
            }
            p.hint { (locale.t("setup-access-hint")) }
            (domains.show(ctx, problem))

            (plan.show(ctx, problem))
            (front_desk.show(ctx, problem))
            button.main { (locale.t("save")) }
        }
    };

    Ok(page(admin_ctx, SetupStep::Access, space, locale.t("setup-access"), &main)
        .await?
        .status_of(problem)
        .show(ctx))
}

pub(crate) async fn save(admin_ctx: AdminContext, form: Form) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let saved = async {
        let mut change = patch_of(&form)?.parse(None)?;
        // Anybody can type an address in a domain, so it must be proven.
        change.verify_email =
            matches!(change.registration, Some(Registration::Domains(_))).then_some(true);
        change.front_desk_sees_members = Some(form.optional("front_desk_sees_members").is_some());

        language::adopt(&admin_ctx).await?;
        settings::save(&admin_ctx, &form, &change).await
    };

    match saved.await {
        Ok(SettingsSaved::NotYet(review)) => Ok(review),
        Ok(SettingsSaved::Yes(_)) => {
            // An owner who has imported bookings has nothing left to do in the last step.
            let has_booked = SetupProgress::read(&admin_ctx).await?.has_first_booking;
            let last_done = if has_booked { SetupStep::FirstBooking } else { SetupStep::Access };
            Ok(redirect(&last_done.next_link(&form.text("space")), Vec::new()))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            step_page(&admin_ctx, &form.text("space"), Some((&form, &problem))).await
        }
    }
}
