//! Scenario commands and output for settings, invitations, tokens and second factors.

use mesto_booking::model::{
    AccessCommand, ApiToken, Command, EventKind, FactorProof, Invite, LedgerRecord, Registration,
    Role, STEP_MS, Scope, Scopes, Settings,
};
use mesto_booking::values::{
    ApiTokenId, DAY_MS, HOUR_MS, InviteId, MailDomain, TokenHash, TotpSecret,
};
use mesto_booking::{Actor, query};

use crate::{
    scenario::output::show_time,
    scenario::story::{Line, Story, email, hash, password},
};
use std::fmt::Write as _;

impl Story {
    pub(crate) fn access_command(
        &self,
        words: &[&str],
        line: &Line<'_>,
    ) -> Option<(Actor, Command)> {
        let (actor, command) = match *words {
            [who, "sets"] => (self.actor(who), settings(line)),
            [who, "invites", token] => (
                self.actor(who),
                AccessCommand::CreateInvite {
                    email: line.options.get("email").map(|name| email(name)),
                    role: self.role(line.options.get("role").unwrap_or(&"member"), line),
                    hash: hash(token),
                    ttl_ms: line.number("days").unwrap_or(7) * DAY_MS,
                    emailed: Default::default(),
                    plan: Default::default(),
                },
            ),
            [who, "uninvites", invite] => {
                (self.actor(who), AccessCommand::DeleteInvite { invite: self.invite(invite) })
            }
            [who, "mints", secret] => (
                self.actor(who),
                AccessCommand::CreateApiToken {
                    user: self.user(line.options.get("for").unwrap_or(&who)),
                    name: "ci".parse().unwrap(),
                    scopes: scopes(line.options.get("scopes").unwrap_or(&"read")),
                    hash: hash(secret),
                    last_four: (*b"wxyz").try_into().unwrap(),
                    ttl_ms: line.number("hours").unwrap_or(24) * HOUR_MS,
                },
            ),
            [who, "revokes", token] => (
                self.actor(who),
                AccessCommand::DeleteApiToken {
                    user: self.user(line.options.get("for").unwrap_or(&who)),
                    token: self.api_token(token),
                },
            ),
            [who, "sets", "up", "codes"] => (
                self.actor(who),
                AccessCommand::SetUpSecondFactor {
                    user: self.user(line.options.get("for").unwrap_or(&who)),
                    secret: TotpSecret::new([7; 20]).into(),
                },
            ),
            [who, "confirms", "codes"] => (
                self.actor(who),
                AccessCommand::ConfirmSecondFactor {
                    user: self.user(line.options.get("for").unwrap_or(&who)),
                    proof: self.factor_proof(who, line).unwrap(),
                    recovery: hashes(line.options.get("recovery").unwrap_or(&"r1,r2")),
                },
            ),
            [who, "drops", "codes", "of", user] => (
                self.actor(who),
                AccessCommand::RemoveSecondFactor {
                    user: self.user(user),
                    session: line.options.get("in").map(|name| self.session(name)),
                },
            ),
            [name, "forgot", "the", "password", token] => (
                self.actor_option(line, Actor::System),
                AccessCommand::RequestPasswordReset { email: email(name), hash: hash(token) },
            ),
            ["reset", "with", token] => (
                self.actor_option(line, Actor::System),
                AccessCommand::ResetPassword {
                    token: hash(token),
                    password_hash: password("reset"),
                },
            ),
            [who, "asks", "to", "verify", token] => (
                self.actor(who),
                AccessCommand::RequestEmailVerification {
                    user: self.user(line.options.get("for").unwrap_or(&who)),
                    hash: hash(token),
                },
            ),
            ["verify", "with", token] => (
                self.actor_option(line, Actor::System),
                AccessCommand::VerifyEmail { token: hash(token) },
            ),
            _ => return None,
        };
        Some((actor, command.into()))
    }

    /// `front_desk in=moika`; nevsky if it isn't said.
    pub(crate) fn role(&self, name: &str, line: &Line<'_>) -> Role {
        match name {
            "member" => Role::Member,
            "admin" => Role::Admin,
            "front_desk" => {
                Role::FrontDesk(self.space(line.options.get("in").unwrap_or(&"nevsky")))
            }
            other => panic!("no such role: {other}"),
        }
    }

    /// `code=10:00`: the code that the app shows then, by the secret that the user has now, or as
    /// `made` says. `recover=r1`: a recovery code.
    pub(crate) fn factor_proof(&self, user: &str, line: &Line<'_>) -> Option<FactorProof> {
        if let Some(code) = line.options.get("recover") {
            return Some(FactorProof::Recovery(hash(code)));
        }
        let shown = self.time(line.options.get("code")?);
        let factor = query::second_factor(&self.world.store, self.user(user));
        let made = line.number("made").unwrap_or(factor.map_or(0, |factor| factor.made));
        Some(FactorProof::Code { made, step: shown.as_ms() / STEP_MS })
    }

    /// `i1` is the first invitation of the story.
    fn invite(&self, name: &str) -> InviteId {
        let number: usize = name[1..].parse().unwrap();
        let known = self.invites.get(number - 1).copied();
        known.unwrap_or(InviteId::from_number(0))
    }

    /// `k1` is the first API token of the story.
    fn api_token(&self, name: &str) -> ApiTokenId {
        let number: usize = name[1..].parse().unwrap();
        let known = self.api_tokens.get(number - 1).copied();
        known.unwrap_or(ApiTokenId::from_number(0))
    }

    pub(crate) fn show_role(&self, role: Role) -> String {
        match role {
            Role::Member => "member".to_owned(),
            Role::Admin => "admin".to_owned(),
            Role::FrontDesk(space) => {
                let known = self.spaces.iter().find(|(_, id)| **id == space);
                format!("front_desk of {}", known.map_or("nowhere", |(slug, _)| slug))
            }
        }
    }

    pub(crate) fn show_invite(&self, invite: &Invite) -> String {
        let number = self.invites.iter().position(|known| *known == invite.id);
        let whom = invite
            .email
            .as_ref()
            .map_or("anybody", |email| email.as_str().split('@').next().unwrap());
        let used =
            invite.used.map_or_default(|used| format!(", used by {}", self.name_of_user(used.by)));
        format!(
            "i{} for {whom} as {} until {}{used}",
            number.unwrap() + 1,
            self.show_role(invite.role),
            show_time(invite.expires_at)
        )
    }

    pub(crate) fn show_api_token(&self, token: &ApiToken) -> String {
        let number = self.api_tokens.iter().position(|known| *known == token.id);
        let scopes: Vec<&str> = token.scopes.iter().map(Scope::name).collect();
        format!(
            "k{} {} of {} for {} until {}",
            number.unwrap() + 1,
            token.last_four.as_str(),
            self.name_of_user(token.user),
            scopes.join("+"),
            show_time(token.expires_at)
        )
    }

    pub(crate) fn list_invites(&self) -> String {
        let mut text = String::new();
        let mut after = None;
        loop {
            let page = query::invites(&self.world.store, after, 2);
            for invite in &page.items {
                writeln!(text, "{}", self.show_invite(invite)).unwrap();
            }
            after = page.next;
            if after.is_none() {
                return text;
            }
        }
    }

    pub(crate) fn list_api_tokens(&self, user: &str) -> String {
        let tokens = query::api_tokens_of_user(&self.world.store, self.user(user));
        let shown: Vec<String> = tokens.iter().map(|t| self.show_api_token(t)).collect();
        if shown.is_empty() { "none".to_owned() } else { shown.join("\n") }
    }

    /// Formats the ledger's events about accounts, settings and invitations after a log index.
    pub(crate) fn noted(&self, after: u64) -> String {
        let mut text = String::new();
        for LedgerRecord { event, .. } in query::ledger(&self.world.store, (after + 1, 0), 1_000) {
            let EventKind::Identity(what) = event.kind else {
                continue;
            };
            assert_eq!(event.space, None);
            let who = match event.actor {
                Actor::Member(user) => self.name_of_user(user),
                Actor::Operator => "operator",
                Actor::System => "system",
            };
            let whom = what.user().map(|user| format!(" {}", self.name_of_user(user)));
            let name = what.name();
            let whom = whom.unwrap_or_default();
            writeln!(text, "{}.{} {who}: {name}{whom}", event.index, event.ordinal).unwrap();
        }
        text
    }

    pub(crate) fn second_factor(&self, user: &str) -> String {
        match query::second_factor(&self.world.store, self.user(user)) {
            None => "none".to_owned(),
            Some(factor) => format!(
                "{}, {} to recover with",
                if factor.confirmed_at.is_some() { "on" } else { "not confirmed" },
                factor.recovery.len()
            ),
        }
    }
}

pub(crate) fn show_settings(settings: &Settings) -> String {
    let registration = match &settings.registration {
        Registration::Open => "open".to_owned(),
        Registration::Invitation => "by invitation".to_owned(),
        Registration::Domains(domains) => {
            let names: Vec<&str> = domains.iter().map(MailDomain::as_str).collect();
            format!("domains {}", names.join("+"))
        }
    };
    let verify = if settings.verify_email { ", verified" } else { "" };
    let language = settings.language.tag();
    format!("settings {registration}{verify}, {language}, v{}", settings.version)
}

fn settings(line: &Line<'_>) -> AccessCommand {
    let registration = line.options.get("registration").map(|policy| match *policy {
        "open" => Registration::Open,
        "invitation" => Registration::Invitation,
        domains => Registration::Domains(
            domains
                .split(',')
                .filter(|domain| !domain.is_empty())
                .map(|domain| domain.parse().unwrap())
                .collect(),
        ),
    });
    AccessCommand::ChangeSettings {
        front_desk_changes_amounts: Default::default(),
        legal_links: Default::default(),
        allowed_origins: Default::default(),
        front_desk_sees_members: Default::default(),
        retention: Default::default(),
        registration,
        verify_email: line.options.get("verify").map(|verify| *verify == "yes"),
        language: line.options.get("language").map(|tag| tag.parse().expect("a language tag")),
        expected_version: line.small("version"),
        refuse_common_passwords: Default::default(),
        default_plan: Default::default(),
    }
}

fn scopes(names: &str) -> Scopes {
    let named = |name: &str| Scope::ALL.into_iter().find(|scope| scope.name() == name);
    names.split(',').filter_map(named).collect()
}

fn hashes(names: &str) -> Vec<TokenHash> {
    let names = names.split(',').filter(|name| *name != "none");
    names.map(hash).collect()
}
