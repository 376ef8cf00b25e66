//! Golden bytes of copied invitation links.

use mesto_booking::Instant;
use mesto_booking::model::{AccountEvent, Copier, OneTimeToken, Purpose};
use mesto_booking::values::{Added, UserId};

use super::Golden;

#[test]
fn a_copied_link_needs_format_8_and_an_emailed_one_keeps_its_bytes() {
    let mut golden = Golden::open("copied_links");
    let user = UserId::from_number(2);
    for (name, copier) in [
        ("emailed", None),
        ("copied_by_operator", Some(Copier::Operator)),
        ("copied_by_admin", Some(Copier::Admin { user, term: 9 })),
    ] {
        let token = OneTimeToken {
            user,
            purpose: Purpose::Invitation,
            expires_at: Instant::from_ms(5),
            copied_by: Added(copier),
        };
        golden.pin(name, token);
    }
    golden.pin("event", AccountEvent::InvitationCopied { user });
}
