//! Working off the ledger for people: which letters are due, and what became of them.
//!
//! The loop that does it is [`Mailer`](super::mailer::Mailer); here are the looks at the state and the proposals that it is
//! made of, and what administrators see and do about letters that are stuck.

use mesto_booking::{
    Actor, Command, Interval, Outcome,
    ids::{BookingId, EmailId, SpaceId, UserId, WaitId},
    ledger::{EndOfWait, Event, EventKind},
    mail::{
        Demand, FailedEmail, MailOutbox, MessagesCommand, Preferences, Subject, Topic, Tried,
        demand, demand_of_any_age,
    },
    query::{self, Page},
    webhooks::Webhook,
};

use super::Occasion;
use crate::{
    Admin, Caller, Consistency, Context, Failure, Indexed, ReadView, Service, Write,
    bookings::{feeds::event_of, ical},
    failure::unexpected,
};

/// What a mailer finds to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Batch {
    /// Where the cursor stands.
    pub from: u64,
    /// Where it is to stand once the letters have gone.
    pub to: u64,
    /// Whether the ledger goes on behind that.
    pub more: bool,
    /// Letters that the ledger demands, in its order.
    pub new: Vec<Letter>,
    /// Letters that are to be tried again.
    pub again: Vec<Again>,
}

/// A letter that is demanded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Letter {
    /// Its name.
    pub id: EmailId,
    /// Whose it is.
    pub user: UserId,
    /// Whether its address is known to be theirs.
    pub is_proven: bool,
    /// What there is to tell.
    pub occasion: Occasion,
}

/// A stuck letter whose time has come.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Again {
    /// Its name.
    pub id: EmailId,
    /// How often it was tried.
    pub attempts: u16,
    /// The letter; `None` if it is demanded no more.
    pub letter: Option<Letter>,
}

/// The mail as administrators see it.
#[derive(Debug, Clone)]
pub struct MailState {
    /// How far the ledger has been worked off.
    pub outbox: MailOutbox,
    /// A page of stuck letters.
    pub stuck: Page<ShownEmail, EmailId>,
    /// Webhooks with something that could not be delivered.
    pub failing: Vec<Webhook>,
}

/// A stuck letter, with what it is about.
#[derive(Debug, Clone)]
pub struct ShownEmail {
    /// The letter.
    pub stuck: FailedEmail,
    /// Its event.
    pub event: Option<Event>,
}

impl Service {
    /// What a mailer is to do next: at most `letters` letters of each kind, found among at most `records` records behind the
    /// cursor, or behind `looked`, up to where it has found before that nothing is demanded.
    ///
    /// # Errors
    /// Where the state cannot be read.
    pub(crate) fn mail_batch(
        &self,
        sender: &str,
        looked: u64,
        (records, letters): (usize, usize),
    ) -> Result<Batch, Failure> {
        let cluster = self.cluster_name();
        let look = |view: &ReadView<'_>| {
            let from = query::mail_outbox(view.store).cursor;
            let begin = EmailId::from_number(from.max(looked)).origin();
            let found = query::ledger(view.store, begin, records);
            let (mut to, mut new) = (from.max(looked), Vec::new());
            let mut more = found.len() == records;
            for record in found {
                let event = record.event;
                if let Some(demand) = demand(view.store, &event, view.now) {
                    if new.len() == letters {
                        more = true;
                        break;
                    }
                    new.extend(letter(view, &event, demand, sender, &cluster));
                }
                to = EmailId::assigned(event.index, event.ordinal).number() + 1;
            }
            let again = due(view, letters, sender, &cluster);
            Batch {
                from,
                to,
                more,
                new,
                again,
            }
        };
        Ok(self.read_local(look)?.value)
    }

    /// Whether a letter may go. An address that nobody has verified may be a stranger's, who must not be flooded.
    pub(crate) fn may_write(&self, letter: &Letter) -> bool {
        if letter.is_proven {
            return true;
        }
        let (to, now_ms) = (&letter.occasion.to, self.now_ms());
        let may = self.emails_unverified.check(to, now_ms).is_ok();
        self.emails_unverified.failed(to, now_ms);
        may
    }

    /// Moves the mail's cursor on; answers where it is then, which is elsewhere if somebody else moved it.
    pub(crate) async fn advance_mail(
        &self,
        context: &Context,
        from: u64,
        to: u64,
        stuck: Vec<Tried>,
    ) -> Result<Indexed<u64>, Failure> {
        let command = MessagesCommand::AdvanceMail { from, to, stuck };
        let proposed = self
            .propose(Actor::System, &Write::unkeyed(context), command.into())
            .await?;
        let Outcome::Cursor(value) = proposed.outcome else {
            return Err(unexpected());
        };
        let index = proposed.index;
        Ok(Indexed { value, index })
    }

    /// Says what became of stuck letters that were tried again.
    pub(crate) async fn settle_emails(
        &self,
        context: &Context,
        letters: Vec<Tried>,
    ) -> Result<u64, Failure> {
        let command = MessagesCommand::SettleEmails { letters };
        let proposed = self
            .propose(Actor::System, &Write::unkeyed(context), command.into())
            .await?;
        Ok(proposed.index)
    }

    /// How the mail stands, with a page of stuck letters.
    ///
    /// # Errors
    /// Where the state cannot be had that fresh.
    pub async fn mail_state(
        &self,
        admin: &Admin,
        consistency: Consistency,
        after: Option<EmailId>,
        limit: usize,
    ) -> Result<Indexed<MailState>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            let page = query::failed_emails(view.store, after, limit);
            let show = |stuck: FailedEmail| ShownEmail {
                event: query::event_of_email(view.store, stuck.letter),
                stuck,
            };
            MailState {
                outbox: query::mail_outbox(view.store),
                stuck: Page {
                    items: page.items.into_iter().map(show).collect(),
                    next: page.next,
                },
                failing: query::webhooks(view.store)
                    .into_iter()
                    .filter(|hook| hook.failing.is_some())
                    .collect(),
            }
        })
        .await
    }

    /// Has a stuck letter tried at once, or given up for good.
    ///
    /// # Errors
    /// Where there is none of that name, or it could not be decided.
    pub async fn decide_email(
        &self,
        admin: &Admin,
        write: &Write,
        letter: EmailId,
        retry: bool,
    ) -> Result<u64, Failure> {
        let command = if retry {
            MessagesCommand::RetryEmail { letter }
        } else {
            MessagesCommand::DropEmail { letter }
        };
        let command: Command = command.into();
        let proposed = self.propose(admin.actor(), write, command).await?;
        Ok(proposed.index)
    }

    /// What the caller wants to be told, and how.
    ///
    /// # Errors
    /// Where the state cannot be had that fresh.
    pub async fn preferences(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Preferences>, Failure> {
        self.read(Some(caller), consistency, |view| {
            query::preferences(view.store, caller.user)
        })
        .await
    }

    /// Says what the caller wants to be told, and how.
    ///
    /// # Errors
    /// Where it could not be decided.
    pub async fn set_preferences(
        &self,
        caller: &Caller,
        write: &Write,
        preferences: Preferences,
    ) -> Result<u64, Failure> {
        let user = caller.user;
        let command = MessagesCommand::SetPreferences { user, preferences };
        let proposed = self
            .propose(Actor::Member(user), write, command.into())
            .await?;
        Ok(proposed.index)
    }
}

/// Stuck letters whose time has come.
fn due(view: &ReadView<'_>, limit: usize, sender: &str, cluster: &str) -> Vec<Again> {
    let mut found = Vec::new();
    let mut after = None;
    loop {
        let page = query::failed_emails(view.store, after, query::MAX_PAGE_ITEMS);
        let is_due = |stuck: &FailedEmail| stuck.retry_at.is_some_and(|at| at <= view.now);
        for stuck in page.items.into_iter().filter(is_due) {
            if found.len() == limit {
                return found;
            }
            let event = query::event_of_email(view.store, stuck.letter);
            let demanded = event.and_then(|event| {
                let demand = demand_of_any_age(view.store, &event, view.now)?;
                letter(view, &event, demand, sender, cluster)
            });
            found.push(Again {
                id: stuck.letter,
                attempts: stuck.attempts,
                letter: demanded,
            });
        }
        match page.next {
            Some(next) => after = Some(next),
            None => return found,
        }
    }
}

/// The letter that an event demands.
fn letter(
    view: &ReadView<'_>,
    event: &Event,
    demand: Demand,
    sender: &str,
    cluster: &str,
) -> Option<Letter> {
    let user = query::user(view.store, demand.user)?;
    let about = match demand.subject {
        Subject::Booking(booking) => about_booking(view, event, booking, demand.topic)?,
        Subject::Wait(wait) => about_wait(view, wait)?,
    };
    let space = query::space(view.store, about.space)?;
    let preferences = query::preferences(view.store, demand.user);
    let is_proven = user.email_verified_at.is_some();
    Some(Letter {
        id: demand.letter,
        user: demand.user,
        is_proven,
        occasion: Occasion {
            id: format!("{}.{}@{cluster}.mesto", demand.letter, demand.user),
            to: user.email?.to_string(),
            // Whoever registers somebody else's address does not get to write to them.
            name: user
                .display_name
                .filter(|_| is_proven)
                .map(|name| name.to_string()),
            language: preferences
                .language
                .unwrap_or_else(|| query::settings(view.store).language),
            topic: demand.topic,
            by_another: event.actor != Actor::Member(demand.user),
            at: event.at,
            desk: about.place,
            space: space.details.name.to_string(),
            time_zone: space.details.time_zone,
            interval: about.interval,
            until: match &event.kind {
                EventKind::HeldFor { until, .. } => Some(*until),
                _ => None,
            },
            displaced: matches!(
                event.kind,
                EventKind::WaitEnded {
                    why: EndOfWait::NoPlace,
                    ..
                }
            ),
            notice: about.notice,
            others: demand.others,
            event: about.event,
            from: sender.to_owned(),
        },
    })
}

/// What a letter names.
struct About {
    space: SpaceId,
    /// The label of a desk, or what else was waited for.
    place: String,
    interval: Interval,
    /// What an administrator said who cancelled it.
    notice: Option<String>,
    /// The booking as an event of a calendar, where it is about one.
    event: Option<ical::Event>,
}

fn about_booking(
    view: &ReadView<'_>,
    event: &Event,
    booking: BookingId,
    topic: Topic,
) -> Option<About> {
    let booking = query::booking(view.store, booking)?;
    let (desk, interval) = match &event.kind {
        EventKind::Moved { to_desk, to, .. } => (*to_desk, *to),
        EventKind::Booked { desk, interval, .. }
        | EventKind::Cancelled { desk, interval, .. }
        | EventKind::NoShow { desk, interval, .. } => (*desk, *interval),
        _ => (booking.desk, booking.interval),
    };
    let desk = query::desk(view.store, desk)?;
    // One letter speaks for all dates of a series that are cancelled, and takes one event back. So reminders put in none.
    let is_put_in = booking.series.is_none() || topic != Topic::Reminder;
    let shown = is_put_in.then(|| event_of(view, &booking));
    let details = query::booking_details(view.store, booking);
    Some(About {
        space: desk.space,
        place: desk.label.to_string(),
        interval,
        notice: details.notice.map(|notice| notice.to_string()),
        event: shown,
    })
}

/// What somebody waited for who waits no more: a desk, a zone or a hall.
fn about_wait(view: &ReadView<'_>, wait: WaitId) -> Option<About> {
    let joined = query::event_of_wait(view.store, wait)?;
    let EventKind::WaitJoined {
        interval, wanted, ..
    } = joined.kind
    else {
        return None;
    };
    let hall = query::hall(view.store, wanted.hall)?;
    let zone = wanted.zone.and_then(|id| {
        let zone = hall.zones.iter().find(|zone| zone.id == id)?;
        Some(zone.name.to_string())
    });
    let desk = wanted.desk.and_then(|id| query::desk(view.store, id));
    let desk = desk.map(|desk| desk.label.to_string());
    Some(About {
        space: hall.space,
        place: desk.or(zone).unwrap_or_else(|| hall.name.to_string()),
        interval,
        notice: None,
        event: None,
    })
}

/// After how long to try again: a minute, then twice as long each time, with up to a quarter more by chance, so that letters
/// that were stuck together do not come back together.
pub(crate) fn retry_in_ms(attempts: u16, chance: u8) -> u64 {
    let wait_ms = 60_000_u64 << attempts.min(10);
    let wait_ms = wait_ms + wait_ms / 4 * u64::from(chance) / 255;
    wait_ms.min(mesto_booking::mail::MAX_RETRY_MS)
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::mail::MAX_RETRY_MS;

    #[test]
    fn each_try_waits_longer_than_the_one_before_and_none_for_ever() {
        let waits: Vec<u64> = (0..20).map(|attempts| retry_in_ms(attempts, 0)).collect();
        assert!(waits.is_sorted(), "{waits:?}");
        assert_eq!(
            (waits[0], waits[1], waits[19]),
            (60_000, 120_000, MAX_RETRY_MS)
        );
        assert_eq!(retry_in_ms(0, 255), 75_000);
    }
}
