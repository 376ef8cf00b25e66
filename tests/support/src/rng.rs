//! The seeded random number generator of all tests.
//!
//! Each purpose has a stream of its own, named by a word, so that what one part draws does not
//! change what another part gets: a planted bug then meets the same faults as the healthy run. A
//! seed that once failed must always mean the same run. So the algorithm is a named one
//! (xoshiro256**), and sampling is done here, because `rand` may change its own.

use std::time::Duration;

use rand_xoshiro::Xoshiro256StarStar;
use rand_xoshiro::rand_core::{Rng as _, SeedableRng as _};

#[derive(Debug, Clone)]
pub struct Rng(Xoshiro256StarStar);

impl Rng {
    /// The stream of `seed` that is named `stream`.
    pub fn new(seed: u64, stream: &str) -> Self {
        let mut hasher = blake3::Hasher::new_derive_key("mesto simulation stream");
        hasher.update(&seed.to_be_bytes());
        hasher.update(stream.as_bytes());
        Self(Xoshiro256StarStar::from_seed(hasher.finalize().into()))
    }

    /// Another generator, for a part of a run that must not depend on how often others draw.
    pub fn fork(&mut self) -> Self {
        Self::new(self.next(), "fork")
    }

    #[expect(clippy::should_implement_trait, reason = "the stream has no end")]
    pub fn next(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// A number below `count`, which is not 0. The bias of the remainder is harmless in tests.
    pub fn below(&mut self, count: u64) -> u64 {
        self.next() % count
    }

    /// A number from `least` to `most`, both included.
    pub fn between(&mut self, least: u64, most: u64) -> u64 {
        least + self.below(most - least + 1)
    }

    pub fn between_ms(&mut self, least: u64, most: u64) -> Duration {
        Duration::from_millis(self.between(least, most))
    }

    /// A number from 0 to 1.
    pub fn unit(&mut self) -> f64 {
        let bits = u32::try_from(self.next() >> 32).expect("32 bits are left");
        f64::from(bits) / f64::from(u32::MAX)
    }

    pub fn chance(&mut self, probability: f64) -> bool {
        self.unit() < probability
    }

    pub fn one_in(&mut self, count: u64) -> bool {
        self.below(count) == 0
    }

    /// An index into a list of this length, which is not 0.
    pub fn index(&mut self, length: usize) -> usize {
        usize::try_from(self.below(length as u64)).expect("less than a length")
    }

    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        &items[self.index(items.len())]
    }

    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for place in (1..items.len()).rev() {
            items.swap(place, self.index(place + 1));
        }
    }

    /// One of `items` by weight; the weights are not all 0.
    pub fn weighted<'a, T>(&mut self, items: &'a [(u64, T)]) -> &'a T {
        let total: u64 = items.iter().map(|(weight, _)| weight).sum();
        let mut left = self.below(total);
        for (weight, item) in items {
            if left < *weight {
                return item;
            }
            left -= weight;
        }
        &items[items.len() - 1].1
    }
}
