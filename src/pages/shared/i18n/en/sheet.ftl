# The booking sheet and the waitlist.

instead-of = Replaces
guest-book = Book for a guest
guest-ends-first = The end must be after the start.
waitlist = Waitlist
waitlist-empty = You're not on any waitlist. If a desk is booked, you can join its waitlist.
wait-why = First come, first served: a place that becomes available goes to the first person on the waitlist.
wait-which = Preference
wait-desk = { $kind ->
    [room] Room { $desk }
    [parking] Parking space { $desk }
   *[desk] Desk { $desk }
}
wait-any = { $kind ->
    [room] Any room in { $place }
    [parking] Any parking space in { $place }
   *[desk] Any desk in { $place }
}
wait-how = When it becomes available
wait-book = Book it automatically
wait-hold = Hold it for 15 minutes so I can confirm
wait-will-book = will be booked automatically
wait-will-hold = will be held for 15 minutes
wait-place = { $count ->
    [1] You're next
   *[other] Number { $count } on the waitlist
}
wait-held = { $desk } is held for you until { $time }
wait-held-of-guest = { $desk } is held until { $time }
wait-confirm = Confirm
wait-leave = Leave waitlist
series-every = Repeat
series-every-week = Every week
series-every-fortnight = Every 2 weeks
series-every-day = Every day the space is open
series-weekdays = Repeat on
series-free-then = available instead: { $desks }
hold-over = This offer has ended. Look for a free place, or join the waitlist again.
series-every-month = Every month, on this date
series-every-month-weekday = Every month, on this weekday
series-change-confirm = Change these dates
done-series-changed = Bookings changed
approval-again = More time or another room needs approval. Until staff decide, and if they decline, your booking stays as it is.
day-nothing-free = Nothing is available on this day. Choose another one.
sheet-for = For
sheet-for-me = For me
sheet-for-member = For a member
sheet-for-guest = For a guest
sheet-for-customer = For an outside customer
override-book = Book anyway, outside the hours or limits
override-record = Record it even if the space was closed
override-ahead = You override these rules: { $rules }
override-done = Staff made an exception: { $rules }
series-every-once = Does not repeat
notice-made = Booked: { $desk }, { $when }
notice-requested = Requested: { $desk }, { $when }
notice-moved = Changed: { $desk }, { $when }
series-scope = Applies to
series-scope-one = This date
series-scope-later = This and later dates
sheet-title = { $kind ->
    [room] Book a room
    [parking] Book a parking space
   *[desk] Book a desk
}
sheet-title-change = Change booking
sheet-add-title = Add a title
sheet-add-agenda = Add an agenda or video link
sheet-agenda = Agenda or video link
sheet-silent-agenda = Don’t email the new agenda
sheet-second-time = { $time } (the second time)
sheet-date-range = Choose a date from { $first } to { $last }.
sheet-local-time = { $city } time
sheet-about-room = About this room
sheet-not-free = Not available at this time
sheet-free-at = free { $times }
sheet-at-least = Bookings here last at least { $time }.
sheet-at-most = Bookings here last at most { $time }.
sheet-open-until = The last date that can be booked now is { $date }.
sheet-seats = { $count ->
    [one] { $desk } has { $count } seat, and the organiser takes one.
   *[other] { $desk } has { $count } seats, and the organiser takes one.
}
sheet-shorten = Shorten to { $when }
sheet-every-weekday = { $weekday ->
    [mon] Every Monday
    [tue] Every Tuesday
    [wed] Every Wednesday
    [thu] Every Thursday
    [fri] Every Friday
    [sat] Every Saturday
   *[sun] Every Sunday
}
sheet-more-weekdays = More weekdays
sheet-until = Until
sheet-until-too-many = A repeating booking has at most { $max } dates, so this one can last until { $date }.
sheet-until-too-far = Choose an end no later than { $date }.
sheet-until-no-date = No date falls between { $date } and this end. Choose a later one.
sheet-skipped-date = { $date } is skipped:
sheet-skipped-dates = { $dates } are skipped:
sheet-skipped-range = { $count } dates from { $first } to { $last } are skipped:
sheet-skip-taken = { $desk } is already booked { $time }.
sheet-people = People
sheet-people-label = People to invite
sheet-people-add = Add a name or email
sheet-people-add-button = Add
sheet-people-nobody = Nobody found among those who show their name. Type an email address to invite anybody.
sheet-invited = Invitations: { $count } of { $all }
sheet-check-people = Nothing is saved yet. Not everybody would get a full invitation: check the people below, then press the button again.
sheet-withheld-unverified = Until the organiser's email address is verified, only members are emailed, and without text that has a link, an address or a phone number.
sheet-guest-unverified = Your guest gets an email only once your own address is verified.
sheet-verify-sent = We have sent a link to { $email }. Open it, then continue here.
sheet-withheld-no-plan = Without a membership plan or a team, invitations to people from outside have no title, agenda or link. Send them those yourself.
chip-emailed = gets an invitation
chip-invited = invited
chip-host = organiser
chip-no-address = not invited: no address
chip-mail-off = no email: not set up here
chip-over-limit = may get no email: daily limit
chip-without-title = invited without the title
chip-without-agenda = invited without the agenda or link
chip-without-both = invited without the title, agenda or link
chip-remove = Remove { $name }
sheet-check = Check availability
sheet-book = Book
sheet-book-when = Book { $when }
sheet-book-dates = { $count ->
    [one] Book { $count } date
   *[other] Book { $count } dates
}
sheet-request = Request
sheet-request-when = Request { $when }
sheet-request-dates = { $count ->
    [one] Request { $count } date
   *[other] Request { $count } dates
}
sheet-save = Save
sheet-move-when = Change to { $when }
notice-made-dates = { $count ->
    [one] Booked { $count } date: { $desk }, { $when }
   *[other] Booked { $count } dates: { $desk }, from { $when }
}
notice-requested-dates = { $count ->
    [one] Requested { $count } date: { $desk }, { $when }
   *[other] Requested { $count } dates: { $desk }, from { $when }
}
field-not-waitable = You can wait only for a single booking of your own.
js-not-booked = Closed without saving.
js-reopen = Reopen
chip-unverified = may get no email
sheet-without-details = Until then it works without a title, an agenda and people.
sheet-save-dates = { $count ->
    [one] Save { $count } date
   *[other] Save { $count } dates
}
wait-move = If I have booked another place by then, move that booking here
wait-will-move = your other booking will be moved here
wait-will-tell = you have another booking then, so you will only get an email
wait-will-tell-no-mail = you have another booking then, so it will not be booked for you
wait-over = You are no longer on this waitlist.
wait-closed = Closed at this time. You stay on the list in case it opens again.
sheet-rolls-on = Later dates are booked as they open, with no end.
sheet-rolls-until = Later dates are booked as they open, until { $date }.
sheet-rolls-overage = They may go beyond the allowance too.
sheet-no-end-hint = For a series without an end, clear its last day.
field-silent-several-dates = An agenda for several dates is always emailed. Clear this box, or choose “This date”.
