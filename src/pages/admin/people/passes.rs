//! The card of a member's passes, and the forms that give and remove one.

use axum::extract::Path;
use maud::{Html, html};
use mesto_api::{
    memberships::wire::pass::NewPass,
    problem::{Code, Problem},
};
use mesto_booking::model::{Allowance, AllowanceSource, DeskKind, Pass, Unit};
use mesto_booking::values::{Change, Month, gate};
use mesto_service::Failure;
use mesto_service::shared::collation::sort_by_name;
use mesto_service::use_cases::{MemberDetails, Prices};

use super::{
    member::{Tab, page_of},
    name, path,
};
use crate::{
    PageError, PageResult,
    admin::{
        context::StaffContext,
        inputs::require_valid,
        memberships::{allowances as fields, dates},
        statements::{listed_pass, price_fields},
    },
    memberships::allowances,
    shared::{
        calls::{read, with_retries},
        context::PageContext,
        field::Field,
        flash::Flash,
        form::Form,
    },
};

/// The field with the code of a pass from the price list.
const LISTED: &str = "listed";

/// Whether nothing would spend this pass, because the member's plan and team limit none of its
/// kinds of desk, and they have no standard rate.
fn is_idle(ctx: &PageContext, member: &MemberDetails, pass: &Pass) -> bool {
    let prices = ctx.service().prices_for_form().ok();
    let month = Month::of(member.allowance.today);
    let with_rates = prices.filter(|it| it.first_with_amounts.is_some_and(|first| first <= month));

    let is_limited = |kind| {
        let monthly = member
            .allowance
            .balances
            .iter()
            .filter(|balance| !matches!(balance.source, AllowanceSource::Pass(_)));
        let of_kind = Vec::from_iter(
            monthly
                .map(|balance| balance.allowance)
                .filter(|allowance| allowance.kinds.includes(kind)),
        );
        if of_kind.is_empty() {
            return with_rates.as_ref().is_some_and(|prices| prices.rate(kind).is_some());
        }
        of_kind.iter().all(|allowance| allowance.amount.is_some())
    };

    !DeskKind::ALL.into_iter().any(|kind| pass.allowance.kinds.includes(kind) && is_limited(kind))
}

/// The card with the member's passes and the form that gives one.
pub(super) fn card(
    ctx: &PageContext,
    member: &MemberDetails,
    sent: Option<(&Form, &Problem)>,
) -> Html {
    let locale = &ctx.locale;
    let action = format!("{}/passes", path(&member.user));

    let listed = listed_form(ctx, member, &action, sent.filter(|(form, _)| form.has(LISTED)));
    let give_own = if listed.is_some() { "pass-give-other" } else { "pass-give" };

    // The refused form may be another form of this page.
    let sent = sent.filter(|(form, _)| !form.all("unit").is_empty());
    let one_desk_day = Allowance {
        unit: Unit::Days,
        amount: Some(1),
        kinds: [DeskKind::Desk].into_iter().collect(),
        overage: false,
    };

    let typed = |name: &str| sent.map_or_default(|(form, _)| form.text(name));
    let expiry =
        Field::input("date", "expires_on", locale.t("pass-expires")).value(typed("expires_on"));
    let name = Field::text("name", locale.t("pass-name")).value(typed("name"));
    let code = Field::text("code", locale.t("invoice-code")).value(typed("code"));
    let problem = sent.map(|(_, problem)| problem);

    html! {
        section.card #passes {
            h2 { (locale.t("passes")) }
            @if !member.passes.is_empty() {
                ul.rows {
                    @for pass in member.passes.iter().rev() {
                        (pass_row(ctx, member, pass, &action))
                    }
                }
            }

            @if let Some(form) = listed { (form) }
            details open[sent.is_some()] {
                summary { (locale.t(give_own)) "…" }
                form.stack method="post" action=(action) data-send {
                    (ctx.hidden_fields())
                    div.allowance {
                        (fields::terms(ctx, sent, "", (Some(&one_desk_day), false)))
                    }
                    div.columns {
                        @if dates::are_offered(ctx) { (first_day_field(ctx, member, sent).show(ctx, problem)) }
                        (expiry.show(ctx, problem))
                    }
                    div.columns {
                        @if ctx.service().is_enabled(gate::HAS_STATEMENTS) {
                            (name.show(ctx, problem))
                        }
                        @if dates::are_offered(ctx) { (code.show(ctx, problem)) }
                    }
                    p.hint { (locale.t("pass-hint")) }
                    button { (locale.t("pass-give")) }
                }
            }
        }
    }
}

/// The form that gives a pass from the price list, if that has any.
fn listed_form(
    ctx: &PageContext,
    member: &MemberDetails,
    action: &str,
    sent: Option<(&Form, &Problem)>,
) -> Option<Html> {
    let locale = &ctx.locale;
    let prices = ctx.service().prices_for_form().ok()?;

    let mut options = Vec::new();
    for (price, offer) in prices.passes() {
        let name = price.description.as_ref().map_or(price.code.as_str(), |text| text.as_str());
        let amount = price_fields::plain_amount(ctx, &prices, price.amount);
        let text = format!("{name} · {amount} · {}", listed_pass::in_words(locale, offer));
        options.push((price.code.to_string(), text));
    }
    if options.is_empty() {
        return None;
    }
    sort_by_name(&mut options, |(_, text)| text.as_str());

    let chosen = sent.map_or_default(|(form, _)| form.text(LISTED));
    let pass =
        Field::select(LISTED, locale.t("statement-pass"), options, &chosen).errors_at("/code");
    let first_day = first_day_field(ctx, member, sent).attribute("id", "listed-pass-from");
    let problem = sent.map(|(_, problem)| problem);

    Some(html! {
        details #listed-passes open[sent.is_some()] {
            summary { (locale.t("pass-give")) "…" }
            form.stack method="post" action=(action) data-part=(LISTED) data-send {
                (ctx.hidden_fields())
                (pass.show(ctx, problem))
                (first_day.show(ctx, problem))
                button { (locale.t("pass-give")) }
            }
        }
    })
}

/// The first day of a new pass: today, or yesterday if that day is still to be paid for.
fn first_day_field(
    ctx: &PageContext,
    member: &MemberDetails,
    sent: Option<(&Form, &Problem)>,
) -> Field {
    let today = member.allowance.today;
    let unpaid_day = ctx.service().unpaid_day(member.user.id, today);
    let typed = sent.map(|(form, _)| form.text("covers_from"));

    Field::input("date", "covers_from", ctx.locale.t("pass-from"))
        .value(typed.unwrap_or_else(|| unpaid_day.unwrap_or(today).to_string()))
        .hint(unpaid_day.map(|_| ctx.locale.t("pass-pays-yesterday")))
        .refused_as(Code::MonthClosed)
}

/// One pass, with the form that removes it. `action` is the path of the member's passes.
fn pass_row(ctx: &PageContext, member: &MemberDetails, pass: &Pass, action: &str) -> Html {
    let locale = &ctx.locale;
    let used = allowances::quantity(locale, pass.allowance.unit, pass.used);

    html! {
        li id=(pass.id) {
            span {
                strong.user-text {
                    @if let Some(name) = pass.name.as_ref() { (name) " · " }
                    (allowances::describe(locale, &pass.allowance))
                }
                br;
                span.fine {
                    (locale.t_with("pass-used", &[("used", used.into())]))
                    @if let Some(first) = pass.covers_from.get() {
                        ", " (locale.t_with("statement-from", &[("date", first.to_string().into())]))
                    }
                    @if let Some(last) = pass.expires_on {
                        ", " (locale.t_with("pass-until", &[("date", last.to_string().into())]))
                    }
                    @if pass.used == 0 && is_idle(ctx, member, pass) { ". " (locale.t("pass-idle")) }
                }
            }

            details {
                summary.grave { (locale.t("team-remove")) "…" }
                form method="post" action={ (action) "/" (pass.id) "/delete" } data-send {
                    (ctx.hidden_fields())
                    p.hint { (locale.t("pass-remove-why")) }
                    @if dates::are_offered(ctx) {
                        label.check {
                            input type="checkbox" name="mistake" value="yes";
                            " " (locale.t("pass-mistake"))
                        }
                    }
                    button.small.danger { (locale.t("pass-remove")) }
                }
            }
        }
    }
}

async fn details(staff_ctx: &StaffContext, user: &str) -> Result<MemberDetails, PageError> {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    let found = read(|consistency| ctx.service().member_details(staff, consistency, user)).await;
    Ok(found.map_err(super::hidden)?.indexed.value)
}

/// Reads the pass that a form describes.
fn pass_of_form(form: &Form, prices: &Prices) -> Result<NewPass, Failure> {
    if form.has(LISTED) {
        return Ok(NewPass {
            unit: None,
            amount: Change::Keep,
            kinds: None,
            overage: None,
            expires_on: None,
            name: None,
            covers_from: form.optional("covers_from"),
            code: form.optional(LISTED),
        });
    }

    let mut wrong = Vec::new();
    let terms = fields::parse(form, "", &mut wrong);
    require_valid(wrong)?;
    let Some(terms) = terms else {
        return Err(Failure::field("/kinds", "missing_field", "choose what it is for"));
    };

    // A blank amount is unlimited, which is rarely meant for a pass that never ends.
    let expires_on = form.optional("expires_on");
    if terms.amount.is_none() && expires_on.is_none() {
        return Err(Failure::field("/amount", "missing_field", "give an amount or an expiry"));
    }

    Ok(NewPass {
        unit: Some(terms.unit),
        amount: terms.amount.map_or(Change::Clear, Change::Set),
        kinds: terms.kinds,
        overage: None,
        expires_on,
        name: form.optional("name"),
        covers_from: form.optional("covers_from"),
        code: form.optional("code").or_else(|| code_of_namesake(prices, &form.text("name"))),
    })
}

/// The code of the listed pass with this name. A pass that is named like it must not be free.
fn code_of_namesake(prices: &Prices, name: &str) -> Option<String> {
    let name = name.trim().to_lowercase();
    let (price, _) = prices.passes().find(|(price, _)| {
        price.description.as_ref().is_some_and(|own| own.as_str().to_lowercase() == name)
    })?;
    Some(price.code.to_string())
}

pub(crate) async fn give_pass(
    staff_ctx: StaffContext,
    Path(user): Path<String>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let member = details(&staff_ctx, &user).await?;

    let given = async {
        let wanted = pass_of_form(&form, &ctx.service().prices_for_form()?)?.parse()?;

        with_retries(|| ctx.service().give_pass(staff, form.write(), &user, &wanted)).await
    };

    match given.await {
        Ok(pass) => {
            let pass = pass.value;
            let page = path(&member.user);
            let with = [
                ("name", name(ctx, &member.user).into()),
                ("value", allowances::describe(&ctx.locale, &pass.allowance).into()),
            ];
            let mut text = ctx.locale.t_with("person-pass", &with);
            if is_idle(ctx, &member, &pass) {
                text = format!("{text} {}", ctx.locale.t("pass-idle"));
            }

            // A pass with a first day may have been spent at once.
            let undo_fields = pass.covers_from.map(|_| ("mistake", "yes".to_owned()));
            Ok(Flash::new(text)
                .undo(format!("{page}/passes/{}/delete", pass.id), undo_fields)
                .at(ctx, &page, "passes"))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            page_of(&staff_ctx, &user, Tab::Membership, Some((&form, &problem))).await
        }
    }
}

pub(crate) async fn remove_pass(
    staff_ctx: StaffContext,
    Path((user, pass)): Path<(String, String)>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let member = details(&staff_ctx, &user).await?;
    let pass = pass.parse().map_err(|_| Failure::NotFound("pass"))?;

    let write = form.write();
    let call = || ctx.service().remove_pass(staff, write, &user, pass, form.has("mistake"));
    form.submit(ctx, call).await?;

    let text =
        ctx.locale.t_with("person-pass-removed", &[("name", name(ctx, &member.user).into())]);
    Ok(Flash::new(text).at(ctx, &path(&member.user), "passes"))
}
