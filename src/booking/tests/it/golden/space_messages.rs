//! Golden bytes of a space's arrival instructions.

use mesto_booking::Command;
use mesto_booking::model::SpaceMessages;
use mesto_booking::values::{Description, Since, SpaceId};

use super::Golden;

#[test]
fn arrival_instructions_keep_their_bytes() {
    let mut golden = Golden::open("space_messages");
    let text: Description = "Ring twice".parse().unwrap();
    let space = SpaceId::from_number(1);

    golden.pin("stored", SpaceMessages { since: Since, arrival_instructions: text.clone() });
    golden.pin("set", Command::SetArrivalInstructions { since: Since, space, text: Some(text) });
}
