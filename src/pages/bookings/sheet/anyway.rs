//! "Book anyway" on the sheet.
//!
//! It is the box for staff, the times that it adds to the lists, and the way to record a time that
//! has passed.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::Desk;
use mesto_service::Consistency;
use mesto_service::shared::Schedule;
use mesto_service::shared::schedule::at_clock;
use mesto_service::use_cases::{Day, DisplacedSeries, DryRunQuery};

use super::submit::Order;
use super::{Sheet, time::ClockTime, view::Shown, whom::Whom};
use crate::bookings::overrides::{self, OVERRIDE_RULES};
use crate::bookings::series::describe_rule;
use crate::shared::context::PageContext;
use crate::shared::links;

/// The local minute from which a day without opening hours is offered.
const USUAL_START_MINUTE: u16 = 9 * 60;
/// The field with the series that the sheet has named as displaced.
const DISPLACES: &str = "displaces";

impl Sheet<'_> {
    /// Whether the box is ticked.
    pub(super) fn overrides_rules(&self) -> bool {
        self.can_override() && self.form.optional(OVERRIDE_RULES).is_some()
    }

    /// A member's series follows the rules, as its later dates must.
    fn can_override(&self) -> bool {
        (self.every().is_none() || self.whom() == Whom::Customer) && self.changed_series().is_none()
    }

    /// Whether the lists have the times outside the opening hours. An outside customer's series that
    /// was booked anyway can move without the box.
    pub(super) fn offers_any_hour(&self) -> bool {
        let is_series_outside_hours = self.old_booking().is_some_and(|old| {
            old.has_no_host()
                && old.series.is_some()
                && !old.overrides().of_closed_time().is_empty()
        });
        self.overrides_rules() || is_series_outside_hours
    }

    /// The box, the rules that it overrides at the chosen time, and the series that it displaces.
    pub(super) fn override_box(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let rules = overrides::sentence(&ctx.locale, "override-ahead", shown.preview.overrides);
        html! {
            @if shown.rights.is_staff && self.can_override() {
                div #sheet-anyway {
                    (overrides::checkbox(ctx, "override-book", self.overrides_rules()))
                    @if let Some(rules) = rules { p.sheet-note role="status" { (rules) } }
                    @for series in &shown.preview.displaced { (displaced_note(ctx, series)) }
                }
            }
        }
    }

    /// Whether the booking would displace a series that the sheet has not named.
    pub(super) async fn has_unnamed_rival(&self, order: &Order<'_>) -> bool {
        let is_single = self.overrides_rules() && self.every().is_none() && self.is_whole_sheet();
        let Some(wanted) = order.wanted.filter(|_| is_single) else {
            return false;
        };

        let query = DryRunQuery {
            user: wanted.user,
            for_guest: self.whom().is_guest(),
            moving: self.old_booking().map(|old| old.id),
            desk: Some(wanted.desk),
            spans: vec![(wanted.starts_at, wanted.ends_at)],
            overrides_rules: true,
            overridable: None,
            agreed_amount: self.agreed_amount().unwrap_or_default(),
        };
        let service = self.ctx.service();
        let checked = service.check(&self.ctx.context, &order.caller, Consistency::LOCAL, &query);

        // A booking that the dry run refuses is refused when it is tried, too.
        let displaced = checked.await.map_or_default(|checked| checked.value.displaced);
        displaced.iter().any(|series| !self.form.all(DISPLACES).contains(&series.id.to_string()))
    }

    /// The form that records a visit, with the person, the place and the time that were entered.
    pub(super) fn visit_link(&self, shown: &Shown) -> String {
        let day = shown.place.day();
        let details = &day.space.details;
        let mut pairs = vec![(OVERRIDE_RULES, self.form.text(OVERRIDE_RULES))];

        match self.whom() {
            Whom::Member => pairs.push(("user", self.form.text("user"))),
            Whom::Guest | Whom::Customer => {
                pairs
                    .extend(["guest/name", "guest/email"].map(|name| (name, self.form.text(name))));
            }
            Whom::Me => {}
        }

        // A time that lies ahead is only the sheet's suggestion, and no visit.
        if let Some((desk, time)) = &shown.place.chosen
            && time.from < day.now
        {
            let clock = |at| ClockTime::of_start(at, &details.time_zone).to_string();
            pairs.push(("desk", desk.id.to_string()));
            pairs.push(("date", day.date.to_string()));
            pairs.push(("starts_at", clock(time.from)));
            pairs.push(("ends_at", clock(time.to)));
            if crate::spaces::DayParams::at(*time, &details.time_zone).end_day > 0 {
                pairs.push(("end_day", "1".to_owned()));
            }
        }
        links::with_given(&format!("/admin/spaces/{}/visit", details.slug), pairs)
    }

    /// The day's times that the box adds, in order. They include the end of the day.
    pub(super) fn times_at_any_hour(&self, day: &Day, desk: &Desk) -> BTreeSet<Instant> {
        if !self.offers_any_hour() {
            return BTreeSet::new();
        }

        let zone_rules = desk.zone.and_then(|zone| day.zone_rules.get(&zone));
        let space = day.space.clone().for_zone(zone_rules);
        let schedule = Schedule::of(&space);
        let edges = schedule.map(|schedule| schedule.edges_at_any_hour(day.date));
        let mut edges = edges.unwrap_or_default();

        // Staff can book the running slot, but none that is over.
        if let Some(running) = edges.range(..=day.now).next_back().copied() {
            edges.retain(|at| *at >= running);
        }
        edges
    }

    /// The start that is offered if the box is ticked, and the desk has no open time left that day.
    pub(super) fn start_in_closed_time(&self, day: &Day, desk: &Desk) -> Option<Instant> {
        let mut starts = self.times_at_any_hour(day, desk);
        starts.pop_last();

        let usual = at_clock(&day.space.details.time_zone, day.date, USUAL_START_MINUTE)?;
        starts.range(..=usual).next_back().or(starts.first()).copied()
    }
}

fn displaced_note(ctx: &PageContext, series: &DisplacedSeries) -> Html {
    let locale = &ctx.locale;
    let rule = describe_rule(locale, &series.rule);
    let words = [("name", series.holder.as_str().into()), ("rule", rule.into())];

    html! {
        p.alert.user-text role="alert" {
            (locale.t_with("override-displaces", &words)) " "
            a href={ "/series/" (series.id) } { (locale.t("series")) }
        }
        input type="hidden" name=(DISPLACES) value=(series.id);
    }
}
