//! Request and response bodies of single sign-on.
//!
//! The requests hold a client secret, so they have no `Debug`.

use mesto_booking::model::{LinkedIdentity, MAX_CLIENT_SECRET_BYTES, Provider, SESSION_HOURS};
use mesto_booking::values::Change;
use mesto_service::Failure;
use mesto_service::use_cases::accounts::sso::{callback_path, check_issuer, sign_in_path};
use mesto_service::use_cases::{ProviderRequest, RequestedRole, Secret};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::account::{RoleBody, show_role};
use crate::wire::{Fields, show_utc};

/// The most scopes, domains or mappings in one list.
pub const MAX_ITEMS: usize = 50;
const MAX_TEXT_BYTES: usize = 255;

/// An OpenID Connect provider to add.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewIdentityProvider {
    /// The name on its button.
    #[schema(min_length = 1, max_length = 60, example = "Google")]
    pub name: String,
    /// The issuer URL, or that of its discovery document: https, or http for a loopback address. A final slash is added if the
    /// provider's issuer has one.
    #[schema(min_length = 1, max_length = 255, example = "https://id.example.com")]
    pub issuer: String,
    /// The client ID that the provider has issued.
    #[schema(min_length = 1, max_length = 255)]
    pub client_id: String,
    /// The client secret, which is never shown again; left out for a public client.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 1024)]
    pub client_secret: Option<String>,
    /// The scopes to ask for beside `openid`; `email` and `profile` if left out.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub scopes: Option<Vec<String>>,
    /// Whether a first sign-in makes an account, whatever the registration policy is; `true` if left out.
    #[serde(default)]
    pub create_accounts: Option<bool>,
    /// The email domains that may sign in through it. If empty or left out, every user of the provider may, except those
    /// of domains that another provider lists.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub domains: Option<Vec<String>>,
    /// Whether addresses of `domains` count although the provider does not call them verified; `false` if left out. Anybody who
    /// can choose their address at the provider can then take over the account that has it. Needs `domains`, and format 8.
    #[serde(default)]
    pub trust_unverified_emails: Option<bool>,
    /// The claim that sets the role at each sign-in: a name or a dotted path. If left out, sign-ins change no role.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 255, example = "realm_access.roles")]
    pub role_claim: Option<String>,
    /// The first mapping that matches sets the role. Without a match the user is a member.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub roles: Option<Vec<RoleMappingBody>>,
    /// The claim that sets the membership plan at each sign-in.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 255, example = "groups")]
    pub plan_claim: Option<String>,
    /// The claim whose values name teams. Each sign-in puts the user into the team that it names, or into none.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 255, example = "department")]
    pub team_claim: Option<String>,
    /// The first mapping that matches sets the plan. Without a match the plan stays.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub plans: Option<Vec<PlanMappingBody>>,
    /// The hours after which a session from this provider ends; 168 if left out. Needs format 8.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 2160)]
    pub session_hours: Option<u16>,
    /// Whether its users' API tokens and calendar feeds stop working `session_hours` after their last sign-in through a provider;
    /// `false` if left out. Needs format 8.
    #[serde(default)]
    pub tokens_lapse: Option<bool>,
}

/// Changes to an identity provider. A field that is left out stays as it is.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct IdentityProviderChange {
    /// The name on its button.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 60)]
    pub name: Option<String>,
    /// The issuer URL. Another issuer needs `client_secret` too.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 255)]
    pub issuer: Option<String>,
    /// The client ID.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 255)]
    pub client_id: Option<String>,
    /// The client secret; `null` removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 1024)]
    pub client_secret: Change<String>,
    /// The scopes to ask for beside `openid`.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub scopes: Option<Vec<String>>,
    /// Whether a first sign-in makes an account.
    #[serde(default)]
    pub create_accounts: Option<bool>,
    /// The email domains that may sign in through it.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub domains: Option<Vec<String>>,
    /// Whether addresses of `domains` count although the provider does not call them verified. Another issuer turns it off,
    /// unless it is sent too.
    #[serde(default)]
    pub trust_unverified_emails: Option<bool>,
    /// The claim that sets the role; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 255)]
    pub role_claim: Change<String>,
    /// Replaces the mappings to roles.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub roles: Option<Vec<RoleMappingBody>>,
    /// The claim that sets the membership plan; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 255)]
    pub plan_claim: Change<String>,
    /// The claim whose values name teams; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 255)]
    pub team_claim: Change<String>,
    /// Replaces the mappings to plans.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub plans: Option<Vec<PlanMappingBody>>,
    /// The hours after which a session from this provider ends. An open session takes it at its next refresh.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 2160)]
    pub session_hours: Option<u16>,
    /// Whether its users' API tokens and calendar feeds stop working `session_hours` after their last sign-in through a provider.
    #[serde(default)]
    pub tokens_lapse: Option<bool>,
}

/// The role that a value of the role claim gives.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RoleMappingBody {
    /// The claim's value, or one of its values; `*` matches everybody.
    #[schema(min_length = 1, max_length = 255)]
    pub value: String,
    /// The role.
    pub role: RoleBody,
    /// With the role `front_desk`: the space, by id or slug.
    #[serde(default)]
    pub space: Option<String>,
}

/// The membership plan that a value of the plan claim gives.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlanMappingBody {
    /// The claim's value, or one of its values; `*` matches everybody.
    #[schema(min_length = 1, max_length = 255)]
    pub value: String,
    /// The plan, by id or name; `null` for no plan.
    pub plan: Option<String>,
}

/// An identity provider, without its client secret.
#[derive(Debug, Serialize, ToSchema)]
pub struct IdentityProviderBody {
    /// Its id.
    #[schema(example = "idp_0000000002000")]
    pub id: String,
    /// The name on its button.
    pub name: String,
    /// The issuer URL.
    pub issuer: String,
    /// The client ID.
    pub client_id: String,
    /// Whether a client secret is stored.
    pub has_client_secret: bool,
    /// The scopes that are asked for beside `openid`.
    pub scopes: Vec<String>,
    /// Whether a first sign-in makes an account.
    pub create_accounts: bool,
    /// The email domains that may sign in through it; if empty, all that no other provider lists.
    pub domains: Vec<String>,
    /// Whether addresses of `domains` count although the provider does not call them verified.
    pub trust_unverified_emails: bool,
    /// The claim that sets the role.
    pub role_claim: Option<String>,
    /// The mappings to roles, in order.
    pub roles: Vec<RoleMappingBody>,
    /// The claim that sets the membership plan.
    pub plan_claim: Option<String>,
    /// The claim whose values name teams.
    pub team_claim: Option<String>,
    /// The mappings to plans, in order.
    pub plans: Vec<PlanMappingBody>,
    /// The hours after which a session from this provider ends, from format 8 on.
    pub session_hours: u16,
    /// Whether its users' API tokens and calendar feeds stop working `session_hours` after their last sign-in through a provider.
    pub tokens_lapse: bool,
    /// The page that begins a sign-in through it.
    #[schema(example = "/sign-in/providers/1")]
    pub sign_in_path: String,
    /// After the address of the pages, the redirect URI to register at the provider.
    #[schema(example = "/sign-in/providers/1/callback")]
    pub redirect_path: String,
    /// Counts its changes; also the `ETag`.
    pub version: u32,
}

/// Whether people can use passwords.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PasswordSignInBody {
    /// `false` leaves only the identity providers.
    pub enabled: bool,
}

/// A user's identity at a provider.
#[derive(Debug, Serialize, ToSchema)]
pub struct IdentityBody {
    /// The provider's issuer URL.
    pub issuer: String,
    /// The provider's id of the user.
    pub subject: String,
    /// The address that the account last took from the provider.
    pub email: String,
    /// When the user first signed in with it.
    pub linked_at: String,
    /// When the user last signed in with it; `null` if that was before format 8.
    pub signed_in_at: Option<String>,
}

impl From<NewIdentityProvider> for IdentityProviderChange {
    fn from(new: NewIdentityProvider) -> Self {
        Self {
            name: Some(new.name),
            issuer: Some(new.issuer),
            client_id: Some(new.client_id),
            client_secret: Change::to(new.client_secret),
            scopes: new.scopes,
            create_accounts: new.create_accounts,
            domains: new.domains,
            trust_unverified_emails: new.trust_unverified_emails,
            role_claim: Change::to(new.role_claim),
            roles: new.roles,
            plan_claim: Change::to(new.plan_claim),
            team_claim: Change::to(new.team_claim),
            plans: new.plans,
            session_hours: new.session_hours,
            tokens_lapse: new.tokens_lapse,
        }
    }
}

impl IdentityProviderChange {
    pub fn parse(self) -> Result<ProviderRequest, Failure> {
        // An invalid field is left out or kept as it is. Its noted error makes `finish` fail.
        let mut fields = Fields::new();
        let issuer = self.issuer.and_then(|issuer| {
            check_issuer(&issuer)
                .map_err(|error| fields.refuse("/issuer", error.code, error.detail))
                .ok()
        });
        if self.session_hours.is_some_and(|hours| !SESSION_HOURS.contains(&hours)) {
            let why = format!("it is 1 to {} hours", SESSION_HOURS.end());
            fields.refuse("/session_hours", "out_of_range", why);
        }

        let name = self.name.and_then(|name| fields.text("/name", &name));
        let client_id =
            self.client_id.map(|id| line(&mut fields, "/client_id", &id, MAX_TEXT_BYTES));
        let client_secret = self.client_secret.map(|secret| {
            Secret::new(line(&mut fields, "/client_secret", &secret, MAX_CLIENT_SECRET_BYTES))
        });

        let request = ProviderRequest {
            name,
            issuer,
            client_id,
            client_secret,
            scopes: list(&mut fields, "/scopes", self.scopes, scope),
            create_accounts: self.create_accounts,
            domains: list(&mut fields, "/domains", self.domains, |fields, pointer, domain| {
                fields.text(pointer, domain)
            }),
            requires_domains: false,
            trust_unverified_emails: self.trust_unverified_emails,
            role_claim: claim(&mut fields, "/role_claim", self.role_claim),
            roles: list(&mut fields, "/roles", self.roles, role_mapping),
            plan_claim: claim(&mut fields, "/plan_claim", self.plan_claim),
            team_claim: claim(&mut fields, "/team_claim", self.team_claim),
            plans: list(&mut fields, "/plans", self.plans, plan_mapping),
            session_hours: self.session_hours,
            tokens_lapse: self.tokens_lapse,
        };
        fields.finish(Some(request))
    }
}

/// Checks one line of text. The provider compares it byte for byte, so it is only trimmed.
fn line(fields: &mut Fields, pointer: &str, text: &str, max_bytes: usize) -> String {
    let text = text.trim();
    if text.is_empty() {
        fields.refuse(pointer, "empty", "must not be empty");
    } else if text.len() > max_bytes {
        fields.refuse(pointer, "too_long", format!("must be at most {max_bytes} bytes"));
    } else if text.contains(char::is_control) {
        fields.refuse(pointer, "malformed", "must be one line without control characters");
    }

    text.to_owned()
}

/// Checks the name of a claim.
fn claim(fields: &mut Fields, pointer: &str, given: Change<String>) -> Change<String> {
    given.map(|text| line(fields, pointer, &text, MAX_TEXT_BYTES))
}

/// Parses a list that may be left out. Items for which `parse` returns `None` are dropped.
fn list<T, U>(
    fields: &mut Fields,
    pointer: &str,
    items: Option<Vec<T>>,
    parse: impl Fn(&mut Fields, &str, &T) -> Option<U>,
) -> Option<Vec<U>> {
    let items = items?;
    if items.len() > MAX_ITEMS {
        fields.refuse(pointer, "out_of_range", format!("list at most {MAX_ITEMS}"));
        return None;
    }

    let parsed = items
        .iter()
        .enumerate()
        .filter_map(|(number, item)| parse(fields, &format!("{pointer}/{number}"), item));
    Some(parsed.collect())
}

/// Checks a scope. `openid` is always asked for, and is dropped here.
fn scope(fields: &mut Fields, pointer: &str, text: &impl AsRef<str>) -> Option<String> {
    let scope = line(fields, pointer, text.as_ref(), MAX_TEXT_BYTES);
    if !scope.bytes().all(|byte| byte.is_ascii_graphic()) {
        fields.refuse(pointer, "malformed", "must be one scope, in ASCII and without spaces");
    }
    (scope != "openid").then_some(scope)
}

fn role_mapping(
    fields: &mut Fields,
    pointer: &str,
    mapping: &RoleMappingBody,
) -> Option<(String, RequestedRole)> {
    let value = line(fields, &format!("{pointer}/value"), &mapping.value, MAX_TEXT_BYTES);

    // `Fields::role` would report its error at `/space`, so it gets a collector of its own.
    let role = Fields::new().role(Some(mapping.role), mapping.space.as_ref()).flatten();
    if role.is_none() {
        fields.refuse(
            &format!("{pointer}/space"),
            "malformed",
            "the role front_desk needs a space, and no other role takes one",
        );
    }

    Some((value, role?))
}

fn plan_mapping(
    fields: &mut Fields,
    pointer: &str,
    mapping: &PlanMappingBody,
) -> Option<(String, Option<String>)> {
    let value = line(fields, &format!("{pointer}/value"), &mapping.value, MAX_TEXT_BYTES);
    Some((value, mapping.plan.clone()))
}

impl IdentityProviderBody {
    pub fn show(provider: &Provider) -> Self {
        let settings = provider.settings.clone();
        let roles = settings.roles.into_iter().map(|(value, role)| {
            let (role, space) = show_role(role);
            RoleMappingBody { value, role, space }
        });
        let plans = settings.plans.into_iter().map(|(value, plan)| PlanMappingBody {
            value,
            plan: plan.map(|plan| plan.to_string()),
        });

        Self {
            id: provider.id.to_string(),
            name: settings.name.into(),
            issuer: settings.issuer,
            client_id: settings.client_id,
            has_client_secret: provider.has_client_secret,
            scopes: settings.scopes,
            create_accounts: settings.create_accounts,
            domains: settings.domains.into_iter().map(String::from).collect(),
            trust_unverified_emails: provider.settings.trusts_unverified_emails(),
            role_claim: settings.role_claim,
            roles: roles.collect(),
            plan_claim: settings.plan_claim,
            team_claim: settings.team_claim.into_inner(),
            plans: plans.collect(),
            session_hours: provider.settings.session_hours(),
            tokens_lapse: provider.settings.tokens_lapse(),
            sign_in_path: sign_in_path(provider.number),
            redirect_path: callback_path(provider.number),
            version: provider.version,
        }
    }
}

impl IdentityBody {
    pub fn show(identity: &LinkedIdentity) -> Self {
        Self {
            issuer: identity.issuer.clone(),
            subject: identity.subject.clone(),
            email: identity.email.to_string(),
            linked_at: show_utc(identity.linked_at),
            signed_in_at: identity.signed_in_at.map(show_utc),
        }
    }
}
