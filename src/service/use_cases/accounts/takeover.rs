//! Account takeover: revokes the registrant's remaining access that a new password does not end.

use mesto_booking::model::AccessCommand;
use mesto_booking::{Actor, Command, Refusal, query};

use super::user_list::user_named;
use crate::shared::{Admin, Context, Failure, Write, boxed};
use crate::use_cases::Service;

impl Service {
    /// Revokes an account's API tokens, calendar feed and second factor, for the operator; `name`
    /// is an id or an email. Set its password first: that closes the sessions in which new ones
    /// could be made. Returns the last log index.
    ///
    /// # Errors
    /// Fails if there is no such user. A call that broke off can be repeated.
    #[boxed]
    pub async fn revoke_access_as_operator(
        &self,
        context: &Context,
        name: &str,
    ) -> Result<u64, Failure> {
        let commands = self
            .read_as_admin(&Admin::Operator, |view| {
                let user = user_named(view, name)?.id;
                let mut commands: Vec<Command> = query::api_tokens_of_user(view.store, user)
                    .into_iter()
                    .map(|token| AccessCommand::DeleteApiToken { user, token: token.id }.into())
                    .collect();
                commands.push(Command::CloseFeed { user });
                commands.push(AccessCommand::RemoveSecondFactor { user, session: None }.into());
                Some(commands)
            })
            .await?
            .found_or(Failure::NotFound("user"))?;

        let mut index = commands.index;
        for command in commands.value {
            let write = Write::unkeyed(context);
            index = match self.propose(Actor::Operator, &write, command).await {
                Ok(proposed) => proposed.index,
                // The account never had it, or an earlier call removed it.
                Err(Failure::Refused(gone)) if matches!(gone.refusal, Refusal::NotFound(_)) => {
                    gone.index
                }
                Err(failure) => return Err(failure),
            };
        }
        Ok(index)
    }
}
