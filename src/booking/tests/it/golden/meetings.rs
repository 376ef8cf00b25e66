//! Golden bytes of meetings, and of changed and monthly series.

use mesto_booking::model::{
    Answer, AnswerValue, Approval, Attendance, Attendee, DetailsChange, Device, DeviceAction,
    DeviceKind, DeviceSettings, EventKind, EventKinds, Frequency, Guest, MeetingCommand, MonthDay,
    MoveTo, NewInfo, Pairing, Person, Question, QuestionKind, SeriesChange, Topic, Visitor,
    ZoneRules,
};
use mesto_booking::values::{
    Added, BookingId, Change, DeskId, DeviceId, Email, SeriesId, Since, SpaceId, Title, TokenHash,
    UserId, VisitorId,
};
use mesto_booking::{Actor, Command, Instant, Outcome, Refusal};

use super::Golden;
use crate::world::{World, hour};

#[test]
fn meetings_keep_their_bytes() {
    let mut golden = Golden::open("meetings");
    let booking = BookingId::from_number(1);
    let desk = DeskId::from_number(2);
    let device = DeviceId::from_number(3);
    let space = SpaceId::from_number(4);
    let user = UserId::from_number(5);
    let visitor = VisitorId::from_number(6);
    let token = TokenHash::new([7; 32]);
    let code = TokenHash::new([8; 32]);
    let at = Instant::from_ms(9);
    let (title, email): (Title, Email) = ("T".parse().unwrap(), "a@b.cd".parse().unwrap());
    let placement = World::new().place(desk, hour(1, 9));
    let expected_version = Some(10);
    let number = 11;
    let to = MoveTo { desk: Some(desk), placement, placed_from: 12 };
    let guest = Guest { name: "G".parse().unwrap(), email: Some(email.clone()) };
    let person = Person {
        email: Some(email.clone()),
        name: "P".parse().ok(),
        is_picked: Default::default(),
    };
    let values = [
        AnswerValue::Text(title.clone()),
        AnswerValue::Number("1".parse().unwrap()),
        AnswerValue::Checkbox(true),
    ];
    let answers = Vec::from(values.map(|value| Answer {
        key: "k".parse().unwrap(),
        label: title.clone(),
        value,
    }));
    let settings = |kind| DeviceSettings {
        name: "D".parse().unwrap(),
        kind,
        space,
        desks: [desk].into(),
        shows_titles: true,
    };
    let change = DetailsChange {
        title: Change::Clear,
        answers: Some(answers.clone()),
        attendees: Some(vec![person.clone()]),
        ..DetailsChange::default()
    };
    let commands = [
        MeetingCommand::Approve { booking, expected_version },
        MeetingCommand::Decline { booking, expected_version, reason: "R".parse().ok() },
        MeetingCommand::ChangeDetails { booking, change, expected_version, to: Some(to) },
        MeetingCommand::DeclineAttendance { booking },
        MeetingCommand::CheckInAttendee { booking, number },
        MeetingCommand::ExpectVisitor {
            space,
            person: guest.clone(),
            host: Some(user),
            expected_at: at,
        },
        MeetingCommand::CheckInVisitor { visitor },
        MeetingCommand::RemoveVisitor { visitor },
        MeetingCommand::ConfirmRequest {
            token,
            desk,
            placement,
            guest: guest.clone(),
            answers: Vec::new(),
            language: Default::default(),
        },
        MeetingCommand::WithdrawRequest { token },
        MeetingCommand::CreateDevice { settings: settings(DeviceKind::Display), token },
        MeetingCommand::ChangeDevice { device, settings: settings(DeviceKind::Door) },
        MeetingCommand::DeleteDevice { device },
        MeetingCommand::OfferPairing { device, code },
        MeetingCommand::PairDevice { code, token },
        MeetingCommand::AtDevice { token, action: DeviceAction::Enter { email } },
    ];
    golden.pin("commands", Vec::from(commands.map(Command::from)));
    let actions = vec![
        DeviceAction::CheckIn { booking },
        DeviceAction::BookNow { desk, placement },
        DeviceAction::Extend { booking, placement, placed_from: 1 },
        DeviceAction::End { booking, ends_at: at, at_once: Default::default() },
    ];
    golden.pin("actions", actions);
    let change = SeriesChange {
        answers: Default::default(),
        series: SeriesId::from_number(13),
        from: at,
        moves: vec![(booking, to)],
        title: Change::Clear,
        attendees: Default::default(),
        dates: Default::default(),
        description: Default::default(),
        own_texts: Added(None),
        former_attendees: Default::default(),
        intent: Added(None),
    };
    golden.pin("change_series", Command::ChangeSeries { since: Since, change });
    golden.pin(
        "monthly",
        [MonthDay::Date(31), MonthDay::Weekday(-1)].map(|it| Frequency::Monthly(Since, it)),
    );
    golden.pin(
        "info",
        NewInfo {
            answers: Added(Some(answers)),
            attendees: Added(Some(vec![person.clone()])),
            ..NewInfo::default()
        },
    );
    let question = |kind| Question {
        key: "k".parse().unwrap(),
        label: title.clone(),
        kind,
        options: vec!["O".parse().unwrap()],
        is_required: true,
    };
    let rules = ZoneRules {
        approval: Added(Some(Some(true))),
        public_requests: Added(Some(Some(false))),
        questions: Added(Some(Some(QuestionKind::ALL.map(question).into()))),
        ..ZoneRules::default()
    };
    golden.pin("rules", rules);
    golden.pin(
        "approvals",
        [
            Approval::Pending,
            Approval::PendingAgain,
            Approval::Approved,
            Approval::Declined,
            Approval::Expired,
            Approval::Withdrawn,
        ],
    );
    let attendee = |state| Attendee {
        had_declined: Default::default(),
        number,
        person: person.clone(),
        user: Some(user),
        state,
        emailed: true,
        missed_change: false,
        arrived_at: Some(at),
        accepted: Default::default(),
    };
    golden.pin(
        "attendees",
        [Attendance::Invited, Attendance::Declined, Attendance::Removed].map(attendee),
    );
    golden.pin(
        "visitor",
        Visitor {
            id: visitor,
            space,
            person: guest,
            host: Some(user),
            expected_at: at,
            arrived_at: None,
        },
    );
    let pairing = Some(Pairing { code, offered_by: Actor::Member(user), offered_at: at });
    golden.pin(
        "device",
        Device {
            id: device,
            settings: settings(DeviceKind::Display),
            token,
            issued_by: Actor::Operator,
            pairing,
            created_at: at,
        },
    );
    golden.pin("outcomes", vec![Outcome::Visitor(visitor), Outcome::Device(device)]);
    golden.pin(
        "refusals",
        vec![
            Refusal::ApprovalRequired,
            Refusal::ApprovalPending,
            Refusal::NotPending,
            Refusal::OverCapacity { capacity: 4 },
        ],
    );
    let events = vec![
        EventKind::ApprovalRequested { booking },
        EventKind::Approved { booking },
        EventKind::Declined { booking },
        EventKind::StaffEmailDue { booking, user },
        EventKind::DetailsChanged { booking },
        EventKind::AttendeeEmailDue { booking, number, topic: Topic::Changed },
        EventKind::AttendeeArrived { booking, number },
        EventKind::VisitorExpected { visitor },
        EventKind::VisitorArrived { visitor },
        EventKind::VisitorRemoved { visitor },
        EventKind::DeviceSaved { device },
        EventKind::DevicePaired { device },
        EventKind::DeviceDeleted { device },
        EventKind::DeviceUsed { device },
    ];
    golden.pin("events", events);
    golden.pin(
        "webhook_kinds",
        EventKinds::named(["approval_requested", "visitor_arrived"]).unwrap(),
    );
}
