//! Time reset: sets the cluster's time back after a wrong clock has moved it into the future.
//!
//! This runs once, on the state of a new cluster before its nodes start, so it is no command and
//! its work is not bounded. A booking needs nothing: whether it is past is computed when it is
//! read. The effects of timers that fired while the time was wrong are not undone.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::model::spaces::former;
use crate::model::{
    ApiToken, AssignmentPeriod, FailedEmail, Invite, LinkedIdentity, MAX_OVERLAP_MS, OneTimeToken,
    SalesPeriod, Session, SoldPass, TEAM_INVITATION_TTL_MS, TeamInvitation, User, UserStatus,
    Webhook,
};
use crate::rules::memberships::month::booked_months;
use crate::rules::memberships::settlement::{Occasion, SettlementCause, settle};
use crate::rules::statements::closed;
use crate::store::keys::anonymization::AnonymizationProgress;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::store::{Order, Pair, Store, StoreMut, View, keys};
use crate::values::{Added, DAY_MS, Instant, LocalDate, Month, Stamp, UserId};

/// Adjusts the state to a cluster whose time is `now`, so that no credential outlasts its lifetime
/// and no retry waits for the wrong time. `format` is the state's active format.
pub fn reset_time(store: &mut dyn StoreMut, now: Instant, format: u32) {
    keys::stored_reply::delete_after(store, now);
    reset_credentials(store, now);
    reset_deliveries(store, now);
    update(store, keys::anonymization::KIND, |progress: &mut AnonymizationProgress| {
        progress.due = progress.due.min(now);
    });
    reset_former_layouts(store, now);
    reset_statements(store, now);
    reset_memberships(store, now, format);
    resume_pending_work(store, now);
}

/// Keeps sessions, tokens and invitations from outlasting their lifetimes.
fn reset_credentials(store: &mut dyn StoreMut, now: Instant) {
    // A session that was opened or refreshed at the wrong time ends now.
    update(store, keys::SESSION.kind, |session: &mut Session| {
        if session.rotated_at > now {
            session.expires_at = now;
        }
    });

    // The other credentials stay valid, for at most their lifetime from now.
    update(store, keys::API_TOKEN.kind, |token: &mut ApiToken| {
        shift_back(&mut token.created_at, &mut token.expires_at, now);
    });
    update(store, keys::identity_of_user::KIND, |identity: &mut LinkedIdentity| {
        identity.signed_in_at = Added(identity.signed_in_at.map(|at| at.min(now)));
    });
    update(store, keys::INVITE.kind, |invite: &mut Invite| {
        shift_back(&mut invite.created_at, &mut invite.expires_at, now);
    });
    update(store, keys::ONE_TIME_TOKEN.kind, |token: &mut OneTimeToken| {
        token.expires_at = token.expires_at.min(now.plus_ms(token.purpose.ttl_ms()));
    });
}

/// Makes the retries of emails and webhooks due now, and limits how long a webhook's old secret
/// signs.
fn reset_deliveries(store: &mut dyn StoreMut, now: Instant) {
    update(store, keys::FAILED_EMAIL.kind, |email: &mut FailedEmail| {
        email.retry_at = email.retry_at.map(|at| at.min(now));
    });

    update(store, keys::WEBHOOK.kind, |hook: &mut Webhook| {
        let latest = now.plus_ms(MAX_OVERLAP_MS);
        hook.old_secret_until = hook.old_secret_until.map(|until| until.min(latest));
        if let Some(failing) = &mut hook.failing {
            failing.retry_at = failing.retry_at.map(|at| at.min(now));
        }
    });
}

/// Reopens the months that were closed at the wrong time, and gives the sales of that time today's
/// date.
fn reset_statements(store: &mut dyn StoreMut, now: Instant) {
    let Some(today) = LocalDate::from_days(now.day().number()) else {
        return;
    };

    closed::reopen_from(store, Month::in_utc_at(now.plus_ms(DAY_MS)));
    reset_sales(store, today);

    // Drop the charges that were saved for an Undo.
    for kind in [keys::RECENT_CHANGES.kind, keys::SAVED_DAY.kind] {
        for (key, _) in scan_kind(store, kind) {
            store.delete(&key);
        }
    }
}

/// Replaces the future dates of memberships, assigned desks and passes with `today`, a date in UTC.
fn reset_sales(store: &mut dyn StoreMut, today: LocalDate) {
    let month = Month::of(today);

    // The stored dates are local, so east of UTC tomorrow's date can be correct.
    let latest = today.plus_days(1).unwrap_or(today);
    let reset_date = |date: &mut Option<LocalDate>| {
        if date.is_some_and(|date| date > latest) {
            *date = Some(today);
        }
    };
    let reset_period = |period: &mut SalesPeriod| {
        reset_date(&mut period.from);
        reset_date(&mut period.until);
        period.first = period.from.map_or(period.first.min(month), Month::of);
    };

    update(store, keys::USER.kind, |user: &mut User| reset_date(&mut user.joined_on));
    update(store, keys::TEAM_PERIOD.kind, |period: &mut Option<SalesPeriod>| {
        if let Some(period) = period {
            reset_period(period);
        }
    });
    update(store, keys::ASSIGNED_DESK.kind, |assignment: &mut AssignmentPeriod| {
        // Dates that staff have entered do not come from the clock.
        if assignment.during.is_none() {
            reset_period(&mut assignment.period);
        }
    });

    // A pass is also indexed by the month of its sale.
    for SoldPass { pass, date } in keys::SOLD_PASS.all(store) {
        if date > latest {
            keys::PASS_OF_MONTH.remove(store, ((Month::of(date), pass.user), pass.id));
            keys::PASS_OF_MONTH.insert(store, ((month, pass.user), pass.id));
            keys::SOLD_PASS.put(store, (pass.user, pass.id), &SoldPass { pass, date: today });
        }
    }
}

/// A change of terms that was made at the wrong time holds from the current month on.
fn reset_memberships(store: &mut dyn StoreMut, now: Instant, format: u32) {
    let month = Month::in_utc_at(now);
    reset_former_terms(store, month);

    update(store, keys::USER.kind, |user: &mut User| {
        if let Some(team) = user.team.as_mut() {
            team.joined_at = team.joined_at.min(now);
        }
    });
    update(store, keys::TEAM_INVITATION.kind, |invitation: &mut TeamInvitation| {
        invitation.expires_at = invitation.expires_at.min(now.plus_ms(TEAM_INVITATION_TTL_MS));
    });

    // The terms of these months may have changed, and their charges must follow.
    settle_from(store, month, Stamp { index: 0, now, format });
}

/// Makes former terms end before `month`. Each is stored under its last month, so its key changes.
fn reset_former_terms(store: &mut dyn StoreMut, month: Month) {
    for kind in [keys::FORMER_MEMBERSHIP.kind, keys::FORMER_PLAN.kind, keys::FORMER_TEAM.kind] {
        for (key, value) in scan_kind(store, kind) {
            let (owner, until) = key.split_last_chunk().expect("the key ends with a month");
            let until = Month::from_number(u32::from_be_bytes(*until));

            // The history of an erased account ends with the month of its erasure.
            let user = keys::USER.get(store, UserId::from_number(keys::number_at(&key, 1)));
            let is_erased = user.is_some_and(|user| user.status == UserStatus::Erased);
            let first_wrong = if is_erased { month.next() } else { month };
            if !(first_wrong..Month::LAST).contains(&until) {
                continue;
            }

            // Keys come in order of month, so the earliest terms are the ones that stay.
            let new_key = [owner, &first_wrong.number().saturating_sub(1).to_be_bytes()].concat();
            store.delete(&key);
            if store.get(&new_key).is_none() {
                store.put(&new_key, value);
            }
        }
    }
}

/// Settles every member's months with bookings again, from `first` on.
fn settle_from(store: &mut dyn StoreMut, first: Month, stamp: Stamp) {
    let occasion = Occasion { stamp, cause: SettlementCause::NewTerms, saved: &[] };

    let has_terms = |user: &User| user.status != UserStatus::Erased;
    for user in keys::USER.all(store).into_iter().filter(has_terms) {
        let view = View { store, now: stamp.now, format: stamp.format };
        for month in booked_months(view, user.id, first) {
            settle(store, (user.id, month), occasion, &|_| {});
        }
    }
}

/// Keeps the lifetime of something that was created in the future, and starts it now.
fn shift_back(created_at: &mut Instant, expires_at: &mut Instant, now: Instant) {
    let ahead_ms = created_at.ms_since(now);
    *created_at = created_at.minus_ms(ahead_ms);
    *expires_at = expires_at.minus_ms(ahead_ms);
}

/// Makes the timers of background work due now, such as waitlist promotion, anonymization and
/// erasure. They were set from the wrong time.
fn resume_pending_work(store: &mut dyn StoreMut, now: Instant) {
    let is_delayed = |timer: &Timer| {
        matches!(
            timer.kind,
            TimerKind::PendingWork
                | TimerKind::Anonymize
                | TimerKind::ImageExpires
                | TimerKind::EraseAddress
                | TimerKind::InvoiceNamesExpire
                | TimerKind::CustomerExpires
                | TimerKind::RecipientExpires
                | TimerKind::NoticeGiven
                | TimerKind::WaiverReasonExpires
        ) && timer.due > now
    };

    for timer in keys::timer::all(store).into_iter().filter(is_delayed) {
        keys::timer::delete(store, timer);
        keys::timer::put(store, Timer { due: now, ..timer });

        // The head record caches when the first timer is due.
        let mut head = keys::HEAD.get_or_default(store);
        head.next_due = keys::timer::first(store).map(|first| first.due);
        keys::HEAD.put(store, &head);
    }
}

/// Changes every record of a kind, and writes those that differ afterwards.
fn update<T>(store: &mut dyn StoreMut, kind: u8, change: impl Fn(&mut T))
where
    T: Serialize + DeserializeOwned + Clone + PartialEq,
{
    for (key, bytes) in scan_kind(store, kind) {
        let before: T = keys::read(&key, &bytes);
        let mut record = before.clone();
        change(&mut record);
        if record != before {
            keys::put(store, &key, &record);
        }
    }
}

/// Reads all keys and values of a kind.
fn scan_kind(store: &dyn Store, kind: u8) -> Vec<Pair> {
    store.scan(&[kind], &keys::after(&[kind]), Order::Ascending, usize::MAX)
}

/// Edits of a layout that were made at the wrong time count as made now.
fn reset_former_layouts(store: &mut dyn StoreMut, now: Instant) {
    let until = former::rounded(now);
    for space in keys::SPACE.all(store) {
        let ahead =
            keys::FORMER_LAYOUT.list_of(store, space.id, Some((until, u64::MAX)), usize::MAX);
        for mut record in ahead {
            let id = record.state.id(space.id);
            keys::FORMER_LAYOUT.delete(store, (space.id, (record.until, id)));

            // Of several records that now have the same key, the earliest stays.
            record.until = until;
            if keys::FORMER_LAYOUT.get(store, (space.id, (until, id))).is_none() {
                keys::FORMER_LAYOUT.put(store, (space.id, (until, id)), &record);
            }
        }
    }
}
