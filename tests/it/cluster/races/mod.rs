//! Races between features through all nodes of a real cluster: each has one winner.

mod admission;
mod allowances;
mod closing;
mod ending;
mod meetings;
mod memberships;
mod running_bookings;

use super::processes;
