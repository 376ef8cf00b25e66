# Rooms and meetings.

series-months = { $count ->
    [1] Every month
    *[other] Every { $count } months
    }
series-monthly = { $months } on { $day ->
    [0] the last day
    *[other] day { $day }
    }
series-monthly-on = { $months } on the { $day ->
    [1] first
    [2] second
    [3] third
    [4] fourth
    [5] fifth
    *[other] last
    } { $days }
series-change = Change the series
series-holiday = Cancel for a holiday
series-holiday-first = First day away
series-holiday-last = Last day away
series-holiday-confirm = Cancel these dates
question-optional = { $label } (optional)
field-missing = This field is required.
field-not-a-number = Enter a number, such as 4 or 2.5.
field-not-an-option = Choose one of the options.
field-unknown-code = This code is wrong, used or expired. Get a new one under Manage → Settings → Devices.
field-rules-questions-out-of-range = Check the questions: a choice needs 1 to 20 different options, and the texts must not be too long.
problem-approval-required = Staff must approve this in advance
problem-approval-required-why = Time that has started can't be requested here. Choose a later time, or ask the front desk.
problem-approval-pending = The booking isn't approved yet
problem-approval-pending-why = You can check in once staff have approved it.
problem-not-pending = This request is no longer open
problem-not-pending-why = It was decided, withdrawn or has expired.
problem-over-capacity = The room is too small
problem-over-capacity-why = Invite fewer people, or choose a larger room. You count as one of them.
attendees = Attendees
attendee-declined = declined
attendee-not-emailed = may not have been emailed: please tell them
attendee-not-emailed-why = People without an account are emailed only once the organiser has verified their address in the profile, and only so many a day.
invitations = You are invited
decline = Decline
invitation-declined = You declined the invitation.
details-answer = Answer the questions
done-details = Details saved
done-details-of-guest = Details saved
done-requested = Request sent
add-to-calendar = Add to calendar
approval-needed = Staff approve bookings here. The time is held for you until they decide.
status-pending = Awaiting approval
status-declined = Declined
status-expired = Request expired
pending-why = The time is held until staff decide. The decision comes by email.
pending-why-no-mail = The time is held until staff decide. This page will show their decision.
room-for = A room for
room-now = Now
room-find = Find a room
room-none = No room of that size is free then. Here are the other times.
visitors = Visitors
visitor-expect = Announce a visitor
visitor-why = For somebody who needs no desk. The front desk expects them, and the host gets an email when they arrive.
visitor-why-no-mail = For somebody who needs no desk. The front desk expects them.
visitor-email = Email (optional)
visitor-time = Expected at
visitor-date-range = Choose a date from today to { $last }.
visitor-time-malformed = Enter a time, e.g. 14:30.
visitor-add = Announce
visitor-added = The front desk expects { $name }.
visitor-removed = The visitor was removed.
request-title = Rooms at { $space }
request-why = Ask for a room without an account. Times are local ({ $city }).
request-not-free = Not available on this date.
request-ask = Ask for this room
request-end-first = The end must be after the start.
request-taken = The room isn't free for all of this time.
request-longest = The longest booking is { $time }.
request-shortest = The shortest booking is { $time }.
request-send = Send the request
request-sent = Check your email
request-sent-why = Confirm the request with the link in it, within an hour. The room isn't held until you do.
request-confirm = Confirm the request
request-withdraw = Cancel the request
request-of-public = from the public
request-changed = Changed by the member
requests = Requests
requests-why = Each holds its time, and expires at its start unless you approve it.
requests-none = No request awaits a decision. Approval is a rule of a space or zone.
requests-more = Later requests: { $count }. They appear as you decide these.
requests-public = The page for your website:
approve = Approve
decline-reason = Reason (optional)
notice-approved = { $desk } approved for { $name }: { $when }.
notice-declined = { $desk } declined for { $name }: { $when }.
notice-change-declined = The change is declined. { $name } keeps { $desk }: { $when }.
rule-approval = Staff approve members' bookings
rule-public-requests = The public can ask for the rooms
questions = Questions
questions-hint = They are asked when booking, and staff see the answers. Clear a question's text to remove it.
questions-of-zone = Ask these instead of the space's questions
question-number = Question { $number }
question-label = Text
question-type = Answer
question-type-text = A text
question-type-number = A number
question-type-checkbox = A checkbox
question-type-choice = A choice
question-options = Options, one per line
question-required = Required
devices = Devices
devices-why = A tablet at a room shows whether it is free, and lets people check in and book. In the lobby it shows the day. A door asks whether a person may come in.
device-add = Add a device
device-at-room = Display at { $room }
device-in-lobby = Display in the lobby
device-door = Door or Wi-Fi portal
device-show-titles = Show titles
device-hide-titles = Hide titles
device-pair = Pair a tablet
device-revoke = Revoke
device-inactive = It has stopped working: its space is archived, or the person who set it up is no administrator any more. Pair it or add it again.
device-token = This is the door's token. Copy it now: it is shown only once.
device-code = On the tablet, open { $link } and enter this code within 10 minutes:
display = Display
display-pair = Pair this tablet
display-pair-why = An administrator gets the code under Manage → Settings → Devices. Don't sign in on this tablet.
display-code = Code
display-stale = No connection. This screen may be out of date.
display-free = Free
display-free-until = Free until { $time }
display-taken = Taken until { $time }
display-closed = Not available
display-book = Book until { $time }
display-undo = Cancel this booking
display-next = Next
kind-approval-requested = Approval requested
kind-approved = Request approved
kind-declined = Request declined or expired
kind-staff-email-due = Email to staff
kind-details-changed = Answers or attendees changed
kind-handed-over = Booking handed over
kind-attendee-email-due = Email to an attendee
kind-attendee-arrived = Attendee arrived
kind-visitor-expected = Visitor announced
kind-visitor-arrived = Visitor arrived
kind-visitor-removed = Visitor removed
kind-device-saved = Device saved
kind-device-paired = Tablet paired
kind-device-deleted = Device revoked
kind-device-used = Action at a device
approve-series = Approve all dates ({ $count })
notice-approved-several = Requests approved: { $count }.
series-not-changed = Nothing was changed. These dates are in the way:
field-no-dates = The series has no date on these days.

## Invitations, waiting changes and room calendars

description = Description
accept = Accept
accept-all = Accept all dates
decline-all = Decline all dates
attendee-accepted = accepted
invitation-accepted = You accepted the invitation.
invitation-dates = Repeats. Dates to come: { $count }
attendance = Invitation
attendance-dates = All dates
attendance-invalid = This link does not work
attendance-invalid-why = It may be incomplete, or the meeting was long ago. Use the link in your latest email, or ask your host.
attendance-cancelled = This meeting was cancelled
attendance-over = This meeting is over
attendance-uninvited = You are no longer invited to this meeting
attendance-arrived = You are checked in.
attendance-stop = Stop all invitations to my address
attendance-stopped = Your address gets no more invitations or updates from us.
attendance-resume = Get invitations again
approved-as = Approved before
change-take-back = Take the change back
notice-declined-several = Requests declined: { $count }
done-series-partly = Not all were cancelled: a booking that has started or is past its cancellation deadline stays.
room-feed = Subscribe to this room’s calendar
room-feeds = Room calendars
room-feed-why = See in your calendar app when this room is busy: create a link, then subscribe to it in the app. It shows no titles and no names.
room-feed-secret = Anyone who has this link can see when the room is busy. It won’t be shown again, and creating a new link disables this one.
room-feed-closed = The link is disabled.
space-address = Street address, for invitations
series-rule-until = { $rule }, until { $until }
series-scope-all = All upcoming dates
series-move-later = Move the later dates too
series-move-all = Move all dates
series-skip-conflicts = Change the others, and leave these dates as they are
done-series-unchanged = Nothing was changed: the other dates are like this one already
done-series-skipped = Bookings changed, except for the dates that were in the way
done-series-restored = Bookings restored
done-series-restored-partly = Bookings restored, except for the dates that are no longer available
series-restore = Restore the cancelled dates
series-end = Cancel all upcoming dates
series-earlier = Earlier dates ({ $count })
series-rolls-on = Booked until { $date }. Later dates are booked as soon as booking opens for them.
series-stopped = { $code ->
    [no_shows] This series has stopped, because nobody checked in three times in a row.
    [not_in_plan] This series has stopped, because the membership no longer includes this place.
    [desk_removed] This series has stopped, because its place was removed.
   *[other] This series has stopped, because the account was suspended.
}
series-continue = Continue without an end
series-gaps = Skipped dates
series-left-out = Left out
series-gap-kept = The booking stays as it was.
series-put-back = Book this date
meeting-other-dates = Other dates
approve-rolling = Approve these and all later dates
request-single-dates = Decide dates one by one ({ $count })
undo-move-refused = Not moved back. { $why }.
undo-end-done = The booking goes on
undo-end-refused = Not undone. { $why }.
problem-too-late-to-undo = This can no longer be undone
problem-too-late-to-undo-why = You can still change or cancel the booking on its page.
series-change-rhythm = Change how often it repeats
series-interrupted = No dates are booked from { $date } on.
series-obstacle = { $code ->
    [no_shows] Nobody checked in three times in a row.
    [not_in_plan] The membership does not include this place then.
    [desk_removed] Its place was removed.
   *[other] The account is suspended.
}
series-retried = The series goes on by itself as soon as that changes.
series-go-on = Continue the series
series-allow-costs = Allow extra charges and passes for later dates
series-costs-skipped = A date that would cost extra or use a pass is skipped.
series-costs-allowed = Later dates may cost extra or use a pass.
series-refuse-costs = Skip such dates instead
series-unbooked = Series without a booked date
series-next = next on { $date }
series-cannot-book = can’t be booked at present
today-wait-add = Add to the waitlist
today-wait-why = As soon as a place is free, it is booked for the member, who gets an email.
today-wait-why-no-mail = As soon as a place is free, it is booked for the member. Email is not set up, so tell them yourself.
today-wait-who = Member
today-wait-added = Added to the waitlist
today-wait-remove = Remove
today-wait-removed = Removed from the waitlist
series-hand-over = Hand over to a colleague
series-hand-over-why = The upcoming dates become theirs, with their details and attendees, and count against their plan.
series-hand-over-confirm = Hand over
series-successor = New organiser
series-successor-hint = The email address of a teammate, or of an attendee who has accepted all dates.
series-rhythm-from = It counts from { $date }. Booked dates that no longer fit are cancelled.
series-people = People: one name or email address on each line
done-series-handed-over = The series is handed over.
field-user-no-successor = Choose a member of your team, or an attendee who has accepted all dates.
field-user-untrusted-successor = Outside attendees would lose the title and the agenda. This member must first verify their email address, and have a plan or a team.
unavailable-running-why = This changed after the booking was made. Move it, or end it now.
undo-move-done = Moved back
arrival = When you arrive
arrival-away = Your membership is paused or has ended, so this booking doesn't let you in.
arrival-no-access = No access
arrival-no-access-why = The member is suspended, paused or has left. This booking still holds its place, but opens no door.
