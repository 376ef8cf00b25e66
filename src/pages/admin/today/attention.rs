//! The list of things that need an administrator's attention, each with the page that settles it.

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::Role;
use mesto_service::use_cases::meetings::undelivered::Undelivered;
use mesto_service::use_cases::{DirectoryRange, Severity, UserSearch};
use mesto_service::{Admin, Consistency, Failure};

use crate::{
    admin::{context::StaffContext, customers, mail, setup},
    memberships::month_name,
    shared::{context::PageContext, i18n, layout::icon},
};

/// The kind of the doctor's one finding that is listed without being a problem.
const NO_BACKUP: &str = "no_backup";
/// The most undelivered emails that are named.
const MAX_UNDELIVERED: usize = 10;

struct Item {
    text: String,
    path: String,
}

impl Item {
    fn new(text: String, path: impl Into<String>) -> Self {
        Self { text, path: path.into() }
    }
}

/// Renders the first item as a link, and the others in a fold beside it.
///
/// The front desk sees only the guests who lack an email, and how many newcomers are `waiting`.
pub(super) async fn show(
    staff_ctx: &StaffContext,
    waiting: usize,
    undelivered: &Undelivered,
) -> Result<Html, Failure> {
    let StaffContext { ctx, caller, .. } = staff_ctx;
    let of_guests = undelivered_items(ctx, undelivered);
    let items = match caller.role {
        Role::Admin => items(ctx, &Admin::User(*caller), waiting, of_guests).await?,
        _ => of_guests.into_iter().chain(newcomers_item(ctx, waiting)).collect(),
    };
    let Some((first, others)) = items.split_first() else {
        return Ok(html! {});
    };

    let locale = &ctx.locale;
    Ok(html! {
        section #attention aria-label=(locale.t("attention")) {
            a href=(first.path) { (first.text) }
            @if !others.is_empty() {
                details name="today-head" data-popup {
                    summary {
                        (locale.t_with("attention-more", &[("count", others.len().into())]))
                        (icon("down"))
                    }
                    div.popup {
                        div.other-ways { @for item in others { a href=(item.path) { (item.text) } } }
                    }
                }
            }
        }
    })
}

/// The items, most urgent first. The page's own read has brought this node up to date.
async fn items(
    ctx: &PageContext,
    admin: &Admin,
    waiting: usize,
    of_guests: Vec<Item>,
) -> Result<Vec<Item>, Failure> {
    let service = ctx.service();
    let locale = &ctx.locale;
    let findings = service.diagnosis(admin).findings;
    let mail_state = service.mail_state(admin, Consistency::LOCAL, None, 1).await?.value;

    let problems = findings.iter().filter(|finding| finding.severity == Severity::Problem);
    let mut items: Vec<_> = problems.map(|finding| finding_item(ctx, &finding.kind)).collect();

    items.extend(of_guests);
    items.extend(newcomers_item(ctx, waiting));
    if setup::is_unfinished(ctx, admin).await? {
        items.push(Item::new(locale.t("attention-setup"), setup::PATH));
    }
    if let Some(month) = service.month_to_close(admin).await? {
        let text = locale.t_with("statement-waits", &[("month", month_name(locale, month).into())]);
        items.push(Item::new(text, format!("/admin/statement?month={month}")));
    }
    if !mail_state.failed.items.is_empty() {
        items.push(Item::new(locale.t("attention-failed-emails"), "/admin/letters"));
    }
    if !mail_state.failing.is_empty() {
        items.push(Item::new(locale.t("attention-failed-webhooks"), "/admin/webhooks"));
    }
    if let Admin::User(caller) = admin {
        let tokens = service.api_tokens(caller, Consistency::LOCAL).await?.value;
        let now = Instant::from_ms(service.now_ms());
        for token in tokens.iter().filter(|token| token.notice_at().is_some_and(|at| at <= now)) {
            let text = locale.t_with("attention-token", &[("name", token.name.to_string().into())]);
            items.push(Item::new(text, "/profile/security"));
        }
    }

    if !service.has_mail_server() {
        items.push(Item::new(locale.t("mail-not-set-up"), mail::PATH));
    }
    if findings.iter().any(|finding| finding.kind == NO_BACKUP) {
        items.push(finding_item(ctx, NO_BACKUP));
    }

    let without_plan = count_without_plan(ctx, admin).await?;
    if without_plan > 0 {
        let text = locale.t_with("attention-without-plan", &[("count", without_plan.into())]);
        items.push(Item::new(text, "/admin/users?plan=none"));
    }

    // Several nodes may report the same problem.
    items.dedup_by(|one, other| (&one.text, &one.path) == (&other.text, &other.path));
    Ok(items)
}

/// One for each booking that is not over. A cancelled one counts too: its guest may still come.
fn undelivered_items(ctx: &PageContext, undelivered: &Undelivered) -> Vec<Item> {
    let now = Instant::from_ms(ctx.service().now_ms());
    let coming = undelivered.0.iter().filter(|details| details.booking.interval.ends() > now);

    let items = coming.take(MAX_UNDELIVERED).map(|details| {
        let path = format!("/bookings/{}", details.booking.id);
        Item::new(customers::undelivered_text(ctx, details), path)
    });
    items.collect()
}

fn newcomers_item(ctx: &PageContext, waiting: usize) -> Option<Item> {
    let text = ctx.locale.t_with("newcomers-waiting", &[("count", waiting.into())]);
    (waiting > 0).then(|| Item::new(text, "#waiting"))
}

fn finding_item(ctx: &PageContext, kind: &str) -> Item {
    let locale = &ctx.locale;
    let id = format!("finding-{}", kind.replace('_', "-"));
    let title = i18n::translate_if_known(locale.language, &id);
    Item::new(title.unwrap_or_else(|| locale.t("finding-other")), "/admin/cluster")
}

/// Counts the accounts that book without a limit, although the owner works with plans.
async fn count_without_plan(ctx: &PageContext, admin: &Admin) -> Result<usize, Failure> {
    let service = ctx.service();
    let local = Consistency::LOCAL;
    let has_plans = !service.plans(admin, local).await?.value.is_empty();
    let has_default = service.settings(admin, local).await?.value.default_plan.is_some();
    if !has_plans || has_default {
        return Ok(0);
    }

    let staff = (*admin).into();
    let everybody = UserSearch::default();
    let directory = service.directory(&staff, local, &everybody, DirectoryRange::default()).await?;
    Ok(directory.value.totals.without_plan)
}
