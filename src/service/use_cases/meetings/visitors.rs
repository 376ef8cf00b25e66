//! Visitors who need no desk.

use mesto_booking::model::{Guest, MAX_DAYS_AHEAD, MeetingCommand, User, Visitor};
use mesto_booking::values::{DAY_MS, LocalDate, SpaceId, TimeZoneName, UserId, VisitorId};
use mesto_booking::{Instant, Interval, query};

use crate::shared::{
    Caller, Consistency, Failure, Indexed, Proposed, ReadView, Schedule, Write, boxed,
};
use crate::use_cases::Service;
use crate::use_cases::accounts::directory::sees_members;
use crate::use_cases::accounts::user_list::{check_recipient, user_named};
use crate::use_cases::write::outcome;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewVisitor {
    pub person: Guest,
    pub expected_at: Instant,
    /// By id or address. Without one, a member is the host themselves, and staff name none.
    pub host: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShownVisitor {
    pub visitor: Visitor,
    pub host: Option<User>,
    pub time_zone: TimeZoneName,
}

impl Service {
    /// Expects a visitor in a space, which is named by id or slug.
    #[boxed]
    pub async fn expect_visitor(
        &self,
        caller: &Caller,
        write: &Write,
        space: &str,
        wanted: &NewVisitor,
    ) -> Result<Indexed<ShownVisitor>, Failure> {
        let command = self.read(Some(caller), Consistency::Linearizable, |view| {
            let space = query::space_id(view.store, space).ok_or(Failure::NotFound("space"))?;

            // Staff may name any host, and a member only themselves.
            let is_staff = view.caller.is_some_and(|reader| reader.manages(space));
            let host = match wanted.host.as_deref().map(|name| known_host(view, space, name)) {
                None => (!is_staff).then_some(caller.user),
                Some(host) if is_staff => Some(host.ok_or(Failure::NotFound("user"))?),
                Some(host) => Some(host.filter(|id| *id == caller.user).ok_or(Failure::Forbidden)?),
            };

            if is_staff
                && let Some(name) = &wanted.host
                && let Some(named) = user_named(view, name)
            {
                check_recipient(view, name, &named)?;
            }

            let person = wanted.person.clone();
            let expected_at = wanted.expected_at;
            Ok(MeetingCommand::ExpectVisitor { space, person, host, expected_at }.into())
        });

        let proposed = self.propose_or_replay(caller.actor(), write, command.await?.value).await?;
        self.show_visitor(proposed).await
    }

    /// The visitors of a space on a date, or from today on, in order of time. Staff get all of
    /// them, and a member their own.
    #[boxed]
    pub async fn visitors(
        &self,
        caller: &Caller,
        consistency: Consistency,
        space: &str,
        date: Option<LocalDate>,
    ) -> Result<Indexed<Vec<ShownVisitor>>, Failure> {
        let read = self.read(Some(caller), consistency, |view| {
            let space =
                query::space_by_id_or_slug(view.store, space).ok_or(Failure::NotFound("space"))?;
            let schedule = Schedule::of(&space)?;
            let day = date
                .or_else(|| schedule.date_of(view.now))
                .and_then(|date| schedule.day(date))
                .ok_or(Failure::NotFound("day"))?;
            let within = if date.is_some() {
                day
            } else {
                let horizon = day.ends().plus_ms(u64::from(MAX_DAYS_AHEAD) * DAY_MS);
                Interval::new(day.starts(), horizon).unwrap_or(day)
            };

            let mut found = if view.caller.is_some_and(|reader| reader.manages(space.id)) {
                query::visitors_within(view.store, space.id, within)
            } else {
                query::visitors_of(view.store, caller.user)
            };
            found.retain(|visitor| {
                visitor.space == space.id && within.contains(visitor.expected_at)
            });
            Ok(found.into_iter().filter_map(|visitor| shown(view, visitor)).collect())
        });
        read.await?.transpose()
    }

    /// Records that a visitor has come, and tells the host.
    #[boxed]
    pub async fn check_in_visitor(
        &self,
        caller: &Caller,
        write: &Write,
        visitor: VisitorId,
    ) -> Result<Indexed<ShownVisitor>, Failure> {
        let command = MeetingCommand::CheckInVisitor { visitor };
        self.show_visitor(self.propose(caller.actor(), write, command.into()).await?).await
    }

    #[boxed]
    pub async fn remove_visitor(
        &self,
        caller: &Caller,
        write: &Write,
        visitor: VisitorId,
    ) -> Result<u64, Failure> {
        let command = MeetingCommand::RemoveVisitor { visitor };
        Ok(self.propose(caller.actor(), write, command.into()).await?.index)
    }

    /// The visitor of a proposal's outcome, once this node has applied it.
    async fn show_visitor(&self, proposed: Proposed) -> Result<Indexed<ShownVisitor>, Failure> {
        let Indexed { value: id, index } = outcome!(proposed, Visitor)?;
        self.replica
            .wait_applied(index, self.read_deadline())
            .await
            .map_err(|late| Failure::from(late).after())?;

        let found = self.read_local(|view| shown(view, query::visitor(view.store, id)?))?;
        found.found_or(Failure::NotFound("visitor"))
    }
}

/// The account that a request names as a host. Ids can be guessed, and the list of visitors shows
/// the host's name. So a caller who may not search the members names by id only themselves, or
/// somebody whose booking they can see.
fn known_host(view: &ReadView<'_>, space: SpaceId, name: &str) -> Option<UserId> {
    let user = user_named(view, name)?.id;
    let has_booked = || {
        let page =
            query::bookings_of_user(view.store, user, None, None, query::MAX_PAGE_ITEMS, view.now);
        page.items.iter().any(|booking| booking.space == space)
    };

    let is_known = name.trim().parse::<UserId>().is_err()
        || view.caller.is_some_and(|reader| reader.user == user)
        || sees_members(view)
        || has_booked();
    is_known.then_some(user)
}

pub(crate) fn shown(view: &ReadView<'_>, visitor: Visitor) -> Option<ShownVisitor> {
    Some(ShownVisitor {
        time_zone: query::space(view.store, visitor.space)?.details.time_zone,
        host: visitor.host.and_then(|id| query::user(view.store, id)),
        visitor,
    })
}
