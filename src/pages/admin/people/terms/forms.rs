//! The fields with which each change of a member's terms asks for its dates.

use std::collections::BTreeMap;

use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::query::terms::Term;
use mesto_booking::values::{LocalDate, Month};
use mesto_service::Failure;
use mesto_service::use_cases::MemberDetails;

use super::Action;
use crate::admin::context::AdminContext;
use crate::admin::memberships::dates;
use crate::shared::calls::{all_spaces, read};
use crate::shared::field::Field;
use crate::shared::form::Form;

pub(super) struct Fields<'a> {
    pub(super) admin_ctx: &'a AdminContext,
    pub(super) member: &'a MemberDetails,
    /// The values of a refused form, or of the page's query.
    pub(super) values: &'a Form,
    pub(super) problem: Option<&'a Problem>,
}

impl Fields<'_> {
    pub(super) async fn of(&self, action: Action) -> Result<Html, Failure> {
        Ok(match action {
            Action::Plan => self.plan(),
            Action::Team => self.team(),
            Action::Desk => self.desk().await?,
            Action::Pause => self.pause(),
            Action::Resume => self.resume(),
            Action::End => self.end(),
            Action::Withdraw | Action::Undo => html! {},
        })
    }

    fn plan(&self) -> Html {
        let MemberDetails { plans, timeline, .. } = self.member;
        let options = plans.iter().map(|plan| (plan.id.to_string(), plan.name.to_string()));
        let options = options.chain([(String::new(), self.t("membership-no-plan"))]);

        // A member whose plan has run out most likely gets the same one again.
        let likely = self.running(&timeline.plans).or(timeline.plans.last()).map(|term| term.id);
        let likely = likely.or(plans.first().map(|plan| plan.id));
        let chosen = self.value("plan", likely);

        html! {
            (self.show(Field::select("plan", self.t("membership-plan"), options, &chosen)))
            (self.period("plan_", self.running(&timeline.plans).is_some()))
        }
    }

    fn team(&self) -> Html {
        let MemberDetails { teams, timeline, .. } = self.member;
        let options = teams.iter().map(|team| (team.id.to_string(), team.name.to_string()));
        let options = std::iter::once((String::new(), self.t("team-no-team"))).chain(options);

        let running = self.running(&timeline.teams);
        let chosen = self.value("team", running.map(|term| term.id));

        html! {
            (self.show(Field::select("team", self.t("team"), options, &chosen)))
            (self.period("team_", running.is_some()))
        }
    }

    async fn desk(&self) -> Result<Html, Failure> {
        let locale = &self.admin_ctx.ctx.locale;
        let terms = self.member.timeline.desks.iter();
        let kept = terms.filter(|term| !term.period.ends_before(self.today()));
        let kept: BTreeMap<_, _> = kept.map(|term| (term.id.to_string(), &term.name)).collect();

        // Most members move, so their one desk is given up unless they are to keep it.
        let gives_up = |id: &String| match self.problem {
            Some(_) => self.values.all("gives_up").contains(id),
            None => kept.len() == 1,
        };

        let options = self.desk_options().await?;
        Ok(html! {
            (self.show(Field::select_of("desk", self.t("terms-new-desk"), options)))
            (self.period("assigned_", !kept.is_empty()))
            @for (id, label) in &kept {
                @let text = locale.t_with("terms-give-up", &[("desk", (*label).clone().into())]);
                @let field = Field::checkbox("gives_up", text, gives_up(id)).value(id);
                (field.show(&self.admin_ctx.ctx, None))
            }
        })
    }

    /// Every desk in use, by hall.
    async fn desk_options(&self) -> Result<Html, Failure> {
        let AdminContext { ctx, admin, .. } = self.admin_ctx;
        let staff = (*admin).into();
        let chosen = self.values.text("desk");

        let mut spaces = Vec::new();
        for space in all_spaces(ctx).await?.indexed.value.iter().filter(|it| !it.is_archived()) {
            let id = space.id.to_string();
            let found = read(|consistency| ctx.service().managed_space(&staff, consistency, &id));
            spaces.push(found.await?.indexed.value.sorted_by_name());
        }

        Ok(html! {
            option value="" { (self.t("terms-no-desk")) }
            @for whole in &spaces {
                @for (hall, desks) in &whole.halls {
                    optgroup label={ (whole.space.details.name) ", " (hall.name) } {
                        @for desk in desks.iter().filter(|desk| !desk.is_archived()) {
                            option value=(desk.id) selected[desk.id.to_string() == chosen] {
                                (desk.label)
                                @if !desk.assignments().is_empty() {
                                    " (" (self.t("terms-desk-assigned")) ")"
                                }
                            }
                        }
                    }
                }
            }
        })
    }

    fn pause(&self) -> Html {
        let next_month = Month::of(self.today()).next();
        html! {
            p { (self.t("terms-pause-why")) }
            div.columns {
                (self.show(self.first_day("from", next_month.dates().next())))
                @let last_day = self.date("until", "last-day", next_month.dates().last());
                (self.show(last_day.required(true)))
            }
            (self.cancel_box("terms-pause-cancel"))
        }
    }

    fn resume(&self) -> Html {
        let first = self.date("from", "terms-resume-from", Some(self.today())).required(true);
        self.show(first.refused_as(Code::MonthClosed))
    }

    fn end(&self) -> Html {
        let end_of_month = Month::of(self.today()).dates().last();
        let last = self.date("until", "last-day", self.member.allowance.until.or(end_of_month));
        html! {
            p { (self.t("terms-end-why")) }
            (self.show(last.required(true).refused_as(Code::MonthClosed)))
            (self.cancel_box("terms-end-cancel"))
        }
    }

    /// The fields `{prefix}from` and `{prefix}until`. Fees are for whole months, so a change of
    /// running terms is suggested for the next one.
    fn period(&self, prefix: &str, is_running: bool) -> Html {
        if !dates::are_offered(&self.admin_ctx.ctx) {
            return html! {};
        }

        let next_month = Month::of(self.today()).next().dates().next();
        let first = if is_running { next_month } else { Some(self.today()) };
        let last = self.date(&format!("{prefix}until"), "last-day", None);
        html! {
            div.columns {
                (self.show(self.first_day(&format!("{prefix}from"), first)))
                (self.show(last.hint(self.t("terms-no-end-hint"))))
            }
        }
    }

    fn first_day(&self, name: &str, suggested: Option<LocalDate>) -> Field {
        self.date(name, "first-day", suggested).required(true).refused_as(Code::MonthClosed)
    }

    fn date(&self, name: &str, label: &str, suggested: Option<LocalDate>) -> Field {
        Field::input("date", name, self.t(label)).value(self.value(name, suggested))
    }

    fn cancel_box(&self, label: &str) -> Html {
        let is_ticked = self.problem.is_none() || self.values.has("cancel_bookings");
        self.show(Field::checkbox("cancel_bookings", self.t(label), is_ticked))
    }

    fn value(&self, name: &str, suggested: Option<impl ToString>) -> String {
        let sent = self.values.all(name).first().cloned();
        sent.or(suggested.map(|value| value.to_string())).unwrap_or_default()
    }

    fn running<'a, Id>(&self, terms: &'a [Term<Id>]) -> Option<&'a Term<Id>> {
        terms.iter().find(|term| term.period.contains(self.today()))
    }

    fn today(&self) -> LocalDate {
        self.member.allowance.today
    }

    fn show(&self, field: Field) -> Html {
        field.show(&self.admin_ctx.ctx, self.problem)
    }

    fn t(&self, id: &str) -> String {
        self.admin_ctx.ctx.locale.t(id)
    }
}
