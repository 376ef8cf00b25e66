# The pages for administrators, in English.

## Everywhere
admin-spaces = Spaces
admin-bookings = Bookings
admin-users = People
any = Any
admin-done-saved = Saved.
admin-done-cancelled = Booking cancelled.
admin-done-removed = Removed.
admin-done-deleted = Deleted.
admin-done-archived = Archived, because it has had bookings. You can restore it under “Floor plans”, or a space on its own page.
admin-done-restored = Restored.
admin-done-blocked = Desks blocked.
admin-done-handed = Leadership has been transferred, or will be shortly.
field-unknown-user = No account uses this email address.
field-unknown-time-zone = Unknown time zone. Enter a region and a city, e.g. Europe/Berlin.
field-duplicate = This is a duplicate. Letter case does not count.
field-needs-release = Also enter the release time, or leave both check-in fields blank.
field-in-line = Line { $line }: { $what }
field-slug-malformed = Use only lowercase letters (a–z), digits and hyphens, e.g. my-space.
field-closures-malformed = Start with a date that exists, e.g. 1 May 2027 or 2027-05-01, or a range, e.g. 1–3 May 2027. Put other dates on their own lines.
field-closures-part-of-day = A closure covers whole days here, so leave out the times. To close for part of a day, add a half day under Holidays, or use Blocked desks.
field-closures-out-of-range = A range must not end before it starts. A space can have at most 200 upcoming closed days, each listed once; block the desks for a longer period.
field-time-zone-unconfirmed = Not saved yet. Save again to confirm the new time zone.
field-opening-hours-ambiguous = Add am and pm, e.g. 9am–5pm, or use the 24-hour clock, e.g. 09:00–17:00.
field-opening-hours-malformed = Use a format such as 08:00–20:00, 8–20 or 8am–8pm.
field-opening-hours-out-of-range = Periods must not be empty or overlap, and a day can have up to 4. Hours after midnight count towards the next day. A whole day is 00:00–24:00.

## Spaces
space = Space
space-new = New space
space-make = Create space
place-name = Name
space-slug = URL slug
space-slug-hint = Used in links. Lowercase letters (a–z), digits and hyphens.
space-time-zone = Time zone
space-time-zone-hint = e.g. Europe/Moscow. All times use this time zone.
space-slot = Slot length (minutes)
space-slot-hint = The shortest time that can be booked.
space-counts = { $halls ->
    [one] 1 hall
   *[other] { $halls } halls
} · { $desks ->
    [one] 1 desk
   *[other] { $desks } desks
}
space-open = Open for bookings
space-shut = Closed for bookings
space-as-member = View as member
space-all = All spaces
space-settings = Hours and rules
space-takes-bookings = Open for bookings
space-visibility = Who can see this space
space-members-only = Signed-in people only
space-public = Everyone
space-archived = Archived
remove-space = Remove space…
remove-hall = Remove hall…
remove-desk = Remove…
remove-space-title = Remove the space “{ $name }”?
remove-hall-title = Remove the hall “{ $name }”?
remove-desk-title = Remove the desk “{ $name }”?
remove-why = If it has never had a booking, it's deleted for good, with everything in it. Otherwise it's archived: members no longer see it, its history and statistics stay, and you can restore it.
remove-do = Remove
remove-and-cancel = Cancel bookings and remove
remove-keep = Keep it
restore = Restore
archived-why = Archived. Members can't see or book it.
archived-parts = Archived halls and desks
space-hours = Opening hours
space-hours-hint = e.g. 08:00–20:00 or 8am–8pm. Separate multiple periods with commas. Leave a day blank if closed. Overnight hours, such as 22:00–06:00, are saved as two periods, split at midnight.
time-zone-change = Change the time zone to { $zone }?
time-zone-change-why = Nothing has been saved yet. Existing bookings and blocks keep their moment in time, so their local times can change, and some may fall outside opening hours. Only the members of those are emailed.
time-zone-change-why-no-mail = Nothing has been saved yet. Existing bookings and blocks keep their moment in time, so their local times can change, and some may fall outside opening hours.
time-zone-change-example = For example, the booking for { $before } will show as { $after }.
time-zone-change-confirm = Change time zone and save
space-rules = Booking rules
space-tab-hours = Hours
space-tab-rules = Rules
space-tab-details = Details
hours-copy = Copy Monday to Tue–Fri
hours-break = Break
hours-break-remove = Remove the break
hours-closed = Closed
hours-save = Save hours
hours-unsaved = Not saved yet
hours-hint = Time zone: { $city }. If bookings fall outside the new hours, you see them before anything changes.
holidays = Holidays
holidays-none = No holidays are planned.
holidays-later = Later holidays: { $count }
holidays-past = Past holidays: { $count }
holiday-add = Add
holiday-last-day = Last day (optional)
holiday-reason = Name, shown to members
holiday-closed = Closed
holiday-closed-all-day = Closed all day
holiday-closed-from = Closed from { $from }
holiday-closed-until = Closed until { $until }
holiday-closed-between = Closed from { $from } to { $until }
holiday-file = Add holidays from a file
holiday-file-label = iCalendar file (.ics)
holiday-file-hint = Up to { $size } MB. Many governments publish their holidays in this format. You choose the days before anything is saved.
holiday-file-preview = Show the days
holiday-file-choose = Nothing is saved yet. Tick the days on which you close.
holiday-file-none = The file has no holidays to add.
holiday-file-save = Add the ticked days
holiday-file-added = Days added: { $count }
holiday-file-known = Days that are holidays already: { $count }
holiday-file-outside = Holidays left out because they are past, or later than the year after next: { $count }
holiday-file-full = A space can have 200 upcoming closed days. Later days that do not fit: { $count }
holiday-file-unread = Holidays that cannot be read, and must be added by hand: { $count }
holiday-file-other-format = This is not an iCalendar file. Choose one whose name ends in .ics.
holiday-file-too-many = The file has too many events. Choose one with the holidays of one region.
holiday-file-damaged = The file is cut off, or its characters are damaged. Download it again.
holiday-unread-rule = { $name }: it repeats by a rule that is not supported.
holiday-unread-zone = { $name }: its time zone is not known.
holiday-unread-superseded = { $name }: the file has a later version of it.
holiday-unread-malformed = { $name }: the event is not valid iCalendar.
holiday-unread-date = { $name }: its start or end is missing or invalid.
holiday-booked = { $count } still booked
holiday-removed = The holiday is removed.
field-holiday-malformed = Choose a date.
field-holiday-before-first = The last day must not be before the first.
field-holiday-out-of-range = A space can have at most 200 upcoming closed days. Shorten this holiday, remove a later one, or block the desks for a longer period.
stranded = { $count ->
    [one] 1 booking falls on a closed day or outside opening hours
   *[other] { $count } bookings fall on closed days or outside opening hours
}
stranded-so-far = At least { $count } bookings fall on closed days or outside opening hours
stranded-why = These bookings are still active. Their members can move or cancel them, and so can you.
stranded-of-day = { $count ->
    [one] 1 booking
   *[other] { $count } bookings
}
rule-days-ahead = Booking window (days ahead)
rule-book-running-slot = Members can book from now, without waiting for the next start time
rule-minimum-notice-minutes = Minimum notice
rule-cancel-notice-minutes = Cancellation notice
rule-buffer-minutes = Buffer time between members
rule-shortest-slots = Minimum duration
rule-longest-slots = Maximum duration
rule-open-bookings-per-user = Max upcoming bookings per member
rule-guests-per-member = Guests per member (0: staff only)
rule-hours-per-day = Daily hours per member
rule-hours-per-week = Weekly hours per member
rule-check-in-opens-minutes-before = Check-in opens before the start
rule-check-in-release-minutes-after = Release the desk without a check-in after
hall-edit = Edit floor plan
hall-new = New hall
hall-new-name = Hall { $number }
hall-any = All halls

## Blocks
blocks = Blocked desks
blocks-none = No desks are blocked.
block-remove = Remove
block-reason-hint = Shown to members. Up to 40 characters.
block-from = A booking is in progress. The block can start at { $at }
reason = Reason
from-day = Start date
from-time = Start time
to-day = End date
to-time = End time

## Check-in codes
codes = Check-in codes
codes-why = The codes link to the address you used to open this page, so print it from your public URL. Cut out each code and place it on its desk. Anyone who has a code can check in without being at the desk.
codes-of = Check-in code for { $desk }
codes-scan = Scan to check in

## Bookings of everyone
admin-today = Today
today-who = Name
today-expected = Expected
today-arrived = Arrived
today-no-show = No-shows
today-check-in = Check in
walk-in = Walk-in guest
guest-of = Guest of { $host }
cancel-question = Cancel this booking?
cancel-reason = Reason (optional)
cancel-reason-hint = The member sees it with the booking and in the email. Up to 280 characters.
cancel-confirm = Cancel booking
book-for = Book for a member
who = Member
order = Sort by
order-start = Start time
order-newest = Newest first
order-why = Sorted by newest first. To sort by start time, select one space and the status “Upcoming”.
user-unknown = No account uses this email address.
clear = Bulk cancel
clear-why = Cancels all bookings in this period that haven't started yet.
clear-hall = Hall
clear-notice = Message to affected members
clear-notice-hint = Shown with each cancelled booking. Up to 280 characters.
clear-sure = Yes, cancel all these bookings
clear-do = Cancel bookings
cleared = { $count ->
    [0] No bookings to cancel in this period.
    [one] 1 booking cancelled.
   *[other] { $count } bookings cancelled.
}
clear-on = Cancel remaining bookings from { $at }

## Users
user-role = Role
user-since = Joined
user-unproven = Email not verified
user-give-role = Change
user-bar = Suspend
user-admit = Restore access
user-factor-off = Turn off two-factor authentication
user-factor-why = For users who have lost their phone and recovery codes. Verify their identity first: afterwards, the password alone gives access to the account.
user-factor-sure = Yes, turn off
role-front-desk = Front desk
role-member = Member
role-admin = Administrator
account-active = Active
account-disabled = Suspended
account-erased = Deleted

## The editor of plans
editor-noscript = The editor needs JavaScript, which is turned off in this browser. You can still add and edit desks below, or upload a whole space as a file through the API.
editor-tools = Tools
editor-several = Multi-select
editor-canvas = Floor plan
editor-panel = Properties
editor-hall = Hall
editor-width = Width (cm)
editor-height = Depth (cm)
editor-grid = Grid (cm)
editor-snap = Snap to grid
editor-zones = Zones
editor-zone-add = Add zone
editor-zone-name = Zone name
editor-zone-kind = Zone type, in lowercase letters (a–z)
editor-zone-remove = Remove zone
editor-capacity = Capacity (people)
editor-size-usual = Leave width and depth blank for the usual size.
editor-amenity-new = New amenity
editor-amenity-add = Add
editor-amenities-hint = Separate them with commas, e.g. monitor, large screen.
field-features-too-many = Enter at most 12 amenities.
editor-zone-slot = Slot length
editor-zone-slot-space = Same slots as the space
editor-zone-slot-minutes = { $count }-minute slots
editor-zone-slot-day = Whole days
editor-desk-new = Add a desk, room or parking space
editor-desk-edit = Edit
editor-label = Label
editor-turn = Rotation (°)
editor-number = Numbering
editor-number-first = Start at
editor-number-do = Renumber
editor-active = Bookable
editor-text = Text
editor-merge = Merge my changes
editor-theirs = Discard my changes
editor-help = Help and shortcuts
editor-help-mouse = Choose a tool, then click the floor plan to add a desk or text, or drag to draw a wall. Drag an item to move it, or drag the round handle to rotate a desk. Drag across several items to select them. With the desk tool, drag to place a row of desks.
editor-help-keys = Keyboard: press Tab to focus the floor plan, a tool's letter to choose it, the arrow keys to move, and Enter to place.
editor-table = { $count ->
    [0] No desks yet
    [one] Desk list (1)
   *[other] Desk list ({ $count })
}
editor-table-label = Desks in this hall
editor-at = Position
desk-on = In service
desk-off = Out of service
desk-switch-off = Take out of service
desk-switch-on = Return to service
tool-select = Select
tool-desk = Desk
tool-wall = Wall
tool-word = Text
act-undo = Undo
act-redo = Redo
act-smaller = Zoom out
act-larger = Zoom in
act-turn-left = Rotate left
act-turn-right = Rotate right
act-double = Duplicate
act-remove = Remove
act-row = Align in row
act-column = Align in column
act-spread = Distribute evenly
keys-tools = Select, Desk, Wall, Text
keys-move = Move the selection or cursor by one grid step
keys-fine = Move by 1 cm
keys-next = Select previous or next item
keys-enter = Place an item, start or end a wall, or edit the selection
keys-turn = Rotate by 90° (15° with Shift)
keys-double = Duplicate
keys-delete = Remove (saved desks are taken out of service)
keys-all = Select all
keys-undo = Undo, redo
keys-save = Save
keys-escape = Deselect

## What the editor says by itself; words in brackets are filled in
ed-desk = Desk [label] at [x], [y]
ed-off = Desk [label], out of service, at [x], [y]
ed-wall = Wall from [x1], [y1] to [x2], [y2]
ed-word = Text “[text]”
ed-selected = Selected: [count]
ed-selected-none = Nothing selected
ed-moved = Moved: [count]
ed-turned = Rotated to [degrees]°
ed-placed = Desk [label] placed at [x], [y]
ed-removed = Removed: [count]
ed-switched-off = Saved desks can't be removed because bookings refer to them. Taken out of service: [count]
ed-undone = Undone
ed-redone = Redone
ed-nothing-to-undo = Nothing to undo
ed-nothing-to-redo = Nothing to redo
ed-pointer = [x], [y]
ed-wall-begun = Wall started at [x], [y]. Press Enter to finish
ed-tool-select = Select
ed-tool-desk = Desk: click the floor plan or press Enter
ed-tool-wall = Wall: drag, or press Enter at each end
ed-tool-word = Text: click the floor plan or press Enter
ed-saved = Saved. Members can now see the new floor plan.
ed-saving = Saving…
ed-unsaved = Unsaved changes
ed-no-answer = Still trying to save. Your changes are kept on this page and won't be applied twice.
ed-signed-out = You've been signed out. Sign in from another tab, then save again. Your changes are kept on this page.
ed-merged = Changes merged. Review them, then save.
ed-clash = Someone else saved this hall after you opened it. Your changes are still here. You can merge them and review the result before saving. If you both changed the same item, your version is kept.
ed-new-word = Text
ed-new-zone = Zone 1
ed-no-zone = None
ed-numbered = Numbered from [first] to [last]
ed-adjusted = [typed] doesn't fit here, so [value] is used.

## The cluster
cluster-leader = Leader
cluster-term = Term
cluster-format = Storage format
cluster-version = Version
cluster-commit = Committed entries
cluster-snapshot = Snapshot index
cluster-log = Log entries
cluster-age = Staleness
cluster-node = Node { $node }
cluster-name = Node
cluster-seen-by = As seen by node { $node }
cluster-address = Address
cluster-applied = Applied
cluster-lag = Lag
cluster-digest = Data digest
cluster-charts = Live metrics for this node
cluster-charts-why = Metrics for the node serving this page, excluding the page's own requests. Each node exposes all its metrics at /metrics.
cluster-history = Events since you opened this page
cluster-history-none = No events yet.
cluster-elected = Node [node] is the leader (term [term])
cluster-lost = No leader (term [term])
cluster-do = Actions
cluster-transfer = Transfer leadership
cluster-transfer-to = New leader
cluster-transfer-any = Most up-to-date node
cluster-transfer-why = Use this before maintenance on the leader. No bookings are lost, but anyone booking during the transfer may see a short delay.
cluster-take-snapshot = Snapshot this node
cluster-snapshot-why = Snapshots are taken automatically as the log grows. Taking one before you replace a node can save time.
node-leader = Leader
node-follower = Follower
node-candidate = Candidate
node-learner = Learner
node-read-only = Read-only
node-stopped = Stopped
node-unknown = Unreachable
chart-requests = Requests
chart-failures = Errors (5xx)
chart-half = Median latency
chart-slow = p99 latency
chart-commits = Commits
chart-lag = Max lag (entries)
chart-disk = Disk usage
verdict-well = Cluster is healthy
verdict-well-why = { $count ->
    [one] Booking will keep working if 1 node fails.
   *[other] Booking will keep working if { $count } nodes fail.
}
verdict-no-leader = No leader
verdict-no-leader-why = Booking is unavailable. An election takes about a second. If this persists, check that the nodes can reach each other at their peer addresses.
verdict-no-majority = No quorum: { $count } of { $max } required nodes responding
verdict-no-majority-why = Booking is unavailable. Restart the other nodes: all confirmed changes are on their disks. If those disks are permanently lost, an operator can restore service from the remaining data with mesto recover.
verdict-behind = Node { $min } is { $count } entries behind
verdict-behind-why = A node that has just started will catch up automatically. If the lag keeps growing, its disk or network is too slow.
verdict-differ = Nodes { $min } and { $max } have diverged
verdict-differ-why = They applied the same entries but hold different data, which should never happen. Back up both, stop the one that was restored or changed last, and compare them with mesto verify.
verdict-upgrade-rolling = Upgrade in progress
verdict-upgrade-rolling-why = Not every node is up with the new version yet. Start or restart the others with it, one at a time.
verdict-upgrade-waiting = Upgrade ready to finish
verdict-upgrade-waiting-why = All nodes are running the new version. To finish, run mesto cluster upgrade. After that, the old version will no longer start.

## Statistics
statistics-how = A booking is counted in the month in which it starts, and its hours where they fall, in the space's time zone. Occupancy is based on the opening hours and the desks in service that each day had.
month-from = Start month
month-to = End month
stat-bookings = Bookings
stat-hours = Hours booked
stat-occupancy = Occupancy
stat-cancelled = Cancelled
stat-no-shows = No-shows
stat-by-month = Occupancy by month (%)
stat-by-weekday = Occupancy by weekday (%)
stat-by-hour = Occupancy by hour (%)
stat-by-lead = Bookings by lead time
stat-by-zone = Occupancy by zone
stat-by-desk = Occupancy by desk
stat-none = No bookings in this period.
stat-as-table = Show as table
stat-table-below = The numbers are in the table below.
lead-after = after start
unit-hour = h
unit-ms = ms
unit-mb = MB
unit-per-second = /s
percent = { $whole }.{ $tenths }%
unit-day = d

## Audit log
admin-audit = Audit log
audit-what = Event
audit-who = By
audit-place = Log index
audit-chain = Hash
audit-booking = Booking
audit-account = About
audit-operator = Operator
audit-system = System
chain-whole = { $count ->
    [one] Audit log verified: 1 record checked just now
   *[other] Audit log verified: all { $count } records checked just now
}
chain-so-far = Audit log partly verified: first { $count } records checked just now
chain-broken = Audit log verification failed
chain-head = Latest hash:
chain-why = Each record's hash covers the record and the previous hash. Save the latest hash somewhere else: if anyone rewrites the log, it will no longer match. To verify the whole log, use the API or mesto verify.
kind-booked = Booked
kind-moved = Booking changed
kind-cancelled = Cancelled
kind-imported = Imported
kind-blocked = Blocked
kind-unblocked = Unblocked
kind-space-changed = Space changed
kind-archived = Archived
kind-restored = Restored
kind-deleted = Deleted
kind-hall-changed = Hall changed
kind-desk-changed = Desk changed
kind-plan-saved = Membership plan saved
kind-plan-deleted = Membership plan deleted
kind-plan-set = Member's plan changed
kind-desk-assigned = Desk assigned
kind-desk-unassigned = Desk unassigned
kind-desk-released = Assigned desk released
kind-desk-taken-back = Assigned desk taken back
kind-feed-opened = Calendar link created
kind-feed-closed = Calendar link disabled
kind-checked-in = Checked in
kind-no-show = No-show
kind-wait-joined = Joined waitlist
kind-wait-left = Left waitlist
kind-wait-ended = Waitlist request ended
kind-promoted = Booked from waitlist
kind-held = Desk held
kind-hold-confirmed = Hold confirmed
kind-hold-expired = Hold expired
kind-guest-email-due = Email to guest
kind-title-changed = Title changed
kind-reminder-due = Reminder
kind-webhook-made = Webhook created
kind-webhook-changed = Webhook changed
kind-webhook-removed = Webhook deleted
kind-webhook-secret-rotated = Webhook secret rotated
kind-ping = Webhook test sent
kind-webhook-replayed = Webhook events redelivered
kind-webhook-disabled = Webhook delivery failed
kind-registered = Registered
kind-renamed = Renamed
kind-privacy-changed = Privacy settings changed
kind-role-set = Role changed
kind-barred = Suspended
kind-admitted = Access restored
kind-password-changed = Password changed
kind-password-reset = Password reset
kind-session-opened = Signed in
kind-session-closed = Session ended
kind-api-token-made = API token created
kind-api-token-revoked = API token revoked
kind-second-factor-on = Two-factor turned on
kind-second-factor-off = Two-factor turned off
kind-email-verified = Email verified
kind-erased = Account deleted
kind-settings-changed = Settings changed
kind-invite-made = Invitation created
kind-invite-removed = Invitation removed
kind-signing-key-installed = Signing key installed
kind-access-tokens-revoked = Access tokens revoked
kind-desk-codes-rotated = Desk codes rotated
kind-webhook-key-rotated = Webhook key rotated
kind-config-changed = Mail, backup or webhook settings changed
kind-data-key-installed = Data key installed
with-features = Amenities

## Settings, invitations
admin-settings = Settings
admin-done-retried = Retrying now.
admin-done-dropped = Email discarded. It won't be sent.
registration = Who can register
registration-open = Anyone
registration-invitation = Invited people only
registration-domains = Allowed email domains only
registration-which = Allowed domains
registration-which-hint = One per line, e.g. example.com. Up to 20. Applies only with “Allowed email domains only”.
registration-invited = Invited people can always register.
settings-verify = Require a verified email to book, and to see members-only spaces and colleagues
settings-common-passwords = Refuse common passwords, such as 12345678
settings-guest-days = Erase guests' data after, days
settings-guest-days-hint = Counted from the end or cancellation of the booking. 30 if left blank.
settings-anonymize = Anonymize past bookings after, days
settings-anonymize-hint = Leave blank to keep them. This can't be undone. Statistics stay, and the audit log still shows who made each change.
settings-language = Default email language
admin-plans = Plans
membership-plans = Membership plans
membership-plan = Plan
membership-set = Set plan
membership-new = New plan
membership-create = Create plan
membership-delete = Delete plan
membership-members = Members: { $count }
membership-lists-hint = A desk must match every list in which something is selected. Select nothing to allow everything.
membership-removed = (removed)
assignments = Assigned desks
assignment-new = Assign desk
assignment-end = Unassign
assignment-hint = Others can book the desk only on days when its owner releases it. Existing bookings are kept.
field-assigned-to-unknown-value = No account uses this email address.
field-zones-unknown-value = Select only zones that are in the selected spaces.
usage = Usage by member
usage-month = Month
usage-guests = Guests
usage-upcoming = Upcoming
usage-none = No bookings in this month.
usage-hint = Time used so far. Cancelled bookings and no-shows don't count.

invites = Invitations
invites-none = No invitations.
invite-make-title = Invite someone
invite-make = Create invitation
invite-days = Expires after (days)
invite-days-hint = 1 to 90.
invite-new = Invitation code
invite-link = Link to join
invite-max-uses = People who can use the link
invite-max-uses-hint = Only for members, and only if you leave the addresses blank.
invite-uses = Joined: { $uses } of { $max }
invite-another-link = New link
invite-your-plan = Your plan: { $plan }
invite-once = Copy the link now; it won't be shown again. You can withdraw it in the list below.
invite-anyone = Anyone with the link
invite-until = Expires
invite-open = Pending
invite-used = Used
invite-expired = Expired

## Emails
outbox-why = Members get emails about their bookings. If the mail server rejects an email, it is retried, then marked as failed and kept here.
outbox-waiting = Retrying
outbox-dead = Failed
outbox-none = No undelivered emails.
outbox-about = Topic
outbox-trouble = Error
outbox-tried = Attempts
outbox-again = Next attempt
outbox-times = { $count ->
    [one] 1 attempt
   *[other] { $count } attempts
}
outbox-given-up = Failed
outbox-retry = Retry now
outbox-drop = Discard
outbox-pushed-out = Older failed emails, no longer listed
outbox-tokens-waiting = Reset and verification emails waiting
outbox-tokens-failed = Reset and verification emails failed
outbox-outage = Mail outage since
outbox-outage-hint = Emails are waiting and will be sent automatically.
outbox-cause-connection = The connection to the mail server fails
outbox-cause-timeout = The mail server does not respond
outbox-cause-tls = An encrypted connection to the mail server cannot be set up
outbox-cause-greeting = The mail server refuses the connection
outbox-cause-login = The mail server rejects the login
outbox-password-retired = Microsoft 365 no longer accepts a password (5.7.30 or 5.7.139). Connect it with OAuth (XOAUTH2) instead.
outbox-cause-sender = The mail server rejects the sender
outbox-cause-messages = The mail server rejects every email
outbox-cause-folder = The mail folder is not writable
trouble-unsent = Waiting to be sent
trouble-rate-limit = Too many emails to one address
trouble-postponed = Deferred by the mail server ({ $code })
trouble-refused = Rejected by the mail server ({ $code })
trouble-malformed = Invalid email address

## Webhooks
webhooks = Webhooks
webhooks-why = Send events to other apps as they happen.
webhook-url = Endpoint URL
webhook-url-hint = Must start with https://. Requests are signed following the Standard Webhooks specification.
webhook-of = Events
webhook-last = Last delivery
webhook-never = None yet
webhook-everywhere = All spaces
webhook-everything = All events, including future types
webhook-some = Selected events only
webhook-which = Selected events
webhook-kinds = { $count ->
    [one] 1 event type
   *[other] { $count } event types
}
webhook-new = New webhook
webhook-make = Create webhook
webhook-secret = Signing secret
webhook-secret-once = Copy this secret to the receiving app now; it won't be shown again.
webhook-change = Endpoint and events
webhook-untried = Not tested
webhook-untried-title = No deliveries yet
webhook-untried-why = Send a test event to check that the endpoint responds.
webhook-well = Active
webhook-well-title = Active. Last delivery: { $since } UTC
webhook-well-why = Events are delivered in order, shortly after they happen.
webhook-failing = Failing
webhook-failing-title = Deliveries failing since { $since } UTC
webhook-failing-why = Pending events are kept and will be delivered in order when the endpoint recovers. After 36 hours of failed attempts, the webhook is disabled automatically.
webhook-paused = Disabled
webhook-paused-title = Disabled by an administrator
webhook-paused-why = New events are kept and will be delivered when you enable it again.
webhook-gave-up = Delivery failed
webhook-gave-up-title = Disabled automatically: deliveries failing since { $since } UTC
webhook-gave-up-why = Fix the endpoint, then enable the webhook. Delivery resumes where it stopped, and no events are lost.
webhook-tries = { $count ->
    [one] 1 failed attempt, on { $at } UTC
   *[other] { $count } failed attempts, most recently on { $at } UTC
}
webhook-next = next attempt on { $at } UTC
webhook-answered = The endpoint returned { $status }
webhook-unresolved = The hostname could not be resolved
webhook-forbidden = This address is not allowed
webhook-unreachable = Could not connect to the endpoint
webhook-tls = The certificate is not trusted, or the endpoint doesn't support TLS
webhook-timed-out = The endpoint timed out
webhook-delivered = Delivered
webhook-worked-off = Position in the event log
webhook-old-secret = Old secret expires (UTC)
webhook-ping = Send test event
webhook-off = Disable
webhook-on = Enable
webhook-remove = Delete…
webhook-remove-why = The endpoint will stop receiving events. This can't be undone.
webhook-remove-sure = Delete webhook
webhook-rotate = Rotate secret
webhook-overlap = Keep old secret active for (hours)
webhook-overlap-hint = Gives the receiving app time to switch. 0 to 168.
webhook-rotate-do = Create new secret
webhook-replay = Redeliver or skip events
webhook-from = Log index
webhook-from-hint = As shown in the audit log. An earlier index redelivers events from that point, with the same IDs. A later index skips the events in between.
webhook-replay-do = Deliver from this index
admin-done-on = Webhook enabled. Delivery resumes where it stopped.
admin-done-off = Webhook disabled. New events are kept until you enable it again.
admin-done-pinged = Test event queued. Reload in a moment to see the result.
admin-done-replayed = Delivery resumes from that index.

## Edit conflicts
clash-kept = Your edits are still here. If someone changed a field, its current value is shown below it. Save again to overwrite it with yours.
clash-now = Current value: { $value }
clash-nothing = Currently blank
field-url-malformed = Enter a valid URL that starts with https:// and contains no password. Write an international host in its xn-- form.
field-events-unknown-value = Select at least one event, or choose all events.

## The bookings that an edit affects

affected-title = This change affects bookings
affected-why = Nothing is saved yet. If you save, these bookings stay and their holders are emailed. Those who cannot use theirs may move or cancel it past the deadline.
affected-why-no-mail = Nothing is saved yet. If you save, these bookings stay until they are cancelled. Email is not set up, so tell their holders yourself. Those who cannot use theirs may move or cancel it past the deadline.
affected-save = Save and tell them
affected-save-no-mail = Save
affected-renamed = Gets another name or kind
affected-limits = This change affects limits
affected-limits-why = Nothing is saved yet. If you save, the new slot length changes these limits.
affected-length = { $new } instead of { $old }
affected-more = … and possibly more
clear-block = Keep this time closed, so that nobody books it again, not even from the waitlist
clear-blocked = The time stays closed. Remove its blocks to open it again.
clear-preview = Show whose bookings these are
clear-nobody = No bookings would be cancelled.
kind-place-changed = Booked place changed
kind-time-zone-rules-changed = Time zone rules changed
kind-organiser-email-due = Email to a group’s organiser
remove-assigned = It is assigned to { $name }, who gets no email about this.
clear-started = has started and stays; tell them yourself

# How a typed 03/04/2027 is read: "day-first", or "either" to refuse it as ambiguous.
typed-date-order = either
field-closures-ambiguous = The day and the month could be read either way. Name the month, e.g. 3 April 2027, or write 2027-04-03.
field-accent-color-malformed = Enter a colour as # and six hexadecimal digits, e.g. #0d6854.
field-url-address-forbidden = Webhooks can call only public https addresses, and networks that the operator has allowed.
field-space-not-found = This space no longer exists. Choose another.
field-spaces-unknown-value = One of these spaces no longer exists. Clear its box.
field-zones-out-of-range = A hall can have at most 20 zones, each with its own name.
limit-block-desks = Select 1 to 64 desks.
limit-block-length = The number of desks times the number of days can be at most 2,048. Choose an earlier end or fewer desks.
limit-cancel-length = Choose a period of at most 400 days.
limit-texts-together = The questions and the reasons for closures are too long together. Shorten some of them.
limit-desk-capacity = The capacity must be 1 to 1,000 people.
limit-desk-position = Every desk must be on the floor plan. Move it, or enlarge the plan.
limit-desk-size = The width and the height must be 10 to 10,000.
limit-hall-desks = A hall can have at most 500 desks.
limit-hall-text = The hall’s name, texts and zone names can have 3,960 Latin letters together, and fewer in other alphabets. Shorten some of them.
limit-plan-labels = A floor plan can have at most 30 texts, all within its edges.
limit-plan-size = The width and the height of a floor plan must be 1 to 10,000.
limit-walls = A floor plan can have at most 160 walls, all within its edges.
limit-shortest = The shortest booking can’t be longer than the longest, in the space or in any of its zones.
kind-wait-email-due = Email to somebody on the waitlist
clear-running = has started, so it stays, and its member is told
clear-ended = has ended, and still counts for this time
kind-user-email-due = Email about a new title or description
