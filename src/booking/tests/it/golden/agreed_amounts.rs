//! Golden bytes of the amounts that staff agree for bookings.

use mesto_booking::model::{DetailsChange, Exception, Template};
use mesto_booking::values::{Added, AddedChange, Amount, Change, Since};
use mesto_booking::{Placement, Refusal};

use super::Golden;
use crate::world::{World, hour};

#[test]
fn agreed_amounts_keep_their_bytes() {
    let mut golden = Golden::open("agreed_amounts");
    let amount = Amount(150_000);
    let mut world = World::new();
    let desk = world.make_one_desk().2;

    for (name, change) in [("set", Change::Set(amount)), ("cleared", Change::Clear)] {
        let agreed_amount = AddedChange(change);
        let placement = Placement { agreed_amount, ..world.place(desk, hour(2, 9)) };
        golden.pin(&format!("placement_{name}"), placement);
        golden.pin(
            &format!("details_{name}"),
            DetailsChange { agreed_amount, ..DetailsChange::default() },
        );
    }

    let template = Template { agreed_amount: Added(Some(amount)), ..super::series::template() };
    golden.pin("template", template);
    golden.pin(
        "events",
        vec![Exception::AmountAgreed(Since, amount), Exception::UsualPriceGiven(Since)],
    );
    golden.pin("refusal", Refusal::HasAgreedAmount(Since));
}
