//! Assigned desks and offices: their list, and the forms that assign a place and end an assignment.

use std::sync::Arc;

use axum::{extract::Path, response::Response};
use maud::{Html, html};
use mesto_api::{problem::Problem, wire::Fields};
use mesto_booking::model::{Desk, Payer, Period};
use mesto_booking::values::{Change, DeskId, Instant, Month, TeamId, gate};
use mesto_service::shared::collation::sort_by_name;
use mesto_service::use_cases::{AssignmentRequest, Reviewed, WholeSpace};
use mesto_service::{Consistency, Failure, Service};

use super::dates;
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        layout::{Section, page},
        people,
        places::{
            self,
            tabs::{self, Tab},
        },
        review::{self, Heading},
    },
    shared::{
        alert::alert,
        calls::read,
        context::PageContext,
        field::Field,
        flash::Flash,
        form::Form,
        layout::icon,
        path::parse_id,
        picker::{self, Picker},
    },
};

pub(crate) async fn list(admin_ctx: AdminContext, Path(space): Path<String>) -> PageResult {
    list_page(&admin_ctx, &space, None).await
}

async fn list_page(
    admin_ctx: &AdminContext,
    space: &str,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let staff = (*admin).into();
    let found = read(|consistency| ctx.service().managed_space(&staff, consistency, space)).await?;
    let whole = &found.indexed.value.sorted_by_name();

    let halls = whole.halls.iter();
    let desks: Vec<&Desk> = halls.flat_map(|(_, desks)| desks).collect();
    let assignments = assignments_of(admin_ctx, &desks).await?;
    let rows: Vec<Html> = assignments.iter().map(|it| row(ctx, whole, it)).collect();

    let free = desks.iter().filter(|desk| can_be_assigned(ctx, desk));
    let options = free.map(|desk| (desk.id.to_string(), full_name(whole, desk)));
    let chosen = sent.map_or_default(|(form, _)| form.text("desk"));
    let problem = sent.map(|(_, problem)| problem);
    let desk = Field::select("desk", locale.t("desk"), options, &chosen).show(ctx, problem);

    let teams = team_options(admin_ctx).await?;
    let head = tabs::head(ctx, whole, Tab::Assignments, &html! {}).await?;
    let main = html! {
        (head)
        section.card.folds.space-part #assignments {
            details.add-fold name="assignment" open[sent.is_some()] {
                summary { (icon("plus")) (locale.t("assignment-new")) }
                div.fold-content { (new_form(ctx, whole, &desk, teams, sent)) }
            }
            @if rows.is_empty() { p.fine { (locale.t("assignments-none")) } }
            (places::short_list(ctx, &rows))
        }
    };

    Ok(page(ctx, Section::Places, locale.t("assignments"), &main)
        .at_index(found.indexed.index, found.stale)
        .status_of(problem)
        .show(ctx))
}

/// A present or later owner of a desk, or a team that rents it.
struct Assignment<'a> {
    desk: &'a Desk,
    holder: Payer,
    name: String,
    link: Html,
    period: Period,
}

impl Assignment<'_> {
    /// Such as "Anna, from Mon, 1 Mar".
    fn in_words(&self, ctx: &PageContext) -> String {
        dates::named(&ctx.locale, &self.name, self.period)
    }
}

/// The read of the desks has brought this node up to date.
async fn assignments_of<'a>(
    AdminContext { ctx, admin, .. }: &AdminContext,
    desks: &[&'a Desk],
) -> Result<Vec<Assignment<'a>>, Failure> {
    let service = ctx.service();
    let mut assignments = Vec::new();
    for &desk in desks {
        for (holder, period) in desk.holders(Instant::from_ms(service.now_ms())) {
            let id = holder.to_string();
            let (name, link) = if let Payer::Team(_) = holder {
                let name = service.team(admin, Consistency::LOCAL, &id).await.ok();
                let name = name.map_or_default(|team| team.value.name.to_string());
                (name.clone(), html! { a.user-text href={ "/admin/teams/" (id) } { (name) } })
            } else {
                let owner = service.user(admin, Consistency::LOCAL, &id).await?.value;
                (people::name(ctx, &owner), people::link(ctx, &owner))
            };
            assignments.push(Assignment { desk, holder, name, link, period });
        }
    }
    Ok(assignments)
}

/// The teams that can rent a place, as the options of a field.
async fn team_options(
    AdminContext { ctx, admin, .. }: &AdminContext,
) -> Result<Vec<(String, String)>, Failure> {
    if !ctx.service().is_enabled(gate::HAS_OFFICES) {
        return Ok(Vec::new());
    }
    let mut teams = ctx.service().teams(admin, Consistency::LOCAL).await?.value;
    sort_by_name(&mut teams, |team| team.name.as_str());
    Ok(teams.into_iter().map(|team| (team.id.to_string(), team.name.into())).collect())
}

/// The card on a team's page with the places that it rents; nothing if there are none.
pub(super) fn offices_card(ctx: &PageContext, team: TeamId) -> Result<Html, Failure> {
    let offices = ctx.service().offices_of(team)?;
    Ok(html! {
        @if !offices.is_empty() {
            section.card #offices {
                h2 { (ctx.locale.t("offices")) }
                @for (desk, period) in &offices {
                    p { a.user-text href=(places::price::path(desk)) { (dates::named(&ctx.locale, desk.label.as_str(), *period)) } }
                }
            }
        }
    })
}

/// The present and later owners of a desk, if it has any.
pub(in crate::admin) async fn owners_in_words(
    admin_ctx: &AdminContext,
    desk: &Desk,
) -> Result<Option<String>, Failure> {
    let assignments = assignments_of(admin_ctx, &[desk]).await?;
    let owners: Vec<String> = assignments.iter().map(|it| it.in_words(&admin_ctx.ctx)).collect();
    Ok((!owners.is_empty()).then(|| owners.join("; ")))
}

/// The forms on the page of a desk: one that ends each assignment, and one that adds another.
pub(in crate::admin) async fn forms_of(
    admin_ctx: &AdminContext,
    whole: &WholeSpace,
    desk: &Desk,
) -> Result<Html, Failure> {
    let ctx = &admin_ctx.ctx;
    let assignments = assignments_of(admin_ctx, &[desk]).await?;
    let this_desk = html! { input type="hidden" name="desk" value=(desk.id); };

    Ok(html! {
        @for assignment in &assignments { (end_form(ctx, whole, assignment)) }
        @if can_be_assigned(ctx, desk) { (new_form(ctx, whole, &this_desk, team_options(admin_ctx).await?, None)) }
    })
}

/// With dates, an assigned desk can be given to its next owner.
fn can_be_assigned(ctx: &PageContext, desk: &Desk) -> bool {
    desk.owner().is_none() || dates::are_offered(ctx)
}

fn full_name(whole: &WholeSpace, desk: &Desk) -> String {
    let hall = whole.halls.iter().find(|(hall, _)| hall.id == desk.hall);
    format!("{}, {}", desk.label, hall.map_or("", |(hall, _)| hall.name.as_str()))
}

fn action(whole: &WholeSpace) -> String {
    Tab::Assignments.path(whole.space.details.slug.as_str())
}

fn row(ctx: &PageContext, whole: &WholeSpace, assignment: &Assignment<'_>) -> Html {
    let desk = assignment.desk;
    html! {
        li {
            details.fold-row name="assignment" {
                summary {
                    span.what {
                        b.user-text {
                            (full_name(whole, desk))
                            @if let Some(code) = desk.code.as_ref() { " " span.tag { (code) } }
                        }
                        span.fine.user-text { (assignment.in_words(ctx)) }
                    }
                    (icon("down"))
                }
                div.fold-content { (end_form(ctx, whole, assignment)) }
            }
        }
    }
}

/// Renders the form that assigns a desk. `desk` is the field that says which.
fn new_form(
    ctx: &PageContext,
    whole: &WholeSpace,
    desk: &Html,
    teams: Vec<(String, String)>,
    sent: Option<(&Form, &Problem)>,
) -> Html {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let typed = |name| sent.map_or_default(|(form, _)| form.text(name));
    let owner = typed("assigned_to");
    let owner = Picker {
        name: "assigned_to",
        label: locale.t("who"),
        value: &owner,
        required: teams.is_empty(),
    };
    let team = (!teams.is_empty()).then(|| {
        let options = std::iter::once((String::new(), "–".to_owned())).chain(teams);
        Field::select("team", locale.t("office-team"), options, &typed("team"))
            .hint(locale.t("office-team-hint"))
    });
    let code = Field::text("code", locale.t("invoice-code")).value(typed("code"));

    html! {
        form.stack method="post" action=(action(whole)) data-send {
            (ctx.hidden_fields())
            (alert(ctx, problem))
            div.columns { (desk) (owner.show(ctx, problem)) }
            @if let Some(team) = team { (team.show(ctx, problem)) }
            @if dates::are_offered(ctx) {
                div.side-by-side {
                    (dates::fields(ctx, "assigned_", sent)) (code.show(ctx, problem))
                }
            }
            p.fine { (locale.t("assignment-hint")) }
            button.main { (locale.t("assignment-new")) }
        }
    }
}

/// Renders the form that ends an assignment on a date, or withdraws it before it begins.
fn end_form(ctx: &PageContext, whole: &WholeSpace, assignment: &Assignment<'_>) -> Html {
    let Assignment { desk, holder, link, period, .. } = assignment;
    let locale = &ctx.locale;
    let name = full_name(whole, desk);

    let today = ctx.service().latest_date();
    let has_begun = period.from <= Some(today);
    let suggested = if has_begun { period.until.or(Month::of(today).dates().last()) } else { None };
    let last_day = Field::input("date", "ending_until", locale.t("last-day"))
        .value(suggested.map_or_default(|date| date.to_string()))
        .required(has_begun);

    html! {
        p { (link) }
        form.inline method="post" action=(action(whole)) data-send {
            (ctx.hidden_fields())
            input type="hidden" name="desk" value=(desk.id);
            @if dates::are_offered(ctx) {
                input type="hidden" name="ending" value=(holder);
                @if let Some(from) = period.from {
                    input type="hidden" name="ending_from" value=(from);
                }
                (last_day.show(ctx, None))
            }
            button aria-label={ (locale.t("assignment-end")) ": " (name) } {
                (locale.t("assignment-end"))
            }
        }
    }
}

/// Assigns a desk. A form without the field `assigned_to` ends the assignment.
pub(crate) async fn assign(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let desk = parse_id(&form.text("desk"))?;

    match set_owner(&admin_ctx, &space, desk, &form).await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            list_page(&admin_ctx, &space, Some((&form, &problem))).await
        }
    }
}

/// Sets or removes a desk's owner, or shows the review of that first.
async fn set_owner(
    admin_ctx: &AdminContext,
    space: &str,
    desk: DeskId,
    form: &Form,
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let staff = (*admin).into();
    let found = read(|consistency| ctx.service().managed_space(&staff, consistency, space)).await?;
    let mut desks = found.indexed.value.halls.iter().flat_map(|(_, desks)| desks);
    let stored = desks.find(|candidate| candidate.id == desk).ok_or(Failure::NotFound("desk"))?;

    let request = &request_of(ctx, form, stored).await?;
    let write = form.write();
    let change = |service: Arc<Service>| async move {
        service.enter_assignment(admin, write, desk, request.clone()).await
    };

    let with_label = |id| ctx.locale.t_with(id, &[("desk", stored.label.to_string().into())]);
    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, .. } => {
            let heading = Heading::new(Section::Places, with_label("terms-assignment-of"));
            review::page(admin_ctx, form, heading, &review).await
        }
        Reviewed::Saved { undo, .. } => {
            let flash = Flash::new(with_label("terms-assignment-saved"));
            Ok(review::with_undo(flash, undo).back(ctx, form.path()))
        }
    }
}

/// The change that a form asks for. One that ends an assignment names its owner in `ending`.
async fn request_of(
    ctx: &PageContext,
    form: &Form,
    desk: &Desk,
) -> Result<AssignmentRequest, Failure> {
    let mut fields = Fields::new();
    let until = Change::set_or_keep(form.optional("assigned_until"));
    let mut request = AssignmentRequest {
        owner: Change::Clear,
        dates: fields.dates("assigned_", form.optional("assigned_from").as_ref(), until.as_ref()),
        active: None,
        code: fields
            .optional_text_change("/code", Change::set_or_keep(form.optional("code").as_ref())),
    };

    if let Some(team) = form.optional("team") {
        if form.optional("assigned_to").is_some() {
            fields.refuse("/team", "conflict", "name a member or a team, not both");
        }
        request.owner = Change::Set(team);
    } else if let Some(typed) = form.all("assigned_to").first() {
        request.owner = Change::Set(picker::resolve(ctx, "assigned_to", typed).await?);
    } else if let Some(owner) = form.optional("ending") {
        let last_day = Change::set_or_keep(form.optional("ending_until"));
        let ending =
            fields.dates("ending_", form.optional("ending_from").as_ref(), last_day.as_ref());
        if !ending.until.is_keep() {
            request.owner = Change::Set(owner);
            request.dates = ending;
        } else if desk.owner().is_none_or(|present| present.to_string() != owner) {
            // An assignment that has not begun is withdrawn.
            request.dates = ending;
        }
    }
    fields.finish(Some(request))
}
