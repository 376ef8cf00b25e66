# Titles and explanations of problems.

problem-malformed-json = Invalid request
problem-malformed-json-why = The request is not in the expected format.
problem-malformed-toml = Invalid request
problem-malformed-toml-why = The request is not in the expected format.
problem-invalid-query = Invalid link
problem-invalid-query-why = Part of the URL is not valid.
problem-invalid-header = Invalid request
problem-invalid-header-why = Part of the request is not valid.
problem-invalid-cursor = This page is no longer available
problem-invalid-cursor-why = Go back to the first page of the list.
problem-cursor-expired = The data has been restored since
problem-cursor-expired-why = Go back to the first page of the list.
problem-bad-request = Invalid request
problem-bad-request-why = The request is not in the expected format.
problem-invalid-fields = Please check your details
problem-invalid-fields-why = Some fields are missing or invalid.
problem-unauthenticated = Please sign in
problem-unauthenticated-why = You need to sign in to view this page.
problem-token-expired = Please sign in again
problem-token-expired-why = Your session has expired.
problem-bad-credentials = Sign-in failed
problem-bad-credentials-why = Incorrect email or password.
problem-second-factor-required = Enter your sign-in code
problem-second-factor-required-why = Enter the code from your authenticator app, or a recovery code.
problem-code-rejected = Invalid code
problem-code-rejected-why = This code is incorrect or has already been used. Wait for the next code and try again.
problem-insufficient-scope = Access denied
problem-insufficient-scope-why = This token doesn't have permission to do this.
problem-sign-in-too-old = Sign in again to continue
problem-sign-in-too-old-why = For security, this change needs a recent sign-in.
problem-guests-not-allowed = You can't book for guests here
problem-guests-not-allowed-why = Ask the front desk to book for your guest.
problem-email-unverified = Your email is not verified
problem-email-unverified-why = Request a verification email from your profile, then open the link in it.
problem-email-unverified-of-guest = This address is not verified
problem-email-unverified-of-guest-why = Somebody has registered this address without verifying it, so the account may not be its owner's. Ask them to verify it first. If the account waits to be admitted and you know whose it is, admit it on Today.
problem-mail-off = Email is turned off
problem-mail-off-why = This site sends no email, so it cannot send you a link. Ask an administrator for help.
problem-invitation-needed = Invitation required
problem-invitation-needed-why = You need an invitation to create an account.
problem-email-domain-refused = Email domain not allowed
problem-email-domain-refused-why = Use an email address from an approved organisation.
problem-invite-invalid = Invalid invitation
problem-invite-invalid-why = This invitation has been used, has expired or is for a different email address.
problem-second-factor-on = Two-factor authentication is already on
problem-second-factor-on-why = Turn it off first.
problem-token-invalid = This link is no longer valid
problem-token-invalid-why = It has been used, has expired or was replaced by a newer link.
problem-email-already-verified = Your email is already verified
problem-email-already-verified-why = You don't need to do anything else.
problem-session-unknown = Please sign in again
problem-session-unknown-why = Your session has ended.
problem-refresh-token-reused = Please sign in again
problem-refresh-token-reused-why = You were signed out for security reasons.
problem-form-refused = This form has expired
problem-form-refused-why = You signed in or out after opening it, or it was sent from another site.
problem-forbidden = Access denied
problem-forbidden-why = You don't have permission to do this.
problem-not-found = Page not found
problem-not-found-why = This page doesn't exist, or you don't have access to it.
problem-method-not-allowed = Page not available
problem-method-not-allowed-why = This page doesn't support that kind of request.
problem-request-timeout = Request timed out
problem-request-timeout-why = Your request took too long to reach us.
problem-payload-too-large = Request too large
problem-payload-too-large-why = The data you sent exceeds the size limit.
form-too-large = This form is too large to send
form-too-much-text = One of its fields holds far too much text: a form can carry { $size } kB in all. Go back, shorten the text, and send it again.
form-too-many-fields = Too much is filled in or selected: the limit of values in one form is { $max }. Go back, and send fewer at a time.
problem-uri-too-long = URL too long
problem-uri-too-long-why = Check the link and try again.
problem-unsupported-media-type = Invalid request
problem-unsupported-media-type-why = This page only accepts form submissions.
problem-header-too-large = Request too large
problem-header-too-large-why = The request headers are too long. Try clearing this site's cookies.
problem-space-closed = Closed for bookings
problem-space-closed-why = This space isn't accepting bookings right now.
problem-desk-inactive = Out of service
problem-desk-inactive-why = It can't be booked right now.
problem-stale-schedule = The schedule has changed
problem-stale-schedule-why = The opening hours or booking rules changed while you were booking. Check the times and try again.
problem-off-grid = Invalid start or end time
problem-off-grid-why = Choose times that match this space's time slots.
problem-outside-opening-hours = Outside opening hours
problem-outside-opening-hours-why = The space is closed for some or all of this time.
problem-closed = Closed on this date
problem-closed-why = Please choose another date.
problem-in-the-past = This time has passed
problem-in-the-past-why = Please choose a later start time.
problem-too-short-notice = Not enough notice
problem-too-short-notice-why = This space requires you to book further in advance.
problem-too-far-ahead = Too far in advance
problem-too-far-ahead-why = Booking for this date hasn't opened yet.
problem-too-long = Booking too long
problem-too-long-why = This is longer than a booking may be here. Choose a shorter time, or another zone.
problem-too-short = Booking too short
problem-too-short-why = { $slots ->
    [one] The minimum duration is 1 slot.
   *[other] The minimum duration is { $slots } slots.
}
problem-quota-exceeded = Booking limit reached
problem-quota-exceeded-why = { $kind ->
    [guests] The limit of upcoming bookings for guests is { $max }.
    [hours_per_month] { $max ->
        [one] Your plan includes 1 hour a month.
       *[other] Your plan includes { $max } hours a month.
    } This booking would exceed that.
    [hours_per_day] { $max ->
        [one] You can book up to 1 hour a day here.
       *[other] You can book up to { $max } hours a day here.
    }
    [room_hours_per_day] { $max ->
        [one] You can book up to 1 hour a day in all rooms together.
       *[other] You can book up to { $max } hours a day in all rooms together.
    }
    [hours_per_week] { $max ->
        [one] You can book up to 1 hour a week in this space.
       *[other] You can book up to { $max } hours a week in this space.
    }
   *[other] { $max ->
        [one] You can have 1 upcoming booking in this space. Cancel it or wait until it ends.
       *[other] You can have up to { $max } upcoming bookings in this space. Cancel one or wait until one ends.
    }
}
problem-quota-exceeded-of-guest = This member has reached their booking limit
problem-quota-exceeded-of-guest-why = { $kind ->
    [guests] The limit of upcoming bookings for guests is { $max }.
    [hours_per_month] Their plan's monthly hours ({ $max }) aren't enough for this booking.
    [hours_per_day] { $max ->
        [one] Each member can book up to 1 hour a day here.
       *[other] Each member can book up to { $max } hours a day here.
    }
    [room_hours_per_day] { $max ->
        [one] Each member can book up to 1 hour a day in all rooms together.
       *[other] Each member can book up to { $max } hours a day in all rooms together.
    }
    [hours_per_week] { $max ->
        [one] Each member can book up to 1 hour a week in this space.
       *[other] Each member can book up to { $max } hours a week in this space.
    }
   *[other] { $max ->
        [one] Each member can have 1 upcoming booking in this space.
       *[other] Each member can have up to { $max } upcoming bookings in this space.
    }
}
problem-no-membership = No membership on this day
problem-no-membership-why = Your membership is paused or has ended on this day. Ask the front desk.
problem-no-membership-of-guest-why = Their membership is paused or has ended on this day.
problem-not-in-plan = Not included in your plan
problem-not-in-plan-why = Your membership doesn't include this day, space, zone or type of desk.
problem-not-in-plan-of-guest = Not included in this member's plan
problem-not-in-plan-of-guest-why = Their membership doesn't include this day, space, zone or type of desk.
problem-desk-assigned = This desk is assigned to someone else
problem-desk-assigned-why = It can be booked only on days when its owner has released it.
problem-desk-not-assigned = This desk isn't assigned
problem-desk-not-assigned-why = Only an assigned desk can be released or taken back.
problem-plan-name-taken = This name is already in use
problem-plan-name-taken-why = Another plan uses it. Choose a different one.
problem-plan-in-use = This plan still has members
problem-plan-in-use-why = Give them another plan, or none, before you delete it.
problem-desk-blocked = This desk is blocked
problem-desk-blocked-why = { $reasons ->
    [0] It can't be booked at this time.
   *[other] It can't be booked at this time: { $reason }.
}
problem-slot-taken = This desk is no longer available
problem-slot-taken-why = { $others ->
    [0] Someone else has booked it for this time.
   *[other] Someone else has booked it for this time. Others are available.
}
problem-slot-taken-of-kind = { $kind ->
    [room] This room is no longer available
    [parking] This parking space is no longer available
   *[desk] This desk is no longer available
}
problem-desk-blocked-of-kind = { $kind ->
    [room] This room is blocked
    [parking] This parking space is blocked
   *[desk] This desk is blocked
}
problem-slot-taken-own = You've already booked this desk
problem-slot-taken-own-why = Your booking for this time is confirmed. You don't need to do anything else.
problem-slot-taken-own-of-guest = This member has already booked this desk
problem-slot-taken-own-of-guest-why = Their booking for this time is confirmed. You don't need to do anything else.
problem-buffer-required = Too close to another booking
problem-buffer-required-why = It needs a buffer of { $time } between different people's bookings.
problem-user-already-booked = You already have a booking at this time
problem-user-already-booked-why = You can book one desk, one room and one parking space at a time. Change or cancel your other booking first.
problem-user-already-booked-of-guest = This member already has a booking at this time
problem-user-already-booked-of-guest-why = Members can book one desk, one room and one parking space at a time. Change or cancel their other booking first.
problem-already-started = This booking has already started
problem-already-started-why = It can't be cancelled or start at another time. While it's in progress, you can extend it, leave early or change desks.
problem-not-running = This booking isn't in progress
problem-not-running-why = You can only leave early during a booking. To give up a later one, cancel it.
problem-too-late-to-cancel = Too late to cancel or change
problem-too-late-to-cancel-why = Bookings can be cancelled or changed up to { $time } before they start. Contact the front desk for help.
problem-booking-cancelled = This booking was cancelled
problem-booking-cancelled-why = It can no longer be changed. Please make a new booking.
problem-version-mismatch = This page is out of date
problem-version-mismatch-why = Someone made changes after you opened it, possibly you in another tab. Review them and try again.
problem-email-taken = This email is already registered
problem-email-taken-why = Sign in, or use a different email address.
problem-slug-taken = This URL slug is already in use
problem-slug-taken-why = Another space uses it. Choose a different one.
problem-name-taken = This name is already in use
problem-name-taken-why = Another hall in this space uses it. Choose a different one.
problem-label-taken = This desk label is already in use
problem-label-taken-why = Another desk in this hall uses it. Choose a different one.
problem-zone-in-use = This zone still has desks
problem-zone-in-use-why = Move its desks to another zone first.
problem-bookings-in-the-way = Conflicting bookings
problem-bookings-in-the-way-why = This change conflicts with existing bookings.
problem-bookings-ahead = There are bookings ahead
problem-bookings-ahead-why = Nothing has been removed. If you continue, bookings that haven't started are cancelled. Those in progress run to their end.
problem-archived = Archived
problem-archived-why = This space, hall or desk is archived, or an archived one has this name. Restore it on the space's page first.
problem-full = Limit reached
problem-full-why = { $kind ->
    [attendees] A meeting can have up to { $max } attendees, including those you removed.
    [series_bookings] A series can have up to { $max } bookings, including cancelled ones. Start a new series.
    [series_gaps] A series can skip up to { $max } dates. End it, and start a new one after the break.
    [series_parts] A series can have up to { $max } sections with their own time, place or details. Start a new series.
    [rolling_series] One person can have up to { $max } ongoing series. End one first.
    [stacked_series] One person can have up to { $max } ongoing series in the same place at the same time. End one first.
    [passes] A member can have up to { $max } passes that are not used up or expired. Remove some, and give one larger pass instead.
    [changed_bookings] One step can cancel or change up to { $max } bookings. Cancel some of them first.
   *[other] The maximum is { $max }.
}
problem-idempotency-key-reused = This form was already submitted
problem-idempotency-key-reused-why = Reload the page and try again.
problem-bad-command = Invalid request
problem-bad-command-why = The request contains conflicting details.
problem-already-initialized = Already set up
problem-already-initialized-why = The cluster can only be set up once.
problem-not-initialized = Not set up yet
problem-not-initialized-why = An operator needs to finish setting up this server.
problem-upgrade-pending = Not available yet
problem-upgrade-pending-why = This will be available once a system upgrade finishes. Try again later or, if you entered a long text, shorten it.
problem-cluster-refused = This action isn't possible right now
problem-cluster-refused-why = Ask your operator for details.
problem-too-many-attempts = Too many attempts
problem-too-many-attempts-why = For security, please wait { $wait } before trying again.
problem-overloaded = The server is busy
problem-overloaded-why = Please try again in a moment.
problem-no-leader = Reconnecting…
problem-no-leader-why = The service is briefly unavailable. This usually takes about a second, and this page will retry automatically.
problem-outcome-unknown = No response from the server
problem-outcome-unknown-why = The server stopped responding while processing your request.
problem-too-stale = Couldn't load the latest data
problem-too-stale-why = This server may be out of date. Please try again.
problem-index-not-reached = Still updating
problem-index-not-reached-why = The latest changes haven't reached this server yet. Please try again.
problem-held = Booking is paused
problem-held-why = For now, nothing can be booked or changed, and nobody can sign in. Please try again later, or ask the staff.
problem-unavailable = Server unavailable
problem-unavailable-why = This server isn't taking requests right now. Please try again, and tell the staff if it lasts.
problem-timed-out = Request timed out
problem-timed-out-why = The server took too long to respond.
problem-internal = Something went wrong
problem-internal-why = We've recorded the error. Please try again. If it keeps happening, give the front desk the reference below.
problem-check-in-off = No check-in needed
problem-check-in-off-why = This space doesn't use check-in.
problem-check-in-too-early = Too early to check in
problem-check-in-too-early-why = Check-in opens shortly before the booking starts.
problem-check-in-too-late = Too late to check in
problem-check-in-too-late-why = Check-in has closed and the desk has been released.
problem-wrong-desk-code = This code doesn't match the desk
problem-wrong-desk-code-why = Scan the QR code on the desk again.
problem-no-booking-here = You have no booking at this desk today
problem-no-booking-here-why = Check My bookings to find your desk.
problem-catching-up = One moment
problem-catching-up-why = We're updating bookings. Please try again.
problem-slot-free = A desk is available
problem-slot-free-why = You can book it now without joining the waitlist.
problem-already-waiting = You're already on this waitlist
problem-already-waiting-why = You have the same request for this time under My bookings → Waitlist. To change it, leave the waitlist first.
problem-nothing-held = No desk is on hold for you
problem-nothing-held-why = The hold has expired or was already confirmed.
problem-conflicts = Nothing has been booked yet
problem-conflicts-why = At least one of these bookings has a conflict, so none were made.
problem-already-in-request = Each desk needs a different person
problem-already-in-request-why = The same desk or person is listed twice for the same time.
problem-other-space = These desks are in different spaces
problem-other-space-why = Desks booked together must be in the same space.
problem-webhook-off = This webhook is disabled
problem-webhook-off-why = Enable it first.
