//! The sheet's new booking: once, as a series, or as a place on the waitlist.

use axum::{body::Body, http::Response};
use mesto_api::bookings::wire::info::{parse_description, parse_info};
use mesto_booking::model::NewInfo;
use mesto_booking::values::{Added, LocalDate, Month};
use mesto_service::Failure;
use mesto_service::shared::ShownBooking;
use mesto_service::use_cases::{
    Adoption, BookingWithPlace, NewBooking, NewDetails, NewSeries, StaffException,
};

use super::{
    Sheet, agreed_amount,
    footer::ALLOW_OVERAGE,
    refusal::WAIT,
    repeat::SKIPPED,
    submit::Order,
    whom::{Whom, info_of},
};
use crate::admin::customers;
use crate::bookings::{done, series, undo, waitlist};
use crate::meetings::details::Asked;
use crate::memberships::team;
use crate::shared::calls::{with_retries, with_timed_retries};
use crate::shared::flash::Flash;
use crate::shared::links;

impl Sheet<'_> {
    pub(super) async fn create(&self, order: &Order<'_>) -> Result<Response<Body>, Failure> {
        let form = &self.form;
        let wanted = order.wanted.ok_or(Failure::NotFound("desk"))?;
        let info = self.new_info(order)?;
        let answers = Asked::at(self.ctx, wanted.desk).await.answers(form);

        if let Some((space, _)) = order.space {
            if form.has(WAIT) {
                return self.wait(wanted, info).await;
            }
            if let Some(series) = self.wanted_series(wanted, &space.details.time_zone).await? {
                let overrides_rules = self.overrides_rules();
                let agreed_amount = self.agreed_amount()?;
                let series = NewSeries { info, answers, overrides_rules, agreed_amount, ..series };
                return self.book_series(order, series).await;
            }
        }

        let exception = form.optional(ALLOW_OVERAGE).map(|_| StaffException::Overage);
        let overrides_rules = self.overrides_rules();
        let agreed_amount = agreed_amount::typed(self.ctx, form)?;
        let details = NewDetails { info, answers, exception, overrides_rules, agreed_amount };
        self.book_once(order, wanted, &details).await
    }

    /// Makes the changed booking the first date of a series.
    pub(super) async fn repeat(
        &self,
        order: &Order<'_>,
        old: &BookingWithPlace,
    ) -> Result<Response<Body>, Failure> {
        let wanted = order.wanted.ok_or(Failure::NotFound("desk"))?;
        let series = self.wanted_series(wanted, &old.shown.details.time_zone).await?;
        let series = series.ok_or(Failure::NotFound("series"))?;

        let booking = &old.shown.details.booking;
        let expected_version = self.form.text("version").parse().ok();
        let series = NewSeries {
            user: Some(booking.user),
            agreed_amount: self.agreed_amount()?,
            info: self.new_info(order)?,
            answers: Asked::at(self.ctx, wanted.desk).await.answers(&self.form),
            // A shorter form has no fields for the details, and must not remove them.
            adopts: Some(Adoption {
                booking: booking.id,
                expected_version,
                keeps_details: !self.is_whole_sheet(),
            }),
            ..series
        };
        self.book_series(order, series).await
    }

    fn new_info(&self, order: &Order<'_>) -> Result<NewInfo, Failure> {
        let form = &self.form;
        let named = if self.whom().is_guest() {
            info_of(form)?
        } else {
            parse_info(form.optional("title").as_deref(), None)?
        };

        let customer = customers::choice_in(form).filter(|_| self.whom() == Whom::Customer);
        let people = order.people.list.people()?;
        Ok(NewInfo {
            attendees: Added((!people.is_empty()).then_some(people)),
            description: Added(parse_description(form.optional("description").as_deref())?),
            customer: Added(customer),
            ..named
        })
    }

    async fn wait(&self, wanted: NewBooking, info: NewInfo) -> Result<Response<Body>, Failure> {
        // Without scripts, the button is still there after the sheet was made another one.
        if !self.is_own_single() {
            let field = if self.whom() == Whom::Me { "/every" } else { "/for" };
            return Err(Failure::field(
                field,
                "not_waitable",
                "only one's own single booking can wait",
            ));
        }

        let mut form = self.form.clone();
        form.set("starts_at", links::instant(wanted.starts_at));
        form.set("ends_at", wanted.ends_at.map_or_default(links::instant));
        if let Some((desk, _)) =
            self.ctx.service().desk_with_space(self.ctx.viewer(), wanted.desk).await?
        {
            form.set("kind", desk.kind().name());
        }

        let flash = waitlist::enter(self.ctx, &form, &self.write, info).await?;
        Ok(flash.at(self.ctx, self.back().as_deref().unwrap_or(waitlist::PATH), ""))
    }

    async fn book_once(
        &self,
        order: &Order<'_>,
        wanted: NewBooking,
        details: &NewDetails,
    ) -> Result<Response<Body>, Failure> {
        let ctx = self.ctx;
        let channel = self.form.channel();
        let call = || ctx.service().book(&order.caller, &self.write, channel, wanted, details);
        let (booked, waited) = with_timed_retries(call).await;
        let booked = booked?.value;
        let booking = &booked.details.booking;

        if let Some(name) = name_in_team(order) {
            return Ok(self.booked_for_team(name, &booked));
        }
        let back = self.back();
        if wanted.user.is_some() {
            return crate::admin::book_for::booked(ctx, order.caller, booked, back.as_deref());
        }
        let Some(back) = back else {
            return Ok(done(ctx, booking, "booked", waited));
        };

        let id = if booking.is_pending() { "notice-requested" } else { "notice-made" };
        let flash = self.flash(id, "", &booked).waited(waited);
        Ok(undo::offer(ctx, flash, booking).at(ctx, &back, ""))
    }

    async fn book_series(
        &self,
        order: &Order<'_>,
        mut series: NewSeries,
    ) -> Result<Response<Body>, Failure> {
        let skipped = self.form.all(SKIPPED).iter();
        series.except.extend(skipped.filter_map(|date| date.parse::<LocalDate>().ok()));

        let ctx = self.ctx;
        let channel = self.form.channel();
        let call = || ctx.service().book_series(&order.caller, &self.write, channel, &series);
        let booked = with_retries(call).await?.value;
        let first = booked.bookings.first().ok_or(Failure::NotFound("booking"))?;

        if let Some(name) = name_in_team(order) {
            return Ok(self.booked_for_team(name, first));
        }
        let details = &first.details;
        let is_pending = details.booking.is_pending();
        let Some(back) = self.back() else {
            return Ok(series::done(ctx, booked.series.id, "booked", is_pending));
        };

        let text = ctx.locale.t_with(
            if is_pending { "notice-requested-dates" } else { "notice-made-dates" },
            &[
                ("count", booked.bookings.len().into()),
                ("desk", details.desk_label.to_string().into()),
                ("when", ctx.interval(details.booking.interval, &details.time_zone).into()),
            ],
        );
        let page = format!("/series/{}", booked.series.id);
        let flash = Flash::new(text).link(ctx.locale.t("series"), page);
        let dates = booked.bookings.iter().map(|shown| &shown.details.booking);
        Ok(undo::offer_for_new(ctx, flash, dates).at(ctx, &back, ""))
    }

    /// A manager cannot open a member's booking, so the message is on the team's page.
    fn booked_for_team(&self, name: &str, booked: &ShownBooking) -> Response<Body> {
        let booking = &booked.details.booking;
        let month = Month::of(booking.local.date).to_string();
        let page = self.back().unwrap_or_else(|| links::with_query(team::PATH, [("month", month)]));

        let flash = self.flash("notice-booked", name, booked);
        undo::offer(self.ctx, flash, booking).at(self.ctx, &page, "")
    }

    /// The message `id` about a booking. `name` is the member whom it is for.
    pub(super) fn flash(&self, id: &str, name: &str, shown: &ShownBooking) -> Flash {
        let details = &shown.details;
        let when = self.ctx.interval(details.booking.interval, &details.time_zone);
        let with = [
            ("name", name.to_owned().into()),
            ("desk", details.desk_label.to_string().into()),
            ("when", when.into()),
        ];
        Flash::new(self.ctx.locale.t_with(id, &with))
    }
}

/// The name of the member whom a team's manager books for.
fn name_in_team<'a>(order: &Order<'a>) -> Option<&'a str> {
    let (_, rights) = order.space?;
    rights.name_in_team(order.wanted?.user?)
}
