# The texts of emails.

## Booking emails

greeting = Hello,
greeting-by-name = Hello { $name },
row-desk = { $kind ->
    [room] Room
    [parking] Parking space
   *[desk] Desk
}
row-title = Title
row-guest = Guest
row-organiser = Booked by
row-note = Note
guest-not-emailed = Your guest was not emailed. Please tell them yourself.
row-hall = Hall
row-time = Time
row-held-until = Held until
row-check-in = Check in by
check-in-deadline = { $time }, or the booking will be released
check-in-or-charge = { $time }, or the booking will be released and still be charged
row-cancel-by = Cancel by
cancel-or-pay = { $time }. After that, you cannot cancel, and the whole amount is owed.
cancel-or-ask = { $time }. After that, only staff can cancel.
membership-ends = The membership ends on { $date }.
membership-paused = The membership is paused at that time.
place-removed = This place is no longer offered.
subject-and-more = { $subject }, and { $count } more
several-events = This email changes several events. If your calendar takes only the first, open the other attachments.
row-reason = Reason
open-booking = View booking
footer = This is an automated email from { $brand }. You can manage notifications in your profile.
footer-to-guest = You get this email because you were named as a guest. If you expect no visit, you can ignore it.

booked-subject = Booking confirmed
booked = Your booking is confirmed.
booked-by-another = { $kind ->
    [room] A room has been booked for you.
    [parking] A parking space has been booked for you.
   *[desk] A desk has been booked for you.
}
booked-to-guest = You are expected as a guest. Your booking:
booked-to-host = The booking for your guest is confirmed.

changed-subject = Booking changed
changed = You changed your booking. Here are the new details:
changed-by-another = Someone else changed your booking. Here are the new details:
changed-to-guest = The booking for your visit has changed. Here are the new details:
changed-to-host = The booking for your guest has changed. Here are the new details:

cancelled-subject = Booking cancelled
cancelled = You cancelled your booking.
cancelled-by-another = Your booking has been cancelled.
cancelled-to-guest = The booking for your visit has been cancelled.
cancelled-to-host = The booking for your guest has been cancelled.

no-show-subject = { $kind ->
    [room] Room released
    [parking] Parking space released
   *[desk] Desk released
}
no-show = { $kind ->
    [room] Your room was released because you did not check in on time.
    [parking] Your parking space was released because you did not check in on time.
   *[desk] Your desk was released because you did not check in on time.
}
no-show-to-guest = The booking for your visit was released because nobody checked in on time.
no-show-to-host = The booking for your guest was released because nobody checked in on time.

promoted-subject = Booked from waitlist
promoted = { $kind ->
    [room] A room from your waitlist became available and has been booked for you.
    [parking] A parking space from your waitlist became available and has been booked for you.
   *[desk] A desk from your waitlist became available and has been booked for you.
}

held-subject = { $kind ->
    [room] Confirm your room
    [parking] Confirm your parking space
   *[desk] Confirm your desk
}
held = { $kind ->
    [room] A room from your waitlist is on hold for you. Confirm it in My bookings before the time below.
    [parking] A parking space from your waitlist is on hold for you. Confirm it in My bookings before the time below.
   *[desk] A desk from your waitlist is on hold for you. Confirm it in My bookings before the time below.
}

hold-expired-subject = Hold expired
hold-expired = { $kind ->
    [room] Your hold on this room expired because it was not confirmed in time.
    [parking] Your hold on this parking space expired because it was not confirmed in time.
   *[desk] Your hold on this desk expired because it was not confirmed in time.
}

reminder-subject = Reminder
reminder = Your booking starts soon.

wait-ended-subject = Waitlist request ended
wait-ended-displaced = { $kind ->
    [room] The opening hours or floor plan changed, so the room or time you requested is no longer offered. You have been removed from the waitlist.
    [parking] The opening hours or floor plan changed, so the parking space or time you requested is no longer offered. You have been removed from the waitlist.
   *[desk] The opening hours or floor plan changed, so the desk or time you requested is no longer offered. You have been removed from the waitlist.
}
wait-ended = No place became available in time. You have been removed from the waitlist.

date = { $day } { $month ->
    [1] January
    [2] February
    [3] March
    [4] April
    [5] May
    [6] June
    [7] July
    [8] August
    [9] September
    [10] October
    [11] November
   *[12] December
} { $year }

## Emails with a token

password-reset-subject = Reset your { $brand } password
password-reset =
    We received a request to reset the password for your { $brand } account. Use this link within 1 hour to choose a new password:

    { $link }

    If you did not request this, you can ignore this email. Your password will not change.

email-verification-subject = Verify your email for { $brand }
email-verification =
    Please verify the email address for your { $brand } account. Use this link within 24 hours:

    { $link }

    If you do not have a { $brand } account, you can ignore this email.

## The test email

test-email-subject = Test email from Mesto
test-email = This is a test email from Mesto. Since it has arrived, the mail settings work. You need not reply.

## Buttons

password-reset-action = Choose a new password
email-verification-action = Verify your email

## A change of address

email-change-subject = Confirm your new email for { $brand }
email-change =
    We received a request to use this address for a { $brand } account. Use this link within 24 hours to confirm it:

    { $link }

    If you did not request this, do not use the link: it would give your address to somebody else's account.
email-change-action = Confirm the new address
address-changed-subject = The email of your { $brand } account has changed
address-changed =
    Your { $brand } account has a new email address, and this one no longer gets its emails. Sign in with the new address:

    { $link }

    If you did not expect this change, contact the staff of your space.
address-changed-action = Sign in

## Edits of the floor plan, and groups

unavailable-subject = Your booking cannot be used as planned
unavailable = Staff have made a change that affects this booking. It is not cancelled. Whoever made it can move or cancel it, and no deadline applies.
note-out-of-service = This place is out of service.
note-closed = The space is closed for some or all of this time.
changed-place = The place of this booking has a new name, or can be used again. The booking stands as follows:
time-kept-subject = Your calendar is updated
time-kept = The official time in this time zone has changed. The booking keeps its local time, and this email corrects your calendar:
time-lost-subject = The booking has another local time
time-lost = The official time in this time zone has changed, and the local time that was booked is no longer free. Please check the new time:
row-booked-for = Booked for
staff-time-lost-subject = A booking has another local time
staff-time-lost-action = See the booking
staff-time-lost = The official time in this time zone has changed, and a booking of { $place } could not keep its local time, which is no longer free. It now stands at { $when }. Please check that this suits the person who booked it.

    { $link }
group-booked-subject = Group booking confirmed
group-booked =
    You have booked { $place } for others: { $when }. See or cancel the group here:

    { $link }
group-booked-action = View the group

## An account's security

security-subject = { $brand }: { $what }
security =
    { $what }.{ $ended }

    If you did not expect this, contact the staff of your space at once. You can review your account here:

    { $link }
security-action = Review your account
security-changed = Your account was changed
security-password-changed = Your password was changed
security-password-set = Your password was changed by staff
security-password-removed = Your password was removed, because you signed in with a company account
security-factor-on = Two-factor authentication was turned on
security-factor-off = Two-factor authentication was turned off
security-factor-removed = Two-factor authentication was turned off by staff
security-ended-feed = Your calendar feed has ended: create a new link in your profile, and subscribe again.
security-ended-tokens = API tokens from before your address was verified have ended.
security-ended-factor = Two-factor authentication is off, because your address had not been verified. You can turn it on again.
security-ended-providers = Company accounts with a former address no longer sign you in.
suspended-subject = Your { $brand } account is suspended
suspended =
    Staff have suspended your account, so you cannot sign in or book. If you have questions, contact the staff of your space:

    { $link }
suspended-action = Open the site
wait-free-subject = Free now
wait-free = The place that you are waiting for is free, but you have another booking at that time. Move that booking if you want this place. It is not held for you.
wait-free-passed-over = The place that you are waiting for is free, but the waitlist could not book it for you as you had agreed. It is not held for you, and you stay on the waitlist.
open-bookings = View my bookings
open-move = Move my booking
wait-blocked-subject = Closed at that time
wait-blocked = Staff have closed the place that you are waiting for, for all or part of that time. You stay on the waitlist in case it opens again.
unavailable-running = Staff have closed this place while your booking is running. The booking is not cancelled. You can end it on its page, or move to another place.
wait-mostly-free-subject = Free for most of your time
wait-mostly-free = This place is free for most of the time that you are waiting for. Book it if that is enough; it is not held for you. You stay on the waitlist.
