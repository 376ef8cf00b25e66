//! The items on which the leader's background work has failed.
//!
//! Such an item is left alone for some minutes, so that the others go on, and the doctor names it.
//! Nodes pass the list on in their reports, so a new leader does not begin with the same failure.
//! An item that has stopped failing drops off the list by its age.

use std::{
    collections::BTreeMap,
    fmt,
    panic::{AssertUnwindSafe, catch_unwind, resume_unwind},
};

use mesto_booking::values::{EmailId, MINUTE_MS, SeriesId, SpaceId, WebhookId};
use parking_lot::Mutex;

use crate::use_cases::{Finding, Service};

/// How long an item is left alone.
const RETRY_MS: u64 = 5 * MINUTE_MS;
/// How long it is listed: beyond its retry, so that a lasting failure is one lasting finding.
const LISTED_MS: u64 = 2 * RETRY_MS;
const MAX_ITEMS: usize = 1_024;
/// The most items in a node's report, which must stay small.
const MAX_REPORTED: usize = 16;

/// A piece of background work that can fail by itself.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Item {
    Series(SeriesId),
    Waitlist(SpaceId),
    Recount(SpaceId),
    Recheck(SpaceId),
    Email(EmailId),
    Webhook(WebhookId),
    /// A whole task, by its name.
    Task(&'static str),
}

impl fmt::Display for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Series(id) => write!(f, "the series {id}"),
            Self::Waitlist(space) => write!(f, "the waitlist of {space}"),
            Self::Recount(space) => write!(f, "the recount of {space}"),
            Self::Recheck(space) => write!(f, "the review of {space}"),
            Self::Email(id) => write!(f, "the email {id}"),
            Self::Webhook(id) => write!(f, "the webhook {id}"),
            Self::Task(name) => write!(f, "the task \"{name}\""),
        }
    }
}

/// When each item last failed, by its name.
#[derive(Default)]
pub(crate) struct FailedItems(Mutex<BTreeMap<String, u64>>);

impl FailedItems {
    /// Adds failures, from this node or from another's report, and forgets the old ones.
    pub(crate) fn merge(&self, failures: impl IntoIterator<Item = (String, u64)>, now_ms: u64) {
        let mut items = self.0.lock();
        items.retain(|_, failed_ms| now_ms.abs_diff(*failed_ms) < LISTED_MS);

        for (name, failed_ms) in failures {
            let has_room = items.len() < MAX_ITEMS || items.contains_key(&name);
            if has_room && now_ms.abs_diff(failed_ms) < LISTED_MS {
                let known_ms = items.entry(name).or_default();
                *known_ms = failed_ms.max(*known_ms);
            }
        }
    }

    /// The first of the items that have failed lately.
    pub(crate) fn report(&self, now_ms: u64) -> BTreeMap<String, u64> {
        let items = self.0.lock();
        let recent = items.iter().filter(|(_, failed_ms)| now_ms.abs_diff(**failed_ms) < LISTED_MS);
        recent.take(MAX_REPORTED).map(|(name, failed_ms)| (name.clone(), *failed_ms)).collect()
    }
}

impl Service {
    pub(crate) fn set_aside(&self, item: Item, cause: &str) {
        tracing::error!(%item, cause, "background work failed, and is set aside");
        let now_ms = self.now_ms();
        self.failed_items.merge([(item.to_string(), now_ms)], now_ms);
    }

    pub(crate) fn is_set_aside(&self, item: Item) -> bool {
        let items = self.failed_items.0.lock();
        if items.is_empty() {
            return false;
        }

        let failed_ms = items.get(&item.to_string());
        failed_ms.is_some_and(|failed_ms| self.now_ms().abs_diff(*failed_ms) < RETRY_MS)
    }

    /// Does the work of one item, unless that is set aside. A panic sets it aside.
    pub(crate) fn try_item<T>(&self, item: Item, work: impl FnOnce() -> T) -> Option<T> {
        if self.is_set_aside(item) {
            return None;
        }

        match catch_unwind(AssertUnwindSafe(work)) {
            Ok(value) => Some(value),
            Err(panic) if panic.is::<&str>() || panic.is::<String>() => {
                self.set_aside(item, "panic");
                None
            }
            // A failed disk unwinds with its error, up to the replica. The item is not to blame.
            Err(error) => resume_unwind(error),
        }
    }

    /// The doctor's finding, if anything is set aside.
    pub(crate) fn failed_work(&self) -> Option<Finding> {
        let names: Vec<_> = self.failed_items.report(self.now_ms()).into_keys().collect();
        if names.is_empty() {
            return None;
        }

        let detail = format!("background work has failed on {}", names.join(", "));
        Some(Finding::new("work_set_aside", None, detail))
    }

    /// Takes over what the other members have set aside.
    pub(crate) fn learn_failed_items(&self) {
        let reports = self.replica.member_reports().into_values();
        self.failed_items.merge(reports.flat_map(|report| report.set_aside), self.now_ms());
    }
}
