//! The bytes of what other systems need: read-only tokens, websites, and more events.

use mesto_booking::model::{
    AccountEvent, Batch, EventKind, EventKinds, Outcome, Price, Scope, Scopes, Settings,
};
use mesto_booking::values::{Added, Amount, BookingId, Code, Month, Since, UserId};

use super::Golden;

#[test]
fn additions_for_integrations_keep_their_bytes() {
    let mut golden = Golden::open("integrations");
    let from: Month = "2026-03".parse().unwrap();
    let code: Code = "LUNCH".parse().unwrap();

    golden.pin("admin_read", [Scope::AdminRead].into_iter().collect::<Scopes>());
    golden.pin("webhook_kinds", EventKinds::named(["extra_saved", "handed_over"]).unwrap());

    let allowed_origins = Added(Some(vec!["https://example.com".parse().unwrap()]));
    golden.pin("settings", Settings { allowed_origins, ..Settings::default() });

    let only_new = Added(Some(()));
    let has_mail_server = Added(None);
    golden.pin(
        "new_members",
        Batch::Members { rows: vec![], invite: true, has_mail_server, only_new },
    );

    let named = Added(Some(code.clone()));
    golden.pin(
        "price_changed",
        AccountEvent::PriceChanged { since: Since, from, amount: None, code: named },
    );
    let handed_over =
        EventKind::HandedOver { since: Since, booking: BookingId::from_number(3 << 16) };
    golden.pin("handed_over", handed_over);
    let user = UserId::from_number(1 << 16);
    golden.pin("membership_updated", AccountEvent::MembershipUpdated { since: Since, user });

    let price = Price {
        since: Since,
        code,
        from,
        amount: Amount(8_000),
        per: None,
        description: None,
        account: None,
        tax: None,
        pass: Added(None),
        day_amount: Added(None),
    };
    golden.pin("price_outcome", Outcome::Price(Since, Box::new(price)));
}
