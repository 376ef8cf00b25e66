//! The bytes of commands that are steps of one action.

use mesto_booking::Envelope;
use mesto_booking::model::ActionStep;
use mesto_booking::values::Added;

use super::{Golden, envelopes};

#[test]
fn the_steps_of_an_action_keep_their_bytes() {
    let mut golden = Golden::open("action_steps");
    let (_, envelope) = envelopes().remove(0);
    for (name, step) in [("first", ActionStep::First), ("later", ActionStep::After(300))] {
        golden.pin(name, Envelope { step: Added(Some(step)), ..envelope.clone() });
    }
}
