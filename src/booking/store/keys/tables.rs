//! The kinds of record that are plain tables, indexes or single values.
//!
//! The type of each is the layout of its key.

use std::collections::BTreeSet;

use super::Key;
use super::table::{Index, KeyPart, Keyed, Number, Single, Table};
use crate::model::bookings::recheck;
use crate::model::memberships::pass::PassesInUse;
use crate::model::statements::rates::{PriceChange, ReplacedCodes};
use crate::model::statements::uses::PaidUses;
use crate::model::{
    AccountDefaults, Accounting, ActiveDataKey, AddressSearch, Answer, ApiToken, Assignment,
    AssignmentPeriod, Attendee, Billing, Block, Booking, Branding, ClosedMonths, Codes, Contact,
    CountedBooking, Credential, Customer, CutOff, DayCharges, Desk, Device, EarlyLine, Extra,
    FailedEmail, Feed, FormerLayout, FormerMember, FormerTerms, Grant, Group, Hall, ImageId,
    ImageRecord, Intent, Invite, InvoiceEntry, InvoiceNames, InvoicingHistory, IssuedInvoice,
    Issuing, LastChange, LastMove, LedgerHead, Line, MailOutbox, MembershipPlan, NextRoll, OldFees,
    OneTimeToken, Pass, Payer, PayerMonth, PlanDates, Preferences, Price, Pricing, PrivateKey,
    Provider, Purpose, Quantities, RateChange, RoomFeed, Row, SalesPeriod, SavedChange, SavedDay,
    SecondFactor, Series, SeriesGuest, SeriesMove, Session, Settings, SettledMonth, SigningKey,
    SoldPass, Space, SpaceMessages, StartCursor, Sums, Team, TeamInvitation, Timeline,
    UndoableEntry, User, Visitor, Wait, Webhook, Wrappable,
};
use crate::values::{
    ApiTokenId, BlockId, BookingId, Code, CustomerId, DeskId, DeviceId, Email, EmailId, ExtraId,
    GroupId, HallId, Instant, Interval, InviteId, InvoiceId, KeyId, KeySecret, LocalDate,
    MembershipPlanId, Month, Name, PassId, ProviderId, SeriesId, SessionId, Slug, SpaceId, TeamId,
    TeamInvitationId, TokenHash, UserId, UtcDay, VisitorId, WaitId, WebhookId, ZoneId,
};

// Accounts.
pub(crate) const USER: Table<UserId, User> = Table::new(0x01);
/// Keeps addresses unique.
pub(crate) const USER_BY_EMAIL: Table<Email, UserId> = Table::new(0x02);
pub(crate) const CREDENTIAL: Table<UserId, Credential> = Table::new(0x03);
pub(crate) const SESSION: Table<SessionId, Session> = Table::new(0x04);
pub(crate) const SESSION_OF_USER: Index<(UserId, SessionId)> = Index::new(0x06);
/// The keys for access tokens. The newest signs.
pub(crate) const SIGNING_KEY: Table<KeyId, SigningKey> = Table::new(0x07);
pub(crate) const API_TOKEN: Table<ApiTokenId, ApiToken> = Table::new(0x08);
pub(crate) const API_TOKEN_OF_USER: Index<(UserId, ApiTokenId)> = Index::new(0x09);
pub(crate) const SECOND_FACTOR: Table<UserId, SecondFactor> = Table::new(0x0a);
pub(crate) const ONE_TIME_TOKEN: Table<TokenHash, OneTimeToken> = Table::new(0x0b);
/// A user's one emailed token for each purpose, so that a newer one replaces it.
pub(crate) const ONE_TIME_TOKEN_OF_USER: Table<(UserId, Purpose), TokenHash> = Table::new(0x0c);
pub(crate) const INVITE: Table<InviteId, Invite> = Table::new(0x0e);
pub(crate) const INVITE_BY_HASH: Table<TokenHash, InviteId> = Table::new(0x0f);
/// A user who has the defaults has no record.
pub(crate) const PREFERENCES: Table<UserId, Preferences> = Table::new(0x67);
/// The imported members who were sent an invitation, so that a repeated import sends no second one.
pub(crate) const INVITED: Index<UserId> = Index::new(0x89);
/// When a member was last sent an invitation, until its link is ended. From format 10.
pub(crate) const INVITED_AT: Table<UserId, Instant> = Table::new(0x88);
/// The members whose last invitation was made without a mail server. From format 11.
pub(crate) const INVITED_WITHOUT_SERVER: Index<UserId> = Index::new(0x8b);
pub(crate) const PROVIDER: Table<ProviderId, Provider> = Table::new(0x92);
pub(crate) const CLIENT_SECRET: Table<ProviderId, Wrappable<PrivateKey>> = Table::new(0x93);
/// The one-time tokens that administrators have copied for an imported member, oldest first.
pub(crate) const COPIED_INVITATION: Table<UserId, Vec<TokenHash>> = Table::new(0xa4);
/// The log index of an administrator's first copied link in this term. Deleting it ends all of
/// their links in one write.
pub(crate) const ADMIN_TERM: Table<UserId, u64> = Table::new(0xa5);
/// The address that a user has asked for. It is stored as long as the token that confirms it.
pub(crate) const REQUESTED_EMAIL: Table<UserId, Email> = Table::new(0xa6);
/// The log index of the last event that has ended a lockout. Each node counts failed sign-ins under
/// it.
pub(crate) const LOCKOUT_ENDED: Table<UserId, u64> = Table::new(0xd0);

// Spaces.
pub(crate) const SPACE: Table<SpaceId, Space> = Table::new(0x10);
/// Keeps slugs unique.
pub(crate) const SPACE_BY_SLUG: Table<Slug, SpaceId> = Table::new(0x11);
pub(crate) const SPACE_MESSAGES: Table<SpaceId, SpaceMessages> = Table::new(0x18);
pub(crate) const HALL: Table<(SpaceId, HallId), Hall> = Table::new(0x12);
/// A hall never moves to another space.
pub(crate) const HALL_BY_ID: Table<HallId, SpaceId> = Table::new(0x13);
pub(crate) const DESK: Table<DeskId, Desk> = Table::new(0x14);
/// A desk never moves to another hall.
pub(crate) const DESK_OF_SPACE: Index<((SpaceId, HallId), DeskId)> = Index::new(0x15);
/// Blocks that have ended are kept for a while, for people to look at.
pub(crate) const BLOCK: Table<(SpaceId, BlockId), Block> = Table::new(0x24);
/// The blocks that are parts of a closing, with their ends.
pub(crate) const CLOSING: Table<(SpaceId, BlockId), Instant> = Table::new(0x35);
/// The desks that a booking has moved away from, or that a team has rented. The statistics follow
/// the booking, so only this shows that they were used.
pub(crate) const FORMER_DESK: Index<(SpaceId, DeskId)> = Index::new(0x82);
pub(crate) const MEMBERSHIP_PLAN: Table<MembershipPlanId, MembershipPlan> = Table::new(0x7c);
/// The desks that are assigned to a user.
pub(crate) const DESK_OF_OWNER: Index<(UserId, DeskId)> = Index::new(0x7d);
/// The teams that rent a place, with the dates that staff have entered.
pub(crate) const OFFICE: Table<DeskId, Timeline<TeamId>> = Table::new(0xaa);
/// The places that a team has rented at any time.
pub(crate) const OFFICE_OF_TEAM: Index<(TeamId, DeskId)> = Index::new(0xab);
/// By the time of the change, and the number of the changed record's id.
pub(crate) const FORMER_LAYOUT: Table<(SpaceId, (Instant, u64)), FormerLayout> = Table::new(0xd1);
/// The log index at which a desk with bookings last got another label or kind.
pub(crate) const RENAMED_DESK: Table<DeskId, u64> = Table::new(0xd2);
/// The last assignment of a desk that ended with releases ahead.
pub(crate) const FORMER_ASSIGNMENT: Table<DeskId, Assignment> = Table::new(0xd7);
/// The unfinished rechecks.
pub(crate) const RECHECK: Table<SpaceId, recheck::RecheckProgress> = Table::new(0xd3);
/// Images, pending or in use.
pub(crate) const IMAGE: Table<ImageId, ImageRecord> = Table::new(0x8e);

// Teams, passes and charges.
pub(crate) const TEAM: Table<TeamId, Team> = Table::new(0xb0);
/// Keeps names unique.
pub(crate) const TEAM_BY_NAME: Table<Name, TeamId> = Table::new(0xb1);
pub(crate) const TEAM_COUNT: Single<usize> = Single::new(0xb2);
pub(crate) const MEMBER_OF_TEAM: Index<(TeamId, UserId)> = Index::new(0xb3);
/// How many teams a zone is kept for, if any.
pub(crate) const TEAMS_OF_ZONE: Table<ZoneId, u32> = Table::new(0xb4);
pub(crate) const TEAM_INVITATION: Table<TeamInvitationId, TeamInvitation> = Table::new(0xb5);
pub(crate) const INVITATION_OF_TEAM: Index<(TeamId, TeamInvitationId)> = Index::new(0xb6);
pub(crate) const TEAM_INVITATIONS_TO: Table<Email, Vec<TeamInvitationId>> = Table::new(0xb7);
pub(crate) const PASS: Table<(UserId, PassId), Pass> = Table::new(0xb8);
/// Only a member with many passes has this record.
pub(crate) const PASSES_IN_USE: Table<UserId, PassesInUse> = Table::new(0xaf);
pub(crate) const SETTLED_MONTH: Table<(Month, UserId), SettledMonth> = Table::new(0xb9);
/// By date and [person](DayCharges::person).
pub(crate) const CHARGED_DAY: Table<((Month, UserId), DateAndPerson), DayCharges> =
    Table::new(0xba);
/// The sum of all charges to a team.
pub(crate) const TEAM_MONTH: Table<(Month, TeamId), Quantities> = Table::new(0xbb);
/// No-shows that stay charged, in order of end.
pub(crate) const CHARGED_NO_SHOW: Table<(UserId, ByEnd), (BookingId, Interval)> = Table::new(0xbc);
/// The approved times of a host's guest bookings whose changes wait, in order of end.
pub(crate) const APPROVED_GUEST_TIME: Table<(UserId, ByEnd), (BookingId, Interval)> =
    Table::new(0xfc);
/// A user's plan and team up to a month. The plan of [`UserId::NOBODY`] is the default plan.
pub(crate) const FORMER_MEMBERSHIP: Table<(UserId, Month), PlanAndTeam> = Table::new(0xbd);
/// Whether a user was suspended at the end of the months up to this one.
pub(crate) const FORMER_SUSPENSION: Table<(UserId, Month), bool> = Table::new(0x4e);
/// A plan up to a month. A deleted plan stays under [`Month::LAST`], and so does a deleted team.
pub(crate) const FORMER_PLAN: Table<(MembershipPlanId, Month), Grant> = Table::new(0xbe);
pub(crate) const FORMER_TEAM: Table<(TeamId, Month), Grant> = Table::new(0xbf);
pub(crate) const FORMER_MEMBER: Table<(TeamId, UserId), FormerMember> = Table::new(0xd8);
/// The users whose next team it is.
pub(crate) const FUTURE_MEMBER: Index<(TeamId, UserId)> = Index::new(0xd9);
/// The recent changes of a member's month that can be undone, oldest first.
pub(crate) const RECENT_CHANGES: Table<(UserId, Month), Vec<SavedChange>> = Table::new(0xda);
/// The charges that such a change has saved: by the member's month and the change's log index, and
/// then by the user whose day it is.
pub(crate) const SAVED_DAY: Table<(ChangeKey, (UserId, DateAndPerson)), SavedDay> =
    Table::new(0xdb);
/// A member's anonymous bookings, until the month has no other.
pub(crate) const ANONYMOUS_BOOKING: Table<((Month, UserId), BookingId), CountedBooking> =
    Table::new(0xdc);
/// The sums that replace those bookings. [`UserId::NOBODY`] has those that became anonymous before
/// format 9.
pub(crate) const ANONYMOUS_SUMS: Table<(Month, UserId), Sums> = Table::new(0xdd);

// Statements.
pub(crate) const SOLD_PASS: Table<(UserId, PassId), SoldPass> = Table::new(0xde);
pub(crate) const PASS_OF_MONTH: Index<((Month, UserId), PassId)> = Index::new(0xdf);
pub(crate) const PLAN_DATES: Table<(Month, UserId), PlanDates> = Table::new(0xe0);
/// The periods in which a desk was assigned to a user, by their first date.
pub(crate) const ASSIGNED_DESK: Table<(UserId, (DeskId, LocalDate)), AssignmentPeriod> =
    Table::new(0xe1);
/// Includes deleted teams.
pub(crate) const TEAM_PERIOD: Table<TeamId, Option<SalesPeriod>> = Table::new(0xe2);
/// It is deleted when the customer's name is erased.
pub(crate) const CUSTOMER: Table<CustomerId, Customer> = Table::new(0xe3);
/// By the hash of the customer's name and address.
pub(crate) const CUSTOMER_BY_NAME: Table<[u8; 32], CustomerId> = Table::new(0xe4);
pub(crate) const CUSTOMER_OF_BOOKING: Table<BookingId, CustomerId> = Table::new(0xe5);
/// Every booking that is or was in the month.
pub(crate) const BOOKING_OF_CUSTOMER: Table<(Month, (CustomerId, BookingId)), CustomerId> =
    Table::new(0xe6);
/// The customers who are not retired, by the hash of their name, and by that of their address.
pub(crate) const CUSTOMER_BY_KEY: Index<([u8; 32], CustomerId)> = Index::new(0x6f);
/// The last customer up to whom all are in [`CUSTOMER_BY_KEY`]. Older formats lack that index.
pub(crate) const LAST_INDEXED_CUSTOMER: Single<CustomerId> = Single::new(0x7e);
/// The series that still name their customer.
pub(crate) const SERIES_OF_CUSTOMER: Index<(CustomerId, SeriesId)> = Index::new(0x71);
/// A customer, and one who was merged into them. Erasing the first erases both.
pub(crate) const MERGED_CUSTOMER: Index<(CustomerId, CustomerId)> = Index::new(0x72);
/// The further keys of a customer in [`CUSTOMER_BY_KEY`]: the addresses of those merged into them.
pub(crate) const MERGED_ADDRESSES: Table<CustomerId, Vec<[u8; 32]>> = Table::new(0x76);
pub(crate) const SERIES_GUEST: Table<SeriesId, SeriesGuest> = Table::new(0x73);
/// The bookings that still name their customer.
pub(crate) const NAMED_BOOKING: Index<(CustomerId, BookingId)> = Index::new(0xe7);
/// The last user whose sales from before format 9 were recorded; `None` once all are.
pub(crate) const SALES_PROGRESS: Single<Option<UserId>> = Single::new(0xe8);
pub(crate) const CLOSED_MONTHS: Single<ClosedMonths> = Single::new(0xe9);
/// A month without a record was closed with the next one that has one.
pub(crate) const CLOSED_AT: Table<((), Month), Instant> = Table::new(0xea);
/// A payer's closed month without its lines, which are in [`CLOSED_LINE`].
pub(crate) const CLOSED_PAYER: Table<(Month, Payer), PayerMonth> = Table::new(0xeb);
pub(crate) const CLOSED_LINE: Table<((Month, Payer), u64), Line> = Table::new(0xec);
/// The corrections in closed months, by the month that they correct.
pub(crate) const CORRECTION: Table<((Month, Payer), u64), Line> = Table::new(0xed);
/// The closed months that may need a correction.
pub(crate) const CHANGED_MONTH: Table<(Payer, Month), (Payer, Month)> = Table::new(0xee);
/// A member's name when a month was closed, or when their account was erased before that.
pub(crate) const INVOICE_NAME: Table<(UserId, Month), (Month, Contact)> = Table::new(0xef);
/// The teams that a member has left in a month, in order, with the times. A membership that was a
/// mistake is not among them.
pub(crate) const LEFT_TEAMS: Table<(Month, UserId), Vec<(TeamId, Instant)>> = Table::new(0xf0);
pub(crate) const LAST_MEMBERSHIP_CHANGE: Table<UserId, LastChange> = Table::new(0x42);
/// The log index of a member's last Undo of an ending, and those of the endings.
pub(crate) const UNDONE_ENDINGS: Table<UserId, (u64, Vec<u64>)> = Table::new(0x49);
/// From format 11.
pub(crate) const CUT_OFF: Table<UserId, CutOff> = Table::new(0x52);
/// The passes that the end of a membership has taken back, for its Undo.
pub(crate) const LOST_PASS: Table<(UserId, PassId), Pass> = Table::new(0x4a);
/// The owners that an archived desk was to have, for when it is restored.
pub(crate) const ARCHIVED_OWNERS: Table<DeskId, Timeline<UserId>> = Table::new(0x4b);
/// The users who have a record in [`ASSIGNED_DESK`] from format 10.
pub(crate) const OWNER_OF_DESK: Index<(DeskId, UserId)> = Index::new(0x43);
/// Deleted plans and teams, whose codes and dates an open month may still need.
pub(crate) const DELETED_PLAN: Table<MembershipPlanId, MembershipPlan> = Table::new(0x44);
pub(crate) const DELETED_TEAM: Table<TeamId, Team> = Table::new(0x45);
/// The itemised rows of a payer's closed month, in parts.
pub(crate) const CLOSED_ROWS: Table<((Month, Payer), u64), Vec<Row>> = Table::new(0x46);
/// The closed months that have rows of a booking as it was before its amendments.
pub(crate) const AMENDED_FROM: Table<BookingId, BTreeSet<(Payer, Month)>> = Table::new(0x48);
/// The earliest month to which a sale was backdated.
pub(crate) const FIRST_BACKDATED: Single<Month> = Single::new(0x47);
/// The first month that was closed under [`INVOICES_BY_CODE`](crate::values::gate::INVOICES_BY_CODE).
pub(crate) const FIRST_CLOSED_BY_CODE: Single<Month> = Single::new(0x19);
/// A desk's code in the closed months up to this one.
pub(crate) const FORMER_DESK_CODE: Table<(DeskId, Month), Option<Code>> = Table::new(0x1a);
/// The no-shows of outside customers that are invoiced.
pub(crate) const CHARGED_CUSTOMER_NO_SHOW: Index<BookingId> = Index::new(0x1b);
/// By first month, and the [hash](crate::rules::statements::pricing::key_of) of the code.
pub(crate) const PRICE: Table<(Month, [u8; 32]), Price> = Table::new(0x1c);
pub(crate) const INVOICING: Single<InvoicingHistory> = Single::new(0x1d);
pub(crate) const EXTRA: Table<ExtraId, Extra> = Table::new(0x1e);
/// Each extra under the month that it is [listed in](Extra::listed_in).
pub(crate) const EXTRA_OF_PAYER: Table<(Month, (Payer, ExtraId)), Payer> = Table::new(0x1f);
pub(crate) const PRICING: Single<Pricing> = Single::new(0x55);
/// By log index.
pub(crate) const RATE_CHANGE: Table<u64, RateChange> = Table::new(0x56);
/// By the hash of the code, and then by log index and first month.
pub(crate) const PRICE_CHANGE: Table<([u8; 32], (u64, Month)), PriceChange> = Table::new(0x57);
/// The charges with overage on the dates for which a team has an allowance, oldest booking first.
pub(crate) const TEAM_OVERAGE: Table<((Month, TeamId), TeamOverageKey), (UserId, DayCharges)> =
    Table::new(0x58);
type TeamOverageKey = (BookingId, (LocalDate, u16));
/// A team's overage from the months of members that are reduced to sums.
pub(crate) const ANONYMOUS_TEAM_OVERAGE: Table<(Month, TeamId), PaidUses> = Table::new(0x59);
/// The codes of a plan or a team up to a month, by the number of its id.
pub(crate) const FORMER_CODES: Table<(u64, Month), Codes> = Table::new(0x5a);
/// By the number of the owner's id, and then by the log index of the change.
pub(crate) const REPLACED_CODES: Table<(u64, u64), ReplacedCodes> = Table::new(0x5c);
pub(crate) const EXTRA_OF_BOOKING: Index<(BookingId, ExtraId)> = Index::new(0x5b);
pub(crate) const BILLING: Table<Payer, Billing> = Table::new(0x5d);
/// A team or an outside customer, as their invoice of a closed month names them. A member is in
/// [`INVOICE_NAME`].
pub(crate) const CLOSED_CONTACT: Table<(Month, Payer), Contact> = Table::new(0x5e);
pub(crate) const INVOICE_NUMBER: Table<(Month, Payer), Code> = Table::new(0x5f);
pub(crate) const ACCOUNTING: Single<Accounting> = Single::new(0x68);
/// By their first month.
pub(crate) const ACCOUNT_DEFAULTS: Table<Month, (Month, AccountDefaults)> = Table::new(0x69);
/// The last number that an invoice has got, by the hash of its prefix.
pub(crate) const LAST_INVOICE_NUMBER: Table<[u8; 32], u32> = Table::new(0x6a);
/// For a closed month whose fees in advance had a code without a price yet: the next month's price,
/// as it was at the closing. By the hash of the code.
pub(crate) const PRICE_IN_ADVANCE: Table<(Month, [u8; 32]), (Month, Price)> = Table::new(0x6c);
/// The first closed month with a charge, a credit or a fee in advance. Those have amounts before any
/// price begins.
pub(crate) const FIRST_CLOSED_AMOUNT: Single<Month> = Single::new(0x6d);
/// The members whom a team was invoiced for in advance or early. They may never join it.
pub(crate) const PAID_IN_ADVANCE: Index<(TeamId, UserId)> = Index::new(0x6e);
/// The erased accounts that were staff or had a verified address. Their texts may live on in
/// another's series, and may still be emailed.
pub(crate) const PROVEN_AUTHOR: Index<UserId> = Index::new(0x6b);
/// The teams that were deleted on the first of a month, and are not invoiced for it.
pub(crate) const DELETED_ON_FIRST: Table<TeamId, Month> = Table::new(0x4f);
/// By log index.
pub(crate) const UNDOABLE_ENTRY: Table<u64, UndoableEntry> = Table::new(0x4c);
/// By log index, in the order in which they are restored.
pub(crate) const FORMER_TERMS: Table<(u64, u64), FormerTerms> = Table::new(0x4d);

// Invoices.
pub(crate) const INVOICE: Table<InvoiceId, IssuedInvoice> = Table::new(0x98);
/// By the month of its date.
pub(crate) const INVOICE_OF_MONTH: Index<((Month, Payer), InvoiceId)> = Index::new(0x99);
pub(crate) const INVOICE_OF_PAYER: Index<(Payer, InvoiceId)> = Index::new(0x9a);
pub(crate) const LAST_INVOICE: Table<Payer, (Payer, InvoiceId)> = Table::new(0xa3);
/// By the person or the team that they are about.
pub(crate) const INVOICE_NAMES: Table<(Payer, InvoiceId), InvoiceNames> = Table::new(0x9b);
/// The payers who have got the invoice that a month's closing leaves.
pub(crate) const CLOSING_INVOICE: Index<(Month, Payer)> = Index::new(0x9c);
/// By the hash of the whole number.
pub(crate) const USED_INVOICE_NUMBER: Index<[u8; 32]> = Index::new(0x9d);
/// By the month of their statement, or a fee's own, and by the payer whose statement has them.
pub(crate) const EARLY_LINES: Table<(Month, Payer), Vec<EarlyLine>> = Table::new(0x9e);
/// By log index.
pub(crate) const STAGED_INVOICE: Table<u64, Vec<InvoiceEntry>> = Table::new(0x9f);
pub(crate) const ISSUING: Single<Issuing> = Single::new(0xa0);
/// The fees that a former program has invoiced, as lines of a statement without prices.
pub(crate) const OPENING_FEES: Table<(Month, Payer), Vec<Line>> = Table::new(0xa1);
/// Set while those are being recorded: which, and the last payer whose fees are.
pub(crate) const OPENING_PROGRESS: Single<(OldFees, Option<Payer>)> = Single::new(0xa2);
/// The opening fees that a log entry has replaced, for its Undo.
pub(crate) const FORMER_OPENING: Table<(u64, (Month, Payer)), OpeningFees> = Table::new(0xac);
type OpeningFees = (Month, Payer, Vec<Line>);

type ChangeKey = ((UserId, Month), u64);
type DateAndPerson = (LocalDate, u16);
type ByRevisionAndTime = (u64, (Instant, SeriesId));
type ByEnd = (Instant, BookingId);
type PlanAndTeam = (Option<MembershipPlanId>, Option<TeamId>);

// Bookings.
/// All bookings: active, past and cancelled ones.
pub(crate) const BOOKING: Table<BookingId, Booking> = Table::new(0x20);
pub(crate) const BOOKING_OF_USER: Index<(UserId, BookingId)> = Index::new(0x21);
/// A user's bookings that are not on their timetables, by start: cancelled and released ones, and
/// those of their guests.
pub(crate) const HISTORY: Table<(UserId, StartCursor), StartCursor> = Table::new(0xd4);
/// The last booking from before format 9 that was indexed; `None` once all are.
pub(crate) const HISTORY_PROGRESS: Single<Option<BookingId>> = Single::new(0xd5);
/// The groups that a user has booked, by the end of their time.
pub(crate) const GROUP_OF_ORGANISER: Table<(UserId, (Instant, GroupId)), GroupId> =
    Table::new(0xd6);
/// The last date on which a member's running booking was undone.
pub(crate) const RUNNING_UNDO: Table<UserId, LocalDate> = Table::new(0xf9);
/// The start of the last booking that a display undid in a room.
pub(crate) const DISPLAY_UNDO: Table<DeskId, Instant> = Table::new(0xfa);
/// The bookings that opened a door while they could still be undone.
pub(crate) const OPENED_DOOR: Index<BookingId> = Index::new(0xfb);
pub(crate) const GROUP: Table<GroupId, Group> = Table::new(0x27);
pub(crate) const SERIES: Table<SeriesId, Series> = Table::new(0x28);
/// The series with an intent, until their texts are erased.
pub(crate) const SERIES_OF_USER: Index<(UserId, SeriesId)> = Index::new(0x3b);
/// The series that have undecided dates. One from before format 11 is listed with its next write.
pub(crate) const ROLLING_OF_USER: Index<(UserId, SeriesId)> = Index::new(0x29);
/// The series that have undecided dates, under the desk of each part.
pub(crate) const ROLLING_AT_DESK: Index<(DeskId, SeriesId)> = Index::new(0x2a);
/// The series that have refused dates, by the last day on which one can return.
pub(crate) const SERIES_TO_RETRY: Table<(LocalDate, SeriesId), (LocalDate, SeriesId)> =
    Table::new(0x2b);
/// The rolling series of a space, by the schedule revision that they have seen, and then by time.
pub(crate) const NEXT_ROLL: Table<(SpaceId, ByRevisionAndTime), (SeriesId, NextRoll)> =
    Table::new(0x3c);
pub(crate) const LAST_MOVE: Table<BookingId, LastMove> = Table::new(0x3d);
pub(crate) const LAST_SERIES_MOVE: Table<SeriesId, SeriesMove> = Table::new(0x3e);
/// The intent of a series before that move.
pub(crate) const FORMER_INTENT: Table<SeriesId, Intent> = Table::new(0x3f);
pub(crate) const WAIT: Table<WaitId, Wait> = Table::new(0x2c);
/// Whether an entry was passed over because of its user's bookings. It is tried again when the user
/// gives one up.
pub(crate) const WAIT_OF_USER: Table<(UserId, WaitId), bool> = Table::new(0x2e);
pub(crate) const FEED: Table<UserId, Feed> = Table::new(0x61);
pub(crate) const FEED_BY_TOKEN: Table<TokenHash, UserId> = Table::new(0x62);
pub(crate) const ROOM_FEED: Table<(UserId, DeskId), RoomFeed> = Table::new(0xf4);
pub(crate) const ROOM_FEED_BY_TOKEN: Table<TokenHash, RoomFeed> = Table::new(0xf5);

// Meetings.
/// The digests of the addresses that a member has invited on this UTC day, and whether each is a
/// member's. A timer deletes them.
pub(crate) const RECIPIENTS: Table<UserId, Vec<([u8; 32], bool)>> = Table::new(0xf6);
/// The digests of the outside addresses that want no invitations.
pub(crate) const OPTED_OUT: Index<[u8; 32]> = Index::new(0xf7);
/// The digest of the address that a link has opted out, by the digest of the link's token.
pub(crate) const OPT_OUT_LINK: Table<[u8; 32], [u8; 32]> = Table::new(0x41);
/// The bookings that await approval.
pub(crate) const PENDING: Index<((), BookingId)> = Index::new(0xc0);
/// The pending bookings that the public has asked for.
pub(crate) const PUBLIC_PENDING: Index<(SpaceId, BookingId)> = Index::new(0xc1);
pub(crate) const BOOKING_BY_REQUEST: Table<TokenHash, BookingId> = Table::new(0xc2);
/// Every administrator and front desk user, and some former ones. It is filled when approval is
/// first switched on.
pub(crate) const STAFF: Index<((), UserId)> = Index::new(0xc3);
pub(crate) const IS_STAFF_INDEXED: Single<()> = Single::new(0xc4);
/// How many of a user's requests staff were emailed about on the last UTC day with any.
/// [`UserId::NOBODY`] is the public. For an administrator, it counts their emails about newcomers.
pub(crate) const ANNOUNCED_REQUESTS: Table<UserId, (u32, u16)> = Table::new(0xc5);
/// The people who wait to be admitted, have joined by a link, or were admitted or turned away by hand.
pub(crate) const NEWCOMER: Index<((), UserId)> = Index::new(0xad);
pub(crate) const ATTENDEE: Table<(BookingId, u16), Attendee> = Table::new(0xc6);
/// The bookings that have an attendee with this account, in any state.
pub(crate) const BOOKING_OF_ATTENDEE: Index<(UserId, BookingId)> = Index::new(0xc7);
/// The keys of the attendees with this address and no account, newest first.
pub(crate) const OUTSIDER: Table<Email, Vec<(BookingId, u16)>> = Table::new(0xcd);
/// The answers of a waitlist entry. They are stored apart from it, because stored replies and lists
/// hold the whole entry.
pub(crate) const WAIT_ANSWERS: Table<WaitId, Vec<Answer>> = Table::new(0xce);
/// The erased accounts whose address is still being searched for.
pub(crate) const ADDRESS_SEARCH: Table<UserId, AddressSearch> = Table::new(0xcf);
pub(crate) const VISITOR: Table<VisitorId, Visitor> = Table::new(0xc8);
pub(crate) const VISITOR_OF_DAY: Index<((SpaceId, UtcDay), VisitorId)> = Index::new(0xc9);
pub(crate) const VISITOR_OF_HOST: Index<(UserId, VisitorId)> = Index::new(0xca);
pub(crate) const DEVICE: Table<DeviceId, Device> = Table::new(0xcb);
/// A device by the hash of its token, and by that of its pairing code.
pub(crate) const DEVICE_BY_SECRET: Table<TokenHash, DeviceId> = Table::new(0xcc);

// The cluster.
pub(crate) const SETTINGS: Single<Settings> = Single::new(0x0d);
/// Written with the first signing key, and again only by a rotation, because the codes are printed
/// and hang on desks.
pub(crate) const CHECK_IN_SECRET: Single<KeySecret> = Single::new(0x17);
/// The head of the ledger and the totals are one record, because they change together.
pub(crate) const HEAD: Single<LedgerHead> = Single::new(0x50);
pub(crate) const MAIL_OUTBOX: Single<MailOutbox> = Single::new(0x63);
pub(crate) const FAILED_EMAIL: Table<EmailId, FailedEmail> = Table::new(0x64);
/// For a log entry that is a step of an action, the log index of its first step.
pub(crate) const FIRST_STEP: Table<u64, u64> = Table::new(0xa8);
/// The log index and the time of each step, by the first step and then by its own log index.
pub(crate) const STEP: Table<(u64, u64), (u64, Instant)> = Table::new(0xae);
pub(crate) const WEBHOOK: Table<WebhookId, Webhook> = Table::new(0x65);
/// Written with the first webhook or data key, and replaced only by a rotation, because receivers
/// hold secrets that derive from it.
pub(crate) const WEBHOOK_KEY: Single<Wrappable<KeySecret>> = Single::new(0x66);
/// Absent if the cluster stores its keys in clear.
pub(crate) const DATA_KEY: Single<ActiveDataKey> = Single::new(0x86);
pub(crate) const BRANDING: Single<Branding> = Single::new(0x90);

/// Makes ids usable as parts of keys: eight bytes, big-endian.
macro_rules! numbers {
    ($($id:ty),*) => {$(
        impl KeyPart for $id {
            #[inline]
            fn write(&self, key: &mut Key) {
                key.extend_from_slice_copy(&self.number().to_be_bytes());
            }
        }

        impl Number for $id {
            fn from_number(number: u64) -> Self {
                Self::from_number(number)
            }
        }
    )*};
}

numbers! {
    ApiTokenId, BlockId, BookingId, DeskId, EmailId, GroupId, HallId, InviteId, KeyId,
    MembershipPlanId, PassId, ProviderId, SeriesId, SessionId, SpaceId, TeamId, TeamInvitationId,
    UserId, WaitId, WebhookId, ZoneId, DeviceId, VisitorId, CustomerId, ExtraId, InvoiceId
}

/// Implements [`KeyPart`] for each type, from an expression for its bytes.
macro_rules! parts {
    ($($part:ty: |$value:ident| $bytes:expr;)*) => {$(
        impl KeyPart for $part {
            fn write(&self, key: &mut Key) {
                let $value = self;
                key.extend_from_slice_copy($bytes);
            }
        }
    )*};
}

// A text has no fixed length, so it can only be the last part.
parts! {
    Email: |email| email.as_str().as_bytes();
    Slug: |slug| slug.as_str().as_bytes();
    Name: |name| name.as_str().as_bytes();
    Month: |month| &month.number().to_be_bytes();
    LocalDate: |date| &date.days_since_epoch().to_be_bytes();
    Instant: |instant| &instant.as_ms().to_be_bytes();
    u16: |number| &number.to_be_bytes();
    u64: |number| &number.to_be_bytes();
    UtcDay: |day| &day.number().to_be_bytes();
    TokenHash: |hash| hash.expose();
    ImageId: |id| &id.0;
    Purpose: |purpose| &[purpose.number()];
    [u8; 32]: |bytes| bytes;
}

impl KeyPart for Payer {
    fn write(&self, key: &mut Key) {
        let (kind, number) = match self {
            Payer::Team(id) => (0, id.number()),
            Payer::Member(id) => (1, id.number()),
            Payer::Customer(id) => (2, id.number()),
        };
        key.push(kind);
        number.write(key);
    }
}

/// Implements [`Keyed`] for each record, from an expression for its key.
macro_rules! keyed {
    ($($record:ty: |$value:ident| -> $key:ty { $own:expr })*) => {$(
        impl Keyed<$key> for $record {
            fn key(&self) -> $key {
                let $value = self;
                $own
            }
        }
    )*};
}

keyed! {
    User: |user| -> UserId { user.id }
    Session: |session| -> SessionId { session.id }
    SigningKey: |key| -> KeyId { key.id }
    ApiToken: |token| -> ApiTokenId { token.id }
    Invite: |invite| -> InviteId { invite.id }
    Provider: |provider| -> ProviderId { provider.id }
    Space: |space| -> SpaceId { space.id }
    Hall: |hall| -> (SpaceId, HallId) { (hall.space, hall.id) }
    Desk: |desk| -> DeskId { desk.id }
    Block: |block| -> (SpaceId, BlockId) { (block.space, block.id) }
    MembershipPlan: |plan| -> MembershipPlanId { plan.id }
    Team: |team| -> TeamId { team.id }
    TeamInvitation: |invitation| -> TeamInvitationId { invitation.id }
    Pass: |pass| -> (UserId, PassId) { (pass.user, pass.id) }
    ImageRecord: |image| -> ImageId { image.info.id }
    Booking: |booking| -> BookingId { booking.id }
    Group: |group| -> GroupId { group.id }
    Series: |series| -> SeriesId { series.id }
    Extra: |extra| -> ExtraId { extra.id }
    Wait: |wait| -> WaitId { wait.id }
    Visitor: |visitor| -> VisitorId { visitor.id }
    Device: |device| -> DeviceId { device.id }
    FailedEmail: |failed| -> EmailId { failed.email }
    Webhook: |webhook| -> WebhookId { webhook.id }
}
