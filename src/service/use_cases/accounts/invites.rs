//! Invitations to register.

use mesto_booking::model::{AccessCommand, Invite, InvitedPlan, PriceList, Role};
use mesto_booking::query::{self, Page};
use mesto_booking::rules::statements::price_book::codes_of_plan;
use mesto_booking::values::{
    Added, Amount, Change, Currency, DAY_MS, Email, InviteId, LocalDate, Month, Name, Since,
    TokenHash, gate,
};

use super::{sessions::Secret, tokens::SecretToken};
use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, Write, boxed};
use crate::use_cases::memberships::balances::{current_month, time_zone_of_plan};
use crate::use_cases::memberships::dates::day_start;
use crate::use_cases::memberships::plans::plan_named;
use crate::use_cases::write::outcome;
use crate::use_cases::{EmailKind, RequestedDates, Service, WithSecret};

/// Separates the secrets of invitations from other derived secrets.
const LABEL: &str = "invitation";
/// The pointer of a request's field for the first day.
const FIRST_DAY: &str = "/plan_from";

/// A role, as administrators name it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RequestedRole {
    Member,
    Admin,
    /// The front desk of a space, by id or slug.
    FrontDesk(String),
}

/// An invitation to be made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewInvite {
    /// The only email address that may use the invitation; `None` if any holder may use it.
    pub email: Option<Email>,
    /// The role of the new account.
    pub role: RequestedRole,
    /// The validity period, in days.
    pub days: u16,
    /// Whether the link is emailed to `email`.
    pub send_email: bool,
    pub plan: Option<RequestedPlan>,
    /// With more than one, it is a link to join, which has no address and makes only members.
    pub max_uses: u16,
}

/// The plan of an invitation, as administrators name it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestedPlan {
    /// Its id or name.
    pub name: String,
    /// Without one, it begins on the day of registering.
    pub first_day: Option<LocalDate>,
}

impl RequestedPlan {
    fn resolve(&self, view: &ReadView<'_>) -> Result<InvitedPlan, Failure> {
        let plan = plan_named(view, &self.name).ok_or_else(|| {
            Failure::field("/plan", "unknown_value", "no membership plan has this id or name")
        })?;

        let zone = time_zone_of_plan(view, &plan);
        let first_day = self.first_day.map(|date| day_start(date, &zone, FIRST_DAY)).transpose()?;
        Ok(InvitedPlan { id: plan.id, first_day })
    }
}

/// The plan of an invitation, as the person who is invited sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OfferedPlan {
    pub name: Name,
    pub first_day: Option<LocalDate>,
    /// The net fee of its first month that is not over.
    pub monthly_fee: Option<(Amount, Currency)>,
}

impl OfferedPlan {
    fn of(view: &ReadView<'_>, invited: InvitedPlan) -> Option<Self> {
        let plan = plan_named(view, &invited.id.to_string())?;
        let first_day = invited.first_day.map(|day| day.date);
        let current = current_month(view, None);
        let month = first_day.map_or(current, Month::of).max(current);

        let prices = PriceList::get(view.store);
        let code = codes_of_plan(view.store, plan.id, month).own;
        let price = code.and_then(|code| prices.price(&code, month));
        let monthly_fee = price.map(|price| (price.amount, prices.currency(month)));
        Some(Self { name: plan.name, first_day, monthly_fee })
    }
}

impl Service {
    /// Creates an invitation. Its token is returned again only to a retry with the same key.
    ///
    /// # Errors
    /// Fails if the plan or the space of a front desk is not known, the first day is in a closed
    /// month, or there are too many invitations.
    #[boxed]
    pub async fn create_invite(
        &self,
        admin: &Admin,
        write: &Write,
        wanted: NewInvite,
    ) -> Result<Indexed<(Invite, Secret)>, Failure> {
        let recipient = if wanted.send_email { wanted.email.clone() } else { None };
        if recipient.is_some() && !self.mail_queue.has_room() {
            return Err(if self.sends_email() { Failure::Busy } else { Failure::MailOff });
        }

        // An error about the role or the plan is raised only in the proposal, where a retry still
        // gets its first reply.
        let role = self.role(admin, &wanted.role).await;
        let resolve =
            |view: &ReadView<'_>| wanted.plan.as_ref().map(|plan| plan.resolve(view)).transpose();
        let plan = self.read_as_admin(admin, resolve).await?.value;

        // An invitation only creates an account, so an existing account would silently not get the
        // role or the plan.
        let existing = self
            .read_as_admin(admin, |view| query::user_by_email(view.store, wanted.email.as_ref()?))
            .await?;
        let role = match (role, existing.value) {
            (Ok(role), Some(user)) if role != Role::Member && role != user.role => {
                let why = "an account has this address already; change its role instead";
                Err(Failure::field("/email", "has_account", why))
            }
            (Ok(_), Some(_)) if wanted.plan.is_some() => {
                let why = "an account has this address already; change its plan instead";
                Err(Failure::field("/email", "has_account", why))
            }
            (role, _) => role,
        };
        let dates = RequestedDates {
            from: wanted.plan.and_then(|plan| plan.first_day),
            until: Change::Keep,
        };

        let is_emailed = recipient.is_some() && self.is_enabled(gate::HAS_EMAILED_INVITES);
        let request = write.secret_request(self, admin.actor());
        let WithSecret { proposed, secret, .. } = self
            .propose_with_secret(request, LABEL, |drawn| {
                let hash = TokenHash::new(SecretToken::from_bytes(*drawn).hash());
                let ttl_ms = u64::from(wanted.days) * DAY_MS;
                let command = match wanted.max_uses {
                    0 | 1 => AccessCommand::CreateInvite {
                        email: wanted.email,
                        role: role?,
                        hash,
                        ttl_ms,
                        emailed: Added(is_emailed.then_some(())),
                        plan: Added(plan?),
                    },
                    max_uses => AccessCommand::CreateJoinLink {
                        since: Since,
                        hash,
                        ttl_ms,
                        max_uses,
                        plan: plan?,
                    },
                };
                Ok(command.into())
            })
            .await
            .map_err(|failure| dates.at_field(failure, (FIRST_DAY, FIRST_DAY)))?;

        let token = SecretToken::from_bytes(secret);
        if let Some(to) = &recipient {
            self.queue_token(to, None, EmailKind::Registration, &token);
        }

        let shown = Secret::new(token.reveal());
        outcome!(proposed, Invite(invite) => (invite, shown))
    }

    /// The open invitation that has this token, and whether its address has an account by now.
    #[boxed]
    pub async fn open_invite(&self, token: &str) -> Result<Option<(Invite, bool)>, Failure> {
        let read = self
            .read(None, Consistency::Linearizable, |view| {
                let invite =
                    query::invite_by_token(view.store, super::email_links::submitted_hash(token))?;
                let account =
                    invite.email.as_ref().and_then(|email| query::user_by_email(view.store, email));
                invite.is_open(view.now).then_some((invite, account.is_some()))
            })
            .await?;
        Ok(read.value)
    }

    /// The plan that the open invitation with this token gives, in this node's state.
    pub fn offered_plan(&self, token: &str) -> Result<Option<OfferedPlan>, Failure> {
        let read = self.read_local(|view| {
            let invite =
                query::invite_by_token(view.store, super::email_links::submitted_hash(token))?;
            if invite.is_open(view.now) { OfferedPlan::of(view, invite.plan.get()?) } else { None }
        });
        Ok(read?.value)
    }

    /// Takes an invitation back.
    #[boxed]
    pub async fn delete_invite(
        &self,
        admin: &Admin,
        write: &Write,
        invite: InviteId,
    ) -> Result<u64, Failure> {
        let command = AccessCommand::DeleteInvite { invite };
        Ok(self.propose(admin.actor(), write, command.into()).await?.index)
    }

    /// Invitations, oldest first, with those that were used or have expired not long ago.
    #[boxed]
    pub async fn invites(
        &self,
        admin: &Admin,
        consistency: Consistency,
        after: Option<InviteId>,
        limit: usize,
    ) -> Result<Indexed<Page<Invite, InviteId>>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| query::invites(view.store, after, limit))
            .await
    }

    /// Resolves a requested role: the space of a front desk is looked up in the newest state.
    pub(crate) async fn role(
        &self,
        admin: &Admin,
        requested: &RequestedRole,
    ) -> Result<Role, Failure> {
        match requested {
            RequestedRole::Member => Ok(Role::Member),
            RequestedRole::Admin => Ok(Role::Admin),
            RequestedRole::FrontDesk(name) => {
                let found = self
                    .read_as_admin(admin, |view| {
                        query::space_by_id_or_slug(view.store, name).map(|space| space.id)
                    })
                    .await?;
                let space = found.value.ok_or_else(|| {
                    Failure::field("/space", "not_found", "there is no such space")
                })?;
                Ok(Role::FrontDesk(space))
            }
        }
    }
}
