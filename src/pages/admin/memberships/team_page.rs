//! A team's page: its people on a timeline, and a tab with the form that changes it.

use std::collections::BTreeSet;

use axum::extract::{Path, RawQuery};
use axum::response::Response;
use maud::{Html, html};
use mesto_booking::model::{Payer, Period, Team, User};
use mesto_booking::values::{LocalDate, Month};
use mesto_service::Failure;
use mesto_service::use_cases::{NamedBuyer, Owner, TeamMembers};

use super::teams::{self, RefusedForm, path};
use super::{allowances, dates};
use crate::PageResult;
use crate::admin::context::AdminContext;
use crate::admin::layout::{Section, page, sub_pages};
use crate::admin::people::{self, terms::Action};
use crate::admin::statements::invoice_now;
use crate::admin::statements::{billing, extras};
use crate::admin::timeline::{self, Bar, BarKind, Row, Window};
use crate::shared::locale::Locale;
use crate::shared::picker::Picker;
use crate::shared::{
    alert::alert, calls::read, context::PageContext, draft::Draft, form::Form, links,
};

pub(super) const MAX_LISTED_MEMBERS: usize = 100;
/// The others are only in the list below the drawing.
const MAX_DRAWN_MEMBERS: usize = 10;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Tab {
    Members,
    Details,
}

pub(crate) async fn show(
    admin_ctx: AdminContext,
    Path(team): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let tab = match links::parameter(&query.unwrap_or_default(), "tab").as_deref() {
        Some("details") => Tab::Details,
        _ => Tab::Members,
    };
    team_page(&admin_ctx, &team, tab, None).await
}

/// The response to a form of a tab, or that tab with the form's problem.
pub(super) async fn finish(
    admin_ctx: &AdminContext,
    team: &str,
    tab: Tab,
    form: &Form,
    result: Result<Response, Failure>,
) -> PageResult {
    match result {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            team_page(admin_ctx, team, tab, Some((form, &problem))).await
        }
    }
}

async fn team_page(
    admin_ctx: &AdminContext,
    name: &str,
    tab: Tab,
    sent: RefusedForm<'_>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let found =
        read(|consistency| service.team_members(admin, consistency, name, MAX_LISTED_MEMBERS));
    let found = found.await?;
    let people = &found.indexed.value;
    let team = &people.team;

    let content = match tab {
        Tab::Members => {
            let buyer = NamedBuyer::Team(team.id.to_string());
            let extras = extras::card(ctx, &(*admin).into(), &buyer).await?;
            let billing = billing::card(ctx, Payer::Team(team.id))?;
            html! {
                (terms_card(ctx, people))
                (members_card(ctx, people, sent))
                (super::desks::offices_card(ctx, team.id)?)
                (extras)
                (invoice_now::card(ctx, Payer::Team(team.id))?)
                (billing)
            }
        }
        Tab::Details => details(admin_ctx, team, sent).await?,
    };
    let tabs = [
        (path(team), "person-tab-membership", tab == Tab::Members),
        (format!("/admin/statement?team={}", team.id), "person-tab-statements", false),
        (format!("{}?tab=details", path(team)), "terms-team-details", tab == Tab::Details),
    ];

    // Only the team's own form has a name, and it shows its errors itself.
    let problem = sent.map(|(_, problem)| problem);
    let is_own_form = sent.is_some_and(|(form, _)| form.has("name"));
    let main = html! {
        div.page-head { h1.user-text { (team.name) } }
        (sub_pages(ctx, team.name.as_str(), tabs))
        @if !is_own_form { (alert(ctx, problem)) }
        div.tab-page { (content) }
    };

    Ok(page(ctx, Section::Teams, team.name.to_string(), &main)
        .as_of(&found)
        .status_of(problem)
        .show(ctx))
}

fn terms_card(ctx: &PageContext, people: &TeamMembers) -> Html {
    let locale = &ctx.locale;
    let team = &people.team;
    let today = ctx.service().latest_date();
    let last_day = team.dates.and_then(|dates| dates.until);
    let allowances = super::teams::allowances_in_words(ctx, team);

    html! {
        section.card #membership {
            div.card-head {
                div {
                    h2 { (locale.t("allowances")) }
                    p.fine {
                        @if allowances.is_empty() { (locale.t("team-no-allowances")) }
                        (allowances)
                    }
                }
                div.buttons {
                    a.button.small href={ (path(team)) "?tab=details" } {
                        (locale.t("terms-change-allowances"))
                    }
                    @if dates::are_offered(ctx) {
                        a.button.small href={ (path(team)) "/end" } { (locale.t("terms-end")) }
                    }
                }
            }
            (drawing(locale, people, today))

            @if let Some(last_day) = last_day {
                ul.rows.planned #planned {
                    li {
                        @if last_day >= today { span.tag { (locale.t("terms-planned")) } }
                        span.user-text { (locale.t("last-day")) ": " (locale.date(last_day)) }
                        form method="post" action={ (path(team)) "/keep" } data-send {
                            (ctx.hidden_fields())
                            button.small { (locale.t("team-withdraw")) }
                        }
                    }
                }
            }
        }
    }
}

/// The team's own dates, and those of its first members.
pub(super) fn drawing(locale: &Locale, people: &TeamMembers, today: LocalDate) -> Html {
    let team = &people.team;
    let period = team.dates.get().unwrap_or_default();
    let own = Bar { name: team.name.to_string(), period, kind: BarKind::Main };

    let mut rows = vec![Row { label: locale.t("team"), bars: vec![own] }];
    for (user, periods) in people.members.iter().take(MAX_DRAWN_MEMBERS) {
        let bar =
            |period: &Period| Bar { name: String::new(), period: *period, kind: BarKind::Other };
        rows.push(Row { label: user.name().to_owned(), bars: periods.iter().map(bar).collect() });
    }

    let periods = rows.iter().flat_map(|row| &row.bars).map(|bar| bar.period);
    let days: BTreeSet<_> = periods.flat_map(|period| period.until.or(period.from)).collect();
    let current = Month::of(today);
    timeline::draw(locale, &rows, Window::over(current.previous().unwrap_or(current), &days), today)
}

fn members_card(ctx: &PageContext, people: &TeamMembers, sent: RefusedForm<'_>) -> Html {
    let locale = &ctx.locale;
    let team = &people.team;
    let today = ctx.service().latest_date();

    let sent = sent.filter(|(form, _)| form.has("user"));
    let typed = sent.map_or_default(|(form, _)| form.text("user"));
    let picker = Picker { name: "user", label: locale.t("who"), value: &typed, required: true };

    html! {
        section.card #members {
            h2 { (locale.t_with("membership-members", &[("count", team.members.into())])) }
            ul.rows {
                @for (user, periods) in &people.members {
                    (member_row(ctx, team, user, periods, today))
                }
            }
            @if people.has_more {
                p { a href={ "/admin/users?team=" (team.id) } { (locale.t("team-all-members")) } }
            }

            details open[sent.is_some() || people.members.is_empty()] {
                summary { (locale.t("terms-add-member")) "…" }
                form.inline method="post" action={ (path(team)) "/members" } data-send {
                    (ctx.hidden_fields())
                    (picker.show(ctx, sent.map(|(_, problem)| problem)))
                    @if dates::are_offered(ctx) { (dates::fields(ctx, "team_", sent)) }
                    button { (locale.t("team-add")) }
                }
            }
        }
    }
}

fn member_row(
    ctx: &PageContext,
    team: &Team,
    user: &User,
    periods: &[Period],
    today: LocalDate,
) -> Html {
    let locale = &ctx.locale;
    let is_member = user.team() == Some(team.id);
    let is_manager = is_member && user.team.is_some_and(|membership| membership.is_manager);
    let has_left = !is_member && periods.iter().all(|period| period.ends_before(today));

    let role_label = locale.t(if is_manager { "team-unmake-manager" } else { "team-make-manager" });
    let remove_label = locale.t("team-remove");
    let removal = links::with_query(&Action::Team.path(user), [("team", String::new())]);

    html! {
        li id=(user.id) {
            span {
                (people::link(ctx, user))
                @if is_manager { " " span.tag { (locale.t("team-manager")) } }
                @if has_left { " " span.tag { (locale.t("team-has-left")) } }
                @if let Some(period) = periods.last() {
                    div.fine { (dates::in_words(locale, *period)) }
                }
            }

            div.buttons {
                @if is_member {
                    form method="post" action=(people::path(user)) data-send {
                        (ctx.hidden_fields())
                        input type="hidden" name="version" value=(user.version);
                        button.small name="manages_team"
                            value=(if is_manager { "no" } else { "yes" })
                            aria-label={ (role_label) ": " (user.name()) }
                        {
                            (role_label)
                        }
                    }
                }
                @if !has_left {
                    a.button.small href=(removal) aria-label={ (remove_label) ": " (user.name()) } {
                        (remove_label)
                    }
                }
            }
        }
    }
}

async fn details(
    admin_ctx: &AdminContext,
    team: &Team,
    sent: RefusedForm<'_>,
) -> Result<Html, Failure> {
    let AdminContext { ctx, caller, .. } = admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let places = read(|consistency| service.plan_places(caller, consistency)).await?;
    let pending = service.allowances_until_next_month(Owner::Team(team.id))?;
    let sent = sent.filter(|(form, _)| form.has("name"));

    Ok(html! {
        form.card.stack method="post" action=(path(team)) data-send {
            (Draft::new(ctx, sent).version("version", team.version))
            (teams::fields(ctx, Some(team), &places.indexed.value, sent))
            (allowances::pending_banner(&ctx.locale, pending))
            (allowances::start(ctx, sent))
            button.main { (locale.t("save")) }
        }
        form.card.stack method="post" action={ (path(team)) "/delete" } data-send {
            (ctx.hidden_fields())
            button.danger { (locale.t("team-delete")) }
        }
    })
}
