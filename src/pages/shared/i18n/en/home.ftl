# The home page.

start-title = Home
hero = A desk with your name on it.
hero-why = See which desks are available right now and book one in two clicks, even on the go. No double bookings.
just-look = Browse desks
hello = Hello, { $name }
all-upcoming = View all { $count } bookings
usual = Your usual desk
to-plan = View floor plan
free-count = { $count ->
    [0] no desks available
    [one] 1 desk available
   *[other] { $count } desks available
}
done-erased = Your account has been deleted.

## Today

home-book-today = Book for today
home-book-tomorrow = Book for tomorrow
home-nothing-today = Nothing booked
home-suggestion = You could take { $desk }, { $time }.
home-assigned = Assigned to you
home-checked-in = Checked in
home-rooms = Book a room

## Lists of dates, such as "3, 4 and 9 March"

dates-day = { $day }
dates-with-month = { $day } { $month }
dates-with-month-american = { $month } { $day }
dates-and = { $others } and { $last }

## The planner

planner-title = Plan your week
planner-hint = Tap the days you need
planner-earlier = Earlier weeks
planner-later = Later weeks
planner-time = Time
planner-usual = your usual
planner-yours = Yours
planner-key-closed = Closed
# These two stand inside a day, which has room for about six letters.
planner-closed = Closed
planner-full = Full
planner-on = { $dates }: { $what }
planner-window = You can book until { $date }.
planner-over = This time has passed.
planner-closed-because = Closed: { $reason }.
planner-not-yet = This day cannot be booked yet.
planner-full-why = No desk is free at this time.
planner-too-many = The limit is { $max } days at once.
planner-check = Check availability
planner-free = { $count ->
    [1] { $desk } is free on that day.
    [2] { $desk } is free on both days.
   *[other] { $desk } is free on all { $count } days.
}
planner-free-else = { $count ->
    [one] { $desk } is free on the other day.
   *[other] { $desk } is free on the other { $count } days.
}
planner-other-desk = { $date }: { $desk } is not available, so you get { $other }.
planner-other-time = { $date }: you get { $time }.
planner-skipped = Skips { $dates }. { $why }
planner-total = { $time } in total
planner-book = Book { $dates }
planner-request = Request { $dates }
planner-book-ticked = Book the selected days
planner-no-days = Choose at least one day.
planner-review = Not booked yet. Check the details, then book.
planner-desk-on = { $desk } on { $dates }
planner-booked = Booked: { $what }.
planner-requested = Requested: { $what }.
planner-not-booked = Not booked: { $dates }. { $why }
planner-undo-too-late = Still booked: { $dates }. It is too late to undo that, but you can cancel as the rules allow.
