//! Law 3: a person who was told of a booking is told of its changes, and the last email describes its state.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use mesto_booking::{Instant, accounts::account::UserStatus, bookings::booking::Booking, query};
use mesto_service::mail::Email;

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
    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&world.app, Arc::clone(&transport) as _);
    tokio::time::sleep(Duration::from_secs(5)).await;
    leader.end().await;
    let sent = std::mem::take(&mut *transport.taken.lock());
    world.log.push(format!("{} emails are sent", sent.len()));
    for sent in sent {
        let holds =
            !sent.text.contains("Reason: ") || sent.subject.starts_with("Booking cancelled");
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
        if user.is_none_or(|user| user.status == UserStatus::Erased)
            || describes(world, last, &booking)
        {
            continue;
        }
        let is_guest = *to == email("gwen");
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
    !is_removal
        && has_time("DTSTART", booking.interval.starts())
        && has_time("DTEND", booking.interval.ends())
        && email.subject.contains(&format!(": {}, ", desk.label))
}
