//! The page of usage by member and month, and its CSV download.

use axum::{extract::RawQuery, response::IntoResponse};
use maud::{Html, html};
use mesto_api::{reports::wire::csv::Dialect, statements::wire::usage::download};
use mesto_booking::model::DeskKind;
use mesto_booking::values::{MINUTE_MS, Month, UserId};
use mesto_service::Consistency;
use mesto_service::shared::PersonSearch;
use mesto_service::use_cases::{ExportKind, MemberUsage};

use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        imports,
        layout::{Section, page},
        typed_dates,
    },
    memberships::{kind_name, lines, month_name},
    shared::{
        calls::{all_spaces, read},
        context::PageContext,
        field::Field,
        ignored_parameters::IgnoredParams,
        links,
        table::pager,
    },
};

const PAGE: usize = 100;

/// The filters and the offset in the query string.
#[derive(Default)]
struct Params {
    month: Option<Month>,
    space: Option<String>,
    q: String,
    offset: usize,
    ignored: IgnoredParams,
}

impl Params {
    fn parse(query: Option<&str>) -> Self {
        let mut params = Self::default();
        for (name, value) in form_urlencoded::parse(query.unwrap_or("").as_bytes()) {
            match &*name {
                "month" => {
                    let month = typed_dates::month(&value);
                    params.month = params.ignored.known("usage-month", &value, month);
                }
                "space" if !value.is_empty() => params.space = Some(value.into_owned()),
                "q" => params.q = value.chars().take(PersonSearch::MAX_CHARS).collect(),
                "offset" => params.offset = value.parse().unwrap_or(0),
                _ => {}
            }
        }
        params
    }
}

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let params = Params::parse(query.as_deref());
    let space = params.space.as_deref();

    let found = read(|consistency| service.usage(admin, consistency, params.month, space)).await?;
    let usage = &found.indexed.value;
    let spaces = all_spaces(ctx).await?.indexed.value;

    let named =
        spaces.iter().map(|space| (space.details.slug.to_string(), space.details.name.to_string()));
    let space_options = [(String::new(), locale.t("membership-all"))].into_iter().chain(named);
    let space = space.unwrap_or("");
    let pairs = [("month", usage.statement.month.to_string()), ("space", space.to_owned())];
    let title = format!("{}: {}", locale.t("usage"), month_name(locale, usage.statement.month));

    let search = PersonSearch::new(&params.q);
    let members: Vec<_> = usage
        .members
        .iter()
        .filter(|member| search.matches(&[member.name(), member.email()]))
        .collect();
    let url =
        links::with_given("/admin/usage", pairs.iter().cloned().chain([("q", params.q.clone())]));

    let main = html! {
        div.page-head {
            h1 { (title) }
            a.button.small href={ (super::PATH) "?month=" (usage.statement.month) } {
                (locale.t("statement"))
            }
        }
        (imports::file_links(ctx, ExportKind::Usage, &pairs))

        form.filter method="get" action="/admin/usage" {
            (typed_dates::month_field("month", locale.t("usage-month"), usage.statement.month)
                .show(ctx, None))
            (Field::select("space", locale.t("space"), space_options, space).show(ctx, None))
            (Field::input("search", "q", locale.t("picker-placeholder"))
                .value(&params.q)
                .show(ctx, None))
            button { (locale.t("show")) }
        }

        (params.ignored.show(locale))
        @if usage.members.is_empty() {
            p.lead { (locale.t("usage-none")) " " (locale.t("empty-usage")) }
        }
        @else {
            div.scroll tabindex="0" role="region" aria-label=(title) {
                table.dense.usage {
                    thead {
                        tr {
                            th scope="col" { (locale.t("role-member")) }
                            th scope="col" { (locale.t("membership-plan")) }
                            @for kind in DeskKind::ALL {
                                th scope="col" { (kind_name(locale, kind)) }
                            }
                            th scope="col" { (locale.t("usage-guests")) }
                            th scope="col" { (locale.t("usage-upcoming")) }
                            th scope="col" { (locale.t("statement-overage")) }
                        }
                    }
                    tbody {
                        @for member in members.iter().skip(params.offset).take(PAGE) {
                            (row(ctx, member))
                        }
                    }
                }
            }
            (pager(ctx, &url, params.offset, PAGE, members.len()))
        }
        p.hint { (locale.t("usage-hint")) }
    };

    Ok(page(ctx, Section::Usage, locale.t("usage"), &main).as_of(&found).show(ctx))
}

fn row(ctx: &PageContext, member: &MemberUsage) -> Html {
    let locale = &ctx.locale;
    let time = |minutes: u64| match minutes {
        0 => "–".to_owned(),
        _ => locale.length(minutes * MINUTE_MS),
    };
    let used = &member.used;

    html! {
        tr {
            th scope="row" {
                // Bookings without a member: of guests without a host, or made anonymous after the
                // retention period.
                @if member.id == UserId::NOBODY {
                    (locale.t("usage-no-member"))
                }
                @else {
                    a.user-text href={ "/admin/users/" (member.id) } {
                        (lines::name_or_erased(
                            locale,
                            if member.name().is_empty() { member.email() } else { member.name() },
                        ))
                    }
                }
                @if !member.name().is_empty() && member.name() != member.email() {
                    " "
                    span.fine { (member.email()) }
                }
            }
            td { (member.plan.as_ref().map_or("–", |plan| plan.as_str())) }
            @for kind in DeskKind::ALL { td { (time(used.own_minutes(kind))) } }
            td { (time(DeskKind::ALL.map(|kind| used.guest_minutes(kind)).iter().sum())) }
            td { (time(used.upcoming_minutes())) }
            td { (lines::overage(locale, member.overage())) }
        }
    }
}

/// The usage as a CSV file.
pub(crate) async fn file(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let Params { month, space, .. } = Params::parse(query.as_deref());
    let usage =
        ctx.service().usage(admin, Consistency::Linearizable, month, space.as_deref()).await?;
    let separator = ctx.locale.csv_separator();
    Ok(download(&usage, Dialect::Spreadsheet { separator }).into_response())
}
