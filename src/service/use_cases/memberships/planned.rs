//! Withdrawing a change that is entered for a later date.

use mesto_booking::Instant;
use mesto_booking::model::{Status, Timeline, User};
use mesto_booking::values::{Change, LocalDate};

use super::dates::RequestedDates;
use super::periods::assignment_to;
use super::teams::MembershipRequest;
use crate::shared::{Admin, Failure, Write, boxed};
use crate::use_cases::{Service, UserChange};

/// A change of a member's terms that has not happened yet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Planned {
    NextPlan,
    NextTeam,
    /// All desks that they get or lose from this day.
    Desks(LocalDate),
    /// The pause with this first day.
    Pause(LocalDate),
    End,
}

impl Service {
    /// Lets the terms go on that a member has before a planned change. The bookings that it has
    /// cancelled are restored, as far as their places are free.
    #[boxed]
    pub async fn withdraw(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        planned: Planned,
    ) -> Result<(), Failure> {
        match planned {
            Planned::NextPlan | Planned::NextTeam => {
                self.withdraw_next(admin, write, name, planned).await?;
            }
            Planned::Desks(day) => self.withdraw_desks(admin, write, name, day).await?,
            Planned::Pause(day) => {
                self.resume_membership(admin, write, name, day, None).await?;
            }
            Planned::End => {
                self.withdraw_end(admin, write, name, None).await?;
            }
        }
        Ok(())
    }

    async fn withdraw_next(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        planned: Planned,
    ) -> Result<(), Failure> {
        let mut membership = MembershipRequest::default();
        if planned == Planned::NextPlan {
            membership.next_plan = Change::Clear;
        } else {
            membership.next_team = Change::Clear;
        }
        let change = UserChange { membership, ..UserChange::default() };

        // The last day of a withdrawn period would otherwise end what the member has instead.
        let user = self.change_user(admin, write, name, change.clone()).await?.value;
        if has_end_without_period(&user, planned) {
            self.change_user(admin, &write.step("end"), name, change).await?;
        }
        Ok(())
    }

    async fn withdraw_desks(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        day: LocalDate,
    ) -> Result<(), Failure> {
        let present = self.present_terms(admin, name).await?;
        let desks = &present.timeline.desks;

        for term in desks.iter().filter(|term| term.period.from == Some(day)) {
            self.give_up_desk(admin, write, &present.user, term, day).await?;
        }
        for term in desks.iter().filter(|term| term.period.until == day.previous()) {
            let dates = RequestedDates { from: term.period.until, until: Change::Keep };
            let request = assignment_to(&present.user, dates);
            self.enter_assignment(admin, &write.step(term.id), term.id, request).await?;
        }
        Ok(())
    }
}

fn has_end_without_period(user: &User, planned: Planned) -> bool {
    let Some(dates) = user.dates.as_deref() else {
        return false;
    };
    if planned == Planned::NextPlan {
        expires_without_period(&dates.plans, dates.as_of)
    } else {
        expires_without_period(&dates.teams, dates.as_of)
    }
}

fn expires_without_period<Id: Copy + Eq>(timeline: &Timeline<Id>, now: Instant) -> bool {
    let next = timeline.upcoming(now).first().map(|step| step.status);
    timeline.present(now).status.id().is_none() && next == Some(Status::Expired)
}
