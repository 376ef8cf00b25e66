//! The setup guide (first-run wizard): its overview, and the frame of its steps.
//!
//! A step is done when the state shows its result, so every step can be skipped, repeated, or done
//! on another page.

pub(crate) mod access;
pub(crate) mod brand;
pub(crate) mod first_booking;
pub(crate) mod halls;
pub(super) mod language;
pub(crate) mod plans;
pub(crate) mod space;

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_booking::model::{Branding, Space, Totals};
use mesto_service::use_cases::FileKind;
use mesto_service::{Admin, Consistency, Failure, shared::Indexed};

use super::{
    context::AdminContext,
    imports::{ImportTarget, choose_file},
    mail,
};
use crate::{
    PageResult,
    shared::{
        calls::{all_spaces, read},
        context::PageContext,
        layout::{NavItem, Page, icon},
        links,
    },
};

pub(super) const PATH: &str = "/admin/setup";

/// Suggestions for after the setup steps: a path, its title and its explanation.
const FURTHER: [(&str, &str, &str); 2] = [
    ("/admin/settings", "setup-settings", "setup-settings-why"),
    ("/admin/identity-providers", "sso", "setup-sso-why"),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum SetupStep {
    Brand,
    Space,
    Halls,
    Plans,
    Members,
    Bookings,
    Access,
    FirstBooking,
}

impl SetupStep {
    const ALL: [Self; 8] = [
        Self::Brand,
        Self::Space,
        Self::Halls,
        Self::Plans,
        Self::Members,
        Self::Bookings,
        Self::Access,
        Self::FirstBooking,
    ];

    /// The last segment of the step's path, and the messages of its title and its summary.
    const fn names(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::Brand => ("brand", "setup-brand", "setup-brand-summary"),
            Self::Space => ("space", "setup-space", "setup-space-summary"),
            Self::Halls => ("halls", "setup-halls", "setup-halls-summary"),
            Self::Plans => ("plans", "menu-plans", "setup-prices-summary"),
            Self::Members => ("members", "files-members", "setup-members-summary"),
            Self::Bookings => ("bookings", "files-bookings", "setup-bookings-summary"),
            Self::Access => ("access", "setup-access", "setup-access-summary"),
            Self::FirstBooking => ("first-booking", "setup-first", "setup-first-summary"),
        }
    }

    /// The step's page. `space` is the slug of the space that is being set up, or blank.
    pub(super) fn link(self, space: &str) -> String {
        with_space(&format!("{PATH}/{}", self.names().0), space)
    }

    /// The page of the next step, or the overview.
    pub(super) fn next_link(self, space: &str) -> String {
        let mut later = Self::ALL.into_iter().skip_while(|step| *step != self);
        later.nth(1).map_or_else(|| with_space(PATH, space), |step| step.link(space))
    }

    pub(super) fn skip_link(self, ctx: &PageContext, space: &str) -> Html {
        html! { p.links.onward { a href=(self.next_link(space)) { (ctx.locale.t("setup-skip")) } } }
    }
}

fn with_space(path: &str, space: &str) -> String {
    let space = (!space.is_empty()).then(|| ("space", space.to_owned()));
    links::with_query(path, space)
}

fn space_in(query: Option<&str>) -> String {
    links::parameter(query.unwrap_or(""), "space").unwrap_or_default()
}

/// The state from which the guide tells which steps are done.
struct SetupProgress {
    branding: Branding,
    totals: Totals,
    has_settings: bool,
    has_plans_or_currency: bool,
    has_first_booking: bool,
}

impl SetupProgress {
    async fn read(AdminContext { ctx, admin, .. }: &AdminContext) -> Result<Self, Failure> {
        let read = read(|consistency| Self::at(ctx, admin, consistency)).await?;
        Ok(read.indexed.value)
    }

    async fn at(
        ctx: &PageContext,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Self>, Failure> {
        let service = ctx.service();
        let totals = service.setup_totals(admin, consistency).await?;

        // The first read has brought this node up to date.
        let settings = service.settings(admin, Consistency::LOCAL).await?.value;
        let plans = service.plans(admin, Consistency::LOCAL).await?.value;
        let prices = service.prices(admin, Consistency::LOCAL).await?.value;
        let has_currency = prices.list.currency(prices.current).code().is_some();
        let has_first_booking = first_booking::is_made(ctx, admin, totals.value, &prices).await?;

        Ok(totals.map(|totals| Self {
            has_plans_or_currency: has_currency || !plans.is_empty(),
            has_first_booking,
            has_settings: settings.is_registration_chosen(),
            totals,
            branding: service.local_branding(),
        }))
    }

    fn is_done(&self, step: SetupStep) -> bool {
        match step {
            SetupStep::Brand => self.branding.name.is_some() || self.branding.logo.is_some(),
            SetupStep::Space => self.totals.spaces > 0,
            SetupStep::Halls => self.totals.desks > 0,
            SetupStep::Plans => self.has_plans_or_currency,
            // One account is the administrator's own.
            SetupStep::Members => self.totals.users > 1,
            // One booking is that of the last step.
            SetupStep::Bookings => self.totals.bookings > 1,
            SetupStep::Access => self.has_settings,
            SetupStep::FirstBooking => self.has_first_booking,
        }
    }

    /// The step to suggest: the one after the last that is done, since those before it were
    /// skipped.
    fn next(&self) -> Option<SetupStep> {
        // A booking can be made at any time, so it does not show that the steps before were seen.
        let others = SetupStep::ALL.into_iter().filter(|step| *step != SetupStep::FirstBooking);
        let after_last_done = others.rev().take_while(|step| !self.is_done(*step)).last();
        if after_last_done == Some(SetupStep::Brand) {
            return after_last_done;
        }

        // Nothing can be booked without these two, so they are suggested even if they were skipped.
        let needed =
            [SetupStep::Space, SetupStep::Halls].into_iter().find(|step| !self.is_done(*step));
        let last = (!self.has_first_booking).then_some(SetupStep::FirstBooking);
        needed.or(after_last_done).or(last)
    }
}

/// Whether the guide has a step left to suggest, as this node knows.
pub(super) async fn is_unfinished(ctx: &PageContext, admin: &Admin) -> Result<bool, Failure> {
    Ok(SetupProgress::at(ctx, admin, Consistency::LOCAL).await?.value.next().is_some())
}

/// A step's number, or a tick if it is done.
fn badge(ctx: &PageContext, number: impl maud::ToHtml, is_done: bool) -> Html {
    html! {
        span.badge.ticked[is_done] {
            @if is_done {
                (icon("check"))
                span.vh { (ctx.locale.t("setup-step-done")) }
            } @else {
                (number)
            }
        }
    }
}

/// The page of a step, with all steps above it.
pub(super) async fn page(
    admin_ctx: &AdminContext,
    step: SetupStep,
    space: &str,
    title: String,
    main: &Html,
) -> Result<Page, Failure> {
    let ctx = &admin_ctx.ctx;
    let progress = SetupProgress::read(admin_ctx).await?;

    let locale = &ctx.locale;
    let main = html! {
        div.guide {
            nav.stepper aria-label=(locale.t("setup-guide")) {
                p.eyebrow { a href=(with_space(PATH, space)) { (locale.t("setup-guide")) } }
                ol {
                    @for (other, number) in SetupStep::ALL.into_iter().zip(1..) {
                        li {
                            a href=(other.link(space))
                                aria-current=[(other == step).then_some("step")]
                            {
                                (badge(ctx, number, progress.is_done(other)))
                                span.name { (locale.t(other.names().1)) }
                            }
                        }
                    }
                }
            }
            h1 { (title) }
            (main)
        }
    };
    Ok(Page::new(title, NavItem::Admin, main))
}

async fn active_spaces(ctx: &PageContext) -> Result<Vec<Space>, Failure> {
    let mut spaces = all_spaces(ctx).await?.indexed.value;
    spaces.retain(|space| !space.is_archived());
    Ok(spaces)
}

/// Shows all steps, marking the completed ones and the next one.
pub(crate) async fn overview(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let progress = SetupProgress::read(&admin_ctx).await?;
    let locale = &ctx.locale;
    let space = space_in(query.as_deref());

    let is_ready = progress.is_done(SetupStep::Halls);
    let (title, lead) = if is_ready {
        ("setup-ready", "setup-ready-why")
    } else {
        ("setup-welcome", "setup-welcome-why")
    };
    let next = progress.next();
    let start = match next {
        Some(SetupStep::Brand) => "setup-start",
        _ => "setup-continue",
    };
    let plan_path = match space.as_str() {
        "" => "/find".to_owned(),
        slug => format!("/spaces/{}", links::encoded(slug)),
    };

    let main = html! {
        div.guide {
            h1 { (locale.t(title)) }
            p.lead { (locale.t(lead)) }
            p.actions {
                @if is_ready {
                    a.button.main href=(plan_path) { (icon("plan")) (locale.t("setup-see-plan")) }
                }
                @if let Some(next) = next {
                    a.button.main[!is_ready] href=(next.link(&space)) { (locale.t(start)) }
                }
                a.button href="/admin/spaces" { (locale.t("setup-leave")) }
            }

            (checklist(ctx, &progress, &space))

            @if is_ready {
                h2 { (locale.t("setup-further")) }
                div.cards.spaces {
                    @for (path, title, why) in FURTHER {
                        a.card.link href=(path) {
                            h3 { (locale.t(title)) }
                            p.fine { (locale.t(why)) }
                        }
                    }
                }
            }
        }
    };

    Ok(Page::new(locale.t("setup-guide"), NavItem::Admin, main).show(ctx))
}

/// Renders the steps with their summaries, and which of them are done.
fn checklist(ctx: &PageContext, progress: &SetupProgress, space: &str) -> Html {
    let locale = &ctx.locale;
    let mail_item = html! { li { a href=(mail::PATH) {
        (badge(ctx, "@", ctx.service().has_mail_server()))
        span { strong { (locale.t("mail-set-up")) } span.fine { (locale.t("mail-summary")) } }
        (icon("right"))
    } } };

    html! {
        ol.checklist {
            @for (step, number) in SetupStep::ALL.into_iter().zip(1..) {
                // Mail is not a step: an operator may have set it up, and its page also serves for
                // later changes. It comes before the members, because their invitations need it.
                @if step == SetupStep::Members { (mail_item) }
                li {
                    @let (_, title, summary) = step.names();
                    a href=(step.link(space)) {
                        (badge(ctx, number, progress.is_done(step)))
                        span {
                            strong { (locale.t(title)) }
                            // It warns of what holds until the choice is made.
                            @if step != SetupStep::Access || !progress.is_done(step) {
                                span.fine { (locale.t(summary)) }
                            }
                        }
                        (icon("right"))
                    }
                }
            }
        }
    }
}

async fn import_step(admin_ctx: &AdminContext, kind: FileKind, query: Option<&str>) -> PageResult {
    let target = ImportTarget { kind, space: space_in(query), in_setup: true };
    choose_file(admin_ctx, &target, None).await
}

pub(crate) async fn members(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    import_step(&admin_ctx, FileKind::Members, query.as_deref()).await
}

pub(crate) async fn bookings(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    import_step(&admin_ctx, FileKind::Bookings, query.as_deref()).await
}
