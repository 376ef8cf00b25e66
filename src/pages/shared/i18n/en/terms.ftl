## The review of a change of terms

review-nothing-saved = Review · nothing is saved yet
review-save = { $count ->
        [0] Save this change
        [one] Save and cancel { $count } booking
       *[other] Save and cancel { $count } bookings
    }
review-stale = Something has changed since you saw this review, so nothing was saved. Check it again.
review-again = Review again
review-before = Before
review-after = After
review-dates = Dates
review-months = { $first } to { $last }, each month
review-months-from = { $first } and every later month
review-month-count = { $count ->
        [one] { $count } month
       *[other] { $count } months
    }
review-no-line = none
review-correction = { $line }, correction of { $month }
review-no-other-month = No other month changes.
review-no-month = No statement changes.
review-new = New
review-all-names = All names
review-and-more = and { $count } more
review-more-payers = Further payers whose lines change: { $count }. To see them all, make the change in smaller parts.
review-unlimited = Can book for free and without any limit { $dates }.
review-unlimited-why = Without a plan, nothing limits a member's bookings. A default plan covers everyone who has none of their own, staff included.
review-over-limit = The bookings of { $month } exceed an allowance that permits no overage. They stay, and count as overage.
review-desk-without-plan = From { $date } they have no plan, but { $desk } stays theirs and is invoiced.
review-cancelled = { $count ->
        [one] { $count } booking
       *[other] { $count } bookings
    } will be cancelled
review-uncovered = { $count ->
        [one] { $count } booking is
       *[other] { $count } bookings are
    } left without cover
review-uncovered-why = The new terms would not allow these, but they are not cancelled. They are free unless a line above charges them.
review-restored = { $count ->
        [one] { $count } booking
       *[other] { $count } bookings
    } will be restored
review-booked = { $count ->
        [one] { $count } booking goes
       *[other] { $count } bookings go
    } to the waitlist
review-series-end = { $count ->
        [one] { $count } recurring booking ends
       *[other] { $count } recurring bookings end
    } earlier
review-date-count = { $count ->
        [one] { $count } date
       *[other] { $count } dates
    }
review-it-ends = The series ends.
review-it-goes-on = The series goes on.
review-no-bookings = No booking is cancelled or left without cover.
review-undone = The change is undone.
review-undo-refused = This can no longer be undone: the terms have changed again, or too much time has passed.
review-change-of = Change { $name }
review-default-plan = Change the default plan
terms-ended = Membership ended
