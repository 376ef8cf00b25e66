//! Storage formats: how commands and records grow without changing the bytes of older ones.
//!
//! A format is a number for everything that is stored, sent through the log and decided. A value is encoded in the oldest
//! format that can hold it, so a value that uses nothing new keeps its bytes, and no stored value is ever rewritten.
//! [`codec`](crate::codec) puts the format in front of a value that needs more than [`OLDEST`].
//!
//! Each type declares which format it needs, at any depth of a command or record: [`Added`] is an optional field and [`Since`]
//! marks a new command. From that alone, the service refuses a command that the cluster cannot take yet, and
//! [`apply`](crate::apply) replies to it as an older build would.
//!
//! A decision that a format changes has a named gate below, and no other file compares a format with a number. The table lists
//! the rest.
//!
//! | format | what it adds |
//! |---|---|
//! | 6 | the first release |
//! | 7 | names, labels, reasons and notices are limited in characters, not in bytes |
//! | 7 | the setting against common passwords; `names_seen` in the commands that add halls and desks |
//! | 7 | rooms and parking spaces, with their user timetables; a slot length by zone; amenities that are not slugs |
//! | 7 | private spaces; users' privacy; archiving and deleting spaces, halls and desks |
//! | 7 | membership plans and assigned desks |
//! | 7 | branding, and the pictures of halls |
//! | 7 | the ACME records |
//! | 7 | imports in batches; accounts without a password, and their invitations |
//! | 7 | key rotation, and keys that a data key wraps |
//! | 7 | titles, guests and reasons for cancelling; retention settings |
//! | 7 | languages other than English and Russian |
//! | 7 | identity providers, linked identities, and accounts without a password |
//! | 8 | the configuration of mail, backup and webhooks, with its secrets |
//! | 8 | trust in a provider's unverified addresses |
//! | 8 | a session from a provider ends after a set time; API tokens and feeds can lapse with it |
//! | 8 | phone numbers and staff notes; changing an account's address; the front desk's access to members |
//! | 8 | staff can undo a check-in and a booking that they have just made |
//! | 8 | allowances, passes, teams, the next plan and the default plan; the clock change within a booking; charging no-shows |
//! | 8 | monthly series, and changes of a series; approval, questions, attendees, visitors, public requests and devices |
//! | 9 | members call each other back, and an archive's segments name their hashes |
//! | 9 | emailed invitations to register; the mark of a booking whose place is unavailable; webhooks for every change |
//! | 9 | stored sales, closed months, waivers, recorded visits, the next team, and names for invoices |
//! | 9 | a series as one event, descriptions, replies to invitations, changes that wait for approval, and the feeds of rooms |
//! | 9 | a room's description, photo and own rules; attendees who are invited by name |

use std::cell::Cell;

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The oldest format that this build reads and decides by.
pub const OLDEST: u32 = 6;
pub const NEWEST: u32 = 10;

/// The formats that features need, for code that asks for an upgrade before it builds a command.
pub mod since {
    /// Texts of more than two bytes a character.
    pub const WIDE_TEXT: u32 = 7;
    /// Keys that a data key wraps, and their rotation.
    pub const DATA_KEY: u32 = 7;
    /// Imports in batches, and accounts without a password.
    pub const IMPORTS: u32 = 7;
    pub const IMAGES: u32 = 7;
    pub const IDENTITY_PROVIDERS: u32 = 7;
    /// The setting against common passwords.
    pub const COMMON_PASSWORDS: u32 = 7;
    pub const RETENTION: u32 = 7;
    pub const ACME: u32 = 7;
    /// Read-only members and join tokens.
    pub const ADMISSIONS: u32 = 7;
    /// The configuration of mail, backup and webhooks.
    pub const CLUSTER_CONFIG: u32 = 8;
    /// The key `cluster.self_repair`, which every build of this format knows.
    pub const SELF_REPAIR: u32 = 8;
    /// The setting that lets the front desk search members.
    pub const FRONT_DESK_SEARCH: u32 = 8;
    /// Allowances, passes, teams and the default plan.
    pub const ALLOWANCES: u32 = 8;
    /// Invitations that verify their address, or are used through an identity provider.
    pub const EMAILED_INVITES: u32 = 9;
    /// Blocks with a notice, which a bulk cancel makes to keep the time closed.
    pub const BLOCK_NOTICES: u32 = 9;
    /// Webhooks for every change.
    pub const EVERY_CHANGE: u32 = 9;
    /// Closed months, waivers, and terms that begin with the next month.
    pub const STATEMENTS: u32 = 9;
}

macro_rules! gates {
    ($($(#[$doc:meta])* $name:ident = $since:literal;)*) => {$(
        $(#[$doc])*
        #[must_use]
        pub const fn $name(format: u32) -> bool {
            format >= $since
        }
    )*};
}

// Each decision that a format changed, with that format.
gates! {
    /// Whether the running slot can be booked, and a running booking can be changed.
    allows_running_bookings = 7;
    /// Whether weekly hours and the longest booking follow the local week.
    follows_local_weeks = 7;
    /// Whether users can have membership plans.
    has_membership_plans = 7;
    /// Whether a space can be private.
    has_private_spaces = 7;
    /// Whether a desk that a booking has left is remembered as booked.
    remembers_former_desks = 7;
    /// Whether commands that add halls and desks carry the names that their proposer saw.
    checks_names_seen = 7;
    /// Whether a cluster without accounts gets the defaults of a new one.
    has_defaults_of_new_clusters = 7;
    /// Whether passwords are hashed in one Unicode form.
    normalizes_passwords = 7;
    /// Whether the outbox stores an outage, counts what it pushes out, and holds more emails.
    has_large_outbox = 7;
    /// Whether a session from a provider ends a set time after its sign-in.
    limits_provider_sessions = 8;
    /// Whether copied invitation links and webhooks end with their administrator's right.
    ends_access_with_its_maker = 8;
    /// Whether imports, groups and waitlists refuse an account with an unproven address.
    withholds_from_unproven = 8;
    /// Whether a refused group is judged again by what its organiser may know.
    hides_colleagues_in_conflicts = 8;
    /// Whether erasing an account sets a timer that removes the stored replies of that day.
    sweeps_replies_after_erasure = 8;
    /// Whether an imported booking can be a guest's.
    imports_guests = 8;
    /// Whether a booking that has ended can be imported at a desk that is out of service.
    imports_history_of_inactive_desks = 8;
    /// Whether [`Command::RestoreBooking`](crate::Command::RestoreBooking) exists.
    restores_bookings = 8;
    /// Whether a change of a space's time zone begins a [recount](crate::spaces::recount).
    recounts_after_time_zone_change = 8;
    /// Whether a change of a booking is judged only on the time and desk that it adds, and keeps the check-in.
    judges_changes_on_what_they_add = 8;
    /// Whether a slot can be booked once the block in it has ended.
    ignores_ended_blocks = 8;
    /// Whether a guest's booking counts as its host's at an assigned desk and at a desk's code.
    treats_guests_as_their_hosts = 8;
    /// Whether a guest who got an email is told of a release, and of a change that an unverified host makes.
    keeps_guests_informed = 8;
    /// Whether a seat in somebody else's group can be cancelled until check-in.
    lets_seats_be_declined = 8;
    /// Whether staff can seat a guest who has no host.
    has_guests_without_hosts = 8;
    /// Whether accounts have phone numbers.
    has_phone_numbers = 8;
    /// Whether members and staff can change an address, so that a password reset must end what the former one could do.
    changes_addresses = 8;
    /// Whether bookings are charged to allowances, and former plans and teams are remembered.
    has_allowances = 8;
    /// Whether there are [meetings](crate::meetings), and with them an index of staff.
    has_meetings = 8;
    /// Whether a group, a waitlist entry, a change of a series and a booking by a desk's code can carry answers.
    takes_answers_everywhere = 9;
    /// Whether a waitlist entry remembers that staff made it.
    trusts_waits_by_staff = 9;
    /// Whether a team's refund is passed on after all bookings of a group or series, so that it takes none of their ids.
    refunds_after_all_parts = 9;
    /// Whether an invitation stays with an unverified address that an account leaves, and a decline outlasts a removal.
    keeps_invitations_with_addresses = 9;
    /// Whether an erasure reaches every attendee, guest, requester and visitor with the account's address.
    erases_addresses_everywhere = 9;
    /// Whether the daily limit counts only first emails to guests and attendees. The mailer merges and limits the later ones.
    always_emails_changes = 9;
    /// Whether a suspension ends the invitations that a team's manager has made.
    ends_invitations_on_suspension = 9;
    /// Whether a new password and a suspension end emailed links and a lockout, and invited staff keep their second factor.
    ends_links_and_lockouts = 9;
    /// Whether upcoming bookings are [reviewed](crate::bookings::review) after an edit of their desk or its opening hours.
    reviews_bookings = 9;
    /// Whether a user's bookings and the groups that they organise are indexed by time.
    indexes_history = 9;
    /// Whether [former layouts](crate::spaces::former) are kept for the statistics.
    keeps_former_layouts = 9;
    /// Whether a booking that the waitlist makes too late for the cancellation deadline can be declined, and that right, like a seat's,
    /// ends soon after the start.
    lets_late_promotions_be_declined = 9;
    /// Whether a seat that has moved to another time stays when its group is cancelled, and an organiser without a seat is emailed.
    follows_groups = 9;
    /// Whether a desk's releases come back if it is assigned to their owner again.
    restores_releases = 9;
    /// Whether the bookings that a block cancels get a notice.
    explains_blocks = 9;
    /// Whether erased details are an event, a ping or a new URL ends a webhook's wait, a new filter reaches no old event,
    /// and a replay from an index drops the single ones that wait.
    reports_every_change = 9;
    /// Whether sales are stored for the [statement](crate::statements), and its sums outlive anonymising and erasure.
    stores_sales = 9;
    /// Whether charging tells past dates from later ones, counts a no-show that is booked again once, and can be undone.
    charges_by_date = 9;
    /// Whether an approved booking stays reserved while a change waits, and staff are told of new answers.
    remembers_approvals = 9;
    /// Whether a series is one event with details and up to 106 dates, and attendees reply, are asked again and keep the room.
    has_invitations = 9;
    /// Whether the daily limit counts outside addresses instead of emails, and an organiser takes one seat.
    counts_recipients = 9;
    /// Whether whoever made a booking can [undo](crate::bookings::undo) it, and a display books up to two hours.
    lets_makers_undo = 9;
}

thread_local! {
    /// The format of the bytes that are being read or written. serde passes no context down to a field, so it is here, for
    /// the length of one call of [`within`]. Nothing is carried from one call to the next.
    static CURRENT: Cell<u32> = const { Cell::new(NEWEST) };
}

/// Runs one encoding or decoding in `format`. Also returns the format that the value turned out to need.
pub(crate) fn within<T>(format: u32, work: impl FnOnce() -> T) -> (T, u32) {
    let outer = CURRENT.replace(format);
    let result = work();
    (result, CURRENT.replace(outer))
}

/// For `Serialize`: the value that is being written needs this format.
pub(crate) fn require(format: u32) {
    CURRENT.set(CURRENT.get().max(format));
}

/// Whether the bytes that are being read or written have at least this format.
pub(crate) fn has(format: u32) -> bool {
    CURRENT.get() >= format
}

/// An optional field that came with `FORMAT`. Older bytes read as `None`, and `None` needs no new format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Added<const FORMAT: u32, T>(pub Option<T>);

impl<const FORMAT: u32, T> Default for Added<FORMAT, T> {
    fn default() -> Self {
        Self(None)
    }
}

impl<const FORMAT: u32, T: Serialize> Serialize for Added<FORMAT, T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.0.is_some() {
            require(FORMAT);
        }
        if has(FORMAT) { self.0.serialize(serializer) } else { serializer.serialize_unit() }
    }
}

impl<'de, const FORMAT: u32, T: Deserialize<'de>> Deserialize<'de> for Added<FORMAT, T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if has(FORMAT) { Option::deserialize(deserializer).map(Self) } else { Ok(Self(None)) }
    }
}

/// A field without bytes that marks an enum variant, such as a command, as having come with `FORMAT`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Since<const FORMAT: u32>;

impl<const FORMAT: u32> Serialize for Since<FORMAT> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        require(FORMAT);
        serializer.serialize_unit()
    }
}

impl<'de, const FORMAT: u32> Deserialize<'de> for Since<FORMAT> {
    fn deserialize<D: Deserializer<'de>>(_: D) -> Result<Self, D::Error> {
        if has(FORMAT) {
            Ok(Self)
        } else {
            Err(D::Error::custom("the variant is newer than its encoding"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec::{DecodeError, decode, encode, format_of};

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Released {
        id: u8,
        seats: u8,
    }

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Grown {
        id: u8,
        title: Added<7, String>,
        seats: u8,
    }

    fn grown(id: u8, title: Option<&str>) -> Grown {
        let title = Added(title.map(str::to_owned));
        Grown { id, title, seats: 4 }
    }

    #[test]
    fn a_record_without_its_new_field_keeps_its_bytes() {
        let released = encode(&vec![Released { id: 1, seats: 4 }]);
        assert_eq!(encode(&vec![grown(1, None)]), released);
        assert_eq!(decode(&released), Ok(vec![grown(1, None)]));
        assert_eq!(format_of(&released), OLDEST);
    }

    #[test]
    fn a_new_field_at_any_depth_raises_the_format_of_the_whole_value() {
        let mixed = vec![grown(1, None), grown(2, Some("a")), grown(3, None)];
        let bytes = encode(&mixed);
        assert_eq!(bytes, [3, 7, 1, 3, 1, 0, 4, 2, 1, 1, b'a', 4, 3, 0, 4]);
        assert_eq!(format_of(&bytes), 7);
        assert_eq!(decode(&bytes), Ok(mixed));
        assert_eq!(format_of(&encode(&grown(1, None))), OLDEST);
    }

    #[test]
    fn a_new_variant_exists_only_in_its_format() {
        #[derive(Debug, PartialEq, Serialize, Deserialize)]
        enum Command {
            Old,
            New(Since<7>),
        }
        assert_eq!(encode(&Command::Old), [1, 0]);
        assert_eq!(encode(&Command::New(Since)), [3, 7, 1, 1]);
        assert_eq!(decode(&[3, 7, 1, 1]), Ok(Command::New(Since)));
        assert_eq!(decode::<Command>(&[1, 1]), Err(DecodeError::Malformed));
    }

    #[test]
    fn a_format_that_this_build_lacks_is_refused() {
        for format in [0, OLDEST, NEWEST + 1] {
            let bytes = [3, u8::try_from(format).expect("it is small"), 1, 0];
            assert_eq!(decode::<u8>(&bytes), Err(DecodeError::UnknownFormat(format)));
        }
    }
}
