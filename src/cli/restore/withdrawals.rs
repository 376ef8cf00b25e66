//! What was withdrawn after the moment of a restore: accounts, roles, passwords and tokens.
//!
//! A restore to an earlier moment would bring all of that back. So it compares its state with the
//! archive's last one, and withdraws each thing again by the operator's ordinary command.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{
    AccessCommand, AccountDetailsChange, AccountEvent, EventKind, MeetingCommand, Outcome, Role,
    StatementCommand, User, UserStatus, WebhookCommand,
};
use mesto_booking::store::Store;
use mesto_booking::values::{
    Added, ApiTokenId, CustomerId, DeviceId, InviteId, PasswordHash, SessionId, Since, TokenHash,
    UserId, WebhookId,
};
use mesto_booking::{Actor, Command, DedupKey, Envelope, Fingerprint, decode_reply, query};
use mesto_raft::{App as _, Stamp, random_u128};
use mesto_storage::Transaction;

use crate::node::BookingApp;

/// Everything in a state that lets somebody in, or names a person.
#[derive(Default)]
pub(in crate::cli) struct Access {
    accounts: BTreeMap<UserId, Account>,
    invites: BTreeSet<InviteId>,
    devices: BTreeMap<DeviceId, TokenHash>,
    webhooks: BTreeSet<WebhookId>,
    erased_customers: BTreeSet<CustomerId>,
}

struct Account {
    user: User,
    password: Option<PasswordHash>,
    has_second_factor: bool,
    feed: Option<TokenHash>,
    sessions: BTreeSet<SessionId>,
    tokens: BTreeSet<ApiTokenId>,
}

/// One thing that was withdrawn, and the command that withdraws it again, if there is one.
struct Withdrawal {
    what: String,
    command: Option<Command>,
}

impl Withdrawal {
    fn new(what: String, command: impl Into<Command>) -> Self {
        Self { what, command: Some(command.into()) }
    }
}

impl Account {
    fn read(store: &dyn Store, user: User) -> Self {
        let id = user.id;
        Self {
            user,
            password: query::credential(store, id).map(|credential| credential.password_hash),
            has_second_factor: query::second_factor(store, id).is_some(),
            feed: query::feed(store, id).map(|feed| feed.token_hash),
            sessions: query::sessions_of_user(store, id).iter().map(|session| session.id).collect(),
            tokens: query::api_tokens_of_user(store, id).iter().map(|token| token.id).collect(),
        }
    }

    fn withdrawals(&self, later: &Self) -> Vec<Withdrawal> {
        let user = self.user.id;
        if later.user.status == UserStatus::Erased {
            // The output must not name her either.
            let erasure =
                Withdrawal::new(format!("{user} was erased"), Command::DeleteUser { user });
            return (self.user.status != UserStatus::Erased)
                .then_some(erasure)
                .into_iter()
                .collect();
        }

        let mut all = self.changes_of_standing(&later.user);
        all.extend(self.changes_of_credentials(later));

        let name = self.user.email.as_ref().map_or_else(|| user.to_string(), ToString::to_string);
        for withdrawal in &mut all {
            withdrawal.what = format!("{name}: {}", withdrawal.what);
        }
        all
    }

    fn changes_of_standing(&self, later: &User) -> Vec<Withdrawal> {
        let then = &self.user;
        let user = then.id;
        let mut all = Vec::new();

        if then.is_active() && !later.is_active() {
            let suspension = Command::SetUserDisabled { user, disabled: true };
            all.push(Withdrawal::new("was suspended".to_owned(), suspension));
        }
        if then.role != Role::Member && later.role != Role::Admin && later.role != then.role {
            let demotion = Command::SetRoleOf { user, role: later.role };
            all.push(Withdrawal::new("lost a role".to_owned(), demotion));
        }
        if then.is_admitted() && later.is_turned_away() && !later.is_admitted() {
            let details =
                AccountDetailsChange { admitted: Added(Some(false)), ..Default::default() };
            let change = Command::ChangeUser {
                user,
                role: None,
                disabled: None,
                plan: Default::default(),
                details: Added(Some(details)),
                expected_version: None,
            };
            all.push(Withdrawal::new("the admission was taken back".to_owned(), change));
        }

        // These change invoices, or need the person.
        if later.membership_until().is_some() && later.membership_until() != then.membership_until()
        {
            all.push(Withdrawal { what: "the membership was ended".to_owned(), command: None });
        }
        if later.email != then.email {
            all.push(Withdrawal { what: "the address was changed".to_owned(), command: None });
        }
        all
    }

    fn changes_of_credentials(&self, later: &Self) -> Vec<Withdrawal> {
        let user = self.user.id;
        let mut all = Vec::new();

        if self.password.is_some() && later.password != self.password {
            let command = later.password.clone().map(|password_hash| Command::ChangePassword {
                user,
                password_hash,
                expected_credential: None,
                keep_session: None,
            });
            all.push(Withdrawal { what: "the password was replaced".to_owned(), command });
        }
        if later.has_second_factor && !self.has_second_factor {
            let what = "two-factor authentication was turned on".to_owned();
            all.push(Withdrawal { what, command: None });
        }
        if self.feed.is_some() && later.feed != self.feed {
            all.push(Withdrawal::new(
                "the calendar feed ended".to_owned(),
                Command::CloseFeed { user },
            ));
        }
        for &session in self.sessions.difference(&later.sessions) {
            all.push(Withdrawal::new(
                "a session ended".to_owned(),
                Command::CloseSession { session },
            ));
        }
        for &token in self.tokens.difference(&later.tokens) {
            let revocation = AccessCommand::DeleteApiToken { user, token };
            all.push(Withdrawal::new(format!("the API token {token} ended"), revocation));
        }
        all
    }
}

impl Access {
    pub(in crate::cli) fn read(store: &dyn Store) -> Self {
        let mut access = Self {
            devices: query::devices(store).iter().map(|device| (device.id, device.token)).collect(),
            webhooks: query::webhooks(store).iter().map(|webhook| webhook.id).collect(),
            erased_customers: erased_customers(store),
            ..Self::default()
        };

        let mut page = query::users(store, None, usize::MAX);
        loop {
            let accounts = page.items.into_iter().map(|user| (user.id, Account::read(store, user)));
            access.accounts.extend(accounts);
            let Some(after) = page.next else { break };
            page = query::users(store, Some(after), usize::MAX);
        }

        let mut page = query::invites(store, None, usize::MAX);
        loop {
            let open = page.items.iter().filter(|invite| invite.used.is_none());
            access.invites.extend(open.map(|invite| invite.id));
            let Some(after) = page.next else { break };
            page = query::invites(store, Some(after), usize::MAX);
        }
        access
    }

    fn withdrawals(&self, later: &Self) -> Vec<Withdrawal> {
        let mut all = Vec::new();
        for &invite in self.invites.difference(&later.invites) {
            let removal = AccessCommand::DeleteInvite { invite };
            all.push(Withdrawal::new(format!("the invitation {invite} ended"), removal));
        }
        for (&device, token) in &self.devices {
            if later.devices.get(&device) != Some(token) {
                let removal = MeetingCommand::DeleteDevice { device };
                all.push(Withdrawal::new(
                    format!("the token of the device {device} ended"),
                    removal,
                ));
            }
        }
        for &webhook in self.webhooks.difference(&later.webhooks) {
            let removal = WebhookCommand::Delete { webhook };
            all.push(Withdrawal::new(format!("the webhook {webhook} was removed"), removal));
        }
        for &customer in later.erased_customers.difference(&self.erased_customers) {
            let erasure = StatementCommand::EraseCustomer { since: Since, customer };
            all.push(Withdrawal::new(format!("the customer {customer} was erased"), erasure));
        }

        for (id, account) in &self.accounts {
            all.extend(later.accounts.get(id).map_or_default(|later| account.withdrawals(later)));
        }
        all
    }

    /// Withdraws from a restored state what this later one lacks, unless it is to be brought back.
    /// Returns a line about each thing.
    pub(super) fn repeat_in(
        &self,
        transaction: &mut Transaction,
        mut stamp: Stamp,
        brings_back: bool,
    ) -> Vec<String> {
        let withdrawals = BookingApp.read(transaction, Self::read).withdrawals(self);
        let mut lines = Vec::new();
        for Withdrawal { what, command } in withdrawals {
            let is_repeated = !brings_back
                && command.is_some_and(|command| apply(transaction, &mut stamp, command));
            lines.push(format!(
                "{}  {what}",
                if is_repeated { "repeated   " } else { "UNDONE     " }
            ));
        }
        lines.dedup();
        lines
    }
}

/// An erased customer leaves no record but that in the ledger.
fn erased_customers(store: &dyn Store) -> BTreeSet<CustomerId> {
    let filter =
        query::AuditFilter { kind: Some("customer_erased".to_owned()), ..Default::default() };
    let mut erased = BTreeSet::new();
    let mut after = (0, 0);
    loop {
        let (page, passed) = query::audit_after(store, &filter, after, usize::MAX);
        for record in page.items {
            if let EventKind::Identity(AccountEvent::CustomerErased { customer, .. }) =
                record.event.kind
            {
                erased.insert(customer);
            }
        }
        match passed {
            Some(last) if page.next.is_some() => after = (last.event.index, last.event.ordinal),
            _ => return erased,
        }
    }
}

/// Applies a command as the operator, each step at the next index. Returns whether it succeeded.
fn apply(transaction: &mut Transaction, stamp: &mut Stamp, command: Command) -> bool {
    let mut envelope = Envelope {
        step: Default::default(),
        dedup: DedupKey::Node([0; 16]),
        fingerprint: Fingerprint::of(&[]),
        actor: Actor::Operator,
        command,
        month: Added(None),
        timing: Added(None),
        max_amount: Added(None),
        draw: None,
    };

    loop {
        envelope.dedup = DedupKey::Node(random_u128().to_le_bytes());
        let reply = BookingApp.apply(transaction, *stamp, &envelope.encode());
        stamp.index += 1;

        match decode_reply(&reply).map(|reply| reply.result) {
            Ok(Ok(Outcome::Erased { more: true, .. })) => envelope.actor = Actor::System,
            result => return matches!(result, Ok(Ok(_))),
        }
    }
}
