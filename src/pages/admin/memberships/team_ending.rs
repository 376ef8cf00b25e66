//! The page on which a company leaves, and the form that takes that back.

use std::sync::Arc;

use axum::extract::Path;
use axum::response::Response;
use maud::html;
use mesto_api::memberships::wire::leaving::TeamEndRequest;
use mesto_api::problem::Code;
use mesto_booking::model::Team;
use mesto_booking::values::Month;
use mesto_service::use_cases::Reviewed;
use mesto_service::{Failure, Indexed, Service};

use super::team_page::{self, MAX_LISTED_MEMBERS, Tab};
use super::teams::{RefusedForm, path};
use crate::PageResult;
use crate::admin::context::AdminContext;
use crate::admin::done;
use crate::admin::layout::{Section, page};
use crate::admin::review::{self, Heading};
use crate::shared::{alert::alert, calls::read, field::Field, form::Form};

pub(crate) async fn ask(admin_ctx: AdminContext, Path(team): Path<String>) -> PageResult {
    form_page(&admin_ctx, &team, None).await
}

async fn form_page(admin_ctx: &AdminContext, name: &str, sent: RefusedForm<'_>) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let found =
        read(|consistency| service.team_members(admin, consistency, name, MAX_LISTED_MEMBERS));
    let found = found.await?;
    let team = &found.indexed.value.team;

    let today = service.latest_date();
    let suggested = team.dates.and_then(|dates| dates.until).or(Month::of(today).dates().last());
    let until = match sent {
        Some((form, _)) => form.text("until"),
        None => suggested.unwrap_or(today).to_string(),
    };
    let last_day = Field::input("date", "until", locale.t("last-day"))
        .value(until)
        .required(true)
        .refused_as(Code::MonthClosed);

    let checkbox = |name, label| {
        Field::checkbox(name, locale.t(label), sent.is_none_or(|(form, _)| form.has(name)))
    };
    let members =
        checkbox("end_members", "terms-end-members").hint(locale.t("terms-end-members-hint"));
    let bookings = checkbox("cancel_bookings", "terms-end-cancel");

    let problem = sent.map(|(_, problem)| problem);
    let title = locale.t_with("terms-end-team", &[("name", team.name.to_string().into())]);
    let main = html! {
        form.card.stack.terms-form method="post" action={ (path(team)) "/end" } data-send {
            (ctx.hidden_fields())
            h1.user-text { (title) }
            (team_page::drawing(locale, &found.indexed.value, today))
            (alert(ctx, problem))
            (last_day.show(ctx, problem))
            (members.show(ctx, problem))
            (bookings.show(ctx, problem))
            div.actions {
                button.main { (locale.t("terms-review")) }
                a.button href=(path(team)) { (locale.t("back")) }
            }
        }
    };

    Ok(page(ctx, Section::Teams, title, &main).as_of(&found).status_of(problem).show(ctx))
}

pub(crate) async fn end(
    admin_ctx: AdminContext,
    Path(team): Path<String>,
    form: Form,
) -> PageResult {
    let admin = &admin_ctx.admin;
    let team = &team;
    let write = form.write();

    let ended = async {
        let request = TeamEndRequest {
            until: form.text("until"),
            end_members: Some(form.has("end_members")),
            cancel_bookings: Some(form.has("cancel_bookings")),
        };
        let end = request.parse(None)?;

        let change =
            |service: Arc<Service>| async move { service.end_team(admin, write, team, end).await };
        let reviewed = review::run(&admin_ctx, &form, change).await?;
        respond(&admin_ctx, &form, "terms-end-team", reviewed).await
    };

    match ended.await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            form_page(&admin_ctx, team, Some((&form, &problem))).await
        }
    }
}

pub(crate) async fn withdraw(
    admin_ctx: AdminContext,
    Path(team): Path<String>,
    form: Form,
) -> PageResult {
    let admin = &admin_ctx.admin;
    let team = &team;
    let write = form.write();

    let change =
        |service: Arc<Service>| async move { service.withdraw_team_end(admin, write, team).await };
    let withdrawn = async {
        let reviewed = review::run(&admin_ctx, &form, change).await?;
        respond(&admin_ctx, &form, "terms-withdraw-of", reviewed).await
    };
    team_page::finish(&admin_ctx, team, Tab::Members, &form, withdrawn.await).await
}

/// The review under the message `title`, or the way back to the team's page.
async fn respond(
    admin_ctx: &AdminContext,
    form: &Form,
    title: &str,
    reviewed: Reviewed<Indexed<Team>>,
) -> Result<Response, Failure> {
    let ctx = &admin_ctx.ctx;
    match reviewed {
        Reviewed::Pending { review, value } => {
            let title = ctx.locale.t_with(title, &[("name", value.value.name.to_string().into())]);
            review::page(admin_ctx, form, Heading::new(Section::Teams, title), &review).await
        }
        Reviewed::Saved { value, undo } => {
            Ok(review::with_undo(done(ctx, "saved"), undo).at(ctx, &path(&value.value), ""))
        }
    }
}
