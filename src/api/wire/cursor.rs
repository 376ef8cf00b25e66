//! Pagination cursors that hold more than an id.

use std::{fmt, str::FromStr};

use mesto_booking::{Instant, query::UserCursor};
use mesto_service::use_cases::Next;

/// A cursor for a list that is ordered by more than a single id.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cursor<T>(pub T);

/// The text is not a cursor of this list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CursorError;

impl fmt::Display for Cursor<UserCursor> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            UserCursor::Id(id) => id.fmt(f),
            UserCursor::Email(email) => email.fmt(f),
        }
    }
}

impl FromStr for Cursor<UserCursor> {
    type Err = CursorError;

    fn from_str(text: &str) -> Result<Self, CursorError> {
        if let Ok(id) = text.parse() {
            return Ok(Self(UserCursor::Id(id)));
        }

        let email = text.parse().map_err(|_| CursorError)?;
        Ok(Self(UserCursor::Email(email)))
    }
}

impl fmt::Display for Cursor<Next> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Next::Newest(id) => id.fmt(f),
            Next::Start(place) => Cursor(place).fmt(f),
        }
    }
}

/// `<milliseconds>-<id>`, for a position in a list that is ordered by time.
impl<T: fmt::Display> fmt::Display for Cursor<(Instant, T)> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (at, id) = &self.0;
        write!(f, "{}-{id}", at.as_ms())
    }
}

impl<T: FromStr> FromStr for Cursor<(Instant, T)> {
    type Err = CursorError;

    fn from_str(text: &str) -> Result<Self, CursorError> {
        let (digits, id) = text.split_once('-').ok_or(CursorError)?;

        // `parse` alone would also accept a leading `+`.
        if digits.len() > 15 || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(CursorError);
        }

        let ms: u64 = digits.parse().map_err(|_| CursorError)?;
        let id = id.parse().map_err(|_| CursorError)?;
        Ok(Self((Instant::from_ms(ms), id)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::{query::StartCursor, values::BookingId};

    #[test]
    fn cursors_round_trip() {
        let start = Cursor((Instant::from_ms(1_772_433_000_000), BookingId::from_number(7)));
        assert_eq!(start.to_string().parse(), Ok(start));
        for user in ["usr_0000000002000", "anna@example.com"] {
            let cursor: Result<Cursor<UserCursor>, _> = user.parse();
            assert_eq!(cursor.map(|cursor| cursor.to_string()), Ok(user.to_owned()));
        }
        for bad in ["", "-", "1", "1-", "x-bkg_0000000002000", "+1-bkg_0000000002000"] {
            assert_eq!(bad.parse::<Cursor<StartCursor>>(), Err(CursorError), "{bad}");
            assert_eq!(bad.parse::<Cursor<UserCursor>>(), Err(CursorError), "{bad}");
        }
    }
}
