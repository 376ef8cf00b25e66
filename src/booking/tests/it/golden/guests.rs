//! Golden bytes of titles, guests and retention.

use mesto_booking::{
    Instant,
    bookings::info::{BookingInfo, Guest, StoredGuest},
    codec,
    settings::RetentionChange,
};

use super::{hex, unhex};

#[test]
fn a_bookings_text_and_the_retention_keep_their_bytes() {
    let info = BookingInfo {
        title: Some("T".parse().unwrap()),
        guest: Some(StoredGuest {
            person: Guest {
                name: "N".parse().unwrap(),
                email: Some("a@b.c".parse().unwrap()),
            },
            emailed: true,
            timer_due: Instant::from_ms(9),
            missed_change: mesto_booking::format::Added(None),
        }),
        reason: Some("R".parse().unwrap()),
    };
    let retention = RetentionChange {
        guest_retention_days: Some(2),
        anonymize_after_days: Some(Some(8)),
    };
    let golden = ["0101015401014e01056140622e630109010152", "010102010108"];
    assert_eq!(
        [hex(&codec::encode(&info)), hex(&codec::encode(&retention))],
        golden
    );
    assert_eq!(codec::decode(&unhex(golden[0])), Ok(info));
    assert_eq!(codec::decode(&unhex(golden[1])), Ok(retention));
}
