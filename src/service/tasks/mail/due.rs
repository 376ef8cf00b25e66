//! Reads the emails that are due: new ones from the ledger, and retries from the outbox.

use std::collections::BTreeMap;

use mesto_booking::model::{Event, FailedEmail, MAX_AGE_MS, MAX_REPORTED};
use mesto_booking::query;
use mesto_booking::rules::mail::action::Action;
use mesto_booking::rules::mail::steps;
use mesto_booking::values::{EmailId, gate};

use tokio::task::yield_now;

use super::backlog::Backlog;
use crate::shared::{Failure, ReadView};
use crate::use_cases::mail::plan::{Delivery, plan};
use crate::use_cases::{Item, Service};

/// The most ledger records of one read, during which `apply` waits.
const PAGE_RECORDS: usize = 256;
/// The most reads for one batch.
const BATCH_PAGES: usize = 128;

/// The next emails after the cursor.
#[derive(Debug)]
pub(super) struct DueEmails {
    /// The current cursor.
    pub(super) from: u64,
    /// The cursor after the emails are sent.
    pub(super) to: u64,
    /// Whether the ledger has records after `to`.
    pub(super) more: bool,
    /// Whether the record at `to` waits for a further change.
    pub(super) is_held: bool,
    /// In the order of the ledger; as many as one proposal can report.
    pub(super) new: Vec<Delivery>,
    /// The emails that could not even be planned. They count towards the same limit.
    pub(super) broken: Vec<EmailId>,
    /// How many emails were left out for their age.
    pub(super) too_old: usize,
}

/// A failed email whose retry is due.
#[derive(Debug)]
pub(super) struct Retry {
    pub(super) id: EmailId,
    /// `None` if the email is no longer needed.
    pub(super) email: Option<Delivery>,
}

impl Service {
    /// The next emails after the cursor, or after `looked`, up to which an earlier batch found
    /// nothing to send. It leaves out those that a later email overtakes.
    pub(super) async fn mail_batch(
        &self,
        backlog: &mut Backlog,
        looked: u64,
        of_any_age: bool,
    ) -> Result<DueEmails, Failure> {
        let from = self.mail_outbox()?.cursor;
        let mut batch = DueEmails {
            from,
            to: from.max(looked),
            more: false,
            is_held: false,
            new: Vec::new(),
            broken: Vec::new(),
            too_old: 0,
        };

        let has_read_all = self.look_ahead(backlog, from).await?;

        let mut successors = BTreeMap::new();
        let mut action = Action::default();
        for _ in 0..BATCH_PAGES {
            let has_read_page = self
                .read_local(|view| {
                    batch.read_page(self, view, backlog, &mut successors, &mut action, of_any_age)
                })?
                .value;
            // An email does not wait for the reading of further pages.
            if !has_read_page || !batch.new.is_empty() {
                break;
            }
            yield_now().await;
        }

        batch.more = batch.to < backlog.end || !has_read_all;
        Ok(batch)
    }

    /// Adds the ledger's new records to the backlog. Returns whether it has reached the ledger's
    /// end.
    async fn look_ahead(&self, backlog: &mut Backlog, position: u64) -> Result<bool, Failure> {
        if !backlog.trim(position) {
            return Ok(false);
        }

        for _ in 0..BATCH_PAGES {
            let from = EmailId::from_number(backlog.end).origin();
            let read = self.read_local(|view| {
                let records = query::ledger(view.store, from, PAGE_RECORDS);
                for record in &records {
                    backlog.push(&record.event, steps::is_step(view.store, &record.event));
                }
                records.len()
            });
            if read?.value < PAGE_RECORDS {
                return Ok(true);
            }
            yield_now().await;
        }

        Ok(false)
    }

    /// The `wanted` ones of the failed emails whose retry is due, oldest first.
    pub(super) fn due_retries(
        &self,
        wanted: impl Fn(&FailedEmail) -> bool,
    ) -> Result<Vec<Retry>, Failure> {
        let mut found = Vec::new();
        let mut after = None;
        let mut action = Action::default();

        // One read for each page, so that a long list does not keep `apply` waiting.
        loop {
            let read_page = |view: &ReadView<'_>| {
                if query::mail_outbox(view.store).waiting == 0 {
                    return (Vec::new(), None);
                }
                let page = query::failed_emails(view.store, after, query::MAX_PAGE_ITEMS);
                let due = page.items.iter().filter(|failed| is_due(view, failed) && wanted(failed));
                let retries =
                    due.filter_map(|failed| self.plan_retry(view, &mut action, failed.email));
                (retries.collect(), page.next)
            };
            let (retries, next) = self.read_local(read_page)?.value;
            found.extend(retries);

            after = next;
            if after.is_none() {
                return Ok(found);
            }
        }
    }

    /// A failed email if its retry is due, with its content if it is still needed.
    pub(super) fn retried_email(
        &self,
        id: EmailId,
    ) -> Result<Option<(FailedEmail, Option<Delivery>)>, Failure> {
        let look = |view: &ReadView<'_>| {
            let failed =
                query::failed_email(view.store, id).filter(|failed| is_due(view, failed))?;
            Some((failed, self.plan_retry(view, &mut Action::default(), id)?.email))
        };
        Ok(self.read_local(look)?.value)
    }

    /// Returns `None` while the email is set aside.
    fn plan_retry(&self, view: &ReadView<'_>, action: &mut Action, id: EmailId) -> Option<Retry> {
        let email = self.try_item(Item::Email(id), || {
            let event = query::event_of_email(view.store, id)?;
            follow(action, view, &event);
            plan(view, &event, action.records_of(&event))
        })?;
        Some(Retry { id, email })
    }
}

impl DueEmails {
    /// Adds the emails of the ledger's next page. Returns whether it has read the whole page.
    /// `successors` remembers which later emails will be sent.
    fn read_page(
        &mut self,
        service: &Service,
        view: &ReadView<'_>,
        backlog: &Backlog,
        successors: &mut BTreeMap<EmailId, bool>,
        action: &mut Action,
        of_any_age: bool,
    ) -> bool {
        let from = EmailId::from_number(self.to).origin();
        let records = query::ledger(view.store, from, PAGE_RECORDS);

        for event in records.iter().map(|record| &record.event) {
            let id = EmailId::assigned(event.index, event.ordinal);
            let number = id.number();
            if number >= backlog.end || self.new.len() + self.broken.len() == MAX_REPORTED {
                return false;
            }

            // A record is left out if a later email of its thread will be sent.
            let mut is_sent = |id| {
                *successors.entry(id).or_insert_with(|| {
                    service.try_item(Item::Email(id), || is_news(view, id)).unwrap_or_default()
                })
            };
            let planned = service.try_item(Item::Email(id), || {
                follow(action, view, event);
                if action.email_of(event) != id {
                    return None;
                }
                let mut records = action.records_of(event).to_vec();
                records.retain(|record| {
                    !backlog.successor(record).is_some_and(|later| later > id && is_sent(later))
                });
                plan(view, event, &records)
            });

            let is_old = !of_any_age && event.at.plus_ms(MAX_AGE_MS) < view.now;
            match planned {
                None => self.broken.push(id),
                Some(None) => {}
                Some(Some(email)) if is_old && email.is_only_about_bookings() => self.too_old += 1,
                Some(Some(email)) if may_have_more(backlog, action, &email) => {
                    self.is_held = true;
                    return false;
                }
                Some(Some(email)) => self.new.push(email),
            }
            self.to = number + 1;
        }

        records.len() == PAGE_RECORDS
    }
}

fn is_due(view: &ReadView<'_>, failed: &FailedEmail) -> bool {
    failed.retry_at.is_some_and(|at| at <= view.now)
}

/// Whether more of the same may be about to follow, for which an email had better wait.
fn may_have_more(backlog: &Backlog, action: &Action, email: &Delivery) -> bool {
    action.last_step().is_some_and(|index| backlog.is_fresh_step(index))
        || email.records().any(|record| backlog.is_fresh_change(record))
}

/// Whether the record with this id calls for an email.
fn is_news(view: &ReadView<'_>, id: EmailId) -> bool {
    query::event_of_email(view.store, id)
        .is_some_and(|event| plan(view, &event, std::slice::from_ref(&event)).is_some())
}

/// While a node of an earlier release may lead, each record has its own email: that node would
/// retry only the last record of one that is shared.
fn follow(action: &mut Action, view: &ReadView<'_>, event: &Event) {
    if gate::SHARES_EMAILS.is_enabled(view.format) {
        action.follow(view.store, event);
    }
}
