# Series.

series-months = { $count ->
    [1] Every month
    *[other] Every { $count } months
    }
series-monthly = { $months } on { $day ->
    [0] the last day
    *[other] day { $day }
    }
series-monthly-on = { $months } on the { $day ->
    [1] first
    [2] second
    [3] third
    [4] fourth
    [5] fifth
    *[other] last
    } { $days }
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
weekday = { $day ->
    [1] Monday
    [2] Tuesday
    [3] Wednesday
    [4] Thursday
    [5] Friday
    [6] Saturday
   *[7] Sunday
}
series-rule-until = { $rule }, until { $until }
row-repeats = Repeats
row-former = Before
reply-by-link = Please answer with the link. A reply from your calendar program doesn’t reach the organiser.
series-updated-subject = Series updated
series-updated = This email updates the recurring event in your calendar.
series-skipped-subject = A date is skipped
series-skipped = A date of your series could not be booked. The others stay. If it becomes possible, Mesto books it and tells you.
series-skipped-to-attendee = A date of this meeting does not take place. The others stay.
series-interrupted-subject = The series is interrupted
series-interrupted = The next dates of your series can’t be booked at present. Mesto keeps trying, and tells you when they are booked. The series’ page says more.
series-interrupted-to-attendee = The next dates of this meeting are not booked at present. You get an email when it goes on.
series-returned-subject = Dates are booked after all
series-returned = Dates that could not be booked take place after all. This email puts them back into your calendar.
series-stopped-subject = The series ends
series-stopped = No further dates of this series are booked.
skip-reason = { $code ->
    [closed] closed
    [outside_opening_hours] outside the opening hours
    [slot_taken] already booked
    [buffer_required] too close to another booking
    [desk_blocked] blocked
    [desk_inactive] out of service
    [user_already_booked] you have another booking
    [amount_exceeded] the price has risen
    [quota_exceeded] over your limit or allowance
    [not_in_plan] you have no plan then
    [space_closed] the space takes no bookings
    [over_capacity] the room is too small
   *[other] the rules don’t allow it
}
stop-reason = { $code ->
    [no_shows] Nobody checked in three times in a row.
    [not_in_plan] Your membership no longer includes this place.
    [desk_removed] This place was removed.
   *[other] Your account is suspended.
}
staff-series-subject = A recurring booking awaits your decision
staff-series-action = Open the requests
staff-series = Somebody has asked for { $place } on repeating dates, from { $when }. Each date expires at its start unless you approve it.
series-handed-over-subject = A series is handed over
series-handed-over = Another member now organises this series. This email takes its upcoming dates out of your calendar.
