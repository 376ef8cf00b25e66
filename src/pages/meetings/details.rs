//! The details that a desk asks for, and a booking as a calendar file.
//!
//! The details appear in the forms that book the desk, and on a booking's page.

use axum::{http::header, response::IntoResponse};
use maud::{Html, html};
use mesto_booking::model::{Answer, Booking, DeskKind, Question};
use mesto_booking::query::BookingDetails;
use mesto_booking::values::{BookingId, DeskId};
use mesto_service::shared::GivenAnswers;

use super::{attendees, linked_text, questions};
use crate::{
    PageResult,
    shared::{calls::read, context::PageContext, form::Form, links, path::PathId},
};

/// The questions and the approval that a desk requires of the visitor.
#[derive(Debug, Default)]
pub(crate) struct Asked {
    pub(crate) questions: Vec<Question>,
    pub(crate) needs_approval: bool,
    pub(crate) is_room: bool,
}

impl Asked {
    /// Reads what a desk requires. If the desk cannot be read, it requires nothing.
    pub(crate) async fn at(ctx: &PageContext, desk: DeskId) -> Self {
        let service = ctx.service();
        let viewer = ctx.viewer();
        let (Ok(Some((desk, _))), Ok(space)) =
            (service.desk_with_space(viewer, desk).await, service.rules_at(viewer, desk).await)
        else {
            return Self::default();
        };

        let is_staff = ctx.caller().is_some_and(|caller| caller.manages(space.id));
        Self {
            questions: space.details.questions().to_vec(),
            needs_approval: space.details.rules.approval.is_some() && !is_staff,
            is_room: desk.kind() == DeskKind::Room,
        }
    }

    pub(crate) fn answers(&self, form: &Form) -> GivenAnswers {
        questions::given(form, &self.questions)
    }

    /// The note above a button that makes a request and not a booking.
    pub(crate) fn approval_note(&self, ctx: &PageContext, id: &str) -> Html {
        html! { @if self.needs_approval { p.banner.waiting { (ctx.locale.t(id)) } } }
    }

    /// Whether a booking lacks a required answer.
    pub(crate) fn is_missing(&self, details: &BookingDetails) -> bool {
        let is_answered = |question: &Question| {
            details.answers.iter().any(|answer| question.is_answered_by(answer))
        };
        self.questions.iter().any(|question| question.is_required && !is_answered(question))
    }
}

/// A booking's description, as a row of a description list.
pub(crate) fn description(ctx: &PageContext, details: &BookingDetails) -> Html {
    html! {
        @if let Some(text) = &details.description {
            dt { (ctx.locale.t("description")) }
            dd.who.lines.user-text { (linked_text::show(text.as_str())) }
        }
    }
}

/// The approved place and answers of a booking that differs from them.
pub(crate) fn approved(ctx: &PageContext, details: &BookingDetails) -> Html {
    let locale = &ctx.locale;
    let place = details.approved_label.as_ref().zip(details.booking.approved_as.as_ref());

    // The approved answers that have changed, then the questions that had no answer, with a dash.
    let changed = details
        .approved_answers
        .iter()
        .flatten()
        .filter(|old| !details.answers.contains(old))
        .map(|old| format!("{}: {}", old.label, questions::value(locale, old)));
    let is_new = |new: &&Answer| {
        details
            .approved_answers
            .as_ref()
            .is_some_and(|approved| approved.iter().all(|old| old.key != new.key))
    };
    let added = details.answers.iter().filter(is_new).map(|new| format!("{}: –", new.label));
    let answers = Vec::from_iter(changed.chain(added));

    html! {
        @if place.is_some() || !answers.is_empty() {
            dt { (locale.t("approved-as")) }
            dd.who.user-text {
                @if let Some((label, approved)) = place {
                    div { (label) ", " (ctx.interval(approved.interval, &details.time_zone)) }
                }
                @for answer in &answers { div { (answer) } }
            }
        }
    }
}

/// The button that takes a waiting change back.
pub(crate) fn take_back(ctx: &PageContext, booking: &Booking) -> Html {
    html! { @if let Some(approved) = booking.approved_as.as_ref() {
        form method="post" action={ "/bookings/" (booking.id) "/move" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="version" value=(booking.version);
            input type="hidden" name="desk" value=(approved.desk);
            input type="hidden" name="starts_at" value=(links::instant(approved.interval.starts()));
            input type="hidden" name="ends_at" value=(links::instant(approved.interval.ends()));
            button.small { (ctx.locale.t("change-take-back")) }
        }
    } }
}

/// A booking's description, answers and attendees, as rows of a description list.
pub(crate) fn facts(ctx: &PageContext, details: &BookingDetails) -> Html {
    html! {
        (description(ctx, details))
        @for answer in &details.answers {
            dt.user-text { (answer.label) }
            dd.who.user-text { (questions::value(&ctx.locale, answer)) }
        }
        (approved(ctx, details))
        @if !details.attendees.is_empty() {
            dt { (ctx.locale.t("attendees")) }
            dd.who.user-text { (attendees::list(ctx, &details.attendees)) }
        }
    }
}

/// Serves a booking as an iCalendar file, for the link "Add to calendar".
pub(crate) async fn calendar_file(ctx: PageContext, id: PathId<BookingId>) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;

    let calendar = read(|consistency| ctx.service().calendar_of_booking(&caller, consistency, id))
        .await?
        .indexed
        .value;

    let headers = [
        (header::CONTENT_TYPE, "text/calendar; charset=utf-8"),
        (header::CONTENT_DISPOSITION, "attachment; filename=\"booking.ics\""),
        (header::CACHE_CONTROL, "no-store"),
    ];
    Ok((headers, calendar.render()).into_response())
}
