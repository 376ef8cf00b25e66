//! An administrator's changes of an account's name, address, phone number and staff note.

use crate::{
    accounts::{
        account::{DetailsChange, Role, User, UserStatus},
        identity::Identity,
    },
    apply::{Entry, check_version},
    command::Actor,
    format::Added,
    ids::UserId,
    keys,
    reply::Refusal,
};

impl Entry<'_> {
    pub(in crate::apply) fn check_details(
        &self,
        id: UserId,
        details: &DetailsChange,
        expected_version: Option<u32>,
    ) -> Result<(), Refusal> {
        self.require_admin()?;
        let user = self.account(id)?;
        check_version(expected_version, user.version)?;
        let new = details.email.as_ref();
        let Some(new) = new.filter(|new| user.email.as_ref() != Some(new)) else {
            return Ok(());
        };
        // The holder of the new address can reset the password, and would stay an administrator after losing their own role.
        if user.role == Role::Admin && self.actor != Actor::Operator {
            return Err(Refusal::Forbidden);
        }
        self.check_email_is_free(new)
    }

    /// Stores a change that [`Self::check_details`] has accepted.
    pub(in crate::apply) fn change_details(&mut self, id: UserId, details: DetailsChange) -> User {
        let mut user = keys::USER
            .get(self.store, id)
            .expect("accounts are never removed");
        let before = user.clone();
        if let Some(name) = details.display_name.filter(|it| *it != user.display_name) {
            user.display_name = name;
            self.note(Identity::Renamed { user: id });
        }
        if let Some(email) = details.email.filter(|it| user.email.as_ref() != Some(it)) {
            self.replace_email(&mut user, email);
            user.email_verified_at = None;
        }
        if let Some(phone) = details.phone.filter(|it| *it != user.phone.0) {
            user.phone = Added(phone);
            self.note(Identity::PhoneChanged { user: id });
        }
        if let Some(note) = details.note.filter(|it| *it != user.note.0) {
            user.note = Added(note);
            self.note(Identity::NoteChanged { user: id });
        }
        if user != before {
            self.save_user(&mut user);
        }
        if details.cancel_bookings && user.status == UserStatus::Disabled {
            self.cancel_upcoming(id);
        }
        user
    }
}
