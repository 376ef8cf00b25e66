//! The form with which a team's manager books for one of its members.

use axum::extract::{Path, RawQuery};
use maud::html;
use mesto_api::problem::Problem;
use mesto_service::{Failure, bookings::booking::NewDetails, memberships::my_team::MyTeam};

use super::team;
use crate::{
    PageError, PageResult,
    bookings::day_form::{self, Values},
    shared::{
        calls::{read, write},
        context::PageContext,
        date_bar,
        form::Form,
        input::{alert, choice},
        layout::{NavItem, Page},
        links,
        notice::Notice,
    },
};

async fn managed_team(ctx: &PageContext) -> Result<MyTeam, PageError> {
    let caller = ctx.member()?.caller;
    let found = read(|consistency| ctx.service().my_team(&caller, consistency, None)).await?;
    let managed = found.indexed.value.filter(|it| it.is_manager);
    Ok(managed.ok_or(Failure::NotFound("page"))?)
}

pub(crate) async fn form(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = query.unwrap_or_default();
    let value = |name: &str| links::parameter(&query, name).unwrap_or_default();
    page(&ctx, &managed_team(&ctx).await?, &space, &value, None).await
}

async fn page(
    ctx: &PageContext,
    mine: &MyTeam,
    space: &str,
    value: Values<'_>,
    problem: Option<&Problem>,
) -> PageResult {
    let (caller, locale) = (ctx.member()?.caller, &ctx.locale);
    let mut read = day_form::read_day(ctx, &caller, space, value).await?;
    let (bar, choices) = day_form::fields(ctx, &mut read.indexed.value, value);
    let details = &read.indexed.value.space.details;
    let active = mine
        .members
        .iter()
        .map(|it| &it.user)
        .filter(|it| it.is_active());
    let members = active.map(|user| (user.id.to_string(), user.name().to_owned()));
    let main = html! {
        div.page-head { h1 { (locale.t("book-for")) " " small { (details.name) } } }
        form.card.stack.book-for method="post" action={ "/spaces/" (details.slug) "/for-team" } data-send {
            (ctx.hidden_fields())
            (alert(ctx, problem))
            (choice("user", &locale.t("who"), members, &value("user")))
            (bar)
            @if let Some(choices) = choices { (choices) (crate::bookings::terms::before_booking(ctx, read.indexed.value.space.id, &[], None)) button.main { (locale.t("book-for-do")) } }
            @else { p.lead { (locale.t("day-nothing-free")) } }
        }
    };
    let status = problem.map(|problem| problem.code().status());
    let page = Page::new(locale.t("book-for"), NavItem::Bookings, main)
        .at_index(read.indexed.index, read.stale);
    Ok(page.status(status.unwrap_or_default()).show(ctx))
}

pub(crate) async fn create(ctx: PageContext, Path(space): Path<String>, form: Form) -> PageResult {
    let (caller, mine) = (ctx.member()?.caller, managed_team(&ctx).await?);
    let value = |name: &str| form.text(name);
    if date_bar::is_browsing(&value) {
        return page(&ctx, &mine, &space, &value, None).await;
    }
    let booked = async {
        let mut members = mine.members.iter().map(|it| &it.user);
        let user = members.find(|it| it.id.to_string() == value("user"));
        let user = user.ok_or_else(|| {
            Failure::field("/user", "unknown_user", "this is no member of the team")
        })?;
        let mut wanted = day_form::wanted(&ctx, &caller, &space, &value).await?;
        wanted.user = Some(user.id);
        let keyed = form.write();
        let answered = NewDetails {
            answers: form.answers(),
            ..NewDetails::default()
        };
        let details = write(|| {
            ctx.service()
                .book(&caller, &keyed, form.channel(), wanted, &answered)
        })
        .await
        .0?
        .value
        .details;
        let text = ctx.locale.t_with(
            "notice-booked",
            &[
                ("name", user.name().to_owned().into()),
                ("desk", details.desk_label.to_string().into()),
                (
                    "when",
                    ctx.interval(details.booking.interval, &details.time_zone)
                        .into(),
                ),
            ],
        );
        let month = mesto_booking::statistics::Month::of(details.booking.local.date);
        Ok(Notice::new(text).at(
            &ctx,
            &links::with_query(team::PATH, [("month", month.to_string())]),
            "",
        ))
    };
    match booked.await {
        Ok(response) => Ok(response),
        Err(failure @ (Failure::Refused(_) | Failure::Fields(_))) => {
            page(&ctx, &mine, &space, &value, Some(&failure.into())).await
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}
