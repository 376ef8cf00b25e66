//! Golden bytes of titles, guests and retention.

use mesto_booking::Instant;
use mesto_booking::model::{BookingInfo, Guest, RetentionChange, StoredGuest};
use mesto_booking::values::{Added, Change};

use super::Golden;

#[test]
fn a_bookings_text_and_the_retention_keep_their_bytes() {
    let mut golden = Golden::open("guests");
    let info = BookingInfo {
        waiver_reason: Default::default(),
        title: Some("T".parse().unwrap()),
        guest: Some(StoredGuest {
            person: Guest { name: "N".parse().unwrap(), email: Some("a@b.c".parse().unwrap()) },
            emailed: true,
            timer_due: Instant::from_ms(9),
            missed_change: Added(None),
            link_index: Default::default(),
            reads_texts: Default::default(),
        }),
        reason: Some("R".parse().unwrap()),
        answers: Default::default(),
        request_token: Default::default(),
        ..Default::default()
    };
    let retention = RetentionChange {
        invoice_names_days: Default::default(),
        guest_retention_days: Some(2),
        anonymize_after_days: Change::Set(8),
    };
    golden.pin("info", info);
    golden.pin("retention", retention);
}
