//! The directory of members: search, filters, sorting and totals.

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::{
    accounts::wire::admin::{parse_role, parse_user_status},
    extract::address_in_query,
};
use mesto_booking::model::{Role, Space, User, UserStatus};
use mesto_booking::query::UserFilter;
use mesto_booking::values::TimeZoneName;
use mesto_service::Failure;
use mesto_service::shared::PersonSearch;
use mesto_service::use_cases::accounts::directory::earlier_start;
use mesto_service::use_cases::{DirectoryRange, ExportKind, MemberDirectory, SortKey, UserSearch};

use super::{PATH, bulk};
use crate::{
    PageResult,
    admin::{
        context::StaffContext,
        imports,
        layout::{Section, page},
        search,
    },
    shared::{
        calls::read,
        context::PageContext,
        dates,
        empty::empty_state,
        field::Field,
        ignored_parameters::IgnoredParams,
        links,
        table::{Sorting, pager},
    },
};

/// The number of members on one page.
pub(super) const PAGE: usize = 50;
const COLUMNS: [(&str, SortKey); 4] = [
    ("name", SortKey::Name),
    ("email", SortKey::Email),
    ("plan", SortKey::Plan),
    ("joined", SortKey::Joined),
];

#[derive(Default)]
struct Params {
    q: String,
    /// The start of an address, from an older link.
    email: String,
    plan: String,
    team: String,
    role: String,
    status: String,
    admitted: String,
    sort: String,
    offset: usize,
    ignored: IgnoredParams,
}

impl Params {
    fn parse(query: &str) -> Self {
        let mut params = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            let mut known = |label, is_known: bool| {
                let understood = is_known.then(|| value.to_string());
                params.ignored.known(label, &value, understood).unwrap_or_default()
            };

            match &*name {
                "q" => params.q = value.chars().take(PersonSearch::MAX_CHARS).collect(),
                "email" => params.email = address_in_query(value.trim()).to_lowercase(),
                "plan" => params.plan = value.to_string(),
                "team" => params.team = value.to_string(),
                "role" => params.role = known("user-role", parse_role(&value).is_some()),
                "status" => params.status = known("state", parse_user_status(&value).is_some()),
                "admitted" => params.admitted = known("admission", value.parse::<bool>().is_ok()),
                "sort" => params.sort = known("order", column(&value).is_some()),
                "offset" => {
                    params.offset = value.parse::<u32>().map_or(0, |offset| offset as usize);
                }
                _ => {}
            }
        }
        params
    }

    fn search(&self) -> UserSearch {
        let given = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
        UserSearch {
            customer_ref: None,
            filter: UserFilter {
                role: parse_role(&self.role),
                status: parse_user_status(&self.status),
                admitted: self.admitted.parse().ok(),
                email: given(&self.email),
            },
            words: PersonSearch::new(&self.q),
            plan: given(&self.plan),
            team: given(&self.team),
        }
    }

    fn url(&self) -> String {
        let pairs = [
            ("q", &self.q),
            ("email", &self.email),
            ("plan", &self.plan),
            ("team", &self.team),
            ("role", &self.role),
            ("status", &self.status),
            ("admitted", &self.admitted),
            ("sort", &self.sort),
        ];
        links::with_given(PATH, pairs.map(|(name, value)| (name, value.clone())))
    }
}

/// The column that a `sort` parameter names. A leading `-` means descending, and is ignored here.
fn column(sort: &str) -> Option<(&'static str, SortKey)> {
    let name = sort.trim_prefix('-');
    COLUMNS.into_iter().find(|(own, _)| *own == name)
}

pub(crate) async fn show(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    let StaffContext { ctx, staff, caller } = &staff_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;

    let mut params = Params::parse(&query.unwrap_or_default());
    let (sorted_column, sort) = column(&params.sort).unwrap_or(COLUMNS[0]);
    let descending = params.sort.starts_with('-');
    let window = DirectoryRange { sort, descending, offset: params.offset, limit: PAGE };

    // A filter by an unknown team or plan is dropped, and noted as ignored. Then the search runs
    // again.
    let found = loop {
        let search = params.search();
        match read(|consistency| service.directory(staff, consistency, &search, window)).await {
            Err(Failure::NotFound("team")) if search.team.is_some() => {
                params.ignored.note("team", &std::mem::take(&mut params.team));
            }
            Err(Failure::NotFound(_)) if search.plan.is_some() => {
                params.ignored.note("membership-plan", &std::mem::take(&mut params.plan));
            }
            found => break found.map_err(super::hidden)?,
        }
    };

    let directory = &found.indexed.value;
    let url = params.url();
    let spaces = staff_ctx.spaces().await?;
    let customers = search::customer_links(&staff_ctx, &params.q).await?;
    let is_admin = caller.role == Role::Admin;
    let sorting = Sorting { url: &url, column: sorted_column, descending };

    let main = html! {
        div.page-head {
            h1 { (locale.t("admin-users")) }
            (totals(ctx, directory))
            @if is_admin {
                a.button.small href=(super::new_member::PATH) { (locale.t("new-member")) }
                a.button.small.main href="/admin/invites" { (locale.t("invite-make-title")) }
            }
        }

        (filters(ctx, &params, directory))
        div #results {
            (params.ignored.show(locale))
            (customers)
            @if !directory.complete { p.alert { (locale.t("people-incomplete")) } }
            @if directory.rows.is_empty() {
                (empty_state(ctx, "empty-filtered", &[(PATH, "empty-clear-filters")]))
            } @else {
                form method="post" action=(PATH) data-send {
                    (ctx.hidden_fields())
                    (table(ctx, directory, sorting, &spaces, is_admin))
                    @if is_admin { (bulk::bar(ctx, &directory.plans)) }
                }
                (pager(ctx, &url, params.offset, PAGE, directory.found))
            }
        }

        @if is_admin && directory.totals.all == 1 {
            (empty_state(
                ctx,
                "empty-members",
                &[
                    ("/admin/imports/members", "import-members"),
                    ("/admin/invites", "setup-invite"),
                ],
            ))
        }
        @if is_admin { (imports::file_links(ctx, ExportKind::Members, &[])) }
    };

    Ok(page(ctx, Section::Users, locale.t("admin-users"), &main).as_of(&found).show(ctx))
}

fn totals(ctx: &PageContext, directory: &MemberDirectory) -> Html {
    let totals = directory.totals;
    let without_plan = if directory.plans.is_empty() { 0 } else { totals.without_plan };
    let parts = [
        ("people-total", totals.all, ""),
        ("people-without-plan", without_plan, "?plan=none"),
        ("people-strangers", totals.strangers, "?admitted=false"),
        ("people-suspended", totals.suspended, "?status=disabled"),
    ];
    html! {
        p.links.totals {
            @for (id, count, query) in parts.into_iter().filter(|(_, count, _)| *count > 0) {
                a href={ (PATH) (query) } { (ctx.locale.t_with(id, &[("count", count.into())])) }
            }
        }
    }
}

fn filters(ctx: &PageContext, params: &Params, directory: &MemberDirectory) -> Html {
    let locale = &ctx.locale;
    let any = || std::iter::once((String::new(), locale.t("any")));
    let options = |family: &str, names: [&str; 3]| {
        let word = |name: &str| locale.t(&format!("{family}-{}", name.replace('_', "-")));
        any().chain(names.map(|name| (name.to_owned(), word(name))))
    };

    let plans = directory.plans.iter().map(|plan| (plan.id.to_string(), plan.name.to_string()));
    let plans = any().chain(plans).chain([("none".to_owned(), locale.t("membership-no-plan"))]);
    let teams = directory.teams.iter().map(|team| (team.id.to_string(), team.name.to_string()));
    let teams = any().chain(teams).chain([("none".to_owned(), locale.t("team-no-team"))]);
    let typed = if params.q.is_empty() { &params.email } else { &params.q };

    let search = Field::input("search", "q", locale.t("picker-placeholder"))
        .value(typed)
        .attribute("maxlength", PersonSearch::MAX_CHARS)
        .class("search");
    let plan = Field::select("plan", locale.t("membership-plan"), plans, &params.plan);
    let team = Field::select("team", locale.t("team"), teams, &params.team);
    let roles = options("role", ["member", "front_desk", "admin"]);
    let role = Field::select("role", locale.t("user-role"), roles, &params.role);
    let statuses = options("account", ["active", "disabled", "erased"]);
    let status = Field::select("status", locale.t("state"), statuses, &params.status);
    let standings = [("true", "people-admitted"), ("false", "people-not-admitted")];
    let standings = any().chain(standings.map(|(value, id)| (value.to_owned(), locale.t(id))));
    let admitted = Field::select("admitted", locale.t("admission"), standings, &params.admitted);

    html! {
        form.filter.compact method="get" action=(PATH) data-updates="results" {
            (search.show(ctx, None))
            @if !directory.plans.is_empty() { (plan.show(ctx, None)) }
            @if !directory.teams.is_empty() { (team.show(ctx, None)) }
            (role.show(ctx, None))
            (status.show(ctx, None))
            @if directory.totals.strangers > 0 || !params.admitted.is_empty() { (admitted.show(ctx, None)) }
            @if !params.sort.is_empty() { input type="hidden" name="sort" value=(params.sort); }
            button.show { (locale.t("show")) }
        }
    }
}

fn table(
    ctx: &PageContext,
    directory: &MemberDirectory,
    sorting: Sorting<'_>,
    spaces: &[Space],
    can_select: bool,
) -> Html {
    let locale = &ctx.locale;
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let zone = spaces.first().map_or(&utc, |space| &space.details.time_zone);
    let is_selectable = |user: &User| user.status != UserStatus::Erased;
    let selectable = directory.rows.iter().filter(|(user, _)| is_selectable(user));
    let selectable_ids: Vec<String> = selectable.map(|(user, _)| user.id.to_string()).collect();

    html! {
        div.scroll {
            table.dense.directory {
                thead {
                    tr {
                        @if can_select {
                            td.select {
                                input type="checkbox" name="users" value=(selectable_ids.join(" "))
                                    data-select-all aria-label=(locale.t("people-select-all"));
                            }
                        }
                        (sorting.heading("name", &locale.t("name")))
                        (sorting.heading("email", &locale.t("email")))
                        th scope="col" { (locale.t("phone")) }
                        (sorting.heading("plan", &locale.t("membership-plan")))
                        th scope="col" { (locale.t("state")) }
                        (sorting.heading("joined", &locale.t("user-since")))
                    }
                }

                tbody {
                    @for (user, needs_invitation) in &directory.rows {
                        @let name = super::name(ctx, user);
                        @let registered = dates::local_date(user.created_at, zone);
                        @let joined = earlier_start(user).map_or(registered, |day| day.date);
                        tr id=(user.id) {
                            @if can_select {
                                td.select {
                                    @if is_selectable(user) {
                                        input type="checkbox" name="users" value=(user.id)
                                            aria-label=(name);
                                    }
                                }
                            }
                            th scope="row" {
                                a.user-text href=(super::path(user)) { (name) }
                                @if user.role != Role::Member {
                                    " "
                                    span.tag { (super::role(ctx, user.role, spaces)) }
                                }
                            }
                            td { @if let Some(email) = &user.email { (email) } }
                            td.minor { @if let Some(phone) = user.phone.as_ref() { (phone) } }
                            td {
                                @if user.plan.is_some() {
                                    (super::plan_name(
                                        ctx,
                                        &user.plan.map_or_default(|id| id.to_string()),
                                        &directory.plans,
                                    ))
                                }
                                @if user.team().is_some() {
                                    " "
                                    span.tag.user-text {
                                        (super::team_name(ctx, user.team(), &directory.teams))
                                    }
                                }
                            }
                            td { (super::status(ctx, user, *needs_invitation)) }
                            td.minor { time datetime=(joined) { (joined) } }
                        }
                    }
                }
            }
        }
    }
}
