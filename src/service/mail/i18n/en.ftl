# The texts of emails.

## Booking emails

greeting = Hello,
greeting-by-name = Hello { $name },
row-desk = Desk
row-title = Title
row-guest = Guest
row-hall = Hall
row-time = Time
row-held-until = Held until
row-reason = Reason
open-booking = View booking
footer = This is an automated email from Mesto. You can manage notifications in your profile.
footer-to-guest = You get this email because you were named as a guest. If you expect no visit, you can ignore it.

booked-subject = Booking confirmed
booked = Your booking is confirmed.
booked-by-another = A desk has been booked for you.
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

no-show-subject = Desk released
no-show = Your desk was released because you did not check in on time.

promoted-subject = Booked from waitlist
promoted = A desk from your waitlist became available and has been booked for you.

held-subject = Confirm your desk
held = A desk from your waitlist is on hold for you. Confirm it in My bookings before the time below.

hold-expired-subject = Hold expired
hold-expired = Your hold on this desk expired because it was not confirmed in time.

reminder-subject = Reminder
reminder = Your booking starts soon.

wait-ended-subject = Waitlist request ended
wait-ended-displaced = The opening hours or floor plan changed, so the desk or time you requested is no longer offered. You have been removed from the waitlist.
wait-ended = No desk became available before your requested start time. You have been removed from the waitlist.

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

password-reset-subject = Reset your Mesto password
password-reset =
    We received a request to reset the password for your Mesto account. Use this link within 1 hour to choose a new password:

    { $link }

    If you did not request this, you can ignore this email. Your password will not change.

email-verification-subject = Verify your email for Mesto
email-verification =
    Please verify the email address for your Mesto account. Use this link within 24 hours:

    { $link }

    If you do not have a Mesto account, you can ignore this email.
