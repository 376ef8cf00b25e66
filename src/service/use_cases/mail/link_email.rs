//! Short emails that link to a page.
//!
//! They are about a team invitation, a pass, a request for staff to decide, a visitor who has come,
//! a group, a member's notice, access, or a change of security.

use mesto_booking::model::{
    AccountEvent, Booking, Event, EventKind, MAX_AGE_MS, Meeting, Pass, Role, Topic, Unit, User,
    UserStatus,
};
use mesto_booking::rules::statements::names;
use mesto_booking::values::{BookingId, LocalDate, Name, TimeZoneName, UserId, text};
use mesto_booking::{Actor, Interval, query};

use super::{
    TokenEmail,
    access_email::AccessEmail,
    booking_email::new_rules_for,
    booking_event::has_proven_authors,
    i18n::Texts,
    plan::Recipient,
    quoting::{Quoted, UserText},
    section::Section,
    security_email::SecurityEmail,
};
use crate::shared::ReadView;
use crate::use_cases::OrganisedGroup;
use crate::use_cases::memberships::balances::today_for;

#[derive(Debug, Clone)]
pub(crate) enum LinkEmail {
    /// It quotes only the team's name, which an administrator chose, because the address may be
    /// anybody's.
    TeamInvitation(Name),
    Pass(Pass),
    /// A booking that staff are to look at. It quotes nothing that the requester has written.
    Request {
        /// The Fluent id of its text, and the path of its link.
        id: &'static str,
        path: String,
        place: String,
        interval: Interval,
        time_zone: TimeZoneName,
    },
    /// The name of a visitor or attendee, if it may be quoted.
    Arrival(Option<Quoted>),
    /// An attendee has declined a meeting.
    Declined {
        name: Option<Quoted>,
        when: (Interval, TimeZoneName),
        /// Whether the later dates of its series are declined too.
        is_series: bool,
        path: String,
    },
    /// For an organiser without a seat.
    Group(OrganisedGroup),
    /// For an administrator: a member has given notice, or has deleted their account.
    Notice {
        member: UserId,
        name: Option<Quoted>,
        last_day: LocalDate,
        is_erased: bool,
    },
    Security(SecurityEmail),
    Access(AccessEmail),
}

/// An email with its recipient: the account that it counts for, and the address.
type Addressed = (UserId, text::Email, LinkEmail);

impl LinkEmail {
    /// The email that an event calls for, while its invitation or pass is there.
    pub(super) fn of(view: &ReadView<'_>, event: &Event) -> Option<(Recipient, Self)> {
        let (user, address, email) = Self::addressed(view, event)?;

        let account = query::user_by_email(view.store, &address);
        // A manager can invite one address again and again, so invitations count towards the rate
        // limit of unverified addresses.
        let is_verified = !matches!(email, LinkEmail::TeamInvitation(_))
            && account.is_some_and(|account| account.email_verified_at.is_some());
        Some((Recipient { has_account: true, user, address, is_verified }, email))
    }

    fn addressed(view: &ReadView<'_>, event: &Event) -> Option<Addressed> {
        match event.kind {
            EventKind::Identity(AccountEvent::TeamInvitationMade { team, invitation }) => {
                let invitation = query::team_invitation(view.store, invitation)
                    .filter(|invitation| invitation.is_open(view.store, view.now))?;
                let email = LinkEmail::TeamInvitation(query::team(view.store, team)?.name);
                Some((invitation.invited_by, invitation.email, email))
            }
            // An invitation is sent for as long as it is open. All other emails go stale.
            _ if view.now > event.at.plus_ms(MAX_AGE_MS) => None,
            EventKind::Identity(AccountEvent::PassGiven { user, pass }) => {
                let to = query::user(view.store, user)?.email?;
                Some((user, to, LinkEmail::Pass(query::pass(view.store, user, pass)?)))
            }
            EventKind::Identity(AccountEvent::NoticeEmailDue { user, admin, .. }) => {
                notice(view, user, admin)
            }
            EventKind::Identity(ref what)
                if let Some((to, email)) = AccessEmail::of(view, what) =>
            {
                Some((to.id, to.email?, LinkEmail::Access(email)))
            }
            EventKind::StaffEmailDue { booking, user } => staff_request(view, event, booking, user),
            EventKind::VisitorArrived { visitor } => {
                let visitor = query::visitor(view.store, visitor)?;
                arrival(view, visitor.host?, UserText::new(visitor.person.name, true))
            }
            EventKind::AttendeeArrived { booking, number } => {
                let booking = query::booking(view.store, booking)?;
                let listed = view.details(&booking, Actor::Member(booking.user)).attendees;
                let attendee = listed
                    .iter()
                    .find(|attendee| attendee.number == number && attendee.is_invited())?;
                let name =
                    UserText::new(attendee.person.label(), has_proven_authors(view, &booking));
                arrival(view, booking.user, name)
            }
            EventKind::AttendeeDeclined { booking, number, .. } => {
                decline(view, &query::booking(view.store, booking)?, number)
            }
            EventKind::OrganiserEmailDue { group } => {
                let group = OrganisedGroup::of(view, group)?;
                let user = query::user(view.store, group.group.organiser)?;
                if query::preferences(view.store, user.id).silent.contains(&Topic::Booked) {
                    return None;
                }
                Some((user.id, user.email?, LinkEmail::Group(group)))
            }
            _ => {
                let (user, email) = SecurityEmail::of(view, event)?;
                Some((user, query::user(view.store, user)?.email?, LinkEmail::Security(email)))
            }
        }
    }

    /// `frame` has the recipient, the id and the brand.
    pub(super) fn section(&self, frame: &TokenEmail, public_url: &str) -> Section {
        match self {
            LinkEmail::TeamInvitation(team) => frame.link_section(
                "team-invitation",
                public_url,
                "/team",
                &[("team", team.as_str())],
            ),
            LinkEmail::Request { id, path, place, interval, time_zone } => {
                let when = super::render::when_in(frame.language, *interval, time_zone);
                frame.link_section(id, public_url, path, &[("place", place), ("when", &when)])
            }
            LinkEmail::Arrival(name) => frame.link_section(
                "visitor-arrived",
                public_url,
                "/bookings",
                &[("name", name.as_ref().map_or("…", Quoted::as_str))],
            ),
            LinkEmail::Declined { name, when: (interval, zone), is_series, path } => {
                let name = name.as_ref().map_or("…", Quoted::as_str);
                let when = super::render::when_in(frame.language, *interval, zone);
                frame.link_section(
                    if *is_series { "series-declined" } else { "attendee-declined" },
                    public_url,
                    path,
                    &[("name", name), ("when", &when)],
                )
            }
            LinkEmail::Group(organised) => {
                let place = format!("{}, {}", organised.desks.join(", "), organised.space);
                let when = super::render::when_in(
                    frame.language,
                    organised.interval,
                    &organised.time_zone,
                );
                let path = format!("/groups/{}", organised.group.id);
                frame.link_section(
                    "group-booked",
                    public_url,
                    &path,
                    &[("place", &place), ("when", &when)],
                )
            }
            LinkEmail::Notice { member, name, last_day, is_erased } => {
                let name = name.as_ref().map_or("…", Quoted::as_str);
                let date = Texts::of(frame.language).date(*last_day);
                let (id, path) = if *is_erased {
                    ("member-deleted", "/admin/statement".to_owned())
                } else {
                    ("member-notice", format!("/admin/users/{member}"))
                };
                frame.link_section(id, public_url, &path, &[("name", name), ("date", &date)])
            }
            LinkEmail::Access(email) => email.section(frame, public_url),
            LinkEmail::Security(email) => email.section(frame, public_url),
            LinkEmail::Pass(pass) => {
                let summary = pass_summary(Texts::of(frame.language), pass);
                frame.link_section("pass-given", public_url, "/membership", &[("pass", &summary)])
            }
        }
    }
}

/// A pass in one line: its amount, the kinds of desk that it is for, and its last day.
fn pass_summary(texts: &Texts, pass: &Pass) -> String {
    let unit = match pass.allowance.unit {
        Unit::Days => "pass-days",
        Unit::Hours => "pass-hours",
    };
    let amount = match pass.allowance.amount {
        Some(amount) => texts.format(unit, [("count", amount.into())]),
        None => texts.get("pass-unlimited"),
    };

    let kinds = pass
        .allowance
        .kinds
        .listed()
        .map(|kind| texts.format("row-desk", [("kind", kind.name().into())]));
    let until = pass
        .expires_on
        .map(|last_day| texts.format("pass-until", [("date", texts.date(last_day).into())]));

    Vec::from_iter([amount].into_iter().chain(kinds).chain(until)).join(", ")
}

/// The email to a member of staff, while the booking needs their attention and they still manage
/// its space.
fn staff_request(
    view: &ReadView<'_>,
    event: &Event,
    booking: BookingId,
    user: UserId,
) -> Option<Addressed> {
    let booking = query::booking(view.store, booking).filter(Booking::is_active)?;
    let mut entry_events = query::events_of_entry(view.store, event.index);
    let has_lost_time = entry_events.any(|other| new_rules_for(&other.kind, &booking).is_some());

    let (id, path) = match (booking.is_pending(), booking.approved_as.as_ref()) {
        _ if has_lost_time => ("staff-time-lost", format!("/bookings/{}", booking.id)),
        (true, None) if booking.series.is_some() => ("staff-series", "/admin/requests".to_owned()),
        (true, None) => ("staff-request", "/admin/requests".to_owned()),
        (true, Some(_)) => ("staff-change", "/admin/requests".to_owned()),
        (false, _) => {
            // A booking that is not pending needs attention only if its answers have changed since
            // the approval.
            view.details(&booking, Actor::Member(user)).approved_answers?;
            ("staff-answers", format!("/bookings/{}", booking.id))
        }
    };

    let desk = query::desk(view.store, booking.desk)?;
    let space = query::space(view.store, booking.space)?.details;
    let place = format!("{}, {}", desk.label, space.name);
    let email = LinkEmail::Request {
        id,
        path,
        place,
        interval: booking.interval,
        time_zone: space.time_zone,
    };

    let is_staff = |account: &User| {
        account.is_active() && [Role::Admin, Role::FrontDesk(booking.space)].contains(&account.role)
    };
    let to = query::user(view.store, user).filter(is_staff)?.email?;
    Some((user, to, email))
}

/// The email to an administrator, while a member's last day stands.
fn notice(view: &ReadView<'_>, member: UserId, admin: UserId) -> Option<Addressed> {
    let user = query::user(view.store, member)?;
    let is_erased = user.status == UserStatus::Erased;
    let name =
        if is_erased { names::kept_name(view.store, &user) } else { Some(user.name().to_owned()) };

    let email = LinkEmail::Notice {
        member,
        name: name.and_then(|name| UserText::new(name, true).quote(true)),
        last_day: user.membership_until().or(is_erased.then(|| today_for(view, member)))?,
        is_erased,
    };
    let to = query::user(view.store, admin).filter(|it| it.is_active() && it.is_admin())?.email?;
    Some((admin, to, email))
}

/// The email to a host whose visitor or attendee has come.
fn arrival(view: &ReadView<'_>, host: UserId, name: UserText) -> Option<Addressed> {
    let host = query::user(view.store, host)?;
    let name = name.quote(host.email_verified_at.is_some());
    Some((host.id, host.email?, LinkEmail::Arrival(name)))
}

/// The email to an organiser, while the attendee's decline stands.
fn decline(view: &ReadView<'_>, booking: &Booking, number: u16) -> Option<Addressed> {
    let host = query::user(view.store, booking.user)?;
    let details = view.details(booking, Actor::Member(booking.user));
    let mut declined = details
        .attendees
        .iter()
        .filter(|attendee| !attendee.is_invited() && attendee.user != Some(host.id));
    let person = &declined.find(|attendee| attendee.number == number)?.person;

    // The email speaks of the series if the attendee has declined all its later dates too.
    let mut later =
        query::dates_with(view.store, Meeting::of(booking), number, person.email.as_ref()?);
    later.retain(|date| date.booking.is_active() && date.booking.interval > booking.interval);

    let name = UserText::new(person.label(), has_proven_authors(view, booking));
    let email = LinkEmail::Declined {
        is_series: !later.is_empty() && later.iter().all(|date| !date.attendee.is_invited()),
        name: name.quote(host.email_verified_at.is_some()),
        when: (booking.interval, details.time_zone.clone()),
        path: format!("/bookings/{}", booking.id),
    };
    Some((host.id, host.email?, email))
}
