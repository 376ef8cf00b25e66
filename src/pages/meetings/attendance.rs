//! The page that an invitation's link opens.
//!
//! It needs no account, and only its forms change anything.

use axum::{extract::RawQuery, http::StatusCode};
use maud::{Html, html};
use mesto_api::meetings::wire::attendance::AttendanceRequest;
use mesto_booking::model::{LinkAction, Response};
use mesto_booking::query::{BookingDetails, InvitedDate};
use mesto_booking::values::BookingId;
use mesto_service::Failure;
use mesto_service::use_cases::meetings::invitation_link::PATH;
use mesto_service::use_cases::{Ending, ShownInvitation};

use crate::{
    PageError, PageResult,
    bookings::Status,
    shared::{
        calls::with_retries,
        context::PageContext,
        errors,
        form::Form,
        layout::{NavItem, Page, icon, redirect},
        links,
    },
};

pub(crate) async fn show(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let token = links::parameter(&query.unwrap_or_default(), "token").unwrap_or_default();
    page(&ctx, &token, None).await
}

pub(crate) async fn act(ctx: PageContext, form: Form) -> PageResult {
    let token = form.text("token");
    let action = match form.text("do").as_str() {
        "check-in" => LinkAction::CheckIn,
        "stop" => LinkAction::SetEmails(false),
        "resume" => LinkAction::SetEmails(true),
        response => AttendanceRequest {
            token: String::new(),
            response: response.to_owned(),
            booking: form.optional("booking"),
        }
        .parse()?,
    };

    match with_retries(|| ctx.service().use_invitation(&ctx.context, &token, action)).await {
        Ok(_) => Ok(redirect(&links::with_query(PATH, [("token", token)]), Vec::new())),
        Err(failure @ Failure::Refused(_)) => page(&ctx, &token, Some(failure)).await,
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// Stops an address's emails for a mail program (RFC 8058). Its request has no form token, and must
/// not be redirected. The link's token is all the proof that the page asks for, too.
pub(crate) async fn unsubscribe(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let token = links::parameter(&query.unwrap_or_default(), "token").unwrap_or_default();
    let stop = || ctx.service().use_invitation(&ctx.context, &token, LinkAction::SetEmails(false));
    match with_retries(stop).await {
        Ok(_) | Err(Failure::Refused(_)) => page(&ctx, &token, None).await,
        Err(failure) => Err(failure.into()),
    }
}

/// Renders the page of a token. `refused` is the refusal of the form that was just sent.
async fn page(ctx: &PageContext, token: &str, refused: Option<Failure>) -> PageResult {
    // No form may name a page whose address has the token.
    ctx.set_return_page("/");

    let locale = &ctx.locale;
    let problem = refused.map(mesto_api::problem::Problem::from);
    let mut status = problem.as_ref().map_or_default(|problem| problem.code().status());

    let body = match ctx.service().invitation(token).await {
        Ok(shown) => {
            let link = InvitationPage { ctx, token, shown: &shown.value };
            html! {
                @if let Some(problem) = problem && shown.value.ending.is_none() {
                    p.alert role="alert" { (errors::title(locale, &problem)) }
                }
                (link.meeting())
                (link.emails())
            }
        }
        Err(Failure::Refused(_)) => {
            status = StatusCode::UNPROCESSABLE_ENTITY;
            html! {
                h1 { (locale.t("attendance-invalid")) }
                p { (locale.t("attendance-invalid-why")) }
            }
        }
        Err(failure) => return Err(failure.into()),
    };

    let main = html! { section.narrow.ticket { p.eyebrow { (locale.t("attendance")) } (body) } };
    Ok(Page::new(locale.t("attendance"), NavItem::Elsewhere, main)
        .status(status)
        .once(true)
        .show(ctx))
}

struct InvitationPage<'a> {
    ctx: &'a PageContext,
    token: &'a str,
    shown: &'a ShownInvitation,
}

impl InvitationPage<'_> {
    /// A form that acts on the invitation, or on `only` one of its dates.
    fn form(&self, only: Option<BookingId>, buttons: &Html) -> Html {
        html! { form.actions method="post" action=(PATH) data-send {
            (self.ctx.hidden_fields())
            input type="hidden" name="token" value=(self.token);
            @if let Some(id) = only { input type="hidden" name="booking" value=(id); }
            (buttons)
        } }
    }

    fn meeting(&self) -> Html {
        let locale = &self.ctx.locale;
        let shown = self.shown;
        let Some((next, details)) = shown.dates.first() else {
            let id = match shown.ending {
                Some(Ending::Cancelled) => "attendance-cancelled",
                Some(Ending::Uninvited) => "attendance-uninvited",
                Some(Ending::Over) | None => "attendance-over",
            };
            return html! { h1 { (locale.t(id)) } };
        };

        let all_have = |response| {
            shown.dates.iter().all(|(date, _)| date.attendee.response() == Some(response))
        };
        let is_series = shown.dates.len() > 1;
        let zone = &details.time_zone;
        let button = |response: Response, [one, all]: [&str; 2]| {
            html! {
                @if !all_have(response) {
                    button.main[response == Response::Accepted] name="do" value=(response.name()) {
                        (locale.t(if is_series { all } else { one }))
                    }
                }
            }
        };

        html! {
            h1.user-text {
                (details.title.as_ref().map_or(details.desk_label.as_str(), |title| title.as_str()))
            }
            @if all_have(Response::Accepted) {
                p.banner.done role="status" { (icon("check")) (locale.t("invitation-accepted")) }
            }
            @if all_have(Response::Declined) {
                p.banner.moving role="status" { (locale.t("invitation-declined")) }
            }

            dl.facts {
                dt { (locale.t("when")) }
                dd {
                    strong { (locale.interval(next.booking.interval, zone, None)) }
                    " (" (locale.city(zone)) ")"
                }
                dt { (locale.t("where")) }
                dd.user-text {
                    (details.desk_label)
                    @if let Some(space) = &shown.space {
                        ", " (space.name)
                        @if let Some(address) = space.address.as_ref() { br; (address) }
                    }
                }
                @if let Some(host) = &shown.host {
                    dt { (locale.t("host")) }
                    dd.who.user-text { (host) }
                }
                (super::details::description(self.ctx, details))
            }

            @if next.booking.is_pending() {
                p { (Status::Pending.tag(locale)) }
            }
            (self.check_in())
            (self.form(None, &html! {
                (button(Response::Accepted, ["accept", "accept-all"]))
                (button(Response::Declined, ["decline", "decline-all"]))
            }))
            @if is_series {
                h2 { (locale.t("attendance-dates")) }
                ul.meetings { @for (date, details) in &shown.dates { (self.date(date, details)) } }
            }
        }
    }

    /// The check-in button or its confirmation, once check-in has opened for the next date that is
    /// not declined.
    fn check_in(&self) -> Html {
        let mut invited =
            self.shown.dates.iter().map(|(date, _)| date).filter(|date| date.attendee.is_invited());
        let due = invited.next().filter(|date| {
            !date.booking.is_pending() && date.check_in_opens_at() <= self.shown.now
        });

        html! {
            @match due.map(|date| date.attendee.arrived_at) {
                Some(Some(_)) => p.banner.done role="status" {
                    (icon("check")) (self.ctx.locale.t("attendance-arrived"))
                },
                Some(None) => (self.form(None, &html! {
                    button.main name="do" value="check-in" { (self.ctx.locale.t("check-in")) }
                })),
                None => {},
            }
        }
    }

    fn date(&self, date: &InvitedDate, details: &BookingDetails) -> Html {
        let locale = &self.ctx.locale;
        let response = date.attendee.response();
        let when = locale.interval(date.booking.interval, &details.time_zone, None);
        let (other, id) = if response == Some(Response::Declined) {
            (Response::Accepted, "accept")
        } else {
            (Response::Declined, "decline")
        };

        html! {
            li {
                div.user-text {
                    strong { (when) }
                    " · " (details.desk_label)
                    @if let Some(response) = response {
                        " "
                        span.fine { "(" (locale.t(&format!("attendee-{}", response.name()))) ")" }
                    }
                }
                (self.form(Some(date.booking.id), &html! {
                    button.quiet name="do" value=(other.name())
                        aria-label={ (locale.t(id)) ": " (when) }
                    {
                        (locale.t(id))
                    }
                }))
            }
        }
    }

    /// The button that stops or resumes the emails about this invitation.
    fn emails(&self) -> Html {
        let locale = &self.ctx.locale;
        html! {
            @match self.shown.gets_emails {
                Some(true) => (self.form(None, &html! {
                    button.quiet name="do" value="stop" { (locale.t("attendance-stop")) }
                })),
                Some(false) => {
                    p role="status" { (locale.t("attendance-stopped")) }
                    (self.form(None, &html! {
                        button.quiet name="do" value="resume" { (locale.t("attendance-resume")) }
                    }))
                },
                None => {},
            }
        }
    }
}
