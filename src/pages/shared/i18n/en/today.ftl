# The front desk's page for today.

state-free = Available
today-held = On hold
today-ended = Ended
today-search = Search by name, email or desk
today-nobody = There are no bookings on this day.
today-no-match = Nobody on this day matches this search.
today-search-all-days = Search all days
today-incomplete = There is too much activity today to show everything. See Bookings for the full list.
today-arrived-at = Arrived at { $time }
today-held-until = held until { $time }
today-check-in-by = Check in by { $time }
today-search-short = Name, email or desk
today-add = Add
today-requests = { $count ->
        [one] { $count } request
       *[other] { $count } requests
    }
today-arrivals = Arrivals
today-next = Coming next
today-none-expected = Nobody else is expected.
today-none-arrived = Nobody is checked in.
today-none-ended = No booking has ended yet.
today-check-in-short = Check in
today-visitor = Visitor
today-to-see = to see { $host }
today-due-at = due at { $time }
today-open-booking = Booking
today-open-member = Profile
walk-in-until = Until
walk-in-longest = As long as possible
walk-in-seat = Seat guest
walk-in-full = No desk is available now.
today-assigned = Assigned
today-others = Members without a booking
today-show-all = Show all { $count }
visitor-checked-in = { $name } checked in.
request-decide = Decide
