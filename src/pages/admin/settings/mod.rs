//! The settings page: a row for each subject, which says what is saved.

mod other_pages;
mod subject;

use std::sync::Arc;

use axum::response::Response;
use maud::{Html, html};
use mesto_api::{
    accounts::wire::settings::{LanguageBody, PolicyBody, RegistrationBody, SettingsPatch},
    problem::Problem,
};
use mesto_booking::model::{
    ANONYMIZE_AFTER_DAYS, DEFAULT_GUEST_RETENTION_DAYS, GUEST_RETENTION_DAYS, INVOICE_NAMES_DAYS,
    LegalPage, MembershipPlan,
};
use mesto_service::use_cases::{Reviewed, SettingsChange, UndoToken};
use mesto_service::{Failure, Service};

use self::subject::{SettingsView, Subject};
use super::{
    context::AdminContext,
    done,
    inputs::{number, require_valid},
    layout::{Section, page},
    mail,
    review::{self, Heading},
    rows::{self, Fold},
};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::read,
        context::PageContext,
        draft::{Draft, first},
        flash::Flash,
        form::Form,
        locale::Language,
    },
};

pub(super) const PATH: &str = "/admin/settings";
/// The field that names a form's subject.
const SUBJECT: &str = "subject";

/// A form that was refused, and why.
type RefusedForm<'a> = Option<(&'a Form, &'a Problem)>;

/// The registration policies, with their names in forms and messages.
pub(super) const POLICIES: [(&str, PolicyBody); 3] = [
    ("open", PolicyBody::Open),
    ("invitation", PolicyBody::Invitation),
    ("domains", PolicyBody::Domains),
];

/// The address at which the default plan is chosen.
pub(super) fn default_plan_url() -> String {
    rows::opened(PATH, Subject::DefaultPlan.id())
}

pub(crate) async fn show(admin_ctx: AdminContext) -> PageResult {
    settings_page(&admin_ctx, None).await
}

async fn settings_page(admin_ctx: &AdminContext, sent: RefusedForm<'_>) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let plans = read(|consistency| service.plans(admin, consistency)).await?.indexed.value;
    let found = read(|consistency| service.settings(admin, consistency)).await?;
    let other_pages = other_pages::card(admin_ctx).await?;

    let view = SettingsView { ctx, settings: &found.indexed.value, plans: &plans };
    let subjects = Subject::offered(ctx);
    // An earlier release's form holds every subject. It comes back whole, so that no input is lost.
    let is_whole = sent.is_some_and(|(form, _)| !form.has(SUBJECT));

    let title = ctx.locale.t("admin-settings");
    let main = html! {
        div.setting-list {
            div.page-head { h1 { (title) } }
            (mail::not_set_up(ctx))
            @if is_whole {
                div.card { (form(&view, &subjects, sent)) }
            } @else {
                section.card.setting-rows { @for subject in subjects { (row(&view, subject, sent)) } }
            }
            (other_pages)
        }
    };

    let problem = sent.map(|(_, problem)| problem);
    Ok(page(ctx, Section::Settings, title, &main).as_of(&found).status_of(problem).show(ctx))
}

fn row(view: &SettingsView<'_>, subject: Subject, sent: RefusedForm<'_>) -> Html {
    let id = subject.id();
    let own = sent.filter(|(form, _)| form.text(SUBJECT) == id);

    let fold = Fold {
        id,
        group: Some(SUBJECT),
        topic: view.ctx.locale.t(subject.message()),
        state: html! { (subject.state(view)) },
        is_open: own.is_some() || rows::is_opened(view.ctx, id),
    };
    fold.show(&form(view, &[subject], own))
}

fn form(view: &SettingsView<'_>, subjects: &[Subject], sent: RefusedForm<'_>) -> Html {
    let ctx = view.ctx;
    let draft = Draft::new(ctx, sent);

    html! {
        form.stack.settings method="post" action=(PATH) data-send {
            (ctx.hidden_fields())
            @if let [only] = subjects { input type="hidden" name=(SUBJECT) value=(only.id()); }
            (draft.version("version", view.settings.version))
            (alert(ctx, draft.problem()))

            @for subject in subjects { (subject.fields(view, sent)) }
            div.buttons {
                button.main { (ctx.locale.t("save")) }
                a.button href=(PATH) { (ctx.locale.t("rules-discard")) }
            }
        }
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
                let flash = match undo {
                    Some(_) => Flash::new(ctx.locale.t("default-plan-saved")).named("saved"),
                    None => done(ctx, "saved"),
                };
                Ok(review::with_undo(flash, undo).at(ctx, PATH, ""))
            }
        }
    };

    match response.await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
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
    let write = form.write();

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

/// The entries of a field that takes one on each line, or with commas between them.
fn list(form: &Form, name: &str) -> Vec<String> {
    let typed = form.text(name);
    let entries = typed.split(|letter: char| letter.is_whitespace() || ",;".contains(letter));
    entries.filter(|entry| !entry.is_empty()).map(str::to_owned).collect()
}

/// The patch of every setting that the form has. The domains count only under their own policy.
pub(super) fn patch_of(form: &Form) -> Result<SettingsPatch, Failure> {
    let sent = form.text("policy");
    let policy = POLICIES.iter().find(|(name, _)| *name == sent);
    let registration = policy.map(|(_, policy)| {
        let has_domains = *policy == PolicyBody::Domains;
        let domains = if has_domains { list(form, "registration/domains") } else { Vec::new() };
        RegistrationBody { policy: *policy, domains }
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
    let anonymize_after_days = days("anonymize_after_days", ANONYMIZE_AFTER_DAYS).into();
    let names_days = days("invoice_names_days", INVOICE_NAMES_DAYS);
    let had_names_days = form.optional(&first("invoice_names_days")).is_some();
    require_valid(wrong)?;

    let link = |page: LegalPage| form.change(page.setting());

    Ok(SettingsPatch {
        privacy_url: link(LegalPage::Privacy),
        imprint_url: link(LegalPage::Imprint),
        house_rules_url: link(LegalPage::HouseRules),
        allowed_origins: form.has("allowed_origins").then(|| list(form, "allowed_origins")),
        invoice_names_days: names_days.and_then(|days| days.or(had_names_days.then_some(0))),
        guest_retention_days: guest_days.map(|days| days.unwrap_or(DEFAULT_GUEST_RETENTION_DAYS)),
        anonymize_after_days,
        default_plan: form.change("default_plan"),
        refuse_common_passwords: switch("refuse_common_passwords"),
        front_desk_sees_members: switch("front_desk_sees_members"),
        front_desk_changes_amounts: switch("front_desk_changes_amounts"),
        registration,
        verify_email: form.has("policy").then(|| form.optional("verify_email").is_some()),
        language: Language::parse(&form.text("language"))
            .map(|language| LanguageBody(language.into())),
    })
}
