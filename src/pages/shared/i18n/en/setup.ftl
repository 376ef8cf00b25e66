# The first page of a cluster without an administrator
first-run = Welcome to Mesto
first-run-why = Mesto is running, and needs its first administrator.
first-run-link = Open your invitation link
first-run-link-why = The first server printed it in its terminal or journal when it first started. It works once, within a day. After you register, a guide takes you through the setup.
first-run-lost = No link?
first-run-lost-why = Run this on the server, with your own email address, to get a new one:
first-run-member = Here to book a desk? This site is still being set up. Please come back later.

# The setup guide
setup-guide = Setup guide
setup-welcome = Let's set up your space
setup-welcome-why = Your administrator account is ready. You can skip any step, and come back to it under Manage.
setup-ready = Your space is ready for bookings
setup-ready-why = You can return to any step to add or change something.
setup-start = Get started
setup-continue = Continue
setup-save = Save and continue
setup-skip = Skip this step
setup-leave = Leave the guide
setup-step-done = Done:
setup-see-plan = View floor plan
setup-further = Next steps
setup-settings = Registration
setup-settings-why = Choose who can create an account. By default, anyone can.
setup-sso-why = Let members sign in with Google, Microsoft or another provider.
setup-brand = Name and logo
setup-brand-summary = Shown on every page and in emails
setup-brand-why = Members see your name and logo on every page and in emails.
setup-brand-name = Name of your coworking space or company
setup-brand-logo = Logo (optional)
setup-brand-colour = Choose an accent colour
setup-image-hint = PNG, JPEG or WebP.
setup-space = Space
setup-space-summary = Its time zone and opening hours
setup-space-why = A space is one location, with its own opening hours and rules.
setup-halls = Halls and desks
setup-halls-summary = From a count or a file, on a picture of your floor
setup-halls-why = A hall is a floor or an area with its own floor plan. Desks are placed in rows, and you can move them later.
setup-halls-file = Import desks from a file instead
setup-hall-first = Your first hall
setup-hall-another = Another hall
setup-hall-desks = Desks
setup-hall-rooms = Meeting rooms
setup-hall-prefix = Desk labels start with
setup-hall-prefix-hint = A- gives A-1, A-2 and so on. To import bookings, use the labels that your file has.
setup-hall-image = Picture of the floor (optional)
setup-hall-upload = Upload picture
setup-hall-add = Add hall
setup-hall-counts = Desks: { $desks } · Meeting rooms: { $rooms }
setup-prices-summary = Your currency, and what members pay
setup-prices-why = A plan says what a member pays each month, and how much they can book. If nobody pays, skip this step.
setup-room-label = Room { $number }
setup-members-summary = From a spreadsheet, with invitations by email
setup-bookings-summary = Past and upcoming bookings from your previous system
setup-invite = Invite one person
hall-from-count = Add desks in bulk

# The form of a new space
space-slug-suggested = Used in links. Leave blank to make it from the name.
space-slot-shortest = Shortest booking
space-slot-day = A whole day
space-always-open = Open around the clock, every day
space-opens = Opens at
space-closes = Closes at
space-new-private = Only signed-in people can see a new space. You can change this later, and set different hours for each day.
field-opening-hours-no-days = Select at least one day.
field-name-full = This hall or its space is full, so not all desks were added.
field-name-archived = This hall, or one of its desks, is archived. Restore it, or use another name.

# Empty pages
empty-spaces = There is no space yet. Create one to add desks and take bookings.
empty-desks = There are no desks here yet. Add them from a count or a file.
empty-desks-member = There are no desks here yet. Check back later, or ask an administrator to add them.
empty-add-desks = Add desks
empty-members = You are the only user so far. Import your members, or invite them one by one.
empty-bookings = No bookings match. Change the filters, or book a desk for a member.
empty-history = No bookings here yet.
empty-filtered = Nothing matches. Try other filters.
empty-clear-filters = Clear filters
empty-usage = Choose another month or space.
empty-invites = Create one above, or invite many people from a spreadsheet.
setup-access = Who may join
setup-access-summary = Until you choose, anybody can register and book.
setup-access-hint = Imported and invited members can always sign in. A member without a plan has no monthly limit.
setup-domains-hint = Such as example.com. Members must then verify their address before they book.

# The last step of the guide
setup-first = First booking
setup-first-summary = Book for a customer, and see the price
setup-first-why = Check your rates, and book for a customer. The form shows the price before you confirm. You can use a made-up name, and cancel afterwards.
setup-first-free = Without a rate, the booking is free.
setup-first-room = Book a room
setup-first-desk = Book a desk
setup-first-parking = Book a parking space
setup-first-done = Your first booking is made. Today shows who is coming, and Month’s end what to invoice.
setup-first-trial = If it was only a trial, cancel it, or it will be invoiced.
