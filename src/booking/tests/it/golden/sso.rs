//! Golden bytes of single sign-on.

use mesto_booking::Instant;
use mesto_booking::model::{
    Assertion, LinkedIdentity, Provider, ProviderSettings, ProviderSignIn, Role, Session,
    SsoCommand,
};
use mesto_booking::values::{
    Added, Change, MembershipPlanId, ProviderId, SessionId, TokenHash, UserId,
};

use super::Golden;

pub(crate) fn settings() -> ProviderSettings {
    ProviderSettings {
        name: "N".parse().expect("a name"),
        issuer: "i".to_owned(),
        client_id: "c".to_owned(),
        scopes: vec!["s".to_owned()],
        create_accounts: true,
        domains: vec!["a.b".parse().expect("a domain")],
        role_claim: Some("r".to_owned()),
        roles: vec![("a".to_owned(), Role::Admin)],
        plan_claim: Some("p".to_owned()),
        plans: vec![("b".to_owned(), Some(MembershipPlanId::from_number(2)))],
        trust_unverified_emails: Added(None),
        session_hours: Added(None),
        tokens_lapse: Added(None),
        team_claim: Default::default(),
    }
}

#[test]
fn single_sign_on_keeps_its_bytes() {
    let mut golden = Golden::open("sso");
    let id = ProviderId::from_number(3);
    let user = UserId::from_number(4);
    let provider =
        Provider { id, number: 5, settings: settings(), has_client_secret: true, version: 6 };
    golden.pin("provider", provider);
    let save = SsoCommand::SaveProvider {
        provider: Some((id, 6)),
        settings: Box::new(settings()),
        client_secret: Change::Clear,
    };
    golden.pin("save_provider", save);
    golden.pin("delete_provider", SsoCommand::DeleteProvider { provider: id });
    golden.pin("passwords", SsoCommand::AllowPasswords { allowed: true });
    golden.pin("unlink", SsoCommand::Unlink { user });
    let identity = LinkedIdentity {
        issuer: "i".to_owned(),
        subject: "s".to_owned(),
        email: "a@a.b".parse().expect("an address"),
        linked_at: Instant::from_ms(7),
        signed_in_at: Added(None),
    };
    let assertion = Assertion {
        provider: id,
        provider_version: 6,
        subject: identity.subject.clone(),
        email: Some(identity.email.clone()),
        name: None,
        role: Some(Role::Admin),
        plan: Change::Clear,
        signed_in_as: Some(user),
        team: Default::default(),
        invite: Default::default(),
    };
    let sign_in = ProviderSignIn {
        assertion,
        other_admin: Some(user),
        refresh_token_hash: TokenHash::new([8; 32]),
        ttl_ms: 9,
        label: None,
        factor: None,
    };
    golden.pin("sign_in", SsoCommand::SignIn(Box::new(sign_in)));
    golden.pin("identity", identity.clone());

    let settings = ProviderSettings {
        trust_unverified_emails: Added(Some(true)),
        session_hours: Added(Some(8)),
        tokens_lapse: Added(Some(true)),
        ..settings()
    };
    golden.pin("format_8.settings", settings);
    let identity = LinkedIdentity { signed_in_at: Added(Some(Instant::from_ms(9))), ..identity };
    golden.pin("format_8.identity", identity);
    let session = Session {
        id: SessionId::from_number(2),
        user: UserId::from_number(4),
        refresh_token_hash: TokenHash::new([8; 32]),
        created_at: Instant::from_ms(5),
        rotated_at: Instant::from_ms(6),
        expires_at: Instant::from_ms(7),
        label: None,
        provider: Added(Some(ProviderId::from_number(3))),
    };
    golden.pin("format_8.session", session);
}
