//! Timers, in order of due time.
//!
//! Key: `0x60`, due in milliseconds 8, kind 1, id 8. Value: empty. Due timers are read from the
//! front. The code that sets a timer knows its three parts, and so can remove it again.

use crate::{
    store::{Order, Store, StoreMut},
    values::Instant,
};

const KIND: u8 = 0x60;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub(crate) enum TimerKind {
    /// Releases a booking whose check-in window has ended. The id is the booking's.
    NoShow = 1,
    /// Passes a hold on to the next waitlist entry. The id is the waitlist entry's.
    HoldExpires = 2,
    /// Retries or ends a waitlist entry whose time has begun. The id is the waitlist entry's.
    WaitEnds = 3,
    /// Resumes waitlist promotion. The id names the pending work.
    PendingWork = 4,
    /// Reminds a user of a booking. The id is the booking's.
    Reminder = 5,
    /// Marks a booking that starts at this time as reminded. Firing it does nothing. The id is the
    /// booking's.
    Reminded = 6,
    /// Erases a guest's data if its time has come. The id is the booking's.
    GuestExpires = 16,
    /// Makes some past bookings anonymous. The id is 0.
    Anonymize = 17,
    /// Deletes an image whose upload was not finished. The id is the image's.
    ImageExpires = 24,
    /// Removes expired replies after an erasure. The id is 0.
    SweepReplies = 32,
    /// Continues the search for an erased account's address. The id is the user's.
    EraseAddress = 33,
    /// Gives a user their next plan. The id is the user's.
    NextPlan = 40,
    /// Deletes an invitation to a team. The id is the invitation's.
    TeamInvitationExpires = 41,
    /// Gives a user their next team. The id is the user's.
    NextTeam = 42,
    /// Deletes the charges that were saved for an Undo. The id is the user's.
    SavedChargesExpire = 43,
    /// Erases an erased account's names for invoices if their time has come. The id is the user's.
    InvoiceNamesExpire = 44,
    /// Erases an outside customer's name if its time has come. The id is the customer's.
    CustomerExpires = 45,
    /// Erases the reason of a waiver whose payer was erased before it. The id is the booking's.
    WaiverReasonExpires = 46,
    /// Ends a request or a change that is still pending at its start. The id is the booking's.
    RequestExpires = 48,
    /// Adds some users to the index of staff. The id is that of the last user who was looked at.
    IndexStaff = 49,
    /// Erases a booking's attendees if their time has come. The id is the booking's.
    AttendeesExpire = 50,
    /// Erases a visitor's data if its time has come. The id is the visitor's.
    VisitorExpires = 51,
    /// Deletes the addresses that count towards a daily limit. The id is the host's.
    RecipientsExpire = 52,
    /// Erases a series' attendees and parts if their time has come. The id is the series'.
    SeriesExpires = 53,
    /// Deletes what was saved for the Undo of a move. The id is the booking's.
    MoveExpires = 54,
    /// Gives a user the plan and the team of a date that begins. The id is the user's.
    MembershipStep = 55,
    /// Gives a desk the owner of a date that begins. The id is the desk's.
    AssignmentStep = 56,
    /// Deletes the terms that were kept for an Undo. The id is the log index of the change.
    FormerTermsExpire = 57,
    /// Erases a person's names from the invoices whose time has come. The id is the user's or the
    /// customer's.
    RecipientExpires = 58,
    /// Tells the administrators that a member has ended their own contract. The id is the user's.
    NoticeGiven = 59,
    /// Gives some accounts from before format 13 their standing. The id is that of the last one.
    UpgradeAccounts = 60,
    /// Tells the administrators of a person who has registered. The id is the user's.
    NewcomerCame = 61,
    /// Tells a user that an API token expires soon. The id is the token's.
    TokenExpiring = 62,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Timer {
    /// The earliest time at which it fires.
    pub(crate) due: Instant,
    pub(crate) kind: TimerKind,
    /// The id of the timer's subject, whose type depends on the kind.
    pub(crate) id: u64,
}

fn key(timer: Timer) -> super::Key {
    super::key(
        KIND,
        &[&timer.due.as_ms().to_be_bytes(), &[timer.kind as u8], &timer.id.to_be_bytes()],
    )
}

pub(crate) fn put(store: &mut dyn StoreMut, timer: Timer) {
    store.put(&key(timer), Vec::new());
}

/// Removes a timer, if it is set.
pub(crate) fn delete(store: &mut dyn StoreMut, timer: Timer) {
    store.delete(&key(timer));
}

pub(crate) fn is_set(store: &dyn Store, timer: Timer) -> bool {
    store.get(&key(timer)).is_some()
}

/// The timer that is due first.
pub(crate) fn first(store: &dyn Store) -> Option<Timer> {
    let pairs = store.scan(&[KIND], &super::after(&[KIND]), Order::Ascending, 1);
    pairs.first().map(|(key, _)| read(key))
}

/// Every timer, in order of due time.
pub(crate) fn all(store: &dyn Store) -> Vec<Timer> {
    let pairs = store.scan(&[KIND], &super::after(&[KIND]), Order::Ascending, usize::MAX);
    pairs.iter().map(|(key, _)| read(key)).collect()
}

/// Decodes a timer from its key.
fn read(key: &[u8]) -> Timer {
    Timer {
        due: Instant::from_ms(super::number_at(key, 1)),
        kind: match key[9] {
            1 => TimerKind::NoShow,
            2 => TimerKind::HoldExpires,
            3 => TimerKind::WaitEnds,
            4 => TimerKind::PendingWork,
            5 => TimerKind::Reminder,
            6 => TimerKind::Reminded,
            16 => TimerKind::GuestExpires,
            17 => TimerKind::Anonymize,
            24 => TimerKind::ImageExpires,
            32 => TimerKind::SweepReplies,
            33 => TimerKind::EraseAddress,
            40 => TimerKind::NextPlan,
            41 => TimerKind::TeamInvitationExpires,
            42 => TimerKind::NextTeam,
            43 => TimerKind::SavedChargesExpire,
            44 => TimerKind::InvoiceNamesExpire,
            45 => TimerKind::CustomerExpires,
            46 => TimerKind::WaiverReasonExpires,
            48 => TimerKind::RequestExpires,
            49 => TimerKind::IndexStaff,
            50 => TimerKind::AttendeesExpire,
            51 => TimerKind::VisitorExpires,
            52 => TimerKind::RecipientsExpire,
            53 => TimerKind::SeriesExpires,
            54 => TimerKind::MoveExpires,
            55 => TimerKind::MembershipStep,
            56 => TimerKind::AssignmentStep,
            57 => TimerKind::FormerTermsExpire,
            58 => TimerKind::RecipientExpires,
            59 => TimerKind::NoticeGiven,
            60 => TimerKind::UpgradeAccounts,
            61 => TimerKind::NewcomerCame,
            62 => TimerKind::TokenExpiring,
            other => panic!("the state holds a timer of unknown kind {other}"),
        },
        id: super::number_at(key, 10),
    }
}
