//! The admin pages, under `/admin`. They use the same service as the admin API.
//!
//! Every handler takes an `AdminContext`, or a `StaffContext`, which also admits the front desk of
//! one space. Anonymous visitors are sent to sign in, and members get a 404. So no handler can
//! forget the check, and a test opens every route in every role. The service and the state machine
//! decide what staff may see and do, as for the API.

pub(crate) mod affected;
mod audit;
mod blocks;
pub(crate) mod book_for;
mod booking_search;
mod bookings;
mod branding;
mod bulk_cancel;
mod cancel;
mod cluster;
mod confirmation;
pub(crate) mod context;
pub(crate) mod customers;
mod desk_codes;
mod editor;
mod editor_tools;
pub(crate) mod imports;
mod inputs;
mod invites;
mod layout;
pub(crate) mod mail;
pub(crate) mod mailbox;
mod meetings;
mod memberships;
mod outbox;
mod people;
pub(crate) mod places;
mod removal;
mod review;
mod room_rules;
pub(crate) mod routes;
mod rows;
mod search;
mod settings;
pub(crate) mod setup;
mod spaces;
mod sso;
pub(crate) mod statements;
mod statistics;
mod timeline;
mod today;
mod typed_dates;
mod undo;
mod webhooks;

use crate::shared::{context::PageContext, flash::Flash};

/// The message after the action that `word` names, such as `saved`.
fn done(ctx: &PageContext, word: &str) -> Flash {
    Flash::new(ctx.locale.t(&format!("admin-done-{word}"))).named(word)
}
