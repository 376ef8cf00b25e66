//! Extras: things that are sold beside desks and rooms, such as a lunch or a locker.
//!
//! A charge or a credit is an extra with a text and a price of its own.

use serde::{Deserialize, Serialize};

use super::line::Payer;
use crate::values::{
    Added, AddedFlag, Amount, BookingId, Code, CustomerId, ExtraId, Limit, LocalDate, Month, Since,
    SpaceId, TeamId, Title, UserId,
};

/// In hundredths.
pub const MAX_QUANTITY: u32 = 1_000_000;
/// The most extras of one booking, which move with it. Earlier formats allow no more for one payer
/// in a month.
pub const MAX_EXTRAS: usize = 200;
/// The most monthly extras of one payer that have not ended. Earlier formats count all.
pub const MAX_MONTHLY_EXTRAS: Limit = Limit::raised(200, 1_000);
/// Monthly extras are listed under this month, in which nothing else can be sold.
pub(crate) const EVERY_MONTH: Month = Month::FIRST;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Extra {
    pub since: Since<11>,
    pub id: ExtraId,
    pub payer: Payer,
    pub code: Code,
    /// Its own text, or else the description that its price had when it was recorded.
    pub name: Option<Title>,
    /// In hundredths.
    pub quantity: u32,
    pub dates: ExtraDates,
    /// For an outside customer: the space of their booking, whose staff may remove it.
    pub space: Option<SpaceId>,
    /// The booking that it belongs to, until that becomes anonymous.
    pub booking: Added<12, BookingId>,
    /// Set for a charge, and negative for a credit.
    pub own_price: Added<12, Amount>,
    /// Whether `booking` can be trusted. An older extra may have been sold with any booking.
    pub knows_booking: AddedFlag<12>,
    /// Set if it is owed only if its booking takes place. A charge or a credit is owed anyway, and so
    /// is what was sold for a booking that was lost by then, such as a fee for cancelling.
    pub follows_booking: AddedFlag<13>,
    /// Set for a credit that gives an item back, such as a deposit: whoever has paid for that.
    pub returns_to: Added<13, Payer>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ExtraDates {
    Once(LocalDate),
    /// It ends with its payer's membership at the latest.
    Monthly {
        from: LocalDate,
        until: Option<LocalDate>,
    },
}

/// The buyer of an extra.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Buyer {
    User(UserId),
    Team(TeamId),
    /// The booking's user, or its outside customer.
    Booking(BookingId),
    Customer(Since<12>, CustomerId),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewExtra {
    pub buyer: Buyer,
    pub code: Code,
    pub quantity: u32,
    pub dates: ExtraDates,
    pub own: Added<12, OwnPrice>,
}

/// The text and the price of a charge or a credit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnPrice {
    pub description: Title,
    /// Negative for a credit.
    pub amount: Amount,
}

impl From<Payer> for Buyer {
    fn from(payer: Payer) -> Buyer {
        match payer {
            Payer::Team(id) => Buyer::Team(id),
            Payer::Member(id) => Buyer::User(id),
            Payer::Customer(id) => Buyer::Customer(Since, id),
        }
    }
}

impl ExtraDates {
    pub const fn first(self) -> LocalDate {
        match self {
            ExtraDates::Once(date) | ExtraDates::Monthly { from: date, .. } => date,
        }
    }
}

impl Extra {
    /// The month under which it is listed.
    pub(crate) fn listed_in(&self) -> Month {
        match self.dates {
            ExtraDates::Once(date) => Month::of(date),
            ExtraDates::Monthly { .. } => EVERY_MONTH,
        }
    }

    /// Its date, or its first one, is in this month.
    pub fn first_month(&self) -> Month {
        Month::of(self.dates.first())
    }

    /// Its name, or else its code.
    pub fn label(&self) -> &str {
        self.name.as_ref().map_or(self.code.as_str(), Title::as_str)
    }
}
