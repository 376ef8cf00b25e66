//! The page of a space: its tabs, and the frame of the forms in them.

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_service::Staff;
use mesto_service::use_cases::WholeSpace;

use super::{arrival, details, holidays, hours, outside_hours, rule_list};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        layout::{Section, page, space_tabs, sub_pages},
        meetings::questions,
        removal,
    },
    shared::{
        alert::alert,
        calls::{all_spaces, read},
        context::PageContext,
        draft::Draft,
        form::Form,
        links::parameter,
    },
};

/// The field in which each form of the page names itself.
pub(super) const PART: &str = "part";
const QUESTIONS: &str = "questions";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tab {
    Hours,
    Rules,
    Questions,
    Details,
}

impl Tab {
    const ALL: [Self; 4] = [Self::Hours, Self::Rules, Self::Questions, Self::Details];

    /// The tab that holds this form.
    pub(super) fn of(form: &Form) -> Self {
        match form.text(PART).as_str() {
            "" | hours::PART | holidays::PART => Self::Hours,
            QUESTIONS => Self::Questions,
            details::PART | arrival::PART => Self::Details,
            _ => Self::Rules,
        }
    }

    pub(super) fn path(self, slug: &str) -> String {
        match self {
            Self::Hours => format!("/admin/spaces/{slug}"),
            _ => format!("/admin/spaces/{slug}?tab={}", self.name()),
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Hours => "hours",
            Self::Rules => "rules",
            Self::Questions => "questions",
            Self::Details => "details",
        }
    }

    const fn message(self) -> &'static str {
        match self {
            Self::Hours => "space-tab-hours",
            Self::Rules => "space-tab-rules",
            Self::Questions => "questions",
            Self::Details => "space-tab-details",
        }
    }
}

/// A form that comes back without being saved.
pub(super) struct Returned<'a> {
    pub(super) form: &'a Form,
    /// Why it was refused. It has none if its button only asked for other fields.
    pub(super) problem: Option<&'a Problem>,
    /// Takes the place of the alert about the problem.
    pub(super) warning: Option<Html>,
}

/// The data of the page's forms.
pub(super) struct SpaceView<'a> {
    pub(super) ctx: &'a PageContext,
    pub(super) whole: &'a WholeSpace,
    returned: Option<Returned<'a>>,
}

impl<'a> SpaceView<'a> {
    pub(super) fn path(&self, tab: Tab) -> String {
        tab.path(self.whole.space.details.slug.as_str())
    }

    /// The form of this part, if it is the one that came back.
    pub(super) fn returned(&self, part: &str) -> Option<&Returned<'a>> {
        self.returned.as_ref().filter(|returned| returned.form.text(PART) == part)
    }

    pub(super) fn refused(&self, part: &str) -> Option<(&'a Form, &'a Problem)> {
        let returned = self.returned(part)?;
        Some((returned.form, returned.problem?))
    }

    pub(super) fn draft(&self, part: &str) -> Draft<'a> {
        match self.returned(part) {
            Some(Returned { form, problem: None, .. }) => Draft::unsaved(self.ctx, form),
            _ => Draft::new(self.ctx, self.refused(part)),
        }
    }

    /// Renders the form of a part around its fields and buttons.
    pub(super) fn form(&self, part: &str, content: &Html) -> Html {
        let draft = self.draft(part);
        let warning = self.returned(part).and_then(|returned| returned.warning.clone());

        html! {
            form.stack.settings method="post" action=(self.path(Tab::Hours)) data-send {
                (self.ctx.hidden_fields())
                input type="hidden" name=(PART) value=(part);
                (draft.version("revision", self.whole.space.schedule_revision))
                (warning.unwrap_or_else(|| alert(self.ctx, draft.problem())))
                (content)
            }
        }
    }
}

pub(in crate::admin) async fn show(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let wanted = parameter(&query.unwrap_or_default(), "tab").unwrap_or_default();
    let tab = Tab::ALL.into_iter().find(|tab| tab.name() == wanted);
    render(&admin_ctx, &space, tab.unwrap_or(Tab::Hours), None).await
}

pub(super) async fn render(
    admin_ctx: &AdminContext,
    space: &str,
    tab: Tab,
    returned: Option<Returned<'_>>,
) -> PageResult {
    let AdminContext { ctx, admin, caller } = admin_ctx;
    let service = ctx.service();
    let staff = Staff::User(*caller);
    let found = read(|consistency| service.exported_space(admin, consistency, space)).await?;
    let outside = read(|consistency| service.outside_hours(&staff, consistency, space)).await?;
    let instructions =
        read(|consistency| service.arrival_instructions(admin, consistency, space)).await?;
    let instructions = instructions.indexed.value.map_or_default(String::from);
    let spaces = all_spaces(ctx).await?.indexed.value;

    let locale = &ctx.locale;
    let whole = &found.indexed.value;
    let outside = &outside.indexed.value;
    let name = whole.space.details.name.to_string();
    let slug = &whole.space.details.slug;
    let problem = returned.as_ref().and_then(|returned| returned.problem);
    let view = SpaceView { ctx, whole, returned };
    let tabs = Tab::ALL.map(|own| (view.path(own), own.message(), own == tab));

    let main = html! {
        div.page-head {
            h1 { (name) }
            (space_tabs(ctx, &spaces, whole.space.id, |slug| tab.path(slug)))
            div.buttons {
                a.button.small href="/admin/spaces" { (locale.t("space-all")) }
                a.button.small href={ "/spaces/" (slug) } { (locale.t("space-as-member")) }
            }
        }
        (sub_pages(ctx, &name, tabs))

        @if whole.space.is_archived() { (removal::banner(ctx, &view.path(Tab::Hours), &name)) }
        (outside_hours::banner(ctx, &view.whole.space.details, outside))

        @match tab {
            Tab::Hours => div.opening { (hours::card(&view)) (holidays::card(&view, outside)) },
            Tab::Rules => (rule_list::card(&view)),
            Tab::Questions => (questions_card(&view)),
            Tab::Details => (details::card(&view, &instructions)),
        }
    };

    Ok(page(ctx, Section::Spaces, name, &main).as_of(&found).status_of(problem).show(ctx))
}

fn questions_card(view: &SpaceView<'_>) -> Html {
    let locale = &view.ctx.locale;
    let stored = view.whole.space.details.questions();
    let content = html! {
        p.hint { (locale.t("questions-hint")) }
        (questions::used_rows(view.ctx, stored, view.refused(QUESTIONS)))
        button.main { (locale.t("save")) }
    };

    html! { section.card.space-part #questions { (view.form(QUESTIONS, &content)) } }
}
