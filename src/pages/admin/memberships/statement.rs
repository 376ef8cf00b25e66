//! Month's end: each member's or team's allowances against their use, and one member's month down to the bookings.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_booking::text::Name;
use mesto_booking::{
    ids::TeamId,
    memberships::{
        allowance::Unit,
        charges::{Cover, Source},
        month::Booked,
    },
    statistics::Month,
};
use mesto_service::{
    exports::Subject,
    memberships::{
        statement::{Line, MemberBookings, MemberStatement, Overage, TeamStatement},
        usage::Used,
    },
    text::PersonSearch,
};

use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        imports,
        layout::{Section, page},
        people,
    },
    memberships::{
        allowances::{amount, describe, kinds, quantity},
        booked_kinds, kind_name, month_links, month_name,
    },
    shared::{
        calls::read, context::PageContext, ignored_parameters::IgnoredParams, links,
        locale::Locale, table::pager,
    },
};

const PATH: &str = "/admin/statement";
const PAGE: usize = 100;

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let (service, locale, query) = (ctx.service(), &ctx.locale, query.unwrap_or_default());
    let value = |name| links::parameter(&query, name).unwrap_or_default();
    let mut ignored = IgnoredParams::default();
    let month = ignored.known("usage-month", &value("month"), value("month").parse().ok());
    let team: Option<TeamId> = ignored.known("team", &value("team"), value("team").parse().ok());
    let (by_team, offset) = (
        value("by") == "team",
        value("offset").parse::<u32>().map_or(0, |it| it as usize),
    );
    let typed: String = value("q").chars().take(PersonSearch::MAX_CHARS).collect();
    let found = read(|consistency| service.statement(admin, consistency, month)).await?;
    let (statement, search) = (&found.indexed.value, PersonSearch::new(&typed));
    let month = statement.month;

    let is_of_team = |it: &&MemberStatement| {
        team.is_none_or(|team| {
            it.terms.team == Some(team)
                || it
                    .lines
                    .iter()
                    .any(|line| line.key.source == Source::Team(team))
        })
    };
    let is_found = |it: &&MemberStatement| {
        search.matches(&[
            it.user.name(),
            it.user.email.as_ref().map_or("", |it| it.as_str()),
        ])
    };
    let members = Vec::from_iter(statement.members.iter().filter(is_of_team).filter(is_found));
    let teams = Vec::from_iter(
        statement
            .teams
            .iter()
            .filter(|it| search.matches(&[it.name.as_str()])),
    );
    let (count, total) = if by_team {
        (
            teams.len(),
            totals(locale, teams.iter().map(|it| (&it.used, &it.lines[..]))),
        )
    } else {
        (
            members.len(),
            totals(locale, members.iter().map(|it| (&it.used, &it.lines[..]))),
        )
    };
    let of_month = links::with_query(PATH, [("month", month.to_string())]);
    let filters = [
        ("by", value("by")),
        ("team", team.map(|it| it.to_string()).unwrap_or_default()),
    ];
    let url = links::with_given(
        PATH,
        [("month", month.to_string()), ("q", typed.clone())]
            .into_iter()
            .chain(filters.clone()),
    );
    let named = statement.teams.iter().find(|it| Some(it.id) == team);
    let title = format!("{}: {}", locale.t("statement"), month_name(locale, month));
    let headings = if by_team {
        ["team", "team-members"]
    } else {
        ["role-member", "statement-terms"]
    };
    let main = html! {
        div.page-head { h1 { (title) @if let Some(team) = named { " " small.user-text { (team.name) } } } (month_links(locale, &url, month)) }
        form.filter.compact method="get" action=(PATH) data-updates="results" {
            nav.tabs aria-label=(locale.t("statement")) {
                a href=(of_month) aria-current=[(!by_team && team.is_none()).then_some("true")] { (locale.t("statement-by-member")) }
                a href={ (of_month) "&by=team" } aria-current=[by_team.then_some("true")] { (locale.t("statement-by-team")) }
            }
            label.field.search { span { (locale.t("picker-placeholder")) } input type="search" name="q" value=(typed) autocomplete="off"; }
            label.field { span { (locale.t("usage-month")) } input type="month" name="month" value=(month) required pattern="[0-9]{4}-[0-9]{2}"; }
            @for (name, value) in filters.iter().filter(|(_, value)| !value.is_empty()) { input type="hidden" name=(name) value=(value); }
            button.show { (locale.t("show")) }
        }
        div #results {
            (ignored.show(locale))
            (imports::file_links(ctx, Subject::Statement, &[("month", month.to_string())]))
            @if let Some(team) = named { div.banner { div { (lines(locale, &team.lines)) } (overage(locale, Overage::of(&team.lines))) } }
            @if count == 0 { p.lead { (locale.t("empty-filtered")) } } @else {
                div.scroll tabindex="0" role="region" aria-label=(title) { table.dense.statement {
                    thead { tr { @for id in headings.into_iter().chain(["statement-overage", "statement-use", "statement-booked"]) { th scope="col" { (locale.t(id)) } } } }
                    tbody {
                        (total)
                        @if by_team { @for team in teams.iter().skip(offset).take(PAGE) { (team_row(locale, &of_month, team)) } }
                        @else { @for member in members.iter().skip(offset).take(PAGE) { (member_row(ctx, month, member)) } }
                    }
                } }
                (pager(ctx, &url, offset, PAGE, count))
            }
        }
        p.hint { (locale.t("statement-hint")) }
    };
    Ok(page(ctx, Section::Statement, locale.t("statement"), &main)
        .at_index(found.indexed.index, found.stale)
        .show(ctx))
}

fn totals<'a>(locale: &Locale, rows: impl Iterator<Item = (&'a Used, &'a [Line])>) -> Markup {
    let (mut used, mut all, mut count) = (Used::default(), Vec::new(), 0);
    for (own, lines) in rows {
        used.absorb(own);
        all.extend(lines);
        count += 1;
    }
    html! {
        tr.total { th scope="row" { (locale.t("statement-total")) " (" (count) ")" } td {} td { (overage(locale, Overage::of(all))) } td {} td { (booked_kinds(locale, &used)) } }
    }
}

fn overage(locale: &Locale, overage: Overage) -> Markup {
    let parts = [(Unit::Days, overage.days), (Unit::Hours, overage.minutes)];
    html! { @for (unit, over) in parts.into_iter().filter(|(_, over)| *over > 0) { span.tag.bad { "+" (quantity(locale, unit, over)) } " " } }
}

/// Such as "Desks: 8 days of 10 days", or "Rooms (team): 3 h" for a share.
fn lines(locale: &Locale, lines: &[Line]) -> Markup {
    html! {
        @for line in lines { div {
            @let (name, used) = (kinds(locale, line.key.kinds), quantity(locale, line.key.unit, line.used));
            @if let Some(allowance) = &line.allowance { (name) ": " (used) " / " (amount(locale, allowance)) }
            @else { (name) " (" (locale.t(&format!("allowance-of-{}", line.key.source.name()))) "): " (used) }
        } }
    }
}

fn member_row(ctx: &PageContext, month: Month, member: &MemberStatement) -> Markup {
    let locale = &ctx.locale;
    let terms = Vec::from_iter(member.plan.iter().chain(&member.team).map(Name::as_str));
    html! {
        tr id=(member.user.id) {
            th scope="row" { a.user-text href={ (PATH) "/" (member.user.id) "?month=" (month) } { (people::name(ctx, &member.user)) } }
            td.user-text { (terms.join(" · ")) }
            td { (overage(locale, Overage::of(&member.lines))) }
            td { (use_of(locale, member)) }
            td { (booked_kinds(locale, &member.used)) }
        }
    }
}

fn use_of(locale: &Locale, member: &MemberStatement) -> Markup {
    html! {
        (lines(locale, &member.lines))
        @for pass in &member.passes_given { div { (locale.t_with("statement-pass-given", &[("pass", describe(locale, &pass.allowance).into())])) } }
    }
}

fn team_row(locale: &Locale, of_month: &str, team: &TeamStatement) -> Markup {
    html! {
        tr id=(team.id) {
            th scope="row" { a.user-text href={ (of_month) "&team=" (team.id) } { (team.name) } }
            td { (team.members) }
            td { (overage(locale, Overage::of(&team.lines))) }
            td { (lines(locale, &team.lines)) }
            td { (booked_kinds(locale, &team.used)) }
        }
    }
}

pub(crate) async fn show_member(
    admin_ctx: AdminContext,
    Path(user): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let locale = &ctx.locale;
    let month =
        links::parameter(&query.unwrap_or_default(), "month").and_then(|it| it.parse().ok());
    let found = read(|consistency| {
        ctx.service()
            .member_statement(admin, consistency, &user, month)
    })
    .await?;
    let MemberBookings {
        month,
        statement,
        bookings,
        days,
    } = &found.indexed.value;
    let name = people::name(ctx, &statement.user);
    let mut dates = Vec::from_iter(
        bookings
            .iter()
            .flat_map(|it| Booked::from(&it.details.booking).days_in(*month))
            .map(|(date, _)| date),
    );
    dates.extend(days.iter().map(|day| day.date));
    dates.sort_unstable();
    dates.dedup();
    let main = html! {
        div.page-head { h1.user-text { (people::link(ctx, &statement.user)) } (month_links(locale, &format!("{PATH}/{}", statement.user.id), *month)) }
        section.card { dl.facts {
            @if let Some(plan) = &statement.plan { dt { (locale.t("membership-plan")) } dd.who { (plan) } }
            @if let Some(team) = &statement.team { dt { (locale.t("team")) } dd.who { (team) } }
            dt { (locale.t("statement-use")) } dd.who { (use_of(locale, statement)) (overage(locale, Overage::of(&statement.lines))) }
            dt { (locale.t("statement-booked")) } dd.who { (booked_kinds(locale, &statement.used)) }
        } }
        @if dates.is_empty() { p.lead { (locale.t("usage-none")) } } @else {
            div.scroll tabindex="0" role="region" aria-label=(locale.t("admin-bookings")) { table.dense.statement {
                thead { tr { @for id in ["date", "admin-bookings", "statement-charged"] { th scope="col" { (locale.t(id)) } } } }
                tbody { @for date in dates { tr {
                    th scope="row" { (locale.short_date(date)) }
                    td { @for details in bookings.iter().map(|it| &it.details) {
                        @let booking = &details.booking;
                        @for (_, part) in Booked::from(booking).days_in(*month).filter(|(own, _)| *own == date) { div {
                            a href={ "/bookings/" (booking.id) } { (details.desk_label) } " " (locale.span(part, &details.time_zone))
                            @if booking.is_guest() { " " span.tag { (locale.t("guest")) } }
                            @if booking.released_at.is_some() { " " span.tag.bad { (locale.t("kind-no-show")) } }
                        } }
                    } }
                    td { @for day in days.iter().filter(|day| day.date == date) { @for charge in &day.charges { div {
                        @let unit = charge.allowance.unit;
                        (kind_name(locale, charge.kind)) ": " (quantity(locale, unit, if unit == Unit::Days { 1 } else { charge.minutes })) " "
                        @if charge.cover == Cover::Included { span.tag.free { (locale.t(&format!("allowance-of-{}", charge.allowance.source.name()))) } }
                        @else { span.tag.bad { (locale.t("statement-overage")) } }
                        @if day.person > 0 { " " span.tag { (locale.t("guest")) } }
                    } } } }
                } } }
            } }
        }
        p { a href={ (PATH) "?month=" (month) } { (locale.t("statement")) } }
    };
    Ok(page(ctx, Section::Statement, name, &main)
        .at_index(found.indexed.index, found.stale)
        .show(ctx))
}
