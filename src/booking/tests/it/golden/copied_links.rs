//! Golden bytes of copied invitation links.

use mesto_booking::{
    Instant,
    accounts::{
        identity::Identity,
        token::{Copier, OneTimeToken, Purpose},
    },
    codec,
    format::Added,
    ids::UserId,
};

use super::{hex, unhex};

#[test]
fn a_copied_link_needs_format_8_and_an_emailed_one_keeps_its_bytes() {
    let user = UserId::from_number(2);
    for (copier, bytes) in [
        (None, "01020205"),
        (Some(Copier::Operator), "0308010202050100"),
        (
            Some(Copier::Admin { user, term: 9 }),
            "03080102020501010209",
        ),
    ] {
        let token = OneTimeToken {
            user,
            purpose: Purpose::Invitation,
            expires_at: Instant::from_ms(5),
            copied_by: Added(copier),
        };
        assert_eq!(hex(&codec::encode(&token)), bytes);
        assert_eq!(codec::decode(&unhex(bytes)), Ok(token));
    }
    let copied = Identity::InvitationCopied { user };
    assert_eq!(hex(&codec::encode(&copied)), "012a02");
}
