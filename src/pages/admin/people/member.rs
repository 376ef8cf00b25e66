//! A member's page: its head, and its tabs.
//!
//! The first tab has no open field, so that what it shows is what is saved.
//!
//! The front desk sees it without statements and history, with no form except those for admission and passes,
//! and with only the bookings and desks of its own space.

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::model::{Payer, Role, Space, User, UserStatus};
use mesto_service::use_cases::{AuditQuery, MemberDetails, NamedBuyer};
use mesto_service::{Admin, Failure};

use super::{admission, bookings, details, membership, name, passes, path, user_param};
use crate::PageResult;
use crate::admin::audit;
use crate::admin::context::StaffContext;
use crate::admin::layout::{Section, page, sub_pages};
use crate::admin::statements::invoice_now;
use crate::admin::statements::{billing, extras};
use crate::shared::icons::initials;
use crate::shared::{alert::alert, calls::read, context::PageContext, form::Form, links};

const MAX_HISTORY_ENTRIES: usize = 50;

pub(super) type RefusedForm<'a> = Option<(&'a Form, &'a Problem)>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::admin) enum Tab {
    Membership,
    Bookings,
    Statements,
    Details,
    History,
}

impl Tab {
    const ALL: [Self; 5] =
        [Self::Membership, Self::Bookings, Self::Statements, Self::Details, Self::History];

    /// Its name in the query, and its message.
    const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Membership => ("membership", "person-tab-membership"),
            Self::Bookings => ("bookings", "admin-bookings"),
            Self::Statements => ("statements", "person-tab-statements"),
            Self::Details => ("details", "person-tab-details"),
            Self::History => ("history", "person-history"),
        }
    }

    pub(super) fn path(self, user: &User) -> String {
        match self {
            Self::Membership => path(user),
            Self::Statements => format!("/admin/statement/{}", user.id),
            _ => format!("{}?tab={}", path(user), self.names().0),
        }
    }

    /// The tabs that the visitor may open.
    fn of_visitor(ctx: &PageContext) -> impl Iterator<Item = Self> {
        let is_admin = ctx.caller().is_some_and(|caller| caller.role == Role::Admin);
        let all = Self::ALL.into_iter();
        all.filter(move |tab| is_admin || !matches!(tab, Self::Statements | Self::History))
    }
}

pub(crate) async fn show(
    staff_ctx: StaffContext,
    Path(user): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let wanted = links::parameter(&query.unwrap_or_default(), "tab").unwrap_or_default();
    let tab = Tab::of_visitor(&staff_ctx.ctx).find(|tab| tab.names().0 == wanted);

    // The statements are a page of their own.
    let tab = tab.filter(|tab| *tab != Tab::Statements).unwrap_or(Tab::Membership);
    page_of(&staff_ctx, &user, tab, None).await
}

/// Renders the page. `sent` is a form that was refused.
pub(super) async fn page_of(
    staff_ctx: &StaffContext,
    user: &str,
    tab: Tab,
    sent: RefusedForm<'_>,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    let found = read(|consistency| ctx.service().member_details(staff, consistency, user))
        .await
        .map_err(super::hidden)?;
    let member = &found.indexed.value;
    let spaces = staff_ctx.spaces().await?;

    let content = content(staff_ctx, member, &spaces, tab, sent).await?;
    let problem = sent.map(|(_, problem)| problem);
    let main = html! {
        (head(ctx, member, &spaces))
        (tabs(ctx, &member.user, tab))
        (alert(ctx, problem))
        div.tab-page { (content) }
    };

    Ok(page(ctx, Section::Users, name(ctx, &member.user), &main)
        .as_of(&found)
        .status_of(problem)
        .show(ctx))
}

async fn content(
    staff_ctx: &StaffContext,
    member: &MemberDetails,
    spaces: &[Space],
    tab: Tab,
    sent: RefusedForm<'_>,
) -> Result<Html, Failure> {
    let ctx = &staff_ctx.ctx;
    let user = &member.user;
    let is_erased = user.status == UserStatus::Erased;
    let can_change = staff_ctx.caller.role == Role::Admin && !is_erased;

    match tab {
        Tab::Membership | Tab::Statements => {
            let coming_up = bookings::coming_up(staff_ctx, user).await?;
            let buyer = NamedBuyer::User(user.id.to_string());
            let extras = if is_erased {
                html! {}
            } else {
                extras::card(ctx, &staff_ctx.staff, &buyer).await?
            };
            Ok(html! {
                @if !user.is_admitted() { (admission::card(ctx, user)) }
                (membership::card(ctx, member, can_change))
                div.cards {
                    (membership::month_card(&ctx.locale, member, can_change))
                    @if !is_erased { (passes::card(ctx, member, sent)) }
                    (extras)
                    (invoice_now::card(ctx, Payer::Member(user.id))?)
                    @if !is_erased { (billing::card(ctx, Payer::Member(user.id))?) }
                    @if user.is_admitted() { (admission::card(ctx, user)) }
                }
                (coming_up)
            })
        }
        Tab::Bookings => bookings::tab(staff_ctx, user).await,
        Tab::Details => details::tab(staff_ctx, member, can_change, sent).await,
        Tab::History => history(staff_ctx, user, spaces).await,
    }
}

fn head(ctx: &PageContext, member: &MemberDetails, spaces: &[Space]) -> Html {
    let user = &member.user;
    let name = name(ctx, user);
    let email = user.email.as_ref().map(ToString::to_string).filter(|email| *email != name);
    let contact: Vec<_> = email.into_iter().chain(user.phone.cloned().map(String::from)).collect();

    html! {
        div.page-head {
            div.person-head {
                span.avatar aria-hidden="true" { (initials(&name)) }
                div {
                    h1.user-text { (name) " " (super::status(ctx, user, member.needs_invitation)) }
                    p.fine.user-text { (contact.join(" · ")) }
                }
            }
            @if user.is_active() { (book_links(ctx, spaces, &user_param(user))) }
        }
    }
}

pub(in crate::admin) fn tabs(ctx: &PageContext, user: &User, current: Tab) -> Html {
    let tabs = Tab::of_visitor(ctx).map(|tab| (tab.path(user), tab.names().1, tab == current));
    sub_pages(ctx, &name(ctx, user), tabs)
}

/// For each space in use, a button to book for the member, whom `user_param` names in the link.
fn book_links(ctx: &PageContext, spaces: &[Space], user_param: &str) -> Html {
    let locale = &ctx.locale;
    let in_use: Vec<_> = spaces.iter().filter(|space| !space.is_archived()).collect();

    html! {
        p.links {
            @for space in &in_use {
                @let path = format!("/admin/spaces/{}/book", space.details.slug);
                @let href = links::with_query(&path, [("user", user_param.to_owned())]);
                a.button.main.small[in_use.len() > 1] href=(href) {
                    @if in_use.len() == 1 {
                        (locale.t("person-book"))
                    } @else {
                        (locale.t_with(
                            "person-book-in",
                            &[("space", space.details.name.to_string().into())],
                        ))
                    }
                }
            }
        }
    }
}

async fn history(staff_ctx: &StaffContext, user: &User, spaces: &[Space]) -> Result<Html, Failure> {
    let ctx = &staff_ctx.ctx;
    let admin = Admin::User(staff_ctx.caller);
    let wanted = AuditQuery {
        account: Some(user.id.to_string()),
        limit: MAX_HISTORY_ENTRIES,
        ..AuditQuery::default()
    };
    let records = read(|consistency| ctx.service().audit(&admin, consistency, &wanted))
        .await?
        .indexed
        .value
        .items;

    Ok(html! {
        section.card #history {
            h2 { (ctx.locale.t("person-history")) }
            @if !records.is_empty() { (audit::table(ctx, &records, spaces, false)) }
            p {
                a href=(links::with_query("/admin/audit", [("account", user.id.to_string())])) {
                    (ctx.locale.t("person-all-history"))
                }
            }
        }
    })
}
