//! The links with which imported members set their first password.
//!
//! The state holds only the hash of a link's token. The token is derived from a signing key, the
//! user and its expiry, so any node can write the same link again, and an email that is sent twice
//! does not cancel itself. A link that an administrator copies also derives from that
//! administrator, so that it can end with their right while the emailed one stays.

use std::collections::BTreeSet;
use std::sync::Arc;

pub use mesto_booking::model::imports::INVITATION_DAYS;
use mesto_booking::model::{Batch, MAX_MEMBER_ROWS, MemberRow, Purpose};
use mesto_booking::rules::imports::needs_invitation;
use mesto_booking::values::{Added, DAY_MS, Email, KeySecret, Since, TokenHash, UserId, gate};
use mesto_booking::{Actor, Command, Instant, Refusal, query};

use super::members::for_each_user;
use crate::shared::{Admin, Context, Failure, Indexed, Write, boxed};
use crate::use_cases::accounts::user_list::user_named;
use crate::use_cases::mail::PASSWORD_RESET_PATH;
use crate::use_cases::write::outcome;
use crate::use_cases::{Secret, SecretToken, Service};

/// How many of some members were sent an invitation, and why the others were not.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct InvitationReport {
    pub sent: usize,
    /// Those whose earlier invitation has not expired.
    pub still_invited: usize,
    /// Those who have a password, or sign in through an identity provider.
    pub can_sign_in: usize,
    /// Those who are suspended or erased.
    pub inactive: usize,
}

impl Service {
    /// Whether this node has a mail transport.
    pub fn sends_email(&self) -> bool {
        !self.mail_queue.is_off()
    }

    /// The value of `has_mail_server` for a batch with invitations.
    pub(super) fn mail_server_of_batch(&self) -> Added<11, bool> {
        Added(self.is_enabled(gate::REPEATS_UNSENT_INVITATIONS).then(|| self.has_mail_server()))
    }

    /// Emails their invitation to those of these members who cannot sign in yet, and have no
    /// invitation that is still open. They must fit into one batch.
    #[boxed]
    pub async fn invite_members(
        &self,
        admin: &Admin,
        write: &Write,
        users: &[UserId],
    ) -> Result<InvitationReport, Failure> {
        let mut report = InvitationReport::default();
        self.invite_batch(admin, write, users, &mut report).await?;
        Ok(report)
    }

    /// As [`Self::invite_members`], for any number of members by id or address. Without `names`,
    /// it invites [all who are waiting](Self::members_to_invite). A repeat invites nobody twice, so
    /// it needs no key.
    #[boxed]
    pub async fn invite_all(
        self: &'async_recursion Arc<Self>,
        admin: &Admin,
        context: &Context,
        names: Option<&[String]>,
    ) -> Result<Indexed<InvitationReport>, Failure> {
        if !self.sends_email() {
            return Err(Failure::MailOff);
        }
        let Indexed { value: users, mut index } = match names {
            Some(names) => self.members_named(admin, names).await?,
            None => self.members_to_invite(admin).await?,
        };

        let write = Write::unkeyed(context);
        let mut report = InvitationReport::default();
        for batch in users.chunks(MAX_MEMBER_ROWS) {
            let invited = self.invite_batch(admin, &write, batch, &mut report).await;
            index = invited
                .map_err(|failure| if report.sent > 0 { failure.after() } else { failure })?;
        }
        Ok(Indexed { value: report, index })
    }

    /// The members who cannot sign in yet, and have not left. Some may be invited already.
    #[boxed]
    pub async fn members_to_invite(
        self: &'async_recursion Arc<Self>,
        admin: &Admin,
    ) -> Result<Indexed<Vec<UserId>>, Failure> {
        let index = self.read_as_admin(admin, |_| ()).await?.index;

        let service = Arc::clone(self);
        let listed = tokio::task::spawn_blocking(move || {
            let mut users = Vec::new();
            for_each_user(&service, |view, user| {
                let has_left_for_good = user.has_left() && !user.is_paused();
                if needs_invitation(view.store, &user) && !has_left_for_good {
                    users.push(user.id);
                }
            })?;
            Ok(Indexed { value: users, index })
        });
        listed.await.map_err(|_| Failure::Internal("listing the members panicked"))?
    }

    async fn members_named(
        &self,
        admin: &Admin,
        names: &[String],
    ) -> Result<Indexed<Vec<UserId>>, Failure> {
        let found = self.read_as_admin(admin, |view| {
            let ids = names.iter().map(|name| Some(user_named(view, name)?.id));
            ids.collect::<Option<BTreeSet<_>>>().map(|ids| ids.into_iter().collect())
        });
        found.await?.found_or(Failure::NotFound("user"))
    }

    /// Invites these members with one command, and counts them in `report`. Returns its log index.
    async fn invite_batch(
        &self,
        admin: &Admin,
        write: &Write,
        users: &[UserId],
        report: &mut InvitationReport,
    ) -> Result<u64, Failure> {
        if !self.sends_email() {
            return Err(Failure::MailOff);
        }

        let read = self.read_as_admin(admin, |view| {
            let users = users.iter().filter_map(|id| query::user(view.store, *id));
            users.map(|user| (needs_invitation(view.store, &user), user)).collect::<Vec<_>>()
        });
        let mut rows = Vec::new();
        for (is_needed, user) in read.await?.value {
            let is_active = user.is_active();
            match user.email {
                Some(email) if is_needed => rows.push(only_address(email)),
                _ if is_active => report.can_sign_in += 1,
                _ => report.inactive += 1,
            }
        }

        let needed = rows.len();
        let has_mail_server = self.mail_server_of_batch();
        let batch = Batch::Members { rows, invite: true, has_mail_server, only_new: Added(None) };
        let proposed = self.propose(admin.actor(), write, batch.into()).await?;
        let Indexed { value: outcome, index } = outcome!(proposed, Batch)?;

        let sent = usize::from(outcome.invited);
        report.sent += sent;
        report.still_invited += needed.saturating_sub(sent);
        Ok(index)
    }

    /// The path and query of the link with which an imported member sets their password. No email
    /// is sent. The link works only while its maker could copy it, and each call is audited.
    ///
    /// # Errors
    /// Refuses with `invite_invalid` if the member does not [need an
    /// invitation](mesto_booking::rules::imports::needs_invitation). Refuses an administrator's
    /// link: the person who copied it would keep that role after losing their own.
    #[boxed]
    pub async fn invitation_link(
        &self,
        admin: &Admin,
        context: &Context,
        user: UserId,
    ) -> Result<Secret, Failure> {
        let found = self.read_as_admin(admin, |view| query::user(view.store, user)).await?;
        if found.value.is_some_and(|user| user.is_admin()) {
            return Err(Failure::refused(Refusal::Forbidden, found.index));
        }
        self.require_passwords().await?;

        let maker = admin.actor();
        let token = if self.is_enabled(gate::ENDS_ACCESS_WITH_ITS_MAKER) {
            self.copied_token(maker, context, user).await?
        } else {
            self.invitation_token(maker, context, user).await?
        };
        let token = token.reveal();
        Ok(Secret::new(format!("{PASSWORD_RESET_PATH}?token={token}")))
    }

    /// The maker's own token for the member: the present one if it lasts long enough, or else a new
    /// one.
    async fn copied_token(
        &self,
        maker: Actor,
        context: &Context,
        user: UserId,
    ) -> Result<Secret, Failure> {
        let key = self.newest_key(context).await?.secret;
        let expires_at = self
            .read_local(|view| {
                let long_enough = view.now.plus_ms(u64::from(INVITATION_DAYS) * DAY_MS);
                let hash_of = |at| TokenHash::new(derive_copy(&key, maker, user, at).hash());
                let present = query::copied_invitations(view.store, user, maker).into_iter().find(
                    |(hash, copy)| {
                        copy.expires_at >= long_enough && *hash == hash_of(copy.expires_at)
                    },
                );
                if let Some((_, copy)) = present {
                    return copy.expires_at;
                }

                // A link that has ended stays stored, and may have been made in this very
                // millisecond.
                let mut at = view.now.plus_ms(Purpose::Invitation.ttl_ms());
                while query::one_time_token(view.store, hash_of(at)).is_some() {
                    at = at.minus_ms(1);
                }
                at
            })?
            .value;

        let token = derive_copy(&key, maker, user, expires_at);
        self.put_invitation_token(maker, context, user, token, expires_at).await
    }

    /// The member's present token if it lasts long enough, or else a new one.
    pub(crate) async fn invitation_token(
        &self,
        actor: Actor,
        context: &Context,
        user: UserId,
    ) -> Result<Secret, Failure> {
        let key = self.newest_key(context).await?.secret;
        let (present, expires_at) = self
            .read_local(|view| {
                let long_enough = view.now.plus_ms(u64::from(INVITATION_DAYS) * DAY_MS);
                let stored = query::one_time_tokens_of_user(view.store, user).into_iter();
                let present = stored
                    .filter(|token| {
                        token.purpose == Purpose::Invitation && token.expires_at >= long_enough
                    })
                    .map(|token| derive(&key, user, token.expires_at))
                    .find(|token| {
                        query::one_time_token(view.store, TokenHash::new(token.hash())).is_some()
                    });
                (present, view.now.plus_ms(Purpose::Invitation.ttl_ms()))
            })?
            .value;
        if let Some(token) = present {
            return Ok(Secret::new(token.reveal()));
        }

        let token = derive(&key, user, expires_at);
        self.put_invitation_token(actor, context, user, token, expires_at).await
    }

    async fn put_invitation_token(
        &self,
        actor: Actor,
        context: &Context,
        user: UserId,
        token: SecretToken,
        expires_at: Instant,
    ) -> Result<Secret, Failure> {
        let command = Command::PutInvitationToken {
            since: Since,
            user,
            hash: TokenHash::new(token.hash()),
            expires_at,
        };
        let write = Write::unkeyed(context);
        self.propose(actor, &write, command).await?;
        Ok(Secret::new(token.reveal()))
    }
}

/// A row that changes nothing about its member.
fn only_address(email: Email) -> MemberRow {
    MemberRow {
        email,
        name: None,
        role: None,
        plan: None,
        phone: Added(None),
        team: Added(None),
        dates: Added(None),
        customer_ref: Added(None),
        billing: Added(None),
    }
}

fn derive(signing: &KeySecret, user: UserId, expires_at: Instant) -> SecretToken {
    let key = blake3::derive_key("mesto 2026 invitations of imported members", signing.expose());
    let input = [user.number(), expires_at.as_ms()].map(u64::to_be_bytes);
    SecretToken::from_bytes(*blake3::keyed_hash(&key, input.as_flattened()).as_bytes())
}

fn derive_copy(
    signing: &KeySecret,
    maker: Actor,
    user: UserId,
    expires_at: Instant,
) -> SecretToken {
    let key = blake3::derive_key("mesto 2026 copied invitation links", signing.expose());
    let maker = match maker {
        Actor::Member(admin) => admin.number(),
        Actor::Operator | Actor::System => 0,
    };
    let input = [maker, user.number(), expires_at.as_ms()].map(u64::to_be_bytes);
    SecretToken::from_bytes(*blake3::keyed_hash(&key, input.as_flattened()).as_bytes())
}
