//! The audit log for administrators: listing ledger records and verifying their hash chain.

use mesto_booking::model::{
    AccountEvent, Break, Desk, EventKind, Hall, LedgerHead, LedgerRecord, NewTerm, RemovalTarget,
    User, Walked,
};
use mesto_booking::query::{AuditFilter, LedgerPosition, MAX_WALKED, Page};
use mesto_booking::rules::memberships::terms::{plan_grant, team_grant};
use mesto_booking::values::{Added, BookingId, Month, Name, Slug, TimeZoneName};
use mesto_booking::{Actor, query};

use crate::shared::{Admin, Consistency, Failure, Indexed, ListedBooking, ReadView, boxed};
use crate::use_cases::Service;
use crate::use_cases::accounts::user_list::user_named;

/// The filter and cursor of a list of audit records.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AuditQuery {
    /// About this space, by id or slug.
    pub space: Option<String>,
    /// Only the actions of this actor.
    pub actor: Option<ActorFilter>,
    /// About this booking.
    pub booking: Option<BookingId>,
    /// About this account, by id or email.
    pub account: Option<String>,
    /// Only records of this kind.
    pub kind: Option<String>,
    /// From this log index on.
    pub from: Option<u64>,
    /// Up to this log index.
    pub to: Option<u64>,
    /// The position of the last record that was examined for the previous page.
    pub before: Option<LedgerPosition>,
    pub limit: usize,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ActorFilter {
    /// A user, by id or email.
    User(String),
    /// The holder of the operator's token.
    Operator,
    /// The cluster itself.
    System,
}

/// A record with the current data needed to show it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShownRecord {
    pub record: LedgerRecord,
    /// The actor's current account.
    pub user: Option<User>,
    /// The account that it was about, as it is now.
    pub account: Option<User>,
    /// The time zone of its space.
    pub time_zone: Option<TimeZoneName>,
    /// The short name and the name of its space.
    pub space: Option<(Slug, Name)>,
    /// The name of the hall that was changed.
    pub hall: Option<Name>,
    /// The desk that it was about, as it is now.
    pub desk: Option<Desk>,
    /// The booking that it was about, as it is now.
    pub booking: Option<ListedBooking>,
    /// The name of the plan or the team that it is about.
    pub plan_or_team: Option<Name>,
}

/// How far the chain is proven.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Proof {
    /// The walk's position, or the break that stopped it.
    pub walked: Result<Walked, Break>,
    /// Whether that is the end of the ledger.
    pub complete: bool,
    /// The end of the ledger according to its stored head.
    pub head: LedgerHead,
}

impl Service {
    /// Returns a page of audit records, newest first, with the cursor of the next page.
    ///
    /// # Errors
    /// Fails if the space or the user is not known.
    #[boxed]
    pub async fn audit(
        &self,
        admin: &Admin,
        consistency: Consistency,
        wanted: &AuditQuery,
    ) -> Result<Indexed<Page<ShownRecord, LedgerPosition>>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| list(view, admin, wanted))
            .await?
            .transpose()
    }

    /// Recomputes the chain from the position that an earlier walk has reached, over a bounded
    /// number of records.
    ///
    /// # Errors
    /// Fails if the state is not available at that consistency. A broken chain is a result, not an
    /// error.
    #[boxed]
    pub async fn verify_ledger(
        &self,
        admin: &Admin,
        consistency: Consistency,
        from: Walked,
    ) -> Result<Indexed<Proof>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            let head = query::head(view.store);
            match query::walk(view.store, from, MAX_WALKED) {
                Ok((walked, complete)) => Proof { walked: Ok(walked), complete, head },
                Err(broken) => Proof { walked: Err(broken), complete: false, head },
            }
        })
        .await
    }
}

pub(super) fn list(
    view: &ReadView<'_>,
    admin: &Admin,
    wanted: &AuditQuery,
) -> Result<Page<ShownRecord, LedgerPosition>, Failure> {
    let filter = filter_of(view, wanted)?;
    let page = query::audit(view.store, &filter, wanted.before, wanted.limit);
    let items = page.items.into_iter().map(|record| show(view, admin, record)).collect();
    Ok(Page { items, next: page.next })
}

/// Looks up the space and the people that a query names.
pub(super) fn filter_of(view: &ReadView<'_>, wanted: &AuditQuery) -> Result<AuditFilter, Failure> {
    let space = match &wanted.space {
        None => None,
        Some(name) => {
            let space = query::space_by_id_or_slug(view.store, name);
            Some(space.ok_or(Failure::NotFound("space"))?.id)
        }
    };
    let actor = match &wanted.actor {
        None => None,
        Some(ActorFilter::Operator) => Some(Actor::Operator),
        Some(ActorFilter::System) => Some(Actor::System),
        Some(ActorFilter::User(name)) => {
            let user = user_named(view, name).ok_or(Failure::NotFound("user"))?;
            Some(Actor::Member(user.id))
        }
    };
    let account = match &wanted.account {
        None => None,
        Some(name) => Some(user_named(view, name).ok_or(Failure::NotFound("user"))?.id),
    };

    Ok(AuditFilter {
        account,
        space,
        actor,
        booking: wanted.booking,
        kind: wanted.kind.clone(),
        from: wanted.from,
        to: wanted.to,
    })
}

/// Adds the current state of everything that a record refers to.
pub(super) fn show(view: &ReadView<'_>, admin: &Admin, record: LedgerRecord) -> ShownRecord {
    let space =
        record.event.space.and_then(|id| query::space(view.store, id)).map(|space| space.details);
    let user = match record.event.actor {
        Actor::Member(user) => query::user(view.store, user),
        Actor::Operator | Actor::System => None,
    };

    let kind = &record.event.kind;
    let account = kind.account();
    let (hall, desk) = hall_and_desk(view, kind);
    let booking = kind.booking().and_then(|id| query::booking(view.store, id));
    let plan_or_team = plan_or_team(view, kind);

    ShownRecord {
        booking: booking.map(|booking| ListedBooking {
            user: query::user(view.store, booking.user),
            shown: view.show(&booking, admin.actor()),
        }),
        plan_or_team,
        user,
        account: account.and_then(|user| query::user(view.store, user)),
        time_zone: space.as_ref().map(|space| space.time_zone.clone()),
        space: space.map(|space| (space.slug, space.name)),
        hall: hall.map(|hall| hall.name),
        desk,
        record,
    }
}

/// Returns the hall or the desk that an event is about.
fn hall_and_desk(view: &ReadView<'_>, kind: &EventKind) -> (Option<Hall>, Option<Desk>) {
    match *kind {
        EventKind::HallChanged { hall }
        | EventKind::Archived(RemovalTarget::Hall(hall))
        | EventKind::Restored(RemovalTarget::Hall(hall)) => (query::hall(view.store, hall), None),
        EventKind::DeskChanged { desk }
        | EventKind::Booked { desk, .. }
        | EventKind::Moved { to_desk: desk, .. }
        | EventKind::Cancelled { desk, .. }
        | EventKind::CheckedIn { desk, .. }
        | EventKind::Identity(
            AccountEvent::DeskAssigned { desk, .. }
            | AccountEvent::DeskUnassigned { desk, .. }
            | AccountEvent::AssignmentDatesChanged { desk, .. }
            | AccountEvent::DeskReleased { desk, .. }
            | AccountEvent::DeskTakenBack { desk, .. },
        )
        | EventKind::Archived(RemovalTarget::Desk(desk))
        | EventKind::Restored(RemovalTarget::Desk(desk)) => (None, query::desk(view.store, desk)),
        _ => (None, None),
    }
}

/// Returns the name of the plan or the team that an event is about.
fn plan_or_team(view: &ReadView<'_>, kind: &EventKind) -> Option<Name> {
    match *kind {
        EventKind::Identity(
            AccountEvent::PlanSaved { plan }
            | AccountEvent::PlanSet { plan: Some(plan), .. }
            | AccountEvent::NextPlanSet { plan: Some(plan), .. }
            | AccountEvent::MembershipDatesChanged {
                term: Added(Some(NewTerm::Plan { plan: Some(plan), .. })),
                ..
            },
        ) => plan_grant(view.store, plan, Month::LAST).map(|grant| grant.name),
        EventKind::Identity(
            AccountEvent::TeamSaved { team, .. }
            | AccountEvent::MembershipDatesChanged {
                term: Added(Some(NewTerm::Team { team: Some(team), .. })),
                ..
            }
            | AccountEvent::TeamDeleted { team }
            | AccountEvent::TeamSet { team: Some(team), .. }
            | AccountEvent::NextTeamSet { team: Some(team), .. }
            | AccountEvent::TeamInvitationMade { team, .. }
            | AccountEvent::TeamInvitationRemoved { team, .. },
        ) => team_grant(view.store, team, Month::LAST).map(|grant| grant.name),
        _ => None,
    }
}
