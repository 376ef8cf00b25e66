//! Sending the sheet: what its buttons ask for, and how a refusal comes back.

use axum::{body::Body, http::Response};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::Space;
use mesto_booking::values::DeskId;
use mesto_service::use_cases::NewBooking;
use mesto_service::{Caller, Failure};

use super::{
    APPLY, Feedback, OpenedFrom, Sheet,
    change::DRAGGED,
    people::People,
    preview::{Candidate, SHOWN},
    repeat::SKIPPED,
    verify::VERIFY,
    whom::Rights,
};
use crate::{
    PageError, PageResult,
    meetings::people_list::PERSON,
    memberships::consent,
    shared::{date_bar, errors, flash::Flash, form::OVERAGE_ACCEPTED},
    spaces::{TimeRange, refusal_title},
};

/// The name of [`SHOWN`] in the sheets of earlier releases.
const FORMER_SHOWN: &str = "overage_of";

/// A sent sheet, once it is read.
pub(super) struct Order<'a> {
    pub(super) caller: Caller,
    /// The space and the visitor's rights there. A desk that does not exist has none.
    pub(super) space: Option<(&'a Space, &'a Rights)>,
    /// `None` for a change that names no place.
    pub(super) wanted: Option<NewBooking>,
    pub(super) people: People,
}

impl Sheet<'_> {
    /// Whether the form only asks to be shown again.
    pub(super) fn is_refresh(&self) -> bool {
        date_bar::is_browsing(&|name| self.form.text(name))
    }

    /// Whether the form is the sheet itself, and not a shorter one with some of its fields.
    pub(super) fn is_whole_sheet(&self) -> bool {
        self.form.has(SHOWN)
    }

    pub(super) async fn submit(mut self) -> PageResult {
        if self.form.has(VERIFY) {
            return self.send_verification().await;
        }
        if self.is_refresh() {
            self.apply_button();
            return self.show(Feedback::default()).await;
        }

        // The service says why a desk that names no space cannot be booked.
        let may_lack_space = matches!(self.opened_from, OpenedFrom::Book | OpenedFrom::Change(_));
        let space = match self.read_space().await {
            Err(Failure::NotFound(_)) if may_lack_space => None,
            space => Some(space?),
        };
        let rights = match &space {
            Some(space) => Some(self.rights(space).await?),
            None => None,
        };

        let order = match self.order(space.as_ref().zip(rights.as_ref())).await {
            Ok(order) => order,
            Err(failure) => return self.refuse(failure, None).await,
        };
        if order.people.list.error.is_none() && self.has_news_of(&order.people) {
            return self.show(Feedback { has_news_of_people: true, ..Feedback::default() }).await;
        }

        if self.has_unnamed_rival(&order).await {
            return self.show(Feedback::default()).await;
        }

        match self.carry_out(&order).await {
            Ok(response) => Ok(response),
            Err(failure) => self.refuse(failure, order.wanted).await,
        }
    }

    /// Makes the one change that the pressed button asks for.
    fn apply_button(&mut self) {
        let value = self.form.text(APPLY);
        match value.split_once(':') {
            Some((name @ ("desk" | "ends_at"), value)) => self.form.set(name, value),
            Some(("remove", number)) => {
                let chips = self.form.all(PERSON).iter().enumerate();
                let kept = chips.filter(|(own, _)| own.to_string() != number);
                self.form.set_all(PERSON, kept.map(|(_, chip)| chip.clone()).collect());
            }
            _ => {}
        }
    }

    async fn order<'a>(
        &mut self,
        space: Option<(&'a Space, &'a Rights)>,
    ) -> Result<Order<'a>, Failure> {
        let caller = *self.ctx.caller().ok_or(Failure::Unauthenticated)?;

        let mut wanted = None;
        if self.old.is_none() || self.form.has("desk") {
            let mut booking = self.wanted(space.map(|(space, _)| space)).await?;
            if let Some((space, rights)) = space {
                booking.user = self.member(rights).await?;
                self.forget_outdated_consent(space, booking).await?;
            }
            wanted = Some(booking);
        }

        let people = self.people(wanted.and_then(|booking| booking.user)).await?;
        Ok(Order { caller, space, wanted, people })
    }

    /// The fields can change after the sheet has shown their costs and their skipped dates.
    /// Neither then holds for the booking that is sent.
    async fn forget_outdated_consent(
        &mut self,
        space: &Space,
        wanted: NewBooking,
    ) -> Result<(), Failure> {
        if !self.is_whole_sheet() && !self.form.has(FORMER_SHOWN) {
            return Ok(());
        }

        let zone = &space.details.time_zone;
        let series = self.wanted_series(wanted, zone).await?;
        let dates = series.map_or_default(|series| self.dates_of(&series, zone));
        let from = wanted.starts_at;
        let time = TimeRange { from, to: wanted.ends_at.unwrap_or(from) };

        if self.form.text(SHOWN) != self.fingerprint(wanted.desk, time, &dates) {
            consent::withdraw(&mut self.form);
            self.write.max_amount = None;
            self.form.remove(SKIPPED);
        } else if self.form.has(OVERAGE_ACCEPTED) && self.has_more_unpriced(space, wanted).await? {
            self.form.remove(OVERAGE_ACCEPTED);
        }
        // The page that then shows the costs sends this form again, with a consent that holds.
        self.form.remove(FORMER_SHOWN);
        Ok(())
    }

    /// Whether other bookings have left more of this one without an amount than the sheet has shown.
    async fn has_more_unpriced(&self, space: &Space, wanted: NewBooking) -> Result<bool, Failure> {
        let place = self.place(space).await?;
        let Some((desk, time)) = &place.chosen else {
            return Ok(false);
        };

        let candidate = Candidate { day: place.day(), desk, time: *time, user: wanted.user };
        let preview = self.preview(candidate, &Feedback::default()).await;
        Ok(consent::has_more_unpriced(&self.form, &preview.costs))
    }

    async fn carry_out(&self, order: &Order<'_>) -> Result<Response<Body>, Failure> {
        match (&self.old, self.changed_series()) {
            (None, _) => self.create(order).await,
            (Some(old), None) if self.every().is_some() => self.repeat(order, old).await,
            (Some(old), None) => self.change(order, old).await,
            (Some(old), Some(series)) => self.change_series(order, old, series).await,
        }
    }

    /// Shows the sheet again with the reason, if changing its fields may help.
    pub(super) async fn refuse(
        mut self,
        failure: Failure,
        wanted: Option<NewBooking>,
    ) -> PageResult {
        let ctx = self.ctx;
        let problem = Problem::from(failure.clone());
        let is_about_input =
            matches!(failure, Failure::Fields(_) | Failure::Questions(_) | Failure::Refused(_))
                && !problem.code().retryable()
                && problem.code() != Code::NotFound;
        let is_fixable = is_about_input
            || errors::is_account_limit(&problem)
            || problem.code() == Code::UpgradePending;

        // A drag has no sheet to go back to.
        if let Some(old) = &self.old
            && self.form.has(DRAGGED)
        {
            let is_staff = ctx.caller().is_some_and(|caller| caller.manages(old.space.id));
            let needs_amount = is_staff && problem.code() == Code::HasAgreedAmount;
            if let Some(wanted) = wanted
                && (failure.is_question() || needs_amount)
            {
                return Ok(self.to_sheet(old, wanted));
            }
            if is_fixable {
                let title = refusal_title(&ctx.locale, &problem, old.desk.kind());
                let why = format!("{title}. {}", errors::explanation(&ctx.locale, &problem));
                return Ok(Flash::refusal(why).back(ctx, "/calendar"));
            }
        }

        // A shorter form gets a page that asks only what it has left open.
        let is_sheet = self.form.has("space");
        let mut feedback = Feedback::default();
        match failure {
            Failure::Costs(costs) if self.is_whole_sheet() => feedback.costs = Some(*costs),
            Failure::Questions(_) if !is_sheet => return Err(self.error_page(failure)),
            _ if !is_fixable || !self.names_place() || self.read_space().await.is_err() => {
                return Err(self.error_page(failure));
            }
            Failure::Refused(refused) => {
                feedback.parts = refused.parts;
                if problem.code() == Code::VersionMismatch {
                    self.read_old().await?;
                    feedback.clashes = self.merge_stale(&problem).await;
                }
                feedback.problem = Some(problem);
            }
            _ => feedback.problem = Some(problem),
        }
        self.show(feedback).await
    }

    /// Whether the form says enough to be shown as a sheet.
    fn names_place(&self) -> bool {
        self.old.is_some()
            || self.form.has("date")
            || self.form.text("desk").parse::<DeskId>().is_ok()
    }

    fn error_page(&self, failure: Failure) -> PageError {
        PageError::of_form(failure, self.ctx, &self.form)
    }
}
