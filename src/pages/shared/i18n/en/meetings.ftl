# Rooms and meetings.

series-every-month = Every month, on this date
series-every-month-weekday = Every month, on this weekday
series-months = { $count ->
    [1] Every month
    *[other] Every { $count } months
    }
series-monthly = { $months } on { $day ->
    [0] the last day
    *[other] day { $day }
    }, until { $until }
series-monthly-on = { $months } on the { $day ->
    [1] first
    [2] second
    [3] third
    [4] fourth
    [5] fifth
    *[other] last
    } { $days }, until { $until }
series-change = Change the series
series-change-hint = Fill in only what changes. If one date can't be changed, none will be.
series-change-from = From this date on
series-change-confirm = Change these dates
series-unchanged = No change
series-holiday = Cancel for a holiday
series-holiday-first = First day away
series-holiday-last = Last day away
series-holiday-confirm = Cancel these dates
done-series-changed = Bookings changed
