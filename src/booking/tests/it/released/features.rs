//! Histories for a trace with the commands and refusals that no scenario script has.

use mesto_booking::model::bookings::recheck;
use mesto_booking::model::{
    AccessCommand, Account, AcmeRecord, Assertion, Attempt, Batch, BookingRow, BrandingChange,
    Certificate, Challenge, Color, ConfigChange, DataKeyId, DeskKind, ImageFormat, ImageId,
    ImageInfo, ImageOwner, ImagePart, MemberRow, MembershipCommand, MoveTo, PENDING_MS, PlanChange,
    Point, PrivateKey, ProfileChange, ProviderSignIn, RecheckFinding, RecountStep, Removal,
    RemovalProgress, RemovalTarget, Rewrapped, Role, RotationCommand, Shift, SsoCommand,
    Unavailable, Wrappable, Wrapped,
};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{
    Added, AddedChange, Change, DeskId, KeySecret, Since, TokenHash, UserId,
};
use mesto_booking::{Actor, Command, Interval, Outcome, Placement, query};

use crate::{
    commands,
    golden::{password, sso::settings},
    guests::{book, office},
    retention::{keep_for, pass_until},
    world::{World, desk_draft, hour, import_row, moment},
};

pub(super) fn worlds() -> [(String, World); 32] {
    [
        ("keys", keys()),
        ("guests and titles", guests()),
        ("rooms and parking", rooms()),
        ("memberships", memberships()),
        ("allowances", super::allowances::world()),
        ("meetings", super::meetings::world()),
        ("removal", removal()),
        ("imports", imports()),
        ("images", images()),
        ("single sign-on", single_sign_on()),
        ("configuration, undo and recount", undo_and_recount()),
        ("the front desk's undo and a new address", front_desk()),
        ("a review and the index of history", recheck()),
        ("statements", super::statements::world(NEWEST)),
        ("membership dates", super::dates::world_with_pauses(NEWEST)),
        ("changes of a rolling series", super::series::world()),
        ("new rules of a time zone", shifts()),
        ("arrival instructions", arrival_instructions()),
        ("prices and extras", super::statements::world_with_prices()),
        ("lengths, hours a day and half days", super::limits::world()),
        ("rates and amounts", super::rates::world(NEWEST)),
        ("fees in advance, credits and numbers", super::invoices::world(NEWEST)),
        ("a link to join", super::join_links::world(NEWEST)),
        ("outside customers", super::customers::world(NEWEST)),
        ("the undo of a block", super::undone_block::world()),
        ("set, keep and clear", super::edits::world()),
        ("timelines and exceptions by staff", super::timelines::world()),
        ("letters of Unicode 18", super::new_letters::world()),
        ("room prices", super::room_prices::world()),
        ("issued invoices, offices and notice", super::issued::world()),
        ("holidays that cancel", super::holidays::world()),
        ("admission and tokens", super::admission::world()),
    ]
    .map(|(name, world)| (name.to_owned(), world))
}

fn try_booking(world: &mut World, user: UserId, desk: DeskId, interval: Interval) {
    let command = commands::book(desk, world.place(desk, interval));
    world.submit(Actor::Member(user), command);
}

fn keys() -> World {
    let mut world = World::new();
    let key = |byte| Wrappable::Clear(KeySecret::new([byte; 32]));
    let private = || PrivateKey::new(vec![7; 20]).into();
    let wrapped = |byte| Wrapped { key: DataKeyId([1; 8]), bytes: vec![byte; 3] };
    let signing_key = |secret, revoke| RotationCommand::SigningKey { secret, revoke };
    let secret = KeySecret::new([3; 32]);
    for command in [
        signing_key(key(1), false),
        signing_key(key(2), true),
        RotationCommand::DeskCodes { secret },
        RotationCommand::WebhookKey { key: key(4) },
    ] {
        world.must(Actor::Operator, command.into());
    }
    for record in [
        AcmeRecord::Attempt(Attempt {
            settings: [4; 32],
            count: 1,
            retry_at: moment(2, 0),
            error: Some("refused".to_owned()),
        }),
        AcmeRecord::Account(Account {
            directory: "d".to_owned(),
            email: None,
            credentials: private(),
        }),
        AcmeRecord::Challenges(vec![Challenge { domain: "a.test".to_owned(), digest: [1; 32] }]),
        AcmeRecord::Certificate(Certificate {
            directory: "d".to_owned(),
            key: private(),
            chain: vec![vec![1], vec![2]],
        }),
    ] {
        let since = Since;
        world.must(Actor::System, Command::PutAcmeRecord { since, record });
    }
    for only_if_new in [true, false] {
        let activate = RotationCommand::DataKey {
            signing_key: wrapped(5),
            webhook_key: wrapped(6),
            desk_secret: KeySecret::new([9; 32]),
            only_if_new,
        };
        world.must(Actor::Operator, activate.into());
    }
    let stored = query::stored_keys(&world.store, None, 10).into_iter();
    let values = stored.map(|(place, old)| Rewrapped { place, old: old.digest(), new: wrapped(8) });
    let rewrap = RotationCommand::Rewrap(values.collect());
    world.must(Actor::Operator, rewrap.into());
    world.submit(Actor::Operator, signing_key(key(9), false).into());
    world
}

fn guests() -> World {
    let (mut world, desks, anna) = office(Some(2));
    let member = Actor::Member(anna);
    let token = TokenHash::new([1; 32]);
    let verification = AccessCommand::RequestEmailVerification { user: anna, hash: token };
    world.must(member, verification.into());
    world.must(Actor::System, AccessCommand::VerifyEmail { token }.into());
    let profile = Command::ChangeProfile {
        since: Since,
        user: anna,
        change: ProfileChange {
            display_name: Change::to("Anna".parse().ok()),
            show_on_plan: Some(true),
            bookable_by_others: Some(false),
        },
        expected_version: None,
    };
    world.must(member, profile);

    let own = book(&mut world, anna, (desks[0], hour(1, 9)), false).unwrap();
    let guest = book(&mut world, anna, (desks[1], hour(1, 9)), true).unwrap();
    book(&mut world, anna, (desks[2], hour(1, 9)), true).unwrap();
    book(&mut world, anna, (desks[2], hour(1, 11)), true).unwrap_err();
    let retitle = Command::SetTitle {
        since: Since,
        booking: guest.id,
        title: "Interview".parse().ok(),
        expected_version: None,
        to: Some(MoveTo {
            desk: Some(desks[0]),
            placement: world.place(desks[0], hour(2, 9)),
            placed_from: guest.version,
        }),
    };
    world.must(member, retitle);
    let cancel = Command::CancelBookingWithReason {
        since: Since,
        booking: guest.id,
        expected_version: None,
        reason: "Painting".parse().unwrap(),
    };
    world.must(Actor::Operator, cancel);
    world.now = moment(1, 9 * 60 + 5);
    let since = Since;
    let booking = own.id;
    world.must(Actor::Operator, Command::RecordArrival { since, booking });
    keep_for(&mut world, Some(2), Some(32));
    pass_until(&mut world, moment(40, 0));
    world
}

fn rooms() -> World {
    let (mut world, desks, anna) = office(None);
    let draft = |(label, kind): (&str, DeskKind)| {
        let mut draft = desk_draft(label, None, Point { x: 100, y: 100 });
        draft.spec.kind = kind.stored();
        draft
    };
    let kinds = [("R-1", DeskKind::Room), ("R-2", DeskKind::Room), ("P-1", DeskKind::Parking)];
    let hall = query::desk(&world.store, desks[0]).unwrap().hall;
    let others = world.put_desks(hall, kinds.map(draft).into());
    for desk in desks.iter().chain(&others) {
        try_booking(&mut world, anna, *desk, hour(1, 9));
    }
    book(&mut world, anna, (desks[2], hour(1, 9)), true).unwrap_err();
    world
}

fn memberships() -> World {
    let (mut world, desks, anna) = office(None);
    let boris = world.register("boris");
    let submit = |world: &mut World, command| {
        let since = Since;
        let reply = world.submit(Actor::Operator, Command::Membership { since, command });
        reply.result
    };
    let save = |plan, kind| MembershipCommand::SavePlan {
        plan,
        change: PlanChange {
            name: "Flex".parse().ok(),
            kinds: Some([kind].into()),
            hours_per_month: Change::Set(1),
            ..PlanChange::default()
        },
        expected_version: None,
    };
    let Ok(Outcome::MembershipPlan(plan)) = submit(&mut world, save(None, DeskKind::Room)) else {
        panic!("another outcome")
    };
    let give = |plan| Command::ChangeUser {
        details: Default::default(),
        user: anna,
        role: None,
        disabled: None,
        plan: AddedChange(Change::to(plan)),
        expected_version: None,
    };
    let delete = || MembershipCommand::DeletePlan { plan: plan.id };
    submit(&mut world, save(None, DeskKind::Desk)).unwrap_err();
    world.must(Actor::Operator, give(Some(plan.id)));
    try_booking(&mut world, anna, desks[0], hour(1, 9));
    submit(&mut world, save(Some(plan.id), DeskKind::Desk)).unwrap();
    for day in [1, 2] {
        try_booking(&mut world, anna, desks[0], hour(day, 9));
    }
    submit(&mut world, delete()).unwrap_err();
    world.must(Actor::Operator, give(None));
    submit(&mut world, delete()).unwrap();

    let desk = desks[1];
    let release = |interval| MembershipCommand::ReleaseDesk { desk, interval };
    let take_back = |interval| MembershipCommand::TakeBackDesk { desk, interval };
    submit(&mut world, release(hour(3, 9))).unwrap_err();
    let assign = MembershipCommand::AssignDesk { desk, owner: Some(anna), active: None };
    submit(&mut world, assign).unwrap();
    try_booking(&mut world, boris, desk, hour(3, 9));
    for day in [3, 4] {
        submit(&mut world, release(hour(day, 9))).unwrap();
    }
    try_booking(&mut world, boris, desk, hour(3, 9));
    submit(&mut world, take_back(hour(3, 9))).unwrap_err();
    submit(&mut world, take_back(hour(4, 9))).unwrap();
    world.must(Actor::Operator, Command::DeleteUser { user: anna });
    world
}

fn removal() -> World {
    let (mut world, desks, anna) = office(None);
    let desk = query::desk(&world.store, desks[0]).unwrap();
    let remove = |target, cancel_bookings| Command::Remove {
        since: Since,
        removal: Removal {
            target,
            cancel_bookings,
            notice: "Closed".parse().ok(),
            progress: RemovalProgress::default(),
        },
    };
    world.must(Actor::Operator, remove(RemovalTarget::Desk(desks[2]), false));
    for target in [
        RemovalTarget::Desk(desk.id),
        RemovalTarget::Hall(desk.hall),
        RemovalTarget::Space(desk.space),
    ] {
        try_booking(&mut world, anna, desk.id, hour(2, 9));
        world.submit(Actor::Operator, remove(target, false));
        world.must(Actor::Operator, remove(target, true));
        let switch_on = Command::SetDeskActive { desk: desk.id, active: true };
        world.submit(Actor::Operator, switch_on);
        try_booking(&mut world, anna, desk.id, hour(2, 9));
        let since = Since;
        world.must(Actor::Operator, Command::Restore { since, target });
    }
    let unused = world.make_space("moika", |_| {});
    world.must(Actor::Operator, remove(RemovalTarget::Space(unused), false));
    world
}

fn imports() -> World {
    let (mut world, desks, anna) = office(None);
    let rows = ["anna", "gleb"].map(|name| MemberRow {
        phone: Default::default(),
        email: format!("{name}@example.com").parse().unwrap(),
        name: name.parse().ok(),
        role: Some(Role::Member),
        plan: None,
        team: Default::default(),
        customer_ref: Added(None),
        dates: Added(None),
        billing: Default::default(),
    });
    for invite in [false, true, true] {
        let rows = rows.to_vec();
        world.must(
            Actor::Operator,
            Batch::Members {
                rows,
                invite,
                has_mail_server: Default::default(),
                only_new: Added(None),
            }
            .into(),
        );
    }
    let gleb = query::user_by_email(&world.store, &rows[1].email).unwrap();
    for user in [anna, gleb.id] {
        let token = Command::PutInvitationToken {
            since: Since,
            user,
            hash: TokenHash::new([7; 32]),
            expires_at: moment(15, 0),
        };
        world.submit(Actor::System, token);
    }
    for title in ["Review", "Review", "Planning"] {
        let row = |user| BookingRow {
            booking: import_row(user, desks[0], hour(1, 5), 1),
            title: title.parse().ok(),
            guest: Default::default(),
            occupied: Default::default(),
        };
        let batch = Batch::Bookings {
            space: query::desk(&world.store, desks[0]).unwrap().space,
            schedule_revision: 1,
            rows: vec![row(gleb.id), row(anna)],
        };
        world.must(Actor::Operator, batch.into());
    }
    world
}

pub(super) fn upload(world: &mut World, owner: ImageOwner, byte: u8) -> ImageId {
    let bytes = vec![byte; 20_000];
    let info = ImageInfo {
        id: ImageId::of(owner, &bytes),
        owner,
        format: ImageFormat::Png,
        width: 3,
        height: 2,
        size_bytes: bytes.len(),
    };
    for part in ImagePart::all(info, &bytes) {
        world.must(Actor::Operator, Command::AppendImage { since: Since, part });
    }
    info.id
}

fn images() -> World {
    let (mut world, desks, _) = office(None);
    let hall = query::desk(&world.store, desks[0]).unwrap().hall;
    let picture = upload(&mut world, ImageOwner::Hall(hall), 1);
    for image in [Some(picture), None] {
        let since = Since;
        world.must(Actor::Operator, Command::SetHallImage { since, hall, image });
    }
    let change = BrandingChange {
        name: Change::to("Hub".parse().ok()),
        accent: Change::Set(Color([1, 2, 3])),
        logo: Change::Set(upload(&mut world, ImageOwner::Logo, 2)),
        expected_version: None,
    };
    let since = Since;
    world.must(Actor::Operator, Command::ChangeBranding { since, change });
    upload(&mut world, ImageOwner::Logo, 3);
    let expired = world.now.plus_ms(2 * PENDING_MS);
    pass_until(&mut world, expired);
    world
}

fn single_sign_on() -> World {
    let mut world = World::new();
    let passwords = |allowed| Command::from(SsoCommand::AllowPasswords { allowed });
    let register = |email: &str| Command::RegisterUser {
        email: email.parse().unwrap(),
        display_name: None,
        password_hash: password(),
        invite: None,
    };
    let Outcome::User(anna) = world.must(Actor::System, register("anna@a.b")) else {
        panic!("another outcome")
    };
    world.submit(Actor::Operator, passwords(false));
    let save = SsoCommand::SaveProvider {
        provider: None,
        settings: Box::new(settings()),
        client_secret: Change::Set(PrivateKey::new(vec![7; 20]).into()),
    };
    let Outcome::Provider(provider) = world.must(Actor::Operator, save.into()) else {
        panic!("another outcome")
    };
    // An existing account, a new one, a changed address, another subject for a linked address, and
    // a foreign domain.
    let people = [
        ("1", "anna@a.b"),
        ("2", "boris@a.b"),
        ("2", "bob@a.b"),
        ("3", "anna@a.b"),
        ("4", "vera@c.d"),
    ];
    for ((subject, email), number) in people.into_iter().zip(1..) {
        let sign_in = ProviderSignIn {
            assertion: Assertion {
                provider: provider.id,
                provider_version: provider.version,
                subject: subject.to_owned(),
                email: email.parse().ok(),
                name: None,
                role: Some(Role::Admin),
                plan: Change::Keep,
                signed_in_as: None,
                team: Default::default(),
                invite: Default::default(),
            },
            other_admin: None,
            refresh_token_hash: TokenHash::new([number; 32]),
            ttl_ms: 60_000,
            label: None,
            factor: None,
        };
        world.submit(Actor::System, SsoCommand::SignIn(Box::new(sign_in)).into());
    }
    world.must(Actor::Operator, SsoCommand::Unlink { user: anna.id }.into());
    let provider = provider.id;
    let delete = || Command::from(SsoCommand::DeleteProvider { provider });
    world.must(Actor::Operator, passwords(false));
    world.submit(Actor::System, register("gleb@a.b"));
    world.submit(Actor::Operator, delete());
    world.must(Actor::Operator, passwords(true));
    world.must(Actor::Operator, delete());
    world
}

fn undo_and_recount() -> World {
    let mut world = World::new();
    let change = ConfigChange {
        values: [("mail.from".to_owned(), Some("1".to_owned()))].into(),
        ..ConfigChange::default()
    };
    world.must(Actor::Operator, change.into());

    let (space, _, desk) = world.make_one_desk();
    let user = world.register("anna");
    let interval = hour(2, 10);
    let booking = world.book(user, desk, interval);
    world.must(Actor::Member(user), commands::cancel(booking));
    let placement = world.place(desk, interval);
    let restore = Command::RestoreBooking { since: Since, booking, placement, placed_from: 2 };
    world.must(Actor::Member(user), restore);

    let mut details = query::space(&world.store, space).unwrap().details;
    details.time_zone = "Asia/Tokyo".parse().unwrap();
    world.must(Actor::Operator, commands::put_space(Some(space), details));
    let step = RecountStep {
        from: query::recounts(&world.store, 1)[0],
        reached: None,
        starts: vec![(booking, interval.starts(), placement.local)],
    };
    world.must(Actor::System, Command::Recount { since: Since, step });
    world
}

fn front_desk() -> World {
    let (mut world, desks, anna) = office(None);
    let since = Since;
    let admin = Actor::Operator;
    let booking = world.book(anna, desks[0], hour(2, 10));
    world.submit(admin, Command::UndoCheckIn { since, booking });
    world.must(admin, Command::UndoBookingAsStaff { since, booking });
    let request = AccessCommand::RequestEmailChange {
        since,
        user: anna,
        email: "new@a.b".parse().unwrap(),
        hash: TokenHash::new([9; 32]),
    };
    world.must(Actor::Member(anna), request.into());
    let token = TokenHash::new([9; 32]);
    world.must(Actor::System, AccessCommand::VerifyEmail { token }.into());
    world
}

fn recheck() -> World {
    let (mut world, desks, anna) = office(None);
    let since = Since;
    let desk = desks[0];
    let interval = hour(2, 10);
    let booking = world.book(anna, desk, interval);
    world.must(Actor::System, Command::IndexHistory { since });
    let active = false;
    world.must(Actor::Operator, Command::SetDeskActive { desk, active });
    let space = query::desk(&world.store, desk).unwrap().space;
    let step = recheck::RecheckStep {
        from: query::recheck(&world.store, space).unwrap(),
        reached: None,
        findings: vec![RecheckFinding {
            booking,
            desk,
            interval,
            unavailable: Some(Unavailable::OutOfService),
        }],
    };
    world.must(Actor::System, Command::RecheckBookings { since, step });
    world
}

/// Two bookings are to start an hour later. A third is in the way of the second.
fn shifts() -> World {
    let (mut world, desks, anna) = office(None);
    let desk = desks[0];
    let booked = [10, 13, 14].map(|at| world.book(anna, desk, hour(2, at)));

    let shifts = [(booked[0], 10), (booked[1], 13)].map(|(booking, at)| {
        let old = world.place(desk, hour(2, at));
        Shift {
            booking,
            is_of_approved_place: false,
            from: (old.interval, old.local),
            to: Placement { local: old.local, ..world.place(desk, hour(2, at + 1)) },
            local_if_stays: world.place(desk, hour(2, at - 1)).local,
            is_silent: false,
        }
    });
    let command = Command::ShiftBookings { since: Since, shifts: shifts.into() };
    world.submit(Actor::Member(anna), command.clone()).result.unwrap_err();
    world.must(Actor::System, command);
    world
}

fn arrival_instructions() -> World {
    let (mut world, desks, anna) = office(None);
    let space = query::desk(&world.store, desks[0]).unwrap().space;

    let text = "Ring twice".parse().ok();
    let command = Command::SetArrivalInstructions { since: Since, space, text };
    world.submit(Actor::Member(anna), command.clone()).result.unwrap_err();
    world.must(Actor::Operator, command);
    world
}
