//! Scenario output: replies and query results as text.

use mesto_booking::model::{Block, Booking, BookingStatus, Conflict, EventKind, Quota};
use mesto_booking::rules::bookings::dry_run::{DryRun, check};
use mesto_booking::rules::bookings::judge::Verdict;
use mesto_booking::values::{DAY_MS, DeskId, EmailId, MINUTE_MS, SessionId, TokenHash};
use mesto_booking::{Instant, Interval, Outcome, Placement, Refusal, Reply, query};

use crate::{
    scenario::access::show_settings,
    scenario::story::{Line, Story},
    world::moment,
};
use std::fmt::Write as _;

impl Story {
    // Reading the state.

    pub(crate) fn events(&self, space: &str, after: u64) -> String {
        let look =
            |after, limit| query::changes_of(&self.world.store, self.space(space), after, limit);
        let all = look(after, 1_000);
        assert!(!all.more);
        // One index after the other, the same comes to light.
        let mut upto = after;
        let mut events = Vec::new();
        let mut more = true;
        while more {
            let page = look(upto, 1);
            assert!(page.upto > upto || !page.more);
            (upto, more) = (page.upto, page.more);
            events.extend(page.events);
        }
        assert_eq!((&events, upto), (&all.events, all.upto));
        let mut text = String::new();
        for event in events {
            let what = match event.kind {
                EventKind::Booked { booking, desk, interval } => {
                    format!(
                        "{} booked {} {}",
                        self.name_of(booking),
                        self.label(desk),
                        show(interval)
                    )
                }
                EventKind::Moved { booking, from_desk, from, to_desk, to } => format!(
                    "{} moved from {} {} to {} {}",
                    self.name_of(booking),
                    self.label(from_desk),
                    show(from),
                    self.label(to_desk),
                    show(to)
                ),
                EventKind::Cancelled { booking, desk, interval } => {
                    format!(
                        "{} cancelled {} {}",
                        self.name_of(booking),
                        self.label(desk),
                        show(interval)
                    )
                }
                ref waiting @ (EventKind::WaitJoined { .. }
                | EventKind::WaitLeft { .. }
                | EventKind::WaitEnded { .. }
                | EventKind::Promoted { .. }
                | EventKind::HeldFor { .. }
                | EventKind::HoldConfirmed { .. }
                | EventKind::HoldExpired { .. }) => self.event_of_waiting(waiting),
                EventKind::CheckedIn { booking, desk, interval } => format!(
                    "{} checked in {} {}",
                    self.name_of(booking),
                    self.label(desk),
                    show(interval)
                ),
                EventKind::NoShow { booking, desk, interval } => format!(
                    "{} no-show {} {}",
                    self.name_of(booking),
                    self.label(desk),
                    show(interval)
                ),
                EventKind::Imported { bookings } => format!("imported {bookings}"),
                EventKind::DeskChanged { desk } => format!("desk {}", self.label(desk)),
                EventKind::HallChanged { .. } => "hall".to_owned(),
                EventKind::SpaceChanged => "space".to_owned(),
                EventKind::Archived(_) | EventKind::Restored(_) | EventKind::Deleted(_) => {
                    event.kind.name().to_owned()
                }
                EventKind::FeedOpened { .. } | EventKind::FeedClosed { .. } => {
                    unreachable!("feeds are in no space")
                }
                EventKind::Blocked { block, desks, interval } => format!(
                    "{} blocks {} {}",
                    self.name_of_block(block),
                    self.labels(&desks),
                    show(interval)
                ),
                EventKind::Identity(what) => format!("{what:?}"),
                EventKind::Webhook(what) => format!("{what:?}"),
                kind @ (EventKind::GuestEmailDue { .. }
                | EventKind::TitleChanged { .. }
                | EventKind::CheckInUndone { .. }
                | EventKind::PlaceChanged { .. }
                | EventKind::Exception { .. }
                | EventKind::OrganiserEmailDue { .. }
                | EventKind::SeriesEmailDue { .. }
                | EventKind::AttendeeDeclined { .. }
                | EventKind::WaitEmailDue { .. }
                | EventKind::UserEmailDue { .. }
                | EventKind::TimeZoneRulesChanged { .. }
                | EventKind::HandedOver { .. }
                | EventKind::ApprovalRequested { .. }
                | EventKind::Approved { .. }
                | EventKind::Declined { .. }
                | EventKind::StaffEmailDue { .. }
                | EventKind::DetailsChanged { .. }
                | EventKind::AttendeeEmailDue { .. }
                | EventKind::AttendeeArrived { .. }
                | EventKind::VisitorExpected { .. }
                | EventKind::VisitorArrived { .. }
                | EventKind::VisitorRemoved { .. }
                | EventKind::DeviceSaved { .. }
                | EventKind::DevicePaired { .. }
                | EventKind::DeviceDeleted { .. }
                | EventKind::DeviceUsed { .. }) => {
                    format!("{kind:?}")
                }
                EventKind::ReminderDue { booking, interval, .. } => {
                    format!("reminder of {} {}", self.name_of(booking), show(interval))
                }
                EventKind::Unblocked { block, desks, interval } => format!(
                    "{} unblocks {} {}",
                    self.name_of_block(block),
                    self.labels(&desks),
                    show(interval)
                ),
            };
            writeln!(text, "{}.{} {what}", event.index, event.ordinal).unwrap();
        }
        text
    }

    /// Formats the bookings that the holder of this feed token sees.
    pub(crate) fn feed(&self, token: TokenHash, interval: &str) -> String {
        let store = &self.world.store;
        let Some(user) = query::feed_by_token(store, token) else {
            return "nobody's".to_owned();
        };
        let feed = query::feed(store, user).unwrap();
        assert_eq!(feed.token_hash, token);
        let mut text = format!("{}\n", self.name_of_user(user));
        for booking in query::bookings_within(store, user, self.interval(interval), 10) {
            let name = self.name_of(booking.id);
            let times = show(booking.interval);
            let status = match booking.status(self.world.now) {
                BookingStatus::Cancelled => "cancelled",
                _ => "held",
            };
            let changed = show_time(query::changed_at(store, &booking));
            let version = booking.version;
            writeln!(text, "{name} v{version} {times} {status} since {changed}").unwrap();
        }
        text
    }

    pub(crate) fn taken(&self, space: &str, interval: &str) -> String {
        let span = self.interval(interval);
        let occupied = query::occupied(&self.world.store, self.space(space), span);
        let mut text = String::new();
        for (desk, row) in occupied {
            let alone =
                query::occupied_among(&self.world.store, self.space(space), &(desk..=desk), span);
            assert_eq!(Vec::from_iter(alone), [(desk, row.clone())]);
            let whole = query::desk(&self.world.store, desk).unwrap();
            assert_eq!(query::desk_occupied(&self.world.store, &whole, span), row);
            let row: Vec<String> = row
                .iter()
                .map(|taken| format!("{} {}", show(taken.interval), self.name_of(taken.booking)))
                .collect();
            writeln!(text, "{}: {}", self.label(desk), row.join(", ")).unwrap();
        }
        text
    }

    pub(crate) fn near(&self, desk: &str, interval: &str) -> String {
        let free = self.world.alternatives(self.desk(desk), self.interval(interval));
        free.join(" ")
    }

    pub(crate) fn list(&self, user: &str, status: &str, line: &Line<'_>) -> String {
        let status = match status {
            "active" => Some(BookingStatus::Active),
            "past" => Some(BookingStatus::Past),
            "cancelled" => Some(BookingStatus::Cancelled),
            "all" => None,
            other => panic!("no such status: {other}"),
        };
        let limit = line.small("limit").unwrap_or(100);
        let before = line.options.get("before").map(|name| self.booking(name));
        let page = query::bookings_of_user(
            &self.world.store,
            self.user(user),
            status,
            before,
            limit,
            self.world.now,
        );
        let mut text: String =
            page.items.iter().map(|booking| self.show_booking(booking) + "\n").collect();
        if let Some(next) = page.next {
            writeln!(text, "more before {}", self.name_of(next)).unwrap();
        }
        text
    }

    pub(crate) fn list_sessions(&self, user: &str) -> String {
        let sessions = query::sessions_of_user(&self.world.store, self.user(user));
        let name = |id: SessionId| self.sessions.iter().position(|known| *known == id).unwrap() + 1;
        let shown: Vec<String> = sessions.iter().map(|s| format!("s{}", name(s.id))).collect();
        if shown.is_empty() { "none".to_owned() } else { shown.join(" ") }
    }

    pub(crate) fn totals(&self) -> String {
        let t = query::totals(&self.world.store);
        format!(
            "users {} sessions {} spaces {} halls {} desks {} bookings {} cancelled {}",
            t.users, t.sessions, t.spaces, t.halls, t.desks, t.bookings, t.bookings_cancelled
        )
    }

    /// Formats the number of stored replies under clients' keys and under nodes' keys.
    pub(crate) fn answers(&self) -> String {
        let of = |key_space| {
            self.world.store.iter().filter(|(key, _)| key.starts_with(&[0x40, key_space])).count()
        };
        format!("clients {} nodes {}", of(0), of(1))
    }

    // Formats a reply as text.

    pub(crate) fn reply(&self, reply: &Reply) -> String {
        let again = if reply.replayed { "again: " } else { "" };
        let what = match &reply.result {
            Ok(outcome) => self.outcome(outcome),
            Err(refusal) => format!("refused {}", self.refusal(refusal)),
        };
        format!("{again}{what}")
    }

    fn outcome(&self, outcome: &Outcome) -> String {
        match outcome {
            Outcome::Done => "done".to_owned(),
            Outcome::SigningKey(id) => {
                let number = self.keys.iter().position(|known| known == id).unwrap() + 1;
                format!("key {number} of {}", query::signing_keys(&self.world.store).len())
            }
            Outcome::User(user) => {
                let email = user.email.as_ref().map_or("nobody", |email| email.as_str());
                let role = self.show_role(user.role);
                let name = user.display_name.as_ref().map_or_default(|name| format!(" {name:?}"));
                let suspended = if user.is_active() { "" } else { " suspended" };
                let verified = user.email_verified_at.map_or("", |_| " verified");
                format!(
                    "user {}{name} {role}{suspended}{verified} v{}",
                    email.split('@').next().unwrap(),
                    user.version
                )
            }
            Outcome::Erased { bookings_cancelled, more } => {
                format!(
                    "erased, {bookings_cancelled} cancelled{}",
                    if *more { ", more to do" } else { "" }
                )
            }
            Outcome::Session { id, user, expires_at } => {
                let number = self.sessions.iter().position(|known| known == id).unwrap() + 1;
                format!(
                    "session s{number} of {} until {}",
                    self.name_of_user(*user),
                    show_time(*expires_at)
                )
            }
            Outcome::Space { schedule_revision, .. } => {
                format!("space revision {schedule_revision}")
            }
            Outcome::Hall { zones, version, .. } => {
                format!("hall v{version}, {} zones", zones.len())
            }
            Outcome::Feed(feed) => format!("feed open since {}", show_time(feed.created_at)),
            Outcome::Cursor(cursor) => {
                format!("cursor {}", EmailId::from_number(*cursor).origin().0)
            }
            Outcome::Webhook(hook) => self.show_webhook(hook),
            Outcome::Batch(outcome) => format!("{outcome:?}"),
            Outcome::MembershipPlan(plan) => format!("plan {}", plan.name),
            Outcome::Team(team) => format!("team {}", team.name),
            Outcome::TeamInvitation(invitation) => format!("invited {}", invitation.email),
            Outcome::Pass(pass) => format!("pass {}", pass.id),
            Outcome::Visitor(visitor) => format!("visitor {visitor}"),
            Outcome::Device(device) => format!("device {device}"),
            Outcome::Extra(extra) => format!("extra {}", extra.id),
            Outcome::Price(_, price) => format!("price {}", price.code),
            Outcome::Invoice(..) => "invoice".to_owned(),
            Outcome::Provider(provider) => format!("provider {}", provider.settings.name),
            Outcome::Message(message) => format!("message {}", message.origin().0),
            Outcome::Desks(ids) => format!("desks {}", ids.len()),
            Outcome::Booking(booking) => self.show_booking(booking),
            Outcome::Waiting(wait) => self.show_wait(wait),
            Outcome::Blocked { block, bookings_cancelled } => {
                format!("{}, {bookings_cancelled} cancelled", self.show_block(block))
            }
            Outcome::BulkCancelled { cancelled, resume_at } => {
                let more = resume_at.map(|at| format!(", more from {}", show_time(at)));
                format!("cleared {cancelled}{}", more.unwrap_or_default())
            }
            Outcome::Removed { state, bookings_cancelled } => {
                format!("{state:?}, {bookings_cancelled} cancelled")
            }
            Outcome::Settings(settings) => show_settings(settings),
            Outcome::Invite(invite) => self.show_invite(invite),
            Outcome::ApiToken(token) => self.show_api_token(token),
            Outcome::OneTimeToken { user, expires_at } => {
                format!("email to {} until {}", self.name_of_user(*user), show_time(*expires_at))
            }
            Outcome::SecondFactor { .. } => "codes".to_owned(),
            Outcome::Group { group, bookings } => {
                let organiser = self.name_of_user(group.organiser);
                let all = self.show_all(bookings);
                format!(
                    "{} by {organiser}, {} seats\n{all}",
                    self.name_of_group(group.id),
                    group.size
                )
            }
            Outcome::Series { series, bookings } => {
                let user = self.name_of_user(series.user);
                let label = self.label(series.desk);
                let all = self.show_all(bookings);
                format!(
                    "{} of {user} {label} {}\n{all}",
                    self.name_of_series(series.id),
                    series.rule
                )
            }
            Outcome::Imported { accepted, refused, first_refusals } => {
                let mut text = format!("imported {accepted}, refused {refused}");
                for (row, refusal) in first_refusals {
                    write!(text, "\nrow {row}: {}", self.refusal(refusal)).unwrap();
                }
                text
            }
        }
    }

    /// Formats the result of a dry run: the rules that are broken or cannot be decided.
    pub(crate) fn check(&self, question: &DryRun, placement: &Placement) -> String {
        let world = &self.world;
        let findings = match check(world.view(), question, placement) {
            Ok(findings) => findings,
            Err(refusal) => return format!("refused {}", self.refusal(&refusal)),
        };
        let shown = findings.iter().filter_map(|finding| match &finding.verdict {
            Verdict::Satisfied | Verdict::Overridden(_) => None,
            Verdict::Open => Some(format!("{}: ?", finding.rule.name())),
            Verdict::Broken(refusal) => {
                Some(format!("{}: {}", finding.rule.name(), self.refusal(refusal)))
            }
        });
        let shown: Vec<String> = shown.collect();
        if shown.is_empty() { format!("all {} kept", findings.len()) } else { shown.join("\n") }
    }

    fn show_block(&self, block: &Block) -> String {
        let reason = block.reason.as_ref();
        let reason = reason.map_or_default(|why| format!(" {why}"));
        format!(
            "{} {} {}{reason}",
            self.name_of_block(block.id),
            self.labels(&block.desks),
            show(block.interval)
        )
    }

    fn labels(&self, desks: &[DeskId]) -> String {
        let labels: Vec<String> = desks.iter().map(|desk| self.label(*desk)).collect();
        labels.join("+")
    }

    /// The blocks of a space in small pages, and the timetables of its desks.
    pub(crate) fn blocks(&self, space: &str) -> String {
        let store = &self.world.store;
        let space = self.space(space);
        let mut text = String::new();
        let mut after = None;
        loop {
            let page = query::blocks(store, space, after, 2);
            for block in &page.items {
                writeln!(text, "{}", self.show_block(block)).unwrap();
            }
            after = page.next;
            if after.is_none() {
                break;
            }
        }
        for (desk, timetable) in query::blocked(store, space) {
            let names: Vec<String> =
                timetable.iter().map(|blocked| self.name_of_block(blocked.block)).collect();
            writeln!(text, "{}: {}", self.label(desk), names.join(" ")).unwrap();
        }
        text
    }

    fn show_all(&self, bookings: &[Booking]) -> String {
        let shown: Vec<String> = bookings.iter().map(|b| self.show_booking(b)).collect();
        shown.join("\n")
    }

    pub(crate) fn show_booking(&self, booking: &Booking) -> String {
        let status = match booking.status(self.world.now) {
            BookingStatus::Active => "active",
            BookingStatus::Past => "past",
            BookingStatus::Cancelled => "cancelled",
        };
        let details = query::booking_details(
            &self.world.store,
            booking.clone(),
            mesto_booking::Actor::Operator.into(),
        )
        .unwrap();
        let shown = |what: &str, at: Option<Instant>| {
            at.map_or_default(|at| format!(" {what} {}", show_time(at)))
        };
        let came = shown("came", booking.checked_in_at);
        let missed = shown("released", booking.released_at);
        let held = shown("held until", booking.hold.map(|hold| hold.until));
        format!(
            "{} {} {} {} {status} v{}{came}{missed}{held}",
            self.name_of(booking.id),
            self.name_of_user(booking.user),
            details.desk_label,
            show(booking.interval),
            booking.version
        )
    }

    pub(crate) fn refusal(&self, refusal: &Refusal) -> String {
        let more = match refusal {
            Refusal::NotFound(kind) => kind.to_string(),
            Refusal::Invalid(what) => what.field().to_owned(),
            Refusal::VersionMismatch { current } | Refusal::StaleSchedule { current } => {
                format!("now {current}")
            }
            Refusal::QuotaExceeded(Quota::OpenBookings { max }) => format!("{max} open"),
            Refusal::QuotaExceeded(Quota::HoursPerWeek { max }) => format!("{max} hours"),
            Refusal::SlotTaken { taken } => show(*taken),
            Refusal::UserAlreadyBooked { booking } => self.name_of(*booking),
            Refusal::Full { max, .. } => max.to_string(),
            Refusal::TooShort { min } => format!("{min} slots"),
            Refusal::BufferRequired { taken, minutes } => {
                format!("{minutes} minutes from {}", show(*taken))
            }
            Refusal::TooLateToCancel { minutes } => format!("{minutes} minutes"),
            Refusal::DeskBlocked { blocked, reason } => {
                let reason = reason.as_ref().map_or_default(|why| format!(" {why}"));
                format!("{}{reason}", show(*blocked))
            }
            Refusal::SlotFree { desk } => self.label(*desk),
            Refusal::AlreadyWaiting { wait } => self.name_of_wait(*wait),
            Refusal::CheckInTooEarly { opens_at } => show_time(*opens_at),
            Refusal::CheckInTooLate { closed_at } => show_time(*closed_at),
            Refusal::AlreadyInRequest { part } => format!("as {part}"),
            Refusal::Conflicts(conflicts) => conflicts
                .iter()
                .map(|Conflict { part, refusal }| format!("\n{part}: {}", self.refusal(refusal)))
                .collect(),
            Refusal::BookingsInTheWay { bookings, more } => {
                let all: Vec<String> = bookings
                    .iter()
                    .map(|found| {
                        format!(
                            "{} {} {}",
                            self.name_of(found.booking),
                            self.label(found.desk),
                            show(found.interval)
                        )
                    })
                    .collect();
                format!("{}{}", all.join(", "), if *more { ", more" } else { "" })
            }
            _ => String::new(),
        };
        let more = format!("{} {more}", refusal.code());
        more.trim_end().replace(" \n", "\n")
    }
}

pub(crate) fn show_time(time: Instant) -> String {
    let minutes = (time.as_ms() - moment(1, 0).as_ms()) / MINUTE_MS;
    let day = minutes * MINUTE_MS / DAY_MS + 1;
    let of_day = minutes % 1440;
    let clock = format!("{:02}:{:02}", of_day / 60, of_day % 60);
    if day == 1 { clock } else { format!("{day}T{clock}") }
}

pub(crate) fn show(interval: Interval) -> String {
    format!("{}-{}", show_time(interval.starts()), show_time(interval.ends()))
}
