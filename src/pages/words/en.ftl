# What the pages say in English. words/ru.ftl holds the same messages; tests compare them.

## Around every page
about = Book a desk in a coworking space: a live floor plan, two clicks, never twice.
brand-label = Mesto, to the start page
nav-label = Main
nav-find = Find a desk
nav-bookings = My bookings
nav-profile = Profile
nav-admin = Manage
nav-sign-in = Sign in
skip = Skip to the content
language = Language
theme = Colours
theme-auto = Same as device
theme-light = Light
theme-dark = Dark
foot = a desk is never booked twice
stale = We are switching to another server. What you see may be slightly out of date, and nothing can be booked for a moment. This page refreshes by itself.
again = Try again
back = Back
to-start = To the start page
more = More
save = Save

## What scripts say
js-sending = One moment…
js-no-answer = No answer yet. Your request is kept and is sent again, under the same key: it counts once.
js-no-leader = We are switching to another server. Your request is kept and is sent again by itself.
js-waited = It took a moment: a server had failed, and another took over. Your request counted exactly once.
js-gave-up = Still no answer. Nothing is lost: try again, and it counts once.
js-offline = You are offline. This page goes on by itself when you are back.
js-online = You are online again.
js-changed = { "{" }desk{ "}" }: { "{" }state{ "}" }
js-live = Live
js-not-live = Not live at present; trying again

## Dates
date-long = { $weekday }, { $day } { $month }
date-long-american = { $weekday }, { $month } { $day }
date-short = { $weekday }, { $day } { $month }
date-short-american = { $weekday }, { $month } { $day }
date-today = Today
date-tomorrow = Tomorrow
weekday-1 = Monday
weekday-2 = Tuesday
weekday-3 = Wednesday
weekday-4 = Thursday
weekday-5 = Friday
weekday-6 = Saturday
weekday-7 = Sunday
weekday-1-short = Mon
weekday-2-short = Tue
weekday-3-short = Wed
weekday-4-short = Thu
weekday-5-short = Fri
weekday-6-short = Sat
weekday-7-short = Sun
month-1 = January
month-2 = February
month-3 = March
month-4 = April
month-5 = May
month-6 = June
month-7 = July
month-8 = August
month-9 = September
month-10 = October
month-11 = November
month-12 = December
month-5-alone = May
month-1-short = Jan
month-2-short = Feb
month-3-short = Mar
month-4-short = Apr
month-5-short = May
month-6-short = Jun
month-7-short = Jul
month-8-short = Aug
month-9-short = Sep
month-10-short = Oct
month-11-short = Nov
month-12-short = Dec

## Start
start-title = Start
hero = A desk with your name on it.
hero-why = See the room as it is right now, pick a place, and it is yours: two clicks, on a phone in a tram, and nobody else gets it.
just-look = Just have a look
hello = Hello, { $name }
next = Next
nothing-next = Nothing booked yet
nothing-next-why = Pick one of these, or look at the plan.
all-upcoming = All { $count } upcoming
usual = Your usual
offer-booked = You have a desk for the rest of that day.
to-plan = Open the plan
free-count = { $count ->
    [0] no desk is free
    [one] one desk is free
   *[other] { $count } desks are free
}
done-erased = Your account is erased.

## Finding a desk
find-title = Find a desk
find-summary = { $free ->
    [0] No desk free of { $all }
   *[other] { $free } of { $all } free
}
no-spaces = There is no space here yet. An administrator sets one up.
no-halls = This space has no halls yet.
filter-unknown = Not known here, and so left out:
filter-unknown-value = { $name } “{ $value }”
date = Day
from = From
to = To
zone = Zone
zone-any = Anywhere
features = Features
show = Show
halls = Halls
shapes = View
shape-plan = Plan
shape-table = Table
shape-timeline = Timeline
day-before = The day before
day-after = The day after
plan-label = Floor plan of { $hall }
picture-label = Where the desk is in its hall
desk-card = The desk that you picked
pick-title = Pick a desk
pick-why = Tap a chair that is empty. Details show here.
free-times = Free
free-never = Not free on this day
free-not-yet = Cannot be booked yet
not-yet = { $count ->
    [0] Bookings open on the day itself: this day from { $date } on.
    [one] Bookings open one day ahead: this day from { $date } on.
   *[other] Bookings open { $count } days ahead: this day from { $date } on.
}
book = Book
book-part = Book the free part
sign-in-to-book = Sign in to book
desk = Desk
state = State
action = Action
state-free = Free
state-mine = Yours
state-present = Current desk
state-partly = Partly free
state-taken = Taken
state-blocked = Blocked
state-over = Too late
state-shut = Not open
state-early = Not yet
shut-title = Not open on this day
shut-why = The space does not open then.
shut-because = The space is closed: { $reason }.
shut-next = To the next open day
timeline-how = Tick the slots that you want at one desk, or draw over them.
timeline-more = { $count ->
    [one] One more desk is not shown; choose a zone or a feature.
   *[other] { $count } more desks are not shown; choose a zone or a feature.
}
picked-none = Pick at least one free slot.
picked-two-desks = Those slots are at different desks. A booking is for one desk: pick slots in one row.
picked-gap = Those slots do not follow each other. A booking is one stretch: pick slots without a gap, or book them one after the other.
picked-title = Almost
go-on = Continue
feature-monitor = Monitor
feature-standing = Standing desk
feature-window = By a window
feature-lamp = Lamp
feature-whiteboard = Whiteboard
feature-quiet = Quiet
feature-phone = Phone
feature-dock = Dock

## Booking
confirm-title = Book this desk?
confirm-move-title = Move your booking here?
confirm-move-title-of-guest = Move the booking here?
book-confirm = Yes, book it
move-confirm = Yes, move it
when = When
has = Features
where = Where
instead-of = Instead of
check-in = Check in
check-in-here = I am here
check-in-here-of-guest = They are here
checked-in = You have checked in.
checked-in-of-guest = Checked in.
released = Nobody checked in on time, so the desk was released.
another-desk = Another desk
alternatives = Free at the same time, nearest first
book-instead = { $desk } instead
see-that-booking = See that booking
move = Move
move-here = Move here
moving-banner = You are moving { $desk }, { $date }, { $time }. Your old place stays yours until you have the new one.
moving-banner-of-guest = You are moving somebody's booking: { $desk }, { $date }, { $time }. They keep the old place until they have the new one.
moving-leave = Keep it as it is
cancel = Cancel
undo = Undo
booking-title = Desk { $desk }
all-bookings = All my bookings
done-here = Welcome, you have checked in.
done-here-of-guest = Checked in.
done-booked = It is yours.
done-booked-of-guest = Booked.
done-moved = Moved.
done-cancelled = Cancelled. You have given the desk back.
done-cancelled-of-guest = The booking is cancelled.
done-back = Yours again.
done-back-of-guest = Booked again.
done-waited = It took a moment: a server had failed, and another took over. Your request counted exactly once.
status-active = Booked
status-now = Now
status-past = Past
status-cancelled = Cancelled
show-upcoming = Upcoming
show-active = Upcoming
show-past = Past
show-cancelled = Cancelled
show-all = All
none-upcoming = You have no desk booked.
none-there = Nothing here.

## Waiting for a desk
waitlist = Waiting list
waitlist-empty = You are not waiting for a desk. If one is taken, you can join its waiting list.
wait-title = Wait for a desk
wait-why = First come, first served: the moment one becomes free, it goes to the first in the list.
wait-which = Which desk would do
wait-desk = Desk { $desk }
wait-any = Any in { $place }
wait-how = When it becomes free
wait-book = book it for me at once
wait-hold = hold it for me for 15 minutes; I confirm
wait-will-book = then booked at once
wait-will-hold = then held for 15 minutes
wait-join = Join the waiting list
wait-place = { $count ->
    [1] You are next
   *[other] Place { $count } in the list
}
wait-held = { $desk } is held for you until { $time }
wait-held-of-guest = { $desk } is held until { $time }
wait-confirm = Confirm
wait-give-back = Give it back
wait-leave = Stop waiting
done-joined = You are on the list.
done-left = You are no longer waiting.
show-waiting = Waiting list

## Several desks at once
together = Several desks
together-seats = Seats
together-near = Free desks near each other
together-none = { $count ->
    [one] No desk is free then.
   *[other] There are no { $count } free desks in one hall then. Try another time, or fewer seats.
}
together-take = Take these
together-pick = Or pick them yourself
together-who = Who sits where?
together-who-why = Give the e-mail of the account of each person. Leave the field at your own desk empty. All are booked, or none.
together-email = E-mail of the person at { $desk }
together-self = you
together-instead = Desk instead of { $desk }
together-book = { $count ->
    [one] Book one desk
   *[other] Book { $count } desks
}
conflict-of-another = This person has another booking then, or a limit that is used up.
group = Desks booked together
group-size = { $count ->
    [one] One desk
   *[other] { $count } desks, booked together
}
group-cancel = { $count ->
    [one] Cancel the booking
   *[other] Cancel all { $count } desks
}
seat-own = your seat
seat-others = somebody else
done-group-booked = Done, your desks are booked.
done-group-cancelled = Cancelled. You have given the desks back.

## One desk again and again
series = Series
series-title = Book regularly
series-first = Beginning on { $date }.
series-every = How often
series-every-week = Every week on these days
series-every-fortnight = Every second week on these days
series-every-day = Every day that the space is open
series-weekdays = Days
series-until = Until (day)
series-until-hint = At most { $max } times, all or none.
series-book = Book all of them
series-without = Book the other dates
series-free-then = free then: { $desks }
series-weekly = { $count ->
    [1] Every week on { $days }, until { $until }
   *[other] Every { $count } weeks on { $days }, until { $until }
}
series-daily = { $count ->
    [1] Every day until { $until }
   *[other] Every { $count } days until { $until }
}
series-daily-on = { $count ->
    [1] Every { $days }, until { $until }
   *[other] Every { $count } days, on { $days }, until { $until }
}
series-more = { $count ->
    [one] and one more of this series
   *[other] and { $count } more of this series
}
series-cancel = { $count ->
    [one] Cancel the upcoming booking
   *[other] Cancel all { $count } upcoming bookings
}
series-cancel-from = Cancel this and all later ones
done-series-booked = All of them are yours.
done-series-cancelled = Cancelled. You have given the desk back for those times.

## Accounts
sign-in = Sign in
sign-out = Sign out
register = Create an account
no-account = No account yet?
have-account = Already have an account?
email = E-mail
password = Password
code = Code
code-hint = Six digits of your authenticator app, or one of your recovery codes.
password-once-more = Once more, please: no page holds your password.
invite = Invitation
invite-have = I have an invitation
password-forgotten = Forgotten your password?
password-forgotten-why = If there is an account with this address, we will e-mail you a link to set a new password.
letter-send = Send the link
letter-again = Ask for a new link
letters = E-mails
letters-done = Done
password-reset-sent = If there is an account with this address, an e-mail is on its way. Its link works for an hour.
password-reset-done = Your new password is set, and all your sessions are closed. Sign in with it.
email-verify = Verify my e-mail
email-verify-ask = Send a verification e-mail
email-verification-sent = An e-mail is on its way. Its link works for a day.
email-verification-done = Your e-mail is verified.
name = Name
name-hint = What others may see; you can leave it empty.
password-hint = At least { $min } characters. A few unrelated words make a good one.
profile-you = You
password-current = Current password
password-new = New password
password-change = Change the password
profile-done-name = Saved.
profile-done-calendar = The address of your calendar no longer works.
profile-done-password = Your password is changed. All your other sessions are closed.
sessions = Sessions
session-this = This browser
session-other = Another browser or program
session-since = since { $at }
sign-out-everywhere = Sign out everywhere
calendar = Calendar
calendar-why = Your bookings in the calendar of your phone or computer: make an address, and subscribe to it there.
calendar-open = Make an address
calendar-close = Turn the address off
calendar-address = The address of your calendar
calendar-secret = Keep it to yourself: whoever has it sees your bookings. It is shown this once; a new one makes it worthless.
security = Second factor and tokens
factor = Second factor
factor-why = When you sign in, you also type a code that an app on your phone shows. With only your password nobody gets in.
factor-set-up = Set it up
factor-anew = Make another key
factor-secret = Scan this with your authenticator app, or type the key into it. Then type the code that it shows.
factor-qr = QR code with the key
factor-open-app = Or open the app on this device
factor-confirm = Turn it on
factor-on = { $count ->
    [one] It is on. One code to recover with is left.
   *[other] It is on. { $count } codes to recover with are left.
}
factor-on-now = The second factor is on.
factor-recovery = Keep these codes in a safe place. Each is good once, if you lose the phone. They are shown this once.
factor-remove = Turn it off
tokens = Tokens for programs
tokens-why = A program can act for you with a token: without your password, and within bounds that you set.
token-name = What is it for?
token-scopes = It may
scope-read = Read what you can read
scope-book = Book, move and cancel
token-make = Make a token
token-new = The new token
token-once = Copy it now: it is shown this once.
token-until = until { $date }
token-revoke = Revoke
notices = E-mails to you
notices-about = Write to me about
notices-usual = Default
topic-booked = A desk was booked
topic-changed = A booking was moved
topic-cancelled = A booking was cancelled
topic-no-show = A desk was released: nobody checked in
topic-promoted = A desk from the waiting list
topic-held = A desk is held
topic-hold-expired = A hold has expired
topic-reminder = A booking starts soon
topic-wait-ended = Waiting ended without a desk
notices-remind = Remind me before a booking starts
notices-remind-never = Never
notices-remind-minutes = { $count ->
    [one] { $count } minute before
   *[other] { $count } minutes before
}
notices-remind-hours = { $count ->
    [one] { $count } hour before
   *[other] { $count } hours before
}
my-data = Your data
export = Download all of it
erase = Erase my account
erase-why = Your name, e-mail, password and sessions go, and your upcoming bookings are cancelled. Past bookings stay, without a name. This cannot be undone.
erase-sure = Yes, erase it for good

## Offline
offline-title = No network
offline-why = This device is offline, or the server cannot be reached. As soon as there is an answer, this page goes on by itself.

## What is wrong with a field
field-empty = Please fill this in.
field-too-long = That is too long.
field-too-short = That is too short.
field-malformed = That does not look right.
field-email-malformed = That does not look like an e-mail address.
field-missing-field = This is needed.
field-out-of-range = That is out of range.

## What went wrong
outcome-not-applied = Nothing was changed.
outcome-unknown = It is not known whether it took effect. Trying again is safe: it counts once.
request-id = For support:
problem-malformed-json = That could not be read
problem-malformed-json-why = What was sent is not in the right form.
problem-malformed-toml = That could not be read
problem-malformed-toml-why = What was sent is not in the right form.
problem-invalid-query = That could not be read
problem-invalid-query-why = Something in the address is not right.
problem-invalid-header = That could not be read
problem-invalid-header-why = Something in the request is not right.
problem-invalid-cursor = That page is gone
problem-invalid-cursor-why = The list has to be opened from its beginning.
problem-bad-request = That could not be read
problem-bad-request-why = What was sent is not in the right form.
problem-invalid-fields = Something is not filled in right
problem-invalid-fields-why = Please look at the fields again.
problem-unauthenticated = Please sign in
problem-unauthenticated-why = This page is for those who are signed in.
problem-token-expired = Please sign in again
problem-token-expired-why = Your session is over.
problem-bad-credentials = That did not work
problem-bad-credentials-why = The e-mail or the password is wrong.
problem-second-factor-required = Enter your sign-in code
problem-second-factor-required-why = Type the code that your authenticator app shows, or one of your recovery codes.
problem-code-rejected = That code did not work
problem-code-rejected-why = It is wrong, or was used before; each code is good once. Wait for the next one.
problem-insufficient-scope = This is not allowed
problem-insufficient-scope-why = The token is not good for this.
problem-sign-in-too-old = Sign in again first
problem-sign-in-too-old-why = For your safety, sign out, sign in again, and then repeat this.
problem-email-unverified = Your e-mail is not verified
problem-email-unverified-why = Ask for a verification e-mail in your profile, then open the link in it.
problem-invitation-needed = An invitation is needed
problem-invitation-needed-why = You can register here only if you were invited.
problem-email-domain-refused = Not with this address
problem-email-domain-refused-why = You can register here only with an address of certain organisations.
problem-invite-invalid = That invitation does not work
problem-invite-invalid-why = It was used, has expired, or is for another address.
problem-second-factor-on = There is a second factor already
problem-second-factor-on-why = Turn it off first.
problem-token-invalid = That link does not work
problem-token-invalid-why = It was used, has expired, or a newer e-mail has taken its place.
problem-email-already-verified = Your e-mail is verified already
problem-email-already-verified-why = There is nothing to do.
problem-session-unknown = Please sign in again
problem-session-unknown-why = Your session is over.
problem-refresh-token-reused = Please sign in again
problem-refresh-token-reused-why = Your session was closed for safety.
problem-form-refused = This form is no longer good
problem-form-refused-why = You signed in or out meanwhile, or it was not sent from one of our pages. Go back, load the page anew, and send it again.
problem-forbidden = This is not allowed
problem-forbidden-why = Your account may not do this.
problem-not-found = There is nothing here
problem-not-found-why = The page does not exist, or it is not yours to see.
problem-method-not-allowed = There is nothing here
problem-method-not-allowed-why = This address is not for that.
problem-request-timeout = That took too long
problem-request-timeout-why = Your request did not arrive in time.
problem-payload-too-large = That is too much at once
problem-payload-too-large-why = What was sent is longer than it may be.
problem-uri-too-long = That address is too long
problem-uri-too-long-why = There is no page at an address like that.
problem-unsupported-media-type = That could not be read
problem-unsupported-media-type-why = What was sent is not a form.
problem-header-too-large = That is too much at once
problem-header-too-large-why = The request's header is too long. Clearing this site's cookies may help.
problem-space-closed = No bookings at present
problem-space-closed-why = The space does not take bookings just now.
problem-desk-inactive = Out of service
problem-desk-inactive-why = This desk cannot be used at present.
problem-stale-schedule = The timetable has just changed
problem-stale-schedule-why = The space's hours or rules changed while you were booking. Please look again.
problem-off-grid = Not on the grid
problem-off-grid-why = Those times do not match the slots of this space.
problem-outside-opening-hours = Not open then
problem-outside-opening-hours-why = The space is not open for all of that time.
problem-closed = Closed on that day
problem-closed-why = The space does not open on that date.
problem-in-the-past = That time has passed
problem-in-the-past-why = It has started already. Please choose a later one.
problem-too-short-notice = Too soon
problem-too-short-notice-why = This space wants to know of a booking earlier.
problem-too-far-ahead = Too far ahead
problem-too-far-ahead-why = This space does not take bookings for that day yet.
problem-too-long = Too long
problem-too-long-why = A booking may not be that long here.
problem-too-short = Too short
problem-too-short-why = { $slots ->
    [one] A booking has at least one slot here.
   *[other] A booking has at least { $slots } slots here.
}
problem-quota-exceeded = Your limit is used up
problem-quota-exceeded-why = { $kind ->
    [hours_per_week] { $max ->
        [one] You may book one hour a week here.
       *[other] You may book { $max } hours a week here.
    }
   *[other] { $max ->
        [one] You may have one open booking here. Cancel it, or wait until it is over.
       *[other] You may have { $max } open bookings here. Cancel one, or wait until one is over.
    }
}
problem-quota-exceeded-of-guest = This person's limit is used up
problem-quota-exceeded-of-guest-why = { $kind ->
    [hours_per_week] { $max ->
        [one] Everybody may book one hour a week here.
       *[other] Everybody may book { $max } hours a week here.
    }
   *[other] { $max ->
        [one] Everybody may have one open booking here.
       *[other] Everybody may have { $max } open bookings here.
    }
}
problem-desk-blocked = This desk is blocked then
problem-desk-blocked-why = { $reasons ->
    [0] It cannot be booked at that time.
   *[other] It cannot be booked at that time: { $reason }.
}
problem-slot-taken = Someone was quicker
problem-slot-taken-why = { $others ->
    [0] This desk has just been taken for that time.
   *[other] This desk has just been taken for that time. Nothing is lost: others are free.
}
problem-slot-taken-own = You have this desk already
problem-slot-taken-own-why = It is booked for you at that time, so there is nothing more to do.
problem-slot-taken-own-of-guest = This person has this desk already
problem-slot-taken-own-of-guest-why = It is booked for them at that time, so there is nothing more to do.
problem-buffer-required = Too close to another booking
problem-buffer-required-why = Between two people this desk stays empty for { $time }.
problem-user-already-booked = You already have a desk then
problem-user-already-booked-why = You can be at one desk at a time. Move that booking, or cancel it first.
problem-user-already-booked-of-guest = This person already has a desk then
problem-user-already-booked-of-guest-why = Nobody can be at two desks at a time. Move that booking, or cancel it first.
problem-already-started = It has already started
problem-already-started-why = A booking that has started cannot be changed any more.
problem-too-late-to-cancel = Too late to give it up
problem-too-late-to-cancel-why = Here bookings can be cancelled or moved until { $time } before they start. Ask the front desk.
problem-booking-cancelled = That booking was cancelled
problem-booking-cancelled-why = It cannot be changed any more; book anew.
problem-version-mismatch = It has changed meanwhile
problem-version-mismatch-why = Somebody, perhaps you in another window, changed it since this page was opened. Please look again.
problem-email-taken = That e-mail has an account
problem-email-taken-why = Sign in with it, or use another address.
problem-slug-taken = That short name is taken
problem-slug-taken-why = Another space has it.
problem-name-taken = That name is taken
problem-name-taken-why = Another hall of the space has it.
problem-label-taken = That label is taken
problem-label-taken-why = Another desk of the hall has it.
problem-zone-in-use = The zone still has desks
problem-zone-in-use-why = Move its desks to another zone first.
problem-bookings-in-the-way = Bookings stand in the way
problem-bookings-in-the-way-why = Someone has booked there already.
problem-full = No more of these
problem-full-why = { $max ->
    [one] There can be only one.
   *[other] There can be { $max } at the most.
}
problem-idempotency-key-reused = This form was used before
problem-idempotency-key-reused-why = Load the page anew, and send it again.
problem-bad-command = That does not fit together
problem-bad-command-why = The request contradicts itself.
problem-already-initialized = The cluster exists already
problem-already-initialized-why = It is set up only once.
problem-not-initialized = Not set up yet
problem-not-initialized-why = This node belongs to no cluster yet. An operator sets it up.
problem-upgrade-pending = Not available yet
problem-upgrade-pending-why = This needs a system upgrade that is still in progress. Use a shorter text, or try again later.
problem-cluster-refused = The cluster does not do this now
problem-cluster-refused-why = An operator can see why.
problem-too-many-attempts = Too many tries
problem-too-many-attempts-why = For safety, please wait { $wait } before the next one.
problem-overloaded = A lot is going on
problem-overloaded-why = This server has more to do than it can. Please try again in a moment.
problem-no-leader = Switching to another server
problem-no-leader-why = One server has failed, and another is taking over. That takes a second or so; this page tries again by itself.
problem-outcome-unknown = The answer was lost
problem-outcome-unknown-why = The server that was working on it failed before it could answer.
problem-too-stale = Not fresh enough
problem-too-stale-why = This server cannot say how fresh its data is. Please try again.
problem-index-not-reached = Not there yet
problem-index-not-reached-why = This server is a little behind. Please try again.
problem-unavailable = This server cannot serve
problem-unavailable-why = It is stopping, or its disk has failed. The others go on.
problem-timed-out = That took too long
problem-timed-out-why = The answer was not ready in time.
problem-internal = Something broke on our side
problem-internal-why = It has been noted. Please try again; if it stays, tell the front desk the number below.
problem-check-in-off = Nothing to check in to
problem-check-in-off-why = This space does not ask anybody to check in.
problem-check-in-too-early = Too early
problem-check-in-too-early-why = Checking in opens shortly before the booking starts.
problem-check-in-too-late = Too late
problem-check-in-too-late-why = The time to check in is over, and the desk has been given back.
problem-wrong-desk-code = That is not the code of this desk
problem-wrong-desk-code-why = Scan the code that stands on the desk once more.
problem-no-booking-here = You have no booking here today
problem-no-booking-here-why = Look under My bookings to see which desk is yours.
problem-catching-up = One moment
problem-catching-up-why = The cluster is catching up with what is due. Please try again.
problem-slot-free = A desk is free
problem-slot-free-why = There is nothing to wait for: book it.
problem-already-waiting = You are already waiting for that
problem-already-waiting-why = There is an entry for the same at that time. My bookings → Waiting list shows it; leave it first if you want another.
problem-nothing-held = Nothing is held for you
problem-nothing-held-why = The time to confirm it is over, or it was confirmed before.
problem-conflicts = Nothing was booked yet
problem-conflicts-why = At least one of these bookings is not possible, so none was made.
problem-already-in-request = Twice in one request
problem-already-in-request-why = The same desk, or the same person, is named twice for one time.
problem-other-space = Desks of different spaces
problem-other-space-why = What is booked together must be in one space.
problem-webhook-off = The webhook is switched off
problem-webhook-off-why = Switch it on first.

# Cities that time zones are named after. One that is not here has its name from the zone.
city-amsterdam = Amsterdam
city-almaty = Almaty
city-belgrade = Belgrade
city-berlin = Berlin
city-dubai = Dubai
city-helsinki = Helsinki
city-irkutsk = Irkutsk
city-istanbul = Istanbul
city-kaliningrad = Kaliningrad
city-krasnoyarsk = Krasnoyarsk
city-lisbon = Lisbon
city-london = London
city-madrid = Madrid
city-minsk = Minsk
city-moscow = Moscow
city-new-york = New York
city-novosibirsk = Novosibirsk
city-omsk = Omsk
city-paris = Paris
city-prague = Prague
city-riga = Riga
city-rome = Rome
city-samara = Samara
city-tallinn = Tallinn
city-tashkent = Tashkent
city-tbilisi = Tbilisi
city-vienna = Vienna
city-vilnius = Vilnius
city-vladivostok = Vladivostok
city-volgograd = Volgograd
city-warsaw = Warsaw
city-yakutsk = Yakutsk
city-yekaterinburg = Yekaterinburg
city-yerevan = Yerevan
