//! Sending the sheet: it books once, books a series, or changes a booking.

use axum::{body::Body, http::Response};
use mesto_api::{
    bookings::wire::info::{parse_description, parse_info, parse_title},
    problem::{Code, Problem},
};
use mesto_booking::{
    bookings::{booking::Booking, info::NewInfo},
    format::Added,
    ids::DeskId,
    spaces::{calendar::LocalDate, layout::Space},
};
use mesto_service::{
    Caller, Consistency, Failure, Write,
    bookings::{
        booking::{DetailsEdit, Move, NewBooking, NewDetails, StaffException},
        my_bookings::BookingWithPlace,
        series::NewSeries,
        shown::ShownBooking,
    },
};

use super::{
    BACK, OpenedFrom, Sheet,
    view::Refused,
    whom::{Rights, Whom, info_of},
};
use crate::{
    PageError, PageResult,
    bookings::{conflict_page, done, undo},
    meetings::{attendees, details::Asked, questions},
    memberships::team,
    shared::{
        calls::{with_retries, with_timed_retries},
        date_bar, errors,
        form::OVERAGE_ACCEPTED,
        layout::redirect,
        links,
        notice::Notice,
    },
    spaces::{TimeRange, refusal_title},
};

pub(super) const ALLOW_OVERAGE: &str = "allow_overage";
/// The field that says for which booking the sheet has shown its overage.
pub(super) const SEEN: &str = "overage_of";
/// The field of a move by dragging, which is answered on the calendar.
pub(super) const DRAGGED: &str = "dragged";

impl Sheet<'_> {
    pub(super) async fn submit(mut self) -> PageResult {
        if date_bar::is_browsing(&|name| self.form.text(name)) {
            return self.show(None).await;
        }
        let caller = self.ctx.member()?.caller;
        // The service says why a desk that names no space cannot be booked.
        let space = match self.read_space().await {
            Err(Failure::NotFound(_))
                if matches!(self.entry, OpenedFrom::Book | OpenedFrom::Change(_)) =>
            {
                None
            }
            space => Some(space?),
        };
        let has_place = self.old.is_none() || self.form.has("desk");
        let wanted = if has_place { self.wanted(space.as_ref()).await.map(Some) } else { Ok(None) };
        if let (Ok(Some(wanted)), Some(space)) = (&wanted, &space) {
            self.check_consent(space, wanted).await;
        }
        let rights = match &space {
            Some(space) if self.old.is_none() => Some(self.rights(space).await?),
            _ => None,
        };
        let result = match (wanted.clone(), &self.old) {
            (Err(failure), _) => Err(failure),
            (Ok(wanted), Some(old)) => match self.changed_series() {
                Some(series) => self.change_series(&caller, series, old, wanted).await,
                None => self.change(&caller, old, wanted).await,
            },
            (Ok(wanted), None) => {
                self.create(&caller, space.as_ref().zip(rights.as_ref()), wanted).await
            }
        };
        match result {
            Ok(response) => Ok(response),
            Err(failure) => self.refuse(failure, wanted.ok().flatten(), space.is_some()).await,
        }
    }

    /// Names a booking, as far as its overage depends on it.
    pub(super) fn fingerprint(&self, desk: DeskId, time: TimeRange, dates: &[LocalDate]) -> String {
        let all = format!(
            "{desk} {time:?} {dates:?} {} {:?} {}",
            self.changed_series().is_some(),
            self.whom(),
            self.form.optional("user").filter(|_| self.whom() == Whom::Member).unwrap_or_default()
        );
        blake3::hash(all.as_bytes()).to_hex()[..16].to_owned()
    }

    /// Without scripts, the fields can change after the sheet has shown their overage. The consent is then asked for again.
    async fn check_consent(&mut self, space: &Space, wanted: &NewBooking) {
        let Some(seen) = self.form.optional(SEEN) else {
            return;
        };
        let time =
            TimeRange { from: wanted.starts_at, to: wanted.ends_at.unwrap_or(wanted.starts_at) };
        let dates =
            self.place(space).await.map(|it| self.dates(it.day(), time)).unwrap_or_default();
        if seen != self.fingerprint(wanted.desk, time, &dates) {
            self.form.remove(OVERAGE_ACCEPTED);
        }
        self.form.remove(SEEN);
    }

    async fn create(
        &self,
        caller: &Caller,
        place: Option<(&Space, &Rights)>,
        wanted: Option<NewBooking>,
    ) -> Result<Response<Body>, Failure> {
        let (ctx, form, service, write) =
            (self.ctx, &self.form, self.ctx.service(), self.form.write());
        let mut wanted = wanted.ok_or(Failure::NotFound("desk"))?;
        if let Some((_, rights)) = place {
            wanted.user = self.member(rights).await?;
        }
        let named = if self.whom() == Whom::Guest {
            info_of(form)?
        } else {
            parse_info(form.optional("title").as_deref(), None)?
        };
        let info = NewInfo {
            attendees: Added(
                Some(attendees::of_form(ctx, form, &[]).await?).filter(|it| !it.is_empty()),
            ),
            description: Added(parse_description(form.optional("description").as_deref())?),
            ..named
        };
        let answers = Asked::at(ctx, wanted.desk).await.answers(form);
        let for_team =
            place.zip(wanted.user).and_then(|((_, rights), user)| rights.name_in_team(user));
        if let Some((every, (space, _))) = self.every().zip(place) {
            let series = NewSeries { info, answers, ..self.series(&every, space, wanted).await? };
            let booked =
                with_retries(|| service.book_series(caller, &write, form.channel(), &series))
                    .await?
                    .value;
            return Ok(match for_team.zip(booked.bookings.first()) {
                Some((name, first)) => self.booked_for_team(name, first),
                None => redirect(&format!("/series/{}?done=booked", booked.series.id), Vec::new()),
            });
        }
        let exception = form.optional(ALLOW_OVERAGE).map(|_| StaffException::Overage);
        let details = NewDetails { info, answers, exception };
        let (booked, waited) =
            with_timed_retries(|| service.book(caller, &write, form.channel(), wanted, &details))
                .await;
        let booked = booked?.value;
        let (booking, back) = (&booked.details.booking, form.text(BACK));
        Ok(match (for_team, links::own(&back)) {
            (Some(name), _) => self.booked_for_team(name, &booked),
            (None, back) if wanted.user.is_some() => {
                crate::admin::book_for::booked(ctx, *caller, booked, back)?
            }
            (None, Some(back)) => {
                let id = if booking.is_pending() { "notice-requested" } else { "notice-made" };
                undo::offer(ctx, self.notice(id, "", &booked), booking).at(ctx, back, "")
            }
            (None, None) => done(booking.id, "booked", waited),
        })
    }

    /// A manager cannot open a member's booking, so the message is on the team's page.
    fn booked_for_team(&self, name: &str, booked: &ShownBooking) -> Response<Body> {
        let booking = &booked.details.booking;
        let month = mesto_booking::statistics::Month::of(booking.local.date);
        let (back, team) =
            (self.form.text(BACK), links::with_query(team::PATH, [("month", month.to_string())]));
        undo::offer(self.ctx, self.notice("notice-booked", name, booked), booking).at(
            self.ctx,
            links::own(&back).unwrap_or(&team),
            "",
        )
    }

    fn notice(&self, id: &str, name: &str, shown: &ShownBooking) -> Notice {
        let details = &shown.details;
        let when = self.ctx.interval(details.booking.interval, &details.time_zone);
        let with = [
            ("name", name.to_owned().into()),
            ("desk", details.desk_label.to_string().into()),
            ("when", when.into()),
        ];
        Notice::new(self.ctx.locale.t_with(id, &with))
    }

    /// The details in which the form differs from the booking. One that the form has no field for stays.
    pub(super) async fn edit(
        &self,
        old: &BookingWithPlace,
        desk: DeskId,
    ) -> Result<DetailsEdit, Failure> {
        let (ctx, form, old) = (self.ctx, &self.form, &old.shown.details);
        let title = form
            .has("title")
            .then(|| parse_title(form.optional("title").as_deref()))
            .transpose()?;
        let description = form
            .has("description")
            .then(|| parse_description(form.optional("description").as_deref()))
            .transpose()?;
        let is_same_list =
            form.text("attendees").trim().lines().eq(attendees::text(&old.attendees).lines());
        let has_new_people =
            form.has("attendees") && !is_same_list || form.optional("colleague").is_some();
        let asked = Asked::at(ctx, desk).await;
        let has_answers = form.has(questions::ANSWERED) || !form.answers().is_empty();
        let has_new_answers = has_answers
            && (desk != old.booking.desk
                || questions::differ(&ctx.locale, form, &asked.questions, &old.answers));
        Ok(DetailsEdit {
            title: title.filter(|it| *it != old.title),
            description: description.filter(|it| *it != old.description),
            attendees: if has_new_people {
                Some(
                    attendees::of_form(
                        ctx,
                        form,
                        &Vec::from_iter(old.attendees.iter().map(|it| it.person.clone())),
                    )
                    .await?,
                )
            } else {
                None
            },
            answers: has_new_answers.then(|| asked.answers(form)),
        })
    }

    async fn change(
        &self,
        caller: &Caller,
        old: &BookingWithPlace,
        wanted: Option<NewBooking>,
    ) -> Result<Response<Body>, Failure> {
        let (ctx, form, booking) = (self.ctx, &self.form, &old.shown.details.booking);
        let edit = self.edit(old, wanted.map_or(booking.desk, |it| it.desk)).await?;
        let version = form.text("version").parse().ok();
        // A form that is sent again finds its booking already moved, under a newer version.
        let stays = |it: &NewBooking| {
            (it.desk, it.starts_at, it.ends_at)
                == (booking.desk, booking.interval.starts(), Some(booking.interval.ends()))
                && version.is_none_or(|it| it == booking.version)
        };
        let wanted = wanted.filter(|it| !stays(it));
        let what = match (wanted, &edit) {
            (Some(_), _) => "moved",
            (
                None,
                DetailsEdit { title: Some(_), answers: None, attendees: None, description: None },
            ) => "titled",
            (None, _) => "details",
        };
        if wanted.is_none() && edit == DetailsEdit::default() {
            return Ok(done(booking.id, what, false));
        }
        if let Some(wanted) = wanted.filter(|_| form.has(DRAGGED))
            && Asked::at(ctx, wanted.desk).await.needs_approval
        {
            return Ok(self.to_sheet(old, wanted));
        }
        let to = Move {
            desk: wanted.map(|it| it.desk),
            starts_at: wanted.map(|it| it.starts_at),
            ends_at: wanted.and_then(|it| it.ends_at),
            ..Move::none(booking.id, version)
        };
        let write = form.write();
        let (moved, waited) = with_timed_retries(|| {
            ctx.service().change_booking(caller, &write, form.channel(), to, &edit)
        })
        .await;
        let moved = moved?.value;
        if form.has("arrived") {
            self.check_in(caller, &moved.details.booking).await;
        }
        let Some(back) = links::own(&form.text(BACK)).map(str::to_owned) else {
            return Ok(done(booking.id, what, waited));
        };
        let (new, id) = (
            &moved.details.booking,
            if moved.details.booking.is_pending() { "notice-requested" } else { "notice-moved" },
        );
        let mut notice = self.notice(id, "", &moved);
        if form.has(DRAGGED) && (new.desk, new.interval) != (booking.desk, booking.interval) {
            let [from, to] =
                [booking.interval.starts(), booking.interval.ends()].map(links::instant);
            let fields = [
                ("desk", booking.desk.to_string()),
                ("starts_at", from),
                ("ends_at", to),
                ("version", new.version.to_string()),
                (BACK, back.clone()),
            ];
            notice = notice.undo(self.entry.action(&old.space), fields);
        }
        Ok(notice.at(ctx, &back, ""))
    }

    /// A member who moves by a desk's code is there. If this fails, the booking's page offers Check in.
    async fn check_in(&self, caller: &Caller, booking: &Booking) {
        if booking.check_in.is_some() && booking.checked_in_at.is_none() {
            let unkeyed = Write::unkeyed(&self.ctx.context);
            if let Err(failure) =
                with_retries(|| self.ctx.service().check_in(caller, &unkeyed, booking.id)).await
            {
                tracing::debug!(?failure, "a move by a desk's code did not check in");
            }
        }
    }

    /// Opens the sheet for a drag that needs more than a drag: an approval, answers, or the consent to overage.
    fn to_sheet(&self, old: &BookingWithPlace, wanted: NewBooking) -> Response<Body> {
        let pairs = [
            ("moving", old.shown.details.booking.id.to_string()),
            ("desk", wanted.desk.to_string()),
            ("starts_at", links::instant(wanted.starts_at)),
            ("ends_at", wanted.ends_at.map(links::instant).unwrap_or_default()),
            (BACK, self.form.text(BACK)),
        ];
        redirect(
            &links::with_given(&format!("/spaces/{}/book", old.space.details.slug), pairs),
            Vec::new(),
        )
    }

    async fn refuse(
        mut self,
        failure: Failure,
        wanted: Option<NewBooking>,
        has_space: bool,
    ) -> PageResult {
        let (ctx, problem) = (self.ctx, Problem::from(failure.clone()));
        let is_about_input =
            matches!(failure, Failure::Fields(_) | Failure::Questions(_) | Failure::Refused(_))
                && !problem.code().retryable()
                && problem.code() != Code::NotFound;
        let is_fixable = has_space && (is_about_input || errors::is_account_limit(&problem));

        if let Some(old) = self.old.as_ref().filter(|_| self.form.has(DRAGGED)) {
            match wanted {
                Some(wanted) if failure.is_question() => return Ok(self.to_sheet(old, wanted)),
                _ if is_fixable => {
                    let why = format!(
                        "{}. {}",
                        refusal_title(&ctx.locale, &problem, old.desk.kind()),
                        errors::explanation(&ctx.locale, &problem)
                    );
                    return Ok(Notice::refusal(why).back(ctx, "/calendar"));
                }
                _ => {}
            }
        }
        let is_about_place =
            matches!(failure, Failure::Refused(_)) && problem.code() != Code::OverCapacity;
        let is_own_single =
            self.whom() == Whom::Me && self.every().is_none() && self.changed_series().is_none();
        let is_stale = problem.code() == Code::VersionMismatch
            && (super::has_typed_text(&self.form) || self.changed_series().is_some());
        if is_stale {
            // The typed text is kept, and is sent again over the booking as it is now.
            let old = ctx.service().booking_with_place(
                &ctx.member()?.caller,
                Consistency::Linearizable,
                self.moving().ok_or(Failure::NotFound("booking"))?,
            );
            self.old = Some(old.await?.value);
            self.keep_only_edits(wanted).await;
        } else if let Some(wanted) = wanted.filter(|_| is_about_place && is_own_single) {
            let named = (
                wanted.desk.to_string(),
                links::instant(wanted.starts_at),
                wanted.ends_at.map(links::instant).unwrap_or_default(),
            );
            return conflict_page(ctx, &self.form, failure, &named, self.moving()).await;
        }
        // The buttons of a running booking have no sheet to go back to.
        let asks_elsewhere = matches!(failure, Failure::Questions(_)) && !self.form.has("space");
        if !is_fixable
            || asks_elsewhere
            || wanted.is_none()
                && self.old.is_none()
                && self.form.text("desk").parse::<DeskId>().is_err()
                && !self.form.has("date")
        {
            return Err(PageError::of_form(failure, ctx, &self.form));
        }
        let parts = match failure {
            Failure::Refused(refused) => refused.parts,
            _ => Vec::new(),
        };
        self.show(Some(&Refused { problem, parts })).await
    }

    fn moving(&self) -> Option<mesto_booking::ids::BookingId> {
        match self.entry {
            OpenedFrom::Change(id) => Some(id),
            _ => None,
        }
    }
}
