//! Feature gates: everything that a cluster does only from some [format](crate::values::format) on.
//!
//! Nodes of two builds run side by side during an upgrade, and old logs are replayed by new builds.
//! Both must come to the same result, so a new decision takes effect only once the cluster's format
//! has reached its gate.
//!
//! A gate is named for one decision. Code asks a gate, and never compares a format with a number.

/// The format from which a feature or a decision is in effect.
#[derive(Clone, Copy, Debug)]
pub struct Gate(u32);

impl Gate {
    /// Whether a cluster, a log entry or a disk in `format` has reached this gate.
    pub const fn is_enabled(self, format: u32) -> bool {
        format >= self.0
    }

    /// The first format in which the gate is enabled.
    pub const fn format(self) -> u32 {
        self.0
    }
}

// Format 7.

/// Whether the running slot can be booked, and a running booking can be changed.
pub const ALLOWS_RUNNING_BOOKINGS: Gate = Gate(7);
/// Whether weekly hours and the longest booking follow the local week.
pub const FOLLOWS_LOCAL_WEEKS: Gate = Gate(7);
/// Whether users can have membership plans.
pub const HAS_MEMBERSHIP_PLANS: Gate = Gate(7);
/// Whether a space can be private.
pub const HAS_PRIVATE_SPACES: Gate = Gate(7);
/// Whether a desk that a booking has left is remembered as booked.
pub const REMEMBERS_FORMER_DESKS: Gate = Gate(7);
/// Whether commands that add halls and desks carry the names that their proposer saw.
pub const CHECKS_NAMES_SEEN: Gate = Gate(7);
/// Whether a cluster without accounts gets the defaults of a new one.
pub const HAS_DEFAULTS_OF_NEW_CLUSTERS: Gate = Gate(7);
/// Whether passwords are hashed in one Unicode form.
pub const NORMALIZES_PASSWORDS: Gate = Gate(7);
/// Whether the outbox stores an outage, counts what it pushes out, and holds more emails.
pub const HAS_LARGE_OUTBOX: Gate = Gate(7);
/// Whether texts are limited in characters, so that they may have more than two bytes for each.
pub const HAS_WIDE_TEXT: Gate = Gate(7);
/// Whether a data key can wrap other keys, and keys can be rotated.
pub const HAS_DATA_KEY: Gate = Gate(7);
/// Whether there are imports in batches, and accounts without a password.
pub const HAS_IMPORTS: Gate = Gate(7);
/// Whether a logo and the pictures of halls can be stored.
pub const HAS_IMAGES: Gate = Gate(7);
/// Whether there is single sign-on.
pub const HAS_IDENTITY_PROVIDERS: Gate = Gate(7);
/// Whether there is a setting against common passwords.
pub const REFUSES_COMMON_PASSWORDS: Gate = Gate(7);
/// Whether there are settings for how long data is kept.
pub const HAS_RETENTION: Gate = Gate(7);
/// Whether the records of ACME can be stored.
pub const HAS_ACME: Gate = Gate(7);
/// Whether there are read-only members and join tokens. `mesto-raft` has the same gate.
pub const HAS_ADMISSIONS: Gate = Gate(7);

// Format 8.

/// Whether a session from a provider ends a set time after its sign-in.
pub const LIMITS_PROVIDER_SESSIONS: Gate = Gate(8);
/// Whether copied invitation links and webhooks end with their administrator's right.
pub const ENDS_ACCESS_WITH_ITS_MAKER: Gate = Gate(8);
/// Whether imports, groups and waitlists refuse an account with an unproven address.
pub const WITHHOLDS_FROM_UNPROVEN: Gate = Gate(8);
/// Whether a refused group is judged again by what its organiser may know.
pub const HIDES_COLLEAGUES_IN_CONFLICTS: Gate = Gate(8);
/// Whether erasing an account sets a timer that removes the stored replies of that day.
pub const SWEEPS_REPLIES_AFTER_ERASURE: Gate = Gate(8);
/// Whether an imported booking can be a guest's.
pub const IMPORTS_GUESTS: Gate = Gate(8);
/// Whether a booking that has ended can be imported at a desk that is out of service.
pub const IMPORTS_HISTORY_OF_INACTIVE_DESKS: Gate = Gate(8);
/// Whether [`Command::RestoreBooking`](crate::model::Command::RestoreBooking) exists.
pub const RESTORES_BOOKINGS: Gate = Gate(8);
/// Whether a change of a space's time zone begins a [recount](crate::model::spaces::recount).
pub const RECOUNTS_AFTER_TIME_ZONE_CHANGE: Gate = Gate(8);
/// Whether a change of a booking is judged only on the time and desk that it adds, and keeps the
/// check-in.
pub const JUDGES_CHANGES_ON_WHAT_THEY_ADD: Gate = Gate(8);
/// Whether a slot can be booked once the block in it has ended.
pub const IGNORES_ENDED_BLOCKS: Gate = Gate(8);
/// Whether a guest's booking counts as its host's at an assigned desk and at a desk's code.
pub const TREATS_GUESTS_AS_THEIR_HOSTS: Gate = Gate(8);
/// Whether a guest who got an email is told of a release, and of a change that an unverified host
/// makes.
pub const KEEPS_GUESTS_INFORMED: Gate = Gate(8);
/// Whether a seat in somebody else's group can be cancelled until check-in.
pub const LETS_SEATS_BE_DECLINED: Gate = Gate(8);
/// Whether staff can seat a guest who has no host.
pub const HAS_GUESTS_WITHOUT_HOSTS: Gate = Gate(8);
/// Whether accounts have phone numbers.
pub const HAS_PHONE_NUMBERS: Gate = Gate(8);
/// Whether members and staff can change an address, so that a password reset must end what the
/// former one could do.
pub const CHANGES_ADDRESSES: Gate = Gate(8);
/// Whether bookings are charged to allowances, and former plans and teams are remembered.
pub const HAS_ALLOWANCES: Gate = Gate(8);
/// Whether there are [meetings](crate::model::meetings), and with them an index of staff.
pub const HAS_MEETINGS: Gate = Gate(8);
/// Whether the configuration of mail, backup and webhooks can be stored.
pub const HAS_CLUSTER_CONFIG: Gate = Gate(8);
/// Whether every node knows the configuration key `cluster.self_repair`.
pub const HAS_SELF_REPAIR: Gate = Gate(8);
/// Whether there is a setting that lets the front desk search members.
pub const HAS_FRONT_DESK_SEARCH: Gate = Gate(8);
/// Whether a build that supports this format sends reports about its node to the others.
pub const SENDS_NODE_REPORTS: Gate = Gate(8);

// Format 9.

/// Whether a group, a waitlist entry, a change of a series and a booking by a desk's code can carry
/// answers.
pub const TAKES_ANSWERS_EVERYWHERE: Gate = Gate(9);
/// Whether a waitlist entry remembers that staff made it.
pub const TRUSTS_WAITS_BY_STAFF: Gate = Gate(9);
/// Whether a team's refund is passed on after all bookings of a group or series, so that it takes
/// none of their ids.
pub const REFUNDS_AFTER_ALL_PARTS: Gate = Gate(9);
/// Whether an invitation stays with an unverified address that an account leaves, and a decline
/// outlasts a removal.
pub const KEEPS_INVITATIONS_WITH_ADDRESSES: Gate = Gate(9);
/// Whether an erasure reaches every attendee, guest, requester and visitor with the account's
/// address.
pub const ERASES_ADDRESSES_EVERYWHERE: Gate = Gate(9);
/// Whether the daily limit counts only first emails to guests and attendees. The mailer merges and
/// limits the later ones.
pub const ALWAYS_EMAILS_CHANGES: Gate = Gate(9);
/// Whether a suspension ends the invitations that a team's manager has made.
pub const ENDS_INVITATIONS_ON_SUSPENSION: Gate = Gate(9);
/// Whether a new password and a suspension end emailed links and a lockout, and invited staff keep
/// their second factor.
pub const ENDS_LINKS_AND_LOCKOUTS: Gate = Gate(9);
/// Whether upcoming bookings are [rechecked](crate::model::bookings::recheck) after an edit of
/// their desk or its opening hours.
pub const RECHECKS_BOOKINGS: Gate = Gate(9);
/// Whether a user's bookings and the groups that they organise are indexed by time.
pub const INDEXES_HISTORY: Gate = Gate(9);
/// Whether [former layouts](crate::model::spaces::former) are kept for the statistics.
pub const KEEPS_FORMER_LAYOUTS: Gate = Gate(9);
/// Whether a booking that the waitlist makes too late for the cancellation deadline can be
/// declined, and that right, like a seat's, ends soon after the start.
pub const LETS_LATE_PROMOTIONS_BE_DECLINED: Gate = Gate(9);
/// Whether a seat that has moved to another time stays when its group is cancelled, and an
/// organiser without a seat is emailed.
pub const FOLLOWS_GROUPS: Gate = Gate(9);
/// Whether a desk's releases come back if it is assigned to their owner again.
pub const RESTORES_RELEASES: Gate = Gate(9);
/// Whether the bookings that a block cancels get a notice.
pub const EXPLAINS_BLOCKS: Gate = Gate(9);
/// Whether there are webhook events for every change, such as erased details and removed visitors.
pub const REPORTS_EVERY_CHANGE: Gate = Gate(9);
/// Whether plans, passes, teams and assigned desks are stored as sales, for the
/// [statement](crate::model::statements).
pub const STORES_SALES: Gate = Gate(9);
/// Whether charging tells past dates from later ones, counts a no-show that is booked again once,
/// and can be undone.
pub const CHARGES_BY_DATE: Gate = Gate(9);
/// Whether an approved booking stays reserved while a change waits, and staff are told of new
/// answers.
pub const REMEMBERS_APPROVALS: Gate = Gate(9);
/// Whether the daily limit counts outside addresses instead of emails.
pub const COUNTS_RECIPIENTS: Gate = Gate(9);
/// Whether whoever made a booking can [undo](crate::rules::bookings::undo) it.
pub const LETS_MAKERS_UNDO: Gate = Gate(9);
/// Whether an invitation to register can verify its address, or be used through an identity
/// provider.
pub const HAS_EMAILED_INVITES: Gate = Gate(9);
/// Whether a bulk cancel can keep its time closed by a block with a notice.
pub const HAS_BLOCK_NOTICES: Gate = Gate(9);
/// Whether there are closed months, waivers, and terms that begin with the next month.
pub const HAS_STATEMENTS: Gate = Gate(9);
/// Whether a [recount](crate::model::spaces::recount) keeps the date of a booking that has started.
pub const RECOUNT_KEEPS_PAST_DATES: Gate = Gate(9);
/// Whether an account records the date on which it joined.
pub const RECORDS_JOINING_DATES: Gate = Gate(9);
/// Whether an anonymised booking still counts in its month, so that the sums of a statement stay.
pub const KEEPS_ANONYMOUS_CHARGES: Gate = Gate(9);
/// Whether each month keeps the terms that it had, with the access that its plan gave.
pub const KEEPS_TERMS_BY_MONTH: Gate = Gate(9);
/// Whether the names of customers and of erased members are kept for invoices.
pub const KEEPS_INVOICE_NAMES: Gate = Gate(9);
/// Whether staff can record a past visit, and undo that.
pub const RECORDS_VISITS: Gate = Gate(9);
/// Whether a ping or a new URL ends a webhook's wait for its next attempt.
pub const WEBHOOK_EDITS_END_BACKOFF: Gate = Gate(9);
/// Whether a webhook's new filter reaches no earlier event.
pub const WEBHOOK_FILTERS_SKIP_OLD_EVENTS: Gate = Gate(9);
/// Whether a replay from an index drops the single replays that wait.
pub const WEBHOOK_REPLAYS_DROP_SINGLE_ONES: Gate = Gate(9);
/// Whether a display books up to two hours, instead of one.
pub const DISPLAYS_BOOK_TWO_HOURS: Gate = Gate(9);
/// Whether a room can have a description, a photo and rules of its own.
pub const HAS_ROOM_DETAILS: Gate = Gate(9);
/// Whether an organiser who is also an attendee takes one of the room's seats.
pub const SEATS_ORGANISERS_ONCE: Gate = Gate(9);
/// Whether cancelling without a reason removes the reason of an earlier cancellation.
pub const ERASES_OLD_CANCEL_REASONS: Gate = Gate(9);
/// Whether attendees reply and opt out, are asked again after a move, and keep the room by checking
/// in.
pub const HAS_ATTENDEE_REPLIES: Gate = Gate(9);
/// Whether a series can have 106 dates, instead of 40.
pub const HAS_LONG_SERIES: Gate = Gate(9);
/// Whether a series is one event, with details, a changeable pattern and one approval.
pub const HAS_SERIES_DETAILS: Gate = Gate(9);
/// Whether a space can have a postal address.
pub const HAS_SPACE_ADDRESSES: Gate = Gate(9);
/// Whether a member can be invited to a meeting by name.
pub const INVITES_BY_NAME: Gate = Gate(9);
/// Whether a booking can have a description.
pub const HAS_DESCRIPTIONS: Gate = Gate(9);
/// Whether a room can have a calendar feed.
pub const HAS_ROOM_FEEDS: Gate = Gate(9);
/// Whether the link of a public request carries its details, such as the requester's language.
pub const HAS_PUBLIC_REQUEST_DETAILS: Gate = Gate(9);
/// Whether an archive's segments name their hashes, and a second writer begins a branch.
pub const ARCHIVES_BRANCH: Gate = Gate(9);

// Format 10.

/// Whether a waitlist entry keeps a title, a description and attendees for its booking.
pub const KEEPS_DETAILS_OF_WAITS: Gate = Gate(10);
/// Whether a member who was picked by name stays off the host's list of the day's recipients, so
/// that a preview of invitations can count that list and reveal nobody's address.
pub const REMEMBERS_ONLY_TYPED_RECIPIENTS: Gate = Gate(10);
/// Whether the settings can link to a privacy notice, an imprint and house rules.
pub const HAS_LEGAL_LINKS: Gate = Gate(10);
/// Whether an imported member is invited again once their invitation has expired or ended.
pub const REPEATS_EXPIRED_INVITATIONS: Gate = Gate(10);
/// Whether imported rooms are booked by the hour in a space that is booked by whole days.
pub const IMPORTS_ROOMS_BY_THE_HOUR: Gate = Gate(10);
/// Whether a booking can end within a slot, and another can have the rest of that slot.
pub const ENDS_WITHIN_SLOTS: Gate = Gate(10);
/// Whether a check-in also counts for the same person's adjoining booking of that desk.
pub const CARRIES_CHECK_INS_OVER: Gate = Gate(10);
/// Whether a no-show who comes after all can have their booking back.
pub const CHECKS_IN_LATE: Gate = Gate(10);
/// Whether a waitlist entry outlives its start, and is offered the rest of its time.
pub const WAITS_FOR_THE_REST: Gate = Gate(10);
/// Whether the waitlist moves a user's other booking to the desk that they wait for, or tells them
/// that it is free.
pub const KNOWS_FALLBACKS: Gate = Gate(10);
/// Whether a bulk cancel tells those whose bookings are running, a block tells those who wait, and
/// a closing covers desks that are added later.
pub const CLOSING_REACHES_EVERYBODY: Gate = Gate(10);
/// Whether the statistics leave out offers, requests and undone bookings, which were never certain.
pub const COUNTS_ONLY_REAL_CANCELLATIONS: Gate = Gate(10);
/// Whether a series stores its [intent](crate::model::bookings::series), can roll on, and is sent
/// as one calendar event for each email.
pub const STORES_SERIES_INTENT: Gate = Gate(10);
/// Whether whoever moved a booking can [undo](crate::rules::bookings::undo) that.
pub const UNDOES_MOVES: Gate = Gate(10);
/// Whether a move to another day takes back the arrivals of attendees, and a full room keeps only
/// those from being asked again whom it cannot hold.
pub const RESETS_ARRIVALS: Gate = Gate(10);
/// Whether a new title or description is emailed to the booking's own user too.
pub const EMAILS_OWN_TEXT: Gate = Gate(10);
/// Whether the link that stopped an address's emails can resume them after its meeting is erased.
pub const REMEMBERS_OPT_OUT_LINKS: Gate = Gate(10);
/// Whether an attendee who is listed again keeps their place in the index of their address.
pub const KEEPS_ATTENDEE_INDEX: Gate = Gate(10);
/// Whether plans, teams and assigned desks can have [dates](crate::model::memberships::dates), and
/// a member who accepts a team's invitation joins from that day.
pub const HAS_MEMBERSHIP_DATES: Gate = Gate(10);
/// Whether an assignment that is ended and resumed keeps its start, so that it is not taken for a
/// fresh mistake.
pub const KEEPS_STARTS_OF_ASSIGNMENTS: Gate = Gate(10);
/// Whether the bookings that an entry changes are settled apart from the new terms that it gives.
pub const SETTLES_BOOKINGS_BESIDE_TERMS: Gate = Gate(10);
/// Whether a booking of a member's own assigned desk is charged to no allowance.
pub const INCLUDES_OWN_DESKS: Gate = Gate(10);
/// Whether lines have codes, spaces and [itemised rows](crate::rules::statements::itemised).
pub const ITEMISES_STATEMENTS: Gate = Gate(10);
/// Whether staff can amend a booking that is over, and record a visit within slots.
pub const AMENDS_PAST_BOOKINGS: Gate = Gate(10);
/// Whether a member who leaves early pays for the time within the cancellation deadline.
pub const CHARGES_LATE_LEAVING: Gate = Gate(10);
/// Whether letter case makes no second outside customer.
pub const IGNORES_CASE_OF_CUSTOMERS: Gate = Gate(10);

// Format 11.

/// Whether the refusal for a limit says what the limit counts.
pub const NAMES_LIMITS: Gate = Gate(11);
/// Whether an account's rolling series are limited, in all and on one desk at one time.
pub const LIMITS_ROLLING_SERIES: Gate = Gate(11);
/// Whether somebody who has left, or is paused, can no longer book or cancel a group for others,
/// expect a visitor, or follow a private room.
pub const LIMITS_FORMER_MEMBERS: Gate = Gate(11);
/// Whether a suspension, and its end, leave the statements of earlier months as they are.
pub const KEEPS_SUSPENSIONS_BY_MONTH: Gate = Gate(11);
/// Whether the event of a dated change names the plan, the team and the days that it sets.
pub const NAMES_DATES_IN_EVENTS: Gate = Gate(11);
/// Whether an invitation can give a plan.
pub const INVITES_WITH_PLANS: Gate = Gate(11);
/// Whether a membership can be [paused](crate::model::memberships::pause).
pub const HAS_PAUSES: Gate = Gate(11);
/// Whether the days between an end and a return stay free when a last day falls among them.
pub const KEEPS_ABSENCES: Gate = Gate(11);
/// Whether a desk that is assigned on a member's last day ends with it in every time zone.
pub const ENDS_LAST_DAY_ASSIGNMENTS: Gate = Gate(11);
/// Whether the former terms are kept for the Undo of any change.
pub const KEEPS_FORMER_TERMS: Gate = Gate(11);
/// Whether a team that is deleted on the first of a month has ended with the month before.
pub const ENDS_DELETED_TEAMS_EARLY: Gate = Gate(11);
/// Whether an import keeps a member's dates from long ago, later periods and pauses, knows a period
/// that is over when its row comes again, and invites nobody who has left.
pub const IMPORTS_WHOLE_TIMELINES: Gate = Gate(11);
/// Whether an invitation that was made without a mail server can be repeated once there is one.
pub const REPEATS_UNSENT_INVITATIONS: Gate = Gate(11);
/// Whether the terms that an end cuts off outlast other changes of the member.
pub const KEEPS_CUT_OFF_TERMS: Gate = Gate(11);
/// Whether an [obstacle](crate::model::bookings::series::obstacles) only refuses the dates of a
/// rolling series, and costs need a consent for later dates.
pub const RETRIES_REFUSED_DATES: Gate = Gate(11);
/// Whether the rolling series that has wanted a place first gets it.
pub const RANKS_RIVAL_SERIES: Gate = Gate(11);
/// Whether a series stays approved when it is shortened.
pub const KEEPS_APPROVAL_OF_SHORTER_SERIES: Gate = Gate(11);
/// Whether a date that ends early, or has an agenda of its own, stays in its recurring event.
pub const KEEPS_DATES_IN_THEIR_EVENT: Gate = Gate(11);
/// Whether the waitlist judges each room by its own rules, when one entry frees several.
pub const PROMOTES_BY_RULES_OF_ROOMS: Gate = Gate(11);
/// Whether the later dates of a rolling series leave their user one open booking.
pub const LEAVES_AN_OPEN_BOOKING: Gate = Gate(11);
/// Whether an attendee who comes late can take a released room back.
pub const CHECKS_ATTENDEES_IN_LATE: Gate = Gate(11);
/// Whether a user who waits is told of a desk that is free for most of their time.
pub const TELLS_OF_MOSTLY_FREE_DESKS: Gate = Gate(11);
/// Whether bookings and waitlist entries [keep their local times](crate::model::bookings::shift)
/// when the rules of their time zone change.
pub const KEEPS_LOCAL_TIMES: Gate = Gate(11);
/// Whether a new description can be saved without an email to the attendees.
pub const SAVES_AGENDAS_SILENTLY: Gate = Gate(11);
/// Whether staff can [override](crate::model::bookings::overrides) rules for a booking.
pub const OVERRIDES_RULES: Gate = Gate(11);
/// Whether a room can have [limits](crate::model::RoomLimits) of its own.
pub const HAS_ROOM_LIMITS: Gate = Gate(11);
/// Whether a change of a series can leave out the dates that have texts of their own.
pub const KEEPS_TEXTS_OF_DATES: Gate = Gate(11);
/// Whether a space can have [arrival instructions](crate::model::spaces::messages).
pub const HAS_ARRIVAL_INSTRUCTIONS: Gate = Gate(11);
/// Whether an outside customer has a line for each code, with the plain hours of a room that has
/// one, and a correction has the code of the month that it corrects.
pub const INVOICES_BY_CODE: Gate = Gate(11);
/// Whether an outside customer's no-show is charged where a member's is.
pub const CHARGES_NO_SHOWS_OF_CUSTOMERS: Gate = Gate(11);
/// Whether names that differ only in their spaces are one outside customer's.
pub const IGNORES_SPACES_OF_CUSTOMERS: Gate = Gate(11);
/// Whether there are [prices](crate::model::statements::prices) and
/// [extras](crate::model::statements::extras).
pub const HAS_PRICES: Gate = Gate(11);
/// Whether the default plan has a line for the days before an absence that ends within the month.
pub const LISTS_ALL_DEFAULT_PLAN_DAYS: Gate = Gate(11);

/// Whether months can be [priced by booking](crate::model::statements::rates::Pricing).
pub const PRICES_BOOKINGS: Gate = Gate(12);
/// Whether an import of bookings from before an account was made leaves those months without a fee.
pub const HAS_NO_FEE_BEFORE_JOINING: Gate = Gate(12);
/// Whether the [lengths of bookings](crate::model::spaces::lengths) can be minutes, and outlast a
/// change of the slot length.
pub const KEEPS_LENGTHS: Gate = Gate(12);
/// Whether a move is held to the notice and the lengths of its target, where those are stricter.
pub const HOLDS_MOVES_TO_THEIR_TARGET: Gate = Gate(12);
/// Whether there are limits of hours a day.
pub const HAS_HOURS_PER_DAY: Gate = Gate(12);
/// Whether a closure can be a part of a day.
pub const HAS_HALF_DAYS: Gate = Gate(12);
/// Whether closing keeps the billing details of teams and customers, and payers can have any.
pub const KEEPS_BILLING_DETAILS: Gate = Gate(12);
/// Whether doors and check-in refuse the bookings of members who have left or are paused.
pub const JUDGES_WHO_COMES_IN: Gate = Gate(12);
/// Whether a handover drops the former user's private texts, and tells attendees of moved dates.
pub const HANDS_OVER_ONLY_THE_MEETING: Gate = Gate(12);
/// Whether somebody who is invited to single dates of a series is told only of those.
pub const TELLS_ONLY_OF_OWN_DATES: Gate = Gate(12);
/// Whether ending a booking at once can be undone, as a move can.
pub const UNDOES_ENDS: Gate = Gate(12);
/// Whether [`Command::UndoBlocks`](crate::model::Command::UndoBlocks) exists.
pub const UNDOES_BLOCKS: Gate = Gate(12);
/// Whether erasing an account remembers that its address was verified.
pub const REMEMBERS_PROVEN_AUTHORS: Gate = Gate(12);
/// Whether outside customers are matched by address, can be corrected, and are emailed a link.
pub const KNOWS_CUSTOMERS: Gate = Gate(12);
/// Whether an invitation can serve many people.
pub const HAS_JOIN_LINKS: Gate = Gate(12);
/// Whether an API token can have the scope `admin_read`.
pub const HAS_READ_ONLY_ADMIN_TOKENS: Gate = Gate(12);
/// Whether webhooks can be told of sales, prices and customers, a price's event names its code, and
/// a handover and every change of a sale or a membership have an event.
pub const REPORTS_SALES: Gate = Gate(12);
/// Whether the settings can name websites that may read availability.
pub const HAS_ALLOWED_ORIGINS: Gate = Gate(12);
/// Whether the reply to a new price holds that price, so that a retry gets the same.
pub const REPLIES_WITH_PRICES: Gate = Gate(12);
/// Whether an Undo restores a desk that was assigned to somebody who had already left.
pub const RESTORES_DESKS_OF_LEAVERS: Gate = Gate(12);

// Format 13.

/// Whether each [`Limit`](crate::values::Limit) has its raised value, and counts nothing that has
/// expired.
pub const RAISES_LIMITS: Gate = Gate(13);
/// Whether work that passes the limit of one entry is refused, or continues in later entries.
pub const FINISHES_LONG_WORK: Gate = Gate(13);
/// Whether a booking that has moved keeps its desk until its start, if its check-in is undone.
pub const RELEASES_ONLY_AFTER_START: Gate = Gate(13);
/// Whether a new booking, and one that changes its desk, gets
/// [`has_one_price`](crate::model::Booking::has_one_price).
pub const HAS_ONE_PRICE: Gate = Gate(13);
/// Whether prices can have a day's cap, allowances a percentage off, and bookings an agreed amount.
pub const HAS_ROOM_PRICES: Gate = Gate(13);
/// Whether a member's month stores its sums, from which a new booking is charged.
pub const KEEPS_MONTH_SUMS: Gate = Gate(13);
/// Whether the months to settle are derived from what is written of a booking.
pub const DERIVES_UNSETTLED: Gate = Gate(13);
/// Whether a change that waits for approval is quoted at what it costs once approved.
pub const QUOTES_APPROVED_CHANGES: Gate = Gate(13);
/// Whether a booking costs nothing while the door would refuse its holder.
pub const FREES_SHUT_OUT_BOOKINGS: Gate = Gate(13);
/// Whether an Undo gives each booking the charges that it had, and spends no later pass.
pub const RESTORES_CHARGES_EXACTLY: Gate = Gate(13);
/// Whether an outside customer owes the amount of a booking that they do not check in to.
pub const CHARGES_ABSENT_CUSTOMERS: Gate = Gate(13);
/// Whether the extras of a booking that does not take place are left off the invoice.
pub const DROPS_EXTRAS_OF_LOST_BOOKINGS: Gate = Gate(13);
/// Whether a display and another member's group add no amount and spend no allowance.
pub const NEEDS_CONSENT_OF_PAYER: Gate = Gate(13);
/// Whether a team's former codes are kept before its members are charged by new terms.
pub const KEEPS_CODES_OF_TEAMS_FIRST: Gate = Gate(13);
/// Whether time that a pass gets back covers older overage only in the month that gives it back.
pub const KEEPS_SPARE_PASS_TIME: Gate = Gate(13);
/// Whether invoices are stored and numbered when they are issued, and keep their recipients.
pub const STORES_INVOICES: Gate = Gate(13);
/// Whether each run of days that is added to a fee in advance or given back has a line.
pub const SUBTRACTS_FEES_BY_DAYS: Gate = Gate(13);
/// Whether a team can rent a place, and an office without a rate cannot be booked for nothing.
pub const HAS_OFFICES: Gate = Gate(13);
/// Whether a member can give notice, and administrators are told when one ends their own contract.
pub const TAKES_NOTICE: Gate = Gate(13);
/// Whether the plan of a link for many people begins no earlier than their account.
pub const BEGINS_LINKED_PLANS_TODAY: Gate = Gate(13);
/// Whether a credit under an item's code goes to whoever has paid for that item.
pub const RETURNS_DEPOSITS_TO_PAYERS: Gate = Gate(13);
/// Whether an import of members can have billing details.
pub const IMPORTS_BILLING_DETAILS: Gate = Gate(13);
/// Whether an account is a stranger's until it is admitted.
pub const STORES_ADMISSION: Gate = Gate(13);
/// Whether an API token ends with its user's role, is announced before it expires, and has a last use.
pub const TIES_TOKENS_TO_ROLES: Gate = Gate(13);
/// Whether a merge of customers ends the links that went to the address that it drops.
pub const ENDS_LINKS_BY_MERGE: Gate = Gate(13);
/// Whether the front desk sells extras with any of its bookings, and waives only what it may.
pub const LIMITS_FRONT_DESK_AMOUNTS: Gate = Gate(13);
/// Whether [`Command::CloseForHolidays`](crate::model::Command::CloseForHolidays) exists.
pub const CANCELS_FOR_HOLIDAYS: Gate = Gate(13);
/// Whether the records of one log entry share one email for each person.
pub const SHARES_EMAILS: Gate = Gate(13);
/// Whether a user is told of a free desk that a price or a limit keeps their waitlist entry from.
pub const TELLS_WHO_IS_PASSED_OVER: Gate = Gate(13);
/// Whether a space can limit the hours a day in all its rooms together.
pub const HAS_ROOM_HOURS_PER_DAY: Gate = Gate(13);
/// Whether a date with its own calendar event is emailed when it ends early.
pub const EMAILS_EARLY_END_OF_OWN_EVENT: Gate = Gate(13);
