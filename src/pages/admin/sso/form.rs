//! The form of an identity provider: its fields, and the request that they make.

use maud::{Html, html};
use mesto_api::{
    accounts::wire::{
        account::RoleBody,
        sso::{IdentityProviderChange, MAX_ITEMS, PlanMappingBody, RoleMappingBody},
    },
    problem::Problem,
};
use mesto_booking::model::{
    DEFAULT_SESSION_HOURS, MAX_CLIENT_SECRET_BYTES, MAX_ISSUER_BYTES, Provider, ProviderSettings,
    Role, SESSION_HOURS,
};
use mesto_booking::values::Change;
use mesto_service::shared::Expected;
use mesto_service::use_cases::ProviderRequest;
use mesto_service::use_cases::accounts::sso::callback_path;
use mesto_service::use_cases::accounts::sso::providers::DEFAULT_SCOPES;
use mesto_service::{Failure, FieldError};

use super::RefusedForm;
use crate::{
    admin::{
        context::AdminContext,
        inputs::{number, require_valid, too_many},
    },
    shared::{
        alert::alert_with,
        calls::{all_spaces, read},
        context::PageContext,
        draft::Draft,
        field::Field,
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
) -> Result<Html, Failure> {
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

    let redirect_uri = Field::text("redirect_uri", locale.t("sso-redirect-uri"))
        .value(format!("{}{}", ctx.origin(), callback_path(number)))
        .hint(locale.t("sso-redirect-uri-hint"))
        .attribute("id", "redirect-uri")
        .flag("readonly", true);

    Ok(html! {
        (ctx.hidden_fields())
        @if let Some(provider) = provider { (fields.draft().version("version", provider.version)) }
        (alert_with(ctx, problem, &cause))

        (redirect_uri.show(ctx, None))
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
    fn connection(&self) -> Html {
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

    fn secret(&self) -> Html {
        let Self { ctx, provider, sent } = *self;
        let locale = &ctx.locale;
        let has_secret = provider.is_some_and(|provider| provider.has_client_secret);
        let was_typed = sent.is_some_and(|(form, _)| form.optional("client_secret").is_some());

        let hint = if has_secret && !was_typed {
            "sso-client-secret-kept"
        } else {
            "sso-client-secret-hint"
        };

        // A refused form comes back without the secret, and must not be saved without it by
        // oversight.
        Field::new_password("client_secret", locale.t("sso-client-secret"))
            .required(was_typed)
            .hint(locale.t(hint))
            .show(ctx, self.problem())
    }

    /// Whose addresses the provider may sign in, whether accounts are created, and for how long
    /// sessions and tokens last.
    fn accounts(&self) -> Html {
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
            div {
                (self.checkbox("trust_unverified_emails", "sso-trust", trusts))
                p.fine { (locale.t("sso-trust-hint")) }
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
    fn claims(&self, role_options: &Pairs, plan_options: &Pairs) -> Html {
        let Self { ctx, provider, sent } = *self;
        let settings = self.settings();
        let scopes =
            settings.map_or_else(|| DEFAULT_SCOPES.join(" "), |settings| settings.scopes.join(" "));
        let role_claim = settings.and_then(|settings| settings.role_claim.clone());
        let team_claim = settings.and_then(|settings| settings.team_claim.cloned());
        let plan_claim = settings.and_then(|settings| settings.plan_claim.clone());
        let (roles, plans) = provider.map_or_default(stored_rows);

        let has_claims = role_claim.is_some() || plan_claim.is_some() || team_claim.is_some();
        html! {
            details open[sent.is_some() || has_claims] {
                summary { (ctx.locale.t("sso-claims")) }
                div.stack {
                    (self.text("scopes", "sso-scopes", "sso-scopes-hint", Some(scopes)))
                    (self.text("role_claim", "sso-role-claim", "sso-role-claim-hint", role_claim))
                    (self.mappings("role", "user-role", &roles, role_options))
                    (self.text("team_claim", "sso-team-claim", "sso-team-claim-hint", team_claim))
                    (self.text("plan_claim", "sso-plan-claim", "sso-plan-claim-hint", plan_claim))
                    (self.mappings("plan", "membership-plan", &plans, plan_options))
                }
            }
        }
    }

    /// Renders a text field. `label` and `hint` are message ids.
    fn text(&self, name: &str, label: &str, hint: &str, stored: Option<String>) -> Html {
        let locale = &self.ctx.locale;
        let is_required = matches!(name, "name" | "issuer" | "client_id" | "session_hours");
        let field = Field::text(name, locale.t(label)).hint(locale.t(hint)).required(is_required);

        let item_count = match (name, self.sent) {
            ("domains" | "scopes", Some((form, _))) => words(form, name).len(),
            _ => 0,
        };
        let field = field.error(too_many(locale, item_count, MAX_ITEMS));
        self.draft().field(field, &stored.unwrap_or_default())
    }

    fn checkbox(&self, name: &str, label: &str, is_on: bool) -> Html {
        self.draft().checkbox(name, self.ctx.locale.t(label), is_on)
    }

    /// Renders the rows that map a claim's values to `options`, followed by empty ones.
    fn mappings(&self, name: &str, label: &str, stored: &Pairs, options: &Pairs) -> Html {
        let ctx = self.ctx;
        let label = ctx.locale.t(label);
        let list = format!("{name}s");

        // A target has no spaces, so a row can be merged as one text.
        let joined = |rows: &Pairs| -> Vec<String> {
            rows.iter().map(|(value, target)| format!("{target} {value}")).collect()
        };
        let stored = joined(stored);
        let merged = self.draft().rows(&list, &stored, |form| joined(&rows(form, name)));

        // A mapping to a deleted plan must not turn into one to no plan.
        let mut rows: Vec<_> = merged.iter().filter_map(|row| row.split_once(' ')).collect();
        rows.retain(|(target, _)| options.iter().any(|(known, _)| known == target));
        rows.resize((rows.len() + EMPTY_ROWS).min(MAX_ITEMS), Default::default());

        let fields = html! {
            @for (number, (target, value)) in rows.into_iter().enumerate() {
                div.mapping {
                    (Field::text(&format!("{name}_value"), ctx.locale.t("sso-claim-value"))
                        .value(value)
                        .attribute("id", format!("{name}-value-{number}"))
                        .errors_at(&format!("/{list}/{number}"))
                        .show(ctx, self.problem()))
                    (Field::select(name, &label, options.iter().cloned(), target).show(ctx, None))
                }
            }
            (self.draft().shown(&list, stored.iter().map(String::as_str)))
        };
        Field::group(&list, label, fields)
            .attribute("class", "stack")
            .hide_label()
            .show(ctx, self.problem())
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

    let plans = provider
        .settings
        .plans
        .iter()
        .map(|(value, plan)| (value.clone(), plan.map_or_default(|id| id.to_string())));
    (roles.collect(), plans.collect())
}

/// The mappings of a form that have a value.
fn rows(form: &Form, name: &str) -> Pairs {
    let rows =
        form.all(&format!("{name}_value")).iter().cloned().zip(form.all(name).iter().cloned());
    rows.filter(|(value, _)| !value.trim().is_empty()).collect()
}

/// The items of a field that lists several.
fn words(form: &Form, name: &str) -> Vec<String> {
    let text = form.text(name).replace([',', ';'], " ");
    text.split_whitespace().map(str::to_owned).collect()
}

/// Makes an error name its limit, where the API gives that only in English.
pub(super) fn name_limit(error: &mut FieldError, form: &Form) {
    if error.expected.is_some() {
        return;
    }

    let field = error.pointer.split('/').nth(1).unwrap_or_default();
    match (field, error.code) {
        ("issuer", _) if form.text("issuer").len() > MAX_ISSUER_BYTES => {
            *error = Expected::AtMost(MAX_ISSUER_BYTES).error("too_long").at("/issuer");
        }
        ("client_secret", "too_long") => {
            error.expected = Some(Expected::AtMost(MAX_CLIENT_SECRET_BYTES));
        }
        (_, "too_long") => error.code = "too_long_for_provider",
        ("scopes", "malformed") => error.code = "not_a_scope",
        ("issuer", _) => {}
        (_, "malformed") => error.expected = Some(Expected::Line),
        _ => {}
    }
}

pub(super) fn parse(form: &Form) -> Result<ProviderRequest, Failure> {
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
        client_secret: Change::set_or_keep(form.optional("client_secret")),
        scopes: Some(words(form, "scopes")),
        create_accounts: Some(form.optional("create_accounts").is_some()),
        domains: Some(words(form, "domains")),
        trust_unverified_emails: Some(form.optional("trust_unverified_emails").is_some()),
        role_claim: Change::to(form.optional("role_claim")),
        roles: Some(roles.collect()),
        plan_claim: Change::to(form.optional("plan_claim")),
        team_claim: form.change("team_claim"),
        plans: Some(plans.collect()),
        session_hours,
        tokens_lapse: Some(form.optional("tokens_lapse").is_some()),
    };
    Ok(ProviderRequest {
        requires_domains: form.optional("any_domain").is_none(),
        ..change.parse()?
    })
}
