//! Tests of the pages of bookings.

mod series_days;
mod undo;
