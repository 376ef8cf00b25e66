//! The commands and refusals about settings, invitations and identity, for the golden bytes.
//!
//! See [`crate::golden`].

use mesto_booking::model::{
    AccessCommand, Command, FactorProof, Invalid, Language, RecordKind, Registration, Role,
    STEP_MS, Scope,
};
use mesto_booking::values::{ApiTokenId, InviteId, SpaceId, TokenHash, TotpSecret, UserId};
use mesto_booking::{Actor, Refusal};

use crate::{golden::password, world::moment};

/// Commands about settings, invitations and identity, the first of which is at that index.
pub(crate) fn commands(first: u64) -> Vec<(&'static str, Actor, Command)> {
    let user = UserId::from_number(0x2_0000);
    let member = Actor::Member(user);
    let operator = Actor::Operator;
    let system = Actor::System;
    let hash = |number| TokenHash::new([number; 32]);
    let step = moment(1, 420).as_ms() / STEP_MS;
    let code = |step| FactorProof::Code { made: first + 6, step };
    let named = |name, actor, command: AccessCommand| (name, actor, command.into());
    let invite = |hash, email: Option<&str>| AccessCommand::CreateInvite {
        email: email.map(|email| email.parse().unwrap()),
        role: Role::FrontDesk(SpaceId::from_number(0x3_0000)),
        hash,
        ttl_ms: 86_400_000,
        emailed: Default::default(),
        plan: Default::default(),
    };
    let token = |hash| AccessCommand::CreateApiToken {
        user,
        name: "Сборка".parse().unwrap(),
        scopes: [Scope::Read, Scope::Admin].into_iter().collect(),
        hash,
        last_four: (*b"a_-9").try_into().unwrap(),
        ttl_ms: 86_400_000,
    };
    vec![
        named(
            "change_settings",
            operator,
            AccessCommand::ChangeSettings {
                front_desk_changes_amounts: Default::default(),
                legal_links: Default::default(),
                allowed_origins: Default::default(),
                front_desk_sees_members: Default::default(),
                retention: Default::default(),
                registration: Some(Registration::Domains(vec!["example.com".parse().unwrap()])),
                verify_email: Some(false),
                language: Some(Language::Russian),
                expected_version: Some(0),
                refuse_common_passwords: Default::default(),
                default_plan: Default::default(),
            },
        ),
        named("create_invite", operator, invite(hash(11), None)),
        named("create_invite_for", operator, invite(hash(12), Some("boris@example.org"))),
        named(
            "delete_invite",
            operator,
            AccessCommand::DeleteInvite { invite: InviteId::from_number((first + 1) << 16) },
        ),
        named("create_api_token", member, token(hash(13))),
        named("create_another_api_token", member, token(hash(14))),
        named(
            "set_up_second_factor",
            member,
            AccessCommand::SetUpSecondFactor { user, secret: TotpSecret::new([9; 20]).into() },
        ),
        named(
            "confirm_second_factor",
            member,
            AccessCommand::ConfirmSecondFactor {
                user,
                proof: code(step),
                recovery: vec![hash(15), hash(16)],
            },
        ),
        (
            "open_session_with_code",
            system,
            Command::OpenSession {
                user,
                credential_version: 2,
                refresh_token_hash: hash(17),
                ttl_ms: 86_400_000,
                label: Some("Firefox на Linux".parse().unwrap()),
                factor: Some(code(step + 1)),
            },
        ),
        (
            "open_session_with_recovery_code",
            system,
            Command::OpenSession {
                user,
                credential_version: 2,
                refresh_token_hash: hash(18),
                ttl_ms: 86_400_000,
                label: None,
                factor: Some(FactorProof::Recovery(hash(15))),
            },
        ),
        named(
            "delete_api_token",
            member,
            AccessCommand::DeleteApiToken {
                user,
                token: ApiTokenId::from_number((first + 4) << 16),
            },
        ),
        named(
            "request_email_verification",
            member,
            AccessCommand::RequestEmailVerification { user, hash: hash(19) },
        ),
        named("verify_email", system, AccessCommand::VerifyEmail { token: hash(19) }),
        (
            "register_invited_user",
            system,
            Command::RegisterUser {
                email: "boris@example.org".parse().unwrap(),
                display_name: None,
                password_hash: password(),
                invite: Some(hash(12)),
            },
        ),
        named(
            "request_password_reset",
            system,
            AccessCommand::RequestPasswordReset {
                email: "boris@example.org".parse().unwrap(),
                hash: hash(20),
            },
        ),
        named(
            "reset_password",
            system,
            AccessCommand::ResetPassword { token: hash(20), password_hash: password() },
        ),
        named(
            "remove_second_factor",
            operator,
            AccessCommand::RemoveSecondFactor { user, session: None },
        ),
        named(
            "request_another_password_reset",
            system,
            AccessCommand::RequestPasswordReset {
                email: "anna@example.com".parse().unwrap(),
                hash: hash(21),
            },
        ),
        named(
            "set_up_another_second_factor",
            member,
            AccessCommand::SetUpSecondFactor { user, secret: TotpSecret::new([9; 20]).into() },
        ),
    ]
}

/// Every refusal of these.
pub(crate) fn refusals() -> Vec<Refusal> {
    vec![
        Refusal::EmailUnverified,
        Refusal::InvitationNeeded,
        Refusal::EmailDomainRefused,
        Refusal::InviteInvalid,
        Refusal::SecondFactorRequired,
        Refusal::CodeRejected,
        Refusal::SecondFactorOn,
        Refusal::SignInTooOld,
        Refusal::TokenInvalid,
        Refusal::EmailAlreadyVerified,
        Refusal::NotFound(RecordKind::Invite),
        Refusal::NotFound(RecordKind::ApiToken),
        Refusal::NotFound(RecordKind::SecondFactor),
        Refusal::Invalid(Invalid::Domains),
        Refusal::Invalid(Invalid::InviteTtl),
        Refusal::Invalid(Invalid::ApiTokenTtl),
        Refusal::Invalid(Invalid::Scopes),
        Refusal::Invalid(Invalid::RecoveryCodes),
    ]
}
