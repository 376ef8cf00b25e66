//! Tests of the pages of bookings.

mod offers;
mod series_days;
mod undo;
