//! Short emails that link to a page: a team invitation, a pass, a request for staff to decide, and a visitor who has come.

use super::due::has_contact;
use mesto_booking::meetings::attendee::Attendee;
use mesto_booking::memberships::allowance::Unit;
use mesto_booking::{
    Interval,
    accounts::account::{Role, User},
    bookings::booking::Booking,
    text::TimeZoneName,
};
use mesto_booking::{
    accounts::identity::Identity,
    ids::UserId,
    ledger::{Event, EventKind},
    mail::MAX_AGE_MS,
    memberships::pass::Pass,
    query,
    settings::Language,
    text::{self, Name},
};

use super::{Email, TokenEmail, i18n::Texts};
use crate::ReadView;

#[derive(Debug, Clone)]
pub(super) struct LinkEmail {
    /// The recipient's account, or the manager who invited the address.
    pub(super) user: UserId,
    pub(super) to: text::Email,
    pub(super) is_verified: bool,
    pub(super) language: Language,
    topic: Topic,
}

#[derive(Debug, Clone)]
enum Topic {
    /// It quotes only the team's name, which an administrator chose, because the address may be anybody's.
    TeamInvitation(Name),
    Pass(Pass),
    /// A pending booking. It quotes nothing that the requester has written.
    Request {
        place: String,
        interval: Interval,
        time_zone: TimeZoneName,
    },
    /// The name of a visitor or attendee.
    Arrival(String),
}

impl LinkEmail {
    /// The email that an event calls for, while its invitation or pass is there.
    pub(super) fn of(view: &ReadView<'_>, event: &Event) -> Option<Self> {
        let (user, to, topic) = match event.kind {
            EventKind::Identity(Identity::TeamInvitationMade { team, invitation }) => {
                let invitation = query::team_invitation(view.store, invitation)
                    .filter(|it| it.is_open(view.store, view.now))?;
                (
                    invitation.invited_by,
                    invitation.email,
                    Topic::TeamInvitation(query::team(view.store, team)?.name),
                )
            }
            EventKind::Identity(Identity::PassGiven { user, pass })
                if view.now <= event.at.plus_ms(MAX_AGE_MS) =>
            {
                (
                    user,
                    query::user(view.store, user)?.email?,
                    Topic::Pass(query::pass(view.store, user, pass)?),
                )
            }
            _ if view.now > event.at.plus_ms(MAX_AGE_MS) => return None,
            EventKind::StaffEmailDue { booking, user } => {
                let booking = query::booking(view.store, booking).filter(Booking::is_pending)?;
                let is_staff = |it: &User| {
                    it.is_active()
                        && [Role::Admin, Role::FrontDesk(booking.space)].contains(&it.role)
                };
                let (desk, space) = (
                    query::desk(view.store, booking.desk)?,
                    query::space(view.store, booking.space)?.details,
                );
                let (place, interval) =
                    (format!("{}, {}", desk.label, space.name), booking.interval);
                (
                    user,
                    query::user(view.store, user).filter(is_staff)?.email?,
                    Topic::Request {
                        place,
                        interval,
                        time_zone: space.time_zone,
                    },
                )
            }
            EventKind::VisitorArrived { visitor } => {
                let visitor = query::visitor(view.store, visitor)?;
                arrival(view, visitor.host?, visitor.person.name.as_str())?
            }
            EventKind::AttendeeArrived { booking, number } => {
                let attendee =
                    query::attendee(view.store, booking, number).filter(Attendee::is_invited)?;
                arrival(
                    view,
                    query::booking(view.store, booking)?.user,
                    attendee.person.label(),
                )?
            }
            _ => return None,
        };
        let account = query::user_by_email(view.store, &to);
        let language = account
            .as_ref()
            .and_then(|it| query::preferences(view.store, it.id).language);
        Some(Self {
            user,
            to,
            // A manager can invite one address again and again, so invitations count towards the rate limit of unverified addresses.
            is_verified: !matches!(topic, Topic::TeamInvitation(_))
                && account.is_some_and(|it| it.email_verified_at.is_some()),
            language: language.unwrap_or_else(|| query::settings(view.store).language),
            topic,
        })
    }

    /// `frame` has the recipient, the id and the brand.
    pub(super) fn render(&self, frame: &TokenEmail, public_url: &str) -> Email {
        match &self.topic {
            Topic::TeamInvitation(team) => frame.render_link(
                "team-invitation",
                public_url,
                "/team",
                &[("team", team.as_str())],
            ),
            Topic::Request {
                place,
                interval,
                time_zone,
            } => {
                let when = super::render::when_in(self.language, *interval, time_zone);
                frame.render_link(
                    "staff-request",
                    public_url,
                    "/admin/requests",
                    &[("place", place), ("when", &when)],
                )
            }
            Topic::Arrival(name) => frame.render_link(
                "visitor-arrived",
                public_url,
                "/bookings",
                &[("name", name)],
            ),
            Topic::Pass(pass) => {
                let texts = Texts::of(self.language);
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

/// An unverified address may be a stranger's, and gets no name that could advertise anything.
fn arrival(view: &ReadView<'_>, host: UserId, name: &str) -> Option<(UserId, text::Email, Topic)> {
    let host = query::user(view.store, host)?;
    let name = if host.email_verified_at.is_none() && has_contact(name) {
        "…"
    } else {
        name
    };
    Some((host.id, host.email?, Topic::Arrival(name.to_owned())))
}
