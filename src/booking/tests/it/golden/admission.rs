//! Golden bytes of admission, and of the use and the expiry of API tokens.

use mesto_booking::model::{AccessCommand, AccountEvent, AdmittedBy, Invalid};
use mesto_booking::values::{ApiTokenId, Since, UserId};
use mesto_booking::{Command, Refusal};

use super::Golden;
use crate::released::admission::{set_admitted, world};

#[test]
fn admission_keeps_its_bytes() {
    let mut golden = Golden::open("admission");
    let user = UserId::from_number(0x2_0000);
    let token = ApiTokenId::from_number(0x9_0000);

    let used = AccessCommand::NoteTokenUse { since: Since, token };
    golden.pin("commands", vec![set_admitted(user, true), Command::from(used)]);

    let world = world();
    let users = mesto_booking::query::users(&world.store, None, 10).items;
    golden.pin("tokens", mesto_booking::query::api_tokens_of_user(&world.store, users[1].id));
    golden.pin("users", users);
    golden.pin_records(&world.store, |byte| byte == 0xad);

    let events = vec![
        AccountEvent::AdmissionChanged { since: Since, user, by: Some(AdmittedBy::Upgrade) },
        AccountEvent::NewcomerEmailDue { since: Since, user, admin: user },
        AccountEvent::TokenExpiring { since: Since, user, token },
    ];
    golden.pin("events", events);

    let invalid = [Invalid::StaffAsStranger, Invalid::ScopesBeyondRole].map(Refusal::Invalid);
    golden.pin("refusals", [&[Refusal::NotAdmitted(Since)][..], &invalid].concat());
}
