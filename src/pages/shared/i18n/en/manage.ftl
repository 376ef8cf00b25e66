## The menu and the overview

menu = Menu
menu-reports = Reports
menu-set-up = Set up
menu-space = Space
menu-places = Rooms and desks
menu-floor-plans = Floor plans
menu-system = System

## Today

today-late = Late
walk-in-host = Host (optional)

## Messages after an action, which the audit log uses too

notice-booked = { $desk } booked for { $name }: { $when }
notice-seated = { $name } is seated at { $desk }: { $when }
notice-checked-in = { $name } checked in at { $desk }.
notice-check-in-undone = Check-in of { $name } at { $desk } undone.
notice-cancelled = Booking of { $desk } for { $name } cancelled: { $when }
notice-restored = Booking of { $desk } for { $name } restored: { $when }
notice-assigned = { $desk } assigned to { $name }.
notice-unassigned = { $desk } is no longer assigned to { $name }.
audit-moved = Booking of { $name } changed to { $desk }: { $when }
audit-no-show = { $name } did not check in, and { $desk } was released.
audit-imported = Bookings imported: { $value }
audit-proof = Verify that the log is complete

## Booking rules

rule-no-limit = No limit
rule-none = None
rule-usual = Default
rule-no-check-in = No check-in
means-days-ahead = Members can book up to { $count ->
        [one] { $count } day
       *[other] { $count } days
    } ahead.
means-shortest = A booking is at least { $time } long.
means-longest = A booking is at most { $time } long.
means-notice = It must be made { $time } before it starts.
means-cancel-notice = It can be cancelled until { $time } before it starts.
means-buffer = A desk stays free for { $time } between two members.
means-open-bookings = A member can have { $count ->
        [one] { $count } upcoming booking
       *[other] { $count } upcoming bookings
    }.
means-daily-hours = A member can book { $count ->
        [one] { $count } hour
       *[other] { $count } hours
    } a day.
means-weekly-hours = A member can book { $count ->
        [one] { $count } hour
       *[other] { $count } hours
    } a week.
means-guests = A member can book for { $count ->
        [one] { $count } guest
       *[other] { $count } guests
    } at a time.
means-check-in = Without a check-in, the desk is released { $time } after the start.
means-check-in-opens = Check-in opens { $time } before the start.
zone-rules = Rules of a zone
rules-ahead = Ahead
rules-length = Length
rules-length-unset = No minimum or maximum is set.
rules-for-rooms = For rooms alone, set it on a room’s page, and apply it to all rooms.
rules-cancelling = Cancelling
rules-cancelling-unset = Members can cancel until a booking starts.
rules-check-in = Check-in
rules-check-in-unset = Nobody has to check in.
rules-gap = Gap
rules-gap-unset = There is no gap between bookings.
rules-limits = Limits
rules-limits-unset = A member can have any number of bookings.
rules-guests = Guests
rules-guests-unset = Only staff can book for guests.
rules-approval = Approval
rules-approval-unset = Bookings are confirmed at once.
rules-except = A different rule applies in: { $places }.
rules-public = The public
rules-public-unset = The public cannot ask for rooms.
rules-discard = Cancel
zone-as-space = As the space: { $value }
zone-yes = Yes
zone-no = No
arrival-title = Arrival instructions
arrival-who = Admitted members, their guests and outside customers get this with a confirmed booking, by email and on its page. Those with a desk or an office see it on Home. Attendees and calendars do not get it.
arrival-who-no-mail = Admitted members, their guests and outside customers get this with a confirmed booking, on its page. Those with a desk or an office see it on Home. Attendees and calendars do not get it.
holidays-after-hours = Save the hours first, then edit the holidays.
