//! Dispatch of the access commands: settings, invitations, tokens and second factors.

use super::api_tokens::NewToken;
use crate::apply::Applier;
use crate::apply::settings::SettingsChange;
use crate::model::{AccessCommand, Outcome, Refusal};

impl Applier<'_> {
    pub(in crate::apply) fn decide_access(
        &mut self,
        command: AccessCommand,
    ) -> Result<Outcome, Refusal> {
        match command {
            AccessCommand::ChangeSettings {
                registration,
                verify_email,
                language,
                expected_version,
                refuse_common_passwords,
                retention,
                front_desk_sees_members,
                default_plan,
                legal_links,
                allowed_origins,
                front_desk_changes_amounts,
            } => {
                let change = SettingsChange {
                    registration,
                    verify_email,
                    language,
                    refuse_common_passwords: refuse_common_passwords.get(),
                    front_desk_sees_members: front_desk_sees_members.get(),
                    retention: retention.unwrap_or_default(),
                    default_plan: default_plan.0,
                    legal_links: legal_links.into_inner().unwrap_or_default(),
                    allowed_origins: allowed_origins.into_inner(),
                    front_desk_changes_amounts: front_desk_changes_amounts.get(),
                };
                self.change_settings(change, expected_version)
            }
            AccessCommand::CreateInvite { email, role, hash, ttl_ms, emailed, plan } => {
                self.create_invite(email, role, hash, ttl_ms, emailed, plan).map(Outcome::Invite)
            }
            AccessCommand::CreateJoinLink { hash, ttl_ms, max_uses, plan, .. } => {
                self.create_join_link(hash, ttl_ms, max_uses, plan).map(Outcome::Invite)
            }
            AccessCommand::DeleteInvite { invite } => self.delete_invite(invite),
            AccessCommand::CreateApiToken { user, name, scopes, hash, last_four, ttl_ms } => {
                let draft = NewToken { name, scopes, hash, last_four, ttl_ms };
                self.create_api_token(user, draft)
            }
            AccessCommand::DeleteApiToken { user, token } => self.delete_api_token(user, token),
            AccessCommand::NoteTokenUse { token, .. } => self.note_token_use(token),
            AccessCommand::SetUpSecondFactor { user, secret } => {
                self.set_up_second_factor(user, secret)
            }
            AccessCommand::ConfirmSecondFactor { user, proof, recovery } => {
                self.confirm_second_factor(user, proof, recovery)
            }
            AccessCommand::RemoveSecondFactor { user, session } => {
                self.remove_second_factor(user, session)
            }
            AccessCommand::RequestPasswordReset { email, hash } => {
                self.request_password_reset(&email, hash)
            }
            AccessCommand::ResetPassword { token, password_hash } => {
                self.reset_password(token, password_hash)
            }
            AccessCommand::RequestEmailVerification { user, hash } => {
                self.request_email_verification(user, hash)
            }
            AccessCommand::VerifyEmail { token } => self.verify_email(token),
            AccessCommand::RequestEmailChange { user, email, hash, .. } => {
                self.request_email_change(user, &email, hash)
            }
        }
    }
}
