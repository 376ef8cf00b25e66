//! The kinds of slips, and the rounds that a seed draws. A plan depends on the seed alone.

use std::fmt;

use super::site::MACHINES;
use crate::rng::Rng;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Restore,
    RestoreUntil,
    InitAndRestore,
    Recover,
    Wipe,
    ClusterInit,
    Init,
    OldDisks,
    Rejoin,
    Kill,
    Pause,
    OldCopy,
    StaleConfig,
    ClockBack,
    ClockAhead,
    DamageStore,
    DamageArchive,
    CloneMachine,
    Stranger,
    LateVolumes,
    ReturningVolume,
    SwappedVolumes,
}

use Kind::*;

impl Kind {
    pub(super) const ALL: [Self; 22] = [
        Restore,
        RestoreUntil,
        InitAndRestore,
        Recover,
        Wipe,
        ClusterInit,
        Init,
        OldDisks,
        Rejoin,
        Kill,
        Pause,
        OldCopy,
        StaleConfig,
        ClockBack,
        ClockAhead,
        DamageStore,
        DamageArchive,
        CloneMachine,
        Stranger,
        LateVolumes,
        ReturningVolume,
        SwappedVolumes,
    ];

    /// Whether the slip can only begin a round. The product bears these only while the other two
    /// nodes are sound.
    fn needs_whole_cluster(self) -> bool {
        self >= OldCopy
    }

    fn moves_volumes(self) -> bool {
        self >= LateVolumes
    }

    fn makes_a_cluster(self) -> bool {
        self <= Recover
    }
}

#[derive(Clone, Debug)]
pub(super) struct Slip {
    pub(super) kind: Kind,
    pub(super) machines: Vec<u64>,
    /// The state of the other machines during a restore or a recovery.
    pub(super) others: Others,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Others {
    Untouched,
    Stopped,
    Paused,
}

impl fmt::Display for Slip {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} on {:?}", self.kind, self.machines)?;
        if self.kind.makes_a_cluster() {
            write!(f, ", the others {:?}", self.others)?;
        }
        Ok(())
    }
}

fn slip(kind: Kind, machines: &[u64], others: Others) -> Slip {
    let machines = machines.to_vec();
    Slip { kind, machines, others }
}

pub(super) struct Round {
    pub(super) number: u32,
    pub(super) slips: Vec<Slip>,
    /// Whether the nodes that start in this round have `auto_join`.
    pub(super) auto_join: bool,
}

/// The slips that most often made two clusters.
pub(super) fn short() -> Vec<Round> {
    let rounds = [
        vec![slip(RestoreUntil, &MACHINES, Others::Stopped)],
        vec![slip(ClockBack, &[1], Others::Untouched), slip(ClusterInit, &[2], Others::Untouched)],
        vec![slip(InitAndRestore, &[3], Others::Stopped)],
        vec![slip(Wipe, &[1], Others::Untouched)],
        vec![slip(Wipe, &[2], Others::Untouched)],
    ];
    let round = |(number, slips)| Round { number, slips, auto_join: number >= 4 };
    (1..).zip(rounds).map(round).collect()
}

/// One round for each kind, in random order. Up to two more slips follow the first of a round.
pub(super) fn draw(seed: u64) -> Vec<Round> {
    let mut rng = Rng::new(seed, "plan");
    let mut kinds = Kind::ALL;
    rng.shuffle(&mut kinds);
    let mut later = kinds.to_vec();
    later.retain(|kind| !kind.needs_whole_cluster());
    let draw_round = |first| {
        let mut round = Vec::new();
        if first == OldDisks {
            round.push(Slip { others: Others::Stopped, ..draw_slip(Restore, &mut rng) });
        }
        round.push(draw_slip(first, &mut rng));
        for _ in 0..rng.below(3) {
            let kind = *rng.pick(&later);
            // Two clusters that `init` makes on empty machines know nothing of each other.
            if kind != Init || !round.iter().any(|it| matches!(it.kind, Init | Stranger)) {
                round.push(draw_slip(kind, &mut rng));
            }
        }
        round
    };
    let mut modes = Rng::new(seed, "auto_join");
    let round = |(number, slips): (u32, Vec<Slip>)| Round {
        number,
        auto_join: modes.one_in(2) || slips[0].kind.moves_volumes(),
        slips,
    };
    (1..).zip(kinds.into_iter().map(draw_round)).map(round).collect()
}

/// The slips with volumes that a seed draws, without any other.
pub(super) fn draw_volumes(seed: u64) -> Vec<Round> {
    let mut rounds = draw(seed);
    for round in &mut rounds {
        round.slips.retain(|slip| slip.kind.moves_volumes());
    }
    rounds.retain(|round| !round.slips.is_empty());
    rounds
}

fn draw_slip(kind: Kind, rng: &mut Rng) -> Slip {
    let most = match kind {
        Restore | RestoreUntil | InitAndRestore | Recover | Kill | ClockBack => 3,
        Wipe | OldDisks | Pause => 2,
        _ => 1,
    };
    let mut machines = MACHINES;
    rng.shuffle(&mut machines);
    let count = match kind {
        LateVolumes | SwappedVolumes => 2 + rng.index(2),
        _ => 1 + rng.index(most),
    };
    let others = [(3, Others::Stopped), (1, Others::Untouched), (1, Others::Paused)];
    slip(kind, &machines[..count], *rng.weighted(&others))
}
