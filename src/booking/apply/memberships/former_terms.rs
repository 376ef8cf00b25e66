//! Recording the terms that a command has changed, for [its Undo](super::undo).
//!
//! The handlers know nothing of this. The terms of a command's subjects are read before it and
//! after it, and those that differ are kept for some hours.

use crate::apply::Applier;
use crate::model::{
    AccessCommand, Batch, Command, FormerTerms, MembershipCommand, MembershipPlan, Outcome, Period,
    Price, Refusal, StatementCommand, Status, Subject, SubjectTerms, Team, Timeline,
    UNDO_TERMS_WITHIN_MS, UndoableEntry,
};
use crate::rules::statements::pricing::key_of;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{Added, MAX_VALUE_BYTES, Since, UserId, codec, gate};
use std::collections::{BTreeMap, BTreeSet};

impl Applier<'_> {
    /// Decides a command that may change terms, so that it can be undone.
    pub(in crate::apply) fn decide_undoably(
        &mut self,
        command: &Command,
    ) -> Result<Outcome, Refusal> {
        let mut before = BTreeMap::new();
        for subject in self.subjects_of(command) {
            before.insert(subject, self.read_terms(subject));
        }

        let outcome = self.decide(command.clone())?;

        // The command may have created some of its subjects.
        for subject in self.subjects_of(command) {
            before.entry(subject).or_insert(None);
        }

        let mut changed = Vec::new();
        for (subject, before) in before {
            let after = self.read_terms(subject);
            if before.is_none() && after.as_ref().is_none_or(is_bare_account) {
                continue;
            }

            let after = hash(after);
            if after != hash(before.clone()) {
                changed.push(FormerTerms { subject, before, after });
            }
        }

        let is_import = matches!(command, Command::Import { .. });
        if !changed.is_empty() || is_import && !self.accounts_made_by(self.stamp.index).is_empty() {
            self.keep_former_terms(&changed);
        }
        Ok(outcome)
    }

    fn keep_former_terms(&mut self, changed: &[FormerTerms]) {
        let max_bytes = MAX_VALUE_BYTES.at(self.stamp.format);
        let is_too_large = |former| codec::encode(former).len() > max_bytes;
        if changed.iter().any(is_too_large) {
            return;
        }

        let index = self.stamp.index;
        let entry = UndoableEntry { actor: self.actor, month: self.month(), undone_until: None };
        keys::UNDOABLE_ENTRY.put(self.store, index, &entry);
        for (former, number) in changed.iter().zip(0..) {
            keys::FORMER_TERMS.put(self.store, (index, number), former);
        }

        let due = self.now().plus_ms(UNDO_TERMS_WITHIN_MS);
        self.arm(Timer { due, kind: TimerKind::FormerTermsExpire, id: index });
    }

    pub(in crate::apply) fn expire_former_terms(&mut self, index: u64) {
        keys::UNDOABLE_ENTRY.delete(self.store, index);
        keys::FORMER_TERMS.delete_all_of(self.store, index);
        keys::FORMER_OPENING.delete_all_of(self.store, index);
    }

    fn subjects_of(&self, command: &Command) -> BTreeSet<Subject> {
        match command {
            Command::ChangeUser { user, .. } => self.member_with_desks(*user),
            Command::Membership { command, .. } => self.subjects_of_membership(command),
            Command::Access(AccessCommand::ChangeSettings { .. }) => [Subject::DefaultPlan].into(),
            Command::Statement { command, .. } => {
                let subject = subject_of_statement(command);
                subject.filter(|subject| !self.issues_invoices(*subject)).into_iter().collect()
            }
            Command::Import { batch: Batch::Members { rows, .. }, .. } => {
                let mut subjects = BTreeSet::new();
                for row in rows {
                    if let Some(user) = keys::USER_BY_EMAIL.get(self.store, &row.email) {
                        subjects.extend(self.member_with_desks(user));
                    }
                    for name in row.teams() {
                        subjects
                            .extend(keys::TEAM_BY_NAME.get(self.store, name).map(Subject::Team));
                    }
                }
                subjects
            }
            _ => BTreeSet::new(),
        }
    }

    /// A price that a closed month has lacked issues the invoices that have waited for it, for good.
    fn issues_invoices(&self, subject: Subject) -> bool {
        matches!(subject, Subject::Price(from, _) if self.is_closed(from))
            && self.is_enabled(gate::STORES_INVOICES)
    }

    fn subjects_of_membership(&self, command: &MembershipCommand) -> BTreeSet<Subject> {
        match *command {
            MembershipCommand::EndMembership { user, .. }
            | MembershipCommand::WithdrawEnd { user, .. }
            | MembershipCommand::Pause { user, .. }
            | MembershipCommand::Resume { user, .. }
            | MembershipCommand::UndoMembershipChange { user, .. } => self.member_with_desks(user),
            MembershipCommand::AssignDesk { desk, .. }
            | MembershipCommand::ChangeDesk { desk, .. } => {
                [Subject::Desk(desk), Subject::Office(Since, desk)].into()
            }
            MembershipCommand::SaveTeam { team: Some(team), .. } => [Subject::Team(team)].into(),
            MembershipCommand::SaveTeam { team: None, ref change, .. } => {
                let team =
                    change.name.as_ref().and_then(|it| keys::TEAM_BY_NAME.get(self.store, it));
                team.map(Subject::Team).into_iter().collect()
            }
            MembershipCommand::SavePlan { plan: Some(plan), .. } => [Subject::Plan(plan)].into(),
            _ => BTreeSet::new(),
        }
    }

    /// A member, with the desks that an end of their membership can take or give back.
    fn member_with_desks(&self, user: UserId) -> BTreeSet<Subject> {
        let assigned = keys::ASSIGNED_DESK.all_of(self.store, user);
        let last = keys::LAST_MEMBERSHIP_CHANGE.get(self.store, user);
        let lost = last.map_or_default(|last| last.desks);

        let mut subjects = BTreeSet::from([Subject::Member(user), Subject::LastChange(user)]);
        subjects.extend(assigned.iter().map(|record| Subject::Desk(record.desk)));
        subjects.extend(lost.iter().map(|period| Subject::Desk(period.desk)));
        subjects
    }

    /// Reads what an Undo would have to restore of a subject, or `None` if it does not exist.
    ///
    /// The result is also [hashed](hash), to find out whether the terms have changed since. So the
    /// counters and the version of a team or a plan are set to zero: they change without its terms.
    pub(super) fn read_terms(&self, subject: Subject) -> Option<SubjectTerms> {
        Some(match subject {
            Subject::Member(id) => {
                let user = keys::USER.get(self.store, id)?;
                let is_manager = user.team.is_some_and(|membership| membership.is_manager);
                SubjectTerms::Member { dates: self.dates_of(&user), is_manager }
            }
            Subject::LastChange(id) => {
                SubjectTerms::LastChange(keys::LAST_MEMBERSHIP_CHANGE.get(self.store, id)?)
            }
            Subject::Desk(id) => SubjectTerms::Desk(self.owners_of(&self.desk(id).ok()?)),
            Subject::Office(since, id) => SubjectTerms::Office(since, self.entered_tenants(id)),

            // `this_month` has the allowances that still apply while new ones wait for next month.
            Subject::Team(id) => SubjectTerms::Team {
                team: Team { members: 0, version: 0, ..self.team(id).ok()? },
                this_month: keys::FORMER_TEAM.get(self.store, (id, self.month())),
            },
            Subject::Plan(id) => SubjectTerms::Plan {
                plan: MembershipPlan {
                    members: 0,
                    future_members: Added(None),
                    version: 0,
                    ..self.membership_plan(id).ok()?
                },
                this_month: keys::FORMER_PLAN.get(self.store, (id, self.month())),
            },

            // A missing price is recorded too, so that an Undo can remove a new one.
            Subject::Price(from, code) => SubjectTerms::Price(
                keys::PRICE.get(self.store, (from, code)),
                self.first_open_month(),
            ),
            Subject::Invoicing => {
                SubjectTerms::Invoicing(keys::INVOICING.get_or_default(self.store))
            }
            Subject::Rates(since) => {
                let last = keys::RATE_CHANGE.all(self.store).pop();
                SubjectTerms::Rates(since, last.map(|change| change.index))
            }
            Subject::DefaultPlan => {
                keys::settings::read(self.store, |settings| SubjectTerms::DefaultPlan {
                    plan: settings.default_plan.get(),
                    this_month: settings.former_default_plan.get(),
                })
            }
        })
    }
}

fn subject_of_statement(command: &StatementCommand) -> Option<Subject> {
    match command {
        StatementCommand::SetPrice { price: Price { code, from, .. } }
        | StatementCommand::CorrectPrice { price: Price { code, from, .. }, .. }
        | StatementCommand::RemovePrice { code, from, .. } => {
            Some(Subject::Price(*from, key_of(code)))
        }
        StatementCommand::ChangeInvoicing { .. } => Some(Subject::Invoicing),
        StatementCommand::SetRates { since, .. } => Some(Subject::Rates(*since)),
        _ => None,
    }
}

/// Whether these are the terms of an account that has never had a plan, a team or an end.
pub(super) fn is_bare_account(terms: &SubjectTerms) -> bool {
    let SubjectTerms::Member { dates, .. } = terms else {
        return false;
    };
    dates.plans == Timeline::new(Status::Without) && dates.teams == Timeline::new(Status::Without)
}

/// A hash that stays the same while only time passes.
pub(super) fn hash(terms: Option<SubjectTerms>) -> [u8; 32] {
    let bytes = match terms {
        Some(SubjectTerms::Member { dates, .. }) => {
            let pauses: Vec<_> = dates.pause_spans().map(|pause| pause.period()).collect();
            codec::encode(&(
                periods(&dates.plans),
                periods(&dates.teams),
                pauses,
                dates.pause_entries(),
            ))
        }
        Some(SubjectTerms::Desk(owners)) => codec::encode(&periods(&owners)),
        other => codec::encode(&other),
    };
    blake3::hash(&bytes).into()
}

fn periods<Id: Copy + Eq>(timeline: &Timeline<Id>) -> Vec<(Period, Status<Id>)> {
    timeline.spans().map(|span| (span.period(), span.status)).collect()
}
