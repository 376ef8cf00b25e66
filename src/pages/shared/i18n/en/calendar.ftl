calendar-day = Day
calendar-week = Week
calendar-month = Month
calendar-mine = My week
calendar-earlier = Earlier
calendar-later = Later
calendar-new = New booking
calendar-key-mine = Yours
calendar-key-taken = Booked
calendar-key-unbookable = Can’t be booked
calendar-opens-on = Booking for this day opens on { $date }.
calendar-times-of = Local time: { $city }
calendar-how = Drag to book or to move a booking.
calendar-count = { $count ->
        [one] { $count } booking
       *[other] { $count } bookings
    }
sheet-edit = Edit title, time or place
sheet-edit-meeting = Edit title, people, time or room
attendee-member = member
undone = Booking undone, at no charge
undo-too-late = This booking can no longer be undone. It can still be cancelled or ended as the rules allow.
room-photo = Photo
room-photo-of = Photo of { $room }
room-photo-remove = Remove the photo
room-public-link = Link to share
room-public-no-mail = Nobody can send a request until email is set up.
room-public-teams = This room is kept for a team, so the public can’t request it.
room-pair = Pair a display
room-edit = Name, capacity and amenities
request-no-mail = Requests can’t be sent at the moment, because this site sends no email. Please contact the space directly.
display-end = End now (counts until { $time })
setup-room-capacity = People in each room
zone-hours-of-space = Same as the space
zone-hours-own = This zone’s own hours
people-invite-selected = Send invitation
field-series-date = Later dates can move only to another weekday of the same week. To move further, change this date alone.
room-public-requests = The public can request this room
