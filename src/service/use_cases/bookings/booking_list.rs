//! The booking list for staff, with filters, and bulk cancel.

use std::collections::BTreeSet;

use mesto_booking::model::{Approval, Booking, BookingStatus, BulkCancel, Role, User};
use mesto_booking::query::{BookingFilter, StartCursor};
use mesto_booking::values::{
    BlockId, BookingId, DeskId, HallId, Notice, TimeZoneName, UserId, ZoneId,
};
use mesto_booking::{Actor, Command, Instant, Interval, query};

use crate::shared::failure::unexpected;
use crate::shared::{
    Caller, Consistency, Failure, Indexed, ListedBooking, ReadView, Staff, Write, boxed,
};
use crate::use_cases::Service;
use crate::use_cases::accounts::user_list::user_named;
use crate::use_cases::write::outcome;

/// The filter, order and cursor of a list of bookings.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BookingList {
    /// Only bookings in this space, by id or slug.
    pub space: Option<String>,
    /// Only bookings in this hall.
    pub hall: Option<HallId>,
    /// Only bookings of this desk.
    pub desk: Option<DeskId>,
    /// Only bookings of this user, by id or email.
    pub user: Option<String>,
    /// Only bookings with this status.
    pub status: Option<BookingStatus>,
    pub approval: Option<Approval>,
    /// Only bookings that end after this.
    pub from: Option<Instant>,
    /// Only bookings that start before this.
    pub to: Option<Instant>,
    pub order: ListOrder,
    pub limit: usize,
}

/// The order of a list of bookings. Its cursor is the last booking that was examined for the
/// previous page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ListOrder {
    /// The newest first, the cancelled ones too.
    Newest(Option<BookingId>),
    /// By start. For staff: only bookings that hold a desk, within one space or one user's active ones.
    Start(Option<StartCursor>),
    /// One user's, the latest start first.
    LatestStart(Option<StartCursor>),
}

impl ListOrder {
    /// The same order, for the page that a cursor leads to.
    #[must_use]
    pub const fn continued(self, next: Next) -> Self {
        match (self, next) {
            (_, Next::Newest(before)) => Self::Newest(Some(before)),
            (Self::LatestStart(_), Next::Start(past)) => Self::LatestStart(Some(past)),
            (_, Next::Start(past)) => Self::Start(Some(past)),
        }
    }

    pub(crate) const fn direction(self) -> mesto_booking::Order {
        match self {
            Self::Start(_) => mesto_booking::Order::Ascending,
            Self::Newest(_) | Self::LatestStart(_) => mesto_booking::Order::Descending,
        }
    }
}

/// The cursor of a list of bookings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Next {
    /// Newest first.
    Newest(BookingId),
    Start(StartCursor),
}

/// Bookings of a space that are to be cancelled.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewBulkCancel {
    /// The space, by id or slug.
    pub space: String,
    /// Only bookings that overlap this interval.
    pub interval: Interval,
    /// Only in this hall.
    pub hall: Option<HallId>,
    /// Only in this zone.
    pub zone: Option<ZoneId>,
    /// Only at these desks, if there are some.
    pub desks: BTreeSet<DeskId>,
    /// A notice for the users whose bookings are cancelled.
    pub notice: Option<Notice>,
    /// Whether the desks are blocked for the interval too.
    pub block: bool,
}

/// The result of a bulk cancel.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BulkCancelled {
    /// How many bookings were cancelled.
    pub cancelled: u32,
    /// The blocks that keep the time closed.
    pub blocks: Vec<BlockId>,
    /// The time to resume from, if there is more to cancel.
    pub resume_at: Option<Instant>,
    /// The space's time zone, or UTC if a retry names a space that no longer exists under that
    /// name.
    pub time_zone: TimeZoneName,
}

impl Service {
    /// Counts the requests that await the caller's decision, up to `limit`, in this node's state.
    pub fn count_requests(&self, caller: &Caller, limit: usize) -> usize {
        let space = match caller.role {
            Role::Admin => None,
            Role::FrontDesk(space) => Some(space),
            Role::Member => return 0,
        };
        let filter =
            BookingFilter { space, approval: Some(Approval::Pending), ..BookingFilter::default() };

        let count = self.read_local(|view| {
            query::bookings_newest(view.store, &filter, None, limit, view.now).items.len()
        });
        count.map_or(0, |count| count.value)
    }

    /// Returns a page of the bookings that match the filter, with their users, and the cursor of
    /// the next page.
    ///
    /// # Errors
    /// Fails if the space or the user is not known.
    #[boxed]
    pub async fn list_bookings(
        &self,
        staff: &Staff,
        consistency: Consistency,
        wanted: &BookingList,
    ) -> Result<Indexed<(Vec<ListedBooking>, Option<Next>)>, Failure> {
        self.read(staff, consistency, |view| list(view, staff.actor(), wanted)).await?.transpose()
    }

    /// The account of a booking's user, for staff of its space.
    pub fn user_of_booking(
        &self,
        caller: &Caller,
        booking: &Booking,
    ) -> Result<Option<User>, Failure> {
        let user = self.read_local(|view| query::user(view.store, booking.user))?.value;
        if caller.manages(booking.space) { Ok(user) } else { Ok(None) }
    }

    /// Cancels as many bookings as one log entry may. If the request also blocks their desks, it
    /// cancels all of them.
    ///
    /// # Errors
    /// Fails if the space, hall, zone or a desk is not known, or all of it has passed.
    #[boxed]
    pub async fn bulk_cancel(
        &self,
        staff: &Staff,
        write: &Write,
        wanted: NewBulkCancel,
    ) -> Result<Indexed<BulkCancelled>, Failure> {
        let (proposed, time_zone) = match self.space_of(staff, &wanted.space).await {
            Ok(space) if wanted.block => {
                let cancelled = self.cancel_and_block(staff, write, space.id, &wanted).await?;
                return Ok(cancelled.map(|(blocks, cancelled)| BulkCancelled {
                    cancelled,
                    blocks,
                    resume_at: None,
                    time_zone: space.details.time_zone,
                }));
            }
            Ok(space) => {
                let command = Command::BulkCancel {
                    space: space.id,
                    bulk_cancel: BulkCancel {
                        interval: wanted.interval,
                        hall: wanted.hall,
                        zone: wanted.zone,
                        desks: wanted.desks,
                        notice: wanted.notice,
                    },
                };
                let proposed = self.propose(staff.actor(), write, command).await?;
                (proposed, space.details.time_zone)
            }
            Err(failure) => {
                // A retry gets its first reply even if the space no longer has this name.
                let utc = "UTC".parse().map_err(|_| unexpected())?;
                (self.replay_or(staff.actor(), write, failure).await?, utc)
            }
        };
        outcome!(proposed, BulkCancelled { cancelled, resume_at } => {
            BulkCancelled { cancelled, blocks: Vec::new(), resume_at, time_zone }
        })
    }
}

fn list(
    view: &ReadView<'_>,
    actor: Actor,
    wanted: &BookingList,
) -> Result<(Vec<ListedBooking>, Option<Next>), Failure> {
    let filter = filter_for(view, wanted)?;

    // A user's own index has their active bookings in order, in all spaces.
    let is_of_one_user = filter.user.is_some() && filter.status == Some(BookingStatus::Active);

    let (items, next) = match (wanted.order, filter.space) {
        (ListOrder::Newest(before), _) => {
            let page = query::bookings_newest(view.store, &filter, before, wanted.limit, view.now);
            (page.items, page.next.map(Next::Newest))
        }
        (ListOrder::Start(after), Some(space)) if !is_of_one_user => {
            let page =
                query::bookings_by_start(view.store, space, &filter, after, wanted.limit, view.now);
            (page.items, page.next.map(Next::Start))
        }
        (ListOrder::Start(_), None) if !is_of_one_user => return Err(Failure::NotFound("space")),
        (ListOrder::Start(past) | ListOrder::LatestStart(past), _) => {
            let order = wanted.order.direction();
            let page = query::history(view.store, &filter, order, past, wanted.limit, view.now);
            (page.items, page.next.map(Next::Start))
        }
    };

    let show = |booking: Booking| ListedBooking {
        user: query::user(view.store, booking.user),
        shown: view.show(&booking, actor),
    };
    Ok((items.into_iter().map(show).collect(), next))
}

/// Resolves the names in a request, and checks that the caller may list these bookings.
fn filter_for(view: &ReadView<'_>, wanted: &BookingList) -> Result<BookingFilter, Failure> {
    let space = match &wanted.space {
        None => None,
        Some(name) => {
            let space = query::space_by_id_or_slug(view.store, name);
            Some(space.ok_or(Failure::NotFound("space"))?.id)
        }
    };

    // A front desk must name its own space. A view without a caller is the operator's.
    let may_list = |caller: Caller| match space {
        None => caller.role == Role::Admin,
        Some(space) => caller.manages(space),
    };
    if !view.caller.is_none_or(may_list) {
        return Err(Failure::Forbidden);
    }

    let user = match &wanted.user {
        None => None,
        Some(name) => match (user_named(view, name), view.caller.map(|caller| caller.role)) {
            (Some(user), _) => Some(user.id),
            // A front desk must not learn who has an account, so an unknown user looks like a user
            // without bookings. `NOBODY` is not one: outside customers are its guests.
            (None, Some(Role::FrontDesk(_))) => Some(UserId::from_number(u64::MAX)),
            (None, _) => return Err(Failure::NotFound("user")),
        },
    };

    Ok(BookingFilter {
        space,
        hall: wanted.hall,
        desk: wanted.desk,
        user,
        status: wanted.status,
        approval: wanted.approval,
        from: wanted.from,
        to: wanted.to,
    })
}
