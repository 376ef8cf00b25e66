//! Month's end: the statement of a month by member or by team, and closing it.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js` and `staff.js`.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_booking::model::settings::{RetentionChange, USUAL_INVOICE_NAMES_DAYS};
use mesto_booking::model::statements::line::{Item, Line, Overage, Payer};
use mesto_booking::model::statements::used::Used;
use mesto_booking::values::format::Added;
use mesto_booking::values::gate;
use mesto_booking::values::ids::TeamId;
use mesto_booking::values::month::Month;
use mesto_booking::values::text::Name;
use mesto_service::shared::collation::sort_by_name;
use mesto_service::shared::text::PersonSearch;
use mesto_service::use_cases::settings::SettingsChange;
use mesto_service::use_cases::statements::read::{PayerStatement, Statement};
use mesto_service::use_cases::statements::row::StatementRow;
use mesto_service::{Consistency, Failure};

use super::{PATH, turnover};
use crate::{
    PageError, PageResult,
    admin::{
        context::AdminContext,
        imports,
        layout::{Section, page},
        typed_dates,
    },
    memberships::{booked_kinds, lines, month_links, month_name},
    shared::{
        calls::{read, with_retries},
        context::PageContext,
        field::Field,
        form::Form,
        ignored_parameters::IgnoredParams,
        links,
        locale::Locale,
        notice::Notice,
        table::pager,
    },
};

const PAGE: usize = 100;
/// The most payers that a warning names.
const NAMED_PAYERS: usize = 5;

/// The filters and the offset in the query string.
struct Params {
    month: Option<Month>,
    team: Option<TeamId>,
    /// `team` for the statement by team, and anything else for that by member.
    by: String,
    search: String,
    offset: usize,
    ignored: IgnoredParams,
}

impl Params {
    fn parse(query: &str) -> Self {
        let value = |name| links::parameter(query, name).unwrap_or_default();
        let mut ignored = IgnoredParams::default();
        Self {
            month: ignored.known(
                "usage-month",
                &value("month"),
                typed_dates::month(&value("month")),
            ),
            team: ignored.known("team", &value("team"), value("team").parse().ok()),
            by: value("by"),
            search: value("q").chars().take(PersonSearch::MAX_CHARS).collect(),
            offset: value("offset").parse::<u32>().map_or(0, |offset| offset as usize),
            ignored,
        }
    }

    fn is_by_team(&self) -> bool {
        self.by == "team"
    }

    /// The filters that have no field in the form, and are kept when it is sent.
    fn hidden_filters(&self) -> [(&'static str, String); 2] {
        [("by", self.by.clone()), ("team", self.team.map(|id| id.to_string()).unwrap_or_default())]
    }

    /// The link to a month with these filters.
    fn link(&self, month: Month) -> String {
        let pairs = [("month", month.to_string()), ("q", self.search.clone())];
        links::with_given(PATH, pairs.into_iter().chain(self.hidden_filters()))
    }
}

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let params = Params::parse(&query.unwrap_or_default());
    let Params { team, offset, .. } = params;

    let found = read(|consistency| service.statement(admin, consistency, params.month)).await?;
    let statement = &found.indexed.value;
    let month = statement.month;
    let settings = service.settings(admin, Consistency::LOCAL).await?.value;
    let offers_names =
        settings.invoice_names_days.is_none() && service.is_enabled(gate::HAS_STATEMENTS);
    let waiting = service.month_to_close(admin).await?.filter(|open| *open < month);

    // The card is about everybody, so a filtered list and its further pages leave it out.
    let is_whole = offset == 0 && team.is_none() && params.search.is_empty();
    let turns = if is_whole { Some(service.turnover(admin, month).await?) } else { None };

    let search = PersonSearch::new(&params.search);
    let is_found = |entry: &&PayerStatement| {
        let is_of_team = |team| entry.is_of_team(team) || entry.figures.payer == Payer::Team(team);
        search.matches(&[entry.name(), entry.email()]) && team.is_none_or(is_of_team)
    };
    let rows = if params.is_by_team() {
        sorted(statement.teams().filter(is_found))
    } else {
        sorted(statement.members().filter(is_found))
    };
    let customers = sorted(
        statement.customers().filter(is_found).filter(|entry| !entry.figures.used.is_empty()),
    );

    let url = params.link(month);
    let chosen_team =
        statement.teams().find(|entry| Some(entry.figures.payer) == team.map(Payer::Team));
    let title = format!("{}: {}", locale.t("statement"), month_name(locale, month));
    let main = html! {
        div.page-head {
            h1 {
                (title)
                @if let Some(team) = chosen_team { " " small.user-text { (team.name()) } }
                " " (lines::closed_tag(locale, statement))
            }
            (month_links(locale, &url, month))
        }
        (filters(ctx, &params, month))

        div #results {
            (params.ignored.show(locale))
            @if offers_names { (names_offer(ctx)) }
            (status(ctx, statement, waiting))
            (imports::statement_links(ctx, month, team.map(Payer::Team)))
            @if let Some(turns) = &turns { (turnover::card(ctx, month, turns)) }

            @if let Some(team) = chosen_team {
                div.banner {
                    div {
                        (lines::customer_ref(locale, team))
                        (lines::itemised(locale, statement, team))
                    }
                    (lines::overage(locale, Overage::of(&team.figures.lines)))
                }
            }
            @if offset == 0 {
                (lines::corrections(locale, statement.entries.iter().filter(is_found), |entry| {
                    payer(locale, month, entry)
                }))
            }

            @if rows.is_empty() {
                p.lead { (locale.t("empty-filtered")) }
            } @else {
                (table(locale, &title, (statement, team), &rows, offset))
                (pager(ctx, &url, offset, PAGE, rows.len()))
            }
            @if offset == 0 && !params.is_by_team() && !customers.is_empty() {
                (customer_table(locale, statement, &customers))
            }
        }
    };

    Ok(page(ctx, Section::Statement, locale.t("statement"), &main)
        .at_index(found.indexed.index, found.stale)
        .show(ctx))
}

fn filters(ctx: &PageContext, params: &Params, month: Month) -> Markup {
    let locale = &ctx.locale;
    let search = Field::input("search", "q", locale.t("picker-placeholder"))
        .value(&params.search)
        .class("search");
    let by_team = params.is_by_team();
    html! {
        form.filter.compact method="get" action=(PATH) data-updates="results" {
            nav.tabs aria-label=(locale.t("statement")) {
                a href=(path_of(month))
                    aria-current=[(!by_team && params.team.is_none()).then_some("true")]
                {
                    (locale.t("statement-by-member"))
                }
                a href={ (path_of(month)) "&by=team" } aria-current=[by_team.then_some("true")] {
                    (locale.t("statement-by-team"))
                }
            }

            (search.show(ctx, None))
            (typed_dates::month_field("month", locale.t("usage-month"), month).show(ctx, None))
            @for (name, value) in params.hidden_filters() {
                @if !value.is_empty() { input type="hidden" name=(name) value=(value); }
            }
            button.show { (locale.t("show")) }
        }
    }
}

fn path_of(month: Month) -> String {
    links::with_query(PATH, [("month", month.to_string())])
}

/// Sorts payers by name, with those who have overage first.
fn sorted<'a>(entries: impl Iterator<Item = &'a PayerStatement>) -> Vec<&'a PayerStatement> {
    let mut all = Vec::from_iter(entries);
    sort_by_name(&mut all, |entry| entry.name());
    all.sort_by_key(|entry| Overage::of(&entry.figures.lines).is_none());
    all
}

/// Renders whether the month is closed, and the form that closes it. `waiting` is an earlier month
/// that is still to be closed.
fn status(ctx: &PageContext, statement: &Statement, waiting: Option<Month>) -> Markup {
    let locale = &ctx.locale;
    let with_month = |id, month| locale.t_with(id, &[("month", month_name(locale, month).into())]);
    html! {
        @if statement.closed_at.is_some() {
            p.hint { (locale.t("statement-closed-why")) }
        }
        @else if !statement.has_ended {
            p.hint {
                (locale.t("statement-hint"))
                @if ctx.service().is_enabled(gate::HAS_STATEMENTS) {
                    " " (locale.t("problem-month-not-ended-why"))
                }
                @if let Some(month) = waiting {
                    " "
                    a href=(path_of(month)) { (with_month("statement-waits", month)) }
                }
            }
        } @else if ctx.service().is_enabled(gate::HAS_STATEMENTS) {
            details.card #close {
                summary { (with_month("statement-close", statement.month)) "…" }
                form.stack method="post" action={ "/admin/statements/" (statement.month) "/close" }
                    data-send
                {
                    (ctx.hidden_fields())
                    p { (locale.t("statement-close-why")) }
                    (missing_references(locale, statement))
                    button.main { (with_month("statement-close", statement.month)) }
                }
            }
        }
    }
}

/// Warns of lines to invoice that lack a code or a customer number, since closing fixes both. An
/// owner who uses none is not warned.
fn missing_references(locale: &Locale, statement: &Statement) -> Markup {
    let rows = Vec::from_iter(StatementRow::all(statement));
    let uses_codes = rows.iter().any(|row| row.code.is_some());
    let uses_numbers = rows.iter().any(|row| row.customer_ref.is_some());

    // A correction has the code of its closed month, and an outside customer has no number.
    let to_invoice = || rows.iter().filter(|row| row.quantity != 0);
    let without_code = to_invoice().filter(|row| row.code.is_none() && row.line.corrects.is_none());
    let without_number = to_invoice()
        .filter(|row| row.customer_ref.is_none() && !matches!(row.payer, Payer::Customer(_)));

    let warning = |id, mut payers: Vec<Payer>| {
        payers.dedup();
        let entries = payers.iter().take(NAMED_PAYERS).filter_map(|payer| {
            statement.entries.iter().find(|entry| entry.figures.payer == *payer)
        });
        html! {
            @if !payers.is_empty() {
                div.banner {
                    div {
                        p { (locale.t_with(id, &[("count", payers.len().into())])) }
                        @for entry in entries { div { (payer(locale, statement.month, entry)) } }
                        @if payers.len() > NAMED_PAYERS { div { "…" } }
                    }
                }
            }
        }
    };

    html! {
        @if uses_codes {
            (warning("statement-without-code", without_code.map(|row| row.payer).collect()))
        }
        @if uses_numbers {
            (warning("statement-without-number", without_number.map(|row| row.payer).collect()))
        }
    }
}

/// Renders the offer to keep names for invoices, in an upgraded cluster whose owner has not chosen
/// yet.
fn names_offer(ctx: &PageContext) -> Markup {
    let locale = &ctx.locale;
    let days = [("days", USUAL_INVOICE_NAMES_DAYS.into())];
    html! {
        form.banner #names-offer method="post" action=(PATH) data-send {
            (ctx.hidden_fields())
            p { (locale.t("statement-names-offer")) }
            button.small name="invoice_names_days" value=(USUAL_INVOICE_NAMES_DAYS) {
                (locale.t_with("statement-names-keep", &days))
            }
            button.small name="invoice_names_days" value="0" {
                (locale.t("statement-names-decline"))
            }
        }
    }
}

/// Renders a payer's name, which for a team or a member is a link to their statement.
fn payer(locale: &Locale, month: Month, entry: &PayerStatement) -> Markup {
    let name = lines::name_or_erased(locale, entry.name());
    html! {
        @match entry.figures.payer {
            Payer::Team(id) => a.user-text href={ (path_of(month)) "&team=" (id) } { (name) },
            Payer::Member(id) => a.user-text href={ (PATH) "/" (id) "?month=" (month) } { (name) },
            Payer::Customer(_) => span.user-text { (name) },
        }
    }
}

/// The rows are all members, or all teams. A team's overage counts in its own row and on its own
/// page, which leaves out what other teams pay.
fn table(
    locale: &Locale,
    title: &str,
    (statement, team): (&Statement, Option<TeamId>),
    rows: &[&PayerStatement],
    offset: usize,
) -> Markup {
    // A team's row shows the number of its members, and what they have used together.
    let teams = statement.members_by_team();
    let nobody = (0, Used::default());
    let of_team = |entry: &PayerStatement| match entry.figures.payer {
        Payer::Team(id) => Some(teams.get(&id).unwrap_or(&nobody)),
        _ => None,
    };
    let used = |entry: &PayerStatement| {
        of_team(entry).map_or(&entry.figures.used, |(_, used)| used).clone()
    };
    let mut total = Used::default();
    for entry in rows {
        total.absorb(&used(entry));
    }

    let is_shown = |line: &&Line| match (line.item, team) {
        (Item::TeamShare(own), Some(team)) => own == team,
        _ => true,
    };
    let is_counted = |line: &&Line| !matches!(line.item, Item::TeamShare(own) if Some(own) != team);
    let overage =
        Overage::of(rows.iter().flat_map(|entry| &entry.figures.lines).filter(is_counted));

    let headings = if of_team(rows[0]).is_some() {
        ["team", "team-members"]
    } else {
        ["role-member", "statement-terms"]
    };

    html! {
        div.scroll tabindex="0" role="region" aria-label=(title) {
            table.dense.statement {
                thead {
                    tr {
                        @for id in headings.into_iter().chain([
                            "statement-overage",
                            "statement-use",
                            "statement-booked",
                        ]) {
                            th scope="col" { (locale.t(id)) }
                        }
                    }
                }

                tbody {
                    tr.total {
                        th scope="row" { (locale.t("statement-total")) " (" (rows.len()) ")" }
                        td {}
                        td { (lines::overage(locale, overage)) }
                        td {}
                        td { (booked_kinds(locale, &total)) }
                    }
                    @for entry in rows.iter().skip(offset).take(PAGE) {
                        tr id=(entry.figures.payer) {
                            @let figures = &entry.figures;
                            th scope="row" { (payer(locale, statement.month, entry)) }
                            @if let Some((members, _)) = of_team(entry) {
                                td { (members) }
                            } @else {
                                @let names = figures
                                    .plan
                                    .iter()
                                    .chain(figures.team.iter().map(|(_, name)| name));
                                td.user-text {
                                    (Vec::from_iter(names.map(Name::as_str)).join(" · "))
                                }
                            }
                            td {
                                (lines::overage(
                                    locale,
                                    Overage::of(figures.lines.iter().filter(is_counted)),
                                ))
                            }
                            td { (lines::own(locale, figures.lines.iter().filter(is_shown))) }
                            td { (booked_kinds(locale, &used(entry))) }
                        }
                    }
                }
            }
        }
    }
}

fn customer_table(locale: &Locale, statement: &Statement, customers: &[&PayerStatement]) -> Markup {
    let month = statement.month;
    let title = locale.t("statement-customers");
    html! {
        section #customers {
            h2 { (title) }
            div.scroll tabindex="0" role="region" aria-label=(title) {
                table.dense.statement {
                    thead {
                        tr {
                            @for id in ["statement-payer", "email", "statement-booked"] {
                                th scope="col" { (locale.t(id)) }
                            }
                        }
                    }
                    tbody {
                        @for entry in customers {
                            tr id=(entry.figures.payer) {
                                th scope="row" { (payer(locale, month, entry)) }
                                td.user-text { (entry.email()) }
                                td { (lines::itemised(locale, statement, entry)) }
                            }
                        }
                    }
                }
            }
        }
    }
}

pub(crate) async fn close(
    admin_ctx: AdminContext,
    Path(month): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let write = form.write();
    let month: Month = month.parse().map_err(|_| Failure::NotFound("month"))?;
    with_retries(|| ctx.service().close_month(admin, &write, month))
        .await
        .map_err(|failure| PageError::of_form(failure, ctx, &form))?;

    let locale = &ctx.locale;
    let text =
        locale.t_with("statement-was-closed", &[("month", month_name(locale, month).into())]);
    Ok(Notice::new(text).at(ctx, &path_of(month), ""))
}

/// Takes the answer to [`names_offer`].
pub(crate) async fn keep_names(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;

    let change = SettingsChange {
        retention: RetentionChange {
            invoice_names_days: Added(form.text("invoice_names_days").parse().ok()),
            ..RetentionChange::default()
        },
        ..SettingsChange::default()
    };

    let write = form.write();
    let call = || ctx.service().change_settings(admin, &write, change.clone());
    with_retries(call).await.map_err(|failure| PageError::of_form(failure, ctx, &form))?;
    Ok(Notice::new(ctx.locale.t("statement-names-saved")).back(ctx, PATH))
}
