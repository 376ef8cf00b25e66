//! The membership plans that a file of members names and the cluster lacks.
//!
//! They can be created from the preview.

use std::sync::Arc;

use maud::{Html, html};
use mesto_booking::model::PlanChange;
use mesto_booking::values::Name;
use mesto_service::shared::text;
use mesto_service::use_cases::{Field, FileTable, PlanRequest, RowValues};
use mesto_service::{Failure, Write};

use super::blocking;
use crate::{
    admin::context::AdminContext,
    shared::{
        calls::{read, with_retries},
        context::PageContext,
    },
};

/// The most plans that are offered. A column with more values is hardly one of plans.
const MAX_OFFERED: usize = 12;

/// Returns the plans that a file names and that do not exist, or none if they exceed
/// `MAX_OFFERED`.
pub(super) async fn missing(
    admin_ctx: &AdminContext,
    table: &Arc<FileTable>,
) -> Result<Vec<Name>, Failure> {
    if table.header_of(Field::Plan).is_none() {
        return Ok(Vec::new());
    }

    let plans =
        read(|consistency| admin_ctx.ctx.service().plans(&admin_ctx.admin, consistency)).await?;
    let mut names: Vec<Name> = plans.indexed.value.into_iter().map(|plan| plan.name).collect();
    let stored_count = names.len();

    let table = Arc::clone(table);
    blocking(move || {
        for row in table.rows().into_iter().flatten() {
            let Ok(RowValues::Member(member)) = row.record else {
                continue;
            };
            let Some(name) = member.plan.and_then(|cell| text::parse::<Name>(&cell).ok()) else {
                continue;
            };

            if text::named(name.as_str(), names.iter().map(|known| (known.as_str(), ()))).is_empty()
            {
                names.push(name);
            }
            if names.len() > stored_count + MAX_OFFERED {
                return Vec::new();
            }
        }
        names.split_off(stored_count)
    })
    .await
}

/// Creates plans with these names and no limits.
pub(super) async fn create(admin_ctx: &AdminContext, names: Vec<Name>) -> Result<(), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    for name in names {
        let change = PlanChange { name: Some(name), ..PlanChange::default() };
        let request = PlanRequest { change, ..PlanRequest::default() };
        let unkeyed = Write::unkeyed(&ctx.context);
        with_retries(|| ctx.service().save_plan(admin, &unkeyed, None, &request, None)).await?;
    }
    Ok(())
}

/// Renders the missing plans with a button that creates them, or nothing if there are none.
pub(super) fn offer(ctx: &PageContext, names: &[Name]) -> Html {
    let list: Vec<&str> = names.iter().map(Name::as_str).collect();
    html! {
        @if !names.is_empty() {
            div.banner.moving #missing-plans {
                p.user-text {
                    (ctx.locale.t_with("import-plans-missing", &[("list", list.join(", ").into())]))
                }
                button.small name="create_plans" value="yes" {
                    (ctx.locale.t("import-plans-create"))
                }
            }
        }
    }
}
