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
review-more-payers = Further payers: { $count }. The totals include them.
review-totals = All invoices together, net
review-unlimited = Can book for free and without any limit { $dates }.
review-unlimited-why = Without a plan, nothing limits a member's bookings. A default plan covers everyone who has none of their own, staff included.
review-over-limit = The bookings of { $month } exceed an allowance that allows no more. They stay, and are invoiced as extra time.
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
default-plan-saved = Saved. Undo restores only the former default plan.

## The pages of a member and of a team

person-tab-membership = Membership
person-tab-statements = Statements
person-tab-details = Details and access
terms-team-details = Details and allowances
terms-with-desks = { $plan }, with { $desks }
terms-no-end = No end date
terms-all-dates = All dates
terms-planned = Planned
terms-pause = Pause
terms-change-plan = Change plan
terms-change-team = Change team
terms-change-desk = Change desk
terms-change-allowances = Change allowances
terms-pause-button = Pause
terms-resume = Resume
terms-end = End
terms-add-member = Add a member
terms-plan-of = Change the plan of { $name }
terms-team-of = Change the team of { $name }
terms-desk-of = Change the desk of { $name }
terms-pause-of = Pause the membership of { $name }
terms-resume-of = Resume the membership of { $name }
terms-withdraw-of = Withdraw a change for { $name }
terms-end-team = End the team { $name }
terms-create-team = Create the team { $name }
terms-delete-team = Delete the team { $name }
terms-no-undo = This can't be undone.
terms-assignment-of = Change who has { $desk }
terms-assignment-saved = The assignment of { $desk } is saved.
terms-review = Review the change
terms-saved = The membership of { $name } is saved.
terms-no-end-hint = Leave it empty for no end.
terms-new-desk = New desk
terms-no-desk = No new desk
terms-desk-assigned = assigned
terms-give-up = Give up { $desk } from the first day
terms-pause-why = A month that is paused throughout invoices no plan. The team, desks and everything after the pause stay.
terms-pause-cancel = Cancel the bookings during the pause
terms-resume-from = First day back
terms-end-why = The plan, the team and the desks end after the last day. The account stays.
terms-end-cancel = Cancel the later bookings, and end the recurring ones
terms-end-members = Also end the memberships of its people
terms-end-members-hint = Otherwise they keep their own plans and desks, which are still invoiced.
person-suspend-and-end = Suspend { $name }, and end the membership today
person-suspended-and-ended = { $name } is suspended, and the membership ends today.
person-manager = { $name } now manages the team.
person-not-manager = { $name } no longer manages the team.
people-set-plan = Set the plan “{ $plan }” for { $count ->
        [one] { $count } person
       *[other] { $count } people
    }
limit-not-paused = The membership is not paused on this day.
membership-paused = Your membership is paused from { $from } to { $until }. You can book the days after that.
people-leaves-before = The last day of the membership is { $date }. To bring them back, change the plan on their own page.
review-end-removed = The membership goes on, although its last day was set to { $date }.
