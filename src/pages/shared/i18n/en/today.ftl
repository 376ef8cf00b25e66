# The front desk's page for today.

state-free = Available
today-held = On hold
today-ended = Ended
today-search = Search by name, email or desk
today-nobody = There are no bookings on this day.
today-no-match = No booking on this day matches this search.
today-incomplete = There is too much activity today to show everything. See Bookings for the full list.
today-arrived-at = Arrived at { $time }
today-held-until = Held until { $time }
today-check-in-by = Check in by { $time }
walk-in-until = Until
walk-in-longest = As long as possible
walk-in-seat = Seat guest
walk-in-full = No desk is available now.
today-assigned = Assigned
today-others = Members without a booking
today-show-all = Show all { $count }
visitors-more = More: { $count }. Search to find them.
visitor-checked-in = { $name } checked in.
request-decide = Decide
