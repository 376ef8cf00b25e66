//! The change that a form of a member's terms asks for.

use maud::{Html, html};
use mesto_api::memberships::wire::leaving::MembershipEndRequest;
use mesto_api::memberships::wire::pause::{PauseRequest, ResumeRequest};
use mesto_api::wire::Fields;
use mesto_booking::model::User;
use mesto_booking::values::{Change, LocalDate};
use mesto_service::use_cases::{DeskMove, MembershipEnd, Pause, Planned, UserChange};
use mesto_service::{Admin, Failure, Service, Write};

use super::Action;
use crate::admin::people::changes;
use crate::shared::form::Form;

pub(super) enum TermsRequest {
    PlanOrTeam(Box<UserChange>),
    Desk(DeskMove),
    Pause(Pause),
    Resume(LocalDate),
    End(MembershipEnd),
    Withdraw(Planned),
    Undo(Option<u32>),
}

impl TermsRequest {
    /// Today's forms carry no version, because the review notices a change in the meantime.
    pub(super) fn of(action: Action, form: &Form, user: &User) -> Result<Self, Failure> {
        let version = form.text("version").parse().ok();
        let from = form.text("from");
        let until = form.text("until");
        let cancel_bookings = Some(form.has("cancel_bookings"));

        Ok(match action {
            Action::Plan | Action::Team => {
                Self::PlanOrTeam(Box::new(changes::request(form, user).parse(version)?))
            }
            Action::Desk => Self::Desk(desk_move(form)?),
            Action::Pause => {
                Self::Pause(PauseRequest { from, until, cancel_bookings }.parse(None)?)
            }
            Action::Resume => Self::Resume(ResumeRequest { from }.parse()?),
            Action::End => Self::End(MembershipEndRequest { until, cancel_bookings }.parse(None)?),
            Action::Withdraw => Self::Withdraw(planned(form).ok_or(Failure::NotFound("page"))?),
            Action::Undo => Self::Undo(version),
        })
    }

    pub(super) async fn send(
        &self,
        service: &Service,
        admin: &Admin,
        write: &Write,
        user: &str,
    ) -> Result<(), Failure> {
        match self {
            Self::PlanOrTeam(change) => {
                service.enter_terms(admin, write, user, (**change).clone()).await.map(drop)
            }
            Self::Desk(wanted) => service.move_to_desk(admin, write, user, wanted).await,
            Self::Pause(pause) => {
                service.pause_membership(admin, write, user, *pause).await.map(drop)
            }
            Self::Resume(day) => {
                service.resume_membership(admin, write, user, *day, None).await.map(drop)
            }
            Self::End(end) => service.end_membership(admin, write, user, *end).await.map(drop),
            Self::Withdraw(planned) => service.withdraw(admin, write, user, *planned).await,
            Self::Undo(version) => {
                service.undo_membership_change(admin, write, user, *version).await.map(drop)
            }
        }
    }
}

fn desk_move(form: &Form) -> Result<DeskMove, Failure> {
    let mut fields = Fields::new();
    let until = Change::set_or_keep(form.optional("assigned_until"));
    let dates = fields.dates("assigned_", form.optional("assigned_from").as_ref(), until.as_ref());
    let desk = form.optional("desk").and_then(|desk| fields.parse("/desk", &desk));
    let gives_up: Vec<_> = form.all("gives_up").iter().filter_map(|id| id.parse().ok()).collect();

    if form.optional("desk").is_none() && gives_up.is_empty() {
        fields.refuse("/desk", "missing_field", "choose a desk");
    }
    fields.finish(Some(DeskMove { desk, dates, gives_up }))
}

/// The hidden fields that name a planned change.
pub(in crate::admin::people) fn withdrawal_fields(planned: Planned) -> Html {
    let (kind, day) = match planned {
        Planned::NextPlan => ("plan", None),
        Planned::NextTeam => ("team", None),
        Planned::Desks(day) => ("desks", Some(day)),
        Planned::Pause(day) => ("pause", Some(day)),
        Planned::End => ("end", None),
    };
    html! {
        input type="hidden" name="planned" value=(kind);
        @if let Some(day) = day { input type="hidden" name="from" value=(day); }
    }
}

fn planned(form: &Form) -> Option<Planned> {
    let day = form.text("from").parse().ok();
    match form.text("planned").as_str() {
        "plan" => Some(Planned::NextPlan),
        "team" => Some(Planned::NextTeam),
        "desks" => day.map(Planned::Desks),
        "pause" => day.map(Planned::Pause),
        "end" => Some(Planned::End),
        _ => None,
    }
}
