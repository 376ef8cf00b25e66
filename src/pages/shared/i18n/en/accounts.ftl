# Signing in, and the profile.

sign-out = Sign out
no-account = Don't have an account?
have-account = Already have an account?
code-hint = Enter the 6-digit code from your authenticator app, or a recovery code.
password-once-more = For security, please enter your password again.
invite-have = I have an invitation code
password-forgotten = Forgot your password?
password-forgotten-why = If an account exists for this address, we'll email you a link to reset your password.
letter-send = Send reset link
letter-again = Request a new link
letters-done = Done
password-reset-sent = If an account exists for this address, we've sent you a reset link. It expires in 1 hour.
password-reset-done = Your password is saved, and any earlier sessions have ended. Sign in with the new password.
email-verify-ask = Send verification email
email-verification-sent = We've sent you a verification link. It expires in 24 hours.
email-verification-done = Your email is verified.
name-hint = Optional. Other people may see this name.
password-hint = At least { $min } characters. A few unrelated words make a strong password.
password-current = Current password
password-new = New password
password-change = Change password
profile-saved = Saved.
profile-calendar-closed = Your calendar link has been disabled.
profile-password-changed = Password changed. You've been signed out of all other sessions.
privacy-shown = Show my name on the plan
privacy-shown-hint = Signed-in members see your name, desk and time for each booking. They never see your email address.
privacy-shown-needs-name = Enter your name above first. Signed-in members will see it with your desk and time, but never your email address.
privacy-bookable = Let other members book for me
privacy-bookable-hint = If this is off, members can't add you to a group booking. The front desk can still book for you.
sessions = Sessions
session-this = This browser
session-browser = { $browser } on { $system }
session-unknown = Unknown browser
session-used = last used { $at }
session-close = End session
session-closed = The session has ended.
sessions-unlisted = Older sessions not listed: { $count }.
session-since = signed in { $at }
sign-out-everywhere = Sign out everywhere
calendar-why = See your bookings in your calendar app: create a link, then subscribe to it in the app.
calendar-secret = Keep this link private: anyone who has it can see your bookings. It won't be shown again, and creating a new link disables this one.
security = Two-factor authentication and API tokens
factor = Two-factor authentication
factor-why = Sign in with a code from an app on your phone as well as your password, so your password alone can't unlock your account.
factor-set-up = Set up
factor-anew = Restart setup
factor-secret = Scan this QR code with your authenticator app, or enter the setup code below in the app. Then enter the 6-digit code it shows.
factor-qr = QR code for your authenticator app
factor-open-app = Or open the app on this device
factor-confirm = Turn on
factor-on = { $count ->
    [one] Turned on. You have 1 recovery code left.
   *[other] Turned on. You have { $count } recovery codes left.
}
factor-on-now = Two-factor authentication is on.
factor-recovery = Save these recovery codes somewhere safe; they won't be shown again. If you lose your phone, you can use each one once to sign in.
factor-remove = Turn off
tokens = API tokens
tokens-why = A token lets an app act on your behalf without your password, with only the permissions you choose.
token-name = Token name
token-scopes = Permissions
token-make = Create token
token-new = Your new token
token-once = Copy this token now; it won't be shown again.
token-until = expires { $date }
token-revoke = Revoke
notices = Notifications
notices-about = Email me when
notices-usual = Default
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
export = Export my data
erase-why = Your name, email, password and sessions will be deleted, and your upcoming bookings cancelled. Past bookings are kept without your name. This can't be undone.
erase-sure = Yes, permanently delete my account
verify-link-sent = Verify your email to book. We have sent a link to { $email }.
verify-link-sent-no-mail = Verify your email to book. Email is not set up here, so no link will arrive. Ask an administrator for help.
verify-link-needed = Your email { $email } is not verified yet.
email-verified-already = Your email is already verified. To change it, ask for a new link in your profile.
email-verify-sign-in = If you have used it, there is nothing more to do. Otherwise sign in and ask for a new link.
invitation-dead = This invitation has been used, has expired or was withdrawn. If you have an account, sign in. Otherwise ask the person who invited you for a new one.
invitation-has-account = The invited address already has an account, so this invitation is not needed to sign in.
invitation-role-not-given = An invitation gives its staff role only to a new account. For an existing account, ask an administrator to change the role under People.
invitation-new-account = This invitation is for a new account
invitation-signed-in = You are signed in as { $name }.
invitation-sign-out = Sign out and accept
only-admin = You are the only administrator. Without you, nobody can manage the spaces and members until the server’s operator appoints another.
only-admin-add = Make somebody else an administrator first

# The owner's legal links
legal-privacy = Privacy notice
legal-imprint = Imprint
legal-house-rules = House rules
legal-links-hint = Optional. Those that you fill in are shown on every page, in every email and beside the button to register.
field-privacy-url-malformed = Enter a full link that starts with https:// or http://, without spaces or a password.
field-imprint-url-malformed = Enter a full link that starts with https:// or http://, without spaces or a password.
field-house-rules-url-malformed = Enter a full link that starts with https:// or http://, without spaces or a password.

# The navigation. Six of its labels share the width of a phone.
nav-desks = Desks
nav-bookings-short = Bookings
nav-admin-short = Manage
