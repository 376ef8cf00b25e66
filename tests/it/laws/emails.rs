//! Law 3: whoever was told of a booking is told of its changes, and the last email has its state.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use jiff::Timestamp;
use mesto_booking::model::{Attendee, Booking, Series, UserStatus};
use mesto_booking::values::{LocalDate, MINUTE_MS, SeriesId};
use mesto_booking::{Instant, query};
use mesto_service::shared::Schedule;
use mesto_service::use_cases::Email;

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
    /// The series in which a date that is over has been corrected.
    corrected: BTreeSet<SeriesId>,
    /// Who has had an email about which action.
    told: BTreeSet<(String, u64)>,
    pub(super) tokens: BTreeMap<String, String>,
}

impl Inbox {
    /// For a booking that is corrected after it is over. Its emails were true when it took place.
    pub(super) fn forget(&mut self, booking: &Booking) {
        self.0.retain(|(id, _), _| *id != booking.id.to_string());
        self.1.corrected.extend(booking.series);
    }
}

/// A property of an email's first calendar message.
fn property<'a>(email: &'a Email, name: &str) -> Option<&'a str> {
    let (calendar, _) = email.calendars.first()?;
    calendar.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(':'))
}

/// Names the desk of an event as a subject would, which has room for only one booking.
fn summary_of(message: &str) -> String {
    let unfolded = icalendar::parser::unfold(message);
    let summary = unfolded.lines().find_map(|line| line.strip_prefix("SUMMARY:"));
    format!(": {}", summary.expect("a summary").replace("\\,", ","))
}

/// The rows above a booking's link, or else the whole text.
fn text_about(email: &Email, booking: &str) -> String {
    let paragraphs: Vec<_> = email.text.split("\n\n").collect();
    let rows = paragraphs.windows(2).find(|pair| pair[1].ends_with(booking));
    rows.map_or(email.text.as_str(), |pair| pair[0]).to_owned()
}

async fn run_mailer(world: &World) -> Vec<Email> {
    world.app.service.recheck_bookings().await;
    while world.app.service.roll_series().await {}

    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&world.app, Arc::clone(&transport) as _);
    tokio::time::sleep(Duration::from_secs(5)).await;
    leader.end().await;
    std::mem::take(&mut *transport.taken.lock())
}

/// Runs the mailer, which is off between these steps, so that emails are also written late.
pub(super) async fn read_mail(world: &mut World) -> Checked {
    let mut sent = run_mailer(world).await;

    // The fourth email about a booking within a minute waits for further changes.
    let waiting = world.app.look(|store| query::failed_emails(store, None, 100)).items;
    let soon = world.now().plus_ms(MINUTE_MS);
    let retries = waiting.iter().filter_map(|email| email.retry_at);
    if let Some(due) = retries.filter(|due| *due <= soon).max() {
        world.wait_until(due).await;
        sent.extend(run_mailer(world).await);
    }

    world.log.push(format!("{} emails are sent", sent.len()));
    for sent in sent {
        let holds = !sent.text.contains("Reason: ")
            || sent.calendars.iter().any(|(_, method)| *method == "CANCEL")
            || sent.text.contains("the waitlist could not book it for you")
            || sent.text.contains("closed this place while your booking is running")
            // A series that stops says why. Its event stays, with the dates that it has had.
            || sent.text.contains("No further dates of this series are booked")
            || [
                "Booking cancelled",
                "Invitation cancelled",
                "Request declined",
                "Change not approved",
                "Closed at that time",
            ]
            .iter()
            .any(|it| sent.subject.starts_with(it));
        Law::Emails.require(
            holds,
            "an email has the reason of a later cancellation",
            &sent.text,
        )?;
        for (message, _) in &sent.calendars {
            let events = message.matches("BEGIN:VEVENT").count();
            Law::Emails.require(events == 1, "a calendar message has several events", message)?;
        }
        let is_first = world.inbox.1.told.insert((sent.to.clone(), world.action_of(&sent)));
        Law::Emails.require(
            is_first,
            "one action sends a person two emails",
            (&sent.to, &sent.text),
        )?;

        let calendars = &mut world.inbox.1;
        calendars.apps.entry(sent.to.clone()).or_default().take(&sent);
        if let Some((_, rest)) = sent.text.split_once("/attendance?token=") {
            calendars.tokens.insert(
                sent.to.clone(),
                rest.chars().take_while(|it| !it.is_whitespace()).collect(),
            );
        }
        for message in &sent.calendars {
            let alone = Email { calendars: vec![message.clone()], ..sent.clone() };
            let id = property(&alone, "UID").and_then(|uid| uid.split_once('.'));
            if let Some((booking, _)) = id.filter(|(id, _)| id.starts_with("bkg_")) {
                let booking = booking.to_owned();
                let subject = if sent.calendars.len() == 1 && !sent.subject.ends_with(" more") {
                    sent.subject.clone()
                } else {
                    summary_of(&message.0)
                };
                let part = Email { subject, text: text_about(&sent, &booking), ..alone };
                world.inbox.0.insert((booking, sent.to.clone()), part);
            }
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

/// Each calendar that has a series has exactly its recipient's booked dates, and none twice.
fn check_series(world: &World) -> Checked {
    let all = world.bookings();
    for id in BTreeSet::from_iter(all.iter().filter_map(|booking| booking.series)) {
        let (series, dates) = world.app.look(|store| query::series(store, id)).expect("a series");
        for (address, app) in &world.inbox.1.apps {
            check_calendar(world, address, app, &series, &dates)?;
        }
    }
    Ok(())
}

fn check_calendar(
    world: &World,
    address: &str,
    app: &CalendarApp,
    series: &Series,
    dates: &[Booking],
) -> Checked {
    let host = world.name_of(series.user).and_then(|name| world.user(name).email);
    let Some(host) = host.filter(|_host| dates.iter().all(|date| !date.is_anonymous())) else {
        return Ok(());
    };
    let is_host = host.as_str() == address;
    let listed = |date: &Booking| {
        let mut attendees = world.app.look(|store| query::attendees(store, date)).into_iter();
        attendees.find(|one| one.person.email.as_ref().is_some_and(|own| own.as_str() == address))
    };

    // A series is in a calendar as its parts, and as the dates that have left those.
    let ids =
        Vec::from_iter(dates.iter().map(|date| date.id.to_string()).chain([series.id.to_string()]));
    let events = app.events.iter().filter(|(uid, _)| ids.iter().any(|id| uid.starts_with(id)));
    let events = Vec::from_iter(events.map(|(_, (_, occurrences))| occurrences));
    // An attendee who is on no date has been erased.
    if events.is_empty() || !is_host && dates.iter().all(|date| listed(date).is_none()) {
        return Ok(());
    }

    // The attendees of a past date are erased in time, and its event stays. An event has one status
    // for all its dates, which is that of the upcoming ones.
    let now = timestamp(world.now());
    let has_past = is_host && !world.inbox.1.corrected.contains(&series.id);
    let compared = |starts: Timestamp, ends: Timestamp, is_tentative: bool| {
        (has_past || ends > now).then_some((starts, ends, is_tentative && ends > now))
    };
    let own = dates.iter().filter(|date| {
        date.is_active() && (is_host || listed(date).is_some_and(|one| one.is_invited()))
    });
    let mut own = Vec::from_iter(own.filter_map(|date| {
        compared(
            timestamp(date.interval.starts()),
            timestamp(date.interval.ends()),
            date.is_tentative(),
        )
    }));

    let intent = series.intent.as_ref().expect("an intent");
    let is_undecided = |starts: Timestamp| {
        let at = Instant::from_ms(starts.as_millisecond().unsigned_abs());
        let day: LocalDate = world.date_of(at).to_string().parse().expect("a date");
        day > intent.booked_until
            && intent.has_undecided_days()
            && own.iter().all(|date| date.0 != starts)
    };
    let shown = events.into_iter().flatten().filter(|date| !is_undecided(date.starts));

    // Nobody is emailed when a date ends early, so calendars keep the end that was planned.
    let real_end = |starts: Timestamp, ends: Timestamp| {
        let mut begun = dates.iter().filter(|date| date.is_active() && starts <= now);
        let date = begun.find(|date| timestamp(date.interval.starts()) == starts);
        date.map_or(ends, |date| ends.min(timestamp(date.interval.ends())))
    };
    let mut shown = Vec::from_iter(shown.filter_map(|date| {
        compared(date.starts, real_end(date.starts, date.ends), date.is_tentative)
    }));

    own.sort();
    shown.sort();
    world.coverage.note("email of", if is_host { "a series" } else { "an invitation to a series" });
    Law::Emails.require(
        own == shown,
        "a calendar has other dates than its series",
        (address, series.id, &own, &shown),
    )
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
    let schedule = Schedule::of(&space).expect("a time zone");
    let is_open = schedule.is_open_despite(booking.overrides(), booking.interval);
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
