//! The form of an identity provider: its fields, and the request that they make.

use maud::{Markup, html};
use mesto_api::accounts::wire::{
    account::RoleBody,
    sso::{IdentityProviderChange, MAX_ITEMS, PlanMappingBody, RoleMappingBody},
};
use mesto_api::problem::Problem;
use mesto_booking::accounts::{
    account::Role,
    sso::{DEFAULT_SESSION_HOURS, Provider, ProviderSettings, SESSION_HOURS},
};
use mesto_service::{
    Failure,
    accounts::sso::{
        callback_path,
        providers::{DEFAULT_SCOPES, ProviderRequest},
    },
};

use super::RefusedForm;
use crate::{
    admin::{
        context::AdminContext,
        inputs::{Draft, FormField, choice, error_summary_with, number, require_valid},
    },
    shared::{
        calls::{all_spaces, read},
        context::PageContext,
        form::Form,
    },
};

/// How many empty rows follow the mappings.
const EMPTY_ROWS: usize = 3;

/// The values of a `select` with their labels, or the values of a claim with the `select` values that they map to.
type Pairs = Vec<(String, String)>;

pub(super) async fn fields(
    admin_ctx: &AdminContext,
    number: u8,
    provider: Option<&Provider>,
    sent: RefusedForm<'_>,
) -> Result<Markup, Failure> {
    let ctx = &admin_ctx.ctx;
    let locale = &admin_ctx.ctx.locale;
    let (role_options, plan_options) = options(admin_ctx).await?;
    let draft = Draft::new(ctx, sent);
    let problem = sent.map(|(_, problem)| problem);
    let settings = provider.map(|provider| &provider.settings);
    let line = |name, label: &str, hint: &str, now: Option<String>| {
        let now = now.unwrap_or_default();
        let field = FormField {
            name,
            label: locale.t(label),
            kind: "text",
            value: draft.value(name, &now),
            required: matches!(name, "name" | "issuer" | "client_id" | "session_hours"),
            hint: draft.clash(name, &now, &now).or_else(|| Some(locale.t(hint))),
        };
        html! { (field.show(ctx, problem)) (draft.shown(name, [now.as_str()])) }
    };
    let has_secret = provider.is_some_and(|provider| provider.has_client_secret);
    let was_typed = sent.is_some_and(|(form, _)| form.optional("client_secret").is_some());
    let secret = FormField {
        name: "client_secret",
        label: locale.t("sso-client-secret"),
        kind: "password",
        value: String::new(),
        // A refused form comes back without it, and must not be saved without it by oversight.
        required: was_typed,
        hint: Some(locale.t(if has_secret && !was_typed {
            "sso-client-secret-kept"
        } else {
            "sso-client-secret-hint"
        })),
    };
    let tick = |name: &str, label: &str, now: bool| {
        html! {
            label.check {
                input type="checkbox" name=(name) value="yes"
                    checked[draft.ticked(name, "yes", now)];
                span { (locale.t(label)) }
            }
            (draft.shown(name, now.then_some("yes")))
        }
    };
    // A refused form may name another issuer, for which the question is open again.
    let is_confirmed = sent.is_none() && settings.is_some_and(|it| it.domains.is_empty());
    let creates = settings.is_none_or(|it| it.create_accounts);
    let domains =
        settings.map(|it| it.domains.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "));
    let hours = settings.map_or(DEFAULT_SESSION_HOURS, ProviderSettings::session_hours);
    let scopes = settings.map_or_else(|| DEFAULT_SCOPES.join(" "), |it| it.scopes.join(" "));
    let (roles, plans) = match sent {
        Some((form, _)) => (rows(form, "role"), rows(form, "plan")),
        None => provider.map(stored_rows).unwrap_or_default(),
    };
    let errors = problem.into_iter().flat_map(Problem::errors);
    let cause = html! {
        @for error in errors.filter(|it| it.code == "discovery_failed") {
            p lang="en" { code { (error.detail) } }
        }
    };
    let is_open = problem.is_some()
        || settings.is_some_and(|it| {
            it.role_claim.is_some() || it.plan_claim.is_some() || it.team_claim.is_some()
        });
    Ok(html! {
        (ctx.hidden_fields())
        @if let Some(provider) = provider { (draft.version("version", provider.version)) }
        (error_summary_with(ctx, problem, &cause))
        div.line {
            label.field {
                span { (locale.t("sso-redirect-uri")) }
                input #redirect-uri type="text" readonly
                    value={ (ctx.origin()) (callback_path(number)) };
            }
            p.hint { (locale.t("sso-redirect-uri-hint")) }
        }
        (line("name", "place-name", "sso-name-hint", settings.map(|it| it.name.to_string())))
        (line("issuer", "sso-issuer", "sso-issuer-hint", settings.map(|it| it.issuer.clone())))
        (line(
            "client_id",
            "sso-client-id",
            "sso-client-id-hint",
            settings.map(|it| it.client_id.clone()),
        ))
        (secret.show(ctx, problem))
        (line("domains", "sso-domains", "sso-domains-hint", domains))
        @if is_confirmed {
            p { (locale.t("sso-no-domains")) }
        } @else {
            (tick("any_domain", "sso-any-domain", false))
        }
        (tick("create_accounts", "sso-create-accounts", creates))
        div.line {
            (tick(
                "trust_unverified_emails",
                "sso-trust",
                settings.is_some_and(ProviderSettings::trusts_unverified_emails),
            ))
            p.hint { (locale.t("sso-trust-hint")) }
        }
        (line(
            "session_hours",
            "sso-session-hours",
            "sso-session-hours-hint",
            Some(hours.to_string()),
        ))
        (tick(
            "tokens_lapse",
            "sso-tokens-lapse",
            settings.is_some_and(ProviderSettings::tokens_lapse),
        ))
        details open[is_open] {
            summary { (locale.t("sso-claims")) }
            div.stack {
                (line("scopes", "sso-scopes", "sso-scopes-hint", Some(scopes)))
                (line(
                    "role_claim",
                    "sso-role-claim",
                    "sso-role-claim-hint",
                    settings.and_then(|it| it.role_claim.clone()),
                ))
                (mappings(ctx, ("role", "user-role"), roles, &role_options))
                (line(
                    "team_claim",
                    "sso-team-claim",
                    "sso-team-claim-hint",
                    settings.and_then(|it| it.team_claim.cloned()),
                ))
                (line(
                    "plan_claim",
                    "sso-plan-claim",
                    "sso-plan-claim-hint",
                    settings.and_then(|it| it.plan_claim.clone()),
                ))
                (mappings(ctx, ("plan", "membership-plan"), plans, &plan_options))
            }
        }
    })
}

/// The roles and the plans that a mapping can give. A front desk is named by its space.
async fn options(admin_ctx: &AdminContext) -> Result<(Pairs, Pairs), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let mut roles = vec![
        ("member".to_owned(), locale.t("role-member")),
        ("admin".to_owned(), locale.t("role-admin")),
    ];
    for space in all_spaces(ctx).await?.indexed.value {
        let name = [("name", space.details.name.to_string().into())];
        roles.push((space.id.to_string(), locale.t_with("sso-front-desk-of", &name)));
    }
    let mut plans = vec![(String::new(), locale.t("membership-no-plan"))];
    let all = read(|consistency| ctx.service().plans(admin, consistency)).await?;
    plans.extend(all.indexed.value.into_iter().map(|plan| (plan.id.to_string(), plan.name.into())));
    Ok((roles, plans))
}

fn stored_rows(provider: &Provider) -> (Pairs, Pairs) {
    let roles = provider.settings.roles.iter().map(|(value, role)| {
        let role = match role {
            Role::Member => "member".to_owned(),
            Role::Admin => "admin".to_owned(),
            Role::FrontDesk(space) => space.to_string(),
        };
        (value.clone(), role)
    });
    let plans = provider.settings.plans.iter();
    let plans = plans
        .map(|(value, plan)| (value.clone(), plan.map(|it| it.to_string()).unwrap_or_default()));
    (roles.collect(), plans.collect())
}

fn mappings(
    ctx: &PageContext,
    (name, label): (&str, &str),
    mut rows: Pairs,
    options: &Pairs,
) -> Markup {
    // A mapping to a deleted plan must not turn into one to no plan.
    rows.retain(|(_, target)| options.iter().any(|(known, _)| known == target));
    rows.resize((rows.len() + EMPTY_ROWS).min(MAX_ITEMS), Default::default());
    html! {
        @for (value, target) in &rows {
            div.mapping {
                label.field { span { (ctx.locale.t("sso-claim-value")) }
                    input type="text" name={ (name) "_value" } value=(value) autocomplete="off";
                }
                (choice(name, &ctx.locale.t(label), options.iter().cloned(), target))
            }
        }
    }
}

/// The mappings of a form that have a value.
fn rows(form: &Form, name: &str) -> Pairs {
    let rows =
        form.all(&format!("{name}_value")).iter().cloned().zip(form.all(name).iter().cloned());
    rows.filter(|(value, _)| !value.trim().is_empty()).collect()
}

pub(super) fn parse(form: &Form) -> Result<ProviderRequest, Failure> {
    let words = |name| {
        let text = form.text(name).replace([',', ';'], " ");
        Some(text.split_whitespace().map(str::to_owned).collect())
    };
    let roles = rows(form, "role").into_iter().map(|(value, role)| {
        let (role, space) = match role.as_str() {
            "member" => (RoleBody::Member, None),
            "admin" => (RoleBody::Admin, None),
            _ => (RoleBody::FrontDesk, Some(role)),
        };
        RoleMappingBody { value, role, space }
    });
    let plans = rows(form, "plan").into_iter().map(|(value, plan)| PlanMappingBody {
        value,
        plan: Some(plan).filter(|plan| !plan.is_empty()),
    });
    let mut wrong = Vec::new();
    let session_hours = number(form, "session_hours", SESSION_HOURS, &mut wrong);
    require_valid(wrong)?;
    let change = IdentityProviderChange {
        name: Some(form.text("name")),
        issuer: Some(form.text("issuer")),
        client_id: Some(form.text("client_id")),
        client_secret: form.optional("client_secret").map(Some),
        scopes: words("scopes"),
        create_accounts: Some(form.optional("create_accounts").is_some()),
        domains: words("domains"),
        trust_unverified_emails: Some(form.optional("trust_unverified_emails").is_some()),
        role_claim: Some(form.optional("role_claim")),
        roles: Some(roles.collect()),
        plan_claim: Some(form.optional("plan_claim")),
        team_claim: form.all("team_claim").first().map(|_| form.optional("team_claim")),
        plans: Some(plans.collect()),
        session_hours,
        tokens_lapse: Some(form.optional("tokens_lapse").is_some()),
    };
    Ok(ProviderRequest {
        requires_domains: form.optional("any_domain").is_none(),
        ..change.parse()?
    })
}
