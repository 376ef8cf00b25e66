//! The sheet's change of one booking, and the shorter forms that move one.
//!
//! Those are a drag on the calendar, the buttons of a running booking, and a desk's code.

use axum::{body::Body, http::Response};
use maud::{Html, html};
use mesto_api::bookings::wire::info::{parse_description, parse_title};
use mesto_api::problem::Problem;
use mesto_booking::model::Booking;
use mesto_booking::values::{Change, DeskId, gate};
use mesto_service::shared::ShownBooking;
use mesto_service::use_cases::{BookingWithPlace, DetailsEdit, Move, NewBooking};
use mesto_service::{Caller, Failure, Write};

use super::{
    BACK, Sheet,
    later_dates::{self, FOLLOW, Scope},
    submit::Order,
};
use crate::{
    bookings::{done, undo},
    meetings::{details::Asked, people_list::PeopleList, questions},
    shared::{
        calls::{with_retries, with_timed_retries},
        field::Field,
        flash::Flash,
        layout::redirect,
        links,
    },
};

/// The field of a move by dragging, which is answered on the calendar.
pub(super) const DRAGGED: &str = "dragged";
/// The box by which a new agenda is saved without an email.
const SILENT: &str = "silent";

impl Sheet<'_> {
    /// The choice to spare the attendees of one booking an email about its agenda.
    pub(super) fn silent_box(&self, problem: Option<&Problem>) -> Html {
        let has_attendees =
            self.old.as_ref().is_some_and(|old| !old.shown.details.attendees.is_empty());
        let is_offered =
            has_attendees && self.ctx.service().is_enabled(gate::SAVES_AGENDAS_SILENTLY);

        let label = self.ctx.locale.t("sheet-silent-agenda");
        let field = Field::checkbox(SILENT, label, self.form.optional(SILENT).is_some());
        html! { @if is_offered { (field.show(self.ctx, problem)) } }
    }

    /// The details in which the form differs from the booking. One that the form has no field for
    /// stays.
    pub(super) async fn edit(
        &self,
        order: &Order<'_>,
        old: &BookingWithPlace,
        desk: DeskId,
    ) -> Result<DetailsEdit, Failure> {
        let form = &self.form;
        let old = &old.shown.details;
        let mut edit = DetailsEdit::default();

        if form.has("title") {
            let title = parse_title(form.optional("title").as_deref())?;
            edit.title = Change::to(title).if_different(old.title.as_ref());
        }
        if form.has("description") {
            let description = parse_description(form.optional("description").as_deref())?;
            edit.description = Change::to(description).if_different(old.description.as_ref());
            edit.is_silent = !edit.description.is_keep() && form.optional(SILENT).is_some();
        }

        if PeopleList::is_in(form) {
            let people = order.people.list.people()?;
            let is_same = order.people.are_those_of(&old.attendees);
            edit.attendees = (!is_same).then_some(people);
        }

        if form.has(questions::ANSWERED) || !form.answers().is_empty() {
            let asked = Asked::at(self.ctx, desk).await;
            let are_new = desk != old.booking.desk
                || questions::differ(&self.ctx.locale, form, &asked.questions, &old.answers);
            edit.answers = are_new.then(|| asked.answers(form));
        }
        Ok(edit)
    }

    pub(super) async fn change(
        &self,
        order: &Order<'_>,
        old: &BookingWithPlace,
    ) -> Result<Response<Body>, Failure> {
        let ctx = self.ctx;
        let form = &self.form;
        let booking = &old.shown.details.booking;
        let desk = order.wanted.map_or(booking.desk, |wanted| wanted.desk);
        let edit = self.edit(order, old, desk).await?;

        // A form that is sent again finds its booking already moved, under a newer version.
        let version = form.text("version").parse().ok();
        let stays = |wanted: &NewBooking| {
            wanted.desk == booking.desk
                && wanted.starts_at == booking.charged().starts()
                && wanted.ends_at == Some(booking.interval.ends())
                && version.is_none_or(|version| version == booking.version)
        };
        let wanted = order.wanted.filter(|wanted| !stays(wanted));
        let agreed_amount =
            if wanted.is_some() { self.agreed_amount()? } else { self.new_agreed_amount()? };
        let only_title = DetailsEdit { title: edit.title.clone(), ..DetailsEdit::default() };
        let what = match wanted {
            Some(_) => "moved",
            None if !edit.title.is_keep() && edit == only_title => "titled",
            None => "details",
        };
        if wanted.is_none() && edit == DetailsEdit::default() && agreed_amount.is_keep() {
            let back = self.back().map(|back| redirect(&back, Vec::new()));
            return Ok(back.unwrap_or_else(|| done(ctx, booking, what, false)));
        }

        let to = Move {
            desk: wanted.map(|wanted| wanted.desk),
            starts_at: wanted.map(|wanted| wanted.starts_at),
            ends_at: wanted.and_then(|wanted| wanted.ends_at),
            overrides_rules: self.overrides_rules(),
            agreed_amount,
            ..Move::none(booking.id, version)
        };
        if let Some(wanted) = wanted
            && form.has(DRAGGED)
        {
            let quote = ctx.service().quote_for_move(&order.caller, booking, &to);
            let has_amount = quote.is_some_and(|quote| !quote.is_free());
            if has_amount || Asked::at(ctx, wanted.desk).await.needs_approval {
                return Ok(self.to_sheet(old, wanted));
            }
        }

        let call =
            || ctx.service().change_booking(&order.caller, &self.write, form.channel(), to, &edit);
        let (changed, waited) = with_timed_retries(call).await;
        let changed = changed?.value;
        if form.has("arrived") {
            self.check_in(&order.caller, &changed.details.booking).await;
        }

        Ok(match self.back() {
            Some(back) => self.change_flash(old, &changed, &back).at(ctx, &back, ""),
            None => done(ctx, &changed.details.booking, what, waited),
        })
    }

    /// The message on the page `back`. After a move it has an Undo, and after a drag of one date of a
    /// series also the links that take the others along.
    fn change_flash(&self, old: &BookingWithPlace, changed: &ShownBooking, back: &str) -> Flash {
        let before = &old.shown.details.booking;
        let after = &changed.details.booking;
        let id = if after.is_pending() { "notice-requested" } else { "notice-moved" };
        let mut flash = self.flash(id, "", changed);

        let has_moved = after.desk != before.desk || after.interval != before.interval;
        let is_drag = has_moved && self.form.has(DRAGGED);
        if is_drag && self.series.is_some() {
            for scope in [Scope::Later, Scope::All] {
                let words = self.ctx.locale.t(&format!("series-move-{}", scope.name()));
                let sheet = format!("{}&{FOLLOW}=yes", later_dates::link(after.id, scope));
                flash = flash.link(words, links::replacing(&sheet, BACK, Some(back)));
            }
        }
        if has_moved && undo::move_deadline(self.ctx, after).is_some() {
            return undo::offer_moving_back(self.ctx, flash, after);
        }
        if !is_drag {
            return flash;
        }

        // A booking that has begun is changed back by another move.
        let fields = [
            ("desk", before.desk.to_string()),
            ("starts_at", links::instant(before.interval.starts())),
            ("ends_at", links::instant(before.interval.ends())),
            ("version", after.version.to_string()),
            (BACK, back.to_owned()),
        ];
        flash.undo(self.opened_from.action(&old.space), fields)
    }

    /// A member who moves by a desk's code is there. If this fails, the booking's page offers
    /// Check in.
    async fn check_in(&self, caller: &Caller, booking: &Booking) {
        if booking.check_in.is_none() || booking.checked_in_at.is_some() {
            return;
        }

        let unkeyed = Write::unkeyed(&self.ctx.context);
        let call = || self.ctx.service().check_in(caller, &unkeyed, booking.id);
        if let Err(failure) = with_retries(call).await {
            tracing::debug!(?failure, "a move by a desk's code did not check in");
        }
    }

    /// Opens the sheet for a drag that needs more than a drag: an approval, answers, or a look at
    /// its amount.
    pub(super) fn to_sheet(&self, old: &BookingWithPlace, wanted: NewBooking) -> Response<Body> {
        let pairs = [
            ("moving", old.shown.details.booking.id.to_string()),
            ("desk", wanted.desk.to_string()),
            ("starts_at", links::instant(wanted.starts_at)),
            ("ends_at", wanted.ends_at.map_or_default(links::instant)),
            (BACK, self.form.text(BACK)),
        ];
        let path = format!("/spaces/{}/book", old.space.details.slug);
        redirect(&links::with_given(&path, pairs), Vec::new())
    }
}
