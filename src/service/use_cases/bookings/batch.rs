//! Proposes a group's or a series' bookings as one command, and reports every conflict.

use std::collections::BTreeSet;

use mesto_booking::model::{Booking, Conflict};
use mesto_booking::rules::bookings::dry_run::DryRun;
use mesto_booking::values::{BookingId, DeskId, TimeZoneName, UserId};
use mesto_booking::{Command, Interval, Refusal, query};

use super::{alternatives::own_conflict, channel::Channel};
use crate::shared::{
    Caller, Consistency, Failure, MAX_CONFLICTS_WITH_ALTERNATIVES, Proposed, ReadView, RefusedPart,
    Viewer, Write,
};
use crate::use_cases::{Scheduled, Service};

/// One booking of a requested group or series.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RequestedPart {
    pub(crate) desk: DeskId,
    /// The part's interval and time zone; `None` if it could not be placed.
    pub(crate) when: Option<(Interval, TimeZoneName)>,
    /// The user that an administrator acts for, if any.
    pub(crate) for_user: Option<UserId>,
    /// Whether the part is for another user, whose bookings the caller must not see.
    pub(crate) is_anothers: bool,
    /// The booking that is to move there; `None` for a new one.
    pub(crate) moving: Option<BookingId>,
}

/// A command that depends on placements, and the parts that it requests.
#[derive(Debug)]
pub(crate) struct PreparedCommand {
    pub(crate) command: Command,
    /// Its parts, in order.
    pub(crate) wanted: Vec<RequestedPart>,
}

impl Service {
    /// Prepares a command from this node's schedule and proposes it, with a bounded number of
    /// retries if the schedule has changed. `build` receives whether the state that it sees is the
    /// newest. `name` is what clients call a part; `blank` holds the parts as far as the request
    /// alone describes them.
    pub(crate) async fn propose_parts(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        build: impl Fn(&ReadView<'_>, bool) -> Result<PreparedCommand, Failure>,
        name: &'static str,
        blank: &[RequestedPart],
    ) -> Result<Proposed, Failure> {
        let prepare = || async {
            let prepared = match self.read_local(|view| build(view, false))?.value {
                // A desk may be so new that this node has not applied it yet.
                Err(Failure::NotFound(_)) => {
                    let reader = |view: &ReadView<'_>| build(view, true);
                    self.read(Viewer::System, Consistency::Linearizable, reader).await?.value
                }
                prepared => prepared,
            };
            prepared.map(|PreparedCommand { command, wanted }| (command, wanted))
        };

        let Scheduled { prepared, decided } =
            self.propose_booking(caller, write, channel, prepare).await;
        let wanted = prepared.as_deref().unwrap_or(blank);
        decided.map_err(|failure| self.explain_conflicts(failure, caller, name, wanted))
    }

    /// Adds every conflict to a refusal, in terms of the request's parts.
    pub(super) fn explain_conflicts(
        &self,
        failure: Failure,
        caller: &Caller,
        name: &'static str,
        wanted: &[RequestedPart],
    ) -> Failure {
        let Failure::Refused(mut refused) = failure else {
            return failure;
        };
        let Refusal::Conflicts(conflicts) = &refused.refusal else {
            return Failure::Refused(refused);
        };

        let explain = |(position, conflict)| {
            let may_offer_desks = position < MAX_CONFLICTS_WITH_ALTERNATIVES;
            self.refused_part(caller, name, wanted, conflict, may_offer_desks)
        };
        refused.parts = conflicts.iter().enumerate().filter_map(explain).collect();
        Failure::Refused(refused)
    }

    /// Describes one conflict. Returns `None` if the request has no such part.
    fn refused_part(
        &self,
        caller: &Caller,
        name: &'static str,
        wanted: &[RequestedPart],
        conflict: &Conflict,
        may_offer_desks: bool,
    ) -> Option<RefusedPart> {
        let Conflict { part, refusal } = conflict;
        let RequestedPart { desk, when, for_user, is_anothers, moving } =
            wanted.get(usize::from(*part))?.clone();
        let hides_limits = is_anothers && !self.manages_desk(caller, desk);

        let own = match refusal {
            Refusal::SlotTaken { taken } if !is_anothers => {
                let user = for_user.unwrap_or(caller.user);
                let own = self.read_local(|view| own_conflict(view, user, desk, *taken));
                own.ok().and_then(|indexed| indexed.value)
            }
            _ => None,
        };

        let other_desk_helps = match refusal {
            // Two parts for one person conflict at any desk.
            Refusal::AlreadyInRequest { part } => {
                wanted.get(usize::from(*part)).is_some_and(|other| other.is_anothers || is_anothers)
            }
            refusal => another_desk_may_do(refusal),
        };
        let alternatives = match &when {
            Some((interval, _)) if other_desk_helps && may_offer_desks => {
                // The caller must not learn of another user's bookings, so desks for that user are
                // judged without the rules about a person.
                let dry_run =
                    DryRun { actor: caller.actor(), for_user, desk, moving, for_guest: false };
                let dry_run = if is_anothers { None } else { Some(dry_run) };
                self.alternatives_but(desk, *interval, dry_run, wanted)
            }
            _ => Vec::new(),
        };

        Some(RefusedPart {
            name,
            number: *part,
            refusal: refusal.clone(),
            desk,
            when,
            is_callers: !is_anothers && for_user.is_none_or(|user| user == caller.user),
            is_anothers,
            hides_limits,
            own,
            alternatives,
        })
    }

    fn manages_desk(&self, caller: &Caller, desk: DeskId) -> bool {
        let desk = self.read_local(|view| query::desk(view.store, desk));
        desk.is_ok_and(|desk| desk.value.is_some_and(|desk| caller.manages(desk.space)))
    }

    /// Returns alternatives to a desk, excluding the desks already requested. The list is empty if
    /// this node cannot determine any.
    fn alternatives_but(
        &self,
        desk: DeskId,
        interval: Interval,
        dry_run: Option<DryRun>,
        wanted: &[RequestedPart],
    ) -> Vec<(String, String)> {
        let asked_for: BTreeSet<DeskId> = wanted.iter().map(|wanted| wanted.desk).collect();
        let indexed =
            self.read_local(|view| self.alternatives(view, desk, interval, dry_run, 0, &asked_for));
        indexed.ok().and_then(|indexed| indexed.value).unwrap_or_default()
    }
}

/// Whether the caller may see a booking that `maker` made with others: staff see those of their own
/// space, wherever the rest was moved.
pub(crate) fn may_see(caller: &Caller, maker: UserId, booking: &Booking) -> bool {
    [maker, booking.user].contains(&caller.user) || caller.manages(booking.space)
}

/// Whether another desk of the hall might not meet this refusal.
fn another_desk_may_do(refusal: &Refusal) -> bool {
    matches!(
        refusal,
        Refusal::SlotTaken { .. }
            | Refusal::BufferRequired { .. }
            | Refusal::DeskBlocked { .. }
            | Refusal::DeskAssigned
            | Refusal::DeskInactive
    )
}
