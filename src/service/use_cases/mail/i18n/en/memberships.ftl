## Teams, passes and overage

row-overage = Allowance
booking-overage = This day goes beyond your allowance. The rest is counted as overage.
team-invitation-subject = An invitation to a team at { $brand }
team-invitation =
    You are invited to join the team { $team } at { $brand }. Sign in with this address, or create an account with it, and answer within 14 days:

    { $link }

    If you did not expect this email, you can ignore it.
team-invitation-action = See the invitation
pass-given-subject = You have a new pass for { $brand }
pass-given =
    You have a new pass: { $pass }. It is used when you book more than your plan and your team cover. See what is left:

    { $link }
pass-given-action = See what is left
pass-days = { $count ->
    [one] { $count } day
    *[other] { $count } days
    }
pass-hours = { $count ->
    [one] { $count } hour
    *[other] { $count } hours
    }
pass-unlimited = unlimited
pass-until = valid until { $date }
member-notice-subject = A member has given notice
member-notice =
    { $name } has given notice at { $brand }. Their last day is { $date }. You can move or withdraw it on their page:

    { $link }
member-notice-action = Open the member
member-deleted-subject = A member has deleted their account
member-deleted =
    { $name } had a plan at { $brand }, and has deleted their account. Their fees are invoiced until { $date }:

    { $link }
member-deleted-action = Open Month's end
newcomer-waits-subject = Somebody waits to be admitted
newcomer-waits =
    { $address } has registered at { $brand }. Until you admit them, they open no door and get no arrival instructions:

    { $link }
newcomer-waits-action = Open their page
newcomer-joined-subject = Somebody has joined by a link
newcomer-joined =
    { $address } has joined { $brand } by your link, and may come in. You can take that back on their page:

    { $link }
newcomer-joined-action = Open their page
newcomer-admitted-subject = Somebody has registered
newcomer-admitted =
    { $address } has registered at { $brand }, and is admitted. You can take that back on their page:

    { $link }
newcomer-admitted-action = Open their page
admitted-subject = You are admitted
admitted =
    Staff have admitted you to { $brand }. Your confirmed bookings now let you in:

    { $link }
admitted-action = Open my bookings
token-expiring-subject = An API token expires soon
token-expiring =
    Your API token { $token } at { $brand } expires on { $date }. If a program still uses it, give it a new one before then:

    { $link }
token-expiring-action = Open my tokens
taken-back-subject = Your admission was taken back
taken-back =
    Staff have taken back your admission to { $brand }. Your upcoming bookings no longer let you in, and cost nothing:

    { $link }
taken-back-action = Open my bookings
not-admitted = You are not admitted, so this booking does not let you in by itself. Ask the staff.
