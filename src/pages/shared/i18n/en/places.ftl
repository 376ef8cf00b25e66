# Rooms and desks: the lists, the page of one place, and taking places out of service.

places-add = { $kind ->
    [room] Add a room
    [parking] Add a parking space
   *[desk] Add a desk
}
places-none = { $kind ->
    [room] There are no rooms yet.
    [parking] There are no parking spaces yet.
   *[desk] There are no desks yet.
}
places-no-floors = There are no floor plans yet. Draw a hall, or enter how many desks and rooms it has.
places-not-found = Nothing matches.
places-select-all = Select all on this page
places-selected = Selected
places-print = Print check-in codes
places-standard = Standard
places-standard-rules = Standard rules
places-zone-rules = Rules of the zone “{ $zone }”
places-hours-count = Hours count
places-count-once = Once
places-count-double = Double
places-count-free = Free
places-count-percent = { $percent } %
places-out = Out of service
places-out-until = Out until { $date }
places-out-from = Out from { $date }
places-later = { $count } more

place-move = Move on the floor plan
place-about = About
place-details = Details
place-no-amenities = No amenities
place-no-description = None
place-charging = Charging
place-door = At the door
place-display = Display
place-no-display = None
place-print = Print the code
place-assigned = Assigned to
place-unassigned = Nobody
place-standard-unless = Standard, unless marked
place-change-rules = Change these rules
place-approval = Staff approve members' bookings.
place-public = Anybody can ask for this room.
place-not-public = The public cannot ask for this room.
place-out-why = For repairs or an event
place-all-out = Show in the list

block-floors = A whole floor:
block-whole-floor = Everything in “{ $hall }”
block-review-hint = If there are bookings at that time, you see them before anything changes.
block-cancel-bookings = Cancel the bookings and take out of service
block-lifted = Back in service.
block-restored = Bookings restored: { $count }.
block-not-restored = Bookings that could not be restored, and stay cancelled: { $count }.
assignments-none = No desks are assigned.
codes-only-in-service = Places that are switched off on the floor plan have no code.
block-check-again = Check again
block-keep-bookings = To keep these bookings, move them first or choose other times, and check again.
