//! The benchmarks' fixture: a space with many bookings, without a log, a network or a disk.

use mesto_booking::model::{
    AccountDetailsChange, Allowance, Command, DeskDraft, DeskKinds, FloorPlan, Grid, HallDraft,
    ImportRow, MAX_AMOUNT, MAX_IMPORT_ROWS, MembershipChange, MembershipCommand, Point, Price,
    Rate, Rules, SpaceDetails, StatementCommand, TeamChange, Unit,
};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{
    Added, AddedChange, Amount, Change, Code, DAY_MS, DeskId, HOUR_MS, LocalDate, LocalStart,
    Month, Opening, OpeningHours, PasswordHash, Since, SpaceId, UserId,
};
use mesto_booking::{
    Actor, DedupKey, Envelope, Fingerprint, Instant, Interval, MemoryStore, Outcome, Placement,
    Stamp, apply, decode_reply,
};

pub(crate) const DESKS: u64 = 200;
const USERS: usize = 300;
const HOURS_PER_DAY: u64 = 8;
const DAY_ZERO: u64 = 20_003;

/// A busy space in a store in memory.
pub(crate) struct Space {
    pub(crate) store: MemoryStore,
    pub(crate) index: u64,
    pub(crate) space: SpaceId,
    pub(crate) desks: Vec<DeskId>,
    pub(crate) users: Vec<UserId>,
}

impl Space {
    /// With this many days on which every desk is booked for the first hours.
    pub(crate) fn booked_for(days: u64) -> Space {
        let mut this = Space {
            store: MemoryStore::new(),
            index: 0,
            space: SpaceId::from_number(0),
            desks: Vec::new(),
            users: Vec::new(),
        };
        this.lay_out();
        this.register_up_to(USERS);
        this.fill(days);
        this
    }

    fn register_up_to(&mut self, count: usize) {
        for number in self.users.len()..count {
            let command = Command::RegisterUser {
                email: format!("user{number}@example.com").parse().expect("a good address"),
                display_name: None,
                password_hash: PasswordHash::new("$fake$hash".to_owned()).expect("a good hash"),
                invite: None,
            };
            let Outcome::User(user) = self.must(command) else { panic!("no user") };
            self.users.push(user.id);
        }
    }

    fn lay_out(&mut self) {
        let openings = [Opening::new(0, 1440).expect("a whole day")];
        let details = SpaceDetails {
            slug: "bench".parse().expect("a good slug"),
            name: "Bench".parse().expect("a good name"),
            time_zone: "UTC".parse().expect("a good zone"),
            opening_hours: OpeningHours::daily(&openings).expect("good hours"),
            closures: Vec::new(),
            slot_minutes: 60,
            rules: Rules { days_ahead: 366, ..Rules::default() },
            open: true,
            visibility: Added(None),
            questions: Default::default(),
            address: Default::default(),
        };
        let put = Command::PutSpace { space: None, details, expected_revision: None };
        let Outcome::Space { id: space, .. } = self.must(put) else { panic!("no space") };
        self.space = space;
        let plan = FloorPlan { width: 1_000, height: 1_000, walls: Vec::new(), labels: Vec::new() };
        let draft =
            HallDraft { name: "Main".parse().expect("a good name"), plan, zones: Vec::new() };
        let put = Command::PutHall {
            space,
            hall: None,
            draft,
            expected_version: None,
            names_seen: Default::default(),
        };
        let Outcome::Hall { id: hall, .. } = self.must(put) else { panic!("no hall") };
        for first in (0..DESKS).step_by(50) {
            let desks = (first..first + 50).map(desk).collect();
            let Outcome::Desks(ids) =
                self.must(Command::PutDesks { hall, desks, names_seen: Default::default() })
            else {
                panic!("no desks")
            };
            self.desks.extend(ids);
        }
    }

    /// Books every desk for the first hours of each of the first days.
    fn fill(&mut self, days: u64) {
        let rows: Vec<ImportRow> = (0..days * HOURS_PER_DAY * DESKS)
            .map(|n| {
                let slot = n / DESKS;
                let desk = n % DESKS;
                let hour = slot / HOURS_PER_DAY * 24 + slot % HOURS_PER_DAY;
                self.row(desk, hour)
            })
            .collect();
        for page in rows.chunks(MAX_IMPORT_ROWS) {
            let command = Command::ImportBookings {
                space: self.space,
                schedule_revision: 1,
                rows: page.to_vec(),
            };
            let Outcome::Imported { refused: 0, .. } = self.must(command) else {
                panic!("refused")
            };
        }
    }

    /// Puts the first users into one team with an allowance, to which their bookings are charged.
    #[expect(clippy::allow_attributes, reason = "only some benchmarks leave it unused")]
    #[allow(dead_code, reason = "not every benchmark has teams")]
    pub(crate) fn form_team(&mut self, members: usize) {
        let allowance = Allowance {
            unit: Unit::Hours,
            amount: Some(MAX_AMOUNT),
            kinds: DeskKinds::default(),
            overage: false,
        };
        let change = TeamChange {
            billing: Added(None),
            name: "Team".parse().ok(),
            allowances: Some(vec![allowance]),
            zones: None,
            codes: Added(None),
            customer_ref: AddedChange(Change::Keep),
            pays_for_members: Added(None),
            billing_email: AddedChange(Change::Keep),
            from: AddedChange(Change::Keep),
            until: AddedChange(Change::Keep),
        };
        let command = MembershipCommand::SaveTeam {
            since: Since,
            team: None,
            change,
            expected_version: None,
        };
        let Outcome::Team(team) = self.must(Command::Membership { since: Since, command }) else {
            panic!("no team")
        };
        self.register_up_to(members);
        let users = self.users[..members].to_vec();
        for user in users {
            let membership =
                MembershipChange { team: Change::Set(team.id), ..MembershipChange::default() };
            let details =
                Added(Some(AccountDetailsChange { membership, ..AccountDetailsChange::default() }));
            self.must(Command::ChangeUser {
                user,
                role: None,
                disabled: None,
                plan: AddedChange(Change::Keep),
                details,
                expected_version: None,
            });
        }
    }

    /// Lets every hour that is booked from now on cost 20.
    #[expect(clippy::allow_attributes, reason = "only some benchmarks leave it unused")]
    #[allow(dead_code, reason = "not every benchmark has rates")]
    pub(crate) fn set_rate(&mut self) {
        let code: Code = "HOUR".parse().expect("a code");
        let from = Month::FIRST;
        let price = Price {
            since: Since,
            code: code.clone(),
            from,
            amount: Amount(20_000),
            per: None,
            description: None,
            account: None,
            tax: None,
            pass: Added(None),
            day_amount: Added(None),
        };
        self.must(StatementCommand::SetPrice { price }.into());

        let rates = vec![Rate { kinds: DeskKinds::default(), unit: Unit::Hours, code }];
        self.must(StatementCommand::SetRates { since: Since, from, rates }.into());
    }

    pub(crate) fn row(&self, desk: u64, hour: u64) -> ImportRow {
        let number = |n: u64| usize::try_from(n).expect("a small number");
        let interval = hour_of(hour);
        ImportRow {
            user: self.users[number(desk)],
            desk: self.desks[number(desk)],
            interval,
            slots: 1,
            local: local(interval),
        }
    }

    pub(crate) fn envelope(&self, actor: Actor, command: Command) -> Vec<u8> {
        let mut key = [0; 16];
        key[..8].copy_from_slice(&self.index.to_le_bytes());
        let fingerprint = Fingerprint::from_bytes(key);
        Envelope {
            step: Default::default(),
            month: Default::default(),
            timing: Default::default(),
            max_amount: Added(None),
            dedup: DedupKey::Node(key),
            fingerprint,
            actor,
            command,
            draw: None,
        }
        .encode()
    }

    /// When everything is decided: an hour before the first.
    pub(crate) fn now() -> Instant {
        hour_of(0).starts().minus_ms(HOUR_MS)
    }

    pub(crate) fn submit(&mut self, bytes: &[u8]) -> Vec<u8> {
        self.index += 1;
        let stamp = Stamp { format: NEWEST, index: self.index, now: Space::now() };
        apply(&mut self.store, stamp, bytes)
    }

    fn must(&mut self, command: Command) -> Outcome {
        let bytes = self.envelope(Actor::Operator, command);
        let reply = decode_reply(&self.submit(&bytes)).expect("a reply");
        reply.result.expect("a command that succeeds")
    }

    /// A booking of the `n`-th free hour: after the filled hours of a day, desk by desk.
    pub(crate) fn create(&self, n: u64) -> Vec<u8> {
        let slot = n / DESKS;
        let desk = n % DESKS;
        let free = 24 - HOURS_PER_DAY;
        let hour = slot / free * 24 + HOURS_PER_DAY + slot % free;
        let ImportRow { user, desk, interval, .. } = self.row(desk, hour);
        self.envelope(Actor::Member(user), create(self.space, desk, interval))
    }
}

fn desk(number: u64) -> DeskDraft {
    let at = |n: u64| u16::try_from(n * 10).expect("a small number");
    let x = at(number % 20);
    let y = at(number / 20);
    let label = format!("D-{number}").parse().expect("a good label");
    DeskDraft::new(label, Point { x, y })
}

pub(crate) fn hour_of(hour: u64) -> Interval {
    let starts = Instant::from_ms(DAY_ZERO * DAY_MS + hour * HOUR_MS);
    Interval::new(starts, starts.plus_ms(HOUR_MS)).expect("an hour")
}

/// The local start of an interval. The space is in UTC.
fn local(interval: Interval) -> LocalStart {
    let starts = interval.starts();
    let epoch = LocalDate::new(1970, 1, 1).expect("a date");
    let minute = u16::try_from(starts.as_ms() % DAY_MS / 60_000).expect("a minute of a day");
    LocalStart::new(epoch.plus_days(starts.day().number()).expect("a date"), minute)
}

pub(crate) fn create(space: SpaceId, desk: DeskId, interval: Interval) -> Command {
    let week =
        Interval::new(interval.starts(), interval.starts().plus_ms(7 * DAY_MS)).expect("a week");
    let placement = Placement {
        space,
        schedule_revision: 1,
        interval,
        grid: Ok(Grid { slots: 1 }),
        bookable_from: Instant::EPOCH,
        overrides_rules: Added(None),
        agreed_amount: AddedChange::default(),
        week,
        local: local(interval),
    };
    Command::CreateBooking { for_user: None, desk, placement }
}
