//! What administrators list and change, on the wire.

use std::{collections::BTreeSet, fmt, str::FromStr};

use mesto_booking::{
    Instant, Interval,
    accounts::account::{RoleKind, UserStatus},
    bookings::bulk_cancel::MAX_BULK_CANCEL_DESKS,
    ids::DeskId,
    query::UserCursor,
};
use mesto_service::{
    Failure,
    accounts::user_list::UserChange,
    bookings::booking_list::{BulkCancelled, Listed, NewBulkCancel},
    spaces::floors::SpaceCounts,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{Fields, show_instant};
use crate::{
    accounts::wire::account::RoleBody, bookings::wire::booking::BookingBody,
    spaces::wire::SpaceSummary,
};

/// A cursor of a list that goes by more than one id.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cursor<T>(pub T);

/// A text that no list gave.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CursorError;

impl fmt::Display for Cursor<UserCursor> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            UserCursor::Id(id) => id.fmt(f),
            UserCursor::Email(email) => email.fmt(f),
        }
    }
}

impl FromStr for Cursor<UserCursor> {
    type Err = CursorError;

    fn from_str(text: &str) -> Result<Self, CursorError> {
        let id = text.parse().map(UserCursor::Id);
        id.or_else(|_| text.parse().map(UserCursor::Email))
            .map(Self)
            .map_err(|_| CursorError)
    }
}

/// `<milliseconds>-<id>`, for places in an order of time.
impl<T: fmt::Display> fmt::Display for Cursor<(Instant, T)> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (at, id) = &self.0;
        write!(f, "{}-{id}", at.as_ms())
    }
}

impl<T: FromStr> FromStr for Cursor<(Instant, T)> {
    type Err = CursorError;

    fn from_str(text: &str) -> Result<Self, CursorError> {
        let (ms, id) = text.split_once('-').ok_or(CursorError)?;
        let digits = ms.len() <= 15 && ms.bytes().all(|byte| byte.is_ascii_digit());
        let ms: u64 = ms.parse().map_err(|_| CursorError)?;
        let id = id.parse().map_err(|_| CursorError)?;
        if digits {
            Ok(Self((Instant::from_ms(ms), id)))
        } else {
            Err(CursorError)
        }
    }
}

/// What is to be changed about an account.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UserChangeRequest {
    /// The role from now on.
    #[serde(default)]
    pub role: Option<RoleBody>,
    /// With the role `front_desk`: the space, by id or slug.
    #[serde(default)]
    #[schema(example = "nevsky")]
    pub space: Option<String>,
    /// `active` or `disabled`, which is barred.
    #[serde(default)]
    #[schema(pattern = "^(active|disabled)$")]
    pub status: Option<String>,
}

impl UserChangeRequest {
    /// The parsed change.
    ///
    /// # Errors
    /// Names every field that is not what it should be; a change of nothing is one.
    pub fn parse(&self, expected_version: Option<u32>) -> Result<UserChange, Failure> {
        let mut fields = Fields::new();
        if self.role.is_none() && self.status.is_none() {
            fields.refuse("", "empty", "name a role or a status");
        }
        let role = fields.role(self.role, self.space.as_ref());
        let disabled = match self.status.as_deref() {
            None => Some(None),
            Some("active") => Some(Some(false)),
            Some("disabled") => Some(Some(true)),
            Some(_) => {
                let why = "a status to set is active or disabled";
                fields.refuse("/status", "unknown_value", why);
                None
            }
        };
        fields.finish(disabled.zip(role).map(|(disabled, role)| UserChange {
            role,
            disabled,
            expected_version,
        }))
    }
}

/// The kind of role that a text names.
#[must_use]
pub fn parse_role(text: &str) -> Option<RoleKind> {
    match serde_json::from_value(text.into()).ok()? {
        RoleBody::Member => Some(RoleKind::Member),
        RoleBody::FrontDesk => Some(RoleKind::FrontDesk),
        RoleBody::Admin => Some(RoleKind::Admin),
    }
}

/// The status of an account that a text names.
#[must_use]
pub fn parse_user_status(text: &str) -> Option<UserStatus> {
    match text {
        "active" => Some(UserStatus::Active),
        "disabled" => Some(UserStatus::Disabled),
        "erased" => Some(UserStatus::Erased),
        _ => None,
    }
}

/// A booking, and whose it is.
#[derive(Debug, Serialize, ToSchema)]
pub struct ListedBookingBody {
    /// The booking.
    #[serde(flatten)]
    pub booking: BookingBody,
    /// The user's e-mail address; `null` once erased.
    pub user_email: Option<String>,
    /// What the user is called.
    pub user_name: Option<String>,
}

impl ListedBookingBody {
    /// A booking, and whose it is.
    #[must_use]
    pub fn show(listed: &Listed) -> Self {
        let user = listed.user.as_ref();
        Self {
            booking: BookingBody::show(&listed.shown),
            user_email: user.and_then(|user| user.email.as_ref().map(ToString::to_string)),
            user_name: user.and_then(|user| user.display_name.as_ref().map(ToString::to_string)),
        }
    }
}

/// Bookings to cancel.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ClearingRequest {
    /// The space, by id or slug.
    #[schema(example = "nevsky", min_length = 1)]
    pub space: String,
    /// Those that overlap the time from here,
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// to here, at most 400 days.
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// Only in this hall, by id.
    #[serde(default)]
    pub hall: Option<String>,
    /// Only at desks that are in this zone now, by id.
    #[serde(default)]
    pub zone: Option<String>,
    /// Only at these desks, by id; all if there are none.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub desks: Vec<String>,
    /// What those are told who lose a booking.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 280)]
    pub notice: Option<String>,
}

/// What became of bookings that were to be cancelled.
#[derive(Debug, Serialize, ToSchema)]
pub struct ClearedBody {
    /// How many were.
    pub cancelled: u32,
    /// Whether there may be more.
    pub more: bool,
    /// The `starts_at` to ask again with, where there may be more.
    #[schema(format = DateTime)]
    pub resume_at: Option<String>,
}

impl ClearingRequest {
    /// The parsed request.
    ///
    /// # Errors
    /// Names every field that is not what it should be.
    pub fn parse(&self) -> Result<NewBulkCancel, Failure> {
        let mut fields = Fields::new();
        if self.desks.len() > MAX_BULK_CANCEL_DESKS {
            let why = format!("name at most {MAX_BULK_CANCEL_DESKS} desks, or a hall or a zone");
            fields.refuse("/desks", "out_of_range", why);
        }
        let bounded = self.desks.iter().take(MAX_BULK_CANCEL_DESKS).enumerate();
        let desks: Option<BTreeSet<DeskId>> = bounded
            .map(|(number, desk)| fields.parse(&format!("/desks/{number}"), desk))
            .collect();
        // `resume_at` comes back as it was given, to the millisecond.
        let starts_at = fields.bound("/starts_at", &self.starts_at);
        let ends_at = fields.instant("/ends_at", &self.ends_at);
        let interval = starts_at.zip(ends_at).and_then(|(starts_at, ends_at)| {
            Interval::new(starts_at, ends_at)
                .map_err(|error| fields.refuse("/ends_at", "out_of_range", error))
                .ok()
        });
        let hall = match &self.hall {
            Some(text) => fields.parse("/hall", text).map(Some),
            None => Some(None),
        };
        let zone = match &self.zone {
            Some(text) => fields.parse("/zone", text).map(Some),
            None => Some(None),
        };
        let notice = match &self.notice {
            Some(text) => fields.text("/notice", text).map(Some),
            None => Some(None),
        };
        let all = desks.zip(interval).zip(hall.zip(zone)).zip(notice);
        fields.finish(all.map(
            |(((desks, interval), (hall, zone)), notice)| NewBulkCancel {
                space: self.space.clone(),
                interval,
                hall,
                zone,
                desks,
                notice,
            },
        ))
    }
}

impl ClearedBody {
    /// What became of it.
    #[must_use]
    pub fn show(cleared: &BulkCancelled) -> Self {
        let resume_at = cleared.resume_at;
        Self {
            cancelled: cleared.cancelled,
            more: resume_at.is_some(),
            resume_at: resume_at.map(|at| show_instant(at, &cleared.time_zone)),
        }
    }
}

/// A space in an administrator's list.
#[derive(Debug, Serialize, ToSchema)]
pub struct AdminSpaceBody {
    /// What every list says about it.
    #[serde(flatten)]
    pub summary: SpaceSummary,
    /// Raised by each change of its hours and rules, and of its zones'.
    pub schedule_revision: u32,
    /// When it was made.
    #[schema(format = DateTime)]
    pub created_at: String,
    /// How many halls it has.
    pub halls: usize,
    /// How many desks, those included that are switched off.
    pub desks: usize,
}

impl AdminSpaceBody {
    /// A space with how much is in it.
    #[must_use]
    pub fn show(counts: &SpaceCounts) -> Self {
        let space = &counts.space;
        Self {
            summary: SpaceSummary::show(space),
            schedule_revision: space.schedule_revision,
            created_at: show_instant(space.created_at, &space.details.time_zone),
            halls: counts.halls,
            desks: counts.desks,
        }
    }
}

/// Whether a desk can be booked.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeskSwitch {
    /// From now on.
    pub active: bool,
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::{ids::BookingId, query::StartCursor};

    #[test]
    fn cursors_come_back_as_they_went() {
        let start = Cursor((
            Instant::from_ms(1_772_433_000_000),
            BookingId::from_number(7),
        ));
        assert_eq!(start.to_string().parse(), Ok(start));
        for user in ["usr_0000000002000", "anna@example.com"] {
            let cursor: Result<Cursor<UserCursor>, _> = user.parse();
            assert_eq!(cursor.map(|cursor| cursor.to_string()), Ok(user.to_owned()));
        }
        for bad in [
            "",
            "-",
            "1",
            "1-",
            "x-bkg_0000000002000",
            "+1-bkg_0000000002000",
        ] {
            assert_eq!(
                bad.parse::<Cursor<StartCursor>>(),
                Err(CursorError),
                "{bad}"
            );
            assert_eq!(bad.parse::<Cursor<UserCursor>>(), Err(CursorError), "{bad}");
        }
    }
}
