//! The rules about teams: their dates, their zones and their invitations.

use crate::model::{Desk, Period, Team, TeamInvitation};
use crate::store::Store;
use crate::store::keys::{DELETED_TEAM, TEAM, TEAMS_OF_ZONE, USER};
use crate::values::{Instant, LocalDate, TeamId, UserId};

impl TeamInvitation {
    /// Whether it can be accepted. It ends when its maker stops managing the team.
    pub fn is_open(&self, store: &dyn Store, now: Instant) -> bool {
        let maker = USER.get(store, self.invited_by);
        self.expires_at > now && maker.is_some_and(|maker| maker.managed_team() == Some(self.team))
    }
}

/// A team, even if it has been deleted in format 10 or later.
pub(crate) fn present_or_deleted(store: &dyn Store, id: TeamId) -> Option<Team> {
    TEAM.get(store, id).or_else(|| DELETED_TEAM.get(store, id))
}

/// The dates that staff have given a team.
pub(crate) fn team_period(store: &dyn Store, id: TeamId) -> Period {
    present_or_deleted(store, id).and_then(|team| team.dates.get()).unwrap_or_default()
}

/// Whether a desk's zone is kept for teams that this user is not in on a date. A member's own desk
/// is theirs in any zone.
pub fn is_reserved_for_other_teams(
    store: &dyn Store,
    user: UserId,
    desk: &Desk,
    date: LocalDate,
) -> bool {
    let Some(zone) = desk.zone else {
        return false;
    };
    if TEAMS_OF_ZONE.get(store, zone).is_none()
        || super::offices::is_theirs_on(store, desk, user, date)
    {
        return false;
    }

    let team = USER.get(store, user).and_then(|account| match account.dates.as_deref() {
        Some(dates) => dates.team_on(store, date),
        None => account.team(),
    });
    let team = team.and_then(|id| TEAM.get(store, id));
    !team.is_some_and(|team| team.zones.contains(&zone))
}
