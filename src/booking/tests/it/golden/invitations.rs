//! Golden bytes of what format 9 adds for recurring meetings, replies and the feeds of rooms.

use mesto_booking::Command;
use mesto_booking::model::{
    Dates, Decision, DeviceAction, ImageId, InvitationToken, LinkAction, Meeting, MeetingCommand,
    NewDates, Person, Response, RoomChange, SeriesChange, SeriesDetails,
};
use mesto_booking::values::{
    Added, AddedChange, BookingId, Change, DeskId, SeriesId, Since, TokenHash,
};

use super::{Golden, placement};
use crate::scenario::group_and_series::daily;

#[test]
fn the_new_commands_keep_their_bytes() {
    let mut golden = Golden::open("invitations");
    let since = Since;
    let series = SeriesId::from_number(13);
    let booking = BookingId::from_number(5);
    let desk = DeskId::from_number(7);
    let rule = daily(&[placement()]);
    let attendees = vec![Person {
        email: "a@example.com".parse().ok(),
        name: None,
        is_picked: Default::default(),
    }];
    let details = SeriesDetails {
        first: placement().local.date,
        title: "T".parse().ok(),
        description: "D".parse().ok(),
        attendees: attendees.clone(),
        intent: Added(None),
        guest: Default::default(),
    };
    golden.pin(
        "create_series",
        Command::CreateSeries {
            for_user: None,
            desk,
            rule,
            occurrences: Vec::new(),
            answers: Added(None),
            details: Added(Some(details)),
        },
    );
    let dates = NewDates {
        first: placement().local.date,
        rule,
        dropped: vec![booking],
        template: booking,
        added: vec![placement()],
    };
    golden.pin(
        "series_change",
        SeriesChange {
            series,
            from: placement().bookable_from,
            moves: Vec::new(),
            title: Change::Keep,
            answers: Added(None),
            description: AddedChange(Change::Clear),
            attendees: Added(Some(attendees)),
            dates: Added(Some(dates)),
            own_texts: Added(None),
            former_attendees: Default::default(),
            intent: Added(None),
        },
    );
    let mut link = [3; 27];
    link[16] = 1;
    let link = InvitationToken::from_bytes(&link).unwrap();
    let token = TokenHash::new([9; 32]);
    let action = LinkAction::Respond(Response::Declined, Some(booking));
    let dates = Dates::Seen([(booking, 2)].into_iter().collect());
    for (name, command) in [
        (
            "decide_series",
            MeetingCommand::DecideSeries {
                since,
                series,
                dates,
                decision: Decision::Approve,
                later_until: Added(None),
            },
        ),
        (
            "respond",
            MeetingCommand::Respond {
                since,
                meeting: Meeting::Booking(booking),
                response: Response::Accepted,
            },
        ),
        ("use_invitation", MeetingCommand::UseInvitation { since, token: link, action }),
        ("check_in_request", MeetingCommand::CheckInRequest { since, token }),
        ("set_room_feed", MeetingCommand::SetRoomFeed { since, desk, token: Some(token) }),
    ] {
        golden.pin(name, Command::from(command));
    }
    let booking = BookingId::from_number(7);
    golden.pin("undo_creation", Command::UndoOwnBooking { since, booking });
    let action = DeviceAction::Undo { since, booking };
    golden.pin("undo_at_display", Command::from(MeetingCommand::AtDevice { token, action }));
    let change = RoomChange {
        limits: Added(None),
        description: Change::to("Bright".parse().ok()),
        photo: Change::Set(ImageId([7; 8])),
        approval: Change::Set(true),
        public_requests: Change::Clear,
        charge_percent: Added(None),
    };
    golden.pin(
        "change_room",
        Command::ChangeRoom { since, desk, change, code: AddedChange(Change::Keep) },
    );
}
