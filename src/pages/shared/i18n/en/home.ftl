# The home page.

start-title = Home
hero = A desk with your name on it.
hero-why = See which desks are available right now and book one in two clicks, even on the go. No double bookings.
just-look = Browse desks
hello = Hello, { $name }
nothing-next = No upcoming bookings
nothing-next-why = Choose a suggested desk or open the floor plan.
all-upcoming = View all { $count } bookings
usual = Your usual desk
same-as-last = Same as last time
working-week = Monday to Friday
next-week = Next week
offer-booked = You already have a booking for the rest of that day.
to-plan = View floor plan
free-count = { $count ->
    [0] no desks available
    [one] 1 desk available
   *[other] { $count } desks available
}
done-erased = Your account has been deleted.
