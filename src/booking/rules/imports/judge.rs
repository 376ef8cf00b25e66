//! The rules for imported rows, which `apply` and the dry run of bookings share.

use crate::model::{
    Actor, Batch, BillingChange, Booking, BookingRow, Desk, Grid, INVITATION_DAYS, ImportRow,
    Invalid, Limited, MAX_BOOKING_ROWS, MAX_MEMBER_ROWS, MAX_TEAMS, MemberRow, Payer, Placement,
    Purpose, RecordKind, Refusal, Role, RowOutcome, User,
};
use crate::rules::authorization::{account_booked_for, check_role, host_booked_for, require_admin};
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::Admitted;
use crate::rules::bookings::origin::Origin;
use crate::rules::imports::member_dates::NewDates;
use crate::rules::imports::needs_invitation;
use crate::rules::memberships::anonymous;
use crate::store::lookups::is_address_in_doubt;
use crate::store::{Store, View, keys};
use crate::values::{Added, AddedChange, DAY_MS, Instant, Interval, SpaceId, UserId, gate};

/// The change that a row requests.
pub(crate) enum RowChange<New, Old> {
    Create(New),
    Update(Old),
    Nothing,
}

/// The result of a member's row that is not refused.
pub(crate) struct MemberVerdict {
    pub(crate) change: RowChange<(), User>,
    /// Whether the member needs an invitation, and has none that is still open.
    pub(crate) is_uninvited: bool,
}

/// Checks the conditions that apply to a batch as a whole.
pub(crate) fn batch(store: &dyn Store, actor: Actor, batch: &Batch) -> Result<(), Refusal> {
    require_admin(store, actor)?;

    match batch {
        Batch::Members { rows, .. } if rows.len() <= MAX_MEMBER_ROWS => Ok(()),
        Batch::Bookings { space, schedule_revision, rows } if rows.len() <= MAX_BOOKING_ROWS => {
            let space =
                keys::SPACE.get(store, *space).ok_or(Refusal::NotFound(RecordKind::Space))?;
            let current = space.schedule_revision;
            if current == *schedule_revision {
                Ok(())
            } else {
                Err(Refusal::StaleSchedule { current })
            }
        }
        _ => Err(Refusal::BadCommand),
    }
}

/// Judges a member's row: it creates an account, updates the one with its address, or changes
/// nothing.
pub(crate) fn member(
    view: View<'_>,
    actor: Actor,
    row: &MemberRow,
    has_mail_server: bool,
) -> Result<MemberVerdict, Refusal> {
    let store = view.store;
    let user = keys::USER_BY_EMAIL.get(store, &row.email).and_then(|id| keys::USER.get(store, id));

    let old_role = user.as_ref().map_or(Role::Member, |user| user.role);
    let new_role = row.role.filter(|role| *role != old_role);
    if let Some(role) = new_role {
        check_role(store, role)?;
    }

    if let Some(plan) = row.plan
        && keys::MEMBERSHIP_PLAN.get(store, plan).is_none()
    {
        return Err(Refusal::NotFound(RecordKind::MembershipPlan));
    }

    // `Some(None)` is a team that does not exist yet, and that the row would create.
    let team = row.team.as_ref().map(|name| keys::TEAM_BY_NAME.get(store, name));
    let max_teams = MAX_TEAMS.at(view.format);
    if team == Some(None) && keys::TEAM_COUNT.get_or_default(store) >= max_teams {
        return Err(Limited::Teams.refusal(max_teams, view.format));
    }

    let dates = row.dates.as_deref();
    let new_dates = dates.map(|dates| NewDates::of(view, user.as_ref(), dates, row.plan, team));
    let new_dates = new_dates.transpose()?.unwrap_or_default();

    let Some(user) = user else {
        return Ok(MemberVerdict { change: RowChange::Create(()), is_uninvited: true });
    };

    // An old list must not bring back a member who has left since.
    let has_undated_plan = row.plan.is_some() && new_dates.of_plan.is_none();
    let has_undated_team = team.is_some() && new_dates.of_team.is_none();
    let has_end = dates.is_some_and(|dates| dates.end.is_some());
    if user.has_left() && !has_end && (has_undated_plan || has_undated_team) {
        return Err(Refusal::Invalid(Invalid::MembershipEnded));
    }

    // An importer who lost their role could neither finish the import nor undo that.
    if new_role.is_some() && actor == Actor::Member(user.id) {
        return Err(Refusal::Forbidden);
    }
    // Anybody can register an address without proving it, and would get the role that is meant for
    // its owner.
    let is_claimed =
        || user.email_verified_at.is_none() && keys::CREDENTIAL.get(store, user.id).is_some();
    if new_role.is_some_and(|role| role != Role::Member) && old_role != Role::Admin && is_claimed()
    {
        return Err(Refusal::EmailUnverified);
    }

    let differs = new_role.is_some()
        || (row.name.is_some() && row.name != user.display_name)
        || new_dates.of_plan.unwrap_or(row.plan.is_some() && row.plan != user.plan.get())
        || new_dates
            .of_team
            .unwrap_or(team.is_some_and(|team| team.is_none() || team != user.team()))
        || new_dates.has_others
        || (row.customer_ref.is_some() && row.customer_ref != user.customer_ref)
        || has_new_billing(store, row, &user)
        || (row.phone.is_some() && row.phone != user.phone);
    if differs {
        check_proven(view, &user)?;
    }

    let can_replace = has_mail_server && keys::INVITED_WITHOUT_SERVER.contains(store, user.id);
    let is_invited = has_open_invitation(view, user.id) && !can_replace;
    Ok(MemberVerdict {
        is_uninvited: needs_invitation(store, &user) && !is_invited,
        change: if differs { RowChange::Update(user) } else { RowChange::Nothing },
    })
}

fn has_new_billing(store: &dyn Store, row: &MemberRow, user: &User) -> bool {
    row.billing.as_deref().is_some_and(|billing| {
        let old = keys::BILLING.get(store, Payer::Member(user.id)).unwrap_or_default();
        BillingChange::adding(billing.clone()).applied_to(old.clone()) != old
    })
}

/// Whether a member was sent an invitation that has neither expired nor been ended.
fn has_open_invitation(view: View<'_>, user: UserId) -> bool {
    let store = view.store;
    if !keys::INVITED.contains(store, user) {
        return false;
    }
    if !gate::REPEATS_EXPIRED_INVITATIONS.is_enabled(view.format) {
        return true;
    }

    // Older formats did not record the time, but the emailed link was made then.
    let link_made_at = || {
        let hash = keys::ONE_TIME_TOKEN_OF_USER.get(store, (user, Purpose::Invitation))?;
        let token = keys::ONE_TIME_TOKEN.get(store, hash)?;
        Some(token.expires_at.minus_ms(Purpose::Invitation.ttl_ms()))
    };
    let invited_at = keys::INVITED_AT.get(store, user).or_else(link_made_at);
    invited_at.is_some_and(|at| view.now < at.plus_ms(u64::from(INVITATION_DAYS) * DAY_MS))
}

/// The importer of bookings, and the schedule that their rows were placed by.
#[derive(Clone, Copy)]
pub(crate) struct Importer {
    pub(crate) actor: Actor,
    pub(crate) space: SpaceId,
    pub(crate) schedule_revision: u32,
}

impl Importer {
    /// Judges a booking's row. A booking that is already stored passes regardless of the current
    /// rules.
    pub(crate) fn judge(
        self,
        view: View<'_>,
        row: &BookingRow,
    ) -> Result<RowChange<Admitted, Booking>, Refusal> {
        let store = view.store;
        if let Some(booking) = stored_booking(store, self.space, row)
            && has_guest_of(store, &booking, row)
        {
            return self.judge_stored(view, booking, row);
        }

        let is_out_of_service = |desk: Desk| !desk.active && !desk.is_archived();
        let is_past = row.booking.interval.ends() <= view.now
            && gate::IMPORTS_HISTORY_OF_INACTIVE_DESKS.is_enabled(view.format)
            && keys::DESK.get(store, row.booking.desk).is_some_and(is_out_of_service);
        let origin = if is_past { Origin::PastImport } else { Origin::Import };

        match self.admit(view, origin, &row.booking, row.is_guest(), row.occupied.get()) {
            Ok(admitted) => Ok(RowChange::Create(admitted)),
            // With their reasons, the refusals of a batch would not fit into a limited value.
            Err(Refusal::DeskBlocked { blocked, .. })
                if !gate::RAISES_LIMITS.is_enabled(view.format) =>
            {
                Err(Refusal::DeskBlocked { blocked, reason: None })
            }
            Err(refusal) => Err(refusal),
        }
    }

    /// Judges a row whose booking is already stored. Only its title can change.
    fn judge_stored(
        self,
        view: View<'_>,
        booking: Booking,
        row: &BookingRow,
    ) -> Result<RowChange<Admitted, Booking>, Refusal> {
        let info = || keys::booking_info::get(view.store, &booking);
        // A title is erased with its guest, and does not come back.
        let is_erased = || booking.is_guest() && info().guest.is_none();
        if row.title.is_none()
            || row.title == info().title
            || (gate::IMPORTS_GUESTS.is_enabled(view.format) && is_erased())
        {
            return Ok(RowChange::Nothing);
        }

        // Nothing would erase a title whose user is gone.
        self.check_holder(view, &row.booking, booking.is_guest())?;
        Ok(RowChange::Update(booking))
    }

    /// Checks that a row may give its user a booking or a title.
    fn check_holder(self, view: View<'_>, row: &ImportRow, is_guest: bool) -> Result<(), Refusal> {
        if row.user == UserId::NOBODY && is_guest {
            return host_booked_for(view, self.actor, Some(row.user), row.desk).map(drop);
        }
        let account = account_booked_for(view.store, self.actor, Some(row.user), row.desk)?;
        check_proven(view, &account)
    }

    /// Admits a row that is not stored yet.
    pub(crate) fn admit(
        self,
        view: View<'_>,
        origin: Origin,
        row: &ImportRow,
        is_guest: bool,
        occupied: Option<Interval>,
    ) -> Result<Admitted, Refusal> {
        self.check_holder(view, row, is_guest)?;

        let placement = Placement {
            space: self.space,
            schedule_revision: self.schedule_revision,
            interval: row.interval,
            grid: Ok(Grid { slots: row.slots }),
            // The booking window does not apply to imports.
            bookable_from: Instant::EPOCH,
            overrides_rules: Added(None),
            agreed_amount: AddedChange::default(),
            // A row names no week, so it may be as long as any week is.
            week: row.interval,
            local: row.local,
        };

        let admission = Admission::new(view, origin, row.user).for_guest(is_guest);
        let case = admission.case(row.desk, &placement)?;
        if !case.is_in(self.space) {
            return Err(Refusal::NotFound(RecordKind::Desk));
        }
        if case.is_over_a_week() {
            return Err(Refusal::TooLong);
        }
        if let Some(occupied) = occupied {
            case.occupy_only(occupied)?;
        }
        let admitted = case.admit()?;

        if row.interval.ends() > view.now {
            admission.check_people(row.desk, &placement)?;
        } else if gate::KEEPS_ANONYMOUS_CHARGES.is_enabled(view.format)
            && anonymous::hides_paid_dates(
                view.store,
                row.user,
                placement.month(),
                admitted.desk.kind(),
            )
        {
            // The sums of an anonymous month do not say which dates are paid, so this one might be
            // charged twice.
            return Err(Refusal::Invalid(Invalid::AnonymousMonth));
        }
        Ok(admitted)
    }
}

/// Refuses an account whose address is unproven. A row is meant for the owner of its address, and
/// an importer cannot vouch for each account in a file.
fn check_proven(view: View<'_>, user: &User) -> Result<(), Refusal> {
    if gate::WITHHOLDS_FROM_UNPROVEN.is_enabled(view.format)
        && is_address_in_doubt(view.store, user)
    {
        return Err(Refusal::EmailUnverified);
    }
    Ok(())
}

/// The booking by which this user has this desk for exactly this time.
fn stored_booking(store: &dyn Store, space: SpaceId, row: &BookingRow) -> Option<Booking> {
    let ImportRow { user, desk, interval, .. } = row.booking;
    let time = row.occupied.unwrap_or(interval);

    let timetable = keys::desk_timetable::get(store, space, time.starts().day(), desk);
    let taken = timetable.rows().find(|taken| taken.interval == time)?;
    keys::BOOKING.get(store, taken.booking).filter(|booking| booking.user == user)
}

/// Whether a stored booking is for the row's guest. Fields that the row omits or that have been
/// erased are not compared.
fn has_guest_of(store: &dyn Store, booking: &Booking, row: &BookingRow) -> bool {
    let Some(guest) = row.guest.as_ref() else {
        return true;
    };

    let stored = keys::booking_info::get(store, booking).guest;
    let names_match =
        stored.zip(guest.as_ref()).is_none_or(|(stored, guest)| stored.person.name == guest.name);
    booking.is_guest() && names_match
}

impl<New, Old> RowChange<New, Old> {
    pub(crate) fn outcome(&self) -> RowOutcome {
        match self {
            RowChange::Create(_) => RowOutcome::Created,
            RowChange::Update(_) => RowOutcome::Updated,
            RowChange::Nothing => RowOutcome::Unchanged,
        }
    }
}
