//! The coverage of a run: commands that succeeded, rules that refused, and features that were on.

#[path = "../../sim/commands.rs"]
mod commands;

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use bytes::Bytes;
use futures_util::{FutureExt, future::BoxFuture};
use mesto_booking::rules::bookings::judge::Rule;
use mesto_booking::{Envelope, Store, decode_reply};
use mesto_service::shared::{
    ClusterView, Decided, LocalReplica, ProposeError, ReadError, Replica, ViewPosition,
};
use parking_lot::Mutex;
use serde_json::Value;

use self::commands::Kind;
use super::features::{self, Feature};

/// The beginnings of the names of commands that no law is about. The simulator sends them all. Any
/// other command must be reached.
const UNRELATED: &[&str] = &[
    // The cluster's keys, settings and upgrades.
    "Rotate",
    "PutAcmeRecord",
    "ChangeConfig",
    "IndexHistory",
    "Statement RecordSales",
    "Statement BeginPricing",
    // The months of a scenario are too small for it; those of `months` are not.
    "Statement ContinueClosing",
    // The years of `prices` and `invoices`, and the lived year, have their laws.
    "Statement ChangeAccounting",
    "Statement ChangeBilling",
    "Statement SetPrice",
    "Statement CorrectPrice",
    "Statement SetRates",
    "Statement RemovePrice",
    "Statement ChangeInvoicing",
    "Statement RecordExtra",
    "Statement EndExtra",
    "Statement RemoveExtra",
    "Statement IssueEarly",
    "Statement StageInvoice",
    "Statement IssueClosed",
    "Statement FinishIssuing",
    "Statement ContinueMovingIn",
    // Webhooks, and deliveries that failed.
    "Webhook",
    "Mail SettleEmails",
    "Mail RetryEmail",
    "Mail DropEmail",
    "Mail ReportOutage",
    // Pictures.
    "AppendImage",
    "SetHallImage",
    "ChangeBranding",
    // Law 7 has these, in its own space.
    "SetArrivalInstructions",
    // Other ways to sign in and out.
    "Sso",
    "Access SetUpSecondFactor",
    "Access ConfirmSecondFactor",
    "Access RemoveSecondFactor",
    "Access NoteTokenUse",
    "RotateRefreshToken",
    "CloseSession",
    "ChangePassword",
    "Membership DeletePlan",
    // It makes the same accounts as an invitation does.
    "Access CreateJoinLink",
    // It checks in or cancels as a public request's link does. The law of the door opens that link.
    "Meeting ActForCustomer",
    // It is `DeleteBlock` and `RestoreBooking` in one entry.
    "UndoBlocks",
    // It is `PutSpace`, `BulkCancel` and `RecheckBookings` in one entry.
    "CloseForHolidays",
    // Only older builds send it.
    "SetUserDisabled",
];

/// The situations that the laws of allowances, managers and devices must have met.
const CASES: &[&str] = &[
    "charge plan Hours Included",
    "charge plan Days Included",
    "charge team Hours Included",
    "charge team Days Included",
    "charge pass Hours Included",
    "charge pass Days Included",
    "charge plan Hours Overage",
    "charge plan Hours Excess",
    "charge plan Days Overage",
    "charge plan Days Excess",
    "charge across a month's end",
    "charge across a clock change",
    "charge in the second space",
    "charge of a guest",
    "charge of a no-show",
    "charge in a past month",
    "charge in a past statement",
    "charge to a removed pass",
    "charge foretold",
    "charge of a weighted room",
    "charge after leaving late",
    "charge none at one's own desk",
    "membership a leaver is refused",
    "manager books",
    "manager sees",
    "manager has lost the right",
    "display Book",
    "display CheckIn",
    "display End",
    "display Extend",
    "door admits",
    "door refuses",
    "email of a desk out of service",
    "email of a closed time",
    "email of a series",
    "email of an invitation to a series",
    "email of a series is held back",
    "approval a change waits",
    "page books",
    "page cancels",
    "page undoes",
];

#[derive(Clone, Default)]
pub(super) struct Coverage(Arc<Mutex<BTreeSet<String>>>);

impl Coverage {
    pub(super) fn note(&self, what: &str, name: impl std::fmt::Display) {
        self.0.lock().insert(format!("{what} {name}"));
    }

    /// The commands that never succeeded, but for those whose names begin with an exception.
    pub(super) fn missing_commands(&self, exceptions: &[&str]) -> Vec<String> {
        let mut names: Vec<String> = Kind::all().map(|kind| kind.to_string()).collect();
        names.retain(|name| !exceptions.iter().any(|exception| name.starts_with(exception)));
        names.retain(|name| !self.0.lock().contains(&format!("command {name}")));
        names
    }

    pub(super) fn missing(&self) -> Vec<String> {
        let commands = self.missing_commands(UNRELATED).into_iter();
        // A dry run does not show the rule about stale schedules.
        let rules = Rule::ALL.iter().filter(|rule| **rule != Rule::Schedule);
        let wanted = (commands.map(|name| format!("command {name}")))
            .chain(rules.map(|rule| format!("rule {}", rule.name())))
            .chain(CASES.iter().map(ToString::to_string))
            .chain(Feature::ALL.iter().map(|it| format!("feature {it:?}")));
        let reached = self.0.lock();
        let missing = wanted.filter(|name| !reached.contains(name));
        missing.chain(rules_without_a_feature()).collect()
    }
}

/// The rules of a space in the OpenAPI document that no feature switches.
fn rules_without_a_feature() -> Vec<String> {
    let document: Value = serde_json::from_str(mesto_api::openapi_document()).expect("JSON");
    let schemas = document["components"]["schemas"].as_object().expect("schemas");
    let mut all = schemas.values().filter_map(|schema| schema["properties"].as_object());
    let is_of_space = |names: &&serde_json::Map<_, _>| {
        names.contains_key("days_ahead") && !names.contains_key("slot_minutes")
    };
    let names = all.find(is_of_space).expect("the schema of rules").keys();
    let on = features::rules(&Feature::ALL.iter().copied().collect());
    let off = features::rules(&BTreeSet::new());
    let unswitched = names.filter(|name| on[name] == off[name]);
    unswitched.map(|name| format!("setting {name}")).collect()
}

/// A replica that notes each kind of command that succeeds.
pub(super) struct RecordingReplica(pub(super) Arc<LocalReplica>, pub(super) Coverage);

impl Replica for RecordingReplica {
    fn propose<'a>(
        &'a self,
        command: Bytes,
        deadline: Duration,
        request_id: &'a str,
    ) -> BoxFuture<'a, Result<Decided, ProposeError>> {
        async move {
            let kind = Kind::of(&Envelope::decode(&command).expect("a command").command);
            let decided = self.0.propose(command, deadline, request_id).await?;
            if decode_reply(&decided.reply).expect("a reply").result.is_ok() {
                self.1.note("command", kind);
            }
            Ok(decided)
        }
        .boxed()
    }

    fn read_barrier(&self, deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>> {
        self.0.read_barrier(deadline)
    }

    fn wait_applied(&self, index: u64, deadline: Duration) -> BoxFuture<'_, Result<(), ReadError>> {
        self.0.wait_applied(index, deadline)
    }

    fn view(&self, f: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError> {
        self.0.view(f)
    }

    fn applied(&self) -> tokio::sync::watch::Receiver<u64> {
        self.0.applied()
    }

    fn staleness(&self) -> Option<Duration> {
        self.0.staleness()
    }

    fn cluster(&self) -> ClusterView {
        self.0.cluster()
    }

    fn leads(&self) -> bool {
        true
    }

    fn format(&self) -> u32 {
        self.0.format()
    }
}
