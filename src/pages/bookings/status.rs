//! A booking's status, as every page words it.

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::{Approval, Booking, BookingStatus};

use crate::shared::locale::Locale;

/// How a booking stands. The API's [`BookingStatus`] calls a request and an offer active too.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Status {
    /// It awaits the approval of staff.
    Pending,
    /// The waitlist offers it, and its member has not confirmed it yet.
    Held,
    Booked,
    Running,
    Past,
    NoShow,
    Declined,
    Expired,
    Cancelled,
}

impl Status {
    pub(crate) fn of(booking: &Booking, now: Instant) -> Self {
        match (booking.status(now), booking.approval.get()) {
            (BookingStatus::Cancelled, Some(Approval::Declined)) => Self::Declined,
            (BookingStatus::Cancelled, Some(Approval::Expired)) => Self::Expired,
            (BookingStatus::Cancelled, _) => Self::Cancelled,
            (BookingStatus::Past, _) if booking.released_at.is_some() => Self::NoShow,
            (BookingStatus::Past, _) => Self::Past,
            _ if booking.is_pending() => Self::Pending,
            _ if booking.hold.is_some() => Self::Held,
            _ if booking.is_running(now) => Self::Running,
            _ => Self::Booked,
        }
    }

    pub(crate) const fn message(self) -> &'static str {
        match self {
            Self::Pending => "status-pending",
            Self::Held => "status-held",
            Self::Booked => "status-active",
            Self::Running => "status-now",
            Self::Past => "status-past",
            Self::NoShow => "kind-no-show",
            Self::Declined => "status-declined",
            Self::Expired => "status-expired",
            Self::Cancelled => "status-cancelled",
        }
    }

    pub(crate) fn label(self, locale: &Locale) -> String {
        locale.t(self.message())
    }

    /// Whether the booking waits for somebody's decision.
    pub(crate) const fn is_waiting(self) -> bool {
        matches!(self, Self::Pending | Self::Held)
    }

    pub(crate) fn tag(self, locale: &Locale) -> Html {
        let is_confirmed = matches!(self, Self::Booked | Self::Running);
        html! {
            span.tag.free[is_confirmed].waiting[self.is_waiting()].bad[self == Self::NoShow] {
                (self.label(locale))
            }
        }
    }

    /// The tag for a page on which a booking without one counts as booked. A booking that is or was
    /// simply booked has none.
    pub(crate) fn unusual_tag(self, locale: &Locale) -> Option<Html> {
        let is_usual = matches!(self, Self::Booked | Self::Running | Self::Past);
        (!is_usual).then(|| self.tag(locale))
    }
}
