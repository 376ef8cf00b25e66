## The bookings in a new holiday

holiday-save-and-cancel = { $count ->
    [one] Save and cancel 1 booking
   *[other] Save and cancel { $count } bookings
}
holiday-save-and-keep = Save and keep the bookings
holiday-affected-why = Nothing is saved yet. Cancelled bookings cost nothing. Those that you keep can be moved or cancelled past the deadline. Either way, their holders are emailed.
holiday-affected-why-no-mail = Nothing is saved yet. Cancelled bookings cost nothing. Those that you keep can be moved or cancelled past the deadline. Email is not set up, so tell their holders yourself.
holiday-booking-stays = Is not cancelled

## The days of a public calendar

holiday-file-regional = Only in some regions
holiday-file-observances = Days that are not public holidays: { $count }
holiday-file-unmarked = This calendar does not say which of its days are public holidays, so none is ticked.
holiday-file-unlisted = Later days that are not listed, and may not be public holidays: { $count }
