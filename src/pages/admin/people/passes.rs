//! The card of a member's passes, and the forms that give and remove one.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_api::{
    memberships::wire::pass::NewPass,
    problem::{Code, Problem},
};
use mesto_booking::model::{Allowance, AllowanceSource, DeskKind, Pass, Unit};
use mesto_booking::values::Change;
use mesto_booking::values::gate;
use mesto_service::Failure;
use mesto_service::use_cases::MemberDetails;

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

/// Whether nothing would spend this pass, because the member's plan and team limit none of its
/// kinds of desk.
fn is_idle(member: &MemberDetails, pass: &Pass) -> bool {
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
        !of_kind.is_empty() && of_kind.iter().all(|allowance| allowance.amount.is_some())
    };

    !DeskKind::ALL.into_iter().any(|kind| pass.allowance.kinds.includes(kind) && is_limited(kind))
}

/// The card with the member's passes and the form that gives one.
pub(super) fn card(
    ctx: &PageContext,
    member: &MemberDetails,
    sent: Option<(&Form, &Problem)>,
) -> Markup {
    let locale = &ctx.locale;
    let action = format!("{}/passes", path(&member.user));

    // The refused form may be another form of this page.
    let sent = sent.filter(|(form, _)| !form.all("unit").is_empty());
    let one_desk_day = Allowance {
        unit: Unit::Days,
        amount: Some(1),
        kinds: [DeskKind::Desk].into_iter().collect(),
        overage: false,
    };

    let typed = |name: &str| sent.map(|(form, _)| form.text(name)).unwrap_or_default();
    let expiry =
        Field::input("date", "expires_on", locale.t("pass-expires")).value(typed("expires_on"));
    let name = Field::text("name", locale.t("pass-name")).value(typed("name"));
    let code = Field::text("code", locale.t("invoice-code")).value(typed("code"));
    let today = member.allowance.today;
    let unpaid_day = ctx.service().unpaid_day(member.user.id, today);
    let first_day =
        sent.map_or_else(|| unpaid_day.unwrap_or(today).to_string(), |_| typed("covers_from"));
    let first_day = Field::input("date", "covers_from", locale.t("pass-from"))
        .value(first_day)
        .hint(unpaid_day.map(|_| locale.t("pass-pays-yesterday")))
        .refused_as(Code::MonthClosed);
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

            details open[sent.is_some()] {
                summary { (locale.t("pass-give")) "…" }
                form.stack method="post" action=(action) data-send {
                    (ctx.hidden_fields())
                    div.allowance {
                        (fields::terms(ctx, sent, "", (Some(&one_desk_day), false)))
                    }
                    div.columns {
                        @if dates::are_offered(ctx) { (first_day.show(ctx, problem)) }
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

/// One pass, with the form that removes it. `action` is the path of the member's passes.
fn pass_row(ctx: &PageContext, member: &MemberDetails, pass: &Pass, action: &str) -> Markup {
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
                    @if pass.used == 0 && is_idle(member, pass) { ". " (locale.t("pass-idle")) }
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
fn pass_of_form(form: &Form) -> Result<NewPass, Failure> {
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
        code: form.optional("code"),
    })
}

pub(crate) async fn give_pass(
    staff_ctx: StaffContext,
    Path(user): Path<String>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let member = details(&staff_ctx, &user).await?;

    let given = async {
        let wanted = pass_of_form(&form)?.parse()?;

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
            if is_idle(&member, &pass) {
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
