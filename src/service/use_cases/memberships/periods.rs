//! A member's plans, teams and desks as people enter them on the pages: always with a first day.
//!
//! The API takes dates literally. People mean more: the plan that somebody has already is renewed,
//! and an empty last day means that there is none.

use mesto_booking::model::{Period, User};
use mesto_booking::query;
use mesto_booking::query::terms::{MemberTimeline, Term};
use mesto_booking::values::{Change, DeskId, LocalDate, Month, UserId, gate};

use super::assignments::AssignmentRequest;
use super::balances::today_for;
use super::dates::RequestedDates;
use super::leaving::member_named;
use super::plans::plan_named;
use super::teams::team_named;
use crate::shared::{Admin, Failure, Indexed, ReadView, TermsStart, Write, boxed};
use crate::use_cases::{Service, UserChange};

/// A member gets a desk, gives some up, or both.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DeskMove {
    pub desk: Option<DeskId>,
    pub dates: RequestedDates,
    /// They end on the day before the first of `dates`.
    pub gives_up: Vec<DeskId>,
}

/// The terms that a member has before a change.
pub(super) struct Present {
    pub(super) user: User,
    pub(super) timeline: MemberTimeline,
    today: LocalDate,
}

impl Present {
    fn of(view: &ReadView<'_>, name: &str) -> Result<Self, Failure> {
        let user = member_named(view, name)?;
        let today = today_for(view, user.id);
        let timeline = MemberTimeline::of(view.judged(), &user, Month::of(today));
        Ok(Self { user, timeline, today })
    }

    /// The dates to request for `id`, of which the member has these `terms`.
    fn dates_for<Id: PartialEq>(
        &self,
        id: Option<Id>,
        terms: &[Term<Id>],
        entered: RequestedDates,
        start: TermsStart,
    ) -> RequestedDates {
        let next_month = Month::of(self.today).next().dates().next();
        let first_day = if start == TermsStart::NextMonth { next_month } else { entered.from };
        let first_day = first_day.unwrap_or(self.today);
        let literal = RequestedDates { from: Some(first_day), ..entered };

        // Dates in the wrong order are left for the command to refuse.
        let is_reversed = entered.until.value().is_some_and(|last| last < first_day);
        let Some(id) = id.filter(|_| !is_reversed) else {
            return literal;
        };

        let running = terms.iter().find(|term| term.period.contains(first_day));
        let open_end = running.map_or(Change::Keep, |term| self.open_end(term.period, terms));
        let until = entered.until.or(open_end);

        // A later first day would take the months before it away.
        let renewed = running.filter(|term| term.id == id);
        let from = renewed.and_then(|term| term.period.from).unwrap_or(first_day);
        RequestedDates { from: Some(from), until }
    }

    /// The last day that lets a period go on until the next one or the end of the membership.
    /// `Keep` if it does so already.
    fn open_end<Id>(&self, period: Period, terms: &[Term<Id>]) -> Change<LocalDate> {
        let Some(last_day) = period.until else {
            return Change::Keep;
        };

        let others = terms.iter().map(|term| &term.period).chain(&self.timeline.absences);
        let next = others.filter_map(|other| other.from).filter(|first| *first > last_day).min();
        let until = next.and_then(LocalDate::previous);
        Change::to(until).if_different(Some(&last_day))
    }

    /// The member's assignments of a desk, and the present and later ones of others.
    fn owners_of(&self, view: &ReadView<'_>, desk: DeskId) -> Vec<Term<UserId>> {
        let own = self.terms_at(desk).into_iter().map(|term| (self.user.id, term.period));
        let mut others = query::desk(view.store, desk).map_or_default(|it| it.assignments());
        others.retain(|(owner, _)| *owner != self.user.id);

        own.chain(others).map(|(id, period)| Term { id, name: String::new(), period }).collect()
    }

    fn terms_at(&self, desk: DeskId) -> Vec<Term<DeskId>> {
        self.timeline.desks.iter().filter(|term| term.id == desk).cloned().collect()
    }
}

impl Service {
    pub(super) async fn present_terms(
        &self,
        admin: &Admin,
        name: &str,
    ) -> Result<Present, Failure> {
        self.read_as_admin(admin, |view| Present::of(view, name)).await?.value
    }

    /// As [`Self::change_user`], but a plan or a team without a first day begins today, or with the
    /// next month if `write` says so.
    #[boxed]
    pub async fn enter_terms(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        mut change: UserChange,
    ) -> Result<Indexed<User>, Failure> {
        if !self.is_enabled(gate::HAS_MEMBERSHIP_DATES) {
            return self.change_user(admin, write, name, change).await;
        }

        let start = write.terms_start;
        let dated = self.read_as_admin(admin, |view| {
            let present = Present::of(view, name)?;
            let MemberTimeline { plans, teams, .. } = &present.timeline;
            let mut request = change.membership.clone();

            if let Some(plan) = change.plan.as_ref().new_value() {
                let id = plan.as_ref().and_then(|name| plan_named(view, name)).map(|plan| plan.id);
                request.plan_dates = present.dates_for(id, plans, request.plan_dates, start);
            }
            if let Some(team) = request.team.as_ref().new_value() {
                let id = team.as_ref().and_then(|name| team_named(view, name)).map(|team| team.id);
                request.team_dates = present.dates_for(id, teams, request.team_dates, start);
            }
            Ok::<_, Failure>(request)
        });
        change.membership = dated.await?.value?;

        // The dates say when it begins.
        let write = Write { terms_start: TermsStart::ThisMonth, ..write.clone() };
        self.change_user(admin, &write, name, change).await
    }

    /// As [`Self::assign_desk`], but a new owner without a first day begins today.
    #[boxed]
    pub async fn enter_assignment(
        &self,
        admin: &Admin,
        write: &Write,
        desk: DeskId,
        mut request: AssignmentRequest,
    ) -> Result<(), Failure> {
        if let Change::Set(name) = &request.owner
            && self.is_enabled(gate::HAS_MEMBERSHIP_DATES)
        {
            let dated = self.read_as_admin(admin, |view| {
                let present = Present::of(view, name).ok()?;
                let owners = present.owners_of(view, desk);
                Some(present.dates_for(
                    Some(present.user.id),
                    &owners,
                    request.dates,
                    write.terms_start,
                ))
            });
            // An unknown owner is refused below, at its field.
            request.dates = dated.await?.value.unwrap_or(request.dates);
        }

        self.assign_desk(admin, write, desk, &request).await?;
        Ok(())
    }

    /// Changes a member's desks. A repeat of the request finishes what a failure has left.
    #[boxed]
    pub async fn move_to_desk(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        wanted: &DeskMove,
    ) -> Result<(), Failure> {
        let present = self.present_terms(admin, name).await?;
        let first_day = wanted.dates.from.unwrap_or(present.today);

        for desk in wanted.gives_up.iter().filter(|desk| Some(**desk) != wanted.desk) {
            for term in present.terms_at(*desk) {
                self.give_up_desk(admin, write, &present.user, &term, first_day).await?;
            }
        }

        if let Some(desk) = wanted.desk {
            let request = assignment_to(&present.user, wanted.dates);
            self.enter_assignment(admin, write, desk, request).await?;
        }
        Ok(())
    }

    /// Takes the days from `day` on out of an assignment.
    pub(super) async fn give_up_desk(
        &self,
        admin: &Admin,
        write: &Write,
        user: &User,
        term: &Term<DeskId>,
        day: LocalDate,
    ) -> Result<(), Failure> {
        let Period { from, until } = term.period;
        if term.period.ends_before(day) {
            return Ok(());
        }

        let request = if from < Some(day) {
            assignment_to(user, RequestedDates { from, until: Change::to(day.previous()) })
        } else {
            let dates = RequestedDates { from, until: Change::set_or_keep(until) };
            AssignmentRequest { owner: Change::Clear, dates, ..AssignmentRequest::default() }
        };

        let step = write.step(format_args!("{} {from:?}", term.id));
        self.assign_desk(admin, &step, term.id, &request).await?;
        Ok(())
    }
}

pub(super) fn assignment_to(user: &User, dates: RequestedDates) -> AssignmentRequest {
    let owner = Change::Set(user.id.to_string());
    AssignmentRequest { owner, dates, ..AssignmentRequest::default() }
}
