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
