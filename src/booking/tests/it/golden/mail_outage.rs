//! Golden bytes of what format 7 adds to the mail outbox.

use mesto_booking::Instant;
use mesto_booking::model::{MailCommand, MailOutbox, Outage, OutageCause, OutageReason};
use mesto_booking::values::{Added, Since};

use super::Golden;

#[test]
fn an_outage_keeps_its_bytes() {
    let mut golden = Golden::open("mail_outage");
    let cause = OutageCause::Login;
    let since = Instant::from_ms(9);
    let reason = OutageReason { cause, code: 535 };
    let command = MailCommand::ReportOutage { reason: Some(reason), since: Since };
    let outbox = MailOutbox {
        cursor: 1,
        waiting: 2,
        dead: 3,
        pushed_out: Added(Some(4)),
        outage: Added(Some(Outage { since, reason })),
        sent_from: Default::default(),
    };
    golden.pin("report_outage", command);
    golden.pin("outbox", outbox);
}
