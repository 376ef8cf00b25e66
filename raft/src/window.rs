//! The window of a pipeline: how much may be sent before the first answer has come.
//!
//! On loopback an answer comes almost at once, and a small window makes requests gather into large
//! batches, which are cheaper. Between distant nodes, a request would wait for most of a round trip
//! that way. So a window grows with the round trip.

use std::ops::{AddAssign, SubAssign};
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::sync::mpsc;

/// The most slots of a window.
pub(crate) const MAX_SLOTS: usize = 32;
/// Nothing more is sent while this many bytes are in flight.
pub(crate) const MAX_BYTES: usize = 4 << 20;

/// The slots of a window whose answers take `round_trip`. Below a millisecond it has `base_slots`.
///
/// Each request costs processor time on every node, so the window grows only with the square root:
/// by 4 slots at 2 ms, and by 13 at 20 ms. A slot is then free every 0.4 ms and every 1.4 ms.
pub(crate) fn slots(base_slots: usize, round_trip: Duration) -> usize {
    let extra = (9 * round_trip.as_millis()).isqrt();
    let extra = usize::try_from(extra).unwrap_or(MAX_SLOTS);
    base_slots.saturating_add(extra).min(MAX_SLOTS)
}

/// The part of a window that is in use.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Load {
    pub(crate) slots: usize,
    pub(crate) bytes: usize,
}

impl Load {
    /// Whether one more request may be sent, whatever its size.
    pub(crate) fn leaves_room(self, window_slots: usize) -> bool {
        self.slots < window_slots && self.bytes < MAX_BYTES
    }
}

impl AddAssign for Load {
    fn add_assign(&mut self, other: Self) {
        self.slots += other.slots;
        self.bytes += other.bytes;
    }
}

impl SubAssign for Load {
    fn sub_assign(&mut self, other: Self) {
        self.slots -= other.slots;
        self.bytes -= other.bytes;
    }
}

/// Sends the items of `queue` in batches whenever the window has room, until the queue is closed
/// and every batch has ended.
///
/// `start` gets the first waiting item, and takes as many more from the queue as it wants. There is
/// no timer, so a lone item is never delayed.
pub(crate) async fn send_in_batches<T, Batch: Future<Output = ()>>(
    mut queue: mpsc::Receiver<T>,
    window_slots: impl Fn() -> usize,
    start: impl Fn(T, &mut mpsc::Receiver<T>) -> Option<(Load, Batch)>,
) {
    let mut in_flight = FuturesUnordered::new();
    let mut used = Load::default();

    loop {
        // One batch may always be in flight, whatever the size of the window.
        let has_room = in_flight.is_empty() || used.leaves_room(window_slots());
        tokio::select! {
            biased;
            Some(load) = in_flight.next() => used -= load,
            Some(first) = queue.recv(), if has_room => {
                if let Some((load, batch)) = start(first, &mut queue) {
                    used += load;
                    in_flight.push(async move {
                        batch.await;
                        load
                    });
                }
            }
            else => return,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_window_grows_with_the_round_trip_up_to_its_limit() {
        assert_eq!(slots(3, Duration::from_micros(200)), 3);
        assert_eq!(slots(3, Duration::from_millis(2)), 7);
        assert_eq!(slots(3, Duration::from_millis(20)), 16);
        assert_eq!(slots(3, Duration::MAX), MAX_SLOTS);
    }
}
