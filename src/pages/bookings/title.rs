//! A booking's title and guest on the pages: showing them, and changing the title.

use crate::meetings::details::Asked;
use axum::extract::Path;
use maud::{Markup, html};
use mesto_api::{bookings::wire::info::parse_title, problem::Problem};
use mesto_booking::{ids::BookingId, query::BookingDetails, text::Title};
use mesto_service::{
    Failure,
    bookings::booking::{DetailsEdit, Move},
};

use super::book::done;
use crate::{
    PageError, PageResult,
    shared::{
        calls::write,
        context::PageContext,
        form::Form,
        input::{Input, alert},
        layout::{NavItem, Page},
    },
    spaces::booking_id,
};

pub(super) fn title_input(ctx: &PageContext, value: &str, problem: Option<&Problem>) -> Markup {
    let input = Input {
        name: "title",
        label: ctx.locale.t("title-optional"),
        kind: "text",
        complete: "off",
        value: value.to_owned(),
        hint: None,
        required: false,
    };
    html! { div.title-input { (input.show(ctx, problem)) } }
}

/// The guest's name, if the booking is for one; a word in its place once it is erased.
pub(crate) fn guest_name(ctx: &PageContext, details: &BookingDetails) -> Option<String> {
    let name = details.guest.as_ref().map(|it| it.person.name.to_string());
    let erased = || ctx.locale.t("guest-erased");
    details
        .booking
        .is_guest()
        .then(|| name.unwrap_or_else(erased))
}

/// The title and the guest, as rows of a description list.
pub(super) fn facts(ctx: &PageContext, details: &BookingDetails) -> Markup {
    let locale = &ctx.locale;
    html! {
        @if let Some(title) = &details.title { dt { (locale.t("title")) } dd.user-text { (title) } }
        @if let Some(name) = guest_name(ctx, details) {
            dt { (locale.t("guest")) }
            dd.user-text {
                (name)
                @if let Some(guest) = &details.guest { @if let Some(email) = &guest.person.email {
                    br; span.fine { (email) @if !guest.is_informed() { ". " (locale.t("guest-not-emailed")) } }
                } }
            }
        }
    }
}

/// The title and the guest, as lines of a list's item.
pub(crate) fn lines(ctx: &PageContext, details: &BookingDetails) -> Markup {
    html! {
        @if let Some(title) = &details.title { p.user-text { (title) } }
        @if let Some(name) = guest_name(ctx, details) { p.user-text { span.tag { (ctx.locale.t("guest")) } " " (name) } }
    }
}

/// The title's form, folded.
pub(super) fn editor(ctx: &PageContext, details: &BookingDetails) -> Markup {
    let title = details.title.as_ref().map(Title::as_str);
    html! {
        details {
            summary { (ctx.locale.t(if title.is_some() { "title-change" } else { "title-add" })) }
            (title_form(ctx, details.booking.id, title.unwrap_or(""), None))
        }
    }
}

fn title_form(ctx: &PageContext, id: BookingId, value: &str, problem: Option<&Problem>) -> Markup {
    html! {
        form.stack method="post" action={ "/bookings/" (id) "/title" } data-send {
            (ctx.hidden_fields())
            (title_input(ctx, value, problem))
            button { (ctx.locale.t("save")) }
        }
    }
}

/// Shows the form again, with the title's error.
fn refused(ctx: &PageContext, problem: &Problem, form: &Markup) -> PageResult {
    let title = ctx.locale.t("details-title");
    let main = html! { section.narrow { h1 { (title) } (alert(ctx, Some(problem))) (form) } };
    let page = Page::new(title, NavItem::Bookings, main);
    Ok(page.status(problem.code().status()).show(ctx))
}

/// The form that books a desk, again, because of its title, answers or attendees.
pub(super) fn book_again(
    ctx: &PageContext,
    form: &Form,
    asked: &Asked,
    failure: Failure,
) -> PageResult {
    let problem = Problem::from(failure);
    let again = html! {
        form.stack method="post" action="/bookings" data-send {
            (ctx.hidden_fields())
            @for name in ["desk", "starts_at", "ends_at"] { input type="hidden" name=(name) value=(form.text(name)); }
            (title_input(ctx, &form.text("title"), Some(&problem)))
            (asked.inputs(ctx, Some(form), Some(&problem)))
            (asked.approval_note(ctx, "approval-needed"))
            button.main { (ctx.locale.t(if asked.needs_approval { "request-confirm-booking" } else { "book-confirm" })) }
        }
    };
    refused(ctx, &problem, &again)
}

/// Sets the title, or removes it if the field is blank.
pub(crate) async fn change(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = booking_id(&id)?;
    let title = match parse_title(form.optional("title").as_deref()) {
        Ok(title) => title,
        Err(failure) => {
            let problem = Problem::from(failure);
            let again = title_form(&ctx, id, &form.text("title"), Some(&problem));
            return refused(&ctx, &problem, &again);
        }
    };
    let stays = Move::none(id, None);
    let edit = DetailsEdit {
        title: Some(title),
        ..DetailsEdit::default()
    };
    let (service, keyed) = (ctx.service(), form.write());
    let call = || service.change_booking(&caller, &keyed, form.channel(), stays, &edit);
    match write(call).await {
        (Ok(_), waited) => Ok(done(id, "titled", waited)),
        (Err(failure), _) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}
