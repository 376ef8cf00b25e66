# The pages for members, in English.

## Around every page
about = Book a desk in a coworking space: live floor plan, two clicks, no double bookings.
brand-label = Mesto home
nav-label = Main
nav-find = Find a desk
nav-bookings = My bookings
nav-profile = Profile
nav-admin = Manage
nav-sign-in = Sign in
skip = Skip to content
language = Language
theme = Theme
theme-auto = System
theme-light = Light
theme-dark = Dark
foot = no double bookings
stale = Reconnecting… This page may be slightly out of date, and booking is paused for a moment. It will refresh automatically.
again = Try again
back = Back
to-start = Go home
more = Show more
save = Save

## What scripts say
js-sending = One moment…
js-no-answer = Still trying. You won't be booked twice.
js-no-leader = Reconnecting… We'll retry your request automatically.
js-waited = Sorry for the wait.
js-gave-up = The server isn't responding. It's safe to try again: your request won't be processed twice.
js-offline = You're offline. We'll continue when you reconnect.
js-online = You're back online.
js-changed = { "{" }desk{ "}" }: { "{" }state{ "}" }
js-live = Live
js-not-live = Reconnecting…

## Start
next = Upcoming bookings
all-day = All day

## Finding a desk
desk-kind-none = { $kind ->
    [room] No rooms available
    [parking] No parking available
   *[desk] No desks available
}
no-spaces = No spaces yet. An administrator needs to create one.
sign-in-to-see = Some spaces are visible only to members. Sign in to see them.
verify-to-see = Some spaces are visible only to members with a verified email address.
people = Who's in
filter-unknown = Unknown filters were ignored:
filter-unknown-value = { $name } “{ $value }”
date = Date
from = From
to = To
zone = Zone
features = Amenities
desk-kind = Type
desk-kinds-all = All
desk-kinds = { $kind ->
    [room] Rooms
    [parking] Parking
   *[desk] Desks
}
desk-kind-name = { $kind ->
    [room] Room
    [parking] Parking space
   *[desk] Desk
}
capacity = { $count ->
    [one] 1 person
   *[other] { $count } people
}
show = Apply
halls = Halls
shapes = View
shape-plan = Floor plan
shape-table = List
shape-timeline = Calendar
day-before = Previous day
day-after = Next day
plan-label = Floor plan of { $hall }
picture-label = Desk location on the floor plan
book = Book
desk = Desk
state = Status
action = Action
state-mine = Yours
state-present = Current desk
state-partly = Partly available
state-taken = Booked
state-blocked = Blocked
state-over = Past
state-shut = Closed
state-early = Not open yet
shut-why = The space is closed.
timeline-more = { $count ->
    [one] 1 more desk is not shown. Filter by zone or amenity.
   *[other] { $count } more desks are not shown. Filter by zone or amenity.
}
go-on = Continue
feature-monitor = Monitor
feature-standing = Standing desk
feature-window = Window
feature-lamp = Lamp
feature-whiteboard = Whiteboard
feature-quiet = Quiet
feature-phone = Phone
feature-charger = EV charger
feature-dock = Docking station

## Booking
when = When
has = Amenities
where = Where
check-in = Check in
check-in-here = Check in
check-in-here-of-guest = Check in member
check-in-by = Check in by { $time }, or the booking will be released.
check-in-opens = Check-in opens at { $time }.
scan-free = Available now.
scan-until = Book until
scan-book = Book and check in
scan-elsewhere = You're booked at { $desk } now.
checked-in = You're checked in.
checked-in-of-guest = Checked in.
released = { $kind ->
    [room] The room was released because no one checked in on time.
    [parking] The parking space was released because no one checked in on time.
   *[desk] The desk was released because no one checked in on time.
}
another-desk = { $kind ->
    [room] Choose another room
    [parking] Choose another parking space
   *[desk] Choose another desk
}
alternatives = Available nearby at this time
title = Title
done-titled = Title saved
guest = Guest
host = Host
guest-name = Guest's name
guest-email = Guest's email (optional)
guest-erased = Name erased
guest-not-emailed = No email was sent about the booking as it is now, so tell your guest yourself.
see-that-booking = View booking
move = Change booking
move-here = Move here
extend-to = Extend to { $time }
change-desk = { $kind ->
        [room] Change room or end time
       *[other] Change desk or end time
    }
cancel = Cancel
cancel-free = Cancel at no charge
restore-booking = Restore booking
booking-title = { $kind ->
    [room] Room { $desk }
    [parking] Parking space { $desk }
   *[desk] Desk { $desk }
}
all-bookings = View my bookings
booking-more = More
done-here = Welcome! You're checked in.
done-here-of-guest = Checked in.
done-walked-in = Booked, and you're checked in. Welcome!
done-booked = Booking confirmed
done-booked-of-guest = Member's booking confirmed
done-moved = Booking changed
done-ended = Booking ended. It counts until { $time }: { $length } in all.
done-cancelled = Booking cancelled
done-cancelled-of-guest = Member's booking cancelled
done-back = Booking restored
done-back-of-guest = Member's booking restored
done-waited = Sorry for the wait.
status-active = Booked
status-held = Awaiting confirmation
status-now = Now
status-past = Past
status-cancelled = Cancelled
show-upcoming = Upcoming
show-active = Upcoming
show-past = Past
show-cancelled = Cancelled
show-all = All
none-upcoming = You have no upcoming bookings.
none-there = Nothing to show.

## Waitlist
wait-title = Join waitlist
wait-join = Join waitlist
wait-give-back = Decline
done-joined = You're on the waitlist.
done-left = You've left the waitlist.
show-waiting = Waitlist

## Group bookings
together = Group booking
together-seats = Desks
together-near = Available desks near each other
together-none = { $count ->
    [one] No desks are available at this time.
   *[other] No hall has { $count } desks available at this time. Try another time or fewer desks.
}
together-take = Select
together-pick = Or choose desks yourself
together-who = Assign desks
together-who-why = Enter each person's name or email, and leave your own desk blank. Names find those who have agreed to be shown. If any desk can't be booked, none are.
together-email = The person at { $desk }
together-self = You
together-instead = Replace desk { $desk }
together-book = { $count ->
    [one] Book 1 desk
   *[other] Book { $count } desks
}
conflict-of-another = This person has another booking at this time, has reached a booking limit, or would have to pay.
group = Group booking
group-size = { $count ->
    [one] 1 desk
   *[other] { $count } desks booked together
}
group-cancel = { $count ->
    [one] Cancel booking
   *[other] Cancel all { $count } bookings
}
seat-own = your desk
seat-others = another member
done-group-booked = Group booking confirmed
done-group-cancelled = Group booking cancelled

## Recurring bookings
series = Recurring booking
series-title = Repeat booking
series-weekly = { $count ->
    [1] Every week on { $days }
   *[other] Every { $count } weeks on { $days }
}
series-daily = { $count ->
    [1] Every day
   *[other] Every { $count } days
}
series-daily-on = { $count ->
    [1] Every { $days }
   *[other] Every { $count } days, on { $days }
}
series-more = { $count ->
    [one] 1 more in this series
   *[other] { $count } more in this series
}
series-cancel = { $count ->
    [one] Cancel upcoming booking
   *[other] Cancel all { $count } upcoming bookings
}
series-cancel-from = Cancel this and following bookings
done-series-booked = Bookings confirmed
done-series-cancelled = Bookings cancelled

## Accounts
sign-in = Sign in
register = Create account
email = Email
password = Password
code = Code
invite = Invitation code
letters = Emails
email-verify = Verify email
name = Name
profile-you = Personal details
privacy = Privacy
calendar = Calendar
calendar-open = Create calendar link
calendar-close = Disable link
calendar-address = Your calendar link
scope-read = View everything you can view
scope-book = Create, change and cancel bookings, and release assigned desks
scope-admin-read = View what you manage, without door codes, and change nothing
membership = Membership
membership-no-plan = No plan
membership-no-plan-why = You can book wherever the rules of a space allow.
membership-left = Limit for { $month }: you can book { $left } more, of { $total }.
membership-spaces = Spaces
membership-zones = Zones
membership-kinds = Types
membership-hours = Hours per month
membership-all = All
membership-none = None
membership-unlimited = Unlimited
membership-desks = Desks
membership-rooms = Rooms
membership-parking = Parking
assigned-desk = Your desk: { $desk }, { $space }
release = Release desk
release-why = Release your desk while you're away, so that others can book it. Your own bookings are kept.
release-from = First day
release-until = Last day
release-past = Choose today or a later day.
release-too-far = This date is too far away. Check the year.
release-done = Desk released
release-tag = Released
take-back = Take back
take-back-days = Take back these days
take-back-done = The desk is reserved for you again

topic-booked = A booking is confirmed
topic-changed = A booking is changed
topic-cancelled = A booking is cancelled
topic-no-show = A desk is released after a missed check-in
topic-promoted = A desk is booked from the waitlist
topic-held = A waitlist desk is on hold
topic-hold-expired = A hold expires
topic-reminder = A booking starts soon
topic-wait-ended = A waitlist request ends without a desk
erase = Delete account

## Offline
offline-title = No connection
offline-why = You're offline or the server can't be reached. This page will reload automatically when the connection is back.

## What went wrong
outcome-not-applied = Nothing was changed.
outcome-unknown = We couldn't confirm whether your request went through. It's safe to try again: it won't be processed twice.
request-id = Support reference:
account-limit = Too many changes in a short time
account-limit-why = Please wait { $wait } and try again. You can still cancel, check in, and make a single booking without details.

## One tap, and what fits an allowance

own-desk-waits = { $desk } is yours, with no need to book.

## Terms, and changes that others make

extend = Extend
terms-cancel = You can cancel or change a booking up to { $time } before it starts.
terms-binding = You won't be able to cancel or move this booking: the cancellation deadline is { $time } before the start.
terms-check-in = Check in within { $time } of the start, or the booking is released.
deadline-ahead = You can cancel or change it until { $time }.
deadline-passed = The cancellation deadline was { $time }. Contact the front desk for help.
unavailable-out-of-service = Out of service
unavailable-closed = Closed at this time
unavailable-why = This changed after the booking was made, so no cancellation deadline applies. Move it or cancel it.
done-promoted = You were on the waitlist, so { $desk } is now booked for you: { $when }
done-held = You were on the waitlist, so { $desk } is now held for you: { $when }
groups-for-others = Booked for others
seat-moved = moved, and no longer part of the group

## Links and forms that no longer work as they are

input-kept-as = Your input is kept. You are now signed in as { $name }, and can send it again.
input-kept-sign-in = Your input is kept. Sign in in a new tab, come back here, and send it again.
input-send = Send again
scan-refused = You have no booking here, and cannot take this place now.
end-now = End now
end-confirm = End booking
end-frees-now = The place is free for others at once. The booking counts until { $time }: { $length } in all.
end-frees-later = The place is free for others from { $time }. The booking counts until then: { $length } in all.
end-over = This booking has already ended.
charged-time = Counts as { $time } ({ $length })
late-check-in = Book again and check in
late-still-free = The check-in was missed, but the place is still free.
late-taken = The check-in was missed, and somebody else has the place now.
late-refused = The check-in was missed, and the place cannot be booked again: { $why }
end-frees-for-waitlist = The place goes back to the waitlist and the front desk at once. The booking counts until { $time }: { $length } in all.
