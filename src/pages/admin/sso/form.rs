//! The form of an identity provider: its fields, and the request that they make.

use maud::{Markup, html};
use mesto_api::{
    accounts::wire::{
        account::RoleBody,
        sso::{IdentityProviderChange, MAX_ITEMS, PlanMappingBody, RoleMappingBody},
    },
    problem::Problem,
};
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

/// The values of a `select` with their labels, or the values of a claim with the `select` values
/// that they map to.
type Pairs = Vec<(String, String)>;

/// Renders the fields of a provider, or of a new one with this `number`.
pub(super) async fn fields(
    admin_ctx: &AdminContext,
    number: u8,
    provider: Option<&Provider>,
    sent: RefusedForm<'_>,
) -> Result<Markup, Failure> {
    let ctx = &admin_ctx.ctx;
    let locale = &ctx.locale;
    let (role_options, plan_options) = options(admin_ctx).await?;
    let problem = sent.map(|(_, problem)| problem);
    let fields = ProviderFields { ctx, provider, sent };

    let errors = problem.into_iter().flat_map(Problem::errors);
    let cause = html! {
        @for error in errors.filter(|error| error.code == "discovery_failed") {
            p lang="en" { code { (error.detail) } }
        }
    };

    Ok(html! {
        (ctx.hidden_fields())
        @if let Some(provider) = provider { (fields.draft().version("version", provider.version)) }
        (error_summary_with(ctx, problem, &cause))

        div.line {
            label.field {
                span { (locale.t("sso-redirect-uri")) }
                input #redirect-uri type="text" readonly
                    value={ (ctx.origin()) (callback_path(number)) };
            }
            p.hint { (locale.t("sso-redirect-uri-hint")) }
        }
        (fields.connection())
        (fields.accounts())
        (fields.claims(&role_options, &plan_options))
    })
}

/// Renders the sections of a provider's form.
struct ProviderFields<'a> {
    ctx: &'a PageContext,
    /// `None` in the form of a new provider.
    provider: Option<&'a Provider>,
    sent: RefusedForm<'a>,
}

impl ProviderFields<'_> {
    fn draft(&self) -> Draft<'_> {
        Draft::new(self.ctx, self.sent)
    }

    fn settings(&self) -> Option<&ProviderSettings> {
        self.provider.map(|provider| &provider.settings)
    }

    fn problem(&self) -> Option<&Problem> {
        self.sent.map(|(_, problem)| problem)
    }

    /// The provider's name and issuer, and the credentials of this client.
    fn connection(&self) -> Markup {
        let name = self.settings().map(|settings| settings.name.to_string());
        let issuer = self.settings().map(|settings| settings.issuer.clone());
        let client_id = self.settings().map(|settings| settings.client_id.clone());

        html! {
            (self.text("name", "place-name", "sso-name-hint", name))
            (self.text("issuer", "sso-issuer", "sso-issuer-hint", issuer))
            (self.text("client_id", "sso-client-id", "sso-client-id-hint", client_id))
            (self.secret())
        }
    }

    fn secret(&self) -> Markup {
        let Self { ctx, provider, sent } = *self;
        let locale = &ctx.locale;
        let has_secret = provider.is_some_and(|provider| provider.has_client_secret);
        let was_typed = sent.is_some_and(|(form, _)| form.optional("client_secret").is_some());

        let secret = FormField {
            name: "client_secret",
            label: locale.t("sso-client-secret"),
            kind: "password",
            value: String::new(),
            // A refused form comes back without the secret, and must not be saved without it by
            // oversight.
            required: was_typed,
            hint: Some(locale.t(if has_secret && !was_typed {
                "sso-client-secret-kept"
            } else {
                "sso-client-secret-hint"
            })),
        };
        secret.show(ctx, self.problem())
    }

    /// Whose addresses the provider may sign in, whether accounts are created, and for how long
    /// sessions and tokens last.
    fn accounts(&self) -> Markup {
        let locale = &self.ctx.locale;
        let settings = self.settings();
        let domains = settings.map(|settings| {
            settings.domains.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
        });
        let creates = settings.is_none_or(|settings| settings.create_accounts);
        let trusts = settings.is_some_and(ProviderSettings::trusts_unverified_emails);
        let hours = settings.map_or(DEFAULT_SESSION_HOURS, ProviderSettings::session_hours);
        let tokens_lapse = settings.is_some_and(ProviderSettings::tokens_lapse);

        // A provider without domains needs a confirmation. A refused form may name another issuer,
        // so it asks again.
        let is_confirmed =
            self.sent.is_none() && settings.is_some_and(|settings| settings.domains.is_empty());

        html! {
            (self.text("domains", "sso-domains", "sso-domains-hint", domains))
            @if is_confirmed {
                p { (locale.t("sso-no-domains")) }
            } @else {
                (self.checkbox("any_domain", "sso-any-domain", false))
            }
            (self.checkbox("create_accounts", "sso-create-accounts", creates))
            div.line {
                (self.checkbox("trust_unverified_emails", "sso-trust", trusts))
                p.hint { (locale.t("sso-trust-hint")) }
            }

            (self.text(
                "session_hours",
                "sso-session-hours",
                "sso-session-hours-hint",
                Some(hours.to_string()),
            ))
            (self.checkbox("tokens_lapse", "sso-tokens-lapse", tokens_lapse))
        }
    }

    /// The scopes, and the claims that give a role, a team and a plan.
    fn claims(&self, role_options: &Pairs, plan_options: &Pairs) -> Markup {
        let Self { ctx, provider, sent } = *self;
        let settings = self.settings();
        let scopes =
            settings.map_or_else(|| DEFAULT_SCOPES.join(" "), |settings| settings.scopes.join(" "));
        let role_claim = settings.and_then(|settings| settings.role_claim.clone());
        let team_claim = settings.and_then(|settings| settings.team_claim.cloned());
        let plan_claim = settings.and_then(|settings| settings.plan_claim.clone());
        let (roles, plans) = match sent {
            Some((form, _)) => (rows(form, "role"), rows(form, "plan")),
            None => provider.map(stored_rows).unwrap_or_default(),
        };

        let has_claims = role_claim.is_some() || plan_claim.is_some() || team_claim.is_some();
        html! {
            details open[sent.is_some() || has_claims] {
                summary { (ctx.locale.t("sso-claims")) }
                div.stack {
                    (self.text("scopes", "sso-scopes", "sso-scopes-hint", Some(scopes)))
                    (self.text("role_claim", "sso-role-claim", "sso-role-claim-hint", role_claim))
                    (mappings(ctx, ("role", "user-role"), roles, role_options))
                    (self.text("team_claim", "sso-team-claim", "sso-team-claim-hint", team_claim))
                    (self.text("plan_claim", "sso-plan-claim", "sso-plan-claim-hint", plan_claim))
                    (mappings(ctx, ("plan", "membership-plan"), plans, plan_options))
                }
            }
        }
    }

    /// Renders a text field. `label` and `hint` are message ids.
    fn text(&self, name: &str, label: &str, hint: &str, stored: Option<String>) -> Markup {
        let locale = &self.ctx.locale;
        let draft = self.draft();
        let current = stored.unwrap_or_default();

        let field = FormField {
            name,
            label: locale.t(label),
            kind: "text",
            value: draft.value(name, &current),
            required: matches!(name, "name" | "issuer" | "client_id" | "session_hours"),
            hint: draft.clash(name, &current, &current).or_else(|| Some(locale.t(hint))),
        };
        html! { (field.show(self.ctx, self.problem())) (draft.shown(name, [current.as_str()])) }
    }

    fn checkbox(&self, name: &str, label: &str, is_on: bool) -> Markup {
        let locale = &self.ctx.locale;
        let draft = self.draft();
        html! {
            label.check {
                input type="checkbox" name=(name) value="yes"
                    checked[draft.ticked(name, "yes", is_on)];
                span { (locale.t(label)) }
            }
            (draft.shown(name, is_on.then_some("yes")))
        }
    }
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

/// A provider's mappings of roles and of plans, as rows of the form.
fn stored_rows(provider: &Provider) -> (Pairs, Pairs) {
    let roles = provider.settings.roles.iter().map(|(value, role)| {
        let role = match role {
            Role::Member => "member".to_owned(),
            Role::Admin => "admin".to_owned(),
            Role::FrontDesk(space) => space.to_string(),
        };
        (value.clone(), role)
    });

    let plans =
        provider.settings.plans.iter().map(|(value, plan)| {
            (value.clone(), plan.map(|id| id.to_string()).unwrap_or_default())
        });
    (roles.collect(), plans.collect())
}

/// Renders the rows that map a claim's values to `options`, followed by empty ones.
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
