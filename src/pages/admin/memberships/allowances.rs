//! The fields in which staff enter allowances: three rows for a plan or a team, and one for a pass.

use maud::{Html, html};
use mesto_api::{
    memberships::wire::allowance::{AllowanceTermsBody, UnitBody},
    problem::Problem,
};
use mesto_booking::model::DeskKind::{Desk, Parking, Room};
use mesto_booking::model::{Allowance, Codes, DeskKind, DeskKinds, MAX_AMOUNT, Unit};
use mesto_booking::values::{Change, Code, Month};
use mesto_service::use_cases::Prices;
use mesto_service::{Consistency, Failure, FieldError};

use super::beyond::{self, Beyond};
use super::{dates, included, rates};
use crate::{
    admin::{
        context::AdminContext,
        inputs::number,
        statements::price_fields::{self, PriceEdits, Priced},
    },
    memberships::{allowances, month_name, new_terms},
    shared::{context::PageContext, draft::Draft, field::Field, form::Form, links, locale::Locale},
};

/// The combinations of kinds that an allowance can be for. The empty one means all kinds.
const CHOICES: [&[DeskKind]; 7] =
    [&[Desk], &[Room], &[Parking], &[Desk, Room], &[Desk, Parking], &[Room, Parking], &[]];
/// The value of the choice for all kinds.
const ALL: &str = "all";
/// The query parameter of a page that is opened to give booked time its missing price.
const UNPRICED: &str = "unpriced";

/// The value of the select field for a set of kinds.
fn kinds_value(kinds: DeskKinds) -> String {
    match Vec::from_iter(kinds.listed().map(DeskKind::name)) {
        names if names.is_empty() || names.len() == DeskKind::ALL.len() => ALL.to_owned(),
        names => names.join(" "),
    }
}

/// The kinds, amount and unit of one allowance, in fields whose names begin with `prefix`.
pub(in crate::admin) fn terms(
    ctx: &PageContext,
    sent: Option<(&Form, &Problem)>,
    prefix: &str,
    (current, is_optional): (Option<&Allowance>, bool),
) -> Html {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);

    let none = is_optional.then(|| (String::new(), "–".to_owned()));
    let choices = CHOICES.map(|kinds| {
        let kinds = kinds.iter().copied().collect();
        (kinds_value(kinds), allowances::kinds(locale, kinds))
    });
    let units = [Unit::Days, Unit::Hours]
        .map(|unit| (unit.name().to_owned(), locale.t(&format!("allowance-unit-{}", unit.name()))));

    let amount =
        current.and_then(|allowance| allowance.amount).map_or_default(|amount| amount.to_string());
    let mut amount_field =
        Field::input("number", &format!("{prefix}amount"), locale.t("allowance-amount"));
    if let Some(Allowance { amount: None, overage, .. }) = current {
        // A blank amount is no limit only where it is stored so. Otherwise nothing is included.
        amount_field = amount_field.attribute("placeholder", if *overage { "–" } else { "∞" });
    }

    html! {
        (draft.choice(
            &format!("{prefix}kinds"),
            &locale.t("allowance-for"),
            none.into_iter().chain(choices),
            &current.map_or_default(|allowance| kinds_value(allowance.kinds)),
        ))
        (draft.field(amount_field, &amount))
        div data-is-new[(amount.is_empty() || prefix.is_empty()) && sent.is_none()] {
            (draft.choice(
                &format!("{prefix}unit"),
                &locale.t("allowance-unit"),
                units,
                current.map_or(Unit::Days, |allowance| allowance.unit).name(),
            ))
        }
    }
}

/// What one row of the form shows at first.
struct Row<'a> {
    /// The beginning of its fields' names.
    prefix: String,
    /// A row that only suggests its kind has no amount.
    allowance: Option<Allowance>,
    beyond: Beyond,
    code: Option<&'a Code>,
    /// 0 for none.
    percent_off: u8,
}

impl Row<'_> {
    fn has_limit(&self) -> bool {
        self.allowance.is_some_and(|allowance| allowance.amount.is_some())
    }

    fn percent_field(&self, ctx: &PageContext, draft: Draft<'_>) -> Html {
        let name = format!("{}percent_off", self.prefix);
        let field = Field::input("number", &name, ctx.locale.t("beyond-percent-off"))
            .attribute("placeholder", "–");
        let stored =
            if self.percent_off > 0 { self.percent_off.to_string() } else { String::new() };
        html! { div.percent-off { (draft.field(field, &stored)) } }
    }
}

/// The address of a plan's or a team's page, whose form then shows the fields for the price of more.
pub(in crate::admin) fn asking_for_price(page: &str) -> String {
    links::replacing(page, UNPRICED, Some("yes"))
}

/// The stored allowances, and then rows that are ready for desks and rooms.
fn first_rows<'a>(
    current: &[Allowance],
    codes: Option<&'a Codes>,
    prices: Option<&Prices>,
) -> Vec<Row<'a>> {
    let is_included = |kind| current.iter().any(|allowance| allowance.kinds.includes(kind));
    let mut unnamed = [Desk, Room].into_iter().filter(|kind| !is_included(*kind));

    let mut rows = Vec::new();
    for number in 0..DeskKind::ALL.len() {
        let prefix = format!("allowances/{number}/");
        let row = if let Some(allowance) = current.get(number) {
            let code = codes.and_then(|codes| codes.of_allowances.get(&allowance.kinds));
            let beyond = Beyond::of(allowance, code, prices);
            let overage = matches!(beyond, Beyond::Rate | Beyond::OwnPrice);
            let percent_off = codes.map_or(0, |codes| codes.percent_off(allowance.kinds));
            let allowance = Some(Allowance { overage, ..*allowance });
            Row { prefix, allowance, beyond, code, percent_off }
        } else if let Some(kind) = unnamed.next() {
            let rate = prices.and_then(|prices| prices.rate(kind));
            let unit = rate.map_or(rates::usual_unit(kind), |rate| rate.unit);
            let kinds = [kind].into_iter().collect();
            let allowance = Some(Allowance { unit, amount: None, kinds, overage: true });
            let beyond = if rate.is_some() { Beyond::Rate } else { Beyond::Nothing };
            Row { prefix, allowance, beyond, code: None, percent_off: 0 }
        } else {
            Row { prefix, allowance: None, beyond: Beyond::Nothing, code: None, percent_off: 0 }
        };
        rows.push(row);
    }

    // Desks stay above rooms, whichever was entered first.
    rows.sort_by_key(|row| (row.allowance.is_none(), row.allowance.map(|it| it.kinds)));
    rows
}

/// The monthly allowances of a plan or a team.
pub(super) fn rows(
    ctx: &PageContext,
    sent: Option<(&Form, &Problem)>,
    current: &[Allowance],
    codes: Option<&Codes>,
) -> Html {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let prices = ctx.service().prices_for_form().ok().filter(|_| price_fields::are_offered(ctx));
    let rows = first_rows(current, codes, prices.as_ref());

    let query = locale.here.split_once('?').map_or("", |(_, query)| query);
    let asks_for_price = links::parameter(query, UNPRICED).is_some();

    let fields = html! {
        @if asks_for_price { p.banner { (locale.t("beyond-unpriced")) } }
        @for (position, row) in rows.iter().enumerate() {
            div.allowance role="group" aria-label={ (locale.t("allowances")) " " (position + 1) } {
                (terms(ctx, sent, &row.prefix, (row.allowance.as_ref(), true)))
                (row.beyond.field(ctx, draft, &row.prefix, prices.as_ref()))
                div.own-price.asked[asks_for_price && row.has_limit()] {
                    (price_fields::field(ctx, draft, (&row.prefix, "beyond-price"), row.code))
                }
                @if price_fields::has_room_prices(ctx) { (row.percent_field(ctx, draft)) }
            }
        }
        p.hint { (locale.t("allowances-hint")) }
        @if dates::are_offered(ctx) { (code_fields(ctx, draft, &rows)) }
    };

    Field::group("allowances", locale.t("allowances-monthly"), fields)
        .attribute("class", "allowance-rows")
        .show(ctx, draft.problem())
}

/// The codes of the rows. They are folded, because a price gets one by itself.
fn code_fields(ctx: &PageContext, draft: Draft<'_>, rows: &[Row<'_>]) -> Html {
    let locale = &ctx.locale;
    html! {
        details {
            summary { (locale.t("beyond-codes")) }
            div.side-by-side {
                @for (position, row) in rows.iter().enumerate() {
                    @let label = locale.t_with("beyond-code", &[("row", (position + 1).into())]);
                    @let code = row.code.map_or_default(ToString::to_string);
                    (draft.field(Field::text(&format!("{}code", row.prefix), label), &code))
                }
            }
        }
    }
}

/// The allowance in the fields whose names begin with `prefix`, unless they are blank.
pub(in crate::admin) fn parse(
    form: &Form,
    prefix: &str,
    wrong: &mut Vec<FieldError>,
) -> Option<AllowanceTermsBody> {
    let amount = number(form, &format!("{prefix}amount"), 0..=MAX_AMOUNT, wrong);
    let Some(kinds) = form.optional(&format!("{prefix}kinds")) else {
        for name in ["amount", "price", "percent_off"].map(|name| format!("{prefix}{name}")) {
            if form.optional(&name).is_some() {
                wrong.push(FieldError::new(
                    &format!("/{name}"),
                    "needs_kinds",
                    "choose what it is for",
                ));
            }
        }
        return None;
    };

    let percent_name = format!("{prefix}percent_off");
    let percent_off = if form.has(&percent_name) {
        Change::to(number(form, &percent_name, 0..=100_u8, wrong).map(i64::from))
    } else {
        Change::Keep
    };

    Some(AllowanceTermsBody {
        unit: if form.text(&format!("{prefix}unit")) == Unit::Hours.name() {
            UnitBody::Hours
        } else {
            UnitBody::Days
        },
        amount: amount.map(i64::from),
        kinds: (kinds != ALL).then(|| kinds.split_whitespace().map(str::to_owned).collect()),
        overage: Some(form.optional(&format!("{prefix}overage")).is_some()),
        code: form.change(&format!("{prefix}code")),
        percent_off,
    })
}

/// The allowances of a plan or a team; `None` for a form without these fields, which leaves them as
/// they are.
pub(super) fn parse_rows(
    form: &Form,
    wrong: &mut Vec<FieldError>,
) -> Option<Vec<AllowanceTermsBody>> {
    if form.all("allowances/0/kinds").is_empty() {
        return None;
    }

    let rows = 0..DeskKind::ALL.len();
    Some(rows.filter_map(|row| parse(form, &format!("allowances/{row}/"), wrong)).collect())
}

/// Reads the prices in the form of a plan or a team: its `fee`, and that of more in each row.
/// Returns them, and the form that [`parse_rows`] reads.
pub(super) async fn read_prices(
    admin_ctx: &AdminContext,
    form: &Form,
    fee: Priced,
) -> Result<(Form, PriceEdits), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let prices = ctx.service().prices(admin, Consistency::Linearizable).await?.value;
    let form = beyond::translated(form, &prices)?;

    let name = fee.name.clone();
    let mut all = vec![fee];

    for row in 0..DeskKind::ALL.len() {
        let prefix = format!("allowances/{row}/");
        let Some(typed) = form.optional(&format!("{prefix}kinds")) else {
            continue;
        };

        let kinds = typed.split_whitespace().filter_map(|kind| kind.parse().ok()).collect();
        let is_hours = form.text(&format!("{prefix}unit")) == Unit::Hours.name();
        let message = if is_hours { "price-extra-hours" } else { "price-extra-days" };
        let kinds = [("kinds", allowances::kinds(&ctx.locale, kinds).into())];
        let description = Some(ctx.locale.t_with(message, &kinds));
        all.push(Priced { prefix, name: format!("{name} {typed}"), description });
    }
    price_fields::read(admin_ctx, &form, all).await
}

/// The choice of when changed allowances begin.
pub(super) fn start(ctx: &PageContext, sent: Option<(&Form, &Problem)>) -> Html {
    html! {
        (new_terms::choice(ctx, sent.map(|(form, _)| form)))
        p.hint { (ctx.locale.t("allowances-change-hint")) }
    }
}

/// Names the allowances that still hold for a month, if the page shows the next month's.
pub(super) fn pending_banner(locale: &Locale, pending: Option<(Month, Vec<Allowance>)>) -> Html {
    let Some((month, allowances)) = pending else {
        return html! {};
    };

    let next_month = month_name(locale, month.next());
    html! {
        p.banner #pending {
            (locale.t_with("terms-hold-from", &[("month", next_month.into())]))
            " " (month_name(locale, month)) ": "
            @if allowances.is_empty() {
                (locale.t("allowance-no-limit"))
            } @else {
                (included::list(locale, &allowances))
            }
        }
    }
}
