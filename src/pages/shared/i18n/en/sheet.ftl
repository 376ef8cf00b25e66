# The booking sheet and the waitlist.

confirm-title = { $kind ->
    [room] Book this room?
    [parking] Book this parking space?
   *[desk] Book this desk?
}
confirm-move-title = Change your booking?
confirm-move-title-of-guest = Change this booking?
book-confirm = Confirm booking
move-confirm = Confirm change
instead-of = Replaces
guest-book = Book for a guest
guest-ends-first = The end must be after the start.
book-instead = Book { $desk }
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
series-until = End date
series-until-hint = Up to { $max } dates. If any date can't be booked, none will be.
series-book = Book all dates
series-without = Book remaining dates
series-free-then = available instead: { $desks }
book-what-fits = Book { $when } instead
series-total = Up to { $count ->
        [one] { $count } booking
       *[other] { $count } bookings
    }, { $time } in all.
series-left = You can book at most { $time } more in that month, including any overage.
hold-over = This offer has ended. Look for a free place, or join the waitlist again.
move-instead = Move to { $desk }
series-every-month = Every month, on this date
series-every-month-weekday = Every month, on this weekday
series-change-confirm = Change these dates
done-series-changed = Bookings changed
approval-again = More time or another room needs approval. Until staff decide, and if they decline, your booking stays as it is.
request-confirm-booking = Request
day-nothing-free = Nothing is available on this day. Choose another one.
sheet-for = For
sheet-for-me = Me
sheet-for-member = A member
sheet-for-guest = A guest
sheet-more = Title, repeat and more
sheet-more-change = Title and more
sheet-change-place = Change time or place
sheet-except = Not on: { $dates }.
series-every-once = Once
notice-made = Booked: { $desk }, { $when }
notice-requested = Requested: { $desk }, { $when }
notice-moved = Changed: { $desk }, { $when }
series-scope = Applies to
series-scope-one = This date
series-scope-later = This and later dates
