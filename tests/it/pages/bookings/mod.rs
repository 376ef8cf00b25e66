//! Tests of the pages of bookings.

mod affected;
mod assigned;
mod history;
mod more;
mod offers;
mod series_days;
mod terms;
mod undo;
