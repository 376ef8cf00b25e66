# What the pages of administrators say in English. admin-ru.ftl holds the same messages; tests compare them.

## Everywhere
admin-spaces = Spaces
admin-bookings = Bookings
admin-users = People
admin-cluster = Cluster
any = Any
admin-done-saved = Saved.
admin-done-cancelled = The booking is cancelled.
admin-done-removed = Removed.
admin-done-blocked = Blocked.
admin-done-booked = Booked.
admin-done-role = The role is changed.
admin-done-barred = Suspended, and signed out everywhere. Bookings stay.
admin-done-admitted = Access restored.
admin-done-factor = The second factor is off. The password alone opens the account now.
admin-done-handed = Another node leads, or is about to.
field-unknown-user = Nobody has an account with this address.
field-unknown-time-zone = There is no such time zone.
field-duplicate = This is there twice.
field-in-line = Line { $line }: { $what }
field-slug-malformed = Only small Latin letters, digits and hyphens, as in my-space.
field-closures-malformed = It begins with a date, as in 2026-05-01.
field-opening-hours-malformed = Hours are written as 08:00–20:00.
field-opening-hours-out-of-range = Each opening ends after it begins, and before the next one. Over midnight it takes two: 20:00–24:00, and 00:00–06:00 on the next day.

## Spaces
space = Space
space-new = New space
space-new-why = It opens on working days from 8 to 20. Everything can be changed afterwards; next you draw its first hall.
space-make = Make the space
place-name = Name
space-slug = Short name
space-slug-hint = For addresses: small Latin letters, digits and hyphens.
space-time-zone = Time zone
space-time-zone-hint = As in Europe/Moscow. Hours and closures are meant in it.
space-slot = Slot, minutes
space-slot-hint = The shortest time that can be booked.
space-counts = { $halls ->
    [one] One hall
   *[other] { $halls } halls
} · { $desks ->
    [one] one desk
   *[other] { $desks } desks
}
space-open = Takes bookings
space-shut = Takes none
space-as-member = As members see it
space-settings = Hours and rules
space-takes-bookings = Takes bookings
space-hours = Opening hours
space-hours-hint = As in 08:00–20:00; several with commas between. A day that is left empty is a day off. Open over midnight: 20:00–24:00, and 00:00–06:00 on the next day.
space-closures = Closures
space-closures-hint = One a line: the date, then why. As in 2026-05-01 Spring and Labour Day
space-rules = Rules
space-rules-hint = A limit that is left empty is none.
stranded = { $count ->
    [one] One booking stands on a closed day or outside the opening hours
   *[other] { $count } bookings stand on closed days or outside the opening hours
}
stranded-so-far = At least { $count } bookings stand on closed days or outside the opening hours
stranded-why = They stay as they are, and nobody has been told. Cancel those that cannot take place: then the people who lose them are told.
stranded-of-day = { $count ->
    [one] one booking
   *[other] { $count } bookings
}
rule-days-ahead = Days ahead
rule-minimum-notice-minutes = Notice before the start, minutes
rule-cancel-notice-minutes = Notice for cancelling, minutes
rule-buffer-minutes = Empty between two people, minutes
rule-shortest-slots = Fewest slots in a booking
rule-longest-slots = Most slots in a booking
rule-open-bookings-per-user = Open bookings of one person
rule-hours-per-week = Hours of one person in a week
rule-check-in-opens-minutes-before = Check-in opens before the start, minutes
rule-check-in-release-minutes-after = Desk released after the start if nobody checks in, minutes
hall-counts = { $desks ->
    [0] No desks yet
    [one] One desk
   *[other] { $desks } desks
}
hall-edit = Edit the plan
hall-new = New hall
hall-new-why = Draw it from nothing, or over a picture.
hall-new-name = Hall { $number }
hall-any = All halls

## Blocks
blocks = Blocks
blocks-none = No desk is blocked.
block-new = Block desks
block-make = Block
block-remove = Remove
block-reason-hint = What those are told who want such a desk; at most 40 characters.
block-cancel = Cancel bookings that stand in the way
block-from = Somebody is there already: the block can begin at { $at }
reason = Reason
from-day = From (day)
from-time = From (time)
to-day = To (day)
to-time = To (time)

## Check-in codes
codes = Check-in codes
codes-why = The codes lead to the address by which this page was opened, so print them from the public address. Cut the page up, and put each code on its desk. Anyone who knows a code can check in there without being there.
codes-of = Check-in code of { $desk }
codes-scan = Scan me to check in

## Bookings of everyone
book-for = Book for somebody
book-for-do = Book
book-for-hint = Of somebody who has an account. They see it among their bookings.
who = Whose
who-email = E-mail
order = Order
order-start = By start
order-newest = Newest first
order-why = Newest first. For a list by start, choose one space and the state “Upcoming”.
user-unknown = Nobody has an account with this address.
desk-free-slots = { $free } of { $all } slots free
clear = Cancel many
clear-why = Cancels everyone's bookings in this time that have not started. If nobody is to book there anew, block the desks first.
clear-hall = Where
clear-notice = What to tell those who lose a booking
clear-notice-hint = Shown with each cancelled booking; at most 280 characters.
clear-sure = Yes, cancel them all
clear-do = Cancel the bookings
cleared = { $count ->
    [0] No booking was in this time.
    [one] One booking was cancelled.
   *[other] { $count } bookings were cancelled.
}
clear-on = There are more: go on from { $at }

## People
email-begins = E-mail begins with
user-role = Role
user-since = Since
user-self = This is you
user-unproven = Address not verified
user-give-role = Change
user-bar = Suspend
user-admit = Restore access
user-factor-off = Turn the second factor off
user-factor-why = For somebody who has lost their phone and their recovery codes. Make sure that it is really them who ask: after this the password alone opens the account.
user-factor-sure = Turn it off
role-front-desk = Front desk
role-member = Member
role-admin = Administrator
account-active = Active
account-disabled = Suspended
account-erased = Erased

## The editor of plans
editor-noscript = Drawing needs scripts, which are off in this browser. Below, desks can be taken out of service without them; a whole space can also be sent as a file through the API.
editor-tools = Tools
editor-several = Select several
editor-canvas = Plan of the hall
editor-panel = Properties
editor-hall = The hall
editor-width = Width, cm
editor-height = Depth, cm
editor-grid = Grid, cm
editor-snap = Snap to grid
editor-zones = Zones
editor-zone-add = Add a zone
editor-zone-name = Name of the zone
editor-zone-kind = What the zone is for, in small Latin letters
editor-zone-remove = Remove the zone
editor-picture = A picture to trace
editor-picture-why = It stays in this browser: it is neither sent nor saved.
editor-picture-file = Picture
editor-picture-opacity = How strong
editor-picture-width = How wide
editor-picture-x = To the right
editor-picture-y = Down
editor-picture-off = Take it away
editor-label = Number
editor-turn = Turned, °
editor-number = Number them
editor-number-first = Beginning with
editor-number-do = Number
editor-active = Can be booked
editor-text = Text
editor-merge = Put my changes on top of theirs
editor-theirs = Take theirs, drop mine
editor-help = How to draw
editor-help-mouse = Choose a tool and tap the plan to place a desk or a word; draw to place a wall. Drag what is there; drag the round handle to turn a desk. Draw over several to select them.
editor-help-keys = With the keyboard: step to the plan with Tab, choose a tool by its letter, move with the arrows, place with Enter.
editor-table = { $count ->
    [0] No desks yet
    [one] The desk as a table
   *[other] All { $count } desks as a table
}
editor-table-label = Desks of the hall
editor-at = Place
desk-on = In service
desk-off = Out of service
desk-switch-off = Take out of service
desk-switch-on = Put into service
tool-select = Select
tool-desk = Desk
tool-wall = Wall
tool-word = Word
act-undo = Undo
act-redo = Redo
act-smaller = Smaller
act-larger = Larger
act-turn-left = Turn left
act-turn-right = Turn right
act-double = Duplicate
act-remove = Remove
act-row = Into a row
act-column = Into a column
act-spread = Space evenly
keys-tools = select, desk, wall, word
keys-move = move what is selected, or the cross, by a grid step
keys-fine = by one centimetre
keys-next = select the one before, the next
keys-enter = place; begin and end a wall; edit what is selected
keys-turn = turn by 90°, with Shift by 15°
keys-double = duplicate
keys-delete = remove; a saved desk goes out of service
keys-all = select everything
keys-undo = undo, redo
keys-save = save
keys-escape = let go

## What the editor says by itself; words in brackets are filled in
ed-desk = Desk [label] at [x], [y]
ed-off = Desk [label], out of service, at [x], [y]
ed-wall = Wall from [x1], [y1] to [x2], [y2]
ed-word = Word “[text]”
ed-selected = Selected: [count]
ed-selected-none = Nothing is selected
ed-moved = Moved: [count]
ed-turned = Turned to [degrees]°
ed-placed = Desk [label] placed at [x], [y]
ed-removed = Removed: [count]
ed-switched-off = Bookings refer to saved desks, so they stay. Out of service: [count]
ed-undone = Undone
ed-redone = Done again
ed-nothing-to-undo = There is nothing to undo
ed-nothing-to-redo = There is nothing to do again
ed-pointer = [x], [y]
ed-wall-begun = A wall begins at [x], [y]; Enter ends it
ed-tool-select = Select
ed-tool-desk = Desks: tap the plan, or Enter
ed-tool-wall = Walls: draw, or Enter twice
ed-tool-word = Words: tap the plan, or Enter
ed-saved = Saved. Members see the new plan now.
ed-saving = Saving…
ed-unsaved = Not saved yet
ed-no-answer = No answer yet. Your drawing is kept here; saving goes on under the same key and counts once.
ed-signed-out = You are signed out. Sign in in another tab, then save again: your drawing is kept here.
ed-merged = Your changes lie on top of theirs. Have a look, then save.
ed-clash = Somebody else has saved this hall since you opened it. Nothing of yours is lost. You can put your changes on top of theirs and look at the result before saving; where you both changed the same thing, yours counts.
ed-new-word = Word
ed-new-zone = Zone 1
ed-no-zone = None
ed-numbered = Numbered from [first] to [last]
ed-picture-in = The picture lies under the plan
ed-picture-bad = This file cannot be shown as a picture.

## The cluster
cluster-leader = Leader
cluster-term = Term
cluster-format = Storage format
cluster-version = Version
cluster-commit = Decided entries
cluster-snapshot = Snapshot up to
cluster-log = Entries in the log
cluster-age = Age of this state
cluster-node = Node { $node }
cluster-name = Node
cluster-seen-by = As node { $node } sees it
cluster-address = Address
cluster-applied = Applied
cluster-lag = Behind
cluster-digest = Digest of its data
cluster-charts = This node, live
cluster-charts-why = Of the node that serves this page; its own requests for this page are left out. All numbers for monitoring are under /metrics on each node.
cluster-history = What happened while you looked
cluster-history-none = Nothing yet.
cluster-elected = Node [node] leads, in term [term]
cluster-lost = Nobody leads, in term [term]
cluster-do = Do something
cluster-transfer = Hand leadership over
cluster-transfer-to = To
cluster-transfer-any = whoever is furthest
cluster-transfer-why = For maintenance of the node that leads. It takes a moment; no booking is lost, and whoever books meanwhile waits a little.
cluster-take-snapshot = Take a snapshot here
cluster-snapshot-why = Done by itself as the log grows; now and then it saves time before a node is replaced.
node-leader = leads
node-follower = follows
node-candidate = asks for votes
node-learner = learns
node-stopped = stopped
node-unknown = no answer
chart-requests = Requests
chart-failures = Failures (5xx)
chart-half = Half are answered within
chart-slow = 99 of 100 within
chart-commits = Decisions
chart-lag = Furthest behind, entries
chart-disk = On disk
verdict-well = All is well
verdict-well-why = { $count ->
    [one] Booking goes on even if one node fails.
   *[other] Booking goes on even if { $count } nodes fail.
}
verdict-not-made = There is no cluster yet
verdict-not-made-why = Make it once, on one node: mesto cluster init.
verdict-no-leader = Nobody leads
verdict-no-leader-why = Nothing can be booked now. An election takes a second or so; if this stays, see whether the nodes reach each other on their peer addresses.
verdict-no-majority = Too few nodes answer: { $count } of the { $max } that are needed
verdict-no-majority-why = Nothing can be booked. Start the others again: whatever was confirmed is on their disks. If their disks are lost for good, an operator can go on from what is left: mesto recover.
verdict-down = Node { $min } does not answer
verdict-down-why = { $count ->
    [0] Booking goes on, but stops if one more node fails. See whether its process and its machine run; it catches up by itself.
    [one] Booking goes on, even if one more fails. See whether its process and its machine run; it catches up by itself.
   *[other] Booking goes on, even if { $count } more fail. See whether its process and its machine run; it catches up by itself.
}
verdict-behind = Node { $min } is { $count } entries behind
verdict-behind-why = If it has just started, it catches up by itself. If this grows, its disk or its network is too slow.
verdict-differ = Nodes { $min } and { $max } differ
verdict-differ-why = They have come equally far to different states, which must never be. Take backups of both, stop the one that was restored or changed last, and compare with mesto verify.
verdict-not-ready = Node { $min } is not ready
verdict-not-ready-why = It reports this cause:
verdict-upgrade-rolling = An upgrade is under way
verdict-upgrade-rolling-why = Some nodes run the new version. Restart the others with it, one at a time.
verdict-upgrade-waiting = An upgrade is waiting
verdict-upgrade-waiting-why = All nodes run the new version. To finish, run mesto cluster upgrade. After that, the old version no longer starts.
verdict-alone = No spare node
verdict-alone-why = With fewer than three nodes the loss of one stops booking. Three or five are right. To add one, start it empty under a new number, then run mesto cluster add-node.

## Statistics
statistics = Statistics
statistics-how = Counted where a booking starts, by the clock of the space. Occupancy is of the time that the space is open by its hours of today, for desks that are in service or were booked.
month-from = From (month)
month-to = To (month)
stat-bookings = Bookings
stat-hours = Hours booked
stat-occupancy = Occupancy
stat-cancelled = Cancelled
stat-no-shows = Nobody came
stat-by-month = Occupancy by month, %
stat-by-weekday = Occupancy by weekday, %
stat-by-hour = Occupancy by hour, %
stat-by-lead = Bookings by how long before
stat-by-zone = Occupancy by zone
stat-by-desk = Occupancy by desk
stat-none = No bookings in these months.
stat-as-table = As a table
stat-table-below = The numbers are in the table below.
lead-after = later
unit-hour = h
unit-ms = ms
unit-mb = MB
unit-per-second = /s
percent = { $whole }.{ $tenths }%
unit-day = d

## The audit trail
admin-audit = Audit
audit-what = What
audit-who = Who
audit-about = About
audit-place = In the log
audit-chain = Chain
audit-actor = Who (or: operator, system)
audit-booking = Booking
audit-account = Whose account
audit-version = version { $version }
audit-operator = the operator
audit-system = the cluster
chain-whole = { $count ->
    [one] The one record follows from its beginning
   *[other] All { $count } records follow from one another, recomputed just now
}
chain-so-far = The first { $count } records follow from one another, recomputed just now
chain-broken = The chain is broken
chain-head = The newest link:
chain-why = Each record carries the hash of itself and of the link before it. Note the newest link elsewhere: if somebody made the whole trail anew, it would not match. The whole of it is proven by the API and by mesto verify.
kind-booked = Booked
kind-moved = Moved
kind-cancelled = Cancelled
kind-imported = Brought in
kind-blocked = Blocked
kind-unblocked = Unblocked
kind-space-changed = Space changed
kind-hall-changed = Hall changed
kind-desk-changed = Desk changed
kind-feed-opened = Calendar feed opened
kind-feed-closed = Calendar feed closed
kind-checked-in = Checked in
kind-no-show = Nobody came
kind-wait-joined = Joined the waiting list
kind-wait-left = Left the waiting list
kind-wait-ended = Waiting ended
kind-promoted = Had from the waiting list
kind-held = Held for somebody
kind-hold-confirmed = Hold confirmed
kind-hold-expired = Hold expired
kind-reminder-due = Reminder
kind-webhook-made = Webhook made
kind-webhook-changed = Webhook changed
kind-webhook-removed = Webhook removed
kind-webhook-secret-rotated = New secret of a webhook
kind-ping = Webhook tried
kind-webhook-replayed = Webhook delivers once more
kind-webhook-disabled = Webhook gave up
kind-registered = Registered
kind-renamed = Renamed
kind-role-set = Role changed
kind-barred = Suspended
kind-admitted = Access restored
kind-password-changed = Password changed
kind-password-reset = Password set anew
kind-session-opened = Signed in
kind-session-closed = Session closed
kind-api-token-made = API token made
kind-api-token-revoked = API token revoked
kind-second-factor-on = Second factor on
kind-second-factor-off = Second factor off
kind-email-verified = Address verified
kind-erased = Account erased
kind-settings-changed = Settings changed
kind-invite-made = Invitation made
kind-invite-removed = Invitation removed
kind-signing-key-installed = Signing key installed
audit-when = When, UTC
with-features = Features

## Settings, invitations
admin-settings = Settings
admin-done-retried = It is tried again now.
admin-done-dropped = Dropped: it is not sent.
registration = Who may register
registration-open = Everybody
registration-invitation = Only people who were invited
registration-domains = Only with an e-mail address of these domains
registration-which = Domains
registration-which-hint = One a line, as in example.com. They count with the third choice only; at most 20.
registration-invited = An invitation lets its holder in under each of these.
settings-verify = To book, people must have verified their e-mail
settings-language = Language of e-mails to people who have chosen none
invites = Invitations
invites-none = There is no invitation.
invite-make-title = Invite somebody
invite-make = Make an invitation
invite-email-hint = Who may use it. If you leave this empty, anyone who has it may.
invite-days = Valid for, days
invite-days-hint = 1 to 90.
invite-new = The new invitation
invite-once = Copy it now and hand it over: it is shown this once. It is typed in where an account is made.
invite-anyone = anyone who has it
invite-until = Until
invite-open = Open
invite-used = Used
invite-expired = Expired

## Letters to people
outbox-why = People get e-mails about their bookings. If the mail server refuses one, it is tried again, then given up and kept here.
outbox-worked-off = Worked off up to entry
outbox-waiting = Tried again
outbox-dead = Given up
outbox-none = No e-mail is stuck.
outbox-about = About
outbox-trouble = What is wrong
outbox-tried = Tried
outbox-again = Next try
outbox-times = { $count ->
    [one] once
   *[other] { $count } times
}
outbox-given-up = given up
outbox-retry = Try now
outbox-drop = Drop
trouble-postponed = Not now, said the mail server ({ $code })
trouble-refused = Refused by the mail server ({ $code })
trouble-malformed = The address is of no use

## Webhooks
webhooks = Webhooks
webhooks-why = Programs of yours or of others that are told what happens, as it happens.
webhook-url = Address
webhook-url-hint = Begins with https://. Messages are signed by the convention of Standard Webhooks.
webhook-of = Told of
webhook-last = Last delivery
webhook-never = None yet
webhook-everywhere = All spaces
webhook-everything = Everything, kinds to come included
webhook-some = Only what is ticked below
webhook-which = If not of everything, of what
webhook-kinds = { $count ->
    [one] one kind of event
   *[other] { $count } kinds of events
}
webhook-new = New webhook
webhook-make = Make the webhook
webhook-secret = The secret that signs
webhook-secret-once = Copy it now and give it to the receiver: it is shown this once.
webhook-change = Where to, and what of
webhook-untried = Not tried yet
webhook-untried-title = Nothing has been delivered yet
webhook-untried-why = Whether the receiver answers is known after the first delivery. Send a test message now.
webhook-well = Delivering
webhook-well-title = Delivering; the last message arrived on { $since } UTC
webhook-well-why = Each message is delivered in order, soon after it happened.
webhook-failing = Failing
webhook-failing-title = Nothing has arrived since { $since } UTC
webhook-failing-why = What waits is kept, and delivered in order once the receiver takes it. After a day and a half of tries in vain the webhook switches itself off.
webhook-paused = Switched off
webhook-paused-title = Switched off by an administrator
webhook-paused-why = What happens meanwhile is delivered when it is switched on again.
webhook-gave-up = Gave up
webhook-gave-up-title = It switched itself off: nothing has arrived since { $since } UTC
webhook-gave-up-why = Mend the receiver, then switch it on again: it goes on where it stopped, and nothing is lost.
webhook-tries = { $count ->
    [one] one try in vain, on { $at } UTC
   *[other] { $count } tries in vain, the last on { $at } UTC
}
webhook-next = next try on { $at } UTC
webhook-answered = The receiver answered { $status }
webhook-unresolved = The host has no address
webhook-forbidden = This address may not be called
webhook-unreachable = Nobody takes connections there
webhook-tls = Its certificate cannot be trusted, or it speaks no TLS
webhook-timed-out = The receiver took too long
webhook-delivered = Delivered
webhook-worked-off = Worked off up to entry
webhook-old-secret = Old secret until, UTC
webhook-ping = Try it
webhook-off = Switch off
webhook-on = Switch on again
webhook-remove = Remove…
webhook-remove-why = Its receiver is told nothing any more. This cannot be undone.
webhook-remove-sure = Remove it for good
webhook-rotate = New secret
webhook-overlap = Old secret also signs for, hours
webhook-overlap-hint = So that the receiver can change over; 0 to 168.
webhook-rotate-do = Make a new secret
webhook-replay = Deliver from an index on
webhook-from = Log index
webhook-from-hint = As in the audit trail. Back: what was delivered since is delivered again, under the same ids. Ahead: what lies between is passed over.
webhook-replay-do = Go on from there
admin-done-on = Switched on. It goes on where it stopped.
admin-done-off = Switched off. What happens meanwhile is kept for it.
admin-done-pinged = A test message is on its way. Reload in a moment to see what became of it.
admin-done-replayed = It goes on from there.

## Two who change one thing
clash-kept = What you typed is still here. If somebody has changed a field meanwhile, what it says now stands below it. Save again, and yours counts.
clash-now = There now: { $value }
clash-nothing = Empty there now
field-url-malformed = This is no address that can be delivered to. It begins with https:// and holds no password.
field-events-unknown-value = Tick at least one, or choose everything.
