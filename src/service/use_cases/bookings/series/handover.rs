//! Handing a series to another member.

use mesto_booking::model::{
    Attendee, Booking, Handover, RecordKind, Series, SeriesChange, SeriesCommand,
};
use mesto_booking::values::{SeriesId, Since, UserId};
use mesto_booking::{Actor, Command, Instant, Refusal, query};

use super::cancel::place_again;
use super::change::own_series;
use super::{ShownSeries, may_see_date, next_unbooked};
use crate::shared::{Caller, Failure, Indexed, ReadView, WorkKind, Write, boxed};
use crate::use_cases::accounts::user_list::{check_recipient, user_named};
use crate::use_cases::{Channel, Service};

impl Service {
    /// Makes the member with this id or address the user of a series and its upcoming bookings.
    ///
    /// # Errors
    /// Returns the conflicts of all dates. Fails in one way both if there is no such member, and if
    /// the caller may not choose them.
    #[boxed]
    pub async fn hand_over_series(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        series: SeriesId,
        successor: &str,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let write = &self.write_in_turn(caller, write, WorkKind::Large).await?;

        // This reads the state, so it must not be inside `prepare`, which is a read too.
        let has_mail_server = self.has_mail_server();
        let prepare = |view: &ReadView<'_>| {
            let (record, mut bookings, _) = own_series(view, series)?;
            bookings.retain(|booking| SeriesChange::reaches(booking, Instant::EPOCH, view.now));
            let (dates, mut parts) = place_again(view, &bookings)?;

            // An unknown member is refused by `apply`, like one who may not be chosen.
            let named = user_named(view, successor);
            if let Some(named) = &named
                && caller.manages(record.space)
            {
                check_recipient(view, successor, named)?;
            }
            let user = named.map_or(UserId::NOBODY, |named| named.id);
            for part in &mut parts {
                part.for_user = Some(user);
                part.is_anothers = true;
            }
            let command = SeriesCommand::HandOver(Since, Handover { series, user, dates });
            let command = Command::from(command);

            // Only somebody who may choose this member learns anything about their account.
            let is_allowed = || {
                let state = view.judged();
                let trial = command.clone();
                mesto_booking::read_after(state, view.index, caller.actor(), trial, |_| ())
                    .is_some()
            };
            if has_mail_server && blanks_events(view, &record, &bookings, user) && is_allowed() {
                let why = "outside attendees would lose the title and the description: the member \
                           needs a verified address, and a plan or a team";
                return Err(Failure::field("/user", "untrusted_successor", why));
            }
            Ok((command, parts))
        };

        let proposed = self.propose_dates(caller, write, channel, prepare).await;
        let proposed = proposed.map_err(|failure| match failure.refusal() {
            Some(Refusal::NotFound(RecordKind::User)) => {
                let why = "name a member of your team, or an attendee who has accepted all dates";
                Failure::field("/user", "no_successor", why)
            }
            _ => failure,
        })?;

        // The former user sees the result of their request, although the series is no longer theirs.
        let is_visible = |series: &Series, booking: &Booking| {
            booking.user == series.user || may_see_date(caller, series, booking)
        };
        self.show_series_to(caller.actor(), proposed, is_visible).await
    }
}

/// Whether outside attendees have texts in their calendars that the successor may not send them.
/// The next email would then replace their event with one that has none.
fn blanks_events(view: &ReadView<'_>, series: &Series, upcoming: &[Booking], user: UserId) -> bool {
    // A user who has left is trusted no longer, but may have been when they sent the texts.
    let is_active = query::user(view.store, series.user).is_some_and(|former| former.is_active());
    let was_withheld = is_active && !query::is_trusted_host(view.store, series.user);
    if was_withheld || query::is_trusted_host(view.store, user) {
        return false;
    }

    let booked = upcoming.iter().map(|booking| view.details(booking, Actor::Operator));
    booked.chain(next_unbooked(view, series, Actor::Operator)).any(|date| {
        let is_outsider = |one: &Attendee| one.user.is_none() && one.emailed && one.is_invited();
        (date.title.is_some() || date.description.is_some())
            && date.attendees.iter().any(is_outsider)
    })
}
