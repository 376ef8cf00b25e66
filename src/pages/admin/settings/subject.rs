//! The subjects of the settings page: for each its saved state in words, and its fields.

use maud::{Html, html};
use mesto_api::accounts::wire::settings::{PolicyBody, RegistrationBody, SettingsBody};
use mesto_booking::Instant;
use mesto_booking::model::{LegalPage, MembershipPlan, Settings};
use mesto_booking::values::{Month, gate};

use super::{POLICIES, RefusedForm, default_plans};
use crate::{
    memberships::{month_name, new_terms},
    shared::{context::PageContext, draft::Draft, field::Field, legal_links, locale::Language},
};

pub(super) struct SettingsView<'a> {
    pub(super) ctx: &'a PageContext,
    pub(super) settings: &'a Settings,
    pub(super) plans: &'a [MembershipPlan],
}

/// Settings that are read and saved together.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Subject {
    Joining,
    DefaultPlan,
    FrontDesk,
    Language,
    LegalLinks,
    Websites,
    Retention,
}

impl Subject {
    const ALL: [Self; 7] = [
        Self::Joining,
        Self::DefaultPlan,
        Self::FrontDesk,
        Self::Language,
        Self::LegalLinks,
        Self::Websites,
        Self::Retention,
    ];

    /// The subjects that the cluster's format can store.
    pub(super) fn offered(ctx: &PageContext) -> Vec<Self> {
        let is_stored = |subject: &Self| match subject {
            Self::LegalLinks => ctx.service().is_enabled(gate::HAS_LEGAL_LINKS),
            Self::Websites => ctx.service().is_enabled(gate::HAS_ALLOWED_ORIGINS),
            _ => true,
        };
        Self::ALL.into_iter().filter(is_stored).collect()
    }

    pub(super) const fn id(self) -> &'static str {
        match self {
            Self::Joining => "joining",
            Self::DefaultPlan => "default-plan",
            Self::FrontDesk => "front-desk",
            Self::Language => "email-language",
            Self::LegalLinks => "legal-links",
            Self::Websites => "websites",
            Self::Retention => "retention",
        }
    }

    pub(super) const fn message(self) -> &'static str {
        match self {
            Self::Joining => "subject-joining",
            Self::DefaultPlan => "default-plan",
            Self::FrontDesk => "role-front-desk",
            Self::Language => "subject-language",
            Self::LegalLinks => "subject-legal-links",
            Self::Websites => "subject-websites",
            Self::Retention => "subject-retention",
        }
    }

    /// Says what is saved.
    pub(super) fn state(self, view: &SettingsView<'_>) -> String {
        let locale = &view.ctx.locale;
        let body = SettingsBody::show(view.settings);

        match self {
            Self::Joining => joining_state(view.ctx, &body),
            Self::DefaultPlan => default_plan_state(view, &body),
            Self::FrontDesk if body.front_desk_sees_members => locale.t("front-desk-sees-all"),
            Self::FrontDesk => locale.t("front-desk-sees-bookings"),
            Self::Language => {
                let name = Language::from(view.settings.language).name();
                locale.t_with("language-state", &[("language", name.into())])
            }
            Self::LegalLinks => legal_links_state(view),
            Self::Websites if body.allowed_origins.is_empty() => locale.t("websites-none"),
            Self::Websites => body.allowed_origins.join(" · "),
            Self::Retention => retention_state(view.ctx, &body),
        }
    }

    pub(super) fn fields(self, view: &SettingsView<'_>, sent: RefusedForm<'_>) -> Html {
        let SettingsView { ctx, settings, plans } = view;
        let locale = &ctx.locale;
        let body = SettingsBody::show(settings);
        let draft = Draft::new(ctx, sent);

        match self {
            Self::Joining => html! {
                (registration_fields(ctx, &body.registration, draft))
                (draft.checkbox("verify_email", locale.t("settings-verify"), body.verify_email))
                (draft.checkbox(
                    "refuse_common_passwords",
                    locale.t("settings-common-passwords"),
                    body.refuse_common_passwords,
                ))
            },
            Self::DefaultPlan => html! {
                @let stored = body.default_plan.as_deref().unwrap_or_default();
                @let label = locale.t("default-plan");
                (draft.choice("default_plan", &label, default_plans(ctx, plans), stored))
                p.hint { (locale.t("default-plan-hint")) }
                (new_terms::choice(ctx, sent.map(|(form, _)| form)))
            },
            Self::FrontDesk => html! {
                (draft.checkbox(
                    "front_desk_sees_members",
                    locale.t("settings-front-desk"),
                    body.front_desk_sees_members,
                ))
                (draft.checkbox(
                    "front_desk_changes_amounts",
                    locale.t("settings-front-desk-amounts"),
                    body.front_desk_changes_amounts,
                ))
            },
            Self::Language => language_field(view, draft),
            Self::LegalLinks => legal_fields(view, draft),
            Self::Websites => {
                let field = Field::textarea("allowed_origins", locale.t("websites-which"), 2)
                    .hint(locale.t("websites-hint"));
                draft.field(field, &body.allowed_origins.join("\n"))
            }
            Self::Retention => retention_fields(view, &body, draft),
        }
    }
}

/// The name of a policy in forms and messages.
fn policy_name(registration: &RegistrationBody) -> &'static str {
    let known = POLICIES.iter().find(|(_, policy)| *policy == registration.policy);
    known.map_or("", |(name, _)| name)
}

fn joining_state(ctx: &PageContext, body: &SettingsBody) -> String {
    let locale = &ctx.locale;
    let message = match body.registration.policy {
        PolicyBody::Open => "joining-open",
        PolicyBody::Invitation => "joining-invitation",
        PolicyBody::Domains => "joining-domains",
    };
    let domains = body.registration.domains.join(", ");

    let mut sentences = vec![locale.t_with(message, &[("domains", domains.into())])];
    sentences.extend(body.verify_email.then(|| locale.t("joining-verified")));
    sentences.join(" ")
}

fn registration_fields(
    ctx: &PageContext,
    registration: &RegistrationBody,
    draft: Draft<'_>,
) -> Html {
    let locale = &ctx.locale;
    let policies = POLICIES.iter().map(|(name, _)| {
        let word = locale.t(&format!("registration-{name}"));
        ((*name).to_owned(), word)
    });
    let domains = Field::textarea("registration/domains", locale.t("registration-which"), 2)
        .hint(locale.t("registration-which-hint"));

    html! {
        (draft.choice("policy", &locale.t("registration"), policies, policy_name(registration)))
        (draft.field(domains, &registration.domains.join("\n")))
        p.fine {
            (locale.t("registration-invited")) " "
            a href="/admin/invites" { (locale.t("invites")) }
        }
    }
}

fn default_plan_state(view: &SettingsView<'_>, body: &SettingsBody) -> String {
    let locale = &view.ctx.locale;
    let stored = body.default_plan.as_deref().unwrap_or_default();
    let chosen = default_plans(view.ctx, view.plans).find(|(value, _)| value == stored);
    let name = chosen.map_or_default(|(_, name)| name);

    // The former default plan may still be in effect.
    let this_month = Month::in_utc_at(Instant::from_ms(view.ctx.service().now_ms()));
    match view.settings.former_default_plan.get() {
        Some((last, _)) if last >= this_month => {
            let month = month_name(locale, last.next());
            locale.t_with("default-plan-from", &[("plan", name.into()), ("month", month.into())])
        }
        _ => name,
    }
}

fn language_field(view: &SettingsView<'_>, draft: Draft<'_>) -> Html {
    let stored = Language::from(view.settings.language);
    let languages =
        Language::all().map(|language| (language.tag().to_owned(), language.name().to_owned()));
    draft.choice("language", &view.ctx.locale.t("settings-language"), languages, stored.tag())
}

fn legal_links_state(view: &SettingsView<'_>) -> String {
    let locale = &view.ctx.locale;
    let links = view.settings.legal_links.cloned().unwrap_or_default();
    let linked = LegalPage::ALL.into_iter().filter(|page| links.get(*page).is_some());
    let labels: Vec<_> = linked.map(|page| legal_links::label(locale, page)).collect();

    if labels.is_empty() { locale.t("legal-links-none") } else { labels.join(" · ") }
}

/// Renders the links to the owner's privacy notice, imprint and house rules.
fn legal_fields(view: &SettingsView<'_>, draft: Draft<'_>) -> Html {
    let locale = &view.ctx.locale;
    let links = view.settings.legal_links.cloned().unwrap_or_default();
    let field = |page: LegalPage| {
        let field = Field::text(page.setting(), legal_links::label(locale, page))
            .attribute("inputmode", "url")
            .attribute("placeholder", "https://");
        draft.field(field, links.get(page).map_or("", |address| address.as_str()))
    };

    html! {
        p.hint { (locale.t("legal-links-hint")) }
        @for page in LegalPage::ALL { (field(page)) }
    }
}

fn retention_state(ctx: &PageContext, body: &SettingsBody) -> String {
    let locale = &ctx.locale;
    let guests = locale.t_with("retention-guests", &[("days", body.guest_retention_days.into())]);
    let bookings = match body.anonymize_after_days {
        Some(days) => locale.t_with("retention-anonymized", &[("days", days.into())]),
        None => locale.t("retention-kept"),
    };
    format!("{guests} {bookings}")
}

fn retention_fields(view: &SettingsView<'_>, body: &SettingsBody, draft: Draft<'_>) -> Html {
    let locale = &view.ctx.locale;
    let days = |name: &str, label: &str, hint: &str, stored: Option<u16>| {
        let field = Field::input("number", name, locale.t(label)).hint(locale.t(hint));
        draft.field(field, &stored.map_or_default(|days| days.to_string()))
    };

    html! {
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
            view.settings.invoice_names_days.get(),
        ))
    }
}
