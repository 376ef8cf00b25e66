//! Adding one member, as a row of an import would.
//!
//! The account has no password until its invitation is used. Unlike a row, the request never
//! changes an account that exists, and never creates a team.

use mesto_booking::model::{
    AccountEvent, Batch, EventKind, ImportedDates, MemberRow, Period, RowOutcome, User,
};
use mesto_booking::values::{Added, Code, DisplayName, Email, LocalDate, Phone};
use mesto_booking::{Refusal, query};

use super::file::{MemberDates, Moment};
use super::member_dates::{RowDates, refused_column};
use super::report::RowError;
use crate::shared::{Admin, Failure, Indexed, ReadView, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::memberships::plans::plan_named;
use crate::use_cases::memberships::teams::team_named;
use crate::use_cases::write::outcome;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewMember {
    pub email: Email,
    pub name: Option<DisplayName>,
    pub phone: Option<Phone>,
    pub customer_ref: Option<Code>,
    /// By id or name.
    pub plan: Option<String>,
    pub plan_dates: Period,
    /// By id or name.
    pub team: Option<String>,
    pub team_dates: Period,
    /// Whether they are emailed a link that sets their first password.
    pub invite: bool,
}

impl Service {
    /// Creates a member's account.
    ///
    /// # Errors
    /// Fails if the address has an account, or the plan or the team is not known.
    #[boxed]
    pub async fn add_member(
        &self,
        admin: &Admin,
        write: &Write,
        new: &NewMember,
    ) -> Result<Indexed<User>, Failure> {
        let mut row = self.read_as_admin(admin, |view| row_of(view, new)).await?.value;
        if new.invite && !self.sends_email() {
            let why = "the cluster sends no email; set up [mail], or leave out invite";
            row = Err(Failure::field("/invite", "mail_off", why));
        }

        let dates = row.as_ref().ok().and_then(|row| row.dates.cloned());
        let command = row.map(|row| {
            let batch = Batch::Members {
                rows: vec![row],
                invite: new.invite,
                has_mail_server: self.mail_server_of_batch(),
                only_new: Added(Some(())),
            };
            batch.into()
        });
        let proposed = self.propose_or_replay(admin.actor(), write, command).await?;

        let Indexed { value: mut batch, index } = outcome!(proposed.clone(), Batch)?;
        if let Some(RowOutcome::Refused(refusal)) = batch.rows.pop() {
            return Err(failure_of(refusal, index, dates.as_deref()));
        }
        self.after(&proposed, |view| user_made_at(view, index)).await
    }
}

fn row_of(view: &ReadView<'_>, new: &NewMember) -> Result<MemberRow, Failure> {
    let unknown = |pointer| Failure::field(pointer, "unknown_value", "none has this id or name");
    let plan = new.plan.as_ref().map(|name| plan_named(view, name).ok_or_else(|| unknown("/plan")));
    let team = new.team.as_ref().map(|name| team_named(view, name).ok_or_else(|| unknown("/team")));

    let mut row = MemberRow {
        email: new.email.clone(),
        name: new.name.clone(),
        role: None,
        plan: plan.transpose()?.map(|plan| plan.id),
        phone: Added(new.phone.clone()),
        team: Added(team.transpose()?.map(|team| team.name)),
        dates: Added(None),
        customer_ref: Added(new.customer_ref.clone()),
        billing: Added(None),
    };

    let written = MemberDates {
        plan_from: new.plan_dates.from.and_then(midnight),
        plan_until: new.plan_dates.until.and_then(midnight),
        team_from: new.team_dates.from.and_then(midnight),
        team_until: new.team_dates.until.and_then(midnight),
        ..MemberDates::default()
    };
    let dates = RowDates::read(view, &mut row, &written).and_then(|it| it.resolve(Vec::new()));
    *row.dates = dates.map_err(RowError::into_failure)?.map(Box::new);
    Ok(row)
}

fn midnight(date: LocalDate) -> Option<Moment> {
    date.to_string().parse().ok().map(Moment::Local)
}

/// Points a refusal of a date at its field.
fn failure_of(refusal: Refusal, index: u64, dates: Option<&ImportedDates>) -> Failure {
    let column = dates.and_then(|dates| refused_column(dates, &refusal));
    match (&refusal, column) {
        (Refusal::Invalid(invalid), Some(column)) => {
            RowError::new(column, "invalid_date", invalid.to_string()).into_failure()
        }
        _ => Failure::refused(refusal, index),
    }
}

/// The account that a log entry has created. For a retry, its address may be another's by now.
fn user_made_at(view: &ReadView<'_>, index: u64) -> Option<User> {
    query::events_of_entry(view.store, index).find_map(|event| match event.kind {
        EventKind::Identity(AccountEvent::Registered { user, .. }) => query::user(view.store, user),
        _ => None,
    })
}
