//! Dated changes in the audit log, such as "Flex from 1 March 2027".

use mesto_booking::model::{AccountEvent, EventKind, NewTerm, Period};
use mesto_booking::values::LocalDate;
use mesto_service::use_cases::ShownRecord;

use crate::shared::locale::Locale;

/// Describes a dated change, without the name of its member or team. `None` for other events.
pub(super) fn in_words(locale: &Locale, shown: &ShownRecord) -> Option<String> {
    let EventKind::Identity(event) = &shown.record.event.kind else {
        return None;
    };
    let words = Words { locale, shown };

    Some(match *event {
        AccountEvent::MembershipDatesChanged { from, term, .. } => match term.get() {
            Some(NewTerm::Plan { plan, until }) => words.during(words.plan(plan), from, until),
            Some(NewTerm::Team { team, until }) => words.during(words.team(team), from, until),
            None => words.during(locale.t("kind-membership-dates-changed"), from, None),
        },
        AccountEvent::NextPlanSet { plan, from: Some(month), .. } => {
            words.during(words.plan(plan), month.dates().next()?, None)
        }
        AccountEvent::NextTeamSet { team, from: Some(month), .. } => {
            words.during(words.team(team), month.dates().next()?, None)
        }
        AccountEvent::MembershipPaused { from, until, .. } => {
            words.during(locale.t("people-paused"), from, Some(until))
        }
        AccountEvent::MembershipResumed { from, .. } => {
            words.during(locale.t("history-resumed"), from, None)
        }
        AccountEvent::MembershipEnded { until, .. } => words.last_day(until),
        AccountEvent::AssignmentDatesChanged { from, dates, .. } => {
            words.assignment(from, dates.get())
        }
        AccountEvent::TeamSaved { dates, .. } => words.dates_of_team(dates.get()?),
        _ => return None,
    })
}

struct Words<'a> {
    locale: &'a Locale,
    shown: &'a ShownRecord,
}

impl Words<'_> {
    fn plan<Id: Copy>(&self, plan: Option<Id>) -> String {
        if plan.is_some() { self.name() } else { self.locale.t("membership-no-plan") }
    }

    fn team<Id: Copy>(&self, team: Option<Id>) -> String {
        if team.is_none() {
            return self.locale.t("team-no-team");
        }
        self.locale.t_with("history-team", &[("team", self.name().into())])
    }

    fn name(&self) -> String {
        self.shown.plan_or_team.as_ref().map_or_else(|| "–".to_owned(), ToString::to_string)
    }

    /// `dates` is `None` in an older event, which has only the first date that has changed.
    fn assignment(&self, changed: LocalDate, dates: Option<Option<Period>>) -> String {
        let label = self.shown.desk.as_ref().map_or("–", |desk| desk.label.as_str());
        let with_desk = |id| self.locale.t_with(id, &[("desk", label.to_owned().into())]);

        match dates {
            Some(Some(Period { from: None, until: Some(until) })) => {
                format!("{}, {}", with_desk("history-desk"), self.last_day(until))
            }
            Some(Some(Period { from, until })) => {
                self.during(with_desk("history-desk"), from.unwrap_or(changed), until)
            }
            Some(None) => self.during(with_desk("history-desk-withdrawn"), changed, None),
            None => self.during(with_desk("history-desk-changed"), changed, None),
        }
    }

    fn dates_of_team(&self, dates: Period) -> String {
        match (dates.from, dates.until) {
            (Some(from), until) => self.during(self.locale.t("team"), from, until),
            (None, Some(until)) => self.last_day(until),
            (None, None) => self.locale.t("history-no-dates"),
        }
    }

    fn last_day(&self, date: LocalDate) -> String {
        self.locale.t_with("history-last-day", &[("date", self.locale.full_date(date).into())])
    }

    fn during(&self, what: String, from: LocalDate, until: Option<LocalDate>) -> String {
        let mut arguments =
            vec![("what", what.into()), ("from", self.locale.full_date(from).into())];
        let Some(until) = until else {
            return self.locale.t_with("history-from", &arguments);
        };

        arguments.push(("until", self.locale.full_date(until).into()));
        self.locale.t_with("history-from-until", &arguments)
    }
}
