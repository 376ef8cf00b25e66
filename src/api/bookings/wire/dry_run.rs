//! Request and response bodies of the dry run of a booking.

use mesto_booking::rules::bookings::dry_run::RuleResult;
use mesto_booking::rules::bookings::judge::Verdict;
use mesto_booking::values::{Change, TimeZoneName};
use mesto_booking::{Instant, Interval, Refusal};
use mesto_service::Failure;
use mesto_service::shared::MAX_CHECKED_INTERVALS;
use mesto_service::use_cases::{DryRunQuery, DryRunResult};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use super::amount::parse_agreed;
use super::booking::{ForCustomer, optional};
use crate::{
    memberships::wire::allowance::AllowanceUseBody,
    refusal,
    wire::{Fields, show_instant},
};

/// Intervals to check against the booking rules.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CheckRequest {
    /// The desk's id. For a move, it defaults to the booking's current desk.
    #[serde(default)]
    #[schema(example = "dsk_0000000002000", pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub desk: Option<String>,
    /// The booking that would move there, by id; a new one if left out.
    #[serde(default)]
    #[schema(pattern = "^bkg_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub booking: Option<String>,
    /// The user of a new booking, by id or email address; defaults to the caller. Only for administrators and the space's front
    /// desk.
    #[serde(default)]
    #[schema(pattern = "^(usr_[0-9a-f][0-9a-hjkmnp-tv-z]{12}|[^@ ]+@[^@ ]+)$")]
    pub user: Option<String>,
    /// Whether a new one would be for a guest of that user.
    #[serde(default)]
    pub for_guest: bool,
    /// For staff: whether a new one would be for an outside customer.
    #[serde(default)]
    pub without_host: bool,
    /// For staff: whether they would override the rules that they can.
    #[serde(default)]
    pub override_rules: bool,
    /// For staff: the net amount that they would agree for each interval, or `null` for the usual price.
    #[serde(default)]
    #[schema(value_type = Option<String>, example = "150.00")]
    pub agreed_amount: Change<String>,
    /// At most 50; each is checked independently.
    #[schema(min_items = 1, max_items = 50)]
    pub intervals: Vec<IntervalRequest>,
}

/// An interval to check.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct IntervalRequest {
    /// From when.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when. If left out: one slot, or as long as the booking that would move.
    #[serde(default)]
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
}

/// The result of a dry run.
#[derive(Debug, Serialize, ToSchema)]
pub struct CheckBody {
    /// The desk's id.
    pub desk: String,
    /// In whose local time the intervals are shown.
    pub time_zone: String,
    /// The intervals, in the order of the request.
    pub intervals: Vec<CheckedBody>,
    /// The allowances that the allowed intervals would use, if all of them were booked; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub uses: Vec<AllowanceUseBody>,
    /// What the intervals that pass would add to what is invoiced, net. For a move it is the
    /// difference, which may be negative. Absent where there are no prices.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "40.00")]
    pub amount: Option<String>,
    /// With `override_rules`: the ids of the rolling series that would then skip a date; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub displaced_series: Vec<String>,
}

/// The result for one interval.
#[derive(Debug, Serialize, ToSchema)]
pub struct CheckedBody {
    /// From when.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when.
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// Whether all rules pass.
    pub allowed: bool,
    /// The code that it would be refused with: that of the first rule that is broken.
    #[schema(example = "slot_taken")]
    pub code: Option<String>,
    /// Every rule, in order of precedence.
    pub rules: Vec<RuleBody>,
}

/// The result of one rule for one interval.
#[derive(Debug, Serialize, ToSchema)]
pub struct RuleBody {
    /// Its name.
    #[schema(example = "desk_free")]
    pub rule: String,
    /// `pass`, `fail`, or `unknown` where a rule before it, on which it builds, fails.
    #[schema(example = "fail")]
    pub verdict: String,
    /// Whether it passes only because of `override_rules`; else left out.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub overridden: bool,
    /// The code of the problem, where it fails.
    #[schema(example = "slot_taken")]
    pub code: Option<String>,
    /// Why, where it fails.
    pub detail: Option<String>,
    /// The extra members that the problem would have.
    #[schema(value_type = Object)]
    pub members: Map<String, Value>,
}

impl CheckRequest {
    pub fn parse(&self) -> Result<DryRunQuery, Failure> {
        let mut fields = Fields::new();
        let desk = optional(self.desk.as_deref(), |text| fields.parse("/desk", text));
        let moving = optional(self.booking.as_deref(), |text| fields.parse("/booking", text));
        let user = optional(self.user.as_deref(), |text| fields.parse("/user", text));

        let for_customer =
            ForCustomer { without_host: self.without_host, has_guest: true, customer: None };
        let user = for_customer.user(user, &mut fields);

        // A new booking needs a desk, and a move keeps its booking's user.
        if self.desk.is_none() && self.booking.is_none() {
            fields.refuse("/desk", "missing", "name a desk, or a booking to move");
        }
        if self.user.is_some() && self.booking.is_some() {
            fields.refuse("/user", "mismatch", "a booking that moves has its user");
        }

        if !(1..=MAX_CHECKED_INTERVALS).contains(&self.intervals.len()) {
            let why = format!("ask about 1 to {MAX_CHECKED_INTERVALS} intervals");
            fields.refuse("/intervals", "out_of_range", why);
        }

        // Parsing stops at the first invalid interval.
        let spans: Option<Vec<_>> = self
            .intervals
            .iter()
            .take(MAX_CHECKED_INTERVALS)
            .enumerate()
            .map(|(number, interval)| interval.parse(&mut fields, &format!("/intervals/{number}")))
            .collect();

        let agreed_amount = parse_agreed(self.agreed_amount.as_deref())?;

        fields.finish_with(|| {
            Some(DryRunQuery {
                user: user?,
                for_guest: self.for_guest || self.without_host,
                moving: moving?,
                desk: desk?,
                spans: spans?,
                overrides_rules: self.override_rules,
                overridable: None,
                agreed_amount,
            })
        })
    }
}

impl IntervalRequest {
    /// Parses the start and the optional end of the interval at the JSON pointer `pointer`.
    fn parse(&self, fields: &mut Fields, pointer: &str) -> Option<(Instant, Option<Instant>)> {
        let starts_at = fields.instant(&format!("{pointer}/starts_at"), &self.starts_at);
        let ends_at = optional(self.ends_at.as_deref(), |text| {
            fields.instant(&format!("{pointer}/ends_at"), text)
        });
        Some((starts_at?, ends_at?))
    }
}

impl CheckBody {
    pub fn show(checked: &DryRunResult) -> Self {
        let time_zone = &checked.time_zone;
        let intervals = checked
            .intervals
            .iter()
            .map(|(interval, results)| CheckedBody::show(*interval, results, time_zone))
            .collect();

        Self {
            desk: checked.desk.to_string(),
            time_zone: time_zone.to_string(),
            intervals,
            amount: checked.quote.as_ref().map(|quote| quote.cost.currency.text(quote.added)),
            displaced_series: checked.displaced.iter().map(|it| it.id.to_string()).collect(),
            uses: checked.costs.uses.iter().map(AllowanceUseBody::show).collect(),
        }
    }
}

impl CheckedBody {
    fn show(interval: Interval, results: &[RuleResult], time_zone: &TimeZoneName) -> Self {
        // The rules are in order of precedence, so a booking would get the first code among them.
        let rules: Vec<RuleBody> = results.iter().map(RuleBody::show).collect();
        let code = rules.iter().find_map(|rule| rule.code.clone());

        Self {
            starts_at: show_instant(interval.starts(), time_zone),
            ends_at: show_instant(interval.ends(), time_zone),
            allowed: code.is_none(),
            code,
            rules,
        }
    }
}

impl RuleBody {
    fn show(result: &RuleResult) -> Self {
        let (verdict, refusal): (&str, Option<&Refusal>) = match &result.verdict {
            Verdict::Satisfied | Verdict::Overridden(_) => ("pass", None),
            Verdict::Broken(refusal) => ("fail", Some(refusal)),
            Verdict::Open => ("unknown", None),
        };

        Self {
            rule: result.rule.name().to_owned(),
            verdict: verdict.to_owned(),
            overridden: matches!(result.verdict, Verdict::Overridden(_)),
            code: refusal.map(|refusal| refusal::code(refusal).as_str().to_owned()),
            detail: refusal.map(ToString::to_string),
            members: refusal.map_or_default(refusal::members),
        }
    }
}
