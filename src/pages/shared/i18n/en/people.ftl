## Shared parts: the picker, tables and the message with Undo

picker-placeholder = Name or email
picker-nobody = Nobody found
people-find = Find a person
field-unknown-person = Nobody was found by this name. Try their email address.
field-several-people = Several people match. Enter more of the name, or the email address.
field-other-kind = You changed the type. Choose again from the list.
table-range = { $first }–{ $last } of { $total }
table-previous = Previous
table-next = Next
notice-undo = Undo
notice-close = Close

## The directory

phone = Phone
import-field-phone = Phone
people-erased = Deleted account
people-no-password = Not signed in yet
people-incomplete = Only the first 100,000 accounts are searched.
people-total = { $count } in all
people-without-plan = { $count } without a plan
people-suspended = { $count } suspended
people-select-all = Select everyone on this page
people-selected = Selected
people-cancel-bookings = Also cancel their upcoming bookings
people-cancel-is-final = Undo does not bring these bookings back.
people-suspend-selected = Suspend the selected
people-plan-set = Plan changed to “{ $plan }” for { $count ->
        [one] { $count } person
       *[other] { $count } people
    }.
people-were-suspended = { $count ->
        [one] { $count } person
       *[other] { $count } people
    } suspended.
people-were-admitted = Access restored for { $count ->
        [one] { $count } person
       *[other] { $count } people
    }.
people-not-changed = { $count } could not be changed.

## A member's page

person-book = Book for them
person-book-in = Book in { $space }
person-no-bookings = Nothing is booked.
person-past = Recent bookings
person-all-bookings = All bookings
person-history = History
person-all-history = Full history
person-booked = { $booked } booked
person-booked-and-left = { $booked } booked, { $left } left
person-desk = Assigned desk
person-note = Staff note
person-note-hint = Only staff see it. Up to 500 characters.
person-email-hint = A new address must be verified again, and the old one is told.
person-email-hint-no-mail = A new address must be verified again.
person-email-admin = Administrators change their address in their own profile.
person-access = Access
person-suspend-why = They are signed out everywhere and can't book. Their API tokens, waitlist requests and guests' bookings end.
person-cancel-bookings = Also cancel { $count ->
        [one] { $count } upcoming booking
       *[other] { $count } upcoming bookings
    }
person-erase-why = Their name, email, phone and note are deleted, and their upcoming bookings cancelled. Past bookings stay without a name. This can't be undone.
person-erase-sure = Yes, permanently delete this account
field-sure-missing-field = Tick the box to confirm.
person-saved = Details of { $name } saved.
person-email = { $name } now has the address { $value }.
person-plan = Plan of { $name } changed to “{ $value }”.
person-role = Role of { $name } changed to “{ $value }”.
person-role-unverified = Role of { $name } changed to “{ $value }”. This address is not verified, so somebody else may have registered it.
person-suspended = { $name } is suspended. Their own bookings are kept.
person-suspended-and-cancelled = { $name } is suspended, and their bookings are cancelled. Undo restores only their access.
person-admitted = Access restored for { $name }.
person-erased = The account of { $name } is deleted.
person-factor-off = Two-factor authentication is off. { $name } can now sign in with just a password.
settings-front-desk = Let the front desk search all members and open their pages
kind-phone-changed = Phone changed
kind-note-changed = Staff note changed
kind-check-in-undone = Check-in undone

## Invitations, the welcome and a new address

invite-emailed = The invitation is on its way to { $email }.
welcome = Welcome to { $brand }
welcome-by-name = Welcome to { $brand }, { $name }
welcome-why = Choose a password, and you can book your first desk.
welcome-shown = Let colleagues see my name
welcome-start = Get started
email-change = Change email
email-new = New email
email-new-hint = We'll send a link there. Your address changes when you confirm it.
email-change-sent = We've sent a link to { $email }. It expires in 24 hours.
email-not-sent = Email is not set up here, so no link will arrive. Ask an administrator for help.
nav-home = Home
take-back-booked = { $name } has booked your desk: { $when }
take-back-somebody = Another member
take-back-others = You can take back the other days.
person-revoke = The old address was somebody else’s: sign them out and remove their password
people-bookings-cancelled = Their bookings are cancelled. Undo restores only their access.
usage-no-member = Customers and erased people
block-desks = Desks (hold Shift or Ctrl to choose several)
email-change-send = Send confirmation link
email-change-confirm = { $email } becomes the address of the account of { $name }. If that is not you, close this page.
email-change-done = Your address is now { $email }.
field-has-account = This address already has an account. Find it under People.

# The result of sending invitations to the selected members
invited-sent = Invitations sent: { $count }.
invited-sent-no-mail = Invitations made: { $count }. Email is not set up, so none will arrive.
invited-none = No invitation was sent.
invited-nobody-selected = Select the members to invite first.
invited-already = Already invited: { $count }. An invitation can be sent again when it expires, { $days } days after it was sent. Until then, copy its link on the member’s page.
invited-can-sign-in = Can sign in already: { $count }.
invited-inactive = Suspended or deleted: { $count }.
people-paused = Paused
people-has-left = Has left

admit = Admit
admit-take-back = Take admission back
admit-done = { $name } is admitted.
admit-taken-back = { $name } is no longer admitted.
admission = Admission
admission-hint = Without it they open no door, get no arrival instructions and see no names. A booking that has a price needs your approval. The default plan is owed from the day of admission.
admission-back-hint = If you take it back, their upcoming bookings let nobody in and cost nothing. The fees of their own plan and desk go on until you end them.
standing-waiting = Waits to be admitted since { $date }.
standing-taken-back = Taken back on { $date }.
standing-by-link = Admitted on { $date }, by a link to join.
standing-by-invitation = Admitted on { $date }, by an invitation.
standing-by-address = Admitted on { $date }, by a verified address.
standing-by-upgrade = Admitted on { $date }, as an earlier member.
standing-by-staff = Admitted on { $date }, by staff.
newcomers-waiting = { $count ->
        [one] { $count } person waits to be admitted
       *[other] { $count } people wait to be admitted
    }
newcomers-joined = { $count ->
        [one] { $count } person has joined by a link this week
       *[other] { $count } people have joined by a link this week
    }
newcomers-all = See all
newcomer-unverified = Address not verified
people-admitted = Admitted
people-not-admitted = Not admitted
people-strangers = { $count } not admitted
people-now-admitted = Admitted: { $count }.
people-now-strangers = No longer admitted: { $count }.
request-admits = Nobody has admitted this person yet. Approving admits them.
home-not-admitted = Staff have yet to admit you. You can already book what is free of charge; a booking with a price waits for their approval. Once you are admitted, your bookings show how to get in.
arrival-stranger = Staff have yet to admit you. Until then, ask them to let you in.
arrival-stranger-why = This person is not admitted, so they open no door and get no arrival instructions.
problem-not-admitted = Staff have not admitted you
problem-not-admitted-why = Ask at the front desk. You can do this once they have admitted you.
token-last-used = last used { $date }
token-unused = no use recorded
attention-token = Your API token { $name } expires within a week
settings-front-desk-amounts = Let the front desk waive a booking or agree its amount, until its month is closed
kind-admission-changed = Admission given or taken back
kind-newcomer-email-due = Owner told of a newcomer
kind-api-token-expiring = API token about to expire
newcomers-decided = Your decisions on admission today: { $count }
newcomer-has-request = Has a request
arrival-taken-back = Staff have taken back your admission, so your bookings do not let you in.
approval-of-stranger = You are not admitted, so this is a request. The time is held for you until staff decide.
