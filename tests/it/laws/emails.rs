//! Law 3: a person who was told of a booking is told of its changes, and the last email describes its state.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use mesto_booking::{
    Instant, accounts::account::UserStatus, bookings::booking::Booking,
    meetings::attendee::Attendee, query,
};
use mesto_service::{mail::Email, spaces::schedule::Schedule};

use super::{
    Checked, Law,
    world::{World, email, timestamp},
};
use crate::api::mail::{Leader, MockTransport};

/// The last email about each booking that each address got.
#[derive(Default)]
pub(super) struct Inbox(BTreeMap<(String, String), Email>);

fn property<'a>(email: &'a Email, name: &str) -> Option<&'a str> {
    let (calendar, _) = email.calendar.as_ref()?;
    calendar
        .lines()
        .find_map(|line| line.strip_prefix(name)?.strip_prefix(':'))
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
            || sent.subject.starts_with("Booking cancelled");
        Law::Emails.require(
            holds,
            "an email has the reason of a later cancellation",
            &sent.text,
        )?;
        if let Some((booking, _)) = property(&sent, "UID").and_then(|uid| uid.split_once('.')) {
            world
                .inbox
                .0
                .insert((booking.to_owned(), sent.to.clone()), sent);
        }
    }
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
        let kind = format!(
            "a {} is not told of a {event}",
            if is_guest { "guest" } else { "member" }
        );
        Law::Emails.require(host_knows, kind, (to, &last.subject, shown.text))?;
    }
    Ok(())
}

/// An attendee's calendar has the meeting as it is, unless they have left it or the organiser knows that they were not told.
fn check_attendee(world: &World, last: &Email, booking: &Booking) -> Checked {
    let attendees = world.app.look(|store| query::attendees(store, booking));
    let is_recipient = |it: &&Attendee| {
        it.person
            .email
            .as_ref()
            .is_some_and(|it| it.as_str() == last.to)
    };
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
    let desk = world
        .app
        .look(|store| query::desk(store, booking.desk))
        .expect("a desk");
    let space = world
        .app
        .look(|store| query::space_at_desk(store, &desk))
        .expect("a space");
    let is_open = Schedule::of(&space)
        .expect("a time zone")
        .is_open_throughout(booking.interval);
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
            || (booking.is_pending() || booking.unavailable.0.is_some())
                == (property(email, "STATUS") == Some("TENTATIVE")))
        && has_time("DTSTART", booking.interval.starts())
        && has_time("DTEND", booking.interval.ends())
        && (is_past && desk.label.as_str().starts_with("F-")
            || email.subject.contains(&format!(": {}, ", desk.label)))
}
