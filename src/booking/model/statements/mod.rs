//! Statements: what each team, member and outside customer is to be invoiced for in a month.
//!
//! ```text
//! charges, bookings and sales ─▶ a payer's lines now ─ closing ─▶ stored lines
//!                                        └──── less ────┬───────────┘
//!                                                       ▼
//!                                     corrections, in the first open month
//! ```
//!
//! The lines of an open month are worked out from stored facts, one payer at a time. Closing stores
//! them. A later change only marks the payer's month, and its correction is the difference between
//! the lines now and all that was invoiced for it. So whichever side of the closing a change falls
//! on, it is counted once.
//!
//! An [invoice] has what is due on a statement, less what earlier invoices have of it.

pub mod accounting;
pub mod billing;
pub mod closed;
pub mod codes;
pub(crate) mod customer;
pub mod extras;
pub mod invoice;
pub mod itemised;
pub mod line;
pub mod prices;
pub mod rates;
pub mod sales;
pub mod tariff;
pub mod used;
pub mod uses;

use self::accounting::AccountingChange;
use self::billing::BillingChange;
use self::extras::NewExtra;
use self::invoice::{InvoiceBasis, InvoiceEntry, NewInvoice};
use self::line::Payer;
use self::prices::{InvoicingChange, Price};
use self::rates::Rate;
use crate::model::{NewInfo, Overrides, PersonChange, Placement};
use crate::values::named::named;
use crate::values::{
    Added, Amount, BookingId, Code, CustomerId, DeskId, ExtraId, Interval, LocalDate, Month,
    Notice, PassId, Since, UserId,
};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StatementCommand {
    /// Begins to close a month and the earlier ones. The proposer has checked that it has ended in
    /// every space. Operator and admins.
    Close { month: Month },
    /// Stores the lines of some more payers. System only.
    ContinueClosing,
    /// Charges a booking or a no-show to nobody. Staff of its space.
    Waive { booking: BookingId, reason: Notice },
    /// As [`Self::Waive`].
    RemoveWaiver { booking: BookingId },
    /// As [`Command::CreateBookingWithInfo`](super::command::Command::CreateBookingWithInfo),
    /// beyond the allowances if need be. Staff of the desk's space.
    Book {
        /// Whether it records a visit that has begun, and was not booked.
        is_visit: bool,
        for_user: Option<UserId>,
        desk: DeskId,
        placement: Placement,
        info: Option<NewInfo>,
        /// Set if a visit began or ended within the placement's slots: when it had the desk.
        occupied: Added<10, Interval>,
    },
    /// Records the sales from before format 9 of the next
    /// [`sales::USERS_PER_STEP`](crate::rules::statements::sales::USERS_PER_STEP) users. System
    /// only.
    RecordSales {
        after: UserId,
        /// The local dates on which their passes were given.
        passes: Vec<(PassId, LocalDate)>,
    },
    /// Gives a booking that is over another time, desk or user. Staff of both spaces.
    Amend { since: Since<10>, amendment: Amendment },
    /// Gives a code a price from a month on. Operator and admins.
    SetPrice { price: Price },
    /// Removes the price that begins in a month, so that the one before it goes on. As
    /// [`Self::SetPrice`].
    RemovePrice { since: Since<11>, code: Code, from: Month },
    /// Changes the settings of invoices for a month and all later ones. As [`Self::SetPrice`].
    ChangeInvoicing { since: Since<11>, from: Month, change: InvoicingChange },
    /// Staff who may give a pass.
    RecordExtra { since: Since<11>, extra: NewExtra },
    /// Gives a monthly extra its last day, or takes that away. As [`Self::RecordExtra`].
    EndExtra { since: Since<11>, extra: ExtraId, until: Option<LocalDate> },
    /// Takes back an extra that was a mistake. As [`Self::RecordExtra`].
    RemoveExtra { since: Since<11>, extra: ExtraId },
    /// As [`Self::SetPrice`], also for what is booked or sold already.
    CorrectPrice { since: Since<12>, price: Price },
    /// Replaces the standard rates, for later bookings in a month and after it. As
    /// [`Self::SetPrice`].
    SetRates { since: Since<12>, from: Month, rates: Vec<Rate> },
    /// Lets the months after this one be [priced by booking](rates::Pricing). System only.
    BeginPricing { since: Since<12>, after: Month },
    /// Operator and admins.
    ChangeBilling { since: Since<12>, payer: Payer, change: BillingChange },
    /// Operator and admins.
    ChangeAccounting { since: Since<12>, change: AccountingChange },
    /// Corrects an outside customer, also in their bookings. Staff of the spaces of those; for the
    /// billing details, operator and admins.
    ChangeCustomer {
        since: Since<12>,
        customer: CustomerId,
        person: PersonChange,
        billing: Option<BillingChange>,
    },
    /// Gives a customer's bookings and extras of the open months to another. Operator and admins.
    MergeCustomers { since: Since<12>, customer: CustomerId, into: CustomerId },
    /// Cancels a customer's upcoming bookings, and erases their texts. Operator and admins.
    EraseCustomer { since: Since<12>, customer: CustomerId },
    /// Keeps the first entries of an invoice that one command cannot hold. System only.
    StageInvoice { since: Since<13>, entries: Vec<InvoiceEntry> },
    /// Issues an invoice before its month is closed. Operator and admins.
    IssueEarly { since: Since<13>, invoice: Box<NewInvoice>, basis: InvoiceBasis },
    /// Issues the invoices that closed months have left, unless they are issued. System only.
    IssueClosed { since: Since<13>, invoices: Vec<NewInvoice> },
    /// Says that a closed month has no more invoices, at a
    /// [revision](invoice::Issuing::revision) of its prices. System only.
    FinishIssuing { since: Since<13>, month: Month, revision: u32 },
    /// Records some more of the fees that a former program has invoiced. System only.
    ContinueMovingIn { since: Since<13> },
}

/// How a booking that is over really was.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Amendment {
    pub booking: BookingId,
    /// `None` keeps its user.
    pub user: Option<UserId>,
    pub desk: DeskId,
    pub placement: Placement,
    /// Set if it began or ended within the placement's slots: when it had the desk.
    pub occupied: Option<Interval>,
    /// The version that was placed. Refused as stale if the booking has another.
    pub placed_from: u32,
    /// Refused if the booking's version differs.
    pub expected_version: Option<u32>,
}

/// An exception that staff make for a booking.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Exception {
    Waived,
    WaiverRemoved,
    OverageAllowed,
    VisitRecorded,
    Amended(Since<10>),
    RulesOverridden(Since<11>, Overrides),
    AmountAgreed(Since<13>, Amount),
    UsualPriceGiven(Since<13>),
}

named! { Exception:
    Exception::Waived => "waived",
    Exception::WaiverRemoved => "waiver_removed",
    Exception::OverageAllowed => "overage_allowed",
    Exception::VisitRecorded => "visit_recorded",
    Exception::Amended(_) => "corrected",
    Exception::RulesOverridden(..) => "rules_overridden",
    Exception::AmountAgreed(..) => "amount_agreed",
    Exception::UsualPriceGiven(_) => "usual_price_given",
}
