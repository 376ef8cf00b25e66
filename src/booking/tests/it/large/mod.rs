//! Large but ordinary use: no limit refuses it or cuts it short, and nothing panics.

mod bookings;
mod memberships;
mod spaces;
