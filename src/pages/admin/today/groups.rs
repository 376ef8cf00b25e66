//! How the people of a day are sorted into the tabs and lists of the Today page.

use mesto_booking::values::MINUTE_MS;
use mesto_service::shared::ListedBooking;
use mesto_service::use_cases::{Arrival, Today};

/// How long somebody who books after the start has to arrive, before they are late.
const ON_THE_WAY_MS: u64 = 15 * MINUTE_MS;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Tab {
    Expected,
    Arrived,
    Ended,
}

impl Tab {
    pub(super) const ALL: [Self; 3] = [Self::Expected, Self::Arrived, Self::Ended];

    /// The value of the parameter `tab`.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Expected => "expected",
            Self::Arrived => "arrived",
            Self::Ended => "ended",
        }
    }

    pub(super) const fn message(self) -> &'static str {
        match self {
            Self::Expected => "today-expected",
            Self::Arrived => "today-arrived",
            Self::Ended => "today-ended",
        }
    }
}

/// The list in which a person appears.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::admin) enum Group {
    Late,
    Of(Arrival),
}

impl Group {
    /// The lists, in the order of the page.
    pub(super) const ALL: [Self; 7] = [
        Self::Late,
        Self::Of(Arrival::Expected),
        Self::Of(Arrival::Pending),
        Self::Of(Arrival::Held),
        Self::Of(Arrival::Arrived),
        Self::Of(Arrival::NoShow),
        Self::Of(Arrival::Ended),
    ];

    /// The group of each booking. Nobody is late on a day on which nobody checks in.
    pub(in crate::admin) fn of_all(today: &Today) -> impl Iterator<Item = (Self, &ListedBooking)> {
        let uses_check_in = today
            .bookings
            .iter()
            .any(|listed| listed.shown.details.booking.checked_in_at.is_some());

        today.bookings.iter().map(move |listed| {
            let booking = &listed.shown.details.booking;
            // Somebody who has booked a running slot is not late for it at once.
            let starts = booking.interval.starts();
            let expected = if booking.created_at < starts {
                starts
            } else {
                starts.max(booking.created_at.plus_ms(ON_THE_WAY_MS).min(booking.interval.ends()))
            };

            let is_overdue = expected < today.now && (uses_check_in || booking.check_in.is_some());
            match Arrival::of(booking, today.now) {
                Arrival::Expected if is_overdue => (Self::Late, listed),
                arrival => (Self::Of(arrival), listed),
            }
        })
    }

    /// The list's id in the page, and its value of the parameter `list`.
    pub(super) const fn id(self) -> &'static str {
        match self {
            Self::Late => "today-late",
            Self::Of(Arrival::Expected) => "today-expected",
            Self::Of(Arrival::Pending) => "status-pending",
            Self::Of(Arrival::Held) => "today-held",
            Self::Of(Arrival::Arrived) => "today-arrived",
            Self::Of(Arrival::NoShow) => "today-no-show",
            Self::Of(Arrival::Ended) => "today-ended",
        }
    }

    /// The message of the list's heading.
    pub(super) const fn message(self) -> &'static str {
        match self {
            Self::Of(Arrival::Expected) => "today-next",
            _ => self.id(),
        }
    }

    pub(super) const fn tab(self) -> Tab {
        match self {
            Self::Late | Self::Of(Arrival::Expected | Arrival::Pending | Arrival::Held) => {
                Tab::Expected
            }
            Self::Of(Arrival::Arrived) => Tab::Arrived,
            Self::Of(Arrival::NoShow | Arrival::Ended) => Tab::Ended,
        }
    }

    /// Whether the people in this group are still to be checked in.
    pub(super) const fn is_due(self) -> bool {
        matches!(self, Self::Late | Self::Of(Arrival::Expected | Arrival::Held))
    }
}
