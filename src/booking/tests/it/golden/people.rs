//! Golden bytes of format 8's account details, changes of address and the front desk's Undo.

use mesto_booking::model::{
    AccessCommand, AccountDetailsChange, AccountEvent, EventKind, MemberRow, Purpose, Role,
    SecondFactor, Settings, User, UserStatus,
};
use mesto_booking::values::{
    Added, AddedChange, BookingId, Change, Email, Since, TokenHash, TotpSecret, UserId,
};
use mesto_booking::{Command, Instant};

use super::Golden;

#[test]
fn people_keep_their_bytes() {
    let mut golden = Golden::open("people");
    let since = Since;
    let user = UserId::from_number(5);
    let booking = BookingId::from_number(7);
    let email: Email = "a@b.cd".parse().unwrap();
    let details = AccountDetailsChange {
        admitted: Added(None),
        billing: Added(None),
        display_name: Change::Clear,
        email: Some(email.clone()),
        phone: Change::to("1".parse().ok()),
        note: Change::to("n".parse().ok()),
        cancel_bookings: true,
        revoke_access: true,
        membership: Default::default(),
        customer_ref: AddedChange(Change::Keep),
    };
    let change = Command::ChangeUser {
        user,
        role: None,
        disabled: Some(true),
        plan: AddedChange(Change::Keep),
        details: Added(Some(details)),
        expected_version: None,
    };
    golden.pin("change_details", change);
    let account = User {
        standing: Added(None),
        id: user,
        email: Some(email.clone()),
        display_name: None,
        role: Role::Member,
        plan: Added(None),
        status: UserStatus::Active,
        created_at: Instant::from_ms(9),
        version: 2,
        email_verified_at: None,
        privacy: Added(None),
        phone: Added("1".parse().ok()),
        note: Added("n".parse().ok()),
        next_plan: Default::default(),
        next_team: Default::default(),
        joined_on: Default::default(),
        team: Default::default(),
        customer_ref: Added(None),
        dates: Added(None),
    };
    golden.pin("user_with_details", account);
    let row = MemberRow {
        email: email.clone(),
        name: None,
        role: None,
        plan: None,
        phone: Added("1".parse().ok()),
        team: Default::default(),
        customer_ref: Added(None),
        dates: Added(None),
        billing: Default::default(),
    };
    golden.pin("member_row_with_phone", row);
    let hash = TokenHash::new([3; 32]);
    golden.pin(
        "request_email_change",
        Command::from(AccessCommand::RequestEmailChange { since, user, email, hash }),
    );
    let factor = SecondFactor {
        secret: TotpSecret::new([4; 20]).into(),
        made: 3,
        confirmed_at: Some(Instant::from_ms(9)),
        last_step: 1,
        recovery: Vec::new(),
        is_owners: Added(Some(())),
    };
    golden.pin("owners_second_factor", factor);
    golden.pin("purpose", Purpose::EmailChange);
    golden.pin(
        "settings",
        Settings { front_desk_sees_members: Added(Some(())), ..Settings::default() },
    );
    golden.pin("undo_check_in", Command::UndoCheckIn { since, booking });
    golden.pin("undo_booking", Command::UndoBookingAsStaff { since, booking });
    let events = [AccountEvent::PhoneChanged { user }, AccountEvent::NoteChanged { user }]
        .map(EventKind::Identity);
    golden.pin("events", (events, EventKind::CheckInUndone { booking }));
}
