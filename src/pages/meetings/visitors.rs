//! The page on which members and staff announce a visitor who needs no desk.

use axum::extract::Path;
use maud::{Html, html};
use mesto_api::{
    meetings::wire::visitor::VisitorRequest, problem::Problem, spaces::wire::parse_minute,
};
use mesto_booking::Instant;
use mesto_booking::model::{MAX_DAYS_AHEAD, Space, Visitor};
use mesto_booking::values::{LocalDate, TimeZoneName, VisitorId};
use mesto_service::Failure;
use mesto_service::shared::schedule::at_clock;

use crate::{
    PageError, PageResult,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        dates,
        field::Field,
        flash::Flash,
        form::Form,
        layout::{NavItem, Page},
        links,
        path::PathId,
        picker::{self, Picker},
    },
};

fn path(space: &Space) -> String {
    format!("/spaces/{}/visitors", space.details.slug)
}

pub(crate) fn link(ctx: &PageContext, space: &Space) -> Html {
    let is_admitted = ctx.caller().is_some_and(|caller| caller.is_admitted);
    html! { @if is_admitted { a href=(path(space)) { (ctx.locale.t("visitor-expect")) } } }
}

async fn space_of(ctx: &PageContext, name: &str) -> Result<Space, Failure> {
    let found = read(|consistency| ctx.service().space(ctx.viewer(), consistency, name)).await?;
    Ok(found.indexed.value.space.clone())
}

pub(crate) async fn show(ctx: PageContext, Path(space): Path<String>) -> PageResult {
    ctx.member()?;
    page(&ctx, &space_of(&ctx, &space).await?, None).await
}

async fn page(ctx: &PageContext, space: &Space, sent: Option<(&Form, &Problem)>) -> PageResult {
    let caller = ctx.member()?.caller;
    let locale = &ctx.locale;
    let zone = &space.details.time_zone;
    let found = read(|consistency| {
        ctx.service().visitors(&caller, consistency, space.details.slug.as_str(), None)
    })
    .await?;
    let today = dates::local_date(Instant::from_ms(ctx.service().now_ms()), zone);

    let problem = sent.map(|(_, problem)| problem);
    let main = html! {
        section.narrow {
            p.eyebrow { (space.details.name) }
            h1 { (locale.t("visitor-expect")) }
            p.lead { (ctx.email_text("visitor-why", &[])) }
            (alert(ctx, problem))

            form.stack method="post" action=(path(space)) data-send {
                (ctx.hidden_fields())
                (person_fields(ctx, sent))
                (time_fields(ctx, today, sent))
                @if caller.manages(space.id) {
                    (Picker {
                        name: "host",
                        label: locale.t("host"),
                        value: &typed(sent, "host"),
                        required: false,
                    }
                    .show(ctx, problem))
                }
                button.main { (locale.t("visitor-add")) }
            }

            @if !found.indexed.value.is_empty() {
                h2 { (locale.t("visitors")) }
                ul.meetings {
                    @for shown in &found.indexed.value {
                        (visitor_row(ctx, &shown.visitor, zone, today))
                    }
                }
            }
        }
    };

    ctx.set_return_page(&path(space));
    Ok(Page::new(locale.t("visitor-expect"), NavItem::Bookings, main)
        .status_of(problem)
        .as_of(&found)
        .show(ctx))
}

fn typed(sent: Option<(&Form, &Problem)>, name: &str) -> String {
    sent.map_or_default(|(form, _)| form.text(name))
}

fn person_fields(ctx: &PageContext, sent: Option<(&Form, &Problem)>) -> Html {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let name = Field::text("name", locale.t("name")).value(typed(sent, "name")).required(true);
    let email = Field::email("email", locale.t("visitor-email")).value(typed(sent, "email"));
    html! { (name.show(ctx, problem)) (email.show(ctx, problem)) }
}

/// The date and the time. The service takes them as one value, so its error is put at the field
/// that has caused it.
fn time_fields(ctx: &PageContext, today: LocalDate, sent: Option<(&Form, &Problem)>) -> Html {
    let locale = &ctx.locale;
    let last = dates::plus_days(today, i32::from(MAX_DAYS_AHEAD) - 1).unwrap_or(today);
    let date = sent.map_or_else(|| today.to_string(), |(form, _)| form.text("date"));
    let time = typed(sent, "expected_at");

    let mut errors = sent.iter().flat_map(|(_, problem)| problem.errors());
    let is_refused = errors.any(|error| error.pointer == "/expected_at");
    let is_time_wrong = is_refused && parse_minute(&time).is_none();
    let is_date_wrong = is_refused
        && (!is_time_wrong || !date.parse().is_ok_and(|day| today <= day && day <= last));
    let range = [("last", locale.short_date(last).into())];

    let date = Field::input("date", "date", locale.t("date"))
        .value(date)
        .attribute("min", today)
        .attribute("max", last)
        .required(true)
        .error(is_date_wrong.then(|| locale.t_with("visitor-date-range", &range)));
    let time = Field::input("time", "expected_at", locale.t("visitor-time"))
        .value(time)
        .required(true)
        .error(is_time_wrong.then(|| locale.t("visitor-time-malformed")));
    html! { div.side-by-side { (date.show(ctx, None)) (time.show(ctx, None)) } }
}

fn visitor_row(
    ctx: &PageContext,
    visitor: &Visitor,
    zone: &TimeZoneName,
    today: LocalDate,
) -> Html {
    let locale = &ctx.locale;
    let date = dates::local_date(visitor.expected_at, zone);

    html! {
        li {
            div.user-text {
                strong { (visitor.person.name) }
                @if visitor.arrived_at.is_some() {
                    " "
                    span.tag.free { (locale.t("today-arrived")) }
                }
                div.fine {
                    (locale.near_date(date, today)) ", " (locale.time(visitor.expected_at, zone))
                }
            }

            form method="post" action={ "/visitors/" (visitor.id) "/remove" } data-send {
                (ctx.hidden_fields())
                button.quiet aria-label={ (locale.t("remove-do")) ": " (visitor.person.name) } {
                    (locale.t("remove-do"))
                }
            }
        }
    }
}

pub(crate) async fn create(ctx: PageContext, Path(name): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let space = space_of(&ctx, &name).await?;

    let expected = async {
        let when = form.text("date").parse().ok().zip(parse_minute(&form.text("expected_at")));
        let at = when.and_then(|(date, minute)| at_clock(&space.details.time_zone, date, minute));
        let request = VisitorRequest {
            name: form.text("name"),
            email: form.optional("email"),
            expected_at: at.map_or_default(links::instant),
            host: Some(picker::resolve(&ctx, "host", &form.text("host")).await?)
                .filter(|host| !host.is_empty()),
        };
        let wanted = request.parse()?;
        with_retries(|| ctx.service().expect_visitor(&caller, form.write(), &name, &wanted)).await
    };

    let problem = match expected.await {
        Ok(shown) => {
            let with = [("name", shown.value.visitor.person.name.to_string().into())];
            let flash = Flash::new(ctx.locale.t_with("visitor-added", &with));
            return Ok(flash.at(&ctx, &path(&space), ""));
        }
        Err(Failure::NotFound("user")) => {
            Problem::from(Failure::field("/host", "unknown_person", "nobody has this address"))
        }
        Err(failure @ (Failure::Fields(_) | Failure::Refused(_))) => Problem::from(failure),
        Err(failure) => return Err(PageError::of_form(failure, &ctx, &form)),
    };

    page(&ctx, &space, Some((&form, &problem))).await
}

pub(crate) async fn remove(ctx: PageContext, id: PathId<VisitorId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;

    form.submit(&ctx, || ctx.service().remove_visitor(&caller, form.write(), id)).await?;
    Ok(Flash::new(ctx.locale.t("visitor-removed")).back(&ctx, "/bookings"))
}
