//! Values: ids, instants, dates, text, formats and their encoding.
//!
//! This is the lowest layer. It knows no record.

pub mod calendar;
pub mod change;
pub mod codec;
pub mod format;
pub mod gate;
pub mod ids;
pub mod instant;
pub(crate) mod invalid;
pub mod language;
pub mod limit;
pub mod meter;
pub mod money;
pub mod month;
pub(crate) mod named;
pub mod secret;
pub mod stamp;
pub mod text;

pub use calendar::{
    ClockChange, Closure, DAY_MINUTES, LocalDate, LocalStart, MAX_OPENINGS_PER_DAY, Opening,
    OpeningHours,
};
pub use change::{AddedChange, Change};
pub use codec::DecodeError;
pub use format::{Added, AddedFlag, Since};
pub use ids::{
    ApiTokenId, BlockId, BookingId, CustomerId, DeskId, DeviceId, EmailId, ExtraId, GroupId,
    HallId, InviteId, InvoiceId, KeyId, MembershipPlanId, MessageId, PassId, ProviderId, SeriesId,
    SessionId, SpaceId, TeamId, TeamInvitationId, UserId, VisitorId, WaitId, WebhookId, ZoneId,
};
pub use instant::{DAY_MS, HOUR_MS, Instant, Interval, MINUTE_MS, UtcDay};
pub use limit::Limit;
pub use meter::Meter;
pub use money::{Amount, Currency, MAX_DECIMALS};
pub use month::{Month, MonthError};
pub use secret::{KeySecret, PasswordHash, Seed, TokenHash, TotpSecret};
pub use stamp::Stamp;
pub use text::{
    Amenity, ClientLabel, Code, Description, DisplayName, Email, Label, MailDomain, Name, Notice,
    NumberPrefix, Phone, PostalAddress, QuestionKey, Reason, RoomDescription, Slug, StaffNote,
    StreetAddress, TextError, TimeZoneName, Title, WebAddress,
};

pub(crate) use limit::MAX_VALUE_BYTES;
