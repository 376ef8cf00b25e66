//! The use cases, by feature.
//!
//! Each is a method of [`Service`], which holds a node's caches and rate limiters.
//!
//! They reach the replicated state through `read.rs` and `write.rs`.

pub mod accounts;
mod acme;
pub mod bookings;
pub mod branding;
pub mod cluster_config;
pub mod doctor;
pub mod exports;
mod fairness;
pub mod imports;
mod legal_links;
pub mod mail;
pub mod meetings;
pub mod memberships;
mod read;
mod read_guard;
pub mod reports;
pub mod review;
pub mod rotation;
mod secrets;
pub(crate) mod set_aside;
pub mod settings;
mod setup;
pub mod spaces;
pub mod statements;
pub(crate) mod steps;
pub mod webhooks;
pub(crate) mod write;

pub use accounts::account::{AccountExport, NewAccount};
pub use accounts::admission::Newcomers;
pub use accounts::api_tokens::NewApiToken;
pub use accounts::directory::{
    DirectoryRange, MemberDetails, MemberDirectory, SortKey, SuggestedPerson, UserSearch,
};
pub use accounts::invites::{NewInvite, RequestedPlan, RequestedRole};
pub use accounts::passwords::{Password, PasswordCost, PasswordShape};
pub use accounts::second_factor::NewFactor;
pub use accounts::sessions::{Secret, Sessions, SignedIn};
pub use accounts::sign_in::SignInRequest;
pub use accounts::sso::providers::ProviderRequest;
pub use accounts::sso::sign_in::{Callback, SignInAttempt, SignInMethods, Started, Stopped};
pub use accounts::tokens::{Claims, SecretToken};
pub use accounts::user_list::UserChange;
pub use bookings::booking::{DetailsEdit, Move, NewBooking, NewDetails, StaffException};
pub use bookings::booking_list::{BookingList, BulkCancelled, ListOrder, NewBulkCancel, Next};
pub use bookings::channel::Channel;
pub use bookings::check_ins::ScannedCode;
pub use bookings::dry_run::{DisplacedSeries, DryRunQuery, DryRunResult};
pub use bookings::feeds::{FeedToken, OpenFeed};
pub use bookings::groups::suggestions::{Suggested, Suggestion, SuggestionQuery};
pub use bookings::groups::{NewGroup, NewSeat, OrganisedGroup, ShownGroup};
pub use bookings::history::Listing;
pub use bookings::holidays::Holidays;
pub use bookings::ical::{EventStatus, IcalCalendar, IcalEvent, Method, Parties};
pub use bookings::import::{ImportLine, Imported};
pub use bookings::my_bookings::{BookingWithPlace, WaitWithPlace};
pub use bookings::outside_hours::OutsideHours;
pub use bookings::running::{EarlyEnd, Running};
pub use bookings::series::change::{Bound, DateInSeries, Rhythm, SeriesEdit};
pub use bookings::series::recurrence::{Ends, Pattern, RuleError};
pub use bookings::series::{Adoption, NewSeries, ShownSeries};
pub use bookings::staff_waitlist::ListedWait;
pub use bookings::today::{Arrival, Today, TodayDesk};
pub use bookings::waitlist::{NewWait, WaitTarget};
pub use branding::images::Image;
pub use branding::palette::Palette;
pub use cluster_config::{
    ConfigView, Configurator, Setting, SettingChanges, SettingSource, StoredConfig,
};
pub use doctor::alerts::Alerts;
pub use doctor::{Diagnosis, Finding, Severity};
pub use exports::csv::{Csv, Dialect};
pub use exports::{Export, ExportFormat, ExportKind, Selection, UnusableFilter};
pub use imports::file::{
    Column, DateOrder, DeskRow, Field, FileError, FileKind, FileTable, HolidayFile, ListedPeriod,
    MAX_HOLIDAY_FILE_BYTES, Options, RowValues, TypedDate,
};
pub use imports::invitations::InvitationReport;
pub use imports::one_member::NewMember;
pub use imports::{Import, ImportFailure, ImportProgress, ImportReport, PreviewValue, StoredRow};
pub use mail::outbox::{MailState, MailStatus, ShownEmail};
pub use mail::{
    ACCOUNTS_HEADER, Email, EmailKind, EmailText, ExampleEmail, FileTransport, FolderKind,
    MailQueue, QueueHost, SendError, Sender, SmtpLogin, SmtpOptions, SmtpProblem, SmtpTls,
    SmtpTransport, StatedOrigin, TokenEmail, Transport,
};
pub use meetings::attendees::{Invitation, MeetingOfAttendee};
pub use meetings::customer_link::{CustomerDate, CustomerPage};
pub use meetings::devices::{DeviceChange, NewDevice, ShownDevice};
pub use meetings::display::{DisplayAction, DisplayedMeeting, RoomNow, RoomState, Screen};
pub use meetings::invitation_link::{Ending, ShownInvitation};
pub use meetings::invitation_preview::{
    InvitationDraft, InvitationPreview, InvitationPreviews, WithheldBecause,
};
pub use meetings::public_requests::{NewRequest, PublicRoom, PublicRooms, RequestState};
pub use meetings::visitors::{NewVisitor, ShownVisitor};
pub use memberships::assignments::{Absence, AssignedDesk, AssignmentRequest, Edge, ReleaseAction};
pub use memberships::balances::MemberMonth;
pub use memberships::dates::RequestedDates;
pub use memberships::leaving::{Leaving, MembershipEnd, Undone};
pub use memberships::my_team::{MyTeam, TeamMember};
pub use memberships::new_terms::Owner;
pub use memberships::pauses::Pause;
pub use memberships::periods::DeskMove;
pub use memberships::planned::Planned;
pub use memberships::plans::{PlanRequest, SpaceWithHalls};
pub use memberships::restore::Restored;
pub use memberships::team_ending::TeamEnd;
pub use memberships::team_members::TeamMembers;
pub use memberships::teams::{MembershipRequest, TeamRequest};
pub use reports::analytics::{Analytics, AnalyticsQuery, DeskUsage, Utilisation, ZoneUsage};
pub use reports::audit::{ActorFilter, AuditQuery, Proof, ShownRecord};
pub use reports::changes::{Changes, ResumePoint};
pub use review::{
    AffectedBooking, AffectedSeries, BookingEffect, DryRun, GroupPrices, MonthChange, PayerChange,
    Review, Reviewed, TimePriceChange, TimelineChange, UndoToken, Warning,
};
pub use rotation::RotatedDataKey;
pub use settings::SettingsChange;
pub use spaces::availability::{Availability, AvailabilityQuery};
pub use spaces::blocks::{NewBlock, ShownBlock};
pub use spaces::calendar::{
    Calendar, CalendarFilter, CalendarItem, CalendarPeriod, CalendarSubject, What,
};
pub use spaces::day::{Cell, Day, SlotEnd, WhichDay};
pub use spaces::events::{SpaceUpdate, StreamItem};
pub use spaces::floors::{Floor, SpaceCounts};
pub use spaces::layout::{DeskPlan, HallPlan, OptionalSetting, SpacePlan, WholeSpace, ZonePlan};
pub use spaces::people::{Colleague, People};
pub use spaces::removal::{ArchivedParts, Located, RemovalOptions, Removed, TargetName};
pub use spaces::rooms::ShownRoom;
pub use statements::customers::ListedCustomer;
pub use statements::documents::{Document, FileInvoice, FileRow, InvoiceFile};
pub use statements::extras::{ExtraRequest, Extras, NamedBuyer};
pub use statements::invoices::Invoice;
pub use statements::invoicing::InvoicingRequest;
pub use statements::issued::{ListedInvoice, MonthInvoices, ShownInvoice};
pub use statements::issuing::{InvoicePreview, InvoiceRequest};
pub use statements::itemised::ChargeRow;
pub use statements::member::MemberBookings;
pub use statements::own_invoice::{OwnInvoice, OwnLine};
pub use statements::prices::{PriceRequest, Prices};
pub use statements::read::{PayerStatement, Statement};
pub use statements::row::StatementRow;
pub use statements::sales::{Sale, SaleFilter};
pub use statements::time_prices::{TimePrice, TimePrices};
pub use statements::turnover::{MemberTurn, Turnover};
pub use statements::usage::{MemberUsage, TeamUsage, Usage};
pub use webhooks::admin::{NewWebhook, WebhookChange};
pub use webhooks::{
    DeliveryError, HttpWebhookClient, Post, Resolve, Signed, SystemResolver, WebhookClient,
};

pub(crate) use bookings::series::event::{Example, PartDates};
pub(crate) use mail::health::MailHealth;
pub(crate) use mail::plan::Recipient;
pub(crate) use mail::throttle::Throttled;
pub(crate) use meetings::questions::Asking;
pub(crate) use secrets::{SecretRequest, WithSecret};
pub(crate) use set_aside::Item;
pub(crate) use spaces::occupancy::{DeskOccupancy, Obstacle, Occupancy};
pub(crate) use write::Scheduled;

use std::{
    fmt,
    sync::{Arc, OnceLock},
};

use mesto_booking::model::Outage;
use mesto_booking::values::{DAY_MS, HOUR_MS};
use parking_lot::{Mutex, RwLock};
use subtle::ConstantTimeEq;

use crate::shared::entropy::random;
use crate::shared::{
    AVAILABILITY_CACHE_BYTES, Clock, ConcurrencyQuota, DataKeys, Entropy, FAILURES_FROM_ANYWHERE,
    IpNetwork, KNOWN_TOKENS, Limits, PASSWORDS_OF_ONE_ACCOUNT, RATE_LIMITER_ENTRIES, RateLimiter,
    Replica, TEAM_INVITATIONS_PER_DAY, Turns,
};
use crate::use_cases::bookings::series::retries::RetryPass;
use accounts::passwords::Passwords;
use accounts::sso::ProviderClient;
use accounts::tokens::TokenCache;
use branding::images::Images;
use doctor::proxy::ForwardedRequest;
use exports::CONCURRENT_EXPORTS;
use fairness::WriteBudget;
use imports::Imports;
use mail::Throttle;
use meetings::invitation_link;
use meetings::public_requests::RequestLimits;
use set_aside::FailedItems;
use spaces::availability::AvailabilityCache;
use spaces::events::Events;
use spaces::layout::LayoutCache;

/// The dependencies and settings of a [`Service`].
pub struct ServiceParts {
    pub replica: Arc<dyn Replica>,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    pub limits: Limits,
    pub password_cost: PasswordCost,
    /// The token of operators; without one nobody is an operator.
    pub operator_token: Option<String>,
    pub data_keys: Arc<DataKeys>,
    pub mail_queue: Arc<MailQueue>,
    /// Networks that webhooks may call beside the public Internet, unless a [`Configurator`] names
    /// them.
    pub callable_networks: Vec<IpNetwork>,
}

/// The service layer of one node.
pub struct Service {
    pub(crate) replica: Arc<dyn Replica>,
    clock: Arc<dyn Clock>,
    entropy: Arc<dyn Entropy>,
    limits: Limits,
    passwords: Passwords,
    failures_by_account: RateLimiter,
    failures_by_account_anywhere: RateLimiter,
    pub(crate) mail_throttle: Throttle,
    password_quota: ConcurrencyQuota<String>,
    failures_by_address: RateLimiter,
    emails_by_account: RateLimiter,
    emails_by_address: RateLimiter,
    /// Counts by the manager who invites.
    team_invitations: RateLimiter,
    /// The API tokens whose use this node has recorded within the hour.
    token_uses: RateLimiter,
    public_requests: RequestLimits,
    invitation_links: RateLimiter,
    mail_queue: Arc<MailQueue>,
    /// The outage that this node's mailer observes while the node leads.
    pub(crate) mail_outage: Mutex<Option<Outage>>,
    callable_networks: Vec<IpNetwork>,
    configurator: OnceLock<Arc<dyn Configurator>>,
    operator_tokens: RwLock<Vec<[u8; 32]>>,
    data_keys: Arc<DataKeys>,
    token_cache: TokenCache,
    provider_client: ProviderClient,
    availability_cache: AvailabilityCache,
    layouts: LayoutCache,
    images: Images,
    events: Events,
    export_turns: Arc<tokio::sync::Semaphore>,
    dry_run_turns: Arc<tokio::sync::Semaphore>,
    issuing_turn: tokio::sync::Mutex<()>,
    imports: Imports,
    failed_items: FailedItems,
    last_forwarded: Mutex<Option<ForwardedRequest>>,
    pub(crate) retry_pass: Mutex<RetryPass>,
    turns: Turns,
    budget: Arc<WriteBudget>,
}

impl Service {
    pub fn new(parts: ServiceParts) -> Arc<Self> {
        let ServiceParts {
            replica,
            clock,
            entropy,
            limits,
            password_cost,
            operator_token,
            data_keys,
            mail_queue,
            callable_networks,
        } = parts;

        let window_ms = limits.failed_sign_ins_window_ms;
        let rate_limiter = |limit| RateLimiter::new(limit, window_ms, RATE_LIMITER_ENTRIES);
        let passwords = Passwords::new(password_cost, &limits, random(entropy.as_ref()));

        Arc::new(Self {
            failures_by_account: rate_limiter(limits.failed_sign_ins_per_account),
            failures_by_account_anywhere: rate_limiter(
                limits.failed_sign_ins_per_account.saturating_mul(FAILURES_FROM_ANYWHERE),
            ),
            mail_throttle: Throttle::new(&limits, RATE_LIMITER_ENTRIES),
            password_quota: ConcurrencyQuota::new(PASSWORDS_OF_ONE_ACCOUNT),
            failures_by_address: rate_limiter(limits.failed_sign_ins_per_address),
            emails_by_account: rate_limiter(limits.emails_per_account),
            team_invitations: RateLimiter::new(
                TEAM_INVITATIONS_PER_DAY,
                DAY_MS,
                RATE_LIMITER_ENTRIES,
            ),
            emails_by_address: rate_limiter(limits.emails_per_address),
            token_uses: RateLimiter::new(1, HOUR_MS, RATE_LIMITER_ENTRIES),
            public_requests: RequestLimits::new(),
            invitation_links: invitation_link::rate_limiter(),
            mail_queue,
            mail_outage: Mutex::default(),
            callable_networks,
            configurator: OnceLock::new(),
            operator_tokens: RwLock::new(Vec::from_iter(
                operator_token.as_deref().map(token_digest),
            )),
            data_keys,
            token_cache: TokenCache::new(KNOWN_TOKENS),
            provider_client: ProviderClient::default(),
            availability_cache: AvailabilityCache::new(AVAILABILITY_CACHE_BYTES),
            layouts: LayoutCache::default(),
            images: Images::default(),
            events: Events::new(limits.event_streams),
            export_turns: Arc::new(tokio::sync::Semaphore::new(CONCURRENT_EXPORTS)),
            issuing_turn: tokio::sync::Mutex::new(()),
            dry_run_turns: Arc::new(tokio::sync::Semaphore::new(review::MAX_DRY_RUNS)),
            imports: Imports::default(),
            failed_items: FailedItems::default(),
            last_forwarded: Mutex::default(),
            retry_pass: Mutex::new(RetryPass::DUE),
            turns: Turns::new(&limits),
            budget: Arc::new(WriteBudget::new(limits.writes_per_account, RATE_LIMITER_ENTRIES)),
            replica,
            clock,
            entropy,
            limits,
            passwords,
        })
    }

    pub fn replica(&self) -> &Arc<dyn Replica> {
        &self.replica
    }

    pub fn limits(&self) -> &Limits {
        &self.limits
    }

    pub fn entropy(&self) -> &dyn Entropy {
        self.entropy.as_ref()
    }

    pub fn data_keys(&self) -> &DataKeys {
        &self.data_keys
    }

    /// The pool that hashes passwords.
    pub fn passwords(&self) -> &Passwords {
        &self.passwords
    }

    pub fn events(&self) -> &Events {
        &self.events
    }

    /// Whether this is the operator's token. Takes the same time whatever is wrong with it.
    pub fn is_operator_token(&self, token: &str) -> bool {
        let known = self.operator_tokens.read();
        let shown = token_digest(token);
        known.iter().any(|digest| bool::from(digest.ct_eq(&shown)))
    }

    /// Replaces the operator's token; the old one stops working at once. During a rotation there
    /// are several.
    pub fn set_operator_tokens<'a>(&self, tokens: impl IntoIterator<Item = &'a str>) {
        *self.operator_tokens.write() = tokens.into_iter().map(token_digest).collect();
    }

    /// The time by this node's clock, or by the other nodes' while that clock is wrong.
    pub fn now_ms(&self) -> u64 {
        self.replica.corrected_ms(self.clock.now_ms())
    }
}

impl fmt::Debug for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Service").field("limits", &self.limits).finish_non_exhaustive()
    }
}

fn token_digest(token: &str) -> [u8; 32] {
    *blake3::hash(token.as_bytes()).as_bytes()
}
