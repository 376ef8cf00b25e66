## The settings page

subject-joining = Joining
subject-language = Language
subject-legal-links = Legal links
subject-websites = Your website
subject-retention = Privacy
joining-open = Anyone can create an account.
joining-invitation = Only invited people can create an account.
joining-domains = People with an address at { $domains } can create an account.
joining-verified = Booking needs a verified email.
default-plan-from = { $plan }. This holds from { $month }.
front-desk-sees-all = Can search all members and open their pages.
front-desk-sees-bookings = Sees only the members who book in its space.
language-state = { $language }, for emails to those who have chosen none.
legal-links-none = No privacy notice, imprint or house rules are linked.
websites-none = No other website shows what is free.
websites-which = Websites that may show what is free, and your rates
websites-hint = One on each line. With and without www, they count as two. Private spaces stay hidden.
field-allowed-origins-malformed = Enter each website's address, such as https://example.com, without a *.
limit-origins = You can name 20 websites at most.
retention-guests = Guests are erased after { $days ->
        [one] { $days } day.
       *[other] { $days } days.
    }
retention-anonymized = Bookings are anonymized after { $days } days.
retention-kept = Past bookings are kept.
state-not-set-up = Not set up
branding-own-logo = your logo
branding-own-color = your color
emails-state = Sent through your mail server
emails-some-failed = Some failed
devices-state = Displays and doors: { $count }
imports-state = Members, desks and bookings, as spreadsheets
head-more = More

## The editor of a plan

plan-where = Where
plan-everywhere = Members can book everywhere.
plan-only = Only: { $places }
plan-guests = Guests
plan-guests-count = Guests use their host’s days and hours.
plan-guests-free = Guests do not use their host’s days and hours.
plan-cap = Hard cap
plan-cap-hours = At most { $hours } h a month in all.
plan-cap-none = There is no cap on all hours together.

## Invitations

invite-emails = Email addresses
invite-emails-hint = One or several; each is emailed an invitation. Leave blank for one link that many people can use.
invite-emails-hint-no-mail = One or several; you get a link to pass on to each. Leave blank for one link that many people can use.
invite-malformed = “{ $text }” is not an email address. Nobody was invited.

## Today and statistics

attention = Needs attention
attention-more = { $count } more
attention-failed-emails = Some emails could not be sent
attention-setup = Finish the setup guide
attention-failed-webhooks = A webhook is failing
attention-without-plan = { $count ->
        [one] { $count } person has no plan, and no monthly limit
       *[other] { $count } people have no plan, and no monthly limit
    }
recent-days = Desks and rooms booked each day
occupancy-today = Desks booked or assigned today: { $share }% · { $taken } of { $all }

## The list of bookings

bookings-none-so-far = No match so far. Show more to search further.
outside-customer = Outside customer
book-for-customer = Book for an outside customer
