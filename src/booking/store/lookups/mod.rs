//! Plain lookups that the rules need too. Other packages get them from [`query`](crate::query).

mod accounts;
mod bookings;
mod events;
mod mail;
mod meetings;
mod unproven;

pub use accounts::{invite_by_token, user, user_by_email};
pub(crate) use bookings::read_bookings;
pub use bookings::{booking, is_history_indexed, series};
pub use events::events_of_entry;
pub(crate) use mail::were_sent;
pub use mail::{failed_email, mail_outbox};
pub(crate) use meetings::{account_of, attendees_to_invite, dates_with_number, invited};
pub use meetings::{
    attendees, dates_of, dates_with, has_opted_out, recipient, series_attendee, series_guest,
};
pub use unproven::{is_address_in_doubt, is_proven_author, is_unproven, must_verify};
