# Find a desk.

find-title = Find a desk
find-summary = { $free } of { $all } available
desk-kind-find = { $kind ->
    [room] Find a room
    [parking] Find parking
   *[desk] Find a desk
}
people-name = Name or part of it
people-none = Nobody is listed for this day and name.
people-why = This list shows only members who have chosen to appear on the plan. You can choose this in your profile:
sit-near = Sit nearby
end-day = End date
same-day = Same day
zone-any = All zones
more-filters = Filters
plan-zoom = Zoom in
desk-card = Selected desk
pick-title = { $kind ->
    [room] Select a room
    [parking] Select a parking space
   *[desk] Select a desk
}
free-times = Available
free-never = Not available on this date
free-not-yet = Not open for booking yet
not-yet = { $count ->
    [0] Booking for this date opens on { $date } (same-day booking only).
    [one] Booking for this date opens on { $date } (1 day in advance).
   *[other] Booking for this date opens on { $date } ({ $count } days in advance).
}
sign-in-to-book = Sign in to book
shut-title = Closed on this date
shut-because = The space is closed: { $reason }.
shut-next = Go to next open day
moving-banner = You're changing your booking: { $desk }, { $when }. You keep it until the change is confirmed.
moving-banner-of-guest = You're changing a member's booking: { $desk }, { $when }. They keep it until the change is confirmed.
moving-leave = Keep current booking
any-desk = Book any free desk
any-desk-none = No desk is free for all of this time. Try a shorter one.
strip-today = Today
strip-booked = You have a booking
strip-other = Another date
card-book = Book { $when }
card-move = Move to { $when }
card-uses = { $source ->
    [team] Uses { $amount } of your team's allowance
    [pass] Uses { $amount } of your pass
   *[plan] Uses { $amount } of your plan
}
desk-outside-plan = Not in your plan, or kept for a team.
find-too-short = The shortest booking here is { $time }.
find-too-long = The longest booking here is { $time }.
find-already-booked = You already have a booking at this time.
find-own = Your booking on this day: { $desk }, { $when }
find-own-then = You have { $desk } at this time: { $when }
find-day-over = It's too late to book for this day.
find-for-team = Book for a team member
any-desk-late = That time can no longer be booked. Check the new time and try again.
