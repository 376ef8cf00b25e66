//! A timetable: the bookings of one desk or one user on a day, in order and without overlaps.
//!
//! ```text
//! 0       version, 3
//! then    rows of one length: start 6, end 6 (milliseconds, big-endian), and what the kind of row adds
//! ```
//!
//! Lines are found by binary search and inserted without decoding the others, so a full day costs
//! hardly more than an empty one.

use crate::values::{BookingId, DecodeError, Instant, Interval, MINUTE_MS};
use std::marker::PhantomData;

/// The first byte of a stored timetable.
const VERSION: u8 = 3;
/// The bytes of a stored instant, which are enough for [`Instant::MAX`].
const INSTANT_BYTES: usize = 6;

/// A row of a timetable: an interval and some numbers.
pub trait TimetableRow: Copy + Eq {
    /// How many numbers it has beside its interval.
    const NUMBERS: usize;

    fn interval(&self) -> Interval;

    fn numbers(&self) -> impl IntoIterator<Item = u64>;

    /// Builds a row from its interval. `number` returns each of its numbers by index.
    fn from_parts(interval: Interval, number: impl Fn(usize) -> u64) -> Self;
}

/// A timetable, as the bytes that are stored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timetable<R> {
    bytes: Vec<u8>,
    rows: PhantomData<R>,
}

impl<R> Default for Timetable<R> {
    fn default() -> Self {
        Timetable { bytes: vec![VERSION], rows: PhantomData }
    }
}

impl<R: TimetableRow> Timetable<R> {
    pub(crate) const ROW_BYTES: usize = 2 * INSTANT_BYTES + 8 * R::NUMBERS;

    /// Wraps stored bytes. A row is decoded only when it is read.
    ///
    /// # Errors
    /// They aren't whole rows of a known version.
    pub fn decode(bytes: Vec<u8>) -> Result<Self, DecodeError> {
        match *bytes.as_slice() {
            [] => Err(DecodeError::Empty),
            [VERSION, ref rows @ ..] => match rows.len() % Self::ROW_BYTES {
                0 => Ok(Timetable { bytes, rows: PhantomData }),
                rest => Err(DecodeError::LeftOver(rest)),
            },
            [version, ..] => Err(DecodeError::UnknownVersion(version)),
        }
    }

    /// All rows, in order.
    ///
    /// # Panics
    /// One ends before it starts: the state is damaged.
    pub fn rows(&self) -> impl Iterator<Item = R> {
        (0..self.len()).map(|index| self.row(index))
    }

    /// The rows that overlap an interval, in order.
    pub(crate) fn overlapping(&self, interval: Interval) -> impl Iterator<Item = R> {
        (self.count_ended_by(interval.starts())..self.len())
            .map(|index| self.row(index))
            .take_while(move |row| row.interval().overlaps(interval))
    }

    /// Inserts a row. Returns `false`, and changes nothing, if another row overlaps it.
    #[must_use]
    pub(crate) fn insert(&mut self, row: R) -> bool {
        let interval = row.interval();
        if self.overlapping(interval).next().is_some() {
            return false;
        }

        // Append the row's bytes, and then rotate them into place.
        let at = Self::offset(self.count_ended_by(interval.starts()));
        self.bytes.reserve_exact(Self::ROW_BYTES);
        for instant in [interval.starts(), interval.ends()] {
            self.bytes.extend(&instant.as_ms().to_be_bytes()[8 - INSTANT_BYTES..]);
        }
        for number in row.numbers() {
            self.bytes.extend(number.to_be_bytes());
        }
        self.bytes[at..].rotate_right(Self::ROW_BYTES);
        true
    }

    /// Removes a row. Returns `false` if it is not there.
    #[must_use]
    pub(crate) fn remove(&mut self, row: R) -> bool {
        let index = self.count_ended_by(row.interval().starts());
        let is_there = index < self.len() && self.row(index) == row;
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
        (self.bytes.len() - 1) / Self::ROW_BYTES
    }

    /// The position of a row's first byte. Byte 0 is the version.
    fn offset(index: usize) -> usize {
        1 + index * Self::ROW_BYTES
    }

    fn row(&self, index: usize) -> R {
        let (times, numbers) = self.bytes[Self::offset(index)..].split_at(2 * INSTANT_BYTES);
        let instant = |at: usize| Instant::from_ms(read_number(&times[at..at + INSTANT_BYTES]));
        let interval = Interval::new(instant(0), instant(INSTANT_BYTES))
            .expect("what stands on a timetable ends after it starts");
        R::from_parts(interval, |nth| read_number(&numbers[8 * nth..][..8]))
    }

    /// How many rows have ended by a moment. That is also the index of the first that has not.
    fn count_ended_by(&self, moment: Instant) -> usize {
        let mut low = 0;
        let mut high = self.len();
        while low < high {
            let middle = low.midpoint(high);
            if self.row(middle).interval().ends() <= moment {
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

/// An interval in which a booking has a desk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Taken {
    pub interval: Interval,
    pub booking: BookingId,
}

impl Taken {
    /// Whether it keeps other users from the interval, given a buffer of `buffer_minutes` between
    /// two users.
    pub fn hinders(&self, interval: Interval, buffer_minutes: u16) -> bool {
        let buffer_ms = u64::from(buffer_minutes) * MINUTE_MS;
        self.interval.overlaps(interval.widened(buffer_ms))
    }
}

impl TimetableRow for Taken {
    const NUMBERS: usize = 1;

    fn interval(&self) -> Interval {
        self.interval
    }

    fn numbers(&self) -> impl IntoIterator<Item = u64> {
        [self.booking.number()]
    }

    fn from_parts(interval: Interval, number: impl Fn(usize) -> u64) -> Taken {
        let booking = BookingId::from_number(number(0));
        Taken { interval, booking }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Taken;
    use crate::values::BookingId;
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
                let row = Taken { interval, booking: BookingId::from_number(u64::MAX - id) };
                let mut in_the_way = list.clone();
                in_the_way.retain(|other| other.interval.overlaps(interval));
                prop_assert_eq!(&Vec::from_iter(timetable.overlapping(interval)), &in_the_way);
                if enters {
                    prop_assert_eq!(timetable.insert(row), in_the_way.is_empty());
                    list.extend(in_the_way.is_empty().then_some(row));
                    list.sort_by_key(|row| row.interval);
                } else {
                    prop_assert_eq!(timetable.remove(row), list.contains(&row));
                    list.retain(|other| *other != row);
                }
                let stored = timetable.into_bytes();
                prop_assert_eq!(stored.is_none(), list.is_empty());
                timetable = stored.map_or(Ok(Timetable::default()), Timetable::decode)?;
                prop_assert_eq!(&Vec::from_iter(timetable.rows()), &list);
            }
        }
    }

    #[test]
    fn timetable_needs_whole_rows_and_a_known_version() {
        let decode = Timetable::<Taken>::decode;
        assert_eq!(decode(vec![]), Err(DecodeError::Empty));
        assert_eq!(decode(vec![1]), Err(DecodeError::UnknownVersion(1)));
        assert_eq!(decode(vec![VERSION; 23]), Err(DecodeError::LeftOver(2)));
    }
}
