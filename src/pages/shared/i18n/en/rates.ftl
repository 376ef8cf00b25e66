## Standard rates, plans as sentences, and passes on the price list

rates = Standard rates
rates-why = For time that no plan or pass includes. All prices are net.
rates-begin = Standard rates count from { $month }. Earlier months keep the rules that they began under.
rate-of-rooms = Rooms cost { $price }.
rate-of-desks = Desks cost { $price }.
rate-of-parking = Parking costs { $price }.
rate-planned = Planned: { $price }.
rate-none = { $kinds }: no standard rate.
rate-own-price = { $name } costs { $price }.
rate-more-own-prices = Others with their own price: { $count }.
rate-hint = It is for what is booked from now on. Leave the price blank for no rate.
rate-correct = Correct it for what is booked already
setup-rates-hint = To charge people without a plan, enter standard rates under “Plans and prices”.
price-for-day = A day
price-a-day = { $amount } a day
price-change-hint = If blank, what is booked or sold keeps its price, and a fee changes this month, or next month if this one is invoiced. A month that has begun makes it a correction of all since then.
review-price-corrected = Correct the price of { $code }
review-price-corrected-why = This also changes what is already booked or sold, from { $month } on. To change only what is booked from now on, go back and leave the month blank.
review-extra-without-plan = From { $date } they have no plan, but { $extra } goes on and is invoiced.
place-price-hint = A price for an hour takes the place of the standard rate. A plan’s own price for more comes before both.
place-at-rate = It costs the standard rate, { $price }.
place-paid-by-all = Outside customers pay it, and so do members for time that no plan or pass includes.
place-paid-by-outsiders = Only outside customers pay it. Members do once there is a standard rate by the hour.
plan-price = Price
plan-included = Each month
plan-name = Name
plan-guests-at-rate = Guests cost the standard rate, on their host’s invoice.
included = Includes { $list }.
included-then = Includes { $list }; { $more }.
included-not = { $kinds }: the standard rate.
included-and = { $first } and { $last }
included-desk = desk
included-room = room
included-parking = parking
included-days = { $count ->
    [one] { $count } { $place } day
   *[other] { $count } { $place } days
}
included-hours = { $count ->
    [one] { $count } { $place } hour
   *[other] { $count } { $place } hours
}
included-all-days = unlimited { $place } days
included-all-hours = unlimited { $place } hours
included-more-at-rate = more costs the standard rate
included-more-costs = more costs { $price }
included-more-refused = more can’t be booked
included-more-unpriced = more can be booked, and has no price
beyond = Then
beyond-rate = The standard rate
beyond-allowed = More, to be invoiced
beyond-own-price = A price of its own
beyond-nothing = No more
beyond-unlimited = No limit: all is included
beyond-price = Net price of a day or an hour
beyond-codes = Codes for invoices
beyond-code = Code of row { $row }
field-price-unused = Nobody would pay this price. Choose “A price of its own”, or leave it blank.
field-amount-unlimited = Leave this blank for no limit, or choose what comes after it.
field-amount-needed = Enter how much is included, or 0.
field-currency-unknown-value = There is no such currency. Enter its three letters, e.g. EUR, USD or JPY.
field-is-a-pass = This is a pass. Give it on the member’s page, so that they get its days or hours.
field-not-a-pass = This pass is no longer on the price list.
listed-pass = It is a pass for days or hours
listed-pass-days = Valid for (days)
listed-pass-valid = { $count ->
    [one] { $pass }, valid for { $count } day
   *[other] { $pass }, valid for { $count } days
}
listed-pass-hint = Staff give it on a member’s page. If it is valid for some days, the amount can be blank for no limit.
pass-give-other = Give one that is not on the price list
check-no-rate = Members booked priced rooms for free
check-no-rate-why = Without a standard rate, rooms are free for members whose plan or team has no room hours.
check-set-rate = Set a rate
check-extra-without-plan = A monthly extra goes on after the plan has ended
review-prices = These prices change for new bookings, where the time is not included.
review-without-plan = Without a plan
review-total-of-team = Net total, paid by { $team }
price-now-and-next = { $present } now, and { $next }. Leave it blank to keep both.
price-is-invoiced = This month’s fees are invoiced, so a new price begins in { $month }.
beyond-unpriced = Some time was booked before it had a price. A price that you enter here is for that time too.
price-day-amount = At most a day, for one booking (optional)
field-not-hourly = This is only for a price by the hour. Leave it blank.
field-below-hour = A day can’t cost less than an hour.
field-above-day-amount = This is more than a whole day costs at most. Raise that first, on the form of the room or the standard rate.
beyond-percent-off = Discount in % (optional)
field-discount-unused = Nobody would get this discount. Under “Then”, choose the first entry, or leave this blank.
discount-desk = { $percent }% off each desk
discount-room = { $percent }% off each room
discount-of-kinds = { $percent }% off ({ $kinds })
discount-then = then { $discount }
rate-of-team = { $name }: { $discount }.
rate-more-teams = Further discounts of teams: { $count }.
rates-agreed = Staff can agree another amount for a single booking.
included-more-at-own-price = more costs the price of the place
place-paid-beyond-plans = Only outside customers pay it, and members beyond the hours of their plan or team. Everybody does once there is a standard rate by the hour.
