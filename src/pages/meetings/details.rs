//! The details that a desk asks for, in the forms that book it and on a booking's page; and a booking as a calendar file.

use axum::{extract::Path, http::header, response::IntoResponse};
use maud::{Markup, html};
use mesto_api::{
    bookings::wire::info::{parse_description, parse_info},
    problem::Problem,
};
use mesto_booking::{
    bookings::{booking::Booking, info::NewInfo},
    format::Added,
    ids::{BookingId, DeskId},
    meetings::question::{Answer, Question},
    query::BookingDetails,
    spaces::layout::DeskKind,
    text::Description,
};
use mesto_service::{
    Failure,
    bookings::booking::{DetailsEdit, Move},
    meetings::questions::{GivenAnswers, as_given},
};

use super::{attendees, questions};
use crate::{
    PageError, PageResult,
    bookings::done,
    shared::{
        calls::{read, write},
        context::PageContext,
        form::Form,
        input::alert,
        layout::{NavItem, Page},
        links,
    },
    spaces::booking_id,
};

/// The questions and the approval that a desk requires of the visitor.
#[derive(Debug, Default)]
pub(crate) struct Asked {
    pub(crate) questions: Vec<Question>,
    pub(crate) needs_approval: bool,
    pub(crate) is_room: bool,
    is_staff: bool,
}

impl Asked {
    /// Nothing, if the desk cannot be read.
    pub(crate) async fn at(ctx: &PageContext, desk: DeskId) -> Self {
        let (service, viewer) = (ctx.service(), ctx.viewer());
        let (Ok(Some((desk, _))), Ok(space)) = (
            service.desk_with_space(viewer, desk).await,
            service.rules_at(viewer, desk).await,
        ) else {
            return Self::default();
        };
        let is_staff = ctx.caller().is_some_and(|it| it.manages(space.id));
        Self {
            questions: space.details.questions().to_vec(),
            needs_approval: space.details.rules.approval.0.is_some() && !is_staff,
            is_room: desk.kind() == DeskKind::Room,
            is_staff,
        }
    }

    pub(crate) fn answers(&self, form: &Form) -> GivenAnswers {
        questions::given(form, &self.questions)
    }

    /// The title, the description and the attendees in the form of a new booking.
    pub(crate) fn info(form: &Form) -> Result<NewInfo, Failure> {
        let attendees = Added(Some(attendees::of_form(form)?).filter(|it| !it.is_empty()));
        Ok(NewInfo {
            attendees,
            description: Added(parse_description(form.optional("description").as_deref())?),
            ..parse_info(form.optional("title").as_deref(), None)?
        })
    }

    /// The inputs of the questions. `sent` is the form that was refused.
    pub(crate) fn question_inputs(
        &self,
        ctx: &PageContext,
        sent: Option<&Form>,
        problem: Option<&Problem>,
    ) -> Markup {
        let given = sent.map(|form| self.answers(form)).unwrap_or_default();
        questions::inputs(ctx, &self.questions, !self.is_staff, &given, problem)
    }

    /// Those, and the attendees of a room.
    pub(crate) fn inputs(
        &self,
        ctx: &PageContext,
        sent: Option<&Form>,
        problem: Option<&Problem>,
    ) -> Markup {
        html! {
            (self.question_inputs(ctx, sent, problem))
            @if self.is_room { (attendees::input(ctx, &sent.map(|form| form.text("attendees")).unwrap_or_default(), problem))
                (description_input(ctx, &sent.map(|form| form.text("description")).unwrap_or_default(), problem)) }
        }
    }

    /// The note above a button that makes a request and not a booking.
    pub(crate) fn approval_note(&self, ctx: &PageContext, id: &str) -> Markup {
        html! { @if self.needs_approval { p.banner.moving { (ctx.locale.t(id)) } } }
    }

    /// The folded form that changes a booking's answers and attendees. It is open while a required answer is missing.
    pub(crate) fn editor(&self, ctx: &PageContext, details: &BookingDetails) -> Markup {
        let is_missing = self.questions.iter().any(|question| {
            question.is_required && !details.answers.iter().any(|it| question.is_answered_by(it))
        });
        let inputs = html! {
            (questions::inputs(ctx, &self.questions, !self.is_staff, &as_given(&self.questions, &details.answers), None))
            @if self.is_room { (attendees::input(ctx, &attendees::text(&details.attendees), None))
                (description_input(ctx, details.description.as_ref().map_or("", Description::as_str), None)) }
        };
        html! { @if self.is_room || !self.questions.is_empty() {
            details open[is_missing] {
                summary { (ctx.locale.t(if self.questions.is_empty() { "details-invite" } else if self.is_room { "details-change" } else { "details-answer" })) }
                (form(ctx, details.booking.id, Some(details.booking.version), &inputs))
            }
        } }
    }
}

fn form(ctx: &PageContext, id: BookingId, version: Option<u32>, inputs: &Markup) -> Markup {
    html! {
        form.stack method="post" action={ "/bookings/" (id) "/details" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="version" value=[version];
            (inputs)
            button { (ctx.locale.t("save")) }
        }
    }
}

pub(crate) fn description_input(
    ctx: &PageContext,
    typed: &str,
    problem: Option<&Problem>,
) -> Markup {
    let wrong = problem
        .iter()
        .flat_map(|it| it.errors())
        .find(|it| it.pointer == "/description");
    html! { @if ctx.service().has_invitations() { div {
        label.field { span { (ctx.locale.t("description-optional")) }
            textarea name="description" rows="3" aria-invalid=[wrong.map(|_| "true")] { (typed) }
        }
        @if let Some(error) = wrong { p.wrong { (crate::shared::errors::field(&ctx.locale, error)) } }
    } } }
}

/// A booking's description, as a row of a description list.
pub(crate) fn description(ctx: &PageContext, details: &BookingDetails) -> Markup {
    html! { @if let Some(text) = &details.description { dt { (ctx.locale.t("description")) } dd.who.lines.user-text { (text) } } }
}

/// The approved place and answers of a booking that differs from them.
pub(crate) fn approved(ctx: &PageContext, details: &BookingDetails) -> Markup {
    let (locale, place) = (
        &ctx.locale,
        details
            .approved_label
            .as_ref()
            .zip(details.booking.approved_as.0.as_ref()),
    );
    let answers = details
        .approved_answers
        .iter()
        .flatten()
        .filter(|it| !details.answers.contains(it));
    let is_new = |new: &&Answer| {
        details
            .approved_answers
            .as_ref()
            .is_some_and(|old| old.iter().all(|it| it.key != new.key))
    };
    let answers = answers.map(|it| format!("{}: {}", it.label, questions::value(locale, it)));
    let answers = Vec::from_iter(
        answers.chain(
            details
                .answers
                .iter()
                .filter(is_new)
                .map(|it| format!("{}: –", it.label)),
        ),
    );
    html! { @if place.is_some() || !answers.is_empty() {
        dt { (locale.t("approved-as")) }
        dd.who.user-text {
            @if let Some((label, it)) = place { div { (label) ", " (ctx.interval(it.interval, &details.time_zone)) } }
            @for answer in &answers { div { (answer) } }
        }
    } }
}

/// The button that takes a waiting change back.
pub(crate) fn take_back(ctx: &PageContext, booking: &Booking) -> Markup {
    html! { @if let Some(it) = &booking.approved_as.0 {
        form method="post" action={ "/bookings/" (booking.id) "/move" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="version" value=(booking.version);
            input type="hidden" name="desk" value=(it.desk);
            input type="hidden" name="starts_at" value=(links::instant(it.interval.starts()));
            input type="hidden" name="ends_at" value=(links::instant(it.interval.ends()));
            button.small { (ctx.locale.t("change-take-back")) }
        }
    } }
}

/// A booking's description, answers and attendees, as rows of a description list.
pub(crate) fn facts(ctx: &PageContext, details: &BookingDetails) -> Markup {
    html! {
        (description(ctx, details))
        @for answer in &details.answers { dt.user-text { (answer.label) } dd.who.user-text { (questions::value(&ctx.locale, answer)) } }
        (approved(ctx, details))
        @if !details.attendees.is_empty() { dt { (ctx.locale.t("attendees")) } dd.who.user-text { (attendees::list(ctx, &details.attendees)) } }
    }
}

pub(crate) async fn change(ctx: PageContext, Path(id): Path<String>, sent: Form) -> PageResult {
    let (caller, id, service, keyed) = (
        ctx.member()?.caller,
        booking_id(&id)?,
        ctx.service(),
        sent.write(),
    );
    let details = read(|consistency| service.booking(&caller, consistency, id))
        .await?
        .indexed
        .value
        .details;
    let asked = Asked::at(&ctx, details.booking.desk).await;
    let version = sent.text("version").parse().ok();
    let changed = async {
        let description = parse_description(sent.optional("description").as_deref())?;
        let edit = DetailsEdit {
            description: Some(description)
                .filter(|it| *it != details.description && !sent.all("description").is_empty()),
            title: None,
            answers: Some(asked.answers(&sent)).filter(|_| {
                !asked.is_room
                    || questions::differ(&ctx.locale, &sent, &asked.questions, &details.answers)
            }),
            attendees: asked
                .is_room
                .then(|| attendees::of_form(&sent))
                .transpose()?,
        };
        let stays = Move::none(id, version);
        write(|| service.change_booking(&caller, &keyed, sent.channel(), stays, &edit))
            .await
            .0
    };
    let problem = match changed.await {
        Ok(_) => return Ok(done(id, "details", false)),
        Err(failure) if is_about_details(&failure) => Problem::from(failure),
        Err(failure) => return Err(PageError::of_form(failure, &ctx, &sent)),
    };
    let title = ctx.locale.t("details-change");
    let main = html! { section.narrow { h1 { (title) } (alert(&ctx, Some(&problem))) (form(&ctx, id, version, &asked.inputs(&ctx, Some(&sent), Some(&problem)))) } };
    Ok(Page::new(title, NavItem::Bookings, main)
        .status(problem.code().status())
        .show(&ctx))
}

/// Whether other answers or attendees would avoid a failure.
pub(crate) fn is_about_details(failure: &Failure) -> bool {
    match failure {
        Failure::Fields(errors) => errors.iter().any(|it| {
            ["/answers", "/attendees", "/title", "/description"]
                .iter()
                .any(|own| it.pointer.starts_with(own))
        }),
        Failure::Questions(_) => true,
        Failure::Refused(refused) => refused.refusal.code() == "over_capacity",
        _ => false,
    }
}

/// "Add to calendar".
pub(crate) async fn calendar_file(ctx: PageContext, Path(id): Path<String>) -> PageResult {
    let (caller, id) = (ctx.member()?.caller, booking_id(&id)?);
    let calendar = read(|consistency| ctx.service().calendar_of_booking(&caller, consistency, id))
        .await?
        .indexed
        .value;
    let headers = [
        (header::CONTENT_TYPE, "text/calendar; charset=utf-8"),
        (
            header::CONTENT_DISPOSITION,
            "attachment; filename=\"booking.ics\"",
        ),
        (header::CACHE_CONTROL, "no-store"),
    ];
    Ok((headers, calendar.render()).into_response())
}
