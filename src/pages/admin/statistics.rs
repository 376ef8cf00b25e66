//! The usage statistics page: bar charts, each with a table and a CSV download.

mod recent_days;

use axum::{
    extract::{Path, RawQuery},
    http::{HeaderValue, header},
    response::IntoResponse,
};
use maud::{Html, html};
use mesto_api::reports::wire::csv::{Dialect, Table, csv};
use mesto_booking::Instant;
use mesto_booking::model::{DeskKind, LEAD_HOURS};
use mesto_booking::values::Month;
use mesto_service::shared::MAX_ANALYTICS_MONTHS;
use mesto_service::use_cases::reports::analytics::permille;
use mesto_service::use_cases::{Analytics, AnalyticsQuery, Utilisation};
use mesto_service::{Consistency, Failure};

use super::{
    context::AdminContext,
    layout::{Section, page},
    typed_dates,
};
use crate::{
    PageResult,
    shared::{
        calls::read, dates, field::Field, i18n, ignored_parameters::IgnoredParams, links,
        locale::Locale,
    },
};

/// The default number of months to show.
const MONTHS_SHOWN: u32 = 6;
/// The most desks in the table.
const DESKS_SHOWN: usize = 15;
/// The width of a bar with the room around it, in units of the drawing.
const BAR_STEP: usize = 48;
/// The height of the tallest bar, in units of the drawing.
const BAR_HEIGHT: u64 = 150;

/// A bar of a chart: its label, the text below the label, its height and its formatted value.
struct Bar {
    name: String,
    under: Option<String>,
    value: u64,
    formatted: String,
}

/// Parses the months that a URL requests. Invalid input falls back to the last half year.
fn parse_query(query: &str, this_month: Month) -> (AnalyticsQuery, Table, IgnoredParams) {
    let mut from = None;
    let mut to = None;
    let mut table = Table::Desks;
    let mut kind = None;
    let mut ignored = IgnoredParams::default();
    for (name, value) in form_urlencoded::parse(query.as_bytes()) {
        match &*name {
            "from" => from = ignored.known("month-from", &value, typed_dates::month(&value)),
            "to" => to = ignored.known("month-to", &value, typed_dates::month(&value)),
            "kind" => kind = ignored.known("desk-kind", &value, value.parse().ok()),
            "table" => table = Table::named(&value).unwrap_or(Table::Desks),
            _ => {}
        }
    }

    let months_max = u32::try_from(MAX_ANALYTICS_MONTHS).unwrap_or(u32::MAX);
    let back =
        |month: Month, months: u32| Month::from_number(month.number().saturating_sub(months));
    let to = to.unwrap_or(this_month);
    let asked: Month = from.unwrap_or_else(|| back(to, MONTHS_SHOWN - 1));
    let from = asked.min(to).max(back(to, months_max - 1));
    if from != asked {
        ignored.note("month-from", &asked.to_string());
    }

    let wanted = AnalyticsQuery { from, to, hall: None, zone: None, kind };
    (wanted, table, ignored)
}

/// The current month in a space's time zone.
async fn this_month(admin_ctx: &AdminContext, space: &str) -> Result<Month, Failure> {
    let service = admin_ctx.ctx.service();
    let whole =
        read(|consistency| service.exported_space(&admin_ctx.admin, consistency, space)).await?;
    let zone = &whole.indexed.value.space.details.time_zone;
    let now = Instant::from_ms(service.now_ms());
    Ok(Month::of(dates::local_date(now, zone)))
}

pub(crate) async fn show(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let (wanted, _, ignored) =
        parse_query(query.as_deref().unwrap_or(""), this_month(&admin_ctx, &space).await?);
    let service = ctx.service();
    let mut read =
        read(|consistency| service.analytics(admin, consistency, &space, &wanted)).await?;
    read.indexed.value.sort_by_name();
    let analytics = &read.indexed.value;

    let locale = &ctx.locale;
    let title = locale.t("menu-reports");
    let spaces = crate::shared::calls::all_spaces(ctx).await?.indexed.value;
    let details = &analytics.space.details;
    let path = format!("/admin/spaces/{}/statistics", details.slug);

    let recent_days = recent_days::card(&admin_ctx, &analytics.space).await?;

    let kind_option =
        |kind: &DeskKind| (kind.name().to_owned(), locale.t_of("desk-kinds", *kind, &[]));
    let all_kinds = (String::new(), locale.t("desk-kinds-all"));
    let kinds = std::iter::once(all_kinds).chain(analytics.kinds.iter().map(kind_option));
    let chosen_kind = wanted.kind.map_or("", DeskKind::name);
    let kind = Field::select("kind", locale.t("desk-kind"), kinds, chosen_kind);

    let main = html! {
        div.page-head {
            h1 {
                (title) " "
                small { a href={ "/admin/spaces/" (details.slug) } { (details.name) } }
            }
            (super::layout::space_tabs(ctx, &spaces, analytics.space.id, |slug| {
                format!("/admin/spaces/{slug}/statistics")
            }))
        }

        (recent_days)

        form.filter method="get" action=(path) {
            (typed_dates::month_field("from", locale.t("month-from"), wanted.from).show(ctx, None))
            (typed_dates::month_field("to", locale.t("month-to"), wanted.to).show(ctx, None))
            @if analytics.kinds.len() > 1 { (kind.show(ctx, None)) }
            button { (locale.t("show")) }
        }

        (ignored.show(locale))
        (totals(locale, &analytics.total))
        (charts(locale, analytics, &path))
        p.hint { (locale.t("statistics-how")) }
    };

    Ok(page(ctx, Section::Statistics, title, &main).as_of(&read).show(ctx))
}

/// Formats a share in permille as a percentage with one decimal, or as a dash if there is none.
fn percent(locale: &Locale, share: Option<u64>) -> String {
    let Some(permille) = share else {
        return "–".to_owned();
    };
    let whole = (permille / 10).to_string();
    let tenths = (permille % 10).to_string();
    locale.t_with("percent", &[("whole", whole.into()), ("tenths", tenths.into())])
}

/// Returns the label below a month's bar, with the year where a year begins.
fn month_name(locale: &Locale, month: Month, is_first: bool) -> (String, Option<String>) {
    let text = month.to_string();
    let (year, number) = text.split_once('-').unwrap_or((&text, "1"));
    let number = number.trim_start_matches('0');
    let under = (is_first || number == "1").then(|| year.to_owned());

    // In some languages, a month has another form when no day stands before it.
    let alone = i18n::translate_if_known(locale.language, &format!("month-{number}-alone"));
    let name = alone.unwrap_or_else(|| locale.t(&format!("month-{number}-short")));
    (name, under)
}

/// A bar for a share. Its height is in millionths and at least one, so that a small share is not
/// taken for none.
fn share(locale: &Locale, name: String, part: u64, whole: u64) -> Bar {
    let rounded = permille(part, whole);
    let formatted = match rounded {
        Some(0) if part > 0 => format!("< {}", percent(locale, Some(1))),
        rounded => percent(locale, rounded),
    };
    // Time booked outside the current opening hours has no percentage, but still gets a bar.
    let value = part.saturating_mul(1_000_000).checked_div(whole);
    Bar { name, under: None, value: value.unwrap_or(0).max(part.min(1)), formatted }
}

fn totals(locale: &Locale, total: &Utilisation) -> Html {
    let fact = |id: &str, value: String| html! { div { dt { (locale.t(id)) } dd { (value) } } };
    html! {
        dl.facts.strip {
            (fact("stat-bookings", total.counts.bookings.to_string()))
            (fact("stat-hours", (total.counts.minutes / 60).to_string()))
            (fact("stat-occupancy", percent(locale, total.occupancy_permille())))
            (fact("stat-cancelled", percent(locale, total.cancelled_permille())))
            (fact("stat-no-shows", percent(locale, total.no_show_permille())))
        }
    }
}

fn charts(locale: &Locale, analytics: &Analytics, path: &str) -> Html {
    let share = |name: String, part: u64, whole: u64| share(locale, name, part, whole);
    let months = analytics.months.iter().enumerate().map(|(number, (month, usage))| {
        let (name, under) = month_name(locale, *month, number == 0);
        let bar = share(name, usage.counts.minutes, usage.open.all);
        Bar { under, ..bar }
    });

    let total = &analytics.total;
    let weekdays = (0..7).map(|day| {
        let name = locale.t(&format!("weekday-{}-short", day + 1));
        share(name, total.counts.by_weekday[day], total.open.by_weekday[day])
    });
    let hours = (0..24)
        .filter(|hour| total.open.by_hour[*hour] > 0 || total.counts.by_hour[*hour] > 0)
        .map(|hour| share(format!("{hour}"), total.counts.by_hour[hour], total.open.by_hour[hour]));
    let leads = total.counts.leads.iter().enumerate().map(|(number, count)| Bar {
        name: lead(locale, number),
        under: None,
        value: u64::from(*count),
        formatted: count.to_string(),
    });

    let zones = analytics.zones.iter().map(|zone| {
        let name = match &zone.zone {
            Some((_, name)) => format!("{}, {name}", zone.hall_name),
            None => zone.hall_name.to_string(),
        };
        share(name, zone.usage.counts.minutes, zone.usage.open.all)
    });

    let link = |table: &str| {
        let pairs = [
            ("from", analytics.from.to_string()),
            ("to", analytics.to.to_string()),
            ("table", table.to_owned()),
        ];
        let kind = analytics.kind.map(|kind| ("kind", kind.name().to_owned()));
        links::with_query(&format!("{path}.csv"), pairs.into_iter().chain(kind))
    };

    html! {
        div.cards.charts {
            (chart(locale, "stat-by-month", &months.collect::<Vec<_>>(), &link("months")))
            (chart(locale, "stat-by-weekday", &weekdays.collect::<Vec<_>>(), &link("weekdays")))
            (chart(locale, "stat-by-hour", &hours.collect::<Vec<_>>(), &link("hours")))
            (chart(locale, "stat-by-lead", &leads.collect::<Vec<_>>(), &link("lead_times")))
        }
        (horizontal_chart(locale, "stat-by-zone", &zones.collect::<Vec<_>>(), &link("zones")))
        (horizontal_chart(
            locale,
            "stat-by-desk",
            &desks(locale, analytics).collect::<Vec<_>>(),
            &link("desks"),
        ))
    }
}

/// Desks, the most used first.
fn desks(locale: &Locale, analytics: &Analytics) -> impl Iterator<Item = Bar> {
    let mut desks: Vec<_> = analytics.desks.iter().collect();
    desks.sort_by_key(|desk| std::cmp::Reverse(desk.usage.counts.minutes));
    desks.into_iter().take(DESKS_SHOWN).map(|usage| {
        let name = usage.desk.label.to_string();
        let usage = &usage.usage;
        share(locale, name, usage.counts.minutes, usage.open.all)
    })
}

/// Returns the label of a lead time bucket.
fn lead(locale: &Locale, number: usize) -> String {
    let length = |hours: u64| match hours {
        hours if hours < 48 => format!("{hours} {}", locale.t("unit-hour")),
        hours => format!("{} {}", hours / 24, locale.t("unit-day")),
    };
    match number {
        0 => locale.t("lead-after"),
        number if number <= LEAD_HOURS.len() => format!("< {}", length(LEAD_HOURS[number - 1])),
        _ => format!("≥ {}", length(LEAD_HOURS[LEAD_HOURS.len() - 1])),
    }
}

/// Renders a bar chart, and the same data as a table.
fn chart(locale: &Locale, id: &str, bars: &[Bar], csv: &str) -> Html {
    if bars.iter().all(|bar| bar.value == 0) {
        return html! { section.card { h2 { (locale.t(id)) } p.fine { (locale.t("stat-none")) } } };
    }

    let tallest = bars.iter().map(|bar| bar.value).max().unwrap_or(0).max(1);
    let width = BAR_STEP * bars.len().max(10);
    let baseline = BAR_HEIGHT + 20;

    html! {
        figure.card.chart {
            figcaption { h2 { (locale.t(id)) } }
            div.bars tabindex="0" {
                svg width=(width) viewBox=(format!("0 0 {width} {}", baseline + 36)) role="img"
                    aria-label={ (locale.t(id)) ". " (locale.t("stat-table-below")) }
                {
                    line x1="0" x2=(width) y1=(baseline) y2=(baseline) {}
                    @for (number, bar) in bars.iter().enumerate() {
                        @let height = bar.value * BAR_HEIGHT / tallest;
                        @let top = baseline - height;
                        @let middle = number * BAR_STEP + BAR_STEP / 2;
                        rect x=(middle - 15) y=(top) width="30" height=(height) rx="4" {}
                        // Empty bars have no number, or their zeros would drown the others.
                        @if bar.value > 0 {
                            text x=(middle) y=(top - 6) {
                                (bar.formatted.trim_end_matches(['%', '\u{a0}']))
                            }
                        }
                        text x=(middle) y=(baseline + 17) { (bar.name) }
                        @if let Some(under) = &bar.under {
                            text.year x=(middle) y=(baseline + 32) { (under) }
                        }
                    }
                }
            }
            details { summary { (locale.t("stat-as-table")) } (rows(locale, id, bars)) }
            p.actions { a.button.small href=(csv) download { "CSV" } }
        }
    }
}

/// Renders horizontal bars, one a row, since there may be many with long names.
fn horizontal_chart(locale: &Locale, id: &str, bars: &[Bar], csv: &str) -> Html {
    html! {
        section.card.lying {
            h2 { (locale.t(id)) }
            @if bars.is_empty() {
                p { (locale.t("none-there")) }
            } @else {
                (rows(locale, id, bars))
            }
            p.actions { a.button.small href=(csv) download { "CSV" } }
        }
    }
}

fn rows(locale: &Locale, id: &str, bars: &[Bar]) -> Html {
    let tallest = bars.iter().map(|bar| bar.value).max().unwrap_or(0).max(1);

    html! {
        table.list {
            caption.vh { (locale.t(id)) }
            tbody {
                @for bar in bars {
                    tr {
                        th scope="row" {
                            (bar.name)
                            @if let Some(under) = &bar.under { " " (under) }
                        }
                        td { (bar.formatted) }
                        td aria-hidden="true" {
                            svg.lie viewBox="0 0 100 8" preserveAspectRatio="none" {
                                rect width=(bar.value * 100 / tallest) height="8" rx="2" {}
                            }
                        }
                    }
                }
            }
        }
    }
}

/// One of the tables as a file.
pub(crate) async fn file(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let (wanted, table, _) =
        parse_query(query.as_deref().unwrap_or(""), this_month(&admin_ctx, &space).await?);
    let service = ctx.service();
    let mut indexed = service.analytics(admin, Consistency::Linearizable, &space, &wanted).await?;
    indexed.value.sort_by_name();

    let separator = ctx.locale.csv_separator();
    let slug = &indexed.value.space.details.slug;
    let name = format!("{slug}-{}-{}-{}.csv", table.name(), wanted.from, wanted.to);

    let mut response =
        csv(&indexed.value, table, Dialect::Spreadsheet { separator }).into_response();
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/csv; charset=utf-8"));
    if let Ok(value) = HeaderValue::try_from(format!("attachment; filename=\"{name}\"")) {
        headers.insert(header::CONTENT_DISPOSITION, value);
    }
    Ok(response)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::locale::Language;
    use axum::http::{HeaderMap, Uri};

    fn month(text: &str) -> Month {
        text.parse().expect("a month")
    }

    #[test]
    fn invalid_months_default_to_the_last_half_year() {
        let this = month("2026-03");
        let asked = |query: &str| {
            let (wanted, ..) = parse_query(query, this);
            (wanted.from.to_string(), wanted.to.to_string())
        };
        let both = |from: &str, to: &str| (from.to_owned(), to.to_owned());
        assert_eq!(asked(""), both("2025-10", "2026-03"));
        assert_eq!(asked("from=x&to=y"), both("2025-10", "2026-03"));
        assert_eq!(asked("from=2026-02&to=2026-02"), both("2026-02", "2026-02"));
        assert_eq!(asked("from=2026-05&to=2026-02"), both("2026-02", "2026-02"));
        let (long, ..) = parse_query("from=1999-01&to=2026-02", this);
        assert_eq!(long.to.number() - long.from.number(), 23, "no more than the service takes");
    }

    #[test]
    fn a_tiny_share_still_has_a_bar() {
        let locale = Locale::of(&HeaderMap::new(), &Uri::from_static("/"));
        let bar = |part, whole| {
            let bar = share(&locale, String::new(), part, whole);
            (bar.value > 0, bar.formatted)
        };
        assert_eq!(bar(0, 60_000), (false, "0.0%".to_owned()));
        assert_eq!(bar(20, 60_000), (true, "< 0.1%".to_owned()));
        assert_eq!(bar(60, 60_000), (true, "0.1%".to_owned()));
        assert_eq!(bar(60, 0), (true, "–".to_owned()));
    }

    #[test]
    fn single_month_is_labelled_as_one_month() {
        let mut locale = Locale::of(&HeaderMap::new(), &Uri::from_static("/"));
        locale.language = Language::parse("ru").expect("a language");
        let name = |text| month_name(&locale, month(text), false).0;
        assert_eq!([name("2026-04"), name("2026-05")], ["апр", "май"]);
    }

    #[test]
    fn shares_are_shown_with_one_digit() {
        let mut locale = Locale::of(&HeaderMap::new(), &Uri::from_static("/"));
        assert_eq!(percent(&locale, Some(1_000)), "100.0%");
        assert_eq!(percent(&locale, None), "–");
        locale.language = Language::parse("ru").expect("a language");
        assert_eq!(percent(&locale, Some(7)), "0,7\u{a0}%");
    }
}
