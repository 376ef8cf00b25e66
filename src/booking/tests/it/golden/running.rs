//! Golden bytes of what format 7 adds for running bookings.

use mesto_booking::{
    Command, Instant, codec,
    format::{Added, Since},
    ids::{BookingId, DeskId},
    spaces::layout::Rules,
};

use super::{hex, placement, unhex};

#[test]
fn the_commands_and_the_rule_keep_their_bytes() {
    let end = Command::EndBooking {
        since: Since,
        booking: BookingId::from_number(7),
        ends_at: Instant::from_ms(9),
        expected_version: Some(2),
    };
    let scan = Command::BookAtDesk {
        since: Since,
        desk: DeskId::from_number(7),
        code: "0123456789abcdef".parse().unwrap(),
        placement: placement(),
    };
    let rules = Rules {
        book_running_slot: Added(Some(true)),
        ..Rules::default()
    };
    let golden = [
        "0307012d07090102",
        "0307012e0700443214c74254b635cffc0000030001fd0041926b92010000fd802fc96b920100000001fd0094466492010000fd0094466492010000fd0018538892010000fbe8070a08fb5802",
        "030701001e00000000000000000101",
    ];
    let encoded = [
        codec::encode(&end),
        codec::encode(&scan),
        codec::encode(&rules),
    ];
    assert_eq!(encoded.map(|bytes| hex(&bytes)), golden);
    assert_eq!(codec::decode(&unhex(golden[0])), Ok(end));
    assert_eq!(codec::decode(&unhex(golden[1])), Ok(scan));
    assert_eq!(codec::decode(&unhex(golden[2])), Ok(rules));
}
