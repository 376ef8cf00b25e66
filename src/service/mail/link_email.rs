//! Short emails that link to a page: a team invitation, a pass, a request for staff to decide, a visitor who has come, a group,
//! and a change of security.

use mesto_booking::{
    Actor, Interval,
    accounts::{
        account::{Role, User},
        identity::AccountEvent,
    },
    bookings::booking::Booking,
    ids::UserId,
    ledger::{Event, EventKind},
    mail::{MAX_AGE_MS, Topic},
    memberships::{allowance::Unit, pass::Pass},
    query,
    text::{self, Name, TimeZoneName},
};

use super::{
    Email, TokenEmail,
    booking_event::has_proven_authors,
    i18n::Texts,
    plan::Recipient,
    quoting::{Quoted, UserText},
    security_email::SecurityEmail,
};
use crate::{ReadView, bookings::groups::OrganisedGroup};

#[derive(Debug, Clone)]
pub(super) enum LinkEmail {
    /// It quotes only the team's name, which an administrator chose, because the address may be anybody's.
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
    Security(SecurityEmail),
}

impl LinkEmail {
    /// The email that an event calls for, while its invitation or pass is there.
    pub(super) fn of(view: &ReadView<'_>, event: &Event) -> Option<(Recipient, Self)> {
        let (user, to, topic) = match event.kind {
            EventKind::Identity(AccountEvent::TeamInvitationMade { team, invitation }) => {
                let invitation = query::team_invitation(view.store, invitation)
                    .filter(|it| it.is_open(view.store, view.now))?;
                (
                    invitation.invited_by,
                    invitation.email,
                    LinkEmail::TeamInvitation(query::team(view.store, team)?.name),
                )
            }
            EventKind::Identity(AccountEvent::PassGiven { user, pass })
                if view.now <= event.at.plus_ms(MAX_AGE_MS) =>
            {
                (
                    user,
                    query::user(view.store, user)?.email?,
                    LinkEmail::Pass(query::pass(view.store, user, pass)?),
                )
            }
            _ if view.now > event.at.plus_ms(MAX_AGE_MS) => return None,
            EventKind::StaffEmailDue { booking, user } => {
                let booking = query::booking(view.store, booking).filter(Booking::is_active)?;
                let (id, path) = match (booking.is_pending(), booking.approved_as.as_ref()) {
                    (true, None) => ("staff-request", "/admin/requests".to_owned()),
                    (true, Some(_)) => ("staff-change", "/admin/requests".to_owned()),
                    (false, _) => {
                        view.details(&booking, Actor::Member(user)).approved_answers?;
                        ("staff-answers", format!("/bookings/{}", booking.id))
                    }
                };
                let is_staff = |it: &User| {
                    it.is_active()
                        && [Role::Admin, Role::FrontDesk(booking.space)].contains(&it.role)
                };
                let desk = query::desk(view.store, booking.desk)?;
                let space = query::space(view.store, booking.space)?.details;
                let place = format!("{}, {}", desk.label, space.name);
                let interval = booking.interval;
                (
                    user,
                    query::user(view.store, user).filter(is_staff)?.email?,
                    LinkEmail::Request { id, path, place, interval, time_zone: space.time_zone },
                )
            }
            EventKind::VisitorArrived { visitor } => {
                let visitor = query::visitor(view.store, visitor)?;
                arrival(view, visitor.host?, UserText::new(visitor.person.name, true))?
            }
            EventKind::AttendeeArrived { booking, number } => {
                let booking = query::booking(view.store, booking)?;
                let listed = view.details(&booking, Actor::Member(booking.user)).attendees;
                let attendee = listed.iter().find(|it| it.number == number && it.is_invited())?;
                let name =
                    UserText::new(attendee.person.label(), has_proven_authors(view, &booking));
                arrival(view, booking.user, name)?
            }
            EventKind::AttendeeDeclined { booking, number, .. } => {
                decline(view, &query::booking(view.store, booking)?, number)?
            }
            EventKind::OrganiserEmailDue { group } => {
                let group = OrganisedGroup::of(view, group)?;
                let user = query::user(view.store, group.group.organiser)?;
                let silent = query::preferences(view.store, user.id).silent;
                let to = user.email.filter(|_| !silent.contains(&Topic::Booked))?;
                (user.id, to, LinkEmail::Group(group))
            }
            _ => {
                let (user, email) = SecurityEmail::of(view, event)?;
                (user, query::user(view.store, user)?.email?, LinkEmail::Security(email))
            }
        };
        let account = query::user_by_email(view.store, &to);
        // A manager can invite one address again and again, so invitations count towards the rate limit of unverified addresses.
        let is_verified = !matches!(topic, LinkEmail::TeamInvitation(_))
            && account.is_some_and(|it| it.email_verified_at.is_some());
        Some((Recipient { has_account: true, user, address: to, is_verified }, topic))
    }

    /// `frame` has the recipient, the id and the brand.
    pub(super) fn render(&self, frame: &TokenEmail, public_url: &str) -> Email {
        match self {
            LinkEmail::TeamInvitation(team) => frame.render_link(
                "team-invitation",
                public_url,
                "/team",
                &[("team", team.as_str())],
            ),
            LinkEmail::Request { id, path, place, interval, time_zone } => {
                let when = super::render::when_in(frame.language, *interval, time_zone);
                frame.render_link(id, public_url, path, &[("place", place), ("when", &when)])
            }
            LinkEmail::Arrival(name) => frame.render_link(
                "visitor-arrived",
                public_url,
                "/bookings",
                &[("name", name.as_ref().map_or("…", Quoted::as_str))],
            ),
            LinkEmail::Declined { name, when: (interval, zone), is_series, path } => {
                let name = name.as_ref().map_or("…", Quoted::as_str);
                let when = super::render::when_in(frame.language, *interval, zone);
                frame.render_link(
                    if *is_series { "series-declined" } else { "attendee-declined" },
                    public_url,
                    path,
                    &[("name", name), ("when", &when)],
                )
            }
            LinkEmail::Group(it) => {
                let place = format!("{}, {}", it.desks.join(", "), it.space);
                let when = super::render::when_in(frame.language, it.interval, &it.time_zone);
                let path = format!("/groups/{}", it.group.id);
                frame.render_link(
                    "group-booked",
                    public_url,
                    &path,
                    &[("place", &place), ("when", &when)],
                )
            }
            LinkEmail::Security(it) => it.render(frame, public_url),
            LinkEmail::Pass(pass) => {
                let texts = Texts::of(frame.language);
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
                    .map(|it| texts.format("row-desk", [("kind", it.name().into())]));
                let until = pass
                    .expires_on
                    .map(|it| texts.format("pass-until", [("date", texts.date(it).into())]));
                let parts = Vec::from_iter([amount].into_iter().chain(kinds).chain(until));
                frame.render_link(
                    "pass-given",
                    public_url,
                    "/membership",
                    &[("pass", &parts.join(", "))],
                )
            }
        }
    }
}

fn arrival(
    view: &ReadView<'_>,
    host: UserId,
    name: UserText,
) -> Option<(UserId, text::Email, LinkEmail)> {
    let host = query::user(view.store, host)?;
    let name = name.quote(host.email_verified_at.is_some());
    Some((host.id, host.email?, LinkEmail::Arrival(name)))
}

/// The email to an organiser, while the attendee's decline stands.
fn decline(
    view: &ReadView<'_>,
    booking: &Booking,
    number: u16,
) -> Option<(UserId, text::Email, LinkEmail)> {
    let host = query::user(view.store, booking.user)?;
    let details = view.details(booking, Actor::Member(booking.user));
    let mut declined =
        details.attendees.iter().filter(|it| !it.is_invited() && it.user != Some(host.id));
    let person = &declined.find(|it| it.number == number)?.person;
    let mut later = query::dates_with(
        view.store,
        mesto_booking::meetings::invitation::Meeting::of(booking),
        number,
        person.email.as_ref()?,
    );
    later.retain(|it| it.booking.is_active() && it.booking.interval > booking.interval);
    let name = UserText::new(person.label(), has_proven_authors(view, booking));
    let email = LinkEmail::Declined {
        is_series: !later.is_empty() && later.iter().all(|it| !it.attendee.is_invited()),
        name: name.quote(host.email_verified_at.is_some()),
        when: (booking.interval, details.time_zone.clone()),
        path: format!("/bookings/{}", booking.id),
    };
    Some((host.id, host.email?, email))
}
