//! Reading a provider's claims: the name, and the mappings to a role, a plan and a team.

use mesto_booking::model::{Assertion, Provider, ProviderSettings, Role, Team};
use mesto_booking::values::{AddedChange, Change, TeamId, UserId};
use serde_json::Value;

use crate::shared::text;

/// The value of a mapping that matches everybody.
const ANY: &str = "*";
/// The most values of a claim that are compared with the names of teams.
const MAX_TEAM_VALUES: usize = 200;

/// The claims of a verified ID token, and those of the userinfo endpoint if it was asked.
pub(super) struct IdentityClaims {
    pub(super) subject: String,
    pub(super) id_token: Value,
    pub(super) userinfo: Value,
}

impl IdentityClaims {
    /// Returns a claim that affects a decision and must be fetched from the userinfo endpoint.
    pub(super) fn lacking<'a>(&self, settings: &'a ProviderSettings) -> Option<&'a str> {
        let mut mapped_paths = settings
            .role_claim
            .iter()
            .chain(&settings.plan_claim)
            .chain(settings.team_claim.as_ref());
        let absent =
            mapped_paths.find(|path| self.claim(path).is_none() && !self.is_withheld(path));
        self.lacks_for_address(settings.trusts_unverified_emails()).or(absent.map(String::as_str))
    }

    /// Whether the provider has this claim and did not send it, so that its absence says nothing.
    /// `_claim_names` lists such claims (OpenID Connect Core, 5.6.2), and Microsoft Entra also has
    /// `hasgroups`.
    fn is_withheld(&self, path: &str) -> bool {
        let is_within = |name: &String| {
            let rest = path.strip_prefix(name.as_str());
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        let withholds = |claims: &Value| {
            let names = claims["_claim_names"].as_object();
            names.is_some_and(|names| names.keys().any(is_within))
                || (path == "groups" && is_true(&claims["hasgroups"]))
        };

        self.claim(path).is_none() && (withholds(&self.id_token) || withholds(&self.userinfo))
    }

    /// Maps the claims to an address, a name, a role and a plan.
    ///
    /// A withheld claim matches only `*` here, which suits a new account. See
    /// [`Self::keep_withheld`] for an existing one.
    pub(super) fn assertion(&self, provider: &Provider, signed_in_as: Option<UserId>) -> Assertion {
        let settings = &provider.settings;
        let role = settings.role_claim.as_ref().and_then(|path| {
            let unmatched = (!self.is_withheld(path)).then_some(Role::Member);
            self.mapped(path, &settings.roles).or(unmatched)
        });

        // A user without a plan has no limits, so a value that is not mapped takes no plan away.
        let plan = settings.plan_claim.as_ref().and_then(|path| self.mapped(path, &settings.plans));

        let name = self.claim("name").and_then(Value::as_str);
        Assertion {
            provider: provider.id,
            provider_version: provider.version,
            email: self.address(&settings.issuer, settings.trusts_unverified_emails()).ok(),
            name: name.and_then(|name| text::parse(name).ok()),
            role,
            plan: plan.into(),
            team: AddedChange(Change::Keep),
            signed_in_as,
            invite: Default::default(),
            subject: self.subject.clone(),
        }
    }

    /// Leaves the role or the plan as it is where its claim is withheld.
    pub(super) fn keep_withheld(&self, settings: &ProviderSettings, assertion: &mut Assertion) {
        let is_withheld = |path: Option<&str>| path.is_some_and(|path| self.is_withheld(path));
        let keeps_role = is_withheld(settings.role_claim.as_deref());
        let keeps_plan = is_withheld(settings.plan_claim.as_deref());

        if keeps_role || keeps_plan {
            tracing::warn!(
                provider = %assertion.provider, keeps_role, keeps_plan,
                "an identity provider withheld a mapped claim, as Microsoft Entra does with more than 200 groups"
            );
        }

        if keeps_role {
            assertion.role = None;
        }
        if keeps_plan {
            assertion.plan = Change::Keep;
        }
    }

    /// Looks a claim up in the ID token, and then in the userinfo.
    pub(super) fn claim(&self, path: &str) -> Option<&Value> {
        lookup(&self.id_token, path).or_else(|| lookup(&self.userinfo, path))
    }

    /// The team that the claim names, as a change of the user's team. The user's own wins among
    /// several. A claim that names no team takes the user out of theirs. So does a missing one,
    /// since providers leave out an empty list of groups. One that is withheld changes nothing.
    pub(super) fn team(&self, path: &str, teams: &[Team], own: Option<TeamId>) -> Change<TeamId> {
        if self.is_withheld(path) {
            return Change::Keep;
        }

        let teams = || teams.iter().map(|team| (team.name.as_str(), team.id));
        // Keycloak writes a group as a path.
        let teams_named = |value: &String| text::named(value.trim_start_matches('/'), teams());
        let named =
            Vec::from_iter(self.texts(path).iter().take(MAX_TEAM_VALUES).flat_map(teams_named));

        Change::to(own.filter(|own| named.contains(own)).or(named.first().copied()))
    }

    fn texts(&self, path: &str) -> Vec<String> {
        let values = match self.claim(path) {
            Some(Value::Array(values)) => values.as_slice(),
            Some(value) => std::slice::from_ref(value),
            None => &[],
        };
        values.iter().flat_map(texts_of).collect()
    }

    /// Returns the target of the first mapping that matches a value of the claim.
    fn mapped<T: Copy>(&self, path: &str, mappings: &[(String, T)]) -> Option<T> {
        let texts = self.texts(path);
        let found = mappings.iter().find(|(value, _)| value == ANY || texts.contains(value));
        found.map(|(_, target)| *target)
    }
}

/// The texts that mappings are compared with. Zitadel sends each role as a key, whose value is an
/// object of organizations. Any other value than an object or `true` may mean "no", so its key does
/// not count.
fn texts_of(value: &Value) -> Vec<String> {
    match value {
        Value::String(text) => vec![text.clone()],
        Value::Object(entries) => entries
            .iter()
            .filter(|(_, value)| value.is_object() || **value == true)
            .map(|(key, _)| key.clone())
            .collect(),
        other => vec![other.to_string()],
    }
}

pub(super) fn is_true(flag: &Value) -> bool {
    *flag == true || *flag == "true" || *flag == "1"
}

/// A claim by its name, which may be a URL with dots, or else by a dotted path.
fn lookup<'a>(claims: &'a Value, path: &str) -> Option<&'a Value> {
    let nested = || {
        let mut splits = path.match_indices('.');
        splits.find_map(|(at, _)| lookup(claims.get(&path[..at])?, &path[at + 1..]))
    };
    claims.get(path).filter(|value| !value.is_null()).or_else(nested)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn claims(id_token: Value, userinfo: Value) -> IdentityClaims {
        IdentityClaims { subject: "1".to_owned(), id_token, userinfo }
    }

    #[test]
    fn the_first_mapping_that_matches_counts() {
        let id_token = json!({"resource_access": {"my.app": {"roles": ["b", "a"]}}, "https://x.example/level": 3});
        let claims = claims(id_token, json!({"groups": "b"}));
        let mappings =
            [("a", 1), ("b", 2), ("3", 3), ("*", 4)].map(|(value, to)| (value.to_owned(), to));
        let paths =
            ["resource_access.my.app.roles", "groups", "https://x.example/level", "missing"];
        assert_eq!(paths.map(|path| claims.mapped(path, &mappings)), [1, 2, 3, 4].map(Some));
        assert_eq!(claims.mapped("missing", &mappings[..3]), None);
    }
}
