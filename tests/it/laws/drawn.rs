//! Law 13: whatever the API accepts, the node goes on, and its state passes every audit.
//!
//! The requests come from the [generator](mesto_testing::generator), which knows no feature.
//! `MESTO_DRAWN_SEED` chooses other ones.

#[path = "../../audit/mod.rs"]
#[expect(dead_code, reason = "the simulator's own audits use the rest")]
mod any_state;

use std::panic::AssertUnwindSafe;
use std::sync::Arc;

use futures_util::FutureExt;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{DAY_MS, HOUR_MS, MINUTE_MS};
use mesto_booking::{Instant, MemoryStore, Order, Stamp, StoreMut};
use mesto_service::shared::{Limits, Replica};
use mesto_testing::generator::{Answer, Generator, Request, Server};
use serde_json::json;

use self::any_state::stored::Stored;
use super::coverage::{Coverage, RecordingReplica};
use crate::api::fixture::{Fixture, OPERATOR, other};
use crate::rng::Rng;

/// The steps of one life. It is short, so that the history of a violation can be read.
const LIFE_STEPS: usize = 80;

const MOST_LIVES: usize = 400;

/// The beginnings of the names of the commands that no drawn request causes. The simulator applies
/// them all, and makes the same audits.
const NOT_DRAWN: &[&str] = &[
    // They need another party, or a file.
    "Access ConfirmSecondFactor",
    "Access NoteTokenUse",
    "Access RemoveSecondFactor",
    "Access ResetPassword",
    "Access SetUpSecondFactor",
    "Access VerifyEmail",
    "ChangeConfig",
    "Import Bookings",
    "Mail",
    "Meeting ActForCustomer",
    "Meeting AtDevice",
    "Meeting CheckInRequest",
    "Meeting ConfirmRequest",
    "Meeting PairDevice",
    "Meeting UseInvitation",
    "Meeting WithdrawRequest",
    "Membership AcceptTeamInvitation",
    "PutAcmeRecord",
    "PutInvitationToken",
    "Rotate",
    "Sso",
    "Webhook Advance",
    "Webhook ReplayOne",
    // Only pages send them.
    "CheckInLate",
    "CloseForHolidays",
    "Membership UndoTerms",
    "Membership WithdrawEnd",
    "Statement ChangeBilling",
    "UndoBlocks",
    "UndoBookingAsStaff",
    "UndoCheckIn",
    "UndoMove",
    // They follow an upgrade, new rules of a time zone, or an obstacle of a series that goes.
    "IndexHistory",
    "Series Retry",
    "ShiftBookings",
    "Statement BeginPricing",
    "Statement RecordSales",
    // They need hundreds of payers, or of lines.
    "Statement ContinueMovingIn",
    "Statement StageInvoice",
    // Newer commands have replaced them.
    "CheckInAtDesk",
    "SetRole",
    "SetUserDisabled",
];

struct Node(Fixture);

impl Server for Node {
    fn now(&self) -> Timestamp {
        Timestamp::from_millisecond(self.0.service.now_ms().cast_signed()).expect("a time")
    }

    fn operator_token(&self) -> &str {
        OPERATOR
    }

    async fn send(&mut self, request: &Request) -> Answer {
        let mut call = other(request.method, &request.path);
        if let Some(token) = &request.token {
            call = call.token(token);
        }
        if let Some(body) = &request.body {
            call = call.json(body);
        }

        let response = self.0.send(call).await;
        // No mailer empties the queue.
        while self.0.take_email().is_some() {}
        assert!(!response.status.is_server_error(), "{request}: {}", response.text);
        Answer { status: response.status.as_u16(), body: response.body }
    }
}

impl Node {
    /// Members who have been suspended or erased try to sign in again and again.
    fn new(coverage: &Coverage) -> Node {
        let many = 1_000_000;
        let limits = Limits {
            failed_sign_ins_per_account: many,
            failed_sign_ins_per_address: many,
            emails_per_address: many,
            ..Limits::default()
        };
        Node(Fixture::through(limits, |replica| {
            Arc::new(RecordingReplica(replica, coverage.clone()))
        }))
    }

    fn index(&self) -> u64 {
        *self.0.replica.applied().borrow()
    }

    /// Lets time pass, and does the work of the leader.
    async fn pass(&self, time_ms: u64) {
        self.0.clock.advance_ms(time_ms);
        self.0.service.fire_due_timers().await;
        self.0.service.resolve_waitlists().await;
        while self.0.service.roll_series().await {}
    }
}

/// Fires the timers that are due, and audits the state. Returns it, or its first violation.
pub(super) async fn audit(app: &Fixture) -> Result<MemoryStore, String> {
    app.service.fire_due_timers().await;
    let mut store = MemoryStore::new();
    for (key, value) in app.look(|all| all.scan(&[], &[], Order::Ascending, usize::MAX)) {
        store.put(&key, value);
    }

    let now = Instant::from_ms(app.service.now_ms());
    let stamp = Stamp { index: *app.replica.applied().borrow(), now, format: NEWEST };
    let stored = Stored::read(&store)?;
    stored.check(stamp)?;
    stored.check_at_rest(&store, stamp)?;
    Ok(store)
}

fn seed() -> u64 {
    let seed = std::env::var("MESTO_DRAWN_SEED").map_or(1, |seed| seed.parse().expect("a seed"));
    eprintln!("MESTO_DRAWN_SEED={seed}");
    seed
}

/// Sends requests to a new node, and audits it after each that it accepts. Returns the first
/// violation, with the history.
async fn live(mut node: Node, generator: &mut Generator, rng: &mut Rng) -> Result<(), String> {
    generator.open_office(&mut node).await;

    let mut history = Vec::new();
    for _ in 0..LIFE_STEPS {
        if rng.one_in(8) {
            let times = [(4, 5 * MINUTE_MS), (4, HOUR_MS), (2, DAY_MS), (1, 31 * DAY_MS)];
            node.pass(*rng.weighted(&times)).await;
        }

        let target = generator.draw();
        let before = node.index();
        if let Some(request) = generator.send(&mut node, &target).await
            && node.index() > before
        {
            history.push(format!("{} {request}", node.now()));
            audit(&node.0).await.map_err(|what| format!("{what}\n{}", history.join("\n")))?;
        }
    }
    Ok(())
}

/// Lives until everything was accepted, but at most `lives` times. Returns the operations, fields
/// and commands that were not.
async fn run(lives: usize) -> Vec<String> {
    let seed = seed();
    let mut generator = Generator::new(mesto_api::openapi_document(), seed, 0.1);
    let mut rng = Rng::new(seed, "time");
    let coverage = Coverage::default();

    let mut violations = Vec::new();
    let mut missing = Vec::new();
    for life in 0..lives {
        // The run goes on after a panic, which has printed its message.
        let lived = live(Node::new(&coverage), &mut generator, &mut rng);
        let lived = AssertUnwindSafe(lived).catch_unwind().await;
        violations.extend(lived.unwrap_or(Err(format!("life {life} has panicked"))).err());

        missing = [generator.never_accepted(), coverage.missing_commands(NOT_DRAWN)].concat();
        if missing.is_empty() {
            eprintln!("everything was accepted in life {life}");
            break;
        }
    }

    eprintln!("never accepted:\n{}", missing.join("\n"));
    assert!(violations.is_empty(), "\n{}", violations.join("\n\n"));
    missing
}

#[tokio::test]
async fn drawn_requests_pass_the_audits() {
    run(3).await;
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn every_command_and_each_optional_field_is_accepted_and_passes_the_audits() {
    assert_eq!(run(MOST_LIVES).await, [""; 0]);
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn years_of_the_longest_texts_and_the_most_changes_stop_no_node() {
    let seed = seed();
    let mut generator = Generator::new(mesto_api::openapi_document(), seed, 0.9);
    let mut rng = Rng::new(seed, "time");
    let mut node = Node::new(&Coverage::default());

    for _month in 0..36 {
        generator.open_office(&mut node).await;
        for _day in 0..30 {
            // Some changes are made as often as a month has days.
            let target = generator.draw();
            for _ in 0..*rng.weighted(&[(20, 1), (1, 31)]) {
                generator.send(&mut node, &target).await;
            }
            node.pass(DAY_MS).await;
        }

        audit(&node.0).await.expect("the audits pass");
    }

    // Few seeds draw a value that is stored in parts.
    add_large_space(&node).await;
    node.pass(31 * DAY_MS).await;
    let store = audit(&node.0).await.expect("the audits pass");
    let largest_value = store.iter().map(|(_, value)| value.len()).max();
    assert!(largest_value > Some(7 * 1024), "the largest value has only {largest_value:?} bytes");
}

/// Adds a space with a hundred closed days, each with the longest reason.
async fn add_large_space(node: &Node) {
    let year = TimeZone::UTC.to_datetime(node.now()).year() + 1;
    let closure = json!({
        "date": format!("{year}-01-01"),
        "until": format!("{year}-04-10"),
        "reason": "\u{20000}".repeat(40),
    });
    let space = json!({
        "slug": "closed",
        "name": "Closed",
        "time_zone": "Europe/Berlin",
        "opening_hours": {"mon": [["09:00", "17:00"]]},
        "closures": [closure],
        "halls": [],
    });
    node.0.succeeds(other("POST", "/api/v1/admin/spaces").token(OPERATOR).json(&space)).await;
}
