//! Administration of single sign-on: providers, turning passwords off, and unlinking identities.

use mesto_booking::model::{
    DEFAULT_SESSION_HOURS, PrivateKey, Provider, ProviderSettings, Role, SsoCommand,
};
use mesto_booking::query;
use mesto_booking::values::{Added, Change, MailDomain, MembershipPlanId, Name, ProviderId, gate};

use crate::shared::{Admin, Consistency, Failure, Indexed, Write, boxed};
use crate::use_cases::write::outcome;
use crate::use_cases::{RequestedRole, Secret, Service};

pub const DEFAULT_SCOPES: [&str; 2] = ["email", "profile"];

/// A new provider, or changes to one. A `None` or `Keep` leaves its field as it is, or at its
/// default.
#[derive(Debug, Clone)]
pub struct ProviderRequest {
    pub name: Option<Name>,
    pub issuer: Option<String>,
    pub client_id: Option<String>,
    pub client_secret: Change<Secret>,
    pub scopes: Option<Vec<String>>,
    pub create_accounts: Option<bool>,
    pub domains: Option<Vec<MailDomain>>,
    /// Refuses a request that newly admits all users of an issuer. The page sets it until the
    /// administrator confirms.
    pub requires_domains: bool,
    pub trust_unverified_emails: Option<bool>,
    pub role_claim: Change<String>,
    pub roles: Option<Vec<(String, RequestedRole)>>,
    pub plan_claim: Change<String>,
    pub team_claim: Change<String>,
    /// Plans by id or name.
    pub plans: Option<Vec<(String, Option<String>)>>,
    pub session_hours: Option<u16>,
    pub tokens_lapse: Option<bool>,
}

impl Service {
    /// All providers, oldest first.
    #[boxed]
    pub async fn providers(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<Provider>>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| query::providers(view.store)).await
    }

    #[boxed]
    pub async fn provider(
        &self,
        admin: &Admin,
        consistency: Consistency,
        id: ProviderId,
    ) -> Result<Indexed<Provider>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| query::provider(view.store, id))
            .await?
            .found_or(Failure::NotFound("identity provider"))
    }

    /// Creates a provider, or changes the one with this id.
    ///
    /// # Errors
    /// Fails if discovery fails, a space or a plan is unknown, or the provider has another version.
    #[boxed]
    pub async fn save_provider(
        &self,
        admin: &Admin,
        write: &Write,
        id: Option<ProviderId>,
        request: &ProviderRequest,
        expected_version: Option<u32>,
    ) -> Result<Indexed<Provider>, Failure> {
        self.require_format(gate::HAS_IDENTITY_PROVIDERS.format()).await?;

        let proposed = match Box::pin(self.checked_settings(admin, id, request)).await {
            Ok((old, settings)) => {
                // The settings were merged with `old`, so a change in between must be refused.
                let provider = old.map(|old| (old.id, expected_version.unwrap_or(old.version)));
                self.propose_wrapped(admin.actor(), write, |active| {
                    let protect = |secret: &Secret| {
                        let secret = PrivateKey::new(secret.reveal().into());
                        self.data_keys.protect(active, secret, self.entropy())
                    };
                    let client_secret = request.client_secret.as_ref().try_map(protect)?;
                    let settings = Box::new(settings.clone());
                    Ok(SsoCommand::SaveProvider { provider, settings, client_secret }.into())
                })
                .await?
            }
            Err(failure) => self.replay_or(admin.actor(), write, failure).await?,
        };

        outcome!(proposed, Provider(provider) => *provider)
    }

    /// Checks a request, and returns the stored provider, if any, with its new settings.
    async fn checked_settings(
        &self,
        admin: &Admin,
        id: Option<ProviderId>,
        request: &ProviderRequest,
    ) -> Result<(Option<Provider>, ProviderSettings), Failure> {
        let old = match id {
            Some(id) => Some(self.provider(admin, Consistency::Linearizable, id).await?.value),
            // The caller must be an administrator still, before this node calls anybody.
            None => self.read_as_admin(admin, |_| None).await?.value,
        };
        let mut settings = merge(request.clone(), old.as_ref().map(|old| old.settings.clone()))?;

        if let Some(old) = &old
            && old.has_client_secret
            && !is_same_issuer(&old.settings.issuer, &settings.issuer)
            && request.client_secret.is_keep()
        {
            let why = "a new issuer needs the client secret again, since the stored one is sent to no other issuer";
            return Err(Failure::field("/client_secret", "missing_field", why));
        }
        if settings.trust_unverified_emails.is_some() && settings.domains.is_empty() {
            let why = "list at least one domain, or turn trust_unverified_emails off";
            return Err(Failure::field("/domains", "needs_domains", why));
        }

        if let Some(roles) = &request.roles {
            settings.roles = self.resolve_roles(admin, roles).await?;
        }
        if let Some(plans) = &request.plans {
            settings.plans = self.resolve_plans(admin, plans).await?;
        }

        // Without a mapping, a role claim would demote everybody.
        if settings.role_claim.is_some() && settings.roles.is_empty() {
            let why = "map at least one value of role_claim to a role";
            return Err(Failure::field("/roles", "empty", why));
        }

        if request.issuer.is_some() {
            let discovered =
                self.provider_client.find_issuer(&settings.issuer, self.now_ms()).await;
            settings.issuer = discovered.map_err(|error| {
                let why = format!("the provider cannot be used: {error}");
                Failure::field("/issuer", "discovery_failed", why)
            })?;
        }

        // This comes after discovery, which may have changed the issuer's spelling.
        let admitted_all = old.as_ref().is_some_and(|old| {
            old.settings.domains.is_empty() && old.settings.issuer == settings.issuer
        });
        if request.requires_domains && settings.domains.is_empty() && !admitted_all {
            let why = "list domains, or confirm that all users of the provider may sign in";
            return Err(Failure::field("/domains", "unconfirmed", why));
        }
        Ok((old, settings))
    }

    async fn resolve_roles(
        &self,
        admin: &Admin,
        wanted: &[(String, RequestedRole)],
    ) -> Result<Vec<(String, Role)>, Failure> {
        let mut roles = Vec::new();
        for (at, (value, role)) in wanted.iter().enumerate() {
            let role = self
                .role(admin, role)
                .await
                .map_err(|failure| under(&format!("/roles/{at}"), failure))?;
            roles.push((value.clone(), role));
        }
        Ok(roles)
    }

    async fn resolve_plans(
        &self,
        admin: &Admin,
        wanted: &[(String, Option<String>)],
    ) -> Result<Vec<(String, Option<MembershipPlanId>)>, Failure> {
        let mut plans = Vec::new();
        for (at, (value, name)) in wanted.iter().enumerate() {
            let found = match name {
                Some(name) => self.plan_for_user(admin, "/plan", name).await.map(Some),
                None => Ok(None),
            };
            let plan = found.map_err(|failure| under(&format!("/plans/{at}"), failure))?;
            plans.push((value.clone(), plan));
        }
        Ok(plans)
    }

    /// Deletes a provider. Accounts and their sessions stay.
    ///
    /// # Errors
    /// Fails if there is no such provider, or it is the last one and passwords are off.
    #[boxed]
    pub async fn delete_provider(
        &self,
        admin: &Admin,
        write: &Write,
        provider: ProviderId,
    ) -> Result<u64, Failure> {
        let command = SsoCommand::DeleteProvider { provider };
        Ok(self.propose(admin.actor(), write, command.into()).await?.index)
    }

    #[boxed]
    pub async fn allows_passwords(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<bool>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| query::allows_passwords(view.store)).await
    }

    /// Turns passwords on or off.
    ///
    /// # Errors
    /// Fails to turn them off while there is no provider.
    #[boxed]
    pub async fn allow_passwords(
        &self,
        admin: &Admin,
        write: &Write,
        allowed: bool,
    ) -> Result<Indexed<bool>, Failure> {
        let command = SsoCommand::AllowPasswords { allowed };
        let proposed = self.propose(admin.actor(), write, command.into()).await?;
        Ok(Indexed { value: allowed, index: proposed.index })
    }

    /// Removes the identities of a user, by id or email, so that the next sign-in links the account
    /// again.
    #[boxed]
    pub async fn unlink_identities(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
    ) -> Result<u64, Failure> {
        let user = self.user(admin, Consistency::Linearizable, name).await;
        let command = user.map(|found| SsoCommand::Unlink { user: found.value.id }.into());
        Ok(self.propose_or_replay(admin.actor(), write, command).await?.index)
    }
}

/// Whether a typed issuer is the stored one, perhaps without its final slash.
fn is_same_issuer(stored: &str, typed: &str) -> bool {
    stored == typed || stored.strip_suffix('/') == Some(typed)
}

/// The settings after a request, except for its mappings.
fn merge(
    request: ProviderRequest,
    old: Option<ProviderSettings>,
) -> Result<ProviderSettings, Failure> {
    let missing = |pointer| Failure::field(pointer, "missing_field", "a new provider needs it");
    let old = match old {
        Some(old) => old,
        None => ProviderSettings {
            name: request.name.clone().ok_or_else(|| missing("/name"))?,
            issuer: request.issuer.clone().ok_or_else(|| missing("/issuer"))?,
            client_id: request.client_id.clone().ok_or_else(|| missing("/client_id"))?,
            scopes: DEFAULT_SCOPES.map(str::to_owned).into(),
            create_accounts: true,
            domains: Vec::new(),
            role_claim: None,
            roles: Vec::new(),
            plan_claim: None,
            team_claim: Added(None),
            plans: Vec::new(),
            trust_unverified_emails: Added(None),
            session_hours: Added(None),
            tokens_lapse: Added(None),
        },
    };

    // Trust was given to one issuer, and passes to no other unless the request says so.
    let keeps_issuer =
        request.issuer.as_ref().is_none_or(|typed| is_same_issuer(&old.issuer, typed));
    let trusts =
        request.trust_unverified_emails.unwrap_or(keeps_issuer && old.trusts_unverified_emails());
    let hours = request.session_hours.unwrap_or(old.session_hours());
    let tokens_lapse = request.tokens_lapse.unwrap_or(old.tokens_lapse());

    // A default is stored as `None`, which needs no new format.
    Ok(ProviderSettings {
        name: request.name.unwrap_or(old.name),
        issuer: request.issuer.unwrap_or(old.issuer),
        client_id: request.client_id.unwrap_or(old.client_id),
        scopes: request.scopes.unwrap_or(old.scopes),
        create_accounts: request.create_accounts.unwrap_or(old.create_accounts),
        domains: request.domains.unwrap_or(old.domains),
        role_claim: request.role_claim.applied_to(old.role_claim),
        plan_claim: request.plan_claim.applied_to(old.plan_claim),
        team_claim: Added(request.team_claim.applied_to(old.team_claim.into_inner())),
        trust_unverified_emails: Added(trusts.then_some(true)),
        session_hours: Added((hours != DEFAULT_SESSION_HOURS).then_some(hours)),
        tokens_lapse: Added(tokens_lapse.then_some(true)),
        ..old
    })
}

/// Moves the errors of fields below a pointer.
fn under(prefix: &str, mut failure: Failure) -> Failure {
    if let Failure::Fields(errors) = &mut failure {
        errors.iter_mut().for_each(|error| error.pointer.insert_str(0, prefix));
    }
    failure
}
