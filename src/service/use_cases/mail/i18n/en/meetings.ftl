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
meeting-cancelled-for-all = This meeting is cancelled.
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
room-request = Somebody has asked { $brand } for a room with this address. If that was you, confirm it within an hour. The room is not held until you do.{ $about }

    { $link }

    Keep this email: the same link shows the decision and lets you cancel. If it was not you, ignore it.
footer-to-requester = You get this email because a place at { $brand } was requested for you. If you asked for it yourself, the link in our first email lets you check in or cancel.
open-invitation = Accept, decline or check in
open-former-invitation = View the invitation
footer-to-outsider = You get this email because you were invited to a meeting at { $brand }. The same link lets you stop such emails.
row-description = Description
row-address = Address
row-arrival = When you arrive
row-approved-as = Still reserved
row-affected = Applies to
row-series = Series
row-other-date = Exception
row-cancelled-date = Not on
series-dates = { $count ->
    [one] { $count } date
   *[other] { $count } dates
}
series-this-date = this date only
series-from-this-date = { $count } dates, from this one on
series-until = { $dates } to come, until { $date }
attendees-not-emailed = Attendees who may not have been emailed: { $count }. You have reached today’s limit of outside addresses, your own is not verified, or they want no invitations. Please tell them yourself.
change-declined-subject = Change not approved
change-declined = Your change was declined, or not decided in time. The booking stays as it was approved:
staff-change-subject = A change awaits your decision
staff-change-action = Open the requests
staff-change = Somebody wants to change a booking to { $place }: { $when }. It stays as it was unless you approve the change.

    { $link }
staff-answers-subject = The answers of an approved booking have changed
staff-answers-action = See what has changed
staff-answers = The answers for { $place } have changed since you approved it: { $when }. The booking stays approved.

    { $link }
attendee-declined-subject = Declined: { $name }, { $when }
attendee-declined-action = See who comes
attendee-declined = { $name } has declined your meeting: { $when }.

    { $link }
series-declined-subject = Declined: { $name }, several dates
series-declined-action = See who comes
series-declined = { $name } has declined your meeting on all dates from this one on: { $when }.

    { $link }
row-contact = Questions
footer-to-customer = You get this email because of your booking at { $brand }. Keep the link to yourself: it shows how to get in, and lets you check in or cancel.
