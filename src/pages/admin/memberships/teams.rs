//! The list of teams, and the forms that create, change and delete one, or add a member.

use std::sync::Arc;

use axum::extract::{Path, RawQuery};
use axum::response::Response;
use maud::{Html, html};
use mesto_api::{
    memberships::wire::team::TeamPatch,
    problem::{Code, Problem},
    wire::Fields,
};
use mesto_booking::model::{MAX_TEAM_ZONES, Team};
use mesto_booking::values::{AddedChange, Change, Month};
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::{
    MembershipRequest, Reviewed, SpaceWithHalls, TeamEnd, TeamRequest, UserChange,
};
use mesto_service::{Admin, Consistency, Failure, Indexed, Service, Write};

use super::{
    allowances, dates,
    plan_fields::{checkboxes, texts},
    team_page::{self, Tab},
};
use crate::admin::statements::way_back;
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        done,
        inputs::require_valid,
        layout::{Section, page},
        people,
        review::{self, Heading},
        rows,
        statements::{
            price_fields::{self, Priced},
            prices,
        },
    },
    memberships::{allowances::with_discount, month_name, zones},
    shared::{
        alert::alert,
        calls::read,
        context::PageContext,
        draft::{Draft, first},
        field::Field,
        flash::Flash,
        form::Form,
        links, picker,
        table::pager,
    },
};

const PATH: &str = "/admin/teams";
/// The most teams on one page of the list.
const PAGE: usize = 100;

/// A form that was refused, and why.
pub(super) type RefusedForm<'a> = Option<(&'a Form, &'a Problem)>;

pub(super) fn path(team: &Team) -> String {
    format!("{PATH}/{}", team.id)
}

pub(crate) async fn list(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    list_page(&admin_ctx, &query.unwrap_or_default(), None).await
}

async fn list_page(admin_ctx: &AdminContext, query: &str, sent: RefusedForm<'_>) -> PageResult {
    let AdminContext { ctx, admin, caller } = admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let found = read(|consistency| service.teams(admin, consistency)).await?;
    let places = read(|consistency| service.plan_places(caller, consistency)).await?;

    let teams = sorted_by_name(&found.indexed.value, |team| team.name.as_str());
    let offset = links::parameter(query, "offset")
        .and_then(|text| text.parse::<u32>().ok())
        .map_or(0, |offset| offset as usize);

    let new_form = html! {
        form.card.stack method="post" action=(PATH) data-send {
            (fields(ctx, None, &places.indexed.value, sent))
            button.main { (locale.t("team-create")) }
        }
    };
    let main = html! {
        div.page-head {
            h1 { (locale.t("teams")) }
            a.button.small href="/admin/statement?by=team" { (locale.t("statement")) }
        }
        p.lead { (locale.t("teams-why")) }
        (rows::add(ctx, &locale.t("team-new"), sent.is_some(), &new_form))

        @if !teams.is_empty() {
            div.scroll {
                table.dense {
                    thead {
                        tr {
                            @for id in ["team", "team-members", "allowances-monthly"] {
                                th scope="col" { (locale.t(id)) }
                            }
                        }
                    }
                    tbody {
                        @for team in teams.iter().skip(offset).take(PAGE) { (team_row(ctx, team)) }
                    }
                }
            }
            (pager(ctx, PATH, offset, PAGE, teams.len()))
        }
    };

    let problem = sent.map(|(_, problem)| problem);
    Ok(page(ctx, Section::Teams, locale.t("teams"), &main)
        .as_of(&found)
        .status_of(problem)
        .show(ctx))
}

fn team_row(ctx: &PageContext, team: &Team) -> Html {
    html! {
        tr {
            th scope="row" { a.user-text href={ (PATH) "/" (team.id) } { (team.name) } }
            td { (team.members) }
            td { (allowances_in_words(ctx, team)) }
        }
    }
}

pub(super) fn allowances_in_words(ctx: &PageContext, team: &Team) -> String {
    let all = team.allowances.iter().map(|it| with_discount(&ctx.locale, it, team.codes.as_ref()));
    all.collect::<Vec<_>>().join(" · ")
}

/// Renders the fields of a team, or of a new one.
pub(super) fn fields(
    ctx: &PageContext,
    team: Option<&Team>,
    places: &[SpaceWithHalls],
    sent: RefusedForm<'_>,
) -> Html {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let problem = sent.map(|(_, problem)| problem);
    let current = team.map_or_default(|team| team.name.to_string());
    let name =
        Field::text("name", locale.t("place-name")).required(true).refused_as(Code::TeamNameTaken);
    let zones = zones(places).into_iter().map(|(id, name)| (id.to_string(), name));

    let codes = team.and_then(|team| team.codes.as_ref());
    let own_code = codes.and_then(|codes| codes.own.as_ref());
    let first_day = team.and_then(|team| team.dates.get()?.from);
    let first_day = first_day.map_or_default(|date| date.to_string());

    html! {
        (ctx.hidden_fields())
        (alert(ctx, problem))
        div.columns {
            (draft.field(name, &current))
            @if dates::are_offered(ctx) {
                (draft.field(Field::input("date", "from", locale.t("first-day")), &first_day))
            }
        }
        div.side-by-side {
            (price_fields::field(ctx, draft, ("", "price-monthly"), own_code))
            (dates::code_field(ctx, draft, ("code", "invoice-code"), own_code))
            (dates::code_field(ctx, draft, ("customer_ref", "customer-ref"), team.and_then(|team| team.customer_ref.as_ref())))
        }
        @if price_fields::are_offered(ctx) { (billing_fields(ctx, draft, team)) }
        (allowances::rows(ctx, sent, team.map_or(&[], |team| &team.allowances), codes))
        (checkboxes(
            ctx,
            draft,
            ("zones", "team-zones"),
            zones.collect(),
            &texts(team.iter().flat_map(|team| &team.zones)),
            MAX_TEAM_ZONES,
        ))
    }
}

fn billing_fields(ctx: &PageContext, draft: Draft<'_>, team: Option<&Team>) -> Html {
    let locale = &ctx.locale;
    let email = team.and_then(|team| team.billing_email.cloned()).map(String::from);
    let paying = team.map_or_default(Team::paying_months).latest();

    let mut pays_from = Field::input("month", "pays_from", locale.t("team-pays-from"))
        .hint(locale.t("team-pays-from-hint"));
    if paying.from != Month::FIRST {
        let id = if paying.pays { "team-pays-since" } else { "team-pays-not-since" };
        let month = month_name(locale, paying.from);
        pays_from = pays_from.hint(locale.t_with(id, &[("month", month.into())]));
    }

    // A change must not reach last month unasked, which may be just about to be invoiced.
    let prices = team.and_then(|_| ctx.service().prices_for_form().ok());
    let usual_month = prices.map(|prices| prices.current.to_string());

    html! {
        (draft.field(Field::email("billing_email", locale.t("billing-email")), &email.unwrap_or_default()))
        div.columns.billing {
            (draft.checkbox("pays_for_members", locale.t("team-pays"), paying.pays))
            (draft.field(pays_from, &usual_month.unwrap_or_default()))
        }
    }
}

/// Saves the form and goes to the team's page, or shows its review first.
async fn save(
    admin_ctx: &AdminContext,
    team: Option<&str>,
    form: &Form,
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let fee = Priced {
        prefix: String::new(),
        name: form.text("name"),
        description: form.optional("name"),
    };
    let (with_codes, prices) = allowances::read_prices(admin_ctx, form, fee).await?;
    let prices = &prices;
    let request = &request_of(&with_codes)?;
    let write = form.write();
    let version = form.text("version").parse().ok();

    let change = |service: Arc<Service>| async move {
        let saved = save_with_last_day(&service, admin, write, team, request, version).await?;
        prices.save(&service, admin, write).await?;
        Ok(saved)
    };
    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, value } => {
            let id = if team.is_some() { "review-change-of" } else { "terms-create-team" };
            let title = ctx.locale.t_with(id, &[("name", value.value.name.to_string().into())]);
            review::page(admin_ctx, form, Heading::new(Section::Teams, title), &review).await
        }
        Reviewed::Saved { value, undo } => {
            let flash = done(ctx, "saved");
            let flash = match team {
                Some(_) => review::with_undo(flash, undo),
                // The page of a new team is gone after its Undo.
                None => review::with_undo_to(flash, undo, PATH),
            };
            Ok(way_back::or_at(flash, ctx, &path(&value.value)))
        }
    }
}

/// Saves a team. Older forms have a field for its last day, and a new one there ends the team with
/// its people.
async fn save_with_last_day(
    service: &Service,
    admin: &Admin,
    write: &Write,
    team: Option<&str>,
    request: &TeamRequest,
    version: Option<u32>,
) -> Result<Indexed<Team>, Failure> {
    let last_day = request.change.until.value();
    let Some((team, until)) = team.zip(last_day) else {
        return service.save_team(admin, write, team, request, version).await;
    };

    let mut request = request.clone();
    request.change.until = AddedChange(Change::Keep);
    let saved = service.save_team(admin, write, Some(team), &request, version).await?;
    if saved.value.dates.and_then(|dates| dates.until) == Some(until) {
        return Ok(saved);
    }

    let end = TeamEnd { until, end_members: true, cancel_bookings: true, expected_version: None };
    service.end_team(admin, &write.step("end"), &saved.value.id.to_string(), end).await
}

fn request_of(form: &Form) -> Result<TeamRequest, Failure> {
    let mut wrong = Vec::new();
    let allowances = Change::set_or_keep(allowances::parse_rows(form, &mut wrong));
    require_valid(wrong)?;

    let is_edited = |name| form.text(name) != form.text(&first(name));
    let changes_paying = is_edited("pays_for_members") || is_edited("pays_from");

    let patch = TeamPatch {
        name: Some(form.text("name")),
        allowances,
        zones: Change::Set(form.all("zones").to_vec()),
        from: form.change("from"),
        until: form.change("until"),
        code: form.change("code"),
        customer_ref: form.change("customer_ref"),
        pays_for_members: changes_paying.then(|| form.has("pays_for_members")),
        pays_from: if changes_paying { prices::month_in(form, "pays_from") } else { None },
        billing_email: form.change("billing_email"),
        billing: Change::Keep,
    };
    patch.parse()
}

pub(crate) async fn create(admin_ctx: AdminContext, form: Form) -> PageResult {
    match save(&admin_ctx, None, &form).await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            list_page(&admin_ctx, "", Some((&form, &problem))).await
        }
    }
}

pub(crate) async fn change(
    admin_ctx: AdminContext,
    Path(team): Path<String>,
    form: Form,
) -> PageResult {
    let result = save(&admin_ctx, Some(&team), &form).await;
    team_page::finish(&admin_ctx, &team, Tab::Details, &form, result).await
}

pub(crate) async fn delete(
    admin_ctx: AdminContext,
    Path(team): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let team = &team;
    let write = form.write();

    let change =
        |service: Arc<Service>| async move { service.delete_team(admin, write, team).await };
    let deleted = async {
        let Reviewed::Pending { review, .. } = review::run(&admin_ctx, &form, change).await? else {
            return Ok(done(ctx, "removed").at(ctx, PATH, ""));
        };

        let name = ctx.service().team(admin, Consistency::LOCAL, team).await?.value.name;
        let title = ctx.locale.t_with("terms-delete-team", &[("name", name.to_string().into())]);
        let mut heading = Heading::new(Section::Teams, title);
        heading.remarks = html! { p { (ctx.locale.t("terms-no-undo")) } };
        review::page(&admin_ctx, &form, heading, &review).await
    };
    team_page::finish(&admin_ctx, team, Tab::Details, &form, deleted.await).await
}

pub(crate) async fn add_member(
    admin_ctx: AdminContext,
    Path(team): Path<String>,
    form: Form,
) -> PageResult {
    let result = add(&admin_ctx, &team, &form).await;
    team_page::finish(&admin_ctx, &team, Tab::Members, &form, result).await
}

async fn add(admin_ctx: &AdminContext, team: &str, form: &Form) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let team =
        read(|consistency| ctx.service().team(admin, consistency, team)).await?.indexed.value;
    let address = &picker::resolve(ctx, "user", &form.text("user")).await?;

    let mut fields = Fields::new();
    let until = Change::set_or_keep(form.optional("team_until"));
    let team_dates = fields.dates("team_", form.optional("team_from").as_ref(), until.as_ref());
    let membership = MembershipRequest {
        team_dates: fields.finish(Some(team_dates))?,
        team: Change::Set(team.id.to_string()),
        ..MembershipRequest::default()
    };
    let wanted = &UserChange { membership, ..UserChange::default() };
    let write = form.write();

    let change = |service: Arc<Service>| async move {
        match service.enter_terms(admin, write, address, wanted.clone()).await {
            Err(Failure::NotFound("user")) => {
                Err(Failure::field("/user", "unknown_user", "nobody has this address"))
            }
            result => result,
        }
    };

    let with_name = |id, user| ctx.locale.t_with(id, &[("name", people::name(ctx, user).into())]);
    match &review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, value } => {
            let heading = Heading::new(Section::Teams, with_name("terms-team-of", &value.value));
            review::page(admin_ctx, form, heading, review).await
        }
        Reviewed::Saved { value, undo } => {
            let flash = Flash::new(with_name("terms-saved", &value.value));
            Ok(review::with_undo(flash, undo.clone()).at(ctx, &path(&team), "members"))
        }
    }
}
