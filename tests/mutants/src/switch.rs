
/// Which mutant is switched on; written into a copy of the sources by `scripts/mutants`.
#[doc(hidden)]
pub mod mutant_switch {
    use std::io::Write as _;
    use std::sync::atomic::{AtomicBool, AtomicU32, Ordering::Relaxed};

    const UNKNOWN: u32 = u32::MAX;
    const NOTING: u32 = u32::MAX - 1;
    static CHOSEN: AtomicU32 = AtomicU32::new(UNKNOWN);
    static NOTED: [AtomicBool; HOW_MANY + 1] = [const { AtomicBool::new(false) }; HOW_MANY + 1];

    /// Whether this mutant is the one that is tried: `MUTANT` names it. With `MUTANTS_REACHED`,
    /// none is, and each that is asked about is noted in that file.
    #[inline]
    pub fn on(mutant: u32) -> bool {
        let chosen = CHOSEN.load(Relaxed);
        if chosen < NOTING { chosen == mutant } else { look(mutant) }
    }

    #[cold]
    fn look(mutant: u32) -> bool {
        let Some(reached) = std::env::var_os("MUTANTS_REACHED") else {
            let chosen = std::env::var("MUTANT").map_or(0, |number| number.parse().expect("a number"));
            CHOSEN.store(chosen, Relaxed);
            return chosen == mutant;
        };
        CHOSEN.store(NOTING, Relaxed);
        if !NOTED[mutant as usize].swap(true, Relaxed) {
            // Use a single write, because other threads append to the same file.
            let line = format!("{mutant}\n");
            let file = std::fs::OpenOptions::new().append(true).create(true).open(reached);
            let written = file.and_then(|mut file| file.write_all(line.as_bytes()));
            written.expect("it can be noted");
        }
        false
    }
}
