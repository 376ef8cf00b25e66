//! Law 3: a person who was told of a booking is told of its changes, and the last email describes
//! its state.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use mesto_booking::{
    Instant, accounts::account::UserStatus, bookings::booking::Booking,
    meetings::attendee::Attendee, query,
};
use mesto_service::{mail::Email, spaces::schedule::Schedule};

use super::{
    Checked, Law,
    world::{World, email, timestamp},
};
use crate::api::mail::{Leader, MockTransport, calendar_app::CalendarApp};

/// The last email about each booking that each address got.
#[derive(Default)]
pub(super) struct Inbox(BTreeMap<(String, String), Email>, pub(super) Calendars);

/// The calendar of each address, and the token of the last invitation that it got.
#[derive(Default)]
pub(super) struct Calendars {
    apps: BTreeMap<String, CalendarApp>,
    pub(super) tokens: BTreeMap<String, String>,
}

fn property<'a>(email: &'a Email, name: &str) -> Option<&'a str> {
    let (calendar, _) = email.calendar.as_ref()?;
    calendar.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'))
}

/// Runs the mailer, which is off between these steps, so that emails are also written late.
pub(super) async fn read_mail(world: &mut World) -> Checked {
    world.app.service.review_bookings().await;
    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&world.app, Arc::clone(&transport) as _);
    tokio::time::sleep(Duration::from_secs(5)).await;
    leader.end().await;
    let sent = std::mem::take(&mut *transport.taken.lock());
    world.log.push(format!("{} emails are sent", sent.len()));
    for sent in sent {
        let holds = !sent.text.contains("Reason: ")
            || property(&sent, "METHOD") == Some("CANCEL")
            || ["Booking cancelled", "Request declined", "Change not approved"]
                .iter()
                .any(|it| sent.subject.starts_with(it));
        Law::Emails.require(
            holds,
            "an email has the reason of a later cancellation",
            &sent.text,
        )?;
        let calendars = &mut world.inbox.1;
        calendars.apps.entry(sent.to.clone()).or_default().take(&sent);
        if let Some((_, rest)) = sent.text.split_once("/attendance?token=") {
            calendars.tokens.insert(
                sent.to.clone(),
                rest.chars().take_while(|it| !it.is_whitespace()).collect(),
            );
        }
        let id = property(&sent, "UID").and_then(|uid| uid.split_once('.'));
        if let Some((booking, _)) = id.filter(|(id, _)| id.starts_with("bkg_")) {
            world.inbox.0.insert((booking.to_owned(), sent.to.clone()), sent);
        }
    }
    check_series(world)?;
    for ((id, to), last) in &world.inbox.0 {
        let booking = world
            .app
            .look(|store| query::booking(store, id.parse().expect("an id")))
            .expect("a booking");
        // Erasing an account erases the addresses of its user and of their guests.
        let user = world.name_of(booking.user).map(|name| world.user(name));
        let is_requester = to.starts_with("client");
        if !is_requester && user.is_none_or(|user| user.status == UserStatus::Erased) {
            continue;
        }
        let is_guest = is_requester || *to == email("gwen");
        if !is_guest && world.name_of(booking.user).map(email).as_ref() != Some(to) {
            check_attendee(world, last, &booking)?;
            continue;
        }
        if describes(world, last, &booking) {
            continue;
        }
        let shown = world.get("ada", format!("/bookings/{id}")).await?;
        let host_knows = is_guest && booking.is_active() && shown.body["guest"]["emailed"] != true;
        let event = if booking.released_at.is_some() {
            "release"
        } else if booking.is_active() {
            "change"
        } else {
            "cancellation"
        };
        let kind =
            format!("a {} is not told of a {event}", if is_guest { "guest" } else { "member" });
        Law::Emails.require(host_knows, kind, (to, &last.subject, shown.text))?;
    }
    Ok(())
}

/// Each calendar that has a series has exactly its recipient's dates, and nobody's has a date
/// twice.
fn check_series(world: &World) -> Checked {
    let all = world.bookings();
    for (address, app) in &world.inbox.1.apps {
        for (uid, (_, shown)) in app.events.iter().filter(|(uid, _)| uid.starts_with("srs_")) {
            let dates = Vec::from_iter(
                all.iter()
                    .filter(|it| it.series.is_some_and(|id| uid.starts_with(&id.to_string()))),
            );
            let host =
                dates.iter().find_map(|it| world.name_of(it.user)).map(|name| world.user(name));
            let Some(host) =
                host.and_then(|it| it.email).filter(|_| dates.iter().all(|it| !it.is_anonymous()))
            else {
                continue;
            };
            let listed = |it: &Booking| {
                let attendees = world.app.look(|store| query::attendees(store, it));
                attendees
                    .into_iter()
                    .find(|it| it.person.email.as_ref().is_some_and(|it| it.as_str() == address))
            };
            let is_host = host.as_str() == address;
            // An attendee who is on no date has been erased.
            if !is_host && dates.iter().all(|it| listed(it).is_none()) {
                continue;
            }
            let own = dates.iter().filter(|it| {
                it.is_active() && (is_host || listed(it).is_some_and(|it| it.is_invited()))
            });
            let is_tentative = |it: &Booking| it.is_pending() || it.unavailable.is_some();
            let own = own.map(|it| {
                (timestamp(it.interval.starts()), timestamp(it.interval.ends()), is_tentative(it))
            });
            // The attendees of a past date are erased in time, and its event stays.
            let is_ahead = |it: &(_, _, _)| is_host || it.1 > timestamp(world.now());
            let own = BTreeSet::from_iter(own.filter(is_ahead));
            let shown = BTreeSet::from_iter(
                shown.iter().map(|it| (it.starts, it.ends, it.is_tentative)).filter(is_ahead),
            );
            world
                .coverage
                .note("email of", if is_host { "a series" } else { "an invitation to a series" });
            Law::Emails.require(
                own == shown,
                "a calendar has other dates than its series",
                (address, &own, &shown),
            )?;
        }
        let series_date = all.iter().find(|it| {
            it.series.is_some() && app.events.keys().any(|uid| uid.starts_with(&it.id.to_string()))
        });
        Law::Emails.require(
            series_date.is_none(),
            "a date of a series is an event of its own",
            (address, series_date),
        )?;
    }
    Ok(())
}

/// An attendee's calendar has the meeting as it is, unless they have left it or the organiser knows
/// that they were not told.
fn check_attendee(world: &World, last: &Email, booking: &Booking) -> Checked {
    let attendees = world.app.look(|store| query::attendees(store, booking));
    let is_recipient =
        |it: &&Attendee| it.person.email.as_ref().is_some_and(|it| it.as_str() == last.to);
    // An attendee who is not found has been erased.
    let holds = attendees.iter().find(is_recipient).is_none_or(|it| {
        if it.is_invited() {
            describes(world, last, booking)
                || it.user.is_none() && (it.missed_change || !it.emailed)
        } else {
            property(last, "METHOD") == Some("CANCEL")
        }
    });
    Law::Emails.require(
        holds,
        "an attendee's calendar is out of date",
        (&last.to, &last.subject, booking, &attendees),
    )
}

fn describes(world: &World, email: &Email, booking: &Booking) -> bool {
    let is_removal = property(email, "METHOD") == Some("CANCEL");
    if !booking.is_active() {
        return is_removal;
    }
    let has_time = |name, at: Instant| {
        property(email, name) == Some(&timestamp(at).strftime("%Y%m%dT%H%M%SZ").to_string())
    };
    let desk = world.app.look(|store| query::desk(store, booking.desk)).expect("a desk");
    let space = world.app.look(|store| query::space_at_desk(store, &desk)).expect("a space");
    let is_open = Schedule::of(&space).expect("a time zone").is_open_throughout(booking.interval);
    let notes = [
        ("a desk out of service", "is out of service", !desk.active),
        ("a closed time", "space is closed", desk.active && !is_open),
    ];
    let is_warned = notes.iter().all(|(case, text, holds)| {
        if *holds && email.text.contains(text) {
            world.coverage.note("email of", case);
        }
        email.text.contains(text) == *holds
    });
    // An edit leaves a booking alone that has ended, and one that has begun may be told or not.
    let is_past = booking.interval.ends() <= world.now();
    !is_removal
        && (is_warned || booking.interval.starts() <= world.now())
        && (booking.hold.is_some()
            || (booking.is_pending() || booking.unavailable.is_some())
                == (property(email, "STATUS") == Some("TENTATIVE")))
        && has_time("DTSTART", booking.interval.starts())
        && has_time("DTEND", booking.interval.ends())
        && (is_past && desk.label.as_str().starts_with("F-")
            || [':', '·']
                .iter()
                .any(|mark| email.subject.contains(&format!("{mark} {}, ", desk.label))))
}
