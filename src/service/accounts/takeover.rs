//! Account takeover: revokes the registrant's remaining access that a new password does not end.

use mesto_booking::{Actor, Command, Refusal, accounts::access::AccessCommand, query};

use super::user_list::user_named;
use crate::{Admin, Context, Failure, Service, Write};

impl Service {
    /// Revokes an account's API tokens, calendar feed and second factor, for the operator; `name` is an id or an email. Set its
    /// password first: that closes the sessions in which new ones could be made. Returns the last log index.
    ///
    /// # Errors
    /// Fails if there is no such user. A call that broke off can be repeated.
    #[crate::boxed]
    pub async fn revoke_access_as_operator(
        &self,
        context: &Context,
        name: &str,
    ) -> Result<u64, Failure> {
        let found = self.read_as_admin(&Admin::Operator, |view| {
            let user = user_named(view, name)?.id;
            let tokens = query::api_tokens_of_user(view.store, user).into_iter();
            let mut commands: Vec<Command> = tokens
                .map(|it| AccessCommand::DeleteApiToken { user, token: it.id }.into())
                .collect();
            commands.push(Command::CloseFeed { user });
            let session = None;
            commands.push(AccessCommand::RemoveSecondFactor { user, session }.into());
            Some(commands)
        });
        let found = found.await?.found_or(Failure::NotFound("user"))?;
        let mut index = found.index;
        for command in found.value {
            let write = Write::unkeyed(context);
            index = match self.propose(Actor::Operator, &write, command).await {
                Ok(proposed) => proposed.index,
                Err(Failure::Refused(gone)) if matches!(gone.refusal, Refusal::NotFound(_)) => {
                    gone.index
                }
                Err(failure) => return Err(failure),
            };
        }
        Ok(index)
    }
}
