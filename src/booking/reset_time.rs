//! Time reset: sets the cluster's time back after a wrong clock has moved it into the future.
//!
//! This runs once, on the state of a new cluster before its nodes start, so it is no command and its work is not bounded. A
//! booking needs nothing: whether it is past is computed when it is read. The effects of timers that fired while the time was
//! wrong are not undone.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::format::Added;
use crate::{
    Stamp,
    accounts::{
        account::{Session, User, UserStatus},
        invite::Invite,
        sso::LinkedIdentity,
        token::{ApiToken, OneTimeToken},
    },
    gate,
    ids::UserId,
    instant::{DAY_MS, Instant},
    keys::{
        self,
        anonymization::AnonymizationProgress,
        timer::{Timer, TimerKind},
    },
    mail::FailedEmail,
    memberships::{
        month::booked_from,
        settlement::{Occasion, SettlementCause, settle},
        team::{TEAM_INVITATION_TTL_MS, TeamInvitation},
    },
    spaces::{calendar::LocalDate, former},
    statements::{
        closed,
        sales::{AssignmentPeriod, SalesPeriod, SoldPass},
    },
    statistics::Month,
    store::{Order, Store, StoreMut},
    webhooks::Webhook,
};

/// Adjusts the state to a cluster whose time is `now`, so that no credential outlasts its lifetime and no retry waits for the
/// wrong time.
pub fn reset_time(store: &mut dyn StoreMut, now: Instant) {
    keys::stored_reply::delete_after(store, now);
    update(store, keys::SESSION.kind, |session: &mut Session| {
        if session.rotated_at > now {
            session.expires_at = now;
        }
    });
    update(store, keys::API_TOKEN.kind, |token: &mut ApiToken| {
        shift_back(&mut token.created_at, &mut token.expires_at, now);
    });
    let limit_sign_in = |identity: &mut LinkedIdentity| {
        identity.signed_in_at = Added(identity.signed_in_at.map(|at| at.min(now)));
    };
    update(store, keys::identity_of_user::KIND, limit_sign_in);
    update(store, keys::INVITE.kind, |invite: &mut Invite| {
        shift_back(&mut invite.created_at, &mut invite.expires_at, now);
    });
    let limit_token = |token: &mut OneTimeToken| {
        token.expires_at = token.expires_at.min(now.plus_ms(token.purpose.ttl_ms()));
    };
    update(store, keys::ONE_TIME_TOKEN.kind, limit_token);
    update(store, keys::FAILED_EMAIL.kind, |email: &mut FailedEmail| {
        email.retry_at = email.retry_at.map(|at| at.min(now));
    });
    update(store, keys::WEBHOOK.kind, |hook: &mut Webhook| {
        let latest = now.plus_ms(crate::webhooks::MAX_OVERLAP_MS);
        hook.old_secret_until = hook.old_secret_until.map(|until| until.min(latest));
        if let Some(failing) = &mut hook.failing {
            failing.retry_at = failing.retry_at.map(|at| at.min(now));
        }
    });
    update(store, keys::anonymization::KIND, |progress: &mut AnonymizationProgress| {
        progress.due = progress.due.min(now);
    });
    reset_former_layouts(store, now);
    reset_statements(store, now);
    reset_memberships(store, now);
    resume_pending_work(store, now);
}

/// A month that was closed at the wrong time is open again, and what was sold at the wrong time was sold today.
fn reset_statements(store: &mut dyn StoreMut, now: Instant) {
    let Some(today) = LocalDate::from_days(now.day().number()) else {
        return;
    };
    let month = Month::of(today);
    let latest = today.plus_days(1).unwrap_or(today);
    closed::reopen_from(store, Month::in_utc_at(now.plus_ms(DAY_MS)));
    let bring_back =
        |date: &mut Option<LocalDate>| *date = date.map(|it| if it > latest { today } else { it });
    let reset_period = |it: &mut SalesPeriod| {
        bring_back(&mut it.from);
        bring_back(&mut it.until);
        it.first = it.from.map_or(it.first.min(month), Month::of);
    };
    update(store, keys::USER.kind, |it: &mut User| {
        bring_back(&mut it.joined_on);
    });
    update(store, keys::TEAM_PERIOD.kind, |it: &mut Option<SalesPeriod>| {
        it.iter_mut().for_each(reset_period);
    });
    update(store, keys::ASSIGNED_DESK.kind, |it: &mut AssignmentPeriod| {
        reset_period(&mut it.period);
    });
    for SoldPass { pass, date } in
        keys::SOLD_PASS.all(store).into_iter().filter(|it| it.date > latest)
    {
        keys::PASS_OF_MONTH.remove(store, ((Month::of(date), pass.user), pass.id));
        keys::PASS_OF_MONTH.insert(store, ((month, pass.user), pass.id));
        keys::SOLD_PASS.put(store, (pass.user, pass.id), &SoldPass { pass, date: today });
    }
    for kind in [keys::RECENT_CHANGES.kind, keys::SAVED_DAY.kind] {
        for (key, _) in store.scan(&[kind], &keys::after(&[kind]), Order::Ascending, usize::MAX) {
            store.delete(&key);
        }
    }
}

/// A change of terms that was made at the wrong time holds from the current month on.
fn reset_memberships(store: &mut dyn StoreMut, now: Instant) {
    let month = Month::in_utc_at(now);
    // The history of an erased account ends with the month of its erasure.
    let is_erased = |store: &dyn Store, id| {
        keys::USER
            .get(store, UserId::from_number(id))
            .is_some_and(|it| it.status == UserStatus::Erased)
    };
    for kind in [keys::FORMER_MEMBERSHIP.kind, keys::FORMER_PLAN.kind, keys::FORMER_TEAM.kind] {
        for (key, value) in store.scan(&[kind], &keys::after(&[kind]), Order::Ascending, usize::MAX)
        {
            let (owner, until) = key.split_last_chunk().expect("the key ends with a month");
            let first =
                if is_erased(store, keys::number_at(&key, 1)) { month.next() } else { month };
            if (first..Month::LAST).contains(&Month::from_number(u32::from_be_bytes(*until))) {
                let last = [owner, &(first.number() - 1).to_be_bytes()].concat();
                store.delete(&key);
                if store.get(&last).is_none() {
                    store.put(&last, value);
                }
            }
        }
    }
    update(store, keys::USER.kind, |user: &mut User| {
        if let Some(team) = user.team.as_mut() {
            team.joined_at = team.joined_at.min(now);
        }
    });
    update(store, keys::TEAM_INVITATION.kind, |it: &mut TeamInvitation| {
        it.expires_at = it.expires_at.min(now.plus_ms(TEAM_INVITATION_TTL_MS));
    });
    // The state says which decisions hold: only a later format has stored any of its sales.
    let format = keys::SALES_PROGRESS
        .get(store)
        .map_or(gate::HAS_ALLOWANCES.format(), |_| gate::HAS_STATEMENTS.format());
    let stamp = Stamp { index: 0, now, format };
    let occasion = Occasion { stamp, cause: SettlementCause::NewTerms, saved: &[] };
    let has_terms = |user: &User| user.status != UserStatus::Erased;
    for user in keys::USER.all(store).into_iter().filter(has_terms) {
        for month in booked_from(store, user.id, month) {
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

/// Waitlist promotion, anonymization, erasure and the clean-up of uploads go on soon after their last step, which was at the wrong time.
fn resume_pending_work(store: &mut dyn StoreMut, now: Instant) {
    let is_late = |timer: &Timer| {
        matches!(
            timer.kind,
            TimerKind::PendingWork
                | TimerKind::Anonymize
                | TimerKind::ImageExpires
                | TimerKind::EraseAddress
                | TimerKind::InvoiceNamesExpire
                | TimerKind::CustomerExpires
                | TimerKind::WaiverReasonExpires
        ) && timer.due > now
    };
    for timer in keys::timer::all(store).into_iter().filter(is_late) {
        keys::timer::delete(store, timer);
        keys::timer::put(store, Timer { due: now, ..timer });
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
    let end = keys::after(&[kind]);
    for (key, bytes) in store.scan(&[kind], &end, Order::Ascending, usize::MAX) {
        let before: T = keys::read(&key, &bytes);
        let mut record = before.clone();
        change(&mut record);
        if record != before {
            keys::put(store, &key, &record);
        }
    }
}

/// Edits that lie ahead count as made now.
fn reset_former_layouts(store: &mut dyn StoreMut, now: Instant) {
    let until = former::rounded(now);
    for space in keys::SPACE.all(store) {
        let ahead =
            keys::FORMER_LAYOUT.list_of(store, space.id, Some((until, u64::MAX)), usize::MAX);
        for mut record in ahead {
            let id = record.state.id(space.id);
            keys::FORMER_LAYOUT.delete(store, (space.id, (record.until, id)));
            record.until = until;
            if keys::FORMER_LAYOUT.get(store, (space.id, (until, id))).is_none() {
                keys::FORMER_LAYOUT.put(store, (space.id, (until, id)), &record);
            }
        }
    }
}
