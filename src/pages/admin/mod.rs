//! The pages of those who run a space, under `/admin`: over the same service as the API's calls of administrators.
//!
//! Every handler takes a [`AdminContext`], which is a guest who is signed in as an administrator, or a [`StaffContext`], who may also be at
//! the front desk of one space; whoever is not signed in is sent to do so, and a member learns that there is nothing here. So
//! no handler can forget to ask, and a test opens every address as all of them. What a clerk may see and do there, the
//! service and the state machine decide, as for the API.

mod audit;
mod blocks;
mod bookings;
mod cluster;
mod desk_codes;
mod editor;
mod editor_tools;
mod inputs;
mod invites;
mod outbox;
mod settings;
mod spaces;
mod statistics;
mod users;
mod webhooks;

use std::sync::Arc;

use axum::{
    Router,
    body::Body,
    extract::FromRequestParts,
    http::{Response, request::Parts},
    response::IntoResponse,
    routing::{get, post, put},
};
use maud::{Markup, html};
use mesto_api::{
    App,
    problem::{Code, Problem},
};
use mesto_booking::{accounts::account::Role, spaces::layout::Space};
use mesto_service::{Admin, Caller, Failure, Staff};

use crate::{
    Stop, all_spaces, read,
    shared::{
        context::PageContext,
        form::Form,
        layout::{Page, Place, go},
    },
    write,
};

/// The route table of these pages.
pub(super) fn routes() -> Router<Arc<App>> {
    Router::new()
        .route("/admin", get(home))
        // Spaces, and what is in them.
        .route("/admin/spaces", get(spaces::list).post(spaces::create))
        .route(
            "/admin/spaces/{space}",
            get(spaces::show).post(spaces::change),
        )
        .route("/admin/spaces/{space}/new-hall", get(editor::blank))
        .route("/admin/spaces/{space}/halls/{hall}", get(editor::show))
        .route(
            "/admin/spaces/{space}/halls/{hall}/floor.json",
            get(editor::floor).put(editor::save),
        )
        .route("/admin/spaces/{space}/floor.json", put(editor::create))
        .route(
            "/admin/spaces/{space}/halls/{hall}/desks/{desk}",
            post(editor::switch),
        )
        .route(
            "/admin/spaces/{space}/blocks",
            get(blocks::list).post(blocks::create),
        )
        .route(
            "/admin/spaces/{space}/blocks/{block}/remove",
            post(blocks::remove),
        )
        .route("/admin/spaces/{space}/codes", get(desk_codes::show))
        .route("/admin/spaces/{space}/statistics", get(statistics::show))
        .route(
            "/admin/spaces/{space}/statistics.csv",
            get(statistics::file),
        )
        // Everyone's bookings.
        .route("/admin/bookings", get(bookings::list))
        .route("/admin/bookings/{id}/cancel", post(bookings::cancel))
        .route(
            "/admin/spaces/{space}/book",
            get(bookings::new).post(bookings::create),
        )
        .route(
            "/admin/spaces/{space}/clear",
            get(bookings::bulk_cancel).post(bookings::clear),
        )
        // People.
        .route("/admin/users", get(users::list))
        .route("/admin/users/{user}", post(users::change))
        .route(
            "/admin/users/{user}/second-factor",
            post(users::remove_factor),
        )
        .route("/admin/invites", get(invites::list).post(invites::create))
        .route("/admin/invites/{id}/remove", post(invites::remove))
        // What is set, and what is written to people.
        .route(
            "/admin/settings",
            get(settings::show).post(settings::change),
        )
        .route("/admin/letters", get(outbox::list))
        .route("/admin/letters/{id}/{action}", post(outbox::decide))
        // Programs that are told what happens.
        .route(
            "/admin/webhooks",
            get(webhooks::list).post(webhooks::create),
        )
        .route(
            "/admin/webhooks/{id}",
            get(webhooks::show).post(webhooks::change),
        )
        .route("/admin/webhooks/{id}/rotate", post(webhooks::rotate))
        .route("/admin/webhooks/{id}/replay", post(webhooks::replay))
        .route("/admin/webhooks/{id}/{action}", post(webhooks::decide))
        // What was done.
        .route("/admin/audit", get(audit::list))
        // The cluster.
        .route("/admin/cluster", get(cluster::show))
        .route("/admin/cluster/transfer", post(cluster::transfer))
        .route("/admin/cluster/snapshot", post(cluster::snapshot))
}

/// Somebody who is signed in as an administrator.
pub(super) struct AdminContext {
    /// Who looks, in which language.
    ctx: PageContext,
    /// As which session.
    caller: Caller,
    /// As what the service takes them.
    admin: Admin,
}

/// Somebody who is signed in as an administrator, or for the front desk of a space.
pub(super) struct StaffContext {
    /// Who looks, in which language.
    ctx: PageContext,
    /// As which session.
    caller: Caller,
    /// As what the service takes them.
    staff: Staff,
}

impl StaffContext {
    /// Whether a space is one that they manage.
    fn manages(&self, space: &Space) -> bool {
        self.caller.manages(space.id)
    }

    /// The spaces that they manage.
    async fn spaces(&self) -> Result<Vec<Space>, Failure> {
        let Role::FrontDesk(space) = self.caller.role else {
            return Ok(all_spaces(&self.ctx).await?.seen.value);
        };
        let (service, space) = (self.ctx.service(), space.to_string());
        let whole = read(|consistency| service.space(consistency, &space)).await?;
        Ok(vec![whole.seen.value.space])
    }
}

impl FromRequestParts<Arc<App>> for StaffContext {
    type Rejection = Stop;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Stop> {
        let ctx = PageContext::from_request_parts(parts, app).await?;
        let caller = ctx.staff()?.caller;
        Ok(Self {
            ctx,
            caller,
            staff: Staff::User(caller),
        })
    }
}

impl FromRequestParts<Arc<App>> for AdminContext {
    type Rejection = Stop;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<App>) -> Result<Self, Stop> {
        let ctx = PageContext::from_request_parts(parts, app).await?;
        let caller = ctx.admin()?.caller;
        Ok(Self {
            ctx,
            caller,
            admin: Admin::User(caller),
        })
    }
}

/// A part of these pages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Section {
    Spaces,
    Bookings,
    Users,
    Letters,
    Webhooks,
    Audit,
    Cluster,
    Settings,
}

impl Section {
    const ALL: [Self; 8] = [
        Self::Spaces,
        Self::Bookings,
        Self::Users,
        Self::Letters,
        Self::Webhooks,
        Self::Audit,
        Self::Cluster,
        Self::Settings,
    ];

    /// Those that somebody with this role finds something in.
    const fn of(role: Role) -> &'static [Self] {
        match role {
            Role::Admin => &Self::ALL,
            Role::FrontDesk(_) => &[Self::Bookings],
            Role::Member => &[],
        }
    }

    const fn path(self) -> &'static str {
        match self {
            Self::Spaces => "/admin/spaces",
            Self::Bookings => "/admin/bookings",
            Self::Users => "/admin/users",
            Self::Letters => "/admin/letters",
            Self::Webhooks => "/admin/webhooks",
            Self::Settings => "/admin/settings",
            Self::Audit => "/admin/audit",
            Self::Cluster => "/admin/cluster",
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Spaces => "admin-spaces",
            Self::Bookings => "admin-bookings",
            Self::Users => "admin-users",
            Self::Letters => "letters",
            Self::Webhooks => "webhooks",
            Self::Settings => "admin-settings",
            Self::Audit => "admin-audit",
            Self::Cluster => "admin-cluster",
        }
    }
}

async fn home(staff_ctx: StaffContext) -> Response<Body> {
    let first = Section::of(staff_ctx.caller.role).first();
    go(first.map_or("/", |section| section.path()), Vec::new())
}

/// A page of a section, with the way to the others above it.
fn page(ctx: &PageContext, section: Section, title: impl Into<String>, main: &Markup) -> Page {
    let locale = &ctx.locale;
    let sections = Section::of(ctx.caller().map_or(Role::Member, |caller| caller.role));
    let main = html! {
        @if sections.len() > 1 {
            nav.tabs.sections aria-label=(locale.say("nav-admin")) {
                @for other in sections {
                    a href=(other.path()) aria-current=[(*other == section).then_some("page")] { (locale.say(other.name())) }
                }
            }
        }
        (main)
    };
    Page::new(title, Place::Admin, main).wide()
}

/// That something was done, by the word in the address; a word that is none of ours says nothing.
fn done(ctx: &PageContext, query: Option<&str>) -> Markup {
    const DONE: [&str; 16] = [
        "saved",
        "cancelled",
        "removed",
        "blocked",
        "booked",
        "role",
        "barred",
        "admitted",
        "factor",
        "handed",
        "retried",
        "dropped",
        "on",
        "off",
        "pinged",
        "replayed",
    ];
    let pairs = form_urlencoded::parse(query.unwrap_or("").as_bytes());
    let mut words = pairs.filter(|(name, _)| name == "done");
    let word = words.next().map(|(_, word)| word.into_owned());
    let word = word.filter(|word| DONE.contains(&word.as_str()));
    html! {
        @if let Some(word) = word {
            div.banner.done role="status" { strong { (ctx.locale.say(&format!("admin-done-{word}"))) } }
        }
    }
}

/// A failure that whoever filled in the form can mend, to be shown above it; any other is a page of its own.
fn mendable(failure: Failure, ctx: &PageContext, form: &Form) -> Result<Problem, Stop> {
    let again = failure.clone();
    let problem = Problem::from(failure);
    let status = problem.code().status().as_u16();
    let its_own = problem.code() == Code::NotFound;
    if (400..500).contains(&status) && !its_own && !problem.code().retryable() {
        Ok(problem)
    } else {
        Err(Stop::of_form(again, ctx, form))
    }
}

/// Does what a button says, and goes to a page that tells so.
async fn pressed<T, F>(
    ctx: &PageContext,
    form: &Form,
    to: String,
    ask: impl Fn() -> F,
) -> Result<Response<Body>, Stop>
where
    F: Future<Output = Result<T, Failure>>,
{
    match write(ask).await.0 {
        Ok(_) => Ok(go(&to, Vec::new()).into_response()),
        Err(failure) => Err(Stop::of_form(failure, ctx, form)),
    }
}
