//! Chooses the stored command for changing a profile, an account or a role.
//!
//! A released command must keep its bytes, because old logs hold it and nodes of an older release
//! read it during an upgrade. So a feature may come with a new command or an [`Added`] field, and
//! the superseded form stays.
//!
//! | request | command | format |
//! |---|---|--:|
//! | a user's new name | [`Command::UpdateUser`] | 6 |
//! | any other change of a profile | [`Command::ChangeProfile`] | 7 |
//! | a role, for an address | [`Command::SetRole`] | 6 |
//! | a role, for an id | [`Command::SetRoleOf`] | 6 |
//! | an account's role or suspension | [`Command::ChangeUser`] | 6 |
//! | with a plan | the same, with `plan` | 7 |
//! | with details | the same, with `details` | 8 |
//!
//! Each function here returns the oldest form that can express its request. A request that uses
//! nothing new therefore keeps its bytes, and works in a cluster that has not raised its format
//! yet. None of them looks at the active format: `Service::send` refuses a command that is too new
//! for it.

use mesto_booking::Command;
use mesto_booking::model::{AccountDetailsChange, ProfileChange, Role};
use mesto_booking::values::{Added, AddedChange, Change, Email, MembershipPlanId, Since, UserId};

/// An administrator's change of an account, with its names resolved. A `None` or `Keep` leaves its
/// field unchanged.
pub(super) struct UserChangeDraft {
    pub(super) user: UserId,
    pub(super) role: Option<Role>,
    pub(super) disabled: Option<bool>,
    pub(super) plan: Change<MembershipPlanId>,
    pub(super) details: AccountDetailsChange,
    /// Refused if the account's version differs.
    pub(super) expected_version: Option<u32>,
}

/// How a request names an account. The state machine looks an address up itself.
pub(super) enum AccountName {
    Email(Email),
    Id(UserId),
}

/// Returns the oldest command that makes this change of a user's own profile.
pub(super) fn change_profile(
    user: UserId,
    change: ProfileChange,
    expected_version: Option<u32>,
) -> Command {
    // The pattern names every field, so that the older command cannot silently drop a new one.
    match change {
        ProfileChange { display_name, show_on_plan: None, bookable_by_others: None }
            if !display_name.is_keep() =>
        {
            Command::UpdateUser { user, display_name: display_name.value(), expected_version }
        }
        change => Command::ChangeProfile { since: Since, user, change, expected_version },
    }
}

/// Returns the command that makes this change, without the later fields that it does not need.
pub(super) fn change_user(draft: UserChangeDraft) -> Command {
    let UserChangeDraft { user, role, disabled, plan, details, expected_version } = draft;
    let has_details = details != AccountDetailsChange::default();

    Command::ChangeUser {
        user,
        role,
        disabled,
        plan: AddedChange(plan),
        details: Added(has_details.then_some(details)),
        expected_version,
    }
}

/// Returns the oldest command that gives an account a role.
pub(super) fn set_role(account: AccountName, role: Role) -> Command {
    match account {
        AccountName::Email(email) => Command::SetRole { email, role },
        AccountName::Id(user) => Command::SetRoleOf { user, role },
    }
}
