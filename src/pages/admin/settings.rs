//! The settings page: registration policy, the default plan, email verification, common passwords,
//! the language of emails, legal links and retention.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use std::sync::Arc;

use axum::response::Response;
use maud::{Markup, html};
use mesto_api::{
    accounts::wire::settings::{
        LanguageBody, PolicyBody, RegistrationBody, SettingsBody, SettingsPatch,
    },
    problem::Problem,
};
use mesto_booking::Instant;
use mesto_booking::model::legal_links::LegalPage;
use mesto_booking::model::memberships::plan::MembershipPlan;
use mesto_booking::model::settings::{
    ANONYMIZE_AFTER_DAYS, DEFAULT_GUEST_RETENTION_DAYS, GUEST_RETENTION_DAYS, INVOICE_NAMES_DAYS,
    Settings,
};
use mesto_booking::values::gate;
use mesto_booking::values::month::Month;
use mesto_service::use_cases::review::{Reviewed, UndoToken};
use mesto_service::use_cases::settings::SettingsChange;
use mesto_service::{Failure, Service};

use super::{
    context::AdminContext,
    done, form_problem,
    inputs::{number, require_valid},
    layout::{Section, page},
    mail,
    review::{self, Heading},
};
use crate::{
    PageResult,
    memberships::{month_name, new_terms},
    shared::{
        alert::alert,
        calls::read,
        context::PageContext,
        draft::{Draft, first},
        field::Field,
        form::Form,
        legal_links,
        locale::Language,
        notice::Notice,
    },
};

/// The registration policies, with their names in forms and messages.
pub(super) const POLICIES: [(&str, PolicyBody); 3] = [
    ("open", PolicyBody::Open),
    ("invitation", PolicyBody::Invitation),
    ("domains", PolicyBody::Domains),
];

pub(crate) async fn show(admin_ctx: AdminContext) -> PageResult {
    settings_page(&admin_ctx, None).await
}

async fn settings_page(admin_ctx: &AdminContext, sent: Option<(&Form, &Problem)>) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let plans = read(|consistency| service.plans(admin, consistency)).await?.indexed.value;
    let read = read(|consistency| service.settings(admin, consistency)).await?;

    let locale = &ctx.locale;
    let main = html! {
        div.page-head {
            h1 { (locale.t("admin-settings")) }
            a.button href=(mail::PATH) { (locale.t("mail-settings")) }
        }
        (mail::not_set_up(ctx))
        (settings_form(ctx, &read.indexed.value, &plans, sent))
    };

    let status = sent.map(|(_, problem)| problem.code().status());
    Ok(page(ctx, Section::Settings, locale.t("admin-settings"), &main)
        .at_index(read.indexed.index, read.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

fn settings_form(
    ctx: &PageContext,
    current: &Settings,
    plans: &[MembershipPlan],
    sent: Option<(&Form, &Problem)>,
) -> Markup {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let body = SettingsBody::show(current);
    let draft = Draft::new(ctx, sent);
    let language = Language::from(current.language);
    let languages =
        Language::all().map(|language| (language.tag().to_owned(), language.name().to_owned()));

    let checkbox = |name: &str, label: &str, is_on: bool| {
        let field = Field::checkbox(name, locale.t(label), draft.ticked(name, "yes", is_on));
        html! { (field.show(ctx, problem)) (draft.shown(name, is_on.then_some("yes"))) }
    };
    let days = |name: &str, label: &str, hint: &str, stored: Option<u16>| {
        let field = Field::input("number", name, locale.t(label)).hint(locale.t(hint));
        draft.field(field, &stored.map(|days| days.to_string()).unwrap_or_default())
    };

    html! {
        form.card.stack.settings method="post" action="/admin/settings" data-send {
            (ctx.hidden_fields())
            (draft.version("version", body.version))
            (alert(ctx, problem))

            (registration_fields(ctx, &body.registration, draft))
            div #default-plan {
                (draft.choice(
                    "default_plan",
                    &locale.t("default-plan"),
                    default_plans(ctx, plans),
                    body.default_plan.as_deref().unwrap_or_default(),
                ))
                p.hint { (locale.t("default-plan-hint")) }
                (new_terms::choice(ctx, sent.map(|(form, _)| form)))
                (default_plan_start(ctx, current))
            }

            (checkbox("verify_email", "settings-verify", body.verify_email))
            (checkbox(
                "refuse_common_passwords",
                "settings-common-passwords",
                body.refuse_common_passwords,
            ))
            (checkbox(
                "front_desk_sees_members",
                "settings-front-desk",
                body.front_desk_sees_members,
            ))
            (draft.choice("language", &locale.t("settings-language"), languages, language.tag()))

            @if ctx.service().is_enabled(gate::HAS_LEGAL_LINKS) {
                (legal_fields(ctx, current, draft))
            }

            (days(
                "guest_retention_days",
                "settings-guest-days",
                "settings-guest-days-hint",
                Some(body.guest_retention_days),
            ))
            (days(
                "anonymize_after_days",
                "settings-anonymize",
                "settings-anonymize-hint",
                body.anonymize_after_days,
            ))
            (days(
                "invoice_names_days",
                "settings-invoice-names",
                "settings-invoice-names-hint",
                current.invoice_names_days.get(),
            ))

            button.main { (locale.t("save")) }
        }
    }
}

/// Renders the registration policy and its domains.
fn registration_fields(
    ctx: &PageContext,
    registration: &RegistrationBody,
    draft: Draft<'_>,
) -> Markup {
    let locale = &ctx.locale;

    let policy = POLICIES
        .iter()
        .find(|(_, policy)| *policy == registration.policy)
        .map_or("", |(name, _)| name);
    let policies = POLICIES.iter().map(|(name, _)| {
        let word = locale.t(&format!("registration-{name}"));
        ((*name).to_owned(), word)
    });

    let domains = Field::textarea("registration/domains", locale.t("registration-which"), 4)
        .hint(locale.t("registration-which-hint"));

    html! {
        (draft.choice("policy", &locale.t("registration"), policies, policy))
        (draft.field(domains, &registration.domains.join("\n")))
        p.fine {
            (locale.t("registration-invited")) " "
            a href="/admin/invites" { (locale.t("invites")) }
        }
    }
}

/// Renders the links to the owner's privacy notice, imprint and house rules.
fn legal_fields(ctx: &PageContext, current: &Settings, draft: Draft<'_>) -> Markup {
    let locale = &ctx.locale;
    let links = current.legal_links.cloned().unwrap_or_default();
    let field = |page: LegalPage| {
        let field = Field::text(page.setting(), legal_links::label(locale, page))
            .attribute("inputmode", "url")
            .attribute("placeholder", "https://");
        draft.field(field, links.get(page).map_or("", |address| address.as_str()))
    };

    html! {
        fieldset.stack #legal-links {
            legend { (locale.t("legal-links")) }
            p.hint { (locale.t("legal-links-hint")) }
            @for page in LegalPage::ALL { (field(page)) }
        }
    }
}

/// Says from which month the default plan holds, as long as the former one is in effect.
fn default_plan_start(ctx: &PageContext, settings: &Settings) -> Markup {
    let locale = &ctx.locale;
    if let Some((last, _)) = settings.former_default_plan.get()
        && last >= Month::in_utc_at(Instant::from_ms(ctx.service().now_ms()))
    {
        let month = month_name(locale, last.next());
        html! { p.hint { (locale.t_with("terms-hold-from", &[("month", month.into())])) } }
    } else {
        html! {}
    }
}

/// The choices for the default plan.
pub(super) fn default_plans(
    ctx: &PageContext,
    plans: &[MembershipPlan],
) -> impl Iterator<Item = (String, String)> {
    let plans = plans.iter().map(|plan| (plan.id.to_string(), plan.name.to_string()));
    std::iter::once((String::new(), ctx.locale.t("default-plan-none"))).chain(plans)
}

/// Changes the settings, if they still have the version that the form showed.
pub(crate) async fn change(admin_ctx: AdminContext, form: Form) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let response = async {
        let change = patch_of(&form)?.parse(form.text("version").parse().ok())?;
        match save(&admin_ctx, &form, &change).await? {
            SettingsSaved::NotYet(review) => Ok(review),
            SettingsSaved::Yes(undo) => {
                let notice = match undo {
                    Some(_) => Notice::new(ctx.locale.t("default-plan-saved")).named("saved"),
                    None => done(ctx, "saved"),
                };
                Ok(review::with_undo(notice, undo).at(ctx, "/admin/settings", ""))
            }
        }
    };

    match response.await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form_problem(failure, ctx, &form)?;
            settings_page(&admin_ctx, Some((&form, &problem))).await
        }
    }
}

pub(super) enum SettingsSaved {
    /// The page with the review of a new default plan.
    NotYet(Response),
    /// The Undo restores the default plan, and no other setting.
    Yes(Option<UndoToken>),
}

pub(super) async fn save(
    admin_ctx: &AdminContext,
    form: &Form,
    change: &SettingsChange,
) -> Result<SettingsSaved, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let write = &form.write();

    let change = |service: Arc<Service>| async move {
        service.change_settings(admin, write, change.clone()).await
    };
    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, .. } => {
            let heading = Heading::new(Section::Settings, ctx.locale.t("review-default-plan"));
            Ok(SettingsSaved::NotYet(review::page(admin_ctx, form, heading, &review).await?))
        }
        Reviewed::Saved { undo, .. } => Ok(SettingsSaved::Yes(undo)),
    }
}

/// The patch of every setting that the form has. The domains count only under their own policy.
pub(super) fn patch_of(form: &Form) -> Result<SettingsPatch, Failure> {
    let sent = form.text("policy");
    let policy = POLICIES.iter().find(|(name, _)| *name == sent);
    let registration = policy.map(|(_, policy)| {
        let typed = form.text("registration/domains");
        let domains = typed
            .split(|c: char| c.is_whitespace() || c == ',' || c == ';')
            .filter(|name| !name.is_empty() && *policy == PolicyBody::Domains);
        RegistrationBody { policy: *policy, domains: domains.map(str::to_owned).collect() }
    });

    // A form from before a setting has neither its box nor its first value, and must not turn it
    // off.
    let switch = |name| {
        let is_ticked = form.optional(name).is_some();
        (is_ticked || form.optional(&first(name)).is_some()).then_some(is_ticked)
    };

    let mut wrong = Vec::new();
    let mut days = |name, range| {
        let is_in_form = !form.all(name).is_empty();
        is_in_form.then(|| number(form, name, range, &mut wrong))
    };
    let guest_days = days("guest_retention_days", GUEST_RETENTION_DAYS);
    let anonymize_after_days = days("anonymize_after_days", ANONYMIZE_AFTER_DAYS);
    let names_days = days("invoice_names_days", INVOICE_NAMES_DAYS);
    let had_names_days = form.optional(&first("invoice_names_days")).is_some();
    require_valid(wrong)?;

    let link = |page: LegalPage| form.has(page.setting()).then(|| form.optional(page.setting()));

    Ok(SettingsPatch {
        privacy_url: link(LegalPage::Privacy),
        imprint_url: link(LegalPage::Imprint),
        house_rules_url: link(LegalPage::HouseRules),
        invoice_names_days: names_days.and_then(|days| days.or(had_names_days.then_some(0))),
        guest_retention_days: guest_days.map(|days| days.unwrap_or(DEFAULT_GUEST_RETENTION_DAYS)),
        anonymize_after_days,
        default_plan: form.all("default_plan").first().map(|_| form.optional("default_plan")),
        refuse_common_passwords: switch("refuse_common_passwords"),
        front_desk_sees_members: switch("front_desk_sees_members"),
        registration,
        verify_email: Some(form.optional("verify_email").is_some()),
        language: Language::parse(&form.text("language"))
            .map(|language| LanguageBody(language.into())),
    })
}
