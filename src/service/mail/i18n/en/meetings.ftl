# Emails about meetings.

requested-subject = Request received
requested = This booking needs the approval of staff. The time is held until they decide, and you will get another email then.
approved-subject = Request approved
approved = The request was approved, and the booking is confirmed.
declined-subject = Request declined
declined = The request was declined, and the time is no longer held.
request-expired-subject = Request expired
request-expired = Nobody approved the request before its start, so there is no booking.
meeting-invited-subject = Invitation
meeting-invited = You are invited to a meeting.
meeting-changed-subject = Meeting updated
meeting-changed = A meeting that you are invited to was updated. Here are its details:
meeting-cancelled-subject = Invitation cancelled
meeting-cancelled = You are no longer expected at this meeting.
meeting-pending = The room is not approved yet.
footer-to-attendee = You get this email because you were invited to a meeting at { $brand }.
staff-request-subject = A request awaits your decision
staff-request-action = Open the requests
staff-request = Somebody has asked for { $place }: { $when }. The request expires at its start unless you approve it.

    { $link }
visitor-arrived-subject = Your visitor has arrived
visitor-arrived-action = View my bookings
visitor-arrived = { $name } has checked in and is waiting for you.

    { $link }
room-request-subject = Confirm your request for a room
room-request-action = Confirm the request
room-request = Somebody has asked { $brand } for a room with this address. If that was you, confirm it within an hour. The room is not held until you do.

    { $link }

    Keep this email: the same link shows the decision and lets you cancel. If it was not you, ignore it.
footer-to-requester = You get this email because a place at { $brand } was requested for you. If you asked for it yourself, the link in our first email lets you cancel.
