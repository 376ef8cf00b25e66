//! The plan that a seed determines: the cluster's size, the tuning, the load and the fault rates.
//!
//! A swarm (Groce and others, "Swarm Testing", 2012): each seed enables a random part of the faults
//! only, with random weights, because some failures hide behind others when everything goes wrong
//! at once.

use mesto_testing::liveness::{Cell, LastingFault};

use crate::rng::Rng;

macro_rules! faults {
    ($($name:ident = $text:literal;)*) => {
        /// Something that can go wrong, or that an operator may do.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum Fault { $($name,)* }

        impl Fault {
            pub(crate) const ALL: &'static [Self] = &[$(Self::$name,)*];

            pub(crate) fn name(self) -> &'static str {
                match self { $(Self::$name => $text,)* }
            }
        }
    };
}

faults! {
    Loss = "loss";
    Duplicates = "duplicates";
    Delay = "delay";
    Hold = "hold";
    SlowLink = "slow-link";
    PartitionOne = "partition-one";
    PartitionMinority = "partition-minority";
    PartitionOneWay = "partition-one-way";
    PartitionBridge = "partition-bridge";
    PartitionRing = "partition-ring";
    PartitionLeader = "partition-leader";
    PartitionClients = "partition-clients";
    Crash = "crash";
    CrashAll = "crash-all";
    LongOutage = "long-outage";
    PowerCut = "power-cut";
    PowerCutAll = "power-cut-all";
    Pause = "pause";
    PauseLeader = "pause-leader";
    ClockSkew = "clock-skew";
    ClockJump = "clock-jump";
    ClockDrift = "clock-drift";
    FlushFailure = "flush-failure";
    DiskFull = "disk-full";
    DamageLog = "damage-log";
    DamageState = "damage-state";
    DamageSnapshot = "damage-snapshot";
    Wipe = "wipe";
    Membership = "membership";
    Transfer = "transfer";
    Snapshot = "snapshot";
    DistantPeers = "distant-peers";
    WrongClock = "wrong-clock";
    OldCopy = "old-copy";
    Upgrade = "upgrade";
    Refusals = "refusals";
    Clone = "clone";
    Stranger = "stranger";
}

impl Fault {
    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|fault| fault.name() == name)
    }

    /// Whether it is a state of the whole run rather than an event.
    fn is_ambient(self) -> bool {
        matches!(
            self,
            Self::Loss | Self::Duplicates | Self::Delay | Self::ClockSkew | Self::ClockDrift
        )
    }

    fn stream<'a>(self, common: &'a mut Rng, later: &'a mut Rng) -> &'a mut Rng {
        if self >= Self::Refusals { later } else { common }
    }

    /// How much likelier it is than others, where it is enabled.
    fn weight(self) -> u64 {
        match self {
            Self::Crash | Self::PowerCut | Self::PartitionLeader | Self::PauseLeader => 3,
            // These often find the cluster in a state in which they do nothing.
            Self::Upgrade | Self::OldCopy => 6,
            Self::Transfer | Self::Snapshot | Self::Membership | Self::Clone => 2,
            _ => 1,
        }
    }
}

/// How much the clocks' jumps weigh beside other faults in a run in which time is to pass.
const PASSING_TIME: u64 = 20;

#[derive(Debug, Clone)]
pub(crate) struct Plan {
    pub(crate) seed: u64,
    /// How much simulated time passes at once.
    pub(crate) tick_us: u64,
    /// Nodes 1 to this bootstrap the cluster.
    pub(crate) initial_nodes: u64,
    /// How long things go wrong, in milliseconds.
    pub(crate) fault_phase_ms: u64,
    pub(crate) enabled: Vec<Fault>,
    /// The faults that are events, by weight.
    pub(crate) events: Vec<(u64, Fault)>,
    /// The mean time between two of them, in milliseconds.
    pub(crate) gap_ms: u64,
    /// The longest that a fault lasts, unless it is meant to last long, in milliseconds.
    pub(crate) lasting_ms: u64,
    pub(crate) network: NetworkPlan,
    pub(crate) tuning: TuningPlan,
    pub(crate) load: LoadPlan,
    /// Whether the cluster opens weeks earlier, so that it has bookings old enough to become anonymous.
    pub(crate) has_past: bool,
    /// Whether the nodes begin with a data key, as after `mesto init`.
    pub(crate) has_data_key: bool,
    /// Whether the first node bootstraps by itself, and a lost disk's successor takes its place without the operator.
    pub(crate) auto_join: bool,
    /// Whether the run is a [tour](Self::tour).
    pub(crate) is_tour: bool,
    /// See [`Plan::drawn`].
    pub(crate) is_drawn: bool,
    /// The cell of the liveness test, if the run is one.
    pub(crate) cell: Option<Cell>,
}

/// How messages fare.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NetworkPlan {
    /// The least and the greatest latency, in milliseconds.
    pub(crate) latency_ms: (u64, u64),
    /// The part of messages that is lost.
    pub(crate) loss: f64,
    /// The part that arrives twice.
    pub(crate) duplicates: f64,
    /// The part that is delayed by much more than the latency, and by how much at most, in milliseconds.
    pub(crate) delayed: (f64, u64),
}

/// How nodes are set up. Small numbers, so that snapshots, purges and chunks come often.
#[derive(Debug, Clone, Copy)]
pub(crate) struct TuningPlan {
    pub(crate) snapshot_every_entries: u64,
    pub(crate) keep_log_entries: u64,
    pub(crate) max_append_entries: u64,
    pub(crate) max_append_bytes: usize,
    pub(crate) log_cache_bytes: usize,
    pub(crate) state_cache_bytes: usize,
    pub(crate) max_memtable_bytes: usize,
    pub(crate) step_entries: usize,
    /// How long a node tries to have a write decided, and a read confirmed, in milliseconds.
    pub(crate) write_ms: u64,
    pub(crate) read_ms: u64,
    /// How long a sync of the log takes at the most, in milliseconds.
    pub(crate) sync_ms: u64,
    pub(crate) max_clock_skew_ms: u64,
}

/// The client workload.
#[derive(Debug, Clone, Copy)]
pub(crate) struct LoadPlan {
    pub(crate) clients: u64,
    pub(crate) users: u64,
    pub(crate) desks: u64,
    /// Bookable slots of a desk that clients fight for.
    pub(crate) slots: u64,
    /// The mean pause of a client between two requests, in milliseconds.
    pub(crate) think_ms: u64,
    /// How long a client waits for an answer as a rule, in milliseconds.
    pub(crate) patience_ms: u64,
    /// The part of requests that a client gives up early.
    pub(crate) impatience: f64,
    /// The part of writes that are sent again though they were answered.
    pub(crate) repeats: f64,
    /// The share of all actions that concern the check-in hall and its waitlist, beyond their usual share. In such a
    /// run time passes quickly: holds are not confirmed, and users arrive late.
    pub(crate) check_in: f64,
}

impl Plan {
    /// Derives the plan from `seed`, with all faults or only those in `chosen`.
    pub(crate) fn new(seed: u64, chosen: Option<&[Fault]>) -> Self {
        let mut rng = Rng::new(seed, "plan");
        let quiet = rng.chance(0.02);
        let part = 0.15 + 0.5 * rng.unit();
        // A stream of its own, so that the seeds in `regressions.txt` keep the rest of their plans.
        let mut later = Rng::new(seed, "refusals");
        let mut enabled = Vec::new();
        for fault in Fault::ALL {
            let drawn = fault.stream(&mut rng, &mut later).chance(part) && !quiet;
            let wanted = chosen.map_or(drawn, |chosen| chosen.contains(fault));
            if wanted {
                enabled.push(*fault);
            }
        }
        let mut events = Vec::new();
        for fault in Fault::ALL {
            let weight = fault.weight() * fault.stream(&mut rng, &mut later).between(1, 4);
            if enabled.contains(fault) && !fault.is_ambient() {
                events.push((weight, *fault));
            }
        }
        let initial_nodes = *rng.weighted(&[(7, 3), (3, 5)]);
        // Between nearly always broken and mostly whole: too much trouble hides as much as too
        // little.
        let lasting_ms = *rng.pick(&[150, 400, 1_000, 2_500]);
        let gap_ms = lasting_ms * rng.pick(&[2, 4, 8, 16]) / 4;
        let fault_phase_ms = rng.between(6_000, 20_000);
        let network = NetworkPlan::draw(&mut rng, &enabled);
        let mut tuning = TuningPlan::draw(&mut rng, seed);
        let load = LoadPlan::draw(&mut rng, seed);
        if load.check_in > 0.0 && chosen.is_none() && !quiet {
            events.push((PASSING_TIME, Fault::ClockJump));
        }
        if enabled.contains(&Fault::ClockSkew)
            || events.iter().any(|(_, fault)| *fault == Fault::ClockJump)
        {
            // These leave all clocks apart for good, and test what a cluster does with the skew
            // that it tolerates.
            tuning.max_clock_skew_ms = 30 * 86_400_000;
        }
        let mut history = Rng::new(seed, "history");
        Self {
            seed,
            has_past: history.chance(0.4),
            has_data_key: history.chance(0.4) && !enabled.contains(&Fault::Upgrade),
            auto_join: history.chance(0.4),
            is_tour: false,
            is_drawn: false,
            cell: None,
            tick_us: 1_000,
            initial_nodes,
            fault_phase_ms,
            gap_ms,
            lasting_ms,
            network,
            tuning,
            load,
            enabled,
            events,
        }
    }

    /// A run without faults, in which one patient client goes through every rare request once. So
    /// the quick set does not owe these commands to the luck of its seeds, which any change of the
    /// product alters.
    pub(crate) fn tour(seed: u64) -> Self {
        let plan = Self::new(seed, Some(&[]));
        Self {
            initial_nodes: 3,
            fault_phase_ms: 0,
            network: NetworkPlan { latency_ms: (0, 1), ..plan.network },
            tuning: TuningPlan {
                write_ms: 5_000,
                read_ms: 3_000,
                sync_ms: 2,
                snapshot_every_entries: 200,
                max_memtable_bytes: 40_000,
                ..plan.tuning
            },
            load: LoadPlan { clients: 1, patience_ms: 7_000, impatience: 0.0, ..plan.load },
            has_past: true,
            has_data_key: false,
            is_tour: true,
            ..plan
        }
    }

    /// A run whose requests all come from the [generator](crate::drawn). Its faults make nodes
    /// replay their logs and install snapshots.
    pub(crate) fn drawn(seed: u64) -> Self {
        let faults = [Fault::Crash, Fault::PowerCut, Fault::PowerCutAll, Fault::PartitionLeader];
        let faulty = Self::new(seed, Some(&faults));
        Self {
            enabled: faulty.enabled,
            events: faulty.events,
            gap_ms: 2_000,
            lasting_ms: 400,
            has_past: false,
            is_tour: false,
            is_drawn: true,
            ..Self::tour(seed)
        }
    }

    /// A run whose only fault is that of a cell of the liveness test.
    pub(crate) fn liveness(seed: u64, cell: Cell) -> Self {
        let mut plan = Self::tour(seed);
        plan.has_past = false;
        plan.is_tour = false;
        plan.cell = Some(cell);

        // Little happens in such a run, so longer ticks save most of its cost. They also lengthen
        // the round trip, ten of which a large message may take.
        if cell.fault != LastingFault::LargeOutSlow {
            plan.tick_us = 4_000;
        }
        plan
    }

    pub(crate) fn has(&self, fault: Fault) -> bool {
        self.enabled.contains(&fault)
    }

    /// In one line, for the trace.
    pub(crate) fn text(&self) -> String {
        let faults: Vec<_> = self.enabled.iter().map(|fault| fault.name()).collect();
        format!(
            "{} nodes, {} ms of faults, one fault in {} ms of up to {} ms: {}; {:?}; {:?}; {:?}; a past: {}; a data key: {}",
            self.initial_nodes,
            self.fault_phase_ms,
            self.gap_ms,
            self.lasting_ms,
            faults.join(" "),
            self.network,
            self.tuning,
            self.load,
            self.has_past,
            self.has_data_key
        )
    }
}

impl NetworkPlan {
    fn draw(rng: &mut Rng, enabled: &[Fault]) -> Self {
        let least = rng.between(0, 2);
        let most = least + *rng.pick(&[1, 3, 8, 20]);
        let loss = *rng.pick(&[0.002, 0.01, 0.05]);
        let duplicates = *rng.pick(&[0.002, 0.02, 0.1]);
        let delayed = (*rng.pick(&[0.002, 0.02, 0.05]), *rng.pick(&[100, 400, 1_500]));
        let if_on = |fault, value| {
            if enabled.contains(&fault) { value } else { 0.0 }
        };
        Self {
            latency_ms: (least, most),
            loss: if_on(Fault::Loss, loss),
            duplicates: if_on(Fault::Duplicates, duplicates),
            delayed: (if_on(Fault::Delay, delayed.0), delayed.1),
        }
    }
}

impl TuningPlan {
    fn draw(rng: &mut Rng, seed: u64) -> Self {
        Self {
            snapshot_every_entries: *rng.pick(&[20, 60, 200, 1_000]),
            keep_log_entries: *rng.pick(&[0, 5, 30, 200]),
            // One at a time, a node that is behind could not catch up with busy clients.
            max_append_entries: *rng.pick(&[2, 4, 32, 300]),
            max_append_bytes: *rng.pick(&[2_000, 20_000, 1 << 20]),
            log_cache_bytes: *rng.pick(&[0, 4_000, 1 << 20]),
            state_cache_bytes: *rng.pick(&[48_000, 1 << 20]),
            max_memtable_bytes: *rng.pick(&[500, 4_000, 40_000, 8 << 20]),
            step_entries: *rng.pick(&[3, 16, 256]),
            write_ms: *rng.pick(&[150, 600, 5_000]),
            read_ms: *rng.pick(&[150, 600, 3_000]),
            sync_ms: *Rng::new(seed, "syncs").pick(&[2, 6, 20]),
            max_clock_skew_ms: 5_000,
        }
    }
}

impl LoadPlan {
    fn draw(rng: &mut Rng, seed: u64) -> Self {
        Self {
            clients: rng.between(3, 10),
            users: rng.between(2, 8),
            desks: rng.between(1, 5),
            slots: rng.between(2, 8),
            think_ms: *rng.pick(&[5, 20, 60, 200]),
            patience_ms: *rng.pick(&[500, 1_500, 3_500, 7_000]),
            impatience: *rng.pick(&[0.0, 0.05, 0.3]),
            repeats: *rng.pick(&[0.0, 0.02, 0.1]),
            check_in: *Rng::new(seed, "watched").pick(&[0.0, 0.0, 0.0, 0.5]),
        }
    }
}
