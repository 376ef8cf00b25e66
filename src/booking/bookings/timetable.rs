//! A timetable: the bookings of one desk or one user on a day, in order of time, none overlapping another.
//!
//! ```text
//! 0       version, 3
//! then    lines of one length: start 6, end 6 (milliseconds, big-endian), and what the kind of line adds
//! ```
//!
//! Lines are found by binary search and inserted without decoding the others, so a full day costs hardly more than an empty one.

use crate::{
    codec::DecodeError,
    instant::{Instant, Interval},
};
use std::marker::PhantomData;

/// The first byte of a stored timetable.
const VERSION: u8 = 3;
/// The bytes of a stored instant, which are enough for [`Instant::MAX`].
const INSTANT_BYTES: usize = 6;

/// A line of a timetable: an interval and some numbers.
pub trait TimetableRow: Copy + Eq {
    /// How many numbers it has beside its interval.
    const NUMBERS: usize;

    fn interval(&self) -> Interval;

    fn numbers(&self) -> impl IntoIterator<Item = u64>;

    /// Builds a line from its interval. `number` returns each of its numbers by index.
    fn from_parts(interval: Interval, number: impl Fn(usize) -> u64) -> Self;
}

/// A timetable, as the bytes that are stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timetable<L> {
    bytes: Vec<u8>,
    lines: PhantomData<L>,
}

impl<L> Default for Timetable<L> {
    fn default() -> Self {
        Timetable { bytes: vec![VERSION], lines: PhantomData }
    }
}

impl<L: TimetableRow> Timetable<L> {
    pub(crate) const LINE_BYTES: usize = 2 * INSTANT_BYTES + 8 * L::NUMBERS;

    /// Wraps stored bytes. A line is decoded only when it is read.
    ///
    /// # Errors
    /// They aren't whole lines of a known version.
    pub fn decode(bytes: Vec<u8>) -> Result<Self, DecodeError> {
        match *bytes.as_slice() {
            [] => Err(DecodeError::Empty),
            [VERSION, ref lines @ ..] => match lines.len() % Self::LINE_BYTES {
                0 => Ok(Timetable { bytes, lines: PhantomData }),
                rest => Err(DecodeError::LeftOver(rest)),
            },
            [version, ..] => Err(DecodeError::UnknownVersion(version)),
        }
    }

    /// All lines, in order.
    ///
    /// # Panics
    /// One ends before it starts: the state is damaged.
    pub fn lines(&self) -> impl Iterator<Item = L> {
        (0..self.len()).map(|index| self.line(index))
    }

    /// The lines that overlap an interval, in order.
    pub(crate) fn overlapping(&self, interval: Interval) -> impl Iterator<Item = L> {
        (self.count_ended_by(interval.starts())..self.len())
            .map(|index| self.line(index))
            .take_while(move |line| line.interval().overlaps(interval))
    }

    /// Inserts a line. Returns `false`, and changes nothing, if another line overlaps it.
    #[must_use]
    pub(crate) fn insert(&mut self, line: L) -> bool {
        let interval = line.interval();
        if self.overlapping(interval).next().is_some() {
            return false;
        }

        // Append the line's bytes, and then rotate them into place.
        let at = Self::offset(self.count_ended_by(interval.starts()));
        self.bytes.reserve_exact(Self::LINE_BYTES);
        for instant in [interval.starts(), interval.ends()] {
            self.bytes.extend(&instant.as_ms().to_be_bytes()[8 - INSTANT_BYTES..]);
        }
        for number in line.numbers() {
            self.bytes.extend(number.to_be_bytes());
        }
        self.bytes[at..].rotate_right(Self::LINE_BYTES);
        true
    }

    /// Removes a line. Returns `false` if it is not there.
    #[must_use]
    pub(crate) fn remove(&mut self, line: L) -> bool {
        let index = self.count_ended_by(line.interval().starts());
        let is_there = index < self.len() && self.line(index) == line;
        if is_there {
            self.bytes.drain(Self::offset(index)..Self::offset(index + 1));
        }
        is_there
    }

    /// Returns the bytes to store, or `None` for an empty timetable.
    pub(crate) fn into_bytes(self) -> Option<Vec<u8>> {
        (self.len() > 0).then_some(self.bytes)
    }

    fn len(&self) -> usize {
        (self.bytes.len() - 1) / Self::LINE_BYTES
    }

    /// The position of a line's first byte. Byte 0 is the version.
    fn offset(index: usize) -> usize {
        1 + index * Self::LINE_BYTES
    }

    fn line(&self, index: usize) -> L {
        let (times, numbers) = self.bytes[Self::offset(index)..].split_at(2 * INSTANT_BYTES);
        let instant = |at: usize| Instant::from_ms(read_number(&times[at..at + INSTANT_BYTES]));
        let interval = Interval::new(instant(0), instant(INSTANT_BYTES))
            .expect("what stands on a timetable ends after it starts");
        L::from_parts(interval, |nth| read_number(&numbers[8 * nth..][..8]))
    }

    /// How many lines have ended by a moment. That is also the index of the first that has not.
    fn count_ended_by(&self, moment: Instant) -> usize {
        let mut low = 0;
        let mut high = self.len();
        while low < high {
            let middle = low.midpoint(high);
            if self.line(middle).interval().ends() <= moment {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }
}

/// Reads a big-endian number of at most eight bytes.
#[inline]
fn read_number(bytes: &[u8]) -> u64 {
    let mut whole = [0; 8];
    whole[8 - bytes.len()..].copy_from_slice(bytes);
    u64::from_be_bytes(whole)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::BookingId;
    use crate::keys::desk_timetable::Taken;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn timetable_behaves_like_a_list(
            steps in prop::collection::vec((0..20_u64, 1..4_u64, 0..2_u64, any::<bool>()), 0..200),
        ) {
            let mut timetable = Timetable::default();
            let mut list = Vec::<Taken>::new();
            for (before, length, id, enters) in steps {
                let ends = Instant::MAX.minus_ms(before);
                let interval = Interval::new(ends.minus_ms(length), ends).expect("it has a length");
                let line = Taken { interval, booking: BookingId::from_number(u64::MAX - id) };
                let mut in_the_way = list.clone();
                in_the_way.retain(|other| other.interval.overlaps(interval));
                prop_assert_eq!(&Vec::from_iter(timetable.overlapping(interval)), &in_the_way);
                if enters {
                    prop_assert_eq!(timetable.insert(line), in_the_way.is_empty());
                    list.extend(in_the_way.is_empty().then_some(line));
                    list.sort_by_key(|line| line.interval);
                } else {
                    prop_assert_eq!(timetable.remove(line), list.contains(&line));
                    list.retain(|other| *other != line);
                }
                let stored = timetable.into_bytes();
                prop_assert_eq!(stored.is_none(), list.is_empty());
                timetable = stored.map_or(Ok(Timetable::default()), Timetable::decode)?;
                prop_assert_eq!(&Vec::from_iter(timetable.lines()), &list);
            }
        }
    }

    #[test]
    fn timetable_needs_whole_lines_and_a_known_version() {
        let decode = Timetable::<Taken>::decode;
        assert_eq!(decode(vec![]), Err(DecodeError::Empty));
        assert_eq!(decode(vec![1]), Err(DecodeError::UnknownVersion(1)));
        assert_eq!(decode(vec![VERSION; 23]), Err(DecodeError::LeftOver(2)));
    }
}
