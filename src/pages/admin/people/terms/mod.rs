//! The changes of one member's terms.
//!
//! Each has a page that asks for its dates, and then leads to the [review](crate::admin::review).

mod forms;
mod request;

use std::sync::Arc;

use axum::extract::{Path, RawQuery};
use axum::response::Response;
use maud::html;
use mesto_api::problem::Problem;
use mesto_booking::model::User;
use mesto_service::use_cases::Reviewed;
use mesto_service::{Failure, Service};

use self::request::TermsRequest;
pub(super) use self::request::withdrawal_fields;
use super::{member, membership, name, path};
use crate::PageResult;
use crate::admin::context::AdminContext;
use crate::admin::layout::{Section, page};
use crate::admin::review::{self, Heading};
use crate::shared::alert::alert;
use crate::shared::calls::read;
use crate::shared::flash::Flash;
use crate::shared::form::Form;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::admin) enum Action {
    Plan,
    Team,
    Desk,
    Pause,
    Resume,
    End,
    /// Takes a planned change back. It has no page of its own.
    Withdraw,
    /// Takes the member's last change back, whatever it was. Only older pages send it.
    Undo,
}

impl Action {
    const ALL: [Self; 8] = [
        Self::Plan,
        Self::Team,
        Self::Desk,
        Self::Pause,
        Self::Resume,
        Self::End,
        Self::Withdraw,
        Self::Undo,
    ];

    /// The last part of its path, and the message of its title.
    const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Plan => ("plan", "terms-plan-of"),
            Self::Team => ("team", "terms-team-of"),
            Self::Desk => ("desk", "terms-desk-of"),
            Self::Pause => ("pause", "terms-pause-of"),
            Self::Resume => ("resume", "terms-resume-of"),
            Self::End => ("end", "leaving-of"),
            Self::Withdraw => ("withdraw", "terms-withdraw-of"),
            Self::Undo => ("undo", "terms-withdraw-of"),
        }
    }

    fn named(text: &str) -> Result<Self, Failure> {
        let found = Self::ALL.into_iter().find(|action| action.names().0 == text);
        found.ok_or(Failure::NotFound("page"))
    }

    /// The action of a form that is sent to the member's own path, if it changes terms.
    pub(super) fn of_fields(form: &Form) -> Option<Self> {
        let has_any = |names: [&str; 4]| names.into_iter().any(|name| form.has(name));
        if has_any(["plan", "plan_from", "plan_until", "next_plan/from"]) {
            Some(Self::Plan)
        } else if has_any(["team", "team_from", "team_until", "next_team/from"]) {
            Some(Self::Team)
        } else {
            None
        }
    }

    pub(in crate::admin) fn path(self, user: &User) -> String {
        format!("{}/membership/{}", path(user), self.names().0)
    }

    fn title(self, admin_ctx: &AdminContext, user: &User) -> String {
        let ctx = &admin_ctx.ctx;
        ctx.locale.t_with(self.names().1, &[("name", name(ctx, user).into())])
    }

    const fn has_page(self) -> bool {
        !matches!(self, Self::Withdraw | Self::Undo)
    }
}

/// Shows an action's form. The query may fill in its fields.
pub(crate) async fn ask(
    admin_ctx: AdminContext,
    Path((user, action)): Path<(String, String)>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let action = Action::named(&action)?;
    if !action.has_page() {
        return Err(Failure::NotFound("page").into());
    }

    let values = Form::of_query(&admin_ctx.ctx, &query.unwrap_or_default());
    form_page(&admin_ctx, &user, action, &values, None).await
}

async fn form_page(
    admin_ctx: &AdminContext,
    user: &str,
    action: Action,
    values: &Form,
    problem: Option<&Problem>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let staff = (*admin).into();
    let found = read(|consistency| ctx.service().member_details(&staff, consistency, user)).await?;
    let member = &found.indexed.value;

    let fields = forms::Fields { admin_ctx, member, values, problem }.of(action).await?;
    let title = action.title(admin_ctx, &member.user);
    let main = html! {
        form.card.stack.terms-form method="post" action=(action.path(&member.user)) data-send {
            (ctx.hidden_fields())
            h1.user-text { (title) }
            (membership::drawing(locale, member))
            (alert(ctx, problem))
            (fields)
            div.actions {
                button.main { (locale.t("terms-review")) }
                a.button href=(path(&member.user)) { (locale.t("back")) }
            }
        }
    };

    Ok(page(ctx, Section::Users, title, &main).as_of(&found).status_of(problem).show(ctx))
}

pub(crate) async fn submit(
    admin_ctx: AdminContext,
    Path((user, action)): Path<(String, String)>,
    form: Form,
) -> PageResult {
    submit_action(admin_ctx, &user, Action::named(&action)?, &form).await
}

pub(super) async fn submit_action(
    admin_ctx: AdminContext,
    user: &str,
    action: Action,
    form: &Form,
) -> PageResult {
    let failure = match review_or_save(&admin_ctx, user, action, form).await {
        Ok(response) => return Ok(response),
        Err(failure) => failure,
    };

    let problem = form.problem(&admin_ctx.ctx, failure)?;
    if action.has_page() {
        form_page(&admin_ctx, user, action, form, Some(&problem)).await
    } else {
        let tab = member::Tab::Membership;
        member::page_of(&admin_ctx.into(), user, tab, Some((form, &problem))).await
    }
}

async fn review_or_save(
    admin_ctx: &AdminContext,
    user: &str,
    action: Action,
    form: &Form,
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let old = read(|consistency| ctx.service().user(admin, consistency, user)).await?.indexed.value;
    let request = &TermsRequest::of(action, form, &old)?;
    let write = form.write();

    let change =
        |service: Arc<Service>| async move { request.send(&service, admin, write, user).await };
    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, .. } => {
            let heading = Heading::new(Section::Users, action.title(admin_ctx, &old));
            review::page(admin_ctx, form, heading, &review).await
        }
        Reviewed::Saved { undo, .. } => {
            let text = ctx.locale.t_with("terms-saved", &[("name", name(ctx, &old).into())]);
            Ok(review::with_undo(Flash::new(text), undo).at(ctx, &path(&old), ""))
        }
    }
}
