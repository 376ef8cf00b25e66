//! Audits membership plans and assigned desks by replaying the ledger, hour by hour.
//!
//! - Nobody with a plan books beyond its hours. All simulated bookings lie in one month.
//! - Nobody but the owner books an assigned desk, except in released hours.
//! - No released hour is taken back while somebody else has booked it.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::Interval;
use mesto_booking::model::{AccountEvent, Booking, EventKind, LedgerRecord, MembershipPlan, User};
use mesto_booking::values::{BookingId, DeskId, HOUR_MS, UserId};

use crate::clients::memberships::HOURS_PER_MONTH;

#[derive(Default)]
struct Replay {
    with_plan: BTreeSet<UserId>,
    /// The owner and the released hours of each assigned desk.
    assigned: BTreeMap<DeskId, (UserId, BTreeSet<u64>)>,
    booked: BTreeMap<BookingId, (UserId, DeskId, Interval)>,
}

fn hours(interval: Interval) -> std::ops::Range<u64> {
    interval.starts().as_ms() / HOUR_MS..interval.ends().as_ms().div_ceil(HOUR_MS)
}

pub(crate) fn check(
    records: &[LedgerRecord],
    bookings: &BTreeMap<BookingId, Booking>,
    users: &BTreeMap<UserId, User>,
    plans: &[MembershipPlan],
) -> Result<(), String> {
    let mut replay = Replay::default();
    for record in records {
        match record.event.kind.clone() {
            EventKind::Identity(what) => replay.take(&what)?,
            EventKind::Booked { booking, desk, interval } => {
                let user = bookings[&booking].user;
                replay.booked.insert(booking, (user, desk, interval));
                replay.check_booking(user, desk, interval)?;
            }
            EventKind::Moved { booking, to_desk, to, .. } => {
                let user = bookings[&booking].user;
                let old = replay.booked.insert(booking, (user, to_desk, to));
                if !old.is_some_and(|(_, desk, from)| desk == to_desk && from.covers(to)) {
                    replay.check_booking(user, to_desk, to)?;
                }
            }
            EventKind::Cancelled { booking, .. } | EventKind::NoShow { booking, .. } => {
                replay.booked.remove(&booking);
            }
            _ => {}
        }
    }
    let members = users.values().filter(|user| user.plan.is_some());
    let members: BTreeSet<UserId> = members.map(|user| user.id).collect();
    let counted: usize = plans.iter().map(|plan| plan.members as usize).sum();
    if members != replay.with_plan || counted != members.len() {
        return Err("users, plans and the ledger disagree about who has a plan".to_owned());
    }
    Ok(())
}

impl Replay {
    fn take(&mut self, what: &AccountEvent) -> Result<(), String> {
        match *what {
            AccountEvent::PlanSet { user, plan: None } => {
                self.with_plan.remove(&user);
            }
            AccountEvent::PlanSet { user, .. } => {
                self.with_plan.insert(user);
            }
            AccountEvent::DeskAssigned { user, desk } => {
                self.assigned.insert(desk, (user, BTreeSet::new()));
            }
            AccountEvent::DeskUnassigned { desk, .. } => {
                self.assigned.remove(&desk);
            }
            AccountEvent::DeskReleased { desk, interval, .. } => {
                let (_, released) =
                    self.assigned.get_mut(&desk).ok_or("nobody's desk is released")?;
                released.extend(hours(interval));
            }
            AccountEvent::DeskTakenBack { user, desk, interval } => {
                let (_, released) =
                    self.assigned.get_mut(&desk).ok_or("nobody's desk is taken back")?;
                for hour in hours(interval).filter(|hour| released.remove(hour)) {
                    let mut booked = self.booked.values();
                    if booked.any(|it| it.0 != user && it.1 == desk && hours(it.2).contains(&hour))
                    {
                        return Err(format!("{desk} was taken back while it was booked"));
                    }
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn check_booking(&self, user: UserId, desk: DeskId, interval: Interval) -> Result<(), String> {
        if let Some((owner, released)) = self.assigned.get(&desk)
            && *owner != user
            && !hours(interval).all(|hour| released.contains(&hour))
        {
            return Err(format!("{user} booked {desk}, which is assigned to {owner}"));
        }
        let own = self.booked.values().filter(|it| it.0 == user);
        let own_ms = || own.map(|it| it.2.length_ms()).sum::<u64>();
        if self.with_plan.contains(&user) && own_ms() > HOURS_PER_MONTH * HOUR_MS {
            return Err(format!("{user} booked more hours than the plan has"));
        }
        Ok(())
    }
}
