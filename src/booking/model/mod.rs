//! The model: records, commands, replies and events.
//!
//! This layer is plain data and what follows from it. It never touches a store.

pub mod accounts;
pub mod acme;
pub(crate) mod actor;
pub mod bookings;
pub mod branding;
pub mod cluster_config;
pub mod command;
pub mod data_key;
pub mod imports;
pub mod ledger;
pub mod legal_links;
mod limited;
pub mod mail;
pub mod meetings;
pub mod memberships;
pub mod refusal;
pub mod reply;
pub mod rotation;
pub mod settings;
pub mod spaces;
pub mod statements;
pub mod statistics;
pub mod webhooks;

pub use accounts::access::AccessCommand;
pub use accounts::account::{
    AccountDetailsChange, Credential, MAX_SESSION_TTL_MS, Privacy, ProfileChange, Role, RoleKind,
    Session, SigningKey, User, UserStatus,
};
pub use accounts::identity::{AccountEvent, NewTerm};
pub use accounts::invite::{
    Invite, InviteUse, InvitedPlan, JoinLink, MAX_INVITE_TTL_MS, MAX_INVITE_USES, MAX_INVITES,
};
pub use accounts::second_factor::{
    FRESH_SIGN_IN_MS, FactorProof, MAX_RECOVERY_CODES, STEP_MS, SecondFactor,
};
pub use accounts::security::{Revocation, SecurityEvent, Told};
pub use accounts::sso::{
    Assertion, DEFAULT_SESSION_HOURS, Denial, LinkedIdentity, MAX_CLIENT_SECRET_BYTES,
    MAX_IDENTITIES, MAX_ISSUER_BYTES, MAX_PROVIDERS, MAX_SETTINGS_BYTES, MAX_SUBJECT_BYTES,
    Provider, ProviderSettings, ProviderSignIn, SESSION_HOURS, SsoCommand,
};
pub use accounts::standing::{AdmittedBy, Standing, StandingState};
pub use accounts::token::{
    ApiToken, Copier, LastFour, MAX_API_TOKEN_TTL_MS, MAX_API_TOKENS, MAX_COPIED_INVITATIONS,
    OneTimeToken, Purpose, Scope, Scopes,
};
pub use acme::{Account, AcmeRecord, Attempt, Certificate, Challenge, MAX_CHAIN, PrivateKey};
pub use actor::Actor;
pub use bookings::batch::Conflict;
pub use bookings::booking::{Booking, BookingStatus, Hold, StartCursor};
pub use bookings::bulk_cancel::{
    BulkCancel, MAX_BULK_CANCEL_BOOKINGS, MAX_BULK_CANCEL_DAYS, MAX_BULK_CANCEL_DESKS,
    MAX_TIMETABLES_READ,
};
pub use bookings::desk_code::DeskCode;
pub use bookings::feed::{Feed, MAX_ROOM_FEEDS, RoomFeed};
pub use bookings::groups::{Group, MAX_SEATS, Seat};
pub use bookings::holidays::{HolidayChange, MAX_HOLIDAY_FINDINGS};
pub use bookings::info::{
    BookingInfo, Guest, MAX_GUEST_EMAILS_PER_DAY, MAX_OPEN_GUESTS, NewInfo, StoredGuest,
};
pub use bookings::overrides::Overrides;
pub use bookings::placement::{Grid, GridRefusal, MoveTo, Placement};
pub use bookings::recheck::{
    MAX_STEP_FINDINGS, RecheckFinding, RecheckProgress, RecheckStep, Unavailable,
};
pub use bookings::series::record::{
    MAX_OCCURRENCES, MAX_SERIES_BOOKINGS, NewDates, OwnTexts, Series, SeriesChange, SeriesDetails,
};
pub use bookings::series::recurrence::{Frequency, MonthDay, Recurrence, Weekdays};
pub use bookings::series::{
    CalendarEvent, Cancellation, Gap, Handover, Intent, IntentChange, Interruption, MAX_GAPS,
    NewDate, NewIntent, NextRoll, Part, PartNews, PartText, RetryStep, RollStep, SeriesAttendee,
    SeriesCommand, SeriesDate, SkipReason, StopReason, Template,
};
pub use bookings::shift::{MAX_SHIFTS, Shift};
pub use bookings::timetable::{Taken, Timetable, TimetableRow};
pub use bookings::undo::{LastMove, MAKER_UNDO_WITHIN_MS};
pub use bookings::waitlist::{
    HOLD_MS, Held, MAX_RESOLVED, MAX_WAITS_PER_SPACE, MAX_WAITS_PER_USER, PassUse, Wait,
    WaitDetails, WantedDesks, ZonePlacements,
};
pub use branding::image::{
    CHUNK_BYTES, ImageFormat, ImageId, ImageInfo, ImageOwner, ImagePart, ImageRecord,
    MAX_IMAGE_BYTES, PART_BYTES, PENDING_MS,
};
pub use branding::{Branding, BrandingChange, Color};
pub use cluster_config::{ADMIN_TABLE, ClusterConfig, ConfigChange, ConfigSecret, ConfigValue};
pub use command::{
    ActionStep, Command, DedupKey, Draw, Envelope, Fingerprint, ImportRow, MAX_COMMAND_BYTES,
    MAX_DESKS_PER_COMMAND, MAX_IMPORT_ROWS, UNDO_WITHIN_MS,
};
pub use data_key::{
    ActiveDataKey, DataKeyId, KeyBytes, KeyPlace, Lost, MAX_WRAPPED_BYTES, Wrappable, Wrapped,
};
pub use imports::{
    Batch, BatchOutcome, BookingRow, FurtherPeriod, INVITATION_DAYS, ImportedDates,
    MAX_BOOKING_ROWS, MAX_FURTHER_PERIODS, MAX_MEMBER_ROWS, MemberRow, PeriodKind, ROWS_PER_GUEST,
    RowOutcome,
};
pub use ledger::{
    Break, ChainHash, EndOfWait, Event, EventKind, LedgerHead, LedgerRecord, Totals, WaitNews,
    Walked,
};
pub use legal_links::{LegalLinks, LegalLinksChange, LegalPage};
pub use mail::{
    FailedEmail, MAX_AGE_MS, MAX_REMINDER_MINUTES, MAX_REPORTED, MIN_REMINDER_MINUTES, MailCommand,
    MailFailure, MailOutbox, NO_REPLY, Outage, OutageCause, OutageReason, Preferences, SendAttempt,
    Topic,
};
pub use meetings::approval::{
    Approval, ApprovedAs, MAX_ANNOUNCED_OF_PUBLIC, MAX_ANNOUNCED_PER_MEMBER, MAX_PUBLIC_REQUESTS,
    MAX_REQUESTS_PER_ADDRESS, MAX_STAFF_EMAILED,
};
pub use meetings::attendee::{
    Attendance, Attendee, MAX_ATTENDEES, MAX_ATTENDEES_EVER, Person, Response,
};
pub use meetings::device::{
    Device, DeviceAction, DeviceKind, DeviceSettings, EARLY_ENTRY_MS, MAX_DESKS_PER_DEVICE,
    MAX_DEVICES, PAIRING_TTL_MS, Pairing,
};
pub use meetings::invitation::{InvitationToken, InvitedDate, LinkAction, Meeting};
pub use meetings::question::{
    Answer, AnswerValue, GENERATED_KEY_PREFIX, MAX_OPTIONS, MAX_QUESTIONS, Question, QuestionKind,
};
pub use meetings::visitor::{MAX_VISITORS_PER_DAY, MAX_VISITORS_PER_HOST, Visitor};
pub use meetings::{Dates, Decision, DetailsChange, MeetingCommand};
pub use memberships::allowance::{Allowance, DeskKinds, MAX_AMOUNT, Unit};
pub use memberships::assignment::{Assignment, DeskChange, MAX_ASSIGNED_DESKS, MAX_RELEASES};
pub use memberships::charges::{
    AllowanceKey, AllowanceSource, Charge, ChargedBooking, Cover, DayCharges, Left, MinutesByKind,
    Quantities,
};
pub use memberships::counted_booking::{ChargedPart, CountedBooking};
pub use memberships::dates::{
    DatedChange, LastChange, MAX_AHEAD_DAYS, MAX_BACKDATE_DAYS, MembershipDates, Upcoming,
};
pub use memberships::pass::{MAX_PASSES, Pass, PassDetails};
pub use memberships::pause::Pauses;
pub use memberships::paying::{PayingChange, PayingMonths};
pub use memberships::plan::{
    MAX_HOURS_PER_MONTH, MAX_PLAN_PLACES, MAX_PLANS, MembershipPlan, PlanChange,
};
pub use memberships::team::{
    FormerMember, MAX_TEAM_INVITATIONS, MAX_TEAM_ZONES, MAX_TEAMS, TEAM_INVITATION_TTL_MS, Team,
    TeamChange, TeamInvitation, TeamMembership,
};
pub use memberships::terms::{
    Access, DaysOfMonth, Grant, MembershipChange, NextPlan, NextTeam, PlanTerms, ProposerCalendar,
    TeamTerms, Terms,
};
pub use memberships::timeline::{
    DayStart, MAX_STEPS, Period, PeriodChange, Span, Status, Timeline,
};
pub use memberships::{MembershipCommand, UNDO_TERMS_WITHIN_MS};
pub use refusal::{Invalid, Limited, Quota, RecordKind, Refusal};
pub use reply::{MAX_IMPORT_REFUSALS, Outcome, Reply};
pub use rotation::{MAX_REWRAPPED, Rewrapped, RotationCommand};
pub use settings::{
    ANONYMIZE_AFTER_DAYS, DEFAULT_GUEST_RETENTION_DAYS, GUEST_RETENTION_DAYS, INVOICE_NAMES_DAYS,
    Language, MAX_ORIGINS, Registration, RetentionChange, Settings, USUAL_INVOICE_NAMES_DAYS,
};
pub use spaces::block::{
    Block, BlockDraft, ClosedArea, InTheWay, MAX_BLOCKED_DESK_DAYS, MAX_BLOCKS_PER_DESK,
    MAX_DESKS_PER_BLOCK, MAX_IN_THE_WAY, MAX_RESTORED_BY_UNDO,
};
pub use spaces::desk::RulesKey;
pub use spaces::desk_kind::{DeskKind, MAX_CAPACITY, MIN_DESK_SIDE};
pub use spaces::former::{Former, FormerLayout};
pub use spaces::layout::{
    DEFAULT_SLOT_MINUTES, Desk, DeskDraft, DeskSpec, FloorDesk, FloorDraft, FloorPlan, Hall,
    HallDraft, MAX_BUFFER_MINUTES, MAX_CLOSURES, MAX_DESKS_PER_HALL, MAX_FEATURES,
    MAX_HALLS_PER_SPACE, MAX_NOTICE_MINUTES, MAX_PLAN_LABELS, MAX_PLAN_SIDE, MAX_SLOT_MINUTES,
    MAX_WALLS, MAX_ZONES, MIN_SLOT_MINUTES, PlanLabel, Point, Size, Space, SpaceDetails,
    Visibility, Wall, Zone, ZoneDraft,
};
pub use spaces::lengths::{Length, Lengths};
pub use spaces::messages::SpaceMessages;
pub use spaces::recount::{MAX_STEP_BOOKINGS, RecountProgress, RecountStep};
pub use spaces::removal::{Archived, Removal, RemovalProgress, RemovalState, RemovalTarget};
pub use spaces::room::{MAX_CHARGE_PERCENT, Room, RoomChange, RoomLimits};
pub use spaces::rules::{
    CheckIn, MAX_CHECK_IN_MINUTES, MAX_DAYS_AHEAD, MAX_GUESTS_PER_MEMBER, MAX_REASONS_BYTES, Rules,
    ZoneRules,
};
pub use statements::accounting::{
    AccountDefaults, Accounting, AccountingChange, DefaultsHistory, MAX_INVOICE_NUMBER, Program,
    Sequence,
};
pub use statements::billing::{Billing, BillingChange};
pub use statements::closed::{ClosedMonths, Closing};
pub use statements::codes::{Codes, CodesChange};
pub use statements::extras::{
    Buyer, Extra, ExtraDates, MAX_EXTRAS, MAX_QUANTITY, NewExtra, OwnPrice,
};
pub use statements::invoice::{
    InvoiceBasis, InvoiceEntry, InvoiceHead, InvoiceLine, InvoiceNames, IssuedInvoice, Issuing,
    NamedLine, NewInvoice, Recipient,
};
pub use statements::itemised::{Place, Row};
pub use statements::line::{
    Advance, Contact, FeeDays, Item, Line, Overage, Payer, PayerMonth, Priced,
};
pub use statements::prices::{
    Cost, Invoicing, InvoicingChange, InvoicingHistory, MAX_DUE_DAYS, MAX_PRICES, MAX_VALID_DAYS,
    MovedIn, Owed, PartOfMonth, PassOffer, Price, PriceList, PricePeriod,
};
pub use statements::rates::{Pricing, Rate, RateChange, RateHistory};
pub use statements::sales::SoldPass;
pub use statements::tariff::{Flat, Tariff};
pub use statements::used::Used;
pub use statements::{Amendment, Exception, StatementCommand};
pub use statistics::{Counts, LEAD_HOURS};
pub use webhooks::{
    DeliveryFailure, DeliveryProgress, EventKinds, Failing, MAX_OVERLAP_MS, MAX_REDELIVERIES,
    MAX_URL_BYTES, MAX_WEBHOOKS, SigningSecret, Webhook, WebhookAction, WebhookCommand,
    WebhookEvent, WebhookState, WebhookUrl,
};

pub(crate) use accounts::account::AddressSearch;
pub(crate) use bookings::booking::MIN_BOOKING_MS;
pub(crate) use bookings::undo::{FormerReply, SeriesMove};
pub(crate) use meetings::recipients::{RecipientKind, Recipients};
pub(crate) use memberships::charges::{Available, DayStanding, MonthAllowances};
pub(crate) use memberships::dates::{CutOff, LostAssignment};
pub(crate) use memberships::saved::{MAX_CHANGES, SavedAction, SavedChange, SavedDay};
pub(crate) use memberships::settlement::{MonthSummary, SettledMonth, Sums};
pub(crate) use memberships::timeline::Vacated;
pub(crate) use memberships::undo::{
    DefaultOfMonth, FormerTerms, Subject, SubjectTerms, UndoableEntry,
};
pub(crate) use settings::Closed;
pub(crate) use statements::customer::Customer;
pub use statements::customer::{
    CustomerAction, CustomerChoice, GuestChange, MAX_CUSTOMER_BOOKINGS, NewSeriesGuest,
    PersonChange, SeriesGuest,
};
pub(crate) use statements::extras::EVERY_MONTH;
pub(crate) use statements::invoice::EarlyLine;
pub(crate) use statements::itemised::ROWS_PER_VALUE;
pub(crate) use statements::prices::OldFees;
pub(crate) use statements::sales::{AssignmentPeriod, PlanChanged, PlanDates, SalesPeriod};
