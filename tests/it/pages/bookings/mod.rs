//! Tests of the pages of bookings.

mod affected;
mod assigned;
mod deadlines;
mod history;
mod more;
mod offers;
mod series_days;
mod undo;
