//! Changes to the members that are selected in the directory.
//!
//! Each account is changed by a write of its own, which sets a value. So a form that is sent twice does no harm.

use std::collections::{BTreeMap, BTreeSet};

use maud::{Markup, html};
use mesto_booking::{accounts::account::DetailsChange, memberships::plan::MembershipPlan};
use mesto_service::{Failure, Write, accounts::user_list::UserChange};

use super::{PATH, directory::PAGE, plan_name, plan_value};
use crate::{
    PageError, PageResult,
    admin::context::AdminContext,
    shared::{
        calls::{read, write},
        context::PageContext,
        form::Form,
        notice::Notice,
    },
};

/// The actions, which show while a row is selected.
pub(super) fn bar(ctx: &PageContext, plans: &[MembershipPlan]) -> Markup {
    let locale = &ctx.locale;
    html! {
        // Enter on a checkbox presses the first button, which must change nothing.
        button hidden disabled {}
        div.bulk-bar {
            strong data-selected=(locale.t("people-selected")) { (locale.t("people-selected")) }
            @if !plans.is_empty() {
                div role="group" aria-labelledby="bulk-plan" {
                    span #bulk-plan { (locale.t("membership-set")) }
                    @for plan in plans { button.small name="plan" value=(plan.id) { (plan.name) } }
                    button.small name="plan" value="" { (locale.t("membership-no-plan")) }
                }
            }
            button.small name="status" value="active" { (locale.t("user-admit")) }
            details {
                summary.grave { (locale.t("user-bar")) "…" }
                label.check { input type="checkbox" name="cancel_bookings" value="yes"; span { (locale.t("people-cancel-bookings")) } }
                button.small.danger name="status" value="disabled" { (locale.t("people-suspend-selected")) }
            }
        }
    }
}

/// The ids in some values, each of which may hold several.
fn ids(values: &[String]) -> BTreeSet<&str> {
    values.iter().flat_map(|it| it.split_whitespace()).collect()
}

/// The change of each account. Undo sends `plans`, each with a plan, a colon and its members.
fn changes(form: &Form) -> BTreeMap<&str, UserChange> {
    let to_plan = |plan: &str| UserChange {
        plan: Some(Some(plan.to_owned()).filter(|it| !it.is_empty())),
        ..UserChange::default()
    };
    let change = match (form.all("plan").first(), form.text("status").as_str()) {
        (Some(plan), _) => Some(to_plan(plan)),
        (None, status @ ("active" | "disabled")) => Some(UserChange {
            disabled: Some(status == "disabled"),
            details: DetailsChange {
                cancel_bookings: status == "disabled" && form.optional("cancel_bookings").is_some(),
                ..DetailsChange::default()
            },
            ..UserChange::default()
        }),
        _ => None,
    };
    let selected = ids(form.all("users")).into_iter();
    let mut all: BTreeMap<_, _> = selected
        .filter_map(|id| Some((id, change.clone()?)))
        .collect();
    for (plan, users) in form.all("plans").iter().filter_map(|it| it.split_once(':')) {
        all.extend(users.split_whitespace().map(|id| (id, to_plan(plan))));
    }
    all
}

pub(crate) async fn change(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, caller } = &admin_ctx;
    let (service, locale) = (ctx.service(), &ctx.locale);
    let wanted = changes(&form);
    if wanted.len() > PAGE {
        return Err(Failure::field("/users", "too_many", format!("select at most {PAGE}")).into());
    }
    let (mut before, mut refused) = (Vec::new(), 0);
    for (id, change) in &wanted {
        let changed = async {
            let old = read(|consistency| service.user(admin, consistency, id))
                .await?
                .indexed
                .value;
            if old.id == caller.user && change.disabled == Some(true) {
                return Err(Failure::Forbidden);
            }
            let unkeyed = Write::unkeyed(&ctx.context);
            let new = write(|| service.change_user(admin, &unkeyed, id, change.clone()))
                .await
                .0?;
            Ok((new.value.version != old.version).then_some(old))
        };
        match changed.await {
            Ok(old) => before.extend(old),
            Err(
                Failure::Refused(_)
                | Failure::NotFound(_)
                | Failure::Forbidden
                | Failure::Fields(_),
            ) => refused += 1,
            Err(failure) => return Err(PageError::of_form(failure, ctx, &form)),
        }
    }

    let plans = read(|consistency| service.plans(admin, consistency))
        .await?
        .indexed
        .value;
    let (id, undo_status) = match form.text("status").as_str() {
        _ if !form.all("plans").is_empty() => ("people-plans-restored", None),
        "disabled" => ("people-were-suspended", Some("active")),
        "active" => ("people-were-admitted", Some("disabled")),
        _ => ("people-plan-set", None),
    };
    let with = [
        ("count", before.len().into()),
        ("plan", plan_name(ctx, &form.text("plan"), &plans).into()),
    ];
    let mut text = locale.t_with(id, &with);
    if undo_status == Some("active") && form.optional("cancel_bookings").is_some() {
        text = format!("{text} {}", locale.t("people-bookings-cancelled"));
    }
    if refused > 0 {
        text = format!(
            "{text} {}",
            locale.t_with("people-not-changed", &[("count", refused.into())])
        );
    }
    let mut by_plan: BTreeMap<String, String> = BTreeMap::new();
    for user in &before {
        by_plan
            .entry(plan_value(user))
            .or_default()
            .push_str(&format!("{} ", user.id));
    }
    let undo: Vec<_> = match undo_status {
        Some(status) => vec![
            ("status", status.to_owned()),
            ("users", by_plan.into_values().collect()),
        ],
        None => by_plan
            .iter()
            .map(|(plan, users)| ("plans", format!("{plan}:{users}")))
            .collect(),
    };
    let notice = Notice::new(text);
    let notice = if before.is_empty() {
        notice
    } else {
        notice.undo(PATH.to_owned(), undo)
    };
    Ok(notice.back(ctx, PATH, ""))
}
